import type { Offset } from '@moldau/base';
import type { OffsetMap } from './offset-map.ts';

export const UNCOMPACTABLE_EVENT = 'a batch cannot be compacted, so the tombstones after it are kept';

/**
 * Keeps a tombstone for as long as an earlier value of its key may be in the log. Usually the first compaction that
 * covers a tombstone removes these values. Two kinds of batches break that rule:
 *
 * - A batch that cannot be compacted. All tombstones after it are kept.
 * - A doubtful batch, which an earlier compaction may have skipped. That compaction has already covered the tombstones
 *   after the batch, so the current one does not know their keys. Its first pass leaves the batch as it is, and
 *   collects these tombstones. A second pass removes their values, and only then lets them expire.
 *
 * The guard sees the batches in the order of the log, from its start. States: first pass -> collecting -> second pass.
 */
export class TombstoneGuard {
  readonly #dirtyStart: Offset;
  readonly #newMap: (keysMax: number) => OffsetMap;
  #collected: OffsetMap | undefined;
  #isSecondPass = false;
  /** Offset of the first tombstone that did not fit into the map of collected tombstones. */
  #collectedEnd: Offset = Infinity;
  #uncompactable: Offset | undefined;

  /** @param dirtyStart the offset from which the log has not been compacted yet */
  constructor(dirtyStart: Offset, newMap: (keysMax: number) => OffsetMap) {
    this.#dirtyStart = dirtyStart;
    this.#newMap = newMap;
  }

  /** Base offset of the first batch that could not be compacted. */
  get uncompactable(): Offset | undefined {
    return this.#uncompactable;
  }

  /** Whether the compaction is collecting tombstones, and must copy the log a second time to remove their values. */
  get isCollecting(): boolean {
    return this.#collected !== undefined && !this.#isSecondPass;
  }

  beginSecondPass(): void {
    this.#isSecondPass = true;
  }

  markUncompactable(baseOffset: Offset): void {
    this.#uncompactable = Math.min(this.#uncompactable ?? Infinity, baseOffset);
  }

  /**
   * Records a batch that an earlier compaction may have skipped. Returns whether the batch must stay unchanged until
   * the second pass over the log.
   */
  defers(baseOffset: Offset): boolean {
    if (this.#isSecondPass || baseOffset >= this.#dirtyStart) return false;
    this.#collected ??= this.#newMap(this.#dirtyStart - baseOffset);
    return true;
  }

  collect(key: Uint8Array, offset: Offset): void {
    if (offset < this.#dirtyStart && this.#collected?.put(key, offset) === false)
      this.#collectedEnd = Math.min(this.#collectedEnd, offset);
  }

  /**
   * Whether the first pass has collected a later tombstone for this record's key. Always false before the second pass.
   */
  isDeleted(key: Uint8Array, offset: Offset): boolean {
    return this.#isSecondPass && offset < (this.#collected?.lastOffset(key) ?? -1);
  }

  /** Whether the tombstone at this offset must stay, whatever its age. */
  keeps(offset: Offset): boolean {
    return this.isCollecting || offset >= Math.min(this.#collectedEnd, this.#uncompactable ?? Infinity);
  }
}
