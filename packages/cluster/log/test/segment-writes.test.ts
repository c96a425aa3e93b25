import { type Disk, DiskError } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import { type LogDirectory, NO_PRODUCERS, type PartitionLog } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { appended, batchOf, LogWorld, readAll, SMALL, SMALL_LOG, TOPIC, watched } from './log-world.ts';

const BATCH_BYTES = batchOf(['value']).length;
const BACKLOG_BATCHES = 4;
const LARGE = 'x'.repeat(1_000);

/** One log with a segment of one record, and a background write of the next four that waits for {@link Held.resume}. */
interface Held {
  readonly world: LogWorld;
  readonly directory: LogDirectory;
  readonly log: PartitionLog;
  readonly resume: (error?: DiskError) => void;
}

async function held(): Promise<Held> {
  const world = new LogWorld('background');
  let resume: Held['resume'] = () => undefined;
  const gate = new Promise<DiskError | undefined>((resolve) => {
    resume = resolve;
  });
  let heldCount = 0;
  world.watchDisk = (disk): Disk =>
    watched(disk, {
      open: async (path, options) => {
        const file = await disk.open(path, options);
        if (options.lane !== 'checkpoint' || !path.endsWith('.log')) return file;
        return watched(file, {
          writeDurably: async (position, parts) => {
            heldCount++;
            const error = await gate;
            if (error !== undefined) throw error;
            await file.writeDurably(position, parts);
          },
        });
      },
    });
  const { directory, log } = await withSegment(world, BACKLOG_BATCHES * BATCH_BYTES);
  await flushEach(world, log, Array(BACKLOG_BATCHES).fill('value'));
  expect(heldCount).toBe(1);
  return { world, directory, log, resume };
}

async function withSegment(world: LogWorld, backlogBytesMin: number): Promise<Omit<Held, 'resume'>> {
  world.config = { ...SMALL, directBytesMin: LARGE.length, backlogBytesMin, checkpointBytes: 1_000_000 };
  const directory = await world.open();
  const config = { ...SMALL_LOG, segmentBytesMax: 1_000_000 };
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config }));
  log.beginEpoch(0);
  await flushEach(world, log, ['value']);
  await world.settle(checkpoint(directory));
  return { world, directory, log };
}

function checkpoint(directory: LogDirectory): Promise<void> {
  return directory.moveToStray([]);
}

async function flushEach(world: LogWorld, log: PartitionLog, values: readonly string[]): Promise<void> {
  for (const value of values) {
    appended(log, batchOf([value]));
    await world.pass(100);
    expect(log.flushedEnd).toBe(log.endOffset);
  }
}

async function valuesAfterCrash(world: LogWorld, verdict = 'crashed-intact'): Promise<string[]> {
  await world.pass(200);
  expect(world.offline).toEqual([]);
  world.crash();
  const directory = await world.open();
  const log = directory.get(TOPIC, 0);
  expect(directory.verdict).toBe(verdict);
  return log === undefined ? [] : (await readAll(world, log)).map(({ value }) => value);
}

/** Checks that the work ends only after the background write. */
async function expectWaiting({ world, resume }: Held, work: Promise<unknown>): Promise<void> {
  let hasEnded = false;
  const ended = work.then(() => {
    hasEnded = true;
  });
  await world.pass(500);
  expect(hasEnded).toBe(false);
  resume();
  await world.settle(ended);
}

function segmentCount(world: LogWorld): number {
  return world.disk.files().filter(({ path }) => path.endsWith('.log')).length;
}

const FIVE = Array<string>(5).fill('value');

describe('background write', () => {
  test('delays no flush, and a crash after it loses nothing', async () => {
    const { world, log, resume } = await held();
    await flushEach(world, log, ['small', LARGE]);
    resume();
    await world.pass(200);
    expect(hosted(log).unwrittenBytes).toBe(0);
    expect(await valuesAfterCrash(world)).toEqual([...FIVE, 'small', LARGE]);
  });

  test.each([true, false])('does not bring truncated records back (checkpoint: %s)', async (withCheckpoint) => {
    const { world, directory, log, resume } = await held();
    await world.settle(log.truncateTo(2));
    await flushEach(world, log, ['other']);
    resume();
    await world.pass(200);
    await flushEach(world, log, [LARGE]);
    if (withCheckpoint) await world.settle(checkpoint(directory));
    expect(await valuesAfterCrash(world)).toEqual(['value', 'value', 'other', LARGE]);
  });

  test('does not bring back the records before a reset', async () => {
    const state = await held();
    await state.world.settle(state.log.resetTo(20, [], NO_PRODUCERS));
    state.log.beginEpoch(1);
    await flushEach(state.world, state.log, ['other']);
    await expectWaiting(state, checkpoint(state.directory));
    expect(await valuesAfterCrash(state.world)).toEqual(['other']);
  });

  test('ends before a checkpoint captures the log', async () => {
    const state = await held();
    await expectWaiting(state, checkpoint(state.directory));
    expect(await valuesAfterCrash(state.world)).toEqual(FIVE);
  });

  test.each([true, false])('ends before the directory is closed (clean: %s)', async (clean) => {
    const state = await held();
    await expectWaiting(state, state.directory.close({ clean }));
    expect(await valuesAfterCrash(state.world, clean ? 'clean' : 'crashed-intact')).toEqual(FIVE);
  });

  test('ends before the files of a deleted log are removed', async () => {
    const { world, directory, resume } = await held();
    await world.settle(directory.delete(TOPIC, 0));
    await world.pass(500);
    expect(segmentCount(world)).toBe(1);
    resume();
    await world.pass(500);
    expect(segmentCount(world)).toBe(0);
    expect(await valuesAfterCrash(world)).toEqual([]);
  });

  test('takes the directory offline when it fails, and the waiting checkpoint fails too', async () => {
    const { world, directory, resume } = await held();
    const error = new DiskError('EIO', 'segment', 'write');
    const outcome = checkpoint(directory).catch((reason: unknown) => reason);
    await world.pass(100);
    resume(error);
    expect(await world.settle(outcome)).toBe(error);
    expect(world.offline).toEqual([error]);
  });
});

test('direct write: a burst after small appends stays in the journal, and a lasting load does not', async () => {
  const { world, log } = await withSegment(new LogWorld('burst'), Number.POSITIVE_INFINITY);
  const inSegment: boolean[] = [];
  for (const value of [LARGE, 'small', LARGE, LARGE, LARGE, LARGE]) {
    await flushEach(world, log, [value]);
    inSegment.push(hosted(log).unwrittenBytes === 0);
  }
  expect(inSegment).toEqual([true, false, false, false, false, true]);
});

test('direct write: survives a loss of power, and so does the background write that it names', async () => {
  for (let seed = 0; seed < 10; seed++) {
    const { world, log } = await withSegment(new LogWorld(seed), BACKLOG_BATCHES * BATCH_BYTES);
    await flushEach(world, log, [...FIVE.slice(1), LARGE, LARGE]);
    expect(hosted(log).unwrittenBytes).toBe(0);
    await flushEach(world, log, ['last']);
    expect(await valuesAfterCrash(world)).toEqual([...FIVE, LARGE, LARGE, 'last']);
  }
});
