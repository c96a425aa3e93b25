import { present } from '@moldau/base';
import { type Acl, Admin, type Client } from '@moldau/client';
import { partsOf, SHARE_OFFSETS } from '@moldau/client/parts';
import { ApiService } from '@moldau/proto';
import { expect, onTestFinished, test, vi } from 'vitest';
import { compareClusters } from '../../src/index.ts';
import { CALL, MirrorWorld, values, type WorldOptions } from './mirror-world.ts';

const OFFSETS = '__consumer_offsets';
const RIGHT = `Describe on the topic ${OFFSETS}`;
const WORLD: WorldOptions = {
  brokers: 2,
  brokerConfig: () => ({
    authorizer: { superUsers: new Set(), allowsIfNoAclFound: true },
    groups: { topicPartitions: 1, topicReplicationFactor: 1 },
  }),
};
const DENIAL: Acl = {
  principal: 'User:ANONYMOUS',
  host: '*',
  permission: 'deny',
  operation: 'describe',
  resourceType: 'topic',
  resourceName: OFFSETS,
  patternType: 'literal',
};

/** Makes a mirror that has all records and does not know the group `g` yet. Returns the coordinator of that group. */
async function start(world: MirrorWorld) {
  const { admin, brokers } = world.east;
  await admin.createTopics([{ name: 'other', partitions: 1 }]);
  await admin.alterGroupOffsets('first', [{ topic: 'other', partition: 0, offset: 0n }]);
  const { coordinatorId } = await admin.describeGroup('first');
  await admin.createTopics([{ name: 't', assignments: [{ partition: 0, brokerIds: [3 - coordinatorId] }] }]);
  await admin.createAcls([DENIAL]);
  await world.east.send('t', values('a', 6));
  await world.link({ topics: ['t'], copiesAcls: false, copiesQueues: false, copiesQuotas: false });
  const copier = world.copier();
  await world.expectEqual('t');
  copier.kill();
  await admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 4n }]);
  return present(brokers[coordinatorId - 1], 'the coordinator');
}

/** Apache Kafka ignores the tagged field in which Moldau describes its positions. */
function ignorePositions(source: Client): void {
  const { connections } = partsOf(source);
  const open = connections.channel.bind(connections);
  connections.channel = (...target) => {
    const channel = open(...target);
    const call: typeof channel.call = (method, request, limits) =>
      channel.call(method, method.path === SHARE_OFFSETS.path ? { ...request, positions: null } : request, limits);
    return { ...channel, call };
  };
}

function imitateKafka(world: MirrorWorld): Disposable {
  const { describeConfigs } = Admin.prototype;
  // A mirror tells Apache Kafka by the lack of this config.
  const configs = vi.spyOn(Admin.prototype, 'describeConfigs').mockImplementation(async function (
    this: Admin,
    ...args
  ) {
    const described = await describeConfigs.apply(this, args);
    return described.map((it) => ({ ...it, entries: it.entries.filter(({ name }) => name !== 'durability') }));
  });
  const connect = world.clusters.bind(world);
  world.clusters = (...sites) => {
    const clusters = connect(...sites);
    ignorePositions(clusters.source);
    return clusters;
  };
  return configs;
}

async function check(world: MirrorWorld): Promise<string> {
  return JSON.stringify(await compareClusters(world.clusters(), (await world.status()).link, CALL));
}

test('unlisted groups: a list of Moldau is known to be incomplete without a right on the topic of the groups', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const coordinator = await start(world);
    expect(await check(world)).not.toContain(RIGHT);
    coordinator.kill();
    await world.sleep(12_000);
    const admin = world.clusters().source.admin();
    await expect(admin.listGroups({ timeoutMs: 3_000 })).rejects.toThrow('no broker answers for 1 of the 1');
    await expect(admin.describeGroups('all', { timeoutMs: 3_000 })).rejects.toThrow('no broker answers');
  }));

test('unlisted groups: a planned failover waits for a coordinator that is away just while the groups are listed', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const coordinator = await start(world);
    const { listGroups } = Admin.prototype;
    const spy = vi.spyOn(Admin.prototype, 'listGroups').mockImplementation(async function (this: Admin, options) {
      if (options?.onPartial === undefined) return await listGroups.call(this, options);
      await world.sleep(3_000);
      coordinator.kill();
      await world.sleep(12_000);
      world.scheduler.after(2_000, () => coordinator.start());
      return await listGroups.call(this, options);
    });
    onTestFinished(() => spy.mockRestore());
    await world.failOver(false, { timeoutMs: 60_000 });
    expect((await world.west.admin.describeGroup('g')).partitions[0]?.committedOffset).toBe(4n);
    expect(world.notes.join()).not.toContain(RIGHT);
  }));

test.each([false, true])('unlisted groups: check and failover name the right that Kafka needs (granted: %s)', (has) =>
  MirrorWorld.run(WORLD, async (world) => {
    await start(world);
    if (has) await world.east.admin.deleteAcls([DENIAL]);
    using _ = imitateKafka(world);
    expect((await check(world)).includes(RIGHT)).toBe(!has);
    await world.failOver(false);
    expect(world.notes.filter((note) => note.includes(RIGHT))).toHaveLength(has ? 0 : 1);
    expect((await world.west.admin.describeGroup('g')).partitions[0]?.committedOffset).toBe(4n);
  }),
);

test('unlisted groups: check and failover say that Kafka lists all groups only with a right on the cluster', () =>
  MirrorWorld.run(WORLD, async (world) => {
    const text = 'may have groups that the login cannot see';
    await start(world);
    using _ = imitateKafka(world);
    expect(await check(world)).not.toContain(text);
    await world.east.admin.createAcls([{ ...DENIAL, resourceType: 'cluster', resourceName: 'kafka-cluster' }]);
    expect(await check(world)).toContain(text);
    await world.failOver(false, { fences: false });
    expect(world.notes.join()).toContain(text);
  }));

test.each(['Moldau', 'Kafka'])(
  'unlisted groups: a coordinator of %s that is elected during a list is asked again',
  (kind) =>
    MirrorWorld.run({ brokers: 3 }, async (world) => {
      const { admin, brokers } = world.east;
      await admin.createTopics([{ name: 't', partitions: 1 }]);
      await admin.alterGroupOffsets('g', [{ topic: 't', partition: 0, offset: 0n }]);
      const { coordinatorId } = await admin.describeGroup('g');
      const old = present(brokers[coordinatorId - 1], 'the coordinator');
      const { source } = world.clusters();
      if (kind === 'Kafka') ignorePositions(source);
      const { connections } = partsOf(source);
      const open = connections.channel.bind(connections);
      let hasMoved = false;
      // The new coordinator answers before the election, and the old one after it.
      connections.channel = (...target) => {
        const channel = open(...target);
        const call: typeof channel.call = async (method, request, limits) => {
          if (method.path === ApiService.listGroups.path && target[0].includes(old.host) && !hasMoved) {
            hasMoved = true;
            await world.sleep(500);
            old.kill();
            await world.sleep(12_000);
            old.start();
            await world.sleep(3_000);
          }
          return await channel.call(method, request, limits);
        };
        return { ...channel, call };
      };
      expect(await source.admin().listGroups({ timeoutMs: 60_000 })).toMatchObject([{ groupId: 'g' }]);
      expect((await admin.describeGroup('g')).coordinatorId).not.toBe(coordinatorId);
    }),
);

test('unlisted transactions: one whose coordinator is away is no orphan, also for a login that cannot see that', () => {
  const brokerConfig: WorldOptions['brokerConfig'] = (of) => ({
    ...WORLD.brokerConfig?.(of),
    transactions: { topicPartitions: 1, topicReplicationFactor: 1, topicMinIsr: 1 },
  });
  return MirrorWorld.run({ ...WORLD, brokerConfig }, async (world) => {
    const { admin, brokers } = world.east;
    await admin.createTopics(
      [1, 2].map((id) => ({ name: `on-${id}`, assignments: [{ partition: 0, brokerIds: [id] }] })),
    );
    await using producer = world.east.producer({ transactionalId: 'live', transactionTimeoutMs: 600_000 });
    await producer.transaction((first) => first.send('on-1', { value: 'first' }));
    const { coordinatorId, producerId } = await admin.describeTransaction('live');
    const coordinator = present(brokers[coordinatorId - 1], 'the coordinator');
    const topic = `on-${3 - coordinatorId}`;
    await admin.createAcls([{ ...DENIAL, resourceName: '__transaction_state' }]);
    const { state, outcome } = await producer.transaction(async (open) => {
      await open.send(topic, { value: 'kept' });
      coordinator.kill();
      await world.sleep(12_000);
      // By the clock of the operator, the transaction has been silent for long enough.
      const { clock } = world.ports;
      const later = vi.spyOn(clock, 'wallMs').mockReturnValue(clock.wallMs() + 16 * 60_000);
      const operator = world.clusters().source.admin();
      const [found] = await operator.describeOpenTransactions({ timeoutMs: 3_000, onPartial: () => undefined });
      const outcome = await operator.abortOrphanedTransaction(producerId, { timeoutMs: 3_000 }).catch(String);
      later.mockRestore();
      coordinator.start();
      return { state: found?.state, outcome };
    });
    expect({ state, outcome, read: (await world.east.read(topic)).join() }).toEqual({
      state: 'Unknown',
      outcome: expect.stringContaining('Describe on the topic __transaction_state'),
      read: expect.stringContaining('kept'),
    });
  });
});
