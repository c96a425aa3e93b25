import { errorNumber, NO_LEADER, type NodeId } from '@moldau/base';
import { type ClusterImage, isReplicaOffline, type PartitionState } from '@moldau/metadata';
import type { PeerSilence } from '../partitions/peer-silence.ts';
import { hasKafkaListener } from './kafka-context.ts';

/** Fields of a partition that Metadata and DescribeTopicPartitions have in common. */
export interface PartitionFacts {
  readonly errorCode: number;
  readonly partitionIndex: number;
  readonly leaderId: NodeId;
  readonly leaderEpoch: number;
  readonly replicaNodes: readonly NodeId[];
  readonly isrNodes: readonly NodeId[];
  readonly offlineReplicas: readonly NodeId[];
}

/** Describes a partition from the applied metadata. */
export function partitionFacts(image: ClusterImage, state: PartitionState, peerSilence: PeerSilence): PartitionFacts {
  const replicaNodes = state.replicas.map(({ brokerId }) => brokerId);
  const hasLeader =
    state.leader !== NO_LEADER && hasKafkaListener(image.brokers.get(state.leader)) && !peerSilence.doubtsLeader(state);
  return {
    // Kafka clients cannot reach a leader without a Kafka address.
    errorCode: hasLeader ? 0 : errorNumber('LEADER_NOT_AVAILABLE'),
    partitionIndex: state.partition,
    leaderId: hasLeader ? state.leader : NO_LEADER,
    leaderEpoch: state.leaderEpoch,
    replicaNodes,
    isrNodes: state.isr,
    // A broker that is shutting down can still be reached: only fenced brokers count as offline.
    offlineReplicas: replicaNodes.filter(
      (id) => image.brokers.get(id)?.fenced !== false || isReplicaOffline(state, id),
    ),
  };
}
