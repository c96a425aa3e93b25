// A member that is still in its first read of a compacted partition is before tombstones that were dropped long ago. It
// needs none of them. The metadata of its commits says so to the member that goes on there.
import type { Offset } from '@moldau/base';
import type { CommittedOffset } from '../../cluster/coordinator/committed-offset.ts';

const MARK = /^moldau\.clean\.offset=(\d{1,15})$/;

/** Returns the metadata for a commit of this offset. */
export function markOf(cleanOffset: Offset | undefined, offset: Offset): string {
  return cleanOffset !== undefined && cleanOffset > offset ? `moldau.clean.offset=${cleanOffset}` : '';
}

/**
 * Returns the offset below which a reader that resumes here needs no tombstone. Undefined if the commit cannot tell: an
 * offset without an epoch was set and not reached by reading, and the application's own metadata leaves no room for a mark.
 */
export function cleanOffsetOf({ leaderEpoch, metadata }: CommittedOffset): Offset | undefined {
  if (leaderEpoch < 0) return undefined;
  if (metadata === '') return 0;
  const [, digits] = MARK.exec(metadata) ?? [];
  return digits === undefined ? undefined : Number(digits);
}
