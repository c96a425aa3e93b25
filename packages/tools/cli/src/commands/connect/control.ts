import { counted } from '@moldau/base';
import type { Context } from '../../context.ts';
import { expectedVersion, forEachName, type RestOptions, restClient } from './rest-client.ts';

type Verb = 'pause' | 'resume' | 'stop' | 'restart' | 'delete';

/** Asks for a change of state. The tasks follow a moment later, which `status` shows. */
export async function control(
  context: Context,
  verb: Verb,
  names: readonly string[],
  options: RestOptions & { readonly failed?: boolean },
): Promise<number> {
  const rest = await restClient(context, options);
  const infos = new Map<string, unknown>();
  const found = await forEachName(names, async (name) => {
    infos.set(name, await rest('GET', ['connectors', name], { query: 'expand=version' }));
    return name;
  });
  const isDryRun = context.options.dryRun === true;
  if (isDryRun) context.note('nothing was changed: --dry-run');
  else if (verb === 'delete' && found.items.length > 0)
    await context.confirm(
      `this deletes ${counted(found.items.length, 'connector')}: ${found.items.join(', ')}. This cannot be undone: the configuration is not kept, but the offsets and topics stay`,
    );
  const send = (name: string): Promise<unknown> => {
    if (verb === 'delete') return rest('DELETE', ['connectors', name], expectedVersion(infos.get(name)));
    if (verb !== 'restart') return rest('PUT', ['connectors', name, verb]);
    return rest('POST', ['connectors', name, verb], {
      query: `includeTasks=true&onlyFailed=${options.failed === true}`,
    });
  };
  const { items, errors } = await forEachName(found.items, async (name) => {
    if (!isDryRun) await send(name);
    return { name, action: verb };
  });
  return await context.show({
    kind: 'ConnectorActionList',
    items,
    errors: [...found.errors, ...errors],
    columns: [
      { header: 'CONNECTOR', value: ({ name }) => name },
      { header: 'ACTION', value: ({ action }) => action },
    ],
  });
}
