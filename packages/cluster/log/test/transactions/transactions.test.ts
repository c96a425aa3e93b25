import { recordBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { type LogDirectory, NO_PRODUCERS, type PartitionLog } from '../../src/index.ts';
import { hosted } from '../../src/partition/replica-log.ts';
import { appended, batchOf, LogWorld, PATH, SMALL_LOG, TOPIC } from '../log-world.ts';
import { committed, endTransaction, send, transactionalBatch } from './transaction-world.ts';

const P = { producerId: 7, producerEpoch: 0 };
const Q = { producerId: 8, producerEpoch: 0 };

async function opened(world: LogWorld): Promise<{ directory: LogDirectory; log: PartitionLog }> {
  const directory = await world.open();
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config: SMALL_LOG }));
  log.beginEpoch(0);
  return { directory, log };
}

async function reopened(world: LogWorld): Promise<{ directory: LogDirectory; log: PartitionLog }> {
  const directory = await world.open();
  const log = directory.get(TOPIC, 0);
  if (log === undefined) throw new Error('the log is gone');
  return { directory, log };
}

function replicate(log: PartitionLog): void {
  log.setHighWatermark(log.endOffset);
}

test('transactions: the last stable offset waits for the markers, and for their replication', async () => {
  const { log } = await opened(new LogWorld(1));
  appended(log, batchOf(['a']));
  send(log, P, 0);
  send(log, Q, 0);
  replicate(log);
  expect([log.highWatermark, log.lastStableOffset, log.openTransactions.length]).toEqual([3, 1, 2]);
  endTransaction(log, P, 'commit');
  expect(log.lastStableOffset).toBe(1);
  replicate(log);
  expect(log.lastStableOffset).toBe(2);
  endTransaction(log, Q, 'abort');
  replicate(log);
  expect([log.lastStableOffset, log.endOffset, log.openTransactions.length]).toEqual([5, 5, 0]);
});

test('transactions: a marker raises the epoch, after which the sequence begins at 0', async () => {
  const { log } = await opened(new LogWorld(1));
  send(log, P, 0);
  endTransaction(log, P, 'commit');
  expect(send(log, P, 1)).toMatchObject({ code: 'INVALID_PRODUCER_EPOCH' });
  const next = { ...P, producerEpoch: 1 };
  expect(send(log, next, 1)).toMatchObject({ code: 'OUT_OF_ORDER_SEQUENCE_NUMBER' });
  expect(send(log, next, 0)).toMatchObject({ kind: 'appended', baseOffset: 2 });
  expect(send(log, next, 0)).toMatchObject({ kind: 'duplicate', baseOffset: 2 });
  const plain = recordBatches(transactionalBatch(next, 1, 'x', { transactional: false }));
  expect(log.appendAsLeader(plain, 0)).toMatchObject({ code: 'INVALID_TXN_STATE' });
});

test('transactions: markers of earlier coordinators and epochs are rejected; repeated ones end nothing', async () => {
  const { log } = await opened(new LogWorld(1));
  send(log, P, 0);
  expect(endTransaction(log, P, 'abort', 3)).toMatchObject({ kind: 'appended' });
  expect(endTransaction(log, P, 'abort', 3)).toMatchObject({ kind: 'appended' });
  expect(endTransaction(log, P, 'abort', 2)).toMatchObject({ code: 'TRANSACTION_COORDINATOR_FENCED' });
  const next = { ...P, producerEpoch: 1 };
  send(log, next, 0);
  expect(endTransaction(log, P, 'abort', 3)).toMatchObject({ code: 'INVALID_PRODUCER_EPOCH' });
  expect(endTransaction(log, { ...P, producerEpoch: -1 }, 'abort', 3)).toMatchObject({
    code: 'INVALID_PRODUCER_EPOCH',
  });
  expect(log.openTransactions.length).toBe(1);
  expect(endTransaction(log, next, 'commit', 3)).toMatchObject({ kind: 'appended' });
});

test('transactions: an open one is never forgotten', async () => {
  const world = new LogWorld(1);
  world.config = { ...world.config, producerExpiryMs: 1_000 };
  const { directory, log } = await opened(world);
  send(log, P, 0);
  appended(log, batchOf(['a'], { producerId: 9 }));
  replicate(log);
  await world.pass(5_000);
  directory.applyRetention();
  expect([hosted(log).producerCount, log.lastStableOffset]).toEqual([1, 0]);
});

test('transactions: an older producer goes on after its marker where its sequence was forgotten', async () => {
  const world = new LogWorld(1);
  world.config = { ...world.config, producerExpiryMs: 1_000 };
  const { directory, log } = await opened(world);
  const mark = (): unknown => {
    const end = { producer: P, outcome: 'commit', coordinatorEpoch: 0, raisesEpoch: false } as const;
    return log.endTransaction(end, 0).kind;
  };
  send(log, P, 0);
  expect([mark(), send(log, P, 1).kind, mark()]).toEqual(['appended', 'appended', 'appended']);
  await world.pass(5_000);
  directory.applyRetention();
  expect(hosted(log).producerCount).toBe(0);
  expect([mark(), send(log, P, 2).kind]).toEqual(['appended', 'appended']);
  expect(send(log, P, 4)).toMatchObject({ code: 'OUT_OF_ORDER_SEQUENCE_NUMBER' });
  // One that was never here must begin at 0.
  endTransaction(log, Q, 'commit');
  expect(send(log, { ...Q, producerEpoch: 1 }, 1)).toMatchObject({ code: 'OUT_OF_ORDER_SEQUENCE_NUMBER' });
});

/** Writes aborted and committed transactions, and an open one at the end. */
async function history(world: LogWorld, log: PartitionLog): Promise<string[]> {
  const expected: string[] = [];
  for (let round = 0; round < 30; round++) {
    const [left, right] = [
      { ...P, producerEpoch: round },
      { ...Q, producerEpoch: round },
    ];
    send(log, left, 0, `left ${round}`);
    send(log, right, 0, `right ${round}`);
    appended(log, batchOf([`plain ${round}`]));
    send(log, right, 1, `more ${round}`);
    endTransaction(log, left, 'abort');
    if (round % 10 === 3) await world.pass(40_000);
    endTransaction(log, right, round % 3 === 0 ? 'abort' : 'commit');
    if (round % 3 !== 0) expected.push(`right ${round}`);
    expected.push(`plain ${round}`);
    if (round % 3 !== 0) expected.push(`more ${round}`);
    await world.pass(5);
    replicate(log);
  }
  send(log, { ...P, producerEpoch: 30 }, 0, 'open');
  await world.pass(50);
  replicate(log);
  return expected;
}

test.each(['clean', 'kill', 'power'] as const)(
  'transactions: aborted records stay hidden after a restart (%s)',
  async (how) => {
    for (const directBytesMin of [100, 1e9]) {
      const world = new LogWorld(how);
      world.config = { ...world.config, directBytesMin };
      const { directory, log } = await opened(world);
      const expected = await history(world, log);
      expect(await committed(world, log)).toEqual(expected);
      expect(await committed(world, log, 100_000)).toEqual(expected);
      if (how === 'clean') await world.settle(directory.close({ clean: true }));
      if (how === 'power') world.crash();
      else world.kill();
      const { log: again, directory: reopening } = await reopened(world);
      expect(reopening.damaged).toEqual([]);
      replicate(again);
      expect(again.openTransactions.length).toBe(1);
      expect(again.abortedTransactionCount).toBe(40);
      expect(await committed(world, again)).toEqual(expected);
      await world.pass(40_000);
      expect(await committed(world, again)).toEqual(expected);
    }
  },
);

test('transactions: aborted records stay hidden after a clean stop', async () => {
  const world = new LogWorld(1);
  const { directory, log } = await opened(world);
  const expected = await history(world, log);
  await world.settle(directory.close({ clean: true }));
  world.kill();
  const { log: again } = await reopened(world);
  replicate(again);
  expect((await committed(world, again)).length).toBe(expected.length);
});

test('transactions: records of an open transaction are hidden', async () => {
  const world = new LogWorld(1);
  const { log } = await opened(world);
  send(log, P, 0, 'open');
  replicate(log);
  expect(await committed(world, log)).toEqual([]);
});

test('transactions: a repeated marker does not end the next transaction', async () => {
  const world = new LogWorld(1);
  const { log } = await opened(world);
  send(log, P, 0, 'first');
  endTransaction(log, P, 'abort');
  const next = { ...P, producerEpoch: 1 };
  send(log, next, 0, 'second');
  endTransaction(log, P, 'abort');
  expect(endTransaction(log, next, 'commit')).toMatchObject({ kind: 'appended' });
  replicate(log);
  expect(await committed(world, log)).toEqual(['second']);
});

test('transactions: a truncation opens those whose markers it removes', async () => {
  const world = new LogWorld(1);
  const { log } = await opened(world);
  appended(log, batchOf(['a']));
  send(log, P, 0, 'b');
  replicate(log);
  endTransaction(log, P, 'abort');
  await world.pass(40_000);
  await world.settle(log.truncateTo(2));
  expect([log.openTransactions.length, log.lastStableOffset]).toEqual([1, 1]);
  log.beginEpoch(1);
  endTransaction(log, P, 'commit');
  replicate(log);
  expect(await committed(world, log)).toEqual(['a', 'b']);
  await world.pass(40_000);
  expect(log.abortedTransactionCount).toBe(0);
  expect(await committed(world, log)).toEqual(['a', 'b']);
});

test('transactions: a follower that begins later has the open ones', async () => {
  const world = new LogWorld(1);
  const { directory, log } = await opened(world);
  send(log, P, 0, 'a');
  send(log, Q, 0, 'b');
  endTransaction(log, Q, 'commit');
  const other = await world.settle(
    directory.create({ topicId: TOPIC, partition: 1, incarnation: 1, config: SMALL_LOG }),
  );
  await world.settle(other.resetTo(2, log.epochs.entries, log.producerSnapshot(2)));
  expect(other.openTransactions.length).toBe(1);
  const { parts } = await log.read(2, { maxBytes: 1_000, end: 3, minOneBatch: true });
  for (const part of parts) other.appendAsFollower(recordBatches(part.slice()));
  replicate(other);
  expect([other.openTransactions.length, other.endOffset, other.lastStableOffset]).toEqual([1, 3, 2]);
});

test('transactions: a damaged list of aborted ones is rebuilt, and repaired by the scrub', async () => {
  const world = new LogWorld(1);
  const { directory, log } = await opened(world);
  const expected = await history(world, log);
  await world.settle(directory.close({ clean: true }));
  world.kill();
  const lists = world.disk.files().filter(({ path }) => path.endsWith('.aborted'));
  expect(lists.length).toBeGreaterThan(1);
  for (const { path } of lists) world.disk.flipBit(path, 100);
  const before = lists.map(({ path }) => world.disk.contents(path));
  const { log: again } = await reopened(world);
  replicate(again);
  expect(await committed(world, again)).toEqual(expected);
  const check = hosted(again).openForCheck();
  await world.settle(check.repair((work) => work()));
  expect(lists.every(({ path }, index) => `${world.disk.contents(path)}` !== `${before[index]}`)).toBe(true);
  expect(await committed(world, again)).toEqual(expected);
  expect(lists[0]?.path.startsWith(PATH)).toBe(true);
});

test('transactions: one whose marker lies after a damage is open again, although the state file has ended it', async () => {
  const world = new LogWorld('damage below the state');
  const { directory, log } = await opened(world);
  send(log, P, 0, 'aborted');
  appended(log, batchOf(['plain']));
  appended(log, batchOf(['damaged']));
  endTransaction(log, P, 'abort');
  replicate(log);
  await world.settle(directory.close({ clean: true }));
  world.kill();
  // After a start and a kill, recovery reads the end of the log.
  await world.open();
  world.kill();
  const [segment] = world.disk.files().filter(({ path }) => path.endsWith('.log'));
  const bytes = world.disk.contents(segment?.path ?? '') ?? [];
  world.disk.flipBit(segment?.path ?? '', Buffer.from(bytes).indexOf('damaged'));

  const { log: again } = await reopened(world);
  const { damagedAt, highWatermark, lastStableOffset } = again;
  expect({ damagedAt, highWatermark, lastStableOffset }).toEqual({
    damagedAt: 2,
    highWatermark: 2,
    lastStableOffset: 0,
  });
  expect(await committed(world, again)).toEqual([]);
  await world.settle(again.dropDamage());
  expect(again.openTransactions).toHaveLength(1);
});

test.each(['dropped', 'reset'])(
  'transactions: damage that ends the rebuild after a truncation holds the last stable offset until it is %s',
  async (repair) => {
    const world = new LogWorld(1);
    const first = await opened(world);
    send(first.log, P, 0);
    send(first.log, P, 1);
    endTransaction(first.log, P, 'abort');
    await world.settle(first.directory.close({ clean: true }));
    world.kill();
    const { log } = await reopened(world);
    replicate(log);
    const segment = world.disk.files().find(({ path }) => path.includes(TOPIC) && path.endsWith('.log'));
    world.disk.flipBit(segment?.path ?? '', 30, 0);
    await world.settle(log.truncateTo(2));
    expect([log.damagedAt, log.highWatermark, log.lastStableOffset]).toEqual([0, 2, 0]);
    await world.settle(repair === 'dropped' ? log.dropDamage() : log.resetTo(0, [], NO_PRODUCERS));
    log.beginEpoch(1);
    appended(log, batchOf(['a']));
    replicate(log);
    expect([log.damagedAt, log.lastStableOffset]).toEqual([undefined, 1]);
  },
);
