/**
 * The rules for topics with `key.index`. The configs that follow from it are stored on the topic at its creation. So Kafka's
 * tools show and copy them, and no default of the cluster can replace them.
 */
import { listValue, RequestError } from '@moldau/base';
import {
  allowsKeyIndex,
  type ClusterImage,
  type ConfigResource,
  isInternalTopic,
  isTopicConfigSet,
  topicConfig,
  topicConfigValue,
} from '@moldau/metadata';
import { KEY_INDEX_CONFIG, type KeyIndexKind, keyIndexConfigs, keyIndexOf } from '@moldau/settings';
import { isUnmet, type Requirement, requirements } from './required-configs.ts';

const KEY_INDEX = KEY_INDEX_CONFIG.name;

type Config = Readonly<Record<'name' | 'value', string>>;

/**
 * Returns the further configs of a new topic.
 *
 * @throws RequestError if its own configs contradict its `key.index`
 */
export function newKeyIndexConfigs(image: ClusterImage, topic: string, own: readonly Config[]): Config[] {
  const given = (config: string): string | undefined => own.find(({ name }) => name === config)?.value;
  const value = given(KEY_INDEX);
  if (value === undefined) return [];
  const keyIndex = keyIndexOf(value);
  const required = requiredBy(topic, keyIndex);
  const inForce = (config: string): string =>
    given(config) ?? required.find(({ name }) => name === config)?.value ?? topicConfigValue(image, topic, config);
  const problem = levelProblem(image) ?? keyIndexProblem(topic, inForce);
  if (problem !== undefined) throw problem;
  return required.filter(({ name }) => given(name) === undefined).map(({ name }) => ({ name, value: inForce(name) }));
}

/** Returns why a topic cannot have the configs that it has afterwards. */
export function changedKeyIndexProblem(
  { before, after }: Readonly<Record<'before' | 'after', ClusterImage>>,
  topic: string,
): RequestError | undefined {
  const { keyIndex } = topicConfig(before, topic);
  if (topicConfig(after, topic).keyIndex !== keyIndex)
    return invalid(
      `Topic ${topic} has ${KEY_INDEX}=${keyIndex}, which is set when a topic is created and never changes. Create another topic, and copy the records.`,
    );
  if (!isTopicConfigSet(after, topic, KEY_INDEX)) return undefined;
  // A config that returns to its default would follow the next change of that default.
  const own = (config: string): string | undefined =>
    isTopicConfigSet(after, topic, config) ? topicConfigValue(after, topic, config) : undefined;
  return levelProblem(after) ?? keyIndexProblem(topic, own);
}

/** Returns the configs that stay when a request replaces all configs of the resource. */
export function keptForKeyIndex(image: ClusterImage, { type, name }: ConfigResource): string[] {
  const keyIndex = type === 'topic' ? topicConfig(image, name).keyIndex : 'none';
  return keyIndex === 'none' ? [] : [KEY_INDEX, ...Object.keys(keyIndexConfigs(keyIndex))];
}

/** Returns why a topic cannot have its `key.index` beside its other configs. */
export function keyIndexProblem(
  topic: string,
  configOf: (config: string) => string | undefined,
): RequestError | undefined {
  const keyIndex = keyIndexOf(configOf(KEY_INDEX) ?? '');
  if (keyIndex === 'none') return undefined;
  if (isInternalTopic(topic))
    return invalid(`${topic} holds internal state of the brokers. It cannot have ${KEY_INDEX}.`);
  if (listValue(configOf('queue.groups') ?? '').length > 0)
    return invalid(
      `Topic ${topic} cannot have both ${KEY_INDEX} and declared queues, whose finished jobs are deleted. Read it with a consumer, or declare the queue on another topic.`,
    );
  if (configOf('errors.deadletterqueue.group.enable') === 'true')
    return invalid(
      `Topic ${topic} cannot both have ${KEY_INDEX} and take dead letters, which would change its keys. Choose another dead-letter topic.`,
    );
  const unmet = requiredBy(topic, keyIndex).find((each) => isUnmet(each, configOf(each.name) ?? ''));
  if (unmet === undefined) return undefined;
  return invalid(
    `Topic ${topic} has ${KEY_INDEX}=${keyIndex}, and so ${unmet.name}=${unmet.value}: ${reasonFor(unmet.name, keyIndex)}. Leave that config out. To remove the records of a key, append a tombstone.`,
  );
}

function requiredBy(topic: string, keyIndex: KeyIndexKind): Requirement[] {
  return requirements('topic', topic, keyIndexConfigs(keyIndex));
}

function reasonFor(config: string, keyIndex: KeyIndexKind): string {
  if (config.startsWith('local.')) return 'the index needs all records on the disks';
  if (config === 'cleanup.policy' && keyIndex === 'history') return 'it keeps all records of a key';
  return config === 'cleanup.policy' ? 'it keeps the last record of each key' : 'its records never expire';
}

function levelProblem({ features }: ClusterImage): RequestError | undefined {
  if (allowsKeyIndex(features)) return undefined;
  return invalid(
    `${KEY_INDEX} needs metadata.version 19. Upgrade all nodes, and then run moldau cluster metadata-version raise.`,
  );
}

function invalid(message: string): RequestError {
  return new RequestError('INVALID_CONFIG', message);
}
