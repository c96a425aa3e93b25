import { connect, type Socket } from 'node:net';
import { DataError, RetriableError } from '@moldau/connect';
import mysql, { type FieldPacket } from 'mysql2';
import type { ColumnType, Kind } from '../column-type.ts';
import {
  type Access,
  type Cell,
  type Database,
  type Dialect,
  quoteName,
  type Rows,
  type Statement,
  type TableName,
  takePage,
  withParameters,
} from '../database.ts';
import { logIn } from '../login.ts';
import { CONNECT_TIMEOUT_MS, isNetworkError, type Server } from '../server.ts';

const NAME_LENGTH_MAX = 64;
/**
 * Prepared statements of one connection. Each batch size needs its own, and the server limits the total of all clients.
 */
const PREPARED_STATEMENTS_MAX = 32;
/** Room in a packet for the type and the length of a parameter, or for a number. */
const PARAMETER_BYTES = 32;
const UNSIGNED_FLAG = 32;
const BINARY_CHARSET = 63;

/** The settings of each transaction. Without the strict mode MariaDB would cut a value that does not fit. */
const SET = "SET time_zone = '+00:00', sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,NO_ENGINE_SUBSTITUTION'";
const RESET = 'SET time_zone = DEFAULT, sql_mode = DEFAULT';

const TRANSIENT_CODES = new Set([
  // A full disk, too many connections.
  ...[1021, 1114, 1040, 1203, 1226],
  // A shutdown, the network, a query or connection that was killed or took too long.
  ...[1053, 1152, 1158, 1159, 1160, 1161, 1317, 1927, 1969, 3024, 4031],
  // A conflict with another transaction, or with ALTER TABLE.
  ...[1020, 1205, 1213, 1412, 1615],
  // A failover: Galera's node is not ready, or the server is read-only.
  ...[1047, 1290, 1792, 1836],
]);
/** An expression that fails with the code `SEVERAL_ROWS` when it is evaluated. */
const FAILURE = '(SELECT NULL UNION ALL SELECT NULL)';
const SEVERAL_ROWS = 1242;
/**
 * Besides SQLSTATE 22 and 23: key too long, too many columns, row too large, bad name, cut data, no default, wrong type, SIGNAL,
 * CHECK in MySQL.
 */
const REJECTED = new Set([1071, 1117, 1118, 1166, 1265, 1300, 1364, 1366, 1644, 3819]);
/** Rejections whose message has only names: null, sizes, no default, foreign keys, CHECK. */
const WITHOUT_VALUE = new Set([1048, 1071, 1117, 1118, 1264, 1265, 1364, 1406, 1451, 1452, 3819, 4025]);
/** The end of the other messages, after the value. */
const PLACE = / for (key|column) ('[^']+'|(`[^`]+`\.?)+)(?=( at row \d+)?$)/;
/** The SQLSTATE of SIGNAL, whose message a trigger chooses. */
const SIGNALLED = '45000';
/** mysql2 gives each failure of the handshake the same code. */
const LOST_IN_HANDSHAKE = /ECONNRESET|EPIPE|socket disconnected/;

/** The default collation would take `a`, `A` and `a ` for the same key. MariaDB reads the first comment, and MySQL the second. */
const EXACT_TEXT = 'CHARACTER SET utf8mb4 /*M! COLLATE utf8mb4_nopad_bin */ /*!80017 COLLATE utf8mb4_0900_bin */';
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
  [Types.JSON, ['json']],
  [Types.DATE, ['date']],
  [Types.TIME, ['time']],
  [Types.DATETIME, ['timestamp']],
  [Types.TIMESTAMP, ['zoned']],
]);

const MARIADB: Dialect = {
  quote: (name) => quoteName(name, { mark: '`', fits: name.length <= NAME_LENGTH_MAX }),
  fold: (name) => name.toLowerCase(),
  unquoted: (name) => name,
  placeholder: () => '?',
  typeName: (kind, isKey) => (isKey ? KEY_TYPE_NAMES[kind] : undefined) ?? TYPE_NAMES[kind],
  onConflict({ keys, updated }) {
    // Any unique index sets off the update, which would overwrite a row with another key.
    const isOwn = keys.map((name) => `${name} <=> VALUES(${name})`).join(' AND ');
    const guard = `${keys[0]} = IF(${isOwn} OR ${FAILURE}, ${keys[0]}, ${keys[0]})`;
    return `ON DUPLICATE KEY UPDATE ${guard}, ${updated.map((name) => `${name} = VALUES(${name})`).join(', ')}`;
  },
  upsertsTwice: true,
  isBefore: (column, { text }) => `${column} < TIMESTAMP '${text}'`,
  // IS NULL would also find the zero date.
  isNoTime: (column) => `${column} <=> NULL`,
  columns: (table) =>
    aboutTable(
      table,
      (isTable) => `SELECT column_name,
          CASE WHEN data_type IN ('tinyint', 'smallint', 'mediumint', 'int', 'bigint') THEN 'decimal' WHEN data_type = 'double' THEN 'float'
            WHEN data_type = 'datetime' THEN 'timestamp' WHEN data_type = 'timestamp' THEN 'zoned' ELSE CAST(data_type AS CHAR) END,
          false, numeric_scale, is_nullable = 'NO' AND column_default IS NULL AND extra = '', extra LIKE '%auto_increment%',
          column_name NOT IN (SELECT column_name FROM information_schema.statistics WHERE ${isTable()} AND non_unique = 0)
            AND EXISTS (SELECT 1 FROM information_schema.tables WHERE ${isTable()} AND table_type <> 'VIEW')
        FROM information_schema.columns WHERE ${isTable()} ORDER BY ordinal_position`,
    ),
  tables: ({ catalog }) => ({
    sql: `SELECT NULL, table_schema, table_name, IF(table_type = 'VIEW', 'VIEW', 'TABLE') FROM information_schema.tables
      WHERE table_schema ${catalog === '' ? '= DATABASE()' : 'LIKE ?'} AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED', 'VIEW')
        AND table_schema NOT IN ('mysql', 'performance_schema', 'sys') ORDER BY 2, 3`,
    parameters: catalog === '' ? [] : [catalog],
  }),
  storage: (table) =>
    aboutTable(table, (isTable) => `SELECT create_time FROM information_schema.tables WHERE ${isTable()}`),
  state:
    "SELECT CONCAT(@@read_only) NOT IN ('0', 'OFF'), TIMESTAMPDIFF(MICROSECOND, '1970-01-01', UTC_TIMESTAMP(6)) DIV 1000",
  showsUncommitted: true,
};

/** Builds a query of information_schema. `write` gets the condition that a row belongs to the table. */
function aboutTable({ schema, name }: TableName, write: (isTable: () => string) => string): Statement {
  return withParameters(MARIADB, (bind) =>
    write(() => `table_schema = ${schema === undefined ? 'DATABASE()' : bind(schema)} AND table_name = ${bind(name)}`),
  );
}

/** A connection to MariaDB or MySQL. The server prepares each statement with values, so none is ever written into SQL. */
export class MariaDatabase implements Database {
  readonly dialect: Dialect = MARIADB;
  readonly #socket: Socket;
  readonly #connection: mysql.Connection;
  readonly #queryTimeoutMs: number;
  #packetBytesMax = Number.POSITIVE_INFINITY;
  #lost: Error | undefined;
  #rejectCall: ((error: unknown) => void) | undefined;

  private constructor(server: Server) {
    const { host, port, database, user, password, sslMode, tls, queryTimeoutMs, connectTimeoutMs } = server;
    this.#queryTimeoutMs = queryTimeoutMs;
    // mysql2 only half closes a socket of its own, which stays open if the server is gone.
    this.#socket = connect({ host, port, noDelay: true, keepAlive: true, keepAliveInitialDelay: CONNECT_TIMEOUT_MS });
    // For an IP address mysql2 gives TLS no host. Node then checks the certificate against this field, or else `localhost`.
    Object.assign(this.#socket, { _host: host });
    this.#connection = mysql.createConnection({
      ...{ host, port, database, user, password, stream: this.#socket },
      ...(sslMode !== 'disable' && { ssl: { ...tls, verifyIdentity: sslMode === 'verify-full' } }),
      connectTimeout: connectTimeoutMs ?? CONNECT_TIMEOUT_MS,
      allowPublicKeyRetrieval: server.allowsKeyRetrieval ?? false,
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

  static async open(server: Server): Promise<MariaDatabase> {
    return logIn(server, async (settled) => {
      const database = new MariaDatabase(settled);
      try {
        const { rows } = await database.query({ sql: 'SELECT @@max_allowed_packet' });
        database.#packetBytesMax = Number(rows[0]?.[0]);
      } catch (error) {
        database.close();
        throw error;
      }
      return database;
    });
  }

  async begin(access: Access): Promise<void> {
    if (access !== 'write') {
      await this.query({
        sql: `SET TRANSACTION ISOLATION LEVEL READ ${access === 'read' ? 'COMMITTED' : 'UNCOMMITTED'}`,
      });
    }
    await this.query({ sql: `START TRANSACTION READ ${access === 'write' ? 'WRITE' : 'ONLY'}` });
    await this.query({ sql: SET });
  }

  async end(how: 'COMMIT' | 'ROLLBACK'): Promise<void> {
    await this.query({ sql: RESET });
    await this.query({ sql: how });
  }

  async query({ sql, parameters }: Statement): Promise<Rows> {
    const values = parameters && this.#valuesOf(parameters);
    return this.#call(
      () =>
        new Promise((resolve, reject) => {
          const done = (error: mysql.QueryError | null, result: mysql.QueryResult, fields?: FieldPacket[]): void => {
            if (error?.errno === SEVERAL_ROWS && sql.includes(FAILURE)) {
              reject(new DataError('MariaDB: A row with another key has the same value in a unique index.'));
            } else if (error) reject(error);
            else if (Array.isArray(result)) resolve(rowsOf(fields ?? [], result as unknown as Cell[][]));
            else resolve({ columns: [], rows: [], matchCount: result.affectedRows });
          };
          // MySQL cannot prepare the statements that control a transaction.
          if (values === undefined) this.#connection.query(sql, done);
          else this.#connection.execute(sql, values, done);
        }),
    );
  }

  async *pagesInTransaction({ sql, parameters = [] }: Statement, rowsMax: number): AsyncIterable<Rows> {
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
  return { columns: fields.map((each) => ({ name: each.name, type: typeOf(each) })), rows };
}

function typeOf({ columnType, flags, decimals, characterSet, extendedFormat }: FieldPacket): ColumnType {
  if (extendedFormat === 'json') return { kind: 'json' };
  const [signed, unsigned = signed] = KINDS.get(columnType) ?? [characterSet === BINARY_CHARSET ? 'bytes' : 'string'];
  return { kind: (Number(flags) & UNSIGNED_FLAG) === 0 ? signed : unsigned, scale: decimals };
}

function mariaError(error: unknown): unknown {
  if (!(error instanceof Error) || error instanceof RetriableError || error instanceof DataError) return error;
  const { code, errno = 0, sqlState = '' }: Error & Partial<mysql.QueryError> = error;
  if (/^2[23]/.test(sqlState) || REJECTED.has(errno) || sqlState === SIGNALLED) {
    if (WITHOUT_VALUE.has(errno)) return new DataError(`MariaDB: ${error.message}`);
    // The message may quote a value, so the error is no cause either.
    const place = sqlState === SIGNALLED ? '' : (PLACE.exec(error.message)?.[0] ?? '');
    return new DataError(`MariaDB has refused a value${place}: ${code ?? 'error'} (${errno}).`);
  }
  const isLost =
    code === 'PROTOCOL_CONNECTION_LOST' || (code === 'HANDSHAKE_SSL_ERROR' && LOST_IN_HANDSHAKE.test(error.message));
  const Class = isNetworkError(error) || isLost || TRANSIENT_CODES.has(errno) ? RetriableError : Error;
  return new Class(`MariaDB: ${error.message || code}`, { cause: error });
}
