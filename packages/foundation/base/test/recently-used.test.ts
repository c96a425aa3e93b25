import { expect, test } from 'vitest';
import { RecentlyUsed } from '../src/index.ts';

const kept = (map: RecentlyUsed<string, number>): string => [...'abcd'].filter((key) => map.get(key)).join('');

test('recently used: a full map drops the entry that was read or set longest ago', () => {
  const map = new RecentlyUsed<string, number>({ entriesMax: 3 });
  for (const key of 'abc') map.set(key, 1);
  map.get('a');
  map.set('d', 1);
  expect(kept(map)).toBe('acd');
});

test('recently used: sizes add up, and a replaced or cleared entry no longer counts', () => {
  const map = new RecentlyUsed<string, number>({ entriesMax: 10, sizeMax: 10 });
  for (const key of 'abb') map.set(key, 1, 5);
  expect(kept(map)).toBe('ab');
  map.set('c', 1, 11);
  expect(kept(map)).toBe('c');
  map.clear();
  for (const key of 'ad') map.set(key, 1, 5);
  expect(kept(map)).toBe('ad');
});

test('recently used: evictUnused drops what was not used since its last call', () => {
  const evicted: number[] = [];
  const cache = new RecentlyUsed<string, number>({ entriesMax: 10 }, (value) => evicted.push(value));
  cache.set('a', 1);
  cache.set('b', 2);
  cache.evictUnused();
  cache.get('b');
  cache.evictUnused();
  expect([evicted, cache.count]).toEqual([[1], 1]);
});
