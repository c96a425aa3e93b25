import { type Invariant, violationReporter } from '../checker.ts';
import { eachAudit } from './each-audit.ts';

export const jobsMatchInput: Invariant = {
  name: 'mixed/jobs-match-input',
  // Limits of the check: those of `results-match-input`.
  sentence: 'A share group with read_committed gets each committed record at least once, and no aborted one.',
  create() {
    const check = violationReporter(jobsMatchInput.name);
    return eachAudit((audit) => {
      if (audit.kind !== 'jobs') return;
      const { due, allowed, found } = audit;
      const [lacked, added] = [
        due.filter((job) => !found.includes(job)),
        found.filter((job) => !allowed.includes(job)),
      ];
      check(added.length === 0, () => `a worker got [${added}], which were never committed`);
      check(lacked.length === 0, () => `no worker got [${lacked}]`);
    });
  },
};
