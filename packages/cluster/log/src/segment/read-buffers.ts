/** Maximum memory of the free buffers that a data directory keeps for later reads: the reads for one full response. */
const KEPT_BYTES_MAX = 17 * 1024 * 1024;
/** The sizes of read buffers are rounded up to a multiple of this, so that reads of similar size can reuse them. */
const SIZE_STEP_BYTES = 64 * 1024;
/**
 * A read reuses a buffer only if its rounded size is at least this share of it. Smaller reads would waste too much
 * memory.
 */
const USED_SHARE_MIN = 1 / 2;

/**
 * Reusable memory for reads of segments. Allocating new memory costs zeroing, page faults and a later garbage
 * collection, which is more than the read itself.
 */
export class ReadBuffers {
  readonly #kept: ArrayBuffer[] = [];
  #keptBytes = 0;

  /** Returns a buffer of this size. Its content is undefined. */
  take(bytes: number): Uint8Array {
    const rounded = Math.ceil(bytes / SIZE_STEP_BYTES) * SIZE_STEP_BYTES;
    const found = this.#kept.findIndex(
      ({ byteLength }) => byteLength >= bytes && rounded >= byteLength * USED_SHARE_MIN,
    );
    const [kept] = found < 0 ? [] : this.#kept.splice(found, 1);
    if (kept !== undefined) this.#keptBytes -= kept.byteLength;
    return new Uint8Array(kept ?? new ArrayBuffer(rounded), 0, bytes);
  }

  /**
   * Takes back a buffer that has no readers left. The view becomes empty, so a late reader never sees the bytes of
   * another read.
   */
  give({ buffer }: Uint8Array): void {
    if (!(buffer instanceof ArrayBuffer)) return;
    this.#keptBytes += buffer.byteLength;
    this.#kept.push(buffer.transfer());
    while (this.#keptBytes > KEPT_BYTES_MAX) {
      const oldest = this.#kept.shift();
      this.#keptBytes -= oldest?.byteLength ?? 0;
      oldest?.transfer(0);
    }
  }
}
