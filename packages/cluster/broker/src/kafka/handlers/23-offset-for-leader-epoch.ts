import { type ErrorCode, errorNumber } from '@moldau/base';
import { offsetForLeaderEpoch, type RequestOf, type ResponseInput } from '@moldau/kafka-protocol';
import type { Access } from '../../access/authorization/access.ts';
import { epochFault, isLedHere, notLedHere } from '../../requests/leadership.ts';
import { type KafkaContext, topicFor } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

type Topic = RequestOf<typeof offsetForLeaderEpoch>['topics'][number];
type EpochEnd = ResponseInput<typeof offsetForLeaderEpoch>['topics'][number]['partitions'][number];

export function offsetForLeaderEpochHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(offsetForLeaderEpoch, ({ topics }, call) => {
    const access = context.authorizer.admit(call);
    return {
      topics: topics.map(({ topic, partitions }) => ({
        topic,
        partitions: partitions.map((asked) => epochEnd(context, access, topic, asked)),
      })),
    };
  });
}

function epochEnd(
  { requests }: KafkaContext,
  access: Access,
  name: string,
  { partition: number, currentLeaderEpoch, leaderEpoch }: Topic['partitions'][number],
): EpochEnd {
  const rejected = (code: ErrorCode): EpochEnd => ({ errorCode: errorNumber(code), partition: number });
  const topic = topicFor(requests, access, 'findEpochEnd', { name });
  if ('code' in topic) return rejected(topic.code);
  const { topicId } = topic;
  const partition = requests.partition(topicId, number);
  if (!isLedHere(partition)) return rejected(notLedHere(requests, { topicId, partition: number }).code);
  const fault = epochFault(currentLeaderEpoch, partition.leader.leaderEpoch);
  if (fault !== undefined) return rejected(fault.code);
  // An epoch from before a failover may be one of the mirror's source, whose log agrees with this one up to the failover.
  const { failoverEpoch = 0 } = partition.state;
  const end = partition.history.endOffsetFor(leaderEpoch < 0 ? leaderEpoch : Math.max(leaderEpoch, failoverEpoch - 1));
  return {
    errorCode: 0,
    partition: number,
    leaderEpoch: end === undefined ? -1 : Math.min(end.epoch, leaderEpoch),
    endOffset: end?.endOffset ?? -1,
  };
}
