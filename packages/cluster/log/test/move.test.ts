import { present } from '@moldau/base';
import { SimRandom } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { type LogConfig, LogDirectory, type LogMove, NO_PRODUCERS, type PartitionLog } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { COMPACTED, createLog, DAY_MS, LIMITS, metric, pairsOf, put } from './compaction/compaction-world.ts';
import { appended, batchOf, LogWorld, readAll, SMALL_LOG, TOPIC } from './log-world.ts';
import { committed, endTransaction, send } from './transactions/transaction-world.ts';

async function openAll(world: LogWorld): Promise<[LogDirectory, LogDirectory, LogDirectory]> {
  const ports = world.ports();
  const events = {
    onFlushed: () => undefined,
    onOffline: (reason: unknown) => world.offline.push(reason),
    onDamaged: (log: PartitionLog) => world.damaged.push(log),
  };
  const open = async (path: string): Promise<LogDirectory> => {
    const directory = await world.settle(
      LogDirectory.open(ports, { path, clusterId: TOPIC, nodeId: 1, config: world.config }, events),
    );
    await world.settle(directory.reported());
    directory.startCompaction(() => LIMITS);
    return directory;
  };
  return [await open('/a'), await open('/b'), await open('/c')];
}

/** Moves the log to the other one of the two directories. */
function move(world: LogWorld, log: PartitionLog, [a, b]: readonly [LogDirectory, LogDirectory]): LogMove {
  const [source, target] = a.get(TOPIC, 0) === log ? [a, b] : [b, a];
  return source.move(log, target, {
    bytesPerSecondMax: () => 1e9,
    markVoid: () => new Promise((resolve) => world.running?.timers.after(5, resolve)),
    switched: () => undefined,
  });
}

async function contentOf(world: LogWorld, log: PartitionLog): Promise<unknown> {
  log.setHighWatermark(log.endOffset);
  return {
    offsets: [log.startOffset, log.lastStableOffset, log.flushedEnd, log.endOffset, log.damagedAt],
    epochs: log.epochs.entries.filter(({ startOffset }) => startOffset < log.endOffset),
    records: await readAll(world, log, 5000),
    committed: await committed(world, log, 5000),
    open: log.openTransactions,
  };
}

test.each([1, 2, 3, 4])('move: a log that moves all the time equals one that stays (seed %i)', async (seed) => {
  const world = new LogWorld(`move ${seed}`);
  const random = new SimRandom(seed);
  world.config = { ...world.config, directBytesMin: seed % 2 === 0 ? 150 : 1e9, backlogBytesMin: 400, scrubMs: 200 };
  const [a, b, c] = await openAll(world);
  const [log, twin] = [await createLog(world, a, SMALL_LOG), await createLog(world, c, SMALL_LOG)];
  const outcomes: (string | undefined)[] = [];
  let running: LogMove | undefined;
  let isMoving = true;
  const moving = (async () => {
    while (isMoving) {
      running = move(world, log, [a, b]);
      outcomes.push(await running.ended);
    }
  })();
  const reads: Promise<unknown>[] = [];
  for (let step = 2; step < 400; step++) {
    const [dice, share] = [random.between(0, 100), random.between(0, 1)];
    const between = (from: number, to: number): number => Math.floor(from + (to - from) * share);
    const change = async (each: PartitionLog): Promise<void> => {
      const { startOffset, highWatermark, endOffset, openTransactions } = each;
      const [open] = openTransactions;
      if (dice < 5) await each.truncateTo(between(highWatermark, endOffset));
      else if (dice < 5.5) await each.resetTo(endOffset + 5, [], NO_PRODUCERS);
      else if (dice < 10) each.setHighWatermark(between(highWatermark, endOffset));
      else if (dice < 12) each.advanceStartOffset(between(startOffset, each.lastStableOffset));
      else if (dice < 25) send(each, { producerId: step, producerEpoch: 0 }, 0, `t${step}`);
      else if (dice < 42 && open) endTransaction(each, { ...open, producerEpoch: 0 }, share < 0.5 ? 'abort' : 'commit');
      else appended(each, batchOf([`${step}`.padEnd(between(1, 300), '.')]));
      if (dice < 8) each.beginEpoch(step);
    };
    if (dice < 12) await world.settle(Promise.all(reads.splice(0)));
    else
      reads.push(Promise.resolve(log.read(log.startOffset, { maxBytes: 999, end: log.endOffset, minOneBatch: true })));
    await world.settle(Promise.all([change(log), change(twin)]));
    if (dice > 99) running?.cancel('cancelled');
    await world.pass(random.between(0, 8));
  }
  isMoving = false;
  await world.settle(Promise.all([moving, ...reads]));
  for (const each of [log, twin]) appended(each, batchOf(['last']));
  await world.pass(100);
  expect(outcomes.filter((each) => each !== undefined && each !== 'cancelled')).toEqual([]);
  expect(outcomes.filter((each) => each === undefined).length).toBeGreaterThan(3);
  const content = await contentOf(world, twin);
  expect(await contentOf(world, log)).toEqual(content);
  world.crash();
  const found = (await openAll(world)).slice(0, 2).flatMap((each) => [...each.logs()]);
  expect(found.map(({ directory }) => directory)).toEqual([log.directory]);
  expect(await contentOf(world, present(found[0], 'the log'))).toEqual(content);
  expect([world.offline, world.damaged]).toEqual([[], []]);
});

async function filled(seed: string, config: LogConfig, batchCount = 40) {
  const world = new LogWorld(seed);
  const [a, b] = await openAll(world);
  const log = await createLog(world, a, config);
  for (let baseSequence = 0; baseSequence < batchCount; baseSequence++) {
    put(log, [[`key-${baseSequence % 3}`, 'x'.repeat(200)]], {
      producer: { producerId: 5, producerEpoch: 0, baseSequence },
    });
    await world.pass(5);
  }
  const filesIn = (prefix: string) =>
    world.disk.files().filter(({ path }) => path.startsWith(prefix) && path.endsWith('.log'));
  return { world, a, b, log, filesIn };
}

test('move: a small log leaves the shared file, and keeps its producer', async () => {
  const { world, a, b, log } = await filled('shared', SMALL_LOG, 2);
  await world.pass(31_000);
  expect([hosted(log).isSharing, hosted(log).hasFiles]).toEqual([true, false]);
  expect(await world.settle(move(world, log, [a, b]).ended)).toBeUndefined();
  world.crash();
  const [source, target] = await openAll(world);
  expect(source.get(TOPIC, 0)).toBeUndefined();
  expect(target.get(TOPIC, 0)).toMatchObject({ endOffset: 2, producers: [{ producerId: 5, lastSequence: 1 }] });
});

test('move: a compaction that it interrupts runs in the target', async () => {
  const { world, a, b, log, filesIn } = await filled('compaction', SMALL_LOG);
  log.setConfig(COMPACTED);
  await world.scheduler.run({ until: () => filesIn('/a').some(({ path }) => path.endsWith('.1.log')) });
  expect(await world.settle(move(world, log, [a, b]).ended)).toBeUndefined();
  await world.pass(1000);
  expect([a, b].map((each) => metric(each, 'moldau_log_compactions_total'))).toEqual([0, 1]);
  const pairs = await pairsOf(world, log);
  expect([pairs.length < 10, filesIn('/a')]).toEqual([true, []]);
  expect(await world.settle(move(world, log, [a, b]).ended)).toBeUndefined();
  expect(await pairsOf(world, log)).toEqual(pairs);
});

test('move: records do not expire early in a directory whose age clock is ahead', async () => {
  const { world, a, b, log } = await filled('ages', { ...SMALL_LOG, retentionMs: DAY_MS }, 0);
  const nowMs = present(world.running, 'ports').clock.wallMs();
  a.continueFrom(nowMs - 3 * DAY_MS);
  log.setHighWatermark(appended(log, batchOf(['new'], { timestampMs: nowMs })));
  await world.settle(move(world, log, [a, b]).ended);
  b.applyRetention();
  expect(log.startOffset).toBe(0);
  log.setConfig({ ...SMALL_LOG, retentionMs: 1 });
  await world.pass(10);
  b.applyRetention();
  expect(log.startOffset).toBe(1);
});

test('move: damage in the source is reported and not copied', async () => {
  const { world, a, b, log, filesIn } = await filled('damage', SMALL_LOG);
  world.disk.flipBit(filesIn('/a')[1]?.path ?? '', 100);
  expect(await world.settle(move(world, log, [a, b]).ended)).toContain('the replica is damaged');
  expect([world.damaged.length, filesIn('/b')]).toEqual([1, []]);
});

test('move: it does not fill the target', async () => {
  const { world, a, b, log } = await filled('room', SMALL_LOG);
  await world.pass(31_000);
  world.disk.capacityBytes = world.disk.usedBytes() + log.sizeBytes;
  const reason = await world.settle(move(world, log, [a, b]).ended);
  expect(reason).toMatch(/^\/b needs \d+ more bytes of free space for the replica$/);
});

test('move: a target that hangs does not keep the source from its checkpoints', async () => {
  const { world, a, b, log, filesIn } = await filled('hang', SMALL_LOG);
  const mend = world.disk.slowDown('/b/checkpoint', 100_000);
  const { ended } = move(world, log, [a, b]);
  await world.pass(11_000);
  appended(log, batchOf(['x'.repeat(4000)]));
  await world.pass(500);
  expect([log.flushedEnd, hosted(log).unwrittenBytes]).toEqual([41, 0]);
  mend();
  expect(await world.settle(ended)).toContain('a disk is too slow');
  expect(filesIn('/b')).toEqual([]);
});

test('move: no flush counts while the commit is open', async () => {
  const { world, a, b, log } = await filled('hold', SMALL_LOG, 2);
  const commit = Promise.withResolvers<void>();
  const markVoid = (copy: string) => (copy === 'source' ? commit.promise : Promise.resolve());
  a.move(log, b, { bytesPerSecondMax: () => 1e9, markVoid, switched: () => undefined });
  await world.pass(1000);
  appended(log, batchOf(['only in the source']));
  await world.pass(1000);
  expect(log.flushedEnd).toBe(2);
  commit.resolve();
  await world.pass(100);
  expect(b.get(TOPIC, 0)?.flushedEnd).toBe(3);
});

test('move: it fails while the replica has a new copy, and takes the lineage along', async () => {
  const world = new LogWorld('new copy');
  const [a, b] = await openAll(world);
  const log = await createLog(world, a);
  put(log, [['key', 'value']]);
  log.inheritPurges({ purgeOffset: 1, lossOffset: 1 });
  const running = move(world, log, [a, b]);
  await world.settle(a.beginNewCopy(log, 0));
  for (const { ended } of [running, move(world, log, [a, b])])
    expect(await world.settle(ended)).toContain('copied anew');
  a.discardNewCopy(log);
  expect(await world.settle(move(world, log, [a, b]).ended)).toBeUndefined();
  world.crash();
  expect((await openAll(world)).map((each) => each.get(TOPIC, 0)?.purgeOffset)).toEqual([undefined, 1, undefined]);
});
