import { isTarget, nameOf } from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const cancelledStaysCancelled: Invariant = {
  name: 'jobs/cancelled-stays-cancelled',
  // Limits of the check: of several jobs with the id, one must not have started.
  sentence:
    'No job is delivered after `cancel` has answered that it is cancelled, finished or unknown. A job that was cancelled without `mayHaveStarted` never reaches a handler, before or after.',
  create() {
    const check = violationReporter(cancelledStaysCancelled.name);
    return eachJobEvent((event, jobs) => {
      for (const call of jobs.alterations) {
        const { action, answer, queue, id } = call;
        if (action !== 'cancel' || answer === undefined || answer.outcome === 'running') continue;
        if (event.kind === 'delivered' && event.job.step < call.step && isTarget(event.job, call))
          check(
            event.delivery.since <= answer.step,
            () => `${nameOf(event.job)} is delivered after cancel has answered ${answer.outcome}`,
          );
        if (answer.outcome !== 'changed' || answer.mayHaveStarted) continue;
        if (event.kind === 'end' || (event.kind === 'altered' && event.alteration === call))
          check(
            jobs.targetsOf(call).some(({ attempts }) => attempts.length === 0),
            () => `${queue} ${id} has started, although it was cancelled without mayHaveStarted`,
          );
      }
    });
  },
};
