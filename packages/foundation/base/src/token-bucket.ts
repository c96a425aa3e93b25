/** Limits a rate, which may change between calls. After a large request the client waits exactly as long as it has cost. */
export class TokenBucket {
  readonly #burstSeconds: number;
  /** Negative while the limit is exceeded. A new bucket is full. */
  #tokens = Number.POSITIVE_INFINITY;
  #atMs = 0;

  /** @param burstSeconds how much unused rate may accumulate */
  constructor(burstSeconds: number) {
    this.#burstSeconds = burstSeconds;
  }

  tokens(perSecond: number, nowMs: number): number {
    const added = (perSecond * (nowMs - this.#atMs)) / 1000;
    this.#tokens = Math.min(perSecond * this.#burstSeconds, this.#tokens + added);
    this.#atMs = nowMs;
    return this.#tokens;
  }

  /** A negative count gives tokens back. */
  take(count: number, perSecond: number, nowMs: number): void {
    this.#tokens = this.tokens(perSecond, nowMs) - count;
  }

  /** Returns the time until the bucket is no longer overdrawn, in whole ms. */
  delayMs(perSecond: number, nowMs: number): number {
    return Math.max(0, Math.ceil((-this.tokens(perSecond, nowMs) * 1000) / perSecond));
  }
}
