import {
  type MetricSample,
  type Ports,
  present,
  pureChecksum,
  type RpcChannel,
  unaryHandler,
  utf8Encode,
} from '@moldau/base';
import { GroupWorld } from '@moldau/broker/test-support';
import { ApiService, CoordinationService, LagService } from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import { expect, test } from 'vitest';
import { GroupLag } from '../../src/lag/group-lag.ts';
import { NO_RECORD } from '../../src/lag/lag-protocol.ts';
import { LeaderQueries } from '../../src/lag/leader-queries.ts';

const RECORDS = 'kafka_consumergroup_lag';
const SECONDS = 'moldau_consumergroup_lag_seconds';
const UNKNOWN = 'moldau_consumergroup_lag_unknown_offsets';
const LIMITS = { timeoutMs: 5_000 };

/** Three brokers. Partition N of the topic `spread` has its only replica on broker N + 1. */
class LagWorld extends GroupWorld {
  spreadId = '';

  static async create(seed: string, configs: Readonly<Record<string, string>> = {}): Promise<LagWorld> {
    const world = new LagWorld(seed);
    await world.openWith(3);
    world.spreadId = world.controller.createTopic('spread', [[1], [2], [3]], { 'retention.ms': '-1', ...configs });
    await world.run(500);
    return world;
  }

  /** Appends one batch whose records have these ages in minutes; undefined for a record without a timestamp. */
  async append(partition: number, ages: readonly (number | undefined)[]): Promise<void> {
    const builder = new BatchBuilder({});
    for (const age of ages) {
      const timestamp = age === undefined ? -1 : this.client.clock.wallMs() - age * 60_000;
      builder.append({ key: null, value: utf8Encode('v'), headers: [] }, timestamp);
    }
    const producer = this.producer(partition + 1);
    const sent = producer.send(this.spreadId, builder.finish(pureChecksum), { partition });
    expect(await producer.answer(sent)).toMatchObject({ errorCode: 0 });
  }

  async commitAll(groupId: string, byPartition: readonly number[]): Promise<void> {
    const offsets = byPartition.map((offset, partition) => {
      return { topic: 'spread', topicId: '', partition, offset, leaderEpoch: -1, metadata: '' };
    });
    const request = { memberId: '', generation: -1, instanceId: null, offsets };
    const errors = await this.settle((await this.coordinator(groupId)).commit(groupId, request));
    expect(errors.filter((error) => error !== undefined)).toEqual([]);
  }

  /** Returns the details of all these brokers. */
  async scrape(ids: readonly number[] = [1, 2, 3]): Promise<MetricSample[]> {
    const all = ids.map(async (id) => [...present(await this.broker(id).metrics.details?.(), 'details')]);
    return (await this.settle(Promise.all(all))).flat();
  }

  channel(id: number) {
    return this.client.rpc.connect(`broker-${id}:19100`, { purpose: 'client', clientId: 'test' });
  }
}

/** Returns the values of group `g` by partition. */
function ofGroup(samples: readonly MetricSample[], name: string, unit = 1): Record<string, number> {
  const found = samples.filter((each) => each.name === name && each.labels['consumergroup'] === 'g');
  return Object.fromEntries(found.map(({ labels, value }) => [labels['partition'] ?? 'all', Math.floor(value / unit)]));
}

const minutes = (samples: readonly MetricSample[]): Record<string, number> => ofGroup(samples, SECONDS, 60);

function sum(samples: readonly MetricSample[], name: string): number {
  return samples.reduce((total, each) => total + (each.name === name ? each.value : 0), 0);
}

test.each(['producer', 'gzip'])(
  'lag: counts records, and the age of the next one within its batch (%s)',
  async (codec) => {
    const world = await LagWorld.create(`lag ${codec}`, { 'compression.type': codec });
    for (const partition of [0, 1, 2]) await world.append(partition, [30, 20, 10]);
    await world.commitAll('g', [0, 1, 3]);
    await world.commitAll('other', [0, 2, 9]);
    const samples = await world.scrape();
    expect(ofGroup(samples, RECORDS)).toEqual({ 0: 3, 1: 2, 2: 0 });
    expect(minutes(samples)).toEqual({ 0: 30, 1: 20, 2: 0 });
    expect(ofGroup(samples, 'kafka_consumergroup_current_offset')).toEqual({ 0: 0, 1: 1, 2: 3 });
    expect(ofGroup(samples, 'moldau_consumergroup_lag_max_seconds', 60)).toEqual({ all: 30 });
    expect(sum(samples, 'kafka_consumergroup_lag_sum')).toBe(5 + 4);
    expect(sum(samples, 'kafka_topic_partition_current_offset')).toBe(9 + 6);
    expect(sum(samples, UNKNOWN)).toBe(0);
    await world.run(60_000);
    await world.commitAll('g', [0, 2, 3]);
    expect(minutes(await world.scrape())).toEqual({ 0: 31, 1: 11, 2: 0 });
  },
);

test('lag: each series comes from one broker, also after the coordinator has died', async () => {
  const world = await LagWorld.create('lag once');
  await world.stable(await world.coordinator('member'), 'member');
  await world.settle(world.commit(await world.coordinator('g'), 'g', 0));
  const names = (samples: readonly MetricSample[]): string[] =>
    samples
      .flatMap(({ name, labels }) =>
        [UNKNOWN, 'moldau_problems_unchecked'].includes(name) || labels['topic'] === 'spread'
          ? []
          : [name + JSON.stringify(labels)],
      )
      .sort();
  const before = await world.scrape();
  expect(names(before)).toEqual([...new Set(names(before))]);
  expect(sum(before, 'kafka_consumergroup_members')).toBe(1);
  const dead = await world.coordinatorId('g');
  world.kill(dead);
  await world.run(8_000);
  const after = await world.scrape([1, 2, 3].filter((id) => id !== dead));
  expect(names(after)).toEqual(names(before));
  const ofT = after.filter(({ labels }) => labels['topic'] === 't');
  expect(sum(ofT, 'kafka_cluster_partition_underreplicated')).toBe(4);
});

test('lag: markers of transactions and deleted records have no age', async () => {
  const world = await LagWorld.create('lag markers');
  const partitions = [0, 1].map((partition) => ({ topicId: world.spreadId, partition }));
  for (const [index, at] of partitions.entries()) {
    await world.append(index, [30]);
    const marker = { producerId: 7, producerEpoch: 1, coordinatorEpoch: 1, committed: false, keepsEpoch: false };
    const request = { markers: [{ ...marker, partitions: [at] }] };
    await world.settle(world.channel(index + 1).call(CoordinationService.writeTransactionMarkers, request, LIMITS));
  }
  await world.append(1, [5]);
  await world.append(2, [30, 20, 10]);
  const deletion = {
    items: [{ topicId: world.spreadId, partition: 2, beforeOffset: 2 }],
    skipsBucket: false,
    timeoutMs: 1_000,
  };
  await world.settle(world.channel(3).call(ApiService.deleteRecords, deletion, LIMITS));
  await world.run(120_000);
  await world.commitAll('g', [1, 1, 0]);
  const samples = await world.scrape();
  expect(ofGroup(samples, RECORDS)).toEqual({ 0: 1, 1: 2, 2: 3 });
  expect(minutes(samples)).toEqual({ 0: 0, 1: 7, 2: 12 });
});

test('lag: a record without a timestamp has an unknown age, and one from the future the age 0', async () => {
  const world = await LagWorld.create('lag timestamps');
  await world.append(0, [undefined]);
  await world.append(1, [-5]);
  await world.commitAll('g', [0, 0, -1]);
  const samples = await world.scrape();
  expect(ofGroup(samples, RECORDS)).toEqual({ 0: 1, 1: 1 });
  expect(ofGroup(samples, SECONDS)).toEqual({ 1: 0 });
  expect(sum(samples, UNKNOWN)).toBe(1);
});

test('lag: a silent leader delays a scrape by one second until it is fenced, and its partitions are left out', async () => {
  const world = await LagWorld.create('lag silent');
  for (const partition of [0, 1, 2]) await world.append(partition, [10]);
  await world.commitAll('g', [0, 0, 0]);
  const coordinator = await world.coordinatorId('g');
  const silent = (coordinator % 3) + 1;
  const others = Object.fromEntries([0, 1, 2].flatMap((each) => (each + 1 === silent ? [] : [[each, 1]])));
  world.node(silent).process.pause();
  for (const delayMsMax of [1_100, 50]) {
    const startedMs = world.scheduler.nowMs;
    const samples = await world.scrape([coordinator]);
    expect(world.scheduler.nowMs - startedMs).toBeLessThan(delayMsMax);
    expect(ofGroup(samples, RECORDS)).toEqual(others);
    expect(ofGroup(samples, 'kafka_consumergroup_lag_sum')).toEqual({});
    expect(sum(samples, UNKNOWN)).toBe(1);
    world.controller.fence(silent);
    await world.run(500);
  }
});

test('lag: the record of a stopped group is read from the disk only every five minutes, and a slow disk holds up no scrape', async () => {
  const world = await LagWorld.create('lag disk');
  await world.append(0, [10]);
  await world.commitAll('g', [0]);
  await world.settle(world.broker(1).close());
  world.kill(1);
  await world.startBroker(1);
  await world.run(8_000);
  expect(minutes(await world.scrape())).toEqual({ 0: 10 });
  const coordinator = await world.coordinatorId('g');
  const withSlowDisk = async (): Promise<Record<string, number>> => {
    const restore = world.node(1).disk.slowDown('/data/log', 1e6);
    const samples = await world.scrape([coordinator]);
    restore();
    return minutes(samples);
  };
  await world.run(240_000);
  expect(await withSlowDisk()).toEqual({ 0: 14 });
  await world.run(60_000);
  expect(await withSlowDisk()).toEqual({});
});

test('lag: a leader is asked for its high watermarks in parts', async () => {
  const world = await LagWorld.create('lag parts');
  const sizes: number[] = [];
  const handler = unaryHandler(LagService.listHighWatermarks, ({ partitions }) => {
    sizes.push(partitions.length);
    const offsets = partitions.map(({ partition }) => (partition === 1 ? -1 : partition));
    return Promise.resolve({ offsets, starts: [], expiringEnds: [], thinnedEnds: [] });
  });
  const { rpc, clock } = world.client;
  await world.settle(rpc.listen({ address: 'client:1', listener: 'grpc', handlers: [handler] }));
  const queries = new LeaderQueries(clock, rpc.connect('client:1', { purpose: 'lag', clientId: 'test' }), Infinity);
  const positions = Array.from({ length: 1_001 }, (_, partition) => ({ topicId: 'id', partition, offset: 0 }));
  const ends = (await world.settle(queries.bounds(positions))).map(({ end }) => end);
  expect([sizes, ends.slice(0, 3), ends.at(-1)]).toEqual([[1_000, 1], [0, -1, 2], 1_000]);
});

test('lag: a leader knows nothing of partitions that it does not lead, and rejects too many at once', async () => {
  const world = await LagWorld.create('lag rejections');
  const position = { topicId: world.spreadId, partition: 1, offset: 0 };
  const times = (count: number) =>
    world.settle(world.channel(1).call(LagService.findRecordTimes, { positions: Array(count).fill(position) }, LIMITS));
  expect(await times(1)).toEqual({ timestamps: [-1] });
  await expect(times(1_001)).rejects.toThrow('at most 1000');
  const ends = world.channel(1).call(LagService.listHighWatermarks, { partitions: [position] }, LIMITS);
  expect(await world.settle(ends)).toEqual({ offsets: [-1], starts: [-1], expiringEnds: [-1], thinnedEnds: [0] });
});

test('disk metrics: an idle broker notices a changed disk at the next scrape', async () => {
  const world = new GroupWorld('disk metrics');
  await world.open(1);
  const size = (): number => sum([...world.broker(1).metrics.samples()], 'moldau_log_disk_size_bytes');
  await world.run(2_000);
  world.node(1).disk.capacityBytes = 2 ** 40;
  expect(size()).not.toBe(2 ** 40);
  await world.run(100);
  expect(size()).toBe(2 ** 40);
});

test('lag: that of groups beyond their share of the heap is unknown', async () => {
  const world = new LagWorld('lag heap');
  await world.openWith(1);
  const { groups } = world.broker(1);
  for (const groupId of ['a', 'b', 'c']) await world.settle(world.commit(groups, groupId, 0));
  const lag = new GroupLag(world.client, 1, () => world.controller.image, 30_000);
  expect(await world.settle(lag.measure(groups.progress()))).toMatchObject({ groups: [{}, {}], skipped: 1 });
  lag.close();
});

test('lag: records that are deleted during a measurement do not look like markers', async () => {
  const world = await LagWorld.create('lag deleted meanwhile');
  await world.append(0, [30, 20, 10]);
  await world.commitAll('g', [0]);
  const items = [{ topicId: world.spreadId, partition: 0, beforeOffset: 3 }];
  const connect: Ports['rpc']['connect'] = (...args) => {
    const channel = world.client.rpc.connect(...args);
    const call: RpcChannel['call'] = async (method, ...rest) => {
      if (Object.is(method, LagService.findRecordTimes))
        await channel.call(ApiService.deleteRecords, { items, skipsBucket: false, timeoutMs: 1_000 }, LIMITS);
      return await channel.call(method, ...rest);
    };
    return new Proxy(channel, { get: (own, name: 'close' | 'call') => (name === 'call' ? call : own[name].bind(own)) });
  };
  const lag = new GroupLag({ ...world.client, rpc: { ...world.client.rpc, connect } }, 1, () => world.controller.image);
  const { groups } = await world.settle(lag.measure((await world.coordinator('g')).progress()));
  expect(groups[0]?.topics.get('spread')).toMatchObject([{ offset: 0, lag: 3, timestampMs: NO_RECORD, start: 3 }]);
  lag.close();
});
