import type { ShareGroupConfig } from '@moldau/metadata';
import type { RateUse, TakePermitsRequest } from '@moldau/proto';

// Counts the permits of one rate limit. Pure: takes requests and monotonic times, returns results.
//
//   free ──grant──> open ──reported as used──> used ──a window later──> free
//                    └──reported as unused, or a window after the grant has expired──> free
//
// A permit is free again no sooner than a window after its delivery. So no window has more deliveries than the limit.

/**
 * Number of slots into which a window is divided, to bound the memory. All deliveries of a slot count at the time of
 * its last.
 */
const SLOTS = 1000;
/**
 * Maximum number of grants whose use is not reported yet. A partition has one, and leaves it behind if its broker
 * fails.
 */
const OPEN_GRANTS_MAX = 10_000;

export type Rate = Pick<ShareGroupConfig, 'rateLimit' | 'rateWindowMs'>;

interface Grant {
  /** The sequence number of the request that got the grant. */
  readonly sequence: number;
  readonly count: number;
  /** Monotonic time after which the holder no longer uses the permits. */
  readonly endMs: number;
}

export class RateWindow {
  /** The grants whose use is not reported yet, by holder and the oldest first. */
  readonly #open = new Map<string, Grant>();
  /** The used permits by slot, the oldest first. */
  readonly #used: { readonly firstMs: number; lastMs: number; count: number }[] = [];
  /** Number of permits that count against the rate limit. */
  #taken = 0;
  #spent = 0;

  /** Number of permits that were ever granted, without those that came back while they were valid. */
  get spent(): number {
    return this.#spent;
  }

  get isEmpty(): boolean {
    return this.#taken === 0;
  }

  /** Returns the number of permits that may be granted now. */
  free({ rateLimit, rateWindowMs }: Rate, nowMs: number): number {
    const startMs = nowMs - rateWindowMs;
    while ((this.#used[0]?.lastMs ?? nowMs) <= startMs) this.#taken -= this.#used.shift()?.count ?? 0;
    for (const [holder, { count, endMs }] of this.#open) {
      if (endMs > startMs) break;
      this.#open.delete(holder);
      this.#taken -= count;
    }
    return this.#open.size < OPEN_GRANTS_MAX ? Math.max(0, rateLimit - this.#taken) : 0;
  }

  /** Returns when the next used permit is free again. */
  nextFreeMs({ rateWindowMs }: Rate): number {
    return (this.#used[0]?.lastMs ?? Number.POSITIVE_INFINITY) + rateWindowMs;
  }

  /** Records a grant. The holder's earlier grant must have been ended with {@link settle}. */
  grant(holder: string, grant: Grant): void {
    this.#open.set(holder, grant);
    this.#taken += grant.count;
    this.#spent += grant.count;
  }

  /** Returns the permits that count. Those of a valid grant count at `openAtMs`, because they may be granted again. */
  uses({ nowMs, openAtMs }: Readonly<Record<'nowMs' | 'openAtMs', number>>): RateUse[] {
    return [
      ...this.#used.map(({ lastMs, count }) => ({ atMs: lastMs, count })),
      ...Array.from(this.#open.values(), ({ endMs, count }) => ({ atMs: nowMs < endMs ? openAtMs : endMs, count })),
    ];
  }

  /** Replaces all permits by these used ones, of which the oldest is first. */
  restore(uses: readonly RateUse[]): void {
    this.#open.clear();
    this.#used.splice(0, Infinity, ...uses.map(({ atMs, count }) => ({ firstMs: atMs, lastMs: atMs, count })));
    this.#taken = uses.reduce((sum, { count }) => sum + count, 0);
  }

  /** Ends the open grant of the request's holder. Returns false if the request is not newer than that grant. */
  settle(
    {
      holder,
      sequence,
      usedSequence,
      used,
      usedAgoMs,
    }: Pick<TakePermitsRequest, 'holder' | 'sequence' | 'usedSequence' | 'used' | 'usedAgoMs'>,
    { rateWindowMs }: Rate,
    nowMs: number,
  ): boolean {
    const grant = this.#open.get(holder);
    if (grant === undefined) return true;
    if (sequence <= grant.sequence) return false;
    this.#open.delete(holder);
    this.#taken -= grant.count;
    // If the holder had a later grant, its report of this one has gone to another broker.
    const reported = usedSequence === grant.sequence ? Math.min(used, grant.count) : grant.count;
    const hasArrived = usedSequence >= grant.sequence;
    const count = hasArrived ? reported : 0;
    if (nowMs < grant.endMs) this.#spent -= grant.count - count;
    if (count === 0) return true;
    this.#taken += count;
    const atMs = Math.min(nowMs - usedAgoMs, grant.endMs);
    const last = this.#used.at(-1);
    if (last === undefined || atMs - last.firstMs >= rateWindowMs / SLOTS) {
      this.#used.push({ firstMs: atMs, lastMs: atMs, count });
    } else {
      last.lastMs = Math.max(last.lastMs, atMs);
      last.count += count;
    }
    return true;
  }
}
