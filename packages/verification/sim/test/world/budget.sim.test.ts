import { type NodeId, present } from '@moldau/base';
import { topicByName } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { newestImage } from '../../src/checkers/partition-state.ts';
import { FaultBudget } from '../../src/faults/budget.ts';
import { partitionKey } from '../../src/ghost/partition-key.ts';
import { History } from '../../src/history/history.ts';
import { drawOptions } from '../../src/options.ts';
import { AdministratorWorkload } from '../../src/workloads/administrator.ts';
import { clientMachine } from '../../src/workloads/client-machine.ts';
import { livenessProblems } from '../../src/world/liveness.ts';
import { brokerAddress } from '../../src/world/names.ts';
import { FLUSHED_TOPIC, RISKED_TOPIC, Topics } from '../../src/world/topics.ts';
import { World } from '../../src/world/world.ts';

const WAIT_MS = 20_000;

/** Boots a cluster with the lasting topics and a flushed `risked`, without load or faults. */
async function boot() {
  const world = new World({ ...drawOptions(1, []), partitionsPerTopic: 1, reassignEveryMs: 0, uncleanEveryMs: 300 });
  const context = { world, history: new History(), topics: new Topics(), loading: true };
  const budget = new FaultBudget(world);
  const administrator = new AdministratorWorkload(context);
  const until = async (holds: () => boolean): Promise<void> => expect(await world.runUntil(holds, WAIT_MS)).toBe(true);
  const broker = (brokerId: NodeId) => present(world.brokers.get(brokerId), 'a broker');
  for (const machine of [...world.machines(), administrator.machine]) machine.start();
  await until(() => administrator.ready && livenessProblems(world).length === 0);
  administrator.machine.kill();
  return { world, budget, until, broker };
}

test('fault budget: no second disk is harmed while an error of the first may still strike', async () => {
  const { world, budget, until, broker } = await boot();
  expect(budget.takeBroker(1, false)).toBe(true);
  const repair = broker(1).disk.inject({ pathPart: 'a file that is made later', code: 'EIO' });
  broker(1).stop(() => broker(1).start());
  await until(() => broker(1).lifeNumber === 2 && livenessProblems(world).length === 0);
  expect(budget.takeBroker(2, false)).toBe(false);
  repair();
  expect(budget.takeBroker(2, false)).toBe(true);
});

test('fault budget: a partition is exempt if one commit leaves a harmed replica as its only eligible one', async () => {
  const { world, budget, until, broker } = await boot();
  const risked = () =>
    topicByName(present(newestImage(world.watch.observation), 'metadata'), RISKED_TOPIC)?.partitions[0];
  expect(budget.takeBroker(3, true)).toBe(true);
  // With stalled followers, the quorum commits the fencing of several brokers together.
  for (const { node, process } of world.controllers.values()) if (!node?.inspect().active) process.stall(600);
  for (const brokerId of [1, 2, 3]) {
    world.crashed(broker(brokerId).host);
    broker(brokerId).kill();
    await world.runFor(100);
  }
  await until(() => (risked()?.isr.length ?? 0) < 2);
  expect(risked()).toMatchObject({ isr: [], elr: [3] });
  broker(3).replaceDisk();
  for (const brokerId of [1, 2, 3]) broker(brokerId).start();
  await world.runUntil(() => livenessProblems(world).length === 0, WAIT_MS);
  expect(risked()).toMatchObject({ isr: [], elr: [] });
  expect(livenessProblems(world)).toEqual([]);
});

/**
 * Leaves broker 3 alone in the ISR of `flushed`, with broker 2 in the ELR. One commit then sets min.insync.replicas,
 * fences broker 3, and registers it with an empty disk. Returns the outcome after all brokers have had time to recover.
 */
async function loseLastInSync(harmedId: NodeId, minIsr: number) {
  const { world, budget, until, broker } = await boot();
  const image = () => present(newestImage(world.watch.observation), 'metadata');
  const state = () => present(topicByName(image(), FLUSHED_TOPIC)?.partitions[0], 'a partition');
  expect(budget.takeBroker(harmedId, true)).toBe(true);
  for (const brokerId of [1, 2]) {
    broker(brokerId).stop(() => undefined);
    await until(() => !broker(brokerId).running && !state().isr.includes(brokerId));
  }
  const before = state();
  expect(before).toMatchObject({ isr: [3], elr: [2] });

  for (const { node, process } of world.controllers.values()) if (!node?.inspect().active) process.stall(600);
  const change = { type: 'topic', name: FLUSHED_TOPIC, setting: 'min.insync.replicas', value: `${minIsr}` } as const;
  const operator = clientMachine(
    world,
    'operator',
    (client) => {
      const altered = client.admin().alterConfigs([change]);
      altered.catch((error: unknown) => world.fail(error));
    },
    [brokerAddress(3)],
  );
  operator.start();
  await world.runFor(100);
  operator.kill();
  world.crashed(broker(3).host);
  broker(3).kill();
  await world.runFor(100);
  broker(3).replaceDisk();
  broker(3).start();
  await until(() => state() !== before);
  const committed = state();

  for (const brokerId of [1, 2]) broker(brokerId).start();
  await world.runUntil(() => livenessProblems(world).length === 0, WAIT_MS);
  return {
    committed,
    wasExempt: world.ghost.partition(partitionKey(before.topicId, 0))?.wasExempt,
    problems: livenessProblems(world).filter((problem) => problem.startsWith(FLUSHED_TOPIC)),
  };
}

test('fault budget: a partition is exempt if a harmed replica is its only eligible one just within a commit', async () => {
  expect(await loseLastInSync(3, 1)).toMatchObject({ committed: { isr: [], elr: [] }, wasExempt: true, problems: [] });
});

test('fault budget: a partition must recover if that commit leaves another replica eligible', async () => {
  expect(await loseLastInSync(3, 2)).toMatchObject({
    committed: { isr: [], elr: [2] },
    wasExempt: false,
    problems: [],
  });
});

test('fault budget: a partition is reported if that commit excludes a replica that no fault has harmed', async () => {
  expect(await loseLastInSync(1, 1)).toMatchObject({
    committed: { isr: [], elr: [] },
    wasExempt: false,
    problems: [expect.stringContaining('flushed/0 has no leader')],
  });
});
