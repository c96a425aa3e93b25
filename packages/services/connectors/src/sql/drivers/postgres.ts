import { DataError, RetriableError } from '@moldau/connect';
import pg from 'pg';
import type { ColumnType, Kind } from '../column-type.ts';
import {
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
import { CONNECT_TIMEOUT_MS, isNetworkError, negotiateTls, type Server } from '../server.ts';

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
const SESSION = TEXT_FORMS.map((setting) => `SET ${setting}`).join('; ');

/**
 * SQLSTATE: connection, rollback, resources, shutdown, a standby, a transaction that took too long, an object in use, a lock
 * that is not available.
 */
const TRANSIENT_CODES = /^(08|40|53|57|25006|25P0[34]|55006|55P03)/;
/** SQLSTATE: one key twice in a statement, data, constraints, limits, RAISE in a trigger. */
const REJECTED = /^(21|22|23|54|P0001)/;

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
  placeholder: (position) => `$${position}`,
  typeName: (kind) => TYPE_NAMES[kind],
  onConflict: onConflictUpdate,
  isPast: (column, delayMs) => `${column} < date_trunc('second', now() - ${delayMs} * interval '1 ms')`,
  columnNames: (table) => ({
    sql: 'SELECT attname FROM pg_attribute WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped',
    parameters: [quoteTable(POSTGRES, table)],
  }),
  begin: 'BEGIN ISOLATION LEVEL READ COMMITTED; SET CONSTRAINTS ALL IMMEDIATE',
};

/** A connection to PostgreSQL. All cells that it returns are text or null. */
export class PostgresDatabase implements Database {
  readonly dialect: Dialect = POSTGRES;
  readonly client: pg.Client;
  readonly #queryTimeoutMs: number;
  #lost: Error | undefined;

  private constructor(server: Server, isReplication: boolean) {
    const { host, port, database, user, password, sslMode, tls } = server;
    this.#queryTimeoutMs = server.queryTimeoutMs;
    this.client = new pg.Client({
      ...{ host, port, database, user, ...(isReplication && { replication: 'database' }) },
      // For an empty text pg would send the worker's PGPASSWORD, or one from its ~/.pgpass.
      password: () => password,
      ssl: sslMode !== 'disable' && {
        ...tls,
        ...(sslMode === 'verify-ca' && { checkServerIdentity: () => undefined }),
      },
      application_name: 'moldau-connect',
      connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
      keepAlive: true,
      keepAliveInitialDelayMillis: CONNECT_TIMEOUT_MS,
      types: { getTypeParser: () => String },
    });
    this.client.on('error', (error) => {
      this.#lost ??= error;
    });
  }

  /** Opens a connection. A connection for replication takes no parameters. */
  static async open(
    server: Server,
    { isReadOnly = false, isReplication = false }: { isReadOnly?: boolean; isReplication?: boolean },
  ): Promise<PostgresDatabase> {
    return negotiateTls(server, async (settled) => {
      const database = new PostgresDatabase(settled, isReplication);
      try {
        await database.client.connect();
        await database.query({ sql: isReadOnly ? `${SESSION}; SET default_transaction_read_only = on` : SESSION });
      } catch (error) {
        database.close();
        throw postgresError(error);
      }
      return database;
    });
  }

  async query({ sql, parameters = [] }: Statement): Promise<Rows> {
    if (this.#lost !== undefined) throw new RetriableError(`PostgreSQL: ${this.#lost.message}`, { cause: this.#lost });
    const timer = setTimeout(
      () => this.client.connection.stream.destroy(new RetriableError('PostgreSQL did not answer in time.')),
      this.#queryTimeoutMs,
    );
    try {
      // Several statements have a list as their result, without these two.
      const { fields = [], rows = [] } = await this.client.query<Cell[]>({
        text: sql,
        values: [...parameters],
        rowMode: 'array',
      });
      return { columns: fields.map((each) => ({ name: each.name, type: postgresType(each) })), rows };
    } catch (error) {
      throw postgresError(error);
    } finally {
      clearTimeout(timer);
    }
  }

  async *pages(statement: Statement, rowsMax: number): AsyncIterable<Rows> {
    await this.query({ sql: 'BEGIN' });
    yield* this.pagesInTransaction(statement, rowsMax);
    await this.query({ sql: 'COMMIT' });
  }

  /** Yields pages like `pages`, within a transaction of the caller. */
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

  close(): void {
    // `client.end` would wait for a server that may be gone.
    this.client.connection.end();
    this.client.connection.stream.destroy();
  }
}

/** Returns the type of a column. A type without a schema of its own, such as an array, is text. */
export function postgresType(type: { readonly dataTypeID: number; readonly dataTypeModifier: number }): ColumnType {
  const kind = KINDS.get(type.dataTypeID) ?? 'string';
  if (kind !== 'decimal' || type.dataTypeModifier < 0) return { kind };
  // The modifier is 4 + (precision << 16 | scale). The scale has 11 bits and a sign.
  return { kind, scale: Math.max(0, ((type.dataTypeModifier - 4) << 21) >> 21) };
}

/** Returns the error of the connectors for one of pg. */
export function postgresError(error: unknown): unknown {
  if (!(error instanceof Error) || error instanceof RetriableError) return error;
  const state = error instanceof pg.DatabaseError ? (error.code ?? '') : '';
  // pg reports a closed socket and a timeout of the login without a code.
  const isLost = isNetworkError(error) || /^(Connection terminated|timeout expired)/.test(error.message);
  const Class = isLost || TRANSIENT_CODES.test(state) ? RetriableError : REJECTED.test(state) ? DataError : Error;
  return new Class(`PostgreSQL: ${error.message || 'No address of the host accepts connections.'}`, { cause: error });
}
