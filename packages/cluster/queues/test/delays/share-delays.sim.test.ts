import { pureChecksum, utf8Encode } from '@moldau/base';
import { ACCEPT, type BrokerConfig, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import { type QueueCounts, type QueuePartition, ShareApiService } from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import { expect, test } from 'vitest';

/** The value of a record, and its header `deliver-after`. */
type Job = readonly [text: string, delay?: string];

class DelayWorld extends ShareWorld {
  static async open(seed: string, share: BrokerConfig['share'] = {}): Promise<DelayWorld> {
    const world = new DelayWorld(seed, share);
    await world.openWith(3, { 'share.auto.offset.reset': 'earliest' });
    await world.run(500);
    return world;
  }

  async send(jobs: readonly Job[]): Promise<void> {
    const producer = this.producer(this.leader);
    for (let at = 0; at < jobs.length; at += 1000) {
      const builder = new BatchBuilder();
      for (const [text, delay] of jobs.slice(at, at + 1000)) {
        const headers = delay === undefined ? [] : [{ name: 'deliver-after', value: utf8Encode(delay) }];
        builder.append({ key: null, value: utf8Encode(text), headers }, Math.floor(this.client.clock.wallMs()));
      }
      await producer.answer(producer.send(this.topicId, builder.finish(pureChecksum)));
    }
  }

  /** Accepts the records of one fetch, and returns their values. */
  async work(member: ShareMember, maxWaitMs = 3000): Promise<string[]> {
    const records = await member.fetch({ maxWaitMs });
    for (const { offset } of records) expect(await member.acknowledge(offset)).toBeUndefined();
    return records.map(({ text }) => text);
  }

  async counts(): Promise<QueueCounts | undefined> {
    const found: QueuePartition[] = [];
    for (const id of [1, 2, 3].filter((each) => this.isUp(each))) {
      const channel = this.client.rpc.connect(`broker-${id}:19100`, { purpose: 'client', clientId: 'test' });
      const asked = channel.call(ShareApiService.describeQueues, { groupIds: [] }, { timeoutMs: 10_000 });
      found.push(...(await this.settle(asked)).partitions);
    }
    expect(found).toMatchObject([{ groupId: 'g', topic: 'jobs', partition: 0 }]);
    return found[0]?.counts;
  }

  metric(name: string): number | undefined {
    const samples = [...this.broker(this.leader).metrics.samples()];
    return samples.find((each) => each.name === `moldau_broker_share_${name}`)?.value;
  }

  logged(text: string): readonly string[] {
    return this.ring.lines().filter((line) => line.includes(text));
  }
}

/** More than a partition has runs, each with a time of its own in about an hour. */
const LATER = Array.from(
  { length: 25_000 },
  (_, index): Job => ['later', `${3_600_000 + ((index * 7919) % 25_000)}ms`],
);

test('delays: 25,000 delayed records hold up no due one, also after a change of the leader', async () => {
  const world = await DelayWorld.open('many delays');
  await world.send([...LATER.slice(0, 12_345), ['first'], ['soon', '30s'], ...LATER.slice(12_345), ['second']]);
  const sentMs = world.client.clock.wallMs();
  const member = new ShareMember(world, 'a');
  expect([...(await world.work(member)), ...(await world.work(member))]).toEqual(['first', 'second']);
  expect(world.metric('delayed_records')).toBe(25_001);
  expect(await world.settle(world.broker(1).share.states.list('g'))).toMatchObject([{ completedCount: 2 }]);

  const { leader } = world;
  world.kill(leader);
  await world.until(() => ![leader, -1].includes(world.leader));
  await world.run(5000);
  await world.send([['third']]);
  expect(await world.counts()).toMatchObject({ waiting: 1, delayed: 25_001, unread: 0, members: 0 });
  const next = new ShareMember(world, 'b');
  expect(await world.work(next)).toEqual(['third']);
  expect(await world.work(next, 40_000)).toEqual(['soon']);
  expect(Math.round((world.client.clock.wallMs() - sentMs) / 1000)).toBe(30);
  expect(await world.work(next)).toEqual([]);
});

test('delays: those that cannot be read are counted, and logged once a minute', async () => {
  const world = await DelayWorld.open('unreadable delays');
  const member = new ShareMember(world, 'a');
  for (const delay of ['1 hour', '3600000', 'soon']) {
    await world.send([
      ['now', delay],
      ['later', '1h'],
    ]);
    expect(await world.work(member)).toEqual(['now']);
    await world.run(1000);
  }
  expect(world.metric('unreadable_delays_total')).toBe(3);
  const lines = (): readonly string[] => world.logged('the delay of a record cannot be read');
  expect(lines()).toEqual([expect.stringMatching(/records\W+1\b.*deliver-after.*1 hour/)]);
  await world.work(member, 59_000);
  expect(lines().slice(1)).toEqual([expect.stringMatching(/records\W+2\b/)]);
});

test('delays: one beyond the retention is reported when it is read, and when retention deletes it', async () => {
  const world = await DelayWorld.open('delays beyond retention');
  const configs = { 'retention.ms': '20000', 'segment.ms': '10000' };
  world.controller.commit(
    Object.entries(configs).map(([name, value]) => ({
      record: { kind: 'config', value: { resourceType: 'topic', resourceName: 'jobs', name, value } },
    })),
  );
  await world.run(500);
  await world.send([
    ['lost', '1h'],
    ['kept', '1s'],
    ['lost', '2h'],
  ]);
  const member = new ShareMember(world, 'a');
  expect(await world.work(member)).toEqual(['kept']);
  expect(world.metric('delays_beyond_retention_total')).toBe(2);
  expect(await world.counts()).toMatchObject({ delayed: 2, expiring: 2, deleted: 0 });
  expect(world.logged('delayed for longer than their topic keeps them')).toHaveLength(1);
  for (let left = 4; left > 0; left--) await world.work(member, 30_000);
  expect(world.metric('deleted_records_total')).toBe(2);
  expect(world.logged('deleted before their share group had finished them')).toHaveLength(1);
  await member.leave();
  await world.run(1000);
  expect(await world.counts()).toMatchObject({ delayed: 0, deleted: 2, members: 0 });
});

test('delays: a broker limits their memory over all groups, says so, and loses no job', async () => {
  const bytesMax = 100_000;
  const world = await DelayWorld.open('memory', { delayedBytesMax: bytesMax });
  const value = {
    resourceType: 'group',
    resourceName: 'h',
    name: 'share.auto.offset.reset',
    value: 'earliest',
  } as const;
  world.controller.commit([{ record: { kind: 'config', value } }]);
  await world.send([...Array.from({ length: 10_000 }, (): Job => ['later', '15s']), ['now']]);
  const members = ['g', 'h'].map((groupId) => ({ groupId, member: new ShareMember(world, groupId), count: 0 }));
  // Reads of one batch each.
  const limits = { maxWaitMs: 3000, maxBytes: 1, maxRecords: 2000 };
  for (const { groupId, member } of members) expect(await member.fetch({ ...limits, groupId })).toEqual([]);
  expect(world.metric('delayed_records')).toBeLessThanOrEqual(bytesMax / 16 + 2 * 1000);
  expect(world.broker(world.leader).share.problems()).toMatchObject(
    ['g', 'h'].map((name) => ({
      kind: 'queue-full',
      subject: { name },
      cause: expect.stringContaining('delayed.max.bytes'),
    })),
  );
  expect([world.metric('full_partitions'), world.logged('delayed records fill their memory').length]).toEqual([2, 2]);
  await world.run(10_000);
  for (const each of members) {
    const { groupId, member } = each;
    let acknowledgementBatches: { firstOffset: number; lastOffset: number; acknowledgeTypes: number[] }[] = [];
    do {
      const topics = [{ topicId: world.topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
      const records = await member.fetch({ ...limits, groupId, topics });
      each.count += records.length;
      acknowledgementBatches = records.map(({ offset }) => ({
        firstOffset: offset,
        lastOffset: offset,
        acknowledgeTypes: [ACCEPT],
      }));
    } while (acknowledgementBatches.length > 0);
  }
  expect(members.map(({ count }) => count)).toEqual([10_001, 10_001]);
  expect([world.metric('delayed_bytes'), world.metric('full_partitions')]).toEqual([0, 0]);
});
