/** What a queue keeps and refuses, as its users see it. */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { defineQueue, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';

const PATIENCE = { interval: 50, timeout: 20_000 };
const DAY_MS = 86_400_000;
const value = string();
const text = (bytes: number): string => randomBytes(bytes / 2).toString('hex');

/** Starts a cluster with default configs on a real disk. */
async function onDisk() {
  const disk = mkdtempSync(path.join(tmpdir(), 'moldau-queue-'));
  onTestFinished(() => rmSync(disk, { recursive: true }));
  const cluster = await startCluster({ disk });
  onTestFinished(() => cluster.close());
  const segmentBytes = (): number =>
    readdirSync(disk, { recursive: true, encoding: 'utf8' })
      .filter((name) => /\d{20}\.log/.test(name))
      .reduce((sum, name) => sum + (statSync(path.join(disk, name), { throwIfNoEntry: false })?.size ?? 0), 0);
  const bytesLater = async (): Promise<number> => {
    await cluster.clock.advance(60_000);
    return segmentBytes();
  };
  return { cluster, client: cluster.client(), bytesLater };
}

test('queues: a full queue refuses jobs, and takes them again in order when it is drained', async () => {
  await using cluster = await startCluster({ brokers: 3 });
  const client = cluster.client();
  const declared = defineQueue('small', { value, orderBy: 'key', maxBytes: 100_000 });
  const queue = client.queue(declared);
  const send = (id: string) => queue.send(text(10_000), { id, key: 'k' });
  const ids = Array.from({ length: 300 }, (_, index) => `job-${index}`);
  const results = await Promise.allSettled(ids.map(send));
  const accepted = results.findIndex(({ status }) => status === 'rejected');
  expect(accepted).toBeGreaterThanOrEqual(10);
  for (const result of results.slice(accepted))
    expect(result).toMatchObject({
      reason: { code: 'QUEUE_FULL', message: expect.stringContaining('queue small takes no new jobs') },
    });
  const ran: string[] = [];
  client.worker(declared, { concurrency: 4 }, ({ id }) => ran.push(id));
  await expect.poll(() => queue.counts(), PATIENCE).toMatchObject({ waiting: 0, running: 0 });
  for (const sent of await Promise.all(ids.slice(accepted, accepted + 5).map(send))) expect(sent.duplicate).toBe(false);
  await expect.poll(() => ran, PATIENCE).toEqual(ids.slice(0, accepted + 5));
});

test('queues: a job that waits 30 days does not keep the finished ones on the disk', async () => {
  const { cluster, client, bytesLater } = await onDisk();
  const declared = defineQueue('trials', { value });
  const queue = client.queue(declared);
  const ran: string[] = [];
  client.worker(declared, { concurrency: 10 }, ({ id }) => ran.push(id));
  await queue.send('v', { id: 'late', delay: '30d' });
  await Promise.all(Array.from({ length: 200 }, () => queue.send(text(50_000))));
  await expect.poll(() => queue.counts(), PATIENCE).toMatchObject({ waiting: 0, running: 0, delayed: 1 });
  await expect.poll(bytesLater, PATIENCE).toBeGreaterThan(5_000_000);
  await cluster.clock.advance(8 * DAY_MS);
  // The last segment is not rewritten, and the next job closes it.
  await queue.send('v', { id: 'next' });
  await expect.poll(bytesLater, PATIENCE).toBeLessThan(200_000);
  await cluster.kill(1);
  await cluster.start(1);
  expect(await queue.jobs()).toMatchObject({ jobs: [{ id: 'late', state: 'delayed' }] });
  await cluster.clock.advance(22 * DAY_MS);
  await expect.poll(() => ran.slice(200), PATIENCE).toEqual(['next', 'late']);
});

test('queues: deleting the group gives its jobs up, and frees the disk', async () => {
  const { cluster, client, bytesLater } = await onDisk();
  const queue = client.queue(defineQueue('unwanted', { value }));
  await Promise.all(Array.from({ length: 200 }, () => queue.send(text(50_000))));
  await queue.cancel('@0:7');
  await cluster.clock.advance(8 * DAY_MS);
  expect(await bytesLater()).toBeGreaterThan(5_000_000);
  await client.admin().deleteGroup('unwanted');
  await expect.poll(bytesLater, PATIENCE).toBeLessThan(200_000);
  await expect(queue.send('v')).rejects.toMatchObject({ code: 'GROUP_ID_NOT_FOUND' });
  expect(await client.admin().describeQueues('all')).toEqual([]);
});
