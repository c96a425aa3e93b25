import type { ClusterImage } from './cluster-image.ts';
import { recoveryEpochOf, recoveryIdOf } from './history.ts';

/** Returns the epoch of the last recovery of the quorum, or 0. All later leader epochs are at least as high. */
export function lastRecoveryEpoch(image: ClusterImage): number {
  return recoveryEpochOf(recoveryIdOf(image));
}
