import { describe, expect, test } from 'vitest';
import { type Builder, sessions, sliding, string, type TestDriver, tumbling, type Windows } from '../../src/index.ts';
import { PartitionTime, WITNESS_COUNT } from '../../src/task/partition-time.ts';
import { FUTURE_MS_MAX, QUIET_AFTER_MS } from '../../src/task/progress.ts';
import { driverOf, finalRows, LEFT, named, OUT, output, pair, play, RIGHT } from '../dsl/scenario.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const BASE_MS = Date.UTC(2026, 0);

const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index);

const counting =
  (windows: Windows, { isRegrouped = false } = {}) =>
  (builder: Builder) => {
    const stream = builder.stream(LEFT);
    const grouped = isRegrouped ? stream.groupBy((_, key) => key ?? '', string()) : stream.groupByKey();
    grouped.windowedBy(windows).count().suppress().mapValues(String).toStream().map(named).to(OUT);
  };

describe('wrong clocks', () => {
  /** The time of the wrong truck after each position of the right one, if it sends. */
  const CLOCKS: Record<string, (rightMs: number, index: number) => number | undefined> = {
    'one record 50 minutes ahead, at first': (rightMs, index) => (index === 0 ? rightMs + 50 * MINUTE_MS : undefined),
    'one record ten years ahead': (rightMs, index) => (index === 1_100 ? rightMs + 87_600 * HOUR_MS : undefined),
    'always 50 minutes ahead': (rightMs) => rightMs + 50 * MINUTE_MS,
    'always two minutes ahead': (rightMs) => rightMs + 2 * MINUTE_MS,
    'a fast clock': (rightMs, index) => rightMs + 200 * index,
    'always in 1970': (_, index) => 1_000 * index,
  };
  const TOPOLOGIES = {
    tumbling: counting(tumbling('1m')),
    'after a repartition': counting(tumbling('1m'), { isRegrouped: true }),
    sessions: counting(sessions(500)),
    sliding: counting(sliding(500)),
  };

  describe.each(Object.entries(TOPOLOGIES))('%s', (_topology, define) => {
    const resultsWith = (clock: (typeof CLOCKS)[string]): string[] => {
      const driver = driverOf(define);
      const positions = range(1_200).flatMap((index) => {
        const right = { key: 'right', value: '', timestamp: BASE_MS + 1_000 * index };
        const timestamp = clock(right.timestamp, index);
        return timestamp === undefined ? [right] : [{ key: 'wrong', value: '', timestamp }, right];
      });
      driver.pipe(LEFT, positions.slice(0, 700));
      driver.restart();
      driver.pipe(LEFT, [...positions.slice(700), { key: 'end', value: '', timestamp: BASE_MS + HOUR_MS }]);
      return driver.read(OUT).flatMap(({ key, value }) => (key?.startsWith('right') ? `${key}=${value}` : []));
    };

    test('a truck with a wrong clock changes no result of another one', () => {
      const expected = resultsWith(() => undefined);
      expect(expected.length).toBeGreaterThanOrEqual(20);
      for (const [name, clock] of Object.entries(CLOCKS)) expect(resultsWith(clock), name).toEqual(expected);
    });

    test.each([
      ['an old time', BASE_MS + HOUR_MS],
      ['minutes in the future', BASE_MS + 24 * HOUR_MS + 2 * MINUTE_MS],
      ['years in the future', BASE_MS + 87_600 * HOUR_MS],
    ])('in a replay, one record with %s makes no other late after a quiet time', (_name, wrongMs) => {
      for (const [countBefore, isRestarted] of [0, 5].flatMap((count) => [
        [count, false] as const,
        [count, true] as const,
      ])) {
        const driver = driverOf(define, { partitions: 3, wallClockMs: BASE_MS + 24 * HOUR_MS });
        const positions = range(20).map((index) => ({
          key: `${index}`,
          value: '',
          timestamp: BASE_MS + 1_000 * index,
        }));
        driver.pipe(LEFT, [...positions.slice(0, countBefore), { key: 'wrong', value: '', timestamp: wrongMs }]);
        if (isRestarted) driver.restart();
        for (const _ of range(5)) driver.advanceWallClock('1m');
        driver.pipe(LEFT, positions.slice(countBefore));
        expect(driver.deadLetters, `after ${countBefore} records`).toEqual([]);
      }
    });
  });

  test('the witness of the last record counts also after a restart', () => {
    const driver = driverOf(counting(tumbling('1m')));
    play(driver, `k=a@0 k=b@${HOUR_MS} k=c@${2 * HOUR_MS}`);
    driver.restart();
    driver.advanceWallClock('10s');
    play(driver, `k=d@1 k=e@${HOUR_MS}`);
    expect(driver.deadLetters.map(({ timestamp }) => timestamp)).toEqual([1]);
  });

  test('a record that is ahead is counted in its own window', () => {
    const driver = driverOf(counting(tumbling('1m')));
    play(driver, `k=a@0 k=b@${HOUR_MS} k=c@1 k=d@${2 * HOUR_MS}`);
    expect(finalRows(driver)).toEqual({ 'k[0,60000]': '2', 'k[3600000,3660000]': '1' });
  });

  test('one later record closes the windows, also across a restart', () => {
    const driver = driverOf(counting(tumbling('1m')));
    play(driver, `k=a@${BASE_MS} k=b@${BASE_MS + HOUR_MS}`);
    driver.restart();
    expect(driver.read(OUT)).toHaveLength(1);
    play(driver, `k=c@${BASE_MS}`);
    expect(driver.dropped.late).toBe(1);
  });

  test('the witnesses of a jump count also across restarts', () => {
    const driver = driverOf(counting(tumbling('1m')));
    const positions = range(WITNESS_COUNT).map((index) => ({
      key: 'k',
      value: '',
      timestamp: BASE_MS + 1_000 * index,
    }));
    driver.pipe(LEFT, positions.slice(0, -1));
    driver.restart();
    play(driver, `wrong=a@${BASE_MS + HOUR_MS} k=late@${BASE_MS}`);
    driver.pipe(LEFT, positions.slice(-1));
    expect(driver.deadLetters.map(({ timestamp }) => timestamp)).toEqual([BASE_MS]);
  });

  test('a record that is ahead runs no punctuation, and expires no partner of a join', () => {
    const times: number[] = [];
    const driver: TestDriver = driverOf((builder) => {
      const left = builder.stream(LEFT);
      left.process((context) => {
        context.schedule('10s', 'stream-time', (nowMs) => times.push(nowMs));
        return () => undefined;
      });
      left.leftJoin(builder.stream(RIGHT), pair, { within: '5s' }).to(OUT);
    });
    play(driver, `k=a@0 j=b@${HOUR_MS} k=c@10000 >k=X@1`);
    expect([output(driver), times]).toEqual(['k=aX@1', [0, 10_000]]);
  });

  test('a window waits for the records that a left join before it holds', () => {
    const driver = driverOf((builder) =>
      builder
        .stream(LEFT)
        .leftJoin(builder.stream(RIGHT), pair, { within: 50, grace: 0 })
        .groupByKey()
        .windowedBy(tumbling(10, { grace: 0 }))
        .count()
        .mapValues(String)
        .toStream()
        .map(named)
        .to(OUT),
    );
    play(driver, 'j=a@1 k=b@40 >k=X@41 i=c@60');
    expect(finalRows(driver)).toEqual({ 'k[40,50]': '1', 'j[0,10]': '1' });
  });
});

describe('time of a partition', () => {
  function partition(timeMs: number, wallMs: number) {
    let passedMs = 0;
    const host = {
      reports: new Map(),
      quietAfterMs: QUIET_AFTER_MS,
      nowMs: () => passedMs,
      horizonMs: () => wallMs + passedMs + FUTURE_MS_MAX,
    };
    const time = new PartitionTime({ time: host, wallClockMs: () => wallMs + passedMs }, { timeMs });
    return {
      time,
      /** Returns its time after it has been at its end for so long. */
      after(idleMs: number): number {
        time.noteEnd();
        passedMs += idleMs;
        time.noteEnd();
        return time.timeMs;
      },
    };
  }

  test.each([
    ['dense', 100],
    ['sparse', 5 * MINUTE_MS],
  ])('it follows a %s backlog after a night', (_name, stepMs) => {
    const { time } = partition(BASE_MS, 2 * BASE_MS);
    const timeAt = (index: number): number => BASE_MS + 12 * HOUR_MS + index * stepMs;
    for (const index of range(5 * WITNESS_COUNT)) time.note(timeAt(index), timeAt(index));
    expect(time.timeMs).toBeGreaterThanOrEqual(timeAt(stepMs === 100 ? 5 * WITNESS_COUNT - 1 : 3 * WITNESS_COUNT - 5));
  });

  const WALL_MINUTE = 120;
  test.each([
    ['one record of the present counts at once', [WALL_MINUTE], [WALL_MINUTE, WALL_MINUTE, WALL_MINUTE]],
    ['one old record never counts', [60], [0, 0, 0]],
    ['one record of the future never counts, also when the clock reaches it', [WALL_MINUTE + 2], [0, 0, 0]],
    ['one record within the default grace counts when it is quiet', [1], [0, 1, 1]],
    ['two records count when it is quiet', [60, 61], [0, 61, 61]],
    ['of sparse records, all but the last count', [10, 20, 30], [0, 20, 20]],
    ['a record after a wrong one counts', [60, 10], [0, 10, 10]],
    ['two records of the future count up to the wall clock', [200, 200], [0, WALL_MINUTE + 1, WALL_MINUTE + 2]],
  ])('after a jump, %s', (_name, minutes, expected) => {
    const { time, after } = partition(BASE_MS, BASE_MS + WALL_MINUTE * MINUTE_MS);
    for (const minute of minutes) time.note(BASE_MS + minute * MINUTE_MS, 0);
    expect([0, MINUTE_MS, MINUTE_MS].map((idleMs) => (after(idleMs) - BASE_MS) / MINUTE_MS)).toEqual(expected);
  });

  test('small steps do not take it beyond the wall clock, and the last one counts when the clock reaches it', () => {
    const { time, after } = partition(BASE_MS, BASE_MS);
    for (const index of range(60)) {
      time.noteWaiting(BASE_MS + 10_000 * index);
      time.note(BASE_MS + 10_000 * index, BASE_MS + 10_000 * index);
    }
    expect(after(0)).toBe(BASE_MS);
    time.note(BASE_MS + 200, BASE_MS + 200);
    expect([after(100), after(1_000)]).toEqual([BASE_MS + 100, BASE_MS + 200]);
  });

  test('in a backlog, small steps do not take it beyond the timestamps of their records', () => {
    const { time } = partition(BASE_MS, 2 * BASE_MS);
    for (const index of range(60)) time.note(BASE_MS + 10_000 * index, BASE_MS + 7);
    expect(time.timeMs).toBe(BASE_MS + 7);
  });

  test.each([
    ['alone', () => []],
    ['beside a clock that is ahead', (rightMs: number) => [rightMs + 10 * MINUTE_MS]],
  ])('it follows a feed that lags and never pauses, %s', (_name, others) => {
    const { time, after } = partition(-1, BASE_MS + HOUR_MS);
    const times = range(20).map((second) => {
      const rightMs = BASE_MS + 1_000 * second;
      for (const timeMs of [rightMs, ...others(rightMs)]) time.note(timeMs, rightMs + HOUR_MS);
      return after(1_000);
    });
    expect(times).toEqual(range(20).map((second) => (second < 4 ? -1 : BASE_MS + 1_000 * second)));
  });

  test('one right record refutes many wrong ones in a row', () => {
    const { time, after } = partition(BASE_MS, 2 * BASE_MS);
    for (const index of range(600)) time.note(BASE_MS + HOUR_MS + index, 0);
    time.note(BASE_MS + 1, 0);
    expect(after(QUIET_AFTER_MS)).toBe(BASE_MS + 1);
  });

  test('no number of values takes it beyond the timestamps of their records', () => {
    const { time } = partition(BASE_MS, 2 * BASE_MS);
    for (const index of range(3 * WITNESS_COUNT)) time.note(BASE_MS + HOUR_MS + index, BASE_MS + 7);
    expect(time.timeMs).toBe(BASE_MS + 7);
  });
});
