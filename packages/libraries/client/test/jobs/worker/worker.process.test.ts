import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pinoLogger } from '@moldau/host';
import { LocalCluster } from '@moldau/local-cluster';
import { startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createClient, type Job, json, string } from '../../../src/index.ts';

// Workers and a cluster of real processes.

interface Mail {
  readonly to: string;
}

const logger = pinoLogger({ level: 'silent' });
const directory = mkdtempSync(path.join(tmpdir(), 'moldau-worker-'));
let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.start({ data: directory, brokers: 2, controllers: 1, port: 0, restart: false });
  await cluster.untilReady();
}, 120_000);

afterAll(async () => {
  await cluster.killAll();
  rmSync(directory, { recursive: true, force: true });
});

test('workers: share jobs, try failed ones again, and wait for delayed ones', async () => {
  await using client = createClient({ bootstrap: cluster.bootstrap, logger });
  const admin = client.admin();
  await admin.createTopics([{ name: 'mails', partitions: 3 }]);
  const setting = 'share.auto.offset.reset';
  await admin.alterConfigs([{ type: 'group', name: 'mailers', setting, value: 'earliest' }]);
  await using producer = client.producer({ key: string(), value: json<Mail>() });
  const names = Array.from({ length: 300 }, (_, index) => `u${index}`);
  await Promise.all(names.map((to) => producer.send('mails', { key: to, value: { to } })));
  const sentMs = Date.now();
  await producer.send('mails', { value: { to: 'later' }, headers: { 'deliver-at': String(sentMs + 3_000) } });

  const done: string[] = [];
  let laterMs = 0;
  const handle = async ({ value, attempt }: Job<string, Mail>): Promise<void> => {
    const { to } = value ?? { to: '' };
    if (to === 'u7' && attempt < 3) throw new Error('no connection');
    if (to === 'later') laterMs = Date.now() - sentMs;
    await new Promise((resolve) => setTimeout(resolve, 5));
    done.push(to);
  };
  const codecs = { key: string(), value: json<Mail>() };
  const backoff = { firstMs: 100 };
  const workers = [1, 10].map((concurrency) =>
    client.worker('mails', { group: 'mailers', concurrency, backoff, ...codecs }, handle),
  );
  await expect.poll(() => done.length, { timeout: 60_000 }).toBe(301);
  await Promise.all(workers.map((worker) => worker.close()));
  expect([...done].sort()).toEqual([...names, 'later'].sort());
  expect(laterMs).toBeGreaterThanOrEqual(3_000);
  expect(laterMs).toBeLessThan(10_000);
}, 120_000);

test('workers: read past the gaps that compaction has left between batches', async () => {
  const configs = { 'cleanup.policy': 'compact', 'segment.bytes': '1048576', 'min.cleanable.dirty.ratio': '0' };
  const topics = [{ name: 'states', partitions: 1, configs }];
  await using embedded = await startCluster({ topics, settings: { 'log.cleaner.backoff.ms': 50 } });
  const client = embedded.client();
  const admin = client.admin();
  await admin.alterConfigs([{ type: 'group', name: 'g', setting: 'share.auto.offset.reset', value: 'earliest' }]);
  const producer = client.producer({ key: string() });
  // Each batch fills a segment, and more than half of a read.
  for (const key of 'aabbcd') await producer.send('states', { key, value: new Uint8Array(600_000) });
  // The restart moves the records to the segments.
  await embedded.stop(1);
  await embedded.start(1);
  // A compaction between two sends removes only the first record, so wait for both gaps.
  const kept = async (): Promise<bigint[]> => {
    await using consumer = client.consumer({ assignments: [{ topic: 'states', from: 'earliest' }] });
    const found: bigint[] = [];
    for await (const { offset } of consumer) {
      found.push(offset);
      if (offset === 5n) break;
    }
    return found;
  };
  await expect.poll(kept, { timeout: 20_000 }).toEqual([1n, 3n, 4n, 5n]);
  await client.admin().alterConfigs([{ type: 'topic', name: 'states', setting: 'cleanup.policy', value: 'delete' }]);
  const offsets: bigint[] = [];
  await using _ = client.worker('states', { group: 'g' }, ({ offset }) => offsets.push(offset));
  await expect.poll(() => offsets, { timeout: 20_000 }).toEqual([1n, 3n, 4n, 5n]);
});
