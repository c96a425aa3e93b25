import { writeFileSync } from 'node:fs';
import { DatabaseSync, type SQLInputValue, type StatementSync } from 'node:sqlite';
import { DataError, RetriableError } from '@moldau/connect';
import type { Kind } from '../column-type.ts';
import {
  type Access,
  type Cell,
  type Column,
  type Database,
  type Dialect,
  onConflictUpdate,
  quoteName,
  type Rows,
  type Statement,
  takePage,
} from '../database.ts';

/** Wait for the lock of another connection. It blocks the thread. */
const BUSY_TIMEOUT_MS = 1000;

/** Result codes: busy, locked, I/O error, disk full. */
const TRANSIENT_CODES = new Set([5, 6, 10, 13]);
/** Result codes: too big, constraint, mismatch of types. */
const REJECTED = new Set([18, 19, 20]);
/** The extended code of RAISE in a trigger, whose message may quote the row. */
const RAISED = 1811;

/** Decimals are text: SQLite would round them to 15 digits. */
const TYPE_NAMES: Partial<Record<Kind, string>> = {
  boolean: 'BOOLEAN',
  int16: 'INTEGER',
  int32: 'INTEGER',
  int64: 'INTEGER',
  float32: 'REAL',
  float64: 'REAL',
  number: 'NUMERIC',
  bytes: 'BLOB',
};

const SQLITE: Dialect = {
  quote: (name) => quoteName(name, { mark: '"', fits: true }),
  fold: (name) => name.replace(/[A-Z]/g, (letter) => letter.toLowerCase()),
  unquoted: (name) => name,
  placeholder: () => '?',
  typeName: (kind) => TYPE_NAMES[kind] ?? 'TEXT',
  onConflict: onConflictUpdate,
  upsertsTwice: true,
  isBefore: (column, { unixMs, text }) =>
    `iif(typeof(${column}) = 'text', unixepoch(${column}) < unixepoch('${text}'), ${column} < ${unixMs})`,
  isNoTime: (column) => `iif(typeof(${column}) = 'text', unixepoch(${column}), ${column}) IS NULL`,
  columns: ({ schema = 'main', name }) => ({
    sql: `SELECT name,
        CASE WHEN type LIKE '%INT%' THEN 'decimal' WHEN upper(substr(type, 1, 4)) IN ('NUME', 'DECI') THEN 'integer or float'
          WHEN upper(substr(type, 1, 4)) IN ('REAL', 'FLOA', 'DOUB') THEN 'float' END,
        false, NULL, "notnull" AND dflt_value IS NULL, pk = 1 AND type LIKE 'INTEGER' AND max(pk) OVER () = 1, false
      FROM pragma_table_info(?, ?)`,
    parameters: [name, schema],
  }),
  tables: () => ({
    sql: "SELECT NULL, 'main', name, upper(type) FROM sqlite_schema WHERE type IN ('table', 'view') AND name NOT GLOB 'sqlite_*' ORDER BY 3",
  }),
  storage: () => ({ sql: 'PRAGMA schema_version' }),
  state: "SELECT false, unixepoch('subsec') * 1000",
  showsUncommitted: false,
};

/** An open file of SQLite. */
export class SqliteDatabase implements Database {
  readonly dialect: Dialect = SQLITE;
  readonly #database: DatabaseSync;

  private constructor(database: DatabaseSync) {
    this.#database = database;
  }

  /** Creates a missing file, unless it only reads. */
  static open(file: string, { isReadOnly }: { isReadOnly: boolean }): SqliteDatabase {
    try {
      if (!isReadOnly) createPrivate(file);
      return new SqliteDatabase(new DatabaseSync(file, { readOnly: isReadOnly, timeout: BUSY_TIMEOUT_MS }));
    } catch (error) {
      throw sqliteError(error, `SQLite, file ${JSON.stringify(file)}`);
    }
  }

  async begin(access: Access): Promise<void> {
    await this.query({ sql: access === 'write' ? 'BEGIN IMMEDIATE' : 'BEGIN' });
  }

  async end(how: 'COMMIT' | 'ROLLBACK'): Promise<void> {
    // A constraint or a trigger may have rolled back already.
    if (how === 'COMMIT' || this.#database.isTransaction) await this.query({ sql: how });
  }

  async query({ sql, parameters = [] }: Statement): Promise<Rows> {
    try {
      const prepared = this.#prepare(sql);
      if (prepared.columns().length === 0) {
        return { columns: [], rows: [], matchCount: Number(prepared.run(...parameters.map(inputOf)).changes) };
      }
      const rows = prepared.all(...parameters.map(inputOf)) as unknown as Cell[][];
      return { columns: columnsOf(prepared), rows };
    } catch (error) {
      throw sqliteError(error);
    }
  }

  async *pagesInTransaction({ sql, parameters = [] }: Statement, rowsMax: number): AsyncIterable<Rows> {
    try {
      const prepared = this.#prepare(sql);
      const rows = prepared.iterate(...parameters.map(inputOf)) as unknown as Iterator<Cell[]>;
      for (let page = await takePage(rows, rowsMax); page.length > 0; page = await takePage(rows, rowsMax)) {
        yield { columns: columnsOf(prepared), rows: page };
      }
    } catch (error) {
      throw sqliteError(error);
    }
  }

  close(): void {
    if (this.#database.isOpen) this.#database.close();
  }

  #prepare(sql: string): StatementSync {
    const prepared = this.#database.prepare(sql);
    prepared.setReadBigInts(true);
    prepared.setReturnArrays(true);
    return prepared;
  }
}

function inputOf(cell: Cell): SQLInputValue {
  if (typeof cell === 'bigint' && BigInt.asIntN(64, cell) !== cell) {
    throw new DataError('SQLite has no integers of more than 64 bits.');
  }
  // SQLite would store null.
  if (Number.isNaN(cell)) return 'NaN';
  // Node binds each number as a float, which a text column would store as `1.0`.
  return typeof cell === 'boolean' || (typeof cell === 'number' && Number.isSafeInteger(cell)) ? BigInt(cell) : cell;
}

function columnsOf(prepared: StatementSync): Column[] {
  return prepared.columns().map(({ name, type }) => ({ name, type: typeOf(type ?? ''), isLoose: true }));
}

/** Follows SQLite's rules for the affinity of a column. */
function typeOf(declared: string): Column['type'] {
  if (/INT/i.test(declared)) return { kind: 'int64' };
  if (/CHAR|CLOB|TEXT/i.test(declared)) return { kind: 'string' };
  if (/BLOB/i.test(declared)) return { kind: 'bytes' };
  if (/REAL|FLOA|DOUB/i.test(declared)) return { kind: 'float64' };
  return { kind: /BOOL/i.test(declared) ? 'boolean' : 'string' };
}

function sqliteError(error: unknown, what = 'SQLite'): unknown {
  if (!(error instanceof Error && 'errcode' in error)) return error;
  if (error.errcode === RAISED) return new DataError(`${what}: A trigger has refused the row.`);
  const code = Number(error.errcode) & 0xff;
  const Class = TRANSIENT_CODES.has(code) ? RetriableError : REJECTED.has(code) ? DataError : Error;
  return new Class(`${what}: ${error.message}`, { cause: error });
}

/** Creates an empty database that only its owner may read. SQLite gives its journals the same mode. */
function createPrivate(file: string): void {
  try {
    writeFileSync(file, '', { flag: 'wx', mode: 0o600 });
  } catch {
    // The file exists, or SQLite reports why it cannot be made.
  }
}
