import {
  type AbortSignalLike,
  exponentialBackoffMs,
  type KnownOptions,
  kindOf,
  type Logger,
  warnOfUnknownOptions,
} from '@moldau/base';
import { checkObject } from '../base/checks.ts';
import { MoldauError } from '../base/errors.ts';
import { checkTopicName } from '../base/topic-name.ts';
import type { Producer } from '../producer/producer.ts';

/**
 * How often a record is handled when something fails:
 *
 * - `at-least-once`: the offset is committed after the handler. Records whose offsets were not committed yet are handled
 *   again, by this member or by another one. So handlers must tolerate repetitions.
 * - `at-most-once`: the offset is committed before the handler. Records are lost if the process ends, or the handler
 *   throws, after the commit: up to `concurrency` records. Each record costs a commit, or a share of one.
 * - `exactly-once`: the handler gets a transaction, which also contains the offsets. If anything fails, all of it is
 *   aborted, and the records are handled again. Only what the handler sends in the transaction is exact: its other
 *   effects can be repeated. Consumers get the results after the commit, up to 100 ms after the first record or later.
 */
export type Delivery = 'at-least-once' | 'at-most-once' | 'exactly-once';

/** Options of {@link Consumer.run}. */
export interface RunOptions {
  /** Default `at-least-once`. The others need a group. */
  readonly delivery?: Exclude<Delivery, 'exactly-once'>;
  /** Maximum number of records that are handled at the same time; default 1, at most 10,000. */
  readonly concurrency?: number;
  /**
   * Which records are handled one after the other, in the order of the log: those of a partition, or only those with the
   * same key. With `key`, records without a key have no order. Default `partition`.
   */
  readonly orderBy?: 'partition' | 'key';
  /**
   * How often a record is handled again after its handler threw; default 0. Later records of the same partition or key
   * wait meanwhile. With `at-most-once` there are no retries.
   */
  readonly retries?: number;
  /** Time before the first retry of a record, in ms; default 100. It doubles with each further one, up to 30,000. */
  readonly retryBackoffMs?: number;
  /**
   * Topic for records whose handler has thrown after `retries`, and for those that cannot be decoded unless `onBadRecord`
   * is set to `skip` or `raw`. The run copies them there with their errors, and goes on. It creates the topic if it is
   * missing, and ends when that is full. Default: none, so that such a record ends the run.
   */
  readonly deadLetterTopic?: string;
  /** Ends the run without an error: it takes no more records, and resolves when the current handlers have finished. */
  readonly signal?: AbortSignalLike;
}

/**
 * Options of {@link Consumer.run} with transactions. The consumer needs `autoCommit: false`. `retries` counts the failed
 * transactions in succession. With a `deadLetterTopic` it also counts the failures of each record, and letters are part of
 * the transactions.
 */
export interface ExactlyOnceOptions<K, V> extends Omit<RunOptions, 'delivery'> {
  readonly delivery: 'exactly-once';
  /** Producer with a `transactionalId`. Each member needs its own id. Nothing else may use it during the run. */
  readonly producer: Producer<K, V>;
}

const RUN_OPTIONS: KnownOptions<keyof RunOptions> = {
  names: {
    delivery: true,
    concurrency: true,
    orderBy: true,
    retries: true,
    retryBackoffMs: true,
    deadLetterTopic: true,
    signal: true,
  },
  renamed: { partitionsConsumedConcurrently: 'concurrency', retry: 'retries', backoff: 'retryBackoffMs' },
  advice: {
    producer: "it needs delivery: 'exactly-once'",
    autoCommit: 'it is an option of client.consumer',
    autoCommitInterval: 'use autoCommitIntervalMs of client.consumer',
    autoCommitThreshold: 'use autoCommitIntervalMs of client.consumer',
    fromBeginning: 'use autoOffsetReset of client.consumer',
    eachMessage: 'the handler is the first argument of run',
    eachBatch: 'loop over consumer.batches()',
    eachBatchAutoResolve: 'loop over consumer.batches()',
  },
};

const EXACTLY_ONCE_OPTIONS: KnownOptions<keyof ExactlyOnceOptions<unknown, unknown>> = {
  ...RUN_OPTIONS,
  names: { ...RUN_OPTIONS.names, producer: true },
};

export function warnOfRunOptions<K, V>(logger: Logger, options: RunOptions | ExactlyOnceOptions<K, V>): void {
  if (isExactlyOnce(options)) warnOfUnknownOptions(logger, 'consumer.run', options, EXACTLY_ONCE_OPTIONS);
  else warnOfUnknownOptions(logger, 'consumer.run', options, RUN_OPTIONS);
}

export function isExactlyOnce<K, V>(
  options: RunOptions | ExactlyOnceOptions<K, V>,
): options is ExactlyOnceOptions<K, V> {
  return options.delivery === 'exactly-once';
}

/** Options with their defaults. */
export interface RunSettings
  extends Required<Omit<RunOptions, 'signal' | 'delivery' | 'deadLetterTopic'>>,
    Pick<RunOptions, 'signal'> {
  readonly deadLetterTopic: string | undefined;
  readonly delivery: Delivery;
}

const CONCURRENCY_MAX = 10_000;
const DELIVERIES: readonly Delivery[] = ['at-least-once', 'at-most-once', 'exactly-once'];
const RETRY_BACKOFF_MS_MAX = 30_000;

/** Returns the time before the next attempt, in ms, after this number of failed ones (from 1). */
export function retryWaitMs({ retryBackoffMs }: RunSettings, failedAttempts: number): number {
  return exponentialBackoffMs({ msMin: retryBackoffMs, msMax: RETRY_BACKOFF_MS_MAX }, failedAttempts);
}

/** @throws MoldauError INVALID_ARGUMENT */
export function runSettings<K, V>(handler: unknown, options: RunOptions | ExactlyOnceOptions<K, V>): RunSettings {
  if (typeof handler !== 'function') throw invalid(`the handler of a run must be a function, not ${kindOf(handler)}`);
  checkObject('options', options);
  const { delivery = 'at-least-once', concurrency = 1, orderBy = 'partition', signal } = options;
  const { retries = 0, retryBackoffMs = 100, deadLetterTopic } = options;
  if (deadLetterTopic !== undefined) checkTopicName(deadLetterTopic);
  if (!DELIVERIES.includes(delivery))
    throw invalid(`delivery must be one of ${DELIVERIES.join(', ')}, not ${String(delivery)}`);
  if (orderBy !== 'partition' && orderBy !== 'key')
    throw invalid(`orderBy must be partition or key, not ${String(orderBy)}`);
  if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > CONCURRENCY_MAX)
    throw invalid(`concurrency must be a whole number from 1 to ${CONCURRENCY_MAX}, not ${concurrency}`);
  if (!(retries >= 0)) throw invalid(`retries must be at least 0, not ${retries}`);
  if (!(retryBackoffMs >= 0)) throw invalid(`retryBackoffMs must be at least 0, not ${retryBackoffMs}`);
  if (delivery === 'at-most-once' && retries > 0)
    throw invalid('with delivery at-most-once a record is not handled again: leave out retries');
  if (isExactlyOnce(options) && !(options.producer instanceof Object))
    throw invalid('with delivery exactly-once the option producer is required: a producer with a transactionalId');
  return { delivery, concurrency, orderBy, retries, retryBackoffMs, deadLetterTopic, ...(signal && { signal }) };
}

function invalid(message: string): MoldauError {
  return new MoldauError('INVALID_ARGUMENT', message);
}
