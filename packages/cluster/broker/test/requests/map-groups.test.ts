import { expect, test } from 'vitest';
import { mapGroups } from '../../src/requests/groups/map-groups.ts';

test('groups of a request: only a few are worked on at once, and the results keep their order', async () => {
  const groups = Array.from({ length: 20_000 }, (_, index) => index);
  let [running, runningMax] = [0, 0];
  const results = await mapGroups(groups, async (group) => {
    runningMax = Math.max(runningMax, ++running);
    await Promise.resolve();
    running--;
    return -group;
  });
  expect([runningMax, results]).toEqual([32, groups.map((group) => -group)]);
});
