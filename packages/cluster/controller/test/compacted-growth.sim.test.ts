import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { GrowingCluster } from './balance/growing-cluster.ts';

test('compacted topic: it gets more partitions only if its config accepts that', async () => {
  const cluster = new GrowingCluster('compacted');
  const { scheduler } = cluster;
  await cluster.join(1, 2, 3);
  const { admin } = cluster;
  const grow = (partitions: number) => scheduler.settle(admin.createPartitions([{ name: 'prices', partitions }]));
  await scheduler.settle(admin.createTopics([{ name: 'prices', configs: { 'cleanup.policy': 'compact' } }]));
  // A producer that runs would place its first keys by the old number.
  await expect(grow(2)).rejects.toMatchObject({ code: 'INVALID_PARTITIONS' });
  const producer = cluster.client.producer({ key: string(), value: string() });
  await scheduler.settle(producer.send('prices', { key: 'tea', value: '3' }));
  const setting = 'unclean.partition.growth.enable';
  await expect(grow(3)).rejects.toMatchObject({
    code: 'INVALID_PARTITIONS',
    message: expect.stringContaining(setting),
  });
  await scheduler.settle(admin.alterConfigs([{ type: 'topic', name: 'prices', setting, value: 'true' }]));
  await grow(3);
  expect(cluster.partitions).toHaveLength(3);
});
