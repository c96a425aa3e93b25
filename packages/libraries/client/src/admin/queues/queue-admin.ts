import { getOrCreate } from '@moldau/base';
import { ShareApiService, type QueueCounts as WireCounts, type QueuePartition as WirePartition } from '@moldau/proto';
import { partitionKey } from '../../core/base/partition-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { type ListingOptions, listEverywhere } from '../calls/list-everywhere.ts';
import type { QueueCounts, QueueDescription } from './queue-types.ts';

/**
 * Returns the share groups, sorted. Each broker returns the partitions whose state it coordinates.
 *
 * @param groupIds empty for all
 * @throws MoldauError when a broker does not answer
 */
export async function describeQueues(
  source: ClientParts,
  groupIds: readonly string[],
  options: ListingOptions,
): Promise<readonly QueueDescription[]> {
  const { answers, extent } = await listEverywhere(
    source,
    'queues',
    (channel, limits) => channel.call(ShareApiService.describeQueues, { groupIds }, limits),
    options,
  );
  // Two brokers name the same partition while its state moves between them.
  const groups = new Map<string, Map<string, WirePartition>>();
  for (const each of answers.flatMap(({ response }) => response.partitions)) {
    getOrCreate(groups, each.groupId, () => new Map()).set(partitionKey(each), each);
  }
  return Array.from(groups, ([groupId, found]) => {
    const sorted = [...found.values()].sort((left, right) =>
      left.topic === right.topic ? left.partition - right.partition : left.topic < right.topic ? -1 : 1,
    );
    const partitions = sorted.map(({ topic, partition, counts }) => ({
      topic,
      partition,
      counts: counts && countsOf(counts),
    }));
    const limited = sorted.find(({ rateLimit }) => rateLimit > 0);
    const isReached = sorted.some(({ counts }) => counts?.isRateLimited);
    // Any queue may have more partitions in the part that is missing.
    return {
      groupId,
      declaredTopics: [...new Set(sorted.filter(({ isDeclared }) => isDeclared).map(({ topic }) => topic))],
      isOrderedByKey: sorted.some(({ isOrderedByKey }) => isOrderedByKey),
      isPaused: sorted.some(({ isPaused }) => isPaused),
      rateLimit: limited && { jobs: limited.rateLimit, windowMs: limited.rateWindowMs, isReached },
      counts: extent !== 'partial' ? partitions.map(({ counts }) => counts).reduce(together) : undefined,
      partitions,
    };
  }).sort((left, right) => (left.groupId < right.groupId ? -1 : 1));
}

function countsOf({ oldestMs, members, isRateLimited: _, claimantAgeMs: _age, ...counts }: WireCounts): QueueCounts {
  return { ...counts, expired: counts.expired ?? 0, oldestSeconds: oldestMs / 1000, workers: members };
}

function together(left: QueueCounts | undefined, right: QueueCounts | undefined): QueueCounts | undefined {
  if (left === undefined || right === undefined) return undefined;
  const total = (name: 'failed' | 'deleted'): number | undefined =>
    left[name] === undefined || right[name] === undefined ? undefined : left[name] + right[name];
  return {
    waiting: left.waiting + right.waiting,
    delayed: left.delayed + right.delayed,
    running: left.running + right.running,
    failed: total('failed'),
    deleted: total('deleted'),
    expired: left.expired + right.expired,
    expiring: left.expiring + right.expiring,
    unread: left.unread + right.unread,
    oldestSeconds: Math.max(left.oldestSeconds, right.oldestSeconds),
    workers: Math.max(left.workers, right.workers),
  };
}
