import { concatBytes, utf8Decode, utf8Encode } from '@moldau/base';
import {
  alterUserScramCredentials,
  apiVersions,
  decodeScramServerFirst,
  encodeAuthorization,
  encodeBareFrame,
  encodePlain,
  encodeRequest,
  encodeScramClientFirst,
  metadata,
  produce,
  saslAuthenticate,
  saslHandshake,
} from '@moldau/kafka-protocol';
import { ApiService, ControllerService, ProduceItem } from '@moldau/proto';
import { describe, expect, test } from 'vitest';
import { batchOf } from '../support/broker-world.ts';
import { KafkaTestClient } from '../support/kafka-test-client.ts';
import { basic, LoginWorld, outcomeOf, PASSWORD } from '../support/login-world.ts';

const FAILED = 'SASL_AUTHENTICATION_FAILED';
const DELETE_BOB = { kind: 'removeScramCredential', value: { user: 'bob', mechanism: 'sha-512' } } as const;

/** Sends a handshake and the first message without waiting in between. */
function begin(world: LoginWorld, mechanism: string, authBytes: Uint8Array, client = world.kafka(1)) {
  client.send(saslHandshake, 1, { mechanism });
  const id = client.send(saslAuthenticate, 1, { authBytes });
  return { client, respond: () => client.answer(saslAuthenticate, 1, id) };
}

describe('Kafka logins', () => {
  test.each(['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const)(
    '%s accepts the right password, and rejects an unknown user like a wrong password',
    async (mechanism) => {
      const world = await LoginWorld.start();
      const right = await world.login({ mechanism });
      expect([right.outcome, right.sessionLifetimeMs, await world.serves(right.client)]).toEqual(['ok', 0, true]);
      for (const wrong of [{ password: 'wrong-pässword' }, { user: 'nobody' }]) {
        const startMs = world.scheduler.nowMs;
        const { outcome, errorMessage, client } = await world.login({ mechanism, ...wrong });
        expect(world.scheduler.nowMs - startMs).toBeGreaterThan(100);
        expect([outcome, errorMessage]).toEqual([
          FAILED,
          'Authentication failed: the user name or the password is wrong',
        ]);
        expect(await world.serves(client)).toBe(false);
      }
      expect(world.metric('failed_authentication_total')).toBe(2);
      expect(world.ring.lines().join('\n')).toMatch(/login.*user nobody.*denied/);
      expect(world.ring.lines().join('\n')).not.toContain('pässword');
    },
  );

  test('the salt of an unknown user looks like the others, and stays the same after a restart', async () => {
    const world = await LoginWorld.start();
    const saltOf = async (user: string) => {
      const { authBytes } = await begin(
        world,
        'SCRAM-SHA-512',
        encodeScramClientFirst({ user, nonce: 'n', isToken: false }),
      ).respond();
      const { salt, iterations } = decodeScramServerFirst(authBytes);
      return `${utf8Decode(salt)} ${iterations}`;
    };
    const salts = [await saltOf('ann'), await saltOf('eve'), await saltOf('joe')];
    for (const salt of salts) expect(salt).toMatch(/^[a-z\d]{9} 64$/);
    expect(new Set(salts).size).toBe(3);
    world.kill(1);
    await world.startBroker(1, world.config);
    await world.until(() => !world.broker(1).inspect().fenced);
    expect(await saltOf('eve')).toBe(salts[1]);
  });

  test('a user who is deleted during SCRAM is rejected', async () => {
    const world = await LoginWorld.start();
    const { outcome } = await world.login({
      mechanism: 'SCRAM-SHA-512',
      user: 'bob',
      meanwhile: () => world.commit(DELETE_BOB),
    });
    expect(outcome).toBe(FAILED);
  });

  test.each([
    ['PLAIN', `bob\0ann\0${PASSWORD}`, /authorization id/],
    ['SCRAM-SHA-256', 'n,a=bob,n=ann,r=n', /authorization id/],
    ['OAUTHBEARER', 'n,a=bob,\x01auth=Bearer bearer-0\x01\x01', /authorization id/],
    ['OAUTHBEARER', 'n,,\x01auth=Bearer other\x01\x01', /token is invalid/],
    ['PLAIN', '', /malformed/],
  ])('%s rejects %j', async (mechanism, text, reason) => {
    const world = await LoginWorld.start();
    world.provider.issue('ann', world.client.clock.wallMs() + 60_000);
    const { client, respond } = begin(world, mechanism, utf8Encode(text));
    expect((await respond()).errorMessage).toMatch(reason);
    expect(await world.serves(client)).toBe(false);
  });

  test('a request behind a login waits for its outcome', async () => {
    const world = await LoginWorld.start();
    const isServed = (password: string) =>
      world.serves(begin(world, 'PLAIN', encodePlain({ user: 'bob', password })).client);
    expect([await isServed(PASSWORD), await isServed('wrong')]).toEqual([true, false]);
  });

  test('requests out of order and disabled mechanisms close the connection', async () => {
    const world = await LoginWorld.start({ mechanisms: ['SCRAM-SHA-256'] });
    expect(await world.serves(world.kafka(1))).toBe(false);
    expect(await world.serves(begin(world, 'SCRAM-SHA-256', utf8Encode('n,,n=ann,r=n')).client)).toBe(false);
    const [early, twice, plain] = [world.kafka(1), world.kafka(1), world.kafka(1)];
    expect(outcomeOf(await early.ask(saslAuthenticate, 0, { authBytes: utf8Encode('x') }))).toBe('ILLEGAL_SASL_STATE');
    twice.send(saslHandshake, 1, { mechanism: 'SCRAM-SHA-256' });
    expect(outcomeOf(await twice.ask(saslHandshake, 1, { mechanism: 'SCRAM-SHA-256' }))).toBe('ILLEGAL_SASL_STATE');
    expect(await plain.ask(saslHandshake, 1, { mechanism: 'PLAIN' })).toEqual({
      errorCode: 33,
      mechanisms: ['SCRAM-SHA-256'],
    });
    await world.until(() => [early, twice, plain].every(({ closed }) => closed !== undefined), 100);
  });

  test('a listener without SASL rejects a login', async () => {
    const world = await LoginWorld.start();
    const client = new KafkaTestClient(world, 'broker-1:9093');
    expect(outcomeOf(await client.ask(saslHandshake, 1, { mechanism: 'PLAIN' }))).toBe('ILLEGAL_SASL_STATE');
    expect(outcomeOf(await client.ask(saslAuthenticate, 1, { authBytes: utf8Encode('x') }))).toBe('ILLEGAL_SASL_STATE');
  });

  test.each([
    ['accepted by an empty frame', PASSWORD, [0, 0, 0, 0], false],
    ['rejected by closing', 'wrong', [], true],
  ])('after handshake version 0 a bare message is %s', async (_, password, reply, closes) => {
    const world = await LoginWorld.start();
    const received: Uint8Array[] = [];
    let isClosed = false;
    const stream = world.client.byteStreams.connect('broker-1:9092', {
      onBytes: (bytes) => received.push(bytes),
      onReady: () => undefined,
      onClose: () => {
        isClosed = true;
      },
    });
    const exchange = async (parts: Uint8Array[]) => {
      stream.write(parts);
      await world.run(500);
      return [...concatBytes(received.splice(0))];
    };
    const header = { apiVersion: 0, correlationId: 1, clientId: null };
    await exchange(encodeRequest(saslHandshake, header, { mechanism: 'PLAIN' }));
    expect(await exchange(encodeBareFrame(encodePlain({ user: 'ann', password })))).toEqual(reply);
    expect(isClosed).toBe(closes);
    expect((await exchange(encodeRequest(metadata, header, { topics: [] }))).length === 0).toBe(closes);
  });

  test('a login that cannot be judged gets no error code: without OAuth keys, or without current metadata', async () => {
    const world = await LoginWorld.start();
    world.provider.isDown = true;
    await expect(world.login({ mechanism: 'OAUTHBEARER' })).rejects.toThrow(/connection closed/);
    world.kill(1);
    world.controller.feedDelayMs = 60_000;
    await world.startBroker(1, world.config);
    await expect(world.login()).rejects.toThrow(/connection closed/);
    expect(await world.grpc()(basic('ann'))).toBe('overloaded');
  });
});

describe('re-authentication', () => {
  test('a connection that renews its login goes on, and one that does not is closed', async () => {
    const world = await LoginWorld.start({ sessionMsMax: 3000 });
    const [renewing, late] = [await world.login(), await world.login()];
    expect(renewing.sessionLifetimeMs).toBe(3000);
    await world.run(3000);
    await world.login({ client: renewing.client });
    expect([await world.serves(renewing.client), await world.serves(late.client)]).toEqual([true, false]);
    expect([world.metric('reauthentication_total'), world.metric('connections_killed_total')]).toEqual([1, 1]);
  });

  test('a login ends with its OAuth token', async () => {
    const world = await LoginWorld.start();
    const password = world.provider.issue('joe', world.client.clock.wallMs() + 2000);
    const { client, sessionLifetimeMs } = await world.login({ mechanism: 'OAUTHBEARER', password });
    expect(sessionLifetimeMs).toBeCloseTo(2000, -2);
    expect(await world.serves(client)).toBe(true);
    await world.run(2000);
    expect(await world.serves(client)).toBe(false);
  });

  test('a renewal cannot change the user or the mechanism', async () => {
    const world = await LoginWorld.start();
    const changed = await world.login({ client: (await world.login()).client, user: 'bob' });
    expect([changed.outcome, await world.serves(changed.client)]).toEqual([FAILED, false]);
    for (const [version, mechanism] of [
      [1, 'SCRAM-SHA-256'],
      [0, 'PLAIN'],
    ] as const) {
      const { client } = await world.login();
      expect(outcomeOf(await client.ask(saslHandshake, version, { mechanism }))).toBe('ILLEGAL_SASL_STATE');
    }
  });
});

describe('revoked logins', () => {
  /** Logs bob in over both protocols, and ann too. */
  async function connected() {
    const world = await LoginWorld.start();
    const closed: string[] = [];
    const clients: KafkaTestClient[] = [];
    for (const user of ['ann', 'bob']) {
      clients.push((await world.login({ user })).client);
      const authorization = async () => encodeAuthorization(basic(user));
      world.client.rpc
        .connect('broker-1:19100', { purpose: 'client', clientId: 'test', authorization })
        .open(ApiService.produce, {
          onMessage: () => undefined,
          onReady: () => undefined,
          onClose: ({ code }) => closed.push(`${user} ${code}`),
        });
    }
    await world.run(500);
    return { world, clients, closed };
  }

  test.each([
    ['a deletion', (world: LoginWorld) => world.commit(DELETE_BOB)],
    ['another password', (world: LoginWorld) => world.setPassword('bob', 'new', 'sha-512')],
  ])('%s closes the idle connections and streams of that user only', async (_, revoke) => {
    const { world, clients, closed } = await connected();
    await revoke(world);
    await world.run(50);
    expect([closed, clients.map((client) => client.closed !== undefined)]).toEqual([['bob broken'], [false, true]]);
  });

  test('a mechanism that is added, or the same keys again, close nothing', async () => {
    const { world, clients, closed } = await connected();
    await world.setPassword('bob', PASSWORD, 'sha-512');
    await world.setPassword('bob', PASSWORD, 'sha-256');
    await world.run(3000);
    expect([closed, clients.map((client) => client.closed)]).toEqual([[], [undefined, undefined]]);
  });

  test('a tool that deletes its own user gets the response before the connection closes', async () => {
    const world = await LoginWorld.start();
    world.controller.intercept(ControllerService.alterScramCredentials, () => ({
      metadataOffset: world.controller.commit([{ record: DELETE_BOB }]),
      outcomes: [{ user: 'bob', outcome: { errorCode: 0, message: '' } }],
      notice: '',
    }));
    const { client } = await world.login({ user: 'bob' });
    const request = { deletions: [{ name: 'bob', mechanism: 2 }], upsertions: [] };
    const { results } = await client.ask(alterUserScramCredentials, 0, request);
    expect([results.map(outcomeOf), await world.serves(client)]).toEqual([['ok'], false]);
  });
});

describe('limits before the login', () => {
  test('a frame is small before the login, and a SASL message always', async () => {
    const world = await LoginWorld.start({ messageBytesMax: 2048 });
    const large = new Uint8Array(2049);
    await expect(begin(world, 'PLAIN', large).respond()).rejects.toThrow(/connection closed/);
    const { client } = await world.login();
    expect((await begin(world, 'PLAIN', large, client).respond()).errorMessage).toMatch(/max.receive.size/);
    expect(await world.grpc()(`Bearer ${'x'.repeat(2048)}`)).toBe('unauthenticated');
    expect(world.ring.lines().join()).toContain('the authorization exceeds');
  });

  test('time and requests are limited', async () => {
    const world = await LoginWorld.start({ timeoutMs: 1000 });
    const [slow, talking, { client }] = [world.kafka(1), world.kafka(1), await world.login()];
    slow.send(saslHandshake, 1, { mechanism: 'PLAIN' });
    for (let count = 0; count < 20; count++)
      talking.send(apiVersions, 0, { clientSoftwareName: '', clientSoftwareVersion: '' });
    await world.until(() => slow.closed !== undefined, 3100);
    expect([talking.answered.length, await world.serves(client)]).toEqual([10, true]);
  });

  test.each(['pendingMax', 'pendingPerAddressMax'])(
    '%s counts a connection until it logs in or closes',
    async (limit) => {
      const world = await LoginWorld.start({ [limit]: 2 });
      const [client, leaving] = [world.kafka(1), world.kafka(1)];
      await world.run(100);
      await expect(world.login()).rejects.toThrow(/connection closed/);
      expect(await world.serves(new KafkaTestClient(world, 'broker-1:9093'))).toBe(true);
      await world.login({ client });
      leaving.close();
      await world.run(100);
      const next = [world.kafka(1), world.kafka(1), world.kafka(1)];
      await world.run(100);
      expect(next.filter(({ closed }) => closed === undefined)).toHaveLength(2);
    },
  );
});

describe('gRPC logins', () => {
  test('a connection hashes its password once, until the user changes or is deleted', async () => {
    const world = await LoginWorld.start();
    const call = world.grpc();
    expect([await call(basic('bob')), await call(basic('bob'))]).toEqual(['ok', 'ok']);
    expect(world.metric('successful_authentication_total')).toBe(1);
    await world.setPassword('bob', 'new', 'sha-512');
    expect([await call(basic('bob')), await call(basic('bob', 'new'))]).toEqual(['unauthenticated', 'ok']);
    await world.commit(DELETE_BOB);
    expect(await call(basic('bob', 'new'))).toBe('unauthenticated');
  });

  test('a login does not cover other credentials on its connection, or an expired token', async () => {
    const world = await LoginWorld.start();
    const call = world.grpc();
    const bearer = `Bearer ${world.provider.issue('joe', world.client.clock.wallMs() + 2000)}`;
    for (const wrong of [basic('ann', 'wrong'), 'Basic ?', 'Digest x', 'Bearer x']) {
      expect([await call(wrong), await call(bearer)]).toEqual(['unauthenticated', 'ok']);
    }
    await world.run(2000);
    expect(await call(bearer)).toBe('unauthenticated');
  });

  test.each([
    ['SCRAM-SHA-256', ['ok', 'unauthenticated']],
    ['OAUTHBEARER', ['unauthenticated', 'ok']],
  ] as const)('a listener with %s accepts only its kind of credential', async (mechanism, outcomes) => {
    const world = await LoginWorld.start({ mechanisms: [mechanism] });
    const bearer = `Bearer ${world.provider.issue('joe', world.client.clock.wallMs() + 2000)}`;
    expect([await world.grpc()(basic('ann')), await world.grpc()(bearer)]).toEqual(outcomes);
  });

  test('guesses over Kafka lock out new gRPC connections, but not one that has logged in', async () => {
    const world = await LoginWorld.start();
    const known = world.grpc();
    await known(basic('ann'));
    for (let guess = 0; guess < 20; guess++) begin(world, 'PLAIN', encodePlain({ user: 'ann', password: `${guess}` }));
    await world.run(100);
    expect([await known(basic('ann')), await world.grpc()(basic('ann'))]).toEqual(['ok', 'overloaded']);
  });
});

test('quotas: each user has its own rate, on both protocols', async () => {
  const world = await LoginWorld.start();
  const topicId = world.controller.createTopic('t', [[1]]);
  await world.commit({
    kind: 'clientQuota',
    value: { entity: [{ type: 'user', name: 'ann' }], key: 'producer_byte_rate', value: 100 },
  });
  const authorization = async () => encodeAuthorization(basic('ann'));
  const channel = world.client.rpc.connect('broker-1:19100', { purpose: 'client', clientId: 'test', authorization });
  const stream = channel.open(ApiService.produce, {
    onMessage: () => undefined,
    onReady: () => undefined,
    onClose: () => undefined,
  });
  stream.send({ items: [ProduceItem.create({ topicId, acks: 1, records: batchOf(['x'.repeat(5000)]) })] });
  await world.run(100);
  const throttleMs = async (user: string) => {
    const { client } = await world.login({ user });
    return (await client.ask(produce, 9, { transactionalId: null, acks: 1, timeoutMs: 1000, topicData: [] }))
      .throttleTimeMs;
  };
  expect(await throttleMs('ann')).toBeGreaterThan(30_000);
  expect(await throttleMs('bob')).toBe(0);
});
