import type { Fault } from './fault.ts';

const DELAY_MS_MAX = 1_000;

/** Requests that end transactions arrive twice, the second time after the next transaction may have begun. */
export const lateMarkers: Fault = {
  kind: 'late-markers',
  strike({ world, random, healLater }) {
    world.lateMarkers.delayMs = () => random.between(0, DELAY_MS_MAX);
    healLater(() => {
      world.lateMarkers.delayMs = undefined;
    });
    return true;
  },
};
