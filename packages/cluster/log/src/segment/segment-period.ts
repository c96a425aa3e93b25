/**
 * Divides a log into segments by the times at which its leaders appended the batches. A new replica writes a long
 * history within seconds. In one segment, its oldest records would wait for the newest to expire or to be compacted,
 * and every further copy would extend that wait.
 *
 * Two rules bound the number of segments:
 *
 * - Batches that are already past an age limit need no segments of their own for it.
 * - An age limit is divided into at most {@link PERIODS_MAX} periods.
 */
import type { LogConfig } from '../log-config.ts';
import type { Segment } from './segment.ts';

/** Each segment costs a checkpoint two files and a sync. With this many, a record is late by 3% of its age limit. */
const PERIODS_MAX = 32;

export interface PeriodTask {
  readonly limits: Pick<LogConfig, 'segmentMsMax' | 'retentionMs' | 'compaction'>;
  /** The current time of the age clock, which retention uses. */
  readonly nowMs: number;
}

/** Whether a batch that was appended at this time is too new for the segment. */
export function isAfterPeriod(segment: Segment, appendMs: number, task: PeriodTask): boolean {
  const timeMs = Math.min(appendMs, task.nowMs);
  const spanMs = timeMs - segment.createdMs;
  // The copy of a compacted segment may span many periods from its first batch on.
  if (spanMs < task.limits.segmentMsMax || timeMs <= segment.newestMs) return false;
  return ageLimits(task).some((limitMs) => spanMs >= limitMs / PERIODS_MAX && timeMs >= task.nowMs - limitMs);
}

/** Returns the ages at which records must be deleted or compacted, without those that no record can have. */
function ageLimits({ limits, nowMs }: PeriodTask): number[] {
  return [limits.retentionMs, limits.compaction?.lagMsMax ?? -1].filter((limitMs) => limitMs >= 0 && limitMs < nowMs);
}
