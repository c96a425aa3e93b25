import { enforce, type LeaderEpoch, type Offset, RequestError } from '@moldau/base';
import type { ListOffsetsItem, Purge } from '@moldau/proto';
import type { Access } from '../../access/authorization/access.ts';
import { epochFault, type LedPartition, ledPartition } from '../leadership.ts';
import { withBucketDeadline } from '../limits/bucket-deadline.ts';
import { isrShortage } from '../produce/produce-leader.ts';
import type { RequestContext } from '../request-context.ts';
import { readableEnd } from './fetch.ts';
import { recordByTime } from './record-by-time.ts';

const LATEST = -1;
const EARLIEST = -2;
const MAX_TIMESTAMP = -3;
/** The earliest offset on local disks. */
const EARLIEST_LOCAL = -4;
/** The last offset that the bucket has (KIP-1005). */
const LATEST_TIERED = -5;
/** The first offset that the bucket lacks (KIP-1023). */
const EARLIEST_PENDING_UPLOAD = -6;
/** Time that a request without a timeout waits for the bucket. Clients give up after 30 s. */
const BUCKET_WAIT_MS = 10_000;
/** Has no epoch, since an epoch would belong to a record. */
const NOT_FOUND = { offset: -1, leaderEpoch: -1 };

/** Offset of a record, or of the start or end of the log. The offset is -1 when no record matches. */
export interface FoundOffset {
  readonly offset: Offset;
  /** -1 for the start or end of the log. */
  readonly timestamp: number;
  /** Epoch of the record at this offset; at the log end, the latest epoch. -1 when nothing was found. */
  readonly leaderEpoch: LeaderEpoch;
  /** With the latest offset: why the records of producers do not reach consumers now; empty if they do. */
  readonly obstacle?: string;
  readonly purge?: Purge;
}

/** What all items of a request share. */
export interface OffsetSearch {
  /** The latest offset is the last stable offset, and later records are not found. */
  readonly isCommittedOnly: boolean;
  /** The latest offset is the end of the log, with the records that are not replicated yet. */
  readonly isLogEnd?: boolean;
  readonly startedMs: number;
  /** Time for searches of the bucket. Not positive: the default. */
  readonly timeoutMs: number;
}

/** @throws RequestError */
export async function findOffset(
  context: RequestContext,
  access: Access,
  item: ListOffsetsItem,
  search: OffsetSearch,
): Promise<FoundOffset> {
  enforce(access.topicIdRejection('listOffsets', item.topicId));
  const found = await offsetOf(context, item, ledPartition(context, item), search);
  // The leadership may have ended during a read of the disk.
  const { log, history } = ledPartition(context, item);
  return { timestamp: -1, leaderEpoch: log.epochs.latest, purge: history.purge, ...found };
}

async function offsetOf(
  context: RequestContext,
  item: ListOffsetsItem,
  partition: LedPartition,
  { isCommittedOnly, isLogEnd, startedMs, timeoutMs }: OffsetSearch,
): Promise<Pick<FoundOffset, 'offset'> & Partial<FoundOffset>> {
  const { leader, log, history } = partition;
  const fault = epochFault(item.leaderEpoch, leader.leaderEpoch);
  if (fault !== undefined) throw new RequestError(fault.code, fault.message);
  const at = (offset: Offset) => ({ offset, leaderEpoch: history.epochAt(offset) });
  if (item.timestamp === EARLIEST) return at(history.knownStart());
  if (item.timestamp === EARLIEST_LOCAL) return at(log.startOffset);
  if (!leader.reachedEpochStart) {
    // The previous leader may have returned offsets above the high watermark that this leader knows.
    throw new RequestError('OFFSET_NOT_AVAILABLE', 'the new leader does not know the high watermark yet; try again');
  }
  if (item.timestamp === LATEST && isLogEnd) return { offset: log.endOffset };
  if (item.timestamp === LATEST)
    return { offset: readableEnd(partition, isCommittedOnly), obstacle: obstacleOf(partition) };
  if (item.timestamp === LATEST_TIERED) {
    const end = history.uploadedEnd();
    return end === undefined ? NOT_FOUND : at(end - 1);
  }
  if (item.timestamp === EARLIEST_PENDING_UPLOAD)
    return history.isTiered ? at(history.uploadedEnd() ?? history.knownStart()) : NOT_FOUND;
  if (item.timestamp < MAX_TIMESTAMP) {
    throw new RequestError(
      'INVALID_REQUEST',
      `${item.timestamp} is not a valid timestamp: use Unix ms, -1 (latest), -2 (earliest) or -3 (record with the highest timestamp)`,
    );
  }
  const deadlineMs = startedMs + (timeoutMs > 0 ? timeoutMs : BUCKET_WAIT_MS);
  const found = await withBucketDeadline(context, partition, deadlineMs, async () => {
    const timestamp = item.timestamp === MAX_TIMESTAMP ? await history.maxTimestamp() : item.timestamp;
    return timestamp < 0 ? undefined : await recordByTime(context, partition, timestamp);
  });
  if (found === undefined || found.offset >= readableEnd(partition, isCommittedOnly)) return NOT_FOUND;
  return { offset: found.offset, timestamp: found.timestampMs, leaderEpoch: found.leaderEpoch };
}

function obstacleOf(partition: LedPartition): string {
  const { leader, log, highWatermark } = partition;
  if (!leader.hasMinIsr) return isrShortage(partition);
  if (log.isFull) return 'the disk of its leader is full';
  return log.endOffset > highWatermark ? 'its last records wait for a replica' : '';
}
