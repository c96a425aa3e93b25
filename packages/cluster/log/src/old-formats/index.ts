import type { ByteReader, Offset } from '@moldau/base';
import { type Lineage, NO_LINEAGE } from '../lineage.ts';

// Reads what data directories have stored below level 18 of `metadata.version`. Nothing writes these formats.
//
// An old checkpoint ends early: version 3 after its times or even before them, 4 after the compacted logs, 5 after the
// logs with transactions, and 6 after the logs in the shared file. Of a lineage, only the purge offset was stored.

interface DatedLog {
  readonly segments: readonly { readonly createdMs: number; readonly newestMs: number }[];
}

/** Returns the time of a checkpoint that stores none: that of its last write, or infinity when nothing was written. */
export function timeOfUndatedCheckpoint(logs: readonly DatedLog[]): number {
  let newestMs = -1;
  for (const { segments } of logs) {
    for (const segment of segments) newestMs = Math.max(newestMs, segment.createdMs, segment.newestMs);
  }
  return newestMs < 0 ? Number.POSITIVE_INFINITY : newestMs;
}

/**
 * Reads a negative end in a checkpoint's list of compacted logs, which is the negated purge offset. The usual entry of
 * the same log follows it.
 */
export function lineageOfNegativeEnd(compactedEnd: number): Lineage {
  return lineageOf(-compactedEnd);
}

/** Reads the rest of a `purge` frame: a `start` frame with the offset 0, after which comes an i64 purge offset. */
export function lineageOfPurgeFrame(reader: ByteReader): Lineage {
  return lineageOf(reader.int64());
}

function lineageOf(purgeOffset: Offset): Lineage {
  return { ...NO_LINEAGE, purgeOffset };
}
