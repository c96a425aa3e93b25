import { INT32_MAX } from '@moldau/base';
import { DataError, RetriableError } from '@moldau/connect';
import pg from 'pg';
import type { ColumnType, Kind } from '../column-type.ts';
import {
  type Access,
  bytesOf,
  type Cell,
  type Database,
  type Dialect,
  onConflictUpdate,
  PAGE_BYTES_MAX,
  quoteName,
  quoteTable,
  type Rows,
  type Statement,
} from '../database.ts';
import { logIn } from '../login.ts';
import { CONNECT_TIMEOUT_MS, isNetworkError, type Server } from '../server.ts';
import { connectWithBinding } from './channel-binding.ts';
import { COLUMNS, openTransactions, STATE, TABLES } from './postgres-catalog.ts';

/** PostgreSQL cuts a longer name without an error. */
const NAME_BYTES_MAX = 63;
/** The first page of a cursor is small, because the size of its rows is not yet known. */
const FIRST_PAGE_ROWS = 16;

/** Values arrive as text. These settings fix its form, and make floating-point numbers exact. */
const TEXT_FORMS = [
  'DateStyle = ISO',
  "TimeZone = 'UTC'",
  'IntervalStyle = iso_8601',
  'bytea_output = hex',
  'extra_float_digits = 3',
];
/** Each transaction that reads or writes values begins with this. Behind a pool a session belongs to other clients too. */
export const SET_TEXT_FORMS: string = TEXT_FORMS.map((setting) => `SET LOCAL ${setting}`).join('; ');
/**
 * A connection for replication is never pooled. The server sends each transaction within one of its own, which
 * `transaction_timeout` would end at each attempt.
 */
const REPLICATION_SESSION = [...TEXT_FORMS.map((setting) => `SET ${setting}`), withoutTimeouts('session')].join('; ');

/**
 * SQLSTATE: connection, rollback, resources, shutdown, a standby, a transaction that took too long, an object in use, a lock
 * that is not available.
 */
const TRANSIENT_CODES = /^(08|40|53|57|25006|25P0[34]|55006|55P03)/;
/** SQLSTATE: one key twice in a statement, data, constraints, limits, RAISE in a trigger. */
const REJECTED = /^(21|22|23|54|P0001)/;
/** SQLSTATE of the errors whose message may quote a value, with the usual ones by name. */
const QUOTING = /^(22|P0)/;
const CONDITIONS: Readonly<Record<string, string>> = {
  '22001': 'it is too long',
  '22003': 'it is out of range',
  '22007': 'it is no date or time',
  '22008': 'it is out of range',
  '22021': 'it has a zero byte, or a character that the encoding lacks',
  '22P02': 'it does not have the form of its type',
};

const TYPE_NAMES: Readonly<Record<Kind, string>> = {
  boolean: 'boolean',
  int16: 'smallint',
  int32: 'integer',
  int64: 'bigint',
  float32: 'real',
  float64: 'double precision',
  number: 'numeric',
  decimal: 'numeric',
  string: 'text',
  bytes: 'bytea',
  json: 'jsonb',
  uuid: 'uuid',
  date: 'date',
  time: 'time',
  timestamp: 'timestamp',
  zoned: 'timestamptz',
};

const { builtins } = pg.types;
const KINDS = new Map<number, ColumnType['kind']>([
  [builtins.BOOL, 'boolean'],
  [builtins.INT2, 'int16'],
  [builtins.INT4, 'int32'],
  [builtins.INT8, 'int64'],
  [builtins.OID, 'int64'],
  [builtins.FLOAT4, 'float32'],
  [builtins.FLOAT8, 'float64'],
  [builtins.NUMERIC, 'decimal'],
  [builtins.BYTEA, 'bytes'],
  [builtins.JSON, 'json'],
  [builtins.JSONB, 'json'],
  [builtins.UUID, 'uuid'],
  [builtins.DATE, 'date'],
  [builtins.TIME, 'time'],
  [builtins.TIMESTAMP, 'timestamp'],
  [builtins.TIMESTAMPTZ, 'zoned'],
]);

export const POSTGRES: Dialect = {
  quote: (name) => quoteName(name, { mark: '"', fits: Buffer.byteLength(name) <= NAME_BYTES_MAX }),
  fold: (name) => name,
  unquoted: (name) => name.replace(/[A-Z]/g, (letter) => letter.toLowerCase()),
  placeholder: (position) => `$${position}`,
  typeName: (kind) => TYPE_NAMES[kind],
  onConflict: onConflictUpdate,
  upsertsTwice: false,
  isBefore: (column, { text }) => `${column} < TIMESTAMP '${text}'`,
  isNoTime: (column) => `${column} IS NULL`,
  columns: (table) => ({ sql: COLUMNS, parameters: [quoteTable(POSTGRES, table)] }),
  tables: ({ schema }) => ({ sql: TABLES, parameters: [schema || '%'] }),
  storage: (table) => ({
    sql: 'SELECT oid, relfilenode FROM pg_class WHERE oid = to_regclass($1)',
    parameters: [quoteTable(POSTGRES, table)],
  }),
  // A new partition does not change the oldest file.
  partitionStorage: (table) => ({
    sql: 'SELECT min(relfilenode) FROM pg_partition_tree(to_regclass($1)) JOIN pg_class ON oid = relid WHERE isleaf',
    parameters: [quoteTable(POSTGRES, table)],
  }),
  state: STATE,
  openTransactions,
  showsUncommitted: false,
};

/** A connection to PostgreSQL. All cells that it returns are text or null. */
export class PostgresDatabase implements Database {
  readonly dialect: Dialect = POSTGRES;
  readonly client: pg.Client;
  readonly #queryTimeoutMs: number;
  readonly #searchPath: string | undefined;
  #lost: Error | undefined;

  private constructor(server: Server, isReplication: boolean) {
    const { host, port, database, user, password, sslMode, tls, channelBinding = 'disable' } = server;
    this.#queryTimeoutMs = server.queryTimeoutMs;
    this.#searchPath = server.searchPath;
    this.client = new pg.Client({
      ...{ host, port, database, user, ...(isReplication && { replication: 'database' }) },
      // For an empty text pg would send the worker's PGPASSWORD, or one from its ~/.pgpass.
      password: () => password,
      ssl: sslMode !== 'disable' && {
        ...tls,
        ...(sslMode === 'verify-ca' && { checkServerIdentity: () => undefined }),
      },
      ...(sslMode !== 'disable' && channelBinding !== 'disable' && { enableChannelBinding: true }),
      application_name: server.applicationName ?? 'moldau-connect',
      connectionTimeoutMillis: server.connectTimeoutMs ?? CONNECT_TIMEOUT_MS,
      keepAlive: true,
      keepAliveInitialDelayMillis: CONNECT_TIMEOUT_MS,
      types: { getTypeParser: () => String },
    });
    this.client.on('error', (error) => {
      this.#lost ??= error;
    });
  }

  /** Opens a connection. A connection for replication takes no parameters. */
  static async open(server: Server, { isReplication = false }: { isReplication?: boolean }): Promise<PostgresDatabase> {
    return logIn(server, async (settled) => {
      const database = new PostgresDatabase(settled, isReplication);
      try {
        await (server.channelBinding === 'require' ? connectWithBinding(database.client) : database.client.connect());
        if (isReplication) await database.query({ sql: REPLICATION_SESSION });
      } catch (error) {
        database.close();
        throw postgresError(error);
      }
      return database;
    });
  }

  async begin(access: Access): Promise<void> {
    const mode = access === 'write' ? '; SET CONSTRAINTS ALL IMMEDIATE' : ' READ ONLY';
    const statements = [
      `BEGIN ISOLATION LEVEL READ COMMITTED${mode}`,
      SET_TEXT_FORMS,
      // The server would go on with a query that the task has given up, and each retry would add another.
      `SELECT set_config('statement_timeout', '${Math.min(INT32_MAX, this.#queryTimeoutMs + CONNECT_TIMEOUT_MS)}', true)
        WHERE current_setting('statement_timeout') = '0'`,
    ];
    if (this.#searchPath !== undefined) {
      statements.push(`SELECT set_config('search_path', ${pg.escapeLiteral(this.#searchPath)}, true)`);
    }
    await this.query({ sql: statements.join('; ') });
  }

  async end(how: 'COMMIT' | 'ROLLBACK'): Promise<void> {
    await this.query({ sql: how });
  }

  async query({ sql, parameters = [], columns }: Statement): Promise<Rows> {
    if (this.#lost !== undefined) throw new RetriableError(`PostgreSQL: ${this.#lost.message}`, { cause: this.#lost });
    const timer = setTimeout(
      () => this.fail(new RetriableError('PostgreSQL did not answer in time.')),
      this.#queryTimeoutMs,
    );
    try {
      const result = await this.client.query<Cell[]>({
        text: sql,
        // pg would drop the sign of zero.
        values: parameters.map((cell) => (Object.is(cell, -0) ? '-0' : cell)),
        rowMode: 'array',
      });
      // Several statements have a list as their result. The last one counts.
      const { fields, rows, rowCount } = [result].flat().at(-1) ?? result;
      return {
        columns: fields.map((each) => ({ name: each.name, type: postgresType(each) })),
        rows,
        matchCount: rowCount ?? 0,
      };
    } catch (error) {
      throw postgresError(error, columns);
    } finally {
      clearTimeout(timer);
    }
  }

  async *pagesInTransaction({ sql, parameters = [] }: Statement, rowsMax: number): AsyncIterable<Rows> {
    await this.query({ sql: `DECLARE pages NO SCROLL CURSOR FOR ${sql}`, parameters });
    for (let count = Math.min(FIRST_PAGE_ROWS, rowsMax); ; ) {
      const page = await this.query({ sql: `FETCH ${count} FROM pages` });
      if (page.rows.length === 0) break;
      yield page;
      const bytes = page.rows.reduce((sum, row) => sum + bytesOf(row), 1);
      count = Math.min(rowsMax, Math.ceil((PAGE_BYTES_MAX * page.rows.length) / bytes));
    }
    await this.query({ sql: 'CLOSE pages' });
  }

  /** Drops the connection. The running query and all later ones fail with this reason. */
  fail(reason: Error): void {
    this.client.connection.stream.destroy(reason);
  }

  close(): void {
    // `client.end` would wait for a server that may be gone.
    this.client.connection.end();
    this.client.connection.stream.destroy();
  }
}

/** Returns SQL that lifts the timeouts of the application, which would end a snapshot or the stream. Old servers lack some of them. */
export function withoutTimeouts(scope: 'transaction' | 'session'): string {
  return `SELECT set_config(name, '0', ${scope === 'transaction'})
    FROM unnest('{statement_timeout,lock_timeout,idle_in_transaction_session_timeout,transaction_timeout}'::text[]) name
    WHERE current_setting(name, true) IS NOT NULL`;
}

/** Returns the type of a column. A type without a schema of its own, such as an array, is text. */
export function postgresType(type: { readonly dataTypeID: number; readonly dataTypeModifier: number }): ColumnType {
  const kind = KINDS.get(type.dataTypeID) ?? 'string';
  if (kind !== 'decimal' || type.dataTypeModifier < 0) return { kind };
  // The modifier is 4 + (precision << 16 | scale). The scale has 11 bits and a sign.
  const modifier = type.dataTypeModifier - 4;
  const scale = (modifier << 21) >> 21;
  return { kind, scale: Math.max(0, scale), precision: (modifier >> 16) - Math.min(0, scale) };
}

/** Returns the error of the connectors for one of pg. */
export function postgresError(original: unknown, columns: Statement['columns'] = []): unknown {
  if (!(original instanceof Error) || original instanceof RetriableError) return original;
  const error = original instanceof pg.DatabaseError ? withoutValues(original, columns) : original;
  const state = error instanceof pg.DatabaseError ? (error.code ?? '') : '';
  // pg reports a closed socket and a timeout of the login without a code.
  const isLost = isNetworkError(error) || /^(Connection terminated|timeout expired)/.test(error.message);
  const Class = isLost || TRANSIENT_CODES.test(state) ? RetriableError : REJECTED.test(state) ? DataError : Error;
  return new Class(`PostgreSQL: ${error.message || 'No address of the host accepts connections.'}`, { cause: error });
}

/** Replaces an error that may quote a value of a row. A trigger chooses its own message, with any SQLSTATE. */
function withoutValues(error: pg.DatabaseError, columns: NonNullable<Statement['columns']>): pg.DatabaseError {
  const { code = '', routine, where = '' } = error;
  const isRaised = routine === 'exec_stmt_raise';
  if (!isRaised && !QUOTING.test(code)) return error;
  const column = isRaised ? undefined : columns[Number(/\$(\d+)/.exec(where)?.[1]) - 1];
  const what = column === undefined ? 'A value' : `The value of the column ${JSON.stringify(column)}`;
  const why = isRaised ? 'a trigger or a function has raised an error' : (CONDITIONS[code] ?? 'it is not valid');
  const message = `${what} is refused, because ${why} (SQLSTATE ${code}). The log of the server has the details.`;
  return Object.assign(new pg.DatabaseError(message, error.length, error.name), { code });
}
