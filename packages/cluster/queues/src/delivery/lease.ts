import type { Clock, LeaderEpoch } from '@moldau/base';

// A leader whose metadata lags may not know that it is deposed, and would deliver what its successor has finished. So it
// delivers only under a lease, which each accepted write of the state renews. The successor fences these writes when it
// opens the state, and confirms no acknowledgement until that lease has ended.

/** Duration of the lease from the moment at which a write is sent. Short, because a failover waits for its end. */
const LEASE_MS = 250;
/** Time for which a new leader waits for its predecessor's lease to end. It allows for a clock that runs slow. */
const PREDECESSOR_LEASE_MS = LEASE_MS * 1.1;

/** The time in which this leader may deliver the records of a share partition, and in which its predecessor still may. */
export class Lease {
  readonly #clock: Clock;
  #endMs = Number.NEGATIVE_INFINITY;
  #predecessorEndMs = Number.NEGATIVE_INFINITY;
  #predecessorEndWallMs = 0;
  /** Since when a delivery has waited for a renewal. */
  #awaitedSinceMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Whether a delivery waits for a write that renews the lease. */
  get isRenewing(): boolean {
    return this.#awaitedSinceMs !== undefined;
  }

  /** For how long it has waited; undefined if none waits. */
  get renewingMs(): number | undefined {
    return this.#awaitedSinceMs === undefined ? undefined : this.#clock.nowMs() - this.#awaitedSinceMs;
  }

  get predecessorMayDeliver(): boolean {
    return this.#clock.nowMs() < this.#predecessorEndMs;
  }

  /** Unix time until which an earlier leader may have delivered records; -1 if none has. */
  get predecessorEndWallMs(): number {
    return this.#predecessorEndWallMs;
  }

  /** Whether the lease lasts beyond this monotonic time. */
  covers(timeMs: number): boolean {
    return timeMs < this.#endMs;
  }

  /** Begins the lease, after the coordinator has opened the state for a request that was sent at `sentMs`. */
  begin(sentMs: number, of: { readonly leaderEpoch: LeaderEpoch; readonly hasStartOffset: boolean }): void {
    this.#endMs = sentMs + LEASE_MS;
    // No leader has delivered from a state without a start offset.
    if (of.leaderEpoch > 0 && of.hasStartOffset) this.#predecessorEndMs = this.#clock.nowMs() + PREDECESSOR_LEASE_MS;
    this.#predecessorEndWallMs = of.hasStartOffset ? this.#clock.wallMs() + PREDECESSOR_LEASE_MS : -1;
  }

  /** Notes that a delivery waits for the next write. The caller must cause one. */
  awaitRenewal(): void {
    this.#awaitedSinceMs ??= this.#clock.nowMs();
  }

  /** Renews the lease, after the coordinator has accepted a write that was sent at `sentMs`. Returns whether a delivery has waited for it. */
  renew(sentMs: number): boolean {
    const wasAwaited = this.isRenewing;
    this.#endMs = sentMs + LEASE_MS;
    this.#awaitedSinceMs = undefined;
    return wasAwaited;
  }
}
