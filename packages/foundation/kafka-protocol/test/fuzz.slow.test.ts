import process from 'node:process';
import { expect, test } from 'vitest';
import type { FuzzKind } from './support/fuzz.ts';
import { brokenLimits, watchedFuzz } from './support/watched-fuzz.ts';

/**
 * Frames of each kind, which take a few seconds. `MOLDAU_FUZZ_SEED` sets another seed. `fuzz-run.ts` decodes ten
 * million.
 */
const FRAMES = 100_000;
const SEED = Number(process.env['MOLDAU_FUZZ_SEED'] ?? '20261128');

test.each<FuzzKind>(['random', 'mutated'])(
  `fuzzing: each of ${FRAMES} %s frames is decoded within its budget or rejected, without memory growth (seed ${SEED})`,
  async (kind) => {
    const plan = { kind, frames: FRAMES, warmUpFrames: 20_000, sampleFrames: FRAMES, seed: SEED };
    const sample = await watchedFuzz(plan);
    expect(sample.values + sample.refused).toBe(FRAMES);
    // Both outcomes must be common: a fuzzer that always or never fails the first check tests nothing.
    expect(sample.values).toBeGreaterThan(FRAMES / 20);
    expect(sample.refused).toBeGreaterThan(FRAMES / 20);
    expect(brokenLimits(sample, false)).toEqual([]);
  },
  60_000,
);
