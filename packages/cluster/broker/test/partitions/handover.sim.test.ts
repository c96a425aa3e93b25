import { partitionOf } from '@moldau/metadata';
import { Demotion } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld, batchOf } from '../support/broker-world.ts';

/** Broker 1 leads. Its link to the controller is slow, so it goes on acknowledging after the election. */
async function open(seed: string): Promise<[BrokerWorld, string]> {
  const world = new BrokerWorld(seed);
  await world.open(4);
  const topicId = world.controller.createTopic('t', [[1, 2, 3]]);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  await world.producer(1).produce(topicId, ['first']);
  world.network.setQuality('controller', 'broker-1', { startMs: 20, endMs: 21 });
  return [world, topicId];
}

function leaderOf(world: BrokerWorld, topicId: string): number {
  return partitionOf(world.controller.image, topicId, 0)?.leader ?? -1;
}

/** Returns the time until another broker than 1 serves. */
async function successionMs(world: BrokerWorld, topicId: string): Promise<number> {
  const startMs = world.scheduler.nowMs;
  await world.until(() => [2, 3, 4].some((id) => world.replica(id, topicId)?.serves === true));
  return world.scheduler.nowMs - startMs;
}

const CHANGES: Record<string, (world: BrokerWorld, topicId: string) => unknown> = {
  'a stop': (world) => world.broker(1).close(),
  'an election': (world, topicId) => world.controller.moveLeader(topicId, 0, 2),
  'a reassignment to a new replica': (world) => world.controller.reassign('t', 0, [4, 2, 3]),
  'a reassignment that only removes the leader': (world) => world.controller.reassign('t', 0, [2, 3]),
  'a demotion': (world, topicId) => demote(world, topicId),
};

function demote(world: BrokerWorld, topicId: string): void {
  const { brokerEpoch = 0 } = world.controller.image.brokers.get(1) ?? {};
  const demotion = Demotion.create({ part: 'disk', evidence: 'the test demotes it' });
  const value = { brokerId: 1, brokerEpoch, fenced: false, shuttingDown: false, demotion };
  world.controller.commit([{ record: { kind: 'brokerState', value } }]);
  world.controller.moveLeader(topicId, 0, 2);
}

/** Sends a record with acks=1 every millisecond, and makes the change meanwhile. Returns the last acknowledged offset. */
async function sendDuring(world: BrokerWorld, topicId: string, change: () => unknown, value = 'a'): Promise<number> {
  const producer = world.producer(1);
  let changing: unknown;
  const isRejected = (): boolean => [...producer.results.values()].some(({ errorCode }) => errorCode !== 0);
  for (let sent = 0; !isRejected(); sent++) {
    expect(sent).toBeLessThan(1000);
    if (sent === 50) changing = change();
    producer.send(topicId, batchOf([value]), { acks: 1 });
    await world.run(1);
  }
  await world.settle(Promise.resolve(changing));
  const results = [...producer.results.values()];
  return Math.max(...results.filter(({ errorCode }) => errorCode === 0).map(({ baseOffset }) => baseOffset));
}

test.for(Object.entries(CHANGES))('handover: %s loses no record of acks=1', async ([name, change]) => {
  const [world, topicId] = await open(name);
  const lastOffset = await sendDuring(world, topicId, () => change(world, topicId));
  expect(lastOffset).toBeGreaterThan(50);
  expect(await successionMs(world, topicId)).toBeLessThan(10);
  expect(world.replica(leaderOf(world, topicId), topicId)?.endOffset).toBeGreaterThan(lastOffset);
});

test.for(['a stop', 'an election'])('handover: at %s, a successor that lags gets the rest first', async (name) => {
  const [world, topicId] = await open(`lag at ${name}`);
  world.controller.turnOffDemotions();
  world.network.setQuality('broker-1', 'broker-2', { startMs: 100, endMs: 101 });
  const lastOffset = await sendDuring(world, topicId, () => CHANGES[name]?.(world, topicId), 'x'.repeat(100_000));
  await successionMs(world, topicId);
  expect(leaderOf(world, topicId)).toBe(2);
  expect(world.replica(2, topicId)?.endOffset).toBeGreaterThan(lastOffset);
});

test.for([
  { what: 'fenced', msMax: 10, change: (world: BrokerWorld) => world.controller.fence(1) },
  { what: 'demoted', msMax: 60, change: demote },
  { what: 'not yet known to be sick', msMax: 550, change: CHANGES['an election'] },
])('handover: a silent leader that is $what delays its successor by at most $msMax ms', async (each) => {
  const [world, topicId] = await open(each.what);
  for (const host of ['controller', 'broker-2', 'broker-3']) world.network.partition('broker-1', host);
  each.change?.(world, topicId);
  expect(await successionMs(world, topicId)).toBeLessThanOrEqual(each.msMax);
});

test('handover: a leader that dies meanwhile delays its successor no further', async () => {
  const [world, topicId] = await open('dies');
  world.network.partition('broker-1', 'controller');
  world.controller.moveLeader(topicId, 0, 2);
  await world.run(50);
  world.kill(1);
  expect(await successionMs(world, topicId)).toBeLessThan(10);
});
