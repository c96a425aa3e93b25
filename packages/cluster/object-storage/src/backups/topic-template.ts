/** The configs of a fork or an undeleted topic. */
import { listValue, RequestError, type TopicCompaction, topicCompaction } from '@moldau/base';
import {
  type ClusterImage,
  configResourceKey,
  declaredQueue,
  queueRecordsOf,
  type TopicConfig,
  type TopicImage,
  targetReplicas,
  topicConfig,
  topicConfigValue,
  topicsOfQueue,
} from '@moldau/metadata';
import type { TopicTemplate } from '@moldau/proto';
import {
  configProblem,
  integerValue,
  KEY_INDEX_CONFIG,
  keptValue,
  keyIndexOf,
  TIERING,
  VALIDATION_CONFIGS,
} from '@moldau/settings';
import { portableConfigs } from './topic-maker.ts';

/** The least time for which retention keeps the records of a topic after a fork, an undelete or a restore. */
export const RETURN_GRACE_MS = 3_600_000;
const CLEANUP = ['cleanup.policy', 'retention.ms', 'retention.bytes'];

export type Retention = Pick<TopicConfig, 'retentionMs' | 'retentionBytes'>;

export function templateOf(image: ClusterImage, { name, partitions }: TopicImage): TopicTemplate {
  return {
    name,
    partitionCount: partitions.length,
    replicationFactor: partitions[0] === undefined ? 0 : targetReplicas(partitions[0]).length,
    configs: portableConfigs(image.configs.get(configResourceKey({ type: 'topic', name }))?.values),
    cleanup: new Map(CLEANUP.map((config) => [config, topicConfigValue(image, name, config)])),
    isReadOnly: topicConfig(image, name).mirrorState !== 'none',
    queues: queueRecordsOf(image, name),
  };
}

/**
 * Returns the template for a new topic of this name, and the queues that it loses. A queue has one topic. So a copy under
 * another name has none, and a topic that returns does not get back a queue which another topic has by now.
 */
export function withOwnQueues(
  image: ClusterImage,
  source: TopicTemplate,
  name: string,
): { readonly template: TopicTemplate; readonly lostQueues: readonly string[] } {
  const isOwn = (queue: string): boolean =>
    name === source.name && !topicsOfQueue(image, queue).some((topic) => declaredQueue(image, topic, queue)?.isStored);
  const configs = new Map(source.configs);
  const listed = listValue(configs.get('queue.groups') ?? '');
  if (listed.some(isOwn)) configs.set('queue.groups', listed.filter(isOwn).join());
  else configs.delete('queue.groups');
  const queues = source.queues.filter((queue) => isOwn(queue.name));
  return { template: { ...source, configs, queues }, lostQueues: listed.filter((queue) => !isOwn(queue)) };
}

/** @throws RequestError */
export function checkGivenConfigs(given: ReadonlyMap<string, string>): void {
  const portable = portableConfigs(given);
  for (const [name, value] of given) {
    const fits = name === TIERING ? value === 'true' : portable.has(name);
    const problem =
      configProblem('topic', name, value) ??
      (fits ? undefined : `A forked or undeleted topic cannot be created with this value of ${name}.`);
    if (problem !== undefined) throw new RequestError('INVALID_CONFIG', problem);
  }
}

/**
 * Whether the configs given for a fork or an undelete change schema validation. The new topic's existing records have
 * then not been validated by its configs.
 */
export function changesValidation(given: ReadonlyMap<string, string>): boolean {
  return VALIDATION_CONFIGS.some(({ name }) => given.has(name));
}

/**
 * Returns the configs for a new topic of this cluster, and the retention and compaction that follow from them.
 *
 * @throws RequestError
 */
export function configsFrom(
  image: ClusterImage,
  template: TopicTemplate,
  given: ReadonlyMap<string, string>,
): { readonly configs: Map<string, string>; readonly retention: Retention; readonly compaction: TopicCompaction } {
  const byDefault = (name: string): string => topicConfigValue(image, '', name);
  const differing = [...template.cleanup].filter(([name, value]) => value !== byDefault(name));
  const configs = new Map([...differing, ...template.configs, ...given]);
  const inForce = (name: string): string => configs.get(name) ?? byDefault(name);
  const limit = (name: string): number =>
    listValue(inForce('cleanup.policy')).includes('delete') ? integerValue(inForce(name)) : -1;
  const keyIndex = keyIndexOf(template.configs.get(KEY_INDEX_CONFIG.name) ?? '');
  if (keyIndexOf(keptValue('topic', KEY_INDEX_CONFIG.name, inForce(KEY_INDEX_CONFIG.name))) !== keyIndex) {
    const message = `Topic ${template.name} has key.index=${keyIndex}, and a forked or undeleted topic keeps that, because its records were written under those rules. Leave that config out, or copy the records to a new topic.`;
    throw new RequestError('INVALID_CONFIG', message);
  }
  return {
    configs,
    compaction: topicCompaction(inForce),
    retention: { retentionMs: limit('retention.ms'), retentionBytes: limit('retention.bytes') },
  };
}

/**
 * Returns a longer `retention.ms` for a topic that is forked, undeleted or restored from a state that is `ageMs` old.
 * Each record then has at least as much time left as it had in that state.
 */
export function retentionAfterReturn({
  retentionMs,
  ageMs,
}: {
  readonly retentionMs: number;
  readonly ageMs: number;
}): number {
  return retentionMs + (Math.ceil(Math.max(ageMs, 0) / RETURN_GRACE_MS) + 1) * RETURN_GRACE_MS;
}
