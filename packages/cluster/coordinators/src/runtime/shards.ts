import type { Offset } from '@moldau/base';
import { allowsTuningConfigs, type ClusterImage, skippedOffsets } from '@moldau/metadata';
import type { Partition } from '../partition/partition.ts';
import type { CoordinatedPartition, CoordinatorFault } from './coordinator-log.ts';
import type { CoordinatorOutage } from './coordinator-outage.ts';
import { type InternalTopic, partitionForKey } from './internal-topic.ts';

/** The state of a coordinator for one partition of its topic during one leader epoch of this broker. */
interface Shard {
  readonly partition: number;
  readonly hasEnded: boolean;
  readonly fault: CoordinatorFault | undefined;
  /** A shard that is out of service has ended, too. */
  readonly outage: CoordinatorOutage | undefined;
  end(): void;
}

/**
 * The shards of a coordinator, one for each partition of its topic that this broker leads. A shard that is out of service
 * keeps its place until the leadership ends, or until the operator names other records to skip.
 */
export class Shards<S extends Shard> {
  readonly #topic: InternalTopic;
  readonly #open: (of: CoordinatedPartition) => S;
  readonly #byPartition = new Map<number, { readonly shard: S; readonly of: CoordinatedPartition }>();
  #configs: ClusterImage['configs'] | undefined;

  constructor(topic: InternalTopic, open: (of: CoordinatedPartition) => S) {
    this.#topic = topic;
    this.#open = open;
  }

  /** This broker leads the partition, possibly in a new epoch. The partition notifies its readers when that ends. */
  leads(partition: Partition): void {
    const { leader } = partition;
    if (partition.topic !== this.#topic.name || leader === undefined) return;
    const held = this.#byPartition.get(partition.partition);
    if (held !== undefined && (!held.shard.hasEnded || held.of.leader === leader)) return;
    const { image } = this.#topic;
    const skipped = skippedOffsets(image, partition);
    const of = { partition, leader, skipped, skipsUnreadable: !allowsTuningConfigs(image.features) };
    this.#byPartition.set(partition.partition, { shard: this.#open(of), of });
  }

  /** The shard has ended. A newer shard of the partition stays. */
  ended(shard: S): void {
    if (this.get(shard.partition) === shard && shard.outage === undefined) this.#byPartition.delete(shard.partition);
  }

  /** Must be called periodically. Loads the partitions again whose skipped records have changed. */
  sweep(): void {
    const { image } = this.#topic;
    const hasNewConfigs = image.configs !== this.#configs;
    this.#configs = image.configs;
    for (const { shard, of } of [...this.#byPartition.values()]) {
      const isOver = shard.hasEnded && of.partition.leader !== of.leader;
      if (!isOver && (!hasNewConfigs || isSameSet(of.skipped, skippedOffsets(image, of.partition)))) continue;
      this.#byPartition.delete(shard.partition);
      shard.end();
      this.leads(of.partition);
    }
  }

  get(partition: number): S | undefined {
    return this.#byPartition.get(partition)?.shard;
  }

  /** Returns the shard that coordinates a key, or why there is none that can answer now. */
  of(key: string): S | CoordinatorFault {
    const { topic } = this.#topic;
    if (topic === undefined) return 'NOT_COORDINATOR';
    const shard = this.get(partitionForKey(key, topic.partitions.length));
    return shard === undefined ? 'NOT_COORDINATOR' : (shard.fault ?? shard);
  }

  outages(): CoordinatorOutage[] {
    const outages: CoordinatorOutage[] = [];
    for (const { shard } of this.#byPartition.values()) if (shard.outage !== undefined) outages.push(shard.outage);
    return outages;
  }

  *[Symbol.iterator](): Iterator<S> {
    for (const { shard } of this.#byPartition.values()) yield shard;
  }
}

function isSameSet(one: ReadonlySet<Offset>, other: ReadonlySet<Offset>): boolean {
  return one.size === other.size && [...one].every((offset) => other.has(offset));
}
