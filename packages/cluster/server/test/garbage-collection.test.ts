import { expect, test } from 'vitest';
import { HeapGrowth } from '../src/garbage-collection.ts';

const MIB = 2 ** 20;
const LIGHT_LOAD = Array.from({ length: 12 }, (_, check) => 80 + check);

/** Returns the allowed growth after checks that found these sizes of buffers, in MiB. */
function percentAfter(buffers: readonly number[], heap = 60): number | undefined {
  const growth = new HeapGrowth();
  return buffers.map((each) => growth.allowedPercent({ heapBytes: heap * MIB, externalBytes: each * MIB })).at(-1);
}

test('heap growth: a light load keeps little garbage', () => {
  expect(percentAfter(LIGHT_LOAD)).toBe(30);
});

test('heap growth: a heavy load lets the heap double, also across collections', () => {
  expect(percentAfter([...LIGHT_LOAD, 160, 80, 200, 80, 200, 150, 100])).toBe(100);
});

test('heap growth: V8 decides for a large heap', () => {
  expect(percentAfter([80], 512)).toBe(0);
  expect(percentAfter(LIGHT_LOAD, 350)).toBe(0);
});

test('heap growth: the heap of many partitions is collected more rarely than a small one', () => {
  const load = Array.from({ length: 20 }, (_, check) => 6 * check);
  expect(percentAfter(load, 60)).toBe(30);
  expect(percentAfter(load, 180)).toBeGreaterThan(35);
});
