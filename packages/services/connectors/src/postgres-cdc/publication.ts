import type { Logger } from '@moldau/base';
import { type Database, quoteTable, type TableName } from '../sql/database.ts';

export interface PublicationRules {
  readonly name: string;
  readonly mode: 'filtered' | 'all_tables' | 'disabled';
  /** Whether the connector has no offset yet. */
  readonly isFirstStart: boolean;
  isCaptured(table: TableName): boolean;
}

/** Tables that can be published and are not, and whether PostgreSQL can identify their rows. OIDs of users start at 16384. */
const UNPUBLISHED = `
  SELECT nspname, relname, relreplident = 'f' OR EXISTS (
    SELECT FROM pg_index WHERE indrelid = c.oid AND indimmediate
      AND CASE relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END)
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE c.oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence = 'p' AND NOT relispartition AND NOT EXISTS (
    SELECT FROM pg_publication_tables WHERE pubname = $1 AND schemaname = nspname AND tablename = relname)
  ORDER BY c.oid`;

/** Creates the publication, or adds the captured tables that it lacks. Call it before the slot is created. */
export async function ensurePublication(database: Database, rules: PublicationRules, logger: Logger): Promise<void> {
  const { dialect } = database;
  const { name, mode, isFirstStart } = rules;
  const quoted = dialect.quote(name);
  const found = await database.query({ sql: 'SELECT 1 FROM pg_publication WHERE pubname = $1', parameters: [name] });
  const exists = found.rows.length > 0;
  if (!exists && !isFirstStart) {
    throw new Error(`The publication ${quoted} is gone, so changes are missing. Drop the slot and delete the offsets.`);
  }
  if (!exists && mode === 'disabled') {
    throw new Error(`The publication ${quoted} does not exist. Create it, or change publication.autocreate.mode.`);
  }
  if (exists && mode !== 'filtered') return;

  const { rows } = await database.query({ sql: UNPUBLISHED, parameters: [name] });
  const wanted = rows
    .map(([schema, table, identity]) => ({
      schema: String(schema),
      name: String(table),
      hasIdentity: identity === 't',
    }))
    .filter((table) => mode === 'all_tables' || rules.isCaptured(table));
  for (const blind of wanted.filter(({ hasIdentity }) => !hasIdentity)) {
    const table = quoteTable(dialect, blind);
    if (isFirstStart) {
      throw new Error(
        `The table ${table} has no replica identity. In a publication, PostgreSQL would reject its UPDATE and DELETE. ` +
          'Give it a primary key or REPLICA IDENTITY FULL, exclude it, or create the publication yourself.',
      );
    }
    // A new table must not stop the capture of the others.
    logger.warn('a table is not captured, because it has no replica identity', { table });
  }
  const added = wanted.filter(({ hasIdentity }) => hasIdentity);
  const tables = added.map((table) => `ONLY ${quoteTable(dialect, table)}`).join(', ');
  if (!exists) {
    if (mode === 'filtered' && tables === '')
      throw new Error('No table matches table.include.list and table.exclude.list.');
    const what = mode === 'all_tables' ? 'ALL TABLES' : `TABLE ${tables}`;
    await database.query({ sql: `CREATE PUBLICATION ${quoted} FOR ${what} WITH (publish_via_partition_root = true)` });
  } else if (tables !== '') {
    await database.query({ sql: `ALTER PUBLICATION ${quoted} ADD TABLE ${tables}` });
    if (!isFirstStart) logger.warn('tables are captured from now on, without their present rows', { tables });
  }
}
