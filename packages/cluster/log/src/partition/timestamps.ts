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
 * The result of a search by timestamp: the record, or the compressed batch that must contain it, since the log does not
 * decompress. The reader owns the bytes of the batch.
 */
export type FoundByTimestamp =
  | { readonly kind: 'record'; readonly record: TimestampedOffset }
  | { readonly kind: 'compressed'; readonly batch: Uint8Array; readonly header: BatchHeader };

/** Searches one batch. */
export function foundInBatch(
  batch: Uint8Array,
  header: BatchHeader,
  { timestampMs, fromOffset }: TimestampQuery,
): FoundByTimestamp | undefined {
  // Compaction keeps some batches without their records.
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
 * Returns the first offset of the batch with the batch's highest timestamp. This is exact when all records have the
 * append time. It is also the result when no record has the timestamp that the header names, so that the reader misses
 * no record.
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
