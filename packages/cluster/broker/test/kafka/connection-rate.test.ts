import { expect, test } from 'vitest';
import { ConnectionRate } from '../../src/kafka/connection-rate.ts';

test('connection rate: connections within the rate are not delayed, others wait for their turn', () => {
  const rate = new ConnectionRate();
  // The connections of one second may arrive at once.
  expect(Array.from({ length: 12 }, () => rate.take(5000, 10))).toEqual([...Array(10).fill(0), 100, 200]);
  expect(rate.take(5100, 10)).toBe(200);
  expect(rate.take(7000, 10)).toBe(0);
});

test('connection rate: a connection that was given up uses no part of the rate', () => {
  const rate = new ConnectionRate();
  for (let count = 0; count < 10; count++) rate.take(0, 10);
  expect(rate.take(0, 10)).toBe(100);
  rate.giveBack(10);
  expect(rate.take(0, 10)).toBe(100);
});

test('connection rate: the maximum rate delays no connection', () => {
  const rate = new ConnectionRate();
  for (let count = 0; count < 100_000; count++) expect(rate.take(0, 2 ** 31 - 1)).toBe(0);
});
