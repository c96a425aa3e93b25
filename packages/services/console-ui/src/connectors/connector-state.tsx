import { Badge } from '../parts/badge.tsx';
import { StateBadge } from '../parts/state-badge.tsx';
import { pluralize } from '../text/format.ts';
import type { ConnectorStatus } from './connect-api.ts';
import { warningsOf } from './warnings.tsx';

/** Returns the state of a task. Connect reports one that cannot do its work as running. */
export function taskStateOf({ state, blocked }: ConnectorStatus['tasks'][number]): string {
  return blocked ? 'WAITING' : state;
}

/**
 * Returns the state of a connector in words. Connect reports it as running even while its tasks fail or wait, so those
 * take precedence.
 */
export function stateOf(status: ConnectorStatus | undefined): string {
  const count = (state: string): number => status?.tasks.filter((task) => taskStateOf(task) === state).length ?? 0;
  if (count('FAILED') > 0) return `${pluralize(count('FAILED'), 'task')} failed`;
  return count('WAITING') > 0 ? 'WAITING' : (status?.connector.state ?? 'UNKNOWN');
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
