/**
 * Seals bytes, which means that it encrypts and authenticates them. Sealed bytes are a random nonce (12 bytes), the ciphertext
 * under AES-GCM, and the tag (16 bytes).
 */
import { type CipherGCMTypes, createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { assert } from '@moldau/base';

const NONCE_BYTES = 12;
const TAG_BYTES = 16;

interface Sealing {
  /** 16 or 32 bytes. */
  readonly key: Uint8Array;
  /** Is not stored, but must be the same to unseal. Default: empty. */
  readonly context?: string;
}

export function sealBytes(plain: Uint8Array, { key, context = '' }: Sealing): Buffer {
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(algorithmOf(key), key, nonce).setAAD(Buffer.from(context));
  return Buffer.concat([nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
}

/** Returns undefined unless the bytes were sealed with this key and context. */
export function unsealBytes(sealed: Uint8Array, { key, context = '' }: Sealing): Buffer | undefined {
  if (sealed.length < NONCE_BYTES + TAG_BYTES) return undefined;
  const decipher = createDecipheriv(algorithmOf(key), key, sealed.subarray(0, NONCE_BYTES));
  decipher.setAAD(Buffer.from(context)).setAuthTag(sealed.subarray(-TAG_BYTES));
  const plain = decipher.update(sealed.subarray(NONCE_BYTES, -TAG_BYTES));
  try {
    return Buffer.concat([plain, decipher.final()]);
  } catch {
    // The tag does not fit. Node gives that error no code.
    return undefined;
  }
}

function algorithmOf({ length }: Uint8Array): CipherGCMTypes {
  assert(length === 16 || length === 32, 'a key has 16 or 32 bytes');
  return length === 16 ? 'aes-128-gcm' : 'aes-256-gcm';
}
