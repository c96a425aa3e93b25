import { nameOf } from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const noneIsEarly: Invariant = {
  name: 'jobs/none-is-early',
  // Limits of the check: not the backoff of a retry.
  sentence: 'No job is delivered before the time that its sender has asked for, unless `runNow` was called for it.',
  create() {
    const check = violationReporter(noneIsEarly.name);
    return eachJobEvent((event, jobs) => {
      if (event.kind !== 'delivered') return;
      const { job, delivery } = event;
      const earlyMs = (jobs.sends.get(job.value)?.dueMs ?? 0) - delivery.wallMs;
      check(earlyMs <= 0 || jobs.mayBeAltered(job, 'run'), () => `${nameOf(job)} is delivered ${earlyMs} ms early`);
    });
  },
};
