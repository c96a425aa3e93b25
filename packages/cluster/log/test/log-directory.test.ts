import { DiskError, type DiskFile, type DiskLane, type DiskLockOptions, present } from '@moldau/base';
import { recordBatches } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { TailCache } from '../src/directory/tail-cache.ts';
import { DirectoryRejectedError, type LogDirectory, NO_PRODUCERS, type PartitionLog } from '../src/index.ts';
import type { HostedLog } from '../src/partition/hosted-log.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { appended, batchOf, LogWorld, PATH, readAll, SMALL, SMALL_LOG, TOPIC, watched } from './log-world.ts';

const REPLICA = { topicId: TOPIC, partition: 0, incarnation: 1, config: SMALL_LOG };

function values(count: number, from = 0): string[] {
  return Array.from({ length: count }, (_, index) => `value-${from + index}`);
}

describe('data directory', () => {
  test('a failure to free a removed file takes the directory offline, or fails its opening', async () => {
    const world = new LogWorld(1);
    const error = new DiskError('EIO', PATH, 'sick');
    let asked: DiskLockOptions | undefined;
    world.watchDisk = (disk) =>
      watched(disk, {
        lock: (path, options) => {
          asked = options;
          return disk.lock(path, options);
        },
      });
    const directory = await world.open();
    asked?.onRemovalFailed?.(error);
    expect([directory.isOffline, world.offline]).toEqual([true, [error]]);
    world.kill();
    const { watchDisk } = world;
    world.watchDisk = (disk) =>
      watched(watchDisk(disk), {
        space: (path) => {
          asked?.onRemovalFailed?.(error);
          return disk.space(path);
        },
      });
    await expect(world.open()).rejects.toBe(error);
  });

  test('an empty directory is set up, and is clean after a clean stop', async () => {
    const world = new LogWorld(1);
    const first = await world.open();
    expect(first.verdict).toBe('new');
    await world.settle(first.close({ clean: true }));
    world.crash();
    const second = await world.open();
    expect([second.verdict, second.directoryId]).toEqual(['clean', first.directoryId]);
  });

  test('the directory of another cluster or node is rejected', async () => {
    const world = new LogWorld(1);
    await world.settle((await world.open()).close({ clean: true }));
    world.kill();
    await expect(world.open({ clusterId: 'DDDDDDDDDDDDDDDDDDDDDA' })).rejects.toThrow(/belongs to cluster CCCC/);
    world.kill();
    await expect(world.open({ nodeId: 2 })).rejects.toThrow(DirectoryRejectedError);
  });

  test('a directory in use is rejected until its process has ended', async () => {
    const world = new LogWorld(1);
    await world.open();
    const other = new (await import('@moldau/sim-host')).SimProcess(world.scheduler, { name: 'other' });
    await expect(world.settle(world.disk.mount(other.start()).lock(PATH))).rejects.toMatchObject({ code: 'ELOCKED' });
    other.kill();
    world.kill();
    expect((await world.open()).verdict).toBe('crashed-intact');
  });

  test('a directory with logs but without a meta file is rejected', async () => {
    const world = new LogWorld(1);
    const directory = await world.open();
    await world.settle(directory.create(REPLICA));
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const ports = world.ports();
    for (const name of ['meta', 'meta.copy']) await world.settle(ports.disk.removeFile(`${PATH}/${name}`));
    world.kill();
    await expect(world.open()).rejects.toThrow(/has logs but no meta file/);
  });
});

describe('start on a full disk', () => {
  /**
   * For each n, fails the n-th write of a start, then frees space and starts again. Returns the verdicts of the second
   * starts.
   */
  async function afterFailedStarts(
    end: (world: LogWorld, directory: LogDirectory) => Promise<void>,
  ): Promise<string[]> {
    const verdicts: string[] = [];
    for (let after = 0; ; after++) {
      const world = new LogWorld(11);
      const directory = await world.open();
      const log = await world.settle(directory.create(REPLICA));
      log.beginEpoch(0);
      appended(log, batchOf(values(10)));
      await world.pass(50);
      expect(log.flushedEnd).toBe(10);
      await end(world, directory);
      const makeRoom = world.disk.inject({ operation: 'write', code: 'ENOSPC', after, count: Infinity });
      const failure = await world.open({ isReported: false }).then(
        () => undefined,
        (error: unknown) => error,
      );
      if (failure === undefined) return verdicts;
      expect(failure).toMatchObject({ code: 'ENOSPC' });
      world.kill();
      makeRoom();
      const next = await world.open({ isReported: false });
      verdicts.push(next.verdict);
      const found = next.get(TOPIC, 0);
      expect([next.damaged, found?.endOffset]).toEqual([[], 10]);
    }
  }

  test('keeps the marker of a clean stop', async () => {
    const verdicts = await afterFailedStarts(async (world, directory) => {
      await world.settle(directory.close({ clean: true }));
      world.kill();
    });
    expect(verdicts.length).toBeGreaterThan(0);
    expect(new Set(verdicts)).toEqual(new Set(['clean']));
  });

  test('does not count as damage after a crash', async () => {
    const verdicts = await afterFailedStarts((world) => Promise.resolve(world.crash()));
    expect(verdicts.length).toBeGreaterThan(1);
    expect(new Set(verdicts)).toEqual(new Set(['crashed-intact']));
  });
});

describe('append', () => {
  test('is visible at once, is flushed once for all logs of a turn, and is readable from memory and disk', async () => {
    const world = new LogWorld(2);
    const directory = await world.open();
    const logs: PartitionLog[] = [];
    for (const partition of [0, 1, 2]) logs.push(await world.settle(directory.create({ ...REPLICA, partition })));
    for (const log of logs) {
      log.beginEpoch(3);
      expect(appended(log, batchOf(values(2)))).toBe(2);
      expect([log.endOffset, log.flushedEnd]).toEqual([2, 0]);
    }
    await world.pass(50);
    expect(logs.map((log) => log.flushedEnd)).toEqual([2, 2, 2]);
    expect(world.flushed).toHaveLength(1);
    const [log] = logs;
    if (log === undefined) throw new Error('there is a log');
    for (let round = 1; round < 150; round++) {
      appended(log, batchOf(values(2, round * 2)));
      await world.pass(5);
    }
    // About 24 appends: those that wait for a checkpoint and those that are kept after it.
    expect(hosted(log).memoryBytes).toBeLessThan(16_000);
    expect(hosted(log).segmentCount).toBeGreaterThan(3);
    const records = await readAll(world, log);
    expect(records.map((record) => record.value)).toEqual(values(300));
    expect(records.map((record) => record.offset)).toEqual(values(300).map((_, index) => index));
    expect(records.every((record) => record.epoch === 3)).toBe(true);
  });

  test('of a replicated topic waits for the lazy flush', async () => {
    const world = new LogWorld(2);
    const directory = await world.open();
    const config = { ...SMALL_LOG, durability: 'replicated' as const };
    const log = await world.settle(directory.create({ ...REPLICA, config }));
    log.beginEpoch(0);
    appended(log, batchOf(['a']));
    await world.pass(50);
    expect(log.flushedEnd).toBe(0);
    await world.pass(100);
    expect(log.flushedEnd).toBe(1);
  });

  test('is rejected before the disk is full, and accepted again when there is space', async () => {
    const world = new LogWorld(3);
    world.config = { ...SMALL, freeBytesMin: 5_000 };
    world.disk.capacityBytes = 20_000;
    const directory = await world.open();
    const log = await world.settle(directory.create(REPLICA));
    log.beginEpoch(0);
    let rejected = false;
    for (let round = 0; round < 100 && !rejected; round++) {
      const result = log.appendAsLeader(recordBatches(batchOf(values(5, round))), 0);
      rejected = result.kind === 'rejected';
      if (result.kind === 'rejected') expect(result).toMatchObject({ code: 'KAFKA_STORAGE_ERROR' });
      await world.pass(150);
    }
    expect([rejected, directory.isOffline]).toEqual([true, false]);
    world.disk.capacityBytes = Infinity;
    expect(log.appendAsLeader(recordBatches(batchOf(['x'])), 0).kind).toBe('rejected');
    await world.pass(200);
    expect(log.appendAsLeader(recordBatches(batchOf(['x'])), 0).kind).toBe('appended');
  });
});

describe('memory', () => {
  test('includes the overhead of each append, so that many small appends are rejected in time', async () => {
    const world = new LogWorld(3);
    world.config = { ...SMALL, checkpointBytes: 1_000_000, unwrittenBytesMax: 20_000 };
    const directory = await world.open();
    const log = await world.settle(directory.create(REPLICA));
    log.beginEpoch(0);
    world.disk.slowness = 100_000;
    let count = 0;
    while (log.appendAsLeader(recordBatches(batchOf(['x'])), 0).kind === 'appended') count++;
    expect(count).toBeGreaterThan(20);
    expect(count).toBeLessThan(40);
    // The memory of the appends makes a checkpoint due, not their size.
    world.disk.slowness = 1;
    await world.pass(2_000_000);
    world.kill();
    const again = await world.open();
    const reopened = again.get(TOPIC, 0);
    reopened?.beginEpoch(1);
    for (let round = 0; round < 50 && reopened !== undefined; round++) {
      appended(reopened, batchOf(['x']));
      await world.pass(5);
    }
    expect(reopened && hosted(reopened).segmentCount).toBeGreaterThan(0);
  });

  test('of an append of 1 KiB is freed when the tail drops it', async () => {
    const world = new LogWorld('freed');
    const log = await world.settle((await world.open()).create(REPLICA));
    log.beginEpoch(0);
    const batches = Array.from({ length: 20 }, () => batchOf(['x'.repeat(1024)]).slice());
    for (const batch of batches) {
      appended(log, batch);
      await world.pass(100);
    }
    expect(batches.filter(({ length }) => length === 0)).toHaveLength(log.memoryStart);
    expect(log.memoryStart).toBeGreaterThan(10);
    expect(await readAll(world, log)).toHaveLength(20);
  });

  test('is released by deleted logs while an older log remains', async () => {
    const world = new LogWorld(3);
    const directory = await world.open();
    const live = await world.settle(directory.create(REPLICA));
    live.beginEpoch(0);
    appended(live, batchOf(['x']));
    const cache = new TailCache(1_000_000);
    cache.added(hosted(live), hosted(live).memoryBytes);
    for (let round = 1; round < 10; round++) {
      const gone = await world.settle(directory.create({ ...REPLICA, partition: round }));
      gone.beginEpoch(0);
      appended(gone, batchOf(['x'], { producerId: 7, baseSequence: 0 }));
      await world.settle(directory.delete(TOPIC, round));
      expect([hosted(gone).producerCount, hosted(gone).memoryBytes]).toEqual([0, 0]);
      for (let entry = 0; entry < 1_000; entry++) cache.added(hosted(gone), 0);
    }
    expect(cache.count).toBeLessThanOrEqual(4096);
    await world.settle(directory.delete(TOPIC, 0));
    cache.shrink();
    expect(cache.count).toBe(0);
  });
});

describe('high watermark after a crash', () => {
  async function replicated(): Promise<{ world: LogWorld; log: PartitionLog }> {
    const world = new LogWorld(3);
    const directory = await world.open();
    const log = await world.settle(directory.create(REPLICA));
    log.beginEpoch(1);
    for (const value of values(20)) appended(log, batchOf([value]));
    await world.pass(100);
    log.setHighWatermark(20);
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const again = (await world.open()).get(TOPIC, 0);
    if (again === undefined) throw new Error('the log is gone');
    expect(again.highWatermark).toBe(20);
    return { world, log: again };
  }

  async function afterRefill(world: LogWorld, log: PartitionLog): Promise<unknown[]> {
    log.beginEpoch(2);
    while (log.endOffset < 20) appended(log, batchOf(['new']));
    await world.pass(10);
    expect([log.flushedEnd, log.highWatermark]).toEqual([20, 8]);
    world.crash();
    const again = (await world.open()).get(TOPIC, 0);
    return [again?.startOffset, again?.highWatermark, again?.endOffset];
  }

  test('does not cover records that replaced truncated ones', async () => {
    const { world, log } = await replicated();
    await world.settle(log.truncateTo(8));
    expect(await afterRefill(world, log)).toEqual([0, 8, 20]);
  });

  test('does not cover records that were appended after a reset', async () => {
    const { world, log } = await replicated();
    await world.settle(log.resetTo(8, [], NO_PRODUCERS));
    expect(await afterRefill(world, log)).toEqual([8, 8, 20]);
  });
});

test('truncation: a log that starts within its only batch and loses it takes new records that survive a restart', async () => {
  const world = new LogWorld(3);
  const directory = await world.open();
  const log = await world.settle(directory.create(REPLICA));
  log.beginEpoch(1);
  appended(log, batchOf(values(2)));
  await world.settle(directory.close({ clean: true }));
  world.kill();
  const again = await world.open();
  const cut = again.get(TOPIC, 0);
  if (cut === undefined) throw new Error('the log is gone');
  cut.setHighWatermark(1);
  cut.advanceStartOffset(1);
  await world.settle(cut.truncateTo(1));
  cut.beginEpoch(2);
  appended(cut, batchOf(['new']));
  await world.settle(again.close({ clean: true }));
  world.kill();
  const last = (await world.open()).get(TOPIC, 0);
  if (last === undefined) throw new Error('the log is gone');
  expect(await readAll(world, last)).toEqual([{ offset: 1, epoch: 2, value: 'new' }]);
});

test('checkpoint: segments are written in their own disk lane, not behind readers', async () => {
  const lanes = { write: new Set<string>(), read: new Set<string>() };
  const world = new LogWorld(3);
  const watchedFile = (file: DiskFile, lane: DiskLane): DiskFile =>
    watched(file, {
      write: (position, parts) => {
        lanes.write.add(lane);
        return file.write(position, parts);
      },
      read: (position, into) => {
        lanes.read.add(lane);
        return file.read(position, into);
      },
    });
  world.watchDisk = (disk) =>
    watched(disk, {
      open: async (path, options) => {
        const file = await disk.open(path, options);
        return path.endsWith('.log') ? watchedFile(file, options.lane) : file;
      },
    });
  const directory = await world.open();
  const log = await world.settle(directory.create(REPLICA));
  log.beginEpoch(0);
  for (let round = 0; round < 100; round++) {
    appended(log, batchOf(values(2, round * 2)));
    await world.pass(5);
    if (round % 10 === 0) await readAll(world, log);
  }
  await world.settle(log.truncateTo(20));
  await world.settle(directory.close({ clean: true }));
  expect(lanes.write).toEqual(new Set(['checkpoint']));
  expect(lanes.read).toContain('read');
});

describe('backlog of small appends', () => {
  const APPENDS = 200;
  const BATCH_BYTES = batchOf(['value']).length;
  const BACKLOG_BYTES = 8 * BATCH_BYTES;

  const onlyLog = (directory: LogDirectory): PartitionLog => present(directory.get(TOPIC, 0), 'the log');
  const checkpointsOf = (directory: LogDirectory): number =>
    present(
      [...directory.samples()].find(({ name }) => name === 'moldau_log_checkpoints_total'),
      'the metric',
    ).value;

  /** Flushes small appends one by one to a log that has a segment. */
  async function trickle(checkpointBytes: number): Promise<{
    world: LogWorld;
    unwrittenMax: number;
    checkpoints: number;
  }> {
    const world = new LogWorld(5);
    world.config = { ...SMALL, backlogBytesMin: BACKLOG_BYTES, checkpointBytes };
    const first = await world.open();
    const created = await world.settle(first.create(REPLICA));
    created.beginEpoch(0);
    appended(created, batchOf(['value']));
    await world.settle(first.close({ clean: true }));
    world.kill();
    const directory = await world.open();
    const log = onlyLog(directory);
    const before = checkpointsOf(directory);
    let unwrittenMax = 0;
    for (let count = 0; count < APPENDS; count++) {
      appended(log, batchOf(['value']));
      await world.pass(50);
      expect(log.flushedEnd).toBe(log.endOffset);
      unwrittenMax = Math.max(unwrittenMax, hosted(log).unwrittenBytes);
    }
    return { world, unwrittenMax, checkpoints: checkpointsOf(directory) - before };
  }

  test('background writes move it to the segment, so that little is left for a checkpoint', async () => {
    const { world, unwrittenMax, checkpoints } = await trickle(1_000_000);
    expect(checkpoints).toBe(0);
    expect(unwrittenMax).toBe(BACKLOG_BYTES - BATCH_BYTES);
    world.crash();
    expect(await readAll(world, onlyLog(await world.open()))).toHaveLength(APPENDS + 1);
  });

  test('its copy in the journal still counts towards a checkpoint', async () => {
    expect((await trickle(50 * BATCH_BYTES)).checkpoints).toBe(APPENDS / 50);
  });
});

describe('failed sync', () => {
  test('takes the directory offline, is not retried, and is known to the next start', async () => {
    const world = new LogWorld(4);
    const directory = await world.open();
    const log = await world.settle(directory.create(REPLICA));
    log.beginEpoch(0);
    world.disk.inject({ operation: 'sync', pathPart: 'journal', code: 'EIO' });
    appended(log, batchOf(['lost']));
    await world.pass(50);
    expect([directory.isOffline, world.offline.length, log.flushedEnd]).toEqual([true, 1, 0]);
    expect(log.appendAsLeader(recordBatches(batchOf(['more'])), 0)).toMatchObject({ code: 'KAFKA_STORAGE_ERROR' });
    await expect(world.settle(log.truncateTo(0))).rejects.toThrow();
    await world.settle(directory.close({ clean: true }));
    world.crash();
    const next = await world.open();
    expect([next.verdict, next.damaged]).toEqual(['damaged', [log.name]]);
    next.get(TOPIC, 0)?.beginEpoch(1);
    expect(next.get(TOPIC, 0)?.appendAsLeader(recordBatches(batchOf(['x'])), 1)).toMatchObject({ kind: 'rejected' });
  });
});

test('closing a directory without a clean stop counts as a crash, not as damage', async () => {
  const world = new LogWorld(8);
  const directory = await world.open();
  const log = await world.settle(directory.create(REPLICA));
  log.beginEpoch(0);
  appended(log, batchOf(['one']));
  await world.pass(0.2);
  appended(log, batchOf(['two']));
  const truncation = log.truncateTo(1).catch((error: unknown) => error);
  await world.settle(directory.close({ clean: false }));
  await world.settle(truncation);
  expect(world.offline).toEqual([]);
  world.crash();
  expect((await world.open()).verdict).toBe('crashed-intact');
});

test('closing a directory cancels a checkpoint that is requested and has not begun', async () => {
  const world = new LogWorld(8);
  const directory = await world.open();
  const log = await world.settle(directory.create(REPLICA));
  log.beginEpoch(0);
  appended(log, batchOf(['one']));
  await world.pass(50);
  directory.applyRetention();
  await world.settle(directory.close({ clean: false }));
  await world.pass(1_000);
  world.kill();
  const again = present((await world.open()).get(TOPIC, 0), 'the log');
  expect(await readAll(world, again)).toEqual([{ offset: 0, epoch: 0, value: 'one' }]);
});

describe('replicas', () => {
  test('a deleted replica stays deleted, and a new incarnation starts empty', async () => {
    const world = new LogWorld(5);
    let directory = await world.open();
    let log = await world.settle(directory.create(REPLICA));
    log.beginEpoch(0);
    appended(log, batchOf(values(20)));
    await world.settle(directory.delete(TOPIC, 0));
    world.crash();
    directory = await world.open();
    expect(directory.get(TOPIC, 0)).toBeUndefined();
    expect(world.disk.files().filter((file) => file.path.includes(TOPIC))).toEqual([]);
    log = await world.settle(directory.create({ ...REPLICA, incarnation: 2 }));
    expect([log.startOffset, log.endOffset, log.epochs.latest]).toEqual([0, 0, -1]);
  });

  test('a stray replica is moved with all its data', async () => {
    const world = new LogWorld(6);
    const directory = await world.open();
    const log = await world.settle(directory.create(REPLICA));
    log.beginEpoch(0);
    const batch = batchOf(values(5));
    appended(log, batch);
    await world.settle(directory.moveToStray([log.name]));
    const strays = world.disk.files().filter((file) => file.path.includes('/stray/') && file.path.endsWith('.log'));
    expect(strays.map((file) => file.size)).toEqual([batch.length]);
    world.crash();
    expect([...(await world.open()).logs()]).toEqual([]);
  });

  test('a replica that becomes a stray twice is kept twice, and only old obsolete strays are deleted', async () => {
    const world = new LogWorld(6);
    world.config = { ...SMALL, strayMs: 8_000_000 };
    let directory = await world.open();
    const strays = (): number =>
      new Set(world.disk.files().flatMap(({ path }) => /stray[/]([^/]+)/.exec(path)?.[1] ?? [])).size;
    for (let round = 0; round < 2; round++) {
      const log = await world.settle(directory.create(REPLICA));
      log.beginEpoch(0);
      appended(log, batchOf(values(5)));
      await world.settle(directory.moveToStray([log.name]));
    }
    expect(strays()).toBe(2);
    directory.applyRetention();
    await world.pass(4_000_000);
    // The time since the last checkpoint does not count after a crash.
    directory.applyRetention();
    await world.pass(100);
    world.crash();
    directory = await world.open();
    const log = await world.settle(directory.create(REPLICA));
    log.beginEpoch(0);
    appended(log, batchOf(values(5)));
    await world.settle(directory.moveToStray([log.name]));
    await world.pass(5_000_000);
    await world.settle(directory.expireStrays(75));
    expect(strays()).toBe(3);
    await world.settle(directory.strays.markObsolete(() => true));
    await world.settle(directory.expireStrays(75));
    expect(strays()).toBe(1);
    expect(world.offline).toEqual([]);
  });

  test('obsolete strays go early if their replicas could not return beside them, and no others', async () => {
    const world = new LogWorld(6);
    const directory = await world.open();
    for (const partition of [0, 1]) {
      const log = await world.settle(directory.create({ ...REPLICA, partition }));
      log.beginEpoch(0);
      appended(log, batchOf(['x'.repeat(20_000)]));
      await world.settle(directory.moveToStray([log.name]));
    }
    await world.settle(directory.strays.markObsolete(({ replica }) => replica.partition === 0));
    const keptWithRoom = async (bytes: number): Promise<number> => {
      world.disk.capacityBytes = 2 ** 40;
      await world.pass(2000);
      world.disk.capacityBytes = Math.ceil((2 ** 40 - world.disk.space().freeBytes + bytes) / 0.75);
      directory.space();
      await world.pass(100);
      await world.settle(directory.expireStrays(75));
      return (await world.settle(directory.strays.folders())).length;
    };
    expect([await keptWithRoom(40_000), await keptWithRoom(10_000), await keptWithRoom(-1000)]).toEqual([2, 1, 1]);
  });

  test('a replica that neither the journal nor the checkpoint knows is moved to stray/, not deleted', async () => {
    const world = new LogWorld(7);
    const first = await world.open();
    await world.settle(first.close({ clean: true }));
    world.kill();
    const { disk } = world.ports();
    const path = `${PATH}/${TOPIC}-7-3`;
    await world.settle(disk.makeDirectory(path));
    const file = await world.settle(disk.open(`${path}/00000000000000000000.log`, { lane: 'bulk', mode: 'create' }));
    await world.settle(file.write(0, [batchOf(['precious'])]));
    world.kill();
    await world.open();
    expect(world.disk.files().some(({ path }) => path.startsWith(`${PATH}/stray/${TOPIC}-7-3.`))).toBe(true);
  });
});

describe('unreported verdict', () => {
  test('every start finds it again until it is reported', async () => {
    for (const end of ['stopped', 'killed', 'crashed'] as const) {
      const world = new LogWorld(9);
      const leave = async (directory: LogDirectory): Promise<void> => {
        if (end === 'stopped') await world.settle(directory.close({ clean: true }));
        else if (end === 'killed') world.kill();
        else world.crash();
        world.kill();
      };
      const again = async (isReported: boolean): Promise<string> => {
        const directory = await world.open({ isReported });
        await leave(directory);
        return directory.verdict;
      };
      const afterwards = end === 'stopped' ? 'clean' : 'crashed-intact';
      expect([await again(false), await again(false), await again(true), await again(false)]).toEqual([
        'new',
        'new',
        'new',
        afterwards,
      ]);
      await again(true);
      const directory = await world.open();
      const log = await world.settle(directory.create(REPLICA));
      log.beginEpoch(0);
      for (let round = 0; round < 10; round++) {
        appended(log, batchOf(values(1)));
        await world.pass(5);
      }
      world.kill();
      expect([await again(false), await again(false)]).toEqual(['crashed-intact', 'crashed-intact']);
      await again(true);
      // After a clean stop, damage in the journal would lose nothing. So the directory is opened and killed once more.
      await world.open();
      world.kill();
      world.disk.flipBit(journalOf(world), 100);
      expect([await again(false), await again(false), await again(true), await again(true)]).toEqual([
        'damaged',
        'damaged',
        'damaged',
        afterwards,
      ]);
    }
  });

  test('the verdict is `new` again after an interrupted set-up', async () => {
    for (let ms = 0; ms < 3; ms += 0.1) {
      const world = new LogWorld(10);
      world.opening().catch(() => undefined);
      await world.pass(ms);
      world.crash();
      expect((await world.open({ isReported: false })).verdict).toBe('new');
    }
  });
});

test('spare journal files: a full disk gets them back', async () => {
  const world = new LogWorld(1);
  const freeBytesMin = 100_000;
  world.config = { ...SMALL, journalFileBytesMax: 1_000, freeBytesMin };
  const directory = await world.open();
  const log = await world.settle(directory.create(REPLICA));
  log.beginEpoch(0);
  const hasSpares = (): boolean => world.disk.files().some(({ path }) => path.endsWith('.spare'));
  let hadSpares = false;
  for (let batch = 0; batch < 30; batch++) {
    appended(log, batchOf(values(10)));
    await world.pass(50);
    hadSpares ||= hasSpares();
  }
  expect([hadSpares, hasSpares()]).toEqual([true, true]);
  appended(log, batchOf(values(10)));
  await world.pass(1_500);
  world.disk.capacityBytes = world.disk.usedBytes() + freeBytesMin - 1;
  Array.from(directory.samples());
  await world.pass(SMALL.checkpointMs);
  expect([hasSpares(), world.offline]).toEqual([false, []]);
});

test('spare journal files: they outlast a burst of checkpoints, but not a quiet time', async () => {
  const world = new LogWorld(1);
  world.hasSharedFile = true;
  world.config = { ...SMALL, journalFileBytesMax: 1_000 };
  const directory = await world.open();
  const log = await world.settle(directory.create(REPLICA));
  log.beginEpoch(0);
  for (let batch = 0; batch < 30; batch++) {
    appended(log, batchOf(values(10)));
    await world.pass(50);
  }
  const hasSparesAfter = async (pauseMs: number): Promise<boolean> => {
    for (let count = 0; count < 5; count++) {
      await world.pass(pauseMs);
      await world.settle(directory.checkpoint());
    }
    return world.disk.files().some(({ path }) => path.endsWith('.spare'));
  };
  expect([await hasSparesAfter(0), await hasSparesAfter(SMALL.checkpointMs)]).toEqual([true, false]);
});

test('early checkpoint: a new log that grows gets its segment, and the next one waits for its turn', async () => {
  const world = new LogWorld(1);
  world.config = { ...SMALL, backlogBytesMin: 400, checkpointBytes: 1_000_000, sharedLogBytesMax: 100 };
  const directory = await world.open();
  const segmentsAfter = async (partition: number, batches: number): Promise<number> => {
    const log = await world.settle(directory.create({ ...REPLICA, partition }));
    log.beginEpoch(0);
    for (let left = batches; left > 0; left--) {
      appended(log, batchOf(values(1)));
      await world.pass(50);
    }
    return hosted(log).segmentCount;
  };
  expect([await segmentsAfter(0, 8), await segmentsAfter(1, 12), await segmentsAfter(2, 12)]).toEqual([0, 1, 0]);
  await world.pass(world.config.checkpointMs / 10);
  expect(await segmentsAfter(3, 12)).toBe(1);
});

function journalOf(world: LogWorld): string {
  const file = world.disk.files().find(({ path }) => path.endsWith('.frames'));
  if (file === undefined) throw new Error('there is a journal');
  return file.path;
}

test('tail cache: its queue stays short below the limit, while a log drops its own appends', () => {
  const cache = new TailCache(1_000_000);
  const log = { isSharing: false, memoryBytes: 600, memoryAppends: 1 } as HostedLog;
  cache.added(log, 600);
  for (let count = 0; count < 50_000; count++) {
    cache.added(log, 600);
    cache.released(600);
  }
  expect(cache.count).toBeLessThan(5_000);
});
