import { errorNumber, pureChecksum, utf8Encode } from '@moldau/base';
import { initProducerId, offsetForLeaderEpoch, produce } from '@moldau/kafka-protocol';
import {
  AlterConfigsRequest,
  ConfigChange,
  ControllerService,
  MirrorApiService,
  MirroredPartition,
} from '@moldau/proto';
import { BatchBuilder } from '@moldau/records';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

// What a Kafka client meets when it comes from the source of a mirror.

const OUT_OF_ORDER = { errorCode: errorNumber('OUT_OF_ORDER_SEQUENCE_NUMBER') };
const TRY_AGAIN = { errorCode: errorNumber('NOT_ENOUGH_REPLICAS') };

class FailoverWorld extends BrokerWorld {
  topicId = '';
  leader = 1;

  static async start(configs: Record<string, string> = {}): Promise<FailoverWorld> {
    const world = new FailoverWorld('after failover', {}, {});
    await world.open(3);
    world.topicId = world.controller.createTopic('t', [[1, 2, 3]], configs);
    await world.until(() => world.replica(1, world.topicId)?.serves === true);
    // Until its followers have connected, a leader may be deposed, and gives no final error.
    await world.run(500);
    return world;
  }

  /** Makes the topic a stopped copy, and lets the controller open it. */
  async failOver(): Promise<void> {
    this.controller.setConfig('t', 'mirror.state', 'stopped');
    this.controller.setConfig('t', 'mirror.source.topic.id', 'source');
    const changes = [ConfigChange.create({ resourceType: 'topic', resourceName: 't', name: 'mirror.state' })];
    const channel = this.client.rpc.connect(this.controller.address, { purpose: 'test', clientId: 'test' });
    await this.settle(
      channel.call(ControllerService.alterConfigs, AlterConfigsRequest.create({ changes }), { timeoutMs: 5000 }),
    );
    await this.run(500);
  }

  /** Like {@link failOver}, with the producer reset of a copy. A repeated failover appends two. */
  async promote(): Promise<void> {
    this.controller.setConfig('t', 'mirror.state', 'stopped');
    await this.run(500);
    const channel = this.client.rpc.connect('broker-1:19100', { purpose: 'test', clientId: 'test' });
    const at = MirroredPartition.create({ topicId: this.topicId });
    for (const _ of [1, 2]) await this.settle(channel.call(MirrorApiService.promoteMirrored, at, { timeoutMs: 5000 }));
    await this.failOver();
  }

  async moveLeader(leader: number): Promise<void> {
    this.leader = leader;
    this.controller.moveLeader(this.topicId, 0, leader);
    await this.run(500);
  }

  async newProducerId(): Promise<number> {
    const request = { transactionalId: null, transactionTimeoutMs: 0 };
    return (await this.kafka(1).ask(initProducerId, 1, request)).producerId;
  }

  async send(value: string, producerId: number, baseSequence: number, transactionalId: string | null = null) {
    const producer = { producerId, producerEpoch: 0, baseSequence };
    const builder = new BatchBuilder({ producer, transactional: transactionalId !== null });
    builder.append({ key: null, value: utf8Encode(value), headers: [] }, 1000);
    const records = builder.finish(pureChecksum);
    const topicData = [{ name: 't', partitionData: [{ index: 0, records }] }];
    const request = { transactionalId, acks: -1, timeoutMs: 5000, topicData };
    return (await this.kafka(this.leader).ask(produce, 9, request)).responses[0]?.partitionResponses[0];
  }
}

test('after a failover: a producer of the source continues its sequence, and a new one must start at 0', async () => {
  const world = await FailoverWorld.start();
  expect(await world.newProducerId()).toBe(0);
  expect(await world.send('a', 1, 40)).toMatchObject(OUT_OF_ORDER);
  await world.failOver();
  expect(await world.send('a', 1, 40)).toMatchObject(TRY_AGAIN);
  expect(await world.send('a', 1, 40)).toMatchObject({ errorCode: 0, baseOffset: 0 });
  expect(await world.send('c', 1, 42)).toMatchObject(OUT_OF_ORDER);

  const id = await world.newProducerId();
  expect(id).toBeGreaterThan(2 ** 47);
  expect(await world.send('y', id, 1)).toMatchObject(OUT_OF_ORDER);
  expect(await world.send('x', id, 0)).toMatchObject({ errorCode: 0, baseOffset: 1 });
});

test('after a failover: no batch overtakes the first one of its producer, at any leader and after any time', async () => {
  const world = await FailoverWorld.start();
  await world.failOver();
  world.leader = 2;
  for (const sequence of [40, 41])
    expect(await world.send('a', 1, sequence)).toMatchObject({ errorCode: errorNumber('NOT_LEADER_OR_FOLLOWER') });
  expect(await world.send('a', 1, 40)).toMatchObject({ errorCode: errorNumber('NOT_LEADER_OR_FOLLOWER') });
  await world.moveLeader(2);
  await world.run(11_000);
  // The first batch of producer 2 is on its way to the former leader.
  for (const id of [1, 2]) {
    expect(await world.send('b', id, 41)).toMatchObject(TRY_AGAIN);
    expect(await world.send('a', id, 40)).toMatchObject({ errorCode: 0, baseOffset: 2 * id - 2 });
    expect(await world.send('b', id, 41)).toMatchObject({ errorCode: 0, baseOffset: 2 * id - 1 });
  }
});

test.for([{}, { 'message.timestamp.type': 'LogAppendTime' }, { 'compression.type': 'gzip' }] as Record<
  string,
  string
>[])(
  'after a failover: a retry of a copied batch is a duplicate at each leader, and a namesake is not, from %o',
  async (configs) => {
    const world = await FailoverWorld.start(configs);
    for (const id of [1, 2]) await world.send('east', id, 0);
    world.controller.setConfig('t', 'compression.type', 'producer');
    await world.promote();
    expect(await world.send('west', 2, 0)).toMatchObject(TRY_AGAIN);
    expect(await world.send('west', 2, 0)).toMatchObject({ errorCode: 0, baseOffset: 4 });
    expect(await world.send('next', 1, 1)).toMatchObject(TRY_AGAIN);
    for (const leader of [1, 2]) {
      await world.moveLeader(leader);
      expect(await world.send('east', 1, 0)).toMatchObject({ errorCode: 0, baseOffset: 0 });
      expect(await world.send('next', 1, 1)).toMatchObject({ errorCode: 0, baseOffset: 5 });
      expect(await world.send('west', 2, 0)).toMatchObject({ errorCode: 0, baseOffset: 4 });
    }
  },
);

test.for([{}, { 'message.timestamp.type': 'LogAppendTime' }, { 'compression.type': 'gzip' }] as Record<
  string,
  string
>[])(
  'after a failover: only the same records are a duplicate if both clusters have assigned the id, with %o',
  async (configs) => {
    const world = await FailoverWorld.start(configs);
    const id = await world.newProducerId();
    await world.failOver();
    expect(await world.send('west', id, 0)).toMatchObject({ errorCode: 0, baseOffset: 0 });
    world.kill(2);
    await world.startBroker(2);
    await world.run(5000);
    for (const leader of [1, 2]) {
      await world.moveLeader(leader);
      expect(await world.send('east', id, 0)).toMatchObject(OUT_OF_ORDER);
      expect(await world.send('west', id, 0)).toMatchObject({ errorCode: 0, baseOffset: 0 });
    }
  },
);

test('after a failover: every epoch of the source ends at the failover, whatever epochs the copy had', async () => {
  const world = await FailoverWorld.start();
  await world.send('a', 1, 0);
  await world.moveLeader(2);
  await world.send('b', 1, 1);
  await world.failOver();
  await world.send('c', 1, 2);
  await world.moveLeader(3);
  for (const leaderEpoch of [0, 1, 5000]) {
    const topics = [{ topic: 't', partitions: [{ partition: 0, currentLeaderEpoch: -1, leaderEpoch }] }];
    const response = await world.kafka(3).ask(offsetForLeaderEpoch, 3, { topics });
    expect(response.topics[0]?.partitions).toMatchObject([
      { errorCode: 0, leaderEpoch: Math.min(leaderEpoch, 1), endOffset: 2 },
    ]);
  }
});

test('after a failover: a transaction of the source is rejected as unknown, not as out of order', async () => {
  const world = await FailoverWorld.start();
  await world.failOver();
  // The first request makes the cluster create its coordinators.
  expect(await world.send('a', 1, 40, 'x')).not.toMatchObject(OUT_OF_ORDER);
  await world.run(2000);
  expect(await world.send('a', 1, 40, 'x')).toMatchObject({ errorCode: errorNumber('INVALID_PRODUCER_ID_MAPPING') });
});

test('closed source: producers without transactions get an error on which they retry, but not from a copy', async () => {
  const world = await FailoverWorld.start({ 'mirror.state': 'stopped', 'mirror.link': 'dr' });
  const readOnly = { errorCode: errorNumber('POLICY_VIOLATION') };
  expect(await world.send('a', 1, 0)).toMatchObject({ errorCode: errorNumber('LEADER_NOT_AVAILABLE') });
  expect(await world.send('a', 1, 0, 'transactional')).toMatchObject(readOnly);
  world.controller.setConfig('t', 'mirror.source.topic.id', 'source');
  await world.run(500);
  expect(await world.send('a', 1, 0)).toMatchObject(readOnly);
});
