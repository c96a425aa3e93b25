import { type Offset, partitionPoint, present } from '@moldau/base';
import { decodeWaitingList, type StateBatch, type StoredRecords } from '@moldau/coordinators';
import type { RangeCount, UnfinishedRecords } from '@moldau/log';
import { type BatchHeader, batchEndOffset, type CompressionPorts } from '@moldau/records';
import type { ReadRecords } from '../delays/delayed-runs.ts';
import { readBatch } from '../delays/read-batch.ts';
import { hasOffset } from '../runs/waiting-records.ts';

export type Range = Parameters<RangeCount>[0];

/** A range with unfinished records. All of them are unfinished, unless `delayed` is set and tells which. */
interface Span extends Range {
  readonly delayed?: StateBatch;
}

/** The records of a partition that one declared queue has not finished, by its stored state. */
export class UnfinishedJobs {
  /** The number of runs in the state, and of those among them that wait for a time. */
  readonly runs: number;
  readonly waitingRuns: number;
  /** The first offset that the stored state does not cover. */
  readonly unreadFrom: Offset;
  /** The ranges with unfinished records, in order. The last one has no end. */
  readonly #spans: Span[] = [];

  /** @param log its start offset, and its high watermark before the state was read. Later records count as unfinished */
  constructor({ startOffset, batches }: StoredRecords, log: Range) {
    let from = Math.max(log.first, Math.min(startOffset, log.end));
    for (const batch of batches) {
      const [first, end] = [Math.max(batch.first, from), Math.min(batch.end, log.end)];
      if (first >= end) continue;
      if (from < first) this.#spans.push({ first: from, end: first });
      if (batch.state === 'delayed') this.#spans.push({ first, end, delayed: batch });
      else if (batch.state !== 'acknowledged' && batch.state !== 'archived') this.#spans.push({ first, end });
      from = end;
    }
    this.#spans.push({ first: from, end: Infinity });
    this.unreadFrom = from;
    this.runs = batches.length;
    this.waitingRuns = batches.filter(({ state, dueMs }) => state === 'delayed' || dueMs > 0).length;
  }

  /** All records below this offset are finished. */
  get first(): Offset {
    return this.#spans[0]?.first ?? 0;
  }

  /**
   * Estimates the number of unfinished records in a range. It assumes that those of a `delayed` batch are spread
   * evenly.
   */
  readonly count: RangeCount = (range) => {
    let count = 0;
    for (const { first, end, delayed } of this.spansIn(range)) {
      const share = delayed?.waitingCount === undefined ? 1 : delayed.waitingCount / (delayed.end - delayed.first);
      count += (end - first) * Math.min(1, share);
    }
    return count;
  };

  /** Returns a test for whether a record with this due time is unfinished. It is fast if it is asked in order. */
  tester(): (offset: Offset, dueMs: number) => boolean {
    let [span, listed]: [Span?, (readonly Offset[] | undefined)?] = [];
    let from = 0;
    return (offset, dueMs) => {
      if (span === undefined || offset < from || offset >= span.end) {
        span = present(this.spansIn({ first: offset, end: Infinity }).next().value, 'the endless span');
        listed = span.delayed?.waitingList && decodeWaitingList(span.delayed.waitingList, span);
        from = offset;
      }
      if (offset < span.first) return false;
      return listed === undefined ? isWaiting(span, dueMs) : hasOffset(listed, offset);
    };
  }

  /** Yields the parts of the range that may have unfinished records. */
  *spansIn({ first, end }: Range): Generator<Span, undefined> {
    if (first >= end) return;
    let at = partitionPoint(this.#spans.length, (index) => (this.#spans[index]?.end ?? 0) <= first);
    for (let span = this.#spans[at]; span !== undefined && span.first < end; span = this.#spans[++at])
      yield { ...span, first: Math.max(span.first, first), end: Math.min(span.end, end) };
  }
}

/** Whether a record with this due time is unfinished, in a span without a list. */
function isWaiting({ delayed }: Span, due: number): boolean {
  return delayed === undefined || due >= delayed.dueMs;
}

interface QueueJobs {
  readonly groupId: string;
  readonly jobs: UnfinishedJobs;
}

/** Returns the records that at least one of the queues has not finished. */
export function unfinishedOfAny(
  ports: CompressionPorts,
  queues: readonly QueueJobs[],
): Omit<UnfinishedRecords, 'confirm'> {
  return {
    first: Math.min(...queues.map(({ jobs }) => jobs.first)),
    // With the maximum, a queue without a worker would keep the jobs of its neighbours from being thinned.
    count: (range) => queues.reduce((sum, { jobs }) => sum + jobs.count(range), 0) / queues.length,
    within: async (batch, header) => {
      let ranges: Range[] = [];
      for (const { groupId, jobs } of queues) {
        const group = queues.length > 1 ? groupId : undefined;
        ranges = ranges.concat(await unfinishedRanges(ports, { jobs, group }, { batch, header }));
      }
      if (ranges.length === 0) return undefined;
      ranges.sort((left, right) => right.first - left.first);
      return (offset) => {
        while ((ranges.at(-1)?.end ?? Infinity) <= offset) ranges.pop();
        return (ranges.at(-1)?.first ?? Infinity) <= offset;
      };
    },
  };
}

/** Returns the unfinished offsets of a batch. With a `group`, the jobs of other queues are left out. */
async function unfinishedRanges(
  ports: CompressionPorts,
  { jobs, group }: { readonly jobs: UnfinishedJobs; readonly group: string | undefined },
  { batch, header }: { readonly batch: Uint8Array; readonly header: BatchHeader },
): Promise<Range[]> {
  const whole = { first: header.baseOffset, end: batchEndOffset(header) };
  const ranges: Range[] = [];
  let times: readonly ReadRecords[] | undefined;
  for (const span of jobs.spansIn(whole)) {
    const { delayed } = span;
    if (delayed === undefined && group === undefined) ranges.push(span);
    else if (delayed?.waitingList !== undefined) {
      for (const first of decodeWaitingList(delayed.waitingList, span)) ranges.push({ first, end: first + 1 });
    } else {
      times ??= await readBatch(ports, batch, { header, position: 0 }, { group });
      let first = span.first;
      for (const { end: until, due } of times) {
        const end = Math.min(until, span.end);
        if (first < end && due !== 'absent' && isWaiting(span, due)) ranges.push({ first, end });
        first = Math.max(first, end);
      }
    }
  }
  return ranges;
}
