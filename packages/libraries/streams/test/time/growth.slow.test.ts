import { expect, test } from 'vitest';
import { streams, string, tumbling } from '../../src/index.ts';
import { COUNTS, metric, stage, until, WORDS } from '../runtime/stage.ts';

const SETTINGS = { 'transaction.state.log.num.partitions': 1, 'offsets.topic.num.partitions': 1 };

function countingBySecond(baseMs: number) {
  const builder = streams();
  builder
    .stream(WORDS)
    .groupBy((value) => value, string())
    .windowedBy(tumbling('1s', { grace: 0 }))
    .count({ store: 'counts' })
    .suppress()
    .toStream()
    .selectKey((_, { key, startMs }) => `${key}${(startMs - baseMs) / 1_000}`)
    .to(COUNTS);
  return builder;
}

test.each([
  ['grpc', 'earliest', 'runs'],
  ['kafka', 'latest', 'runs'],
  ['grpc', 'latest', 'is stopped'],
] as const)(
  'a new source partition: all its records count: %s, from %s, while it %s',
  async (protocol, autoOffsetReset, state) => {
    const on = await stage({ protocol, partitions: 1, settings: SETTINGS });
    const baseMs = Math.floor(Date.now() / 1_000) * 1_000;
    // With the client of the producer, the application would learn of the partition from that.
    const run = () => on.run(countingBySecond(baseMs), { client: on.connect(), autoOffsetReset });
    const send = (partition: number, second: number) =>
      on.producer.send('words', { partition, value: 'ab'[partition] ?? '', timestamp: baseMs + second * 1_000 });
    let app = await run();
    await until(() => on.admin.listGroupOffsets('app')).toHaveLength(2);
    for (const second of [0, 1]) await send(0, second);
    await until(on.totals).toEqual({ a0: 1 });

    if (state === 'is stopped') await app.close();
    await on.admin.createPartitions([{ name: 'words', partitions: 2 }]);
    for (const second of [1, 2, 3]) for (const partition of [1, 0]) await send(partition, second);
    if (state === 'is stopped') app = await run();
    await until(on.totals).toEqual({ a0: 1, a1: 2, b1: 1, a2: 1, b2: 1 });
    expect(metric(app, 'dropped_records_total')).toBe(0);
  },
);
