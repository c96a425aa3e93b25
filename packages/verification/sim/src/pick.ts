import type { SimRandom } from '@moldau/sim-host';

/** Returns a random element; undefined if there is none. */
export function pick<T>(random: SimRandom, from: Iterable<T>): T | undefined {
  const all = [...from];
  return all[Math.floor(random.between(0, all.length))];
}
