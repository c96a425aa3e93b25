import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const takeoverFinishesJobs: Invariant = {
  name: 'jobs/takeover-finishes-jobs',
  // Limits of the check: not the order of keys. A job that was finished while its restore point was made need not run.
  sentence:
    'After a restore or a failover, each unfinished job that was copied runs or gets its dead letter. A failed job has its letter or runs again, unless the failover was forced. A planned failover copies all jobs, and none that was done runs again.',
  create() {
    const check = violationReporter(takeoverFinishesJobs.name);
    return eachJobEvent((event) => {
      if (event.kind !== 'takeover') return;
      const { way, due, finished, failed, done, letters } = event;
      const isMissing = (name: string): boolean => !done.includes(name) && !letters.includes(name);
      check(!due.some(isMissing), () => `after a ${way}, [${due.filter(isMissing)}] do not run`);
      check(!failed.some(isMissing), () => `after a ${way}, [${failed.filter(isMissing)}] have no dead letters`);
      const repeated = finished.filter((name) => done.includes(name));
      check(repeated.length === 0, () => `after a ${way}, [${repeated}] run again`);
    });
  },
};
