import type { Offset } from '@moldau/base';
import type { OffsetMap } from './offset-map.ts';

export const UNCOMPACTABLE_EVENT = 'a batch cannot be compacted, so the tombstones after it are kept';

/**
 * Keeps a tombstone for as long as an earlier value of its key may be in the log. Usually the compaction that maps a
 * tombstone removes these values. Two kinds of batches break that rule:
 *
 * - A batch that cannot be compacted. All tombstones after it are kept.
 * - A doubtful batch, which an earlier compaction may have skipped. The tombstones after it are then not among the new
 *   records, so the map lacks them. The first pass leaves the batch as it is, and collects them. A second pass removes
 *   their values, and only then lets them expire.
 *
 * The guard sees the batches in the order of the log, from its start. States: first pass -> collecting -> second pass.
 */
export class TombstoneGuard {
  readonly #dirtyStart: Offset;
  readonly #newMap: (keysMax: number) => OffsetMap;
  #collected: OffsetMap | undefined;
  #isSecondPass = false;
  /** Offset of the first tombstone for which there was no room. */
  #collectedEnd: Offset = Infinity;
  #uncompactable: Offset | undefined;

  /** @param dirtyStart the offset from which on the map of the compaction has the keys */
  constructor(dirtyStart: Offset, newMap: (keysMax: number) => OffsetMap) {
    this.#dirtyStart = dirtyStart;
    this.#newMap = newMap;
  }

  /** Base offset of the first batch that could not be compacted. */
  get uncompactable(): Offset | undefined {
    return this.#uncompactable;
  }

  /** Whether a second pass must follow this one. */
  get isCollecting(): boolean {
    return this.#collected !== undefined && !this.#isSecondPass;
  }

  beginSecondPass(): void {
    this.#isSecondPass = true;
  }

  markUncompactable(baseOffset: Offset): void {
    this.#uncompactable = Math.min(this.#uncompactable ?? Infinity, baseOffset);
  }

  /** Records a doubtful batch. Returns whether it waits for the second pass. */
  defers(baseOffset: Offset): boolean {
    if (this.#isSecondPass || baseOffset >= this.#dirtyStart) return false;
    this.#collected ??= this.#newMap(this.#dirtyStart - baseOffset);
    return true;
  }

  collect(key: Uint8Array, offset: Offset): void {
    if (offset < this.#dirtyStart && this.#collected?.put(key, offset) === false)
      this.#collectedEnd = Math.min(this.#collectedEnd, offset);
  }

  /** Whether a collected tombstone follows this record. */
  isDeleted(key: Uint8Array, offset: Offset): boolean {
    return this.#isSecondPass && offset < (this.#collected?.lastOffset(key) ?? -1);
  }

  /** Whether the tombstone at this offset must stay, whatever its age. */
  keeps(offset: Offset): boolean {
    return this.isCollecting || offset >= Math.min(this.#collectedEnd, this.#uncompactable ?? Infinity);
  }
}
