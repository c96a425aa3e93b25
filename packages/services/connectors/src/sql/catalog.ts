/** What a database tells about itself. Each `Dialect` has the queries. */

import type { Cell, Database, TableName } from './database.ts';

/** A column as it was declared. */
export interface TableColumn {
  readonly name: string;
  /** `timestamp` has no time zone, and `zoned` has one. `decimal` includes integers. PostgreSQL takes bits as text. */
  readonly holds: (typeof HOLDS)[number] | undefined;
  readonly isArray: boolean;
  /** Places to which it rounds a number. */
  readonly scale: number | undefined;
  /** Whether an INSERT needs a value for it. */
  readonly isRequired: boolean;
  /** Whether the database numbers the rows in it. */
  readonly isCounter: boolean;
  /** Whether it is in no unique index, and the database would not refuse an upsert by it. */
  readonly lacksUniqueIndex: boolean;
  /** Only PostgreSQL: the type of an array of its values, as SQL, if `unnest` can stand for them. */
  readonly listType: string | undefined;
}

const HOLDS = [
  'bit',
  'bit text',
  'date',
  'decimal',
  'float',
  'integer or float',
  'interval',
  'json',
  'time',
  'timestamp',
  'year',
  'zoned',
] as const;

export interface ServerState {
  readonly isReplica: boolean;
  /** Unix time in ms up to which the server has all commits. */
  readonly completeMs: number;
}

/** Returns the columns of a table, and none if it does not exist. */
export async function columnsOf(database: Database, table: TableName): Promise<TableColumn[]> {
  const { rows } = await database.query(database.dialect.columns(table));
  return rows.map(([name, holds, isArray, scale, isRequired, isCounter, lacksUniqueIndex, listType]) => ({
    name: String(name),
    holds: HOLDS.find((each) => each === holds),
    isArray: isTrue(isArray),
    scale: scale === null ? undefined : Number(scale),
    isRequired: isTrue(isRequired),
    isCounter: isTrue(isCounter),
    lacksUniqueIndex: isTrue(lacksUniqueIndex),
    listType: typeof listType === 'string' ? listType : undefined,
  }));
}

/** Returns the table that a name means without quotes. One with exactly this name goes first, since stored connectors use it. */
export async function unquotedTable(database: Database, table: TableName): Promise<TableName> {
  const { unquoted } = database.dialect;
  if ((await columnsOf(database, table)).length > 0) return table;
  return { schema: table.schema && unquoted(table.schema), name: unquoted(table.name) };
}

export async function serverStateOf(database: Database): Promise<ServerState> {
  const [isReplica, completeMs] = (await database.query({ sql: database.dialect.state })).rows[0] ?? [];
  return { isReplica: isTrue(isReplica), completeMs: Number(completeMs) };
}

/** Reads the result of a condition. */
export function isTrue(cell: Cell | undefined): boolean {
  return cell === 't' || Number(cell) === 1;
}
