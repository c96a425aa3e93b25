import type { Offset } from '@moldau/base';
import type { CompactionConfig } from '../log-config.ts';
import type { Segment } from '../segment/segment.ts';
import type { UnfinishedRecords } from './unfinished-records.ts';

/** The parts of a log that the planner needs. */
export interface CompactibleLog {
  /** All segments, in order. */
  readonly segments: readonly Segment[];
  readonly startOffset: Offset;
  /** Records from this offset on may still be truncated, or belong to an open transaction. */
  readonly stableEnd: Offset;
  readonly compactedEnd: Offset;
}

/** The plan for the next compaction of a log. */
export interface CompactionPlan {
  /** Offset from which on the log has not been compacted. */
  readonly dirtyStart: Offset;
  /** End of the segments that may be compacted now. */
  readonly end: Offset;
  /** Of the bytes before `end`, the share that has not been compacted yet. */
  readonly dirtyRatio: number;
  /** Whether a segment has waited for its compaction for longer than `max.compaction.lag.ms`. */
  readonly isOverdue: boolean;
  /** Whether the log should be compacted now: it is overdue, or enough of it has not been compacted yet. */
  readonly isDue: boolean;
  /** See {@link CompactionConfig.tombstoneMs}. */
  readonly tombstoneMs: number;
  /** Set for a log with declared queues. The compaction then keeps exactly these records, whatever their keys. */
  readonly unfinished?: UnfinishedRecords;
}

/**
 * Plans the compaction of a log as Kafka does. Only whole segments are compacted, and never the last one, which takes
 * the appends. The plan also ends before the first segment that reaches beyond `stableEnd`, or that has a record
 * younger than `lagMsMin`.
 *
 * @param nowMs the current time of the age clock, which retention and compaction use
 */
export function compactionPlan(log: CompactibleLog, config: CompactionConfig, nowMs: number): CompactionPlan {
  const dirtyStart = Math.max(log.startOffset, log.compactedEnd);
  let end = dirtyStart;
  let [cleanBytes, dirtyBytes, isOverdue] = [0, 0, false];
  for (const [index, segment] of log.segments.entries()) {
    const segmentEnd = log.segments[index + 1]?.baseOffset;
    if (segmentEnd === undefined || segmentEnd > log.stableEnd) break;
    if (segmentEnd <= dirtyStart) {
      cleanBytes += segment.sizeBytes;
      continue;
    }
    if (config.lagMsMin > 0 && segment.newestMs > nowMs - config.lagMsMin) break;
    dirtyBytes += segment.sizeBytes;
    isOverdue ||= segment.createdMs < nowMs - config.lagMsMax;
    end = segmentEnd;
  }
  const dirtyRatio = dirtyBytes === 0 ? 0 : dirtyBytes / (cleanBytes + dirtyBytes);
  const isDue = dirtyBytes > 0 && (isOverdue || dirtyRatio > config.dirtyRatioMin);
  return { dirtyStart, end, dirtyRatio, isOverdue, isDue, tombstoneMs: config.tombstoneMs };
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
