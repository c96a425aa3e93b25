/** Fewer than one in a hundred other rows pass for a member of a filter with so many bytes for each row. */
const FILTER_BYTES_PER_ROW = 2;
/** Room for the rows that a small table gets during a round. */
const FILTER_BYTES_MIN = 64 * 1024;
/** Odd numbers, each of which makes the place of one bit from a hash. */
const MULTIPLIERS = [0x9e37_79b1, 0x85eb_ca6b, 0xc2b2_ae35];

/** A Bloom filter of the hashes of rows. It may take another row for a member, but never denies one. */
export class RowFilter {
  readonly #bytes: Uint8Array;

  constructor({ rowCount, bytesMax }: { readonly rowCount: number; readonly bytesMax: number }) {
    this.#bytes = new Uint8Array(Math.min(bytesMax, FILTER_BYTES_MIN + FILTER_BYTES_PER_ROW * rowCount));
  }

  add(hash: number): void {
    for (const bit of this.#bitsOf(hash)) this.#bytes[bit >> 3] = (this.#bytes[bit >> 3] ?? 0) | (1 << (bit & 7));
  }

  lacks(hash: number): boolean {
    return this.#bitsOf(hash).some((bit) => ((this.#bytes[bit >> 3] ?? 0) & (1 << (bit & 7))) === 0);
  }

  #bitsOf(hash: number): number[] {
    return MULTIPLIERS.map((each) => Math.floor(((Math.imul(hash, each) >>> 0) / 2 ** 32) * this.#bytes.length * 8));
  }
}
