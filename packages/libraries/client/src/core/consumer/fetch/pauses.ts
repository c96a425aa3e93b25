import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import type { PartitionReader } from './partition-reader.ts';

/** What the application has paused, as far as it outlasts a change of the assignment. */
export class Pauses {
  /** Whether partitions are paused as they are assigned. */
  coversNew = false;
  readonly #everPaused = new Set<string>();

  pause(reader: PartitionReader): void {
    reader.paused = true;
    this.#everPaused.add(partitionKey(reader));
  }

  /** A timer may resume such a partition after a rebalance has taken it away, which is no mistake of the application. */
  wasPaused(partition: PartitionName): boolean {
    return this.#everPaused.has(partitionKey(partition));
  }
}
