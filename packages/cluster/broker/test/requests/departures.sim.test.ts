import { metadata } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

/** Broker 1 leads `led`, broker 2 leads `other`, and `apart` has no replica on broker 1. */
async function cluster(seed: string): Promise<BrokerWorld> {
  const world = new BrokerWorld(seed, {}, {});
  await world.open(3);
  world.controller.createTopic('led', [[1, 2, 3]]);
  world.controller.createTopic('other', [[2, 3, 1]]);
  world.controller.createTopic('apart', [[2, 3]]);
  await world.run(1000);
  return world;
}

/** Asks broker 3 about a topic. */
async function ask(world: BrokerWorld, name: string): Promise<{ leader: number; brokers: number[]; ms: number }> {
  const askedMs = world.scheduler.nowMs;
  const { topics, brokers } = await world.kafka(3).ask(metadata, 12, { topics: [{ name }] });
  const leader = topics[0]?.partitions[0]?.leaderId ?? -1;
  return { leader, brokers: brokers.map(({ nodeId }) => nodeId).toSorted(), ms: world.scheduler.nowMs - askedMs };
}

test('Metadata: a client that asks after the kill of its leader gets the next one', async () => {
  const world = await cluster('killed');
  world.kill(1);
  await world.run(1);
  const { leader, ms } = await ask(world, 'led');
  expect(leader).toBe(2);
  expect(ms).toBeLessThan(100);
});

test('Metadata: without an election it waits half a second, and only for the leader in doubt', async () => {
  const world = await cluster('no election');
  world.network.partition('controller', 'broker-1');
  world.kill(1);
  await world.run(1);
  expect((await ask(world, 'other')).ms).toBeLessThan(10);
  const { leader, ms } = await ask(world, 'led');
  expect([leader, Math.round(ms / 100)]).toEqual([1, 5]);
  expect((await ask(world, 'led')).ms).toBeLessThan(10);
});

test('Metadata: it waits only until a leader whose stream broke has connected again', async () => {
  const world = await cluster('back');
  world.controller.createTopic('followed', [[3, 1]]);
  await world.run(1000);
  world.network.reset('broker-1', 'broker-3');
  await world.run(1);
  const { leader, ms } = await ask(world, 'led');
  expect(leader).toBe(1);
  expect(ms).toBeLessThan(100);
});

test('Metadata: a killed broker stays listed for three seconds with its partitions, and a stopped one does not', async () => {
  const world = await cluster('listed');
  world.kill(1);
  await world.run(2500);
  expect(await ask(world, 'led')).toMatchObject({ leader: 2, brokers: [1, 2, 3] });
  expect((await ask(world, 'apart')).brokers).toEqual([2, 3]);
  await world.run(1000);
  expect((await ask(world, 'led')).brokers).toEqual([2, 3]);
  await world.settle(world.broker(2).close());
  world.kill(2);
  await world.run(500);
  expect((await ask(world, 'led')).brokers).toEqual([3]);
});
