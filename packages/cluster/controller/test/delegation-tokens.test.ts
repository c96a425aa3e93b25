import { present } from '@moldau/base';
import { type ClusterImage, tokenRecord } from '@moldau/metadata';
import type { CreateDelegationTokenRequest } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { createDelegationToken, setDelegationTokenExpiry } from '../src/managers/delegation-tokens.ts';
import { apply, cluster, context, rejected } from './images.ts';

const { random } = context();
const WANTED = {
  owner: 'User:ann',
  requester: 'User:admin',
  renewers: ['User:bob'],
  periodMs: 100,
  maxLifetimeMs: 500,
};

function create(before: ClusterImage, wallMs: number, request: Partial<CreateDelegationTokenRequest> = {}) {
  const decision = createDelegationToken(before, { ...WANTED, ...request }, { random, wallMs });
  return { image: apply(before, decision.records), token: present(decision.respond(1).token, 'a token') };
}

describe('delegation tokens', () => {
  const { image, token } = create(cluster(), 1000);
  const expiryAfter = (principal: string, periodMs: number, wallMs = 1050, tokenId = token.tokenId) => {
    const { records } = setDelegationTokenExpiry(image, { tokenId, principal, periodMs }, wallMs);
    return apply(image, records).tokens.get(tokenId)?.expiryTimestampMs;
  };

  test('owner, requester and renewers renew a token up to its maximum age, or remove it', () => {
    expect(token).toMatchObject({ issueTimestampMs: 1000, expiryTimestampMs: 1100, maxTimestampMs: 1500 });
    expect(expiryAfter('User:ann', 100)).toBe(1150);
    expect(expiryAfter('User:bob', Number.MAX_SAFE_INTEGER)).toBe(1500);
    expect(expiryAfter('User:admin', -1)).toBeUndefined();
    expect(create(image, 1000, { maxLifetimeMs: 10 }).token.expiryTimestampMs).toBe(1010);
  });

  test('a stranger, an expired token and an unknown token are rejected', () => {
    expect(rejected(() => expiryAfter('User:eve', -1)).code).toBe('DELEGATION_TOKEN_OWNER_MISMATCH');
    expect(rejected(() => expiryAfter('User:ann', 100, 1100)).code).toBe('DELEGATION_TOKEN_EXPIRED');
    expect(rejected(() => expiryAfter('User:ann', 100, 1050, 'other')).code).toBe('DELEGATION_TOKEN_NOT_FOUND');
  });

  test('a creation removes expired tokens', () => {
    expect([1099, 1100].map((wallMs) => create(image, wallMs).image.tokens.has(token.tokenId))).toEqual([true, false]);
  });

  test('the size of a token and the number of live tokens are limited', () => {
    const holding = (count: number) =>
      apply(
        cluster(),
        Array.from({ length: count }, (_, id) => tokenRecord({ ...token, tokenId: `${id}` })),
      );
    expect(rejected(() => create(image, 1000, { renewers: ['x'.repeat(4096)] })).code).toBe('INVALID_REQUEST');
    expect(rejected(() => create(holding(1000), 1000)).code).toBe('POLICY_VIOLATION');
    expect(create(holding(1000), 1000, { requester: 'User:ann' }).image.tokens.size).toBe(1001);
    expect(create(holding(1000), 2000).image.tokens.size).toBe(1);
    expect(rejected(() => create(holding(10_000), 1000, { requester: 'User:ann' })).code).toBe('POLICY_VIOLATION');
  });
});
