import type { AbortSignalLike } from '@moldau/base';
import type { QueueDeclaration } from '../../admin/queues/queue-types.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { abortable, backoffMs, delay, LinkedAbortController } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import type { KnownTopic } from '../../core/cluster/cluster-metadata.ts';
import { leaderFailure } from '../../core/cluster/health.ts';
import { GroupConfigs } from './group-configs.ts';
import type { GroupOfTopic, WorkerProtocol } from './worker-protocol.ts';

// A worker reads a topic only when its queue is set up there, because the first read fixes where a group
// starts. A topic that was created again, and that of another cluster, need a setup of their own.

/** How a worker gets its queue. */
export interface WorkerSetup {
  /** Whether the setup creates a missing topic. Otherwise the worker waits for it. */
  readonly createsTopic: boolean;
  /**
   * Makes one attempt, and returns the declaration of the cluster file if the queue has one.
   *
   * @param isTopicLater whether the topic is younger than the worker, so that all its records are new
   */
  attempt(signal: AbortSignalLike, isTopicLater: boolean): Promise<QueueDeclaration | undefined>;
}

interface GroupStartEvents {
  /** Called when more partitions may be read, or the group has become ready. */
  readonly onChange: () => void;
  readonly onReady: () => void;
  readonly onSetUp: (fixed: QueueDeclaration | undefined) => void;
}

/** Interval of the metadata requests for a topic that does not exist yet. */
const MISSING_POLL_MS = 1_000;

export class GroupStart {
  readonly configs: GroupConfigs;
  readonly #source: ClientParts;
  readonly #group: string;
  readonly #topic: string;
  readonly #protocol: WorkerProtocol;
  readonly #setup: WorkerSetup;
  readonly #events: GroupStartEvents;
  readonly #aborter = new LinkedAbortController();
  /** The topic in which the queue is set up, and its partitions that have a start offset. */
  #started = { topicId: '', partitions: new Set<number>() };
  /** Identifies the cluster of that topic (`Standby.stay`); undefined without a standby. */
  #setUpIn: AbortSignalLike | undefined;
  #isTopicLater = false;
  #isReady = false;
  #reason = 'no broker has answered yet';

  constructor(
    source: ClientParts,
    { group, topic }: GroupOfTopic,
    { protocol, setup }: { readonly protocol: WorkerProtocol; readonly setup: WorkerSetup },
    events: GroupStartEvents,
  ) {
    this.configs = new GroupConfigs(source, group, this.#aborter);
    this.#source = source;
    this.#setUpIn = source.standby?.stay;
    this.#group = group;
    this.#topic = topic;
    this.#protocol = protocol;
    this.#setup = setup;
    this.#events = events;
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
    return topicId === this.#started.topicId && this.#started.partitions.has(partition);
  }

  /**
   * Sets the queue up and stores its start offsets. It runs until {@link end}, because the topic may change.
   *
   * @throws MoldauError if the group cannot start
   */
  async run(): Promise<void> {
    try {
      await this.#withRetries(async () => {
        const topic = this.#setup.createsTopic ? undefined : await this.#currentTopic();
        if (topic !== undefined) await this.#protocol.checkRights(topic, this.#aborter);
        await this.#setUp();
      });
      for (;;) {
        const topic = await this.#withRetries(() => this.#startMissing());
        if (topic === undefined) continue;
        this.#becomeReady();
        await this.#waitForChange(topic);
      }
    } catch (error) {
      if (!this.#aborter.aborted) throw error;
    }
  }

  end(): void {
    this.#aborter.abort(new MoldauError('CLOSED', 'the worker is closed'));
  }

  async #setUp(): Promise<void> {
    this.#events.onSetUp(await this.#setup.attempt(this.#aborter, this.#isTopicLater));
  }

  /**
   * Sets the missing start offsets. Returns the topic if none was missing. Otherwise the caller must call again,
   * because the topic may have changed meanwhile.
   */
  async #startMissing(): Promise<KnownTopic | undefined> {
    const topic = await this.#currentTopic();
    const { topicId, partitionCount } = topic;
    const stay = this.#source.standby?.stay;
    const isReplaced = this.#started.topicId !== '' && topicId !== this.#started.topicId;
    if (isReplaced || stay !== this.#setUpIn) {
      this.#isTopicLater ||= isReplaced;
      await this.#setUp();
      this.#setUpIn = stay;
      this.#started = { topicId: '', partitions: new Set() };
      return undefined;
    }
    if (this.#started.topicId === '') {
      this.#started.topicId = topicId;
      this.#reason = 'the start offsets of the group are not stored yet';
    }
    const { partitions: started } = this.#started;
    if (started.size >= partitionCount) return topic;
    const onStarted = (partitions: readonly number[]): void => {
      for (const partition of partitions) started.add(partition);
      this.#events.onChange();
    };
    return (await this.#protocol.start(topic, onStarted, this.#aborter)) ? undefined : topic;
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
      this.#isTopicLater ||= missing?.code === 'UNKNOWN_TOPIC_OR_PARTITION';
      await this.#waitForChange(undefined, MISSING_POLL_MS);
    }
  }

  /** Resolves when the metadata has another topic or more partitions, or after the timeout. */
  async #waitForChange(known: KnownTopic | undefined, timeoutMs?: number): Promise<void> {
    const { metadata, ports } = this.#source;
    const { promise, resolve } = Promise.withResolvers<void>();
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
        logger.debug('worker.start_repeated', { group: this.#group, attempts, err });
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
