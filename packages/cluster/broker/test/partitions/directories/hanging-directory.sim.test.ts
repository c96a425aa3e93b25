import { NO_LEADER } from '@moldau/base';
import { partitionOf } from '@moldau/metadata';
import { ApiService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { batchOf } from '../../support/broker-world.ts';
import { A, B, DiskWorld } from '../../support/disk-world.ts';

/** Returns a world in which a flush of broker 1 has waited for three seconds. */
async function stalled(options: Parameters<typeof DiskWorld.start>[1]) {
  const world = await DiskWorld.start('hanging', options);
  await world.producer(1).produce(world.topicId, ['a', 'b']);
  const thaw = world.node(1).disk.hang({ path: A });
  world.producer(1).send(world.topicId, batchOf(['c']));
  await world.run(3_000);
  return { world, thaw };
}

const directoriesOf = async (world: DiskWorld) =>
  (await world.ask(ApiService.describeLogDirs, { topics: [], withSpace: true })).logDirs;
const replace = (world: DiskWorld) => world.ask(ApiService.replaceLogDir, { logDir: A });

test('hanging directory: a short stall is shown until it ends, and allows no replacement', async () => {
  const { world, thaw } = await stalled({});
  expect(await directoriesOf(world)).toMatchObject([{ stalledMs: expect.closeTo(3000, -3) }, { stalledMs: undefined }]);
  expect(world.broker(1).health()).toContainEqual({
    name: 'logs',
    ok: true,
    detail: expect.stringContaining(`${A}: stalled for`),
  });
  await expect(replace(world)).rejects.toThrow('is not offline');
  thaw();
  await world.run(500);
  expect((await directoriesOf(world))[0]?.stalledMs).toBeUndefined();
});

test.each([[[]], [[B]], [[B, A]]])(
  'hanging directory: it is given up while the broker runs, after moves to %j',
  async (paths: string[]) => {
    const { world, thaw } = await stalled({ brokers: [1, 2, 3] });
    for (const path of paths) await world.move(path);
    await world.run(8_000);
    await replace(world);
    const isWhole = () =>
      world.place() === B && partitionOf(world.controller.image, world.topicId, 0)?.isr.length === 3;
    await world.until(isWhole);
    expect(world.replica(1, world.topicId)?.flushedEnd).toBe(3);
    expect((await world.ask(ApiService.describeReplicaLogDirs, {})).replicas).toMatchObject([
      { moveFailure: '', future: undefined },
    ]);
    thaw();
    await world.run(25_000);
    expect(await directoriesOf(world)).toMatchObject([{ path: B, problem: '' }]);
    await world.restart();
    await world.until(isWhole);
  },
);

test('hanging directory: the only one is not given up, and does not hold up a stop', async () => {
  const { world, thaw } = await stalled({ logDirectories: [A] });
  await world.run(8_000);
  await expect(replace(world)).rejects.toThrow('--stopped --config FILE');
  await world.settle(world.broker(1).close());
  thaw();
  await world.restart([A]);
  await world.until(() => world.serves);
  expect((await world.values()).slice(0, 2)).toEqual(['a', 'b']);
});

test('hanging directory: a move that waits behind a stuck one is cancelled at once', async () => {
  const { world } = await stalled({});
  world.controller.createTopic('u', [[1]]);
  await world.run(500);
  expect([await world.move(B), await world.move(A, 1, 'u'), world.metric('pending')]).toEqual([
    'accepted',
    'accepted',
    2,
  ]);
  await world.move(B, 1, 'u');
  expect(world.metric('pending')).toBe(1);
});

test('hanging directory: a stop flushes acknowledged records if the disk answers in time', async () => {
  const { world, thaw } = await stalled({});
  await world.run(8_000);
  expect((await world.producer(1).produce(world.topicId, ['d'], { acks: 1 })).errorCode).toBe(0);
  world.client.timers.after(2_000, thaw);
  await world.settle(world.broker(1).close());
  await world.restart();
  expect(await world.values()).toEqual(['a', 'b', 'c', 'd']);
});

test('hanging directory: the other one goes on if it is given up while the controllers are silent', async () => {
  const { world } = await stalled({});
  const other = world.controller.createTopic('u', [[1]]);
  await world.run(3_000);
  world.network.partition('broker-1', 'controller');
  await world.run(5_000);
  await replace(world);
  await world.run(30_000);
  expect((await world.producer(1).produce(other, ['x'])).errorCode).toBe(0);
  world.network.healAll();
  await world.until(() => world.serves && world.place() === B);
});

test.each([
  ['a clean stop', 1],
  ['a crash', NO_LEADER],
])('hanging directory: if it is back after %s, only the other one decides who may lead', async (end, leader) => {
  const { world, thaw } = await stalled({});
  const other = world.controller.createTopic('u', [[1]], { durability: 'replicated' });
  await world.run(8_000);
  await replace(world);
  thaw();
  await world.run(25_000);
  if (end === 'a clean stop') await world.settle(world.broker(1).close());
  await world.restart();
  expect(partitionOf(world.controller.image, other, 0)?.leader).toBe(leader);
  expect([world.serves, world.place()]).toEqual([true, B]);
});
