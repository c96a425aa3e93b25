import { ByteReader, ByteWriter, MalformedBytesError, utf8Encode } from '@moldau/base';
import type { KeyAndValue, RecordFormat } from '../runtime/coordinator-log.ts';
import { decodeText, readUnsigned, unsigned } from '../runtime/record-fields.ts';
import { type PartitionsByTopic, type ProducerIdentity, TRANSACTION_STATES, type Transaction } from './transaction.ts';

// The records of `__transaction_state` in Kafka's layout, so that tools for this topic can read them. Numbers are
// big-endian.
//
//   key    i16 version: 0   string transactional id
//   value  i16 version: 1   i64 producer id, i16 producer epoch, i32 timeout, i8 state, partitions,
//                           i64 last change, i64 start, tags
//                       0   the same without tags, with plain strings and counts
//   partitions              a count (0 for null); each topic: string name, a count, i32 partitions, tags
//   tags                    0: i64 previous producer id      1: i64 next producer id
//                           2: i16 2 if the epoch is raised  1000: i16 previous producer epoch
//
// Version 1 has compact strings and counts: a varint that is one higher, 0 for null. Version 0 has i16 and i32. Kafka
// has no tag 1000 and skips it; without the epoch, a repeated request would be rejected after a failover. A record
// without a value is a deletion.

const KEY_VERSION = 0;
const PLAIN = 0;
const FLEXIBLE = 1;
const TAG_PREVIOUS_ID = 0;
const TAG_NEXT_ID = 1;
const TAG_CLIENT_VERSION = 2;
const TAG_PREVIOUS_EPOCH = 1000;
/** The `transaction.version` in which each end raises the epoch. */
const RAISING_VERSION = 2;

export interface TransactionRecord {
  readonly transactionalId: string;
  /** Null: the transactional id has expired. */
  readonly value: Transaction | null;
}

export const TRANSACTION_RECORDS: RecordFormat<TransactionRecord> = {
  encode: encodeTransactionRecord,
  decode: decodeTransactionRecord,
  tooLarge: 'TRANSACTION_ABORTABLE',
};

export function encodeTransactionRecord({ transactionalId, value }: TransactionRecord): KeyAndValue {
  const id = utf8Encode(transactionalId);
  const key = new ByteWriter(id.length + 4).int16(KEY_VERSION).int16(id.length).bytes(id);
  return { key: key.finish(), value: value && encodeTransaction(value) };
}

/**
 * Returns undefined for a kind of record that this version does not know.
 *
 * @throws MalformedBytesError
 */
export function decodeTransactionRecord(
  keyBytes: Uint8Array,
  valueBytes: Uint8Array | null,
): TransactionRecord | undefined {
  const key = new ByteReader(keyBytes);
  if (key.int16() !== KEY_VERSION) return undefined;
  return { transactionalId: decodeText(key.bytes(key.int16())), value: valueBytes && decodeTransaction(valueBytes) };
}

function encodeTransaction(transaction: Transaction): Uint8Array {
  const { state, partitions, previous, nextProducerId, isEpochRaised } = transaction;
  const writer = new ByteWriter(128).int16(FLEXIBLE).int64(transaction.producerId).int16(transaction.producerEpoch);
  writer.int32(transaction.timeoutMs).int8(TRANSACTION_STATES.indexOf(state));
  // Kafka stores no list in this state.
  unsigned(writer, state === 'Empty' ? 0 : partitions.size + 1);
  for (const [topic, numbers] of partitions) {
    const name = utf8Encode(topic);
    unsigned(unsigned(writer, name.length + 1).bytes(name), numbers.size + 1);
    for (const number of numbers) writer.int32(number);
    unsigned(writer, 0);
  }
  writer.int64(transaction.updatedMs).int64(transaction.startedMs);
  const tags: [tag: number, value: ByteWriter][] = [];
  if (previous !== undefined) tags.push([TAG_PREVIOUS_ID, new ByteWriter(8).int64(previous.producerId)]);
  if (nextProducerId !== undefined) tags.push([TAG_NEXT_ID, new ByteWriter(8).int64(nextProducerId)]);
  if (isEpochRaised) tags.push([TAG_CLIENT_VERSION, new ByteWriter(2).int16(RAISING_VERSION)]);
  if (previous !== undefined) tags.push([TAG_PREVIOUS_EPOCH, new ByteWriter(2).int16(previous.producerEpoch)]);
  unsigned(writer, tags.length);
  for (const [tag, value] of tags) {
    const bytes = value.finish();
    unsigned(unsigned(writer, tag), bytes.length).bytes(bytes);
  }
  return writer.finish();
}

function decodeTransaction(bytes: Uint8Array): Transaction {
  const reader = new ByteReader(bytes);
  const version = reader.int16();
  if (version !== PLAIN && version !== FLEXIBLE)
    throw new MalformedBytesError(`unknown version ${version} of a transaction record`);
  const isFlexible = version === FLEXIBLE;
  const producerId = reader.int64();
  const producerEpoch = reader.int16();
  // No partition would accept its markers.
  if (producerId < 0 || producerEpoch < 0)
    throw new MalformedBytesError(`a transaction record has producer ${producerId} with epoch ${producerEpoch}`);
  const timeoutMs = reader.int32();
  const number = reader.int8();
  const state = TRANSACTION_STATES[number];
  if (state === undefined) throw new MalformedBytesError(`unknown transaction state ${number}`);
  const partitions = decodePartitions(reader, isFlexible);
  const updatedMs = reader.int64();
  const startedMs = reader.int64();
  const tags = isFlexible ? decodeTags(reader) : new Map<number, ByteReader>();
  const nextProducerId = tags.get(TAG_NEXT_ID)?.int64() ?? -1;
  return {
    state,
    producerId,
    producerEpoch,
    previous: decodePrevious(tags),
    nextProducerId: nextProducerId < 0 ? undefined : nextProducerId,
    isEpochRaised: (tags.get(TAG_CLIENT_VERSION)?.int16() ?? 0) >= RAISING_VERSION,
    timeoutMs,
    partitions,
    startedMs,
    updatedMs,
  };
}

function decodePrevious(tags: ReadonlyMap<number, ByteReader>): ProducerIdentity | undefined {
  const producerId = tags.get(TAG_PREVIOUS_ID)?.int64();
  const producerEpoch = tags.get(TAG_PREVIOUS_EPOCH)?.int16();
  return producerId === undefined || producerEpoch === undefined ? undefined : { producerId, producerEpoch };
}

function decodePartitions(reader: ByteReader, isFlexible: boolean): PartitionsByTopic {
  const count = (): number => (isFlexible ? readUnsigned(reader) - 1 : reader.int32());
  const partitions = new Map<string, ReadonlySet<number>>();
  for (let topics = count(); topics > 0; topics--) {
    const topic = decodeText(reader.bytes(isFlexible ? readUnsigned(reader) - 1 : reader.int16()));
    const numbers = new Set<number>();
    for (let left = count(); left > 0; left--) numbers.add(reader.int32());
    partitions.set(topic, numbers);
    if (isFlexible) decodeTags(reader);
  }
  return partitions;
}

function decodeTags(reader: ByteReader): Map<number, ByteReader> {
  const tags = new Map<number, ByteReader>();
  for (let left = readUnsigned(reader); left > 0; left--) {
    const tag = readUnsigned(reader);
    tags.set(tag, new ByteReader(reader.bytes(readUnsigned(reader))));
  }
  return tags;
}
