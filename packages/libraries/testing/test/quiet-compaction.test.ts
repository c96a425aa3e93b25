import { string } from '@moldau/client';
import { expect, test } from 'vitest';
import { startCluster } from '../src/index.ts';

const DAY_MS = 86_400_000;
const CODECS = { key: string(), value: string() };

test('compaction: by default a tombstone removes its value from a quiet topic in eight days, or after the minimum', async () => {
  const configs = { 'cleanup.policy': 'compact' };
  await using cluster = await startCluster({
    topics: [
      { name: 'profiles', configs },
      { name: 'kept', configs: { ...configs, 'min.compaction.lag.ms': String(30 * DAY_MS) } },
    ],
  });
  const valuesOf = async (topic: string): Promise<unknown[]> => {
    await using client = cluster.client();
    const values: unknown[] = [];
    const assignments = [{ topic, from: 'earliest' as const }];
    for await (const { value } of client.consumer({ assignments, until: 'end', ...CODECS })) values.push(value);
    return values;
  };
  const passDays = async (days: number): Promise<void> => {
    for (let step = 0; step < days * 4; step++) await cluster.clock.advance(DAY_MS / 4);
  };
  const producer = cluster.client().producer(CODECS);
  for (const topic of ['profiles', 'kept'])
    for (const value of ['the address', null]) await producer.send(topic, { key: 'ann', value });
  await producer.close();

  await passDays(8);
  await expect.poll(() => valuesOf('profiles')).toEqual([null]);
  await passDays(21);
  expect(await valuesOf('kept')).toEqual(['the address', null]);
  await passDays(9);
  await expect.poll(() => valuesOf('kept')).toEqual([null]);
});
