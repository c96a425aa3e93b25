import type { Offset } from '@moldau/base';
import { DUE_AFTER_CRASH } from '../runs/record-state.ts';
import type { WaitingRecords } from '../runs/waiting-records.ts';

/** A waiting record, and the Unix time since which it is due; 0: since it was sent. */
interface DueRecord {
  readonly offset: Offset;
  readonly dueMs: number;
}

/** Counts the records of a share partition that are neither acquired nor done, at one moment. */
export class QueueTally {
  readonly wallMs: number;
  waiting = 0;
  delayed = 0;
  /** Number of delayed records that retention will delete before they are due. */
  expiring = 0;
  readonly #keptUntilMs: number;
  #firstUndelayed: DueRecord | undefined;
  #earliestDelayed: DueRecord | undefined;

  /** @param retentionMs of the topic; -1: unlimited */
  constructor(wallMs: number, retentionMs = -1) {
    this.wallMs = wallMs;
    this.#keptUntilMs = retentionMs < 0 ? Number.POSITIVE_INFINITY : wallMs + retentionMs;
  }

  /** The candidates for the oldest waiting record. Their timestamps, which are in the log, decide between them. */
  get oldest(): readonly DueRecord[] {
    return [this.#firstUndelayed, this.#earliestDelayed].filter((each) => each !== undefined);
  }

  /**
   * Adds `count` records, of which `offset` is the first.
   *
   * @param passedMs the time in their headers, if it has passed and is no longer `dueMs`
   */
  add(offset: Offset, count: number, dueMs: number, passedMs = 0): void {
    if (dueMs > this.wallMs) {
      this.delayed += count;
      if (dueMs > this.#keptUntilMs) this.expiring += count;
      return;
    }
    this.waiting += count;
    const sinceMs = Math.max(dueMs === DUE_AFTER_CRASH ? 0 : dueMs, passedMs);
    if (sinceMs === 0) {
      if (offset < (this.#firstUndelayed?.offset ?? Number.POSITIVE_INFINITY))
        this.#firstUndelayed = { offset, dueMs: 0 };
    } else if (sinceMs < (this.#earliestDelayed?.dueMs ?? Number.POSITIVE_INFINITY)) {
      this.#earliestDelayed = { offset, dueMs: sinceMs };
    }
  }

  addEach({ offsets, times, dueMs }: WaitingRecords): void {
    // The charts count periodically, and visiting each of a million delayed records would hold up deliveries.
    if (dueMs > this.wallMs && this.#keptUntilMs === Number.POSITIVE_INFINITY) {
      this.delayed += offsets.length;
      return;
    }
    for (let index = 0; index < offsets.length; index++) this.add(offsets[index] ?? 0, 1, times[index] ?? 0);
  }
}
