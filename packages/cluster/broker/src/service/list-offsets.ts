import { type LeaderEpoch, type Offset, RequestError } from '@moldau/base';
import type { ListOffsetsItem } from '@moldau/proto';
import { type Access, enforce } from '../authorization/access.ts';
import { readableEnd } from './fetch.ts';
import { epochFault, type LedPartition, ledPartition } from './leadership.ts';
import { recordByTime } from './record-by-time.ts';
import type { RequestContext } from './request-context.ts';

const LATEST = -1;
const EARLIEST = -2;
const MAX_TIMESTAMP = -3;
/** The earliest offset on local disks. There is no tiered storage, so this equals `EARLIEST`. */
const EARLIEST_LOCAL = -4;
/** Offsets of tiered storage, which does not exist. */
const TIERED: ReadonlySet<number> = new Set([-5, -6]);
/** Has no epoch, since an epoch would belong to a record. */
const NOT_FOUND = { offset: -1, leaderEpoch: -1 };

/** Offset of a record, or of the start or end of the log. The offset is -1 when no record matches. */
export interface FoundOffset {
  readonly offset: Offset;
  /** -1 for the start or end of the log. */
  readonly timestamp: number;
  /** Epoch of the record at this offset; at the log end, the latest epoch. -1 when nothing was found. */
  readonly leaderEpoch: LeaderEpoch;
}

/**
 * @param isCommittedOnly the latest offset is the last stable offset, and later records are not found
 * @throws RequestError
 */
export async function findOffset(
  context: RequestContext,
  access: Access,
  item: ListOffsetsItem,
  isCommittedOnly: boolean,
): Promise<FoundOffset> {
  enforce(access.topicIdRejection('listOffsets', item.topicId));
  const found = await offsetOf(context, item, ledPartition(context, item), isCommittedOnly);
  // The leadership may have ended during a read of the disk.
  return { timestamp: -1, leaderEpoch: ledPartition(context, item).log.epochs.latest, ...found };
}

async function offsetOf(
  context: RequestContext,
  item: ListOffsetsItem,
  partition: LedPartition,
  isCommittedOnly: boolean,
): Promise<{ readonly offset: number; readonly timestamp?: number; readonly leaderEpoch?: number }> {
  const { leader, log } = partition;
  const fault = epochFault(item.leaderEpoch, leader.leaderEpoch);
  if (fault !== undefined) throw new RequestError(fault.code, fault.message);
  if (item.timestamp === EARLIEST || item.timestamp === EARLIEST_LOCAL) {
    const { startOffset, epochs } = log;
    const first = epochs.entries.findLast((each) => each.startOffset <= startOffset);
    return { offset: startOffset, leaderEpoch: first?.epoch ?? -1 };
  }
  if (!leader.reachedEpochStart) {
    // The previous leader may have returned offsets above the high watermark that this leader knows.
    throw new RequestError('OFFSET_NOT_AVAILABLE', 'the new leader does not know the high watermark yet; try again');
  }
  if (item.timestamp === LATEST) return { offset: readableEnd(partition, isCommittedOnly) };
  if (TIERED.has(item.timestamp)) return NOT_FOUND;
  if (item.timestamp < MAX_TIMESTAMP) {
    throw new RequestError(
      'INVALID_REQUEST',
      `${item.timestamp} is not a valid timestamp: use Unix ms, -1 (latest), -2 (earliest) or -3 (record with the highest timestamp)`,
    );
  }
  const timestamp = item.timestamp === MAX_TIMESTAMP ? log.maxTimestamp : item.timestamp;
  const found = timestamp < 0 ? undefined : await recordByTime(context, partition, timestamp);
  if (found === undefined || found.offset >= readableEnd(partition, isCommittedOnly)) return NOT_FOUND;
  return { offset: found.offset, timestamp: found.timestampMs, leaderEpoch: found.leaderEpoch };
}
