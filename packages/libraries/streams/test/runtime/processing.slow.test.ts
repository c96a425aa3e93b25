import { present, utf8Decode } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import {
  acceptState,
  BadRecordError,
  describeApplication,
  json,
  streams,
  string,
  type TaskStatus,
  topic,
} from '../../src/index.ts';
import { COUNTS, counting, metric, stage, until, WORDS } from './stage.ts';

describe.each([
  ['grpc', 'exactly-once'],
  ['kafka', 'exactly-once'],
  ['grpc', 'at-least-once'],
] as const)('runtime over %s, %s', (protocol, guarantee) => {
  test('counts through a repartition topic, purges it, and restores after a restart', async () => {
    const { run, producer, totals, admin } = await stage({ protocol });
    const build = () => {
      const builder = streams();
      builder
        .stream(WORDS)
        .flatMapValues((line) => line.split(' '))
        .groupBy((word) => word, string())
        .count({ store: 'totals' })
        .to(COUNTS);
      return builder;
    };
    await producer.send('words', { value: 'a b a c d' });
    const first = await run(build(), { guarantee });
    await until(totals).toEqual({ a: 2, b: 1, c: 1, d: 1 });
    await until(async () => (await admin.describeGroup('app')).partitions.map(({ lag }) => lag)).toEqual([
      0n,
      0n,
      0n,
      0n,
    ]);
    expect(first.state).toBe('running');
    expect(await first.metrics()).toContain('moldau_streams_processed_records_total{application="app"} 6\n');
    await first.close();
    await first.closed;
    expect(first.state).toBe('closed');
    const name = (await admin.listTopics()).find((each) => each.endsWith('repartition')) ?? '';
    const offsets = async (at: 'earliest' | 'latest') =>
      (await admin.listOffsets([0, 1].map((partition) => ({ topic: name, partition, at })))).map(
        ({ offset }) => offset,
      );
    expect(await offsets('earliest')).toEqual(await offsets('latest'));

    const progress: TaskStatus[] = [];
    await producer.send('words', { value: 'a d' });
    const second = await run(build(), { guarantee, onRestore: (task) => progress.push(task) });
    await until(totals).toEqual({ a: 3, b: 1, c: 1, d: 2 });
    // A commit may fall between the two records of `a`.
    expect(metric(second, 'restored_records_total')).toBeOneOf([4, 5]);
    expect(progress[0]?.lag).toBeGreaterThan(0);
    expect(progress.at(-1)?.lag).toBe(0);
  });
});

test('an application that is closed at its last result purges the marker behind that record too', async () => {
  const { run, say, admin } = await stage({ partitions: 1 });
  const counted = Promise.withResolvers<void>();
  const builder = streams();
  builder
    .stream(WORDS)
    .groupBy((word) => word, string())
    .count({ store: 'totals' })
    .toStream()
    .peek(() => counted.resolve());
  const app = await run(builder);
  await say('a');
  await counted.promise;
  await app.close();
  const name = (await admin.listTopics()).find((each) => each.endsWith('repartition')) ?? '';
  const [start] = await admin.listOffsets([{ topic: name, partition: 0, at: 'earliest' }]);
  expect(start?.offset).toBe(2n);
});

describe('bad records', () => {
  function parsing() {
    const builder = streams();
    builder
      .stream(topic('words', string(), json<number>()), { partitioner: 'custom' })
      .groupByKey()
      .count({ store: 'totals' })
      .to(COUNTS);
    return builder;
  }

  test('fail stops before the record, and a dead-letter topic gets it once with its reason', async () => {
    const { run, producer, totals, watch } = await stage();
    for (const value of ['1', '{', '2'])
      await producer.send('words', { key: 'a', value, partition: 1, headers: { own: 'x' } });
    const failing = await run(parsing());
    await expect(failing.closed).rejects.toThrow(BadRecordError);
    await expect(failing.closed).rejects.toThrow('at offset 1 of words/1');
    expect(failing.state).toBe('failed');

    const letters = watch('other', string());
    const app = await run(parsing(), { deadLetterTopic: 'other' });
    await until(totals).toEqual({ a: 2 });
    await until(() => letters).toMatchObject([{ key: 'a', value: '{' }]);
    const headers = letters[0]?.headers.map(({ name, value }) => [name, utf8Decode(value ?? new Uint8Array())]);
    expect(Object.fromEntries(headers ?? [])).toMatchObject({
      own: 'x',
      '__dlq.errors.message': expect.stringContaining('not valid JSON'),
      '__dlq.errors.topic': 'words',
      '__dlq.errors.partition': '1',
      '__dlq.errors.offset': '1',
      '__dlq.errors.group': 'app',
    });
    expect(metric(app, 'bad_records_total')).toBe(1);
  });

  test('a function decides, and skipped and dropped records are counted', async () => {
    const { run, producer, totals, logged } = await stage();
    for (const value of ['{', '[', null, '2']) await producer.send('words', { key: 'a', value });
    const app = await run(parsing(), { onBadRecord: ({ stage }) => (stage === 'deserialization' ? 'skip' : 'fail') });
    await until(totals).toEqual({ a: 1 });
    expect([metric(app, 'bad_records_total'), metric(app, 'dropped_records_total')]).toEqual([2, 1]);
    expect(logged('streams.bad_record')).toHaveLength(1);
  });
});

describe('sources', () => {
  function merging() {
    const builder = streams();
    builder
      .stream(WORDS)
      .merge(builder.stream(topic('other', string(), string())))
      .to(topic('merged', string(), string()));
    return builder;
  }

  test('are merged by time, also when they are larger than the queues', async () => {
    const { run, producer, watch, cluster } = await stage({ partitions: 1 });
    await cluster.createTopic('merged', { partitions: 1 });
    const times = Array.from({ length: 6_000 }, (_, index) => index + 1);
    const value = 'x'.repeat(200);
    await Promise.all(
      times.map((timestamp) => producer.send(timestamp % 7 < 2 ? 'words' : 'other', { value, timestamp })),
    );
    const merged = watch('merged', string());
    await run(merging());
    await until(() => merged.length).toBe(times.length);
    expect(merged.map(({ timestamp }) => timestamp)).toEqual(times);
  });

  test('a record waits for idleWaitMs also if the other source has been empty for longer', async () => {
    const { run, producer, watch, cluster } = await stage({ partitions: 1 });
    await cluster.createTopic('merged', { partitions: 1 });
    const merged = watch('merged', string());
    const send = (name: string, timestamp: number) => producer.send(name, { value: '', timestamp });
    await send('words', 10);
    const app = await run(merging(), { idleWaitMs: 1_000 });
    await app.caughtUp();
    await send('words', 30);
    await until(() => app.tasks()[0]?.lag).toBe(1);
    await send('other', 20);
    await until(() => merged.map(({ timestamp }) => timestamp)).toEqual([10, 20, 30]);
  });

  test('an empty one is awaited for idleWaitMs, and no longer', async () => {
    const { run, producer, watch, cluster } = await stage({ partitions: 1 });
    await cluster.createTopic('merged', { partitions: 1 });
    const merged = watch('merged', string());
    const send = (name: string, timestamp: number) => producer.send(name, { value: '', timestamp });
    await send('words', 20);
    const patient = await run(merging(), { idleWaitMs: 3_600_000 });
    await until(() => patient.tasks()[0]).toMatchObject({ state: 'running', lag: 1 });
    await send('other', 10);
    await until(() => merged.map(({ timestamp }) => timestamp)).toEqual([10]);
    await patient.close();
    await run(merging(), { idleWaitMs: 20 });
    await until(() => merged.map(({ timestamp }) => timestamp)).toEqual([10, 20]);
  });

  test.each(['is moved', 'skips'])(
    'an application whose next records were deleted stops, unless it %s',
    async (how) => {
      const { run, say, totals, admin, client, connect } = await stage({ partitions: 1 });
      const at = { topic: 'words', partition: 0 };
      const first = await run(counting());
      await say('a');
      await until(totals).toEqual({ a: 1 });
      await first.close();
      await say('bbc');
      await admin.deleteRecords([{ ...at, before: 3n }]);
      const options = { applicationId: 'app', client: connect() };
      await expect(
        counting()
          .run(options)
          .then((app) => app.closed),
      ).rejects.toThrow('group app has lost 2 records of words/0');
      if (how === 'is moved') {
        await admin.alterGroupOffsets('app', [{ ...at, offset: 3n }]);
        await acceptState(client, present(await describeApplication(client, 'app'), 'the application'));
      }
      await run(counting(), how === 'skips' ? { onOffsetOutOfRange: 'earliest' } : {});
      await until(totals).toEqual({ a: 1, c: 1 });
    },
  );

  test('with autoOffsetReset latest, earlier records are left out', async () => {
    const { run, say, totals } = await stage();
    await say('aa');
    const app = await run(counting(), { autoOffsetReset: 'latest' });
    await until(() => app.state).toBe('running');
    await say('a');
    await until(totals).toEqual({ a: 1 });
    expect(metric(app, 'processed_records_total')).toBe(1);
  });
});
