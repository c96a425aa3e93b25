import {
  concatBytes,
  errorNumber,
  type RpcContext,
  type RpcHandler,
  type RpcStream,
  type RpcStreamEvents,
  streamHandler,
} from '@moldau/base';
import type { ReadResult } from '@moldau/log';
import {
  ApiService,
  FetchPush,
  type FetchRequest,
  type FetchResponse,
  type FetchSubscribe,
  type Purge,
} from '@moldau/proto';
import type { Access } from '../access/authorization/access.ts';
import type { QuotaClient } from '../access/quotas/client-limit.ts';
import type { ClientQuotaManager } from '../access/quotas/client-quota-manager.ts';
import type { ClientThrottle } from '../access/quotas/client-throttle.ts';
import { ConsumerReads } from '../partitions/consumer-reads.ts';
import { HistoryUnavailable } from '../partitions/history.ts';
import { LogCursor } from '../partitions/log-cursor.ts';
import type { Partition, PartitionReader, ReadFrom } from '../partitions/partition.ts';
import { leaderInstead } from '../requests/leadership.ts';
import { type FetchRejection, interruption, readableEnd, readFault, startFetch } from '../requests/reading/fetch.ts';
import { ReadReplicas } from '../requests/reading/read-replicas.ts';
import { ITEMS_PER_MESSAGE_MAX, type RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';
import type { TurnTask } from '../turn.ts';

const PUSH_BYTES_MAX = 1024 * 1024;
const SUBSCRIPTIONS_MAX = 10_000;
/**
 * Number of waiting ends of subscriptions above which no more requests are read: the consumer does not read its
 * messages.
 */
const ENDS_WAITING_MAX = 1000;
/** Maximum number of ends in one message. It limits the message in addition to the limit in bytes. */
const ENDS_PER_MESSAGE_MAX = 10_000;
/** Maximum credit of a subscription. */
const CREDIT_BYTES_MAX = 256 * 1024 * 1024;
/** Maximum length of a consumer's rack, the same as for a broker. */
const RACK_LENGTH_MAX = 255;

export function fetchHandler(services: Services): RpcHandler {
  return streamHandler(ApiService.fetch, (stream, call) => new FetchStream(services, stream, call));
}

type Ended = Omit<FetchRejection, 'kind'>;

/** A consumer that names its rack can be sent to a follower, and knows what to do when the follower rejects. */
function readFrom({ rack }: Pick<FetchSubscribe, 'rack'>): ReadFrom {
  return rack === '' ? 'leader' : 'any replica';
}

/** A consumer's subscription to one partition. Committed records are pushed as far as the credit allows. */
class FetchSubscription implements PartitionReader {
  readonly number: number;
  readonly partition: Partition;
  readonly cursor: LogCursor;
  readonly isCommittedOnly: boolean;
  readonly rack: string;
  creditBytes: number;
  /** The client waits for a first push, also for one without records. */
  awaitsPush: boolean;
  readonly #stream: FetchStream;
  readonly #keepsTombstones: boolean;
  /** The clean offset before the first read. A later one would not hold for records that were read ahead. */
  readonly #cleanOffset: number;

  constructor(stream: FetchStream, request: FetchSubscribe, partition: Partition) {
    this.#stream = stream;
    this.number = request.subscription;
    this.partition = partition;
    this.rack = request.rack;
    this.creditBytes = request.creditBytes;
    this.awaitsPush = request.confirm;
    const on = { read: () => stream.dirty(this), fault: (error: unknown) => stream.faulted(this, error) };
    this.isCommittedOnly = request.readCommitted;
    this.cursor = new LogCursor(partition.history, request.offset, on, { withAborted: request.readCommitted });
    this.#keepsTombstones = request.keepsTombstones;
    this.#cleanOffset = partition.history.purge.cleanOffset;
    partition.addConsumer(this);
  }

  get purge(): Purge {
    const { purge } = this.partition.history;
    return { ...purge, cleanOffset: Math.min(purge.cleanOffset, this.#cleanOffset) };
  }

  get needsTombstonesFrom(): number {
    return this.#keepsTombstones ? this.cursor.position : Infinity;
  }

  moved(): void {
    this.#stream.dirty(this);
  }

  leadershipEnded(): void {
    this.#stream.lostLeader(this);
  }

  close(): void {
    this.cursor.close();
    this.partition.removeConsumer(this);
  }
}

/**
 * The stream of one consumer. Credit and flow control limit slow consumers, and nothing waits for them. While the client
 * is over its quota, no records are sent.
 */
class FetchStream implements RpcStreamEvents<FetchRequest>, TurnTask {
  queued = false;
  readonly #context: RequestContext;
  readonly #access: Access;
  readonly #stream: RpcStream<FetchResponse>;
  readonly #client: QuotaClient;
  readonly #quotas: ClientQuotaManager;
  readonly #throttle: ClientThrottle;
  readonly #subscriptions = new Map<number, FetchSubscription>();
  readonly #dirty = new Set<FetchSubscription>();
  readonly #reads: ConsumerReads<FetchSubscription>;
  /** Reads in the message of the current turn. */
  readonly #taken: ReadResult[] = [];
  #ends: FetchPush[] = [];
  #isPaused = false;
  #closed = false;

  constructor({ requests, quotas, authorizer }: Services, stream: RpcStream<FetchResponse>, call: RpcContext) {
    this.#access = authorizer.admitStream(call);
    this.#context = requests;
    this.#stream = stream;
    this.#client = call;
    this.#quotas = quotas;
    this.#throttle = quotas.open(() => requests.turn.send(this));
    this.#throttle.inherit('consumer_byte_rate', call);
    this.#reads = new ConsumerReads(requests, (subscription) => this.dirty(subscription));
  }

  onMessage(request: FetchRequest): void {
    if (request.subscribe.length > ITEMS_PER_MESSAGE_MAX) {
      this.#stream.close({
        code: 'failed',
        message: `subscribe to at most ${ITEMS_PER_MESSAGE_MAX} partitions at once`,
      });
      return;
    }
    for (const number of request.unsubscribe) this.#end(number);
    for (const subscribe of request.subscribe) {
      const ended = this.#subscribe(subscribe);
      if (ended !== undefined) this.#sendEnd(subscribe, ended);
    }
    for (const { subscription: number, creditBytes } of request.credit) {
      const subscription = this.#subscriptions.get(number);
      if (subscription === undefined) continue;
      subscription.creditBytes = Math.min(subscription.creditBytes + creditBytes, CREDIT_BYTES_MAX);
      this.dirty(subscription);
    }
    if (this.#isPaused || this.#ends.length <= ENDS_WAITING_MAX) return;
    this.#isPaused = true;
    this.#stream.pause();
  }

  onReady(): void {
    this.#context.turn.send(this);
  }

  onClose(): void {
    this.#closed = true;
    this.#throttle.close();
    for (const subscription of this.#subscriptions.values()) subscription.close();
    this.#subscriptions.clear();
    this.#reads.close();
    this.#dirty.clear();
  }

  dirty(subscription: FetchSubscription): void {
    this.#dirty.add(subscription);
    this.#context.turn.send(this);
  }

  lostLeader(subscription: FetchSubscription): void {
    const { topicId, partition } = subscription.partition;
    const message = 'the leader has changed; subscribe at the new leader';
    this.#endWith(subscription, { code: 'NOT_LEADER_OR_FOLLOWER', message });
    this.#context.logger.debug('subscription of a consumer ended with the leadership', { topicId, partition });
  }

  faulted(subscription: FetchSubscription, error: unknown): void {
    const { partition } = subscription;
    if (error instanceof HistoryUnavailable && partition.leader !== undefined)
      this.#reads.hold(subscription, partition);
    else this.#endWith(subscription, readFault(this.#context, partition, error));
  }

  runTurn(): void {
    if (this.#closed) return;
    const isReady = this.#stream.ready();
    if (isReady && !this.#throttle.isPaused) this.#reads.resume();
    else this.#reads.stall();
    if (!isReady) return;
    const pushes = this.#ends.splice(0, ENDS_PER_MESSAGE_MAX);
    if (!this.#throttle.isPaused) this.#throttle.timed(this.#client, () => this.#takeDirty(pushes));
    if (pushes.length > 0) this.#stream.send({ pushes });
    // The message contains a copy.
    for (const read of this.#taken.splice(0)) read.release();
    if (this.#isPaused && this.#ends.length <= ENDS_WAITING_MAX) {
      this.#isPaused = false;
      this.#stream.resume();
    }
    const hasMore = this.#dirty.size > 0 && !this.#throttle.isPaused;
    if (hasMore || this.#ends.length > 0) this.#context.turn.send(this);
  }

  /** Takes the next records of the subscriptions that may have some, up to the size of a message. */
  #takeDirty(pushes: FetchPush[]): void {
    const bytesMax = Math.min(PUSH_BYTES_MAX, this.#quotas.responseBytesMax(this.#client));
    let bytes = 0;
    for (const subscription of [...this.#dirty]) {
      if (bytes >= bytesMax) break;
      this.#dirty.delete(subscription);
      // A disk read that starts now belongs to a later message.
      const room = subscription.cursor.needsDisk ? bytesMax : bytesMax - bytes;
      if (subscription.creditBytes > 0)
        bytes += this.#take(subscription, Math.min(room, subscription.creditBytes), pushes);
    }
    if (bytes > 0) this.#throttle.charge('consumer_byte_rate', this.#client, bytes);
  }

  #subscribe(request: FetchSubscribe): Ended | undefined {
    const { subscription: number } = request;
    if (request.rack.length > RACK_LENGTH_MAX) {
      return { code: 'INVALID_REQUEST', message: `a rack has at most ${RACK_LENGTH_MAX} characters` };
    }
    const start = startFetch(this.#context, this.#access, { ...request, from: readFrom(request) });
    if (start.kind === 'rejected') return start;
    if (this.#subscriptions.has(number) || this.#subscriptions.size >= SUBSCRIPTIONS_MAX) {
      start.partition.counters.failedFetchRequests++;
      return {
        code: 'INVALID_REQUEST',
        message: 'use each subscription number once per stream, for at most 10,000 subscriptions',
      };
    }
    start.partition.counters.fetchRequests++;
    const subscription = new FetchSubscription(this, request, start.partition);
    this.#subscriptions.set(number, subscription);
    this.dirty(subscription);
    return undefined;
  }

  /** @returns bytes pushed */
  #take(subscription: FetchSubscription, bytesMax: number, pushes: FetchPush[]): number {
    const { cursor, partition, isCommittedOnly } = subscription;
    if (!partition.servesReads(readFrom(subscription))) {
      if (partition.leader === undefined) {
        const message = 'this follower is no longer in sync; subscribe at the leader';
        this.#endWith(subscription, { code: 'NOT_LEADER_OR_FOLLOWER', message });
        return 0;
      }
      // This broker may no longer lead. Nothing is sent until this is known, and the finished read is given up.
      this.#reads.end(subscription);
      partition.holdConsumers();
      return 0;
    }
    const ended = interruption(this.#access, partition, cursor.position);
    if (ended !== undefined) {
      this.#endWith(subscription, ended);
      return 0;
    }
    if (subscription.rack !== '' && this.#redirect(subscription)) return 0;
    const end = readableEnd(partition, isCommittedOnly);
    if (subscription.awaitsPush) {
      subscription.awaitsPush = false;
      const ends = { highWatermark: partition.highWatermark, ...(isCommittedOnly && { lastStableOffset: end }) };
      const logStartOffset = partition.history.startOffset ?? -1;
      pushes.push(
        FetchPush.create({
          subscription: subscription.number,
          logStartOffset,
          purge: subscription.purge,
          ...ends,
        }),
      );
    }
    const from = cursor.position;
    const read = this.#reads.take(subscription, partition, end, bytesMax);
    if (read === undefined || read === 'later' || read === 'held') return 0;
    this.#taken.push(read);
    subscription.creditBytes -= read.bytes;
    partition.counters.bytesOut += read.bytes;
    partition.counters.offsetsOut += read.nextOffset - from;
    const abortedTransactions = read.aborted ?? [];
    // One push has all records that the aborted transactions belong to.
    const parts = abortedTransactions.length > 0 ? [concatBytes(read.parts)] : read.parts;
    for (const records of parts) {
      pushes.push(
        FetchPush.create({
          subscription: subscription.number,
          highWatermark: partition.highWatermark,
          logStartOffset: partition.history.startOffset ?? -1,
          records,
          purge: subscription.purge,
          ...(isCommittedOnly && { lastStableOffset: end, abortedTransactions }),
        }),
      );
    }
    if (cursor.position < end) this.#dirty.add(subscription);
    return read.bytes;
  }

  /**
   * Sends the consumer to a follower in its rack, if there is one. Asked before each push, because a subscription lasts
   * and such a follower may join the ISR at any time.
   */
  #redirect({ number, partition, rack, cursor }: FetchSubscription): boolean {
    const brokerId = new ReadReplicas(this.#context, rack).choose(partition, cursor.position);
    if (brokerId === undefined) return false;
    const grpcAddress = this.#context.image().brokers.get(brokerId)?.grpcAddress ?? '';
    this.#end(number);
    this.#ends.push(FetchPush.create({ subscription: number, readReplica: { brokerId, grpcAddress } }));
    return true;
  }

  #endWith(subscription: FetchSubscription, ended: Ended): void {
    if (!this.#end(subscription.number)) return;
    const { topicId, partition } = subscription.partition;
    this.#sendEnd({ subscription: subscription.number, topicId, partition }, ended);
  }

  #sendEnd(of: Pick<FetchSubscribe, 'subscription' | 'topicId' | 'partition'>, ended: Ended): void {
    this.#ends.push(
      FetchPush.create({
        subscription: of.subscription,
        errorCode: errorNumber(ended.code),
        message: ended.message,
        currentLeader: leaderInstead(this.#context, ended.code, of),
        diverging: ended.diverging,
      }),
    );
    this.#context.turn.send(this);
  }

  #end(number: number): boolean {
    const subscription = this.#subscriptions.get(number);
    if (subscription === undefined) return false;
    this.#subscriptions.delete(number);
    this.#dirty.delete(subscription);
    subscription.close();
    this.#reads.end(subscription);
    return true;
  }
}
