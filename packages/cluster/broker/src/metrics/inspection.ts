import type { BrokerEpoch, LeaderEpoch, NodeId, Offset, PartitionEpoch, TopicId } from '@moldau/base';
import type { CoordinatorOutage } from '@moldau/coordinators';
import type { EpochEntry, PartitionLog } from '@moldau/log';
import type { ClusterImage } from '@moldau/metadata';
import type { Partition } from '../partitions/partition.ts';

/** Read-only state of one replica for the checkers of the simulation. */
export interface PartitionInspection {
  readonly topic: string;
  readonly topicId: TopicId;
  readonly partition: number;
  /** Path of its log. */
  readonly directory: string;
  readonly role: 'idle' | 'leader' | 'follower';
  /** Leader epoch of the role; -1 when idle. */
  readonly leaderEpoch: LeaderEpoch;
  /** The committed ISR as the leader knows it; for other roles, as in the metadata. */
  readonly isr: readonly NodeId[];
  /** For a leader, the union of committed and proposed ISR; otherwise the same as `isr`. */
  readonly maximalIsr: readonly NodeId[];
  readonly partitionEpoch: PartitionEpoch;
  readonly hasOpenProposal: boolean;
  /** For a leader: whether it would answer clients now. */
  readonly serves: boolean;
  /** For a leader: whether an in-sync follower has no subscription. */
  readonly isrStreamDown: boolean;
  readonly highWatermark: Offset;
  /** Where the log on the disk starts. */
  readonly startOffset: Offset;
  /** The log start offset that clients are told; undefined while it is unknown. */
  readonly historyStart: Offset | undefined;
  readonly lastStableOffset: Offset;
  /** Computed only when it is read, because the simulation inspects every replica after each event. */
  readonly log: Pick<PartitionLog, 'openTransactions' | 'abortedTransactionCount' | 'ageNowMs'>;
  readonly flushedEnd: Offset;
  readonly endOffset: Offset;
  readonly epochs: readonly EpochEntry[];
  readonly durability: 'flushed' | 'replicated';
  readonly waitingAcks: number;
  /** Open subscriptions to leaders. */
  readonly subscriptionCount: number;
}

export interface BrokerInspection {
  readonly nodeId: NodeId;
  readonly brokerEpoch: BrokerEpoch | undefined;
  /** The last fencing state that this broker knows. */
  readonly fenced: boolean;
  readonly leaseOver: boolean;
  /** The metadata that this broker has applied. */
  readonly image: ClusterImage;
  readonly outages: readonly CoordinatorOutage[];
  readonly partitions: readonly PartitionInspection[];
}

export function inspectPartition(partition: Partition, subscriptionCount: number): PartitionInspection {
  const { log, role, leader, state } = partition;
  return {
    topic: partition.topic,
    topicId: partition.topicId,
    partition: partition.partition,
    directory: log.directory,
    role: role.kind,
    leaderEpoch: partition.leaderEpoch,
    isr: leader?.isr ?? state.isr,
    maximalIsr: leader?.maximalIsr() ?? state.isr,
    partitionEpoch: leader?.partitionEpoch ?? state.partitionEpoch,
    hasOpenProposal: leader?.proposal !== undefined,
    serves: partition.servesAsLeader(),
    isrStreamDown: leader?.isrStreamDown() ?? false,
    highWatermark: partition.highWatermark,
    startOffset: log.startOffset,
    historyStart: partition.history.startOffset,
    lastStableOffset: partition.lastStableOffset,
    log,
    flushedEnd: log.flushedEnd,
    endOffset: log.endOffset,
    epochs: log.epochEntries,
    durability: partition.config.durability,
    waitingAcks: partition.acks.size,
    subscriptionCount,
  };
}
