import { expect, test } from 'vitest';
import { streams, string, tumbling } from '../../src/index.ts';
import { COUNTS, metric, stage, until, WORDS } from '../runtime/stage.ts';

const MINUTE_MS = 60_000;
const BASE_MS = (Math.floor(Date.now() / MINUTE_MS) - 60) * MINUTE_MS;
const SETTINGS = { 'transaction.state.log.num.partitions': 1, 'offsets.topic.num.partitions': 1 };

function countingByMinute() {
  const builder = streams();
  builder
    .stream(WORDS)
    .groupBy((value) => value, string())
    .windowedBy(tumbling('1m', { grace: 0 }))
    .count({ store: 'counts' })
    .suppress()
    .toStream()
    .selectKey((_, { key, startMs }) => `${key}${(startMs - BASE_MS) / MINUTE_MS}`)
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
    // With the client of the producer, the application would learn of the partition from that.
    const run = () => on.run(countingByMinute(), { client: on.connect(), autoOffsetReset });
    const send = (partition: number, minute: number) =>
      on.producer.send('words', { partition, value: 'ab'[partition] ?? '', timestamp: BASE_MS + minute * MINUTE_MS });
    let app = await run();
    await until(() => on.admin.listGroupOffsets('app')).toHaveLength(2);
    for (const minute of [0, 1]) await send(0, minute);
    await until(on.totals).toEqual({ a0: 1 });

    if (state === 'is stopped') await app.close();
    await on.admin.createPartitions([{ name: 'words', partitions: 2 }]);
    for (const minute of [1, 2, 3]) for (const partition of [1, 0]) await send(partition, minute);
    if (state === 'is stopped') app = await run();
    await until(on.totals).toEqual({ a0: 1, a1: 2, b1: 1, a2: 1, b2: 1 });
    expect(metric(app, 'dropped_records_total')).toBe(0);
  },
);
