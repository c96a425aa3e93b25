/** One condition for a node to be ready. */
export interface HealthFact {
  /** Subject of the condition, which follows "waiting for": `registration`, `metadata`. */
  readonly name: string;
  readonly ok: boolean;
  /** Progress, or what the node waits for. */
  readonly detail: string;
}

/** Whether a role has its vote or its copies. */
export interface InSyncFact extends HealthFact {
  /** Whether clients need this broker although it is behind, because all others are too. */
  readonly isLastResort?: boolean;
}

/** Response of /readyz. If the node is not ready it lists the unmet conditions. */
export function readiness(facts: readonly HealthFact[], verbose: boolean): { status: 200 | 503; body: string } {
  const missing = facts.filter(({ ok }) => !ok);
  const lines = (verbose ? facts : missing).map(({ name, ok, detail }) => `[${ok ? '+' : '-'}] ${name}: ${detail}`);
  const verdict = missing.length === 0 ? 'ready' : 'not ready';
  return { status: missing.length === 0 ? 200 : 503, body: `${[...lines, verdict].join('\n')}\n` };
}
