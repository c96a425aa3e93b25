import { gauge, getOrCreate, type MetricSample } from '@moldau/base';
import type { ShareStateCoordinator } from '@moldau/coordinators';
import { topicByName } from '@moldau/metadata';
import type { QueuePartition } from '@moldau/proto';
import type { BrokerView } from '../broker-view.ts';
import { isCountedHere } from './coordinated-queues.ts';

/**
 * Yields the gauges of each queue and topic, for the partitions that this broker coordinates.
 *
 * @param sampled the counts of the last periodic sample, so that a scrape reads no log
 */
export function* queueGauges(
  coordinator: ShareStateCoordinator,
  broker: BrokerView,
  sampled: readonly QueuePartition[],
): Iterable<MetricSample> {
  const queues = new Map<string, { readonly labels: MetricSample['labels']; readonly partitions: QueuePartition[] }>();
  for (const each of sampled) {
    const { groupId, topic, partition } = each;
    const topicId = topicByName(broker.image(), topic)?.topicId;
    // Since the sample, another broker may have become the coordinator. A sum must not have the partition twice.
    if (topicId === undefined || !isCountedHere(coordinator, broker, { groupId, topicId, partition })) continue;
    getOrCreate(queues, topicId + groupId, () => ({
      labels: { queue: groupId, topic },
      partitions: [],
    })).partitions.push(each);
  }
  for (const { labels, partitions } of queues.values()) yield* gaugesOf(partitions, labels);
}

function* gaugesOf(partitions: readonly QueuePartition[], labels: MetricSample['labels']): Iterable<MetricSample> {
  const of = (name: string, help: string, value: number): MetricSample =>
    gauge(`moldau_queue_${name}`, help, value, labels);
  const known = partitions.flatMap(({ counts }) => counts ?? []);
  yield of('paused', '1 if the queue is paused', Number(partitions.some(({ isPaused }) => isPaused)));
  yield of(
    'uncounted_partitions',
    'Partitions whose leader has not counted the jobs',
    partitions.length - known.length,
  );
  // A 0 would tell an autoscaler that there is no work.
  if (known.length === 0) return;
  const sum = (field: 'waiting' | 'delayed' | 'running' | 'unread'): number =>
    known.reduce((total, counts) => total + counts[field], 0);
  const oldestMs = known.reduce((most, counts) => Math.max(most, counts.oldestMs), 0);
  yield of('waiting_jobs', 'Jobs that are due, and that no worker has', sum('waiting'));
  yield of('delayed_jobs', 'Jobs that wait for their time or a retry', sum('delayed'));
  yield of('running_jobs', 'Jobs that workers have', sum('running'));
  yield of('unread_jobs', 'Waiting or delayed jobs whose due times the broker has not read yet', sum('unread'));
  yield of('oldest_waiting_seconds', 'Time for which the oldest waiting job has been due', oldestMs / 1000);
}
