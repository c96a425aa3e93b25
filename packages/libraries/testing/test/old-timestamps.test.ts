import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { startCluster } from '../src/index.ts';

const DAY_MS = 86_400_000;

test('retention: an import with the timestamps of last month is kept for a week', async () => {
  await using cluster = await startCluster({ topics: ['orders'] });
  const client = cluster.client();
  const producer = client.producer({ value: string() });
  const timestamp = cluster.clock.now() - 30 * DAY_MS;
  await Promise.all(
    Array.from({ length: 1_000 }, (_, at) =>
      producer.send('orders', { value: `order ${at}`, timestamp: timestamp + at }),
    ),
  );
  const readable = async (): Promise<number> => {
    let count = 0;
    for await (const _ of client.consumer({ assignments: [{ topic: 'orders', from: 'earliest' }], until: 'end' }))
      count++;
    return count;
  };
  for (const ms of [60_000, 6 * DAY_MS]) {
    await cluster.clock.advance(ms);
    expect(await readable()).toBe(1_000);
  }
  await cluster.clock.advance(DAY_MS);
  await expect.poll(readable).toBe(0);
});
