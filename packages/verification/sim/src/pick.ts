import type { SimRandom } from '@moldau/sim-host';

/** Returns a random element; undefined if there is none. */
export function pick<T>(random: SimRandom, from: Iterable<T>): T | undefined {
  const all = [...from];
  return all[Math.floor(random.between(0, all.length))];
}

/** Returns the elements in a random order. */
export function shuffled<T>(random: SimRandom, from: Iterable<T>): T[] {
  const ranked = [...from].map((element) => ({ element, rank: random.between(0, 1) }));
  return ranked.sort((left, right) => left.rank - right.rank).map(({ element }) => element);
}
