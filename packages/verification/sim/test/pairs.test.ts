import { expect, test } from 'vitest';
import { DRAWN_ITEMS, mixedOptions } from '../src/mixed/mix.ts';
import { PAIR_SEEDS_MIN, Pairs } from '../src/mixed/pairs.ts';

const without = (left: string) => DRAWN_ITEMS.filter((item) => item !== left);

test('pairs: a long run fails for a pair that never met, although each of the two met all others', () => {
  const pairs = new Pairs();
  for (let seed = 1; seed < PAIR_SEEDS_MIN; seed++) pairs.add(without(seed % 2 === 0 ? 'mirror' : 'fork'));
  expect(pairs.shortfalls()).toEqual([]);
  pairs.add([]);
  expect(pairs.shortfalls()).toEqual([`mirror and fork met in none of ${PAIR_SEEDS_MIN} mixed seeds`]);
  pairs.add(['mirror', 'fork']);
  expect(pairs.shortfalls()).toEqual([]);
});

test('pairs: the table counts each pair, and each item alone', () => {
  const pairs = new Pairs();
  pairs.add(['tiering', 'backups']);
  pairs.add(['backups', 'compaction']);
  const [title, , ...rows] = pairs.describe().split('\n');
  expect(title).toBe('2 of 153 pairs met in 2 mixed seeds:');
  expect(rows.slice(0, 3).map((row) => row.trim().replace(/ +/g, ' '))).toEqual([
    '1 tiering 1',
    '2 backups 1 2',
    '3 compaction 0 1 1',
  ]);
});

test('pairs: the seeds of a long run draw every pair', () => {
  const pairs = new Pairs();
  for (let seed = 1; seed <= PAIR_SEEDS_MIN; seed++) pairs.add(mixedOptions(seed).mix ?? []);
  expect(pairs.shortfalls()).toEqual([]);
});

test('pairs: long absences in which no broker misses a deletion fail the run', () => {
  const pairs = new Pairs();
  for (let count = 0; count < 4; count++) pairs.add(['compaction'], ['compaction', 'long-absence']);
  expect(pairs.shortfalls()).toEqual(['a broker has missed a deletion in 0 of 4 long absences, at least 1 expected']);
  pairs.add(['long-absence'], ['long-absence']);
  expect(pairs.shortfalls()).toEqual([]);
});
