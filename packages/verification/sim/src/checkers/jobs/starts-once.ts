import { hasFailed, nameOf } from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const startsOnce: Invariant = {
  name: 'jobs/starts-once',
  // Limits of the check: only the jobs of the calm time of a mixed seed.
  sentence:
    'Without faults, a job starts again only after its attempt has failed, and then as the next attempt. That also holds while brokers and workers restart gracefully, and within the timeout of its queue if a leader is killed or a worker blocks its event loop.',
  create() {
    const check = violationReporter(startsOnce.name);
    return eachJobEvent((event, jobs) => {
      const job = event.kind === 'started' ? jobs.at(event.queue, event) : undefined;
      if (job === undefined || job.step < (jobs.calm?.step ?? Infinity)) return;
      const { attempts } = job;
      check(
        attempts.slice(0, -1).every(hasFailed) && attempts.every(({ count }, index) => count === index + 1),
        () => `${nameOf(job)} has the attempts ${attempts.map(({ count, state }) => `${count} (${state})`).join(', ')}`,
      );
    });
  },
};
