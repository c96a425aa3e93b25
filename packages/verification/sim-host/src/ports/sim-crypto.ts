// biome-ignore lint/style/noRestrictedImports: uses Node's hashes, which give the same bytes for the same input
import { createHash, createHmac, pbkdf2Sync } from 'node:crypto';
import { bytesEqual, type Crypto, type Timers } from '@moldau/base';

const ITERATIONS_PER_MS = 2048;

/** The real hashes. PBKDF2 completes after a simulated time that grows with its iterations. */
export function simCrypto(timers: Timers): Crypto {
  return {
    hash: (hash, bytes) => new Uint8Array(createHash(hash).update(bytes).digest()),
    hmac: (hash, key, message) => new Uint8Array(createHmac(hash, key).update(message).digest()),
    pbkdf2: (hash, { password, salt, iterations }) => {
      const derived = pbkdf2Sync(password, salt, iterations, createHash(hash).digest().length, hash);
      return new Promise((resolve) => {
        timers.after(iterations / ITERATIONS_PER_MS, () => resolve(new Uint8Array(derived)));
      });
    },
    equal: bytesEqual,
  };
}
