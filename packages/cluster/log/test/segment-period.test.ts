import { concatBytes, present } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import type { LogConfig, PartitionLog } from '../src/index.ts';
import { hosted } from '../src/partition/replica-log.ts';
import { CHUNK_OVERHEAD_BYTES } from '../src/partition/tail.ts';
import { createLog, DAY_MS, keyedBatch, LIMITS, pairsOf, reopen } from './compaction/compaction-world.ts';
import { appended, batchOf, followed, LogWorld, readAll, SMALL, SMALL_LOG } from './log-world.ts';

const CONFIG = { ...SMALL_LOG, segmentBytesMax: 1_000_000, segmentMsMax: 30_000, retentionMs: 240_000 };

async function opened(config: LogConfig, directBytesMin = SMALL.directBytesMin) {
  const world = new LogWorld(1);
  world.config = { ...SMALL, tailBytesMax: 1_000_000, directBytesMin };
  const directory = await world.open();
  const log = await createLog(world, directory, config);
  return { world, directory, log, nowMs: () => present(world.running, 'a process').clock.wallMs() };
}

/** Appends what a leader has appended this long ago. */
function copied(log: PartitionLog, ageMs: number, batch: Uint8Array = batchOf(['x'])): void {
  log.setHighWatermark(followed(log, batch, 1, { ageMsMin: ageMs, ageMsMax: ageMs }).endOffset);
}

describe('a copied history', () => {
  test.each([
    ['without a crash', false],
    ['before a crash', true],
  ])('expires within retention.ms and segment.ms: %s', async (_, crashes) => {
    let { world, directory, log, nowMs } = await opened(CONFIG);
    const times = Array.from({ length: 270 }, (_, index) => Math.floor(nowMs()) - (270 - index) * 1_000);
    for (const timeMs of times) {
      copied(log, Math.floor(nowMs()) - timeMs);
      await world.pass(5);
    }
    await world.settle(directory.checkpoint());
    if (crashes) {
      world.crash();
      [directory, log] = await reopen(world, CONFIG);
    }
    expect(await readAll(world, log)).toHaveLength(270);
    for (let round = 0; round < 30; round++) {
      times.push(Math.floor(nowMs()));
      log.setHighWatermark(appended(log, batchOf(['x'])));
      await world.settle(directory.checkpoint());
      directory.applyRetention();
      expect(times[log.startOffset]).toBeGreaterThanOrEqual(nowMs() - 271_000);
      expect(times[log.startOffset - 1] ?? 0).toBeLessThan(nowMs() - 240_000);
      await world.pass(10_000);
    }
  });

  test.each([50_000, DAY_MS])('expires on time after a past downtime of %d ms', async (downMs) => {
    const { world, directory: before } = await opened(CONFIG);
    await world.settle(before.checkpoint());
    world.crash();
    await world.pass(downMs);
    const [directory, log] = await reopen(world, CONFIG);
    copied(log, 200_000);
    await world.settle(directory.checkpoint());
    await world.pass(39_000);
    directory.applyRetention();
    expect(log.startOffset).toBe(0);
    await world.pass(2_000);
    directory.applyRetention();
    expect(log.startOffset).toBe(1);
  });

  test.each([
    ['the journal', SMALL.directBytesMin],
    ['a direct write', 500],
  ])('counts as new where a crash finds it only in %s', async (_, directBytesMin) => {
    const { world, directory: before, log } = await opened(CONFIG, directBytesMin);
    copied(log, 230_000);
    await world.settle(before.checkpoint());
    copied(log, 220_000, concatBytes([1_000, -1].map((timestampMs) => batchOf(['x'.repeat(500)], { timestampMs }))));
    await world.pass(50);
    world.crash();
    const [directory, recovered] = await reopen(world, CONFIG);
    recovered.setHighWatermark(3);
    await world.settle(directory.checkpoint());
    await world.pass(239_000);
    directory.applyRetention();
    expect(recovered.startOffset).toBeLessThanOrEqual(1);
    await world.pass(2_000);
    directory.applyRetention();
    expect(recovered.startOffset).toBe(3);
  });

  test('keeps the age of an append that is truncated in part', async () => {
    const { world, directory, log } = await opened(CONFIG);
    copied(log, 230_000, concatBytes([batchOf(['x']), batchOf(['y'])]));
    await world.settle(log.truncateTo(1));
    await world.settle(directory.checkpoint());
    directory.applyRetention();
    expect(log.startOffset).toBe(0);
    await world.pass(11_000);
    directory.applyRetention();
    expect(log.startOffset).toBe(1);
  });

  test('leaves the memory when it has expired', async () => {
    const { world, directory, log } = await opened(CONFIG);
    for (const ageMs of [DAY_MS, 300_000, 0]) copied(log, ageMs);
    await world.settle(directory.checkpoint());
    directory.applyRetention();
    expect([log.startOffset, hosted(log).memoryBytes]).toEqual([2, batchOf(['x']).length + CHUNK_OVERHEAD_BYTES]);
  });

  test('is never counted twice, and survives a loss of power, while a checkpoint divides it', async () => {
    for (let stepCount = 0, isDone = false; !isDone; stepCount++) {
      const { world, directory, log } = await opened(CONFIG);
      const ages = [200_000, 190_000, 100_000, 0];
      for (const ageMs of ages) copied(log, ageMs);
      await world.pass(50);
      void directory.checkpoint().then(() => {
        isDone = true;
      });
      await world.pass(stepCount / 4);
      expect(log.sizeBytes).toBeLessThanOrEqual(ages.length * batchOf(['x']).length);
      if (isDone) expect(hosted(log).segmentCount).toBe(3);
      world.crash();
      const [, recovered] = await reopen(world, CONFIG);
      expect(await readAll(world, recovered)).toHaveLength(ages.length);
    }
  });

  test('is compacted where it is older than max.compaction.lag.ms', async () => {
    const compaction = { dirtyRatioMin: 1, lagMsMin: 0, lagMsMax: 30_000, tombstoneMs: DAY_MS };
    const { world, directory, log } = await opened({ ...CONFIG, retentionMs: -1, compaction });
    for (const age of [90, 60, 1]) copied(log, age * 1_000, keyedBatch([['k', `${age}`]]));
    await world.settle(directory.checkpoint());
    directory.startCompaction(() => LIMITS);
    await world.pass(2_000);
    expect(await pairsOf(world, log)).toEqual(['1 k=60', '2 k=1']);
  });

  test('has at most 32 segments for each age limit', async () => {
    const { world, directory, log } = await opened({ ...CONFIG, retentionMs: 7 * DAY_MS });
    for (let left = 300; left > 0; left--) copied(log, left * 3_600_000);
    await world.settle(directory.checkpoint());
    expect(hosted(log).segmentCount).toBeLessThanOrEqual(33);
  });

  test('keeps a compacted segment of the leader in one segment', async () => {
    const { world, directory, log } = await opened(CONFIG);
    for (let round = 0; round < 5; round++) followed(log, batchOf(['x']), 1, { ageMsMin: 1_000, ageMsMax: 200_000 });
    await world.settle(directory.checkpoint());
    expect(hosted(log).segmentCount).toBe(1);
  });
});

describe('odd timestamps', () => {
  test.each<[string, (index: number, nowMs: number) => number]>([
    ['between the past and the future', (index, nowMs) => (index % 2 === 0 ? 1_000 : nowMs + index * DAY_MS)],
    ['between two recent times', (index, nowMs) => nowMs - (index % 2 === 0 ? 6 : 1) * DAY_MS],
    ['rising in the far past', (index) => index * DAY_MS],
    ['rising in the future', (index, nowMs) => nowMs + index * DAY_MS],
    ['falling', (index, nowMs) => nowMs - index * 60_000],
    ['often missing', (index) => (index % 2 === 0 ? 1_000 : -1)],
    ['sweeping the retention time again and again', (index, nowMs) => nowMs - (100 - (index % 100)) * 6_000_000],
  ])('begin no segment: %s', async (_, timeOf) => {
    const { world, directory, log, nowMs } = await opened({ ...CONFIG, retentionMs: 7 * DAY_MS });
    for (let index = 0; index < 300; index++) {
      appended(log, batchOf(['x'], { timestampMs: timeOf(index, Math.floor(nowMs())) }));
      await world.pass(5);
    }
    await world.settle(directory.checkpoint());
    expect(hosted(log).segmentCount).toBe(1);
  });

  test('that stand still do not keep a segment open', async () => {
    const { world, directory, log } = await opened(CONFIG);
    for (let round = 0; round < 9; round++) {
      appended(log, batchOf(['x']));
      await world.settle(directory.checkpoint());
      await world.pass(11_000);
    }
    expect(hosted(log).segmentCount).toBe(3);
  });

  test('that are old do not shorten min.compaction.lag.ms', async () => {
    const compaction = { dirtyRatioMin: 0, lagMsMin: 100_000, lagMsMax: DAY_MS, tombstoneMs: DAY_MS };
    const { world, directory, log } = await opened({ ...CONFIG, segmentBytesMax: 1, retentionMs: -1, compaction });
    for (const value of ['a', 'b', 'c']) log.setHighWatermark(appended(log, keyedBatch([['k', value]], {}, 1_000)));
    await world.settle(directory.checkpoint());
    directory.startCompaction(() => LIMITS);
    await world.pass(99_000);
    expect(await pairsOf(world, log)).toEqual(['0 k=a', '1 k=b', '2 k=c']);
    await world.pass(3_000);
    expect(await pairsOf(world, log)).toEqual(['1 k=b', '2 k=c']);
  });
});
