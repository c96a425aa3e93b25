import type { StopAnswer } from '@moldau/client';
import { EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';

/** One line of the response. */
interface Finding {
  readonly kind: 'reason' | 'warning' | 'yes' | 'no';
  readonly detail: string;
}

/** Asks the controllers whether a node may stop. The exit code is the response. */
export async function mayStop(
  context: Context,
  nodeId: number,
  { wait }: { readonly wait?: boolean },
): Promise<number> {
  const admin = await context.admin();
  const options = { ...context.call, validateOnly: context.options.dryRun };
  let response = await admin.mayStop(nodeId, options);
  if (!response.allowed && wait === true) {
    context.note(`waiting for up to ${context.options.timeout}: ${response.reasons[0]}`);
    response = await admin.mayStop(nodeId, { ...options, wait });
  }
  if (context.options.output === 'table') {
    await context.show({
      kind: 'StopAnswer',
      items: findingsOf(nodeId, response),
      columns: [
        { header: 'ANSWER', value: ({ kind }) => kind },
        { header: 'DETAIL', value: ({ detail }) => detail },
      ],
    });
  } else await context.show({ kind: 'StopAnswer', items: [{ nodeId, ...response }], columns: [] });
  return response.allowed ? EXIT.done : EXIT.no;
}

function findingsOf(nodeId: number, { allowed, reasons, warnings, reservedMs }: StopAnswer): Finding[] {
  const when = reservedMs > 0 ? ` within ${Math.floor(reservedMs / 1000)} s` : '; nothing is reserved';
  return [
    allowed
      ? { kind: 'yes', detail: `node ${nodeId} may stop${when}` }
      : { kind: 'no', detail: `node ${nodeId} must not stop now` },
    ...reasons.map((detail): Finding => ({ kind: 'reason', detail })),
    ...warnings.map((detail): Finding => ({ kind: 'warning', detail })),
  ];
}
