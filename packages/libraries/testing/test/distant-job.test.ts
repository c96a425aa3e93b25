import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { startCluster } from '../src/index.ts';

test('declared queue: a job runs after 30 days, although its topic keeps records for 7', async () => {
  await using cluster = await startCluster();
  await cluster.createTopic('trials', { partitions: 1, configs: { 'queue.groups': 'm' } });
  const client = cluster.client();
  const ran: string[] = [];
  await using worker = client.worker(
    'trials',
    { group: 'm', value: string() },
    ({ value }) => void ran.push(String(value)),
  );
  await worker.ready;
  await client.producer({ value: string() }).send('trials', { value: 'trial ends' }, { delay: '30d' });
  for (const days of [8, 8, 13, 2]) {
    expect(ran).toEqual([]);
    await cluster.clock.advance(days * 86_400_000);
  }
  await expect.poll(() => ran, { timeout: 10_000 }).toEqual(['trial ends']);
});
