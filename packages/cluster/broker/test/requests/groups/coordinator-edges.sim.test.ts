import { type ErrorCode, errorNumber, present, type TopicPartition } from '@moldau/base';
import {
  encodeGroupRecord,
  type GroupRecord,
  type JoinGroup,
  type ModernGroupType,
  type ModernHeartbeat,
  SHARE_RECORDS,
  type ShareStateValue,
} from '@moldau/coordinators';
import { encodeConsumerSubscription } from '@moldau/kafka-protocol';
import { ShareCoordinationService, ShareStateBatch, WriteShareStateRequest } from '@moldau/proto';
import { readBatchRecords, splitBatches } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { GroupWorld } from '../../support/group-world.ts';
import { ShareMember, ShareWorld } from '../../support/share-world.ts';
import { moveCoordinator, storeRecords } from '../../support/stored-records.ts';

const INT32_MAX = 2 ** 31 - 1;
const LIMITS = { timeoutMs: 5000 };
const CONSUMER = { name: 'range', metadata: encodeConsumerSubscription(0, { topics: ['t'] }) };

/** Three brokers with the group `g`. */
class Groups extends GroupWorld {
  static async open(...of: ConstructorParameters<typeof GroupWorld>): Promise<Groups> {
    const world = new Groups(...of);
    await world.openWith(3);
    await world.run(500);
    return world;
  }

  get place(): TopicPartition {
    const topicId = present(this.controller.image.topicIds.get('__consumer_offsets'), 'the topic');
    return { topicId, partition: this.partitionOf('g') };
  }

  async store(record: GroupRecord): Promise<void> {
    await storeRecords(this, this.place, [encodeGroupRecord(record)]);
  }

  /** Sends a heartbeat. Returns the epoch of the response, or the error. */
  async beat(memberId: string, epoch: number, type: ModernGroupType = 'consumer'): Promise<number | string> {
    const request: ModernHeartbeat = {
      ...{ memberId, epoch, instanceId: null, rackId: null, clientId: 'test', clientHost: '' },
      ...{ rebalanceTimeoutMs: 60_000, topics: ['t'], pattern: null, assignor: null, owned: new Map() },
    };
    const groups = await this.coordinator('g');
    const response = await this.settle(groups.modernHeartbeat(type, 'g', request, { needsMemberId: true }));
    return response.error ?? response.epoch;
  }

  async joinAsConsumer(more: Partial<JoinGroup> = {}) {
    return await this.settle(this.join(await this.coordinator('g'), 'g', { protocols: [CONSUMER], ...more }));
  }
}

/** Three brokers with the share group `g`, whose states are in one partition. */
class Shares extends ShareWorld {
  static async open(seed: string): Promise<Shares> {
    const world = new Shares(seed, { topicPartitions: 1 });
    await world.openWith(3, { 'share.auto.offset.reset': 'earliest' });
    // The deletion of a missing state only creates the topic.
    await world.settle(world.broker(1).share.states.reset('g', [{ ...world.key, startOffset: -1 }]));
    await world.run(500);
    return world;
  }

  get key() {
    return { groupId: 'g', topicId: this.topicId, partition: 0 };
  }

  get place(): TopicPartition {
    return { topicId: present(this.controller.image.topicIds.get('__share_group_state'), 'the topic'), partition: 0 };
  }

  get coordinatorId(): number {
    return present(this.controller.image.topics.get(this.place.topicId)?.partitions[0], 'the partition').leader;
  }

  get state(): ShareStateValue | undefined {
    const [found] = this.broker(this.coordinatorId).shareStates.inspect(0)?.list('g') ?? [];
    return found?.value;
  }

  async store(changes: Partial<ShareStateValue>, offsetCount?: number): Promise<void> {
    const value = { snapshotEpoch: 0, stateEpoch: 5, leaderEpoch: 0, sequence: 1, startOffset: 0, batches: [] };
    const record = SHARE_RECORDS.encode({ kind: 'snapshot', key: this.key, value: { ...value, ...changes } });
    await storeRecords(this, this.place, [record], offsetCount);
  }

  /** Writes as the leader of the share partition does. Returns the error code. */
  async write(changes: Partial<WriteShareStateRequest>): Promise<number> {
    const channel = this.client.rpc.connect(`broker-${this.coordinatorId}:19100`, { purpose: 'client', clientId: '' });
    const request = WriteShareStateRequest.create({ ...this.key, stateEpoch: 5, sequence: 2, ...changes });
    return (await this.settle(channel.call(ShareCoordinationService.writeShareState, request, LIMITS))).errorCode;
  }
}

function released(firstOffset: number, deliveryCount = 1): ShareStateBatch {
  return ShareStateBatch.create({ firstOffset, endOffset: firstOffset + 1, state: 'available', deliveryCount });
}

describe('ends of the counters of coordinators', () => {
  test('the last generation of a classic group is followed by 1', async () => {
    const world = await Groups.open('generation');
    const empty = { protocolType: 'consumer', protocol: null, leader: null, stateSinceMs: -1, members: [] };
    await world.store({ kind: 'group', group: 'g', value: { ...empty, generation: INT32_MAX - 1 } });
    const groups = await world.coordinator('g');
    const { memberId, generation } = await world.stable(groups, 'g');
    expect(generation).toBe(INT32_MAX);
    expect((await world.settle(world.join(groups, 'g', { memberId }))).generation).toBe(1);
    expect(await world.settle(world.commit(groups, 'g', 1, { memberId, generation }))).toBe('ILLEGAL_GENERATION');
  });

  test.each(['consumer', 'share'] as const)('the last epoch of a %s group is followed by 1', async (type) => {
    const world = await Groups.open(type);
    await world.store({ kind: 'modern', type, group: 'g', part: 'epoch', value: INT32_MAX - 1 });
    expect(await world.beat('a', 0, type)).toBe(INT32_MAX);
    expect(await world.beat('b', 0, type)).toBe(1);
    await moveCoordinator(world, world.place);
    expect(await world.beat('a', INT32_MAX, type)).toBe(1);
    expect(await world.beat('b', INT32_MAX, type)).toBe('FENCED_MEMBER_EPOCH');
  });

  test('a classic member in the last epoch of a consumer group is told to join again', async () => {
    const world = await Groups.open('classic member');
    await world.store({ kind: 'modern', type: 'consumer', group: 'g', part: 'epoch', value: INT32_MAX - 2 });
    await world.beat('a', 0);
    const { memberId, generation } = await world.joinAsConsumer();
    expect([generation, await world.beat('b', 0)]).toEqual([INT32_MAX, 1]);
    const groups = await world.coordinator('g');
    const from = { memberId, generation, instanceId: null };
    expect(groups.heartbeat('g', from)).toBe('REBALANCE_IN_PROGRESS');
    const sync = groups.sync('g', { ...from, protocolType: null, protocol: null, assignments: new Map() });
    expect((await world.settle(sync)).error).toBe('REBALANCE_IN_PROGRESS');
    expect((await world.joinAsConsumer({ memberId })).generation).toBe(1);
  });

  test('the last snapshot epoch of a share state is followed by 0', async () => {
    const world = await Shares.open('snapshot epoch');
    await world.store({ snapshotEpoch: 2 ** 16 - 1 });
    // So many changes need a snapshot.
    expect(await world.write({ batches: Array.from({ length: 20 }, (_, index) => released(2 * index)) })).toBe(0);
    expect(await world.write({ sequence: 3, batches: [released(50)] })).toBe(0);
    await moveCoordinator(world, world.place);
    expect([world.state?.snapshotEpoch, world.state?.batches.length]).toEqual([0, 21]);
  });

  test('the state epoch of a share state wraps, and still fences the writers before', async () => {
    const world = await Shares.open('state epoch');
    // The state epoch is the offset of the reset.
    await world.store({}, INT32_MAX);
    for (const stateEpoch of [INT32_MAX, 1]) {
      await world.settle(world.broker(1).share.states.reset('g', [{ ...world.key, startOffset: 0 }]));
      await moveCoordinator(world, world.place);
      expect(world.state?.stateEpoch).toBe(stateEpoch);
      expect(await world.write({ stateEpoch })).toBe(0);
    }
    expect(await world.write({ stateEpoch: INT32_MAX, sequence: 3 })).toBe(errorNumber('FENCED_STATE_EPOCH'));
  });

  test('the highest delivery count stays', async () => {
    const world = await Shares.open('delivery count');
    await world.producer(world.leader).produce(world.topicId, ['old']);
    await world.store({ batches: [{ first: 0, end: 1, state: 'available', deliveryCount: 32_767, dueMs: 0 }] });
    const member = new ShareMember(world, 'a');
    expect(await member.fetch({ maxWaitMs: 5000 })).toMatchObject([{ text: 'old', deliveryCount: 32_767 }]);
    expect(await member.acknowledge(0)).toBeUndefined();
  });

  test('a rebalance timeout of 2^31 - 1 ms outlasts a failover', async () => {
    const world = await Groups.open('timeouts');
    const { memberId, generation } = await world.joinAsConsumer({ rebalanceTimeoutMs: INT32_MAX });
    const sync = { memberId, generation, instanceId: null, protocolType: null, protocol: null, assignments: new Map() };
    await world.settle((await world.coordinator('g')).sync('g', sync));
    await moveCoordinator(world, world.place);
    const groups = await world.coordinator('g');
    const joining = world.join(groups, 'g', { rebalanceTimeoutMs: 1 });
    await world.run(5000);
    expect(groups.heartbeat('g', sync)).toBe('REBALANCE_IN_PROGRESS');
    groups.leave('g', [sync]);
    expect((await world.settle(joining)).error).toBeUndefined();
  });
});

describe('values that a coordinator cannot store', () => {
  const large = encodeConsumerSubscription(0, { topics: ['t'], userData: new Uint8Array(300_000) });

  test.each<[string, Partial<JoinGroup>, ErrorCode]>([
    ['large metadata', { protocols: [{ name: 'range', metadata: large }] }, 'GROUP_MAX_SIZE_REACHED'],
    [
      'many protocols',
      { protocols: Array.from({ length: 65 }, (_, index) => ({ ...CONSUMER, name: `${index}` })) },
      'INCONSISTENT_GROUP_PROTOCOL',
    ],
  ])('a classic member with %s cannot join a consumer group', async (seed, join, code) => {
    const world = await Groups.open(seed);
    await world.beat('a', 0);
    expect((await world.joinAsConsumer(join)).error).toBe(code);
  });

  test('the metadata of an offset fits into a string of the Kafka protocol, whatever the setting allows', async () => {
    const world = await Groups.open('metadata', { offsetMetadataBytesMax: 100_000 });
    const offsets = [32_767, 32_768].map((length, partition) => {
      return { topic: 't', topicId: '', partition, offset: 1, leaderEpoch: -1, metadata: 'x'.repeat(length) };
    });
    const commit = (await world.coordinator('g')).commit('g', {
      memberId: '',
      instanceId: null,
      generation: -1,
      offsets,
    });
    expect(await world.settle(commit)).toEqual([undefined, 'OFFSET_METADATA_TOO_LARGE']);
  });

  test.each([{ batches: [released(0, 32_768)] }, { batches: [released(0, -1)] }])(
    'a write of a share state with %j is rejected',
    async (changes) => {
      const world = await Shares.open('writes');
      await world.store({});
      expect(await world.write(changes)).toBe(errorNumber('INVALID_REQUEST'));
    },
  );
});

test('share groups: a stall of the leader does not count for the locks', async () => {
  const world = new ShareWorld('stall');
  await world.openWith(3, { 'share.auto.offset.reset': 'earliest', 'share.record.lock.duration.ms': '2000' });
  world.controller.turnOffDemotions();
  await world.producer(world.leader).produce(world.topicId, ['in time', 'late']);
  const member = new ShareMember(world, 'a');
  expect(await member.fetch({ maxWaitMs: 5000 })).toHaveLength(2);
  world.node(world.leader).process.stall(2500);
  await world.run(3500);
  expect(await member.acknowledge(0)).toBeUndefined();
  await world.run(1500);
  expect(await member.acknowledge(1)).toBe('INVALID_RECORD_STATE');
});

test('share groups: a large state outlives its coordinator, and leaves no key', async () => {
  const world = await Shares.open('parts');
  await world.store({});
  await world.write({ batches: Array.from({ length: 2000 }, (_, index) => released(2 * index)) });
  for (let sequence = 3; sequence < 60; sequence++)
    await world.write({ sequence, batches: [released(4 * sequence, 2)] });
  const before = world.state?.batches;
  await moveCoordinator(world, world.place);
  expect(world.state?.batches).toEqual(before);
  await world.settle(world.broker(1).share.states.reset('g', [{ ...world.key, startOffset: -1 }]));
  const { log } = present(world.broker(world.coordinatorId).replica(world.place.topicId, 0), 'the replica');
  const last = new Map<string | undefined, Uint8Array | null>();
  for (let from = log.startOffset; from < log.endOffset; ) {
    const read = await world.settle(
      Promise.resolve(log.read(from, { maxBytes: 1e6, end: log.endOffset, minOneBatch: true })),
    );
    for (const part of read.parts)
      for (const { header, position } of splitBatches(part))
        for (const { key, value } of readBatchRecords(part, header, position)) last.set(key?.join(), value);
    from = read.nextOffset;
  }
  expect([...last.values()]).toEqual(Array(5).fill(null));
});
