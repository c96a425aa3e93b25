import { createClient, string } from '@moldau/client';
import { expect, test, vi } from 'vitest';
import { RealCluster } from './real-cluster.ts';
import { jsonOf } from './run-command.ts';

test('queues: list and describe count the jobs with and without a worker, and delete removes the queue', async () => {
  const cluster = await RealCluster.start({ settings: { 'share.coordinator.state.topic.num.partitions': 1 } });
  const { admin, client } = cluster;
  await admin.alterGroupOffsets('readers', [{ topic: 'prices', partition: 0, offset: 0n }]);
  const producer = client.producer({ value: string() });
  const send = (value: string, headers = {}) => producer.send('prices', { value, headers });
  await send('bad');
  await send('later', { 'deliver-after': '1h' });
  await send('slow');
  const [started, released] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const options = { group: 'mailers', value: string(), concurrency: 1, retries: 0 };
  // Over the Kafka protocol a worker declares no queue, so it starts only on a topic without retention.
  const setRetention = (value: string | undefined) =>
    admin.alterConfigs([{ type: 'topic', name: 'prices', setting: 'retention.ms', value }], { force: true });
  await setRetention('-1');
  await using kafka = createClient({ bootstrap: cluster.nodes.kafka.map((address) => `kafka://${address}`) });
  const worker = kafka.worker('prices', options, async ({ value }) => {
    if (value === 'bad') throw new Error('no such user');
    started.resolve();
    await released.promise;
  });
  await started.promise;
  await setRetention(undefined);
  await producer.send('prices', { value: 'old', timestamp: Date.now() - 9.5 * 60_000 });
  await send('new');
  await send('too late', { 'deliver-after': '30d' });

  await vi.waitFor(async () => {
    expect((await cluster.run(['group', 'list'])).out).toBe(
      'GROUP    STATE   TYPE   WAITING  DELAYED  RUNNING  FAILED  OLDEST\n' +
        'mailers  Stable  share        2        2        1       1   10min\n' +
        'readers  Empty   -            -        -        -       -       -\n',
    );
  }, 30_000);
  expect(await cluster.run(['group', 'describe', 'mailers'])).toMatchObject({
    code: 0,
    out:
      'GROUP    TOPIC   PARTITION  WAITING  DELAYED  RUNNING  FAILED  OLDEST\n' +
      'mailers  prices          0        2        2        1       1   10min\n',
    err: 'mailers: Stable, queue, 1 worker\nmailers: 1 job will be due only after retention.ms; raise it for the topic\n',
  });
  expect((await cluster.run(['group', 'delete', 'mailers', '--yes'])).err).toContain('with 1 worker: it must be empty');

  const closed = worker.close();
  released.resolve();
  await closed;
  await vi.waitFor(async () => {
    const { out } = await cluster.run(['group', 'describe', 'readers', 'mailers', '-o', 'json']);
    expect(jsonOf(out)).toMatchObject({
      kind: 'GroupPartitionList',
      items: [
        { group: 'readers', topic: 'prices' },
        { group: 'mailers', state: 'Empty', queue: { waiting: 2, delayed: 2, running: 0, failed: 1, workers: 0 } },
      ],
    });
  }, 30_000);
  expect((await cluster.run(['group', 'delete', 'mailers', '--yes'])).code).toBe(0);
  expect(await admin.describeQueues('all')).toEqual([]);
});
