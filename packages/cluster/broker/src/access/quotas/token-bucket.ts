/** Unused rate that may accumulate, in seconds (Kafka's `controller.quota.window.num` samples of a second each). */
const BURST_S = 11;

/**
 * Limits the rate of rare, uneven events (KIP-599). After a large request the client waits exactly as long as the
 * request has cost, which a {@link SampledRate} does not ensure.
 */
export class TokenBucket {
  /** Negative while the limit is exceeded. A new bucket is full. */
  #tokens = Number.POSITIVE_INFINITY;
  #atMs = 0;

  tokens(perSecond: number, nowMs: number): number {
    const added = (perSecond * (nowMs - this.#atMs)) / 1000;
    this.#tokens = Math.min(perSecond * BURST_S, this.#tokens + added);
    this.#atMs = nowMs;
    return this.#tokens;
  }

  take(count: number, perSecond: number, nowMs: number): void {
    this.#tokens = this.tokens(perSecond, nowMs) - count;
  }

  /** Returns the time until the bucket is no longer overdrawn, in whole ms. */
  delayMs(perSecond: number, nowMs: number): number {
    return Math.max(0, Math.ceil((-this.tokens(perSecond, nowMs) * 1000) / perSecond));
  }
}
