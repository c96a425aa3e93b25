import { errorNumber } from '@moldau/base';
import { apiVersions, consumerGroupHeartbeat, shareFetch } from '@moldau/kafka-protocol';
import { describe, expect, test } from 'vitest';
import { BrokerWorld } from '../support/broker-world.ts';

async function clientOfBrokerWithoutMetadata() {
  const world = new BrokerWorld('no metadata', {}, {});
  await world.open(1);
  world.controller.feedRejection = 'lags';
  await world.startBroker(2);
  return world.kafka(2);
}

describe('a broker without metadata', () => {
  test('sends a member on, and does not call its protocol unsupported', async () => {
    const client = await clientOfBrokerWithoutMetadata();
    const request = {
      groupId: 'g',
      memberId: 'm',
      memberEpoch: 0,
      rebalanceTimeoutMs: 1_000,
      subscribedTopicNames: ['t'],
      topicPartitions: [],
    };
    const { errorCode } = await client.ask(consumerGroupHeartbeat, 1, request);
    expect(errorCode).toBe(errorNumber('NOT_COORDINATOR'));
  });

  test('offers the requests of share groups, and does not reject a fetch for good', async () => {
    const client = await clientOfBrokerWithoutMetadata();
    const { apiKeys } = await client.ask(apiVersions, 0, {});
    expect(apiKeys.map(({ apiKey }) => apiKey)).toContain(78);
    const request = { groupId: 'g', memberId: 'm', shareSessionEpoch: 0, topics: [], forgottenTopicsData: [] };
    const limits = { maxWaitMs: 0, minBytes: 0, maxBytes: 100, maxRecords: 1, batchSize: 1 };
    expect((await client.ask(shareFetch, 1, { ...request, ...limits })).errorCode).toBe(0);
  });
});
