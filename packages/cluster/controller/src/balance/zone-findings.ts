/** What `moldau why` says about preferred and drained zones. `moldau leader drain` waits for the note `zone-drained`. */
import { getOrCreate, NO_LEADER, type NodeId } from '@moldau/base';
import {
  AffectedTopics,
  type ClusterImage,
  changePartition,
  drainedZones,
  type PartitionContext,
  type PartitionState,
  partitionContext,
  preferredZones,
  problemOf,
  registeredZones,
} from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import { DRAINED_ZONES, PREFERRED_ZONES } from '@moldau/settings';
import { electable } from '../managers/decision.ts';

/** Why a leader is not where it is wanted. */
type Obstacle = 'no-replica' | 'unhealthy' | 'unsteady' | 'none';
type Words = readonly [cause: string, nextStep: string];

const HEAL = 'start or mend those brokers; the leaders then move by themselves';
const UNSTEADY: Words = [
  'the brokers that could lead them were fenced lately, and their heartbeats have gaps again',
  'check the processors and the network of those brokers; the leaders then move by themselves',
];
const STILL_LEADS: Readonly<Record<Obstacle, Words>> = {
  'no-replica': [
    'all their replicas are in drained zones',
    'give them a replica elsewhere with `moldau reassign apply TOPIC --brokers IDS`',
  ],
  unhealthy: ['no replica in another zone is in sync and healthy', HEAL],
  unsteady: UNSTEADY,
  none: ['the controller is moving them', 'wait a few seconds'],
};
const UNMET: Readonly<Record<Exclude<Obstacle, 'none'> | 'no-broker', Words>> = {
  'no-broker': ['no broker has that broker.rack', `correct ${PREFERRED_ZONES}, or start brokers there`],
  'no-replica': ['they have no replica there', 'move one there with `moldau reassign apply TOPIC`'],
  unhealthy: ['no replica there is in sync and healthy', HEAL],
  unsteady: UNSTEADY,
};
const LEADERS_FIRST: Words = ['it hands over when the leaders have moved', UNSTEADY[1]];
const NO_VOTER: Words = [
  'no voter in another zone has taken over',
  'check the other controllers with `moldau cluster quorum`, and that the brokers reach them',
];

interface ActiveController {
  readonly nodeId: NodeId;
  readonly rack?: string | undefined;
  /** The brokers that it gives no leaders; see `BrokerWatch.unsteadyIds`. */
  readonly unsteadyIds: readonly NodeId[];
}

export function zoneFindings(image: ClusterImage, active: ActiveController): ClusterProblem[] {
  return [
    ...[...new Set(drainedZones(image))].flatMap((zone) => ofDrained(image, zone, active)),
    ...ofPreferred(image, active),
  ];
}

function ofDrained(image: ClusterImage, zone: string, active: ActiveController): ClusterProblem[] {
  const nodeIds = [...image.brokers.values()].filter(({ rack }) => rack === zone).map(({ brokerId }) => brokerId);
  const undrain = `run \`moldau leader undrain ${zone}\``;
  if (nodeIds.length === 0)
    return [
      problemOf('leader-zone-unmet', {
        summary: `${DRAINED_ZONES} names zone ${zone}, which no broker has`,
        nextStep: undrain,
      }),
    ];
  const drained = drainedZones(image);
  const stuck = new Map<Obstacle, AffectedTopics>();
  for (const { name, partitions } of image.topics.values()) {
    let context: PartitionContext | undefined;
    for (const state of partitions.filter(({ leader }) => nodeIds.includes(leader))) {
      context ??= partitionContext(image, name, electable(image));
      const obstacle = obstacleOf(state, context, active, (each) => !drained.includes(each));
      getOrCreate(stuck, obstacle, () => new AffectedTopics()).add(name, state.partition);
    }
  }
  const still = (what: string, [cause, nextStep]: Words, topics: ClusterProblem['topics']): ClusterProblem =>
    problemOf('zone-still-leads', {
      summary: `the drained zone ${zone} still has ${what}`,
      cause,
      nextStep,
      nodeIds,
      topics,
    });
  const problems = [...stuck].map(([obstacle, topics]) => still('leaders', STILL_LEADS[obstacle], topics.sorted()));
  if (active.rack === zone)
    problems.push(
      still(`the active controller ${active.nodeId}`, stuck.has('unsteady') ? LEADERS_FIRST : NO_VOTER, []),
    );
  if (problems.length > 0) return problems;
  const doubt = active.rack ? '' : `; the active controller ${active.nodeId} has no broker.rack, and may be there`;
  const summary = `zone ${zone} is drained, and leads no partition${doubt}`;
  return [problemOf('zone-drained', { summary, nextStep: `after the maintenance, ${undrain}`, nodeIds })];
}

/** A drained zone is passed over, and a leader that the next balancing moves is no problem. */
function ofPreferred(image: ClusterImage, active: ActiveController): ClusterProblem[] {
  const [known, drained] = [registeredZones(image), drainedZones(image)];
  const found = new Map<string, { readonly zone: string; readonly words: Words; readonly topics: AffectedTopics }>();
  const affected = (zone: string, why: keyof typeof UNMET): AffectedTopics =>
    getOrCreate(found, `${why} ${zone}`, () => ({ zone, words: UNMET[why], topics: new AffectedTopics() })).topics;
  for (const { name, partitions } of image.topics.values()) {
    const preferred = preferredZones(image, name);
    for (const zone of preferred.filter((each) => !known.includes(each)))
      for (const { partition } of partitions) affected(zone, 'no-broker').add(name, partition);
    const wanted = preferred.find((zone) => known.includes(zone) && !drained.includes(zone));
    if (wanted === undefined) continue;
    const context = partitionContext(image, name, electable(image));
    for (const state of partitions.filter(({ leader }) => leader !== NO_LEADER && context.zoneOf(leader) !== wanted)) {
      const obstacle = obstacleOf(state, context, active, (zone) => zone === wanted);
      if (obstacle !== 'none') affected(wanted, obstacle).add(name, state.partition);
    }
  }
  return [...found.values()].map(({ zone, words: [cause, nextStep], topics }) =>
    problemOf('leader-zone-unmet', {
      summary: `partitions cannot be led from their preferred zone ${zone}`,
      cause,
      nextStep,
      topics: topics.sorted(),
    }),
  );
}

function obstacleOf(
  state: PartitionState,
  context: PartitionContext,
  { unsteadyIds }: ActiveController,
  isWanted: (zone: string) => boolean,
): Obstacle {
  const isThere = (id: NodeId): boolean => isWanted(context.zoneOf(id));
  if (!state.replicas.some(({ brokerId }) => isThere(brokerId))) return 'no-replica';
  if (!state.isr.some(isThere)) return 'unhealthy';
  const movesWithout = (avoided: readonly NodeId[]): boolean => {
    const next = changePartition(state, { election: 'better-zone', avoided }, context)?.leader;
    return next !== undefined && isThere(next);
  };
  if (movesWithout(unsteadyIds)) return 'none';
  return movesWithout([]) ? 'unsteady' : 'unhealthy';
}
