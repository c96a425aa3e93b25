import { pbkdf2Sync } from 'node:crypto';
import { type ByteStreamEvents, concatBytes, scramKeys, utf8Decode, utf8Encode } from '@moldau/base';
import { nodeCrypto } from '@moldau/host';
import {
  type Api,
  ApiTable,
  apiVersions,
  decodeOAuthBearer,
  decodeRequest,
  decodeScramClientFirst,
  encodeResponse,
  encodeScramServerFirst,
  metadata,
  openRequest,
  type ResponseInput,
  type ScramOpening,
  type ScramServerFirst,
  saslAuthenticate,
  saslHandshake,
  verifyScram,
} from '@moldau/kafka-protocol';
import { simCrypto } from '@moldau/sim-host';
import { expect, test } from 'vitest';
import { delay } from '../../../src/core/base/waiting.ts';
import { LoginRetries } from '../../../src/core/kafka/connection/login-retries.ts';
import {
  Client,
  type ClientPorts,
  createClient,
  type MoldauError,
  type NodeClientOptions,
  type SaslOptions,
} from '../../../src/index.ts';
import { FakeCluster } from '../../support/fake-cluster.ts';

const APIS = [apiVersions, metadata, saslHandshake, saslAuthenticate];
const TABLE = new ApiTable(APIS);
const ANN = { mechanism: 'scram-sha-256', username: 'ann', password: 'sesame' } as const;
const RESPONSE_MS = 10;

type Verdict = Partial<ResponseInput<typeof saslAuthenticate>> | 'end';

/** A client, and a broker whose side of the login is a function. */
class Pair {
  /** The names of all requests. A star marks one that was sent while another was pending. */
  readonly requests: string[] = [];
  readonly cluster = new FakeCluster(1);
  readonly ports: ClientPorts = this.cluster.client().ports;
  readonly #client: Client;
  readonly #judge: (message: Uint8Array) => Verdict;
  #pending = 0;

  constructor(sasl: SaslOptions, judge: (message: Uint8Array) => Verdict) {
    this.#judge = judge;
    const nothing = (): void => undefined;
    const byteStreams = {
      listen: () => Promise.reject(new Error('clients do not listen')),
      connect: (peer: string, events: ByteStreamEvents) => {
        const write = (parts: readonly Uint8Array[]): boolean => this.#serve(concatBytes(parts).slice(4), events);
        return { peer, write, ready: () => true, pause: nothing, resume: nothing, end: nothing, destroy: nothing };
      },
    };
    const ports = { ...this.ports, byteStreams, crypto: simCrypto(this.ports.timers) };
    this.#client = new Client(ports, { bootstrap: ['kafka://a:1'], sasl });
  }

  /** Makes one call after each of these times, and returns their outcomes. */
  async call(...afterMs: number[]): Promise<string> {
    const calls = afterMs.map(async (each) => {
      await delay(this.ports.timers, each);
      const listed = this.#client.admin().listTopics({ timeoutMs: 2_000 });
      return await listed.then(
        () => 'ok',
        ({ code, message }: MoldauError) => `${code}: ${message}`,
      );
    });
    return (await this.cluster.settle(Promise.all(calls))).join();
  }

  #serve(frame: Uint8Array, events: ByteStreamEvents): boolean {
    const opened = openRequest(frame, TABLE);
    if (opened.kind !== 'request') throw new Error('an unserved request');
    const { header, body } = opened;
    const asked = APIS.find(({ key }) => key === header.apiKey);
    const respond = <A extends Api>(api: A, response: ResponseInput<A>): void =>
      events.onBytes(concatBytes(encodeResponse(api, header, response)).slice());
    this.requests.push(`${asked?.name}${this.#pending++ > 0 ? '*' : ''}`);
    this.cluster.scheduler.after(RESPONSE_MS, () => {
      this.#pending--;
      const apiKeys = APIS.map(({ key }) => ({ apiKey: key, minVersion: 0, maxVersion: 9 }));
      if (asked === apiVersions) return respond(apiVersions, { errorCode: 0, apiKeys });
      if (asked === metadata) return respond(metadata, { brokers: [], topics: [] });
      if (asked === saslHandshake) return respond(saslHandshake, { errorCode: 0, mechanisms: [] });
      const verdict = this.#judge(decodeRequest(saslAuthenticate, header.apiVersion, body).authBytes);
      if (verdict === 'end') events.onClose({ code: 'ended', message: 'closed' });
      else respond(saslAuthenticate, { errorCode: 0, authBytes: new Uint8Array(), ...verdict });
    });
    return true;
  }
}

function scramServer(odd: Partial<ScramServerFirst & { serverKey: Uint8Array }>): (message: Uint8Array) => Verdict {
  const salt = utf8Encode('salt');
  const keys = scramKeys(nodeCrypto, 'sha-256', pbkdf2Sync(ANN.password, salt, 4096, 32, 'sha256'));
  let opening: ScramOpening;
  return (message) => {
    if (utf8Decode(message).startsWith('c=')) {
      const authBytes = verifyScram(nodeCrypto, opening, { ...keys, ...odd }, message);
      return authBytes ? { authBytes } : { errorCode: 58, errorMessage: 'wrong password' };
    }
    const nonce = `${decodeScramClientFirst(message).nonce}x`;
    const serverFirst = encodeScramServerFirst({ nonce, salt, iterations: 4096, ...odd });
    opening = { hash: 'sha-256', clientFirst: message, serverFirst };
    return { authBytes: serverFirst };
  };
}

test.each([
  [{}, /^ok$/],
  [{ serverKey: Uint8Array.of(1) }, /^AUTHENTICATION_FAILED: .*signature is wrong/],
  [{ nonce: 'other' }, /^AUTHENTICATION_FAILED: .*nonce/],
  [{ iterations: 1 }, /^AUTHENTICATION_FAILED: .*asks for 1 SCRAM iterations/],
  [{ iterations: 999_999_999 }, /^AUTHENTICATION_FAILED: .*iterations/],
])('login: a SCRAM server with %o gives %s', async (odd, outcome) => {
  const pair = new Pair(ANN, scramServer(odd));
  expect(await pair.call(0)).toMatch(outcome);
  expect(pair.requests.includes('Metadata')).toBe(outcome.test('ok'));
});

test('login: a wrong password is tried once, and a loop of the program is slowed down', async () => {
  const pair = new Pair({ ...ANN, password: 'other' }, scramServer({}));
  const startedMs = pair.ports.clock.nowMs();
  expect(await pair.call(0)).toBe('AUTHENTICATION_FAILED: the SCRAM-SHA-256 login at a:1 failed: wrong password');
  expect(pair.requests).toHaveLength(4);
  expect(pair.ports.clock.nowMs() - startedMs).toBeLessThan(100);
  await pair.call(0);
  expect(pair.ports.clock.nowMs() - startedMs).toBeGreaterThan(500);
});

test('login: it is repeated after a lost connection', async () => {
  const verdicts: Verdict[] = ['end'];
  expect(await new Pair({ ...ANN, mechanism: 'plain' }, () => verdicts.shift() ?? {}).call(0)).toBe('ok');
});

test('login: the next one uses the same connection, after pending requests and before new ones', async () => {
  const pair = new Pair({ ...ANN, mechanism: 'plain' }, () => ({ sessionLifetimeMs: 10_000 }));
  const dueMs = 3 * RESPONSE_MS + 8_000;
  expect(await pair.call(0, dueMs - 4, dueMs + 4)).toBe('ok,ok,ok');
  const login = ['SaslHandshake', 'SaslAuthenticate'];
  expect(pair.requests).toEqual(['ApiVersions', ...login, 'Metadata', 'Metadata', ...login, 'Metadata']);
});

test('login: a token is renewed after half its life, and serves during an outage of the provider', async () => {
  const seen: string[] = [];
  let [count, isDown] = [0, false];
  const token = (): string => {
    if (isDown) throw new Error('down');
    const claims = JSON.stringify({ exp: pair.ports.clock.wallMs() / 1000 + 60 });
    return `${++count}.${Buffer.from(claims).toString('base64url')}.x`;
  };
  const pair: Pair = new Pair({ mechanism: 'oauthbearer', token }, (message) => {
    seen.push(decodeOAuthBearer(message).token.charAt(0));
    return { sessionLifetimeMs: 1_000 };
  });
  await pair.call(0, 20_000, 31_000, 35_000);
  isDown = true;
  expect(await pair.call(30_000)).toBe('ok');
  expect(await pair.call(30_000)).toMatch(/^(UNREACHABLE|TIMED_OUT)/);
  isDown = false;
  expect(await pair.call(0)).toBe('ok');
  expect(seen.join('')).toBe('111223');
});

test.each([
  [30, '123'],
  [900, '112'],
])('login: tokens of IAM for %i s are not used after their expiry, or for long', async (seconds, expected) => {
  let [count, seen] = [0, ''];
  const token = (): string => {
    return Buffer.from(`https://a/?X-Amz-Expires=${seconds}&n=${++count}`).toString('base64url');
  };
  const pair: Pair = new Pair({ mechanism: 'oauthbearer', token }, (message) => {
    seen += Buffer.from(decodeOAuthBearer(message).token, 'base64url').toString().at(-1);
    return { sessionLifetimeMs: 1_000 };
  });
  await pair.call(0, 31_000, 130_000);
  expect(seen).toBe(expected);
});

test('login: a rejected token is not used again', async () => {
  const tokens = ['old', 'new'];
  const pair = new Pair({ mechanism: 'oauthbearer', token: () => String(tokens.shift()) }, (message) =>
    decodeOAuthBearer(message).token === 'new' ? {} : { authBytes: utf8Encode('{"status":"invalid_token"}') },
  );
  expect(await pair.call(0, 100)).toMatch(/^AUTHENTICATION_FAILED: .*invalid_token"},ok$/);
});

test('login: a provider that has never worked fails the call at once', async () => {
  const pair = new Pair({ mechanism: 'oauthbearer', token: () => 'a\nb' }, () => ({}));
  expect(await pair.call(0)).toMatch(/^AUTHENTICATION_FAILED: .*sasl.token must return text/);
});

test.each([
  [{ ssl: true }, 'there is no option ssl: call it tls'],
  [{ tls: 'true' }, 'tls must be an object, not a string'],
  [{ tls: { ca: ['ca.pem'] } }, 'tls.ca is not PEM: pass the content of the file'],
  [{ tls: { cert: Buffer.from('a') } }, 'tls.cert and tls.key need each other'],
  [{ tls: { pfx: Buffer.from('a') } }, 'the key or certificate of tls cannot be used'],
  [{ tls: { rejectUnauthorized: false } }, 'pass its authority as tls.ca'],
  [{ sasl: { ...ANN, mechanism: 'aws' } }, 'sasl.mechanism must be one of plain,'],
  [{ sasl: { ...ANN, password: undefined } }, 'sasl.password must be text, not undefined'],
  [{ sasl: { ...ANN, username: 'a\0b' } }, 'sasl.username must not'],
  [{ sasl: { mechanism: 'oauthbearer', oauthBearerProvider: String } }, 'pass sasl.token'],
  [{ sasl: { mechanism: 'oauthbearer', token: String, extensions: { auth: 'a' } } }, 'sasl.extensions.auth'],
  [{ sasl: ANN }, 'a login over gRPC needs TLS'],
  [{ sasl: ANN, tls: false }, 'a login over gRPC needs TLS'],
])('security options: %j is rejected by name', (options, message) => {
  expect(() => createClient({ bootstrap: ['127.0.0.1:1'], ...options } as NodeClientOptions)).toThrow(message);
});

test('login: a broker that always gets too many is given up after a minute', async () => {
  const pair = new Pair({ ...ANN, mechanism: 'plain' }, () => ({ errorCode: 58, errorMessage: 'Too many connects' }));
  for (const afterMs of [0, 30_000]) expect(await pair.call(afterMs)).toMatch(/^(UNREACHABLE|TIMED_OUT).*Too many/);
  expect(await pair.call(30_000)).toMatch(/^AUTHENTICATION_FAILED.*Too many/);
});

test('login: rejections on old connections are not final, however far apart they are', async () => {
  const { cluster, ports } = new Pair(ANN, () => ({}));
  const logins = new LoginRetries(ports);
  logins.accepted('a:1');
  const verdicts: string[] = [];
  for (const isFirst of [false, false, true, false, true]) {
    verdicts.push(logins.rejected('a:1', { message: 'no', isFirst }));
    await cluster.settle(delay(ports.timers, 10_000));
  }
  expect(verdicts).toEqual(['doubtful', 'doubtful', 'doubtful', 'doubtful', 'final']);
});
