import {
  type ErrorCode,
  errorCodeFromNumber,
  isRetriable,
  NO_ERROR,
  type ProducerEpoch,
  type ProducerId,
  utf8Encode,
} from '@moldau/base';
import type { MoldauError } from '@moldau/client';
import { initProducerId, produce, type ResponseOf, ZERO_UUID } from '@moldau/kafka-protocol';
import { BatchBuilder, type BatchProducer } from '@moldau/records';
import { AGED_TOPIC, LASTING_TOPICS } from '../../world/topics.ts';
import { sleep } from '../client-machine.ts';
import type { RecordSender } from '../record-sender.ts';
import type { KafkaCluster } from './kafka-cluster.ts';
import { type KafkaLink, LinkLost } from './kafka-link.ts';
import { PartitionQueue, type QueuedBatch } from './partition-queue.ts';

const REQUEST_TIMEOUT_MS = 4_000;
const ACKS_ALL = -1;
const RETRY_MS_MAX = 200;
const LINGER_MS_MAX = 10;
/** Interval between two checks of delivery deadlines. */
const EXPIRY_MS = 500;
/** The last version of Produce that identifies topics by name. */
const BY_NAME_MAX = 12;
/** Error codes that are worth a retry, in addition to those that Kafka marks as retriable. */
const REPEATABLE: readonly ErrorCode[] = ['UNKNOWN_TOPIC_ID', 'NOT_ENOUGH_REPLICAS_AFTER_APPEND'];
/**
 * Expected if an earlier batch still has to be sent again, for example to a new leader that does not know this producer
 * yet. For the first outstanding batch, these codes mean that the broker has lost the producer's state, because the
 * topic's old records were deleted.
 */
const OUT_OF_SEQUENCE: readonly ErrorCode[] = ['OUT_OF_ORDER_SEQUENCE_NUMBER', 'UNKNOWN_PRODUCER_ID'];

type PartitionResponse = ResponseOf<typeof produce>['responses'][number]['partitionResponses'][number];

/** A producer that has written to the first partition of the aged topic before, with its next sequence there. */
interface ProducerPast extends BatchProducer {
  /** Called when a batch is acknowledged whose sequence has wrapped. */
  readonly onWrapped: () => void;
}

interface Sending {
  readonly queue: PartitionQueue;
  readonly batch: QueuedBatch;
}

/**
 * An idempotent producer with acks=all, like Kafka's own: up to five batches of a partition in flight, retries in
 * order.
 */
export class KafkaProducer implements RecordSender {
  readonly #cluster: KafkaCluster;
  readonly #deliveryMs: number;
  readonly #fail: (error: unknown) => void;
  readonly #past: ProducerPast | undefined;
  readonly #queues = new Map<string, PartitionQueue>();
  #identity: { readonly producerId: ProducerId; readonly producerEpoch: ProducerEpoch } | undefined;
  #isFlushDue = false;
  #isOver = false;
  /** The producer has lost track of a partition. It accepts no new records, and completes the outstanding ones. */
  isRetired = false;

  constructor(cluster: KafkaCluster, deliveryMs: number, fail: (error: unknown) => void, past?: ProducerPast) {
    this.#cluster = cluster;
    this.#deliveryMs = deliveryMs;
    this.#fail = fail;
    this.#past = past;
    this.#identity = past;
    if (past !== undefined)
      this.#queues.set(`${AGED_TOPIC}/0`, new PartitionQueue({ topic: AGED_TOPIC, partition: 0 }, past.baseSequence));
    this.#identify().catch(fail);
    this.#expireLater();
  }

  send(
    topic: string,
    record: { readonly key: string; readonly value: string | null; readonly partition: number },
  ): Promise<{ readonly offset: bigint }> {
    const { key, value, partition } = record;
    const name = `${topic}/${partition}`;
    const queue = this.#queues.get(name) ?? new PartitionQueue({ topic, partition });
    this.#queues.set(name, queue);
    const { clock } = this.#cluster.ports;
    const createdWallMs = Math.floor(clock.wallMs());
    const deadlineMs = clock.nowMs() + this.#deliveryMs;
    return new Promise((resolve, reject: (error: MoldauError) => void) => {
      const kept = (offset: bigint): void => resolve({ offset });
      queue.add({ key, value, createdWallMs, deadlineMs, kept, failed: reject });
      this.#flushLater();
    });
  }

  async #identify(): Promise<void> {
    while (this.#identity === undefined && !this.#isOver) {
      try {
        const response = await this.#cluster
          .any()
          .ask(initProducerId, () => ({ transactionalId: null, transactionTimeoutMs: 60_000 }), {
            timeoutMs: REQUEST_TIMEOUT_MS,
          });
        const { errorCode, producerId, producerEpoch } = response;
        if (errorCode === NO_ERROR) this.#identity = { producerId, producerEpoch };
        else if (!isRetriable(errorCodeFromNumber(errorCode))) throw unexpected('InitProducerId', errorCode);
      } catch (error) {
        if (!(error instanceof LinkLost)) throw error;
      }
      await this.#pause();
    }
    this.#flushLater();
  }

  #flushLater(): void {
    if (this.#isFlushDue) return;
    this.#isFlushDue = true;
    const { ports, random } = this.#cluster;
    ports.timers.after(LINGER_MS_MAX * (random.uint32() / 2 ** 32), () => {
      this.#isFlushDue = false;
      this.#flush();
    });
  }

  /** Sends requests with one batch per partition until no batch is ready. */
  #flush(): void {
    if (this.#identity === undefined) return;
    for (;;) {
      const requests = new Map<KafkaLink, Sending[]>();
      for (const queue of this.#queues.values()) {
        const batch = queue.next();
        if (batch === undefined) continue;
        const leader = this.#cluster.leader(queue.at.topic, queue.at.partition);
        if (leader === undefined) {
          queue.failed(batch);
          this.#takeBack(queue);
        } else requests.set(leader.link, [...(requests.get(leader.link) ?? []), { queue, batch }]);
      }
      if (requests.size === 0) return;
      for (const [link, sendings] of requests) this.#request(link, sendings).catch(this.#fail);
    }
  }

  async #request(link: KafkaLink, sendings: readonly Sending[]): Promise<void> {
    const topicData = sendings.map(({ queue, batch }) => {
      batch.wasSent = true;
      const { topic: name, partition: index } = queue.at;
      const partitionData = [{ index, records: this.#encode(batch) }];
      return { name, topicId: this.#cluster.topicId(name), partitionData };
    });
    const knowsIds = topicData.every(({ topicId }) => topicId !== ZERO_UUID);
    try {
      const response = await link.ask(
        produce,
        () => ({ acks: ACKS_ALL, timeoutMs: REQUEST_TIMEOUT_MS / 2, topicData }),
        {
          timeoutMs: REQUEST_TIMEOUT_MS,
          ...(!knowsIds && { versionMax: BY_NAME_MAX }),
        },
      );
      // The response has one entry for each partition, in the order of the request.
      for (const [index, sending] of sendings.entries()) {
        const told = response.responses[index]?.partitionResponses[0];
        if (told === undefined) throw new Error('the Produce response lacks a partition');
        this.#answered(sending, told, response.nodeEndpoints);
      }
    } catch (error) {
      if (!(error instanceof LinkLost)) throw error;
      for (const { queue, batch } of sendings) queue.failed(batch);
    }
    for (const { queue } of sendings) this.#takeBack(queue);
    this.#flushLater();
  }

  #answered(
    { queue, batch }: Sending,
    told: PartitionResponse,
    endpoints: ResponseOf<typeof produce>['nodeEndpoints'],
  ): void {
    const { errorCode, baseOffset, currentLeader } = told;
    if (errorCode === NO_ERROR) {
      queue.kept(batch, baseOffset);
      const isAged = queue.at.topic === AGED_TOPIC && queue.at.partition === 0;
      if (isAged && batch.baseSequence < (this.#past?.baseSequence ?? 0)) this.#past?.onWrapped();
      return;
    }
    const code = errorCodeFromNumber(errorCode);
    if (code === 'DUPLICATE_SEQUENCE_NUMBER') {
      queue.kept(batch, -1);
      return;
    }
    const isEarly = OUT_OF_SEQUENCE.includes(code) && !queue.isFirst(batch);
    if (isRetriable(code) || REPEATABLE.includes(code) || isEarly) {
      this.#cluster.learn(queue.at, currentLeader, endpoints);
      queue.failed(batch);
    } else if (OUT_OF_SEQUENCE.includes(code) && ![...LASTING_TOPICS, AGED_TOPIC].includes(queue.at.topic)) {
      queue.failed(batch);
      this.#abandon(queue);
    } else throw unexpected(`Produce to ${queue.at.topic}/${queue.at.partition}`, errorCode);
  }

  #takeBack(queue: PartitionQueue): void {
    if (queue.takeBack()) this.#sendAgain(queue).catch(this.#fail);
  }

  async #sendAgain(queue: PartitionQueue): Promise<void> {
    await this.#pause();
    await this.#cluster.refresh([queue.at.topic]);
    queue.sendAgain();
    this.#flushLater();
  }

  #expireLater(): void {
    const { timers, clock } = this.#cluster.ports;
    timers.after(EXPIRY_MS, () => {
      for (const queue of this.#queues.values()) if (queue.expire(clock.nowMs())) this.#abandon(queue);
      if (this.isRetired && [...this.#queues.values()].every(({ isEmpty }) => isEmpty)) {
        this.#isOver = true;
        this.#cluster.close();
      }
      if (!this.#isOver) this.#expireLater();
    });
  }

  #abandon(queue: PartitionQueue): void {
    queue.end();
    this.#queues.delete(`${queue.at.topic}/${queue.at.partition}`);
    this.isRetired = true;
  }

  #encode({ baseSequence, records }: QueuedBatch): Uint8Array {
    const { producerId, producerEpoch } = this.#identity ?? { producerId: -1, producerEpoch: -1 };
    const builder = new BatchBuilder({ producer: { producerId, producerEpoch, baseSequence } });
    for (const { key, value, createdWallMs } of records) {
      builder.append(
        { key: utf8Encode(key), value: value === null ? null : utf8Encode(value), headers: [] },
        createdWallMs,
      );
    }
    return builder.finish(this.#cluster.ports.checksum);
  }

  #pause(): Promise<void> {
    const { ports, random } = this.#cluster;
    return sleep(ports, 20 + (RETRY_MS_MAX * random.uint32()) / 2 ** 32);
  }
}

function unexpected(what: string, errorCode: number): Error {
  return new Error(`${what} failed with the unexpected error ${errorCodeFromNumber(errorCode)} (${errorCode})`);
}
