import { errorCodeFromNumber, getOrCreate, NO_ERROR } from '@moldau/base';
import { ShareApiService, type QueueCounts as WireCounts, type QueuePartition as WirePartition } from '@moldau/proto';
import type { ClientParts } from '../cluster/client-parts.ts';
import type { CoordinatorOptions } from '../coordinator/coordinator.ts';
import { MoldauError } from '../errors.ts';
import { partitionKey } from '../partition-name.ts';
import { listEverywhere } from './group-admin.ts';
import type { QueueCounts, QueueDescription, QueuePartition } from './queue-types.ts';

/** A broker answers within about 5 s, with the counts that it has by then. */
const ATTEMPT_TIMEOUT_MS = 8_000;

/**
 * Returns the share groups, sorted. Each broker returns the partitions whose state it coordinates.
 *
 * @param groupIds empty for all
 * @throws MoldauError when a broker does not answer
 */
export async function describeQueues(
  source: ClientParts,
  addresses: () => Promise<readonly string[]>,
  groupIds: readonly string[],
  options: CoordinatorOptions,
): Promise<readonly QueueDescription[]> {
  const { signal, timeoutMs } = options;
  const limits = { timeoutMs: Math.min(timeoutMs, ATTEMPT_TIMEOUT_MS), ...(signal && { signal }) };
  const partitionsAt = async (address: string): Promise<readonly WirePartition[]> => {
    const channel = source.connections.channel(address);
    const { errorCode, partitions } = await channel.call(ShareApiService.describeQueues, { groupIds }, limits);
    if (errorCode === NO_ERROR) return partitions;
    const code = errorCodeFromNumber(errorCode);
    throw new MoldauError(code, `broker ${address} has not loaded the states of all its share groups (${code})`);
  };
  // Two brokers name the same partition while its state moves between them.
  const groups = new Map<string, Map<string, QueuePartition>>();
  for (const { groupId, topic, partition, counts } of await listEverywhere(source, addresses, partitionsAt, options)) {
    const described = { topic, partition, counts: counts && countsOf(counts) };
    getOrCreate(groups, groupId, () => new Map()).set(partitionKey(described), described);
  }
  return Array.from(groups, ([groupId, found]) => {
    const partitions = [...found.values()].sort((left, right) =>
      left.topic === right.topic ? left.partition - right.partition : left.topic < right.topic ? -1 : 1,
    );
    return { groupId, counts: partitions.map(({ counts }) => counts).reduce(together), partitions };
  }).sort((left, right) => (left.groupId < right.groupId ? -1 : 1));
}

function countsOf({ oldestMs, members, ...counts }: WireCounts): QueueCounts {
  return { ...counts, oldestSeconds: oldestMs / 1000, workers: members };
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
    expiring: left.expiring + right.expiring,
    unread: left.unread + right.unread,
    oldestSeconds: Math.max(left.oldestSeconds, right.oldestSeconds),
    workers: Math.max(left.workers, right.workers),
  };
}
