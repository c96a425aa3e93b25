/**
 * A *trim* copies the segment in which a log starts, without its batches below that start. They are deleted for readers,
 * but their bytes would stay as long as the segment does: for ever in a log without retention, such as one of dead letters.
 * The batches from the start on are copied as they are, so replicas need not agree on trims.
 */
import { DAY_MS, type Offset } from '@moldau/base';
import type { CompactibleLog, CompactionPlan } from '../compaction/plan.ts';
import type { LogConfig } from '../log-config.ts';
import type { Segment } from '../segment/segment.ts';
import { expiryMs } from './retention.ts';

/** Time for which a trim waits. A log whose start moves all the time thus copies at most one segment a day. */
const WAIT_MS = DAY_MS;
/** A segment that retention deletes within this time is not trimmed. That spares most followers, whose segments end elsewhere than the leader's. */
const EXPIRING_MS = 7 * DAY_MS;

/** The trim that a log waits for, in memory only. */
export interface AwaitedTrim {
  /** Identifies the segment. */
  readonly baseOffset: Offset;
  readonly dueMs: number;
}

/** Returns the trim that a log needs now. It keeps its time while the log starts in the same segment. */
export function awaitedTrim(
  { segments, startOffset }: Pick<CompactibleLog, 'segments' | 'startOffset'>,
  config: Pick<LogConfig, 'retentionMs'>,
  { before, nowMs }: { readonly before: AwaitedTrim | undefined; readonly nowMs: number },
): AwaitedTrim | undefined {
  const first = segments[startIndex(segments, startOffset)];
  if (first === undefined || first.baseOffset >= startOffset) return undefined;
  if (expiryMs([first], config) <= nowMs + EXPIRING_MS) return undefined;
  const { baseOffset } = first;
  return { baseOffset, dueMs: Math.min(before?.baseOffset === baseOffset ? before.dueMs : Infinity, nowMs + WAIT_MS) };
}

/** Plans a trim that is due. Returns undefined while its segment has records that may still be truncated. */
export function trimPlan({ segments, startOffset, stableEnd, writtenEnd }: CompactibleLog): CompactionPlan | undefined {
  const end = segments[startIndex(segments, startOffset) + 1]?.baseOffset ?? writtenEnd;
  if (end === undefined || end <= startOffset || end > stableEnd) return undefined;
  return {
    dirtyStart: end,
    end,
    dirtyRatio: 0,
    isOverdue: false,
    isDue: true,
    tombstoneMs: 0,
    trimsBelow: startOffset,
  };
}

/** Returns the index of the segment in which the log starts. Earlier ones are about to be removed. */
function startIndex(segments: readonly Segment[], startOffset: Offset): number {
  return segments.findIndex((_, index) => (segments[index + 1]?.baseOffset ?? Infinity) > startOffset);
}
