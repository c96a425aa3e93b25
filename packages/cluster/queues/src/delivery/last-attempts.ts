import type { TurnTask } from '../broker-view.ts';
import type { Holding } from './member-holdings.ts';
import type { ShareContext } from './share-context.ts';

// A record that kills its member costs an attempt of every record that the member holds. So a last attempt that
// follows a crash goes only to a member that holds nothing on this broker, and that member gets nothing else until the
// attempt has ended. This file knows no other last attempts.
//
// A busy member always holds something. So the partition offers the record to one member, which then drains: it gets no
// records until it has finished its own. The other members go on.
//
//   no offer ──a last attempt is due──> offered ──delivered, gone, or the member is too slow──> no offer
//
// A broker does not see what a member holds elsewhere. A member of the gRPC API can therefore ask to be told of offers,
// and takes one when it holds nothing at any broker.

/** Maximum number of times that a member's time to drain doubles. It begins as the duration of a lock. */
const DRAIN_DOUBLINGS_MAX = 5;
/**
 * Time for which a member gets records again after a failed drain, as a multiple of that drain. One job that hangs must
 * not stop the member.
 */
const REST_PER_DRAIN = 2;

/** A member's side of the offers of one partition. */
export interface OfferReceiver {
  /** Whether the member has said that it holds nothing, since the offer was made. */
  readonly hasTaken: boolean;
  offered(): void;
  withdrawn(): void;
}

/** A request for records. */
export interface Candidate {
  readonly memberId: string;
  /** The receiver of offers; undefined unless the member wants to be told of them. */
  readonly offers?: OfferReceiver | undefined;
}

interface Offer {
  readonly to: Candidate;
  readonly holding: Holding;
  readonly drainMs: number;
  readonly endMs: number;
}

/** Decides which member gets the last attempts of one partition, and which members may get other records. */
export class LastAttempts {
  readonly #context: ShareContext;
  readonly #groupId: string;
  readonly #partition: TurnTask;
  /** Number of records that each member has acquired in this partition. */
  readonly #locks = new Map<string, number>();
  #offer: Offer | undefined;

  /** @param partition gets a turn when a member that was held up may get records again */
  constructor(context: ShareContext, groupId: string, partition: TurnTask) {
    this.#context = context;
    this.#groupId = groupId;
    this.#partition = partition;
  }

  /** Returns what the request may get now. @param isDue whether a last attempt could be delivered */
  allowed({ memberId, offers }: Candidate, isDue: boolean): 'last-attempt' | 'others' | 'nothing' {
    const holding = this.#holding(memberId);
    if (isDue && holding.locks === 0 && (offers?.hasTaken ?? true)) return 'last-attempt';
    const drains = holding.isDraining && (holding.locks > 0 || offers !== undefined);
    if (!holding.isAlone && !drains) return 'others';
    holding.holdUp(this.#partition);
    return 'nothing';
  }

  /** Makes, moves or withdraws the offer. Must be called before deliveries, and periodically. */
  review(isDue: boolean, waiting: ReadonlyMap<Candidate, unknown>, lockMs: number): void {
    const nowMs = this.#context.broker.clock.nowMs();
    const before = this.#offer;
    if (before !== undefined) {
      const { to, holding, drainMs, endMs } = before;
      // The fetches of the Kafka protocol come and go while their member drains.
      const isOver = to.offers === undefined ? holding.locks === 0 : !waiting.has(to);
      if (nowMs >= endMs) {
        holding.failedDrains++;
        holding.restEndMs = nowMs + REST_PER_DRAIN * drainMs;
        holding.forgetMs = holding.restEndMs + 2 * drainMs;
      }
      if (!isDue || isOver || nowMs >= endMs) this.#withdraw();
    }
    if (!isDue || this.#offer?.holding.locks === 0) return;
    const best = this.#leastBusy(waiting.keys(), nowMs);
    if (best === undefined || (this.#offer !== undefined && best.holding.locks > 0)) return;
    this.#withdraw();
    const drainMs = lockMs * 2 ** Math.min(best.holding.failedDrains, DRAIN_DOUBLINGS_MAX);
    this.#offer = { ...best, drainMs, endMs: nowMs + drainMs };
    best.holding.isDraining = true;
    best.holding.holdUp(this.#partition);
    best.to.offers?.offered();
  }

  /** Notes that the member has acquired a last attempt. Must be called before another request is served. */
  acquiredBy(memberId: string): void {
    const holding = this.#holding(memberId);
    holding.isAlone = true;
    holding.failedDrains = 0;
  }

  /** Withdraws the offer after the last attempt was sent. In the other order, the member could start a job in between. */
  delivered(): void {
    this.#withdraw();
  }

  /** Notes that the member has acquired this many records, or lost them if the number is negative. */
  locksChanged(memberId: string, count: number): void {
    const own = (this.#locks.get(memberId) ?? 0) + count;
    if (own === 0) this.#locks.delete(memberId);
    else this.#locks.set(memberId, own);
    const holding = this.#holding(memberId);
    holding.locks += count;
    if (holding.locks > 0) return;
    holding.isAlone = false;
    holding.wake(this.#context.broker.turn);
  }

  /** Withdraws the offer and forgets the locks, because the partition delivers no more. */
  end(): void {
    this.#withdraw();
    for (const [memberId, count] of this.#locks) this.locksChanged(memberId, -count);
  }

  #leastBusy(waiting: Iterable<Candidate>, nowMs: number): Pick<Offer, 'to' | 'holding'> | undefined {
    let best: Pick<Offer, 'to' | 'holding'> | undefined;
    for (const to of waiting) {
      const holding = this.#holding(to.memberId);
      if (holding.isAlone || holding.isDraining || nowMs < holding.restEndMs) continue;
      // An idle member of the Kafka protocol gets the record without an offer.
      if (to.offers === undefined && holding.locks === 0) return undefined;
      if (best === undefined || holding.locks < best.holding.locks) best = { to, holding };
    }
    return best;
  }

  #withdraw(): void {
    const offer = this.#offer;
    if (offer === undefined) return;
    this.#offer = undefined;
    offer.holding.isDraining = false;
    offer.to.offers?.withdrawn();
    offer.holding.wake(this.#context.broker.turn);
  }

  #holding(memberId: string): Holding {
    return this.#context.holdings.of(this.#groupId, memberId);
  }
}
