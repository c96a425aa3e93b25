import {
  errorNumber,
  RequestError,
  type RpcCloseReason,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
} from '@moldau/base';
import { produce, type ResponseOf } from '@moldau/kafka-protocol';
import type { ProduceItem, ProduceRequest, ProduceResponse, ProduceResult } from '@moldau/proto';
import { AskedTopics } from './asked-topics.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import { inRequests, WAIT_SHARE } from './kafka-call.ts';
import { KafkaConnection, type KafkaPorts } from './kafka-connection.ts';

/**
 * Maximum number of unanswered requests, as in Kafka's producer. The broker processes them one at a time, and records
 * that wait here meanwhile are sent in larger batches.
 */
const REQUESTS_IN_FLIGHT_MAX = 5;
/**
 * Smallest size to which a message is divided. The broker then appends the first records while the next ones are on
 * their way and the application creates new ones. Smaller requests would cost more than they gain.
 */
const DIVIDED_BYTES_MIN = 128 * 1024;
/** Last version with topic names. */
const NAMED_VERSION_MAX = 12;
/** Last version with which brokers do not add partitions to transactions. */
const EXPLICIT_VERSION_MAX = 11;

interface NamedItem extends ProduceItem {
  readonly topic: string;
}

/**
 * Sends batches to one broker over its own connection, because responses wait for replicas and delay all later ones.
 */
export class KafkaProduceStream implements RpcStream<ProduceRequest> {
  readonly #facts: ClusterFacts;
  readonly #events: RpcStreamEvents<ProduceResponse>;
  readonly #connection: KafkaConnection;
  #inFlight = 0;

  constructor(
    ports: KafkaPorts,
    of: { readonly address: string; readonly clientId: string; readonly facts: ClusterFacts },
    events: RpcStreamEvents<ProduceResponse>,
  ) {
    this.#facts = of.facts;
    this.#events = events;
    this.#connection = new KafkaConnection(ports, of.address, of.clientId, {
      onReady: () => this.ready() && events.onReady(),
      onClose: (reason) => events.onClose(reason),
    });
  }

  send({ items }: ProduceRequest): boolean {
    const named: NamedItem[] = [];
    for (const item of items) {
      const topic = this.#facts.nameOf(item.topicId);
      if (topic !== undefined) named.push({ ...item, topic });
      else this.#reject([item], new RequestError('UNKNOWN_TOPIC_ID', 'the topic no longer exists'));
    }
    const bytesMax = this.#requestBytesMax(named);
    for (const request of inRequests(named, ({ topicId, partition }) => `${topicId} ${partition}`)) {
      for (const part of bySize(request, bytesMax)) this.#send(part);
    }
    return this.ready();
  }

  ready(): boolean {
    return this.#inFlight < REQUESTS_IN_FLIGHT_MAX && this.#connection.ready();
  }

  pause(): void {
    this.#connection.pause();
  }

  resume(): void {
    this.#connection.resume();
  }

  close(reason?: RpcCloseReason): void {
    if (reason === undefined) this.#connection.end();
    else this.#connection.destroy(reason);
  }

  /**
   * Divides the items among the requests that may still be in flight. While a broker responds slowly, for example
   * because of its replicas, there are few of them, and requests stay large.
   */
  #requestBytesMax(items: readonly ProduceItem[]): number {
    const bytes = items.reduce((sum, { records }) => sum + records.length, 0);
    return Math.max(bytes / Math.max(REQUESTS_IN_FLIGHT_MAX - this.#inFlight, 1), DIVIDED_BYTES_MIN);
  }

  #send(items: readonly NamedItem[]): void {
    const [first] = items;
    if (first === undefined) return;
    const { acks } = first;
    // The broker must report its timeout before the sender closes the connection, which would affect all requests on it.
    const timeoutMs = Math.floor(first.timeoutMs * WAIT_SHARE);
    const asked = new AskedTopics(items);
    const topicData = asked.topics.map(({ name, topicId, items: batches }) => ({
      name,
      topicId,
      partitionData: batches.map(({ partition, records }) => ({ index: partition, records })),
    }));
    // All items of a stream belong to one producer.
    const request = { transactionalId: first.transactionalId || null, acks, timeoutMs, topicData };
    const isExplicit = first.transactionalId !== '' && this.#facts.transactionVersion < 2;
    const versionMax = isExplicit ? EXPLICIT_VERSION_MAX : asked.haveIds ? undefined : NAMED_VERSION_MAX;
    if (acks === 0) {
      this.#connection.tell(produce, () => request, { versionMax });
      return;
    }
    this.#inFlight++;
    // The sender checks the time.
    this.#connection
      .ask(produce, () => request, { timeoutMs: Infinity, versionMax })
      .then(
        (response) => this.#answered(asked, response),
        (error: unknown) => {
          this.#inFlight--;
          // The owner is informed separately when the connection ends.
          if (!(error instanceof RpcError)) this.#reject(items, error);
        },
      );
  }

  #answered(
    asked: AskedTopics<NamedItem>,
    { responses, nodeEndpoints, throttleTimeMs }: ResponseOf<typeof produce>,
  ): void {
    const wasFull = !this.ready();
    this.#inFlight--;
    const results: ProduceResult[] = [];
    for (const topic of responses) {
      for (const each of topic.partitionResponses) {
        const item = asked.find(topic, each.index);
        if (item === undefined) continue;
        results.push({
          correlation: item.correlation,
          errorCode: each.errorCode,
          message: each.errorMessage ?? '',
          baseOffset: each.baseOffset,
          logStartOffset: each.logStartOffset,
          acknowledged: 'unspecified',
          jobIds: undefined,
          currentLeader: this.#facts.leaderOf(each.currentLeader, nodeEndpoints),
          recordErrors: each.recordErrors.map(({ batchIndex, batchIndexErrorMessage }) => ({
            index: batchIndex,
            message: batchIndexErrorMessage ?? '',
          })),
        });
      }
    }
    this.#events.onMessage({ results, throttleTimeMs: Math.max(throttleTimeMs, 0) }, NO_MEMORY);
    if (wasFull && this.ready()) this.#events.onReady();
  }

  #reject(items: readonly ProduceItem[], error: unknown): void {
    const isRejection = error instanceof RequestError;
    const errorCode = errorNumber(isRejection ? error.code : 'UNKNOWN_SERVER_ERROR');
    const message = isRejection ? error.message : String(error);
    const result = {
      errorCode,
      message,
      baseOffset: -1,
      logStartOffset: -1,
      currentLeader: undefined,
      recordErrors: [],
      jobIds: undefined,
    };
    const results = items.map(({ correlation }) => ({ ...result, correlation, acknowledged: 'unspecified' as const }));
    queueMicrotask(() => this.#events.onMessage({ results, throttleTimeMs: 0 }, NO_MEMORY));
  }
}

/** Divides items into consecutive groups of at most this size. A larger item gets its own group. */
function bySize<Item extends ProduceItem>(items: readonly Item[], bytesMax: number): readonly (readonly Item[])[] {
  const groups: Item[][] = [];
  let bytes = Infinity;
  for (const item of items) {
    bytes += item.records.length;
    if (bytes > bytesMax) {
      groups.push([]);
      bytes = item.records.length;
    }
    groups.at(-1)?.push(item);
  }
  return groups;
}

const NO_MEMORY = new Uint8Array(0);
