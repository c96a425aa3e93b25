import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { getCACertificates, setDefaultCACertificates } from 'node:tls';
import { pathToFileURL } from 'node:url';
import { tokenVerifierSuite } from '@moldau/sim-host/suites';
import { exportJWK, generateKeyPair, SignJWT, UnsecuredJWT } from 'jose';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { pinoLogger } from '../src/index.ts';
import { type JwksOptions, JwksTokenVerifier } from '../src/jwks-token-verifier.ts';
import { PAIR, serve, startProxy } from './http/servers.ts';

const NOW_S = 1_800_000_000;
const CLAIMS = { sub: 'ann', aud: 'moldau', iss: 'provider', exp: NOW_S + 60 };
const REFRESH_MS = 3_600_000;

async function signingKey(kid: string) {
  const { publicKey, privateKey } = await generateKeyPair('ES256');
  const sign = (claims: object = {}, header: object = { kid }) =>
    new SignJWT({ ...CLAIMS, ...claims }).setProtectedHeader({ alg: 'ES256', ...header }).sign(privateKey);
  return { set: JSON.stringify({ keys: [{ ...(await exportJWK(publicKey)), kid }] }), sign };
}

const [first, second, forged] = await Promise.all([signingKey('1'), signingKey('2'), signingKey('1')]);

/** A provider on loopback, and a verifier whose time passes when the test says so. */
async function open(options: Partial<JwksOptions> = {}) {
  const provider = { reads: 0, answer: (response: ServerResponse): unknown => response.end(first.set) };
  const server = createServer((_, response) => {
    provider.reads++;
    provider.answer(response);
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  let nowMs = 0;
  const due = new Map<() => void, number>();
  const pass = (ms: number): void => {
    nowMs += ms;
    for (const [run, atMs] of due) if (atMs <= nowMs && due.delete(run)) run();
  };
  const after = (delayMs: number, run: () => void) => {
    due.set(run, nowMs + delayMs);
    return { cancel: () => due.delete(run) };
  };
  const lines: string[] = [];
  const ports = {
    clock: { nowMs: () => nowMs, wallMs: () => NOW_S * 1000 },
    timers: { after, endOfTurn: setImmediate, afterPoll: setImmediate },
    logger: pinoLogger({ level: 'warn', write: (line) => lines.push(line) }),
  };
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}/keys`);
  const verifier = new JwksTokenVerifier(ports, {
    url,
    refreshMs: REFRESH_MS,
    audiences: ['moldau'],
    issuer: 'provider',
    clockSkewSeconds: 0,
    subjectClaim: 'sub',
    ...options,
  });
  const kindOf = async (token: Promise<string> | string) => (await verifier.verify(await token)).kind;
  const stopProvider = (): void => {
    provider.answer = (response) => response.writeHead(503).end();
  };
  return { provider, verifier, kindOf, pass, due, lines, stopProvider };
}

tokenVerifierSuite('JWKS verifier', async (rules) => ({
  ...(await open(rules)),
  issue: (sub, expiryMs, claims) => first.sign({ ...claims, sub, exp: expiryMs / 1000 }),
}));

describe('JWKS verifier', () => {
  test.each([
    ['aud', 'other'],
    ['aud', undefined],
    ['iss', 'other'],
    ['exp', undefined],
    ['nbf', NOW_S + 5],
    ['sub', ''],
    ['sub', 7],
  ])('a token whose %s is %j is invalid', async (claim, value) => {
    const { verifier } = await open();
    expect(await verifier.verify(await first.sign({ [claim]: value }))).toEqual({
      kind: 'invalid',
      reason: expect.stringContaining(`"${claim}"`),
    });
  });

  test('a token with a wrong signature, with none, or with an HMAC is invalid', async () => {
    const { kindOf } = await open();
    const withHmac = new SignJWT(CLAIMS).setProtectedHeader({ alg: 'HS256', kid: '1' }).sign(Buffer.from(first.set));
    for (const token of [forged.sign(), new UnsecuredJWT(CLAIMS).encode(), withHmac])
      expect(await kindOf(token)).toBe('invalid');
  });

  test('without an expected audience, a token for any audience is invalid', async () => {
    const { kindOf } = await open({ audiences: [] });
    expect([await kindOf(first.sign()), await kindOf(first.sign({ aud: undefined }))]).toEqual(['invalid', 'valid']);
  });

  test.each([
    ['https://accounts.google.com', 'accounts.google.com', 'valid'],
    ['accounts.google.com', 'https://accounts.google.com', 'valid'],
    ['https://login.example', 'login.example', 'invalid'],
  ])('if the issuer %s is expected, then %s is %s', async (issuer, iss, kind) => {
    expect(await (await open({ issuer })).kindOf(first.sign({ iss }))).toBe(kind);
  });

  test('the claim of the user and the clock skew can be set', async () => {
    const { verifier } = await open({ subjectClaim: 'name', clockSkewSeconds: 30 });
    const verdict = await verifier.verify(await first.sign({ name: 'bob', exp: NOW_S - 10 }));
    expect(verdict).toEqual({ kind: 'valid', subject: 'bob', groups: [], expiryTimestampMs: (NOW_S + 20) * 1000 });
  });

  test('keys are read once, and a withdrawn key stops working at the refresh', async () => {
    const { provider, kindOf, pass } = await open();
    await Promise.all([kindOf(first.sign()), kindOf(first.sign())]);
    provider.answer = (response) => response.end(second.set);
    expect([await kindOf(first.sign()), provider.reads]).toEqual(['valid', 1]);
    pass(REFRESH_MS);
    expect([await kindOf(first.sign()), provider.reads]).toEqual(['invalid', 2]);
  });

  test('tokens with an unknown key cause one read in a second', async () => {
    const { provider, kindOf, pass, due } = await open();
    await kindOf(first.sign());
    provider.answer = (response) => response.end(second.set);
    const token = await second.sign();
    const kinds = Promise.all([token, token, token].map(kindOf));
    await vi.waitUntil(() => [...due.values()].includes(1000));
    expect(provider.reads).toBe(1);
    pass(1000);
    expect([await kinds, provider.reads]).toEqual([['valid', 'valid', 'valid'], 2]);
  });

  test.each([[{}], [{ kid: '1' }]])('each key that suits the header %j is tried', async (header) => {
    const { provider, verifier, kindOf, pass } = await open();
    const keys = [forged, first].flatMap(({ set }) => JSON.parse(set).keys);
    provider.answer = (response) => response.end(JSON.stringify({ keys }));
    expect([await kindOf(first.sign({}, header)), await kindOf(forged.sign({}, header))]).toEqual(['valid', 'valid']);
    expect(await verifier.verify(await first.sign({ exp: 1 }, header))).toMatchObject({ reason: 'it has expired' });
    pass(1000);
    expect(await kindOf(second.sign({}, header))).toBe('invalid');
  });

  test.each([[{}], [{ kid: '1' }]])('a new key is found although the header %j suits the old one', async (header) => {
    const { provider, kindOf, pass } = await open();
    await kindOf(first.sign());
    provider.answer = (response) => response.end(forged.set);
    pass(1000);
    expect([await kindOf(forged.sign({}, header)), provider.reads]).toEqual(['valid', 2]);
  });

  test('keys are read through the proxy of HTTPS_PROXY', async () => {
    const authorities = getCACertificates();
    onTestFinished(() => {
      setDefaultCACertificates(authorities);
      vi.unstubAllEnvs();
    });
    setDefaultCACertificates([PAIR.cert]);
    const { seen } = await startProxy();
    const { port } = await serve((_, response) => response.end(first.set), { tls: PAIR });
    const { kindOf } = await open({ url: new URL(`https://service.test:${port}/keys`) });
    expect([await kindOf(first.sign()), seen]).toMatchObject(['valid', [{ line: `CONNECT service.test:${port}` }]]);
  });

  test('known keys serve during an outage', async () => {
    const { provider, kindOf, pass, stopProvider } = await open();
    await kindOf(first.sign());
    stopProvider();
    pass(REFRESH_MS);
    expect([await kindOf(first.sign()), await kindOf(first.sign()), provider.reads]).toEqual(['valid', 'valid', 2]);
  });

  test.each<[string, (response: ServerResponse, pass: (ms: number) => void) => unknown]>([
    ['status 302', (response) => response.writeHead(302, { location: '/other' }).end()],
    ['more than 1048576 bytes', (response) => response.end(first.set.padEnd(1_048_577))],
    ['malformed', (response) => response.end('{}')],
    ['no response in 4000 ms', (_, pass) => pass(4000)],
  ])('a failed read is logged: %s', async (message, respond) => {
    const { provider, kindOf, pass, lines } = await open();
    provider.answer = (response) => respond(response, pass);
    expect([await kindOf(first.sign()), provider.reads]).toEqual(['unavailable', 1]);
    expect(lines).toEqual([expect.stringContaining(message)]);
  });

  test('keys may be in a file, with a byte order mark', async () => {
    const directory = mkdtempSync(`${tmpdir()}/moldau-jwks-`);
    onTestFinished(() => rmSync(directory, { recursive: true }));
    writeFileSync(`${directory}/keys.json`, `\ufeff${second.set}`);
    const { kindOf } = await open({ url: pathToFileURL(`${directory}/keys.json`) });
    expect(await kindOf(second.sign())).toBe('valid');
  });
});
