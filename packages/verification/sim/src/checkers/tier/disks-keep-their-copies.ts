import { getOrCreate } from '@moldau/base';
import type { Eviction } from '../../ghost/bucket-ghost.ts';
import type { PartitionGhost } from '../../ghost/partition-ghost.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/** More than the header of a batch and the frame of its record. */
const OVERHEAD_BYTES = 100;

export const disksKeepTheirCopies: Invariant = {
  name: 'tier/disks-keep-their-copies',
  // Limits of the check: the lowest local retention that the topic ever had counts, and sizes are estimated from above;
  // not for topics with retention; short replicas are judged on the healed cluster, which has 40 s and the time for
  // the first compactions that are due in the bucket.
  sentence:
    'The start of a log rises only over records that retention, local retention or a request lets go. Without a local retention, every member of the ISR comes to hold all records, also a new, moved or repaired one.',
  create() {
    const check = violationReporter(disksKeepTheirCopies.name);
    let next = 0;
    // A follower takes its leader's start, also before it has the later records whose size justifies that.
    const firstDirectories = new Map<string, string>();
    return ({ ghost: { bucket, everKnown } }) => {
      for (const eviction of next < bucket.evictions.length ? bucket.evictions.slice(next) : []) {
        const { key, startOffset, directory } = eviction;
        const known = everKnown.get(key);
        const first = getOrCreate(firstDirectories, `${key} ${startOffset}`, () => directory);
        check(
          known === undefined || first !== directory || isAllowed(eviction, known),
          () => `${directory} gives up ${key} below ${startOffset}, which its configs tell it to keep`,
        );
      }
      next = bucket.evictions.length;
      check(bucket.overdue.copies.length === 0, () => bucket.overdue.copies.join('; '));
    };
  },
};

function isAllowed(eviction: Eviction, known: PartitionGhost): boolean {
  return known.mayDeleteBelow(eviction.startOffset) || hasExpiredBelow(eviction, known, known.localRetention);
}

/** Returns whether these limits let go of all records below the start of a log. */
export function hasExpiredBelow(
  { startOffset, endOffset, wallMs }: Pick<Eviction, 'startOffset' | 'endOffset' | 'wallMs'>,
  known: PartitionGhost,
  { ms, bytes }: PartitionGhost['localRetention'],
): boolean {
  const last = known.pastWithin({ start: 0, end: startOffset }).at(-1);
  if (last === undefined || (last.batchMs ?? 0) + ms <= wallMs) return true;
  // The size of a record that is not replicated yet is unknown.
  if (endOffset > known.committedEnd) return bytes < Infinity;
  const sizes = known.pastWithin({ start: startOffset }).map(({ key = '', value }) => key.length + value.length);
  return sizes.reduce((sum, size) => sum + size + OVERHEAD_BYTES, 0) >= bytes;
}
