import type { BrokerEpoch, ErrorCode, NodeId } from '@moldau/base';
import type { AlterPartitionItem } from '@moldau/proto';
import { type ClusterImage, isActive, partitionOf, topicById } from '../image/cluster-image.ts';
import { hasReplica, isReplicaOffline, type PartitionState } from '../image/partition-state.ts';

/**
 * Verdict on a leader's ISR proposal: accepted, or rejected with the error code that makes the leader react correctly.
 */
export type AlterPartitionVerdict =
  | { readonly ok: true; readonly partition: PartitionState; readonly isr: readonly NodeId[] }
  | { readonly ok: false; readonly error: ErrorCode };

/**
 * Judges one proposal. The order of the checks matters: a leader with outdated metadata must learn that first, and must
 * not be told that its members are ineligible because of a state that it does not know.
 */
export function judgeAlterPartition(
  image: ClusterImage,
  sender: NodeId,
  item: AlterPartitionItem,
): AlterPartitionVerdict {
  if (topicById(image, item.topicId) === undefined) return rejection('UNKNOWN_TOPIC_ID');
  const partition = partitionOf(image, item.topicId, item.partition);
  if (partition === undefined) return rejection('UNKNOWN_TOPIC_OR_PARTITION');
  // Only a newer controller can have given the leader these epochs.
  if (item.leaderEpoch > partition.leaderEpoch || item.partitionEpoch > partition.partitionEpoch)
    return rejection('NOT_CONTROLLER');
  if (item.leaderEpoch < partition.leaderEpoch) return rejection('FENCED_LEADER_EPOCH');
  if (partition.leader !== sender) return rejection('INVALID_REQUEST');
  if (item.partitionEpoch < partition.partitionEpoch) return rejection('INVALID_UPDATE_VERSION');
  const isr = item.isr.map(({ brokerId }) => brokerId);
  if (isr.length === 0 || new Set(isr).size !== isr.length) return rejection('INVALID_REQUEST');
  // A leader may leave the ISR; one of the remaining members is then elected. They must be in the committed ISR,
  // because the leader's claim alone does not prove that they are in sync.
  if (!isr.includes(sender) && !isr.every((id) => partition.isr.includes(id))) return rejection('INVALID_REQUEST');
  if (!isr.every((id) => hasReplica(partition, id))) return rejection('INVALID_REQUEST');
  if (!item.isr.every(({ brokerId, brokerEpoch }) => isEligibleMember(image, brokerId, brokerEpoch)))
    return rejection('INELIGIBLE_REPLICA');
  if (isr.some((id) => isReplicaOffline(partition, id))) return rejection('INELIGIBLE_REPLICA');
  if (partition.isRecoveringFromBucket && isr.length > 1) return rejection('INELIGIBLE_REPLICA');
  return { ok: true, partition, isr };
}

/** Whether the broker is active in this broker epoch. A replica of an earlier run may have lost what it reported. */
function isEligibleMember(image: ClusterImage, brokerId: NodeId, brokerEpoch: BrokerEpoch): boolean {
  const broker = image.brokers.get(brokerId);
  return broker?.brokerEpoch === brokerEpoch && isActive(broker);
}

function rejection(error: ErrorCode): AlterPartitionVerdict {
  return { ok: false, error };
}
