import { describeLogDirs } from '@moldau/kafka-protocol';
import { partitionOf } from '@moldau/metadata';
import { ApiService, PartitionChangeRecord } from '@moldau/proto';
import { CORDONED_LOG_DIRS, DISK_MOVE_RATE } from '@moldau/settings';
import { expect, test } from 'vitest';
import { A, B, DiskWorld } from '../../support/disk-world.ts';

/** Starts a move of 200 kB that takes ten seconds. */
async function throttled(seed: string, brokers = [1]): Promise<DiskWorld> {
  const world = await DiskWorld.start(seed, { brokers });
  await world.producer(1).produce(world.topicId, ['x'.repeat(200_000)]);
  await world.setBrokerConfig(DISK_MOVE_RATE, '20000');
  expect(await world.move(B)).toBe('accepted');
  await world.run(1000);
  return world;
}

const directoriesOf = async (world: DiskWorld) =>
  (await world.ask(ApiService.describeLogDirs, { topics: [], withSpace: undefined })).logDirs;

test('disk moves: a leader and a follower move under load, without an error or a change of the ISR', async () => {
  const world = await DiskWorld.start('load', { brokers: [1, 2, 3] });
  const before = partitionOf(world.controller.image, world.topicId, 0);
  const consumer = world.consumer(1);
  consumer.subscribe(world.topicId, { offset: 0 });
  const stop = world.load(2);
  for (const path of [B, A, B]) {
    await world.run(100);
    for (const id of [1, 2]) await world.move(path, id);
    await world.until(() => world.place(1) === path && world.place(2) === path);
  }
  stop();
  await world.run(500);
  expect(stop().filter(({ errorCode }) => errorCode !== 0)).toEqual([]);
  expect([consumer.count(), world.replica(2, world.topicId)?.flushedEnd]).toEqual([stop().length, stop().length]);
  expect(partitionOf(world.controller.image, world.topicId, 0)).toEqual(before);
});

test('disk moves: a throttled move is a future replica with a lag, and takes its time', async () => {
  const world = await throttled('future');
  await world.producer(1).produce(world.topicId, ['a', 'b']);
  const { results } = await world.kafka(1).ask(describeLogDirs, 4, { topics: null });
  expect(results.map(({ logDir, topics }) => [logDir, topics[0]?.partitions])).toMatchObject([
    [A, [{ isFutureKey: false, offsetLag: 0 }]],
    [B, [{ isFutureKey: true, offsetLag: 2 }]],
  ]);
  await world.run(8000);
  expect(world.place()).toBe(A);
  await world.until(() => world.place() === B, 2000);
});

test('disk moves: the own directory cancels a move, also for the next start', async () => {
  const world = await throttled('cancel');
  expect(await world.move(A)).toBe('accepted');
  expect((await world.ask(ApiService.describeReplicaLogDirs, {})).replicas).toMatchObject([
    { path: A, future: undefined },
  ]);
  await world.run(100);
  expect(world.holders()).toEqual([A]);
  await world.restart();
  await world.run(15_000);
  expect([world.place(), world.metric('pending'), world.metric('failed_total')]).toEqual([A, 0, 0]);
});

test('disk moves: a move goes on after a clean stop, and is reported if its target is gone then', async () => {
  const world = await throttled('stop');
  await world.settle(world.broker(1).close());
  await world.restart([A]);
  await world.run(3000);
  const cause = `${B} is offline`;
  expect((await world.ask(ApiService.describeReplicaLogDirs, {})).replicas).toMatchObject([{ moveFailure: cause }]);
  expect(await world.events(1, 'disk-move-failed')).toMatchObject([{ cause, topics: [{ topic: 't' }] }]);
  expect([world.metric('failed_total'), await world.move(B)]).toEqual([1, 'KAFKA_STORAGE_ERROR']);
});

test('disk moves: a reassignment ends a move, and a replica that comes later is created where it was asked for', async () => {
  const world = await throttled('reassigned', [1, 2, 3]);
  world.controller.reassign('t', 0, [2, 3]);
  await world.run(500);
  expect([world.holders(), await world.move(B)]).toEqual([[], 'REPLICA_NOT_AVAILABLE']);
  world.controller.reassign('t', 0, [2, 3, 1]);
  await world.run(500);
  expect([world.place(), await world.move(B), world.metric('total'), world.metric('failed_total')]).toEqual([
    B,
    'accepted',
    0,
    0,
  ]);
});

test('disk moves: the loss of the target counts, although the metadata names the source', async () => {
  const world = await DiskWorld.start('verdict', { logDirectories: [A] });
  const directoryId = (await directoriesOf(world))[0]?.directoryId ?? '';
  const moved = { brokerId: 1, directoryId };
  world.controller.commit([
    { record: { kind: 'partitionChange', value: PartitionChangeRecord.create({ topicId: world.topicId, moved }) } },
  ]);
  await world.restart();
  await world.move(B);
  await world.run(1000);
  // The broker loses the disk and its store, so only the controller can know that records are missing.
  world.kill(1);
  await world.deleteStored(1, '~directories');
  await world.restart([A]);
  expect(partitionOf(world.controller.image, world.topicId, 0)).toMatchObject({ leader: -1, elr: [] });
});

test.each(['after the move', 'at the next start'])(
  'disk moves: a corrupt journal does not bring back a copy that was removed %s',
  async (when) => {
    const world = await DiskWorld.start('rotten', { brokers: [1, 2, 3] });
    await world.producer(1).produce(world.topicId, ['kept']);
    await world.move(B);
    await world.until(() => world.place() === B);
    const { disk } = world.node(1);
    if (when === 'at the next start') {
      world.kill(1);
      disk.losePower();
      await world.startBroker(1, { logDirectories: [A, B] });
    } else await world.run(500);
    world.kill(1);
    for (const { path } of disk.files()) if (path.startsWith(`${A}/journal/`)) disk.flipBit(path, 40);
    await world.restart();
    await world.run(1000);
    expect(world.place()).toBe(B);
  },
);

test('drained directory: it gets no replica, and the broker starts without it', async () => {
  const world = await DiskWorld.start('drain', { logDirectories: [A] });
  await world.producer(1).produce(world.topicId, ['kept']);
  await world.restart();
  await world.setBrokerConfig(CORDONED_LOG_DIRS, A);
  expect(await directoriesOf(world)).toMatchObject([{ cordoned: true, drained: false }, { cordoned: undefined }]);
  await world.move(B);
  await world.run(2500);
  await world.restart();
  const others = [world.controller.createTopic('u', [[1]])];
  expect(await world.move(A)).toBe('INVALID_REPLICA_ASSIGNMENT');
  expect((await directoriesOf(world))[0]?.drained).toBe(true);
  for (const name of ['v', 'w', 'x']) {
    world.kill(1);
    others.push(world.controller.createTopic(name, [[1]]));
    await world.restart([B]);
    expect(await directoriesOf(world)).toMatchObject([{ path: B, problem: '' }]);
    expect(world.controller.image.brokers.get(1)?.offlineDirectories).toEqual([]);
    expect(await world.values()).toEqual(['kept']);
  }
  expect(others.map((topicId) => world.place(1, topicId))).toEqual([B, B, B, B]);
});

test('drained directory: without its cordon it takes replicas again, and is then missed', async () => {
  const world = await DiskWorld.start('undrain');
  await world.setBrokerConfig(CORDONED_LOG_DIRS, B);
  expect((await directoriesOf(world))[1]?.drained).toBe(true);
  await world.setBrokerConfig(CORDONED_LOG_DIRS, undefined);
  const topicId = world.controller.createTopic('u', [[1]]);
  await world.until(() => world.place(1, topicId) === B);
  await world.restart([A]);
  expect([world.place(1, topicId), (await directoriesOf(world))[1]?.problem]).toEqual([
    undefined,
    'it is not in log.dirs',
  ]);
});
