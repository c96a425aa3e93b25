import { type PartitionId, type Random, randomInteger } from '@moldau/base';

/**
 * Partition for records without a key. It stays the same until its batch is closed, then changes at random: batches are
 * full, and records are spread evenly over time (KIP-480).
 */
export class StickyPartition {
  readonly #random: Random;
  #current: PartitionId | undefined;

  constructor(random: Random) {
    this.#random = random;
  }

  /**
   * @param availableNow returns the partitions that have a leader. If there are none, any partition is chosen, and the
   * record waits there.
   */
  choose(partitionCount: number, availableNow: () => readonly PartitionId[]): PartitionId {
    if (this.#current !== undefined && this.#current < partitionCount) return this.#current;
    const available = availableNow();
    const chosen = available[randomInteger(this.#random, 0, Math.max(available.length, 1))];
    this.#current = chosen ?? randomInteger(this.#random, 0, partitionCount);
    return this.#current;
  }

  /** Must be called when a batch of this partition was closed: the next record may get another partition. */
  batchClosed(partition: PartitionId): void {
    if (this.#current === partition) this.#current = undefined;
  }
}
