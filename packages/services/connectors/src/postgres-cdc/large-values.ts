import { type Database, withParameters } from '../sql/database.ts';
import { POSTGRES } from '../sql/drivers/postgres.ts';
import { sqlName } from './catalog.ts';
import type { Tuple } from './pgoutput.ts';
import type { Table } from './table.ts';
import { queryAlone, stateOf } from './transaction.ts';

/** SQLSTATE: the table, a column or the type of the key is no longer the same, or the user may not read them. */
const UNREADABLE = /^(22|3F|42)/;

/**
 * Returns a row with the large values that the stream left out, or undefined if the table no longer has them. A row under
 * a new key has no earlier event with them. They are today's values: if they have changed since, that event follows.
 */
export async function withLargeValues(database: Database, table: Table, row: Tuple): Promise<Tuple | undefined> {
  if (table.key.length === 0) return undefined;
  const names = table.columns.map(({ name }) => POSTGRES.quote(name));
  const statement = withParameters(POSTGRES, (bind) => {
    const key = table.key.map((at) => `${names[at]} = ${bind(row[at] ?? null)}`).join(' AND ');
    // The last condition leaves out the tables that inherit from it, and one that has taken its name.
    return `SELECT ${names.map((name, at) => (row[at] === undefined ? name : 'NULL'))} FROM ${sqlName(table)}
      WHERE ${key} AND (tableoid = ${table.oid} OR pg_partition_root(tableoid) = pg_partition_root(${table.oid}))`;
  });
  try {
    const {
      columns,
      rows: [found],
    } = await queryAlone(database, statement);
    const isSame = row.every(
      (cell, at) => cell !== undefined || columns[at]?.type.kind === table.columns[at]?.type.kind,
    );
    return found && isSame ? row.map((cell, at) => cell ?? found[at]?.toString() ?? null) : undefined;
  } catch (error) {
    if (UNREADABLE.test(stateOf(error))) return undefined;
    throw error;
  }
}
