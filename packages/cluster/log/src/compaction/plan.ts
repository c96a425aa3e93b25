import type { Offset } from '@moldau/base';
import { isWithin } from '../age-clock.ts';
import type { CompactionConfig } from '../log-config.ts';
import { type AgeNow, agesFromMs } from '../record-age.ts';
import type { Segment } from '../segment/segment.ts';
import type { CompactionScope } from './enter-keys.ts';
import type { UnfinishedRecords } from './unfinished-records.ts';

/** The parts of a log that the planner needs. */
export interface CompactibleLog {
  /** All segments, in order. */
  readonly segments: readonly Segment[];
  readonly startOffset: Offset;
  /** Records from this offset on may still be truncated, or belong to an open transaction. */
  readonly stableEnd: Offset;
  readonly compactedEnd: Offset;
  /** End offset of the last segment; undefined while a write extends it. */
  readonly writtenEnd: Offset | undefined;
  /** When a compaction last reached the end of its plan; undefined if none has in this run. */
  readonly compactedMs: number | undefined;
  /** When the compacted part is compacted again, to drop its tombstones. */
  readonly tombstonesDueMs: number;
}

/**
 * After a compaction, a log is not overdue for this share of `max.compaction.lag.ms`. A new replica gets old segments
 * for hours, and would otherwise compact its whole log again for each of them.
 */
const REST_SHARE = 1 / 32;

/** The plan for the next compaction of a log. */
export interface CompactionPlan extends CompactionScope {
  /** Offset from which on the log has not been compacted. */
  readonly dirtyStart: Offset;
  /** End of the segments that may be compacted now. */
  readonly end: Offset;
  /** Of the bytes before `end`, the share that has not been compacted yet. */
  readonly dirtyRatio: number;
  /** Whether a segment has waited for its compaction for longer than `max.compaction.lag.ms`. */
  readonly isOverdue: boolean;
  /** Whether the log should be compacted now: it is overdue, enough of it is not compacted yet, or its tombstones are due. */
  readonly isDue: boolean;
  /** See {@link CompactionConfig.tombstoneMs}. */
  readonly tombstoneMs: number;
  /** Set for a log with declared queues. The compaction then keeps exactly these records, whatever their keys. */
  readonly unfinished?: UnfinishedRecords;
  /** Set for a trim, which removes only the batches that end at or below this offset. */
  readonly trimsBelow?: Offset;
}

/**
 * Plans the compaction of a log. Only whole segments are compacted. The last one takes the appends, and is left alone
 * until {@link closingMs}. The plan also ends before the first segment that reaches beyond `stableEnd`, or that has a
 * record younger than `lagMsMin`.
 */
export function compactionPlan(log: CompactibleLog, config: CompactionConfig, now: AgeNow): CompactionPlan {
  const { nowMs } = now;
  const dirtyStart = Math.max(log.startOffset, log.compactedEnd);
  const isResting = isWithin(log.compactedMs, nowMs, config.lagMsMax * REST_SHARE);
  let end = dirtyStart;
  let [cleanBytes, cleanEnd, dirtyBytes, isOverdue] = [0, -1, 0, false];
  for (const [index, segment] of log.segments.entries()) {
    const isClosing = !isResting && index === log.segments.length - 1 && closingMs(segment, config) <= nowMs;
    const segmentEnd = isClosing ? log.writtenEnd : log.segments[index + 1]?.baseOffset;
    if (segmentEnd === undefined || segmentEnd > log.stableEnd) break;
    if (segmentEnd <= dirtyStart) {
      cleanBytes += segment.sizeBytes;
      cleanEnd = segmentEnd;
      continue;
    }
    if (config.lagMsMin > 0 && agesFromMs(segment, now) > nowMs - config.lagMsMin) break;
    dirtyBytes += segment.sizeBytes;
    isOverdue ||= isClosing || (!isResting && segment.createdMs < nowMs - config.lagMsMax);
    end = segmentEnd;
  }
  const dirtyRatio = dirtyBytes === 0 ? 0 : dirtyBytes / (cleanBytes + dirtyBytes);
  const isWholeSegments = dirtyBytes > 0 || cleanEnd === end;
  const areTombstonesDue = log.tombstonesDueMs <= nowMs;
  const isDue = isWholeSegments && (isOverdue || dirtyRatio > config.dirtyRatioMin || areTombstonesDue);
  const { tombstoneMs, keepsHistory = false } = config;
  return { dirtyStart, end, dirtyRatio, isOverdue, isDue, tombstoneMs, keepsHistory, areTombstonesDue };
}

/**
 * Returns the time at which a compaction closes the last segment of a log. Otherwise only the next append would close
 * it, and a quiet log would keep its deleted values for ever.
 */
export function closingMs(last: Segment, { lagMsMin, lagMsMax }: CompactionConfig): number {
  return Math.max(last.createdMs + lagMsMax, last.newestMs + lagMsMin);
}

/** Orders compaction plans by urgency: overdue ones first, then those with the highest share of uncompacted bytes. */
export function compareUrgency(left: CompactionPlan, right: CompactionPlan): number {
  return Number(right.isOverdue) - Number(left.isOverdue) || right.dirtyRatio - left.dirtyRatio;
}

/**
 * Returns the segments that begin before `end` in groups of neighbours. Each group becomes one new segment, so that segments do not
 * get ever smaller.
 */
export function segmentGroups(segments: readonly Segment[], end: Offset, segmentBytesMax: number): Segment[][] {
  const groups: Segment[][] = [];
  let groupBytes = Number.POSITIVE_INFINITY;
  for (const segment of segments) {
    if (segment.baseOffset >= end) break;
    if (groupBytes + segment.sizeBytes > segmentBytesMax) {
      groups.push([]);
      groupBytes = 0;
    }
    groups.at(-1)?.push(segment);
    groupBytes += segment.sizeBytes;
  }
  return groups;
}
