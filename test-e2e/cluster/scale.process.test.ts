import { randomBytes } from 'node:crypto';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { CommandProcess } from '../support/command.ts';
import { LoneNodes } from '../support/lone-nodes.ts';
import { TestCluster, valuesOf } from '../support/test-cluster.ts';
import { START_TIMEOUT_MS, until } from '../support/until.ts';

/* A third broker joins, gets its share, loses its only disk, and is removed. */

const nodes = new LoneNodes();
const logDirectory = path.join(nodes.root, 'disk');
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ brokers: 2 });
}, START_TIMEOUT_MS);
afterAll(async () => {
  await nodes.close();
  await cluster.close();
});

async function startThird(): Promise<CommandProcess> {
  const voters = cluster.local.plan.filter(({ role }) => role === 'controller');
  const third = nodes.start('third', {
    'process.roles': 'broker',
    'node.id': '3',
    'controller.quorum.voters': voters.map(({ id, grpcPort }) => `${id}@127.0.0.1:${grpcPort}`).join(),
    listeners: 'GRPC://127.0.0.1:0',
    'log.dirs': logDirectory,
  });
  await nodes.untilReady('third', third);
  return third;
}

/** For brokers 1 to 3, the replicas that are in sync and the leaders. */
async function shares(): Promise<string> {
  const [{ partitions = [] } = {}] = await cluster.client.admin().describeTopics(['prices']);
  const of = (id: number): string =>
    `${partitions.filter(({ isr }) => isr.includes(id)).length}/${partitions.filter(({ leaderId }) => leaderId === id).length}`;
  return [1, 2, 3].map(of).join(' ');
}

test('scale: a broker joins, gets its share, has its only disk replaced, and is removed, without loss of records', async () => {
  await cluster.client.admin().createTopics([{ name: 'prices', partitions: 6, replicationFactor: 2 }]);
  const lines = valuesOf('x'.repeat(200), 500);
  for (const partition of '012345') await cluster.run(['produce', 'prices', '-p', partition], lines.join('\n'));
  let third = await startThird();
  await cluster.untilMetadataApplied();

  const balanced = await cluster.ask(['cluster', 'balance', '--rate', '200KiB', '-y']);
  expect(balanced).toMatchObject({ code: 0, errors: [] });
  expect(balanced.items[0]?.['bytes']).toBeGreaterThan(100_000);
  await until('even brokers', async () => (await shares()) === '4/2 4/2 4/2');
  const rate = async (): Promise<unknown> =>
    (await cluster.ask(['cluster', 'config', 'get', 'reassignment.throttled.rate'])).items[0]?.['source'];
  await until('the throttle is removed', async () => (await rate()) === 'default');

  const config = path.join(nodes.root, 'third', 'node.properties');
  const replace = ['broker', 'replace-directory', '3', logDirectory, '--stopped', '--config', config, '-y'];
  expect((await cluster.run(replace)).err).toContain('broker 3 is running');
  await third.kill();
  await until('broker 3 is out of sync', async () => (await shares()).endsWith(' 0/0'));
  rmSync(logDirectory, { recursive: true });
  expect((await cluster.run(replace)).code).toBe(0);
  third = await startThird();
  await until('broker 3 is in sync', async () => / 4\/\d$/.test(await shares()));

  const removal = nodes.run(['-b', cluster.local.bootstrap.join(), 'broker', 'remove', '3', '-y']);
  await until('broker 3 is empty', () => removal.err.includes('stop it now'));
  expect((await cluster.ask(['broker', 'list'])).items.at(-1)).toMatchObject({ brokerId: 3, cordoned: true });
  third.child.kill('SIGTERM');
  expect(await removal.ended).toBe(0);
  await until('two brokers are left', async () => (await cluster.ask(['broker', 'list'])).items.length === 2);
  const { out } = await cluster.run(['consume', 'prices', '--until-end']);
  expect(out.trimEnd().split('\n').sort()).toEqual(lines.flatMap((line) => Array.from({ length: 6 }, () => line)));
});

test('scale: a balance parts two busy partitions, although the numbers of replicas are even', async () => {
  const admin = cluster.client.admin();
  await admin.createTopics([{ name: 'busy', partitions: 4, replicationFactor: 1 }]);
  await cluster.untilMetadataApplied();
  const leaders = async (): Promise<number[]> =>
    (await admin.describeTopics(['busy'])).flatMap(({ partitions }) => partitions.map(({ leaderId }) => leaderId));
  const busy = (await leaders()).flatMap((id, partition) => (id === 1 ? [partition] : []));
  expect(busy).toHaveLength(2);
  await using producer = cluster.client.producer();
  const send = () =>
    Promise.all(busy.map((partition) => producer.send('busy', { partition, value: randomBytes(200_000) })));
  await send();
  const balanced = cluster.run(['cluster', 'balance', '--measure', '2s', '-y']);
  // The pause sets the rate of the traffic.
  while ((await Promise.race([balanced, delay(100)])) === undefined) await send();
  expect(await balanced).toMatchObject({
    code: 0,
    err: expect.stringMatching(/broker 2: .*\n.* 0 B -> [\d.]+ [KM]iB\/s in/),
  });
  await cluster.untilMetadataApplied();
  expect((await leaders()).filter((_, partition) => busy.includes(partition)).sort()).toEqual([1, 2]);
});
