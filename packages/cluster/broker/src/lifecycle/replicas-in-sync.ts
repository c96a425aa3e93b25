import { NO_LEADER, type NodeId } from '@moldau/base';
import { type ClusterImage, domainsIn, isActive } from '@moldau/metadata';
import type { BrokerHealthFact } from './broker-health.ts';

/** Partitions that the detail names. */
const NAMED_MAX = 5;

/**
 * Returns whether the broker is in the ISR of its replicas. Two kinds do not count. A partition without a leader waits
 * for another broker, which at a cold start may wait for this one to be ready. A replica that a reassignment adds may
 * take hours, and the partition does not rely on it.
 *
 * If every broker lacks a replica, as after a cold start under a tight throttle, none would be ready, and no client could
 * connect to lift the throttle. So the one that lacks the fewest is the last resort. A unit counts as one broker.
 */
export function replicasInSync(image: ClusterImage, brokerId: NodeId): BrokerHealthFact {
  const behind: string[] = [];
  const domainOf = domainsIn(image);
  const lacking = new Map([...image.brokers.values()].filter(isActive).map((each) => [domainOf(each.brokerId), 0]));
  for (const { name, partitions } of image.topics.values()) {
    for (const state of partitions) {
      if (state.leader === NO_LEADER) continue;
      for (const { brokerId: id } of state.replicas) {
        if (state.isr.includes(id) || state.addingReplicas.includes(id)) continue;
        if (id === brokerId) behind.push(`${name}/${state.partition}`);
        const count = lacking.get(domainOf(id));
        if (count !== undefined) lacking.set(domainOf(id), count + 1);
      }
    }
  }
  if (behind.length === 0) return { name: 'replicas', ok: true, detail: 'in sync' };
  const more = behind.length > NAMED_MAX ? ` and ${behind.length - NAMED_MAX} more` : '';
  const detail = `not in the ISR of ${behind.slice(0, NAMED_MAX).join(', ')}${more}`;
  const [best] = [...lacking].sort(([leftId, left], [rightId, right]) => left - right || leftId - rightId);
  return { name: 'replicas', ok: false, detail, ...(best?.[0] === domainOf(brokerId) && { isLastResort: true }) };
}
