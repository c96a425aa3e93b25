/**
 * Counters that a seed may start just below their ends. A run is far too short to reach them from 0. The values come from
 * the ports, from stored state or from what clients send: the nodes run unchanged.
 */
import { SimRandom } from '@moldau/sim-host';

/** Each end, and the share of seeds that draw it. */
const SHARES = {
  /** Kafka producers have written almost 2^31 records to the aged topic. */
  'end of sequences': 0.3,
  /** The aged topic starts near 2^53, just below a multiple of 2^32. */
  'end of offsets': 0.2,
  /** Connections of Kafka clients start just below correlation id 2^31. */
  'end of correlation ids': 0.3,
  /** Monotonic clocks show more than eight years, and pass a multiple of 2^31 ms. */
  'years of uptime': 0.3,
  /** Transactional ids have two epochs left. */
  'end of producer epochs': 0.3,
  /** Classic groups have one generation left. */
  'end of generations': 0.2,
  /** Groups with server-side assignment and share groups have one epoch left. */
  'end of member epochs': 0.3,
} as const;

export type End = keyof typeof SHARES;

export const ENDS = Object.keys(SHARES) as readonly End[];

/** Each end has its own random source, so that a new one does not change the others. */
export function drawEnds(seed: number): End[] {
  return ENDS.filter((end) => new SimRandom(seed).fork(end).chance(SHARES[end]));
}
