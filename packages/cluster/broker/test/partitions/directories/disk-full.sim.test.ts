import { errorNumber } from '@moldau/base';
import { SpaceReserve } from '@moldau/log';
import { partitionOf } from '@moldau/metadata';
import { ApiService, type ClusterProblem, DescribeProblemsRequest } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../../support/broker-world.ts';

/* The simulated disk has the size that a test sets, so no real disk is filled. */

const LOG = {
  sharedLogBytesMax: 0,
  freeBytesMin: 20_000,
  checkpointBytes: 4_000,
  checkpointMs: 50,
  tailBytesMax: 1_000,
};
const VALUE = 'x'.repeat(500);
const STORAGE_ERROR = errorNumber('KAFKA_STORAGE_ERROR');

async function open(seed: string, logDirectories = ['/data/log']): Promise<[BrokerWorld, string]> {
  const world = new BrokerWorld(seed, { log: LOG, logDirectories });
  await world.open(3);
  const topicId = world.controller.createTopic('t', [[1, 2, 3]], { 'retention.ms': '-1' });
  await world.until(() => world.replica(1, topicId)?.serves === true);
  return [world, topicId];
}

/** Limits the disk to its current content and this many more bytes. */
function leave(world: BrokerWorld, id: number, bytes: number): void {
  const { disk } = world.node(id);
  disk.capacityBytes = disk.files().reduce((sum, { size }) => sum + size, 0) + bytes;
}

async function readAll(world: BrokerWorld, id: number, topicId: string, count: number): Promise<void> {
  const consumer = world.consumer(id);
  consumer.subscribe(topicId, { offset: 0 });
  await world.until(() => consumer.count() === count);
}

/** Sends to this broker until it rejects. Returns the number of acknowledged records and the last error message. */
async function fill(world: BrokerWorld, id: number, topicId: string): Promise<{ kept: number; rejection: string }> {
  const producer = world.producer(id);
  for (let kept = 0; kept < 200; kept++) {
    const { errorCode, message } = await producer.produce(topicId, [VALUE], { timeoutMs: 60_000 });
    if (errorCode === STORAGE_ERROR) return { kept, rejection: message };
    if (errorCode !== 0) return { kept, rejection: `error ${errorCode}` };
  }
  throw new Error('the broker accepts everything');
}

/**
 * Checks that all acknowledged records are there, and at most one more per change of the leader: it was in flight, and
 * its producer sends it again.
 */
function endOf(world: BrokerWorld, id: number, topicId: string, kept: number, handovers: number): number {
  const end = world.replica(id, topicId)?.flushedEnd ?? -1;
  expect(end).toBeGreaterThanOrEqual(kept);
  expect(end).toBeLessThanOrEqual(kept + handovers);
  return end;
}

test('full disk: the leader hands over, and joins the ISR again when there is space', async () => {
  const [world, topicId] = await open('leader is full');
  leave(world, 1, 60_000);
  const { kept } = await fill(world, 1, topicId);
  expect(kept).toBeGreaterThan(10);
  await world.until(() => world.replica(2, topicId)?.serves === true, 100);
  const producer = world.producer(2);
  for (let batch = 0; batch < 20; batch++)
    expect(await producer.produce(topicId, [VALUE])).toMatchObject({ errorCode: 0 });
  // While no records arrive, the replica has all of them, but it still could not accept the next one.
  await world.run(10_000);
  expect(world.replica(2, topicId)).toMatchObject({ serves: true, isr: [2, 3] });
  const end = endOf(world, 2, topicId, kept + 20, 1);
  await readAll(world, 2, topicId, end);
  leave(world, 1, Infinity);
  await world.until(() => world.replica(2, topicId)?.isr.length === 3);
  expect(world.replica(1, topicId)).toMatchObject({ flushedEnd: end });
});

test('full disk: a disk filled by other programs is detected without a rejected record', async () => {
  const [world, topicId] = await open('filled by others');
  const producer = world.producer(1);
  await producer.produce(topicId, [VALUE]);
  leave(world, 1, 15_000);
  await world.until(() => world.replica(2, topicId)?.serves === true, 3_000);
  expect(world.replica(2, topicId)?.isr).toEqual([2, 3]);
});

test('full disk: with all disks full, one leader stays, explains what to do, and accepts records when there is space', async () => {
  const [world, topicId] = await open('all are full');
  const { controller } = world;
  for (const id of [1, 2, 3]) leave(world, id, 60_000);
  const leaderId = (): number => partitionOf(controller.image, topicId, 0)?.leader ?? -1;
  let kept = 0;
  let rejection = '';
  for (let leaders = 0; leaders < 3; leaders++) {
    const filled = await fill(world, leaderId(), topicId);
    kept += filled.kept;
    rejection = filled.rejection;
    await world.run(2_000);
  }
  expect(rejection).toBe('/data/log is full: less than 20000 bytes are free. Free some space or add a broker');
  const epoch = partitionOf(controller.image, topicId, 0)?.leaderEpoch;
  await world.run(20_000);
  expect(partitionOf(controller.image, topicId, 0)?.leaderEpoch).toBe(epoch);
  await readAll(world, leaderId(), topicId, endOf(world, leaderId(), topicId, kept, 2));
  for (const id of [1, 2, 3]) leave(world, id, Infinity);
  await world.until(() => world.replica(leaderId(), topicId)?.isr.length === 3);
  expect(await world.producer(leaderId()).produce(topicId, [VALUE])).toMatchObject({ errorCode: 0 });
});

test('full disk: a follower without a byte left leaves the ISR, and returns by itself', async () => {
  const [world, topicId] = await open('nothing left');
  const producer = world.producer(1);
  for (let batch = 0; batch < 20; batch++) await producer.produce(topicId, [VALUE]);
  leave(world, 3, 0);
  expect(await producer.produce(topicId, [VALUE])).toMatchObject({ errorCode: 0 });
  expect(world.replica(1, topicId)?.isr).toEqual([1, 2]);
  await readAll(world, 1, topicId, 21);
  leave(world, 3, Infinity);
  await world.until(() => world.replica(1, topicId)?.isr.length === 3);
  expect(world.replica(3, topicId)).toMatchObject({ flushedEnd: 21, startOffset: 0 });
});

/** One broker with 20 records, whose disk then loses its last byte while the 21st is written. */
async function filledUp(
  seed: string,
): Promise<{ world: BrokerWorld; topicId: string; late: () => number | undefined }> {
  const world = new BrokerWorld(seed, { log: LOG, keepsTimeline: true, seriesStepMs: 10_000 });
  await world.open(1);
  const topicId = world.controller.createTopic('t', [[1]], { 'retention.ms': '-1' });
  await world.until(() => world.replica(1, topicId)?.serves === true);
  const producer = world.producer(1);
  for (let batch = 0; batch < 20; batch++) await producer.produce(topicId, [VALUE]);
  leave(world, 1, 0);
  const correlation = producer.send(topicId, batchOf([VALUE]), { timeoutMs: 600_000 });
  // The broker's copy of the metadata is on the same disk.
  world.controller.setConfig('t', 'retention.bytes', '1000000000');
  await world.run(30_000);
  return { world, topicId, late: () => producer.results.get(correlation)?.errorCode };
}

async function problemsOf(world: BrokerWorld): Promise<readonly ClusterProblem[]> {
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const asked = channel.call(ApiService.describeProblems, DescribeProblemsRequest.create({}), { timeoutMs: 5000 });
  return (await world.settle(asked)).problems;
}

test('full disk: the only disk without a byte left refuses writes, serves reads, is called full, and recovers', async () => {
  const { world, topicId, late } = await filledUp('only disk');
  expect(late()).toBeUndefined();
  expect(await world.producer(1).produce(topicId, [VALUE])).toMatchObject({ errorCode: STORAGE_ERROR });
  await readAll(world, 1, topicId, 20);
  const problems = await problemsOf(world);
  expect(problems.map(({ summary }) => summary).sort()).toEqual([
    'the disk of broker 1 is full, and takes no more records',
    'the disk with the metadata of broker 1 is full',
  ]);
  for (const { nextStep } of problems) expect(nextStep).not.toContain('shorten the retention');
  leave(world, 1, Infinity);
  await world.run(2000);
  expect(late()).toBe(0);
  expect(await world.producer(1).produce(topicId, [VALUE])).toMatchObject({ errorCode: 0, baseOffset: 21 });
  await world.run(20_000);
  expect(await problemsOf(world)).toEqual([]);
  world.kill(1);
  world.node(1).disk.losePower();
  await world.startBroker(1);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  await readAll(world, 1, topicId, 22);
});

/** Sends 100 records with acks=1 to broker 1, one every 2 ms. Returns how many are acknowledged. */
async function sendWithAcks1(world: BrokerWorld, topicId: string): Promise<number> {
  const producer = world.producer(1);
  for (let batch = 0; batch < 100; batch++) {
    producer.send(topicId, batchOf([VALUE]), { acks: 1 });
    await world.run(2);
  }
  await world.until(() => producer.results.size === 100);
  return [...producer.results.values()].filter(({ errorCode }) => errorCode === 0).length;
}

test('full disk: nothing is acknowledged while a write waits, and a stop that drops records says so', async () => {
  const world = new BrokerWorld('dropped at the stop', { log: LOG });
  await world.open(1);
  const topicId = world.controller.createTopic('t', [[1]]);
  await world.run(1500);
  await world.producer(1).produce(topicId, [VALUE]);
  await world.run(200);
  leave(world, 1, 0);
  // The first ones come before a write has failed.
  expect(await sendWithAcks1(world, topicId)).toBeOneOf([1, 2, 3]);
  await world.settle(world.broker(1).close());
  expect(world.broker(1).hasLostRecords).toBe(true);
});

test('full disk: the leader does not resign to followers that lack records of acks=1', async () => {
  const [world, topicId] = await open('equally full');
  world.controller.turnOffDemotions();
  leave(world, 1, 60_000);
  for (const id of [2, 3]) leave(world, id, 40_000);
  await world.run(3000);
  for (const host of ['broker-2', 'broker-3']) world.network.setQuality('broker-1', host, { startMs: 100, endMs: 101 });
  const kept = await sendWithAcks1(world, topicId);
  expect(kept).toBeLessThan(100);
  await world.run(3000);
  for (const id of [1, 2, 3]) leave(world, id, Infinity);
  await world.until(() => [1, 2, 3].every((id) => world.replica(id, topicId)?.highWatermark === kept), 5000);
});

test('full disk: a broker stops without waiting for space, and its next start waits', async () => {
  const { world, topicId, late } = await filledUp('stop and start');
  const closing = world.broker(1).close();
  await world.run(2000);
  await world.settle(closing);
  expect(late()).not.toBe(0);
  world.kill(1);
  world.client.timers.after(30_000, () => leave(world, 1, Infinity));
  await world.startBroker(1);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  expect(world.replica(1, topicId)?.flushedEnd).toBeGreaterThanOrEqual(20);
});

const RESERVE_BYTES = 2_000_000;

function bytesAt(world: BrokerWorld, pathPart: string): number {
  const files = world.node(1).disk.files();
  return files.reduce((sum, { path, size }) => sum + (path.includes(pathPart) ? size : 0), 0);
}

/** Like {@link filledUp}, with reserves, and with a program that takes all free space ten times a second. */
async function keptFull(seed: string): Promise<{ world: BrokerWorld; topicId: string; stopFilling: () => void }> {
  const log = { ...LOG, freeBytesMin: 3 * RESERVE_BYTES, reserveBytes: RESERVE_BYTES };
  const world = new BrokerWorld(seed, { log, keepsTimeline: true, seriesStepMs: 10_000, retentionCheckMs: 1000 });
  world.configOf = (ports) => {
    const metadataReserve = new SpaceReserve(ports, '/data', RESERVE_BYTES);
    ports.timers.after(100, () => metadataReserve.keep(ports.stopProcess));
    return { metadataReserve };
  };
  await world.open(1);
  const topicId = world.controller.createTopic('t', [[1]], { 'retention.ms': '-1' });
  await world.until(() => world.replica(1, topicId)?.serves === true);
  const producer = world.producer(1);
  for (let batch = 0; batch < 20; batch++) await producer.produce(topicId, [VALUE]);
  await world.run(1000);
  expect(bytesAt(world, '/reserve')).toBe(2 * RESERVE_BYTES);
  const takeAll = (): void => {
    leave(world, 1, 0);
    timer = world.client.timers.after(100, takeAll);
  };
  let timer = world.client.timers.after(100, takeAll);
  leave(world, 1, 0);
  producer.send(topicId, batchOf([VALUE]));
  await world.run(20_000);
  return { world, topicId, stopFilling: () => timer.cancel() };
}

test.for(['retention', 'a deletion'])('full disk: %s frees space while another program takes all', async (way) => {
  const { world, topicId, stopFilling } = await keptFull(way);
  expect(await world.producer(1).produce(topicId, [VALUE])).toMatchObject({ errorCode: STORAGE_ERROR });
  expect(bytesAt(world, topicId)).toBeGreaterThan(20 * VALUE.length);
  if (way === 'retention') world.controller.setConfig('t', 'retention.ms', '1');
  else world.controller.commit([{ record: { kind: 'removeTopic', value: { topicId } } }]);
  await world.until(() => bytesAt(world, topicId) < VALUE.length, 10_000);
  expect((await problemsOf(world)).map(({ summary }) => summary)).toContain(
    'the disk with the metadata of broker 1 is full',
  );
  stopFilling();
  leave(world, 1, Infinity);
  await world.run(20_000);
  expect([bytesAt(world, '/reserve'), await problemsOf(world)]).toEqual([2 * RESERVE_BYTES, []]);
});

test.for(['stop', 'crash'])('full disk: a start after a %s serves reads without a byte left', async (end) => {
  const { world, topicId } = await keptFull(end);
  if (end === 'stop') await world.settle(world.broker(1).close());
  world.kill(1);
  await world.run(6000);
  await world.startBroker(1);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  await readAll(world, 1, topicId, 21);
  expect(await world.producer(1).produce(topicId, [VALUE])).toMatchObject({ errorCode: STORAGE_ERROR });
});

test.for(['at a start', 'in a sync'])(
  'full disk: the only directory that finds no space %s is offline and called full, until it returns',
  async (when) => {
    const { world, topicId } = await filledUp(when);
    leave(world, 1, Infinity);
    await world.run(2000);
    if (when === 'at a start') world.kill(1);
    const operation = when === 'at a start' ? 'write' : 'sync';
    const end = world.node(1).disk.inject({ operation, pathPart: '/data/log', code: 'ENOSPC', count: Infinity });
    if (when === 'at a start') await world.startBroker(1);
    expect((await world.producer(1).produce(topicId, [VALUE])).errorCode).not.toBe(0);
    await world.run(15_000);
    expect((await problemsOf(world)).find(({ kind }) => kind === 'disk-offline')).toMatchObject({
      cause: 'its disk is full',
      nextStep: 'free some space on that disk, or enlarge it; the node then goes on by itself',
    });
    end();
    await world.until(() => world.replica(1, topicId)?.serves === true, 15_000);
    expect(world.replica(1, topicId)?.flushedEnd).toBeGreaterThanOrEqual(21);
  },
);

test('full disk: a follower leaves the ISR at once, and joins it again when there is space', async () => {
  const [world, topicId] = await open('follower is full');
  const producer = world.producer(1);
  leave(world, 3, 60_000);
  for (let batch = 0; batch < 100; batch++)
    expect(await producer.produce(topicId, [VALUE], { timeoutMs: 500 })).toMatchObject({ errorCode: 0 });
  let rejected = 0;
  world.ring.onEvent('records from the leader were rejected', () => rejected++);
  await world.run(10_000);
  expect(world.replica(1, topicId)?.isr).toEqual([1, 2]);
  expect(rejected).toBe(0);
  leave(world, 3, Infinity);
  await world.until(() => world.replica(1, topicId)?.isr.length === 3);
  expect(world.replica(3, topicId)).toMatchObject({ flushedEnd: 100 });
});

test('full disk: brokers that share a full disk are not damaged and keep their records', async () => {
  const [world, topicId] = await open('shared disk');
  const producer = world.producer(1);
  for (let batch = 0; batch < 20; batch++) await producer.produce(topicId, [VALUE]);
  for (const id of [1, 2, 3]) leave(world, id, 0);
  producer.send(topicId, batchOf([VALUE]));
  await world.run(3000);
  for (const id of [1, 2, 3]) {
    world.kill(id);
    leave(world, id, Infinity);
  }
  await world.run(6000);
  for (const id of [1, 2, 3]) await world.startBroker(id);
  await world.until(() => [1, 2, 3].some((id) => world.replica(id, topicId)?.isr.length === 3));
  for (const id of [1, 2, 3]) {
    expect(world.controller.image.brokers.get(id)?.directories[0]?.verdict).toBe('crashed-intact');
    expect(world.replica(id, topicId)?.flushedEnd).toBeGreaterThanOrEqual(20);
  }
});

test('no descriptors: the directory does not count as damaged, and is opened again', async () => {
  const [world, topicId] = await open('no descriptors', ['/data/a', '/data/b']);
  const { disk } = world.node(1);
  const isOffline = (): boolean => world.ring.lines().some((line) => line.includes('data directory is offline'));
  disk.inject({ operation: 'open', pathPart: topicId, code: 'EMFILE' });
  const producer = world.producer(1);
  for (let batch = 0; batch < 20; batch++) producer.send(topicId, batchOf([VALUE]));
  await world.until(isOffline);
  await world.until(() => world.replica(2, topicId)?.serves === true);
  expect(disk.files().filter(({ path }) => path.endsWith('/damaged'))).toEqual([]);
  await world.until(() => world.replica(2, topicId)?.isr.length === 3);
});
