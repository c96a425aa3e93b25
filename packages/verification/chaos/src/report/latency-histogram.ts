/** Ratio between the widths of neighbouring buckets, which makes percentiles accurate to 2.5 %. */
const GROWTH = 1.05;
/** Shorter times count as this. */
const MS_MIN = 0.1;
const MS_MAX = 600_000;
const BUCKETS = Math.ceil(Math.log(MS_MAX / MS_MIN) / Math.log(GROWTH)) + 1;

/** Distribution of latencies in a few hundred counters, however many latencies there are. */
export class LatencyHistogram {
  readonly #buckets = new Uint32Array(BUCKETS);
  #count = 0;

  get count(): number {
    return this.#count;
  }

  add(ms: number): void {
    const bucket = Math.round(Math.log(Math.min(Math.max(ms, MS_MIN), MS_MAX) / MS_MIN) / Math.log(GROWTH));
    this.#buckets[bucket] = (this.#buckets[bucket] ?? 0) + 1;
    this.#count++;
  }

  addAll(other: LatencyHistogram): void {
    other.#buckets.forEach((count, bucket) => {
      this.#buckets[bucket] = (this.#buckets[bucket] ?? 0) + count;
    });
    this.#count += other.#count;
  }

  /** Returns the latency that this share of all values does not exceed; undefined if there are no values. */
  percentile(share: number): number | undefined {
    if (this.#count === 0) return undefined;
    let left = Math.ceil(this.#count * share);
    const bucket = this.#buckets.findIndex((count) => {
      left -= count;
      return left <= 0;
    });
    return MS_MIN * GROWTH ** bucket;
  }
}
