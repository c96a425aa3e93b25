/**
 * Seals values, which means that it encrypts and authenticates them. A sealed value is JSON under AES-256-GCM, in
 * base64url: nonce (12 bytes), ciphertext, tag (16 bytes).
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';
import type { SsoOptions } from './sso-options.ts';

const CIPHER = 'aes-256-gcm';
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** Encrypts and authenticates the values of one purpose. Each purpose, issuer and client has its own key. */
export class Seal<Value> {
  readonly #key: Buffer;

  constructor({ sessionKey, issuer, clientId }: SsoOptions, purpose: string) {
    this.#key = Buffer.from(hkdfSync('sha256', sessionKey, JSON.stringify([issuer, clientId]), purpose, 32));
  }

  close(value: Value): string {
    const nonce = randomBytes(NONCE_BYTES);
    const cipher = createCipheriv(CIPHER, this.#key, nonce);
    const parts = [nonce, cipher.update(JSON.stringify(value)), cipher.final(), cipher.getAuthTag()];
    return Buffer.concat(parts).toString('base64url');
  }

  /** Decrypts a sealed text. Returns undefined if the text was not sealed with this key. */
  open(text: string | null | undefined): Value | undefined {
    const bytes = Buffer.from(text ?? '', 'base64url');
    if (bytes.length <= NONCE_BYTES + TAG_BYTES) return undefined;
    const decipher = createDecipheriv(CIPHER, this.#key, bytes.subarray(0, NONCE_BYTES));
    const plain = decipher.setAuthTag(bytes.subarray(-TAG_BYTES)).update(bytes.subarray(NONCE_BYTES, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      // The authentication tag is wrong: the text was changed, or sealed with another key.
      return undefined;
    }
    return JSON.parse(plain.toString());
  }
}
