import { shareGroupHeartbeat } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { clientHost } from './client-host.ts';
import { heartbeatResponse } from './modern-groups.ts';

export function shareGroupHeartbeatHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(shareGroupHeartbeat, async (request, call) => {
    const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request;
    const heartbeat = {
      memberId,
      epoch: memberEpoch,
      instanceId: null,
      rackId,
      clientId: call.clientId,
      clientHost: clientHost(call),
      rebalanceTimeoutMs: -1,
      topics: subscribedTopicNames,
      pattern: null,
      assignor: null,
      owned: null,
    };
    return heartbeatResponse(await groups(call).modernHeartbeat('share', groupId, heartbeat, { needsMemberId: true }));
  });
}
