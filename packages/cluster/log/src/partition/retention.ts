import type { Offset } from '@moldau/base';
import type { LogConfig } from '../log-config.ts';
import { type AgeNow, agesFromMs } from '../record-age.ts';
import type { Segment } from '../segment/segment.ts';

export interface RetentionLimits extends AgeNow {
  /** Nothing at or above this offset is deleted. It is at most the high watermark. */
  readonly endOffset: Offset;
  /** End offset of the last segment. */
  readonly writtenEnd: Offset;
  /** Size of the batches that are not in segments yet. */
  readonly unwrittenBytes: number;
  /** A segment with a younger record does not expire. */
  readonly ageMsMin?: number | undefined;
}

/**
 * Returns the offset below which all segments have expired by age or size; undefined when none has. Whole segments
 * expire, oldest first.
 */
export function expiredBelow(
  segments: readonly Segment[],
  config: Pick<LogConfig, 'retentionMs' | 'retentionBytes'>,
  limits: RetentionLimits,
): Offset | undefined {
  let leftBytes = limits.unwrittenBytes + segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
  let start: Offset | undefined;
  for (const [index, segment] of segments.entries()) {
    const end = segments[index + 1]?.baseOffset ?? limits.writtenEnd;
    if (end > limits.endOffset) break;
    // Only the append counts here: a later timestamp must not suspend `retention.bytes`.
    if (limits.ageMsMin !== undefined && segment.newestMs >= limits.nowMs - limits.ageMsMin) break;
    const isOld = config.retentionMs >= 0 && agesFromMs(segment, limits) < limits.nowMs - config.retentionMs;
    leftBytes -= segment.sizeBytes;
    const isTooMuch = config.retentionBytes >= 0 && leftBytes >= config.retentionBytes;
    if (!isOld && !isTooMuch) break;
    start = end;
  }
  return start;
}

/** Returns the time before which no segment expires by its age. */
export function expiryMs(segments: readonly Segment[], { retentionMs }: Pick<LogConfig, 'retentionMs'>): number {
  const [first] = segments;
  return first === undefined || retentionMs < 0 ? Number.POSITIVE_INFINITY : first.newestMs + retentionMs;
}
