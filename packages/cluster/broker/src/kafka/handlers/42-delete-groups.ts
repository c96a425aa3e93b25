import { outcomeNumber } from '@moldau/base';
import { deleteGroups } from '@moldau/kafka-protocol';
import { mapGroups } from '../../requests/groups/map-groups.ts';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function deleteGroupsHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(deleteGroups, async ({ groupsNames }, call) => ({
    // Like Kafka, the broker answers once for a group that is named several times.
    results: await mapGroups([...new Set(groupsNames)], async (groupId) => ({
      groupId,
      errorCode: outcomeNumber(await groups(call).deleteGroup(groupId)),
    })),
  }));
}
