/** A new queue with one worker. */
export interface Setup {
  readonly concurrency: number;
  /** Whether the jobs of one key run in order. Only Moldau has that. */
  readonly isOrdered?: boolean;
}

/** The wait of a job that has failed. */
export const BACKOFF_MS = 10;

/** The value of a job: about 200 bytes of JSON. */
export interface Payload {
  readonly key: string;
  /** `performance.now()` of the application. */
  readonly sentMs: number;
  readonly text: string;
  readonly failsOnce?: boolean;
}

export interface BenchJob {
  readonly payload: Payload;
  readonly delayMs?: number;
}

/** Sends jobs in the fastest way of a library, and resolves when they are on the disk. */
type SendJobs = (jobs: readonly BenchJob[]) => Promise<unknown>;

export type JobHandler = (payload: Payload, isFirstAttempt: boolean) => void;

/** A queue and the processes of its servers. */
export interface DrivenQueue {
  readonly send: SendJobs;
  readonly pids: readonly number[];
}

export type OpenQueue = (setup: Setup, handle: JobHandler) => Promise<DrivenQueue>;
