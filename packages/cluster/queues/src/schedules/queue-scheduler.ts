import { Backoff, type LogThrottle, type Offset, RequestError } from '@moldau/base';
import type { ClusterProblem } from '@moldau/proto';
import {
  LATE_MS_MAX,
  progressRecord,
  ROUND_RECORD,
  type RoundPart,
  RoundPlanner,
  type ScheduleRecord,
  type ScheduleTable,
} from '@moldau/schedules';
import type { BrokerView, Partition, PartitionLeader } from '../broker-view.ts';
import { type Attendance, queueAttendance } from './queue-attendance.ts';
import { queueTopic, sendJobs } from './round-jobs.ts';
import { RoundProducer } from './round-producer.ts';
import { NO_WORKER, type Obstacle, obstacleOf, scheduleProblem } from './schedule-problems.ts';
import { ScheduleReader } from './schedule-reader.ts';

/** Pause after a step that has failed, or whose ticks wait for a worker. */
const RETRY_MS = { msMin: 100, msMax: 3_000 };
/** Time for which a queue counts as attended after a worker was seen, so that few rounds must ask. */
const ATTENDED_MS = 5_000;

/** What the schedulers of a broker share. */
export interface SchedulerContext {
  readonly broker: BrokerView;
  readonly throttle: LogThrottle;
  readonly counters: Record<'jobs' | 'skips', number>;
}

/**
 * Makes the jobs of a queue's schedules, during one leadership of their topic. It learns what it has done only from the
 * committed records, as a successor would. docs/design/queues.md#schedules explains why each tick makes one job.
 */
export class QueueScheduler {
  readonly table: ScheduleTable;
  readonly #context: SchedulerContext;
  readonly #queue: string;
  readonly #partition: Partition;
  readonly #leader: PartitionLeader;
  readonly #reader: ScheduleReader;
  readonly #planner: RoundPlanner;
  readonly #producer: RoundProducer;
  readonly #backoff: Backoff;
  #isClosed = false;
  #isBusy = false;
  /** Monotonic times. */
  #pausedUntilMs = 0;
  #attendedUntilMs = 0;
  /** Unix time at which a tick is due, or the retry of a refused one. */
  #nextRoundMs = Infinity;
  /** What the table had after the last read: the schedule with the oldest tick, and one that cannot be read. */
  #oldest = { schedule: '', sinceMs: Infinity };
  #damaged: string | undefined;
  /** The last error, and the Unix time since which each step has failed. */
  #failure: { readonly reason: string; readonly sinceMs: number } | undefined;
  #attendance: Attendance = 'attended';
  /** Unix time since which no worker was found. */
  #unattendedSinceMs = Infinity;

  constructor(context: SchedulerContext, queue: string, partition: Partition, leader: PartitionLeader) {
    this.#context = context;
    this.#queue = queue;
    this.#partition = partition;
    this.#leader = leader;
    this.#reader = new ScheduleReader(context.broker, partition, () => this.#checkActive());
    this.table = this.#reader.table;
    this.#planner = new RoundPlanner(this.table);
    this.#producer = new RoundProducer(context.broker, partition.topic, () => this.#checkActive());
    this.#backoff = new Backoff(context.broker.random, RETRY_MS);
  }

  /** Whether the leadership lasts. The copy of a mirror gets its ticks from the source. */
  get isCurrent(): boolean {
    return this.#partition.leader === this.#leader && this.#partition.config.mirrorState === 'none';
  }

  /** Reads new records and makes due jobs, unless that is under way. Must be called about ten times a second. */
  poll(): void {
    const { clock, stopProcess } = this.#context.broker;
    if (this.#isBusy || clock.nowMs() < this.#pausedUntilMs) return;
    if (!this.#leader.reachedEpochStart || !this.#partition.servesAsLeader()) return;
    const isSetBack = clock.wallMs() < this.table.clockMs;
    if (this.#reader.isBehind || this.#isDue || isSetBack || this.#failure !== undefined)
      this.#step().catch(stopProcess);
  }

  problem(): ClusterProblem | undefined {
    const queue = this.#queue;
    const lateMs = this.#context.broker.clock.wallMs() - LATE_MS_MAX;
    if (this.#oldest.sinceMs < lateMs) return scheduleProblem({ queue, ...this.#oldest }, this.#obstacle());
    if (this.#failure !== undefined && this.#failure.sinceMs < lateMs)
      return scheduleProblem({ queue, sinceMs: this.#failure.sinceMs }, obstacleOf(this.#failure.reason));
    if (this.#damaged === undefined) return undefined;
    return scheduleProblem({ queue, schedule: this.#damaged }, obstacleOf(this.table.damage(this.#damaged) ?? ''));
  }

  /** Sends no further request. The successor ends an open round, or else its timeout does. */
  close(): void {
    this.#isClosed = true;
  }

  get #isDue(): boolean {
    return this.#nextRoundMs <= this.#context.broker.clock.wallMs();
  }

  #obstacle(): Obstacle {
    const reason = this.#planner.refusal(this.#oldest.schedule) ?? this.#failure?.reason;
    if (reason !== undefined) return obstacleOf(reason);
    return this.#attendance === 'attended' ? obstacleOf('the broker has not caught up with the due ticks') : NO_WORKER;
  }

  #checkActive(): void {
    if (this.#isClosed || !this.isCurrent)
      throw new RequestError('NOT_LEADER_OR_FOLLOWER', 'this broker no longer runs the schedules');
  }

  async #step(): Promise<void> {
    const { clock, logger } = this.#context.broker;
    this.#isBusy = true;
    try {
      await this.#catchUp();
      const isHeld = this.#isDue && !(await this.#round());
      if (isHeld) this.#pausedUntilMs = clock.nowMs() + this.#backoff.next();
      else this.#backoff.reset();
      this.#failure = undefined;
    } catch (err) {
      if (!(err instanceof RequestError)) throw err;
      logger.debug('a step of schedules has failed, and is repeated', { queue: this.#queue, err });
      this.#failure = { reason: err.message, sinceMs: this.#failure?.sinceMs ?? Math.floor(clock.wallMs()) };
      this.#pausedUntilMs = clock.nowMs() + this.#backoff.next();
    }
    this.#isBusy = false;
  }

  /** Brings the table and its clock up to date. @throws RequestError */
  async #catchUp(endMin?: Offset): Promise<void> {
    const { table } = this;
    await this.#reader.catchUp(endMin);
    table.clockMs = Math.floor(this.#context.broker.clock.wallMs());
    this.#nextRoundMs = this.#planner.nextRoundMs();
    this.#oldest = { schedule: '', sinceMs: Infinity };
    this.#damaged = undefined;
    for (const schedule of table.names()) {
      const sinceMs = table.nextTickMs(schedule);
      if (sinceMs < this.#oldest.sinceMs) this.#oldest = { schedule, sinceMs };
      if (table.definition(schedule) === undefined) this.#damaged ??= schedule;
    }
  }

  /** Writes due jobs and their progress in one transaction. Returns false if all wait for a worker. @throws RequestError */
  async #round(): Promise<boolean> {
    const { broker, counters } = this.#context;
    await this.#findWorkers();
    if (this.#released().length === 0) return false;
    const { parts, roundOffset } = await this.#producer.transaction(() => this.#write());
    for (const part of parts) {
      this.#planner.committed(part);
      counters.jobs += part.ticksMs.length;
      if (part.skipped === undefined) continue;
      counters.skips++;
      const fields = { queue: this.#queue, schedule: part.name, missed: part.definition.missed, ...part.skipped };
      broker.logger.warn('missed ticks of a schedule are skipped', fields);
    }
    await this.#catchUp(roundOffset + 1);
    return true;
  }

  async #findWorkers(): Promise<void> {
    const { broker } = this.#context;
    if (broker.clock.nowMs() < this.#attendedUntilMs) return;
    const queue = this.#queue;
    const named = new Set(this.#planner.due().flatMap((name) => this.table.definition(name)?.topic ?? []));
    const [topic] = [...named].flatMap((each) => queueTopic(broker.image(), { queue, topic: each }) ?? []);
    // Without a topic the round is refused, which tells why.
    const found = topic && (await queueAttendance(broker, { queue, topic }, () => this.#checkActive()));
    const { clockMs } = this.table;
    this.#attendance = found?.attendance ?? 'attended';
    if (this.#attendance !== 'attended') {
      this.#unattendedSinceMs = Math.min(this.#unattendedSinceMs, clockMs);
      return;
    }
    this.#attendedUntilMs = broker.clock.nowMs() + ATTENDED_MS;
    // A worker that blocks its event loop loses its connection. Its age tells afterwards that it has run all the time.
    if (this.#unattendedSinceMs < Infinity)
      this.#planner.excuse(Math.max(this.#unattendedSinceMs - LATE_MS_MAX, clockMs - (found?.workerAgeMs ?? 0)));
    this.#unattendedSinceMs = Infinity;
  }

  /**
   * Returns the due schedules that get their jobs now. Without a worker one waiting job is enough to start an autoscaler.
   * More would all run after the outage, whatever `missed` says.
   */
  #released(): readonly string[] {
    if (this.#attendance === 'waiting') return [];
    const due = this.#planner.due();
    return this.#attendance === 'attended' ? due : due.filter((name) => this.table.definition(name)?.missed !== 'skip');
  }

  async #write(): Promise<{ readonly parts: readonly RoundPart[]; readonly roundOffset: Offset }> {
    const { broker, throttle } = this.#context;
    const queue = this.#queue;
    // The plan includes each change before this record. The writer of a later change waits for the end of the transaction.
    const roundOffset = await this.#store([ROUND_RECORD]);
    await this.#catchUp(roundOffset);
    const parts = this.#planner.plan(this.#released());
    const refused = await sendJobs(broker, this.#producer, { queue, parts, wallMs: this.table.clockMs });
    this.#checkActive();
    for (const [part, { message: reason }] of refused) {
      this.#planner.refused(part, `its job was refused: ${reason}`, refused.size);
      const fields = { queue, schedule: part.name, reason };
      throttle.note('refused', (count) => broker.logger.warn('the job of a schedule is refused', { ...fields, count }));
    }
    const [refusal] = refused.values();
    if (refusal !== undefined) throw refusal;
    await this.#store([
      ...parts.map((part) => progressRecord(part.name, part.progress)),
      ...this.#planner.expired().map((name) => progressRecord(name, null)),
    ]);
    return { parts, roundOffset };
  }

  /** Writes to the topic of the schedules. The leader epoch ensures that the offset is one of the log that is read. */
  #store(records: readonly ScheduleRecord[]): Promise<Offset> {
    const { topic, topicId, partition } = this.#partition;
    const target = { topic, topicId, partition, leaderEpoch: this.#leader.leaderEpoch };
    const written = records.map(({ key, value }) => ({ key, value, headers: [] }));
    return this.#producer.send(target, written, this.table.clockMs);
  }
}
