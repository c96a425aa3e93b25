import type { Offset } from '@moldau/base';
import type { CompactionPlan } from '../compaction/plan.ts';
import type { RangeCount, UnfinishedRecords } from '../compaction/unfinished-records.ts';
import type { Segment } from '../segment/segment.ts';

/**
 * Share of the expired bytes that must be dirty for a thinning: finished since the last one, or in a later segment that has
 * finished records. A byte is dirty at most once in each way, which bounds the rewriting.
 */
const DIRTY_RATIO_MIN = 0.5;

/**
 * What a log knows of the jobs of its declared queues, in memory only. The log starts a new one, which knows nothing, when
 * its queues change and when it is truncated.
 *
 * A *thinning* is a compaction of the expired segments that removes the finished records, whatever their keys.
 */
export class QueueHold {
  unfinished: UnfinishedRecords | undefined;
  /** The end of the last thinning, and the number of unfinished records that it left below that offset. */
  thinned: { readonly end: Offset; readonly count: number } = { end: 0, count: 0 };

  /** Returns about the share of the bytes below the end of the last thinning that the counted records take. */
  thinnedShare(count: RangeCount): number {
    const now = count({ first: 0, end: this.thinned.end });
    return now >= this.thinned.count ? 1 : now / this.thinned.count;
  }

  /** Plans the thinning of the closed segments below `expiredEnd`. */
  plan(
    segments: readonly Segment[],
    { expiredEnd, tombstoneMs }: { readonly expiredEnd: Offset; readonly tombstoneMs: number },
  ): CompactionPlan | undefined {
    const { unfinished, thinned } = this;
    if (unfinished === undefined || expiredEnd < thinned.end) return undefined;
    const thinnedShare = this.thinnedShare(unfinished.count);
    let [end, bytes, cleanBytes] = [0, 0, 0];
    for (const [index, { baseOffset: first, sizeBytes }] of segments.entries()) {
      const next = segments[index + 1]?.baseOffset ?? Infinity;
      if (next > expiredEnd) break;
      end = next;
      // Retention deletes this segment without reading it.
      if (end <= unfinished.first) continue;
      bytes += sizeBytes;
      if (end <= thinned.end) cleanBytes += sizeBytes * thinnedShare;
      else if (unfinished.count({ first, end }) === end - first) cleanBytes += sizeBytes;
    }
    if (bytes === 0) return undefined;
    const dirtyRatio = 1 - cleanBytes / bytes;
    const isDue = dirtyRatio >= DIRTY_RATIO_MIN;
    return { dirtyStart: end, end, dirtyRatio, isOverdue: false, isDue, tombstoneMs, unfinished };
  }
}
