import { errorNumber, RequestError, type RpcChannel } from '@moldau/base';
import { decodeConsumerAssignment } from '@moldau/kafka-protocol';
import {
  ApiService,
  ConsumerGroupHeartbeatRequest,
  type ConsumerGroupHeartbeatResponse,
  JoinGroupRequest,
} from '@moldau/proto';
import { expect, test } from 'vitest';
import { GroupWorld } from '../support/group-world.ts';

/** Connects to the coordinator of `g` and to another broker by gRPC. */
async function channels(world: GroupWorld): Promise<{ readonly here: RpcChannel; readonly elsewhere: RpcChannel }> {
  const id = await world.coordinatorId('g');
  const dial = (to: number): RpcChannel =>
    world.client.rpc.connect(`broker-${to}:19100`, { purpose: 'client', clientId: 'test' });
  return { here: dial(id), elsewhere: dial((id % 3) + 1) };
}

const LIMITS = { timeoutMs: 10_000 };

async function open(seed: string): Promise<{ readonly world: GroupWorld } & Awaited<ReturnType<typeof channels>>> {
  const world = new GroupWorld(seed);
  await world.openWith(3);
  return { world, ...(await channels(world)) };
}

test('groups over gRPC: any broker returns the coordinator with its gRPC address', async () => {
  const { world, elsewhere } = await open('grpc-find');
  const id = await world.coordinatorId('g');
  const found = await world.settle(
    elsewhere.call(ApiService.findCoordinator, { groupId: 'g', transactionalId: '' }, LIMITS),
  );
  expect(found).toEqual({ brokerId: id, grpcAddress: `broker-${id}:19100` });
});

test('groups over gRPC: a member joins in two steps and is visible to the Kafka API', async () => {
  const { world, here, elsewhere } = await open('grpc-join');
  const request = JoinGroupRequest.create({
    groupId: 'g',
    sessionTimeoutMs: 10_000,
    rebalanceTimeoutMs: 10_000,
    protocolType: 'consumer',
    protocols: [{ name: 'range', metadata: new Uint8Array([1, 2]) }],
  });
  const first = await world.settle(here.call(ApiService.joinGroup, request, LIMITS));
  expect(first.errorCode).toBe(errorNumber('MEMBER_ID_REQUIRED'));
  const joined = await world.settle(here.call(ApiService.joinGroup, { ...request, memberId: first.memberId }, LIMITS));
  expect(joined).toMatchObject({ errorCode: 0, generation: 1, protocol: 'range', leader: first.memberId });
  const { memberId, generation } = joined;
  const member = { groupId: 'g', memberId, instanceId: '', generation };
  const assignments = [{ memberId, assignment: new Uint8Array([7]) }];
  const synced = await world.settle(
    here.call(ApiService.syncGroup, { ...member, protocolType: 'consumer', protocol: 'range', assignments }, LIMITS),
  );
  expect([...synced.assignment]).toEqual([7]);
  expect(await world.settle(here.call(ApiService.groupHeartbeat, member, LIMITS))).toEqual({ errorCode: 0 });
  const late = { ...member, generation: 0 };
  expect(await world.settle(here.call(ApiService.groupHeartbeat, late, LIMITS))).toEqual({
    errorCode: errorNumber('ILLEGAL_GENERATION'),
  });
  expect(await world.settle(elsewhere.call(ApiService.groupHeartbeat, member, LIMITS))).toEqual({
    errorCode: errorNumber('NOT_COORDINATOR'),
  });
  const described = await world.settle(here.call(ApiService.describeGroup, { groupId: 'g' }, LIMITS));
  expect(described).toMatchObject({
    state: 'Stable',
    members: [{ memberId, clientId: 'test', clientHost: '/client' }],
  });
  expect((await world.coordinator('g')).describe('g')).toMatchObject({ group: { members: [{ memberId }] } });
  const left = here.call(
    ApiService.leaveGroup,
    { groupId: 'g', members: [{ memberId, instanceId: '', hasEnded: false }] },
    LIMITS,
  );
  expect(await world.settle(left)).toEqual({ errorCode: 0, memberErrorCodes: [0] });
});

test('groups over gRPC: the coordinator assigns the partitions, and describes the group like a classic one', async () => {
  const { world, here } = await open('grpc-assigned');
  await world.run(500);
  const request = ConsumerGroupHeartbeatRequest.create({
    groupId: 'g',
    memberId: 'm',
    rebalanceTimeoutMs: 60_000,
    subscription: { topics: [], pattern: 't.*' },
    owned: { topics: [] },
  });
  const beat = (more: Partial<ConsumerGroupHeartbeatRequest>): Promise<ConsumerGroupHeartbeatResponse> => {
    return world.settle(here.call(ApiService.consumerGroupHeartbeat, { ...request, ...more }, LIMITS));
  };
  const topics = [{ topicId: world.topicId, partitions: [0, 1, 2, 3] }];
  expect(await beat({})).toMatchObject({ errorCode: 0, memberEpoch: 1, assignment: { topics } });
  const unchanged = { memberEpoch: 1, rebalanceTimeoutMs: 0, subscription: undefined, owned: undefined };
  expect(await beat(unchanged)).toMatchObject({ errorCode: 0, memberEpoch: 1, assignment: undefined });
  expect(await beat({ ...unchanged, memberEpoch: 2 })).toMatchObject({ errorCode: errorNumber('FENCED_MEMBER_EPOCH') });
  const described = await world.settle(here.call(ApiService.describeGroup, { groupId: 'g' }, LIMITS));
  expect(described).toMatchObject({ state: 'Stable', protocolType: 'consumer', protocol: 'uniform', generation: 1 });
  const [member] = described.members;
  expect(decodeConsumerAssignment(member?.assignment ?? new Uint8Array()).assignedPartitions).toEqual([
    { topic: 't', partitions: [0, 1, 2, 3] },
  ]);
});

test('groups over gRPC: offsets are committed by topic name or id, and an unknown id is rejected', async () => {
  const { world, here } = await open('grpc-commit');
  const place = { partition: 0, offset: 5, leaderEpoch: 2, metadata: 'm' };
  const from = { groupId: 'g', memberId: '', instanceId: '', generation: -1 };
  const gone = 'AAAAAAAAAAAAAAAAAAAAAQ';
  const offsets = [
    { topic: '', topicId: world.topicId, ...place },
    { topic: 't', topicId: '', ...place, partition: 1 },
    { topic: '', topicId: gone, ...place },
  ];
  const { errorCodes } = await world.settle(here.call(ApiService.commitOffsets, { ...from, offsets }, LIMITS));
  expect(errorCodes).toEqual([0, 0, errorNumber('UNKNOWN_TOPIC_ID')]);
  const asked = { groupId: 'g', all: false, topics: [{ topic: 't', partitions: [0, 1, 2] }] };
  const found = await world.settle(here.call(ApiService.fetchOffsets, asked, LIMITS));
  expect(found.offsets.map(({ offset }) => offset)).toEqual([5, 5, -1]);
  const all = await world.settle(here.call(ApiService.fetchOffsets, { groupId: 'g', all: true, topics: [] }, LIMITS));
  expect(all.offsets).toMatchObject([{ topic: 't', partition: 0, leaderEpoch: 2, metadata: 'm' }, { partition: 1 }]);
});

test('groups over gRPC: requests with too many items are rejected', async () => {
  const { world, here } = await open('grpc-bounds');
  const topics = [{ topic: 't', partitions: Array.from({ length: 10_001 }, (_, index) => index) }];
  const rejected = here.call(ApiService.fetchOffsets, { groupId: 'g', all: false, topics }, LIMITS);
  await expect(world.settle(rejected)).rejects.toThrow(RequestError);
  const members = Array.from({ length: 1001 }, () => ({ memberId: 'm', instanceId: '', hasEnded: false }));
  await expect(world.settle(here.call(ApiService.leaveGroup, { groupId: 'g', members }, LIMITS))).rejects.toThrow(
    /at most 1000 members/,
  );
});
