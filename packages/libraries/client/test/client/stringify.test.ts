import { deepStrictEqual } from 'node:assert';
import { type Cluster, startCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createClient, defineQueue, int64, string } from '../../src/index.ts';

let cluster: Cluster;
beforeAll(async () => {
  cluster = await startCluster();
});
afterAll(() => cluster.close());

const asJson = (value: unknown) => JSON.parse(JSON.stringify(value));

test.for(['grpc', 'kafka'])('JSON.stringify: takes records and the results of calls over %s', async (topic) => {
  await using client =
    topic === 'grpc' ? cluster.client() : createClient({ bootstrap: [`kafka://${cluster.kafka[0]}`] });
  const admin = client.admin();
  await admin.createTopics([{ name: topic, partitions: 1 }]);
  const sent = await client.producer({ value: int64() }).send(topic, { value: 2n ** 60n, timestamp: 5 });
  expect(asJson(sent)).toEqual({ partition: 0, offset: '0', timestamp: 5 });
  deepStrictEqual(sent, { partition: 0, offset: 0n, timestamp: 5 });

  const consumer = client.consumer({ group: topic, topics: [topic], value: int64() });
  const { value: batch } = await consumer.batches().next();
  expect(asJson(batch)).toMatchObject({
    highWatermark: '1',
    messages: [{ offset: '0', value: '1152921504606846976' }],
  });
  await consumer.commit([{ topic, partition: 0, offset: 1n }]);
  expect(asJson(await consumer.committed())).toMatchObject([{ offset: '1' }]);
  expect(asJson(await consumer.endOffsets())).toMatchObject([{ offset: '1' }]);
  expect(asJson(consumer.lag())).toMatchObject([{ lag: '0' }]);
  expect(JSON.stringify(await admin.describeGroup(topic))).toContain('"committedOffset":"1"');
  expect(JSON.stringify(await admin.describeTopicUsage([topic]))).toContain('"endOffset":"1"');
  expect(asJson(await admin.deleteRecords([{ topic, partition: 0, before: 1n }]))).toEqual(['1']);
});

test('JSON.stringify: takes the report of a record that has reached no batch', async () => {
  await using client = cluster.client();
  const report = Promise.withResolvers<unknown>();
  const producer = client.producer({ topicTimeoutMs: 50, onDelivery: report.resolve });
  await expect(producer.send('missing', { value: null })).rejects.toThrow();
  expect(asJson(await report.promise)).toMatchObject({ topic: 'missing', baseOffset: '-1' });
});

test('JSON.stringify: takes a job that is sent, listed or running', async () => {
  await using client = cluster.client();
  const mails = defineQueue('mails', { value: string() });
  const job = { id: 'a', offset: '0' };
  expect(asJson(await client.queue(mails).send('hello', { id: 'a' }))).toMatchObject(job);
  expect(asJson(await client.queue(mails).jobs())).toMatchObject({ jobs: [job] });
  const running = Promise.withResolvers<unknown>();
  client.worker(mails, {}, running.resolve);
  expect(asJson(await running.promise)).toMatchObject({ ...job, value: 'hello', attempt: 1 });
});
