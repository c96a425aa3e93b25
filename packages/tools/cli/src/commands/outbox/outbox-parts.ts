/** What the commands that create and delete an outbox share. */

import type { OutboxTable } from '@moldau/client/parts';
import { OutboxDatabase, publicationOf, slotOf } from '@moldau/connectors/outbox';
import { CliError, EXIT } from '../../cli-error.ts';
import type { Context } from '../../context.ts';
import type { ListingSpec } from '../../output/listing.ts';
import type { RestOptions } from '../connect/rest-client.ts';
import type { DatabaseSettings } from './database-url.ts';

export interface OutboxOptions extends RestOptions {
  readonly database?: string;
  readonly table?: string;
  readonly name?: string;
}

/** The settings that name the server. A worker may reach it under another address than the command. */
export const ADDRESS: readonly string[] = ['database.hostname', 'database.port'];
/** The settings that tell one outbox from another. */
export const IDENTITY: readonly string[] = ['connector.class', ...ADDRESS, 'database.dbname', 'table.name'];

export const PARTS: ListingSpec<{ readonly part: string; readonly name: string; readonly change: string }> = {
  kind: 'OutboxPartList',
  columns: [
    { header: 'PART', value: ({ part }) => part },
    { header: 'NAME', value: ({ name }) => name },
    { header: 'CHANGE', value: ({ change }) => change },
  ],
};

export function databaseParts(
  table: OutboxTable,
  login: DatabaseSettings,
): { readonly part: 'table' | 'publication' | 'slot'; readonly name: string }[] {
  return [
    { part: 'table', name: `${table.schema}.${table.name}` },
    { part: 'publication', name: publicationOf(table) },
    { part: 'slot', name: slotOf(table, login['database.dbname']) },
  ];
}

/** Returns the settings of the connector besides its login. */
export function fixedSettings(
  table: OutboxTable,
  login: DatabaseSettings,
  { name = `outbox-${login['database.dbname']}` }: OutboxOptions,
): Record<string, string> & { readonly name: string } {
  return { name, 'connector.class': 'PostgresOutboxSource', 'table.name': `${table.schema}.${table.name}` };
}

export function openDatabase(context: Context, table: OutboxTable, login: DatabaseSettings): Promise<OutboxDatabase> {
  const timeout = { 'database.query.timeout.ms': String(context.call.timeoutMs) };
  return OutboxDatabase.open({ ...login, ...timeout }, table).catch(failInDatabase);
}

export function failInDatabase(error: Error): never {
  throw error.name === 'RetriableError'
    ? new CliError('UNREACHABLE', error.message, { exitCode: EXIT.unreachable, hint: 'check --database' })
    : new CliError('FAILED', error.message, { exitCode: EXIT.someFailed });
}
