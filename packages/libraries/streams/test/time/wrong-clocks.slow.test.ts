import { describe, expect, test } from 'vitest';
import { streams, string, topic, tumbling } from '../../src/index.ts';
import { COUNTS, metric, stage, until, untilCount, WORDS } from '../runtime/stage.ts';

const MINUTE_MS = 60_000;
const OTHER = topic('other', string(), string());

describe('wrong clocks on a cluster', () => {
  test('a value that is two hours ahead does not stop the application', async () => {
    const on = await stage({ partitions: 1 });
    const builder = streams();
    builder
      .stream(WORDS, { timestamp: (value) => Number(value) })
      .groupByKey()
      .count({ store: 'counts' })
      .to(COUNTS);
    const nowMs = Date.now();
    await on.producer.send('words', { key: 'wrong', value: `${nowMs + 120 * MINUTE_MS}` });
    await on.producer.send('words', { key: 'right', value: `${nowMs}` });
    await on.run(builder);
    await until(on.totals).toEqual({ wrong: 1, right: 1 });
    expect(on.counts.map(({ timestamp }) => timestamp)).toEqual([expect.closeTo(nowMs, -5), nowMs]);
  });

  test('a truck that is 50 minutes ahead makes no live position late, also after pauses', async () => {
    const on = await stage({ partitions: 1 });
    const builder = streams();
    const counts = builder.stream(WORDS).groupByKey().windowedBy(tumbling(1)).count({ store: 'counts' });
    counts
      .toStream()
      .selectKey((_, { key }) => key)
      .to(COUNTS);
    const app = await on.run(builder, { quietAfterMs: 1 });
    for (let count = 1; count <= 6; count++) {
      const [key, aheadMs] = count % 2 === 1 ? ['wrong', 50 * MINUTE_MS] : ['right', -5_000];
      await on.producer.send('words', { key, value: '', timestamp: Date.now() + aheadMs });
      await until(() => on.counts).toHaveLength(count);
    }
    expect(metric(app, 'dropped_records_total')).toBe(0);
  });

  test('a truck that is ahead and sends its buffer makes no punctual position late', async () => {
    const on = await stage({ partitions: 1 });
    const builder = streams();
    const counts = builder.stream(WORDS).groupByKey().windowedBy(tumbling('1m')).count({ store: 'counts' });
    counts
      .toStream()
      .selectKey((_, { key }) => key)
      .to(COUNTS);
    const app = await on.run(builder);
    await on.producer.send('words', { key: 'right', value: '' });
    await until(() => on.counts).toHaveLength(1);
    for (let index = 0; index < 60; index++)
      on.producer.enqueue('words', { key: 'wrong', value: '', timestamp: Date.now() + 10_000 * index });
    await on.producer.send('words', { key: 'right', value: '' });
    await app.caughtUp();
    expect(metric(app, 'dropped_records_total')).toBe(0);
    await until(() => on.counts).toHaveLength(62);
  });

  test('the records behind a wrong one in a backlog still meet their partners', async () => {
    const on = await stage({ partitions: 1 });
    const baseMs = Date.now() - 180 * MINUTE_MS;
    for (let index = 0; index < 3_000; index++) {
      const record = { key: `${index}`, value: '', timestamp: baseMs + 1_000 * index };
      if (index === 1_500)
        on.producer.enqueue('words', { key: 'wrong', value: '', timestamp: baseMs + 70 * MINUTE_MS });
      for (const name of ['words', 'other']) on.producer.enqueue(name, record);
    }
    await on.producer.flush();
    const builder = streams();
    builder
      .stream(WORDS)
      .join(builder.stream(OTHER), () => 1n, { within: '1s', name: 'pairs' })
      .to(COUNTS);
    const app = await on.run(builder);
    await untilCount(() => on.counts.length, 3_000);
    expect(metric(app, 'dropped_records_total')).toBe(0);
  });
});
