import { Note } from '../parts/states.tsx';
import { pluralize } from '../text/format.ts';
import { visible } from '../text/visible.ts';
import type { ConnectorStatus } from './connect-api.ts';

/** Returns the warnings of a connector and its tasks, each once, because tasks often have the same ones. */
export function warningsOf(status: ConnectorStatus | undefined): string[] {
  return [...new Set([status?.connector, ...(status?.tasks ?? [])].flatMap((each) => each?.warnings ?? []))];
}

/** Shows the warnings of a connector's status or of a validation; nothing if there are none. */
export function Warnings({ warnings }: { readonly warnings: readonly string[] }) {
  if (warnings.length === 0) return null;
  return (
    <Note tone="warn">
      <strong>{pluralize(warnings.length, 'warning')}</strong>
      {warnings.map((warning) => (
        <p key={warning}>{visible(warning)}</p>
      ))}
    </Note>
  );
}
