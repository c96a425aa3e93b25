import { expect, test } from 'vitest';
import { AckGaps } from '../src/report/ack-gaps.ts';

test('ack gaps: the longest gap of a partition includes an open one', () => {
  const gaps = new AckGaps(2, 0);
  gaps.acknowledged(0, 10);
  gaps.acknowledged(0, 12);
  expect(gaps.longestMs(15)).toEqual([10, 15]);
});

test('ack gaps: after a reset, an open gap counts from the last acknowledgement', () => {
  const gaps = new AckGaps(1, 0);
  gaps.acknowledged(0, 100);
  gaps.reset();
  gaps.acknowledged(0, 350);
  gaps.acknowledged(0, 351);
  expect(gaps.longestMs(352)).toEqual([250]);
});

test('ack gaps: a partition is silent until its next acknowledgement', () => {
  const gaps = new AckGaps(2, 0);
  gaps.acknowledged(0, 50);
  expect(gaps.silentSince(40)).toEqual([1]);
  gaps.acknowledged(1, 40);
  expect(gaps.silentSince(40)).toEqual([]);
});
