import { getOrCreate } from '@moldau/base';
import type { Turn, TurnTask } from '../broker-view.ts';

/** What a member of a share group holds on this broker, over all partitions. */
export class Holding {
  /** Number of its acquired records. */
  locks = 0;
  /** Whether it holds a last attempt, and so nothing else. */
  isAlone = false;
  /** Whether a partition keeps a last attempt for it. It gets no other records meanwhile. */
  isDraining = false;
  /** Number of times in a row that it did not finish its records in time. */
  failedDrains = 0;
  /** Monotonic time until which the member is not asked to drain again. */
  restEndMs: number = Number.NEGATIVE_INFINITY;
  /** Monotonic time at which its failed drains may be forgotten. */
  forgetMs: number = Number.NEGATIVE_INFINITY;
  readonly #waiting = new Set<TurnTask>();

  /** Remembers a partition that gives the member nothing until {@link wake}. */
  holdUp(partition: TurnTask): void {
    this.#waiting.add(partition);
  }

  /** Lets these partitions try again, in the order in which they were held up. */
  wake(turn: Turn): void {
    for (const partition of this.#waiting) turn.send(partition);
    this.#waiting.clear();
  }
}

/** The holdings of all members that read from this broker. */
export class MemberHoldings {
  readonly #groups = new Map<string, Map<string, Holding>>();

  /** Returns the holding of a member. The caller may keep it only while the member has locks or drains. */
  of(groupId: string, memberId: string): Holding {
    const members = getOrCreate(this.#groups, groupId, () => new Map<string, Holding>());
    return getOrCreate(members, memberId, () => new Holding());
  }

  /** Forgets the members without locks, drains and recent failed drains. Must be called periodically. */
  prune(nowMs: number): void {
    for (const [groupId, members] of this.#groups) {
      for (const [memberId, { locks, isDraining, forgetMs }] of members)
        if (locks === 0 && !isDraining && forgetMs <= nowMs) members.delete(memberId);
      if (members.size === 0) this.#groups.delete(groupId);
    }
  }
}
