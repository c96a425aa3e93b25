import { DataError, RetriableError } from "./connect-shared.js";
import { CONNECT_TIMEOUT_MS, PAGE_BYTES_MAX, bytesOf, isNetworkError, onConflictUpdate, quoteName, quoteTable } from "./connectors-shared.js";
import pg from "pg";
// packages/services/connectors/src/sql/drivers/postgres.ts
const NAME_BYTES_MAX = 63;
const FIRST_PAGE_ROWS = 16;
const SESSION = "SET DateStyle = ISO; SET TimeZone = 'UTC'; SET IntervalStyle = iso_8601; SET bytea_output = hex; SET extra_float_digits = 3";
const PASSING = /^(08|40|53|57|55006|55P03)/;
const REFUSED = /^(21|22|23|54|P0001)/;
const TYPE_NAMES = {
	boolean: "boolean",
	int16: "smallint",
	int32: "integer",
	int64: "bigint",
	float32: "real",
	float64: "double precision",
	number: "numeric",
	decimal: "numeric",
	string: "text",
	bytes: "bytea",
	json: "jsonb",
	uuid: "uuid",
	date: "date",
	time: "time",
	timestamp: "timestamp",
	zoned: "timestamptz"
};
const { builtins } = pg.types;
const KINDS = /* @__PURE__ */ new Map([
	[builtins.BOOL, "boolean"],
	[builtins.INT2, "int16"],
	[builtins.INT4, "int32"],
	[builtins.INT8, "int64"],
	[builtins.OID, "int64"],
	[builtins.FLOAT4, "float32"],
	[builtins.FLOAT8, "float64"],
	[builtins.NUMERIC, "decimal"],
	[builtins.BYTEA, "bytes"],
	[builtins.JSON, "json"],
	[builtins.JSONB, "json"],
	[builtins.UUID, "uuid"],
	[builtins.DATE, "date"],
	[builtins.TIME, "time"],
	[builtins.TIMESTAMP, "timestamp"],
	[builtins.TIMESTAMPTZ, "zoned"]
]);
const POSTGRES = {
	quote: (name) => quoteName(name, {
		mark: "\"",
		fits: Buffer.byteLength(name) <= NAME_BYTES_MAX
	}),
	fold: (name) => name,
	placeholder: (position) => `$${position}`,
	typeName: (kind) => TYPE_NAMES[kind],
	onConflict: onConflictUpdate,
	isPast: (column, delayMs) => `${column} < date_trunc('second', now() - ${delayMs} * interval '1 ms')`,
	columnNames: (table) => ({
		sql: "SELECT attname FROM pg_attribute WHERE attrelid = to_regclass($1) AND attnum > 0 AND NOT attisdropped",
		parameters: [quoteTable(POSTGRES, table)]
	}),
	begin: "BEGIN ISOLATION LEVEL READ COMMITTED; SET CONSTRAINTS ALL IMMEDIATE"
};
var PostgresDatabase = class PostgresDatabase {
	dialect = POSTGRES;
	client;
	#queryTimeoutMs;
	#lost;
	constructor(server, isReplication) {
		const { host, port, database, user, password, sslMode, tls } = server;
		this.#queryTimeoutMs = server.queryTimeoutMs;
		this.client = new pg.Client({
			host,
			port,
			database,
			user,
			...isReplication && { replication: "database" },
			password: () => password,
			ssl: sslMode !== "disable" && {
				...tls,
				...sslMode === "verify-ca" && { checkServerIdentity: () => void 0 }
			},
			application_name: "moldau-connect",
			connectionTimeoutMillis: CONNECT_TIMEOUT_MS,
			keepAlive: true,
			keepAliveInitialDelayMillis: CONNECT_TIMEOUT_MS,
			types: { getTypeParser: () => String }
		});
		this.client.on("error", (error) => {
			this.#lost ??= error;
		});
	}
	static async open(server, { isReadOnly = false, isReplication = false }) {
		const database = new PostgresDatabase(server, isReplication);
		try {
			await database.client.connect();
			await database.query({ sql: isReadOnly ? `${SESSION}; SET default_transaction_read_only = on` : SESSION });
		} catch (error) {
			database.close();
			throw postgresError(error);
		}
		return database;
	}
	async query({ sql, parameters = [] }) {
		if (this.#lost !== void 0) throw new RetriableError(`PostgreSQL: ${this.#lost.message}`, { cause: this.#lost });
		const timer = setTimeout(() => this.client.connection.stream.destroy(new RetriableError("PostgreSQL did not answer in time.")), this.#queryTimeoutMs);
		try {
			const { fields = [], rows = [] } = await this.client.query({
				text: sql,
				values: [...parameters],
				rowMode: "array"
			});
			return {
				columns: fields.map((each) => ({
					name: each.name,
					type: postgresType(each)
				})),
				rows
			};
		} catch (error) {
			throw postgresError(error);
		} finally {
			clearTimeout(timer);
		}
	}
	async *pages(statement, rowsMax) {
		await this.query({ sql: "BEGIN" });
		yield* this.pagesInTransaction(statement, rowsMax);
		await this.query({ sql: "COMMIT" });
	}
	async *pagesInTransaction({ sql, parameters = [] }, rowsMax) {
		await this.query({
			sql: `DECLARE pages NO SCROLL CURSOR FOR ${sql}`,
			parameters
		});
		for (let count = Math.min(FIRST_PAGE_ROWS, rowsMax);;) {
			const page = await this.query({ sql: `FETCH ${count} FROM pages` });
			if (page.rows.length === 0) break;
			yield page;
			const bytes = page.rows.reduce((sum, row) => sum + bytesOf(row), 1);
			count = Math.min(rowsMax, Math.ceil(PAGE_BYTES_MAX * page.rows.length / bytes));
		}
		await this.query({ sql: "CLOSE pages" });
	}
	close() {
		this.client.connection.end();
		this.client.connection.stream.destroy();
	}
};
function postgresType(type) {
	const kind = KINDS.get(type.dataTypeID) ?? "string";
	if (kind !== "decimal" || type.dataTypeModifier < 0) return { kind };
	return {
		kind,
		scale: Math.max(0, type.dataTypeModifier - 4 << 21 >> 21)
	};
}
function postgresError(error) {
	if (!(error instanceof Error) || error instanceof RetriableError) return error;
	const state = error instanceof pg.DatabaseError ? error.code ?? "" : "";
	return new (isNetworkError(error) || /^(Connection terminated|timeout expired)/.test(error.message) || PASSING.test(state) ? RetriableError : REFUSED.test(state) ? DataError : Error)(`PostgreSQL: ${error.message || "No address of the host accepts connections."}`, { cause: error });
}
export { POSTGRES, PostgresDatabase, postgresError, postgresType };
