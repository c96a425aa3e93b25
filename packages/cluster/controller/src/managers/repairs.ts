import { RequestError } from '@moldau/base';
import {
  type ClusterImage,
  changePartition,
  drainedZones,
  hasReplica,
  isReassigning,
  meetsMinimum,
  partitionContext,
  topicById,
} from '@moldau/metadata';
import type { RepairReplicaRequest, RepairReplicaResponse } from '@moldau/proto';
import { type Decision, electable, partitionChanges } from './decision.ts';

/**
 * Checks that a replica may be copied anew from another one, and makes that one the leader. It must be in the ISR, so it
 * has every acknowledged record.
 *
 * @throws RequestError
 */
export function prepareRepair(image: ClusterImage, request: RepairReplicaRequest): Decision<RepairReplicaResponse> {
  const { brokerId, sourceId } = request;
  const topic = topicById(image, request.topicId);
  const partition = topic?.partitions[request.partition];
  if (topic === undefined || partition === undefined)
    throw new RequestError('UNKNOWN_TOPIC_OR_PARTITION', 'The partition does not exist.');
  const name = `${topic.name}/${partition.partition}`;
  const context = partitionContext(image, topic.name, electable(image));
  if (brokerId === sourceId || !hasReplica(partition, brokerId))
    throw new RequestError('INVALID_REQUEST', `A repair needs two different replicas of ${name}.`);
  if (!partition.isr.includes(sourceId) || !context.isActive(sourceId))
    throw new RequestError(
      'INVALID_REQUEST',
      `Broker ${sourceId} has no in-sync replica of ${name}, so it may lack acknowledged records.`,
    );
  if (context.isDemoted(sourceId) && partition.leader !== sourceId)
    throw new RequestError(
      'INVALID_REQUEST',
      `Broker ${sourceId} is demoted, so it cannot lead ${name}. Choose another replica, or wait until it is healthy.`,
    );
  if (isReassigning(partition))
    throw new RequestError(
      'INVALID_REQUEST',
      `${name} is being reassigned, which may remove the chosen replica. Wait for the move, or cancel it.`,
    );
  const others = partition.isr.filter((id) => id !== brokerId);
  // The repaired replica leaves the ISR, but a drain could elect it before that.
  const rivals = drainedZones(image).includes(context.zoneOf(sourceId)) ? partition.isr : others;
  const better = rivals.find((id) => context.rankOf(id) < context.rankOf(sourceId) && !context.isDemoted(id));
  if (better !== undefined)
    throw new RequestError(
      'INVALID_REQUEST',
      `Broker ${better} is in a better zone for the leader of ${name}, and would take over from broker ${sourceId} during the copy. Choose it if its replica is right, or change leader.preferred.zones or leader.drained.zones first.`,
    );
  if (others.length < partition.isr.length && !meetsMinimum(others, partition, context) && !request.allowWritePause)
    throw new RequestError(
      'POLICY_VIOLATION',
      `Without broker ${brokerId}, ${name} has too few in-sync replicas, so it would take no writes during the copy.`,
    );
  const change = changePartition(partition, { election: 'preferred', preferred: sourceId }, context);
  return {
    records: partitionChanges(change === undefined || request.validateOnly ? [] : [change]),
    respond: (metadataOffset) => ({ metadataOffset }),
  };
}
