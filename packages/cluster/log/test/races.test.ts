import { describe, expect, test } from 'vitest';
import { Redo } from '../src/directory/redo.ts';
import type { LogDirectory, PartitionLog } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { appended, batchOf, LogWorld, SMALL_LOG, TOPIC } from './log-world.ts';

/* Operations that run while a log waits for its disk. */

async function filled(world: LogWorld, count = 100): Promise<{ directory: LogDirectory; log: PartitionLog }> {
  const directory = await world.open();
  const log = await world.settle(
    directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config: { ...SMALL_LOG, retentionBytes: 1_500 } }),
  );
  log.beginEpoch(1);
  for (let round = 0; round < count; round++) {
    appended(log, batchOf(['x'.repeat(100)], { timestampMs: 1_000 + round }));
    await world.pass(5);
  }
  await world.pass(500);
  return { directory, log };
}

async function outcome(work: Promise<unknown>): Promise<string> {
  try {
    await work;
    return 'done';
  } catch (error) {
    return String(error);
  }
}

describe('truncation that waits for the disk', () => {
  test('fails when the log is deleted meanwhile, and the next start finds no damage', async () => {
    const world = new LogWorld('deleted');
    const { directory, log } = await filled(world);
    const truncation = outcome(log.truncateTo(5));
    await world.settle(directory.delete(TOPIC, 0));
    expect(await world.settle(truncation)).toMatch(/this replica was deleted or closed/);
    world.kill();
    const again = await world.open();
    expect([again.verdict, [...again.logs()]]).toEqual(['crashed-intact', []]);
  });

  test.each([true, false])('fails when the directory is closed meanwhile (clean: %s)', async (clean) => {
    for (let seed = 0; seed < 10; seed++) {
      const world = new LogWorld(`closed ${seed}`);
      const { directory, log } = await filled(world, 30);
      const closing = directory.close({ clean });
      await world.pass(seed / 10);
      const truncation = outcome(log.truncateTo(2));
      await world.settle(closing);
      expect(await world.settle(truncation)).toMatch(/done|being closed|this replica was deleted or closed|was closed/);
      expect(world.offline).toEqual([]);
    }
  });
});

test.each(['create', 'moveToStray'] as const)('%s fails when the directory is closed meanwhile', async (what) => {
  for (let seed = 0; seed < 10; seed++) {
    const world = new LogWorld(`${what} ${seed}`);
    const { directory, log } = await filled(world, 5);
    const replica = { topicId: TOPIC, partition: 1, incarnation: 1, config: SMALL_LOG };
    const work = outcome(what === 'create' ? directory.create(replica) : directory.moveToStray([log.name]));
    await world.pass(seed / 20);
    await world.settle(directory.close({ clean: true }));
    expect(await world.settle(work)).toMatch(/done|was closed/);
    expect(world.offline).toEqual([]);
  }
});

test('stray replicas: two concurrent moves move a replica once, and a replica deleted meanwhile is ignored', async () => {
  const world = new LogWorld('twice');
  const { directory, log } = await filled(world, 5);
  const other = await world.settle(
    directory.create({ topicId: TOPIC, partition: 1, incarnation: 1, config: SMALL_LOG }),
  );
  const both = [directory.moveToStray([log.name, other.name]), directory.moveToStray([log.name])];
  await world.settle(Promise.all([...both, directory.delete(TOPIC, 1)]));
  await world.pass(50);
  expect([...directory.logs()]).toEqual([]);
  const strays = new Set(world.disk.files().flatMap(({ path }) => /stray[/]([^/.]+)/.exec(path)?.[1] ?? []));
  expect([...strays]).toEqual([`${TOPIC}-0-1`]);
});

test('recovery: a frame after the deletion of its log is skipped; a frame of an unknown log is an error', () => {
  const redo = new Redo(
    { sequence: 0, nextLogNumber: 3, logs: [], writtenMs: 0, sharedFile: { generation: 0, sizeBytes: 0 } },
    new Map(),
    0,
  );
  redo.apply({ kind: 'create', log: 3, name: { topicId: TOPIC, partition: 0, incarnation: 1 } });
  redo.apply({ kind: 'delete', log: 3 });
  for (const log of [3, 2]) redo.apply({ kind: 'truncate', log, durableEnd: 0, endOffset: 0 });
  expect([redo.logs.size, redo.deleted.length]).toEqual([0, 1]);
  expect(() => redo.apply({ kind: 'truncate', log: 4, durableEnd: 0, endOffset: 0 })).toThrow(/were created/);
});

test('search by timestamp: succeeds while retention removes the segments that it searches', async () => {
  for (let seed = 0; seed < 20; seed++) {
    const world = new LogWorld(`time ${seed}`);
    const { directory, log } = await filled(world);
    log.setHighWatermark(log.flushedEnd);
    directory.applyRetention();
    const asked: Promise<string>[] = [];
    for (let round = 0; round < 200; round++) {
      if (round === 20) for (let more = 0; more < 30; more++) appended(log, batchOf(['x'.repeat(100)]));
      asked.push(outcome(log.offsetForTimestamp(1_000 + (round % 80))));
      await world.pass(0.2);
    }
    await world.pass(500);
    expect(new Set(await Promise.all(asked))).toEqual(new Set(['done']));
    expect(world.offline).toEqual([]);
  }
});

test('search by timestamp: finds records that move from memory to a segment during the search', async () => {
  for (let seed = 0; seed < 40; seed++) {
    const world = new LogWorld(`moved ${seed}`);
    world.config = { ...world.config, tailBytesMax: 2_500, checkpointBytes: 1_000 };
    const { log } = await filled(world, 30);
    const first = log.endOffset;
    const asked: Promise<number>[] = [];
    for (let round = 0; round < 60; round++) {
      // All have the same timestamp, so the first one is the result as soon as it is appended.
      appended(log, batchOf(['x'.repeat(100)], { timestampMs: 5_000 }));
      asked.push(log.offsetForTimestamp(4_000).then((found) => (found?.kind === 'record' ? found.record.offset : -1)));
      await world.pass(0.3);
    }
    await world.pass(500);
    expect(log.memoryStart).toBeGreaterThan(first);
    expect(new Set(await Promise.all(asked))).toEqual(new Set([first]));
  }
});

test('a checkpoint that cuts a file during a read or another truncation is not taken for damage', async () => {
  for (let seed = 0; seed < 60; seed++) {
    const world = new LogWorld(`cut ${seed}`);
    world.config = { ...world.config, checkpointBytes: 1_000_000 };
    const directory = await world.open();
    const config = { ...SMALL_LOG, segmentBytesMax: 1_000_000 };
    const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
    log.beginEpoch(1);
    for (let round = 0; round < 20; round++)
      appended(log, batchOf(['first', 'second'], { timestampMs: 1_000 + round }));
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const directoryAgain = await world.open();
    const again = directoryAgain.get(TOPIC, 0);
    if (again === undefined) throw new Error('the log is there');
    const end = 8 + 2 * (seed % 10);
    await world.settle(again.truncateTo(end));
    await world.pass(seed / 60);
    // The requested records lie right before the cut.
    const checkpoint = directoryAgain.moveToStray([]);
    const asked: Promise<string>[] = [];
    for (let round = 0; round < 20; round++) {
      asked.push(outcome(Promise.resolve(again.read(end - 2, { maxBytes: 1_000, end, minOneBatch: true }))));
      asked.push(outcome(again.offsetForTimestamp(1_000 + end / 2 - 1)));
      await world.pass(0.05);
    }
    asked.push(outcome(again.truncateTo(end - 1)));
    await world.settle(checkpoint);
    expect(new Set(await world.settle(Promise.all(asked)))).toEqual(new Set(['done']));
    expect([again.endOffset, again.damagedAt, world.damaged]).toEqual([end - 2, undefined, []]);
  }
});

test('read: fails with the right error when the log is deleted while its segment is opened', async () => {
  const world = new LogWorld('read');
  const { directory, log } = await filled(world);
  world.disk.slowness = 1_000;
  const asked = outcome(Promise.resolve(log.read(0, { maxBytes: 400, end: 90, minOneBatch: true })));
  world.disk.slowness = 1;
  await world.settle(directory.delete(TOPIC, 0));
  expect(await world.settle(asked)).toMatch(/this replica was deleted or closed/);
  expect(world.offline).toEqual([]);
});

test('a checkpoint saves no producer state while a truncation rebuilds it', async () => {
  const world = new LogWorld('rebuild');
  const { log } = await filled(world, 5);
  for (const baseSequence of [0, 1]) appended(log, batchOf(['sent'], { producerId: 7, baseSequence }));
  const truncation = log.truncateTo(log.endOffset - 1);
  hosted(log).writer.askForState();
  expect(hosted(log).writer.capture()?.states).toEqual([]);
  await world.settle(truncation);
});

describe('the size of a log while its segments are written', () => {
  const STEP_MS = 0.05;

  /** Calls `look` at short intervals for this long. */
  async function watch(world: LogWorld, durationMs: number, look: () => void): Promise<void> {
    for (let passedMs = 0; passedMs < durationMs; passedMs += STEP_MS) {
      await world.pass(STEP_MS);
      look();
    }
  }

  async function oneBatchAfterAnother(
    count: number,
    look: (log: PartitionLog, batchBytes: number) => void,
  ): Promise<void> {
    const world = new LogWorld('sizes');
    const { log } = await filled(world, 0);
    for (let round = 0; round < count; round++) {
      const batch = batchOf(['x'.repeat(400)]);
      appended(log, batch);
      log.setHighWatermark(log.endOffset);
      await watch(world, 10, () => look(log, batch.length));
    }
  }

  test('counts each batch once', async () => {
    const excesses = new Set<number>();
    await oneBatchAfterAnother(30, (log, batchBytes) => {
      for (const bytes of [log.sizeBytes, log.bytesFrom(0)]) excesses.add(bytes - log.endOffset * batchBytes);
    });
    expect([...excesses]).toEqual([0]);
  });

  test.each([1_500, 4_500])('makes retention keep at least %d bytes', async (retentionBytes) => {
    const kept: number[] = [];
    await oneBatchAfterAnother(30, (log, batchBytes) => {
      const start = log.retainedFrom({ retentionMs: -1, retentionBytes });
      if (start > 0) kept.push((log.endOffset - start) * batchBytes);
    });
    expect(kept.length).toBeGreaterThan(0);
    expect(Math.min(...kept)).toBeGreaterThanOrEqual(retentionBytes);
  });

  test('does not make retention count truncated batches', async () => {
    const world = new LogWorld('truncated');
    const { log } = await filled(world, 30);
    const batchBytes = log.sizeBytes / 30;
    log.setHighWatermark(12);
    await world.settle(log.truncateTo(12));
    await watch(world, 10, () => {
      expect(log.bytesFrom(0)).toBeLessThanOrEqual(12 * batchBytes);
      expect((12 - log.retainedFrom(log.config)) * batchBytes).toBeGreaterThanOrEqual(1_500);
    });
  });
});
