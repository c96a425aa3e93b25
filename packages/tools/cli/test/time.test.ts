import { expect, test } from 'vitest';
import { parseTime } from '../src/input/time.ts';

const NOW_MS = Date.UTC(2026, 4, 12, 12);

test.each([
  ['2026-05-12', '2026-05-12T00:00:00.000Z'],
  ['2026-05', '2026-05-01T00:00:00.000Z'],
  ['2026-05-12T14:30', '2026-05-12T14:30:00.000Z'],
  ['2026-05-12T14:30:15.5', '2026-05-12T14:30:15.500Z'],
  ['2026-05-12T14:30:15,123456789+02:00', '2026-05-12T12:30:15.123Z'],
  ['2026-05-12T00:30:00-0330', '2026-05-12T04:00:00.000Z'],
  ['2026-05-12T14Z', undefined],
  ['2024-02-29', '2024-02-29T00:00:00.000Z'],
  ['1778544000000', '2026-05-12T00:00:00.000Z'],
  ['-15m', '2026-05-12T11:45:00.000Z'],
  ['2026-02-29', undefined],
  ['2026-06-31', undefined],
  ['2026-13-01', undefined],
  ['2026-05-12T24:00', undefined],
  ['12.05.2026', undefined],
  ['05/12/2026', undefined],
  ['2026-5-12', undefined],
  ['1969-12-31', undefined],
  ['', undefined],
])('time: %s', (text, expected) => {
  if (expected === undefined) expect(() => parseTime(text, NOW_MS)).toThrow('is not a time');
  else expect(new Date(parseTime(text, NOW_MS)).toISOString()).toBe(expected);
});

test.each([
  ['1798200000', '1798200000 looks like seconds, but times are in ms: write 1798200000000'],
  ['20270101', '20270101 looks like the date 2027-01-01'],
])('time: %s is not taken for ms', (text, message) => {
  expect(() => parseTime(text, NOW_MS)).toThrow(message);
});
