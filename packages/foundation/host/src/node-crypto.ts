import { createHash, createHmac, pbkdf2, timingSafeEqual } from 'node:crypto';
import { promisify } from 'node:util';
import type { Crypto } from '@moldau/base';

const HASH_BYTES = { 'sha-256': 32, 'sha-512': 64 } as const;
const derive = promisify(pbkdf2);

/** Node's OpenSSL. PBKDF2 runs in the thread pool. */
export const nodeCrypto: Crypto = {
  hash: (hash, bytes) => new Uint8Array(createHash(hash).update(bytes).digest()),
  hmac: (hash, key, message) => new Uint8Array(createHmac(hash, key).update(message).digest()),
  pbkdf2: async (hash, { password, salt, iterations }) =>
    new Uint8Array(await derive(password, salt, iterations, HASH_BYTES[hash], hash)),
  equal: (left, right) => left.length === right.length && timingSafeEqual(left, right),
};
