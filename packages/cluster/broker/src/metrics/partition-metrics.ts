import { gauge, type MetricSample } from '@moldau/base';
import { isUnderReplicated, meetsMinimum } from '@moldau/metadata';
import type { Partition } from '../partitions/partition.ts';
import { isLedHere } from '../requests/leadership.ts';

/**
 * Metrics of single partitions. Only the leader serves them, so sums over brokers are right. The result may be read over
 * several turns: a partition that is no longer led here by then is left out.
 */
export function* partitionSamples(partitions: readonly Partition[]): Iterable<MetricSample> {
  for (const partition of partitions) {
    if (!isLedHere(partition)) continue;
    const { leader, history, state } = partition;
    const labels = { topic: partition.topic, partition: String(partition.partition) };
    const isAtMinIsr = isAtMinimum(partition);
    const lacksCopy = isUnderReplicated(leader.isr, state, partition.minimum.domainOf);
    const cluster = 'kafka_cluster_partition';
    // All values are read before the first `yield`, after which the leadership may end.
    const samples = [
      gauge(`${cluster}_underminisr`, '1 if the partition cannot take acks=all', Number(!leader.hasMinIsr), labels),
      gauge(`${cluster}_atminisr`, '1 if the ISR has exactly its minimum size', Number(isAtMinIsr), labels),
      gauge(`${cluster}_underreplicated`, '1 if a replica is outside the ISR', Number(lacksCopy), labels),
    ];
    if (history.startOffset !== undefined)
      samples.push(gauge('kafka_topic_partition_oldest_offset', 'Log start offset', history.startOffset, labels));
    // Until then the known value may be below the one that the previous leader served.
    if (leader.reachedEpochStart)
      samples.push(gauge('kafka_topic_partition_current_offset', 'High watermark', leader.highWatermark, labels));
    yield* samples;
  }
}

/** Whether the ISR is enough, but has a broker or unit without which it would lack a replica or a zone. */
export function isAtMinimum({ isr, state, minimum }: Partition): boolean {
  const without = (lost: number): number[] => isr.filter((id) => minimum.domainOf(id) !== minimum.domainOf(lost));
  return meetsMinimum(isr, state, minimum) && isr.some((id) => !meetsMinimum(without(id), state, minimum));
}
