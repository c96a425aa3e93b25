import { ByteReader, ByteWriter, type Checksum, type Offset, type ProducerId } from '@moldau/base';
import { type BatchHeader, markerIn } from '@moldau/records';

/**
 * A transaction that was aborted. Its records stay in the log, and consumers with `read_committed` skip them.
 *
 * The file `.aborted` beside a segment lists the transactions whose markers are in the segment, in the order of the markers:
 *
 *     entry, 36 bytes
 *      0  i64  producer id
 *      8  i64  offset of the transaction's first record, which may be in an earlier segment
 *     16  i64  offset of the marker
 *     24  i64  offset below which no transaction was open after the marker
 *     32  u32  CRC-32C of [0, 32)
 *
 * The checkpoint says how many entries are valid. Markers contain all fields, so a damaged file is rebuilt from its
 * segment.
 */
export interface AbortedTransaction {
  readonly producerId: ProducerId;
  readonly firstOffset: Offset;
  readonly markerOffset: Offset;
  readonly stableOffset: Offset;
}

export const ABORTED_ENTRY_BYTES = 36;
const CRC_AT = 32;

export const NONE_ABORTED: readonly AbortedTransaction[] = [];

/**
 * Returns the transaction that this batch aborts; undefined unless it is the abort marker of a transaction with
 * records.
 */
export function abortedBy(bytes: Uint8Array, header: BatchHeader, position = 0): AbortedTransaction | undefined {
  const marker = markerIn(bytes, header, position);
  if (marker?.outcome !== 'abort' || marker.transaction === undefined) return undefined;
  return { producerId: header.producerId, ...marker.transaction, markerOffset: header.baseOffset };
}

export function encodeAborted(transactions: readonly AbortedTransaction[], checksum: Checksum): Uint8Array {
  const writer = new ByteWriter(transactions.length * ABORTED_ENTRY_BYTES);
  for (const { producerId, firstOffset, markerOffset, stableOffset } of transactions) {
    const entry = new ByteWriter(CRC_AT).int64(producerId).int64(firstOffset).int64(markerOffset).int64(stableOffset);
    const bytes = entry.finish();
    writer.bytes(bytes).uint32(checksum.crc32c(bytes));
  }
  return writer.finish();
}

/** Returns the first `count` entries of an `.aborted` file; undefined if one of them is missing or damaged. */
export function decodeAborted(
  bytes: Uint8Array,
  count: number,
  checksum: Checksum,
): readonly AbortedTransaction[] | undefined {
  if (bytes.length < count * ABORTED_ENTRY_BYTES) return undefined;
  const reader = new ByteReader(bytes);
  const transactions: AbortedTransaction[] = [];
  for (let at = 0; transactions.length < count; at += ABORTED_ENTRY_BYTES) {
    transactions.push({
      producerId: reader.int64(),
      firstOffset: reader.int64(),
      markerOffset: reader.int64(),
      stableOffset: reader.int64(),
    });
    if (reader.uint32() !== checksum.crc32c(bytes.subarray(at, at + CRC_AT))) return undefined;
  }
  return transactions;
}

/** Returns how many of the transactions, which are in the order of their markers, have a marker below the offset. */
export function countBelow(transactions: readonly AbortedTransaction[], offset: Offset): number {
  let low = 0;
  let high = transactions.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((transactions[middle]?.markerOffset ?? 0) < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** A range of offsets: `[from, to)`. */
export interface OffsetRange {
  readonly from: Offset;
  readonly to: Offset;
}

/**
 * Adds the aborted transactions that may have records in the range to `found`. Returns false if the search is complete,
 * because no later marker can belong to a transaction with records in the range.
 */
export function addTouching(
  transactions: readonly AbortedTransaction[],
  { from, to }: OffsetRange,
  found: AbortedTransaction[],
): boolean {
  for (let index = countBelow(transactions, from); index < transactions.length; index++) {
    const each = transactions[index];
    if (each === undefined) break;
    if (each.firstOffset < to) found.push(each);
    if (each.stableOffset >= to) return false;
  }
  return true;
}
