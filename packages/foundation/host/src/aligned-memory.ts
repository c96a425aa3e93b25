/** Memory for direct I/O, which must begin at a page. That of WebAssembly does, so no native code is needed. */
import { present } from '@moldau/base';
import { wasmMemory } from './wasm.ts';

const PAGE_BYTES = 64 * 1024;
const PIECE_BYTES = 256 * 1024;
/** 16 MiB. Only the pieces that have been in use at the same time take memory. */
const PIECES = 64;

export class AlignedMemory {
  readonly #bytes: Uint8Array;
  /** The positions of the free pieces. The one that was used last is taken first, since the processor has it cached. */
  readonly #free = Array.from({ length: PIECES }, (_, index) => index * PIECE_BYTES);

  private constructor(buffer: ArrayBuffer) {
    this.#bytes = new Uint8Array(buffer);
  }

  /** Returns undefined in a process without WebAssembly. */
  static create(): AlignedMemory | undefined {
    const memory = wasmMemory((PIECES * PIECE_BYTES) / PAGE_BYTES);
    return memory && new AlignedMemory(memory.buffer);
  }

  /** Copies the parts into pieces, which the caller gives back. Returns undefined if too few are free. */
  copy(parts: readonly Uint8Array[], bytes: number): Uint8Array[] | undefined {
    if (bytes > this.#free.length * PIECE_BYTES) return undefined;
    const pieces: Uint8Array[] = [];
    let at = 0;
    let end = 0;
    for (const part of parts) {
      for (let from = 0; from < part.length; ) {
        if (at === end) {
          at = present(this.#free.pop(), 'a free piece');
          end = at + Math.min(PIECE_BYTES, bytes - pieces.length * PIECE_BYTES);
          pieces.push(this.#bytes.subarray(at, end));
        }
        const count = Math.min(part.length - from, end - at);
        this.#bytes.set(count === part.length ? part : part.subarray(from, from + count), at);
        from += count;
        at += count;
      }
    }
    return pieces;
  }

  give(pieces: readonly Uint8Array[]): void {
    for (const { byteOffset } of pieces) this.#free.push(byteOffset);
  }
}
