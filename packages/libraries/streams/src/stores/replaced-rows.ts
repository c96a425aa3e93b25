// The left rows of a foreign-key join that were replaced by an update whose response has not come. The left table runs
// ahead of the responses, and each of them must meet the row of its own time. Key of an entry: length of the key, key, time
// of the update. Value: 0 for no row, or 1 and the row.
import type { Codec } from '@moldau/client';
import type { ByteEntry } from '../task/byte-store.ts';
import { decoderOf, encoderOf } from '../task/failure.ts';
import type { TaskContext } from '../task/task-context.ts';
import { copyOf, pack } from './layout.ts';
import { StoreAccess, scan } from './store-access.ts';

const NO_ROW = Uint8Array.of(0);
const ROW = Uint8Array.of(1);
const AFTER_ALL_MS = 2 ** 53;

export class ReplacedRows<K, V> {
  readonly #store: StoreAccess;
  readonly #encodeKey: (key: K) => Uint8Array;
  readonly #encode: (row: V) => Uint8Array;
  readonly #decode: (bytes: Uint8Array) => V;

  constructor(task: TaskContext, name: string, codecs: { readonly key: Codec<K>; readonly value: Codec<V> }) {
    this.#store = new StoreAccess(task, name);
    this.#encodeKey = encoderOf(name, codecs.key);
    this.#encode = encoderOf(name, codecs.value);
    this.#decode = decoderOf(name, codecs.value, 'state');
  }

  /** Notes an update that will get a response with at least its time. */
  note(key: K, old: V | null, timeMs: number): void {
    const at = this.#entryKeys(key);
    // No response can precede a new row.
    if (old === null && this.#first(at(0), at(AFTER_ALL_MS)) === undefined) return;
    // The last update must have the last entry, also if it is out of order. Its response then leaves none.
    this.#delete(at(timeMs + 1), at(AFTER_ALL_MS));
    if (this.#store.get(at(timeMs)) !== undefined) return;
    this.#store.replace(at(timeMs), {
      previous: undefined,
      next: old === null ? NO_ROW : pack(ROW, this.#encode(old)),
    });
  }

  /** Notes a response, and returns the row that it meets; undefined for the current one. */
  answer(key: K, timeMs: number): V | null | undefined {
    const at = this.#entryKeys(key);
    if (this.#first(at(0), at(AFTER_ALL_MS)) === undefined) return undefined;
    this.#delete(at(0), at(timeMs + 1));
    const [, stored] = this.#first(at(timeMs + 1), at(AFTER_ALL_MS)) ?? [];
    if (stored === undefined) return undefined;
    return stored[0] === ROW[0] ? this.#decode(copyOf(stored, ROW.length)) : null;
  }

  #entryKeys(key: K): (timeMs: number) => Uint8Array {
    const bytes = this.#encodeKey(key);
    const prefix = pack(bytes.length, bytes);
    return (timeMs) => pack(prefix, timeMs);
  }

  #first(start: Uint8Array, end: Uint8Array): ByteEntry | undefined {
    return this.#store.range({ start, end }, 1)[0];
  }

  #delete(start: Uint8Array, end: Uint8Array): void {
    for (const [entry, previous] of [...scan(this.#store, { start, end })])
      this.#store.replace(entry, { previous, next: undefined });
  }
}
