import { errorCodeFromNumber } from '@moldau/base';
import { alterShareGroupOffsets, consumerGroupHeartbeat, deleteGroups, offsetCommit } from '@moldau/kafka-protocol';
import { HEAP_PERCENTS } from '@moldau/metadata';
import {
  ApiService,
  DescribeProblemsRequest,
  ShareCoordinationService,
  ShareStateBatch,
  WriteShareStateRequest,
} from '@moldau/proto';
import { expect, test } from 'vitest';
import { GroupWorld } from '../../support/group-world.ts';

/** Returns the heap of which this kind of state may take 128 KiB. */
function heapFor(kind: keyof typeof HEAP_PERCENTS.broker): number {
  return Math.ceil((128 * 1024 * 100) / HEAP_PERCENTS.broker[kind]);
}

const LONG = 'x'.repeat(4000);

class World extends GroupWorld {
  static async open(seed: string, heapBytes: number): Promise<World> {
    const world = new World(seed);
    await world.openWith(1);
    await world.restart(heapBytes);
    return world;
  }

  async restart(heapBytes: number): Promise<void> {
    this.kill(1);
    await this.startBroker(1, { heapBytes });
    await this.run(6000);
    await this.coordinatorId('g');
  }

  async store(groupId: string, committedMetadata: string, partitionIndex = 0): Promise<string> {
    const topics = [{ name: 't', partitions: [{ partitionIndex, committedOffset: 7, committedMetadata }] }];
    const response = await this.kafka(1).ask(offsetCommit, 8, { groupId, topics });
    return nameOf(response.topics[0]?.partitions[0]?.errorCode);
  }

  /** Creates the state of a share group. The first request only creates the topic of the states. */
  async startShareGroup(groupId: string, partitionIndex = 0): Promise<string> {
    const topics = [{ topicName: 't', partitions: [{ partitionIndex, startOffset: 0 }] }];
    const { errorCode, responses } = await this.kafka(1).ask(alterShareGroupOffsets, 0, { groupId, topics });
    return nameOf(errorCode || responses[0]?.partitions[0]?.errorCode);
  }

  async delete(groupId: string): Promise<string> {
    return nameOf((await this.kafka(1).ask(deleteGroups, 2, { groupsNames: [groupId] })).results[0]?.errorCode);
  }
}

function nameOf(errorCode = -1): string {
  return errorCode === 0 ? 'none' : errorCodeFromNumber(errorCode);
}

/** Repeats a request until it is refused. Returns how many were accepted, and the error. */
async function fill(request: (at: number) => Promise<string | undefined>): Promise<[number, string]> {
  for (let at = 0; at < 50; at++) {
    const error = (await request(at)) ?? 'none';
    if (error !== 'none') return [at, error];
  }
  return [50, 'none'];
}

test('budgets: offsets are refused when they fill their share of the heap, and fit again after a deletion', async () => {
  const world = await World.open('offsets', 2 * heapFor('offsets'));
  expect(await world.store('small', '9')).toBe('none');
  expect(await fill((at) => world.store(`g${at}`, LONG))).toEqual([31, 'INVALID_COMMIT_OFFSET_SIZE']);
  expect(world.ring.events().findLast(({ level }) => level === 'warn')?.fields).toMatchObject({
    refused: 'more offsets',
  });
  expect(await world.store('small', LONG)).toBe('INVALID_COMMIT_OFFSET_SIZE');
  expect(await world.delete('g0')).toBe('none');
  expect(await world.store('g31', LONG)).toBe('none');
  expect(await world.store('g1', '')).toBe('none');
  expect(await world.store('g32', LONG)).toBe('none');
});

test('budgets: offsets beyond the budget are loaded, and can be committed again', async () => {
  const world = await World.open('smaller heap', 2 * heapFor('offsets'));
  for (const groupId of ['a', 'b', 'c']) await world.store(groupId, LONG);
  await world.store('small', '9');
  await world.restart(1024);
  expect(world.committed(world.broker(1).groups, 'b')).toBe(7);
  expect([await world.store('b', LONG), await world.store('small', '10')]).toEqual(['none', 'none']);
  expect(await world.store('small', '', 1)).toBe('INVALID_COMMIT_OFFSET_SIZE');
});

test('budgets: groups with long ids are refused, although their offsets are small', async () => {
  const world = await World.open('long ids', heapFor('groups'));
  expect(await fill((at) => world.store(`${at}${LONG}`, ''))).toEqual([13, 'INVALID_COMMIT_OFFSET_SIZE']);
  expect(await world.delete(`0${LONG}`)).toBe('none');
  expect(await world.store(`next${LONG}`, '')).toBe('none');
});

test('budgets: new members of either protocol are refused, and those that are there go on', async () => {
  const world = await World.open('members', heapFor('groups'));
  const { groups } = world.broker(1);
  const protocols = [{ name: 'range', metadata: new Uint8Array(50_000) }];
  const join = (groupId: string, more = {}) => world.settle(world.join(groups, groupId, { protocols, ...more }));
  const beat = async (memberId: string, memberEpoch: number, subscribedTopicNames = ['t']): Promise<string> => {
    const request = { groupId: 'modern', memberId, memberEpoch, subscribedTopicNames, rebalanceTimeoutMs: 10_000 };
    return nameOf((await world.kafka(1).ask(consumerGroupHeartbeat, 1, { ...request, topicPartitions: [] })).errorCode);
  };
  expect(await beat('first', 0)).toBe('none');
  const { memberId } = await join('classic');
  await join('static', { instanceId: 'pod' });
  expect(await fill(async (at) => (await join(`g${at}`)).error)).toEqual([1, 'GROUP_MAX_SIZE_REACHED']);
  expect([await beat('second', 0), await beat('first', 0)]).toEqual(['GROUP_MAX_SIZE_REACHED', 'none']);
  expect((await join('classic', { memberId })).error).toBeUndefined();
  expect((await join('static', { instanceId: 'pod' })).error).toBeUndefined();
  groups.leave('classic', [{ memberId, instanceId: null }]);
  const topics = Array.from({ length: 20 }, (_, at) => `${at}`.padEnd(1000, 'x'));
  expect([await beat('second', 0, topics), await beat('third', 0)]).toEqual(['none', 'GROUP_MAX_SIZE_REACHED']);
  expect([await beat('second', -1), await beat('third', 0)]).toEqual(['none', 'none']);
});

test('budgets: new transactional ids are refused, and known ones go on, also beyond the budget', async () => {
  const world = await World.open('transactions', heapFor('transactional ids'));
  const initialize = async (id: string): Promise<string | undefined> =>
    (await world.settle(world.broker(1).transactions.initialize(id, { timeoutMs: 1000, current: undefined }))).error;
  await world.settle(world.broker(1).transactions.find('x'));
  await world.run(1000);
  expect(await fill((at) => initialize(`${at}${LONG}`))).toEqual([16, 'POLICY_VIOLATION']);
  await world.restart(1024);
  expect([await initialize(`0${LONG}`), await initialize('new')]).toEqual([undefined, 'POLICY_VIOLATION']);
});

test('budgets: open transactions count, also after a restart, and a small one always goes on', async () => {
  const world = await World.open('open transactions', heapFor('transactional ids'));
  const many = Array.from({ length: 2_000 }, (_, partition) => ({ topic: 't', partition }));
  const open = async (id: string, partitions: typeof many): Promise<string | undefined> => {
    const { transactions } = world.broker(1);
    const response = await world.settle(transactions.initialize(id, { timeoutMs: 60_000, current: undefined }));
    return response.error ?? (await world.settle(transactions.add(id, response, partitions)));
  };
  await world.settle(world.broker(1).transactions.find('x'));
  await world.run(1000);
  expect([await open('a', many), await open('b', many)]).toEqual([undefined, undefined]);
  await world.restart(heapFor('transactional ids'));
  expect([await open('c', many), await open('c', many.slice(0, 1))]).toEqual(['TRANSACTION_ABORTABLE', undefined]);
});

test('budgets: states of share groups are refused, and fit again after a deletion', async () => {
  const world = await World.open('share states', heapFor('share states'));
  const start = (at: number): Promise<string> => world.startShareGroup(`${at >> 1}${LONG}`, at % 2);
  await start(0);
  await world.run(1000);
  expect(await fill(start)).toEqual([8, 'COORDINATOR_NOT_AVAILABLE']);
  expect(await world.delete(`0${LONG}`)).toBe('none');
  expect(await start(8)).toBe('none');
});

test('budgets: new windows of rate limits are refused, and stored ones go on, also beyond the budget', async () => {
  const world = await World.open('rate windows', heapFor('share states'));
  const store = async (groupId: string, sequence = 1): Promise<string> => {
    const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
    const window = { writer: 'w', sequence, uses: [{ atMs: 1, count: 1 }], expiresMs: 2 ** 50 };
    const request = { groupId, topicId: world.topicId, window, seenWriter: '', seenSequence: 0 };
    const stored = channel.call(ShareCoordinationService.storeRateWindow, request, { timeoutMs: 5_000 });
    return nameOf((await world.settle(stored)).errorCode);
  };
  await world.startShareGroup('q');
  await world.run(1000);
  expect(await fill((at) => store(`q${at}`))).toEqual([19, 'COORDINATOR_NOT_AVAILABLE']);
  expect(await world.startShareGroup('other')).toBe('COORDINATOR_NOT_AVAILABLE');
  await world.restart(1024);
  expect([await store('q0', 2), await store('new')]).toEqual(['none', 'COORDINATOR_NOT_AVAILABLE']);
});

test('budgets: the unfinished jobs of a share state count, and are stored beyond the budget', async () => {
  const world = await World.open('jobs', heapFor('share states'));
  await world.startShareGroup('q');
  await world.run(1000);
  expect(await world.startShareGroup('q')).toBe('none');
  const key = { groupId: 'q', topicId: world.topicId, partition: 0 };
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
  const options = { timeoutMs: 5_000 };
  const opened = channel.call(ShareCoordinationService.openShareState, { ...key, leaderEpoch: 9, epochs: [] }, options);
  const { stateEpoch } = await world.settle(opened);
  const write = async (sequence: number, startOffset: number): Promise<string> => {
    const batches = Array.from({ length: 1000 }, (_, at) =>
      ShareStateBatch.create({ firstOffset: 2 * at, endOffset: 2 * at + 1, state: 'acknowledged' }),
    );
    const request = WriteShareStateRequest.create({
      ...key,
      stateEpoch,
      leaderEpoch: 9,
      sequence,
      startOffset,
      batches,
    });
    return nameOf(
      (await world.settle(channel.call(ShareCoordinationService.writeShareState, request, options))).errorCode,
    );
  };
  expect([await write(2, 0), await world.startShareGroup('other')]).toEqual(['none', 'COORDINATOR_NOT_AVAILABLE']);
  expect([await write(3, 2000), await world.startShareGroup('other')]).toEqual(['none', 'none']);
});

test('budgets: one that refuses is a problem, until there is room again', async () => {
  const world = await World.open('problem', 2 * heapFor('offsets'));
  const summaries = async (): Promise<string[]> => {
    const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test' });
    const asked = channel.call(ApiService.describeProblems, DescribeProblemsRequest.create({}), { timeoutMs: 20_000 });
    return (await world.settle(asked)).problems.flatMap(({ kind, summary }) => (kind === 'memory-full' ? summary : []));
  };
  expect(await summaries()).toEqual([]);
  await fill((at) => world.store(`g${at >> 2}`, LONG, at % 4));
  expect(await summaries()).toEqual(['broker 1 refuses more offsets']);
  await world.delete('g0');
  expect(await summaries()).toEqual([]);
});
