import { type Disk, pureChecksum } from '@moldau/base';
import { recordBatches } from '@moldau/records';
import { describe, expect, test } from 'vitest';
import { dumpSegment, type LogConfig, type LogDirectory, NO_PRODUCERS, type PartitionLog } from '../../src/index.ts';
import { hosted } from '../../src/partition/replica-log.ts';
import { appended, LogWorld, PATH, TOPIC, watched } from '../log-world.ts';
import { COMPACTED, createLog, DAY_MS, keyedBatch, LIMITS, metric, pairsOf, put, reopen } from './compaction-world.ts';

const RUNS = 'moldau_log_compactions_total';

/** Fills closed segments with values of three keys and of keys that occur once, and waits until they are in the segments. */
async function filled(
  world: LogWorld,
  {
    rounds = 30,
    config = COMPACTED,
    timestampMs,
  }: { readonly timestampMs?: number; readonly rounds?: number; readonly config?: LogConfig } = {},
): Promise<[LogDirectory, PartitionLog]> {
  const directory = await world.open();
  const log = await createLog(world, directory, config);
  for (let round = 0; round < rounds; round++) {
    const pairs = [
      [`key-${round % 3}`, `value-${round}`],
      [`once-${round}`, 'x'.repeat(20)],
    ] as const;
    appended(log, keyedBatch(pairs, {}, timestampMs ?? 1_000 + round));
    log.setHighWatermark(log.endOffset);
    await world.pass(5);
  }
  await world.pass(40_000);
  return [directory, log];
}

async function compacted(world: LogWorld, directory: LogDirectory): Promise<void> {
  const before = metric(directory, RUNS);
  directory.startCompaction(() => LIMITS);
  for (let waits = 0; metric(directory, RUNS) === before; waits++) {
    if (waits === 1_000) throw new Error('no log is compacted');
    await world.pass(10);
  }
}

function logFiles(world: LogWorld): string[] {
  return world.disk.files().flatMap(({ path }) => (path.endsWith('.log') ? [path] : []));
}

describe('compaction', () => {
  test('keeps the last record of each key, in order, also after a restart', async () => {
    const world = new LogWorld('compaction');
    const [directory, log] = await filled(world, { rounds: 40 });
    expect(await pairsOf(world, log)).toHaveLength(80);
    expect(metric(directory, 'kafka_log_logcleanermanager_max_dirty_percent')).toBe(100);
    await compacted(world, directory);
    expect(metric(directory, 'kafka_log_logcleanermanager_max_dirty_percent')).toBe(0);
    const found = await pairsOf(world, log);
    const openStart = hosted(log).segmentFacts().at(-1)?.baseOffset ?? 0;
    const repeated = found.filter((pair) => pair.includes('key-')).map((pair) => Number(pair.split(' ')[0]));
    expect(repeated.filter((offset) => offset < openStart)).toHaveLength(3);
    expect(found.filter((pair) => pair.includes('once-'))).toHaveLength(40);
    expect([log.compactedEnd, world.offline, world.damaged]).toEqual([openStart, [], []]);
    let last = directory;
    for (const end of ['power', 'kill', 'clean'] as const) {
      if (end === 'clean') await world.settle(last.close({ clean: true }));
      if (end === 'power') world.crash();
      else world.kill();
      const [opened, again] = await reopen(world);
      last = opened;
      expect([again.endOffset, again.compactedEnd, again.damagedAt]).toEqual([80, openStart, undefined]);
      expect(await pairsOf(world, again)).toEqual(found);
    }
  });

  test('removes a deleted key, and its tombstone a day after that', async () => {
    const world = new LogWorld('tombstones');
    const directory = await world.open();
    const log = await createLog(world, directory);
    directory.startCompaction(() => ({ ...LIMITS, backoffMs: 60_000 }));
    const more = async (round: number): Promise<string[]> => {
      for (let count = 0; count < 20; count++) put(log, [['other', `${round} ${'x'.repeat(60)}`]]);
      await world.pass(200_000);
      return (await pairsOf(world, log)).filter((pair) => pair.includes('gone'));
    };
    put(log, [['gone', 'value']]);
    put(log, [['gone', null]]);
    expect(await more(0)).toEqual(['1 gone=null']);
    await world.pass(DAY_MS - 400_000);
    expect(await more(1)).toEqual(['1 gone=null']);
    await world.pass(400_000);
    expect(await more(2)).toEqual([]);
  });

  test.each([100_000, 100])(
    'removes the values of 1965 that an earlier version has passed over, with a map of %i bytes',
    async (mapBytesMax) => {
      const world = new LogWorld('passed over');
      const directory = await world.open();
      const log = await createLog(world, directory);
      const keys = ['a', 'b', 'c', 'd', 'e'];
      const batch = keyedBatch([...keys, 'kept'].map((key) => [key, 'value']));
      const view = new DataView(batch.buffer, batch.byteOffset);
      view.setBigInt64(27, -157_766_400_000n);
      view.setUint32(17, pureChecksum.crc32c(batch.subarray(21)));
      appended(log, batch);
      for (const key of keys) put(log, [[key, null]]);
      const end = log.endOffset;
      const more = async (): Promise<string[]> => {
        for (let count = 0; count < 20; count++) put(log, [['other', 'x'.repeat(60)]]);
        await world.pass(DAY_MS + 200_000);
        return (await pairsOf(world, log)).filter((pair) => !pair.includes('other'));
      };
      await more();
      // That version has counted the tombstones as compacted.
      hosted(log).openForCompaction(0).compactedTo(end, true);
      directory.startCompaction(() => ({ ...LIMITS, mapBytesMax, backoffMs: 3_600_000 }));
      let pairs: string[] = [];
      for (let day = 0; day < 5; day++) {
        pairs = await more();
        const has = (pair: string): boolean => pairs.some((each) => each.endsWith(pair));
        expect(keys.filter((key) => has(` ${key}=value`) && !has(` ${key}=null`))).toEqual([]);
      }
      expect(pairs).toEqual(['5 kept=value']);
    },
  );

  test('waits until the share of new bytes is high enough, or a segment is too old', async () => {
    const world = new LogWorld('due');
    const compaction = { dirtyRatioMin: 0.9, lagMsMin: 0, lagMsMax: 3_600_000, tombstoneMs: 0 };
    // Records without a timestamp age from their write.
    const [directory, log] = await filled(world, { config: { ...COMPACTED, compaction }, timestampMs: -1 });
    await compacted(world, directory);
    const { compactedEnd } = log;
    for (let round = 0; round < 20; round++) put(log, [['key-1', 'x'.repeat(60)]], {}, -1);
    await world.pass(100_000);
    expect([metric(directory, RUNS), log.compactedEnd]).toEqual([1, compactedEnd]);
    await world.pass(3_600_000);
    expect([metric(directory, RUNS), log.compactedEnd > compactedEnd]).toEqual([2, true]);
  });

  test('reads and writes no more bytes per second than permitted', async () => {
    for (const bytesPerSecondMax of [50_000, 200_000]) {
      const world = new LogWorld('rate');
      world.config = { ...world.config, checkpointBytes: 1e6, tailBytesMax: 1e6 };
      const directory = await world.open();
      const log = await createLog(world, directory, { ...COMPACTED, segmentBytesMax: 100_000 });
      for (let round = 0; round < 60; round++) put(log, [[`key-${round}`, 'x'.repeat(10_000)]]);
      await world.pass(40_000);
      const startedMs = world.scheduler.nowMs;
      directory.startCompaction(() => ({ ...LIMITS, bytesPerSecondMax }));
      while (metric(directory, RUNS) === 0) await world.pass(100);
      // Each byte is read twice and written once. The last 64 KiB are not counted.
      const bytes = log.compactedEnd * 10_000 * 3;
      const seconds = (world.scheduler.nowMs - startedMs) / 1000;
      expect(seconds).toBeGreaterThan((bytes - 70_000) / bytesPerSecondMax);
      expect(seconds).toBeLessThan((bytes * 1.2) / bytesPerSecondMax + 1);
    }
  });

  test('of a log that is ten times as large costs ten times as much', async () => {
    const costOf = async (rounds: number): Promise<{ bytes: number; events: number }> => {
      const world = new LogWorld('cost');
      world.config = { ...world.config, checkpointBytes: 1e7, tailBytesMax: 1e7 };
      let bytes = 0;
      world.watchDisk = (disk) => counting(disk, (count) => (bytes += count));
      const directory = await world.open();
      const log = await createLog(world, directory, { ...COMPACTED, segmentBytesMax: 50_000 });
      for (let round = 0; round < rounds; round++) {
        put(
          log,
          Array.from({ length: 20 }, (_, index) => [`key-${(round * 20 + index) % (rounds * 5)}`, 'x'.repeat(50)]),
        );
      }
      await world.pass(40_000);
      const [bytesBefore, eventsBefore] = [bytes, world.scheduler.eventCount];
      directory.startCompaction(() => ({ ...LIMITS, mapBytesMax: 1e7, backoffMs: 1e6 }));
      while (metric(directory, RUNS) === 0) await world.pass(10);
      return { bytes: bytes - bytesBefore, events: world.scheduler.eventCount - eventsBefore };
    };
    const [small, large] = [await costOf(200), await costOf(2_000)];
    expect(large.bytes / small.bytes).toBeLessThan(11);
    expect(large.events / small.events).toBeLessThan(11);
  });

  test('leaves a log alone that is not compacted, and waits for free space', async () => {
    const world = new LogWorld('space');
    const [directory, log] = await filled(world, { config: { ...COMPACTED, compaction: undefined } });
    directory.startCompaction(() => LIMITS);
    await world.pass(1_000);
    expect([metric(directory, RUNS), await pairsOf(world, log)]).toEqual([0, expect.objectContaining({ length: 60 })]);
    const { capacityBytes } = world.disk;
    const used = world.disk.files().reduce((sum, { path }) => sum + (world.disk.contents(path)?.length ?? 0), 0);
    world.disk.capacityBytes = used + 3_500;
    await world.pass(2_000);
    log.setConfig({ ...COMPACTED, segmentBytesMax: 100_000 });
    await world.pass(2_000);
    expect([metric(directory, RUNS), world.offline]).toEqual([0, []]);
    // A smaller log does not wait for it.
    const config = { ...COMPACTED, segmentBytesMax: 200 };
    const small = await world.settle(directory.create({ topicId: TOPIC, partition: 1, incarnation: 2, config }));
    small.beginEpoch(1);
    for (let round = 0; round < 4; round++) {
      put(small, [['key', 'x'.repeat(100)]]);
      await world.pass(40_000);
    }
    expect([metric(directory, RUNS) > 0, log.compactedEnd, small.compactedEnd > 0]).toEqual([true, 0, true]);
    world.disk.capacityBytes = capacityBytes;
    await world.pass(60_000);
    expect(log.compactedEnd).toBeGreaterThan(0);
  });
});

describe('compacted log', () => {
  test('finds records by their time', async () => {
    const world = new LogWorld('times');
    const [directory, log] = await filled(world);
    await compacted(world, directory);
    const found = await pairsOf(world, log);
    for (const round of [0, 3, 7, 11, 29]) {
      const first = found.map((pair) => Number(pair.split(' ')[0])).find((offset) => offset >= round * 2) ?? -1;
      const result = await world.settle(log.offsetForTimestamp(1_000 + round));
      expect(result).toMatchObject({
        kind: 'record',
        record: { offset: first, timestampMs: 1_000 + Math.floor(first / 2) },
      });
    }
    expect(await world.settle(log.offsetForTimestamp(5_000))).toBeUndefined();
  });

  test('loses whole segments to retention as any log (compact,delete)', async () => {
    const world = new LogWorld('retention');
    const [directory, log] = await filled(world, { rounds: 60 });
    await compacted(world, directory);
    const [before, count] = [await pairsOf(world, log), hosted(log).segmentCount];
    log.setConfig({ ...COMPACTED, retentionBytes: 1_600 });
    hosted(log).applyRetention();
    await world.pass(40_000);
    expect(hosted(log).segmentCount).toBeLessThan(count);
    expect(log.startOffset).toBe(hosted(log).segmentFacts()[0]?.baseOffset);
    const pairs = await pairsOf(world, log);
    expect(before.slice(-pairs.length)).toEqual(pairs);
    expect(pairs.length).toBeLessThan(before.length);
    expect(logFiles(world)).toHaveLength(hosted(log).segmentCount);
  });

  test('is read by the scrub, which finds a flipped bit', async () => {
    const world = new LogWorld('scrub');
    world.config = { ...world.config, scrubMs: 100_000 };
    const [directory, log] = await filled(world);
    await compacted(world, directory);
    await world.pass(300_000);
    expect([world.damaged, metric(directory, 'moldau_log_scrubs_total') > 1]).toEqual([[], true]);
    world.disk.flipBit(logFiles(world).find((path) => /\.\d+\.log$/.test(path)) ?? '', 100);
    await world.pass(200_000);
    expect(world.damaged).toEqual([log]);
  });

  test('can be dumped', async () => {
    const world = new LogWorld('dump');
    const [directory] = await filled(world);
    await compacted(world, directory);
    const ports = world.running;
    if (ports === undefined) throw new Error('no process runs');
    for (const path of logFiles(world)) {
      let recordCount = 0;
      const dumping = dumpSegment(ports, path, ({ header }) => {
        recordCount += header.recordCount;
        return Promise.resolve();
      });
      expect(await world.settle(dumping)).toMatchObject({ faults: [] });
      expect(recordCount).toBeGreaterThan(0);
    }
  });

  test('tells a follower where each leader epoch begins, also if its first records are superseded', async () => {
    const world = new LogWorld('epoch starts');
    const directory = await world.open();
    const leader = await createLog(world, directory);
    for (const epoch of [1, 2, 5]) {
      leader.beginEpoch(epoch);
      for (let round = 0; round < 30; round++) put(leader, [['key', `${epoch}.${round}`]]);
    }
    await compacted(world, directory);
    expect((await pairsOf(world, leader))[0]).toMatch(/key=5\.[1-9]/);
    const config = { ...COMPACTED, compaction: undefined };
    const follower = await world.settle(directory.create({ topicId: TOPIC, partition: 1, incarnation: 2, config }));
    const limits = { maxBytes: 200, end: leader.endOffset, minOneBatch: true };
    while (follower.endOffset < leader.endOffset) {
      const { parts } = await world.settle(Promise.resolve(leader.read(follower.endOffset, limits)));
      for (const part of parts) follower.appendAsFollower(recordBatches(part.slice()));
    }
    expect(follower.epochs.entries).toEqual([
      { epoch: 1, startOffset: 0 },
      { epoch: 2, startOffset: 30 },
      { epoch: 5, startOffset: 60 },
    ]);
  });

  test('is copied by a follower, whose log may then end in a gap', async () => {
    const world = new LogWorld('follower');
    const [directory, leader] = await filled(world);
    await compacted(world, directory);
    const config = { ...COMPACTED, compaction: undefined };
    const follower = await world.settle(directory.create({ topicId: TOPIC, partition: 1, incarnation: 2, config }));
    const limits = { maxBytes: 200, end: leader.endOffset, minOneBatch: true };
    while (follower.endOffset < leader.endOffset) {
      const { parts } = await world.settle(Promise.resolve(leader.read(follower.endOffset, limits)));
      for (const part of parts) follower.appendAsFollower(recordBatches(part.slice()));
      // Readers find the next batch also when it is in memory and the gap before it is not.
      expect((await pairsOf(world, follower)).length).toBeGreaterThan(0);
      await world.pass(follower.endOffset % 7 === 0 ? 40_000 : 1);
    }
    const found = await pairsOf(world, leader);
    expect(await pairsOf(world, follower)).toEqual(found);
    // Within a gap: the record with this offset was superseded.
    await world.pass(40_000);
    await world.settle(follower.truncateTo(20));
    expect(found.some((pair) => pair.startsWith('20 '))).toBe(false);
    world.crash();
    const again = await world.open();
    expect([again.verdict, again.damaged, again.get(TOPIC, 1)?.endOffset]).toEqual(['crashed-intact', [], 20]);
  });
});

describe('cancelled compaction', () => {
  const changes: readonly [
    string,
    (directory: LogDirectory, log: PartitionLog, world: LogWorld) => Promise<unknown>,
  ][] = [
    ['a truncation', (_, log) => log.truncateTo(11)],
    ['a reset', (_, log) => log.resetTo(100, [], NO_PRODUCERS)],
    ['a deletion', (directory) => directory.delete(TOPIC, 0)],
    ['a move to stray/', (directory, log) => directory.moveToStray([log.name])],
    ['a clean stop', (directory) => directory.close({ clean: true })],
    ['retention', (_, log) => Promise.resolve(log.advanceStartOffset(25))],
  ];

  test.each(changes)('%s leaves no file behind and the right records', async (name, change) => {
    for (let events = 1; events < 140; events += 6) {
      const world = new LogWorld(`cancelled ${events}`);
      const [directory, log] = await filled(world, { rounds: 20 });
      const before = await pairsOf(world, log);
      directory.startCompaction(() => ({ ...LIMITS, backoffMs: 1e6 }));
      await world.scheduler.run({ eventsMax: events });
      await world.settle(change(directory, log, world));
      await world.pass(100_000);
      expect([world.offline, world.damaged]).toEqual([[], []]);
      if (name.startsWith('a deletion') || name.startsWith('a move')) {
        expect(logFiles(world).filter((path) => !path.includes('/stray/'))).toEqual([]);
        continue;
      }
      world.kill();
      const [again, found] = await reopen(world);
      expect([again.damaged, logFiles(world).length]).toEqual([[], hosted(found).segmentCount]);
      const pairs = await pairsOf(world, found);
      expect(before.filter((pair) => pairs.includes(pair))).toEqual(pairs);
      // The last value before the truncation, and those of keys that occur once.
      if (name === 'a truncation') expect(pairs.filter((pair) => pair.includes('once-'))).toHaveLength(5);
      if (name === 'a clean stop') expect(pairs.filter((pair) => pair.includes('once-'))).toHaveLength(20);
    }
  });

  test('a disk that appends have filled stays online and gets its space back', async () => {
    const world = new LogWorld('filled');
    world.config = { ...world.config, checkpointBytes: 1e7, tailBytesMax: 1e7 };
    const directory = await world.open();
    const log = await createLog(world, directory, { ...COMPACTED, segmentBytesMax: 3_000_000 });
    for (let round = 0; round < 400; round++) put(log, [[`key-${round % 200}`, 'x'.repeat(10_000)]]);
    await world.pass(40_000);
    const files = logFiles(world);
    directory.startCompaction(() => ({ ...LIMITS, bytesPerSecondMax: 1_000_000 }));
    await world.pass(7_000);
    expect(logFiles(world).length).toBe(files.length + 1);
    world.disk.capacityBytes = 1_000;
    await world.pass(3_000);
    expect([metric(directory, RUNS), world.offline, logFiles(world)]).toEqual([0, [], files]);
    world.disk.capacityBytes = Number.POSITIVE_INFINITY;
    await world.pass(60_000);
    expect(metric(directory, RUNS)).toBe(1);
    expect(await pairsOf(world, log, 100_000)).toHaveLength(200 + 400 - log.compactedEnd);
  });

  test('a failed write takes the directory offline, once', async () => {
    const world = new LogWorld('failed');
    const [directory] = await filled(world);
    world.disk.inject({ operation: 'write', pathPart: '.1.log', code: 'EIO' });
    directory.startCompaction(() => LIMITS);
    await world.pass(10_000);
    expect([directory.isOffline, world.offline.length]).toEqual([true, 1]);
    await world.settle(directory.close({ clean: true }));
  });

  test('damage that it finds is reported, and the log stays as it is', async () => {
    const world = new LogWorld('damage');
    const [directory, log] = await filled(world);
    const files = logFiles(world);
    world.disk.flipBit(`${PATH}/${TOPIC}-0-1/${files[1]?.split('/').at(-1) ?? ''}`, 100);
    directory.startCompaction(() => LIMITS);
    await world.pass(10_000);
    expect([world.damaged, metric(directory, RUNS), world.offline]).toEqual([[log], 0, []]);
    expect(logFiles(world)).toEqual(files);
  });
});

test('compaction: the state of producers survives the removal of their batches', async () => {
  const world = new LogWorld('producers');
  const directory = await world.open();
  const log = await createLog(world, directory);
  const batchOf = (producerId: number, baseSequence: number): Uint8Array =>
    keyedBatch([['same', 'x'.repeat(60)]], { producer: { producerId, producerEpoch: 0, baseSequence } });
  for (let sequence = 0; sequence < 10; sequence++) for (const id of [1, 2, 3]) appended(log, batchOf(id, sequence));
  for (let sequence = 10; sequence < 40; sequence++) appended(log, batchOf(3, sequence));
  log.setHighWatermark(log.endOffset);
  await world.pass(40_000);
  await compacted(world, directory);
  expect((await pairsOf(world, log)).length).toBeLessThan(20);
  world.crash();
  // Without the saved state, it comes from the batches that are left.
  for (const { path } of world.disk.files()) if (path.endsWith('.state')) world.disk.flipBit(path, 20);
  const [, again] = await reopen(world);
  again.beginEpoch(2);
  for (const [id, next] of [
    [1, 10],
    [2, 10],
    [3, 40],
  ] as const) {
    expect(again.appendAsLeader(recordBatches(batchOf(id, next - 1)), 2)).toMatchObject({ kind: 'duplicate' });
    expect(again.appendAsLeader(recordBatches(batchOf(id, next)), 2)).toMatchObject({ kind: 'appended' });
  }
});

/** Calls `on` with the size of each read and write. */
function counting(disk: Disk, on: (bytes: number) => void): Disk {
  return watched(disk, {
    open: async (path, options) => {
      const file = await disk.open(path, options);
      return watched(file, {
        read: (position, into) => {
          on(into.length);
          return file.read(position, into);
        },
        write: (position, parts) => {
          on(parts.reduce((sum, part) => sum + part.length, 0));
          return file.write(position, parts);
        },
      });
    },
  });
}
