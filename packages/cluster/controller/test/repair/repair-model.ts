import {
  allPartitions,
  applyBatch,
  type ClusterImage,
  changePartition,
  EMPTY_IMAGE,
  hasReplica,
  isActive,
  isReassigning,
  type PartitionState,
  partitionContext,
  repairConfig,
} from '@moldau/metadata';
import { type MetadataRecord, NewTopic, type RegisterBrokerRecord, type SpaceReport } from '@moldau/proto';
import { SimRandom } from '@moldau/sim-host';
import { fenceBroker, unfenceBroker } from '../../src/managers/brokers.ts';
import { electable, partitionChanges } from '../../src/managers/decision.ts';
import { foundCluster } from '../../src/managers/features.ts';
import { createTopics } from '../../src/managers/topics.ts';
import { Absences } from '../../src/repair/absences.ts';
import { targetIdsOf } from '../../src/repair/repair-facts.ts';
import { type ReplicaStep, replicaStep } from '../../src/repair/replica-step.ts';
import { registration } from '../images.ts';

export const DELAY_MS = 1_800_000;

/** The metadata, the time and the disks of a cluster. A disk has 100 bytes, so bytes are percent. */
export class RepairModel {
  image: ClusterImage = EMPTY_IMAGE;
  wallMs = 0;
  readonly times = new Absences({ nowMs: () => this.wallMs, wallMs: () => this.wallMs });
  readonly factors = new Map<string, number>();
  /** What other files take on the disk of each broker. */
  readonly otherBytes = new Map<number, number>();
  readonly silentIds = new Set<number>();
  readonly impairedIds = new Set<number>();
  /** These brokers have a second disk, which is empty. */
  readonly spareDiskIds = new Set<number>();
  /** The ids of topics decide their order. With a shared source they would depend on the files that have run before. */
  readonly #context = { random: new SimRandom('repair') };
  sizeOf: (state: PartitionState) => number = () => 1;

  /** @param brokers a letter for the rack of each, or `-` */
  constructor(brokers: string, fieldsOf: (brokerId: number) => Partial<RegisterBrokerRecord> = () => ({})) {
    this.write(foundCluster('moldau', new Map()));
    for (const [index, letter] of [...brokers].entries()) {
      const value = registration(index + 1, { rack: letter.replace('-', ''), ...fieldsOf(index + 1) });
      this.write([{ record: { kind: 'registerBroker', value } }]).start(index + 1);
    }
  }

  get partitions(): PartitionState[] {
    return [...allPartitions(this.image)];
  }

  /** The brokers that each partition has or moves to, such as `123 124`. */
  get placement(): string {
    return this.partitions.map((state) => targetIdsOf(state).join('')).join(' ');
  }

  write(records: readonly MetadataRecord[]): this {
    const at = { offset: this.image.offset + 1, epoch: 1 };
    const { image, delta } = applyBatch(this.image, { version: 1, records, timestampMs: this.wallMs }, at);
    this.image = image;
    this.times.applied(image, delta, this.wallMs);
    return this;
  }

  create(placement: string, name = 'prices', values: Record<string, string> = {}): this {
    const assignments = placement.split(' ').map((ids, partition) => ({ partition, brokerIds: [...ids].map(Number) }));
    const configs = new Map(Object.entries(values));
    const request = { topics: [NewTopic.create({ name, assignments, configs })], validateOnly: false };
    return this.write(createTopics(this.image, request, this.#context).records);
  }

  set(name: string, value: string, brokerId?: number): this {
    const of = { resourceType: brokerId ? 'broker' : 'cluster', resourceName: `${brokerId ?? ''}` } as const;
    return this.write([{ record: { kind: 'config', value: { ...of, name, value } } }]);
  }

  stop(...ids: number[]): this {
    for (const id of ids) this.write(fenceBroker(this.image, id));
    return this;
  }

  start(id: number): this {
    return this.write(unfenceBroker(this.image, id));
  }

  wait(ms = DELAY_MS): this {
    this.wallMs += ms;
    return this;
  }

  /** Lets the replicas of the active brokers catch up, or of only one. */
  sync(onlyId?: number): this {
    const rules = partitionContext(this.image, 'prices', electable(this.image));
    const changes = this.partitions.flatMap((state) => {
      const ids = state.replicas.map(({ brokerId }) => brokerId);
      const isr = ids.filter((id) => state.isr.includes(id) || (rules.isActive(id) && id === (onlyId ?? id)));
      return state.leader < 0 ? [] : (changePartition(state, { election: 'when-needed', isr }, rules) ?? []);
    });
    return this.write(partitionChanges(changes));
  }

  usedBytes(brokerId: number): number {
    return this.#stored(brokerId).reduce((sum, each) => sum + this.sizeOf(each), this.otherBytes.get(brokerId) ?? 0);
  }

  step(): ReplicaStep {
    const { image, wallMs, times, factors } = this;
    const config = repairConfig(image);
    const ids = [...image.brokers.keys()].filter((id) => isActive(image.brokers.get(id)) && !this.silentIds.has(id));
    const mode = !config.isEnabled ? 'off' : wallMs < config.pausedUntilMs ? 'paused' : 'on';
    const usedPercents = new Map(ids.map((id) => [id, this.usedBytes(id)]));
    const reports = new Map(ids.map((id) => [id, this.report(id)]));
    const step = replicaStep(
      { image, wallMs, times, factors, config, mode, usedPercents, reports, leftMs: new Map(), fullSinceMs: new Map() },
      this.#context,
    );
    for (const { records } of step.batches) this.write(records);
    return step;
  }

  /** Takes a step, and returns the causes of what is held back. */
  held(): string {
    return this.step()
      .problems.flatMap(({ kind, cause }) => (kind === 'repair-held' ? cause : []))
      .join('; ');
  }

  /** Takes steps until nothing moves. Returns the placement. */
  settle(): string {
    for (let round = 0; round < 50; round++) {
      if (this.sync().step().batches.length === 0 && !this.partitions.some(isReassigning)) return this.placement;
    }
    throw new Error(`the moves do not end, at ${this.placement}`);
  }

  #stored(brokerId: number): PartitionState[] {
    return this.partitions.filter((each) => hasReplica(each, brokerId) && !each.addingReplicas.includes(brokerId));
  }

  report(brokerId: number): SpaceReport {
    const topics = this.#stored(brokerId).map((each) => ({
      topicId: each.topicId,
      partitions: [each.partition],
      bytes: [this.sizeOf(each)],
    }));
    const freeBytes = 100 - this.usedBytes(brokerId);
    const directory = { fileSystem: '1', totalBytes: 100, freeBytes, roomBytes: freeBytes, cordoned: false, topics };
    const spare = { ...directory, fileSystem: '2', freeBytes: 100, roomBytes: 100, topics: [] };
    const directories = this.spareDiskIds.has(brokerId) ? [directory, spare] : [directory];
    return { directories, impaired: this.impairedIds.has(brokerId) };
  }
}
