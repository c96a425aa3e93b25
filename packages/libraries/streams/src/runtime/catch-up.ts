import { type AbortSignalLike, type BackoffBounds, exponentialBackoffMs, getOrCreate, sleep } from '@moldau/base';
import { MoldauError } from '@moldau/client';
import { type Followed, Goals } from '../queries/goals.ts';
import type { HostedStores } from '../queries/hosted-stores.ts';
import type { QueryResult, SentRecord } from '../queries/query.ts';
import { invalidQuery, QueryError } from '../queries/query-error.ts';
import type { QueryPlan } from '../queries/query-plan.ts';
import type { IsBehind, StoreQueries } from '../queries/store-queries.ts';
import { type Hop, hopsOf } from '../queries/upstream.ts';
import type { Context } from './context.ts';
import { isTransient, retryMs } from './failures.ts';
import { poll } from './poll.ts';

/** Time between two looks. A caller waits for a commit or two, and a rebuild may take hours. */
const WRITE_LOOKS = { msMin: 2, msMax: 25 };
export const BACKLOG_LOOKS: BackoffBounds = { msMin: 10, msMax: 250 };

/** Knows how far the stores of an application are with its input, in one cluster. */
export class CatchUp {
  readonly #context: Context;
  readonly #followed: Followed;
  /** All sources. */
  readonly #all: readonly Hop[];
  readonly #hops = new Map<string, readonly Hop[]>();
  /** The input that was there when the instance started. A store that lacks a part of it is stale. */
  readonly #atStart: Goals;
  #isStarting = true;

  constructor(context: Context) {
    const { settings, plan } = context;
    const { client, applicationId } = settings;
    this.#context = context;
    this.#followed = { client, applicationId, topicOf: (source) => plan.names.of(source) };
    this.#all = hopsOf(plan.topology);
    this.#atStart = new Goals(this.#followed, this.#all);
  }

  /** Follows the input of the start, until the group has committed it. */
  async run(stop: AbortSignalLike): Promise<void> {
    const { plan, timers, throttle, logger } = this.#context;
    const { subtopologies, globals } = plan.topology;
    this.#isStarting &&= [...subtopologies, ...globals].some(({ stores }) => stores.some(({ reader }) => reader));
    for (let looks = 1; this.#isStarting && !stop.aborted; looks++) {
      try {
        this.#isStarting = (await this.#atStart.advance('committed', stop)) !== undefined;
        if (this.#isStarting) await sleep(timers, exponentialBackoffMs(BACKLOG_LOOKS, looks), stop);
      } catch (error) {
        if (!(error instanceof MoldauError)) throw error;
        const { code, message: reason } = error;
        if (!stop.aborted) throttle.note('input unknown', () => logger.warn('streams.input_unknown', { code, reason }));
        await sleep(timers, retryMs(looks), stop);
      }
    }
  }

  /** Tells whether a store still lacks input of the start. A global table is loaded before it answers. */
  staleness(store: string): IsBehind {
    const hops = this.#hopsOf(store).filter(({ isGlobal }) => !isGlobal);
    return (partition, positions) => !this.#atStart.isReached(hops, partition, positions);
  }

  /** Answers a query when its partitions have the effects of a record. @throws QueryError */
  async queryAfter(
    queries: StoreQueries,
    plan: QueryPlan,
    { after, timeoutMs, stop }: { after: SentRecord; timeoutMs: number; stop: AbortSignalLike },
  ): Promise<QueryResult> {
    const hops = this.#hopsOf(plan.store);
    const goals = new Goals(this.#followed, hops, this.#withTopic(after));
    const isStale = this.staleness(plan.store);
    const isBehind: IsBehind = (partition, positions) => {
      if (positions !== undefined && goals.isReached(hops, partition, positions)) return isStale(partition, positions);
      const why = positions === undefined ? 'is on an instance of 0.3.0, which cannot tell' : 'has not committed it';
      throw new QueryError('UNAVAILABLE', `partition ${partition} ${why}`);
    };
    const look = async (signal: AbortSignalLike): Promise<QueryResult | string> => {
      try {
        const topic = await goals.advance('known', signal);
        return topic === undefined ? await queries.query(plan, isBehind) : `it is still in topic ${topic}`;
      } catch (error) {
        if (error instanceof QueryError && error.code === 'UNAVAILABLE') return error.message;
        if (error instanceof MoldauError) return error.message;
        throw error;
      }
    };
    const result = await poll(this.#context.timers, look, { looks: WRITE_LOOKS, timeoutMs, stops: [stop] });
    if (typeof result !== 'string') return result;
    const when = stop.aborted ? 'before this instance has stopped' : `within ${timeoutMs} ms`;
    throw new QueryError('UNAVAILABLE', `the record has not reached ${plan.store} ${when}: ${result}`);
  }

  /**
   * Returns a function that tells what the application still lacks of the input at its first call: undefined if the group
   * has committed all of it, and the stores of this instance show it. It throws a MoldauError that does not pass.
   */
  backlog(hosted: HostedStores): (signal: AbortSignalLike) => Promise<string | undefined> {
    const goals = new Goals(this.#followed, this.#all);
    return async (signal) => {
      try {
        const topic = await goals.advance('committed', signal);
        if (topic !== undefined) return `topic ${topic} has records that are not processed`;
      } catch (error) {
        if (error instanceof MoldauError && (signal.aborted || isTransient(error))) return error.message;
        throw error;
      }
      if (this.#isStarting) return 'it still checks the input of its start';
      for (const [store, { partitionCount }] of hosted.stores) {
        for (let partition = 0; partition < partitionCount; partition++) {
          const local = hosted.local(store, partition);
          if (local?.state === 'running' && !goals.isReached(this.#hopsOf(store), partition, local.positions))
            return `partition ${partition} of ${store} is behind`;
        }
      }
      return undefined;
    };
  }

  #hopsOf(store: string): readonly Hop[] {
    return getOrCreate(this.#hops, store, () => hopsOf(this.#context.plan.topology, store));
  }

  /** The result of `send` names no topic. With only one source, that saves asking the cluster. */
  #withTopic(sent: SentRecord): SentRecord {
    const topics = this.#all.flatMap(({ source }) => (source.isInternal ? [] : source.name));
    const { topic = topics.length === 1 ? topics[0] : undefined, partition, offset } = sent;
    if (topic === undefined || topics.includes(topic)) return { topic, partition, offset };
    throw invalidQuery(`the topic in after is ${topic}, but the application reads ${topics.join(', ')}`);
  }
}
