import { type Clock, type MetadataOffset, RecentlyUsed } from '@moldau/base';
import type { Lease } from './lease.ts';

const POSITIONS_MAX = 10_000;
/** After this time a position is checked anew, because another client may really have reached it. */
const KEPT_MS = 30_000;

/**
 * Decides whether a client that is ahead of a leader may have come that far at a successor.
 *
 * For a suspect, or behind a slow link, no past response to a heartbeat rules that out. So the position is remembered for
 * the client's retries: if this broker still led when a later heartbeat arrived, no successor can have given it out.
 */
export class DoubtedPositions {
  readonly #clock: Clock;
  readonly #lease: Lease;
  readonly #appliedOffset: () => MetadataOffset;
  readonly #firstSeenMs = new RecentlyUsed<string, number>({ entriesMax: POSITIONS_MAX });

  constructor(clock: Clock, lease: Lease, appliedOffset: () => MetadataOffset) {
    this.#clock = clock;
    this.#lease = lease;
    this.#appliedOffset = appliedOffset;
  }

  /** @param position names the partition, and what the client has claimed */
  mayBeOfSuccessor(position: string, { hasOtherReplicas }: { readonly hasOtherReplicas: boolean }): boolean {
    const nowMs = this.#clock.nowMs();
    const isInDoubt = this.#lease.mayMissChange(nowMs) || (this.#lease.isSuspect && hasOtherReplicas);
    if (!isInDoubt) return false;
    const firstSeenMs = this.#firstSeenMs.get(position);
    if (firstSeenMs !== undefined && nowMs - firstSeenMs < KEPT_MS)
      return !this.#lease.knowsChangesUntil(firstSeenMs, this.#appliedOffset());
    this.#firstSeenMs.set(position, nowMs);
    return true;
  }
}
