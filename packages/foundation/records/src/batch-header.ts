import {
  type Checksum,
  type LeaderEpoch,
  MalformedBytesError,
  type Offset,
  type ProducerEpoch,
  type ProducerId,
} from '@moldau/base';

/**
 * Header of a record batch, version 2: the unit that is produced, stored, replicated and fetched, byte for byte.
 *
 *      0  i64  base offset             assigned by the leader
 *      8  i32  length of the bytes after this field
 *     12  i32  partition leader epoch  assigned by the leader
 *     16  i8   magic, 2
 *     17  u32  CRC-32C of [21, end)
 *     21  i16  attributes: 0-2 compression codec, 3 timestamp type (0 create, 1 append), 4 transactional, 5 control
 *     23  i32  last offset delta
 *     27  i64  base timestamp
 *     35  i64  max timestamp
 *     43  i64  producer id, -1 for none
 *     51  i16  producer epoch
 *     53  i32  base sequence
 *     57  i32  count of records
 *     61       records, compressed as one block when a codec is set
 *
 * The fields that the leader assigns precede the checksummed part, so a batch is appended without touching its records.
 */
export const BATCH_HEADER_BYTES = 61;

/** Bytes of base offset and length, which are needed to know the size of a batch. */
export const BATCH_PREFIX_BYTES = 12;

// Positions of the fields. Not exported: all code that reads or writes a field is in this file, and local constants
// cost nothing.

const BASE_OFFSET_AT = 0;
const LENGTH_AT = 8;
const LEADER_EPOCH_AT = 12;
const MAGIC_AT = 16;
const CRC_AT = 17;
const ATTRIBUTES_AT = 21;
const LAST_OFFSET_DELTA_AT = 23;
const BASE_TIMESTAMP_AT = 27;
const MAX_TIMESTAMP_AT = 35;
const PRODUCER_ID_AT = 43;
const PRODUCER_EPOCH_AT = 51;
const BASE_SEQUENCE_AT = 53;
const RECORD_COUNT_AT = 57;

/** Bytes needed to know the position of a batch in its log: {@link batchPlaceAt}. */
export const BATCH_PLACE_BYTES: number = MAGIC_AT;

/** The only supported version. */
export const BATCH_MAGIC = 2;

const CODEC_MASK = 0b111;
const APPEND_TIME_BIT = 0b1000;
const TRANSACTIONAL_BIT = 1 << 4;
const CONTROL_BIT = 1 << 5;

/**
 * Attribute of a batch whose base timestamp is its delete horizon (KIP-534): the time from which its tombstones, or its marker, may be removed. The
 * timestamp deltas of the records refer to the horizon then, so readers need not know the attribute.
 */
export const DELETE_HORIZON_BIT: number = 1 << 6;

/** Number of bytes at the start of a batch that its checksum does not cover. */
export const UNCHECKED_BYTES: number = ATTRIBUTES_AT;

/** The idempotent producer of a batch. Without one, a retry of the batch can create duplicates. */
export interface BatchProducer {
  readonly producerId: ProducerId;
  readonly producerEpoch: ProducerEpoch;
  /** Sequence of the batch's first record; -1 in control batches. */
  readonly baseSequence: number;
}

export const NO_PRODUCER: BatchProducer = { producerId: -1, producerEpoch: -1, baseSequence: -1 };

/** All header fields of a batch. */
export interface BatchHeader {
  readonly baseOffset: Offset;
  /** Size of the whole batch, prefix included. */
  readonly sizeBytes: number;
  readonly leaderEpoch: LeaderEpoch;
  readonly crc: number;
  readonly attributes: number;
  readonly lastOffsetDelta: number;
  /** Rounded if it has more than 53 bits, which only another cluster accepts. */
  readonly baseTimestamp: number;
  readonly maxTimestamp: number;
  readonly producerId: ProducerId;
  readonly producerEpoch: ProducerEpoch;
  readonly baseSequence: number;
  readonly recordCount: number;
}

/** Returns the offset after the batch's last record. */
export function batchEndOffset(header: BatchHeader): Offset {
  return header.baseOffset + header.lastOffsetDelta + 1;
}

/** 0 none, 1 gzip, 2 snappy, 3 lz4, 4 zstd. */
export function compressionCodec(header: BatchHeader): number {
  return header.attributes & CODEC_MASK;
}

/** Length, attributes, two deltas, lengths of key and value, and count of headers take at least one byte each. */
const RECORD_BYTES_MIN = 7;

/**
 * Maximum record count of a compressed batch: as many empty records as fit into 32 MiB. The size of the records is
 * unknown without decompressing them.
 */
const RECORDS_COMPRESSED_MAX = Math.floor((32 * 1024 * 1024) / RECORD_BYTES_MIN);

/**
 * Returns the highest record count that is possible for this batch. A higher count would assign offsets without
 * records, which consumers could never find.
 */
export function recordCountMax(header: BatchHeader): number {
  if (compressionCodec(header) !== 0) return RECORDS_COMPRESSED_MAX;
  return Math.floor((header.sizeBytes - BATCH_HEADER_BYTES) / RECORD_BYTES_MIN);
}

export function isAppendTime(header: BatchHeader): boolean {
  return (header.attributes & APPEND_TIME_BIT) !== 0;
}

export function isTransactional(header: BatchHeader): boolean {
  return (header.attributes & TRANSACTIONAL_BIT) !== 0;
}

export function isControl(header: BatchHeader): boolean {
  return (header.attributes & CONTROL_BIT) !== 0;
}

// The following functions read one field of the batch at `position` before it is parsed. They check nothing.

/** Size of the whole batch. Its first {@link BATCH_PREFIX_BYTES} must be available. */
export function batchBytesAt(bytes: Uint8Array, position = 0): number {
  const at = position + LENGTH_AT;
  const upper = ((bytes[at] ?? 0) << 24) | ((bytes[at + 1] ?? 0) << 16);
  return BATCH_PREFIX_BYTES + (upper | ((bytes[at + 2] ?? 0) << 8) | (bytes[at + 3] ?? 0));
}

/** Returns undefined when the bytes end before the field. */
export function batchMagicAt(bytes: Uint8Array, position = 0): number | undefined {
  return bytes[position + MAGIC_AT];
}

/** Position of a batch in its log. The checksum does not cover these fields. */
export interface BatchPlace {
  readonly baseOffset: Offset;
  readonly leaderEpoch: LeaderEpoch;
}

/** Returns undefined when the bytes end before these fields. */
export function batchPlaceAt(bytes: Uint8Array, position = 0): BatchPlace | undefined {
  if (position + BATCH_PLACE_BYTES > bytes.length) return undefined;
  const view = new DataView(bytes.buffer, bytes.byteOffset + position, BATCH_PLACE_BYTES);
  return { baseOffset: roundedInt64(view, BASE_OFFSET_AT), leaderEpoch: view.getInt32(LEADER_EPOCH_AT) };
}

/** See {@link compressionCodec}. */
export function batchCodecAt(bytes: Uint8Array, position = 0): number {
  return (bytes[position + ATTRIBUTES_AT + 1] ?? 0) & CODEC_MASK;
}

/** The checksum of the bytes from {@link UNCHECKED_BYTES} on. */
export function batchCrcAt(bytes: Uint8Array, position = 0): number {
  return new DataView(bytes.buffer, bytes.byteOffset + position).getUint32(CRC_AT);
}

/** Returns the attributes of an uncompressed batch. */
export function batchAttributes(flags: { readonly transactional: boolean; readonly control: boolean }): number {
  return (flags.transactional ? TRANSACTIONAL_BIT : 0) | (flags.control ? CONTROL_BIT : 0);
}

/**
 * Reads the header of the batch at `position`. Checks that its fields are consistent and that the whole batch is
 * available, but not the checksum. Its highest timestamp and its producer are {@link narrowed}.
 *
 * @throws MalformedBytesError
 */
export function parseBatchHeader(bytes: Uint8Array, position = 0): BatchHeader {
  const header = narrowed(readBatchHeader(bytes, position));
  const fault = headerFault(header);
  if (fault !== undefined) throw new MalformedBytesError(fault);
  return header;
}

/**
 * Returns the header with values that indexes, checkpoints and the state of producers can hold. Apache Kafka stores
 * any 64 bits as a timestamp or a producer id, and a mirror copies those bytes. The highest timestamp becomes the
 * nearest one of 53 bits. A producer that no cluster has assigned counts as none, but not within a transaction: its
 * records would count as committed.
 */
function narrowed(header: BatchHeader): BatchHeader {
  const isNoProducer =
    producerFault(header) !== undefined && (header.producerId < 0 || !(isTransactional(header) || isControl(header)));
  if (!isNoProducer && Number.isSafeInteger(header.maxTimestamp)) return header;
  return { ...header, ...(isNoProducer && NO_PRODUCER), maxTimestamp: boundedTimestamp(header.maxTimestamp) };
}

/** Returns the nearest timestamp of 53 bits. Only a batch whose records no broker has checked has others. */
export function boundedTimestamp(timestampMs: number): number {
  return Math.max(Number.MIN_SAFE_INTEGER, Math.min(timestampMs, Number.MAX_SAFE_INTEGER));
}

/** Returns all 64 bits of the batch's base timestamp. */
export function baseTimestampBytes(batch: Uint8Array): Uint8Array {
  return batch.subarray(BASE_TIMESTAMP_AT, MAX_TIMESTAMP_AT);
}

/** Reads the fields as they are, without the checks of {@link headerFault}. @throws MalformedBytesError */
export function readBatchHeader(bytes: Uint8Array, position: number): BatchHeader {
  const left = bytes.length - position;
  if (position < 0 || left < BATCH_HEADER_BYTES)
    throw new MalformedBytesError(`a batch header has 61 bytes, ${left} are left`);
  const view = new DataView(bytes.buffer, bytes.byteOffset + position, left);
  const magic = view.getInt8(MAGIC_AT);
  if (magic !== BATCH_MAGIC) throw new MalformedBytesError(`a batch has magic ${magic}; only version 2 is accepted`);
  const header: BatchHeader = {
    baseOffset: roundedInt64(view, BASE_OFFSET_AT),
    sizeBytes: view.getInt32(LENGTH_AT) + BATCH_PREFIX_BYTES,
    leaderEpoch: view.getInt32(LEADER_EPOCH_AT),
    crc: view.getUint32(CRC_AT),
    attributes: view.getInt16(ATTRIBUTES_AT),
    lastOffsetDelta: view.getInt32(LAST_OFFSET_DELTA_AT),
    baseTimestamp: roundedInt64(view, BASE_TIMESTAMP_AT),
    maxTimestamp: roundedInt64(view, MAX_TIMESTAMP_AT),
    producerId: roundedInt64(view, PRODUCER_ID_AT),
    producerEpoch: view.getInt16(PRODUCER_EPOCH_AT),
    baseSequence: view.getInt32(BASE_SEQUENCE_AT),
    recordCount: view.getInt32(RECORD_COUNT_AT),
  };
  if (header.sizeBytes < BATCH_HEADER_BYTES || header.sizeBytes > left)
    throw new MalformedBytesError(`a batch of ${header.sizeBytes} bytes, ${left} are left`);
  return header;
}

/** Returns the field that is out of range or contradicts another; undefined if there is none. */
export function headerFault(header: BatchHeader): string | undefined {
  const { baseOffset, lastOffsetDelta, recordCount } = header;
  if (baseOffset < 0 || !Number.isSafeInteger(batchEndOffset(header))) return `a base offset of ${baseOffset}`;
  if (lastOffsetDelta < 0) return `a last offset delta of ${lastOffsetDelta}`;
  // A compacted batch keeps its last offset and can lose records, even all. More records than offsets are invalid.
  if (recordCount < 0 || recordCount > lastOffsetDelta + 1)
    return `${recordCount} records up to delta ${lastOffsetDelta}`;
  if (header.leaderEpoch < -1) return `a leader epoch of ${header.leaderEpoch}`;
  return producerFault(header);
}

function producerFault(header: BatchHeader): string | undefined {
  const { producerId, producerEpoch, baseSequence } = header;
  if (producerId < -1 || !Number.isSafeInteger(producerId)) return `a producer id of ${producerId}`;
  if (producerId === -1) return undefined;
  if (producerEpoch < 0) return `producer ${producerId} with epoch ${producerEpoch}`;
  // Control batches of a transaction, and those of coordinators, have a producer but no sequence.
  const needsSequence = !isControl(header) && !isTransactional(header);
  if (baseSequence < 0 && needsSequence) return `producer ${producerId} with sequence ${baseSequence}`;
  return undefined;
}

/** Whether the checksum matches. The header must have been parsed at the same position. */
export function isChecksumRight(bytes: Uint8Array, header: BatchHeader, checksum: Checksum, position = 0): boolean {
  return checksum.crc32c(bytes.subarray(position + ATTRIBUTES_AT, position + header.sizeBytes)) === header.crc;
}

/** Writes the fields that the leader assigns into the batch. The checksum does not cover them. */
export function assignBatch(
  bytes: Uint8Array,
  position: number,
  assigned: { readonly baseOffset: Offset; readonly leaderEpoch: LeaderEpoch },
): void {
  const view = new DataView(bytes.buffer, bytes.byteOffset + position, BATCH_HEADER_BYTES);
  writeInt64(view, BASE_OFFSET_AT, assigned.baseOffset);
  view.setInt32(LEADER_EPOCH_AT, assigned.leaderEpoch);
}

// The following functions change the checksummed part and update the checksum. `batch` must contain exactly one batch.

/** Completes the header after the records are written: size, record count and maximum timestamp. */
export function finishBatch(
  batch: Uint8Array,
  records: { readonly count: number; readonly maxTimestamp: number },
  checksum: Checksum,
): void {
  const view = headerView(batch);
  view.setInt32(LENGTH_AT, batch.length - BATCH_PREFIX_BYTES);
  view.setInt32(LAST_OFFSET_DELTA_AT, records.count - 1);
  writeInt64(view, MAX_TIMESTAMP_AT, records.maxTimestamp);
  view.setInt32(RECORD_COUNT_AT, records.count);
  seal(batch, view, checksum);
}

/**
 * Sets the producer fields. A producer assigns the sequence when it sends a batch for the first time, and assigns it
 * again after it raised its epoch.
 */
export function assignProducer(batch: Uint8Array, producer: BatchProducer, checksum: Checksum): void {
  const view = headerView(batch);
  writeInt64(view, PRODUCER_ID_AT, producer.producerId);
  view.setInt16(PRODUCER_EPOCH_AT, producer.producerEpoch);
  view.setInt32(BASE_SEQUENCE_AT, producer.baseSequence);
  seal(batch, view, checksum);
}

/** Sets the codec and the size after the records were replaced by others in this codec. */
export function assignCodec(batch: Uint8Array, codec: number, checksum: Checksum): void {
  const view = headerView(batch);
  view.setInt32(LENGTH_AT, batch.length - BATCH_PREFIX_BYTES);
  view.setInt16(ATTRIBUTES_AT, (view.getInt16(ATTRIBUTES_AT) & ~CODEC_MASK) | codec);
  seal(batch, view, checksum);
}

/** Sets the broker's time as the time of all records, whose bytes do not change. @returns the updated header */
export function assignAppendTime(
  batch: Uint8Array,
  header: BatchHeader,
  appendTimeMs: number,
  checksum: Checksum,
): BatchHeader {
  const attributes = header.attributes | APPEND_TIME_BIT;
  return assignTime(batch, { ...header, attributes, maxTimestamp: appendTimeMs }, checksum);
}

/**
 * Makes the header agree with its records: their own timestamps count, and the highest is `maxTimestamp`. @returns the
 * updated header
 */
export function assignCreateTime(
  batch: Uint8Array,
  header: BatchHeader,
  maxTimestamp: number,
  checksum: Checksum,
): BatchHeader {
  if (header.maxTimestamp === maxTimestamp && !isAppendTime(header)) return header;
  return assignTime(batch, { ...header, attributes: header.attributes & ~APPEND_TIME_BIT, maxTimestamp }, checksum);
}

function assignTime(batch: Uint8Array, header: BatchHeader, checksum: Checksum): BatchHeader {
  const view = headerView(batch);
  view.setInt16(ATTRIBUTES_AT, header.attributes);
  writeInt64(view, MAX_TIMESTAMP_AT, header.maxTimestamp);
  return { ...header, crc: seal(batch, view, checksum) };
}

function headerView(batch: Uint8Array): DataView {
  return new DataView(batch.buffer, batch.byteOffset, BATCH_HEADER_BYTES);
}

function seal(batch: Uint8Array, view: DataView, checksum: Checksum): number {
  const crc = checksum.crc32c(batch.subarray(ATTRIBUTES_AT));
  view.setUint32(CRC_AT, crc);
  return crc;
}

/** Writes a number of at most 53 bits. */
function writeInt64(view: DataView, at: number, value: number): void {
  view.setInt32(at, Math.floor(value / 2 ** 32));
  view.setUint32(at + 4, value >>> 0);
}

/** Reads a number that may exceed 53 bits in a valid batch, for example a timestamp in nanoseconds by mistake. */
function roundedInt64(view: DataView, at: number): number {
  return view.getInt32(at) * 2 ** 32 + view.getUint32(at + 4);
}

/** Returns a copy of the header with fewer records for the same offsets. `withRecords` completes it. */
export function headerWithCount(batch: Uint8Array, recordCount: number): Uint8Array {
  const header = new Uint8Array(batch.subarray(0, BATCH_HEADER_BYTES));
  headerView(header).setInt32(RECORD_COUNT_AT, recordCount);
  return header;
}

/** The batch without its records: as compaction leaves it, so that its offsets stay taken. */
export function emptiedBatch(batch: Uint8Array, checksum: Checksum): Uint8Array {
  const empty = batch.slice(0, BATCH_HEADER_BYTES);
  const view = headerView(empty);
  view.setInt32(LENGTH_AT, BATCH_HEADER_BYTES - BATCH_PREFIX_BYTES);
  view.setInt16(ATTRIBUTES_AT, view.getInt16(ATTRIBUTES_AT) & ~CODEC_MASK);
  view.setInt32(RECORD_COUNT_AT, 0);
  seal(empty, view, checksum);
  return empty;
}
