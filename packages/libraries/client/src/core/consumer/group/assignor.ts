import type { PartitionName } from '../../base/partition-name.ts';

/** Name of an assignor, as in Kafka. All members of a group need one in common. */
export type AssignorName = 'range' | 'cooperative-sticky';

/** Group member as the leader of the group sees it. */
export interface MemberView {
  readonly memberId: string;
  /** Empty if it is not a static member. */
  readonly instanceId: string;
  readonly topics: readonly string[];
  /** Partitions that it still reads, according to its subscription. */
  readonly owned: readonly PartitionName[];
  /** Generation in which these were assigned; -1 if there is none. */
  readonly generation: number;
}

/** Number of partitions by topic. Topics that do not exist are missing or have 0. */
export type PartitionCounts = ReadonlyMap<string, number>;

/** Assigned partitions by member id. Contains every member. */
export type GroupAssignment = ReadonlyMap<string, readonly PartitionName[]>;

/**
 * Algorithm that assigns partitions to members. Pure: the same members and topics give the same assignment, whatever
 * their order.
 */
export interface Assignor {
  readonly name: AssignorName;
  /**
   * Whether members keep their partitions during a rebalance and give up only those that move to another member
   * (KIP-429). Otherwise all members give up all partitions before they join again.
   */
  readonly isCooperative: boolean;
  /** Returns the user data of a member's subscription, which the leader of the group receives. */
  userData(generation: number): Uint8Array | null;
  assign(members: readonly MemberView[], counts: PartitionCounts): GroupAssignment;
}

/**
 * Sorts members: first static members by instance id, then the others by member id. The order of static members stays
 * the same after a restart.
 */
export function inOrder(members: readonly MemberView[]): readonly MemberView[] {
  return [...members].sort((left, right) => {
    if ((left.instanceId === '') !== (right.instanceId === '')) return left.instanceId === '' ? 1 : -1;
    return compare(left.instanceId, right.instanceId) || compare(left.memberId, right.memberId);
  });
}

/** Returns the existing topics to which any member subscribes, sorted. */
export function wantedTopics(members: readonly MemberView[], counts: PartitionCounts): readonly string[] {
  return [...new Set(members.flatMap(({ topics }) => topics))].filter((topic) => (counts.get(topic) ?? 0) > 0).sort();
}

function compare(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
