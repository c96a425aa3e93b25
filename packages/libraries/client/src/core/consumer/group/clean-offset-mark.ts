// A member that is still in its first read of a compacted partition is before tombstones that were dropped long ago. It
// needs none of them. The metadata of its commits says so to the member that goes on there.
import { type Offset, SINK_OFFSET_PREFIX } from '@moldau/base';
import type { CommittedOffset } from '../../cluster/coordinator/committed-offset.ts';

const MARK = /(?:^| )moldau\.clean\.offset=(\d{1,15})$/;

/** Returns the metadata for a commit of this offset. */
export function withMark(
  metadata: string,
  of: { readonly cleanOffset: Offset | undefined; readonly offset: Offset },
): string {
  const { cleanOffset = 0, offset } = of;
  return cleanOffset > offset && takesMark(metadata)
    ? `${metadata} moldau.clean.offset=${cleanOffset}`.trimStart()
    : metadata;
}

/**
 * Returns the offset below which a reader that resumes here needs no tombstone; undefined if the commit cannot tell. An
 * offset without an epoch was set, and not reached by reading.
 */
export function cleanOffsetOf({ leaderEpoch, metadata }: CommittedOffset): Offset | undefined {
  if (leaderEpoch < 0 || !takesMark(metadata.replace(MARK, ''))) return undefined;
  return Number(MARK.exec(metadata)?.[1] ?? 0);
}

/** An application's own metadata must come back unchanged. */
function takesMark(metadata: string): boolean {
  return metadata === '' || metadata.startsWith(SINK_OFFSET_PREFIX);
}
