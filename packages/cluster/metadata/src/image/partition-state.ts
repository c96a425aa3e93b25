import type {
  DirectoryId,
  IncarnationId,
  LeaderEpoch,
  NodeId,
  PartitionEpoch,
  PartitionId,
  TopicId,
} from '@moldau/base';
import type { BrokerList, TailRemoval } from '@moldau/proto';

/**
 * Directory id of an offline replica: its broker is running but cannot reach the directory, because the disk is full,
 * broken or not mounted. The replica stays in the ELR, and is not elected until the broker has registered with the
 * directory. Kafka's `DirectoryId.LOST`.
 */
export const OFFLINE_DIRECTORY: DirectoryId = 'AAAAAAAAAAAAAAAAAAAAAQ';

/** One copy of a partition. */
export interface ReplicaState {
  readonly brokerId: NodeId;
  /**
   * Directory in which the broker stores the replica. Empty when the metadata does not know it, for example with
   * several directories.
   */
  readonly directoryId: DirectoryId;
  /** Distinguishes a replica from an earlier one that was removed from the same broker. */
  readonly incarnationId: IncarnationId;
}

/**
 * State of one partition, from its PartitionRecord and later changes.
 *
 * Invariants (see partition-invariants.ts): ISR and ELR are disjoint subsets of the replicas. The leader is in the ISR,
 * or there is none. The ELR is empty while the ISR meets the topic's minimum (in-sync-minimum.ts). A reassignment that
 * can end has ended.
 */
export interface PartitionState {
  readonly topicId: TopicId;
  readonly partition: PartitionId;
  /**
   * In order of preference: the first is the preferred leader. During a reassignment the replicas of the target come
   * first, in the requested order, and the removed ones last.
   */
  readonly replicas: readonly ReplicaState[];
  readonly isr: readonly NodeId[];
  /** Eligible leader replicas (KIP-966): outside the ISR, but known to have every record below the high watermark. */
  readonly elr: readonly NodeId[];
  /** {@link NO_LEADER} if there is none. */
  readonly leader: NodeId;
  readonly leaderEpoch: LeaderEpoch;
  readonly partitionEpoch: PartitionEpoch;
  /** Brokers whose replicas a reassignment adds (KIP-455). The other replicas are its origin. */
  readonly addingReplicas: readonly NodeId[];
  /** Brokers whose replicas a reassignment removes when all others are in sync. */
  readonly removingReplicas: readonly NodeId[];
  /** The order to which a cancelled reassignment returns. Undefined if none is in progress, or it began below level 19. */
  readonly originOrder: BrokerList | undefined;
  /** Whether the leader must make its log agree with the bucket before it serves. No other replica is in the ISR. */
  readonly isRecoveringFromBucket: boolean;
  /** The latest removal of records by a failback. */
  readonly tailRemoval: TailRemoval | undefined;
  /** The leader epoch in which the partition last took over from the source of a mirror. See failover-epoch.ts. */
  readonly failoverEpoch: LeaderEpoch | undefined;
}

export function hasReplica(partition: PartitionState, brokerId: NodeId): boolean {
  return partition.replicas.some((replica) => replica.brokerId === brokerId);
}

/** Whether this broker's replica is in an offline directory. */
export function isReplicaOffline({ replicas }: Pick<PartitionState, 'replicas'>, brokerId: NodeId): boolean {
  return replicas.some((replica) => replica.brokerId === brokerId && replica.directoryId === OFFLINE_DIRECTORY);
}

/**
 * Returns min.insync.replicas, limited to the number of replicas (KIP-966). Replicas that a reassignment adds count
 * only after its end. Otherwise a partition with one replica would accept no records, because the second replica is
 * still empty.
 */
export function effectiveMinIsr(
  minInsyncReplicas: number,
  partition: Pick<PartitionState, 'replicas' | 'addingReplicas'>,
): number {
  return Math.min(minInsyncReplicas, replicationFactor(partition));
}

/** Number of replicas without those that a reassignment adds. */
export function replicationFactor({
  replicas,
  addingReplicas,
}: Pick<PartitionState, 'replicas' | 'addingReplicas'>): number {
  return replicas.length - addingReplicas.length;
}

/**
 * Whether this broker has the only copy. Replicas that a reassignment adds do not count as copies while they have never
 * been in sync.
 */
export function isSoleCopy({ replicas, addingReplicas, isr, elr }: PartitionState, brokerId: NodeId): boolean {
  return replicas.every(
    (replica) =>
      replica.brokerId === brokerId ||
      (addingReplicas.includes(replica.brokerId) && !isr.includes(replica.brokerId) && !elr.includes(replica.brokerId)),
  );
}
