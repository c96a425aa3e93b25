import { errorNumber, NO_LEADER } from '@moldau/base';
import { deleteRecords, fetch, findCoordinator, joinGroup, metadata } from '@moldau/kafka-protocol';
import { ApiService, DescribeProblemsRequest } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { batchOf } from '../support/broker-world.ts';
import { GroupWorld } from '../support/group-world.ts';

const NOT_LEADER = errorNumber('NOT_LEADER_OR_FOLLOWER');
/** The session of 4 s, after which the controller elects, and some ticks. */
const NOTICED_MS = 5000;
const LONG_MS = 50_000;

/** Broker 1 leads `t`, which all brokers have, and `single`. It follows broker 3 in `far`. */
async function opened(brokers = 3): Promise<GroupWorld> {
  const world = new GroupWorld('cut off');
  world.controller.times = { sessionTimeoutMs: 4000 };
  await world.openWith(brokers);
  world.controller.createTopic('single', [[1]]);
  world.controller.createTopic('far', [[3, 1, 2]]);
  await world.producer(1).produce(world.topicId, ['a']);
  await world.run(3000);
  return world;
}

function cutOff({ network, controller }: GroupWorld, ids: readonly number[]): void {
  const others = [...controller.image.brokers.keys()].filter((id) => !ids.includes(id)).map((id) => `broker-${id}`);
  for (const id of ids) for (const host of ['controller', ...others]) network.partition(`broker-${id}`, host);
}

/** Sends a fetch at the end of a topic. Returns a function that gives its error code, once it is answered. */
function fetching(world: GroupWorld, brokerId: number, topic: string, maxWaitMs = LONG_MS): () => number | undefined {
  const client = world.kafka(brokerId);
  const topics = [
    { topic, partitions: [{ partition: 0, fetchOffset: topic === 't' ? 1 : 0, partitionMaxBytes: 100_000 }] },
  ];
  const sent = client.send(fetch, 12, { maxWaitMs, minBytes: 1, topics });
  return () => client.take(fetch, 12, sent)?.responses[0]?.partitions[0]?.errorCode;
}

async function described(world: GroupWorld, brokerId: number, name: string): Promise<unknown> {
  const { brokers, topics } = await world.kafka(brokerId).ask(metadata, 12, { topics: [{ name }] });
  return { brokers: brokers.map(({ nodeId }) => nodeId), leader: topics[0]?.partitions[0]?.leaderId };
}

describe('cut off', () => {
  test('waiting writes, deletions and reads are sent away, and a single replica goes on', async () => {
    const world = await opened();
    cutOff(world, [1]);
    const producer = world.producer(1);
    const write = producer.send(world.topicId, batchOf(['b']));
    const admin = world.kafka(1);
    const topics = [{ name: 't', partitions: [{ partitionIndex: 0, offset: 1 }] }];
    const reads = [fetching(world, 1, 't'), fetching(world, 1, 'far')];
    await world.run(100);
    const deletion = admin.send(deleteRecords, 2, { topics, timeoutMs: LONG_MS });
    await world.run(NOTICED_MS);
    expect([
      producer.results.get(write)?.errorCode,
      admin.take(deleteRecords, 2, deletion)?.topics[0]?.partitions[0]?.errorCode,
      ...reads.map((code) => code()),
    ]).toEqual([NOT_LEADER, NOT_LEADER, NOT_LEADER, NOT_LEADER]);
    const single = fetching(world, 1, 'single', 0);
    await world.run(100);
    expect(single()).toBe(0);
    expect(await described(world, 1, 'single')).toEqual({ brokers: [1, 2, 3], leader: 1 });
  });

  test('the brokers of one side name only the other side, until the cut ends', async () => {
    const world = await opened(4);
    cutOff(world, [1, 2]);
    const atFollower = fetching(world, 2, 't');
    await world.run(NOTICED_MS);
    for (const id of [1, 2]) expect(await described(world, id, 't')).toEqual({ brokers: [3, 4], leader: NO_LEADER });
    expect(await described(world, 1, 'far')).toEqual({ brokers: [3, 4], leader: 3 });
    expect(atFollower()).toBe(NOT_LEADER);
    world.network.healAll();
    await world.run(10_000);
    expect(await described(world, 1, 'far')).toEqual({ brokers: [1, 2, 3, 4], leader: 3 });
  });

  test('a coordinator ends a waiting join, and does not name itself', async () => {
    const world = await opened();
    const id = await world.coordinatorId('g');
    const protocols = [{ name: 'range', metadata: new Uint8Array() }];
    const times = { sessionTimeoutMs: LONG_MS, rebalanceTimeoutMs: LONG_MS };
    const join = { groupId: 'g', memberId: '', protocolType: 'test', protocols, ...times };
    await world.kafka(id).ask(joinGroup, 3, join);
    const second = world.kafka(id);
    const sent = second.send(joinGroup, 3, join);
    cutOff(world, [id]);
    await world.run(NOTICED_MS);
    expect(second.take(joinGroup, 3, sent)?.errorCode).toBe(errorNumber('NOT_COORDINATOR'));
    await expect(second.ask(findCoordinator, 3, { key: 'g' })).rejects.toThrow('closed');
  });

  test('brokers that lack only the controllers go on, also through stalls of their machine', async () => {
    const world = await opened();
    cutOff(world, [1, 2, 3]);
    await world.run(10_000);
    for (let round = 0; round < 10; round++) {
      for (const id of [1, 2, 3]) world.node(id).process.stall(3000);
      await world.run(3300);
    }
    expect((await world.producer(1).produce(world.topicId, ['b'])).errorCode).toBe(0);
    expect(world.ring.lines().filter((line) => line.includes('and some other brokers'))).toEqual([]);
  });

  test('most brokers serve reads beside a silent one, if none of them has a controller', async () => {
    const world = await opened();
    cutOff(world, [1, 2]);
    const reads = [fetching(world, 1, 't', 15_000), fetching(world, 2, 'far', 15_000)];
    await world.run(16_000);
    expect(reads.map((code) => code())).toEqual([0, 0]);
  });

  test('a leader that reaches most brokers gives way if one of them has a controller, and says why', async () => {
    const world = await opened();
    const topicId = world.controller.createTopic('pair', [[1, 3]]);
    await world.run(1000);
    for (const host of ['controller', 'broker-3']) world.network.partition('broker-1', host);
    await world.run(NOTICED_MS);
    expect((await world.listOffset(1, topicId, -1)).errorCode).toBe(NOT_LEADER);
    const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
    const asked = channel.call(ApiService.describeProblems, DescribeProblemsRequest.create({}), { timeoutMs: 5000 });
    const problem = (await world.settle(asked)).problems.find(({ kind }) => kind === 'broker-out-of-touch');
    expect(problem?.topics.map(({ topic }) => topic)).toEqual(['pair', 't']);
  });

  test('without controllers, clients are not sent to a silent minority or to ended processes', async () => {
    const world = await opened();
    cutOff(world, [1, 2]);
    await world.run(NOTICED_MS);
    world.kill(2);
    await world.run(NOTICED_MS);
    expect(await described(world, 1, 't')).toEqual({ brokers: [1, 2, 3], leader: 1 });
  });
});
