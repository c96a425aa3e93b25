import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createClient, defineQueue, defineTopic, string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { capitalizeFirstValue } from './differing-replica.ts';
import { jsonOf, runCommand } from './run-command.ts';

const PATIENT = { timeout: 60_000, interval: 100 };
const disk = mkdtempSync(path.join(tmpdir(), 'moldau-tiered-replicas-'));
const settings = {
  'offsets.topic.num.partitions': 1,
  'transaction.state.log.num.partitions': 1,
  'log.cleaner.backoff.ms': 50,
  'log.retention.check.interval.ms': 100,
};
const cluster = await startCluster({ brokers: 3, disk, settings });
afterAll(async () => {
  await cluster.close();
  rmSync(disk, { recursive: true });
});
const admin = cluster.client().admin();
const producer = cluster.client().producer({ key: string(), value: string() });

const moldau = (line: string) =>
  runCommand(['-b', cluster.bootstrap.join(), 'replica', ...line.split(' ')], {}, createClient);

/** Creates a tiered topic with one record, and waits until the bucket has it. */
async function createUploaded(name: string, configs: Record<string, string> = {}): Promise<void> {
  const assignments = [{ partition: 0, brokerIds: [1, 2, 3] }];
  await admin.createTopics([{ name, assignments, configs: { 'remote.storage.enable': 'true', ...configs } }]);
  // A smaller log would have no segment file.
  await producer.send(name, { key: 'k', value: name.padEnd(900_000) });
  await expect.poll(async () => (await storedLater(name))?.uploadedEndOffset, PATIENT).toBe(1n);
}

async function storedLater(name: string) {
  await cluster.clock.advance(30_000);
  return (await admin.describeStorage([name])).topics[0]?.partitions[0];
}

test('replica compare: evicted records are named, and are not called the same', async () => {
  await createUploaded('old', { 'local.retention.ms': '1' });
  const starts = async () => (await storedLater('old'))?.replicas.map((each) => each.localStartOffset);
  await expect.poll(starts, PATIENT).toEqual([1n, 1n, 1n]);
  const evicted = await moldau('compare old');
  expect(evicted).toMatchObject({ code: 0, err: expect.stringContaining('0 same, 0 different, 0 unknown, 1 evicted') });
  expect(evicted.out).toMatch(/old +0 +evicted +- /);
  expect(evicted.out).toContain('old/0: offsets 0 to 0 are only in the bucket');
  expect((await moldau('repair old/0 --from 1 -y')).code).toBe(0);
});

test('replica compare: replicas that agree with each other can differ from the bucket', async () => {
  await createUploaded('whole');
  expect(jsonOf((await moldau('compare whole -o json')).out).items).toMatchObject([
    { result: 'same', bucket: { startOffset: 0, onlyEndOffset: 0, endOffset: 1, differing: [] } },
  ]);
  for (const id of [1, 2, 3]) await capitalizeFirstValue({ cluster, admin, disk }, 'whole', id);
  const { code, out } = await moldau('compare whole');
  expect(code).toBe(3);
  expect(out).toMatch(/whole +0 +different +1,2,3 /);
  expect(out).toMatch(/key "k": a record at offset 0 with checksum \d+ on brokers 1, 2, 3; .* in the bucket\n/);
  expect(await moldau('repair whole/0 --from 1 -y')).toMatchObject({
    code: 3,
    err: expect.stringContaining('does not change the bucket'),
  });

  expect(out).toContain('if the bucket is wrong, upload the topic again');
  for (const configs of [
    'local.retention.ms=-2 local.retention.bytes=-2',
    'remote.storage.enable=false remote.log.delete.on.disable=true',
    'remote.storage.enable=true remote.log.delete.on.disable=false',
  ]) {
    const line = `-b ${cluster.bootstrap.join()} topic config set whole ${configs} -y`;
    expect(await runCommand(line.split(' '), {}, createClient)).toMatchObject({ code: 0 });
  }
  await expect.poll(async () => (await storedLater('whole'))?.uploadedEndOffset, PATIENT).toBe(1n);
  expect(jsonOf((await moldau('compare whole -o json')).out).items).toMatchObject([
    { result: 'same', bucket: { startOffset: 0, endOffset: 1, differing: [] } },
  ]);
});

test('replica compare: a healthy cluster with backups agrees with its bucket, with aborts and a thinned queue', async () => {
  const client = cluster.client();
  await admin.alterConfigs([{ type: 'cluster', name: '', setting: 'backup.enable', value: 'true' }]);
  await admin.createTopics([{ name: 'bank', partitions: 1, configs: { 'segment.ms': '100' } }]);
  const configs = { 'segment.ms': '100', 'retention.ms': '1', 'queue.id.window.ms': '1000' };
  const jobs = defineQueue('jobs', { topic: defineTopic('jobs', { value: string(), partitions: 1, configs }) });
  await client.queue(jobs).send('stays', { delay: '1h' });
  await using _worker = client.worker(jobs, {}, () => undefined);
  const bank = client.producer({ value: string(), transactionalId: 'bank' });
  const abort = new Error('aborted');
  for (let round = 0; round < 12; round++) {
    await client.queue(jobs).send('goes');
    await admin.alterGroupOffsets('auditors', [{ topic: 'bank', partition: 0, offset: BigInt(round) }]);
    await bank
      .transaction(async (transaction) => {
        await transaction.send('bank', { value: `${round}` });
        if (round % 3 === 0) throw abort;
      })
      .catch((error: unknown) => expect(error).toBe(abort));
    await cluster.clock.advance(30_000);
    const said = await moldau('compare bank jobs __consumer_offsets');
    expect(said.code, said.out + said.err).toBe(0);
  }
  for (const topic of ['bank', 'jobs'])
    await expect
      .poll(async () => {
        await cluster.clock.advance(30_000);
        const { result, bucket } = await admin.compareReplicas({ topic, partition: 0 });
        return [result === 'different', (bucket?.endOffset ?? 0n) > 12n];
      }, PATIENT)
      .toEqual([false, true]);
});
