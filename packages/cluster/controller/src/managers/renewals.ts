import { type ClusterImage, partitionOf } from '@moldau/metadata';
import { type AdoptionResponse, PartitionChangeRecord, type RenewLeadersRequest } from '@moldau/proto';
import { type Decision, decideEach, OK } from './decision.ts';

/** Ends the named leader epochs, and keeps the leaders. A deletion that was prepared in one of them is refused from then on. */
export function renewLeaders(image: ClusterImage, request: RenewLeadersRequest): Decision<AdoptionResponse> {
  return decideEach(request.partitions, ({ topicId, partition, leaderEpoch }) =>
    partitionOf(image, topicId, partition)?.leaderEpoch === leaderEpoch
      ? PartitionChangeRecord.create({ topicId, partition, bumpLeaderEpoch: true })
      : OK,
  );
}
