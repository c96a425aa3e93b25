import { present, sleep, utf8Encode } from '@moldau/base';
import { OFFSETS_TOPIC, TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { ControllerService, type Cut, MirrorScope } from '@moldau/proto';
import { expect, test, vi } from 'vitest';
import { BROKERS, CutWorld } from './cut-world.ts';

const scoped = (fields: Partial<MirrorScope>) => ({ scope: MirrorScope.create(fields) });
const namesIn = ({ topics }: Cut): string[] => topics.map(({ name }) => name).sort();
const offsetsIn = ({ positions }: Cut): string[] => positions.map(({ groupId, offset }) => `${groupId} ${offset}`);

/** Returns a cluster in which `x` has committed one transaction. */
async function afterCommit(seed: string) {
  const world = await CutWorld.create(seed);
  const write = await world.writer('x');
  await world.settle(write());
  await world.run(100);
  return { world, write };
}

test('cuts: need level 19, which a check without topics tells at any broker', async () => {
  const world = await CutWorld.create('level');
  world.network.partition('broker-2', 'controller');
  expect(await world.ask({ isCheck: true, scope: undefined }, 2)).toMatchObject({ topics: [], positions: [] });
  expect(await world.ask({}, 2)).toMatch(/^retriable NOT_COORDINATOR: .* lowest id/);
  expect(await world.ask()).toMatchObject({ topics: [], positions: [] });
  world.controller.setMetadataVersion(18);
  await world.run(100);
  for (const isCheck of [true, false]) expect(await world.ask({ isCheck })).toMatch(/^UNSUPPORTED_VERSION: .*level 19/);
});

test('cuts: have the topics with transactions and the named ones, and the groups that commit in transactions', async () => {
  const { world } = await afterCommit('content');
  const admin = world.user.admin();
  await world.settle(admin.alterGroupOffsets('plain', [{ topic: 'in', partition: 0, offset: 1n }]));
  await world.leaveOpen('b');
  const cut = await world.cut();
  expect(namesIn(cut)).toEqual(['a', 'b']);
  expect(cut.topics.find(({ name }) => name === 'b')?.partitions).toEqual([
    { startOffset: 0, stableOffset: 2, endOffset: 3, compactedOffset: 0 },
  ]);
  expect(cut.positions).toMatchObject([{ groupId: 'x', topicId: world.idOf('in'), partition: 0, offset: 1 }]);
  const topicIds = [world.idOf('in'), world.idOf(OFFSETS_TOPIC), 'unknown'];
  const narrow = await world.cut({
    ...scoped({ topics: ['*'], excludedTopics: ['a', 'in'], groups: ['*'] }),
    topicIds,
  });
  expect([namesIn(narrow), offsetsIn(narrow)]).toEqual([['b', 'in'], []]);
  expect(offsetsIn(await world.cut(scoped({ topics: ['in'], groups: ['*'], excludedGroups: ['x'] })))).toEqual([]);
});

test('cuts: the next coordinator knows that a group commits in transactions', async () => {
  const { world } = await afterCommit('load');
  for (const partition of [0, 1, 2]) world.moveLeader(OFFSETS_TOPIC, partition);
  await world.run(1000);
  expect(offsetsIn(await world.cut())).toEqual(['x 1']);
});

test('cuts: wait until the coordinator of a group has read the marker', async () => {
  const { world, write } = await afterCommit('applied');
  for (const { replica } of BROKERS.flatMap((id) => [...world.broker(id).groups.shards])) {
    const read = replica.log.read.bind(replica.log);
    vi.spyOn(replica.log, 'read').mockImplementation((from, limits) => {
      // Only the coordinator's reads end at the high watermark.
      if (limits.end !== replica.leader?.highWatermark) return read(from, limits);
      return sleep(world.client.timers, 100).then(() => read(from, limits));
    });
  }
  await world.settle(write());
  expect(offsetsIn(await world.cut())).toEqual(['x 2']);
});

test('cuts: a caller that comes during a cut gets the next one', async () => {
  const { world, write } = await afterCommit('next');
  const confirmed = Promise.withResolvers<void>();
  world.controller.intercept(ControllerService.confirmMetadata, (_, handle) => confirmed.promise.then(handle));
  const first = world.send();
  await world.until(() => world.holds.length === BROKERS.length);
  await world.settle(write());
  const second = world.send();
  await world.run(50);
  confirmed.resolve();
  const cuts = await world.settle(Promise.all([first, second]));
  expect(cuts).toMatchObject([{ positions: [{ offset: 1 }] }, { positions: [{ offset: 2 }] }]);
});

test.for(['a', TRANSACTIONS_TOPIC, OFFSETS_TOPIC])(
  'cuts: fail if %s has a new leader of which no broker has heard',
  async (topic) => {
    const { world } = await afterCommit('deposed');
    world.controller.feedDelayMs = 300;
    world.moveLeader(topic, 1);
    expect(await world.ask()).toBe(
      `retriable COORDINATOR_NOT_AVAILABLE: the leader of ${topic}-1 has changed, or does not serve`,
    );
    await world.run(500);
    expect(offsetsIn(await world.cut())).toEqual(['x 1']);
  },
);

test('cuts: fail without a controller, and for a topic that the brokers did not know', async () => {
  const { world } = await afterCommit('unconfirmed');
  world.controller.feedDelayMs = 300;
  world.controller.createTopic('new', [[2]]);
  expect(await world.ask()).toMatch(/^retriable .*: new was created meanwhile/);
  world.network.partition('broker-1', 'controller');
  expect(await world.ask()).toMatch(/^retriable .*: no active controller has confirmed/);
});

test('cuts: fail while a new leader does not know its high watermark', async () => {
  const { world } = await afterCommit('watermark');
  const topicId = world.controller.createTopic('c', [[2, 1, 3]]);
  await world.run(300);
  world.network.partition('broker-2', 'broker-3');
  world.network.partition('broker-1', 'broker-3');
  await world.producer(2).produce(topicId, ['unreplicated'], { acks: 1 });
  await world.run(50);
  world.controller.moveLeader(topicId, 0, 1);
  await world.run(500);
  expect(await world.ask({ isCheck: true, scope: undefined, topicIds: [topicId] })).toMatch(
    /^retriable .*: c-0 has a new leader/,
  );
});

test('cuts: a partition without a leader fails only its own callers, and begins no hold', async () => {
  const { world } = await afterCommit('leaderless');
  world.controller.createTopic('dead', [[4]]);
  await world.run(100);
  for (const isCheck of [false, true])
    expect(await world.ask({ isCheck })).toMatch(/^retriable .*: dead-0 has no leader/);
  expect(world.holds).toEqual([]);
  const outcomes = await world.settle(Promise.all([world.send(), world.send(scoped({ topics: ['a'] }))]));
  expect(outcomes).toMatchObject([expect.stringContaining('dead-0'), { topics: [{ name: 'a' }] }]);
});

test('cuts: a marker that is stuck fails them without a hold', async () => {
  const { world } = await afterCommit('stuck');
  world.controller.createTopic('side', [[2]]);
  await world.run(300);
  const committed = world.user.producer({ transactionalId: 'y' }).transaction(async (open) => {
    await open.send('side', { value: utf8Encode('v') });
    world.controller.electUncleanly(world.idOf('side'), 0, -1);
  });
  await world.settle(committed);
  const outcome = await world.ask(scoped({ topics: ['a'] }));
  expect(outcome).toMatch(/^retriable .*: a committed transaction waits for its marker in side/);
  expect(world.holds).toEqual([]);
});

test('cuts: commits go on after 250 ms if the driver dies, and the next driver lets the brokers rest', async () => {
  const { world } = await afterCommit('driver');
  const held = () => [2, 3].filter((id) => world.broker(id).transactions.hold.isOn).length;
  world.delay('mark', 100);
  const asked = world.send();
  await world.until(() => held() === 2);
  const beganMs = world.scheduler.nowMs;
  world.kill(1);
  await world.until(() => held() === 0, 260);
  await world.settle(asked);
  world.controller.fence(1);
  await world.run(2000);
  expect(await world.ask({}, 2)).toMatch(/^retriable .*: commits have just waited/);
  expect(offsetsIn(await world.cut({}, 2))).toEqual(['x 1']);
  expect(present(world.holds.at(-1), 'a hold').beganMs).toBeGreaterThan(beganMs + 25 * 250);
});

test('cuts: brokers that always need longer get a longer hold', async () => {
  const { world } = await afterCommit('slow');
  world.delay('hold', 600);
  expect(await world.ask()).toMatch(/^retriable/);
  await world.run(7000);
  expect(offsetsIn(await world.cut())).toEqual(['x 1']);
});

test.for(['mark', 'release'] as const)('cuts: fail if a hold has ended by itself before the step %s', async (step) => {
  const { world } = await afterCommit('late');
  world.delay(step, 300);
  expect(await world.ask()).toMatch(/^retriable COORDINATOR_NOT_AVAILABLE/);
});

test('cuts: only so many callers wait', async () => {
  const { world } = await afterCommit('bound');
  await world.cut();
  const outcomes = await world.settle(Promise.all(Array.from({ length: 130 }, () => world.send())));
  const refusal = 'retriable COORDINATOR_NOT_AVAILABLE: 128 requests already wait for a cut';
  expect(outcomes.filter((each) => typeof each === 'string')).toEqual([refusal, refusal]);
  expect(world.holds).toHaveLength(2 * BROKERS.length);
});
