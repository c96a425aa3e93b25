import { type RpcHandler, unaryHandler } from '@moldau/base';
import { ApiService } from '@moldau/proto';
import type { Services } from '../requests/services.ts';

/** Any broker names the coordinator of a group or of a transactional id. */
export function findCoordinatorHandler({ groups, transactions }: Services): RpcHandler {
  return unaryHandler(ApiService.findCoordinator, async ({ groupId, transactionalId }, call) => {
    const found = transactionalId === '' ? groups(call).find(groupId) : transactions(call).find(transactionalId);
    const { brokerId, grpcAddress } = await found;
    return { brokerId, grpcAddress };
  });
}
