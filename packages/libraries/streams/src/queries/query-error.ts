/** Why a query has failed. Only `UNAVAILABLE` passes by itself. */
export type QueryErrorCode = 'INVALID_QUERY' | 'NOT_FOUND' | 'UNAVAILABLE';

/** A query of state has failed. */
export class QueryError extends Error {
  override readonly name = 'QueryError';
  readonly code: QueryErrorCode;

  constructor(code: QueryErrorCode, message: string, options?: { readonly cause: unknown }) {
    super(options?.cause instanceof Error ? `${message}: ${options.cause.message}` : message, options);
    this.code = code;
  }
}

/** Returns the error of a query that no repetition can mend. */
export function invalidQuery(message: string, options?: { readonly cause: unknown }): QueryError {
  return new QueryError('INVALID_QUERY', message, options);
}
