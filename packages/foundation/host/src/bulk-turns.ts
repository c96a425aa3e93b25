/**
 * Shares the event loop between bulk work and requests. Node reads up to 2 MiB from each ready socket in one turn of the
 * loop, and an acknowledgement needs several turns.
 */
import { setImmediate } from 'node:timers';

/**
 * Small enough that its copies stay in the processor's cache. It is no multiple of 4 KiB: a cipher copies between two
 * neighbouring buffers of this size, and AMD's processors are slow if their distance is just above such a multiple.
 */
const SLICE_BYTES = 66 * 1024;

export class BulkTurns {
  readonly #turnBytes: number;
  readonly #waiting: { readonly bytes: number; readonly resume: () => void }[] = [];
  #usedBytes = 0;

  /** @param turnBytes of all work in one turn */
  constructor(turnBytes: number) {
    this.#turnBytes = turnBytes;
  }

  /** Resolves in the first turn that has room for work on these bytes. Callers are served in order. */
  take(bytes: number): Promise<void> {
    return new Promise((resume) => {
      this.#waiting.push({ bytes, resume });
      this.#admit();
    });
  }

  async inSlices(bytes: Uint8Array, work: (slice: Uint8Array, position: number) => void): Promise<void> {
    for (let position = 0; position < bytes.length; position += SLICE_BYTES) {
      const slice = bytes.subarray(position, position + SLICE_BYTES);
      await this.take(slice.length);
      work(slice, position);
    }
  }

  #admit(): void {
    while (this.#usedBytes < this.#turnBytes) {
      const next = this.#waiting.shift();
      if (next === undefined) return;
      if (this.#usedBytes === 0) setImmediate(() => this.#nextTurn());
      this.#usedBytes += Math.max(next.bytes, 1);
      next.resume();
    }
  }

  #nextTurn(): void {
    this.#usedBytes = 0;
    this.#admit();
  }
}

/** A reader of history wants all that it can get. */
export const downloadTurns: BulkTurns = new BulkTurns(256 * 1024);
/** Uploads must keep up with what producers bring in a turn. */
export const uploadTurns: BulkTurns = new BulkTurns(4 * 1024 * 1024);
