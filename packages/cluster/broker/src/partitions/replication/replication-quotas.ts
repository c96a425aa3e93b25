import { type Clock, counter, gauge, type MetricSample, type NodeId, type Timer, type Timers } from '@moldau/base';
import { type BrokerDynamicConfig, moveMarkOf } from '@moldau/metadata';
import { isThrottled, REASSIGNMENT_RATE, REPAIR_RATE } from '@moldau/settings';
import type { Partition } from '../partition.ts';
import type { FollowerReplica } from './follower-replica.ts';

/** Interval at which waiting replicas are called. The rate may have changed by then, or the replica may be in sync. */
const TICK_MS = 100;
/** Unused rate that may accumulate and be sent at once. */
const BURST_MS = 1000;

interface QuotaPorts {
  readonly clock: Clock;
  readonly timers: Timers;
}

/** A follower's replica, or a leader's subscription. */
interface PartitionHolder {
  readonly partition: Partition;
}

/** The replicas that wait for one throttled rate. */
export interface WaitingReplicas {
  readonly config: string;
  readonly bytesPerSecond: number;
  readonly isLeader: boolean;
  readonly partitions: readonly Partition[];
}

interface Waiting {
  /** Called when the replica should ask again. */
  readonly turn: () => void;
  /** Number of ticks when it asked last. */
  readonly asked: number;
}

/**
 * A rate in bytes per second for all replicas that catch up under a throttle (KIP-73). The replicas take turns: one
 * that was served goes behind those that wait. Whole batches are sent, so one batch may overdraw the balance, and the
 * next ones wait longer.
 */
export class ReplicationQuota<Asker extends object = PartitionHolder> {
  /** Total bytes sent under this rate. */
  bytes = 0;
  readonly #ports: QuotaPorts;
  readonly #rate: () => number;
  /** Available bytes at `#atMs`; negative when overdrawn. */
  #balance = 0;
  #atMs: number;
  /** Ordered by turn. */
  readonly #waiting = new Map<Asker, Waiting>();
  #ticks = 0;
  #timer: Timer | undefined;

  /** @param rate returns the configured bytes per second */
  constructor(ports: QuotaPorts, rate: () => number) {
    this.#ports = ports;
    this.#rate = rate;
    this.#atMs = ports.clock.nowMs() - BURST_MS;
  }

  get bytesPerSecond(): number {
    return this.#rate();
  }

  get waiting(): Iterable<Asker> {
    return this.#waiting.keys();
  }

  /** Number of replicas that wait now. */
  get waitingCount(): number {
    return this.#waiting.size;
  }

  /**
   * Returns the bytes that this replica may send or request now. If replicas wait, the bytes of a tick go to the first
   * one, and only the rest goes to the next. So no turn is wasted on a few bytes.
   */
  available(asker: Asker): number {
    const [first] = this.#waiting.keys();
    if (first === undefined) this.#refill();
    return first === undefined || first === asker ? Math.max(0, Math.floor(this.#balance)) : 0;
  }

  charge(asker: Asker, bytes: number): void {
    this.#balance -= bytes;
    this.bytes += bytes;
    this.#waiting.delete(asker);
    const [next] = this.#waiting.values();
    if (this.#balance >= 1) next?.turn();
  }

  /**
   * Waits until `turn` is called, then ask again; there may be nothing available. A replica that already waits keeps
   * its place.
   */
  wait(asker: Asker, turn: () => void): void {
    // Replace the callback but keep the place: a waiting replica may have moved to another stream.
    this.#waiting.set(asker, { turn, asked: this.#ticks });
    this.#startTimer();
  }

  #startTimer(): void {
    this.#timer ??= this.#ports.timers.after(TICK_MS, () => this.#tick());
  }

  /**
   * Calls all waiting replicas, since some may no longer be throttled. Drops those that have not asked again since the
   * last tick.
   */
  #tick(): void {
    this.#timer = undefined;
    this.#refill();
    const called = this.#ticks++;
    for (const [asker, { asked, turn }] of [...this.#waiting]) {
      if (asked === called) turn();
      else this.#waiting.delete(asker);
    }
    if (this.#waiting.size > 0) this.#startTimer();
  }

  #refill(): void {
    const nowMs = this.#ports.clock.nowMs();
    const rate = this.#rate();
    this.#balance = Math.min(this.#balance + (rate * (nowMs - this.#atMs)) / 1000, (rate * BURST_MS) / 1000);
    this.#atMs = nowMs;
  }
}

/**
 * The throttled rates of a broker: for records that it sends as leader and for those that it requests as follower. A
 * replica that a topic's config names has the rates of KIP-73. Any other one that a reassignment adds has the rate of
 * reassignments, or that of the repair if the repair adds it and that rate is lower. In-sync replicas are never throttled.
 */
export class ReplicationQuotas {
  readonly leader: ReplicationQuota;
  readonly follower: ReplicationQuota;
  readonly #toAdded: ReplicationQuota;
  readonly #asAdded: ReplicationQuota;
  readonly #toRepaired: ReplicationQuota;
  readonly #asRepaired: ReplicationQuota;
  readonly #config: () => BrokerDynamicConfig;

  constructor(ports: QuotaPorts, config: () => BrokerDynamicConfig) {
    this.leader = new ReplicationQuota(ports, () => config().leaderThrottledRate);
    this.follower = new ReplicationQuota(ports, () => config().followerThrottledRate);
    this.#toAdded = new ReplicationQuota(ports, () => config().reassignmentRate);
    this.#asAdded = new ReplicationQuota(ports, () => config().reassignmentRate);
    this.#toRepaired = new ReplicationQuota(ports, () => config().repairRate);
    this.#asRepaired = new ReplicationQuota(ports, () => config().repairRate);
    this.#config = config;
  }

  /** Returns the rate for this leader's pushes to the follower; undefined when it is not throttled. */
  ofLeader(partition: Partition, followerId: NodeId): ReplicationQuota | undefined {
    const isNamed = isThrottled(partition.config.leaderThrottled, partition.partition, partition.nodeId);
    const added = this.#rateOfAdded(partition, followerId);
    if (!isNamed && added === undefined) return undefined;
    // A follower in a proposed ISR already holds the high watermark.
    if (partition.leader?.maximalIsr().includes(followerId)) return undefined;
    return isNamed ? this.leader : added === 'repair' ? this.#toRepaired : this.#toAdded;
  }

  /** Returns the rate for this follower's requests; undefined when it is not throttled. */
  ofFollower({ partition: replica, leaderHighWatermark }: FollowerReplica): ReplicationQuota | undefined {
    const { config, state, partition, nodeId, fedLog: log } = replica;
    const isNamed = isThrottled(config.followerThrottled, partition, nodeId);
    const added = this.#rateOfAdded(replica, nodeId);
    if (!isNamed && added === undefined) return undefined;
    // A follower with all committed records may join the ISR at any time. It then holds the high watermark before it
    // knows that it joined.
    const isInSync = state.isr.includes(nodeId) || log.endOffset >= leaderHighWatermark;
    if (isInSync) return undefined;
    return isNamed ? this.follower : added === 'repair' ? this.#asRepaired : this.#asAdded;
  }

  *waiting(): Iterable<WaitingReplicas> {
    for (const [quota, config, isLeader] of [
      [this.leader, 'leader.replication.throttled.rate', true],
      [this.follower, 'follower.replication.throttled.rate', false],
      [this.#toAdded, REASSIGNMENT_RATE, true],
      [this.#asAdded, REASSIGNMENT_RATE, false],
      [this.#toRepaired, REPAIR_RATE, true],
      [this.#asRepaired, REPAIR_RATE, false],
    ] as const) {
      const partitions = [...quota.waiting].map(({ partition }) => partition);
      if (partitions.length > 0) yield { config, bytesPerSecond: quota.bytesPerSecond, isLeader, partitions };
    }
  }

  #rateOfAdded({ state }: Partition, brokerId: NodeId): 'repair' | 'reassignment' | undefined {
    if (!state.addingReplicas.includes(brokerId)) return undefined;
    const { reassignmentRate, repairRate } = this.#config();
    const replica = state.replicas.find((each) => each.brokerId === brokerId);
    const mark = replica && moveMarkOf(replica);
    if (mark !== undefined && mark.reason !== 'balance' && repairRate < reassignmentRate) return 'repair';
    return reassignmentRate < Number.MAX_SAFE_INTEGER ? 'reassignment' : undefined;
  }

  *samples(): Iterable<MetricSample> {
    const { leader, follower } = this;
    yield counter(
      'kafka_server_leaderreplication_bytes_total',
      'Bytes pushed by throttled leaders',
      leader.bytes + this.#toAdded.bytes + this.#toRepaired.bytes,
    );
    yield counter(
      'kafka_server_followerreplication_bytes_total',
      'Bytes requested by throttled followers',
      follower.bytes + this.#asAdded.bytes + this.#asRepaired.bytes,
    );
    yield gauge(
      'moldau_broker_throttled_replicas',
      'Replicas that wait for a throttled rate, as leaders and as followers',
      [leader, follower, this.#toAdded, this.#asAdded, this.#toRepaired, this.#asRepaired].reduce(
        (sum, each) => sum + each.waitingCount,
        0,
      ),
    );
  }
}
