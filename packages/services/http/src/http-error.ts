import { InputError, shortened } from '@moldau/base';
import { type ClientErrorCode, MoldauError } from '@moldau/client';
import { HTTPException } from 'hono/http-exception';

/** A field of a request that is not valid. A form shows the reason beside that field. */
interface Flaw {
  /** Such as `partitions[0].before_offset`. */
  readonly field: string;
  readonly reason: string;
}

interface HttpErrorDetails {
  readonly flaw?: Flaw | undefined;
  /** `error_code` of the body, if it is not the status. The schema registry has numbers such as 40401. */
  readonly errorCode?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly cause?: unknown;
}

/** A rejection of a request. Its message says what failed and what to do, and has no secret. */
export class HttpError extends Error {
  override readonly name: string = 'HttpError';
  readonly status: number;
  /** The code for programs: that of a `MoldauError`, or one of the server in the same style. */
  readonly code: string;
  readonly errorCode: number;
  readonly flaw: Flaw | undefined;
  readonly headers: Readonly<Record<string, string>>;

  constructor(status: number, code: string, message: string, details: HttpErrorDetails = {}) {
    super(message, { cause: details.cause });
    this.status = status;
    this.code = code;
    this.errorCode = details.errorCode ?? status;
    this.flaw = details.flaw;
    this.headers = details.headers ?? {};
  }
}

/** The body of a rejection. `error_code` and `message` are those of Confluent's APIs. */
export interface ErrorBody {
  readonly error_code: number;
  readonly code: string;
  readonly message: string;
  readonly flaw?: Flaw | undefined;
}

/** A message may repeat a caller's text. */
const MESSAGE_CHARACTERS_MAX = 4_000;

export function errorBody({ errorCode, code, message, flaw }: HttpError): ErrorBody {
  return { error_code: errorCode, code, message: shortened(message, MESSAGE_CHARACTERS_MAX), ...(flaw && { flaw }) };
}

/** The code of a failure that is a bug. Only the log has its details. */
export const INTERNAL_ERROR = 'INTERNAL_ERROR';

/** Returns the rejection for anything that a handler has thrown. */
export function httpErrorOf(error: unknown): HttpError {
  if (error instanceof HttpError) return error;
  const cause = error;
  if (error instanceof MoldauError) return new HttpError(statusOf(error), error.code, error.message, { cause });
  if (error instanceof InputError)
    return new HttpError(...REJECTIONS[error.kind], `${error.message}: ${error.hint}`, { cause });
  if (error instanceof HTTPException) return new HttpError(error.status, 'INVALID_REQUEST', error.message, { cause });
  return new HttpError(500, INTERNAL_ERROR, 'the server has failed: its log has the reason', { cause });
}

const REJECTIONS: Readonly<Record<InputError['kind'], readonly [status: number, code: string]>> = {
  encoding: [400, 'INVALID_REQUEST'],
  size: [413, 'BODY_TOO_LARGE'],
  fields: [400, 'INVALID_ARGUMENT'],
  value: [400, 'INVALID_ARGUMENT'],
  bytes: [422, 'BAD_RECORD'],
};

const STATUSES: readonly (readonly [number, readonly ClientErrorCode[]])[] = [
  [401, ['AUTHENTICATION_FAILED', 'SASL_AUTHENTICATION_FAILED']],
  [
    403,
    [
      'TOPIC_AUTHORIZATION_FAILED',
      'GROUP_AUTHORIZATION_FAILED',
      'CLUSTER_AUTHORIZATION_FAILED',
      'TRANSACTIONAL_ID_AUTHORIZATION_FAILED',
      'DELEGATION_TOKEN_AUTHORIZATION_FAILED',
      'TOPIC_DELETION_DISABLED',
    ],
  ],
  [
    404,
    [
      'UNKNOWN_TOPIC_OR_PARTITION',
      'UNKNOWN_TOPIC_ID',
      'GROUP_ID_NOT_FOUND',
      'TRANSACTIONAL_ID_NOT_FOUND',
      'RESOURCE_NOT_FOUND',
      'BROKER_ID_NOT_REGISTERED',
      'LOG_DIR_NOT_FOUND',
      'VOTER_NOT_FOUND',
    ],
  ],
  [
    409,
    [
      'TOPIC_ALREADY_EXISTS',
      'NON_EMPTY_GROUP',
      'GROUP_SUBSCRIBED_TO_TOPIC',
      'GROUP_MAX_SIZE_REACHED',
      'REBALANCE_IN_PROGRESS',
      'UNKNOWN_MEMBER_ID',
      'ILLEGAL_GENERATION',
      'STALE_MEMBER_EPOCH',
      'FENCED_MEMBER_EPOCH',
      'INCONSISTENT_GROUP_PROTOCOL',
      'REASSIGNMENT_IN_PROGRESS',
      'NO_REASSIGNMENT_IN_PROGRESS',
      'ELECTION_NOT_NEEDED',
      'PRODUCER_FENCED',
      'INVALID_PRODUCER_EPOCH',
      'LOG_TRUNCATED',
      'CONFLICT',
    ],
  ],
  [413, ['MESSAGE_TOO_LARGE', 'RECORD_LIST_TOO_LARGE']],
  [416, ['OFFSET_OUT_OF_RANGE']],
  [422, ['INVALID_RECORD', 'BAD_RECORD']],
  [429, ['THROTTLING_QUOTA_EXCEEDED', 'QUEUE_FULL']],
  [501, ['UNSUPPORTED_VERSION', 'SECURITY_DISABLED']],
  [502, ['UNKNOWN_SERVER_ERROR']],
  [503, ['CLOSED', 'ABORTED', 'BROKER_NOT_AVAILABLE']],
  [504, ['TIMED_OUT', 'REQUEST_TIMED_OUT', 'OUTCOME_UNKNOWN']],
];

function statusOf({ code, retriable }: MoldauError): number {
  return STATUSES.find(([, codes]) => codes.includes(code))?.[0] ?? (retriable ? 503 : 400);
}
