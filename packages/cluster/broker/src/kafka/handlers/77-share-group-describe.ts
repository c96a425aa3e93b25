import { shareGroupDescribe } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { describedGroups } from './modern-groups.ts';

export function shareGroupDescribeHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(shareGroupDescribe, (request, call) =>
    describedGroups(groups(call), 'share', request, (member) => ({
      memberId: member.memberId,
      rackId: member.rackId,
      memberEpoch: member.epoch,
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscribedTopicNames: member.topics,
      assignment: { topicPartitions: member.assigned },
    })),
  );
}
