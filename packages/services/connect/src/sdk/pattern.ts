import { RE2JS, RE2JSException } from 're2js';
import { DataError } from '../data/data-error.ts';

/** The limits that brokers have for the expressions of clients. */
const PATTERN_LENGTH_MAX = 1024;
const PATTERN_INSTRUCTIONS_MAX = 2000;

/** Compiles a regular expression of a user, in the syntax of RE2, which matches in linear time. Throws `DataError`. */
export function compilePattern(pattern: string): RE2JS {
  if (pattern.length > PATTERN_LENGTH_MAX)
    throw new DataError(`The regular expression has more than ${PATTERN_LENGTH_MAX} characters.`);
  try {
    const compiled = RE2JS.compile(pattern);
    if (compiled.programSize() <= PATTERN_INSTRUCTIONS_MAX) return compiled;
  } catch (error) {
    throw error instanceof RE2JSException
      ? new DataError(`The regular expression is not valid in RE2: ${error.message}`)
      : error;
  }
  throw new DataError('The regular expression is too complex. Use fewer or smaller repetitions.');
}
