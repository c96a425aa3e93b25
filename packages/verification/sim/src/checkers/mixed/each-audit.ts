import type { Audit } from '../../ghost/audits.ts';
import type { Observation } from '../../observation.ts';

/** Returns a checker that judges each audit once. */
export function eachAudit(judge: (audit: Audit) => void): (observation: Observation) => void {
  let next = 0;
  return ({ ghost: { audits } }) => {
    for (const audit of next < audits.length ? audits.slice(next) : []) judge(audit);
    next = audits.length;
  };
}

/** Returns the names that `all` has more often than `others`. */
export function surplus({ all, others }: Readonly<Record<'all' | 'others', readonly string[]>>): string[] {
  const left = [...others];
  return all.filter((name) => {
    const at = left.indexOf(name);
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}
