import { type ErrorCode, enforce, type Offset, RequestError } from '@moldau/base';
import { recordDeletionProblem, topicConfigValue } from '@moldau/metadata';
import type { DeleteRecordsItem } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { aheadOfDeposed, type LedPartition, ledPartition, replicationWaitMs } from '../leadership.ts';
import { withBucketDeadline } from '../limits/bucket-deadline.ts';
import type { RequestContext } from '../request-context.ts';

/** Delete all records up to the high watermark. */
const ALL = -1;
/**
 * Maximum number of waiting deletions per partition. A request names each partition once, so more than this are
 * repetitions.
 */
const WAITS_MAX = 1_000;
/** Maximum wait. A client that waits for a broker which does not come back must ask again. */
const WAIT_MS_MAX = 300_000;
/**
 * The time that the storage coordinator gets to store the start offset of a tiered partition, however short the
 * request's timeout is.
 */
const COMMIT_WAIT_MS_MIN = 1_000;

/**
 * Moves the log start offset of the partition. Resolves with the low watermark when it has reached this offset: all
 * records below it are then deleted for good on all replicas on live brokers, and in the bucket unless `skipsBucket`.
 *
 * @throws RequestError REQUEST_TIMED_OUT or NOT_LEADER_OR_FOLLOWER when the deletion has begun and may still reach all
 *   replicas
 */
export async function deleteRecords(
  context: RequestContext,
  access: Access,
  item: DeleteRecordsItem,
  timeoutMs: number,
  { skipsBucket = false }: { readonly skipsBucket?: boolean } = {},
): Promise<Offset> {
  enforce(access.topicIdRejection('deleteRecords', item.topicId));
  const partition = ledPartition(context, item);
  const { leader, history } = partition;
  const problem = recordDeletionProblem(partition.topic, (name) =>
    topicConfigValue(context.image(), partition.topic, name),
  );
  if (problem !== undefined) throw problem;
  if (partition.deletions.size + history.deletionCount >= WAITS_MAX)
    throw new RequestError(
      'REQUEST_TIMED_OUT',
      `${WAITS_MAX} deletions of this partition are waiting; try again later`,
    );
  const requiredOffset = offsetOf(item, partition);
  const deadlineMs = context.clock.nowMs() + Math.min(replicationWaitMs(leader, timeoutMs), WAIT_MS_MAX);
  const committing = skipsBucket ? history.deleteBelow(requiredOffset) : history.deleteDurablyBelow(requiredOffset);
  if (committing !== undefined) {
    const commitMs = Math.max(deadlineMs, context.clock.nowMs() + COMMIT_WAIT_MS_MIN);
    await withBucketDeadline(context, partition, commitMs, () => committing);
  }
  return await new Promise<Offset>((deleted, reject) => {
    const failed = (code: ErrorCode): void =>
      reject(new RequestError(code, rejections[code] ?? 'the deletion has begun'));
    if (partition.leader === leader) partition.awaitDeletion(leader, { requiredOffset, deadlineMs, deleted, failed });
    else failed('NOT_LEADER_OR_FOLLOWER');
  });
}

const rejections: Partial<Record<ErrorCode, string>> = {
  REQUEST_TIMED_OUT: 'the deletion has begun, but not all replicas have followed yet; ask again to see when they have',
  NOT_LEADER_OR_FOLLOWER: 'another broker leads the partition now and may not know of the deletion; ask it again',
};

/** @throws RequestError */
function offsetOf({ beforeOffset }: DeleteRecordsItem, partition: LedPartition): Offset {
  const { history, leader } = partition;
  const { highWatermark, reachedEpochStart, epochStart } = leader;
  if (!reachedEpochStart && (beforeOffset === ALL || (beforeOffset > highWatermark && beforeOffset <= epochStart))) {
    throw new RequestError('OFFSET_NOT_AVAILABLE', 'the new leader does not know the high watermark yet; try again');
  }
  if (beforeOffset === ALL) return highWatermark;
  if (beforeOffset >= 0 && beforeOffset <= highWatermark) return beforeOffset;
  const elsewhere = beforeOffset > highWatermark ? aheadOfDeposed(partition, `delete ${beforeOffset}`) : undefined;
  if (elsewhere !== undefined) throw new RequestError(elsewhere.code, elsewhere.message);
  const start = history.startOffset === undefined ? '' : `; the log starts at ${history.startOffset}`;
  const message = `records can be deleted up to offset ${highWatermark}, not ${beforeOffset}${start}`;
  throw new RequestError('OFFSET_OUT_OF_RANGE', message);
}
