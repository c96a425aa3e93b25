import { type Invariant, violationReporter } from '../checker.ts';
import { eachAudit } from './each-audit.ts';

export const deniedStaysUnwritten: Invariant = {
  name: 'mixed/denied-stays-unwritten',
  // Limits of the check: one user and one denial, after the faults have ended; only requests that were answered.
  sentence:
    'A user whom an ACL denies writing to a topic never puts records there, neither by a fork nor by an undelete.',
  create() {
    const check = violationReporter(deniedStaysUnwritten.name);
    const denied = new Set<string>();
    return eachAudit((audit) => {
      if (audit.kind === 'write-denied') denied.add(`${audit.user} ${audit.topic}`);
      if (audit.kind !== 'written') return;
      const { user, topic, way } = audit;
      check(!denied.has(`${user} ${topic}`), () => `${user} writes to ${topic} by ${way}`);
    });
  },
};
