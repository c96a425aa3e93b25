import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { string } from '@moldau/client';
import { startWorker } from '@moldau/connect';
import { pinoLogger } from '@moldau/host';
import { startCluster } from '@moldau/testing';
import { afterAll, expect, test } from 'vitest';
import { CONNECTORS_ENTRY_FILE } from '../src/index.ts';

const WAIT = { timeout: 50_000 };
const folder = mkdtempSync(path.join(tmpdir(), 'moldau-letters-'));
const cluster = await startCluster();
const client = cluster.client();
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

test.each([
  ['converter', '{'],
  ['database', '{"id":-1}'],
])('SqlSink: its offset passes a record that the %s rejects only after the dead letter', async (name, text) => {
  const [letters, bad] = [`${name}-letters`, text.padEnd(3000)];
  using database = new DatabaseSync(path.join(folder, name), { timeout: WAIT.timeout });
  database.exec('CREATE TABLE t (id integer CHECK (id > 0))');
  const ids = () =>
    database
      .prepare('SELECT id FROM t')
      .all()
      .map(({ id }) => id);
  const admin = client.admin();
  // The cluster refuses the letter, so the task ends where a crash would lose it.
  await admin.createTopics([
    { name, partitions: 1 },
    { name: letters, partitions: 1, configs: { 'max.message.bytes': '2000' } },
  ]);
  await using producer = client.producer({ value: string(), lingerMs: 50 });
  await Promise.all([bad, '{"id":1}'].map((value) => producer.send(name, { value })));
  const url = `${worker.url}/connectors/${name}`;
  const body = JSON.stringify({
    ...{
      'connector.class': 'SqlSink',
      topics: name,
      'connection.url': `jdbc:sqlite:${name}`,
      'table.name.format': 't',
    },
    ...{ 'value.converter': 'JsonConverter', 'value.converter.schemas.enable': 'false' },
    ...{ 'errors.tolerance': 'all', 'errors.deadletterqueue.topic.name': letters },
  });
  const created = await fetch(`${url}/config`, {
    method: 'PUT',
    headers: { 'content-type': 'application/json' },
    body,
  });
  expect(await created.json()).toMatchObject({ name });
  await expect.poll(async () => (await fetch(`${url}/status`)).text(), WAIT).toContain('FAILED');
  expect(ids()).toEqual([]);

  await admin.alterConfigs([{ type: 'topic', name: letters, setting: 'max.message.bytes', value: '100000' }]);
  await fetch(`${url}/tasks/0/restart`, { method: 'POST' });
  await expect.poll(ids, WAIT).toEqual([1]);
  expect(await admin.listOffsets([{ topic: letters, partition: 0, at: 'latest' }])).toMatchObject([{ offset: 1n }]);
});
