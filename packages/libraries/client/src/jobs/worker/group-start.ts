import { type AbortSignalLike, NO_ERROR } from '@moldau/base';
import { ShareApiService, type ShareStart } from '@moldau/proto';
import { MoldauError } from '../../core/base/errors.ts';
import { abortable, backoffMs, deferred, delay, LinkedAbortController } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { KnownTopic } from '../../core/cluster/cluster-metadata.ts';
import { Coordinator } from '../../core/cluster/coordinator/coordinator.ts';
import { leaderFailure } from '../../core/cluster/health.ts';
import { askLeaders } from '../../core/cluster/leader-calls.ts';
import { EARLIEST, LATEST, listOffsets } from '../../core/cluster/list-offsets.ts';
import { SHARE_OFFSETS } from '../../core/kafka/calls/share-calls.ts';
import { GroupConfigs } from './group-configs.ts';
import type { WorkerSettings } from './worker-options.ts';

// Sets where a group starts in each partition, before its worker reads there (decision 62).
//
// Partition 0 gets its start offset last. If it has one, the group has therefore begun in all partitions that the topic had
// then. Any other partition without a start offset was added since, so all its records are new, and it is read from the first
// one. This holds for workers that start at once, and for partitions that were added while no worker ran.
//
// The Kafka protocol and older brokers cannot do this. There the first read of a partition sets its start, and the worker
// warns unless the coordinator then shows that start.

interface GroupStartEvents {
  /** Called when more partitions may be read, or the group has become ready. */
  readonly onChange: () => void;
  readonly onReady: () => void;
  /** Whether the leaders have taken the subscriptions of the worker. */
  readonly isReading: () => boolean;
  /** Only for a declared queue: makes one attempt to set it up. */
  readonly setUpQueue: ((signal: AbortSignalLike) => Promise<unknown>) | undefined;
}

/** Timeout of one attempt to set start offsets. Attempts are repeated until the worker is closed. */
const ATTEMPT_TIMEOUT_MS = 10_000;
/** Partitions in one call, which is below the limit of brokers. */
const PARTITIONS_PER_CALL = 1_000;
/** Interval of the metadata requests for a topic that does not exist yet. */
const MISSING_POLL_MS = 1_000;
const READING_POLL_MS = 20;
/** Time that a leader gets after the first read to set the start offset. */
const FIRST_READ_MS = 500;
/** Further time until the coordinator must show the start. Apache Kafka stores it only with the first acknowledgement. */
const CONFIRM_MS_MAX = 2_000;
/**
 * Longest wait for the first reads, since a partition may be offline. Producers wait longer than this for a starting
 * worker.
 */
const READING_MS_MAX = 20_000;

export class GroupStart {
  readonly configs: GroupConfigs;
  readonly #source: ClientParts;
  readonly #topic: string;
  readonly #settings: WorkerSettings;
  readonly #events: GroupStartEvents;
  readonly #aborter = new LinkedAbortController();
  #from: ShareStart;
  /** The partitions that have a start offset. */
  #started = { topicId: '', partitions: new Set<number>() };
  /** Identifies the cluster in which the group was configured (`Standby.stay`); undefined without a standby. */
  #configuredIn: AbortSignalLike | undefined;
  /** Number of records that the new group skips, and that are not logged yet. */
  #skipped = 0;
  #readsAll = false;
  #isReady = false;
  #reason = 'no broker has answered yet';

  constructor(source: ClientParts, topic: string, settings: WorkerSettings, events: GroupStartEvents) {
    this.configs = new GroupConfigs(source, settings.group, this.#aborter);
    this.#source = source;
    this.#configuredIn = source.standby?.stay;
    this.#topic = topic;
    this.#settings = settings;
    this.#events = events;
    this.#from = settings.from ?? 'unspecified';
  }

  get isReady(): boolean {
    return this.#isReady;
  }

  /** Why the group is not ready yet. */
  get reason(): string {
    const topic = this.#topic;
    const length = this.#source.metadata.topic(topic)?.partitionCount ?? 0;
    const failure = Array.from({ length }, (_, partition) => leaderFailure(this.#source, { topic, partition })).find(
      Boolean,
    );
    return failure === undefined || this.#reason.includes(failure) ? this.#reason : `${this.#reason}: ${failure}`;
  }

  mayRead({ topicId, partition }: { readonly topicId: string; readonly partition: number }): boolean {
    return this.#readsAll || (topicId === this.#started.topicId && this.#started.partitions.has(partition));
  }

  /**
   * Configures the group and sets its start offsets. It runs until {@link end}, because the topic may grow.
   *
   * @throws MoldauError if the group cannot start
   */
  async run({ isKafka }: { readonly isKafka: boolean }): Promise<void> {
    try {
      await this.#withRetries(() => this.#configure());
      if (!isKafka) await this.#startPartitions();
      await this.#startByReading({ isKafka });
    } catch (error) {
      if (!this.#aborter.aborted) throw error;
    }
  }

  end(): void {
    this.#aborter.abort(new MoldauError('CLOSED', 'the worker is closed'));
  }

  async #configure(): Promise<unknown> {
    const { setUpQueue } = this.#events;
    if (setUpQueue !== undefined) return await setUpQueue(this.#aborter);
    if (this.#settings.orderBy === 'key') await this.configs.orderByKey(this.#topic);
    return await this.configs.apply(this.#settings);
  }

  /** Sets the start offsets of all present and future partitions. Returns only if the brokers are too old for that. */
  async #startPartitions(): Promise<void> {
    try {
      for (;;) {
        const topic = await this.#withRetries(() => this.#startMissing());
        if (topic === undefined) continue;
        this.#becomeReady();
        await this.#waitForChange(topic);
      }
    } catch (err) {
      if (!(err instanceof MoldauError && err.code === 'UNSUPPORTED_VERSION')) throw err;
      // A standby that is too old must not run these jobs without their rules.
      if (this.#events.setUpQueue !== undefined || this.#settings.orderBy !== undefined) throw err;
      this.#source.ports.logger.info('worker.start_by_reading', { group: this.#settings.group, err });
    }
  }

  /**
   * Sets the missing start offsets. Returns the topic if none was missing. Otherwise the caller must call again,
   * because the topic may have grown meanwhile.
   */
  async #startMissing(): Promise<KnownTopic | undefined> {
    const topic = await this.#currentTopic();
    const { topicId, partitionCount } = topic;
    const stay = this.#source.standby?.stay;
    if (stay !== this.#configuredIn) {
      await this.#configure();
      this.#configuredIn = stay;
      return undefined;
    }
    if (topicId !== this.#started.topicId) {
      // The topic was created again, or is that of another cluster.
      if (this.#started.topicId !== '') this.#from = 'earliest';
      this.#started = { topicId, partitions: new Set() };
      this.#reason = 'the start offsets of the group are not stored yet';
    }
    const { partitions: started } = this.#started;
    if (started.size >= partitionCount) return topic;
    const request = { groupId: this.#settings.group, topicId };
    const { partitions } = await this.#source.calls.any(
      (channel, options) => channel.call(ShareApiService.listShareStarts, request, options),
      { timeoutMs: ATTEMPT_TIMEOUT_MS, signal: this.#aborter },
    );
    for (const partition of partitions) started.add(partition);
    this.#events.onChange();
    const missing = Array.from({ length: partitionCount }, (_, index) => index).filter((each) => !started.has(each));
    const start = started.has(0) ? 'earliest' : this.#from;
    const others = missing.filter((partition) => partition > 0);
    for (let at = 0; at < others.length; at += PARTITIONS_PER_CALL)
      await this.#start(topicId, others.slice(at, at + PARTITIONS_PER_CALL), start);
    if (!started.has(0)) await this.#start(topicId, [0], start);
    this.#logSkipped();
    return missing.length === 0 ? topic : undefined;
  }

  async #start(topicId: string, partitions: readonly number[], start: ShareStart): Promise<void> {
    const { partitions: started } = this.#started;
    const queries = partitions.map((partition) => ({ topic: this.#topic, partition }));
    try {
      await askLeaders(this.#source, queries, {
        what: 'start offsets',
        timeoutMs: ATTEMPT_TIMEOUT_MS,
        signal: this.#aborter,
        call: async (channel, asked, timeoutMs) => {
          const request = {
            groupId: this.#settings.group,
            topicId,
            start,
            partitions: asked.map((each) => each.partition),
          };
          const { results } = await channel.call(ShareApiService.startShare, request, {
            timeoutMs,
            signal: this.#aborter,
          });
          // These are read at once, also if another partition is offline.
          for (const [index, { partition }] of asked.entries()) {
            const result = results[index];
            if (result?.errorCode !== NO_ERROR) continue;
            started.add(partition);
            this.#skipped += result.skippedOffsets;
          }
          this.#events.onChange();
          return results;
        },
      });
    } catch (cause) {
      if (this.#aborter.aborted || this.#source.metadata.topic(this.#topic)?.topicId === topicId) throw cause;
      throw new MoldauError('UNKNOWN_TOPIC_ID', `topic ${this.#topic} was deleted`, { cause, retriable: true });
    }
  }

  async #startByReading({ isKafka }: { readonly isKafka: boolean }): Promise<void> {
    const { clock, timers, logger } = this.#source.ports;
    const { group, from } = this.#settings;
    if (from !== undefined) await this.#withRetries(() => this.configs.startFrom(from));
    let topic = await this.#withRetries(() => this.#currentTopic());
    const reset = from ?? (await this.#withRetries(() => this.configs.offsetReset()));
    if (isKafka && reset === 'latest') await this.#countSkipped(topic);
    this.#readsAll = true;
    this.#events.onChange();
    if (reset === 'earliest') return this.#becomeReady();
    const warn = (event: string, reason: string): void =>
      logger.warn(event, { group, topic: this.#topic, reason: `${reason}; with from: 'earliest' no job is missed` });
    const warnOfAdded = (): void =>
      warn('worker.partitions_added', 'the group starts in the new partitions as share.auto.offset.reset says');
    // The topic was created after the worker had started.
    if (this.#from === 'earliest') warnOfAdded();
    this.#reason = 'the worker has not read all partitions yet';
    const deadlineMs = clock.nowMs() + READING_MS_MAX;
    while (!this.#events.isReading() && clock.nowMs() < deadlineMs) await delay(timers, READING_POLL_MS, this.#aborter);
    await delay(timers, FIRST_READ_MS, this.#aborter);
    if (!(isKafka && this.#events.isReading() && (await this.#isStartStored(topic))))
      warn(
        'worker.start_unconfirmed',
        'no broker confirms the start of the group, so a new one may miss its first jobs',
      );
    this.#becomeReady();
    for (;;) {
      await this.#waitForChange(topic);
      topic = await this.#withRetries(() => this.#currentTopic());
      warnOfAdded();
    }
  }

  /** Counts the records of the partitions that the group has never read, by the Kafka protocol. It must precede the reads. */
  async #countSkipped(topic: KnownTopic): Promise<void> {
    const { group } = this.#settings;
    try {
      const limits = { timeoutMs: CONFIRM_MS_MAX, signal: this.#aborter };
      const partitions = await this.#withoutStart(new Coordinator(this.#source, group), topic, limits.timeoutMs);
      const sum = async (timestamp: number): Promise<number> => {
        const queries = partitions.map((partition) => ({ topic: this.#topic, partition, timestamp }));
        return (await listOffsets(this.#source, queries, limits)).reduce((total, { offset }) => total + offset, 0);
      };
      if (partitions.length > 0) this.#skipped = (await sum(LATEST)) - (await sum(EARLIEST));
      this.#logSkipped();
    } catch (err) {
      if (!(err instanceof MoldauError) || this.#aborter.aborted) throw err;
      this.#source.ports.logger.info('worker.skipped_records_unknown', { group, err });
    }
  }

  #logSkipped(): void {
    const records = this.#skipped;
    this.#skipped = 0;
    if (records <= 0) return;
    const reason = `the group is new, and skips up to ${records} earlier records: a declared queue, or a new group with from: 'earliest', gets them`;
    this.#source.ports.logger.warn('worker.records_skipped', {
      group: this.#settings.group,
      topic: this.#topic,
      records,
      reason,
    });
  }

  /** Returns the partitions for which the coordinator shows no start offset, by the Kafka protocol. */
  async #withoutStart(coordinator: Coordinator, { partitionCount }: KnownTopic, timeoutMs: number): Promise<number[]> {
    const partitions = Array.from({ length: partitionCount }, (_, index) => index);
    const request = { groups: [{ groupId: coordinator.groupId, topics: [{ topicName: this.#topic, partitions }] }] };
    const limits = { timeoutMs, signal: this.#aborter };
    const { groups } = await coordinator.askUntil(SHARE_OFFSETS, request, (got) => got.groups[0]?.errorCode, limits);
    const shown = groups[0]?.topics[0]?.partitions ?? [];
    const stored = shown.filter(({ errorCode, startOffset }) => errorCode === NO_ERROR && startOffset >= 0);
    const started = new Set(stored.map(({ partitionIndex }) => partitionIndex));
    return partitions.filter((partition) => !started.has(partition));
  }

  /** Whether the coordinator soon shows a start offset for each partition, by the Kafka protocol. */
  async #isStartStored(topic: KnownTopic): Promise<boolean> {
    const { clock, timers, logger } = this.#source.ports;
    const { group } = this.#settings;
    const coordinator = new Coordinator(this.#source, group);
    const deadlineMs = clock.nowMs() + CONFIRM_MS_MAX;
    try {
      while (clock.nowMs() < deadlineMs) {
        // Apache Kafka can take seconds for its first answer with an offset.
        if ((await this.#withoutStart(coordinator, topic, ATTEMPT_TIMEOUT_MS)).length === 0) return true;
        await delay(timers, FIRST_READ_MS, this.#aborter);
      }
    } catch (err) {
      if (!(err instanceof MoldauError) || this.#aborter.aborted) throw err;
      logger.debug('worker.start_unknown', { group, err });
    }
    return false;
  }

  /** Returns the topic as it is now, and waits for one that does not exist. */
  async #currentTopic(): Promise<KnownTopic> {
    const { metadata } = this.#source;
    for (;;) {
      await abortable(metadata.ask([this.#topic]), this.#aborter);
      const topic = metadata.topic(this.#topic);
      if (topic !== undefined) return topic;
      const missing = metadata.gone(this.#topic, 0);
      this.#reason = missing?.message ?? this.#reason;
      // All records of a topic that is created later are new.
      if (missing?.code === 'UNKNOWN_TOPIC_OR_PARTITION') this.#from = 'earliest';
      await this.#waitForChange(undefined, MISSING_POLL_MS);
    }
  }

  /** Resolves when the metadata has another topic or more partitions, or after the timeout. */
  async #waitForChange(known: KnownTopic | undefined, timeoutMs?: number): Promise<void> {
    const { metadata, ports } = this.#source;
    const { promise, resolve } = deferred<void>();
    const check = (): void => {
      const topic = metadata.topic(this.#topic);
      if (topic?.topicId !== known?.topicId || (topic?.partitionCount ?? 0) > (known?.partitionCount ?? 0)) resolve();
    };
    const removeListener = metadata.onChange(check);
    const timer = timeoutMs === undefined ? undefined : ports.timers.after(timeoutMs, () => resolve());
    check();
    try {
      await abortable(promise, this.#aborter);
    } finally {
      removeListener();
      timer?.cancel();
    }
  }

  /** Repeats the work while it fails with retriable errors. */
  async #withRetries<T>(work: () => Promise<T>): Promise<T> {
    const { timers, random, logger } = this.#source.ports;
    for (let attempts = 1; ; attempts++) {
      try {
        return await work();
      } catch (err) {
        if (!(err instanceof MoldauError && err.retriable)) throw err;
        this.#reason = err.message;
        logger.debug('worker.start_repeated', { group: this.#settings.group, attempts, err });
        await delay(timers, backoffMs(random, attempts), this.#aborter);
      }
    }
  }

  #becomeReady(): void {
    this.#isReady = true;
    this.#events.onChange();
    this.#events.onReady();
  }
}
