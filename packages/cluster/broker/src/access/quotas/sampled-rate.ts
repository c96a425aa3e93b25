/** Length of a sample, in ms (Kafka's `quota.window.size.seconds`). */
export const SAMPLE_MS = 1000;
/** Number of samples that the rate is computed over: ten complete ones and the current one (`quota.window.num`). */
const SAMPLES = 11;
const WINDOW_MS = SAMPLES * SAMPLE_MS;

interface Sample {
  readonly startMs: number;
  lastMs: number;
  sum: number;
  count: number;
}

/**
 * Average rate over about ten seconds, as Kafka computes it for quotas (`Rate` over a `WindowedSum`). Time without
 * samples counts as time without use, so a client may use ten seconds of its quota at once.
 */
export class SampledRate {
  /** Oldest first; at most one more than {@link SAMPLES}, since each covers at least a second. */
  #samples: Sample[] = [];

  add(amount: number, nowMs: number): void {
    this.#expire(nowMs);
    let sample = this.#samples.at(-1);
    if (sample === undefined || nowMs - sample.startMs >= SAMPLE_MS) {
      sample = { startMs: nowMs, lastMs: nowMs, sum: 0, count: 0 };
      this.#samples.push(sample);
    }
    sample.sum += amount;
    sample.count++;
    sample.lastMs = nowMs;
  }

  /** Total of the samples. */
  sum(nowMs: number): number {
    this.#expire(nowMs);
    return this.#samples.reduce((sum, sample) => sum + sample.sum, 0);
  }

  perSecond(nowMs: number): number {
    return (this.sum(nowMs) * 1000) / this.#windowMs(nowMs);
  }

  /** Average amount of one call of {@link add}; 0 without any. */
  average(nowMs: number): number {
    const sum = this.sum(nowMs);
    const count = this.#samples.reduce((total, sample) => total + sample.count, 0);
    return count === 0 ? 0 : sum / count;
  }

  /** Returns the time without further use after which the rate is within the limit, in whole ms. */
  delayMs(perSecondMax: number, nowMs: number): number {
    const excessMs = (this.sum(nowMs) * 1000) / perSecondMax - this.#windowMs(nowMs);
    return Math.max(0, Math.round(excessMs));
  }

  /** Time that the samples cover. Complete samples that are missing count in full. */
  #windowMs(nowMs: number): number {
    const [oldest] = this.#samples;
    const coveredMs = oldest === undefined ? 0 : nowMs - oldest.startMs;
    const missing = SAMPLES - 1 - Math.floor(coveredMs / SAMPLE_MS);
    return coveredMs + Math.max(0, missing) * SAMPLE_MS;
  }

  #expire(nowMs: number): void {
    const [oldest] = this.#samples;
    if (oldest === undefined || nowMs - oldest.lastMs < WINDOW_MS) return;
    this.#samples = this.#samples.filter(({ lastMs }) => nowMs - lastMs < WINDOW_MS);
  }
}
