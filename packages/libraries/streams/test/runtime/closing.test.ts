import { expect, test } from 'vitest';
import { streams } from '../../src/index.ts';
import { COUNTS, counting, metric, stage, until, WORDS } from './stage.ts';

test.each(['grpc', 'kafka'])('closing: an application commits before its client closes, over %s', async (protocol) => {
  const { run, say, totals, connect, logged } = await stage({ protocol });
  const client = connect();
  await say('aab');
  const builder = streams();
  // With `latest`, no commit comes before its interval.
  builder.stream(WORDS).groupByKey().count().to(COUNTS, { updates: 'latest' });
  const app = await run(builder, { client, commitIntervalMs: 5_000, sessionTimeoutMs: 30_000 });
  await until(() => metric(app, 'processed_records_total')).toBe(3);
  await client.close();
  expect([app.state, logged('streams.failed')]).toEqual(['closed', []]);
  await until(totals).toEqual({ a: 2, b: 1 });
});

test('closing: an application that returns after eight days counts each record once', async () => {
  const { run, say, totals, cluster } = await stage({ settings: { 'log.retention.ms': -1 } });
  await say('aab');
  const app = await run(counting());
  await until(totals).toEqual({ a: 2, b: 1 });
  await app.close();
  await cluster.clock.advance(8 * 86_400_000);
  await say('b');
  await run(counting());
  await until(totals).toEqual({ a: 2, b: 2 });
});
