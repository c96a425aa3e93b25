import { type ErrorCode, errorNumber, type TopicId, topicNameProblem } from '@moldau/base';
import { metadata, type RequestOf, type ResponseInput, ZERO_UUID } from '@moldau/kafka-protocol';
import {
  drainedZones,
  isInternalTopic,
  preferredZones,
  type TopicImage,
  topicById,
  topicByName,
} from '@moldau/metadata';
import type { Access } from '../../access/authorization/access.ts';
import type { RequestContext } from '../../requests/request-context.ts';
import { clusterOperations, OPERATIONS_NOT_REQUESTED, topicOperations } from '../authorized-operations.ts';
import { createMissing } from '../auto-creation.ts';
import { type KafkaContext, type KafkaNode, kafkaNode, liveKafkaNodes } from '../kafka-context.ts';
import { type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { partitionFacts } from '../partition-facts.ts';

type MetadataRequest = RequestOf<typeof metadata>;
type MetadataResponse = ResponseInput<typeof metadata>;
type Topic = MetadataResponse['topics'][number];

/** The requested topics without duplicates. */
type Wanted =
  { readonly kind: 'all' } | { readonly kind: 'some'; readonly names: Set<string>; readonly ids: Set<TopicId> };

interface Asking {
  readonly wanted: Wanted;
  readonly listener: string;
  readonly access: Access;
  /** Missing topics that the client may not create. */
  readonly denied: ReadonlySet<string>;
}

export function metadataHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(metadata, (request, call) => {
    const access = context.authorizer.admit(call);
    const { apiVersion, listener } = call;
    const wanted = wantedTopics(request, apiVersion);
    const image = context.requests.image();
    const missing =
      wanted.kind === 'some' && request.allowAutoTopicCreation
        ? [...wanted.names].filter(
            (name) => topicByName(image, name) === undefined && access.allows('describeTopic', name),
          )
        : [];
    const respond = (denied: ReadonlySet<string>): MetadataResponse | Promise<MetadataResponse> =>
      withCertainLeaders(context, () => describe(context, request, { wanted, listener, access, denied }));
    return missing.length === 0 ? respond(new Set()) : createMissing(context, call, access, missing).then(respond);
  });
}

/**
 * Delays a response that would name a leader which may just have died. A client asks at the moment when it loses its
 * leader. If it gets the same one, it asks again only after its own interval, which is longer than the election.
 */
function withCertainLeaders(
  { departures }: KafkaContext,
  describeNow: () => MetadataResponse,
): MetadataResponse | Promise<MetadataResponse> {
  const response = describeNow();
  const doubts = departures.doubtsAbout((brokerId) =>
    response.topics.some(({ partitions }) => partitions.some(({ leaderId }) => leaderId === brokerId)),
  );
  return doubts?.then(describeNow) ?? response;
}

/**
 * Returns the recently fenced brokers with a replica in these topics. They stay in the list of brokers, so that a client
 * does not learn of a new leader and of the end of the old one at once. librdkafka then handles the two in different
 * threads, and the old broker's thread may discard the new leader (`rd_kafka_broker_fail`).
 */
function departedNodes(
  { departures, requests }: KafkaContext,
  topics: readonly Topic[],
  listener: string,
): KafkaNode[] {
  return departures.recentlyFenced().flatMap((brokerId) => {
    const broker = requests.image().brokers.get(brokerId);
    const isNamed = ({ partitions }: Topic): boolean =>
      partitions.some(({ replicaNodes }) => replicaNodes.includes(brokerId));
    return broker?.fenced === true && topics.some(isNamed) ? (kafkaNode(broker, listener) ?? []) : [];
  });
}

/**
 * Leaves out the brokers on this side of a cut, unless they still lead one of these partitions. Clients ask a listed
 * broker to which they are connected, and so would never ask one that knows the new leaders. A client that has asked for
 * no topic gets all brokers, because it may need such a partition next.
 */
function withoutCutOff({ peerSilence }: RequestContext, nodes: KafkaNode[], topics: readonly Topic[]): KafkaNode[] {
  if (!peerSilence.isCutOff || topics.length === 0) return nodes;
  const leaderIds = new Set(topics.flatMap(({ partitions }) => partitions.map(({ leaderId }) => leaderId)));
  const kept = nodes.filter(({ nodeId }) => peerSilence.isSilent(nodeId) || leaderIds.has(nodeId));
  // The other side may lack this listener.
  return kept.length > 0 ? kept : nodes;
}

function wantedTopics({ topics }: MetadataRequest, apiVersion: number): Wanted {
  // In version 0 an empty list means all topics; it has no null.
  if (topics === null || (apiVersion === 0 && topics.length === 0)) return { kind: 'all' };
  const byId = topics.filter(({ topicId }) => topicId !== ZERO_UUID);
  const byName = topics.filter(({ topicId }) => topicId === ZERO_UUID);
  return {
    kind: 'some',
    ids: new Set(byId.map(({ topicId }) => topicId)),
    names: new Set(byName.map(({ name }) => name ?? '')),
  };
}

function describe(context: KafkaContext, request: MetadataRequest, asking: Asking): MetadataResponse {
  const image = context.requests.image();
  const { nodeId } = context.requests;
  const topics = describeTopics(context.requests, asking, request);
  const brokers = withoutCutOff(context.requests, liveKafkaNodes(image, asking.listener), topics);
  return {
    brokers: [...brokers, ...departedNodes(context, topics, asking.listener)],
    clusterId: image.clusterId,
    // Every broker forwards requests to the controller, so this one can be named if it is in the list.
    controllerId: brokers.some((broker) => broker.nodeId === nodeId) ? nodeId : (brokers[0]?.nodeId ?? -1),
    topics,
    clusterAuthorizedOperations: request.includeClusterAuthorizedOperations
      ? clusterOperations(asking.access)
      : OPERATIONS_NOT_REQUESTED,
  };
}

function describeTopics(
  requests: RequestContext,
  { wanted, access, denied }: Asking,
  { includeTopicAuthorizedOperations: withOperations, wantsLeaderZones }: MetadataRequest,
): Topic[] {
  const image = requests.image();
  const found = (topic: TopicImage): Topic => ({
    errorCode: 0,
    name: topic.name,
    topicId: topic.topicId,
    isInternal: isInternalTopic(topic.name),
    partitions: topic.partitions.map((state) => partitionFacts(image, state, requests.peerSilence)),
    topicAuthorizedOperations: withOperations ? topicOperations(access, topic.name) : OPERATIONS_NOT_REQUESTED,
    ...(wantsLeaderZones && { preferredZones: preferredZones(image, topic.name), drainedZones: drainedZones(image) }),
  });
  if (wanted.kind === 'all') {
    return [...image.topics.values()].filter(({ name }) => access.allows('describeTopic', name)).map(found);
  }
  const missing = (code: ErrorCode, name: string | null, topicId: TopicId): Topic => ({
    errorCode: errorNumber(code),
    name,
    topicId,
    partitions: [],
  });
  const byName = [...wanted.names].map((name) => {
    const code = denied.has(name) ? 'TOPIC_AUTHORIZATION_FAILED' : access.rejection('describeTopic', name)?.code;
    if (code !== undefined) return missing(code, name, ZERO_UUID);
    const topic = topicByName(image, name);
    if (topic !== undefined) return found(topic);
    const isValid = topicNameProblem(name) === undefined;
    return missing(isValid ? 'UNKNOWN_TOPIC_OR_PARTITION' : 'INVALID_TOPIC_EXCEPTION', name, ZERO_UUID);
  });
  const byId = [...wanted.ids].map((topicId) => {
    const denial = access.topicIdRejection('describeTopic', topicId);
    if (denial !== undefined) return missing(denial.code, null, topicId);
    const topic = topicById(image, topicId);
    return topic === undefined ? missing('UNKNOWN_TOPIC_ID', null, topicId) : found(topic);
  });
  return [...byName, ...byId];
}
