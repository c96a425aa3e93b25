import { present } from '@moldau/base';
import { partitionOf } from '@moldau/metadata';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

const RETENTION_MS = 100_000;
const SEGMENT_MS = 20_000;
const STEP_MS = 10_000;
const CONFIGS = { 'retention.ms': String(RETENTION_MS), 'segment.ms': String(SEGMENT_MS) };

type Change = (world: BrokerWorld, topicId: string, leader: number) => Promise<number>;

const restart: Change = async (world, topicId, leader) => {
  world.kill(leader);
  await world.startBroker(leader);
  await world.until(() => world.replica(leader, topicId)?.serves === true);
  return leader;
};

const move: Change = async (world, topicId, leader) => {
  const next = (leader % 2) + 1;
  expect(world.controller.reassign('t', 0, [next])).toBe(0);
  await world.until(
    () =>
      partitionOf(world.controller.image, topicId, 0)?.replicas.length === 1 &&
      world.replica(next, topicId)?.serves === true,
  );
  return next;
};

test.for<[string, Change, number]>([
  ['in one place', async (_world, _topicId, leader) => leader, 0],
  // The time since the last checkpoint does not count after a kill.
  ['although its broker is killed again and again', restart, RETENTION_MS],
  ['although its only replica is moved again and again', move, SEGMENT_MS],
])('record age: a record from 1970 is kept for retention.ms after its append, %s', async ([name, change, lateMs]) => {
  const world = new BrokerWorld(name, { retentionCheckMs: 500 });
  await world.open(2);
  const topicId = world.controller.createTopic('t', [[1]], CONFIGS);
  await world.until(() => world.replica(1, topicId)?.serves === true);
  const nowMs = (): number => world.client.clock.nowMs();
  const appendTimes: number[] = [];
  let [leader, start] = [1, 0];
  for (let step = 1; step <= 30; step++) {
    appendTimes.push(nowMs());
    expect((await world.producer(leader).produce(topicId, ['x'])).errorCode).toBe(0);
    await world.run(STEP_MS);
    start = present(world.replica(leader, topicId), 'the leader').startOffset;
    expect(nowMs() - (appendTimes[start - 1] ?? -Infinity)).toBeGreaterThan(RETENTION_MS);
    expect(nowMs() - (appendTimes[start] ?? 0)).toBeLessThan(RETENTION_MS + SEGMENT_MS + STEP_MS + lateMs);
    if (step % 4 === 0) leader = await change(world, topicId, leader);
  }
  expect(start).toBeGreaterThan(0);
});
