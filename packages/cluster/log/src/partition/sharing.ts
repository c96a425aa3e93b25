import type { Offset } from '@moldau/base';
import type { LogConfig } from '../log-config.ts';
import type { Chunk } from '../segment/chunk.ts';

/**
 * The part of a small log that is in the data directory's shared file: from the end of its segments up to `endOffset`.
 */
export interface SharedPart {
  readonly endOffset: Offset;
  /** When a leader appended the first of these batches, by the age clock that retention uses. */
  readonly sinceMs: number;
}

/** What a checkpoint adds to the shared file of small logs for one log. */
export interface SharedCapture extends SharedPart {
  readonly segmentsEnd: Offset;
  /** The log's appends that the shared file does not hold yet. */
  readonly chunks: readonly Chunk[];
}

/**
 * A small log keeps batches in the shared file for at most this share of the shortest of `segment.ms`, `retention.ms`
 * and `max.compaction.lag.ms`. Rolling, retention and compaction work only on segments, and the shared file stores only
 * the time of a log's first append. So each of them is late by at most this share.
 */
const DELAY_SHARE = 0.1;

/** A small log writes a segment at once if its batches could stay in the shared file only for less than this time. */
const STAY_MS_MIN = 60_000;

/**
 * Returns until when a small log may keep batches in the data directory's shared file instead of writing them to a
 * segment. The time is that of the age clock, which retention uses. Returns -Infinity if the log is not in the shared
 * file yet, and could stay there only briefly.
 *
 * @param first the log's oldest append that no segment holds
 * @param times `sinceMs` is {@link SharedPart.sinceMs}; undefined if the log is not in the shared file yet
 */
export function sharedUntilMs(
  config: LogConfig,
  first: Chunk,
  { sinceMs, nowMs }: { readonly sinceMs: number | undefined; readonly nowMs: number },
): number {
  const retentionMs = config.retentionMs < 0 ? Number.POSITIVE_INFINITY : config.retentionMs;
  const shortestMs = Math.min(
    config.segmentMsMax,
    retentionMs,
    config.compaction?.lagMsMax ?? Number.POSITIVE_INFINITY,
  );
  const untilMs = (sinceMs ?? Math.min(first.firstAppendMs, nowMs)) + shortestMs * DELAY_SHARE;
  return sinceMs === undefined && untilMs < nowMs + STAY_MS_MIN ? Number.NEGATIVE_INFINITY : untilMs;
}
