import {
  decodeCells,
  lagTrend,
  present,
  pureChecksum,
  type SeriesMeasure,
  type SeriesScope,
  type SeriesSet,
  seriesSetOf,
  sleep,
  utf8Encode,
} from '@moldau/base';
import { REJECT, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { Client } from '@moldau/client';
import { ApiService, DescribeSeriesRequest } from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import { expect, test, vi } from 'vitest';
import { Sampler } from '../../src/series/sampler.ts';

const STEP_MS = 10_000;
const ALL = [1, 2, 3];
const repeated = <T>(count: number, value: T): T[] => Array<T>(count).fill(value);

/** Partition N of the topic `spread` has its only replica on broker N + 1. */
class SeriesWorld extends ShareWorld {
  spreadId = '';
  readonly user = new Client(this.client, { bootstrap: ALL.map((id) => `broker-${id}:19100`) });

  static async create(seed: string): Promise<SeriesWorld> {
    const small = { topicPartitions: 1 };
    const world = new SeriesWorld(seed, {}, { seriesStepMs: STEP_MS, groups: small, transactions: small });
    await world.openWith(3, { 'share.auto.offset.reset': 'earliest' });
    world.spreadId = world.controller.createTopic('spread', [[1], [2], [3]], { 'retention.ms': '-1' });
    await world.step();
    return world;
  }

  /** Runs until 4 s after the end of the step. */
  step(count = 1): Promise<void> {
    return this.run(count * STEP_MS + 4_000 - (this.client.clock.wallMs() % STEP_MS));
  }

  /** In each step, writes one record a second to each of these brokers. */
  async load(steps: number, ids = ALL): Promise<void> {
    for (let step = 0; step < steps; step++) {
      for (const id of ids) {
        const producer = this.producer(id, 'shop');
        expect(await producer.produce(this.spreadId, repeated(10, 'v'), { partition: id - 1 })).toMatchObject({
          errorCode: 0,
        });
        producer.close();
      }
      await this.step();
    }
  }

  async commit(offset: number, topic = 'jobs'): Promise<void> {
    await this.settle(
      this.user.admin().alterGroupOffsets('readers', [{ topic, partition: 0, offset: BigInt(offset) }]),
    );
  }

  async addJobs(count: number, delayMs?: number): Promise<void> {
    const builder = new BatchBuilder({});
    const nowMs = this.client.clock.wallMs();
    const headers = delayMs === undefined ? [] : [{ name: 'deliver-at', value: utf8Encode(`${nowMs + delayMs}`) }];
    for (let job = 0; job < count; job++) builder.append({ key: null, value: utf8Encode('v'), headers }, nowMs);
    const producer = this.producer(this.leader);
    expect(await producer.answer(producer.send(this.topicId, builder.finish(pureChecksum)))).toMatchObject({
      errorCode: 0,
    });
  }

  async series(id: number, request: Partial<DescribeSeriesRequest>): Promise<SeriesSet> {
    const channel = this.client.rpc.connect(`broker-${id}:19100`, { purpose: 'client', clientId: 'test' });
    const found = await this.settle(
      channel.call(ApiService.describeSeries, DescribeSeriesRequest.create(request), { timeoutMs: 5_000 }),
    );
    return seriesSetOf({ ...found, cells: decodeCells(found.cells) });
  }

  /** The rounded values: `2+` is at least 2, and `?` is unknown. */
  async line(scope: SeriesScope, name: string, measure: SeriesMeasure, { id = 1, steps = 0 } = {}): Promise<string> {
    const [found] = (await this.series(id, { scope, names: [name], measures: [measure], steps, total: true })).series;
    const text = (value: number | undefined, step: number): string => {
      const part = found?.atLeast.get(step);
      if (value !== undefined) return `${Math.round(value)}`;
      return part === undefined ? '?' : `${Math.round(part)}+`;
    };
    return found?.values.map(text).join(' ') ?? '';
  }

  async restart(id: number): Promise<void> {
    await this.startBroker(id);
    await this.until(() => this.broker(id).inspect().fenced === false);
    await this.run(300);
  }

  spyOnReads() {
    return vi.spyOn(present(this.broker(this.leader).replica(this.topicId, 0), 'the leader').log, 'read');
  }
}

test('series: each broker has the sums of the whole cluster, and keeps one hour', async () => {
  const world = await SeriesWorld.create('hour');
  await world.load(2);
  for (const id of ALL) {
    expect(await world.line('cluster', '', 'recordsIn', { id })).toBe('0 3 3');
    expect(await world.line('broker', '2', 'recordsIn', { id })).toBe('0 1 1');
    expect(await world.line('producer', 'shop', 'recordsIn', { id })).toBe('0 3 3');
    expect(await world.line('topic', 'jobs', 'recordsIn', { id })).toBe('0 0 0');
  }
  world.node(3).disk.capacityBytes = 2 ** 40;
  await world.step(358);
  await world.load(1, [1]);
  expect(await world.line('topic', 'spread', 'recordsIn')).toBe([3, ...repeated(358, 0), 1].join(' '));
  const sinceMs = world.client.clock.wallMs() - 20_000;
  const disks = world.user.admin().describeSeries({ scope: 'disk', names: ['3'], measures: ['totalBytes'], sinceMs });
  expect((await world.settle(disks)).series).toMatchObject([{ topic: '/data/log', values: [2 ** 40, 2 ** 40] }]);
});

test('series: the step in which a broker dies is marked, and the past outlives a restart of each broker', async () => {
  const world = await SeriesWorld.create('kill');
  await world.load(2);
  world.kill(3);
  await world.load(1, [1, 2]);
  expect((await world.series(1, { scope: 'cluster' })).missing).toMatchObject([{ nodeId: 3 }]);
  await world.load(1, [1, 2]);
  await world.restart(3);
  expect(await world.line('topic', 'spread', 'recordsIn', { id: 3 })).toBe('0 3 3 2+ 2');
  await world.load(1);
  // All within one step.
  for (const id of ALL) {
    await world.settle(world.broker(id).close());
    world.kill(id);
    await world.restart(id);
  }
  await world.load(2);
  for (const id of ALL) {
    expect(await world.line('cluster', '', 'recordsIn', { id })).toBe('0 3 3 2+ 2 3 3+ 3');
    expect(await world.line('broker', '3', 'recordsIn', { id })).toBe('0 1 1 ? ? 1 1+ 1');
  }
});

test('series: a broker that could not reach another one fills its gap afterwards', async () => {
  const world = await SeriesWorld.create('cut');
  world.network.partition('broker-2', 'broker-3');
  await world.load(2);
  await world.run(4_000);
  expect(await world.line('topic', 'spread', 'recordsIn', { id: 3 })).toBe('0 2+ 2+');
  world.network.healAll();
  await world.load(2);
  expect(await world.line('topic', 'spread', 'recordsIn', { id: 3 })).toBe('0 3 3 3 3');
});

test.each([2_500, -2_500, 5_000, -86_400_000, 31_536_001_000])(
  'series: a clock that jumps by %d ms loses no past, and each record still counts once',
  async (offsetMs) => {
    const world = await SeriesWorld.create('clocks');
    await world.load(1);
    world.node(2).process.wallOffsetMs = offsetMs;
    await world.step(3);
    for (const ids of [ALL, [], [2], [1], [], ALL, [], []]) await world.load(1, ids);
    world.kill(2);
    await world.restart(2);
    for (const id of ALL) {
      const values = (await world.line('cluster', '', 'recordsIn', { id })).split(' ');
      // Exactly between the steps of two other brokers, a copy may have the oldest step twice.
      expect(values.join(' ')).toMatch(/^(0 ){1,2}3 /);
      expect(values.slice(0, -1).reduce((sum, value) => sum + Number(value), 0)).toBe(3 + 8);
    }
  },
);

test('series: the lag of a group outlives its coordinator, and a reset is not consumption', async () => {
  const world = await SeriesWorld.create('group');
  await world.addJobs(100);
  for (const offset of [0, 10, 20, 30, 40, 50]) {
    await world.commit(offset);
    await world.step();
  }
  const [lag] = (await world.series(1, { scope: 'group' })).series;
  expect(lagTrend(lag?.values ?? [], STEP_MS)).toEqual({ direction: 'falling', perSecond: -1, catchUpSeconds: 50 });
  for (const offset of [0, 0, 90]) {
    await world.commit(offset);
    await world.step();
  }
  const dead = (await world.settle(world.broker(1).groups.find('readers'))).brokerId;
  world.kill(dead);
  world.controller.fence(dead);
  await world.step(2);
  const id = (dead % 3) + 1;
  expect(await world.line('group', 'readers', 'lag', { id })).toBe('? 100 90 80 70 60 50 100 100 10 10 10');
  expect(await world.line('group', 'readers', 'consumed', { id })).toBe('? ? 1 1 1 1 1 ? 0 ? ? 0');
  expect(await world.line('group', 'readers', 'lagSeconds', { id, steps: 2 })).toBe('96 106');
});

test('series: markers and aborted records at the end are no lag, and a group that stands still causes no reads', async () => {
  const world = await SeriesWorld.create('markers');
  const producer = world.user.producer({ transactionalId: 'tx' });
  const record = { value: utf8Encode('v') };
  await world.settle(producer.transaction((each) => each.send('jobs', record)));
  await world.commit(1);
  await world.step();
  const failing = producer.transaction(async (each) => {
    await each.send('jobs', record);
    await sleep(world.client.timers, STEP_MS);
    throw new Error('given up');
  });
  await expect(world.settle(failing)).rejects.toThrow('given up');
  await world.step();
  const reads = world.spyOnReads();
  await world.step(2);
  expect(reads).not.toHaveBeenCalled();
  await world.addJobs(5);
  await world.step();
  reads.mockClear();
  await world.step(2);
  expect(reads).not.toHaveBeenCalled();
  expect(await world.line('group', 'readers', 'lag')).toBe('? 0 2 0 0 0 8 8 8');
});

test('series: a queue is counted without workers too, and its log is read once', async () => {
  const world = await SeriesWorld.create('queue');
  await world.addJobs(22);
  const member = new ShareMember(world, 'm');
  for (let tries = 0; tries < 10 && (await member.fetch({ maxRecords: 100 })).length === 0; tries++)
    await world.run(200);
  await member.acknowledge([{ firstOffset: 0, lastOffset: 19, acknowledgeTypes: [1] }]);
  await member.acknowledge(20, REJECT);
  await world.step();
  await member.leave();
  await world.addJobs(4, 20_000);
  await world.addJobs(2);
  await world.step();
  const reads = world.spyOnReads();
  await world.step(4);
  // For the timestamp of the job that has become due.
  expect(reads).toHaveBeenCalledTimes(1);
  const lines: string[] = [];
  for (const measure of ['waiting', 'delayed', 'running', 'done', 'failed', 'oldestSeconds'] as const)
    lines.push(await world.line('queue', 'g', measure, { steps: 6 }));
  expect(lines).toEqual([
    '0 3 3 7 7 7',
    '0 4 4 0 0 0',
    '1 0 0 0 0 0',
    '2 0 0 0 0 0',
    '1 1 1 1 1 1',
    '0 16 26 36 46 56',
  ]);
});

test('series: a queue that has read only one partition of its topic is known whole', async () => {
  const world = await SeriesWorld.create('one partition');
  world.topicId = world.spreadId;
  const member = new ShareMember(world, 'm');
  await member.fetch();
  await world.step();
  await world.addJobs(3);
  await world.step();
  expect(await world.line('queue', 'g', 'waiting', { steps: 1 })).toBe('3');
});

test('series: the last sample of a broker whose sampling hangs does not count again', async () => {
  const world = await SeriesWorld.create('hanging');
  const take = Sampler.prototype.take;
  // The first broker that comes takes more than a step.
  using _ = vi.spyOn(Sampler.prototype, 'take').mockImplementationOnce(async function (this: Sampler, sequence) {
    const sample = await take.call(this, sequence);
    await sleep(world.client.timers, STEP_MS + 1_000);
    return sample;
  });
  await world.load(3);
  for (const id of ALL) expect(await world.line('cluster', '', 'recordsIn', { id, steps: 2 })).toBe('2+ 3');
});

test('series: a client id that is too long is reported, and wrong filters are rejected', async () => {
  const world = await SeriesWorld.create('rejections');
  await world.producer(1, 'x'.repeat(256)).produce(world.spreadId, ['v']);
  await world.step();
  expect(await world.series(2, { scope: 'producer' })).toMatchObject({ series: [], hasDropped: true });
  expect(world.ring.lines().join()).toContain('series leave out names');
  await expect(world.series(1, { scope: 'toString' })).rejects.toThrow('there is no scope');
  await expect(world.series(1, { scope: 'topic', measures: ['lag'] })).rejects.toThrow('use recordsIn, bytesIn');
  await expect(world.user.admin().describeSeries({ scope: 'topic', steps: 0 })).rejects.toThrow('from 1');
});

test('series: a new topic does not inherit the past of a deleted one of its name', async () => {
  const world = await SeriesWorld.create('created again');
  await world.load(1);
  world.controller.commit([{ record: { kind: 'removeTopic', value: { topicId: world.spreadId } } }]);
  world.spreadId = world.controller.createTopic('spread', [[1]]);
  await world.run(500);
  await world.load(1, [1]);
  expect(await world.line('topic', 'spread', 'recordsIn')).toBe('0 0 1');
  expect(await world.line('producer', 'shop', 'recordsIn')).toBe('0 0 1');
  expect(await world.line('cluster', '', 'recordsIn')).toBe('0 3 1');
});

test('series: 50 brokers agree, and one without samples marks only the topics that it has', async () => {
  const world = await SeriesWorld.create('fifty');
  for (let id = 14; id <= 60; id++) await world.startBroker(id, id === 50 ? { seriesStepMs: undefined } : {});
  await world.step();
  await world.load(1);
  for (const id of [1, 25, 49]) {
    expect(await world.line('topic', 'spread', 'recordsIn', { id, steps: 1 })).toBe('3');
    expect(await world.line('cluster', '', 'recordsIn', { id, steps: 1 })).toBe('3+');
    expect((await world.series(id, { scope: 'broker', measures: ['bytesIn'], steps: 1 })).series).toHaveLength(49);
  }
});
