// A letter is settled when it was sent back or discarded. A log deletes only from its start, so settled letters stay
// behind one that is kept. Whoever settles letters counts those that stay, and brokers subtract them from the failed jobs.
// The metadata of an offset of `resentGroupOf` is a JSON array, and one of its objects has the count as its field `tally`.

const RESENT_PREFIX = 'moldau-resent-';

/** The settled letters among the offsets `[start, end)` of one partition. */
export interface SettledTally {
  readonly start: number;
  readonly end: number;
  /** The leader epoch of the record before `end`. */
  readonly epoch: number;
  /** By {@link tallyKey}. */
  readonly counts: Readonly<Record<string, number>>;
}

/** The group that remembers which letters of a topic are settled. It is also the transactional id of the senders. */
export function resentGroupOf(topic: string): string {
  return RESENT_PREFIX + topic;
}

/** The inverse of {@link resentGroupOf}; undefined for any other group. */
export function topicOfResentGroup(groupId: string): string | undefined {
  return groupId.startsWith(RESENT_PREFIX) ? groupId.slice(RESENT_PREFIX.length) : undefined;
}

/** Names the queue of a letter. */
export function tallyKey({ topic, group }: Partial<Readonly<Record<'topic' | 'group', string | undefined>>>): string {
  return `${topic} ${group}`;
}

/**
 * Returns how many letters of a queue in a log are sure to be settled. Any consumer of the group can store metadata, so
 * text without a valid tally settles none.
 */
export function settledCount(
  metadata: string,
  key: string,
  log: { readonly start: number; readonly endOf: (epoch: number) => number | undefined },
): number {
  const { start, end, epoch, counts } = Object(tallyIn(metadata));
  const count = Object(counts)[key];
  // After a truncation, other letters have those offsets.
  if (![start, end, epoch, count].every(Number.isSafeInteger) || (log.endOf(epoch) ?? 0) < end) return 0;
  return Math.max(count - Math.max(log.start - start, 0), 0);
}

function tallyIn(metadata: string): unknown {
  try {
    const ranges: unknown = JSON.parse(metadata || '[]');
    return Array.isArray(ranges) ? ranges.find((range) => range?.tally !== undefined)?.tally : undefined;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw error;
  }
}
