import { errorNumber, NO_ERROR } from '@moldau/base';
import {
  alterPartitionReassignments,
  createPartitions,
  createTopics,
  deleteTopics,
  electLeaders,
  metadata,
  type ResponseOf,
  ZERO_UUID,
} from '@moldau/kafka-protocol';
import {
  ApiService,
  type CreatedTopic,
  type CreateTopicsRequest,
  type Outcome,
  type ReplicaAssignment,
} from '@moldau/proto';
import { partitionKey } from '../../base/partition-name.ts';
import { isExistingTopic } from './cluster-facts.ts';
import {
  brokerWaitMs,
  byTopicName,
  type KafkaCall,
  type KafkaCallContext,
  kafkaCall,
  throwRejection,
  throwRejectionOf,
} from './kafka-call.ts';

const NOT_CONTROLLER = errorNumber('NOT_CONTROLLER');
/** Last version of DeleteTopics with names only. */
const DELETE_BY_NAME_VERSION_MAX = 5;
/** First version of CreateTopics in which -1 asks for the broker's default (KIP-464). */
const DEFAULTS_VERSION_MIN = 4;
/** Replication factor of a topic for which neither the caller nor the broker chooses one, if there are enough brokers. */
const REPLICATION_FACTOR_DEFAULT = 3;
const UNANSWERED: Outcome = {
  errorCode: errorNumber('UNKNOWN_SERVER_ERROR'),
  message: 'the response of the broker is incomplete',
};

// Brokers forward these changes to the controller. In a cluster with ZooKeeper they reject them instead, and the client
// tries the next broker.

export const TOPIC_CALLS: readonly KafkaCall[] = [
  kafkaCall(ApiService.createTopics, async ({ topics, validateOnly }, context) => {
    const response = await create({ topics, validateOnly }, context);
    throwNotController(response.topics);
    const created = new Map(response.topics.map((topic) => [topic.name, topic]));
    return {
      metadataOffset: 0,
      topics: topics.map(({ name }): CreatedTopic => {
        const topic = created.get(name);
        if (topic === undefined) return { outcome: UNANSWERED, topicId: '', partitions: -1, replicationFactor: -1 };
        const { topicId, numPartitions, replicationFactor } = topic;
        const isDone = topic.errorCode === NO_ERROR && !validateOnly;
        if (isDone) context.facts.expect(name, context.clock.nowMs(), isExistingTopic);
        const id = topicId === ZERO_UUID ? '' : topicId;
        return { outcome: outcomeOf(topic), topicId: id, partitions: numPartitions, replicationFactor };
      }),
    };
  }),

  kafkaCall(ApiService.deleteTopics, async ({ names }, context) => {
    const timeoutMs = brokerWaitMs(context);
    const { responses } = await context.ask(deleteTopics, (version) =>
      version > DELETE_BY_NAME_VERSION_MAX
        ? { topics: names.map((name) => ({ name })), timeoutMs }
        : { topicNames: names, timeoutMs },
    );
    throwNotController(responses);
    const deleted = new Map(responses.map((topic) => [topic.name, topic]));
    for (const { name, topicId, errorCode } of responses) {
      if (name === null || errorCode !== NO_ERROR) continue;
      // A topic of the same name may have been created since.
      const isAnother = (other: string): boolean => topicId !== ZERO_UUID && other !== topicId;
      context.facts.expect(name, context.clock.nowMs(), (topic) => !isExistingTopic(topic) || isAnother(topic.topicId));
    }
    return { metadataOffset: 0, outcomes: names.map((name) => outcomeOf(deleted.get(name))), topics: [] };
  }),

  kafkaCall(ApiService.createPartitions, async ({ topics, validateOnly }, context) => {
    const { results } = await context.ask(createPartitions, () => ({
      topics: topics.map(({ name, partitions: count, assignments }) => ({
        name,
        count,
        assignments: assignments.length === 0 ? null : inOrder(assignments),
      })),
      timeoutMs: brokerWaitMs(context),
      validateOnly,
    }));
    throwNotController(results);
    const grown = new Map(results.map((topic) => [topic.name, topic]));
    for (const { name, partitions } of topics) {
      if (validateOnly || grown.get(name)?.errorCode !== NO_ERROR) continue;
      const isGrown = { count: partitions };
      context.facts.expect(name, context.clock.nowMs(), (topic) => (topic?.partitions.length ?? 0) >= isGrown.count);
    }
    return { metadataOffset: 0, outcomes: topics.map(({ name }) => outcomeOf(grown.get(name))) };
  }),

  kafkaCall(ApiService.electLeaders, async ({ partitions, unclean }, context) => {
    const topicPartitions = byTopicName(partitions, ({ topic }) => topic).map(({ name, items }) => ({
      topic: name,
      partitions: items.map(({ partition }) => partition),
    }));
    const { errorCode, replicaElectionResults } = await context.ask(electLeaders, (version) => ({
      // Version 0 lacks this field, because it can only elect preferred leaders.
      ...((unclean || version > 0) && { electionType: unclean ? 1 : 0 }),
      topicPartitions: partitions.length === 0 ? null : topicPartitions,
      timeoutMs: brokerWaitMs(context),
    }));
    throwRejectionOf(electLeaders, { errorCode });
    const elected = new Map(
      replicaElectionResults.flatMap(({ topic, partitionResult }) =>
        partitionResult.map((each) => [partitionKey({ topic, partition: each.partitionId }), each] as const),
      ),
    );
    return { metadataOffset: 0, outcomes: partitions.map((each) => outcomeOf(elected.get(partitionKey(each)))) };
  }),

  kafkaCall(
    ApiService.alterPartitionReassignments,
    async ({ reassignments, allowReplicationFactorChange }, context) => {
      const response = await context.ask(alterPartitionReassignments, (version) => ({
        // Version 0 lacks this field, and always allows a change of the replication factor.
        ...((version > 0 || !allowReplicationFactorChange) && { allowReplicationFactorChange }),
        topics: byTopicName(reassignments, ({ topic }) => topic).map(({ name, items }) => ({
          name,
          partitions: items.map(({ partition, replicas }) => ({
            partitionIndex: partition,
            replicas: replicas?.brokerIds ?? null,
          })),
        })),
        timeoutMs: brokerWaitMs(context),
      }));
      throwRejection(response.errorCode, response.errorMessage);
      const moved = new Map(
        response.responses.flatMap(({ name, partitions }) =>
          partitions.map((each) => [partitionKey({ topic: name, partition: each.partitionIndex }), each] as const),
        ),
      );
      return { metadataOffset: 0, outcomes: reassignments.map((each) => outcomeOf(moved.get(partitionKey(each)))) };
    },
  ),
];

/** Stops a request before it is sent, because its version cannot ask for defaults. */
class NoDefaultsError extends Error {}

/** Creates topics. For old versions, it chooses the defaults, and adds the sizes to the response. */
async function create(
  { topics, validateOnly }: Pick<CreateTopicsRequest, 'topics' | 'validateOnly'>,
  context: KafkaCallContext,
): Promise<ResponseOf<typeof createTopics>> {
  const wanted = topics.map(({ name, partitions, replicationFactor, assignments, configs }) => ({
    name,
    numPartitions: assignments.length > 0 ? -1 : partitions,
    replicationFactor: assignments.length > 0 ? -1 : replicationFactor,
    assignments: assignments.map(({ partition, brokerIds }) => ({ partitionIndex: partition, brokerIds })),
    configs: [...configs].map(([config, value]) => ({ name: config, value })),
  }));
  const needsDefaults = topics.some(
    ({ partitions, replicationFactor }) => partitions === -1 || replicationFactor === -1,
  );
  try {
    const response = await context.ask(createTopics, (version) => {
      if (needsDefaults && version < DEFAULTS_VERSION_MIN) throw new NoDefaultsError();
      return { topics: wanted, timeoutMs: brokerWaitMs(context), validateOnly };
    });
    const sizes = new Map(
      wanted.map(({ name, numPartitions, replicationFactor }) => [name, { numPartitions, replicationFactor }]),
    );
    return {
      ...response,
      topics: response.topics.map((each) => (each.numPartitions < 0 ? { ...each, ...sizes.get(each.name) } : each)),
    };
  } catch (error) {
    if (!(error instanceof NoDefaultsError)) throw error;
    const { brokers } = await context.ask(metadata, () => ({ topics: [] }));
    const factor = Math.min(brokers.length, REPLICATION_FACTOR_DEFAULT);
    const sized = topics.map((each) => ({
      ...each,
      partitions: each.partitions === -1 ? 1 : each.partitions,
      replicationFactor: each.replicationFactor === -1 ? factor : each.replicationFactor,
    }));
    return await create({ topics: sized, validateOnly }, context);
  }
}

interface KafkaOutcome {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

export function outcomeOf(outcome: KafkaOutcome | undefined): Outcome {
  if (outcome === undefined) return UNANSWERED;
  return { errorCode: outcome.errorCode, message: outcome.errorMessage ?? '' };
}

/** @throws RequestError NOT_CONTROLLER */
export function throwNotController(outcomes: readonly { readonly errorCode: number }[]): void {
  const rejected = outcomes.find(({ errorCode }) => errorCode === NOT_CONTROLLER);
  if (rejected !== undefined) throwRejection(NOT_CONTROLLER, 'this broker is not the controller');
}

function inOrder(assignments: readonly ReplicaAssignment[]): { readonly brokerIds: readonly number[] }[] {
  return [...assignments]
    .sort((left, right) => left.partition - right.partition)
    .map(({ brokerIds }) => ({ brokerIds }));
}
