import { NO_LEADER, type NodeId } from '@moldau/base';
import { type ClusterImage, hasReplica } from '@moldau/metadata';
import type { BrokerHealthFact } from './broker-health.ts';

/** Partitions that the detail names. */
const NAMED_MAX = 5;

/**
 * Returns whether the broker is in the ISR of its replicas. Two kinds do not count. A partition without a leader waits
 * for another broker, which at a cold start may wait for this one to be ready. A replica that a reassignment adds may
 * take hours, and the partition does not rely on it.
 */
export function replicasInSync(image: ClusterImage, brokerId: NodeId): BrokerHealthFact {
  const behind: string[] = [];
  for (const { name, partitions } of image.topics.values()) {
    for (const state of partitions) {
      const counts =
        hasReplica(state, brokerId) && state.leader !== NO_LEADER && !state.addingReplicas.includes(brokerId);
      if (counts && !state.isr.includes(brokerId)) behind.push(`${name}/${state.partition}`);
    }
  }
  if (behind.length === 0) return { name: 'replicas', ok: true, detail: 'in sync' };
  const more = behind.length > NAMED_MAX ? ` and ${behind.length - NAMED_MAX} more` : '';
  return { name: 'replicas', ok: false, detail: `not in the ISR of ${behind.slice(0, NAMED_MAX).join(', ')}${more}` };
}
