import { describe, expect, test } from 'vitest';
import { keyValueStore, type Stream, streams, string, TestDriver, tumbling } from '../../src/index.ts';
import { driverOf, finalRows, LEFT, named, OUT, output, pair, play } from './scenario.ts';

type Texts = Stream<string | null, string>;

/** Returns the output of a driver without options. */
function outputOf(steps: (input: Texts) => Stream<string | null, string | null>, script: string): string {
  const builder = streams();
  steps(builder.stream(LEFT)).to(OUT);
  using driver = new TestDriver(builder.build());
  play(driver, script);
  return output(driver);
}

describe('the default partitions of the test driver', () => {
  test('they show that a processor lacks a repartition', () => {
    const seen = keyValueStore('seen', string(), string());
    const distinct = (input: Texts): Texts =>
      input.process(
        (context) => (value, key) => {
          if (context.store(seen).get(value) === null) context.forward(key, value);
          context.store(seen).put(value, '');
        },
        { stores: [seen] },
      );
    expect(outputOf((input) => distinct(input.selectKey(String)), 'a=x b=x')).toBe('x=x@0 x=x@0');
    expect(
      outputOf((input) => distinct(input.selectKey(String).withCodecs({ key: string() }).repartition()), 'a=x b=x'),
    ).toBe('x=x@0');
  });

  test('a record still closes the windows of keys in other partitions before a read', () => {
    const counts = (input: Texts) =>
      input
        .groupByKey()
        .windowedBy(tumbling(10, { grace: 0 }))
        .count()
        .suppress()
        .mapValues(String)
        .toStream()
        .map(named);
    expect(outputOf(counts, 'a=x@1 b=x@10')).toBe('a[0,10]=1@1');
  });
});

test('test driver: the records of one call are a backlog, whose partitions are merged by time', () => {
  using driver = driverOf(
    (it) =>
      it
        .stream(LEFT)
        .groupBy(() => 'all', string())
        .reduce(pair)
        .to(OUT),
    { partitions: 2 },
  );
  const partitions = [
    { a: 0, x: 50, c: 20, e: 40 },
    { b: 10, d: 30 },
  ].map((times, partition) =>
    Object.entries(times).map(([value, atS]) => ({ value, partition, timestamp: 1_000 * atS })),
  );
  driver.pipe(LEFT, partitions.flat());
  expect(finalRows(driver)).toEqual({ all: 'abxcde' });
});
