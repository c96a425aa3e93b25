import { unaryHandler } from '@moldau/base';
import { historyOf } from '@moldau/metadata';
import {
  ControllerService,
  DescribeLogsResponse,
  DescribeQuorumResponse,
  RecoveryNotes,
  SurvivingLog,
} from '@moldau/proto';
import { SimProcess } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { PARTITIONS_MAX } from '../../src/managers/topics.ts';
import { addressOf, CONTROLLERS, LostWorld } from './lost-world.ts';

const WHOLE = { kind: 'active', voterIds: CONTROLLERS, offline: [] };

test('lost quorum: a move is not cancelled or redirected while its new replicas may have the only records', async () => {
  const world = await LostWorld.begin({ brokerIds: [1, 2, 3, 4, 5, 6] });
  const move = (replicas: number[] | undefined) =>
    world.settle(world.admin.alterPartitionReassignments([{ topic: 't', partition: 0, replicas }]));
  world.kill(6);
  await move([4, 5, 6]);
  await world.until('two new replicas', () => world.partitionAt(4).isr.length === 5);
  world.kill(1, 2, 3);
  await world.send();
  await world.empty(...CONTROLLERS);
  expect(await world.recover()).toMatchObject({ offline: [{ topic: 't' }] });
  for (const replicas of [undefined, [1, 2, 6]]) await expect(move(replicas)).rejects.toThrow('only on brokers 4, 5');
  world.start(1, 2, 3);
  await world.expectWhole();
});

test('lost quorum: a running broker that cannot join is named, and its records are not given up', async () => {
  const world = await LostWorld.begin();
  await world.empty(2, 3, 12, 13);
  for (const id of CONTROLLERS) world.network.partition('node-1', `node-${id}`);
  const outcome = await world.recover({ acceptLoss: async () => true });
  expect(outcome).toMatchObject({ offline: [{ topic: 't' }], unjoinedIds: [1] });
  for (const id of CONTROLLERS) world.network.heal('node-1', `node-${id}`);
  expect(await world.recover({ acceptLoss: async () => true })).toEqual(WHOLE);
  await world.expectWhole();
});

test('lost quorum: no loss is accepted while the controller cannot read the logs of an active broker', async () => {
  let isHidden = false;
  const world = await LostWorld.begin({
    broker: (_, id) => (id === 1 && isHidden ? { advertisedAddress: 'node-1:1' } : {}),
  });
  const restart = (hidden: boolean) => {
    isHidden = hidden;
    world.kill(1);
    world.start(1);
    return world.run(3_000);
  };
  await world.empty(2, 3, 12, 13);
  await restart(true);
  expect(await world.recover({ acceptLoss: async () => true })).toMatchObject({
    offline: [{ reason: expect.stringContaining('cannot get the logs of broker 1') }],
  });
  await restart(false);
  expect(await world.recover({ acceptLoss: async () => true })).toEqual(WHOLE);
  await world.expectWhole();
});

test('lost quorum: a quorum that serves other topics is replaced only when its brokers are stopped', async () => {
  const world = await LostWorld.begin();
  await world.empty(3, ...CONTROLLERS);
  await world.settle(
    world
      .clientOf(3)
      .admin()
      .createTopics([{ name: 'other', partitions: 1, replicationFactor: 1 }]),
  );
  await expect(world.recover()).rejects.toThrow('different histories');
  await expect(world.recover({ from: 1 })).rejects.toThrow('works with an active quorum');
  await expect(world.recover({ from: 3 })).rejects.toThrow(/not lost.*brokers 1, 2.*keep/);
  world.kill(3);
  expect(await world.recover()).toEqual(WHOLE);
  await world.empty(3);
  await world.expectWhole();
});

test('lost quorum: an emptied broker that has joined the empty quorum misleads nobody', async () => {
  const world = await LostWorld.begin({ controller: { clusterId: 'AAAAAAAAAAAAAAAAAAAABw' } });
  await world.empty(3, ...CONTROLLERS);
  await expect(world.recover({ nodes: [{ address: addressOf(3) }] })).rejects.toThrow(/0 topics.*--node/);
  expect(await world.recover()).toEqual(WHOLE);
  await world.expectWhole();
  await world.run(30_000);
  expect(await world.problems()).toBe('');
});

test('history: the uncommitted end of a deposed controller raises no alarm', async () => {
  const world = await LostWorld.begin();
  const old = historyOf(world.imageOf(1));
  world.kill(...CONTROLLERS);
  world.start(...CONTROLLERS);
  await world.until('a later term', () => world.imageOf(1).epoch > old.epoch);
  world.kill(...CONTROLLERS);
  const history = { ...old, offset: world.imageOf(1).offset };
  const response = DescribeQuorumResponse.create({ ...old, nodeId: 11, leaderId: 11, history });
  const { ports } = world.ports(new SimProcess(world.scheduler, { name: 'node-11' }), world.machine(11).disk);
  const handlers = [unaryHandler(ControllerService.describeQuorum, async () => response)];
  await world.settle(ports.rpc.listen({ address: addressOf(11), listener: 'CONTROLLER', handlers }));
  await world.run(6_000);
  expect(await world.problems()).not.toContain('another history');
  await world.run(10_000);
  expect(await world.problems()).toContain('another history');
});

test('lost quorum: the logs of a broker with all partitions can be decoded', () => {
  const epochs = [1, 2, 3, 4].map((epoch) => ({ epoch, startOffset: epoch * 1_000 }));
  const log = SurvivingLog.create({ topicId: 't'.repeat(22), partition: 1, endOffset: 5_000, epochs });
  const logs = Array.from({ length: PARTITIONS_MAX }, () => log);
  const described = DescribeLogsResponse.decode(DescribeLogsResponse.encode({ brokerEpoch: 1, logs }));
  const noted = RecoveryNotes.decode(RecoveryNotes.encode(RecoveryNotes.create({ logs })));
  expect([described.logs.length, noted.logs.length]).toEqual([PARTITIONS_MAX, PARTITIONS_MAX]);
});
