import { present, type TopicPartition, utf8Decode } from '@moldau/base';
import {
  type ProducerIdentity,
  type ProducerResponse,
  partitionForKey,
  TRANSACTIONS_TOPIC,
  type Transaction,
  type TransactionCoordinator,
  type TransactionSettings,
} from '@moldau/coordinators';
import { fetch } from '@moldau/kafka-protocol';
import { batchEndOffset, markerIn, readBatchRecords, splitBatches } from '@moldau/records';
import { BrokerWorld } from '../../support/broker-world.ts';

export const TIMEOUT_MS = 60_000;
export const BROKERS = [1, 2, 3];
const BYTES_MAX = 1_000_000;

/** Three brokers that allow transactions, with a topic `t`, and direct access to their coordinators. */
export class TransactionCoordinatorWorld extends BrokerWorld {
  topicId = '';
  readonly #partitions: number;

  constructor(seed: string, transactions: Partial<TransactionSettings> = {}) {
    const settings = { topicPartitions: 2, ...transactions };
    super(seed, { transactions: settings }, {});
    this.#partitions = settings.topicPartitions;
  }

  async openAll(): Promise<void> {
    await this.open(BROKERS.length);
    this.topicId = this.controller.createTopic('t', [
      [1, 2, 3],
      [2, 3, 1],
      [3, 1, 2],
    ]);
    await this.run(500);
    await this.coordinatorId('x');
  }

  isUp(id: number): boolean {
    return this.node(id).broker !== undefined;
  }

  partitionOf(transactionalId: string): number {
    return partitionForKey(transactionalId, this.#partitions);
  }

  get stateTopicId(): string {
    return this.controller.image.topicIds.get(TRANSACTIONS_TOPIC) ?? '';
  }

  /** Asks the running brokers until one names a coordinator that answers. */
  async coordinatorId(transactionalId: string): Promise<number> {
    for (let attempt = 0; attempt < 300; attempt++) {
      for (const id of BROKERS) {
        if (!this.isUp(id)) continue;
        const { transactions } = this.broker(id);
        const found = await this.settle(transactions.find(transactionalId).catch(() => undefined));
        if (found === undefined || !this.isUp(found.brokerId)) continue;
        const { partition, all } = { partition: this.partitionOf(transactionalId), all: this.#inspect(found.brokerId) };
        if (all.some((each) => each.partition === partition && each.answers)) return found.brokerId;
      }
      await this.run(100);
    }
    throw new Error('there is no coordinator');
  }

  async coordinator(transactionalId: string): Promise<TransactionCoordinator> {
    return this.broker(await this.coordinatorId(transactionalId)).transactions;
  }

  /** Repeats a request as a client does: at the next coordinator, or when the transaction has ended. */
  async ask<T extends { readonly error: string | undefined }>(
    transactionalId: string,
    request: (transactions: TransactionCoordinator) => Promise<T>,
  ): Promise<T> {
    for (let attempt = 0; attempt < 200; attempt++) {
      const response = await this.settle(request(await this.coordinator(transactionalId)));
      if (!RETRIABLE.has(response.error)) return response;
      await this.run(50);
    }
    throw new Error('the request is never answered');
  }

  initialize(transactionalId: string, current?: ProducerIdentity, timeoutMs = TIMEOUT_MS): Promise<ProducerIdentity> {
    return this.#accepted(transactionalId, (each) => each.initialize(transactionalId, { timeoutMs, current }));
  }

  add(transactionalId: string, from: ProducerIdentity, ...partitions: readonly number[]): Promise<string | undefined> {
    const named = partitions.map((partition) => ({ topic: 't', partition }));
    return this.ask(transactionalId, async (each) => ({ error: await each.add(transactionalId, from, named) })).then(
      ({ error }) => error,
    );
  }

  end(transactionalId: string, from: ProducerIdentity, committed: boolean): Promise<ProducerIdentity> {
    return this.#accepted(transactionalId, (each) =>
      each.end(transactionalId, { ...from, committed, canRaiseEpoch: true }),
    );
  }

  /** The replicated state at the coordinator. */
  async state(transactionalId: string): Promise<Transaction | undefined> {
    const found = (await this.coordinator(transactionalId)).describe(transactionalId);
    return found.error === undefined ? found.transaction : undefined;
  }

  /** Returns the outcomes of each transaction, by its record: one for each partition. */
  async outcomes(places: readonly TopicPartition[]): Promise<Map<string, string[]>> {
    const outcomes = new Map<string, string[]>();
    for (const at of places) {
      const open: string[] = [];
      for (let offset = 0, bytes = await this.read(at, 0); bytes.length > 0; ) {
        for (const { header, position } of splitBatches(bytes)) {
          const marker = markerIn(bytes, header, position);
          offset = batchEndOffset(header);
          if (marker === undefined) {
            const records = readBatchRecords(bytes, header, position);
            open.push(...records.map(({ value }) => utf8Decode(present(value, 'a value'))));
          } else {
            for (const text of open.splice(0)) outcomes.set(text, [...(outcomes.get(text) ?? []), marker.outcome]);
          }
        }
        bytes = await this.read(at, offset);
      }
      if (open.length > 0) throw new Error(`a transaction stays open: ${open.join()}`);
    }
    return outcomes;
  }

  async read(at: TopicPartition, fetchOffset: number): Promise<Uint8Array> {
    const partitions = [{ partition: at.partition, fetchOffset, partitionMaxBytes: BYTES_MAX }];
    const topics = [{ topicId: at.topicId, partitions }];
    const request = { maxWaitMs: 0, minBytes: 1, maxBytes: BYTES_MAX, isolationLevel: 0, topics };
    const { responses } = await this.kafka(this.leaderOf(at)).ask(fetch, 17, request);
    return responses[0]?.partitions[0]?.records ?? new Uint8Array(0);
  }

  leaderOf({ topicId, partition }: TopicPartition): number {
    return this.controller.image.topics.get(topicId)?.partitions[partition]?.leader ?? -1;
  }

  async #accepted(
    transactionalId: string,
    request: (transactions: TransactionCoordinator) => Promise<ProducerResponse>,
  ): Promise<ProducerIdentity> {
    const response = await this.ask(transactionalId, request);
    if (response.error !== undefined) throw new Error(response.error);
    return { producerId: response.producerId, producerEpoch: response.producerEpoch };
  }

  #inspect(brokerId: number): ReturnType<TransactionCoordinator['inspect']> {
    return this.broker(brokerId).transactions.inspect();
  }
}

const RETRIABLE: ReadonlySet<string | undefined> = new Set([
  'CONCURRENT_TRANSACTIONS',
  'COORDINATOR_LOAD_IN_PROGRESS',
  'COORDINATOR_NOT_AVAILABLE',
  'NOT_COORDINATOR',
]);
