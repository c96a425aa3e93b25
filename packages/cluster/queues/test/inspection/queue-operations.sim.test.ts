import { errorNumber, pureChecksum, utf8Encode } from '@moldau/base';
import { recordsOf, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { ShareStateClient } from '@moldau/coordinators';
import { AlterJobRequest, ListJobsRequest, ShareApiService, ShareRequest, ShareSubscribe } from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import { expect, onTestFinished, test, vi } from 'vitest';
import { SharePartition } from '../../src/state/share-partition.ts';

const ALL = [0, 1, 2, 3, 4, 5];
const CALL = { timeoutMs: 10_000 };

/** Three brokers, and the declared queue `g` of a topic with six partitions. */
class QueueWorld extends ShareWorld {
  static async open(seed: string, configs: Record<string, string> = {}, seriesStepMs?: number): Promise<QueueWorld> {
    const world = new QueueWorld(seed, {}, { seriesStepMs });
    await world.openWith(3, { 'share.auto.offset.reset': 'earliest', 'share.record.lock.duration.ms': '600000' });
    world.topicId = world.controller.createTopic(
      'mails',
      ALL.map((at) => [0, 1, 2].map((next) => ((at + next) % 3) + 1)),
    );
    await world.set('group', configs);
    await world.set('topic', { 'queue.groups': 'g' });
    return world;
  }

  async set(resourceType: 'topic' | 'group', configs: Record<string, string>): Promise<void> {
    const resourceName = resourceType === 'topic' ? 'mails' : 'g';
    for (const [name, value] of Object.entries(configs))
      this.controller.commit([{ record: { kind: 'config', value: { resourceType, resourceName, name, value } } }]);
    await this.run(300);
  }

  leaderOf(partition: number): number {
    return this.controller.image.topics.get(this.topicId)?.partitions[partition]?.leader ?? -1;
  }

  channel(partition = 0) {
    return this.client.rpc.connect(`broker-${this.leaderOf(partition)}:19100`, { purpose: 'client', clientId: 'test' });
  }

  async send(partition: number, count: number, delayMs = 0): Promise<void> {
    const builder = new BatchBuilder();
    for (let index = 0; index < count; index++) {
      const headers = delayMs === 0 ? [] : [{ name: 'deliver-after', value: utf8Encode(`${delayMs + index}ms`) }];
      builder.append({ key: null, value: utf8Encode('job'), headers }, Math.floor(this.client.clock.wallMs()));
    }
    const producer = this.producer(this.leaderOf(partition));
    await producer.answer(producer.send(this.topicId, builder.finish(pureChecksum), { partition }));
  }

  /** Starts a member of the gRPC API that takes all it gets. Returns the partition of each push, as they arrive. */
  subscribe(partitions = ALL): number[] {
    const pushed: number[] = [];
    for (const partition of partitions) {
      const stream = this.channel(partition).open(ShareApiService.share, {
        onMessage: () => pushed.push(partition),
        onReady: () => undefined,
        onClose: () => undefined,
      });
      const subscribe = [
        ShareSubscribe.create({ groupId: 'g', topicId: this.topicId, partition, creditRecords: 1000 }),
      ];
      stream.send(ShareRequest.create({ subscribe }));
    }
    return pushed;
  }

  /** Returns a list that gets the time of each delivery of any broker. */
  watch(): number[] {
    const times: number[] = [];
    const { scheduler } = this;
    const { acquire } = SharePartition.prototype;
    const spy = vi.spyOn(SharePartition.prototype, 'acquire').mockImplementation(function (
      this: SharePartition,
      ...given
    ) {
      const acquired = acquire.apply(this, given);
      for (const { first, end } of acquired) times.push(...Array<number>(end - first).fill(scheduler.nowMs));
      return acquired;
    });
    onTestFinished(() => spy.mockRestore());
    return times;
  }

  list(more: Partial<ListJobsRequest> = {}) {
    const request = ListJobsRequest.create({ groupId: 'g', topicId: this.topicId, limit: 3, ...more });
    return this.settle(this.channel().call(ShareApiService.listJobs, request, CALL));
  }

  cancel(offset: number, requestId = '') {
    const request = AlterJobRequest.create({
      groupId: 'g',
      topicId: this.topicId,
      change: 'cancel',
      offset,
      requestId,
    });
    return this.settle(this.channel().call(ShareApiService.alterJob, request, CALL));
  }

  /** Returns the waiting, delayed and running jobs after the next count, summed over the brokers. */
  async gauges(): Promise<number[]> {
    await this.run(2100);
    const brokers = [1, 2, 3].filter((id) => this.isUp(id));
    const samples = await this.settle(
      Promise.all(brokers.map(async (id) => [...((await this.broker(id).metrics.details?.()) ?? [])])),
    );
    return ['waiting', 'delayed', 'running'].map((state) =>
      samples.flat().reduce((sum, { name, value }) => sum + (name === `moldau_queue_${state}_jobs` ? value : 0), 0),
    );
  }
}

const rate = (limit: number, windowMs: number) => ({
  'share.rate.limit': String(limit),
  'share.rate.window.ms': String(windowMs),
});

function fullestWindow(times: readonly number[], windowMs: number): number {
  return Math.max(...times.map((start) => times.filter((each) => each >= start && each < start + windowMs).length));
}

test.each([
  { limit: 50, windowMs: 200, busy: ALL },
  { limit: 50, windowMs: 200, busy: [4] },
  { limit: 1, windowMs: 2500, busy: ALL },
])(
  'rate limit: partitions $busy take turns in using all of $limit in $windowMs ms',
  async ({ limit, windowMs, busy }) => {
    const world = await QueueWorld.open('rate', rate(limit, windowMs));
    for (const partition of busy) await world.send(partition, 400);
    const [times, pushed] = [world.watch(), world.subscribe()];
    await world.until(() => times.length > 0);
    await world.run(5.5 * windowMs);
    expect([times.length, fullestWindow(times, windowMs)]).toEqual([6 * limit, limit]);
    expect(new Set(pushed)).toEqual(new Set(busy));
  },
);

test.each([
  { partition: 1, total: 10 },
  { partition: 0, total: 10 },
])(
  'rate limit: after the leader of partition $partition has died, a window of 10 has $total',
  async ({ partition, total }) => {
    const world = await QueueWorld.open('failover', rate(10, 600_000));
    for (const each of ALL) await world.send(each, 50);
    const times = world.watch();
    world.subscribe();
    await world.until(() => times.length === 10);
    const killed = world.leaderOf(partition);
    world.kill(killed);
    await world.until(() => ![killed, -1].includes(world.leaderOf(partition)));
    await world.run(500);
    world.subscribe();
    await world.run(4000);
    expect(times).toHaveLength(total);
  },
);

test('rate limit: a stored window outlasts a restart of all brokers, loses no permit, and ends on time', async () => {
  const world = await QueueWorld.open('stored', rate(300, 30_000));
  await world.send(1, 100);
  const times = world.watch();
  world.subscribe();
  await world.until(() => times.length === 100);
  await world.run(6000);
  for (const id of [1, 2, 3]) {
    world.kill(id);
    world.controller.fence(id);
    await world.startBroker(id);
    await world.run(2000);
  }
  await world.send(1, 400);
  world.subscribe();
  await world.run(Number(times[0]) + 29_900 - world.scheduler.nowMs);
  expect(times).toHaveLength(300);
  await world.run(3000);
  expect([times.length, fullestWindow(times, 30_000)]).toEqual([400, 300]);
});

test('rate limit: jobs far below a stored limit share one write', async () => {
  const world = await QueueWorld.open('writes', rate(1_000_000, 3_600_000));
  const writes = vi.spyOn(ShareStateClient.prototype, 'storeRateWindow');
  onTestFinished(() => writes.mockRestore());
  const times = world.watch();
  world.subscribe();
  for (let job = 1; job <= 30; job++) {
    await world.send(1, 1);
    await world.until(() => times.length === job);
    await world.run(30);
  }
  expect(writes).toHaveBeenCalledTimes(1);
});

test('rate limit: it holds for whole batches, last attempts and new members of Kafka, until it is removed', async () => {
  const world = await QueueWorld.open('kafka', { ...rate(2, 4000), 'share.delivery.count.limit': '2' });
  await world.send(0, 10);
  const first = new ShareMember(world, 'a');
  expect(await first.fetch({ shareAcquireMode: 0, maxWaitMs: 3000 })).toHaveLength(2);
  await first.acknowledge(1);
  await first.leave();
  await world.run(500);
  const member = new ShareMember(world, 'b');
  expect(await member.fetch({ maxWaitMs: 2000 })).toEqual([]);
  expect(await member.fetch({ maxWaitMs: 2000 })).toMatchObject([{ offset: 0, deliveryCount: 2 }]);
  await member.acknowledge(0);
  await world.run(100);
  expect(await member.fetch({ maxWaitMs: 0 })).toHaveLength(1);
  const waiting = member.sendFetch({ maxWaitMs: 1000 });
  await world.run(200);
  await world.set('group', { 'share.rate.limit': '0' });
  expect(recordsOf(await member.fetched(waiting))).toHaveLength(7);
});

test('pause: a member of Kafka finishes its job, and gets the next one after the pause', async () => {
  const world = await QueueWorld.open('pause');
  await world.send(0, 2);
  const member = new ShareMember(world, 'a');
  await member.fetch({ maxRecords: 1, maxWaitMs: 3000 });
  await world.set('group', { 'share.paused': 'true' });
  expect(await member.acknowledge(0)).toBeUndefined();
  expect(await member.fetch()).toEqual([]);
  const waiting = member.sendFetch({ maxWaitMs: 1000 });
  await world.run(200);
  await world.set('group', { 'share.paused': 'false' });
  expect(recordsOf(await member.fetched(waiting))).toMatchObject([{ offset: 1 }]);
});

test('jobs: a stored state is listed, a retry gets the first answer, and a mirror refuses changes', async () => {
  const world = await QueueWorld.open('jobs');
  await world.send(0, 3000, 3_600_000);
  await world.send(0, 2);
  const member = new ShareMember(world, 'a');
  expect(await member.fetch({ maxWaitMs: 3000 })).toHaveLength(2);
  await member.acknowledge(3000);
  await member.leave();
  for (const [requestId, outcome] of [
    ['a', 'changed'],
    ['a', 'changed'],
    ['b', 'finished'],
  ])
    expect(await world.cancel(1, requestId)).toMatchObject({ outcome });
  expect(world.ring.lines().filter((line) => /cancelJob.*@0:1 .*succeeded/.test(line))).toHaveLength(1);
  await world.run(500);
  const opens = vi.spyOn(world.broker(world.leader).share.states, 'open');
  expect(await world.list()).toMatchObject({ jobs: [{ offset: 0 }, { offset: 2 }, { offset: 3 }], nextOffset: 4 });
  expect(await world.list({ state: 'waiting' })).toMatchObject({
    jobs: [{ offset: 3001, deliveryCount: 1 }],
    nextOffset: undefined,
  });
  for (const state of ['mirroring', 'stopped']) {
    await world.set('topic', { 'mirror.state': state, 'mirror.closed.queues': '+g' });
    expect(await world.cancel(2)).toMatchObject({ errorCode: errorNumber('POLICY_VIOLATION') });
  }
  expect(opens).not.toHaveBeenCalled();
});

test('queue gauges: their sum is right without a worker, with one, and after a failover', async () => {
  const world = await QueueWorld.open('gauges', {}, 1000);
  for (const partition of ALL) await world.send(partition, 2);
  await world.send(1, 3, 3000);
  expect(await world.gauges()).toEqual([12, 3, 0]);
  world.subscribe([2]);
  expect(await world.gauges()).toEqual([13, 0, 2]);
  world.kill(1);
  await world.until(() => world.leader > 1);
  expect(await world.gauges()).toEqual([13, 0, 2]);
});

test('queue gauges: a delayed run that is due has a waiting job, also if there is no time to read it', async () => {
  const world = await QueueWorld.open('unread');
  const dueMs = Math.floor(world.client.clock.wallMs()) + 100;
  await world.send(0, 500, 100);
  await world.run(200);
  const batches = [{ first: 0, end: 500, state: 'delayed', deliveryCount: 0, dueMs, waitingCount: 500 }] as const;
  const key = { groupId: 'g', topicId: world.topicId, partition: 0 };
  const counts = world.broker(1).share.count(key, { startOffset: 0, batches }, { readMs: 0, sampleMs: undefined });
  expect(await world.settle(counts)).toMatchObject({ waiting: 1, delayed: 499, unread: 500 });
});
