import { errorCodeFromNumber } from '@moldau/base';
import {
  type GroupCoordinator,
  type GroupSettings,
  type JoinGroup,
  type JoinResponse,
  OFFSETS_TOPIC,
} from '@moldau/coordinators';
import {
  consumerGroupDescribe,
  consumerGroupHeartbeat,
  decodeConsumerAssignment,
  deleteGroups,
  describeGroups,
  encodeConsumerSubscription,
  listGroups,
  offsetCommit,
  offsetFetch,
  type RequestInput,
  type ResponseOf,
  shareGroupDescribe,
  shareGroupHeartbeat,
} from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { GroupWorld } from '../../support/group-world.ts';

type Heartbeat = RequestInput<typeof consumerGroupHeartbeat>;

class World extends GroupWorld {
  constructor(seed: string, groups: Partial<GroupSettings> = {}) {
    super(seed, groups);
  }

  async start(brokers: number): Promise<void> {
    await this.openWith(brokers);
    await this.run(500);
  }

  /** Sends a heartbeat to the coordinator with Kafka's protocol. */
  async beat(request: Partial<Heartbeat>): Promise<ResponseOf<typeof consumerGroupHeartbeat>> {
    const client = this.kafka(await this.coordinatorId('g'));
    return client.ask(consumerGroupHeartbeat, 1, { groupId: 'g', memberId: 'a', memberEpoch: 0, ...request });
  }

  joins(memberId: string, more: Partial<Heartbeat> = {}): Promise<ResponseOf<typeof consumerGroupHeartbeat>> {
    const told = { rebalanceTimeoutMs: 60_000, subscribedTopicNames: ['t'], topicPartitions: [] };
    return this.beat({ memberId, memberEpoch: 0, ...told, ...more });
  }

  /** The partitions of `t`, as requests and responses have them. */
  of(...partitions: number[]): { topicId: string; partitions: number[] }[] {
    return partitions.length === 0 ? [] : [{ topicId: this.topicId, partitions }];
  }
}

function errorOf({ errorCode }: { readonly errorCode: number }): string | undefined {
  return errorCode === 0 ? undefined : errorCodeFromNumber(errorCode);
}

test('server-side assignment: members, epochs and partitions survive a failover', async () => {
  const world = new World('failover');
  await world.start(3);
  expect(await world.joins('a')).toMatchObject({
    memberEpoch: 1,
    assignment: { topicPartitions: world.of(0, 1, 2, 3) },
  });
  expect(await world.joins('b')).toMatchObject({ memberEpoch: 2, assignment: { topicPartitions: [] } });
  expect(await world.beat({ memberEpoch: 1 })).toMatchObject({
    memberEpoch: 1,
    heartbeatIntervalMs: 5000,
    assignment: { topicPartitions: world.of(0, 1) },
  });
  world.kill(await world.coordinatorId('g'));
  expect(await world.beat({ memberId: 'b', memberEpoch: 2 })).toMatchObject({ memberEpoch: 2, assignment: null });
  expect(await world.beat({ memberEpoch: 1, topicPartitions: world.of(0, 1) })).toMatchObject({ memberEpoch: 2 });
  expect(await world.beat({ memberId: 'b', memberEpoch: 2 })).toMatchObject({
    memberEpoch: 2,
    assignment: { topicPartitions: world.of(2, 3) },
  });
});

test('server-side assignment: a compaction of the log keeps the group', async () => {
  const world = new World('compaction', { topicSegmentBytes: 4096, topicPartitions: 1 });
  await world.start(3);
  world.controller.setClusterConfig('log.cleaner.backoff.ms', '500');
  await world.joins('a');
  for (let round = 0; round < 60; round++) {
    await world.joins(`b${round}`);
    await world.beat({ memberId: `b${round}`, memberEpoch: -1 });
  }
  await world.run(35_000);
  const id = await world.coordinatorId('g');
  const samples = [...world.broker(id).metrics.samples()];
  expect(samples.find(({ name }) => name === 'moldau_log_compactions_total')?.value).toBeGreaterThan(0);
  world.kill(id);
  expect(await world.beat({ memberEpoch: 1 })).toMatchObject({ errorCode: 0, memberEpoch: 121, assignment: null });
  expect((await world.coordinator('g')).describeModern('consumer', 'g')).toMatchObject({
    group: { members: [{ memberId: 'a', topics: ['t'] }] },
  });
});

test('server-side assignment: a response waits until the group is replicated', async () => {
  const world = new World('unreplicated', { commitTimeoutMs: 2000 });
  await world.start(3);
  await world.joins('a');
  const id = await world.coordinatorId('g');
  for (const other of [1, 2, 3]) if (other !== id) world.network.partition(`broker-${id}`, `broker-${other}`);
  const client = world.kafka(id);
  const joining = client.send(consumerGroupHeartbeat, 1, {
    groupId: 'g',
    memberId: 'b',
    memberEpoch: 0,
    rebalanceTimeoutMs: 60_000,
    subscribedTopicNames: ['t'],
    topicPartitions: [],
  });
  // This heartbeat writes nothing, but its response would show the effect of the other one.
  const beating = client.send(consumerGroupHeartbeat, 1, { groupId: 'g', memberId: 'a', memberEpoch: 1 });
  expect(errorOf(await client.answer(consumerGroupHeartbeat, 1, joining))).toMatch(/COORDINATOR/);
  expect(errorOf(await client.answer(consumerGroupHeartbeat, 1, beating))).toMatch(/COORDINATOR/);
  world.network.healAll();
  await world.run(10_000);
  expect(errorOf(await world.joins('b'))).toBeUndefined();
});

test('server-side assignment: offsets need the current member epoch', async () => {
  const world = new World('offsets');
  await world.start(1);
  await world.joins('a');
  const client = world.kafka(1);
  const commit = async (memberId: string, generationIdOrMemberEpoch: number): Promise<string | undefined> => {
    const partitions = [{ partitionIndex: 0, committedOffset: 5, committedMetadata: null }];
    const topics = [{ topicId: world.topicId, partitions }];
    const request = { groupId: 'g', memberId, generationIdOrMemberEpoch, topics };
    const response = await client.ask(offsetCommit, 10, request);
    return errorOf(response.topics[0]?.partitions[0] ?? { errorCode: -1 });
  };
  expect(await commit('a', 1)).toBeUndefined();
  expect(await commit('a', 0)).toBe('STALE_MEMBER_EPOCH');
  expect(await commit('x', 1)).toBe('UNKNOWN_MEMBER_ID');
  expect(await commit('', -1)).toBe('UNKNOWN_MEMBER_ID');
  const fetch = async (memberId: string | null, memberEpoch: number): Promise<string | number | undefined> => {
    const topics = [{ topicId: world.topicId, partitionIndexes: [0] }];
    const request = { groups: [{ groupId: 'g', memberId, memberEpoch, topics }] };
    const [group] = (await client.ask(offsetFetch, 10, request)).groups;
    return errorOf(group ?? { errorCode: -1 }) ?? group?.topics[0]?.partitions[0]?.committedOffset;
  };
  expect(await fetch('a', 1)).toBe(5);
  expect(await fetch(null, -1)).toBe(5);
  expect(await fetch('a', 7)).toBe('STALE_MEMBER_EPOCH');
  expect(await fetch('x', 1)).toBe('UNKNOWN_MEMBER_ID');
});

test.each(['classic', 'consumer'])(
  'offset expiry: an offset that is set for an empty %s group is kept in full',
  async (type) => {
    const world = new World('late commit', { offsetsRetentionMs: 60_000, offsetsRetentionCheckMs: 5000 });
    await world.start(1);
    const groups = await world.coordinator('g');
    if (type === 'classic') groups.leave('g', [{ ...(await world.stable(groups, 'g')), instanceId: null }]);
    else {
      await world.joins('a');
      await world.beat({ memberEpoch: -1 });
    }
    await world.run(45_000);
    expect(await world.settle(world.commit(groups, 'g', 7))).toBeUndefined();
    await world.run(55_000);
    expect(world.committed(groups, 'g')).toBe(7);
    await world.run(11_000);
    expect(world.committed(groups, 'g')).toBeUndefined();
  },
);

test('server-side assignment: the next coordinator knows since when a group is empty', async () => {
  const world = new World('empty since');
  await world.start(3);
  await world.joins('a');
  await world.beat({ memberEpoch: -1 });
  await world.run(30_000);
  // The log learns the time from any later write.
  await world.settle(world.commit(await world.coordinator('g'), 'g', 7));
  const next = ((await world.coordinatorId('g')) % 3) + 1;
  world.controller.moveLeader(world.controller.image.topicIds.get(OFFSETS_TOPIC) ?? '', world.partitionOf('g'), next);
  await world.run(1000);
  expect(world.broker(next).groups.activity('g')?.emptyMs).toBeGreaterThanOrEqual(30_000);
});

test('server-side assignment: subscriptions with regular expressions follow the topics', async () => {
  const world = new World('pattern');
  await world.start(1);
  const join = { subscribedTopicNames: null, subscribedTopicRegex: 'orders-.*' };
  expect(await world.joins('a', join)).toMatchObject({ memberEpoch: 1, assignment: { topicPartitions: [] } });
  const topicId = world.controller.createTopic('orders-eu', [[1]]);
  await world.run(1000);
  expect(await world.beat({ memberEpoch: 1 })).toMatchObject({
    memberEpoch: 2,
    assignment: { topicPartitions: [{ topicId, partitions: [0] }] },
  });
  const rejected = await world.joins('b', { subscribedTopicNames: null, subscribedTopicRegex: 'orders-(' });
  expect(errorOf(rejected)).toBe('INVALID_REGULAR_EXPRESSION');
  const complex = await world.joins('b', { subscribedTopicNames: null, subscribedTopicRegex: '((a{50}){10}b){9}' });
  expect(errorOf(complex)).toBe('INVALID_REGULAR_EXPRESSION');
});

test('server-side assignment: malformed heartbeats are rejected', async () => {
  const world = new World('malformed');
  await world.start(1);
  const cases: readonly (readonly [Partial<Heartbeat>, string])[] = [
    [{ memberId: '' }, 'INVALID_REQUEST'],
    [{ instanceId: '' }, 'INVALID_REQUEST'],
    [{ rackId: '' }, 'INVALID_REQUEST'],
    [{ memberEpoch: -3 }, 'INVALID_REQUEST'],
    [{ memberEpoch: -2 }, 'INVALID_REQUEST'],
    [{ rebalanceTimeoutMs: -1 }, 'INVALID_REQUEST'],
    [{ topicPartitions: null }, 'INVALID_REQUEST'],
    [{ topicPartitions: world.of(1) }, 'INVALID_REQUEST'],
    [{ subscribedTopicNames: null }, 'INVALID_REQUEST'],
    [{ subscribedTopicNames: ['a'.repeat(1025)] }, 'INVALID_REQUEST'],
    [{ serverAssignor: 'best' }, 'UNSUPPORTED_ASSIGNOR'],
    [{ memberEpoch: 4 }, 'UNKNOWN_MEMBER_ID'],
    [{ groupId: '' }, 'INVALID_GROUP_ID'],
  ];
  for (const [request, error] of cases) expect(errorOf(await world.joins('a', request))).toBe(error);
  expect((await world.coordinator('g')).list().groups).toEqual([]);
});

test('server-side assignment: the group is listed, described and deleted', async () => {
  const world = new World('overview');
  await world.start(1);
  const client = world.kafka(1);
  await world.joins('a');
  expect((await client.ask(listGroups, 5, { statesFilter: [], typesFilter: ['Consumer'] })).groups).toEqual([
    { groupId: 'g', protocolType: 'consumer', groupState: 'Stable', groupType: 'consumer' },
  ]);
  expect((await client.ask(listGroups, 5, { statesFilter: [], typesFilter: ['classic'] })).groups).toEqual([]);
  const request = { groupIds: ['g', 'x'], includeAuthorizedOperations: false };
  const [group, missing] = (await client.ask(consumerGroupDescribe, 1, request)).groups;
  const topicPartitions = [{ topicId: world.topicId, topicName: 't', partitions: [0, 1, 2, 3] }];
  expect(group).toMatchObject({
    errorCode: 0,
    groupState: 'Stable',
    groupEpoch: 1,
    assignmentEpoch: 1,
    assignorName: 'uniform',
    members: [
      {
        memberId: 'a',
        memberEpoch: 1,
        subscribedTopicNames: ['t'],
        memberType: 1,
        assignment: { topicPartitions },
        targetAssignment: { topicPartitions },
      },
    ],
  });
  expect(errorOf(missing ?? { errorCode: 0 })).toBe('GROUP_ID_NOT_FOUND');
  const classic = { groups: ['g'], includeAuthorizedOperations: false };
  expect(errorOf((await client.ask(describeGroups, 6, classic)).groups[0] ?? { errorCode: 0 })).toBe(
    'GROUP_ID_NOT_FOUND',
  );
  const remove = async (): Promise<string | undefined> => {
    const { results } = await client.ask(deleteGroups, 2, { groupsNames: ['g'] });
    return errorOf(results[0] ?? { errorCode: -1 });
  };
  expect(await remove()).toBe('NON_EMPTY_GROUP');
  await world.beat({ memberEpoch: -1 });
  expect(await remove()).toBeUndefined();
  expect(await remove()).toBe('GROUP_ID_NOT_FOUND');
});

/** A member of the classic protocol with Kafka's consumer protocol. */
function classic(
  world: World,
  groups: GroupCoordinator,
  more: Partial<JoinGroup> & { readonly owned?: readonly number[] } = {},
): Promise<JoinResponse> {
  const { owned = [], ...join } = more;
  const ownedPartitions = owned.length === 0 ? [] : [{ topic: 't', partitions: [...owned] }];
  const metadata = encodeConsumerSubscription(3, { topics: ['t'], ownedPartitions });
  return world.settle(world.join(groups, 'g', { protocols: [{ name: 'cooperative-sticky', metadata }], ...join }));
}

async function synced(
  world: World,
  groups: GroupCoordinator,
  { memberId, generation }: JoinResponse,
): Promise<readonly number[] | string> {
  const from = { memberId, generation, instanceId: null, protocolType: 'consumer', protocol: 'cooperative-sticky' };
  const { error, assignment } = await world.settle(groups.sync('g', { ...from, assignments: new Map() }));
  return error ?? decodeConsumerAssignment(assignment).assignedPartitions.flatMap(({ partitions }) => partitions);
}

test('migration: a classic group gets server-side assignment with its first such member, and turns back after the last', async () => {
  const world = new World('migration');
  await world.start(3);
  const groups = await world.coordinator('g');
  let old = await classic(world, groups);
  const { memberId } = old;
  expect(old).toMatchObject({ error: undefined, generation: 1, leader: memberId });
  const identity = { memberId, instanceId: null };

  // The new member joins, and the classic one is told to join again.
  expect(await world.joins('new')).toMatchObject({ errorCode: 0, memberEpoch: 2 });
  expect(groups.list().groups).toMatchObject([{ groupId: 'g', type: 'consumer' }]);
  expect(groups.heartbeat('g', { ...identity, generation: 1 })).toBe('REBALANCE_IN_PROGRESS');
  old = await classic(world, groups, { memberId });
  expect(old).toMatchObject({ error: undefined, memberId, generation: 2, leader: '', members: [] });
  const owned = await synced(world, groups, old);
  expect(owned).toHaveLength(2);
  expect(groups.heartbeat('g', { ...identity, generation: 2 })).toBeUndefined();
  expect(await world.settle(world.commit(groups, 'g', 3, { memberId, generation: 2 }))).toBeUndefined();
  expect(await world.settle(world.commit(groups, 'g', 3, { memberId, generation: 1 }))).toBe('ILLEGAL_GENERATION');

  // The last new member leaves. The classic one keeps its place and joins the classic group.
  await world.beat({ memberId: 'new', memberEpoch: -1 });
  await world.run(500);
  expect(groups.list().groups).toMatchObject([{ groupId: 'g', type: 'classic', state: 'PreparingRebalance' }]);
  old = await classic(world, groups, { memberId });
  expect(old).toMatchObject({ error: undefined, memberId, leader: memberId });
  expect(old.generation).toBeGreaterThan(2);
  expect(world.committed(groups, 'g')).toBe(3);
});

test('migration: a classic consumer joins a group with server-side assignment and revokes partitions first', async () => {
  const world = new World('classic joins');
  await world.start(1);
  await world.joins('new');
  const groups = await world.coordinator('g');
  const first = await classic(world, groups);
  expect(await synced(world, groups, first)).toEqual([]);
  await world.beat({ memberId: 'new', memberEpoch: 1 });
  const identity = { memberId: first.memberId, instanceId: null, generation: first.generation };
  expect(groups.heartbeat('g', identity)).toBeUndefined();
  await world.beat({ memberId: 'new', memberEpoch: 1, topicPartitions: world.of(0, 1) });
  expect(groups.heartbeat('g', identity)).toBe('REBALANCE_IN_PROGRESS');
  const second = await classic(world, groups, { memberId: first.memberId });
  expect(await synced(world, groups, second)).toEqual([2, 3]);

  // Another member takes one of them. The classic one keeps the other while it revokes.
  await world.joins('third');
  expect(groups.heartbeat('g', { ...identity, generation: second.generation })).toBe('REBALANCE_IN_PROGRESS');
  const third = await classic(world, groups, { memberId: first.memberId, owned: [2, 3] });
  const kept = await synced(world, groups, third);
  expect(kept).toHaveLength(1);
  expect(groups.leave('g', [{ memberId: first.memberId, instanceId: null }])).toEqual({
    error: undefined,
    outcomes: [undefined],
  });
});

test('migration: it can be disabled', async () => {
  const world = new World('disabled', { migrationPolicy: 'disabled' });
  await world.start(1);
  const groups = await world.coordinator('g');
  await classic(world, groups);
  expect(errorOf(await world.joins('new'))).toBe('GROUP_ID_NOT_FOUND');
  expect(groups.list().groups).toMatchObject([{ groupId: 'g', type: 'classic' }]);
});

test('share groups: members get partitions, and a group has one type', async () => {
  const world = new World('share');
  await world.start(3);
  const share = async (memberId: string, memberEpoch: number): Promise<ResponseOf<typeof shareGroupHeartbeat>> => {
    const client = world.kafka(await world.coordinatorId('g'));
    const subscribedTopicNames = memberEpoch === 0 ? ['t'] : null;
    return client.ask(shareGroupHeartbeat, 1, { groupId: 'g', memberId, memberEpoch, subscribedTopicNames });
  };
  expect(await share('a', 0)).toMatchObject({ memberEpoch: 1, assignment: { topicPartitions: world.of(0, 1, 2, 3) } });
  expect(await share('b', 0)).toMatchObject({ memberEpoch: 2, assignment: { topicPartitions: world.of(1, 3) } });
  expect(errorOf(await world.joins('c'))).toBe('GROUP_ID_NOT_FOUND');
  const groups = await world.coordinator('g');
  expect((await classic(world, groups)).error).toBe('INCONSISTENT_GROUP_PROTOCOL');
  world.kill(await world.coordinatorId('g'));
  expect(await share('a', 1)).toMatchObject({ memberEpoch: 2, assignment: { topicPartitions: world.of(0, 2) } });
  const client = world.kafka(await world.coordinatorId('g'));
  const request = { groupIds: ['g'], includeAuthorizedOperations: false };
  expect((await client.ask(shareGroupDescribe, 1, request)).groups).toMatchObject([
    { groupState: 'Stable', groupEpoch: 2, assignorName: 'simple', members: [{ memberId: 'a' }, { memberId: 'b' }] },
  ]);
  expect(await share('a', -1)).toMatchObject({ errorCode: 0, memberEpoch: -1 });
});

test('server-side assignment: a member that joins a large group gets its partitions after a second', async () => {
  const world = new World('large');
  await world.start(1);
  for (let index = 0; index < 100; index++) await world.joins(`m${index}`, { subscribedTopicNames: ['other'] });
  expect(await world.joins('a')).toMatchObject({ memberEpoch: 101, assignment: { topicPartitions: [] } });
  await world.run(1200);
  expect(await world.beat({ memberEpoch: 101 })).toMatchObject({
    memberEpoch: 102,
    assignment: { topicPartitions: [{ topicId: world.topicId }] },
  });
});

test('server-side assignment: a pattern gets a topic that the coordinator learns of after the join with the next heartbeat', async () => {
  const world = new World('late topic');
  await world.start(1);
  world.controller.createTopic('t2', [[1]]);
  // The topic exists, but no time has passed in which the broker could hear of it.
  const sender = { memberId: 'a', epoch: 0, instanceId: null, rackId: null, clientId: 'test', clientHost: '/client' };
  const join = { ...sender, rebalanceTimeoutMs: 60_000, topics: [], pattern: 't.*', assignor: null, owned: new Map() };
  const joined = await world.settle(
    world.broker(1).groups.modernHeartbeat('consumer', 'g', join, { needsMemberId: true }),
  );
  expect(joined).toMatchObject({ epoch: 1, assignment: new Map([[world.topicId, [0, 1, 2, 3]]]) });
  await world.run(500);
  expect((await world.beat({ memberEpoch: 1 })).assignment?.topicPartitions).toHaveLength(2);
});
