import { DataError, RetriableError, stringifyJson, wholeNumber } from "./connect-shared.js";
import { POSTGRES, PostgresDatabase, postgresError, postgresType } from "./postgres2.js";
import { assert, present, unreachable } from "./base.js";
import { formatLsn, offsetOf, parseLsn, progressOf, quoteTable, schemaOfColumn, topicName, valueIn, withParameters } from "./connectors-shared.js";
import { setTimeout } from "node:timers/promises";
import { randomUUID } from "node:crypto";
// packages/services/connectors/src/postgres-cdc/table.ts
const DOMAIN_OID_MIN = 1e4;
async function tableOf(database, relation) {
	const columns = [];
	for (const column of relation.columns) columns.push({
		name: column.name,
		type: postgresType(await baseType(database, column))
	});
	let names = relation.isFull ? [] : relation.columns.filter(({ isKey }) => isKey).map(({ name }) => name);
	if (names.length === 0) names = (await keyColumns(database, relation.oid)).map(({ name }) => name);
	const key = columns.flatMap(({ name }, at) => names.includes(name) ? [at] : []);
	return {
		...relation,
		columns,
		key: key.length === names.length ? key : []
	};
}
async function keyColumns(database, oid) {
	const { rows } = await database.query({
		sql: `SELECT attname, '::' || format_type(atttypid, atttypmod)
        || CASE attcollation WHEN 0 THEN '' ELSE ' COLLATE ' || attcollation::regcollation END
      FROM pg_class c JOIN pg_index ON indrelid = c.oid CROSS JOIN unnest(indkey::int2[]) WITH ORDINALITY AS k(number, place)
        JOIN pg_attribute ON attrelid = c.oid AND attnum = number
      WHERE c.oid = $1 AND indimmediate AND place <= indnkeyatts
        AND CASE relreplident WHEN 'i' THEN indisreplident ELSE indisprimary END
      ORDER BY place`,
		parameters: [oid]
	});
	return rows.map(([name, cast]) => ({
		name: String(name),
		cast: String(cast)
	}));
}
async function baseType(database, column) {
	if (column.dataTypeID < DOMAIN_OID_MIN) return column;
	const { rows } = await database.query({
		sql: "SELECT typbasetype, typtypmod FROM pg_type WHERE oid = $1 AND typtype = 'd'",
		parameters: [column.dataTypeID]
	});
	if (rows[0] === void 0) return column;
	return baseType(database, {
		...column,
		dataTypeID: Number(rows[0][0]),
		dataTypeModifier: Number(rows[0][1])
	});
}
// packages/services/connectors/src/postgres-cdc/change-reader.ts
var ChangeReader = class {
	#stream;
	#catalog;
	#isCaptured;
	#tables = /* @__PURE__ */ new Map();
	#position;
	#transaction;
	constructor(stream, options) {
		this.#stream = stream;
		this.#catalog = options.catalog;
		this.#position = options.position;
		this.#isCaptured = options.isCaptured;
	}
	get position() {
		return this.#position;
	}
	async read(countMax, endLsn) {
		await this.#stream.wait();
		const changes = [];
		while (changes.length < countMax && (endLsn === void 0 || this.#position.lsn < endLsn)) {
			const message = this.#stream.take();
			if (message === void 0) break;
			if (message.type === "relation") {
				const { relation } = message;
				this.#tables.set(relation.oid, this.#isCaptured(relation) ? await tableOf(this.#catalog, relation) : null);
			} else changes.push(...this.#apply(message));
		}
		return changes;
	}
	#apply(message) {
		switch (message.type) {
			case "keepalive":
				if (this.#transaction === void 0) this.#advance(message.lsn);
				return [];
			case "begin":
				assert(message.commitLsn >= this.#position.lsn, "transactions arrive in the order of their commits");
				this.#advance(message.commitLsn);
				this.#transaction = {
					timeMs: message.timeMs,
					xid: message.xid,
					changes: 0
				};
				return [];
			case "commit":
				this.#advance(message.endLsn);
				this.#transaction = void 0;
				return [];
			case "row":
			case "truncate": return this.#changesOf(message);
			default: return unreachable(message);
		}
	}
	#advance(lsn) {
		if (lsn > this.#position.lsn) this.#position = {
			lsn,
			changes: 0
		};
	}
	#changesOf(message) {
		const transaction = present(this.#transaction, "the transaction of a change");
		if (++transaction.changes <= this.#position.changes) return [];
		this.#position = {
			lsn: this.#position.lsn,
			changes: transaction.changes
		};
		return (message.type === "row" ? [message.oid] : message.oids).flatMap((oid) => {
			const table = this.#tables.get(oid);
			assert(table !== void 0, "a table is described before its changes");
			if (table === null) return [];
			const facts = {
				table,
				lsn: message.lsn,
				transaction
			};
			return message.type === "row" ? rowChanges(facts, message) : [{
				...facts,
				op: "t"
			}];
		});
	}
};
function rowChanges(facts, message) {
	const { before, isKeyOnly } = message;
	if (message.after === void 0) return [{
		...facts,
		op: "d",
		before
	}];
	if (before === void 0) return [{
		...facts,
		op: message.isInsert ? "c" : "u",
		after: message.after
	}];
	const after = message.after.map((cell, at) => cell === void 0 ? before[at] ?? void 0 : cell);
	if (facts.table.key.every((at) => before[at] === after[at])) return [{
		...facts,
		op: "u",
		before: isKeyOnly ? void 0 : before,
		after
	}];
	return [{
		...facts,
		op: "d",
		before,
		counterpart: after
	}, {
		...facts,
		op: "c",
		after,
		counterpart: before
	}];
}
// packages/services/connectors/src/postgres-cdc/envelope.ts
const TEXT = { type: "string" };
const SOURCE = {
	type: "struct",
	name: "io.debezium.connector.postgresql.Source",
	fields: [
		...[
			"version",
			"connector",
			"name"
		].map((name) => ({
			name,
			schema: TEXT
		})),
		{
			name: "ts_ms",
			schema: { type: "int64" }
		},
		...[
			"snapshot",
			"db",
			"schema",
			"table"
		].map((name) => ({
			name,
			schema: TEXT
		})),
		{
			name: "txId",
			schema: {
				type: "int64",
				optional: true
			}
		},
		{
			name: "lsn",
			schema: {
				type: "int64",
				optional: true
			}
		}
	]
};
var Envelopes = class {
	#rules;
	#topic;
	#keyColumns;
	#valueColumns;
	#keySchema;
	#valueSchema;
	constructor({ schema, name, columns, key }, rules) {
		const topic = topicName(`${rules.topicPrefix}.${schema}.${name}`);
		const placed = columns.map((column, at) => ({
			...column,
			at
		}));
		this.#rules = rules;
		this.#topic = topic;
		this.#keyColumns = placed.filter(({ at }) => key.includes(at));
		this.#valueColumns = placed.filter((column) => rules.isColumnWanted(`${schema}.${name}.${column.name}`));
		const fieldOf = ({ name, type, at }) => ({
			name,
			schema: {
				...schemaOfColumn(type, rules.decimals),
				optional: !key.includes(at)
			}
		});
		const row = {
			type: "struct",
			name: `${topic}.Value`,
			optional: true,
			fields: this.#valueColumns.map(fieldOf)
		};
		this.#keySchema = key.length === 0 ? void 0 : {
			type: "struct",
			name: `${topic}.Key`,
			fields: this.#keyColumns.map(fieldOf)
		};
		this.#valueSchema = {
			type: "struct",
			name: `${topic}.Envelope`,
			fields: [
				{
					name: "before",
					schema: row
				},
				{
					name: "after",
					schema: row
				},
				{
					name: "source",
					schema: SOURCE
				},
				{
					name: "op",
					schema: TEXT
				},
				{
					name: "ts_ms",
					schema: {
						type: "int64",
						optional: true
					}
				}
			]
		};
	}
	recordsOf({ op, table, lsn, transaction, before, after, counterpart }) {
		const rules = this.#rules;
		const topic = this.#topic;
		const key = this.#keySchema === void 0 ? null : this.#struct(this.#keyColumns, after ?? before);
		const keySchema = key === null ? void 0 : this.#keySchema;
		const source = {
			version: rules.version,
			connector: "postgresql",
			name: rules.topicPrefix,
			ts_ms: transaction.timeMs,
			snapshot: String(op === "r"),
			db: rules.database,
			schema: table.schema,
			table: table.name,
			txId: transaction.xid ?? null,
			lsn: wholeNumber(lsn)
		};
		const value = {
			before: this.#struct(this.#valueColumns, before),
			after: this.#struct(this.#valueColumns, after),
			source,
			op,
			ts_ms: Date.now()
		};
		const headers = counterpart && [{
			name: op === "d" ? "__debezium.newkey" : "__debezium.oldkey",
			value: this.#struct(this.#keyColumns, counterpart),
			schema: keySchema
		}];
		const event = {
			topic,
			key,
			keySchema,
			value,
			valueSchema: this.#valueSchema,
			headers
		};
		return op === "d" && key !== null && rules.hasTombstones ? [event, {
			topic,
			key,
			keySchema,
			value: null
		}] : [event];
	}
	#struct(columns, row) {
		if (row === void 0) return null;
		return Object.fromEntries(columns.map((column) => [column.name, this.#value(column, row[column.at])]));
	}
	#value(column, cell) {
		if (cell !== void 0) return valueIn(column, cell);
		const { placeholder, decimals } = this.#rules;
		if (column.type.kind === "bytes") return Buffer.from(placeholder);
		if (schemaOfColumn(column.type, decimals).type === "string") return placeholder;
		throw new DataError(`PostgreSQL did not send the unchanged column ${column.name}. Set REPLICA IDENTITY FULL.`);
	}
};
// packages/services/connectors/src/postgres-cdc/publication.ts
const UNPUBLISHED = `
  SELECT nspname, relname, relreplident = 'f' OR EXISTS (
    SELECT FROM pg_index WHERE indrelid = c.oid AND indimmediate
      AND CASE relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END)
  FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE c.oid >= 16384 AND relkind IN ('r', 'p') AND relpersistence = 'p' AND NOT relispartition AND NOT EXISTS (
    SELECT FROM pg_publication_tables WHERE pubname = $1 AND schemaname = nspname AND tablename = relname)
  ORDER BY c.oid`;
async function ensurePublication(database, rules, logger) {
	const { dialect } = database;
	const { name, mode, isFirstStart } = rules;
	const quoted = dialect.quote(name);
	const exists = (await database.query({
		sql: "SELECT 1 FROM pg_publication WHERE pubname = $1",
		parameters: [name]
	})).rows.length > 0;
	if (!exists && !isFirstStart) throw new Error(`The publication ${quoted} is gone, so changes are missing. Drop the slot and delete the offsets.`);
	if (!exists && mode === "disabled") throw new Error(`The publication ${quoted} does not exist. Create it, or change publication.autocreate.mode.`);
	if (exists && mode !== "filtered") return;
	const { rows } = await database.query({
		sql: UNPUBLISHED,
		parameters: [name]
	});
	const wanted = rows.map(([schema, table, identity]) => ({
		schema: String(schema),
		name: String(table),
		hasIdentity: identity === "t"
	})).filter((table) => mode === "all_tables" || rules.isCaptured(table));
	for (const blind of wanted.filter(({ hasIdentity }) => !hasIdentity)) {
		const table = quoteTable(dialect, blind);
		if (isFirstStart) throw new Error(`The table ${table} has no replica identity. In a publication, PostgreSQL would refuse its UPDATE and DELETE. Give it a primary key or REPLICA IDENTITY FULL, exclude it, or create the publication yourself.`);
		logger.warn("a table is not captured, because it has no replica identity", { table });
	}
	const tables = wanted.filter(({ hasIdentity }) => hasIdentity).map((table) => `ONLY ${quoteTable(dialect, table)}`).join(", ");
	if (!exists) {
		if (mode === "filtered" && tables === "") throw new Error("No table matches table.include.list and table.exclude.list.");
		const what = mode === "all_tables" ? "ALL TABLES" : `TABLE ${tables}`;
		await database.query({ sql: `CREATE PUBLICATION ${quoted} FOR ${what} WITH (publish_via_partition_root = true)` });
	} else if (tables !== "") {
		await database.query({ sql: `ALTER PUBLICATION ${quoted} ADD TABLE ${tables}` });
		if (!isFirstStart) logger.warn("tables are captured from now on, without their present rows", { tables });
	}
}
// packages/services/connectors/src/postgres-cdc/pgoutput.ts
const POSTGRES_EPOCH_MS = 9466848e5;
function decodeMessage(bytes) {
	const reader = new Reader(bytes);
	const isKeepalive = reader.letter() === "k";
	const lsn = reader.uint64();
	if (isKeepalive) return {
		type: "keepalive",
		lsn,
		isReplyWanted: reader.skip(8).uint(1) === 1
	};
	const tag = reader.skip(16).letter();
	switch (tag) {
		case "B": return {
			type: "begin",
			commitLsn: reader.uint64(),
			timeMs: Number(reader.uint64() / 1000n) + POSTGRES_EPOCH_MS,
			xid: reader.uint(4)
		};
		case "C": return {
			type: "commit",
			endLsn: reader.skip(9).uint64()
		};
		case "R": return {
			type: "relation",
			relation: readRelation(reader)
		};
		case "I":
		case "U":
		case "D": {
			const oid = reader.uint(4);
			const first = reader.letter();
			const before = first === "N" ? void 0 : readTuple(reader);
			const after = tag === "D" ? void 0 : readTuple(reader.skip(before === void 0 ? 0 : 1));
			return {
				type: "row",
				lsn,
				oid,
				isInsert: tag === "I",
				before,
				isKeyOnly: first === "K",
				after
			};
		}
		case "T": {
			const length = reader.uint(4);
			reader.skip(1);
			return {
				type: "truncate",
				lsn,
				oids: Array.from({ length }, () => reader.uint(4))
			};
		}
		case "O":
		case "Y": return;
		default: throw new Error(`PostgreSQL sent the unknown replication message ${JSON.stringify(tag)}.`);
	}
}
function readRelation(reader) {
	return {
		oid: reader.uint(4),
		schema: reader.name(),
		name: reader.name(),
		isFull: reader.letter() === "f",
		columns: Array.from({ length: reader.uint(2) }, () => ({
			isKey: (reader.uint(1) & 1) === 1,
			name: reader.name(),
			dataTypeID: reader.uint(4),
			dataTypeModifier: reader.uint(4) | 0
		}))
	};
}
function readTuple(reader) {
	const tuple = [];
	for (let count = reader.uint(2); count > 0; count--) {
		const kind = reader.letter();
		tuple.push(kind === "n" ? null : kind === "u" ? void 0 : reader.text(reader.uint(4)));
	}
	return tuple;
}
var Reader = class {
	#bytes;
	#at = 0;
	constructor(bytes) {
		this.#bytes = bytes;
	}
	skip(length) {
		this.#at += length;
		return this;
	}
	uint(length) {
		return this.#bytes.readUIntBE(this.skip(length).#at - length, length);
	}
	uint64() {
		return this.#bytes.readBigUInt64BE(this.skip(8).#at - 8);
	}
	letter() {
		return String.fromCharCode(this.uint(1));
	}
	text(length) {
		return this.#bytes.toString("utf8", this.#at, this.skip(length).#at);
	}
	name() {
		const name = this.text(this.#bytes.indexOf(0, this.#at) - this.#at);
		this.skip(1);
		return name;
	}
};
// packages/services/connectors/src/postgres-cdc/replication-stream.ts
const STATUS_INTERVAL_MS = 1e3;
var ReplicationStream = class {
	#database;
	#queue = [];
	#taken = 0;
	#queuedBytes = 0;
	#receivedLsn = 0n;
	#confirmedLsn = 0n;
	#heardMs = performance.now();
	#failure;
	#wake;
	constructor(database) {
		this.#database = database;
	}
	async start({ slot, publication, lsn, silenceMsMax }) {
		const { client } = this.#database;
		const timer = setInterval(() => this.#tick(silenceMsMax), STATUS_INTERVAL_MS);
		client.connection.once("replicationStart", () => this.#wake?.());
		client.connection.on("copyData", ({ chunk }) => this.#receive(chunk));
		const options = `proto_version '1', publication_names '${POSTGRES.quote(publication).replaceAll("'", "''")}'`;
		client.query(`START_REPLICATION SLOT ${POSTGRES.quote(slot)} LOGICAL ${formatLsn(lsn)} (${options})`).finally(() => clearInterval(timer)).then(() => this.#fail(new RetriableError("PostgreSQL ended the replication stream.")), (error) => this.#fail(postgresError(error)));
		await this.wait();
	}
	take() {
		const message = this.#queue[this.#taken++];
		if (this.#taken >= this.#queue.length) {
			this.#queue = [];
			this.#taken = 0;
			this.#queuedBytes = 0;
			this.#database.client.connection.stream.resume();
		}
		return message;
	}
	async wait() {
		if (this.#queue.length === 0 && this.#failure === void 0) await new Promise((resolve) => {
			this.#wake = resolve;
		});
		if (this.#failure !== void 0) throw this.#failure.error;
	}
	confirm(lsn) {
		if (lsn <= this.#confirmedLsn) return;
		this.#confirmedLsn = lsn;
		this.#sendStatus({
			flushedLsn: lsn,
			isReplyWanted: false
		});
	}
	#receive(bytes) {
		if (this.#failure !== void 0) return;
		let message;
		try {
			message = decodeMessage(bytes);
		} catch (error) {
			this.#fail(error);
		}
		if (message === void 0) return;
		this.#heardMs = performance.now();
		if (message.type === "keepalive") {
			if (message.lsn > this.#receivedLsn) this.#receivedLsn = message.lsn;
			if (message.isReplyWanted) this.#sendStatus({
				flushedLsn: 0n,
				isReplyWanted: false
			});
		}
		this.#queue.push(message);
		this.#queuedBytes += bytes.length;
		if (this.#queuedBytes >= 4194304) this.#database.client.connection.stream.pause();
		this.#wake?.();
	}
	#tick(silenceMsMax) {
		if (this.#queuedBytes >= 4194304) this.#heardMs = performance.now();
		if (performance.now() - this.#heardMs > silenceMsMax) this.#fail(new RetriableError(`PostgreSQL has sent nothing for ${silenceMsMax} ms.`));
		else this.#sendStatus({
			flushedLsn: this.#confirmedLsn,
			isReplyWanted: true
		});
	}
	#sendStatus({ flushedLsn, isReplyWanted }) {
		const { stream } = this.#database.client.connection;
		if (this.#failure !== void 0 || !stream.writable) return;
		const status = Buffer.alloc(39);
		status.write("d");
		status.writeUInt32BE(status.length - 1, 1);
		status.write("r", 5);
		const micros = BigInt(Date.now() - POSTGRES_EPOCH_MS) * 1000n;
		for (const [index, value] of [
			this.#receivedLsn,
			flushedLsn,
			flushedLsn,
			micros
		].entries()) status.writeBigUInt64BE(value, 6 + 8 * index);
		status.writeUInt8(Number(isReplyWanted), 38);
		stream.write(status);
	}
	#fail(error) {
		this.#failure ??= { error };
		this.#wake?.();
	}
};
// packages/services/connectors/src/postgres-cdc/slot.ts
const START_AGAIN = "To start again with a snapshot, stop the connector, delete its offsets, and drop the slot if it exists.";
async function ensureSlot(database, slot) {
	const lsn = await confirmedLsn(database, slot);
	if (lsn !== void 0) return lsn;
	return parseLsn(String((await database.query({
		sql: "SELECT lsn FROM pg_create_logical_replication_slot($1, 'pgoutput')",
		parameters: [slot]
	})).rows[0]?.[0]));
}
async function checkSlot(database, slot, { position }) {
	const lsn = await confirmedLsn(database, slot);
	if (lsn !== void 0 && lsn <= position.lsn) return;
	const state = lsn === void 0 ? "does not exist" : `is at ${formatLsn(lsn)}`;
	throw new Error(`The replication slot ${slot} ${state}, but the connector has delivered changes only up to ${formatLsn(position.lsn)}. The changes after that cannot be read. ${START_AGAIN}`);
}
async function checkSystem(replication, stored) {
	const [system, , end] = ((await replication.query({ sql: "IDENTIFY_SYSTEM" })).rows[0] ?? []).map(String);
	if (stored === void 0) return String(system);
	if (stored.system !== void 0 && stored.system !== system) throw new Error(`The stored offset belongs to the PostgreSQL system ${stored.system}, but this is ${system}. ${START_AGAIN}`);
	if (stored.position.lsn > parseLsn(String(end))) throw new Error(`The stored offset is ${formatLsn(stored.position.lsn)}, but the WAL of the server ends at ${end}. The server may have been restored from a backup. ${START_AGAIN}`);
	return String(system);
}
async function confirmedLsn(database, slot) {
	const { rows } = await database.query({
		sql: `SELECT plugin = 'pgoutput' AND database = current_database(), wal_status, confirmed_flush_lsn
      FROM pg_replication_slots WHERE slot_name = $1`,
		parameters: [slot]
	});
	if (rows[0] === void 0) return void 0;
	const [isOurs, status, lsn] = rows[0];
	if (isOurs !== "t") throw new Error(`The slot ${slot} has another database or plugin. Choose another slot.name.`);
	if (status === "lost") throw new Error(`The server has removed WAL that the slot ${slot} needs: see max_slot_wal_keep_size. ${START_AGAIN}`);
	if (lsn === null) throw new RetriableError(`Another connection is still creating the slot ${slot}.`);
	return parseLsn(String(lsn));
}
// packages/services/connectors/src/postgres-cdc/snapshot.ts
const PUBLISHED = `
  SELECT c.oid, nspname, relname, relkind, coalesce(to_jsonb(p) ->> 'rowfilter', 'true'), (
    SELECT coalesce(json_agg(json_build_array(attname, atttypid::int8, atttypmod) ORDER BY attnum), '[]') FROM pg_attribute
    WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
      AND coalesce(to_jsonb(p) -> 'attnames' ? attname, true))
  FROM pg_publication_tables p JOIN pg_namespace n ON nspname = schemaname
    JOIN pg_class c ON relnamespace = n.oid AND relname = tablename
  WHERE pubname = $1 AND c.oid >= $2 ORDER BY c.oid`;
const REPLACED = `
  SELECT relname FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
  WHERE relkind = 'r' AND c.oid >= 16384 AND relfilenode <> pg_relation_filenode(c.oid)
      AND c.oid IN (SELECT relation FROM pg_locks WHERE pid = pg_backend_pid())
    OR CASE WHEN c.oid = ANY ($1) THEN to_regclass(format('%I.%I', nspname, relname)) IS DISTINCT FROM c.oid END`;
var Snapshot = class Snapshot {
	lsn;
	#database;
	#tables;
	#cursor;
	#resumed;
	constructor(database, lsn, tables, { cursor, logger }) {
		this.lsn = lsn;
		this.#database = database;
		this.#tables = tables;
		this.#cursor = cursor;
		const [first] = tables;
		if (first?.table.oid !== cursor.table || cursor.key === void 0) return;
		const last = JSON.parse(cursor.key).values;
		if (first.order.length > 0 && keyText(first.order, last) === cursor.key) this.#resumed = {
			...first,
			last
		};
		else logger.warn("the snapshot reads a table again, because it has no key or a new one", { table: first.from });
	}
	static async take(database, replication, options) {
		const slot = `moldau_snapshot_${randomUUID().replaceAll("-", "")}`;
		const [, lsn, view] = (await replication.query({ sql: `CREATE_REPLICATION_SLOT ${slot} TEMPORARY LOGICAL pgoutput EXPORT_SNAPSHOT` })).rows[0] ?? [];
		await database.query({ sql: `BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SET TRANSACTION SNAPSHOT ${database.client.escapeLiteral(String(view))};
        SET LOCAL row_security = off` });
		const tables = await publishedTables(database, options);
		if (tables.length > 0) {
			await database.query({ sql: `LOCK TABLE ${tables.map(({ from }) => from).join(", ")} IN ACCESS SHARE MODE` });
			const { rows } = await database.query({
				sql: REPLACED,
				parameters: [`{${tables.map(({ table }) => table.oid)}}`]
			});
			if (rows.length > 0) throw new RetriableError(`The table ${rows[0]?.[0]} was altered while the snapshot began.`);
		}
		return new Snapshot(database, parseLsn(String(lsn)), tables, options);
	}
	async ofDeliveredRows(changes) {
		const { table, key } = this.#cursor;
		const begun = changes.filter(({ table: { oid } }) => oid < table || oid === table && key !== void 0);
		const resumed = this.#resumed;
		const unsure = begun.filter((change) => change.table.oid === table && change.op !== "t");
		if (resumed === void 0 || unsure.length === 0) return begun;
		const { order, last } = resumed;
		const keys = unsure.map((change) => keyOf(order, change.table, change.after ?? change.before ?? []));
		const statement = withParameters(POSTGRES, (bind) => {
			return `SELECT (${order.map(({ cast }, at) => `(key ->> ${at})${cast}`).join(", ")}) > ${boundKey(order, last, bind)}
        FROM json_array_elements(${bind(JSON.stringify(keys))}) WITH ORDINALITY AS keys(key, place) ORDER BY place`;
		});
		const { rows } = await this.#database.query(statement);
		const unread = new Set(unsure.filter((_, at) => rows[at]?.[0] === "t"));
		return begun.filter((change) => !unread.has(change));
	}
	async *pages(rowsMax) {
		const transaction = { timeMs: Date.now() };
		for (const { table, order, from, filter } of this.#tables) {
			const names = (columns) => columns.map(({ name }) => POSTGRES.quote(name)).join(", ");
			const last = this.#resumed?.table === table ? this.#resumed.last : void 0;
			const statement = withParameters(POSTGRES, (bind) => {
				const rest = last === void 0 ? "" : `AND (${names(order)}) > ${boundKey(order, last, bind)}`;
				const sorted = order.length === 0 ? "" : `ORDER BY ${names(order)}`;
				return `SELECT ${names(table.columns)} FROM ${from} WHERE (${filter}) ${rest} ${sorted}`;
			});
			for await (const { rows } of this.#database.pagesInTransaction(statement, rowsMax)) {
				const tuples = rows.map((row) => row.map((cell) => cell === null ? null : String(cell)));
				yield {
					changes: tuples.map((after) => ({
						op: "r",
						table,
						lsn: this.lsn,
						transaction,
						after
					})),
					cursor: {
						table: table.oid,
						key: keyText(order, keyOf(order, table, tuples.at(-1) ?? []))
					}
				};
			}
			yield {
				changes: [],
				cursor: { table: table.oid + 1 }
			};
		}
		await this.#database.query({ sql: "COMMIT" });
	}
};
async function publishedTables(database, options) {
	const { rows } = await database.query({
		sql: PUBLISHED,
		parameters: [options.publication, options.cursor.table]
	});
	const tables = [];
	for (const [oid, schema, name, kind, filter, json] of rows) {
		const relation = {
			oid: Number(oid),
			schema: String(schema),
			name: String(name)
		};
		if (!options.isCaptured(relation)) continue;
		const columns = JSON.parse(String(json)).map(([name, dataTypeID, dataTypeModifier]) => ({
			name,
			dataTypeID,
			dataTypeModifier,
			isKey: false
		}));
		const table = await tableOf(database, {
			...relation,
			isFull: false,
			columns
		});
		const order = table.key.length === 0 ? [] : await keyColumns(database, table.oid);
		tables.push({
			table,
			order,
			from: `${kind === "p" ? "" : "ONLY "}${quoteTable(POSTGRES, table)}`,
			filter: String(filter)
		});
	}
	return tables;
}
function keyOf(order, { columns }, row) {
	return order.map(({ name }) => row[columns.findIndex((column) => column.name === name)]);
}
function keyText(order, values) {
	return JSON.stringify({
		columns: order.map(({ name, cast }) => name + cast),
		values
	});
}
function boundKey(order, values, bind) {
	return `(${order.map(({ cast }, at) => `${bind(values[at] ?? "")}::text${cast}`).join(", ")})`;
}
// packages/services/connectors/src/postgres-cdc/capture.ts
const LINGER_MS = 10;
async function* capture(context, rules, own) {
	const { server, slot, isCaptured, batchChangesMax } = rules;
	const { logger } = context;
	const publication = rules.publication.name;
	const partition = { server: rules.topicPrefix };
	const offset = context.offset(partition);
	const stored = offset && progressOf(offset);
	const database = own(await PostgresDatabase.open(server, {}));
	const replication = own(await PostgresDatabase.open(server, { isReplication: true }));
	const system = await checkSystem(replication, stored);
	if (stored !== void 0) await checkSlot(database, slot, stored);
	await ensurePublication(database, {
		...rules.publication,
		isCaptured,
		isFirstStart: stored === void 0
	}, logger);
	const start = stored ?? {
		system,
		position: {
			lsn: await ensureSlot(database, slot),
			changes: 0
		},
		cursor: rules.hasSnapshot ? { table: 0 } : void 0
	};
	const stream = new ReplicationStream(replication);
	await stream.start({
		slot,
		publication,
		lsn: start.position.lsn,
		silenceMsMax: server.queryTimeoutMs
	});
	await checkSlot(database, slot, start);
	const reader = new ChangeReader(stream, {
		catalog: database,
		position: start.position,
		isCaptured
	});
	const recordsOf = recordMaker(context, rules);
	const batchOf = (changes, cursor) => {
		const { position } = reader;
		return {
			records: changes.flatMap(recordsOf),
			offsets: [{
				partition,
				offset: offsetOf({
					system,
					position,
					cursor
				})
			}],
			onCommitted: () => stream.confirm(position.lsn)
		};
	};
	yield batchOf([], start.cursor);
	if (start.cursor !== void 0) {
		const exporter = own(await PostgresDatabase.open(server, { isReplication: true }));
		const snapshot = await Snapshot.take(database, exporter, {
			publication,
			cursor: start.cursor,
			isCaptured,
			logger
		});
		exporter.close();
		logger.info("snapshot begins", { isResumed: start.cursor.table > 0 });
		while (reader.position.lsn < snapshot.lsn) {
			const changes = await snapshot.ofDeliveredRows(await reader.read(batchChangesMax, snapshot.lsn));
			if (changes.length > 0) yield batchOf(changes, start.cursor);
		}
		for await (const { changes, cursor } of snapshot.pages(batchChangesMax)) yield batchOf(changes, cursor);
		yield batchOf([], void 0);
		logger.info("snapshot is read");
	}
	for (let last = {
		position: reader.position,
		timeMs: performance.now()
	};;) {
		const changes = await reader.read(batchChangesMax);
		const isHeartbeatDue = reader.position !== last.position && performance.now() - last.timeMs >= rules.heartbeatMs;
		if (changes.length === 0 && !isHeartbeatDue) continue;
		last = {
			position: reader.position,
			timeMs: performance.now()
		};
		yield batchOf(changes, void 0);
		if (changes.length < batchChangesMax) await setTimeout(LINGER_MS);
	}
}
function recordMaker(context, rules) {
	const byTable = /* @__PURE__ */ new WeakMap();
	return (change) => {
		const { op, table, before, after } = change;
		if (rules.skipped.includes(op)) return [];
		const envelopes = byTable.get(table) ?? new Envelopes(table, rules);
		byTable.set(table, envelopes);
		try {
			return envelopes.recordsOf(change);
		} catch (error) {
			if (!(error instanceof DataError)) throw error;
			const cells = table.columns.map(({ name }, at) => [name, (after ?? before)?.[at] ?? null]).filter(([name]) => rules.isColumnWanted(`${table.schema}.${table.name}.${name}`));
			context.reject(stringifyJson({
				op,
				schema: table.schema,
				table: table.name,
				row: new Map(cells)
			}), error);
			return [];
		}
	};
}
export { capture };
