import { NO_LEADER, type NodeId } from '@moldau/base';
import {
  allPartitions,
  type ClusterDelta,
  type ClusterImage,
  hasReplica,
  isActive,
  OFFLINE_DIRECTORY,
  type RepairConfig,
  repairConfig,
} from '@moldau/metadata';

const STEADY_MS_MAX = 300_000;

/** Returns for how long a broker must run to count as back. Moves that are not urgent wait for that. */
export function steadyMs({ delayMs }: RepairConfig): number {
  return Math.min(delayMs, STEADY_MS_MAX);
}

/** When brokers came and went, in Unix ms. */
export interface BrokerTimes {
  /** Since when the broker is active, or is not. */
  changedMs(brokerId: NodeId): number;
  /** Since when a broker that is not active is away. A short run in which it did not catch up has not ended that. */
  awayMs(brokerId: NodeId): number;
  /** When a replica of the broker last went offline. */
  directoryLostMs(brokerId: NodeId): number;
  /** When a broker last returned from an absence beyond the delay. Others of the same outage may be about to follow. */
  readonly outageEndMs: number;
}

/**
 * Every controller follows the times of the committed batches, so neither an election nor a restart begins the delay
 * again. What a snapshot contains counts from the first batch after it, or from its loading.
 */
export class Absences implements BrokerTimes {
  outageEndMs = 0;
  readonly #changedMs = new Map<NodeId, number>();
  readonly #awayMs = new Map<NodeId, number>();
  readonly #directoryLostMs = new Map<NodeId, number>();
  #beginMs = 0;

  changedMs(brokerId: NodeId): number {
    return this.#changedMs.get(brokerId) ?? this.#beginMs;
  }

  awayMs(brokerId: NodeId): number {
    return this.#awayMs.get(brokerId) ?? this.#beginMs;
  }

  directoryLostMs(brokerId: NodeId): number {
    return this.#directoryLostMs.get(brokerId) ?? this.#beginMs;
  }

  loaded(wallMs: number): void {
    this.#changedMs.clear();
    this.#awayMs.clear();
    this.#directoryLostMs.clear();
    this.#beginMs = Math.floor(wallMs);
  }

  applied(image: ClusterImage, delta: ClusterDelta, timestampMs: number): void {
    const timeMs = Math.floor(timestampMs);
    this.#beginMs = Math.min(this.#beginMs, timeMs);
    for (const { brokerId, before, after } of delta.brokers) {
      if (before !== undefined && isActive(before) === isActive(after)) continue;
      const [config, lastedMs] = [repairConfig(image), timeMs - this.changedMs(brokerId)];
      if (isActive(after)) {
        if (lastedMs >= config.delayMs) this.outageEndMs = timeMs;
      } else if (before === undefined || lastedMs >= steadyMs(config) || hadCaughtUp(brokerId, image, delta))
        this.#awayMs.set(brokerId, timeMs);
      this.#changedMs.set(brokerId, timeMs);
    }
    for (const { before, after } of delta.partitions) {
      if (before?.replicas === after.replicas) continue;
      for (const { brokerId, directoryId } of after.replicas) {
        if (directoryId !== OFFLINE_DIRECTORY) continue;
        if (before?.replicas.find((each) => each.brokerId === brokerId)?.directoryId !== directoryId)
          this.#directoryLostMs.set(brokerId, timeMs);
      }
    }
  }
}

/** Whether the broker was in the ISR of its replicas before this delta. */
function hadCaughtUp(brokerId: NodeId, image: ClusterImage, delta: ClusterDelta): boolean {
  const earlier = new Map(delta.partitions.map(({ before, after }) => [after, before]));
  for (const now of allPartitions(image)) {
    const state = earlier.get(now) ?? now;
    if (state.leader === NO_LEADER || state.addingReplicas.includes(brokerId)) continue;
    if (hasReplica(state, brokerId) && !state.isr.includes(brokerId)) return false;
  }
  return true;
}
