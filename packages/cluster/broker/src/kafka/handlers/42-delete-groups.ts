import { deleteGroups } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { outcomeNumber } from '../kafka-errors.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function deleteGroupsHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(deleteGroups, async ({ groupsNames }, call) => ({
    results: await Promise.all(
      groupsNames.map(async (groupId) => ({
        groupId,
        errorCode: outcomeNumber(await groups(call).deleteGroup(groupId)),
      })),
    ),
  }));
}
