/** One change of an atomic write. `value: undefined` deletes the key. */
export interface KeyValueChange {
  readonly key: string;
  readonly value: Uint8Array | undefined;
}

/**
 * An ordered map on disk, for data that can be rebuilt from elsewhere (a broker's applied metadata). Keys are ordered
 * by their UTF-8 bytes. A crash may lose unsynced writes, but only the latest ones, and each entirely or not at all.
 */
export interface KeyValueStore {
  get(key: string): Promise<Uint8Array | undefined>;
  /**
   * Atomic. With `sync`, this write and all earlier ones are durable when the promise resolves. After ENOSPC it may be
   * made again, and reads may fail until it has succeeded.
   */
  write(changes: readonly KeyValueChange[], options: { readonly sync: boolean }): Promise<void>;
  /** Yields the entries with `from <= key < to` in order, as they were when iteration began. */
  entries(range: { readonly from: string; readonly to: string }): AsyncIterable<readonly [string, Uint8Array]>;
  close(): Promise<void>;
}
