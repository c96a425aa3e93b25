/** The upper 28 bits that 16 magic numbers share. */
const MAGIC = 0x184d_2a5;

/**
 * zstd (RFC 8878, 3.1.2) and LZ4 both have skippable frames without content: a magic number, a size in 4 bytes, and
 * that many bytes. Returns the end of the skippable frame at `start`, which may lie beyond the last byte; undefined if
 * none begins there.
 */
export function skippableFrameEnd(view: DataView, start: number): number | undefined {
  if (start + 8 > view.byteLength || view.getUint32(start, true) >>> 4 !== MAGIC) return undefined;
  return start + 8 + view.getUint32(start + 4, true);
}
