import { cpSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { runCommand } from './run-command.ts';

const PATIENT = { timeout: 30_000, interval: 200 };

test('strays: replicas that older metadata lacks are reported, read out, taken back or discarded', async () => {
  const root = mkdtempSync(path.join(tmpdir(), 'moldau-strays-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const disk = path.join(root, 'live');
  await using cluster = await startCluster({ brokers: 1, disk });
  const moldau = (...words: string[]) => runCommand(['-b', cluster.bootstrap.join(), ...words], {}, createClient);
  const controllerId = (await cluster.client().admin().describeQuorum()).leaderId;
  const copyMetadata = (from: string, to: string): void => {
    for (const name of globSync(['controller-*', 'broker-1/metadata'], { cwd: path.join(root, from) })) {
      rmSync(path.join(root, to, name), { recursive: true, force: true });
      cpSync(path.join(root, from, name), path.join(root, to, name), { recursive: true });
    }
  };
  const restart = async ({ saveAs, use }: { saveAs: string; use: string }): Promise<void> => {
    for (const id of [1, controllerId]) await cluster.stop(id);
    copyMetadata('live', saveAs);
    copyMetadata(use, 'live');
    for (const id of [controllerId, 1]) await cluster.start(id);
  };

  await restart({ saveAs: 'old', use: 'old' });
  const writer = cluster.client();
  await writer.admin().createTopics([{ name: 'ledger', partitions: 2 }]);
  for (const partition of [0, 1])
    await writer.producer({ value: string() }).send('ledger', { partition, value: `entry${partition}` });
  await writer.close();
  await restart({ saveAs: 'new', use: 'old' });

  expect((await moldau('why')).out).toContain('broker 1 has set 2 replicas aside');
  expect(await moldau('cluster', 'health')).toMatchObject({
    code: 3,
    out: expect.stringContaining('2 replicas aside'),
  });
  const { strays } = await cluster.client().admin().describeStrays(1);
  const unwanted = strays.find(({ partition }) => partition === 1)?.path ?? '';
  await expect
    .poll(async () => (await moldau('debug', 'dump-log', unwanted, '--records')).out, PATIENT)
    .toContain('entry1');
  const ofOldVersion = path.join(disk, 'broker-1', 'log', 'stray', `${path.basename(unwanted)}.1`);
  cpSync(unwanted, ofOldVersion, { recursive: true });
  await expect(cluster.client().admin().discardStrays(1, [unwanted, disk])).rejects.toThrow('no stray replica');
  expect((await moldau('replica', 'discard', '1', '--all', '--dry-run')).code).toBe(0);
  expect((await moldau('replica', 'discard', '1', unwanted, '-y')).err).toContain('has deleted 1 stray replica');

  await restart({ saveAs: 'old', use: 'new' });
  const values: (string | null)[] = [];
  for await (const { value } of cluster
    .client()
    .consumer({ assignments: [{ topic: 'ledger', from: 'earliest' }], until: 'end', value: string() }))
    values.push(value);
  expect(values).toEqual(['entry0']);
  expect((await moldau('replica', 'strays', '1')).out).toContain(path.basename(ofOldVersion));
  expect(await moldau('replica', 'strays')).toMatchObject({ code: 0, out: expect.stringMatching(/^BROKER .*\n +1 /) });
  expect((await moldau('cluster', 'health')).code).toBe(0);
  expect((await moldau('replica', 'discard', '1', '--all', '-y')).err).toContain('has deleted 1 stray replica');
  expect((await moldau('why')).out).not.toContain('aside');
});
