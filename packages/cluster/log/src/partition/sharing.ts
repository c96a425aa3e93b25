import type { Offset } from '@moldau/base';
import type { LogConfig } from '../log-config.ts';
import type { Chunk } from '../segment/chunk.ts';

/** The part of a log that the shared file holds: everything from the end of its segments up to this offset. */
export interface SharedPart {
  readonly endOffset: Offset;
  /** The time of the checkpoint that wrote the first of these batches to the shared file, by the age clock. */
  readonly sinceMs: number;
}

/** What a checkpoint adds to the shared file for one log. */
export interface SharedCapture extends SharedPart {
  readonly segmentsEnd: Offset;
  /** The chunks that the file does not hold yet. */
  readonly chunks: readonly Chunk[];
}

/**
 * Batches stay in the shared file for this share of the shortest of `segment.ms`, `retention.ms` and
 * `max.compaction.lag.ms`. Rolling, retention and compaction work only on segments, and count some ages from the write
 * of a segment, so each of them is late by at most this share.
 */
const DELAY_SHARE = 0.1;

/** A log does not enter the shared file for a shorter time than this. */
const STAY_MS_MIN = 60_000;

/**
 * Returns the age-clock time at which the batches must go to a segment; -Infinity when they should not enter the file.
 *
 * @param first the oldest chunk that no segment holds
 * @param times `sinceMs` is undefined for a log that is not in the shared file yet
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
  const expiryMs = first.maxTimestamp < 0 ? Number.POSITIVE_INFINITY : first.maxTimestamp + retentionMs;
  const untilMs = Math.min((sinceMs ?? nowMs) + shortestMs * DELAY_SHARE, expiryMs);
  return sinceMs === undefined && untilMs < nowMs + STAY_MS_MIN ? Number.NEGATIVE_INFINITY : untilMs;
}
