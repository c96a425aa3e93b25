import { gauge, type MetricSample } from '@moldau/base';
import { type ClusterImage, domainsIn, isUnderReplicated, leaderRanks, preferredLeader } from '@moldau/metadata';

/**
 * The metadata of topics under the names of kafka-exporter. They come from the active controller, because a partition
 * without a leader has no broker that could serve them. The image is immutable, so they can be read over several turns.
 */
export function* topicSamples(image: ClusterImage): Iterable<MetricSample> {
  const unfenced = [...image.brokers.values()].filter(({ fenced }) => !fenced);
  yield gauge('kafka_brokers', 'Brokers that clients can use', unfenced.length);
  for (const { name, partitions } of image.topics.values())
    yield gauge('kafka_topic_partitions', 'Partitions of the topic', partitions.length, { topic: name });
  const domainOf = domainsIn(image);
  const prefix = 'kafka_topic_partition';
  for (const { name, partitions } of image.topics.values()) {
    const rankOf = leaderRanks(image, name);
    for (const state of partitions) {
      const { leader, isr, replicas } = state;
      const labels = { topic: name, partition: String(state.partition) };
      const isPreferred = Number(leader === preferredLeader(state, rankOf));
      const isUnder = Number(isUnderReplicated(isr, state, domainOf));
      yield gauge(`${prefix}_leader`, 'Id of the leader; -1 for none', leader, labels);
      yield gauge(`${prefix}_leader_is_preferred`, '1 if the preferred leader leads', isPreferred, labels);
      yield gauge(`${prefix}_replicas`, 'Replicas of the partition', replicas.length, labels);
      yield gauge(`${prefix}_in_sync_replica`, 'Members of the ISR', isr.length, labels);
      yield gauge(`${prefix}_under_replicated_partition`, '1 if the ISR lacks a replica', isUnder, labels);
    }
  }
}
