import { type PartitionId, present, type TopicId } from '@moldau/base';
import type { KeyOperation } from '@moldau/history';
import type { ClusterImage } from '@moldau/metadata';
import type { SimRandom } from '@moldau/sim-host';
import { newestImage } from '../checkers/partition-state.ts';
import type { PartitionGhost } from '../ghost/partition-ghost.ts';
import { partitionKey } from '../ghost/partition-key.ts';
import { type Errand, runErrand } from '../workloads/backup/errand.ts';
import type { Machine } from '../world/machine.ts';
import type { World } from '../world/world.ts';
import { emptyLossCoverage, type LossCoverage } from './losses/loss-coverage.ts';
import { MIX_ITEMS, type Mix, type MixItem } from './mix.ts';

/** The topic on which all features and actions of a mixed seed meet. */
export const SHARED_TOPIC = 'orders';

/** State that all clients of a mixed seed share. */
export class Stage {
  readonly world: World;
  readonly mix: Mix;
  readonly random: SimRandom;
  /** The features and actions that have had an effect on the shared topic. */
  readonly effects: Set<MixItem> = new Set();
  /** Ids of the shared topic before its deletions, the oldest first. */
  readonly formerIds: TopicId[] = [];
  /** Names of the records of each transaction. */
  readonly transactions: (readonly string[])[] = [];
  /** Names of replicated records that an unclean election has lost. */
  readonly lost: string[] = [];
  /** Names of records whose marker an unclean election may have lost. Their outcome may have changed. */
  readonly torn: Set<string> = new Set();
  /** Hosts that may still write to the shared topic, or make topics from it. */
  readonly busy: Set<string> = new Set();
  /** Clients that keep a copy of a topic, or state that they have read from one. */
  readonly copiers: Machine<unknown>[] = [];
  /** Clients that create the shared topic if it is missing at their start. */
  readonly creators: Machine<unknown>[] = [];
  /** Of the shared topic, as far as their creation was confirmed. */
  partitionCount = 2;
  /** Clients start nothing new after this becomes false. */
  loading = true;
  faultsEndMs = 0;
  /** The calls of the clients that race for keys. */
  readonly keyOperations: KeyOperation[] = [];
  /** Leaders that a client has stayed with after their time. */
  deposedCount = 0;
  readonly losses: LossCoverage = emptyLossCoverage();
  /** All committed metadata, in a seed that loses its quorum. */
  readonly images: ClusterImage[] = [];
  #errandCount = 0;

  constructor(world: World, mix: Mix) {
    this.world = world;
    this.mix = mix;
    this.random = world.random.fork('stage');
    if (this.has('lose-quorum')) world.watch.imageListeners.push((image) => this.images.push(image));
  }

  /** The newest committed metadata. */
  get image(): ClusterImage {
    return present(newestImage(this.world.watch.observation), 'the metadata');
  }

  has(item: MixItem): boolean {
    return this.mix.includes(item);
  }

  /** Returns the drawn items that have had an effect. */
  met(): Mix {
    return MIX_ITEMS.filter((item) => this.has(item) && this.effects.has(item));
  }

  partitions(): PartitionId[] {
    return Array.from({ length: this.partitionCount }, (_, partition) => partition);
  }

  key(partition: PartitionId): string {
    return partitionKey(this.world.ghost.topicIds.get(SHARED_TOPIC) ?? '', partition);
  }

  /** Returns what is known of a partition of the shared topic under each of its ids, the oldest first. */
  lives(partition: PartitionId): PartitionGhost[] {
    const keys = [...this.formerIds.map((topicId) => partitionKey(topicId, partition)), this.key(partition)];
    return [...new Set(keys)].flatMap((key) => this.world.ghost.everKnown.get(key) ?? []);
  }

  /** Runs the world until a program of the operator has ended. @throws GuaranteeViolation */
  errand<T>(name: string, program: (errand: Errand) => Promise<T>): Promise<T> {
    return runErrand(this.world, `${name}-${++this.#errandCount}`, program);
  }
}

/** Returns the name of a record. The rest of its value is padding. */
export function nameOf(value: string): string {
  return value.split(' ', 1)[0] ?? '';
}
