/**
 * Rules for changes of leader, ISR and ELR of a partition: KIP-966, as Moldau interprets it. This is the only place
 * that elects leaders. The controller writes its results, and the simulator's checkers compare against it.
 *
 * Election order: the current leader if it may continue, then the ISR, then the ELR, each in the order of leader-zones.ts.
 * A replica whose directory is offline is skipped, and stays in the ELR meanwhile. No other replica is elected unless
 * an unclean election names the partition. The last known leader is not elected automatically, because it may lack
 * acknowledged records. In the ISR, a shard in the unit of a stopped leader comes last: it is likely to stop too.
 * A demoted broker leads only if no other member of ISR or ELR can. If the minimum needs a replica with a sick link, the
 * broker at the other end of that link leads only if no other healthy member of the ISR can.
 *
 * A reassignment also ends here, with the change that brings all remaining replicas into the ISR.
 *
 * ELR: while the ISR is below the minimum of replicas or of zones, the high watermark does not advance. A replica that
 * leaves the ISR then still has every acknowledged record, and may lead. When the ISR reaches the minimum again, the
 * high watermark advances without those replicas, and the ELR is emptied.
 *
 * Only the last leader has what it acknowledged with acks=1 below the minimum. So it comes first in the ELR of a partition
 * without a leader, and the others wait while it is expected back. The controller limits that wait.
 */

import { assert, NO_LEADER, type NodeId } from '@moldau/base';
import type { PartitionChangeRecord, ReplicaDirectory } from '@moldau/proto';
import { isReplicaOffline, OFFLINE_DIRECTORY, type PartitionState } from '../image/partition-state.ts';
import { type InSyncMinimum, meetsMinimum } from './in-sync-minimum.ts';
import { inLeaderOrder, type RankOf } from './leader-zones.ts';
import { partitionViolation } from './partition-invariants.ts';
import { type ReplicaAssignmentState, settledWith } from './reassignment.ts';

/** State of the cluster that the rules need. */
export interface PartitionContext extends InSyncMinimum {
  /** Whether the broker is registered, unfenced and not shutting down after the change. */
  readonly isActive: (brokerId: NodeId) => boolean;
  readonly isDemoted: (brokerId: NodeId) => boolean;
  /** Whether the broker has stopped cleanly, or may be starting after such a stop. */
  readonly isExpected: (brokerId: NodeId) => boolean;
  /** Returns the brokers at the other end of the link for which this one is demoted. */
  readonly lostPeersOf: (brokerId: NodeId) => readonly NodeId[];
  readonly rankOf: RankOf;
}

/**
 * `when-needed`: only if the current leader cannot continue. `better-zone`: also to a member of the ISR whose zone ranks
 * better. `preferred`: that too, and to the preferred replica, if it is in the ISR. `at-once`: when needed, without waiting
 * for the last leader. `unclean`: at once, and as a last resort to a replica that is known to be behind, which can lose
 * acknowledged records.
 */
export type ElectionKind = 'when-needed' | 'better-zone' | 'preferred' | 'at-once' | 'unclean';

export interface PartitionChangeRequest {
  readonly election: ElectionKind;
  /** The replica that the elections `preferred` and `unclean` choose. Default: the first in the order of election. */
  readonly preferred?: NodeId;
  /** Replicas that do not take the leadership, unless no other member of the ISR can lead. */
  readonly avoided?: readonly NodeId[];
  /** The ISR after the change. Default: unchanged. */
  readonly isr?: readonly NodeId[];
  /** Replicas that may have lost records. They leave ISR and ELR. */
  readonly ineligible?: readonly NodeId[];
  /** The new directory of one broker's replica. */
  readonly moved?: ReplicaDirectory;
  /** The new assignment when a reassignment begins, changes its target or is cancelled. Other replicas are removed. */
  readonly assignment?: ReplicaAssignmentState;
}

/** Returns the record of the change, or undefined when nothing changes. */
export function changePartition(
  partition: PartitionState,
  request: PartitionChangeRequest,
  context: PartitionContext,
): PartitionChangeRecord | undefined {
  const assignment = request.assignment ?? partition;
  const wanted = request.isr ?? partition.isr;
  let after = decide(partition, request, { assignment, isr: wanted }, context);
  // This ISR may complete a reassignment. The removed replicas then leave in the same change.
  const settled = settledWith(assignment, after.isr, context);
  if (settled !== assignment) after = decide(partition, request, { assignment: settled, isr: after.isr }, context);
  const violation = partitionViolation(after, context);
  if (violation !== undefined) assert(false, 'a change keeps the partition invariants', { violation, ...after });
  return toRecord(partition, after, request.moved);
}

/** Returns the leader, or the eligible replica that led last; NO_LEADER if there is neither. */
export function lastLeaderOf({ leader, elr }: PartitionState): NodeId {
  return leader === NO_LEADER ? (elr[0] ?? NO_LEADER) : leader;
}

/** Returns leader, ISR and ELR for this assignment. The sets are arrays, which is faster for a few brokers. */
function decide(
  partition: PartitionState,
  request: PartitionChangeRequest,
  wanted: { readonly assignment: ReplicaAssignmentState; readonly isr: readonly NodeId[] },
  context: PartitionContext,
): PartitionState {
  const { replicas, addingReplicas, removingReplicas } = wanted.assignment;
  const order = replicas.map(({ brokerId }) => brokerId);
  const mayCount = (id: NodeId): boolean => order.includes(id) && request.ineligible?.includes(id) !== true;
  const isOffline = (id: NodeId): boolean =>
    request.moved?.brokerId === id
      ? request.moved.directoryId === OFFLINE_DIRECTORY
      : isReplicaOffline(wanted.assignment, id);
  const target = wanted.isr.filter((id) => mayCount(id) && !isOffline(id));
  const known = order.filter(
    (id) => mayCount(id) && (partition.isr.includes(id) || partition.elr.includes(id) || target.includes(id)),
  );

  const isActive = (id: NodeId): boolean => context.isActive(id) && !isOffline(id);
  const isInStoppedUnit = (id: NodeId): boolean =>
    context.domainOf(id) === context.domainOf(partition.leader) && !context.isActive(partition.leader);
  const reachesTooFew = (id: NodeId): boolean => {
    const isLost = (other: NodeId): boolean => isActive(other) && context.lostPeersOf(other).includes(id);
    if (!order.some(isLost)) return false;
    return !meetsMinimum(
      order.filter((other) => isActive(other) && !isLost(other)),
      wanted.assignment,
      context,
    );
  };
  const ranked = inLeaderOrder(order, context.rankOf);
  const candidates = {
    order: ranked,
    rankOf: context.rankOf,
    isr: target,
    known: ranked.filter((id) => known.includes(id)),
    addingReplicas,
    isActive,
    isDemoted: context.isDemoted,
    reachesTooFew,
    isInStoppedUnit,
  };
  const last = lastLeaderOf(partition);
  const mayWait = target.length === 0 && request.election !== 'at-once' && request.election !== 'unclean';
  const isDue = (id: NodeId): boolean =>
    isActive(id) ? partition.leader === NO_LEADER && !context.isDemoted(id) : !isOffline(id) && context.isExpected(id);
  const elected =
    mayWait && known.includes(last) && isDue(last)
      ? { leader: isActive(last) ? last : NO_LEADER, unclean: false }
      : elect(partition, request, candidates);
  // A leader elected from outside the ISR is the only member of the new ISR.
  const isr =
    elected.leader !== NO_LEADER && !target.includes(elected.leader)
      ? [elected.leader]
      : inOrder(partition.isr, order, target);
  const isEnough = meetsMinimum(isr, wanted.assignment, context);
  const elr = elected.unclean || isEnough ? [] : known.filter((id) => !isr.includes(id));
  if (elected.leader === NO_LEADER) elr.sort((left, right) => Number(right === last) - Number(left === last));
  const { topicId, leaderEpoch, partitionEpoch, isRecoveringFromBucket, tailRemoval, failoverEpoch } = partition;
  const { leader } = elected;
  return {
    topicId,
    partition: partition.partition,
    replicas,
    isr,
    elr,
    leader,
    leaderEpoch,
    partitionEpoch,
    addingReplicas,
    removingReplicas,
    isRecoveringFromBucket,
    tailRemoval,
    failoverEpoch,
    originOrder: partition.originOrder,
  };
}

interface Candidates {
  readonly order: readonly NodeId[];
  readonly rankOf: RankOf;
  readonly isr: readonly NodeId[];
  /** The ISR and all other replicas that have every record below the high watermark, in `order`. */
  readonly known: readonly NodeId[];
  /** They come last in an unclean election, because they may be almost empty. */
  readonly addingReplicas: readonly NodeId[];
  readonly isActive: (brokerId: NodeId) => boolean;
  readonly isDemoted: (brokerId: NodeId) => boolean;
  /** Whether a sick link would keep the broker, as the leader, below the minimum. */
  readonly reachesTooFew: (brokerId: NodeId) => boolean;
  /** Whether the broker shares a unit with the current leader, and that one is fenced or shutting down. */
  readonly isInStoppedUnit: (brokerId: NodeId) => boolean;
}

function elect(
  partition: PartitionState,
  { election, preferred: chosen, avoided }: PartitionChangeRequest,
  { order, rankOf, isr, known, addingReplicas, isActive, isDemoted, reachesTooFew, isInStoppedUnit }: Candidates,
): { readonly leader: NodeId; readonly unclean: boolean } {
  const isHealthy = (id: NodeId): boolean => isActive(id) && !isDemoted(id);
  let inSync = order.filter((id) => isr.includes(id) && isHealthy(id));
  if (!inSync.every(reachesTooFew)) inSync = inSync.filter((id) => !reachesTooFew(id));
  const isAvoided = (id: NodeId): boolean => id !== partition.leader && avoided?.includes(id) === true;
  if (avoided !== undefined && !inSync.every(isAvoided)) inSync = inSync.filter((id) => !isAvoided(id));
  if (inSync.length === 0) {
    const eligible = known.find((id) => partition.elr.includes(id) && isHealthy(id));
    inSync = order.filter((id) => isr.includes(id) && isActive(id));
    if (eligible !== undefined && inSync.length > 0) return { leader: eligible, unclean: false };
  }
  const preferred = chosen ?? order[0];
  if (election === 'preferred' && preferred !== undefined && inSync.includes(preferred)) {
    return { leader: preferred, unclean: false };
  }
  const seeksZone = election === 'better-zone' || (election === 'preferred' && chosen === undefined);
  const isOutranked = seeksZone && inSync.some((id) => rankOf(id) < rankOf(partition.leader));
  if (inSync.includes(partition.leader) && !isOutranked) return { leader: partition.leader, unclean: false };
  const leader =
    inSync.find((id) => !isInStoppedUnit(id)) ?? inSync[0] ?? known.find(isHealthy) ?? known.find(isActive);
  if (leader !== undefined) return { leader, unclean: false };
  const lastResort = [...order.filter((id) => !addingReplicas.includes(id)), ...addingReplicas];
  const last = election === 'unclean' ? (chosen === undefined ? lastResort : [chosen]).find(isActive) : undefined;
  return last === undefined ? { leader: NO_LEADER, unclean: false } : { leader: last, unclean: true };
}

/** Returns the members of `target`. Remaining members keep their order, so that an unchanged ISR needs no record. */
function inOrder(before: readonly NodeId[], order: readonly NodeId[], target: readonly NodeId[]): NodeId[] {
  const staying = before.filter((id) => target.includes(id));
  if (staying.length === target.length) return staying;
  return [...staying, ...order.filter((id) => target.includes(id) && !staying.includes(id))];
}

function toRecord(
  before: PartitionState,
  after: PartitionState,
  moved: ReplicaDirectory | undefined,
): PartitionChangeRecord | undefined {
  const isrChanged = !sameIds(before.isr, after.isr);
  const elrChanged = !sameIds(before.elr, after.elr);
  const leaderChanged = before.leader !== after.leader;
  const replicasChanged = !sameReplicas(before, after);
  const addingChanged = !sameIds(before.addingReplicas, after.addingReplicas);
  const removingChanged = !sameIds(before.removingReplicas, after.removingReplicas);
  const assignmentChanged = replicasChanged || addingChanged || removingChanged;
  if (!isrChanged && !elrChanged && !leaderChanged && !assignmentChanged && moved === undefined) return undefined;
  return {
    topicId: before.topicId,
    partition: before.partition,
    isr: isrChanged ? { brokerIds: after.isr } : undefined,
    elr: elrChanged ? { brokerIds: after.elr } : undefined,
    leader: leaderChanged ? after.leader : undefined,
    replicas: replicasChanged ? { replicas: after.replicas } : undefined,
    bumpLeaderEpoch: false,
    moved,
    addingReplicas: addingChanged ? { brokerIds: after.addingReplicas } : undefined,
    removingReplicas: removingChanged ? { brokerIds: after.removingReplicas } : undefined,
    isRecoveringFromBucket: undefined,
    tailRemoval: undefined,
    failoverEpoch: undefined,
    originOrder: undefined,
  };
}

function sameReplicas({ replicas: left }: PartitionState, { replicas: right }: PartitionState): boolean {
  return left.length === right.length && left.every((replica, index) => replica === right[index]);
}

function sameIds(left: readonly NodeId[], right: readonly NodeId[]): boolean {
  return left.length === right.length && left.every((id, index) => id === right[index]);
}
