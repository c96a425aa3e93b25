import { statSync, truncateSync } from 'node:fs';
import path from 'node:path';
import { LoneKafka } from '@moldau/bench';
import { type Client, createClient, string } from '@moldau/client';
import { pinoLogger } from '@moldau/host';
import { expect, onTestFinished, test } from 'vitest';
import { CommandProcess } from '../../support/command.ts';
import { STEP_TIMEOUT_MS } from '../../support/installed.ts';
import { TestCluster } from '../../support/test-cluster.ts';
import { START_TIMEOUT_MS, until } from '../../support/until.ts';

const WAIT = { pollMs: 500 };
const COMPACTED = {
  'cleanup.policy': 'compact',
  'segment.ms': '100',
  'min.cleanable.dirty.ratio': '0',
  'delete.retention.ms': '2000',
};

test('move from Kafka: lost records and missed tombstones are reported and repaired', {
  timeout: 2 * STEP_TIMEOUT_MS,
}, async () => {
  const cluster = await TestCluster.start();
  onTestFinished(() => cluster.close());
  const directory = path.join(cluster.data, 'kafka');
  const settings = () => ({ 'log.cleaner.backoff.ms': 100, 'broker.session.timeout.ms': 4_000 });
  const node = await LoneKafka.start(directory, AbortSignal.timeout(STEP_TIMEOUT_MS), 'test', { settings });
  onTestFinished(() => node.close());
  const source = `kafka://${node.address}`;
  await using kafka = createClient({ bootstrap: [source], logger: pinoLogger({ level: 'silent' }) });
  const topics = [
    { name: 'events', partitions: 1 },
    { name: 'table', partitions: 1, configs: COMPACTED },
  ];
  await kafka.admin().createTopics(topics, { timeoutMs: START_TIMEOUT_MS });
  await using producer = kafka.producer({ key: string(), value: string(), idempotent: false });
  // With one timestamp, the last batch is the same before and after the loss. Only its leader epoch differs.
  const timestamp = Date.now();
  const sendEvents = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await producer.send('events', { key, value: '', timestamp });
  };
  const mirror = (words: string) => cluster.run(['mirror', ...words.split(' ')]);
  const startCopier = (): CommandProcess => {
    const copier = new CommandProcess(['-b', cluster.local.bootstrap.join(), 'mirror', 'run', 'dr']);
    onTestFinished(() => copier.kill());
    return copier;
  };

  await sendEvents('kept');
  const segment = path.join(directory, 'data/events-0/00000000000000000000.log');
  const { size } = statSync(segment);
  await sendEvents('lost', 'last');
  await producer.send('table', { key: 'deleted', value: '1' });
  expect(await mirror(`create dr --source ${source} --topics *`)).toMatchObject({ code: 0 });
  const first = startCopier();
  await until(
    'both are copied',
    async () => /events +0 +3 +3 .*table +0 +1 +1 /s.test((await mirror('status dr --partitions')).out),
    WAIT,
  );
  await first.kill();

  // A power cut takes what Kafka has not synced.
  await node.restart(() => truncateSync(segment, size));
  await sendEvents('other', 'last');
  await producer.send('table', { key: 'deleted', value: null });
  const isPurged = async (): Promise<boolean> => {
    await producer.send('table', { key: 'tick', value: '1' });
    return !(await keysOf(kafka, 'table')).includes('deleted');
  };
  await until('Kafka has dropped the tombstone', isPurged, WAIT);

  startCopier();
  const problems = /saved in __failback.1.events.*topic table: .*delete.retention.ms/s;
  await until('both are reported', async () => problems.test((await mirror('status dr')).err), WAIT);
  expect(await mirror('failover dr --yes')).toMatchObject({
    code: 1,
    err: expect.stringContaining('has lost records'),
  });
  expect((await mirror('repair dr --topics * --yes')).out).toMatch(/events +0 +1 +3 +__failback.1.events +source lost/);
  expect(await mirror('failover dr --no-fence --yes')).toMatchObject({ code: 0 });
  expect(await keysOf(cluster.client, 'events')).toEqual(['kept', 'other', 'last']);
  expect(await keysOf(cluster.client, '__failback.1.events')).toEqual(['lost', 'last']);
  expect(new Set(await keysOf(cluster.client, 'table'))).toEqual(new Set(['tick']));
});

async function keysOf(client: Client, topic: string): Promise<unknown[]> {
  await using consumer = client.consumer({ assignments: [{ topic, from: 'earliest' }], until: 'end', key: string() });
  const keys: unknown[] = [];
  await consumer.run(({ key }) => void keys.push(key));
  return keys;
}
