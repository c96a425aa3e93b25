/** What the snapshot and the stream know of a table. Both get it here, so that their records have the same schemas. */

import type { Column, Database } from '../sql/database.ts';
import { postgresType } from '../sql/drivers/postgres.ts';
import type { Relation, RelationColumn } from './pgoutput.ts';

export interface Table {
  readonly oid: number;
  readonly schema: string;
  readonly name: string;
  readonly columns: readonly Column[];
  /** Indexes in `columns`, ascending. Empty if the table has no key. */
  readonly key: readonly number[];
}

export interface KeyColumn {
  readonly name: string;
  /** SQL that gives a text the type and the collation of the column. */
  readonly cast: string;
}

/** Lower OIDs belong to the types that are compiled into the server. */
const DOMAIN_OID_MIN = 10_000;

/** Returns the table of a relation. */
export async function tableOf(database: Database, relation: Relation): Promise<Table> {
  const columns: Column[] = [];
  for (const column of relation.columns) {
    columns.push({ name: column.name, type: postgresType(await baseType(database, column)) });
  }
  // The marks tell the key at the time of the change. The catalog knows only today's.
  let names = relation.isFull ? [] : relation.columns.filter(({ isKey }) => isKey).map(({ name }) => name);
  if (names.length === 0) names = (await keyColumns(database, relation.oid)).map(({ name }) => name);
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
        || CASE attcollation WHEN 0 THEN '' ELSE ' COLLATE ' || attcollation::regcollation END
      FROM pg_class c JOIN pg_index ON indrelid = c.oid CROSS JOIN unnest(indkey::int2[]) WITH ORDINALITY AS k(number, place)
        JOIN pg_attribute ON attrelid = c.oid AND attnum = number
      WHERE c.oid = $1 AND indimmediate AND place <= indnkeyatts
        AND CASE relreplident WHEN 'i' THEN indisreplident ELSE indisprimary END
      ORDER BY place`,
    parameters: [oid],
  });
  return rows.map(([name, cast]) => ({ name: String(name), cast: String(cast) }));
}

/** Returns a column with the type beneath its domains. */
async function baseType(database: Database, column: RelationColumn): Promise<RelationColumn> {
  if (column.dataTypeID < DOMAIN_OID_MIN) return column;
  const { rows } = await database.query({
    sql: "SELECT typbasetype, typtypmod FROM pg_type WHERE oid = $1 AND typtype = 'd'",
    parameters: [column.dataTypeID],
  });
  if (rows[0] === undefined) return column;
  return baseType(database, { ...column, dataTypeID: Number(rows[0][0]), dataTypeModifier: Number(rows[0][1]) });
}
