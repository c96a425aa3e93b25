import { present, utf8Decode, utf8Encode } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { decodeProgress, definitionRecord, progressRecord } from '../src/schedule-records.ts';
import { ScheduleTable } from '../src/schedule-table.ts';
import type { MissedTicks } from '../src/schedule-types.ts';
import { runRounds } from './run-rounds.ts';

const DAY_MS = 86_400_000;
/** The number of the day on which a test begins. */
const TODAY = 20_000;

/** Sets a daily schedule at noon of a day. Returns a function that shows each day's start, and returns the days of the jobs. */
function daily(missed: MissedTicks, setOn: number): (...days: number[]) => number[] {
  const table = new ScheduleTable();
  const record = definitionRecord('a', { topic: 't', timing: { everyMs: DAY_MS }, missed, key: null, value: null });
  table.apply({ ...record, timestamp: (TODAY + setOn + 0.5) * DAY_MS });
  return (...days) =>
    days.flatMap((day) => {
      table.clockMs = (TODAY + day) * DAY_MS;
      return runRounds(table).map((tickMs) => tickMs / DAY_MS - TODAY);
    });
}

describe.each(['once', 'skip', 'all'] as const)('clock jumps with missed=%s', (missed) => {
  test.each([[[]], [[366, 367]]])('a schedule that was set a year ahead goes on, after the ticks %j', (early) => {
    const pass = daily(missed, 365);
    expect(pass(...early)).toEqual(early);
    expect(pass(2.5, 3, 4)).toEqual([3, 4]);
  });

  test.each([
    ['was a year ahead', [365, 366]],
    ['was a year ahead, and had outages then', [365, 369, 373]],
    ['has jumped ahead twice', [30, 31, 365]],
    ['was ahead, right, and ahead again', [365, 1.2, 365.5]],
  ])('a schedule goes on after its clock %s', (_, wrong) => {
    const pass = daily(missed, 0);
    pass(1, ...wrong);
    expect(pass(1.5, 2, 3)).toEqual([2, 3]);
  });

  test('ticks that were made early are made again at their time', () => {
    const pass = daily(missed, 3);
    expect(pass(4, 0.5, 1, 2, 3, 4, 5)).toEqual([4, 1, 2, 3, 4, 5]);
  });

  test('a clock that falls back to where the schedule has run repeats nothing', () => {
    expect(daily(missed, 0)(1, 2, 3, 4, 1.5, 2, 3, 5)).toEqual([1, 2, 3, 4, 5]);
  });

  test.each([
    ['before the start', -10],
    ['into an outage', 3],
  ])('a clock that falls back %s repeats no later tick when it is corrected', (_, day) => {
    const pass = daily(missed, 0);
    pass(1, 10, 11, 12, day + 0.5, day + 1);
    expect(pass(12.5, 13)).toEqual([13]);
  });

  test('a clock that is a little behind repeats no job that was late', () => {
    const pass = daily(missed, 0);
    pass(1, 2.2);
    expect(pass(1.9, 2, 3)).toEqual(missed === 'skip' ? [2, 3] : [3]);
  });
});

test('clock jumps: the sample of their fields is read and written', () => {
  const sample = '{"version":1,"throughMs":5,"gaps":[[1,2],[3,4]],"leftMs":9,"ignoredSinceMs":8}';
  const gaps = [
    { firstMs: 1, lastMs: 2 },
    { firstMs: 3, lastMs: 4 },
  ];
  const progress = { throughMs: 5, gaps, leftMs: 9, ignoredSinceMs: 8 };
  const value = present(progressRecord('a', progress).value ?? undefined, 'a value');
  expect([utf8Decode(value), decodeProgress(value)]).toEqual([sample, progress]);
  for (const wrong of ['7', '[7]', '[[7]]'])
    expect(decodeProgress(utf8Encode(sample.replace('[[1,2],[3,4]]', wrong)))).toContain('gaps');
});
