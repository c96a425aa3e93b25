import { expect, test } from 'vitest';
import { dueEnds } from '../src/world/tier-liveness.ts';

test('uploads: only commits of groups from the last five seconds may be unsaved', () => {
  const dueEnd = dueEnds(40_000);
  const at = (topic: string, nowMs: number): number => dueEnd({ topic, key: topic, committedEnd: nowMs, nowMs });
  for (const topic of ['__consumer_offsets', 'orders']) expect(at(topic, 35_000)).toBe(35_000);
  expect(at('__consumer_offsets', 40_000)).toBe(35_000);
  expect(at('orders', 40_000)).toBe(40_000);
});
