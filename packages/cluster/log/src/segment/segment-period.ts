/**
 * Divides a log into segments by the timestamps of its batches. A new replica or a mirror writes a long history within
 * seconds. In one segment, its oldest records would wait for the newest to expire or to be compacted.
 *
 * Producers may set timestamps to anything, so three rules bound the number of segments:
 *
 * - The start times of segments never go back, and never pass the clock. Jumping timestamps use each period once.
 * - Batches that are already past an age limit need no segments of their own for it.
 * - An age limit is divided into at most {@link PERIODS_MAX} periods.
 */
import { parseBatchHeader, splitBatches } from '@moldau/records';
import type { LogConfig } from '../log-config.ts';
import { type Chunk, chunkOf } from './chunk.ts';
import { newestMsOf, type Segment } from './segment.ts';

/** Each segment costs a checkpoint two files and a sync. With this many, a record is late by 3% of its age limit. */
const PERIODS_MAX = 32;

export interface PeriodTask {
  readonly limits: Pick<LogConfig, 'segmentMsMax' | 'retentionMs' | 'compaction' | 'isProvisional'>;
  /** The current time of the age clock, which retention uses. */
  readonly nowMs: number;
}

/** Whether a batch with this timestamp is too new for the segment. One without a timestamp is not. */
export function isAfterPeriod(segment: Segment, timestamp: number, task: PeriodTask): boolean {
  const timeMs = Math.min(timestamp, task.nowMs);
  const spanMs = timeMs - segment.createdMs;
  if (spanMs < task.limits.segmentMsMax) return false;
  return ageLimits(task).some((limitMs) => spanMs >= limitMs / PERIODS_MAX && timeMs >= task.nowMs - limitMs);
}

/** Returns the {@link Segment.createdMs} of a segment that begins with this append. */
export function periodStartMs(first: Chunk, previous: Segment | undefined, task: PeriodTask): number {
  const { limits, nowMs } = task;
  // Unknown limits count too: after a crash, a start at the clock would leave the rest of a copy undivided.
  if (limits.isProvisional !== true && ageLimits(task).length === 0) return nowMs;
  const firstMs = newestMsOf(parseBatchHeader(first.bytes).maxTimestamp, nowMs);
  return Math.min(nowMs, Math.max(firstMs, previous?.createdMs ?? 0, previous?.newestMs ?? 0));
}

/**
 * Returns the appends with a boundary before the first batch that is too new for the segment. One append of a follower
 * may hold the whole history of a quiet partition.
 */
export function cutAfterPeriod(chunks: readonly Chunk[], segment: Segment, task: PeriodTask): readonly Chunk[] {
  const at = chunks.findIndex(({ maxTimestamp }) => isAfterPeriod(segment, maxTimestamp, task));
  const chunk = chunks[at];
  if (chunk === undefined) return chunks;
  const batches = splitBatches(chunk.bytes);
  const count = batches.findIndex(({ header }) => isAfterPeriod(segment, header.maxTimestamp, task));
  if (count <= 0) return chunks;
  return chunks.toSpliced(
    at,
    1,
    chunkOf(chunk.bytes, batches.slice(0, count)),
    chunkOf(chunk.bytes, batches.slice(count)),
  );
}

/** Returns the ages at which records must be deleted or compacted, without those that no record can have. */
function ageLimits({ limits, nowMs }: PeriodTask): number[] {
  return [limits.retentionMs, limits.compaction?.lagMsMax ?? -1].filter((limitMs) => limitMs >= 0 && limitMs < nowMs);
}
