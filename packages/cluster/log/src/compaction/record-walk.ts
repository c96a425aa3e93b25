import { MalformedBytesError } from '@moldau/base';
import { type BatchHeader, type WalkedRecord, walkRecords } from '@moldau/records';

/** Number of records after which compaction returns to the event loop. They take about 2 ms if each key is hashed. */
export const RECORDS_PER_STEP = 1000;

/** Visits records as {@link walkRecords} does. @throws MalformedBytesError also when their offsets do not increase */
export function walkInOrder(
  records: Uint8Array,
  header: BatchHeader,
  visit: (record: WalkedRecord) => boolean,
): Generator<void, void> {
  let previousDelta = -1;
  const checked = (record: WalkedRecord): boolean => {
    const { offsetDelta } = record;
    if (offsetDelta <= previousDelta || offsetDelta > header.lastOffsetDelta)
      throw new MalformedBytesError(`offset delta ${offsetDelta} follows ${previousDelta} in a batch`);
    previousDelta = offsetDelta;
    return visit(record);
  };
  return walkRecords(records, header, checked, RECORDS_PER_STEP);
}
