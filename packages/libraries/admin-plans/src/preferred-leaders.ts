import type { BrokerDescription, PartitionDescription, TopicDescription } from '@moldau/client';
import { inLeaderOrder, type RankOf, ranksBy } from '@moldau/metadata';

/** Returns the ranks by which the controller elects the leaders of this topic. */
export function ranksOf(brokers: readonly BrokerDescription[], topic: TopicDescription | undefined): RankOf {
  if (topic?.leaderZones === undefined) return () => 0;
  const racks = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
  return ranksBy(topic.leaderZones, (id) => racks.get(id) ?? '');
}

export function preferredZonesOf({ leaderZones }: TopicDescription): readonly string[] {
  return leaderZones?.preferred ?? [];
}

/** Returns the partitions that their preferred leader does not lead. */
export function unpreferredPartitions(
  brokers: readonly BrokerDescription[],
  topics: readonly TopicDescription[],
): (PartitionDescription & { readonly topic: string; readonly preferredId: number })[] {
  return topics.flatMap((topic) => {
    const rankOf = ranksOf(brokers, topic);
    return topic.partitions.flatMap((each) => {
      const [preferredId = -1] = inLeaderOrder(each.replicas, rankOf);
      return preferredId === each.leaderId ? [] : { ...each, topic: topic.name, preferredId };
    });
  });
}
