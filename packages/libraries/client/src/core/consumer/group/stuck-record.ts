import type { Clock } from '@moldau/base';
import type { StuckRecord } from '@moldau/proto';
import type { HandledRecord, ReaderSet } from '../fetch/reader-set.ts';

/**
 * Returns a function for each heartbeat. It gives the record that the application has been handling since an earlier
 * heartbeat, so that `moldau why` can name it. The committed offsets do not tell that.
 */
export function watchStuckRecord(clock: Clock, readers: ReaderSet): () => StuckRecord | undefined {
  let last: { readonly record: HandledRecord; readonly sinceMs: number } | undefined;
  return () => {
    const record = readers.longestHandled;
    if (record === undefined || record !== last?.record) {
      last = record && { record, sinceMs: clock.nowMs() };
      return undefined;
    }
    const { topic, partition, offset } = record;
    return { topic, partition, offset: Number(offset), forMs: Math.round(clock.nowMs() - last.sinceMs) };
  };
}
