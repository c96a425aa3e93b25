import { nativeChecksum } from '@moldau/host';
import { decodeResponse, fetch, initProducerId, produce } from '@moldau/kafka-protocol';
import { DevError } from '@moldau/local-cluster';
import { assignProducer, parseBatchHeader, sequenceAfter } from '@moldau/records';
import type { KafkaPeer } from '../kafka-peer.ts';

const PRODUCE_VERSION = 13;
const FETCH_VERSION = 17;
const INIT_PRODUCER_ID_VERSION = 5;
/** The defaults of Kafka's Java client. */
const TIMEOUT_MS = 30_000;
const FETCH_WAIT_MS = 500;
const FETCH_PARTITION_BYTES = 1024 * 1024;

/** The partitions of one topic that a broker leads, and the batch that is sent to them again and again. */
export interface Assignment {
  readonly topicId: string;
  readonly partitions: readonly number[];
  readonly batch: Uint8Array;
}

/**
 * An idempotent producer and a reader on one connection to a leader. It retries nothing: an error means that the two
 * sides no longer do the same work.
 */
export class LeaderConnection {
  readonly #peer: KafkaPeer;
  readonly #assignment: Assignment;
  readonly #producerId: number;
  readonly #batchRecords: number;
  /** Copies of the batch that no request uses. */
  readonly #spare: Uint8Array[] = [];
  #sentBatches = 0;
  /** The offset of this producer's first record in each partition. */
  #firstOffset = 0;

  private constructor(peer: KafkaPeer, assignment: Assignment, producerId: number) {
    this.#peer = peer;
    this.#assignment = assignment;
    this.#producerId = producerId;
    this.#batchRecords = parseBatchHeader(assignment.batch).lastOffsetDelta + 1;
  }

  /** @throws DevError if the broker assigns no producer id */
  static async over(peer: KafkaPeer, assignment: Assignment): Promise<LeaderConnection> {
    const request = { transactionalId: null, transactionTimeoutMs: TIMEOUT_MS };
    const frame = await peer.ask(initProducerId, INIT_PRODUCER_ID_VERSION, request);
    const { errorCode, producerId } = decodeResponse(initProducerId, INIT_PRODUCER_ID_VERSION, frame);
    if (errorCode !== 0) throw new DevError(`InitProducerId failed with error ${errorCode}`);
    return new LeaderConnection(peer, assignment, producerId);
  }

  /** The number of batches that each partition has got. */
  get batchCount(): number {
    return Math.floor(this.#sentBatches / this.#assignment.partitions.length);
  }

  /** Returns a producer that goes on with another batch. All partitions must have equally many batches. @throws DevError */
  async continueWith(batch: Uint8Array): Promise<LeaderConnection> {
    const next = await LeaderConnection.over(this.#peer, { ...this.#assignment, batch });
    next.#firstOffset = this.#firstOffset + this.batchCount * this.#batchRecords;
    return next;
  }

  /** Sends one request with a batch for each of the next `count` partitions. @throws DevError */
  async produce(count: number): Promise<void> {
    const { topicId, partitions, batch } = this.#assignment;
    const partitionData = Array.from({ length: count }, () => {
      const sent = this.#sentBatches++;
      const offset = Math.floor(sent / partitions.length) * this.#batchRecords;
      const records = this.#spare.pop() ?? new Uint8Array(batch);
      const producer = { producerId: this.#producerId, producerEpoch: 0, baseSequence: sequenceAfter(0, offset) };
      assignProducer(records, producer, nativeChecksum);
      return { index: partitions[sent % partitions.length] ?? 0, records, offset: this.#firstOffset + offset };
    });
    const request = { acks: -1, timeoutMs: TIMEOUT_MS, topicData: [{ topicId, partitionData }] };
    const frame = await this.#peer.ask(produce, PRODUCE_VERSION, request);
    const [topic] = decodeResponse(produce, PRODUCE_VERSION, frame).responses;
    for (const { index, records, offset } of partitionData) {
      const outcome = topic?.partitionResponses.find((each) => each.index === index);
      if (outcome?.errorCode !== 0 || outcome.baseOffset !== offset)
        throw new DevError(`partition ${index} did not append a batch at offset ${offset}: ${JSON.stringify(outcome)}`);
      this.#spare.push(records);
    }
  }

  /** Reads at least the batches `from` to `to` of each partition. Yields the batches of each response. @throws DevError */
  async *read(from: number, to: number): AsyncGenerator<number> {
    const { topicId, batch } = this.#assignment;
    let partitions = this.#assignment.partitions.map((partition) => ({
      partition,
      fetchOffset: from * this.#batchRecords,
      partitionMaxBytes: FETCH_PARTITION_BYTES,
    }));
    while (partitions.length > 0) {
      const request = { maxWaitMs: FETCH_WAIT_MS, minBytes: 1, topics: [{ topicId, partitions }] };
      const frame = await this.#peer.ask(fetch, FETCH_VERSION, request);
      const [topic] = decodeResponse(fetch, FETCH_VERSION, frame).responses;
      let batches = 0;
      for (const position of partitions) {
        const outcome = topic?.partitions.find((each) => each.partitionIndex === position.partition);
        if (outcome?.errorCode !== 0)
          throw new DevError(`partition ${position.partition} was not read: error ${outcome?.errorCode}`);
        const received = Math.floor((outcome.records?.length ?? 0) / batch.length);
        position.fetchOffset += received * this.#batchRecords;
        batches += received;
      }
      yield batches;
      partitions = partitions.filter(({ fetchOffset }) => fetchOffset < to * this.#batchRecords);
    }
  }
}
