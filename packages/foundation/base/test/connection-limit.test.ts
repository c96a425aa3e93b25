import { expect, test } from 'vitest';
import { ConnectionCount } from '../src/index.ts';

test('connection limit: one address and all addresses together are limited', () => {
  const count = new ConnectionCount({ connectionsMax: 3, connectionsPerAddressMax: 2 });
  expect(['a', 'a', 'a', 'b', 'c'].map((address) => count.enter(address))).toEqual([true, true, false, true, false]);
  count.leave('a');
  expect(['c', 'a'].map((address) => count.enter(address))).toEqual([true, false]);
  count.leave('c');
  expect(count.enter('a')).toBe(true);
});
