import { ByteWriter, varlongSize } from '@moldau/base';
import { nullableBytes } from './record.ts';
import { RecordCursor } from './record-cursor.ts';

/** Records and headers written in one step: 1 to 2 ms. */
const FIELDS_PER_STEP = 5_000;
/** Bytes that a record can gain by a longer offset delta and a longer size. */
const GROWTH_BYTES_MAX = 5;

/**
 * Writes valid records again in the form that every client reads: their offset deltas count from 0, null has the length
 * -1, and no varint has more bits than its field. Runs in steps, between which the event loop can do other work.
 */
export function* regularRecords(records: Uint8Array, count: number): Generator<void, Uint8Array> {
  const writer = new ByteWriter(records.length + count * GROWTH_BYTES_MAX);
  // The size of a record comes before its fields, so one cursor measures ahead of the one that copies.
  const [ahead, cursor] = [new RecordCursor(records), new RecordCursor(records)];
  const pairBytes = (): number => nullableBytes(ahead.keyBytes) + nullableBytes(ahead.valueBytes);
  const copy = (start: number, length: number): void => {
    writer.varlong(length);
    if (length > 0) writer.bytes(records.subarray(start, start + length));
  };
  const copyPair = (): void => {
    copy(cursor.keyStart, cursor.keyBytes);
    copy(cursor.valueStart, cursor.valueBytes);
  };
  let fields = 0;
  for (let index = 0; index < count; index++) {
    ahead.nextRecord();
    const { timestampDelta, headersLeft } = ahead;
    let sizeBytes = 1 + varlongSize(timestampDelta) + varlongSize(index) + pairBytes() + varlongSize(headersLeft);
    while (ahead.headersLeft > 0) {
      ahead.nextHeader();
      sizeBytes += pairBytes();
      if (++fields % FIELDS_PER_STEP === 0) yield;
    }
    cursor.nextRecord();
    writer.varlong(sizeBytes).int8(0).varlong(timestampDelta).varlong(index);
    copyPair();
    writer.varlong(headersLeft);
    while (cursor.headersLeft > 0) {
      cursor.nextHeader();
      copyPair();
      if (++fields % FIELDS_PER_STEP === 0) yield;
    }
    if (++fields % FIELDS_PER_STEP === 0) yield;
  }
  return writer.finish();
}
