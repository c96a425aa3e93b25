import { consumerGroupDescribe } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { describedGroups } from './modern-groups.ts';

/** Protocol of a member, as the response names it. */
const CLASSIC = 0;
const CONSUMER = 1;

export function consumerGroupDescribeHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(consumerGroupDescribe, (request, call) =>
    describedGroups(groups(call), 'consumer', request, (member) => ({
      memberId: member.memberId,
      instanceId: member.instanceId,
      rackId: member.rackId,
      memberEpoch: member.epoch,
      clientId: member.clientId,
      clientHost: member.clientHost,
      subscribedTopicNames: member.topics,
      subscribedTopicRegex: member.pattern,
      assignment: { topicPartitions: member.assigned },
      targetAssignment: { topicPartitions: member.target },
      memberType: member.classic === null ? CONSUMER : CLASSIC,
    })),
  );
}
