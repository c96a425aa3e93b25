import { partitionOfKey } from '@moldau/client';
import type { StateEntry, StoreReader } from '../task/task.ts';
import { MemoryStore } from '../testing/memory-store.ts';
import { bytesOf, cursorOf, EXCERPT_BYTES_MAX, type Excerpt, entriesFrom, entriesOfKey, placeOf } from './excerpt.ts';
import type { HostedStores } from './hosted-stores.ts';
import { checkedLimit, type Query, type QueryResult } from './query.ts';
import { QueryError } from './query-error.ts';

const NO_KEY = new Uint8Array();

/** A query of one partition. */
export interface PartitionQuery extends Query {
  readonly store: string;
  readonly partition: number;
}

/** Calls `excerpt` of another instance. @throws QueryError */
export type AskInstance = (address: string, query: PartitionQuery) => Promise<Excerpt>;

/** Answers queries with the partitions of all instances. */
export class StoreQueries {
  readonly #hosted: HostedStores;
  readonly #ask: AskInstance | undefined;

  /** @param ask undefined if this instance has no query server, and thus no credentials for those of others */
  constructor(hosted: HostedStores, ask: AskInstance | undefined) {
    this.#hosted = hosted;
    this.#ask = ask;
  }

  /** Returns the stores that can be queried. */
  stores(): { name: string; layout: string; partitionCount: number; isGlobal: boolean }[] {
    return [...this.#hosted.stores.values()].flatMap(({ spec: { name, layout, reader }, partitionCount, isGlobal }) =>
      reader === undefined ? [] : [{ name, layout, partitionCount, isGlobal }],
    );
  }

  /** @throws QueryError */
  async query(store: string, query: Query = {}): Promise<QueryResult> {
    const limit = checkedLimit(query);
    const { key } = query;
    if (key === undefined) return await this.#scan(store, query, limit);
    const { reader, partitionCount } = this.#storeOf(store);
    const partition = partitionOfKey(partitionKeyOf(reader, key), partitionCount);
    const { entries, isStale } = await this.#find({ ...query, store, partition });
    const copy = new MemoryStore();
    for (const entry of entries) copy.put(...entry);
    const found = reader.read(copy, { ...query, key }, limit + 1);
    return { entries: found.slice(0, limit), hasMore: found.length > limit, isStale };
  }

  /** Reads a partition of this instance. It never asks another one, so queries cannot circle. @throws QueryError */
  async excerpt(query: PartitionQuery): Promise<Excerpt> {
    const { store, partition, key } = query;
    const limit = checkedLimit(query);
    const { reader } = this.#storeOf(store, partition);
    const start = placeOf(query.cursor).key;
    if (key !== undefined) partitionKeyOf(reader, key);
    const local = this.#readable(query);
    if (local === undefined) throw unavailable(query, 'it is moving to another instance, or being restored');
    const isStale = local.state === 'standby';
    try {
      if (key === undefined) return { ...(await entriesFrom(local.store, start, limit)), isStale };
      return { entries: entriesOfKey(local.store, reader, { ...query, key }, limit + 1), isStale };
    } catch (cause) {
      throw cause instanceof QueryError ? cause : unavailable(query, 'its state cannot be read', { cause });
    }
  }

  async #scan(store: string, query: Query, limit: number): Promise<QueryResult> {
    let { partition, key } = placeOf(query.cursor);
    const { reader, partitionCount } = this.#storeOf(store, partition);
    const entries: StateEntry[] = [];
    let isStale = false;
    for (let bytes = 0; entries.length < limit && bytes < EXCERPT_BYTES_MAX; ) {
      const cursor = cursorOf(partition, key);
      const excerpt = await this.#find({ ...query, store, partition, cursor, limit: limit - entries.length });
      for (const stored of excerpt.entries) {
        const entry = reader.decode(...stored, query);
        if (entry !== undefined) entries.push(entry);
      }
      bytes += bytesOf(excerpt.entries);
      isStale ||= excerpt.isStale;
      key = excerpt.next ?? NO_KEY;
      // A filter by time may reject every entry, and one call must not read the whole store.
      if (excerpt.next !== undefined) break;
      if (++partition === partitionCount) return { entries, hasMore: false, isStale };
    }
    return { entries, hasMore: true, cursor: cursorOf(partition, key), isStale };
  }

  async #find(query: PartitionQuery): Promise<Excerpt> {
    if (this.#readable(query) !== undefined) return await this.excerpt(query);
    if (this.#ask === undefined) {
      throw unavailable(query, 'it does not run in this instance, and asking others needs the option queries');
    }
    const { active, standbys } = this.#hosted.hosts(query.store, query.partition);
    let failure = unavailable(query, 'it is moving, or its instance runs without the option queries');
    for (const address of [...(active === undefined ? [] : [active]), ...(query.allowStale ? standbys : [])]) {
      try {
        return await this.#ask(address, query);
      } catch (error) {
        if (!(error instanceof QueryError && error.code === 'UNAVAILABLE')) throw error;
        failure = error;
      }
    }
    throw failure;
  }

  #readable({ store, partition, allowStale }: PartitionQuery) {
    const local = this.#hosted.local(store, partition);
    return local?.state === 'running' || (allowStale && local?.state === 'standby') ? local : undefined;
  }

  #storeOf(name: string, partition = 0): { readonly reader: StoreReader; readonly partitionCount: number } {
    const { spec, partitionCount = 0 } = this.#hosted.stores.get(name) ?? {};
    if (spec?.reader === undefined) {
      const names = this.stores().map((store) => store.name);
      throw new QueryError(
        'NOT_FOUND',
        `${JSON.stringify(name)} is not among the stores to query: ${names.join(', ')}`,
      );
    }
    if (partition < partitionCount) return { reader: spec.reader, partitionCount };
    throw new QueryError('INVALID_QUERY', `the store ${name} has no partition ${partition}`);
  }
}

function partitionKeyOf(reader: StoreReader, key: string): Uint8Array {
  try {
    return reader.partitionKey(key);
  } catch (cause) {
    throw new QueryError('INVALID_QUERY', 'the codec of the store rejects the key', { cause });
  }
}

function unavailable({ store, partition }: PartitionQuery, why: string, options?: { cause: unknown }): QueryError {
  return new QueryError('UNAVAILABLE', `partition ${partition} of ${store} is not available: ${why}`, options);
}
