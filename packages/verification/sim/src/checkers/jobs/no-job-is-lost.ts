import { isGivenUp, nameOf, placeId } from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const noJobIsLost: Invariant = {
  name: 'jobs/no-job-is-lost',
  // Limits of the check: outcomes are checked on the healed cluster. In all checkers, a job counts as cancelled if a
  // call for it has no answer, was answered `changed` or `finished`, or has met several jobs with its id.
  sentence:
    'Each job is done by a handler, is cancelled, or gets a dead letter after its last retry. Handlers and dead letters get only committed jobs of their queue, with their key, value and id.',
  create() {
    const check = violationReporter(noJobIsLost.name);
    return eachJobEvent((event, jobs) => {
      if (event.kind === 'end') {
        const lost = jobs.all.filter((job) => !jobs.isSettled(job));
        check(lost.length === 0, () => `these jobs have no outcome: ${lost.map(nameOf).join(', ')}`);
      }
      if (event.kind !== 'started' && event.kind !== 'letter') return;
      const { kind, queue, key, value, id } = event;
      const job = jobs.at(queue, event);
      const what = `the ${kind === 'letter' ? 'dead letter' : 'handler'} of ${queue} ${placeId(event)}`;
      check(
        job?.value === value && job.key === key && job.id === id,
        () => `${what} has ${[key, value, id]}, but the queue has ${job ? [job.key, job.value, job.id] : 'no job'}`,
      );
      if (kind === 'letter' && job !== undefined) check(isGivenUp(job), () => `${what} comes before its last retry`);
    });
  },
};
