import type { Offset } from '@moldau/base';
import type { CompactionConfig } from '../log-config.ts';

/** Shortest time between two compactions that only tombstones ask for. Some can never be dropped. */
const PERIOD_MS_MIN = 60_000;

/**
 * When a log, or its copy in the bucket, is compacted again for its tombstones alone. Otherwise a quiet one would keep
 * their keys and headers for ever. Times are those of the age clock.
 */
export class TombstoneExpiry {
  readonly #openedMs: number;
  #last: { readonly atMs: number; readonly isTombstoneLeft: boolean } | undefined;
  /** The tombstones below `end` had their delete horizons at `atMs`. */
  #dated: { readonly atMs: number; readonly end: Offset } | undefined;
  #servedEnd: Offset = 0;

  constructor(nowMs: number) {
    this.#openedMs = nowMs;
  }

  /** @param datedEnd the offset below which that compaction has let the time of all tombstones begin */
  compacted(atMs: number, isTombstoneLeft: boolean, datedEnd: Offset = 0): void {
    this.#last = { atMs, isTombstoneLeft };
    this.#dated ??= { atMs, end: datedEnd };
  }

  /** Returns the offset below which tombstones have been seen to stay for their time. A wrong clock may have set later horizons. */
  servedEnd({ tombstoneMs }: CompactionConfig, nowMs: number): Offset {
    if (this.#dated !== undefined && this.#dated.atMs + tombstoneMs <= nowMs) {
      this.#servedEnd = this.#dated.end;
      this.#dated = undefined;
    }
    return this.#servedEnd;
  }

  /**
   * Returns Infinity if the last compaction has left no tombstone. That is not stored, so a log that was opened since is
   * compacted once.
   *
   * @param phaseMs a stored time of the log. That compaction is whole periods after it, so restarts do not put it off,
   *   and the logs of a broker do not become due together
   */
  dueMs({ lagMsMax, tombstoneMs }: CompactionConfig, phaseMs: number): number {
    const periodMs = Math.max(lagMsMax, tombstoneMs, PERIOD_MS_MIN);
    if (this.#last !== undefined) return this.#last.isTombstoneLeft ? this.#last.atMs + periodMs : Infinity;
    return phaseMs + Math.max(Math.ceil((this.#openedMs - phaseMs) / periodMs), 1) * periodMs;
  }
}
