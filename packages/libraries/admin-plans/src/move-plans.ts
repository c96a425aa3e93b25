/** Plans moves of replicas from the state of the cluster and the request. It sends no requests and changes nothing. */

import {
  type BrokerDescription,
  type PartitionDescription,
  type PartitionName,
  partitionKey,
  type TopicDescription,
} from '@moldau/client';
import {
  type BrokerSpace,
  balanceReplicas,
  domainsIn,
  evenLoads,
  moveReplicas,
  noLoad,
  shardsOfUnit,
  shardsRemark,
  sharedUnitText,
} from '@moldau/metadata';
import type { ClusterLoads } from './measure-loads.ts';
import { preferredZonesOf } from './preferred-leaders.ts';

/** Brokers that do not tell their space count as equal. */
const UNKNOWN_SPACE: BrokerSpace = { capacityBytes: 1, roomBytes: Number.POSITIVE_INFINITY };

/** A plan that cannot be made: the request is wrong (`USAGE`), or the cluster lacks brokers for it. */
export class PlanError extends Error {
  override readonly name = 'PlanError';
  readonly code: 'USAGE' | 'TOO_FEW_BROKERS' | 'BROKER_NOT_AVAILABLE' | 'REASSIGNMENT_IN_PROGRESS';
  /** The remedy. Empty if it depends on the tool. */
  readonly hint: string;

  constructor(code: PlanError['code'], message: string, hint = '') {
    super(message);
    this.code = code;
    this.hint = hint;
  }
}

/** One partition that gets other replicas, or the same in another order. */
export interface PlannedMove extends PartitionName {
  readonly topicId: string;
  /** Replicas without this move, the preferred leader first. If a reassignment is in progress, its target. */
  readonly from: readonly number[];
  readonly to: readonly number[];
  /** Brokers that must copy the partition. */
  readonly adding: readonly number[];
  readonly removing: readonly number[];
}

export interface MoveConstraints {
  /** The only brokers that may have the partitions; undefined: any broker that is running and not cordoned. */
  readonly brokers?: readonly number[] | undefined;
  readonly replicationFactor?: number | undefined;
  /** Exactly these replicas, the preferred leader first. */
  readonly replicas?: readonly number[] | undefined;
}

export interface BalancePlan {
  readonly moves: PlannedMove[];
  /** What the plan leaves out. */
  readonly gaps: readonly { readonly part: string; readonly message: string }[];
}

export interface Cluster {
  readonly brokers: readonly BrokerDescription[];
  readonly topics: readonly TopicDescription[];
}

/** Plans the moves that the request needs. @throws PlanError for unknown brokers, or if there are too few */
export function planMoves(
  { brokers, topics }: Cluster,
  named: readonly PartitionName[],
  wish: MoveConstraints,
): PlannedMove[] {
  checkBrokers(brokers, [...(wish.brokers ?? []), ...(wish.replicas ?? [])]);
  const wanted = new Set(named.map(partitionKey));
  const allowed = new Set(wish.brokers ?? brokers.map(({ brokerId }) => brokerId));
  const leaving = new Set(brokers.map(({ brokerId }) => brokerId).filter((id) => !allowed.has(id)));
  return topics.flatMap((topic, index) => {
    const isWanted = ({ partition }: PartitionDescription): boolean =>
      wanted.has(partitionKey({ topic: topic.name, partition }));
    const moving = topic.partitions.filter(isWanted);
    const { replicas, replicationFactor } = wish;
    if (replicas !== undefined)
      return changes(
        topic,
        moving,
        moving.map(() => replicas),
        brokers,
      );
    const placed = moveReplicas({
      brokers,
      targets: eligibleBrokerIds(brokers),
      leaving,
      partitions: moving.map(targetOf),
      existing: topic.partitions.filter((each) => !isWanted(each)).map(targetOf),
      replicationFactor,
      preferredZones: [preferredZonesOf(topic)],
      even: true,
      start: index,
    });
    return changes(
      topic,
      moving,
      placed,
      brokers,
      `${leaving.size > 0 ? 'name more brokers' : 'add a broker'}, or ask for fewer replicas`,
    );
  });
}

/** Plans the moves that give each of these partitions its own replicas. @throws PlanError as {@link planMoves} */
export function planPlacements(
  { brokers, topics }: Cluster,
  placements: readonly (PartitionName & { readonly replicas: readonly number[] })[],
): PlannedMove[] {
  for (const { replicas } of placements) checkBrokers(brokers, replicas);
  const wanted = new Map(placements.map((each) => [partitionKey(each), each.replicas]));
  return topics.flatMap((topic) => {
    const placed = topic.partitions.map(
      (each) => wanted.get(partitionKey({ topic: topic.name, partition: each.partition })) ?? targetOf(each),
    );
    return changes(topic, topic.partitions, placed, brokers);
  });
}

/** Moves all replicas of these brokers to others, and no other replica. @throws PlanError as {@link planMoves} */
export function planDrain({ brokers, topics }: Cluster, ...brokerIds: readonly number[]): PlannedMove[] {
  checkBrokers(brokers, brokerIds);
  const leaving = new Set(brokerIds);
  let start = 0;
  return topics.flatMap((topic) => {
    const isOnThem = (each: PartitionDescription): boolean => targetOf(each).some((id) => leaving.has(id));
    const moving = topic.partitions.filter(isOnThem);
    const placed = moveReplicas({
      brokers,
      targets: eligibleBrokerIds(brokers),
      leaving,
      partitions: moving.map(targetOf),
      existing: topic.partitions.filter((each) => !isOnThem(each)).map(targetOf),
      preferredZones: [preferredZonesOf(topic)],
      even: false,
      start,
    });
    start += moving.length;
    return changes(topic, moving, placed, brokers);
  });
}

/** Returns all shards of the units of these brokers. @throws PlanError for a broker that is not known to be in one */
export function wholeUnits(brokers: readonly BrokerDescription[], brokerIds: readonly number[]): number[] {
  checkBrokers(brokers, brokerIds);
  const isInUnit = (id: number): boolean =>
    brokers.some(({ brokerId, unit }) => unit === id || (brokerId === id && unit !== undefined));
  const alone = brokerIds.find((id) => !isInUnit(id));
  if (alone !== undefined) {
    const hint =
      'name the broker alone; if it is a shard, connect over gRPC, because the Kafka protocol shows no units';
    throw new PlanError('USAGE', `broker ${alone} is not a shard of a unit`, hint);
  }
  return [...new Set(brokerIds.flatMap((id) => shardsOfUnit(brokers, id)))];
}

/**
 * Evens out the replicas and preferred leaders of all topics together, and then their bytes and traffic.
 *
 * @throws PlanError as {@link planMoves}, and if a broker lacks the space
 */
export function planBalance({ brokers, topics }: Cluster, loads: ClusterLoads): BalancePlan {
  rejectWhileDown({ brokers, topics });
  const targets = eligibleBrokerIds(brokers);
  const preferredZones = topics.map(preferredZonesOf);
  const counted = balanceReplicas({
    brokers,
    targets,
    topics: topics.map(({ partitions }) => partitions.map(targetOf)),
    preferredZones,
    start: 0,
  });
  const { placed, isComplete } = evenLoads({
    brokers,
    targets: new Map([...targets].map((id) => [id, loads.spaces.get(id) ?? UNKNOWN_SPACE])),
    partitions: topics.flatMap(({ name, partitions }, index) =>
      partitions.map((each, at) => ({
        replicas: counted[index]?.[at] ?? targetOf(each),
        preferredZones: preferredZones[index] ?? [],
        holders: each.replicas,
        load: loads.partitions.get(partitionKey({ topic: name, partition: each.partition })) ?? noLoad(),
      })),
    ),
  });
  let next = 0;
  const moves = topics.flatMap((topic) =>
    changes(
      topic,
      topic.partitions,
      topic.partitions.map(() => placed[next++]),
      brokers,
    ),
  );
  rejectWithoutRoom(moves, loads);
  const rest = { part: 'further moves', message: 'its search has reached its limit; balance again afterwards' };
  return { moves, gaps: isComplete ? loads.gaps : [...loads.gaps, rest] };
}

function rejectWithoutRoom(moves: readonly PlannedMove[], { partitions, spaces }: ClusterLoads): void {
  const copied = new Map<number, number>();
  for (const move of moves)
    for (const id of move.adding)
      copied.set(id, (copied.get(id) ?? 0) + (partitions.get(partitionKey(move))?.bytes ?? 0));
  for (const [id, bytes] of copied) {
    if (bytes <= (spaces.get(id) ?? UNKNOWN_SPACE).roomBytes) continue;
    const message = `broker ${id} lacks the disk space for the ${Math.ceil(bytes / 2 ** 20)} MiB of its new replicas`;
    throw new PlanError(
      'TOO_FEW_BROKERS',
      message,
      `give it more, or leave it out: npx moldau broker config set ${id} 'cordoned.log.dirs=*'`,
    );
  }
}

/** Throws if a broker is down: its moves could not end, and a plan without it would be uneven at its return. */
export function rejectWhileDown({ brokers, topics }: Cluster): void {
  const running = runningBrokerIds(brokers);
  // Kafka's protocol lists no fenced brokers, so they show only as replicas.
  const holders = topics.flatMap(({ partitions }) => partitions.flatMap(({ replicas }) => replicas));
  const down = [...brokers.map(({ brokerId }) => brokerId), ...holders].find((id) => !running.has(id));
  const demoted = brokers.find(({ brokerId, demotedFor }) => running.has(brokerId) && demotedFor !== undefined);
  if (demoted !== undefined) {
    const message = `broker ${demoted.brokerId} is demoted, so the cluster cannot be balanced`;
    throw new PlanError('BROKER_NOT_AVAILABLE', message, 'see the cause with npx moldau why');
  }
  if (down === undefined) return;
  const hint = `start it; if it is gone for good: npx moldau broker remove ${down}, or reassign apply for its topics`;
  throw new PlanError('BROKER_NOT_AVAILABLE', `broker ${down} is not running, so the cluster cannot be balanced`, hint);
}

/** Returns partitions that are being reassigned to their original replicas. */
export function planCancel(topics: readonly TopicDescription[], named: readonly PartitionName[]): PlannedMove[] {
  const wanted = new Set(named.map(partitionKey));
  return topics.flatMap((topic) => {
    const moving = topic.partitions.filter(
      (each) => isMoving(each) && wanted.has(partitionKey({ topic: topic.name, partition: each.partition })),
    );
    return moving.map((each) => ({
      topic: topic.name,
      topicId: topic.topicId,
      partition: each.partition,
      from: targetOf(each),
      to: without(each.replicas, each.addingReplicas),
      adding: [],
      removing: each.addingReplicas,
    }));
  });
}

export function isMoving({ addingReplicas, removingReplicas }: PartitionDescription): boolean {
  return addingReplicas.length + removingReplicas.length > 0;
}

/** Replicas after the reassignment in progress; without one, the current replicas. */
export function targetOf({ replicas, removingReplicas }: PartitionDescription): readonly number[] {
  return replicas.filter((id) => !removingReplicas.includes(id));
}

/** Returns all partitions by {@link partitionKey}. */
export function partitionsByKey(topics: readonly TopicDescription[]): ReadonlyMap<string, PartitionDescription> {
  return new Map(
    topics.flatMap(({ name, partitions }) =>
      partitions.map((each) => [partitionKey({ topic: name, partition: each.partition }), each] as const),
    ),
  );
}

function changes(
  topic: TopicDescription,
  partitions: readonly PartitionDescription[],
  placed: readonly (readonly number[] | undefined)[],
  brokers: readonly BrokerDescription[],
  remedy = 'add a broker, or first lower the replication factor',
): PlannedMove[] {
  const running = runningBrokerIds(brokers);
  const domainOf = domainsIn({ brokers: new Map(brokers.map((broker) => [broker.brokerId, broker])) });
  return partitions.flatMap((each, index): PlannedMove[] => {
    const [from, to] = [targetOf(each), placed[index]];
    const name = partitionKey({ topic: topic.name, partition: each.partition });
    if (to === undefined) {
      const message = `${name} needs more brokers: too few of the allowed ones are running and not cordoned${shortageRemark(brokers)}`;
      throw new PlanError('TOO_FEW_BROKERS', message, remedy);
    }
    if (from.length === to.length && from.every((id, at) => to[at] === id)) return [];
    const shared = sharedUnitText(to, domainOf);
    if (shared !== undefined)
      throw new PlanError('USAGE', `${name} would be on ${shared}`, 'name at most one shard of each unit');
    const adding = to.filter((id) => !each.replicas.includes(id));
    const absent = adding.find((id) => !running.has(id));
    if (absent !== undefined) {
      throw new PlanError(
        'USAGE',
        `broker ${absent} is not running, so it cannot copy ${name}`,
        'start it, or choose another broker',
      );
    }
    const cordoned = brokers.find(({ brokerId, cordoned }) => cordoned && adding.includes(brokerId));
    if (cordoned !== undefined) {
      const message = `broker ${cordoned.brokerId} is cordoned, so it takes no replica of ${name}`;
      throw new PlanError('USAGE', message, 'remove its cordoned.log.dirs, or choose another broker');
    }
    return [
      {
        topic: topic.name,
        topicId: topic.topicId,
        partition: each.partition,
        from,
        to,
        adding,
        removing: without(each.replicas, to),
      },
    ];
  });
}

function without(ids: readonly number[], others: readonly number[]): readonly number[] {
  return ids.filter((id) => !others.includes(id));
}

/** Returns the ids of the brokers that run. */
export function runningBrokerIds(brokers: readonly BrokerDescription[]): ReadonlySet<number> {
  return new Set(
    brokers.filter(({ fenced, shuttingDown }) => !fenced && !shuttingDown).map(({ brokerId }) => brokerId),
  );
}

export function eligibleBrokerIds(brokers: readonly BrokerDescription[]): ReadonlySet<number> {
  return runningBrokerIds(brokers.filter(({ cordoned, demotedFor }) => !cordoned && demotedFor === undefined));
}

/** Returns the less obvious reasons why brokers take no replica, for the end of a message. */
export function shortageRemark(brokers: readonly BrokerDescription[]): string {
  const demoted = brokers.filter(({ demotedFor }) => demotedFor !== undefined);
  return shardsRemark(brokers) + demoted.map(({ brokerId }) => `; broker ${brokerId} is demoted`).join('');
}

function checkBrokers(brokers: readonly BrokerDescription[], ids: readonly number[]): void {
  const known = brokers.map(({ brokerId }) => brokerId);
  const missing = ids.find((id) => !known.includes(id));
  if (missing !== undefined)
    throw new PlanError('USAGE', `there is no broker ${missing}`, `the brokers are ${known.join(', ')}`);
  const twice = ids.find((id, index) => ids.indexOf(id) !== index);
  if (twice !== undefined) throw new PlanError('USAGE', `broker ${twice} is given twice`);
}
