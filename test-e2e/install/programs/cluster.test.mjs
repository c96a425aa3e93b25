import { equal } from 'node:assert/strict';
import { test } from 'node:test';
import { string } from '@moldau/client';
import { startCluster } from '@moldau/testing';

await test('a record is acknowledged', async () => {
  const cluster = await startCluster({ topics: ['greetings'] });
  const producer = cluster.client().producer({ value: string() });
  const { offset } = await producer.send('greetings', { value: 'ahoj' });
  equal(offset, 0n);
  await cluster.close();
});
