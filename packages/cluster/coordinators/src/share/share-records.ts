import {
  ByteReader,
  ByteWriter,
  MalformedBytesError,
  type PartitionId,
  type TopicId,
  uuidFromBytes,
  uuidToBytes,
} from '@moldau/base';
import { type ShareEpochStart, ShareFates } from '@moldau/proto';
import type { KeyAndValue, RecordFormat } from '../runtime/coordinator-log.ts';
import { readString, readUnsigned, string, unsigned } from '../runtime/record-fields.ts';
import type { ShareStateValue } from './share-state.ts';
import type { StateBatch, StoredState } from './state-batch.ts';

// The records of `__share_group_state`. The layout is Moldau's own: Kafka's formatter for this topic cannot read it.
// Numbers are big-endian; an unsigned varint begins each list and the tagged fields.
//
//   key       i16 0 (snapshot) or 1 (update), string group with i16 length, 16 bytes topic id, i32 partition
//   snapshot  i16 0, u16 snapshot epoch, i32 state epoch, i32 leader epoch, i64 start offset, count + 1, batches, tags
//   update    the same without the state epoch
//   batch     i64 first offset, i64 last offset, i8 state, i16 delivery count, tags
//
// A record without a value is a deletion. Each tagged field is an i64:
//
//   value     0 sequence of the write; 1 and 2 the totals of records that were given up and deleted;
//             3 is 1 if a mirror wrote it
//   batch     0 Unix time at which it is due; 1 `passedMs`; 2 `waitingCount`; 3 `lockEndMs` and 4 `lockLeftMs`
//
// The state 6 is `delayed` with a `waitingList`, which stands before the tags: its length as an unsigned varint, and
// its bytes.
//
// Tag 4 of a snapshot has the epochs of its leader's log, each as i32 epoch and i64 start offset.
// The key of an update's later part begins with i16 2, and ends with the number of that part as u8.
// Tag 9 of a snapshot is its `firstPartitionCount` as i32.
// Tag 10 of both values is the total of expired records as i64.
// Tag 11 of both values is `retryClockMs` as i64.
// Tag 8 of a batch has the bytes of its `retryList`.
// Tag 5 of both values is the Protobuf message `ShareFates`. An update lists the ranges that were added since its snapshot.

const KEYS = ['snapshot', 'update', 'update'] as const;
const PART_KEY = 2;
const VALUE_VERSION = 0;
const VALUE_NUMBER_TAGS = 4;
const BATCH_NUMBER_TAGS = 5;
const EPOCHS_TAG = 4;
const RETRIES_TAG = 8;
const FATES_TAG = 5;
const PARTITIONS_TAG = 9;
const EXPIRED_TAG = 10;
const RETRY_CLOCK_TAG = 11;
const EPOCH_BYTES = 12;
const INT64_BYTES = 8;
const UUID_BYTES = 16;
const STATES: ReadonlyMap<StoredState, number> = new Map([
  ['available', 0],
  ['acknowledged', 2],
  ['archiving', 3],
  ['archived', 4],
  ['delayed', 5],
]);
const DELAYED_WITH_LIST = 6;
const STATES_BY_NUMBER = new Map([...STATES].map(([state, number]) => [number, state]));

/** One partition of a topic in one share group. */
export interface SharePartitionKey {
  readonly groupId: string;
  readonly topicId: TopicId;
  readonly partition: PartitionId;
}

/** An update must follow its snapshot. */
export interface ShareRecord {
  readonly kind: 'snapshot' | 'update';
  /** The number of an update's part. Default 0. */
  readonly part?: number;
  readonly key: SharePartitionKey;
  readonly value: ShareStateValue | null;
}

/** The key by which Kafka finds the coordinator of a share partition. */
export function coordinatorKey({ groupId, topicId, partition }: SharePartitionKey): string {
  return `${groupId}:${topicId}:${partition}`;
}

export const SHARE_RECORDS: RecordFormat<ShareRecord> = {
  encode: encodeShareRecord,
  decode: decodeShareRecord,
  tooLarge: 'INVALID_REQUEST',
};

function encodeShareRecord({ kind, part = 0, key, value }: ShareRecord): KeyAndValue {
  const writer = string(new ByteWriter(64).int16(part > 0 ? PART_KEY : KEYS.indexOf(kind)), key.groupId);
  writer.bytes(uuidToBytes(key.topicId)).int32(key.partition);
  if (part > 0) writer.uint8(part);
  return { key: writer.finish(), value: value && encodeValue(kind, value) };
}

function encodeValue(kind: ShareRecord['kind'], value: ShareStateValue): Uint8Array {
  const writer = new ByteWriter(64 + 32 * value.batches.length).int16(VALUE_VERSION);
  writer.int8(value.snapshotEpoch >> 8).uint8(value.snapshotEpoch & 0xff);
  if (kind === 'snapshot') writer.int32(value.stateEpoch);
  writer.int32(value.leaderEpoch).int64(value.startOffset);
  unsigned(writer, value.batches.length + 1);
  for (const {
    first,
    end,
    state,
    deliveryCount,
    dueMs,
    passedMs,
    waitingCount,
    waitingList,
    retryList,
    lockEndMs,
    lockLeftMs,
  } of value.batches) {
    writer
      .int64(first)
      .int64(end - 1)
      .int8(waitingList === undefined ? (STATES.get(state) ?? 0) : DELAYED_WITH_LIST)
      .int16(deliveryCount);
    if (waitingList !== undefined) unsigned(writer, waitingList.length).bytes(waitingList);
    writeTaggedFields(
      writer,
      [dueMs || undefined, passedMs, waitingCount, lockEndMs, lockLeftMs],
      [[RETRIES_TAG, retryList]],
    );
  }
  writeTaggedFields(
    writer,
    [value.sequence || undefined, value.totals?.givenUp, value.totals?.deleted, value.isMirrored && 1],
    [
      [EPOCHS_TAG, value.epochs && encodeEpochs(value.epochs)],
      [FATES_TAG, value.fates && ShareFates.encode(value.fates)],
      [
        PARTITIONS_TAG,
        value.firstPartitionCount ? new ByteWriter(4).int32(value.firstPartitionCount).finish() : undefined,
      ],
      [EXPIRED_TAG, int64Unless0(value.totals?.expired)],
      [RETRY_CLOCK_TAG, int64Unless0(value.retryClockMs)],
    ],
  );
  return writer.finish();
}

function int64Unless0(value: number | undefined): Uint8Array | undefined {
  return value ? new ByteWriter(INT64_BYTES).int64(value).finish() : undefined;
}

/** Returns undefined for a key of another kind. @throws MalformedBytesError */
export function decodeShareRecord(keyBytes: Uint8Array, valueBytes: Uint8Array | null): ShareRecord | undefined {
  const reader = new ByteReader(keyBytes);
  const number = reader.int16();
  const kind = KEYS[number];
  if (kind === undefined) return undefined;
  const groupId = readString(reader);
  const topicId = uuidFromBytes(reader.bytes(UUID_BYTES));
  const key = { groupId, topicId, partition: reader.int32() };
  return {
    kind,
    ...(number === PART_KEY && { part: reader.uint8() }),
    key,
    value: valueBytes && decodeValue(kind, valueBytes),
  };
}

function decodeValue(kind: ShareRecord['kind'], bytes: Uint8Array): ShareStateValue {
  const reader = new ByteReader(bytes);
  const version = reader.int16();
  if (version !== VALUE_VERSION) throw new MalformedBytesError(`unknown version ${version} of a share state record`);
  const snapshotEpoch = reader.uint8() * 256 + reader.uint8();
  const stateEpoch = kind === 'snapshot' ? reader.int32() : -1;
  const leaderEpoch = reader.int32();
  const startOffset = reader.int64();
  const batches: StateBatch[] = [];
  for (let count = readUnsigned(reader) - 1; count > 0; count--) {
    const first = reader.int64();
    const end = reader.int64() + 1;
    const number = reader.int8();
    const state = number === DELAYED_WITH_LIST ? 'delayed' : STATES_BY_NUMBER.get(number);
    if (state === undefined) throw new MalformedBytesError(`unknown delivery state ${number}`);
    const deliveryCount = reader.int16();
    const waitingList = number === DELAYED_WITH_LIST ? new Uint8Array(reader.bytes(readUnsigned(reader))) : undefined;
    const { values, blobs } = readTagged(reader, BATCH_NUMBER_TAGS);
    const [dueMs = 0, passedMs, waitingCount, lockEndMs, lockLeftMs] = values;
    batches.push({
      first,
      end,
      state,
      deliveryCount,
      dueMs,
      passedMs,
      waitingCount,
      waitingList,
      retryList: blobs?.get(RETRIES_TAG),
      lockEndMs,
      lockLeftMs,
    });
  }
  const { values, blobs } = readTagged(reader, VALUE_NUMBER_TAGS);
  const partitions = blobs?.get(PARTITIONS_TAG);
  const epochs = blobs?.get(EPOCHS_TAG);
  const fates = blobs?.get(FATES_TAG);
  const expired = blobs?.get(EXPIRED_TAG);
  const retryClock = blobs?.get(RETRY_CLOCK_TAG);
  const [sequence = 0, givenUp, deleted = 0, mirrored] = values;
  const totals =
    givenUp === undefined ? undefined : { givenUp, deleted, expired: expired && new ByteReader(expired).int64() };
  return {
    snapshotEpoch,
    stateEpoch,
    leaderEpoch,
    startOffset,
    batches,
    sequence,
    totals,
    ...(fates && { fates: ShareFates.decode(fates) }),
    ...(retryClock && { retryClockMs: new ByteReader(retryClock).int64() }),
    ...(epochs && { epochs: decodeEpochs(epochs) }),
    ...(partitions && { firstPartitionCount: new ByteReader(partitions).int32() }),
    ...(mirrored === 1 && { isMirrored: true }),
  };
}

/** Writes the tagged fields of a structure. The index of a value is its tag. */
function writeTaggedFields(
  writer: ByteWriter,
  values: readonly (number | undefined)[],
  blobs: readonly (readonly [tag: number, bytes: Uint8Array | undefined])[],
): void {
  writer.uint8([...values, ...blobs.map(([, bytes]) => bytes)].filter((value) => value !== undefined).length);
  for (const [tag, value] of values.entries()) {
    if (value !== undefined) writer.uint8(tag).uint8(INT64_BYTES).int64(value);
  }
  for (const [tag, bytes] of blobs) if (bytes !== undefined) unsigned(writer.uint8(tag), bytes.length).bytes(bytes);
}

/** Returns the numbers by their tags, and copies of the other fields. */
function readTagged(
  reader: ByteReader,
  numberTags: number,
): {
  values: readonly (number | undefined)[];
  blobs: ReadonlyMap<number, Uint8Array> | undefined;
} {
  let blobs: Map<number, Uint8Array> | undefined;
  const values: (number | undefined)[] = [];
  for (let count = readUnsigned(reader); count > 0; count--) {
    const tag = readUnsigned(reader);
    const bytes = reader.bytes(readUnsigned(reader));
    if (tag >= numberTags) blobs = (blobs ?? new Map()).set(tag, new Uint8Array(bytes));
    else if (bytes.length === INT64_BYTES) values[tag] = new ByteReader(bytes).int64();
  }
  return { values, blobs };
}

function encodeEpochs(epochs: readonly ShareEpochStart[]): Uint8Array {
  const writer = new ByteWriter(64);
  for (const { epoch, startOffset } of epochs) writer.int32(epoch).int64(startOffset);
  return writer.finish();
}

function decodeEpochs(bytes: Uint8Array): ShareEpochStart[] {
  const reader = new ByteReader(bytes);
  const length = Math.ceil(bytes.length / EPOCH_BYTES);
  return Array.from({ length }, () => ({ epoch: reader.int32(), startOffset: reader.int64() }));
}
