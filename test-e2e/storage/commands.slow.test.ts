/** `moldau storage`, with the bucket that an embedded cluster has by itself. */
import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { type Cluster, startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { envelopeOf, moldau } from '../support/command.ts';
import { until } from '../support/until.ts';

const TIERED = '-c remote.storage.enable=true -c local.retention.ms=1';

const run = (cluster: Cluster, line: string, stdin = '') =>
  moldau(['-b', cluster.bootstrap.join(), ...line.split(' ')], { stdin });
const ask = async (cluster: Cluster, line: string) => envelopeOf(await run(cluster, `${line} -o json`));
const read = async (cluster: Cluster) => (await run(cluster, 'consume orders --until-end')).out;

function untilEvicted(cluster: Cluster, count: number): Promise<void> {
  return until(`${count} records are evicted`, async () => {
    await cluster.clock.advance(30_000);
    const [row] = (await ask(cluster, 'storage status orders')).items;
    return row?.['evictedOffsets'] === count && row['localBytes'] === 0;
  });
}

test('storage: status shows evicted records, adopt keeps them, and reset gives them up', async () => {
  await using cluster = await startCluster({ brokers: 3, topics: ['plain'] });
  expect((await run(cluster, 'storage reset -y')).err).toContain('no topic was ever tiered');
  await run(cluster, `topic create orders --partitions 1 ${TIERED}`);
  await run(cluster, 'produce orders', 'a\nb\n');
  await untilEvicted(cluster, 2);
  expect((await run(cluster, 'storage status')).out).toMatch(
    /^TOPIC.*WAITING +DAMAGED +SHORT\norders +1 +[1-9]\d+ B +0 B +2 +0 +0 +0\n$/,
  );
  expect((await run(cluster, 'storage status --partitions')).out).toMatch(
    /END +DAMAGED +SHORT-ON\norders +0 .*B +0 +2 +2 +2 +0 +-\n$/,
  );
  expect((await ask(cluster, 'storage status plain')).errors).toMatchObject([{ message: 'topic plain is not tiered' }]);
  expect((await ask(cluster, 'storage status nope')).errors).toMatchObject([{ code: 'UNKNOWN_TOPIC_OR_PARTITION' }]);

  const admin = cluster.client().admin();
  const state = async () => ({
    storeId: (await admin.describeStorage()).storeId,
    epoch: Number((await admin.describeTopics(['orders']))[0]?.partitions[0]?.leaderEpoch),
  });
  const before = await state();
  for (const line of ['storage adopt orders', 'storage reset']) {
    expect((await run(cluster, line)).err).toContain('needs a confirmation');
    expect((await run(cluster, `${line} --dry-run`)).code).toBe(0);
  }
  expect(await state()).toEqual(before);

  expect(await ask(cluster, 'storage adopt orders orders/0 plain/0 -y')).toMatchObject({
    items: [{ topic: 'orders', partition: 0 }],
    errors: [{ name: 'plain/0', code: 'INVALID_REQUEST' }],
  });
  expect(await read(cluster)).toBe('a\nb\n');
  expect((await state()).epoch).toBeGreaterThan(before.epoch);

  expect((await run(cluster, 'storage reset -y')).err).toContain(`backup retire ${before.storeId} frees`);
  await expect(admin.resetStorage(before.storeId)).rejects.toMatchObject({ code: 'INVALID_REQUEST' });
  await run(cluster, 'produce orders', 'c\n');
  await untilEvicted(cluster, 1);
  expect(await read(cluster)).toBe('c\n');
});

test('storage: a folder gets a bucket later, and keeps its history when it is moved', async () => {
  const root = mkdtempSync(path.join(tmpdir(), 'moldau-storage-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const [disk, moved] = [path.join(root, 'a #1'), path.join(root, 'b')];
  const tier = `topic config set orders ${TIERED.replaceAll('-c ', '')} -y`;
  {
    await using cluster = await startCluster({
      disk,
      topics: ['orders'],
      settings: { 'remote.log.storage.system.enable': false },
    });
    await run(cluster, 'produce orders', 'a\n');
    expect((await run(cluster, 'storage status')).err).toContain('the brokers have no bucket');
    expect((await ask(cluster, tier)).errors).toMatchObject([{ code: 'INVALID_CONFIG' }]);
  }
  {
    await using cluster = await startCluster({ disk });
    expect((await ask(cluster, tier)).errors).toEqual([]);
    await untilEvicted(cluster, 1);
  }
  renameSync(disk, moved);
  await using cluster = await startCluster({ disk: moved });
  expect(await read(cluster)).toBe('a\n');
});

test('storage: reset elects a follower that has more than its leader, and refuses while that is out of sync', async () => {
  await using cluster = await startCluster({ brokers: 3 });
  const admin = cluster.client().admin();
  await run(cluster, `topic create orders --partitions 1 ${TIERED}`);
  const records = `${'a'.repeat(100_000)}\nb\n`;
  await run(cluster, 'produce orders', records);
  await untilEvicted(cluster, 2);
  const described = async () => (await admin.describeTopics(['orders']))[0]?.partitions[0];
  const [leader = 0, other = 0, fuller = 0] = (await described())?.replicas ?? [];
  const slow = { type: 'broker', setting: 'remote.log.refill.max.bytes.per.second', value: '1' } as const;
  await admin.alterConfigs([leader, other].map((id) => ({ ...slow, name: String(id) })));
  await admin.alterConfigs([{ type: 'topic', name: 'orders', setting: 'local.retention.ms', value: '-2' }]);
  await until('one follower has the records again', async () => {
    const replicas = (await admin.describeStorage()).topics[0]?.partitions[0]?.replicas ?? [];
    return replicas.some(({ localStartOffset }) => localStartOffset === 0n);
  });
  expect((await run(cluster, 'storage reset --dry-run')).err).toContain(`broker ${fuller} has offsets 0 to 1`);
  expect((await described())?.leaderId).toBe(leader);
  const off = 'topic config set orders remote.storage.enable=false remote.log.delete.on.disable=true';
  const refusal = { code: 1, err: expect.stringContaining(`broker ${fuller} has offsets 0 to 1`) };
  expect(await run(cluster, off)).toMatchObject(refusal);
  expect(await moldau(['-b', `kafka://${cluster.kafka[0]}`, ...off.split(' ')])).toMatchObject(refusal);
  expect((await run(cluster, `${off} --force --dry-run`)).code).toBe(0);

  await cluster.kill(fuller);
  await until('it is out of sync', async () => (await described())?.isr.length === 2);
  expect(await run(cluster, 'storage reset -y')).toMatchObject({ code: 1, err: expect.stringContaining('--force') });
  expect((await run(cluster, 'storage reset --force --dry-run')).code).toBe(0);
  await cluster.start(fuller);
  await until('it is in sync', async () => (await described())?.isr.length === 3);
  expect(await run(cluster, 'storage reset -y')).toMatchObject({ code: 0 });
  expect((await described())?.leaderId).toBe(fuller);
  const { replicas = [] } = (await admin.describeStorage()).topics[0]?.partitions[0] ?? {};
  expect(replicas.map(({ localStartOffset }) => localStartOffset)).toEqual([0n, 0n, 0n]);
  expect((await read(cluster)).length).toBe(records.length);
});
