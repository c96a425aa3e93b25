import { string } from '@moldau/client';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { TestCluster, valuesOf } from '../support/test-cluster.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

const ROUNDS_MAX = 20_000;

let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ brokers: 4 });
}, START_TIMEOUT_MS);
afterAll(() => cluster.close());

async function replicasOn(brokerId: number): Promise<number> {
  const [described] = await cluster.client.admin().describeTopics(['prices']);
  return described?.partitions.filter(({ isr }) => isr.includes(brokerId)).length ?? 0;
}

test('self-repair: one of four brokers is gone under load, and health returns without a command', async () => {
  // The disk of the machine that runs the test may be fuller than the default allows.
  await cluster.run(['cluster', 'config', 'set', 'auto.repair.delay.ms=5000', 'auto.repair.disk.max.percent=100']);
  await cluster.run(['topic', 'create', 'prices', '-p', '8', '-r', '3']);
  await using producer = cluster.client.producer({ value: string() });
  const sent: string[] = [];
  let isLoaded = true;
  const load = async (): Promise<void> => {
    for (let round = 0; isLoaded && round < ROUNDS_MAX; round++) {
      const values = valuesOf(`round-${round}`, 8);
      await Promise.all(values.map((value, partition) => producer.send('prices', { value, partition })));
      sent.push(...values);
    }
  };
  const fail = async (): Promise<void> => {
    await until('records are acknowledged', async () => sent.length >= 400);
    // A group creates the internal topic of offsets.
    expect((await cluster.run(['consume', 'prices', '--group', 'readers', '-n', '1'])).code).toBe(0);
    expect(await replicasOn(4)).toBe(6);
    await cluster.local.kill('4');
    await until('broker 4 is fenced', async () => (await replicasOn(4)) === 0);
    await until('the cluster is healthy', async () => (await cluster.run(['cluster', 'health'])).code === 0);
  };
  await Promise.all([
    load(),
    fail().finally(() => {
      isLoaded = false;
    }),
  ]);
  expect(await Promise.all([1, 2, 3].map(replicasOn))).toEqual([8, 8, 8]);
  const { out } = await cluster.run(['consume', 'prices', '--until-end']);
  expect(out.trimEnd().split('\n').sort()).toEqual(sent.sort());
  const told = (await cluster.run(['why', '--kind', 'reassignment-started'])).out;
  expect(told).toContain('Note: broker 4 is down, and all replicas are on other brokers');
  expect(told).toContain('the controller began to rebuild replicas of broker 4');
}, 180_000);

test('self-repair: a pause shows in why until it is ended', async () => {
  const isPaused = async (): Promise<boolean> => (await cluster.run(['why'])).out.includes('cluster repair resume');
  expect((await cluster.run(['cluster', 'repair', 'pause', '8d'])).err).toContain('at most 7 days');
  expect((await cluster.run(['cluster', 'repair', 'pause'])).code).toBe(0);
  await until('the pause shows', isPaused);
  expect((await cluster.run(['cluster', 'repair', 'resume'])).code).toBe(0);
  await until('the pause has ended', async () => !(await isPaused()));
});
