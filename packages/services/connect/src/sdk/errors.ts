import type { ConfigProblems } from './config.ts';

/** A failure that may pass, such as a lost connection. The worker repeats the call, or starts the task again. */
export class RetriableError extends Error {
  override readonly name = 'RetriableError';
}

/**
 * A converter cannot use a system that it depends on. The record is not at fault, so `errors.tolerance` does not skip it.
 * The task starts again if the failure is `retriable`, and otherwise fails.
 */
export class DependencyError extends Error {
  override readonly name = 'DependencyError';
  readonly retriable: boolean;

  constructor(message: string, options: { readonly retriable: boolean; readonly cause?: unknown }) {
    super(message, options);
    this.retriable = options.retriable;
  }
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
