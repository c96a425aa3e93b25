// Delegation tokens (KIP-48, KIP-373). The broker authorises a request and knows the secrets. The controller decides
// by its own clock.
import { ANONYMOUS_PRINCIPAL, enforce, present, RequestError, userPrincipal } from '@moldau/base';
import { type DelegationToken, mayRenewToken } from '@moldau/metadata';
import { ControllerService } from '@moldau/proto';
import type { TokenSecret } from '../../access/authentication/token-secret.ts';
import type { Caller } from '../../access/authorization/access.ts';
import { changeMetadata } from '../../controller-link/controller-requests.ts';
import type { Services } from '../services.ts';

export type TokenWithSecret = DelegationToken & { readonly hmac: Uint8Array };
type TokenCaller = Caller & { readonly isToken: boolean };

/** A lifetime of 0 or less means the longest. @throws RequestError */
export async function createToken(
  services: Services,
  caller: TokenCaller,
  { owner, renewers, maxLifetimeMs }: Pick<DelegationToken, 'owner' | 'renewers'> & { readonly maxLifetimeMs: number },
): Promise<TokenWithSecret> {
  const action = 'createToken';
  const secret = secretFor(services, caller, action);
  if (owner !== caller.principal) {
    const access = services.authorizer.admit(caller);
    enforce(access.unconfirmedRejection() ?? access.rejection('createTokens', owner));
  }
  const { tokenPeriodMs, tokenLifetimeMsMax } = services.authentication.settings;
  const token = await withAudit(services, caller, action, async () => {
    if (owner === caller.principal && caller.tokenTeams?.length) {
      throw new RequestError(
        'DELEGATION_TOKEN_REQUEST_NOT_ALLOWED',
        'A delegation token would lack the teams of this OAuth token, and escape their denials. Give the job its own user.',
      );
    }
    if (![owner, ...renewers].every((principal) => principal.startsWith(userPrincipal('')))) {
      throw new RequestError(
        'INVALID_PRINCIPAL_TYPE',
        'The owner and the renewers of a token must have the type User.',
      );
    }
    return await changeMetadata(services, ControllerService.createDelegationToken, {
      owner,
      requester: caller.principal,
      renewers,
      periodMs: tokenPeriodMs,
      maxLifetimeMs: atMost(maxLifetimeMs, tokenLifetimeMsMax),
    });
  });
  return { ...token, hmac: secret.hmac(token.tokenId) };
}

/** A period of 0 or less means the longest. @throws RequestError */
export function renewToken(
  services: Services,
  caller: TokenCaller,
  hmac: Uint8Array,
  wantedMs: number,
): Promise<DelegationToken> {
  const periodMs = atMost(wantedMs, services.authentication.settings.tokenPeriodMs);
  return setExpiry(services, caller, { action: 'renewToken', hmac, periodMs });
}

/** A negative period removes the token. @throws RequestError */
export function expireToken(
  services: Services,
  caller: TokenCaller,
  hmac: Uint8Array,
  periodMs: number,
): Promise<DelegationToken> {
  return setExpiry(services, caller, { action: 'expireToken', hmac, periodMs });
}

/**
 * Returns the live tokens that the caller may see.
 *
 * @param principals only tokens that one of them owns, has requested or may renew; undefined: all
 * @throws RequestError
 */
export function describeTokens(
  services: Services,
  caller: TokenCaller,
  principals: ReadonlySet<string> | undefined,
): TokenWithSecret[] {
  const secret = secretFor(services, caller, 'describeToken');
  const access = services.authorizer.admit(caller);
  const wallMs = services.requests.clock.wallMs();
  const isWanted = ({ owner, requester, renewers }: DelegationToken): boolean =>
    principals === undefined || [owner, requester, ...renewers].some((each) => principals.has(each));
  const isVisible = (token: DelegationToken): boolean =>
    mayRenewToken(token, caller.principal) ||
    access.allows('describeToken', token.tokenId) ||
    access.allows('describeTokens', token.owner);
  return [...services.requests.image().tokens.values()]
    .filter((token) => token.expiryTimestampMs > wallMs && isWanted(token) && isVisible(token))
    .map((token) => ({ ...token, hmac: secret.hmac(token.tokenId) }));
}

async function setExpiry(
  services: Services,
  caller: TokenCaller,
  { action, hmac, periodMs }: { readonly action: string; readonly hmac: Uint8Array; readonly periodMs: number },
): Promise<DelegationToken> {
  const secret = secretFor(services, caller, action);
  return await withAudit(services, caller, action, async () => {
    const token = secret.find(services.requests.image().tokens.values(), hmac);
    if (token === undefined) throw new RequestError('DELEGATION_TOKEN_NOT_FOUND', 'There is no such token.');
    // Whoever may create tokens for the owner may also remove them, such as those of a deleted user.
    const access = services.authorizer.admit(caller);
    const actsAsOwner = periodMs < 0 && access.hasAuthorizer && access.allows('createTokens', token.owner);
    if (actsAsOwner) enforce(access.unconfirmedRejection());
    const request = { tokenId: token.tokenId, principal: actsAsOwner ? token.owner : caller.principal, periodMs };
    return await changeMetadata(services, ControllerService.setDelegationTokenExpiry, request);
  });
}

/** A login by token manages no tokens: a stolen one could otherwise be kept alive forever. @throws RequestError */
function secretFor(
  { authentication, audit }: Services,
  { principal, peer, isToken }: TokenCaller,
  action: string,
): TokenSecret {
  if (isToken || principal === ANONYMOUS_PRINCIPAL) {
    const reason = 'Delegation tokens need a login by password, OAuth or certificate.';
    audit.record({ principal, peer, action, outcome: 'denied', reason });
    throw new RequestError('DELEGATION_TOKEN_REQUEST_NOT_ALLOWED', reason);
  }
  if (authentication.tokenSecret !== undefined) return authentication.tokenSecret;
  throw new RequestError(
    'DELEGATION_TOKEN_AUTH_DISABLED',
    'Delegation tokens are off. Set delegation.token.secret.key.',
  );
}

async function withAudit(
  { audit }: Services,
  { principal, peer }: Caller,
  action: string,
  change: () => Promise<{ readonly token?: DelegationToken | undefined }>,
): Promise<DelegationToken> {
  try {
    const token = present((await change()).token, 'the controller answers with the token');
    const resource = `delegation-token ${token.tokenId} of ${token.owner}`;
    audit.record({ principal, peer, action, resource, outcome: 'succeeded' });
    return token;
  } catch (error) {
    if (!(error instanceof RequestError)) throw error;
    // Every user can cause rejections, and only `denied` has a limited rate.
    audit.record({ principal, peer, action, outcome: error.retriable ? 'failed' : 'denied', reason: error.message });
    throw error;
  }
}

function atMost(wantedMs: number, msMax: number): number {
  return wantedMs > 0 ? Math.min(wantedMs, msMax) : msMax;
}
