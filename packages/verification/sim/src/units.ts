import type { NodeId } from '@moldau/base';
import { SimRandom } from '@moldau/sim-host';
import type { SimOptions } from './options.ts';
import { pick } from './pick.ts';

/** Ways to make units of the five brokers. Each leaves at least three failure domains, for three replicas. */
const LAYOUTS: readonly (readonly (readonly NodeId[])[])[] = [
  [
    [1, 4],
    [2, 5],
  ],
  [[1, 4, 5]],
  [[1, 4], [2]],
];

/**
 * Returns these options for a cluster with units, which it loses as a whole. Replicas always move, because only then
 * are two shards of one unit in an ISR.
 */
export function withUnits(options: SimOptions): SimOptions {
  const random = new SimRandom(options.seed).fork('units');
  const layout = pick(random, LAYOUTS) ?? [];
  const { faultEveryMs } = options;
  return {
    ...options,
    units: new Map(layout.flatMap((shards) => shards.map((brokerId) => [brokerId, Math.min(...shards)] as const))),
    reassignEveryMs: Math.round(random.between(200, 1_500)),
    // Other faults would break the sequence of this one.
    faultEveryMs: faultEveryMs.has('crash-after-truncation')
      ? faultEveryMs
      : new Map([...faultEveryMs, ['unit-loss', Math.round(random.between(1_500, 8_000))]]),
  };
}
