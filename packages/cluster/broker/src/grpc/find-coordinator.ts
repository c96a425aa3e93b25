import { RequestError, type RpcHandler, unaryHandler } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import { CUT_OFF_MESSAGE, doubtsCoordinator } from '../requests/groups/cut-off-coordinators.ts';
import type { Services } from '../requests/services.ts';

/** Any broker names the coordinator of a group or of a transactional id. */
export function findCoordinatorHandler({ groups, transactions, requests }: Services): RpcHandler {
  return unaryHandler(ApiService.findCoordinator, async ({ groupId, transactionalId }, call) => {
    const found = transactionalId === '' ? groups(call).find(groupId) : transactions(call).find(transactionalId);
    const { brokerId, grpcAddress } = await found;
    if (doubtsCoordinator(requests, transactionalId === '' ? 'group' : 'transaction', transactionalId || groupId))
      throw new RequestError('COORDINATOR_NOT_AVAILABLE', CUT_OFF_MESSAGE);
    return { brokerId, grpcAddress };
  });
}
