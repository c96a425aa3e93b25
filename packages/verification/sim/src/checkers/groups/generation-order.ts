const GENERATION_END = 2 ** 31;

/** Whether a generation or an epoch is one that a seed has started just below the end. It is followed by 1. */
export function isBeforeEnd(generation: number): boolean {
  return generation > GENERATION_END / 2;
}

/** Whether a generation or an epoch of a group comes before another. 0 and negative numbers come before all. */
export function isOlder(generation: number, than: number): boolean {
  return rankOf(generation) < rankOf(than);
}

function rankOf(generation: number): number {
  return isBeforeEnd(generation) ? generation / GENERATION_END : generation;
}
