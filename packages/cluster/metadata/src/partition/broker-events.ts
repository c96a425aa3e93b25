/**
 * The effect of a broker event on all partitions. The records go into the same batch as the event, so that no reader
 * sees a fenced broker that leads. Each function visits all partitions of the cluster, which takes about a millisecond
 * for 10,000. An index by broker would cost more to keep correct.
 */

import { getOrCreate, NO_LEADER, type NodeId, topicPartitionKey } from '@moldau/base';
import type { PartitionChangeRecord, ReplicaFault } from '@moldau/proto';
import { topicDurability } from '../configs/topic-config.ts';
import {
  allPartitions,
  type BrokerState,
  type ClusterImage,
  isDemotedIn,
  type TopicImage,
} from '../image/cluster-image.ts';
import {
  hasReplica,
  isReplicaOffline,
  isSoleCopy,
  OFFLINE_DIRECTORY,
  type PartitionState,
} from '../image/partition-state.ts';
import { isInternalTopic } from '../topic-name.ts';
import {
  changePartition,
  lastLeaderOf,
  type PartitionChangeRequest,
  type PartitionContext,
} from './change-partition.ts';
import {
  type DirectoryClaims,
  directoryForReplica,
  servesWhatIsLeft,
  survivesRestart,
  verdictForReplica,
  withoutReturned,
} from './directory-verdict.ts';
import { inSyncMinimum } from './in-sync-minimum.ts';
import { leaderRanks } from './leader-zone-config.ts';
import { preferredLeader, type RankOf } from './leader-zones.ts';
import { isReassigning } from './reassignment.ts';

export type IsActive = (brokerId: NodeId) => boolean;

/** How long a partition waits for its last leader. The brokers of a cluster that starts are expected within this time. */
export const LEADER_WAIT_MS_MAX = 30_000;

/** The broker is fenced, shuts down or is removed. It leaves all ISRs and leads nothing, but may stay in ELRs. */
export function partitionsWithoutBroker(
  image: ClusterImage,
  brokerId: NodeId,
  isActive: IsActive,
): PartitionChangeRecord[] {
  return changePartitions(image, excluding(isActive, brokerId), (partition) =>
    partition.isr.includes(brokerId) ? { election: 'when-needed', isr: without(partition.isr, brokerId) } : undefined,
  );
}

/** All brokers have stopped. Each ISR goes into the ELR as a whole, so the first of its members to return leads. */
export function partitionsWithoutAnyBroker(image: ClusterImage): PartitionChangeRecord[] {
  return changePartitions(
    image,
    () => false,
    ({ isr }) => (isr.length > 0 ? { election: 'when-needed', isr: [] } : undefined),
  );
}

/** The broker becomes active. It is elected for partitions that had no leader, or a demoted one, because it was inactive. */
export function partitionsWithBroker(
  image: ClusterImage,
  brokerId: NodeId,
  isActive: IsActive,
): PartitionChangeRecord[] {
  return changePartitions(
    image,
    (id) => id === brokerId || isActive(id),
    (partition) => {
      const isVacant = partition.leader < 0 || isDemotedIn(image, partition.leader);
      const waits = isVacant && (partition.isr.includes(brokerId) || partition.elr.includes(brokerId));
      return waits ? { election: 'when-needed' } : undefined;
    },
  );
}

/** Returns the last leaders for which a partition waits, although another member of its ELR could lead. */
export function awaitedLeaderIds(image: ClusterImage, isActive: IsActive): Set<NodeId> {
  const ids = new Set<NodeId>();
  if ([...image.brokers.keys()].every(isActive)) return ids;
  for (const partition of allPartitions(image)) {
    const awaitedId = awaitedLeaderOf(partition, isActive);
    if (awaitedId !== undefined) ids.add(awaitedId);
  }
  return ids;
}

export function awaitedLeaderOf(partition: PartitionState, isActive: IsActive): NodeId | undefined {
  const couldLead = (id: NodeId): boolean => isActive(id) && !isReplicaOffline(partition, id);
  return partition.leader === NO_LEADER && partition.elr.some(couldLead) ? lastLeaderOf(partition) : undefined;
}

/** The partitions that wait for this broker, their last leader, elect another member of their ELR. */
export function partitionsAfterWait(
  image: ClusterImage,
  brokerId: NodeId,
  isActive: IsActive,
): PartitionChangeRecord[] {
  return changePartitions(image, isActive, (partition) =>
    partition.leader === NO_LEADER && lastLeaderOf(partition) === brokerId ? { election: 'at-once' } : undefined,
  );
}

/** The metadata does not tell a broker that starts from one that has crashed since. The active controller does. */
function isExpected(broker: BrokerState | undefined): boolean {
  if (broker === undefined || broker.demotion !== undefined) return false;
  return broker.shuttingDown || (broker.fenced && broker.directories.some(({ verdict }) => verdict === 'clean'));
}

/** A broker is demoted or reinstated in this image. Leaders that are demoted, or cut off from a replica that they need, are replaced if possible. */
export function partitionsWithoutDemotedLeaders(image: ClusterImage, isActive: IsActive): PartitionChangeRecord[] {
  return changePartitions(image, isActive, ({ leader, replicas }) =>
    leader >= 0 && replicas.some(({ brokerId }) => isDemotedIn(image, brokerId))
      ? { election: 'when-needed' }
      : undefined,
  );
}

/**
 * The broker registers again, so its old run has ended: it leaves all ISRs and leads nothing. It also leaves the ELR
 * where its directory lost data or the replica is reported as damaged. Replicas in a directory that was replaced get
 * the new directory id.
 *
 * @param damaged keys (topicPartitionKey) of the replicas that recovery found damaged
 */
export function partitionsAtRegistration(
  image: ClusterImage,
  registration: { readonly brokerId: NodeId } & DirectoryClaims,
  damaged: ReadonlySet<string>,
  isActive: IsActive,
): PartitionChangeRecord[] {
  const { brokerId, directories } = registration;
  // The new run shows whether the old one has stopped cleanly, which the controller may have missed.
  const brokers = new Map(image.brokers);
  const before = brokers.get(brokerId);
  if (before !== undefined) brokers.set(brokerId, { ...before, directories, fenced: true, shuttingDown: false });
  return changePartitions({ ...image, brokers }, excluding(isActive, brokerId), (partition) => {
    const replica = partition.replicas.find((candidate) => candidate.brokerId === brokerId);
    if (replica === undefined) return undefined;
    const counted = partition.isr.includes(brokerId) || partition.elr.includes(brokerId);
    const moved =
      replica.directoryId !== '' && !directories.some(({ directoryId }) => directoryId === replica.directoryId);
    if (!counted && !moved) return undefined;
    return {
      election: 'when-needed',
      isr: without(partition.isr, brokerId),
      ineligible: mayHaveLostRecords(image, registration, damaged, partition) ? [brokerId] : [],
      ...(moved && { moved: { brokerId, directoryId: directoryForReplica(directories) } }),
    };
  });
}

/** Whether a registration shows that the broker's replica may have lost records since its last one. */
export function mayHaveLostRecords(
  image: ClusterImage,
  registration: { readonly brokerId: NodeId } & DirectoryClaims,
  damaged: ReadonlySet<string>,
  partition: PartitionState,
): boolean {
  const { brokerId } = registration;
  const replica = partition.replicas.find((candidate) => candidate.brokerId === brokerId);
  const topic = image.topics.get(partition.topicId);
  if (replica === undefined || topic === undefined) return false;
  const before = image.brokers.get(brokerId);
  // The metadata may name the directory from a time when the broker had only one.
  const mayHaveMoved = (before?.directories.length ?? 0) > 1;
  const isKnownOnline = partition.isr.includes(brokerId) && before !== undefined;
  const verdict = verdictForReplica(
    mayHaveMoved && replica.directoryId !== OFFLINE_DIRECTORY ? { ...replica, directoryId: '' } : replica,
    isKnownOnline ? withoutReturned(registration, before) : registration,
    before,
  );
  const durability = topicDurability(image, topic.name);
  const keeps = isSoleCopy(partition, brokerId)
    ? servesWhatIsLeft(verdict, durability)
    : !damaged.has(topicPartitionKey(partition.topicId, partition.partition)) && survivesRestart(verdict, durability);
  return !keeps;
}

/**
 * Replicas of the broker are damaged or offline. They leave the ISR, even if it becomes empty. An offline replica has
 * lost nothing: it may stay in the ELR, and returns with its directory. A damaged replica also leaves the ELR, unless
 * it is the sole copy. A sole copy continues to lead: its log accepts no more appends, but its intact records can be
 * read. A replica that was offline and is now damaged gets a directory again.
 */
export function partitionsWithoutReplicas(
  image: ClusterImage,
  brokerId: NodeId,
  reported: ReadonlyMap<string, ReplicaFault>,
  isActive: IsActive,
): PartitionChangeRecord[] {
  const directoryId = directoryForReplica(image.brokers.get(brokerId)?.directories ?? []);
  return changePartitions(image, isActive, (partition) => {
    const fault = reported.get(topicPartitionKey(partition.topicId, partition.partition));
    if (fault === undefined || !hasReplica(partition, brokerId)) return undefined;
    const wasOffline = isReplicaOffline(partition, brokerId);
    if (fault === 'offline') {
      return wasOffline ? undefined : { election: 'when-needed', moved: { brokerId, directoryId: OFFLINE_DIRECTORY } };
    }
    const ineligible = isSoleCopy(partition, brokerId) ? [] : [brokerId];
    if (ineligible.length === 0 && !wasOffline) return undefined;
    return { election: 'when-needed', ineligible, ...(wasOffline && { moved: { brokerId, directoryId } }) };
  });
}

/**
 * The broker is unregistered. A later broker with the same id is a different one and must not inherit its eligibility.
 */
export function partitionsAfterRemoval(
  image: ClusterImage,
  brokerId: NodeId,
  isActive: IsActive,
): PartitionChangeRecord[] {
  return changePartitions(image, isActive, (partition) =>
    hasReplica(partition, brokerId) ? { election: 'when-needed', ineligible: [brokerId] } : undefined,
  );
}

/**
 * min.insync.replicas or min.insync.zones was lowered. Where the ISR is now enough, the high watermark may advance, so
 * the ELR is no longer valid. A reassignment ends if its target lacked only zones.
 */
export function partitionsAfterMinIsrChange(
  image: ClusterImage,
  isActive: IsActive,
  topic?: string,
): PartitionChangeRecord[] {
  return changePartitions(image, isActive, (partition, { name }) =>
    (topic === undefined || name === topic) && (partition.elr.length > 0 || isReassigning(partition))
      ? { election: 'when-needed' }
      : undefined,
  );
}

/** Limits for moves of leaders that can wait. */
interface LeaderMoves extends Pick<PartitionChangeRequest, 'avoided'> {
  readonly changesMax?: number;
}

/** Moves leadership to the preferred replica where it is in the ISR and does not lead. */
export function partitionsToPreferredLeaders(
  image: ClusterImage,
  isActive: IsActive,
  { changesMax, avoided = [] }: LeaderMoves = {},
): PartitionChangeRecord[] {
  const ranksOf = ranksByTopic(image);
  const request = (partition: PartitionState, topic: TopicImage): PartitionChangeRequest | undefined =>
    partition.leader !== preferredLeader(partition, ranksOf(topic)) ? { election: 'preferred', avoided } : undefined;
  return changePartitions(image, isActive, request, changesMax);
}

/** Moves leadership to zones that rank better. @param gives default: all brokers do */
export function partitionsToBetterZones(
  image: ClusterImage,
  isActive: IsActive,
  { changesMax, avoided = [], gives }: LeaderMoves & { readonly gives?: (leaderId: NodeId) => boolean },
): PartitionChangeRecord[] {
  const ranksOf = ranksByTopic(image);
  const request = ({ leader, isr }: PartitionState, topic: TopicImage): PartitionChangeRequest | undefined => {
    if (gives?.(leader) === false) return undefined;
    const rankOf = ranksOf(topic);
    return isr.some((id) => rankOf(id) < rankOf(leader)) ? { election: 'better-zone', avoided } : undefined;
  };
  return changePartitions(image, isActive, request, changesMax);
}

function ranksByTopic(image: ClusterImage): (topic: TopicImage) => RankOf {
  const ranks = new Map<TopicImage, RankOf>();
  return (topic) => getOrCreate(ranks, topic, () => leaderRanks(image, topic.name));
}

/** Returns the state that {@link changePartition} needs for a partition of this topic. */
export function partitionContext(image: ClusterImage, topic: string, isActive: IsActive): PartitionContext {
  return {
    ...inSyncMinimum(image, topic),
    isActive,
    isDemoted: (id) => isDemotedIn(image, id),
    // Only brokers write to internal topics, and they wait for the replicas.
    isExpected: (id) => !isInternalTopic(topic) && isExpected(image.brokers.get(id)),
    lostPeersOf: (id) => image.brokers.get(id)?.demotion?.peerIds ?? [],
    rankOf: leaderRanks(image, topic),
  };
}

function changePartitions(
  image: ClusterImage,
  isActive: IsActive,
  request: (partition: PartitionState, topic: TopicImage) => PartitionChangeRequest | undefined,
  changesMax = Number.POSITIVE_INFINITY,
): PartitionChangeRecord[] {
  const records: PartitionChangeRecord[] = [];
  for (const topic of image.topics.values()) {
    let context: PartitionContext | undefined;
    for (const partition of topic.partitions) {
      const wanted = request(partition, topic);
      if (wanted === undefined) continue;
      context ??= partitionContext(image, topic.name, isActive);
      const record = changePartition(partition, wanted, context);
      if (record !== undefined) records.push(record);
      if (records.length >= changesMax) return records;
    }
  }
  return records;
}

function excluding(isActive: IsActive, brokerId: NodeId): IsActive {
  return (id) => id !== brokerId && isActive(id);
}

function without(ids: readonly NodeId[], brokerId: NodeId): NodeId[] {
  return ids.filter((id) => id !== brokerId);
}
