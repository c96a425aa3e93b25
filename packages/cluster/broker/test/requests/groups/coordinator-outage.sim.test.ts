import { ByteWriter, present, type TopicPartition } from '@moldau/base';
import {
  coordinatorKey,
  encodeGroupRecord,
  encodeTransactionRecord,
  type KeyAndValue,
  partitionForKey,
  SHARE_RECORDS,
  unsigned,
} from '@moldau/coordinators';
import { ApiService, type ClusterProblem, ShareCoordinationService, SubjectFilter } from '@moldau/proto';
import { SKIPPED_RECORDS } from '@moldau/settings';
import { describe, expect, test } from 'vitest';
import { BrokerWorld } from '../../support/broker-world.ts';
import { moveCoordinator, storeRecords } from '../../support/stored-records.ts';

const OFFSETS = '__consumer_offsets';
const BROKERS = [1, 2, 3];
const LIMITS = { timeoutMs: 5000 };
const NOT_AVAILABLE = 15;
const UNREADABLE = Uint8Array.of(0x7f, 0x7f);

/** Three brokers whose three coordinators have two partitions each. */
class OutageWorld extends BrokerWorld {
  override expectsOutages = true;
  topicId = '';

  static async open(seed: string): Promise<OutageWorld> {
    const two = { topicPartitions: 2 };
    const groups = { ...two, offsetsRetentionCheckMs: 5000, offsetsRetentionMs: 200_000 };
    const world = new OutageWorld(seed, { groups, transactions: two, share: two });
    await world.open(3);
    world.topicId = world.controller.createTopic('t', [BROKERS, BROKERS]);
    for (const name of [OFFSETS, '__transaction_state', '__share_group_state'])
      world.controller.createTopic(name, [BROKERS, BROKERS], { 'cleanup.policy': 'compact' });
    await world.run(1000);
    return world;
  }

  placeOf(topic: string, key: string): TopicPartition {
    return { topicId: present(this.controller.image.topicIds.get(topic), topic), partition: partitionForKey(key, 2) };
  }

  leaderOf({ topicId, partition }: TopicPartition): number {
    return present(this.controller.image.topics.get(topicId)?.partitions[partition], 'the partition').leader;
  }

  channel(brokerId: number) {
    return this.client.rpc.connect(`broker-${brokerId}:19100`, { purpose: 'client', clientId: 'test' });
  }

  async problems(brokerId: number, filter: Partial<SubjectFilter> = {}): Promise<readonly ClusterProblem[]> {
    const request = { about: undefined, subject: SubjectFilter.create(filter) };
    const { problems } = await this.settle(this.channel(brokerId).call(ApiService.describeProblems, request, LIMITS));
    return problems;
  }

  /** The metric, summed over the brokers. */
  get outageCount(): number {
    return BROKERS.flatMap((id) => [...this.broker(id).metrics.samples()])
      .filter(({ name }) => name === 'moldau_broker_coordinators_out_of_service')
      .reduce((sum, { value }) => sum + value, 0);
  }

  /** Does what the problem says. Returns the value of the config. */
  async recover(): Promise<string> {
    const [problem] = await this.problems(1);
    const value = present(/add (\S+) to the cluster config/.exec(problem?.nextStep ?? '')?.[1], 'the remedy');
    this.controller.setClusterConfig(SKIPPED_RECORDS, value);
    await this.run(1000);
    return value;
  }

  async commit(groupId: string, partition: number, offset: number): Promise<number | undefined> {
    const offsets = [{ topic: 't', topicId: '', partition, offset, leaderEpoch: -1, metadata: '' }];
    const request = { groupId, memberId: '', instanceId: '', generation: -1, offsets };
    const channel = this.channel(this.leaderOf(this.placeOf(OFFSETS, groupId)));
    return (await this.settle(channel.call(ApiService.commitOffsets, request, LIMITS))).errorCodes[0];
  }

  committed(groupId: string): unknown {
    const { groups } = this.broker(this.leaderOf(this.placeOf(OFFSETS, groupId)));
    const found = groups.fetchOffsets(groupId, [{ topic: 't', topicId: '', partitions: [0, 1] }]);
    return found.error ?? found.topics[0]?.partitions.map(({ entry }) => entry?.offset);
  }
}

function offsetKey(group: string, partition: number): Uint8Array {
  return encodeGroupRecord({ kind: 'offset', group, topic: 't', partition, value: null }).key;
}

interface Kind {
  readonly topic: string;
  /** Names `a` and `b` lead to different partitions. */
  readonly keyOf: (world: OutageWorld, name: string) => string;
  readonly recordKey: (world: OutageWorld, name: string) => Uint8Array;
  /** Sends a request that stores something. Returns its error code. */
  readonly ask: (world: OutageWorld, brokerId: number, name: string) => Promise<number | undefined>;
}

const KINDS: readonly Kind[] = [
  {
    topic: OFFSETS,
    keyOf: (_, name) => name,
    recordKey: (_, name) => offsetKey(name, 0),
    ask: (world, _, name) => world.commit(name, 0, 5),
  },
  {
    topic: '__transaction_state',
    keyOf: (_, name) => name,
    recordKey: (_, transactionalId) => encodeTransactionRecord({ transactionalId, value: null }).key,
    ask: async (world, brokerId, transactionalId) => {
      const request = { transactionalId, transactionTimeoutMs: 1000, current: undefined };
      return (await world.settle(world.channel(brokerId).call(ApiService.initProducerId, request, LIMITS))).errorCode;
    },
  },
  {
    topic: '__share_group_state',
    keyOf: ({ topicId }, groupId) => coordinatorKey({ groupId, topicId, partition: 0 }),
    recordKey: ({ topicId }, groupId) =>
      SHARE_RECORDS.encode({ kind: 'snapshot', key: { groupId, topicId, partition: 0 }, value: null }).key,
    ask: async (world, brokerId, groupId) => {
      const request = { groupId, topicId: world.topicId, partition: 0, leaderEpoch: 0, epochs: [] };
      const call = world.channel(brokerId).call(ShareCoordinationService.openShareState, request, LIMITS);
      return (await world.settle(call)).errorCode;
    },
  },
];

describe('coordinator outage', () => {
  test.each(KINDS)('an unreadable record of $topic stops only its partition, until it is skipped', async (kind) => {
    const { topic } = kind;
    const world = await OutageWorld.open(topic);
    const placeOf = (name: string): TopicPartition => world.placeOf(topic, kind.keyOf(world, name));
    const ask = (name: string): Promise<number | undefined> => kind.ask(world, world.leaderOf(placeOf(name)), name);
    const at = placeOf('a');
    expect(await ask('a')).toBe(0);
    const records = [
      { key: kind.recordKey(world, 'a'), value: UNREADABLE },
      { key: Uint8Array.of(0), value: null },
    ];
    const offset = await storeRecords(world, at, records);
    // The next coordinator fails in the same way.
    for (let round = 0; round < 2; round++) {
      expect([await ask('a'), await ask('b'), world.outageCount]).toEqual([NOT_AVAILABLE, 0, 1]);
      const problem = {
        kind: 'coordinator-out-of-service',
        cause: expect.stringContaining(`offsets ${offset}, ${offset + 1} cannot be applied`),
        nodeIds: [world.leaderOf(at)],
        topics: [{ topic, partitions: [at.partition] }],
      };
      for (const id of BROKERS) expect(await world.problems(id)).toMatchObject([problem]);
      await moveCoordinator(world, at);
    }
    expect(await world.problems(1, { topic: 't' })).toEqual([]);
    const value = await world.recover();
    expect(value).toBe(`${topic}:${at.partition}:${offset},${topic}:${at.partition}:${offset + 1}`);
    const logged = world.ring.lines().findLast((line) => line.includes('a coordinator is out of service'));
    expect(logged).toMatch(new RegExp(`MalformedBytesError.*${value}`));
    expect([await ask('a'), world.outageCount, await world.problems(1)]).toEqual([0, 0, []]);
    await moveCoordinator(world, at);
    expect(await ask('a')).toBe(0);
  });

  test('a skipped record deletes its key and nothing else', async () => {
    const world = await OutageWorld.open('deletion');
    await world.commit('a', 0, 5);
    await world.commit('a', 1, 6);
    await storeRecords(world, world.placeOf(OFFSETS, 'a'), [{ key: offsetKey('a', 0), value: UNREADABLE }]);
    expect(await world.problems(2, { groupId: 'a' })).toHaveLength(1);
    expect(await world.problems(2, { groupId: 'b' })).toEqual([]);
    await world.recover();
    expect(world.committed('a')).toEqual([undefined, 6]);
  });

  test('a coordinator that loads again in its epoch keeps what it has written', async () => {
    const world = await OutageWorld.open('again');
    await world.commit('a', 0, 5);
    await world.commit('a', 1, 6);
    world.controller.setClusterConfig(SKIPPED_RECORDS, `${OFFSETS}:${world.placeOf(OFFSETS, 'a').partition}:0`);
    await world.run(1000);
    expect(world.committed('a')).toEqual([undefined, 6]);
  });

  const member = { instanceId: null, clientId: '', clientHost: '', rebalanceTimeoutMs: 1000 };
  const stored: Readonly<Record<string, () => KeyAndValue>> = {
    // The group has one member twice.
    'the start of a group': () => {
      const [subscription, assignment] = [new Uint8Array(0), new Uint8Array(0)];
      const one = { ...member, memberId: 'm', sessionTimeoutMs: 10_000, subscription, assignment };
      const group = { protocolType: 'consumer', generation: 1, protocol: 'range', leader: 'm', stateSinceMs: 0 };
      return encodeGroupRecord({ kind: 'group', group: 'a', value: { ...group, members: [one, one] } });
    },
    // The metadata is too long for the version in which the offset is written again.
    'the check for expiry': () => {
      const value = unsigned(new ByteWriter().int16(4).int64(9).int32(-1), 40_001).bytes(new Uint8Array(40_000));
      return { key: offsetKey('a', 0), value: value.int64(Number.MAX_SAFE_INTEGER).uint8(0).finish() };
    },
  };

  test.each(Object.keys(stored))('a record on which %s fails is named and can be skipped', async (step) => {
    const world = await OutageWorld.open(step);
    const at = world.placeOf(OFFSETS, 'a');
    const offset = await storeRecords(world, at, [present(stored[step], step)()]);
    await world.run(15_000);
    expect([world.committed('a'), await world.commit('b', 0, 1)]).toEqual(['COORDINATOR_NOT_AVAILABLE', 0]);
    expect(await world.recover()).toBe(`${OFFSETS}:${at.partition}:${offset}`);
    await world.run(15_000);
    expect([await world.commit('a', 0, 1), world.outageCount]).toEqual([0, 0]);
  });
});
