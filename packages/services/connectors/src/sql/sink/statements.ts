/** Writes rows as few statements, in their order. */

import { DataError, stringifyJson } from '@moldau/connect';
import {
  bytesOf,
  type Cell,
  type Database,
  type Dialect,
  PAGE_BYTES_MAX,
  quoteTable,
  type Statement,
  type TableName,
  withParameters,
} from '../database.ts';

/** SQLite's limit, the lowest of the three. */
const PARAMETERS_MAX = 32_766;
/** A DELETE has an OR for each row, and SQLite limits the depth of an expression to 1,000. */
const DELETES_MAX = 200;

export type InsertMode = 'insert' | 'upsert' | 'update';

export interface Change {
  readonly table: TableName;
  /** `patch` is an upsert that lacks a required column. As an INSERT it would fail even if its row exists. */
  readonly action: InsertMode | 'patch' | 'delete';
  readonly keyCount: number;
  /** The key comes first. */
  readonly fields: readonly { readonly name: string; readonly cell: Cell }[];
}

type Run = [Change, ...Change[]];

/** Writes each change. Throws `DataError` at an update that finds no row. */
export async function writeChanges(database: Database, changes: readonly Change[]): Promise<void> {
  const { dialect } = database;
  for (const run of runsOf(dialect, changes)) {
    const { action } = run[0];
    if (action === 'delete') await database.query(deleteOf(dialect, run));
    else if (action === 'insert' || action === 'upsert') await database.query(insertOf(dialect, run));
    else {
      for (const change of run) {
        if ((await database.query(updateOf(dialect, change))).matchCount !== 0) continue;
        if (action === 'update') {
          throw new DataError(
            `The table ${JSON.stringify(change.table.name)} has no row to update with this key. insert.mode=upsert would add it.`,
          );
        }
        await database.query(insertOf(dialect, [change]));
      }
    }
  }
}

/**
 * Returns the runs of rows with the same table, action and columns. No upsert is left out for a later one: constraints and
 * triggers must see each.
 */
function runsOf(dialect: Dialect, rows: readonly Change[]): Run[] {
  const runs: Run[] = [];
  const keys = new Set<string | undefined>();
  let bytes = 0;
  for (const row of rows) {
    const run = runs.at(-1);
    const cells = row.fields.map(({ cell }) => cell);
    const key =
      row.action === 'upsert' && !dialect.upsertsTwice ? stringifyJson(cells.slice(0, row.keyCount)) : undefined;
    const rowsMax = Math.min(PARAMETERS_MAX / cells.length, row.action === 'delete' ? DELETES_MAX : PARAMETERS_MAX);
    const hasRoom = run !== undefined && run.length + 1 <= rowsMax && bytes < PAGE_BYTES_MAX;
    if (hasRoom && isAlike(run[0], row) && !keys.has(key)) run.push(row);
    else {
      runs.push([row]);
      keys.clear();
      bytes = 0;
    }
    if (key !== undefined) keys.add(key);
    bytes += bytesOf(cells);
  }
  return runs;
}

function isAlike(first: Change, row: Change): boolean {
  return (
    first.table.name === row.table.name &&
    first.action === row.action &&
    first.keyCount === row.keyCount &&
    first.fields.length === row.fields.length &&
    first.fields.every(({ name }, at) => name === row.fields[at]?.name)
  );
}

function deleteOf(dialect: Dialect, run: Run): Statement {
  return withParameters(dialect, (bind) => {
    const conditions = run.map(({ fields }) =>
      fields.map(({ name, cell }) => `${dialect.quote(name)} = ${bind(cell, name)}`).join(' AND '),
    );
    return `DELETE FROM ${quoteTable(dialect, run[0].table)} WHERE ${conditions.join(' OR ')}`;
  });
}

function insertOf(dialect: Dialect, run: Run): Statement {
  const { table, fields, keyCount, action } = run[0];
  const names = fields.map(({ name }) => dialect.quote(name));
  const keys = names.slice(0, keyCount);
  const updated = names.length > keyCount ? names.slice(keyCount) : keys;
  return withParameters(dialect, (bind) => {
    const tuples = run.map((row) => `(${row.fields.map(({ name, cell }) => bind(cell, name)).join(', ')})`);
    const insert = `INSERT INTO ${quoteTable(dialect, table)} (${names.join(', ')}) VALUES ${tuples.join(', ')}`;
    return action === 'insert' ? insert : `${insert} ${dialect.onConflict({ keys, updated })}`;
  });
}

function updateOf(dialect: Dialect, { table, fields, keyCount }: Change): Statement {
  return withParameters(dialect, (bind) => {
    const pairs = (some: Change['fields']): string[] =>
      some.map(({ name, cell }) => `${dialect.quote(name)} = ${bind(cell, name)}`);
    const updated = pairs(fields.length > keyCount ? fields.slice(keyCount) : fields);
    return `UPDATE ${quoteTable(dialect, table)} SET ${updated.join(', ')} WHERE ${pairs(fields.slice(0, keyCount)).join(' AND ')}`;
  });
}
