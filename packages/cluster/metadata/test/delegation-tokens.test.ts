import { expect, test } from 'vitest';
import { decodeBatch } from '../src/index.ts';
import { record } from './fixtures.ts';

test('delegation tokens: the sample of level 7 is read', () => {
  const token = '0a0174 1206557365723a61 1a06557365723a62 2206557365723a63 2801 3005 38a846';
  const sample = Buffer.from(`0801 1225 8a0122 ${token} 1206 920103 0a0174`.replaceAll(' ', ''), 'hex');
  expect(decodeBatch(sample).records).toEqual([record.token('t', 5), record.noToken('t')]);
});
