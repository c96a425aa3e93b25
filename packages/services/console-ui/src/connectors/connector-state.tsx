import { Badge } from '../parts/badge.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { pluralize } from '../text/format.ts';
import type { ConnectorStatus } from './connect-api.ts';
import { warningsOf } from './warnings.tsx';

/**
 * Returns the state of a connector in words. Connect reports it as running even while its tasks fail, so failed tasks
 * take precedence.
 */
export function stateOf(status: ConnectorStatus | undefined): string {
  const failed = status?.tasks.filter(({ state }) => state === 'FAILED').length ?? 0;
  return failed > 0 ? `${pluralize(failed, 'task')} failed` : (status?.connector.state ?? 'UNKNOWN');
}

/** A badge with the state of a connector, and another if it has warnings. */
export function ConnectorState({ status }: { readonly status: ConnectorStatus | undefined }) {
  const state = stateOf(status);
  const warnings = warningsOf(status).length;
  return (
    <>
      {state.endsWith(' failed') ? <Badge tone="bad">{state}</Badge> : <StateBadge state={state} />}{' '}
      {warnings > 0 && <Badge tone="warn">{pluralize(warnings, 'warning')}</Badge>}
    </>
  );
}
