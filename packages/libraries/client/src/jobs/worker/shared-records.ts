import { type Checksum, MalformedBytesError, type Offset } from '@moldau/base';
import type { SharePush } from '@moldau/proto';
import {
  type BatchRecord,
  batchEndOffset,
  type CompressionPorts,
  decompressedRecords,
  isChecksumRight,
  isControl,
  readRecords,
  splitBatches,
  wholeBatchesBytes,
} from '@moldau/records';

/** A record that this member has acquired. */
export interface SharedRecord {
  readonly offset: Offset;
  readonly deliveryCount: number;
  /** `absent`: Kafka also delivers the offsets of transaction markers, and of records that compaction has removed. */
  readonly record: BatchRecord | 'absent' | 'unreadable';
}

/** Returns the acquired records of a push, in order. */
export async function sharedRecords(
  ports: CompressionPorts & { readonly checksum: Checksum },
  { records, acquired }: Pick<SharePush, 'records' | 'acquired'>,
): Promise<readonly SharedRecord[]> {
  const readable = new Map<Offset, BatchRecord>();
  const batches = splitOrNothing(records);
  const isCut = (batches ?? []).reduce((sum, { header }) => sum + header.sizeBytes, 0) < records.length;
  // If a batch is damaged, an offset without a record may have lost it, and must not count as absent.
  let isDamaged = batches === undefined || (isCut && !covers(batches, acquired));
  for (const { header, position } of batches ?? []) {
    const isNeeded = acquired.some(
      ({ firstOffset, endOffset }) => firstOffset < batchEndOffset(header) && endOffset > header.baseOffset,
    );
    if (!isNeeded) continue;
    const isIntact = isChecksumRight(records, header, ports.checksum, position);
    isDamaged ||= !isIntact;
    if (!isIntact || isControl(header)) continue;
    // The application gets these bytes, so they must be a plain Uint8Array and not a Buffer.
    const batch = new Uint8Array(records.buffer, records.byteOffset + position, header.sizeBytes);
    try {
      for (const record of readRecords(await decompressedRecords(ports, batch, header), header)) {
        readable.set(record.offset, record);
      }
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      isDamaged = true;
    }
  }
  const missing = isDamaged ? 'unreadable' : 'absent';
  return acquired.flatMap(({ firstOffset, endOffset, deliveryCount }) =>
    Array.from({ length: endOffset - firstOffset }, (_, index): SharedRecord => {
      const offset = firstOffset + index;
      return { offset, deliveryCount, record: readable.get(offset) ?? missing };
    }),
  );
}

function covers(batches: ReturnType<typeof splitBatches>, acquired: SharePush['acquired']): boolean {
  const last = batches.at(-1);
  return last !== undefined && acquired.every(({ endOffset }) => endOffset <= batchEndOffset(last.header));
}

function splitOrNothing(records: Uint8Array): ReturnType<typeof splitBatches> | undefined {
  try {
    // Kafka's size limit may cut the last batch, whose records are not acquired.
    return splitBatches(records.subarray(0, wholeBatchesBytes(records)));
  } catch (error) {
    if (error instanceof MalformedBytesError) return undefined;
    throw error;
  }
}
