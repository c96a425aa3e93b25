import { NO_LEADER } from '@moldau/base';
import { isReassigning, type PartitionState, type ReplicaState, targetReplicas } from '@moldau/metadata';
import { ownAdditions } from './own-moves.ts';
import { targetIdsOf } from './repair-facts.ts';
import type { RepairPlan } from './repair-plan.ts';
import type { Obstacle } from './repair-words.ts';

/**
 * Replaces the replicas that stay unhealthy, the partitions with the fewest copies first. The old
 * replica stays assigned, and eligible if it was, until all of the new ones are in sync.
 */
export function rebuildReplicas(plan: RepairPlan, brake: Obstacle | undefined): void {
  const { facts } = plan;
  const wounded = facts.withGap('health').filter(({ state }) => !plan.moves.has(state));
  for (const { state, target } of wounded.sort((left, right) => left.state.isr.length - right.state.isr.length))
    for (const replica of targetReplicas(state))
      if (target.unhealthyIds.includes(replica.brokerId)) rebuild(plan, state, replica, brake);
}

function rebuild(plan: RepairPlan, state: PartitionState, replica: ReplicaState, brake: Obstacle | undefined): void {
  const { facts } = plan;
  const fromId = replica.brokerId;
  const task = { reason: 'rebuild', brokerId: fromId } as const;
  const isForeign = isReassigning(state) && ownAdditions(state).length === 0;
  const obstacle = state.leader === NO_LEADER ? 'no-leader' : isForeign ? 'foreign-move' : brake;
  const dueMs = Math.max(facts.lostAtMs(replica), facts.config.pausedUntilMs);
  if (facts.hasCome(dueMs) && !facts.isAboutToStop(fromId)) {
    const found = obstacle ?? plan.place(task, state, { fromId });
    // `disk-filling` says what to do about a full disk that no broker can stand in for.
    const isExplained = found === 'no-broker' && facts.fullSinceMs(replica) !== undefined;
    if (found !== undefined && !isExplained) plan.held(task, state, found);
  } else if (!obstacle && plan.targets.exist({ state, reason: 'rebuild', brokerIds: targetIdsOf(state), fromId }))
    plan.planned(task, state, facts.hasCome(dueMs) ? 'when the reservation of its stop has ended' : dueMs);
}
