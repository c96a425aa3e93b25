import { errorNumber, formatAddress, NO_ERROR, RequestError } from '@moldau/base';
import { describeCluster, endTxn, listPartitionReassignments, metadata, type ResponseOf } from '@moldau/kafka-protocol';
import {
  ApiService,
  type MetadataRequest,
  type MetadataResponse,
  type PartitionInfo,
  type TopicInfo,
} from '@moldau/proto';
import { partitionKey } from '../../base/partition-name.ts';
import { delay } from '../../base/waiting.ts';
import {
  clusterMetadata,
  type DescribedMetadata,
  describedMetadata,
  movingMetadata,
} from '../../cluster/described-metadata.ts';
import { hasRequest, unlessMissing } from '../connection/missing-requests.ts';
import { idOf, type KafkaMetadata, type KafkaTopic } from './cluster-facts.ts';
import { type KafkaCall, type KafkaCallContext, kafkaCall, throwRejectionOf } from './kafka-call.ts';

/** Time between requests to a broker that has not received a change of this client yet. */
const RECHECK_MS = 20;

export const METADATA_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.metadata, async (request, context) => infoOf(await ask(request, context))),
  kafkaCall(clusterMetadata, async (request, context) => ({
    ...infoOf(await ask(request, context)),
    restoreId: await restoreIdOf(context),
    ...(!hasRequest(context, endTxn) && { lacksTransactions: true as const }),
  })),
  kafkaCall(describedMetadata, async (request, context) =>
    withMoves(infoOf(await ask({ ...request, wantsLeaderZones: true }, context)), context, 'if allowed'),
  ),
  kafkaCall(movingMetadata, async (request, context) =>
    withMoves(infoOf(await ask(request, context)), context, 'always'),
  ),
];

/** Requests metadata until it includes the changes of this client. The request does not create missing topics. */
async function ask(
  request: MetadataRequest & { readonly wantsLeaderZones?: boolean },
  context: KafkaCallContext,
): Promise<KafkaMetadata> {
  const { facts, clock, timers } = context;
  const { topics, brokersOnly, wantsLeaderZones = false } = request;
  const isAll = topics.length === 0 && !brokersOnly;
  const asked = new Set(topics);
  for (;;) {
    const response = await context.ask(metadata, () => ({
      topics: isAll ? null : topics.map((name) => ({ name })),
      allowAutoTopicCreation: false,
      wantsLeaderZones,
    }));
    facts.learn(response);
    if (!facts.isOld(response, (name) => isAll || asked.has(name), clock.nowMs())) return response;
    if (clock.nowMs() + RECHECK_MS >= context.deadlineMs)
      throw new RequestError('REQUEST_TIMED_OUT', 'the broker has not seen the latest change yet');
    await delay(timers, RECHECK_MS);
  }
}

/** A broker that lacks or rejects this request is not one of Moldau, and so was not restored. */
async function restoreIdOf(context: KafkaCallContext): Promise<string> {
  const asked = context.ask(describeCluster, () => ({ includeClusterAuthorizedOperations: false }));
  return (await unlessMissing(asked))?.restoreId ?? '';
}

function infoOf({ clusterId, controllerId, brokers, topics }: KafkaMetadata): MetadataResponse {
  return {
    // Kafka's responses contain no metadata offset.
    metadataOffset: 0,
    clusterId: clusterId ?? '',
    controllerId,
    restoreId: '',
    makesTicks: false,
    isUnconfirmed: false,
    wallMs: undefined,
    brokers: brokers.map(({ nodeId, rack, ...endpoint }) => {
      const address = formatAddress(endpoint);
      const names = {
        grpcAddress: address,
        kafkaAddress: address,
        rack: rack ?? '',
        host: '',
        unit: undefined,
        demotedFor: undefined,
      };
      return { brokerId: nodeId, ...names, brokerEpoch: -1, fenced: false, shuttingDown: false, cordoned: false };
    }),
    topics: topics.map(topicOf),
  };
}

function topicOf({ errorCode, name, topicId, partitions, preferredZones, drainedZones }: KafkaTopic): TopicInfo {
  const topic = name ?? '';
  const isKnown = errorCode === NO_ERROR;
  return {
    errorCode,
    message: '',
    name: topic,
    topicId: isKnown ? idOf(topic, topicId) : '',
    // Kafka's metadata lacks the minimum.
    minInsyncZones: 0,
    leaderZones:
      preferredZones.length + drainedZones.length > 0
        ? { preferred: preferredZones, drained: drainedZones }
        : undefined,
    partitions: partitions.map(
      ({ partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes, offlineReplicas }): PartitionInfo => ({
        partition: partitionIndex,
        leaderId,
        leaderEpoch,
        partitionEpoch: -1,
        replicas: replicaNodes,
        isr: isrNodes,
        elr: [],
        addingReplicas: [],
        removingReplicas: [],
        offlineReplicas,
      }),
    ),
  };
}

/** Adds ongoing reassignments, which Kafka's metadata does not contain. */
async function withMoves(
  found: MetadataResponse,
  context: KafkaCallContext,
  when: 'always' | 'if allowed',
): Promise<DescribedMetadata> {
  const asked = listMoves(found, context);
  const response = await (when === 'always' ? asked : unlessMissing(asked));
  if (response === undefined || (when === 'if allowed' && response.errorCode !== NO_ERROR))
    return { ...found, reassignmentsUnknown: true };
  throwRejectionOf(listPartitionReassignments, response);
  const moves = movesOf(response);
  if (moves.size === 0) return found;
  return {
    ...found,
    topics: found.topics.map((topic) => ({
      ...topic,
      partitions: topic.partitions.map((info) => ({
        ...info,
        ...moves.get(partitionKey({ topic: topic.name, partition: info.partition })),
      })),
    })),
  };
}

/** In a cluster with ZooKeeper, only the controller answers. */
async function listMoves(
  { controllerId, brokers }: MetadataResponse,
  context: KafkaCallContext,
): Promise<ResponseOf<typeof listPartitionReassignments>> {
  const all = () => ({ topics: null });
  const response = await context.ask(listPartitionReassignments, all);
  const asksController =
    response.errorCode === errorNumber('NOT_CONTROLLER') && brokers.some(({ brokerId }) => brokerId === controllerId);
  return asksController ? await context.askBroker(controllerId, listPartitionReassignments, all) : response;
}

type Move = Pick<PartitionInfo, 'addingReplicas' | 'removingReplicas'>;

function movesOf({ topics }: ResponseOf<typeof listPartitionReassignments>): ReadonlyMap<string, Move> {
  return new Map(
    topics.flatMap(({ name, partitions }) =>
      partitions.map(({ partitionIndex, addingReplicas, removingReplicas }): [string, Move] => [
        partitionKey({ topic: name, partition: partitionIndex }),
        { addingReplicas, removingReplicas },
      ]),
    ),
  );
}
