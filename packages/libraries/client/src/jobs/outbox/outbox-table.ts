import { MoldauError } from '../../core/base/errors.ts';

export const OUTBOX_TABLE_DEFAULT = 'moldau_outbox';
/** The header that the connector adds to each record. It has the UUID of the row, by which a consumer knows a repetition. */
export const OUTBOX_ID = '__outbox.id';

/**
 * `SCHEMA.TABLE` or `TABLE`. Both parts go into the name of a publication, which has at most 63 bytes. The name of a
 * replication slot allows no other characters.
 */
const NAME = /^(?:([a-z_][a-z\d_]{0,30})\.)?([a-z_][a-z\d_]{0,30})$/;

/** The name of an outbox table, as the client, the connector and the command read it. */
export interface OutboxTable {
  readonly schema: string;
  readonly name: string;
  /** Schema and name, quoted for SQL. */
  readonly sql: string;
}

/** @throws MoldauError INVALID_ARGUMENT */
export function outboxTable(text: string = OUTBOX_TABLE_DEFAULT): OutboxTable {
  const problem = outboxTableProblem(text);
  if (problem !== undefined) throw new MoldauError('INVALID_ARGUMENT', problem);
  const [, schema = 'public', name = ''] = NAME.exec(text) ?? [];
  return { schema, name, sql: `"${schema}"."${name}"` };
}

export function outboxTableProblem(text: string): string | undefined {
  if (typeof text === 'string' && NAME.test(text)) return undefined;
  return 'The table of an outbox is TABLE or SCHEMA.TABLE, each with up to 31 small letters, digits and underscores.';
}
