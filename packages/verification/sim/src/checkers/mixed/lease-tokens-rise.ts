import { type Invariant, violationReporter } from '../checker.ts';
import { eachAudit } from './each-audit.ts';

export const leaseTokensRise: Invariant = {
  name: 'mixed/lease-tokens-rise',
  sentence: 'Each holder of a lease begins with a higher token than the one before it.',
  create() {
    const check = violationReporter(leaseTokensRise.name);
    let last = -1n;
    return eachAudit((audit) => {
      if (audit.kind !== 'lease') return;
      check(audit.token > last, () => `the token ${audit.token} follows ${last}`);
      last = audit.token;
    });
  },
};
