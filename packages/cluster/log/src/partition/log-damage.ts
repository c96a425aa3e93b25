import type { Offset } from '@moldau/base';

/** What is known about the damage of a log. An undamaged log has no such object. */
export class LogDamage {
  #offset: Offset;
  #isIntactBefore: boolean;

  /** @param isIntactBefore whether the records before `offset` are valid, as far as they have been read */
  constructor(offset: Offset, isIntactBefore: boolean) {
    this.#offset = offset;
    this.#isIntactBefore = isIntactBefore;
  }

  /** The lowest offset at which durable records are lost or damaged. */
  get offset(): Offset {
    return this.#offset;
  }

  /** The offset to which the log must be truncated to be valid again; undefined when it must be emptied. */
  get truncationPoint(): Offset | undefined {
    return this.#isIntactBefore ? this.#offset : undefined;
  }

  /** Records that a read has found damage at this offset too. */
  foundAt(offset: Offset): void {
    this.#offset = Math.min(this.#offset, offset);
  }

  /** Records that any of the log's records may be damaged. */
  mayBeAnywhere(): void {
    this.#isIntactBefore = false;
  }
}
