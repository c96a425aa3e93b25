import {
  type GhostJob,
  isGivenUp,
  isTarget,
  type JobEvent,
  type JobHistory,
  nameOf,
  placeId,
  type Send,
} from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const oneJobPerId: Invariant = {
  name: 'jobs/one-job-per-id',
  // Limits of the check: a retried duplicate may get `duplicate: undefined` once retention has deleted the first job;
  // offsets without a record are compared with the duplicates by their number.
  sentence:
    'A queue accepts an id once in its window, and again after its job has failed or is cancelled. A send makes at most one job. An offset is replicated without a record only for a duplicate. A sender is told the offset of its job, or that it is a duplicate and the offset of the job in whose window it fell.',
  create() {
    const check = violationReporter(oneJobPerId.name);
    return eachJobEvent((event, jobs) => {
      if (event.kind === 'stored' && event.job.tick === undefined) {
        const { job, wallMs } = event;
        const twin = jobs.all.find((other) => other.step < job.step && repeats(job, other, jobs));
        check(twin === undefined, () => `${nameOf(job)} with the id ${job.id} repeats ${twin && nameOf(twin)}`);
        check(
          job.timeMs >= (jobs.sends.get(job.value)?.wallMs ?? Infinity) && job.timeMs <= wallMs,
          () => `${nameOf(job)} has the time ${job.timeMs}, at which it was not on its way`,
        );
      } else if (event.kind === 'answered') {
        const told = event.duplicate ? 'a duplicate of' : 'stored at';
        check(isTrue(event, jobs), () => `the sender is told that ${event.send.value} is ${told} ${placeId(event)}`);
      } else if (event.kind === 'gap' || event.kind === 'end') {
        const gaps = jobs.events.filter(({ kind }) => kind === 'gap').length;
        const duplicates = [...jobs.sends.values()].filter((send) => firstJobs(send, jobs).length > 0).length;
        check(gaps <= duplicates, () => `${gaps} offsets have no record, but only ${duplicates} sends are duplicates`);
      }
    });
  },
};

function repeats(job: GhostJob, earlier: GhostJob, jobs: JobHistory): boolean {
  const isInWindow = job.id !== undefined && job.id === earlier.id && job.timeMs - earlier.timeMs < jobs.idWindowMs;
  return (
    job.queue === earlier.queue &&
    (job.value === earlier.value || (isInWindow && !jobs.mayBeAltered(earlier, 'cancel') && !isGivenUp(earlier)))
  );
}

function isTrue(answer: Extract<JobEvent, { kind: 'answered' }>, jobs: JobHistory): boolean {
  const { send, duplicate } = answer;
  const job = jobs.at(send.queue, answer);
  if (job !== undefined)
    return duplicate ? firstJobs(send, jobs).includes(job) && !wasFreed(job, send, jobs) : job.value === send.value;
  // Once retention has deleted the first job, a new leader cannot tell that a retry was a duplicate, and says so.
  return duplicate === undefined && firstJobs(send, jobs).some(({ isDeleted }) => isDeleted());
}

/** Returns whether the job was surely cancelled before the send began. */
function wasFreed(job: GhostJob, send: Send, jobs: JobHistory): boolean {
  return jobs.alterations.some((call) => {
    const { action, answer } = call;
    const isEarlier = action === 'cancel' && answer?.outcome === 'changed' && answer.step < send.step;
    return isEarlier && isTarget(job, call) && jobs.targetsOf(call).length === 1;
  });
}

/** Returns the jobs for which a send may have been dropped; none if it has made a job. */
function firstJobs({ queue, id, value, wallMs }: Send, { all, idWindowMs }: JobHistory): GhostJob[] {
  const same = id === undefined ? [] : all.filter((job) => job.id === id && job.queue.name === queue);
  return same.some((job) => job.value === value) ? [] : same.filter(({ timeMs }) => wallMs - timeMs < idWindowMs);
}
