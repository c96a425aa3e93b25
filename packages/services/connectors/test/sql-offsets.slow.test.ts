import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { json } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { CONNECTORS_ENTRY_FILE } from '../src/index.ts';

const WAIT = { timeout: 50_000 };
const GROUP = 'connect-out';
const AT = { topic: 'payments', partition: 0 };
const folder = mkdtempSync(path.join(tmpdir(), 'moldau-offsets-'));
const cluster = await startCluster({ topics: [{ name: 'payments', partitions: 1 }] });
const worker = await startWorker({
  client: { bootstrap: cluster.bootstrap, logger: pinoLogger({ write: () => undefined }) },
  plugins: [CONNECTORS_ENTRY_FILE],
  listen: '127.0.0.1:0',
  directories: [folder],
});
afterAll(async () => {
  await worker.close();
  await cluster.close();
  rmSync(folder, { recursive: true });
});

async function call(method: string, tail: string, body?: object): Promise<string> {
  const request = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const response = await fetch(`${worker.url}/connectors/out/${tail}`, request);
  const text = await response.text();
  expect(response.ok, text).toBe(true);
  return text;
}

test('SqlSink: inserts each record once, and again only if an operator moves its offsets', {
  timeout: 300_000,
}, async () => {
  using database = new DatabaseSync(path.join(folder, 'shop'), { timeout: WAIT.timeout });
  database.exec('CREATE TABLE payments (id integer CHECK (id > 0))');
  const admin = cluster.client().admin();
  await using producer = cluster.client().producer({ value: json() });
  const send = (...ids: number[]) => Promise.all(ids.map((id) => producer.send('payments', { value: { id } })));
  /** Waits for the rows since the last call. */
  const expectRows = async (...ids: number[]): Promise<void> => {
    await expect
      .poll(
        () =>
          database
            .prepare('SELECT id FROM payments')
            .all()
            .map(({ id }) => id),
        WAIT,
      )
      .toEqual(ids);
    database.exec('DELETE FROM payments');
  };
  const whileStopped = async (change: () => Promise<unknown>): Promise<void> => {
    await call('PUT', 'stop');
    await expect.poll(async () => (await admin.describeGroup(GROUP)).members, WAIT).toEqual([]);
    await change();
    await call('PUT', 'resume');
  };
  const moveTo = (offset: number) =>
    call('PATCH', 'offsets', {
      offsets: [{ partition: { kafka_topic: 'payments', kafka_partition: 0 }, offset: { kafka_offset: offset } }],
    });

  // A sink that has stored no offsets continues at those of its group.
  await send(1, 2, 3);
  await admin.alterGroupOffsets(GROUP, [{ ...AT, offset: 1n }]);
  await call('PUT', 'config', {
    ...{ 'connector.class': 'SqlSink', topics: 'payments', 'connection.url': 'jdbc:sqlite:shop' },
    ...{ 'value.converter': 'JsonConverter', 'value.converter.schemas.enable': 'false' },
    'offset.flush.interval.ms': '600000',
  });
  await expectRows(2, 3);

  // A task that fails commits nothing, like one that is killed.
  await send(-4);
  await expect.poll(() => call('GET', 'status'), WAIT).toMatch(/cannot pass offset 3 of payments.0/);
  expect(await admin.listGroupOffsets(GROUP)).toMatchObject([{ offset: 1n }]);
  database.exec('DROP TABLE payments; CREATE TABLE payments (id integer)');
  await call('POST', 'tasks/0/restart');
  await expectRows(-4);

  await whileStopped(() => moveTo(2));
  await expectRows(3, -4);
  await whileStopped(() => call('DELETE', 'offsets'));
  await expectRows(1, 2, 3, -4);

  // This is what 0.3.0 has left of a sink that was stopped for a week: its row, and no group.
  await whileStopped(async () => {
    const [topic] = await admin.describeTopics(['payments']);
    database.prepare('UPDATE moldau_connect_offsets SET leader_epoch = ?').run(`4 0 ${topic?.topicId}`);
    await admin.deleteGroup(GROUP);
    await send(40);
  });
  await expectRows(40);
  await whileStopped(() => call('DELETE', 'offsets'));
  await expectRows(1, 2, 3, -4, 40);

  await whileStopped(async () => {
    await admin.deleteTopics(['payments']);
    await expect.poll(() => admin.listTopics(), WAIT).not.toContain('payments');
    await cluster.createTopic('payments', { partitions: 1 });
    await using other = cluster.client().producer({ value: json() });
    await Promise.all([5, 6, 7, 8, 9].map((id) => other.send('payments', { value: { id } })));
  });
  await expectRows(5, 6, 7, 8, 9);

  // Retention of a quiet topic removes the marker of a transaction, which is no loss.
  await using writer = cluster.client().producer({ transactionalId: 'writer', value: json() });
  await writer.transaction((transaction) => transaction.send('payments', { value: { id: 10 } }));
  await expectRows(10);
  await whileStopped(async () => {
    await admin.deleteRecords([{ ...AT, before: 7n }]);
    await writer.transaction((transaction) => transaction.send('payments', { value: { id: 11 } }));
  });
  await expectRows(11);
});
