import { errorNumber, parseAddress } from '@moldau/base';
import { consumerGroupHeartbeat, findCoordinator, initProducerId } from '@moldau/protocol';
import { expect, test } from 'vitest';
import { BrokerWorld } from './support/broker-world.ts';
import type { KafkaTestClient } from './support/kafka-test-client.ts';

/** Returns a client of a new broker that cannot reach the controller. */
async function clientOfUninformedBroker(): Promise<KafkaTestClient> {
  const world = new BrokerWorld('no metadata', [], {}, {});
  await world.open(1);
  world.network.partition('broker-2', parseAddress(world.controller.address).host);
  await world.startBroker(2);
  return world.kafka(2);
}

test('coordinator without metadata: a member of a group is told to find its coordinator again', async () => {
  const client = await clientOfUninformedBroker();
  const { errorCode } = await client.ask(consumerGroupHeartbeat, 1, {
    groupId: 'g',
    memberId: 'm',
    memberEpoch: 0,
    rebalanceTimeoutMs: 1_000,
    subscribedTopicNames: ['t'],
    topicPartitions: [],
  });
  expect(errorCode).toBe(errorNumber('NOT_COORDINATOR'));
});

test('coordinator without metadata: a transactional producer gets errors that it retries', async () => {
  const client = await clientOfUninformedBroker();
  const found = await client.ask(findCoordinator, 3, { key: 'id', keyType: 1 });
  expect(found.errorCode).toBe(errorNumber('COORDINATOR_NOT_AVAILABLE'));
  const initialized = await client.ask(initProducerId, 2, { transactionalId: 'id', transactionTimeoutMs: 1_000 });
  expect(initialized.errorCode).toBe(errorNumber('NOT_COORDINATOR'));
});
