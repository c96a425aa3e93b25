import type { AbortSignalLike } from '@moldau/base';
import { expireJobs } from '../../admin/queues/job-admin.ts';
import type { JobName } from '../../admin/queues/job-types.ts';
import type { ClientParts } from '../../core/cluster/client-parts.ts';

/** Time for a call to the leader. Each job of the call adds a ms. */
const CALL_MS = 1_000;
const CALL_JOBS_MAX = 1_000;

interface LateJob {
  readonly offset: number;
  readonly sinceMs: number;
  readonly isUnrun: PromiseWithResolvers<boolean>;
}

/** Ends the jobs of requests that have timed out. A partition has one call at a time, which takes all jobs that wait. */
export class LateJobs {
  readonly #source: ClientParts;
  readonly #queue: Omit<JobName, 'id'>;
  readonly #signal: AbortSignalLike;
  /** The jobs that wait for the next call, by the partitions that have one under way. */
  readonly #waiting = new Map<number, LateJob[]>();

  constructor(source: ClientParts, queue: Omit<JobName, 'id'>, signal: AbortSignalLike) {
    this.#source = source;
    this.#queue = queue;
    this.#signal = signal;
  }

  /** Returns whether the job is certain not to have run. @throws MoldauError if its leader could not be asked */
  expire({ partition, offset }: { readonly partition: number; readonly offset: bigint }): Promise<boolean> {
    const job = {
      offset: Number(offset),
      sinceMs: this.#source.ports.clock.nowMs(),
      isUnrun: Promise.withResolvers<boolean>(),
    };
    const waiting = this.#waiting.get(partition);
    if (waiting === undefined) this.#askNext(partition, [job]);
    else waiting.push(job);
    return job.isUnrun.promise;
  }

  #askNext(partition: number, waiting: LateJob[]): void {
    const jobs = waiting.splice(0, CALL_JOBS_MAX);
    if (jobs.length === 0) {
      this.#waiting.delete(partition);
      return;
    }
    this.#waiting.set(partition, waiting);
    const limits = { timeoutMs: CALL_MS + jobs.length, signal: this.#signal };
    const offsets = jobs.map(({ offset }) => offset);
    expireJobs(this.#source, { ...this.#queue, partition }, offsets, limits).then(
      (areUnrun) => {
        for (const [index, { isUnrun }] of jobs.entries()) isUnrun.resolve(areUnrun[index] === true);
        this.#askNext(partition, waiting);
      },
      (error: unknown) => {
        // In an outage, those that have waited for as long as a call do not wait for one failure after the other.
        const overdueMs = this.#source.ports.clock.nowMs() - CALL_MS;
        const overdue = waiting.splice(0, waiting.findLastIndex(({ sinceMs }) => sinceMs <= overdueMs) + 1);
        for (const { isUnrun } of [...jobs, ...overdue]) isUnrun.reject(error);
        this.#askNext(partition, waiting);
      },
    );
  }
}
