import { ROLES, type Role, type Verdict } from './view.mts';

/** More than the messages through which a crash loop cycles. */
const MESSAGES_MAX = 50;

/** When the operator last had something new to say, and what it has said since it was settled. */
export interface Progress {
  readonly atMs: number;
  readonly messages: readonly string[];
}

export function progressAfter(before: Progress, { phase, message }: Verdict, nowMs: number): Progress {
  if (phase === 'Settled') return { atMs: nowMs, messages: [] };
  if (before.messages.includes(message)) return before;
  return { atMs: nowMs, messages: [...before.messages, message].slice(-MESSAGES_MAX) };
}

/** Returns the operator's `/metrics`. `unchangedMs` is the time since its last progress. */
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
