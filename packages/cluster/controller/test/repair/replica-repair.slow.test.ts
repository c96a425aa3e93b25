import { present } from '@moldau/base';
import { string } from '@moldau/client';
import { hasReplica, isReassigning } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { GrowingCluster } from '../balance/growing-cluster.ts';

const PARTITIONS = 4;
const RECORDS = 10;
const DELAY_MS = 20_000;

/** Starts these brokers, with a topic of two replicas. Odd ids are in one zone, even ids in another. */
async function filled(seed: string, ids: readonly number[], recordBytes = 10_000): Promise<GrowingCluster> {
  // A small disk can then be nearly full, and still take records.
  const cluster = new GrowingCluster(seed, { log: { freeBytesMin: 1_000_000 } });
  await cluster.join(...ids);
  await cluster.configure({ 'auto.repair.delay.ms': `${DELAY_MS}`, 'min.insync.zones': '1' });
  const { scheduler, admin } = cluster;
  await scheduler.settle(admin.createTopics([{ name: 'prices', partitions: PARTITIONS, replicationFactor: 2 }]));
  const producer = cluster.client.producer({ value: string() });
  const value = 'x'.repeat(recordBytes);
  for (let sent = 0; sent < RECORDS * PARTITIONS; sent++)
    await scheduler.settle(producer.send('prices', { value, partition: sent % PARTITIONS }));
  return cluster;
}

const countOn = ({ partitions }: GrowingCluster, id: number): number =>
  partitions.filter((each) => hasReplica(each, id)).length;
const why = (cluster: GrowingCluster) => cluster.scheduler.settle(cluster.admin.diagnose());
const metric = ({ active }: GrowingCluster, name: string) =>
  [...(active?.node?.metrics.samples() ?? [])].find((each) => each.name === `moldau_controller_repair_${name}`);

function isWhole({ partitions }: GrowingCluster): boolean {
  const isInBothZones = (isr: readonly number[]): boolean => new Set(isr.map((id) => id % 2)).size === 2;
  return partitions.length > 0 && partitions.every((each) => !isReassigning(each) && isInBothZones(each.isr));
}

async function expectAllRecords(cluster: GrowingCluster): Promise<void> {
  await cluster.run(3_000);
  const replicas = [...cluster.brokers.values()].flatMap(({ node }) => node?.inspect().partitions ?? []);
  expect(replicas.map(({ endOffset }) => endOffset)).toEqual(Array(2 * PARTITIONS).fill(RECORDS));
}

test.each(['its disk', 'an empty disk'])(
  'repair: a broker is replaced within the rate while controllers keep failing, and returns with %s',
  async (disk) => {
    const cluster = await filled(disk, [1, 2, 3, 4]);
    await cluster.configure({ 'auto.repair.rate': '10000' });
    const gone = present(cluster.brokers.get(4), 'broker 4');
    gone.kill();
    await cluster.run(3_000);
    expect((await why(cluster)).notes).toMatchObject([{ kind: 'repair-planned', nodeIds: [4], partitionCount: 2 }]);
    let terms = 0;
    for (; !isWhole(cluster) && terms < 12; terms++) {
      const { active } = cluster;
      active?.kill();
      active?.start();
      await cluster.run(6_000);
    }
    // The delay, and 20 s for two partitions.
    expect(terms).toSatisfy((count: number) => count >= 6 && count <= 8);
    await expectAllRecords(cluster);
    expect(await why(cluster)).toMatchObject({ problems: [], notes: [{ kind: 'broker-replaced' }] });
    if (disk === 'an empty disk') gone.replaceDisk();
    gone.start();
    await cluster.until('replicas on broker 4', () => isWhole(cluster) && countOn(cluster, 4) === 2);
    await expectAllRecords(cluster);
    expect(await why(cluster)).toMatchObject({ problems: [], notes: [] });
  },
);

test('repair: a replaced broker that loses power soon after its return reports no stray replica', async () => {
  for (const seed of ['a', 'b', 'c']) {
    const cluster = await filled(seed, [1, 2, 3, 4]);
    await cluster.configure({ 'auto.repair.delay.ms': '1000' });
    const gone = present(cluster.brokers.get(4), 'broker 4');
    gone.kill();
    await cluster.until('the rebuild', () => isWhole(cluster) && countOn(cluster, 4) === 0);
    gone.start();
    await cluster.run(500);
    gone.losePower();
    gone.start();
    await cluster.until('replicas on broker 4', () => isWhole(cluster) && countOn(cluster, 4) === 2);
    expect((await cluster.scheduler.settle(cluster.admin.describeStrays(4))).strays).toEqual([]);
  }
});

test('repair: partitions spread into a new zone after a pause, and wait while that zone is away', async () => {
  const cluster = await filled('zones', [1, 3]);
  await cluster.configure({
    'auto.repair.paused.until.ms': `${Math.round(cluster.client.ports.clock.wallMs()) + 40_000}`,
  });
  await cluster.join(2, 4);
  await cluster.run(30_000);
  expect(await why(cluster)).toMatchObject({
    problems: [{ kind: 'repair-paused' }],
    notes: [{ kind: 'repair-planned' }],
  });
  expect([countOn(cluster, 1), metric(cluster, 'paused')]).toMatchObject([4, { value: 1 }]);
  await cluster.until('both zones', () => isWhole(cluster), 20_000);
  await expectAllRecords(cluster);
  for (const id of [2, 4]) cluster.brokers.get(id)?.kill();
  await cluster.run(DELAY_MS + 5_000);
  expect([1, 2, 3, 4].map((id) => countOn(cluster, id))).toEqual([2, 2, 2, 2]);
  const held = { kind: 'repair-held', cause: 'all brokers of a zone are away' };
  expect((await why(cluster)).problems).toContainEqual(expect.objectContaining(held));
  expect(metric(cluster, 'held')).toMatchObject({ value: 2 });
  const { events } = await cluster.scheduler.settle(cluster.admin.describeEvents({ kinds: ['repair-held'] }));
  expect(events).toMatchObject([held, held, { cause: 'it was paused for maintenance' }]);
});

test('repair: a disk that fills is relieved within its zone, and then nothing moves', async () => {
  const cluster = await filled('disks', [1, 2], 500_000);
  await cluster.join(3);
  await cluster.run(70_000);
  const { disk } = present(cluster.brokers.get(1), 'broker 1');
  disk.capacityBytes = 2 ** 40;
  disk.capacityBytes = Math.ceil((disk.capacityBytes - disk.space().freeBytes) / 0.86);
  await cluster.until('room', () => disk.space().freeBytes > 0.2 * disk.capacityBytes);
  await cluster.run(90_000);
  expect([1, 2, 3].map((id) => countOn(cluster, id))).toEqual([3, 4, 1]);
  await expectAllRecords(cluster);
});
