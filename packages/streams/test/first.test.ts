import { expect, test } from 'vitest';
import { int64, streams, string, TestDriver, topic } from '../src/index.ts';

test('aggregations: counts words through a repartition topic', () => {
  const [lines, counts] = [topic('lines', string(), string()), topic('counts', string(), int64())];
  const builder = streams();
  builder
    .stream(lines)
    .flatMapValues((line) => line.split(' '))
    .groupBy((word) => word, string())
    .count()
    .to(counts);
  const driver = new TestDriver(builder.build(), { partitions: 3 });
  driver.pipe(lines, { value: 'a b a' });
  expect(driver.read(counts).map(({ key, value }) => `${key}=${value}`)).toEqual(['a=1', 'b=1', 'a=2']);
});
