/** A cluster that starts on a copy of another's disks, with embedded clusters on real files. */
import { cpSync, mkdtempSync, readdirSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { type Cluster, startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';

const settings = {
  'remote.log.manager.task.interval.ms': 200,
  'remote.log.storage.sweep.interval.ms': 1000,
  'log.retention.check.interval.ms': 200,
};
const configs = {
  'remote.storage.enable': 'true',
  'local.retention.bytes': '0',
  'segment.bytes': '100000',
  'undelete.retention.ms': '0',
};
const CHECKPOINT_MS = 30_000;
const WAIT = { timeout: 30_000 };

/** Returns the folder of a stopped cluster whose topic has its first records only in the bucket. */
async function original(brokers = 1): Promise<string> {
  const root = mkdtempSync(`${tmpdir()}/moldau-copy-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  const topics = [{ name: 'ledger', partitions: 1, configs }];
  await using cluster = await startCluster({ disk: `${root}/original`, brokers, settings, topics });
  await evict(cluster);
  return `${root}/original`;
}

/** Writes six records, and waits until the disks have given up some. That needs a saved cluster manifest. */
async function evict(cluster: Cluster): Promise<void> {
  const [admin, producer] = [cluster.client().admin(), cluster.client().producer()];
  const first = await producer.send('ledger', { value: Buffer.alloc(50_000) });
  for (let count = 1; count < 6; count++) await producer.send('ledger', { value: Buffer.alloc(50_000) });
  // Only segments are evicted, and the records reach those at the next checkpoint.
  await cluster.clock.advance(CHECKPOINT_MS);
  const localStart = async () => (await admin.describeStorage()).topics[0]?.partitions[0]?.localStartOffset ?? 0n;
  await expect.poll(localStart, WAIT).toBeGreaterThan(first.offset);
}

function copyBeside(disk: string): string {
  cpSync(disk, `${disk}-copy`, { recursive: true, filter: (path) => path !== `${disk}/bucket` });
  symlinkSync(`${disk}/bucket`, `${disk}-copy/bucket`);
  return `${disk}-copy`;
}

/** Waits until the cluster reports that it is a copy, and returns the value that would confirm a move. */
async function claimOf(cluster: Cluster): Promise<string> {
  const admin = cluster.client().admin();
  const claim = async () =>
    (await admin.describeProblems()).flatMap(({ nextStep }) => /claim=(\w+)/.exec(nextStep)?.[1] ?? [])[0];
  await expect.poll(claim, WAIT).toBeDefined();
  return (await claim()) ?? '';
}

async function countOf(cluster: Cluster): Promise<number> {
  const consumer = cluster.client().consumer({ assignments: [{ topic: 'ledger', from: 'earliest' }], until: 'end' });
  let count = 0;
  for await (const _ of consumer) count++;
  return count;
}

test('copied disks: a copy that starts first and deletes a topic leaves the bucket as it is', async () => {
  const disk = await original();
  const files = readdirSync(`${disk}/bucket`, { recursive: true, encoding: 'utf8' });
  {
    await using copy = await startCluster({ disk: copyBeside(disk), settings });
    await copy.client().admin().deleteTopics(['ledger']);
    await claimOf(copy);
    await copy.clock.advance(10_000);
  }
  expect(readdirSync(`${disk}/bucket`, { recursive: true })).toEqual(expect.arrayContaining(files));
  await using cluster = await startCluster({ disk, settings });
  await evict(cluster);
  expect(await countOf(cluster)).toBe(12);
});

test('copied disks: a move is confirmed once, and the confirmation does not count for a later copy', async () => {
  const disk = copyBeside(await original());
  let value: string;
  {
    await using moved = await startCluster({ disk, settings });
    value = await claimOf(moved);
    const change = { type: 'cluster', name: '', setting: 'remote.log.storage.claim', value } as const;
    await moved.client().admin().alterConfigs([change]);
    await evict(moved);
    expect(await countOf(moved)).toBe(12);
  }
  await using copy = await startCluster({ disk: copyBeside(disk), settings });
  expect(await claimOf(copy)).not.toBe(value);
});

test('copied disks: a copy with its own copy of the bucket needs no confirmation', async () => {
  const disk = await original();
  cpSync(disk, `${disk}-copy`, { recursive: true });
  await using copy = await startCluster({ disk: `${disk}-copy`, settings });
  await evict(copy);
  expect(await countOf(copy)).toBe(12);
});

test('copied disks: brokers that move while another stays need no confirmation', async () => {
  const disk = await original(3);
  const folders = readdirSync(disk).filter((name) => name.startsWith('broker'));
  expect(folders).toHaveLength(3);
  for (const moving of [folders.slice(1), folders.slice(0, 1)]) {
    for (const name of moving) {
      cpSync(`${disk}/${name}`, `${disk}/moved`, { recursive: true });
      rmSync(`${disk}/${name}`, { recursive: true });
      renameSync(`${disk}/moved`, `${disk}/${name}`);
    }
    await using cluster = await startCluster({ disk, brokers: 3, settings });
    await evict(cluster);
  }
});
