import { describe, expect, test } from 'vitest';
import { TokenBucket } from '../src/index.ts';

describe('token bucket', () => {
  test('after 11 s of unused rate, a client waits as long as it has overdrawn', () => {
    const bucket = new TokenBucket(11);
    bucket.take(55, 5, 1000);
    expect(bucket.delayMs(5, 1000)).toBe(0);
    bucket.take(10, 5, 1000);
    expect(bucket.delayMs(5, 1000)).toBe(2000);
    expect(bucket.delayMs(5, 2500)).toBe(500);
    expect(bucket.delayMs(5, 3000)).toBe(0);
    expect(bucket.tokens(5, 100_000)).toBe(55);
  });

  test('a changed limit applies to what is overdrawn', () => {
    const bucket = new TokenBucket(11);
    bucket.take(110 + 11, 10, 0);
    expect(bucket.delayMs(10, 0)).toBe(1100);
    expect(bucket.delayMs(1, 0)).toBe(11_000);
  });
});
