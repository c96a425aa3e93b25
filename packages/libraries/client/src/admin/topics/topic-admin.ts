/** The admin's calls for topics. */

import type { KnownOptions } from '@moldau/base';
import { errorNumber, topicConflict, withoutUnit } from '@moldau/base';
import { ApiService, type Outcome } from '@moldau/proto';
import { checkList, checkNumber, checkObject, checkPartition } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicNames } from '../../core/base/topic-name.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { describedMetadata } from '../../core/cluster/described-metadata.ts';
import { askMetadata, changeCluster } from '../calls/admin-calls.ts';
import { type AdminOptions, type ChangeOptions, warnOfUnknown } from '../calls/admin-options.ts';
import type {
  CreatedTopicInfo,
  NewTopicSpec,
  PartitionGrowth,
  TopicDeletion,
  TopicDescription,
} from '../calls/admin-types.ts';
import { checkTopics, expectedTopicOf } from '../calls/expected-state.ts';
import { isUnknownTopic, throwRejected } from '../calls/item-outcomes.ts';
import { type GuardedOptions, MIRROR_GUARD } from '../calls/mirror-guard.ts';
import { withinMutationQuota } from './mutation-quota.ts';

const NEW_TOPIC_OPTIONS: KnownOptions<keyof NewTopicSpec> = {
  names: { name: true, partitions: true, replicationFactor: true, assignments: true, configs: true },
  renamed: { topic: 'name', numPartitions: 'partitions', replicaAssignment: 'assignments', configEntries: 'configs' },
};

const GROWTH_OPTIONS: KnownOptions<keyof PartitionGrowth> = {
  names: { name: true, partitions: true, assignments: true, expectedTopicId: true },
  renamed: { topic: 'name', count: 'partitions' },
};

export async function createTopics(
  source: ClientParts,
  topics: readonly NewTopicSpec[],
  options: ChangeOptions & GuardedOptions,
): Promise<readonly CreatedTopicInfo[]> {
  checkList('topics', topics);
  for (const topic of topics) warnOfUnknown(source, 'createTopics', topic, NEW_TOPIC_OPTIONS);
  checkTopicNames(topics.map(({ name }) => name));
  for (const [index, { partitions, replicationFactor, assignments, configs }] of topics.entries()) {
    checkNumber(`topics[${index}].partitions`, partitions);
    checkNumber(`topics[${index}].replicationFactor`, replicationFactor);
    // A request cannot tell 0 from a missing number, so the topic would get the default.
    if (partitions === 0 && assignments === undefined)
      throw new MoldauError('INVALID_PARTITIONS', 'a topic cannot have 0 partitions: give at least 1');
    if (assignments !== undefined) checkList(`topics[${index}].assignments`, assignments);
    if (configs !== undefined) checkObject(`topics[${index}].configs`, configs);
  }
  const request = {
    topics: topics.map((topic) => ({
      name: topic.name,
      partitions: topic.assignments ? 0 : (topic.partitions ?? -1),
      replicationFactor: topic.assignments ? 0 : (topic.replicationFactor ?? -1),
      assignments: topic.assignments ?? [],
      configs: new Map(
        Object.entries(topic.configs ?? {}).map(([name, value]) => [name, withoutUnit({ name, value })]),
      ),
    })),
    validateOnly: options.validateOnly ?? false,
    guard: options[MIRROR_GUARD],
  };
  const created = await withinMutationQuota(source, request.topics, options, {
    change: async (rest, call) =>
      (await changeCluster(source, ApiService.createTopics, { ...request, topics: rest }, call)).topics,
    outcomeOf: ({ outcome }) => outcome,
  });
  throwRejected(
    topics.map(({ name }) => ({ name, topic: name })),
    created.map((topic) => topic.outcome),
  );
  return created.map(({ topicId, partitions, replicationFactor }, index) => ({
    name: topics[index]?.name ?? '',
    topicId,
    partitions,
    replicationFactor,
  }));
}

export async function deleteTopics(
  source: ClientParts,
  given: readonly (string | TopicDeletion)[],
  options: AdminOptions,
): Promise<void> {
  checkList('names', given);
  const topics = given.map((each): TopicDeletion => (isDeletion(each) ? each : { name: each }));
  checkTopicNames(topics.map(({ name }) => name));
  await checkTopics(
    source,
    topics.map(({ name, expectedTopicId }) => ({ topic: name, expectedTopicId })),
    options,
  );
  const outcomes = await withinMutationQuota(source, topics, options, {
    change: (rest, call) => deleteByIdOrName(source, rest, call),
    outcomeOf: (outcome) => outcome,
  });
  throwRejected(
    topics.map(({ name }) => ({ name, topic: name })),
    outcomes,
  );
  source.metadata.refreshSoon();
}

function isDeletion(given: unknown): given is TopicDeletion {
  return typeof given === 'object' && given !== null && 'name' in given;
}

/** Returns the outcomes in the order of the topics. An id cannot hit a newer topic of the same name. */
async function deleteByIdOrName(
  source: ClientParts,
  topics: readonly TopicDeletion[],
  options: AdminOptions,
): Promise<(Outcome | undefined)[]> {
  const idOf = ({ expectedTopicId = '' }: TopicDeletion): string => (source.isKafka ? '' : expectedTopicId);
  const names = topics.filter((each) => idOf(each) === '').map(({ name }) => name);
  const request = { names, topicIds: topics.map(idOf).filter(Boolean) };
  const { outcomes } = await changeCluster(source, ApiService.deleteTopics, request, options);
  const [byName, byId] = [outcomes.values(), outcomes.slice(names.length).values()];
  return topics.map((topic) => {
    const outcome = (idOf(topic) === '' ? byName : byId).next().value;
    const conflict = topicConflict(topic.name, { expected: idOf(topic), present: undefined });
    const isGone = conflict !== undefined && outcome?.errorCode === errorNumber('UNKNOWN_TOPIC_ID');
    return isGone ? { errorCode: errorNumber('CONFLICT'), message: conflict } : outcome;
  });
}

export async function createPartitions(
  source: ClientParts,
  topics: readonly PartitionGrowth[],
  options: ChangeOptions & GuardedOptions,
): Promise<void> {
  checkList('topics', topics);
  for (const topic of topics) warnOfUnknown(source, 'createPartitions', topic, GROWTH_OPTIONS);
  checkTopicNames(topics.map(({ name }) => name));
  for (const [index, { partitions }] of topics.entries()) checkPartition(`topics[${index}].partitions`, partitions);
  await checkTopics(
    source,
    topics.map(({ name, expectedTopicId }) => ({ topic: name, expectedTopicId })),
    options,
  );
  const request = {
    topics: topics.map(({ name, partitions, assignments = [], expectedTopicId }) => ({
      name,
      partitions,
      assignments,
      expectedTopic: expectedTopicOf(expectedTopicId),
    })),
    validateOnly: options.validateOnly ?? false,
    guard: options[MIRROR_GUARD],
  };
  const outcomes = await withinMutationQuota(source, request.topics, options, {
    change: async (rest, call) =>
      (await changeCluster(source, ApiService.createPartitions, { ...request, topics: rest }, call)).outcomes,
    outcomeOf: (outcome) => outcome,
  });
  throwRejected(
    topics.map(({ name }) => ({ name, topic: name })),
    outcomes,
  );
  // The next record may then go to a new partition.
  if (!request.validateOnly) await source.metadata.patiently(() => source.metadata.refresh(), options);
}

export async function listTopics(source: ClientParts, options: AdminOptions): Promise<readonly string[]> {
  const { topics } = await askMetadata(source, { topics: [], brokersOnly: false }, options);
  return topics.map((topic) => topic.name).sort();
}

export async function describeTopics(
  source: ClientParts,
  names: readonly string[],
  options: AdminOptions,
  method: typeof describedMetadata = ApiService.metadata,
): Promise<readonly TopicDescription[]> {
  checkList('names', names);
  checkTopicNames(names);
  const { topics, reassignmentsUnknown } = await askMetadata(
    source,
    { topics: names, brokersOnly: false },
    options,
    method,
  );
  throwRejected(
    topics.map(({ name }) => ({ name, topic: name })),
    topics.map(({ name, errorCode, message }) => ({
      errorCode,
      message: isUnknownTopic(errorCode) ? `topic ${name} does not exist: check its name` : message,
    })),
  );
  return topics.map(({ name, topicId, partitions, minInsyncZones, leaderZones }) => ({
    name,
    topicId,
    ...(minInsyncZones > 1 && { minInsyncZones }),
    ...(leaderZones && { leaderZones }),
    ...(reassignmentsUnknown && { reassignmentsUnknown }),
    partitions: [...partitions].sort((left, right) => left.partition - right.partition),
  }));
}
