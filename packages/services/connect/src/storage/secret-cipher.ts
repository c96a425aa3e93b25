/**
 * Encrypts single settings. A sealed value is `${sealed:BASE64URL}` of a nonce (12 bytes), the text under AES-256-GCM, and
 * the tag (16 bytes). The tag also covers the names of connector and setting, so a value cannot be moved to another.
 */
import { hkdfSync } from 'node:crypto';
import { sealBytes, unsealBytes } from '@moldau/host';

const KEY_BYTES = 32;
const SEALED = /^\$\{sealed:([\w-]{38,})\}$/;

/** Where a value belongs. */
export type Place = readonly [connector: string, setting: string];

export function isSealed(text: string): boolean {
  return SEALED.test(text);
}

export function cipherKey(secret: string): Buffer {
  return Buffer.from(hkdfSync('sha256', secret, '', 'moldau connect settings', KEY_BYTES));
}

export function seal(key: Buffer, place: Place, value: string): string {
  // JSON keeps a lone surrogate, which UTF-8 would replace.
  const sealed = sealBytes(Buffer.from(JSON.stringify(value)), { key, context: JSON.stringify(place) });
  return `\${sealed:${sealed.toString('base64url')}}`;
}

/** Returns undefined unless the text was sealed with this key, for this place. */
export function unseal(key: Buffer, place: Place, text: string): string | undefined {
  const [, encoded = ''] = SEALED.exec(text) ?? [];
  const plain = unsealBytes(Buffer.from(encoded, 'base64url'), { key, context: JSON.stringify(place) });
  return plain && JSON.parse(plain.toString());
}
