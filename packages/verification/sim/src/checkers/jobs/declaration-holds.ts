import type { JobEvent } from '../../ghost/job-history.ts';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachJobEvent } from './each-job-event.ts';

export const declarationHolds: Invariant = {
  name: 'jobs/declaration-holds',
  // Limits of the check: after a takeover, the version is judged when the new workers have started.
  sentence:
    'No config request and no older version of a program undoes the declaration of a queue. Its order, its window of ids and its dead letters without a retention stay, also in a restored cluster and after a failover.',
  create() {
    const check = violationReporter(declarationHolds.name);
    const latest = new Map<string, Extract<JobEvent, { kind: 'declared' }>>();
    return eachJobEvent((event) => {
      if (event.kind !== 'declared') return;
      const { queue, version, configs } = event;
      const before = latest.get(queue) ?? event;
      latest.set(queue, event);
      check((version ?? 0) >= (before.version ?? 1), () => `${queue} has version ${version} after ${before.version}`);
      const changed = configs.filter((each) => !before.configs.includes(each));
      check(changed.length === 0, () => `${queue} has got ${changed.join(', ')}`);
    });
  },
};
