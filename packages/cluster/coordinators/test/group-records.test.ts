import { ByteWriter, MalformedBytesError, utf8Encode, uuidFromBytes } from '@moldau/base';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { GroupOffsets } from '../src/groups/group-offsets.ts';
import { toAssignment } from '../src/groups/modern/modern-records.ts';
import { decodeGroupRecord, encodeGroupRecord, type GroupRecord, type OffsetEntry } from '../src/groups/records.ts';
import { partitionForKey } from '../src/runtime/internal-topic.ts';

function topicIdOf(): fc.Arbitrary<string> {
  return fc.uint8Array({ minLength: 16, maxLength: 16 }).map(uuidFromBytes);
}

const text = fc.string({ maxLength: 200, unit: 'grapheme' });
const bytes = fc.uint8Array({ maxLength: 50 });
const topicId = fc.constantFrom('', 'AAAAAAAAAAAAAAAAAAAAAQ');
const entry = fc
  .record({
    offset: fc.nat(),
    leaderEpoch: fc.integer({ min: -1, max: 100 }),
    metadata: text,
    committedMs: fc.nat(),
    expiresMs: fc.option(fc.nat(), { nil: undefined }),
    topicId,
  })
  // Kafka's record version with an expiry time has no leader epoch; its clients do not send both.
  .map((each) => (each.expiresMs === undefined ? each : { ...each, leaderEpoch: -1 }));
const member = fc.record({
  memberId: text,
  instanceId: fc.option(text),
  clientId: text,
  clientHost: text,
  rebalanceTimeoutMs: fc.nat(),
  sessionTimeoutMs: fc.nat(),
  subscription: bytes,
  assignment: bytes,
});
const snapshot = fc.record({
  protocolType: text,
  generation: fc.nat(),
  protocol: fc.option(text),
  leader: fc.option(text),
  stateSinceMs: fc.integer({ min: -1, max: 2 ** 40 }),
  members: fc.array(member, { maxLength: 4 }),
});
const assignment = fc
  .dictionary(topicIdOf(), fc.uniqueArray(fc.nat(100), { minLength: 1, maxLength: 5 }), { noNullPrototype: true })
  .map((each) => toAssignment(Object.entries(each).map(([id, partitions]) => ({ topicId: id, partitions }))));
const protocol = fc.record({ name: text, metadata: bytes });
const metadata = fc.record({
  instanceId: fc.option(text),
  rackId: fc.option(text),
  clientId: text,
  clientHost: text,
  topics: fc.array(text, { maxLength: 3 }),
  pattern: fc.option(text),
  rebalanceTimeoutMs: fc.nat(),
  assignor: fc.option(text),
  classic: fc.option(fc.record({ sessionTimeoutMs: fc.nat(), protocols: fc.array(protocol, { maxLength: 3 }) })),
});
const current = fc.record({
  epoch: fc.integer({ min: -2, max: 1000 }),
  previousEpoch: fc.nat(1000),
  state: fc.constantFrom('stable', 'unrevoked', 'unreleased'),
  assigned: assignment,
  revoking: assignment,
});
const ofGroup = { kind: fc.constant('modern'), type: fc.constant('consumer'), group: text };
const modern = fc.oneof(
  fc.record({ ...ofGroup, part: fc.constantFrom('epoch', 'assignment-epoch'), value: fc.option(fc.nat()) }),
  fc.record({ ...ofGroup, part: fc.constant('member'), member: text, value: fc.option(metadata) }),
  fc.record({ ...ofGroup, part: fc.constant('target'), member: text, value: fc.option(assignment) }),
  fc.record({ ...ofGroup, part: fc.constant('current'), member: text, value: fc.option(current) }),
);
const record = fc.oneof(
  modern,
  fc.record({ kind: fc.constant('group'), group: text, value: fc.option(snapshot) }),
  fc.record({ kind: fc.constant('offset'), group: text, topic: text, partition: fc.nat(), value: fc.option(entry) }),
) as fc.Arbitrary<GroupRecord>;

test('group records: a record is decoded as it was encoded', async () => {
  await fc.assert(
    fc.property(record, (each) => {
      const { key, value } = encodeGroupRecord(each);
      expect(decodeGroupRecord(key, value)).toEqual(each);
    }),
  );
});

test('group records: the parts of a KIP-848 group have the same layout as in Kafka', () => {
  const of = { kind: 'modern', type: 'consumer', group: 'g' } as const;
  const topicId = 'AAAAAAAAAAAAAAAAAAAAAQ';
  const partitions = toAssignment([{ topicId, partitions: [2, 1] }]);
  const epoch = encodeGroupRecord({ ...of, part: 'epoch', value: 7 });
  expect(hex(epoch.key)).toBe('0003 0001 67'.replaceAll(' ', ''));
  expect(hex(epoch.value)).toBe('0000 00000007 00'.replaceAll(' ', ''));
  const target = encodeGroupRecord({ ...of, part: 'target', member: 'm', value: partitions });
  expect(hex(target.key)).toBe('0007 0001 67 0001 6d'.replaceAll(' ', ''));
  const encoded = `02 ${'0'.repeat(31)}1 03 00000001 00000002 00`;
  expect(hex(target.value)).toBe(`0000 ${encoded} 00`.replaceAll(' ', ''));
  const value = { epoch: 3, previousEpoch: 2, state: 'unreleased', assigned: partitions, revoking: new Map() } as const;
  const member = encodeGroupRecord({ ...of, part: 'current', member: 'm', value });
  expect(hex(member.key)).toBe('0008 0001 67 0001 6d'.replaceAll(' ', ''));
  expect(hex(member.value)).toBe(`0000 00000003 00000002 02 ${encoded} 01 00`.replaceAll(' ', ''));
  const share = encodeGroupRecord({ ...of, type: 'share', part: 'epoch', value: 1 });
  expect(hex(share.key)).toBe('000b 0001 67'.replaceAll(' ', ''));
  expect(hex(share.value)).toBe('0000 00000001 0000000000000000 00'.replaceAll(' ', ''));
});

test('group records: the layout is the same as in Kafka', () => {
  const value = { ...PLAIN, offset: 258, leaderEpoch: 3, metadata: 'm', committedMs: 1 };
  const plain = encodeGroupRecord({ kind: 'offset', group: 'g', topic: 't', partition: 5, value });
  expect(hex(plain.key)).toBe('0001 0001 67 0001 74 00000005'.replaceAll(' ', ''));
  expect(hex(plain.value)).toBe('0003 0000000000000102 00000003 0001 6d 0000000000000001'.replaceAll(' ', ''));
  const tagged = encodeGroupRecord({
    kind: 'offset',
    group: 'g',
    topic: 't',
    partition: 5,
    value: { ...value, topicId: 'AAAAAAAAAAAAAAAAAAAAAQ' },
  });
  const uuid = '00000000000000000000000000000001';
  expect(hex(tagged.value)).toBe(
    `0004 0000000000000102 00000003 02 6d 0000000000000001 01 00 10 ${uuid}`.replaceAll(' ', ''),
  );
  const expiring = encodeGroupRecord({
    kind: 'offset',
    group: 'g',
    topic: 't',
    partition: 5,
    value: { ...value, expiresMs: 2 },
  });
  expect(hex(expiring.value)).toBe(
    '0001 0000000000000102 0001 6d 0000000000000001 0000000000000002'.replaceAll(' ', ''),
  );
  expect(hex(encodeGroupRecord({ kind: 'group', group: 'g', value: null }).key)).toBe('0002000167');
});

test('group records: unknown kinds are skipped, malformed records are errors', () => {
  const key = new ByteWriter().int16(21).bytes(utf8Encode('x')).finish();
  expect(decodeGroupRecord(key, new Uint8Array(3))).toBeUndefined();
  const offset = encodeGroupRecord({ kind: 'offset', group: 'g', topic: 't', partition: 0, value: PLAIN });
  expect(() => decodeGroupRecord(offset.key, new Uint8Array([0, 9]))).toThrow(MalformedBytesError);
  expect(() => decodeGroupRecord(offset.key.subarray(0, 4), null)).toThrow(MalformedBytesError);
});

test.each([
  { group: 'abc', partitions: 50, partition: 96_354 % 50 },
  { group: 'hello', partitions: 12, partition: 99_162_322 % 12 },
  { group: 'polygenelubricants', partitions: 50, partition: 0 },
  { group: '', partitions: 50, partition: 0 },
])('group records: group "$group" has the same partition as in Kafka', ({ group, partitions, partition }) => {
  expect(partitionForKey(group, partitions)).toBe(partition);
});

test('group offsets: an offset is returned when it is replicated, and known when it is appended', () => {
  const offsets = new GroupOffsets();
  const at = { topic: 't', partition: 0 };
  offsets.append(at, { ...PLAIN, offset: 1 });
  offsets.append(at, { ...PLAIN, offset: 2 });
  expect(offsets.committed('t', 0)).toBeUndefined();
  expect([...offsets.latest()].map((each) => each.entry.offset)).toEqual([2]);
  offsets.apply(at, { ...PLAIN, offset: 1 }, 10);
  expect(offsets.committed('t', 0)?.offset).toBe(1);
  expect([...offsets.latest()].map((each) => each.entry.offset)).toEqual([2]);
  offsets.apply(at, { ...PLAIN, offset: 2 }, 11);
  offsets.append(at, null);
  expect(offsets.committed('t', 0)?.offset).toBe(2);
  expect([...offsets.latest()]).toEqual([]);
  offsets.apply(at, null, 12);
  expect(offsets.size).toBe(0);
});

const AT = { topic: 't', partition: 0 };

test.each([
  { outcome: 'commit', offset: 2 },
  { outcome: 'abort', offset: 1 },
] as const)('group offsets: a transaction changes an offset when it ends with $outcome', ({ outcome, offset }) => {
  const offsets = new GroupOffsets();
  offsets.apply(AT, { ...PLAIN, offset: 1 }, 10);
  offsets.appendPending(AT, 7);
  expect(offsets.isPending('t', 0)).toBe(true);
  offsets.applyPending(AT, 7, { ...PLAIN, offset: 2 }, 11);
  expect(offsets.committed('t', 0)?.offset).toBe(1);
  expect(offsets.expired({ kind: 'since-commit' }, { nowMs: Number.MAX_SAFE_INTEGER, retentionMs: 0 })).toEqual([]);
  expect(offsets.endTransaction(7, outcome)).toBe(false);
  expect(offsets.isPending('t', 0)).toBe(false);
  expect(offsets.hasPending).toBe(false);
  expect(offsets.committed('t', 0)?.offset).toBe(offset);
});

test('group offsets: the last record in the log counts, also if an earlier transaction ends after it', () => {
  const offsets = new GroupOffsets();
  offsets.applyPending(AT, 7, { ...PLAIN, offset: 1 }, 10);
  offsets.apply(AT, { ...PLAIN, offset: 2 }, 11);
  offsets.endTransaction(7, 'commit');
  expect(offsets.committed('t', 0)?.offset).toBe(2);
  offsets.applyPending(AT, 7, { ...PLAIN, offset: 3 }, 13);
  offsets.apply(AT, null, 14);
  offsets.endTransaction(7, 'commit');
  expect(offsets.size).toBe(0);
});

test('group offsets: a marker does not end the next transaction of the producer', () => {
  const offsets = new GroupOffsets();
  offsets.applyPending(AT, 7, { ...PLAIN, offset: 1 }, 10);
  offsets.appendPending(AT, 7);
  expect(offsets.endTransaction(7, 'commit')).toBe(true);
  expect(offsets.committed('t', 0)?.offset).toBe(1);
  offsets.applyPending(AT, 7, { ...PLAIN, offset: 2 }, 12);
  expect(offsets.endTransaction(7, 'abort')).toBe(false);
  expect(offsets.committed('t', 0)?.offset).toBe(1);
});

const OF = { nowMs: 1000, retentionMs: 100 };

test.each([
  { name: 'empty for long', rule: { kind: 'since', sinceMs: 900 }, entry: {}, gone: true },
  { name: 'empty for a short time', rule: { kind: 'since', sinceMs: 901 }, entry: {}, gone: false },
  {
    name: 'empty since an unknown time',
    rule: { kind: 'since', sinceMs: -1 },
    entry: { committedMs: 900 },
    gone: true,
  },
  {
    name: 'set after the group became empty',
    rule: { kind: 'since', sinceMs: 100 },
    entry: { committedMs: 901 },
    gone: false,
  },
  { name: 'committed long ago', rule: { kind: 'since-commit' }, entry: { committedMs: 900 }, gone: true },
  { name: 'committed just now', rule: { kind: 'since-commit' }, entry: { committedMs: 950 }, gone: false },
  { name: 'subscribed', rule: { kind: 'unread', topics: new Set(['t']) }, entry: {}, gone: false },
  { name: 'no longer subscribed', rule: { kind: 'unread', topics: new Set(['u']) }, entry: {}, gone: true },
  {
    name: 'own expiry time, reached',
    rule: { kind: 'since', sinceMs: 999 },
    entry: { expiresMs: 1000 },
    gone: true,
  },
  {
    name: 'own expiry time, not reached',
    rule: { kind: 'since', sinceMs: 0 },
    entry: { expiresMs: 1001 },
    gone: false,
  },
  { name: 'group in a rebalance', rule: { kind: 'never' }, entry: {}, gone: false },
] as const)('group offsets: expiry, $name', ({ rule, entry: told, gone }) => {
  const offsets = new GroupOffsets();
  offsets.apply({ topic: 't', partition: 0 }, { ...PLAIN, ...told }, 10);
  expect(offsets.expired(rule, OF)).toHaveLength(gone ? 1 : 0);
  offsets.append({ topic: 't', partition: 0 }, PLAIN);
  expect(offsets.expired(rule, OF)).toEqual([]);
});

const PLAIN: OffsetEntry = {
  offset: 0,
  leaderEpoch: -1,
  metadata: '',
  committedMs: 0,
  expiresMs: undefined,
  topicId: '',
};

function hex(value: Uint8Array | null): string {
  return [...(value ?? [])].map((byte) => byte.toString(16).padStart(2, '0')).join('');
}
