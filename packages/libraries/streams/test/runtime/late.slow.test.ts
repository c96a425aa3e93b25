import { present } from '@moldau/base';
import { deadLetterFacts } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { describeApplication, planReset, resetApplication, streams, string, tumbling } from '../../src/index.ts';
import { COUNTS, metric, stage, until, WORDS } from './stage.ts';

const MINUTE_MS = 60_000;
const LETTERS = 'app-dead-letters';

function perMinute(timestamp?: (value: string) => number) {
  const builder = streams();
  builder
    .stream(WORDS, { timestamp })
    .groupByKey()
    .windowedBy(tumbling('1m'))
    .count({ store: 'counts' })
    .toStream()
    .selectKey((_, { key }) => key)
    .to(COUNTS);
  return builder;
}

describe('late records on a cluster, without any setting', () => {
  test('a sale that comes 50 ms out of order is counted', async () => {
    const on = await stage({ partitions: 1 });
    await on.run(perMinute());
    const minuteMs = Math.floor(Date.now() / MINUTE_MS) * MINUTE_MS;
    for (const [key, atMs] of [
      ['tea', -30_000],
      ['cake', 25],
      ['tea', -25],
    ] as const)
      await on.producer.send('words', { key, value: '', timestamp: minuteMs + atMs });
    await until(on.totals).toEqual({ tea: 2, cake: 1 });
    expect(await on.admin.listTopics()).not.toContain(LETTERS);
  });

  test('what results lack is a dead letter, which outlives a reset; a bad record still stops the instance', async () => {
    const on = await stage({ partitions: 1 });
    const app = await on.run(perMinute((value) => JSON.parse(value)));
    const nowMs = Date.now();
    await on.producer.send('words', { key: 'now', value: `${nowMs}` });
    await until(on.totals).toEqual({ now: 1 });
    await on.producer.send('words', { key: 'tombstone', value: null });
    await on.producer.send('words', { key: 'old', value: `${nowMs - 3 * MINUTE_MS}` });
    await on.producer.send('words', { key: 'timeless', value: 'null' });
    await on.producer.send('words', { value: `${nowMs}` });
    await until(() => metric(app, 'dropped_records_total')).toBe(4);
    await until(() => on.admin.listTopics()).toContain(LETTERS);
    const letters = on.watch(LETTERS, string());
    const origin = { topic: 'words', group: 'app' };
    await until(() =>
      letters.map(({ key, value, headers }) => ({ key, value, ...deadLetterFacts(headers) })),
    ).toMatchObject([
      { ...origin, offset: '2', key: 'old', value: `${nowMs - 3 * MINUTE_MS}`, dropped: 'late', step: 'counts' },
      { ...origin, offset: '3', key: 'timeless', dropped: 'no-timestamp' },
      { ...origin, offset: '4', key: null, dropped: 'no-key' },
    ]);
    const [described] = await on.admin.describeConfigs([{ type: 'topic', name: LETTERS }]);
    expect(described?.entries.find(({ name }) => name === 'retention.ms')?.value).toBe('-1');

    await on.producer.send('words', { key: 'bad', value: '{' });
    await expect(app.closed).rejects.toMatchObject({ name: 'BadRecordError' });
    const application = present(await describeApplication(on.client, 'app'), 'the application');
    await resetApplication(on.client, await planReset(on.client, application));
    await until(async () => (await on.admin.listTopics()).filter((name) => name.startsWith('app-'))).toEqual([LETTERS]);
  });
});
