/** The automatic balancing of replicas. It is the last step of `replica-step.ts`, and yields to all others. */
import type { NodeId } from '@moldau/base';
import {
  balanceConfig,
  balanceReplicas,
  type ClusterImage,
  hasReplica,
  type PartitionState,
  preferredZones,
} from '@moldau/metadata';
import type { MetadataRecord } from '@moldau/proto';
import { AUTO_REPLICA_REBALANCE, REASSIGNMENT_RATE } from '@moldau/settings';
import { throttleRecord, throttlingConfigs } from '../balance/throttle.ts';
import { countPartitions } from '../managers/replication.ts';
import { type RepairFacts, targetIdsOf } from './repair-facts.ts';
import type { RepairPlan } from './repair-plan.ts';
import { MARGINS } from './targets.ts';

export type BalanceStep =
  /** `waiting`: reassignments are in progress or about to begin, whoever starts them. */
  | { readonly state: 'off' | 'even' | 'waiting' }
  | { readonly state: 'paused'; readonly reason: string }
  | { readonly state: 'starting'; readonly throttle: MetadataRecord };

/** Adds the next few moves to the plan and returns their throttle, or returns why there are none. */
export function balanceStep(plan: RepairPlan, { isRepairing }: { readonly isRepairing: boolean }): BalanceStep {
  const { facts } = plan;
  const { image } = facts;
  const { balancesReplicas, replicaBytesPerSecond, movingPartitionsMax } = balanceConfig(image);
  if (!balancesReplicas) return { state: 'off' };
  if (!facts.hasCome(facts.config.pausedUntilMs)) return { state: 'paused', reason: 'the repair is paused' };
  const brokers = [...image.brokers.values()].filter(({ brokerId }) => !facts.isReplaced(brokerId));
  // Moves would compete with the recovery, and a plan without the missing broker would be undone at its return.
  const down = brokers.find(({ brokerId }) => !facts.runs(brokerId) || facts.isAboutToStop(brokerId));
  if (down !== undefined) return { state: 'paused', reason: `broker ${down.brokerId} is not running` };
  const demoted = brokers.find(({ demotion }) => demotion !== undefined);
  if (demoted !== undefined) return { state: 'paused', reason: `broker ${demoted.brokerId} is demoted` };
  const { underReplicated, reassigning } = countPartitions(image);
  if (underReplicated > 0) return { state: 'paused', reason: 'partitions are under-replicated' };
  const rate = String(replicaBytesPerSecond);
  // A client sets its throttle before its moves.
  const isThrottleForeign = (throttlingConfigs(image)?.values.get(REASSIGNMENT_RATE) ?? rate) !== rate;
  if (reassigning > 0 || isRepairing || isThrottleForeign) return { state: 'waiting' };
  const openIds = plan.targets.open.map(({ brokerId }) => brokerId);
  const wanted = nextMoves(image, openIds, movingPartitionsMax);
  if (wanted.size === 0) return { state: 'even' };
  const fullIds = addMoves(plan, wanted);
  if (plan.moves.size === 0) {
    const roomyIds = openIds.filter((id) => !fullIds.has(id) && hasRoom(facts, id, 0));
    addMoves(plan, nextMoves(image, roomyIds, movingPartitionsMax));
  }
  if (plan.moves.size === 0) return { state: 'paused', reason: 'the brokers with too few replicas lack room' };
  return { state: 'starting', throttle: throttleRecord(rate) };
}

type Moves = ReadonlyMap<PartitionState, readonly NodeId[]>;

function nextMoves(image: ClusterImage, targetIds: readonly NodeId[], changedMax: number): Moves {
  const topics = [...image.topics.values()];
  const after = balanceReplicas({
    brokers: [...image.brokers.values()],
    targets: new Set(targetIds),
    topics: topics.map(({ partitions }) => partitions.map(targetIdsOf)),
    preferredZones: topics.map(({ name }) => preferredZones(image, name)),
    // Each step compares other partitions.
    start: image.offset,
    changedMax,
  });
  const moves = new Map<PartitionState, readonly NodeId[]>();
  for (const [index, { partitions }] of topics.entries()) {
    for (const state of partitions) {
      const brokerIds = after[index]?.[state.partition];
      if (brokerIds?.some((id, at) => id !== state.replicas[at]?.brokerId)) moves.set(state, brokerIds);
    }
  }
  return moves;
}

/** Adds the moves that have room. Returns the brokers that lack it. */
function addMoves({ facts, moves }: RepairPlan, wanted: Moves): ReadonlySet<NodeId> {
  const cause = `the replicas are uneven, and ${AUTO_REPLICA_REBALANCE} is set`;
  const fullIds = new Set<NodeId>();
  const reordered: PartitionState[] = [];
  for (const [state, brokerIds] of wanted) {
    const addedIds = brokerIds.filter((id) => !hasReplica(state, id));
    if (addedIds.length === 0) reordered.push(state);
    const lacking = facts.config.isEnabled && addedIds.length > 0 ? book(facts, state, addedIds) : [];
    for (const id of lacking) fullIds.add(id);
    if (lacking.length === 0) moves.set(state, { state, task: { reason: 'balance' }, brokerIds, cause });
  }
  // These leaders were chosen for a placement that does not come about.
  for (const state of fullIds.size > 0 ? reordered : []) moves.delete(state);
  return fullIds;
}

/** Books the room on all of these brokers, or returns those that lack it. */
function book(facts: RepairFacts, state: PartitionState, brokerIds: readonly NodeId[]): NodeId[] {
  const bytes = facts.room.bytesOf(state) ?? Number.POSITIVE_INFINITY;
  const lacking = brokerIds.filter((id) => !hasRoom(facts, id, bytes));
  for (const id of lacking.length === 0 ? brokerIds : []) facts.room.book(id, bytes);
  return lacking;
}

function hasRoom({ room, config, input }: RepairFacts, brokerId: NodeId, bytes: number): boolean {
  const percentMax = config.diskPercentMax - MARGINS.balance;
  return input.reports.get(brokerId)?.impaired !== true && room.fits(brokerId, { bytes, percentMax });
}
