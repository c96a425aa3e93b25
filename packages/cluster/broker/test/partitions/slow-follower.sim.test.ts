import { SimRandom } from '@moldau/sim-host';
import { expect, test, vi } from 'vitest';
import { Partition } from '../../src/partitions/partition.ts';
import { BrokerWorld } from '../support/broker-world.ts';

/** The longest time for which one follower may stop acknowledgements. */
const GAP_MS_MAX = 500;

/** Broker 1 leads one partition on three brokers. */
class Cluster {
  readonly world: BrokerWorld;
  topicId = '';

  private constructor(seed: string) {
    this.world = new BrokerWorld(seed);
  }

  static async open(seed: string, prepare?: (world: BrokerWorld) => void, configs = {}): Promise<Cluster> {
    const cluster = new Cluster(seed);
    const { world } = cluster;
    await world.open(0);
    world.controller.turnOffDemotions();
    prepare?.(world);
    for (const id of [1, 2, 3]) await world.startBroker(id, { rack: id === 3 ? 'far' : 'near' });
    await world.until(() => [1, 2, 3].every((id) => !world.broker(id).inspect().fenced));
    cluster.topicId = world.controller.createTopic('t', [[1, 2, 3]], configs);
    await world.run(3000);
    return cluster;
  }

  get isr(): readonly number[] | undefined {
    return this.world.replica(1, this.topicId)?.isr;
  }

  /** Number of changes of the ISR. */
  get changes(): number | undefined {
    return this.world.replica(1, this.topicId)?.partitionEpoch;
  }

  /** Produces one record after the other, at least one. Returns the longest wait for an acknowledgement. */
  async produce(forMs = 0): Promise<number> {
    const { world } = this;
    const producer = world.producer(1);
    const endMs = world.scheduler.nowMs + forMs;
    let longestMs = 0;
    do {
      const sentMs = world.scheduler.nowMs;
      expect(await producer.produce(this.topicId, ['r'])).toMatchObject({ errorCode: 0 });
      longestMs = Math.max(longestMs, world.scheduler.nowMs - sentMs);
      await world.run(50);
    } while (world.scheduler.nowMs < endMs);
    producer.close();
    return longestMs;
  }
}

test.each<[string, (world: BrokerWorld) => void]>([
  ['frozen process', (world) => world.node(3).process.pause()],
  ['hanging disk', (world) => world.node(3).disk.slowDown('/data/log', 100_000)],
  ['cut link', (world) => world.network.partition('broker-1', 'broker-3')],
])('slow follower: a %s stops acknowledgements for half a second at most', async (name, fault) => {
  for (const producesBefore of [true, false]) {
    const cluster = await Cluster.open(name);
    if (producesBefore) await cluster.produce(500);
    fault(cluster.world);
    if (!producesBefore) await cluster.world.run(1000);
    expect(await cluster.produce(1000)).toBeLessThan(GAP_MS_MAX);
    expect(cluster.isr).toEqual([1, 2]);
  }
});

test('slow follower: it returns later each time, and the metric, the log and the timeline say why it left', async () => {
  const cluster = await Cluster.open('again');
  const { world } = cluster;
  const delaysMs: number[] = [];
  for (let round = 0; round < 3; round++) {
    world.node(3).process.pause();
    expect(await cluster.produce(1500)).toBeLessThan(GAP_MS_MAX);
    world.node(3).process.resume();
    const resumedMs = world.scheduler.nowMs;
    while (cluster.isr?.length === 2) await cluster.produce();
    delaysMs.push(world.scheduler.nowMs - resumedMs);
  }
  expect(delaysMs.map((ms) => Math.floor(ms / 1000))).toEqual([1, 2, 4]);
  const causes = [1, 2, 4].map(
    (seconds) =>
      `acknowledgements waited 0.3 s for it alone (replica.slow.time.max.ms); it may return ${seconds} s after its next report`,
  );
  expect((await world.events(1, 'isr-shrunk')).map(({ cause }) => cause).toSorted()).toEqual(causes);
  const logged = world.ring.events().filter(({ event }) => event === 'follower is slow and leaves the ISR');
  expect(logged.map(({ fields }) => fields)).toMatchObject(causes.map((cause) => ({ followerId: 3, cause })));
  const samples = [...world.broker(1).metrics.samples()];
  expect(samples.find(({ name }) => name === 'moldau_broker_slow_follower_removals_total')?.value).toBe(3);
});

test('slow follower: it also returns to a partition that gets no further record', async () => {
  const cluster = await Cluster.open('idle');
  cluster.world.node(3).process.pause();
  await cluster.produce();
  cluster.world.node(3).process.resume();
  await cluster.world.until(() => cluster.isr?.length === 3, 2100);
});

test.each<[string, Record<string, string>, Record<string, string>]>([
  ['the minimum of replicas', { 'min.insync.replicas': '3' }, {}],
  ['the minimum of zones', { 'min.insync.zones': '2' }, {}],
  ['a lag time that an operator has set', {}, { 'replica.lag.time.max.ms': '30000' }],
  ['a limit of 0', {}, { 'replica.slow.time.max.ms': '0' }],
  ['a longer limit', {}, { 'replica.slow.time.max.ms': '3000', 'replica.lag.time.max.ms': '30000' }],
])('slow follower: %s keeps it in the ISR', async (name, ofTopic, ofCluster) => {
  const cluster = await Cluster.open(name, undefined, ofTopic);
  for (const [key, value] of Object.entries(ofCluster)) cluster.world.controller.setClusterConfig(key, value);
  await cluster.produce(200);
  cluster.world.node(3).process.stall(2000);
  expect(await cluster.produce()).toBeGreaterThan(1900);
  expect(cluster.changes).toBe(0);
});

test('slow follower: a distant zone stays in the ISR from its first record on', async () => {
  const cluster = await Cluster.open('distant', ({ network }) => {
    for (const near of ['broker-1', 'broker-2']) network.setQuality(near, 'broker-3', { startMs: 180, endMs: 260 });
  });
  await cluster.world.run(60_000);
  expect(await cluster.produce(10_000)).toBeGreaterThan(400);
  expect(cluster.changes).toBe(0);
});

test('slow follower: nobody leaves on an overloaded machine, or after a freeze of the leader', async () => {
  const cluster = await Cluster.open('overloaded');
  const { world } = cluster;
  const random = new SimRandom('overloaded');
  const stallAgain = (id: number, msMax: number): void => {
    const ms = random.between(0, 1) ** 2 * msMax;
    world.node(id).process.stall(ms);
    world.client.timers.after(ms + random.between(0, 200), () => stallAgain(id, Math.min(700, msMax + 50)));
  };
  await cluster.produce(200);
  world.network.setQuality('broker-1', 'broker-3', { startMs: 20, endMs: 20 });
  world.client.timers.after(10, () => world.node(1).process.stall(2000));
  await cluster.produce(3000);
  for (const id of [1, 2, 3]) stallAgain(id, 200);
  expect(await cluster.produce(30_000)).toBeGreaterThan(GAP_MS_MAX);
  expect(cluster.changes).toBe(0);
});

test('idle partitions: no periodic task visits them, also while a broker is dead', async () => {
  const cluster = await Cluster.open('at rest', undefined, { 'retention.ms': '-1' });
  await cluster.produce();
  cluster.world.kill(3);
  await cluster.world.until(() => cluster.world.broker(1).inspect().image.brokers.get(3)?.fenced === true);
  await cluster.world.run(200);
  using tick = vi.spyOn(Partition.prototype, 'tick');
  using runTurn = vi.spyOn(Partition.prototype, 'runTurn');
  await cluster.world.run(60_000);
  expect([tick.mock.calls.length, runTurn.mock.calls.length]).toEqual([0, 0]);
  await cluster.produce(200);
  expect(tick).toHaveBeenCalled();
});

test('idle partitions: a follower whose stream has broken leaves after the lag time', async () => {
  const cluster = await Cluster.open('broken', ({ controller }) =>
    controller.setClusterConfig('replica.lag.time.max.ms', '5000'),
  );
  const { world } = cluster;
  await world.run(60_000);
  world.network.reset('broker-1', 'broker-3');
  await world.run(1);
  world.network.partition('broker-1', 'broker-3');
  await world.run(4900);
  expect(cluster.isr).toEqual([1, 2, 3]);
  await world.until(() => cluster.isr?.length === 2, 1200);
});
