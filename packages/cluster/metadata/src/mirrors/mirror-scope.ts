/** Which names a mirror selects. A pattern is a name, or a prefix followed by `*`. */
import type { MirrorScope } from '@moldau/proto';
import { isInternalTopic } from '../topic-name.ts';

export function matchesPattern(patterns: readonly string[], name: string): boolean {
  return patterns.some((pattern) => (pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern));
}

/** Whether the patterns name the topic. A name that begins with `__` needs a pattern that does too. */
export function matchesTopicPattern(patterns: readonly string[], name: string): boolean {
  return matchesPattern(name.startsWith('__') ? patterns.filter((each) => each.startsWith('__')) : patterns, name);
}

export function isInScope(scope: MirrorScope | undefined, topic: string): boolean {
  if (scope === undefined || isInternalTopic(topic)) return false;
  return matchesTopicPattern(scope.topics, topic) && !matchesPattern(scope.excludedTopics, topic);
}
