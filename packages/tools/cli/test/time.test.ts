import { expect, onTestFinished, test, vi } from 'vitest';
import { parseTime, parseTimeOfDay } from '../src/input/time.ts';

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
  ['@-15m', '2026-05-12T11:45:00.000Z'],
  ['2026-05-12 14:30:00+02', '2026-05-12T12:30:00.000Z'],
  ['2026-05-12 14:30:00 -0330', '2026-05-12T18:00:00.000Z'],
  ['2026-05-12 14:30:00.5 UTC', '2026-05-12T14:30:00.500Z'],
  ['2026-05-12 14:30 CEST', undefined],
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

test.each([
  ['10:42', '2026-05-12T12:00Z', '2026-05-12T08:42:00.000Z'],
  ['9:05:30', '2026-05-12T12:00Z', '2026-05-12T07:05:30.000Z'],
  ['14:01', '2026-05-01T12:00Z', '2026-04-30T12:01:00.000Z'],
  ['00:10', '2026-05-12T22:30Z', '2026-05-12T22:10:00.000Z'],
  // Summer time has begun that night.
  ['10:42', '2026-03-29T12:00Z', '2026-03-29T08:42:00.000Z'],
  ['23:00', '2026-03-29T12:00Z', '2026-03-28T22:00:00.000Z'],
  ['10:42Z', '2026-05-12T12:00Z', '2026-05-12T10:42:00.000Z'],
  ['10:42-05:00', '2026-05-12T12:00Z', '2026-05-11T15:42:00.000Z'],
  ['24:00', '2026-05-12T12:00Z', undefined],
  ['1042', '2026-05-12T12:00Z', undefined],
])('time of day: %s in Prague, at %s', (text, now, expected) => {
  vi.stubEnv('TZ', 'Europe/Prague');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(parseTimeOfDay(text, Date.parse(now))).toBe(expected && Date.parse(expected));
});
