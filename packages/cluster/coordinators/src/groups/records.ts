import { ByteReader, ByteWriter, MalformedBytesError, utf8Encode, uuidFromBytes, uuidToBytes } from '@moldau/base';
import type { KeyAndValue, RecordFormat } from '../runtime/coordinator-log.ts';
import { decodeText, readNullable, readString, readUnsigned, string, unsigned } from '../runtime/record-fields.ts';
import type { GroupSnapshot, MemberSnapshot } from './group-types.ts';
import { decodeModernRecord, encodeModernRecord, type ModernRecord } from './modern/modern-records.ts';

// The records of `__consumer_offsets` in Kafka's layout, so that tools for this topic can read them. Numbers are
// big-endian. A string has an i16 length (-1 for null) and is UTF-8; bytes have an i32 length.
//
//   key    i16 version: 0, 1  string group, string topic, i32 partition        an offset
//                       2     string group                                     a group
//   offset i16 version: 3     i64 offset, i32 leader epoch, string metadata, i64 committed at
//                       1     i64 offset, string metadata, i64 committed at, i64 expires at; optional topic id
//                       4     as 3, string and tags compact; tag 0: topic id; tag 77, empty: a mirror wrote it
//   group  i16 version: 3     string protocol type, i32 generation, string protocol, string leader, i64 state since,
//                             i32 count; each member: string id, string instance id, string client id,
//                             string client host, i32 rebalance timeout, i32 session timeout, bytes subscription,
//                             bytes assignment
//
// A record without a value is a deletion. Offsets are written with version 4 and the topic id (Kafka reads it since
// 3.5), or with version 1 if the client set an expiry time. Groups are written with version 3. All versions that Kafka
// has ever written can be read. `modern-records.ts` has the other keys. Kafka's version 1 has no topic id, and its
// readers stop before ours.

const KEY_OFFSET = 1;
const KEY_GROUP = 2;
const OFFSET_EXPIRING = 1;
const OFFSET_PLAIN = 3;
const OFFSET_TAGGED = 4;
const TAG_TOPIC_ID = 0;
/** Only Moldau has it, so it is far from Kafka's tags. */
const TAG_MIRRORED = 77;
const UUID_BYTES = 16;
const GROUP_VERSION = 3;

/** A committed offset. */
export interface OffsetEntry {
  readonly offset: number;
  /** Leader epoch of the last consumed record; -1 if unknown. */
  readonly leaderEpoch: number;
  readonly metadata: string;
  /** Unix time of the commit, by the clock of the log. */
  readonly committedMs: number;
  /** Expiry time by the same clock; undefined if the broker's retention applies. */
  readonly expiresMs: number | undefined;
  /** Id of the topic at the time of the commit, since a new topic may have the same name. Empty if unknown. */
  readonly topicId: string;
  /** Set if a mirror may overwrite the offset. Such an entry has a topic id and no expiry time. */
  readonly isMirrored?: true;
}

export type GroupRecord =
  | { readonly kind: 'group'; readonly group: string; readonly value: GroupSnapshot | null }
  | {
      readonly kind: 'offset';
      readonly group: string;
      readonly topic: string;
      readonly partition: number;
      readonly value: OffsetEntry | null;
    }
  | ModernRecord;

/** Returns a test for the records of a group, including its offsets. */
export function isOfGroup(groupId: string): (record: GroupRecord) => boolean {
  return ({ group }) => group === groupId;
}

export function encodeGroupRecord(record: GroupRecord): KeyAndValue {
  if (record.kind === 'modern') return encodeModernRecord(record);
  const key = new ByteWriter(64);
  if (record.kind === 'group') {
    string(key.int16(KEY_GROUP), record.group);
    return { key: key.finish(), value: record.value && encodeSnapshot(record.value) };
  }
  string(string(key.int16(KEY_OFFSET), record.group), record.topic).int32(record.partition);
  return { key: key.finish(), value: record.value && encodeOffset(record.value) };
}

/**
 * Returns undefined for a kind of record that this version does not know.
 *
 * @throws MalformedBytesError
 */
export function decodeGroupRecord(keyBytes: Uint8Array, valueBytes: Uint8Array | null): GroupRecord | undefined {
  const key = new ByteReader(keyBytes);
  const version = key.int16();
  if (version === KEY_GROUP) {
    return { kind: 'group', group: readString(key), value: valueBytes && decodeSnapshot(valueBytes) };
  }
  if (version !== KEY_OFFSET && version !== 0) return decodeModernRecord(version, key, valueBytes);
  const at = { group: readString(key), topic: readString(key), partition: key.int32() };
  return { kind: 'offset', ...at, value: valueBytes && decodeOffset(valueBytes) };
}

export const GROUP_RECORDS: RecordFormat<GroupRecord> = {
  encode: encodeGroupRecord,
  decode: decodeGroupRecord,
  tooLarge: 'INVALID_COMMIT_OFFSET_SIZE',
};

function encodeOffset(entry: OffsetEntry): Uint8Array {
  const { offset, leaderEpoch, metadata, committedMs, expiresMs, topicId } = entry;
  const writer = new ByteWriter(64);
  if (expiresMs !== undefined) {
    string(writer.int16(OFFSET_EXPIRING).int64(offset), metadata).int64(committedMs).int64(expiresMs);
    return (topicId === '' ? writer : writer.bytes(uuidToBytes(topicId))).finish();
  }
  if (topicId === '') {
    writer.int16(OFFSET_PLAIN).int64(offset).int32(leaderEpoch);
    return string(writer, metadata).int64(committedMs).finish();
  }
  writer.int16(OFFSET_TAGGED).int64(offset).int32(leaderEpoch);
  const text = utf8Encode(metadata);
  unsigned(writer, text.length + 1)
    .bytes(text)
    .int64(committedMs);
  writer.uint8(entry.isMirrored ? 2 : 1);
  writer.uint8(TAG_TOPIC_ID).uint8(UUID_BYTES).bytes(uuidToBytes(topicId));
  return (entry.isMirrored ? writer.uint8(TAG_MIRRORED).uint8(0) : writer).finish();
}

function decodeOffset(bytes: Uint8Array): OffsetEntry {
  const reader = new ByteReader(bytes);
  const version = reader.int16();
  if (version < 0 || version > OFFSET_TAGGED)
    throw new MalformedBytesError(`unknown version ${version} of an offset record`);
  const offset = reader.int64();
  const leaderEpoch = version >= OFFSET_PLAIN ? reader.int32() : -1;
  if (version === OFFSET_TAGGED) {
    const metadata = decodeText(reader.bytes(readUnsigned(reader) - 1));
    const committedMs = reader.int64();
    return { offset, leaderEpoch, metadata, committedMs, expiresMs: undefined, ...readTags(reader) };
  }
  const metadata = readString(reader);
  const committedMs = reader.int64();
  const expires = version === OFFSET_EXPIRING ? reader.int64() : -1;
  const expiresMs = expires < 0 ? undefined : expires;
  const topicId = reader.remaining === UUID_BYTES ? uuidFromBytes(reader.bytes(UUID_BYTES)) : '';
  return { offset, leaderEpoch, metadata, committedMs, expiresMs, topicId };
}

function readTags(reader: ByteReader): Pick<OffsetEntry, 'topicId' | 'isMirrored'> {
  let isMirrored = false;
  let topicId = '';
  for (let count = readUnsigned(reader); count > 0; count--) {
    const tag = readUnsigned(reader);
    const value = reader.bytes(readUnsigned(reader));
    if (tag === TAG_TOPIC_ID && value.length === UUID_BYTES) topicId = uuidFromBytes(value);
    isMirrored ||= tag === TAG_MIRRORED;
  }
  return isMirrored ? { topicId, isMirrored } : { topicId };
}

function encodeSnapshot(snapshot: GroupSnapshot): Uint8Array {
  const writer = new ByteWriter(512);
  string(writer.int16(GROUP_VERSION), snapshot.protocolType).int32(snapshot.generation);
  string(string(writer, snapshot.protocol), snapshot.leader)
    .int64(snapshot.stateSinceMs)
    .int32(snapshot.members.length);
  for (const member of snapshot.members) {
    for (const text of [member.memberId, member.instanceId, member.clientId, member.clientHost]) string(writer, text);
    writer.int32(member.rebalanceTimeoutMs).int32(member.sessionTimeoutMs);
    for (const part of [member.subscription, member.assignment]) writer.int32(part.length).bytes(part);
  }
  return writer.finish();
}

function decodeSnapshot(bytes: Uint8Array): GroupSnapshot {
  const reader = new ByteReader(bytes);
  const version = reader.int16();
  if (version < 0 || version > GROUP_VERSION)
    throw new MalformedBytesError(`unknown version ${version} of a group record`);
  const protocolType = readString(reader);
  const generation = reader.int32();
  const protocol = readNullable(reader);
  const leader = readNullable(reader);
  const stateSinceMs = version >= 2 ? reader.int64() : -1;
  const members: MemberSnapshot[] = [];
  for (let count = reader.int32(); count > 0; count--) members.push(decodeMember(reader, version));
  return { protocolType, generation, protocol, leader, stateSinceMs, members };
}

function decodeMember(reader: ByteReader, version: number): MemberSnapshot {
  const memberId = readString(reader);
  const instanceId = version >= 3 ? readNullable(reader) : null;
  const clientId = readString(reader);
  const clientHost = readString(reader);
  const first = reader.int32();
  // The oldest version has one timeout for both.
  const sessionTimeoutMs = version >= 1 ? reader.int32() : first;
  const told = { memberId, instanceId, clientId, clientHost, rebalanceTimeoutMs: first, sessionTimeoutMs };
  // Copied, because the stored value must not keep the batch in memory. `slice` of a Buffer would return a view.
  const subscription = new Uint8Array(reader.bytes(reader.int32()));
  return { ...told, subscription, assignment: new Uint8Array(reader.bytes(reader.int32())) };
}
