import { type Checksum, joinCrc32c, MalformedBytesError, RequestError } from '@moldau/base';
import {
  assignAppendTime,
  assignBatch,
  assignProducer,
  BATCH_PREFIX_BYTES,
  type BatchHeader,
  batchBytesAt,
  batchCrcAt,
  headerFault,
  isChecksumRight,
  NO_PRODUCER,
  parseBatchHeader,
  readBatchHeader,
  UNCHECKED_BYTES,
} from './batch-header.ts';

/** One batch within a range of bytes. */
export interface BatchAt {
  readonly header: BatchHeader;
  readonly position: number;
}

/**
 * Whole batches that fill `bytes` exactly, with their current headers. Passed on after the bytes were split and
 * checked, so that this is not repeated.
 */
export interface RecordBatches {
  readonly bytes: Uint8Array;
  readonly batches: readonly BatchAt[];
}

/**
 * Returns the batches that fill `bytes` exactly, in order.
 *
 * @throws MalformedBytesError when the last batch is truncated or any bytes are invalid
 */
export function splitBatches(bytes: Uint8Array): BatchAt[] {
  const batches: BatchAt[] = [];
  for (let position = 0; position < bytes.length; ) {
    const header = parseBatchHeader(bytes, position);
    batches.push({ header, position });
    position += header.sizeBytes;
  }
  return batches;
}

/** Returns the bytes with their batches. @throws MalformedBytesError */
export function recordBatches(bytes: Uint8Array): RecordBatches {
  return { bytes, batches: splitBatches(bytes) };
}

/**
 * Writes the broker's time into the headers, for `message.timestamp.type=LogAppendTime`.
 *
 * @returns the same bytes with their updated headers
 */
export function withAppendTime(
  { bytes, batches }: RecordBatches,
  appendTimeMs: number,
  checksum: Checksum,
): RecordBatches {
  const stamped = batches.map(({ header, position }) => {
    const batch = bytes.subarray(position, position + header.sizeBytes);
    return { header: assignAppendTime(batch, header, appendTimeMs, checksum), position };
  });
  return { bytes, batches: stamped };
}

/**
 * Returns how many bytes at the start of `bytes` are whole batches, by their lengths alone. Used to trim a read of a
 * segment, whose last batch may be incomplete.
 */
export function wholeBatchesBytes(bytes: Uint8Array): number {
  let position = 0;
  while (position + BATCH_PREFIX_BYTES <= bytes.length) {
    const end = position + batchBytesAt(bytes, position);
    if (end <= position + BATCH_PREFIX_BYTES || end > bytes.length) break;
    position = end;
  }
  return position;
}

/** The smallest part whose checksum is joined. For a smaller one, reading the bytes is faster. */
const JOINED_BYTES_MIN = 8 * 1024;

/**
 * Returns the CRC-32C of whole batches, continuing from `previous`. For large batches it uses the batch's own checksum,
 * which must have been verified, instead of the bytes. Comparing the result with the bytes therefore also detects
 * changes since that verification.
 */
export function batchesCrc32c(bytes: Uint8Array, checksum: Checksum, previous = 0): number {
  let crc = previous;
  // The bytes before this position are in `crc`. Neighbouring small batches share one call.
  let done = 0;
  for (let position = 0; position < bytes.length; ) {
    const size = batchBytesAt(bytes, position);
    if (size >= JOINED_BYTES_MIN) {
      crc = checksum.crc32c(bytes.subarray(done, position + UNCHECKED_BYTES), crc);
      crc = joinCrc32c(crc, batchCrcAt(bytes, position), size - UNCHECKED_BYTES);
      done = position + size;
    }
    position += size;
  }
  return done < bytes.length ? checksum.crc32c(bytes.subarray(done), crc) : crc;
}

/**
 * Splits bytes that were received from another log, and verifies the checksum of each batch.
 *
 * @throws RequestError CORRUPT_MESSAGE, or INVALID_RECORD when there is no batch
 */
export function validateBatches(bytes: Uint8Array, checksum: Checksum): BatchAt[] {
  const batches = orCorrupt(() => splitBatches(bytes));
  if (batches.length === 0) throw noBatch();
  for (const batch of batches) verifyChecksum(bytes, batch, checksum);
  return batches;
}

/**
 * Splits the bytes of a producer, and verifies each batch. Producers send a batch again after CORRUPT_MESSAGE, so only
 * a fault that can arise in transit has this code.
 *
 * @param batchBytesMax the topic's `max.message.bytes`
 * @throws RequestError CORRUPT_MESSAGE, MESSAGE_TOO_LARGE or INVALID_RECORD
 */
export function producedBatches(bytes: Uint8Array, checksum: Checksum, batchBytesMax: number): BatchAt[] {
  if (bytes.length === 0) throw noBatch();
  const batches: BatchAt[] = [];
  for (let position = 0; position < bytes.length; ) {
    const sent = orCorrupt(() => readBatchHeader(bytes, position));
    if (sent.sizeBytes > batchBytesMax) {
      const sizes = `a batch has ${sent.sizeBytes} bytes, the topic's max.message.bytes is ${batchBytesMax}`;
      throw new RequestError('MESSAGE_TOO_LARGE', `${sizes}: send smaller batches or raise it`);
    }
    verifyChecksum(bytes, { header: sent, position }, checksum);
    const header = withoutStrayFields(bytes, { header: sent, position }, checksum);
    const fault = headerFault(header);
    if (fault !== undefined) throw new RequestError('INVALID_RECORD', `the header of a batch is invalid: ${fault}`);
    batches.push({ header, position });
    position += header.sizeBytes;
  }
  return batches;
}

/** Kafka ignores the leader epoch that a producer sends, and takes every negative producer id for none. */
function withoutStrayFields(bytes: Uint8Array, { header, position }: BatchAt, checksum: Checksum): BatchHeader {
  if (header.leaderEpoch >= -1 && header.producerId >= -1) return header;
  const batch = bytes.subarray(position, position + header.sizeBytes);
  assignBatch(batch, 0, { baseOffset: header.baseOffset, leaderEpoch: -1 });
  if (header.producerId < -1) assignProducer(batch, NO_PRODUCER, checksum);
  return readBatchHeader(batch, 0);
}

function verifyChecksum(bytes: Uint8Array, { header, position }: BatchAt, checksum: Checksum): void {
  if (isChecksumRight(bytes, header, checksum, position)) return;
  const message = 'the checksum of a batch is wrong, so it was corrupted in transit: send it again';
  throw new RequestError('CORRUPT_MESSAGE', message);
}

function noBatch(): RequestError {
  return new RequestError('INVALID_RECORD', 'the request contains no record batch');
}

function orCorrupt<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    throw new RequestError('CORRUPT_MESSAGE', `a record batch cannot be read: ${error.message}`, { cause: error });
  }
}
