import {
  concatBytes,
  type ErrorCode,
  errorNumber,
  outcomeNumber,
  type Random,
  type RpcCloseReason,
  type RpcContext,
  type RpcHandler,
  type RpcStream,
  type RpcStreamEvents,
  randomUuid,
  streamHandler,
} from '@moldau/base';
import { DELIVERY_COUNT_MAX, type SharePartitionKey } from '@moldau/coordinators';
import { allowsExpiredJobs } from '@moldau/metadata';
import {
  type ShareAcknowledgement,
  ShareApiService,
  type ShareClaimant,
  SharePush,
  type ShareRequest,
  type ShareResponse,
  type ShareResult,
  type ShareSubscribe,
} from '@moldau/proto';
import {
  type AcknowledgeType,
  type DeliveredRecords,
  type LedSharePartition,
  type OfferReceiver,
  type Queues,
  type RecordsRequest,
  type RecordsWanted,
  shareDenial,
} from '@moldau/queues';
import type { Access } from '../access/authorization/access.ts';
import type { ClientThrottle } from '../access/quotas/client-throttle.ts';
import { leaderInstead } from '../requests/leadership.ts';
import { ITEMS_PER_MESSAGE_MAX, type RequestContext } from '../requests/request-context.ts';
import type { Services } from '../requests/services.ts';
import type { TurnTask } from '../turn.ts';

const SUBSCRIPTIONS_MAX = 10_000;
/** Maximum credit of a subscription. The lock limit of the partition is lower in most groups. */
const CREDIT_RECORDS_MAX = 100_000;
const PUSH_BYTES_MAX = 1024 * 1024;
/** Longest delay of a released record: a year. */
const DELAY_MS_MAX = 366 * 24 * 60 * 60_000;
const NO_OFFER = 0;
/** The jobs of a worker whose machine has failed wait this much longer than the group's lock, at most. */
const BLOCKED_MS_MAX = 60 * 60_000;
const CLAIMANT_ID = /^.{16,64}$/;

export function shareHandler(services: Services, share: Queues, random: Random): RpcHandler {
  // The id is not shown to other members, so that nobody can acknowledge their records.
  return streamHandler(
    ShareApiService.share,
    (stream, call) => new ShareStream(services, share, stream, { memberId: randomUuid(random), call }),
  );
}

/** Tells a member of the last attempts that wait for it in one partition. An answer counts only for the current offer. */
class SubscriptionOffers implements OfferReceiver {
  hasTaken = false;
  readonly #send: (offer: number) => void;
  #number = 0;
  #isOpen = false;

  constructor(send: (offer: number) => void) {
    this.#send = send;
  }

  offered(): void {
    this.#isOpen = true;
    this.#send(++this.#number);
  }

  withdrawn(): void {
    this.#isOpen = false;
    this.hasTaken = false;
    this.#send(NO_OFFER);
  }

  take(offer: number): void {
    if (this.#isOpen && offer === this.#number) this.hasTaken = true;
  }
}

/** A member's subscription to one partition. It stands in the queue of the partition while it has credit. */
class ShareSubscription implements RecordsRequest {
  readonly number: number;
  readonly key: SharePartitionKey;
  readonly memberId: string;
  readonly led: LedSharePartition;
  readonly offers: SubscriptionOffers | undefined;
  readonly claimant: ShareClaimant | undefined;
  credit: number;
  isOpen = true;
  readonly #stream: ShareStream;

  constructor(stream: ShareStream, memberId: string, request: ShareSubscribe, led: LedSharePartition) {
    this.#stream = stream;
    this.memberId = memberId;
    this.number = request.subscription;
    this.credit = Math.min(request.creditRecords, CREDIT_RECORDS_MAX);
    this.key = led.key;
    this.led = led;
    this.claimant = led.config.allowsRenewals ? request.claimant : undefined;
    this.offers = request.wantsOffers ? new SubscriptionOffers((offer) => stream.offer(this, offer)) : undefined;
  }

  wants(): RecordsWanted | undefined {
    const recordsMax = Math.min(this.credit, this.#stream.recordsLeft);
    if (!this.isOpen || recordsMax <= 0 || !this.#stream.isReady) return undefined;
    const denial = shareDenial(this.#stream.access, this.key);
    if (denial === undefined) return { recordsMax, bytesMax: PUSH_BYTES_MAX, isWholeBatches: false };
    this.failed(denial);
    return undefined;
  }

  deliver(records: DeliveredRecords): void {
    const { acquired, release } = records;
    const { counters } = this.led.partition;
    for (const { first, end } of acquired) {
      this.credit -= end - first;
      counters.offsetsOut += end - first;
    }
    this.#stream.push(this, records);
    // The message contains a copy.
    release();
    this.#stream.endHeadStart(this);
    this.#stream.wait(this);
  }

  passedOver(): void {
    this.#stream.endHeadStart(this);
  }

  failed(reason: { readonly code: ErrorCode; readonly message: string }): void {
    this.#stream.end(this, reason);
  }
}

/** The stream of one member. */
class ShareStream implements RpcStreamEvents<ShareRequest>, TurnTask {
  queued = false;
  readonly access: Access;
  readonly #context: RequestContext;
  readonly #share: Queues;
  readonly #stream: RpcStream<ShareResponse>;
  readonly #memberId: string;
  readonly #call: RpcContext;
  readonly #throttle: ClientThrottle;
  readonly #subscriptions = new Map<number, ShareSubscription>();
  /** Subscriptions that may ask for more at the end of the turn. */
  readonly #waiting = new Set<ShareSubscription>();
  /** The others wait while its delivery is prepared. Otherwise faster partitions would always use up the limit. */
  #ahead: ShareSubscription | undefined;
  #results: ShareResult[] = [];
  /** Number of pushed records, and its limit. */
  #records = 0;
  #recordsMax = Number.POSITIVE_INFINITY;
  #isClosed = false;

  constructor(
    { requests, authorizer, quotas }: Services,
    share: Queues,
    stream: RpcStream<ShareResponse>,
    { memberId, call }: { readonly memberId: string; readonly call: RpcContext },
  ) {
    this.access = authorizer.admitStream(call);
    this.#context = requests;
    this.#share = share;
    this.#stream = stream;
    this.#memberId = memberId;
    this.#call = call;
    this.#throttle = quotas.open((isPaused) => {
      if (!isPaused) this.onReady();
    });
    this.#throttle.inherit('consumer_byte_rate', call);
  }

  get isReady(): boolean {
    return !this.#isClosed && !this.#throttle.isPaused && this.#stream.ready();
  }

  /** Number of records that may be pushed now, over all subscriptions. */
  get recordsLeft(): number {
    return this.#recordsMax - this.#records;
  }

  onMessage({ subscribe, unsubscribe, credit, acknowledgements, limit, take }: ShareRequest): void {
    if (acknowledgements.length + subscribe.length > ITEMS_PER_MESSAGE_MAX) {
      this.#stream.close({ code: 'failed', message: `send at most ${ITEMS_PER_MESSAGE_MAX} items at once` });
      return;
    }
    if (limit !== undefined) {
      const hadNone = this.recordsLeft <= 0;
      this.#recordsMax = limit.records;
      if (hadNone && this.recordsLeft > 0) this.onReady();
    }
    // Claims come with their subscription.
    for (const each of subscribe) this.#subscribe(each);
    for (const each of acknowledgements) this.#acknowledge(each);
    for (const { subscription: number, records } of credit) {
      const subscription = this.#subscriptions.get(number);
      if (subscription === undefined) continue;
      subscription.credit = Math.min(subscription.credit + records, CREDIT_RECORDS_MAX);
      this.wait(subscription);
    }
    const taker = take && this.#subscriptions.get(take.subscription);
    if (take !== undefined && taker !== undefined) {
      taker.offers?.take(take.offer);
      this.wait(taker);
    }
    for (const number of unsubscribe) {
      const subscription = this.#subscriptions.get(number);
      // It stays known, for acknowledgements of records that were pushed.
      if (subscription !== undefined) this.#stop(subscription);
    }
  }

  onReady(): void {
    for (const subscription of this.#subscriptions.values()) this.wait(subscription);
  }

  onClose({ code }: RpcCloseReason): void {
    this.#isClosed = true;
    this.#throttle.close();
    const groups = new Map<string, boolean>();
    for (const subscription of this.#subscriptions.values()) {
      this.#stop(subscription);
      groups.set(subscription.key.groupId, code !== 'ended' && subscription.claimant !== undefined);
    }
    for (const [groupId, mayClaim] of groups) this.#share.leave(groupId, this.#memberId, { mayClaim });
    this.#subscriptions.clear();
  }

  /** Queues the subscription for more records at the end of the turn. */
  wait(subscription: ShareSubscription): void {
    this.#waiting.add(subscription);
    this.#context.turn.send(this);
  }

  endHeadStart(subscription: ShareSubscription): void {
    if (this.#ahead !== subscription) return;
    this.#ahead = undefined;
    this.#context.turn.send(this);
  }

  push(to: ShareSubscription, { acquired, parts, isAlone }: DeliveredRecords): void {
    const { number, led } = to;
    // It becomes the last one, so that all partitions get a turn when the limit is low.
    this.#subscriptions.delete(number);
    this.#subscriptions.set(number, to);
    for (const { first, end } of acquired) this.#records += end - first;
    const shared = acquired.map(({ first, end, deliveryCount }) => ({
      firstOffset: first,
      endOffset: end,
      deliveryCount,
    }));
    const { lockMs, deliveriesMax, rateLimit } = led.config;
    const deliveryLimit = isAlone ? deliveriesMax : DELIVERY_COUNT_MAX + 1;
    const claimEpoch = to.claimant && led.claims.epochAt((acquired.at(-1)?.end ?? 0) - 1);
    const of = `${led.key.topicId}/${led.key.partition}`;
    const records = concatBytes(parts.map((batch) => this.#share.trimmer.trim(of, batch, acquired)));
    led.partition.counters.bytesOut += records.length;
    const push = {
      subscription: number,
      records,
      acquired: shared,
      lockMs,
      deliveryLimit,
      mayHandBack: true,
      isRateLimited: rateLimit > 0,
      claimEpoch,
    };
    this.#stream.send({ pushes: [SharePush.create(push)], results: [] });
    this.#throttle.charge('consumer_byte_rate', this.#call, records.length);
  }

  offer({ number: subscription }: ShareSubscription, offer: number): void {
    if (!this.#isClosed) this.#stream.send({ pushes: [SharePush.create({ subscription, offer })], results: [] });
  }

  end(
    subscription: ShareSubscription,
    { code, message }: { readonly code: ErrorCode; readonly message: string },
  ): void {
    this.#stop(subscription);
    this.#sendEnd(subscription.number, subscription.key, { code, message });
  }

  runTurn(): void {
    if (this.#isClosed) return;
    const results = this.#results;
    this.#results = [];
    if (results.length > 0) this.#stream.send({ pushes: [], results });
    for (const subscription of [...this.#waiting]) {
      if (this.#ahead !== undefined) return;
      this.#waiting.delete(subscription);
      if (subscription.wants() === undefined) continue;
      subscription.led.requests.add(subscription);
      if (subscription.led.requests.prepares(subscription) && this.recordsLeft <= subscription.credit)
        this.#ahead = subscription;
    }
  }

  #subscribe(request: ShareSubscribe): void {
    const { subscription: number, groupId, topicId, partition } = request;
    const key = { groupId, topicId, partition };
    if (this.#subscriptions.has(number) || this.#subscriptions.size >= SUBSCRIPTIONS_MAX) {
      const message = `use each subscription number once per stream, for at most ${SUBSCRIPTIONS_MAX} subscriptions`;
      this.#sendEnd(number, key, { code: 'INVALID_REQUEST', message });
      return;
    }
    const { claimant } = request;
    if (claimant !== undefined && !(CLAIMANT_ID.test(claimant.id) && claimant.blockedMsMax <= BLOCKED_MS_MAX)) {
      const message = `a claimant has an id of 16 to 64 characters, and is blocked for at most ${BLOCKED_MS_MAX} ms`;
      this.#sendEnd(number, key, { code: 'INVALID_REQUEST', message });
      return;
    }
    const led = this.#share.lead(key, this.#memberId, this.access);
    if ('code' in led) {
      this.#sendEnd(number, key, led);
      return;
    }
    const subscription = new ShareSubscription(this, this.#memberId, request, led);
    this.#subscriptions.set(number, subscription);
    if (subscription.claimant !== undefined) {
      led.watchers.add(subscription);
      led.claims.subscribed(this.#memberId, subscription.claimant);
    }
    this.wait(subscription);
  }

  #acknowledge(request: ShareAcknowledgement): void {
    const { correlation, subscription: number, firstOffset: first, endOffset: end, delayMs } = request;
    const subscription = this.#subscriptions.get(number);
    const type = this.#typeOf(request);
    if (subscription === undefined || type === 'unspecified' || delayMs < 0 || delayMs > DELAY_MS_MAX) {
      this.#answer(correlation, 'INVALID_REQUEST');
      return;
    }
    const denial = shareDenial(this.access, subscription.key);
    if (denial !== undefined) {
      this.#answer(correlation, denial.code);
      return;
    }
    const dueMs = delayMs > 0 ? this.#context.clock.wallMs() + delayMs : 0;
    const { deliveryCount, claimEpoch: epoch, error } = request;
    const { led, memberId, claimant } = subscription;
    const acknowledgement = { first, end, type, dueMs, deliveryCount };
    const isOneDelivery = end === first + 1 && deliveryCount > 0 && deliveryCount <= DELIVERY_COUNT_MAX;
    let answer: Promise<ErrorCode | undefined>;
    if (epoch === undefined) answer = led.acknowledge(memberId, [acknowledgement], error);
    else if (claimant === undefined || !isOneDelivery) answer = Promise.resolve('INVALID_REQUEST');
    else answer = led.claim({ memberId, claimant, epoch }, acknowledgement, error);
    answer.then((code) => this.#answer(correlation, code)).catch(this.#context.stopProcess);
  }

  #typeOf({ outcome, isHandedBack, isExpired }: ShareAcknowledgement): AcknowledgeType | 'unspecified' {
    if (outcome === 'accept' && isExpired && allowsExpiredJobs(this.#context.image().features)) return 'expire';
    return outcome === 'release' && isHandedBack ? 'handBack' : outcome;
  }

  #answer(correlation: number, error: ErrorCode | undefined): void {
    this.#results.push({ correlation, errorCode: outcomeNumber(error) });
    this.#context.turn.send(this);
  }

  #stop(subscription: ShareSubscription): void {
    subscription.isOpen = false;
    subscription.led.requests.cancel(subscription);
    subscription.led.watchers.delete(subscription);
    this.endHeadStart(subscription);
    this.#waiting.delete(subscription);
  }

  #sendEnd(
    subscription: number,
    of: SharePartitionKey,
    { code, message }: { readonly code: ErrorCode; readonly message: string },
  ): void {
    if (this.#isClosed) return;
    const currentLeader = leaderInstead(this.#context, code, of);
    const push = SharePush.create({ subscription, errorCode: errorNumber(code), message, currentLeader });
    this.#stream.send({ pushes: [push], results: [] });
  }
}
