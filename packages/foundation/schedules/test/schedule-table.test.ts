import { present, utf8Encode } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { RoundPlanner } from '../src/round-planner.ts';
import { definitionRecord, progressRecord } from '../src/schedule-records.ts';
import { ScheduleTable } from '../src/schedule-table.ts';
import { runRounds } from './run-rounds.ts';
import { unixMsOf } from './unix-ms.ts';

// Samples of version 1. Every later client must read them.
const NIGHTLY =
  '{"version":1,"topic":"mails","cron":"0 2 * * *","timeZone":"Europe/Prague","missed":"once","key":"aw==","value":"dg==","partitionKey":"cA==","sinceMs":1735689600000}';
const PROGRESS =
  '{"version":1,"throughMs":1735866000000,"lastTickMs":1735866000000,"skippedFirstMs":1735693200000,"skippedLastMs":1735779600000}';
const EVERY = '{"version":1,"topic":"mails","everyMs":1000,"missed":"all","key":null,"value":"dg=="}';
const CLOCK = '{"version":1}';

type Row = readonly [key: string, value: string | null, timestamp: number];

function tableOf(...rows: Row[]): ScheduleTable {
  const table = new ScheduleTable();
  for (const [key, value, timestamp] of rows)
    table.apply({ key: utf8Encode(key), value: value === null ? null : utf8Encode(value), timestamp });
  return table;
}

describe('the table of schedules', () => {
  test('reads and writes the samples of version 1', () => {
    const table = tableOf(['progress/a/b', PROGRESS, 1], ['schedule/a/b', NIGHTLY, 2], ['other', '?', 3]);
    expect(table.describe('a/b', 0)).toEqual({
      name: 'a/b',
      warnings: [],
      cron: '0 2 * * *',
      timeZone: 'Europe/Prague',
      missed: 'once',
      key: utf8Encode('k'),
      value: utf8Encode('v'),
      nextTickMs: unixMsOf('2025-01-04T01:00Z'),
      lastTickMs: unixMsOf('2025-01-03T01:00Z'),
      skipped: { firstMs: unixMsOf('2025-01-01T01:00Z'), lastMs: unixMsOf('2025-01-02T01:00Z') },
    });
    expect(definitionRecord('a/b', present(table.definition('a/b'), 'it')).value).toEqual(utf8Encode(NIGHTLY));
    expect(progressRecord('a/b', present(table.progress('a/b'), 'it')).value).toEqual(utf8Encode(PROGRESS));
  });

  test.each<[string, Row[], number]>([
    ['a second equal definition keeps the start', [['schedule/a', EVERY, 9_500]], 2_000],
    ['other times begin anew', [['schedule/a', EVERY.replace('1000', '3000'), 9_500]], 12_000],
    [
      'a removed schedule begins anew',
      [
        ['schedule/a', null, 2_000],
        ['schedule/a', EVERY, 9_500],
      ],
      10_000,
    ],
    [
      'a removed schedule repeats no tick after the clock was set back',
      [
        ['progress/a', '{"version":1,"throughMs":7000}', 7_001],
        ['schedule/a', null, 7_500],
        ['schedule/a', EVERY, 3_500],
      ],
      8_000,
    ],
    ['a damaged progress repeats no tick', [['progress/a', '{', 7_001]], 8_000],
  ])('%s', (_, rows, nextTickMs) => {
    expect(tableOf(['schedule/a', EVERY, 1_500], ...rows).nextTickMs('a')).toBe(nextTickMs);
  });

  test.each([
    ['null', 'field version'],
    ['{"version":2}', 'it has version 2'],
    [EVERY.replace('1000', '0'), 'an interval must be'],
    [EVERY.replace('dg==', '?'), 'not base64'],
    [NIGHTLY.replace('Prague', 'Brno'), 'time zone'],
  ])('reports the definition %s', (value, problem) => {
    expect(tableOf(['schedule/a', value, 0]).describe('a', 0)).toEqual({
      name: 'a',
      problem: expect.stringContaining(problem),
      warnings: [],
    });
  });
});

describe('the planner of rounds', () => {
  test('isolates a schedule whose job fails all others of its round', () => {
    const table = tableOf(...Array.from({ length: 300 }, (_, index): Row => [`schedule/${index}`, NIGHTLY, 0]));
    const planner = new RoundPlanner(table);
    for (let round = 0; round < 30; round++) {
      table.clockMs = Math.max(table.clockMs, planner.nextRoundMs());
      const parts = planner.plan();
      for (const part of parts) {
        if (parts.some(({ name }) => name === '7')) planner.refused(part, 'no', parts.length);
        else table.apply({ ...progressRecord(part.name, part.progress), timestamp: table.clockMs });
      }
    }
    expect(table.names().filter((name) => table.progress(name) === undefined)).toEqual(['7']);
  });

  test('tries a refused schedule again after the clock was set back', () => {
    const table = tableOf(['schedule/a', EVERY, 0], ['clock', CLOCK, 86_400_000]);
    const planner = new RoundPlanner(table);
    for (const part of planner.plan()) planner.refused(part, 'no', 1);
    expect(planner.due()).toEqual([]);
    table.clockMs = 5_000;
    expect(planner.due()).toEqual(['a']);
  });

  test.each([
    ['has skipped it while it was ahead', '2025-01-01T01:00Z', ['2025-01-01T01:00Z']],
    ['is behind, and before the skipped ticks', '2024-12-31T01:00Z', []],
    ['is behind, and after the skipped ticks', '2025-01-03T01:00Z', []],
  ])('knows whether a tick is due when the clock %s', (_, now, ticks) => {
    const table = tableOf(['schedule/a', NIGHTLY, 0], ['progress/a', PROGRESS, unixMsOf('2025-01-03T09:00Z')]);
    table.clockMs = unixMsOf(now);
    expect(runRounds(table)).toEqual(ticks.map(unixMsOf));
  });

  test('spreads large jobs over rounds, and skips none', () => {
    const table = tableOf(
      ['schedule/a', EVERY.replace('dg==', btoa('v'.repeat(16_384))), 0],
      ['clock', CLOCK, 500_000],
    );
    expect(new RoundPlanner(table).plan().map(({ progress }) => progress)).toEqual([
      { throughMs: 64_000, lastTickMs: 64_000 },
    ]);
  });

  test('forgets a removed schedule a day after its last tick', () => {
    const table = tableOf(['schedule/a', EVERY, 0], ['progress/a', PROGRESS, 0], ['progress/b', PROGRESS, 0]);
    table.clockMs = unixMsOf('2025-01-04T01:00Z');
    expect(new RoundPlanner(table).expired()).toEqual([]);
    table.clockMs++;
    expect(new RoundPlanner(table).expired()).toEqual(['b']);
  });
});
