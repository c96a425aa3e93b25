/** What the snapshot and the stream know of a table. Both get it here, so that their records have the same schemas. */

import pg from 'pg';
import type { Column, Database } from '../sql/database.ts';
import { postgresType } from '../sql/drivers/postgres.ts';
import type { Relation, RelationColumn } from './pgoutput.ts';

export interface Table {
  readonly oid: number;
  readonly schema: string;
  readonly name: string;
  readonly columns: readonly TableColumn[];
  /** Indexes in `columns`, ascending. Empty if the table has no key. */
  readonly key: readonly number[];
}

export interface TableColumn extends Column {
  /** Only of the types that have a mode or a length, and no kind of their own. */
  readonly typeName: string | undefined;
  /** PostgreSQL's `atttypmod`: the digits of a time, 4 more than the length of a text, or -1. */
  readonly modifier: number;
}

export interface KeyColumn {
  readonly name: string;
  /** SQL that gives a text the type and the collation of the column. */
  readonly cast: string;
  readonly isGenerated: boolean;
}

/** Lower OIDs belong to the types that are compiled into the server. */
const DOMAIN_OID_MIN = 10_000;
const { INTERVAL, VARCHAR, BPCHAR } = pg.types.builtins;
const TYPE_NAMES = new Map<number, string>([
  [INTERVAL, 'interval'],
  [VARCHAR, 'character'],
  [BPCHAR, 'character'],
]);

/** Returns the table of a relation. */
export async function tableOf(database: Database, relation: Relation): Promise<Table> {
  const columns: TableColumn[] = [];
  for (const column of relation.columns) columns.push(await columnOf(database, column));
  // The marks tell the key at the time of the change. The catalog knows only today's.
  let names = relation.isFull ? [] : relation.columns.filter(({ isKey }) => isKey).map(({ name }) => name);
  const today = await keyColumns(database, relation.oid);
  // The stream may lack a generated column, and the rest of its key is not unique.
  if (names.length === 0 || today.some(({ isGenerated }) => isGenerated)) names = today.map(({ name }) => name);
  const key = columns.flatMap(({ name }, at) => (names.includes(name) ? [at] : []));
  return { ...relation, columns, key: key.length === names.length ? key : [] };
}

/**
 * Returns the columns of the index that is the replica identity, or else of the primary key, in the order of the index. A
 * deferrable key does not count: within a transaction two rows may share it.
 */
export async function keyColumns(database: Database, oid: number): Promise<KeyColumn[]> {
  const { rows } = await database.query({
    sql: `SELECT attname, '::' || format_type(atttypid, atttypmod)
        || CASE attcollation WHEN 0 THEN '' ELSE ' COLLATE ' || attcollation::regcollation END, attgenerated
      FROM pg_class c JOIN pg_index ON indrelid = c.oid CROSS JOIN unnest(indkey::int2[]) WITH ORDINALITY AS k(number, place)
        JOIN pg_attribute ON attrelid = c.oid AND attnum = number
      WHERE c.oid = $1 AND indimmediate AND place <= indnkeyatts
        AND CASE relreplident WHEN 'i' THEN indisreplident ELSE indisprimary END
      ORDER BY place`,
    parameters: [oid],
  });
  return rows.map(([name, cast, generated]) => ({
    name: String(name),
    cast: String(cast),
    isGenerated: generated !== '',
  }));
}

/** Returns a column with the type beneath its domains. */
async function columnOf(database: Database, column: RelationColumn): Promise<TableColumn> {
  const { name, dataTypeID, dataTypeModifier: modifier } = column;
  const sql = 'SELECT typname, typtype, typbasetype, typtypmod FROM pg_type WHERE oid = $1';
  const { rows } = dataTypeID < DOMAIN_OID_MIN ? { rows: [] } : await database.query({ sql, parameters: [dataTypeID] });
  const [own, kind, base, baseModifier] = rows[0] ?? [];
  if (kind === 'd')
    return columnOf(database, { ...column, dataTypeID: Number(base), dataTypeModifier: Number(baseModifier) });
  return { name, type: postgresType(column), typeName: own === 'hstore' ? own : TYPE_NAMES.get(dataTypeID), modifier };
}
