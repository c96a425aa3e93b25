import { expect, test } from 'vitest';
import { drawOptions, FAULT_KINDS, WRONG_NAME_SEED_MIN } from '../src/options.ts';

const DRAWN = Array.from({ length: 2_000 }, (_, seed) => drawOptions(seed));

test('options: seeds draw every kind of fault', () => {
  expect(FAULT_KINDS.filter((kind) => !DRAWN.some(({ faultEveryMs }) => faultEveryMs.has(kind)))).toEqual([
    'wrong-name',
  ]);
  const high = Array.from({ length: 20 }, (_, index) => drawOptions(WRONG_NAME_SEED_MIN + index));
  expect(high.some(({ faultEveryMs }) => faultEveryMs.has('wrong-name'))).toBe(true);
});

test('options: one seed in twenty draws crash-after-truncation, alone and with unclean elections', () => {
  const truncating = DRAWN.filter(({ faultEveryMs }) => faultEveryMs.has('crash-after-truncation'));
  expect(truncating.length / DRAWN.length).toBeCloseTo(0.05, 1);
  for (const { faultEveryMs, uncleanEveryMs } of truncating) {
    expect(faultEveryMs.size).toBe(1);
    expect(uncleanEveryMs).toBeGreaterThan(0);
  }
});
