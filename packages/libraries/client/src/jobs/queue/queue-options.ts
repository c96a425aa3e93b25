import type { KnownOptions } from '@moldau/base';
import type { SendOptions } from '../../core/producer/producer-options.ts';
import type { DelayText } from '../../core/records/delay-options.ts';
import type { HeadersInit } from '../../core/records/record.ts';
import { BULLMQ_ADVICE } from '../worker/bullmq-advice.ts';
import type { RunningJob, WorkerOptions } from '../worker/worker-options.ts';

/** Options of `queue.send`. */
export interface JobOptions<Key = string> extends SendOptions {
  /** Key of the job. With `orderBy: 'key'`, jobs with the same key run one after the other. */
  readonly key?: Key | null | undefined;
  /**
   * Id of the job; by default a unique one. A second job with this id within `idWindow` is dropped. With `orderBy:
   * 'key'`, each key has its own ids.
   */
  readonly id?: string | undefined;
  readonly headers?: HeadersInit | undefined;
}

/** Options of `queue.request`. */
export interface RequestOptions<Key = string> extends Pick<JobOptions<Key>, 'key' | 'headers' | 'signal'> {
  /** Time for the whole request with all its attempts, in ms or as text. Then the job expires. Default 30 s, at most a day. */
  readonly timeout?: number | DelayText | undefined;
}

/** A job that the cluster has stored. */
export interface SentJob {
  readonly id: string;
  readonly partition: number;
  readonly offset: bigint;
  /**
   * Whether the job was dropped because of its id. `offset` is then that of the first job. Undefined if the broker could
   * not tell: after a very late retry, or when the queue has just been deleted.
   */
  readonly duplicate: boolean | undefined;
}

/** A job of a declared queue. It always has a value. */
export interface QueueJob<K = string, V = unknown> extends RunningJob<K, V> {
  readonly value: V;
}

/** Options of a worker for a declared queue. All others are in the declaration. */
export type QueueWorkerOptions = Pick<WorkerOptions, 'concurrency' | 'signal'>;

const ADVICE = {
  ...BULLMQ_ADVICE,
  ...Object.fromEntries(
    ['retries', 'backoff', 'timeout', 'orderBy', 'rateLimit', 'deadLetterTopic', 'from'].map((name) => [
      name,
      'it is an option of defineQueue',
    ]),
  ),
};

export const JOB_OPTIONS: KnownOptions<keyof JobOptions> = {
  names: { key: true, id: true, headers: true, delay: true, at: true, signal: true },
  advice: ADVICE,
};

const NO_DELAY = 'a request runs at once; for a job that waits, use queue.send';

export const REQUEST_OPTIONS: KnownOptions<keyof RequestOptions> = {
  names: { key: true, headers: true, timeout: true, signal: true },
  renamed: { timeoutMs: 'timeout' },
  advice: {
    ...ADVICE,
    id: 'a request that was dropped as a duplicate would get no reply; put an idempotency key into its value',
    delay: NO_DELAY,
    at: NO_DELAY,
  },
};

export const QUEUE_WORKER_OPTIONS: KnownOptions<keyof QueueWorkerOptions> = {
  names: { concurrency: true, signal: true },
  advice: {
    ...ADVICE,
    group: 'the group has the name of the queue; for a second group, declare a second queue on the same topic',
  },
};
