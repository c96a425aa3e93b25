// Key: tag, segment, length of the key, key, time, detail. A segment is a span of time. Within it the entries of a key
// are together and in the order of time, so a lookup reads only what it returns. The oldest segment comes first, so
// expiry reads only what it deletes.

import type { ByteStore } from '../task/byte-store.ts';
import type { Encoder } from '../topology/topic.ts';
import { NUMBER_BYTES, numberAt, pack, TAGS } from './layout.ts';
import { type StoreAccess, scan } from './store-access.ts';
import { StoredNumber } from './stored-number.ts';

/** A flush deletes this many expired entries more than were written since the last one, so expiry catches up. */
const EXPIRY_COUNT_EXTRA = 1_000;
const KEY_AT = 1 + 2 * NUMBER_BYTES;

/** The place of an entry. `detail` tells entries with the same key and time apart. */
export interface TimeKey {
  readonly key: Uint8Array;
  readonly timeMs: number;
  readonly detail: number;
}

export interface TimeEntry extends Omit<TimeKey, 'key'> {
  readonly value: Uint8Array;
}

/** The entries of a key from `fromMs` through `toMs`. */
export interface TimeRange {
  readonly key: Uint8Array;
  readonly fromMs: number;
  readonly toMs: number;
  readonly isReversed?: boolean;
}

export interface TimeStoreShape {
  readonly segmentMs: number;
  readonly retentionMs: number;
  /** How long expired entries stay for queries. Steps do not see them. */
  readonly keepMs: number;
}

/**
 * Entries by key and time. One expires when an entry is written that is `retentionMs` newer, as in Kafka Streams. An
 * entry that is ahead of the time of its step counts only as far as that time.
 */
export class TimeStore {
  readonly access: StoreAccess;
  readonly #segmentMs: number;
  readonly #retentionMs: number;
  readonly #keepMs: number;
  readonly #newest: StoredNumber;
  readonly #time: { readonly expiryMs: number };
  #writeCount = 0;

  constructor(
    access: StoreAccess,
    { segmentMs, retentionMs, keepMs }: TimeStoreShape,
    time: { readonly expiryMs: number },
  ) {
    this.#time = time;
    this.access = access;
    this.#segmentMs = segmentMs;
    this.#retentionMs = retentionMs;
    this.#keepMs = keepMs;
    this.#newest = new StoredNumber(access, 'newest');
    access.task.onFlush.expire.push(() => this.#expire());
  }

  /** Older entries have expired, though they may not be deleted yet. */
  get oldestMs(): number {
    return Math.max(0, Math.min(this.#newest.value, this.#time.expiryMs) - this.#retentionMs + 1);
  }

  storeKey(place: TimeKey): Uint8Array {
    return timeKey(this.#segmentMs, place);
  }

  get(place: TimeKey): Uint8Array | undefined {
    return place.timeMs < this.oldestMs ? undefined : this.access.get(this.storeKey(place));
  }

  entries({ key, fromMs, toMs, isReversed = false }: TimeRange): Iterable<TimeEntry> {
    const range = {
      key,
      fromMs: Math.max(fromMs, this.oldestMs),
      toMs: Math.min(toMs, this.#newest.value),
      isReversed,
    };
    return timeEntries(this.access, this.#segmentMs, range);
  }

  replace(place: TimeKey, change: Parameters<StoreAccess['replace']>[1]): void {
    this.access.replace(this.storeKey(place), change);
    if (change.next !== undefined) this.noteWrite(place.timeMs);
  }

  /** Must be called for an entry that is written through a cache. */
  noteWrite(timeMs: number): void {
    this.#newest.raise(timeMs);
    this.#writeCount++;
  }

  #expire(): void {
    let count = this.#writeCount + EXPIRY_COUNT_EXTRA;
    this.#writeCount = 0;
    const end = pack(TAGS.entry, Math.floor(Math.max(0, this.oldestMs - this.#keepMs) / this.#segmentMs));
    for (const [key] of scan(this.access, { start: TAGS.entry, end })) {
      this.access.write(key, undefined);
      if (--count === 0) return;
    }
  }
}

/** Reads a range of a time store, including entries that have expired but are still there. */
export function* timeEntries(
  store: Pick<ByteStore, 'range'>,
  segmentMs: number,
  { key, fromMs, toMs, isReversed = false }: TimeRange,
): Generator<TimeEntry, void> {
  if (fromMs > toMs) return;
  let [low, high] = [Math.floor(fromMs / segmentMs), Math.floor(toMs / segmentMs)];
  while (low <= high) {
    let segment = isReversed ? high : low;
    if (high - low > 2) {
      // Most segments of a long range may be empty.
      const [found] = store.range({ start: pack(TAGS.entry, low), end: pack(TAGS.entry, high + 1), isReversed }, 1);
      if (found === undefined) return;
      segment = numberAt(found[0], 1);
    }
    const start = pack(TAGS.entry, segment, key.length, key, fromMs);
    const end = pack(TAGS.entry, segment, key.length, key, toMs + 1);
    for (const [storeKey, value] of scan(store, { start, end, isReversed })) {
      const at = KEY_AT + key.length;
      yield { timeMs: numberAt(storeKey, at), detail: numberAt(storeKey, at + NUMBER_BYTES), value };
    }
    if (isReversed) high = segment - 1;
    else low = segment + 1;
  }
}

export function timeKey(segmentMs: number, { key, timeMs, detail }: TimeKey): Uint8Array {
  return pack(TAGS.entry, Math.floor(timeMs / segmentMs), key.length, key, timeMs, detail);
}

/** Returns undefined for a key of another kind. */
export function parseTimeKey(storeKey: Uint8Array): TimeKey | undefined {
  if (storeKey[0] !== TAGS.entry[0]) return undefined;
  const at = storeKey.length - 2 * NUMBER_BYTES;
  return {
    key: storeKey.slice(KEY_AT, at),
    timeMs: numberAt(storeKey, at),
    detail: numberAt(storeKey, at + NUMBER_BYTES),
  };
}

/** Returns a function that finds the bytes which have chosen the partition of an entry. */
export function placedTimeKey({ partitionKey }: Encoder<never>): (storeKey: Uint8Array) => Uint8Array | undefined {
  return (storeKey) => {
    const key = parseTimeKey(storeKey)?.key;
    return key && (partitionKey?.(key) ?? key);
  };
}
