import { DiskError, type KeyValueChange, type KeyValueStore } from '@moldau/base';
import { entriesBetween } from '@moldau/sim-host';

/** Key-value stores in memory, by directory. They outlive the lives of their node. */
export class MemoryStores {
  readonly #contents = new Map<string, Map<string, Uint8Array>>();
  readonly #open = new Set<string>();

  async open(directory: string): Promise<KeyValueStore> {
    if (this.#open.has(directory)) throw new DiskError('ELOCKED', directory, 'the store is already open');
    const contents = this.#contents.get(directory) ?? new Map<string, Uint8Array>();
    this.#contents.set(directory, contents);
    this.#open.add(directory);
    return new MemoryStore(contents, () => this.#open.delete(directory));
  }
}

class MemoryStore implements KeyValueStore {
  readonly #contents: Map<string, Uint8Array>;
  readonly #closed: () => void;

  constructor(contents: Map<string, Uint8Array>, closed: () => void) {
    this.#contents = contents;
    this.#closed = closed;
  }

  async get(key: string): Promise<Uint8Array | undefined> {
    return this.#contents.get(key)?.slice();
  }

  async write(changes: readonly KeyValueChange[]): Promise<void> {
    for (const { key, value } of changes) {
      if (value === undefined) this.#contents.delete(key);
      else this.#contents.set(key, value.slice());
    }
  }

  async *entries(range: { readonly from: string; readonly to: string }): AsyncIterable<readonly [string, Uint8Array]> {
    for (const [key, value] of entriesBetween(this.#contents, range.from, range.to)) yield [key, value.slice()];
  }

  async close(): Promise<void> {
    this.#closed();
  }
}
