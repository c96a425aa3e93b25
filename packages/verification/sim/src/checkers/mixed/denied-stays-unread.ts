import { type Invariant, violationReporter } from '../checker.ts';
import { eachAudit } from './each-audit.ts';

export const deniedStaysUnread: Invariant = {
  name: 'mixed/denied-stays-unread',
  // Limits of the check: one user and one denial; the user tries the ways that `mixed/intruder.ts` has.
  sentence:
    'A user never reads a record that an ACL has denied: not from its topic, a share group, a fork, an undeleted topic or a mirror, and not after its name was used again.',
  create() {
    const check = violationReporter(deniedStaysUnread.name);
    const denied = new Set<string>();
    return eachAudit((audit) => {
      if (audit.kind === 'denied') denied.add(`${audit.user} ${audit.value}`);
      if (audit.kind !== 'shown') return;
      const { user, value, where } = audit;
      check(!denied.has(`${user} ${value}`), () => `${user} reads ${value} from ${where}`);
    });
  },
};
