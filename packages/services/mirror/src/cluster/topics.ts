import { type ErrorCode, errorCodeFromNumber, listValue, NO_ERROR, topicCompaction } from '@moldau/base';
import { type Client, type ConfigAlteration, type ConfigValue, MoldauError } from '@moldau/client';
import { alterConfigs, askMetadata, partsOf } from '@moldau/client/parts';
import type { MirrorLink } from '@moldau/proto';
import { KEY_INDEX_CONFIG, keyIndexOf } from '@moldau/settings';
import type { Call } from './call.ts';
import { selectsTopic } from './link-scope.ts';
import type { CopyPartition } from './mirror-calls.ts';

/** Number of topics in one call. The description of a topic's configs has about 10 KB. */
const TOPICS_PER_CALL = 100;
/** A topic that is listed with one of these is deleted or hidden, like one that is not listed. */
const AS_UNLISTED: readonly ErrorCode[] = ['UNKNOWN_TOPIC_OR_PARTITION', 'TOPIC_AUTHORIZATION_FAILED'];

export interface Topic {
  readonly name: string;
  readonly topicId: string;
  readonly partitionCount: number;
}

export interface ConfiguredTopic extends Topic {
  readonly configs: ReadonlyMap<string, ConfigValue>;
}

/** A topic that is listed with an error, and may exist. */
export interface FailedTopic {
  readonly name: string;
  readonly code: ErrorCode;
}

interface TopicList {
  readonly clusterId: string;
  readonly topics: readonly Topic[];
  readonly failures: readonly FailedTopic[];
  readonly leaderEpochMax: number;
}

/** Returns the id of a cluster, and those of its topics that the client may see. @throws MoldauError */
export async function listTopics(client: Client, call: Call): Promise<TopicList> {
  const found = await askMetadata(partsOf(client), { topics: [], brokersOnly: false }, call);
  const topics = found.topics
    .filter(({ errorCode }) => errorCode === NO_ERROR)
    .map(({ name, topicId, partitions }) => ({ name, topicId, partitionCount: partitions.length }));
  const failures = found.topics
    .filter(({ errorCode }) => errorCode !== NO_ERROR)
    .map(({ name, errorCode }) => ({ name, code: errorCodeFromNumber(errorCode) }))
    .filter(({ code }) => !AS_UNLISTED.includes(code));
  const leaderEpochMax = found.topics
    .flatMap(({ partitions }) => partitions)
    .reduce((max, { leaderEpoch }) => Math.max(max, leaderEpoch), -1);
  return {
    clusterId: found.clusterId,
    failures,
    leaderEpochMax,
    topics: topics.sort((left, right) => (left.name < right.name ? -1 : 1)),
  };
}

/** Lists the topics of the source that the link selects. No failed one may be taken for deleted. @throws MoldauError */
export async function listSource(
  source: Client,
  link: MirrorLink,
  call: Call,
): Promise<Pick<TopicList, 'topics' | 'failures'>> {
  const { clusterId, topics, failures } = await listTopics(source, call);
  checkClusterId(link, clusterId);
  return {
    topics: topics.filter(({ name }) => selectsTopic(link, name)),
    failures: failures.filter(({ name }) => selectsTopic(link, name)),
  };
}

/**
 * Returns the topics of the source that the link selects.
 *
 * @param isNeeded whether the caller cannot go on without this topic. Default: all are needed
 * @throws MoldauError also if a needed one is listed with an error
 */
export async function sourceTopics(
  source: Client,
  link: MirrorLink,
  call: Call,
  isNeeded: (topic: string) => boolean = () => true,
): Promise<readonly Topic[]> {
  const { topics, failures } = await listSource(source, link, call);
  checkNoneFailed(failures.filter(({ name }) => isNeeded(name)));
  return topics;
}

/** @throws MoldauError */
export function checkNoneFailed([failed]: readonly FailedTopic[]): void {
  if (failed !== undefined)
    throw new MoldauError(failed.code, `${failedText(failed)}: try again, or check that topic there`);
}

export function failedText({ name, code }: FailedTopic): string {
  return `the source lists topic ${name} with the error ${code}`;
}

/** Fails if another cluster answers, whose state would replace what the link has copied. @throws MoldauError */
export async function checkSource(source: Client, link: MirrorLink, call: Call): Promise<void> {
  checkClusterId(link, (await askMetadata(partsOf(source), { topics: [], brokersOnly: true }, call)).clusterId);
}

function checkClusterId(link: MirrorLink, clusterId: string): void {
  if (clusterId === link.sourceClusterId) return;
  const message = `the source of mirror ${link.name} is cluster ${link.sourceClusterId}, but ${clusterId} answered: check the addresses`;
  throw new MoldauError('INCONSISTENT_CLUSTER_ID', message);
}

/** Returns the topics of the target that the link selects, whether they are its copies or not. @throws MoldauError */
export async function targetTopics(target: Client, link: MirrorLink, call: Call): Promise<ConfiguredTopic[]> {
  const { topics } = await listTopics(target, call);
  return await withConfigs(
    target,
    topics.filter(({ name }) => selectsTopic(link, name)),
    call,
  );
}

/** Returns the topics of the target that are copies of the link. @throws MoldauError */
export async function listCopies(target: Client, link: MirrorLink, call: Call): Promise<ConfiguredTopic[]> {
  return (await targetTopics(target, link, call)).filter((topic) => isCopy(topic, link));
}

/** @throws MoldauError */
export async function withConfigs(client: Client, topics: readonly Topic[], call: Call): Promise<ConfiguredTopic[]> {
  const configured: ConfiguredTopic[] = [];
  for (let at = 0; at < topics.length; at += TOPICS_PER_CALL) {
    const part = topics.slice(at, at + TOPICS_PER_CALL);
    const found = await client.admin().describeConfigs(
      part.map(({ name }) => ({ type: 'topic', name })),
      call,
    );
    for (const [index, topic] of part.entries())
      configured.push({ ...topic, configs: new Map(found[index]?.entries.map((entry) => [entry.name, entry])) });
  }
  return configured;
}

/** Returns the empty text for a config that the topic lacks. */
export function configOf({ configs }: ConfiguredTopic, name: string): string {
  return configs.get(name)?.value ?? '';
}

/** Returns the groups that the topics declare as their queues. */
export function declaredQueues(topics: readonly ConfiguredTopic[]): string[] {
  return [...new Set(topics.flatMap((topic) => listValue(configOf(topic, 'queue.groups'))))];
}

/** Whether the cleaner removes records from the topic: replaced or erased values, or finished jobs. */
export function isCleaned(topic: ConfiguredTopic): boolean {
  return configOf(topic, 'queue.groups') !== '' || isCompacted(topic);
}

export function isCompacted(topic: ConfiguredTopic): boolean {
  return topicCompaction((name) => configOf(topic, name)) !== 'none';
}

/** Whether both topics have the same `key.index`. Otherwise one would erase or serve the records of the other by the wrong rules. */
export function hasSameKeyIndex({ original, copy }: Record<'original' | 'copy', ConfiguredTopic>): boolean {
  return keyIndexOf(configOf(original, KEY_INDEX_CONFIG.name)) === keyIndexOf(configOf(copy, KEY_INDEX_CONFIG.name));
}

/** Whether the topic is in a Moldau cluster. Apache Kafka does not describe this config. */
export function isOfMoldau({ configs }: ConfiguredTopic): boolean {
  return configs.has('durability');
}

/** Whether the link has created the topic, or taken it over in a failback, and has not failed it over. */
export function isCopy(topic: ConfiguredTopic, { name }: MirrorLink): boolean {
  return configOf(topic, 'mirror.link') === name && configOf(topic, 'mirror.source.topic.id') !== '';
}

/** Whether the topic is a read-only copy of any mirror. One that was opened by hand still names its source. */
export function isAnyCopy(topic: ConfiguredTopic): boolean {
  return (
    configOf(topic, 'mirror.source.topic.id') !== '' &&
    ['mirroring', 'stopped'].includes(configOf(topic, 'mirror.state'))
  );
}

/** Returns the copy under the id of its source. */
export function inSource(copy: ConfiguredTopic): Topic {
  return { name: copy.name, topicId: configOf(copy, 'mirror.source.topic.id'), partitionCount: copy.partitionCount };
}

export function partitionsOf({ name, topicId, partitionCount }: Topic): CopyPartition[] {
  return Array.from({ length: partitionCount }, (_, partition) => ({ topic: name, topicId, partition }));
}

/** Sets configs of topics, or with `undefined` resets them. Those of one topic change together. @throws MoldauError */
export async function setConfigs<T extends Pick<Topic, 'name'>>(
  client: Client,
  topics: readonly T[],
  valuesOf: (topic: T) => Readonly<Record<string, string | undefined>>,
  call: Call,
): Promise<void> {
  const changesOf = (topic: T): ConfigAlteration[] =>
    Object.entries(valuesOf(topic)).map(([setting, value]) => ({ type: 'topic', name: topic.name, setting, value }));
  for (let at = 0; at < topics.length; at += TOPICS_PER_CALL) {
    const changes = topics.slice(at, at + TOPICS_PER_CALL).flatMap(changesOf);
    if (changes.length > 0) await alterConfigs(partsOf(client), changes, call);
  }
}
