import { Backoff, sleep } from '@moldau/base';
import { scheduleTopicOf } from '@moldau/schedules';
import type { BaseClient } from '../../admin/base-client.ts';
import { askMetadata } from '../../admin/calls/admin-calls.ts';
import { errorText, MoldauError } from '../../core/base/errors.ts';
import type { PartitionName } from '../../core/base/partition-name.ts';
import { abortable, LinkedAbortController } from '../../core/base/waiting.ts';
import { partsOf } from '../../core/cluster/parts-of.ts';
import { jobTimeOf } from '../../core/ports/ports.ts';
import { findScheduleTopic, type QueueName } from './schedule-log.ts';
import type { SchedulerHealth } from './schedule-types.ts';
import { Scheduler } from './scheduler.ts';

/** Time between two metadata requests for a topic of schedules that does not exist. */
const TOPIC_CHECK_MS = 3_000;
/** Time between two such requests after one was denied. Each denial leaves a line in the audit log. */
const DENIED_CHECK_MS = 600_000;
/** Time between two questions whether the brokers make the ticks. A standby or a restored cluster may have a lower level. */
const LEVEL_CHECK_MS = 10_000;
/** Time after which another worker replaces a dead scheduler. */
const SESSION_TIMEOUT_MS = 10_000;
/** Time between heartbeats. A scheduler that closes is replaced within it. */
const HEARTBEAT_INTERVAL_MS = 1_000;
const RETRY = { msMin: 200, msMax: 10_000 };

/**
 * A worker's part in the schedules of its queue, while the brokers do not make the ticks. The workers form a consumer group
 * on the topic of the schedules, and the owner of its partition 0 runs the {@link Scheduler}. States:
 *
 *     none or denied -> standby -> active, and from each of them -> brokers
 *
 * After a failure, or the loss of the partition, the worker leaves the group and begins again. So another one gets its turn.
 */
export class SchedulerElection {
  readonly #client: BaseClient;
  readonly #of: QueueName;
  readonly #aborter = new LinkedAbortController();
  readonly #backoff: Backoff;
  #health: SchedulerHealth = { state: 'none', reason: '' };
  #scheduler: Scheduler | undefined;
  #running: Promise<void> | undefined;

  constructor(client: BaseClient, of: QueueName) {
    this.#client = client;
    this.#of = of;
    this.#backoff = new Backoff(client.ports.random, RETRY);
  }

  /** Takes part in the election until {@link close}. Only a bug makes it reject. */
  run(): Promise<void> {
    this.#running ??= this.#run();
    return this.#running;
  }

  health(): SchedulerHealth {
    const reason = this.#scheduler?.problem();
    return reason === undefined ? this.#health : { state: 'failing', reason };
  }

  /** Resolves when an open transaction is aborted and the group is left. */
  async close(): Promise<void> {
    this.#aborter.abort(new MoldauError('CLOSED', 'the worker is closed'));
    await Promise.allSettled([this.#running]);
    this.#health = { state: 'none', reason: '' };
  }

  async #run(): Promise<void> {
    const { logger, timers } = this.#client.ports;
    while (!this.#aborter.aborted) {
      try {
        if (await this.#brokersMakeTicks(this.#aborter)) {
          this.#health = { state: 'brokers', reason: '' };
          await sleep(timers, LEVEL_CHECK_MS, this.#aborter);
        } else if (await this.#lookForTopic()) await this.#takePart();
      } catch (err) {
        if (!(err instanceof MoldauError)) throw err;
        if (this.#aborter.aborted) return;
        // The worker itself reports a cluster that cannot be reached.
        if (!['none', 'brokers'].includes(this.#health.state) || !err.retriable) {
          this.#health = { state: 'failing', reason: err.message };
          logger.warn('scheduler.failed', { ...this.#of, err });
        }
        await sleep(timers, this.#backoff.next(), this.#aborter);
      }
    }
  }

  async #brokersMakeTicks(signal: LinkedAbortController): Promise<boolean> {
    return (await askMetadata(partsOf(this.#client), { topics: [], brokersOnly: true }, { signal })).makesTicks;
  }

  /** Resolves when the level is raised, or the term has ended. @throws MoldauError */
  async #untilBrokersMakeTicks(term: LinkedAbortController): Promise<void> {
    do await sleep(this.#client.ports.timers, LEVEL_CHECK_MS, term);
    while (!term.aborted && !(await this.#brokersMakeTicks(term)));
  }

  /** Returns whether the queue has a topic of schedules. If not, it first waits for the time of the next look. */
  async #lookForTopic(): Promise<boolean> {
    try {
      if ((await findScheduleTopic(this.#client, this.#of.queue, this.#aborter)) !== undefined) return true;
      this.#health = { state: 'none', reason: '' };
      await this.#waitForTopic(TOPIC_CHECK_MS);
    } catch (error) {
      if (!(error instanceof MoldauError && error.code === 'TOPIC_AUTHORIZATION_FAILED')) throw error;
      const reason = `this worker runs no schedules, because it may not describe the topic ${scheduleTopicOf(this.#of.queue)}`;
      if (this.#health.state !== 'denied') this.#client.ports.logger.info('scheduler.denied', { ...this.#of, reason });
      this.#health = { state: 'denied', reason };
      await this.#waitForTopic(DENIED_CHECK_MS);
    }
    return false;
  }

  /** Sleeps, but wakes when a `set` of the same client has created the topic. */
  async #waitForTopic(timeoutMs: number): Promise<void> {
    const { metadata, ports } = partsOf(this.#client);
    const topicId = (): string | undefined => metadata.topic(scheduleTopicOf(this.#of.queue))?.topicId;
    const before = topicId();
    const waiting = new LinkedAbortController(this.#aborter);
    const stopListening = metadata.onChange(() => {
      if (topicId() !== before) waiting.abort(new MoldauError('ABORTED', 'the topic has changed'));
    });
    await sleep(jobTimeOf(ports).timers, timeoutMs, waiting);
    stopListening();
    waiting.unlink();
  }

  /** Joins the group, and runs the scheduler once it is elected. Resolves when the partition is taken away. */
  async #takePart(): Promise<void> {
    const topic = scheduleTopicOf(this.#of.queue);
    if (this.#health.state !== 'failing') this.#health = { state: 'standby', reason: '' };
    const term = new LinkedAbortController(this.#aborter);
    const elected = Promise.withResolvers<void>();
    const deposed = new MoldauError('ABORTED', 'the worker is no longer the scheduler');
    const onLost = (lost: readonly PartitionName[]): void => {
      if (lost.some(isFirst)) term.abort(deposed);
    };
    const onAssigned = (assigned: readonly PartitionName[]): void => {
      for (const { topic, partition } of assigned) member.seek(topic, partition, 'latest');
      if (assigned.some(isFirst)) elected.resolve();
    };
    const member = this.#client.consumer({
      group: topic,
      topics: [topic],
      autoCommit: false,
      // The group stores no offsets.
      autoOffsetReset: 'none',
      onOffsetOutOfRange: 'latest',
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
      heartbeatIntervalMs: HEARTBEAT_INTERVAL_MS,
      metadataMaxAgeMs: TOPIC_CHECK_MS,
      listener: { onAssigned, onRevoked: onLost, onLost },
    });
    const fail = (cause: unknown): void =>
      term.abort(
        cause instanceof MoldauError ? cause : new MoldauError('UNKNOWN_SERVER_ERROR', errorText(cause), { cause }),
      );
    // A member must read to stay in its group. The scheduler has a reader of its own, which reports its position.
    member.run(() => undefined).catch(fail);
    this.#untilBrokersMakeTicks(term).then(() => term.abort(deposed), fail);
    try {
      await abortable(member.start(), term);
      if (!member.assignments().some(isFirst)) this.#health = { state: 'standby', reason: '' };
      await abortable(elected.promise, term);
      await this.#schedule(term);
    } catch (error) {
      if (term.reason !== deposed || !(error instanceof MoldauError)) throw error;
    } finally {
      this.#scheduler = undefined;
      term.abort(deposed);
      await member.close();
    }
  }

  async #schedule(term: LinkedAbortController): Promise<void> {
    const topicId = await findScheduleTopic(this.#client, this.#of.queue, term);
    if (topicId === undefined) return;
    this.#scheduler = new Scheduler(this.#client, this.#of, topicId, term);
    await this.#scheduler.run(() => {
      this.#health = { state: 'active', reason: '' };
      this.#backoff.reset();
    });
  }
}

function isFirst({ partition }: PartitionName): boolean {
  return partition === 0;
}
