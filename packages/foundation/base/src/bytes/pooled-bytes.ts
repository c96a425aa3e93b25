const POOL_BYTES = 16 * 1024;
/** Larger buffers would waste too much at the end of each pool. */
const POOLED_BYTES_MAX = POOL_BYTES / 8;

let pool = new ArrayBuffer(0);
let usedBytes = 0;

/**
 * Returns zeros for something small and short-lived, such as a header. They are a view of a larger buffer, which stays
 * in memory as long as they do. A buffer of their own would cost an allocation outside the heap, and its release.
 */
export function pooledBytes(count: number): Uint8Array<ArrayBuffer> {
  if (count > POOLED_BYTES_MAX) return new Uint8Array(count);
  if (usedBytes + count > pool.byteLength) {
    pool = new ArrayBuffer(POOL_BYTES);
    usedBytes = 0;
  }
  usedBytes += count;
  return new Uint8Array(pool, usedBytes - count, count);
}
