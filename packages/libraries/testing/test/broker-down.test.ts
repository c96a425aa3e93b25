import { string } from '@moldau/client';
import { expect, test, vi } from 'vitest';
import { startCluster } from '../src/index.ts';

test('one of three brokers is down: new partitions and groups work, and the broker catches up later', async () => {
  await using cluster = await startCluster({ brokers: 3, settings: { 'offsets.topic.num.partitions': 1 } });
  const client = cluster.client();
  const admin = client.admin();
  const partitions = async () =>
    (await admin.describeTopics(['orders', '__consumer_offsets'])).flatMap((topic) => topic.partitions);
  await cluster.kill(3);
  await vi.waitFor(async () => expect((await admin.describeCluster()).brokers.at(-1)?.fenced).toBe(true), 10_000);

  await admin.createTopics([{ name: 'orders', partitions: 1, replicationFactor: 3 }]);
  await admin.createPartitions([{ name: 'orders', partitions: 2 }]);
  const producer = client.producer({ value: string() });
  for (const partition of [0, 1]) await producer.send('orders', { partition, value: 'kept' });
  await admin.alterGroupOffsets('readers', [{ topic: 'orders', partition: 0, offset: 1n }]);
  const sets = async () =>
    (await partitions()).map(({ replicas, isr, elr }) => [replicas.toSorted(), isr.toSorted(), elr].join(' | '));
  await vi.waitFor(async () => expect(await sets()).toEqual(Array(3).fill('1,2,3 | 1,2 | ')), 10_000);

  await cluster.start(3);
  await vi.waitFor(async () => expect(await sets()).toEqual(Array(3).fill('1,2,3 | 1,2,3 | ')), 10_000);
  const sizes = (await admin.describeTopicUsage(['orders']))[0]?.partitions.map(({ replicas }) => {
    return replicas.filter(({ sizeBytes }) => sizeBytes > 0).length;
  });
  expect(sizes).toEqual([3, 3]);
});
