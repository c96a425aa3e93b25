import { concatBytes, present } from '@moldau/base';
import { describe, expect, test } from 'vitest';
import type { LogConfig } from '../src/index.ts';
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

describe('a copied history', () => {
  test.each([
    ['in one append', 270, false],
    ['in many appends', 1, false],
    ['before a crash', 50, true],
  ])('expires within retention.ms and segment.ms: %s', async (_, batchesPerAppend, crashes) => {
    let { world, directory, log, nowMs } = await opened(CONFIG);
    const times = Array.from({ length: 270 }, (_, index) => Math.floor(nowMs()) - (270 - index) * 1_000);
    const batches = times.map((timestampMs) => batchOf(['x'], { timestampMs }));
    while (batches.length > 0) {
      followed(log, concatBytes(batches.splice(0, batchesPerAppend)), 1);
      await world.pass(5);
    }
    await world.settle(directory.checkpoint());
    if (crashes) {
      world.crash();
      [directory, log] = await reopen(world, CONFIG);
    }
    expect(await readAll(world, log)).toHaveLength(270);
    for (let round = 0; round < 30; round++) {
      const timestampMs = Math.floor(nowMs());
      times.push(timestampMs);
      log.setHighWatermark(appended(log, batchOf(['x'], { timestampMs })));
      await world.settle(directory.checkpoint());
      directory.applyRetention();
      expect(times[log.startOffset]).toBeGreaterThanOrEqual(nowMs() - 271_000);
      expect(times[log.startOffset - 1] ?? 0).toBeLessThan(nowMs() - 240_000);
      await world.pass(10_000);
    }
  });

  test.each([
    ['by a past downtime', 50_000, 90_000],
    ['by at most retention.ms', DAY_MS, 240_000],
  ])('expires late %s', async (_, downMs, keptMs) => {
    const { world, directory: before, nowMs } = await opened(CONFIG);
    await world.settle(before.checkpoint());
    world.crash();
    await world.pass(downMs);
    const [directory, log] = await reopen(world, CONFIG);
    log.setHighWatermark(followed(log, batchOf(['x'], { timestampMs: Math.floor(nowMs()) - 200_000 }), 1).endOffset);
    await world.settle(directory.checkpoint());
    await world.pass(keptMs - 1_000);
    directory.applyRetention();
    expect(log.startOffset).toBe(0);
    await world.pass(2_000);
    directory.applyRetention();
    expect(log.startOffset).toBe(1);
  });

  test('is still divided after a crash has interrupted the copy', async () => {
    const { world, log, nowMs } = await opened(CONFIG);
    const aged = (ageMs: number) => batchOf(['x'], { timestampMs: Math.floor(nowMs()) - ageMs });
    followed(log, aged(230_000), 1);
    await world.pass(50);
    world.crash();
    const [directory, recovered] = await reopen(world, CONFIG);
    recovered.setHighWatermark(followed(recovered, concatBytes([190_000, 100_000, 0].map(aged)), 1).endOffset);
    await world.settle(directory.checkpoint());
    await world.pass(60_000);
    directory.applyRetention();
    expect([recovered.startOffset, recovered.endOffset]).toEqual([2, 4]);
  });

  test.each(['divided', 'whole', 'truncated'])(
    'keeps a record without a timestamp beside an expired one, in an append that is %s',
    async (how) => {
      const { world, directory, log, nowMs } = await opened(CONFIG);
      const times = [1_000, -1, Math.floor(nowMs())];
      const copy = (some: readonly number[]) =>
        followed(log, concatBytes(some.map((timestampMs) => batchOf(['x'], { timestampMs }))), 1);
      copy(how === 'whole' ? times.slice(0, 2) : times);
      if (how === 'truncated') await world.settle(log.truncateTo(2));
      log.setHighWatermark(copy(times.slice(2)).endOffset);
      await world.settle(directory.checkpoint());
      directory.applyRetention();
      expect(log.startOffset).toBeLessThanOrEqual(1);
      await world.pass(241_000);
      directory.applyRetention();
      expect(log.startOffset).toBe(log.endOffset);
    },
  );

  test('keeps a record without a timestamp in a large append through a crash', async () => {
    const { world, directory, log } = await opened(CONFIG, 500);
    followed(log, batchOf(['x']), 1);
    await world.settle(directory.checkpoint());
    followed(log, concatBytes([1_000, -1].map((timestampMs) => batchOf(['x'.repeat(500)], { timestampMs }))), 1);
    await world.pass(50);
    world.crash();
    const [again, recovered] = await reopen(world, CONFIG);
    recovered.setHighWatermark(3);
    again.applyRetention();
    expect(recovered.startOffset).toBeLessThanOrEqual(2);
  });

  test('leaves the memory when it has expired', async () => {
    const { world, directory, log, nowMs } = await opened(CONFIG);
    for (const timestampMs of [1_000, 2_000, Math.floor(nowMs())]) followed(log, batchOf(['x'], { timestampMs }), 1);
    log.setHighWatermark(3);
    await world.settle(directory.checkpoint());
    directory.applyRetention();
    expect([log.startOffset, hosted(log).memoryBytes]).toEqual([2, batchOf(['x']).length + CHUNK_OVERHEAD_BYTES]);
  });

  test('is never counted twice, and survives a loss of power, while a checkpoint divides its append', async () => {
    for (let stepCount = 0, isDone = false; !isDone; stepCount++) {
      const { world, directory, log, nowMs } = await opened(CONFIG);
      const ages = [200_000, 190_000, 100_000, 0];
      const bytes = concatBytes(ages.map((ageMs) => batchOf(['x'], { timestampMs: Math.floor(nowMs()) - ageMs })));
      followed(log, bytes, 1);
      await world.pass(50);
      void directory.checkpoint().then(() => {
        isDone = true;
      });
      await world.pass(stepCount / 4);
      expect(log.sizeBytes).toBeLessThanOrEqual(bytes.length);
      if (isDone) expect(hosted(log).segmentCount).toBe(3);
      world.crash();
      const [, recovered] = await reopen(world, CONFIG);
      expect(await readAll(world, recovered)).toHaveLength(ages.length);
    }
  });

  test('is compacted where it is older than max.compaction.lag.ms', async () => {
    const compaction = { dirtyRatioMin: 1, lagMsMin: 0, lagMsMax: 30_000, tombstoneMs: DAY_MS };
    const { world, directory, log, nowMs } = await opened({ ...CONFIG, retentionMs: -1, compaction });
    const batches = [90, 60, 1].map((age) => keyedBatch([['k', `${age}`]], {}, Math.floor(nowMs()) - age * 1_000));
    log.setHighWatermark(followed(log, concatBytes(batches), 1).endOffset);
    await world.settle(directory.checkpoint());
    directory.allowCompaction(() => LIMITS);
    await world.pass(2_000);
    expect(await pairsOf(world, log)).toEqual(['1 k=60', '2 k=1']);
  });
});

describe('odd timestamps', () => {
  test.each<[string, (index: number, nowMs: number) => number, number]>([
    ['between the past and the future', (index, nowMs) => (index % 2 === 0 ? 1_000 : nowMs + index * DAY_MS), 2],
    ['between two recent times', (index, nowMs) => nowMs - (index % 2 === 0 ? 6 : 1) * DAY_MS, 2],
    ['rising in the far past', (index) => index * DAY_MS, 1],
    ['rising in the future', (index, nowMs) => nowMs + index * DAY_MS, 1],
    ['falling', (index, nowMs) => nowMs - index * 60_000, 1],
    ['often missing', (index) => (index % 2 === 0 ? 1_000 : -1), 1],
    ['sweeping the retention time again and again', (index, nowMs) => nowMs - (100 - (index % 100)) * 6_000_000, 33],
  ])('cause few segments: %s', async (_, timeOf, segmentsMax) => {
    const { world, directory, log, nowMs } = await opened({ ...CONFIG, retentionMs: 7 * DAY_MS });
    for (let index = 0; index < 300; index++) {
      appended(log, batchOf(['x'], { timestampMs: timeOf(index, Math.floor(nowMs())) }));
      await world.pass(5);
    }
    await world.settle(directory.checkpoint());
    expect(hosted(log).segmentCount).toBeLessThanOrEqual(segmentsMax);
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
});
