import type { Clock, Offset } from '@moldau/base';
import { type ClusterImage, skippedOffsets } from '@moldau/metadata';
import type { Coverage } from '@moldau/proto';
import type { Replica } from './broker-access.ts';
import type { CoordinatedPartition, CoordinatorFault } from './coordinator-log.ts';
import type { CoordinatorOutage } from './coordinator-outage.ts';
import { type InternalTopic, partitionForKey } from './internal-topic.ts';
import type { AnyShard, ShardPartition } from './shard.ts';

interface ShardsOptions<S> {
  readonly clock: Clock;
  readonly topic: InternalTopic;
  /** Interval between the calls of {@link AnyShard.deleteExpired}. */
  readonly expiryCheckMs: number;
  /** Called after them, for a budget that all shards share. */
  readonly evict?: (shards: readonly S[]) => void;
  readonly create: (of: ShardPartition) => S;
}

/**
 * The shards of a coordinator, one for each partition of its topic that this broker leads. A shard that is out of service
 * keeps its place until the leadership ends, or until the operator names other records to skip.
 */
export class Shards<S extends AnyShard> {
  readonly #topic: InternalTopic;
  readonly #options: ShardsOptions<S>;
  readonly #byPartition = new Map<number, { readonly shard: S; readonly of: CoordinatedPartition }>();
  #configs: ClusterImage['configs'] | undefined;
  #nextExpiryMs: number;

  constructor(options: ShardsOptions<S>) {
    this.#topic = options.topic;
    this.#options = options;
    this.#nextExpiryMs = options.clock.nowMs() + options.expiryCheckMs;
  }

  /** The number of groups, transactional ids or share states in all shards. */
  get size(): number {
    return this.sum(({ size }) => size);
  }

  sum(of: (shard: S) => number): number {
    let sum = 0;
    for (const shard of this) sum += of(shard);
    return sum;
  }

  /** The partitions whose shards can answer now. */
  get coverage(): Coverage {
    const partitions = [...this].flatMap(({ fault, partition }) => (fault === undefined ? partition : []));
    return { partitionCount: this.#topic.topic?.partitions.length ?? 0, partitions };
  }

  /** This broker leads the partition, possibly in a new epoch. The partition notifies its readers when that ends. */
  leads(partition: Replica): void {
    const { leader } = partition;
    if (partition.topic !== this.#topic.name || leader === undefined) return;
    const held = this.#byPartition.get(partition.partition);
    if (held !== undefined && (!held.shard.hasEnded || held.of.leader === leader)) return;
    const { image } = this.#topic;
    const skipped = skippedOffsets(image, partition);
    const of = { partition, leader, skipped };
    const shard: S = this.#options.create({ ...of, ended: () => this.#ended(shard) });
    shard.load();
    this.#byPartition.set(partition.partition, { shard, of });
  }

  /** Must be called about ten times a second. @param stalledMs see {@link AnyShard.sweep} */
  sweep(stalledMs: number): void {
    const { clock, expiryCheckMs } = this.#options;
    const nowMs = clock.nowMs();
    this.#reload();
    for (const shard of this) shard.sweep(nowMs, stalledMs);
    if (nowMs < this.#nextExpiryMs) return;
    this.#nextExpiryMs = nowMs + expiryCheckMs;
    for (const shard of this) shard.deleteExpired();
    this.#options.evict?.([...this]);
  }

  /** Forgets a shard that has ended. A newer shard of the partition stays. */
  #ended(shard: S): void {
    if (this.get(shard.partition) === shard && shard.outage === undefined) this.#byPartition.delete(shard.partition);
  }

  /** Replaces the shards whose leadership is over, or whose skipped records have changed. */
  #reload(): void {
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
