import { type DirectoryId, type NodeId, present } from '@moldau/base';
import {
  type ClusterImage,
  type Gap,
  isActive,
  isServing,
  OFFLINE_DIRECTORY,
  type PartitionState,
  type PartitionTarget,
  partitionTargets,
  preferredZones,
  type RepairConfig,
  type ReplicaState,
  targetReplicas,
  topicConfigValue,
  type WantedFactors,
} from '@moldau/metadata';
import type { SpaceReport } from '@moldau/proto';
import { KEEP_ZONES_CONFIG } from '@moldau/settings';
import { type BrokerTimes, steadyMs } from './absences.ts';
import { DiskRoom } from './disk-room.ts';
import type { RepairTurn } from './repair-loop.ts';

/** A countdown is wrong by at most one part in this many. */
const COUNTDOWN_STEPS = 20;

/** Everything on which a step depends. */
export interface StepInput extends RepairTurn {
  readonly times: BrokerTimes;
  readonly factors: WantedFactors;
  /** How full the fullest disk of each broker is. */
  readonly usedPercents: ReadonlyMap<NodeId, number>;
  readonly reports: ReadonlyMap<NodeId, SpaceReport>;
  /** When this controller last saw a replica leave each broker, in Unix ms. */
  readonly leftMs: ReadonlyMap<NodeId, number>;
  /** Since when this controller knows each full data directory to be so, in Unix ms. */
  readonly fullSinceMs: ReadonlyMap<DirectoryId, number>;
}

/** A partition that differs from its target. */
interface Unmet {
  readonly state: PartitionState;
  readonly target: PartitionTarget;
}

/** Answers the questions of one step, and notes what could change the answers: a time, or reports of space. */
export class RepairFacts {
  readonly input: StepInput;
  readonly image: ClusterImage;
  readonly config: RepairConfig;
  readonly partitions: readonly PartitionState[];
  readonly targetOf: (state: PartitionState) => PartitionTarget;
  /** The replicas that each broker has once all moves have ended. */
  readonly replicaCounts: Map<NodeId, number> = new Map();
  /** The earliest time that was asked for and has not come. */
  wakeMs: number = Number.POSITIVE_INFINITY;
  #room: DiskRoom | undefined;
  #unmet: readonly Unmet[] | undefined;

  constructor(input: StepInput) {
    this.input = input;
    this.image = input.image;
    this.config = input.config;
    this.targetOf = partitionTargets(input.image, input.factors, new Set(input.fullSinceMs.keys()));
    this.partitions = [...input.image.topics.values()].flatMap(({ partitions }) => partitions);
    for (const { replicas, removingReplicas } of this.partitions)
      for (const { brokerId: id } of replicas)
        this.replicaCounts.set(id, (this.replicaCounts.get(id) ?? 0) + Number(!removingReplicas.includes(id)));
  }

  get room(): DiskRoom {
    this.#room ??= new DiskRoom(this.image, this.input.reports);
    return this.#room;
  }

  get needsSpace(): boolean {
    return this.#room !== undefined;
  }

  withGap(gap: Gap): Unmet[] {
    this.#unmet ??= this.partitions.flatMap((state) => {
      const target = this.targetOf(state);
      return target.gaps.length > 0 ? { state, target } : [];
    });
    return this.#unmet.filter(({ target }) => target.gaps.includes(gap));
  }

  hasCome(wallMs: number): boolean {
    if (wallMs > this.input.wallMs) this.wakeMs = Math.min(this.wakeMs, wallMs);
    return wallMs <= this.input.wallMs;
  }

  /** Returns the time left until then, for a text. The step is repeated before the text is much out of date. */
  countDown(wallMs: number): number {
    const leftMs = wallMs - this.input.wallMs;
    this.wakeMs = Math.min(this.wakeMs, this.input.wallMs + Math.ceil(leftMs / COUNTDOWN_STEPS));
    return leftMs;
  }

  runs(brokerId: NodeId): boolean {
    return isActive(this.image.brokers.get(brokerId));
  }

  /** Whether this run of the broker was told that it may stop. */
  isAboutToStop(brokerId: NodeId): boolean {
    const reservation = this.image.stopReservations.get(brokerId);
    return reservation !== undefined && reservation.brokerEpoch === this.image.brokers.get(brokerId)?.brokerEpoch;
  }

  /** Returns since when the disk of a replica is full, if its broker is otherwise well. */
  fullSinceMs({ brokerId, directoryId }: ReplicaState): number | undefined {
    return isServing(this.image.brokers.get(brokerId)) ? this.input.fullSinceMs.get(directoryId) : undefined;
  }

  /** Returns since when a replica is unhealthy. */
  awaySinceMs(replica: ReplicaState): number {
    const { brokerId, directoryId } = replica;
    const { times } = this.input;
    const fullSinceMs = this.fullSinceMs(replica);
    if (fullSinceMs !== undefined) return fullSinceMs;
    return this.runs(brokerId) && directoryId === OFFLINE_DIRECTORY
      ? times.directoryLostMs(brokerId)
      : times.awayMs(brokerId);
  }

  /** Returns from when on an unhealthy replica counts as lost. */
  lostAtMs(replica: ReplicaState): number {
    return Math.max(
      this.awaySinceMs(replica) + this.config.delayMs,
      this.input.times.outageEndMs + steadyMs(this.config),
    );
  }

  steadyAtMs(brokerId: NodeId): number {
    return this.input.times.changedMs(brokerId) + steadyMs(this.config);
  }

  /** Whether the broker is away beyond the delay, and no partition needs it. */
  isReplaced(brokerId: NodeId): boolean {
    if (!this.config.isEnabled || this.runs(brokerId) || this.replicaCounts.has(brokerId)) return false;
    return this.hasCome(this.input.times.awayMs(brokerId) + this.config.delayMs);
  }

  topicOf({ topicId }: PartitionState): string {
    return present(this.image.topics.get(topicId), 'the topic of a partition').name;
  }

  preferredZones(state: PartitionState): string[] {
    return preferredZones(this.image, this.topicOf(state));
  }

  /** Whether each replica of the partition must stay in its zone. */
  keepsZones(state: PartitionState): boolean {
    return topicConfigValue(this.image, this.topicOf(state), KEEP_ZONES_CONFIG.name) === 'true';
  }
}

/** Returns the brokers that have the partition once its move, if any, has ended. */
export function targetIdsOf(state: PartitionState): NodeId[] {
  return targetReplicas(state).map(({ brokerId }) => brokerId);
}
