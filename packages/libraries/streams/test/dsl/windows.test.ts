import { describe, expect, test } from 'vitest';
import {
  hopping,
  int64,
  json,
  sessions,
  sessionWindowed,
  sliding,
  string,
  topic,
  tumbling,
  type Windows,
  windowed,
} from '../../src/index.ts';
import { driverOf, type Event, events, feed, finalRows, holds, LEFT, named, OUT, output, play } from './scenario.ts';

/** Collects the values of each window in a list that it changes in place. */
function collecting(windows: Windows, { isFinal = false } = {}) {
  return driverOf((builder) => {
    const table = builder
      .stream(LEFT)
      .groupByKey()
      .windowedBy(windows)
      .aggregate({
        store: 'lists',
        value: json<string[]>(),
        initial: () => [],
        add(list, value) {
          list.push(value);
          return list;
        },
        merge: (list, other) => [...list, ...other],
      });
    (isFinal ? table.suppress() : table)
      .mapValues((list) => list.toSorted().join(''))
      .toStream()
      .map(named)
      .to(OUT);
  });
}

const textOf = (all: readonly Event[]): string =>
  all
    .map(({ value }) => value)
    .sort()
    .join('');

describe('windows', () => {
  test.each<[string, Windows, string, string, number]>([
    [
      'tumbling',
      tumbling(10, { grace: 2 }),
      'k=a@9 k=b@11 k=c@1 j=d@12 k=e@2',
      'k[0,10]=a@9 k[10,20]=b@11 k[0,10]=ac@9 j[10,20]=d@12',
      1,
    ],
    [
      'hopping',
      hopping(10, { grace: 0, advance: 5 }),
      'k=a@3 k=b@10 k=c@7',
      'k[0,10]=a@3 k[5,15]=b@10 k[10,20]=b@10',
      1,
    ],
    ['sliding', sliding(10, { grace: 0 }), 'k=a@20 k=b@25 k=c@5', 'k[10,20]=a@20 k[21,31]=b@25 k[15,25]=ab@25', 1],
    [
      'session',
      sessions(5, { grace: 9 }),
      'k=a@10 k=b@20 k=c@15 k=d@1',
      'k[10,10]=a@10 k[20,20]=b@20 k[10,10]=-@10 k[20,20]=-@20 k[10,20]=abc@20',
      1,
    ],
  ])('%s: each update, and the late records', (_name, windows, input, expected, late) => {
    const driver = collecting(windows);
    play(driver, input);
    expect(output(driver)).toBe(expected);
    expect(driver.dropped.late).toBe(late);
  });

  test.each([false, true])('hopping windows equal a model; only final results: %s', async (isFinal) => {
    await holds(events, (all) => {
      const driver = collecting(hopping(10, { advance: 4, grace: 3 }), { isFinal });
      feed(driver, all);
      const nowAt = (index: number): number => Math.max(...all.slice(0, index + 1).map((it) => it.timestamp));
      const firstStartOf = (timestamp: number): number => 4 * Math.max(0, Math.ceil((timestamp - 9) / 4));
      const expected: Record<string, string> = {};
      for (let start = 0; start + (isFinal ? 13 : 0) <= nowAt(all.length); start += 4) {
        const taken = all.filter(
          ({ timestamp }, index) =>
            timestamp >= start && timestamp < start + 10 && nowAt(index) < firstStartOf(timestamp) + 13,
        );
        for (const { key } of taken)
          expected[`${key}[${start},${start + 10}]`] = textOf(taken.filter((it) => it.key === key));
      }
      if (!isFinal) expect(finalRows(driver)).toEqual(expected);
      else
        expect(
          driver
            .read(OUT)
            .map(({ key, value }) => [key, value])
            .sort(),
        ).toEqual(Object.entries(expected).sort());
    });
  });

  test('sliding windows equal a model', async () => {
    await holds(events, (all) => {
      const driver = collecting(sliding(8, { grace: 100 }));
      feed(driver, all);
      const expected: Record<string, string> = {};
      for (const { key, timestamp } of all) {
        for (const start of [Math.max(0, timestamp - 8), timestamp + 1]) {
          const inside = all.filter((it) => it.key === key && it.timestamp >= start && it.timestamp <= start + 8);
          if (inside.length > 0) expected[`${key}[${start},${start + 8}]`] = textOf(inside);
        }
      }
      expect(finalRows(driver)).toEqual(expected);
    });
  });

  test('sessions equal a model, also across segments', async () => {
    await holds(events, (drawn) => {
      const all = drawn.map((event) => ({ ...event, timestamp: event.timestamp * 10_000 }));
      const driver = collecting(sessions('50s', { grace: '1h' }));
      feed(driver, all);
      const runs: Event[][] = [];
      for (const event of all.toSorted((a, b) => a.timestamp - b.timestamp)) {
        const run = runs.find((it) =>
          it.some(({ key, timestamp }) => key === event.key && event.timestamp - timestamp <= 50_000),
        );
        if (run) run.push(event);
        else runs.push([event]);
      }
      const rows = runs.map((run) => [`${run[0]?.key}[${run[0]?.timestamp},${run.at(-1)?.timestamp}]`, textOf(run)]);
      expect(finalRows(driver)).toEqual(Object.fromEntries(rows));
    });
  });

  test.each([sliding(8, { grace: 2 }), sessions(4, { grace: 2 })])(
    '$kind: neither restarts nor `keep` change the output',
    async (windows) => {
      await holds(events, (all) => {
        const [restarted, kept] = [collecting(windows), collecting({ ...windows, keepMs: 1_000 })];
        feed(restarted, all);
        feed(
          kept,
          all.map((event) => ({ ...event, restartsAfter: false })),
        );
        expect(output(restarted)).toBe(output(kept));
      });
    },
  );

  test('a suppressed session comes once, without the sessions that it has merged', () => {
    const driver = collecting(sessions(5, { grace: 0 }), { isFinal: true });
    play(driver, 'k=a@1 k=b@4 j=c@9');
    expect(output(driver)).toBe('');
    play(driver, 'j=d@10');
    expect(output(driver)).toBe('k[1,4]=ab@4');
  });

  test('queries find the windows that overlap a time, until they expire', () => {
    const driver = collecting(tumbling(10, { grace: 0, keep: 100 }));
    play(driver, 'k=a@5 k=b@25 j=c@35 k=d@45 k=e@95');
    const starts = (range: object) =>
      driver.store('lists', { key: 'k', ...range }).map(({ window }) => window?.startMs);
    expect(starts({})).toEqual([0, 20, 40, 90]);
    expect(starts({ fromMs: 29, toMs: 40 })).toEqual([20, 40]);
    expect(starts({ fromMs: 30, toMs: 39 })).toEqual([]);
    play(driver, 'j=f@1000');
    expect(driver.store('lists')).toEqual([
      { key: 'j', window: { startMs: 1_000, endMs: 1_010 }, value: ['f'], timestamp: 1_000 },
    ]);
  });

  test('keys have the bytes of Kafka, and all windows of a key one partition', () => {
    const window = { key: 'k', startMs: 2 ** 40 + 1, endMs: 2 ** 40 + 3 };
    const [time, session] = [windowed(string(), 2), sessionWindowed(string())];
    expect(Buffer.from(time.encode(window)).toString('hex')).toBe('6b0000010000000001');
    expect(Buffer.from(session.encode(window)).toString('hex')).toBe('6b00000100000000030000010000000001');
    for (const codec of [time, session]) expect(codec.decode(codec.encode(window))).toEqual(window);
    expect(() => time.decode(Uint8Array.of(1))).toThrow('at least 8 bytes');

    const counts = topic('counts', time, int64());
    const driver = driverOf(
      (builder) =>
        builder
          .stream(LEFT)
          .groupByKey()
          .windowedBy(tumbling(2, { grace: 0 }))
          .count()
          .to(counts),
      {
        partitions: 7,
      },
    );
    play(driver, 'k=a@0 k=a@2 k=a@4 k=a@6');
    expect(new Set(driver.read(counts).map(({ partition }) => partition)).size).toBe(1);
  });
});
