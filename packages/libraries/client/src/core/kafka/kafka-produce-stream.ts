import {
  errorCodeFromNumber,
  errorNumber,
  NO_ERROR,
  RequestError,
  type RpcCloseReason,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
} from '@moldau/base';
import { produce, type ResponseOf } from '@moldau/kafka-protocol';
import type { ProduceItem, ProduceResponse, ProduceResult } from '@moldau/proto';
import { BATCH_FRAMING_BYTES_MAX, type BoundedProduceRequest, emptyRequestBytes } from '../cluster/request-size.ts';
import { AskedTopics } from './calls/asked-topics.ts';
import type { ClusterFacts } from './calls/cluster-facts.ts';
import { inRequests, WAIT_SHARE } from './calls/kafka-call.ts';
import { KafkaConnection } from './connection/kafka-connection.ts';
import type { KafkaPorts } from './connection/kafka-ports.ts';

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
/** Smallest request whose size may be why a broker closes the connection. */
const SUSPECT_BYTES_MIN = 64 * 1024;

interface NamedItem extends ProduceItem {
  readonly topic: string;
}

/**
 * Sends batches to one broker over its own connection, because responses wait for replicas and delay all later ones.
 */
export class KafkaProduceStream implements RpcStream<BoundedProduceRequest> {
  readonly #facts: ClusterFacts;
  readonly #events: RpcStreamEvents<ProduceResponse>;
  readonly #connection: KafkaConnection;
  readonly #ports: KafkaPorts;
  readonly #clientId: string;
  #isConnected = false;
  #onConnected: (() => void) | undefined;
  #inFlight = 0;
  #emptyRequest: { readonly transactionalId: string; readonly bytes: number } | undefined;
  /** Size of the records in the largest request, and in the largest one that was answered. */
  #sentBytesMax = 0;
  #answeredBytesMax = 0;

  constructor(
    ports: KafkaPorts,
    of: { readonly address: string; readonly clientId: string; readonly facts: ClusterFacts },
    events: RpcStreamEvents<ProduceResponse>,
  ) {
    this.#ports = ports;
    this.#clientId = of.clientId;
    this.#facts = of.facts;
    this.#events = events;
    this.#connection = new KafkaConnection(ports, of.address, of.clientId, {
      onReady: () => this.#onReady(),
      onClose: (reason) => events.onClose(this.#withSizeHint(reason)),
    });
  }

  send({ items, requestBytesMax }: BoundedProduceRequest): boolean {
    const named: NamedItem[] = [];
    for (const item of items) {
      const topic = this.#facts.nameOf(item.topicId);
      if (topic !== undefined) named.push({ ...item, topic });
      else this.#reject([item], new RequestError('UNKNOWN_TOPIC_ID', 'the topic no longer exists'));
    }
    const transactionalId = items[0]?.transactionalId ?? '';
    if (this.#emptyRequest?.transactionalId !== transactionalId)
      this.#emptyRequest = { transactionalId, bytes: emptyRequestBytes({ clientId: this.#clientId, transactionalId }) };
    const limits = {
      recordBytesMax: this.#dividedBytes(named),
      framedBytesMax: requestBytesMax - this.#emptyRequest.bytes,
    };
    for (const request of inRequests(named, ({ topicId, partition }) => `${topicId} ${partition}`)) {
      for (const part of bySize(request, limits)) this.#send(part);
    }
    return this.ready();
  }

  ready(): boolean {
    return this.#inFlight < REQUESTS_IN_FLIGHT_MAX && this.#connection.ready();
  }

  whenConnected(run: () => void): void {
    if (this.#isConnected) run();
    else this.#onConnected = run;
  }

  #onReady(): void {
    if (!this.#isConnected) {
      this.#isConnected = true;
      this.#onConnected?.();
    }
    if (this.ready()) this.#events.onReady();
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
  #dividedBytes(items: readonly ProduceItem[]): number {
    return Math.max(recordBytesOf(items) / Math.max(REQUESTS_IN_FLIGHT_MAX - this.#inFlight, 1), DIVIDED_BYTES_MIN);
  }

  /** A broker that finds a request too large closes the connection, which looks like any other loss of it. */
  #withSizeHint(reason: RpcCloseReason): RpcCloseReason {
    const bytes = this.#sentBytesMax;
    if (reason.code !== 'broken' || bytes < SUSPECT_BYTES_MIN || bytes <= this.#answeredBytesMax) return reason;
    if (this.#connection.hasSessionEnded) return reason;
    const message = `${reason.message}; a request with ${bytes} bytes of records got no response. If this repeats, the broker may not accept that size: set the producer's requestBytesMax below its limit, and keep each record smaller`;
    this.#ports.warn('producer.large_request_unanswered', { address: this.#connection.address, reason: message });
    return { code: reason.code, message };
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
    // All items of a message belong to one producer.
    const request = { transactionalId: first.transactionalId || null, acks, timeoutMs, topicData };
    const isExplicit = first.transactionalId !== '' && this.#facts.transactionVersion < 2;
    const versionMax = isExplicit ? EXPLICIT_VERSION_MAX : asked.haveIds ? undefined : NAMED_VERSION_MAX;
    if (acks === 0) {
      this.#connection.tell(produce, () => request, { versionMax });
      return;
    }
    this.#inFlight++;
    const bytes = recordBytesOf(items);
    this.#sentBytesMax = Math.max(this.#sentBytesMax, bytes);
    // The sender checks the time.
    this.#connection
      .ask(produce, () => request, { timeoutMs: Infinity, versionMax })
      .then(
        (response) => {
          this.#answeredBytesMax = Math.max(this.#answeredBytesMax, bytes);
          this.#answered(asked, response);
        },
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
        const result: ProduceResult = {
          correlation: item.correlation,
          errorCode: each.errorCode,
          message: each.errorMessage ?? '',
          baseOffset: each.baseOffset,
          logStartOffset: each.logStartOffset,
          acknowledged: 'unspecified',
          jobIds: undefined,
          verdicts: undefined,
          queueFull: false,
          currentLeader: this.#facts.leaderOf(each.currentLeader, nodeEndpoints),
          recordErrors: each.recordErrors.map(({ batchIndex, batchIndexErrorMessage }) => ({
            index: batchIndex,
            message: batchIndexErrorMessage ?? '',
          })),
        };
        results.push(each.errorCode === NO_ERROR ? result : this.#explained(result));
      }
    }
    this.#events.onMessage({ results, throttleTimeMs: Math.max(throttleTimeMs, 0) }, NO_MEMORY);
    if (wasFull && this.ready()) this.#events.onReady();
  }

  /** Explains the rejections that come without a text, as all do before version 8. */
  #explained(result: ProduceResult): ProduceResult {
    if (result.message !== '') return result;
    const code = errorCodeFromNumber(result.errorCode);
    if (code === 'UNSUPPORTED_COMPRESSION_TYPE' || code === 'UNSUPPORTED_FOR_MESSAGE_FORMAT') {
      const advice =
        "set compression to 'gzip' or 'none'; if it is 'none' already, the broker may need idempotent: false";
      return { ...result, message: `the broker does not accept the format of the batch (${code}): ${advice}` };
    }
    if (code !== 'POLICY_VIOLATION') return result;
    // Event Hubs answers so when a throttle would outlast the request. Moldau's policies always give their reason.
    const message =
      'the broker answered POLICY_VIOLATION without a reason, which usually means too much traffic for its quota';
    this.#ports.warn('client.throttled', { address: this.#connection.address, request: produce.name, reason: message });
    return { ...result, errorCode: errorNumber('THROTTLING_QUOTA_EXCEEDED'), message };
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
      verdicts: undefined,
      queueFull: false,
    };
    const results = items.map(({ correlation }) => ({ ...result, correlation, acknowledged: 'unspecified' as const }));
    queueMicrotask(() => this.#events.onMessage({ results, throttleTimeMs: 0 }, NO_MEMORY));
  }
}

function recordBytesOf(items: readonly ProduceItem[]): number {
  return items.reduce((sum, { records }) => sum + records.length, 0);
}

/** Divides items into consecutive groups of at most these sizes, without and with framing. A larger item gets its own. */
function bySize<Item extends ProduceItem>(
  items: readonly Item[],
  { recordBytesMax, framedBytesMax }: { readonly recordBytesMax: number; readonly framedBytesMax: number },
): readonly (readonly Item[])[] {
  const groups: Item[][] = [];
  let bytes = Infinity;
  for (const item of items) {
    bytes += item.records.length;
    const framingBytes = ((groups.at(-1)?.length ?? 0) + 1) * BATCH_FRAMING_BYTES_MAX;
    if (bytes > recordBytesMax || bytes + framingBytes > framedBytesMax) {
      groups.push([]);
      bytes = item.records.length;
    }
    groups.at(-1)?.push(item);
  }
  return groups;
}

const NO_MEMORY = new Uint8Array(0);
