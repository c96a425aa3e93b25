import { expect, test } from 'vitest';
import { runJob } from '../../src/command/run-job.ts';
import type { Mix } from '../../src/mixed/mix.ts';
import type { SeedResult } from '../../src/run-seed.ts';

async function run(seed: number, mix: Mix): Promise<SeedResult> {
  return (await runJob({ seed, only: [], planted: undefined, isMixed: true, mix })).result;
}

test('mixed seeds: a seed with the mirror, streams and a worker replays event by event', async () => {
  const mix: Mix = ['share-groups', 'mirror', 'streams'];
  const [first, second] = [await run(1, mix), await run(1, mix)];
  expect(first.failure?.message).toBeUndefined();
  expect(first.mixed).toEqual(mix);
  expect(second.traceHash).toBe(first.traceHash);
});

test.each([1, 2, 3])(
  'mixed seeds: a running application counts nothing twice after an undelete, seed %i',
  async (seed) => {
    const { failure, mixed } = await run(seed, ['streams', 'undelete']);
    expect(failure?.message).toBeUndefined();
    expect(mixed).toEqual(['streams', 'undelete']);
  },
);

test('mixed seeds: a compacted topic grows while its policy is lifted', async () => {
  const { failure, mixed } = await run(1, ['compaction', 'tiering', 'add-partitions']);
  expect(failure?.message).toBeUndefined();
  expect(mixed).toContain('add-partitions');
});

test('mixed seeds: the leaders of a topic and of its coordinators follow preferred and drained zones, beside a mirror without zones', async () => {
  const { failure, mixed } = await run(1, ['transactions', 'mirror', 'leader-zones', 'add-partitions']);
  expect(failure?.message).toBeUndefined();
  expect(mixed).toContain('leader-zones');
});

test('mixed seeds: clients race for keys beside deposed leaders, a move and a new disk', async () => {
  const { failure, keys } = await run(1, ['keys', 'move-replica', 'replace-disk']);
  expect(failure?.message).toBeUndefined();
  expect(keys?.coverage.deposedLeaders).toBe(2);
  expect(keys?.coverage.conflicts).toBeGreaterThan(0);
});
