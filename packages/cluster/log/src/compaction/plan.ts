import type { Offset } from '@moldau/base';
import type { CompactionConfig } from '../log-config.ts';
import type { Segment } from '../segment/segment.ts';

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
  /** Share of the bytes before `end` that has not been compacted. */
  readonly dirtyRatio: number;
  /** A segment has waited for longer than `lagMsMax`. */
  readonly isOverdue: boolean;
  /** The compaction is due. */
  readonly isDue: boolean;
  /** See {@link CompactionConfig.tombstoneMs}. */
  readonly tombstoneMs: number;
}

/**
 * Plans the compaction of a log as Kafka does. Only whole segments are compacted. The last one is not: appends go there. Neither is a
 * segment that reaches beyond `stableEnd`, or one with a record younger than `lagMsMin`, or any after it.
 *
 * @param nowMs time of the age clock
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

/** Orders plans by urgency: overdue ones first, then those with the highest share of new bytes. */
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
