import type { ConfigProblems } from './config.ts';

/** A failure that may pass, such as a lost connection. The worker repeats the call, or starts the task again. */
export class RetriableError extends Error {
  override readonly name = 'RetriableError';
}

/** A record that cannot be converted, transformed or written. `errors.tolerance` decides what happens to it. */
export class DataError extends Error {
  override readonly name = 'DataError';
}

/** A configuration that is not valid. */
export class ConfigError extends Error {
  override readonly name = 'ConfigError';
  readonly problems: ConfigProblems;

  constructor(problems: ConfigProblems) {
    super(
      Object.entries(problems)
        .map(([name, problem]) => `${name}: ${problem}`)
        .join('\n'),
    );
    this.problems = problems;
  }
}
