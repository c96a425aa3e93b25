import { txnOffsetCommit } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { answeredTopics, offsetsToCommit } from '../committed-topics.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** First version whose producers leave it to the coordinator to add the partition to the transaction (KIP-890). */
const ADDED_FROM = 5;
/** First version that names topics by id. */
const BY_ID_FROM = 6;

export function txnOffsetCommitHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(txnOffsetCommit, async (request, call) => {
    const { apiVersion } = call;
    const { transactionalId, producerId, producerEpoch, memberId, groupInstanceId, topics } = request;
    const outcomes = await groups(call).commitInTransaction(request.groupId, {
      transactionalId,
      producerId,
      producerEpoch,
      verifyOnly: apiVersion < ADDED_FROM,
      memberId,
      instanceId: groupInstanceId,
      generation: request.generationIdOrMemberEpoch,
      offsets: offsetsToCommit(topics, apiVersion >= BY_ID_FROM),
    });
    return { topics: answeredTopics(topics, outcomes) };
  });
}
