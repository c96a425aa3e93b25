/**
 * A faster CRC-32C for large inputs. It shortens the input to 3 KiB with the same checksum, using only XOR.
 *
 * A CRC is the remainder of a division by a polynomial, so adding a multiple of that polynomial to the input changes
 * nothing. x^209 + x^144 + x^54 + x^39 + x^14 + 1 is such a multiple, also when x stands for a word of 16 bytes. So the
 * first word may be dropped after it was XORed into the words 65, 155, 170, 195 and 209 places later. This is repeated
 * until 209 words are left.
 *
 * The input passes through a window in the memory of the WebAssembly module:
 *
 *     | the last 209 dropped words | window | the 209 words that are left, and the bytes after them |
 */
import type { Checksum } from '@moldau/base';
import { CRC32C_FOLD_BASE64 } from './gen/crc32c-fold.ts';
import { loadWasm, type WasmMemory } from './wasm.ts';

const WORD_BYTES = 16;
const SPAN_BYTES = 209 * WORD_BYTES;
/** Small enough to stay in the processor's first cache. */
const WINDOW_BYTES = 16 * 1024;
const REST_AT = SPAN_BYTES + WINDOW_BYTES;
/** The smallest input that is folded. For a smaller one the native checksum is faster. */
const FOLDED_BYTES_MIN = 12 * 1024;
/** As `previous`, this starts a CRC-32C with a remainder of zero. */
const NO_REMAINDER = 0xffffffff;

interface Kernel {
  readonly memory: WasmMemory;
  readonly fold: (at: number, end: number, earlier: number) => void;
}

/** Returns a checksum with the results of `plain`, or `plain` itself in a process without WebAssembly. */
export function foldedChecksum(plain: Checksum): Checksum {
  const kernel = loadWasm<Kernel>(CRC32C_FOLD_BASE64);
  if (kernel === undefined) return plain;
  const { memory, fold } = kernel;
  const work = new Uint8Array(memory.buffer);
  const view = new DataView(memory.buffer);
  return {
    crc32c(bytes, previous = 0) {
      if (bytes.length < FOLDED_BYTES_MIN) return plain.crc32c(bytes, previous);
      const restBytes = SPAN_BYTES + (bytes.length % WORD_BYTES);
      const droppedBytes = bytes.length - restBytes;
      work.fill(0, 0, SPAN_BYTES);
      for (let at = 0; at < droppedBytes; at += WINDOW_BYTES) {
        const count = Math.min(WINDOW_BYTES, droppedBytes - at);
        work.set(bytes.subarray(at, at + count), SPAN_BYTES);
        // To start from a remainder is the same as to XOR it into the first four bytes.
        if (at === 0) view.setInt32(SPAN_BYTES, view.getInt32(SPAN_BYTES, true) ^ ~previous, true);
        fold(SPAN_BYTES, SPAN_BYTES + count, 0);
        work.copyWithin(0, count, count + SPAN_BYTES);
      }
      // The words that are left receive the dropped ones, but not each other.
      work.fill(0, SPAN_BYTES, 2 * SPAN_BYTES);
      work.set(bytes.subarray(droppedBytes), REST_AT);
      fold(REST_AT, REST_AT + SPAN_BYTES, 0);
      return plain.crc32c(work.subarray(REST_AT, REST_AT + restBytes), NO_REMAINDER);
    },
  };
}
