import { expect, test } from 'vitest';
import { startCluster } from '../src/index.ts';

test('client: refreshes a topic whose first lookup was aborted while its answer was on the way', async () => {
  await using cluster = await startCluster({ topics: [{ name: 't', partitions: 1 }] });
  const admin = cluster.client().admin();
  const specs = [{ topic: 't', partition: 0, at: 'latest' }] as const;
  const stop = new AbortController();
  const aborted = admin.listOffsets(specs, { signal: stop.signal });
  stop.abort();
  await expect(aborted).rejects.toMatchObject({ code: 'ABORTED' });
  await admin.deleteTopics((await admin.listTopics()).filter((name) => name === 't'));
  await cluster.createTopic('t');
  expect(await admin.listOffsets(specs, { timeoutMs: 5_000 })).toMatchObject([{ offset: 0n }]);
});
