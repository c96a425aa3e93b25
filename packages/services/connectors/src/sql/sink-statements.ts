/** Writes rows as few statements, in their order. */

import { stringifyJson } from '@moldau/connect';
import { bytesOf, type Dialect, PAGE_BYTES_MAX, quoteTable, type Statement, withParameters } from './database.ts';
import type { SinkRow } from './sink-row.ts';

/** SQLite's limit, the lowest of the three. */
const PARAMETERS_MAX = 32_766;
/** A DELETE has an OR for each row, and SQLite limits the depth of an expression to 1,000. */
const DELETES_MAX = 200;

type Change = Omit<SinkRow, 'record'>;
type Run = [Change, ...Change[]];

export type InsertMode = 'insert' | 'upsert';

/** Returns one statement for each run of rows with the same table, action and columns. */
export function statementsOf(dialect: Dialect, rows: readonly Change[], mode: InsertMode): Statement[] {
  const runs: Run[] = [];
  let bytes = 0;
  for (const row of rows) {
    const run = runs.at(-1);
    const rowsMax = Math.min(PARAMETERS_MAX / row.fields.length, row.isDelete ? DELETES_MAX : PARAMETERS_MAX);
    if (run !== undefined && run.length + 1 <= rowsMax && bytes < PAGE_BYTES_MAX && isAlike(run[0], row)) run.push(row);
    else {
      runs.push([row]);
      bytes = 0;
    }
    bytes += bytesOf(row.fields.map(({ cell }) => cell));
  }
  return runs.map((run) => (run[0].isDelete ? deleteOf(dialect, run) : insertOf(dialect, run, mode)));
}

function isAlike(first: Change, row: Change): boolean {
  return (
    first.table.name === row.table.name &&
    first.isDelete === row.isDelete &&
    first.keyCount === row.keyCount &&
    first.fields.length === row.fields.length &&
    first.fields.every(({ name }, at) => name === row.fields[at]?.name)
  );
}

function deleteOf(dialect: Dialect, run: Run): Statement {
  return withParameters(dialect, (bind) => {
    const conditions = run.map(({ fields }) =>
      fields.map(({ name, cell }) => `${dialect.quote(name)} = ${bind(cell)}`).join(' AND '),
    );
    return `DELETE FROM ${quoteTable(dialect, run[0].table)} WHERE ${conditions.join(' OR ')}`;
  });
}

function insertOf(dialect: Dialect, run: Run, mode: InsertMode): Statement {
  const { table, fields, keyCount } = run[0];
  const names = fields.map(({ name }) => dialect.quote(name));
  const keys = names.slice(0, keyCount);
  const updated = names.length > keyCount ? names.slice(keyCount) : keys;
  return withParameters(dialect, (bind) => {
    const rows = mode === 'upsert' ? lastOfEachKey(run) : run;
    const tuples = rows.map((row) => `(${row.fields.map(({ cell }) => bind(cell)).join(', ')})`);
    const insert = `INSERT INTO ${quoteTable(dialect, table)} (${names.join(', ')}) VALUES ${tuples.join(', ')}`;
    return mode === 'upsert' ? `${insert} ${dialect.onConflict({ keys, updated })}` : insert;
  });
}

/** Keeps the last change of each key. PostgreSQL rejects a statement that upserts a row twice. */
function lastOfEachKey(run: Run): Change[] {
  const last = new Map<string, Change>();
  for (const row of run) {
    const key = stringifyJson(row.fields.slice(0, row.keyCount).map(({ cell }) => cell));
    last.delete(key);
    last.set(key, row);
  }
  return [...last.values()];
}
