import { NUMBER_BYTES, numberAt, pack, TAGS } from './layout.ts';
import type { StoreAccess } from './store-access.ts';

const QUEUE_END = Uint8Array.of(0xff);

export interface Queued {
  readonly timeMs: number;
  readonly id: Uint8Array;
  readonly value: Uint8Array;
}

/** Entries that wait in a store until a time has come. Key: tag, time, id. */
export class TimeQueue {
  readonly #store: StoreAccess;
  /** A time before which the queue has no entry. It spares most records a look into the store. */
  #earliestMs = 0;

  constructor(store: StoreAccess) {
    this.#store = store;
  }

  get earliestMs(): number {
    return this.#earliestMs;
  }

  get(timeMs: number, id: Uint8Array): Uint8Array | undefined {
    return this.#store.get(pack(TAGS.queue, timeMs, id));
  }

  /** Adds, replaces or, without a value, removes an entry. */
  set(timeMs: number, id: Uint8Array, value: Uint8Array | undefined): void {
    const key = pack(TAGS.queue, timeMs, id);
    this.#store.replace(key, { previous: this.#store.get(key), next: value });
    if (value !== undefined) this.#earliestMs = Math.min(this.#earliestMs, timeMs);
  }

  /** Returns the first entry if its time is not after `throughMs`. */
  due(throughMs: number): Queued | undefined {
    const before = this.#earliestMs;
    if (throughMs < before) return undefined;
    const [first] = this.#store.range({ start: pack(TAGS.queue, before), end: QUEUE_END }, 1);
    const timeMs = first === undefined ? Number.POSITIVE_INFINITY : numberAt(first[0], 1);
    this.#earliestMs = timeMs;
    this.#store.task.onUndo(() => {
      this.#earliestMs = before;
    });
    return first && timeMs <= throughMs ? { timeMs, id: first[0].slice(1 + NUMBER_BYTES), value: first[1] } : undefined;
  }
}
