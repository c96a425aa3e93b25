// A pattern is a name, or a prefix followed by "*". ACLs have the same two kinds, so the names that a link and an ACL
// have in common are a pattern again.

export function matches(patterns: readonly string[], name: string): boolean {
  return patterns.some((pattern) => (pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern));
}

/** Whether a link with these patterns copies the topic. Names with two underscores first belong to a cluster itself. */
export function selectsTopic(patterns: readonly string[], name: string): boolean {
  return !name.startsWith('__') && matches(patterns, name);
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

function includes(wide: Names, narrow: Names): boolean {
  return wide.isPrefix ? narrow.name.startsWith(wide.name) : !narrow.isPrefix && narrow.name === wide.name;
}
