/** Why a request failed: the registry rejected it, gave no response in time or none that fits, or it was never sent. */
export type RegistryFailure = 'refused' | 'unreachable' | 'timed-out' | 'aborted' | 'bad-answer' | 'invalid-argument';

/** A request to a schema registry failed. */
export class RegistryError extends Error {
  override readonly name: string = 'RegistryError';
  readonly failure: RegistryFailure;
  /** The HTTP status of a rejection, otherwise 0. */
  readonly status: number;
  /** The `error_code` of a rejection (see `ERROR_CODES`), its status if it has none, otherwise 0. */
  readonly errorCode: number;

  constructor(
    failure: RegistryFailure,
    message: string,
    more: { readonly status?: number; readonly errorCode?: number; readonly cause?: unknown } = {},
  ) {
    super(message, 'cause' in more ? { cause: more.cause } : {});
    this.failure = failure;
    this.status = more.status ?? 0;
    this.errorCode = more.errorCode ?? this.status;
  }

  /** Whether the same request may succeed later. */
  get retriable(): boolean {
    if (this.failure === 'refused') return this.status >= 500 || this.status === 429 || this.status === 408;
    return this.failure === 'unreachable' || this.failure === 'timed-out';
  }
}
