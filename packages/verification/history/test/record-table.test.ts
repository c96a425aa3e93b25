import { expect, test } from 'vitest';
import { RecordTable } from '../src/record-table.ts';

test('record table: values are found at any distance between numbers', () => {
  const table = new RecordTable<string>();
  table.set('a', Number.MAX_SAFE_INTEGER, 'last');
  table.set('a', 0, 'first');
  table.set('a', 64, 'second');
  expect(table.get('a', 64)).toBe('second');
  expect(table.get('a', 1)).toBeUndefined();
  expect(table.get('b', 0)).toBeUndefined();
  const told = new Map<string, string>();
  table.forEach((key, sequence, value) => {
    told.set(`${key}#${sequence}`, value);
  });
  expect(Object.fromEntries(told)).toEqual({ 'a#0': 'first', 'a#64': 'second', 'a#9007199254740991': 'last' });
});

test.each([-1, 0.5, Number.NaN, 2 ** 53])('record table: the invalid record number %s is rejected', (sequence) => {
  expect(() => new RecordTable().set('a', sequence, true)).toThrow(`numbered from 0, and a has one with ${sequence}`);
});
