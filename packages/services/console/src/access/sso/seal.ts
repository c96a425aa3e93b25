/**
 * Seals values, which means that it encrypts and authenticates them. A sealed value is JSON under AES-256-GCM, in
 * base64url: nonce (12 bytes), ciphertext, tag (16 bytes).
 */
import { hkdfSync } from 'node:crypto';
import { sealBytes, unsealBytes } from '@moldau/host';
import type { SsoOptions } from './sso-options.ts';

/** Encrypts and authenticates the values of one purpose. Each purpose, issuer and client has its own key. */
export class Seal<Value> {
  readonly #key: Buffer;

  constructor({ sessionKey, issuer, clientId }: SsoOptions, purpose: string) {
    this.#key = Buffer.from(hkdfSync('sha256', sessionKey, JSON.stringify([issuer, clientId]), purpose, 32));
  }

  close(value: Value): string {
    return sealBytes(Buffer.from(JSON.stringify(value)), { key: this.#key }).toString('base64url');
  }

  /** Decrypts a sealed text. Returns undefined if the text was not sealed with this key. */
  open(text: string | null | undefined): Value | undefined {
    const plain = unsealBytes(Buffer.from(text ?? '', 'base64url'), { key: this.#key });
    return plain && JSON.parse(plain.toString());
  }
}
