import type { Partition } from '../broker-view.ts';
import type { StoredQueue } from './stored-queues.ts';
import { UnfinishedJobs } from './unfinished-jobs.ts';

// The fate of a job is found through its record. A job that has waited beyond the retention would lose that record as
// soon as it ends. So retention goes by an earlier state of the queue, in which the job was still unfinished.

interface EarlierStates {
  /** Old enough to go by; undefined until this replica has watched the queue for long enough. */
  readonly ripe: UnfinishedJobs | undefined;
  readonly next: UnfinishedJobs;
  readonly nextReadMs: number;
}

/** Keeps the records of jobs that have ended within their queue's fate window. */
export class EndedJobs {
  readonly #earlier = new WeakMap<Partition, ReadonlyMap<string, EarlierStates>>();

  /** Returns the queues as they were that long ago, or earlier. */
  earlier(replica: Partition, queues: readonly StoredQueue[], wallMs: number): StoredQueue[] {
    const { config, highWatermark } = replica;
    const before = this.#earlier.get(replica);
    const after = new Map<string, EarlierStates>();
    this.#earlier.set(replica, after);
    return queues.map((queue) => {
      const { groupId, jobs, fates } = queue;
      const declared = config.queues.find(({ name }) => name === groupId);
      // A limit of bytes protects the disk, which matters more than a fate.
      if (fates === undefined || declared?.isStored !== true || config.retentionBytes >= 0) return queue;
      // A leader that writes a state notes the time once in each window. After two, nothing has ended within the last.
      const windows = (wallMs - fates.notedMs) / Math.max(declared.fateMs, config.jobIdWindowMs);
      let states = windows > 2 ? { ripe: jobs, next: jobs, nextReadMs: wallMs } : before?.get(groupId);
      if (states === undefined || wallMs - states.nextReadMs >= declared.fateMs)
        states = { ripe: states?.next, next: jobs, nextReadMs: wallMs };
      // A time in the future counts as the present.
      after.set(groupId, { ...states, nextReadMs: Math.min(states.nextReadMs, wallMs) });
      const startOffset = windows >= 1 ? fates.notedStart : fates.windowStart;
      return {
        ...queue,
        jobs: states.ripe ?? new UnfinishedJobs({ startOffset, batches: [] }, { first: 0, end: highWatermark }),
      };
    });
  }
}
