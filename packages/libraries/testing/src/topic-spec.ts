import type { KnownOptions } from '@moldau/base';
import type { DeclaredTopic, NewTopicSpec } from '@moldau/client';
import { checkNames, invalid } from './options.ts';

const OPTIONS: KnownOptions<keyof NewTopicSpec> = {
  names: { name: true, partitions: true, replicationFactor: true, assignments: true, configs: true },
  renamed: { numPartitions: 'partitions', configEntries: 'configs' },
};

/**
 * Returns the topic to create. JavaScript programs may pass configs as numbers.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function topicSpec(topic: string | NewTopicSpec | DeclaredTopic): NewTopicSpec {
  if (typeof topic === 'string') return { name: topic };
  if (typeof topic !== 'object' || typeof topic?.name !== 'string')
    throw invalid(`topics must have names or descriptions with a name, not ${JSON.stringify(topic)}`);
  if ('rules' in topic) throw invalid(`${topic.name} is a queue: pass it to startCluster in queues`);
  if ('key' in topic && 'value' in topic) {
    const { name, partitions, replicationFactor, configs = {} } = topic;
    return topicSpec({ name, partitions, replicationFactor, configs });
  }
  checkNames('a topic', topic, OPTIONS);
  const configs = Object.entries(topic.configs ?? {}).map(([name, value]) => [name, String(value)]);
  return { ...topic, configs: Object.fromEntries(configs) };
}
