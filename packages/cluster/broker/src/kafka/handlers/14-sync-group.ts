import { outcomeNumber } from '@moldau/base';
import { rejectedSync } from '@moldau/coordinators';
import { syncGroup } from '@moldau/kafka-protocol';
import { type CutOffView, whileCoordinator } from '../../requests/groups/cut-off-coordinators.ts';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

export function syncGroupHandler(groups: GroupsOf, view: CutOffView): KafkaHandler {
  return kafkaHandler(syncGroup, async (request, call) => {
    const { groupId, memberId, groupInstanceId, generationId, protocolType, protocolName } = request;
    const pending = groups(call).sync(groupId, {
      memberId,
      instanceId: groupInstanceId,
      generation: generationId,
      protocolType,
      protocol: protocolName,
      // The group keeps the assignments. Copy them: views would keep the whole request in memory.
      assignments: new Map(request.assignments.map((each) => [each.memberId, new Uint8Array(each.assignment)])),
    });
    const response = (await whileCoordinator(view, groupId, pending)) ?? rejectedSync('NOT_COORDINATOR');
    return {
      errorCode: outcomeNumber(response.error),
      protocolType: response.protocolType,
      protocolName: response.protocol,
      assignment: response.assignment,
    };
  });
}
