import { describe, expect, test } from 'vitest';
import { dueTicks, type Timing, tickAfter } from '../src/ticks.ts';
import { unixMsOf } from './unix-ms.ts';

const QUARTER_MS = 900_000;
const DAY_MS = 86_400_000;

/** Days on which the clocks of a zone changed: by half an hour, two hours or a whole day, and around midnight. */
const CHANGES = Object.entries({
  'Europe/Prague': ['2025-03-30', '2025-10-26'],
  'America/New_York': ['2025-03-09', '2025-11-02'],
  'Australia/Lord_Howe': ['2025-04-06', '2025-10-05'],
  'America/Santiago': ['2025-04-06', '2025-09-07'],
  'America/Havana': ['2025-03-09', '2025-11-02'],
  'America/Nuuk': ['2025-03-30', '2025-10-26'],
  'Pacific/Chatham': ['2025-04-06', '2025-09-28'],
  'Antarctica/Troll': ['2025-03-30', '2025-10-26'],
  'Pacific/Apia': ['2011-12-30'],
}).flatMap(([zone, days]) => days.map((day) => [zone, day] as const));

function ticksBetween(timing: Timing, afterMs: number, throughMs: number): number[] {
  const tickMs = tickAfter(timing, afterMs);
  return tickMs > throughMs ? [] : [tickMs, ...ticksBetween(timing, tickMs, throughMs)];
}

describe('cron', () => {
  test.each(CHANGES)('agrees with a walk along the clock of %s around %s', (timeZone, day) => {
    const format = new Intl.DateTimeFormat('sv', { timeZone, dateStyle: 'short', timeStyle: 'short' });
    const localOf = (unixMs: number): number => unixMsOf(`${format.format(unixMs).replace(' ', 'T')}Z`);
    const [startMs, endMs] = [unixMsOf(`${day}T00:00Z`) - DAY_MS, unixMsOf(`${day}T00:00Z`) + DAY_MS];
    const quarters = Array.from({ length: 192 }, (_, index) => startMs + (index + 1) * QUARTER_MS);
    const locals = quarters.map(localOf);
    expect(localOf(endMs) - endMs).not.toBe(localOf(startMs) - startMs);
    const ticks = (cron: string): number[] => ticksBetween({ cron, timeZone }, startMs, endMs);

    expect(ticks('*/15 * * * *')).toEqual(quarters);
    expect(ticks('0 * * * *')).toEqual(quarters.filter((_, index) => Number(locals[index]) % 3_600_000 === 0));
    for (const hour of [23, 0, 1, 2, 3]) {
      for (const minute of [0, 15, 45]) {
        // A daily time ticks when the clock has reached it for the first time.
        const dayOf = (localMs: number): number => Math.floor((localMs - (hour * 60 + minute) * 60_000) / DAY_MS);
        const days = [localOf(startMs), ...locals].map(dayOf);
        const expected = quarters.filter((_, index) => Number(days[index + 1]) > Math.max(...days.slice(0, index + 1)));
        expect(ticks(`${minute} ${hour} * * *`), `${hour}:${minute}`).toEqual(expected);
      }
    }
  });

  test.each([
    ['a list of times that is skipped', '30 2,14 * * *', '2025-03-29T20:00Z', '2025-03-30T01:00Z'],
    ['a start just before the gap', '30 2 * * *', '2025-03-30T00:59:59.999Z', '2025-03-30T01:00Z'],
    ['a start within the repeated hour', '30 2 * * *', '2025-10-26T01:10Z', '2025-10-27T01:30Z'],
    ['a distant skipped time', '30 2 30 3 *', '2024-06-01T00:00Z', '2025-03-30T01:00Z'],
    ['a distant repeated time', '30 2 26 10 *', '2025-01-01T00:00Z', '2025-10-26T00:30Z'],
    ['a pace on one day of the year', '*/15 2 26 10 *', '2025-10-26T00:50Z', '2025-10-26T01:00Z'],
    ['a leap day', '0 0 29 2 *', '2021-01-01T00:00Z', '2024-02-28T23:00Z'],
    ['the last day of a month', '0 12 L * *', '2025-02-01T00:00Z', '2025-02-28T11:00Z'],
    ['a day or a weekday', '0 12 20 * MON', '2025-02-01T00:00Z', '2025-02-03T11:00Z'],
    ['a name', '@daily', '2025-07-01T00:00Z', '2025-07-01T22:00Z'],
    ['seconds', '*/10 * * * * *', '2025-07-01T00:00Z', '2025-07-01T00:00:10Z'],
  ])('handles %s', (_, cron, after, expected) => {
    expect(tickAfter({ cron, timeZone: 'Europe/Prague' }, unixMsOf(after))).toBe(unixMsOf(expected));
  });
});

describe.each([{ everyMs: 30_000 }, { cron: '*/30 * * * * *', timeZone: 'UTC' }])('missed ticks of %j', (timing) => {
  test.each([
    ['once', 60_000, [0, 30_000, 60_000], undefined],
    ['skip', 60_000, [0, 30_000, 60_000], undefined],
    ['once', 100_000, [90_000], 60_000],
    ['skip', 100_000, [60_000, 90_000], 30_000],
    ['all', 100_000, [0, 30_000, 60_000, 90_000], undefined],
  ] as const)('%s after %i ms makes %j', (missed, nowMs, ticksMs, lastMs) => {
    expect(dueTicks({ timing, missed }, { firstMs: 0, nowMs })).toEqual({
      ticksMs,
      skipped: lastMs && { firstMs: 0, lastMs },
    });
  });

  test('all makes the latest 1,000 after a century', () => {
    const nowMs = 36_500 * DAY_MS;
    expect(dueTicks({ timing, missed: 'all' }, { firstMs: 0, nowMs })).toEqual({
      ticksMs: Array.from({ length: 1_000 }, (_, index) => nowMs - (999 - index) * 30_000),
      skipped: { firstMs: 0, lastMs: nowMs - 1_000 * 30_000 },
    });
  });
});
