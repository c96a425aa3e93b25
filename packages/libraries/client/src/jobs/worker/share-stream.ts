import {
  assert,
  type ErrorCode,
  errorCodeFromNumber,
  NO_ERROR,
  type Offset,
  type RpcChannel,
  type RpcCloseReason,
  type RpcStream,
  type Timers,
  WrappingNumbers,
} from '@moldau/base';
import {
  ShareAcknowledgement,
  ShareApiService,
  type ShareCredit,
  type SharePush,
  type ShareRequest,
  type ShareTake,
} from '@moldau/proto';
import { MoldauError } from '../../core/base/errors.ts';
import { StreamSilence } from '../../core/cluster/stream-silence.ts';
import type { MemberSubscribe } from '../../core/kafka/kafka-share-stream.ts';
import type { ClientPorts } from '../../core/ports/ports.ts';

export type Outcome = Pick<ShareAcknowledgement, 'outcome' | 'delayMs' | 'error' | 'isHandedBack' | 'isExpired'>;

export const ACCEPTED: Outcome = {
  outcome: 'accept',
  delayMs: 0,
  error: '',
  isHandedBack: false,
  isExpired: undefined,
};

/** Callbacks of one subscription. */
export interface ShareEvents {
  readonly onPush: (push: SharePush) => void;
  readonly onClose: (reason: RpcCloseReason) => void;
}

interface StreamEvents {
  /** {@link ShareStream.hasOffer} or {@link ShareStream.isAsked} has changed. */
  readonly onOffer: () => void;
  readonly onClose: () => void;
}

/** The request of {@link ShareStream.askAlone} over the Kafka protocol, which has no offers. It causes one fetch. */
const WITHOUT_OFFER: ShareTake = { subscription: 0, offer: 0 };

/**
 * Number of records that a subscription lets the broker push. It is so high that only the limit of the stream matters.
 */
const CREDIT_RECORDS = 100_000;

/**
 * A member's stream to one broker. Requests of one turn of the event loop are sent as one message. When the stream
 * is closed, the broker releases the records of the member.
 */
export class ShareStream {
  readonly silence: StreamSilence;
  readonly #timers: Timers;
  readonly #events: StreamEvents;
  readonly #stream: RpcStream<ShareRequest>;
  readonly #subscriptions = new Map<number, ShareEvents>();
  readonly #unanswered = new Map<number, (error: ErrorCode | undefined) => void>();
  readonly #subscriptionNumbers = new WrappingNumbers();
  readonly #correlations = new WrappingNumbers();
  #subscribe: MemberSubscribe[] = [];
  #unsubscribe: number[] = [];
  #credit: ShareCredit[] = [];
  #acknowledgements: (ShareAcknowledgement & { endOffset: Offset })[] = [];
  /** The last range of {@link accept}. */
  #accepted: { readonly range: object | undefined; readonly answer: Promise<ErrorCode | undefined> } | undefined;
  #offer: ShareTake | undefined;
  #take: ShareTake | undefined;
  #isAsked = false;
  /** Number of records that were received. */
  #received = 0;
  #limit = 0;
  #limitSent = -1;
  #isFlushing = false;
  #isClosed = false;

  constructor({ clock, timers }: ClientPorts, channel: RpcChannel, events: StreamEvents) {
    this.silence = new StreamSilence(clock, channel.address);
    this.#timers = timers;
    this.#events = events;
    this.#stream = channel.open(ShareApiService.share, {
      onMessage: ({ pushes, results }) => {
        this.silence.heard({ hasRecords: pushes.some(({ acquired }) => acquired.length > 0) });
        for (const push of pushes) this.#onPush(push);
        for (const { correlation, errorCode } of results) {
          this.#answer(correlation, errorCode === NO_ERROR ? undefined : errorCodeFromNumber(errorCode));
        }
      },
      onReady: () => this.#flushSoon(),
      onClose: (reason) => this.#closedBy(reason),
    });
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  /** Whether the member waits for records or for a response. */
  get isAwaited(): boolean {
    return this.#limit > this.#received || this.#unanswered.size > 0 || this.#isAsked;
  }

  /** Whether a last attempt waits at the broker until the member holds nothing. */
  get hasOffer(): boolean {
    return this.#offer !== undefined;
  }

  /** Whether the broker has not finished its answer to {@link askAlone}. */
  get isAsked(): boolean {
    return this.#isAsked;
  }

  /** Asks for one record, which may be a last attempt. */
  askAlone(): void {
    this.#isAsked = true;
    this.#take = this.#offer ?? WITHOUT_OFFER;
    this.#flushSoon();
  }

  /** Forgets the offer, and stops waiting for the answer to {@link askAlone}. */
  endOffer(): void {
    this.#offer = undefined;
    this.#take = undefined;
    this.#isAsked = false;
    this.#events.onOffer();
  }

  /** Returns the number of the subscription on this stream. */
  subscribe(
    to: Pick<MemberSubscribe, 'groupId' | 'memberId' | 'topicId' | 'partition' | 'claimant'>,
    { takesRecords }: { readonly takesRecords: boolean },
    events: ShareEvents,
  ): number {
    assert(!this.#isClosed, 'a subscription needs an open stream');
    const subscription = this.#subscriptionNumbers.next(this.#subscriptions);
    this.#subscriptions.set(subscription, events);
    this.#subscribe.push({ ...to, subscription, creditRecords: takesRecords ? CREDIT_RECORDS : 0, wantsOffers: true });
    this.#flushSoon();
    return subscription;
  }

  /** Ends a subscription. Records that were received can still be acknowledged. */
  unsubscribe(subscription: number): void {
    if (this.#isClosed) return;
    this.#unsubscribe.push(subscription);
    this.#flushSoon();
  }

  /** Sets the number of records that the broker may push now. */
  allow(records: number): void {
    this.#limit = this.#received + records;
    if (this.#limit !== this.#limitSent) this.#flushSoon();
  }

  /** Resolves when the acknowledgement is stored, or with the error. */
  acknowledge(of: Omit<ShareAcknowledgement, 'correlation'>): Promise<ErrorCode | undefined> {
    if (this.#isClosed) return Promise.resolve('NETWORK_EXCEPTION');
    const correlation = this.#correlations.next(this.#unanswered);
    this.#acknowledgements.push({ ...of, correlation });
    this.#flushSoon();
    return new Promise((resolve) => this.#unanswered.set(correlation, resolve));
  }

  /**
   * Accepts one record, in one range with the record before it if that is the last to be sent. A broker refuses a range
   * as a whole, so the caller must be able to claim each record afterwards.
   */
  accept(subscription: number, offset: Offset, deliveryCount: number): Promise<ErrorCode | undefined> {
    const last = this.#acknowledgements.at(-1);
    const isNext =
      last?.endOffset === offset && last.subscription === subscription && last.deliveryCount === deliveryCount;
    if (isNext && last === this.#accepted?.range) {
      last.endOffset++;
      return this.#accepted.answer;
    }
    const answer = this.acknowledge({
      subscription,
      firstOffset: offset,
      endOffset: offset + 1,
      deliveryCount,
      claimEpoch: undefined,
      ...ACCEPTED,
    });
    this.#accepted = { range: this.#acknowledgements.at(-1), answer };
    return answer;
  }

  /** Resolves when the broker has handled all earlier requests, or the stream has ended. */
  async roundTrip(): Promise<void> {
    await this.acknowledge(ShareAcknowledgement.create({ outcome: 'unspecified' }));
  }

  /** Closes the stream without waiting for the broker, which is silent. */
  abandon(): void {
    if (this.#isClosed) return;
    const reason: RpcCloseReason = { code: 'cancelled', message: 'another broker leads now' };
    this.#stream.close(reason);
    this.#closedBy(reason);
  }

  close(): void {
    if (!this.#isClosed) this.#stream.close();
  }

  #onPush(push: SharePush): void {
    const { subscription, acquired, offer } = push;
    if (offer !== undefined) {
      this.#onOffer(subscription, offer);
      return;
    }
    let records = 0;
    for (const { firstOffset, endOffset } of acquired) records += endOffset - firstOffset;
    this.#received += records;
    if (records > 0) this.#credit.push({ subscription, records });
    this.#subscriptions.get(subscription)?.onPush(push);
    if (push.errorCode !== NO_ERROR) this.#subscriptions.delete(subscription);
  }

  #onOffer(subscription: number, offer: number): void {
    if (offer === 0) this.endOffer();
    else {
      this.#offer = { subscription, offer };
      this.#events.onOffer();
    }
  }

  #answer(correlation: number, error: ErrorCode | undefined): void {
    const resolve = this.#unanswered.get(correlation);
    this.#unanswered.delete(correlation);
    resolve?.(error);
  }

  #flushSoon(): void {
    if (this.#isFlushing || this.#isClosed) return;
    this.#isFlushing = true;
    this.#timers.endOfTurn(() => {
      this.#isFlushing = false;
      if (!this.#isClosed && this.#stream.ready()) this.#flush();
    });
  }

  #flush(): void {
    this.#stream.send({
      subscribe: this.#subscribe,
      unsubscribe: this.#unsubscribe,
      credit: this.#credit,
      acknowledgements: this.#acknowledgements,
      limit: this.#limit === this.#limitSent ? undefined : { records: this.#limit },
      take: this.#take,
    });
    this.#take = undefined;
    this.#limitSent = this.#limit;
    this.#subscribe = [];
    this.#unsubscribe = [];
    this.#credit = [];
    this.#acknowledgements = [];
  }

  #closedBy(reason: RpcCloseReason): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#events.onClose();
    this.endOffer();
    for (const events of this.#subscriptions.values()) events.onClose(reason);
    for (const correlation of [...this.#unanswered.keys()]) this.#answer(correlation, 'NETWORK_EXCEPTION');
  }
}

/** Returns the error for a cluster that is too old for workers. */
export function shareGroupsUnsupported(reason: string): MoldauError {
  const needed = 'they need Moldau, or Apache Kafka 4.4';
  return new MoldauError('UNSUPPORTED_VERSION', `the cluster cannot serve workers (${reason}): ${needed}`);
}

/** Whether this answer of a broker means that the member no longer has the records that it concerns. */
export function losesRecords(code: ErrorCode): boolean {
  return ['INVALID_RECORD_STATE', 'NOT_LEADER_OR_FOLLOWER', 'FENCED_LEADER_EPOCH', 'UNKNOWN_TOPIC_ID'].includes(code);
}
