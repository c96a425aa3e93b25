import { outcomeNumber } from '@moldau/base';
import { heartbeat } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function heartbeatHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(heartbeat, ({ groupId, generationId, memberId, groupInstanceId }, call) => ({
    errorCode: outcomeNumber(
      groups(call).heartbeat(groupId, { memberId, instanceId: groupInstanceId, generation: generationId }),
    ),
  }));
}
