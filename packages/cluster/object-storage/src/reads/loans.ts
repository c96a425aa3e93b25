import { release } from '@moldau/base';

/** The bytes of a cached blob, which stay valid until the reader calls `end`. */
export interface Loan {
  readonly plain: Uint8Array;
  readonly end: () => void;
}

/**
 * Counts the readers of cached blobs, and frees a blob's memory once the cache has dropped it and the last reader is
 * done. Otherwise a consumer of old records would make Node collect the whole heap every few seconds, which delays all
 * producers. If a reader never calls `end`, the blob is left to Node's collector.
 */
export class Loans {
  readonly #counts = new WeakMap<Uint8Array, number>();
  readonly #dropped = new WeakSet<Uint8Array>();

  /** Lends the blob to a reader. Returns undefined if it has already been freed. */
  lend(plain: Uint8Array): Loan | undefined {
    if (this.#isUnused(plain)) return undefined;
    this.#count(plain, 1);
    let isEnded = false;
    const end = (): void => {
      if (!isEnded) this.#count(plain, -1);
      isEnded = true;
    };
    return { plain, end };
  }

  /**
   * Records that the cache has dropped the blob, which must not share its buffer. If the blob has had no reader yet,
   * its memory is freed only after its first reader is done.
   */
  drop(plain: Uint8Array): void {
    this.#dropped.add(plain);
    if (this.#counts.has(plain)) this.#count(plain, 0);
  }

  #count(plain: Uint8Array, change: number): void {
    this.#counts.set(plain, (this.#counts.get(plain) ?? 0) + change);
    if (this.#isUnused(plain)) release(new Uint8Array(plain.buffer), 1);
  }

  #isUnused(plain: Uint8Array): boolean {
    return this.#dropped.has(plain) && this.#counts.get(plain) === 0;
  }
}
