import { byteLength, concatBytes } from '@moldau/base';

/** Small, because one copy that is kept also keeps its whole slab. */
const SLAB_BYTES = 16 * 1024;
/** A larger copy gets a buffer of its own, which its reader may release. */
const POOLED_BYTES_MAX = 2 * 1024;

let slab = new ArrayBuffer(SLAB_BYTES);
let usedBytes = 0;

/**
 * Copies the parts into one array. Small copies share a buffer, because allocating a buffer costs more than filling it.
 * No byte of a slab is used twice.
 */
export function pooledCopy(parts: readonly Uint8Array[]): Uint8Array {
  const length = byteLength(parts);
  if (length > POOLED_BYTES_MAX) return concatBytes(parts);
  if (usedBytes + length > SLAB_BYTES) {
    slab = new ArrayBuffer(SLAB_BYTES);
    usedBytes = 0;
  }
  const copy = new Uint8Array(slab, usedBytes, length);
  usedBytes += length;
  let at = 0;
  for (const part of parts) {
    copy.set(part, at);
    at += part.length;
  }
  return copy;
}
