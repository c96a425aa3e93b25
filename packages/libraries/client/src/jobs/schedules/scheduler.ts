import { type AbortSignalLike, LogThrottle, sleep } from '@moldau/base';
import {
  CLOCK_RECORD,
  progressRecord,
  ROUND_RECORD,
  ROUND_TIMEOUT_MS,
  ROUND_WRITE_TIMEOUT_MS,
  type RoundPart,
  RoundPlanner,
  scheduleTopicOf,
  tickJob,
} from '@moldau/schedules';
import type { BaseClient } from '../../admin/base-client.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { abortable, delay, throwIfAborted } from '../../core/base/waiting.ts';
import { isFatal } from '../../core/cluster/coordinator/transaction-errors.ts';
import { partsOf } from '../../core/cluster/parts-of.ts';
import { type JobTime, jobTimeOf } from '../../core/ports/ports.ts';
import type { Producer } from '../../core/producer/producer.ts';
import type { Transaction } from '../../core/transactions/transaction.ts';
import { type QueueName, ScheduleLog } from './schedule-log.ts';

/** Longest time between two readings of the cluster's clock, which may jump. */
const CLOCK_AGE_MS_MAX = 5_000;
/** Pause after a refused job, so that many failing schedules do not fill the logs with aborted records. */
const REFUSED_PAUSE_MS = 200;

/**
 * Makes the jobs of a queue's schedules while its worker is elected, below level 18 of `metadata.version`. It learns what it
 * has done only from the committed records, as a successor would.
 * docs/design/queues.md#schedules explains why each tick makes one job.
 */
export class Scheduler {
  readonly #client: BaseClient;
  readonly #of: QueueName;
  readonly #signal: AbortSignalLike;
  readonly #log: ScheduleLog;
  readonly #planner: RoundPlanner;
  readonly #producer: Producer;
  readonly #throttle: LogThrottle;
  readonly #time: JobTime;
  /** The monotonic time at which the last reading of the cluster's clock began. */
  #readAtMs = -Infinity;
  /** Schedules whose damage is logged. */
  #damaged = new Set<string>();

  /** @param topicId id of the topic with the schedules */
  constructor(client: BaseClient, of: QueueName, topicId: string, signal: AbortSignalLike) {
    this.#client = client;
    this.#of = of;
    this.#signal = signal;
    this.#time = jobTimeOf(partsOf(client).ports);
    this.#log = new ScheduleLog(client, { queue: of.queue, topicId });
    this.#planner = new RoundPlanner(this.#log.table);
    this.#throttle = new LogThrottle(client.ports.timers);
    this.#producer = client.producer({
      transactionalId: scheduleTopicOf(of.queue),
      transactionTimeoutMs: ROUND_TIMEOUT_MS,
      deliveryTimeoutMs: ROUND_WRITE_TIMEOUT_MS,
    });
  }

  /**
   * Runs until the signal aborts or a step fails. `onWorking` is called after each step.
   *
   * @throws MoldauError
   */
  async run(onWorking: () => void): Promise<never> {
    const { store, table } = this.#log;
    try {
      await this.#takeOver();
      for (;;) {
        await table.findNextTicks(this.#client.ports.timers);
        this.#logDamage();
        if (await this.#waitForRound()) {
          await this.#readClock();
          if (this.#planner.nextRoundMs() <= table.clockMs) await this.#round();
        }
        onWorking();
      }
    } finally {
      this.#throttle.close();
      await Promise.all([this.#producer.close(), store.close({ drain: false })]);
    }
  }

  /** Returns what is wrong with the first schedule that has a problem. */
  problem(): string | undefined {
    for (const name of this.#log.table.names()) {
      const problem = this.#log.table.damage(name) ?? this.#planner.refusal(name);
      if (problem !== undefined) return `schedule ${name}: ${problem}`;
    }
    return undefined;
  }

  async #takeOver(): Promise<void> {
    const { store, table } = this.#log;
    // Fences the previous scheduler, and ends its open transaction.
    await this.#producer.transaction(() => undefined, { signal: this.#signal });
    await abortable(store.readToEnd(), this.#signal);
    this.#client.ports.logger.info('scheduler.elected', { ...this.#of, schedules: table.size });
  }

  /** Waits until a tick may be due or a definition changes. Returns whether the cluster's clock is to be read. */
  async #waitForRound(): Promise<boolean> {
    const { clock, timers } = this.#time;
    const { store, table } = this.#log;
    const { revision } = table;
    const dueInMs = this.#planner.nextRoundMs() - table.clockMs;
    const readAtMs = dueInMs === Infinity ? Infinity : this.#readAtMs + Math.min(dueInMs, CLOCK_AGE_MS_MAX);
    const waitMs = Math.min(Math.ceil(readAtMs - clock.nowMs()), CLOCK_AGE_MS_MAX);
    if (waitMs > 0)
      await Promise.race([store.until(() => table.revision !== revision, waitMs), sleep(timers, waitMs, this.#signal)]);
    throwIfAborted(this.#signal);
    this.#checkTopic();
    return clock.nowMs() >= readAtMs;
  }

  async #readClock(): Promise<void> {
    this.#readAtMs = this.#time.clock.nowMs();
    await abortable(this.#log.store.writeAndRead(CLOCK_RECORD), this.#signal);
  }

  /** Writes due jobs and the progress of their schedules in one transaction. */
  async #round(): Promise<void> {
    const { logger, timers } = this.#client.ports;
    const signal = this.#signal;
    const refused = new Map<RoundPart, MoldauError>();
    try {
      for (const part of await this.#producer.transaction((open) => this.#write(open, refused), { signal })) {
        this.#planner.committed(part);
        if (part.skipped === undefined) continue;
        const fields = { ...this.#of, schedule: part.name, missed: part.definition.missed, ...part.skipped };
        logger.warn('scheduler.ticks_skipped', fields);
      }
    } catch (error) {
      if (refused.size === 0 || signal.aborted || !(error instanceof MoldauError) || isFatal(error)) throw error;
      for (const [part, err] of refused) {
        this.#planner.refused(part, `its job was refused: ${err.message}`, refused.size);
        const fields = { ...this.#of, schedule: part.name, err };
        this.#throttle.note('refused', (count) => logger.error('scheduler.job_refused', { ...fields, count }));
      }
      await delay(timers, REFUSED_PAUSE_MS, signal);
    }
    await abortable(this.#log.store.readToEnd(), signal);
  }

  async #write(transaction: Transaction, refused: Map<RoundPart, MoldauError>): Promise<readonly RoundPart[]> {
    const { store, table } = this.#log;
    const { queue, topic } = this.#of;
    const scheduleTopic = scheduleTopicOf(queue);
    const limits = { timeoutMs: ROUND_WRITE_TIMEOUT_MS, signal: this.#signal };
    const { partitionCount } = await partsOf(this.#client).metadata.awaitTopic(topic, limits);
    // The plan includes each change before this record. The writer of a later change waits for the end of the transaction.
    const { offset } = await transaction.send(scheduleTopic, ROUND_RECORD);
    if (offset < 0n) throw new MoldauError('OUTCOME_UNKNOWN', `the brokers did not name an offset in ${scheduleTopic}`);
    await abortable(store.readTo(offset), this.#signal);
    this.#checkTopic();
    const parts = this.#planner.plan();
    const jobs = parts.flatMap((part) =>
      part.ticksMs.map((tickMs) => {
        const job = tickJob({ queue, topic, partitionCount }, part.definition, { name: part.name, tickMs });
        // A failed record also makes the transaction throw. A worker without the right to write gives way to another one.
        return transaction.send(topic, { ...job, timestamp: table.clockMs }).catch((error: unknown) => {
          if (!(error instanceof MoldauError) || error.code === 'TOPIC_AUTHORIZATION_FAILED') throw error;
          refused.set(part, error);
        });
      }),
    );
    const progress = [
      ...parts.map((part) => progressRecord(part.name, part.progress)),
      ...this.#planner.expired().map((name) => progressRecord(name, null)),
    ];
    await Promise.all([...jobs, ...progress.map((record) => transaction.send(scheduleTopic, record))]);
    return parts;
  }

  /**
   * @throws MoldauError if the topic that the table was read from is deleted, or the client has moved to another
   * cluster
   */
  #checkTopic(): void {
    const topic = scheduleTopicOf(this.#of.queue);
    if (this.#log.isOf(partsOf(this.#client).metadata.topic(topic)?.topicId)) return;
    throw new MoldauError('UNKNOWN_TOPIC_ID', `topic ${topic} was deleted, or another cluster has taken over`, {
      topic,
    });
  }

  #logDamage(): void {
    const { table } = this.#log;
    const damaged = table.names().filter((name) => table.damage(name) !== undefined);
    for (const schedule of damaged.filter((name) => !this.#damaged.has(name)))
      this.#client.ports.logger.error('scheduler.bad_record', {
        ...this.#of,
        schedule,
        reason: table.damage(schedule),
      });
    this.#damaged = new Set(damaged);
  }
}
