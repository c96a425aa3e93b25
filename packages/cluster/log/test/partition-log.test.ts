import { pureChecksum } from '@moldau/base';
import { assignBatch, parseBatchHeader, recordBatches } from '@moldau/records';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { EpochHistory } from '../src/epoch-history.ts';
import {
  LOG_CONFIG_DEFAULT,
  type LogDirectory,
  type LogDirectoryPorts,
  NO_PRODUCERS,
  type PartitionLog,
} from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { appended, batchOf, LogWorld, recordsOf, SMALL_LOG, TOPIC } from './log-world.ts';

async function opened(world: LogWorld, config = SMALL_LOG): Promise<{ directory: LogDirectory; log: PartitionLog }> {
  const directory = await world.open();
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
  log.beginEpoch(0);
  return { directory, log };
}

/** A batch as a leader sends it to followers. */
function pushed(values: readonly string[], baseOffset: number, leaderEpoch: number): Uint8Array {
  const bytes = batchOf(values);
  assignBatch(bytes, 0, { baseOffset, leaderEpoch });
  return bytes;
}

describe('idempotent producer', () => {
  test('a batch sent again gets its first offsets; other sequences are rejected with the matching error', async () => {
    const { log } = await opened(new LogWorld(1));
    const send = (baseSequence: number, producerEpoch = 0): unknown => {
      const result = log.appendAsLeader(
        recordBatches(batchOf(['a', 'b'], { producerId: 9, producerEpoch, baseSequence })),
        0,
      );
      return result.kind === 'rejected' ? result.code : [result.kind, result.baseOffset, result.endOffset];
    };
    expect(send(2)).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    expect(send(0)).toEqual(['appended', 0, 2]);
    expect(send(2)).toEqual(['appended', 2, 4]);
    expect(send(0)).toEqual(['duplicate', 0, 2]);
    expect(send(6)).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    for (const sequence of [4, 6, 8, 10]) expect(send(sequence)).toEqual(['appended', sequence, sequence + 2]);
    expect(send(2)).toEqual(['duplicate', 2, 4]);
    // Its offset is forgotten, but the log still knows its sequences.
    expect(send(0)).toEqual(['duplicate', -1, 2]);
    expect(send(5, 1)).toBe('OUT_OF_ORDER_SEQUENCE_NUMBER');
    expect(send(0, 1)).toEqual(['appended', 12, 14]);
    expect(send(12, 0)).toBe('INVALID_PRODUCER_EPOCH');
    expect(log.endOffset).toBe(14);
  });

  test('a duplicate gets its own offset, not the log end offset', async () => {
    const world = new LogWorld(1);
    const { log } = await opened(world);
    const batch = { producerId: 9, baseSequence: 0 };
    appended(log, batchOf(['a'], batch));
    expect(log.appendAsLeader(recordBatches(batchOf(['a'], batch)), 0)).toMatchObject({
      kind: 'duplicate',
      baseOffset: 0,
    });
  });

  test('its state expires, and a replica that starts from a snapshot has it', async () => {
    const world = new LogWorld(1);
    world.config = { ...world.config, producerExpiryMs: 1_000 };
    const { directory, log } = await opened(world);
    appended(log, batchOf(['a'], { producerId: 9, baseSequence: 0 }));
    const other = await world.settle(
      directory.create({ topicId: TOPIC, partition: 1, incarnation: 1, config: SMALL_LOG }),
    );
    await world.settle(other.resetTo(1, log.epochs.entries, log.producerSnapshot(1)));
    other.beginEpoch(1);
    expect(other.appendAsLeader(recordBatches(batchOf(['a'], { producerId: 9, baseSequence: 0 })), 1)).toMatchObject({
      kind: 'duplicate',
      baseOffset: 0,
    });
    await world.pass(2_000);
    directory.applyRetention();
    expect(hosted(log).producerCount).toBe(0);
  });

  test('goes on where it may have been forgotten; where it never was, its earlier batch is to come before', async () => {
    const world = new LogWorld(1);
    world.config = { ...world.config, producerExpiryMs: 1_000 };
    const { directory, log } = await opened(world);
    const send = (to: PartitionLog, producerId: number, baseSequence: number): unknown =>
      to.appendAsLeader(recordBatches(batchOf(['a'], { producerId, baseSequence })), to.epochs.latest);
    const isNew = { code: 'OUT_OF_ORDER_SEQUENCE_NUMBER' };
    for (const sequence of [0, 1, 2]) send(log, 9, sequence);
    await world.pass(2_000);
    directory.applyRetention();
    const other = await world.settle(
      directory.create({ topicId: TOPIC, partition: 1, incarnation: 1, config: SMALL_LOG }),
    );
    await world.settle(other.resetTo(3, log.epochs.entries, log.producerSnapshot(3)));
    expect(send(log, 9, 3)).toMatchObject({ kind: 'appended', baseOffset: 3 });
    expect(send(log, 9, 3)).toMatchObject({ kind: 'duplicate', baseOffset: 3 });
    // It was appended, as it happens. Of one that was lost the log would know no more, and a duplicate passes for a success.
    expect(send(log, 9, 2)).toMatchObject({ code: 'OUT_OF_ORDER_SEQUENCE_NUMBER' });
    expect(send(log, 9, 5)).toMatchObject({ code: 'OUT_OF_ORDER_SEQUENCE_NUMBER' });
    expect(send(log, 10, 1)).toMatchObject(isNew);

    // A replica that begins anew has it from its leader, and keeps it over a restart.
    await world.settle(directory.close({ clean: true }));
    world.crash();
    const again = (await world.open()).get(TOPIC, 1);
    if (again === undefined) throw new Error('partition 1 is gone');
    again.beginEpoch(1);
    expect(send(again, 10, 1)).toMatchObject(isNew);
    expect(send(again, 9, 3)).toMatchObject({ kind: 'appended', baseOffset: 3 });
  });

  test('leaves a replica that has not forgotten it no duplicates but those its leader would find', async () => {
    const { log: follower } = await opened(new LogWorld(1));
    const append = (baseOffset: number, baseSequence: number): void => {
      const bytes = batchOf(['a'], { producerId: 9, baseSequence });
      assignBatch(bytes, 0, { baseOffset, leaderEpoch: 0 });
      follower.appendAsFollower(recordBatches(bytes));
    };
    for (const sequence of [0, 1, 2, 3]) append(sequence, sequence);
    // The leader forgot the producer, and took what came next for its next batch.
    append(4, 1);
    const send = (baseSequence: number): unknown =>
      follower.appendAsLeader(recordBatches(batchOf(['b'], { producerId: 9, baseSequence })), 0);
    expect(send(1)).toMatchObject({ kind: 'duplicate', baseOffset: 4 });
    expect(send(2)).toMatchObject({ kind: 'appended', baseOffset: 5 });
  });

  test('without a state file, a producer counts as expired if it may have sent deleted records', async () => {
    const world = new LogWorld(1);
    const { directory, log } = await opened(world);
    appended(log, batchOf(['a'], { producerId: 9, baseSequence: 0 }));
    await world.pass(50);
    log.setHighWatermark(1);
    log.advanceStartOffset(1);
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const { disk } = world.ports();
    const states = world.disk.files().filter(({ path }) => path.endsWith('.state'));
    for (const { path } of states) await world.settle(disk.removeFile(path));
    world.kill();
    const again = (await world.open()).get(TOPIC, 0);
    again?.beginEpoch(1);
    const late = again?.appendAsLeader(recordBatches(batchOf(['b'], { producerId: 9, baseSequence: 1 })), 1);
    expect([states.length, late]).toMatchObject([1, { kind: 'appended', baseOffset: 1 }]);
  });

  test('after a truncation to the log start, a producer whose records were deleted goes on', async () => {
    const world = new LogWorld(1);
    const { directory } = await opened(world);
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const log = (await world.open()).get(TOPIC, 0);
    if (log === undefined) throw new Error('partition 0 is gone');
    log.beginEpoch(1);
    for (const baseSequence of [0, 1]) appended(log, batchOf(['a'], { producerId: 9, baseSequence }));
    log.setHighWatermark(1);
    log.advanceStartOffset(1);
    await world.settle(log.truncateTo(1));
    log.beginEpoch(2);
    const next = log.appendAsLeader(recordBatches(batchOf(['b'], { producerId: 9, baseSequence: 1 })), 2);
    expect(next).toMatchObject({ kind: 'appended', baseOffset: 1 });
  });
});

test('producer snapshot: it covers only the batches below its offset', async () => {
  const world = new LogWorld(1);
  const { directory, log } = await opened(world);
  const send = (to: PartitionLog, producerId: number, baseSequence: number, epoch = 0): unknown =>
    to.appendAsLeader(recordBatches(batchOf(['a'], { producerId, baseSequence })), epoch);
  for (const sequence of [0, 1]) send(log, 7, sequence);
  for (const sequence of [0, 1, 2]) send(log, 8, sequence);
  const { entries } = log.epochs;
  const other = await world.settle(
    directory.create({ topicId: TOPIC, partition: 1, incarnation: 1, config: SMALL_LOG }),
  );
  await world.settle(other.resetTo(3, entries, log.producerSnapshot(3)));
  other.beginEpoch(1);
  expect(send(other, 7, 1, 1)).toMatchObject({ kind: 'duplicate', baseOffset: 1 });
  expect(send(other, 8, 0, 1)).toMatchObject({ kind: 'duplicate', baseOffset: 2 });
  expect(send(other, 8, 1, 1)).toMatchObject({ kind: 'appended', baseOffset: 3 });
  await world.settle(other.resetTo(2, entries, log.producerSnapshot(2)));
  expect(hosted(other).producerCount).toBe(1);
});

test('producer snapshot: a producer with five batches in flight goes on in order at the new replica', async () => {
  const world = new LogWorld(1);
  const { log } = await opened(world);
  for (let baseSequence = 0; baseSequence < 8; baseSequence++)
    appended(log, batchOf(['a'], { producerId: 7, baseSequence }));
  await world.settle(log.resetTo(3, log.epochs.entries, log.producerSnapshot(3)));
  const send = (baseSequence: number): string =>
    log.appendAsLeader(recordBatches(batchOf(['a'], { producerId: 7, baseSequence })), 0).kind;
  expect([4, 2, 3, 4].map(send)).toEqual(['rejected', 'duplicate', 'appended', 'appended']);
});

describe('follower', () => {
  test('appends keep offsets, epochs and gaps; lower offsets and epochs are rejected', async () => {
    const { log } = await opened(new LogWorld(1));
    expect(log.appendAsFollower(recordBatches(pushed(['a', 'b'], 3, 1))).endOffset).toBe(5);
    expect(log.appendAsFollower(recordBatches(pushed(['c'], 9, 4))).endOffset).toBe(10);
    expect(log.epochs.entries.slice(-2)).toEqual([
      { epoch: 1, startOffset: 3 },
      { epoch: 4, startOffset: 9 },
    ]);
    expect(() => log.appendAsFollower(recordBatches(pushed(['d'], 9, 4)))).toThrow(/cannot follow offset 10/);
    expect(() => log.appendAsFollower(recordBatches(pushed(['d'], 10, 3)))).toThrow(/epoch 4/);
    const read = log.read(5, { maxBytes: 1_000, end: 10, minOneBatch: true });
    if (read instanceof Promise) throw new Error('the tail answers at once');
    expect(read.parts.flatMap(recordsOf)).toEqual([{ offset: 9, epoch: 4, value: 'c' }]);
  });

  test('a batch of an older epoch is accepted after a gap if the newer epoch has no records', async () => {
    const world = new LogWorld(1);
    const { log } = await opened(world);
    log.appendAsFollower(recordBatches(pushed(['a'], 0, 4)));
    log.beginEpoch(5);
    log.appendAsFollower(recordBatches(pushed(['b'], 3, 4)));
    log.appendAsFollower(recordBatches(pushed(['c'], 4, 6)));
    expect(log.epochs.entries).toEqual([
      { epoch: 4, startOffset: 0 },
      { epoch: 6, startOffset: 4 },
    ]);
  });

  test('a truncation also removes the epochs after the new end', async () => {
    const world = new LogWorld(1);
    const { log } = await opened(world);
    log.appendAsFollower(recordBatches(pushed(['a', 'b'], 0, 1)));
    log.appendAsFollower(recordBatches(pushed(['c', 'd'], 2, 2)));
    log.appendAsFollower(recordBatches(pushed(['e'], 4, 5)));
    expect(log.epochs.endOffsetFor(3)).toEqual({ epoch: 2, endOffset: 4 });
    expect(log.epochs.endOffsetFor(5)).toEqual({ epoch: 5, endOffset: 5 });
    expect(log.epochs.endOffsetFor(6)).toBeUndefined();
    await world.settle(log.truncateTo(3));
    expect([log.endOffset, log.epochs.latest]).toEqual([2, 1]);
    expect(log.epochs.endOffsetFor(1)).toEqual({ epoch: 1, endOffset: 2 });
  });
});

describe('read', () => {
  test('returns whole batches within the limits, at least one if requested, and none above the end', async () => {
    const { log } = await opened(new LogWorld(1));
    const size = batchOf(['a', 'b']).length;
    for (let round = 0; round < 4; round++) appended(log, batchOf(['a', 'b']));
    const read = (from: number, maxBytes: number, end = 8, minOneBatch = true): unknown => {
      const result = log.read(from, { maxBytes, end, minOneBatch });
      return result instanceof Promise ? 'later' : [result.bytes / size, result.nextOffset];
    };
    expect(read(0, 10)).toEqual([1, 2]);
    expect(read(0, 10, 8, false)).toEqual([0, 0]);
    expect(read(1, size * 2)).toEqual([2, 4]);
    expect(read(2, 10_000, 6)).toEqual([2, 6]);
    expect(read(2, 10_000, 5)).toEqual([1, 4]);
    expect(read(8, 10_000)).toEqual([0, 8]);
    expect(() => read(9, 10)).toThrow(/outside \[0, 8\]/);
  });

  test('ends on a batch boundary when one append had several batches', async () => {
    const { log } = await opened(new LogWorld(1));
    const batches = new Uint8Array([...pushed(['a'], 0, 1), ...pushed(['b'], 1, 1), ...pushed(['c'], 2, 1)]);
    log.appendAsFollower(recordBatches(batches));
    const read = log.read(1, { maxBytes: batches.length / 3 + 5, end: 3, minOneBatch: true });
    expect(read).toMatchObject({ bytes: batches.length / 3, nextOffset: 2 });
  });

  test('after a truncation within an append, returns only the remaining batches', async () => {
    const world = new LogWorld(1);
    const { log } = await opened(world);
    log.appendAsFollower(
      recordBatches(new Uint8Array([...pushed(['a'], 0, 1), ...pushed(['b'], 1, 1), ...pushed(['c'], 2, 1)])),
    );
    await world.settle(log.truncateTo(2));
    log.appendAsFollower(recordBatches(pushed(['new'], 2, 2)));
    const read = log.read(0, { maxBytes: 10_000, end: 3, minOneBatch: true });
    if (read instanceof Promise) throw new Error('the tail answers at once');
    expect(read.parts.flatMap(recordsOf).map((record) => record.value)).toEqual(['a', 'b', 'new']);
  });
});

describe('retention', () => {
  async function aged(): Promise<{ world: LogWorld; log: PartitionLog; directory: LogDirectory }> {
    const world = new LogWorld(1);
    const { directory, log } = await opened(world, { ...SMALL_LOG, segmentBytesMax: 500 });
    for (let round = 0; round < 60; round++) {
      appended(log, batchOf(['x'.repeat(100)], { timestampMs: 1_000 + round }));
      await world.pass(5);
    }
    return { world, log, directory };
  }

  test('deletes whole segments that are too old, and nothing above the high watermark', async () => {
    const { world, log } = await aged();
    log.setConfig({ ...log.config, retentionMs: 100 });
    hosted(log).applyRetention();
    expect(log.startOffset).toBe(0);
    log.setHighWatermark(20);
    hosted(log).applyRetention();
    expect(log.startOffset).toBeGreaterThan(14);
    expect(log.startOffset).toBeLessThanOrEqual(20);
    for (let round = 0; round < 20; round++) appended(log, batchOf(['x'.repeat(200)], { timestampMs: 5_000 }));
    await world.pass(100);
    expect(world.disk.files().some((file) => file.path.endsWith('/00000000000000000000.log'))).toBe(false);
    expect(() => log.read(0, { maxBytes: 1, end: 1, minOneBatch: true })).toThrow(/outside/);
    expect(await world.settle(log.offsetForTimestamp(1_000))).toMatchObject({ record: { offset: log.startOffset } });
    world.crash();
    const again = (await world.open()).get(TOPIC, 0);
    expect(again?.startOffset).toBe(log.startOffset);
  });

  test('deletes nothing after a restart until the configs of the topic are known', async () => {
    const { world, log, directory } = await aged();
    log.setHighWatermark(60);
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const again = await world.open();
    const recovered = again.get(TOPIC, 0);
    recovered?.setHighWatermark(60);
    again.applyRetention();
    expect(recovered?.startOffset).toBe(0);
    recovered?.setConfig({ ...log.config, retentionMs: 100 });
    again.applyRetention();
    expect(recovered?.startOffset).toBeGreaterThan(0);
  });

  test('keeps at least retention.bytes', async () => {
    const { log } = await aged();
    log.setHighWatermark(60);
    log.setConfig({ ...log.config, retentionBytes: 3_000 });
    const sizeBytes = log.sizeBytes;
    hosted(log).applyRetention();
    expect(log.startOffset).toBeGreaterThan(10);
    expect(sizeBytes - (log.startOffset * sizeBytes) / 60).toBeGreaterThanOrEqual(3_000);
  });

  test('uses the time of the write for records without a timestamp or with one in the future', async () => {
    const day = 86_400_000;
    const timesOf = {
      months: (round: number) => 946_684_800_000 + round * 30 * day,
      none: () => -1,
      mixed: (round: number) => (round < 60 ? 1_000 : -1),
      future: () => 32_472_144_000_000,
    };
    for (const [how, timeOf] of Object.entries(timesOf)) {
      const world = new LogWorld(how);
      const { directory, log } = await opened(world, { ...SMALL_LOG, segmentBytesMax: 1_000_000, retentionMs: 10_000 });
      for (let round = 0; round < 120; round++) {
        appended(log, batchOf(['x'.repeat(100)], { timestampMs: timeOf(round) }));
        await world.pass(5);
      }
      expect(hosted(log).segmentCount).toBe(1);
      if (how === 'months') continue;
      await world.pass(5_000);
      const end = log.endOffset;
      log.setHighWatermark(end);
      directory.applyRetention();
      expect(log.startOffset).toBe(0);
      await world.pass(40_000);
      directory.applyRetention();
      expect(log.startOffset).toBe(end);
    }
  });

  test('a segment is rolled when it has reached segment.ms', async () => {
    const world = new LogWorld(1);
    const { log } = await opened(world, { ...SMALL_LOG, segmentBytesMax: 1_000_000, segmentMsMax: 2_000 });
    for (let round = 0; round < 100; round++) {
      appended(log, batchOf(['x'.repeat(100)]));
      await world.pass(50);
    }
    expect([2, 3]).toContain(hosted(log).segmentCount);
  });

  test('records above the high watermark are kept', async () => {
    const { log } = await aged();
    log.setConfig({ ...log.config, retentionMs: 100 });
    hosted(log).applyRetention();
    expect(log.startOffset).toBe(0);
  });
});

test('search by timestamp: finds records in segments and in memory', async () => {
  const world = new LogWorld(1);
  const { log } = await opened(world, { ...SMALL_LOG, segmentBytesMax: 500 });
  for (let round = 0; round < 60; round++) {
    appended(log, batchOf(['x'.repeat(50)], { timestampMs: 1_000 + 10 * round }));
    await world.pass(5);
  }
  for (const round of [0, 1, 17, 30, 58, 59]) {
    const found = await world.settle(log.offsetForTimestamp(1_000 + 10 * round - 5));
    const record = { offset: round, timestampMs: 1_000 + 10 * round, leaderEpoch: 0 };
    expect(found).toEqual({ kind: 'record', record });
  }
  expect(await world.settle(log.offsetForTimestamp(1_591))).toBeUndefined();
});

test('search by timestamp: finds a batch with unreadable records by its header', async () => {
  const world = new LogWorld(1);
  const { log } = await opened(world);
  const batch = batchOf(['a', 'b'], { timestampMs: 5_000 });
  batch.fill(0xff, 61);
  appended(log, batch);
  const record = { offset: 0, timestampMs: 5_000, leaderEpoch: 0 };
  expect(await world.settle(log.offsetForTimestamp(4_000))).toEqual({ kind: 'record', record });
});

test.each(['in memory', 'in segments'])(
  'search by timestamp: returns a compressed batch as a whole, %s',
  async (where) => {
    const world = new LogWorld(1);
    const { log } = await opened(world, where === 'in segments' ? { ...SMALL_LOG, segmentBytesMax: 500 } : undefined);
    for (let round = 0; round < 30; round++) {
      const batch = batchOf(['x'.repeat(50), 'y'], { timestampMs: 1_000 + 10 * round });
      batch[22] = 1;
      new DataView(batch.buffer, batch.byteOffset).setUint32(17, pureChecksum.crc32c(batch.subarray(21)));
      appended(log, batch);
      await world.pass(5);
    }
    const found = await world.settle(log.offsetForTimestamp(1_045));
    expect(found).toMatchObject({ kind: 'compressed', header: { baseOffset: 10 } });
    if (found?.kind !== 'compressed') throw new Error('it is compressed');
    expect(parseBatchHeader(found.batch)).toEqual(found.header);
    expect(found.batch.length).toBe(found.header.sizeBytes);
    expect(await world.settle(log.offsetForTimestamp(1_045, 12))).toMatchObject({ header: { baseOffset: 12 } });
    expect(await world.settle(log.offsetForTimestamp(1_291))).toBeUndefined();
  },
);

test('search by timestamp: finds nothing below the start offset of the search', async () => {
  const world = new LogWorld(1);
  const { log } = await opened(world);
  appended(log, batchOf(['a', 'b', 'c'], { timestampMs: 5_000 }));
  appended(log, batchOf(['d'], { timestampMs: 4_500 }));
  const offsetFrom = async (from: number) => {
    const found = await world.settle(log.offsetForTimestamp(4_000, from));
    return found?.kind === 'record' ? found.record.offset : undefined;
  };
  expect([await offsetFrom(0), await offsetFrom(2), await offsetFrom(3), await offsetFrom(4)]).toEqual([
    0,
    2,
    3,
    undefined,
  ]);
});

test('append: a log without offsets left rejects records and still serves reads', async () => {
  const world = new LogWorld(1);
  const { log } = await opened(world);
  await world.settle(log.resetTo(Number.MAX_SAFE_INTEGER - 3, [{ epoch: 0, startOffset: 0 }], NO_PRODUCERS));
  appended(log, batchOf(['a', 'b']));
  const rejected = log.appendAsLeader(recordBatches(batchOf(['c', 'd'])), 0);
  expect(rejected).toMatchObject({ kind: 'rejected', code: 'INVALID_RECORD' });
  expect(appended(log, batchOf(['c']))).toBe(Number.MAX_SAFE_INTEGER);
  await world.pass(100);
  world.crash();
  expect((await world.open()).get(TOPIC, 0)?.endOffset).toBe(Number.MAX_SAFE_INTEGER);
});

test('flush: a record that was reported as flushed survives a loss of power', async () => {
  for (let seed = 0; seed < 30; seed++) {
    const world = new LogWorld(seed);
    const { log } = await opened(world);
    appended(log, batchOf(['x'.repeat(2_000)]));
    await world.scheduler.run({ until: () => log.flushedEnd === 1 });
    world.crash();
    expect((await world.open()).get(TOPIC, 0)?.endOffset, `end offset in seed ${seed}`).toBe(1);
  }
});

test('epoch history: matches the epochs of the records', async () => {
  const batches = fc.array(fc.tuple(fc.nat({ max: 2 }), fc.integer({ min: 1, max: 4 })), {
    minLength: 1,
    maxLength: 20,
  });
  await fc.assert(
    fc.property(batches, fc.nat({ max: 60 }), fc.nat({ max: 45 }), (steps, cut, asked) => {
      const history = new EpochHistory();
      let epochs: number[] = [];
      let epoch = 0;
      for (const [rise, count] of steps) {
        epoch += rise;
        if (epoch > history.latest) history.begin(epoch, epochs.length);
        for (let record = 0; record < count; record++) epochs.push(epoch);
      }
      epochs = epochs.slice(0, cut);
      history.truncateTo(epochs.length);
      expect(history.latest).toBe(epochs.at(-1) ?? -1);
      for (const [offset, each] of epochs.entries()) expect(history.epochAt(offset)).toBe(each);
      const end = history.endOffsetFor(asked, epochs.length);
      if (asked > (epochs.at(-1) ?? -1)) expect(end).toBeUndefined();
      else expect(end?.endOffset).toBe(epochs.filter((each) => each <= asked).length);
    }),
  );
});

describe('retention with a wrong wall clock', () => {
  const DAY = 86_400_000;
  /** The correct time when the world begins: 2026-01-01. */
  const START_MS = 1_767_225_600_000;
  const WEEK_LOG = { ...LOG_CONFIG_DEFAULT, retentionMs: 7 * DAY };

  /** A machine whose clock is wrong at times, while the clocks of its producers are right. */
  class WrongClock extends LogWorld {
    errorMs = 0;

    override ports(): LogDirectoryPorts {
      const ports = super.ports();
      const { clock } = ports;
      return { ...ports, clock: { nowMs: () => clock.nowMs(), wallMs: () => clock.wallMs() + this.errorMs } };
    }
  }

  async function written(world: WrongClock, trueMs: number): Promise<{ directory: LogDirectory; log: PartitionLog }> {
    const { directory, log } = await opened(world, WEEK_LOG);
    append(log, trueMs);
    await world.pass(40_000);
    return { directory, log };
  }

  function append(log: PartitionLog, timestampMs: number): void {
    for (let round = 0; round < 5; round++) appended(log, batchOf(['x'], { timestampMs }));
  }

  async function passDays(world: LogWorld, directory: LogDirectory, days: number): Promise<void> {
    for (let day = 0; day < days * 4; day++) {
      directory.applyRetention();
      await world.pass(DAY / 4);
    }
    directory.applyRetention();
  }

  async function restarted(
    world: LogWorld,
    directory: LogDirectory,
  ): Promise<{ directory: LogDirectory; log: PartitionLog }> {
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const again = await world.open();
    const log = again.get(TOPIC, 0);
    if (log === undefined) throw new Error('the log is gone');
    log.setConfig(WEEK_LOG);
    log.setHighWatermark(log.endOffset);
    log.beginEpoch(log.epochs.latest + 1);
    return { directory: again, log };
  }

  const steps: [string, number, number][] = [
    ['the clock starts behind and is corrected', -30 * DAY, 0],
    ['the clock is set forward by mistake', 0, 30 * DAY],
    ['the clock is set back by mistake', 0, -30 * DAY],
  ];

  test.each(steps)('deletes after a week and not before: %s', async (_, before, after) => {
    const world = new WrongClock(5);
    world.errorMs = before;
    let { directory, log } = await written(world, START_MS);
    log.setHighWatermark(log.endOffset);
    world.errorMs = after;
    directory.applyRetention();
    expect(log.startOffset).toBe(0);
    // New records are kept for the full time too.
    append(log, START_MS + 40_000);
    await world.pass(40_000);
    log.setHighWatermark(10);
    directory.applyRetention();
    expect(log.startOffset).toBe(0);
    await passDays(world, directory, 3);
    ({ directory, log } = await restarted(world, directory));
    await passDays(world, directory, 3);
    expect(log.startOffset).toBe(0);
    // While the clock is behind, the timestamps are later than the appends.
    world.errorMs = Math.max(after, 0);
    await passDays(world, directory, 2);
    expect(log.startOffset).toBe(10);
  });

  test.each(steps)('deletes after a week when this happens during a restart: %s', async (_, before, after) => {
    const world = new WrongClock(5);
    world.errorMs = before;
    const first = await written(world, START_MS);
    await world.settle(first.directory.close({ clean: true }));
    world.kill();
    world.errorMs = after;
    const directory = await world.open();
    const log = directory.get(TOPIC, 0);
    log?.setConfig(WEEK_LOG);
    log?.setHighWatermark(5);
    await passDays(world, directory, 6);
    expect(log?.startOffset).toBe(0);
    world.errorMs = Math.max(after, 0);
    await passDays(world, directory, 2);
    expect(log?.startOffset).toBe(5);
  });

  test.each([
    ['a month old', START_MS - 30 * DAY, 7],
    ['missing', -1, 7],
    ['three days ahead', START_MS + 3 * DAY, 10],
    ['in microseconds', START_MS * 1_000, 7],
  ])('counts from the append or from a later timestamp: one that is %s', async (_, timestampMs, keptDays) => {
    const world = new WrongClock(5);
    const { directory, log } = await written(world, timestampMs);
    log.setHighWatermark(5);
    await passDays(world, directory, keptDays - 0.25);
    expect(log.startOffset).toBe(0);
    await passDays(world, directory, 0.5);
    expect(log.startOffset).toBe(5);
  });

  test('does not take a downtime for a later timestamp', async () => {
    const world = new WrongClock(5);
    const before = await opened(world, WEEK_LOG);
    world.errorMs = 30 * DAY;
    const { directory, log } = await restarted(world, before.directory);
    append(log, START_MS + 30 * DAY);
    log.setHighWatermark(5);
    await passDays(world, directory, 7.25);
    expect(log.startOffset).toBe(5);
  });

  test('keeps the producer of an import with old timestamps for a day', async () => {
    const world = new WrongClock(5);
    const { directory, log } = await opened(world, WEEK_LOG);
    const batch = () => batchOf(['a'], { producerId: 9, timestampMs: START_MS - 30 * DAY });
    log.setHighWatermark(appended(log, batch()));
    await passDays(world, directory, 0.75);
    expect(log.appendAsLeader(recordBatches(batch()), log.epochs.latest).kind).toBe('duplicate');
  });

  test('does not expire producer state early', async () => {
    const world = new WrongClock(5);
    const { directory, log } = await opened(world, WEEK_LOG);
    appended(log, batchOf(['a'], { producerId: 9 }));
    world.errorMs = 30 * DAY;
    directory.applyRetention();
    expect(hosted(log).producerCount).toBe(1);
    world.errorMs = 0;
    await passDays(world, directory, 2);
    expect(hosted(log).producerCount).toBe(0);
  });
});
