/**
 * A value of a properties file is taken literally, as in Java. Users write it as for a shell or for YAML: with quotes, a
 * comment at the end of the line, `~` or a variable. The phrases here quote nothing, because a value may be a secret.
 */

/** Returns what a value has that its author may not have meant as part of it. */
export function literalDoubt(value: string): string | undefined {
  if (/\s#/.test(value)) return 'has " #", which is part of the value: a comment needs a line of its own';
  return /^(".*"|'.*')$/s.test(value.trim()) ? 'is in quotes, which are part of the value' : undefined;
}

/** Returns what a path must be, if it would name an unexpected file below the working directory. */
export function pathExpected(path: string): string | undefined {
  if (/^["']/.test(path)) return 'a path without quotes';
  return /^[~$]/.test(path) ? 'a path in full, because ~ and variables are not expanded' : undefined;
}
