import { present } from '@moldau/base';
import type { BrokerConfig } from '@moldau/broker';
import { defineQueue, string } from '@moldau/client';
import { isReassigning, topicByName } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { GrowingCluster } from '../balance/growing-cluster.ts';

const DELAY_MS = 5_000;
const DAY_MS = 86_400_000;

/** Starts brokers 1 to 4, and the topic `orders` with these replicas. Odd ids are in one zone, even ids in another. */
async function withOrders(
  seed: string,
  replicas: number[][],
  config: Partial<BrokerConfig> = {},
): Promise<GrowingCluster> {
  const cluster = new GrowingCluster(seed, config);
  await cluster.join(1, 2, 3, 4);
  await cluster.configure({ 'auto.repair.delay.ms': `${DELAY_MS}`, 'min.insync.zones': '1' });
  const assignments = replicas.map((brokerIds, partition) => ({ partition, brokerIds }));
  await cluster.scheduler.settle(cluster.admin.createTopics([{ name: 'orders', assignments }]));
  return cluster;
}

const broker = ({ brokers }: GrowingCluster, id: number) => present(brokers.get(id), `broker ${id}`);
const why = (cluster: GrowingCluster) => cluster.scheduler.settle(cluster.admin.diagnose());
const partitionsOf = ({ image }: GrowingCluster, topic: string) => topicByName(image, topic)?.partitions ?? [];

/** Returns the replicas of each partition, such as `12 21`. */
function placement(cluster: GrowingCluster, topic = 'orders'): string {
  return partitionsOf(cluster, topic)
    .map(({ replicas }) => replicas.map(({ brokerId }) => brokerId).join(''))
    .join(' ');
}

function hasCopies(cluster: GrowingCluster, topic: string, count: number): boolean {
  const all = partitionsOf(cluster, topic);
  return all.length > 0 && all.every(({ isr, replicas }) => isr.length === count && replicas.length === count);
}

function send({ client, scheduler }: GrowingCluster, value = 'x', partition = 0): Promise<unknown> {
  return scheduler.settle(client.producer({ value: string() }).send('orders', { value, partition }));
}

async function changeController(cluster: GrowingCluster): Promise<void> {
  const before = present(cluster.active, 'an active controller');
  before.kill();
  await cluster.until('another controller', () => cluster.active !== undefined);
  before.start();
}

function setClocks({ controllers }: GrowingCluster, offsetMs: number): void {
  for (const { process } of controllers) process.wallOffsetMs = offsetMs;
}

test.each([true, false])('target: internal topics grow with the cluster, with auto.repair.enable=%s', async (isOn) => {
  const cluster = new GrowingCluster('growth');
  const { scheduler } = cluster;
  await cluster.join(1);
  await cluster.configure({ 'auto.repair.enable': `${isOn}`, 'default.replication.factor': '1' });
  await scheduler.settle(cluster.admin.createTopics([{ name: 'orders' }, { name: '_schemas' }]));
  await send(cluster);
  const offsets = [{ topic: 'orders', partition: 0, offset: 1n }];
  await scheduler.settle(cluster.admin.alterGroupOffsets('billing', offsets));
  expect((await why(cluster)).problems).toEqual([]);
  await cluster.join(2, 3, 4);
  if (!isOn) {
    await cluster.run(3_000);
    const topics = [{ topic: '__consumer_offsets' }, { topic: '_schemas' }];
    expect((await why(cluster)).problems).toMatchObject([{ kind: 'too-few-replicas', topics }]);
    await cluster.configure({ 'auto.repair.enable': 'true' });
  }
  const isGrown = (): boolean => ['__consumer_offsets', '_schemas'].every((topic) => hasCopies(cluster, topic, 3));
  await cluster.until('three replicas', isGrown, 20_000);
  await cluster.run(2_000);
  expect([placement(cluster), (await why(cluster)).problems]).toEqual(['1', []]);
  broker(cluster, 1).kill();
  await cluster.run(5_000);
  expect(await scheduler.settle(cluster.admin.listGroupOffsets('billing'))).toMatchObject(offsets);
});

test('target: a queue with one replica is set up on one broker', async () => {
  const cluster = new GrowingCluster('queue');
  await cluster.join(1);
  await cluster.scheduler.settle(
    cluster.client.ensureQueue(defineQueue('mails', { value: string(), replicationFactor: 1 })),
  );
  expect(hasCopies(cluster, 'dlq.mails', 1)).toBe(true);
});

test('target: a cluster in two zones asks for min.insync.zones until somebody has chosen it', async () => {
  const cluster = new GrowingCluster('zones');
  await cluster.join(1, 2);
  expect((await why(cluster)).notes).toMatchObject([{ kind: 'min-zones-unchosen' }]);
  await cluster.configure({ 'min.insync.zones': '1' });
  expect((await why(cluster)).notes).toEqual([]);
});

test('target: the replica on a disk that hangs beyond the delay is rebuilt, and returns when the disk works', async () => {
  const cluster = await withOrders('hang', [[1, 2]]);
  await send(cluster);
  const release = broker(cluster, 2).disk.hang();
  const sent = cluster.client.producer({ value: string() }).send('orders', { value: 'y' });
  await cluster.until('the rebuild', () => placement(cluster) === '14', 3 * DELAY_MS);
  await cluster.scheduler.settle(sent);
  await cluster.run(10_000);
  const steps = (await why(cluster)).problems.map(({ nextStep }) => nextStep).join('\n');
  expect(steps).toContain('stop the broker');
  expect(steps).not.toContain('replace-directory');
  release();
  await cluster.until('the return', () => placement(cluster) === '12');
});

/** Leaves the broker less free space than it needs to take records. */
function fill(cluster: GrowingCluster, id: number): void {
  const { disk } = broker(cluster, id);
  disk.capacityBytes = disk.usedBytes() + 100_000_000;
}

test('target: the replicas on a disk that stays full beyond the delay are rebuilt, and return when it has room', async () => {
  const cluster = await withOrders('full', [
    [1, 2],
    [2, 1],
  ]);
  for (const partition of [0, 1]) await send(cluster, 'x', partition);
  fill(cluster, 1);
  await cluster.run(DELAY_MS - 1_000);
  expect(placement(cluster)).toBe('12 21');
  await cluster.until('the rebuild', () => !placement(cluster).includes('1'), 3 * DELAY_MS);
  for (const partition of [0, 1]) await send(cluster, 'y', partition);
  await cluster.run(3 * DELAY_MS);
  expect(placement(cluster)).not.toContain('1');
  broker(cluster, 1).disk.capacityBytes = Infinity;
  await cluster.until('the return', () => placement(cluster) === '12 21');
});

test('target: a new controller goes on with the rebuild of a replica on a full disk', async () => {
  const cluster = await withOrders('full, other controller', [[1]]);
  await cluster.configure({ 'auto.repair.rate': '100000' });
  for (let count = 0; count < 10; count++) await send(cluster, 'x'.repeat(100_000));
  fill(cluster, 1);
  await cluster.until('the rebuild', () => cluster.partitions.some(isReassigning), 3 * DELAY_MS);
  await changeController(cluster);
  expect(cluster.partitions.some(isReassigning)).toBe(true);
  await cluster.until('its end', () => !cluster.partitions.some(isReassigning));
  expect(placement(cluster)).not.toContain('1');
});

test('target: a full disk is named as the reason why its replicas are behind', async () => {
  const cluster = await withOrders(
    'named',
    [
      [1, 2, 3],
      [2, 1, 3],
    ],
    { keepsTimeline: true, seriesStepMs: 2_000 },
  );
  await cluster.configure({ 'auto.repair.enable': 'false' });
  fill(cluster, 1);
  await cluster.run(2_000);
  for (const partition of [0, 1]) await send(cluster, 'x', partition);
  await cluster.run(20_000);
  const { problems } = await why(cluster);
  expect(problems.map(({ kind }) => kind).sort()).toEqual(['disk-filling', 'under-replicated']);
  expect(problems.find(({ kind }) => kind === 'under-replicated')).toMatchObject({
    cause: 'a disk of broker 1 is full',
    nextStep: 'see what fills it: moldau why broker 1',
    partitionCount: 2,
  });
});

test('target: a disk that is full for less than the delay keeps its replicas', async () => {
  const cluster = await withOrders('briefly full', [[1, 2]]);
  await send(cluster);
  for (let round = 0; round < 3; round++) {
    fill(cluster, 1);
    await cluster.run(DELAY_MS - 2_000);
    broker(cluster, 1).disk.capacityBytes = Infinity;
    await cluster.run(2_000);
    expect(placement(cluster)).toBe('12');
  }
});

test('target: the only copy stays on a disk that hangs', async () => {
  const cluster = await withOrders('only', [[2], [1]]);
  await send(cluster);
  // Otherwise the record could be copied from the broker's memory.
  broker(cluster, 2).stop(() => broker(cluster, 2).start());
  await cluster.run(DELAY_MS);
  const release = broker(cluster, 2).disk.hang();
  const sent = cluster.client.producer({ value: string() }).send('orders', { value: 'y', partition: 0 });
  await cluster.run(4 * DELAY_MS);
  expect(partitionsOf(cluster, 'orders')[0]?.isr).toEqual([2]);
  release();
  await cluster.scheduler.settle(sent);
  await cluster.run(2 * DELAY_MS);
  const { leader = -1 } = partitionsOf(cluster, 'orders')[0] ?? {};
  expect(broker(cluster, leader).node?.inspect().partitions).toContainEqual(expect.objectContaining({ endOffset: 2 }));
});

test('target: a cancelled repair restores the order of the replicas, also under another controller', async () => {
  const cluster = await withOrders('order', [[2, 1]]);
  for (let count = 0; count < 10; count++) await send(cluster, 'x'.repeat(20_000));
  await cluster.configure({ 'auto.repair.rate': '1000' });
  broker(cluster, 2).kill();
  await cluster.until('the repair', () => cluster.partitions.some(isReassigning));
  await changeController(cluster);
  broker(cluster, 2).start();
  await cluster.until('its end', () => hasCopies(cluster, 'orders', 2));
  expect(placement(cluster)).toBe('21');
});

test('target: a clock that was a day ahead delays no later rebuild', async () => {
  const cluster = await withOrders('ahead', [[1, 2]]);
  broker(cluster, 3).kill();
  await cluster.run(2 * DELAY_MS);
  setClocks(cluster, DAY_MS);
  broker(cluster, 3).start();
  await cluster.run(3_000);
  setClocks(cluster, 0);
  await cluster.run(DELAY_MS);
  broker(cluster, 2).kill();
  await cluster.until('the rebuild', () => placement(cluster) === '14', 3 * DELAY_MS);
});

test.each([DAY_MS, -DAY_MS])('target: a broker fails while clocks are off by %i ms: the delay holds', async (offMs) => {
  const cluster = await withOrders('off', [[1, 2]]);
  await cluster.configure({ 'auto.repair.delay.ms': '20000' });
  setClocks(cluster, offMs);
  broker(cluster, 2).kill();
  await cluster.run(5_000);
  setClocks(cluster, 0);
  await cluster.run(5_000);
  const { notes } = await why(cluster);
  expect([placement(cluster), notes]).toMatchObject(['12', [{ kind: 'repair-planned' }]]);
  const ageMs = cluster.client.ports.clock.wallMs() - (notes[0]?.sinceMs ?? 0);
  expect(Math.abs(ageMs - 5_000)).toBeLessThan(6_000);
  await cluster.until('the rebuild', () => placement(cluster) === '14', 20_000);
});
