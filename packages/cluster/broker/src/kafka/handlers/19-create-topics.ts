import { errorNumber, NO_ERROR, present, RequestError } from '@moldau/base';
import { createTopics, type RequestOf, type ResponseInput, ZERO_UUID } from '@moldau/kafka-protocol';
import { describeConfigs, type ResolvedConfig } from '@moldau/metadata';
import { type CreatedTopic, CreateTopicsRequest, NewTopic } from '@moldau/proto';
import { forwardCreateTopics } from '../../requests/forwarding/topic-changes.ts';
import { costOfCreation } from '../../requests/limits/mutation-costs.ts';
import { findDuplicates } from '../../requests/limits/repeats.ts';
import { changeCluster, mutationRejection, toErrorFields } from '../administration.ts';
import { CONFIG_SOURCES } from '../config-resources.ts';
import type { KafkaContext } from '../kafka-context.ts';
import { type KafkaCall, type KafkaHandler, kafkaHandler } from '../kafka-handler.ts';
import { awaitServed } from '../served-topics.ts';

type Topic = RequestOf<typeof createTopics>['topics'][number];
type Result = ResponseInput<typeof createTopics>['topics'][number];
type Config = NonNullable<Result['configs']>[number];

/** Means the default, or a number that follows from the assignment. */
const UNSPECIFIED = -1;
/** Log of the controllers. Like Kafka, the broker answers that nobody is authorized to create it. */
const METADATA_TOPIC = '__cluster_metadata';
const CONFIGS_FROM_VERSION = 5;
const QUOTA_ERROR_FROM_VERSION = 6;
/** Memory that the configs of one topic take in the response. */
const CONFIGS_BYTES = 4 * 1024;

const HIDDEN_CONFIGS = { configs: [], topicConfigErrorCode: errorNumber('TOPIC_AUTHORIZATION_FAILED') };

export function createTopicsHandler(context: KafkaContext): KafkaHandler {
  return kafkaHandler(createTopics, async ({ topics, timeoutMs, validateOnly }, call) => {
    const access = context.authorizer.admit(call);
    const twice = findDuplicates(topics.map(({ name }) => name));
    const results: Result[] = [...twice].map((name) =>
      errorResult(name, new RequestError('INVALID_REQUEST', 'The request names this topic twice.')),
    );
    const asked: { readonly topic: Topic; readonly request: NewTopic }[] = [];
    const rejectionByQuota = (topic: NewTopic): RequestError | undefined => {
      const cost = costOfCreation(context.requests.image(), { topics: [topic], validateOnly });
      return mutationRejection(call, cost, QUOTA_ERROR_FROM_VERSION);
    };
    for (const topic of topics) {
      if (twice.has(topic.name)) continue;
      const request = newTopic(topic);
      const rejection = access.rejection('createTopic', topic.name) ?? problemOf(topic) ?? rejectionByQuota(request);
      if (rejection === undefined) asked.push({ topic, request });
      else results.push(errorResult(topic.name, rejection));
    }
    if (asked.length === 0) return { topics: results };
    const request = CreateTopicsRequest.create({ topics: asked.map((each) => each.request), validateOnly });
    const response = await changeCluster(context, call, forwardCreateTopics, request, timeoutMs);
    if (!validateOnly)
      await awaitServed(
        context,
        asked.map((each) => each.topic.name),
      );
    const configsOf = topicConfigs(context, call, asked.length);
    for (const [index, { topic }] of asked.entries()) {
      const created = response instanceof RequestError ? response : present(response.topics[index], topic.name);
      const result = resultOf(topic, created, configsOf);
      results.push(access.allows('describeTopicConfigs', topic.name) ? result : { ...result, ...HIDDEN_CONFIGS });
    }
    return { topics: results };
  });
}

function resultOf(
  topic: Topic,
  created: CreatedTopic | RequestError,
  configsOf: (topic: Topic) => readonly Config[],
): Result {
  const { name } = topic;
  if (created instanceof RequestError) return errorResult(name, created);
  const { outcome, topicId, partitions: numPartitions, replicationFactor } = created;
  if (outcome !== undefined && outcome.errorCode !== NO_ERROR) return errorResult(name, outcome);
  return { ...toErrorFields(outcome), name, topicId, numPartitions, replicationFactor, configs: configsOf(topic) };
}

function errorResult(name: string, outcome: Parameters<typeof toErrorFields>[0]): Result {
  return { ...toErrorFields(outcome), name, topicId: ZERO_UUID, configs: [] };
}

/** Finds faults that the controllers cannot see, since 0 means "unspecified" in requests to them. */
function problemOf({ name, numPartitions, replicationFactor, assignments, configs }: Topic): RequestError | undefined {
  if (name === METADATA_TOPIC) {
    const message = `${name} is the log of the controllers. Use another name.`;
    return new RequestError('TOPIC_AUTHORIZATION_FAILED', message);
  }
  const without = configs.find(({ value }) => value === null);
  if (without !== undefined) {
    const message = `Config ${without.name} has no value. Set a value, or leave the config out.`;
    return new RequestError('INVALID_CONFIG', message);
  }
  if (assignments.length > 0) {
    if (numPartitions === UNSPECIFIED && replicationFactor === UNSPECIFIED) return undefined;
    const message = 'The assignment already defines the numbers of partitions and replicas. Set both to -1.';
    return new RequestError('INVALID_REQUEST', message);
  }
  if (replicationFactor === 0 || replicationFactor < UNSPECIFIED) {
    const message = `A partition cannot have ${replicationFactor} replicas. Use at least 1, or -1 for the default.`;
    return new RequestError('INVALID_REPLICATION_FACTOR', message);
  }
  if (numPartitions === 0 || numPartitions < UNSPECIFIED) {
    const message = `A topic cannot have ${numPartitions} partitions. Use at least 1, or -1 for the default.`;
    return new RequestError('INVALID_PARTITIONS', message);
  }
  return undefined;
}

function newTopic({ name, numPartitions, replicationFactor, assignments, configs }: Topic): NewTopic {
  const isAssigned = assignments.length > 0;
  return NewTopic.create({
    name,
    partitions: isAssigned ? 0 : numPartitions,
    replicationFactor: isAssigned ? 0 : replicationFactor,
    assignments: assignments.map(({ partitionIndex: partition, brokerIds }) => ({ partition, brokerIds })),
    configs: new Map(configs.map((config) => [config.name, config.value ?? ''])),
  });
}

/** Returns the function that lists all configs of a new topic: its own values, and defaults for the rest. */
function topicConfigs({ requests }: KafkaContext, call: KafkaCall, topicCount: number): (topic: Topic) => Config[] {
  if (call.apiVersion < CONFIGS_FROM_VERSION) return () => [];
  call.hold(topicCount * CONFIGS_BYTES);
  // An empty topic name yields the defaults of the cluster.
  const common = describeConfigs(requests.image(), { type: 'topic', name: '' }).map(entryOf);
  return ({ configs }) => {
    if (configs.length === 0) return common;
    const own = new Map(configs.map(({ name, value }) => [name, value]));
    return common.map((entry) => {
      const value = own.get(entry.name);
      return value == null ? entry : { ...entry, value, configSource: CONFIG_SOURCES.topic };
    });
  };
}

function entryOf({ name, value, source, isReadOnly }: ResolvedConfig): Config {
  const configSource = CONFIG_SOURCES[source];
  return { name, value: value ?? null, readOnly: isReadOnly, configSource, isSensitive: false };
}
