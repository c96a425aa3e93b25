/** Reads and changes the consistent point of a mirror into this cluster. */
import { enforce, type MetadataOffset, type NodeId, RequestError, RpcError, requiredLevel } from '@moldau/base';
import { allowsMirrorPoints, partitionOf } from '@moldau/metadata';
import {
  type AlterMirrorPointRequest,
  type AlterMirrorPointResponse,
  ControllerService,
  CutBrokerService,
  CutStepRequest,
} from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { APPLY_WAIT_MS, changeMetadata } from '../../controller-link/controller-requests.ts';
import type { Services } from '../services.ts';

/** @throws RequestError */
export async function alterMirrorPoint(
  services: Services,
  access: Access,
  request: AlterMirrorPointRequest,
): Promise<AlterMirrorPointResponse> {
  enforce(access.clusterRejection('alterMirror'));
  const { observer } = services;
  // An older controller does not know the method.
  if (!allowsMirrorPoints(observer.image.features))
    throw new RequestError('UNSUPPORTED_VERSION', `the consistent point of a mirror needs ${requiredLevel(19)}`);
  const response = await changeMetadata(services, ControllerService.alterMirrorPoint, request);
  // The copier appends a transaction next. A replica that did not know the first mark would let its readers see it.
  const serving = request.firstMarks.flatMap((at) => partitionOf(observer.image, at.topicId, at.partition)?.isr ?? []);
  await Promise.all([...new Set(serving)].map((id) => awaitApplied(services, id, response.metadataOffset)));
  return response;
}

/** @throws RequestError */
async function awaitApplied({ channels }: Services, brokerId: NodeId, offset: MetadataOffset): Promise<void> {
  // A check of no topics only waits for the metadata.
  const request = CutStepRequest.create({ step: 'check', metadataOffset: offset });
  try {
    await channels.to(brokerId)?.call(CutBrokerService.stepCut, request, { timeoutMs: 2 * APPLY_WAIT_MS });
  } catch (cause) {
    if (!(cause instanceof RpcError || cause instanceof RequestError)) throw cause;
    const message = `broker ${brokerId} has not confirmed the first marks of the mirror (${cause.message}); try again`;
    throw new RequestError('REQUEST_TIMED_OUT', message, { cause });
  }
}
