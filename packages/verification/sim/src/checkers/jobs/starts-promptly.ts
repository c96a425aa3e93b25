import { getOrCreate } from '@moldau/base';
import { type GhostJob, isDone, type JobHistory, nameOf } from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';

/** It covers the 275 ms for which a new leader waits, and several round trips. */
const WAIT_MS_MAX = 500;

export const startsPromptly: Invariant = {
  name: 'jobs/starts-promptly',
  // Limits of the check: only first attempts, in the steady time of a mixed seed, and in queues without a rate limit.
  sentence:
    'Without faults, a job that is due and has no unfinished job of its key before it does not wait for half a second while a worker has room, whatever other jobs fail or take long.',
  create() {
    const check = violationReporter(startsPromptly.name);
    const readyMs = new Map<string, number>();
    return ({ ghost: { jobs }, nowMs }) => {
      if (jobs.calm?.kind !== 'steady') return;
      for (const job of jobs.all) {
        if (job.step < jobs.calm.step) continue;
        if (!waitsForWorker(job, jobs)) {
          readyMs.delete(nameOf(job));
          continue;
        }
        const sinceMs = getOrCreate(readyMs, nameOf(job), () => nowMs + delayOf(job, jobs));
        const idle = jobs.workers.find(
          ({ queue, roomSinceMs }) =>
            queue === job.queue.name && nowMs - Math.max(sinceMs, roomSinceMs()) > WAIT_MS_MAX,
        );
        check(
          idle === undefined,
          () =>
            `${nameOf(job)} has waited for ${Math.round(nowMs - sinceMs)} ms with ${job.deliveries.length} deliveries, while ${idle?.name} has room`,
        );
      }
    };
  },
};

function waitsForWorker(job: GhostJob, jobs: JobHistory): boolean {
  const { queue, key, offset, attempts } = job;
  if (attempts.length > 0 || queue.hasRateLimit || jobs.isSettled(job)) return false;
  if (!queue.isOrdered || key === undefined) return true;
  return jobs.all.every(
    (other) => other.queue !== queue || other.key !== key || other.offset >= offset || hasEnded(other, jobs),
  );
}

/** A call that cancels several jobs with one id may have missed one that runs. */
function hasEnded(job: GhostJob, jobs: JobHistory): boolean {
  const { hasLetter, attempts } = job;
  return hasLetter || isDone(job) || (attempts.length === 0 && jobs.isSettled(job));
}

function delayOf({ value }: GhostJob, { sends }: JobHistory): number {
  const send = sends.get(value);
  return send === undefined ? 0 : send.dueMs - send.wallMs;
}
