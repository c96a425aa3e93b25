import { describe, expect, test } from 'vitest';
import {
  type GroupedStream,
  keyValueStore,
  type Processor,
  type Stream,
  string,
  type TestDriver,
  tumbling,
} from '../../src/index.ts';
import { driverOf, LEFT, named, OUT, output, pair, play, RIGHT } from '../dsl/scenario.ts';

type Texts = Stream<string | null, string>;

const regrouped = (stream: Texts) => stream.groupBy(() => 'all', string());
const finalCounts = <V>(grouped: GroupedStream<string, V>): void =>
  grouped
    .windowedBy(tumbling(10, { grace: 0 }))
    .count({ store: 'counts' })
    .suppress()
    .mapValues(String)
    .toStream()
    .map(named)
    .to(OUT);

function send(driver: TestDriver, partition: number, ...times: number[]): void {
  for (const timestamp of times) driver.pipe(LEFT, { key: `${partition}`, value: '', timestamp, partition });
}

describe('event time in the test driver', () => {
  test('one partition after the other loses no record, and a read waits for the quiet ones', () => {
    const driver = driverOf((builder) => finalCounts(regrouped(builder.stream(LEFT))), { partitions: 3 });
    send(driver, 0, 0, 100);
    send(driver, 1, 0, 100);
    expect([output(driver), driver.dropped.late]).toEqual(['all[0,10]=2@0', 0]);
    send(driver, 2, 5);
    expect(driver.dropped.late).toBe(1);
  });

  test('without quiet partitions, the slowest one decides', () => {
    const options = { partitions: 2, quietAfterMs: Number.POSITIVE_INFINITY };
    const driver = driverOf((builder) => finalCounts(regrouped(builder.stream(LEFT))), options);
    send(driver, 0, 0, 100);
    driver.advanceWallClock('1d');
    expect(output(driver)).toBe('');
    send(driver, 1, 10);
    expect(output(driver)).toBe('all[0,10]=1@0');
  });

  test('without a repartition, a partition follows the others when it has become quiet', () => {
    const driver = driverOf((builder) => finalCounts(builder.stream(LEFT, { partitioner: 'custom' }).groupByKey()), {
      partitions: 2,
    });
    send(driver, 0, 3);
    send(driver, 1, 100);
    driver.advanceWallClock(4_999);
    send(driver, 0, 4);
    driver.advanceWallClock(5_000);
    send(driver, 0, 5);
    expect([output(driver), driver.dropped.late]).toEqual(['0[0,10]=2@4', 1]);
  });

  test('windows that no step waits for stay open in a quiet partition', () => {
    const driver = driverOf(
      (builder) =>
        builder
          .stream(LEFT, { partitioner: 'custom' })
          .groupByKey()
          .windowedBy(tumbling(10, { grace: 0 }))
          .count(),
      {
        partitions: 2,
      },
    );
    send(driver, 1, 100);
    driver.advanceWallClock('1h');
    send(driver, 0, 3);
    expect(driver.dropped.late).toBe(0);
  });

  test('the wall clock closes the last window, and passes on a record without a partner', () => {
    const options = { quietAfterMs: 1, wallClockDelayMs: 50 };
    const windows = driverOf((builder) => finalCounts(regrouped(builder.stream(LEFT))), options);
    const join = driverOf(
      (it) => it.stream(LEFT).leftJoin(it.stream(RIGHT), pair, { within: 6, grace: 0 }).to(OUT),
      options,
    );
    const outputs = [windows, join].flatMap((driver) => {
      play(driver, 'k=a@3');
      return [59, 1].map((stepMs) => {
        driver.advanceWallClock(stepMs);
        return output(driver);
      });
    });
    expect(outputs).toEqual(['', 'all[0,10]=1@3', '', 'k=a_@3']);
  });

  test('more windows than one advance passes on all come, and none is late after them', () => {
    const driver = driverOf((builder) =>
      finalCounts(
        builder
          .stream(LEFT)
          .groupBy(String, string())
          .windowedBy(tumbling(5, { grace: 0 }))
          .count()
          .suppress()
          .toStream()
          .groupBy(() => 'all', string()),
      ),
    );
    driver.pipe(
      LEFT,
      Array.from({ length: 2_500 }, (_, index) => ({ value: `${index}`, timestamp: 1 })),
    );
    play(driver, 'k=x@100');
    expect(output(driver)).toBe('all[0,10]=2500@1');
  });

  test('the header of a record that is out of order reaches no output', () => {
    const driver = driverOf((builder) =>
      regrouped(builder.stream(LEFT))
        .windowedBy(tumbling(10, { grace: 0 }))
        .reduce(pair)
        .toStream()
        .map(named)
        .to(OUT),
    );
    play(driver, 'k=a@5 k=b@4');
    expect(driver.read(OUT).map(({ headers }) => headers)).toEqual([[], []]);
  });

  test('a table that is ahead does not make the stream that joins it late', () => {
    const driver = driverOf((it) => finalCounts(regrouped(it.stream(LEFT).joinTable(it.table(RIGHT), pair))));
    play(driver, '>k=X@0 >k=Y@9999 k=a@1');
    expect(output(driver)).toBe('');
    play(driver, 'k=b@2 k=c@10');
    expect(output(driver)).toBe('all[0,10]=2@2');
  });

  test('punctuations after a repartition follow the slowest feeder', () => {
    const times: number[] = [];
    const driver = driverOf(
      (builder) =>
        builder
          .stream(LEFT)
          .repartition({ partitions: 1 })
          .process((context) => {
            context.schedule(10, 'stream-time', (nowMs) => times.push(nowMs));
            return () => undefined;
          }),
      { partitions: 2 },
    );
    send(driver, 0, 100);
    send(driver, 1, 3, 9, 12);
    driver.restart();
    send(driver, 1, 15, 20);
    expect(times).toEqual([3, 12, 20]);
  });

  const HELD = keyValueStore('held', string(), string(), { isOrdered: true });
  test.each<[string, Processor<string | null, string, string, string>]>([
    [
      'sets timestamps back',
      (context) => (value) => context.forward('k', value, { timestamp: context.timestamp - 100 }),
    ],
    [
      'holds records back',
      (context) => {
        const held = context.store(HELD);
        context.schedule(50, 'stream-time', () => {
          for (const [timestamp] of held.entries()) {
            context.forward('k', '', { timestamp: Number(timestamp) });
            held.delete(timestamp);
          }
        });
        return () => held.put(`${context.timestamp}`, '');
      },
    ],
  ])('no record of a processor that %s is late', (_name, processor) => {
    const driver = driverOf((it) => finalCounts(regrouped(it.stream(LEFT).process(processor, { stores: [HELD] }))));
    let closedCount = 0;
    for (let timestamp = 100; timestamp <= 300; timestamp += 5) {
      send(driver, 0, timestamp);
      closedCount += driver.read(OUT).length;
      if (timestamp === 220) driver.restart();
    }
    expect(driver.dropped.late).toBe(0);
    expect(closedCount).toBeGreaterThanOrEqual(14);
  });
});
