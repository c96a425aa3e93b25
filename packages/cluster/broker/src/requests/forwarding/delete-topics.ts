import { RequestError, RpcError } from '@moldau/base';
import { topicsToKeep, unkeptText } from '@moldau/metadata';
import {
  ControllerService,
  type DeleteTopicsRequest,
  type DeleteTopicsResponse,
  TierForksService,
} from '@moldau/proto';
import { APPLY_WAIT_MS, changeMetadata } from '../../controller-link/controller-requests.ts';
import type { Forwarding } from './forward.ts';

/**
 * Timeout of the deletion of tiered topics. It exceeds the storage coordinator's waits for uploads, the cluster
 * manifest and the controller.
 */
const TIERED_DELETION_MS_MAX = 28_000;

/**
 * Deletes topics: through the storage coordinator if one of them can be undeleted, and otherwise through the
 * controller.
 *
 * @throws RequestError as `askController` does
 */
export async function deleteTopics(
  services: Forwarding['services'],
  request: DeleteTopicsRequest,
  timeoutMs: number | undefined,
): Promise<DeleteTopicsResponse> {
  const { storageClient, observer } = services;
  const [kept] = topicsToKeep(observer.image, request);
  if (kept === undefined) return await changeMetadata(services, ControllerService.deleteTopics, request, timeoutMs);
  try {
    const metadataOffset = observer.image.offset;
    const response = await storageClient.call(
      TierForksService.deleteTopics,
      { ...request, metadataOffset },
      TIERED_DELETION_MS_MAX,
    );
    await observer.awaitOffset(response.metadataOffset, APPLY_WAIT_MS);
    return response;
  } catch (error) {
    if (!(error instanceof RequestError && error.code.includes('COORDINATOR'))) throw error;
    if (error.cause instanceof RpcError && error.cause.code !== 'refused')
      throw new RequestError('REQUEST_TIMED_OUT', `${error.message}; check whether the topics are deleted`, {
        cause: error,
      });
    // Clients know no coordinator of deletions. After this code they try again.
    throw new RequestError('NOT_CONTROLLER', unkeptText(kept.name, error.message), { cause: error });
  }
}
