import { expect, test } from 'vitest';
import { lackOfProgress, outMs } from '../src/lasting/progress.ts';

const PERIOD = { startMs: 1_000, endMs: 27_000 };

/** Returns a prompt answer each 500 ms, except within these seconds. */
function answers(...outages: readonly (readonly [number, number])[]): number[] {
  const all = Array.from({ length: 60 }, (_, index) => index * 500);
  return all.filter((ms) => !outages.some(([start, end]) => ms > start * 1000 && ms < end * 1000));
}

test.each<[string, number[], RegExp | undefined]>([
  ['steady answers are enough', answers(), undefined],
  ['the core may stop until the bound', answers([0, 11]), undefined],
  ['it may not stop for longer', answers([0, 11.5]), /stopped for over 10.0 s \(1.0 s to 11.5 s\)/],
  ['a probe without any answer has stopped', [], /stopped for over/],
  ['a quarter of the later time may be lost', answers([1, 9], [15, 19]), undefined],
  ['repeated outages add up', answers([12, 14], [16, 18], [20, 22]), /kept stopping/],
  ['an outage at the end counts', answers([22, 40]), /kept stopping \(22.0 s to 27.0 s\)/],
])('progress beside lasting faults: %s', (_, promptMs, lack) => {
  expect(lackOfProgress(promptMs, PERIOD)).toEqual(lack && expect.stringMatching(lack));
});

test('progress beside lasting faults: a missed attempt is no outage', () => {
  expect(outMs(answers([3, 4], [5, 8]), PERIOD)).toBe(3_000);
});

test('progress beside lasting faults: a part that is only slow excuses outages of its own length, and no stop', () => {
  const slow = answers([12, 15], [16, 19], [20, 23]);
  expect(lackOfProgress(slow, PERIOD, 1_500)).toBeUndefined();
  expect(lackOfProgress(slow, PERIOD, 1_000)).toMatch(/kept stopping/);
  expect(lackOfProgress(answers([0, 11.5]), PERIOD, 20_000)).toMatch(/stopped for over/);
});
