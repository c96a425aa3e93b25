import { type BatchHeader, boundedTimestamp } from './batch-header.ts';
import { RecordCursor } from './record-cursor.ts';

/** One record within the decompressed records of a batch, without its value and headers. */
export interface WalkedRecord {
  /** Position in the batch, from 0. */
  readonly index: number;
  /** Range of the record, including its length field. */
  readonly start: number;
  readonly end: number;
  readonly offsetDelta: number;
  /** The producer's timestamp: the batch's base timestamp plus the record's delta, see {@link boundedTimestamp}. */
  readonly timestampMs: number;
  /** Range of the key; undefined for a record without a key. */
  readonly key: readonly [start: number, end: number] | undefined;
  readonly valueStart: number;
  /** -1 for a tombstone. */
  readonly valueBytes: number;
}

/** Records visited in one step: 1 to 2 ms. */
const RECORDS_PER_STEP = 10_000;

/**
 * Visits the decompressed records of a batch until `visit` returns false. Skips values and headers. Runs in steps,
 * between which the event loop can do other work.
 *
 * @throws MalformedBytesError when the records do not match the header
 */
export function* walkRecords(
  records: Uint8Array,
  header: BatchHeader,
  visit: (record: WalkedRecord) => boolean,
  recordsPerStep: number = RECORDS_PER_STEP,
): Generator<void, void> {
  const cursor = new RecordCursor(records);
  for (let index = 0; index < header.recordCount; index++) {
    cursor.nextRecord();
    const { start, end, timestampDelta, offsetDelta, keyStart, keyBytes, valueStart, valueBytes } = cursor;
    const timestampMs = boundedTimestamp(header.baseTimestamp + timestampDelta);
    const key = keyBytes < 0 ? undefined : ([keyStart, keyStart + keyBytes] as const);
    if (!visit({ index, start, end, offsetDelta, timestampMs, key, valueStart, valueBytes })) return;
    if (index % recordsPerStep === recordsPerStep - 1) yield;
  }
  cursor.finish();
}
