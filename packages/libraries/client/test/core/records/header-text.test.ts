import { utf8Encode } from '@moldau/base';
import { expect, test } from 'vitest';
import { headerText } from '../../../src/index.ts';

test.each([
  ['text is decoded as UTF-8', [utf8Encode('t1 čaj')], 't1 čaj'],
  ['an empty value is empty text', [new Uint8Array(0)], ''],
  ['a missing header is undefined', [], undefined],
  ['a null value is undefined', [null], undefined],
  ['the last of a repeated name counts', [utf8Encode('first'), utf8Encode('last')], 'last'],
  ['bytes that are not UTF-8 are replaced', [Uint8Array.of(0x61, 0xff)], 'a\uFFFD'],
])('headerText: %s', (_, values, expected) => {
  const headers = [...values.map((value) => ({ name: 'trace', value })), { name: 'Trace', value: utf8Encode('other') }];
  expect(headerText({ headers }, 'trace')).toBe(expected);
});
