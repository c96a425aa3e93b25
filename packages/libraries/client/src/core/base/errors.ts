import {
  type ErrorCode,
  errorCodeFromNumber,
  isRetriable,
  RequestError,
  type RpcCloseReason,
  RpcError,
  stringifiable,
} from '@moldau/base';

/**
 * Kafka's error codes as a broker returns them, and codes of the client:
 *
 * - `ABORTED`: the caller's signal aborted. `CLOSED`: the client, producer or consumer is closed.
 * - `TIMED_OUT`: the time is over, and nothing was changed.
 * - `OUTCOME_UNKNOWN`: the records were sent and not acknowledged. The log may contain them, so sending them again may
 *   create duplicates.
 * - `UNREACHABLE`: no broker could be reached.
 * - `FAILOVER`: a failover has interrupted a transaction or a call of a client with a standby. Repeat it.
 * - `AUTHENTICATION_FAILED`: a login or a certificate was rejected, by a broker or by this client.
 * - `INVALID_ARGUMENT`: the arguments of the call are invalid.
 * - `BAD_RECORD`: a codec or a schema rejected a record, or a part of it is not bytes.
 * - `INCOMPATIBLE_SCHEMA`: the registry rejected the schema of a typed topic, because of its earlier versions.
 * - `QUEUE_FULL`: a declared queue takes no jobs, or no delayed ones, until workers have finished some. Nothing was stored.
 * - `CONFLICT`: the caller has named a state, such as the version of a key, that has changed. Nothing was done.
 * - `JOB_FAILED`: the job of a request has failed for good. The message is the error of its handler.
 * - `TABLE_FULL`: the rows of a table need more memory than its limit.
 * - `LEASE_LOST`: a lease has ended before its function did, so another holder may have run meanwhile.
 * - `LOG_TRUNCATED`: the log no longer contains records that this consumer has delivered.
 * - `NO_COMMITTED_OFFSET`: the group has no committed offset for a partition, and `autoOffsetReset` is `none`.
 */
export type ClientErrorCode =
  | ErrorCode
  | 'ABORTED'
  | 'CLOSED'
  | 'TIMED_OUT'
  | 'OUTCOME_UNKNOWN'
  | 'UNREACHABLE'
  | 'FAILOVER'
  | 'AUTHENTICATION_FAILED'
  | 'INVALID_ARGUMENT'
  | 'BAD_RECORD'
  | 'INCOMPATIBLE_SCHEMA'
  | 'QUEUE_FULL'
  | 'JOB_FAILED'
  | 'TABLE_FULL'
  | 'LEASE_LOST'
  | 'LOG_TRUNCATED'
  | 'NO_COMMITTED_OFFSET';

/** Details of a failure besides its code. */
export interface MoldauErrorDetails {
  readonly topic?: string | undefined;
  readonly partition?: number | undefined;
  /** Number of attempts. */
  readonly attempts?: number;
  /** Default: depends on the code. */
  readonly retriable?: boolean;
  /** Default: that of the cause. */
  readonly isAddressInDoubt?: boolean;
  readonly cause?: unknown;
}

/** No connection to the address that a broker advertises, which has never answered or leads to another node. */
export class AdvertisedAddressError extends RpcError {}

/** A broker has rejected a login that the client will try again. So the address does lead to a broker. */
export class RetriedLoginError extends RpcError {}

/** Returns the end of a call or stream as an error. One that is an error already keeps its class. */
export function rpcErrorOf(end: RpcCloseReason): RpcError {
  return end instanceof RpcError ? end : new RpcError(end);
}

/** Error of every failed operation of this package. Its message says what failed, why, and what to do. */
export class MoldauError extends Error {
  override readonly name: string = 'MoldauError';
  readonly code: ClientErrorCode;
  /**
   * Whether the same call may succeed later without a change by the caller. Always false for `OUTCOME_UNKNOWN`, because
   * a repetition may write twice.
   */
  readonly retriable: boolean;
  readonly topic: string | undefined;
  readonly partition: number | undefined;
  readonly attempts: number;
  /** True if the cluster was reached, but the address that it advertises for a broker does not seem to lead there. */
  readonly isAddressInDoubt: boolean;

  constructor(code: ClientErrorCode, message: string, details: MoldauErrorDetails = {}) {
    super(message, { cause: details.cause });
    this.code = code;
    this.retriable = details.retriable ?? isCodeRetriable(code);
    this.topic = details.topic;
    this.partition = details.partition;
    this.attempts = details.attempts ?? 1;
    this.isAddressInDoubt = details.isAddressInDoubt ?? doubtsAddress(details.cause);
  }

  static {
    // A program may have several copies of this class: the built Connect has one. `instanceof` accepts all of them.
    const mark = Symbol.for('moldau.MoldauError');
    Object.defineProperty(MoldauError.prototype, mark, { value: true });
    Object.defineProperty(MoldauError, Symbol.hasInstance, {
      value(this: unknown, value: unknown): boolean {
        return this === MoldauError ? mark in Object(value) : Function.prototype[Symbol.hasInstance].call(this, value);
      },
    });
  }
}

/** The error LOG_TRUNCATED of a consumer: the log has lost records before its position. */
export class LogTruncatedError extends MoldauError {
  /** From this offset on, the log has other records than the delivered ones, or none. */
  readonly divergentOffset: bigint;
  /** Whether the logs may diverge earlier, in a leader epoch whose end this consumer has not seen. */
  readonly isUpperBound: boolean;

  constructor(
    message: string,
    details: MoldauErrorDetails & { readonly divergentOffset: bigint; readonly isUpperBound?: boolean },
  ) {
    super('LOG_TRUNCATED', message, details);
    this.divergentOffset = details.divergentOffset;
    this.isUpperBound = details.isUpperBound ?? false;
    stringifiable(this);
  }
}

/** The OFFSET_OUT_OF_RANGE of a consumer whose position is before deleted records, or beyond the end of the log. */
export class PositionLostError extends MoldauError {
  /** Number of offsets between the position and the nearest offset. Markers of transactions and aborted records count too. */
  readonly lostCount: bigint;
  /** Where reading can go on: after the deleted records, or at the end of the log. */
  readonly nearestOffset: bigint;

  constructor(
    message: string,
    details: MoldauErrorDetails & { readonly lostCount: bigint; readonly nearestOffset: bigint },
  ) {
    super('OFFSET_OUT_OF_RANGE', message, details);
    this.lostCount = details.lostCount;
    this.nearestOffset = details.nearestOffset;
    stringifiable(this);
  }
}

/** The OFFSET_OUT_OF_RANGE of a consumer of a compacted topic: the log has dropped tombstones that it has not read. */
export class MissedDeletionsError extends MoldauError {
  constructor(message: string, details: MoldauErrorDetails) {
    super('OFFSET_OUT_OF_RANGE', message, { ...details, retriable: false });
  }
}

/** Outcome of one item of a call for several items. */
export interface ItemOutcome {
  readonly name: string;
  /** undefined if the item succeeded. */
  readonly error: MoldauError | undefined;
}

/** Thrown when some items of a call failed. The others succeeded. Code and message are those of the first failure. */
export class PartialFailureError extends MoldauError {
  override readonly name = 'PartialFailureError';
  readonly outcomes: readonly ItemOutcome[];

  constructor(first: MoldauError, outcomes: readonly ItemOutcome[]) {
    const { topic, partition, attempts, retriable } = first;
    super(first.code, first.message, { cause: first, topic, partition, attempts, retriable });
    this.outcomes = outcomes;
  }
}

export function doubtsAddress(error: unknown): boolean {
  return error instanceof AdvertisedAddressError || (error instanceof MoldauError && error.isAddressInDoubt);
}

function isCodeRetriable(code: ClientErrorCode): boolean {
  switch (code) {
    case 'UNREACHABLE':
    case 'FAILOVER':
    case 'TIMED_OUT':
      return true;
    case 'ABORTED':
    case 'CLOSED':
    case 'OUTCOME_UNKNOWN':
    case 'AUTHENTICATION_FAILED':
    case 'INVALID_ARGUMENT':
    case 'BAD_RECORD':
    case 'INCOMPATIBLE_SCHEMA':
    case 'LOG_TRUNCATED':
    case 'QUEUE_FULL':
    case 'JOB_FAILED':
    case 'TABLE_FULL':
    case 'LEASE_LOST':
    case 'NO_COMMITTED_OFFSET':
      return false;
    default:
      return isRetriable(code);
  }
}

/** Returns the error for an error code of a response. */
export function errorFromWire(code: number, message: string, details: MoldauErrorDetails = {}): MoldauError {
  const name = errorCodeFromNumber(code);
  return new MoldauError(name, message === '' ? `the broker answered ${name}` : message, details);
}

/**
 * Converts the error of a failed call. An error that is neither a rejection by the broker nor a network failure is a bug
 * and is returned unchanged.
 */
export function errorFromCall(error: unknown, details: MoldauErrorDetails = {}): unknown {
  if (error instanceof MoldauError) return error;
  if (error instanceof RequestError) return new MoldauError(error.code, error.message, { ...details, cause: error });
  if (!(error instanceof RpcError)) return error;
  switch (error.code) {
    case 'deadline':
      return new MoldauError('TIMED_OUT', `no response in time: ${error.message}`, { ...details, cause: error });
    case 'unimplemented':
      return new MoldauError('UNSUPPORTED_VERSION', `the broker does not know this call: ${error.message}`, {
        ...details,
        cause: error,
      });
    case 'unauthenticated':
      return new MoldauError('AUTHENTICATION_FAILED', error.message, { ...details, cause: error });
    case 'failed':
      return new MoldauError('UNKNOWN_SERVER_ERROR', `the broker failed: ${error.message}`, {
        ...details,
        cause: error,
      });
    default:
      return new MoldauError('UNREACHABLE', `the broker cannot be reached: ${error.message}`, {
        ...details,
        cause: error,
      });
  }
}

/** Returns what was thrown as one text, with its cause: `fetch` and many drivers name the real reason only there. */
export function errorText(error: unknown): string {
  const cause = error instanceof Error && error.cause !== undefined ? textOf(error.cause) : '';
  const text = textOf(error);
  return text.includes(cause) ? text : `${text} (caused by ${cause})`;
}

function textOf(thrown: unknown): string {
  try {
    return typeof thrown === 'object' && !(thrown instanceof Error) ? `${JSON.stringify(thrown)}` : String(thrown);
  } catch {
    // For example an object with a cycle.
    return 'an error that cannot be written as text';
  }
}

/** Returns the result of a call, or undefined if it fails with the expected code. */
export async function unlessError<T>(code: ClientErrorCode, call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof MoldauError && error.code === code) return undefined;
    throw error;
  }
}

/** The codes with which clusters answer a question that they do not have, or do not allow. */
const WITHHELD_CODES: ReadonlySet<ClientErrorCode> = new Set([
  'UNSUPPORTED_VERSION',
  'TOPIC_AUTHORIZATION_FAILED',
  'CLUSTER_AUTHORIZATION_FAILED',
  'POLICY_VIOLATION',
  'INVALID_REQUEST',
  'UNKNOWN_SERVER_ERROR',
]);

/** Returns the answer to a question that the caller can do without, or undefined if the cluster does not give it. */
export async function unlessWithheld<T>(call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if (error instanceof MoldauError && WITHHELD_CODES.has(error.code)) return undefined;
    throw error;
  }
}
