import { MalformedBytesError, release } from "./base.js";
import { RegistryError, SCHEMA_ID_HEADERS, readMessageIndexes, unframe, unframeGuid } from "./registry-client.js";
import { MisfitError, SchemaError, fetchSource, parseSchema } from "./schemas.js";
import { HttpError, parseJson, stringEnd, stringifyJson, tokenAt, valueEnd } from "./http.js";
import { RE2JS, RE2JSException } from "re2js";
import { Environment, EvaluationError, ParseError } from "@marcbachmann/cel-js";
import { isUtf8 } from "node:buffer";
// packages/services/gateway/src/decode/frame.ts
function frameOf(record, part) {
	const bytes = record[part];
	if (bytes === null || bytes[0] !== 0 && record.headers.length === 0) return void 0;
	const header = record.headers.findLast(({ name }) => name === SCHEMA_ID_HEADERS[part])?.value;
	const moved = header ? unframeGuid(header) : void 0;
	if (moved !== void 0) return {
		name: moved.guid,
		payload: bytes,
		indexesInHeader: moved.payload
	};
	const framed = unframe(bytes);
	return framed === void 0 || framed.id === 0 ? void 0 : {
		name: framed.id,
		payload: framed.payload
	};
}
// packages/services/gateway/src/decode/json-path.ts
const STEP = /(?:(\.\.?)([^.[\]\s'"]+)|(\.\.)?\[(?:(\*|\d{1,9})|'([^']*)'|"([^"]*)")\])/y;
function parseJsonPath(path) {
	if (!path.startsWith("$")) return void 0;
	const steps = [];
	for (STEP.lastIndex = 1; STEP.lastIndex < path.length;) {
		const match = STEP.exec(path);
		if (match === null) return void 0;
		const [, dots, name, dotsOfBracket, index, single, double] = match;
		const isWildcard = (name ?? index) === "*";
		steps.push({
			selector: isWildcard ? void 0 : name ?? single ?? double ?? Number(index),
			isDescendant: (dots ?? dotsOfBracket) === ".."
		});
	}
	return steps.reduceRight((next, step) => ({
		...step,
		next
	}), void 0);
}
// packages/services/gateway/src/decode/pattern.ts
const PATTERN_LENGTH_MAX = 1024;
const PATTERN_INSTRUCTIONS_MAX = 2e3;
var PatternError = class extends Error {
	name = "PatternError";
};
function compilePattern(pattern, { ignoresCase = false } = {}) {
	if (pattern.length > 1024) throw new PatternError(`the regular expression has more than ${PATTERN_LENGTH_MAX} characters: shorten it`);
	try {
		const compiled = RE2JS.compile(pattern, ignoresCase ? RE2JS.CASE_INSENSITIVE : 0);
		if (compiled.programSize() <= PATTERN_INSTRUCTIONS_MAX) return compiled;
	} catch (error) {
		if (!(error instanceof RE2JSException)) throw error;
		throw new PatternError(`the regular expression is not valid in RE2: ${error.message}`, { cause: error });
	}
	throw new PatternError("the regular expression is too complex: use fewer or smaller repetitions");
}
// packages/services/gateway/src/decode/masking.ts
var MaskRuleError = class extends Error {
	name = "MaskRuleError";
};
var Masking = class {
	#rules;
	constructor(rules = []) {
		this.#rules = rules.map(compiled);
	}
	of(topic) {
		return new TopicMasks(this.#rules.filter((rule) => rule.topic.testExact(topic)));
	}
};
var TopicMasks = class {
	rules;
	key;
	value;
	#headers;
	constructor(rules) {
		const of = (part) => rules.filter(({ given }) => given.part === part);
		this.rules = rules.map(({ given }) => given);
		this.key = maskOf(of("key"));
		this.value = maskOf(of("value"));
		this.#headers = of("headers");
	}
	header(name) {
		return maskOf(this.#headers.filter(({ header }) => header?.testExact(name) ?? true));
	}
};
function maskOf(rules) {
	const paths = rules.map(({ path }) => path);
	return paths.every((path) => path !== void 0) ? paths : "whole";
}
function compiled(given, index) {
	const wrong = (reason) => new MaskRuleError(`masking rule ${index + 1} is wrong: ${reason}`);
	if (![
		"key",
		"value",
		"headers"
	].includes(given.part)) throw wrong("its part must be key, value or headers");
	if (given.header !== void 0 && given.part !== "headers") throw wrong("only the part headers has a header");
	const isWhole = given.path === void 0 || given.path === "$";
	const path = isWhole ? void 0 : parseJsonPath(given.path);
	if (!isWhole && path === void 0) throw wrong("write its path as $.card.number, $.lines[*].price, $['first name'] or $..email");
	try {
		const header = given.header === void 0 ? void 0 : compilePattern(given.header);
		return {
			given,
			topic: compilePattern(given.topic),
			header,
			path
		};
	} catch (error) {
		throw error instanceof PatternError ? wrong(error.message) : error;
	}
}
const LOOKUP_MS_MAX = 3e3;
const MISS_KEPT_MS = 5e3;
const MISSES_MAX = 200;
var SchemaFinder = class {
	#registry;
	#sources = /* @__PURE__ */ new Map();
	#schemas = /* @__PURE__ */ new WeakMap();
	#misses = /* @__PURE__ */ new Map();
	#outage;
	#missesUntilMs = 0;
	constructor(registry) {
		this.#registry = registry;
	}
	async schema(name) {
		const source = await this.source(name);
		const schema = this.#schemas.get(source) ?? parsed$1(name, source);
		this.#schemas.set(source, schema);
		return schema;
	}
	async source(name) {
		if (this.#registry === void 0) return { missing: `the bytes name schema ${name}, but no registry is configured` };
		if (performance.now() >= this.#missesUntilMs) {
			this.#misses.clear();
			this.#outage = void 0;
		}
		const known = this.#sources.get(name) ?? this.#misses.get(name) ?? this.#outage;
		if (known !== void 0) return known;
		if (this.#misses.size >= MISSES_MAX) return { missing: `the registry does not know ${MISSES_MAX} other schemas either` };
		try {
			const source = {
				...await fetchSource(this.#registry, name, { timeoutMs: LOOKUP_MS_MAX }),
				isRegistered: true
			};
			if (this.#sources.size >= 200) this.#sources.clear();
			this.#sources.set(name, source);
			return source;
		} catch (error) {
			if (!(error instanceof RegistryError || error instanceof SchemaError)) throw error;
			return this.#missed(name, error);
		}
	}
	#missed(name, error) {
		const isOutage = error instanceof RegistryError && error.retriable;
		if (this.#misses.size === 0 || isOutage) this.#missesUntilMs = performance.now() + MISS_KEPT_MS;
		const miss = { missing: `the registry does not give the schema of the bytes: ${error.message}` };
		this.#misses.set(name, miss);
		if (isOutage) this.#outage = miss;
		return miss;
	}
};
function parsed$1(name, source) {
	if ("missing" in source) return source;
	try {
		return parseSchema(source);
	} catch (error) {
		if (!(error instanceof SchemaError)) throw error;
		return { missing: `schema ${name} cannot be read: ${error.message}` };
	}
}
// packages/services/gateway/src/scan/limits.ts
const SCAN_PARTITIONS_MAX = 1e3;
const SCAN_RECORDS_MAX = 1e4;
const SCAN_SECONDS_MAX = 3600;
const FILTER_LENGTH_MAX = 2e3;
const FILTER_RECORD_MS_MAX = 5e3;
const SCAN_SILENCE_MS_MAX = 3e4;
// packages/services/gateway/src/scan/record-pack.ts
const PLACE = {
	offset: 0,
	timestamp: 1,
	bytes: 2,
	lengths: 3,
	size: 4
};
function offsetAt({ places }, index) {
	return places[index * PLACE.size + PLACE.offset] ?? 0;
}
function timestampAt({ places }, index) {
	return places[index * PLACE.size + PLACE.timestamp] ?? 0;
}
function bytesStartAt({ places }, index) {
	return places[index * PLACE.size + PLACE.bytes] ?? 0;
}
function startsWithZero(pack, index) {
	const { bytes, lengths, places } = pack;
	const start = bytesStartAt(pack, index);
	const keyLength = lengths[places[index * PLACE.size + PLACE.lengths] ?? 0] ?? 0;
	return bytes[start] === 0 || bytes[start + Math.max(keyLength, 0)] === 0;
}
function partsAt(pack, index, isCopy = false) {
	const { lengths, places, names } = pack;
	let start = bytesStartAt(pack, index);
	const { buffer } = isCopy ? pack.bytes.slice(start, bytesStartAt(pack, index + 1)) : pack.bytes;
	if (isCopy) start = 0;
	let at = places[index * PLACE.size + PLACE.lengths] ?? 0;
	const end = places[(index + 1) * PLACE.size + PLACE.lengths] ?? 0;
	const next = () => {
		const length = lengths[at++] ?? -1;
		if (length < 0) return null;
		start += length;
		return Buffer.from(buffer, start - length, length);
	};
	const [key, value] = [next(), next()];
	const headers = [];
	while (at < end) headers.push({
		name: names[lengths[at++] ?? 0] ?? "",
		value: next()
	});
	return {
		key,
		value,
		headers
	};
}
function buffersOf({ bytes, lengths, places }) {
	return [
		bytes.buffer,
		lengths.buffer,
		places.buffer
	];
}
function releasePack({ bytes, lengths, places }) {
	for (const { buffer } of [
		bytes,
		lengths,
		places
	]) release(new Uint8Array(buffer));
}
var PackBuilder = class {
	#bytes;
	#lengths;
	#places;
	#names = /* @__PURE__ */ new Map();
	#nameBytes = 0;
	#byteCount = 0;
	#lengthCount = 0;
	#count = 0;
	constructor(like) {
		const room = (length = 0) => Math.ceil(length * 1.125) + PLACE.size;
		this.#bytes = new Uint8Array(room(like?.bytes.length));
		this.#lengths = new Int32Array(room(like?.lengths.length));
		this.#places = new Float64Array(room(like?.places.length));
	}
	get sizeBytes() {
		return this.#byteCount + this.#nameBytes + this.#lengthCount * 4 + this.#count * PLACE.size * 8;
	}
	add({ timestamp, key, value, headers }, offset) {
		const at = this.#count++ * PLACE.size;
		if (at + 2 * PLACE.size > this.#places.length) this.#places = grown(this.#places, new Float64Array(2 * at + 2 * PLACE.size));
		const lengthsEnd = this.#lengthCount + 2 + 2 * headers.length;
		if (lengthsEnd > this.#lengths.length) this.#lengths = grown(this.#lengths, new Int32Array(2 * lengthsEnd));
		this.#places[at + PLACE.offset] = offset;
		this.#places[at + PLACE.timestamp] = timestamp;
		this.#append(key);
		this.#append(value);
		for (const header of headers) {
			this.#lengths[this.#lengthCount++] = this.#placeOf(header.name);
			this.#append(header.value);
		}
		this.#places[at + PLACE.size + PLACE.bytes] = this.#byteCount;
		this.#places[at + PLACE.size + PLACE.lengths] = this.#lengthCount;
	}
	finish() {
		return {
			count: this.#count,
			bytes: this.#bytes.subarray(0, this.#byteCount),
			lengths: this.#lengths.subarray(0, this.#lengthCount),
			places: this.#places.subarray(0, (this.#count + 1) * PLACE.size),
			names: [...this.#names.keys()]
		};
	}
	#append(part) {
		this.#lengths[this.#lengthCount++] = part === null ? -1 : part.length;
		if (part === null) return;
		const end = this.#byteCount + part.length;
		if (end > this.#bytes.length) this.#bytes = grown(this.#bytes, new Uint8Array(2 * end));
		this.#bytes.set(part, this.#byteCount);
		this.#byteCount = end;
	}
	#placeOf(name) {
		const known = this.#names.get(name);
		if (known !== void 0) return known;
		this.#nameBytes += name.length;
		return this.#names.set(name, this.#names.size).size - 1;
	}
};
function grown(old, larger) {
	larger.set(old);
	release(new Uint8Array(old.buffer));
	return larger;
}
// packages/services/gateway/src/decode/mask-json.ts
const HIDDEN_TEXT = "[hidden]";
const NESTED_JSON = /"(?:\s|\\[nrt]|\[)*\{/y;
function maskJson(text, paths, { hasUnions = false } = {}) {
	const open = [];
	let masked = "";
	let copied = 0;
	let steps = paths;
	for (let at = tokenAt(text, 0); at < text.length; at = tokenAt(text, at)) {
		const parent = open.at(-1);
		if (text[at] === "}" || text[at] === "]") {
			open.pop();
			at++;
			continue;
		}
		if (parent?.index !== void 0) steps = stepsOfChild(parent.steps, parent.index++);
		else if (parent !== void 0) {
			const end = stringEnd(text, at);
			const isFirst = text[at - 1] === "{";
			steps = stepsOfChild(parent.steps, JSON.parse(text.slice(at, end)));
			at = tokenAt(text, end);
			if (hasUnions && isFirst && steps !== "selected" && text[valueEnd(text, at)] === "}") steps = [.../* @__PURE__ */ new Set([...steps, ...parent.steps])];
		}
		if (steps !== "selected" && steps.length > 0 && (text[at] === "{" || text[at] === "[")) {
			open.push({
				steps,
				index: text[at++] === "[" ? 0 : void 0
			});
			continue;
		}
		const end = valueEnd(text, at);
		NESTED_JSON.lastIndex = at;
		if (steps === "selected" || steps.length > 0 && NESTED_JSON.test(text)) {
			masked += `${text.slice(copied, at)}"${HIDDEN_TEXT}"`;
			copied = end;
		}
		at = end;
	}
	return masked + text.slice(copied);
}
function stepsOfChild(steps, child) {
	const inner = /* @__PURE__ */ new Set();
	for (const step of steps) {
		const { selector, isDescendant, next } = step;
		if (isDescendant || typeof selector === "string" && typeof child === "number") inner.add(step);
		if (selector !== void 0 && selector !== child) continue;
		if (next === void 0) return "selected";
		inner.add(next);
	}
	return [...inner];
}
// packages/services/gateway/src/decode/content.ts
function contentOf(bytes, mask, framing) {
	if (mask === "whole") return { kind: "hidden" };
	const content = framing === void 0 ? {
		kind: "bytes",
		bytes,
		isMasked: false
	} : bySchema(bytes, framing);
	return mask.length === 0 || content.kind === "hidden" ? content : masked(content, mask);
}
function bySchema(bytes, framing) {
	const { name, schema } = framing;
	if ("missing" in schema) return {
		kind: "bytes",
		bytes,
		isMasked: false,
		error: schema.missing
	};
	try {
		return {
			kind: "schema",
			json: jsonBySchema(framing, schema),
			bytes,
			isMasked: false,
			type: schema.type,
			name
		};
	} catch (error) {
		if (!(error instanceof MisfitError || error instanceof MalformedBytesError)) throw error;
		return {
			kind: "bytes",
			bytes,
			isMasked: false,
			error: `the bytes do not fit schema ${name}: ${error.message}`
		};
	}
}
function jsonBySchema({ payload, indexesInHeader }, schema) {
	if (schema.type === "JSON") return jsonTextOf(payload) ?? stringifyJson(schema.decode(payload));
	if (schema.type === "AVRO") return stringifyJson(schema.decode(payload));
	const message = readMessageIndexes(indexesInHeader ?? payload);
	return stringifyJson(schema.decode(indexesInHeader ? payload : message.payload, message.messageIndexes));
}
function masked(content, paths) {
	const text = content.kind === "schema" ? content.json : jsonTextOf(content.bytes);
	if (text === void 0 || !isDocument(text)) return {
		kind: "hidden",
		error: "it is hidden whole, because it cannot be read as an object with fields to mask"
	};
	const json = maskJson(text, paths, { hasUnions: content.kind === "schema" && content.type === "AVRO" });
	if (content.kind === "schema") return {
		...content,
		json,
		bytes: Buffer.from(json),
		isMasked: true
	};
	return json === text ? content : {
		kind: "bytes",
		bytes: Buffer.from(json),
		isMasked: true
	};
}
function textOf(bytes) {
	return bufferOf(bytes).toString();
}
function bufferOf(bytes) {
	return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
function jsonTextOf(bytes) {
	if (!isUtf8(bytes)) return void 0;
	const text = withoutMark(textOf(bytes));
	try {
		JSON.parse(text);
		return text;
	} catch (error) {
		if (error instanceof SyntaxError) return void 0;
		throw error;
	}
}
function withoutMark(text) {
	return text.startsWith("﻿") ? text.slice(1) : text;
}
function isDocument(text) {
	return /^\s*[[{]/.test(text);
}
const BINARY = /[\0-\x08\x0e-\x1a\x1c-\x1f]/;
function plainTextOf(bytes) {
	const text = textOf(bytes);
	return BINARY.test(text) || text.includes("�") && !isUtf8(bytes) ? void 0 : text;
}
// packages/services/gateway/src/decode/record-content.ts
function partContent(record, part, { masks, schemas }) {
	const bytes = record[part];
	if (bytes === null) return null;
	const frame = frameOf(record, part);
	const schema = frame && schemas.get(frame.name);
	return contentOf(bytes, masks[part], frame && schema && {
		...frame,
		schema
	});
}
function headerContent({ name, value }, { masks }) {
	return value === null ? null : contentOf(value, masks.header(name));
}
// packages/services/gateway/src/scan/filter/seen-record.ts
var SeenRecord = class {
	partition;
	offset;
	timestamp;
	#parts;
	#reading;
	#key;
	#value;
	constructor(place, parts, reading) {
		this.partition = place.partition;
		this.offset = place.offset;
		this.timestamp = place.timestamp;
		this.#parts = parts;
		this.#reading = reading;
	}
	get key() {
		this.#key ??= partContent(this.#parts, "key", this.#reading);
		return this.#key;
	}
	get value() {
		this.#value ??= partContent(this.#parts, "value", this.#reading);
		return this.#value;
	}
	get headers() {
		return this.#parts.headers.map((header) => ({
			name: header.name,
			value: headerContent(header, this.#reading)
		}));
	}
};
function searchedText(content) {
	if (content === null || content.kind === "hidden") return void 0;
	return content.kind === "schema" ? content.json : textOf(content.bytes);
}
var FilterFailure = class extends Error {
	name = "FilterFailure";
};
// packages/services/gateway/src/scan/filter/cel-values.ts
function celValue(content) {
	if (content?.kind === "schema") return parsed(content.json);
	if (content?.kind === "bytes" && content.error !== void 0) return new Uint8Array(content.bytes);
	const plain = celText(content);
	if (typeof plain !== "string" || !isDocument(plain)) return plain;
	try {
		return parsed(withoutMark(plain));
	} catch (error) {
		if (error instanceof SyntaxError) return plain;
		throw error;
	}
}
function celText(content) {
	if (content === null) return null;
	return content.kind === "hidden" ? HIDDEN_TEXT : plainTextOf(content.bytes) ?? new Uint8Array(content.bytes);
}
function parsed(json) {
	const state = { isRounded: false };
	const value = converted(JSON.parse(json), state, 0);
	if (!state.isRounded) return value;
	try {
		return converted(parseJson(json), state, 0);
	} catch (error) {
		throw error instanceof HttpError ? new FilterFailure(error.message) : error;
	}
}
const DEPTH_MAX = 200;
function converted(value, state, depth) {
	if (typeof value === "number") {
		if (Number.isSafeInteger(value)) return BigInt(value);
		state.isRounded ||= Number.isInteger(value);
		return value;
	}
	if (typeof value !== "object" || value === null) return value;
	if (depth > DEPTH_MAX) throw new FilterFailure(`the JSON has more than ${DEPTH_MAX} levels`);
	if (Array.isArray(value)) return value.map((each) => converted(each, state, depth + 1));
	const members = value;
	for (const name in members) {
		const member = members[name];
		if (typeof member !== "string") members[name] = converted(member, state, depth + 1);
	}
	return Object.hasOwn(members, "constructor") ? new Map(Object.entries(members)) : members;
}
// packages/services/gateway/src/scan/filter/cel-filter.ts
const MADE_LENGTH_MAX = 16e6;
const PATTERNS_MAX = 16;
const OWN_METHODS = /* @__PURE__ */ new Map([["matches", "matchesInRe2"], ["join", "joinWithinLimit"]]);
var Variables = class {
	#record;
	#key;
	#value;
	constructor(record) {
		this.#record = record;
	}
	get key() {
		this.#key ??= celValue(this.#record.key);
		return this.#key;
	}
	get value() {
		this.#value ??= celValue(this.#record.value);
		return this.#value;
	}
	get key_text() {
		return searchedText(this.#record.key) ?? "";
	}
	get value_text() {
		return searchedText(this.#record.value) ?? "";
	}
	get headers() {
		return new Map(this.#record.headers.map(({ name, value }) => [name, celText(value)]));
	}
	get partition() {
		return BigInt(this.#record.partition);
	}
	get offset() {
		return BigInt(this.#record.offset);
	}
	get timestamp() {
		return new Date(this.#record.timestamp);
	}
};
function celFilter(expression) {
	const limits = new Limits();
	const environment = environmentWith(limits);
	const { error, type } = environment.check(expression);
	if (error !== void 0) throw invalid(error);
	if (type !== "bool" && type !== "dyn") throw new FilterFailure(`the CEL expression gives ${type}, not true or false: compare it with something`);
	const evaluate = environment.parse(expression);
	for (const node of nodesOf(evaluate.ast)) limits.apply(node);
	return (record) => {
		limits.reset();
		try {
			const result = evaluate(new Variables(record));
			if (typeof result === "boolean") return result;
			throw new FilterFailure("the expression gives neither true nor false");
		} catch (error) {
			if (!(error instanceof Error)) throw error;
			const { value } = record;
			const cause = value?.kind === "bytes" && value.error !== void 0 ? `; ${value.error}` : "";
			throw new FilterFailure((error instanceof EvaluationError ? error.summary : error.message) + cause);
		}
	};
}
function invalid(error) {
	const { summary = error.message, range } = error;
	return new FilterFailure(`the CEL expression is not valid${range === void 0 ? "" : ` at character ${range.start + 1}`}: ${summary}; ${error instanceof ParseError ? "write it like value.price > 10 && key == \"a\"" : VARIABLES_HINT}`);
}
const VARIABLES_HINT = "it can use key, value, headers, key_text, value_text, partition, offset and timestamp";
function environmentWith(limits) {
	const environment = new Environment({
		enableOptionalTypes: true,
		homogeneousAggregateLiterals: false
	}).registerVariable("key", "dyn").registerVariable("value", "dyn").registerVariable("key_text", "string").registerVariable("value_text", "string").registerVariable("headers", "map<string, dyn>").registerVariable("partition", "int").registerVariable("offset", "int").registerVariable("timestamp", "google.protobuf.Timestamp").registerFunction("string.matchesInRe2(string): bool", (text, pattern) => limits.pattern(pattern).test(text)).registerFunction("list<string>.joinWithinLimit(): string", (list) => limits.join(list, "")).registerFunction("list<string>.joinWithinLimit(string): string", (list, between) => limits.join(list, between));
	for (const [operator, compute] of ARITHMETIC) {
		const mixed = (left, right) => compute(Number(left), Number(right));
		environment.registerOperator(`int ${operator} double: double`, mixed);
		environment.registerOperator(`double ${operator} int: double`, mixed);
	}
	return environment;
}
const ARITHMETIC = [
	["+", (left, right) => left + right],
	["-", (left, right) => left - right],
	["*", (left, right) => left * right],
	["/", (left, right) => left / right]
];
function* nodesOf(part) {
	if (Array.isArray(part)) for (const each of part) yield* nodesOf(each);
	else if (typeof part === "object" && part !== null && "op" in part && "args" in part) {
		yield part;
		yield* nodesOf(part.args);
	}
}
var Limits = class {
	#patterns = /* @__PURE__ */ new Map();
	#madeLength = 0;
	reset() {
		this.#madeLength = 0;
	}
	apply(node) {
		if (node.op === "rcall") {
			const [name, , [first]] = node.args;
			if (name === "matches" && first?.op === "value" && typeof first.args === "string") this.pattern(first.args);
			node.args[0] = OWN_METHODS.get(name) ?? name;
		}
		if (node.op !== "+" && node.op !== "call" && node.op !== "rcall") return;
		const { meta } = node;
		const { evaluate } = meta;
		meta.evaluate = (evaluator, own, context) => {
			this.#count(0);
			const made = evaluate(evaluator, own, context);
			if (typeof made === "string" || Array.isArray(made) || made instanceof Uint8Array) this.#count(made.length);
			return made;
		};
	}
	pattern(text) {
		const compiled = this.#patterns.get(text) ?? compilePattern(text);
		if (this.#patterns.size < PATTERNS_MAX) this.#patterns.set(text, compiled);
		return compiled;
	}
	join(list, between) {
		for (const each of list) {
			if (typeof each !== "string") throw new FilterFailure("join needs a list of strings");
			this.#count(each.length + between.length);
		}
		return list.join(between);
	}
	#count(length) {
		this.#madeLength += length;
		if (this.#madeLength <= MADE_LENGTH_MAX) return;
		throw new FilterFailure(`the expression makes more than ${MADE_LENGTH_MAX} characters and elements for one record`);
	}
};
// packages/services/gateway/src/scan/filter/text-filter.ts
function textFilter(text, where) {
	const literal = literalOf(text, where);
	return searching((searched) => literal.test(searched), where);
}
function patternFilter(pattern, where) {
	const compiled = compilePattern(pattern, { ignoresCase: !where.match_case });
	return searching((searched) => compiled.test(searched), where);
}
function literalOf(text, { match_case: matchesCase }, flags = "") {
	return new RegExp(text.replace(/[$()*+.?[\\\]^{|}]/g, "\\$&"), matchesCase ? flags : `i${flags}`);
}
function searching(test, { in: parts }) {
	const [inKey, inValue, inHeaders] = [
		parts.includes("key"),
		parts.includes("value"),
		parts.includes("headers")
	];
	const has = (content) => {
		const text = searchedText(content);
		return text !== void 0 && (test(text) || text.includes("\\") && test(unescaped(text)));
	};
	return (record) => {
		if (inValue && has(record.value) || inKey && has(record.key)) return true;
		if (inHeaders && record.headers.some(({ name, value }) => test(name) || has(value))) return true;
		const value = inValue ? record.value : null;
		if (value?.kind === "bytes" && value.error !== void 0) throw new FilterFailure(value.error);
		return false;
	};
}
function unescaped(text) {
	return text.replace(/(?:\\(?:u[\da-fA-F]{4}|["\\/bfnrt])){1,1000}/g, (escapes) => JSON.parse(`"${escapes}"`));
}
function candidatesOf(text, where) {
	const piece = text.split(/[^\0-\x7f]+/).reduce((longest, each) => each.length > longest.length ? each : longest);
	const inBytes = piece === "" ? /[\x80-\xff]/g : literalOf(piece, where, "g");
	const inEscapes = /["\\/\0-\x1f]/.test(text) ? /\\/g : /\\u/g;
	const inNames = literalOf(text, where);
	const frameHeaders = Object.values(SCHEMA_ID_HEADERS);
	return (pack) => {
		const marks = new Uint8Array(pack.count);
		if (pack.names.some((name) => inNames.test(name) || frameHeaders.includes(name))) return marks.fill(1);
		const bytes = bufferOf(pack.bytes).toString("latin1");
		mark(marks, pack, bytes, inBytes);
		if (bytes.includes("\\")) mark(marks, pack, bytes, inEscapes);
		for (let index = 0; index < pack.count; index++) if (startsWithZero(pack, index)) marks[index] = 1;
		return marks;
	};
}
function mark(marks, pack, bytes, wanted) {
	let index = 0;
	wanted.lastIndex = 0;
	for (let found = wanted.exec(bytes); found !== null; found = wanted.exec(bytes)) {
		while (bytesStartAt(pack, index + 1) <= found.index) index++;
		marks[index] = 1;
		wanted.lastIndex = bytesStartAt(pack, index + 1);
	}
}
// packages/services/gateway/src/scan/filter/filters.ts
function compileFilters(filters) {
	const { text, pattern, cel } = filters;
	try {
		return [
			...text === void 0 ? [] : [textFilter(text, filters)],
			...pattern === void 0 ? [] : [patternFilter(pattern, filters)],
			...cel === void 0 ? [] : [celFilter(cel)]
		];
	} catch (error) {
		throw error instanceof PatternError ? new FilterFailure(error.message) : error;
	}
}
// packages/services/gateway/src/scan/filter/thread-messages.ts
const VERDICT = {
	other: 0,
	match: 1,
	failed: 2
};
export { FILTER_LENGTH_MAX, FILTER_RECORD_MS_MAX, FilterFailure, MISS_KEPT_MS, MaskRuleError, Masking, PATTERN_LENGTH_MAX, PackBuilder, SCAN_PARTITIONS_MAX, SCAN_RECORDS_MAX, SCAN_SECONDS_MAX, SCAN_SILENCE_MS_MAX, SchemaFinder, SeenRecord, VERDICT, bufferOf, buffersOf, bytesStartAt, candidatesOf, compileFilters, frameOf, headerContent, isDocument, jsonTextOf, offsetAt, parsed$1 as parsed, partContent, partsAt, plainTextOf, releasePack, textOf, timestampAt };
