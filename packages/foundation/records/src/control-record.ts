import { ByteReader, ByteWriter, type Checksum, MalformedBytesError, type Offset } from '@moldau/base';
import { BatchBuilder } from './batch-builder.ts';
import { type BatchHeader, type BatchProducer, isControl } from './batch-header.ts';
import { readBatchRecords } from './batch-records.ts';
import type { RecordData } from './record.ts';

/**
 * The only record of a control batch, which ends a producer's transaction in this partition.
 *
 *     key    i16 version 0, i16 type: 0 abort, 1 commit
 *     value  i16 version 0, i32 coordinator epoch
 *            if the transaction has records in this partition: i64 first offset, i64 stable offset
 *
 * Kafka has no offsets there, and its clients do not read them. With them, a log can find its aborted transactions in the
 * markers alone.
 */
export interface EndTransactionMarker {
  readonly outcome: 'abort' | 'commit';
  readonly coordinatorEpoch: number;
  /** undefined when the transaction has no records in this partition. */
  readonly transaction?: MarkedTransaction | undefined;
}

export interface MarkedTransaction {
  /** Offset of the transaction's first record in this partition. */
  readonly firstOffset: Offset;
  /** After the marker, no transaction is open below this offset. */
  readonly stableOffset: Offset;
}

const VERSION = 0;
const ABORT = 0;
const COMMIT = 1;

export function encodeMarker(marker: EndTransactionMarker): RecordData {
  const key = new ByteWriter(4).int16(VERSION).int16(marker.outcome === 'commit' ? COMMIT : ABORT);
  const value = new ByteWriter(22).int16(VERSION).int32(marker.coordinatorEpoch);
  const { transaction } = marker;
  if (transaction !== undefined) value.int64(transaction.firstOffset).int64(transaction.stableOffset);
  return { key: key.finish(), value: value.finish(), headers: [] };
}

/** Ignores additional fields of later versions. @throws MalformedBytesError when the record is not a marker */
export function decodeMarker(record: RecordData): EndTransactionMarker {
  if (record.value === null) throw new MalformedBytesError('a control record has no value');
  const type = controlType(record);
  if (type !== ABORT && type !== COMMIT) throw new MalformedBytesError(`a control record has type ${type}`);
  const value = new ByteReader(record.value);
  value.int16();
  const marker = { outcome: type === COMMIT ? 'commit' : 'abort', coordinatorEpoch: value.int32() } as const;
  if (value.remaining < 16) return marker;
  return { ...marker, transaction: { firstOffset: value.int64(), stableOffset: value.int64() } };
}

/** Whether a control record, which may be of an unknown type, aborts a transaction. @throws MalformedBytesError */
export function isAbortMarker(record: RecordData): boolean {
  return controlType(record) === ABORT;
}

function controlType({ key }: RecordData): number {
  if (key === null) throw new MalformedBytesError('a control record has no key');
  const reader = new ByteReader(key);
  // The version.
  reader.skip(2);
  return reader.int16();
}

/** Returns the control batch with this marker. */
export function markerBatch(
  marker: EndTransactionMarker,
  producer: Omit<BatchProducer, 'baseSequence'>,
  timestampMs: number,
  checksum: Checksum,
): Uint8Array<ArrayBuffer> {
  const builder = new BatchBuilder({ producer: { ...producer, baseSequence: -1 }, transactional: true, control: true });
  builder.append(encodeMarker(marker), timestampMs);
  return builder.finish(checksum);
}

/** Returns the marker in a batch; undefined for other batches, and for control batches of an unknown type. */
export function markerIn(bytes: Uint8Array, header: BatchHeader, position = 0): EndTransactionMarker | undefined {
  if (!isControl(header)) return undefined;
  try {
    const [record] = readBatchRecords(bytes, header, position);
    return record === undefined ? undefined : decodeMarker(record);
  } catch (error) {
    if (error instanceof MalformedBytesError) return undefined;
    throw error;
  }
}

/** Whether the batch has a control record that is no marker. It ends no transaction. Only a mirror appends one. */
export function isUnknownControl(bytes: Uint8Array, header: BatchHeader, position = 0): boolean {
  return isControl(header) && header.recordCount > 0 && markerIn(bytes, header, position) === undefined;
}
