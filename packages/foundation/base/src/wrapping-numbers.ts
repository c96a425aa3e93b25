/** Number of numbers before the first wrap. */
const BEFORE_WRAP = 3;

/**
 * Numbers for the requests or subscriptions of one stream, in a field of fixed width. They count up to the end of the
 * field, and go on at 1. They start just below that end, so that every stream wraps at once and not after weeks: a peer
 * or a test that cannot bear the wrap shows at once.
 */
export class WrappingNumbers {
  readonly #end: number;
  #last: number;

  /** @param end the first number that does not fit the field */
  constructor(end: number = 2 ** 32) {
    this.#end = end;
    this.#last = end - 1 - BEFORE_WRAP;
  }

  /** Returns the next number that is not in use. */
  next(inUse: { has(number: number): boolean }): number {
    do this.#last = this.#last + 1 < this.#end ? this.#last + 1 : 1;
    while (inUse.has(this.#last));
    return this.#last;
  }
}
