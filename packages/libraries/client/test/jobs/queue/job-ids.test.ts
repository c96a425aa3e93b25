import { JOB_ID, jobIdOf } from '@moldau/records';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { findJob } from '../../../src/admin/queues/job-admin.ts';
import { checkJobId } from '../../../src/core/cluster/job-ids.ts';
import { partsOf } from '../../../src/core/cluster/parts-of.ts';
import { type Client, createClient, string } from '../../../src/index.ts';
import { codeOf, take, warningsInto } from '../../support/outcomes.ts';

const TEXT = { value: string() };
let cluster: Cluster;

beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster.close());

const job = (id: string, partition = 0) => ({ value: id.repeat(100), partition, headers: { [JOB_ID]: id } });
const declare = (topic: string) => cluster.createTopic(topic, { partitions: 2, configs: { 'queue.groups': topic } });
const read = (client: Client, topic: string) =>
  take(client.consumer({ assignments: [{ topic, partition: 0, from: 'earliest' }], until: 'end' }), Infinity);

function connect(warnings: string[] = [], bootstrap = cluster.bootstrap): Client {
  const client = createClient({ bootstrap, logger: warningsInto(warnings) });
  onTestFinished(() => client.close());
  return client;
}

test.each(['none', 'gzip', 'snappy', 'lz4', 'zstd'] as const)(
  'job ids: the sender is told, with codec %s',
  async (compression) => {
    await declare(compression);
    const client = connect();
    let dropped = 0;
    const producer = client.producer({
      ...TEXT,
      compression,
      onDelivery: ({ duplicateCount = 0 }) => {
        dropped += duplicateCount;
      },
    });
    const records = [job('a'), job('a'), { value: '', partition: 0 }, job('b')];
    const sent = await Promise.all(records.map((record) => producer.send(compression, record)));
    sent.push(await producer.send(compression, job('b')));
    expect(sent.map(({ offset, duplicate }) => `${offset} ${duplicate}`).join()).toBe(
      '0 false,0 true,2 undefined,3 false,3 true',
    );
    expect((await read(client, compression)).map((job) => jobIdOf({ group: 'g', topic: job.topic }, job))).toEqual([
      'a',
      expect.stringMatching(/^@0:2:/),
      'b',
    ]);
    expect(dropped).toBe(2);
  },
);

test('job ids: the neighbours of a job keep their timestamps, and do not fail with a bad id', async () => {
  await declare('mixed');
  const client = connect();
  const producer = client.producer(TEXT);
  const dated = { value: '', partition: 0, timestamp: Math.floor(cluster.clock.now()) - 60_000 };
  const sent = [dated, job('a'), job('@'), dated].map((record) => codeOf(producer.send('mixed', record)));
  expect(await Promise.all(sent)).toEqual(['no error', 'no error', 'INVALID_RECORD', 'no error']);
  expect((await read(client, 'mixed')).map(({ timestamp }) => timestamp === dated.timestamp)).toEqual([
    true,
    false,
    true,
  ]);
  const transactional = client.producer({ ...TEXT, transactionalId: 't' });
  await expect(transactional.transaction((each) => each.send('mixed', job('b')))).rejects.toThrow(
    'cannot be sent in a transaction',
  );
  expect((await producer.send('mixed', job('b'))).duplicate).toBe(false);
});

test('job ids: a producer that is not told claims nothing, and warns', async () => {
  await Promise.all([declare('kafka'), cluster.createTopic('plain')]);
  const warnings: string[] = [];
  const kafka = connect(
    warnings,
    cluster.kafka.map((address) => `kafka://${address}`),
  );
  for (const [client, topic, count] of [
    [kafka, 'kafka', 1],
    [connect(warnings), 'plain', 2],
  ] as const) {
    const producer = client.producer(TEXT);
    await producer.send(topic, job('a'));
    expect(await producer.send(topic, job('a'))).not.toHaveProperty('duplicate');
    expect(await read(client, topic)).toHaveLength(count);
  }
  expect(warnings).toEqual([expect.stringContaining('kafka://'), expect.stringContaining('queue.groups')]);
});

test('job ids: a job is found in every partition, also in a new one, newest first', async () => {
  await declare('found');
  const [client, other] = [connect(), connect()];
  const find = (id: string) => findJob(partsOf(client), { topic: 'found', group: 'found', id }, { timeoutMs: 10_000 });
  expect(await find('a')).toEqual([]);
  const setGroups = (value: string) =>
    other.admin().alterConfigs([{ type: 'topic', name: 'found', setting: 'queue.groups', value }]);
  await other.admin().deleteGroup('found');
  await other.admin().createPartitions([{ name: 'found', partitions: 3 }]);
  await setGroups('found');
  for (const partition of [1, 2, 0]) {
    await other.producer(TEXT).send('found', job('a', partition));
    await cluster.clock.advance(10);
  }
  expect(await find('a')).toEqual([0, 2, 1].map((partition) => ({ partition, offset: 0n })));
  expect(await find('@1:5')).toEqual([{ partition: 1, offset: 5n }]);
  expect(await codeOf(find('@a'))).toBe('INVALID_ARGUMENT');
  for (const id of ['', '@1:5', 'ä'.repeat(257), '\ud800'])
    expect(() => checkJobId(id)).toThrow('the id of a job must');
});
