import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { string } from '@moldau/client';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test } from 'vitest';
import type { Entry } from '../src/history-file/entry.ts';
import { HistoryWriter } from '../src/history-file/history-writer.ts';
import { contentOf } from '../src/scenarios/content.ts';
import { recordAs, TopicReader } from '../src/workloads/topic-reader.ts';

test('topic reader: it reads each record once as the run goes, and reports deleted and altered ones', async () => {
  const directory = mkdtempSync(path.join(tmpdir(), 'moldau-reader-'));
  const entries: Entry[] = [];
  const history = new HistoryWriter(path.join(directory, 'history'), (entry) => entries.push(entry));
  const ended = new AbortController();
  onTestFinished(() => {
    ended.abort();
    history.close();
    rmSync(directory, { recursive: true });
  });
  await using cluster = await startCluster();
  const client = cluster.client();
  await client.admin().createTopics([{ name: 't', partitions: 1 }]);
  const producer = client.producer({ key: string(), value: string() });
  const send = (sequence: number, numberInValue = sequence) =>
    producer.send('t', {
      key: 'key-0',
      value: contentOf({ key: 'key-0', sequence: numberInValue }, {}),
      headers: { sequence: String(sequence) },
    });
  for (const sequence of [0, 1]) await send(sequence);
  await client.admin().deleteRecords([{ topic: 't', partition: 0, before: 1n }]);

  const context = { client, topic: 't', history, load: 0, signal: ended.signal };
  const reader = new TopicReader(context, 200, recordAs('found', {}, context));
  const found = () => entries.flatMap((entry) => (entry.kind === 'found' ? entry.sequence : []));
  await expect.poll(found, { timeout: 10_000 }).toEqual([1]);
  await send(2, 7);
  await reader.finish();
  expect(found()).toEqual([1, 2]);
  expect(entries.filter(({ kind }) => kind === 'observed')).toMatchObject([
    { name: 'reader of t', result: 'violated' },
    { name: 'content of workload 1', result: 'violated', detail: expect.stringContaining('key-0#2') },
  ]);
});
