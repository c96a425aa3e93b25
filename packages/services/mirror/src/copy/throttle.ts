/** Spaces the bytes of all partitions of a link. Batches stay whole, so the wait for one follows it. */
export class Throttle {
  readonly #bytesPerSecondMax: number;
  #freeMs = -Infinity;

  /** @param bytesPerSecondMax 0 for no limit */
  constructor(bytesPerSecondMax: number) {
    this.#bytesPerSecondMax = bytesPerSecondMax;
  }

  /** Returns how long these bytes must wait. */
  reserve(bytes: number, nowMs: number): number {
    if (this.#bytesPerSecondMax === 0) return 0;
    const startMs = Math.max(this.#freeMs, nowMs);
    this.#freeMs = startMs + (bytes * 1000) / this.#bytesPerSecondMax;
    return startMs - nowMs;
  }
}
