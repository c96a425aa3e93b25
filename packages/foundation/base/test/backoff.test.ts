import { expect, test } from 'vitest';
import { Backoff, DoublingDelay, exponentialBackoffMs, type Random } from '../src/index.ts';

test('back-off: the delay doubles up to the maximum, after any number of failures', () => {
  const delaysMs = [1, 2, 3, 4, 5000].map((failures) => exponentialBackoffMs({ msMin: 20, msMax: 100 }, failures));
  expect(delaysMs).toEqual([20, 40, 80, 100, 100]);
  expect(exponentialBackoffMs({ msMin: 0, msMax: 100 }, 5000)).toBe(0);
});

test('back-off: jitter shortens the delays, and a reset starts them again', () => {
  const middle: Random = { uint32: () => 2 ** 31, bytes: (count) => new Uint8Array(count) };
  const backoff = new Backoff(middle, { msMin: 20, msMax: 100 });
  expect([backoff.next(), backoff.next()]).toEqual([15, 30]);
  backoff.reset();
  expect(backoff.next()).toBe(15);
});

test('doubling delay: it doubles with each lapse, and starts again after a calm time', () => {
  const delay = new DoublingDelay({ msMin: 10, msMax: 50 }, 1000);
  expect([delay.ms, ...[0, 0, 999, 0].map((calmMs) => delay.raise(calmMs))]).toEqual([0, 10, 20, 40, 50]);
  delay.excuse(2);
  expect([delay.ms, delay.raise(1000)]).toEqual([20, 10]);
});
