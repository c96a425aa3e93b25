import { base64Encode, type Crypto, utf8Encode } from '@moldau/base';
import { describe, expect, test } from 'vitest';

const KEY = utf8Encode('key');
const TEXT = utf8Encode('abc');
/** Results of Python's hashlib. */
const VECTORS = [
  {
    hash: 'sha-256',
    digest: 'ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=',
    mac: 'nBluMtwBdfhvSxy4konWYZ3mvuaZ5MN45oMJ7Zehpqs=',
    derived: 'Z/kVHnSTNP0KK2X2KXGReMDTmnfrBq+ybb8j69QLks4=',
  },
  {
    hash: 'sha-512',
    digest: '3a81oZNherrMQXNJriBBMRLm+k6JqX6iCp7u5ktV05ohkpkqJ0/BqDa6PCOj/uu9RU1EI2Q86A4qmslPpUyknw==',
    mac: 'OSaiB8jEKwxBeSy9PhoaqvX3olcE9i38k5xJh9184GAAnFuxwkRzVbMhbxC1N+mvp7ZKTlORsNYxFy0Hk54Ieg==',
    derived: 'iNm+SvgaU3pWiG87rqFTkBhAfW3BN87/c8hSid/JBWGXFsZYyB/0fyFjfkB4hky1+Es3dLarg50nE3ocvvqjzw==',
  },
] as const;

/** Conformance tests for {@link Crypto}. */
export function cryptoSuite(
  name: string,
  open: () => { readonly crypto: Crypto; readonly run: <T>(work: Promise<T>) => Promise<T> },
): void {
  describe(name, () => {
    test.each(VECTORS)('hash, HMAC and PBKDF2 with $hash', async ({ hash, digest, mac, derived }) => {
      const { crypto, run } = open();
      expect(base64Encode(crypto.hash(hash, TEXT))).toBe(digest);
      expect(base64Encode(crypto.hmac(hash, KEY, TEXT))).toBe(mac);
      expect(base64Encode(await run(crypto.pbkdf2(hash, { password: KEY, salt: TEXT, iterations: 3 })))).toBe(derived);
    });

    test('encryption gives test case 14 of the specification of GCM', async () => {
      const { crypto, run } = open();
      const sealed = await run(crypto.encrypt(new Uint8Array(32), new Uint8Array(16), new Uint8Array()));
      expect(base64Encode(sealed)).toBe('zqdAPU1ga24HTsXTuvOdGNDRyKeZmWvwJluYtdSKuRk=');
    });

    test('decryption needs the same key, context and bytes', async () => {
      const { crypto, run } = open();
      const key = crypto.hash('sha-256', KEY);
      const sealed = await run(crypto.encrypt(key, TEXT, KEY));
      expect(await run(crypto.decrypt(key, sealed.slice(), KEY))).toEqual(TEXT);
      expect(await run(crypto.decrypt(key, sealed.slice(), TEXT))).toBeUndefined();
      expect(await run(crypto.decrypt(new Uint8Array(32), sealed.slice(), KEY))).toBeUndefined();
      for (const [at, byte] of sealed.entries())
        for (const damaged of [sealed.with(at, byte ^ 1), sealed.slice(0, at)])
          expect(await run(crypto.decrypt(key, damaged, KEY))).toBeUndefined();
    });

    test('secrets are equal only with the same length and bytes', () => {
      const { crypto } = open();
      expect([KEY.slice(), TEXT, KEY.slice(0, 2)].map((other) => crypto.equal(KEY, other))).toEqual([
        true,
        false,
        false,
      ]);
    });
  });
}
