import { type Invariant, violationReporter } from '../checker.ts';
import { eachAudit, surplus } from './each-audit.ts';

export const resultsMatchInput: Invariant = {
  name: 'mixed/results-match-input',
  // Limits of the check: an input that retention, compaction or an unclean election has taken may be there once, or not
  // at all.
  sentence: 'The state of an application of streams has each committed input exactly once, and no aborted one.',
  create() {
    const check = violationReporter(resultsMatchInput.name);
    return eachAudit((audit) => {
      if (audit.kind !== 'results') return;
      const { due, allowed, found } = audit;
      const [lacked, added] = [surplus({ all: due, others: found }), surplus({ all: found, others: allowed })];
      check(added.length === 0, () => `the results have [${added}] too often`);
      check(lacked.length === 0, () => `the results lack [${lacked}]`);
    });
  },
};
