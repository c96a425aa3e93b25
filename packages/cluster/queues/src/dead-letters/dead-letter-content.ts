import { MalformedBytesError, type Offset, present, RequestError } from '@moldau/base';
import type { ReadResult } from '@moldau/log';
import {
  type BatchHeader,
  type BatchRecord,
  batchEndOffset,
  type CompressionPorts,
  decompressedRecords,
  type RecordData,
  readRecords,
  splitBatches,
  withFirstJobId,
} from '@moldau/records';
import type { BrokerView, Partition } from '../broker-view.ts';
import { BATCH_BYTES_MAX, type DeadLetter } from './dead-letter.ts';

const DELETED = 'the record was deleted or compacted before it was copied';

/**
 * Adds the key, value and headers of their records to letters, which must be sorted by offset. Returns only the letters
 * that one read of the log covers, and at least one.
 *
 * @throws RequestError when the records may be readable later
 */
export async function withContent(
  broker: BrokerView,
  partition: Partition,
  group: string,
  letters: readonly DeadLetter[],
): Promise<DeadLetter[]> {
  const first = present(letters[0], 'a letter');
  const missing = (end: Offset): DeadLetter[] =>
    letters.filter(({ offset }) => offset < end).map((letter) => ({ ...letter, content: DELETED }));
  const { startOffset = 0 } = partition.history;
  if (first.offset < startOffset) return missing(startOffset);
  const { highWatermark } = partition;
  if (first.offset >= highWatermark) {
    // Only an unclean election takes away records that were delivered.
    if (partition.leader?.reachedEpochStart === true) return missing(Number.POSITIVE_INFINITY);
    throw new RequestError('OFFSET_NOT_AVAILABLE', 'the new leader does not know the high watermark yet');
  }
  const read = await readFrom(broker, partition, { first: first.offset, end: highWatermark });
  if (typeof read === 'string') return [{ ...first, content: read }];
  if (read.bytes === 0) return missing(highWatermark);
  const withId = (record: BatchRecord | string): RecordData | string => {
    // The letters of other share groups have only Kafka's headers.
    if (typeof record === 'string' || !partition.config.queueGroups.includes(group)) return record;
    const job = { ...record, partition: partition.partition, timestamp: record.timestampMs };
    return { ...record, headers: withFirstJobId({ group, topic: partition.topic }, job) };
  };
  const filled: DeadLetter[] = [];
  let plainBytes = 0;
  for (const part of read.parts) {
    for (const { header, position } of splitBatches(part)) {
      if (plainBytes >= BATCH_BYTES_MAX) return filled;
      const end = batchEndOffset(header);
      if ((letters[filled.length]?.offset ?? end) >= end) continue;
      const { bytes, contentAt } = await contentOf(broker, part.subarray(position), header);
      plainBytes += bytes;
      for (const letter of letters.slice(filled.length).filter(({ offset }) => offset < end)) {
        filled.push({
          ...letter,
          content: letter.offset < header.baseOffset ? DELETED : withId(contentAt(letter.offset)),
        });
      }
    }
  }
  return filled;
}

/** Reads the records. If they can never be read, it returns the reason instead. @throws RequestError */
async function readFrom(
  broker: BrokerView,
  partition: Partition,
  { first, end }: { readonly first: Offset; readonly end: Offset },
): Promise<ReadResult | string> {
  try {
    const limits = { maxBytes: BATCH_BYTES_MAX, end, minOneBatch: true };
    return await broker.reads.readRemaining(partition, first, limits);
  } catch (error) {
    const { code, message } = broker.reads.fault(partition, error);
    if (code === 'CORRUPT_MESSAGE') return 'the only copy of the record is damaged';
    throw new RequestError(code, message);
  }
}

async function contentOf(
  ports: CompressionPorts,
  batch: Uint8Array,
  header: BatchHeader,
): Promise<{ readonly bytes: number; readonly contentAt: (offset: Offset) => BatchRecord | string }> {
  try {
    const plain = await decompressedRecords(ports, batch, header);
    const records = new Map(readRecords(plain, header).map((record) => [record.offset, record]));
    return { bytes: plain.length, contentAt: (offset) => records.get(offset) ?? DELETED };
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    return { bytes: 0, contentAt: () => `the batch of the record cannot be read: ${error.message}` };
  }
}
