import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import {
  base64Decode,
  base64Encode,
  bytesEqual,
  type LoginCrypto,
  MalformedBytesError,
  scramKeys,
  utf8Decode,
  utf8Encode,
} from '@moldau/base';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  decodeAuthorization,
  decodeOAuthBearer,
  decodePlain,
  decodeScramClientFirst,
  decodeScramServerFirst,
  encodeAuthorization,
  encodeOAuthBearer,
  encodePlain,
  encodeScramClientFirst,
  proveScram,
  verifyScram,
} from '../src/index.ts';

const hashes: LoginCrypto = {
  hash: (hash, bytes) => createHash(hash).update(bytes).digest(),
  hmac: (hash, key, message) => createHmac(hash, key).update(message).digest(),
  pbkdf2: async (hash, { password, salt, iterations }) => pbkdf2Sync(password, salt, iterations, 32, hash),
  equal: bytesEqual,
};

// The example of RFC 7677, 3.
const CLIENT_NONCE = 'rOprNGfwEbeRWgbNEkqO';
const NONCE = `${CLIENT_NONCE}%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0`;
const SERVER_FIRST = `r=${NONCE},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096`;
const opening = {
  hash: 'sha-256',
  clientFirst: encodeScramClientFirst({ user: 'user', nonce: CLIENT_NONCE, isToken: false }),
  serverFirst: utf8Encode(SERVER_FIRST),
} as const;
const salting = { ...decodeScramServerFirst(opening.serverFirst), password: utf8Encode('pencil') };
const keys = scramKeys(hashes, 'sha-256', await hashes.pbkdf2('sha-256', salting));
const verify = (clientFinal: Uint8Array) => verifyScram(hashes, opening, keys, clientFinal);

/** Adds the right proof to any text. */
function proved(text: string): Uint8Array {
  const signature = hashes.hmac(
    'sha-256',
    keys.storedKey,
    utf8Encode(`n=user,r=${CLIENT_NONCE},${SERVER_FIRST},${text}`),
  );
  return utf8Encode(`${text},p=${base64Encode(signature.map((byte, at) => byte ^ (keys.clientKey[at] ?? 0)))}`);
}

describe('SASL messages', () => {
  test('both sides of SCRAM give the messages of the RFC', () => {
    const { clientFinal, serverFinal } = proveScram(hashes, opening, keys);
    expect(utf8Decode(clientFinal)).toBe(`c=biws,r=${NONCE},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`);
    expect(utf8Decode(serverFinal)).toBe('v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=');
    expect(verify(clientFinal)).toEqual(serverFinal);
  });

  test('the repeated nonce of old librdkafka is accepted, and no other', () => {
    expect(verify(proved(`c=biws,r=${CLIENT_NONCE}${NONCE}`))).toBeDefined();
    expect(() => verify(proved(`c=biws,r=x${NONCE}`))).toThrow(/nonce/);
    expect(() => proveScram(hashes, { ...opening, serverFirst: utf8Encode('r=x,s=,i=1') }, keys)).toThrow(/nonce/);
  });

  test('a changed channel binding, an empty proof and a proof from the stored key fail', () => {
    expect(() => verify(proved(`c=eSws,r=${NONCE}`))).toThrow(/channel binding/);
    expect(verify(utf8Encode(`c=biws,r=${NONCE},p=`))).toBeUndefined();
    expect(verify(proveScram(hashes, opening, { ...keys, clientKey: keys.storedKey }).clientFinal)).toBeUndefined();
  });

  test.each(['p=tls-unique,,n=a,r=b', 'n,,m=x,n=a,r=b', 'n,,n=a=b,r=b', 'n,,n=,r=b', 'n,,n=a,r='])(
    '%s is no first SCRAM message',
    (text) => {
      expect(() => decodeScramClientFirst(utf8Encode(text))).toThrow(MalformedBytesError);
    },
  );

  test('OAUTHBEARER may have extensions, and an authorization id as kafkajs writes it', () => {
    expect(decodeOAuthBearer(encodeOAuthBearer('t', { a: 'b c' }))).toEqual({ authorizationId: '', token: 't' });
    expect(decodeOAuthBearer(utf8Encode('n,"a=ann,\x01auth=Bearer t\x01\x01'))).toEqual({
      authorizationId: 'ann',
      token: 't',
    });
  });

  test('names and passwords survive every encoding', async () => {
    const text = fc.string({ unit: fc.constantFrom(...',=:% \nař😀', '2C', '3D', '3A', '25'), minLength: 1 });
    const survives = fc.property(text, text, fc.boolean(), (user, password, isToken) => {
      const basic = { scheme: 'basic', user, password } as const;
      expect(decodePlain(encodePlain(basic))).toMatchObject({ user, password });
      expect(decodeAuthorization(encodeAuthorization(basic))).toEqual(basic);
      expect(decodeScramClientFirst(encodeScramClientFirst({ user, nonce: 'n', isToken }))).toMatchObject({
        user,
        isToken,
      });
    });
    await fc.assert(survives);
  });

  test('a damaged message is decoded or malformed, and the error does not quote it', async () => {
    const asText = (bytes: Uint8Array): string => String.fromCharCode(...bytes);
    const cases = fc.constantFrom<[Uint8Array, (bytes: Uint8Array) => unknown]>(
      [encodePlain({ user: 'a', password: 'SECRET' }), decodePlain],
      [encodeOAuthBearer('SECRET'), decodeOAuthBearer],
      [opening.clientFirst, decodeScramClientFirst],
      [opening.serverFirst, decodeScramServerFirst],
      [proved(`c=biws,r=${NONCE}`), verify],
      [utf8Encode('Basic YTpTRUNSRVQ='), (bytes) => decodeAuthorization(asText(bytes))],
      [utf8Encode('YQ=='), (bytes) => base64Decode(asText(bytes))],
    );
    const byte = fc.oneof(fc.nat(255), fc.constantFrom(...utf8Encode(',=\0\x01')));
    const holds = fc.property(cases, fc.nat(), byte, ([bytes, decode], at, value) => {
      try {
        decode(bytes.with(at % bytes.length, value));
      } catch (error) {
        expect(error).toBeInstanceOf(MalformedBytesError);
        expect(String(error)).not.toContain('SECRET');
      }
    });
    await fc.assert(holds, { numRuns: 1000 });
  });
});
