import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { json } from '@moldau/client';
import { SourceDriver, startWorker } from '@moldau/connect';
import { CONNECTORS_ENTRY_FILE, kafkaSource } from '@moldau/connectors';
import { startCluster } from '@moldau/testing';
import { expect, onTestFinished, test, vi } from 'vitest';
import { stopsAtGap } from './gaps.ts';

const POLL = { timeout: 30_000 };
const DOUBT = /from offset 1 on.*Records before that offset may differ too/;

test('truncation: a sink and KafkaSource say that earlier records may differ, if the leader lacks their epoch', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'moldau-truncation-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  using database = new DatabaseSync(join(folder, 'copy.db'), { timeout: 5000 });
  database.exec('CREATE TABLE events (id INT)');
  await using cluster = await startCluster({ brokers: 3, settings: { 'offsets.topic.num.partitions': 1 } });
  const admin = cluster.client().admin();
  const assignments = [{ partition: 0, brokerIds: [1, 2] }];
  await admin.createTopics([{ name: 'events', assignments, configs: { 'min.insync.replicas': '1' } }]);
  const send = (id: number) => cluster.client().producer({ value: json() }).send('events', { value: { id } });
  const start = () =>
    startWorker({
      client: { bootstrap: cluster.bootstrap },
      listen: '127.0.0.1:0',
      logLevel: 'error',
      plugins: [CONNECTORS_ENTRY_FILE],
      directories: [folder],
    });

  // The second record gets an epoch that broker 2 never sees.
  await send(0);
  await cluster.stop(2);
  await cluster.stop(1);
  await cluster.start(1);
  await send(1);
  const config = { 'source.bootstrap.servers': cluster.kafka.join(), 'source.topics': 'events' };
  await using source = new SourceDriver(kafkaSource, config);
  await source.read(2, POLL.timeout);
  await source.stop();
  {
    await using worker = await start();
    const body = JSON.stringify({
      'connector.class': 'SqlSink',
      topics: 'events',
      'connection.url': `jdbc:sqlite:${join(folder, 'copy.db')}`,
      'value.converter': 'JsonConverter',
      'value.converter.schemas.enable': 'false',
    });
    const request = { method: 'PUT', headers: { 'content-type': 'application/json' }, body };
    expect((await fetch(`${worker.url}/connectors/copy/config`, request)).status).toBe(201);
    await expect.poll(() => database.prepare('SELECT id FROM events').all(), POLL).toHaveLength(2);
  }
  await cluster.stop(1);
  await cluster.start(2);
  await vi.waitFor(() => admin.electLeaders([{ topic: 'events', partition: 0 }], { unclean: true }), POLL);
  await cluster.start(1);
  await send(2);

  await using next = new SourceDriver(
    kafkaSource,
    { ...config, ...(await stopsAtGap(source, DOUBT)) },
    { offsets: source.offsets },
  );
  await next.read(1, POLL.timeout);
  expect(next.status.warnings).toEqual([expect.stringMatching(DOUBT)]);
  await using worker = await start();
  await expect.poll(async () => (await fetch(`${worker.url}/connectors/copy/status`)).text(), POLL).toMatch(DOUBT);
});
