import { NO_LEADER_EPOCH, type Offset, outcomeNumber } from '@moldau/base';
import type { FetchedTopic, PartitionsWanted } from '@moldau/coordinators';
import { offsetFetch } from '@moldau/kafka-protocol';
import { type ClientGroups, rejectedTopic } from '../../requests/groups/client-groups.ts';
import { Repeats } from '../../requests/limits/repeats.ts';
import type { GroupsOf } from '../../requests/services.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';

const NO_OFFSET: Offset = -1;
/** First version with several groups. */
const GROUPS_FROM = 8;
/** First version that names topics by id. */
const BY_ID_FROM = 10;
/** First version with an error code for the whole group. */
const GROUP_ERROR_FROM = 2;

export function offsetFetchHandler(groups: GroupsOf): KafkaHandler {
  return kafkaHandler(offsetFetch, (request, call) => {
    const { apiVersion } = call;
    const { requireStable } = request;
    const repeats = new Repeats();
    const fetch = (groupId: string, topics: readonly TopicAsked[] | null): ReturnType<typeof fetchGroup> => {
      const response = fetchGroup(groups(call), groupId, topics, { apiVersion, requireStable });
      // Only metadata makes the response for a named partition larger than its name.
      for (const { topicId, partitions } of topics === null ? [] : response.topics)
        for (const { partitionIndex, metadata } of partitions)
          if (metadata !== '') repeats.answer(`${topicId} ${partitionIndex} ${groupId}`, metadata);
      return topics === null ? repeats.answer(groupId, response) : response;
    };
    if (apiVersion >= GROUPS_FROM) {
      return {
        groups: request.groups.map(({ groupId, memberId, memberEpoch, topics }) => {
          // Requests from outside the group name no member.
          const isMember = memberId !== null && memberEpoch >= 0;
          const error = isMember ? groups(call).offsetFetchFault(groupId, memberId, memberEpoch) : undefined;
          if (error !== undefined) return { groupId, topics: [], errorCode: outcomeNumber(error) };
          return fetch(groupId, topics);
        }),
      };
    }
    const { topics, errorCode } = fetch(request.groupId, request.topics);
    return { topics, errorCode };
  });
}

interface TopicAsked {
  readonly name: string;
  readonly topicId?: string;
  readonly partitionIndexes: readonly number[];
}

function fetchGroup(
  groups: ClientGroups,
  groupId: string,
  asked: readonly TopicAsked[] | null,
  { apiVersion, requireStable }: { readonly apiVersion: number; readonly requireStable: boolean },
) {
  const wanted =
    asked?.map(({ name, topicId = '', partitionIndexes }): PartitionsWanted => {
      return { topic: apiVersion >= BY_ID_FROM ? '' : name, topicId, partitions: partitionIndexes };
    }) ?? null;
  const found = groups.fetchOffsets(groupId, wanted, { requireStable });
  if (found.error === undefined)
    return { groupId, topics: found.topics.map(answerTopic), errorCode: outcomeNumber(undefined) };
  const rejected = apiVersion >= GROUP_ERROR_FROM ? [] : (wanted ?? []).map((each) => rejectedTopic(each, found.error));
  return { groupId, topics: rejected.map(answerTopic), errorCode: outcomeNumber(found.error) };
}

function answerTopic({ topic, topicId, partitions }: FetchedTopic) {
  return {
    name: topic,
    topicId,
    partitions: partitions.map(({ partition, entry, error }) => ({
      partitionIndex: partition,
      committedOffset: entry?.offset ?? NO_OFFSET,
      committedLeaderEpoch: entry?.leaderEpoch ?? NO_LEADER_EPOCH,
      metadata: entry?.metadata ?? '',
      errorCode: outcomeNumber(error),
    })),
  };
}
