/** The smallest buffer that is released. For a smaller one the call costs more time than it saves. */
const RELEASE_BYTES_MIN = 16 * 1024;

/**
 * Frees the memory of a buffer at once, instead of with the next full garbage collection. The more memory unreachable
 * buffers hold, the sooner V8 starts a full collection, even when the heap is small: those collections took more
 * processor time than all work on the records.
 *
 * The caller must own the whole buffer: every other view of it is empty afterwards. Bytes that share a larger buffer
 * are left alone.
 *
 * @param bytesMin lower for a buffer that has lived long. Only a full collection would free it.
 */
export function release(bytes: Uint8Array, bytesMin: number = RELEASE_BYTES_MIN): void {
  const { buffer } = bytes;
  if (bytes.length !== buffer.byteLength || buffer.byteLength < bytesMin) return;
  if (buffer instanceof ArrayBuffer) buffer.transfer(0);
}
