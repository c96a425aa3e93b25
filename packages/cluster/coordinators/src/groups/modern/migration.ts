import { MalformedBytesError } from '@moldau/base';
import { decodeConsumerAssignment } from '@moldau/kafka-protocol';
import type { Group } from '../group.ts';
import type { GroupSnapshot } from '../group-types.ts';
import { type Assignment, NO_PARTITIONS } from './assignment.ts';
import { assignmentByName, encodeAssignment, subscriptionOf } from './classic-members.ts';
import type { ClusterTopics } from './group-draft.ts';
import type { ModernRecord } from './modern-records.ts';
import type { ModernState } from './modern-state.ts';

/**
 * Returns the records that turn a classic group into one whose coordinator assigns the partitions. The members keep
 * their generation as their epoch, and their partitions. Returns undefined if a member is not a consumer.
 */
export function upgradeRecords(
  groupId: string,
  group: Group,
  topics: ClusterTopics,
): readonly ModernRecord[] | undefined {
  const of = { kind: 'modern', type: 'consumer', group: groupId } as const;
  const epoch = group.generation;
  const records: ModernRecord[] = [];
  for (const member of group.members) {
    // The selected protocol comes first, because SyncGroup checks it.
    const protocols = [...member.protocols].sort((left, right) => {
      return Number(right.name === group.protocol) - Number(left.name === group.protocol);
    });
    const subscription = protocols[0] && subscriptionOf(protocols[0].metadata);
    const assigned = assignmentOf(member.assignment, topics);
    if (subscription === undefined || assigned === undefined) return undefined;
    const { memberId, instanceId, clientId, clientHost, rebalanceTimeoutMs, sessionTimeoutMs } = member;
    const told = { instanceId, clientId, clientHost, rebalanceTimeoutMs, rackId: subscription.rackId };
    const subscribed = { topics: [...new Set(subscription.topics)].sort(), pattern: null, assignor: null };
    const value = { ...told, ...subscribed, classic: { sessionTimeoutMs, protocols } };
    const current = { epoch, previousEpoch: epoch, state: 'stable', assigned, revoking: NO_PARTITIONS } as const;
    records.push(
      { ...of, part: 'member', member: memberId, value },
      { ...of, part: 'target', member: memberId, value: assigned },
      { ...of, part: 'current', member: memberId, value: current },
    );
  }
  records.push({ ...of, part: 'epoch', value: epoch }, { ...of, part: 'assignment-epoch', value: epoch });
  return records;
}

/** Returns the classic group that has the same members, which all use the classic protocol, and their partitions. */
export function downgradedGroup(state: ModernState, topics: ClusterTopics, stateSinceMs: number): GroupSnapshot {
  const members = [...state.members].flatMap(([memberId, { classic, ...told }]) => {
    return classic === null ? [] : [{ memberId, classic, told }];
  });
  const names = members[0]?.classic.protocols.map(({ name }) => name) ?? [];
  const protocol = names.find((name) => {
    return members.every(({ classic }) => classic.protocols.some((each) => each.name === name));
  });
  return {
    protocolType: 'consumer',
    generation: state.epoch,
    protocol: protocol ?? null,
    leader: members[0]?.memberId ?? null,
    stateSinceMs,
    members: members.map(({ memberId, classic, told }) => ({
      memberId,
      instanceId: told.instanceId,
      clientId: told.clientId,
      clientHost: told.clientHost,
      rebalanceTimeoutMs: told.rebalanceTimeoutMs,
      sessionTimeoutMs: classic.sessionTimeoutMs,
      subscription: classic.protocols.find(({ name }) => name === protocol)?.metadata ?? new Uint8Array(0),
      assignment: encodeAssignment(state.current(memberId).assigned, topics),
    })),
  };
}

/** Returns undefined if the bytes are not an assignment of Kafka's consumer protocol. */
function assignmentOf(bytes: Uint8Array, topics: ClusterTopics): Assignment | undefined {
  if (bytes.length === 0) return NO_PARTITIONS;
  try {
    return assignmentByName(decodeConsumerAssignment(bytes).assignedPartitions, topics);
  } catch (error) {
    if (!(error instanceof MalformedBytesError)) throw error;
    return undefined;
  }
}
