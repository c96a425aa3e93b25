import type { AbortSignalLike } from '@moldau/base';
import type { PartitionQueue } from './partition-queue.ts';
import type { StickyPartition } from './partitioner.ts';
import type { ProducerIdentity } from './producer-batch.ts';

/** Number of unused producer ids that a client keeps: one for each request that a very busy service has at a time. */
const FREE_MAX = 10_000;

/** Queues of one topic, by partition. A partition gets its queue with its first record. */
export interface TopicQueues {
  readonly queues: (PartitionQueue | undefined)[];
  readonly sticky: StickyPartition;
}

/** A producer id, and the queues that have its epochs and sequence numbers. One producer uses them at a time. */
export interface Sequences {
  /** The option with which the queues were created. */
  readonly batchBytesMax: number;
  readonly topics: Map<string, TopicQueues>;
  identity: ProducerIdentity | undefined;
  /** With a standby: the stay in the cluster that `identity` belongs to. */
  stay: AbortSignalLike | undefined;
}

export function newSequences(batchBytesMax: number): Sequences {
  return { batchBytesMax, topics: new Map(), identity: undefined, stay: undefined };
}

/**
 * The producer ids that idle producers have given back. A broker remembers each id long after its last batch, so a
 * client uses only as many as it has busy producers at a time.
 */
export class SequencePool {
  readonly #free: Sequences[] = [];

  /** @param last what this producer had before. It gets that again, unless another producer has it now */
  take(batchBytesMax: number, last: Sequences | undefined): Sequences {
    const own = last === undefined ? -1 : this.#free.lastIndexOf(last);
    const index = own >= 0 ? own : this.#free.findLastIndex((each) => each.batchBytesMax === batchBytesMax);
    const [found] = index < 0 ? [] : this.#free.splice(index, 1);
    return found ?? newSequences(batchBytesMax);
  }

  /** Takes sequences whose queues are empty. */
  giveBack(sequences: Sequences): void {
    if (this.#free.push(sequences) > FREE_MAX) this.#free.shift();
  }
}
