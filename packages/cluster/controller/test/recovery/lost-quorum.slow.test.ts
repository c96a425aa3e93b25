import { errorNumber, RequestError, RpcError, storageSecret } from '@moldau/base';
import { briefHistoryOf, recoveryIdOf, topicByName } from '@moldau/metadata';
import { ControllerService, FollowMetadataRequest, HeartbeatRequest, RegisterBrokerRequest } from '@moldau/proto';
import { SimObjectStore } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { stoppedController } from '../../src/index.ts';
import { addressOf, CONTROLLERS, LostWorld } from './lost-world.ts';

const COMMAND = 'moldau cluster quorum recover';
const WHOLE = { kind: 'active', voterIds: CONTROLLERS, offline: [] };
const SAME_ID = { clusterId: 'AAAAAAAAAAAAAAAAAAAABw' };

describe('lost quorum', () => {
  test('two emptied controllers, then all three: all counters rise, and the producer goes on', async () => {
    const world = await LostWorld.begin({ broker: () => ({ logDirectories: ['/a', '/b'] }) });
    const counters = () => {
      const [{ epoch, offset, nextProducerId, brokers }, state] = [world.imageOf(1), world.partitionAt(1)];
      return [epoch, offset, nextProducerId, brokers.get(1)?.brokerEpoch ?? 0, state.leaderEpoch, state.partitionEpoch];
    };
    for (const lost of [[12, 13], CONTROLLERS]) {
      await world.empty(...lost);
      const before = counters();
      expect(await world.problems()).toContain(COMMAND);
      expect(await world.recover()).toEqual(WHOLE);
      await world.expectWhole();
      for (const [index, value] of counters().entries())
        expect(value - (before[index] ?? 0)).toBeGreaterThanOrEqual(1000);
    }
    await world.run(5_000);
    expect(await world.problems()).toBe('');
    expect(await world.hasUncleanElection()).toBe(false);
  });

  test.each([
    ['another cluster id', {}],
    ['the same cluster id', SAME_ID],
    ['the same cluster id, and snapshots', { ...SAME_ID, snapshotEntries: 2 }],
  ])('brokers refuse an empty quorum with %s, also after a restart', async (_, controller) => {
    const world = await LostWorld.begin({ controller });
    await world.empty(...CONTROLLERS);
    world.kill(1, 2, 3, ...CONTROLLERS);
    world.start(1, 2, 3, ...CONTROLLERS);
    await world.run(12_000);
    expect(world.complaintsOf(1)).toContain(COMMAND);
    expect(await world.problems()).toContain('refuses the quorum');
    expect(world.imageOf(11).brokers.size).toBe(0);
    expect(await world.recover()).toEqual(WHOLE);
    await world.expectWhole();
  });

  test('a controller rejects another history at registration, heartbeat and feed', async () => {
    const world = await LostWorld.begin();
    const activeId = CONTROLLERS.find((id) => world.controllers.get(id)?.node?.inspect().active) ?? 0;
    const channel = world.host().ports.rpc.connect(addressOf(activeId), { purpose: 'test', clientId: 'test' });
    const own = briefHistoryOf(world.imageOf(1));
    const history = { ...own, marks: own.marks.map((mark) => ({ ...mark, id: 'other' })) };
    const registration = world.imageOf(1).brokers.get(1);
    const request = RegisterBrokerRequest.create({ registration, history });
    await expect(
      world.settle(channel.call(ControllerService.registerBroker, request, { timeoutMs: 1_000 })),
    ).rejects.toThrow(COMMAND);

    const heard: unknown[] = [];
    const hear = (each: unknown) => void heard.push(each);
    const events = { onMessage: hear, onClose: hear, onReady: () => undefined };
    channel
      .open(ControllerService.heartbeat, events)
      .send(HeartbeatRequest.create({ brokerId: 1, brokerEpoch: registration?.brokerEpoch ?? 0, history }));
    await world.run(500);
    expect(heard.splice(0)[0]).toMatchObject({ errorCode: errorNumber('NOT_CONTROLLER') });
    channel
      .open(ControllerService.followMetadata, events)
      .send(FollowMetadataRequest.create({ appliedOffset: own.offset, appliedEpoch: own.epoch, history }));
    await world.run(500);
    expect(heard).toMatchObject([{ message: expect.stringContaining(COMMAND) }]);
  });

  test('it is refused while the quorum answers, has a majority, or serves a broker', async () => {
    const world = await LostWorld.begin();
    await expect(world.recover()).rejects.toThrow(/not lost: controller \d+ is active/);
    const apart = world.host();
    for (const id of CONTROLLERS) world.network.partition(apart.process.name, `node-${id}`);
    await expect(world.settle(world.recovering({}, apart))).rejects.toThrow('has heard from an active controller');
    world.kill(13);
    world.network.partition('node-11', 'node-12');
    await world.run(10_000);
    await expect(world.recover()).rejects.toThrow('a majority of its voters has its data');
  });

  test('nothing changes without approval, or if the quorum returns during the question', async () => {
    const world = await LostWorld.begin();
    world.kill(12, 13);
    await world.run(10_000);
    let silentIds: number[] = [];
    const declined = await world.recover({
      approve: async ({ silent }) => {
        silentIds = silent.map(({ nodeId }) => nodeId);
        return false;
      },
    });
    expect([declined.kind, silentIds]).toEqual(['declined', [12, 13]]);
    const approve = () => {
      world.start(12);
      return new Promise<boolean>((resolve) => world.scheduler.after(3_000, () => resolve(true)));
    };
    await expect(world.recover({ approve })).rejects.toThrow('not lost');
    expect(recoveryIdOf(world.imageOf(11))).toBe('');
  });

  test('an old majority returns with a broker that has newer metadata, and changes nothing', async () => {
    const world = await LostWorld.begin();
    world.kill(11, 2, 3);
    await world.run(6_000);
    await world.settle(world.admin.createTopics([{ name: 'late', assignments: [{ partition: 0, brokerIds: [1] }] }]));
    await world.run(1_000);
    world.kill(12, 13, 1);
    world.start(11, 2, 3);
    await world.run(1_000);
    expect(await world.recover()).toEqual({ ...WHOLE, voterIds: [11] });
    await world.send();
    world.start(12, 13, 1);
    await world.until('broker 1 is in sync', () => world.partitionAt(2).isr.length === 3);
    expect(world.complaintsOf(12)).toContain('a recovery has replaced');
    expect(topicByName(world.imageOf(1), 'late')).toBeUndefined();
    await world.run(20_000);
    expect(await world.problems()).toMatch(/metadata-lost: broker 1 had newer metadata.*in 1 topic/);

    // Without the new quorum nothing tells them, and they elect a leader.
    world.kill(...CONTROLLERS);
    world.start(12, 13);
    await world.run(15_000);
    expect(await world.problems()).toContain('a recovery has replaced');
    world.start(11);
    await world.run(10_000);
    await world.untilReady();
    expect(await world.problems()).not.toContain('no-active-controller');
    expect([12, 13].map((id) => world.controllers.get(id)?.node?.inspect().active)).toEqual([false, false]);
    expect(await world.recover()).toEqual(WHOLE);
    await world.expectWhole();
  });

  test('stopped controllers are recovered in their folders', async () => {
    const world = await LostWorld.begin();
    world.kill(...CONTROLLERS);
    for (const id of [12, 13]) world.machine(id).replaceDisk();
    await world.run(6_000);
    const stopped = CONTROLLERS.map((nodeId) =>
      stoppedController(world.host(world.machine(nodeId).disk).ports, { nodeId, directory: '/c' }, addressOf(nodeId)),
    );
    for (let run = 0; run < 2; run++)
      expect(await world.recover({ folders: async () => stopped })).toEqual({ kind: 'installed' });
    const kept = await world.settle(world.host(world.machine(11).disk).ports.disk.list('/c/quorum-before'));
    expect(kept.map(({ name }) => name).filter(Number)).toEqual(['1']);
    world.start(12, 13);
    await world.until('a recovered broker', () => recoveryIdOf(world.imageOf(1)) !== '');
    await world.expectWhole();
  });

  test.each([1, 2, 3, 5, 8])('two runs at once, a kill and a loss of power leave one quorum, seed %i', async (seed) => {
    const world = await LostWorld.begin({ seed });
    await world.empty(...CONTROLLERS.slice(seed % 2));
    const hosts = [world.host(), world.host()];
    for (const host of hosts) {
      world.recovering({ waitMs: 5_000 }, host).catch((error: unknown) => {
        if (!(error instanceof RequestError || error instanceof RpcError)) world.stops.push(String(error));
      });
      await world.run(world.random.uint32() % (5 * seed ** 2));
    }
    for (const { process } of hosts.slice(seed % 3)) process.kill();
    const victim = world.machine(11 + (world.random.uint32() % 3));
    victim.losePower();
    victim.start();
    await world.run(15_000);
    expect(await world.recover()).toEqual(WHOLE);
    await world.expectWhole();
    await world.run(2_000);
    expect(new Set([1, 2, 3, ...CONTROLLERS].map((id) => recoveryIdOf(world.imageOf(id)))).size).toBe(1);
  });
});

describe('lost quorum, with metadata that is behind', () => {
  /** Only broker 1 runs. It knows itself as the leader, and lacks the last records. */
  async function withDeposedSurvivor(): Promise<LostWorld> {
    const world = await LostWorld.begin();
    world.kill(1);
    await world.send();
    world.kill(...CONTROLLERS, 2, 3);
    world.start(1);
    await world.empty(...CONTROLLERS);
    expect(world.partitionAt(1)).toMatchObject({ leader: 1, isr: [1, 2, 3] });
    expect(await world.recover()).toMatchObject({ offline: [{ topic: 't', silentIds: [2, 3] }] });
    return world;
  }

  test('the listed leader is not elected, also by a second recovery; a returning broker is', async () => {
    const world = await withDeposedSurvivor();
    expect(await world.problems()).toMatch(/recovery-waiting: .*brokers 2, 3.*--accept-loss/);
    await world.empty(...CONTROLLERS);
    expect(await world.recover()).toMatchObject({ offline: [{ topic: 't' }] });
    world.start(3);
    await world.expectWhole();
    expect(world.partitionAt(1).leader).toBe(3);
  });

  test('an emptied broker does not count, also after restarts, until the loss is accepted', async () => {
    const world = await withDeposedSurvivor();
    await world.empty(2);
    world.kill(2, ...CONTROLLERS);
    world.start(2, ...CONTROLLERS);
    await world.run(15_000);
    expect(world.partitionAt(1).leader).toBe(-1);
    expect(await world.recover({ acceptLoss: async () => true })).toEqual(WHOLE);
    expect(await world.hasUncleanElection()).toBe(true);
    await world.until('a follower', () => world.partitionAt(1).isr.length === 2);
    await world.expectRecords(world.acknowledged.slice(0, 3));
  });

  test('an unclean election waits for the log of a broker that has just returned', async () => {
    const world = await withDeposedSurvivor();
    const admin = world.clientOf(1).admin();
    world.start(3);
    await world.until('its return', () => world.imageOf(11).brokers.get(3)?.fenced === false);
    const election = world.settle(admin.electLeaders([{ topic: 't', partition: 0 }], { unclean: true }));
    await expect(election).rejects.toThrow(/have not described their logs|already the leader/);
    await world.expectWhole();
  });

  test('an accepted loss elects the best log, not the first replica', async () => {
    const world = await LostWorld.begin();
    await world.empty(1, 2, ...CONTROLLERS.slice(1));
    expect(await world.recover()).toMatchObject({ offline: [{ topic: 't', silentIds: [] }] });
    expect(await world.recover({ acceptLoss: async () => true })).toEqual(WHOLE);
    await world.expectWhole();
  });

  test('the storage coordinator goes on from a later cluster manifest than the metadata names', async () => {
    let bucket: SimObjectStore | undefined;
    const world = await LostWorld.begin(
      {
        broker: ({ timers, crypto }, id, { scheduler, random }) => {
          bucket ??= new SimObjectStore(scheduler, random.fork('bucket'));
          const access = { store: bucket.connect(timers, `node-${id}`), secrets: [storageSecret(crypto, 'secret')] };
          return { objectStorage: { ...access, location: 'sim://bucket', tuning: { roundMs: 400, saveMs: 400 } } };
        },
      },
      { 'remote.storage.enable': 'true' },
    );
    const save = async () => {
      const before = world.imageOf(2).clusterManifest;
      await world.send();
      await world.until('a save', () => world.imageOf(2).clusterManifest > before, 60_000);
      await world.run(2_000);
    };
    await save();
    world.kill(1);
    for (let count = 0; count < 3; count++) await save();
    const last = world.imageOf(2).clusterManifest;
    world.kill(...CONTROLLERS, 2, 3);
    world.start(1);
    await world.empty(...CONTROLLERS);
    await world.recover();
    world.start(2, 3);
    await world.expectWhole();
    await world.until('a later save', () => world.imageOf(1).clusterManifest > last, 60_000);
  });

  test('a running broker that was cut off keeps the records of a topic that only it knows', async () => {
    const world = await LostWorld.begin();
    world.kill(2, 3);
    await world.settle(world.admin.createTopics([{ name: 'late', assignments: [{ partition: 0, brokerIds: [1] }] }]));
    await world.settle(world.client.producer().send('late', { value: null }));
    world.kill(...CONTROLLERS);
    world.start(2, 3);
    await world.empty(...CONTROLLERS);
    const apart = world.host();
    world.network.partition(apart.process.name, 'node-1');
    expect(await world.settle(world.recovering({}, apart))).toEqual(WHOLE);
    await world.expectWhole();
    await world.run(25_000);
    expect(await world.problems()).toContain('stray-replicas');
  });

  test('a partition that has moved on without the survivors stays offline', async () => {
    const world = await LostWorld.begin({ brokerIds: [1, 2, 3, 4] });
    world.kill(1, 2);
    await world.run(6_000);
    await world.settle(world.admin.alterPartitionReassignments([{ topic: 't', partition: 0, replicas: [3, 4] }]));
    await world.send();
    await world.run(1_000);
    world.kill(...CONTROLLERS, 3, 4);
    world.start(1, 2);
    await world.empty(...CONTROLLERS);
    expect(await world.recover()).toMatchObject({ offline: [{ reason: expect.stringContaining('brokers 3, 4') }] });
    world.start(4);
    await world.run(10_000);
    expect(await world.problems()).toContain('a move that the recovered metadata lacks');
    world.start(3);
    await world.run(10_000);
    expect(await world.recover({ acceptLoss: async () => true })).toEqual(WHOLE);
    await world.expectWhole();
  });
});
