import { Metadata, type StatusObject, status } from '@grpc/grpc-js';
import { ERROR_CODES, type ErrorCode, RequestError, type RpcCloseCode, type RpcCloseReason } from '@moldau/base';

/** Trailers of Moldau, in ASCII. The message is percent-encoded. */
const CLOSE_CODE = 'moldau-close';
const CLOSE_MESSAGE = 'moldau-close-message';
const ERROR_CODE = 'moldau-error';

const CARRIED = new RegExp(`<${CLOSE_CODE} (\\w+) ([^ >]*)>`);

/** Trailers are HTTP/2 headers, whose size is limited. */
const MESSAGE_LENGTH_MAX = 1_000;

export const ENDED: RpcCloseReason = { code: 'ended', message: 'closed' };
export const CANCELLED: RpcCloseReason = { code: 'cancelled', message: 'the channel was closed' };
export const UNANSWERED: RpcCloseReason = { code: 'broken', message: 'it does not answer' };

const UNRESOLVED = 'its host name cannot be resolved';

const STATUS_OF_CLOSE: Readonly<Record<RpcCloseCode, status>> = {
  ended: status.OK,
  refused: status.UNAVAILABLE,
  misdirected: status.UNAVAILABLE,
  broken: status.UNAVAILABLE,
  deadline: status.DEADLINE_EXCEEDED,
  cancelled: status.CANCELLED,
  overloaded: status.RESOURCE_EXHAUSTED,
  unimplemented: status.UNIMPLEMENTED,
  unauthenticated: status.UNAUTHENTICATED,
  failed: status.INTERNAL,
};

/** Returns the text for the wire: well-formed, because a lone surrogate makes grpc-js throw, and limited in length. */
function wireText(message: string): string {
  return Buffer.from(message.slice(0, MESSAGE_LENGTH_MAX), 'utf8').toString('utf8');
}

/** Returns a received reason, with a code that this version knows. */
export function closeReason(code: unknown, message: unknown): RpcCloseReason {
  const known = typeof code === 'string' && Object.hasOwn(STATUS_OF_CLOSE, code) ? (code as RpcCloseCode) : 'failed';
  return { code: known, message: typeof message === 'string' ? message : '' };
}

/** Returns the trailers of a stream that its server closes with a reason. */
export function closeTrailers(reason: RpcCloseReason): Metadata {
  const metadata = new Metadata();
  for (const [name, value] of reasonFields(reason)) metadata.set(name, value);
  return metadata;
}

/** Returns all trailers of a stream on a lean connection. */
export function trailerFields(reason: RpcCloseReason | undefined): ReadonlyMap<string, string> {
  return new Map([['grpc-status', String(status.OK)], ...(reason === undefined ? [] : reasonFields(reason))]);
}

/** Reads what {@link trailerFields} has written. */
export function reasonOfTrailers(fields: ReadonlyMap<string, string> | undefined): RpcCloseReason {
  if (fields === undefined) return { code: 'failed', message: 'the stream has ended without trailers' };
  const code = fields.get(CLOSE_CODE);
  return code === undefined ? ENDED : closeReason(code, decodeText(fields.get(CLOSE_MESSAGE) ?? ''));
}

function reasonFields({ code, message }: RpcCloseReason): [string, string][] {
  return [
    [CLOSE_CODE, code],
    [CLOSE_MESSAGE, encodeURIComponent(wireText(message))],
  ];
}

/** Translates the error of a socket that has not connected. */
export function connectFailure({ code = 'unknown' }: NodeJS.ErrnoException): RpcCloseReason {
  return { code: code === 'ECONNREFUSED' ? 'refused' : 'broken', message: connectFailureText(code) };
}

function connectFailureText(code: string): string {
  if (code === 'ECONNREFUSED') return 'nobody listens there (ECONNREFUSED)';
  return code === 'ENOTFOUND' || code === 'EAI_AGAIN' ? UNRESOLVED : `the connection failed (${code})`;
}

/** Returns the status of a unary call that its handler rejected with a RequestError. */
export function requestErrorStatus(error: RequestError): Partial<StatusObject> {
  const metadata = new Metadata();
  metadata.set(ERROR_CODE, error.code);
  return { code: status.FAILED_PRECONDITION, details: wireText(error.message), metadata };
}

export function failedStatus(message: string): Partial<StatusObject> {
  return { code: STATUS_OF_CLOSE.failed, details: wireText(message) };
}

/** Returns the status of a call that is not admitted. */
export function rejectionStatus(reason: RpcCloseReason): StatusObject {
  return { code: STATUS_OF_CLOSE[reason.code], details: wireText(reason.message), metadata: closeTrailers(reason) };
}

/**
 * Returns an error that carries a reason of this side to {@link reasonOf}. grpc-js keeps only the text of an error of
 * credentials, within a text of its own.
 */
export function toTransportError({ code, message }: RpcCloseReason): Error {
  return new Error(`<${CLOSE_CODE} ${code} ${encodeURIComponent(wireText(message))}>`);
}

/** Returns the RequestError that a unary handler threw for its caller, if it did. */
export function requestErrorOf({ details, metadata }: StatusObject): RequestError | undefined {
  const code = metadata.get(ERROR_CODE)[0];
  if (typeof code !== 'string') return undefined;
  return new RequestError(Object.hasOwn(ERROR_CODES, code) ? (code as ErrorCode) : 'UNKNOWN_SERVER_ERROR', details);
}

/**
 * Translates a status of grpc-js. Only its text tells that no process listens. If an earlier connection broke, the
 * result is not `refused`, even when no process listens now: the peer may have acted on messages of that connection.
 */
export function reasonOf({ code, details, metadata }: StatusObject): RpcCloseReason {
  const given = metadata.get(CLOSE_CODE)[0];
  if (given !== undefined) return closeReason(given, decodeText(String(metadata.get(CLOSE_MESSAGE)[0] ?? '')));
  const [, ownCode, ownMessage] = CARRIED.exec(details) ?? [];
  if (ownMessage !== undefined) return closeReason(ownCode, decodeText(ownMessage));
  const message = inPlainWords(details);
  switch (code) {
    case status.OK:
      return ENDED;
    case status.UNAVAILABLE:
      return { code: details.includes('ECONNREFUSED') ? 'refused' : 'broken', message };
    case status.DEADLINE_EXCEEDED:
      return { code: 'deadline', message };
    case status.RESOURCE_EXHAUSTED:
      return { code: 'overloaded', message };
    case status.UNIMPLEMENTED:
      return { code: 'unimplemented', message };
    case status.UNAUTHENTICATED:
      return { code: 'unauthenticated', message };
    case status.CANCELLED:
      // A call cancelled by this side does not get here, so the peer's process ended.
      return { code: 'broken', message };
    default:
      // The transport reset the stream, not a handler.
      return { code: details.startsWith('Received RST_STREAM') ? 'broken' : 'failed', message };
  }
}

/**
 * Rephrases texts of grpc-js about a connection, which name its internal parts (name resolver, load balancer). They
 * reach users.
 */
function inPlainWords(details: string): string {
  const failedConnect = /\bconnect (E[A-Z]+)/.exec(details)?.[1];
  if (failedConnect !== undefined) return connectFailureText(failedConnect);
  // Closing a channel cancels its waiting calls first, so only an unanswered dial ends this way.
  if (details === 'Channel closed before call started') return UNANSWERED.message;
  if (details.startsWith('Name resolution failed')) return UNRESOLVED;
  if (/Last error: Protocol error|^Received HTTP status code/.test(details))
    return 'the process that listens there is not a Moldau node';
  if (/Last error: (Failed to connect|(read|write) E[A-Z]+)/.test(details))
    return 'it closed the connection during the handshake';
  // Remove the time of each phase from "Deadline exceeded after 3.001s,name resolution: 0.000s,...": it is useless to a
  // caller.
  return details.replace(/^(Deadline exceeded after [\d.]+s),.*$/s, '$1').replace(/^No connection established\. /, '');
}

function decodeText(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
