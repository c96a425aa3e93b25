import { expect, test } from 'vitest';
import { ScriptedCluster } from './scripted-cluster.ts';

test('zones: health names partitions whose ISR or replicas are in too few zones', async () => {
  const cluster = new ScriptedCluster();
  cluster.brokerIds = [1, 2, 3, 4];
  for (const [index, rack] of [...'abca'].entries()) cluster.racks.set(index + 1, rack);
  cluster.addTopic('other', 1);
  const [first, second] = cluster.addTopic('orders', 2);
  if (first === undefined || second === undefined) throw new Error('orders must have two partitions');
  cluster.minInsyncZones.set('orders', 2);
  const healthy = await cluster.run(['cluster', 'health']);
  expect(healthy.code).toBe(0);
  expect(healthy.out).toMatch(/under-min-zones +0 of 2 +yes\nin-too-few-zones +0 of 2 +yes/);

  Object.assign(first, { replicas: [1, 4, 2], isr: [1, 4, 2] });
  const narrow = await cluster.run(['cluster', 'health']);
  expect(narrow.code).toBe(3);
  expect(narrow.out).toMatch(
    /under-min-zones +0 of 2 +yes\nin-too-few-zones +1 of 2: orders\/0; .*reassign apply.* NO/,
  );

  cluster.racks.clear();
  expect((await cluster.run(['cluster', 'health'])).out).toMatch(/under-min-zones +2 of 2.* NO\n.*zones +2 of 2.* NO/);
});

test('zones: consume --rack names the rack to the brokers; one that is too long is rejected', async () => {
  const cluster = new ScriptedCluster();
  cluster.addTopic('orders', 1);
  const interrupt = new AbortController();
  const consuming = cluster.run(['consume', 'orders', '--rack', 'b'], { signal: interrupt.signal });
  await expect.poll(() => [...cluster.consumerRacks], { timeout: 30_000 }).toEqual(['b']);
  interrupt.abort();
  expect((await consuming).code).toBe(130);
  const rejected = await cluster.run(['consume', 'orders', '-n', '1', '--rack', 'b'.repeat(256)]);
  expect(rejected.err).toContain('rack must have at most 255 characters');
});
