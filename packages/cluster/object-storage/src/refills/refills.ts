import {
  counter,
  exponentialBackoffMs,
  gauge,
  getOrCreate,
  type MetricSample,
  type NodeId,
  type Offset,
  present,
  RequestError,
  type RpcChannel,
  type Timer,
} from '@moldau/base';
import type { LogDirectory, RefillOutcome, RefillPart } from '@moldau/log';
import { problemOf } from '@moldau/metadata';
import { type ClusterProblem, type RefillPlan, TierRefillsService } from '@moldau/proto';
import type { Partition } from '../broker-view.ts';
import { DamagedRange, RemoteLog } from '../reads/remote-log.ts';
import { expected } from '../uploads/failures.ts';
import type { TieringContext } from '../uploads/tiering-context.ts';
import { refillPart } from './refill-part.ts';
import { AWAITS_COMPACTION, type RefillPlans } from './refill-plans.ts';

const TICK_MS_MAX = 1000;
const PLAN_TIMEOUT_MS = 30_000;
/** How long a replica may lack older records before that is reported as a problem. */
const PATIENCE_MS = 15_000;
/**
 * How much a replica that lacks older records downloads from the bucket in one part, as a multiple of `roundBytes`: 256
 * MiB. A crash undoes at most the parts since the data directory's last checkpoint.
 */
const PART_ROUNDS = 4;

const REMEDIES = {
  running: 'wait, or raise remote.log.refill.max.bytes.per.second',
  space: 'free some space, move replicas away, or set a shorter local.retention.ms or local.retention.bytes',
  mismatch: 'move the replica to another broker with `moldau reassign`',
  segment: 'wait: the download continues when the segment is closed',
  compaction: 'wait, and lower min.compaction.lag.ms if it is set: the download begins after that compaction',
  damage: 'put back an earlier version of the object, or delete the damaged records with `moldau topic delete-records`',
  outage: 'check the bucket and the leader; the download then continues by itself',
} as const;

export interface RefillOptions<P extends Partition> {
  readonly nodeId: NodeId;
  readonly directoryOf: (partition: P) => LogDirectory | undefined;
  readonly channelTo: (brokerId: NodeId) => RpcChannel | undefined;
  readonly bytesPerSecondMax: () => number;
  readonly refilled: (partition: P) => void;
}

/** The state of a replica that lacks older records which its disk should keep. Times are by the monotonic clock. */
interface Shortage {
  readonly sinceMs: number;
  retryMs: number;
  failureCount: number;
  obstacle: { readonly reason: keyof typeof REMEDIES; readonly message: string } | undefined;
  /**
   * The end offset of the damage in the bucket that the last download ran into. The next attempt downloads only the
   * records after it.
   */
  damagedEnd: Offset;
}

/**
 * Refills the replicas of this broker: downloads the older records that they lack and should keep, one part at a time.
 * Followers read from the bucket too, because their leader's disk may have values whose tombstones they have removed.
 */
export class Refills<P extends Partition> {
  readonly #context: TieringContext;
  readonly #options: RefillOptions<P>;
  readonly #plans: RefillPlans;
  readonly #tiered = new Set<P>();
  readonly #short = new Map<P, Shortage>();
  #timer: Timer | undefined;
  #isRunning = false;
  #isClosed = false;
  #refilledBytes = 0;

  constructor(context: TieringContext, options: RefillOptions<P>, plans: RefillPlans) {
    this.#context = context;
    this.#options = options;
    this.#plans = plans;
  }

  /** Called after each change of the role or the configs of a partition that is or was tiered. */
  update(partition: P): void {
    if (partition.tierId !== '' && partition.role.kind !== 'idle') this.#tiered.add(partition);
    else this.#tiered.delete(partition);
    if (!partition.history.isShort) this.#short.delete(partition);
    this.#tickLater();
  }

  /** Returns the problems of replicas that lack older records: one for each topic and cause. */
  problems(): ClusterProblem[] {
    const { clock } = this.#context.ports;
    const { nodeId } = this.#options;
    const found = new Map<string, { partition: P; shortage: Shortage; numbers: number[] }>();
    for (const [partition, shortage] of this.#short) {
      if (clock.nowMs() - shortage.sinceMs < PATIENCE_MS || !partition.history.isShort) continue;
      const key = `${shortage.obstacle?.reason} ${partition.topic}`;
      getOrCreate(found, key, () => ({ partition, shortage, numbers: [] })).numbers.push(partition.partition);
    }
    return [...found.values()].map(({ partition: { topic, partition, log, history }, shortage, numbers }) => {
      const {
        reason = 'running',
        message = 'the missing records are being downloaded from the bucket, or are waiting for their turn',
      } = shortage.obstacle ?? {};
      return problemOf('storage-short', {
        summary: `broker ${nodeId} lacks older records of ${topic} that its disks should keep`,
        cause: `partition ${partition} starts at offset ${log.startOffset}, but its disk should have the records from ${history.keepFrom} on; ${message}`,
        nextStep: REMEDIES[reason],
        sinceMs: Math.round(clock.wallMs() - clock.nowMs() + shortage.sinceMs),
        subject: { kind: 'topic', name: topic },
        nodeIds: [nodeId],
        topics: [{ topic, partitions: numbers }],
      });
    });
  }

  *samples(): Iterable<MetricSample> {
    const help = 'Replicas that lack older records which their disk should keep';
    yield gauge('moldau_storage_short_replicas', help, this.#short.size);
    yield counter(
      'moldau_storage_refilled_bytes_total',
      'Bytes that refills have put on the disks',
      this.#refilledBytes,
    );
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#short.clear();
  }

  #tickLater(): void {
    const { ports, limits } = this.#context;
    if (this.#isClosed || this.#tiered.size === 0) return;
    this.#timer ??= ports.timers.after(Math.min(TICK_MS_MAX, limits.roundMs), () => {
      this.#timer = undefined;
      this.#tick();
      this.#tickLater();
    });
  }

  #tick(): void {
    const { clock, stopProcess } = this.#context.ports;
    const fresh = { sinceMs: clock.nowMs(), retryMs: 0, failureCount: 0, obstacle: undefined, damagedEnd: 0 };
    for (const partition of this.#tiered) {
      if (!partition.history.isShort) this.#short.delete(partition);
      else if (!this.#short.has(partition)) this.#short.set(partition, { ...fresh });
    }
    if (this.#isRunning || this.#short.size === 0) return;
    this.#isRunning = true;
    this.#run().then(() => {
      this.#isRunning = false;
    }, stopProcess);
  }

  /**
   * Downloads the missing older records of one replica after the other. Leaders come first, because followers delete no
   * local records while their leader lacks some. Among leaders, and among followers, the replica that lacks the fewest
   * records comes first. A replica is finished before the next begins, since a compacted log would otherwise be
   * compacted again after each part.
   */
  async #run(): Promise<void> {
    const { clock } = this.#context.ports;
    const lacking = ({ log, history }: P): number => log.startOffset - (history.keepFrom ?? 0);
    const follows = ({ leader }: P): number => Number(leader === undefined);
    const order = [...this.#short.keys()].sort((a, b) => follows(a) - follows(b) || lacking(a) - lacking(b));
    const changed = new Set<LogDirectory>();
    for (const partition of order) {
      for (let shortage = this.#short.get(partition); shortage !== undefined; shortage = this.#short.get(partition)) {
        const directory = this.#options.directoryOf(partition);
        if (directory === undefined || clock.nowMs() < shortage.retryMs || !partition.history.isShort) break;
        if (!(await this.#attempt(directory, partition, shortage))) break;
        changed.add(directory);
      }
    }
    // A failed checkpoint can be ignored here, because the data directory reports it.
    for (const directory of changed) if (!this.#isClosed) await directory.checkpoint().catch(expected);
  }

  /**
   * Tries to download the next part of the older records that a replica lacks. Returns whether the replica got that
   * part.
   */
  async #attempt(directory: LogDirectory, partition: P, shortage: Shortage): Promise<boolean> {
    try {
      const outcome = await this.#refill(directory, partition, shortage.damagedEnd);
      shortage.damagedEnd = 0;
      if (outcome.kind === 'stopped') this.#failed(partition, shortage, outcome);
      if (outcome.kind !== 'refilled') return false;
      [shortage.obstacle, shortage.failureCount] = [undefined, 0];
      this.#refilledBytes += outcome.bytes;
      this.#options.refilled(partition);
      return true;
    } catch (error) {
      shortage.damagedEnd = error instanceof DamagedRange && error.end < partition.log.startOffset ? error.end : 0;
      this.#failed(partition, shortage, { reason: reasonOf(error), message: expected(error).message });
      return false;
    }
  }

  #refill(directory: LogDirectory, partition: P, damagedEnd: Offset): Promise<RefillOutcome> {
    const { cache, limits, ports } = this.#context;
    const { role, tierId, history, log } = partition;
    const open = async (range: { start: Offset; end: Offset }): Promise<RefillPart | undefined> => {
      const plan = await this.#planOf(partition);
      const manifest = present(plan.manifest, 'the manifest of a plan');
      const from = Math.max(plan.start, history.deletedBelow, damagedEnd);
      if (range.start <= Math.max(plan.keepFrom, from)) return undefined;
      if (range.end > manifest.end)
        throw new RequestError('OFFSET_NOT_AVAILABLE', `object storage does not have offset ${range.end - 1} yet`);
      const sizes = { bytesMax: PART_ROUNDS * limits.roundBytes, segmentMsMax: log.config.segmentMsMax };
      return await refillPart(new RemoteLog(cache, manifest), {
        from,
        log: range,
        ...sizes,
        wallMs: ports.clock.wallMs(),
      });
    };
    return directory.refill(log, {
      open,
      deletedBelow: () => (partition.role === role && partition.tierId === tierId ? history.deletedBelow : undefined),
      bytesPerSecondMax: this.#options.bytesPerSecondMax,
    });
  }

  #planOf({ topicId, partition, leaderEpoch, tierId, role }: P): Promise<RefillPlan> {
    const request = { topicId, partition, leaderEpoch, tierId };
    if (role.kind !== 'follower') return this.#plans.plan(request);
    const channel = this.#options.channelTo(role.leader);
    if (channel === undefined) throw new RequestError('LEADER_NOT_AVAILABLE', 'the leader is not registered');
    return channel.call(TierRefillsService.planRefill, request, { timeoutMs: PLAN_TIMEOUT_MS });
  }

  #failed(partition: P, shortage: Shortage, obstacle: NonNullable<Shortage['obstacle']>): void {
    const { ports, limits, failures } = this.#context;
    const backoff = { msMin: Math.min(TICK_MS_MAX, limits.roundMs), msMax: limits.roundMs };
    shortage.obstacle = obstacle;
    shortage.retryMs = ports.clock.nowMs() + exponentialBackoffMs(backoff, ++shortage.failureCount);
    if (!this.#isClosed)
      failures.log('a replica cannot download its older records from the bucket', partition, obstacle.message);
  }
}

function reasonOf(error: unknown): keyof typeof REMEDIES {
  if (error instanceof DamagedRange) return 'damage';
  return error instanceof RequestError && error.code === AWAITS_COMPACTION ? 'compaction' : 'outage';
}
