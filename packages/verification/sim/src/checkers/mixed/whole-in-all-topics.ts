import { type Invariant, violationReporter } from '../checker.ts';
import { eachAudit } from './each-audit.ts';

export const wholeInAllTopics: Invariant = {
  name: 'mixed/whole-in-all-topics',
  // Limits of the check: not for a record that an unclean election has lost, or left without its marker.
  sentence:
    'A transaction is committed in all its topics or in none, also if one of them was deleted and undeleted meanwhile.',
  create() {
    const check = violationReporter(wholeInAllTopics.name);
    return eachAudit((audit) => {
      if (audit.kind !== 'transaction') return;
      const { committed, aborted } = audit;
      check(committed.length === 0 || aborted.length === 0, () => `[${committed}] are committed, but not [${aborted}]`);
    });
  },
};
