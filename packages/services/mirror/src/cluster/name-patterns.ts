import { INTERNAL_TOPICS, MIRRORS_TOPIC } from '@moldau/metadata';

// A pattern is a name, or a prefix followed by "*". ACLs have the same two kinds, so the names that a link and an ACL
// have in common are a pattern again.

/** Topics in which Moldau, Kafka and mirrors keep the state of one cluster. */
const RESERVED_TOPICS = [
  ...INTERNAL_TOPICS,
  '__cluster_metadata',
  '__remote_log_metadata',
  `${MIRRORS_TOPIC}*`,
  '__drill.*',
  '__failback.*',
];

/** Returns a reserved topic, or a pattern of some, that a link with this pattern would copy. */
export function reservedTopicIn(pattern: string): string | undefined {
  if (!pattern.startsWith('__')) return undefined;
  return RESERVED_TOPICS.find((reserved) => commonNames(namesOf(reserved), namesOf(pattern)) !== undefined);
}

/** The names of a pattern, in the terms of ACLs. All names are the empty prefix. */
export interface Names {
  readonly name: string;
  readonly isPrefix: boolean;
}

export function namesOf(pattern: string): Names {
  return pattern.endsWith('*') ? { name: pattern.slice(0, -1), isPrefix: true } : { name: pattern, isPrefix: false };
}

/** Returns the names that both have; undefined if there are none. */
export function commonNames(left: Names, right: Names): Names | undefined {
  if (includes(left, right)) return right;
  return includes(right, left) ? left : undefined;
}

export function includes(wide: Names, narrow: Names): boolean {
  return wide.isPrefix ? narrow.name.startsWith(wide.name) : !narrow.isPrefix && narrow.name === wide.name;
}
