// What a member adds to the metadata of its commits.
//
// - Whoever goes on at a member's commit needs all later tombstones, unless the commit has a clean offset. That is so in
//   the first read of a compacted partition, which is before tombstones that were dropped long ago. It is -1 until the
//   member has heard from the log.
// - Each member tells `dead-letter resend` that it passes over the letters of other groups.
import { type Offset, SINK_OFFSET_PREFIX, stringifiable } from '@moldau/base';
import { OBEYS_ADDRESSES } from '@moldau/records';
import type { CommittedOffset } from '../../cluster/coordinator/committed-offset.ts';
import type { Place } from '../fetch/partition-reader.ts';

const MARKS = new RegExp(`(?:^| )(?:moldau\\.clean\\.offset=(-1|\\d{1,15}) )?${OBEYS_ADDRESSES}$`);

type Marked = Pick<CommittedOffset, 'leaderEpoch' | 'metadata'>;

/** Returns what a commit stores beside its offset. */
export function withMarks({ offset, leaderEpoch }: Place, metadata: string, cleanOffset: Offset | undefined): Marked {
  const isFirstRead = cleanOffset === undefined ? leaderEpoch < 0 && offset > 0 : cleanOffset > offset;
  // Only the lack of an epoch is left to tell of a first read.
  if (!takesMarks(metadata)) return { leaderEpoch: isFirstRead ? -1 : leaderEpoch, metadata };
  const clean = isFirstRead ? ` moldau.clean.offset=${cleanOffset ?? -1}` : '';
  return { leaderEpoch, metadata: `${metadata}${clean} ${OBEYS_ADDRESSES}`.trimStart() };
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
 * Returns the offset below which a reader that resumes here needs no tombstone; undefined if it begins a first read. An
 * offset with neither marks nor an epoch was set, and not reached by reading.
 */
export function cleanOffsetOf({ leaderEpoch, metadata }: Marked): Offset | undefined {
  if (withoutMarks(metadata) === metadata) return leaderEpoch < 0 ? undefined : 0;
  const cleanOffset = Number(MARKS.exec(metadata)?.[1] ?? 0);
  return cleanOffset < 0 ? undefined : cleanOffset;
}

/** An application's own metadata must come back unchanged. */
function takesMarks(metadata: string): boolean {
  return metadata === '' || metadata.startsWith(SINK_OFFSET_PREFIX);
}
