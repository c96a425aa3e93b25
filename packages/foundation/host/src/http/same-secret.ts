import { createHash, timingSafeEqual } from 'node:crypto';

/** Compares two tokens or passwords. The time that it takes does not show where they differ. */
export function isSameSecret(one: string | Uint8Array, other: string | Uint8Array): boolean {
  return timingSafeEqual(digest(one), digest(other));
}

function digest(secret: string | Uint8Array): Buffer {
  return createHash('sha256').update(secret).digest();
}
