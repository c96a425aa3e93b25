import { DataError, RetriableError } from "./connect-shared.js";
import { CONNECT_TIMEOUT_MS, isNetworkError, quoteName, takePage } from "./connectors-shared.js";
import { connect } from "node:net";
import mysql from "mysql2";
// packages/services/connectors/src/sql/drivers/mariadb.ts
const NAME_LENGTH_MAX = 64;
const PREPARED_STATEMENTS_MAX = 32;
const PARAMETER_BYTES = 32;
const UNSIGNED_FLAG = 32;
const BINARY_CHARSET = 63;
const SESSION = "SET time_zone = '+00:00', sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,NO_ENGINE_SUBSTITUTION', autocommit = 1";
const PASSING = /* @__PURE__ */ new Set([
	1040,
	1053,
	1205,
	1213,
	1290,
	1317,
	1927
]);
const REFUSED = /* @__PURE__ */ new Set([
	1071,
	1117,
	1118,
	1166,
	1265,
	1300,
	1364,
	1644
]);
const EXACT_TEXT = "CHARACTER SET utf8mb4 COLLATE utf8mb4_nopad_bin";
const TYPE_NAMES = {
	boolean: "BOOLEAN",
	int16: "SMALLINT",
	int32: "INT",
	int64: "BIGINT",
	float32: "FLOAT",
	float64: "DOUBLE",
	number: "DECIMAL(65,30)",
	decimal: "DECIMAL(65,30)",
	string: `LONGTEXT ${EXACT_TEXT}`,
	bytes: "LONGBLOB",
	json: "JSON",
	uuid: "CHAR(36)",
	date: "DATE",
	time: "TIME(6)",
	timestamp: "DATETIME(6)",
	zoned: "DATETIME(6)"
};
const KEY_TYPE_NAMES = {
	string: `VARCHAR(255) ${EXACT_TEXT}`,
	bytes: "VARBINARY(1024)"
};
const { Types } = mysql;
const KINDS = /* @__PURE__ */ new Map([
	[Types.TINY, ["int16"]],
	[Types.SHORT, ["int16", "int32"]],
	[Types.INT24, ["int32"]],
	[Types.YEAR, ["int32"]],
	[Types.LONG, ["int32", "int64"]],
	[Types.LONGLONG, ["int64", "decimal"]],
	[Types.FLOAT, ["float32"]],
	[Types.DOUBLE, ["float64"]],
	[Types.NEWDECIMAL, ["decimal"]],
	[Types.DATE, ["date"]],
	[Types.TIME, ["time"]],
	[Types.DATETIME, ["timestamp"]],
	[Types.TIMESTAMP, ["zoned"]]
]);
const MARIADB = {
	quote: (name) => quoteName(name, {
		mark: "`",
		fits: name.length <= NAME_LENGTH_MAX
	}),
	fold: (name) => name.toLowerCase(),
	placeholder: () => "?",
	typeName: (kind, isKey) => (isKey ? KEY_TYPE_NAMES[kind] : void 0) ?? TYPE_NAMES[kind],
	onConflict: ({ updated }) => `ON DUPLICATE KEY UPDATE ${updated.map((name) => `${name} = VALUES(${name})`).join(", ")}`,
	isPast: (column, delayMs) => `${column} < FROM_UNIXTIME(FLOOR(UNIX_TIMESTAMP(NOW(6)) - ${delayMs} / 1000))`,
	columnNames: ({ schema, name }) => ({
		sql: `SELECT column_name FROM information_schema.columns WHERE table_schema = ${schema === void 0 ? "DATABASE()" : "?"} AND table_name = ?`,
		parameters: schema === void 0 ? [name] : [schema, name]
	}),
	begin: "START TRANSACTION"
};
var MariaDatabase = class MariaDatabase {
	dialect = MARIADB;
	#socket;
	#connection;
	#queryTimeoutMs;
	#packetBytesMax = Number.POSITIVE_INFINITY;
	#lost;
	#rejectCall;
	constructor({ host, port, database, user, password, sslMode, tls, queryTimeoutMs }) {
		this.#queryTimeoutMs = queryTimeoutMs;
		this.#socket = connect({
			host,
			port,
			noDelay: true,
			keepAlive: true,
			keepAliveInitialDelay: CONNECT_TIMEOUT_MS
		});
		this.#connection = mysql.createConnection({
			host,
			port,
			database,
			user,
			password,
			stream: this.#socket,
			...sslMode !== "disable" && { ssl: {
				...tls,
				verifyIdentity: sslMode === "verify-full"
			} },
			connectTimeout: CONNECT_TIMEOUT_MS,
			flags: ["-LOCAL_FILES"],
			maxPreparedStatements: PREPARED_STATEMENTS_MAX,
			rowsAsArray: true,
			supportBigNumbers: true,
			bigNumberStrings: true,
			dateStrings: true,
			jsonStrings: true
		});
		this.#connection.on("error", (error) => this.#fail(error));
	}
	static async open(server, { isReadOnly }) {
		const database = new MariaDatabase(server);
		try {
			await database.query({ sql: SESSION });
			const access = isReadOnly ? "ONLY" : "WRITE";
			await database.query({ sql: `SET SESSION TRANSACTION READ ${access}` });
			const { rows } = await database.query({ sql: "SELECT @@max_allowed_packet" });
			database.#packetBytesMax = Number(rows[0]?.[0]);
		} catch (error) {
			database.close();
			throw error;
		}
		return database;
	}
	async query({ sql, parameters = [] }) {
		const values = this.#valuesOf(parameters);
		return this.#call(() => new Promise((resolve, reject) => {
			this.#connection.execute(sql, values, (error, rows, fields) => {
				if (error) reject(error);
				else resolve(fields === void 0 ? {
					columns: [],
					rows: []
				} : rowsOf(fields, rows));
			});
		}));
	}
	async *pages({ sql, parameters = [] }, rowsMax) {
		let fields = [];
		const rows = await this.#call(async () => {
			const stream = this.#connection.execute(sql, this.#valuesOf(parameters)).stream();
			stream.on("fields", (described) => {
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
	close() {
		this.#fail(new RetriableError("The connection to MariaDB is closed."));
	}
	#valuesOf(parameters) {
		let bytes = 0;
		const values = parameters.map((cell) => {
			const isPlain = cell === null || typeof cell === "boolean";
			const value = cell instanceof Uint8Array ? Buffer.from(cell) : isPlain ? cell : String(cell);
			bytes += PARAMETER_BYTES + (value === null || typeof value === "boolean" ? 0 : Buffer.byteLength(value));
			return value;
		});
		if (bytes > this.#packetBytesMax) throw new DataError("The row is larger than MariaDB's max_allowed_packet.");
		return values;
	}
	async #call(start) {
		const timer = setTimeout(() => this.#fail(new RetriableError("MariaDB did not answer in time.")), this.#queryTimeoutMs);
		try {
			if (this.#lost !== void 0) throw this.#lost;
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
	#fail(error) {
		this.#lost ??= error;
		this.#rejectCall?.(this.#lost);
		this.#connection.destroy();
		this.#socket.destroy();
	}
};
function rowsOf(fields, rows) {
	const columns = fields.map((each) => ({
		name: each.name,
		type: typeOf(each)
	}));
	for (const [at, { type }] of columns.entries()) {
		if (type.kind !== "date" && type.kind !== "timestamp" && type.kind !== "zoned") continue;
		for (const row of rows) if (String(row[at]).startsWith("0000-00-00")) row[at] = null;
	}
	return {
		columns,
		rows
	};
}
function typeOf({ columnType, flags, decimals, characterSet, extendedFormat }) {
	if (extendedFormat === "json") return { kind: "json" };
	const [signed, unsigned = signed] = KINDS.get(columnType) ?? [characterSet === BINARY_CHARSET ? "bytes" : "string"];
	return {
		kind: (Number(flags) & UNSIGNED_FLAG) === 0 ? signed : unsigned,
		scale: decimals
	};
}
function mariaError(error) {
	if (!(error instanceof Error) || error instanceof RetriableError) return error;
	const { code, errno = 0, sqlState = "" } = error;
	return new (isNetworkError(error) || code === "PROTOCOL_CONNECTION_LOST" || PASSING.has(errno) ? RetriableError : /^2[23]/.test(sqlState) || REFUSED.has(errno) ? DataError : Error)(`MariaDB: ${error.message || code}`, { cause: error });
}
export { MariaDatabase };
