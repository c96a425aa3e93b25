import type { PartitionName } from '../../base/partition-name.ts';
import {
  type Assignor,
  type GroupAssignment,
  inOrder,
  type MemberView,
  type PartitionCounts,
  wantedTopics,
} from './assignor.ts';

/**
 * Assigns each topic on its own. The partitions are split in order into one range for each reader, and the first ranges
 * may have one more. So partitions with the same number, in topics with equal partition counts, go to the same member:
 * records with the same key meet there. With many topics the first members get more partitions.
 */
export const rangeAssignor: Assignor = { name: 'range', isCooperative: false, userData: () => null, assign };

function assign(members: readonly MemberView[], counts: PartitionCounts): GroupAssignment {
  const assigned = new Map<string, PartitionName[]>(members.map(({ memberId }) => [memberId, []]));
  for (const topic of wantedTopics(members, counts)) {
    const readers = inOrder(members.filter(({ topics }) => topics.includes(topic)));
    const count = counts.get(topic) ?? 0;
    const [share, larger] = [Math.floor(count / readers.length), count % readers.length];
    let next = 0;
    for (const [index, { memberId }] of readers.entries()) {
      const end = next + share + (index < larger ? 1 : 0);
      for (; next < end; next++) assigned.get(memberId)?.push({ topic, partition: next });
    }
  }
  return assigned;
}
