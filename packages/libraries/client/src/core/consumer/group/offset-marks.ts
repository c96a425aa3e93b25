// What a member adds to the metadata of its commits.
//
// - A member that is still in its first read of a compacted partition is before tombstones that were dropped long ago. It
//   needs none of them, and says so to the member that goes on there.
// - Each member tells `dead-letter resend` that it passes over the letters of other groups.
import { type Offset, SINK_OFFSET_PREFIX, stringifiable } from '@moldau/base';
import { OBEYS_ADDRESSES } from '@moldau/records';
import type { CommittedOffset } from '../../cluster/coordinator/committed-offset.ts';

const MARKS = new RegExp(`(?:^| )(?:moldau\\.clean\\.offset=(\\d{1,15}) )?${OBEYS_ADDRESSES}$`);

/** Returns the metadata for a commit of this offset. */
export function withMarks(
  metadata: string,
  of: { readonly cleanOffset: Offset | undefined; readonly offset: Offset },
): string {
  if (!takesMarks(metadata)) return metadata;
  const { cleanOffset = 0, offset } = of;
  return `${metadata}${cleanOffset > offset ? ` moldau.clean.offset=${cleanOffset}` : ''} ${OBEYS_ADDRESSES}`.trimStart();
}

/** Returns a stored offset as the application has committed it. */
export function withOwnMetadata(committed: CommittedOffset): CommittedOffset {
  return stringifiable({ ...committed, metadata: withoutMarks(committed.metadata) });
}

export function withoutMarks(metadata: string): string {
  const own = metadata.replace(MARKS, '');
  return takesMarks(own) ? own : metadata;
}

/**
 * Returns the offset below which a reader that resumes here needs no tombstone; undefined if the commit cannot tell. An
 * offset without an epoch was set, and not reached by reading.
 */
export function cleanOffsetOf({ leaderEpoch, metadata }: CommittedOffset): Offset | undefined {
  if (leaderEpoch < 0 || !takesMarks(withoutMarks(metadata))) return undefined;
  return Number(MARKS.exec(metadata)?.[1] ?? 0);
}

/** An application's own metadata must come back unchanged. */
function takesMarks(metadata: string): boolean {
  return metadata === '' || metadata.startsWith(SINK_OFFSET_PREFIX);
}
