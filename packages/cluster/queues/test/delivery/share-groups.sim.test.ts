import { errorCodeFromNumber, errorNumber, pureChecksum, utf8Decode, utf8Encode } from '@moldau/base';
import { ACCEPT, REJECT, RELEASE, RENEW, recordsOf, ShareMember, ShareWorld } from '@moldau/broker/test-support';
import {
  alterShareGroupOffsets,
  deleteGroups,
  deleteShareGroupOffsets,
  describeShareGroupOffsets,
  type RequestInput,
  type ResponseOf,
  shareAcknowledge,
  shareFetch,
  shareGroupHeartbeat,
} from '@moldau/kafka-protocol';
import {
  ShareAcknowledgement,
  ShareApiService,
  ShareCoordinationService,
  type ShareOutcome,
  type SharePush,
  ShareRequest,
  type ShareResult,
} from '@moldau/proto';
import { BatchBuilder, readBatchRecords, splitBatches } from '@moldau/records';
import { describe, expect, test } from 'vitest';

async function openWorld(seed: string, configs: Readonly<Record<string, string>> = {}): Promise<ShareWorld> {
  const world = new ShareWorld(seed);
  await world.openWith(3, configs);
  return world;
}

/** A member that has begun to read, so that the group starts before the next record. */
async function firstMember(world: ShareWorld, memberId = 'a'): Promise<ShareMember> {
  const member = new ShareMember(world, memberId);
  expect(await member.fetch({ maxWaitMs: 3000 })).toEqual([]);
  return member;
}

describe('share groups', () => {
  test('two members share the records of a partition', async () => {
    const world = await openWorld('share two');
    const [a, b] = [await firstMember(world), new ShareMember(world, 'b')];
    await world.producer(world.leader).produce(world.topicId, ['0', '1', '2', '3', '4']);
    const first = await a.fetch({ maxRecords: 3 });
    expect(first.map(({ text }) => text)).toEqual(['0', '1', '2']);
    const second = await b.fetch();
    expect(second).toEqual([
      { offset: 3, text: '3', deliveryCount: 1 },
      { offset: 4, text: '4', deliveryCount: 1 },
    ]);
    expect(await b.acknowledge(0)).toBe('INVALID_RECORD_STATE');
    expect(await a.acknowledge([{ firstOffset: 0, lastOffset: 2, acknowledgeTypes: [ACCEPT, RELEASE, REJECT] }])).toBe(
      undefined,
    );
    expect(await a.acknowledge(0)).toBe('INVALID_RECORD_STATE');
    expect(await b.fetch()).toEqual([{ offset: 1, text: '1', deliveryCount: 2 }]);
  });

  test.each([
    { maxWaitMs: 0, writeMs: 2_000, records: 1, answerMs: 2_000 },
    { maxWaitMs: 500, writeMs: 2_000, records: 1, answerMs: 2_000 },
    { maxWaitMs: 500, writeMs: 4_500, records: 0, answerMs: 4_000 },
  ])('a fetch of $maxWaitMs ms gets $records records if the coordinator needs $writeMs ms', async (of) => {
    const world = await openWorld('share slow coordinator');
    const member = await firstMember(world);
    await world.producer(world.leader).produce(world.topicId, ['0']);
    await world.run(1_000);
    const sentMs = world.scheduler.nowMs;
    for (const id of [1, 2, 3]) world.scheduler.after(of.writeMs, world.node(id).disk.hang());
    expect(await member.fetch({ maxWaitMs: of.maxWaitMs })).toHaveLength(of.records);
    expect(world.scheduler.nowMs - sentMs).toBeGreaterThanOrEqual(of.answerMs);
    expect(world.scheduler.nowMs - sentMs).toBeLessThan(of.answerMs + 300);
  });

  test('later fetches do not wait for a coordinator that stays away', async () => {
    const world = await openWorld('share slow coordinator');
    const member = await firstMember(world);
    await world.producer(world.leader).produce(world.topicId, ['0']);
    await world.run(1_000);
    for (const id of [1, 2, 3]) world.node(id).disk.hang();
    await member.fetch({ maxWaitMs: 500 });
    const sentMs = world.scheduler.nowMs;
    expect(await member.fetch({ maxWaitMs: 500 })).toEqual([]);
    expect(world.scheduler.nowMs - sentMs).toBeLessThan(1_300);
  });

  test('version 1 has no way to renew a lock', async () => {
    const world = await openWorld('share version 1');
    const client = world.kafka(world.leader);
    const session = { groupId: 'g', memberId: 'old', maxWaitMs: 3000, minBytes: 1, maxRecords: 9, batchSize: 9 };
    const of = (types: number[]): RequestInput<typeof shareFetch>['topics'] => {
      const acknowledgementBatches = types.map((type) => ({ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [type] }));
      return [{ topicId: world.topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
    };
    const fetch = (shareSessionEpoch: number, topics = of([])): Promise<ResponseOf<typeof shareFetch>> => {
      return client.ask(shareFetch, 1, { ...session, shareSessionEpoch, topics, forgottenTopicsData: [] });
    };
    await fetch(0);
    await world.producer(world.leader).produce(world.topicId, ['0']);
    expect(recordsOf(await fetch(1))).toHaveLength(1);
    const renewal = { groupId: 'g', memberId: 'old', shareSessionEpoch: 2, topics: of([RENEW]) };
    const { responses } = await client.ask(shareAcknowledge, 1, renewal);
    expect(responses[0]?.partitions[0]?.errorCode).toBe(errorNumber('INVALID_REQUEST'));
    const acceptance = { ...renewal, shareSessionEpoch: 3, topics: of([ACCEPT]) };
    const accepted = await client.ask(shareAcknowledge, 1, acceptance);
    expect(accepted.responses[0]?.partitions[0]?.errorCode).toBe(0);
  });

  test('a partition is forgotten by the fetch that carries its last acknowledgements', async () => {
    const world = await openWorld('share forgotten');
    const { topicId } = world;
    const member = await firstMember(world);
    await world.producer(world.leader).produce(topicId, ['0', '1']);
    expect(await member.fetch({ maxRecords: 1 })).toHaveLength(1);
    const acknowledgementBatches = [{ firstOffset: 0, lastOffset: 0, acknowledgeTypes: [ACCEPT] }];
    const topics = [{ topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches }] }];
    expect(await member.fetch({ topics, forgottenTopicsData: [{ topicId, partitions: [0] }] })).toEqual([]);
    await member.leave();
    expect(await new ShareMember(world, 'b').fetch()).toEqual([{ offset: 1, text: '1', deliveryCount: 1 }]);
  });

  test.each(['has an error', 'has records in memory'])(
    'records on the disk are delivered while another partition %s',
    async (other) => {
      const world = new ShareWorld(`share disk ${other}`);
      await world.openWith(1, { 'share.auto.offset.reset': 'earliest' });
      const busy = world.controller.createTopic('busy', [[1]]);
      await world.producer(1).produce(world.topicId, ['old']);
      // After a restart no record is in memory.
      await world.settle(world.broker(1).close());
      world.kill(1);
      await world.startBroker(1);
      await world.run(3000);
      await world.producer(1).produce(
        busy,
        Array.from({ length: 20 }, () => 'new'),
      );
      const topics = [
        {
          topicId: busy,
          partitions: [{ partitionIndex: other === 'has an error' ? 1 : 0, acknowledgementBatches: [] }],
        },
        { topicId: world.topicId, partitions: [{ partitionIndex: 0, acknowledgementBatches: [] }] },
      ];
      const member = new ShareMember(world, 'a');
      // This request only makes the broker load the state of both partitions.
      await member.fetched(member.sendFetch({ topics, maxWaitMs: 0 }));
      await world.run(3000);
      const served: string[] = [];
      for (const _ of topics) {
        const { responses } = await member.fetched(member.sendFetch({ maxRecords: 1 }));
        for (const { topicId, partitions } of responses)
          if (partitions[0]?.acquiredRecords.length === 1) served.push(topicId);
      }
      expect(served).toEqual(other === 'has an error' ? [world.topicId] : [world.topicId, busy]);
    },
  );

  test('a leader that has not heard of its successor stops delivering', async () => {
    const world = new ShareWorld('share deposed');
    await world.openWith(1);
    const member = await firstMember(world);
    await world.producer(1).produce(world.topicId, ['0', '1']);
    expect(await member.fetch({ maxRecords: 1 })).toHaveLength(1);
    const successor = { groupId: 'g', topicId: world.topicId, partition: 0, leaderEpoch: 1, epochs: [] };
    const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
    const opened = channel.call(ShareCoordinationService.openShareState, successor, { timeoutMs: 1000 });
    expect(await world.settle(opened)).toMatchObject({ errorCode: 0 });
    await world.run(250);
    await expect(member.fetch()).rejects.toThrow('NOT_LEADER_OR_FOLLOWER');
  });

  test('a new leader confirms nothing while its predecessor may still deliver', async () => {
    const world = await openWorld('share successor');
    await firstMember(world);
    const predecessor = world.leader;
    await world.producer(predecessor).produce(world.topicId, ['0']);
    await world.settle(world.broker(predecessor).close());
    await world.run(3000);
    const startMs = world.scheduler.nowMs;
    const member = new ShareMember(world, 'b');
    expect(await member.fetch()).toHaveLength(1);
    expect(world.scheduler.nowMs - startMs).toBeLessThan(100);
    expect(await member.acknowledge(0)).toBe(undefined);
    expect(world.scheduler.nowMs - startMs).toBeGreaterThan(250);
  });

  test('a fetch waits for new records', async () => {
    const world = await openWorld('share waits');
    const member = await firstMember(world);
    const correlation = member.sendFetch({ maxWaitMs: 30_000 });
    await world.run(5000);
    expect(member.client.answered).not.toContain(correlation);
    const sentMs = world.scheduler.nowMs;
    await world.producer(world.leader).produce(world.topicId, ['now']);
    const { responses } = await member.fetched(correlation);
    expect(responses[0]?.partitions[0]?.acquiredRecords).toEqual([{ firstOffset: 0, lastOffset: 0, deliveryCount: 1 }]);
    expect(world.scheduler.nowMs - sentMs).toBeLessThan(500);
  });

  test('records of a silent member are delivered again, and given up at the limit', async () => {
    const world = await openWorld('share silent', {
      'share.record.lock.duration.ms': '2000',
      'share.delivery.count.limit': '2',
    });
    const member = await firstMember(world);
    await world.producer(world.leader).produce(world.topicId, ['poison']);
    expect(await member.fetch()).toMatchObject([{ deliveryCount: 1 }]);
    expect(await member.acknowledge(0, RENEW)).toBe(undefined);
    expect(await member.fetch({ maxWaitMs: 5000 })).toMatchObject([{ deliveryCount: 2 }]);
    expect(await member.fetch({ maxWaitMs: 5000 })).toEqual([]);
    await world.producer(world.leader).produce(world.topicId, ['next']);
    expect(await member.fetch()).toMatchObject([{ text: 'next', deliveryCount: 1 }]);
  });

  test('a member that leaves or loses its connection releases its records', async () => {
    const world = await openWorld('share leaves');
    const [a, b, c] = [await firstMember(world), new ShareMember(world, 'b'), new ShareMember(world, 'c')];
    await world.producer(world.leader).produce(world.topicId, ['0']);
    expect(await a.fetch()).toHaveLength(1);
    await a.leave();
    expect(await b.fetch()).toMatchObject([{ offset: 0, deliveryCount: 2 }]);
    b.client.close();
    expect(await c.fetch()).toMatchObject([{ offset: 0, deliveryCount: 3 }]);
  });

  test('sessions: wrong epochs and unknown sessions are rejected', async () => {
    const world = await openWorld('share sessions');
    const member = await firstMember(world);
    await expect(member.fetch({ shareSessionEpoch: 7 })).rejects.toThrow('INVALID_SHARE_SESSION_EPOCH');
    await expect(new ShareMember(world, 'x').fetch({ shareSessionEpoch: 1 })).rejects.toThrow(
      'SHARE_SESSION_NOT_FOUND',
    );
    await expect(new ShareMember(world, 'y', (world.leader % 3) + 1).fetch()).rejects.toThrow('NOT_LEADER_OR_FOLLOWER');
  });

  test('the next leader and the next coordinator go on from the stored state', async () => {
    const world = await openWorld('share failover');
    const member = await firstMember(world);
    const texts = Array.from({ length: 10 }, (_, index) => `${index}`);
    await world.producer(world.leader).produce(world.topicId, texts);
    expect(await member.fetch()).toHaveLength(10);
    expect(await member.acknowledge([{ firstOffset: 2, lastOffset: 8, acknowledgeTypes: [ACCEPT] }])).toBe(undefined);
    expect(await member.acknowledge(0, RELEASE)).toBe(undefined);
    const before = world.leader;
    world.kill(before);
    await world.until(() => world.leader > 0 && world.leader !== before);
    const next = new ShareMember(world, 'b');
    const again = await next.fetch({ maxWaitMs: 30_000 });
    expect(again).toEqual([
      { offset: 0, text: '0', deliveryCount: 2 },
      { offset: 1, text: '1', deliveryCount: 1 },
      { offset: 9, text: '9', deliveryCount: 1 },
    ]);
  });

  test('tools describe, change and delete the offsets of a group', async () => {
    const world = await openWorld('share offsets');
    const member = await firstMember(world);
    await world.producer(world.leader).produce(world.topicId, ['0', '1', '2', '3', '4']);
    expect(await member.fetch()).toHaveLength(5);
    expect(await member.acknowledge([{ firstOffset: 0, lastOffset: 1, acknowledgeTypes: [ACCEPT] }])).toBe(undefined);
    expect(await member.acknowledge(3)).toBe(undefined);
    await member.leave();
    const { brokerId } = await world.settle(world.broker(1).groups.find('g'));
    await world.run(1000);
    const client = world.kafka(brokerId);
    const described = async (topics: { topicName: string; partitions: number[] }[] | null = null): Promise<unknown> => {
      const { groups } = await client.ask(describeShareGroupOffsets, 1, { groups: [{ groupId: 'g', topics }] });
      return groups[0]?.topics.map(({ topicName, partitions }) => {
        return [topicName, ...partitions.map(({ startOffset, lag }) => [startOffset, lag])];
      });
    };
    expect(await described()).toEqual([['jobs', [2, 2]]]);
    const alter = {
      groupId: 'g',
      topics: [{ topicName: 'jobs', partitions: [{ partitionIndex: 0, startOffset: 1 }] }],
    };
    const beat = { groupId: 'g', memberId: 'm', rackId: null };
    const joined = await client.ask(shareGroupHeartbeat, 1, {
      ...beat,
      memberEpoch: 0,
      subscribedTopicNames: ['jobs'],
    });
    expect(joined.errorCode).toBe(0);
    expect(await client.ask(alterShareGroupOffsets, 0, alter)).toMatchObject({
      errorCode: errorNumber('NON_EMPTY_GROUP'),
    });
    await client.ask(shareGroupHeartbeat, 1, { ...beat, memberEpoch: -1, subscribedTopicNames: null });
    expect(await client.ask(alterShareGroupOffsets, 0, alter)).toMatchObject({
      errorCode: 0,
      responses: [{ topicName: 'jobs', partitions: [{ partitionIndex: 0, errorCode: 0 }] }],
    });
    expect(await described([{ topicName: 'jobs', partitions: [0] }])).toEqual([['jobs', [1, 4]]]);
    const next = new ShareMember(world, 'next');
    expect(await next.fetch({ maxRecords: 1 })).toEqual([{ offset: 1, text: '1', deliveryCount: 1 }]);
    await next.leave();
    const deletion = { groupId: 'g', topics: [{ topicName: 'jobs' }, { topicName: 'none' }] };
    const deleted = await client.ask(deleteShareGroupOffsets, 0, deletion);
    expect(deleted.responses.map(({ errorCode }) => errorCode)).toEqual([0, errorNumber('UNKNOWN_TOPIC_OR_PARTITION')]);
    expect(await described()).toEqual([]);
  });

  test('a deleted group leaves no state behind', async () => {
    const world = await openWorld('share deletion');
    const { brokerId } = await world.settle(world.broker(1).groups.find('g'));
    await world.run(1000);
    const client = world.kafka(brokerId);
    const beat = async (memberEpoch: number): Promise<void> => {
      const subscribedTopicNames = memberEpoch === 0 ? ['jobs'] : null;
      const request = { groupId: 'g', memberId: 'm', rackId: null, memberEpoch, subscribedTopicNames };
      expect((await client.ask(shareGroupHeartbeat, 1, request)).errorCode).toBe(0);
    };
    const remove = async (): Promise<string | undefined> => {
      const { results } = await client.ask(deleteGroups, 2, { groupsNames: ['g'] });
      const errorCode = results[0]?.errorCode ?? -1;
      return errorCode === 0 ? undefined : errorCodeFromNumber(errorCode);
    };
    /** Reads one record and accepts it. The next one is left for later members. */
    const consume = async (): Promise<void> => {
      const member = await firstMember(world);
      await world.producer(world.leader).produce(world.topicId, ['0', '1']);
      const [{ offset } = { offset: -1 }] = await member.fetch({ maxRecords: 1 });
      expect(await member.acknowledge(offset)).toBeUndefined();
      await member.leave();
      // The leader keeps the state in memory until the next sweep.
      await world.run(200);
    };
    await beat(0);
    await consume();
    expect(await remove()).toBe('NON_EMPTY_GROUP');
    await beat(-1);
    expect(await remove()).toBeUndefined();
    expect(await remove()).toBe('GROUP_ID_NOT_FOUND');
    // Here the coordinator of the group has no such group, as after its expiry.
    await consume();
    expect(await remove()).toBeUndefined();
    expect(await remove()).toBe('GROUP_ID_NOT_FOUND');
    await firstMember(world);
  });

  test('records with delivery headers wait for their time', async () => {
    const world = await openWorld('share delays');
    const member = await firstMember(world);
    const wallMs = world.client.clock.wallMs();
    const builder = new BatchBuilder();
    const append = (text: string, name: string, value: string): void => {
      builder.append({ key: null, value: utf8Encode(text), headers: [{ name, value: utf8Encode(value) }] }, wallMs);
    };
    append('later', 'deliver-after', '20s');
    append('soon', 'deliver-at', `${wallMs + 5000}`);
    append('now', 'priority', 'high');
    const producer = world.producer(world.leader);
    await producer.answer(producer.send(world.topicId, builder.finish(pureChecksum)));
    const received: [text: string, seconds: number][] = [];
    while (received.length < 3) {
      for (const { offset, text } of await member.fetch({ maxWaitMs: 30_000 })) {
        received.push([text, Math.round((world.client.clock.wallMs() - wallMs) / 1000)]);
        expect(await member.acknowledge(offset)).toBe(undefined);
      }
    }
    expect(received).toEqual([
      ['now', 0],
      ['soon', 5],
      ['later', 20],
    ]);
  });

  test('rejected records and those at the delivery limit become dead letters', async () => {
    const world = await openWorld('share dead letters', {
      'share.delivery.count.limit': '1',
      'errors.deadletterqueue.topic.name': 'dlq.jobs',
      'errors.deadletterqueue.copy.record.enable': 'true',
    });
    const deadId = world.controller.createTopic('dlq.jobs', [[1, 2, 3]], {
      'errors.deadletterqueue.group.enable': 'true',
    });
    const member = await firstMember(world);
    await world.producer(world.leader).produce(world.topicId, ['bad', 'good', 'slow']);
    expect(await member.fetch()).toHaveLength(3);
    const types = [REJECT, ACCEPT, RELEASE];
    expect(await member.acknowledge([{ firstOffset: 0, lastOffset: 2, acknowledgeTypes: types }])).toBe(undefined);
    const consumer = world.consumer(world.controller.image.topics.get(deadId)?.partitions[0]?.leader ?? 0);
    consumer.subscribe(deadId, { offset: 0 });
    await world.until(() => consumer.count() === 2);
    const letters = consumer.pushes.flatMap(({ records }) => {
      return splitBatches(records).flatMap(({ header, position }) => readBatchRecords(records, header, position));
    });
    const shown = letters.map(({ value, headers }) => {
      const texts = headers.map(
        (each) => `${each.name.replace('__dlq.errors.', '')}=${utf8Decode(each.value ?? new Uint8Array())}`,
      );
      return [utf8Decode(value ?? new Uint8Array()), ...texts];
    });
    const origin = ['topic=jobs', 'partition=0'];
    expect(shown).toEqual([
      ['bad', ...origin, 'offset=0', 'group=g', 'delivery.count=1', 'message=delivery count limit reached'],
      ['slow', ...origin, 'offset=2', 'group=g', 'delivery.count=1', 'message=delivery count limit reached'],
    ]);
    await world.run(1000);
    const summaries = await world.settle(world.broker(1).share.states.list('g'));
    expect(summaries).toMatchObject([{ startOffset: 3 }]);
  });

  test('gRPC: records are pushed within the credit, and a released one waits as long as the member wants', async () => {
    const world = await openWorld('share stream');
    const pushes: SharePush[] = [];
    const results: ShareResult[] = [];
    const channel = world.client.rpc.connect(`broker-${world.leader}:19100`, { purpose: 'client', clientId: 'test' });
    const stream = channel.open(ShareApiService.share, {
      onMessage: (message) => {
        pushes.push(...message.pushes);
        results.push(...message.results);
      },
      onReady: () => undefined,
      onClose: () => undefined,
    });
    const subscribe = {
      subscription: 1,
      groupId: 'g',
      topicId: world.topicId,
      partition: 0,
      creditRecords: 2,
      wantsOffers: false,
      claimant: undefined,
    };
    stream.send(ShareRequest.create({ subscribe: [subscribe] }));
    await world.run(2000);
    await world.producer(world.leader).produce(world.topicId, ['0', '1', '2']);
    await world.run(1000);
    const acquired = (): number[] => pushes.flatMap((push) => push.acquired.map(({ firstOffset }) => firstOffset));
    expect(pushes.flatMap((push) => push.acquired)).toEqual([{ firstOffset: 0, endOffset: 2, deliveryCount: 1 }]);
    const acknowledge = (correlation: number, first: number, outcome: ShareOutcome, delayMs = 0): void => {
      const of = { correlation, subscription: 1, firstOffset: first, endOffset: first + 1, outcome, delayMs };
      const credit = [{ subscription: 1, records: 1 }];
      stream.send(ShareRequest.create({ acknowledgements: [ShareAcknowledgement.create(of)], credit }));
    };
    acknowledge(1, 0, 'accept');
    acknowledge(2, 1, 'release', 10_000);
    acknowledge(3, 7, 'accept');
    await world.run(1000);
    expect(results).toContainEqual({ correlation: 1, errorCode: 0 });
    expect(results).toContainEqual({ correlation: 2, errorCode: 0 });
    expect(results).toContainEqual({ correlation: 3, errorCode: errorNumber('INVALID_RECORD_STATE') });
    expect(acquired()).toEqual([0, 2]);
    await world.run(8000);
    expect(acquired()).toEqual([0, 2]);
    await world.run(3000);
    expect(acquired()).toEqual([0, 2, 1]);
    stream.close();
    expect(await new ShareMember(world, 'other').fetch()).toMatchObject([
      { offset: 1, deliveryCount: 3 },
      { offset: 2 },
    ]);
  });
});
