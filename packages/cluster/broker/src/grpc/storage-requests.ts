import { enforce, type RpcHandler, unaryHandler } from '@moldau/base';
import { topicUndeleteMs } from '@moldau/metadata';
import { ApiService, type StoredPartition } from '@moldau/proto';
import { isLedHere, type LedPartition } from '../requests/leadership.ts';
import type { Services } from '../requests/services.ts';

/** Answers from memory, so also during an outage of the bucket. */
export function storageHandler({ authorizer, requests }: Services): RpcHandler {
  return unaryHandler(ApiService.describeStorage, async ({ topics }, call) => {
    enforce(authorizer.admit(call).clusterRejection('describeStorage'));
    const image = requests.image();
    const asked = new Set(topics);
    const tiered = [...image.topics.values()].filter(
      ({ name, tierId }) => tierId !== '' && (asked.size === 0 || asked.has(name)),
    );
    const led = tiered
      .flatMap(({ topicId, partitions }) => partitions.map(({ partition }) => requests.partition(topicId, partition)))
      .filter((replica) => isLedHere(replica));
    return {
      location: image.brokers.get(requests.nodeId)?.objectStore?.location ?? '',
      storeId: image.storeId,
      metadataOffset: image.offset,
      topics: tiered.map(({ name, partitions }) => ({
        name,
        undeleteMs: topicUndeleteMs(image, name),
        leaderEpochs: partitions.map((each) => each.leaderEpoch),
      })),
      partitions: led.filter(({ history }) => history.manifest !== undefined).map(storedOf),
      diskOnlyPartitions: led.filter(({ history }) => history.manifest === undefined).map(storedOf),
    };
  });
}

function storedOf(replica: LedPartition): StoredPartition {
  const { topic, partition, leaderEpoch, log, history, leader, nodeId } = replica;
  const { manifest } = history;
  const starts = [{ brokerId: nodeId, startOffset: log.startOffset }, ...leader.reportedStarts()];
  return {
    topic,
    partition,
    leaderEpoch,
    startOffset: history.startOffset ?? 0,
    localStartOffset: log.startOffset,
    uploadedEndOffset: manifest?.end ?? 0,
    endOffset: log.highWatermark,
    bucketBytes: manifest?.bytes ?? 0,
    localBytes: log.sizeBytes,
    damagedOffsets: manifest?.damagedOffsets() ?? 0,
    replicas: starts.map(({ brokerId, startOffset }) => ({
      brokerId,
      localStartOffset: startOffset,
      isShort: startOffset > (history.keepFrom ?? Infinity),
    })),
  };
}
