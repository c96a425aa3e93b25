import type { ClusterImage } from '@moldau/metadata';
import type { AllocateProducerIdsRequest, AllocateProducerIdsResponse } from '@moldau/proto';
import { brokerInEpoch } from './brokers.ts';
import type { Decision } from './decision.ts';

/** Producer ids in one block, which costs one metadata batch. Unused ids are lost, but there are 2^53. */
const BLOCK_SIZE = 1_000;

/** @throws RequestError when the sender's broker epoch is outdated */
export function allocateProducerIds(
  image: ClusterImage,
  { brokerId, brokerEpoch }: AllocateProducerIdsRequest,
): Decision<AllocateProducerIdsResponse> {
  brokerInEpoch(image, brokerId, brokerEpoch);
  const firstProducerId = image.nextProducerId;
  return {
    records: [
      {
        record: { kind: 'producerIds', value: { brokerId, brokerEpoch, nextProducerId: firstProducerId + BLOCK_SIZE } },
      },
    ],
    respond: () => ({ firstProducerId, count: BLOCK_SIZE }),
  };
}
