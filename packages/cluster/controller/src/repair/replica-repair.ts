import { durationText, type NodeId, type Ports } from '@moldau/base';
import {
  balanceConfig,
  type ClusterDelta,
  type ClusterImage,
  hasReplica,
  isActive,
  isSameCluster,
  problemOf,
} from '@moldau/metadata';
import type { ClusterProblem } from '@moldau/proto';
import type { BalancedCluster } from '../balance/balancer.ts';
import type { DecisionContext } from '../managers/decision.ts';
import type { BrokerTimes } from './absences.ts';
import type { BalanceStep } from './balance-step.ts';
import type { FactorReports } from './factor-reports.ts';
import type { Copies } from './own-moves.ts';
import type { StepInput } from './repair-facts.ts';
import type { RepairPart, RepairTurn } from './repair-loop.ts';
import { type ReplicaStep, replicaStep } from './replica-step.ts';
import type { SpaceReports } from './space-reports.ts';

/** A step visits all partitions, so the next one waits for this time for each: 5 s with 100,000. */
const REST_MS_PER_PARTITION = 0.05;
/** How long a step waits for the first reports of space. After that, a silent broker counts as having unknown room. */
const REPORTS_WAIT_MS_MAX = 5_000;
/** Copies that come no closer to their end for this time are reported. */
const STUCK_MS = 600_000;

interface RepairedCluster extends Pick<BalancedCluster, 'write'> {
  readonly context: DecisionContext;
  readonly times: BrokerTimes;
  readonly space: SpaceReports;
  readonly factors: FactorReports;
}

/** Runs {@link replicaStep} whenever its input has changed, and writes its batches. */
export class ReplicaRepair implements RepairPart {
  readonly #ports: Pick<Ports, 'clock' | 'logger'>;
  readonly #cluster: RepairedCluster;
  /** When a replica last left each broker. All times that this class keeps are those of the monotonic clock. */
  readonly #leftMs = new Map<NodeId, number>();
  #last:
    | {
        readonly step: ReplicaStep;
        readonly image: ClusterImage;
        readonly inputKey: string;
        readonly nowMs: number;
        readonly wakeMs: number;
      }
    | undefined;
  #askedMs = 0;
  /** The copies when they last came closer to their end, or were last found stuck. */
  #progress: (Copies & { readonly nowMs: number; readonly isStuck: boolean }) | undefined;

  constructor(ports: Pick<Ports, 'clock' | 'logger'>, cluster: RepairedCluster) {
    this.#ports = ports;
    this.#cluster = cluster;
  }

  get balancing(): BalanceStep['state'] | undefined {
    return this.#last?.step.balance.state;
  }

  get copies(): Copies | undefined {
    return this.#last?.step.copies;
  }

  turn(turn: RepairTurn): readonly ClusterProblem[] {
    const factors = this.#cluster.factors.current(turn.image);
    const inputKey = `${turn.mode} ${this.#cluster.space.version} ${[...factors.values()]}`;
    if (turn.mode === 'off' && !balanceConfig(turn.image).balancesReplicas) this.end();
    else if (this.#isDue(turn.image, inputKey)) this.#step({ ...turn, factors }, inputKey);
    return [...(this.#last?.step.problems ?? []), ...this.#stuck()];
  }

  applied({ partitions }: ClusterDelta): void {
    for (const { before, after } of partitions)
      for (const brokerId of before?.removingReplicas ?? [])
        if (!hasReplica(after, brokerId)) this.#leftMs.set(brokerId, this.#ports.clock.nowMs());
  }

  end(): void {
    this.#cluster.space.isWanted = false;
    // A disk may get space and fill again while this controller hears no heartbeats.
    this.#cluster.space.fullSinceMs.clear();
    this.#last = undefined;
    this.#progress = undefined;
  }

  #isDue(image: ClusterImage, inputKey: string): boolean {
    if (this.#last === undefined) return true;
    const { step, nowMs, wakeMs } = this.#last;
    if (this.#ports.clock.nowMs() - nowMs < step.partitionCount * REST_MS_PER_PARTITION) return false;
    const isChanged = inputKey !== this.#last.inputKey || !isSameCluster(this.#last.image, image);
    // A batch may have been rejected.
    return isChanged || this.#ports.clock.nowMs() >= wakeMs || step.batches.length > 0;
  }

  #step(turn: RepairTurn & Pick<StepInput, 'factors'>, inputKey: string): void {
    const { context, space, times } = this.#cluster;
    const { clock, logger } = this.#ports;
    const [nowMs, reports] = [clock.nowMs(), space.current()];
    const inWallTime = <Key>(moments: Iterable<readonly [Key, number]>): Map<Key, number> =>
      new Map([...moments].map(([key, atMs]) => [key, turn.wallMs - (nowMs - atMs)]));
    const leftMs = inWallTime(this.#leftMs);
    const fullSinceMs = inWallTime([...space.fullSinceMs.values()].flatMap((each) => [...each]));
    const input = { ...turn, times, reports, usedPercents: space.usedPercents, leftMs, fullSinceMs };
    const step = replicaStep(input, context);
    if (!space.isWanted) this.#askedMs = nowMs;
    space.isWanted = step.needsSpace;
    const isAwaited = [...turn.image.brokers.values()].some((each) => isActive(each) && space.asks(each.brokerId));
    if (isAwaited && nowMs - this.#askedMs < REPORTS_WAIT_MS_MAX) return;
    for (const { records, cause } of step.batches) {
      logger.info('controller changes reassignments', { cause, records: records.length });
      this.#cluster.write(records, cause);
    }
    const { balance, copies } = step;
    if (balance.state !== this.balancing) {
      if (balance.state === 'paused') logger.info('balancing of replicas is paused', { reason: balance.reason });
      if (balance.state === 'even') logger.info('replicas are even');
    }
    const before = this.#progress;
    if (step.batches.length > 0 || copies.count === 0) this.#progress = undefined;
    else if (copies.count !== before?.count || copies.missingBytes < before.missingBytes)
      this.#progress = { ...copies, nowMs, isStuck: false };
    // Copies that have fallen behind are compared with that, so the report ends soon after they gain again.
    else if (nowMs - before.nowMs >= STUCK_MS) this.#progress = { ...copies, nowMs, isStuck: true };
    this.#last = { step, image: turn.image, inputKey, nowMs, wakeMs: nowMs + (step.wakeMs - turn.wallMs) };
  }

  #stuck(): ClusterProblem[] {
    if (this.#progress?.isStuck !== true) return [];
    return [
      problemOf('repair-held', {
        summary: 'the replicas that the controller has added do not catch up',
        cause: `they have come no closer for ${durationText(STUCK_MS)}`,
        topics: this.#progress.topics.sorted(),
        nextStep:
          'raise auto.repair.rate, and reassignment.throttled.rate if it is set, above what producers write. Check the brokers in `moldau reassign status`',
      }),
    ];
  }
}
