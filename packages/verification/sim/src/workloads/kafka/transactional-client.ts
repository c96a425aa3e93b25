import { type ErrorCode, errorCodeFromNumber, isRetriable, NO_ERROR, utf8Encode } from '@moldau/base';
import {
  addOffsetsToTxn,
  addPartitionsToTxn,
  endTxn,
  findCoordinator,
  initProducerId,
  produce,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import { BatchBuilder } from '@moldau/records';
import type { ProducerName } from '../../ghost/transaction-history.ts';
import type { World } from '../../world/world.ts';
import { sleep } from '../client-machine.ts';
import type { CoordinatorClient } from './coordinator-client.ts';
import type { KafkaCluster, TopicPartition } from './kafka-cluster.ts';
import { type KafkaLink, LinkLost } from './kafka-link.ts';

const TIMEOUT_MS = 3_000;
const ACKS_ALL = -1;
const RETRY_MS_MIN = 20;
const RETRY_MS_MAX = 200;
const TRANSACTIONS = 1;
/** First version of FindCoordinator that finds coordinators of transactions, and the first one with several keys. */
const KEY_TYPES_FROM = 1;
const KEYS_FROM = 4;
/** First version of InitProducerId in which a producer may name its epoch. */
const CONTINUING_FROM = 3;
/** First versions of the new protocol (KIP-890): Produce adds partitions, and EndTxn raises the producer epoch. */
const ADDING_FROM = 12;
const RAISING_FROM = 5;
/** The last version of AddPartitionsToTxn for clients. */
const CLIENTS_ADD_MAX = 3;
/** The last version of Produce that identifies topics by name. */
const BY_NAME_MAX = 12;

/** The producer has lost its transaction: another producer has its transactional id, or the transaction has expired. */
const FENCED: readonly ErrorCode[] = ['PRODUCER_FENCED', 'INVALID_PRODUCER_EPOCH', 'INVALID_PRODUCER_ID_MAPPING'];
/** The producer has to abort its transaction. */
const ABORTABLE: readonly ErrorCode[] = ['TRANSACTION_ABORTABLE', 'INVALID_TXN_STATE'];
/** Error codes that are worth a retry, in addition to those that Kafka marks as retriable. */
const REPEATABLE: readonly ErrorCode[] = ['UNKNOWN_TOPIC_ID', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'];

/** `lost`: the producer must initialize again before it continues. */
export type TransactionalOutcome = 'done' | 'abort' | 'lost';

interface Batch extends TopicPartition {
  readonly values: readonly string[];
}

/** The requests of a transactional producer. One is sent at a time, and repeated until it is answered. */
export class TransactionalClient {
  readonly #world: World;
  readonly #cluster: KafkaCluster;
  readonly #transactionalId: string;
  /** Whether the client adds partitions on its own and keeps its epoch, like clients before Kafka 4. */
  readonly #isOld: boolean;
  readonly #isOver: () => boolean;
  readonly #sequences = new Map<string, number>();
  /** Values of the records that were sent in the current transaction. */
  #sent: string[] = [];
  #producer: ProducerName = { producerId: -1, producerEpoch: -1 };
  #coordinator: KafkaLink | undefined;

  constructor(
    world: World,
    cluster: KafkaCluster,
    options: { readonly transactionalId: string; readonly isOld: boolean; readonly isOver: () => boolean },
  ) {
    this.#world = world;
    this.#cluster = cluster;
    this.#transactionalId = options.transactionalId;
    this.#isOld = options.isOld;
    this.#isOver = options.isOver;
  }

  /**
   * Gets a new producer id or epoch, and aborts the open transaction.
   *
   * @param continues whether the producer names its current epoch: it is then rejected if another one has fenced it.
   *   Otherwise it fences all others.
   */
  async initialize(transactionTimeoutMs: number, continues: boolean): Promise<TransactionalOutcome> {
    const request = { transactionalId: this.#transactionalId, transactionTimeoutMs, ...(continues && this.#producer) };
    return await this.#untilAnswered('InitProducerId', async () => {
      const link = await this.#find();
      const { errorCode, producerId, producerEpoch } = await link.ask(initProducerId, () => request, {
        timeoutMs: TIMEOUT_MS,
        ...(continues && { versionMin: CONTINUING_FROM }),
      });
      if (errorCode === NO_ERROR) this.#takeOver({ producerId, producerEpoch });
      return errorCode;
    });
  }

  /** Adds the partitions to the transaction, if the producer uses the old protocol. */
  async begin(topic: string, partitions: readonly number[]): Promise<TransactionalOutcome> {
    if (!this.#isOld) return 'done';
    const { producerId, producerEpoch } = this.#producer;
    const request = {
      v3AndBelowTransactionalId: this.#transactionalId,
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: [{ name: topic, partitions }],
    };
    return await this.#untilAnswered('AddPartitionsToTxn', async () => {
      const link = await this.#find();
      const options = { timeoutMs: TIMEOUT_MS, versionMax: CLIENTS_ADD_MAX };
      const { resultsByTopicV3AndBelow: topics } = await link.ask(addPartitionsToTxn, () => request, options);
      const codes = topics.flatMap(({ resultsByPartition }) => resultsByPartition.map(({ errorCode }) => errorCode));
      // A partition that was not tried has this code, while another one has the reason.
      const failed = codes.filter((code) => code !== NO_ERROR);
      return failed.find((code) => errorCodeFromNumber(code) !== 'OPERATION_NOT_ATTEMPTED') ?? failed[0] ?? NO_ERROR;
    });
  }

  /** Writes one batch with acks=all. Several partitions may be written at the same time. */
  async write(batch: Batch): Promise<TransactionalOutcome> {
    const { topic, partition, values } = batch;
    const name = `${topic}/${partition}`;
    this.#sent.push(...values);
    const baseSequence = this.#sequences.get(name) ?? 0;
    this.#sequences.set(name, baseSequence + values.length);
    const records = this.#encode(values, baseSequence);
    return await this.#untilAnswered(`Produce to ${name}`, async () => {
      const leader = this.#cluster.leader(topic, partition);
      const topicId = this.#cluster.topicId(topic);
      if (leader === undefined) throw new LinkLost('the leader is unknown');
      const partitionData = [{ index: partition, records }];
      const transactionalId = this.#transactionalId;
      const request = {
        transactionalId,
        acks: ACKS_ALL,
        timeoutMs: TIMEOUT_MS / 2,
        topicData: [{ name: topic, topicId, partitionData }],
      };
      const versions = this.#isOld ? { versionMax: ADDING_FROM - 1 } : { versionMin: ADDING_FROM };
      const response = await leader.link.ask(produce, () => request, {
        timeoutMs: TIMEOUT_MS,
        ...versions,
        ...(topicId === ZERO_UUID && !this.#isOld && { versionMax: BY_NAME_MAX }),
      });
      const code = response.responses[0]?.partitionResponses[0]?.errorCode;
      if (code === undefined) throw new Error('the Produce response lacks a partition');
      return errorCodeFromNumber(code) === 'DUPLICATE_SEQUENCE_NUMBER' ? NO_ERROR : code;
    });
  }

  /** Commits an offset of the group in the transaction. */
  async commitOffset(
    group: string,
    coordinator: CoordinatorClient,
    entry: TopicPartition & { readonly offset: number },
  ): Promise<TransactionalOutcome> {
    const producer = { transactionalId: this.#transactionalId, ...this.#producer };
    if (this.#isOld) {
      const added = await this.#untilAnswered('AddOffsetsToTxn', async () => {
        const link = await this.#find();
        const request = { ...producer, groupId: group };
        return (await link.ask(addOffsetsToTxn, () => request, { timeoutMs: TIMEOUT_MS })).errorCode;
      });
      if (added !== 'done') return added;
    }
    return await this.#untilAnswered('TxnOffsetCommit', async () => {
      const errorCode = await coordinator.commitInTransaction(producer, entry, this.#isOld);
      if (errorCode !== NO_ERROR) coordinator.forget();
      return errorCode;
    });
  }

  async end(committed: boolean): Promise<TransactionalOutcome> {
    const { producerId, producerEpoch } = this.#producer;
    const request = { transactionalId: this.#transactionalId, producerId, producerEpoch, committed };
    this.#world.ghost.transactionSeen({ kind: 'ending', producerId, producerEpoch, keepsEpoch: this.#isOld });
    return await this.#untilAnswered('EndTxn', async () => {
      const link = await this.#find();
      const versions = this.#isOld ? { versionMax: RAISING_FROM - 1 } : { versionMin: RAISING_FROM };
      const response = await link.ask(endTxn, () => request, { timeoutMs: TIMEOUT_MS, ...versions });
      if (response.errorCode !== NO_ERROR) return response.errorCode;
      const outcome = committed ? 'commit' : 'abort';
      this.#world.ghost.transactionSeen({ kind: 'ended', values: this.#sent, outcome });
      this.#sent = [];
      if (!this.#isOld) this.#takeOver(response);
      return NO_ERROR;
    });
  }

  /** Sequences start again with each epoch. */
  #takeOver({ producerId, producerEpoch }: ProducerName): void {
    this.#producer = { producerId, producerEpoch };
    this.#sequences.clear();
    this.#sent = [];
  }

  async #untilAnswered(what: string, ask: () => Promise<number>): Promise<TransactionalOutcome> {
    while (!this.#isOver()) {
      try {
        const errorCode = await ask();
        if (errorCode === NO_ERROR) return 'done';
        const code = errorCodeFromNumber(errorCode);
        if (FENCED.includes(code)) return 'lost';
        if (ABORTABLE.includes(code)) return 'abort';
        if (!isRetriable(code) && !REPEATABLE.includes(code))
          throw new Error(`${what} failed with the unexpected error ${code}`);
        if (code === 'NOT_COORDINATOR') this.#coordinator = undefined;
      } catch (error) {
        if (!(error instanceof LinkLost)) throw error;
        this.#coordinator = undefined;
      }
      await this.#pause();
      await this.#cluster.refresh(this.#topics());
    }
    return 'lost';
  }

  #topics(): readonly string[] {
    return [...new Set([...this.#sequences.keys()].map((name) => name.slice(0, name.indexOf('/'))))];
  }

  /** @throws LinkLost if there is no coordinator now */
  async #find(): Promise<KafkaLink> {
    if (this.#coordinator !== undefined && !this.#coordinator.isLost) return this.#coordinator;
    const key = this.#transactionalId;
    const response = await this.#cluster
      .any()
      .ask(
        findCoordinator,
        (version) => ({ keyType: TRANSACTIONS, ...(version >= KEYS_FROM ? { coordinatorKeys: [key] } : { key }) }),
        { timeoutMs: TIMEOUT_MS, versionMin: KEY_TYPES_FROM },
      );
    const found = response.coordinators[0] ?? response;
    const code = errorCodeFromNumber(found.errorCode);
    if (found.errorCode !== NO_ERROR && !isRetriable(code)) throw new Error(`unexpected FindCoordinator error ${code}`);
    if (found.errorCode !== NO_ERROR) throw new LinkLost('the transactional id has no coordinator');
    this.#coordinator = this.#cluster.link(this.#cluster.meet(found));
    return this.#coordinator;
  }

  #encode(values: readonly string[], baseSequence: number): Uint8Array {
    const { clock, checksum } = this.#cluster.ports;
    const builder = new BatchBuilder({ producer: { ...this.#producer, baseSequence }, transactional: true });
    for (const value of values) {
      builder.append({ key: null, value: utf8Encode(value), headers: [] }, Math.floor(clock.wallMs()));
    }
    return builder.finish(checksum);
  }

  #pause(): Promise<void> {
    const { ports, random } = this.#cluster;
    return sleep(ports, RETRY_MS_MIN + ((RETRY_MS_MAX - RETRY_MS_MIN) * random.uint32()) / 2 ** 32);
  }
}
