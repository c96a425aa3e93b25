import { type Offset, RequestError, yieldToIo } from '@moldau/base';
import { isAborted, type ReadResult } from '@moldau/log';
import type { QueueCounts } from '@moldau/proto';
import { splitBatches } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { readBatch } from '../delays/read-batch.ts';
import { countBelow } from '../runs/waiting-records.ts';
import { QueueTally } from '../state/queue-tally.ts';
import type { SharePartition, UncountedRecords } from '../state/share-partition.ts';
import type { CountCache } from './count-cache.ts';

/** Size of one read. Other work gets a turn between two reads. */
const READ_BYTES = 256 * 1024;

/** A share partition on its leader. */
export interface InspectedPartition {
  readonly partition: Partition;
  readonly state: SharePartition;
  readonly isCommittedOnly: boolean;
  /** The group that counts. Jobs for other groups are left out, unless this is undefined. */
  readonly group: string | undefined;
}

interface CountedPartition extends InspectedPartition {
  readonly members: number;
  readonly claimantAgeMs: number;
  readonly isRateLimited: boolean;
  /** The cache of due times. Only the periodic samples of the charts have one. */
  readonly cache: CountCache | undefined;
}

/**
 * Counts the records of a share partition without changing its state. The delays of records that no member has reached
 * are read from the log, for at most `readMs`.
 *
 * @throws RequestError
 */
export async function queueCounts(broker: BrokerView, of: CountedPartition, readMs: number): Promise<QueueCounts> {
  const { clock } = broker;
  const { partition, state, members, cache } = of;
  const deadlineMs = clock.nowMs() + readMs;
  const isDeclared = partition.config.queueGroups.some((group) => group === of.group);
  const tally = new QueueTally(clock.wallMs(), isDeclared ? -1 : partition.config.retentionMs);
  const logEnd = broker.reads.readableEnd(partition, of.isCommittedOnly);
  const tail: UncountedRecords = { first: state.endOffset, end: logEnd, dueMsMin: 0, count: logEnd - state.endOffset };
  const { locks: running, totals } = state;
  let unread = 0;
  const uncounted = state.count(tally);
  // The start offset is no bound for the cache: one job with a long delay keeps it low, and finished records would pile
  // up.
  cache?.forgetBefore((uncounted[0] ?? tail).first);
  for (const range of [...uncounted, tail]) {
    const waitingBefore = tally.waiting;
    const end = Math.min(range.end, logEnd);
    const countBefore = tally.waiting + tally.delayed;
    // The cache has only due times, which do not tell the waiting records of a run with a list.
    const known = range.listed === undefined ? cache : undefined;
    let from = range.first;
    while (from < end) {
      from = known?.count({ ...range, first: from, end }, tally) ?? from;
      if (from >= end || clock.nowMs() >= deadlineMs || cache?.isFull) break;
      // A periodic sample is not worth a download from the bucket.
      if (cache !== undefined && partition.history.isEvicted(from)) break;
      const read = await readFrom(broker, of, { from, deadlineMs });
      if (read === undefined) break;
      from = await countRead(broker, { read, cache: known, group: of.group }, { ...range, first: from, end }, tally);
      await yieldToIo(broker.timers);
    }
    if (from >= end) continue;
    const left = Math.max(0, Math.min(end - from, range.count - (tally.waiting + tally.delayed - countBefore)));
    unread += left;
    // A delayed run is read because one of its records is due. Workers that are scaled to zero must start for it.
    const due = range.dueMsMin === 0 ? left : Math.min(left, Number(tally.waiting === waitingBefore));
    if (due > 0) tally.add(from, due, range.dueMsMin);
    tally.delayed += left - due;
  }
  let oldestMs = 0;
  const times = new Map<Offset, number>();
  for (const { offset, dueMs } of tally.oldest) {
    const { topicId, partition: number } = partition;
    const timeMs =
      cache?.times.get(offset) ?? (await broker.reads.nextRecordTime({ topicId, partition: number, offset }));
    times.set(offset, timeMs);
    // A record whose due time is before its timestamp has waited only since it was sent.
    const sinceMs = Math.max(dueMs, timeMs);
    if (sinceMs > 0) oldestMs = Math.max(oldestMs, Math.round(tally.wallMs - sinceMs));
  }
  if (cache !== undefined) cache.times = times;
  const { waiting, delayed, expiring } = tally;
  return {
    waiting,
    delayed,
    running,
    failed: totals.givenUp,
    deleted: totals.deleted,
    expired: totals.expired,
    expiring,
    unread,
    oldestMs,
    members,
    claimantAgeMs: of.claimantAgeMs,
    isRateLimited: of.isRateLimited,
  };
}

/** Makes one read of the log. Returns undefined if the bucket does not answer in time. @throws RequestError */
export async function readFrom(
  broker: BrokerView,
  { partition, isCommittedOnly }: InspectedPartition,
  { from, deadlineMs }: { readonly from: Offset; readonly deadlineMs: number },
): Promise<ReadResult | undefined> {
  // The read may end behind the range, because it has whole batches.
  const end = broker.reads.readableEnd(partition, isCommittedOnly);
  const limits = { maxBytes: READ_BYTES, end, minOneBatch: true, withAborted: isCommittedOnly };
  try {
    return await broker.reads.withBucketDeadline(partition, deadlineMs, () =>
      broker.reads.readRemaining(partition, from, limits),
    );
  } catch (error) {
    const { code, message } = broker.reads.fault(partition, error);
    if (broker.reads.isBucketUnavailable(error) || code === 'REQUEST_TIMED_OUT') return undefined;
    throw new RequestError(code, message, { cause: error });
  }
}

/** Adds the records of one read to the tally. Returns the offset of the next read. */
async function countRead(
  broker: BrokerView,
  { read, cache, group }: Pick<CountedPartition, 'cache' | 'group'> & { readonly read: ReadResult },
  range: UncountedRecords,
  tally: QueueTally,
): Promise<Offset> {
  let known = range.first;
  const remember = (until: Offset, due: number | 'absent'): void => {
    cache?.add({ first: known, end: until, due });
    known = Math.max(known, until);
  };
  for (const part of read.parts) {
    for (const batch of splitBatches(part)) {
      let from = Math.max(batch.header.baseOffset, range.first);
      if (from >= range.end || isAborted(batch.header, read.aborted ?? [])) continue;
      remember(from, 'absent');
      for (const { end: until, due } of await readBatch(broker, part, batch, { group })) {
        const { listed } = range;
        const end = Math.min(until, range.end);
        const count = listed === undefined ? end - from : countBelow(listed, end) - countBelow(listed, from);
        if (count > 0 && due !== 'absent' && due >= range.dueMsMin)
          tally.add(listed?.[countBelow(listed, from)] ?? from, count, due);
        from = Math.max(from, until);
        remember(Math.min(from, range.end), due);
      }
    }
  }
  read.release();
  const next = read.bytes === 0 ? range.end : read.nextOffset;
  remember(Math.min(next, range.end), 'absent');
  return next;
}
