import { type ErrorCode, errorNumber, type Offset, type TopicId, WorkQueues } from '@moldau/base';
import { produce, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import { isClosedSource } from '@moldau/metadata';
import {
  BATCH_HEADER_BYTES,
  BATCH_MAGIC,
  BATCH_PREFIX_BYTES,
  batchBytesAt,
  batchCodecAt,
  batchMagicAt,
} from '@moldau/records';
import type { Access } from '../../access/authorization/access.ts';
import type { ClientThrottle } from '../../access/quotas/client-throttle.ts';
import type { Partition, ProduceWait } from '../../partitions/partition.ts';
import {
  afterAppend,
  BATCH_OVERHEAD_BYTES,
  type ProduceOutcome,
  produce as produceBatches,
} from '../../requests/produce/produce.ts';
import { ACKS_NONE } from '../../requests/produce/produce-leader.ts';
import type { ProduceRejection } from '../../requests/produce/record-rules.ts';
import { type KafkaContext, LeaderHints, topicFor } from '../kafka-context.ts';
import { type KafkaCall, type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type ProduceRequest = RequestOf<typeof produce>;
type ProduceResponse = ResponseInput<typeof produce>;
type TopicData = ProduceRequest['topicData'][number];
type PartitionResult = ProduceResponse['responses'][number]['partitionResponses'][number];

const NO_RECORDS = new Uint8Array(0);
const ZSTD = 4;
const ZSTD_FROM_VERSION = 7;
const TIMEOUT_MS_MAX = 10 * 60_000;
const TOPIC_IDS_FROM_VERSION = 13;

export function produceHandler(context: KafkaContext): KafkaHandler {
  // Each connection has one throttle, so it stands for the connection.
  const ofConnections = new WeakMap<ClientThrottle, WorkQueues<Partition>>();
  const handler = kafkaHandler(produce, (request, call) => {
    call.throttle.charge('producer_byte_rate', call, call.requestBytes);
    const earlier = ofConnections.get(call.throttle) ?? new WorkQueues<Partition>();
    ofConnections.set(call.throttle, earlier);
    return new Producing(context, request, call, earlier).run();
  });
  return { ...handler, borrowsRequest: true };
}

/** One partition of the request, and its result. */
interface Slot {
  readonly index: number;
  readonly topicId: TopicId;
  result: PartitionResult | undefined;
}

interface PendingSlot extends ProduceWait {
  readonly slot: Slot;
  readonly appendTimeMs: number;
}

/** One request: appends all batches within one turn, then waits for replication. */
class Producing {
  readonly #context: KafkaContext;
  readonly #request: ProduceRequest;
  readonly #call: KafkaCall;
  readonly #earlier: WorkQueues<Partition>;
  readonly #access: Access;
  readonly #hints: LeaderHints;
  readonly #topics: { readonly topic: TopicData; readonly slots: Slot[] }[] = [];
  #waiting = 0;
  #refused: string | undefined;
  #done: ((response: ProduceResponse | undefined) => void) | undefined;

  constructor(context: KafkaContext, request: ProduceRequest, call: KafkaCall, earlier: WorkQueues<Partition>) {
    this.#context = context;
    this.#request = request;
    this.#call = call;
    this.#earlier = earlier;
    this.#access = context.authorizer.admit(call);
    this.#hints = new LeaderHints(context.requests, call.listener);
  }

  run(): Promise<ProduceResponse | undefined> | ProduceResponse | undefined {
    const usesIds = this.#call.apiVersion >= TOPIC_IDS_FROM_VERSION;
    for (const topic of this.#request.topicData) {
      const known = topicFor(
        this.#context.requests,
        this.#access,
        'produce',
        usesIds ? { topicId: topic.topicId } : topic,
      );
      const slots = topic.partitionData.map(({ index, records }) => {
        const slot: Slot = { index, topicId: 'code' in known ? topic.topicId : known.topicId, result: undefined };
        if ('code' in known) this.#reject(slot, known);
        // Copy the batch: the request is only borrowed, and the log keeps the batch for a while.
        // slice() would fill the copy with zeros first.
        else this.#produce(slot, new Uint8Array(withoutPadding(records ?? NO_RECORDS)));
        return slot;
      });
      this.#topics.push({ topic, slots });
    }
    this.#call.releaseRequest();
    if (this.#waiting === 0) return this.#answer();
    return new Promise((resolve) => {
      this.#done = resolve;
    });
  }

  produced(wait: ProduceWait, partition: Partition, error: ErrorCode | undefined): void {
    const { slot, appendTimeMs } = wait as PendingSlot;
    if (error === undefined) this.#succeed(slot, partition, wait.baseOffset, appendTimeMs);
    else {
      partition.counters.failedProduceRequests++;
      // As in Kafka, an offset says that the batch was appended. That of an old duplicate is forgotten.
      this.#reject(slot, afterAppend(error), Math.max(wait.baseOffset, 0));
    }
    this.#ended();
  }

  /** One partition has its result; the last one completes the request. */
  #ended(): void {
    this.#waiting--;
    if (this.#waiting === 0) this.#done?.(this.#answer());
  }

  #produce(slot: Slot, records: Uint8Array): void {
    const rejection = this.#rejection(records);
    if (rejection !== undefined) {
      this.#reject(slot, rejection);
      return;
    }
    const { acks, timeoutMs } = this.#request;
    const ask = {
      topicId: slot.topicId,
      partition: slot.index,
      leaderEpoch: -1,
      acks,
      timeoutMs: Math.max(0, Math.min(timeoutMs, TIMEOUT_MS_MAX)),
      records,
      earlier: this.#earlier,
      clientId: this.#call.clientId,
      transactionalId: this.#request.transactionalId ?? '',
      produceVersion: this.#call.apiVersion,
    };
    const outcome = produceBatches(this.#context.requests, this.#access, ask);
    if (outcome instanceof Promise) {
      // The request no longer counts as in flight, but its batch still waits.
      this.#call.hold(records.length);
      this.#takeLater(slot, outcome).catch(this.#context.requests.stopProcess);
    } else this.#take(slot, outcome);
  }

  async #takeLater(slot: Slot, outcome: Promise<ProduceOutcome>): Promise<void> {
    this.#waiting++;
    this.#take(slot, await outcome);
    this.#ended();
  }

  /** Rejects batches that the Kafka API does not accept for any topic. */
  #rejection(records: Uint8Array): Pick<ProduceRejection, 'code' | 'message'> | undefined {
    const magic = batchMagicAt(records) ?? BATCH_MAGIC;
    if (magic !== BATCH_MAGIC) {
      const message = `message format ${magic} is not supported: send record batches (format ${BATCH_MAGIC})`;
      return { code: 'INVALID_RECORD', message };
    }
    if (this.#call.apiVersion < ZSTD_FROM_VERSION && batchCodecAt(records) === ZSTD) {
      const message = `zstd requires Produce version ${ZSTD_FROM_VERSION} or higher`;
      return { code: 'UNSUPPORTED_COMPRESSION_TYPE', message };
    }
    if (!isOneBatch(records))
      return { code: 'INVALID_RECORD', message: 'a request must hold exactly one whole record batch per partition' };
    return undefined;
  }

  #take(slot: Slot, outcome: ProduceOutcome): void {
    if (outcome.kind === 'rejected') {
      const waits = outcome.code === 'POLICY_VIOLATION' && this.#waitsForFailover(slot);
      this.#reject(slot, waits ? { ...outcome, code: 'LEADER_NOT_AVAILABLE' } : outcome);
      return;
    }
    const { partition, baseOffset, appendTimeMs } = outcome;
    if (outcome.kind === 'done') {
      this.#succeed(slot, partition, baseOffset, appendTimeMs);
      return;
    }
    const { requiredOffset, deadlineMs } = outcome;
    const pending: PendingSlot = { requiredOffset, deadlineMs, baseOffset, answerTo: this, slot, appendTimeMs };
    this.#waiting++;
    this.#call.hold(BATCH_OVERHEAD_BYTES);
    partition.awaitReplication(pending);
  }

  /**
   * Whether the topic is a source that a planned failover has closed, and the producer should keep its records until it
   * reaches the target. A transactional producer must abort instead, because the failover waits for its transaction.
   */
  #waitsForFailover({ topicId }: Slot): boolean {
    const image = this.#context.requests.image();
    const topic = image.topics.get(topicId);
    return !this.#request.transactionalId && topic !== undefined && isClosedSource(image, topic.name);
  }

  #succeed(slot: Slot, partition: Partition, baseOffset: Offset, logAppendTimeMs: number): void {
    const logStartOffset = partition.history.startOffset ?? -1;
    slot.result = { index: slot.index, errorCode: 0, baseOffset, logAppendTimeMs, logStartOffset };
  }

  #reject(slot: Slot, { code, message, recordErrors = [] }: Omit<ProduceRejection, 'kind'>, baseOffset = -1): void {
    this.#refused ??= message;
    const leader = this.#hints.leaderOf(code, { topicId: slot.topicId, partition: slot.index });
    slot.result = {
      index: slot.index,
      errorCode: errorNumber(code),
      baseOffset,
      errorMessage: message,
      recordErrors: recordErrors.map((error) => ({ batchIndex: error.index, batchIndexErrorMessage: error.message })),
      ...(leader && { currentLeader: leader }),
    };
  }

  #answer(): ProduceResponse | undefined {
    if (this.#request.acks === ACKS_NONE) {
      // Only a closed connection makes such a producer look up the leader again.
      if (this.#refused !== undefined) this.#call.disconnect(`produce request with acks=0 failed: ${this.#refused}`);
      return undefined;
    }
    return {
      responses: this.#topics.map(({ topic: { name, topicId }, slots }) => ({
        name,
        topicId,
        partitionResponses: slots.flatMap(({ result }) => result ?? []),
      })),
      nodeEndpoints: this.#hints.nodeEndpoints,
    };
  }
}

/**
 * Judges by the length in the first header. Kafka accepts only one batch from version 3 on, which keeps the definition
 * of a duplicate simple. A length that no batch can have is left to the check of the header.
 */
function isOneBatch(records: Uint8Array): boolean {
  if (records.length < BATCH_PREFIX_BYTES) return false;
  const firstBytes = batchBytesAt(records);
  return firstBytes < BATCH_HEADER_BYTES || firstBytes === records.length;
}

/** Kafka ignores bytes after the batch. Here they must be too few for another batch, which would be lost silently. */
function withoutPadding(records: Uint8Array): Uint8Array {
  const firstBytes = batchBytesAt(records);
  const isPadded = firstBytes >= BATCH_HEADER_BYTES && records.length - firstBytes < BATCH_HEADER_BYTES;
  return isPadded ? records.subarray(0, firstBytes) : records;
}
