/** Follows the moves that the controller has started, and cancels those that cannot end or have lost their reason. */
import { NO_LEADER } from '@moldau/base';
import {
  AffectedTopics,
  cancelReassignment,
  inSyncMinimum,
  isCordoned,
  type MoveMark,
  moveMarkOf,
  type PartitionState,
  type ReplicaState,
  replicationFactor,
  targetReplicas,
} from '@moldau/metadata';
import { isFullerThan } from './disk-room.ts';
import type { RepairFacts } from './repair-facts.ts';
import type { RepairPlan } from './repair-plan.ts';
import type { Task } from './repair-words.ts';

/** A target may be away for this time, or for the delay if that is shorter. A restart then wastes no copy. */
const TARGET_AWAY_MS_MAX = 60_000;

type AddedReplica = ReplicaState & MoveMark;

/** The replicas that the repair is copying. */
export interface Copies {
  count: number;
  missingBytes: number;
  readonly topics: AffectedTopics;
}

export function noCopies(): Copies {
  return { count: 0, missingBytes: 0, topics: new AffectedTopics() };
}

/** Returns the replicas that a move of the controller adds; none if a client has started or changed the move. */
export function ownAdditions({ replicas, addingReplicas, removingReplicas }: PartitionState): AddedReplica[] {
  if (addingReplicas.length === 0) return [];
  const added = replicas.flatMap((replica) => {
    const mark = addingReplicas.includes(replica.brokerId) ? moveMarkOf(replica) : undefined;
    return mark && (mark.reason === 'grow' || removingReplicas.includes(mark.replacedId))
      ? { ...replica, ...mark }
      : [];
  });
  const replacing = added.filter(({ reason }) => reason !== 'grow');
  return added.length === addingReplicas.length && replacing.length === removingReplicas.length ? added : [];
}

export function followOwnMoves(plan: RepairPlan): Copies {
  const { facts } = plan;
  const copies = noCopies();
  for (const state of facts.partitions) {
    const added = ownAdditions(state);
    const [first] = added;
    if (first === undefined) continue;
    const cause = facts.input.mode === 'on' ? whyCancel(facts, state, added) : whyTargetIsFull(facts, state, added);
    if (state.leader === NO_LEADER) plan.held(taskOf(first), state, 'no-leader');
    else if (cause === undefined || plan.isFull) count(plan, state, added, copies);
    else if (mayCancel(facts, state))
      plan.moves.set(state, { state, task: taskOf(first), brokerIds: undefined, cause });
    else plan.held(taskOf(first), state, 'only-copy');
  }
  return copies;
}

/** A new replica that is in sync stays while an old one is not. */
function mayCancel(facts: RepairFacts, state: PartitionState): boolean {
  const kept = state.isr.filter((id) => !state.addingReplicas.includes(id));
  if (kept.length < Math.min(state.isr.length, replicationFactor(state))) return false;
  return cancelReassignment(state, inSyncMinimum(facts.image, facts.topicOf(state))).ok;
}

function count(plan: RepairPlan, state: PartitionState, added: readonly AddedReplica[], copies: Copies): void {
  const copied = added.filter(({ reason, brokerId }) => reason !== 'balance' && !state.isr.includes(brokerId));
  if (copied.length > 0) copies.topics.add(plan.facts.topicOf(state), state.partition);
  for (const replica of copied) {
    const bytes = plan.facts.room.missingBytes(state, replica.brokerId);
    plan.running(taskOf(replica), state);
    plan.targets.copying(replica.brokerId, bytes);
    copies.count++;
    copies.missingBytes += bytes;
  }
}

function whyCancel(facts: RepairFacts, state: PartitionState, added: readonly AddedReplica[]): string | undefined {
  const patienceMs = Math.min(facts.config.delayMs, TARGET_AWAY_MS_MAX);
  const { unhealthyIds } = facts.targetOf(state);
  const isRebuild = added.some(({ reason }) => reason === 'rebuild');
  // A rebuild adds a copy even if it cannot end. Any other move that cannot end would only stand in the way of one.
  const awaited = targetReplicas(state).filter(({ brokerId }) => !state.isr.includes(brokerId));
  const away = (isRebuild ? added : awaited).find(
    (replica) => unhealthyIds.includes(replica.brokerId) && facts.hasCome(facts.awaySinceMs(replica) + patienceMs),
  );
  if (away !== undefined)
    return `the move needs broker ${away.brokerId}, which is away, is demoted or lacks a working disk`;
  const behind = added.filter(({ brokerId }) => !state.isr.includes(brokerId));
  const cordoned = behind.find(({ brokerId }) => isCordoned(facts.image, brokerId));
  if (cordoned !== undefined) return `broker ${cordoned.brokerId} was cordoned`;
  if (isRebuild && state.removingReplicas.every((id) => state.isr.includes(id) && !unhealthyIds.includes(id)))
    return 'the replicas that were away are in sync again';
  return whyTargetIsFull(facts, state, added);
}

function whyTargetIsFull(
  facts: RepairFacts,
  { isr }: PartitionState,
  added: readonly AddedReplica[],
): string | undefined {
  const full = added.find(
    ({ brokerId }) =>
      !isr.includes(brokerId) &&
      facts.room.volumesOf(brokerId).some((volume) => isFullerThan(volume, facts.config.diskPercentMax)),
  );
  return full && `the disk of broker ${full.brokerId} is nearly full`;
}

function taskOf({ reason, brokerId, replacedId }: AddedReplica): Task {
  if (reason === 'spread' || reason === 'balance' || reason === 'grow') return { reason };
  return { reason, brokerId: reason === 'give-back' ? brokerId : replacedId };
}
