import { type Clock, stringifiable } from '@moldau/base';
import { newJobStamp, type RecordHeader, stampedJobId } from '@moldau/records';
import type { Admin } from '../../admin/admin.ts';
import type { BaseClient } from '../../admin/base-client.ts';
import { type AdminOptions, callOptions } from '../../admin/calls/admin-options.ts';
import type { JobChange, JobFate, JobFilter } from '../../admin/queues/job-types.ts';
import type { QueueCounts } from '../../admin/queues/queue-types.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { within } from '../../core/base/waiting.ts';
import { jobTimeOf } from '../../core/ports/ports.ts';
import { Producer, type ProducerPools } from '../../core/producer/producer.ts';
import type { RecordHook } from '../../core/producer/record-hook.ts';
import { type EncodedRecord, waitingFor } from '../../core/records/record.ts';
import { Caller } from '../requests/caller.ts';
import type { ClusterClock } from '../requests/cluster-clock.ts';
import { durationMs } from '../sending/delays.ts';
import { checkOptionNames, type DeclaredQueue } from './declared-queue.ts';
import { jobPartitionKey, jobRecord } from './job-record.ts';
import { type QueuedJobPage, queuedJob } from './listed-jobs.ts';
import { JOB_OPTIONS, type JobOptions, REQUEST_OPTIONS, type RequestOptions, type SentJob } from './queue-options.ts';
import { QueuePresence } from './queue-presence.ts';
import type { QueueParts } from './queue-setup.ts';
import { QueueSchedules, type SchedulesContext } from './schedules.ts';

const REQUEST_TIMEOUT_MS = 30_000;
/** Work that takes longer outlives most callers. */
const REQUEST_TIMEOUT_RANGE = { min: 1, max: 86_400_000 };

/** Objects that a queue shares with its client. */
export interface QueueContext extends QueueParts {
  readonly pools: ProducerPools;
  /** The hook of a plain producer, to which the queue adds its own steps. */
  readonly hook: RecordHook;
  readonly schedules: SchedulesContext;
  readonly client: BaseClient;
  readonly clusterClock: ClusterClock;
  readonly onClosed: () => void;
}

/**
 * Sends and manages the jobs of a declared queue. Created by `client.queue(...)`, and closed with its client. `send` takes
 * `Key` and `Value`; the next two types are what the schemas make of them, and `request` gives a `Result`.
 */
export class Queue<Key = string, Value = unknown, ReadKey = Key, ReadValue = Value, Result = unknown> {
  /** Jobs that the queue gets at set times. */
  readonly schedules: QueueSchedules<Key, Value>;
  readonly #context: QueueContext;
  readonly #declared: DeclaredQueue<unknown, ReadKey, unknown, ReadValue>;
  readonly #presence: QueuePresence;
  readonly #producer: Producer;
  /** Undefined without `result` in the declaration. */
  readonly #caller: Caller | undefined;
  readonly #clock: Clock;

  /** @internal Programs call `client.queue()`. */
  constructor(context: QueueContext, declared: DeclaredQueue<Key, ReadKey, Value, ReadValue, unknown, Result>) {
    const { source, registrations, pools, hook: plain } = context;
    this.#context = context;
    this.#declared = declared;
    this.#presence = new QueuePresence(context, declared);
    const setUp = () => this.#presence.check();
    this.schedules = new QueueSchedules({ ...context.schedules, declared, registrations, setUp });
    const { replies } = declared;
    this.#caller = replies && new Caller(context.client, context.clusterClock, { ...this.#names, replies, setUp });
    this.#clock = jobTimeOf(source.ports).clock;
    const hook: RecordHook = {
      prepare: (topic, encoded, given, options) => this.#asJob(plain.prepare(topic, encoded, given, options)),
      partitionKeyOf: (record) => jobPartitionKey({ rules: this.#presence }, record),
      onUnconfirmedIds: (topic) => plain.onUnconfirmedIds(topic),
    };
    const onClosed = (): void => this.#presence.close();
    this.#producer = new Producer({ ...source, registrations, pools, hook, onClosed }, {});
  }

  /**
   * Sends a job, and resolves when all in-sync replicas have it. The first call sets the queue up. The jobs of a partition
   * are stored in the order of the calls.
   *
   * @throws MoldauError by rejection: QUEUE_FULL, GROUP_ID_NOT_FOUND if the queue was deleted, and like `client.ensureQueue` and
   * `producer.send`
   */
  async send(value: Value, options: JobOptions<Key> = {}): Promise<SentJob> {
    checkOptionNames('queue.send', options, JOB_OPTIONS);
    return await this.#send(value, options);
  }

  /**
   * Sends a job, and resolves with what its handler has returned. The queue must be declared with `result`. After
   * `timeout` the job does not start any more, and the signal of a running handler aborts. `signal` only ends the waiting.
   * Unlike `send`, it encodes the value a little later, so do not change that object meanwhile.
   *
   * @throws MoldauError by rejection: JOB_FAILED with the error of the handler; after the timeout, TIMED_OUT if the job
   * has not run and OUTCOME_UNKNOWN if it may have; BAD_RECORD or MESSAGE_TOO_LARGE also for the result; and like {@link send}
   */
  async request(value: Value, options: RequestOptions<Key> = {}): Promise<Result> {
    checkOptionNames('queue.request', options, REQUEST_OPTIONS);
    if (this.#caller === undefined) {
      const message = `queue ${this.#declared.name} takes no requests: give defineQueue a schema or a codec as result`;
      throw new MoldauError('INVALID_ARGUMENT', message);
    }
    const { timeout = REQUEST_TIMEOUT_MS, signal, ...job } = options;
    const timeoutMs = durationMs('timeout', timeout, REQUEST_TIMEOUT_RANGE);
    const send = (headers: readonly RecordHeader[]): Promise<SentJob> => this.#send(value, job, headers);
    return (await this.#caller.request({ timeoutMs, signal, send })) as Result;
  }

  async #send(value: Value, options: JobOptions<Key>, ofRequest?: readonly RecordHeader[]): Promise<SentJob> {
    const { topic } = this.#declared;
    const { id, delay, at, signal } = options;
    const stamp = id === undefined ? newJobStamp(this.#context.source.ports.random) : '';
    const record = jobRecord(this.#declared, value, options, stamp, ofRequest);
    const sent = await this.#producer
      .send(topic, record, signal ? { delay, at, signal } : { delay, at })
      .catch((error: unknown) => this.#presence.explain(error));
    const { partition, offset } = sent;
    return stringifiable({
      id: id ?? stampedJobId(this.#names, sent, stamp),
      partition,
      offset,
      duplicate: id === undefined ? false : sent.duplicate,
    });
  }

  /**
   * Tells whether a job waits, runs, is done, has failed and why, was cancelled, or has expired. The end of a job is known for the
   * queue's `fateWindow`.
   *
   * @throws MoldauError like `admin.describeJob`
   */
  async job(id: string, options: AdminOptions = {}): Promise<JobFate> {
    return await (await this.#admin(options)).describeJob({ ...this.#names, id }, options);
  }

  /** Cancels a job that no worker has, and frees its id. @throws MoldauError like `admin.cancelJob` */
  async cancel(id: string, options: AdminOptions = {}): Promise<JobChange> {
    return await (await this.#admin(options)).cancelJob({ ...this.#names, id }, options);
  }

  /** Cancels all waiting and delayed jobs. Running jobs go on. @throws MoldauError like `admin.purgeQueue` */
  async purge(options: AdminOptions = {}): Promise<void> {
    await (await this.#admin(options)).purgeQueue(this.#names, options);
  }

  /** Ends the delay or the backoff of a job. @throws MoldauError like `admin.runJob` */
  async runNow(id: string, options: AdminOptions = {}): Promise<JobChange> {
    return await (await this.#admin(options)).runJob({ ...this.#names, id }, options);
  }

  /** Lets no further job start, on any worker, until {@link resume}. The queue still accepts jobs. */
  async pause(options: AdminOptions = {}): Promise<void> {
    await (await this.#admin(options)).pauseQueue(this.#declared.name, options);
  }

  /** Lets jobs start again after {@link pause}. */
  async resume(options: AdminOptions = {}): Promise<void> {
    await (await this.#admin(options)).resumeQueue(this.#declared.name, options);
  }

  /** Counts the jobs by their state. @throws MoldauError LEADER_NOT_AVAILABLE, and like `admin.describeQueues` */
  async counts(options: AdminOptions = {}): Promise<QueueCounts> {
    const { group, topic } = this.#names;
    const [found] = await (await this.#admin(options)).describeQueues([group], options);
    if (found?.counts !== undefined) return found.counts;
    const reason =
      found === undefined
        ? 'no broker shows it: check that this client may describe its group'
        : 'the leader of a partition has not answered: try again';
    throw new MoldauError('LEADER_NOT_AVAILABLE', `queue ${group} cannot be counted, because ${reason}`, { topic });
  }

  /** Returns a page of the unfinished jobs. @throws MoldauError like `admin.listJobs` */
  async jobs(
    filter: Omit<JobFilter, 'group' | 'topic'> = {},
    options: AdminOptions = {},
  ): Promise<QueuedJobPage<ReadKey, ReadValue>> {
    checkOptionNames('queue.jobs', filter, { names: { state: true, limit: true, after: true } });
    const { jobs, next } = await (await this.#admin(options)).listJobs({ ...filter, ...this.#names }, options);
    return { jobs: await Promise.all(jobs.map((job) => queuedJob(this.#declared.topic, job))), next };
  }

  /**
   * Accepts no more jobs, and delivers those that were sent, unless `drain` is false. Requests that wait fail with CLOSED.
   * The queue stays in the cluster.
   */
  async close(options: { readonly drain?: boolean } = {}): Promise<void> {
    this.#caller?.close();
    await this.#producer.close(options);
    this.#context.onClosed();
  }

  /** Calls {@link close} at the end of the block of `await using`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  get #names(): Pick<JobFilter, 'group' | 'topic'> {
    return { group: this.#declared.name, topic: this.#declared.topic.name };
  }

  /** Returns the admin when the queue is set up. */
  async #admin(options: AdminOptions): Promise<Admin> {
    const { admin, source } = this.#context;
    const { timeoutMs, signal } = callOptions(options);
    const late = (): MoldauError =>
      new MoldauError('TIMED_OUT', `queue ${this.#declared.name} was not set up within ${Math.ceil(timeoutMs)} ms`);
    const checked = this.#presence.check();
    const error = checked && (await within(source.ports.timers, checked, { timeoutMs, signal, late }));
    if (error !== undefined) throw error;
    return admin;
  }

  /**
   * Gives a record the timestamp of a job. While the queue is being set up, the job is `pending`
   * in the producer's buffer, which bounds the memory and keeps the order.
   */
  #asJob(record: EncodedRecord): EncodedRecord {
    const { data, hasCheckedId, partition, partitionKey, bytesMax, pending } = waitingFor(
      record,
      this.#presence.check(),
    );
    return { data, timestamp: this.#clock.wallMs(), hasCheckedId, partition, partitionKey, bytesMax, pending };
  }
}
