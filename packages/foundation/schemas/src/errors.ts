import type { Misfit } from './schema.ts';

/** A schema is not valid, or exceeds a limit. The message is for its author. */
export class SchemaError extends Error {
  override readonly name = 'SchemaError';
}

/** Data does not fit its schema, or exceeds a limit. The message is `path: reason`. */
export class MisfitError extends Error implements Misfit {
  override readonly name = 'MisfitError';
  readonly path: string;
  readonly reason: string;

  constructor({ path, reason }: Misfit) {
    super(`${path}: ${reason}`);
    this.path = path;
    this.reason = reason;
  }
}
