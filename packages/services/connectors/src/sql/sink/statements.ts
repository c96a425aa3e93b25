/** Writes rows as few statements, in their order. */

import { DataError, stringifyJson } from '@moldau/connect';
import type { TableColumn } from '../catalog.ts';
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
import { listItem } from './cell.ts';

/** SQLite's limit, the lowest of the three. */
const PARAMETERS_MAX = 32_766;
/** A DELETE has an OR for each row, and SQLite limits the depth of an expression to 1,000. */
const DELETES_MAX = 200;

export type InsertMode = 'insert' | 'upsert' | 'update';

/** What the changes of one statement have in common. */
export interface Layout {
  readonly table: TableName;
  /** `patch` is an upsert that lacks a required column. As an INSERT it would fail even if its row exists. */
  readonly action: InsertMode | 'patch' | 'delete';
  readonly keyCount: number;
  /** The key comes first. */
  readonly fields: readonly { readonly name: string; readonly listType?: TableColumn['listType'] }[];
}

export interface Change {
  readonly layout: Layout;
  /** One for each field. */
  readonly cells: readonly Cell[];
}

type Run = [Change, ...Change[]];

/** Writes each change. Throws `DataError` at an update that finds no row. */
export async function writeChanges(database: Database, changes: readonly Change[]): Promise<void> {
  const { dialect } = database;
  for (const run of runsOf(dialect, changes)) {
    const { action, table } = run[0].layout;
    if (action === 'delete') await database.query(deleteOf(dialect, run));
    else if (action === 'insert' || action === 'upsert') await database.query(insertOf(dialect, run));
    else {
      for (const change of run) {
        if ((await database.query(updateOf(dialect, change))).matchCount !== 0) continue;
        if (action === 'update') {
          throw new DataError(
            `The table ${JSON.stringify(table.name)} has no row to update with this key. insert.mode=upsert would add it.`,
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
  const keys = new Set<Cell | undefined>();
  let bytes = 0;
  for (const row of rows) {
    const run = runs.at(-1);
    const { layout, cells } = row;
    const key = layout.action === 'upsert' && !dialect.upsertsTwice ? keyOf(row) : undefined;
    const rowsMax = Math.min(PARAMETERS_MAX / cells.length, layout.action === 'delete' ? DELETES_MAX : PARAMETERS_MAX);
    const hasRoom = run !== undefined && run.length + 1 <= rowsMax && bytes < PAGE_BYTES_MAX;
    if (hasRoom && isAlike(run[0].layout, layout) && !keys.has(key)) run.push(row);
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

function keyOf({ layout: { keyCount }, cells }: Change): Cell | undefined {
  const [first] = cells;
  return keyCount === 1 && typeof first !== 'object' ? String(first) : stringifyJson(cells.slice(0, keyCount));
}

function isAlike(first: Layout, other: Layout): boolean {
  return (
    first === other ||
    (first.table.name === other.table.name &&
      first.action === other.action &&
      first.keyCount === other.keyCount &&
      first.fields.length === other.fields.length &&
      first.fields.every(({ name }, at) => name === other.fields[at]?.name))
  );
}

function deleteOf(dialect: Dialect, run: Run): Statement {
  const { table, fields } = run[0].layout;
  return withParameters(dialect, (bind) => {
    const conditions = run.map(({ cells }) =>
      fields.map(({ name }, at) => `${dialect.quote(name)} = ${bind(cells[at] ?? null, name)}`).join(' AND '),
    );
    return `DELETE FROM ${quoteTable(dialect, table)} WHERE ${conditions.join(' OR ')}`;
  });
}

function insertOf(dialect: Dialect, run: Run): Statement {
  const { table, fields, keyCount, action } = run[0].layout;
  const names = fields.map(({ name }) => dialect.quote(name));
  const keys = names.slice(0, keyCount);
  const updated = names.length > keyCount ? names.slice(keyCount) : keys;
  return withParameters(dialect, (bind) => {
    const tuple = ({ cells }: Change) => `(${fields.map(({ name }, at) => bind(cells[at] ?? null, name)).join(', ')})`;
    const rows = fitsLists(run)
      ? `SELECT ${fields.map(({ listType }, at) => `unnest(${bind(listOf(run, at))}::${listType})`).join(', ')}`
      : `VALUES ${run.map(tuple).join(', ')}`;
    const insert = `INSERT INTO ${quoteTable(dialect, table)} (${names.join(', ')}) ${rows}`;
    return action === 'insert' ? insert : `${insert} ${dialect.onConflict({ keys, updated })}`;
  });
}

/**
 * Whether the rows can go as one list for each column, which PostgreSQL parses much faster than a parameter for each cell.
 * A single row has parameters, so that its error names the column. Bytes are the binary form of any other type than bytea.
 */
function fitsLists(run: Run): boolean {
  const fits = ({ listType }: Layout['fields'][number], at: number): boolean =>
    listType !== undefined && (listType === 'bytea[]' || !run.some(({ cells }) => cells[at] instanceof Uint8Array));
  return run.length > 1 && run[0].layout.fields.every(fits);
}

function listOf(run: Run, at: number): string {
  return `{${run.map(({ cells }) => listItem(cells[at] ?? null)).join()}}`;
}

function updateOf(dialect: Dialect, { layout: { table, fields, keyCount }, cells }: Change): Statement {
  return withParameters(dialect, (bind) => {
    const pairs = (from: number, to?: number): string[] =>
      fields.slice(from, to).map(({ name }, at) => `${dialect.quote(name)} = ${bind(cells[from + at] ?? null, name)}`);
    const updated = pairs(fields.length > keyCount ? keyCount : 0);
    return `UPDATE ${quoteTable(dialect, table)} SET ${updated.join(', ')} WHERE ${pairs(0, keyCount).join(' AND ')}`;
  });
}
