import { expect, test } from 'vitest';
import { parseRanges, resentEnd, truncated, withRange } from '../src/dead-letters/resent-ranges.ts';

test('dead-letter: the memory of earlier runs does not grow without need', () => {
  const [ann, all] = [{ search: 'ann' }, {}];
  const ranges = [
    { start: 0, end: 5, of: ann },
    { start: 0, end: 2, of: { group: 'g' } },
  ];
  expect(withRange(ranges, { start: 3, end: 9, of: ann }, 2)).toEqual([{ start: 0, end: 9, of: ann }]);
  expect(withRange(ranges, { start: 0, end: 4, of: all }, 0)).toEqual([ranges[0], { start: 0, end: 4, of: all }]);
});

test('dead-letter: joined ranges have the epoch of their last letter', () => {
  const ranges = [{ start: 0, end: 5, epoch: 2, of: {} }];
  expect(withRange(ranges, { start: 0, end: 3, epoch: 1, of: {} }, 0)).toEqual([
    { ...ranges[0], earlier: [{ offset: 3, leaderEpoch: 1 }] },
  ]);
  expect(withRange(ranges, { start: 5, end: 5, of: {} }, 0)).toEqual(ranges);
  expect(withRange(ranges, { start: 5, end: 7, epoch: 3, of: {} }, 0)).toEqual([
    { start: 0, end: 7, epoch: 3, earlier: [{ offset: 5, leaderEpoch: 2 }], of: {} },
  ]);
});

test('dead-letter: ranges with the ends of earlier epochs are read as version 0.3 stores them', () => {
  const stored = '[{"start":0,"end":7,"epoch":3,"earlier":[{"offset":5,"leaderEpoch":2}],"of":{}}]';
  expect(parseRanges('t', stored)).toEqual([
    { start: 0, end: 7, epoch: 3, earlier: [{ offset: 5, leaderEpoch: 2 }], of: {} },
  ]);
});

test('dead-letter: a truncation cuts the ranges of its epoch and those without one', () => {
  const later = { start: 4, end: 9, epoch: 2, of: {} };
  const ranges = [{ start: 0, end: 6, of: {} }, { start: 4, end: 7, epoch: 1, of: {} }, later];
  expect(truncated(ranges, { offset: 4, leaderEpoch: 1 }, 0)).toEqual([{ start: 0, end: 4, epoch: 0, of: {} }, later]);
});

test('dead-letter: the letters of a group are done up to the first gap in the ranges that had all of them', () => {
  const ranges = [
    { start: 4, end: 6, of: { group: 'g' } },
    { start: 1, end: 4, of: {} },
    { start: 6, end: 7, of: { search: 'ann' } },
    { start: 7, end: 9, of: {} },
  ];
  expect([resentEnd(ranges, 'g', 1), resentEnd(ranges, 'other', 1), resentEnd(ranges, 'g', 0)]).toEqual([6, 4, 0]);
});
