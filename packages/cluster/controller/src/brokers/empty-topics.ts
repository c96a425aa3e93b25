import { getOrCreate, type NodeId, type Ports, sleep, type TopicId, topicPartitionKey } from '@moldau/base';
import { type ClusterImage, type TopicImage, topicConfig } from '@moldau/metadata';
import type { SpaceReport } from '@moldau/proto';
import type { QuorumController } from '../quorum-controller.ts';

const RETRY_MS = 100;
/** Time for several heartbeats. */
const WAIT_MS_MAX = 3_000;
/** Share of the caller's time for the wait. A rejection must still reach the client. */
const WAIT_SHARE = 0.5;

/** Asks the leaders of these topics for their sizes, and returns those that have no records. Silence proves nothing. */
export async function emptyTopicIds(
  { clock, timers }: Pick<Ports, 'clock' | 'timers'>,
  controller: Pick<QuorumController, 'committed' | 'space'>,
  topics: readonly TopicImage[],
  deadlineMs: number,
): Promise<ReadonlySet<TopicId>> {
  const { space } = controller;
  const startMs = clock.nowMs();
  const endMs = startMs + Math.min((deadlineMs - startMs) * WAIT_SHARE, WAIT_MS_MAX);
  const emptyIds = new Set<TopicId>();
  const openIds = new Set(topics.filter((each) => isOnDisks(controller.committed, each)).map(({ topicId }) => topicId));
  while (openIds.size > 0 && clock.nowMs() < endMs) {
    const reported = new Map<NodeId, ReadonlyMap<string, number>>();
    for (const topicId of openIds) {
      const partitions = controller.committed.topics.get(topicId)?.partitions ?? [];
      const sizes = partitions.map(({ leader, partition, isRecoveringFromBucket }) => {
        const ofLeader = getOrCreate(reported, leader, () => sizesIn(space.heardAfter(leader, startMs)));
        const bytes = isRecoveringFromBucket ? undefined : ofLeader.get(topicPartitionKey(topicId, partition));
        if (bytes === undefined) space.demand(leader);
        return bytes;
      });
      if (sizes.every((bytes) => bytes === 0)) emptyIds.add(topicId);
      if (emptyIds.has(topicId) || sizes.some((bytes = 0) => bytes > 0)) openIds.delete(topicId);
    }
    if (openIds.size > 0) await sleep(timers, RETRY_MS);
  }
  return emptyIds;
}

/** Whether no record of the topic can be only in the bucket. */
function isOnDisks(image: ClusterImage, { name, tierId }: TopicImage): boolean {
  return tierId === '' || topicConfig(image, name).isResident;
}

function sizesIn(report: SpaceReport | undefined): ReadonlyMap<string, number> {
  const sizes = new Map<string, number>();
  for (const { topicId, partitions, bytes } of report?.directories.flatMap(({ topics }) => topics) ?? [])
    for (const [at, partition] of partitions.entries())
      sizes.set(topicPartitionKey(topicId, partition), bytes[at] ?? 0);
  return sizes;
}
