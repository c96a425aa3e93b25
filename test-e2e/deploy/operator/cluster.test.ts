import { startCluster } from '@moldau/testing';
import { afterAll, expect, test, vi } from 'vitest';
import { missingCopies } from '../../../deploy/chart/operator/brokers.mts';
import { Cluster } from '../../../deploy/chart/operator/cluster.mts';
import { missingVotes } from '../../../deploy/chart/operator/voters.mts';
import { DECLARED } from './views.ts';

const nodes = await startCluster({ brokers: 3 });
afterAll(() => nodes.close());
const admin = nodes.client().admin();
const cluster = new Cluster({ connect: () => nodes.client(), command: () => Promise.reject(new Error('no command')) });
const [first = 0, second = 0, third = 0] = (await admin.describeCluster()).brokers.map(({ brokerId }) => brokerId);
await admin.createTopics([{ name: 'orders', assignments: [{ partition: 0, brokerIds: [first, second] }] }]);
const WAIT = { timeout: 10_000 };

test('operator calls: a whole cluster misses nothing, and spares one broker of two, and one that has never joined', async () => {
  const view = await cluster.look();
  expect([missingCopies(view), missingVotes(view, { replicas: 0, declared: DECLARED })]).toEqual([
    undefined,
    undefined,
  ]);
  expect([await cluster.whyNotStop(first), await cluster.whyNotStop(77)]).toEqual([undefined, undefined]);
  expect(await cluster.whyNotStop(second)).toContain('has reserved a stop');
});

test('operator calls: a look has the levels, and outlasts the failure of its old client', async () => {
  const old = nodes.client();
  const connect = vi.fn(() => nodes.client()).mockReturnValueOnce(old);
  const own = new Cluster({ connect, command: () => Promise.reject(new Error('no command')) });
  const level = (await admin.describeFeatures()).levels[0]?.level;
  await expect.poll(async () => (await own.look()).levels, WAIT).toEqual({ inForce: level, supported: level });
  await old.close();
  expect((await own.look()).brokers).toHaveLength(3);
});

test('operator calls: a withdrawal ends the cordon and the moves, but not the cordon of a directory', async () => {
  const target = { type: 'broker', name: String(second) } as const;
  const setting = 'cordoned.log.dirs';
  const expectState = (cordons: string, moveCount: number) =>
    vi.waitFor(async () => {
      expect((await admin.describeConfigs([target]))[0]?.entries.find(({ name }) => name === setting)?.value).toBe(
        cordons,
      );
      expect(await admin.listPartitionReassignments()).toHaveLength(moveCount);
    }, WAIT);
  await admin.alterConfigs([{ ...target, setting, value: '/disk' }]);
  await expectState('/disk', 0);
  await cluster.take({ kind: 'cordon', brokerIds: [second] });
  await nodes.stop(third);
  await admin.alterPartitionReassignments([{ topic: 'orders', partition: 0, replicas: [first, third] }]);
  await expectState('/disk,*', 1);
  await cluster.take({ kind: 'uncordon', brokerIds: [second] });
  await expectState('/disk', 0);
});
