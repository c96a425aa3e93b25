/**
 * Collects a list of groups, queues or transactions from all brokers. They are spread over the partitions of an
 * internal topic, and each broker lists those that it coordinates. Nobody lists a partition that has no leader, or
 * whose new leader does not know that yet. So a list is complete only if the answers cover every partition.
 */
import { errorCodeFromNumber, errorNumber, NO_ERROR, type RpcChannel } from '@moldau/base';
import type { BrokerInfo, Coverage, MetadataResponse, PartitionInfo } from '@moldau/proto';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import { backoffMs, delay, throwIfAborted } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { CoordinatorOptions } from '../../core/cluster/coordinator/coordinator.ts';
import type { DeniedTopics } from '../../core/cluster/denied-topics.ts';

export const LIST_ATTEMPT_TIMEOUT_MS = 5_000;

type ListName = 'groups' | 'transactions' | 'queues';

const LISTS = {
  groups: { topic: '__consumer_offsets', attemptMs: LIST_ATTEMPT_TIMEOUT_MS },
  transactions: { topic: '__transaction_state', attemptMs: LIST_ATTEMPT_TIMEOUT_MS },
  // A broker answers within about 5 s, with the counts that it has by then.
  queues: { topic: '__share_group_state', attemptMs: 8_000 },
} as const;

export interface ListingOptions extends CoordinatorOptions {
  /** Returns the brokers, and these topics. */
  readonly metadataOf: (topics: readonly string[] | 'all') => Promise<MetadataResponse>;
  /** Gets the reason why a part is missing. It may throw it. */
  readonly onPartial: (error: MoldauError) => void;
  /** Gets the reason why it is unknown whether a part is missing. */
  readonly onUnverified?: ((error: MoldauError) => void) | undefined;
}

interface Listed {
  readonly errorCode: number;
  readonly coverage: Coverage | undefined;
}

export interface Answer<Response> {
  readonly broker: BrokerInfo;
  readonly response: Response;
}

interface Listing<Response> {
  readonly answers: readonly Answer<Response>[];
  /** `unverified`: all brokers have answered, but the caller may not see whether each partition has a leader. */
  readonly extent: 'whole' | 'partial' | 'unverified';
}

/**
 * Returns the answers of the brokers. It asks all again until the list is whole or the time is over. Two brokers may name the
 * same item while it moves between them.
 *
 * @throws MoldauError
 */
export async function listEverywhere<Response extends Listed>(
  { ports: { clock, timers, random }, connections, deniedTopics, isKafka }: ClientParts,
  what: ListName,
  ask: (channel: RpcChannel, limits: Parameters<RpcChannel['call']>[2]) => Promise<Response>,
  options: ListingOptions,
): Promise<Listing<Response>> {
  const { signal, timeoutMs } = options;
  const deadlineMs = clock.nowMs() + timeoutMs;
  const limits = { timeoutMs: Math.min(timeoutMs, LISTS[what].attemptMs), ...(signal && { signal }) };
  const { topic } = LISTS[what];
  // Kafka's lists of groups and transactions do not tell their coverage. Reading the leaders now saves a second round.
  let before = isKafka && what !== 'queues' ? await leadersOf(topic, deniedTopics, options) : undefined;
  for (let attempts = 1; ; attempts++) {
    const failures: MoldauError[] = [];
    const answerOf = async (broker: BrokerInfo): Promise<Answer<Response>[]> => {
      try {
        const response = await ask(connections.channel(broker.grpcAddress), limits);
        if (response.errorCode !== NO_ERROR) {
          const code = errorCodeFromNumber(response.errorCode);
          failures.push(
            new MoldauError(code, `broker ${broker.brokerId} has not loaded all its ${what} yet (${code})`),
          );
        }
        return [{ broker, response }];
      } catch (error) {
        throwIfAborted(signal);
        const cause = errorFromCall(error);
        if (!(cause instanceof MoldauError && cause.retriable)) throw cause;
        failures.push(
          new MoldauError(cause.code, `broker ${broker.brokerId} does not list its ${what}: ${cause.message}`, {
            cause,
          }),
        );
        return [];
      }
    };
    const { brokers } = await options.metadataOf([]);
    const answers = (await Promise.all(brokers.filter(({ fenced }) => !fenced).map(answerOf))).flat();
    const needsLeaders = failures.length === 0 && answers.some(({ response }) => response.coverage === undefined);
    const after = needsLeaders ? await leadersOf(topic, deniedTopics, options) : [];
    if (after === undefined) {
      const message = `${what} without a coordinator are not listed, and noticing that needs Describe on the topic ${topic}`;
      options.onUnverified?.(new MoldauError('TOPIC_AUTHORIZATION_FAILED', message, { topic }));
      return { answers, extent: 'unverified' };
    }
    const failure = failures[0] ?? uncovered(what, answers, { before: before ?? [], after });
    if (failure === undefined) return { answers, extent: 'whole' };
    if (needsLeaders) {
      const isFirstRead = before === undefined;
      before = after;
      if (isFirstRead) continue;
    }
    const waitMs = backoffMs(random, attempts);
    if (!failure.retriable || clock.nowMs() + waitMs >= deadlineMs) {
      options.onPartial(failure);
      return { answers, extent: 'partial' };
    }
    await delay(timers, waitMs, signal);
  }
}

/** Returns undefined if the caller may not describe the topic. */
async function leadersOf(
  topic: string,
  denied: DeniedTopics,
  { metadataOf }: ListingOptions,
): Promise<readonly PartitionInfo[] | undefined> {
  if (denied.has(topic)) return undefined;
  const [found] = (await metadataOf([topic])).topics;
  if (found?.errorCode !== errorNumber('TOPIC_AUTHORIZATION_FAILED')) return found?.partitions ?? [];
  denied.add(topic);
  return undefined;
}

/**
 * Over the Kafka protocol, brokers do not tell what they cover. They are taken to cover what they have led in one epoch from before
 * the list until after it. A leader that was elected in between may have answered before its election.
 */
function uncovered(
  what: ListName,
  answers: readonly Answer<Listed>[],
  { before, after }: Readonly<Record<'before' | 'after', readonly PartitionInfo[]>>,
): MoldauError | undefined {
  if (answers.length === 0)
    return new MoldauError('COORDINATOR_NOT_AVAILABLE', `no broker is in service to list the ${what}`);
  const { topic } = LISTS[what];
  const isTold = answers.every(({ response }) => response.coverage !== undefined);
  if (!isTold && before.length + after.length === 0) return undefined;
  const termOf = ({ partition, leaderId, leaderEpoch }: PartitionInfo): string =>
    `${partition} ${leaderId} ${leaderEpoch}`;
  const terms = new Set(before.map(termOf));
  const steady = after.filter((each) => terms.has(termOf(each)));
  const covered = new Set(
    answers.flatMap(
      ({ broker, response }) =>
        response.coverage?.partitions ??
        steady.flatMap(({ leaderId, partition }) => (leaderId === broker.brokerId ? partition : [])),
    ),
  );
  const count = Math.max(
    before.length,
    after.length,
    ...answers.map(({ response }) => response.coverage?.partitionCount ?? 0),
  );
  if (covered.size >= count) return undefined;
  const message = `no broker answers for ${count - covered.size} of the ${count} partitions that store the ${what} (${topic})`;
  return new MoldauError('COORDINATOR_NOT_AVAILABLE', message);
}

/** Returns one item for each name, sorted. */
export function onceEach<Item>(items: readonly Item[], nameOf: (item: Item) => string): Item[] {
  return [...new Map(items.map((item) => [nameOf(item), item])).values()].sort((left, right) =>
    nameOf(left) < nameOf(right) ? -1 : 1,
  );
}
