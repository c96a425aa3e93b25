import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { Meter, type Sample } from '../../src/against/meter.ts';
import { warmUp } from '../../src/against/warm-up.ts';

interface Second {
  readonly megabytes?: number;
  readonly secondsPerGigabyte?: number;
  readonly compilerShare?: number;
}

/** Warms up a system that behaves as `at` says in each second, and returns how that ended. */
async function endOf(at: (second: number) => Second, msMax = 240_000) {
  let second = 0;
  const sample = (): Sample => {
    const { megabytes = 100, secondsPerGigabyte = 20, compilerShare = 0 } = at(second++);
    const serverSeconds = (secondsPerGigabyte * megabytes) / 1000;
    const others = {
      eventLoopSeconds: 0,
      clientSeconds: 0,
      waitingSeconds: 0,
      compilerSeconds: compilerShare * serverSeconds,
    };
    return { seconds: 1, bytes: megabytes * 1e6, serverSeconds, ...others };
  };
  const load = async (ms: number) => Array.from({ length: ms / 1000 }, sample);
  const { points, stillChanging } = await warmUp(load, { steadyMs: 30_000, msMax });
  return { seconds: points.length, stillChanging };
}

/** Returns a factor between 0.95 and 1.05. */
function noise(seed: number, second: number): number {
  return 0.95 + createHash('sha256').update(`${seed} ${second}`).digest().readUInt16LE() / 655_360;
}

const SEEDS = Array.from({ length: 20 }, (_, seed) => seed);

test('warm-up: a steady system is done after the least time, also with stalls', async () => {
  expect(await endOf((second) => ({ megabytes: second % 9 === 8 ? 5 : 100 }))).toEqual({ seconds: 30 });
});

test('warm-up: noise alone does not keep it going', async () => {
  for (const seed of SEEDS) {
    const { seconds } = await endOf((second) => ({ megabytes: 100 * noise(seed, second) }));
    expect(seconds, `seed ${seed}`).toBeLessThanOrEqual(60);
  }
});

test.each<[string, (second: number) => Second, string]>([
  ['a rise of 0.05 % a second', (second) => ({ megabytes: 100 + second / 20 }), 'throughput rises by 4 %'],
  ['a falling cost at a fixed rate', (second) => ({ secondsPerGigabyte: 20 - second / 100 }), 's/GB falls by 4 %'],
  ['a compiler that works without a gain', () => ({ compilerShare: 0.2 }), 'Java compiles 20 % of the time'],
])('warm-up: %s goes on to the limit, and is named', async (_name, at, stillChanging) => {
  expect(await endOf(at)).toEqual({ seconds: 240, stillChanging });
});

test('warm-up: a rise far below the noise of one second is followed to its end', async () => {
  for (const seed of SEEDS) {
    const end = await endOf((second) => ({ megabytes: (60 + Math.min(second, 120) / 3) * noise(seed, second) }));
    expect(end.seconds, `seed ${seed}`).toBeGreaterThan(120);
    expect(end.stillChanging, `seed ${seed}`).toBeUndefined();
  }
});

test('warm-up: one that is shorter than the least time is never steady', async () => {
  expect(await endOf(() => ({}), 15_000)).toEqual({ seconds: 15, stillChanging: 'too short to tell' });
});

test('meter: an interval without progress counts towards the next, and a window without any has no result', () => {
  const meter = new Meter({ servers: [], clients: [], waiting: [] }, { durationMs: 3_000, intervalMs: 1_000 });
  meter.onProgress({ bytes: 0, elapsedMs: 0 });
  meter.onProgress({ bytes: 0, elapsedMs: 1_000 });
  expect(() => meter.total()).toThrow('no progress');
  meter.onProgress({ bytes: 10, elapsedMs: 2_000 });
  meter.onProgress({ bytes: 40, elapsedMs: 3_000 });
  expect(meter.samples()).toMatchObject([
    { seconds: 2, bytes: 10 },
    { seconds: 1, bytes: 30 },
  ]);
  expect(meter.total()).toMatchObject({ seconds: 3, bytes: 40 });
});
