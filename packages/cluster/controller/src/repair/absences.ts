import type { NodeId } from '@moldau/base';
import { type ClusterDelta, type ClusterImage, isActive, OFFLINE_DIRECTORY, repairConfig } from '@moldau/metadata';

/** When brokers came and went, in Unix ms. */
export interface BrokerTimes {
  /** Since when the broker is active, or is not. */
  changedMs(brokerId: NodeId): number;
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
  readonly #directoryLostMs = new Map<NodeId, number>();
  #beginMs = 0;

  changedMs(brokerId: NodeId): number {
    return this.#changedMs.get(brokerId) ?? this.#beginMs;
  }

  directoryLostMs(brokerId: NodeId): number {
    return this.#directoryLostMs.get(brokerId) ?? this.#beginMs;
  }

  loaded(wallMs: number): void {
    this.#changedMs.clear();
    this.#directoryLostMs.clear();
    this.#beginMs = Math.floor(wallMs);
  }

  applied(image: ClusterImage, delta: ClusterDelta, timestampMs: number): void {
    const timeMs = Math.floor(timestampMs);
    this.#beginMs = Math.min(this.#beginMs, timeMs);
    for (const { brokerId, before, after } of delta.brokers) {
      if (before !== undefined && isActive(before) === isActive(after)) continue;
      if (isActive(after) && timeMs - this.changedMs(brokerId) >= repairConfig(image).delayMs)
        this.outageEndMs = timeMs;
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
