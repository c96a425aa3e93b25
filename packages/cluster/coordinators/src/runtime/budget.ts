// A coordinator cannot know whether the owner of an idle group or transactional id will return. So by default no timer
// deletes them. They go only when the broker needs their room, the longest idle first.

/** Whatever was used within this time stays. So a flood of new names cannot push out a program that merely pauses. */
export const IDLE_MS_MIN: number = 7 * 86_400_000;
/** The share of a coordinator's limit of entries that is its budget. The rest admits new ones until the next check. */
export const BUDGET_SHARE = 0.9;
/** A coordinator that has written nothing for this time writes the time to its log. Its successor counts on from there. */
const UNNOTED_MS_MAX = 3_600_000;
/** With a short expiry time, it does that more often: this many times within it. */
const TIME_NOTES_PER_EXPIRY = 100;

/** A group or a transactional id that may be deleted. */
export interface IdleEntry {
  readonly idleMs: number;
  readonly bytes: number;
}

/** Returns the entries whose deletion removes the excess over both budgets, or all that are idle for long enough. */
export function longestIdle<T extends IdleEntry>(
  entries: readonly T[],
  excess: { readonly count: number; readonly bytes: number },
): T[] {
  const going: T[] = [];
  let freedBytes = 0;
  const oldestFirst = entries.filter(({ idleMs }) => idleMs >= IDLE_MS_MIN).sort((a, b) => b.idleMs - a.idleMs);
  for (const entry of oldestFirst) {
    if (going.length >= excess.count && freedBytes >= excess.bytes) break;
    going.push(entry);
    freedBytes += entry.bytes;
  }
  return going;
}

/** Returns how much idle time a change of the coordinator may lose. */
export function unnotedMsMax(expiryMs: number): number {
  return Math.min(expiryMs / TIME_NOTES_PER_EXPIRY, UNNOTED_MS_MAX);
}
