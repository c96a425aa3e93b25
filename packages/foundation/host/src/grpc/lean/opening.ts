/** Compares the first bytes of a connection with the opening of a lean peer. */
export class Opening {
  readonly #expected: Buffer;
  #received: Buffer = Buffer.alloc(0);

  constructor(expected: Buffer) {
    this.#expected = expected;
  }

  /** All bytes so far. */
  get received(): Buffer {
    return this.#received;
  }

  /** The bytes after the opening. */
  get rest(): Buffer {
    return this.#received.subarray(this.#expected.length);
  }

  add(bytes: Uint8Array): 'lean' | 'other' | 'undecided' {
    this.#received = Buffer.concat([this.#received, bytes]);
    const count = Math.min(this.#received.length, this.#expected.length);
    if (this.#received.compare(this.#expected, 0, count, 0, count) !== 0) return 'other';
    return count === this.#expected.length ? 'lean' : 'undecided';
  }
}
