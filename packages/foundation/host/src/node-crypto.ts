import {
  type Cipheriv,
  createCipheriv,
  createDecipheriv,
  createHash,
  createHmac,
  type Decipheriv,
  pbkdf2,
  timingSafeEqual,
} from 'node:crypto';
import { promisify } from 'node:util';
import { type Crypto, ENCRYPTION_TAG_BYTES, release } from '@moldau/base';
import { downloadTurns, uploadTurns } from './bulk-turns.ts';

const HASH_BYTES = { 'sha-256': 32, 'sha-512': 64 } as const;
/** Deno knows the hashes only by these names. */
const DIGESTS = { 'sha-256': 'sha256', 'sha-512': 'sha512' } as const;
const derive = promisify(pbkdf2);
const NONCE = new Uint8Array(12);

/** Node's OpenSSL. */
export const nodeCrypto: Crypto = {
  hash: (hash, bytes) => new Uint8Array(createHash(DIGESTS[hash]).update(bytes).digest()),
  hmac: (hash, key, message) => new Uint8Array(createHmac(DIGESTS[hash], key).update(message).digest()),
  pbkdf2: async (hash, { password, salt, iterations }) =>
    new Uint8Array(await derive(password, salt, iterations, HASH_BYTES[hash], DIGESTS[hash])),
  async encrypt(key, plain, context) {
    const cipher = createCipheriv('aes-256-gcm', key, NONCE).setAAD(context);
    const sealed = new Uint8Array(Buffer.allocUnsafeSlow(plain.length + ENCRYPTION_TAG_BYTES).buffer);
    await uploadTurns.inSlices(plain, writingTo(sealed, cipher));
    cipher.final();
    sealed.set(cipher.getAuthTag(), plain.length);
    return sealed;
  },
  async decrypt(key, sealed, context) {
    if (sealed.length < ENCRYPTION_TAG_BYTES) return undefined;
    const bytes = sealed.subarray(0, -ENCRYPTION_TAG_BYTES);
    const cipher = createDecipheriv('aes-256-gcm', key, NONCE).setAAD(context);
    cipher.setAuthTag(sealed.subarray(bytes.length));
    await downloadTurns.inSlices(bytes, writingTo(bytes, cipher));
    try {
      cipher.final();
      return bytes;
    } catch {
      // Only a wrong tag fails here, and its error has no code.
      return undefined;
    }
  },
  equal: (left, right) => left.length === right.length && timingSafeEqual(left, right),
};

/** Web Crypto would use a thread, but it first copies its input on the event loop, and leaves two buffers to the collector. */
function writingTo(to: Uint8Array, cipher: Cipheriv | Decipheriv): (slice: Uint8Array, position: number) => void {
  return (slice, position) => {
    const result = cipher.update(slice);
    to.set(result, position);
    release(result);
  };
}
