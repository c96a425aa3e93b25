import { DataError } from '@moldau/connect';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TimeZone } from '../src/sql/time-zone.ts';
import { formatTime, formatTimestamp, parseTime, parseTimestamp } from '../src/sql/times.ts';

test('SQL times: text keeps every microsecond, also before 1970 and before the year 1', async () => {
  await fc.assert(
    fc.property(fc.bigInt(-(2n ** 57n), 2n ** 62n), fc.bigInt(-(2n ** 41n), 2n ** 41n), (timestamp, time) => {
      expect(parseTimestamp(formatTimestamp(timestamp, { hasTime: true }))).toBe(timestamp);
      expect(parseTime(formatTime(time))).toBe(time);
    }),
  );
});

test('SQL times: an offset counts with its minutes, and a day that does not exist is rejected', () => {
  expect(parseTimestamp('1969-12-31T20:30:00.000001-03:30')).toBe(1n);
  for (const text of ['2023-02-29', '2024-00-10', 'now', '']) expect(() => parseTimestamp(text)).toThrow(DataError);
});

test.each([
  ['Europe/Prague', '2024-10-27 01:00:00', 60n],
  ['Europe/Prague', '2024-03-31 01:00:00', 0n],
  ['America/New_York', '2024-11-03 06:00:00', 60n],
  ['Australia/Lord_Howe', '2024-04-06 15:00:00', 30n],
])(
  'SQL times: when %s changes its clocks at %s, no later row gets a time below the limit',
  (name, change, minutesBack) => {
    const zone = new TimeZone(name);
    const minute = 60_000_000n;
    let lowest = parseTimestamp('9999-01-01');
    for (let minutes = 240n; minutes > -240n; minutes -= 5n) {
      const instant = parseTimestamp(change) + minutes * minute;
      const local = zone.localOf(instant);
      const repeat = minutes < 0n && minutes >= -minutesBack ? minutesBack * minute : 0n;
      if (local < lowest) lowest = local;
      expect(zone.localMinFrom(instant)).toBeLessThanOrEqual(lowest);
      expect([zone.localMinFrom(instant), zone.instantOf(local)]).toEqual([local - repeat, instant + repeat]);
    }
  },
);
