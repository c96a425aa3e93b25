import { toAssignment } from '@moldau/coordinators';
import { consumerGroupHeartbeat } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { clientHost } from './client-host.ts';
import { heartbeatResponse } from './modern-groups.ts';

/** First version in which clients generate their member ids. */
const OWN_MEMBER_ID_FROM = 1;

export function consumerGroupHeartbeatHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(consumerGroupHeartbeat, async (request, call) => {
    const { groupId, memberId, memberEpoch, instanceId, rackId, rebalanceTimeoutMs, topicPartitions } = request;
    const heartbeat = {
      memberId,
      epoch: memberEpoch,
      instanceId,
      rackId,
      clientId: call.clientId,
      clientHost: clientHost(call),
      rebalanceTimeoutMs,
      topics: request.subscribedTopicNames,
      pattern: request.subscribedTopicRegex,
      assignor: request.serverAssignor,
      owned: topicPartitions && toAssignment(topicPartitions),
    };
    const needsMemberId = call.apiVersion >= OWN_MEMBER_ID_FROM;
    return heartbeatResponse(await groups(call).modernHeartbeat('consumer', groupId, heartbeat, { needsMemberId }));
  });
}
