import {
  type AbortSignalLike,
  type Codec,
  exponentialBackoffMs,
  type KnownOptions,
  kindOf,
  type Logger,
  warnOfUnknownOptions,
} from '@moldau/base';
import { checkObject, checkText } from '../../core/base/checks.ts';
import { MoldauError } from '../../core/base/errors.ts';
import { checkTopicName } from '../../core/base/topic-name.ts';
import type { JobSignal } from '../../core/ports/ports.ts';
import type { DelayText } from '../../core/records/delay-options.ts';
import type { Message } from '../../core/records/record.ts';
import type { JobSchedule } from '../schedules/schedule-types.ts';
import { durationMs } from '../sending/delays.ts';
import { BULLMQ_ADVICE } from './bullmq-advice.ts';

/** A record that a worker handles. */
export interface Job<K = Uint8Array, V = Uint8Array> extends Omit<Message<K, V>, 'bad'> {
  /** Number of deliveries to workers, including this one. Those to workers that crashed count, too. */
  readonly attempt: number;
}

/** A job as its handler gets it. `id` and `signal` are getters, which `{ ...job }` does not copy. */
export interface RunningJob<K = Uint8Array, V = Uint8Array> extends Job<K, V> {
  /** The id that its sender gave it, or else a unique one. It is the same in each attempt, and after a resend. */
  readonly id: string;
  /** The schedule and the tick that made the job; undefined for a job that was sent. */
  readonly schedule?: JobSchedule | undefined;
  /** Aborts after `timeout`, when a request expires, when the worker loses the job, and when `close` waits no longer. Its reason is a MoldauError. */
  readonly signal: JobSignal;
}

/** Options of `client.worker`. */
export interface WorkerOptions<K = Uint8Array, V = Uint8Array> {
  /** Name of the queue and of its share group. Each record of the topic is handled by one of its workers. */
  readonly group: string;
  /** Maximum number of records that this worker handles at the same time; default 1, at most 10,000. */
  readonly concurrency?: number;
  /** How often a record is delivered again after its handler threw; default 4. Then it becomes a dead letter. */
  readonly retries?: number;
  /** With `latest`, a new group skips the records that the topic already has. Not with `kafka://`. Default `earliest`. */
  readonly from?: 'earliest' | 'latest';
  /**
   * Topic for the records that are given up, with their errors. Its name must begin with `dlq.`, unless the cluster has
   * another prefix. The worker creates it. Default: the one that the group has, or else `dlq.GROUP`.
   */
  readonly deadLetterTopic?: string;
  /**
   * Time until a record whose handler threw is delivered again. Other records are handled meanwhile. The Kafka protocol
   * cannot delay a record: with `kafka://` addresses it is delivered again at once, and a backoff is rejected.
   */
  readonly backoff?: WorkerBackoff;
  /**
   * Longest time of one attempt, in ms or as text; at most 24 days. Then `job.signal` aborts, and the attempt counts as
   * failed. The worker waits 3 more seconds for the handler, and then goes on without it. A job keeps its lock while it
   * blocks the event loop for this time, up to an hour. Default: no limit.
   */
  readonly timeout?: number | DelayText;
  /**
   * With `key`, a job starts only when all earlier jobs with its key are finished. Not with `kafka://`.
   * Default: the order that the queue has.
   */
  readonly orderBy?: 'key';
  /** Codec of the keys; default bytes. If it rejects a record, the attempt has failed. */
  readonly key?: Codec<K>;
  /** Codec of the values; default bytes. If it rejects a record, the attempt has failed. */
  readonly value?: Codec<V>;
  /** Closes the worker, like `close()`. */
  readonly signal?: AbortSignalLike;
}

/** Options of a worker for a typed topic. */
export type TypedWorkerOptions = Omit<WorkerOptions, 'key' | 'value'>;

/** The wait before a failed job runs again. It doubles with each further attempt. */
export interface WorkerBackoff {
  /** Time before the second attempt, in ms; default 1,000. */
  readonly firstMs?: number;
  /** Longest time, in ms; default 600,000 (10 minutes), at most 30 days. */
  readonly maxMs?: number;
}

/** The options that a worker shares with a declared queue, with their defaults. */
interface JobRules {
  readonly attemptsMax: number;
  readonly deadLetterTopic: string | undefined;
  readonly backoff: Required<WorkerBackoff>;
  readonly timeoutMs: number | undefined;
  readonly orderBy: 'key' | undefined;
}

/** Options with their defaults. */
export interface WorkerSettings extends JobRules {
  readonly group: string;
  readonly concurrency: number;
}

/** Longest `timeout`: 24 days, which is about the longest timer of Node. */
export const TIMEOUT_MS_MAX: number = 24 * 86_400_000;
const CONCURRENCY_MAX = 10_000;
const BACKOFF_MS_MAX = 30 * 24 * 60 * 60_000;

/** @throws MoldauError INVALID_ARGUMENT */
export function workerSettings<K, V>(topic: string, options: WorkerOptions<K, V>, handler: unknown): WorkerSettings {
  checkText('topic', topic);
  if (typeof handler !== 'function')
    throw invalid(`the handler of a worker must be a function, not ${kindOf(handler)}`);
  const { group, concurrency = 1, from } = options;
  checkText('group', group);
  if (group === '') throw invalid('group must not be empty');
  if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > CONCURRENCY_MAX)
    throw invalid(`concurrency must be a whole number from 1 to ${CONCURRENCY_MAX}, not ${concurrency}`);
  if (from !== undefined && from !== 'earliest' && from !== 'latest')
    throw invalid(`from must be earliest or latest, not ${String(from)}`);
  return { ...jobRules(topic, options), group, concurrency };
}

/** @throws MoldauError INVALID_ARGUMENT */
export function jobRules(
  topic: string,
  options: Pick<WorkerOptions, 'retries' | 'backoff' | 'deadLetterTopic' | 'timeout' | 'orderBy'>,
): JobRules {
  const { retries = 4, backoff = {}, deadLetterTopic, timeout, orderBy } = options;
  if (!(retries >= 0)) throw invalid(`retries must be at least 0, not ${retries}`);
  if (deadLetterTopic !== undefined) checkTopicName(deadLetterTopic);
  if (deadLetterTopic === topic) throw invalid(`deadLetterTopic must be another topic than ${topic}, which is read`);
  checkObject('backoff', backoff);
  const { firstMs = 1_000, maxMs = 600_000 } = backoff;
  for (const [name, ms] of Object.entries({ firstMs, maxMs })) {
    if (!(ms >= 0 && ms <= BACKOFF_MS_MAX))
      throw invalid(`backoff.${name} must be from 0 to ${BACKOFF_MS_MAX} ms, not ${ms}`);
  }
  if (orderBy !== undefined && orderBy !== 'key') throw invalid(`orderBy must be 'key', not ${String(orderBy)}`);
  const timeoutMs = timeout === undefined ? undefined : durationMs('timeout', timeout, { min: 1, max: TIMEOUT_MS_MAX });
  return { attemptsMax: Math.floor(retries) + 1, deadLetterTopic, backoff: { firstMs, maxMs }, timeoutMs, orderBy };
}

const WORKER_OPTIONS: KnownOptions<keyof WorkerOptions> = {
  names: {
    group: true,
    concurrency: true,
    retries: true,
    backoff: true,
    timeout: true,
    orderBy: true,
    from: true,
    deadLetterTopic: true,
    key: true,
    value: true,
    signal: true,
  },
  renamed: { groupId: 'group', retry: 'retries', retryBackoffMs: 'backoff' },
  advice: {
    ...BULLMQ_ADVICE,
    fromBeginning: "use from: 'earliest' or 'latest'",
    isolation: 'a worker reads only committed records',
    autoOffsetReset: "use from: 'earliest' or 'latest'",
    attempts: 'use retries, which does not count the first attempt',
  },
};

export const BACKOFF_OPTIONS: KnownOptions<keyof WorkerBackoff> = {
  names: { firstMs: true, maxMs: true },
  renamed: { delay: 'firstMs', initialRetryTime: 'firstMs', maxRetryTime: 'maxMs' },
  advice: { type: 'the time always doubles; for a fixed one give firstMs and maxMs the same value' },
};

/** @throws MoldauError INVALID_ARGUMENT if the options are no object */
export function warnOfWorkerOptions<K, V>(logger: Logger, options: WorkerOptions<K, V>): void {
  checkObject('options', options);
  warnOfUnknownOptions(logger, 'worker', options, WORKER_OPTIONS);
  warnOfUnknownOptions(logger, 'backoff', options.backoff, BACKOFF_OPTIONS);
}

/** Returns the time until the next attempt, in ms, after this number of attempts (from 1). */
export function workerBackoffMs({ firstMs, maxMs }: Required<WorkerBackoff>, attempts: number): number {
  return Math.round(exponentialBackoffMs({ msMin: firstMs, msMax: maxMs }, attempts));
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}

/** The locks of all open workers of a client, which share its event loop. */
export type WorkerPeers = Set<{ isCatchingUp(nowMs: number): boolean }>;
