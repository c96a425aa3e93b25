import { present, pureChecksum } from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { BlockWriter } from '../src/block-writer.ts';
import { durableSizesOf } from '../src/dump/durable-size.ts';
import { dumpSegment, type LogConfig, type LogDirectoryConfig, shortSegments } from '../src/index.ts';
import { appended, batchOf, followed, LogWorld, readAll, SMALL, SMALL_LOG, TOPIC, watched } from './log-world.ts';

const LARGE = 'x'.repeat(1_000);

/** A follower with one segment, on a disk that takes direct I/O. */
async function follower(config: Partial<LogDirectoryConfig> = {}, topic: Partial<LogConfig> = {}) {
  const world = new LogWorld('direct');
  world.disk.directIoBlockBytes = 4096;
  const directWrites = { '.log': 0, '.frames': 0 };
  world.watchDisk = (disk) =>
    watched(disk, {
      open: async (path, options) => {
        const file = await disk.open(path, options);
        return watched(file, {
          writeDurably: (position, parts, io) => {
            if (io === 'direct') directWrites[path.includes('.frames') ? '.frames' : '.log']++;
            return file.writeDurably(position, parts, io);
          },
        });
      },
    });
  world.config = {
    ...SMALL,
    directBytesMin: LARGE.length,
    checkpointBytes: 1e6,
    tailBytesMax: 1e6,
    sharedLogBytesMax: 0,
    ...config,
  };
  const directory = await world.open();
  const logConfig = { ...SMALL_LOG, segmentBytesMax: 1e6, ...topic };
  const log = await world.settle(directory.create({ topicId: TOPIC, partition: 0, incarnation: 1, config: logConfig }));
  followed(log, batchOf(['first']));
  await world.settle(directory.checkpoint());
  /** Flushes a record, and returns the number of its writes to a segment with direct I/O. */
  const flush = async (value = LARGE, append: typeof followed | typeof appended = followed): Promise<number> => {
    const before = directWrites['.log'];
    append(log, batchOf([value]));
    await world.pass(100);
    expect(log.flushedEnd).toBe(log.endOffset);
    return directWrites['.log'] - before;
  };
  const last = (ending: string): { path: string; size: number } => {
    const path =
      world.disk
        .files()
        .map((file) => file.path)
        .sort()
        .findLast((each) => each.endsWith(ending)) ?? '';
    return { path, size: world.disk.contents(path)?.length ?? 0 };
  };
  return { world, directory, log, flush, last, directWrites };
}

test('direct I/O: a file has all appends and then zeros', async () => {
  const parts = fc.array(fc.uint8Array({ min: 1, minLength: 1, maxLength: 70, size: 'max' }), {
    minLength: 1,
    maxLength: 3,
  });
  const property = fc.property(fc.array(fc.tuple(parts, fc.nat(4))), fc.nat(900), async (appends, bytesMax) => {
    const world = new LogWorld(bytesMax);
    world.disk.directIoBlockBytes = 16;
    const file = await world.settle(world.ports().disk.open('/file', { lane: 'journal', mode: 'create' }));
    const direct = new BlockWriter(16, bytesMax);
    const content: number[] = [];
    for (const [bytes, way] of appends) {
      await world.settle(
        content.length === 0 && way < 3
          ? file.writeDurably(0, bytes)
          : direct.append(file, content.length, bytes, way === 0 ? undefined : 'direct'),
      );
      content.push(...bytes.flatMap((part) => [...part]));
      const found = [...(world.disk.contents('/file') ?? [])];
      expect(found).toEqual([...content, ...Array(found.length - content.length).fill(0)]);
      expect(found.length).toBeLessThan(Math.max(content.length + 16, bytesMax) + 16);
    }
  });
  await fc.assert(property);
});

describe('direct I/O of a segment', () => {
  test('pauses for a minute after a read, and after an append as the leader', async () => {
    const { world, log, flush } = await follower();
    expect(await flush()).toBe(1);
    await readAll(world, log);
    expect(await flush()).toBe(0);
    await world.pass(60_000);
    expect([await flush(), await flush(LARGE, appended), await flush()]).toEqual([1, 0, 0]);
  });

  test('begins only when the log is busy', async () => {
    const { flush } = await follower({ directIoBytesMin: 2_500 });
    expect([await flush(), await flush(), await flush()]).toEqual([0, 0, 1]);
  });

  test('is not used for a compacted log', async () => {
    const compaction = { dirtyRatioMin: 0.5, lagMsMin: 0, lagMsMax: Infinity, tombstoneMs: 0 };
    expect(await (await follower({}, { compaction })).flush()).toBe(0);
  });

  test.each(['pause', 'crash'])('leaves no zeros after a %s', async (end) => {
    const { world, log, flush, last } = await follower();
    await flush();
    const { sizeBytes } = log;
    expect(last('.log').size).toBeGreaterThan(sizeBytes);
    if (end === 'crash') world.crash();
    await (end === 'crash' ? world.open() : world.pass(120_000));
    expect(last('.log').size).toBe(sizeBytes);
  });

  test('does not write a truncated batch again, although the log ends at the same position', async () => {
    const { world, directory, log, flush } = await follower();
    await flush();
    await world.settle(log.truncateTo(1));
    await flush(LARGE.toUpperCase());
    await world.settle(directory.checkpoint());
    expect(await flush()).toBe(1);
    world.crash();
    const again = (await world.open()).get(TOPIC, 0) ?? log;
    expect((await readAll(world, again)).map(({ value }) => value[0])).toEqual(['f', 'X', 'x']);
  });

  test.each(['kill', 'crash'] as const)('is intact after a %s at any step of a truncation', async (end) => {
    for (let steps = 0, isDone = false; !isDone; steps++) {
      const { world, directory, log } = await follower();
      for (const value of ['kept', LARGE]) followed(log, batchOf([value]), 1);
      await world.settle(directory.checkpoint());
      await world.settle(log.truncateTo(2));
      followed(log, batchOf([LARGE.toUpperCase()]), 2);
      await world.pass(100);
      const last = world.scheduler.eventCount + steps;
      directory.checkpoint().then(
        () => {
          isDone = true;
        },
        (error: unknown) => world.offline.push(error),
      );
      await world.scheduler.run({ until: () => isDone || world.scheduler.eventCount >= last });
      world[end]();
      const opened = await world.open();
      const values = (await readAll(world, opened.get(TOPIC, 0) ?? log)).map(({ value }) => value[0]);
      expect([opened.verdict, values, world.offline]).toEqual(['crashed-intact', ['f', 'k', 'X'], []]);
    }
  });

  test.each(['checkpoint', 'start'])('is not used by a %s that truncates', async (by) => {
    const { world, directory, log, flush, directWrites } = await follower();
    await flush();
    await world.settle(log.truncateTo(1));
    await flush();
    if (by === 'start') world.kill();
    await (by === 'start' ? world.open() : world.settle(directory.checkpoint()));
    expect(directWrites['.log']).toBe(1);
  });

  test('is intact if the write after a truncation was torn between an offset and its epoch', async () => {
    const { world, directory, log, last } = await follower();
    followed(log, batchOf(['kept']), 1);
    const epochAt = log.sizeBytes + 12;
    followed(log, batchOf([LARGE]), 1);
    await world.settle(directory.checkpoint());
    await world.settle(log.truncateTo(2));
    world.kill();
    const file = await world.settle(world.ports().disk.open(last('.log').path, { lane: 'bulk', mode: 'existing' }));
    await world.settle(file.writeDurably(epochAt, [new Uint8Array(512)]));
    world.kill();
    const opened = await world.open();
    expect([opened.verdict, opened.get(TOPIC, 0)?.endOffset]).toEqual(['crashed-intact', 2]);
  });

  test.each([
    { name: 'ends in a new epoch', epoch: 1, appends: 0, waitMs: 0 },
    { name: 'grows meanwhile', epoch: 0, appends: 2, waitMs: 100 },
    {
      name: 'outgrows its file meanwhile',
      epoch: 0,
      appends: 1,
      waitMs: 100,
      value: 'x'.repeat(1e5),
      segmentBytesMax: 8e3,
    },
    { name: 'loses its zeros meanwhile', epoch: 0, appends: 0, waitMs: 120_000 },
  ])(
    'shows all batches and no fault in a dump, if it $name',
    async ({ epoch, appends, waitMs, value = LARGE, segmentBytesMax = 1e6 }) => {
      const { world, log, last } = await follower({}, { segmentBytesMax });
      followed(log, batchOf([LARGE]), epoch);
      await world.pass(100);
      const ports = present(world.running, 'the process');
      const offsets: number[] = [];
      const dump = dumpSegment(ports, last('.log').path, async ({ header }) => {
        if (offsets.push(header.baseOffset) > 1) return;
        log.setConfig({ ...SMALL_LOG, segmentBytesMax: 1e6 });
        for (let count = 0; count < appends; count++) followed(log, batchOf([value]), epoch);
        await new Promise<void>((resolve) => ports.timers.after(waitMs, resolve));
      });
      const { faults } = await world.settle(dump);
      expect([faults, offsets.slice(0, 2), offsets.at(-1)]).toEqual([[], [0, 1], offsets.length - 1]);
    },
  );

  test('shows no fault in a dump, if its zeros become durable batches before the dump reads the journal', async () => {
    const { world, directory, log, flush, last } = await follower();
    await flush();
    const { disk, checksum } = present(world.running, 'the process');
    const open: typeof disk.open = async (path, options) => {
      if (path.includes('checkpoint') && log.endOffset === 2) {
        followed(log, batchOf([LARGE]));
        await directory.checkpoint();
      }
      return await disk.open(path, options);
    };
    const dump = dumpSegment({ disk: watched(disk, { open }), checksum }, last('.log').path, () => Promise.resolve());
    expect([(await world.settle(dump)).faults, log.flushedEnd]).toEqual([[], 3]);
  });

  test('is not short for a dump, if a truncation follows the read of the journal', async () => {
    const { world, directory, log, flush, last } = await follower();
    await flush();
    await world.settle(directory.checkpoint());
    const [{ disk, checksum }, segment, { sizeBytes }] = [
      present(world.running, 'the process'),
      last('.log').path,
      log,
    ];
    const open: typeof disk.open = async (path, options) => {
      if (path === segment) await log.truncateTo(1).then(() => directory.checkpoint());
      return await disk.open(path, options);
    };
    const short = await world.settle(shortSegments({ disk: watched(disk, { open }), checksum }, [segment]));
    expect(last('.log').size).toBeLessThan(sizeBytes);
    expect(short).toEqual(new Map());
  });

  test('is not short for a dump, if its deletion follows the read of the journal', async () => {
    const { world, directory, flush, last } = await follower();
    await flush();
    await world.settle(directory.checkpoint());
    const [{ disk, checksum }, segment] = [present(world.running, 'the process'), last('.log').path];
    const open: typeof disk.open = async (path, options) => {
      if (path === segment) await disk.removeFile(path);
      return await disk.open(path, options);
    };
    const short = await world.settle(shortSegments({ disk: watched(disk, { open }), checksum }, [segment]));
    expect(short).toEqual(new Map());
  });

  test('shows no fault in a dump, unless its last batch is damaged', async () => {
    const { world, log, flush, last } = await follower();
    await flush();
    world.kill();
    const ports = { disk: world.ports().disk, checksum: pureChecksum };
    const { path } = last('.log');
    const faults = async () => (await world.settle(dumpSegment(ports, path, () => Promise.resolve()))).faults;
    expect(await faults()).toEqual([]);
    world.disk.flipBit(path, log.sizeBytes - 1, 0);
    expect(await faults()).toHaveLength(1);
  });

  test('has a durable size for a dump, until a truncation reaches it', async () => {
    const { world, directory, log, flush, last } = await follower();
    await flush();
    await world.settle(directory.checkpoint());
    const [, folder = '', name] = /(.*)\/(.*)/.exec(last('.log').path) ?? [];
    const sizes = () => world.settle(durableSizesOf(present(world.running, 'the process'), folder));
    expect(await sizes()).toEqual(new Map([[name, log.sizeBytes]]));
    await world.settle(log.truncateTo(1));
    expect(await sizes()).toEqual(new Map());
  });

  test.each([
    ['the checkpoint', ['damage'], 'damaged'],
    ['the journal', ['damage'], 'damaged'],
    ['a damaged journal', ['zeros'], 'damaged'],
    ['nothing', [], 'crashed-intact'],
  ])('has a dump agree with recovery on a zeroed end that %s records as durable', async (by, kinds, verdict) => {
    const { world, directory, log, flush, last } = await follower();
    await flush();
    const startBytes = log.sizeBytes;
    followed(log, batchOf([LARGE]));
    await world.scheduler.run({ until: () => log.flushedEnd === log.endOffset });
    if (by === 'the checkpoint') await world.settle(directory.checkpoint());
    else if (by !== 'nothing') await flush('small');
    world.kill();
    if (by === 'a damaged journal') world.disk.flipBit(last('.frames').path, 70, 0);
    const ports = world.ports();
    const { path, size } = last('.log');
    expect(size % 4096).toBe(0);
    const file = await world.settle(ports.disk.open(path, { lane: 'bulk', mode: 'existing' }));
    await world.settle(file.writeDurably(startBytes, [new Uint8Array(size - startBytes)]));
    const { faults } = await world.settle(dumpSegment(ports, path, () => Promise.resolve()));
    expect(faults).toMatchObject(kinds.map((kind) => ({ kind, startBytes })));
    world.kill();
    expect((await world.open()).verdict).toBe(verdict);
  });
});

describe('direct I/O of the journal', () => {
  test.each([true, false])('obeys the setting %s', async (usesDirectIo) => {
    const { directory, flush, directWrites } = await follower({ usesDirectIo });
    directWrites['.frames'] = 0;
    expect([await flush(), await flush('small')]).toEqual([Number(usesDirectIo), 0]);
    expect(directWrites['.frames']).toBe(2 * Number(usesDirectIo));
    expect([...directory.samples()].find(({ name }) => name === 'moldau_log_direct_io')).toMatchObject({
      value: Number(usesDirectIo),
    });
  });

  test.each(['.log', '.frames'])('does not hide damage to flushed records in a %s file', async (ending) => {
    const { world, log, flush, last } = await follower();
    expect([await flush(), await flush()]).toEqual([1, 1]);
    const position = ending === '.log' ? log.sizeBytes - 1 : 70;
    await flush('small');
    world.crash();
    world.disk.flipBit(last(ending).path, position, 0);
    expect((await world.open()).verdict).toBe('damaged');
  });
});

test('a busy log with a full segment gets the next one at once, and not after many bytes in the journal', async () => {
  const { flush, last } = await follower({ backlogBytesMin: 1_000 }, { segmentBytesMax: 3_000 });
  for (let count = 0; count < 4; count++) await flush();
  expect(last('.log').path).toMatch(/03\.log$/);
});
