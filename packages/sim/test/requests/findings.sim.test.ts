import { errorCodeFromNumber, NO_ERROR } from '@moldau/base';
import { ApiService, ShareApiService, ShareCoordinationService } from '@moldau/proto';
import { encodeConsumerSubscription } from '@moldau/protocol';
import { beforeAll, expect, test } from 'vitest';
import { AclWorld, EVERYTHING } from '../authorization/acl-world.ts';

/* What generated requests have found. */

let world: AclWorld;
let topicId: string;

beforeAll(async () => {
  world = await AclWorld.open();
  await world.setAcls(EVERYTHING);
  topicId = await world.createTopic('orders');
  await world.call(ApiService.findCoordinator, { groupId: 'any' });
  await world.stream(ShareApiService.share, {
    subscribe: [{ subscription: 1, groupId: 'any', topicId, partition: 0, creditRecords: 1 }],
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
])('share states: a key that no record can hold is refused with $code', async ({ key, code }) => {
  const { errorCode } = await world.call(ShareCoordinationService.openShareState, { groupId: 'g', topicId, ...key });
  expect(errorCodeFromNumber(errorCode)).toBe(code);
});

test('share states: a sequence that cannot grow is refused', async () => {
  const key = { groupId: 'counted', topicId };
  const { stateEpoch } = await world.call(ShareCoordinationService.openShareState, key);
  const sequence = Number.MAX_SAFE_INTEGER;
  const { errorCode } = await world.call(ShareCoordinationService.writeShareState, { ...key, stateEpoch, sequence });
  expect(errorCodeFromNumber(errorCode)).toBe('INVALID_REQUEST');
  expect((await world.call(ShareCoordinationService.openShareState, key)).errorCode).toBe(NO_ERROR);
});
