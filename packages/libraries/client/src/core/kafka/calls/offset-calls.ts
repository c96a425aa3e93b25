import { errorNumber, NO_ERROR } from '@moldau/base';
import { deleteRecords, listOffsets } from '@moldau/kafka-protocol';
import { ApiService, type ListOffsetsItem, type ListOffsetsRequest, type ListOffsetsResult } from '@moldau/proto';
import { partitionKey } from '../../base/partition-name.ts';
import { endsWithObstacles } from '../../cluster/list-offsets.ts';
import type { ClusterFacts } from './cluster-facts.ts';
import {
  brokerWaitMs,
  byTopicName,
  inRequests,
  type KafkaCall,
  type KafkaCallContext,
  kafkaCall,
} from './kafka-call.ts';

/** Isolation level at which the end of a partition is its last stable offset. The other one is 0. */
export const READ_COMMITTED = 1;
const ISOLATION_VERSION_MIN = 2;
/** With this replica id, the latest offset is the end of the log instead of the high watermark. */
const DEBUGGING_REPLICA_ID = -2;
const UNKNOWN_TOPIC_ID = errorNumber('UNKNOWN_TOPIC_ID');

export const OFFSET_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.listOffsets, async ({ items, readCommitted }, context) => {
    const results = new Map<ListOffsetsItem, ListOffsetsResult>();
    // The items may contain a partition twice, for example for both of its ends.
    const requests = inRequests(items, ({ topicId, partition }) => `${topicId} ${partition}`);
    await Promise.all(requests.map((request) => find({ items: request, readCommitted }, results, context)));
    return { results: items.map((item) => results.get(item) ?? NOT_FOUND) };
  }),

  kafkaCall(endsWithObstacles, async (request, context) => {
    const ends = new Map<ListOffsetsItem, ListOffsetsResult>();
    const logEnds = new Map<ListOffsetsItem, ListOffsetsResult>();
    await Promise.all([find(request, ends, context), find(request, logEnds, context, DEBUGGING_REPLICA_ID)]);
    const results = request.items.map((item) => {
      const end = ends.get(item) ?? NOT_FOUND;
      const isAhead = (logEnds.get(item)?.offset ?? -1) > end.offset;
      return isAhead ? { ...end, obstacle: 'its last records wait for a replica' } : end;
    });
    return { results };
  }),

  kafkaCall(ApiService.deleteRecords, async ({ items }, context) => {
    const { topics } = await context.ask(deleteRecords, () => ({
      topics: withTopicNames(items, context.facts).map(({ name, items: wanted }) => ({
        name,
        partitions: wanted.map(({ partition, beforeOffset: offset }) => ({ partitionIndex: partition, offset })),
      })),
      timeoutMs: brokerWaitMs(context),
    }));
    const found = new Map(
      topics.flatMap(({ name, partitions }) =>
        partitions.map((each) => [partitionKey({ topic: name, partition: each.partitionIndex }), each] as const),
      ),
    );
    return {
      results: items.map(({ topicId, partition }) => {
        const topic = context.facts.nameOf(topicId);
        const result = topic === undefined ? undefined : found.get(partitionKey({ topic, partition }));
        const errorCode = result?.errorCode ?? UNKNOWN_TOPIC_ID;
        const logStartOffset = errorCode === NO_ERROR ? (result?.lowWatermark ?? -1) : -1;
        return { errorCode, message: '', logStartOffset, currentLeader: undefined };
      }),
    };
  }),
];

const NOT_FOUND: ListOffsetsResult = {
  purge: undefined,
  errorCode: UNKNOWN_TOPIC_ID,
  message: '',
  offset: -1,
  timestamp: -1,
  leaderEpoch: -1,
  currentLeader: undefined,
  obstacle: undefined,
};

async function find(
  { items, readCommitted }: ListOffsetsRequest,
  results: Map<ListOffsetsItem, ListOffsetsResult>,
  context: KafkaCallContext,
  replicaId = -1,
): Promise<void> {
  const wanted = withTopicNames(items, context.facts);
  const { topics } = await context.ask(listOffsets, (version) => ({
    replicaId,
    ...(version >= ISOLATION_VERSION_MIN && readCommitted && { isolationLevel: READ_COMMITTED }),
    topics: wanted.map((topic) => ({
      name: topic.name,
      partitions: topic.items.map(({ partition, leaderEpoch, timestamp }) => ({
        partitionIndex: partition,
        currentLeaderEpoch: leaderEpoch,
        timestamp,
      })),
    })),
  }));
  const found = new Map(topics.map(({ name, partitions }) => [name, byNumber(partitions)]));
  for (const topic of wanted) {
    for (const item of topic.items) {
      const result = found.get(topic.name)?.get(item.partition);
      if (result !== undefined) results.set(item, { ...NOT_FOUND, ...result });
    }
  }
}

function byNumber<Result extends { readonly partitionIndex: number }>(
  partitions: readonly Result[],
): ReadonlyMap<number, Result> {
  return new Map(partitions.map((each) => [each.partitionIndex, each]));
}

/**
 * Groups items by topic name, which these requests need. Items of topics with an unknown name are left out, and the
 * caller returns an error for them.
 */
function withTopicNames<Item extends { readonly topicId: string }>(
  items: readonly Item[],
  facts: ClusterFacts,
): ReturnType<typeof byTopicName<Item>> {
  const known = items.filter(({ topicId }) => facts.nameOf(topicId) !== undefined);
  return byTopicName(known, ({ topicId }) => facts.nameOf(topicId) ?? '');
}
