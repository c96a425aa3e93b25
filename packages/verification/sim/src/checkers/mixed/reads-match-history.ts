import { type Invariant, violationReporter } from '../checker.ts';
import { eachAudit, surplus } from './each-audit.ts';

export const readsMatchHistory: Invariant = {
  name: 'mixed/reads-match-history',
  // Limits of the check: checked on the healed cluster, above what retention may delete; after an undelete or a loss of
  // records, the mirror may ask for a new copy.
  sentence:
    'A reader with read_committed gets the committed records of a topic at their offsets, or if compacted their last values, from the cluster, from each replica, and from its mirror.',
  create() {
    const check = violationReporter(readsMatchHistory.name);
    return eachAudit((audit) => {
      if (audit.kind !== 'read') return;
      const { where, expected, found } = audit;
      const [lacked, added] = [surplus({ all: expected, others: found }), surplus({ all: found, others: expected })];
      check(lacked.length + added.length === 0, () => `${where} lacks [${lacked}], and has [${added}]`);
    });
  },
};
