/** A read that needs no request of its own is worth at least this share of a block, however small its blob is. */
const REQUEST_SHARE = 1 / 32;
/** A blob that is downloaded alone earns this share of its worth, so that blocks are tried again in time. */
const ALONE_SHARE = 1 / 8;

/**
 * Decides whether a small blob of a pack is downloaded with the block around it, or alone.
 *
 * A block saves requests if the neighbouring blobs, which belong to other partitions, are read while it is cached. But
 * a reader that finishes one partition before the next visits more packs than the cache has blocks, and would download
 * a block for every blob. So blocks are paid from a budget, which the reads from blocks fill again.
 */
export class BlockBudget {
  readonly #blockBytes: number;
  readonly #bytesMax: number;
  #bytes: number;

  /** @param limits `bytesMax` may be spent on blocks that turn out useless */
  constructor(limits: { readonly blockBytes: number; readonly bytesMax: number }) {
    this.#blockBytes = limits.blockBytes;
    this.#bytesMax = limits.bytesMax;
    this.#bytes = limits.bytesMax;
  }

  /** Counts the read of a blob, and returns whether it uses blocks. If so, those that the cache lacks are paid for. */
  spend({ bytes, missingBlocks }: { readonly bytes: number; readonly missingBlocks: number }): boolean {
    const worthBytes = Math.max(bytes, this.#blockBytes * REQUEST_SHARE);
    const usesBlocks = missingBlocks === 0 || this.#bytes > 0;
    this.add(usesBlocks ? worthBytes - missingBlocks * this.#blockBytes : worthBytes * ALONE_SHARE);
    return usesBlocks;
  }

  add(bytes: number): void {
    this.#bytes = Math.min(this.#bytes + bytes, this.#bytesMax);
  }
}
