import { ByteReader, ByteWriter, MalformedBytesError, RecentlyUsed, readUpTo } from "./base.js";
import { setTimeout } from "node:timers/promises";
import { request } from "node:http";
import { request as request$1 } from "node:https";
// packages/libraries/registry-client/src/api-types.ts
const SCHEMA_TYPES = [
	"AVRO",
	"JSON",
	"PROTOBUF"
];
const COMPATIBILITY_LEVELS = [
	"NONE",
	"BACKWARD",
	"BACKWARD_TRANSITIVE",
	"FORWARD",
	"FORWARD_TRANSITIVE",
	"FULL",
	"FULL_TRANSITIVE"
];
const MODES = [
	"READWRITE",
	"READONLY",
	"READONLY_OVERRIDE",
	"IMPORT"
];
const ERROR_CODES = {
	subjectNotFound: 40401,
	versionNotFound: 40402,
	schemaNotFound: 40403,
	subjectSoftDeleted: 40404,
	subjectNotSoftDeleted: 40405,
	versionSoftDeleted: 40406,
	versionNotSoftDeleted: 40407,
	configNotFound: 40408,
	modeNotFound: 40409,
	incompatibleSchema: 40901,
	invalidSchema: 42201,
	invalidVersion: 42202,
	invalidCompatibilityLevel: 42203,
	invalidMode: 42204,
	operationNotPermitted: 42205,
	referenceExists: 42206,
	idDoesNotMatch: 42207,
	invalidSubject: 42208,
	schemaTooLarge: 42209,
	invalidRuleSet: 42210,
	contextNotEmpty: 42211,
	storeFailed: 50001,
	timedOut: 50002
};
function split(subject) {
	if (!subject.startsWith(":.")) return {
		context: ".",
		name: subject
	};
	const end = subject.indexOf(":", 1);
	if (end < 0) return {
		context: subject.slice(1),
		name: ""
	};
	return {
		context: subject.slice(1, end),
		name: subject.slice(end + 1)
	};
}
function contextOf(subject) {
	return split(subject).context;
}
function qualified(subject, context = ".") {
	const parts = subject.startsWith(":.") ? split(subject) : {
		context,
		name: subject
	};
	return parts.context === "." && !parts.name.startsWith(":.") ? parts.name : `:${parts.context}:${parts.name}`;
}
// packages/libraries/registry-client/src/framing.ts
const MAGIC_ID = 0;
const MAGIC_GUID = 1;
const FRAME_BYTES = 5;
const MESSAGE_INDEXES_MAX = 100;
const SCHEMA_ID_HEADERS = {
	key: "__key_schema_id",
	value: "__value_schema_id"
};
function frame(id, payload, messageIndexes) {
	const writer = new ByteWriter(6 + payload.length).uint8(MAGIC_ID).int32(id);
	if (messageIndexes?.length === 1 && messageIndexes[0] === 0) writer.uint8(0);
	else if (messageIndexes !== void 0) for (const number of [messageIndexes.length, ...messageIndexes]) writer.varlong(number);
	return writer.bytes(payload).finish();
}
function unframe(bytes) {
	if (bytes.length < FRAME_BYTES || bytes[0] !== MAGIC_ID) return void 0;
	const id = new DataView(bytes.buffer, bytes.byteOffset).getInt32(1);
	return id < 0 ? void 0 : {
		id,
		payload: bytes.subarray(FRAME_BYTES)
	};
}
function unframeGuid(header) {
	if (header.length < 17 || header[0] !== MAGIC_GUID) return void 0;
	return {
		guid: guidText(header.subarray(1, 17)),
		payload: header.subarray(17)
	};
}
function guidText(bytes) {
	return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}
function readMessageIndexes(payload) {
	const reader = new ByteReader(payload);
	const count = reader.varint();
	if (count < 0 || count > MESSAGE_INDEXES_MAX) throw new MalformedBytesError(`a record has up to ${MESSAGE_INDEXES_MAX} message indexes, not ${count}`);
	const messageIndexes = count === 0 ? [0] : Array.from({ length: count }, () => reader.varint());
	if (messageIndexes.some((index) => index < 0)) throw new MalformedBytesError("a message index is negative");
	return {
		messageIndexes,
		payload: payload.subarray(reader.position)
	};
}
// packages/libraries/registry-client/src/answer-cache.ts
const ENTRIES_MAX = 1e4;
const CHARACTERS_MAX = 33554432;
var AnswerCache = class {
	#answers = new RecentlyUsed({
		entriesMax: ENTRIES_MAX,
		sizeMax: CHARACTERS_MAX
	});
	#sizeOf;
	constructor(sizeOf) {
		this.#sizeOf = sizeOf;
	}
	get(key, ask) {
		const answers = this.#answers;
		const known = answers.get(key);
		if (known !== void 0) return known;
		const asked = ask();
		answers.set(key, asked);
		asked.then((answer) => answers.get(key) === asked && answers.set(key, asked, key.length + this.#sizeOf(answer)), () => answers.get(key) === asked && answers.delete(key));
		return asked;
	}
	clear() {
		this.#answers.clear();
	}
};
// packages/libraries/registry-client/src/registry-error.ts
var RegistryError = class extends Error {
	name = "RegistryError";
	failure;
	status;
	errorCode;
	constructor(failure, message, more = {}) {
		super(message, "cause" in more ? { cause: more.cause } : {});
		this.failure = failure;
		this.status = more.status ?? 0;
		this.errorCode = more.errorCode ?? this.status;
	}
	get retriable() {
		if (this.failure === "refused") return this.status >= 500 || this.status === 429 || this.status === 408;
		return this.failure === "unreachable" || this.failure === "timed-out";
	}
};
// packages/libraries/registry-client/src/answers.ts
function objectOf(json) {
	if (typeof json !== "object" || json === null || Array.isArray(json)) throw badAnswer("lacks an object");
	return json;
}
function listOf(json, itemOf) {
	if (!Array.isArray(json)) throw badAnswer("lacks a list");
	return json.map((item) => itemOf(item));
}
function textOf(json) {
	if (typeof json !== "string") throw badAnswer("lacks a string");
	return json;
}
function integerOf(json) {
	if (typeof json !== "number" || !Number.isSafeInteger(json)) throw badAnswer("lacks a whole number");
	return json;
}
function subjectVersionOf(json) {
	const { subject, version } = objectOf(json);
	return {
		subject: textOf(subject),
		version: integerOf(version)
	};
}
function schemaOf(json) {
	const { schema, schemaType, references, metadata, ruleSet, guid } = objectOf(json);
	return {
		schemaType: oneOf(SCHEMA_TYPES, schemaType ?? "AVRO"),
		schema: textOf(schema),
		references: listOf(references ?? [], (item) => ({
			name: textOf(objectOf(item)["name"]),
			...subjectVersionOf(item)
		})),
		...metadata != null && { metadata: objectOf(metadata) },
		...ruleSet != null && { ruleSet: objectOf(ruleSet) },
		...guid != null && { guid: textOf(guid) }
	};
}
function schemaVersionOf(json) {
	const { id, deleted, ts } = objectOf(json);
	return {
		...subjectVersionOf(json),
		id: integerOf(id),
		...schemaOf(json),
		...typeof deleted === "boolean" && { deleted },
		...typeof ts === "number" && { ts }
	};
}
function configOf(json) {
	const config = objectOf(json);
	if (config["compatibilityLevel"] != null) oneOf(COMPATIBILITY_LEVELS, config["compatibilityLevel"]);
	return Object.fromEntries(Object.entries(config).filter(([, value]) => value !== null));
}
function modeOf(json) {
	return oneOf(MODES, objectOf(json)["mode"]);
}
function badAnswer(problem) {
	return new RegistryError("bad-answer", `the answer ${problem}: check that the URL names a schema registry`);
}
function oneOf(known, json) {
	const found = known.find((name) => name === json);
	if (found === void 0) throw badAnswer(`lacks one of ${known.join(", ")}`);
	return found;
}
// packages/libraries/registry-client/src/transport.ts
const CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
const TIMEOUT_MS_DEFAULT = 3e4;
const TIMEOUT_MS_MAX = 2 ** 31 - 1;
const RESPONSE_BYTES_MAX = 268435456;
const ROUND_PAUSES_MS = [
	0,
	100,
	400
];
var Transport = class {
	#options;
	#urls;
	constructor(options) {
		this.#options = options;
		this.#urls = [options.url].flat().flatMap((list) => String(list).split(",").map(urlOf));
		if (this.#urls.length === 0) throw invalid("the list of the URLs of the schema registry is empty");
		checkTimeout(options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
	}
	async send(method, path, call) {
		const timeoutMs = checkTimeout(call.timeoutMs ?? this.#options.timeoutMs ?? TIMEOUT_MS_DEFAULT);
		const deadline = AbortSignal.timeout(timeoutMs);
		const signal = call.signal === void 0 ? deadline : AbortSignal.any([deadline, call.signal]);
		try {
			return await this.#attempts(method, path + queryText(call.query ?? {}), JSON.stringify(call.body), signal);
		} catch (cause) {
			if (call.signal?.aborted) throw aborted(call.signal);
			if (!deadline.aborted) throw cause;
			const origins = this.#urls.map((url) => url.origin).join(", ");
			this.#urls = [...this.#urls.slice(1), ...this.#urls.slice(0, 1)];
			throw new RegistryError("timed-out", `the schema registry at ${origins} did not answer in ${timeoutMs} ms`, { cause });
		}
	}
	async #attempts(method, target, body, signal) {
		let failure;
		for (const pauseMs of ROUND_PAUSES_MS) {
			if (pauseMs > 0) await setTimeout(pauseMs, void 0, { signal });
			for (const url of this.#urls) try {
				this.#urls = [url, ...this.#urls.filter((other) => other !== url)];
				return await this.#attempt(url, method, target, body, signal);
			} catch (error) {
				if (signal.aborted || !mayRepeat(method, error)) throw error;
				failure = error;
			}
		}
		throw failure;
	}
	async #attempt(url, method, target, body, signal) {
		const authorization = await unlessAborted(authorizationOf(this.#options.login), signal);
		const { ca, cert, key, pfx, passphrase, servername, minVersion } = this.#options.tls ?? {};
		const settings = {
			ca: ca === void 0 ? void 0 : [ca].flat().map((pem) => Buffer.from(pem)),
			cert: cert && Buffer.from(cert),
			key: key && Buffer.from(key),
			pfx: pfx && Buffer.from(pfx),
			passphrase,
			servername,
			minVersion,
			method,
			path: url.pathname.replace(/\/+$/, "") + target,
			headers: {
				accept: `${CONTENT_TYPE}, application/json`,
				...body !== void 0 && { "content-type": "application/vnd.schemaregistry.v1+json" },
				...authorization !== void 0 && { authorization }
			},
			signal
		};
		const { status, bytes } = await new Promise((resolve, reject) => {
			(url.protocol === "https:" ? request$1 : request)(url, settings, resolve).on("error", reject).end(body);
		}).then(async (answer) => ({
			status: answer.statusCode ?? 0,
			bytes: await readUpTo(answer, RESPONSE_BYTES_MAX)
		})).catch((cause) => {
			throw new RegistryError("unreachable", `the schema registry at ${url.origin} cannot be reached: ${cause.message || cause.code}`, { cause });
		});
		if (bytes === void 0) throw badAnswer(`has more than ${RESPONSE_BYTES_MAX} bytes`);
		return bodyOf$1(status, new TextDecoder().decode(bytes));
	}
};
function unlessAborted(promise, signal) {
	if (signal === void 0) return promise;
	return new Promise((resolve, reject) => {
		const abort = () => reject(aborted(signal));
		if (signal.aborted) abort();
		else signal.addEventListener("abort", abort, { once: true });
		promise.finally(() => signal.removeEventListener("abort", abort)).then(resolve, reject);
	});
}
function invalid(message) {
	return new RegistryError("invalid-argument", message);
}
function mayRepeat(method, error) {
	if (!(error instanceof RegistryError && error.retriable)) return false;
	const { cause } = error;
	return method !== "DELETE" || cause instanceof Error && "code" in cause && cause.code === "ECONNREFUSED";
}
function bodyOf$1(status, text) {
	const json = jsonOf(text);
	if (status >= 200 && status < 300) {
		if (json === void 0 && text !== "") throw badAnswer("is not JSON");
		return json;
	}
	const { error_code: code, message } = Object(json);
	throw new RegistryError("refused", typeof message === "string" ? message : `the schema registry answered with the status ${status}`, {
		status,
		errorCode: typeof code === "number" ? code : status
	});
}
function jsonOf(text) {
	try {
		return JSON.parse(text);
	} catch (error) {
		if (error instanceof SyntaxError) return void 0;
		throw error;
	}
}
async function authorizationOf(login) {
	if (login === void 0) return void 0;
	if ("token" in login) return `Bearer ${typeof login.token === "string" ? login.token : await login.token()}`;
	return `Basic ${Buffer.from(`${login.username}:${login.password}`).toString("base64")}`;
}
function queryText(query) {
	const given = Object.entries(query).filter(([, value]) => value !== void 0);
	const text = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
	return text === "" ? "" : `?${text}`;
}
function urlOf(text) {
	const url = URL.canParse(text) ? new URL(text) : void 0;
	if (url?.protocol !== "http:" && url?.protocol !== "https:") throw invalid("the address of the schema registry is not a URL: write http://HOST:PORT or https://HOST:PORT");
	return url;
}
function checkTimeout(timeoutMs) {
	if (!(timeoutMs > 0)) throw invalid(`timeoutMs must be above 0, not ${timeoutMs}`);
	return Math.min(Math.ceil(timeoutMs), TIMEOUT_MS_MAX);
}
function aborted(signal) {
	return new RegistryError("aborted", "the request to the schema registry was aborted", { cause: signal.reason });
}
// packages/libraries/registry-client/src/registry-client.ts
const NOT_FOUND = [ERROR_CODES.subjectNotFound, ERROR_CODES.versionNotFound];
var RegistryClient = class {
	#transport;
	#schemas = new AnswerCache(({ schema }) => schema.length);
	#ids = new AnswerCache(() => 0);
	constructor(options) {
		this.#transport = new Transport(options);
	}
	async schemaById(id, options = {}) {
		const { subject, timeoutMs, signal } = options;
		const ask = async () => schemaOf(await this.#get(`/schemas/ids/${whole(id)}`, {
			timeoutMs,
			query: { subject }
		}));
		return unlessAborted(this.#schemas.get(`${id} ${subject ?? ""}`, ask), signal);
	}
	async schemaByGuid(guid, { timeoutMs, signal } = {}) {
		const path = guidPath(guid);
		const ask = async () => schemaOf(await this.#get(path, { timeoutMs }));
		return unlessAborted(this.#schemas.get(guid, ask), signal);
	}
	async schemaId(subject, schema, options = {}) {
		const { register = true, normalize, timeoutMs, signal } = options;
		const call = {
			normalize,
			timeoutMs
		};
		const ask = async () => register ? this.register(subject, schema, call) : (await this.lookup(subject, schema, call)).id;
		return unlessAborted(this.#ids.get(JSON.stringify([
			subject,
			normalize,
			bodyOf(schema)
		]), ask), signal);
	}
	async register(subject, schema, options = {}) {
		const { normalize, id, version } = options;
		const call = {
			...options,
			query: { normalize },
			body: {
				...bodyOf(schema),
				id,
				version
			}
		};
		return integerOf(objectOf(await this.#transport.send("POST", `/subjects/${name(subject)}/versions`, call))["id"]);
	}
	async lookup(subject, schema, options = {}) {
		const call = {
			...options,
			query: pick(options, "normalize", "deleted"),
			body: bodyOf(schema)
		};
		return schemaVersionOf(await this.#transport.send("POST", `/subjects/${name(subject)}`, call));
	}
	async checkCompatibility(subject, schema, options = {}) {
		const { version, normalize } = options;
		const path = version === void 0 ? `/subjects/${name(subject)}/versions` : versionPath(subject, version);
		const call = {
			...options,
			query: {
				normalize,
				verbose: true
			},
			body: bodyOf(schema)
		};
		const { is_compatible: isCompatible, messages } = objectOf(await this.#transport.send("POST", `/compatibility${path}`, call));
		if (typeof isCompatible !== "boolean") throw badAnswer("lacks is_compatible");
		return {
			isCompatible,
			messages: listOf(messages ?? [], textOf)
		};
	}
	async subjects(options = {}) {
		const query = pick(options, "subjectPrefix", "deleted", "deletedOnly", "offset", "limit");
		return listOf(await this.#get("/subjects", {
			...options,
			query
		}), textOf);
	}
	async schemas(options = {}) {
		const query = pick(options, "subjectPrefix", "deleted", "latestOnly", "offset", "limit");
		return listOf(await this.#get("/schemas", {
			...options,
			query
		}), schemaVersionOf);
	}
	async versions(subject, options = {}) {
		const query = pick(options, "deleted", "deletedOnly", "offset", "limit");
		return listOf(await this.#get(`/subjects/${name(subject)}/versions`, {
			...options,
			query
		}), integerOf);
	}
	async version(subject, version, options = {}) {
		const query = pick(options, "deleted");
		return schemaVersionOf(await this.#get(versionPath(subject, version), {
			...options,
			query
		}));
	}
	async storedVersion(subject, version, options = {}) {
		const call = {
			...options,
			deleted: true
		};
		try {
			const found = await this.version(subject, version, call);
			if (qualified(found.subject) === qualified(subject)) return found;
		} catch (error) {
			if (!(error instanceof RegistryError && NOT_FOUND.includes(error.errorCode))) throw error;
		}
		const stored = (await this.schemas({
			...call,
			subjectPrefix: subject
		})).findLast((each) => split(each.subject).name === split(subject).name && (version === "latest" || each.version === version));
		if (stored !== void 0) return stored;
		throw new RegistryError("refused", `version ${version} of the subject ${JSON.stringify(subject)} is not registered`, {
			status: 404,
			errorCode: ERROR_CODES.versionNotFound
		});
	}
	async latestWithMetadata(subject, properties, options = {}) {
		const query = new URLSearchParams({ deleted: String(options.deleted ?? false) });
		for (const [key, value] of Object.entries(properties)) {
			query.append("key", key);
			query.append("value", value);
		}
		return schemaVersionOf(await this.#get(`/subjects/${name(subject)}/metadata?${query}`, options));
	}
	async referencedBy(subject, version, options = {}) {
		return listOf(await this.#get(`${versionPath(subject, version)}/referencedby`, options), integerOf);
	}
	async versionsOfId(id, options = {}) {
		const query = pick(options, "subject", "deleted", "offset", "limit");
		return listOf(await this.#get(`/schemas/ids/${whole(id)}/versions`, {
			...options,
			query
		}), subjectVersionOf);
	}
	async contextsOfGuid(guid, options = {}) {
		return listOf(await this.#get(`${guidPath(guid)}/ids`, options), (each) => textOf(objectOf(each)["context"]));
	}
	async deleteSubject(subject, options = {}) {
		return listOf(await this.#delete(`/subjects/${name(subject)}`, options), integerOf);
	}
	async deleteVersion(subject, version, options = {}) {
		return integerOf(await this.#delete(versionPath(subject, version), options));
	}
	async config(options = {}) {
		return configOf(await this.#get(scoped("/config", options), {
			...options,
			query: inherited(options)
		}));
	}
	async setConfig(config, options = {}) {
		const { compatibilityLevel: compatibility, ...others } = config;
		await this.#transport.send("PUT", scoped("/config", options), {
			...options,
			body: {
				compatibility,
				...others
			}
		});
	}
	async deleteConfig(options = {}) {
		await this.#transport.send("DELETE", scoped("/config", options), options);
	}
	async mode(options = {}) {
		return modeOf(await this.#get(scoped("/mode", options), {
			...options,
			query: inherited(options)
		}));
	}
	async setMode(mode, options = {}) {
		const call = {
			...options,
			query: pick(options, "force"),
			body: { mode }
		};
		await this.#transport.send("PUT", scoped("/mode", options), call);
	}
	async deleteMode(options = {}) {
		await this.#transport.send("DELETE", scoped("/mode", options), options);
	}
	async contexts(options = {}) {
		return listOf(await this.#get("/contexts", options), textOf);
	}
	async schemaTypes(options = {}) {
		return listOf(await this.#get("/schemas/types", options), textOf);
	}
	#get(path, call) {
		return this.#transport.send("GET", path, call);
	}
	async #delete(path, options) {
		try {
			return await this.#transport.send("DELETE", path, {
				...options,
				query: pick(options, "permanent")
			});
		} finally {
			this.#ids.clear();
			if (options.permanent) this.#schemas.clear();
		}
	}
};
function bodyOf({ schema, schemaType, references, metadata, ruleSet }) {
	return {
		schema,
		schemaType: schemaType === "AVRO" ? void 0 : schemaType,
		references: references?.length ? references : void 0,
		metadata,
		ruleSet
	};
}
function name(subject) {
	if (typeof subject !== "string" || subject === "" || /\p{Cs}/u.test(subject)) throw invalid(`${JSON.stringify(subject)} is not the name of a subject`);
	return encodeURIComponent(/^\.\.?$/.test(subject) ? `:.:${subject}` : subject);
}
function whole(number) {
	if (!Number.isSafeInteger(number)) throw invalid(`an id or a version is a whole number, not ${String(number)}`);
	return number;
}
function guidPath(guid) {
	if (!/^[0-9a-f-]{36}$/i.test(guid)) throw invalid(`${JSON.stringify(guid)} is not a guid`);
	return `/schemas/guids/${guid}`;
}
function versionPath(subject, version) {
	return `/subjects/${name(subject)}/versions/${version === "latest" ? version : whole(version)}`;
}
function scoped(path, { subject }) {
	return subject === void 0 ? path : `${path}/${name(subject)}`;
}
function inherited(options) {
	return options.subject === void 0 ? {} : { defaultToGlobal: options.defaultToGlobal ?? true };
}
function pick(options, ...names) {
	return Object.fromEntries(names.map((option) => [option, options[option]]));
}
export { COMPATIBILITY_LEVELS, CONTENT_TYPE, ERROR_CODES, MODES, RegistryClient, RegistryError, SCHEMA_ID_HEADERS, SCHEMA_TYPES, contextOf, frame, guidText, qualified, readMessageIndexes, split, unframe, unframeGuid };
