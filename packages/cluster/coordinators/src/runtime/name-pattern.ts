import { RE2JS, RE2JSException } from 're2js';

/** Maximum length of a regular expression. */
const PATTERN_LENGTH_MAX = 1024;
/**
 * Maximum number of instructions of a compiled regular expression. The worst expressions of this size take about 0.1 s
 * for 10,000 names, and usual ones a tenth of that.
 */
const PATTERN_INSTRUCTIONS_MAX = 2000;

/** A regular expression that is malformed, or too costly to match. The message is for the client. */
export class PatternError extends Error {
  override readonly name = 'PatternError';
}

/**
 * Compiles a regular expression of a client, in the syntax of RE2. The result tells whether it matches a whole name. The
 * engine takes linear time for every expression. It keeps up to 8 MiB of states, so do not store the
 * result.
 *
 * @throws PatternError
 */
export function namePattern(pattern: string): (name: string) => boolean {
  if (pattern.length > PATTERN_LENGTH_MAX) {
    const message = `The regular expression has ${pattern.length} characters; at most ${PATTERN_LENGTH_MAX} are allowed.`;
    throw new PatternError(message);
  }
  const compiled = compile(pattern);
  if (compiled.programSize() > PATTERN_INSTRUCTIONS_MAX)
    throw new PatternError('The regular expression is too complex. Use fewer or smaller repetitions.');
  return (name) => compiled.testExact(name);
}

function compile(pattern: string): RE2JS {
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    throw new PatternError(`The regular expression is not valid: ${error.message}`, { cause: error });
  }
}
