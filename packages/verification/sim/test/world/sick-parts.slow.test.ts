import { type NodeId, present, topicPartitionKey } from '@moldau/base';
import { string } from '@moldau/client';
import { TRANSACTIONS_TOPIC } from '@moldau/coordinators';
import { type ClusterImage, topicByName } from '@moldau/metadata';
import { PREFERRED_ZONES } from '@moldau/settings';
import { SimRpc } from '@moldau/sim-host';
import { expect, onTestFinished, test, vi } from 'vitest';
import { newestImage } from '../../src/checkers/partition-state.ts';
import { starve } from '../../src/faults/process-faults.ts';
import { GroupWorld } from '../../src/group-world.ts';
import type { SimOptions } from '../../src/options.ts';
import { clientMachine } from '../../src/workloads/client-machine.ts';
import { livenessProblems } from '../../src/world/liveness.ts';
import { BROKER_IDS, brokerHost, CONTROLLER_IDS, controllerHost } from '../../src/world/names.ts';
import { logDirectories } from '../../src/world/nodes.ts';

const SICK = 2;
const HEALTHY = [1, 3];
const CALM = { wrongClockMs: 0, clockDrift: 0, reassignEveryMs: 0, groups: 1, logDirectories: 1, slowFollowerMs: 300 };
const SIZES = { segmentBytes: 65_535, metadataSnapshotEntries: 1_000 };

/** Three brokers and three controllers with the usual times, and a topic under load that each broker leads a part of. */
class SickWorld extends GroupWorld {
  static async open(
    configs: Record<string, string> = {},
    options: Partial<SimOptions> = {},
    seed = 1,
  ): Promise<SickWorld> {
    const cluster = new SickWorld(seed, 'classic', { ...CALM, ...SIZES, ...options });
    await cluster.open(3);
    await cluster.set({ 'replica.lag.time.max.ms': '30000', ...configs });
    await cluster.whole();
    cluster.produce(40);
    await cluster.run(500);
    return cluster;
  }

  get image(): ClusterImage {
    return present(newestImage(this.world.watch.observation), 'metadata');
  }

  get partitions() {
    return present(topicByName(this.image, 't'), 'the topic').partitions;
  }

  get activeId(): NodeId | undefined {
    return CONTROLLER_IDS.find((id) => this.world.controllers.get(id)?.node?.inspect().active);
  }

  get demotedIds(): NodeId[] {
    return BROKER_IDS.filter((id) => this.image.brokers.get(id)?.demotion !== undefined);
  }

  broker(brokerId: NodeId) {
    return present(this.world.brokers.get(brokerId), 'the broker');
  }

  async set(configs: Record<string, string>): Promise<void> {
    const changes = Object.entries(configs).map(
      ([setting, value]) => ({ type: 'cluster', name: '', setting, value }) as const,
    );
    await this.asAdmin((client) => client.admin().alterConfigs(changes));
  }

  whole(): Promise<void> {
    return this.until(() => livenessProblems(this.world).length === 0, 'a whole cluster');
  }

  /** Returns how long it takes until the healthy brokers lead all partitions, and wait for no other broker. */
  async msUntilReplaced(): Promise<number> {
    const startMs = this.world.nowMs;
    const isReplaced = (): boolean =>
      this.partitions.every(({ topicId, partition, leader }) => {
        const replica = HEALTHY.includes(leader) ? this.broker(leader).node?.replica(topicId, partition) : undefined;
        return replica?.leader?.isr.toSorted().join() === HEALTHY.join();
      });
    await this.until(isReplaced, 'the healthy brokers to take over');
    return this.world.nowMs - startMs;
  }

  /** Fails if a broker is demoted or fenced during this time. */
  async staysCalm(ms: number): Promise<void> {
    const isHit = (): boolean => [...this.image.brokers.values()].some(({ demotion, fenced }) => demotion || fenced);
    expect(await this.world.runUntil(isHit, ms)).toBe(false);
  }

  /** Returns how long it takes until each partition has acknowledged a record. */
  async msUntilWritten(): Promise<number> {
    const startMs = this.world.nowMs;
    for (const { partition } of this.partitions) await this.write('t', `probe ${startMs} ${partition}`, partition);
    return this.world.nowMs - startMs;
  }

  /** Starts and ends a fault in turns, for ever. */
  stutter(begin: () => () => void, times = { faultMs: 1_500, pauseMs: 50 }): void {
    const end = begin();
    this.world.scheduler.after(times.faultMs, () => {
      end();
      this.world.scheduler.after(times.pauseMs, () => this.stutter(begin, times));
    });
  }

  /** Resets the connections between the sick broker and the others now, and for ever if there is an interval. */
  resetLinks(everyMs?: number): void {
    for (const id of HEALTHY) this.world.network.reset(brokerHost(SICK), brokerHost(id));
    if (everyMs !== undefined) this.world.scheduler.after(everyMs, () => this.resetLinks(everyMs));
  }

  cutFromBrokers(): void {
    for (const id of HEALTHY) this.world.network.partition(brokerHost(SICK), brokerHost(id));
  }
}

test.each<[string, string, number, (cluster: SickWorld) => unknown]>([
  ['it is frozen', 'contact', 3_000, (cluster) => cluster.broker(SICK).process.pause()],
  ['its disk hangs', 'disk', 3_000, (cluster) => cluster.broker(SICK).disk.hang({ of: 'writes' })],
  ['its disk stutters', 'disk', 3_000, (cluster) => cluster.stutter(() => cluster.broker(SICK).disk.hang())],
  ['it reaches no other broker', 'contact', 3_000, (cluster) => cluster.cutFromBrokers()],
  [
    'its process stutters',
    'contact',
    4_000,
    (cluster) => {
      const { process } = cluster.broker(SICK);
      cluster.stutter(() => {
        process.pause();
        return () => process.resume();
      });
    },
  ],
  [
    'only its large packets are lost',
    'contact',
    3_000,
    (cluster) => {
      for (const id of HEALTHY) cluster.world.network.loseLargePackets(brokerHost(SICK), brokerHost(id));
      const partition = cluster.partitions.findIndex(({ leader }) => leader === SICK);
      clientMachine(cluster.world, 'large', (client) => {
        const sent = client.producer({ value: string() }).send('t', { value: 'large'.repeat(400), partition });
        sent.catch((error: unknown) => cluster.world.fail(error));
      }).start();
    },
  ],
  [
    'its heartbeats arrive, and it hears no controller',
    'metadata',
    5_000,
    ({ world }) => {
      for (const id of CONTROLLER_IDS) world.network.partition(controllerHost(id), brokerHost(SICK), { oneWay: true });
    },
  ],
  [
    'it is cut off from one broker and from the active controller',
    'contact',
    3_000,
    ({ world, activeId = -1 }) => {
      for (const host of [brokerHost(1), controllerHost(activeId)]) world.network.partition(brokerHost(SICK), host);
    },
  ],
])('sick broker: the others take over if %s', async (_, part, msMax, strike) => {
  const cluster = await SickWorld.open();
  strike(cluster);
  expect(await cluster.msUntilReplaced()).toBeLessThan(msMax);
  expect(cluster.demotedIds).toEqual([SICK]);
  expect(cluster.image.brokers.get(SICK)?.demotion?.part).toBe(part);
});

test('sick broker: it stays demoted while it is sick, and returns later each time', async () => {
  const cluster = await SickWorld.open();
  const returnsMs: number[] = [];
  for (let round = 0; round < 2; round++) {
    const heal = cluster.broker(SICK).disk.hang();
    await cluster.until(() => cluster.demotedIds.length > 0, 'a demotion');
    expect(await cluster.world.runUntil(() => cluster.demotedIds.length === 0, 12_000)).toBe(false);
    heal();
    const healedMs = cluster.world.nowMs;
    await cluster.until(() => cluster.demotedIds.length === 0, 'the reinstatement');
    returnsMs.push(Math.round((cluster.world.nowMs - healedMs) / 1000));
    await cluster.until(() => cluster.partitions.some(({ leader }) => leader === SICK), 'it to lead again');
  }
  expect(returnsMs).toEqual([7, 9]);
  await cluster.stopProducing();
  await cluster.whole();
});

test('sick broker: a leader that has lost all followers does not remove them, also with a short lag time', async () => {
  const cluster = await SickWorld.open({ 'replica.lag.time.max.ms': '600', 'min.insync.replicas': '1' });
  cluster.cutFromBrokers();
  expect(await cluster.msUntilReplaced()).toBeLessThan(3_000);
});

test('sick broker: with one hanging disk of two, the replicas on the other stay in sync', async () => {
  const cluster = await SickWorld.open({}, { logDirectories: 2 });
  const [path = ''] = logDirectories(cluster.world.options);
  const isOnIt = ({ topicId, partition }: { topicId: string; partition: number }): boolean =>
    cluster.broker(SICK).node?.replica(topicId, partition)?.log.directory.startsWith(`${path}/`) === true;
  const expected = cluster.partitions.map((each) => (isOnIt(each) ? 2 : 3));
  expect(new Set(expected).size).toBe(2);
  cluster.broker(SICK).disk.hang({ path });
  await cluster.run(3_000);
  expect(cluster.image.brokers.get(SICK)?.demotion?.evidence).toContain(path);
  expect(cluster.partitions.map(({ isr }) => isr.length)).toEqual(expected);
  expect(cluster.partitions.map(({ leader }) => leader)).not.toContain(SICK);
});

test('sick broker: with one hanging disk of two, it leaves all ISRs if slow followers may stay', async () => {
  const cluster = await SickWorld.open({ 'replica.slow.time.max.ms': '0' }, { logDirectories: 2 });
  cluster.broker(SICK).disk.hang({ path: logDirectories(cluster.world.options)[0] ?? '' });
  expect(await cluster.msUntilReplaced()).toBeLessThan(3_000);
});

test('sick broker: with a hanging disk on two of three, each partition with two healthy replicas goes on', async () => {
  const cluster = await SickWorld.open({}, { logDirectories: 2 });
  const paths = logDirectories(cluster.world.options);
  const { topicId, partition, leader } = present(cluster.partitions[0], 'a partition');
  const isOn = (brokerId: NodeId, path: string): boolean =>
    cluster.broker(brokerId).node?.replica(topicId, partition)?.log.directory.startsWith(`${path}/`) === true;
  const follower = (leader % 3) + 1;
  await cluster.asAdmin((client) =>
    client.admin().alterConfigs([{ type: 'topic', name: 't', setting: 'durability', value: 'flushed' }]),
  );
  cluster.broker(follower).disk.hang({ path: paths.find((path) => !isOn(follower, path)) ?? '' });
  await cluster.until(() => cluster.demotedIds.length > 0, 'a demotion');
  cluster.broker(leader).disk.hang({ path: paths.find((path) => isOn(leader, path)) ?? '' });
  const startMs = cluster.world.nowMs;
  await cluster.asAdmin((client) => client.producer({ value: string() }).send('t', { value: 'v', partition }));
  expect(cluster.world.nowMs - startMs).toBeLessThan(6_000);
  expect(cluster.demotedIds).toEqual([follower]);
  expect(cluster.partitions[0]?.isr).not.toContain(leader);
});

test('sick broker: the markers that wait for it go to its successor', async () => {
  const cluster = await SickWorld.open();
  const { world } = cluster;
  await cluster.asAdmin(async (client) => {
    const producer = client.producer({ transactionalId: 'id', value: string() });
    await producer.transaction((transaction) => transaction.send('t', { value: 'first' }));
    const coordinatorId = topicByName(cluster.image, TRANSACTIONS_TOPIC)?.partitions[0]?.leader;
    const { partition, leader } = present(
      cluster.partitions.find((each) => each.leader !== coordinatorId),
      'a partition elsewhere',
    );
    let cutMs = 0;
    await producer.transaction(async (transaction) => {
      await transaction.send('t', { value: 'second', partition });
      for (const id of BROKER_IDS) if (id !== leader) world.network.partition(brokerHost(leader), brokerHost(id));
      cutMs = world.nowMs;
    });
    await producer.transaction((transaction) => transaction.send('t', { value: 'third', partition }));
    expect(world.nowMs - cutMs).toBeLessThan(5_000);
  });
});

test('sick broker: an idle one that loses large packets is found', async () => {
  const cluster = await SickWorld.open();
  await cluster.stopProducing();
  for (const id of HEALTHY) cluster.world.network.loseLargePackets(brokerHost(SICK), brokerHost(id));
  expect(await cluster.msUntilReplaced()).toBeLessThan(3_500);
});

test('sick broker: the short waits for a new file of the journal add up', async () => {
  // The files of the journal have this size too.
  const cluster = await SickWorld.open({}, { segmentBytes: 2_001 });
  cluster.broker(SICK).disk.slowDown('', 280);
  expect(await cluster.msUntilReplaced()).toBeLessThan(10_000);
});

test('sick broker: one whose replication streams break is found, although its followers are back at once', async () => {
  // The resets come at random, and one seed in four needs over 10 s. So the median counts.
  const timesMs: number[] = [];
  for (let seed = 1; seed <= 5; seed++) {
    const cluster = await SickWorld.open({}, {}, seed);
    for (const id of HEALTHY)
      cluster.world.network.setQuality(brokerHost(SICK), brokerHost(id), { resetProbability: 0.02 });
    timesMs.push(await cluster.msUntilReplaced());
    expect(cluster.image.brokers.get(SICK)?.demotion?.evidence).toContain('pings or replication');
  }
  expect(timesMs.toSorted((left, right) => left - right)[2]).toBeLessThan(10_000);
});

test.each([2_000, 5_000, 10_000])('no storms: rare resets demote nobody, with a limit of %d ms', async (limitMs) => {
  const cluster = await SickWorld.open({ 'broker.stall.time.max.ms': `${limitMs}` });
  cluster.resetLinks(5_000);
  await cluster.staysCalm(40_000);
});

test.each([
  [3, 300, 2_000],
  [2, 2_000, 1_000],
])('no storms: %d resets %d ms apart demote nobody, with a limit of %d ms', async (count, apartMs, limitMs) => {
  const cluster = await SickWorld.open({ 'broker.stall.time.max.ms': `${limitMs}` });
  for (let done = 0; done < count; done++) {
    cluster.resetLinks();
    await cluster.staysCalm(apartMs);
  }
  await cluster.staysCalm(6_000);
});

test('sick broker: a reset between the healthy ones does not excuse streams that keep breaking', async () => {
  const cluster = await SickWorld.open();
  cluster.world.network.reset(brokerHost(1), brokerHost(3));
  await cluster.run(10_000);
  cluster.resetLinks(500);
  expect(await cluster.msUntilReplaced()).toBeLessThan(10_000);
});

test('sick broker: rare resets do not keep it demoted', async () => {
  const cluster = await SickWorld.open();
  cluster.resetLinks(4_000);
  const heal = cluster.broker(SICK).disk.hang();
  await cluster.msUntilReplaced();
  heal();
  expect(await cluster.world.runUntil(() => cluster.demotedIds.length === 0, 15_000)).toBe(true);
});

test('no storms: connections that break now and then on all links demote nobody', async () => {
  const cluster = await SickWorld.open();
  for (const id of BROKER_IDS)
    cluster.world.network.setQuality(brokerHost(id), brokerHost((id % 3) + 1), { resetProbability: 0.01 });
  await cluster.staysCalm(60_000);
});

test('sick broker: an overloaded active controller finds a hanging disk', async () => {
  const cluster = await SickWorld.open();
  const { world, activeId = -1 } = cluster;
  starve(world, world.random, [present(world.controllers.get(activeId), 'the active controller')], 200);
  await cluster.run(8_000);
  expect(cluster.activeId).toBe(activeId);
  cluster.broker(SICK).disk.hang();
  expect(await cluster.msUntilReplaced()).toBeLessThan(5_000);
});

test('sick link: one end gives up leading and keeps its other replicas in sync, so transactions go on', async () => {
  const cluster = await SickWorld.open();
  const { world } = cluster;
  await cluster.asAdmin(async (client) => {
    const producer = client.producer({ transactionalId: 'id', value: string() });
    const writeAll = () =>
      producer.transaction((transaction) =>
        Promise.all([0, 1, 2].map((partition) => transaction.send('t', { value: 'v', partition }))),
      );
    await writeAll();
    const coordinatorId = present(topicByName(cluster.image, TRANSACTIONS_TOPIC)?.partitions[0], 'a partition').leader;
    world.network.partition(brokerHost(coordinatorId), brokerHost((coordinatorId % 3) + 1));
    const cutMs = world.nowMs;
    await writeAll();
    await writeAll();
    expect(world.nowMs - cutMs).toBeLessThan(5_000);
  });
  const demotions = () => [...cluster.image.brokers.values()].flatMap(({ demotion }) => demotion ?? []);
  const first = demotions();
  expect(first.map(({ part }) => part)).toEqual(['link']);
  await cluster.run(12_000);
  expect(demotions()).toEqual(first);
  expect(cluster.partitions.map(({ isr }) => isr.length)).toContain(3);
});

test('sick link: where one end is the only replica of its zone, the broker that reaches both ends leads', async () => {
  const racks = new Map(BROKER_IDS.map((id) => [id, id === 1 ? 'a' : 'b']));
  const cluster = await SickWorld.open({}, { racks });
  const zones = { type: 'topic', name: 't', setting: 'min.insync.zones', value: '2' } as const;
  await cluster.asAdmin((client) => client.admin().alterConfigs([zones]));
  cluster.world.network.partition(brokerHost(1), brokerHost(2));
  expect(await cluster.msUntilWritten()).toBeLessThan(4_000);
  await cluster.run(6_000);
  expect(cluster.partitions.map(({ leader }) => leader)).toEqual([3, 3, 3]);
});

test.each([300, 0])(
  'sick broker: a demoted follower replaces one that hangs, with a slow time of %i ms',
  async (ms) => {
    // Worlds with reassignments have five brokers.
    const cluster = await SickWorld.open({}, { reassignEveryMs: 1, slowFollowerMs: ms });
    const { brokers, network } = cluster.world;
    const [first = -1, second = -1, third] = present(cluster.partitions[0], 'a partition').isr;
    for (const id of brokers.keys())
      if (![first, second, third].includes(id)) network.partition(brokerHost(first), brokerHost(id));
    await cluster.until(() => cluster.partitions[0]?.isr.length === 2, 'the first demotion');
    cluster.broker(second).disk.hang();
    expect(await cluster.msUntilWritten()).toBeLessThan(4_500);
    const settled = cluster.partitions[0];
    await cluster.run(3_000);
    expect(cluster.partitions[0]).toEqual(settled);
  },
);

test.each([{ 'auto.leader.rebalance.enable': 'true' }, { [PREFERRED_ZONES]: 'a' }])(
  'unsteady broker: with %j, it leads again only when its heartbeats are steady',
  async (configs) => {
    const racks = new Map(BROKER_IDS.map((id) => [id, id === SICK ? 'a' : 'b']));
    const cluster = await SickWorld.open({}, { racks });
    const { network } = cluster.world;
    const name = { topic: 't', partition: cluster.partitions.findIndex(({ leader }) => leader === SICK) };
    const state = () => present(cluster.partitions[name.partition], 'the partition');
    const cutFor = async (ms: number): Promise<void> => {
      for (const id of CONTROLLER_IDS) network.partition(brokerHost(SICK), controllerHost(id));
      await cluster.run(ms);
      for (const id of CONTROLLER_IDS) network.heal(brokerHost(SICK), controllerHost(id));
    };
    await cutFor(6_000);
    await cluster.until(() => state().isr.includes(SICK), 'the return to the ISR');
    await cutFor(2_000);
    await expect(cluster.asAdmin((client) => client.admin().electLeaders([name]))).rejects.toThrow('have gaps again');
    await cluster.asAdmin((client) => client.admin().electLeaders('all'));
    await cluster.set(configs);
    // The interval of the balancing in a simulated cluster.
    await cluster.run(5_000);
    expect(state().leader).not.toBe(SICK);
    await cluster.until(() => state().leader === SICK, 'the preferred leader');
  },
);

test('sick broker: a new partition gets a healthy leader', async () => {
  const cluster = await SickWorld.open();
  cluster.cutFromBrokers();
  await cluster.msUntilReplaced();
  await cluster.asAdmin(async (client) => {
    await client
      .admin()
      .createTopics([{ name: 'new', assignments: [{ partition: 0, brokerIds: [SICK, ...HEALTHY] }] }]);
    await client.producer({ value: string() }).send('new', { value: 'v' });
  });
  expect(topicByName(cluster.image, 'new')?.partitions[0]).toMatchObject({ leader: 1, leaderEpoch: 0, isr: HEALTHY });
});

test('sick broker: the setting 0 ends demotions, and a value that would demote healthy brokers is refused', async () => {
  const cluster = await SickWorld.open();
  cluster.cutFromBrokers();
  await cluster.msUntilReplaced();
  await expect(cluster.set({ 'broker.stall.time.max.ms': '100' })).rejects.toThrow('at least 1000');
  await cluster.set({ 'broker.stall.time.max.ms': '0' });
  await cluster.run(500);
  await cluster.staysCalm(5_000);
});

test.each<[string, (cluster: SickWorld) => unknown]>([
  ['all disks hang', (cluster) => BROKER_IDS.map((id) => cluster.broker(id).disk.hang())],
  [
    'one broker is 160 ms away from all other nodes',
    ({ world }) => {
      for (const host of [...HEALTHY.map(brokerHost), ...CONTROLLER_IDS.map(controllerHost)])
        world.network.setQuality(brokerHost(SICK), host, { startMs: 160, endMs: 170 });
    },
  ],
  [
    'all links between brokers are slow',
    ({ world }) => {
      for (const id of BROKER_IDS)
        world.network.setQuality(brokerHost(id), brokerHost((id % 3) + 1), { startMs: 300, endMs: 900 });
    },
  ],
])('no storms: nobody is demoted if %s', async (_, strike) => {
  const cluster = await SickWorld.open();
  strike(cluster);
  await cluster.staysCalm(10_000);
});

test.each([4_600, 4_800])('no storms: outages of the whole network %d ms apart demote nobody', async (pauseMs) => {
  const cluster = await SickWorld.open();
  const { network } = cluster.world;
  const cutAll = () => {
    for (const id of BROKER_IDS) network.partition(brokerHost(id), brokerHost((id % 3) + 1));
    return () => network.healAll();
  };
  cluster.stutter(cutAll, { faultMs: 1_500, pauseMs });
  await cluster.staysCalm(40_000);
});

test('sick link: a distant broker is not blamed for the flapping links of another', async () => {
  const cluster = await SickWorld.open();
  const { network } = cluster.world;
  for (const id of [SICK, 3]) network.setQuality(brokerHost(1), brokerHost(id), { startMs: 110, endMs: 115 });
  await cluster.run(6_000);
  const cut = () => {
    cluster.cutFromBrokers();
    return () => network.healAll();
  };
  cluster.stutter(cut, { faultMs: 350, pauseMs: 900 });
  await cluster.until(() => cluster.demotedIds.length > 0, 'a demotion');
  expect(cluster.demotedIds).toEqual([SICK]);
});

test('no storms: two brokers of three that are sick in different ways are not both demoted', async () => {
  const cluster = await SickWorld.open();
  cluster.broker(1).disk.hang();
  cluster.cutFromBrokers();
  expect(await cluster.world.runUntil(() => cluster.demotedIds.length > 1, 10_000)).toBe(false);
});

test.each([250, 320, 380, 500])('no storms: busy brokers stay if all disks are %d times slower', async (factor) => {
  // A cluster with reassignments has five brokers, so most are idle.
  const cluster = await SickWorld.open({}, { reassignEveryMs: 1 });
  await cluster.stopProducing();
  const topic = {
    name: 'busy',
    assignments: [{ partition: 0, brokerIds: [1, SICK] }],
    configs: { durability: 'flushed' },
  };
  await cluster.asAdmin((client) => client.admin().createTopics([topic]));
  for (const { disk } of cluster.world.brokers.values()) disk.slowDown('', factor);
  clientMachine(cluster.world, 'busy', (client, ports) => {
    const producer = client.producer({ value: string() });
    const fail = (error: unknown) => cluster.world.fail(error);
    const send = (): void => {
      producer.send('busy', { value: Array.from({ length: 200 }, () => ports.random.uint32()).join() }).catch(fail);
      ports.timers.after(100, send);
    };
    send();
  }).start();
  await cluster.staysCalm(60_000);

  cluster.broker(SICK).disk.hang();
  expect(await cluster.world.runUntil(() => cluster.demotedIds.includes(SICK), 5_000)).toBe(true);
});

test.each([[BROKER_IDS], [[SICK]]])(
  'sick controller: it hands over if the brokers %j reach only its peers',
  async (ids) => {
    const cluster = await SickWorld.open();
    const first = present(cluster.activeId, 'an active controller');
    for (const id of ids) cluster.world.network.partition(controllerHost(first), brokerHost(id));
    await cluster.staysCalm(10_000);
    expect(CONTROLLER_IDS.filter((id) => id !== first)).toContain(cluster.activeId);
  },
);

test('sick controller: it hands over if heartbeats arrive, and its answers do not', async () => {
  const cluster = await SickWorld.open();
  const first = present(cluster.activeId, 'an active controller');
  for (const id of BROKER_IDS) cluster.world.network.partition(controllerHost(first), brokerHost(id), { oneWay: true });
  await cluster.staysCalm(5_000);
  expect(CONTROLLER_IDS.filter((id) => id !== first)).toContain(cluster.activeId);
});

test('sick controller: it stays active if brokers reach no controller', async () => {
  const cluster = await SickWorld.open();
  const first = cluster.activeId;
  for (const id of CONTROLLER_IDS) cluster.world.network.partition(controllerHost(id), brokerHost(SICK));
  expect(await cluster.msUntilReplaced()).toBeLessThan(4_500);
  expect(cluster.activeId).toBe(first);
});

test.each<[string, (cluster: SickWorld, activeId: NodeId) => void]>([
  [
    'its disk hangs, and a broker dies',
    (cluster, activeId) => {
      cluster.world.controllers.get(activeId)?.disk.hang();
      cluster.broker(SICK).held = true;
      cluster.broker(SICK).kill();
    },
  ],
  [
    'it falls silent together with a broker',
    (cluster, activeId) => {
      cluster.world.controllers.get(activeId)?.process.pause();
      cluster.broker(SICK).process.pause();
    },
  ],
])('sick controller: the others take over if %s', async (_, strike) => {
  const cluster = await SickWorld.open();
  strike(cluster, present(cluster.activeId, 'an active controller'));
  expect(await cluster.msUntilReplaced()).toBeLessThan(5_000);
});

test('sick broker: a deletion of records does not wait for its replica', async () => {
  const cluster = await SickWorld.open();
  await cluster.write('t', 'old');
  cluster.cutFromBrokers();
  await cluster.msUntilReplaced();
  const startMs = cluster.world.nowMs;
  const key = topicPartitionKey(cluster.partitions[0]?.topicId ?? '', 0);
  cluster.world.ghost.everKnown.get(key)?.deletionAsked(1, startMs);
  await cluster.asAdmin((client) => client.admin().deleteRecords([{ topic: 't', partition: 0, before: 1n }]));
  expect(cluster.world.nowMs - startMs).toBeLessThan(1_000);
});

test('sick controller: a change that the other voters have committed succeeds, although its own disk hangs', async () => {
  const cluster = await SickWorld.open();
  const first = present(cluster.activeId, 'an active controller');
  cluster.world.controllers.get(first)?.disk.hang();
  await cluster.asAdmin((client) => client.admin().createTopics([{ name: 'new' }]));
  await cluster.run(500);
  expect(cluster.activeId).not.toBe(first);
  expect(topicByName(cluster.image, 'new')).toBeDefined();
});

test('probes: no record is lost if they take living brokers and controllers for dead', async () => {
  const cluster = await SickWorld.open();
  const { world } = cluster;
  const fencedIds = new Set<NodeId>();
  world.watch.imageListeners.push(({ brokers }) => {
    for (const { brokerId, fenced } of brokers.values()) if (fenced) fencedIds.add(brokerId);
  });
  const probe = vi.spyOn(SimRpc.prototype, 'probe').mockResolvedValue('refused');
  onTestFinished(() => probe.mockRestore());
  const hosts = [...world.machines()].map(({ host }) => host);
  // Clients still reach each victim, and its lease still runs when it is fenced.
  for (const victim of hosts) {
    for (const other of hosts.filter((host) => host !== victim)) {
      world.network.reset(victim, other);
      world.scheduler.after(5, () => world.network.partition(victim, other));
    }
    await cluster.run(500);
    world.network.healAll();
    await cluster.run(1_000);
  }
  expect([...fencedIds].sort()).toEqual(BROKER_IDS);
  await cluster.stopProducing();
  await cluster.whole();
  cluster.join('reader', { autoOffsetReset: 'earliest' });
  await cluster.allIsSeen();
});
