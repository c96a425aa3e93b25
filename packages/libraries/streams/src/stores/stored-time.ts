// Value: the stream time, then 1 + the time through which windows have closed, or 0. Version 0.3.0 reads and writes only
// the first number.
import { NUMBER_BYTES, numberAt, pack, TAGS } from './layout.ts';
import type { StoreAccess } from './store-access.ts';

const KEY = pack(TAGS.number, Uint8Array.of(0));

/** How long windows stay open after their end. */
export interface Grace {
  readonly graceMs: number;
  /** The grace of state that version 0.3.0 has written, whose default was 0. */
  readonly formerGraceMs: number;
}

/**
 * The stream time of a step, kept in its store. Kafka Streams forgets it at a restart, and then accepts records for
 * closed windows. A longer grace must not open them either: their state may have expired, and their results are final.
 */
export class StoredTime {
  readonly #store: StoreAccess;
  /** The time at which the present grace closes what an earlier one has closed. */
  readonly #floorMs: number;
  #reachedMs: number;

  constructor(store: StoreAccess, { graceMs, formerGraceMs }: Grace) {
    const stored = store.get(KEY);
    let writtenMs = stored === undefined ? -1 : numberAt(stored, 0);
    const hasClosed = stored !== undefined && stored.length > NUMBER_BYTES;
    const closedMs = hasClosed ? numberAt(stored, NUMBER_BYTES) - 1 : writtenMs - formerGraceMs;
    this.#store = store;
    this.#floorMs = closedMs < 0 ? -1 : closedMs + graceMs;
    this.#reachedMs = writtenMs;
    let writtenClosedMs = Math.max(-1, closedMs);
    store.task.onFlush.write.push(() => {
      const nowClosedMs = Math.max(-1, this.value - graceMs);
      if (this.#reachedMs === writtenMs && nowClosedMs === writtenClosedMs) return;
      [writtenMs, writtenClosedMs] = [this.#reachedMs, nowClosedMs];
      store.write(KEY, pack(writtenMs, nowClosedMs + 1));
    });
  }

  /** -1 at first. */
  get value(): number {
    return Math.max(this.#reachedMs, this.#floorMs);
  }

  /** Advances to a time unless it is past, and returns the value. */
  raise(toMs: number): number {
    const beforeMs = this.#reachedMs;
    if (toMs > beforeMs) {
      this.#reachedMs = toMs;
      this.#store.task.onUndo(() => {
        this.#reachedMs = beforeMs;
      });
    }
    return this.value;
  }
}
