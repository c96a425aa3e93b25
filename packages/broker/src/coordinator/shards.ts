import type { Partition } from '../partition/partition.ts';
import type { PartitionLeader } from '../partition/partition-leader.ts';
import type { CoordinatorFault } from './coordinator-log.ts';
import { type InternalTopic, partitionForKey } from './internal-topic.ts';

/** The state of a coordinator for one partition of its topic during one leader epoch of this broker. */
interface Shard {
  readonly partition: number;
  readonly hasEnded: boolean;
  readonly fault: CoordinatorFault | undefined;
}

/** The shards of a coordinator, one for each partition of its topic that this broker leads. */
export class Shards<S extends Shard> {
  readonly #topic: InternalTopic;
  readonly #open: (partition: Partition, leader: PartitionLeader) => S;
  readonly #byPartition = new Map<number, S>();

  constructor(topic: InternalTopic, open: (partition: Partition, leader: PartitionLeader) => S) {
    this.#topic = topic;
    this.#open = open;
  }

  /** This broker leads the partition, possibly in a new epoch. The partition notifies its readers when that ends. */
  leads(partition: Partition): void {
    const { leader } = partition;
    if (partition.topic !== this.#topic.name || leader === undefined) return;
    const shard = this.#byPartition.get(partition.partition);
    if (shard !== undefined && !shard.hasEnded) return;
    this.#byPartition.set(partition.partition, this.#open(partition, leader));
  }

  /** This broker no longer leads the partition of the shard. A newer shard of the partition stays. */
  ended(shard: S): void {
    if (this.#byPartition.get(shard.partition) === shard) this.#byPartition.delete(shard.partition);
  }

  get(partition: number): S | undefined {
    return this.#byPartition.get(partition);
  }

  /** Returns the shard that coordinates a key, or why there is none that can answer now. */
  of(key: string): S | CoordinatorFault {
    const { topic } = this.#topic;
    if (topic === undefined) return 'NOT_COORDINATOR';
    const shard = this.#byPartition.get(partitionForKey(key, topic.partitions.length));
    return shard === undefined ? 'NOT_COORDINATOR' : (shard.fault ?? shard);
  }

  [Symbol.iterator](): Iterator<S> {
    return this.#byPartition.values();
  }
}
