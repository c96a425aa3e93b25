/**
 * Longest time without an acknowledgement for each partition. An open gap counts up to now, so a partition that never
 * recovers does not look healthy.
 */
export class AckGaps {
  readonly #lastMs: number[];
  readonly #longestMs: number[];

  constructor(partitionCount: number, nowMs: number) {
    this.#lastMs = Array.from({ length: partitionCount }, () => nowMs);
    this.#longestMs = Array.from({ length: partitionCount }, () => 0);
  }

  acknowledged(partition: number, nowMs: number): void {
    this.#longestMs[partition] = this.#longest(partition, nowMs);
    this.#lastMs[partition] = nowMs;
  }

  /** Starts a new window. A gap that is open now counts fully in it. */
  reset(): void {
    this.#longestMs.fill(0);
  }

  /** Returns the longest gap of each partition in this window. */
  longestMs(nowMs: number): number[] {
    return this.#lastMs.map((_, partition) => this.#longest(partition, nowMs));
  }

  /** Returns the partitions without an acknowledgement at or after this time. */
  silentSince(atMs: number): number[] {
    return this.#lastMs.flatMap((lastMs, partition) => (lastMs >= atMs ? [] : [partition]));
  }

  #longest(partition: number, nowMs: number): number {
    return Math.max(this.#longestMs[partition] ?? 0, nowMs - (this.#lastMs[partition] ?? nowMs));
  }
}
