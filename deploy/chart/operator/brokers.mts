/** Decides how brokers leave: cordoned, emptied, stopped, unregistered. Each shard is a broker. */
import type { BrokerDescription, PartitionDescription } from '@moldau/client';
import { ordinalOf, ownBrokers, shardOf } from './sites.mts';
import { type ClusterView, type Declared, type NodeSet, type Outcome, refused, waiting, working } from './view.mts';

/** Says which copies are missing, if any are. */
export function missingCopies({ topics }: ClusterView): string | undefined {
  const behind = topics.flatMap(({ partitions }) => partitions.flatMap(behindIn));
  return behind.length === 0 ? undefined : `replicas on ${named(behind)} are not in sync`;
}

/** Whether other pods lead all partitions, and have all their copies. */
export function hasCopiesWithout({ topics }: ClusterView, set: NodeSet, ordinal: number): boolean {
  const isOwn = (id: number): boolean => podOf(set, id) === ordinal;
  return topics.every(({ partitions }) =>
    partitions.every((each) => each.leaderId >= 0 && !isOwn(each.leaderId) && behindIn(each).every(isOwn)),
  );
}

/** A copy that a move adds has never been relied on. */
function behindIn({ replicas, isr, addingReplicas, leaderId }: PartitionDescription): number[] {
  return replicas.filter((id) => !addingReplicas.includes(id) && (leaderId < 0 || !isr.includes(id)));
}

export function hasReplicasOn(cluster: ClusterView, set: NodeSet, ordinal: number): boolean {
  return [...usedIds(cluster)].some((id) => podOf(set, id) === ordinal);
}

export function brokerPodsNeeded(cluster: ClusterView, set: NodeSet): number {
  const used = usedIds(cluster);
  return Math.max(
    0,
    ...ownBrokers(cluster, set).map(({ brokerId }) => (used.has(brokerId) ? podOf(set, brokerId) + 1 : 0)),
  );
}

/** Returns undefined once the brokers beyond the goal have no replicas, and can get none. */
export function emptyBrokers(cluster: ClusterView, set: NodeSet, goal: Declared): Outcome | undefined {
  const leaving = ownBrokers(cluster, set).filter(({ brokerId }) => isBeyond(brokerId, goal));
  const brokerIds = idsOf(leaving);
  if (leaving.length === 0) return undefined;
  const obstacle = whyNeeded(cluster, brokerIds, goal);
  if (obstacle !== undefined) return refused(`${named(brokerIds)} cannot be removed: ${obstacle}`);
  const open = idsOf(leaving.filter(({ cordoned }) => !cordoned));
  if (open.length > 0) return working(`cordoning ${named(open)}`, { kind: 'cordon', brokerIds: open });
  const left = cluster.topics.flatMap(({ partitions }) =>
    partitions.flatMap(({ replicas, removingReplicas }) =>
      replicas.filter((id) => brokerIds.includes(id)).map((id) => ({ isMoving: removingReplicas.includes(id) })),
    ),
  );
  if (left.length === 0) return undefined;
  if (left.some(({ isMoving }) => !isMoving))
    return working(`emptying ${named(brokerIds)}`, { kind: 'drain', brokerIds, rate: goal.moveRate });
  return waiting(`replicas that are still moving off ${named(brokerIds)}: ${left.length}`);
}

function whyNeeded({ brokers, topics }: ClusterView, leaving: readonly number[], goal: Declared): string | undefined {
  const zonesOf = (some: readonly BrokerDescription[]): number => new Set(some.map(({ rack }) => rack)).size;
  // Another site may be emptying its brokers at the same time.
  const leavesElsewhere = ({ cordoned, rack }: BrokerDescription): boolean =>
    cordoned === true && goal.site !== undefined && rack !== goal.site.name;
  const staying = brokers.filter((each) => !leaving.includes(each.brokerId) && !leavesElsewhere(each));
  const units = new Set(staying.map(({ unit, brokerId }) => unit ?? brokerId)).size;
  const zones = zonesOf(staying);
  const losesZone = zones < zonesOf(brokers);
  for (const { name, partitions, minInsyncZones = 1 } of topics) {
    const moving = partitions.filter(({ replicas }) => replicas.some((id) => leaving.includes(id)));
    const factor = moving.reduce(
      (most, each) => Math.max(most, each.replicas.length - each.removingReplicas.length),
      0,
    );
    if (factor > units)
      return `the topic ${name} has ${factor} replicas, and only ${units} would have a pod. Lower its replication factor first`;
    if (losesZone && zones < minInsyncZones)
      return `the topic ${name} has min.insync.zones=${minInsyncZones}, and the other brokers cover only ${zones}`;
  }
  return losesZone && zones < goal.zonesMin
    ? `zones.minimum is ${goal.zonesMin}, and the other brokers cover only ${zones}`
    : undefined;
}

/** Lets the brokers of a withdrawn scale-in have replicas again. */
export function undoCordons(
  { brokers }: ClusterView,
  cordoned: readonly number[],
  goal: Declared,
): Outcome | undefined {
  const brokerIds = idsOf(brokers).filter((id) => cordoned.includes(id) && !isBeyond(id, goal));
  if (brokerIds.length === 0) return undefined;
  return working(`keeping ${named(brokerIds)}: the scale-in was withdrawn`, { kind: 'uncordon', brokerIds });
}

/** Unregisters the empty brokers that no pod will start again. */
export function unregisterBrokers(cluster: ClusterView, set: NodeSet, goal: Declared): Outcome | undefined {
  const used = usedIds(cluster);
  const gone = ownBrokers(cluster, set).filter(({ brokerId }) => {
    const pod = set.pods.find(({ ordinal }) => ordinal === podOf(set, brokerId));
    const hasNoPod = podOf(set, brokerId) >= set.replicas && (pod === undefined || pod.state === 'lost');
    const hasNoShard = shardOf(brokerId) >= goal.shards && set.isObserved && pod?.isOutdated === false;
    return isBeyond(brokerId, goal) && !used.has(brokerId) && (hasNoPod || hasNoShard);
  });
  const brokerIds = idsOf(gone.filter(({ fenced }) => fenced));
  if (brokerIds.length > 0) return working(`unregistering ${named(brokerIds)}`, { kind: 'unregister', brokerIds });
  return gone.length === 0 ? undefined : waiting(`the session of ${named(idsOf(gone))} has not expired yet`);
}

function usedIds({ topics }: ClusterView): ReadonlySet<number> {
  return new Set(topics.flatMap(({ partitions }) => partitions.flatMap(({ replicas }) => replicas)));
}

function isBeyond(brokerId: number, goal: Declared): boolean {
  return ordinalOf('broker', goal, brokerId) >= goal.replicas || shardOf(brokerId) >= goal.shards;
}

function podOf({ declared }: NodeSet, brokerId: number): number {
  return ordinalOf('broker', declared, brokerId);
}

function idsOf(brokers: readonly BrokerDescription[]): number[] {
  return brokers.map(({ brokerId }) => brokerId);
}

function named(brokerIds: readonly number[]): string {
  const sorted = [...new Set(brokerIds)].sort((a, b) => a - b);
  return `broker${sorted.length > 1 ? 's' : ''} ${sorted.join(', ')}`;
}
