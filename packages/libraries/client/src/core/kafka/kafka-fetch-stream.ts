import {
  errorNumber,
  MalformedBytesError,
  NO_ERROR,
  RequestError,
  type RpcCloseReason,
  RpcError,
  type RpcStream,
  type RpcStreamEvents,
  type Timer,
} from '@moldau/base';
import { fetch, type ResponseOf } from '@moldau/kafka-protocol';
import type { FetchPush, FetchRequest, FetchResponse, FetchSubscribe } from '@moldau/proto';
import { batchBytesAt, batchEndOffset, parseBatchHeader, wholeBatchesBytes } from '@moldau/records';
import { AskedTopics } from './calls/asked-topics.ts';
import type { ClusterFacts } from './calls/cluster-facts.ts';
import { READ_COMMITTED } from './calls/offset-calls.ts';
import { KafkaConnection } from './connection/kafka-connection.ts';
import type { KafkaPorts } from './connection/kafka-ports.ts';

/** Maximum time that a broker waits for records. */
const WAIT_MS = 500;
/**
 * Maximum wait of a request that omits a partition without room. The request waits no longer than the partition has
 * been full. Otherwise an application that processes its records quickly would have to wait for the response.
 */
const WAIT_MS_WHEN_FULL = 50;
const RESPONSE_BYTES_MAX = 16 * 1024 * 1024;
/**
 * Intended size of a response. Records of small responses are still in the processor's cache when they are read: with
 * 16 MiB a record takes 1.5 times as much processor time. The size grows up to the limit while the application waits for
 * responses that take long, for example over a long distance or from a busy broker.
 */
const RESPONSE_BYTES_MIN = 1024 * 1024;
const RESPONSE_MS_LONG = 5;
/**
 * Size up to which records are delivered before the next request is sent. Delivering them takes about as long as
 * sending it.
 */
const FEW_RECORDS_BYTES_MAX = 16 * 1024;
/**
 * Minimum for one partition. A larger batch is returned only as the first one of a response, so this must be enough for
 * usual batches.
 */
const PARTITION_BYTES_MIN = 256 * 1024;
/**
 * Delivered batches free room one at a time, and each request costs a round trip. So a request for less room than this
 * is sent only after the wait.
 */
const ROOM_BYTES_MIN = 1024 * 1024;
const ROOM_WAIT_MS = 5;
/** Time after the broker's own wait within which it must answer. */
const RESPONSE_TIMEOUT_MS = 30_000;
/** Last version with topic names, and first version that reports diverging logs. */
const NAMED_VERSION_MAX = 12;
const DIVERGENCE_VERSION_MIN = 12;

type PartitionData = ResponseOf<typeof fetch>['responses'][number]['partitions'][number];

interface Subscription {
  readonly subscription: number;
  readonly topicId: string;
  readonly topic: string;
  readonly partition: number;
  readonly leaderEpoch: number;
  /** The same for all subscriptions of a consumer. */
  readonly readCommitted: boolean;
  readonly rack: string;
  readonly keepsTombstones: boolean;
  offset: number;
  lastFetchedEpoch: number;
  creditBytes: number;
  /** Credit while no received records are undelivered. */
  shareBytes: number;
  /** Time at which the partition ran out of room. */
  fullSinceMs: number;
}

/**
 * Subscriptions of one consumer at one broker, with their own connection. Kafka does not push records, so this class
 * sends fetch requests continuously, one at a time. The broker waits with its response until there are records.
 */
export class KafkaFetchStream implements RpcStream<FetchRequest> {
  readonly #ports: KafkaPorts;
  readonly #facts: ClusterFacts;
  readonly #events: RpcStreamEvents<FetchResponse>;
  readonly #connection: KafkaConnection;
  /**
   * In the order of the request. Partitions that got records move to the end, because a response is filled from the
   * start.
   */
  readonly #subscriptions = new Map<number, Subscription>();
  #isAsking = false;
  #hasWarnedOfEpochs = false;
  #responseBytes = RESPONSE_BYTES_MIN;
  /** Number of partitions with records in the last response that had any. They share the size of the next one. */
  #busyCount = 1;
  #roomTimer: Timer | undefined;

  constructor(
    ports: KafkaPorts,
    of: { readonly address: string; readonly clientId: string; readonly facts: ClusterFacts },
    events: RpcStreamEvents<FetchResponse>,
  ) {
    this.#ports = ports;
    this.#facts = of.facts;
    this.#events = events;
    this.#connection = new KafkaConnection(ports, of.address, of.clientId, {
      onReady: () => events.onReady(),
      onClose: (reason) => events.onClose(reason),
    });
  }

  send({ subscribe, unsubscribe, credit }: FetchRequest): boolean {
    for (const each of subscribe) this.#subscribe(each);
    for (const number of unsubscribe) this.#subscriptions.delete(number);
    for (const { subscription, creditBytes } of credit) {
      const found = this.#subscriptions.get(subscription);
      if (found === undefined) continue;
      found.creditBytes += creditBytes;
      found.shareBytes = Math.max(found.shareBytes, found.creditBytes);
    }
    this.#askSoon();
    return true;
  }

  ready(): boolean {
    return !this.#connection.isClosed;
  }

  pause(): void {
    this.#connection.pause();
  }

  resume(): void {
    this.#connection.resume();
  }

  close(reason: RpcCloseReason = { code: 'ended', message: 'closed' }): void {
    this.#subscriptions.clear();
    this.#roomTimer?.cancel();
    this.#connection.destroy(reason);
  }

  #subscribe({ subscription, topicId, partition, creditBytes, ...wanted }: FetchSubscribe) {
    const topic = this.#facts.nameOf(topicId);
    if (topic === undefined) {
      const rejection = { ...NOTHING, subscription, errorCode: errorNumber('UNKNOWN_TOPIC_ID') };
      queueMicrotask(() => this.#push([rejection]));
      return;
    }
    this.#subscriptions.set(subscription, {
      ...wanted,
      subscription,
      topicId,
      topic,
      partition,
      creditBytes,
      shareBytes: creditBytes,
      fullSinceMs: 0,
    });
  }

  #askSoon(): void {
    if (this.#isAsking) return;
    let roomBytes = 0;
    for (const { creditBytes } of this.#subscriptions.values()) roomBytes += Math.max(creditBytes, 0);
    if (roomBytes >= ROOM_BYTES_MIN && this.#fullMs >= ROOM_WAIT_MS) this.#ask();
    else if (roomBytes > 0) this.#roomTimer ??= this.#ports.timers.after(ROOM_WAIT_MS, () => this.#ask());
  }

  /** Whether the application has all received records, so that it waits for the next response. */
  get #isAllDelivered(): boolean {
    for (const { creditBytes, shareBytes } of this.#subscriptions.values()) if (creditBytes < shareBytes) return false;
    return true;
  }

  /** Time since the last partition ran out of room; Infinity while all have room. */
  get #fullMs(): number {
    let sinceMs = -Infinity;
    for (const { creditBytes, fullSinceMs } of this.#subscriptions.values()) {
      if (creditBytes <= 0) sinceMs = Math.max(sinceMs, fullSinceMs);
    }
    return this.#ports.clock.nowMs() - sinceMs;
  }

  #ask(): void {
    this.#roomTimer?.cancel();
    this.#roomTimer = undefined;
    if (this.#isAsking || this.#connection.isClosed) return;
    const open = [...this.#subscriptions.values()].filter(({ creditBytes }) => creditBytes > 0);
    if (open.length === 0) return;
    this.#isAsking = true;
    const isAll = open.length === this.#subscriptions.size;
    const maxWaitMs = isAll ? WAIT_MS : Math.ceil(Math.min(Math.max(this.#fullMs, ROOM_WAIT_MS), WAIT_MS_WHEN_FULL));
    const partitionBytes = Math.max(Math.floor(this.#responseBytes / this.#busyCount), PARTITION_BYTES_MIN);
    // A throttle is no reason for larger responses.
    const askedMs = this.#ports.clock.nowMs() + this.#connection.throttledMs;
    const asked = new AskedTopics(open);
    const request = (version: number) => ({
      maxWaitMs,
      minBytes: 1,
      maxBytes: RESPONSE_BYTES_MAX,
      isolationLevel: open.some(({ readCommitted }) => readCommitted) ? READ_COMMITTED : 0,
      // A request has one rack. While one partition must be read from the leader, the others stay there too.
      rackId: open.every(({ rack }) => rack !== '') ? (open[0]?.rack ?? '') : '',
      keepsTombstones: open.some(({ keepsTombstones }) => keepsTombstones),
      topics: asked.topics.map(({ name, topicId, items }) => ({
        topic: name,
        topicId,
        partitions: items.map(({ partition, offset, leaderEpoch, lastFetchedEpoch, creditBytes }) => ({
          partition,
          currentLeaderEpoch: leaderEpoch,
          fetchOffset: offset,
          lastFetchedEpoch: this.#checkedEpoch(lastFetchedEpoch, version),
          partitionMaxBytes: Math.min(creditBytes, partitionBytes),
        })),
      })),
    });
    const options = {
      timeoutMs: this.#connection.throttledMs + maxWaitMs + RESPONSE_TIMEOUT_MS,
      versionMax: asked.haveIds ? undefined : NAMED_VERSION_MAX,
    };
    this.#connection.ask(fetch, request, options).then(
      (response) => this.#answered(asked, response, this.#ports.clock.nowMs() - askedMs),
      (error: unknown) => this.#failed(error),
    );
  }

  /** Returns the epoch for a request of this version. */
  #checkedEpoch(epoch: number, version: number): number {
    if (version >= DIVERGENCE_VERSION_MIN) return epoch;
    if (epoch >= 0 && !this.#hasWarnedOfEpochs) {
      this.#hasWarnedOfEpochs = true;
      const reason = `the broker has Fetch version ${version}, and leader epochs need ${DIVERGENCE_VERSION_MIN} (Kafka 2.8): after a loss of records, new ones may be skipped`;
      this.#ports.logger.warn('consumer.truncation_unchecked', { reason });
    }
    return -1;
  }

  #answered(asked: AskedTopics<Subscription>, response: ResponseOf<typeof fetch>, elapsedMs: number): void {
    this.#isAsking = false;
    const isWaitedFor = this.#isAllDelivered;
    if (response.errorCode !== NO_ERROR) {
      this.close({ code: 'broken', message: `the broker rejected the fetch request: error ${response.errorCode}` });
      return;
    }
    const pushes: FetchPush[] = [];
    let bytes = 0;
    let busyCount = 0;
    for (const { topic, topicId, partitions } of response.responses) {
      for (const data of partitions) {
        const each = asked.find({ topicId, name: topic }, data.partitionIndex);
        // The subscription may have ended since the request.
        if (each === undefined || this.#subscriptions.get(each.subscription) !== each) continue;
        const push = this.#pushOf(each, data, response);
        if (push !== undefined) pushes.push(push);
        const recordBytes = data.records?.length ?? 0;
        bytes += recordBytes;
        if (recordBytes > 0) busyCount++;
      }
    }
    if (busyCount > 0) this.#busyCount = busyCount;
    if (!isWaitedFor) this.#responseBytes = Math.max(this.#responseBytes / 2, RESPONSE_BYTES_MIN);
    else if (elapsedMs >= RESPONSE_MS_LONG && bytes >= this.#responseBytes / 2)
      this.#responseBytes = Math.min(this.#responseBytes * 2, RESPONSE_BYTES_MAX);
    // The next response is on its way while many records are processed. A few records do not wait for the request.
    if (bytes > FEW_RECORDS_BYTES_MAX) this.#askSoon();
    else this.#ports.timers.endOfTurn(() => this.#askSoon());
    if (pushes.length > 0) this.#push(pushes);
  }

  #pushOf(each: Subscription, data: PartitionData, response: ResponseOf<typeof fetch>): FetchPush | undefined {
    const { subscription } = each;
    const { errorCode, divergingEpoch, lastStableOffset, logStartOffset } = data;
    const isDiverging = divergingEpoch.endOffset >= 0;
    const highWatermark = lastStableOffset >= 0 ? lastStableOffset : data.highWatermark;
    const purge = data.purge.purgeOffset < 0 ? undefined : data.purge;
    const push = { ...NOTHING, subscription, errorCode, highWatermark, logStartOffset, purge };
    if (errorCode !== NO_ERROR || isDiverging) {
      this.#subscriptions.delete(subscription);
      const currentLeader = this.#facts.leaderOf(data.currentLeader, response.nodeEndpoints);
      return { ...push, currentLeader, diverging: isDiverging ? divergingEpoch : undefined };
    }
    if (data.preferredReadReplica >= 0) {
      this.#subscriptions.delete(subscription);
      const brokerId = data.preferredReadReplica;
      return { ...push, readReplica: { brokerId, grpcAddress: this.#facts.addressOf(brokerId) ?? '' } };
    }
    const all = data.records ?? NO_BYTES;
    // The size limit may truncate the last batch.
    const records = all.subarray(0, wholeBatchesBytes(all));
    if (records.length === 0) return push;
    this.#subscriptions.delete(subscription);
    this.#subscriptions.set(subscription, each);
    each.creditBytes -= records.length;
    if (each.creditBytes <= 0) each.fullSinceMs = this.#ports.clock.nowMs();
    try {
      const last = lastBatch(records);
      each.offset = Math.max(each.offset, batchEndOffset(last));
      each.lastFetchedEpoch = last.leaderEpoch;
      return { ...push, records, abortedTransactions: data.abortedTransactions ?? [] };
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      // The reader reports the error and decides how to continue.
      return { ...push, records };
    }
  }

  #push(pushes: readonly FetchPush[]): void {
    this.#events.onMessage({ pushes }, NO_BYTES);
  }

  #failed(error: unknown): void {
    this.#isAsking = false;
    if (this.#connection.isClosed) return;
    const code = error instanceof RequestError && error.code === 'UNSUPPORTED_VERSION' ? 'unimplemented' : 'broken';
    this.close(error instanceof RpcError ? error : { code, message: String(error) });
  }
}

const NO_BYTES = new Uint8Array(0);

const NOTHING: Omit<FetchPush, 'subscription'> = {
  purge: undefined,
  errorCode: NO_ERROR,
  message: '',
  highWatermark: -1,
  logStartOffset: -1,
  records: NO_BYTES,
  currentLeader: undefined,
  diverging: undefined,
  lastStableOffset: -1,
  abortedTransactions: [],
  readReplica: undefined,
};

/** @throws MalformedBytesError */
function lastBatch(records: Uint8Array): ReturnType<typeof parseBatchHeader> {
  let position = 0;
  for (let next = 0; next < records.length; next += batchBytesAt(records, next)) position = next;
  return parseBatchHeader(records, position);
}
