import { NO_ERROR, outcomeNumber } from '@moldau/base';
import { NO_BYTES } from '@moldau/coordinators';
import { describeGroups, type ResponseInput } from '@moldau/kafka-protocol';
import type { ClientGroups } from '../../requests/groups/client-groups.ts';
import { Repeats } from '../../requests/limits/repeats.ts';
import type { GroupsOf } from '../../requests/services.ts';
import { groupOperations, OPERATIONS_NOT_REQUESTED } from '../authorized-operations.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** First version in which an unknown group is an error. Older versions describe it as dead. */
const NOT_FOUND_FROM = 6;

type Described = ResponseInput<typeof describeGroups>['groups'][number];

export function describeGroupsHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(describeGroups, ({ groups: ids, includeAuthorizedOperations }, call) => {
    const repeats = new Repeats();
    const responses = ids.map((groupId) => {
      const own = groups(call);
      const described = describe(own, groupId, call.apiVersion);
      const areShown = includeAuthorizedOperations && described.errorCode === NO_ERROR;
      return repeats.answer(groupId, {
        ...described,
        authorizedOperations: areShown ? groupOperations(own.access, groupId) : OPERATIONS_NOT_REQUESTED,
      });
    });
    return { groups: responses };
  });
}

function describe(groups: ClientGroups, groupId: string, apiVersion: number): Described {
  const found = groups.describe(groupId);
  const nothing = { groupId, protocolType: '', protocolData: '', members: [] };
  if (found.error === 'GROUP_ID_NOT_FOUND') {
    const error = apiVersion >= NOT_FOUND_FROM ? found.error : undefined;
    const errorMessage = error && `Group ${groupId} not found.`;
    return { ...nothing, errorCode: outcomeNumber(error), errorMessage: errorMessage ?? null, groupState: 'Dead' };
  }
  if (found.error !== undefined) return { ...nothing, errorCode: outcomeNumber(found.error), groupState: '' };
  const { group } = found;
  // During a rebalance members have no assignment, and their subscriptions may still change.
  const isStable = group.state === 'Stable';
  return {
    errorCode: outcomeNumber(undefined),
    groupId,
    groupState: group.state,
    protocolType: group.protocolType,
    protocolData: isStable ? (group.protocol ?? '') : '',
    members: group.members.map((each) => ({
      memberId: each.memberId,
      groupInstanceId: each.instanceId,
      clientId: each.clientId,
      clientHost: each.clientHost,
      memberMetadata: isStable ? each.subscription : NO_BYTES,
      memberAssignment: isStable ? each.assignment : NO_BYTES,
    })),
  };
}
