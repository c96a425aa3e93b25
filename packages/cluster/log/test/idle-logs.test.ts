import { present } from '@moldau/base';
import { afterEach, describe, expect, test, vi } from 'vitest';
import type { LogConfig, LogDirectory, PartitionLog } from '../src/index.ts';
import { LogWriter } from '../src/partition/log-writer.ts';
import { hosted, ReplicaLog } from '../src/partition/replica-log.ts';
import { COMPACTED, LIMITS } from './compaction/compaction-world.ts';
import { appended, batchOf, LogWorld, PATH, readAll, SMALL, SMALL_LOG, TOPIC } from './log-world.ts';
import { endTransaction, send } from './transactions/transaction-world.ts';

/** More than two pages of the checkpoint. */
const LOG_COUNT = 600;
/** Too large for the shared file, since it would roll a segment. */
const LARGE = 'x'.repeat(2_000);

afterEach(() => vi.restoreAllMocks());

async function created(world: LogWorld, count: number, config: LogConfig): Promise<LogDirectory> {
  const directory = await world.open();
  const replicas = Array.from({ length: count }, (_, partition) => ({ topicId: TOPIC, partition, incarnation: 1 }));
  const logs = await world.settle(Promise.all(replicas.map((replica) => directory.create({ ...replica, config }))));
  for (const log of logs) log.beginEpoch(0);
  return directory;
}

const logOf = (directory: LogDirectory, partition: number): PartitionLog =>
  present(directory.get(TOPIC, partition), 'the log');

const sampleOf = (directory: LogDirectory, name: string): number | undefined =>
  [...directory.samples()].find((sample) => sample.name === `moldau_log_${name}`)?.value;

describe('idle logs', () => {
  test('an empty log has no directory, and survives every kind of stop', async () => {
    const world = new LogWorld(1);
    let directory = await created(world, LOG_COUNT, SMALL_LOG);
    await world.settle(directory.delete(TOPIC, 300));
    await world.settle(directory.moveToStray([logOf(directory, 301).name]));
    for (const isClean of [false, true, false]) {
      if (isClean) await world.settle(directory.close({ clean: true }));
      world.crash();
      directory = await world.open();
      expect([[...directory.logs()].length, directory.damaged]).toEqual([LOG_COUNT - 2, []]);
    }
    const entries = await world.settle(present(world.running, 'the ports').disk.list(PATH));
    expect(entries.filter(({ kind }) => kind === 'directory').map(({ name }) => name)).toEqual(['journal', 'lock']);
  });

  test('a log whose directory is lost is damaged, not empty', async () => {
    const world = new LogWorld(2);
    const directory = await created(world, 2, SMALL_LOG);
    const log = logOf(directory, 1);
    appended(log, batchOf(['x'.repeat(2_000)]));
    await world.settle(directory.close({ clean: true }));
    world.kill();
    await world.settle(world.ports().disk.removeDirectory(log.directory));
    world.kill();
    const again = await world.open();
    expect([again.verdict, again.damaged]).toEqual(['damaged', [log.name]]);
  });

  test('checkpoints, retention, the cleaner and monitoring visit only the log that changes', async () => {
    const world = new LogWorld(3);
    const directory = await created(world, LOG_COUNT, { ...COMPACTED, retentionMs: 1e9 });
    directory.startCompaction(() => LIMITS);
    const batch = (): Uint8Array => batchOf(['value'], { timestampMs: -1 });
    for (const partition of [0, 1, 599]) appended(logOf(directory, partition), batch());
    const passes = async (): Promise<void> => {
      directory.applyRetention();
      directory.samples();
      directory.topicSizes();
      directory.unstableLogs();
      await world.pass(SMALL.checkpointMs + 1_000);
    };
    await passes();
    await passes();
    directory.continueFrom(Number.MAX_SAFE_INTEGER);
    await passes();
    const spies = [
      ...(['applyRetention', 'planCompaction'] as const).map((name) => vi.spyOn(ReplicaLog.prototype, name)),
      vi.spyOn(ReplicaLog.prototype, 'sizeBytes', 'get'),
    ];
    const captures = vi.spyOn(LogWriter.prototype, 'capture');
    appended(logOf(directory, 1), batch());
    await passes();
    expect(new Set(spies.flatMap((spy) => spy.mock.contexts))).toEqual(new Set([logOf(directory, 1)]));
    const { writer } = hosted(logOf(directory, 1));
    expect(new Set(captures.mock.contexts.map((each) => each === writer))).toEqual(new Set([true]));
    expect(sampleOf(directory, 'size_bytes')).toBe(4 * batch().length);
    await world.settle(directory.delete(TOPIC, 1));
    expect(sampleOf(directory, 'size_bytes')).toBe(2 * batch().length);
  });

  test('the size of a topic follows appends, retention, new copies and deletions', async () => {
    const world = new LogWorld(10);
    const directory = await created(world, 3, { ...SMALL_LOG, retentionBytes: 1 });
    const sizes = () => [...directory.topicSizes()].map(([id, each]) => [id, each.sizeBytes, each.partitions]);
    expect(sizes()).toEqual([[TOPIC, 0, [0, 1, 2]]]);
    const log = logOf(directory, 1);
    for (let round = 0; round < 3; round++) {
      appended(log, batchOf([LARGE]));
      await world.pass(SMALL.checkpointMs + 1_000);
    }
    const fullBytes = 3 * batchOf([LARGE]).length;
    expect(sizes()).toEqual([[TOPIC, fullBytes, [0, 1, 2]]]);
    log.setHighWatermark(3);
    directory.applyRetention();
    await world.pass(SMALL.checkpointMs + 1_000);
    expect(log.sizeBytes).toBeLessThan(fullBytes);
    await world.settle(directory.beginNewCopy(log, 0));
    expect(sizes()).toEqual([[TOPIC, log.sizeBytes, [0, 1, 2]]]);
    await world.settle(directory.replaceWithNewCopy(log));
    await world.settle(directory.delete(TOPIC, 0));
    expect(sizes()).toEqual([[TOPIC, 0, [2, 1]]]);
    for (const partition of [1, 2]) await world.settle(directory.delete(TOPIC, partition));
    expect(sizes()).toEqual([]);
  });

  test('a log is unstable while an open transaction has records below its high watermark', async () => {
    const world = new LogWorld(11);
    const directory = await created(world, 2, SMALL_LOG);
    const log = logOf(directory, 1);
    const sender = { producerId: 7, producerEpoch: 0 };
    send(log, sender, 0);
    expect(directory.unstableLogs()).toHaveLength(0);
    log.setHighWatermark(1);
    expect(directory.unstableLogs().map(({ name }) => name.partition)).toEqual([1]);
    endTransaction(log, sender, 'commit');
    log.setHighWatermark(2);
    expect(directory.unstableLogs()).toHaveLength(0);
  });

  test('a high watermark that alone has changed reaches the checkpoint', async () => {
    const world = new LogWorld(4);
    const directory = await created(world, 2, SMALL_LOG);
    appended(logOf(directory, 0), batchOf(['value']));
    for (let round = 0; round < 3; round++) {
      if (round === 2) logOf(directory, 0).setHighWatermark(1);
      appended(logOf(directory, 1), batchOf(['value']));
      await world.pass(SMALL.checkpointMs + 1_000);
    }
    world.crash();
    expect(logOf(await world.open(), 0).highWatermark).toBe(1);
  });

  test('a clean stop writes no file of a log that has not changed since the last one', async () => {
    const world = new LogWorld(5);
    const first = await created(world, 1, SMALL_LOG);
    appended(logOf(first, 0), batchOf(['x'.repeat(2_000)], { producerId: 7 }));
    await world.settle(first.close({ clean: true }));
    world.kill();
    const directory = await world.open();
    world.disk.inject({ operation: 'write', pathPart: TOPIC, code: 'EIO' });
    await world.settle(directory.close({ clean: true }));
    expect(world.offline).toEqual([]);
  });
});

test('shared file: many logs keep their records through a checkpoint in slices, with appends meanwhile', async () => {
  const world = new LogWorld(6);
  world.hasSharedFile = true;
  const directory = await created(world, LOG_COUNT, SMALL_LOG);
  for (let round = 0; round < 3; round++) {
    for (const log of directory.logs()) appended(log, batchOf(['value']));
    await world.pass(round < 2 ? 3 : 1_000);
  }
  world.crash();
  const again = await world.open();
  const found = [...again.logs()].filter((log) => log.endOffset === 3 && !hosted(log).hasFiles);
  expect([again.verdict, found.length]).toEqual(['crashed-intact', LOG_COUNT]);
});

test('many changed logs: no turn of a checkpoint or of retention visits more than a slice of them', async () => {
  const world = new LogWorld(7);
  world.hasSharedFile = true;
  world.config = { ...SMALL, checkpointBytes: 1_000_000, sliceLogs: 50 };
  const directory = await created(world, LOG_COUNT, SMALL_LOG);
  for (const log of directory.logs()) appended(log, batchOf(['value']));
  await world.pass(1_000);
  for (const name of ['share', 'applyRetention'] as const) {
    for (const log of directory.logs()) appended(log, batchOf(['value']));
    const prototype: object = name === 'share' ? LogWriter.prototype : ReplicaLog.prototype;
    const methods = prototype as Record<typeof name, (...rest: unknown[]) => unknown>;
    const visit = methods[name];
    const turns: number[] = [];
    vi.spyOn(methods, name).mockImplementation(function (this: unknown, ...rest: unknown[]) {
      turns.push(world.scheduler.eventCount);
      return Reflect.apply(visit, this, rest);
    });
    if (name === 'applyRetention') directory.applyRetention();
    await world.pass(SMALL.checkpointMs + 1_000);
    expect(turns.length).toBeGreaterThanOrEqual(LOG_COUNT);
    expect(Math.max(...turns.map((turn) => turns.filter((each) => each === turn).length))).toBe(50);
  }
});

test.each([
  ['an append', (log: PartitionLog): unknown => appended(log, batchOf(['more'])), ['value', 'more']],
  ['a large append', (log: PartitionLog): unknown => appended(log, batchOf([LARGE])), ['value', LARGE]],
  ['a truncation', (log: PartitionLog): unknown => log.truncateTo(0), []],
  ['a deletion', (_: PartitionLog, directory: LogDirectory): unknown => directory.delete(TOPIC, 0), undefined],
])('many changed logs: a checkpoint includes %s of a log that it has captured ahead', async (_, change, expected) => {
  const world = new LogWorld(8);
  world.hasSharedFile = true;
  world.config = { ...SMALL, checkpointBytes: 1_000_000, sliceLogs: 2 };
  const directory = await created(world, 8, SMALL_LOG);
  await world.pass(1_000);
  for (const log of directory.logs()) appended(log, batchOf(['value']));
  const first = logOf(directory, 0);
  const seventh = hosted(logOf(directory, 6)).writer;
  const { share } = LogWriter.prototype;
  const changes: unknown[] = [];
  vi.spyOn(LogWriter.prototype, 'share').mockImplementation(function (this: LogWriter, nowMs) {
    if (hosted(first).isSharing && this === seventh && changes.length === 0) changes.push(change(first, directory));
    return share.call(this, nowMs);
  });
  const before = present(sampleOf(directory, 'checkpoints_total'), 'the count');
  while (sampleOf(directory, 'checkpoints_total') === before) await world.pass(100);
  expect(await Promise.all(changes)).toHaveLength(1);
  world.crash();
  const again = await world.open();
  const log = again.get(TOPIC, 0);
  const values = log && (await readAll(world, log)).map(({ value }) => value);
  expect([again.verdict, values, logOf(again, 7).endOffset]).toEqual(['crashed-intact', expected, 1]);
});

test('checkpoints: appends while one is prepared do not cause a second one', async () => {
  const world = new LogWorld(9);
  const directory = await created(world, 1, SMALL_LOG);
  await world.pass(1_000);
  const before = present(sampleOf(directory, 'checkpoints_total'), 'the count');
  const log = logOf(directory, 0);
  appended(log, batchOf(['x'.repeat(SMALL.checkpointBytes)]));
  present(world.running, 'the ports').timers.endOfTurn(() => {
    world.scheduler.after(0, () => appended(log, batchOf(['value'])));
  });
  await world.pass(1_000);
  expect([log.endOffset, sampleOf(directory, 'checkpoints_total')]).toEqual([2, before + 1]);
});
