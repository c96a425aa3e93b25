import { checkKeys } from '@moldau/history';
import { type Invariant, violationReporter } from '../checker.ts';
import { eachAudit } from './each-audit.ts';

export const keysAreLinearizable: Invariant = {
  name: 'mixed/keys-are-linearizable',
  // Limits of the check: checked on the healed cluster; the topics of the race have no unclean election, restore or failover.
  sentence:
    'Each read by key, conditional append and conflict takes effect at one moment between its call and its return, in the order of the log. An append is in the log whole and once, or not at all.',
  create() {
    const check = violationReporter(keysAreLinearizable.name);
    return eachAudit((audit) => {
      if (audit.kind !== 'keys') return;
      const [first] = checkKeys(audit.operations, audit.log);
      check(first === undefined, () => `${first?.kind}: ${first?.message}`);
    });
  },
};
