/**
 * The headers and trailers of a call: https://github.com/grpc/grpc/blob/master/doc/PROTOCOL-HTTP2.md
 */
import type { IncomingHttpHeaders } from 'node:http2';
import { ERROR_CODES, type ErrorCode, RequestError, type RpcCloseCode, type RpcCloseReason } from '@moldau/base';

/** The trailers that end a call. */
export type Status = Readonly<Record<string, string>>;

export const CONTENT_TYPE = 'application/grpc';
export const TIMEOUT_HEADER = 'grpc-timeout';
export const STATUS_HEADER = 'grpc-status';
const MESSAGE_HEADER = 'grpc-message';

/** Headers and trailers of Moldau. The client id and the message are percent-encoded. */
export const CLIENT_ID_HEADER = 'moldau-client-id';
const CLOSE_CODE = 'moldau-close';
const CLOSE_MESSAGE = 'moldau-close-message';
const ERROR_CODE = 'moldau-error';

/** Trailers are HTTP/2 headers, whose size is limited. */
const MESSAGE_LENGTH_MAX = 1_000;

const OK = '0';
const FAILED_PRECONDITION = '9';
const STATUS_OF_CLOSE: Readonly<Record<RpcCloseCode, string>> = {
  ended: OK,
  broken: '14',
  refused: '14',
  deadline: '4',
  cancelled: '1',
  overloaded: '8',
  unimplemented: '12',
  unauthenticated: '16',
  failed: '13',
};

/** `refused` and `cancelled` are findings of the caller. A server that cancels a call is shutting down. */
const CLOSE_OF_STATUS = new Map<unknown, RpcCloseCode>([
  [STATUS_OF_CLOSE.cancelled, 'broken'],
  ...(['broken', 'deadline', 'overloaded', 'unimplemented', 'unauthenticated'] as const).map(
    (code) => [STATUS_OF_CLOSE[code], code] as const,
  ),
]);

const TIMEOUT_UNIT_MS: Readonly<Record<string, number>> = { H: 3_600_000, M: 60_000, S: 1_000, m: 1, u: 1e-3, n: 1e-6 };

export const ENDED: RpcCloseReason = { code: 'ended', message: 'closed' };
export const OK_STATUS: Status = { [STATUS_HEADER]: OK };

/** Returns the status of a call that fails. */
export function failureStatus({ code, message }: RpcCloseReason): Status {
  return { [STATUS_HEADER]: STATUS_OF_CLOSE[code], [MESSAGE_HEADER]: encodeText(message) };
}

/**
 * Returns the status of a stream that its server closes with a reason. It is OK, because callers drop unread messages
 * that precede any other status, and a close must follow the sent messages.
 */
export function closeStatus({ code, message }: RpcCloseReason): Status {
  return { ...OK_STATUS, [CLOSE_CODE]: code, [CLOSE_MESSAGE]: encodeText(message) };
}

/** Returns the status of a call that is not admitted. */
export function rejectionStatus(reason: RpcCloseReason): Status {
  return { ...closeStatus(reason), ...failureStatus(reason) };
}

/** Returns the status of a unary call that its handler rejected with a RequestError. */
export function requestErrorStatus({ code, message }: RequestError): Status {
  return { [STATUS_HEADER]: FAILED_PRECONDITION, [MESSAGE_HEADER]: encodeText(message), [ERROR_CODE]: code };
}

export function isOk(trailers: IncomingHttpHeaders): boolean {
  return trailers[STATUS_HEADER] === OK;
}

/** Returns the RequestError that a unary handler threw for its caller, if it did. */
export function requestErrorOf(trailers: IncomingHttpHeaders): RequestError | undefined {
  const code = trailers[ERROR_CODE];
  if (typeof code !== 'string') return undefined;
  const known = Object.hasOwn(ERROR_CODES, code) ? (code as ErrorCode) : 'UNKNOWN_SERVER_ERROR';
  return new RequestError(known, decodeText(trailers[MESSAGE_HEADER]));
}

export function reasonOf(trailers: IncomingHttpHeaders): RpcCloseReason {
  const given = trailers[CLOSE_CODE];
  if (given !== undefined) return closeReason(given, decodeText(trailers[CLOSE_MESSAGE]));
  if (isOk(trailers)) return ENDED;
  const code = CLOSE_OF_STATUS.get(trailers[STATUS_HEADER]) ?? 'failed';
  return { code, message: decodeText(trailers[MESSAGE_HEADER]) };
}

/** Returns a received reason, with a code that this version knows. */
export function closeReason(code: unknown, message: unknown): RpcCloseReason {
  const known = typeof code === 'string' && Object.hasOwn(STATUS_OF_CLOSE, code) ? (code as RpcCloseCode) : 'failed';
  return { code: known, message: typeof message === 'string' ? message : '' };
}

/** A timeout has at most eight digits and a unit. */
export function encodeTimeout(timeoutMs: number): string {
  const wholeMs = Math.max(1, Math.ceil(timeoutMs));
  return wholeMs < 1e8 ? `${wholeMs}m` : `${Math.ceil(wholeMs / 1_000)}S`;
}

/** Returns milliseconds: Infinity without the header, and undefined for an invalid one. */
export function decodeTimeout(header: string | string[] | undefined): number | undefined {
  if (header === undefined) return Number.POSITIVE_INFINITY;
  const [, count, unit = ''] = /^(\d+)\s*(\w)$/.exec(String(header)) ?? [];
  const unitMs = TIMEOUT_UNIT_MS[unit];
  return unitMs === undefined ? undefined : Number(count) * unitMs;
}

/** The Buffer replaces lone surrogates, for which the encoding throws. */
function encodeText(text: string): string {
  return encodeURI(Buffer.from(text.slice(0, MESSAGE_LENGTH_MAX)).toString());
}

export function decodeText(header: string | string[] | undefined): string {
  const text = String(header ?? '');
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
