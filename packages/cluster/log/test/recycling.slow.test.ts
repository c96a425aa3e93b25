import { present, pureChecksum } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { Compaction, type CompactionHost } from '../src/compaction/compaction.ts';
import { dumpSegment, NO_PRODUCERS } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { createLog, pairsOf, put } from './compaction/compaction-world.ts';
import { appended, batchOf, followed, LogWorld, readAll, SMALL, SMALL_LOG, TOPIC, watched } from './log-world.ts';

/** A segment is then five blocks of a real disk. */
const SEGMENT_BATCHES = 20;
/** All batches have one size, so a valid old batch lies wherever a new one is missing. */
const valueAt = (offset: number): string => `<${offset}>`.padEnd(954, 'x');
const BATCH_BYTES = batchOf([valueAt(0)]).length;

/** A busy log with two expired segments. One is a spare file, and the other is being written over. */
async function recycling({ seed = 0, hasOtherNames = false } = {}) {
  const world = new LogWorld(seed);
  world.disk.directIoBlockBytes = 64;
  world.disk.capacityBytes = 1e7;
  world.watchDisk = (disk) => watched(disk, { hasOtherNames: () => Promise.resolve(hasOtherNames) });
  world.config = { ...SMALL, directBytesMin: 1, checkpointBytes: 1e6, sharedLogBytesMax: 0 };
  const directory = await world.open();
  const config = { ...SMALL_LOG, segmentBytesMax: SEGMENT_BATCHES * BATCH_BYTES };
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
  log.beginEpoch(0);
  const append = (): unknown => (seed % 2 === 0 ? followed : appended)(log, batchOf([valueAt(log.endOffset)]));
  const expire = (offset: number): void => {
    log.setHighWatermark(offset);
    log.advanceStartOffset(offset);
  };
  while (log.endOffset < 3 * SEGMENT_BATCHES) append();
  expire(2 * SEGMENT_BATCHES);
  await world.settle(directory.checkpoint());
  append();
  await world.settle(directory.checkpoint());
  const paths = (): string[] =>
    world.disk
      .files()
      .flatMap(({ path }) => (path.includes('.log') ? path : []))
      .sort();
  /** The files with the last record of a deleted segment. */
  const holders = (): string[] =>
    paths()
      .filter((path) => /<[13]9>/.test(new TextDecoder().decode(world.disk.contents(path))))
      .map((path) => path.replace(/.*\/0+/, ''));
  return { world, directory, log, append, expire, paths, holders };
}

type Recycling = Awaited<ReturnType<typeof recycling>>;

describe('a recycled segment', () => {
  test('is not made of a file that has other names', async () => {
    expect((await recycling({ hasOtherNames: true })).holders()).toEqual([]);
  });

  const ends: Record<string, (state: Recycling) => Promise<unknown>> = {
    'a clean stop': ({ world, directory }) => world.settle(directory.close({ clean: true })),
    'a crash': ({ world }) => {
      world.crash();
      return world.open();
    },
    'a pause of two minutes': ({ world }) => world.pass(120_000),
    'five and a half minutes of slow appends': async ({ world, append }) => {
      for (let count = 0; count < 11; count++) {
        append();
        await world.pass(30_000);
      }
    },
    'a shortage of space': async ({ world, directory }) => {
      world.disk.capacityBytes = 1.2 * (world.disk.capacityBytes - world.disk.freeBytes());
      for (let count = 0; count < 2; count++) await world.settle(directory.checkpoint());
    },
    'a move to stray/': ({ world, directory, log }) => world.settle(directory.moveToStray([log.name])),
    'a reset': ({ world, directory, log }) =>
      world.settle(log.resetTo(0, [], NO_PRODUCERS).then(() => directory.checkpoint())),
  };
  test.each(Object.entries(ends))('has no deleted records after %s', async (_, end) => {
    for (const seed of [2, 3]) {
      const state = await recycling({ seed });
      expect(state.holders()).toEqual(['20.log.spare', '60.log']);
      await end(state);
      expect(state.holders()).toEqual([]);
    }
  });

  test.each([0, 1])('shows only its own batches in a dump, and no fault (seed %i)', async (seed) => {
    const { world, paths, holders } = await recycling({ seed });
    expect(holders()).toContain('60.log');
    world.kill();
    const offsets: number[] = [];
    const ports = { disk: world.ports().disk, checksum: pureChecksum };
    const dump = dumpSegment(ports, paths().at(-1) ?? '', async ({ header }) => void offsets.push(header.baseOffset));
    expect([(await world.settle(dump)).faults, offsets]).toEqual([[], [60]]);
  });

  test('gives no new batches to a compaction that reaches it while it expires', async () => {
    const world = new LogWorld('compaction');
    world.disk.directIoBlockBytes = 4096;
    world.disk.capacityBytes = 1e9;
    world.config = { ...SMALL, checkpointBytes: 1e8 };
    const [expiring, reading] = [Promise.withResolvers<boolean>(), Promise.withResolvers<boolean>()];
    const hasOtherNames = (): Promise<boolean> => {
      expiring.resolve(true);
      return reading.promise;
    };
    world.watchDisk = (disk) => watched(disk, { hasOtherNames });
    const directory = await world.open();
    const log = await createLog(world, directory, { ...SMALL_LOG, segmentBytesMax: 1.3e6 });
    /** A segment has two batches, and a scan reads them one at a time. */
    const addSegment = (): Promise<void> => {
      for (let count = 0; count < 2; count++) put(log, [[String(log.endOffset), 'x'.repeat(6e5)]]);
      return directory.checkpoint();
    };
    for (let count = 0; count < 3; count++) await world.settle(addSegment());
    const target = { ...hosted(log).openForCompaction(0), segmentBytesMax: 1e7 };
    const host: CompactionHost = {
      nowMs: () => 0,
      mapBytesMax: 1e5,
      hasSpace: () => {
        log.advanceStartOffset(2);
        directory.checkpoint().catch((error: unknown) => world.offline.push(error));
        return expiring.promise;
      },
      throttle: async () => {
        reading.resolve(false);
        if (log.endOffset === 6) await addSegment();
      },
      swap: async (replacements) => {
        for (const { sources, compacted } of replacements) target.replace(sources, compacted);
        return true;
      },
    };
    const plan = { dirtyStart: 4, end: 4, dirtyRatio: 0, isOverdue: false, isDue: true, tombstoneMs: 0 };
    expect(
      await world.settle(new Compaction(present(world.running, 'the process'), host, target, plan).run()),
    ).toBeDefined();
    expect((await pairsOf(world, log)).map((pair) => pair[0]).join('')).toBe('234567');
    expect(world.offline).toEqual([]);
  });

  test('loses nothing, and shows no old record, after a loss of power at any time', async () => {
    for (let seed = 2; seed < 300; seed += 3) {
      const { world, directory, log, append, expire } = await recycling({ seed });
      for (let step = 0; step < seed / 3; step++) {
        append();
        if (step % 25 === 19) {
          expire(log.flushedEnd - 10);
          directory.checkpoint().catch((error: unknown) => world.offline.push(error));
        }
        await world.pass(0.7);
      }
      const { flushedEnd } = log;
      world.crash();
      const opened = await world.open();
      expect(opened.verdict).toBe('crashed-intact');
      const again = opened.get(TOPIC, 0) ?? log;
      expect(again.endOffset).toBeGreaterThanOrEqual(flushedEnd);
      const expected = Array.from({ length: again.endOffset - again.startOffset }, (_, at) =>
        valueAt(again.startOffset + at),
      );
      expect((await readAll(world, again, 1e5)).map(({ value }) => value)).toEqual(expected);
      expect(world.offline).toEqual([]);
    }
  }, 120_000);
});
