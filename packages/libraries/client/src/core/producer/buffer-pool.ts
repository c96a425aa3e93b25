import type { ProducerLimits } from './producer-options.ts';

/** Size of the pool: enough for the batches in flight to a few brokers. Further batches allocate their own memory. */
const POOL_BYTES_MAX = 4 * 1024 * 1024;

/**
 * Buffers that the batches of a producer reuse. Without them a batch would double its memory as it grows, and so
 * allocate, clear and copy twice its size.
 */
export class BufferPool {
  readonly #bufferBytes: number;
  readonly #free: Uint8Array<ArrayBuffer>[] = [];
  /** Number of buffers that may still be allocated. */
  #unallocated: number;

  constructor({ acks, batchBytesMax, bufferBytesMax }: ProducerLimits) {
    this.#bufferBytes = batchBytesMax;
    // Only an acknowledgement shows that the transport is done with a buffer.
    this.#unallocated = acks === 0 ? 0 : Math.floor(Math.min(POOL_BYTES_MAX, bufferBytesMax) / batchBytesMax);
  }

  /** Returns undefined while all buffers are in use. */
  take(): Uint8Array<ArrayBuffer> | undefined {
    if (this.#free.length > 0 || this.#unallocated === 0) return this.#free.pop();
    this.#unallocated--;
    return new Uint8Array(this.#bufferBytes);
  }

  /** Takes back a buffer that nothing reads. */
  reuse(buffer: Uint8Array<ArrayBuffer>): void {
    this.#free.push(buffer);
  }

  /** Gives up a buffer that a socket or a codec may still read. A new one takes its place. */
  abandon(): void {
    this.#unallocated++;
  }
}
