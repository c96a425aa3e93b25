import type { AbortSignalLike } from '@moldau/base';
import { checkList, checkPartition } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import { partitionKey } from '../base/partition-name.ts';
import { checkTopicName } from '../base/topic-name.ts';
import type { ClusterMetadata } from '../cluster/cluster-metadata.ts';
import type { Assignment } from './consumer-options.ts';
import { type OnUnreadable, PartitionReader } from './fetch/partition-reader.ts';
import { checkStart, checkStartEpoch } from './fetch/start-position.ts';

/** @throws MoldauError INVALID_ARGUMENT */
export function checkAssignments(assignments: readonly Assignment[]): void {
  if (assignments === undefined) {
    const advice = 'a consumer needs the options group and topics, or assignments';
    throw new MoldauError('INVALID_ARGUMENT', `assignments must be a list, not undefined: ${advice}`);
  }
  checkList('assignments', assignments);
  if (assignments.length === 0) throw new MoldauError('INVALID_ARGUMENT', 'assignments must not be empty');
  for (const [index, { topic, partition, from, leaderEpoch }] of assignments.entries()) {
    checkTopicName(topic);
    if (partition !== undefined) checkPartition(`assignments[${index}].partition`, partition);
    checkStart(from);
    if (leaderEpoch === undefined) continue;
    const name = `assignments[${index}].leaderEpoch`;
    if (partition === undefined || typeof from !== 'bigint')
      throw new MoldauError('INVALID_ARGUMENT', `${name} needs a partition, and an offset as from`);
    checkStartEpoch(name, leaderEpoch, from);
  }
}

/**
 * Creates a reader for each assigned partition.
 *
 * @throws MoldauError UNKNOWN_TOPIC_OR_PARTITION, INVALID_ARGUMENT, UNREACHABLE, CLOSED
 */
export async function readersForAssignments(
  metadata: ClusterMetadata,
  assignments: readonly Assignment[],
  options: {
    readonly timeoutMs: number;
    readonly missingMs: number | undefined;
    readonly signal: AbortSignalLike;
    readonly onUnreadable: OnUnreadable | undefined;
  },
): Promise<readonly PartitionReader[]> {
  const { timeoutMs, missingMs, signal, onUnreadable } = options;
  const readers = new Map<string, PartitionReader>();
  for (const { topic, partition, from, leaderEpoch } of assignments) {
    const partitionsMin = partition === undefined ? Number.POSITIVE_INFINITY : partition + 1;
    const lookUp = () => metadata.awaitTopic(topic, { timeoutMs, missingMs, signal, partitionsMin });
    // A limit that the application has set holds for silent brokers too.
    const known = await (missingMs === undefined ? metadata.patiently(lookUp, { signal }) : lookUp());
    const all = Array.from({ length: known.partitionCount }, (_, index) => index);
    for (const each of partition === undefined ? all : [partition]) {
      if (!all.includes(each)) {
        const range = `topic ${topic} has partitions 0 to ${known.partitionCount - 1}, not ${each}`;
        throw new MoldauError('INVALID_ARGUMENT', range, { topic, partition: each });
      }
      const key = partitionKey({ topic, partition: each });
      if (readers.has(key)) {
        const twice = `partition ${each} of topic ${topic} is assigned twice`;
        throw new MoldauError('INVALID_ARGUMENT', twice, { topic, partition: each });
      }
      const reader = new PartitionReader(topic, each, { start: from, onUnreadable });
      reader.startEpoch = leaderEpoch ?? -1;
      readers.set(key, reader);
    }
  }
  return [...readers.values()];
}
