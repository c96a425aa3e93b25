import { expect, test } from 'vitest';
import { WrappingNumbers } from '../src/index.ts';

test('wrapping numbers: they pass the end of 32 bits at once', () => {
  const numbers = new WrappingNumbers();
  const taken = Array.from({ length: 5 }, () => numbers.next(new Set()));
  expect(taken).toEqual([2 ** 32 - 3, 2 ** 32 - 2, 2 ** 32 - 1, 1, 2]);
});

test('wrapping numbers: a number that is still in use is skipped', () => {
  const numbers = new WrappingNumbers(6);
  const taken = Array.from({ length: 5 }, () => numbers.next(new Set([1, 4])));
  expect(taken).toEqual([3, 5, 2, 3, 5]);
});
