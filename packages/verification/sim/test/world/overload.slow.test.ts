import { present } from '@moldau/base';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { starve } from '../../src/faults/process-faults.ts';
import { GroupWorld } from '../../src/group-world.ts';
import { livenessProblems } from '../../src/world/liveness.ts';
import type { Machine } from '../../src/world/machine.ts';

class OverloadWorld extends GroupWorld {
  static async open(): Promise<OverloadWorld> {
    const world = new OverloadWorld(1, 'classic', { keepsTimeline: true, wrongClockMs: 0, reassignEveryMs: 0 });
    await world.open(3);
    await world.until(() => livenessProblems(world.world).length === 0, 'a whole cluster');
    return world;
  }

  get controller() {
    return present(
      [...this.world.controllers.values()].find(({ node }) => node?.inspect().active)?.node,
      'an active controller',
    );
  }

  broker(id: number) {
    return present(this.world.brokers.get(id), 'a broker');
  }

  /** Lets the stalls grow, as a backlog does. Returns the function that ends them. */
  async overload(machines: readonly Machine<unknown>[], stallMsMax: number): Promise<() => void> {
    const mild = starve(this.world, new SimRandom(1), machines, 600);
    await this.run(8_000);
    mild();
    return starve(this.world, new SimRandom(2), machines, stallMsMax);
  }

  async msUntil(brokerId: number, state: { readonly fenced: boolean }): Promise<number> {
    const startMs = this.world.scheduler.nowMs;
    await this.until(
      () => this.controller.inspect().image.brokers.get(brokerId)?.fenced === state.fenced,
      'the state of a broker',
    );
    return this.world.scheduler.nowMs - startMs;
  }

  /** Freezes a broker until it is fenced. Returns how long that took. */
  async freeze(brokerId: number): Promise<number> {
    this.broker(brokerId).process.pause();
    const tookMs = await this.msUntil(brokerId, { fenced: true });
    await this.run(2_000);
    this.broker(brokerId).process.resume();
    return tookMs;
  }

  async problems(): Promise<string[]> {
    return (await this.asAdmin((client) => client.admin().describeProblems())).map(({ summary }) => summary);
  }

  async causes(kind: 'broker-fenced' | 'broker-demoted' | 'controller-elected'): Promise<string[]> {
    const { events } = await this.asAdmin((client) => client.admin().describeEvents({ kinds: [kind] }));
    return events.map(({ cause }) => cause);
  }
}

test.each([
  ['all nodes', 3_000],
  ['all brokers', 6_000],
])(
  'overload: of %s causes no fencing and no election, and failover is as fast as ever 10 s later',
  async (who, stallMsMax) => {
    const world = await OverloadWorld.open();
    const elections = await world.causes('controller-elected');
    const lift = await world.overload(
      who === 'all nodes' ? [...world.world.machines()] : [...world.world.brokers.values()],
      stallMsMax,
    );
    await world.run(60_000);
    lift();
    await world.run(10_000);
    expect(await world.causes('broker-fenced')).toEqual([]);
    expect(await world.causes('broker-demoted')).toEqual([]);
    expect(await world.causes('controller-elected')).toEqual(elections);
    expect(await world.problems()).toEqual([]);
    expect(await world.freeze(2)).toBeLessThan(4_500);
  },
);

test('overload: problems and metrics name it, and a killed broker is still fenced before its session ends', async () => {
  const world = await OverloadWorld.open();
  await world.overload([...world.world.brokers.values()], 600);
  expect((await world.problems()).toSorted()).toEqual([1, 2, 3].map((id) => `broker ${id} is overloaded`));
  const values = [world.broker(1).node, world.controller].map(
    (node) => [...(node?.metrics.samples() ?? [])].find(({ name }) => name === 'moldau_node_overloaded')?.value,
  );
  expect(values).toEqual([1, 0]);
  world.broker(2).kill();
  expect(await world.msUntil(2, { fenced: true })).toBeLessThan(500);
});

test('overload: one slow broker gets no longer session, and stays fenced until it is well', async () => {
  const world = await OverloadWorld.open();
  const lift = await world.overload([world.broker(2)], 8_000);
  await world.run(100_000);
  lift();
  expect(await world.causes('broker-fenced')).toEqual([
    expect.stringContaining('again: check its processor'),
    'no heartbeat for 4 s',
  ]);
  expect(await world.msUntil(2, { fenced: false })).toBeLessThan(10_000);
});

test('fencing: a broker returns later each time, unless a partition needs it, and logs why it was fenced', async () => {
  const world = await OverloadWorld.open();
  for (const seconds of [0, 2, 4, 6, 6]) {
    await world.freeze(2);
    expect(Math.floor((await world.msUntil(2, { fenced: false })) / 1000)).toBe(seconds);
  }
  const logged = world.world.ring.events().findLast(({ event }) => event === 'fenced by the controller');
  expect(logged?.fields).toMatchObject({ brokerId: 2, cause: expect.stringContaining('overloaded or frozen') });
  const assignments = [{ partition: 0, brokerIds: [2] }];
  await world.asAdmin((client) => client.admin().createTopics([{ name: 'alone', assignments }]));
  await world.freeze(2);
  expect(await world.msUntil(2, { fenced: false })).toBeLessThan(1_000);
});

test('overload: a controller that outlasts its majority renews no lease', async () => {
  const world = await OverloadWorld.open();
  const { controller } = world;
  const controllers = [...world.world.controllers.values()];
  await world.overload(controllers, 1_500);
  await world.run(20_000);
  for (const machine of controllers) if (machine.node !== controller) machine.kill();
  await world.until(() => world.broker(1).node?.inspect().leaseOver === true, 'the end of the lease');
  expect(controller.inspect()).toMatchObject({ active: true, machine: { isOverdue: true } });
  await world.until(() => !controller.inspect().active, 'its resignation');
});

test('overload: problems name a standby controller', async () => {
  const world = await OverloadWorld.open();
  const [id, standby] = present(
    [...world.world.controllers].find(([, { node }]) => !node?.inspect().active),
    'a standby',
  );
  await world.overload([standby], 800);
  await world.until(
    () =>
      [...(standby.node?.metrics.samples() ?? [])].some(
        ({ name, value }) => name === 'moldau_node_overloaded' && value === 1,
      ),
    'the overload',
  );
  expect(await world.problems()).toEqual([`controller ${id} is overloaded`]);
});
