import { type AbortSignalLike, NO_ERROR, type RpcChannel } from '@moldau/base';
import type { CurrentLeader } from '@moldau/proto';
import { errorFromCall, errorFromWire, MoldauError } from '../base/errors.ts';
import { abortable, backoffMs, delay, LinkedAbortController, throwIfAborted, within } from '../base/waiting.ts';
import type { ClientPorts } from '../ports/ports.ts';
import type { ClusterMetadata } from './cluster-metadata.ts';
import type { Connections } from './connections.ts';
import { OVERDUE_LOOK_MS, patienceMs, type Suspects } from './lookout.ts';
import type { Standby } from './standby.ts';

/** Objects that {@link askLeaders} uses. */
export interface LeaderSource {
  readonly ports: ClientPorts;
  readonly connections: Connections;
  readonly metadata: ClusterMetadata;
  /** Only with the option `standby`. */
  readonly standby?: Standby | undefined;
}

interface PartitionQuery {
  readonly topic: string;
  readonly partition: number;
}

interface LeaderResult {
  readonly errorCode: number;
  readonly message: string;
  readonly currentLeader: CurrentLeader | undefined;
}

export interface LeaderCall<Query, Result> {
  /** Sends the queries to the leader of their partitions. Returns results in the order of the queries. */
  readonly call: (channel: RpcChannel, queries: readonly Query[], timeoutMs: number) => Promise<readonly Result[]>;
  /** Plural noun for the results, used in error messages. */
  readonly what: string;
  /** Maximum time for all attempts together, in ms. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignalLike | undefined;
}

/** Timeout of one call. After it, the call is repeated to the same leader or its successor. */
const CALL_TIMEOUT_MS = 3_000;

/**
 * Sends queries to the leaders of their partitions, one call per broker, and repeats them until all are answered.
 *
 * @throws MoldauError the first failure that is not retriable, or the last one when the time is over
 */
export async function askLeaders<Query extends PartitionQuery, Result extends LeaderResult>(
  source: LeaderSource,
  queries: readonly Query[],
  how: LeaderCall<Query, Result>,
): Promise<ReadonlyMap<Query, Result>> {
  const { clock, timers, random } = source.ports;
  const { signal } = how;
  const stay = source.standby?.stay;
  const deadlineMs = clock.nowMs() + how.timeoutMs;
  for (const { topic, partition } of queries) {
    const timeoutMs = deadlineMs - clock.nowMs();
    await source.metadata.awaitTopic(topic, { timeoutMs, signal, partitionsMin: partition + 1 });
  }
  const found = new Map<Query, Result>();
  for (let attempts = 1; ; attempts++) {
    throwIfAborted(signal);
    // An offset of a query or a result may mean another record in the cluster that has taken over.
    throwIfAborted(stay);
    const open = queries.filter((query) => !found.has(query));
    const failure = await within(timers, askOnce(source, open, found, how), {
      timeoutMs: deadlineMs - clock.nowMs(),
      signal,
      late: () =>
        silentLeader(
          source,
          open.find((query) => !found.has(query)),
          `no ${how.what} within ${Math.ceil(how.timeoutMs)} ms`,
        ),
    });
    if (failure === undefined) return found;
    const waitMs = backoffMs(random, attempts);
    if (!failure.retriable || clock.nowMs() + waitMs >= deadlineMs) throw finalError(source.metadata, failure);
    source.metadata.refreshSoon();
    await delay(timers, waitMs, signal);
  }
}

/** A topic that was deleted during the call has no leader either. */
function finalError(metadata: ClusterMetadata, failure: MoldauError): MoldauError {
  if (failure.code !== 'LEADER_NOT_AVAILABLE' || failure.topic === undefined) return failure;
  return metadata.gone(failure.topic, 0) ?? failure;
}

function silentLeader(source: LeaderSource, query: PartitionQuery | undefined, what: string): MoldauError {
  const address = query && source.metadata.leader(query.topic, query.partition)?.address;
  const cause = address === undefined ? undefined : source.connections.failureAt(address);
  const where = address === undefined ? '' : ` (${cause?.message ?? address})`;
  return new MoldauError('TIMED_OUT', `${what}: the leader of a partition does not answer${where}`, { cause });
}

async function askOnce<Query extends PartitionQuery, Result extends LeaderResult>(
  source: LeaderSource,
  queries: readonly Query[],
  found: Map<Query, Result>,
  how: LeaderCall<Query, Result>,
): Promise<MoldauError | undefined> {
  const byAddress = new Map<string, Query[]>();
  let failure: MoldauError | undefined;
  for (const query of queries) {
    const leader = source.metadata.leader(query.topic, query.partition);
    if (leader === undefined) failure = noLeader(source.metadata, query);
    else byAddress.set(leader.address, [...(byAddress.get(leader.address) ?? []), query]);
  }
  const failures = await Promise.all([...byAddress].map(([address, asked]) => ask(source, address, asked, found, how)));
  return failures.find((each) => each !== undefined && !each.retriable) ?? failures.find(Boolean) ?? failure;
}

async function ask<Query extends PartitionQuery, Result extends LeaderResult>(
  source: LeaderSource,
  address: string,
  queries: readonly Query[],
  found: Map<Query, Result>,
  how: LeaderCall<Query, Result>,
): Promise<MoldauError | undefined> {
  const { metadata, connections } = source;
  let results: readonly Result[];
  try {
    results = await whileLeading(
      source,
      address,
      queries,
      how.call(connections.channel(address), queries, CALL_TIMEOUT_MS),
    );
  } catch (error) {
    const failure = errorFromCall(error);
    if (failure instanceof MoldauError) return failure;
    throw failure;
  }
  let failure: MoldauError | undefined;
  for (const [index, query] of queries.entries()) {
    const result = results[index];
    if (result?.errorCode === NO_ERROR) found.set(query, result);
    else failure = rejection(metadata, query, result) ?? failure;
  }
  return failure;
}

/** Waits for a response. @throws MoldauError NOT_LEADER_OR_FOLLOWER if it is overdue, and a partition has a new leader */
async function whileLeading<T>(
  { metadata, ports }: LeaderSource,
  address: string,
  queries: readonly PartitionQuery[],
  response: Promise<T>,
): Promise<T> {
  const moved = new LinkedAbortController();
  const overdueMs = ports.clock.nowMs() + patienceMs(0);
  const giveUpIfMoved = (): void => {
    const query = queries.find(
      ({ topic, partition }) => (metadata.leader(topic, partition)?.address ?? address) !== address,
    );
    if (query === undefined || ports.clock.nowMs() < overdueMs) return;
    const { topic, partition } = query;
    const message = `${address} does not answer, and no longer leads partition ${partition} of ${topic}`;
    moved.abort(new MoldauError('NOT_LEADER_OR_FOLLOWER', message, { topic, partition }));
  };
  const suspects: Suspects = (nowMs) => {
    giveUpIfMoved();
    return nowMs < overdueMs ? [] : [{ address, everyMs: OVERDUE_LOOK_MS }];
  };
  const stopListening = metadata.onChange(giveUpIfMoved);
  metadata.lookout.watch(suspects);
  try {
    return await abortable(response, moved);
  } finally {
    stopListening();
    metadata.lookout.unwatch(suspects);
  }
}

function rejection(metadata: ClusterMetadata, query: PartitionQuery, result: LeaderResult | undefined): MoldauError {
  const { topic, partition } = query;
  metadata.learnLeader(topic, partition, result?.currentLeader);
  return errorFromWire(result?.errorCode ?? -1, result?.message ?? 'the response of the broker is incomplete', {
    topic,
    partition,
  });
}

function noLeader(metadata: ClusterMetadata, { topic, partition }: PartitionQuery): MoldauError {
  const count = metadata.topic(topic)?.partitionCount ?? 0;
  if (count > 0 && partition >= count) {
    return new MoldauError('INVALID_ARGUMENT', `topic ${topic} has partitions 0 to ${count - 1}, not ${partition}`, {
      topic,
      partition,
    });
  }
  return new MoldauError('LEADER_NOT_AVAILABLE', `partition ${partition} of ${topic} has no leader at the moment`, {
    topic,
    partition,
  });
}
