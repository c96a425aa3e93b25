// The rows that a table has replaced, for streams that join it as of their own time. The key of an entry is that of a time
// store, with the time until which the row was valid. Its value is the stamped row. The spans of a key do not overlap,
// and the table had no row between them. So a new row costs no entry.
import { FUTURE_MS_MAX, GRACE_MS_DEFAULT } from '../task/progress.ts';
import type { TaskContext } from '../task/task-context.ts';
import { numberAt, pack, TAGS } from './layout.ts';
import { StoreAccess, scan } from './store-access.ts';
import { StoredNumber } from './stored-number.ts';
import { parseTimeKey, timeEntries, timeKey } from './time-store.ts';

/** A store of this layout may start empty, and knows what it lacks. */
export const HISTORY_LAYOUT = 'history';
const SEGMENT_MS = 60_000;
/** Above so many entries it no longer waits for a stream whose time stands still. They take a few MB. */
const WAITING_COUNT_MAX = 10_000;
/** A flush deletes this many expired entries more than were written since the last one, so expiry catches up. */
const EXPIRY_COUNT_EXTRA = 1_000;

export class TableHistory {
  readonly #store: StoreAccess;
  /** The latest end of a span. */
  readonly #newest: StoredNumber;
  /** It has all spans that end after this time. */
  readonly #completeFrom: StoredNumber;
  /**
   * Rows may be missing before this time, because the table is older than its history, or was compacted. A key that has
   * had no row since then counts as one that had none.
   */
  readonly #began: StoredNumber;
  /** Their difference is the number of entries. */
  readonly #added: StoredNumber;
  readonly #removed: StoredNumber;
  #writeCount = 0;

  /** @param times of the slowest stream that joins the table, and of the table. No wrong clock may move them. */
  constructor(task: TaskContext, name: string, times: { streamsMs(): number; tableMs(): number; graceMs: number }) {
    this.#store = new StoreAccess(task, name);
    this.#newest = new StoredNumber(this.#store, 'newest');
    this.#completeFrom = new StoredNumber(this.#store, 'complete');
    this.#added = new StoredNumber(this.#store, 'sequence');
    this.#removed = new StoredNumber(this.#store, 'removed');
    this.#began = new StoredNumber(this.#store, 'began');
    if (this.#began.value < 0) this.#began.raise(this.#pastMs(task.streamTimeMs));
    // Expiry changes a stored number, so it comes before the numbers are written.
    task.onFlush.write.unshift(() => {
      const isFull = this.#added.value - this.#removed.value > WAITING_COUNT_MAX;
      // The table may be read ahead of its streams.
      this.#expire(Math.max(times.streamsMs(), isFull ? times.tableMs() - GRACE_MS_DEFAULT : -1) - times.graceMs);
    });
  }

  /**
   * Returns the stamped row that a key had at a time, or else its next one. Returns undefined if no such row has been
   * replaced, and `unknown` if that time is too long ago.
   */
  at(key: Uint8Array, timeMs: number, hasRow: boolean): Uint8Array | undefined | 'unknown' {
    if (timeMs < this.#completeFrom.value) return 'unknown';
    const [first] = timeMs < this.#newest.value ? this.#endingAfter(key, timeMs) : [];
    return timeMs < this.#began.value && (hasRow || first !== undefined) ? 'unknown' : first?.value;
  }

  /** Notes that compaction may have removed rows which a key had before this time. */
  noteCompacted(key: Uint8Array, timeMs: number, { isDeleted }: { readonly isDeleted: boolean }): void {
    const untilMs = this.#pastMs(timeMs);
    this.#began.raise(untilMs);
    // An empty span shows that the key had a row.
    if (isDeleted && this.#store.get(entryKey(key, untilMs)) === undefined) this.#add(key, untilMs, pack(untilMs));
  }

  /** Notes an update of a key. @param old the row that it replaces */
  note(
    key: Uint8Array,
    old: { readonly bytes: Uint8Array; readonly timestamp: number } | undefined,
    timeMs: number,
  ): void {
    if (old !== undefined && old.timestamp < timeMs) this.#add(key, timeMs, pack(old.timestamp, old.bytes));
    if (timeMs >= this.#newest.value || (old !== undefined && old.timestamp <= timeMs)) return;
    // As in the table itself, an update that is out of order replaces those before it, from its own time on.
    for (const { timeMs: untilMs, value } of [...this.#endingAfter(key, timeMs)]) {
      this.#store.replace(entryKey(key, untilMs), { previous: value, next: undefined });
      this.#removed.raise(this.#removed.value + 1);
      if (numberAt(value, 0) < timeMs) this.#add(key, timeMs, value);
    }
  }

  /** A clock that is ahead must not make the present unknown. */
  #pastMs(timeMs: number): number {
    return Math.max(0, Math.min(timeMs, Math.floor(this.#store.task.host.time.horizonMs()) - FUTURE_MS_MAX));
  }

  #endingAfter(key: Uint8Array, timeMs: number): ReturnType<typeof timeEntries> {
    return timeEntries(this.#store, SEGMENT_MS, { key, fromMs: timeMs + 1, toMs: this.#newest.value });
  }

  #add(key: Uint8Array, untilMs: number, stamped: Uint8Array): void {
    this.#store.replace(entryKey(key, untilMs), { previous: undefined, next: stamped });
    this.#newest.raise(untilMs);
    this.#added.raise(this.#added.value + 1);
    this.#writeCount++;
  }

  #expire(beforeMs: number): void {
    let count = this.#writeCount + EXPIRY_COUNT_EXTRA;
    this.#writeCount = 0;
    const end = pack(TAGS.entry, Math.floor(Math.max(0, beforeMs) / SEGMENT_MS));
    for (const [key] of scan(this.#store, { start: TAGS.entry, end })) {
      this.#store.write(key, undefined);
      this.#removed.raise(this.#removed.value + 1);
      this.#completeFrom.raise(parseTimeKey(key)?.timeMs ?? 0);
      if (--count === 0) return;
    }
  }
}

function entryKey(key: Uint8Array, untilMs: number): Uint8Array {
  return timeKey(SEGMENT_MS, { key, timeMs: untilMs, detail: 0 });
}
