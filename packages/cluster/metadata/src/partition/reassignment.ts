/**
 * Reassignment of a partition's replicas to other brokers (KIP-455):
 *
 *     settled ──reassign──> adding and removing ──all remaining replicas are in the ISR──> settled, on the target brokers
 *                               │      └──reassign──> adding and removing others, from the same origin
 *                               └──cancel──> settled, on the brokers of the origin, in their old order
 *
 * The origin consists of the replicas without the added ones. It is kept until the end: the old replicas serve, and
 * acknowledgements follow the old rules. The reassignment ends in the change that brings the last replica of the target
 * into the ISR, so all its state is in the partition, and it survives a change of controller.
 */
import type { ErrorCode, NodeId } from '@moldau/base';
import { sharedUnitText } from '../failure-domains.ts';
import type { PartitionState, ReplicaState } from '../image/partition-state.ts';
import { type InSyncMinimum, meetsMinimum, spansZones, zoneShortage } from './in-sync-minimum.ts';

/** Replicas of a partition, including those that a reassignment adds and removes. */
export type ReplicaAssignmentState = Pick<PartitionState, 'replicas' | 'addingReplicas' | 'removingReplicas'>;

/** The new assignment, or the reason for a rejection. */
export type ReassignmentVerdict =
  | { readonly ok: true; readonly assignment: ReplicaAssignmentState }
  | { readonly ok: false; readonly error: ErrorCode; readonly message: string };

export function isReassigning({ addingReplicas, removingReplicas }: ReplicaAssignmentState): boolean {
  return addingReplicas.length > 0 || removingReplicas.length > 0;
}

/** Replicas with which the reassignment began. */
export function originReplicas({ replicas, addingReplicas }: ReplicaAssignmentState): readonly ReplicaState[] {
  return replicas.filter(({ brokerId }) => !addingReplicas.includes(brokerId));
}

/** Replicas with which the reassignment ends. */
export function targetReplicas({ replicas, removingReplicas }: ReplicaAssignmentState): readonly ReplicaState[] {
  return replicas.filter(({ brokerId }) => !removingReplicas.includes(brokerId));
}

/**
 * Begins a reassignment, or changes the target of one in progress. Added replicas that the new target does not include
 * are removed at once, so that a cancellation still returns to the origin.
 *
 * @param target brokers, the preferred leader first; not empty, without duplicates
 * @param create creates a replica on a broker with a new incarnation id, so that data of an earlier replica is not used
 */
export function reassign(
  partition: PartitionState,
  target: readonly NodeId[],
  minimum: InSyncMinimum,
  create: (brokerId: NodeId) => ReplicaState,
): ReassignmentVerdict {
  const shared = sharedUnitText(target, minimum.domainOf);
  if (shared !== undefined) {
    const message = `The replicas would be on ${shared}. Name at most one shard of each unit.`;
    return { ok: false, error: 'INVALID_REPLICA_ASSIGNMENT', message };
  }
  const shortage = zoneShortage(target, minimum);
  if (shortage !== undefined) {
    const message = `The replicas would be in ${shortage}. Name brokers in more zones, or lower min.insync.zones.`;
    return { ok: false, error: 'INVALID_REPLICA_ASSIGNMENT', message };
  }
  const known = new Map(partition.replicas.map((replica) => [replica.brokerId, replica]));
  const origin = originReplicas(partition);
  const removing = origin.filter(({ brokerId }) => !target.includes(brokerId));
  const assignment: ReplicaAssignmentState = {
    replicas: [...target.map((brokerId) => known.get(brokerId) ?? create(brokerId)), ...removing],
    addingReplicas: target.filter((brokerId) => !origin.some((replica) => replica.brokerId === brokerId)),
    removingReplicas: removing.map(({ brokerId }) => brokerId),
  };
  return ifNothingIsLost(partition, assignment, minimum);
}

/** Returns to the replicas of the origin. */
export function cancelReassignment(partition: PartitionState, minimum: InSyncMinimum): ReassignmentVerdict {
  if (!isReassigning(partition)) {
    return { ok: false, error: 'NO_REASSIGNMENT_IN_PROGRESS', message: 'No reassignment is in progress.' };
  }
  const order = partition.originOrder?.brokerIds ?? [];
  const replicas = originReplicas(partition).toSorted(
    (left, right) => order.indexOf(left.brokerId) - order.indexOf(right.brokerId),
  );
  return ifNothingIsLost(partition, { replicas, addingReplicas: [], removingReplicas: [] }, minimum);
}

/**
 * Rejects an assignment that would remove needed copies. An added replica may be in sync while others no longer are.
 * Without it, too few replicas or zones would have the acknowledged records, or none. Kafka proceeds as
 * far as possible without an unclean election; Moldau rejects the change beforehand.
 */
function ifNothingIsLost(
  partition: PartitionState,
  assignment: ReplicaAssignmentState,
  minimum: InSyncMinimum,
): ReassignmentVerdict {
  const stays = (brokerId: NodeId): boolean => assignment.replicas.some((replica) => replica.brokerId === brokerId);
  const isr = partition.isr.filter(stays);
  const losesCopies = isr.length < partition.isr.length || !partition.elr.every(stays);
  if (!losesCopies || meetsMinimum(isr, assignment, minimum)) return { ok: true, assignment };
  const message = `Only brokers ${partition.isr.join(', ')} are in sync, and this change would remove ${partition.isr.filter((id) => !stays(id)).join(', ')}. Wait until the original brokers are in sync, or keep these brokers.`;
  return { ok: false, error: 'INVALID_REPLICA_ASSIGNMENT', message };
}

/**
 * Returns the assignment after this ISR is committed: settled when the whole target is in sync. A target whose broker
 * has returned with another rack may be in too few zones. The origin then stays, because it has the other zones' copies.
 */
export function settledWith(
  assignment: ReplicaAssignmentState,
  isr: readonly NodeId[],
  minimum: InSyncMinimum,
): ReplicaAssignmentState {
  if (!isReassigning(assignment)) return assignment;
  const target = targetReplicas(assignment);
  const brokerIds = target.map(({ brokerId }) => brokerId);
  if (!brokerIds.every((id) => isr.includes(id)) || !spansZones(brokerIds, minimum)) return assignment;
  return { replicas: target, addingReplicas: [], removingReplicas: [] };
}
