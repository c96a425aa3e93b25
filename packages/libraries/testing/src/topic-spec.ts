import type { NewTopicSpec } from '@moldau/client';
import { invalid } from './options.ts';

const NAMES: ReadonlySet<string> = new Set(['name', 'partitions', 'replicationFactor', 'assignments', 'configs']);

/**
 * Returns the topic to create. JavaScript programs may pass configs as numbers.
 *
 * @throws MoldauError INVALID_ARGUMENT
 */
export function topicSpec(topic: string | NewTopicSpec): NewTopicSpec {
  if (typeof topic === 'string') return { name: topic };
  if (typeof topic !== 'object' || typeof topic?.name !== 'string')
    throw invalid(`topics must have names or descriptions with a name, not ${JSON.stringify(topic)}`);
  for (const name of Object.keys(topic)) {
    if (!NAMES.has(name)) throw invalid(`unknown option ${name} of a topic; the options are ${[...NAMES].join(', ')}`);
  }
  const configs = Object.entries(topic.configs ?? {}).map(([name, value]) => [name, String(value)]);
  return { ...topic, configs: Object.fromEntries(configs) };
}
