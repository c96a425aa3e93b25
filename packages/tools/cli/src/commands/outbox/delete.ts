import { OUTBOX_TABLE_DEFAULT, outboxTable } from '@moldau/client/parts';
import { CliError, EXIT, usageError } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import { storedConfigs } from '../connect/changes.ts';
import { type Rest, restClient } from '../connect/rest-client.ts';
import { databaseSettings } from './database-url.ts';
import {
  ADDRESS,
  databaseParts,
  failInDatabase,
  fixedSettings,
  IDENTITY,
  type OutboxOptions,
  openDatabase,
  PARTS,
} from './outbox-parts.ts';

/**
 * Drops the table first, so that no event is accepted without a connector. The connector goes last: until then it reports that
 * something is left. After a failure the next run continues there.
 */
export async function deleteOutbox(context: Context, options: OutboxOptions): Promise<number> {
  const table = outboxTable(options.table);
  const login = await databaseSettings(context, options.database);
  const rest = await restClient(context, options);
  const fixed = fixedSettings(table, login, options);
  const connector = await findConnector(rest, { ...login, ...fixed }, options.name);
  using database = await openDatabase(context, table, login);
  const { exists, isStreaming } = await database.checkDrop().catch(failInDatabase);
  if (connector === undefined && isStreaming)
    throw usageError(
      'a connector reads this outbox, but the worker has none with this address of the database',
      'name it with --name, and its worker with --url',
    );

  const items = [
    ...databaseParts(table, login).map((each) => ({ ...each, change: exists[each.part] ? 'delete' : 'none' })),
    { part: 'connector', name: connector ?? fixed.name, change: connector === undefined ? 'none' : 'delete' },
  ];
  const what = `delete the outbox ${fixed['table.name']} with its slot and connector. Transactions that send events will fail`;
  if (items.some(({ change }) => change !== 'none') && (await context.mayChange(what))) {
    await database.dropTable().catch(failInDatabase);
    try {
      if (connector !== undefined) {
        await rest('PUT', ['connectors', connector, 'stop']);
        // This waits for the end of the task.
        await rest('DELETE', ['connectors', connector, 'offsets']);
      }
      await database.dropSlot(context.call.timeoutMs).catch(failInDatabase);
    } catch (error) {
      if (!(error instanceof CliError)) throw error;
      throw new CliError('FAILED', `the table is deleted, but not yet its slot: ${error.message}`, {
        exitCode: EXIT.someFailed,
        hint: 'run this command again, because PostgreSQL keeps WAL for the slot',
      });
    }
    if (connector !== undefined) await rest('DELETE', ['connectors', connector]);
  }
  return await context.show({ ...PARTS, items });
}

/** Returns the connector of an outbox. A default name proves nothing: another server may have a database of the same name. */
async function findConnector(
  rest: Rest,
  wanted: Readonly<Record<string, string>>,
  name: string | undefined,
): Promise<string | undefined> {
  const stored = await storedConfigs(rest);
  const differences = (config: ReadonlyMap<string, string>): string[] => {
    const table = config.get('table.name') ?? OUTBOX_TABLE_DEFAULT;
    const its = new Map([
      ['database.port', '5432'],
      ...config,
      ['table.name', table.includes('.') ? table : `public.${table}`],
    ]);
    return IDENTITY.filter((setting) => its.get(setting) !== wanted[setting]);
  };
  const named = name === undefined ? undefined : stored.get(name);
  if (named === undefined) {
    const [found] = [...stored].find(([, config]) => differences(config).length === 0) ?? [];
    if (name === undefined || found === undefined) return found;
    throw usageError(`the connector of this outbox is ${found}, not ${name}`, 'leave --name out');
  }
  const differing = differences(named).find((setting) => !ADDRESS.includes(setting));
  if (differing === undefined) return name;
  throw usageError(`the connector ${name} has another ${differing}`, 'check --name, --table and --database');
}
