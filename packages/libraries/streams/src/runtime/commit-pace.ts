/**
 * When an instance commits: once in each interval, and early while it is idle.
 *
 * To wait for the interval only pays if more input comes meanwhile. So a pause in the work allows a few commits, each as
 * soon as the input is drained. Steady traffic has no pauses, and costs one commit in each interval. A caller who awaits
 * each result makes a pause whenever it has to wait for the interval.
 *
 * A commit that only moves offsets past markers, or reports time, is no work. So commits cannot cause one another.
 */

/** Shortest pause, as a share of the interval. It is below 1, because the commit itself takes a part of the interval. */
const PAUSE_SHARE = 0.75;
/** Commits after a pause that may be early. A record needs one, and another for each repartition. */
const EARLY_COMMITS_MAX = 16;

export class CommitPace {
  /** Time at which the interval is over. */
  dueMs = 0;
  readonly #intervalMs: number;
  readonly #earlyMax: number;
  #earlyCount = 0;
  #workCount = 0;
  #workedAtMs = Number.NEGATIVE_INFINITY;
  #hasUncommittedWork = false;

  constructor({ intervalMs, mayBeEarly }: { readonly intervalMs: number; readonly mayBeEarly: boolean }) {
    this.#intervalMs = intervalMs;
    this.#earlyMax = mayBeEarly ? EARLY_COMMITS_MAX : 0;
  }

  /** @param workCount the records that the instance has processed or sent as results so far */
  note(workCount: number, nowMs: number): void {
    if (nowMs - this.#workedAtMs >= PAUSE_SHARE * this.#intervalMs) this.#earlyCount = this.#earlyMax;
    if (workCount === this.#workCount) return;
    this.#workCount = workCount;
    this.#workedAtMs = nowMs;
    this.#hasUncommittedWork = true;
  }

  isDue(nowMs: number, isDrained: () => boolean): boolean {
    return nowMs >= this.dueMs || (this.#hasUncommittedWork && this.#earlyCount > 0 && isDrained());
  }

  /** Must be called when a commit begins. */
  begun(nowMs: number): void {
    this.dueMs = nowMs + this.#intervalMs;
    this.#earlyCount = Math.max(this.#earlyCount - 1, 0);
    this.#hasUncommittedWork = false;
  }
}
