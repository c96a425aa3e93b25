import { type Clock, NO_LEADER, type NodeId } from '@moldau/base';
import {
  allPartitions,
  type ClusterDelta,
  type ClusterImage,
  hasReplica,
  isServing,
  OFFLINE_DIRECTORY,
  type RepairConfig,
  repairConfig,
} from '@moldau/metadata';

const STEADY_MS_MAX = 300_000;

/** Returns for how long a broker must run to count as back. Moves that are not urgent wait for that. */
export function steadyMs({ delayMs }: RepairConfig): number {
  return Math.min(delayMs, STEADY_MS_MAX);
}

/** When brokers came and went, in Unix ms by the present wall clock. A demoted broker counts as gone. */
export interface BrokerTimes {
  /** Since when the broker serves, or does not. */
  changedMs(brokerId: NodeId): number;
  /** Since when a broker that does not serve is away. A short run in which it did not catch up has not ended that. */
  awayMs(brokerId: NodeId): number;
  /** When a replica of the broker last went offline. */
  directoryLostMs(brokerId: NodeId): number;
  /** When a broker last returned from an absence beyond the delay. Others of the same outage may be about to follow. */
  readonly outageEndMs: number;
}

/** When a batch was written. */
interface Moment {
  /** By the wall clock of its writer. */
  readonly timestampMs: number;
  /** When this node applied it, by the monotonic clock. */
  readonly appliedMs: number;
  /** How old it seemed then. */
  readonly ageMs: number;
}

/**
 * Every controller follows the times of the committed batches, so neither an election nor a restart begins the delay
 * again. What a snapshot contains counts from the first batch after it, or from its loading.
 *
 * The monotonic clock measures the time since a batch was applied. Wall clocks tell only how old it was by then, and the
 * lower of two readings counts: the one at that time, and the present one. So a corrected clock leaves no time in the
 * future, and a clock that jumps shortens no delay.
 */
export class Absences implements BrokerTimes {
  readonly #clock: Clock;
  readonly #changed = new Map<NodeId, Moment>();
  readonly #away = new Map<NodeId, Moment>();
  readonly #directoryLost = new Map<NodeId, Moment>();
  #outageEnd: Moment | undefined;
  #begin: Moment;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#begin = this.#momentOf(clock.wallMs());
  }

  get outageEndMs(): number {
    return this.#outageEnd === undefined ? Number.NEGATIVE_INFINITY : this.#wallMsOf(this.#outageEnd);
  }

  changedMs(brokerId: NodeId): number {
    return this.#wallMsOf(this.#changed.get(brokerId) ?? this.#begin);
  }

  awayMs(brokerId: NodeId): number {
    return this.#wallMsOf(this.#away.get(brokerId) ?? this.#begin);
  }

  directoryLostMs(brokerId: NodeId): number {
    return this.#wallMsOf(this.#directoryLost.get(brokerId) ?? this.#begin);
  }

  loaded(): void {
    this.#changed.clear();
    this.#away.clear();
    this.#directoryLost.clear();
    this.#begin = this.#momentOf(this.#clock.wallMs());
  }

  applied(image: ClusterImage, delta: ClusterDelta, timestampMs: number): void {
    const moment = this.#momentOf(timestampMs);
    const timeMs = this.#wallMsOf(moment);
    if (timeMs < this.#wallMsOf(this.#begin)) this.#begin = moment;
    for (const { brokerId, before, after } of delta.brokers) {
      if (before !== undefined && isServing(before) === isServing(after)) continue;
      const [config, lastedMs] = [repairConfig(image), timeMs - this.changedMs(brokerId)];
      if (isServing(after)) {
        if (lastedMs >= config.delayMs) this.#outageEnd = moment;
      } else if (before === undefined || lastedMs >= steadyMs(config) || hadCaughtUp(brokerId, image, delta))
        this.#away.set(brokerId, moment);
      this.#changed.set(brokerId, moment);
    }
    for (const { before, after } of delta.partitions) {
      if (before?.replicas === after.replicas) continue;
      for (const { brokerId, directoryId } of after.replicas) {
        if (directoryId !== OFFLINE_DIRECTORY) continue;
        if (before?.replicas.find((each) => each.brokerId === brokerId)?.directoryId !== directoryId)
          this.#directoryLost.set(brokerId, moment);
      }
    }
  }

  #momentOf(timestampMs: number): Moment {
    return { timestampMs, appliedMs: this.#clock.nowMs(), ageMs: this.#clock.wallMs() - timestampMs };
  }

  #wallMsOf({ timestampMs, appliedMs, ageMs }: Moment): number {
    const appliedWallMs = this.#clock.wallMs() - (this.#clock.nowMs() - appliedMs);
    return Math.round(appliedWallMs - Math.max(0, Math.min(ageMs, appliedWallMs - timestampMs)));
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
