import { type ErrorCode, NO_ERROR, outcomeNumber } from '@moldau/base';
import {
  type DescribedMember,
  fromAssignment,
  type ModernGroupType,
  type ModernHeartbeatOutcome,
} from '@moldau/coordinators';
import type { ClientGroups } from '../../requests/groups/client-groups.ts';
import { Repeats } from '../../requests/limits/repeats.ts';
import { groupOperations, OPERATIONS_NOT_REQUESTED } from '../authorized-operations.ts';

// Responses that consumer groups of KIP-848 and share groups have in common.

interface HeartbeatResponse {
  readonly errorCode: number;
  readonly errorMessage?: string;
  readonly memberId?: string;
  readonly memberEpoch: number;
  readonly heartbeatIntervalMs: number;
  readonly assignment?: { readonly topicPartitions: ReturnType<typeof fromAssignment> } | null;
}

export function heartbeatResponse(response: ModernHeartbeatOutcome): HeartbeatResponse {
  const { heartbeatIntervalMs } = response;
  if (response.error !== undefined) {
    return {
      errorCode: outcomeNumber(response.error),
      errorMessage: response.message,
      memberEpoch: 0,
      heartbeatIntervalMs,
    };
  }
  return {
    errorCode: outcomeNumber(undefined),
    memberId: response.memberId,
    memberEpoch: response.epoch,
    heartbeatIntervalMs,
    assignment: response.assignment && { topicPartitions: fromAssignment(response.assignment) },
  };
}

const DENIALS: Partial<Record<ErrorCode, string>> = {
  GROUP_AUTHORIZATION_FAILED: 'The client may not describe this group.',
  TOPIC_AUTHORIZATION_FAILED: 'The group reads topics that the client may not describe.',
};

interface DescribedGroup<M> {
  readonly errorCode: number;
  readonly errorMessage?: string;
  readonly groupId: string;
  readonly groupState: string;
  readonly groupEpoch: number;
  readonly assignmentEpoch: number;
  readonly assignorName: string;
  readonly members: M[];
  readonly authorizedOperations?: number;
}

/** Describes the groups of one type. @param describe returns a member as the response contains it */
export function describedGroups<M>(
  groups: ClientGroups,
  type: ModernGroupType,
  request: { readonly groupIds: readonly string[]; readonly includeAuthorizedOperations: boolean },
  describe: (member: DescribedMember) => M,
): { readonly groups: DescribedGroup<M>[] } {
  const describeGroup = (groupId: string): DescribedGroup<M> => {
    const found = groups.describeModern(type, groupId);
    if (found.error !== undefined) {
      const errorMessage =
        DENIALS[found.error] ?? `Group ${groupId} is not a ${type} group that this broker coordinates.`;
      const nothing = { groupState: '', groupEpoch: 0, assignmentEpoch: 0, assignorName: '', members: [] };
      return { ...nothing, errorCode: outcomeNumber(found.error), errorMessage, groupId };
    }
    const { state, epoch, assignor, members } = found.group;
    return {
      errorCode: NO_ERROR,
      groupId,
      groupState: state,
      groupEpoch: epoch,
      assignmentEpoch: epoch,
      assignorName: assignor,
      members: members.map(describe),
      authorizedOperations: request.includeAuthorizedOperations
        ? groupOperations(groups.access, groupId)
        : OPERATIONS_NOT_REQUESTED,
    };
  };
  const repeats = new Repeats();
  return { groups: request.groupIds.map((groupId) => repeats.answer(groupId, describeGroup(groupId))) };
}
