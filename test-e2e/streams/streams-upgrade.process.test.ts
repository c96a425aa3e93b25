import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import process from 'node:process';
import { present } from '@moldau/base';
import { type Codec, createClient } from '@moldau/client';
import { freePort } from '@moldau/harness';
import { acceptState, describeApplication, int64, string, topic, windowed } from '@moldau/streams';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { required, withPrograms } from '../support/installed.ts';
import { combined, LoneNodes } from '../support/lone-nodes.ts';
import { installOld, LEVEL_18_COMMIT } from '../support/old-version.ts';
import { until } from '../support/until.ts';
import { Running } from '../support/user-program.ts';

const ORDERS = topic('orders', string(), string(), { partitions: 2 });
const TOTALS = topic('totals', windowed(string(), '1m'), int64());
const USERS = [...'abcdefgh'];
const NEW_PROGRAM = path.join(import.meta.dirname, 'upgrade/instance.ts');
const TABLES_PROGRAM = path.join(import.meta.dirname, 'upgrade/tables.ts');

test('streams: old and new instances share an application, and each window is emitted once and whole', async (context) => {
  const old = await installOld(LEVEL_18_COMMIT);
  if (old.missing !== undefined) return context.skip(`commit ${LEVEL_18_COMMIT} cannot be installed: ${old.missing}`);
  // There the same program imports the old packages.
  const oldTests = { folder: path.join(old.folder, 'test-e2e') };
  const copied = required(await withPrograms(oldTests, { 'instance.ts': readFileSync(NEW_PROGRAM, 'utf8') }));
  const oldProgram = path.join(copied, 'instance.ts');
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-streams-upgrade-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  const cluster = await startCluster({ topics: [ORDERS, TOTALS] });
  onTestFinished(() => cluster.close());
  await using client = createClient({ bootstrap: cluster.bootstrap });
  const producer = client.producer();
  const firstMs = (Math.floor(Date.now() / 60_000) - 60) * 60_000;

  const start = (program: string, directory: string): Running => {
    const instance = new Running(process.execPath, [program, cluster.bootstrap.join(), path.join(data, directory)]);
    onTestFinished(() => instance.stop());
    return instance;
  };
  /** Sends an order of each user to each partition for each minute, and waits until they are processed. */
  const order = async (...minutes: number[]): Promise<void> => {
    for (const partition of [0, 1])
      for (const minute of minutes)
        for (const value of USERS) producer.enqueue(ORDERS, { value, partition, timestamp: firstMs + minute * 60_000 });
    await producer.flush();
    await until('the group has no lag', async () => {
      const { partitions } = await client.admin().describeGroup('shop');
      return partitions.length === 4 && partitions.every(({ lag }) => lag === 0n);
    });
  };
  const totals = async (): Promise<string[]> => {
    await using consumer = client.consumer({ assignments: [{ topic: TOTALS, from: 'earliest' }], until: 'end' });
    const lines: string[] = [];
    for await (const { key, value } of consumer) lines.push(`${key?.startMs} ${key?.key} ${value}`);
    return lines.sort();
  };
  const closed = (count: number): Promise<void> =>
    expect
      .poll(totals, { timeout: 30_000 })
      .toEqual(
        Array.from({ length: count }, (_, minute) =>
          USERS.map((user) => `${firstMs + minute * 60_000} ${user} 4`),
        ).flat(),
      );

  // Each window gets its orders in two halves, so an open one passes from version to version.
  const first = start(oldProgram, 'one');
  await first.says(/running 4/);
  await order(0);
  const second = start(NEW_PROGRAM, 'two');
  await until('both have two tasks', () => [first, second].every(({ output }) => output.endsWith('running 2\n')));
  for (const minute of [0, 1, 1, 2]) await order(minute);
  // The grace of this version is a minute, so its tasks still hold the second window.
  await expect
    .poll(totals, { timeout: 30_000 })
    .toEqual(expect.arrayContaining(USERS.map((user) => `${firstMs} ${user} 4`)));

  await first.stop();
  const third = start(NEW_PROGRAM, 'one');
  await third.says(/running 2/);
  await order(2, 3, 3, 4, 4, 5, 6);
  await closed(5);
  expect(await first.ended).toBe(0);
  expect(second.output + third.output).not.toMatch(/state_discarded|state_unreadable|records_dropped/);
});

test('streams: the previous release goes on with the state, offsets and manifest of this one', async (context) => {
  const old = await installOld(LEVEL_18_COMMIT);
  if (old.missing !== undefined) return context.skip(`commit ${LEVEL_18_COMMIT} cannot be installed: ${old.missing}`);
  const oldTests = { folder: path.join(old.folder, 'test-e2e') };
  const copied = required(await withPrograms(oldTests, { 'tables.ts': readFileSync(TABLES_PROGRAM, 'utf8') }));
  const data = mkdtempSync(path.join(tmpdir(), 'moldau-streams-rollback-'));
  onTestFinished(() => rmSync(data, { recursive: true }));
  // A node of the previous release forms a cluster of level 18.
  const nodes = new LoneNodes();
  onTestFinished(() => nodes.close());
  const port = await freePort(2);
  const bootstrap = `127.0.0.1:${port + 1}`;
  const properties = {
    ...combined(port, path.join(nodes.root, 'node')),
    listeners: `GRPC://${bootstrap},CONTROLLER://127.0.0.1:${port}`,
    'group.initial.rebalance.delay.ms': '0',
  };
  await nodes.untilReady('node', nodes.start('node', properties, [], old.folder));
  await using client = createClient({ bootstrap: [bootstrap] });
  const admin = client.admin();
  const topics = ['homes', 'recreated', 'visits', 'names', 'residents', 'visitors'];
  await admin.createTopics(topics.map((name) => ({ name, partitions: 1 })));
  const producer = client.producer({ key: string(), value: string() });
  const lastValues = async <V>(name: string, value: Codec<V>): Promise<Record<string, V | null>> => {
    const assignments = [{ topic: name, from: 'earliest' as const }];
    await using consumer = client.consumer({ assignments, until: 'end', key: string(), value });
    const found: Record<string, V | null> = {};
    for await (const message of consumer) found[String(message.key)] = message.value;
    return found;
  };
  const offsetMetadata = async (): Promise<string> =>
    (await admin.listGroupOffsets('towns')).map(({ metadata }) => metadata).join('\n');
  /** Runs the program until Ann has moved to the city, which needs her last row, its count and her name. */
  const move = async (program: string, city: string, residents: Record<string, bigint>): Promise<string> => {
    await producer.send('homes', { key: 'ann', value: city });
    await producer.send('visits', { key: city, value: 'ann' });
    await producer.send('recreated', { key: 'any', value: city });
    const instance = new Running(process.execPath, [program, bootstrap, data]);
    onTestFinished(() => instance.stop());
    await instance.says(/^running/m);
    await expect.poll(() => lastValues('residents', int64()), { timeout: 30_000 }).toEqual(residents);
    await expect.poll(() => lastValues('visitors', string()), { timeout: 30_000 }).toMatchObject({ [city]: 'Ann' });
    await until('the group has no lag', async () => {
      const { partitions } = await admin.describeGroup('towns');
      return partitions.some((each) => each.topic === 'recreated') && partitions.every(({ lag }) => lag === 0n);
    });
    await instance.stop();
    expect(await instance.ended, instance.output).toBe(0);
    return instance.output;
  };

  await producer.send('names', { key: 'ann', value: 'Ann' });
  await producer.send('homes', { key: 'bob', value: 'Brno' });
  await move(TABLES_PROGRAM, 'Brno', { Brno: 2n });
  await admin.deleteTopics(['recreated']);
  await admin.createTopics([{ name: 'recreated', partitions: 1 }]);
  await admin.alterGroupOffsets('towns', [{ topic: 'recreated', partition: 0, offset: 0n }]);
  await acceptState(client, present(await describeApplication(client, 'towns'), 'the application'));
  await admin.createPartitions([{ name: 'visits', partitions: 2 }]);
  await producer.send('names', { key: 'bob', value: 'Bob' });
  await move(TABLES_PROGRAM, 'Linz', { Brno: 1n, Linz: 1n });

  // The optional fields are there. LevelDB keeps its last writes uncompressed in `.log` files.
  const files = readdirSync(data, { recursive: true, encoding: 'utf8' });
  const writes = files.filter((name) => name.endsWith('.log')).map((name) => readFileSync(path.join(data, name)));
  expect(writes.join()).toContain('"marks":[["');
  expect(files.map((name) => path.basename(name))).toContain('discarded');
  const { manifest } = await lastValues('towns-topology', string());
  for (const field of ['firstPartitionCount', 'topicId', 'recreatedAtMs']) expect(manifest).toContain(`"${field}":`);
  expect(await offsetMetadata()).toContain(' missedDeletionsAtMs=');

  const back = await move(path.join(copied, 'tables.ts'), 'Graz', { Brno: 1n, Linz: 0n, Graz: 1n });
  const forward = await move(TABLES_PROGRAM, 'Wien', { Brno: 1n, Linz: 0n, Graz: 0n, Wien: 1n });
  for (const output of [back, forward]) {
    expect(output).toMatch(/^running, restored 0$/m);
    expect(output).not.toMatch(/state_discarded|state_unreadable|records_dropped|deletions_missed/);
  }
});
