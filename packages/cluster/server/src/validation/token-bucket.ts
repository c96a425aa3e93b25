/** A token bucket that starts full. */
export class TokenBucket {
  readonly #perSecond: number;
  #left: number;
  #atMs = -Infinity;

  /** The bucket holds the tokens of two seconds. */
  constructor(perSecond: number) {
    this.#perSecond = perSecond;
    this.#left = 2 * perSecond;
  }

  hasToken(nowMs: number): boolean {
    this.#left = Math.min(this.#left + ((nowMs - this.#atMs) * this.#perSecond) / 1000, 2 * this.#perSecond);
    this.#atMs = nowMs;
    return this.#left >= 1;
  }

  take(): void {
    this.#left--;
  }

  giveBack(): void {
    this.#left++;
  }
}
