import { describe, expect, test } from 'vitest';
import { streams, string, topic, tumbling } from '../../src/index.ts';
import { COUNTS, metric, stage, until, untilCount, WORDS } from '../runtime/stage.ts';

const HOUR_S = 3_600;
const BASE_MS = Date.now() - 48 * HOUR_S * 1_000;
const OUT = topic('order', string(), string());

/** A record of partition 0, with its time in seconds. Nothing is expected for one that is `odd`. */
type Sent = { readonly atS: number; readonly isOdd: boolean };

const series = (count: number, fromS: number, stepS: number, isOdd: boolean): Sent[] =>
  Array.from({ length: count }, (_, index) => ({ atS: fromS + index * stepS, isOdd }));
const right = (count: number, fromS: number, stepS = 1): Sent[] => series(count, fromS, stepS, false);
const odd = (count: number, fromS: number, stepS = 1): Sent[] => series(count, fromS, stepS, true);

/** Returns how many right records a fold sees after a later one. Partition 1 has a twin of each. */
async function misplaced(input: readonly Sent[]): Promise<number> {
  const on = await stage({ partitions: 2 });
  await on.cluster.createTopic(OUT.name, { partitions: 1 });
  const results = on.watch(OUT.name, string());
  const twins = input.flatMap(({ atS, isOdd }) => (isOdd ? [] : { atS: atS + 0.5, isOdd }));
  for (const [partition, records] of [input, twins].entries())
    for (const { atS, isOdd } of records)
      on.producer.enqueue(WORDS.name, { value: isOdd ? 'odd' : `${atS}`, partition, timestamp: BASE_MS + 1_000 * atS });
  await on.producer.flush();
  const builder = streams();
  builder
    .stream(WORDS)
    .groupBy(() => 'all', string())
    .reduce((_, value) => value)
    .to(OUT);
  await on.run(builder);
  await untilCount(() => results.length, input.length + twins.length);
  const times = results.flatMap(({ value }) => (value === 'odd' ? [] : Number(value)));
  let [count, latestS] = [0, 0];
  for (const atS of times) {
    if (atS < latestS) count++;
    latestS = Math.max(latestS, atS);
  }
  return count;
}

/**
 * Returns how many records windows of a minute find late, and checks that each record is counted or a dead letter.
 *
 * @param later is sent when stream time has reached the end of the backlog
 */
async function late(backlog: readonly Sent[], later: readonly Sent[] = []): Promise<number> {
  const on = await stage({ partitions: 1 });
  const send = async (input: readonly Sent[]): Promise<void> => {
    for (const { atS } of input)
      on.producer.enqueue(WORDS.name, { key: 'k', value: '', timestamp: BASE_MS + 1_000 * atS });
    await on.producer.flush();
  };
  await send(backlog);
  const builder = streams();
  const counts = builder.stream(WORDS).groupByKey().windowedBy(tumbling('1m')).count();
  // With a step that waits for stream time, the metrics show it.
  counts.suppress();
  counts
    .toStream()
    .selectKey((_, { startMs }) => `${startMs}`)
    .to(COUNTS);
  const app = await on.run(builder, later.length > 0 ? { quietAfterMs: 20 } : {});
  if (later.length > 0)
    await until(() => metric(app, 'task_time_seconds')).toBeCloseTo(BASE_MS / 1_000 + (backlog.at(-1)?.atS ?? 0));
  await send(later);
  await app.caughtUp();
  const lateCount = metric(app, 'dropped_records_total');
  const letters = lateCount > 0 ? on.watch('app-dead-letters', string()) : [];
  const counted = (): number => Object.values<number>(on.totals()).reduce((sum, count) => sum + count, 0);
  await until(() => [counted(), letters.length]).toEqual([backlog.length + later.length - lateCount, lateCount]);
  return lateCount;
}

describe('wrong clocks in a backlog', () => {
  test.for<[string, Sent[]]>([
    ['one record an hour ahead', [...right(10, 0), ...odd(1, HOUR_S), ...right(90, 10)]],
    ['one record 50 s ahead', [...right(10, 0), ...odd(1, 60), ...right(90, 10)]],
    ['one record 4 s ahead', [...right(10, 0), ...odd(1, 14), ...right(90, 10)]],
    ['a device that was offline', [...right(61, 0, 10), ...odd(600, 1), ...right(10, 610, 10)]],
  ])('the others keep their order: %s', async ([, input]) => {
    expect(await misplaced(input)).toBe(0);
  });

  const start = right(1_001, 0);
  test.for<[string, Sent[]]>([['900 in a row', [...start, ...odd(900, HOUR_S), ...right(600, 1_001)]]])(
    'no other is late: %s',
    async ([, input]) => {
      expect(await late(input)).toBe(0);
    },
  );

  test.for<[string, Sent[], Sent[]]>([
    ['1,100 in a row', [...start, ...odd(1_100, HOUR_S), ...right(50, 1_001)], []],
    ['a clock that creeps away', [...start, ...odd(30, 1_001, 25), ...right(50, 1_001)], []],
    ['two before a quiet time', [...right(10, 0), ...odd(2, HOUR_S)], right(50, 10)],
  ])('what looks like a gap makes the records after it dead letters: %s', async ([, backlog, later]) => {
    expect(await late(backlog, later)).toBe(50);
  });

  test('what looks like a gap delays the records after it in the order, and loses none', async () => {
    // The twins go first.
    expect(await misplaced([...right(10, 0), ...odd(600, HOUR_S), ...right(50, 10)])).toBe(50);
  });
});

test('a short backlog that ends with a straggler closes its windows, also if no partition becomes quiet', async () => {
  const on = await stage({ partitions: 1 });
  const startMs = Math.floor(Date.now() / 1_000 - 10) * 1_000;
  for (const atMs of [0, 3_000, 5_000, 1_000])
    on.producer.enqueue(WORDS.name, { key: 'k', value: '', timestamp: startMs + atMs });
  await on.producer.flush();
  const builder = streams();
  builder
    .stream(WORDS)
    .groupByKey()
    .windowedBy(tumbling('1s', { grace: 0 }))
    .count()
    .suppress()
    .toStream()
    .selectKey((_, window) => `${window.startMs - startMs}`)
    .to(COUNTS);
  await on.run(builder, { quietAfterMs: Number.POSITIVE_INFINITY });
  await until(on.totals).toEqual({ 0: 1, 1000: 1, 3000: 1 });
});
