/** Marks the partitions whose leader must make its log agree with the bucket. An unclean election marks them too. */
import { NO_LEADER } from '@moldau/base';
import {
  type ClusterImage,
  changePartition,
  type PartitionState,
  partitionContext,
  partitionOf,
  TIER_STATE_TOPIC,
  topicByName,
} from '@moldau/metadata';
import {
  type AdoptionResponse,
  type BeginAdoptionRequest,
  type FinishAdoptionRequest,
  PartitionChangeRecord,
} from '@moldau/proto';
import { type Decision, decideEach, electable, OK, rejection, unknownPartition } from './decision.ts';

export function beginAdoption(image: ClusterImage, request: BeginAdoptionRequest): Decision<AdoptionResponse> {
  return decideEach(request.partitions, (name) => {
    const topic = topicByName(image, name.topic);
    const state = topic?.partitions[name.partition];
    if (topic === undefined || state === undefined) return unknownPartition(name);
    if (topic.tierId === '' && topic.name !== TIER_STATE_TOPIC)
      return rejection(
        'INVALID_REQUEST',
        `Topic ${topic.name} is not tiered, so there is nothing to recover from the bucket.`,
      );
    if (state.leader === NO_LEADER)
      return rejection('LEADER_NOT_AVAILABLE', 'It has no leader. Start its brokers, or request an unclean election.');
    if (state.isRecoveringFromBucket) return OK;
    return bucketRecoveryStart(image, topic.name, state);
  });
}

/**
 * Returns the change that begins a recovery from the bucket. The leader stays, in a new epoch. The others may have what
 * it discards, so none of them stays eligible.
 */
export function bucketRecoveryStart(image: ClusterImage, topic: string, state: PartitionState): PartitionChangeRecord {
  const { topicId, partition, isr, elr, leader } = state;
  const ineligible = [...isr, ...elr].filter((id) => id !== leader);
  const context = partitionContext(image, topic, electable(image));
  const change = changePartition(state, { election: 'when-needed', ineligible }, context);
  return PartitionChangeRecord.create({
    ...change,
    topicId,
    partition,
    bumpLeaderEpoch: true,
    isRecoveringFromBucket: true,
  });
}

export function finishAdoption(image: ClusterImage, request: FinishAdoptionRequest): Decision<AdoptionResponse> {
  return decideEach(request.partitions, ({ topicId, partition, leaderEpoch }) => {
    const state = partitionOf(image, topicId, partition);
    if (state === undefined) return rejection('UNKNOWN_TOPIC_ID', 'The partition no longer exists.');
    if (state.leaderEpoch !== leaderEpoch) return rejection('FENCED_LEADER_EPOCH', 'The leader epoch has ended.');
    return state.isRecoveringFromBucket ? bucketRecoveryEnd(state) : OK;
  });
}

/**
 * Returns the change that ends a recovery from the bucket. Only the leader has the recovered records, so no other
 * replica stays eligible.
 */
export function bucketRecoveryEnd({ topicId, partition, leader }: PartitionState): PartitionChangeRecord {
  const elr = leader === NO_LEADER ? undefined : { brokerIds: [] };
  return PartitionChangeRecord.create({ topicId, partition, elr, isRecoveringFromBucket: false });
}
