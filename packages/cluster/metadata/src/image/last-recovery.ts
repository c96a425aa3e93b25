import { type ClusterImage, configResourceKey } from './cluster-image.ts';

/** Returns the epoch of the last recovery of the quorum, or 0. All later leader epochs are at least as high. */
export function lastRecoveryEpoch({ configs }: ClusterImage): number {
  const id = configs.get(configResourceKey({ type: 'founding', name: 'recovery' }))?.values.get('id');
  return Number.parseInt(id ?? '0', 10);
}
