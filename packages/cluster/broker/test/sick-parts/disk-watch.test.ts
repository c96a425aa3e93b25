import type { Logger, Ports } from '@moldau/base';
import { Scheduler, SimRandom } from '@moldau/sim-host';
import { expect, test, vi } from 'vitest';
import { DiskWatch } from '../../src/sick-parts/disk-watch.ts';

const ONLINE = [{ path: '/data', isRollingJournal: false }];

/** Starts a read at each of 50 ticks, and returns the stall at the end. */
async function stalledMs(ticksOf: (read: number) => number): Promise<number> {
  const reads: PromiseWithResolvers<number>[] = Array.from({ length: 50 }, () => Promise.withResolvers());
  const disk = { open: async () => ({ read: (position: number) => reads[position]?.promise }) };
  const watch = new DiskWatch({ disk } as unknown as Ports, { warn: vi.fn() } as unknown as Logger, ['/data']);
  const file = await watch.disk.open('/data/segment', { lane: 'read', mode: 'existing' });
  let worst = { stalledMs: 0 };
  const started: Promise<number>[] = [];
  for (const now of reads.keys()) {
    started.push(file.read(now, new Uint8Array()));
    for (const [index, read] of reads.entries()) if (index + ticksOf(index) <= now) read.resolve(0);
    await Promise.all(started.filter((_, index) => index + ticksOf(index) <= now));
    worst = watch.tick(ONLINE, { elapsedMs: 100, limitMs: 2000, tests: 'stalled' });
  }
  return worst.stalledMs;
}

test('disk watch: a lock keeps its options', async () => {
  const disk = { lock: vi.fn() };
  await new DiskWatch({ disk } as unknown as Ports, {} as Logger, []).disk.lock('/data', { usesDirectIo: true });
  expect(disk.lock).toHaveBeenCalledWith('/data', { usesDirectIo: true });
});

test('disk watch: a queue of reads that moves is no stall', async () => {
  expect(await stalledMs((read) => Math.min(read, 15))).toBe(0);
});

test('disk watch: one read that hangs is a stall, although the others end', async () => {
  expect(await stalledMs((read) => (read === 3 ? Infinity : 1))).toBeGreaterThanOrEqual(2000);
});

test.each([
  [true, 1000],
  [false, 0],
])('disk watch: short operations add up if they roll the journal: %s', async (isRollingJournal, expectedMs) => {
  const disk = { open: async () => ({ sync: () => Promise.resolve() }) };
  const watch = new DiskWatch({ disk } as unknown as Ports, {} as Logger, ['/data', '/other']);
  const file = await watch.disk.open('/data/journal', { lane: 'journal', mode: 'existing' });
  const online = [
    { path: '/data', isRollingJournal },
    { path: '/other', isRollingJournal: false },
  ];
  for (let passedMs = 0; passedMs < 1000; passedMs += 100) {
    watch.tick(online, { elapsedMs: 100, limitMs: 2000, tests: 'none' });
    await file.sync();
  }
  expect([watch.stalledMs('/data'), watch.stalledMs('/other')]).toEqual([expectedMs, 0]);
});

test('disk watch: a disk that answers during a long roll of the journal does not hang', async () => {
  const disk = { open: async () => ({ sync: () => Promise.resolve() }) };
  const watch = new DiskWatch({ disk } as unknown as Ports, { warn: vi.fn() } as unknown as Logger, ['/data']);
  const file = await watch.disk.open('/data/journal', { lane: 'journal', mode: 'existing' });
  for (let passedMs = 0; passedMs < 12_000; passedMs += 100) {
    watch.tick([{ path: '/data', isRollingJournal: true }], { elapsedMs: 100, limitMs: 2000, tests: 'none' });
    await file.sync();
  }
  expect(watch.stalledMs('/data')).toBeGreaterThanOrEqual(2000);
  expect(watch.unansweredMs('/data')).toBeUndefined();
});

test('disk watch: a roll of the journal hangs if it waits for its directory, and no test hides that', async () => {
  const disk = { syncDirectory: () => Promise.withResolvers().promise, open: vi.fn() };
  const watch = new DiskWatch({ disk } as unknown as Ports, { warn: vi.fn() } as unknown as Logger, ['/data']);
  void watch.disk.syncDirectory('/data/journal');
  for (let passedMs = 0; passedMs < 12_000; passedMs += 100)
    watch.tick([{ path: '/data', isRollingJournal: true }], { elapsedMs: 100, limitMs: 2000, tests: 'all' });
  expect([watch.hangs('/data'), watch.unansweredMs('/data')]).toEqual([true, 12_000]);
  expect(disk.open).not.toHaveBeenCalled();
});

test.each([false, true])(
  'disk watch: the burden is that of single flushes, also in a roll: %s',
  async (isRollingJournal) => {
    let flushed = Promise.withResolvers<void>();
    const disk = { open: async () => ({ sync: () => flushed.promise }) };
    const watch = new DiskWatch({ disk } as unknown as Ports, {} as Logger, ['/data']);
    const file = await watch.disk.open('/data/journal', { lane: 'journal', mode: 'existing' });
    /** Returns the burden just before the end of the flush. */
    const flush = async (tickCount: number): Promise<number> => {
      flushed = Promise.withResolvers();
      const syncing = file.sync();
      const tick = () =>
        watch.tick([{ path: '/data', isRollingJournal }], { elapsedMs: 100, limitMs: 2000, tests: 'none' });
      const burdensMs = Array.from({ length: tickCount }, () => tick().burdenMs);
      flushed.resolve();
      await syncing;
      return Math.round((burdensMs.at(-1) ?? 0) / 10) * 10;
    };
    expect([await flush(4), await flush(5)]).toEqual([300, 500]);
  },
);

/** A disk whose free space arrives only with `answer`. `pass` returns the stall at its end. */
function withHangingSpace(writeDurably: () => Promise<void>) {
  const answer = Promise.withResolvers<void>();
  const done = () => Promise.resolve();
  const file = { path: '/data/file', writeDurably, read: done, close: done };
  const disk = { space: () => answer.promise, open: async () => file, removeFile: done };
  const logger = { warn: vi.fn(), info: vi.fn() } as unknown as Logger;
  const watch = new DiskWatch({ disk } as unknown as Ports, logger, ['/data']);
  const scheduler = new Scheduler(new SimRandom(1));
  const pass = async (ms: number): Promise<number> => {
    let worst = { stalledMs: 0 };
    for (let passedMs = 0; passedMs < ms; passedMs += 100) {
      await scheduler.run({});
      worst = watch.tick(ONLINE, { elapsedMs: 100, limitMs: 2000, tests: 'stalled' });
    }
    return worst.stalledMs;
  };
  return { watch, answer, pass, asking: watch.disk.space('/data') };
}

test('disk watch: a query of the free space reveals an idle disk that hangs', async () => {
  const { pass } = withHangingSpace(() => Promise.withResolvers<void>().promise);
  expect(await pass(4000)).toBeGreaterThanOrEqual(2000);
});

test('disk watch: a disk that flushes hangs only when its free space has been awaited for a minute', async () => {
  const { watch, answer, pass, asking } = withHangingSpace(() => Promise.resolve());
  expect([await pass(59_000), watch.unansweredMs('/data')]).toEqual([0, undefined]);
  expect([await pass(1000), watch.hangs('/data')]).toEqual([60_000, true]);
  answer.resolve();
  await asking;
  expect([await pass(100), watch.unansweredMs('/data')]).toEqual([0, undefined]);
});
