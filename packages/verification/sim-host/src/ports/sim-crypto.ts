// biome-ignore lint/style/noRestrictedImports: uses Node's hashes and cipher, which give the same bytes for the same input
import { createCipheriv, createDecipheriv, createHash, createHmac, createSecretKey, pbkdf2Sync } from 'node:crypto';
import { bytesEqual, type Crypto, concatBytes, ENCRYPTION_TAG_BYTES } from '@moldau/base';

const ITERATIONS_PER_MS = 2048;
const CIPHER_BYTES_PER_MS = 1_000_000;

/**
 * The real functions. PBKDF2 and AES complete after a simulated time that grows with their work. Keys become key objects
 * first, because Node throws and catches two errors for plain bytes.
 */
export function simCrypto(timers: { after(delayMs: number, act: () => void): unknown }): Crypto {
  const later = <T>(delayMs: number, result: T): Promise<T> =>
    new Promise((resolve) => {
      timers.after(delayMs, () => resolve(result));
    });
  return {
    hash: (hash, bytes) => new Uint8Array(createHash(hash).update(bytes).digest()),
    hmac: (hash, key, message) => new Uint8Array(createHmac(hash, createSecretKey(key)).update(message).digest()),
    pbkdf2: (hash, { password, salt, iterations }) => {
      const derived = pbkdf2Sync(password, salt, iterations, createHash(hash).digest().length, hash);
      return later(iterations / ITERATIONS_PER_MS, new Uint8Array(derived));
    },
    encrypt: (key, plain, context) => later(plain.length / CIPHER_BYTES_PER_MS, encryptAtOnce(key, plain, context)),
    decrypt: (key, sealed, context) => {
      const plain = decryptAtOnce(key, sealed, context);
      sealed.fill(0);
      return later(sealed.length / CIPHER_BYTES_PER_MS, plain);
    },
    equal: bytesEqual,
  };
}

function encryptAtOnce(key: Uint8Array, plain: Uint8Array, context: Uint8Array): Uint8Array {
  const cipher = createCipheriv('aes-256-gcm', createSecretKey(key), new Uint8Array(12)).setAAD(context);
  return concatBytes([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

/** {@link Crypto.decrypt} for checkers, which take no simulated time. */
export function decryptAtOnce(key: Uint8Array, sealed: Uint8Array, context: Uint8Array): Uint8Array | undefined {
  if (sealed.length < ENCRYPTION_TAG_BYTES) return undefined;
  const cipher = createDecipheriv('aes-256-gcm', createSecretKey(key), new Uint8Array(12)).setAAD(context);
  const plain = cipher
    .setAuthTag(sealed.subarray(-ENCRYPTION_TAG_BYTES))
    .update(sealed.subarray(0, -ENCRYPTION_TAG_BYTES));
  try {
    return concatBytes([plain, cipher.final()]);
  } catch {
    // The tag does not match.
    return undefined;
  }
}
