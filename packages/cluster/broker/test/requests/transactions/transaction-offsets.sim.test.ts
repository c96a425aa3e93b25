import type { GroupCoordinator, PartitionInTransaction } from '@moldau/coordinators';
import { expect, test } from 'vitest';
import { TransactionalOffsetsWorld } from './transactional-offsets-world.ts';

const PRODUCER = { producerId: 7, producerEpoch: 3 };

async function open(seed: string, settings = {}): Promise<TransactionalOffsetsWorld> {
  const world = new TransactionalOffsetsWorld(seed, settings);
  await world.openWith(3);
  return world;
}

/** Returns the offset or the error that a consumer gets that waits for open transactions. */
function stable(groups: GroupCoordinator): number | string | undefined {
  const wanted = [{ topic: 't', topicId: '', partitions: [0] }];
  const found = groups.fetchOffsets('g', wanted, { requireStable: true });
  const [place] = found.error === undefined ? (found.topics[0]?.partitions ?? []) : [];
  return found.error ?? place?.error ?? place?.entry?.offset;
}

test.each([
  { outcome: 'commit', offset: 2 },
  { outcome: 'abort', offset: 1 },
] as const)('transaction offsets: they are pending until the marker ($outcome)', async ({ outcome, offset }) => {
  const world = await open(`pending ${outcome}`);
  const groups = await world.coordinator('g');
  await world.settle(world.commit(groups, 'g', 1));
  expect(await world.commitInTransaction(PRODUCER, 2)).toBeUndefined();
  expect(world.committed(groups, 'g')).toBe(1);
  expect(stable(groups)).toBe('UNSTABLE_OFFSET_COMMIT');
  await world.end(PRODUCER.producerId, PRODUCER.producerEpoch + 1, outcome);
  expect(stable(groups)).toBe(offset);
  expect(await world.settle(world.commit(groups, 'g', 5))).toBeUndefined();
  expect(stable(groups)).toBe(5);
});

test('transaction offsets: the next coordinator knows the pending ones, and commits them at the marker', async () => {
  const world = await open('failover');
  expect(await world.commitInTransaction(PRODUCER, 2)).toBeUndefined();
  world.kill(await world.coordinatorId('g'));
  const next = await world.coordinator('g');
  expect(stable(next)).toBe('UNSTABLE_OFFSET_COMMIT');
  await world.end(PRODUCER.producerId, PRODUCER.producerEpoch + 1, 'commit');
  expect(stable(next)).toBe(2);
  const before = world.state(await world.coordinatorId('g'), 0);
  await world.startBroker([1, 2, 3].find((id) => !world.isUp(id)) ?? 0);
  await world.run(5000);
  world.kill(await world.coordinatorId('g'));
  expect(stable(await world.coordinator('g'))).toBe(2);
  expect(world.state(await world.coordinatorId('g'), 0)).toEqual(before);
});

test('transaction offsets: an old epoch of the producer is rejected', async () => {
  const world = await open('old epoch');
  expect(await world.commitInTransaction(PRODUCER, 2)).toBeUndefined();
  expect(await world.commitInTransaction({ ...PRODUCER, producerEpoch: 2 }, 3)).toBe('INVALID_PRODUCER_EPOCH');
  // The same number of records again is no duplicate.
  expect(await world.commitInTransaction(PRODUCER, 4)).toBeUndefined();
  await world.end(PRODUCER.producerId, PRODUCER.producerEpoch + 1, 'commit');
  expect(stable(await world.coordinator('g'))).toBe(4);
});

test('transaction offsets: member, instance and generation are checked, unless the producer names none', async () => {
  const world = await open('members');
  const groups = await world.coordinator('g');
  const { memberId, generation } = await world.stable(groups, 'g');
  const from = { memberId, generation };
  expect(await world.commitInTransaction(PRODUCER, 1, { ...from, generation: 9 })).toBe('ILLEGAL_GENERATION');
  expect(await world.commitInTransaction(PRODUCER, 1, { ...from, memberId: 'x' })).toBe('UNKNOWN_MEMBER_ID');
  expect(await world.commitInTransaction(PRODUCER, 1, from)).toBeUndefined();
  expect(await world.commitInTransaction(PRODUCER, 1)).toBeUndefined();
  const instance = { instanceId: 'i', canRetryWithId: false };
  const joining = world.join(groups, 'g', instance);
  await world.run(100);
  world.join(groups, 'g', { memberId }).catch((error: unknown) => world.failures.push(error));
  const joined = await world.settle(joining);
  const fenced = { memberId: 'earlier', instanceId: 'i', generation: joined.generation };
  expect(await world.commitInTransaction(PRODUCER, 1, fenced)).toBe('FENCED_INSTANCE_ID');
  // The members have no assignment yet.
  const early = { memberId: joined.memberId, generation: joined.generation };
  expect(await world.commitInTransaction(PRODUCER, 1, early)).toBe('ILLEGAL_GENERATION');
});

test('transaction offsets: deletion and expiry leave pending offsets alone', async () => {
  const world = await open('expiry', { offsetsRetentionMs: 20_000, offsetsRetentionCheckMs: 1000 });
  const groups = await world.coordinator('g');
  await world.settle(world.commit(groups, 'g', 1));
  expect(await world.commitInTransaction(PRODUCER, 2)).toBeUndefined();
  await world.run(40_000);
  expect(world.committed(groups, 'g')).toBe(1);
  expect(await world.settle(groups.deleteGroup('g'))).toBe('NON_EMPTY_GROUP');
  expect(await world.settle(groups.deleteOffsets('g', [{ topic: 't', partition: 0 }]))).toMatchObject({
    outcomes: ['UNSTABLE_OFFSET_COMMIT'],
  });
  await world.end(PRODUCER.producerId, PRODUCER.producerEpoch + 1, 'abort');
  await world.run(5000);
  expect(world.committed(groups, 'g')).toBeUndefined();
  expect(groups.list().groups).toEqual([]);
});

test('transaction offsets: the partition of the group is added to the transaction first', async () => {
  const world = await open('added');
  const asked: PartitionInTransaction[] = [];
  const transactionPartitions = {
    add: (partition: PartitionInTransaction) => {
      asked.push(partition);
      return Promise.resolve(partition.transactionalId === 'late' ? ('INVALID_TXN_STATE' as const) : undefined);
    },
  };
  const offsets = [{ topic: 't', topicId: '', partition: 0, offset: 2, leaderEpoch: 0, metadata: '' }];
  const member = { memberId: '', instanceId: null, generation: -1 };
  const request = { ...PRODUCER, ...member, transactionalId: 'app', verifyOnly: false, offsets };
  const groups = await world.coordinatorWith(transactionPartitions);
  expect(await world.settle(groups.commitInTransaction('g', { ...request, generation: 4 }))).toEqual([
    'ILLEGAL_GENERATION',
  ]);
  expect(asked).toEqual([]);
  expect(await world.settle(groups.commitInTransaction('g', request))).toEqual([undefined]);
  const topicId = world.controller.image.topicIds.get('__consumer_offsets');
  expect(asked).toEqual([{ ...PRODUCER, transactionalId: 'app', verifyOnly: false, topicId, partition: 0 }]);
  const late = { ...request, transactionalId: 'late', producerId: 8 };
  expect(await world.settle(groups.commitInTransaction('g', late))).toEqual(['INVALID_TXN_STATE']);
  expect(stable(groups)).toBe('UNSTABLE_OFFSET_COMMIT');
});

test('transaction offsets: a commit that a marker has overtaken is rejected, and begins no transaction', async () => {
  const world = await open('overtaken');
  await world.run(500);
  const responses: (() => void)[] = [];
  const groups = await world.coordinatorWith({
    add: () => new Promise((resolve) => responses.push(() => resolve(undefined))),
  });
  const offsets = [{ topic: 't', topicId: '', partition: 0, offset: 2, leaderEpoch: 0, metadata: '' }];
  const member = { memberId: '', instanceId: null, generation: -1 };
  const request = { ...PRODUCER, ...member, transactionalId: 'app', verifyOnly: true, offsets };
  const overtaken = groups.commitInTransaction('g', request);
  // Clients of the old protocol keep their epoch, so the marker does not fence the commit.
  await world.end(PRODUCER.producerId, PRODUCER.producerEpoch, 'commit');
  responses.shift()?.();
  expect(await world.settle(overtaken)).toEqual(['COORDINATOR_NOT_AVAILABLE']);
  expect(stable(groups)).toBeUndefined();
  expect(groups.inspect(0)?.replica.log.openTransactions).toEqual([]);
  const repeated = groups.commitInTransaction('g', request);
  responses.shift()?.();
  expect(await world.settle(repeated)).toEqual([undefined]);
  expect(stable(groups)).toBe('UNSTABLE_OFFSET_COMMIT');
});
