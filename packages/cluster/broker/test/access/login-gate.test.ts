import { sleep } from '@moldau/base';
import { EMPTY_IMAGE } from '@moldau/metadata';
import { SimTokenVerifier } from '@moldau/sim-host';
import { describe, expect, test } from 'vitest';
import { AuditLog } from '../../src/access/audit/audit-log.ts';
import { createAuthentication } from '../../src/access/authentication/authentication.ts';
import type { LoginOutcome } from '../../src/access/authentication/identity.ts';
import { Lockout } from '../../src/access/authentication/lockout.ts';
import { CallLogins } from '../../src/grpc/call-logins.ts';
import type { AuthenticationSettings } from '../../src/index.ts';
import { BrokerWorld } from '../support/broker-world.ts';

const WRONG: LoginOutcome = { kind: 'refused', reason: 'wrong' };
const RIGHT: LoginOutcome = {
  kind: 'accepted',
  identity: { principal: 'User:ann', isToken: false, expiryTimestampMs: 0, isCurrent: () => true },
};

function open(settings: Partial<AuthenticationSettings> = {}) {
  const world = new BrokerWorld('gate');
  const { clock, timers, logger } = world.client;
  const authentication = createAuthentication(world.client, settings, {
    audit: new AuditLog(clock, logger),
    image: () => EMPTY_IMAGE,
    isCurrent: () => true,
  });
  const checks = { total: 0, running: 0, runningMax: 0 };
  const attempt = async (outcome: LoginOutcome, { host = 'a', user = 'ann', isHashed = true } = {}) => {
    const check = async () => {
      checks.total++;
      checks.runningMax = Math.max(checks.runningMax, ++checks.running);
      await sleep(timers, 1);
      checks.running--;
      return outcome;
    };
    const startMs = clock.nowMs();
    const { kind } = await authentication.gate.pass({ peer: `${host}:1`, user, isHashed, check });
    return { kind, seconds: Math.round((clock.nowMs() - startMs) / 1000) };
  };
  return { world, authentication, attempt, checks };
}

describe('lockout', () => {
  test.each([
    ['one name', () => 'ann', 30],
    ['many names', (guess: number) => `user-${guess}`, 300],
  ])('an address that guesses 50 times a second for %s gets few answers', async (_, nameOf, responses) => {
    const { world, attempt, checks } = open();
    const guesses: ReturnType<typeof attempt>[] = [];
    for (let guess = 0; guess < 1000; guess++) {
      guesses.push(attempt(WRONG, { user: nameOf(guess) }));
      await world.run(20);
    }
    const rejected = (await world.settle(Promise.all(guesses))).filter(({ kind }) => kind === 'refused');
    expect([rejected.length, checks.total]).toEqual([responses, responses]);
  });

  test('the right password is as slow as a guess, but only for that name and address, and for seconds', async () => {
    const { world, attempt } = open();
    const guesses = Array.from({ length: 50 }, () => attempt(WRONG, { isHashed: false }));
    await world.run(10);
    const others = [attempt(RIGHT), attempt(RIGHT, { host: 'b' }), attempt(RIGHT, { user: 'bob' })];
    const atOnce = { kind: 'accepted', seconds: 0 };
    expect(await world.settle(Promise.all(others))).toEqual([{ kind: 'postponed', seconds: 0 }, atOnce, atOnce]);
    await world.run(1000);
    expect(await world.settle(attempt(RIGHT))).toEqual({ kind: 'accepted', seconds: 5 });
    expect(await world.settle(attempt(RIGHT))).toEqual(atOnce);
    expect((await Promise.all(guesses)).filter(({ kind }) => kind === 'refused')).toHaveLength(11);
  });

  test('an IPv6 network counts as one address, however a transport writes it', async () => {
    const { world, attempt } = open();
    for (let last = 1; last <= 6; last++) await world.settle(attempt(WRONG, { host: `[2001:db8::${last}]` }));
    const others = [
      attempt(WRONG, { host: '2001:db8::7%eth0' }),
      attempt(RIGHT, { host: '2001:db8:0:1::1' }),
      attempt(RIGHT, { host: '2001:db8::99' }),
    ];
    expect((await world.settle(Promise.all(others))).map(({ seconds }) => seconds)).toEqual([0, 0, 1]);
  });

  test('the oldest debt is forgotten when the table is full', () => {
    const lockout = new Lockout(1000);
    const first = { host: 'first', name: 'ann' };
    for (let guess = 0; guess < 7; guess++) lockout.failed(first, 0);
    expect(lockout.waitMs(first, 0)).toBe(2000);
    for (let host = 0; host < 10_000; host++) lockout.failed({ host: `host-${host}`, name: 'ann' }, 0);
    expect(lockout.waitMs(first, 0)).toBe(0);
  });
});

test('login gate: hashes and waiting checks are limited, for each address and for all', async () => {
  const { world, attempt, checks } = open({ pendingPerAddressMax: 3, pendingMax: 5 });
  const outcomes = await world.settle(Promise.all([...'aaaabbc'].map((host) => attempt(RIGHT, { host }))));
  expect(outcomes.map(({ kind }) => kind === 'accepted')).toEqual([true, true, true, false, true, true, false]);
  expect(checks).toMatchObject({ total: 5, runningMax: 2 });
  expect((await world.settle(attempt(RIGHT))).kind).toBe('accepted');
});

test('gRPC logins: a certificate is a login only without an authorization', async () => {
  const { world, authentication } = open();
  const { clock } = world.client;
  const tokenVerifier = new SimTokenVerifier(clock);
  const { authenticate } = new CallLogins(authentication, {
    mechanisms: ['OAUTHBEARER'],
    sessionMsMax: 500,
    tokenVerifier,
  });
  const login = (authorization?: string, certificatePrincipal?: string) =>
    world.settle(authenticate({ authorization, certificatePrincipal, peer: 'a:1' }));
  expect(await login(undefined, 'User:admin')).toEqual({ principal: 'User:admin' });
  const bearer = `Bearer ${tokenVerifier.issue('joe', clock.wallMs() + 3_600_000)}`;
  await expect(login('Bearer x', 'User:admin')).rejects.toMatchObject({ code: 'unauthenticated' });
  await expect(login()).rejects.toMatchObject({ code: 'unauthenticated' });
  expect(await login(bearer, 'User:admin')).toMatchObject({ principal: 'User:joe', expiresAtMs: clock.nowMs() + 500 });
  // The kept login is checked again after five minutes.
  tokenVerifier.isDown = true;
  await world.run(300_001);
  await expect(login(bearer)).rejects.toMatchObject({ code: 'overloaded' });
});
