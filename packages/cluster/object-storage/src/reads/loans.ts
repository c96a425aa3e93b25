import { release } from '@moldau/base';

/** The bytes of a blob, which stay valid until `end`. */
export interface Loan {
  readonly plain: Uint8Array;
  readonly end: () => void;
}

/**
 * Frees a blob when the cache has dropped it and its last loan has ended. Otherwise a reader of history would cause a full
 * garbage collection every few seconds, and each delays all producers. A loan without an end leaves its blob to the collector.
 */
export class Loans {
  readonly #counts = new WeakMap<Uint8Array, number>();
  readonly #dropped = new WeakSet<Uint8Array>();

  /** Returns undefined if the blob is freed. */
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

  /** The blob must have a buffer of its own. If it was never lent, it waits for its first reader. */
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
