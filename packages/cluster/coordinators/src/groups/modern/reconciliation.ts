import type { PartitionId, TopicId } from '@moldau/base';
import { nextGeneration } from '../generation.ts';
import {
  type Assignment,
  filterAssignment,
  inAssignment,
  mergeAssignments,
  NO_PARTITIONS,
  overlap,
  sameAssignment,
} from './assignment.ts';

/**
 * How far a member has followed the target assignment.
 *
 * - `stable`: it has what the target of its epoch gives it.
 * - `unrevoked`: it must give up partitions before it can go on.
 * - `unreleased`: it waits for partitions that other members still have.
 */
export type MemberState = 'stable' | 'unrevoked' | 'unreleased';

/** The partitions and the epoch of a member. */
export interface CurrentAssignment {
  readonly epoch: number;
  /** The epoch before this one, which the member still has if the response with the new one was lost. */
  readonly previousEpoch: number;
  readonly state: MemberState;
  readonly assigned: Assignment;
  /** Partitions that the member was told to give up and may still have. */
  readonly revoking: Assignment;
}

export const NOTHING_ASSIGNED: CurrentAssignment = {
  epoch: 0,
  previousEpoch: 0,
  state: 'stable',
  assigned: NO_PARTITIONS,
  revoking: NO_PARTITIONS,
};

export interface Reconciliation {
  readonly target: Assignment;
  /** Epoch of the target assignment. */
  readonly targetEpoch: number;
  /** The partitions that the member has by its own account; null if it sent none, because nothing has changed. */
  readonly owned: Assignment | null;
  /** Whether no other member has the partition. */
  readonly isFree: (topicId: TopicId, partition: PartitionId) => boolean;
}

/**
 * Returns the next step of a member towards the target assignment, or `current` itself if there is none. A partition is
 * revoked first, and given to its next owner only after that.
 */
export function reconcile(current: CurrentAssignment, to: Reconciliation): CurrentAssignment {
  if (current.state === 'stable' && current.epoch === to.targetEpoch) return current;
  if (current.state !== 'unrevoked') return nextAssignment(current, current.epoch, to);
  if (to.owned === null || overlap(current.revoking, to.owned)) return current;
  // The epoch rises with each revocation, so that the member can no longer commit offsets of what it has given up.
  return nextAssignment(current, nextGeneration(current.epoch), to);
}

function nextAssignment(current: CurrentAssignment, epoch: number, to: Reconciliation): CurrentAssignment {
  const { target, targetEpoch, owned, isFree } = to;
  const isWanted = (topicId: TopicId, partition: PartitionId): boolean => inAssignment(target, topicId, partition);
  const kept = filterAssignment(current.assigned, isWanted);
  const revoking = filterAssignment(current.assigned, (topicId, partition) => !isWanted(topicId, partition));
  if (revoking.size > 0 && (owned === null || overlap(revoking, owned))) {
    return withPreviousEpoch(current, { epoch, state: 'unrevoked', assigned: kept, revoking });
  }
  const missing = filterAssignment(target, (topicId, partition) => !inAssignment(kept, topicId, partition));
  const free = filterAssignment(missing, isFree);
  const state = sameAssignment(missing, free) ? 'stable' : 'unreleased';
  const assigned = mergeAssignments(kept, free);
  return withPreviousEpoch(current, { epoch: targetEpoch, state, assigned, revoking: NO_PARTITIONS });
}

function withPreviousEpoch(
  current: CurrentAssignment,
  next: Omit<CurrentAssignment, 'previousEpoch'>,
): CurrentAssignment {
  const isSame =
    next.epoch === current.epoch &&
    next.state === current.state &&
    sameAssignment(next.assigned, current.assigned) &&
    sameAssignment(next.revoking, current.revoking);
  if (isSame) return current;
  return { ...next, previousEpoch: next.epoch === current.epoch ? current.previousEpoch : current.epoch };
}
