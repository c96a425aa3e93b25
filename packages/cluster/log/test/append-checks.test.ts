import { expect, test } from 'vitest';
import { copyIfOversized } from '../src/partition/append-checks.ts';

const MESSAGE = new Uint8Array(1_000_000);

test.each([100, 40_000, 499_999])('append: a batch of %i bytes does not keep a message of 1 MB in memory', (length) => {
  const kept = copyIfOversized(MESSAGE.subarray(10, 10 + length));
  expect(kept.length).toBe(length);
  expect(kept.buffer.byteLength).toBeLessThanOrEqual(2 * length);
});

test('append: a batch that makes up most of its message is not copied', () => {
  const most = MESSAGE.subarray(10, 600_000);
  expect(copyIfOversized(most)).toBe(most);
});
