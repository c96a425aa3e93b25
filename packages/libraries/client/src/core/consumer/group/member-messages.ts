import { type Logger, MalformedBytesError } from '@moldau/base';
import {
  decodeConsumerAssignment,
  decodeConsumerSubscription,
  encodeConsumerAssignment,
  encodeConsumerSubscription,
} from '@moldau/kafka-protocol';
import type { JoinedMember, JoinGroupRequest, MemberAssignment } from '@moldau/proto';
import { byTopic, type PartitionName } from '../../base/partition-name.ts';
import { generationOfUserData } from './cooperative-sticky-assignor.ts';
import type { MemberShare, Subscriber } from './custom-assignor.ts';
import type { GroupMember } from './group-member.ts';
import type { ClientGroupSettings } from './group-settings.ts';

// Messages between members, which the coordinator passes on, in the formats of Kafka's consumer protocol.

const PROTOCOL_TYPE = 'consumer';
/**
 * Version of the subscriptions that are sent. Version 1 adds the owned partitions, version 2 the generation, version 3
 * the rack.
 */
const SUBSCRIPTION_VERSION = 3;
/** Version of the assignments that are sent. All versions have the same format, and all clients support this one. */
const ASSIGNMENT_VERSION = 0;

export function joinRequest(
  settings: ClientGroupSettings,
  topics: readonly string[],
  { memberId, generation, owned }: Pick<GroupMember, 'memberId' | 'generation' | 'owned'>,
): JoinGroupRequest {
  const { groupId, instanceId, sessionTimeoutMs, maxPollIntervalMs, assignors } = settings;
  const subscription = { topics, ownedPartitions: byTopic(owned), generationId: generation, rackId: null };
  return {
    groupId,
    memberId,
    instanceId,
    sessionTimeoutMs,
    rebalanceTimeoutMs: maxPollIntervalMs,
    protocolType: PROTOCOL_TYPE,
    protocols: assignors.map((assignor) => ({
      name: assignor.name,
      metadata: encodeConsumerSubscription(SUBSCRIPTION_VERSION, {
        ...subscription,
        userData: assignor.userData(generation),
      }),
    })),
  };
}

/**
 * Decodes the subscriptions of the members for the leader. A member whose subscription is malformed gets no partitions,
 * so that the other members need not wait for it.
 */
export function viewsOf(members: readonly JoinedMember[], logger: Logger): readonly Subscriber[] {
  return members.map(({ memberId, instanceId, metadata }) => {
    try {
      const { topics, ownedPartitions, generationId, userData } = decodeConsumerSubscription(metadata);
      const generation = generationId >= 0 ? generationId : generationOfUserData(userData);
      return { memberId, instanceId, topics, owned: toPartitionNames(ownedPartitions), generation, userData };
    } catch (error) {
      if (!(error instanceof MalformedBytesError)) throw error;
      logger.warn('consumer.member_unreadable', { memberId, err: error });
      return { memberId, instanceId, topics: [], owned: [], generation: -1, userData: null };
    }
  });
}

export function assignmentsOf(shares: ReadonlyMap<string, MemberShare>): readonly MemberAssignment[] {
  return [...shares].map(([memberId, { partitions, userData }]) => ({
    memberId,
    assignment: encodeConsumerAssignment(ASSIGNMENT_VERSION, { assignedPartitions: byTopic(partitions), userData }),
  }));
}

/** Decodes an assignment. Empty bytes contain no partitions. @throws MalformedBytesError */
export function shareIn(bytes: Uint8Array): MemberShare {
  if (bytes.length === 0) return { partitions: [], userData: null };
  const { assignedPartitions, userData } = decodeConsumerAssignment(bytes);
  return { partitions: toPartitionNames(assignedPartitions), userData };
}

function toPartitionNames(
  topics: readonly { readonly topic: string; readonly partitions: readonly number[] }[],
): readonly PartitionName[] {
  return topics.flatMap(({ topic, partitions }) => partitions.map((partition) => ({ topic, partition })));
}
