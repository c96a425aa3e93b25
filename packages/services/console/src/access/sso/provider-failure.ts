import { shortened } from '@moldau/base';
import { HttpError } from '@moldau/http';
import { AuthorizationResponseError, ResponseBodyError, WWWAuthenticateChallengeError } from 'openid-client';

const REASON_LENGTH_MAX = 400;
/**
 * The OAuth errors with which the identity provider rejects the console itself, and not the viewer. Keycloak sends
 * `unauthorized_client` for a wrong client secret.
 */
const CLIENT_ERRORS = ['invalid_client', 'unauthorized_client'];
const PASSING_ERRORS = ['server_error', 'temporarily_unavailable'];

/**
 * Turns an error of `openid-client` into an HttpError. Its status is 401 only if the identity provider has refused the
 * viewer.
 */
export function providerFailure(error: unknown): HttpError {
  const answer = error instanceof ResponseBodyError || error instanceof AuthorizationResponseError ? error : undefined;
  const parts = answer ? [answer.error, answer.error_description ?? []].flat() : [innermostReason(error)];
  const reason = shortened(parts.join(': '), REASON_LENGTH_MAX);
  if (error instanceof WWWAuthenticateChallengeError || CLIENT_ERRORS.includes(answer?.error ?? '')) {
    const message = `the identity provider has rejected the console (${reason}): check --oidc-client-id and the client secret`;
    return new HttpError(502, 'SSO_CLIENT_REFUSED', message);
  }
  // Tell a refusal from an outage by the HTTP status, because Dex answers an expired refresh token with invalid_request
  // instead of invalid_grant.
  const isBusy = answer instanceof ResponseBodyError && ![400, 401, 403].includes(answer.status);
  if (answer !== undefined && !isBusy && !PASSING_ERRORS.includes(answer.error))
    return refusal(`the identity provider has refused the sign-in (${reason})`);
  const message = `the identity provider cannot be used (${reason}): check that it runs, and --oidc-issuer and --oidc-ca`;
  return new HttpError(503, 'SSO_UNAVAILABLE', message);
}

/** Returns the error for a sign-in that cannot begin or continue. */
export function refusal(message: string): HttpError {
  return new HttpError(401, 'SSO_REFUSED', message);
}

/**
 * Returns the reason of an error as text. The error's causes hold whole responses with their tokens, so only chosen
 * fields are used.
 */
function innermostReason(error: unknown): string {
  const { message, code, cause } = Object(error);
  // Skip a SyntaxError, because its message quotes the response, which may contain tokens.
  if (cause instanceof Error && !(cause instanceof SyntaxError)) return innermostReason(cause);
  if (cause instanceof Response) return `${message}; status ${cause.status}`;
  return cause?.attribute === 'issuer' ? `it reports its issuer as ${cause.body?.issuer}` : String(message || code);
}
