import { type LeaderEpoch, MalformedBytesError, type Offset } from '@moldau/base';
import {
  type BatchHeader,
  type BatchRecord,
  boundedTimestamp,
  compressionCodec,
  isAppendTime,
  readBatchRecords,
} from '@moldau/records';

/** A record found by its timestamp. */
export interface TimestampedOffset {
  readonly offset: Offset;
  readonly timestampMs: number;
  readonly leaderEpoch: LeaderEpoch;
}

/** A search for the first record at or after an offset whose timestamp is at or above `timestampMs`. */
export interface TimestampQuery {
  readonly timestampMs: number;
  readonly fromOffset: Offset;
}

/**
 * The result of a search by timestamp: the record, or the compressed batch that must contain it. The log does not
 * decompress batches, so the caller must search that batch, and owns its bytes.
 */
export type FoundByTimestamp =
  | { readonly kind: 'record'; readonly record: TimestampedOffset }
  | { readonly kind: 'compressed'; readonly batch: Uint8Array; readonly header: BatchHeader };

/** Searches one batch for the first record that matches the timestamp query. */
export function foundInBatch(
  batch: Uint8Array,
  header: BatchHeader,
  { timestampMs, fromOffset }: TimestampQuery,
): FoundByTimestamp | undefined {
  // Skip empty batches too: compaction keeps some headers without their records.
  if (header.maxTimestamp < timestampMs || header.recordCount === 0) return undefined;
  if (compressionCodec(header) !== 0 && !isAppendTime(header))
    return { kind: 'compressed', batch: batch.slice(0, header.sizeBytes), header };
  const records = compressionCodec(header) === 0 ? recordsOf(batch, header) : [];
  const young = records.filter((each) => each.timestampMs >= timestampMs);
  if (young.length === 0) return { kind: 'record', record: firstOf(header, fromOffset) };
  const found = young.find(({ offset }) => offset >= fromOffset);
  if (found === undefined) return undefined;
  const { offset } = found;
  return {
    kind: 'record',
    record: { offset, timestampMs: boundedTimestamp(found.timestampMs), leaderEpoch: header.leaderEpoch },
  };
}

/**
 * Answers a search by timestamp from the header alone: with the batch's first offset (at least `fromOffset`) and its
 * highest timestamp. This is exact when all records have the log append time. It is also used when no record has the
 * timestamp that the header claims, so that a consumer that starts there misses no record.
 */
export function firstOf({ baseOffset, maxTimestamp, leaderEpoch }: BatchHeader, fromOffset: Offset): TimestampedOffset {
  return { offset: Math.max(baseOffset, fromOffset), timestampMs: maxTimestamp, leaderEpoch };
}

/**
 * Parses the records of a batch. Returns none when the batch is malformed: its checksum proves only that the producer
 * wrote it this way, and nothing has parsed the records before.
 */
function recordsOf(batch: Uint8Array, header: BatchHeader): BatchRecord[] {
  try {
    return readBatchRecords(batch, header);
  } catch (error) {
    if (error instanceof MalformedBytesError) return [];
    throw error;
  }
}
