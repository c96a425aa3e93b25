import { present, RequestError, RpcError } from '@moldau/base';
import { ControllerService, type MayStopResponse } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { CONTROLLER_TIMES } from '../src/index.ts';
import { type ControllerNode, TestBroker, World } from './world.ts';

const { stopReservationMs } = CONTROLLER_TIMES;

/** Three controllers, and three brokers that share a partition. */
class Cluster {
  readonly world: World;
  readonly brokers: TestBroker[];

  constructor(seed: number, reservationMs = stopReservationMs) {
    this.world = new World(seed, [11, 12, 13], { times: { stopReservationMs: reservationMs } });
    this.brokers = [1, 2, 3].map((id) => new TestBroker(this.world, id));
  }

  async start(): Promise<this> {
    await this.world.startAll();
    const active = await this.world.activeNode();
    for (const broker of this.brokers) await broker.join(active);
    const configs = new Map([['min.insync.replicas', '2']]);
    const topics = [{ name: 't', partitions: 1, replicationFactor: 3, assignments: [], configs }];
    const request = { topics, validateOnly: false };
    await this.world.settle(this.broker(3).channel(active).call(ControllerService.createTopics, request, LIMITS));
    return this;
  }

  get active(): ControllerNode {
    return present(this.world.active, 'an active controller');
  }

  get followers(): ControllerNode[] {
    return [...this.world.nodes.values()].filter((node) => node !== this.active);
  }

  broker(id: number): TestBroker {
    return present(this.brokers[id - 1], 'a broker');
  }

  send(nodeId: number, validateOnly = false): Promise<MayStopResponse> {
    return this.broker(3).channel(this.active).call(ControllerService.mayStop, { nodeId, validateOnly }, LIMITS);
  }

  ask(nodeId: number, validateOnly = false): Promise<MayStopResponse> {
    return this.world.settle(this.send(nodeId, validateOnly));
  }
}

const LIMITS = { timeoutMs: 5000 };
const reasonsOf = async (response: Promise<MayStopResponse>): Promise<string> => (await response).reasons.join();

/** Restarts each controller some time after its yes, as Kubernetes does after the deletion of all pods. Nodes stall meanwhile. */
async function restartAll(seed: number, ids: readonly number[]): Promise<void> {
  const world = new World(seed, ids);
  await world.startAll();
  await world.activeNode();
  const random = world.random.fork('pods');
  const pods = [...world.nodes.values()].map((node) => ({ node, phase: 'waiting' }));
  // A new connection to this node takes about a second, and it still follows the leader.
  const far = `controller-${ids[seed % ids.length]}`;
  for (const id of ids) world.network.setQuality(far, `controller-${id}`, { startMs: 100, endMs: 400 });
  const step = async (pod: (typeof pods)[number]): Promise<void> => {
    const { node, phase } = pod;
    if (phase === 'waiting') {
      pod.phase = 'asking';
      const answer = await node.controller?.mayStop({ validateOnly: false }).catch((error: unknown) => {
        if (!(error instanceof RequestError)) throw error;
      });
      pod.phase = answer?.allowed ? 'allowed' : 'waiting';
    } else if (phase === 'allowed' && random.chance(1 / 10)) {
      node.kill();
      pod.phase = 'down';
    } else if (phase === 'down' && random.chance(1 / 20)) {
      pod.phase = 'back';
      await node.start();
    }
  };
  while (pods.some(({ phase }) => phase !== 'back')) {
    for (const pod of pods) {
      step(pod).catch((error: unknown) => world.stops.push(String(error)));
      if (pod.node.process.running && random.chance(1 / 40)) pod.node.process.stall(random.between(500, 2500));
    }
    await world.run(200);
    const away = pods.filter(({ phase }) => phase === 'allowed' || phase === 'down');
    expect(away.length, `seed ${seed}: a majority keeps running`).toBeLessThan(ids.length / 2);
    expect(world.scheduler.nowMs, `seed ${seed}: all get their turn`).toBeLessThan(stopReservationMs);
  }
}

describe('stop reservations', () => {
  test.each([1, 2, 3])('of nodes that ask at once, one broker and one controller get a yes (seed %i)', async (seed) => {
    const cluster = await new Cluster(seed).start();
    const responses = await cluster.world.settle(Promise.all([1, 2, 3, 11, 12, 13].map((id) => cluster.send(id))));
    expect(responses.slice(0, 3).filter(({ allowed }) => allowed)).toHaveLength(1);
    expect(responses.slice(3).filter(({ allowed }) => allowed)).toHaveLength(1);
  });

  test('a question without a reservation holds up nobody, and a repeated one gets the same response', async () => {
    const cluster = await new Cluster(4).start();
    expect(await cluster.ask(1, true)).toMatchObject({ allowed: true, reservedMs: 0 });
    const yes = { allowed: true, reasons: [], warnings: [], reservedMs: stopReservationMs };
    expect(await cluster.ask(2)).toEqual(yes);
    expect(await cluster.ask(2)).toEqual(yes);
    await expect(cluster.ask(7)).rejects.toMatchObject({ code: 'BROKER_ID_NOT_REGISTERED' });
  });

  test('the next active controller continues a reservation, and ends it in time', async () => {
    const cluster = await new Cluster(5, 10_000).start();
    await cluster.ask(1);
    cluster.active.kill();
    const next = await cluster.world.activeNode();
    for (const broker of cluster.brokers) broker.connect(next);
    expect(await reasonsOf(cluster.ask(2))).toContain('broker 1 has reserved a stop');
    await cluster.world.until('the time is over', () => next.image.stopReservations.size === 0, 10_100);
    expect((await cluster.ask(2)).allowed).toBe(true);
  });

  test.each(['killed', 'cut off'])(
    'two who ask around an election never both get a yes (controller %s)',
    async (fault) => {
      const winners = new Set<string>();
      for (const faultAfterMs of [0, 1, 2, 3, 4, 6, 8, 12, 20, 200]) {
        const cluster = await new Cluster(20 + faultAfterMs).start();
        const { world, active: old, followers } = cluster;
        const isAllowed = (node: ControllerNode, nodeId: number): Promise<boolean> =>
          cluster
            .broker(3)
            .channel(node)
            .call(ControllerService.mayStop, { nodeId, validateOnly: false }, LIMITS)
            .then(
              ({ allowed }) => allowed,
              (error: unknown) => {
                if (error instanceof RequestError || error instanceof RpcError) return false;
                throw error;
              },
            );
        const first = [isAllowed(old, 1)];
        await world.run(faultAfterMs);
        if (fault === 'killed') old.kill();
        else
          for (const { nodeId } of followers)
            world.network.partition(`controller-${old.nodeId}`, `controller-${nodeId}`);
        // The repetition finds its reservation in memory, and has nothing to write.
        first.push(isAllowed(old, 1));
        await world.until('another controller is active', () => followers.some((node) => node === world.active));
        for (const broker of cluster.brokers) broker.connect(cluster.active);
        const [second, ...firsts] = await world.settle(Promise.all([isAllowed(cluster.active, 2), ...first]));
        winners.add(`${firsts.includes(true) ? 'first' : ''}${second ? 'second' : ''}`);
      }
      expect([...winners].filter(Boolean).sort()).toEqual(['first', 'second']);
    },
  );

  test('a broker that is back holds up the others only until it is in sync', async () => {
    const cluster = await new Cluster(6).start();
    await cluster.ask(1);
    cluster.broker(1).kill();
    await cluster.broker(1).join(cluster.active);
    expect(await reasonsOf(cluster.ask(2))).toContain('broker 1 is not in sync');
    expect(cluster.active.image.stopReservations.size).toBe(0);
  });

  test('controllers ask about themselves, and restart one after the other', async () => {
    const cluster = await new Cluster(7).start();
    const { world } = cluster;
    const nodes = [...world.nodes.values()];
    for (const node of nodes) {
      const controller = present(node.controller, 'a running controller');
      const other = present(
        nodes.find((each) => each !== node),
        'another controller',
      );
      expect((await world.settle(controller.mayStop({ validateOnly: false }))).allowed).toBe(true);
      expect(await reasonsOf(cluster.ask(other.nodeId))).toContain(`controller ${node.nodeId} has reserved a stop`);
      node.kill();
      await world.activeNode();
      expect((await cluster.ask(other.nodeId)).allowed).toBe(false);
      await world.settle(node.start());
      expect(node.controller?.inSync().ok).toBe(false);
      await world.until('it has caught up', () => node.controller?.inSync().ok === true);
      await world.run(200);
    }
  });

  test('a voter that has just died does not count, and its own reservation ends with its start', async () => {
    const cluster = await new Cluster(8).start();
    const dead = present(cluster.followers[0], 'a follower');
    dead.kill();
    expect(await reasonsOf(cluster.ask(cluster.active.nodeId))).toContain(`controller ${dead.nodeId} is not in sync`);
    expect((await cluster.ask(dead.nodeId)).allowed).toBe(true);
    await cluster.world.run(10);
    await cluster.world.settle(dead.start());
    await cluster.world.run(1000);
    expect((await cluster.ask(cluster.active.nodeId)).allowed).toBe(true);
  });

  test('a frozen voter must not stop beside another, and the log has the reason once', async () => {
    const cluster = await new Cluster(10).start();
    const frozen = present(cluster.followers[0], 'a follower');
    await cluster.ask(cluster.active.nodeId);
    frozen.process.pause();
    for (const _ of [1, 2]) expect(await reasonsOf(cluster.ask(frozen.nodeId))).toContain('has reserved a stop');
    const refusals = cluster.world.ring.lines().filter((line) => line.includes('stop refused'));
    expect(refusals).toEqual([expect.stringContaining('would lose its majority')]);
  });

  test('slow controllers that all wait to stop keep their majority', async () => {
    for (let seed = 100; seed < 112; seed++)
      await restartAll(seed, seed % 3 === 0 ? [11, 12, 13, 14, 15] : [11, 12, 13]);
  });

  test('an emptied controller holds up the other voters, and may stop itself', async () => {
    const cluster = await new Cluster(11).start();
    const old = present(cluster.followers[0], 'a follower');
    old.kill();
    const emptied = cluster.world.addNode(old.nodeId);
    await cluster.world.settle(emptied.start());
    await cluster.world.until('it follows', () => emptied.image.offset === cluster.active.image.offset);
    expect(emptied.controller?.inSync().ok).toBe(false);
    expect(await reasonsOf(cluster.ask(cluster.active.nodeId))).toContain(
      `controller ${emptied.nodeId} is not in sync`,
    );
    expect((await cluster.ask(emptied.nodeId)).allowed).toBe(true);
  });

  test('a controller that is no voter is not in sync, and may stop', async () => {
    const cluster = await new Cluster(9).start();
    const observer = cluster.world.addNode(14);
    await cluster.world.settle(observer.start());
    await cluster.world.until('it follows', () => observer.image.offset === cluster.active.image.offset);
    expect(observer.controller?.inSync()).toMatchObject({ ok: false, detail: expect.stringContaining('is no voter') });
    expect((await cluster.ask(14)).allowed).toBe(true);
  });
});

test('may-stop: a yes for a shard reserves its unit, also a shard that restarts before the unit stops', async () => {
  const cluster = await new Cluster(1).start();
  const empty = new TestBroker(cluster.world, 4);
  empty.unit = 1;
  await empty.join(cluster.active);
  expect((await cluster.ask(4)).allowed).toBe(true);
  expect(await reasonsOf(cluster.ask(2))).toContain('broker 1 has reserved a stop');

  await cluster.world.settle(cluster.broker(1).register(cluster.active));
  expect(await reasonsOf(cluster.ask(2))).toContain('broker 1 has reserved a stop');
  await cluster.world.settle(empty.register(cluster.active));
  expect(await reasonsOf(cluster.ask(2))).toContain('broker 1 is not in sync');
});
