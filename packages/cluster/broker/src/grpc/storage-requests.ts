import { enforce, type RpcHandler, unaryHandler } from '@moldau/base';
import { topicUndeleteMs } from '@moldau/metadata';
import { ApiService, type StoredPartition } from '@moldau/proto';
import type { Partition } from '../partitions/partition.ts';
import { checkCurrent, isLedHere } from '../requests/leadership.ts';
import type { Services } from '../requests/services.ts';

/** Answers from memory, so also during an outage of the bucket. */
export function storageHandler({ authorizer, requests }: Services): RpcHandler {
  return unaryHandler(ApiService.describeStorage, async ({ topics }, call) => {
    enforce(authorizer.admit(call).clusterRejection('describeStorage'));
    checkCurrent(requests.isCurrent);
    const image = requests.image();
    const asked = new Set(topics);
    const tiered = [...image.topics.values()].filter(
      ({ name, tierId }) => tierId !== '' && (asked.size === 0 || asked.has(name)),
    );
    return {
      location: image.brokers.get(requests.nodeId)?.objectStore?.location ?? '',
      storeId: image.storeId,
      metadataOffset: image.offset,
      topics: tiered.map(({ name, partitions }) => ({
        name,
        undeleteMs: topicUndeleteMs(image, name),
        leaderEpochs: partitions.map((each) => each.leaderEpoch),
      })),
      partitions: tiered.flatMap(({ name: topic, topicId, partitions }) =>
        partitions.flatMap(
          ({ partition, leaderEpoch }) =>
            storedOf({ topic, partition, leaderEpoch }, requests.partition(topicId, partition)) ?? [],
        ),
      ),
    };
  });
}

function storedOf(
  name: Pick<StoredPartition, 'topic' | 'partition' | 'leaderEpoch'>,
  replica: Partition | undefined,
): StoredPartition | undefined {
  const manifest = replica?.history.manifest;
  if (!isLedHere(replica) || manifest === undefined) return undefined;
  const { log, history, leader, nodeId } = replica;
  const starts = [{ brokerId: nodeId, startOffset: log.startOffset }, ...leader.reportedStarts()];
  return {
    ...name,
    startOffset: history.knownStart(),
    localStartOffset: log.startOffset,
    uploadedEndOffset: manifest.end,
    endOffset: log.highWatermark,
    bucketBytes: manifest.bytes,
    localBytes: log.sizeBytes,
    damagedOffsets: manifest.damagedOffsets(),
    replicas: starts.map(({ brokerId, startOffset }) => ({
      brokerId,
      localStartOffset: startOffset,
      isShort: startOffset > (history.keepFrom ?? Infinity),
    })),
  };
}
