import { connect, type Socket } from 'node:net';
import { DataError, RetriableError } from '@moldau/connect';
import mysql, { type FieldPacket } from 'mysql2';
import type { ColumnType, Kind } from '../column-type.ts';
import { type Cell, type Database, type Dialect, quoteName, type Rows, type Statement, takePage } from '../database.ts';
import { CONNECT_TIMEOUT_MS, isNetworkError, negotiateTls, type Server } from '../server.ts';

const NAME_LENGTH_MAX = 64;
/**
 * Prepared statements of one connection. Each batch size needs its own, and the server limits the total of all clients.
 */
const PREPARED_STATEMENTS_MAX = 32;
/** Room in a packet for the type and the length of a parameter, or for a number. */
const PARAMETER_BYTES = 32;
const UNSIGNED_FLAG = 32;
const BINARY_CHARSET = 63;

/** The settings of each session. Without the strict mode MariaDB would cut a value that does not fit. */
const SESSION =
  "SET time_zone = '+00:00', sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,NO_ENGINE_SUBSTITUTION', autocommit = 1";

/** Too many connections, shutdown, wait for a lock, deadlock, read-only after a failover, killed query or connection. */
const TRANSIENT_CODES = new Set([1040, 1053, 1205, 1213, 1290, 1317, 1927]);
/** Besides SQLSTATE 22 and 23: key too long, too many columns, row too large, bad name, cut data, no default, SIGNAL. */
const REJECTED = new Set([1071, 1117, 1118, 1166, 1265, 1300, 1364, 1644]);

/** The default collation would take `a`, `A` and `a ` for the same key. */
const EXACT_TEXT = 'CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin';
const TYPE_NAMES: Readonly<Record<Kind, string>> = {
  boolean: 'BOOLEAN',
  int16: 'SMALLINT',
  int32: 'INT',
  int64: 'BIGINT',
  float32: 'FLOAT',
  float64: 'DOUBLE',
  number: 'DECIMAL(65,30)',
  decimal: 'DECIMAL(65,30)',
  string: `LONGTEXT ${EXACT_TEXT}`,
  bytes: 'LONGBLOB',
  json: 'JSON',
  uuid: 'CHAR(36)',
  date: 'DATE',
  time: 'TIME(6)',
  timestamp: 'DATETIME(6)',
  zoned: 'DATETIME(6)',
};
const KEY_TYPE_NAMES: Partial<typeof TYPE_NAMES> = { string: `VARCHAR(255) ${EXACT_TEXT}`, bytes: 'VARBINARY(1024)' };

const { Types } = mysql;
/** The kinds of each column type: for a signed and for an unsigned column. */
const KINDS = new Map<number | undefined, readonly [ColumnType['kind'], ColumnType['kind']?]>([
  [Types.TINY, ['int16']],
  [Types.SHORT, ['int16', 'int32']],
  [Types.INT24, ['int32']],
  [Types.YEAR, ['int32']],
  [Types.LONG, ['int32', 'int64']],
  [Types.LONGLONG, ['int64', 'decimal']],
  [Types.FLOAT, ['float32']],
  [Types.DOUBLE, ['float64']],
  [Types.NEWDECIMAL, ['decimal']],
  [Types.DATE, ['date']],
  [Types.TIME, ['time']],
  [Types.DATETIME, ['timestamp']],
  [Types.TIMESTAMP, ['zoned']],
]);

const MARIADB: Dialect = {
  quote: (name) => quoteName(name, { mark: '`', fits: name.length <= NAME_LENGTH_MAX }),
  fold: (name) => name.toLowerCase(),
  placeholder: () => '?',
  typeName: (kind, isKey) => (isKey ? KEY_TYPE_NAMES[kind] : undefined) ?? TYPE_NAMES[kind],
  onConflict: ({ updated }) =>
    `ON DUPLICATE KEY UPDATE ${updated.map((name) => `${name} = VALUES(${name})`).join(', ')}`,
  isPast: (column, delayMs) => `${column} < FROM_UNIXTIME(FLOOR(UNIX_TIMESTAMP(NOW(6)) - ${delayMs} / 1000))`,
  columnNames: ({ schema, name }) => ({
    sql: `SELECT column_name FROM information_schema.columns WHERE table_schema = ${schema === undefined ? 'DATABASE()' : '?'} AND table_name = ?`,
    parameters: schema === undefined ? [name] : [schema, name],
  }),
  begin: 'START TRANSACTION',
};

/** A connection to MariaDB. Each statement is prepared by the server, so no value is ever written into SQL. */
export class MariaDatabase implements Database {
  readonly dialect: Dialect = MARIADB;
  readonly #socket: Socket;
  readonly #connection: mysql.Connection;
  readonly #queryTimeoutMs: number;
  #packetBytesMax = Number.POSITIVE_INFINITY;
  #lost: Error | undefined;
  #rejectCall: ((error: unknown) => void) | undefined;

  private constructor({ host, port, database, user, password, sslMode, tls, queryTimeoutMs }: Server) {
    this.#queryTimeoutMs = queryTimeoutMs;
    // mysql2 only half closes a socket of its own, which stays open if the server is gone.
    this.#socket = connect({ host, port, noDelay: true, keepAlive: true, keepAliveInitialDelay: CONNECT_TIMEOUT_MS });
    this.#connection = mysql.createConnection({
      ...{ host, port, database, user, password, stream: this.#socket },
      ...(sslMode !== 'disable' && { ssl: { ...tls, verifyIdentity: sslMode === 'verify-full' } }),
      connectTimeout: CONNECT_TIMEOUT_MS,
      flags: ['-LOCAL_FILES'],
      maxPreparedStatements: PREPARED_STATEMENTS_MAX,
      rowsAsArray: true,
      supportBigNumbers: true,
      bigNumberStrings: true,
      dateStrings: true,
      jsonStrings: true,
    });
    this.#connection.on('error', (error: Error) => this.#fail(error));
  }

  static async open(server: Server, { isReadOnly }: { isReadOnly: boolean }): Promise<MariaDatabase> {
    return negotiateTls(server, async (settled) => {
      const database = new MariaDatabase(settled);
      try {
        await database.query({ sql: SESSION });
        const access = isReadOnly ? 'ONLY' : 'WRITE';
        await database.query({ sql: `SET SESSION TRANSACTION READ ${access}` });
        const { rows } = await database.query({ sql: 'SELECT @@max_allowed_packet' });
        database.#packetBytesMax = Number(rows[0]?.[0]);
      } catch (error) {
        database.close();
        throw error;
      }
      return database;
    });
  }

  async query({ sql, parameters = [] }: Statement): Promise<Rows> {
    const values = this.#valuesOf(parameters);
    return this.#call(
      () =>
        new Promise((resolve, reject) => {
          this.#connection.execute<mysql.RowDataPacket[][]>(sql, values, (error, rows, fields) => {
            if (error) reject(error);
            else
              resolve(fields === undefined ? { columns: [], rows: [] } : rowsOf(fields, rows as unknown as Cell[][]));
          });
        }),
    );
  }

  async *pages({ sql, parameters = [] }: Statement, rowsMax: number): AsyncIterable<Rows> {
    let fields: readonly FieldPacket[] = [];
    const rows = await this.#call(async () => {
      const stream = this.#connection.execute(sql, this.#valuesOf(parameters)).stream();
      stream.on('fields', (described: FieldPacket[]) => {
        fields = described;
      });
      return stream[Symbol.asyncIterator]();
    });
    for (;;) {
      const page = await this.#call(() => takePage(rows, rowsMax));
      if (page.length === 0) return;
      yield rowsOf(fields, page);
    }
  }

  close(): void {
    this.#fail(new RetriableError('The connection to MariaDB is closed.'));
  }

  /** Numbers go as text: compared with a number, a text column would be converted, and `'a' = 0` is true. */
  #valuesOf(parameters: readonly Cell[]): (null | boolean | string | Buffer)[] {
    let bytes = 0;
    const values = parameters.map((cell) => {
      const isPlain = cell === null || typeof cell === 'boolean';
      const value = cell instanceof Uint8Array ? Buffer.from(cell) : isPlain ? cell : String(cell);
      bytes += PARAMETER_BYTES + (value === null || typeof value === 'boolean' ? 0 : Buffer.byteLength(value));
      return value;
    });
    // The server would close the connection, and the task would try for ever.
    if (bytes > this.#packetBytesMax) throw new DataError("The row is larger than MariaDB's max_allowed_packet.");
    return values;
  }

  /** Ends a call at its deadline, or with the connection: mysql2 does not tell a stream that its connection is lost. */
  async #call<T>(start: () => Promise<T>): Promise<T> {
    const timer = setTimeout(
      () => this.#fail(new RetriableError('MariaDB did not answer in time.')),
      this.#queryTimeoutMs,
    );
    try {
      if (this.#lost !== undefined) throw this.#lost;
      return await new Promise((resolve, reject) => {
        this.#rejectCall = reject;
        start().then(resolve, reject);
      });
    } catch (error) {
      throw mariaError(error);
    } finally {
      clearTimeout(timer);
    }
  }

  #fail(error: Error): void {
    this.#lost ??= error;
    this.#rejectCall?.(this.#lost);
    this.#connection.destroy();
    this.#socket.destroy();
  }
}

function rowsOf(fields: readonly FieldPacket[], rows: Cell[][]): Rows {
  const columns = fields.map((each) => ({ name: each.name, type: typeOf(each) }));
  for (const [at, { type }] of columns.entries()) {
    if (type.kind !== 'date' && type.kind !== 'timestamp' && type.kind !== 'zoned') continue;
    // MariaDB's zero date stands for no date.
    for (const row of rows) if (String(row[at]).startsWith('0000-00-00')) row[at] = null;
  }
  return { columns, rows };
}

function typeOf({ columnType, flags, decimals, characterSet, extendedFormat }: FieldPacket): ColumnType {
  if (extendedFormat === 'json') return { kind: 'json' };
  const [signed, unsigned = signed] = KINDS.get(columnType) ?? [characterSet === BINARY_CHARSET ? 'bytes' : 'string'];
  return { kind: (Number(flags) & UNSIGNED_FLAG) === 0 ? signed : unsigned, scale: decimals };
}

function mariaError(error: unknown): unknown {
  if (!(error instanceof Error) || error instanceof RetriableError) return error;
  const { code, errno = 0, sqlState = '' }: Error & Partial<mysql.QueryError> = error;
  const isTransient = isNetworkError(error) || code === 'PROTOCOL_CONNECTION_LOST' || TRANSIENT_CODES.has(errno);
  const Class = isTransient ? RetriableError : /^2[23]/.test(sqlState) || REJECTED.has(errno) ? DataError : Error;
  return new Class(`MariaDB: ${error.message || code}`, { cause: error });
}
