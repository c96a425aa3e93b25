import { concatBytes, sleep } from '@moldau/base';
import { recordBatches } from '@moldau/records';
import { expect, test } from 'vitest';
import { type LogConfig, type LogDirectory, NO_PRODUCERS, type PartitionLog, type RefillSource } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { COMPACTED, createLog, DAY_MS, LIMITS, pairsOf, put, reopen } from './compaction/compaction-world.ts';
import { appended, LogWorld, readAll, SMALL_LOG, TOPIC } from './log-world.ts';
import { committed, endTransaction, send, transactionalBatch } from './transactions/transaction-world.ts';

const TIERED = { ...SMALL_LOG, isTiered: true };
const FILLER = 'x'.repeat(60);

/** Returns the log as it is now, as a source. The source knows no epochs, so those of the batches count. */
async function copyOf(world: LogWorld, log: PartitionLog): Promise<RefillSource> {
  const parts: Uint8Array[] = [];
  for (let from = 0; from < log.endOffset; ) {
    const limits = { maxBytes: 900, end: log.endOffset, minOneBatch: true };
    const read = await world.settle(Promise.resolve(log.read(from, limits)));
    parts.push(concatBytes(read.parts));
    from = read.nextOffset;
  }
  const pieces = parts.map((bytes) => ({ writtenMs: 1000, read: async () => bytes }));
  return {
    open: async () => ({ start: 0, bytes: concatBytes(parts).length, epochs: [], pieces }),
    deletedBelow: () => 0,
    bytesPerSecondMax: () => 1e9,
  };
}

/** Returns a log of three epochs, with transactions across every offset, which has lost its records below 41. */
async function shortLog(seed: string, how: 'evicted' | 'small') {
  const world = new LogWorld(seed);
  world.hasSharedFile = true;
  const directory = await world.open();
  const log = await createLog(world, directory, TIERED);
  for (let round = 0; round < 16; round++) {
    if (round % 6 === 5) log.beginEpoch(round);
    send(log, { producerId: round, producerEpoch: 0 }, 0, `value-${round}`);
    put(log, [['plain', FILLER]]);
    if (round > 0) endTransaction(log, { producerId: round - 1, producerEpoch: 0 }, round % 3 ? 'commit' : 'abort');
    await world.pass(50);
  }
  endTransaction(log, { producerId: 15, producerEpoch: 0 }, 'abort');
  log.setHighWatermark(log.endOffset);
  const source = await copyOf(world, log);
  const content = {
    records: await readAll(world, log),
    values: await committed(world, log),
    epochs: log.epochs.entries,
  };
  if (how === 'evicted') log.advanceStartOffset(41);
  else {
    const read = log.read(41, { maxBytes: 10_000, end: 48, minOneBatch: true });
    const last = concatBytes((await world.settle(Promise.resolve(read))).parts);
    await world.settle(log.resetTo(41, [{ epoch: 11, startOffset: 41 }], NO_PRODUCERS));
    await world.settle(directory.checkpoint());
    log.appendAsFollower(recordBatches(last));
    log.setHighWatermark(log.endOffset);
  }
  await world.settle(directory.checkpoint());
  expect([log.endOffset, hosted(log).isSharing]).toEqual([48, how === 'small']);
  return { world, directory, log, source, content };
}

function segmentFiles(world: LogWorld): string[] {
  return world.disk.files().flatMap(({ path }) => (path.endsWith('.log') ? path : []));
}

test.each(['evicted', 'small'] as const)(
  'refill: a crash after any event leaves the short or the whole log (%s)',
  async (how) => {
    const seen = { short: 0, whole: 0 };
    for (let [events, isDone] = [1, false]; !isDone; events += 2) {
      const { world, directory, log, source, content } = await shortLog('crash', how);
      const refill = async (): Promise<void> => {
        expect(await directory.refill(log, source)).toMatchObject({ kind: 'refilled' });
        await directory.checkpoint();
        isDone = true;
      };
      const failures: unknown[] = [];
      refill().catch((error: unknown) => failures.push(error));
      await world.scheduler.run({ eventsMax: events, until: () => isDone });
      expect(failures).toEqual([]);
      if (events % 3 === 0) world.kill();
      else world.crash();
      const [again, found] = await reopen(world, TIERED);
      expect([again.damaged, segmentFiles(world).length]).toEqual([[], hosted(found).segmentCount]);
      seen[found.startOffset === 0 ? 'whole' : 'short']++;
      if (found.startOffset > 0) await world.settle(again.refill(found, source));
      expect(await readAll(world, found)).toEqual(content.records);
      expect(await committed(world, found)).toEqual(content.values);
      expect(found.epochs.entries).toEqual(content.epochs);
    }
    expect(Math.min(seen.short, seen.whole)).toBeGreaterThan(2);
  },
);

test.each<[string, (directory: LogDirectory, log: PartitionLog) => Promise<unknown>]>([
  ['truncation', (_, log) => log.truncateTo(44)],
  ['reset', (_, log) => log.resetTo(41, [], NO_PRODUCERS)],
  ['higher start', async (_, log) => log.advanceStartOffset(42)],
  ['deletion', (directory) => directory.delete(TOPIC, 0)],
  ['stop', (directory) => directory.close({ clean: true })],
])('refill: a %s ends it, and its files are removed', async (_, change) => {
  const { world, directory, log, source } = await shortLog('ended', 'evicted');
  const part = await source.open({ start: 41, end: 41 });
  const { timers } = world.running ?? world.ports();
  const slow = part?.pieces.map((piece) => ({ ...piece, read: () => sleep(timers, 1000).then(piece.read) })) ?? [];
  const outcome = directory.refill(log, { ...source, open: async () => part && { ...part, pieces: slow } });
  const isNew = (path: string): boolean => path.endsWith('.1.log');
  await world.scheduler.run({ until: () => segmentFiles(world).some(isNew), untilMs: world.scheduler.nowMs + 9000 });
  expect(segmentFiles(world).some(isNew)).toBe(true);
  await world.settle(change(directory, log));
  expect(await world.settle(outcome)).toEqual({ kind: 'busy' });
  expect([segmentFiles(world).filter(isNew), world.offline]).toEqual([[], []]);
});

test('refill: records that were deleted meanwhile stay deleted, and another history is refused', async () => {
  const { world, directory, log, source } = await shortLog('deleted', 'evicted');
  const part = await source.open({ start: 41, end: 41 });
  const foreign = async () => part && { ...part, epochs: [{ epoch: 2, startOffset: 0 }] };
  expect(await world.settle(directory.refill(log, { ...source, open: foreign }))).toMatchObject({ reason: 'mismatch' });
  await world.settle(directory.refill(log, { ...source, deletedBelow: () => 7 }));
  expect(log.startOffset).toBe(7);
});

test('refill: it yields to appends, and leaves a tenth of the disk', async () => {
  const durationMs = async (appendedBytes: number): Promise<number> => {
    const world = new LogWorld('rate');
    const directory = await world.open();
    const log = await createLog(world, directory, { ...TIERED, segmentBytesMax: 100_000 });
    for (let count = 0; count < 40; count++) put(log, [['key', 'x'.repeat(10_000)]]);
    const source = { ...(await copyOf(world, log)), bytesPerSecondMax: () => 100_000 };
    await world.settle(log.resetTo(40, [{ epoch: 1, startOffset: 40 }], NO_PRODUCERS));
    await world.settle(directory.checkpoint());
    world.disk.capacityBytes = world.disk.usedBytes() + 420_000;
    expect(await world.settle(directory.refill(log, source))).toMatchObject({ reason: 'space' });
    world.disk.capacityBytes = 1e9;
    const [startMs, outcome] = [world.scheduler.nowMs, directory.refill(log, source)];
    for (; log.startOffset > 0; await world.pass(100)) put(log, [['key', 'x'.repeat(appendedBytes)]]);
    await outcome;
    return world.scheduler.nowMs - startMs;
  };
  expect(await durationMs(0)).toBeCloseTo(4000, -3);
  expect(await durationMs(5000)).toBeGreaterThan(6500);
});

async function compactedLog(seed: string) {
  const world = new LogWorld(seed);
  const directory = await world.open();
  const config: LogConfig = { ...COMPACTED, isTiered: true };
  const log = await createLog(world, directory, config);
  const compact = async (cleanableEnd: number): Promise<void> => {
    directory.startCompaction(() => ({ ...LIMITS, backoffMs: 600_000 }));
    log.setBounds({ evictableEnd: 0, cleanableEnd });
    for (let rounds = 0; rounds < 3; rounds++) {
      for (let count = 0; count < 20; count++) put(log, [['other', FILLER]]);
      await world.pass(DAY_MS + 700_000);
    }
  };
  const pairs = async () => (await pairsOf(world, log)).filter((pair) => !pair.includes('other'));
  return { world, directory, log, compact, pairs };
}

test('refill: a value that comes back goes before its tombstone', async () => {
  const { world, directory, log, compact, pairs } = await compactedLog('value');
  put(log, [['gone', 'value']]);
  put(log, [['stays', 'value']]);
  put(log, [['gone', null]]);
  for (let count = 0; count < 30; count++) put(log, [[`other${count}`, FILLER]]);
  const source = await copyOf(world, log);
  log.advanceStartOffset(2);
  await compact(0);
  expect(await pairs()).toEqual(['2 gone=null']);
  await world.settle(directory.refill(log, source));
  expect(await pairs()).toEqual(['0 gone=value', '1 stays=value', '2 gone=null']);
  await compact(Infinity);
  expect(await pairs()).toEqual(['1 stays=value']);
});

test('refill: compaction keeps the marker of a transaction whose records are evicted', async () => {
  const { world, directory, log, compact } = await compactedLog('marker');
  const sender = { producerId: 7, producerEpoch: 0 };
  appended(log, transactionalBatch(sender, 0, 'value', { key: 'key' }));
  const source = await copyOf(world, log);
  endTransaction(log, sender, 'commit');
  const whole = await world.settle(Promise.resolve(log.read(1, { maxBytes: 1, end: 2, minOneBatch: true })));
  const markerBytes = concatBytes(whole.parts);
  await world.settle(log.resetTo(1, [{ epoch: 1, startOffset: 1 }], NO_PRODUCERS));
  log.appendAsFollower(recordBatches(markerBytes));
  await compact(Infinity);
  await world.settle(directory.refill(log, source));
  expect((await readAll(world, log)).slice(0, 2).map(({ offset }) => offset)).toEqual([0, 1]);
});
