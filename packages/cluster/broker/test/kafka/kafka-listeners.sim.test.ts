import { describeCluster, findCoordinator, metadata } from '@moldau/kafka-protocol';
import { expect, test } from 'vitest';
import type { KafkaListenerConfig } from '../../src/config.ts';
import { BrokerWorld } from '../support/broker-world.ts';
import { KafkaTestClient } from '../support/kafka-test-client.ts';

test('clients are told the addresses of the listener that they came by', async () => {
  const world = new BrokerWorld(1, {}, {});
  await world.settle(world.controller.open());
  const listenersOf = (id: number): readonly KafkaListenerConfig[] => [
    { name: 'INTERNAL', listenAddress: `broker-${id}:9092` },
    { name: 'EXTERNAL', listenAddress: `broker-${id}:29092`, advertisedAddress: `localhost:2909${id}` },
  ];
  for (const id of [1, 2]) await world.startBroker(id, { kafka: { listeners: listenersOf(id) } });
  // One listener is for everybody, whatever its name.
  await world.startBroker(3);
  await world.until(() => [...world.controller.image.brokers.values()].filter((each) => !each.fenced).length === 3);

  const told = async (address: string): Promise<unknown> => {
    const client = new KafkaTestClient(world, address);
    const { brokers } = await client.ask(metadata, 12, { topics: [] });
    const cluster = await client.ask(describeCluster, 0, { includeClusterAuthorizedOperations: false });
    const find = async () => {
      const { coordinators } = await client.ask(findCoordinator, 4, { keyType: 0, coordinatorKeys: ['readers'] });
      return coordinators[0];
    };
    let coordinator = await find();
    // Its partition gets a leader first.
    while (coordinator?.nodeId === -1) coordinator = await find();
    const at = ({ host, port }: { readonly host: string; readonly port: number }): string => `${host}:${port}`;
    const byId = brokers.toSorted((left, right) => left.nodeId - right.nodeId).map(at);
    expect(cluster.brokers.map(at).sort()).toEqual(byId.toSorted());
    expect(coordinator && at(coordinator)).toBe(byId[(coordinator?.nodeId ?? 0) - 1]);
    return byId;
  };
  expect(await told('broker-1:9092')).toEqual(['broker-1:9092', 'broker-2:9092', 'broker-3:9092']);
  expect(await told('broker-2:29092')).toEqual(['localhost:29091', 'localhost:29092', 'broker-3:9092']);
});
