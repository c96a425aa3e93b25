import { expect, test } from 'vitest';
import { parseIsoTime, utcText } from '../src/index.ts';

test.each([
  ['1970-01-01', 0, false],
  ['1969-12-31T23:59:59Z', -1000, true],
  ['2000-02-29T23:59:59,9999+0030', 951_866_999_999, true],
  ['2026-12', 1_796_083_200_000, false],
  ['2026-12-31T00:00-12', 1_798_718_400_000, true],
  ['2100-03-01', 4_107_542_400_000, false],
])('ISO time: %s', (text, unixMs, hasZone) => {
  expect(parseIsoTime(text)).toEqual({ unixMs, hasZone });
});

test.each(['2100-02-29', '2026-04-31', '2026-12-32', '2026-12-00', '2026-00-01', '2026-12-31T24:00', '2026', 'Z'])(
  'ISO time: %s is rejected',
  (text) => {
    expect(parseIsoTime(text)).toBeUndefined();
  },
);

test.each([
  [-1, '1969-12-31T23:59:59.999Z'],
  [1_798_718_400_007.5, '2026-12-31T12:00:00.007Z'],
  [9e15, '9000000000000000'],
])('UTC text: %d', (unixMs, text) => {
  expect(utcText(unixMs)).toBe(text);
});
