import { MalformedBytesError } from '@moldau/base';
import { type BatchHeader, type WalkedRecord, walkRecords } from '@moldau/records';

/** Records visited in one step: about 2 ms with a digest of each key. */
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
