import { INT32_MAX } from '@moldau/base';

const GENERATION_MAX = INT32_MAX;

/**
 * Returns the generation or group epoch after this one. The last one is followed by 1, because 0 and negative numbers
 * stand for members that join or leave. So two of them may only be compared for equality.
 */
export function nextGeneration(generation: number): number {
  return generation === GENERATION_MAX ? 1 : generation + 1;
}
