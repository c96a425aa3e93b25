import { MemoryStore } from '../state/memory-store.ts';
import { scan } from '../stores/store-access.ts';
import type { StateEntry } from '../task/task.ts';
import { bytesOf, cursorOf, EXCERPT_BYTES_MAX, type Excerpt, entriesOfKey, pageOf, tooLarge } from './excerpt.ts';
import type { HostedStores, Position } from './hosted-stores.ts';
import type { Query, QueryResult } from './query.ts';
import { QueryError } from './query-error.ts';
import { type EncodedKey, type EncodedRange, isWithin } from './query-keys.ts';
import { type QueryPlan, storeOf } from './query-plan.ts';
import { RangePage } from './range-page.ts';

const NO_KEY = new Uint8Array();
/** Partitions that one query asks at the same time. Each may answer with `EXCERPT_BYTES_MAX`. */
const ASKED_COUNT_MAX = 4;

/** A query of one partition: for a key, or else for a page of the store's own keys. */
export interface PartitionQuery extends Pick<Query, 'fromMs' | 'toMs' | 'allowStale'> {
  readonly store: string;
  readonly partition: number;
  readonly key?: EncodedKey | undefined;
  readonly range?: EncodedRange | undefined;
  readonly limit: number;
}

/** Calls `excerpt` of another instance. @throws QueryError */
export type AskInstance = (address: string, query: PartitionQuery) => Promise<Excerpt>;

/** Tells from the positions of a partition whether its answer is stale. It may throw to reject the answer. */
export type IsBehind = (partition: number, positions: readonly Position[] | undefined) => boolean;

type Page = Omit<QueryResult, 'isStale'>;
type Read = (partition: number, part: Partial<Pick<PartitionQuery, 'range' | 'limit'>>) => Promise<Excerpt>;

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
  async query(plan: QueryPlan, isBehind: IsBehind): Promise<QueryResult> {
    const { store, key, range, limit, fromMs, toMs, allowStale } = plan;
    let isStale = false;
    const read: Read = async (partition, part) => {
      const excerpt = await this.#find({ store, partition, key, limit, fromMs, toMs, allowStale, ...part });
      if (isBehind(partition, excerpt.positions) || excerpt.isStale) isStale = true;
      return excerpt;
    };
    let page: Page;
    if (key !== undefined) page = await lookUp(plan, key, read);
    else if (range !== undefined && plan.reader.keyIn === undefined) page = await merge(plan, range, read);
    else page = await list(plan, read);
    return { ...page, isStale };
  }

  /** Reads a partition of this instance. It never asks another one, so queries cannot circle. @throws QueryError */
  async excerpt(query: PartitionQuery): Promise<Excerpt> {
    const { key, range = { start: NO_KEY, end: undefined }, limit } = query;
    const { reader, spec } = storeOf(this.#hosted.stores, query.store, query.partition);
    const local = this.#readable(query);
    if (local === undefined) throw unavailable(query, 'it is moving to another instance, or being restored');
    const { store, positions } = local;
    const isStale = local.state === 'standby';
    try {
      if (key !== undefined)
        return { entries: entriesOfKey(store, reader, { ...query, key: key.bytes }, limit + 1), isStale, positions };
      // Without the tree of an ordered store, state in memory passes all of its keys.
      const entries = spec.isOrdered && range.end !== undefined ? scan(store, range) : store.scan(range.start);
      return { ...(await pageOf(entries, range, limit)), isStale, positions };
    } catch (cause) {
      throw cause instanceof QueryError ? cause : unavailable(query, 'its state cannot be read', { cause });
    }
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
}

/** Finds the rows of one key. */
async function lookUp(plan: QueryPlan, key: EncodedKey, read: Read): Promise<Page> {
  const { reader, limit } = plan;
  let found: StateEntry[] = [];
  let bytes = 0;
  for await (const [, { entries }] of excerptsOf(plan.partitions, (partition) => read(partition, {}))) {
    bytes += bytesOf(entries);
    if (bytes > EXCERPT_BYTES_MAX) throw tooLarge();
    const copy = new MemoryStore();
    for (const entry of entries) copy.put(...entry);
    found = [...found, ...reader.read(copy, { ...plan, key: key.bytes }, limit + 1)]
      .sort((left, right) => (left.window?.startMs ?? 0) - (right.window?.startMs ?? 0))
      .slice(0, limit + 1);
  }
  return { entries: found.slice(0, limit), hasMore: found.length > limit };
}

/** Returns a page of a range, in the order of its keys. */
async function merge({ reader, partitions, from, limit }: QueryPlan, range: EncodedRange, read: Read): Promise<Page> {
  const page = new RangePage(range, from, limit);
  const readRest = (partition: number) => read(partition, { range: { ...range, start: page.startIn(partition) } });
  for await (const [partition, excerpt] of excerptsOf(partitions, readRest)) page.add(partition, excerpt);
  const entries = page.entries.flatMap((stored) => reader.decode(...stored) ?? []);
  return page.next === undefined
    ? { entries, hasMore: false }
    : { entries, hasMore: true, cursor: cursorOf(page.next) };
}

/** Returns a page of one partition after the other. A store of windows is sorted by time, so a range only filters it. */
async function list(plan: QueryPlan, read: Read): Promise<Page> {
  const { reader, range, limit } = plan;
  let { partition, key } = plan.from;
  const entries: StateEntry[] = [];
  for (let bytes = 0; entries.length < limit && bytes < EXCERPT_BYTES_MAX; ) {
    const excerpt = await read(partition, { range: { start: key, end: undefined }, limit: limit - entries.length });
    for (const stored of excerpt.entries) {
      if (range !== undefined && !isWithin(reader.keyIn?.(stored[0]) ?? NO_KEY, range)) continue;
      const entry = reader.decode(...stored, plan);
      if (entry !== undefined) entries.push(entry);
    }
    bytes += bytesOf(excerpt.entries);
    key = excerpt.next ?? NO_KEY;
    // A filter may reject every entry, and one call must not read the whole store.
    if (excerpt.next !== undefined) break;
    if (++partition === plan.partitions.length) return { entries, hasMore: false };
  }
  return { entries, hasMore: true, cursor: cursorOf({ partition, key }) };
}

async function* excerptsOf(
  partitions: readonly number[],
  read: (partition: number) => Promise<Excerpt>,
): AsyncGenerator<readonly [partition: number, excerpt: Excerpt]> {
  for (let at = 0; at < partitions.length; at += ASKED_COUNT_MAX) {
    const asked = partitions.slice(at, at + ASKED_COUNT_MAX);
    yield* await Promise.all(asked.map(async (partition) => [partition, await read(partition)] as const));
  }
}

function unavailable({ store, partition }: PartitionQuery, why: string, options?: { cause: unknown }): QueryError {
  return new QueryError('UNAVAILABLE', `partition ${partition} of ${store} is not available: ${why}`, options);
}
