import { string } from '@moldau/client';
import { clusterConfigValue, isActive, isReassigning } from '@moldau/metadata';
import { REASSIGNMENT_RATE } from '@moldau/settings';
import { expect, test } from 'vitest';
import { GrowingCluster } from './growing-cluster.ts';

const PARTITIONS = 8;
const RECORDS = 20;
const RECORD_BYTES = 10_000;
const PARTITION_BYTES = RECORDS * RECORD_BYTES;
const RATE = 10_000;
const UNLIMITED = '9223372036854775807';

/** Brokers 1 and 2, each with a replica of all partitions. */
async function filled(seed: string): Promise<GrowingCluster> {
  const cluster = new GrowingCluster(seed);
  await cluster.join(1, 2);
  const { scheduler } = cluster;
  await scheduler.settle(
    cluster.admin.createTopics([{ name: 'prices', partitions: PARTITIONS, replicationFactor: 2 }]),
  );
  const producer = cluster.client.producer({ value: string() });
  const value = 'x'.repeat(RECORD_BYTES);
  for (let record = 0; record < RECORDS; record++)
    await scheduler.settle(
      Promise.all(cluster.partitions.map(({ partition }) => producer.send('prices', { value, partition }))),
    );
  return cluster;
}

const moving = (cluster: GrowingCluster): number => cluster.partitions.filter(isReassigning).length;
const rateOf = (cluster: GrowingCluster): string => clusterConfigValue(cluster.image, REASSIGNMENT_RATE);

function held(cluster: GrowingCluster): string {
  const ids = cluster.partitions.flatMap(({ replicas }) => replicas.map(({ brokerId }) => brokerId));
  return [...cluster.brokers.keys()].map((id) => ids.filter((each) => each === id).length).join();
}

function led(cluster: GrowingCluster): string {
  return [...cluster.brokers.keys()]
    .map((id) => cluster.partitions.filter(({ leader }) => leader === id).length)
    .join();
}

test('balance: brokers that join get replicas and leaders, a few at a time, within the rate and over a change of controller', async () => {
  const cluster = await filled('join');
  await cluster.join(3, 4);
  await cluster.run(15_000);
  expect(held(cluster)).toBe('8,8,0,0');
  await cluster.configure({
    'auto.replica.rebalance.enable': 'true',
    'auto.replica.rebalance.rate': `${RATE}`,
    'auto.replica.rebalance.max.partitions': '4',
    'leader.imbalance.check.interval.seconds': '1',
  });
  await cluster.until('the first moves', () => moving(cluster) > 0);
  cluster.active?.kill();
  let movingMax = 0;
  const tookMs = await cluster.until(
    'even replicas',
    () => {
      movingMax = Math.max(movingMax, moving(cluster));
      return held(cluster) === '4,4,4,4';
    },
    300_000,
  );
  expect(movingMax).toBe(4);
  // Each new broker fetches four partitions. A fifth is left for the first batch and the idle second of each.
  expect(tookMs).toBeGreaterThan(((0.8 * 4 * PARTITION_BYTES) / RATE) * 1000);
  await cluster.until('even leaders', () => led(cluster) === '2,2,2,2');
  await cluster.until('no throttle', () => rateOf(cluster) === UNLIMITED, 20_000);
  for (const { isr } of cluster.partitions) expect(isr.map((id) => id % 2).sort()).toEqual([0, 1]);
  const ends = [...cluster.brokers.values()].flatMap(({ node }) => node?.inspect().partitions ?? []);
  expect(ends.map(({ endOffset }) => endOffset)).toEqual(Array.from({ length: 2 * PARTITIONS }, () => RECORDS));
  const { offset } = cluster.image;
  await cluster.run(15_000);
  expect(cluster.image.offset).toBe(offset);
});

test('balance: nothing moves while a broker is down, and nothing onto a cordoned one', async () => {
  const cluster = await filled('down');
  await cluster.join(3, 4);
  await cluster.scheduler.settle(
    cluster.admin.alterConfigs([{ type: 'broker', name: '4', setting: 'cordoned.log.dirs', value: '*' }]),
  );
  cluster.brokers.get(2)?.kill();
  await cluster.until('a fenced broker', () => !isActive(cluster.image.brokers.get(2)));
  await cluster.configure({ 'auto.replica.rebalance.enable': 'true' });
  await cluster.run(15_000);
  expect(held(cluster)).toBe('8,8,0,0');
  const paused = [...(cluster.active?.node?.metrics.samples() ?? [])].find(({ name }) =>
    name.endsWith('rebalance_paused'),
  );
  expect(paused).toMatchObject({ value: 1 });
  cluster.brokers.get(2)?.start();
  await cluster.until('even replicas', () => held(cluster) === '4,8,4,0');
});

test('balance: the throttle of a client that is gone holds its moves, and is removed after them', async () => {
  const cluster = await filled('throttle');
  await cluster.join(3);
  await cluster.configure({ [REASSIGNMENT_RATE]: `${RATE}` });
  await cluster.run(6_000);
  const moves = [0, 1].map((partition) => ({ topic: 'prices', partition, replicas: [3, 2] }));
  await cluster.scheduler.settle(cluster.admin.alterPartitionReassignments(moves));
  const tookMs = await cluster.until('the end of the moves', () => moving(cluster) === 0);
  expect(tookMs / (((2 * PARTITION_BYTES) / RATE) * 1000)).toSatisfy((share: number) => share > 0.8 && share < 1.2);
  expect(rateOf(cluster)).toBe(`${RATE}`);
  await cluster.until('no throttle', () => rateOf(cluster) === UNLIMITED, 20_000);
});

test('balance: leadership returns at the configured interval, unless that is turned off', async () => {
  const cluster = await filled('leaders');
  await cluster.configure({ 'auto.leader.rebalance.enable': 'false', 'leader.imbalance.check.interval.seconds': '2' });
  cluster.brokers.get(2)?.kill();
  await cluster.until('one leader', () => led(cluster) === '8,0');
  cluster.brokers.get(2)?.start();
  await cluster.until('replicas in sync', () => cluster.partitions.every(({ isr }) => isr.length === 2));
  await cluster.run(5_000);
  expect(led(cluster)).toBe('8,0');
  await cluster.configure({ 'auto.leader.rebalance.enable': 'true' });
  await cluster.until('preferred leaders', () => led(cluster) === '4,4', 2_500);
});
