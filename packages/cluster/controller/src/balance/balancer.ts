import type { NodeId, Ports, Timer } from '@moldau/base';
import {
  balanceConfig,
  type ClusterImage,
  type ConfigResource,
  type ConfigsImage,
  configResourceKey,
  partitionsToBetterZones,
} from '@moldau/metadata';
import type { MetadataRecord } from '@moldau/proto';
import { DRAINED_ZONES, PREFERRED_ZONES } from '@moldau/settings';
import type { ControllerTimes } from '../config.ts';
import { electable, partitionChanges } from '../managers/decision.ts';
import { BALANCED_PER_BATCH_MAX, balanceLeaders, countPartitions } from '../managers/replication.ts';
import { throttleRecord, throttlingConfigs } from './throttle.ts';

/** Time between two checks of a throttle. A check visits all partitions. */
const CHECK_INTERVAL_MS = 5_000;
/** Time until the next check after a full batch of leaders, and while the heartbeats of a broker are unsteady. */
const LEADERS_PAUSE_MS = 1_000;
/** Longest time that a throttle stays without moves. A client sets it first, and may need several requests. */
const THROTTLE_IDLE_MS_MAX = 10_000;

/** The cluster as the active controller has decided it. */
export interface BalancedCluster {
  image(): ClusterImage;
  unsteadyIds(): readonly NodeId[];
  write(records: readonly MetadataRecord[], cause?: string): void;
}

/**
 * What the active controller does at intervals during its term. It gives leadership back to preferred leaders, and
 * removes the throttle of reassignments that have ended. That does not depend on the client that set the throttle,
 * which may have been killed.
 */
export class Balancer {
  readonly #ports: Pick<Ports, 'clock' | 'timers' | 'logger'>;
  readonly #times: ControllerTimes;
  readonly #cluster: BalancedCluster;
  #leaders: { readonly intervalMs: number; readonly timer: Timer } | undefined;
  /** Offset of the last image in which no leader could move back. */
  #leadersEvenOffset = -1;
  /** The zones for leaders of each resource that names any. */
  readonly #zones = new Map<string, string>();
  /** Runs only while a throttle is set. */
  #throttle: Timer | undefined;
  /** A throttle without a reassignment. When a client sets it again, the time begins again. */
  #idle: { readonly configs: ConfigsImage; readonly sinceMs: number } | undefined;

  constructor(ports: Pick<Ports, 'clock' | 'timers' | 'logger'>, times: ControllerTimes, cluster: BalancedCluster) {
    this.#ports = ports;
    this.#times = times;
    this.#cluster = cluster;
    this.configsChanged(cluster.image().configs.values());
  }

  end(): void {
    this.#leaders?.timer.cancel();
    this.#throttle?.cancel();
  }

  /** New zones for leaders apply at once. So do all at the start of a term: the last one may have ended too early. */
  configsChanged(resources: Iterable<ConfigResource>): void {
    this.#schedule();
    const { configs } = this.#cluster.image();
    for (const resource of resources) {
      const key = configResourceKey(resource);
      const lists = [PREFERRED_ZONES, DRAINED_ZONES].map((name) => configs.get(key)?.values.get(name));
      const zones = lists.some((list) => list !== undefined) ? JSON.stringify(lists) : undefined;
      if (zones === this.#zones.get(key)) continue;
      if (zones === undefined) this.#zones.delete(key);
      else this.#zones.set(key, zones);
      this.#leadersEvenOffset = -1;
      this.#checkLeadersAfter(0);
    }
  }

  /** Sets the timers that the configs in force need. */
  #schedule(): void {
    const { timers } = this.#ports;
    const image = this.#cluster.image();
    const { leaderIntervalMs } = balanceConfig(image);
    const intervalMs = this.#times.leaderBalanceIntervalMs ?? leaderIntervalMs;
    if (this.#leaders?.intervalMs !== intervalMs) {
      this.#leaders?.timer.cancel();
      this.#leaders = { intervalMs, timer: timers.after(intervalMs, () => this.#checkLeaders()) };
    }
    if (throttlingConfigs(image) !== undefined)
      this.#throttle ??= timers.after(CHECK_INTERVAL_MS, () => this.#checkThrottle());
  }

  #checkLeaders(): void {
    if (this.#cluster.unsteadyIds().length > 0) {
      this.#checkLeadersAfter(LEADERS_PAUSE_MS);
      return;
    }
    const { offset } = this.#cluster.image();
    const count = offset === this.#leadersEvenOffset ? 0 : this.#moveLeaders();
    if (count === 0) this.#leadersEvenOffset = offset;
    if (count < BALANCED_PER_BATCH_MAX) this.#leaders = undefined;
    else this.#checkLeadersAfter(LEADERS_PAUSE_MS);
    this.#schedule();
  }

  #checkLeadersAfter(delayMs: number): void {
    this.#leaders?.timer.cancel();
    this.#leaders &&= { ...this.#leaders, timer: this.#ports.timers.after(delayMs, () => this.#checkLeaders()) };
  }

  /** Returns how many have moved. Whoever names zones wants them, so they apply without auto.leader.rebalance.enable. */
  #moveLeaders(): number {
    const image = this.#cluster.image();
    const zoned =
      this.#zones.size === 0
        ? []
        : partitionsToBetterZones(image, electable(image), { changesMax: BALANCED_PER_BATCH_MAX });
    if (zoned.length > 0)
      this.#cluster.write(
        partitionChanges(zoned),
        `a better zone has an in-sync replica, by ${PREFERRED_ZONES} and ${DRAINED_ZONES}`,
      );
    if (zoned.length === BALANCED_PER_BATCH_MAX || !balanceConfig(image).balancesLeaders) return zoned.length;
    const changes = balanceLeaders(this.#cluster.image());
    if (changes.length > 0)
      this.#cluster.write(
        partitionChanges(changes),
        'the preferred leader is in sync, and auto.leader.rebalance.enable is set',
      );
    return zoned.length + changes.length;
  }

  #checkThrottle(): void {
    this.#throttle = undefined;
    this.#removeIdleThrottle();
    this.#schedule();
  }

  #removeIdleThrottle(): void {
    const image = this.#cluster.image();
    const nowMs = this.#ports.clock.nowMs();
    const configs = throttlingConfigs(image);
    if (configs === undefined || countPartitions(image).reassigning > 0) this.#idle = undefined;
    else if (this.#idle?.configs !== configs) this.#idle = { configs, sinceMs: nowMs };
    if (this.#idle === undefined || nowMs - this.#idle.sinceMs < THROTTLE_IDLE_MS_MAX) return;
    this.#ports.logger.info('throttle of reassignments is removed: none is in progress');
    this.#cluster.write([throttleRecord(undefined)]);
  }
}
