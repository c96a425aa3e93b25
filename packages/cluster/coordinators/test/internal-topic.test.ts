import { errorNumber } from '@moldau/base';
import { type BrokerState, EMPTY_IMAGE } from '@moldau/metadata';
import { type CreateTopicsRequest, CreateTopicsResponse } from '@moldau/proto';
import { expect, test } from 'vitest';
import { InternalTopic } from '../src/runtime/internal-topic.ts';

const CONTROLLER_OFFSET = 10;

/** Returns the replication factors that the controller accepts from a broker whose metadata stays as it is. */
async function created(activeCount: number, known: { offset: number; brokerCount: number }): Promise<number[]> {
  const accepted: number[] = [];
  const createTopics = async ({ topics }: CreateTopicsRequest): Promise<CreateTopicsResponse> => {
    const factor = topics[0]?.replicationFactor ?? 0;
    const fits = factor > 0 && factor <= activeCount;
    if (fits) accepted.push(factor);
    const outcome = { errorCode: fits ? 0 : errorNumber('INVALID_REPLICATION_FACTOR'), message: '' };
    return {
      ...CreateTopicsResponse.create({}),
      metadataOffset: CONTROLLER_OFFSET,
      topics: [{ outcome, topicId: '', partitions: 1, replicationFactor: factor }],
    };
  };
  const brokers = new Map(Array.from({ length: known.brokerCount }, (_, id) => [id, { brokerId: id } as BrokerState]));
  const image = { ...EMPTY_IMAGE, offset: known.offset, brokers };
  const definition = { name: '__state', partitions: 1, replicationFactor: 3, configs: new Map() };
  const topic = new InternalTopic({ image: () => image, createTopics }, definition);
  await expect(topic.coordinatorOf('key')).rejects.toMatchObject({ code: 'COORDINATOR_NOT_AVAILABLE' });
  return accepted;
}

test.each([
  ['a broker without metadata asks for all replicas', 5, { offset: 0, brokerCount: 0 }, [3]],
  ['a broker with old metadata asks for all replicas', 3, { offset: 4, brokerCount: 1 }, [3]],
  ['old metadata does not lower the number of replicas', 2, { offset: 4, brokerCount: 1 }, []],
  ['a broker that is down does not lower the number of replicas', 2, { offset: 10, brokerCount: 3 }, []],
  ['a small cluster gets a replica on each broker', 2, { offset: 10, brokerCount: 2 }, [2]],
])('internal topic: %s', async (_, activeCount, known, expected) => {
  expect(await created(activeCount, known)).toEqual(expected);
});
