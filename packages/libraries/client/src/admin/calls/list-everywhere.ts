/**
 * Collects a list of groups, queues or transactions from all brokers. They are spread over the partitions of an
 * internal topic, and each broker lists those that it coordinates. Nobody lists a partition that has no leader, or
 * whose new leader does not know that yet. So a list is complete only if the answers cover every partition.
 */
import { errorCodeFromNumber, errorNumber, NO_ERROR, type RpcChannel } from '@moldau/base';
import type { BrokerInfo, Coverage, MetadataResponse } from '@moldau/proto';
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

/**
 * Returns the answers of the brokers. It asks all again until the list is whole or the time is over. Two brokers may name the
 * same item while it moves between them.
 *
 * @param ask with `needsCoverage`, only the response can show that the list is whole
 * @throws MoldauError
 */
export async function listEverywhere<Response extends Listed>(
  { ports: { clock, timers, random }, connections, deniedTopics }: ClientParts,
  what: ListName,
  ask: (channel: RpcChannel, limits: Parameters<RpcChannel['call']>[2], needsCoverage: boolean) => Promise<Response>,
  options: ListingOptions,
): Promise<{ readonly answers: readonly Answer<Response>[]; readonly isWhole: boolean }> {
  const { signal, timeoutMs } = options;
  const deadlineMs = clock.nowMs() + timeoutMs;
  const limits = { timeoutMs: Math.min(timeoutMs, LISTS[what].attemptMs), ...(signal && { signal }) };
  const { topic } = LISTS[what];
  let needsCoverage = deniedTopics.has(topic);
  for (let attempts = 1; ; attempts++) {
    const failures: MoldauError[] = [];
    const answerOf = async (broker: BrokerInfo): Promise<Answer<Response>[]> => {
      try {
        const response = await ask(connections.channel(broker.grpcAddress), limits, needsCoverage);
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
    const failure = failures[0] ?? (await uncovered(what, answers, deniedTopics, options));
    if (failure === undefined) return { answers, isWhole: true };
    if (failure === 'denied') {
      if (!needsCoverage) {
        needsCoverage = true;
        continue;
      }
      const message = `${what} without a coordinator are not listed, and noticing that needs Describe on the topic ${topic}`;
      options.onUnverified?.(new MoldauError('TOPIC_AUTHORIZATION_FAILED', message, { topic }));
      return { answers, isWhole: true };
    }
    const waitMs = backoffMs(random, attempts);
    if (!failure.retriable || clock.nowMs() + waitMs >= deadlineMs) {
      options.onPartial(failure);
      return { answers, isWhole: false };
    }
    await delay(timers, waitMs, signal);
  }
}

/** Kafka and older brokers do not tell what they cover. They are taken to cover what they lead, if the caller may see that. */
async function uncovered(
  what: ListName,
  answers: readonly Answer<Listed>[],
  denied: DeniedTopics,
  { metadataOf }: ListingOptions,
): Promise<MoldauError | 'denied' | undefined> {
  if (answers.length === 0)
    return new MoldauError('COORDINATOR_NOT_AVAILABLE', `no broker is in service to list the ${what}`);
  const { topic } = LISTS[what];
  const isTold = answers.every(({ response }) => response.coverage !== undefined);
  const found = isTold || denied.has(topic) ? undefined : (await metadataOf([topic])).topics[0];
  if (found?.errorCode === errorNumber('TOPIC_AUTHORIZATION_FAILED')) denied.add(topic);
  if (!isTold && denied.has(topic)) return 'denied';
  const all = found?.partitions ?? [];
  if (!isTold && all.length === 0) return undefined;
  const covered = new Set(
    answers.flatMap(
      ({ broker, response }) =>
        response.coverage?.partitions ??
        all.flatMap(({ leaderId, partition }) => (leaderId === broker.brokerId ? partition : [])),
    ),
  );
  const count = Math.max(all.length, ...answers.map(({ response }) => response.coverage?.partitionCount ?? 0));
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
