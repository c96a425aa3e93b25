import { DoublingDelay, getOrCreate, type NodeId } from '@moldau/base';

// What a broker knows about the speed of its followers, over all partitions that it leads: how long each may keep
// acknowledgements waiting, and when one that was too slow may return. This code does not wait or read a clock.
//
// in sync ──left──> silent ──its next report──> delayed ──the delay ends──> in sync

/** A follower may take this many times what is usual for it. */
const TOLERANCE = 3;
/** A longer lag is a fault and never usual: a round trip around the earth takes less than half of it. */
const USUAL_MS_MAX = 1000;
/** A peak counts half after this time. An overloaded machine has new peaks sooner. */
const PEAK_HALF_LIFE_MS = 10_000;
/** Weights of one lag in the typical lag. It falls fast, so that a stall leaves no trace. */
const RISE_WEIGHT = 1 / 8;
const FALL_WEIGHT = 1 / 2;
/** The delay before a slow follower returns. It doubles each time. */
const RETURN_DELAY = { msMin: 1000, msMax: 60_000 } as const;
/** The limit of a demoted follower where no other follower leaves for being slow. */
const DEMOTED_SLOW_MS_MAX = 300;

class Pace {
  /** The lag of most records. It does not fade while no records come, because a distance does not. */
  typicalMs: number | undefined;
  /** The longest recent lag that was within the limit. */
  peakMs = 0;
  readonly delay = new DoublingDelay(RETURN_DELAY);
  /** It has not reported since it left. */
  isSilent = false;
  returnMs = Number.NEGATIVE_INFINITY;
}

const newPace = (): Pace => new Pace();

export class FollowerPaces {
  readonly #slowMsMax: () => number;
  readonly #paces = new Map<NodeId, Pace>();
  /** The longest recent stall of this broker. Followers on a machine as busy as this one stall as well. */
  #stallPeakMs = 0;
  #tickedMs = Number.NEGATIVE_INFINITY;

  /** @param slowMsMax returns `replica.slow.time.max.ms`; 0 if only demoted followers leave for being slow */
  constructor(slowMsMax: () => number) {
    this.#slowMsMax = slowMsMax;
  }

  /** Returns how long acknowledgements may wait for this follower alone. What is usual for a demoted one is no excuse. */
  limitMs(brokerId: NodeId, isDemoted = false): number {
    const slowMsMax = this.#slowMsMax();
    if (isDemoted) return slowMsMax || DEMOTED_SLOW_MS_MAX;
    if (slowMsMax === 0) return Number.POSITIVE_INFINITY;
    const { typicalMs = 0, peakMs } = this.#pace(brokerId);
    return Math.max(slowMsMax, TOLERANCE * Math.max(typicalMs, peakMs, this.#stallPeakMs));
  }

  /** Whether a follower that has left for being slow must still stay outside. */
  isDelayed(brokerId: NodeId, nowMs: number, isDemoted = false): boolean {
    return (isDemoted || this.#slowMsMax() > 0) && nowMs < this.#pace(brokerId).returnMs;
  }

  /** Returns the delay that follows the follower's last departure. */
  returnDelayMs(brokerId: NodeId): number {
    return this.#pace(brokerId).delay.ms;
  }

  /** A follower has answered the acceptance of a subscription. That shows its distance before any record does. */
  subscribed(brokerId: NodeId, { roundTripMs, nowMs }: { readonly roundTripMs: number; readonly nowMs: number }): void {
    const pace = this.#heard(brokerId, nowMs);
    if (roundTripMs <= USUAL_MS_MAX) pace.typicalMs = Math.min(pace.typicalMs ?? roundTripMs, roundTripMs);
  }

  /** A follower has reported records that the leader has counted `lagMs` ago. */
  reported(brokerId: NodeId, { lagMs, nowMs }: { readonly lagMs: number; readonly nowMs: number }): void {
    const pace = this.#heard(brokerId, nowMs);
    if (lagMs > USUAL_MS_MAX) return;
    // A follower that wakes up reports lags of all lengths at once. Each would raise the limit for the next.
    if (lagMs > pace.peakMs && nowMs >= pace.returnMs && lagMs <= this.limitMs(brokerId)) pace.peakMs = lagMs;
    const { typicalMs = 0 } = pace;
    pace.typicalMs = typicalMs + (lagMs - typicalMs) * (lagMs > typicalMs ? RISE_WEIGHT : FALL_WEIGHT);
  }

  /**
   * A follower leaves an ISR for being slow.
   *
   * @returns false if it only leaves one more partition before it has returned
   */
  left(brokerId: NodeId, nowMs: number): boolean {
    const pace = this.#pace(brokerId);
    const isNew = !pace.isSilent && nowMs >= pace.returnMs;
    if (isNew) pace.delay.raise(nowMs - pace.returnMs);
    pace.isSilent = true;
    // No report may come: the only partition in which it lacks records may get another leader.
    pace.returnMs = nowMs + RETURN_DELAY.msMax;
    return isNew;
  }

  /** Keeps the delays short while this broker is overloaded itself, so that the followers return soon after that. */
  excuse(): void {
    for (const pace of this.#paces.values()) pace.delay.excuse(2);
  }

  /** Called periodically. @param stalledMs how late this call is */
  tick(nowMs: number, stalledMs: number): void {
    const fading = 0.5 ** ((nowMs - this.#tickedMs) / PEAK_HALF_LIFE_MS);
    this.#tickedMs = nowMs;
    for (const pace of this.#paces.values()) pace.peakMs *= fading;
    this.#stallPeakMs *= fading;
    // A longer stall was a freeze of this broker, which says nothing about the others.
    const isUsual = stalledMs <= Math.min(USUAL_MS_MAX, Math.max(this.#slowMsMax(), TOLERANCE * this.#stallPeakMs));
    if (isUsual) this.#stallPeakMs = Math.max(this.#stallPeakMs, stalledMs);
  }

  #heard(brokerId: NodeId, nowMs: number): Pace {
    const pace = this.#pace(brokerId);
    if (pace.isSilent) pace.returnMs = nowMs + this.returnDelayMs(brokerId);
    pace.isSilent = false;
    return pace;
  }

  #pace(brokerId: NodeId): Pace {
    return getOrCreate(this.#paces, brokerId, newPace);
  }
}
