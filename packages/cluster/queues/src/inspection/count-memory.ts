import type { Offset } from '@moldau/base';
import type { QueueTally } from '../state/queue-tally.ts';
import type { UncountedRecords } from '../state/share-partition.ts';

/** Runs of records with the same delay that a broker remembers for the series of all queues: about 15 MB. */
const RUNS_MAX = 200_000;
/** The same for one partition of a queue. Records behind them stay unread. */
const PARTITION_RUNS_MAX = 20_000;
/** Time after which the memory of a partition that is no longer counted here is dropped. */
const UNUSED_MS_MAX = 180_000;

interface Run {
  readonly first: Offset;
  end: Offset;
  readonly due: number | 'absent';
}

/** What the counts of a share partition have read of the log. The series count at each step, and read a record once. */
export class CountMemory {
  /** The timestamps of the oldest records, by offset. */
  times: ReadonlyMap<Offset, number> = new Map();
  usedMs = 0;
  readonly #total: { runs: number };
  /** Sorted, and without overlaps. */
  readonly #runs: Run[] = [];

  constructor(total: { runs: number }) {
    this.#total = total;
  }

  get isFull(): boolean {
    return this.#runs.length >= PARTITION_RUNS_MAX || this.#total.runs >= RUNS_MAX;
  }

  /** Adds the records at the start of the range that were read before. Returns the offset after them. */
  count({ first, end, dueMsMin }: UncountedRecords, tally: QueueTally): Offset {
    let from = first;
    for (let at = this.#indexAfter(from); from < end; at++) {
      const run = this.#runs[at];
      if (run === undefined || run.first > from) break;
      const until = Math.min(run.end, end);
      if (run.due !== 'absent' && run.due >= dueMsMin) tally.add(from, until - from, run.due);
      from = until;
    }
    return from;
  }

  add({ first, end: given, due }: Run): void {
    const at = this.#indexAfter(first);
    const end = Math.min(given, this.#runs[at]?.first ?? given);
    const before = this.#runs[at - 1];
    if (end <= first) return;
    if (before?.end === first && before.due === due) before.end = end;
    else if (!this.isFull) {
      this.#runs.splice(at, 0, { first, end, due });
      this.#total.runs++;
    }
  }

  forgetBefore(offset: Offset): void {
    this.#total.runs -= this.#runs.splice(0, this.#indexAfter(offset)).length;
  }

  /** The index of the first run that ends after the offset. */
  #indexAfter(offset: Offset): number {
    let [low, high] = [0, this.#runs.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#runs[middle]?.end ?? 0) > offset) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

export class CountMemories {
  readonly #total = { runs: 0 };
  /** The least recently used first. */
  readonly #all = new Map<string, CountMemory>();

  of(key: string, nowMs: number): CountMemory {
    const memory = this.#all.get(key) ?? new CountMemory(this.#total);
    memory.usedMs = nowMs;
    this.#all.delete(key);
    this.#all.set(key, memory);
    for (const [name, each] of this.#all) {
      if (nowMs - each.usedMs < UNUSED_MS_MAX) break;
      each.forgetBefore(Number.POSITIVE_INFINITY);
      this.#all.delete(name);
    }
    return memory;
  }
}
