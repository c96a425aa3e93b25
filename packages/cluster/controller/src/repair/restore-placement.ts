/** The moves of partitions whose replicas are all in sync: to more replicas, over more zones, and back to a broker. */
import type { NodeId } from '@moldau/base';
import { isReassigning, leavesPreferredZone, type PartitionState, zonesIn, zonesOf } from '@moldau/metadata';
import { targetIdsOf } from './repair-facts.ts';
import type { RepairPlan } from './repair-plan.ts';
import type { Obstacle, Task } from './repair-words.ts';

/** Adds the replicas that partitions lack. It does not wait for new brokers to be steady, because copies are missing. */
export function addReplicas(plan: RepairPlan, brake: Obstacle | undefined): void {
  const { facts } = plan;
  const task = { reason: 'grow' } as const;
  for (const { state, target } of facts.withGap('replicas')) {
    if (!isAtRest(plan, state)) continue;
    if (!facts.hasCome(facts.config.pausedUntilMs)) {
      plan.planned(task, state, facts.config.pausedUntilMs);
      continue;
    }
    for (let count = state.replicas.length; count < target.replicaCount; count++) {
      const obstacle = brake ?? plan.place(task, state, { fromId: undefined });
      if (obstacle !== undefined) plan.held(task, state, obstacle);
    }
  }
}

/** Moves one replica of each partition that could be in more zones. */
export function spreadOverZones(plan: RepairPlan, brake: Obstacle | undefined): void {
  const { facts, targets } = plan;
  const zoneOf = zonesIn(facts.image);
  const openIds = targets.open.map(({ brokerId }) => brokerId);
  const zones = zonesOf(openIds, zoneOf);
  const task = { reason: 'spread' } as const;
  const countOf = (id: NodeId): number => facts.replicaCounts.get(id) ?? 0;
  for (const { state } of facts.withGap('zones')) {
    const brokerIds = targetIdsOf(state);
    const own = brokerIds.map(zoneOf);
    // A broker without a rack may be in any zone. The first replica of each zone stays, and so the preferred leader.
    const spare = brokerIds.filter((id, at) => own[at] !== '' && own.indexOf(zoneOf(id)) < at);
    const [fromId] = spare.sort((left, right) => countOf(right) - countOf(left));
    if (fromId === undefined || zones.every((zone) => own.includes(zone)) || !isAtRest(plan, state)) continue;
    if (facts.keepsZones(state)) continue;
    const toIds = openIds.filter((id) => zoneOf(id) !== '' && !own.includes(zoneOf(id)));
    const obstacle = moveWhenSteady(plan, task, { state, fromId, toIds, brake });
    if (obstacle !== undefined) plan.held(task, state, obstacle);
  }
}

/** Returns rebuilt replicas to the broker that had them. Returns whether any is on its way, or is planned. */
export function giveBack(plan: RepairPlan, brake: Obstacle | undefined): boolean {
  const openIds = new Set(plan.targets.open.map(({ brokerId }) => brokerId));
  let isPending = false;
  for (const { state, target } of plan.facts.withGap('home')) {
    for (const [at, fromId] of targetIdsOf(state).entries()) {
      const homeId = target.homeIds[at] ?? fromId;
      if (homeId === fromId || !openIds.has(homeId) || !isAtRest(plan, state)) continue;
      const task = { reason: 'give-back', brokerId: homeId } as const;
      const move = { state, fromId, toIds: [homeId], brake };
      if (!isPossible(plan, task, move)) continue;
      // All copies exist, so an obstacle is no problem.
      if (moveWhenSteady(plan, task, move) === undefined) isPending = true;
      else plan.planned(task, state, brake ? 'when the outage has ended' : 'when all its disks work and have room');
    }
  }
  return isPending;
}

interface CalmMove {
  readonly state: PartitionState;
  readonly fromId: NodeId;
  readonly toIds: readonly NodeId[];
  readonly brake: Obstacle | undefined;
}

function isPossible({ facts, targets }: RepairPlan, { reason }: Task, { state, fromId, toIds }: CalmMove): boolean {
  const [brokerIds, zoneOf, preferred] = [targetIdsOf(state), zonesIn(facts.image), facts.preferredZones(state)];
  const admits = (id: NodeId): boolean =>
    toIds.includes(id) &&
    !leavesPreferredZone(preferred, brokerIds.map(zoneOf), { from: zoneOf(fromId), to: zoneOf(id) });
  return targets.exist({ state, reason, brokerIds, fromId, admits });
}

function moveWhenSteady(plan: RepairPlan, task: Task, { state, fromId, toIds, brake }: CalmMove): Obstacle | undefined {
  const { facts } = plan;
  const dueMs = Math.max(Math.min(...toIds.map((id) => facts.steadyAtMs(id))), facts.config.pausedUntilMs);
  if (facts.hasCome(dueMs)) return brake ?? plan.place(task, state, { fromId, admits: (id) => toIds.includes(id) });
  plan.planned(task, state, dueMs);
  return undefined;
}

/** Whether all replicas are healthy, are in sync and will stay, and none moves. */
function isAtRest({ facts, moves }: RepairPlan, state: PartitionState): boolean {
  if (isReassigning(state) || moves.has(state) || state.isr.length < state.replicas.length) return false;
  return facts.targetOf(state).unhealthyIds.length === 0 && !state.isr.some((id) => facts.isAboutToStop(id));
}
