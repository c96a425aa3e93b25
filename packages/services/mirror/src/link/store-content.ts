import { bytesEqual, getOrCreate } from '@moldau/base';

/** A record of the topic `__mirrors`. */
export interface StoredRecord {
  readonly key: string;
  readonly value: Uint8Array | null;
  readonly offset: number;
  readonly condition: Condition | undefined;
}

/** What the writer of a conditional write knew. */
export interface Condition {
  /** The last offset that it had read. */
  readonly readOffset: number;
  /** The version of the key that it has replaced. */
  readonly replacedOffset: number;
}

/** The value of each key of the topic. The last write wins, except a conditional one whose writer had missed the write before it. */
export class StoreContent {
  readonly values: Map<string, Uint8Array> = new Map();
  /** The keys of each set of entries, by `KIND/SCOPE/NAME`. */
  readonly sets: Map<string, Set<string>> = new Map();
  /** The keys whose last record does not count. Compaction would keep that one, and drop the right value. */
  readonly endangered: Set<string> = new Set();
  /** For each key outside the sets: the write that counts, even a deletion, and the newest version known to be replaced. */
  readonly #versions = new Map<string, { readonly offset: number; readonly replacedOffset: number }>();
  #lastOffset = -1;

  /** Returns the offset of the key's last write that counts, or -1. */
  version(key: string): number {
    return this.#versions.get(key)?.offset ?? -1;
  }

  conditionFor(key: string): Condition {
    return { readOffset: this.#lastOffset, replacedOffset: this.version(key) };
  }

  apply({ key, value, offset, condition }: StoredRecord): void {
    const { readOffset, replacedOffset } = condition ?? { readOffset: offset, replacedOffset: offset };
    const last = this.#versions.get(key) ?? { offset: -1, replacedOffset: -1 };
    this.#lastOffset = offset;
    this.endangered.delete(key);
    // If it replaces a newer version than the missed write did, that write had lost, and compaction has dropped the winner.
    if (readOffset < last.offset && replacedOffset <= last.replacedOffset) {
      const right = this.values.get(key) ?? null;
      if (right === null || value === null ? right !== value : !bytesEqual(right, value)) this.endangered.add(key);
      return;
    }
    if (value === null) this.values.delete(key);
    else this.values.set(key, value);
    const [kind, scope, , name] = key.split('/');
    if (name === undefined) {
      this.#versions.set(key, { offset, replacedOffset: Math.max(replacedOffset, last.replacedOffset) });
      return;
    }
    const set = `${kind}/${scope}/${name}`;
    const keys = getOrCreate(this.sets, set, () => new Set());
    if (value === null) keys.delete(key);
    else keys.add(key);
    if (keys.size === 0) this.sets.delete(set);
  }
}
