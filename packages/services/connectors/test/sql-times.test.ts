import { DataError } from '@moldau/connect';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { formatTime, formatTimestamp, parseTime, parseTimestamp } from '../src/sql/times.ts';

test('SQL times: text keeps every microsecond, also before 1970 and before the year 1', () => {
  fc.assert(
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
