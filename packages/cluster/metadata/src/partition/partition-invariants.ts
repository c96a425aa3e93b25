import { NO_LEADER, type NodeId } from '@moldau/base';
import { hasReplica, type PartitionState, type ReplicaState } from '../image/partition-state.ts';
import { type InSyncMinimum, meetsMinimum } from './in-sync-minimum.ts';
import { isReassigning, originReplicas, settledWith, targetReplicas } from './reassignment.ts';

/** Returns the invariant that this state of a partition violates, or undefined. */
export function partitionViolation(partition: PartitionState, minimum: InSyncMinimum): string | undefined {
  const { replicas, isr, elr, leader } = partition;
  if (hasRepeats(replicas.map(({ brokerId }) => brokerId))) return 'a broker has one replica of a partition';
  if (hasRepeats(isr) || hasRepeats(elr)) return 'ISR and ELR name a broker once';
  if (!isr.every((id) => hasReplica(partition, id))) return 'the ISR is part of the replicas';
  if (!elr.every((id) => hasReplica(partition, id))) return 'the ELR is part of the replicas';
  if (elr.some((id) => isr.includes(id))) return 'ISR and ELR are disjoint';
  if (elr.length > 0 && meetsMinimum(isr, partition, minimum))
    return 'the ELR is empty while the ISR meets the minimum';
  if (leader !== NO_LEADER && !isr.includes(leader)) return 'the leader is in the ISR';
  return reassignmentViolation(partition, minimum);
}

function hasRepeats(ids: readonly NodeId[]): boolean {
  return ids.some((id, index) => ids.indexOf(id) < index);
}

function reassignmentViolation(partition: PartitionState, minimum: InSyncMinimum): string | undefined {
  if (!isReassigning(partition)) return undefined;
  const moving = [...partition.addingReplicas, ...partition.removingReplicas];
  if (hasRepeats(moving)) return 'a replica is added or removed once, not both';
  if (!moving.every((id) => hasReplica(partition, id))) return 'added and removed replicas are part of the replicas';
  if (originReplicas(partition).length === 0) return 'the origin of a reassignment has replicas';
  if (targetReplicas(partition).length === 0) return 'the target of a reassignment has replicas';
  if (settledWith(partition, partition.isr, minimum) !== partition)
    return 'a reassignment ends as soon as its target is in sync';
  return undefined;
}

/** Returns the invariant that this change of a partition violates, or undefined. */
export function transitionViolation(before: PartitionState, after: PartitionState): string | undefined {
  if (after.partitionEpoch !== before.partitionEpoch + 1) return 'each change raises the partition epoch by one';
  if (after.leaderEpoch < before.leaderEpoch) return 'the leader epoch never decreases';
  if (after.leader !== before.leader && after.leaderEpoch === before.leaderEpoch)
    return 'a change of leader raises the leader epoch';
  return removalViolation(before, after);
}

/**
 * Replicas from before a reassignment are removed only at its end. Those that it added may be removed earlier, when it
 * is cancelled.
 */
function removalViolation(before: PartitionState, after: PartitionState): string | undefined {
  const removed = originReplicas(before).filter((replica) => !hasSame(after, replica));
  if (removed.length === 0) return undefined;
  return isReassigning(after) || !after.replicas.every(({ brokerId }) => after.isr.includes(brokerId))
    ? 'replicas are removed only when all others are in sync'
    : undefined;
}

function hasSame({ replicas }: PartitionState, { brokerId, incarnationId }: ReplicaState): boolean {
  return replicas.some((replica) => replica.brokerId === brokerId && replica.incarnationId === incarnationId);
}

/** Returns the members of the ISR that are fenced, unregistered or shutting down, which is not allowed. */
export function inactiveIsrMembers(partition: PartitionState, isActive: (brokerId: NodeId) => boolean): NodeId[] {
  return partition.isr.filter((id) => !isActive(id));
}
