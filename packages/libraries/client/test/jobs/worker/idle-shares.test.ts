import { expect, test } from 'vitest';
import { idleShares } from '../../../src/jobs/worker/idle-shares.ts';

test('idle shares: brokers may push as many records as there are idle handlers', () => {
  expect(idleShares(10, 3, false)).toEqual([4, 3, 3]);
  expect(idleShares(10, 3, true)).toEqual([4, 3, 3]);
  expect(idleShares(2, 3, false)).toEqual([1, 1, 0]);
  expect(idleShares(0, 3, true)).toEqual([0, 0, 0]);
  expect(idleShares(5, 0, true)).toEqual([]);
});

test('idle shares: when nothing arrives, each broker may push a record', () => {
  expect(idleShares(1, 3, true)).toEqual([1, 1, 1]);
});
