import { partitionOf } from '@moldau/metadata';
import { ApiService, Demotion, DescribeProblemsRequest } from '@moldau/proto';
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
  expect(lastOffset).toBeGreaterThanOrEqual(50);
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

test('handover: a stop passes over a successor that is silent, and loses nothing', async () => {
  const [world, topicId] = await open('silent successor');
  const cutAndStop = (): Promise<void> => {
    world.network.partition('broker-1', 'broker-2');
    return world.broker(1).close();
  };
  world.network.setQuality('broker-1', 'broker-2', { startMs: 30, endMs: 31 });
  const lastOffset = await sendDuring(world, topicId, cutAndStop);
  await successionMs(world, topicId);
  expect(leaderOf(world, topicId)).toBe(3);
  expect(world.replica(3, topicId)?.endOffset).toBeGreaterThan(lastOffset);
  expect(world.broker(1).hasLostRecords).toBe(false);
});

test.for([0, 2, 10, 40])('handover: a successor that stops %i ms after the leader loses nothing', async (ms) => {
  const [world, topicId] = await open(`two stops ${ms}`);
  for (const host of ['broker-2', 'broker-3']) world.network.setQuality('broker-1', host, { startMs: 30, endMs: 31 });
  const second = Promise.withResolvers<void>();
  const lastOffset = await sendDuring(world, topicId, () => {
    world.client.timers.after(ms, () => second.resolve(world.broker(2).close()));
    return Promise.all([world.broker(1).close(), second.promise]);
  });
  await world.until(() => world.replica(3, topicId)?.serves === true);
  expect(world.replica(3, topicId)?.endOffset).toBeGreaterThan(lastOffset);
});

test('handover: a stop says so if no successor gets the records in time', async () => {
  const [world, topicId] = await open('cut off');
  world.controller.turnOffDemotions();
  for (const host of ['broker-2', 'broker-3']) world.network.partition('broker-1', host);
  await sendDuring(world, topicId, () => world.broker(1).close());
  expect(world.broker(1).hasLostRecords).toBe(true);
});

/** Brokers 1 and 2 stop, and broker 3 acknowledges a second record alone. */
async function lastAlone(seed: string): Promise<[BrokerWorld, string]> {
  const [world, topicId] = await open(seed);
  // The directories of broker 3 have been closed cleanly before.
  await stop(world, 3);
  await world.startBroker(3);
  await world.until(() => world.replica(1, topicId)?.isr.length === 3);
  for (const id of [1, 2]) await stop(world, id);
  await world.until(() => world.replica(3, topicId)?.serves === true);
  expect(await world.producer(3).produce(topicId, ['alone'], { acks: 1 })).toMatchObject({ errorCode: 0 });
  return [world, topicId];
}

async function stop(world: BrokerWorld, id: number): Promise<void> {
  await world.settle(world.broker(id).close());
  expect(world.broker(id).hasLostRecords).toBe(false);
  world.kill(id);
}

test.for([0, 20_000])('handover: a partition waits for its last leader, which starts %i ms late', async (ms) => {
  const [world, topicId] = await lastAlone(`late by ${ms}`);
  await stop(world, 3);
  for (const id of [1, 2]) await world.startBroker(id);
  await world.run(ms);
  world.network.setQuality('controller', 'broker-3', { startMs: 100, endMs: 101 });
  await world.startBroker(3);
  await world.until(() => world.replica(2, topicId)?.highWatermark === 2);
});

test('handover: the problem of a partition names the last leader for which it waits', async () => {
  const [world] = await lastAlone('named');
  await stop(world, 3);
  await world.startBroker(2);
  await world.run(2_000);
  const channel = world.client.rpc.connect('broker-2:19100', { purpose: 'client', clientId: 'test' });
  const asked = channel.call(ApiService.describeProblems, DescribeProblemsRequest.create({}), { timeoutMs: 20_000 });
  expect((await world.settle(asked)).problems.filter(({ kind }) => kind === 'offline')).toMatchObject([
    {
      summary: expect.stringContaining('broker 3 led last'),
      nextStep: expect.stringMatching(/^start broker 3\. After 30 s/),
    },
  ]);
});

test.for([
  { what: 'stopped', msMin: 29_000, msMax: 31_000, end: stop },
  { what: 'crashed', msMin: 0, msMax: 500, end: (world: BrokerWorld) => world.kill(3) },
])('handover: a last leader that has $what for good is awaited for at most $msMax ms', async (each) => {
  const [world, topicId] = await lastAlone(each.what);
  await each.end(world, 3);
  await world.until(() => leaderOf(world, topicId) === -1);
  await world.startBroker(2);
  const startMs = world.scheduler.nowMs;
  await world.until(() => world.replica(2, topicId)?.serves === true, each.msMax);
  expect(world.scheduler.nowMs - startMs).toBeGreaterThanOrEqual(each.msMin);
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
