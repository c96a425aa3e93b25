import { type Offset, partitionPoint } from '@moldau/base';
import { decodeWaitingList, type StateBatch, type StoredRecords } from '@moldau/coordinators';
import type { RangeCount, UnfinishedRecords } from '@moldau/log';
import { type BatchHeader, batchEndOffset, type CompressionPorts } from '@moldau/records';
import type { ReadRecords } from '../delays/delayed-runs.ts';
import { readBatch } from '../delays/read-batch.ts';

type Range = Parameters<RangeCount>[0];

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

  /** Yields the parts of the range that may have unfinished records. */
  *spansIn({ first, end }: Range): Generator<Span> {
    if (first >= end) return;
    let at = partitionPoint(this.#spans.length, (index) => (this.#spans[index]?.end ?? 0) <= first);
    for (let span = this.#spans[at]; span !== undefined && span.first < end; span = this.#spans[++at])
      yield { ...span, first: Math.max(span.first, first), end: Math.min(span.end, end) };
  }
}

/** Returns the records that at least one of the queues has not finished. */
export function unfinishedOfAny(
  ports: CompressionPorts,
  queues: readonly UnfinishedJobs[],
): Omit<UnfinishedRecords, 'confirm'> {
  return {
    first: Math.min(...queues.map(({ first }) => first)),
    // Queues mostly wait for the same records. A sum would count those several times.
    count: (range) => Math.max(...queues.map(({ count }) => count(range))),
    within: async (batch, header) => {
      const ranges = await unfinishedRanges(ports, queues, { batch, header });
      if (ranges.length === 0) return undefined;
      ranges.sort((left, right) => right.first - left.first);
      return (offset) => {
        while ((ranges.at(-1)?.end ?? Infinity) <= offset) ranges.pop();
        return (ranges.at(-1)?.first ?? Infinity) <= offset;
      };
    },
  };
}

/** Returns the unfinished offsets of a batch, as ranges that may overlap. */
async function unfinishedRanges(
  ports: CompressionPorts,
  queues: readonly UnfinishedJobs[],
  { batch, header }: { readonly batch: Uint8Array; readonly header: BatchHeader },
): Promise<Range[]> {
  const whole = { first: header.baseOffset, end: batchEndOffset(header) };
  const ranges: Range[] = [];
  let times: readonly ReadRecords[] | undefined;
  for (const span of queues.flatMap((queue) => [...queue.spansIn(whole)])) {
    const { delayed } = span;
    if (delayed === undefined) ranges.push(span);
    else if (delayed.waitingList !== undefined) {
      for (const first of decodeWaitingList(delayed.waitingList, span)) ranges.push({ first, end: first + 1 });
    } else {
      times ??= await readBatch(ports, batch, { header, position: 0 });
      let first = span.first;
      for (const { end: until, due } of times) {
        const end = Math.min(until, span.end);
        if (first < end && due !== 'absent' && due >= delayed.dueMs) ranges.push({ first, end });
        first = Math.max(first, end);
      }
    }
  }
  return ranges;
}
