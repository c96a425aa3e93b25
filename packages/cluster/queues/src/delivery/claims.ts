import { type LeaderEpoch, NO_LEADER_EPOCH, type Offset } from '@moldau/base';
import type { ShareClaimant } from '@moldau/proto';
import type { PartitionLeader } from '../broker-view.ts';
import { CLAIM_MS, type Claim, type ClaimOutcome, LOCK_STORED_AFTER_MS } from '../state/record-locks.ts';
import type { AcknowledgeType, SharePartition } from '../state/share-partition.ts';
import { type ShareContext, type ShareOwner, shareNow } from './share-context.ts';

/** Maximum number of unread records that newer ones pass. They are read for that, and their keys take memory. */
const PASSED_MAX = 10_000;
/** Time for which a broker that stops delivers nothing. If it still leads then, it may have no successor. */
const HAND_OVER_MS = 2_000;

/** The highest age of a claimant that counts. Ticks of a longer absence are missed, as no job may block for longer. */
const AGE_MS_MAX = 60 * 60_000;

type Owner = ShareOwner & { readonly state: SharePartition | undefined };

/**
 * Keeps records for the members that got them from an earlier leader or over an earlier stream. The youngest locks are not
 * stored. So a new leader first waits for claims, and meanwhile delivers no record that is older than its epoch.
 */
export class Claims {
  readonly #context: ShareContext;
  readonly #owner: Owner;
  readonly #leader: PartitionLeader;
  /** Monotonic time at which the wait for claims ends; infinite until this leader can grant them. */
  #waitEndMs: number;
  #hasClaimants = false;
  /** Monotonic time at which the oldest claimant has started. */
  #startedMs = Number.POSITIVE_INFINITY;
  #storeAtMs = 0;
  #handOverEndMs = Number.NEGATIVE_INFINITY;

  constructor(context: ShareContext, owner: Owner, leader: PartitionLeader) {
    this.#context = context;
    this.#owner = owner;
    this.#leader = leader;
    const hasWaited = context.claimsAwaited.get(owner.partition.role)?.has(owner.key.groupId) === true;
    this.#waitEndMs = hasWaited ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
  }

  /** Whether the record must not be delivered yet. A plain group of Kafka's consumers, which cannot claim, does not wait. */
  keepsBack(offset: Offset): boolean {
    if (offset >= this.#leader.epochStart || this.#waitEndMs === Number.NEGATIVE_INFINITY) return false;
    const { partition, key } = this.#owner;
    return this.#hasClaimants || partition.config.queueGroups.includes(key.groupId);
  }

  /** Returns the offset from which deliveries go on while earlier records are kept back; otherwise 0. */
  passingStart({ endOffset }: SharePartition): Offset {
    const { epochStart } = this.#leader;
    return this.keepsBack(0) && epochStart - endOffset <= PASSED_MAX ? epochStart : 0;
  }

  /** Returns the epoch by which {@link hasRecord} recognizes this record, and those before it. */
  epochAt(offset: Offset): LeaderEpoch {
    return (
      this.#owner.partition.history.epochs.entries.findLast(({ startOffset }) => startOffset <= offset)?.epoch ??
      NO_LEADER_EPOCH
    );
  }

  /**
   * Whether the log has the record that was delivered. After an unclean election its offset may belong to another one. Two
   * logs that have an epoch are equal until one of them ends it.
   *
   * @throws RequestError while the epochs of the records in the bucket are unknown
   */
  hasRecord(offset: Offset, epoch: LeaderEpoch): boolean {
    const { log, history } = this.#owner.partition;
    if (offset < 0 || offset >= log.endOffset) return false;
    if (offset < log.startOffset) history.knownStart();
    const own = this.epochAt(offset);
    return own === epoch || (own < epoch && history.epochs.entries.some((each) => each.epoch === epoch));
  }

  /** Decides a claim whose record was read. */
  decide(state: SharePartition, claim: Claim, type: AcknowledgeType): ClaimOutcome {
    const now = shareNow(this.#context);
    const outcome = state.recordLocks.claim(claim, now);
    // The member wanted the record to be delivered again, and it was.
    if (outcome === 'refused' && (type === 'release' || type === 'handBack')) return 'ended';
    if (outcome === 'refused') this.#context.counters.claimsRefused++;
    if (outcome !== 'granted') return outcome;
    this.#context.counters.claims++;
    state.recordLocks.storeNow(claim.offset, claim.offset + 1, now);
    return outcome;
  }

  /** The age of the oldest claimant that has subscribed; 0 without one. */
  get claimantAgeMs(): number {
    return Math.min(Math.max(0, Math.floor(this.#context.broker.clock.nowMs() - this.#startedMs)), AGE_MS_MAX);
  }

  subscribed(memberId: string, claimant: ShareClaimant): void {
    this.#startedMs = Math.min(this.#startedMs, this.#context.broker.clock.nowMs() - claimant.ageMs);
    this.#hasClaimants = true;
    this.#owner.state?.recordLocks.reconnected(memberId, claimant, shareNow(this.#context));
  }

  /**
   * Ends the wait, and stores locks. Must be called periodically.
   *
   * @param of `stalledMs`: time in which no claim could arrive. `isDeciding`: whether some have arrived and wait for a read
   */
  tick(state: SharePartition, of: { readonly stalledMs: number; readonly isDeciding: boolean }): void {
    const now = shareNow(this.#context);
    if (this.#leader.reachedEpochStart) this.#waitEndMs = Math.min(this.#waitEndMs + of.stalledMs, now.ms + CLAIM_MS);
    if (Number.isFinite(this.#waitEndMs) && this.#waitEndMs <= now.ms && !of.isDeciding) this.endWait();
    if (now.ms < this.#storeAtMs) return;
    this.#storeAtMs = now.ms + LOCK_STORED_AFTER_MS;
    if (state.recordLocks.store(now, LOCK_STORED_AFTER_MS)) this.#context.broker.turn.send(this.#owner);
  }

  /** Makes changes of the youngest locks too, whose members may be blocked beyond the next leader's wait. Returns whether there are locks. */
  storeAll(state: SharePartition): boolean {
    if (!this.#hasClaimants) return false;
    state.recordLocks.store(shareNow(this.#context), Number.NEGATIVE_INFINITY);
    return state.locks > 0;
  }

  beginHandOver(): void {
    if (this.#hasClaimants) this.#handOverEndMs = this.#context.broker.clock.nowMs() + HAND_OVER_MS;
  }

  /** Whether no lock may begin, because the next leader would not know it. */
  get isHandingOver(): boolean {
    return Number.isFinite(this.#handOverEndMs) && this.#context.broker.clock.nowMs() < this.#handOverEndMs;
  }

  /** Delivers all records from now on, also after the state was opened again in this epoch. */
  endWait(): void {
    const { claimsAwaited } = this.#context;
    const { partition, key } = this.#owner;
    this.#waitEndMs = Number.NEGATIVE_INFINITY;
    claimsAwaited.set(partition.role, (claimsAwaited.get(partition.role) ?? new Set<string>()).add(key.groupId));
  }
}
