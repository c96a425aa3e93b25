import type { NodeId, Offset } from '@moldau/base';

/** The part of a leader's state that shows who is behind. */
interface Members {
  readonly isr: readonly NodeId[];
  readonly highWatermark: Offset;
  readonly round: number;
  countedEndOf(brokerId: NodeId): Offset | undefined;
  roundOf(brokerId: NodeId): number;
}

/**
 * Finds the one member of an ISR for which all others wait. It marks the leader's counted end and round, and sets the
 * next mark when all members have reached this one. The time runs only while exactly one member lacks the mark. So a delay that
 * several members share, such as that of a busy machine or of the leader's own network, counts for nobody.
 */
export class Straggler {
  #mark: Offset = 0;
  #markedRound = 0;
  #brokerId: NodeId | undefined;
  #sinceMs = 0;

  /** Undefined if no member lacks the mark, or several do. */
  get brokerId(): NodeId | undefined {
    return this.#brokerId;
  }

  /** Returns how long the others have waited for the straggler. */
  waitedMs(nowMs: number): number {
    return nowMs - this.#sinceMs;
  }

  /** Called after each change of the members or their ends. */
  observe(members: Members, leaderEnd: Offset, nowMs: number): void {
    let behind = 0;
    let last: NodeId | undefined;
    for (const brokerId of members.isr) {
      // A member that has not reported yet has all records below the high watermark.
      const end = members.countedEndOf(brokerId) ?? members.highWatermark;
      if (end >= this.#mark && members.roundOf(brokerId) >= this.#markedRound) continue;
      behind++;
      last = brokerId;
    }
    const brokerId = behind === 1 ? last : undefined;
    if (brokerId !== this.#brokerId) this.#sinceMs = nowMs;
    this.#brokerId = brokerId;
    if (behind > 0 || (this.#mark === leaderEnd && this.#markedRound === members.round)) return;
    this.#mark = leaderEnd;
    this.#markedRound = members.round;
    this.observe(members, leaderEnd, nowMs);
  }

  /** Does not count a stall of the leader, during which it has read no reports. */
  excuse(stalledMs: number, nowMs: number): void {
    this.#sinceMs = Math.min(nowMs, this.#sinceMs + stalledMs);
  }
}
