import type { MetricSample } from '@moldau/base';

/** Upper bound of the first bucket. */
const FIRST_MS = 0.125;
/** Eight buckets for each doubling make the bound of a bucket at most 9% higher than its values. */
const BUCKETS_PER_DOUBLING = 8;
/** The last bound is 524 s, above the usual timeout of a rebalance. One more bucket has all longer durations. */
const BOUNDED_BUCKETS = 22 * BUCKETS_PER_DOUBLING + 1;
/** Prometheus gets one bucket for each doubling, up to 33 s. */
const SERVED_DOUBLINGS = 18;
/** Quantiles cover one to two windows, if scrapes come more often than that. */
const WINDOW_MS = 60_000;

/** Counts durations of requests in buckets. An observation is one logarithm and two additions. */
export class Durations {
  count = 0;
  sumMs = 0;
  readonly #buckets = new Float64Array(BOUNDED_BUCKETS + 1);
  /** Copies of the buckets from the scrapes at which the last two windows began. */
  #older = this.#buckets.slice();
  #newer = this.#older;
  #newerSinceMs = Number.NEGATIVE_INFINITY;

  observe(ms: number): void {
    const exact = ms <= FIRST_MS ? 0 : Math.ceil(Math.log2(ms / FIRST_MS) * BUCKETS_PER_DOUBLING);
    const bucket = Math.min(exact, BOUNDED_BUCKETS);
    this.#buckets[bucket] = (this.#buckets[bucket] ?? 0) + 1;
    this.count++;
    this.sumMs += ms;
  }

  /** Yields the histogram of all durations since the start. */
  *samples(labels: { readonly protocol: 'kafka' | 'grpc'; readonly request: string }): Iterable<MetricSample> {
    const family = {
      name: 'moldau_request_duration_seconds',
      help: 'Time from a request to its response, including waits that the client asked for',
      type: 'histogram',
    } as const;
    let below = 0;
    for (let bucket = 0; bucket <= SERVED_DOUBLINGS * BUCKETS_PER_DOUBLING; bucket++) {
      below += this.#buckets[bucket] ?? 0;
      if (bucket % BUCKETS_PER_DOUBLING !== 0) continue;
      yield { ...family, suffix: '_bucket', labels: { ...labels, le: String(boundMs(bucket) / 1000) }, value: below };
    }
    yield { ...family, suffix: '_bucket', labels: { ...labels, le: '+Inf' }, value: this.count };
    yield { ...family, suffix: '_sum', labels, value: this.sumMs / 1000 };
    yield { ...family, suffix: '_count', labels, value: this.count };
  }

  /** Returns the quantile of the recent durations in ms, as the bound of its bucket. NaN if there were none. */
  recentQuantileMs(quantile: number, nowMs: number): number {
    if (nowMs - this.#newerSinceMs >= WINDOW_MS) {
      this.#older = this.#newer;
      this.#newer = this.#buckets.slice();
      this.#newerSinceMs = nowMs;
    }
    const recent = this.#buckets.map((count, bucket) => count - (this.#older[bucket] ?? 0));
    let rank = Math.ceil(quantile * recent.reduce((sum, count) => sum + count, 0));
    if (rank === 0) return Number.NaN;
    for (let bucket = 0; bucket < BOUNDED_BUCKETS; bucket++) {
      rank -= recent[bucket] ?? 0;
      if (rank <= 0) return boundMs(bucket);
    }
    return Number.POSITIVE_INFINITY;
  }
}

function boundMs(bucket: number): number {
  return FIRST_MS * 2 ** (bucket / BUCKETS_PER_DOUBLING);
}
