import { aboutBroker, FULL_DISK_STEP, problemOf } from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { BrokerParts } from './broker-parts.ts';

/** Returns a problem while the broker's store lacks space. The broker goes on with the metadata in its memory. */
export function fullStoreProblems({
  config,
  storeWaits,
}: Pick<BrokerParts, 'config' | 'storeWaits'>): ClusterProblem[] {
  if (!storeWaits.isShort) return [];
  return [
    problemOf('disk-filling', {
      ...aboutBroker(config.nodeId),
      summary: `the disk with the metadata of broker ${config.nodeId} is full`,
      cause: `writes to ${config.metadataDirectory} ${storeWaits.isWaiting ? 'wait for space' : 'use up a small reserve'}`,
      nextStep: FULL_DISK_STEP,
      isWarning: false,
    }),
  ];
}
