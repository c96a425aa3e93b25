import { expect, test } from 'vitest';
import { streams, string, topic, tumbling } from '../../src/index.ts';
import { COUNTS, metric, stage, until } from '../runtime/stage.ts';

const MINUTE_MS = 60_000;
const BASE_MS = (Math.floor(Date.now() / MINUTE_MS) - 60) * MINUTE_MS;
const [IN, LEFT] = [topic('in', string(), string()), topic('left', string(), string())];
const SETTINGS = { 'transaction.state.log.num.partitions': 1, 'offsets.topic.num.partitions': 1 };
const QUICK = { quietAfterMs: 200, guarantee: 'at-least-once', sessionTimeoutMs: 30_000 } as const;

test.each([
  ['grpc', 'too few replicas', /fewer than min.insync.replicas/],
  ['kafka', 'too few replicas', /fewer than min.insync.replicas/],
  // The follower may have left the ISR by the time of the report.
  ['kafka', 'a dead follower', /wait for a replica|fewer than min.insync.replicas/],
  ['grpc', 'no leader', /leader does not answer/],
] as const)('event time: it waits for a partition that takes no records: %s, %s', async (protocol, outage, reason) => {
  const on = await stage({ protocol, brokers: 3, settings: SETTINGS });
  const builder = streams();
  builder
    .stream(IN, { partitioner: 'custom' })
    .groupByKey()
    .windowedBy(tumbling('1m', { grace: 0 }))
    .count({ store: 'counts' })
    .suppress()
    .toStream()
    .selectKey((_, { key, startMs }) => `${key}${(startMs - BASE_MS) / MINUTE_MS}`)
    .to(COUNTS);
  const assignments = (
    outage === 'no leader'
      ? [[1], [3]]
      : [
          [1, 2],
          [2, 3],
        ]
  ).map((brokerIds, partition) => ({ partition, brokerIds }));
  await on.admin.createTopics([
    { name: 'in', assignments, configs: { 'min.insync.replicas': outage === 'no leader' ? '1' : '2' } },
  ]);
  const send = (partition: number, minute: number) =>
    on.producer.send('in', {
      partition,
      key: 'ab'[partition] ?? '',
      value: '',
      timestamp: BASE_MS + minute * MINUTE_MS,
    });
  const app = await on.run(builder, QUICK);
  for (const minute of [0, 1]) await Promise.all([send(0, minute), send(1, minute)]);
  await until(on.totals).toEqual({ a0: 1, b0: 1 });

  await (outage === 'a dead follower' ? on.cluster.kill(3) : on.cluster.stop(3));
  const held = Promise.all([send(1, 1), send(1, 2)]);
  await Promise.all([send(0, 5), send(0, 5)]);
  await until(() => on.logged('streams.time_waits')[0]).toMatchObject({
    topic: 'in',
    partition: 1,
    reason: expect.stringMatching(reason),
  });
  expect(metric(app, 'awaited_partitions')).toBeGreaterThan(0);
  await on.cluster.start(3);
  await held;
  // The partition is quiet now, so the time of the other one closes its last window.
  await until(on.totals).toEqual({ a0: 1, b0: 1, a1: 1, b1: 2, b2: 1 });
  expect([metric(app, 'dropped_records_total'), metric(app, 'awaited_partitions')]).toEqual([0, 0]);
});

test.each([
  ['grpc', 'known'],
  ['grpc', 'new'],
  ['kafka', 'new'],
])(
  'event time: one side of a join waits for the other one, which takes no records: %s, a %s outage',
  async (protocol, outage) => {
    const on = await stage({ protocol, brokers: 3, settings: SETTINGS });
    const configs = { 'min.insync.replicas': '2' };
    await on.admin.createTopics([
      { name: 'left', assignments: [{ partition: 0, brokerIds: [1, 2] }] },
      { name: 'in', assignments: [{ partition: 0, brokerIds: [2, 3] }], configs },
    ]);
    const builder = streams();
    builder
      .stream(LEFT)
      .leftJoin(builder.stream(IN), (_, right) => (right === null ? 0n : 1n), { within: '1s', grace: 0, name: 'pairs' })
      .to(COUNTS);
    const app = await on.run(builder, { ...QUICK, ...(outage === 'new' && { quietAfterMs: 5_000 }) });
    await until(() => app.state).toBe('running');
    const send = (name: string, key: string, minute: number) =>
      on.producer.send(name, { key, value: '', timestamp: BASE_MS + minute * MINUTE_MS });
    await on.cluster.stop(3);
    const held = Promise.all([send('in', 'a', 0), send('in', 'b', 5)]);
    if (outage === 'known') await until(() => on.logged('streams.time_waits')).not.toEqual([]);
    await Promise.all([send('left', 'a', 0), send('left', 'b', 5)]);
    await until(() => on.logged('streams.time_waits')).not.toEqual([]);
    await on.cluster.start(3);
    await held;
    await until(on.totals).toEqual({ a: 1, b: 1 });
    expect(on.counts).toHaveLength(2);
  },
);
