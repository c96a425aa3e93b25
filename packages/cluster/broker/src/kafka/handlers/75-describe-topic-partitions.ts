import { errorNumber, topicNameProblem } from '@moldau/base';
import { describeTopicPartitions, type RequestOf, type ResponseInput, ZERO_UUID } from '@moldau/kafka-protocol';
import { isInternalTopic, type TopicImage, topicByName } from '@moldau/metadata';
import type { Access } from '../../access/authorization/access.ts';
import type { RequestContext } from '../../requests/request-context.ts';
import { topicOperations } from '../authorized-operations.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { partitionFacts } from '../partition-facts.ts';

type Request = RequestOf<typeof describeTopicPartitions>;
type Response = ResponseInput<typeof describeTopicPartitions>;
type Topic = Response['topics'][number];

/** Maximum number of partitions in one page (Kafka's `max.request.partition.size.limit`). */
const PARTITIONS_MAX = 2000;

export function describeTopicPartitionsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(describeTopicPartitions, (request, call) =>
    page(context.requests, context.authorizer.admit(call), request),
  );
}

function page(requests: RequestContext, access: Access, { topics, responsePartitionLimit, cursor }: Request): Response {
  const image = requests.image();
  const names =
    topics.length === 0
      ? [...image.topics.values()].map(({ name }) => name).filter((name) => access.allows('describeTopic', name))
      : topics.map(({ name }) => name);
  const from = cursor?.topicName ?? '';
  const wanted = [...new Set(names)].filter((name) => name >= from).sort(byBytes);
  const described: Topic[] = [];
  let room = Math.max(1, Math.min(responsePartitionLimit, PARTITIONS_MAX));
  for (const name of wanted) {
    const topic = access.allows('describeTopic', name) ? topicByName(image, name) : undefined;
    if (topic === undefined) {
      described.push(missingTopic(access, name));
      continue;
    }
    const start = name === cursor?.topicName ? Math.max(0, cursor.partitionIndex) : 0;
    if (room === 0) return { topics: described, nextCursor: { topicName: name, partitionIndex: start } };
    const end = Math.min(topic.partitions.length, start + room);
    described.push({
      ...describe(requests, topic, { start, end }),
      topicAuthorizedOperations: topicOperations(access, name),
    });
    room -= Math.max(0, end - start);
    if (end < topic.partitions.length) {
      return { topics: described, nextCursor: { topicName: name, partitionIndex: end } };
    }
  }
  return { topics: described };
}

function describe(
  { image, peerSilence }: RequestContext,
  topic: TopicImage,
  of: { readonly start: number; readonly end: number },
): Topic {
  return {
    errorCode: 0,
    name: topic.name,
    topicId: topic.topicId,
    isInternal: isInternalTopic(topic.name),
    partitions: topic.partitions.slice(of.start, of.end).map((state) => ({
      ...partitionFacts(image(), state, peerSilence),
      eligibleLeaderReplicas: state.elr,
      lastKnownElr: [],
    })),
  };
}

function missingTopic(access: Access, name: string): Topic {
  const isValid = topicNameProblem(name) === undefined;
  const missing = isValid ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION';
  const errorCode = errorNumber(access.rejection('describeTopic', name)?.code ?? missing);
  return { errorCode, name, topicId: ZERO_UUID, partitions: [] };
}

/** Compares names like the cursor comparison does, without a locale, so the order is the same on every broker. */
function byBytes(left: string, right: string): number {
  return left < right ? -1 : left > right ? 1 : 0;
}
