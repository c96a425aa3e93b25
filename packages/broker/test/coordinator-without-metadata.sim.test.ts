import { errorNumber, parseAddress } from '@moldau/base';
import { consumerGroupHeartbeat } from '@moldau/protocol';
import { expect, test } from 'vitest';
import { BrokerWorld } from './support/broker-world.ts';

test('group coordinator: a broker without metadata sends a member on, and does not call its protocol unsupported', async () => {
  const world = new BrokerWorld('no metadata', [], {}, {});
  await world.open(1);
  world.network.partition('broker-2', parseAddress(world.controller.address).host);
  await world.startBroker(2);
  const request = {
    groupId: 'g',
    memberId: 'm',
    memberEpoch: 0,
    rebalanceTimeoutMs: 1_000,
    subscribedTopicNames: ['t'],
    topicPartitions: [],
  };
  const { errorCode } = await world.kafka(2).ask(consumerGroupHeartbeat, 1, request);
  expect(errorCode).toBe(errorNumber('NOT_COORDINATOR'));
});
