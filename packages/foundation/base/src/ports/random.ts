import { assert } from '../assert.ts';

/** The only source of randomness: strong enough for ids in production, a seeded generator in the simulator. */
export interface Random {
  /** Uniform over `[0, 2^32)`. */
  uint32(): number;
  bytes(count: number): Uint8Array;
}

/** Returns a uniform integer in `[start, end)`. The bias of the multiplication is below 2^-21 for the ranges in use. */
export function randomInteger(random: Random, start: number, end: number): number {
  assert(Number.isSafeInteger(start) && Number.isSafeInteger(end) && start < end, 'a range is not empty', {
    start,
    end,
  });
  return start + Math.floor((random.uint32() / 2 ** 32) * (end - start));
}

/** Returns a uniform number in `[0, 1)`. */
export function randomFraction(random: Random): number {
  return random.uint32() / 2 ** 32;
}
