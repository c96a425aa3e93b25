import { errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import {
  consumerGroupDescribe,
  describeConfigs,
  describeGroups,
  describeShareGroupOffsets,
  describeTransactions,
  encodeConsumerSubscription,
  fetch,
  offsetFetch,
  writeTxnMarkers,
} from '@moldau/kafka-protocol';
import { ApiService, OffsetToCommit, ShareApiService, ShareCoordinationService } from '@moldau/proto';
import { beforeAll, describe, expect, test } from 'vitest';
import { AclWorld, EVERYTHING } from './acl-world.ts';

/* Odd requests of the kinds that the request generator of the simulator sends. */

let world: AclWorld;
let topicId: string;

beforeAll(async () => {
  world = await AclWorld.open();
  await world.setAcls(EVERYTHING);
  topicId = await world.createTopic('orders');
  await world.call(ApiService.findCoordinator, { groupId: 'any' });
  await world.stream(ShareApiService.share, {
    subscribe: [
      {
        subscription: 1,
        groupId: 'any',
        topicId,
        partition: 0,
        creditRecords: 1,
        wantsOffers: false,
        claimant: undefined,
      },
    ],
  });
  await world.run(1_000);
});

function joinConsumerGroup(groupId: string, rebalanceTimeoutMs = 1_000) {
  const member = { memberId: 'first', subscription: { topics: ['orders'], pattern: '' }, owned: { topics: [] } };
  return world.call(ApiService.consumerGroupHeartbeat, { groupId, rebalanceTimeoutMs, ...member });
}

function joinClassic(groupId: string, fields: { readonly memberId?: string; readonly rebalanceTimeoutMs?: number }) {
  const protocols = [{ name: 'range', metadata: encodeConsumerSubscription(0, { topics: ['orders'] }) }];
  const member = { instanceId: fields.memberId === undefined ? 'static' : '', protocolType: 'consumer', protocols };
  return world.call(ApiService.joinGroup, { groupId, sessionTimeoutMs: 10_000, ...member, ...fields });
}

test('consumer groups: a member of either protocol may have a rebalance timeout above 2^31 ms', async () => {
  expect((await joinConsumerGroup('patient', 2 ** 31)).errorCode).toBe(NO_ERROR);
  expect((await joinClassic('patient', { rebalanceTimeoutMs: 2 ** 32 - 1 })).errorCode).toBe(NO_ERROR);
});

test('consumer groups: a classic member with an id that no record can hold is unknown', async () => {
  await joinConsumerGroup('mixed');
  const { errorCode } = await joinClassic('mixed', { memberId: 'm'.repeat(32_768) });
  expect(errorCodeFromNumber(errorCode)).toBe('UNKNOWN_MEMBER_ID');
});

test.for([
  { key: { topicId: 'orders' }, code: 'UNKNOWN_TOPIC_ID' },
  { key: { groupId: 'g'.repeat(32_768) }, code: 'INVALID_GROUP_ID' },
])('share states: a key that no record can hold is rejected with $code', async ({ key, code }) => {
  const { errorCode } = await world.call(ShareCoordinationService.openShareState, { groupId: 'g', topicId, ...key });
  expect(errorCodeFromNumber(errorCode)).toBe(code);
});

test('share states: a sequence that cannot grow is rejected', async () => {
  const key = { groupId: 'counted', topicId };
  const { stateEpoch } = await world.call(ShareCoordinationService.openShareState, key);
  const sequence = Number.MAX_SAFE_INTEGER;
  const { errorCode } = await world.call(ShareCoordinationService.writeShareState, { ...key, stateEpoch, sequence });
  expect(errorCodeFromNumber(errorCode)).toBe('INVALID_REQUEST');
  expect((await world.call(ShareCoordinationService.openShareState, key)).errorCode).toBe(NO_ERROR);
});

describe('a request that names one thing very often', () => {
  const often = <Item>(item: Item, count = 60_000): Item[] => Array.from({ length: count }, () => item);
  const groupId = 'large';
  const transactionalId = 't'.repeat(200);

  beforeAll(async () => {
    await joinConsumerGroup(groupId);
    const protocols = [{ name: 'range', metadata: new Uint8Array(1_000) }];
    const member = {
      groupId: 'classic',
      instanceId: 'i'.repeat(500),
      sessionTimeoutMs: 60_000,
      rebalanceTimeoutMs: 60_000,
      protocolType: 'other',
      protocols,
    };
    await world.call(ApiService.joinGroup, member);
    const offsets = [OffsetToCommit.create({ topic: 'orders', metadata: 'm'.repeat(4_000) })];
    await world.call(ApiService.commitOffsets, { groupId: 'offsets', generation: -1, offsets });
    await world.call(ApiService.findCoordinator, { transactionalId });
    await world.run(1_000);
    await world.call(ApiService.initProducerId, { transactionalId, transactionTimeoutMs: 60_000 });
  });

  const offsetsOf = (topics: { name: string; partitionIndexes: number[] }[] | null) => ({ groupId: 'offsets', topics });
  test.for(
    Object.entries({
      DescribeGroups: () => world.ask(describeGroups, 5, { groups: often('classic') }),
      ConsumerGroupDescribe: () =>
        world.ask(consumerGroupDescribe, 1, { groupIds: often(groupId), includeAuthorizedOperations: false }),
      'OffsetFetch of a group': () => world.ask(offsetFetch, 8, { groups: often(offsetsOf(null), 5_000) }),
      'OffsetFetch of a partition': () =>
        world.ask(offsetFetch, 7, offsetsOf([{ name: 'orders', partitionIndexes: often(0, 5_000) }])),
      DescribeTransactions: () => world.ask(describeTransactions, 0, { transactionalIds: often(transactionalId) }),
      DescribeShareGroupOffsets: () =>
        world.ask(describeShareGroupOffsets, 0, { groups: often({ groupId, topics: null }, 100) }),
      DescribeConfigs: () =>
        world.ask(describeConfigs, 4, {
          resources: often({ resourceType: 2, resourceName: 'orders', configurationKeys: null }, 5_000),
          includeDocumentation: true,
        }),
    }),
  )('%s gets no response that could fill the memory', async ([, ask]) => {
    await expect(ask()).rejects.toThrow('the connection closed');
    await world.run(1);
  });

  test('gRPC calls are rejected, but a few repeats are answered', async () => {
    const resource = { resourceType: 'topic', resourceName: 'orders' } as const;
    const rejection = { code: 'INVALID_REQUEST' };
    await expect(world.call(ApiService.metadata, { topics: often('orders') })).rejects.toMatchObject(rejection);
    await expect(world.call(ApiService.describeConfigs, { resources: often(resource, 5_000) })).rejects.toMatchObject(
      rejection,
    );
    expect((await world.call(ApiService.metadata, { topics: often('orders', 100) })).topics).toHaveLength(100);
  });

  test('Fetch reads a partition once', async () => {
    const partitions = often({ partition: 0, fetchOffset: 0, partitionMaxBytes: 1 }, 3);
    const request = { maxWaitMs: 0, minBytes: 0, isolationLevel: 0, topics: [{ topic: 'orders', partitions }] };
    expect((await world.ask(fetch, 4, request)).responses[0]?.partitions).toHaveLength(1);
  });

  test('WriteTxnMarkers writes at most 10,000 markers', async () => {
    const topics = [{ name: 'orders', partitionIndexes: often(0, 10_001) }];
    const marker = { producerId: 5, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 0, topics };
    await expect(world.ask(writeTxnMarkers, 1, { markers: [marker] })).rejects.toThrow('the connection closed');
  });
});
