import { describe, expect, test } from 'vitest';
import { type Builder, hopping, sessions, sliding, type TestDriver, tumbling, type Windows } from '../../src/index.ts';
import { driverOf, events, feed, holds, LEFT, named, OUT, output, pair, play, RIGHT } from './scenario.ts';

type Define = (builder: Builder, options: { grace?: number }) => void;

const finalCounts =
  (windowsOf: (options: { grace?: number }) => Windows): Define =>
  (builder, options) =>
    builder
      .stream(LEFT)
      .groupByKey()
      .windowedBy(windowsOf(options))
      .count()
      .suppress()
      .mapValues(String)
      .toStream()
      .map(named)
      .to(OUT);
const joined =
  (kind: 'join' | 'leftJoin' | 'outerJoin', within: { before: number; after: number }): Define =>
  (builder, options) =>
    builder
      .stream(LEFT)
      [kind](builder.stream(RIGHT), pair, { within, ...options })
      .to(OUT);

const STEPS = Object.entries({
  tumbling: finalCounts((options) => tumbling(10, options)),
  hopping: finalCounts((options) => hopping(10, { advance: 4, ...options })),
  sliding: finalCounts((options) => sliding(5, options)),
  sessions: finalCounts((options) => sessions(4, options)),
  join: joined('join', { before: 0, after: 6 }),
  'left join': joined('leftJoin', { before: 2, after: 6 }),
  'outer join': joined('outerJoin', { before: 6, after: 0 }),
});

function finalResults(driver: TestDriver): string[] {
  play(driver, 'end=x@20000');
  return output(driver).split(' ').sort();
}

describe('late records', () => {
  test.each(STEPS)('%s: the results are those of a batch over all other records', async (name, define) => {
    for (const grace of [0, 3])
      await holds(events, (all) => {
        const hasRight = name.endsWith('join');
        const driver = driverOf((builder) => define(builder, { grace }));
        const timely = all.filter((event, index) => {
          const before = driver.dropped.late;
          feed(driver, [event], { hasRight });
          if (driver.dropped.late === before) return true;
          expect(Math.max(...all.slice(0, index).map((each) => each.timestamp))).toBeGreaterThan(
            event.timestamp + grace,
          );
          return false;
        });
        const batch = driverOf((builder) => define(builder, { grace: 1_000 }));
        feed(
          batch,
          timely.toSorted((a, b) => a.timestamp - b.timestamp),
          { hasRight },
        );
        expect(finalResults(driver)).toEqual(finalResults(batch));
      });
  });

  test.each(STEPS)('%s: the default grace is a minute', (_name, define) => {
    const driver = driverOf((builder) => define(builder, {}));
    play(driver, 'k=a@20000 k=b@40000 k=c@60000 k=d@61000 k=e@1000');
    expect(driver.dropped.late).toBe(0);
    play(driver, 'k=f@980');
    expect(driver.dropped.late).toBe(1);
  });

  test('a record beyond the grace still counts while all its windows are open', () => {
    const session = driverOf((builder) => finalCounts((options) => sessions(10, options))(builder, { grace: 0 }));
    play(session, 'j=a@50 k=b@45');
    const join = driverOf((builder) => joined('leftJoin', { before: 10, after: 10 })(builder, { grace: 0 }));
    play(join, 'k=a@44 j=b@50 >k=X@45');
    expect([session, join].map(finalResults)).toEqual([
      ['j[50,50]=1@50', 'k[45,45]=1@45'],
      ['j=b_@50', 'k=aX@45'],
    ]);
  });
});
