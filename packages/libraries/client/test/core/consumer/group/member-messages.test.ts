import { decodeConsumerSubscription, encodeConsumerSubscription } from '@moldau/kafka-protocol';
import { LogRing, Scheduler, SimLogger, SimRandom } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { groupSettings } from '../../../../src/core/consumer/group/group-settings.ts';
import { assignmentsOf, joinRequest, shareIn, viewsOf } from '../../../../src/core/consumer/group/member-messages.ts';

const ring = new LogRing(new Scheduler(new SimRandom(1)));
const logger = new SimLogger(ring, 'test');
const OWNED = [
  { topic: 't', partition: 1 },
  { topic: 't', partition: 0 },
  { topic: 'u', partition: 2 },
];

function hex(bytes: Uint8Array): string {
  return [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join(' ');
}

describe("encoding in Kafka's consumer protocol", () => {
  test('subscription, version 3', () => {
    const settings = groupSettings({ group: 'g', topics: ['t'], maxPollIntervalMs: 7_000 });
    const member = { memberId: 'm', generation: 5, owned: OWNED.slice(0, 2) };
    const request = joinRequest(settings, ['t'], member);
    expect(request).toMatchObject({
      groupId: 'g',
      memberId: 'm',
      instanceId: '',
      sessionTimeoutMs: 45_000,
      rebalanceTimeoutMs: 7_000,
      protocolType: 'consumer',
    });
    const [protocol] = request.protocols;
    expect(protocol?.name).toBe('cooperative-sticky');
    expect(hex(protocol?.metadata ?? new Uint8Array())).toBe(
      [
        '00 03', // version
        '00 00 00 01 00 01 74', // topics
        '00 00 00 04 00 00 00 05', // user data: the generation
        '00 00 00 01 00 01 74 00 00 00 02 00 00 00 01 00 00 00 00', // owned partitions
        '00 00 00 05', // generation
        'ff ff', // no rack
      ].join(' '),
    );
  });

  test('assignment, version 0', () => {
    const [one] = assignmentsOf(new Map([['m', { partitions: OWNED, userData: null }]]));
    expect(one?.memberId).toBe('m');
    expect(hex(one?.assignment ?? new Uint8Array())).toBe(
      [
        '00 00',
        '00 00 00 02 00 01 74 00 00 00 02 00 00 00 01 00 00 00 00',
        '00 01 75 00 00 00 01 00 00 00 02',
        'ff ff ff ff',
      ].join(' '),
    );
    expect(shareIn(one?.assignment ?? new Uint8Array()).partitions).toEqual(OWNED);
    expect(shareIn(new Uint8Array()).partitions).toEqual([]);
  });
});

describe('subscriptions of other members', () => {
  const base = { memberId: 'm', instanceId: 'i' };

  test.each([
    ['Java client, version 3', { version: 3, generationId: 4, userData: null }, 4],
    [
      'version 1, with the generation in the user data',
      { version: 1, generationId: -1, userData: new Uint8Array([0, 0, 0, 9]) },
      9,
    ],
    ['version 1, with user data in another format', { version: 1, generationId: -1, userData: new Uint8Array(11) }, -1],
  ])('%s', (_, { version, generationId, userData }, generation) => {
    const ownedPartitions = [{ topic: 't', partitions: [0] }];
    const metadata = encodeConsumerSubscription(version, {
      topics: ['t'],
      userData,
      ownedPartitions,
      generationId,
      rackId: null,
    });
    expect(decodeConsumerSubscription(metadata).topics).toEqual(['t']);
    expect(viewsOf([{ ...base, metadata }], logger)).toEqual([
      { ...base, topics: ['t'], owned: [{ topic: 't', partition: 0 }], generation, userData },
    ]);
  });

  test('a member with a malformed subscription gets no partitions, without an error for the others', () => {
    const [view] = viewsOf([{ ...base, metadata: new Uint8Array([0, 3, 9]) }], logger);
    expect(view).toEqual({ ...base, topics: [], owned: [], generation: -1, userData: null });
    expect(ring.lines().join()).toContain('consumer.member_unreadable');
  });
});
