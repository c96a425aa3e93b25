/** Size of a block. There are many small files, and a large file has thousands of blocks. */
const BLOCK_BYTES = 32 * 1024;

/** The bytes of one file in blocks. A growing file is not copied, and a gap needs no memory. */
export class FileBytes {
  #blocks: (Uint8Array | undefined)[] = [];
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Returns the number of bytes read, which ends at the end of the file. */
  read(position: number, into: Uint8Array): number {
    const count = Math.max(0, Math.min(into.length, this.#size - position));
    for (let done = 0; done < count; ) {
      const { index, from } = placeOf(position + done);
      const length = Math.min(count - done, BLOCK_BYTES - from);
      const block = this.#blocks[index];
      if (block === undefined) into.fill(0, done, done + length);
      else into.set(block.subarray(from, from + length), done);
      done += length;
    }
    return count;
  }

  write(position: number, bytes: Uint8Array): void {
    for (let done = 0; done < bytes.length; ) {
      const { index, from } = placeOf(position + done);
      const length = Math.min(bytes.length - done, BLOCK_BYTES - from);
      this.#blocks[index] ??= new Uint8Array(BLOCK_BYTES);
      this.#blocks[index].set(bytes.subarray(done, done + length), from);
      done += length;
    }
    if (bytes.length > 0) this.#size = Math.max(this.#size, position + bytes.length);
  }

  truncate(size: number): void {
    const { index, from } = placeOf(size);
    // If the file grows again, the truncated bytes must read as zeros.
    this.#blocks[index]?.fill(0, from);
    this.#blocks.length = Math.min(this.#blocks.length, index + 1);
    this.#size = size;
  }
}

function placeOf(position: number): { readonly index: number; readonly from: number } {
  return { index: Math.floor(position / BLOCK_BYTES), from: position % BLOCK_BYTES };
}
