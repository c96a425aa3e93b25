import * as fc from 'fast-check';
import { type Case, GRACE_MS, type Side } from './cases.ts';

/** A record for one of the two input topics of a case. A value such as `c 17` has a letter and an amount. */
export interface Input {
  readonly side: Side;
  readonly key: string | null;
  readonly value: string | null;
  readonly timestamp: number;
}

/** Times are multiples of this, so that many records lie exactly on the bounds of windows. */
const TICK_MS = 10;
/** Moldau also joins a row that is up to a second newer than its record. */
const JOIN_TICK_MS = 2_000;
const KEYS = ['a', 'b', 'c', 'é'];

const STEP = fc.record({
  side: fc.constantFrom<Side>('left', 'right'),
  key: fc.option(fc.constantFrom(...KEYS), { freq: 20 }),
  // As a foreign key, f is never in the table, and x is null.
  value: fc.option(
    fc.tuple(fc.constantFrom(...KEYS, 'f', 'x'), fc.nat(99)).map((words) => words.join(' ')),
    { freq: 7 },
  ),
  advanceTicks: fc.constantFrom(0, 0, 0, 1, 1, 1, 2, 3, 12),
  // Most records are in order. The others are within the grace period, or too late.
  delayTicks: fc.oneof({ arbitrary: fc.constant(0), weight: 3 }, fc.nat(6), fc.nat(25)),
});

/** Returns records with disorder, tombstones and missing keys. With an even seed, time begins at 0. */
export async function inputsOf({ isJoin, isTimely, isInOrder }: Case, seed: number, count: number): Promise<Input[]> {
  let nowMs = seed % 2 === 0 ? 0 : Date.UTC(2024, 0);
  const steps = await fc.sample(fc.noBias(STEP), { seed, numRuns: count });
  const inputs = steps.map(({ advanceTicks, delayTicks, ...record }) => {
    nowMs += advanceTicks * (isInOrder ? JOIN_TICK_MS : TICK_MS);
    const delayMs = isTimely ? (delayTicks * TICK_MS) % GRACE_MS : delayTicks * TICK_MS;
    return { ...record, timestamp: isInOrder ? nowMs : Math.max(0, nowMs - delayMs) };
  });
  // These close the windows in each partition.
  const last = KEYS.map((key): Input => ({ side: 'left', key, value: 'a 1', timestamp: nowMs + 1_000 }));
  return [...inputs.filter(({ side }) => side === 'left' || isJoin), ...last];
}
