import { outcomeNumber } from '@moldau/base';
import { listGroups } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function listGroupsHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(listGroups, ({ statesFilter, typesFilter }, call) => {
    const { groups: all, isLoading } = groups(call).list();
    const states = new Set(statesFilter.map((state) => state.toLowerCase()));
    const types = new Set(typesFilter.map((type) => type.toLowerCase()));
    const found = all.filter(({ state, type }) => {
      return (states.size === 0 || states.has(state.toLowerCase())) && (types.size === 0 || types.has(type));
    });
    return {
      errorCode: outcomeNumber(isLoading ? 'COORDINATOR_LOAD_IN_PROGRESS' : undefined),
      groups: found.map(({ groupId, protocolType, state, type }) => ({
        groupId,
        protocolType,
        groupState: state,
        groupType: type,
      })),
    };
  });
}
