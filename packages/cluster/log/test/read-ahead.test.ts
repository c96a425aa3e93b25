import { DiskError, type DiskFile } from '@moldau/base';
import { expect, test } from 'vitest';
import type { PartitionLog } from '../src/index.ts';
import { ReadAhead } from '../src/segment/read-ahead.ts';
import { ReadBuffers } from '../src/segment/read-buffers.ts';
import { appended, batchOf, LogWorld, recordsOf, SMALL_LOG, TOPIC, watched } from './log-world.ts';

const MIB = 1024 * 1024;
/** Each batch has one record of this size, so an index entry follows every second one. */
const VALUE_BYTES = 40_000;

/** A log in one segment, whose reads of records are counted. */
class ReadWorld extends LogWorld {
  readCount = 0;
  /** Number of the one read that fails. */
  failingRead = -1;

  constructor() {
    super(1);
    this.watchDisk = (disk) =>
      watched(disk, {
        open: async (path, options) => {
          const file = await disk.open(path, options);
          const read: DiskFile['read'] = (position, into) =>
            ++this.readCount === this.failingRead
              ? Promise.reject(new DiskError('EIO', path, 'read'))
              : file.read(position, into);
          return options.lane === 'read' ? watched(file, { read }) : file;
        },
      });
  }

  async filledLog(): Promise<PartitionLog> {
    const config = { ...SMALL_LOG, segmentBytesMax: 10 * MIB };
    const log = await this.settle((await this.open()).create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
    log.beginEpoch(0);
    await this.fill(log, 'old');
    return log;
  }

  async fill(log: PartitionLog, name: string): Promise<void> {
    while (log.endOffset < 12) appended(log, batchOf([`${name}-${log.endOffset}`.padEnd(VALUE_BYTES)]));
    while (log.memoryStart < 8) await this.pass(10);
  }

  /** Reads up to two batches. */
  async values(log: PartitionLog, from: number, end: number = log.endOffset): Promise<string[]> {
    const limits = { maxBytes: 2.5 * VALUE_BYTES, end, minOneBatch: true, readsAhead: true };
    const { parts, release } = await this.settle(Promise.resolve(log.read(from, limits)));
    const values = parts.flatMap(recordsOf).map(({ value }) => value.trim());
    release();
    return values;
  }
}

test('read-ahead: the next read needs no disk, and keeps its own end offset', async () => {
  const world = new ReadWorld();
  const log = await world.filledLog();
  expect([await world.values(log, 0), world.readCount]).toEqual([['old-0', 'old-1'], 2]);
  expect([await world.values(log, 2), world.readCount]).toEqual([['old-2', 'old-3'], 3]);
  expect([await world.values(log, 4, 5), world.readCount]).toEqual([['old-4'], 3]);
});

test('read-ahead: truncated records are not returned', async () => {
  const world = new ReadWorld();
  const log = await world.filledLog();
  await world.values(log, 0);
  await world.settle(log.truncateTo(3));
  expect(await world.values(log, 0)).toEqual(['old-0', 'old-1']);
  await world.fill(log, 'new');
  expect(await world.values(log, 2)).toEqual(['old-2', 'new-3']);
});

test('read-ahead: deleted records are not returned', async () => {
  const world = new ReadWorld();
  const log = await world.filledLog();
  await world.values(log, 0);
  log.setHighWatermark(8);
  log.advanceStartOffset(3);
  await expect(world.values(log, 2)).rejects.toMatchObject({ code: 'OFFSET_OUT_OF_RANGE' });
  expect(await world.values(log, 3)).toEqual(['old-3', 'old-4']);
});

test('read-ahead: after a failure the reader reads the bytes itself', async () => {
  const world = new ReadWorld();
  const log = await world.filledLog();
  world.failingRead = 2;
  await world.values(log, 0);
  expect([await world.values(log, 2, 4), world.readCount]).toEqual([['old-2', 'old-3'], 3]);
});

test('read-ahead: its memory is limited, and pieces that nobody takes make room', async () => {
  const world = new ReadWorld();
  const { disk, timers } = world.ports();
  const file = await world.settle(disk.open('/segment', { lane: 'read', mode: 'create' }));
  const ahead = new ReadAhead(timers, new ReadBuffers());
  for (const readCount of [32, 64]) {
    for (let index = 0; index < 100; index++) ahead.start(file, { position: index * MIB, bytes: MIB });
    expect(world.readCount).toBe(readCount);
    await world.pass(2_000);
  }
});
