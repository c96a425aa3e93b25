import { unreachable } from '@moldau/base';
import { isDone, isGivenUp, type JobEvent, type JobHistory, nameOf } from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const fatesAreTrue: Invariant = {
  name: 'jobs/fates-are-true',
  // Limits of the check: a sample of the jobs. Waiting, delayed and running are not told apart.
  sentence:
    'A job is reported as done, failed or cancelled only if it is, and as unfinished only until it has ended. A failed job with a dead letter has its reason. No fate is forgotten within its window, also not in a planned failover.',
  create() {
    const check = violationReporter(fatesAreTrue.name);
    return eachJobEvent((event, jobs) => {
      if (event.kind !== 'told') return;
      const { job, fate, hasEnded } = event;
      const attempts = job.attempts.map(({ state }) => state);
      check(isTrue(event, jobs), () => `${nameOf(job)} is reported as ${fate.state}, after the attempts [${attempts}]`);
      if (fate.state === 'failed' && hasEnded && job.hasLetter)
        check(Boolean(fate.error), () => `${nameOf(job)} has failed without a reason`);
    });
  },
};

function isTrue(
  { job, fate: { state }, hasEnded, wallMs }: Extract<JobEvent, { kind: 'told' }>,
  jobs: JobHistory,
): boolean {
  switch (state) {
    case 'waiting':
    case 'delayed':
    case 'running':
      return !hasEnded;
    case 'done':
      return isDone(job) && !job.hasLetter;
    case 'failed':
      return isGivenUp(job);
    case 'cancelled':
      return jobs.mayBeAltered(job, 'cancel') && !job.hasLetter;
    // The jobs of a simulation are no requests.
    case 'expired':
      return false;
    case 'finished':
    case 'unknown':
      return jobs.isSettled(job) && wallMs - job.timeMs >= jobs.fateWindowMs;
    default:
      return unreachable(state);
  }
}
