/** Which names a mirror selects. A pattern is a name, or a prefix followed by `*`. */
import type { MirrorScope } from '@moldau/proto';
import { isInternalTopic } from '../topic-name.ts';

interface PatternIndex {
  readonly names: ReadonlySet<string>;
  readonly prefixes: readonly string[];
}

/** A list may name 10,000 topics that have moved, and is asked for each topic of the cluster. Lists never change. */
const indexes = new WeakMap<readonly string[], PatternIndex>();

export function matchesPattern(patterns: readonly string[], name: string): boolean {
  const { names, prefixes } = indexOf(patterns);
  return names.has(name) || prefixes.some((prefix) => name.startsWith(prefix));
}

/** Whether the patterns name the topic. A name that begins with `__` needs a pattern that does too. */
export function matchesTopicPattern(patterns: readonly string[], name: string): boolean {
  const { names, prefixes } = indexOf(patterns);
  const lengthMin = name.startsWith('__') ? 2 : 0;
  return names.has(name) || prefixes.some((prefix) => prefix.length >= lengthMin && name.startsWith(prefix));
}

/** Returns the first pattern that matches none of the names. */
export function unmatchedPattern(patterns: readonly string[], names: readonly string[]): string | undefined {
  const known = new Set(names);
  return patterns.find((pattern) =>
    pattern.endsWith('*') ? !names.some((name) => name.startsWith(pattern.slice(0, -1))) : !known.has(pattern),
  );
}

function indexOf(patterns: readonly string[]): PatternIndex {
  const known = indexes.get(patterns);
  if (known !== undefined) return known;
  const prefixes = patterns.flatMap((each) => (each.endsWith('*') ? each.slice(0, -1) : []));
  const index = { names: new Set(patterns), prefixes };
  indexes.set(patterns, index);
  return index;
}

export function isInScope(scope: MirrorScope | undefined, topic: string): boolean {
  if (scope === undefined || isInternalTopic(topic)) return false;
  return matchesTopicPattern(scope.topics, topic) && !matchesPattern(scope.excludedTopics, topic);
}
