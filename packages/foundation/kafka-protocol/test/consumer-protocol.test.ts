import { MalformedBytesError } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  CONSUMER_PROTOCOL_VERSION_MAX,
  decodeConsumerAssignment,
  decodeConsumerSubscription,
  encodeConsumerAssignment,
  encodeConsumerSubscription,
} from '../src/index.ts';
import { bytesToHex, hexToBytes } from './support/messages.ts';

const VERSIONS = Array.from({ length: CONSUMER_PROTOCOL_VERSION_MAX + 1 }, (_, version) => version);

const topicPartitions = fc.array(
  fc.record({ topic: fc.string(), partitions: fc.array(fc.integer({ min: 0, max: 100 }), { maxLength: 4 }) }),
  { maxLength: 3 },
);
const userData = fc.option(fc.uint8Array({ maxLength: 20 }));

describe.each(VERSIONS)('consumer protocol version %i', (version) => {
  test('a subscription is decoded with the fields that the version has', async () => {
    const subscriptions = fc.record({
      topics: fc.array(fc.string(), { maxLength: 4 }),
      userData,
      ownedPartitions: topicPartitions,
      generationId: fc.integer({ min: -1, max: 1000 }),
      rackId: fc.option(fc.string()),
    });
    await fc.assert(
      fc.property(subscriptions, (subscription) => {
        const decoded = decodeConsumerSubscription(encodeConsumerSubscription(version, subscription));
        expect(decoded).toEqual({
          ...subscription,
          ownedPartitions: version >= 1 ? subscription.ownedPartitions : [],
          generationId: version >= 2 ? subscription.generationId : -1,
          rackId: version >= 3 ? subscription.rackId : null,
        });
      }),
    );
  });

  test('an assignment is decoded as it was encoded', async () => {
    await fc.assert(
      fc.property(fc.record({ assignedPartitions: topicPartitions, userData }), (assignment) => {
        expect(decodeConsumerAssignment(encodeConsumerAssignment(version, assignment))).toEqual(assignment);
      }),
    );
  });
});

describe('consumer protocol: subscription', () => {
  const V0 = '00000001 0001 74 ffffffff';

  test('the encoding has the expected bytes', () => {
    expect(bytesToHex(encodeConsumerSubscription(0, { topics: ['t'] }))).toBe(`0000${V0}`.replaceAll(' ', ''));
  });

  test('a later version is decoded as the last known one, and extra bytes are ignored', () => {
    const decoded = decodeConsumerSubscription(hexToBytes(`0009 ${V0} 00000000 00000005 0001 72 beef`));
    expect(decoded).toEqual({ topics: ['t'], userData: null, ownedPartitions: [], generationId: 5, rackId: 'r' });
  });

  test('a structure of version 0 that states version 1 is decoded', () => {
    expect(decodeConsumerSubscription(hexToBytes(`0001 ${V0}`)).topics).toEqual(['t']);
  });

  test.each([
    ['a negative version', `ffff ${V0}`],
    ['a truncated subscription', '0000 00000001 0001'],
    ['an empty subscription', ''],
    ['a topic count above the number of bytes', '0000 7fffffff 0001 74'],
  ])('%s is rejected', (_, hex) => {
    expect(() => decodeConsumerSubscription(hexToBytes(hex))).toThrow(MalformedBytesError);
  });
});
