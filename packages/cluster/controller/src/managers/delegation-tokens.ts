// Delegation tokens (KIP-48). The controller keeps who owns a token and how long it lives. Its secret is derived from
// its id by the brokers, and is never in the metadata.
import { type Random, RequestError, randomUuid } from '@moldau/base';
import { type ClusterImage, mayRenewToken, tokenRecord } from '@moldau/metadata';
import type {
  CreateDelegationTokenRequest,
  DelegationTokenResponse,
  MetadataRecord,
  SetDelegationTokenExpiryRequest,
} from '@moldau/proto';
import type { Decision } from './decision.ts';

/** Tokens in the cluster. Each change of one copies the map of all. */
const TOKENS_MAX = 10_000;
/** Maximum number of tokens of one user. Every user may create tokens, and must not use up all. */
const TOKENS_PER_REQUESTER_MAX = 1000;
/** Characters of the owner, the requester and the renewers of a token together. */
const PRINCIPALS_LENGTH_MAX = 4096;
/** Expired tokens that one creation removes. */
const REMOVALS_MAX = 1000;

/** Creates a token, and removes expired ones. Those have no effect, so they need no timer. @throws RequestError */
export function createDelegationToken(
  image: ClusterImage,
  { owner, requester, renewers, periodMs, maxLifetimeMs }: CreateDelegationTokenRequest,
  { random, wallMs }: { readonly random: Random; readonly wallMs: number },
): Decision<DelegationTokenResponse> {
  if ([owner, requester, ...renewers].join('').length > PRINCIPALS_LENGTH_MAX) {
    const message = `The principals of a token have at most ${PRINCIPALS_LENGTH_MAX} characters. Name fewer renewers.`;
    throw new RequestError('INVALID_REQUEST', message);
  }
  const all = [...image.tokens.values()];
  const live = all.filter(({ expiryTimestampMs }) => expiryTimestampMs > wallMs);
  if (
    live.length >= TOKENS_MAX ||
    live.filter((each) => each.requester === requester).length >= TOKENS_PER_REQUESTER_MAX
  ) {
    const message = `A cluster has at most ${TOKENS_MAX} tokens, and ${TOKENS_PER_REQUESTER_MAX} of one requester. Expire some.`;
    throw new RequestError('POLICY_VIOLATION', message);
  }
  const maxTimestampMs = Math.min(wallMs + maxLifetimeMs, Number.MAX_SAFE_INTEGER);
  const token = {
    tokenId: randomUuid(random),
    owner,
    requester,
    renewers,
    issueTimestampMs: wallMs,
    expiryTimestampMs: Math.min(wallMs + periodMs, maxTimestampMs),
    maxTimestampMs,
  };
  const expired = all.filter(({ expiryTimestampMs }) => expiryTimestampMs <= wallMs).slice(0, REMOVALS_MAX);
  return {
    records: [...expired.map(tokenRemoval), tokenRecord(token)],
    respond: (metadataOffset) => ({ metadataOffset, token }),
  };
}

/** Renews, shortens or removes a token. @throws RequestError */
export function setDelegationTokenExpiry(
  image: ClusterImage,
  { tokenId, principal, periodMs }: SetDelegationTokenExpiryRequest,
  wallMs: number,
): Decision<DelegationTokenResponse> {
  const before = image.tokens.get(tokenId);
  if (before === undefined) throw new RequestError('DELEGATION_TOKEN_NOT_FOUND', 'There is no such token.');
  if (!mayRenewToken(before, principal)) {
    throw new RequestError(
      'DELEGATION_TOKEN_OWNER_MISMATCH',
      'Only its owner, requester and renewers may change a token.',
    );
  }
  if (periodMs >= 0 && before.expiryTimestampMs <= wallMs) {
    throw new RequestError('DELEGATION_TOKEN_EXPIRED', 'The token has expired. Create a new one.');
  }
  const token = { ...before, expiryTimestampMs: Math.min(wallMs + Math.max(0, periodMs), before.maxTimestampMs) };
  return {
    records: [periodMs < 0 ? tokenRemoval(token) : tokenRecord(token)],
    respond: (metadataOffset) => ({ metadataOffset, token }),
  };
}

export function tokenRemoval({ tokenId }: { readonly tokenId: string }): MetadataRecord {
  return { record: { kind: 'removeDelegationToken', value: { tokenId } } };
}
