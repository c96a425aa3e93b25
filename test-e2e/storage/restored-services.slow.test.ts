/** Programs with state of their own have seen records after the restore point. New records then get those offsets. */
import { EventEmitter, once } from 'node:events';
import { DatabaseSync } from 'node:sqlite';
import { createClient, string } from '@moldau/client';
import { SourceDriver, startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE, kafkaSource } from '@moldau/connectors';
import { int64, streams, topic } from '@moldau/streams';
import type { Cluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import { stopsAtGap } from '../connectors/gaps.ts';
import { moldau } from '../support/command.ts';
import { NIGHTLY, sampled } from '../support/tier.ts';
import { sharedBucket } from './shared-bucket.ts';

const until = <T>(look: () => T | Promise<T>) => expect.poll(look, { interval: 20, timeout: 30_000 });

async function backedUp() {
  const { root, start } = sharedBucket();
  const old = await start('old');
  onTestFinished(() => old.close());
  const admin = old.client().admin();
  await admin.createTopics(['events', 'counts'].map((name) => ({ name, partitions: 1 })));
  await admin.alterConfigs([{ type: 'cluster', name: '', setting: 'backup.enable', value: 'true' }]);
  const restore = async ({ id }: { readonly id: string }): Promise<Cluster> => {
    await old.close();
    const cluster = await start('new');
    onTestFinished(() => cluster.close());
    expect(await moldau(['-b', cluster.bootstrap.join(), 'backup', 'restore', id, '-y'])).toMatchObject({ code: 0 });
    return cluster;
  };
  return { root, old, admin, restore };
}

/** Sends each letter as a key, and as the field of a value. */
async function say(cluster: Cluster, letters: string): Promise<void> {
  await using producer = cluster.client().producer({ key: string(), value: string() });
  for (const key of letters) await producer.send('events', { key, value: JSON.stringify({ letter: key }) });
}

test('restore: a share group gets the jobs that were unfinished at the point, and all new ones', async () => {
  const { old, admin, restore } = await backedUp();
  const work = async (cluster: Cluster, letters: string, expected: string[], failing = ''): Promise<void> => {
    const seen: string[] = [];
    const options = { group: 'jobs', key: string(), backoff: { firstMs: 1 } };
    await using worker = cluster.client().worker('events', options, ({ key, attempt }) => {
      seen.push(`${key}${attempt}`);
      if (key === failing) throw new Error('the job fails');
    });
    await worker.ready;
    await say(cluster, letters);
    await until(() => seen.toSorted()).toEqual(expected);
  };
  await work(old, 'ab', ['a1', 'b1', 'b2', 'b3', 'b4', 'b5'], 'b');

  const [seen, held] = [[] as unknown[], new EventEmitter()];
  const holder = old.client().worker('events', { group: 'jobs', key: string() }, ({ key }) => {
    seen.push(key);
    return once(held, 'end');
  });
  await say(old, 'c');
  await until(() => seen).toEqual(['c']);
  await work(old, 'd', ['d1']);
  const point = await admin.createBackup();
  held.emit('end');
  await holder.close();
  await work(old, 'lmn', ['l1', 'm1', 'n1']);

  await work(await restore(point), 'xy', [expect.stringMatching(/^c/), 'x1', 'y1']);
});

test.each(sampled(['gRPC', 'Kafka'], 1))(
  'restore: streams over %s discard the counts of lost records',
  async (protocol) => {
    const { root, old, admin, restore } = await backedUp();
    const count = async (cluster: Cluster, folder: string, letters: string, totals: object): Promise<void> => {
      const bootstrap = protocol === 'Kafka' ? cluster.kafka.map((each) => `kafka://${each}`) : cluster.bootstrap;
      await using client = createClient({ bootstrap });
      const builder = streams();
      const counts = topic('counts', string(), int64());
      builder
        .stream(topic('events', string(), string()))
        .groupByKey()
        .count({ store: 'totals' })
        .to(counts);
      await say(cluster, letters);
      const stateDirectory = `${root}/${folder}`;
      await using _app = await builder.run({ applicationId: 'app', client, stateDirectory, commitIntervalMs: 10 });
      await until(async () => {
        const assignments = [{ topic: 'counts', from: 'earliest' }] as const;
        await using consumer = client.consumer({ assignments, until: 'end', key: string(), value: int64() });
        const found: Record<string, number> = {};
        for await (const { key, value } of consumer) found[String(key)] = Number(value);
        return found;
      }).toMatchObject(totals);
    };
    await count(old, 'state', 'aa', { a: 2 });
    const point = await admin.createBackup();
    await count(old, 'state', 'aaa', { a: 5 });
    const cluster = await restore(point);
    // The changelog passes the first instance's checkpoint again.
    await count(cluster, 'other', 'bcdefghij', { a: 2, j: 1 });
    await count(cluster, 'state', 'ab', { a: 3, b: 2 });
  },
);

test('restore: KafkaSource reports the lost records, and copies those that have their offsets', async () => {
  const { old, admin, restore } = await backedUp();
  const config = ({ kafka }: Cluster) => ({ 'source.bootstrap.servers': kafka.join(), 'source.topics': 'events' });
  await say(old, 'ab');
  const point = await admin.createBackup();
  await say(old, 'lmn');
  await using before = new SourceDriver(kafkaSource, config(old));
  await before.read(5, 30_000);
  await before.stop();
  const { offsets } = before;
  const cluster = await restore(point);
  await say(cluster, 'wxyz');

  const gap = 'has lost copied records from offset 2 on';
  await using strict = new SourceDriver(kafkaSource, config(cluster), { offsets });
  const accepted = await stopsAtGap(strict, gap);
  await using source = new SourceDriver(kafkaSource, { ...config(cluster), ...accepted }, { offsets });
  const records = await source.read(4, 30_000);
  expect(records.map(({ key }) => Buffer.from(key as Uint8Array)).join('')).toBe('wxyz');
  expect(source.status.warnings).toEqual([expect.stringContaining(gap)]);
});

// It starts three workers.
test('restore: SqlSink comes back in a new worker, skips no new record, and warns', NIGHTLY, async () => {
  const { root, old, admin, restore } = await backedUp();
  const file = `${root}/copy.db`;
  using database = new DatabaseSync(file, { timeout: 5000 });
  database.exec('CREATE TABLE events (letter TEXT)');
  const letters = () => database.prepare("SELECT group_concat(letter, '') AS text FROM events").get()?.['text'];
  const workerOf = ({ bootstrap }: Cluster) =>
    startWorker({
      client: { bootstrap },
      listen: '127.0.0.1:0',
      logLevel: 'error',
      plugins: [CONNECTORS_ENTRY_FILE],
      directories: [root],
    });
  const body = JSON.stringify({
    'connector.class': 'SqlSink',
    topics: 'events',
    'connection.url': `jdbc:sqlite:${file}`,
    'key.converter': 'StringConverter',
    'value.converter': 'JsonConverter',
    'value.converter.schemas.enable': 'false',
  });
  {
    await using worker = await workerOf(old);
    const headers = { 'content-type': 'application/json' };
    const response = await fetch(`${worker.url}/connectors/copy/config`, { method: 'PUT', headers, body });
    expect(response.status, await response.text()).toBe(201);
    await say(old, 'ab');
    await until(letters).toBe('ab');
  }
  const point = await admin.createBackup();
  {
    await using _worker = await workerOf(old);
    await say(old, 'lmn');
    await until(letters).toBe('ablmn');
  }
  const cluster = await restore(point);
  await say(cluster, 'wxyz');
  await using worker = await workerOf(cluster);
  await until(letters).toBe('ablmnwxyz');
  await until(async () => (await fetch(`${worker.url}/connectors/copy/status`)).text()).toContain(
    'restored from a backup',
  );
});
