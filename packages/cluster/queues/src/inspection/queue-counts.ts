import { type Offset, RequestError, yieldToIo } from '@moldau/base';
import { isAborted, type ReadResult } from '@moldau/log';
import type { QueueCounts } from '@moldau/proto';
import { splitBatches } from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { readBatch } from '../delays/read-batch.ts';
import { countBelow } from '../runs/waiting-records.ts';
import { QueueTally } from '../state/queue-tally.ts';
import type { SharePartition, UncountedRecords } from '../state/share-partition.ts';
import type { CountMemory } from './count-memory.ts';

/** Size of one read. Other work gets a turn between two reads. */
const READ_BYTES = 256 * 1024;

/** A share partition on its leader. */
export interface ViewedPartition {
  readonly partition: Partition;
  readonly state: SharePartition;
  readonly isCommittedOnly: boolean;
  /** See the option of `readBatch`. */
  readonly group: string | undefined;
}

interface CountedPartition extends ViewedPartition {
  readonly members: number;
  readonly isRateLimited: boolean;
  /** Given for the series. */
  readonly memory: CountMemory | undefined;
}

/**
 * Counts the records of a share partition without changing its state. The delays of records that no member has reached
 * are read from the log, for at most `readMs`.
 *
 * @throws RequestError
 */
export async function queueCounts(broker: BrokerView, of: CountedPartition, readMs: number): Promise<QueueCounts> {
  const { clock } = broker;
  const { partition, state, members, memory } = of;
  const deadlineMs = clock.nowMs() + readMs;
  const isDeclared = partition.config.queueGroups.some((group) => group === of.group);
  const tally = new QueueTally(clock.wallMs(), isDeclared ? -1 : partition.config.retentionMs);
  const logEnd = broker.reads.readableEnd(partition, of.isCommittedOnly);
  const tail: UncountedRecords = { first: state.endOffset, end: logEnd, dueMsMin: 0, count: logEnd - state.endOffset };
  const { locks: running, totals, rules } = state;
  let unread = 0;
  const uncounted = state.count(tally);
  // One distant job keeps the start offset low, and the memory would fill with finished records.
  memory?.forgetBefore((uncounted[0] ?? tail).first);
  for (const range of [...uncounted, tail]) {
    const waitingBefore = tally.waiting;
    const end = Math.min(range.end, logEnd);
    const countBefore = tally.waiting + tally.delayed;
    // The memory knows only times, and these do not tell which records of a list wait.
    const known = range.listed === undefined ? memory : undefined;
    let from = range.first;
    while (from < end) {
      from = known?.count({ ...range, first: from, end }, tally) ?? from;
      if (from >= end || clock.nowMs() >= deadlineMs || memory?.isFull) break;
      // The samples of the series are not worth downloads.
      if (memory !== undefined && partition.history.isEvicted(from)) break;
      const read = await readFrom(broker, of, { from, deadlineMs });
      if (read === undefined) break;
      from = await countRead(broker, { read, memory: known, group: of.group }, { ...range, first: from, end }, tally);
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
      memory?.times.get(offset) ?? (await broker.reads.nextRecordTime({ topicId, partition: number, offset }));
    times.set(offset, timeMs);
    // A record whose time lies before its sending has not waited since then.
    const sinceMs = Math.max(dueMs, timeMs);
    if (sinceMs > 0) oldestMs = Math.max(oldestMs, Math.round(tally.wallMs - sinceMs));
  }
  if (memory !== undefined) memory.times = times;
  const { waiting, delayed, expiring } = tally;
  const [failed, deleted] = rules.foldsDelays ? [totals.givenUp, totals.deleted] : [];
  return {
    waiting,
    delayed,
    running,
    failed,
    deleted,
    expiring,
    unread,
    oldestMs,
    members,
    isRateLimited: of.isRateLimited,
  };
}

/** Returns undefined if the bucket does not answer in time. @throws RequestError */
export async function readFrom(
  broker: BrokerView,
  { partition, isCommittedOnly }: ViewedPartition,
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
  { read, memory, group }: Pick<CountedPartition, 'memory' | 'group'> & { readonly read: ReadResult },
  range: UncountedRecords,
  tally: QueueTally,
): Promise<Offset> {
  let known = range.first;
  const remember = (until: Offset, due: number | 'absent'): void => {
    memory?.add({ first: known, end: until, due });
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
