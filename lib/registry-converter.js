import { MalformedBytesError, getOrCreate } from "./base.js";
import { ERROR_CODES, RegistryClient, RegistryError, frame, readMessageIndexes, unframe } from "./registry-client.js";
import { AvroSchema, MisfitError, SchemaCache, SchemaError, parseSchema } from "./schemas.js";
import { DataError, DependencyError, STRATEGY, clientOptions, conformed, schemaKey, schemaOfPrimitive } from "./connect-shared.js";
// packages/services/connect/src/converters/registry/registry-converter.ts
const WRITERS_KEPT_MAX = 1e3;
var RegistryConverter = class {
	#format;
	#settings;
	#part;
	#signal;
	#registry;
	#schemas;
	#numbers = /* @__PURE__ */ new Map();
	#numbersByIdentity = /* @__PURE__ */ new WeakMap();
	#nextNumber = 0;
	#writers = /* @__PURE__ */ new Map();
	#readers = /* @__PURE__ */ new WeakMap();
	constructor(format, settings, context) {
		this.#format = format;
		this.#settings = settings;
		this.#part = context?.part ?? "value";
		this.#signal = context?.signal;
		this.#registry = new RegistryClient(clientOptions(settings));
		this.#schemas = new SchemaCache(this.#registry, { signal: this.#signal });
	}
	encode({ value, schema = schemaOfPrimitive(value) }, topic) {
		if (value === null) return null;
		return translated(() => {
			const key = `${schema === void 0 ? "" : this.#numberOf(schema)} ${topic}`;
			const known = this.#writers.get(key);
			if (known !== void 0 && performance.now() < known.expiresAtMs) return known.write(value);
			return this.#writer(schema, topic).then((writer) => {
				if (this.#writers.size >= WRITERS_KEPT_MAX) this.#writers.clear();
				this.#writers.set(key, writer);
				return writer.write(value);
			});
		});
	}
	decode(bytes) {
		if (bytes === null) return { value: null };
		const framed = unframe(bytes);
		if (framed === void 0) throw new DataError("The bytes do not begin with 0 and a schema id. Choose the converter that suits their producer.");
		return translated(() => {
			const { id, payload } = framed;
			const known = this.#schemas.peek(id);
			return known ? this.#read(known, payload) : this.#schemas.get(id).then((schema) => this.#read(schema, payload));
		});
	}
	#read(schema, bytes) {
		this.#checkType(schema);
		const { messageIndexes, payload } = schema.type === "PROTOBUF" ? readMessageIndexes(bytes) : {
			messageIndexes: void 0,
			payload: bytes
		};
		let readers = this.#readers.get(schema);
		if (readers === void 0) {
			readers = /* @__PURE__ */ new Map();
			this.#readers.set(schema, readers);
		}
		return getOrCreate(readers, messageIndexes?.join() ?? "", () => this.#format.reader(schema, messageIndexes))(payload);
	}
	#numberOf(schema) {
		const known = this.#numbersByIdentity.get(schema);
		if (known !== void 0) return known;
		if (this.#numbers.size >= WRITERS_KEPT_MAX) this.#numbers.clear();
		const number = getOrCreate(this.#numbers, schemaKey(schema), () => this.#nextNumber++);
		this.#numbersByIdentity.set(schema, number);
		return number;
	}
	async #writer(source, topic) {
		const settings = this.#settings;
		const { id, target, isLatest } = await this.#target(source, topic);
		this.#checkType(target);
		const { write, messageIndexes } = this.#format.writer(target, source);
		const rules = {
			scrubs: this.#format.scrubs,
			usesDefaults: !settings["ignore.default.for.nullables"]
		};
		const ttlMs = isLatest ? settings["latest.cache.ttl.sec"] * 1e3 : -1;
		return {
			expiresAtMs: ttlMs < 0 ? Number.POSITIVE_INFINITY : performance.now() + ttlMs,
			write: (value) => frame(id, write(source === void 0 ? value : conformed(value, source, rules)), messageIndexes)
		};
	}
	async #target(source, topic) {
		const { "auto.register.schemas": register, "use.schema.id": fixedId, "normalize.schemas": normalize } = this.#settings;
		const signal = this.#signal;
		if (!register && fixedId >= 0) return {
			id: fixedId,
			target: await this.#fixed(fixedId)
		};
		if (!register && this.#settings["use.latest.version"]) {
			const { id } = await this.#registry.version(this.#subject(topic, source?.name), "latest", { signal });
			return {
				id,
				target: await this.#schemas.get(id),
				isLatest: true
			};
		}
		if (source === void 0) throw new DataError("The value has no schema. Register one, and set auto.register.schemas=false and use.latest.version=true.");
		const { type } = this.#format;
		const target = parseSchema({
			type,
			text: this.#format.textOf(source)
		});
		const subject = this.#subject(topic, recordName(target));
		const definition = {
			schemaType: type,
			schema: target.text
		};
		return {
			id: await this.#registry.schemaId(subject, definition, {
				register,
				normalize,
				signal
			}),
			target
		};
	}
	async #fixed(id) {
		try {
			const schema = await this.#schemas.get(id);
			this.#checkType(schema);
			return schema;
		} catch (error) {
			const cause = connectError(error);
			if (!(cause instanceof DataError)) throw cause;
			throw new DependencyError(`Check use.schema.id=${id}. ${cause.message}`, { retriable: false });
		}
	}
	#subject(topic, record) {
		const setting = this.#part === "key" ? "key.subject.name.strategy" : "value.subject.name.strategy";
		const [, strategy] = STRATEGY.exec(this.#settings[setting]) ?? [];
		if (strategy === "Topic") return `${topic}-${this.#part}`;
		if (record === void 0) throw new DataError(`The schema has no name, but ${strategy}NameStrategy needs one.`);
		return strategy === "Record" ? record : `${topic}-${record}`;
	}
	#checkType({ type }) {
		if (type !== this.#format.type) throw new DataError(`The schema has the type ${type}, but this converter is for ${this.#format.type}.`);
	}
};
function recordName(schema) {
	const branches = schema instanceof AvroSchema && schema.root.kind === "union" ? schema.root.branches : [];
	return schema.recordName() ?? branches.find((branch) => branch.kind === "record")?.name;
}
function translated(work) {
	try {
		const result = work();
		return result instanceof Promise ? result.catch((error) => Promise.reject(connectError(error))) : result;
	} catch (error) {
		throw connectError(error);
	}
}
function connectError(error) {
	if (error instanceof MisfitError || error instanceof MalformedBytesError) return new DataError(`The data does not fit its schema. ${error.message}`);
	if (error instanceof SchemaError) return new DataError(`The schema is not valid. ${error.message}`);
	if (!(error instanceof RegistryError)) return error;
	if (SCHEMA_REFUSALS.includes(error.errorCode) || error.status === 409) return new DataError(`The registry refused the schema of the record: ${error.message}`);
	const retriable = error.retriable || error.failure === "aborted";
	const advice = retriable ? "The task tries again." : "Check schema.registry.url, the login and its rights.";
	return new DependencyError(`The converter cannot use the schema registry: ${error.message}. ${advice}`, { retriable });
}
const SCHEMA_REFUSALS = [
	ERROR_CODES.subjectNotFound,
	ERROR_CODES.versionNotFound,
	ERROR_CODES.schemaNotFound,
	ERROR_CODES.invalidSchema
];
export { RegistryConverter };
