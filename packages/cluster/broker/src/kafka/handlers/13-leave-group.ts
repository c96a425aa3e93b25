import { outcomeNumber } from '@moldau/base';
import { leaveGroup, PROCESS_ENDED_REASON } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** First version with several members. */
const BATCHED_FROM = 3;

export function leaveGroupHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(leaveGroup, ({ groupId, memberId, members }, call) => {
    const { apiVersion } = call;
    const isBatched = apiVersion >= BATCHED_FROM;
    const leaving = isBatched
      ? members.map((each) => ({
          memberId: each.memberId,
          instanceId: each.groupInstanceId,
          hasEnded: each.reason === PROCESS_ENDED_REASON,
        }))
      : [{ memberId, instanceId: null }];
    const left = groups(call).leave(groupId, leaving);
    if (left.error !== undefined) return { errorCode: outcomeNumber(left.error), members: [] };
    if (!isBatched) return { errorCode: outcomeNumber(left.outcomes[0]), members: [] };
    return {
      errorCode: outcomeNumber(undefined),
      members: leaving.map((each, index) => ({
        memberId: each.memberId,
        groupInstanceId: each.instanceId,
        errorCode: outcomeNumber(left.outcomes[index]),
      })),
    };
  });
}
