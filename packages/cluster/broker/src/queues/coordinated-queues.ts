import { RequestError } from '@moldau/base';
import type { SharePartitionKey, ShareState, ShareStateCoordinator } from '@moldau/coordinators';
import { type ClusterImage, topicById } from '@moldau/metadata';
import type { QueuePartition } from '@moldau/proto';
import type { RequestContext } from '../requests/request-context.ts';
import type { ShareDelivery } from './share-delivery.ts';

// The coordinator of a state knows which queues exist, also those without members. The leader of the partition knows
// what runs and has the log. So the coordinator passes each state to its leader, which counts.

/** Time from the start of a request in which leaders read records for their delays. */
export const READ_MS_MAX = 1000;
/** The same in a step of the series. The next step reads on from there. */
const SAMPLE_READ_MS_MAX = 200;
/** Time after which no further leader is asked. The remaining partitions have no counts. */
const ASK_MS_MAX = 3000;
/** Partitions of one request that are counted at the same time. */
const CALLS_MAX = 8;

interface Queued {
  readonly key: SharePartitionKey;
  readonly topic: string;
  readonly state: ShareState;
}

/** Returns the partitions of queues whose state this broker has loaded. */
export function coordinatedQueues(coordinator: ShareStateCoordinator, image: ClusterImage): Queued[] {
  return [...coordinator.shards]
    .flatMap((shard) => (shard.fault === undefined ? [...shard.entries()] : []))
    .flatMap(({ key, state }) => {
      const topic = topicById(image, key.topicId)?.name;
      return topic === undefined ? [] : { key, topic, state };
    });
}

export async function withCounts(
  { clock, logger }: RequestContext,
  share: ShareDelivery,
  queued: readonly Queued[],
  purpose: 'request' | 'sample',
): Promise<QueuePartition[]> {
  const startedMs = clock.nowMs();
  const partitions: QueuePartition[] = [];
  const open = queued.values();
  const countRest = async (): Promise<void> => {
    for (const { key, topic, state } of open) {
      const described = { groupId: key.groupId, topic, partition: key.partition };
      const elapsedMs = Math.ceil(clock.nowMs() - startedMs);
      // With 1 ms, the last partitions of a sample still get one read.
      const times =
        purpose === 'sample'
          ? { readMs: 0, sampleMs: Math.max(1, SAMPLE_READ_MS_MAX - elapsedMs) }
          : { readMs: Math.max(0, READ_MS_MAX - elapsedMs), sampleMs: undefined };
      let counts: QueuePartition['counts'];
      try {
        if (elapsedMs < ASK_MS_MAX) counts = await share.states.count(key, state.value, times);
      } catch (err) {
        if (!(err instanceof RequestError)) throw err;
        logger.debug('the records of a share group were not counted', { ...described, err });
      }
      partitions.push({ ...described, counts });
    }
  };
  await Promise.all(Array.from({ length: CALLS_MAX }, countRest));
  return partitions;
}
