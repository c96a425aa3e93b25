import { RecentlyUsed, topicNameProblem } from '@moldau/base';
import type { StuckRecord, TimeSpent } from '@moldau/proto';

/** Members whose report is kept. A lost report comes again with the next heartbeat. */
const MEMBERS_MAX = 10_000;

/** What a member of Moldau's client says about itself in a heartbeat. */
export interface MemberReport {
  readonly stuckAt?: StuckRecord | undefined;
  readonly timeSpent?: TimeSpent | undefined;
}

/** The last report of each member, in memory. Only the diagnosis uses them. */
export class MemberReports {
  readonly #stuck = new RecentlyUsed<string, StuckRecord>({ entriesMax: MEMBERS_MAX });
  /** Apart from the stuck records, which are rare, and which the times of all members would push out. */
  readonly #times = new RecentlyUsed<string, TimeSpent>({ entriesMax: MEMBERS_MAX });

  /** Must be called only for a heartbeat that was accepted. */
  report(groupId: string, memberId: string, { stuckAt, timeSpent }: MemberReport): void {
    const key = keyOf(groupId, memberId);
    if (stuckAt === undefined || topicNameProblem(stuckAt.topic) !== undefined) this.#stuck.delete(key);
    else this.#stuck.set(key, stuckAt);
    if (timeSpent === undefined) this.#times.delete(key);
    else this.#times.set(key, timeSpent);
  }

  of(groupId: string, memberId: string): MemberReport {
    const key = keyOf(groupId, memberId);
    return { stuckAt: this.#stuck.get(key), timeSpent: this.#times.get(key) };
  }
}

function keyOf(groupId: string, memberId: string): string {
  return `${groupId.length} ${groupId}${memberId}`;
}
