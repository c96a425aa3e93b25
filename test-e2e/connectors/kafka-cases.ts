import { createClient, string } from '@moldau/client';
import {
  type ConnectRecord,
  checkConfig,
  type RawConfig,
  SourceDriver,
  type SourceDriverOptions,
} from '@moldau/connect';
import { kafkaSource } from '@moldau/connectors';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { startLockedCluster } from '../support/locked-cluster.ts';
import { until } from '../support/until.ts';
import { stopsAtGap } from './gaps.ts';
import { failureOf, range, recordingLogger } from './services.ts';
import { firstRecords, runInWorker } from './shared-worker.ts';

async function otherCluster(partitions = 1, settings = {}) {
  const cluster = await startCluster({ topics: [{ name: 'a', partitions }], settings });
  const producer = cluster.client().producer({ value: string() });
  const config = {
    'source.bootstrap.servers': cluster.kafka.join(),
    'source.topics': 'a',
    'refresh.interval.ms': '50',
  };
  return {
    cluster,
    config,
    admin: cluster.client().admin(),
    send: (value: string | null, partition = 0, topic = 'a') => producer.send(topic, { value, partition }),
    source: (more: RawConfig = {}, options: SourceDriverOptions = {}) =>
      new SourceDriver(kafkaSource, { ...config, ...more }, options),
    [Symbol.asyncDispose]: () => cluster.close(),
  };
}

const texts = (records: readonly ConnectRecord[]): string[] =>
  records.map(({ topic, partition, value }) => `${topic}/${partition} ${Buffer.from(value as Uint8Array)}`);

test('KafkaSource: delivers committed records only', async () => {
  await using other = await otherCluster();
  const producer = other.cluster.client().producer({ transactionalId: 'x', value: string() });
  const aborted = producer.transaction(async (transaction) => {
    await transaction.send('a', { value: 'aborted' });
    throw new Error('abort');
  });
  await expect(aborted).rejects.toThrow('abort');
  await producer.transaction((transaction) => transaction.send('a', { value: 'kept' }));
  await using source = other.source();
  expect(texts(await source.read(1))).toEqual(['a/0 kept']);
});

test('KafkaSource: delivers new topics and partitions, but not its own copies', async () => {
  await using other = await otherCluster();
  await using source = other.source({ 'source.topics': '', 'source.topics.regex': '.*b', 'topic.prefix': 'copy.' });
  for (const topic of ['copy.b', 'bc', 'b']) {
    await other.cluster.createTopic(topic, { partitions: 1 });
    await other.send('1', 0, topic);
  }
  await source.read(1);
  await other.admin.createPartitions([{ name: 'b', partitions: 2 }]);
  await other.send('2', 1, 'b');
  await source.read(1);
  await source.readFor(100);
  expect(texts(source.records)).toEqual(['copy.b/0 1', 'copy.b/1 2']);
});

test('KafkaSource: delivers over TLS with a login, and a wrong password fails the task', async () => {
  const locked = await startLockedCluster();
  await using _ = { [Symbol.asyncDispose]: () => locked.close() };
  await using client = createClient({ bootstrap: locked.local.bootstrap, tls: locked.tls('admin') });
  await client.admin().setPassword({ name: 'ann', password: 's3cret' });
  await client.admin().createTopics([{ name: 'a', partitions: 1, replicationFactor: 1 }]);
  await client
    .admin()
    .createAcls([{ principal: 'User:ann', operation: 'read', resourceType: 'topic', resourceName: 'a' }]);
  await client.producer({ value: string() }).send('a', { value: '1' });
  const config = {
    'source.bootstrap.servers': locked.local.kafkaBootstrap.join(),
    'source.topics': 'a',
    'refresh.interval.ms': '50',
    'security.protocol': 'SASL_SSL',
    'sasl.username': 'ann',
    'ssl.truststore.certificates': locked.tls().ca,
  };
  await using source = new SourceDriver(kafkaSource, { ...config, 'sasl.password': 's3cret' });
  expect(texts(await source.read(1, 30_000))).toEqual(['a/0 1']);
  await using rejected = new SourceDriver(kafkaSource, { ...config, 'sasl.password': 'wr0ng' });
  expect(await failureOf(rejected.read(1, 30_000))).toMatch(/^Error: (?!.*wr0ng).*AUTHENTICATION_FAILED/);
});

test('KafkaSource: says which topics it waits for', async () => {
  await using other = await otherCluster();
  await using source = other.source({ 'source.topics': 'a,b' });
  await expect.poll(() => source.status.note, { timeout: 10_000 }).toMatch(/^waiting for .*: b$/);
  await other.cluster.createTopic('b', { partitions: 1 });
  await expect.poll(() => source.status.note, { timeout: 10_000 }).toBeUndefined();
});

test('KafkaSource: resumes', async () => {
  await using other = await otherCluster();
  for (const n of range(0, 4)) await other.send(String(n));
  await using source = other.source();
  for (const _ of range(0, 4)) {
    await source.read(1);
    await source.restart();
  }
  expect(texts(source.records)).toEqual(range(0, 4).map((n) => `a/0 ${n}`));
});

test.each(['no longer has the next offset', 'created again'])(
  'KafkaSource: resumes, and stops at a gap: %s',
  async (gap) => {
    await using other = await otherCluster();
    const logger = recordingLogger();
    await using source = other.source();
    await other.send('read');
    await source.read(1);
    await source.stop();
    await other.send('lost');
    if (gap === 'created again') {
      await other.admin.deleteTopics(['a']);
      await until('the topic is gone', async () => !(await other.admin.listTopics()).includes('a'));
      await other.cluster.createTopic('a', { partitions: 1 });
    } else await other.admin.deleteRecords([{ topic: 'a', partition: 0, before: 2n }]);
    await other.cluster.client().producer({ value: string() }).send('a', { value: 'left' });
    const accepted = await stopsAtGap(source, gap);
    await using next = other.source(accepted, { offsets: source.offsets, logger });
    expect(texts(await next.read(1))).toEqual(['a/0 left']);
    expect(logger.lines).toContainEqual(expect.stringContaining(gap));
    expect(next.status.warnings).toEqual([expect.stringContaining(gap)]);
  },
);

test('KafkaSource: one error counts the gaps of all partitions, and its remedy accepts no later gap', async () => {
  await using other = await otherCluster(2);
  const lose = async (partition: number, count: number): Promise<void> => {
    for (const _ of range(0, count)) await other.send('lost', partition);
    const { offset } = await other.send('left', partition);
    await other.admin.deleteRecords([{ topic: 'a', partition, before: offset }]);
  };
  await using source = other.source();
  for (const partition of [0, 1]) await other.send('read', partition);
  await source.read(2);
  await source.stop();
  await lose(0, 2);
  await lose(1, 3);
  await using next = other.source(await stopsAtGap(source, /up to 2 records.*up to 3 records/), {
    offsets: source.offsets,
  });
  expect(texts(await next.read(2)).sort()).toEqual(['a/0 left', 'a/1 left']);
  await next.stop();
  await lose(0, 1);
  await stopsAtGap(next, 'up to 1 records');
});

test('KafkaSource: stops if compaction has dropped a tombstone that it has not copied', async () => {
  await using other = await otherCluster(1, { 'log.cleaner.backoff.ms': 100 });
  const configs = {
    'cleanup.policy': 'compact',
    'delete.retention.ms': '1',
    'min.cleanable.dirty.ratio': '0',
    'segment.ms': '20',
  };
  await other.admin.createTopics([{ name: 'c', partitions: 1, configs }]);
  const producer = other.cluster.client().producer({ key: string(), value: string() });
  await producer.send('c', { key: 'gone', value: 'read' });
  await using source = other.source({ 'source.topics': 'c' });
  await source.read(1);
  await source.stop();
  await producer.send('c', { key: 'gone', value: null });
  await until(
    'the tombstone is dropped',
    async () => {
      await producer.send('c', { key: 'other', value: 'left' });
      // Each pass of compaction waits for a checkpoint.
      await other.cluster.clock.advance(30_000);
      const assignments = [{ topic: 'c', from: 'earliest' as const }];
      await using consumer = other.cluster.client().consumer({ assignments, key: string(), until: 'end' });
      for await (const { key } of consumer) return key !== 'gone';
      return false;
    },
    { pollMs: 300 },
  );
  const accepted = await stopsAtGap(source, 'may keep deleted keys');
  await using next = other.source({ 'source.topics': 'c', ...accepted }, { offsets: source.offsets });
  expect(texts(await next.read(1))).toContain('c/0 left');
});

test('KafkaSource: the deleted marker of a transaction is no gap', async () => {
  await using other = await otherCluster();
  const producer = other.cluster.client().producer({ transactionalId: 'x', value: string() });
  await producer.transaction((transaction) => transaction.send('a', { value: 'read' }));
  await using source = other.source();
  await until('the offset is after the marker', () =>
    source.readFor(5).then(() => source.offsets[0]?.offset?.['offset'] === 2),
  );
  await source.stop();
  await other.admin.deleteRecords([{ topic: 'a', partition: 0, before: 2n }]);
  await other.send('next');
  expect(texts(await source.read(1))).toEqual(['a/0 next']);
});

test('KafkaSource: tasks divide the partitions', async () => {
  await using other = await otherCluster(4);
  for (const partition of range(0, 4)) await other.send('x', partition);
  await using first = other.source({}, { taskId: 0, taskCount: 2 });
  await using second = other.source({}, { taskId: 1, taskCount: 2 });
  const all = [...(await first.read(2)), ...(await second.read(2)), ...(await first.readFor(50))];
  expect(texts(all).sort()).toEqual(range(0, 4).map((partition) => `a/${partition} x`));
});

test('KafkaSource: lost server', async () => {
  await using other = await otherCluster();
  await using source = other.source({ 'request.timeout.ms': '1000' });
  await other.send('1');
  await source.read(1);
  await other.cluster.kill(1);
  expect(await failureOf(source.read(1, 30_000))).toMatch(/^RetriableError: Reading the source cluster failed/);
  await other.cluster.start(1);
  await other.send('2');
  expect(texts(await source.read(1, 30_000))).toEqual(['a/0 2']);
});

test.each([
  ['source.topics', ''],
  ['source.topics.regex', '('],
  ['source.bootstrap.servers', 'ann@127.0.0.1:1'],
  ['sasl.password', 'unused'],
])('KafkaSource: bad config in %s', (name, value) => {
  const config = { 'source.bootstrap.servers': '127.0.0.1:1', 'source.topics': 'a', [name]: value };
  expect(Object.keys(checkConfig(kafkaSource, config).problems)).toEqual([name]);
});

test('KafkaSource: tombstones', async () => {
  await using other = await otherCluster();
  await other.send(null);
  await using source = other.source();
  expect(await source.read(1)).toMatchObject([{ key: null, value: null }]);
});

test('KafkaSource: delivers the same bytes to the same partitions in a worker', async () => {
  await using other = await otherCluster(2);
  const bytes = Uint8Array.of(255, 0);
  const headers = [
    { name: 'h', value: bytes },
    { name: 'h', value: null },
  ];
  const record = { key: bytes, value: bytes, headers, timestamp: Date.now() - 1000, partition: 1 };
  await other.cluster.client().producer().send('a', record);
  const config = { ...other.config, 'connector.class': 'KafkaSource', 'exactly.once.support': 'required' };
  await using _ = await runInWorker('kafka', config);
  expect(await firstRecords('a', 1, 1)).toMatchObject([record]);
  await other.admin.createPartitions([{ name: 'a', partitions: 3 }]);
  await other.send('grown', 2);
  expect(await firstRecords('a', 1, 2)).toHaveLength(1);
});
