import { bytesEqual, getOrCreate } from '@moldau/base';

/** A record of the topic `__mirrors`. */
export interface StoredRecord {
  readonly key: string;
  readonly value: Uint8Array | null;
  readonly offset: number;
  /** Only in a conditional write: the last offset that its writer had read. */
  readonly readOffset: number | undefined;
}

/** The value of each key of the topic. The last write wins, except a conditional one whose writer had missed the write before it. */
export class StoreContent {
  readonly values = new Map<string, Uint8Array>();
  /** The keys of each set of entries, by `KIND/SCOPE/NAME`. */
  readonly sets = new Map<string, Set<string>>();
  /** The offset of the write that counts, even a deletion, for each key outside the sets. */
  readonly versions = new Map<string, number>();
  /** The keys whose last record does not count. Compaction would keep that one, and drop the right value. */
  readonly endangered = new Set<string>();
  lastOffset = -1;

  apply({ key, value, offset, readOffset = offset }: StoredRecord): void {
    this.lastOffset = offset;
    this.endangered.delete(key);
    if (readOffset < (this.versions.get(key) ?? -1)) {
      const right = this.values.get(key) ?? null;
      if (right === null || value === null ? right !== value : !bytesEqual(right, value)) this.endangered.add(key);
      return;
    }
    if (value === null) this.values.delete(key);
    else this.values.set(key, value);
    const [kind, scope, , name] = key.split('/');
    if (name === undefined) {
      this.versions.set(key, offset);
      return;
    }
    const set = `${kind}/${scope}/${name}`;
    const keys = getOrCreate(this.sets, set, () => new Set());
    if (value === null) keys.delete(key);
    else keys.add(key);
    if (keys.size === 0) this.sets.delete(set);
  }
}
