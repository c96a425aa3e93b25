import { describe, expect, test } from 'vitest';
import { CONTROLLERS, LostWorld } from './lost-world.ts';

describe.each([
  ['a random cluster id', {}],
  ['a configured cluster id', { clusterId: 'AAAAAAAAAAAAAAAAAAAABw' }],
])('lost quorum with %s', (_, controller) => {
  test('brokers that serve stay ready beside an empty quorum, and a restarted one does not', async () => {
    const world = await LostWorld.begin({ controller });
    world.kill(...CONTROLLERS);
    for (const id of CONTROLLERS) world.machine(id).replaceDisk();
    world.start(...CONTROLLERS);
    for (let step = 0; step < 60; step++) {
      await world.run(250);
      expect([1, 2, 3].map((id) => world.complaintsOf(id))).toEqual(['', '', '']);
    }
    await world.expectWhole();
    expect(await world.problems()).toMatch(/refuses the quorum.*--config FILE --dry-run/);
    world.kill(3);
    world.start(3);
    await world.run(12_000);
    expect(world.complaintsOf(3)).toContain('another history');
  });

  test('the problem names the state of each controller, and a step that fits', async () => {
    const world = await LostWorld.begin({ controller });
    world.kill(12, 13);
    await world.run(12_000);
    expect(await world.problems()).toContain(
      '11 at node-11:9090 runs, controller 12 at node-12:9090 does not answer, controller 13 at node-13:9090 does not answer; start the controllers that are down',
    );
    world.network.partition('node-11', 'node-12');
    for (const id of [11, 12]) world.network.partition(`node-${id}`, 'node-13');
    world.start(12, 13);
    await world.run(5_000);
    expect(await world.problems()).toContain('13 at node-13:9090 runs; check the disks');
    await world.empty(12, 13);
    const emptied = /12 at \S+ runs without data, .*13 at \S+ runs without data; .*own disks.*--dry-run/;
    expect(await world.problems()).toMatch(emptied);
    world.kill(1, 2, 3);
    world.start(1, 2, 3);
    await world.run(12_000);
    expect(await world.problems()).toMatch(emptied);
  });
});

test.each([
  { killed: [11, 12, 13], silent: [3] },
  { killed: [11, 12, 13], silent: [2, 3] },
  { killed: [12], silent: [2, 3, 13] },
])('lost quorum: a leader serves reads with $killed killed and $silent silent', async ({ killed, silent }) => {
  const world = await LostWorld.begin();
  world.kill(...killed);
  for (const id of silent) for (const other of [1, 11]) world.network.partition(`node-${id}`, `node-${other}`);
  await world.run(15_000);
  expect(await world.problems()).not.toContain('rejects reads');
  await world.expectRecords(world.acknowledged);
});

test('lost quorum: the problems name a leader that has stopped because it has lost a follower too', async () => {
  const world = await LostWorld.begin();
  world.kill(...CONTROLLERS, 3);
  await world.run(12_000);
  expect(await world.problems()).toMatch(/broker 1 rejects reads and writes.*the active controller and broker 3/);
});

test('lost quorum: a leader that reaches only the controller of its zone stops', async () => {
  const world = await LostWorld.begin({ brokerIds: [1, 2, 3, 4] });
  for (const id of [1, 2, 11])
    for (const other of [3, 4, 12, 13]) world.network.partition(`node-${id}`, `node-${other}`);
  await world.run(10_000);
  const problems = await world.settle(world.clientOf(1).admin().describeProblems());
  expect(problems.map(({ summary }) => summary).join()).toContain('broker 1 rejects reads and writes');
});

test('lost quorum: a change fails with that reason, and does not blame the brokers', async () => {
  const world = await LostWorld.begin();
  const admin = world.clientOf(1).admin();
  world.kill(...CONTROLLERS);
  for (const change of [
    () => admin.createTopics([{ name: 'x', partitions: 1 }]),
    () => admin.deleteTopics(['t'], { timeoutMs: 3_000 }),
  ])
    await expect(world.settle<unknown>(change())).rejects.toThrow('no active controller could be reached');
});

test('lost quorum: every broker tells of the one that alone refuses a recovered quorum', async () => {
  const world = await LostWorld.begin();
  // Broker 1 follows a second recovery, of which the others know nothing.
  world.kill(1, 11, 13);
  await world.run(12_000);
  await world.recover();
  world.kill(2, 3, 12);
  world.start(1, 11);
  await world.run(120_000);
  await world.recover();
  await world.untilReady();
  world.kill(11);
  world.start(2, 3, 12);
  await world.run(20_000);
  expect(await world.settle(world.clientOf(1).admin().describeProblems())).toContainEqual(
    expect.objectContaining({
      kind: 'no-active-controller',
      severity: 'error',
      summary: 'broker 1 refuses the quorum',
    }),
  );
  for (const id of [2, 3]) {
    const { brokers } = await world.settle(world.clientOf(id).admin().describeCluster());
    expect(brokers.filter(({ fenced }) => fenced)).toMatchObject([{ brokerId: 1 }]);
  }
});
