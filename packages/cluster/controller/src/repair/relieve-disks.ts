import { NO_LEADER, type NodeId } from '@moldau/base';
import { hasReplica, isReassigning, type PartitionState, partitionOf } from '@moldau/metadata';
import { hasRoom, isFullerThan, type Volume } from './disk-room.ts';
import { targetIdsOf } from './repair-facts.ts';
import type { RepairPlan } from './repair-plan.ts';
import type { Obstacle } from './repair-words.ts';
import { MARGINS } from './targets.ts';

/** Time for a broker to delete the replicas that have left it, and to report the space. */
const FREEING_MS = 60_000;
/** If the replicas that could move take less of a disk, other files fill it, and moves would not help. */
const MOVABLE_SHARE_MIN = 0.01;

interface Stored {
  readonly state: PartitionState;
  readonly brokerId: NodeId;
  readonly bytes: number;
}

/** Moves replicas off each disk that is above the limit, until it is some points below. */
export function relieveDisks(plan: RepairPlan, brake: Obstacle | undefined): void {
  const { facts } = plan;
  const { diskPercentMax } = facts.config;
  if (![...facts.input.usedPercents].some(([id, percent]) => facts.runs(id) && percent > diskPercentMax)) return;
  const volumes = [...facts.room.volumes];
  // A cluster on one disk has nothing to repair, and `disk-filling` says all.
  if (volumes.length < 2) return;
  for (const volume of volumes) if (isFullerThan(volume, diskPercentMax)) relieve(plan, volume, brake);
}

function relieve(plan: RepairPlan, volume: Volume, brake: Obstacle | undefined): void {
  const { facts } = plan;
  const { config, input } = facts;
  const admits = (id: NodeId): boolean => !facts.room.volumesOf(id).includes(volume);
  const stored = storedOn(plan, volume);
  const movable = stored.filter((each) => isMovable(plan, each));
  if (sumOf(movable) < volume.totalBytes * MOVABLE_SHARE_MIN) return;
  const leaving = stored.filter(
    ({ state, brokerId }) => !(plan.moves.get(state)?.brokerIds ?? targetIdsOf(state)).includes(brokerId),
  );
  const goalBytes = (volume.totalBytes * (config.diskPercentMax - MARGINS.relieve)) / 100;
  let excessBytes = volume.usedBytes - sumOf(leaving) - goalBytes;
  const freedMs = volume.contents.map(({ brokerId }) => (input.leftMs.get(brokerId) ?? -FREEING_MS) + FREEING_MS);
  const dueMs = Math.max(config.pausedUntilMs, ...freedMs);
  const refused: (readonly [Stored, Obstacle])[] = [];
  for (const replica of inOrder(movable, excessBytes)) {
    if (excessBytes <= 0) return;
    const { state, brokerId } = replica;
    const task = { reason: 'relieve', brokerId } as const;
    const request = { state, reason: task.reason, brokerIds: targetIdsOf(state), fromId: brokerId, admits };
    let obstacle: Obstacle | undefined;
    if (facts.hasCome(dueMs)) obstacle = brake ?? plan.place(task, state, request);
    else if (plan.targets.exist(request)) plan.planned(task, state, dueMs);
    else continue;
    if (obstacle === undefined) excessBytes -= replica.bytes;
    else refused.push([replica, obstacle]);
  }
  for (const [replica, obstacle] of excessBytes > 0 ? refused : [])
    plan.held({ reason: 'relieve', brokerId: replica.brokerId }, replica.state, explain(plan, replica, obstacle));
}

/** Returns the obstacle whose advice suits a full disk. Only an operator moves replicas within a broker. */
function explain({ facts }: RepairPlan, { brokerId, bytes }: Stored, obstacle: Obstacle): Obstacle {
  const need = { bytes, percentMax: facts.config.diskPercentMax - MARGINS.relieve };
  if (facts.room.volumesOf(brokerId).some((each) => hasRoom(each, need))) return 'own-disk';
  return obstacle === 'no-broker' ? 'no-relief' : obstacle;
}

/** The smallest replica that is enough alone comes first, and of the others the largest. */
function inOrder(replicas: readonly Stored[], excessBytes: number): Stored[] {
  const rising = replicas.toSorted((left, right) => left.bytes - right.bytes);
  const smaller = rising.filter(({ bytes }) => bytes < excessBytes);
  return [...rising.slice(smaller.length), ...smaller.reverse()];
}

/** The replica on the full disk may have left the ISR. The others must be in it, or the move could not end. */
function isMovable(plan: RepairPlan, { state, brokerId, bytes }: Stored): boolean {
  if (bytes === 0 || state.leader === NO_LEADER || isReassigning(state) || plan.moves.has(state)) return false;
  return hasReplica(state, brokerId) && targetIdsOf(state).every((id) => id === brokerId || state.isr.includes(id));
}

function storedOn({ facts }: RepairPlan, { contents }: Volume): Stored[] {
  return contents.flatMap(({ brokerId, topics }) =>
    topics.flatMap(({ topicId, partitions, bytes }) =>
      partitions.flatMap((partition, at) => {
        const state = partitionOf(facts.image, topicId, partition);
        return state === undefined ? [] : { state, brokerId, bytes: bytes[at] ?? 0 };
      }),
    ),
  );
}

function sumOf(replicas: readonly Stored[]): number {
  return replicas.reduce((sum, { bytes }) => sum + bytes, 0);
}
