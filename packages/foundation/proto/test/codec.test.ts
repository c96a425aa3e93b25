import { MalformedBytesError } from '@moldau/base';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  CommittedBatch,
  FollowerMessage,
  LeaderMessage,
  MetadataBatch,
  NewTopic,
  ProduceItem,
  ProduceRequest,
  Push,
  RegisterBrokerRecord,
} from '../src/index.ts';

test('message codec: a message is decoded as it was encoded', () => {
  const message = LeaderMessage.create({
    push: [
      Push.create({ subscription: 3, leaderEpoch: -1, highWatermark: 2 ** 52 + 1, records: Uint8Array.of(1, 2, 3) }),
    ],
    diverging: [{ subscription: 1, epoch: 5, endOffset: 77, copyAnew: undefined }],
  });
  const decoded = LeaderMessage.decode(LeaderMessage.encode(message));
  expect({ ...decoded, push: [{ ...decoded.push[0], records: [...(decoded.push[0]?.records ?? [])] }] }).toEqual({
    ...message,
    push: [{ ...message.push[0], records: [1, 2, 3] }],
  });
});

test('64-bit fields: every safe integer is decoded as it was encoded', async () => {
  await fc.assert(
    fc.property(fc.maxSafeInteger(), (offset) => {
      const batch = CommittedBatch.create({ offset });
      expect(CommittedBatch.decode(CommittedBatch.encode(batch)).offset).toBe(offset);
    }),
  );
});

test('64-bit fields: a number beyond 53 bits is rejected, not rounded', () => {
  // Field 1, varint 2^53 + 1.
  const bytes = Uint8Array.of(8, 0x81, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x10);
  expect(() => CommittedBatch.decode(bytes)).toThrow(MalformedBytesError);
});

test('64-bit fields: a value that is not a safe integer fails an assertion', () => {
  expect(() => CommittedBatch.encode(CommittedBatch.create({ offset: 2 ** 53 }))).toThrow('safe integer');
  expect(() => CommittedBatch.encode(CommittedBatch.create({ offset: 7n as unknown as number }))).toThrow(
    'safe integer',
  );
});

test('optional fields: an absent field differs from 0 and from an empty message', () => {
  const without = MetadataBatch.create({
    records: [
      {
        record: {
          kind: 'partitionChange',
          value: {
            topicId: 't',
            partition: 0,
            isr: undefined,
            elr: { brokerIds: [] },
            leader: 0,
            replicas: undefined,
            bumpLeaderEpoch: false,
            isRecoveringFromBucket: undefined,
            tailRemoval: undefined,
            failoverEpoch: undefined,
            originOrder: undefined,
            moved: undefined,
            addingReplicas: undefined,
            removingReplicas: undefined,
          },
        },
      },
    ],
  });
  expect(MetadataBatch.decode(MetadataBatch.encode(without))).toEqual(without);
});

test('message codec: maps, packed numbers and enums are decoded as they were encoded', () => {
  const topic = NewTopic.create({
    name: 'a',
    replicationFactor: -1,
    assignments: [{ partition: 0, brokerIds: [1, 2, 300] }],
    configs: new Map([
      ['retention.ms', '5'],
      ['__proto__', 'x'],
    ]),
  });
  expect(NewTopic.decode(NewTopic.encode(topic))).toEqual(topic);
  const registration = RegisterBrokerRecord.create({ directories: [{ directoryId: 'd', verdict: 'crashed-intact' }] });
  expect(RegisterBrokerRecord.decode(RegisterBrokerRecord.encode(registration))).toEqual(registration);
});

test('message codec: random bytes are decoded or rejected with a MalformedBytesError', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
      try {
        FollowerMessage.decode(bytes);
        MetadataBatch.decode(bytes);
      } catch (error) {
        if (!(error instanceof MalformedBytesError)) throw error;
      }
    }),
    { numRuns: 2000 },
  );
});

test('message codec: unknown fields are skipped', () => {
  const known = Push.encode(Push.create({ subscription: 9 }));
  const extended = Uint8Array.of(...known, 0xf8, 0x01, 5); // field 31, varint 5
  expect(Push.decode(extended).subscription).toBe(9);
});

/** Returns a message that has `count` copies of the field with this tag and these bytes. */
function repeated(tag: number, bytes: Uint8Array, count: number): Uint8Array {
  const one = Uint8Array.of(tag, bytes.length, ...bytes);
  const all = new Uint8Array(one.length * count);
  for (let index = 0; index < count; index++) all.set(one, index * one.length);
  return all;
}

test.each(['a'.repeat(22), `${'a'.repeat(20)}é`, 'a'.repeat(21)])(
  'strings: %s is read whole or not at all',
  (topicId) => {
    const bytes = ProduceItem.encode(ProduceItem.create({ topicId }));
    expect(ProduceItem.decode(bytes).topicId).toBe(topicId);
    expect(() => ProduceItem.decode(bytes.subarray(0, -1))).toThrow(MalformedBytesError);
  },
);

test('nested messages: more than the limit are rejected', () => {
  const empty = new Uint8Array(0);
  expect(ProduceRequest.decode(repeated(10, empty, 100_000)).items).toHaveLength(100_000);
  expect(() => ProduceRequest.decode(repeated(10, empty, 100_001))).toThrow(MalformedBytesError);
  const config = Uint8Array.of(10, 1, 97);
  expect(() => NewTopic.decode(repeated(42, config, 100_001))).toThrow(MalformedBytesError);
});

test('nested messages: a large message may contain more of them, if they have a realistic size', () => {
  const item = ProduceItem.encode(ProduceItem.create({ topicId: 'a'.repeat(22), correlation: 7 }));
  expect(ProduceRequest.decode(repeated(10, item, 200_000)).items).toHaveLength(200_000);
});

test('codec: decoded bytes have memory of their own, except records', () => {
  const bytes = Uint8Array.of(1, 2, 3);
  const { batch } = CommittedBatch.decode(CommittedBatch.encode(CommittedBatch.create({ batch: bytes })));
  expect(batch.buffer.byteLength).toBe(3);
  const message = ProduceItem.encode(ProduceItem.create({ records: bytes }));
  expect(ProduceItem.decode(message).records.buffer).toBe(message.buffer);
});
