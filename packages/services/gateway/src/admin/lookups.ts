/** Finds what a request names, or rejects it. */
import { present, topicConflict } from '@moldau/base';
import { MoldauError, type PartitionDescription, type PartitionName, type TopicDescription } from '@moldau/client';
import { type AdminScope, requireFound } from './admin-route.ts';

/** @throws MoldauError */
export async function findTopic({ admin, call }: AdminScope, name: string): Promise<TopicDescription> {
  return present((await admin.describeTopics([name], call))[0], 'the described topic');
}

/** @throws MoldauError */
export function partitionIn({ name, partitions }: TopicDescription, number: number): PartitionDescription {
  const partition = partitions[number];
  if (partition !== undefined) return partition;
  const message = `topic ${name} has partitions 0 to ${partitions.length - 1}, not ${number}`;
  throw new MoldauError('UNKNOWN_TOPIC_OR_PARTITION', message);
}

/** @throws MoldauError */
export async function findBroker({ admin, call }: AdminScope, id: number) {
  const { brokers } = await admin.describeCluster(call);
  const ids = brokers.map(({ brokerId }) => brokerId).join(', ');
  return requireFound(
    brokers.find(({ brokerId }) => brokerId === id),
    `there is no broker ${id}: the brokers are ${ids}`,
  );
}

/** Describes the groups that the caller may see. @throws MoldauError if some may be missing */
export async function allGroups({ admin, call }: AdminScope) {
  const { groups, failures } = await admin.describeGroups('all', call);
  const passing = failures.find(({ error }) => error.retriable);
  if (passing !== undefined) throw passing.error;
  return groups;
}

interface WantedTopic {
  readonly topic_name: string;
  /** Default: all. */
  readonly partition_ids?: readonly number[] | undefined;
}

/** Returns the topics, and each of the wanted partitions once. @throws MoldauError */
export async function findPartitions({ admin, call }: AdminScope, wanted: readonly WantedTopic[]) {
  const numbers = new Map<string, Set<number> | 'all'>();
  for (const { topic_name, partition_ids } of wanted) {
    const known = numbers.get(topic_name) ?? new Set<number>();
    if (known !== 'all') for (const id of partition_ids ?? []) known.add(id);
    numbers.set(topic_name, partition_ids === undefined ? 'all' : known);
  }
  // For the brokers, an empty list means all topics.
  const topics = numbers.size === 0 ? [] : await admin.describeTopics([...numbers.keys()], call);
  const partitions = topics.flatMap((topic): PartitionName[] => {
    const ids = numbers.get(topic.name) ?? [];
    const chosen = ids === 'all' ? topic.partitions : [...ids].map((id) => partitionIn(topic, id));
    return chosen.map(({ partition }) => ({ topic: topic.name, partition }));
  });
  return { topics, partitions };
}

export function wantedPartition(name: { readonly topic_name: string; readonly partition_id: number }): WantedTopic {
  return { topic_name: name.topic_name, partition_ids: [name.partition_id] };
}

/** Refuses before a plan is made on another topic than the request names. @throws MoldauError CONFLICT */
export function checkTopicId({ name, topicId }: TopicDescription, expected: string | undefined): void {
  const conflict = topicConflict(name, { expected, present: topicId });
  if (conflict !== undefined) throw new MoldauError('CONFLICT', conflict);
}

/** Returns the configs of a new topic, without those that have no value. @throws MoldauError if one has two */
export function configsOf(
  given: readonly { readonly name: string; readonly value?: string | null | undefined }[] = [],
): Record<string, string> {
  const configs = new Map<string, string>();
  for (const { name, value } of given) {
    if (typeof value !== 'string') continue;
    const first = configs.get(name) ?? value;
    if (first !== value)
      throw new MoldauError('INVALID_CONFIG', `${name} has two values, ${first} and ${value}: give one`);
    configs.set(name, value);
  }
  return Object.fromEntries(configs);
}
