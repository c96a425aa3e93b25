import { type LogFields, LogThrottle } from '@moldau/base';
import type { SharePush } from '@moldau/proto';
import { cutError } from '@moldau/records';
import type { QueueDeclaration } from '../../admin/queues/queue-types.ts';
import {
  CloseLimit,
  type CloseOptions,
  checkCloseOptions,
  type HandlerCall,
  RunningHandlers,
} from '../../core/base/closing.ts';
import { errorText, MoldauError } from '../../core/base/errors.ts';
import { within } from '../../core/base/waiting.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';
import { connectionHealth, type Health, health } from '../../core/cluster/health.ts';
import {
  type DecodedFields,
  decodeMessage,
  type FieldsReader,
  type MessageDecoder,
} from '../../core/consumer/message-decoder.ts';
import { tracedHandler } from '../../core/ports/tracing.ts';
import { codecOrBytes } from '../../core/records/codec.ts';
import { frameWarning } from '../../core/records/frames.ts';
import type { Message } from '../../core/records/record.ts';
import { type RequestTerms, termsOf } from '../requests/request-records.ts';
import { ServedRequest, type ServingParts } from '../requests/served-request.ts';
import type { SchedulerHealth } from '../schedules/schedule-types.ts';
import { AttemptedJob } from './attempt.ts';
import { DeliveryLimit } from './delivery-limit.ts';
import { GroupStart, type WorkerSetup } from './group-start.ts';
import { GrpcProtocol } from './grpc-protocol.ts';
import { HANDED_BACK, type HeldRecord, HeldRecords } from './held-records.ts';
import { KafkaProtocol } from './kafka-protocol.ts';
import { ACCEPTED, type Outcome } from './share-stream.ts';
import { type PushSource, SharedPartitions } from './shared-partitions.ts';
import { sharedRecords } from './shared-records.ts';
import { SurplusJobs } from './surplus-jobs.ts';
import {
  type RunningJob,
  TIMEOUT_MS_MAX,
  type WorkerOptions,
  type WorkerPeers,
  type WorkerSettings,
  warnOfWorkerOptions,
  workerBackoffMs,
  workerSettings,
} from './worker-options.ts';
import type { GroupOfTopic, WorkerProtocol } from './worker-protocol.ts';

/** The state of a worker. */
export interface WorkerHealth extends Health {
  /** Number of jobs that are being handled. */
  readonly running: number;
  /** Time for which the oldest of them has run, in ms; 0 without one. Only the application knows how long is too long. */
  readonly longestMs: number;
  /** Only for a queue of `defineQueue`. It has no effect on `isReady` and `isLive`. */
  readonly schedules?: SchedulerHealth;
}

/**
 * Number of acknowledgements without a response above which the worker takes no more records. It bounds the records that
 * are handled again when the cluster cannot store acknowledgements.
 */
const UNCONFIRMED_MAX = 10_000;
/** Time for which `close` waits for the responses to the last acknowledgements. */
const CONFIRM_MS_MAX = 5_000;
const EXPIRED: Outcome = { ...ACCEPTED, isExpired: true };

/** The reason with which the signal of a job aborts when the time of its request is over. */
class ExpiredError extends MoldauError {
  constructor() {
    super('TIMED_OUT', 'the timeout of the request has passed, and its caller waits no longer');
  }
}

/**
 * Handles the records of a topic together with the other workers of its group. Created by `client.worker(...)`, and
 * begins at once. Each record is handled by one worker, which acknowledges it afterwards. When a worker fails, others
 * handle its records again. After a crash, a job runs alone for the last attempt that its group allows, so that a job
 * which kills the process does not use up the attempts of other jobs.
 */
export class Worker<K = Uint8Array, V = Uint8Array> {
  /** Resolves when the worker is closed. Rejects with the error if the queue cannot be set up or read. */
  readonly closed: Promise<void>;
  /**
   * Resolves when the queue is set up. With `from: 'latest'`, a new one gets every record that is sent from then on.
   * It waits for a topic that does not exist yet. Rejects like {@link closed}, and with CLOSED if the worker is closed before.
   */
  readonly ready: Promise<void>;
  readonly #source: ClientParts;
  readonly #of: GroupOfTopic;
  #settings: WorkerSettings;
  readonly #decoder: MessageDecoder<K, V>;
  /** Decodes and validates keys and values; only for a typed topic. */
  readonly #readFields: FieldsReader<K, V> | undefined;
  readonly #handler: (job: RunningJob<K, V>) => unknown;
  readonly #serving: ServingParts;
  readonly #protocol: WorkerProtocol;
  readonly #groupStart: GroupStart;
  readonly #deliveryLimit: DeliveryLimit;
  readonly #partitions: SharedPartitions;
  readonly #throttle: LogThrottle;
  readonly #ready: PromiseWithResolvers<void> = Promise.withResolvers();
  readonly #removeSignal: () => void;
  readonly #onClosed: () => void;
  readonly #isDefinedQueue: boolean;
  readonly #finished: PromiseWithResolvers<void> = Promise.withResolvers();
  readonly #held: HeldRecords;
  /** Records that arrived while all handlers were busy. Each broker has sent at most as many as were idle. */
  readonly #waiting: HeldRecord[] = [];
  readonly #surplus: SurplusJobs;
  /** Last attempts that wait for the running jobs. They come first. */
  readonly #lastAttempts: HeldRecord[] = [];
  /** Number of records whose batches are being decompressed. */
  #arriving = 0;
  /**
   * Number of reasons why no other job may start: arriving pushes that may have a last attempt, and last attempts that
   * run or whose acknowledgement is not confirmed.
   */
  #exclusive = 0;
  #running = 0;
  /** Resolved when the last handler has ended, and when the last acknowledgement is answered. */
  #settled: PromiseWithResolvers<void> = Promise.withResolvers();
  readonly #handlers: RunningHandlers;
  readonly #closeLimit: CloseLimit;
  #isClosing = false;
  /** Whether the close waits for handlers no longer. No job starts then, and the outcomes of handlers are void. */
  #isCutOff = false;
  /** The read of the declaration that is under way. Unreadable jobs share it. */
  #declaredAttempts: Promise<number> | undefined;
  #failure: MoldauError | undefined;

  /**
   * @internal Programs call `client.worker()`.
   * @throws MoldauError INVALID_ARGUMENT, UNSUPPORTED_VERSION
   */
  constructor(
    source: ClientParts,
    topic: string,
    options: WorkerOptions<K, V>,
    {
      handler,
      onClosed,
      readFields,
      setup,
      isDefinedQueue,
      peers,
      serving,
    }: {
      readonly serving: ServingParts;
      readonly peers: WorkerPeers;
      readonly setup: WorkerSetup;
      /** Whether the queue is one of `defineQueue`, whose handler has the promise of a value in each job. */
      readonly isDefinedQueue: boolean;
      readonly readFields?: FieldsReader<K, V> | undefined;
      readonly handler: (job: RunningJob<K, V>) => unknown;
      readonly onClosed: () => void;
    },
  ) {
    warnOfWorkerOptions(source.ports.logger, options);
    const settings = workerSettings(topic, options, handler);
    this.#of = { group: settings.group, topic };
    const protocol: WorkerProtocol = source.isKafka
      ? new KafkaProtocol(source, this.#of)
      : new GrpcProtocol(source, this.#of);
    this.#protocol = protocol;
    this.#settings = protocol.adapt(settings, options);
    const { key, value, signal } = options;
    this.#source = source;
    this.#handlers = new RunningHandlers(source.ports, 'worker');
    this.#closeLimit = new CloseLimit(source.ports.timers, (timeoutMs) => this.#cutOff(timeoutMs));
    this.#surplus = new SurplusJobs(source.ports.timers, this.#waiting, (held) => this.#held.settle(held, HANDED_BACK));
    this.#throttle = new LogThrottle(source.ports.timers);
    const warnOfFrame = frameWarning(source.ports.logger);
    this.#decoder = { key: codecOrBytes(key), value: codecOrBytes(value), onBadRecord: 'fail', warnOfFrame };
    this.#readFields = readFields;
    this.#serving = serving;
    this.#handler = tracedHandler(source.ports.tracing, this.#settings.group, handler);
    this.#onClosed = onClosed;
    this.#isDefinedQueue = isDefinedQueue;
    this.closed = this.#finished.promise.then(() => {
      if (this.#failure !== undefined) throw this.#failure;
    });
    // The failure is logged, so programs need not wait for it.
    this.closed.catch(() => undefined);
    this.ready = this.#ready.promise;
    this.ready.catch(() => undefined);
    this.#groupStart = new GroupStart(
      source,
      this.#of,
      { protocol, setup },
      {
        onChange: () => this.#partitions.assignmentChanged(),
        onReady: () => this.#ready.resolve(undefined),
        onSetUp: (fixed) => this.#adopt(options, fixed),
      },
    );
    this.#deliveryLimit = new DeliveryLimit(source.ports.clock, this.#groupStart.configs);
    this.#held = new HeldRecords(source.ports, this.#settings, {
      peers,
      sourceOf: (partition) => this.#partitions.sourceOf(partition),
      isDeleted: (topicId) => this.#partitions.isDeleted(topicId),
      warn: (event, held, fields) => this.#warnThrottled(event, { ...this.#fieldsOf(held), ...fields }),
      onEnded: (held) => {
        // Other jobs start only now. Had one killed the process earlier, the broker would give up this finished job.
        if (held.isLastAttempt && held.startedMs !== undefined) this.#exclusive--;
      },
      onAnswer: () => this.#startJobs(),
      onFailure: (error) => this.#fail(asFailure(error)),
    });
    const member = { ...this.#of, claimant: this.#held.claimant };
    this.#partitions = new SharedPartitions(source, member, protocol, {
      mayRead: (partition) => this.#groupStart.mayRead(partition) && protocol.isAssigned(partition),
      onPush: (push, from) => this.#onPush(push, from),
      createsTopic: () => setup.createsTopic && !this.#groupStart.isReady,
      onSources: () => this.#held.followSources(),
      mayClaim: (partition) => this.#held.mayClaim(partition),
      onTurn: () => this.#startJobs(),
      onFailure: (error) => this.#fail(error),
    });
    protocol.join(() => this.#partitions.assignmentChanged()).catch((error: unknown) => this.#fail(asFailure(error)));
    this.#groupStart.run().catch((error: unknown) => this.#fail(asFailure(error)));
    const onAbort = (): void => this.#beginClose();
    signal?.addEventListener('abort', onAbort, { once: true });
    this.#removeSignal = () => signal?.removeEventListener('abort', onAbort);
    if (signal?.aborted) onAbort();
    else this.#reportLoad();
  }

  /**
   * Takes no more records, and resolves when the running handlers have ended and their records are acknowledged. After
   * `timeoutMs` it aborts their signals, and hands their jobs back. With `drain: false` it aborts them at once, and their
   * attempts count. For a handler that waits for it, it resolves when the other handlers have ended.
   *
   * @throws MoldauError INVALID_ARGUMENT
   */
  close(options: CloseOptions = {}): Promise<void> {
    checkCloseOptions(this.#source.ports.logger, 'worker.close', options);
    this.#beginClose(options);
    return this.#handlers.awaitable(this.#finished.promise);
  }

  /** Takes the retries and the timeout that the options leave out from the cluster file. */
  #adopt({ retries }: Pick<WorkerOptions, 'retries'>, fixed: QueueDeclaration | undefined): void {
    const { attemptsMax, timeoutMs = fixed?.timeoutMs } = this.#settings;
    const deliveries = retries === undefined ? fixed?.deliveries : undefined;
    this.#settings = { ...this.#settings, attemptsMax: deliveries ?? attemptsMax, timeoutMs };
    this.#held.setTimeoutMs(timeoutMs);
  }

  #beginClose({ drain = true, timeoutMs }: CloseOptions = {}): void {
    this.#closeLimit.set(timeoutMs);
    if (!drain) this.#finish();
    if (!this.#isClosing) {
      this.#isClosing = true;
      this.#drain().catch((error: unknown) => this.#fail(asFailure(error)));
    }
  }

  /** Calls {@link close} at the end of the block of `await using`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** Returns the state for a probe, at once. */
  health(): WorkerHealth {
    const nowMs = this.#source.ports.clock.nowMs();
    let longestMs = 0;
    for (const { startedMs = nowMs } of this.#held.unfinished)
      longestMs = Math.max(longestMs, Math.round(nowMs - startedMs));
    return {
      ...this.#state(),
      running: this.#running,
      longestMs,
      ...(this.#isDefinedQueue && { schedules: { state: 'brokers', reason: '' } }),
    };
  }

  #state(): Health {
    const { metadata } = this.#source;
    if (this.#failure !== undefined) return health('failed', this.#failure.message);
    if (this.#isClosing) return health('closed', 'the worker is closed');
    if (!this.#groupStart.isReady) return health('starting', this.#groupStart.reason);
    return connectionHealth(metadata, this.#partitions.unread ?? this.#protocol.coordinatorFailure);
  }

  async #drain(): Promise<void> {
    this.#removeSignal();
    this.#groupStart.end();
    this.#ready.reject(this.#failure ?? new MoldauError('CLOSED', 'the worker was closed before it was ready'));
    this.#partitions.unsubscribe();
    this.#startJobs();
    // A record that is on its way when the stream ends would lose an attempt.
    await Promise.all([this.#partitions.lastPushes(), this.#protocol.leave()]);
    const { timers } = this.#source.ports;
    while (this.#arriving > 0 || (this.#jobCount > 0 && !this.#isCutOff)) await this.#nextSettled();
    this.#closeLimit.end();
    const late = (): MoldauError => new MoldauError('TIMED_OUT', 'the last acknowledgements were not answered');
    const untilMs = this.#source.ports.clock.nowMs() + CONFIRM_MS_MAX;
    while (this.#held.unconfirmed > 0) {
      const timeoutMs = untilMs - this.#source.ports.clock.nowMs();
      try {
        await within(timers, this.#nextSettled(), { timeoutMs, signal: undefined, late });
      } catch (err) {
        this.#source.ports.logger.warn('worker.unconfirmed', { ...this.#of, records: this.#held.unconfirmed, err });
        break;
      }
    }
    this.#finish();
  }

  get #jobCount(): number {
    return this.#running + this.#waiting.length + this.#lastAttempts.length;
  }

  /** Hands back the jobs that have not started. If the broker would count that as an attempt, they run while there is time. */
  #handBackWaiting(): void {
    for (const jobs of [this.#waiting, this.#lastAttempts]) {
      for (const held of jobs.splice(0)) {
        if (held.mayHandBack || this.#isCutOff) this.#handBack(held);
        else jobs.push(held);
      }
    }
  }

  #handBack(held: HeldRecord): void {
    if (!held.mayHandBack && !held.attempt.isLost) {
      const reason = 'the job was interrupted by the close, and the Kafka protocol counts every delivery';
      this.#warnThrottled('worker.attempt_used_up', { ...this.#fieldsOf(held), reason });
    }
    if (held.attempt.isLost) this.#held.drop(held);
    else this.#held.settle(held, HANDED_BACK);
  }

  #cutOff(timeoutMs: number): void {
    this.#isCutOff = true;
    if (this.#running > 0) {
      const reason = 'handlers have not ended, so their jobs run again: raise timeoutMs of close';
      this.#source.ports.logger.warn('worker.close_timed_out', {
        ...this.#of,
        timeoutMs,
        running: this.#running,
        reason,
      });
    }
    this.#startJobs();
    for (const held of this.#held.unfinished) {
      this.#handBack(held);
      held.attempt.close();
    }
  }

  #finish(): void {
    this.#isCutOff = true;
    this.#closeLimit.end();
    this.#surplus.close();
    this.#held.close();
    this.#partitions.close();
    this.#throttle.close();
    this.#onClosed();
    this.#finished.resolve(undefined);
  }

  #fail(error: MoldauError): void {
    this.#source.ports.logger.error('worker.failed', { ...this.#of, err: error });
    this.#failure ??= error;
    this.#beginClose();
  }

  #warnThrottled(event: string, fields: LogFields): void {
    this.#throttle.note(event, (count) => this.#source.ports.logger.warn(event, { ...fields, count }));
  }

  #nextSettled(): Promise<void> {
    this.#settled = Promise.withResolvers();
    return this.#settled.promise;
  }

  #onPush(push: SharePush, from: PushSource): void {
    const count = push.acquired.reduce((sum, { firstOffset, endOffset }) => sum + endOffset - firstOffset, 0);
    const lockedMs = this.#source.ports.clock.nowMs();
    const mayBeLast = this.#deliveryLimit.mayBeReached(push);
    this.#arriving += count;
    this.#exclusive += Number(mayBeLast);
    this.#reportLoad();
    const limit = mayBeLast ? this.#deliveryLimit.of(push) : Number.POSITIVE_INFINITY;
    Promise.all([sharedRecords(this.#source.ports, push), limit])
      .catch((error: unknown) => {
        // The broker releases these records when the worker has closed.
        this.#fail(asFailure(error));
        return [[], 0] as const;
      })
      .then(([records, deliveriesMax]) => {
        this.#arriving -= count;
        this.#exclusive -= Number(mayBeLast);
        for (const record of records) {
          const isLastAttempt = this.#deliveryLimit.runsAlone(push, deliveriesMax, from.partition, record);
          const isAtLimit = record.deliveryCount >= deliveriesMax;
          const held = this.#held.add(record, { push, from, lockedMs, isLastAttempt, isAtLimit });
          if (held?.record === 'absent') this.#held.settle(held, ACCEPTED);
          else if (held !== undefined) (isLastAttempt ? this.#lastAttempts : this.#waiting).push(held);
        }
        this.#startJobs();
      })
      .catch((error: unknown) => this.#fail(asFailure(error)));
  }

  /** Starts as many handlers as may run. */
  #startJobs(): void {
    if (this.#isClosing) this.#handBackWaiting();
    for (let held = this.#nextJob(); held !== undefined; held = this.#nextJob()) {
      if (this.#held.startOf(held) === 'never') continue;
      this.#running++;
      if (held.isLastAttempt) {
        this.#exclusive++;
        this.#partitions.lastAttemptFrom(held.from);
      }
      const call = this.#handlers.begin();
      const terms = typeof held.record === 'string' ? undefined : termsOf(held.record);
      (terms === undefined ? this.#handle(held, call) : this.#handleRequest(held, call, terms))
        .catch((error: unknown) => this.#fail(asFailure(error)))
        .finally(() => {
          this.#running--;
          this.#handlers.end(call);
          this.#startJobs();
        });
    }
    if (this.#running >= this.#settings.concurrency) this.#surplus.watch();
    this.#reportLoad();
    this.#settled.resolve(undefined);
  }

  #nextJob(): HeldRecord | undefined {
    if (this.#exclusive > 0) return undefined;
    if (this.#lastAttempts.length > 0) return this.#running === 0 ? this.#lastAttempts.shift() : undefined;
    if (this.#running >= this.#settings.concurrency || this.#partitions.holdsJobsBack) return undefined;
    return this.#waiting.shift();
  }

  #reportLoad(): void {
    const { concurrency } = this.#settings;
    const jobs = this.#running + this.#waiting.length + this.#arriving;
    const idle = Math.max(0, Math.min(concurrency - jobs, UNCONFIRMED_MAX - this.#held.unconfirmed));
    this.#partitions.setLoad({
      idle,
      isEmpty: jobs === 0,
      hasLastAttempt: this.#exclusive + this.#lastAttempts.length > 0,
    });
  }

  async #handleRequest(held: HeldRecord, call: HandlerCall, terms: RequestTerms): Promise<void> {
    const { ports } = this.#source;
    const warn = (event: string, err: unknown): void => this.#warnThrottled(event, { ...this.#fieldsOf(held), err });
    held.startedMs = ports.clock.nowMs();
    try {
      await this.#serving.clusterClock.synchronize();
    } catch (err) {
      warn('worker.job_interrupted', err);
      return this.#handBack(held);
    }
    const request = new ServedRequest(ports, this.#serving, terms, warn);
    return request.leftMs <= 0 ? this.#expire(held) : await this.#handle(held, call, request);
  }

  async #handle(held: HeldRecord, call: HandlerCall, request?: ServedRequest): Promise<void> {
    const attempt = held.deliveryCount;
    held.startedMs = this.#source.ports.clock.nowMs();
    let message: Message<K, V>;
    try {
      const at = { topic: this.#of.topic, partition: held.from.partition };
      const read = typeof held.record === 'string' ? undefined : this.#readFields?.(at, held.record);
      message = this.#decode(held, read instanceof Promise ? await read : read);
    } catch (err) {
      const attemptsMax = await this.#attemptsOfUnreadable(held);
      return this.#attemptFailed(held, err, 'worker.bad_record', attempt >= attemptsMax, request);
    }
    if (this.#isDefinedQueue && message.value === null) {
      const at = { topic: this.#of.topic, partition: held.from.partition };
      const text = `the record at offset ${held.offset} has no value, which a job needs`;
      return this.#giveUp(held, new MoldauError('BAD_RECORD', text, at), request);
    }
    // Time has passed if the schema is asynchronous, or if another handler has blocked the event loop.
    for (let start = this.#held.startOf(held); start !== 'now'; start = this.#held.startOf(held)) {
      if (start === 'never') return;
      await start;
    }
    const leftMs = request?.leftMs ?? Infinity;
    if (leftMs <= 0) return this.#expire(held);
    held.hasHandler = true;
    try {
      const result = await call.run(() =>
        this.#run(
          held,
          new AttemptedJob(message, attempt, held.attempt, {
            group: this.#of.group,
            record: held.record,
          }),
          leftMs,
        ),
      );
      // The reply comes first: after a crash between the two, the job runs and replies again.
      if (request !== undefined && mayReply(held)) await request.reply(result);
      this.#held.settle(held, ACCEPTED);
    } catch (err) {
      if (err instanceof ExpiredError) this.#expire(held);
      else if (this.#isClosing && !held.attempt.isLost && err instanceof MoldauError && err.code === 'CLOSED') {
        // The program has closed a producer or another client before this worker had ended.
        this.#warnThrottled('worker.job_interrupted', { ...this.#fieldsOf(held), err });
        this.#handBack(held);
      } else {
        // The run may have taken the lock of a later delivery. It keeps its retry if the group allows another one.
        const { attemptsMax } = this.#settings;
        const isLast = held.deliveryCount >= attemptsMax && (attempt >= attemptsMax || held.isAtLimit);
        await this.#attemptFailed(held, err, 'worker.handler_failed', isLast, request);
      }
    }
  }

  /**
   * Returns the attempts of a job that this worker cannot read. The job may be of a newer version, which has declared more
   * retries since this worker started. So the worker reads the declaration before it gives the job up.
   */
  async #attemptsOfUnreadable({ deliveryCount }: HeldRecord): Promise<number> {
    const { attemptsMax } = this.#settings;
    if (deliveryCount < attemptsMax) return attemptsMax;
    this.#declaredAttempts ??= this.#groupStart.configs.declaredAttempts(this.#of.topic).finally(() => {
      this.#declaredAttempts = undefined;
    });
    return Math.max(attemptsMax, await this.#declaredAttempts);
  }

  async #attemptFailed(
    held: HeldRecord,
    err: unknown,
    event: string,
    isLast: boolean,
    request?: ServedRequest,
  ): Promise<void> {
    const delayMs = workerBackoffMs(this.#settings.backoff, held.deliveryCount);
    const leftMs = request?.leftMs ?? Infinity;
    if (leftMs <= 0) return this.#expire(held);
    // A retry after the expiry would not run. Its wait would only hide the error from the caller, and hold back its key.
    if (isLast || delayMs >= leftMs) return await this.#giveUp(held, err, request);
    const error = cutError(errorText(err));
    if (!this.#held.settle(held, { ...ACCEPTED, outcome: 'release', delayMs, error })) return;
    this.#warnThrottled(event, { ...this.#fieldsOf(held), delayMs, err });
    this.#deliveryLimit.failed(held.from.partition, held);
  }

  #expire(held: HeldRecord): void {
    if (!this.#held.settle(held, EXPIRED)) return;
    this.#warnThrottled('worker.job_expired', { ...this.#fieldsOf(held), hasRun: held.hasHandler });
  }

  async #giveUp(held: HeldRecord, err: unknown, request: ServedRequest | undefined): Promise<void> {
    if (request !== undefined && mayReply(held)) await request.fail(err);
    const error = cutError(errorText(err));
    if (!this.#held.settle(held, { ...ACCEPTED, outcome: 'reject', error })) return;
    this.#source.ports.logger.error('worker.gave_up', { ...this.#fieldsOf(held), err });
  }

  /** @param leftMs time until the job expires */
  #run(held: HeldRecord, job: RunningJob<K, V>, leftMs: number): unknown {
    const timeoutMs = Math.min(this.#settings.timeoutMs ?? Infinity, Math.ceil(leftMs), TIMEOUT_MS_MAX);
    if (this.#settings.timeoutMs === undefined && leftMs === Infinity) return this.#handler(job);
    const late = (): MoldauError =>
      leftMs <= timeoutMs
        ? new ExpiredError()
        : new MoldauError('TIMED_OUT', `the job has run longer than its timeout of ${timeoutMs} ms`);
    const { ports } = this.#source;
    const onAbandoned = (reason: string): void =>
      ports.logger.error('worker.handler_abandoned', { ...this.#fieldsOf(held), reason });
    return held.attempt.within({ timeoutMs, late, onAbandoned }, () => this.#handler(job));
  }

  #fieldsOf({ from, offset, deliveryCount }: HeldRecord): LogFields {
    return { ...this.#of, partition: from.partition, offset, attempt: deliveryCount };
  }

  /** @throws MoldauError BAD_RECORD, CORRUPT_MESSAGE */
  #decode({ record, offset, from }: HeldRecord, fields: DecodedFields<K, V> | undefined): Message<K, V> {
    const at = { topic: this.#of.topic, partition: from.partition };
    const message = typeof record === 'string' ? undefined : decodeMessage(this.#decoder, at, record, fields);
    if (message !== undefined) return message;
    throw new MoldauError('CORRUPT_MESSAGE', `the record at offset ${offset} cannot be read`, at);
  }
}

/** Whether the end of the handler counts. One that saw its signal abort may have left its work undone. */
function mayReply({ attempt, outcome }: HeldRecord): boolean {
  return outcome === undefined && !attempt.isInterrupted;
}

function asFailure(error: unknown): MoldauError {
  if (error instanceof MoldauError) return error;
  return new MoldauError('UNKNOWN_SERVER_ERROR', `the worker failed: ${String(error)}`, { cause: error });
}
