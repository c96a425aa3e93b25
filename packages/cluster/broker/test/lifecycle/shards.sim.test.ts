import { isActive, topicByName } from '@moldau/metadata';
import { ApiService } from '@moldau/proto';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

async function worldWith(brokerCount: number): Promise<BrokerWorld> {
  const world = new BrokerWorld('shards');
  await world.open(brokerCount);
  return world;
}

async function joinFirstUnit(world: BrokerWorld, id: number): Promise<void> {
  await world.startBroker(id, { unit: 1 });
  const { controller } = world;
  await world.until(() => controller.image.brokers.get(id)?.unit === 1 && isActive(controller.image.brokers.get(id)));
}

test('shards: a broker ends if its new unit has a replica of its partitions', async () => {
  const world = await worldWith(2);
  world.controller.createTopic('t', [[1, 2]]);
  world.kill(2);
  await expect(joinFirstUnit(world, 2)).rejects.toThrow('Broker 2 cannot join unit 1');
});

test('shards: a cluster of one unit creates its internal topics with one replica, on all shards', async () => {
  const world = await worldWith(1);
  for (const id of [2, 3]) await joinFirstUnit(world, id);
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'control', clientId: 'test' });
  await world.settle(
    channel.call(ApiService.findCoordinator, { groupId: 'g', transactionalId: '' }, { timeoutMs: 5000 }),
  );
  const partitions = topicByName(world.controller.image, '__consumer_offsets')?.partitions ?? [];
  const placements = partitions.map(({ replicas }) => replicas.map(({ brokerId }) => brokerId).join());
  expect(new Set(placements)).toEqual(new Set(['1', '2', '3']));
});
