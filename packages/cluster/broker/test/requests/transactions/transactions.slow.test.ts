import { BrokerChannels, PartitionJoiner } from '@moldau/coordinators';
import { expect, test } from 'vitest';
import { BROKERS, TransactionCoordinatorWorld } from './transaction-coordinator-world.ts';

async function open(
  ...of: ConstructorParameters<typeof TransactionCoordinatorWorld>
): Promise<TransactionCoordinatorWorld> {
  const world = new TransactionCoordinatorWorld(...of);
  await world.openAll();
  return world;
}

test('transactions: each end gives the producer its next epoch', async () => {
  const world = await open('epochs');
  let producer = await world.initialize('x');
  expect(producer.producerEpoch).toBe(0);
  for (const committed of [true, false, true]) {
    expect(await world.add('x', producer, 0, 1)).toBeUndefined();
    expect(await world.state('x')).toMatchObject({ state: 'Ongoing', partitions: new Map([['t', new Set([0, 1])]]) });
    const next = await world.end('x', producer, committed);
    expect(next).toEqual({ producerId: producer.producerId, producerEpoch: producer.producerEpoch + 1 });
    await world.run(1000);
    expect((await world.state('x'))?.state).toBe(committed ? 'CompleteCommit' : 'CompleteAbort');
    producer = next;
  }
});

test('transactions: a new producer aborts the open transaction of the previous one and fences it', async () => {
  const world = await open('fence');
  const old = await world.initialize('x');
  await world.add('x', old, 0);
  const current = await world.initialize('x');
  expect(current.producerEpoch).toBe(old.producerEpoch + 2);
  expect(await world.add('x', old, 0)).toBe('PRODUCER_FENCED');
  await expect(world.end('x', old, true)).rejects.toThrow('PRODUCER_FENCED');
  expect(await world.add('x', current, 1)).toBeUndefined();
});

test('transactions: a transaction is aborted after its timeout, also if the coordinator changes', async () => {
  const world = await open('timeout');
  const producer = await world.initialize('x', undefined, 5000);
  await world.add('x', producer, 0);
  await world.run(3000);
  world.kill(await world.coordinatorId('x'));
  expect((await world.state('x'))?.state).toBe('Ongoing');
  await world.run(6000);
  expect((await world.state('x'))?.state).toBe('CompleteAbort');
  await expect(world.end('x', producer, true)).rejects.toThrow('PRODUCER_FENCED');
});

test('transactions: a stall of the coordinator does not count for the timeout', async () => {
  const world = await open('stall');
  const producer = await world.initialize('x', undefined, 2000);
  await world.add('x', producer, 0);
  world.node(await world.coordinatorId('x')).process.stall(2500);
  await world.run(3500);
  expect((await world.state('x'))?.state).toBe('Ongoing');
  await world.run(1500);
  expect((await world.state('x'))?.state).toBe('CompleteAbort');
});

test('transactions: an expired transaction is aborted', async () => {
  const world = await open('expired');
  const producer = await world.initialize('x', undefined, 5000);
  await world.add('x', producer, 0);
  await world.run(20_000);
  expect((await world.state('x'))?.state).toBe('CompleteAbort');
});

test('transactions: the next coordinator completes a decided transaction and repeats its response', async () => {
  const world = await open('failover');
  const producer = await world.initialize('x');
  await world.add('x', producer, 0, 1, 2);
  const next = await world.end('x', producer, true);
  world.kill(await world.coordinatorId('x'));
  expect(await world.end('x', producer, true)).toEqual(next);
  expect((await world.state('x'))?.state).toBe('CompleteCommit');
});

test('transactions: an unused transactional id is deleted, one in use is kept', async () => {
  const world = await open('expiration', { idExpirationMs: 20 * 60_000 });
  await world.initialize('x');
  for (let minutes = 0; minutes < 35; minutes += 5) {
    await world.initialize('y');
    await world.run(5 * 60_000);
  }
  expect(await world.state('x')).toBeUndefined();
  expect(await world.state('y')).toBeDefined();
});

test('transactions: the next coordinator counts the time for which a transactional id was unused', async () => {
  const world = await open('time note', { idExpirationMs: 15 * 60_000, topicPartitions: 1 });
  await world.initialize('x');
  // The first check for expiry is after ten minutes.
  await world.run(11 * 60_000);
  expect(await world.state('x')).toBeDefined();
  world.controller.moveLeader(world.stateTopicId, 0, ((await world.coordinatorId('x')) % BROKERS.length) + 1);
  await world.run(11 * 60_000);
  expect(await world.state('x')).toBeUndefined();
});

test('transactions: ids above the limit are rejected with an error that clients retry', async () => {
  const world = await open('ids', { idsMax: 1, topicPartitions: 1 });
  await world.initialize('x');
  const transactions = await world.coordinator('y');
  const rejected = await world.settle(transactions.initialize('y', { timeoutMs: 1000, current: undefined }));
  expect(rejected).toEqual({ error: 'COORDINATOR_NOT_AVAILABLE' });
});

test('transactions: the leader of a partition adds and verifies it, wherever the coordinator is', async () => {
  const world = await open('join');
  const producer = await world.initialize('x');
  const of = { transactionalId: 'x', ...producer, topicId: world.topicId, verifyOnly: false };
  const options = { purpose: 'coordination', clientId: 'test' };
  const channels = new BrokerChannels(world.client, options, (id) => `broker-${id}:19100`);
  const ports = { ...world.client, channels };
  const joiners = BROKERS.map((id) => new PartitionJoiner(ports, id, world.broker(id).transactions));
  const joined = joiners.map((each, partition) => each.add({ ...of, partition }));
  expect(await world.settle(Promise.all(joined))).toEqual([undefined, undefined, undefined]);
  expect((await world.state('x'))?.partitions).toEqual(new Map([['t', new Set([0, 1, 2])]]));
  const [joiner] = joiners;
  const verified = joiner?.add({ ...of, partition: 1, verifyOnly: true });
  expect(await world.settle(Promise.resolve(verified))).toBeUndefined();
  await world.end('x', producer, true);
  const late = joiner?.add({ ...of, partition: 1 });
  expect(await world.settle(Promise.resolve(late))).toBe('PRODUCER_FENCED');
});
