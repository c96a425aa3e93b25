/** What the SQL connectors need of a database. `drivers/` has the implementations. */

import { DataError, RetriableError } from '@moldau/connect';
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
  /** Rows that an UPDATE has found. */
  readonly matchCount?: number;
}

export interface Statement {
  readonly sql: string;
  readonly parameters?: readonly Cell[];
  /** The column of each parameter. An error names it in place of the value. */
  readonly columns?: readonly (string | undefined)[];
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
  /** Returns the name that a name without quotes stands for. */
  unquoted(name: string): string;
  /** Returns the placeholder of a parameter, counted from 1. */
  placeholder(position: number): string;
  /** Returns the type of a new column. */
  typeName(kind: Kind, isKey: boolean): string;
  /** Returns the end of an INSERT that sets `updated`, which is not empty, if the key exists. */
  onConflict(columns: { readonly keys: readonly string[]; readonly updated: readonly string[] }): string;
  /** Whether one statement can upsert a row twice. */
  readonly upsertsTwice: boolean;
  /** Returns the condition that a time is before a limit. `text` is in the zone of the column. */
  isBefore(column: string, limit: { readonly unixMs: number; readonly text: string }): string;
  /** Returns the condition that `isBefore` is never true. */
  isNoTime(column: string): string;
  /** Selects the fields of `TableColumn`, and nothing if the table does not exist. */
  columns(table: TableName): Statement;
  /** Selects catalog, schema, name and JDBC's type of the users' tables. A pattern is empty, or one of LIKE. */
  tables(patterns: { readonly catalog: string; readonly schema: string }): Statement;
  /** Selects something that changes when a table is created again. */
  storage(table: TableName): Statement;
  /** Selects something that changes when the partitions of a table are truncated, if `storage` does not. */
  partitionStorage?(table: TableName): Statement;
  /** Selects the fields of `ServerState`. */
  readonly state: string;
  /** Selects id and name of the other open transactions, and whether each writes to what this transaction has read. */
  openTransactions?(facts: { readonly isReplica: boolean; readonly hasTime: boolean }): string;
  /** Whether `read uncommitted` differs from `read`. */
  readonly showsUncommitted: boolean;
}

/** In `read` each statement sees what has committed before it. In `write` each statement checks its constraints. */
export type Access = 'read' | 'read uncommitted' | 'write';

/**
 * One connection, for one call at a time. A call throws `RetriableError` if it may succeed on a new connection, and
 * `DataError` if the database rejects a value.
 */
export interface Database {
  readonly dialect: Dialect;
  /** Only within a transaction do values have the forms and the zone that the connectors expect. */
  begin(access: Access): Promise<void>;
  /** Leaves nothing in the session: behind a pool it belongs to other clients too. */
  end(how: 'COMMIT' | 'ROLLBACK'): Promise<void>;
  query(statement: Statement): Promise<Rows>;
  /** Reads one result in pages. A caller that stops early closes the connection. */
  pagesInTransaction(statement: Statement, rowsMax: number): AsyncIterable<Rows>;
  /** Ends a running call, and rolls an open transaction back. May be called again. */
  close(): void;
}

/** Commits the work, or rolls it back and throws its error. */
export async function inTransaction<T>(database: Database, access: Access, work: () => Promise<T>): Promise<T> {
  await database.begin(access);
  const result = await work().catch(async (error: unknown) => {
    if (!(error instanceof RetriableError)) await database.end('ROLLBACK');
    throw error;
  });
  await database.end('COMMIT');
  return result;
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
export function withParameters(
  dialect: Dialect,
  write: (bind: (cell: Cell, column?: string) => string) => string,
): Statement {
  const parameters: Cell[] = [];
  const columns: (string | undefined)[] = [];
  const sql = write((cell, column) => {
    columns.push(column);
    return dialect.placeholder(parameters.push(cell));
  });
  return { sql, parameters, columns };
}

/** `Dialect.onConflict` of PostgreSQL and SQLite. */
export const onConflictUpdate: Dialect['onConflict'] = ({ keys, updated }) =>
  `ON CONFLICT (${keys.join(', ')}) DO UPDATE SET ${updated.map((name) => `${name} = excluded.${name}`).join(', ')}`;
