import { describe, expect, test } from 'vitest';
import {
  LOG_CONFIG_DEFAULT,
  LOG_DIRECTORY_CONFIG_DEFAULT,
  type LogConfig,
  type LogDirectory,
  type PartitionLog,
} from '../../src/index.ts';
import { NO_LINEAGE } from '../../src/lineage.ts';
import { NO_PRODUCERS } from '../../src/partition/producer-state.ts';
import { hosted } from '../../src/partition/replica-log.ts';
import { LogWorld, SMALL_LOG, TOPIC } from '../log-world.ts';
import { createLog, DAY_MS, LIMITS, metric, pairsOf, put, reopen } from './compaction-world.ts';

const HOUR_MS = DAY_MS / 24;
const SECRET = 'the address of ann';
const COMPACTION = { dirtyRatioMin: 0.5, lagMsMin: 0, lagMsMax: 7 * DAY_MS, tombstoneMs: DAY_MS };
const WEEKLY: LogConfig = { ...LOG_CONFIG_DEFAULT, retentionMs: -1, compaction: COMPACTION };

function newWorld(seed: string): LogWorld {
  const world = new LogWorld(seed);
  world.config = LOG_DIRECTORY_CONFIG_DEFAULT;
  world.hasSharedFile = true;
  return world;
}

function startCleaner(directory: LogDirectory, backoffMs = HOUR_MS / 2): void {
  directory.startCompaction(() => ({ ...LIMITS, backoffMs }));
}

async function opened(seed: string, config = WEEKLY): Promise<[LogWorld, LogDirectory, PartitionLog]> {
  const world = newWorld(seed);
  const directory = await world.open();
  startCleaner(directory);
  return [world, directory, await createLog(world, directory, config)];
}

/** Lets the time pass with the periodic checks of a broker. */
async function passDays(world: LogWorld, directory: LogDirectory, days: number): Promise<void> {
  for (let hour = 0; hour < days * 24; hour++) {
    directory.applyRetention();
    await world.pass(HOUR_MS);
  }
}

function filesWith(world: LogWorld, text: string): string[] {
  const paths = world.disk.files().map(({ path }) => path);
  return paths.filter((path) => Buffer.from(world.disk.contents(path) ?? []).includes(text));
}

function write(log: PartitionLog, key: string, value: string | null): void {
  put(log, [[key, value]], {}, log.ageNowMs);
}

describe('a deleted value', () => {
  test.each([
    ['the shared file', 0],
    ['a segment', 100_000],
  ])('leaves all files within eight days, though no record follows its tombstone in %s', async (name, otherBytes) => {
    const [world, directory, log] = await opened(name);
    write(log, 'ann', SECRET);
    write(log, 'bob', 'x'.repeat(otherBytes));
    write(log, 'ann', null);
    await passDays(world, directory, 6);
    expect(filesWith(world, SECRET)).not.toEqual([]);
    await passDays(world, directory, 2);
    expect(filesWith(world, SECRET)).toEqual([]);
    write(log, 'eve', '1');
    await world.pass(60_000);
    world.crash();
    const [, again] = await reopen(world, WEEKLY);
    expect(await pairsOf(world, again)).toEqual([`1 bob=${'x'.repeat(otherBytes)}`, '2 ann=null', '3 eve=1']);
  });

  test('leaves a compacted segment when a single tombstone follows it, and the quiet log is then left alone', async () => {
    const [world, directory, log] = await opened('later');
    for (let user = 0; user < 100; user++) write(log, `user-${user}`, user === 7 ? SECRET : 'another address');
    await passDays(world, directory, 20);
    write(log, 'user-7', null);
    await passDays(world, directory, 8);
    expect(filesWith(world, SECRET)).toEqual([]);
    await passDays(world, directory, 30);
    expect(metric(directory, 'moldau_log_compactions_total')).toBe(3);
    expect([hosted(log).hasUncompactedSegments, hosted(log).retentionDueMs]).toEqual([false, Infinity]);
  });

  test('leaves a log that has lain there without a limit, as soon as it gets one', async () => {
    const [world, directory, log] = await opened('old', { ...WEEKLY, compaction: { ...COMPACTION, lagMsMax: 1e15 } });
    write(log, 'ann', SECRET);
    write(log, 'ann', null);
    await passDays(world, directory, 10);
    await world.settle(directory.close({ clean: true }));
    world.kill();
    const [again] = await reopen(world, WEEKLY);
    expect(filesWith(world, SECRET)).not.toEqual([]);
    startCleaner(again);
    await passDays(world, again, 1 / 12);
    expect(filesWith(world, SECRET)).toEqual([]);
  });

  test('stays for min.compaction.lag.ms', async () => {
    const compaction = { ...COMPACTION, lagMsMin: 10 * DAY_MS };
    const [world, directory, log] = await opened('minimum', { ...WEEKLY, compaction });
    write(log, 'ann', SECRET);
    write(log, 'ann', null);
    await passDays(world, directory, 10);
    expect(await pairsOf(world, log)).toEqual([`0 ann=${SECRET}`, '1 ann=null']);
    await passDays(world, directory, 1);
    expect(filesWith(world, SECRET)).toEqual([]);
  });

  test('leaves the spare files of a busy journal within an hour', async () => {
    const world = newWorld('spares');
    world.config = { ...world.config, journalFileBytesMax: 4_000, directBytesMin: 1e9 };
    const directory = await world.open();
    const log = await createLog(world, directory, SMALL_LOG);
    const burst = async (value: string, count: number): Promise<void> => {
      for (let index = 0; index < count; index++) {
        write(log, 'key', value.padEnd(1_000));
        await world.pass(50);
      }
      await world.settle(directory.checkpoint());
    };
    await burst(SECRET, 30);
    log.advanceStartOffset(log.endOffset);
    for (let round = 0; round < 5; round++) await burst('other', 2);
    expect(filesWith(world, SECRET)).toContainEqual(expect.stringMatching(/journal.*spare$/));
    directory.applyRetention();
    await burst('other', 2);
    expect(filesWith(world, SECRET).filter((path) => path.includes('journal'))).toEqual([]);
    const pairs = await pairsOf(world, log);
    world.crash();
    const [again, found] = await reopen(world, SMALL_LOG);
    expect([again.verdict, await pairsOf(world, found)]).toEqual(['crashed-intact', pairs]);
  });

  test.each(['segment', 'journal'])(
    'leaves a damaged %s a week after the repair of the log, and not before',
    async (damaged) => {
      const world = new LogWorld(damaged);
      const log = await createLog(world, await world.open(), SMALL_LOG);
      for (let index = 0; index < (damaged === 'segment' ? 30 : 3); index++) {
        write(log, 'ann', SECRET.padEnd(200));
        await world.pass(50);
      }
      world.kill();
      const first = filesWith(world, SECRET).find((path) => path.endsWith(damaged === 'segment' ? '.log' : '.frames'));
      world.disk.flipBit(first ?? '', Buffer.from(world.disk.contents(first ?? '') ?? []).indexOf(SECRET));
      const [directory, found] = await reopen(world, SMALL_LOG);
      const setAside = (): string[] => filesWith(world, SECRET).filter((path) => path.includes('.damaged'));
      await passDays(world, directory, 10);
      expect(setAside()).not.toEqual([]);
      await world.settle(found.dropDamage());
      await passDays(world, directory, 7);
      expect(setAside()).not.toEqual([]);
      await passDays(world, directory, 1);
      expect(setAside()).toEqual([]);
    },
  );
});

describe('the key of a tombstone', () => {
  test.each([
    ['without a restart', 15],
    ['with a restart every three days', 3],
  ])('leaves all files of a quiet log within 15 days, %s', async (seed, upDays) => {
    let [world, directory, log] = await opened(seed);
    write(log, SECRET, 'an address');
    write(log, 'bob', '1');
    write(log, SECRET, null);
    for (let day = 1; day <= 15; day++) {
      await passDays(world, directory, 1);
      if (day === 8) expect(await pairsOf(world, log)).toEqual(['1 bob=1', `2 ${SECRET}=null`]);
      if (day % upDays !== 0) continue;
      await world.settle(directory.close({ clean: true }));
      world.kill();
      [directory, log] = await reopen(world, WEEKLY);
      startCleaner(directory);
    }
    expect([filesWith(world, SECRET), await pairsOf(world, log)]).toEqual([[], ['1 bob=1']]);
    expect([log.purgeOffset, log.endOffset]).toEqual([3, 3]);
  });
});

describe('the compaction of last segments', () => {
  const SOON: LogConfig = { ...SMALL_LOG, compaction: { ...COMPACTION, lagMsMax: 1_000 } };

  async function quietLogs(seed: string, count: number): Promise<[LogWorld, LogDirectory, PartitionLog[]]> {
    const world = newWorld(seed);
    const directory = await world.open();
    const creations = Array.from({ length: count }, (_, partition) =>
      directory.create({ topicId: TOPIC, partition, incarnation: 1, config: SOON }),
    );
    const logs = await world.settle(Promise.all(creations));
    for (const log of logs) {
      log.beginEpoch(1);
      write(log, 'ann', SECRET);
      write(log, 'ann', null);
    }
    await world.settle(directory.checkpoint());
    expect(logs.filter((log) => hosted(log).hasUncompactedSegments)).toEqual([]);
    await world.pass(2_000);
    directory.applyRetention();
    await world.pass(1_000);
    return [world, directory, logs];
  }

  test('needs few checkpoints for many logs', async () => {
    const [world, directory] = await quietLogs('many', 100);
    const before = metric(directory, 'moldau_log_checkpoints_total');
    startCleaner(directory);
    await world.pass(20_000);
    expect(metric(directory, 'moldau_log_compactions_total')).toBe(100);
    expect(metric(directory, 'moldau_log_checkpoints_total') - before).toBeLessThan(4);
    expect(filesWith(world, SECRET)).toEqual([]);
  });

  test('keeps the new segment of a log that was reset before its replaced one was removed', async () => {
    const [world, directory, logs] = await quietLogs('reset', 50);
    startCleaner(directory);
    while (logs.every(({ compactedEnd }) => compactedEnd === 0)) await world.scheduler.run({ eventsMax: 1 });
    const [log] = logs.filter(({ compactedEnd }) => compactedEnd > 0);
    if (log === undefined) throw new Error('no log is compacted');
    await world.settle(log.resetTo(0, [], NO_PRODUCERS));
    log.beginEpoch(1);
    write(log, 'new', '1');
    await world.settle(directory.checkpoint());
    expect(metric(directory, 'moldau_log_compactions_total')).toBe(0);
    await world.pass(20_000);
    world.crash();
    const found = (await world.open()).get(TOPIC, log.name.partition);
    expect(found && [found.damagedAt, await pairsOf(world, found)]).toEqual([undefined, ['0 new=1']]);
  });

  test('loses no record that is appended meanwhile, after a crash at any event', async () => {
    const seen = new Set<number>();
    for (let events = 1; events < 150; events++) {
      const [world, directory, [log]] = await quietLogs('crash', 1);
      if (log === undefined) throw new Error('no log exists');
      startCleaner(directory);
      await world.scheduler.run({ eventsMax: events % 40 || 1, untilMs: world.scheduler.nowMs + 500 });
      write(log, 'bob', 'x'.repeat(events % 2 === 0 ? 1 : 60_000));
      await world.scheduler.run({ eventsMax: events, untilMs: world.scheduler.nowMs + 500 });
      const { flushedEnd } = log;
      world.crash();
      const [again, found] = await reopen(world, SOON);
      const pairs = (await pairsOf(world, found)).map((pair) => pair.slice(0, 7));
      expect([again.verdict, found.endOffset >= flushedEnd]).toEqual(['crashed-intact', true]);
      expect(pairs.filter((pair) => pair !== '0 ann=t')).toEqual(['1 ann=n', '2 bob=x'].slice(0, found.endOffset - 1));
      seen.add(pairs.length - found.endOffset);
    }
    expect([...seen].sort()).toEqual([-1, 0]);
  });
});

describe('a record below the log start', () => {
  const KEPT: LogConfig = { ...LOG_CONFIG_DEFAULT, retentionMs: -1 };

  test.each([
    ['the shared file', 0],
    ['a segment', 100_000],
  ])('leaves all files within eight days, though a later one stays beside it in %s', async (name, otherBytes) => {
    const [world, directory, log] = await opened(name, KEPT);
    const other = 'x'.repeat(otherBytes);
    write(log, 'ann', SECRET);
    write(log, 'bob', other);
    write(log, 'bob', null);
    await world.pass(HOUR_MS);
    log.advanceStartOffset(1);
    await passDays(world, directory, 8);
    expect(filesWith(world, SECRET)).toEqual([]);
    expect([log.cleanOffset, log.lineage]).toEqual([0, NO_LINEAGE]);
    write(log, 'eve', '1');
    await world.pass(60_000);
    world.crash();
    const [, again] = await reopen(world, KEPT);
    expect(await pairsOf(world, again)).toEqual([`1 bob=${other}`, '2 bob=null', '3 eve=1']);
  });

  test('is trimmed once if the log starts within a batch, and the quiet log is then left alone', async () => {
    const [world, directory, log] = await opened('within', KEPT);
    write(log, 'ann', SECRET);
    put(
      log,
      [
        ['bob', '1'],
        ['eve', '2'],
      ],
      {},
      log.ageNowMs,
    );
    await world.pass(HOUR_MS);
    log.advanceStartOffset(2);
    await passDays(world, directory, 20);
    expect([filesWith(world, SECRET), metric(directory, 'moldau_log_compactions_total')]).toEqual([[], 1]);
    expect([hosted(log).hasUncompactedSegments, hosted(log).retentionDueMs]).toEqual([false, Infinity]);
  });

  test('is left to a retention that deletes its segment within a week', async () => {
    const [world, directory, log] = await opened('expiring', { ...KEPT, retentionMs: 7 * DAY_MS });
    write(log, 'ann', SECRET);
    write(log, 'bob', 'x'.repeat(100_000));
    await world.pass(HOUR_MS);
    log.advanceStartOffset(1);
    await passDays(world, directory, 8);
    expect([filesWith(world, SECRET), metric(directory, 'moldau_log_compactions_total')]).toEqual([[], 0]);
  });
});

describe('a history', () => {
  const HISTORY: LogConfig = { ...WEEKLY, compaction: { ...COMPACTION, keepsHistory: true } };

  test('loses the records before a tombstone within eight days, and later the tombstone, though values follow it', async () => {
    const [world, directory, log] = await opened('erased', HISTORY);
    for (const value of [SECRET, SECRET]) write(log, 'ann', value);
    write(log, 'bob', '1');
    await passDays(world, directory, 8);
    for (const value of [null, 'new', 'newer']) write(log, 'ann', value);
    await passDays(world, directory, 8);
    expect(filesWith(world, SECRET)).toEqual([]);
    expect(await pairsOf(world, log)).toEqual(['2 bob=1', '3 ann=null', '4 ann=new', '5 ann=newer']);
    write(log, 'bob', '2');
    await passDays(world, directory, 8);
    expect(await pairsOf(world, log)).toEqual(['2 bob=1', '4 ann=new', '5 ann=newer', '6 bob=2']);
    expect(log.lineage.purgeOffset).toBe(4);
  });

  test('without tombstones is not copied, also after a restart, until it has 64 small segments', async () => {
    const config = { ...HISTORY, compaction: { ...COMPACTION, keepsHistory: true, lagMsMax: HOUR_MS / 2 } };
    let [world, directory, log] = await opened('whole', config);
    const generations = (): number[] =>
      hosted(log)
        .segmentFacts()
        .map(({ generation }) => generation);
    const add = async (count: number): Promise<void> => {
      for (let index = 0; index < count; index++) {
        write(log, 'ann', 'x');
        await passDays(world, directory, 3 / 24);
      }
    };
    await add(30);
    world.kill();
    [directory, log] = await reopen(world, config);
    startCleaner(directory);
    // The restart opens the last segment again, so that one gets two records.
    await add(34);
    expect([log.compactedEnd, log.lineage.supersedingEnd, generations()]).toEqual([64, 0, Array(63).fill(0)]);
    await add(1);
    expect(generations()).toHaveLength(1);
    expect(await pairsOf(world, log)).toHaveLength(65);
  });
});
