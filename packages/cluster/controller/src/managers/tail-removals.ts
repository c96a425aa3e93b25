import { RequestError } from '@moldau/base';
import { type ClusterImage, checkMirrorGuard, topicById, topicConfigValue, topicMirrorState } from '@moldau/metadata';
import { PartitionChangeRecord, type RemoveTailRequest, type RemoveTailResponse } from '@moldau/proto';
import { bucketRecoveryStart } from './bucket-recoveries.ts';
import { type Decision, partitionChanges } from './decision.ts';

/**
 * Makes all replicas of a partition drop its records from an offset on (docs/design/mirror.md#failback).
 *
 * @throws RequestError
 */
export function removeTail(image: ClusterImage, request: RemoveTailRequest): Decision<RemoveTailResponse> {
  const { topicId, partition, offset, leaderEpoch } = request;
  checkMirrorGuard(image, request.guard);
  const topic = topicById(image, topicId);
  const state = topic?.partitions[partition];
  if (topic === undefined || state === undefined)
    throw new RequestError('UNKNOWN_TOPIC_ID', 'The partition no longer exists.');
  const { name, tierId } = topic;
  const wanted = request.isMirroring ? 'mirroring' : 'stopped';
  // Only a copy takes no markers from this cluster's coordinators. They would end the transactions that are open again.
  if (topicMirrorState(image, name) !== wanted || topicConfigValue(image, name, 'mirror.source.topic.id') === '')
    throw new RequestError('POLICY_VIOLATION', `Topic ${name} is not a ${wanted} copy. Use moldau mirror failback.`);
  if (offset < 0) throw new RequestError('INVALID_REQUEST', `The offset ${offset} is negative.`);
  if (state.leaderEpoch !== leaderEpoch || state.isRecoveringFromBucket)
    throw new RequestError('FENCED_LEADER_EPOCH', 'The leader epoch has ended.');
  const isInBucket = tierId !== '';
  const change = isInBucket
    ? bucketRecoveryStart(image, name, state)
    : PartitionChangeRecord.create({ topicId, partition, bumpLeaderEpoch: true });
  return {
    records: partitionChanges([{ ...change, tailRemoval: { offset, leaderEpoch: leaderEpoch + 1, isInBucket } }]),
    respond: (metadataOffset) => ({ metadataOffset }),
  };
}
