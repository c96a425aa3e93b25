import { listValue } from '@moldau/base';
import type { ConfigResourceType } from '@moldau/proto';
import { heapBytesOf } from '../heap-bytes.ts';
import { ShardedMap, type ShardedMapEdit } from '../sharded-map.ts';
import { isInternalTopic } from '../topic-name.ts';

export interface ConfigResource {
  readonly type: ConfigResourceType;
  /** Topic name, broker id in decimal, or empty for the cluster. */
  readonly name: string;
}

export interface ConfigsImage extends ConfigResource {
  readonly values: ReadonlyMap<string, string>;
}

interface Entry {
  readonly key: string;
  readonly configs: ConfigsImage;
  /** Rises with each resource that gets its first config. */
  readonly rank: number;
}

interface Indexes {
  readonly entries: ShardedMap<Entry>;
  /** The keys of the topics that list a queue, by its name. */
  readonly listings: ShardedMap<readonly string[]>;
  readonly nextRank: number;
  readonly bytes: number;
}

/**
 * The configs that are set, by `configResourceKey`, immutable and indexed. A change copies only the shards that it touches,
 * so a request can afford an image for each of its resources.
 */
export class ConfigSet {
  static readonly EMPTY: ConfigSet = new ConfigSet({
    entries: ShardedMap.empty(),
    listings: ShardedMap.empty(),
    nextRank: 0,
    bytes: 0,
  });

  readonly #indexes: Indexes;
  #ordered: readonly Entry[] | undefined;

  private constructor(indexes: Indexes) {
    this.#indexes = indexes;
  }

  get size(): number {
    return this.#indexes.entries.size;
  }

  /** The memory of the configs of groups and of the clients' topics. The others are few, and the cluster needs them. */
  get bytes(): number {
    return this.#indexes.bytes;
  }

  get(key: string): ConfigsImage | undefined {
    return this.#indexes.entries.get(key)?.configs;
  }

  has(key: string): boolean {
    return this.#indexes.entries.has(key);
  }

  /** Yields the resources in the order in which they got their first config. */
  *values(): IterableIterator<ConfigsImage> {
    for (const [, configs] of this) yield configs;
  }

  *[Symbol.iterator](): IterableIterator<[string, ConfigsImage]> {
    this.#ordered ??= [...this.#indexes.entries.values()].sort(byRank);
    for (const { key, configs } of this.#ordered) yield [key, configs];
  }

  /** Returns the topics whose `queue.groups` has the queue, in the order of {@link values}. */
  topicsListing(queue: string): string[] {
    const { entries, listings } = this.#indexes;
    const found = (listings.get(queue) ?? []).flatMap((key) => entries.get(key) ?? []);
    return found.sort(byRank).map(({ configs }) => configs.name);
  }

  /** Returns the set in which these resources have these values, and no others. */
  with(changes: Iterable<readonly [string, ConfigsImage]>): ConfigSet {
    const [entries, listings] = [this.#indexes.entries.edit(), this.#indexes.listings.edit()];
    let { nextRank, bytes } = this.#indexes;
    for (const [key, configs] of changes) {
      const before = entries.get(key);
      if (configs.values.size === 0) entries.delete(key);
      else entries.set(key, { key, configs, rank: before?.rank ?? nextRank++ });
      bytes += bytesOf(key, configs) - bytesOf(key, before?.configs);
      relist(listings, key, { before: queuesOf(before?.configs), after: queuesOf(configs) });
    }
    return new ConfigSet({ entries: entries.finish(), listings: listings.finish(), nextRank, bytes });
  }
}

function relist(
  listings: ShardedMapEdit<readonly string[]>,
  key: string,
  { before, after }: Readonly<Record<'before' | 'after', ReadonlySet<string>>>,
): void {
  for (const queue of before.symmetricDifference(after)) {
    const keys = (listings.get(queue) ?? []).filter((each) => each !== key);
    if (after.has(queue)) keys.push(key);
    if (keys.length === 0) listings.delete(queue);
    else listings.set(queue, keys);
  }
}

function queuesOf(configs: ConfigsImage | undefined): ReadonlySet<string> {
  return new Set(configs?.type === 'topic' ? listValue(configs.values.get('queue.groups') ?? '') : []);
}

function bytesOf(key: string, configs: ConfigsImage | undefined): number {
  const isCounted = configs?.type === 'group' || (configs?.type === 'topic' && !isInternalTopic(configs.name));
  return isCounted && configs.values.size > 0 ? heapBytesOf(key) + heapBytesOf(configs) : 0;
}

function byRank(left: Entry, right: Entry): number {
  return left.rank - right.rank;
}
