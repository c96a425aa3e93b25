import { byteLength, pooledBytes } from '@moldau/base';

/** Copies the parts into one array. Small copies share a buffer. A large one has its own, which its reader may release. */
export function pooledCopy(parts: readonly Uint8Array[]): Uint8Array {
  const copy = pooledBytes(byteLength(parts));
  let at = 0;
  for (const part of parts) {
    copy.set(part, at);
    at += part.length;
  }
  return copy;
}
