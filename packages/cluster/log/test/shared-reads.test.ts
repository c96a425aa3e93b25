import type { DiskFile, Offset } from '@moldau/base';
import { expect, test } from 'vitest';
import type { LogDirectory, PartitionLog, ReadResult } from '../src/index.ts';
import { COMPACTED, createLog, LIMITS, pairsOf, put } from './compaction/compaction-world.ts';
import { appended, batchOf, LogWorld, readAll, recordsOf, SMALL, SMALL_LOG, watched } from './log-world.ts';

const BATCHES = 40;
/** Large enough that a read fills more than half of its buffer, which is then lent and not copied. */
const VALUE_BYTES = 100_000;
const READ_BYTES = 450_000;

const textOf = (offset: Offset, round = 'a'): string => `${round}${offset}`.padEnd(VALUE_BYTES);

/** A log whose batches are only on the disk, and which counts the reads of its segments. */
class History {
  readonly world = new LogWorld('shared reads');
  reads = 0;
  directory!: LogDirectory;
  log!: PartitionLog;

  static async open(sharedReadBytesMax = 3_000_000): Promise<History> {
    const history = new History();
    const { world } = history;
    world.config = { ...SMALL, checkpointBytes: VALUE_BYTES, sharedReadBytesMax };
    const counted = (file: DiskFile): DiskFile =>
      watched(file, {
        read: (...args) => {
          history.reads++;
          return file.read(...args);
        },
      });
    world.watchDisk = (disk) => watched(disk, { open: async (...args) => counted(await disk.open(...args)) });
    history.directory = await world.open();
    history.log = await createLog(world, history.directory, { ...SMALL_LOG, segmentBytesMax: 100_000_000 });
    await history.fill('a');
    history.reads = 0;
    return history;
  }

  async fill(round: string): Promise<void> {
    while (this.log.endOffset < BATCHES) {
      appended(this.log, batchOf([textOf(this.log.endOffset, round)]));
      await this.world.pass(20);
    }
    await this.world.pass(1_000);
    expect(this.log.memoryStart).toBeGreaterThanOrEqual(BATCHES - 1);
  }

  start(from: Offset, maxBytes = READ_BYTES, end = BATCHES): Promise<ReadResult> {
    return Promise.resolve(this.log.read(from, { maxBytes, end, minOneBatch: true }));
  }

  read(from: Offset, maxBytes?: number, end?: Offset): Promise<ReadResult> {
    return this.world.settle(this.start(from, maxBytes, end));
  }

  /** Reads until the batches from this offset on are kept. */
  async share(from: Offset): Promise<void> {
    for (let reader = 0; reader < 2; reader++) (await this.read(from)).release();
    this.reads = 0;
  }
}

const offsetsOf = ({ parts }: ReadResult): number[] =>
  parts.flatMap(recordsOf).map(({ offset, value }) => (value === textOf(offset) ? offset : Number.NaN));

test('shared reads: eight readers of one offset cause one read of the disk', async () => {
  const history = await History.open();
  const results = await history.world.settle(Promise.all(Array.from({ length: 8 }, () => history.start(4))));
  expect(results.map(offsetsOf)).toEqual(Array.from({ length: 8 }, () => [4, 5, 6, 7]));
  expect(history.reads).toBe(1);
});

test('shared reads: a reader that follows another one needs the disk only at first', async () => {
  const history = await History.open();
  const positions = [8, 1];
  const seen: number[][] = [[], []];
  for (let round = 0; round < 7; round++) {
    for (const [reader, from] of positions.entries()) {
      const result = await history.read(from);
      seen[reader]?.push(...offsetsOf(result));
      positions[reader] = result.nextOffset;
      result.release();
    }
  }
  const range = (from: number, to = from): number[] => Array.from({ length: to - from }, (_, index) => from + index);
  expect(seen).toEqual([range(8, positions[0]), range(1, positions[1])]);
  expect(positions[1]).toBeGreaterThan(24);
  expect(history.reads).toBeLessThan(7 + 6);
});

test('shared reads: the batches of a lone reader are not kept', async () => {
  const history = await History.open();
  for (const from of [0, 4, 8]) {
    const { parts, release } = await history.read(from);
    release();
    expect(parts[0]?.length).toBe(0);
  }
});

test('shared reads: each reader gets its own limits, and a small part holds no large buffer', async () => {
  const history = await History.open();
  await history.share(0);
  const small = await history.read(1, 1);
  expect([offsetsOf(small), offsetsOf(await history.read(0, READ_BYTES, 3))]).toEqual([[1], [0, 1, 2]]);
  expect(small.parts[0]?.buffer.byteLength).toBeLessThan(2 * VALUE_BYTES);
  expect(history.reads).toBe(0);
  expect(offsetsOf(await history.read(0, 1_200_000))).toHaveLength(11);
});

test('shared reads: a buffer is reused only when it is forgotten and its last reader is done', async () => {
  const history = await History.open();
  await history.share(0);
  const [first, last] = [await history.read(0), await history.read(0)];
  first.release();
  first.release();
  await history.world.pass(5_100);
  await history.read(8);
  expect(offsetsOf(last)).toEqual([0, 1, 2, 3]);
  last.release();
  expect(last.parts[0]?.length).toBe(0);
});

test('shared reads: the kept batches stay within their limit', async () => {
  const history = await History.open(1_000_000);
  const parts: (Uint8Array | undefined)[] = [];
  for (const from of [0, 4, 8, 12]) {
    await history.share(from);
    const result = await history.read(from);
    parts.push(result.parts[0]);
    result.release();
  }
  expect(parts.map((part) => part?.length !== 0)).toEqual([false, false, true, true]);
});

test('shared reads: batches that a truncation has removed do not return', async () => {
  const history = await History.open();
  await history.share(32);
  await history.world.settle(history.log.truncateTo(33));
  history.log.beginEpoch(2);
  await history.fill('b');
  const { parts } = await history.read(32);
  const values = parts.flatMap(recordsOf).map(({ value }) => value.trim());
  expect(values).toEqual(['a32', 'b33', 'b34', 'b35']);
  expect(history.world.scheduler.nowMs).toBeLessThan(5_000);
});

test('shared reads: batches that a compaction has removed do not return', async () => {
  const world = new LogWorld('compacted');
  world.config = { ...SMALL, tailBytesMax: 0, sharedReadBytesMax: 1_000_000 };
  const directory = await world.open();
  const log = await createLog(world, directory, COMPACTED);
  for (let round = 0; round < 60; round++) {
    put(log, [['key', String(round).padEnd(100)]]);
    await world.pass(5);
  }
  for (let reader = 0; reader < 3; reader++) expect(await readAll(world, log)).toHaveLength(60);
  directory.startCompaction(() => LIMITS);
  await world.pass(1_000);
  expect((await pairsOf(world, log)).length).toBeLessThan(30);
});
