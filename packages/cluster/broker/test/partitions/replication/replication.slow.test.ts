import { errorNumber } from '@moldau/base';
import { listOffsets } from '@moldau/kafka-protocol';
import { ApiService, ControllerService, LeaderMessage } from '@moldau/proto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { BrokerWorld, batchOf } from '../../support/broker-world.ts';

async function cluster(seed: string, configs: Readonly<Record<string, string>> = {}): Promise<[BrokerWorld, string]> {
  const world = new BrokerWorld(seed, {}, {});
  await world.open(3);
  const topicId = world.controller.createTopic('t', [[1, 2, 3]], configs);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  return [world, topicId];
}

/** Whether all logs are flushed up to this end. */
function agree(world: BrokerWorld, topicId: string, ids: readonly number[], end: number): boolean {
  return ids.every((id) => world.replica(id, topicId)?.flushedEnd === end);
}

test('replication: acks=all waits until every in-sync replica has flushed', async () => {
  const [world, topicId] = await cluster('three');
  const producer = world.producer(1);
  const result = await producer.produce(topicId, ['a', 'b', 'c']);
  expect(result).toMatchObject({ errorCode: 0, baseOffset: 0, acknowledged: 'flushed' });
  expect(agree(world, topicId, [1, 2, 3], 3)).toBe(true);
  await world.until(() => [2, 3].every((id) => world.replica(id, topicId)?.highWatermark === 3));
});

test('replication: many batches arrive in order on all replicas', async () => {
  const [world, topicId] = await cluster('many');
  const producer = world.producer(1);
  let last = 0;
  for (let batch = 0; batch < 200; batch++) {
    last = producer.send(topicId, batchOf([`${batch}`]));
    if (batch % 7 === 0) await world.run(1);
  }
  await producer.answer(last);
  expect([...producer.results.values()].every((result) => result.errorCode === 0)).toBe(true);
  expect(agree(world, topicId, [1, 2, 3], 200)).toBe(true);
  const consumer = world.consumer(1);
  consumer.subscribe(topicId, { offset: 0, creditBytes: 300 });
  await world.run(100);
  expect(consumer.count()).toBeLessThan(200);
  consumer.credit(1, 1_000_000);
  await world.until(() => consumer.count() === 200);
});

/** Returns a function that lists the pushes of each message that leaders have sent from now on. */
function watchPushes(): () => LeaderMessage['push'][] {
  const codec = LeaderMessage as Required<typeof LeaderMessage>;
  const spies = [vi.spyOn(codec, 'encode'), vi.spyOn(codec, 'encodeParts')];
  for (const spy of spies) onTestFinished(() => spy.mockRestore());
  return () => spies.flatMap((spy) => spy.mock.calls.map(([{ push }]) => push));
}

test('replication: a high watermark travels with the records of another partition', async () => {
  const [world, first] = await cluster('carried');
  const second = world.controller.createTopic('u', [[1, 2, 3]]);
  await world.until(() => world.replica(1, second)?.serves === true);
  const producer = world.producer(1);
  await producer.produce(second, ['warm']);
  await world.run(100);
  const messages = watchPushes();
  producer.send(first, batchOf(['a']));
  for (let turns = 0; turns < 50; turns++) {
    producer.send(second, batchOf(['b']));
    await world.run(1);
  }
  expect([2, 3].map((id) => world.replica(id, first)?.highWatermark)).toEqual([1, 1]);
  expect(messages().filter((pushes) => pushes.every(({ records }) => records.length === 0))).toEqual([]);
});

test('replication: the small batches of a turn leave in one push', async () => {
  const [world, topicId] = await cluster('joined');
  const producer = world.producer(1);
  await producer.produce(topicId, ['warm']);
  await world.run(100);
  const messages = watchPushes();
  for (let batch = 0; batch < 50; batch++) producer.send(topicId, batchOf(['a']));
  await world.until(() => agree(world, topicId, [1, 2, 3], 51));
  expect(messages().length).toBeLessThan(100);
  expect(new Set(messages().map((pushes) => pushes.length))).toEqual(new Set([1]));
});

test('replication: a killed follower delays acknowledgements by less than 0.2 s and joins the ISR again', async () => {
  const [world, topicId] = await cluster('follower dies');
  const producer = world.producer(1);
  await producer.produce(topicId, ['before']);
  world.kill(3);
  const killedMs = world.scheduler.nowMs;
  await producer.produce(topicId, ['during']);
  expect(world.scheduler.nowMs - killedMs).toBeLessThan(200);
  expect(world.replica(1, topicId)?.isr).toEqual([1, 2]);
  await world.startBroker(3);
  await world.until(() => world.replica(1, topicId)?.isr.length === 3);
  expect(agree(world, topicId, [1, 2, 3], 2)).toBe(true);
});

test('ISR: a removed follower counts until the metadata confirms its removal', async () => {
  const [world, topicId] = await cluster('late metadata');
  const producer = world.producer(1);
  await producer.produce(topicId, ['before']);
  world.controller.feedDelayMs = 2000;
  world.kill(3);
  const killedMs = world.scheduler.nowMs;
  expect((await producer.produce(topicId, ['during'])).errorCode).toBe(0);
  expect(world.scheduler.nowMs - killedMs).toBeGreaterThanOrEqual(2000);
});

test('replication: a killed leader loses no acknowledged record, and its divergent records are truncated', async () => {
  const [world, topicId] = await cluster('leader dies');
  const producer = world.producer(1);
  await producer.produce(topicId, ['kept']);
  // These records are only on the leader, since its followers are cut off.
  world.network.partition('broker-1', 'broker-2');
  world.network.partition('broker-1', 'broker-3');
  producer.send(topicId, batchOf(['never acknowledged', 'nor this']));
  await world.until(() => world.replica(1, topicId)?.flushedEnd === 3);
  world.kill(1);
  const killedMs = world.scheduler.nowMs;
  await world.until(() => world.replica(2, topicId)?.serves === true);
  const result = await world.producer(2).produce(topicId, ['after']);
  expect(result).toMatchObject({ errorCode: 0, baseOffset: 1 });
  expect(world.scheduler.nowMs - killedMs).toBeLessThan(1000);
  world.network.healAll();
  await world.startBroker(1);
  await world.until(() => world.replica(2, topicId)?.isr.length === 3);
  expect(agree(world, topicId, [1, 2, 3], 2)).toBe(true);
  const epochs = [1, 2, 3].map((id) => world.replica(id, topicId)?.epochs);
  expect(epochs[0]).toEqual(epochs[1]);
  expect(epochs[0]).toEqual(epochs[2]);
});

test('min.insync.replicas: with too few replicas, batches fail after the append, then before it', async () => {
  const [world, topicId] = await cluster('min isr');
  const producer = world.producer(1);
  await producer.produce(topicId, ['a']);
  world.controller.intercept(ControllerService.alterPartition, () => new Promise(() => undefined));
  world.kill(2);
  world.kill(3);
  const after = await producer.produce(topicId, ['appended'], { timeoutMs: 60_000 });
  expect(after.errorCode).toBe(errorNumber('NOT_ENOUGH_REPLICAS_AFTER_APPEND'));
  const entry = await producer.produce(topicId, ['rejected']);
  expect(entry.errorCode).toBe(errorNumber('NOT_ENOUGH_REPLICAS'));
  expect(world.replica(1, topicId)).toMatchObject({ highWatermark: 1, endOffset: 2 });
  world.controller.intercept(ControllerService.alterPartition, undefined);
  await world.startBroker(2);
  await world.startBroker(3);
  await world.until(() => world.replica(1, topicId)?.isr.length === 3);
  expect(await producer.produce(topicId, ['b'])).toMatchObject({ errorCode: 0, baseOffset: 2 });
});

test('idempotent producer: a batch sent again is answered with its first offset after replication', async () => {
  const [world, topicId] = await cluster('duplicate');
  const producer = world.producer(1);
  const batch = batchOf(['a', 'b'], { producerId: 7, producerEpoch: 0, baseSequence: 0 });
  await producer.produce(topicId, ['first']);
  world.network.partition('broker-1', 'broker-2');
  const first = producer.send(topicId, batch);
  const again = producer.send(topicId, batch);
  await world.until(() => world.replica(3, topicId)?.flushedEnd === 3);
  await world.run(50);
  expect(producer.results.has(again)).toBe(false);
  world.network.healAll();
  expect(await producer.answer(first)).toMatchObject({ errorCode: 0, baseOffset: 1 });
  expect(await producer.answer(again)).toMatchObject({ errorCode: 0, baseOffset: 1 });
  expect(world.replica(1, topicId)?.endOffset).toBe(3);
});

test('leadership: when it moves, clients get the new leader, which continues', async () => {
  const [world, topicId] = await cluster('moves');
  const producer = world.producer(1);
  await producer.produce(topicId, ['a']);
  const consumer = world.consumer(1);
  consumer.subscribe(topicId, { offset: 0 });
  await world.until(() => consumer.count() === 1);
  world.controller.moveLeader(topicId, 0, 2);
  await world.until(() => world.replica(2, topicId)?.serves === true && world.replica(1, topicId)?.role === 'follower');
  const rejected = await producer.produce(topicId, ['b']);
  expect(rejected).toMatchObject({
    errorCode: errorNumber('NOT_LEADER_OR_FOLLOWER'),
    currentLeader: { leaderId: 2, leaderEpoch: 1, grpcAddress: 'broker-2:19100' },
  });
  await world.until(() => consumer.pushes.at(-1)?.errorCode === errorNumber('NOT_LEADER_OR_FOLLOWER'));
  expect(await world.producer(2).produce(topicId, ['c'])).toMatchObject({ errorCode: 0, baseOffset: 1 });
});

test('leadership: followers need no new connection to an in-sync replica that is elected', async () => {
  const [world, topicId] = await cluster('connected');
  await world.producer(1).produce(topicId, ['a']);
  const producer = world.producer(2);
  await producer.produce(topicId, ['rejected']);
  const connections = new Set(world.network.connections);
  world.controller.moveLeader(topicId, 0, 2);
  await world.until(() => world.replica(2, topicId)?.serves === true);
  expect(await producer.produce(topicId, ['b'])).toMatchObject({ errorCode: 0, baseOffset: 1 });
  expect([...world.network.connections].filter((connection) => !connections.has(connection))).toEqual([]);
});

test('clean stop: the leader rejects requests only when it can name the new leader', async () => {
  const [world, topicId] = await cluster('stops');
  const producer = world.producer(1);
  await producer.produce(topicId, ['a']);
  world.controller.feedDelayMs = 30;
  const closed = world.broker(1).close();
  for (let ms = 0; ms < 60; ms += 5) {
    producer.send(topicId, batchOf(['b']));
    await world.run(5);
    // It would follow only for some milliseconds, in which it could do no more than connect.
    expect(world.replica(1, topicId)?.role).not.toBe('follower');
  }
  await world.settle(closed);
  const rejected = [...producer.results.values()].filter(({ errorCode }) => errorCode !== 0);
  expect(rejected).not.toEqual([]);
  for (const { currentLeader } of rejected) expect(currentLeader).toMatchObject({ leaderId: 2, leaderEpoch: 1 });
});

test('lease: a leader cut off from the controller and its followers stops answering', async () => {
  const [world, topicId] = await cluster('deposed');
  const producer = world.producer(1);
  await producer.produce(topicId, ['a']);
  for (const host of ['controller', 'broker-2', 'broker-3']) world.network.partition('broker-1', host);
  await world.until(() => world.replica(2, topicId)?.serves === true);
  await world.until(() => world.replica(1, topicId)?.serves === false, 2000);
  expect(world.replica(1, topicId)?.role).toBe('leader');
  expect((await producer.produce(topicId, ['b'])).errorCode).toBe(errorNumber('NOT_LEADER_OR_FOLLOWER'));
  expect((await world.listOffset(1, topicId, -1)).errorCode).toBe(errorNumber('NOT_LEADER_OR_FOLLOWER'));
});

test.each([
  ['its followers have left it', []],
  ['its lease has ended', ['broker-2', 'broker-3']],
])('lease: a deposed leader gives no final error to a client of its successor when %s', async (seed, hosts) => {
  const [world, topicId] = await cluster(seed);
  const produce = async (broker: number, baseSequence: number): Promise<number> => {
    const producer = world.producer(broker);
    const batch = batchOf(['a'], { producerId: 7, producerEpoch: 0, baseSequence });
    return (await producer.answer(producer.send(topicId, batch))).errorCode;
  };
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const deleteBefore = async (beforeOffset: number): Promise<number | undefined> => {
    const request = { items: [{ topicId, partition: 0, beforeOffset }], skipsBucket: false, timeoutMs: 5000 };
    const { results } = await world.settle(channel.call(ApiService.deleteRecords, request, { timeoutMs: 5000 }));
    return results[0]?.errorCode;
  };
  expect(await produce(1, 0)).toBe(0);
  expect(await produce(1, 2)).toBe(errorNumber('OUT_OF_ORDER_SEQUENCE_NUMBER'));
  expect(await deleteBefore(2)).toBe(errorNumber('OFFSET_OUT_OF_RANGE'));

  world.network.partition('broker-1', 'controller');
  if (hosts.length === 0) world.controller.moveLeader(topicId, 0, 2);
  else await world.until(() => world.broker(1).inspect().leaseOver);
  // The followers are cut off last, so the pings have not found them silent yet.
  for (const host of hosts) world.network.partition('broker-1', host);
  await world.until(() => world.replica(2, topicId)?.serves === true);
  expect(await produce(2, 1)).toBe(0);
  const notLeader = errorNumber('NOT_LEADER_OR_FOLLOWER');
  expect([await produce(1, 2), await deleteBefore(2)]).toEqual([notLeader, notLeader]);
  expect(world.replica(1, topicId)?.serves).toBe(true);
});

test('lease: a leader cut off from only the controller continues', async () => {
  const [world, topicId] = await cluster('no controller');
  for (const id of [1, 2, 3]) world.network.partition('controller', `broker-${id}`);
  await world.run(20_000);
  expect(await world.producer(1).produce(topicId, ['a'])).toMatchObject({ errorCode: 0 });
});

test('catch-up: a broker with a wiped disk fetches everything again', async () => {
  const world = new BrokerWorld('wiped', { log: { tailBytesMax: 10_000, checkpointBytes: 20_000 } });
  await world.open(3);
  const topicId = world.controller.createTopic('t', [[1, 2, 3]]);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  const producer = world.producer(1);
  const text = 'x'.repeat(1000);
  let last = 0;
  for (let batch = 0; batch < 200; batch++) last = producer.send(topicId, batchOf([text]));
  await producer.answer(last);
  world.kill(3);
  world.node(3).disk.wipe();
  await world.until(() => world.replica(1, topicId)?.isr.length === 2);
  await world.startBroker(3);
  await world.until(() => world.replica(1, topicId)?.isr.length === 3);
  expect(agree(world, topicId, [1, 2, 3], 200)).toBe(true);
});

test.each(['a', 'b'])(
  'catch-up: a follower that is killed while it catches up leaves the ISR at once, seed %s',
  async (seed) => {
    const world = new BrokerWorld(`catch-up ${seed}`, { log: { tailBytesMax: 10_000, checkpointBytes: 20_000 } });
    await world.open(3);
    const [large, small] = ['large', 'small'].map((name) => world.controller.createTopic(name, [[1, 2, 3]]));
    if (large === undefined || small === undefined) throw new Error('two topics');
    await world.until(() => [large, small].every((topicId) => world.replica(1, topicId)?.serves === true));
    const producer = world.producer(1);
    world.kill(3);
    await world.until(() => world.replica(1, large)?.isr.length === 2);
    let last = 0;
    const batch = batchOf(['x'.repeat(100_000)]);
    for (let sent = 0; sent < 120; sent++) last = producer.send(large, batch);
    await producer.answer(last);
    await world.run(1000);
    await world.startBroker(3);
    await world.until(() => world.replica(1, small)?.isr.length === 3 && (world.replica(3, large)?.endOffset ?? 0) > 5);
    expect(world.replica(3, large)?.endOffset).toBeLessThan(100);
    // Cut off the controller, so that only the leader can detect the end of the process.
    world.network.partition('controller', 'broker-3');
    world.kill(3);
    const killedMs = world.scheduler.nowMs;
    expect(await producer.produce(small, ['during'])).toMatchObject({ errorCode: 0 });
    expect(world.scheduler.nowMs - killedMs).toBeLessThan(200);
  },
);

test('catch-up: a follower below the leader’s log start offset starts over there', async () => {
  const world = new BrokerWorld('log start', {
    log: { tailBytesMax: 1000, checkpointBytes: 2000, checkpointMs: 100 },
    retentionCheckMs: 200,
  });
  await world.open(3);
  const topicId = world.controller.createTopic('t', [[1, 2, 3]], {
    'segment.bytes': '1048576',
    'retention.bytes': '1',
  });
  await world.until(() => world.replica(1, topicId)?.serves === true);
  const producer = world.producer(1);
  await producer.produce(topicId, ['first']);
  world.kill(3);
  await world.until(() => world.replica(1, topicId)?.isr.length === 2);
  const text = 'x'.repeat(300_000);
  for (let batch = 0; batch < 12; batch++) await producer.produce(topicId, [text]);
  await world.until(() => (world.replica(1, topicId)?.startOffset ?? 0) > 1);
  await world.startBroker(3);
  await world.until(() => world.replica(1, topicId)?.isr.length === 3);
  expect(world.replica(3, topicId)?.startOffset).toBeGreaterThan(1);
  expect(world.replica(3, topicId)?.endOffset).toBe(13);
});

test('ListOffsets: a new leader returns no end offset before it knows the high watermark', async () => {
  const [world, topicId] = await cluster('list offsets');
  await world.producer(1).produce(topicId, ['a', 'b']);
  expect(await world.listOffset(1, topicId, -1)).toMatchObject({ errorCode: 0, offset: 2 });
  expect(await world.listOffset(1, topicId, 1000)).toMatchObject({ errorCode: 0, offset: 0, timestamp: 1000 });
  expect(await world.listOffset(1, topicId, 2000)).toMatchObject({ errorCode: 0, offset: -1 });
  world.network.partition('broker-2', 'broker-3');
  world.network.partition('broker-2', 'broker-1');
  world.controller.moveLeader(topicId, 0, 2);
  await world.until(() => world.replica(2, topicId)?.role === 'leader');
  const early = await world.listOffset(2, topicId, -1);
  expect(early.errorCode).toBe(errorNumber('OFFSET_NOT_AVAILABLE'));
  const topics = [{ name: 't', partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  const codeOf = async (version: number) =>
    (await world.kafka(2).ask(listOffsets, version, { replicaId: -1, topics })).topics[0]?.partitions[0]?.errorCode;
  expect(await codeOf(4)).toBe(errorNumber('LEADER_NOT_AVAILABLE'));
  expect(await codeOf(5)).toBe(errorNumber('OFFSET_NOT_AVAILABLE'));
  world.network.healAll();
  await world.until(() => world.replica(2, topicId)?.highWatermark === 2);
  expect(await world.listOffset(2, topicId, -1)).toMatchObject({ errorCode: 0, offset: 2 });
});

test('durability: a replicated topic acknowledges from memory, and flushes after a change to flushed', async () => {
  const [world, topicId] = await cluster('durability', { durability: 'replicated' });
  const producer = world.producer(1);
  expect(await producer.produce(topicId, ['a'])).toMatchObject({ errorCode: 0, acknowledged: 'replicated' });
  world.controller.setConfig('t', 'durability', 'flushed');
  await world.until(() => [1, 2, 3].every((id) => world.replica(id, topicId)?.durability === 'flushed'));
  expect(await producer.produce(topicId, ['b'])).toMatchObject({ errorCode: 0, acknowledged: 'flushed' });
  expect(agree(world, topicId, [1, 2, 3], 2)).toBe(true);
});

test('durability: a batch from before the change to flushed is acknowledged as replicated', async () => {
  const [world, topicId] = await cluster('durability in flight', { durability: 'replicated' });
  const producer = world.producer(1);
  world.network.partition('broker-1', 'broker-2');
  const before = producer.send(topicId, batchOf(['a']));
  await world.until(() => world.replica(1, topicId)?.endOffset === 1);
  world.controller.setConfig('t', 'durability', 'flushed');
  await world.until(() => [1, 2, 3].every((id) => world.replica(id, topicId)?.durability === 'flushed'));
  const after = producer.send(topicId, batchOf(['b']));
  world.network.healAll();
  expect(await producer.answer(before)).toMatchObject({ errorCode: 0, acknowledged: 'replicated' });
  expect(await producer.answer(after)).toMatchObject({ errorCode: 0, acknowledged: 'flushed' });
});

test('clean stop: the leadership moves, and the next start finds a clean directory', async () => {
  const [world, topicId] = await cluster('clean');
  await world.producer(1).produce(topicId, ['a']);
  await world.settle(world.broker(1).close());
  await world.until(() => world.replica(2, topicId)?.serves === true);
  world.kill(1);
  await world.startBroker(1);
  await world.until(() => world.replica(2, topicId)?.isr.length === 3);
  const registered = world.controller.image.brokers.get(1);
  expect(registered?.directories.map((each) => each.verdict)).toEqual(['clean']);
});

test('topic deletion: the files are deleted', async () => {
  const [world, topicId] = await cluster('delete');
  await world.producer(1).produce(topicId, ['a']);
  world.controller.commit([{ record: { kind: 'removeTopic', value: { topicId } } }]);
  await world.until(() => [1, 2, 3].every((id) => world.replica(id, topicId) === undefined));
  const rejected = await world.producer(1).produce(topicId, ['b']);
  expect(rejected.errorCode).toBe(errorNumber('UNKNOWN_TOPIC_ID'));
  await world.run(1000);
  expect(
    world
      .node(1)
      .disk.files()
      .some(({ path }) => path.includes(topicId)),
  ).toBe(false);
});

test.each([500, 4000, 60_000])(
  'lease: with a session timeout of %i ms it never ends while the controller answers',
  async (ms) => {
    const world = new BrokerWorld(`session ${ms}`);
    world.controller.times = { sessionTimeoutMs: ms };
    await world.open(1);
    const isOver = (): boolean => world.broker(1).inspect().leaseOver;
    await world.until(() => !isOver());
    await expect(world.until(isOver, 5000)).rejects.toThrow('it does not hold');
  },
);

test('registration: a void registration is renewed with a new broker epoch', async () => {
  const [world, topicId] = await cluster('void');
  const before = world.broker(1).inspect().brokerEpoch ?? 0;
  const brokerEpoch = world.controller.image.brokers.get(1)?.brokerEpoch ?? 0;
  world.controller.fence(1);
  world.controller.commit([{ record: { kind: 'unregisterBroker', value: { brokerId: 1, brokerEpoch } } }]);
  await world.until(() => (world.broker(1).inspect().brokerEpoch ?? 0) > before && !world.broker(1).inspect().fenced);
  await world.until(() => world.replica(2, topicId)?.isr.length === 3);
});

test('topic config: a change during the opening of the logs is applied', async () => {
  const log = { tailBytesMax: 1000, checkpointBytes: 2000, checkpointMs: 50 };
  const world = new BrokerWorld('setting', { retentionCheckMs: 100, log });
  await world.open(2);
  const topicId = world.controller.createTopic('t', [[1, 2]], { 'retention.ms': '1' });
  world.controller.setConfig('t', 'retention.ms', '-1');
  await world.until(() => world.replica(1, topicId)?.serves === true);
  await world.producer(1).produce(topicId, ['kept']);
  await world.run(2000);
  for (const id of [1, 2]) expect(world.replica(id, topicId)).toMatchObject({ startOffset: 0, endOffset: 1 });
});

test('ISR: a lagging follower leaves and joins only once, although it is at the high watermark', async () => {
  const [world, topicId] = await cluster('lags', { 'min.insync.replicas': '3' });
  world.controller.setClusterConfig('replica.lag.time.max.ms', '500');
  await world.producer(1).produce(topicId, ['all have it']);
  const before = world.replica(1, topicId)?.partitionEpoch ?? 0;
  world.node(3).disk.slowness = 100_000;
  for (let round = 0; round < 50; round++) {
    world.producer(1).send(topicId, batchOf([`${round}`]), { acks: 1 });
    await world.run(100);
  }
  const alone = world.replica(1, topicId);
  expect([alone?.isr, alone?.highWatermark, alone?.endOffset]).toEqual([[1, 2], 1, 51]);
  expect((alone?.partitionEpoch ?? 0) - before).toBe(1);
  world.node(3).disk.slowness = 1;
  await world.until(() => world.replica(1, topicId)?.highWatermark === 51);
  expect((world.replica(1, topicId)?.partitionEpoch ?? 0) - before).toBe(2);
});

test('ISR: a follower that lacks acknowledged records of a restarted leader does not join its ISR', async () => {
  const world = new BrokerWorld('lacks');
  await world.open(3);
  world.controller.setClusterConfig('replica.lag.time.max.ms', '500');
  const topicId = world.controller.createTopic('t', [[1, 2, 3]]);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  const producer = world.producer(1);
  await producer.produce(topicId, ['all have it']);
  world.node(3).disk.slowness = 100_000;
  for (let record = 0; record < 10; record++) await producer.produce(topicId, [`${record}`]);
  expect(world.replica(1, topicId)).toMatchObject({ isr: [1, 2], highWatermark: 11 });
  world.kill(2);
  await world.until(() => world.replica(1, topicId)?.isr.length === 1);
  // After the restart, the leader knows only the high watermark of its last checkpoint.
  world.kill(1);
  await world.startBroker(1);
  await world.until(() => world.replica(1, topicId)?.role === 'leader');
  const joining = world.until(() => world.replica(1, topicId)?.isr.length === 2, 2000);
  const joined = joining.then(
    () => true,
    () => false,
  );
  expect(await joined).toBe(false);
  expect(world.replica(1, topicId)).toMatchObject({ role: 'leader', endOffset: 11 });
  expect(world.replica(3, topicId)).toMatchObject({ role: 'follower', flushedEnd: 1 });
});
