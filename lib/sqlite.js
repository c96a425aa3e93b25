import { DataError, RetriableError } from "./connect-shared.js";
import { onConflictUpdate, quoteName, takePage } from "./connectors-shared.js";
import { DatabaseSync } from "node:sqlite";
// packages/services/connectors/src/sql/drivers/sqlite.ts
const BUSY_TIMEOUT_MS = 1e3;
const PASSING = /* @__PURE__ */ new Set([
	5,
	6,
	10,
	13
]);
const REFUSED = /* @__PURE__ */ new Set([
	18,
	19,
	20
]);
const TYPE_NAMES = {
	boolean: "BOOLEAN",
	int16: "INTEGER",
	int32: "INTEGER",
	int64: "INTEGER",
	float32: "REAL",
	float64: "REAL",
	number: "NUMERIC",
	bytes: "BLOB"
};
const SQLITE = {
	quote: (name) => quoteName(name, {
		mark: "\"",
		fits: true
	}),
	fold: (name) => name.replace(/[A-Z]/g, (letter) => letter.toLowerCase()),
	placeholder: () => "?",
	typeName: (kind) => TYPE_NAMES[kind] ?? "TEXT",
	onConflict: onConflictUpdate,
	isPast: (column, delayMs) => `iif(typeof(${column}) = 'text', unixepoch(${column}), ${column} / 1000) < CAST(unixepoch('subsec') - ${delayMs} / 1000.0 AS INTEGER)`,
	columnNames: ({ schema = "main", name }) => ({
		sql: "SELECT name FROM pragma_table_info(?, ?)",
		parameters: [name, schema]
	}),
	begin: "BEGIN IMMEDIATE"
};
var SqliteDatabase = class SqliteDatabase {
	dialect = SQLITE;
	#database;
	constructor(database) {
		this.#database = database;
	}
	static open(file, { isReadOnly }) {
		try {
			return new SqliteDatabase(new DatabaseSync(file, {
				readOnly: isReadOnly,
				timeout: BUSY_TIMEOUT_MS
			}));
		} catch (error) {
			throw sqliteError(error, `SQLite, file ${JSON.stringify(file)}`);
		}
	}
	async query({ sql, parameters = [] }) {
		try {
			const prepared = this.#prepare(sql);
			const rows = prepared.all(...parameters.map(inputOf));
			return {
				columns: columnsOf(prepared),
				rows
			};
		} catch (error) {
			throw sqliteError(error);
		}
	}
	async *pages({ sql, parameters = [] }, rowsMax) {
		try {
			const prepared = this.#prepare(sql);
			const rows = prepared.iterate(...parameters.map(inputOf));
			for (let page = await takePage(rows, rowsMax); page.length > 0; page = await takePage(rows, rowsMax)) yield {
				columns: columnsOf(prepared),
				rows: page
			};
		} catch (error) {
			throw sqliteError(error);
		}
	}
	close() {
		if (this.#database.isOpen) this.#database.close();
	}
	#prepare(sql) {
		const prepared = this.#database.prepare(sql);
		prepared.setReadBigInts(true);
		prepared.setReturnArrays(true);
		return prepared;
	}
};
function inputOf(cell) {
	if (typeof cell === "bigint" && BigInt.asIntN(64, cell) !== cell) throw new DataError(`SQLite has no integer as large as ${cell}.`);
	return typeof cell === "boolean" || typeof cell === "number" && Number.isSafeInteger(cell) ? BigInt(cell) : cell;
}
function columnsOf(prepared) {
	return prepared.columns().map(({ name, type }) => ({
		name,
		type: typeOf(type ?? ""),
		isLoose: true
	}));
}
function typeOf(declared) {
	if (/INT/i.test(declared)) return { kind: "int64" };
	if (/CHAR|CLOB|TEXT/i.test(declared)) return { kind: "string" };
	if (/BLOB/i.test(declared)) return { kind: "bytes" };
	if (/REAL|FLOA|DOUB/i.test(declared)) return { kind: "float64" };
	return { kind: /BOOL/i.test(declared) ? "boolean" : "string" };
}
function sqliteError(error, what = "SQLite") {
	if (!(error instanceof Error && "errcode" in error)) return error;
	const code = Number(error.errcode) & 255;
	return new (PASSING.has(code) ? RetriableError : REFUSED.has(code) ? DataError : Error)(`${what}: ${error.message}`, { cause: error });
}
export { SqliteDatabase };
