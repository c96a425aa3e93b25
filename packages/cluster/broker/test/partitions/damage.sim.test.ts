import { errorNumber, RequestError } from '@moldau/base';
import { ControllerService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../support/broker-world.ts';

const LOG = { sharedLogBytesMax: 0, tailBytesMax: 1000, checkpointBytes: 2000, checkpointMs: 50 };

async function filled(seed: string, replicas = [[1, 2, 3]], log = {}): Promise<[BrokerWorld, string]> {
  const world = new BrokerWorld(seed, { log: { ...LOG, ...log } });
  await world.open(3);
  const topicId = world.controller.createTopic('t', replicas, { 'retention.ms': '-1' });
  await world.until(() => world.replica(1, topicId)?.serves === true);
  const producer = world.producer(1);
  for (let batch = 0; batch < 50; batch++) await producer.produce(topicId, ['x'.repeat(200)]);
  await world.run(1000);
  return [world, topicId];
}

function segmentOf(world: BrokerWorld, id: number): { readonly path: string; readonly size: number } {
  const segment = world
    .node(id)
    .disk.files()
    .find(({ path }) => path.endsWith('.log'));
  if (segment === undefined) throw new Error('a log has a segment');
  return segment;
}

test('damage: a replica damaged before the start leaves the ISR at registration and is fetched again', async () => {
  const [world, topicId] = await filled('damaged at rest');
  world.kill(3);
  const { path, size } = segmentOf(world, 3);
  world.node(3).disk.flipBit(path, Math.floor(size / 2));
  await world.startBroker(3);
  await world.until(() => world.controller.image.brokers.get(3)?.fenced === false);
  await world.until(() => world.replica(1, topicId)?.isr.length === 3 && world.replica(3, topicId)?.flushedEnd === 50);
  const consumer = world.consumer(3);
  world.controller.moveLeader(topicId, 0, 3);
  await world.until(() => world.replica(3, topicId)?.serves === true);
  consumer.subscribe(topicId, { offset: 0 });
  await world.until(() => consumer.count() === 50);
  expect(await world.events(1, 'replica-damaged')).toMatchObject([
    { nodeIds: [3], cause: 'the start of the broker found invalid records', topics: [{ topic: 't', partitions: [0] }] },
  ]);
});

test('damage: a read that finds damage in the leader moves the leadership, and the replica is fetched again', async () => {
  const [world, topicId] = await filled('damaged in use');
  const { path, size } = segmentOf(world, 1);
  world.node(1).disk.flipBit(path, Math.floor(size / 2));
  const consumer = world.consumer(1);
  consumer.subscribe(topicId, { offset: 0 });
  await world.until(() => world.replica(2, topicId)?.serves === true || world.replica(3, topicId)?.serves === true);
  const leader = world.replica(2, topicId)?.serves === true ? 2 : 3;
  await world.until(() => world.replica(leader, topicId)?.isr.length === 3);
  expect(world.replica(1, topicId)).toMatchObject({ role: 'follower', flushedEnd: 50, startOffset: 0 });
  expect(await world.events(leader, 'replica-damaged')).toMatchObject([
    { summary: 'the replica on broker 1 is damaged', cause: 'a read found invalid records', topics: [{ topic: 't' }] },
  ]);
});

test('damage: a search by timestamp that finds damage fails, and the next leader answers it', async () => {
  const [world, topicId] = await filled('damaged, asked by time');
  const { path } = segmentOf(world, 1);
  world.node(1).disk.flipBit(path, 100);
  expect(await world.listOffset(1, topicId, 1)).toMatchObject({ errorCode: errorNumber('KAFKA_STORAGE_ERROR') });
  await world.until(() => world.replica(2, topicId)?.serves === true || world.replica(3, topicId)?.serves === true);
  const leader = world.replica(2, topicId)?.serves === true ? 2 : 3;
  expect(await world.listOffset(leader, topicId, 1)).toMatchObject({ errorCode: 0, offset: 0 });
  await world.until(() => world.replica(leader, topicId)?.isr.length === 3);
  expect(world.replica(1, topicId)).toMatchObject({ role: 'follower', flushedEnd: 50, startOffset: 0 });
});

test('damage: in the only replica, a search by timestamp gets an error after which clients do not retry', async () => {
  const [world, topicId] = await filled('damaged, alone', [[1]]);
  const { path } = segmentOf(world, 1);
  world.node(1).disk.flipBit(path, 100);
  expect(await world.listOffset(1, topicId, 1)).toMatchObject({ errorCode: errorNumber('CORRUPT_MESSAGE') });
});

test('damage: a replica keeps its records until it can no longer be elected', async () => {
  const [world, topicId] = await filled('damaged in the ISR');
  let deliver: () => void = () => undefined;
  world.controller.intercept(ControllerService.reportReplicas, (_, handle) =>
    new Promise<void>((resolve) => (deliver = resolve)).then(handle),
  );
  const { path, size } = segmentOf(world, 1);
  world.node(1).disk.flipBit(path, Math.floor(size / 2));
  const consumer = world.consumer(1);
  consumer.subscribe(topicId, { offset: 0 });
  await world.run(500);
  world.controller.moveLeader(topicId, 0, 2);
  const isEmptied = (): boolean => world.replica(1, topicId)?.endOffset !== 50;
  await expect(world.until(isEmptied, 3000)).rejects.toThrow('it does not hold');
  expect(world.replica(1, topicId)?.role).toBe('follower');
  expect(world.replica(2, topicId)?.isr).toEqual([1, 2, 3]);
  world.controller.intercept(ControllerService.reportReplicas, undefined);
  deliver();
  await world.until(() => world.replica(2, topicId)?.isr.length === 2);
  await world.until(() => world.replica(2, topicId)?.isr.length === 3);
  expect(world.replica(1, topicId)).toMatchObject({ flushedEnd: 50, startOffset: 0 });
});

test('damage: a follower that the leader has added to the ISR again is reported again', async () => {
  const [world, topicId] = await filled('damaged and counted', undefined, { scrubMs: 5_000 });
  // The controller learns of the damage long before the leader learns that the follower has ended its subscription.
  world.network.setQuality('broker-3', 'broker-1', { startMs: 300, endMs: 300 }, { oneWay: true });
  const { path, size } = segmentOf(world, 3);
  world.node(3).disk.flipBit(path, Math.floor(size / 2));
  const sizes: number[] = [];
  await world.until(() => {
    const size = world.replica(1, topicId)?.isr.length ?? 0;
    if (sizes.at(-1) !== size) sizes.push(size);
    // The follower has left the ISR and was added again because of the report of its last subscription.
    return sizes.join() === '3,2,3';
  });
  await world.run(400);
  const sentMs = world.scheduler.nowMs;
  expect(await world.producer(1).produce(topicId, ['x'])).toMatchObject({ errorCode: 0 });
  expect(world.scheduler.nowMs - sentMs).toBeLessThan(2_000);
  world.network.restoreQuality('broker-3', 'broker-1');
  await world.until(() => world.replica(1, topicId)?.isr.length === 3 && world.replica(3, topicId)?.flushedEnd === 51);
});

test('damage: a damaged leader hands over as soon as a follower is in sync', async () => {
  const [world, topicId] = await filled('damaged and elected');
  world.kill(3);
  const { path, size } = segmentOf(world, 3);
  world.node(3).disk.flipBit(path, Math.floor(size / 2));
  for (const host of ['broker-1', 'broker-2']) world.network.partition('broker-3', host);
  await world.startBroker(3);
  await world.until(() => !world.broker(3).inspect().fenced);
  world.controller.electUncleanly(topicId, 0, 3);
  await world.until(() => world.replica(3, topicId)?.serves === true);
  expect(await world.producer(3).produce(topicId, ['x'], { acks: 1 })).toMatchObject({
    errorCode: errorNumber('KAFKA_STORAGE_ERROR'),
  });
  for (const host of ['broker-1', 'broker-2']) world.network.heal('broker-3', host);
  const leads = (id: number): boolean => world.replica(id, topicId)?.serves === true;
  await world.until(() => world.controller.image.topics.get(topicId)?.partitions[0]?.isr.length !== 1);
  const joinedMs = world.scheduler.nowMs;
  await world.until(() => leads(1) || leads(2));
  expect(world.scheduler.nowMs - joinedMs).toBeLessThan(50);
  const leader = leads(1) ? 1 : 2;
  // The handover does not wait for min.insync.replicas.
  await world.until(() => world.replica(leader, topicId)?.isr.length === 3);
  expect(await world.producer(leader).produce(topicId, ['x'])).toMatchObject({ errorCode: 0 });
});

test('damage: damage that a truncation finds is handled after the truncation', async () => {
  const [world, topicId] = await filled('damaged while truncated');
  const alone = world.producer(1);
  for (const host of ['broker-2', 'broker-3', 'controller']) world.network.partition('broker-1', host);
  // These records are only on broker 1 and have reached its segments. The new leader makes the broker truncate them.
  for (let batch = 0; batch < 20; batch++) alone.send(topicId, batchOf(['y'.repeat(200)]), { acks: 1 });
  await world.run(300);
  world.controller.moveLeader(topicId, 0, 2);
  await world.until(() => world.replica(2, topicId)?.serves === true);
  await world.producer(2).produce(topicId, ['new'], { acks: 1 });
  expect(world.replica(1, topicId)?.endOffset).toBeGreaterThan(60);
  const { path } = segmentOf(world, 1);
  world.node(1).disk.flipBit(path, 400);
  world.node(1).disk.slowness = 3000;
  for (const host of ['broker-2', 'broker-3', 'controller']) world.network.heal('broker-1', host);
  await world.run(20_000);
  world.node(1).disk.slowness = 1;
  await world.until(() => world.replica(2, topicId)?.isr.length === 3);
  expect(world.replica(1, topicId)).toMatchObject({ flushedEnd: 51, startOffset: 0, role: 'follower' });
});

test('disk failure: a broker with only this disk stops, and the other brokers continue', async () => {
  const [world, topicId] = await filled('disk fails');
  world.node(3).disk.inject({ operation: 'sync', code: 'EIO' });
  const producer = world.producer(1);
  const correlation = producer.send(topicId, batchOf(['a']));
  await expect(world.until(() => world.failures.length > 0)).rejects.toThrow('EIO');
  world.failures.length = 0;
  expect(await producer.answer(correlation)).toMatchObject({ errorCode: 0 });
  expect(world.replica(1, topicId)?.isr).toEqual([1, 2]);
});

test('disk failure: the next start knows of it, although the process ended at once', async () => {
  // A running disk operation may still complete when the process ends, so one seed proves nothing.
  for (let seed = 0; seed < 6; seed++) {
    const [world, topicId] = await filled(`disk failed ${seed}`);
    world.node(3).disk.inject({ operation: 'sync', code: 'EIO' });
    world.producer(1).send(topicId, batchOf(['a']));
    await expect(world.until(() => world.failures.length > 0)).rejects.toThrow('EIO');
    world.failures.length = 0;
    await world.startBroker(3);
    await world.until(
      () => world.replica(1, topicId)?.isr.length === 3 && world.replica(3, topicId)?.flushedEnd === 51,
    );
    expect(world.controller.image.brokers.get(3)?.directories[0]?.verdict).toBe('damaged');
  }
});

test('replaced directory: a disk that comes back and fails again stays offline, and comes back later', async () => {
  const world = new BrokerWorld('fails again', { logDirectories: ['/data/a', '/data/b'] });
  await world.open(2);
  const topics = ['t', 'u'].map((name) => world.controller.createTopic(name, [[1, 2]], { 'min.insync.replicas': '1' }));
  await world.until(() => topics.every((topicId) => world.replica(1, topicId)?.serves === true));
  const producer = world.producer(1);
  for (const topicId of topics) await producer.produce(topicId, ['kept']);
  const isBack = (): boolean => topics.every((topicId) => world.replica(1, topicId)?.isr.length === 2);
  const restart = async (logDirectories = ['/data/a', '/data/b']): Promise<void> => {
    await world.settle(world.broker(2).close());
    world.kill(2);
    await world.until(() => topics.every((topicId) => world.replica(1, topicId)?.isr.length === 1));
    await world.startBroker(2, { logDirectories });
  };
  await restart(['/data/b']);
  await world.settle(world.broker(2).replaceDirectory('/data/a'));
  await world.until(isBack);
  for (const topicId of topics) await producer.produce(topicId, ['without a']);
  world.node(2).disk.inject({ operation: 'rename', pathPart: '/data/a/checkpoint', code: 'EIO' });
  await restart();
  await world.until(isBack);
  expect(
    world
      .broker(2)
      .health()
      .find(({ name }) => name === 'logs')?.ok,
  ).toBe(false);
  await restart();
  await world.until(isBack);
  for (const topicId of topics) expect(world.replica(2, topicId)?.flushedEnd).toBe(2);
  expect(
    world
      .node(2)
      .disk.files()
      .some(({ path }) => path.startsWith('/data/a/stray/')),
  ).toBe(true);
});

test('disk failure: with two disks, the other one continues to serve', async () => {
  const world = new BrokerWorld('two disks', { logDirectories: ['/data/a', '/data/b'] });
  await world.open(2);
  const topics = ['t', 'u'].map((name) => world.controller.createTopic(name, [[1, 2]], { 'min.insync.replicas': '1' }));
  await world.until(() => topics.every((topicId) => world.replica(1, topicId)?.serves === true));
  world.node(2).disk.inject({ operation: 'sync', pathPart: '/data/a', code: 'EIO' });
  const producer = world.producer(1);
  for (const topicId of topics) expect(await producer.produce(topicId, ['a'])).toMatchObject({ errorCode: 0 });
  await world.until(
    () =>
      topics
        .map((topicId) => world.replica(1, topicId)?.isr.length)
        .sort()
        .join() === '1,2',
  );
  expect(
    world
      .broker(2)
      .health()
      .find(({ name }) => name === 'logs')?.ok,
  ).toBe(false);
});

test('replaced directory: a disk that comes back does not restore outdated replicas', async () => {
  const both = { logDirectories: ['/data/a', '/data/b'] };
  const world = new BrokerWorld('comes back', both);
  await world.open(2);
  const topics = ['t', 'u', 'v', 'w'].map((name) =>
    world.controller.createTopic(name, [[1, 2]], { 'min.insync.replicas': '2' }),
  );
  await world.until(() => topics.every((topicId) => world.replica(1, topicId)?.serves === true));
  const producer = world.producer(1);
  for (const topicId of topics) await producer.produce(topicId, ['before']);
  world.kill(2);
  await world.until(() => topics.every((topicId) => world.replica(1, topicId)?.isr.length === 1));
  await world.startBroker(2, { logDirectories: ['/data/b'] });
  await world.settle(world.broker(2).replaceDirectory('/data/a'));
  await world.until(() => topics.every((topicId) => world.replica(1, topicId)?.isr.length === 2));
  for (const topicId of topics) {
    for (let batch = 0; batch < 5; batch++) {
      expect(await producer.produce(topicId, ['without a'])).toMatchObject({ errorCode: 0 });
    }
  }
  world.kill(1);
  world.kill(2);
  await world.run(6000);
  await world.startBroker(2);
  await world.until(() => topics.every((topicId) => world.replica(2, topicId)?.serves === true));
  for (const topicId of topics) expect(world.replica(2, topicId)).toMatchObject({ flushedEnd: 6 });
  const strays = world
    .node(2)
    .disk.files()
    .filter(({ path }) => path.startsWith('/data/a/stray/'));
  expect(strays.length).toBeGreaterThan(0);
  // From now on the directory belongs to the broker again.
  world.kill(2);
  await world.startBroker(2);
  await world.until(() => topics.every((topicId) => world.replica(2, topicId)?.serves === true));
  world.kill(2);
  const before = world.controller.image.brokers.get(2)?.brokerEpoch ?? 0;
  await world.startBroker(2, { logDirectories: ['/data/b'] });
  await world.until(() => (world.controller.image.brokers.get(2)?.brokerEpoch ?? 0) > before);
  const verdicts = world.controller.image.brokers.get(2)?.directories.map(({ verdict }) => verdict);
  expect(verdicts?.sort()).toEqual(['crashed-intact', 'damaged']);
});

/** Starts the broker without a registration, and ends it again. */
async function startAlone(world: BrokerWorld, id: number, end: 'stopped' | 'killed'): Promise<void> {
  world.controller.intercept(ControllerService.registerBroker, () => {
    throw new RequestError('REQUEST_TIMED_OUT', 'the controller is busy');
  });
  const broker = await world.startBroker(id);
  await world.run(300);
  if (end === 'stopped') await world.settle(broker.close());
  world.kill(id);
  world.controller.intercept(ControllerService.registerBroker, undefined);
}

test.each(['stopped', 'killed'] as const)(
  'verdict: records of replicated topics stay lost after a loss of power when the broker is %s before it registers',
  async (end) => {
    const world = new BrokerWorld(`laundered ${end}`);
    await world.open(3);
    const settings = { 'min.insync.replicas': '2', durability: 'replicated' };
    const topicId = world.controller.createTopic('t', [[1, 2, 3]], settings);
    await world.until(() => world.replica(1, topicId)?.serves === true);
    const producer = world.producer(1);
    for (let batch = 0; batch < 5; batch++) await producer.produce(topicId, ['x']);
    for (const id of [1, 2, 3]) {
      world.kill(id);
      world.node(id).disk.losePower();
    }
    await world.run(6000);
    for (const id of [1, 2, 3]) await startAlone(world, id, end);
    for (const id of [1, 2, 3]) await world.startBroker(id);
    await world.run(5000);
    for (const id of [1, 2, 3]) {
      expect(world.controller.image.brokers.get(id)?.directories[0]?.verdict).toBe('crashed-intact');
      expect(world.replica(id, topicId)?.serves ?? false).toBe(false);
    }
  },
);

test.each(['stopped', 'killed'] as const)(
  'verdict: a replaced disk still counts as new when the broker is %s before it registers',
  async (end) => {
    const world = new BrokerWorld(`replaced ${end}`);
    await world.open(2);
    const topicId = world.controller.createTopic('t', [[1, 2]], { 'min.insync.replicas': '2' });
    await world.until(() => world.replica(1, topicId)?.serves === true);
    await world.producer(1).produce(topicId, ['kept']);
    for (const id of [1, 2]) world.kill(id);
    await world.run(6000);
    world.node(2).disk.wipe();
    await startAlone(world, 2, end);
    await world.startBroker(2);
    await world.run(5000);
    expect(world.controller.image.brokers.get(2)?.directories[0]?.verdict).toBe('new');
    expect(world.replica(2, topicId)?.serves ?? false).toBe(false);
    await world.startBroker(1);
    await world.until(() => world.replica(2, topicId)?.flushedEnd === 1);
  },
);
