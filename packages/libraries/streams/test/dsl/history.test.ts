import { describe, expect, test } from 'vitest';
import { type Builder, json, streams, string, TestDriver, tumbling, windowed } from '../../src/index.ts';
import { driverOf, events, holds, LEFT, OUT, output, pair, play, RIGHT } from './scenario.ts';

const ONE = { partitions: 1 };
const joining = (it: Builder) => it.stream(LEFT).leftJoinTable(it.table(RIGHT), pair).to(OUT);

describe('a stream joins a table as of its own time', () => {
  test('with disorder on both sides, deletions and restarts', async () => {
    await holds(events, (all) => {
      using driver = driverOf(joining);
      const updates: { key: string; value: string | null; timestamp: number }[] = [];
      for (const [index, { isRight, restartsAfter, ...drawn }] of all.entries()) {
        const record = { ...drawn, timestamp: 200 * drawn.timestamp };
        const { key, value, timestamp } = record;
        if (isRight) {
          const update = { ...record, value: index % 4 === 0 ? null : value };
          updates.push(update);
          driver.pipe(RIGHT, update);
        } else {
          const rowAt = (atMs: number) => updates.findLast((each) => each.key === key && each.timestamp <= atMs)?.value;
          const row = [0, 200, 400, 600, 800, 1_000].map((ms) => rowAt(timestamp + ms)).find(Boolean) ?? null;
          driver.pipe(LEFT, record);
          expect(output(driver)).toBe(`${key}=${pair(value, row)}@${timestamp}`);
        }
        if (restartsAfter) driver.restart();
      }
    });
  });

  test.each<[string, (builder: Builder) => unknown, string]>([
    [
      'a view',
      (it) => {
        const view = it.table(RIGHT).mapValues((value) => value.toLowerCase());
        it.stream(LEFT).leftJoinTable(view, pair).to(OUT);
      },
      'k=ax@15 k=bx@5 k=cy@20',
    ],
    [
      'a count, as of the place of each record',
      (it) => {
        const counts = it.stream(RIGHT).groupByKey().count();
        it.stream(LEFT).leftJoinTable(counts.mapValues(String), pair).to(OUT);
      },
      'k=a1@15 k=b1@5 k=c2@20',
    ],
    [
      'a join of tables, as of the place of each record',
      (it) => {
        const table = it.table(RIGHT);
        const both = table.join(table.toStream().toTable({ store: 'copy' }), pair);
        it.stream(LEFT).leftJoinTable(both, pair).to(OUT);
      },
      'k=aXX@15 k=bXX@5 k=cYY@20',
    ],
  ])('%s', (_name, define, expected) => {
    using driver = driverOf(define);
    play(driver, '>k=X@10 >k=Y@20 k=a@15 k=b@5 k=c@20');
    expect(output(driver)).toBe(expected);
  });

  test('a join of aggregates that change in place has its old rows for a stream that lags', () => {
    using driver = driverOf((it) => {
      const add = (all: string[], value: string): string[] => (all.push(value) > 0 ? all : []);
      const lists = it
        .stream(RIGHT)
        .groupByKey()
        .aggregate({ value: json<string[]>(), initial: (): string[] => [], add });
      const both = lists.join(lists, (list) => ({ list }));
      it.stream(LEFT)
        .joinTable(both, (value, { list }) => value + list.join(''))
        .to(OUT);
    });
    play(driver, '>k=X@10 >k=Y@20 >k=Z@30 k=a@5 k=b@25');
    expect([output(driver), driver.dropped.late]).toEqual(['k=bXY@25', 0]);
  });

  test('windows have their old rows for a stream that lags', () => {
    using driver = driverOf((it) =>
      it
        .stream(LEFT)
        .selectKey((_, key) => ({ key: key ?? '', startMs: 0, endMs: 100 }))
        .withCodecs({ key: windowed(string(), 100) })
        .joinTable(it.stream(RIGHT).groupByKey().windowedBy(tumbling(100)).reduce(pair), pair)
        .selectKey((_, key) => key?.key ?? '')
        .to(OUT),
    );
    play(driver, '>k=X@10 >k=Y@20 >k=Z@30 k=a@5 k=b@25');
    expect([output(driver), driver.dropped.late]).toEqual(['k=bXY@25', 0]);
  });

  test('a record is late if a computed table has never had its row, or has forgotten it', () => {
    using driver = driverOf(
      (it) => {
        const last = it
          .stream(RIGHT)
          .groupBy((_, key) => key, string())
          .reduce((_, value) => value);
        it.stream(LEFT).joinTable(last.filter(Boolean), pair).to(OUT);
      },
      { partitions: 2 },
    );
    const update = (key: string, value: string, timestamp: number, partition = 0): void =>
      driver.pipe(RIGHT, { key, value, timestamp, partition });
    update('same', 'S', 1);
    update('k', 'X', 10);
    update('k', 'Y', 30);
    update('k', 'Z', 20, 1);
    play(driver, 'k=a@15 k=b@25');
    for (let count = 0; count < 12; count++) update('k', 'x'.repeat(2 ** 20), 40);
    play(driver, 'k=c@35 same=d@36');
    const letters = driver.deadLetters.map(({ timestamp }) => timestamp);
    expect([output(driver), letters]).toEqual(['k=aX@15 same=dS@36', [25, 35]]);
  });

  test('an update of a computed table that a record has missed is a dead letter', () => {
    using driver = driverOf((it) =>
      it.stream(LEFT).joinTable(it.stream(RIGHT).groupByKey().reduce(pair), pair).to(OUT),
    );
    play(driver, '>k=X@10 k=a@30 >j=Z@15 >k=Y@20 k=b@31');
    expect([output(driver), driver.deadLetters.map(({ timestamp }) => timestamp)]).toEqual(['k=aX@30 k=bXY@31', [20]]);
  });

  test('a record whose row has left the history is a dead letter, unless the row is unchanged', () => {
    using driver = driverOf(joining, ONE);
    play(driver, '>k=X@10 >j=Z@10 >k=Y@20 k=a@25000 k=b@50000 k=c@15');
    expect(output(driver)).toBe('k=aY@25000 k=bY@50000 k=cX@15');
    play(driver, 'k=d@75000 k=e@100000 k=f@125000');
    output(driver);
    driver.restart();
    play(driver, 'k=g@15 j=h@15');
    expect([output(driver), driver.dropped.late]).toEqual(['j=hZ@15', 1]);
  });

  test('the history lasts for a stream that is far behind its table', () => {
    using driver = driverOf(joining, ONE);
    play(driver, 'j=a@1 >k=X@10 >k=Y@3600000 >k=Z@7200000 k=b@20 k=c@3600001');
    expect([output(driver), driver.dropped.late]).toEqual(['j=a_@1 k=bX@20 k=cY@3600001', 0]);
  });

  test('an update that a record has missed changes the table, and is a dead letter', () => {
    using driver = driverOf(joining, ONE);
    play(driver, '>k=X@10 k=a@30 >k=X@15 >j=Z@15');
    expect(driver.dropped.late).toBe(0);
    play(driver, '>k=Y@20 k=b@31');
    expect([output(driver), driver.dropped.late]).toEqual(['k=aX@30 k=bY@31', 1]);
  });

  test('after a restart, any update that is older than the last joined record is a dead letter', () => {
    using driver = driverOf(joining, ONE);
    play(driver, '>k=X@10 k=a@30');
    driver.restart();
    play(driver, '>k=Y@20 >k=Z@31');
    expect(driver.deadLetters.map(({ timestamp }) => timestamp)).toEqual([20]);
  });

  test('a table that lags a little causes no false alarm, however many keys are joined and evicted', () => {
    const builder = streams({ cacheBytesMax: 2 ** 20 });
    builder.stream(LEFT).joinTable(builder.table(RIGHT), pair);
    using driver = new TestDriver(builder.build(), ONE);
    for (let round = 0; round < 101; round++) {
      const timestamp = 100 * round;
      const records = Array.from({ length: 1_000 }, (_, index) => ({
        key: `${round}.${index}`,
        value: 'a',
        timestamp,
      }));
      driver.pipe(LEFT, records);
      play(driver, `>other=${round}@${Math.max(0, timestamp - 500)}`);
    }
    play(driver, '>60.0=X@5999 >1.0=Y@99 >60.1=Z@7001');
    expect(driver.deadLetters.map(({ timestamp }) => timestamp)).toEqual([5_999, 99]);
  });

  test.each(['itself', 'a copy'])('a record that is out of order meets its own count: %s', (through) => {
    using driver = driverOf((it) => {
      const events = it.stream(LEFT);
      const counts = events.groupByKey().count();
      const table = through === 'itself' ? counts : counts.toStream().toTable();
      events.joinTable(table, (value, count) => `${value}${count}`).to(OUT);
    });
    play(driver, 'k=a@1020 k=b@1000 k=c@3000000 k=d@3020 k=e@3000');
    expect(output(driver)).toBe('k=a1@1020 k=b2@1000 k=c3@3000000 k=d4@3020 k=e5@3000');
  });

  test.each(['its own', 'that of a later window'])('the history lasts for the grace: %s', (whose) => {
    using driver = driverOf((it) => {
      const joined = it.stream(LEFT).leftJoinTable(it.table(RIGHT), pair, whose === 'its own' ? { grace: '1h' } : {});
      joined.to(OUT);
      const counted = joined.groupByKey();
      if (whose !== 'its own') counted.windowedBy(tumbling('1m', { grace: '1h' })).count();
    }, ONE);
    play(driver, '>k=X@10 >k=Y@20 k=a@25000 k=b@50000 k=d@75000 k=e@100000 k=f@125000');
    output(driver);
    driver.restart();
    play(driver, 'k=g@15');
    expect([output(driver), driver.dropped.late]).toEqual(['k=gX@15', 0]);
  });

  test('the history of a busy table does not wait for an idle stream', () => {
    using driver = driverOf(joining, ONE);
    play(driver, 'j=a@1');
    for (let second = 1; second <= 10_500; second++) {
      driver.pipe(RIGHT, { key: 'k', value: `${second}`, timestamp: 1_000 * second });
      if (second === 6_000) driver.restart();
    }
    driver.restart();
    play(driver, 'k=b@5000 k=c@10450000');
    expect([output(driver), driver.dropped.late]).toEqual(['j=a_@1 k=c10450@10450000', 1]);
  });

  test('a key without a row takes its next one if that is at most a second newer, and a guest is not late', () => {
    using driver = driverOf((it) => it.stream(LEFT).joinTable(it.table(RIGHT), pair).to(OUT));
    play(driver, '>k=X@1050 k=a@49 k=b@50 j=c@50 >k=Y@1060 k=d@1000 >k=-@2000 >k=Z@4000 k=e@2999 k=f@3000');
    expect([output(driver), driver.dropped.late]).toEqual(['k=bX@50 k=dX@1000 k=fZ@3000', 0]);
  });

  test('only a joined table has a history', () => {
    const builder = streams();
    builder.table(LEFT).toStream().joinTable(builder.table(RIGHT), pair);
    const stores = builder.build().subtopologies.flatMap((each) => each.stores.map(({ name }) => name));
    expect(stores.sort()).toEqual(['left', 'right', 'right-history']);
  });
});
