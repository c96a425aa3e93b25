/**
 * Encrypts single settings. A sealed value is `${sealed:BASE64URL}` of a nonce (12 bytes), the text under AES-256-GCM, and
 * the tag (16 bytes). The tag also covers the names of connector and setting, so a value cannot be moved to another.
 */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from 'node:crypto';

const CIPHER = 'aes-256-gcm';
const [KEY_BYTES, NONCE_BYTES, TAG_BYTES] = [32, 12, 16];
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
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, key, nonce).setAAD(Buffer.from(JSON.stringify(place)));
  // JSON keeps a lone surrogate, which UTF-8 would replace.
  const parts = [nonce, cipher.update(JSON.stringify(value)), cipher.final(), cipher.getAuthTag()];
  return `\${sealed:${Buffer.concat(parts).toString('base64url')}}`;
}

/** Returns undefined unless the text was sealed with this key, for this place. */
export function unseal(key: Buffer, place: Place, text: string): string | undefined {
  const [, encoded] = SEALED.exec(text) ?? [];
  if (encoded === undefined) return undefined;
  const bytes = Buffer.from(encoded, 'base64url');
  const decipher = createDecipheriv(CIPHER, key, bytes.subarray(0, NONCE_BYTES));
  decipher.setAAD(Buffer.from(JSON.stringify(place))).setAuthTag(bytes.subarray(-TAG_BYTES));
  const plain = decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES));
  try {
    decipher.final();
  } catch {
    // Only a wrong tag fails here.
    return undefined;
  }
  return JSON.parse(plain.toString());
}
