import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { createClient } from '../../../src/index.ts';

test('connections: 300 live consumers of one client all read, and block neither its calls nor its sends', async () => {
  await using cluster = await startCluster();
  await cluster.createTopic('t', { partitions: 1 });
  await using client = createClient({ bootstrap: cluster.bootstrap });
  await client.producer().send('t', { value: null });
  const consumers = Array.from({ length: 300 }, () => client.consumer({ assignments: [{ topic: 't', from: 0n }] }));
  const firsts = await Promise.all(consumers.map((consumer) => consumer[Symbol.asyncIterator]().next()));
  expect(firsts.filter(({ done }) => !done)).toHaveLength(300);
  expect(await client.admin().listTopics()).toContain('t');
  expect(await client.producer().send('t', { value: null })).toMatchObject({ offset: 1n });
});
