import type { RecordHeader } from '@moldau/records';

/** `waiting`: due, and no worker has it. `delayed`: waits for its time or a retry. `running`: a worker has it. */
export type JobState = 'waiting' | 'delayed' | 'running';

/** Selects the jobs of a queue. */
export interface JobFilter {
  readonly group: string;
  readonly topic: string;
  /** Default: all. */
  readonly state?: JobState | undefined;
  /** Maximum number of jobs in the page, 1 to 1,000; default 100. */
  readonly limit?: number | undefined;
  /** The `next` of the page before. */
  readonly after?: string | undefined;
}

/** Jobs in the order of partition and offset. */
export interface JobPage {
  readonly jobs: readonly ListedJob[];
  /** Undefined after the last page. Earlier pages can be short or empty, because their time and bytes are limited. */
  readonly next: string | undefined;
}

/** A job that is not finished. */
export interface ListedJob {
  /** The id that its sender gave it, or else its default id. */
  readonly id: string;
  readonly partition: number;
  readonly offset: bigint;
  readonly state: JobState;
  /** Unix time of the record, in ms. */
  readonly timestamp: number;
  /** Unix time in ms from which it may start. */
  readonly dueMs: number;
  /** Number of attempts so far, with the one that is running. */
  readonly attempts: number;
  /** Whether it waits for an earlier job of its key. Undefined if the broker has not read all earlier jobs. */
  readonly isHeld: boolean | undefined;
  readonly key: Uint8Array | null;
  /** The first 64 KiB. */
  readonly value: Uint8Array | null;
  /** Size of the whole value. */
  readonly valueBytes: number;
  readonly headers: readonly RecordHeader[];
}

/** One job of a queue. */
export interface JobName {
  readonly group: string;
  readonly topic: string;
  /** Its id, or `@PARTITION:OFFSET`. */
  readonly id: string;
  /** If the topic has another id, a change of the job fails with CONFLICT. */
  readonly expectedTopicId?: string | undefined;
}

/** The jobs that a purge cancels. */
export interface PurgedJobs extends Omit<JobName, 'id'> {
  /** For each partition, the offset from which the jobs stay. Default: the end offsets at the call. */
  readonly before?: readonly bigint[] | undefined;
}

/** What has become of a job. */
export interface JobFate {
  readonly id: string;
  /**
   * - `done`, `failed`, `cancelled`, `expired`: how it has ended.
   * - `finished`: it has ended, and the queue no longer knows how.
   * - `unknown`: the queue has no job with this id, or has forgotten it. All further fields are then missing.
   */
  readonly state: JobState | 'done' | 'failed' | 'cancelled' | 'expired' | 'finished' | 'unknown';
  readonly partition?: number;
  readonly offset?: bigint;
  /** Number of attempts, of a job that is unfinished or has a dead letter. */
  readonly attempts?: number;
  /** Unix time in ms from which an unfinished job may start. */
  readonly dueMs?: number;
  /** Why it has failed. Missing when its dead letter was discarded. */
  readonly error?: string;
}

/** The result of cancelling a job, or of running it now. */
export interface JobChange {
  /**
   * - `changed`: the job is cancelled, or due now. The other outcomes have changed nothing.
   * - `running`: a worker has it.
   * - `finished`: it is done, given up or cancelled. If a broker fails during a call that cancels, that call itself may have cancelled it.
   * - `held`: it cannot run before an earlier job of its key.
   * - `unknown`: the queue has no job with this id.
   */
  readonly outcome: 'changed' | 'running' | 'finished' | 'held' | 'unknown';
  /** Whether it was tried before, or an earlier leader of its partition may have given it to a worker. */
  readonly mayHaveStarted: boolean;
}
