import type { ClusterImage } from './cluster-image.ts';
import { recoveryEpochOf, recoveryIdOf } from './history.ts';

/**
 * A restored cluster skips this many leader epochs, so that none is used twice. A consumer that has read lost records
 * then learns that the log has diverged.
 */
export const RESTORE_EPOCH_GAP: number = 2 ** 20;

/** Returns the epoch of the last recovery of the quorum, or 0. All later leader epochs are at least as high. */
export function lastRecoveryEpoch(image: ClusterImage): number {
  return recoveryEpochOf(recoveryIdOf(image));
}
