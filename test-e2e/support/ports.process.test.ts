import { freePort } from '@moldau/harness';
import { expect, test } from 'vitest';

test('ports of tests: none is given out twice, although nothing listens on it', async () => {
  // Among 300 ports that are only drawn at random, some would be the same.
  const firsts = await Promise.all(Array.from({ length: 150 }, () => freePort(2)));
  expect(new Set(firsts.flatMap((first) => [first, first + 1])).size).toBe(300);
});
