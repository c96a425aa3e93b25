import { zstdCompressSync } from 'node:zlib';
import { concatBytes, type ErrorCode, errorNumber, pureChecksum, utf8Encode } from '@moldau/base';
import type { PartitionInTransaction } from '@moldau/coordinators';
import {
  describeProducers,
  fetch,
  listOffsets,
  produce,
  type ResponseOf,
  writeTxnMarkers,
} from '@moldau/kafka-protocol';
import { ApiService, CoordinationService, type ProduceResult } from '@moldau/proto';
import { BATCH_HEADER_BYTES, BatchBuilder, RESET_PRODUCER_ID, splitBatches, withRecords } from '@moldau/records';
import { expect, test } from 'vitest';
import { BrokerWorld } from '../../support/broker-world.ts';

const ID = 'tx';
const LIMITS = { timeoutMs: 5_000 };

/** A coordinator that answers as the test says, and keeps the questions. */
class Coordinator {
  readonly asked: PartitionInTransaction[] = [];
  respond: () => Promise<ErrorCode | undefined> = () => Promise.resolve(undefined);

  add(partition: PartitionInTransaction): Promise<ErrorCode | undefined> {
    this.asked.push(partition);
    return this.respond();
  }
}

class PartitionTransactionWorld extends BrokerWorld {
  readonly coordinator: Coordinator;
  topicId = '';

  constructor(seed: string) {
    const coordinator = new Coordinator();
    super(seed, { transactionPartitions: coordinator }, {});
    this.coordinator = coordinator;
  }

  async start(brokers = 1): Promise<void> {
    await this.open(brokers);
    const ids = Array.from({ length: brokers }, (_, index) => index + 1);
    this.topicId = this.controller.createTopic('t', [ids], { 'retention.ms': '-1' });
    await this.until(() => this.replica(1, this.topicId)?.serves === true);
    await this.run(100);
  }

  /** Sends a batch with the Kafka API and returns its error code. */
  produce(records: Uint8Array, version = 13, transactionalId: string | null = ID): Promise<number> {
    return this.send(records, version, transactionalId)();
  }

  /** Sends a batch. The result waits for its error code. */
  send(records: Uint8Array, version = 13, transactionalId: string | null = ID): () => Promise<number> {
    const client = this.kafka(1);
    const topicData = [{ name: 't', topicId: this.topicId, partitionData: [{ index: 0, records }] }];
    const sent = client.send(produce, version, { acks: -1, timeoutMs: 5_000, transactionalId, topicData });
    return async () => {
      const { responses } = await client.answer(produce, version, sent);
      return responses[0]?.partitionResponses[0]?.errorCode ?? -2;
    };
  }

  async mark(producerEpoch: number, committed: boolean, keepsEpoch = false): Promise<number> {
    const channel = this.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
    const partitions = [{ topicId: this.topicId, partition: 0 }];
    const marker = { producerId: 7, producerEpoch, coordinatorEpoch: 1, committed, keepsEpoch, partitions };
    const call = channel.call(CoordinationService.writeTransactionMarkers, { markers: [marker] }, LIMITS);
    const { results } = await this.settle(call);
    return results[0]?.errorCodes[0] ?? -2;
  }

  fetch(isolationLevel: number): Promise<Fetched> {
    return this.sendFetch(isolationLevel, 0)();
  }

  sendFetch(isolationLevel: number, maxWaitMs: number): () => Promise<Fetched> {
    const client = this.kafka(1);
    const partitions = [{ partition: 0, fetchOffset: 0, partitionMaxBytes: 1_000_000 }];
    const topics = [{ topic: 't', topicId: this.topicId, partitions }];
    const request = { maxWaitMs, minBytes: 1, maxBytes: 1_000_000, isolationLevel, topics };
    const sent = client.send(fetch, 17, request);
    return async () => {
      const found = (await client.answer(fetch, 17, sent)).responses[0]?.partitions[0];
      if (found === undefined) throw new Error('the response does not contain the partition');
      return found;
    };
  }
}

type Fetched = ResponseOf<typeof fetch>['responses'][number]['partitions'][number];

function batch(baseSequence: number, producerEpoch = 0, transactional = true): Uint8Array {
  const builder = new BatchBuilder({ producer: { producerId: 7, producerEpoch, baseSequence }, transactional });
  builder.append({ key: null, value: utf8Encode(`${producerEpoch}/${baseSequence}`), headers: [] }, 1_000);
  return builder.finish(pureChecksum);
}

function offsetsIn(records: Uint8Array | null): number[] {
  return splitBatches(records ?? new Uint8Array(0)).map(({ header }) => header.baseOffset);
}

test('transactions: consumers with read_committed wait for the end, and get the aborted ones', async () => {
  const world = new PartitionTransactionWorld('read committed');
  await world.start(3);
  expect(await world.produce(batch(0))).toBe(0);
  expect(await world.produce(batch(1))).toBe(0);
  expect(world.coordinator.asked).toMatchObject([
    { transactionalId: ID, producerId: 7, partition: 0, verifyOnly: false },
  ]);
  expect(offsetsIn((await world.fetch(0)).records)).toEqual([0, 1]);
  expect(await world.fetch(1)).toMatchObject({ highWatermark: 2, lastStableOffset: 0, abortedTransactions: [] });
  const consumer = world.consumer(1);
  consumer.subscribe(world.topicId, { offset: 0, readCommitted: true });
  const waiting = world.sendFetch(1, 30_000);
  await world.run(500);
  expect(consumer.pushes).toEqual([]);
  expect(await world.mark(1, false)).toBe(0);
  const { records, ...found } = await waiting();
  const abortedTransactions = [{ producerId: 7, firstOffset: 0 }];
  expect(found).toMatchObject({ highWatermark: 3, lastStableOffset: 3, abortedTransactions });
  expect(offsetsIn(records)).toEqual([0, 1, 2]);
  await world.until(() => consumer.pushes.length > 0);
  expect(consumer.pushes).toMatchObject([{ highWatermark: 3, lastStableOffset: 3, abortedTransactions }]);
  expect(world.replica(1, world.topicId)).toMatchObject({
    lastStableOffset: 3,
    log: { openTransactions: [], abortedTransactionCount: 1 },
  });
  // All replicas have the same state.
  await world.until(() => world.replica(2, world.topicId)?.lastStableOffset === 3);
  expect(world.replica(2, world.topicId)).toMatchObject({ log: { openTransactions: [], abortedTransactionCount: 1 } });
});

test('transactions: the latest offset depends on the isolation level', async () => {
  const world = new PartitionTransactionWorld('list offsets');
  await world.start();
  await world.produce(batch(0));
  const topics = [{ name: 't', partitions: [{ partitionIndex: 0, timestamp: -1 }] }];
  const client = world.kafka(1);
  for (const [isolationLevel, offset] of [
    [0, 1],
    [1, 0],
  ] as const) {
    const { topics: found } = await client.ask(listOffsets, 7, { isolationLevel, topics });
    expect(found[0]?.partitions[0]).toMatchObject({ errorCode: 0, offset });
  }
});

test.each<[ErrorCode, number, ErrorCode]>([
  ['TRANSACTION_ABORTABLE', 13, 'TRANSACTION_ABORTABLE'],
  ['TRANSACTION_ABORTABLE', 10, 'INVALID_TXN_STATE'],
  ['PRODUCER_FENCED', 12, 'INVALID_PRODUCER_EPOCH'],
  ['CONCURRENT_TRANSACTIONS', 12, 'CONCURRENT_TRANSACTIONS'],
  ['CONCURRENT_TRANSACTIONS', 11, 'NOT_ENOUGH_REPLICAS'],
  ['COORDINATOR_NOT_AVAILABLE', 12, 'NOT_ENOUGH_REPLICAS'],
])('transactions: %s of the coordinator reaches producers of version %i as %s', async (error, version, code) => {
  const world = new PartitionTransactionWorld('errors');
  await world.start();
  world.coordinator.respond = () => Promise.resolve(error);
  expect(await world.produce(batch(0), version)).toBe(errorNumber(code));
  expect(world.coordinator.asked).toMatchObject([{ verifyOnly: version < 12 }]);
  expect(world.replica(1, world.topicId)?.endOffset).toBe(0);
});

test('transactions: batches that need none are rejected', async () => {
  const world = new PartitionTransactionWorld('refusals');
  await world.start();
  expect(await world.produce(batch(0), 13, null)).toBe(errorNumber('TRANSACTIONAL_ID_AUTHORIZATION_FAILED'));
  expect(await world.produce(batch(0))).toBe(0);
  expect(await world.produce(batch(1, 0, false))).toBe(errorNumber('INVALID_TXN_STATE'));
});

test.each<[boolean, ErrorCode]>([
  [false, 'INVALID_PRODUCER_EPOCH'],
  [true, 'NOT_ENOUGH_REPLICAS'],
])('transactions: a batch that is still opened at the marker is rejected, keepsEpoch %s', async (keepsEpoch, code) => {
  const world = new PartitionTransactionWorld('opened');
  await world.start();
  expect(await world.produce(batch(0))).toBe(0);
  // Each frame is a job for a thread.
  const contents = [...Array<Uint8Array>(200).fill(new Uint8Array(0)), batch(1).subarray(BATCH_HEADER_BYTES)];
  const frames = concatBytes(contents.map((content) => zstdCompressSync(content)));
  const slow = world.send(withRecords(batch(1), frames, 'zstd', pureChecksum));
  await world.run(50);
  expect(await world.mark(keepsEpoch ? 0 : 1, false, keepsEpoch)).toBe(0);
  expect(await slow()).toBe(errorNumber(code));
  expect(world.coordinator.asked).toHaveLength(1);
  expect(world.replica(1, world.topicId)).toMatchObject({ endOffset: 2, log: { openTransactions: [] } });
});

test('transactions: later batches of the producer wait for the response in order, others do not', async () => {
  const world = new PartitionTransactionWorld('order');
  await world.start();
  let respond = (_: ErrorCode | undefined): void => undefined;
  world.coordinator.respond = () => new Promise((resolve) => (respond = resolve));
  const producer = world.producer(1);
  const item = { transactionalId: ID };
  const sent = [0, 1, 2].map((sequence) => producer.send(world.topicId, batch(sequence), item));
  await producer.produce(world.topicId, ['plain']);
  respond(undefined);
  const results: ProduceResult[] = [];
  for (const each of sent) results.push(await producer.answer(each));
  expect(results.map(({ errorCode, baseOffset }) => [errorCode, baseOffset])).toEqual([
    [0, 1],
    [0, 2],
    [0, 3],
  ]);
  expect(world.coordinator.asked).toHaveLength(1);
});

/** A late batch of an old producer, which keeps its epoch, arrives together with the marker of its transaction. */
async function lateBatch(world: PartitionTransactionWorld): Promise<number> {
  await world.start();
  let respond = (_: ErrorCode | undefined): void => undefined;
  world.coordinator.respond = () => new Promise((resolve) => (respond = resolve));
  const late = world.send(batch(0), 9);
  await world.run(50);
  expect(await world.mark(0, false, true)).toBe(0);
  respond(undefined);
  return late();
}

test('transactions: a marker that arrives before the response wins over the batch', async () => {
  const world = new PartitionTransactionWorld('guard');
  expect(await lateBatch(world)).toBe(errorNumber('NOT_ENOUGH_REPLICAS'));
  expect(world.replica(1, world.topicId)).toMatchObject({
    endOffset: 1,
    lastStableOffset: 1,
    log: { openTransactions: [] },
  });
});

test.each([
  { markers: 1, expected: 0 },
  { markers: 2, expected: errorNumber('NOT_ENOUGH_REPLICAS') },
])('transactions: a new producer gets $expected after $markers late markers of its last transaction', async (of) => {
  const world = new PartitionTransactionWorld('previous');
  await world.start();
  let respond = (_: ErrorCode | undefined): void => undefined;
  world.coordinator.respond = () => new Promise((resolve) => (respond = resolve));
  const sent = world.send(batch(0));
  for (let question = 0; question < 2; question++) {
    await world.run(50);
    if (question < of.markers) expect(await world.mark(0, true)).toBe(0);
    respond(undefined);
  }
  expect(await sent()).toBe(of.expected);
  expect(world.coordinator.asked).toHaveLength(2);
});

test('transactions: a late batch does not block consumers', async () => {
  const world = new PartitionTransactionWorld('no guard');
  await world.start();
  await world.produce(batch(0), 9);
  await world.mark(0, false, true);
  world.coordinator.respond = () => Promise.resolve('INVALID_TXN_STATE');
  await world.produce(batch(1), 9);
  expect(world.replica(1, world.topicId)).toMatchObject({ lastStableOffset: 2, highWatermark: 2 });
});

test('WriteTxnMarkers and DescribeProducers: every version is answered', async () => {
  const world = new PartitionTransactionWorld('operators');
  await world.start();
  await world.produce(batch(0));
  const client = world.kafka(1);
  const asked = { topics: [{ name: 't', partitionIndexes: [0, 4] }] };
  const described = await client.ask(describeProducers, 0, asked);
  expect(described.topics[0]?.partitions).toMatchObject([
    {
      errorCode: 0,
      activeProducers: [{ producerId: 7, lastSequence: 0, coordinatorEpoch: -1, currentTxnStartOffset: 0 }],
    },
    { errorCode: errorNumber('UNKNOWN_TOPIC_OR_PARTITION') },
  ]);
  const marker = { producerId: 7, producerEpoch: 0, transactionResult: false, coordinatorEpoch: 5, ...asked };
  for (const version of [1, 2]) {
    const { markers } = await client.ask(writeTxnMarkers, version, { markers: [marker] });
    expect(markers[0]?.topics[0]?.partitions).toMatchObject([
      { errorCode: 0 },
      { errorCode: errorNumber('UNKNOWN_TOPIC_OR_PARTITION') },
    ]);
  }
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const ask = { topicId: world.topicId, partition: 0 };
  const { producers } = await world.settle(channel.call(ApiService.describeProducers, ask, LIMITS));
  expect(producers).toMatchObject([{ producerId: 7, coordinatorEpoch: 5, transactionStartOffset: -1 }]);
});

test('transactions: markers of earlier epochs and coordinators are rejected', async () => {
  const world = new PartitionTransactionWorld('fenced markers');
  await world.start();
  await world.produce(batch(0));
  expect(await world.mark(0, true)).toBe(errorNumber('INVALID_PRODUCER_EPOCH'));
  expect(await world.mark(1, true)).toBe(0);
  expect(await world.mark(1, true)).toBe(0);
  expect(await world.mark(0, true, true)).toBe(errorNumber('INVALID_PRODUCER_EPOCH'));
});

test.each<[Readonly<Record<string, number>>, ErrorCode]>([
  [{ producerEpoch: -1 }, 'INVALID_PRODUCER_EPOCH'],
  [{ producerEpoch: 32_768 }, 'INVALID_PRODUCER_EPOCH'],
  [{ producerId: -1 }, 'INVALID_REQUEST'],
  [{ producerId: -2 }, 'INVALID_REQUEST'],
  [{ producerId: RESET_PRODUCER_ID }, 'INVALID_REQUEST'],
  [{ coordinatorEpoch: -2 }, 'TRANSACTION_COORDINATOR_FENCED'],
])('transactions: a marker with %o is rejected with %s, and nothing is stored', async (values, code) => {
  const world = new PartitionTransactionWorld('impossible markers');
  await world.start();
  await world.produce(batch(0));
  const of = { producerId: 8, producerEpoch: 0, coordinatorEpoch: 0, ...values };
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const marker = { ...of, committed: false, keepsEpoch: true, partitions: [{ topicId: world.topicId, partition: 0 }] };
  const call = channel.call(CoordinationService.writeTransactionMarkers, { markers: [marker] }, LIMITS);
  expect((await world.settle(call)).results).toEqual([{ errorCodes: [errorNumber(code)] }]);
  // The epoch has 16 bits in the Kafka protocol.
  if (of.producerEpoch < 2 ** 15) {
    const asked = { ...of, transactionResult: false, topics: [{ name: 't', partitionIndexes: [0] }] };
    const { markers } = await world.kafka(1).ask(writeTxnMarkers, 1, { markers: [asked] });
    expect(markers[0]?.topics[0]?.partitions).toMatchObject([{ errorCode: errorNumber(code) }]);
  }
  expect(world.replica(1, world.topicId)).toMatchObject({ endOffset: 1, lastStableOffset: 0 });
});
