import { errorNumber, utf8Decode } from '@moldau/base';
import { OFFSETS_TOPIC } from '@moldau/coordinators';
import { topicByName } from '@moldau/metadata';
import type { ExpectedOffset } from '@moldau/proto';
import { expect, test } from 'vitest';
import { GroupWorld } from '../../support/group-world.ts';

test('coordinator: the first lookup creates the topic, and all brokers return the same coordinator', async () => {
  const world = new GroupWorld('find');
  await world.open(3);
  const found = await world.settle(world.broker(2).groups.find('g'));
  await world.run(500);
  for (const id of [1, 2, 3]) {
    const again = await world.settle(world.broker(id).groups.find('g'));
    expect(again.brokerId).toBe(found.brokerId);
    expect(again.kafkaAddress).toBe(`broker-${found.brokerId}:9092`);
  }
  const topic = topicByName(world.controller.image, OFFSETS_TOPIC);
  expect(topic?.partitions.map(({ replicas }) => replicas.length)).toEqual([3, 3]);
});

test('coordinator: other brokers answer NOT_COORDINATOR', async () => {
  const world = new GroupWorld('elsewhere');
  await world.openWith(3);
  const id = await world.coordinatorId('g');
  const other = world.broker((id % 3) + 1).groups;
  expect((await world.settle(world.join(other, 'g'))).error).toBe('NOT_COORDINATOR');
  expect(await world.settle(world.commit(other, 'g', 1))).toBe('NOT_COORDINATOR');
  expect(world.committed(other, 'g')).toBe('NOT_COORDINATOR');
  expect(other.heartbeat('g', { memberId: 'x', generation: 1, instanceId: null })).toBe('NOT_COORDINATOR');
});

test('coordinator: members, generation, assignment and offsets survive a failover', async () => {
  const world = new GroupWorld('failover');
  await world.openWith(3);
  const id = await world.coordinatorId('g');
  const groups = world.broker(id).groups;
  const { memberId, generation } = await world.stable(groups, 'g');
  expect(await world.settle(world.commit(groups, 'g', 7, { memberId, generation }))).toBeUndefined();
  expect(world.committed(groups, 'g')).toBe(7);
  const before = world.state(id, world.partitionOf('g'));
  world.kill(id);
  const nextId = await world.coordinatorId('g');
  expect(nextId).not.toBe(id);
  const next = world.broker(nextId).groups;
  expect(world.state(nextId, world.partitionOf('g'))).toEqual(before);
  expect(world.committed(next, 'g')).toBe(7);
  expect(next.heartbeat('g', { memberId, generation, instanceId: null })).toBeUndefined();
  const said = { memberId, generation, instanceId: null, protocolType: null, protocol: null, assignments: new Map() };
  expect(utf8Decode((await world.settle(next.sync('g', said))).assignment)).toBe(memberId);
  expect(await world.settle(world.commit(next, 'g', 8, { memberId, generation }))).toBeUndefined();
  expect(await world.settle(world.commit(next, 'g', 9, { memberId, generation: generation - 1 }))).toBe(
    'ILLEGAL_GENERATION',
  );
  expect(world.committed(next, 'g')).toBe(8);
});

test('coordinator: a waiting join gets NOT_COORDINATOR when the leadership moves', async () => {
  const world = new GroupWorld('deposed');
  await world.openWith(3);
  const id = await world.coordinatorId('g');
  const groups = world.broker(id).groups;
  await world.stable(groups, 'g');
  const waiting = world.join(groups, 'g');
  const topicId = world.controller.image.topicIds.get(OFFSETS_TOPIC) ?? '';
  world.controller.moveLeader(topicId, world.partitionOf('g'), (id % 3) + 1);
  expect((await world.settle(waiting)).error).toBe('NOT_COORDINATOR');
  const next = await world.coordinator('g');
  expect(next.describe('g')).toMatchObject({ error: undefined, group: { state: 'Stable', generation: 1 } });
});

test('offset commit: it is answered and visible only after its replication', async () => {
  const world = new GroupWorld('unreplicated', { commitTimeoutMs: 2000 });
  await world.openWith(3);
  world.controller.turnOffDemotions();
  const id = await world.coordinatorId('g');
  const groups = world.broker(id).groups;
  expect(await world.settle(world.commit(groups, 'g', 1))).toBeUndefined();
  for (const other of [1, 2, 3]) if (other !== id) world.network.partition(`broker-${id}`, `broker-${other}`);
  const response = world.commit(groups, 'g', 2);
  await world.run(1000);
  expect(world.committed(groups, 'g')).toBe(1);
  expect(await world.settle(response)).toBe('COORDINATOR_NOT_AVAILABLE');
  world.network.healAll();
  await world.run(10_000);
  // The commit was appended and is replicated after its timeout.
  expect(world.committed(await world.coordinator('g'), 'g')).toBe(2);
});

test('group deletion: an empty group is deleted with its offsets, also after a failover', async () => {
  const world = new GroupWorld('delete');
  await world.openWith(3);
  const id = await world.coordinatorId('g');
  const groups = world.broker(id).groups;
  const { memberId, generation } = await world.stable(groups, 'g');
  await world.settle(world.commit(groups, 'g', 7, { memberId, generation }));
  expect(await world.settle(groups.deleteGroup('g'))).toBe('NON_EMPTY_GROUP');
  groups.leave('g', [{ memberId, instanceId: null }]);
  await world.run(500);
  expect(await world.settle(groups.deleteGroup('g'))).toBeUndefined();
  expect(await world.settle(groups.deleteGroup('g'))).toBe('GROUP_ID_NOT_FOUND');
  expect(groups.list().groups).toEqual([]);
  world.kill(id);
  const next = await world.coordinator('g');
  expect(next.describe('g').error).toBe('GROUP_ID_NOT_FOUND');
  expect(world.committed(next, 'g')).toBeUndefined();
});

test('offset deletion: only offsets of topics without a subscription can be deleted', async () => {
  const world = new GroupWorld('offset-delete');
  await world.openWith(1);
  const groups = await world.coordinator('g');
  for (const partition of [0, 1]) await world.settle(world.commit(groups, 'g', 5, { partition }));
  const wanted = [
    { topic: 't', partition: 0 },
    { topic: 't', partition: 9 },
  ];
  expect(await world.settle(groups.deleteOffsets('g', wanted))).toEqual({
    error: undefined,
    outcomes: [undefined, 'UNKNOWN_TOPIC_OR_PARTITION'],
  });
  expect(world.committed(groups, 'g', 0)).toBeUndefined();
  expect(world.committed(groups, 'g', 1)).toBe(5);
  await world.stable(groups, 'g');
  expect(await world.settle(groups.deleteOffsets('g', [{ topic: 't', partition: 1 }]))).toMatchObject({
    outcomes: ['GROUP_SUBSCRIBED_TO_TOPIC'],
  });
});

test('expected offsets: a change that was planned on another offset or topic is rejected', async () => {
  const world = new GroupWorld('expected');
  await world.openWith(1);
  const groups = await world.coordinator('g');
  await world.settle(world.commit(groups, 'g', 5));
  const place = { topic: 't', partition: 0 };
  const commit = (expected: ExpectedOffset) => {
    const offsets = [{ ...place, topicId: '', offset: 9, leaderEpoch: -1, metadata: '', expected }];
    return world.settle(groups.commit('g', { memberId: '', instanceId: null, generation: -1, offsets }));
  };
  const fifth = { topicId: '', offset: 5 };
  expect(await commit({ ...fifth, offset: -1 })).toEqual(['CONFLICT']);
  expect(await commit({ ...fifth, topicId: 'other' })).toEqual(['CONFLICT']);
  expect([await commit(fifth), await commit(fifth)]).toEqual([[undefined], [undefined]]);
  const deleted = await world.settle(groups.deleteOffsets('g', [{ ...place, expected: fifth }]));
  expect(deleted).toMatchObject({ outcomes: ['CONFLICT'] });
  expect(world.committed(groups, 'g')).toBe(9);
});

test('offset expiry: unused offsets expire, and the empty group is deleted', async () => {
  const world = new GroupWorld('expiry', { offsetsRetentionMs: 60_000, offsetsRetentionCheckMs: 5000 });
  await world.openWith(1);
  const groups = await world.coordinator('g');
  const { memberId, generation } = await world.stable(groups, 'g');
  await world.settle(world.commit(groups, 'g', 7, { memberId, generation }));
  for (let ms = 0; ms < 90_000; ms += 5000) {
    await world.run(5000);
    groups.heartbeat('g', { memberId, generation, instanceId: null });
  }
  expect(world.committed(groups, 'g')).toBe(7);
  groups.leave('g', [{ memberId, instanceId: null }]);
  await world.run(50_000);
  expect(world.committed(groups, 'g')).toBe(7);
  await world.run(20_000);
  expect(world.committed(groups, 'g')).toBeUndefined();
  expect(groups.list().groups).toEqual([]);
});

test('offset expiry: does not depend on a wrong wall clock', async () => {
  const dayMs = 86_400_000;
  const world = new GroupWorld('wrong clocks', { offsetsRetentionMs: 600_000, offsetsRetentionCheckMs: 5000 });
  await world.openWith(3);
  const id = await world.coordinatorId('g');
  expect(await world.settle(world.commit(world.broker(id).groups, 'g', 7))).toBeUndefined();
  // The wall clock of the coordinator jumps weeks ahead. That of the next one is weeks ahead too, and that of the third
  // is weeks behind.
  world.node(id).process.wallOffsetMs += 30 * dayMs;
  await world.run(10_000);
  expect(world.committed(world.broker(id).groups, 'g')).toBe(7);
  for (const [next, jumpMs] of [
    [(id % 3) + 1, 60 * dayMs],
    [((id + 1) % 3) + 1, -60 * dayMs],
  ] as const) {
    world.node(next).process.wallOffsetMs += jumpMs;
    const topicId = world.controller.image.topicIds.get(OFFSETS_TOPIC) ?? '';
    world.controller.moveLeader(topicId, world.partitionOf('g'), next);
    await world.run(10_000);
    expect(await world.coordinatorId('g')).toBe(next);
    expect(world.committed(world.broker(next).groups, 'g')).toBe(7);
    if (jumpMs < 0) await world.settle(world.commit(world.broker(next).groups, 'g', 8, { partition: 1 }));
  }
  // The time that each coordinator has counted continues at the next one.
  const topicId = world.controller.image.topicIds.get(OFFSETS_TOPIC) ?? '';
  for (const leader of [id, (id % 3) + 1]) {
    await world.run(240_000);
    expect(world.committed(await world.coordinator('g'), 'g', 1)).toBe(8);
    world.controller.moveLeader(topicId, world.partitionOf('g'), leader);
    await world.run(1000);
  }
  await world.run(180_000);
  expect(world.committed(await world.coordinator('g'), 'g', 1)).toBeUndefined();
});

test('offsets: a new topic with the same name starts without committed offsets', async () => {
  const world = new GroupWorld('recreated');
  await world.openWith(3);
  await world.settle(world.commit(await world.coordinator('g'), 'g', 7));
  world.controller.commit([{ record: { kind: 'removeTopic', value: { topicId: world.topicId } } }]);
  world.controller.createTopic('t', [[1, 2, 3]]);
  await world.run(1000);
  expect(world.committed(await world.coordinator('g'), 'g')).toBeUndefined();
  world.kill(await world.coordinatorId('g'));
  expect(world.committed(await world.coordinator('g'), 'g')).toBeUndefined();
});

test('group log: it is compacted, and keeps state and time', async () => {
  const world = new GroupWorld('compacted', { topicPartitions: 1, topicSegmentBytes: 4096 });
  await world.openWith(3);
  world.controller.setClusterConfig('log.cleaner.backoff.ms', '500');
  const id = await world.coordinatorId('g');
  const groups = world.broker(id).groups;
  const topicId = world.controller.image.topicIds.get(OFFSETS_TOPIC) ?? '';
  const fill = async (): Promise<void> => {
    for (let offset = 0; offset < 300; offset++) await world.settle(world.commit(groups, 'g', offset));
    await world.run(20_000);
  };
  await world.settle(world.commit(groups, 'old', 99));
  await fill();
  expect(world.replica(id, topicId)?.startOffset).toBe(0);
  const compactions = [...world.broker(id).metrics.samples()].find(
    ({ name }) => name === 'moldau_log_compactions_total',
  );
  expect(compactions?.value).toBeGreaterThan(0);
  const before = world.state(id, 0);
  const ageMs = groups.inspect(0)?.ageMs ?? Number.POSITIVE_INFINITY;
  world.kill(id);
  const nextId = await world.coordinatorId('g');
  expect(world.state(nextId, 0)).toEqual(before);
  const next = world.broker(nextId).groups;
  expect(world.committed(next, 'old')).toBe(99);
  expect(next.inspect(0)?.ageMs).toBeGreaterThanOrEqual(ageMs - 21_000);
});

test('offsets topic: clients cannot produce to it', async () => {
  const world = new GroupWorld('foreign', { topicPartitions: 1 });
  await world.openWith(3);
  const id = await world.coordinatorId('g');
  expect(await world.settle(world.commit(world.broker(id).groups, 'g', 7))).toBeUndefined();
  const topicId = world.controller.image.topicIds.get(OFFSETS_TOPIC) ?? '';
  const endOffset = world.replica(id, topicId)?.endOffset;
  const response = await world.producer(id).produce(topicId, ['x']);
  expect(response).toMatchObject({ errorCode: errorNumber('INVALID_TOPIC_EXCEPTION'), baseOffset: -1 });
  expect(world.replica(id, topicId)?.endOffset).toBe(endOffset);
});
