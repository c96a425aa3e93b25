/** What the SQL connectors need of a database. `drivers/` has the implementations. */

import { DataError } from '@moldau/connect';
import type { ColumnType, Kind } from './column-type.ts';

/** A value as a driver returns or takes it. Decimals and times are text, so that they stay exact. */
export type Cell = null | boolean | number | bigint | string | Uint8Array;

export interface Column {
  readonly name: string;
  readonly type: ColumnType;
  /** Whether a value may have another type than its column, as in SQLite. */
  readonly isLoose?: boolean;
}

export interface Rows {
  readonly columns: readonly Column[];
  readonly rows: readonly (readonly Cell[])[];
}

export interface Statement {
  readonly sql: string;
  readonly parameters?: readonly Cell[];
}

export interface TableName {
  readonly schema?: string | undefined;
  readonly name: string;
}

/** Where the SQL of the databases differs. Names that it takes are quoted already, except in `quote` and `fold`. */
export interface Dialect {
  /** Throws `DataError` for a name that the database would reject or shorten. */
  quote(name: string): string;
  /** Returns the same text for two names of the same column. */
  fold(name: string): string;
  /** Returns the placeholder of a parameter, counted from 1. */
  placeholder(position: number): string;
  /** Returns the type of a new column. */
  typeName(kind: Kind, isKey: boolean): string;
  /** Returns the end of an INSERT that sets `updated`, which is not empty, if the key exists. */
  onConflict(columns: { readonly keys: readonly string[]; readonly updated: readonly string[] }): string;
  /** Returns the condition that a time is before the last whole second that is `delayMs` old, by the database's clock. */
  isPast(column: string, delayMs: number): string;
  /** Selects the names of the columns, and nothing if the table does not exist. */
  columnNames(table: TableName): Statement;
  /** Begins a transaction in which each statement checks its constraints. */
  readonly begin: string;
}

/**
 * One connection, for one call at a time. A call throws `RetriableError` if it may succeed on a new connection, and
 * `DataError` if the database rejects a value.
 */
export interface Database {
  readonly dialect: Dialect;
  query(statement: Statement): Promise<Rows>;
  /** Reads one result in pages. A caller that stops early closes the connection. */
  pages(statement: Statement, rowsMax: number): AsyncIterable<Rows>;
  /** Ends a running call, and rolls an open transaction back. May be called again. */
  close(): void;
}

/** A page ends at about this size, so that wide rows do not fill the memory of a task. */
export const PAGE_BYTES_MAX: number = 4 * 1024 * 1024;

/** Returns the approximate size of a row. */
export function bytesOf(row: readonly (Cell | undefined)[]): number {
  let bytes = 0;
  for (const cell of row) bytes += 8 + (typeof cell === 'string' || cell instanceof Uint8Array ? cell.length : 0);
  return bytes;
}

/** Takes the next page from rows. The page is empty at their end. */
export async function takePage(rows: Iterator<Cell[]> | AsyncIterator<Cell[]>, rowsMax: number): Promise<Cell[][]> {
  const page: Cell[][] = [];
  for (let bytes = 0; page.length < rowsMax && bytes < PAGE_BYTES_MAX; ) {
    const next = await rows.next();
    if (next.done === true) break;
    page.push(next.value);
    bytes += bytesOf(next.value);
  }
  return page;
}

/** Returns a name between two marks. `fits` is false if it is too long for the database. */
export function quoteName(name: string, { mark, fits }: { mark: string; fits: boolean }): string {
  if (name === '' || name.includes('\0') || !fits) {
    throw new DataError(`The name ${JSON.stringify(name)} is empty, too long for the database, or has a zero byte.`);
  }
  return mark + name.replaceAll(mark, mark + mark) + mark;
}

/** Reads `table` or `schema.table`. */
export function parseTableName(text: string): TableName {
  const dot = text.indexOf('.');
  return dot < 0 ? { name: text } : { schema: text.slice(0, dot), name: text.slice(dot + 1) };
}

/** Returns the name of a table as SQL. */
export function quoteTable({ quote }: Pick<Dialect, 'quote'>, { schema, name }: TableName): string {
  return schema === undefined ? quote(name) : `${quote(schema)}.${quote(name)}`;
}

/** Builds a statement. `write` calls `bind` for each value, in the order of the text, and gets its placeholder. */
export function withParameters(dialect: Dialect, write: (bind: (cell: Cell) => string) => string): Statement {
  const parameters: Cell[] = [];
  return { sql: write((cell) => dialect.placeholder(parameters.push(cell))), parameters };
}

/** `Dialect.onConflict` of PostgreSQL and SQLite. */
export const onConflictUpdate: Dialect['onConflict'] = ({ keys, updated }) =>
  `ON CONFLICT (${keys.join(', ')}) DO UPDATE SET ${updated.map((name) => `${name} = excluded.${name}`).join(', ')}`;
