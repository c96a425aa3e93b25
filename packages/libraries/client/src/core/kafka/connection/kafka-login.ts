import { errorCodeFromNumber, NO_ERROR, RequestError } from '@moldau/base';
import { type Api, type RequestInput, type ResponseOf, saslAuthenticate, saslHandshake } from '@moldau/kafka-protocol';
import type { Credentials } from '../../cluster/security/credentials.ts';

/** Sends a request ahead of those that wait for the login. */
type Ask = <A extends Api>(api: A, request: RequestInput<A>) => Promise<ResponseOf<A>>;

/**
 * Share of a session after which the client logs in again. Requests that were sent just before must arrive within the
 * rest.
 */
const SESSION_SHARE = 0.8;
/** Shortest time between logins. Kafka rejects more than one login a second on a connection. */
const SESSION_MS_MIN = 1_000;
/** Longest time between logins. Node's timers cannot wait for 25 days, and an early login does no harm. */
const SESSION_MS_MAX = 24 * 3_600_000;

/** The time for which a login holds. */
export interface Session {
  /** After this time the broker closes the connection at the next request that it reads, unless that is a login. */
  readonly lifetimeMs: number;
  /** After this time a request waits for a new login. */
  readonly renewalMs: number;
}

/**
 * Logs in on a connection, for the first time or again (KIP-368). Returns undefined if the login holds for ever.
 *
 * @throws RequestError, MalformedBytesError: the login has failed; RpcError
 */
export async function logIn(credentials: Credentials, ask: Ask): Promise<Session | undefined> {
  const { errorCode, mechanisms } = await ask(saslHandshake, { mechanism: credentials.mechanism });
  if (errorCode !== NO_ERROR) {
    const why = mechanisms.length > 0 ? `offers only ${mechanisms.join(', ')}` : 'has no SASL';
    throw new RequestError(errorCodeFromNumber(errorCode), `the listener ${why}`);
  }
  let lifetimeMs = 0;
  await credentials.exchange(async (authBytes) => {
    const response = await ask(saslAuthenticate, { authBytes });
    const code = errorCodeFromNumber(response.errorCode);
    if (response.errorCode !== NO_ERROR) throw new RequestError(code, response.errorMessage ?? code);
    lifetimeMs = response.sessionLifetimeMs;
    return response.authBytes;
  });
  if (lifetimeMs <= 0) return undefined;
  return { lifetimeMs, renewalMs: Math.min(Math.max(lifetimeMs * SESSION_SHARE, SESSION_MS_MIN), SESSION_MS_MAX) };
}
