import { assert, bigintsAsText, type Timer } from '@moldau/base';
import { jobIdOf, type RecordData, type RecordHeader, withoutJobHeaders } from '@moldau/records';
import { MoldauError } from '../../core/base/errors.ts';
import { type ClientPorts, type JobAborter, type JobSignal, jobTimeOf, newJobAborter } from '../../core/ports/ports.ts';
import type { Message } from '../../core/records/record.ts';
import type { JobSchedule } from '../schedules/schedule-types.ts';
import { scheduleOf } from '../schedules/scheduled-job.ts';
import type { SharedRecord } from './shared-records.ts';
import type { RunningJob } from './worker-options.ts';

/** Time that a handler gets to end after its timeout. Waiting without a limit would let one job stop its worker. */
const GRACE_MS = 3_000;

/**
 * One delivery of a job to this worker, with its abort signal. It is lost when the worker may no longer hold its lock.
 */
export class Attempt {
  readonly #ports: ClientPorts;
  #controller: JobAborter | undefined;
  #reason: MoldauError | undefined;
  #isLost = false;
  #timer: Timer | undefined;

  constructor(ports: ClientPorts) {
    this.#ports = ports;
  }

  /** The value of `job.signal`. It is created when it is first read, because most handlers never read it. */
  get signal(): JobSignal {
    this.#controller ??= newJobAborter(this.#ports);
    if (this.#reason !== undefined) this.#controller.abort(this.#reason);
    return this.#controller.signal;
  }

  /** Whether another worker may have the job. */
  get isLost(): boolean {
    return this.#isLost;
  }

  lose(reason: MoldauError): void {
    this.#isLost = true;
    this.#abort(reason);
  }

  /** Whether the handler may have ended early because of the loss. */
  get isInterrupted(): boolean {
    return this.#isLost && this.#controller !== undefined;
  }

  /** Undoes a loss of which the handler cannot know, because the worker holds the lock again. */
  regain(): void {
    if (this.isInterrupted) return;
    this.#isLost = false;
    if (this.#reason?.code !== 'TIMED_OUT') this.#reason = undefined;
  }

  /** Marks the job as lost, and cancels the timer, which would keep the process alive. */
  close(): void {
    this.#timer?.cancel();
    this.lose(new MoldauError('CLOSED', 'the worker was closed without waiting for its jobs'));
  }

  /**
   * Runs the handler, and returns its result. After the timeout the attempt fails, however the handler ends.
   *
   * @param limit `late` makes the error of the timeout, and `onAbandoned` is called if the attempt fails while the handler still runs
   * @throws the error of the handler, or that of `late`
   */
  async within(
    limit: {
      readonly timeoutMs: number;
      readonly late: () => MoldauError;
      readonly onAbandoned: (reason: string) => void;
    },
    handle: () => unknown,
  ): Promise<unknown> {
    const { timers } = jobTimeOf(this.#ports);
    let late: MoldauError | undefined;
    const abandoned = new Promise<void>((resolve) => {
      this.#timer = timers.after(limit.timeoutMs, () => {
        late = limit.late();
        this.#timer = timers.after(GRACE_MS, () => {
          limit.onAbandoned(
            `the handler still runs ${GRACE_MS} ms after its timeout, and later jobs may run beside it: make it end when job.signal aborts`,
          );
          resolve();
        });
        this.#abort(late);
      });
    });
    let result: unknown;
    try {
      result = await Promise.race([handle(), abandoned]);
    } catch (error) {
      throw late ?? error;
    } finally {
      this.#timer?.cancel();
    }
    if (late !== undefined) throw late;
    return result;
  }

  #abort(reason: MoldauError): void {
    this.#reason ??= reason;
    this.#controller?.abort(this.#reason);
  }
}

/** The record of a job as the log has it, and the group that runs it. */
interface JobSource<Read = RecordData> {
  readonly group: string;
  readonly record: Read;
}

/** The argument of a handler. `id` and `signal` are getters, so they cost nothing until they are read. */
export class AttemptedJob<K, V> implements RunningJob<K, V> {
  readonly topic: string;
  readonly partition: number;
  readonly offset: bigint;
  readonly timestamp: number;
  readonly key: K | null;
  readonly value: V | null;
  readonly headers: readonly RecordHeader[];
  readonly attempt: number;
  readonly #of: Attempt;
  readonly #stored: JobSource;
  #id: string | undefined;

  constructor(
    message: Message<K, V>,
    deliveryCount: number,
    of: Attempt,
    { group, record }: JobSource<SharedRecord['record']>,
  ) {
    assert(typeof record !== 'string', 'the record of a job was read');
    this.topic = message.topic;
    this.partition = message.partition;
    this.offset = message.offset;
    this.timestamp = message.timestamp;
    this.key = message.key;
    this.value = message.value;
    this.headers = withoutJobHeaders(message.headers);
    this.#stored = { group, record };
    this.attempt = deliveryCount;
    this.#of = of;
  }

  get schedule(): JobSchedule | undefined {
    return scheduleOf(this.#stored.record.headers);
  }

  get id(): string {
    const { topic, partition, offset, timestamp } = this;
    const { group, record } = this.#stored;
    this.#id ??= jobIdOf({ group, topic }, { ...record, partition, offset, timestamp });
    return this.#id;
  }

  get signal(): JobSignal {
    return this.#of.signal;
  }

  toJSON(): object {
    return bigintsAsText({ ...this, id: this.id, schedule: this.schedule });
  }
}
