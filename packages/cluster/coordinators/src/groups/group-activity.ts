import { MalformedBytesError } from '@moldau/base';
import { decodeConsumerAssignment } from '@moldau/kafka-protocol';
import type { AffectedTopic } from '@moldau/proto';
import type { GroupShard } from './group-shard.ts';
import type { MemberReport, MemberReports } from './member-reports.ts';
import type { ClusterTopics } from './modern/group-draft.ts';
import { describeModern } from './modern/modern-description.ts';

/** Who reads for a consumer group. */
export interface GroupActivity {
  readonly members: readonly ActiveMember[];
  readonly isRebalancing: boolean;
  /** Its generation or epoch. Each one began with a rebalance. */
  readonly generation: number;
  /** Time since the last member left; undefined if the group has members, or never had any. */
  readonly emptyMs: number | undefined;
  /** Returns the time since the last commit for the partition; 0 without one. */
  commitAgeMs(topic: string, partition: number): number;
}

export interface ActiveMember extends MemberReport {
  readonly clientId: string;
  readonly clientHost: string;
  /** Undefined if its assignment has another format than that of consumers. */
  readonly topics: readonly AffectedTopic[] | undefined;
}

/** An assignment is read in every step, and changes rarely. */
const decoded = new WeakMap<Uint8Array, ActiveMember['topics']>();

export function groupActivity(
  shard: GroupShard,
  groupId: string,
  names: ClusterTopics,
  reports: MemberReports,
): GroupActivity {
  const { ageMs } = shard;
  const offsets = shard.offsets.get(groupId);
  const commitAgeMs = (topic: string, partition: number): number =>
    Math.max(0, ageMs - (offsets?.committed(topic, partition)?.committedMs ?? ageMs));
  const modern = shard.modern.groups.get(groupId);
  if (modern !== undefined) {
    const members = describeModern(modern, names).members.map(({ memberId, clientId, clientHost, assigned }) => {
      return {
        ...reports.of(groupId, memberId),
        clientId,
        clientHost,
        topics: assigned.map(({ topicName: topic, partitions }) => ({ topic, partitions })),
      };
    });
    const emptyMs = modern.emptySinceMs === undefined ? undefined : ageMs - modern.emptySinceMs;
    const isRebalancing = members.length > 0 && modern.state !== 'Stable';
    return { members, isRebalancing, generation: modern.stored.epoch, emptyMs, commitAgeMs };
  }
  const group = shard.groups.get(groupId);
  const members = [...(group?.members ?? [])].map(({ memberId, clientId, clientHost, assignment }) => {
    return {
      ...reports.of(groupId, memberId),
      clientId,
      clientHost,
      topics: group?.protocolType === 'consumer' ? assignedTopics(assignment) : undefined,
    };
  });
  const hasEmptied = group?.state === 'Empty' && group.protocolType !== null && group.stateSinceMs >= 0;
  const emptyMs = hasEmptied ? ageMs - group.stateSinceMs : undefined;
  const isRebalancing = members.length > 0 && group?.state !== 'Stable';
  return { members, isRebalancing, generation: group?.generation ?? 0, emptyMs, commitAgeMs };
}

function assignedTopics(assignment: Uint8Array): ActiveMember['topics'] {
  if (assignment.length === 0) return [];
  try {
    if (!decoded.has(assignment)) decoded.set(assignment, decodeConsumerAssignment(assignment).assignedPartitions);
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    decoded.set(assignment, undefined);
  }
  return decoded.get(assignment);
}
