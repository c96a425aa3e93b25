import type { LeaderEpoch, Offset } from '@moldau/base';

/** An application commits recent offsets, and elections are rare. */
const EPOCHS_MAX = 16;

/**
 * The leader epochs of the records that a reader has read, so that the commit of an earlier offset can name its epoch.
 */
export class PassedEpochs {
  readonly #passed: { readonly epoch: LeaderEpoch; readonly end: Offset }[] = [];
  /** Nothing is known of the records before this offset. */
  #start: Offset = Infinity;

  restart(offset: Offset): void {
    this.#passed.length = 0;
    this.#start = offset;
  }

  /** @param end the offset after the last record that was read in this epoch */
  pass(epoch: LeaderEpoch, end: Offset): void {
    this.#passed.push({ epoch, end });
    if (this.#passed.length > EPOCHS_MAX) this.#start = (this.#passed.shift()?.end ?? end) + 1;
  }

  /** Returns where the reader left the epochs up to this one, and the last of them; no epoch if that was before its start. */
  endOf(epoch: LeaderEpoch): { readonly epoch?: LeaderEpoch; readonly end: Offset } {
    return this.#passed.findLast((each) => each.epoch <= epoch) ?? { end: this.#start };
  }

  /** Returns the epoch of the record before the offset: -1 if it is unknown, and undefined if it is the current one. */
  before(offset: Offset): LeaderEpoch | undefined {
    return offset < this.#start ? -1 : this.#passed.find(({ end }) => offset <= end)?.epoch;
  }
}
