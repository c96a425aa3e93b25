import type { Offset } from '@moldau/base';
import { type PartitionName, partitionKey } from '../../base/partition-name.ts';
import type { PartitionReader } from './partition-reader.ts';

/**
 * Time for the new member to get partitions: the default session timeout, and a rebalance. An empty assignment decides
 * nothing, because the old member may still have them.
 */
const CARRY_MS_MAX = 60_000;

/** Reader of an assigned partition, and the group's committed offset. */
export interface AssignedReader {
  readonly reader: PartitionReader;
  readonly committed: Offset | undefined;
  /** The metadata that is stored with that offset. */
  readonly metadata?: string;
}

/**
 * Readers of a member that takes a new id. They pass on what the group does not store: pauses, and seeks that are not
 * committed. That ends with the first partitions of the new member, because the group has taken the others away.
 */
export class CarriedReaders {
  #old = new Map<string, AssignedReader>();
  #expiresAtMs = 0;

  get all(): readonly PartitionReader[] {
    return [...this.#old.values()].map(({ reader }) => reader);
  }

  find(partition: PartitionName): PartitionReader | undefined {
    return this.#old.get(partitionKey(partition))?.reader;
  }

  keep(old: readonly AssignedReader[], nowMs: number): void {
    this.#expiresAtMs = nowMs + CARRY_MS_MAX;
    this.#old = new Map(old.map((each) => [partitionKey(each.reader), each]));
  }

  /** Must be called before the new readers fetch. */
  passOn(assigned: readonly AssignedReader[], of: { readonly nowMs: number; readonly keepsPauses: boolean }): void {
    if (of.nowMs >= this.#expiresAtMs) this.#old.clear();
    for (const { reader, committed } of assigned) {
      const old = this.#old.get(partitionKey(reader));
      if (old === undefined) continue;
      const { paused, topicId, failure, place, start } = old.reader;
      if (of.keepsPauses) reader.paused = paused;
      // With another offset, another member may have handled the records at the old position.
      if (committed !== old.committed || topicId !== reader.topicId || failure !== undefined) continue;
      if (place !== undefined && place.offset !== committed) reader.seek(BigInt(place.offset), place.leaderEpoch);
      else if (place === undefined && start !== undefined) reader.seek(start);
    }
    if (assigned.length > 0) this.#old.clear();
  }
}
