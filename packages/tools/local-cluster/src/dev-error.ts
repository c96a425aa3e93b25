/** An invalid choice, or an obstacle that the user can remove. */
export class DevError extends Error {
  override readonly name = 'DevError';
  /** The remedy. Empty if the message says it. */
  readonly hint: string;
  /** Whether the command line is wrong, whatever the state of the cluster. */
  readonly isUsage: boolean = false;

  constructor(message: string, options: { readonly hint?: string; readonly cause?: unknown } = {}) {
    super(message, { cause: options.cause });
    this.hint = options.hint ?? '';
  }
}

/** A choice that is invalid for every cluster. */
export class DevUsageError extends DevError {
  override readonly isUsage = true;
}
