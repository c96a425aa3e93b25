import { type ErrorCode, errorNumber, type RpcChannel } from '@moldau/base';
import { OFFSETS_TOPIC } from '@moldau/coordinators';
import {
  addOffsetsToTxn,
  addPartitionsToTxn,
  apiVersions,
  describeTransactions,
  endTxn,
  findCoordinator,
  initProducerId,
  listTransactions,
} from '@moldau/kafka-protocol';
import { ApiService, EndTransactionRequest, InitProducerIdRequest, ListTransactionsRequest } from '@moldau/proto';
import { expect, test } from 'vitest';
import type { KafkaTestClient } from '../../support/kafka-test-client.ts';
import { TIMEOUT_MS, TransactionCoordinatorWorld } from './transaction-coordinator-world.ts';

const TIMEOUT = { transactionTimeoutMs: TIMEOUT_MS };

async function open(seed: string): Promise<[TransactionCoordinatorWorld, KafkaTestClient]> {
  const world = new TransactionCoordinatorWorld(seed);
  await world.openAll();
  return [world, world.kafka(await world.coordinatorId('x'))];
}

async function grpc(world: TransactionCoordinatorWorld): Promise<RpcChannel> {
  const address = `broker-${await world.coordinatorId('x')}:19100`;
  return world.client.rpc.connect(address, { purpose: 'client', clientId: 'test' });
}

test('ApiVersions: clients learn that the end of a transaction raises the epoch', async () => {
  const [, client] = await open('features');
  const { finalizedFeatures } = await client.ask(apiVersions, 3, {
    clientSoftwareName: 'test',
    clientSoftwareVersion: '1.0',
  });
  const expected = { name: 'transaction.version', minVersionLevel: 2, maxVersionLevel: 2 };
  expect(finalizedFeatures).toContainEqual(expected);
});

test('FindCoordinator: every version names the coordinator of a group and of a transactional id', async () => {
  const [world, client] = await open('find');
  const nodeId = await world.coordinatorId('x');
  for (let version = 0; version <= 6; version++) {
    const ask = async (keyType: number): Promise<object | undefined> => {
      const key = version < 4 ? { key: 'x' } : { coordinatorKeys: ['x'] };
      const found = await client.ask(findCoordinator, version, version === 0 ? key : { ...key, keyType });
      return version < 4 ? found : found.coordinators[0];
    };
    expect(await ask(0)).toMatchObject({ errorCode: 0, port: 9092 });
    if (version === 0) continue;
    expect(await ask(1)).toMatchObject({ errorCode: 0, nodeId, host: `broker-${nodeId}`, port: 9092 });
    expect(await ask(3)).toMatchObject({ errorCode: errorNumber('INVALID_REQUEST'), nodeId: -1 });
  }
});

test('InitProducerId: every version starts a producer, and from version 3 on it may continue', async () => {
  const [, client] = await open('initialize');
  for (let version = 0; version <= 5; version++) {
    const response = await client.ask(initProducerId, version, { transactionalId: 'x', ...TIMEOUT });
    expect(response).toMatchObject({ errorCode: 0, producerEpoch: version });
  }
  const { producerId } = await client.ask(initProducerId, 3, { transactionalId: 'x', ...TIMEOUT });
  const again = { transactionalId: 'x', ...TIMEOUT, producerId, producerEpoch: 6 };
  expect(await client.ask(initProducerId, 5, again)).toMatchObject({ errorCode: 0, producerId, producerEpoch: 7 });
  // The response was lost, and the producer repeats the request.
  expect(await client.ask(initProducerId, 5, again)).toMatchObject({ errorCode: 0, producerId, producerEpoch: 7 });
  const old = { ...again, producerEpoch: 5 };
  const errorOf = async (version: number): Promise<number> =>
    (await client.ask(initProducerId, version, old)).errorCode;
  expect([await errorOf(3), await errorOf(4)]).toEqual([
    errorNumber('INVALID_PRODUCER_EPOCH'),
    errorNumber('PRODUCER_FENCED'),
  ]);
});

test.each<[string, object, ErrorCode]>([
  ['an empty transactional id', { transactionalId: '' }, 'INVALID_REQUEST'],
  ['a timeout above the limit', { transactionTimeoutMs: 900_001 }, 'INVALID_TRANSACTION_TIMEOUT'],
  ['a timeout of 0', { transactionTimeoutMs: 0 }, 'INVALID_TRANSACTION_TIMEOUT'],
  ['a producer id without an epoch', { producerId: 5 }, 'INVALID_REQUEST'],
])('InitProducerId: %s is rejected', async (_, more, code) => {
  const [, client] = await open('rejected');
  const response = await client.ask(initProducerId, 5, { transactionalId: 'x', ...TIMEOUT, ...more });
  expect(response).toMatchObject({ errorCode: errorNumber(code), producerId: -1, producerEpoch: -1 });
});

test('transactions: clients of every version add partitions and offsets, and end them', async () => {
  const [world, client] = await open('versions');
  for (let version = 0; version <= 5; version++) {
    const { producerId, producerEpoch } = await world.initialize('x');
    const from = { transactionalId: 'x', producerId, producerEpoch };
    const topics = [{ name: 't', partitions: [0, 2] }];
    const old = {
      v3AndBelowTransactionalId: 'x',
      v3AndBelowProducerId: producerId,
      v3AndBelowProducerEpoch: producerEpoch,
      v3AndBelowTopics: topics,
    };
    const added = await client.ask(
      addPartitionsToTxn,
      version,
      version < 4 ? old : { transactions: [{ ...from, topics }] },
    );
    const resultsByPartition = [0, 2].map((partitionIndex) => ({ partitionIndex, errorCode: 0 }));
    const results = version < 4 ? added.resultsByTopicV3AndBelow : added.resultsByTransaction[0]?.topicResults;
    expect(results).toEqual([{ name: 't', resultsByPartition }]);
    const offsets = await client.ask(addOffsetsToTxn, Math.min(version, 4), { ...from, groupId: 'g' });
    expect(offsets.errorCode).toBe(0);
    expect((await world.state('x'))?.partitions.get(OFFSETS_TOPIC)?.size).toBe(1);
    const ended = await client.ask(endTxn, version, { ...from, committed: true });
    expect(ended.errorCode).toBe(0);
    const newest =
      version < 5 ? { producerId: -1, producerEpoch: -1 } : { producerId, producerEpoch: producerEpoch + 1 };
    expect(ended).toMatchObject(newest);
    await world.run(500);
    // Without a new epoch the client goes on with its current one.
    const expected = version < 5 ? producerEpoch : producerEpoch + 1;
    expect(await world.state('x')).toMatchObject({ state: 'CompleteCommit', producerEpoch: expected });
  }
});

test('AddPartitionsToTxn: an unknown partition adds none, and a missing one is reported when it is verified', async () => {
  const [world, client] = await open('unknown');
  const from = { transactionalId: 'x', ...(await world.initialize('x')) };
  const ask = async (partitions: number[], verifyOnly: boolean): Promise<(number | undefined)[]> => {
    const transactions = [{ ...from, verifyOnly, topics: [{ name: 't', partitions }] }];
    const { resultsByTransaction } = await client.ask(addPartitionsToTxn, 5, { transactions });
    return resultsByTransaction[0]?.topicResults[0]?.resultsByPartition.map(({ errorCode }) => errorCode) ?? [];
  };
  expect(await ask([0, 9], false)).toEqual([
    errorNumber('OPERATION_NOT_ATTEMPTED'),
    errorNumber('UNKNOWN_TOPIC_OR_PARTITION'),
  ]);
  expect((await world.state('x'))?.state).toBe('Empty');
  expect(await ask([0], false)).toEqual([0]);
  expect(await ask([0, 1], true)).toEqual([0, errorNumber('TRANSACTION_ABORTABLE')]);
});

test('DescribeTransactions and ListTransactions: operators see and filter the transactions', async () => {
  const [world, client] = await open('operators');
  const producer = await world.initialize('x');
  await world.add('x', producer, 1);
  await world.run(5000);
  const { transactionStates } = await client.ask(describeTransactions, 0, { transactionalIds: ['x', 'y'] });
  expect(transactionStates[0]).toMatchObject({
    errorCode: 0,
    transactionState: 'Ongoing',
    transactionTimeoutMs: TIMEOUT_MS,
    ...producer,
    topics: [{ topic: 't', partitions: [1] }],
  });
  const list = async (version: number, filter: object = {}): Promise<readonly string[] | string> => {
    const all = { stateFilters: [], producerIdFilters: [], ...filter };
    const found = await client.ask(listTransactions, version, all);
    if (found.errorCode !== 0 || found.unknownStateFilters.length > 0) return JSON.stringify(found);
    return found.transactionStates.map(({ transactionalId }) => transactionalId);
  };
  for (let version = 0; version <= 2; version++) expect(await list(version)).toEqual(['x']);
  expect(await list(0, { stateFilters: ['Empty', 'Dead'] })).toEqual([]);
  expect(await list(0, { stateFilters: ['Strange'] })).toContain('"unknownStateFilters":["Strange"]');
  expect(await list(0, { producerIdFilters: [producer.producerId] })).toEqual(['x']);
  expect(await list(0, { producerIdFilters: [1] })).toEqual([]);
  expect(await list(1, { durationFilter: 4000 })).toEqual(['x']);
  expect(await list(1, { durationFilter: 7000 })).toEqual([]);
  expect(await list(2, { transactionalIdPattern: '[a-x]' })).toEqual(['x']);
  expect(await list(2, { transactionalIdPattern: 'y.*' })).toEqual([]);
  expect(await list(2, { transactionalIdPattern: '(' })).toContain(`${errorNumber('INVALID_REGULAR_EXPRESSION')}`);
});

test('gRPC: a producer and an operator have the same operations', async () => {
  const [world] = await open('grpc');
  const channel = await grpc(world);
  const options = { timeoutMs: 5000 };
  const found = channel.call(ApiService.findCoordinator, { groupId: '', transactionalId: 'x' }, options);
  expect(await world.settle(found)).toMatchObject({ brokerId: await world.coordinatorId('x') });
  const initialize = InitProducerIdRequest.create({ transactionalId: 'x', transactionTimeoutMs: TIMEOUT_MS });
  const started = await world.settle(channel.call(ApiService.initProducerId, initialize, options));
  expect(started).toMatchObject({ errorCode: 0, producerEpoch: 0 });
  const { producerId, producerEpoch } = started;
  await world.add('x', { producerId, producerEpoch }, 2);
  const described = await world.settle(channel.call(ApiService.describeTransaction, { transactionalId: 'x' }, options));
  expect(described).toMatchObject({ state: 'Ongoing', partitions: [{ topic: 't', partition: 2 }] });
  const request = EndTransactionRequest.create({ transactionalId: 'x', producerId, producerEpoch, committed: true });
  const ended = await world.settle(channel.call(ApiService.endTransaction, request, options));
  expect(ended).toMatchObject({ errorCode: 0, producerId, producerEpoch: 1 });
  await world.add('x', { producerId, producerEpoch: 1 }, 0);
  const aborted = await world.settle(channel.call(ApiService.abortTransaction, { transactionalId: 'x' }, options));
  expect(aborted).toEqual({ errorCode: 0, message: '' });
  const late = await world.settle(channel.call(ApiService.endTransaction, { ...request, producerEpoch: 1 }, options));
  expect(late).toMatchObject({
    errorCode: errorNumber('PRODUCER_FENCED'),
    message: expect.stringContaining('another'),
  });
  const listed = await world.settle(
    channel.call(
      ApiService.listTransactions,
      ListTransactionsRequest.create({ transactionalIdPattern: 'x+' }),
      options,
    ),
  );
  expect(listed.transactions).toMatchObject([{ transactionalId: 'x', producerId }]);
});
