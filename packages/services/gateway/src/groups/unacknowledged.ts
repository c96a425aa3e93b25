import { getOrCreate } from '@moldau/base';
import { type Message, type PartitionName, partitionKey } from '@moldau/client';
import { bytesOf, type Page } from '../consume/page.ts';

/** A member stops reading at this size. A record counts with what its objects cost. */
const HELD_BYTES_MAX = 4 * 1024 * 1024;
const RECORD_OVERHEAD_BYTES = 200;

interface PartitionRecords {
  messages: Message[];
  /** The committed offset, as far as it is known. */
  floor: bigint;
  bytes: number;
}

/** The records that a member has read and its group has not committed. Each poll gets the oldest of them. */
export class Unacknowledged {
  /** The records of each partition, in the order of the partitions' turns. */
  readonly #partitions = new Map<string, PartitionRecords>();
  #bytes = 0;

  get isEmpty(): boolean {
    return this.#bytes === 0;
  }

  /** Whether a partition should not be read on. Each has a share, so that a busy one does not starve the others. */
  isFull(partition: PartitionName, partitionCount: number): boolean {
    const bytes = this.#partitions.get(partitionKey(partition))?.bytes ?? 0;
    return this.#bytes >= HELD_BYTES_MAX || bytes >= HELD_BYTES_MAX / partitionCount;
  }

  add(partition: PartitionName, messages: readonly Message[]): void {
    const held = this.#held(partition);
    for (const message of messages) {
      if (message.offset < held.floor) continue;
      held.messages.push(message);
      this.#count(held, costOf(message));
    }
  }

  /** Drops the records below an offset. A partition that has had its turn goes to the end. */
  committed(partition: PartitionName, offset: bigint): void {
    const held = this.#held(partition);
    if (offset <= held.floor) return;
    held.floor = offset;
    const kept = held.messages.findIndex((message) => message.offset >= offset);
    for (const message of held.messages.splice(0, kept < 0 ? Infinity : kept)) this.#count(held, -costOf(message));
    this.#partitions.delete(partitionKey(partition));
    this.#partitions.set(partitionKey(partition), held);
  }

  forget(partitions: readonly PartitionName[]): void {
    for (const partition of partitions) {
      this.#bytes -= this.#partitions.get(partitionKey(partition))?.bytes ?? 0;
      this.#partitions.delete(partitionKey(partition));
    }
  }

  fill(page: Page): void {
    for (const { messages } of this.#partitions.values()) if (!page.isFull) page.add(messages);
  }

  #held(partition: PartitionName): PartitionRecords {
    return getOrCreate(this.#partitions, partitionKey(partition), () => ({ messages: [], floor: 0n, bytes: 0 }));
  }

  #count(held: PartitionRecords, bytes: number): void {
    held.bytes += bytes;
    this.#bytes += bytes;
  }
}

function costOf(message: Message): number {
  return RECORD_OVERHEAD_BYTES + bytesOf(message);
}
