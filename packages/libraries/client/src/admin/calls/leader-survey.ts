import { errorCodeFromNumber, getOrCreate, isRetriable, NO_ERROR, type RpcChannel } from '@moldau/base';
import {
  ApiService,
  type Backlog,
  type DescribeProducersResponse,
  type MetadataResponse,
  type PartitionInfo,
  type RecordCount,
  type RecordPosition,
} from '@moldau/proto';
import { errorFromCall, MoldauError } from '../../core/base/errors.ts';
import { type PartitionName, partitionKey } from '../../core/base/partition-name.ts';
import { backoffMs, delay, throwIfAborted } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { CoordinatorOptions } from '../../core/cluster/coordinator/coordinator.ts';

/** Maximum time for all questions of one kind. A leader may be shutting down, and its responses are then left out. */
const SURVEY_MS_MAX = 5_000;
/** Timeout of one call. After it, the call is repeated to the same leader or its successor. */
const CALL_TIMEOUT_MS = 3_000;
/** Number of items in one request: the most that a broker accepts. */
const OFFSETS_PER_CALL = 10_000;
const POSITIONS_PER_CALL = 1_000;
/** Calls for one partition each that a broker gets at the same time. */
const SINGLE_CALLS_MAX = 32;

type Limits = Parameters<RpcChannel['call']>[2];

/** A question with the place of its partition. */
interface Placed<Question> {
  readonly question: Question;
  readonly topicId: string;
  readonly info: PartitionInfo;
}

/** Answers the first questions, at least one: with a result, with `again`, or with undefined if there is no response. */
type Ask<Question, Result> = (
  channel: RpcChannel,
  placed: readonly Placed<Question>[],
  limits: Limits,
) => Promise<readonly (Result | 'again' | undefined)[]>;

/**
 * Asks the leaders about many partitions, each broker in few calls. A partition that does not exist, has no leader or
 * whose leader does not answer gets no response, and does not affect the others. The topics do not enter the client's
 * cache of metadata, which would request them with every refresh from then on.
 */
export class LeaderSurvey {
  readonly #source: ClientParts;
  readonly #options: CoordinatorOptions;
  readonly #fetchMetadata: () => Promise<MetadataResponse>;
  #metadata: Promise<MetadataResponse> | undefined;

  constructor(source: ClientParts, fetchMetadata: () => Promise<MetadataResponse>, options: CoordinatorOptions) {
    this.#source = source;
    this.#fetchMetadata = fetchMetadata;
    this.#options = options;
  }

  /** @throws MoldauError */
  metadata(): Promise<MetadataResponse> {
    this.#metadata ??= this.#fetchMetadata();
    return this.#metadata;
  }

  /** Returns the offsets at Kafka's special timestamps. @throws MoldauError without metadata */
  offsets<Question extends PartitionName & { readonly timestamp: number }>(
    questions: readonly Question[],
    { readCommitted }: { readonly readCommitted: boolean },
  ): Promise<ReadonlyMap<Question, number>> {
    return this.#survey(questions, async (channel, placed, limits) => {
      const items = placed.slice(0, OFFSETS_PER_CALL).map(({ question: { partition, timestamp }, topicId, info }) => {
        return { topicId, partition, leaderEpoch: info.leaderEpoch, timestamp };
      });
      const { results } = await channel.call(ApiService.listOffsets, { items, readCommitted }, limits);
      return results.map(({ errorCode, offset }) => {
        if (errorCode === NO_ERROR) return offset;
        return isRetriable(errorCodeFromNumber(errorCode)) ? 'again' : undefined;
      });
    });
  }

  /** Returns the timestamps of the next records; -2 if there is none. @throws MoldauError without metadata */
  recordTimes<Question extends PartitionName & { readonly offset: number }>(
    questions: readonly Question[],
  ): Promise<ReadonlyMap<Question, number>> {
    return this.#survey(questions, async (channel, placed, limits) => {
      const { timestamps } = await channel.call(ApiService.listRecordTimes, { positions: positionsOf(placed) }, limits);
      return timestamps.map((timestamp) => (timestamp === -1 ? undefined : timestamp));
    });
  }

  /** Counts the records after positions. Kafka does not. @throws MoldauError without metadata */
  backlogs<Question extends PartitionName & { readonly offset: number }>(
    questions: readonly Question[],
  ): Promise<ReadonlyMap<Question, Backlog>> {
    return this.#survey<Question, Backlog>(questions, async (channel, placed, limits) => {
      const { backlogs } = await channel.call(ApiService.countBacklogs, { positions: positionsOf(placed) }, limits);
      return backlogs.map((backlog) => (backlog.end < 0 ? undefined : backlog));
    });
  }

  /** Returns the numbers of records. Kafka gives none. @throws MoldauError without metadata */
  recordCounts<Question extends PartitionName>(
    questions: readonly Question[],
  ): Promise<ReadonlyMap<Question, RecordCount>> {
    return this.#survey<Question, RecordCount>(questions, async (channel, placed, limits) => {
      const partitions = placed
        .slice(0, OFFSETS_PER_CALL)
        .map(({ question: { partition }, topicId }) => ({ topicId, partition }));
      const { counts } = await channel.call(ApiService.countRecords, { partitions }, limits);
      return counts.map((count) => (count.errorCode === NO_ERROR ? count : undefined));
    });
  }

  /** Returns the producers that the partitions remember, or a lasting error. @throws MoldauError without metadata */
  producers<Question extends PartitionName>(
    questions: readonly Question[],
  ): Promise<ReadonlyMap<Question, DescribeProducersResponse>> {
    return this.#survey<Question, DescribeProducersResponse>(questions, (channel, placed, limits) =>
      Promise.all(
        placed.slice(0, SINGLE_CALLS_MAX).map(async ({ question: { partition }, topicId }) => {
          const response = await channel.call(ApiService.describeProducers, { topicId, partition }, limits);
          return response.errorCode !== NO_ERROR && isRetriable(errorCodeFromNumber(response.errorCode))
            ? 'again'
            : response;
        }),
      ),
    );
  }

  /** @throws MoldauError if the partition has no leader */
  async leaderOf(name: PartitionName): Promise<{ readonly channel: RpcChannel; readonly topicId: string }> {
    for (const [address, [placed]] of byLeader(await this.metadata(), [name]))
      if (placed !== undefined) return { channel: this.#source.connections.channel(address), topicId: placed.topicId };
    throw silentLeaders([name]);
  }

  async #survey<Question extends PartitionName, Result>(
    questions: readonly Question[],
    ask: Ask<Question, Result>,
  ): Promise<ReadonlyMap<Question, Result>> {
    const { clock, timers, random } = this.#source.ports;
    const deadlineMs = clock.nowMs() + Math.min(this.#options.timeoutMs, SURVEY_MS_MAX);
    const answers = new Map<Question, Result>();
    let open = questions;
    for (let attempts = 1; open.length > 0; attempts++) {
      const leaders = [...byLeader(await this.metadata(), open)];
      const left = leaders.map(([address, placed]) => this.#askLeader(address, placed, ask, { answers, deadlineMs }));
      open = (await Promise.all(left)).flat();
      const waitMs = backoffMs(random, attempts);
      if (open.length === 0 || clock.nowMs() + waitMs >= deadlineMs) break;
      await delay(timers, waitMs, this.#options.signal);
      this.#metadata = undefined;
    }
    return answers;
  }

  /** Returns the questions that are worth another attempt. */
  async #askLeader<Question, Result>(
    address: string,
    placed: readonly Placed<Question>[],
    ask: Ask<Question, Result>,
    { answers, deadlineMs }: { readonly answers: Map<Question, Result>; readonly deadlineMs: number },
  ): Promise<readonly Question[]> {
    const { connections, ports } = this.#source;
    const { signal } = this.#options;
    const again: Question[] = [];
    let rest = placed;
    try {
      while (rest.length > 0 && ports.clock.nowMs() < deadlineMs) {
        const timeoutMs = Math.min(CALL_TIMEOUT_MS, Math.max(deadlineMs - ports.clock.nowMs(), 1));
        const found = await ask(connections.channel(address), rest, { timeoutMs, ...(signal && { signal }) });
        if (found.length === 0) break;
        for (const [index, { question }] of rest.slice(0, found.length).entries()) {
          const response = found[index];
          if (response === 'again') again.push(question);
          else if (response !== undefined) answers.set(question, response);
        }
        rest = rest.slice(found.length);
      }
      return again;
    } catch (error) {
      throwIfAborted(signal);
      const failure = errorFromCall(error);
      if (!(failure instanceof MoldauError)) throw failure;
      ports.logger.debug('admin.leader_did_not_answer', { address, code: failure.code, reason: failure.message });
      return failure.retriable ? [...again, ...rest.map(({ question }) => question)] : again;
    }
  }
}

function positionsOf(placed: readonly Placed<PartitionName & { readonly offset: number }>[]): RecordPosition[] {
  return placed.slice(0, POSITIONS_PER_CALL).map(({ question: { partition, offset }, topicId }) => {
    return { topicId, partition, offset };
  });
}

function byLeader<Question extends PartitionName>(
  { brokers, topics }: MetadataResponse,
  questions: readonly Question[],
): Map<string, Placed<Question>[]> {
  const addresses = new Map(brokers.map(({ brokerId, grpcAddress }) => [brokerId, grpcAddress]));
  const known = new Map(
    topics.map(({ name, topicId, partitions }) => {
      return [name, { topicId, infos: new Map(partitions.map((info) => [info.partition, info])) }];
    }),
  );
  const leaders = new Map<string, Placed<Question>[]>();
  for (const question of questions) {
    const topic = known.get(question.topic);
    const info = topic?.infos.get(question.partition);
    const address = info && addresses.get(info.leaderId);
    if (topic === undefined || info === undefined || address === undefined) continue;
    getOrCreate(leaders, address, () => []).push({ question, topicId: topic.topicId, info });
  }
  return leaders;
}

/** Returns the reason for values that are missing because the leaders of these partitions gave none. */
export function silentLeaders(partitions: readonly PartitionName[]): MoldauError {
  // Topics of users come first.
  const [first, ...others] = [...new Set(partitions.map(partitionKey))].sort(
    (a, b) => Number(a.startsWith('_')) - Number(b.startsWith('_')),
  );
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  return new MoldauError('LEADER_NOT_AVAILABLE', `no broker answers for partition ${first}${more}`);
}
