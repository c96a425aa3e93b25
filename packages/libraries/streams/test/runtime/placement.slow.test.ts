import { crc32 } from 'node:zlib';
import { expect, test } from 'vitest';
import { type Partitioner, streams, string, topic } from '../../src/index.ts';
import { COUNTS, stage, until, WORDS } from './stage.ts';

const KEYS = Array.from({ length: 30 }, (_, n) => `customer-${n}`);
const OTHER = topic('other', string(), string());

/** A cluster whose topic `words` is written as librdkafka does. */
async function withLibrdkafka() {
  const on = await stage({ partitions: 3 });
  const order = () =>
    Promise.all(KEYS.map((key) => on.producer.send('words', { key, value: 'tea', partition: crc32(key) % 3 })));
  return { ...on, order };
}

const each = (count: number) => Object.fromEntries(KEYS.map((key) => [key, count]));

test.each(['stream', 'table'])(
  'placement: a join stops at a %s of librdkafka, and is right with its partitioner',
  async (side) => {
    const { run, producer, order, totals, counts } = await withLibrdkafka();
    const join = (partitioner?: Partitioner) => {
      const builder = streams();
      const [orders, customers] =
        side === 'stream'
          ? [builder.stream(WORDS, { partitioner }), builder.table(OTHER)]
          : [builder.stream(OTHER), builder.table(WORDS, { partitioner })];
      orders.leftJoinTable(customers, (_, city) => (city === null ? 0n : 1n)).to(COUNTS);
      return builder;
    };
    const timestamp = Date.now() + (side === 'stream' ? -60_000 : 60_000);
    await Promise.all(KEYS.map((key) => producer.send('other', { key, value: 'Prague', timestamp })));
    await order();
    const failing = await run(join(), { onBadRecord: 'skip' });
    await expect(failing.closed).rejects.toThrow("{ partitioner: 'crc32' }");
    expect(counts.filter(({ value }) => value === 0n)).toEqual([]);
    await run(join('crc32'), { applicationId: 'mended' });
    await until(totals).toEqual(each(1));
  },
);

test('placement: state that was never checked is kept with the partitioner that fits, and refused with another', async () => {
  const { run, order, totals } = await withLibrdkafka();
  const count = (partitioner?: Partitioner) => {
    const builder = streams();
    builder.stream(WORDS, { partitioner }).groupByKey().count({ store: 'totals' }).to(COUNTS);
    return run(builder);
  };
  await order();
  const unchecked = await count('custom');
  await until(totals).toEqual(each(1));
  await unchecked.close();
  await expect((await count()).closed).rejects.toThrow('store totals has keys in other partitions');
  await order();
  await count('crc32');
  await until(totals).toEqual(each(2));
});
