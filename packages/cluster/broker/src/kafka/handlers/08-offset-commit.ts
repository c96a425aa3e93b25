import { offsetCommit } from '@moldau/kafka-protocol';
import type { GroupsOf } from '../../requests/services.ts';
import { answeredTopics, offsetsToCommit } from '../committed-topics.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

/** First version that names topics by id. */
const BY_ID_FROM = 10;

export function offsetCommitHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(offsetCommit, async (request, call) => {
    const { apiVersion } = call;
    const { groupId, memberId, groupInstanceId, retentionTimeMs, topics } = request;
    const outcomes = await groups(call).commit(groupId, {
      memberId,
      instanceId: groupInstanceId,
      generation: request.generationIdOrMemberEpoch,
      retentionMs: retentionTimeMs >= 0 ? retentionTimeMs : undefined,
      offsets: offsetsToCommit(topics, apiVersion >= BY_ID_FROM),
    });
    return { topics: answeredTopics(topics, outcomes) };
  });
}
