import { enforce, type Offset, RequestError } from '@moldau/base';
import { ControllerService, type MirroredResult, type TruncateMirroredRequest } from '@moldau/proto';
import { parseBatchHeader } from '@moldau/records';
import type { Access } from '../../access/authorization/access.ts';
import { changeMetadata } from '../../controller-link/controller-requests.ts';
import { withAudit } from '../forwarding/forward.ts';
import { type LedPartition, ledPartition } from '../leadership.ts';
import type { Services } from '../services.ts';

/**
 * Asks the controller to remove the last records of a copy, for a failback or a repair. Returns the end that the log had
 * before, so the caller repeats the request until that is low enough.
 *
 * @throws RequestError
 */
export async function truncateMirrored(
  services: Services,
  access: Access,
  { topicId, partition, offset, expectedEnd, isMirroring, guard }: TruncateMirroredRequest,
): Promise<Partial<MirroredResult>> {
  enforce(access.clusterRejection('truncateMirrored') ?? access.topicIdRejection('deleteRecords', topicId));
  const led = ledPartition(services.requests, { topicId, partition });
  const { topic, config, leaderEpoch } = led;
  const state = isMirroring ? 'mirroring' : 'stopped';
  if (config.mirrorState !== state)
    throw new RequestError('POLICY_VIOLATION', `topic ${topic} has mirror.state=${config.mirrorState}, not ${state}`);
  const { endOffset } = led.log;
  if (endOffset <= offset) return { endOffset };
  if (endOffset !== expectedEnd) {
    const message = `${topic}/${partition} ends at offset ${endOffset}, not ${expectedEnd}, so nothing was removed`;
    throw new RequestError('INVALID_RECORD_STATE', message);
  }
  if (await isWithinBatch(services, led, offset))
    throw new RequestError('INVALID_REQUEST', `offset ${offset} lies within a batch: name the start of a batch`);
  const resource = `topic ${topic}: offsets ${offset} to ${endOffset - 1} of partition ${partition}`;
  await withAudit(
    access,
    () =>
      changeMetadata(services, ControllerService.removeTail, {
        topicId,
        partition,
        leaderEpoch,
        offset,
        isMirroring,
        guard,
      }),
    () => [{ action: 'truncateMirrored', resource }],
  );
  return { endOffset };
}

/** @throws RequestError */
async function isWithinBatch({ requests }: Services, { history, log }: LedPartition, offset: Offset): Promise<boolean> {
  if (offset <= history.knownStart()) return false;
  const read = await history.readRemaining(requests, offset, { maxBytes: 1, end: log.endOffset, minOneBatch: true });
  const [part] = read.parts;
  const isWithin = part !== undefined && parseBatchHeader(part).baseOffset < offset;
  read.release();
  return isWithin;
}
