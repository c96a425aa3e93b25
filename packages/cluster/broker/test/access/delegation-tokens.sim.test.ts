import { createHmac } from 'node:crypto';
import { base64Encode } from '@moldau/base';
import {
  createDelegationToken,
  describeDelegationToken,
  expireDelegationToken,
  type RequestInput,
  renewDelegationToken,
} from '@moldau/kafka-protocol';
import { tokenRecord } from '@moldau/metadata';
import { type Acl, ControllerService, DelegationTokenRecord } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { KafkaTestClient } from '../support/kafka-test-client.ts';
import { basic, LoginWorld, outcomeOf } from '../support/login-world.ts';

const SECRET = 'the key of all brokers';
const FAILED = 'SASL_AUTHENTICATION_FAILED';
const user = (principalName: string) => ({ principalType: 'User', principalName });

/** Ann is a super user, and bob has a token. The controller does what it is asked: its own tests cover its rules. */
async function open() {
  const authorizer = { superUsers: new Set(['User:ann']), allowsIfNoAclFound: false };
  const world = await LoginWorld.start(
    { tokenSecret: SECRET, tokenPeriodMs: 3000, tokenLifetimeMsMax: 9000 },
    { authorizer },
  );
  const { controller } = world;
  const asked: object[] = [];
  controller.intercept(ControllerService.createDelegationToken, (request) => {
    const expiryTimestampMs = world.client.clock.wallMs() + request.periodMs;
    const token = DelegationTokenRecord.create({ ...request, tokenId: `t${asked.push(request)}`, expiryTimestampMs });
    return { metadataOffset: controller.commit([tokenRecord(token)]), token };
  });
  controller.intercept(ControllerService.setDelegationTokenExpiry, (request) => {
    asked.push(request);
    return { metadataOffset: 0, token: controller.image.tokens.get(request.tokenId) };
  });
  const [{ client: ann }, { client: bob }] = [await world.login(), await world.login({ user: 'bob' })];
  const { hmac } = await create(bob);
  const login = { mechanism: 'SCRAM-SHA-256', user: 't1', password: base64Encode(hmac), isToken: true } as const;
  return { world, asked, ann, bob, hmac, login };
}

function create(client: KafkaTestClient, request: Partial<RequestInput<typeof createDelegationToken>> = {}) {
  return client.ask(createDelegationToken, 3, { renewers: [], maxLifetimeMs: -1, ...request });
}

async function visible(client: KafkaTestClient, owners?: string[]): Promise<string[]> {
  const { tokens } = await client.ask(describeDelegationToken, 3, { owners: owners?.map(user) ?? null });
  return tokens.map(({ tokenId }) => tokenId);
}

describe('delegation tokens', () => {
  test('a token is a login on both protocols until it expires', async () => {
    const { world, bob, login } = await open();
    expect(login.password).toBe(createHmac('sha512', SECRET).update('t1').digest('base64'));
    const call = world.grpc();
    const { client } = await world.login(login);
    expect([await world.serves(client), await call(basic('t1', login.password))]).toEqual([true, 'ok']);
    await world.run(3000);
    expect([await world.serves(client), await call(basic('t1', login.password))]).toEqual([false, 'unauthenticated']);
    expect([(await world.login(login)).outcome, await visible(bob)]).toEqual([FAILED, []]);
    const log = world.ring.lines().join('\n');
    expect(log).toMatch(/createToken.*t1 of User:bob.*succeeded/);
    for (const secret of [SECRET, login.password]) expect(log).not.toContain(secret);
  });

  test('a wrong HMAC and a removed token are rejected', async () => {
    const { world, login } = await open();
    const call = world.grpc();
    expect((await world.login({ ...login, password: 'wrong' })).outcome).toBe(FAILED);
    expect([await call(basic('t1', 'wrong')), await call(basic('t1', login.password))]).toEqual([
      'unauthenticated',
      'ok',
    ]);
    await world.commit({ kind: 'removeDelegationToken', value: { tokenId: 't1' } });
    expect([(await world.login(login)).outcome, await call(basic('t1', login.password))]).toEqual([
      FAILED,
      'unauthenticated',
    ]);
  });

  test('a connection outlives the renewal of its token, but not its removal', async () => {
    const { world, login } = await open();
    const { client } = await world.login(login);
    const token = DelegationTokenRecord.create(world.controller.image.tokens.get('t1') ?? {});
    await world.commit(tokenRecord({ ...token, expiryTimestampMs: token.expiryTimestampMs + 1000 }).record);
    expect(await world.serves(client)).toBe(true);
    await world.commit({ kind: 'removeDelegationToken', value: { tokenId: 't1' } });
    expect(await world.serves(client)).toBe(false);
  });

  test('anonymous clients and logins by token manage no tokens', async () => {
    const { world, hmac, login } = await open();
    for (const client of [(await world.login(login)).client, new KafkaTestClient(world, 'broker-1:9093')]) {
      const responses = [
        await create(client),
        await client.ask(renewDelegationToken, 2, { hmac, renewPeriodMs: -1 }),
        await client.ask(expireDelegationToken, 2, { hmac, expiryTimePeriodMs: -1 }),
        await client.ask(describeDelegationToken, 3, { owners: null }),
      ];
      expect(new Set(responses.map(outcomeOf))).toEqual(new Set(['DELEGATION_TOKEN_REQUEST_NOT_ALLOWED']));
    }
    expect(world.ring.lines().join('\n')).toMatch(/User:bob.*renewToken.*denied/);
  });

  test('without a key there are no tokens', async () => {
    const world = await LoginWorld.start();
    expect(outcomeOf(await create((await world.login()).client))).toBe('DELEGATION_TOKEN_AUTH_DISABLED');
    expect((await world.login({ mechanism: 'SCRAM-SHA-256', isToken: true })).outcome).toBe(FAILED);
  });

  test('the broker limits the times, and finds a token by its HMAC', async () => {
    const { asked, bob, hmac } = await open();
    await create(bob, { maxLifetimeMs: Number.MAX_SAFE_INTEGER });
    await bob.ask(renewDelegationToken, 2, { hmac, renewPeriodMs: 5000 });
    await bob.ask(expireDelegationToken, 2, { hmac, expiryTimePeriodMs: -1 });
    expect(asked).toMatchObject([
      { owner: 'User:bob', periodMs: 3000, maxLifetimeMs: 9000 },
      { maxLifetimeMs: 9000 },
      { tokenId: 't1', principal: 'User:bob', periodMs: 3000 },
      { tokenId: 't1', periodMs: -1 },
    ]);
    const unknown = await bob.ask(renewDelegationToken, 2, { hmac: hmac.toReversed(), renewPeriodMs: -1 });
    expect(outcomeOf(unknown)).toBe('DELEGATION_TOKEN_NOT_FOUND');
    expect(outcomeOf(await create(bob, { renewers: [{ principalType: 'Group', principalName: 'g' }] }))).toBe(
      'INVALID_PRINCIPAL_TYPE',
    );
  });

  test('only a user with CreateTokens acts for the owner, and only to remove a token', async () => {
    const { asked, ann, bob, hmac } = await open();
    await bob.ask(expireDelegationToken, 2, { hmac: (await create(ann)).hmac, expiryTimePeriodMs: -1 });
    for (const expiryTimePeriodMs of [1000, -1]) await ann.ask(expireDelegationToken, 2, { hmac, expiryTimePeriodMs });
    expect(asked.slice(2)).toMatchObject([
      { tokenId: 't2', principal: 'User:bob' },
      { tokenId: 't1', principal: 'User:ann' },
      { tokenId: 't1', principal: 'User:bob' },
    ]);
  });

  test('tokens of other users need a permission, to create and to see', async () => {
    const { world, ann, bob } = await open();
    const allow = (resourceType: Acl['resourceType'], resourceName: string, operation: Acl['operation']) =>
      world.commit({
        kind: 'acl',
        value: {
          resourceType,
          resourceName,
          operation,
          patternType: 'literal',
          principal: 'User:bob',
          host: '*',
          permission: 'allow',
        },
      });
    const forJoe = { ownerPrincipalType: 'User', ownerPrincipalName: 'joe' };
    expect(outcomeOf(await create(bob, forJoe))).toBe('DELEGATION_TOKEN_AUTHORIZATION_FAILED');
    expect(await create(ann, forJoe)).toMatchObject({ principalName: 'joe', tokenRequesterPrincipalName: 'ann' });
    await create(ann, { renewers: [user('bob')] });
    await create(ann);
    expect([await visible(bob), await visible(ann, ['joe']), await visible(ann, [])]).toEqual([
      ['t1', 't3'],
      ['t2'],
      [],
    ]);
    await allow('delegation-token', 't4', 'describe');
    expect(await visible(bob)).toEqual(['t1', 't3', 't4']);
    await allow('user', 'User:joe', 'describe-tokens');
    expect(await visible(bob)).toEqual(['t1', 't2', 't3', 't4']);
    await allow('user', 'User:joe', 'create-tokens');
    const created = await create(bob, forJoe);
    expect(outcomeOf(created)).toBe('ok');
    // Without a controller the permission may have been revoked. The broker rejects at once, without asking.
    world.network.partition('broker-1', 'controller');
    await world.until(() => world.broker(1).inspect().leaseOver);
    const startMs = world.scheduler.nowMs;
    const removed = await bob.ask(expireDelegationToken, 2, { hmac: created.hmac, expiryTimePeriodMs: -1 });
    expect([removed, await create(bob, forJoe)].map(outcomeOf)).toEqual(['NOT_CONTROLLER', 'NOT_CONTROLLER']);
    expect(world.scheduler.nowMs - startMs).toBeLessThan(50);
  });
});
