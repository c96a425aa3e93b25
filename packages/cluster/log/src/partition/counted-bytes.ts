import { isMissing, type Offset } from '@moldau/base';
import type { RangeCount } from '../compaction/unfinished-records.ts';
import type { Chunk } from '../segment/chunk.ts';
import type { Segment } from '../segment/segment.ts';
import type { SegmentStore } from '../segment/segment-store.ts';
import type { QueueHold } from './queue-hold.ts';

/** The offsets `[first, end)`, and the size of their batches. */
interface SizedRange {
  readonly first: Offset;
  readonly end: Offset;
  readonly bytes: number;
}

interface SizedLog {
  readonly store: SegmentStore;
  readonly writtenEnd: Offset;
  readonly unwritten: readonly Chunk[];
  readonly hold: QueueHold | undefined;
}

/**
 * Estimates the size of some records of a log without reading any. It takes the records between two entries of an index to
 * be of equal size, and likewise all records that a thinning has left.
 */
export async function countedBytes(
  { store, writtenEnd, unwritten, hold }: SizedLog,
  count: RangeCount,
): Promise<number> {
  const partOf = (range: SizedRange): number => (range.bytes * count(range)) / Math.max(1, range.end - range.first);
  let sum = 0;
  for (const { baseOffset: first, endOffset: end, bytes } of unwritten)
    sum += partOf({ first, end, bytes: bytes.length });
  const [thinnedEnd, thinnedShare] = hold === undefined ? [0, 0] : [hold.thinned.end, hold.thinnedShare(count)];
  const ranges = store.segments.map((segment, at) => {
    const end = store.segments[at + 1]?.baseOffset ?? writtenEnd;
    return { segment, first: segment.baseOffset, end, bytes: segment.sizeBytes };
  });
  for (const range of ranges) {
    const counted = count(range);
    if (counted === 0) continue;
    if (range.end <= thinnedEnd) sum += range.bytes * thinnedShare;
    else if (counted === range.end - range.first) sum += range.bytes;
    else for (const part of await indexedParts(store, range)) sum += partOf(part);
  }
  return Math.round(sum);
}

/** Splits a segment at the entries of its index. A segment that was removed meanwhile stays whole. */
async function indexedParts(
  store: SegmentStore,
  whole: SizedRange & { readonly segment: Segment },
): Promise<SizedRange[]> {
  if (!store.segments.includes(whole.segment)) return [whole];
  try {
    const entries = await store.use(whole.segment, ({ index }) => Promise.resolve(index.entries));
    return entries
      .filter(({ offset }) => offset < whole.end)
      .map(({ offset, position }, at) => ({
        first: offset,
        end: Math.min(entries[at + 1]?.offset ?? Infinity, whole.end),
        bytes: Math.min(entries[at + 1]?.position ?? Infinity, whole.bytes) - position,
      }));
  } catch (error) {
    if (isMissing(error) && !store.segments.includes(whole.segment)) return [whole];
    throw error;
  }
}
