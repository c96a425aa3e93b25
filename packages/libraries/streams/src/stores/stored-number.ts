import { numberAt, pack, TAGS } from './layout.ts';
import type { StoreAccess } from './store-access.ts';

/** 0 is the id of the stream time. */
const IDS = { newest: 1, sequence: 2, complete: 3, removed: 4, began: 5 } as const;

/** A number that only grows, and is kept in the store of its step. */
export class StoredNumber {
  /** -1 at first. */
  value: number;
  readonly #store: StoreAccess;

  constructor(store: StoreAccess, name: keyof typeof IDS) {
    const key = pack(TAGS.number, Uint8Array.of(IDS[name]));
    const stored = store.get(key);
    let written = stored === undefined ? -1 : numberAt(stored, 0);
    this.value = written;
    this.#store = store;
    store.task.onFlush.write.push(() => {
      if (this.value !== written) store.write(key, pack(this.value));
      written = this.value;
    });
  }

  /** Returns the larger of the two values, and keeps it. */
  raise(to: number): number {
    const before = this.value;
    if (to <= before) return before;
    this.value = to;
    this.#store.task.onUndo(() => {
      this.value = before;
    });
    return to;
  }
}
