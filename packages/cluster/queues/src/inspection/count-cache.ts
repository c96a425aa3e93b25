import type { Offset } from '@moldau/base';
import type { QueueTally } from '../state/queue-tally.ts';
import type { UncountedRecords } from '../state/share-partition.ts';

/** Maximum number of runs of records with the same delay that a broker caches, over all queues: about 15 MB. */
const RUNS_MAX = 200_000;
/** Maximum number of cached runs of one share partition. Later records are not read. */
const PARTITION_RUNS_MAX = 20_000;
/** Time after which the cache of a share partition is dropped, if this broker no longer counts it. */
const UNUSED_MS_MAX = 180_000;

interface Run {
  readonly first: Offset;
  end: Offset;
  readonly due: number | 'absent';
}

/**
 * The due times that earlier counts of a share partition have read from the log. The charts count periodically, and
 * with this cache they read each record once.
 */
export class CountCache {
  /** The timestamps of the oldest records, by offset. */
  times: ReadonlyMap<Offset, number> = new Map();
  usedMs = 0;
  readonly #total: { runs: number };
  /** The cached runs, sorted and without overlaps. */
  readonly #runs: Run[] = [];

  constructor(total: { runs: number }) {
    this.#total = total;
  }

  get isFull(): boolean {
    return this.#runs.length >= PARTITION_RUNS_MAX || this.#total.runs >= RUNS_MAX;
  }

  /** Adds the records of the range to the tally, as far as they are cached. Returns the first offset that is not. */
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

/** The caches of all share partitions that this broker counts. They share one limit. */
export class CountCaches {
  readonly #total = { runs: 0 };
  /** The caches by share partition, the least recently used first. */
  readonly #all = new Map<string, CountCache>();

  of(key: string, nowMs: number): CountCache {
    const cache = this.#all.get(key) ?? new CountCache(this.#total);
    cache.usedMs = nowMs;
    this.#all.delete(key);
    this.#all.set(key, cache);
    for (const [name, each] of this.#all) {
      if (nowMs - each.usedMs < UNUSED_MS_MAX) break;
      each.forgetBefore(Number.POSITIVE_INFINITY);
      this.#all.delete(name);
    }
    return cache;
  }
}
