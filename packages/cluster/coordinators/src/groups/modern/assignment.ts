import type { PartitionId, TopicId } from '@moldau/base';

/** Partitions by topic id, in ascending order. Topics without partitions are left out. */
export type Assignment = ReadonlyMap<TopicId, readonly PartitionId[]>;

export const NO_PARTITIONS: Assignment = new Map();

/** Returns the partitions for which `keeps` is true. */
export function filterAssignment(
  assignment: Assignment,
  keeps: (topicId: TopicId, partition: PartitionId) => boolean,
): Assignment {
  const kept = new Map<TopicId, readonly PartitionId[]>();
  for (const [topicId, partitions] of assignment) {
    const some = partitions.filter((partition) => keeps(topicId, partition));
    if (some.length > 0) kept.set(topicId, some);
  }
  return kept;
}

export function inAssignment(assignment: Assignment, topicId: TopicId, partition: PartitionId): boolean {
  return assignment.get(topicId)?.includes(partition) ?? false;
}

/** Returns the partitions of both assignments, which must not overlap. */
export function mergeAssignments(one: Assignment, other: Assignment): Assignment {
  if (other.size === 0) return one;
  const merged = new Map(one);
  for (const [topicId, partitions] of other) {
    const all = [...(merged.get(topicId) ?? []), ...partitions];
    merged.set(
      topicId,
      all.sort((left, right) => left - right),
    );
  }
  return merged;
}

export function sameAssignment(one: Assignment, other: Assignment): boolean {
  if (one === other) return true;
  if (one.size !== other.size) return false;
  for (const [topicId, partitions] of one) {
    const others = other.get(topicId);
    if (others?.length !== partitions.length) return false;
    if (partitions.some((partition, index) => partition !== others[index])) return false;
  }
  return true;
}

/** Whether every partition of `part` is in `whole`. */
export function isPartOf(part: Assignment, whole: Assignment): boolean {
  for (const [topicId, partitions] of part) {
    if (partitions.some((partition) => !inAssignment(whole, topicId, partition))) return false;
  }
  return true;
}

/** Whether the two have a partition in common. */
export function overlap(one: Assignment, other: Assignment): boolean {
  for (const [topicId, partitions] of one) {
    if (partitions.some((partition) => inAssignment(other, topicId, partition))) return true;
  }
  return false;
}

export function assignmentSize(assignment: Assignment): number {
  let size = 0;
  for (const partitions of assignment.values()) size += partitions.length;
  return size;
}
