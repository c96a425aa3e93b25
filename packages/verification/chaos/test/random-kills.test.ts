import { expect, test } from 'vitest';
import { RandomKills } from '../src/workloads/pipeline/random-kills.ts';

test('random kills: the third kill waits for outputs', async () => {
  const events: string[] = [];
  let questions = 0;
  const processor = { name: 'only', kill: () => Promise.resolve(), start: () => undefined };
  const kills = new RandomKills([processor], {
    everyMs: 1,
    hasOutputsSince: () => ++questions > 3 && events.push('outputs') > 0,
    onKill: () => events.push('kill'),
  });
  await expect.poll(() => events.length, { timeout: 30_000 }).toBeGreaterThanOrEqual(4);
  await kills.stop();
  expect(events.slice(0, 4)).toEqual(['kill', 'kill', 'outputs', 'kill']);
});
