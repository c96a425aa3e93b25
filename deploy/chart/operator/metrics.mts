import { ROLES, type Role, type Verdict } from './view.mts';

/** Returns the operator's `/metrics`. `unchangedMs` is the age of the message. */
export function metricsOf({ phase, held }: Verdict & { readonly held: readonly Role[] }, unchangedMs: number): string {
  return [
    '# HELP moldau_operator_waiting_seconds Time without progress; 0 when the nodes are as the values declare them.',
    '# TYPE moldau_operator_waiting_seconds gauge',
    `moldau_operator_waiting_seconds ${phase === 'Settled' ? 0 : Math.floor(unchangedMs / 1000)}`,
    '# HELP moldau_operator_budget_held Whether the operator allows no eviction of a role.',
    '# TYPE moldau_operator_budget_held gauge',
    ...ROLES.map((role) => `moldau_operator_budget_held{role="${role}"} ${Number(held.includes(role))}`),
    '',
  ].join('\n');
}
