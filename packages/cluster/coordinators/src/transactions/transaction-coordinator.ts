import {
  type ErrorCode,
  type LeaderEpoch,
  type MetricSample,
  type NodeId,
  type PartitionId,
  type ProducerId,
  RequestError,
  type TopicId,
} from '@moldau/base';
import { type BrokerState, topicById } from '@moldau/metadata';
import type { Coverage } from '@moldau/proto';
import type { MetadataAccess } from '../runtime/broker-access.ts';
import type { BrokerChannels } from '../runtime/broker-channels.ts';
import { Budget } from '../runtime/budget.ts';
import type { CoordinatorPorts } from '../runtime/coordinator-log.ts';
import { Hold } from '../runtime/hold.ts';
import { InternalTopic } from '../runtime/internal-topic.ts';
import { namePattern } from '../runtime/name-pattern.ts';
import type { ShardPartition } from '../runtime/shard.ts';
import { Shards } from '../runtime/shards.ts';
import { MarkerSender } from './marker-sender.ts';
import {
  addPartitions,
  type Decision,
  type DecisionContext,
  type EndRequest,
  end,
  fence,
  type InitRequest,
  initialize,
  type PartitionsByTopic,
  type ProducerIdentity,
  producerOf,
  type Transaction,
  type TransactionState,
  verifyPartition,
} from './transaction.ts';
import { evictIds } from './transaction-budget.ts';
import type { TransactionContext } from './transaction-context.ts';
import { TransactionCounters } from './transaction-counters.ts';
import { transactionSamples } from './transaction-metrics.ts';
import type { TransactionSettings } from './transaction-settings.ts';
import { TransactionShard } from './transaction-shard.ts';
import { transactionsTopic } from './transactions-topic.ts';

/** A record key must hold the transactional id. In UTF-8 one UTF-16 unit takes up to three bytes. */
const TRANSACTIONAL_ID_LENGTH_MAX = 4096;
/** Interval at which unused transactional ids are looked for. */
const EXPIRY_CHECK_MS = 10 * 60_000;

/** A partition by topic name. */
export interface NamedPartition {
  readonly topic: string;
  readonly partition: PartitionId;
}

/** A partition by topic id. */
interface PartitionById {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

export type ProducerResponse = { readonly error: ErrorCode } | ({ readonly error: undefined } & ProducerIdentity);

export interface TransactionListing {
  readonly transactionalId: string;
  readonly producerId: ProducerId;
  readonly state: TransactionState;
}

/** Which transactions to list. Empty lists match all. */
export interface TransactionFilter {
  readonly states: readonly string[];
  readonly producerIds: readonly ProducerId[];
  /** Only transactions that have been open for longer; undefined: all transactional ids. */
  readonly openLongerThanMs: number | undefined;
  /** See {@link namePattern}. Empty: all transactional ids. */
  readonly pattern: string;
}

/** One partition of `__transaction_state`, as its coordinator sees it. */
export interface TransactionsInspection {
  readonly partition: number;
  readonly leaderEpoch: LeaderEpoch;
  /** Whether requests for its transactions would be answered now. */
  readonly answers: boolean;
  /** The replicated state of its transactional ids. */
  readonly transactions: ReadonlyMap<string, Transaction>;
}

export interface TransactionCoordinatorOptions extends Pick<TransactionContext, 'newProducerId' | 'settings'> {
  readonly metadata: MetadataAccess;
  readonly channels: BrokerChannels;
  readonly heapBytes: number;
}

/**
 * Coordinates the transactions whose partition of `__transaction_state` this broker leads, for gRPC and Kafka clients.
 * Expected rejections are returned as values; only {@link find} throws.
 */
export class TransactionCoordinator {
  readonly shards: Shards<TransactionShard>;
  readonly budget: Budget;
  /** While it is on, no commit is decided. */
  readonly hold: Hold;
  readonly #settings: TransactionSettings;
  readonly #topic: InternalTopic;
  readonly #markers: MarkerSender;
  readonly #counters = new TransactionCounters();

  constructor(ports: CoordinatorPorts, options: TransactionCoordinatorOptions) {
    const { metadata, channels, newProducerId, settings, heapBytes } = options;
    const topic = new InternalTopic(metadata, transactionsTopic(settings));
    this.hold = new Hold(ports);
    this.#settings = settings;
    this.#topic = topic;
    this.#markers = new MarkerSender({ ...ports, image: () => topic.image, channels });
    const usedBytes = (): number => this.shards.sum(({ bytes }) => bytes);
    this.budget = new Budget(ports, { kind: 'transactional ids', heapBytes, usedBytes });
    const context: TransactionContext = {
      ...ports,
      settings,
      budget: this.budget,
      counters: this.#counters,
      hold: this.hold,
      markers: this.#markers,
      newProducerId,
      hasRoom: () => this.shards.size < settings.idsMax,
    };
    const create = (of: ShardPartition): TransactionShard => new TransactionShard(context, of);
    const evict = (shards: readonly TransactionShard[]): void => evictIds(shards, context);
    this.shards = new Shards({ clock: ports.clock, topic, expiryCheckMs: EXPIRY_CHECK_MS, create, evict });
  }

  // Called by the broker.

  /** A broker is fenced. Its partitions have other leaders now. */
  fenced(brokerId: NodeId): void {
    this.#markers.fenced(brokerId);
  }

  /** Must be called about ten times a second. @param stalledMs see {@link TransactionShard.sweep} */
  sweep(stalledMs: number): void {
    this.#markers.sweep();
    this.shards.sweep(stalledMs);
  }

  samples(): Iterable<MetricSample> {
    return transactionSamples(this.shards, this.#counters, this.#markers, this.hold);
  }

  /** For the checkers of the simulation: the partitions whose transactions this broker coordinates. */
  inspect(): readonly TransactionsInspection[] {
    return [...this.shards].map((shard) => {
      const { partition, leaderEpoch, fault } = shard;
      return { partition, leaderEpoch, answers: fault === undefined, transactions: new Map(shard.all()) };
    });
  }

  // Called for clients and for the leaders of partitions.

  /**
   * Returns the broker that coordinates a transactional id.
   *
   * @throws RequestError COORDINATOR_NOT_AVAILABLE when there is no coordinator now; INVALID_REQUEST when there cannot
   *   be one
   */
  async find(transactionalId: string): Promise<BrokerState> {
    if (this.#topic.lacksMetadata) throw new RequestError('COORDINATOR_NOT_AVAILABLE', 'this broker is starting');
    if (!isValidId(transactionalId)) throw new RequestError('INVALID_REQUEST', INVALID_ID);
    return await this.#topic.coordinatorOf(transactionalId);
  }

  /** Assigns an id and an epoch to a producer, after the open transaction of an earlier one is aborted. */
  initialize(transactionalId: string, request: InitRequest): Promise<ProducerResponse> {
    const { timeoutMs } = request;
    if (timeoutMs < 1 || timeoutMs > this.#settings.timeoutMsMax)
      return Promise.resolve({ error: 'INVALID_TRANSACTION_TIMEOUT' });
    return this.#request(transactionalId, (transaction, context) => initialize(transaction, request, context));
  }

  /** Ends a transaction. Answered when the outcome is decided, with the identity for the next transaction. */
  end(transactionalId: string, request: EndRequest): Promise<ProducerResponse> {
    return this.#request(transactionalId, (transaction, context) => end(transaction, request, context));
  }

  /** Aborts an open transaction and fences its producer. */
  async abort(transactionalId: string): Promise<ErrorCode | undefined> {
    const { error } = await this.#request(transactionalId, (transaction, context) =>
      transaction === undefined
        ? { kind: 'rejected', error: 'TRANSACTIONAL_ID_NOT_FOUND' }
        : fence(transaction, context),
    );
    return error;
  }

  /** Adds partitions to a transaction, all or none. They must exist. */
  async add(
    transactionalId: string,
    from: ProducerIdentity,
    partitions: readonly NamedPartition[],
  ): Promise<ErrorCode | undefined> {
    const added = byTopic(partitions);
    const { partitionsMax } = this.#settings;
    const { error } = await this.#request(transactionalId, (transaction, context) =>
      addPartitions(transaction, from, added, { ...context, partitionsMax }),
    );
    return error;
  }

  /** Returns undefined if the partition belongs to the producer's open transaction. */
  async verify(
    transactionalId: string,
    from: ProducerIdentity,
    partition: NamedPartition,
  ): Promise<ErrorCode | undefined> {
    const { error } = await this.#request(transactionalId, (transaction) => {
      const fault = verifyPartition(transaction, from, partition);
      return fault === undefined ? { kind: 'unchanged' } : { kind: 'rejected', error: fault };
    });
    return error;
  }

  /** Adds or verifies partitions for their leaders. Returns the error codes in the order of the partitions. */
  async join(
    transactionalId: string,
    { partitions, verifyOnly, ...from }: ProducerIdentity & JoinRequest,
  ): Promise<readonly (ErrorCode | undefined)[]> {
    const { image } = this.#topic;
    const named = partitions.map(({ topicId, partition }): NamedPartition | undefined => {
      const topic = topicById(image, topicId)?.name;
      return topic === undefined ? undefined : { topic, partition };
    });
    const known = named.filter((each) => each !== undefined);
    const errors = verifyOnly
      ? await Promise.all(known.map((each) => this.verify(transactionalId, from, each)))
      : new Array<ErrorCode | undefined>(known.length).fill(await this.add(transactionalId, from, known));
    const next = errors.values();
    return named.map((each) => (each === undefined ? 'UNKNOWN_TOPIC_ID' : next.next().value));
  }

  /** Returns the error TRANSACTIONAL_ID_NOT_FOUND when the id does not exist. */
  describe(
    transactionalId: string,
  ): { readonly error: ErrorCode } | { readonly error: undefined; readonly transaction: Transaction } {
    const shard = this.#shardOf(transactionalId);
    if (typeof shard === 'string') return { error: shard };
    const transaction = shard.get(transactionalId);
    return transaction === undefined ? { error: 'TRANSACTIONAL_ID_NOT_FOUND' } : { error: undefined, transaction };
  }

  /**
   * Lists the transactional ids of this broker. `isLoading`: some partitions are still being loaded, so ids may be
   * missing.
   *
   * @throws PatternError
   */
  list({ states, producerIds, openLongerThanMs, pattern }: TransactionFilter): {
    readonly transactions: readonly TransactionListing[];
    readonly isLoading: boolean;
    readonly coverage: Coverage;
  } {
    const transactions: TransactionListing[] = [];
    const [inStates, ofProducers] = [new Set(states), new Set(producerIds)];
    const matches = pattern === '' ? () => true : namePattern(pattern);
    let isLoading = false;
    for (const shard of this.shards) {
      const { fault, ageMs } = shard;
      if (fault === 'COORDINATOR_LOAD_IN_PROGRESS') isLoading = true;
      if (fault !== undefined) continue;
      for (const [transactionalId, { state, producerId, startedMs }] of shard.all()) {
        if (inStates.size > 0 && !inStates.has(state)) continue;
        if (ofProducers.size > 0 && !ofProducers.has(producerId)) continue;
        if (openLongerThanMs !== undefined && !(isOpen(state) && ageMs - startedMs > openLongerThanMs)) continue;
        if (matches(transactionalId)) transactions.push({ transactionalId, producerId, state });
      }
    }
    return { transactions, isLoading, coverage: this.shards.coverage };
  }

  async #request(
    transactionalId: string,
    decide: (transaction: Transaction | undefined, context: DecisionContext) => Decision,
  ): Promise<ProducerResponse> {
    const shard = this.#shardOf(transactionalId);
    if (typeof shard === 'string') return { error: shard };
    try {
      const response = await shard.request(transactionalId, decide);
      return response.error === undefined ? { error: undefined, ...producerOf(response.transaction) } : response;
    } catch (error) {
      if (!(error instanceof RequestError)) throw error;
      // The controller grants no producer ids now. Every client retries on this code.
      return { error: 'COORDINATOR_NOT_AVAILABLE' };
    }
  }

  #shardOf(transactionalId: string): TransactionShard | ErrorCode {
    if (!isValidId(transactionalId)) return 'INVALID_REQUEST';
    return this.#topic.topic !== undefined ? this.shards.of(transactionalId) : 'NOT_COORDINATOR';
  }
}

interface JoinRequest {
  readonly partitions: readonly PartitionById[];
  /** Only checks that the transaction has the partitions. */
  readonly verifyOnly: boolean;
}

const INVALID_ID = `a transactional id has between 1 and ${TRANSACTIONAL_ID_LENGTH_MAX} characters`;

function isValidId(transactionalId: string): boolean {
  return transactionalId !== '' && transactionalId.length <= TRANSACTIONAL_ID_LENGTH_MAX;
}

function isOpen(state: TransactionState): boolean {
  return state === 'Ongoing' || state === 'PrepareCommit' || state === 'PrepareAbort';
}

function byTopic(partitions: readonly NamedPartition[]): PartitionsByTopic {
  const topics = new Map<string, Set<PartitionId>>();
  for (const { topic, partition } of partitions) {
    const numbers = topics.get(topic) ?? new Set();
    topics.set(topic, numbers.add(partition));
  }
  return topics;
}
