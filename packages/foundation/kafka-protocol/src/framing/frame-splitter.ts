import { MalformedBytesError, release } from '@moldau/base';
import { foreignOpening } from './foreign-opening.ts';

const SIZE_BYTES = 4;
const NO_BYTES = new Uint8Array(0);

/**
 * The buffer of a frame that arrives in pieces has this many times the bytes that arrived so far, up to the size of the
 * frame. A peer can announce a large frame with four bytes, so memory is allocated only as data arrives.
 */
const BUFFER_GROWTH = 8;
const BUFFER_BYTES_FIRST = 64 * 1024;

/**
 * Splits the bytes of a connection into frames: a 32-bit size followed by that many bytes, which are a request or a
 * response.
 *
 * `append` takes the bytes as they arrive, and `next` returns one frame at a time, so that a busy broker can stop
 * taking frames and stop reading. A frame that lies in one chunk is returned as a view of it. A frame that spans
 * several chunks is copied into one buffer, and the memory of the chunks is released.
 */
export class FrameSplitter {
  /** Largest accepted frame, applied from the next frame on. The caller may raise it once the peer is authenticated. */
  frameBytesMax: number;
  readonly #chunks: Uint8Array[] = [];
  /** Position of the first byte in the first chunk that was not consumed yet. */
  #position = 0;
  /** Whether a returned frame is a view of the first chunk; the chunk must not be released then. */
  #isViewed = false;
  /** The chunk of the running call of {@link borrow}. */
  #borrowed: Uint8Array | undefined;
  #heldBytes = 0;
  /** The size of the current frame: its bytes so far, and their value once all four have arrived. */
  readonly #prefix = new Uint8Array(SIZE_BYTES);
  readonly #prefixView = new DataView(this.#prefix.buffer);
  #prefixBytes = 0;
  #size = 0;
  /** Bytes of a frame that spans several chunks. */
  #buffer = NO_BYTES;
  #bufferedBytes = 0;
  #fault: MalformedBytesError | undefined;

  constructor(frameBytesMax: number) {
    this.frameBytesMax = frameBytesMax;
  }

  /**
   * Bytes that were appended but not returned. After `next` has returned undefined, they belong to an incomplete frame.
   */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  /** Takes ownership of bytes from the connection. The caller must not change them afterwards. */
  append(chunk: Uint8Array): void {
    if (chunk.length === 0) return;
    // Node's sockets return Buffers, whose slice() is a view. Callers of `next` get plain Uint8Arrays, whose slice()
    // copies.
    this.#chunks.push(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length));
    this.#heldBytes += chunk.length;
  }

  /**
   * Appends bytes that are valid only during this call, and lets `takeFrames` call {@link next}. Copies the bytes that
   * it leaves.
   */
  borrow(chunk: Uint8Array, takeFrames: () => void): void {
    if (chunk.length === 0) return;
    this.append(chunk);
    this.#borrowed = this.#chunks.at(-1);
    takeFrames();
    this.#borrowed = undefined;
    const left = this.#chunks.pop();
    if (left === undefined) return;
    const isBegun = this.#chunks.length === 0;
    this.#chunks.push(left.slice(isBegun ? this.#position : 0));
    if (!isBegun) return;
    this.#position = 0;
    this.#isViewed = false;
  }

  /** Returns a frame or a part of one as bytes that stay valid: a copy if they are borrowed. */
  toKeep(bytes: Uint8Array): Uint8Array {
    return bytes.buffer === this.#borrowed?.buffer ? bytes.slice() : bytes;
  }

  /**
   * Returns the next complete frame without its size, or undefined if more bytes are needed.
   *
   * @throws MalformedBytesError for an invalid size, and on every later call: the start of the next frame is unknown
   */
  next(): Uint8Array | undefined {
    if (this.#fault !== undefined) throw this.#fault;
    for (let chunk = this.#chunks[0]; chunk !== undefined; chunk = this.#chunks[0]) {
      const frame = this.#readSize(chunk) ? this.#readFrame(chunk) : undefined;
      if (this.#position === chunk.length) {
        this.#chunks.shift();
        this.#position = 0;
        if (!this.#isViewed && chunk !== this.#borrowed) release(chunk);
        this.#isViewed = false;
      }
      if (frame !== undefined) return frame;
    }
    return undefined;
  }

  /** Returns whether the size of the current frame is known. */
  #readSize(chunk: Uint8Array): boolean {
    if (this.#prefixBytes === SIZE_BYTES) return true;
    while (this.#prefixBytes < SIZE_BYTES) {
      const byte = chunk[this.#position];
      if (byte === undefined) return false;
      this.#prefix[this.#prefixBytes++] = byte;
      this.#position++;
    }
    const size = this.#prefixView.getInt32(0);
    if (size < 0 || size > this.frameBytesMax) {
      const foreign = foreignOpening(this.#prefix);
      const what = foreign === undefined ? '' : `; the first bytes are those of ${foreign}, not of the Kafka protocol`;
      this.#fault = new MalformedBytesError(
        `a frame has the size ${size}; the limit is ${this.frameBytesMax} bytes${what}`,
      );
      throw this.#fault;
    }
    this.#size = size;
    return true;
  }

  #readFrame(chunk: Uint8Array): Uint8Array | undefined {
    const left = chunk.length - this.#position;
    if (this.#bufferedBytes === 0 && left >= this.#size) {
      const frame = chunk.subarray(this.#position, this.#position + this.#size);
      this.#position += this.#size;
      this.#isViewed = true;
      return this.#finish(frame);
    }
    const count = Math.min(left, this.#size - this.#bufferedBytes);
    this.#reserve(this.#bufferedBytes + count);
    this.#buffer.set(chunk.subarray(this.#position, this.#position + count), this.#bufferedBytes);
    this.#bufferedBytes += count;
    this.#position += count;
    if (this.#bufferedBytes < this.#size) return undefined;
    return this.#finish(this.#buffer.subarray(0, this.#size));
  }

  #reserve(bytes: number): void {
    if (bytes <= this.#buffer.length) return;
    const buffer = new Uint8Array(Math.min(Math.max(bytes * BUFFER_GROWTH, BUFFER_BYTES_FIRST), this.#size));
    buffer.set(this.#buffer.subarray(0, this.#bufferedBytes));
    release(this.#buffer);
    this.#buffer = buffer;
  }

  #finish(frame: Uint8Array): Uint8Array {
    this.#heldBytes -= SIZE_BYTES + frame.length;
    this.#prefixBytes = 0;
    this.#bufferedBytes = 0;
    // The returned frame is a view of the buffer, and the caller may keep it.
    this.#buffer = NO_BYTES;
    return frame;
  }
}
