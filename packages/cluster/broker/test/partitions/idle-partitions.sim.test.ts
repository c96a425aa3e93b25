import { errorNumber, present } from '@moldau/base';
import { deleteRecords, fetch, type RequestInput, type ResponseOf } from '@moldau/kafka-protocol';
import { afterEach, expect, test, vi } from 'vitest';
import { Partition } from '../../src/partitions/partition.ts';
import { PartitionLeader } from '../../src/partitions/partition-leader.ts';
import { BrokerWorld } from '../support/broker-world.ts';

const SIZES = [4, 100];

afterEach(() => vi.restoreAllMocks());

/** Three brokers with a topic `t`. Broker 1 leads all its partitions, and the first has a record. */
async function worldWith(partitions: number): Promise<{ world: BrokerWorld; topicId: string }> {
  const world = new BrokerWorld('idle partitions', {}, {});
  await world.open(3);
  const topicId = world.controller.createTopic(
    't',
    Array.from({ length: partitions }, () => [1, 2, 3]),
  );
  await world.run(5_000);
  await world.producer(1).produce(topicId, ['a']);
  return { world, topicId };
}

/** Returns how often the work calls a method or a getter of any replica or log. It takes the class of logs from this one. */
async function callsDuring(log: object, work: () => Promise<unknown>): Promise<number> {
  const spies = [Partition.prototype, PartitionLeader.prototype, Object.getPrototypeOf(log)].flatMap((prototype) =>
    Object.entries(Object.getOwnPropertyDescriptors(prototype))
      .filter(([name]) => name !== 'constructor')
      .map(([name, { get }]) => {
        const owner = prototype as unknown as Record<string, () => unknown>;
        return get === undefined
          ? vi.spyOn(owner, name)
          : vi.spyOn(owner as Record<string, unknown>, name as never, 'get');
      }),
  );
  await work();
  const calls = spies.reduce((sum, spy) => sum + spy.mock.calls.length, 0);
  vi.restoreAllMocks();
  return calls;
}

type Fetched = ResponseOf<typeof fetch>['responses'][number]['partitions'];

/** Opens a session at the end of every partition. Returns a function that sends its next request. */
async function sessionOver(
  world: BrokerWorld,
  count: number,
  brokerId = 1,
): Promise<(more?: Partial<RequestInput<typeof fetch>>) => Promise<Fetched>> {
  const client = world.kafka(brokerId);
  const partitions = Array.from({ length: count }, (_, partition) => ({
    partition,
    fetchOffset: partition === 0 ? 1 : 0,
    partitionMaxBytes: 1000,
  }));
  const bounds = { minBytes: 1, maxBytes: 100_000, maxWaitMs: 500 };
  const { sessionId } = await client.ask(fetch, 11, {
    ...bounds,
    sessionEpoch: 0,
    topics: [{ topic: 't', partitions }],
  });
  let sessionEpoch = 0;
  return async (more) => {
    const request = { ...bounds, sessionId, sessionEpoch: ++sessionEpoch, topics: [], ...more };
    return (await client.ask(fetch, 11, request)).responses.flatMap((topic) => topic.partitions);
  };
}

test('idle partitions: a minute at rest costs the same with few and with many', async () => {
  const calls: number[] = [];
  const events: number[] = [];
  for (const size of SIZES) {
    const { world, topicId } = await worldWith(size);
    const { log } = present(world.replica(1, topicId), 'the first replica');
    // `world.run` would inspect every replica.
    const minute = (): Promise<unknown> => world.scheduler.run({ untilMs: world.scheduler.nowMs + 60_000 });
    // The record is written back in the first minute, and the scrub passes in the second.
    expect(await callsDuring(log, minute)).toBeGreaterThan(0);
    await minute();
    const before = world.scheduler.eventCount;
    calls.push(await callsDuring(log, minute));
    events.push(world.scheduler.eventCount - before);
  }
  expect(calls[1]).toBe(calls[0]);
  expect(events[1]).toBeLessThan(1.01 * (events[0] ?? 0));
});

test('idle partitions: a request of a fetch session visits only the partition with news', async () => {
  const calls: number[] = [];
  for (const size of SIZES) {
    const { world, topicId } = await worldWith(size);
    const next = await sessionOver(world, size);
    const startedMs = world.scheduler.nowMs;
    expect(await next()).toEqual([]);
    expect(world.scheduler.nowMs - startedMs).toBeGreaterThanOrEqual(500);
    await world.producer(1).produce(topicId, ['b'], { partition: 2 });
    const visits = vi.spyOn(Partition.prototype, 'servesReads');
    expect(await next()).toMatchObject([{ partitionIndex: 2, highWatermark: 1 }]);
    calls.push(visits.mock.calls.length);
    vi.restoreAllMocks();
  }
  expect(calls[0]).toBeGreaterThan(0);
  expect(calls[1]).toBe(calls[0]);
});

test('idle partitions: a fetch session learns of a new log start, a new leader, and a leader that may be deposed', async () => {
  const { world, topicId } = await worldWith(3);
  const next = await sessionOver(world, 3);
  const topics = [{ name: 't', partitions: [{ partitionIndex: 0, offset: 1 }] }];
  await world.kafka(1).ask(deleteRecords, 2, { topics, timeoutMs: 5000 });
  expect(await next()).toMatchObject([{ partitionIndex: 0, logStartOffset: 1 }]);
  const errorCode = errorNumber('NOT_LEADER_OR_FOLLOWER');
  world.scheduler.after(100, () => world.controller.moveLeader(topicId, 1, 2));
  expect(await next({ maxWaitMs: 30_000 })).toMatchObject([{ partitionIndex: 1, errorCode }]);
  for (const id of [2, 3, 11]) world.kill(id);
  await world.run(10_000);
  expect((await next()).map((each) => each.errorCode)).toEqual([errorCode, errorCode, errorCode]);
});

test('idle partitions: a fetch session at a follower reads only the partition with news', async () => {
  const { world, topicId } = await worldWith(20);
  await world.run(1_000);
  const next = await sessionOver(world, 20, 2);
  const reads = vi.spyOn(Partition.prototype, 'addConsumer');
  expect([await next(), reads.mock.calls.length]).toEqual([[], 0]);
  await world.producer(1).produce(topicId, ['b'], { partition: 2 });
  expect(await next()).toMatchObject([{ partitionIndex: 2, highWatermark: 1 }]);
});

test('idle partitions: a fetch session at a follower learns of a new log start, and of the loss of its leader', async () => {
  const { world } = await worldWith(3);
  await world.run(1_000);
  const next = await sessionOver(world, 3, 2);
  const topics = [{ name: 't', partitions: [{ partitionIndex: 0, offset: 1 }] }];
  await world.kafka(1).ask(deleteRecords, 2, { topics, timeoutMs: 5000 });
  expect(await next()).toMatchObject([{ partitionIndex: 0, logStartOffset: 1 }]);
  world.kill(1);
  await world.run(50);
  const errorCode = errorNumber('NOT_LEADER_OR_FOLLOWER');
  expect((await next({ maxWaitMs: 0 })).map((each) => each.errorCode)).toEqual([errorCode, errorCode, errorCode]);
});
