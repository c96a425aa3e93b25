import { RE2JS, RE2JSException } from 're2js';

/** The limits that brokers have for the expressions of clients. */
export const PATTERN_LENGTH_MAX = 1024;
const PATTERN_INSTRUCTIONS_MAX = 2000;

/** A regular expression is malformed, or too costly to match. The message is for its author. */
export class PatternError extends Error {
  override readonly name = 'PatternError';
}

/** Compiles a regular expression of a user, in the syntax of RE2, which matches in linear time. @throws PatternError */
export function compilePattern(pattern: string, { ignoresCase = false } = {}): RE2JS {
  if (pattern.length > PATTERN_LENGTH_MAX)
    throw new PatternError(`the regular expression has more than ${PATTERN_LENGTH_MAX} characters: shorten it`);
  try {
    const compiled = RE2JS.compile(pattern, ignoresCase ? RE2JS.CASE_INSENSITIVE : 0);
    if (compiled.programSize() <= PATTERN_INSTRUCTIONS_MAX) return compiled;
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    throw new PatternError(`the regular expression is not valid in RE2: ${error.message}`, { cause: error });
  }
  throw new PatternError('the regular expression is too complex: use fewer or smaller repetitions');
}
