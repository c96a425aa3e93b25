/**
 * An immutable map, divided into shards by the hash of the key. A change copies the touched shards and the array of
 * shards, so a change of one topic among ten thousand copies about forty entries instead of the whole map (copying a
 * Map of 10,000 entries takes 1.7 ms). A hash trie would need more code for the same cost.
 */

/** With 10,000 topics a shard has about 40 entries, little compared with the other costs of a batch. */
const SHARD_COUNT = 256;

type Shards<V> = readonly (ReadonlyMap<string, V> | undefined)[];

export class ShardedMap<V> {
  readonly size: number;
  readonly #shards: Shards<V>;

  private constructor(shards: Shards<V>, size: number) {
    this.#shards = shards;
    this.size = size;
  }

  static empty<V>(): ShardedMap<V> {
    return new ShardedMap<V>(new Array(SHARD_COUNT).fill(undefined), 0);
  }

  get(key: string): V | undefined {
    return this.#shards[shardOf(key)]?.get(key);
  }

  has(key: string): boolean {
    return this.#shards[shardOf(key)]?.has(key) ?? false;
  }

  /** Yields entries in an arbitrary order, which is the same for the same history of changes. */
  *entries(): IterableIterator<readonly [string, V]> {
    for (const shard of this.#shards) if (shard !== undefined) yield* shard;
  }

  *values(): IterableIterator<V> {
    for (const shard of this.#shards) if (shard !== undefined) yield* shard.values();
  }

  edit(): ShardedMapEdit<V> {
    return new ShardedMapEdit(this, this.#shards, (shards, size) => new ShardedMap(shards, size));
  }
}

/** A set of changes to a map. It sees its own changes; the original map does not. May be finished once. */
export class ShardedMapEdit<V> {
  readonly #base: ShardedMap<V>;
  readonly #make: (shards: Shards<V>, size: number) => ShardedMap<V>;
  readonly #source: Shards<V>;
  readonly #copies = new Map<number, Map<string, V>>();
  #size: number;

  constructor(base: ShardedMap<V>, source: Shards<V>, make: (shards: Shards<V>, size: number) => ShardedMap<V>) {
    this.#base = base;
    this.#source = source;
    this.#make = make;
    this.#size = base.size;
  }

  /** Number of shards copied so far, the cost of the change. */
  get shardCopies(): number {
    return this.#copies.size;
  }

  get(key: string): V | undefined {
    const shard = shardOf(key);
    return (this.#copies.get(shard) ?? this.#source[shard])?.get(key);
  }

  set(key: string, value: V): void {
    const shard = this.#copy(key);
    if (!shard.has(key)) this.#size++;
    shard.set(key, value);
  }

  delete(key: string): void {
    if (this.get(key) === undefined) return;
    this.#copy(key).delete(key);
    this.#size--;
  }

  finish(): ShardedMap<V> {
    if (this.#copies.size === 0) return this.#base;
    const shards = [...this.#source];
    for (const [index, shard] of this.#copies) shards[index] = shard.size === 0 ? undefined : shard;
    return this.#make(shards, this.#size);
  }

  #copy(key: string): Map<string, V> {
    const index = shardOf(key);
    let shard = this.#copies.get(index);
    if (shard === undefined) {
      shard = new Map(this.#source[index]);
      this.#copies.set(index, shard);
    }
    return shard;
  }
}

/** FNV-1a over the characters, folded to the number of shards. */
function shardOf(key: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < key.length; index++) hash = Math.imul(hash ^ key.charCodeAt(index), 0x01000193);
  return ((hash >>> 16) ^ hash) & (SHARD_COUNT - 1);
}
