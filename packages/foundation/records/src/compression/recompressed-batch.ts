import type { Checksum } from '@moldau/base';
import { assignCodec, BATCH_HEADER_BYTES } from '../batch-header.ts';
import { type Codec, codecNumber } from './compression.ts';

/**
 * Returns the batch with other records in the given codec. `batch` begins with the header; `records` are already
 * compressed.
 */
export function withRecords(
  batch: Uint8Array,
  records: Uint8Array,
  codec: Codec | undefined,
  checksum: Checksum,
): Uint8Array {
  const bytes = new Uint8Array(BATCH_HEADER_BYTES + records.length);
  bytes.set(batch.subarray(0, BATCH_HEADER_BYTES));
  bytes.set(records, BATCH_HEADER_BYTES);
  assignCodec(bytes, codecNumber(codec), checksum);
  return bytes;
}
