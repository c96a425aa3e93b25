import { errorNumber, NO_ERROR } from '@moldau/base';
import {
  consumerGroupDescribe,
  describeGroups,
  encodeConsumerAssignment,
  encodeConsumerSubscription,
  type ResponseOf,
} from '@moldau/kafka-protocol';
import { DescribeGroupResponse } from '@moldau/proto';
import { unlessMissing } from '../connection/missing-requests.ts';
import type { KafkaCallContext } from './kafka-call.ts';

type ClassicGroup = ResponseOf<typeof describeGroups>['groups'][number];
type ModernGroup = ResponseOf<typeof consumerGroupDescribe>['groups'][number];

const GROUP_ID_NOT_FOUND = errorNumber('GROUP_ID_NOT_FOUND');

/** Describes groups in the order of the ids. Those whose coordinator assigns the partitions need a second request. */
export async function groupDescriptions(
  groupIds: readonly string[],
  context: KafkaCallContext,
): Promise<readonly DescribeGroupResponse[]> {
  const { groups } = await context.ask(describeGroups, () => ({ groups: groupIds }));
  const found = new Map(groups.map((group) => [group.groupId, fromClassic(group)]));
  const missing = groupIds.filter((groupId) => found.get(groupId)?.errorCode === GROUP_ID_NOT_FOUND);
  for (const group of await modernGroups(missing, context)) found.set(group.groupId, fromModern(group));
  return groupIds.map((groupId) => found.get(groupId) ?? rejected(errorNumber('UNKNOWN_SERVER_ERROR')));
}

async function modernGroups(groupIds: readonly string[], { ask }: KafkaCallContext): Promise<readonly ModernGroup[]> {
  if (groupIds.length === 0) return [];
  // A broker without this request has no such groups (KIP-848).
  const response = await unlessMissing(
    ask(consumerGroupDescribe, () => ({ groupIds, includeAuthorizedOperations: false })),
  );
  return (response?.groups ?? []).filter(({ errorCode }) => errorCode !== errorNumber('UNSUPPORTED_VERSION'));
}

function fromClassic(group: ClassicGroup): DescribeGroupResponse {
  // Up to version 5, Kafka returns the state `Dead` for a group that does not exist.
  if (group.errorCode === NO_ERROR && group.groupState === 'Dead') return rejected(GROUP_ID_NOT_FOUND);
  return {
    errorCode: group.errorCode,
    state: group.groupState,
    protocolType: group.protocolType,
    protocol: group.protocolData,
    // Kafka does not return the generation.
    generation: -1,
    members: group.members.map((member) => ({
      memberId: member.memberId,
      instanceId: member.groupInstanceId ?? '',
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscription: member.memberMetadata,
      assignment: member.memberAssignment,
    })),
  };
}

function fromModern({ errorCode, groupState, groupEpoch, assignorName, members }: ModernGroup): DescribeGroupResponse {
  return {
    errorCode,
    state: groupState === 'Assigning' ? 'Reconciling' : groupState,
    protocolType: 'consumer',
    protocol: assignorName,
    generation: groupEpoch,
    members: members.map(({ memberId, instanceId, clientId, clientHost, subscribedTopicNames, assignment }) => ({
      memberId,
      instanceId: instanceId ?? '',
      clientId,
      clientHost,
      subscription: encodeConsumerSubscription(0, { topics: subscribedTopicNames }),
      assignment: encodeConsumerAssignment(0, {
        assignedPartitions: assignment.topicPartitions.map(({ topicName: topic, partitions }) => ({
          topic,
          partitions,
        })),
        userData: null,
      }),
    })),
  };
}

function rejected(errorCode: number): DescribeGroupResponse {
  return DescribeGroupResponse.create({ errorCode, generation: -1 });
}
