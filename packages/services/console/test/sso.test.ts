import { startCluster } from '@moldau/testing';
import { ResponseBodyError } from 'openid-client';
import { expect, test } from 'vitest';
import { providerFailure } from '../src/access/sso/provider-failure.ts';
import { Seal } from '../src/access/sso/seal.ts';
import { type SignInEvent, SignInTable } from '../src/access/sso/sign-in-table.ts';
import { checkSsoOptions } from '../src/access/sso/sso-options.ts';
import { startConsole } from '../src/index.ts';

const SSO = { issuer: 'http://127.0.0.1', clientId: 'web', sessionKey: 'k'.repeat(32) };
const id = 'a';

function state(generation: number, endsAtMs = 100): SignInEvent {
  const tokens = { generation, bearer: 'b', refresh: 'r', receivedAtMs: 0, expiresAtMs: 1 };
  return { kind: 'state', id, user: 'ann', address: '', csrfToken: '', startedAtMs: 0, endsAtMs, tokens };
}

function claim(owner: string, atMs: number, untilMs = atMs + 30): SignInEvent {
  return { kind: 'claim', id, generation: 1, owner, atMs, untilMs };
}

function tableOf(events: readonly SignInEvent[]): SignInTable {
  const table = new SignInTable();
  for (const event of events) table.apply(event, 0);
  return table;
}

test('sign-in table: the newest tokens, the latest use and an end count in any order', () => {
  const end = { kind: 'end', id, reason: 'out' } as const;
  for (const events of [
    [state(2, 100), state(1, 200)],
    [state(1, 200), state(2, 100)],
  ]) {
    expect(tableOf(events).dropExpired(199)).toEqual([state(2, 200)]);
    expect(tableOf(events).dropExpired(200)).toEqual([]);
    for (const place of [0, 1, 2]) expect(tableOf(events.toSpliced(place, 0, end)).dropExpired(0)).toEqual([]);
  }
});

test.each([
  ['the first claim wins', [claim('x', 20), claim('y', 19)], 'x'],
  ['the claim of a dead instance expires', [claim('x', 0), claim('y', 30)], 'y'],
  ['an owner gives up', [claim('x', 20), claim('x', 21, 21), claim('y', 22)], 'y'],
  ['used tokens cannot be claimed', [claim('x', 20), state(2), claim('y', 21)], undefined],
])('sign-in table: %s', (_, events, owner) => {
  expect(tableOf([state(1), ...events]).refresher(id, 35)).toBe(owner);
});

test('seal: another key, client or purpose opens nothing, and every changed byte is noticed', () => {
  const seal = new Seal<string>(SSO, 'record');
  const text = seal.close('secret');
  expect(seal.open(text)).toBe('secret');
  for (const other of [
    new Seal(SSO, 'flow'),
    new Seal({ ...SSO, clientId: 'x' }, 'record'),
    new Seal({ ...SSO, sessionKey: 'x' }, 'record'),
  ])
    expect(other.open(text)).toBeUndefined();
  const bytes = Buffer.from(text, 'base64url');
  for (const [index, byte] of bytes.entries())
    expect(seal.open(Buffer.from(bytes.with(index, byte ^ 1)).toString('base64url'))).toBeUndefined();
});

test.each([
  [400, 'invalid_request', 'SSO_REFUSED'],
  [403, 'invalid_grant', 'SSO_REFUSED'],
  [401, 'unauthorized_client', 'SSO_CLIENT_REFUSED'],
  [429, 'too_many_requests', 'SSO_UNAVAILABLE'],
  [400, 'temporarily_unavailable', 'SSO_UNAVAILABLE'],
])('provider: %i %s is %s', (status, error, code) => {
  const response = new Response(null, { status });
  expect(providerFailure(new ResponseBodyError('', { cause: { error }, response })).code).toBe(code);
});

test.each([
  [{ issuer: 'http://login.example' }, 'https:'],
  [{ issuer: 'https://login.example/.well-known/openid-configuration' }, 'remove that part'],
  [{ sessionKey: 'short' }, 'too easy to guess'],
  [{ parameters: { response_mode: 'form_post' } }, 'response_mode'],
])('single sign-on: %j is rejected', (given, message) => {
  expect(() => checkSsoOptions({ ...SSO, ...given })).toThrow(message);
});

test('single sign-on: a cluster without logins is rejected', async () => {
  await using cluster = await startCluster();
  const { bootstrap } = cluster;
  const sso = { ...SSO, issuer: `http://${bootstrap[0]}` };
  await expect(startConsole({ client: { bootstrap }, listen: '127.0.0.1:0', sso })).rejects.toThrow(
    'would protect nothing',
  );
});
