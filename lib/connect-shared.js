import { DECIMAL, JobQueue, NUMBER_LENGTH_MAX, boundedDelayMs, counter, deferred, formatDecimal, gauge, getOrCreate, isLoopback, parseAddress, parseDecimal, present, readProperties, unreachable, unscaledAt, unscaledFromBytes, unscaledToBytes, utf8Decode, utf8Encode } from "./base.js";
import { MoldauError, createClient, json, pinoLogger, sharedExposition } from "./core.js";
import { RegistryClient, RegistryError } from "./registry-client.js";
import { HttpError, jsonResponse, mediaType, readBytes as readBytes$1, serveHttp } from "./http.js";
import { existsSync, lstatSync, realpathSync } from "node:fs";
import path, { basename, dirname, join, resolve, sep } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { readFile, stat } from "node:fs/promises";
import { setTimeout } from "node:timers/promises";
import { createHash, randomUUID, timingSafeEqual } from "node:crypto";
import process from "node:process";
import { Worker } from "node:worker_threads";
import { RE2JS, RE2JSException } from "re2js";
import { Hono } from "hono";
import { isUtf8 } from "node:buffer";
import { unescape } from "node:querystring";
import { pathToFileURL } from "node:url";
// packages/services/connect/src/sdk/errors.ts
var RetriableError = class extends Error {
	name = "RetriableError";
};
var DataError = class extends Error {
	name = "DataError";
};
var DependencyError = class extends Error {
	name = "DependencyError";
	retriable;
	constructor(message, options) {
		super(message, options);
		this.retriable = options.retriable;
	}
};
var ConfigError = class extends Error {
	name = "ConfigError";
	problems;
	constructor(problems) {
		super(Object.entries(problems).map(([name, problem]) => `${name}: ${problem}`).join("\n"));
		this.problems = problems;
	}
};
// packages/services/connect/src/data/value.ts
const DEPTH_MAX = 200;
const NAME_SHOWN_MAX$1 = 100;
function isList(value) {
	return Array.isArray(value);
}
function isMap(value) {
	return value instanceof Map;
}
function isStruct(value) {
	return typeof value === "object" && value !== null && !isList(value) && !isMap(value) && !(value instanceof Uint8Array);
}
function fieldOf(struct, name) {
	return Object.hasOwn(struct, name) ? struct[name] : void 0;
}
function wholeNumber(value) {
	return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}
function base64Of(bytes) {
	return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString("base64");
}
function checkDepth(depth) {
	if (depth >= DEPTH_MAX) throw new DataError(`The data has more than ${DEPTH_MAX} levels.`);
}
function mismatch(expected, value) {
	return new DataError(`Expected ${expected}, but found ${kindOf(value)}.`);
}
function kindOf(value) {
	if (value === null || value === void 0) return "null";
	if (value instanceof Uint8Array) return "bytes";
	if (typeof value === "object") return Array.isArray(value) ? "an array" : "an object";
	return typeof value === "bigint" ? "a number" : `a ${typeof value}`;
}
function insteadOfNull(schema, usesDefault) {
	const value = usesDefault ? schema.default ?? null : null;
	if (value === null && schema.optional !== true) throw mismatch(`a value of the type ${schema.type}`, null);
	return value;
}
function inField(name, work) {
	try {
		return work();
	} catch (error) {
		throw error instanceof DataError ? new DataError(`Field ${JSON.stringify(name.slice(0, NAME_SHOWN_MAX$1))}: ${error.message}`) : error;
	}
}
// packages/services/connect/src/data/json.ts
const NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?$/;
const SUSPECT_NUMBER = /^.{16}|[eE]/;
function parseJson(text) {
	return parseJsonWith(text, numberOf);
}
function parseJsonWith(text, exact) {
	const spans = numberSpans(text);
	if (!spans.some(([start, end]) => SUSPECT_NUMBER.test(text.slice(start, end)))) return parse(text);
	return parseSpans(text, spans, (literal) => SUSPECT_NUMBER.test(literal) ? exact(literal) : Number(literal));
}
function numberOf(literal) {
	const [, whole] = /^(-?\d+)(?:\.0+)?$/.exec(literal) ?? [];
	if (whole !== void 0) return wholeNumber(BigInt(whole));
	const number = Number(literal);
	if (!Number.isFinite(number)) throw new DataError("A number in the JSON text is too large for 64 bits.");
	return number;
}
function numberSpans(text) {
	const spans = [];
	let depth = 0;
	for (let at = 0; at < text.length; at++) {
		const char = text.charAt(at);
		if (char === "\"") at = closingQuote(text, at);
		else if (char === "[" || char === "{") checkDepth(depth++);
		else if (char === "]" || char === "}") depth--;
		else if (char === "-" || char >= "0" && char <= "9") {
			const start = at;
			while (at + 1 < text.length && "0123456789+-.eE".includes(text.charAt(at + 1))) at++;
			spans.push([start, at + 1]);
		}
	}
	return spans;
}
function closingQuote(text, opening) {
	let at = opening + 1;
	while (at < text.length && text[at] !== "\"") at += text[at] === "\\" ? 2 : 1;
	return at;
}
function parseSpans(text, spans, number) {
	const numbers = [];
	let numbered = "";
	let done = 0;
	for (const [start, end] of spans) {
		if (end - start > 1e3) throw new DataError(`A number has more than ${NUMBER_LENGTH_MAX} characters.`);
		const literal = text.slice(start, end);
		if (!NUMBER.test(literal)) throw notJson();
		numbered += `${text.slice(done, start)}${numbers.length}`;
		numbers.push(number(literal));
		done = end;
	}
	return parse(numbered + text.slice(done), (_name, value) => typeof value === "number" ? numbers[value] : value);
}
function parse(text, reviver) {
	try {
		return JSON.parse(text, reviver);
	} catch (error) {
		throw error instanceof SyntaxError ? notJson() : error;
	}
}
function notJson() {
	return new DataError("The text is not valid JSON.");
}
// packages/services/connect/src/data/numbers.ts
const BOUNDS = {
	int8: 128,
	int16: 2 ** 15,
	int32: 2 ** 31,
	int64: 2 ** 63
};
function fits(value, type) {
	return value >= -BOUNDS[type] && value < BOUNDS[type];
}
function integerOf(value, type) {
	if (typeof value !== "number" && typeof value !== "bigint") throw mismatch(`an ${type}`, value);
	if (typeof value === "number" && !Number.isInteger(value) || !fits(value, type)) throw new DataError(`The number does not fit into an ${type}.`);
	return typeof value === "number" && Number.isSafeInteger(value) ? value + 0 : wholeNumber(BigInt(value));
}
function floatOf(value, type) {
	if (typeof value !== "number" && typeof value !== "bigint") throw mismatch(`a ${type}`, value);
	if (type === "float64") return Number(value);
	const rounded = Math.fround(Number(value));
	for (let digits = 1; digits <= 9 && rounded !== 0; digits++) {
		const short = Number(rounded.toPrecision(digits));
		if (Math.fround(short) === rounded) return short;
	}
	return rounded;
}
function floatText(value) {
	if (!Number.isFinite(value)) return String(value);
	if (value === 0) return Object.is(value, -0) ? "-0.0" : "0.0";
	const size = Math.abs(value);
	const [digits = "", exponent] = (size >= .001 && size < 1e7 ? String(value) : value.toExponential()).split("e");
	return (digits.includes(".") ? digits : `${digits}.0`) + (exponent === void 0 ? "" : `E${Number(exponent)}`);
}
function decimalText(number, schema) {
	const decimal = decimalOf(number);
	return formatDecimal(rescale(decimal, Math.max(decimal.scale, scaleOf(schema))));
}
function decimalBytes(number, schema) {
	return unscaledToBytes(rescale(decimalOf(number), scaleOf(schema)).unscaled);
}
function decimalFromBytes(bytes, schema) {
	if (bytes.length === 0 || bytes.length > 1e3) throw new DataError(`A decimal must have 1 to ${NUMBER_LENGTH_MAX} bytes.`);
	return formatDecimal({
		unscaled: unscaledFromBytes(bytes),
		scale: scaleOf(schema)
	});
}
function decimalOf(number) {
	const text = typeof number === "object" ? "" : String(number);
	if (text.length > 1e3) throw new DataError(`A decimal has more than ${NUMBER_LENGTH_MAX} characters.`);
	const decimal = parseDecimal(text);
	if (decimal === void 0) throw mismatch("a decimal number", number);
	checkedScale(decimal.scale);
	return decimal;
}
function scaleOf(schema) {
	return checkedScale(Number.parseInt(schema.parameters?.["scale"] ?? "", 10));
}
function checkedScale(scale) {
	if (Math.abs(scale) <= 1e3) return scale;
	throw new DataError(`A decimal needs a scale from -${NUMBER_LENGTH_MAX} to ${NUMBER_LENGTH_MAX}.`);
}
function rescale(decimal, scale) {
	const unscaled = unscaledAt(decimal, scale);
	if (unscaled === void 0) throw new DataError(`The decimal has more places than the ${scale} of its schema.`);
	return {
		unscaled,
		scale
	};
}
// packages/services/connect/src/data/schema.ts
const LOGICAL = {
	decimal: "org.apache.kafka.connect.data.Decimal",
	date: "org.apache.kafka.connect.data.Date",
	time: "org.apache.kafka.connect.data.Time",
	timestamp: "org.apache.kafka.connect.data.Timestamp"
};
// packages/services/connect/src/data/json-writer.ts
const TEXT_LENGTH_MAX = 67108864;
function stringifyJson(value) {
	return writeJson({ value }, {
		decimals: "NUMERIC",
		usesDefaults: false
	});
}
function writeJson({ value, schema }, style) {
	const writer = new Writer(style);
	writer.write(value, schema, 0);
	return writer.text;
}
var Writer = class {
	text = "";
	#style;
	constructor(style) {
		this.#style = style;
	}
	write(given, schema, depth) {
		const value = given ?? (schema === void 0 ? null : insteadOfNull(schema, this.#style.usesDefaults));
		if (value === null) this.text += "null";
		else if (schema === void 0) this.#untyped(value, depth);
		else this.#typed(value, schema, depth);
		if (this.text.length > TEXT_LENGTH_MAX) throw new DataError(`The JSON text has more than ${TEXT_LENGTH_MAX} characters.`);
	}
	#untyped(value, depth) {
		if (isList(value)) this.#each("[]", value, depth, (item) => this.write(item, void 0, depth + 1));
		else if (isMap(value)) this.#map([...value], void 0, depth);
		else if (isStruct(value)) this.#map(Object.entries(value), void 0, depth);
		else if (value instanceof Uint8Array) this.text += `"${base64Of(value)}"`;
		else if (typeof value === "string") this.text += JSON.stringify(value);
		else this.text += typeof value === "number" && !Number.isFinite(value) ? `"${value}"` : String(value);
	}
	#typed(value, schema, depth) {
		if (schema.type === "array") {
			if (!isList(value)) throw mismatch("an array", value);
			this.#each("[]", value, depth, (item) => this.write(item, schema.items, depth + 1));
		} else if (schema.type === "map") {
			if (!isMap(value)) throw mismatch("a Map", value);
			this.#map([...value], schema, depth);
		} else if (schema.type === "struct") {
			if (!isStruct(value)) throw mismatch("a struct", value);
			this.#each("{}", schema.fields, depth, (field) => {
				this.text += `${JSON.stringify(field.name)}:`;
				inField(field.name, () => this.write(fieldOf(value, field.name), field.schema, depth + 1));
			});
		} else if (schema.name !== LOGICAL.decimal) this.text += primitiveJson(value, schema.type);
		else if (this.#style.decimals === "NUMERIC") this.text += decimalText(value, schema);
		else this.text += `"${base64Of(decimalBytes(value, schema))}"`;
	}
	#map(entries, schema, depth) {
		const isObject = (schema?.keys.type ?? "string") === "string" && entries.every(([key]) => typeof key === "string");
		const pair = this.#style.namesPairs ? [
			"{\"key\":",
			",\"value\":",
			"}"
		] : [
			"[",
			",",
			"]"
		];
		const [before, between, after] = isObject ? [
			"",
			":",
			""
		] : pair;
		this.#each(isObject ? "{}" : "[]", entries, depth, ([key, item]) => {
			this.text += before;
			this.write(key, schema?.keys, depth + 1);
			this.text += between;
			this.write(item, schema?.values, depth + 1);
			this.text += after;
		});
	}
	#each(brackets, items, depth, write) {
		checkDepth(depth);
		this.text += brackets.charAt(0);
		for (const [index, item] of items.entries()) {
			if (index > 0) this.text += ",";
			write(item);
		}
		this.text += brackets.charAt(1);
	}
};
function primitiveJson(value, type) {
	switch (type) {
		case "int8":
		case "int16":
		case "int32":
		case "int64": return String(integerOf(value, type));
		case "float32":
		case "float64": {
			const number = floatOf(value, type);
			return Number.isFinite(number) ? floatText(number) : `"${number}"`;
		}
		case "boolean":
		case "string":
			if (typeof value !== type) throw mismatch(`a ${type}`, value);
			return JSON.stringify(value);
		case "bytes":
			if (!(value instanceof Uint8Array)) throw mismatch("bytes", value);
			return `"${base64Of(value)}"`;
		default: return unreachable(type);
	}
}
// packages/services/connect/src/data/time.ts
const DAY_MS = 864e5;
const TIME_KINDS = [
	"date",
	"time",
	"timestamp"
];
function timeKindOf(schema) {
	return TIME_KINDS.find((kind) => LOGICAL[kind] === schema?.name);
}
function timeSchema(kind) {
	return {
		type: kind === "timestamp" ? "int64" : "int32",
		name: LOGICAL[kind],
		version: 1
	};
}
function timeToMs(value, kind) {
	return Number(integerOf(value, "int64")) * (kind === "date" ? DAY_MS : 1);
}
function timeFromMs(ms, kind) {
	const days = Math.floor(ms / DAY_MS);
	return {
		date: days,
		time: ms - days * DAY_MS,
		timestamp: ms
	}[kind];
}
function dateOf(ms) {
	const date = new Date(ms);
	if (Number.isNaN(date.getTime())) throw new DataError("The time is more than 100 million days from 1970. Check its unit.");
	return date;
}
// packages/services/connect/src/data/text.ts
function textOf({ value, schema }) {
	if (value === null || typeof value === "string") return String(value);
	if (value instanceof Uint8Array) return base64Of(value);
	if (schema?.type === "float32" || schema?.type === "float64") return floatText(floatOf(value, schema.type));
	const kind = timeKindOf(schema);
	if (kind === void 0) return writeJson({
		value,
		schema
	}, {
		decimals: "NUMERIC",
		usesDefaults: true
	});
	const timestamp = dateOf(timeToMs(value, kind)).toISOString();
	const [date = "", time = ""] = timestamp.split("T");
	return {
		date,
		time,
		timestamp
	}[kind];
}
function utf8Text(bytes) {
	try {
		return utf8Decode(bytes);
	} catch (error) {
		throw error instanceof TypeError ? new DataError("The bytes are not UTF-8. ByteArrayConverter passes on any bytes.") : error;
	}
}
// packages/services/connect/src/sdk/config.ts
const field = {
	string: (options) => ({
		...options,
		type: "string"
	}),
	password: (options) => ({
		...options,
		type: "password"
	}),
	int: (options) => ({
		...options,
		type: "int"
	}),
	long: (options) => ({
		...options,
		type: "long"
	}),
	double: (options) => ({
		...options,
		type: "double"
	}),
	boolean: (options) => ({
		...options,
		type: "boolean"
	}),
	list: (options) => ({
		...options,
		type: "list"
	}),
	choice: (choices, options) => ({
		...options,
		type: "string",
		choices
	})
};
// packages/services/connect/src/sdk/built-in.ts
function builtIn(path, description) {
	const short = path.slice(path.lastIndexOf(".") + 1);
	const aliases = /* @__PURE__ */ new Set([short, path.startsWith("transforms.") ? short : short.replace(/(Header)?Converter$/, "")]);
	return {
		name: `org.apache.kafka.connect.${path}`,
		aliases: [...aliases],
		version: "1",
		description
	};
}
const USES_DEFAULTS = { "replace.null.with.default": field.boolean({
	doc: "Null becomes the default of its schema.",
	default: true
}) };
function problemOf(read) {
	try {
		read();
		return;
	} catch (error) {
		if (error instanceof DataError) return error.message;
		throw error;
	}
}
// packages/services/connect/src/sdk/plugin.ts
function defineConverter(plugin) {
	return {
		...plugin,
		type: "converter"
	};
}
function defineHeaderConverter(plugin) {
	return {
		...plugin,
		type: "header_converter"
	};
}
function defineTransform(plugin) {
	return {
		...plugin,
		type: "transformation"
	};
}
function definePredicate(plugin) {
	return {
		...plugin,
		type: "predicate"
	};
}
function findPlugin(plugins, types, name) {
	return plugins.find((plugin) => types.some((type) => type === plugin.type) && (plugin.name === name || plugin.aliases?.includes(name) === true));
}
// packages/services/connect/src/converters/json-reader.ts
var Literal = class {
	text;
	constructor(text) {
		this.text = text;
	}
};
const TYPE_NAMES = /* @__PURE__ */ new Map([
	["int8", "int8"],
	["int16", "int16"],
	["int32", "int32"],
	["int64", "int64"],
	["float32", "float"],
	["float64", "double"],
	["boolean", "boolean"],
	["string", "string"],
	["bytes", "bytes"]
]);
const NOT_FINITE = [
	"NaN",
	"Infinity",
	"-Infinity"
];
function parseNode(text) {
	return parseJsonWith(text, (literal) => new Literal(literal));
}
function isObject(node) {
	return typeof node === "object" && node !== null && !isArray(node) && !(node instanceof Literal);
}
function isArray(node) {
	return Array.isArray(node);
}
function readSchema(node) {
	if (!isObject(node)) throw mismatch("a schema", node);
	const { optional, name, version, doc, parameters, default: fallback } = node;
	const schema = {
		...readShape(node),
		...optional === true && { optional },
		...typeof name === "string" && { name },
		...typeof version === "number" && { version },
		...typeof doc === "string" && { doc },
		...isObject(parameters) && { parameters: Object.fromEntries(Object.entries(parameters).map(readParameter)) }
	};
	return fallback === void 0 || fallback === null ? schema : {
		...schema,
		default: readValue(fallback, schema, true)
	};
}
function readShape({ type, items, keys, values, fields }) {
	if (type === "array") return {
		type,
		items: readSchema(items)
	};
	if (type === "map") return {
		type,
		keys: readSchema(keys),
		values: readSchema(values)
	};
	if (type === "struct") {
		if (!isArray(fields)) throw mismatch("the list of the fields of a struct", fields);
		const read = fields.map(readField);
		if (new Set(read.map(({ name }) => name)).size < read.length) throw new DataError("A struct has a field twice.");
		return {
			type,
			fields: read
		};
	}
	for (const [primitive, name] of TYPE_NAMES) if (name === type) return { type: primitive };
	throw new DataError(`The type of a schema must be one of: ${[...TYPE_NAMES.values()].join(", ")}, array, map, struct.`);
}
function readField(node) {
	const name = isObject(node) ? node["field"] : void 0;
	if (typeof name !== "string") throw mismatch("the name of a field under \"field\"", name);
	return {
		name,
		schema: inField(name, () => readSchema(node))
	};
}
function readParameter([name, value]) {
	if (typeof value !== "string") throw mismatch("a string as the parameter of a schema", value);
	return [name, value];
}
function readValue(node, schema, usesDefaults) {
	if (node === void 0 || node === null) return insteadOfNull(schema, usesDefaults);
	if (schema.type === "array") {
		if (!isArray(node)) throw mismatch("an array", plain(node));
		return node.map((item) => readValue(item, schema.items, usesDefaults));
	}
	if (schema.type === "map") return new Map(pairsOf(node).map(([key, item]) => [readValue(key, schema.keys, usesDefaults), readValue(item, schema.values, usesDefaults)]));
	if (schema.type === "struct") {
		if (!isObject(node)) throw mismatch("an object", plain(node));
		const read = ({ name, schema: own }) => readValue(Object.hasOwn(node, name) ? node[name] : null, own, usesDefaults);
		return Object.fromEntries(schema.fields.map((field) => [field.name, inField(field.name, () => read(field))]));
	}
	if (schema.name !== LOGICAL.decimal) return readPrimitive(plain(node), schema.type);
	if (typeof node === "string") return decimalFromBytes(readBytes(node), schema);
	return decimalText(node instanceof Literal ? node.text : node, schema);
}
function pairsOf(node) {
	if (isObject(node)) return Object.entries(node);
	if (isArray(node) && node.every(isArray) && node.every((pair) => pair.length === 2)) return node;
	if (isArray(node) && node.every(isObject) && node.every((pair) => Object.hasOwn(pair, "key"))) return node.map(({ key = null, value = null }) => [key, value]);
	throw mismatch("an object or a list of pairs", plain(node));
}
function plain(node) {
	return node instanceof Literal ? numberOf(node.text) : node;
}
function readPrimitive(value, type) {
	switch (type) {
		case "int8":
		case "int16":
		case "int32":
		case "int64": return integerOf(value, type);
		case "float32":
		case "float64": return floatOf(typeof value === "string" && NOT_FINITE.includes(value) ? Number(value) : value, type);
		case "boolean":
			if (typeof value !== "boolean") throw mismatch("a boolean", value);
			return value;
		case "string":
			if (typeof value !== "string") throw mismatch("a string", value);
			return value;
		case "bytes": return readBytes(value);
		default: return unreachable(type);
	}
}
function readBytes(value) {
	if (typeof value !== "string" || value.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(value)) throw mismatch("base64", value);
	return new Uint8Array(Buffer.from(value, "base64"));
}
// packages/services/connect/src/converters/json.ts
const REMEMBERED_LENGTH_MAX = 1048576;
const jsonConverter = defineConverter({
	...builtIn("json.JsonConverter", "JSON, with or without its schema in each record."),
	config: {
		"schemas.enable": field.boolean({
			doc: "Each record is an object with `schema` and `payload`.",
			default: true,
			importance: "high"
		}),
		"schema.content": field.string({
			doc: "For sinks, with `schemas.enable`: the schema of all records, which then have only the payload.",
			default: "",
			check: (text) => problemOf(() => readSchema(parseNode(text)))
		}),
		"decimal.format": field.choice(["BASE64", "NUMERIC"], {
			doc: "How decimals are written. Both forms are read.",
			default: "BASE64",
			importance: "low"
		}),
		...USES_DEFAULTS
	},
	create(config) {
		const style = {
			decimals: config["decimal.format"],
			usesDefaults: config["replace.null.with.default"]
		};
		const hasEnvelope = config["schemas.enable"];
		const write = hasEnvelope ? envelopeWriter(style) : (data) => writeJson(data, style);
		const read = hasEnvelope ? schemaReader(config["schema.content"], style) : readPlain;
		return {
			encode: (data) => data.value === null && data.schema === void 0 ? null : utf8Encode(withJavaEscapes(write(data))),
			decode: (bytes) => bytes === null ? { value: null } : read(utf8Text(bytes).replace(/^\uFEFF/, ""))
		};
	}
});
function withJavaEscapes(text) {
	return text.replace(/\\\\|\\u(.{4})|([\ud800-\udfff])/g, (found, hex, half) => {
		const code = hex ?? half?.charCodeAt(0).toString(16);
		return code === void 0 ? found : `\\u${code.toUpperCase()}`;
	});
}
function readPlain(text) {
	return { value: text.trim() === "" ? null : parseJson(text) };
}
function envelopeWriter(style) {
	const texts = /* @__PURE__ */ new WeakMap();
	const textOf = (schema) => {
		const text = texts.get(schema) ?? `{${schemaMembers(schema, style, 0)}}`;
		texts.set(schema, text);
		return text;
	};
	return (data) => `{"schema":${data.schema === void 0 ? "null" : textOf(data.schema)},"payload":${writeJson(data, style)}}`;
}
function schemaMembers(schema, style, depth) {
	checkDepth(depth);
	const inner = (part) => schemaMembers(part, style, depth + 1);
	const members = [];
	if (schema.type === "array") members.push(`"type":"array","items":{${inner(schema.items)}}`);
	else if (schema.type === "map") members.push(`"type":"map","keys":{${inner(schema.keys)}},"values":{${inner(schema.values)}}`);
	else if (schema.type === "struct") {
		const fields = schema.fields.map(({ name, schema: own }) => `{${inner(own)},"field":${JSON.stringify(name)}}`);
		members.push(`"type":"struct","fields":[${fields.join(",")}]`);
	} else members.push(`"type":"${TYPE_NAMES.get(schema.type)}"`);
	members.push(`"optional":${schema.optional === true}`);
	for (const name of [
		"name",
		"version",
		"doc",
		"parameters"
	]) {
		const fact = schema[name];
		if (fact !== void 0) members.push(`"${name}":${stringifyJson(fact)}`);
	}
	const value = schema.default ?? null;
	if (value !== null) members.push(`"default":${writeJson({
		value,
		schema
	}, style)}`);
	return members.join(",");
}
function schemaReader(content, { usesDefaults }) {
	const read = (node, schema) => ({
		value: readValue(node, schema, usesDefaults),
		schema
	});
	if (content !== "") {
		const schema = readSchema(parseNode(content));
		return (text) => read(parseNode(text), schema);
	}
	const schemas = /* @__PURE__ */ new Map();
	let rememberedLength = 0;
	return (text) => {
		const envelope = parseNode(text);
		if (!isObject(envelope) || Object.keys(envelope).sort().join() !== "payload,schema") throw new DataError("With schemas.enable=true a record must be an object with just \"schema\" and \"payload\". For plain JSON, set schemas.enable=false for this converter.");
		if (envelope["schema"] === null) {
			const plain = parseJson(text);
			return { value: (isStruct(plain) ? fieldOf(plain, "payload") : null) ?? null };
		}
		if (rememberedLength > REMEMBERED_LENGTH_MAX) {
			schemas.clear();
			rememberedLength = 0;
		}
		const key = JSON.stringify(envelope["schema"]);
		if (!schemas.has(key)) rememberedLength += key.length;
		return read(envelope["payload"], getOrCreate(schemas, key, () => readSchema(envelope["schema"])));
	};
}
// packages/services/connect/src/converters/plain.ts
const PLAIN_CONVERTERS = [
	defineConverter({
		...builtIn("storage.StringConverter", "Text. It writes bytes as base64, times in ISO 8601, and structs as JSON."),
		config: { "converter.encoding": field.choice([
			"UTF-8",
			"UTF8",
			"ISO-8859-1"
		], {
			doc: "Encoding of the text.",
			default: "UTF-8"
		}) },
		create: (config) => config["converter.encoding"] === "ISO-8859-1" ? nullable("string", (data) => latin1Bytes(textOf(data)), (bytes) => Buffer.from(bytes).toString("latin1")) : nullable("string", (data) => utf8Encode(textOf(data)), utf8Text)
	}),
	defineConverter({
		...builtIn("converters.ByteArrayConverter", "Bytes, unchanged."),
		config: {},
		create: () => nullable("bytes", bytesOf, (bytes) => bytes)
	}),
	fixed("Boolean", "boolean", 1, (bytes, value) => bytes.writeUInt8(bitOf(value)), booleanOf),
	fixed("Short", "int16", 2, (bytes, value) => bytes.writeInt16BE(Number(integerOf(value, "int16"))), (bytes) => bytes.readInt16BE()),
	fixed("Integer", "int32", 4, (bytes, value) => bytes.writeInt32BE(Number(integerOf(value, "int32"))), (bytes) => bytes.readInt32BE()),
	fixed("Long", "int64", 8, (bytes, value) => bytes.writeBigInt64BE(BigInt(integerOf(value, "int64"))), (bytes) => wholeNumber(bytes.readBigInt64BE())),
	fixed("Float", "float32", 4, (bytes, value) => bytes.writeFloatBE(floatOf(value, "float32")), (bytes) => floatOf(bytes.readFloatBE(), "float32")),
	fixed("Double", "float64", 8, (bytes, value) => bytes.writeDoubleBE(floatOf(value, "float64")), (bytes) => bytes.readDoubleBE())
];
function nullable(type, encode, decode) {
	const schema = {
		type,
		optional: true
	};
	return {
		encode: (data) => data.value === null ? null : encode(data),
		decode: (bytes) => ({
			value: bytes === null ? null : decode(bytes),
			schema
		})
	};
}
function fixed(name, type, length, write, read) {
	const encode = ({ value }) => {
		const bytes = Buffer.alloc(length);
		write(bytes, value);
		return bytes;
	};
	const decode = (bytes) => {
		if (bytes.length !== length) throw new DataError(`${name}Converter needs ${length} bytes, but found ${bytes.length}.`);
		return read(Buffer.from(bytes));
	};
	const description = length === 1 ? "One byte, 0 or 1." : `One ${type} in ${length} bytes, big-endian.`;
	return defineConverter({
		...builtIn(`converters.${name}Converter`, description),
		config: {},
		create: () => nullable(type, encode, decode)
	});
}
function latin1Bytes(text) {
	if (/[\u0100-\uffff]/.test(text)) throw new DataError("The text has a character that ISO-8859-1 lacks.");
	return Buffer.from(text, "latin1");
}
function bytesOf({ value }) {
	if (!(value instanceof Uint8Array)) throw mismatch("bytes for ByteArrayConverter", value);
	return value;
}
function bitOf(value) {
	if (typeof value !== "boolean") throw mismatch("a boolean", value);
	return Number(value);
}
function booleanOf([byte]) {
	if (byte !== 0 && byte !== 1) throw new DataError("The byte of a boolean must be 0 or 1.");
	return byte === 1;
}
// packages/services/connect/src/converters/registry/settings.ts
const STRATEGY = /^(?:io\.confluent\.kafka\.serializers\.subject\.)?(Topic|Record|TopicRecord)NameStrategy$/;
const low = { importance: "low" };
const REGISTRY_FIELDS = {
	"schema.registry.url": field.string({ doc: "URLs of the registry, separated by commas." }),
	"basic.auth.user.info": userInfo("`user:password` for the registry."),
	"schema.registry.basic.auth.user.info": userInfo("The older name of that setting."),
	"bearer.auth.token": field.password({
		...low,
		doc: "A token for the registry, instead of a password.",
		default: ""
	}),
	"schema.registry.ssl.truststore.certificates": field.string({
		doc: "The trusted authorities, as PEM. Default: the public ones.",
		default: ""
	}),
	"schema.registry.ssl.keystore.certificate.chain": field.string({
		...low,
		doc: "The certificate of the converter, as PEM.",
		default: ""
	}),
	"schema.registry.ssl.keystore.key": field.password({
		...low,
		doc: "The key of that certificate, as PEM.",
		default: ""
	}),
	"auto.register.schemas": field.boolean({
		doc: "A source registers its schemas. Otherwise the subject must have them.",
		default: true
	}),
	"use.latest.version": field.boolean({
		doc: "Without `auto.register.schemas`: a source writes with the latest version of the subject.",
		default: false
	}),
	"latest.cache.ttl.sec": field.int({
		...low,
		doc: "Time until it asks for the latest version again, in s; -1 is never.",
		default: -1,
		min: -1
	}),
	"use.schema.id": field.int({
		...low,
		doc: "Without `auto.register.schemas`: a source writes with the schema of this id; -1 is none.",
		default: -1,
		min: -1
	}),
	"normalize.schemas": field.boolean({
		...low,
		doc: "The registry normalises the schemas.",
		default: false
	}),
	"key.subject.name.strategy": strategy("For keys: `TopicNameStrategy`, `RecordNameStrategy` or `TopicRecordNameStrategy`."),
	"value.subject.name.strategy": strategy("The same for values."),
	"ignore.default.for.nullables": field.boolean({
		...low,
		doc: "Null in an optional field stays null, and does not become the default.",
		default: false
	})
};
const AVRO_FIELDS = {
	"connect.meta.data": field.boolean({
		...low,
		doc: "Attributes such as `connect.name` keep what Avro has no word for.",
		default: true
	}),
	"scrub.invalid.names": scrubbing()
};
const PROTOBUF_FIELDS = {
	"optional.for.nullables": field.boolean({
		doc: "An optional scalar is an `optional` field. Otherwise null becomes the zero value.",
		default: true
	}),
	"wrapper.for.nullables": field.boolean({
		...low,
		doc: "An optional scalar is a message such as `google.protobuf.StringValue`.",
		default: false
	}),
	"scrub.invalid.names": scrubbing()
};
const JSON_FIELDS = {
	"object.additional.properties": field.boolean({
		doc: "Objects allow other properties. Set it to false if structs will get new fields.",
		default: true
	}),
	"decimal.format": field.choice(["BASE64", "NUMERIC"], {
		...low,
		doc: "How decimals are written. Both forms are read.",
		default: "BASE64"
	}),
	"json.fail.invalid.schema": field.boolean({
		...low,
		doc: "A sink checks all rules of the schema, and not only the types.",
		default: false
	})
};
function userInfo(doc) {
	const check = (text) => text.includes(":") ? void 0 : "The value must be user:password.";
	return field.password({
		doc,
		default: "",
		check
	});
}
function strategy(doc) {
	const problem = "The value must be TopicNameStrategy, RecordNameStrategy or TopicRecordNameStrategy.";
	return field.string({
		doc,
		default: "TopicNameStrategy",
		check: (name) => STRATEGY.test(name) ? void 0 : problem
	});
}
function scrubbing() {
	return field.boolean({
		...low,
		doc: "Characters that a name cannot have become `_`. Otherwise the record is refused.",
		default: false
	});
}
function checkRegistry(settings) {
	const { tls } = clientOptions(settings);
	if (tls?.cert === void 0 !== (tls?.key === void 0)) return { "schema.registry.ssl.keystore.key": "The key and the certificate chain need each other." };
	try {
		new RegistryClient(clientOptions(settings));
		return {};
	} catch (error) {
		if (!(error instanceof RegistryError)) throw error;
		return { "schema.registry.url": "The value must be URLs such as http://127.0.0.1:8081, separated by commas." };
	}
}
function clientOptions(settings) {
	const info = settings["basic.auth.user.info"] || settings["schema.registry.basic.auth.user.info"];
	const token = settings["bearer.auth.token"];
	const colon = info.indexOf(":");
	const basic = colon < 0 ? void 0 : {
		username: info.slice(0, colon),
		password: info.slice(colon + 1)
	};
	return {
		url: settings["schema.registry.url"],
		login: token === "" ? basic : { token },
		tls: {
			ca: settings["schema.registry.ssl.truststore.certificates"] || void 0,
			cert: settings["schema.registry.ssl.keystore.certificate.chain"] || void 0,
			key: settings["schema.registry.ssl.keystore.key"] || void 0
		}
	};
}
// packages/services/connect/src/converters/registry/plugins.ts
const REGISTRY_CONVERTERS = [
	defineConverter({
		...named$1("avro", "Avro", "Avro with its schema in a registry."),
		config: {
			...REGISTRY_FIELDS,
			...AVRO_FIELDS
		},
		check: (config) => checkRegistry(config),
		create: (config, context) => lazy(config, context, async () => (await import("./avro.js")).avroFormat(config))
	}),
	defineConverter({
		...named$1("protobuf", "Protobuf", "Protobuf with its schema in a registry."),
		config: {
			...REGISTRY_FIELDS,
			...PROTOBUF_FIELDS
		},
		check: (config) => checkRegistry(config),
		create: (config, context) => lazy(config, context, async () => (await import("./protobuf.js")).protobufFormat(config))
	}),
	defineConverter({
		...named$1("json", "JsonSchema", "JSON with its JSON Schema in a registry."),
		config: {
			...REGISTRY_FIELDS,
			...JSON_FIELDS
		},
		check: (config) => checkRegistry(config),
		create: (config, context) => lazy(config, context, async () => (await import("./json-schema.js")).jsonFormat(config))
	})
];
function named$1(folder, format, description) {
	const short = `${format}Converter`;
	return {
		name: `io.confluent.connect.${folder}.${short}`,
		aliases: [short, format],
		version: "1",
		description
	};
}
function lazy(settings, context, format) {
	let loaded;
	const load = async () => {
		try {
			const { RegistryConverter } = await import("./registry-converter.js");
			loaded = new RegistryConverter(await format(), settings, context);
			return loaded;
		} catch (cause) {
			throw new DependencyError("The converter cannot load its code. Restart the worker.", {
				retriable: false,
				cause
			});
		}
	};
	return {
		encode: (data, topic) => loaded ? loaded.encode(data, topic) : load().then((converter) => converter.encode(data, topic)),
		decode: (bytes, topic) => loaded ? loaded.decode(bytes, topic) : load().then((converter) => converter.decode(bytes, topic))
	};
}
// packages/services/connect/src/converters/simple-header.ts
const simpleHeaderConverter = defineHeaderConverter({
	...builtIn("storage.SimpleHeaderConverter", "Headers as text. It recognises booleans, numbers, times in ISO 8601 and JSON, and keeps other bytes."),
	config: {},
	create: () => ({
		encode: (data) => data.value === null ? null : utf8Encode(textOf(data)),
		decode(bytes) {
			if (bytes === null) return { value: null };
			return isUtf8(bytes) ? inferData(utf8Decode(bytes)) : {
				value: bytes,
				schema: { type: "bytes" }
			};
		}
	})
});
function inferData(text) {
	return candidates(text).find((data) => textOf(data) === text) ?? {
		value: text,
		schema: { type: "string" }
	};
}
function candidates(text) {
	for (const [kind, pattern, prefix] of TIMES) {
		const ms = pattern.test(text) ? Date.parse(prefix + text) : NaN;
		if (!Number.isNaN(ms)) return [{
			value: timeFromMs(ms, kind),
			schema: timeSchema(kind)
		}];
	}
	const value = /^([[{]|-?\d[\d.]*$|true$|false$)/.test(text) ? jsonOrNull(text) : null;
	if (value === null) return [];
	if (typeof value === "boolean") return [{
		value,
		schema: { type: "boolean" }
	}];
	if (typeof value !== "number" && typeof value !== "bigint") return [{ value }];
	return (typeof value === "bigint" || Number.isInteger(value) ? INTEGERS.filter((type) => fits(value, type)) : FLOATS).map((type) => ({
		value,
		schema: { type }
	}));
}
function jsonOrNull(text) {
	try {
		return parseJson(text);
	} catch (error) {
		if (error instanceof DataError) return null;
		throw error;
	}
}
const INTEGERS = [
	"int8",
	"int16",
	"int32",
	"int64"
];
const FLOATS = ["float32", "float64"];
const TIMES = [
	[
		"date",
		/^\d{4}-\d\d-\d\d$/,
		""
	],
	[
		"time",
		/^\d\d:\d\d:\d\d\.\d{3}Z$/,
		"1970-01-01T"
	],
	[
		"timestamp",
		/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z$/,
		""
	]
];
// packages/services/connect/src/transforms/members.ts
const KEY = {
	get: ({ key = null, keySchema }) => ({
		value: key,
		schema: keySchema
	}),
	set: (record, { value, schema }) => ({
		...record,
		key: value,
		keySchema: schema
	})
};
const VALUE = {
	get: ({ value, valueSchema }) => ({
		value,
		schema: valueSchema
	}),
	set: (record, { value, schema }) => ({
		...record,
		value,
		valueSchema: schema
	})
};
function forBothSides(name, description, { create, ...settings }) {
	return Object.entries({
		Key: KEY,
		Value: VALUE
	}).map(([suffix, side]) => defineTransform({
		...builtIn(`transforms.${name}$${suffix}`, description),
		...settings,
		create: (config) => create(config, side)
	}));
}
function unlessNull(side, change) {
	return (record) => {
		const data = side.get(record);
		return data.value === null ? record : side.set(record, change(data, record));
	};
}
function names(doc) {
	return field.list({
		doc,
		check: (list) => list.length === 0 ? "The list needs at least one name." : void 0
	});
}
function membersOf({ value, schema }, usesDefaults) {
	if (!isStruct(value) || schema !== void 0 && schema.type !== "struct") throw mismatch("a struct or a JSON object", value);
	if (schema === void 0) return Object.entries(value).map(([name, own]) => ({
		name,
		value: own
	}));
	return schema.fields.map(({ name, schema: own }) => ({
		name,
		schema: own,
		value: fieldOf(value, name) ?? (usesDefaults ? own.default : null) ?? null
	}));
}
function memberOf(data, name, usesDefaults) {
	const member = membersOf(data, usesDefaults).find((each) => each.name === name);
	if (member === void 0 && data.schema !== void 0) throw new DataError(`The schema has no field ${JSON.stringify(name)}.`);
	return member ?? {
		name,
		value: null
	};
}
function changedMembers(data, usesDefaults, chosen) {
	const members = membersOf(data, usesDefaults).map((member) => {
		const change = chosen.get(member.name);
		return change === void 0 ? member : {
			...inField(member.name, () => change(member)),
			name: member.name
		};
	});
	const missing = data.schema === void 0 ? [...chosen.keys()].filter((name) => members.every((member) => member.name !== name)) : [];
	return [...members, ...missing.map((name) => ({
		name,
		value: null
	}))];
}
function identityOf({ name, version, doc, parameters }) {
	return {
		name,
		version,
		doc,
		parameters
	};
}
function factsOf$1(schema) {
	return {
		...identityOf(schema),
		optional: schema.optional
	};
}
function structMaker(inherit = () => ({})) {
	const schemas = /* @__PURE__ */ new WeakMap();
	return (members, source) => {
		const value = Object.fromEntries(members.map((member) => [member.name, member.value]));
		if (source.schema === void 0) return { value };
		if (Object.keys(value).length < members.length) throw new DataError("The transform gives two fields the same name.");
		const schema = schemas.get(source.schema) ?? {
			...inherit(source.schema),
			type: "struct",
			fields: members.map(({ name, schema: own }) => ({
				name,
				schema: present(own, "the schema of a member")
			}))
		};
		schemas.set(source.schema, schema);
		return {
			value,
			schema
		};
	};
}
// packages/services/connect/src/transforms/field-path.ts
const PATH_SYNTAX = { "field.syntax.version": field.choice(["V1", "V2"], {
	doc: "With `V2`, dots lead into nested structs, and backticks enclose a name that has dots.",
	default: "V1"
}) };
function checkPaths(setting, paths, syntax) {
	const problem = problemOf(() => paths.map((path) => stepsOf(path, syntax)));
	return problem === void 0 ? {} : { [setting]: problem };
}
function pathReader(path, syntax, usesDefaults) {
	const steps = stepsOf(path, syntax);
	const step = (data, name) => data.value === null ? {
		value: null,
		schema: memberOf({
			...data,
			value: {}
		}, name, false).schema
	} : memberOf(data, name, usesDefaults);
	return (data) => steps.reduce(step, data);
}
function stepsOf(path, syntax) {
	if (syntax === "V1") return [path];
	const dotted = `${path}.`;
	const steps = [...dotted.matchAll(/`(.*?)(?<!\\)`\.|(?!`)([^.]*)\./gsy)];
	if (steps.map(([step]) => step).join("") !== dotted) throw new DataError("A backtick in the path is not closed.");
	return steps.map(([, quoted, plain = ""]) => quoted?.replaceAll("\\`.", "`.") ?? plain);
}
// packages/services/connect/src/transforms/fields.ts
const FLAT_NAME_LENGTH_MAX = 1024;
const insertion = (what) => field.string({
	doc: `Field for ${what}. With \`!\` at its end, its schema is required.`,
	default: ""
});
const insertField = forBothSides("InsertField", "Adds facts of the record, or a constant, as fields.", {
	config: {
		"topic.field": insertion("the topic"),
		"partition.field": insertion("the partition"),
		"offset.field": insertion("the offset, only in sinks"),
		"timestamp.field": insertion("the timestamp"),
		"static.field": insertion("`static.value`"),
		"static.value": field.string({
			doc: "The constant.",
			default: ""
		}),
		...USES_DEFAULTS
	},
	check(config) {
		if (config["static.field"] !== "" && config["static.value"] === "") return { "static.value": "A value is required with static.field." };
		return Object.entries(config).every(([name, value]) => !name.endsWith(".field") || value === "") ? { "static.field": "InsertField needs at least one field to insert." } : {};
	},
	create(config, side) {
		const make = structMaker(identityOf);
		const wanted = [
			[
				config["topic.field"],
				{ type: "string" },
				(record) => record.topic
			],
			[
				config["partition.field"],
				{ type: "int32" },
				(record) => record.partition
			],
			[
				config["offset.field"],
				{ type: "int64" },
				offsetOf
			],
			[
				config["timestamp.field"],
				timeSchema("timestamp"),
				(record) => record.timestamp
			],
			[
				config["static.field"],
				{ type: "string" },
				() => config["static.value"]
			]
		].filter(([text]) => text !== "").map(([text, schema, read]) => ({
			name: text.replace(/[!?]$/, ""),
			schema: {
				...schema,
				optional: !text.endsWith("!")
			},
			read
		}));
		return unlessNull(side, (data, record) => {
			const known = wanted.map(({ name, schema, read }) => ({
				name,
				schema,
				value: read(record) ?? null
			})).filter(({ value }) => value !== null || data.schema !== void 0);
			return make([...membersOf(data, config["replace.null.with.default"]), ...known], data);
		});
	}
});
function offsetOf({ origin }) {
	if (origin === void 0) throw new DataError("Only the records of a sink have an offset for offset.field.");
	return wholeNumber(origin.offset);
}
const replaceField = forBothSides("ReplaceField", "Removes and renames fields.", {
	config: {
		exclude: field.list({
			doc: "Fields to remove, even if `include` has them.",
			default: []
		}),
		include: field.list({
			doc: "If not empty, the only fields to keep.",
			default: []
		}),
		renames: field.list({
			doc: "Pairs such as `old:new`.",
			default: [],
			check: (pairs) => pairs.every((pair) => /^[^:]+:[^:]+$/.test(pair)) ? void 0 : "Each entry must have the form old:new."
		}),
		...USES_DEFAULTS
	},
	create({ exclude, include, renames, "replace.null.with.default": usesDefaults }, side) {
		const make = structMaker(identityOf);
		const newNames = new Map(renames.map((pair) => pair.split(":")).map(([from, to]) => [from, to]));
		return unlessNull(side, (data) => {
			const kept = membersOf(data, usesDefaults).filter(({ name }) => !exclude.includes(name) && (include.length === 0 || include.includes(name)));
			return make(kept.map((member) => ({
				...member,
				name: newNames.get(member.name) ?? member.name
			})), data);
		});
	}
});
const extractField = forBothSides("ExtractField", "Replaces a struct with one of its fields.", {
	config: {
		field: field.string({ doc: "Name of the field." }),
		...PATH_SYNTAX,
		...USES_DEFAULTS
	},
	check: (config) => checkPaths("field", [config.field], config["field.syntax.version"]),
	create(config, side) {
		const read = pathReader(config.field, config["field.syntax.version"], config["replace.null.with.default"]);
		return (record) => side.set(record, read(side.get(record)));
	}
});
const hoistField = forBothSides("HoistField", "Wraps the data in a struct with one field.", {
	config: { field: field.string({ doc: "Name of the field." }) },
	create(config, side) {
		const make = structMaker();
		return (record) => {
			const data = side.get(record);
			return side.set(record, make([{
				...data,
				name: config.field
			}], data));
		};
	}
});
const flatten = forBothSides("Flatten", "Replaces nested structs with their fields, whose names it joins.", {
	config: { delimiter: field.string({
		doc: "Stands between the names.",
		default: "."
	}) },
	create({ delimiter }, side) {
		const make = structMaker(identityOf);
		const leaves = (member, depth) => {
			const { name, value, schema } = member;
			if (schema === void 0 ? !isStruct(value) : schema.type !== "struct") return [member];
			checkDepth(depth);
			return membersOf({
				value: value ?? {},
				schema
			}, value !== null).flatMap((inner) => {
				const joined = name + delimiter + inner.name;
				if (joined.length > FLAT_NAME_LENGTH_MAX) throw new DataError(`A joined name has more than ${FLAT_NAME_LENGTH_MAX} characters.`);
				return leaves({
					...within$1(member, inner),
					name: joined
				}, depth + 1);
			});
		};
		return unlessNull(side, (data) => make(membersOf(data, true).flatMap((member) => leaves(within$1(data, member), 1)), data));
	}
});
function within$1(parent, member) {
	return parent.schema?.optional === true && member.schema !== void 0 ? {
		...member,
		schema: {
			...member.schema,
			optional: true
		}
	} : member;
}
const valueToKey = defineTransform({
	...builtIn("transforms.ValueToKey", "Replaces the key with a struct of fields of the value."),
	config: {
		fields: names("Fields of the value."),
		...PATH_SYNTAX,
		...USES_DEFAULTS
	},
	check: (config) => checkPaths("fields", config.fields, config["field.syntax.version"]),
	create({ fields, "field.syntax.version": syntax, "replace.null.with.default": usesDefaults }) {
		const make = structMaker();
		const readers = fields.map((name) => ({
			name,
			read: pathReader(name, syntax, usesDefaults)
		}));
		return (record) => {
			const data = VALUE.get(record);
			if (data.value === null) throw new DataError("ValueToKey cannot make a key of a tombstone. Give it a predicate.");
			return KEY.set(record, make(readers.map(({ name, read }) => ({
				...read(data),
				name
			})), data));
		};
	}
});
const setSchemaMetadata = forBothSides("SetSchemaMetadata", "Sets the name or the version of the schema.", {
	config: {
		"schema.name": field.string({
			doc: "The new name.",
			default: ""
		}),
		"schema.version": field.int({
			doc: "The new version; -1 keeps the old one.",
			default: -1,
			min: -1
		}),
		...USES_DEFAULTS
	},
	check: (config) => config["schema.name"] === "" && config["schema.version"] < 0 ? { "schema.name": "A name or a version is required." } : {},
	create({ "schema.name": name, "schema.version": version, "replace.null.with.default": usesDefaults }, side) {
		const schemas = /* @__PURE__ */ new WeakMap();
		const make = structMaker();
		return (record) => {
			const data = side.get(record);
			if (data.schema === void 0 && data.value === null) return record;
			if (data.schema === void 0) throw new DataError("SetSchemaMetadata needs data with a schema.");
			const schema = schemas.get(data.schema) ?? {
				...data.schema,
				...name !== "" && { name },
				...version >= 0 && { version }
			};
			schemas.set(data.schema, schema);
			const { value } = isStruct(data.value) ? make(membersOf(data, usesDefaults), data) : data;
			return side.set(record, {
				value,
				schema
			});
		};
	}
});
const FIELD_TRANSFORMS = [
	...insertField,
	...replaceField,
	...extractField,
	...hoistField,
	...flatten,
	valueToKey,
	...setSchemaMetadata
];
// packages/services/connect/src/transforms/headers.ts
const HEADER_TRANSFORMS = [
	defineTransform({
		...builtIn("transforms.InsertHeader", "Adds a header with a constant value."),
		config: {
			header: field.string({ doc: "Name of the header." }),
			"value.literal": field.string({ doc: "The value, read as `SimpleHeaderConverter` does." })
		},
		create(config) {
			const header = {
				name: config.header,
				...inferData(config["value.literal"])
			};
			return (record) => ({
				...record,
				headers: [...record.headers ?? [], header]
			});
		}
	}),
	defineTransform({
		...builtIn("transforms.DropHeaders", "Removes headers."),
		config: { headers: names("Names of the headers.") },
		create: (config) => (record) => ({
			...record,
			headers: record.headers?.filter(({ name }) => !config.headers.includes(name))
		})
	}),
	...forBothSides("HeaderFrom", "Copies or moves fields into headers.", {
		config: {
			fields: names("Names of the fields."),
			headers: names("Names of the headers, in the same order."),
			operation: field.choice(["copy", "move"], { doc: "With `move` the fields are removed." }),
			...USES_DEFAULTS
		},
		check: ({ fields, headers }) => fields.length === headers.length ? {} : { headers: "The list must be as long as `fields`." },
		create({ fields, headers, operation, "replace.null.with.default": usesDefaults }, side) {
			const make = structMaker(identityOf);
			return (record) => {
				const data = side.get(record);
				const added = fields.map((name, index) => ({
					...memberOf(data, name, usesDefaults),
					name: headers[index] ?? name
				}));
				const copied = {
					...record,
					headers: [...record.headers ?? [], ...added]
				};
				if (operation === "copy") return copied;
				return side.set(copied, make(membersOf(data, usesDefaults).filter(({ name }) => !fields.includes(name)), data));
			};
		}
	})
];
// packages/services/connect/src/sdk/pattern.ts
const PATTERN_LENGTH_MAX$1 = 1024;
const PATTERN_INSTRUCTIONS_MAX = 2e3;
function compilePattern(pattern) {
	if (pattern.length > PATTERN_LENGTH_MAX$1) throw new DataError(`The regular expression has more than ${PATTERN_LENGTH_MAX$1} characters.`);
	try {
		const compiled = RE2JS.compile(pattern);
		if (compiled.programSize() <= PATTERN_INSTRUCTIONS_MAX) return compiled;
	} catch (error) {
		throw error instanceof RE2JSException ? new DataError(`The regular expression is not valid in RE2: ${error.message}`) : error;
	}
	throw new DataError("The regular expression is too complex. Use fewer or smaller repetitions.");
}
// packages/services/connect/src/transforms/date-pattern.ts
const PATTERN_LENGTH_MAX = 200;
const MONTHS = "January February March April May June July August September October November December".split(" ");
const DAYS = "Sunday Monday Tuesday Wednesday Thursday Friday Saturday".split(" ");
const ZONE = "(?:GMT)?[+-]\\d\\d(?::?\\d\\d)?|Z|UTC|GMT";
const pad = (number, count) => (number < 0 ? "-" : "") + String(Math.abs(number)).padStart(count, "0");
const year = (number, count) => pad(count === 2 ? number % 100 : number, count);
const word = (text, count) => text?.slice(0, count > 3 ? void 0 : 3) ?? "";
const dayOfYear = (date) => Math.floor((date.getTime() - (/* @__PURE__ */ new Date(0)).setUTCFullYear(date.getUTCFullYear())) / DAY_MS) + 1;
const weekEnd = (date) => new Date(date.getTime() + (6 - date.getUTCDay()) * DAY_MS);
const WRITERS = {
	y: (date, count) => year(date.getUTCFullYear(), count),
	Y: (date, count) => year(weekEnd(date).getUTCFullYear(), count),
	M: (date, count) => count > 2 ? word(MONTHS[date.getUTCMonth()], count) : pad(date.getUTCMonth() + 1, count),
	w: (date, count) => pad(Math.ceil(dayOfYear(weekEnd(date)) / 7), count),
	D: (date, count) => pad(dayOfYear(date), count),
	d: (date, count) => pad(date.getUTCDate(), count),
	E: (date, count) => word(DAYS[date.getUTCDay()], count),
	u: (date, count) => pad(date.getUTCDay() || 7, count),
	a: (date) => date.getUTCHours() < 12 ? "AM" : "PM",
	H: (date, count) => pad(date.getUTCHours(), count),
	h: (date, count) => pad(date.getUTCHours() % 12 || 12, count),
	m: (date, count) => pad(date.getUTCMinutes(), count),
	s: (date, count) => pad(date.getUTCSeconds(), count),
	S: (date, count) => pad(date.getUTCMilliseconds(), Math.min(count, 3)).padEnd(count, "0"),
	X: () => "Z",
	Z: () => "+0000",
	z: (_date, count) => count > 3 ? "Coordinated Universal Time" : "UTC"
};
function datePattern(pattern) {
	const tokens = tokensOf(pattern);
	const expressions = tokens.map((token, index) => new RegExp(expressionOf(token, tokens[index + 1]), "iy"));
	return {
		format(ms) {
			const date = dateOf(ms);
			return tokens.map((token) => typeof token === "string" ? token : WRITERS[token.letter]?.(date, token.count)).join("");
		},
		parse(text) {
			const parts = /* @__PURE__ */ new Map();
			let at = 0;
			for (const [index, expression] of expressions.entries()) {
				expression.lastIndex = at;
				const [found] = expression.exec(text) ?? [];
				const token = tokens[index];
				if (found === void 0) throw new DataError(`The text does not match the pattern ${pattern}.`);
				if (typeof token === "object") parts.set(token.letter, {
					text: found,
					count: token.count
				});
				at += found.length;
			}
			if (at < text.length) throw new DataError(`The text continues after the pattern ${pattern}.`);
			return timeOf(parts);
		}
	};
}
function tokensOf(pattern) {
	if (pattern.length > PATTERN_LENGTH_MAX) throw new DataError(`The pattern has more than ${PATTERN_LENGTH_MAX} characters.`);
	return [...pattern.matchAll(/([a-zA-Z])\1*|''|'((?:[^']|'')+)'|[^a-zA-Z]/g)].map(([text, letter, quoted]) => {
		if (text === "'") throw new DataError("A quote in the pattern is not closed.");
		if (letter === void 0) return (quoted ?? text).replaceAll("''", "'");
		if (letter in WRITERS) return {
			letter,
			count: text.length
		};
		throw new DataError(`The letters of a pattern are ${Object.keys(WRITERS).join(" ")}. Put other letters in single quotes.`);
	});
}
function isNumeric(token) {
	return typeof token === "object" && !"EaXZz".includes(token.letter) && !(token.letter === "M" && token.count > 2);
}
function expressionOf(token, next) {
	if (typeof token === "string") return token.replace(/[^\w\s]/g, "\\$&");
	if (isNumeric(token)) return isNumeric(next) ? `\\d{${token.count}}` : "\\d{1,9}";
	return {
		M: MONTHS,
		E: DAYS,
		a: ["AM", "PM"]
	}[token.letter]?.flatMap((each) => [each, each.slice(0, 3)]).join("|") ?? ZONE;
}
function timeOf(parts) {
	if (parts.has("Y") || parts.has("w")) throw new DataError("Weeks (Y, w) cannot be read. The year is y.");
	const number = (letter, min, max) => {
		const value = Number(parts.get(letter)?.text ?? min);
		if (value < min || value > max) throw new DataError(`The part ${letter} of the time is not from ${min} to ${max}.`);
		return value;
	};
	const monthName = parts.get("M")?.text.toLowerCase() ?? "";
	const month = /^[a-z]/.test(monthName) ? MONTHS.findIndex((each) => each.toLowerCase().startsWith(monthName)) : number("M", 1, 12) - 1;
	const date = /* @__PURE__ */ new Date(0);
	const fullYear = yearOf(parts.get("y"));
	date.setUTCFullYear(fullYear, parts.has("D") ? 0 : month, parts.has("D") ? number("D", 1, 366) : number("d", 1, 31));
	if (date.getUTCFullYear() !== fullYear || !parts.has("D") && date.getUTCMonth() !== month) throw new DataError("The calendar has no such day.");
	const halfDay = parts.get("a")?.text.toUpperCase() === "PM" ? 12 : 0;
	const hours = parts.has("h") ? number("h", 1, 12) % 12 + halfDay : number("H", 0, 23);
	const fraction = parts.get("S");
	const ms = fraction !== void 0 && fraction.count >= 3 ? Number(fraction.text.padEnd(3, "0").slice(0, 3)) : number("S", 0, 999);
	return date.setUTCHours(hours, number("m", 0, 59) - zoneMinutes(parts.get("X") ?? parts.get("Z") ?? parts.get("z")), number("s", 0, 59), ms);
}
function yearOf(part) {
	if (part === void 0) return 1970;
	if (part.count > 2 || part.text.length !== 2) return Number(part.text);
	const latest = (/* @__PURE__ */ new Date()).getUTCFullYear() + 19;
	return latest - (latest - Number(part.text)) % 100;
}
function zoneMinutes(part) {
	const [, sign, hours = "0", minutes = "0"] = /([+-])(\d\d):?(\d\d)?/.exec(part?.text ?? "") ?? [];
	if (Number(hours) > 23 || Number(minutes) > 59) throw new DataError("The offset of the time zone is out of range.");
	return (sign === "-" ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
}
// packages/services/connect/src/transforms/routing.ts
const TOPIC_PATTERN = field.string({
	doc: "A regular expression in the syntax of RE2, for the whole name of the topic.",
	check: (text) => problemOf(() => compilePattern(text))
});
const ROUTING_TRANSFORMS = [
	defineTransform({
		...builtIn("transforms.RegexRouter", "Renames the topics that match a regular expression."),
		config: {
			regex: TOPIC_PATTERN,
			replacement: field.string({ doc: `The new name. \`$1\` and \`\${name}\` stand for groups.` })
		},
		check({ regex, replacement }) {
			const problem = problemOf(() => partsOf(replacement, compilePattern(regex)));
			return problem === void 0 ? {} : { replacement: problem };
		},
		create({ regex, replacement }) {
			const pattern = compilePattern(regex);
			const parts = partsOf(replacement, pattern);
			const route = (topic) => {
				const matcher = pattern.matcher(topic);
				return matcher.matches() ? parts.map((part) => typeof part === "string" ? part : matcher.group(part) ?? "").join("") : topic;
			};
			let last;
			return (record) => {
				if (last?.from !== record.topic) last = {
					from: record.topic,
					to: route(record.topic)
				};
				return {
					...record,
					topic: last.to
				};
			};
		}
	}),
	defineTransform({
		...builtIn("transforms.TimestampRouter", "Puts the timestamp of a record into the name of its topic."),
		config: {
			"topic.format": field.string({
				doc: "The new name.",
				default: `\${topic}-\${timestamp}`
			}),
			"timestamp.format": field.string({
				doc: "The date pattern of the timestamp.",
				default: "yyyyMMdd",
				check: (text) => problemOf(() => datePattern(text))
			})
		},
		create(config) {
			const pattern = datePattern(config["timestamp.format"]);
			return (record) => {
				const { topic, timestamp } = record;
				if (timestamp === void 0) throw new DataError("TimestampRouter needs records with a timestamp.");
				return {
					...record,
					topic: config["topic.format"].replace(/\$\{(topic|timestamp)\}/g, (_, name) => name === "topic" ? topic : pattern.format(timestamp))
				};
			};
		}
	}),
	defineTransform({
		...builtIn("transforms.Filter", "Drops records. Give it a predicate."),
		config: {},
		create: () => () => null
	})
];
function partsOf(replacement, pattern) {
	const groups = new Map(Object.entries(pattern.namedGroups()));
	return [...replacement.matchAll(/\\(.)|\$(\d+)|\$\{(\w+)\}|./gs)].flatMap(([text, escaped, digits, name]) => {
		if (!text.startsWith("$")) return [escaped ?? text];
		let length = digits?.length ?? 0;
		while (length > 1 && Number(digits?.slice(0, length)) > pattern.groupCount()) length--;
		const group = name === void 0 ? Number(digits?.slice(0, length)) : groups.get(name);
		if (group === void 0 || !(group <= pattern.groupCount())) throw new DataError("A $ must name a group of the regular expression.");
		return [group, digits?.slice(length) ?? ""];
	});
}
const PREDICATES = [
	definePredicate({
		...builtIn("transforms.predicates.TopicNameMatches", "Holds if the topic matches a regular expression."),
		config: { pattern: TOPIC_PATTERN },
		create(config) {
			const pattern = compilePattern(config.pattern);
			return ({ topic }) => pattern.testExact(topic);
		}
	}),
	definePredicate({
		...builtIn("transforms.predicates.HasHeaderKey", "Holds if the record has a header of this name."),
		config: { name: field.string({ doc: "Name of the header." }) },
		create: (config) => ({ headers = [] }) => headers.some(({ name }) => name === config.name)
	}),
	definePredicate({
		...builtIn("transforms.predicates.RecordIsTombstone", "Holds if the value is null."),
		config: {},
		create: () => ({ value }) => value === null
	})
];
// packages/services/connect/src/transforms/timestamp-converter.ts
const UNIT_NS = {
	seconds: 1000000000n,
	milliseconds: 1000000n,
	microseconds: 1000n,
	nanoseconds: 1n
};
const KINDS = {
	Date: "date",
	Time: "time",
	Timestamp: "timestamp"
};
const timestampConverter = forBothSides("TimestampConverter", "Converts a time between text, Unix time and the logical types.", {
	config: {
		field: field.string({
			doc: "The field with the time. Empty: the whole data.",
			default: ""
		}),
		"target.type": field.choice([
			"string",
			"unix",
			"Date",
			"Time",
			"Timestamp"
		], { doc: "The new type. Without a schema, `Date` gives days, and `Time` and `Timestamp` give ms." }),
		format: field.string({
			doc: "The date pattern of text that is read or written.",
			default: "",
			check: (text) => problemOf(() => datePattern(text))
		}),
		"unix.precision": field.choice([
			"seconds",
			"milliseconds",
			"microseconds",
			"nanoseconds"
		], {
			doc: "The unit of Unix time. Parts of a ms are dropped.",
			default: "milliseconds",
			importance: "low"
		}),
		...USES_DEFAULTS
	},
	check: (config) => config["target.type"] === "string" && config.format === "" ? { format: "A pattern is required for the target type string." } : {},
	create(config, side) {
		const target = config["target.type"];
		const pattern = datePattern(config.format);
		const unitNs = UNIT_NS[config["unix.precision"]];
		const read = ({ value, schema }) => {
			const kind = timeKindOf(schema);
			if (kind !== void 0) return timeToMs(value, kind);
			if (typeof value !== "string") return Number(BigInt(integerOf(value, "int64")) * unitNs / UNIT_NS.milliseconds);
			if (config.format === "") throw new DataError("TimestampConverter needs `format` to read a time from text.");
			return pattern.parse(value);
		};
		const write = (ms) => {
			if (target === "string") return pattern.format(ms);
			return target === "unix" ? integerOf(BigInt(ms) * UNIT_NS.milliseconds / unitNs, "int64") : timeFromMs(ms, KINDS[target]);
		};
		const required = target === "string" ? { type: "string" } : target === "unix" ? { type: "int64" } : timeSchema(KINDS[target]);
		const optional = {
			...required,
			optional: true
		};
		const convert = (data) => ({
			value: data.value === null ? null : write(read(data)),
			schema: data.schema && (data.schema.optional === true ? optional : required)
		});
		const make = structMaker(factsOf$1);
		const chosen = /* @__PURE__ */ new Map([[config.field, convert]]);
		return (record) => {
			const data = side.get(record);
			if (config.field === "") return side.set(record, convert(data));
			const { value, schema } = make(changedMembers({
				...data,
				value: data.value ?? {}
			}, config["replace.null.with.default"], chosen), data);
			return side.set(record, {
				value: data.value === null ? null : value,
				schema
			});
		};
	}
});
// packages/services/connect/src/transforms/values.ts
const TARGETS = [
	"int8",
	"int16",
	"int32",
	"int64",
	"float32",
	"float64",
	"boolean",
	"string"
];
const cast = forBothSides("Cast", "Changes the type of fields, or of the whole data.", {
	config: {
		spec: field.list({
			doc: `Pairs such as \`age:int32\`, or one type for the whole data. The types are ${TARGETS.join(", ")}.`,
			check: (spec) => problemOf(() => readSpec(spec))
		}),
		...USES_DEFAULTS
	},
	create(config, side) {
		const spec = readSpec(config.spec);
		if (typeof spec === "string") return unlessNull(side, (data) => {
			const { value, schema } = castData(data, spec);
			return {
				value,
				schema: schema && data.schema && {
					...identityOf(data.schema),
					...schema,
					...isLogical(data) && NO_IDENTITY
				}
			};
		});
		const make = structMaker(factsOf$1);
		const casts = new Map(spec.map(([name, type]) => [name, (data) => castData(data, type)]));
		return unlessNull(side, (data) => make(changedMembers(data, config["replace.null.with.default"], casts), data));
	}
});
const NO_IDENTITY = {
	name: void 0,
	version: void 0,
	parameters: void 0
};
function isLogical({ schema }) {
	return Object.values(LOGICAL).some((name) => name === schema?.name);
}
function readSpec(spec) {
	const targetOf = (text) => {
		const type = TARGETS.find((each) => each === text.trim().toLowerCase());
		if (type === void 0) throw new DataError(`A type must be one of: ${TARGETS.join(", ")}.`);
		return type;
	};
	const [only = ""] = spec;
	if (spec.length <= 1 && !only.includes(":")) return targetOf(only);
	return spec.map((entry) => {
		const [name = "", type, ...rest] = entry.split(":");
		if (type === void 0 || rest.length > 0) throw new DataError("Each entry must have the form field:type.");
		return [name.trim(), targetOf(type)];
	});
}
function castData({ value, schema }, type) {
	const fallback = castValue({
		value: schema?.default ?? null,
		schema
	}, type);
	return {
		value: castValue({
			value,
			schema
		}, type),
		schema: schema && {
			type,
			optional: schema.optional,
			default: fallback
		}
	};
}
function castValue(data, type) {
	const { value, schema } = data;
	if (value === null) return null;
	if (typeof value === "object" && !(value instanceof Uint8Array && type === "string")) throw mismatch(`a value that can become ${type}`, value);
	if (type === "string") return textOf(data);
	const isDecimal = schema?.name === LOGICAL.decimal;
	if (type === "float32" || type === "float64") {
		const number = typeof value === "string" ? readFloat(value.trim()) : Number(value);
		return floatOf(schema?.type === "float32" ? Math.fround(number) : number, type);
	}
	if (typeof value === "string" && !isDecimal) return type === "boolean" ? value.toLowerCase() === "true" : integerOf(readInteger(value), type);
	const whole = isDecimal ? BigInt(decimalText(value, schema).replace(/\..*/, "")) : typeof value === "bigint" ? value : Math.trunc(Number(value));
	return type === "boolean" ? Boolean(whole) : integerOf(whole, type);
}
function readFloat(text) {
	if (!DECIMAL.test(text) && !/^(NaN|[+-]?Infinity)$/.test(text)) throw new DataError("The text is not a number.");
	return Number(text);
}
function readInteger(text) {
	if (text.length > 1e3 || !/^[+-]?\d+$/.test(text)) throw new DataError("The text is not a whole number.");
	return BigInt(text);
}
const maskField = forBothSides("MaskField", "Replaces the values of fields with 0, false, something empty, or a constant. Null stays null.", {
	config: {
		fields: names("Fields to mask."),
		replacement: field.string({
			doc: "The constant, for strings and numbers.",
			default: ""
		}),
		...USES_DEFAULTS
	},
	create({ fields, replacement, "replace.null.with.default": usesDefaults }, side) {
		const make = structMaker();
		const mask = (data) => ({
			...data,
			value: data.value === null ? null : replacement === "" ? emptyOf(data) : replaced$1(data, replacement)
		});
		const masks = new Map(fields.map((name) => [name, mask]));
		return unlessNull(side, (data) => ({
			...data,
			value: make(changedMembers(data, usesDefaults, masks), data).value
		}));
	}
});
function emptyOf({ value, schema }) {
	if (schema?.name === LOGICAL.decimal) return decimalText(0, schema);
	if (typeof value === "string") return "";
	if (typeof value === "boolean") return false;
	if (typeof value !== "object") return 0;
	if (isList(value)) return [];
	if (isMap(value)) return /* @__PURE__ */ new Map();
	if (!isStruct(value)) return /* @__PURE__ */ new Uint8Array();
	if (schema !== void 0) throw new DataError("A struct with a schema cannot be masked. ReplaceField removes it.");
	return {};
}
function replaced$1({ value, schema }, replacement) {
	if (schema?.name === LOGICAL.decimal) return decimalText(replacement, schema);
	if (typeof value === "string") return replacement;
	if (typeof value !== "number" && typeof value !== "bigint" || timeKindOf(schema) !== void 0) throw new DataError("Only a string or a number can get a replacement.");
	const type = TARGETS.find((each) => each === schema?.type) ?? (/^[+-]?\d+$/.test(replacement) ? "int64" : "float64");
	return castValue({ value: replacement }, type);
}
const VALUE_TRANSFORMS = [...cast, ...maskField];
// packages/services/connect/src/built-in-plugins.ts
const BUILT_IN_PLUGINS = [
	jsonConverter,
	...PLAIN_CONVERTERS,
	...REGISTRY_CONVERTERS,
	simpleHeaderConverter,
	...FIELD_TRANSFORMS,
	...VALUE_TRANSFORMS,
	...timestampConverter,
	...HEADER_TRANSFORMS,
	...ROUTING_TRANSFORMS,
	...PREDICATES
];
// packages/services/connect/src/sdk/allowed-path.ts
function allowedPath(directories, path) {
	const real = realPath(resolve(directories[0] ?? "", path));
	const roots = directories.map((directory) => realPath(resolve(directory)));
	if (real !== void 0 && roots.some((root) => root !== void 0 && real.startsWith(join(root, sep)))) return real;
	throw new Error(`The file ${JSON.stringify(path)} is outside the directories that this worker allows (${directories.join(", ") || "none"}). Choose another file, or start the worker with --allow-dir.`);
}
function realPath(path) {
	if (existsSync(path)) return realpathSync(path);
	const parent = dirname(path) === path ? void 0 : realPath(dirname(path));
	if (parent === void 0) return void 0;
	const real = join(parent, basename(path));
	return isLink(real) ? void 0 : real;
}
function isLink(path) {
	try {
		return lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
	} catch {
		return true;
	}
}
// packages/services/connect/src/sdk/connector.ts
function defineSource(source) {
	return {
		...source,
		type: "source"
	};
}
function defineSink(sink) {
	return {
		...sink,
		type: "sink"
	};
}
// packages/services/connect/src/sdk/parse-config.ts
function parseConfig(schema, raw) {
	const valid = [];
	const invalid = [];
	for (const [name, field] of Object.entries(schema)) {
		const outcome = parseField(field, Object.hasOwn(raw, name) ? raw[name] : void 0);
		if ("problem" in outcome) invalid.push([name, outcome.problem]);
		else valid.push([name, outcome.value]);
	}
	const values = Object.fromEntries(valid);
	return {
		values,
		problems: Object.fromEntries(invalid),
		config: invalid.length === 0 ? values : void 0
	};
}
function checkConfig(plugin, raw, prefix = "") {
	const own = Object.entries(raw).flatMap(([name, text]) => name.startsWith(prefix) ? [[name.slice(prefix.length), text]] : []);
	const { values, problems, config } = parseConfig(plugin.config, Object.fromEntries(own));
	const all = Object.entries(config === void 0 ? problems : plugin.check?.(config) ?? {});
	return {
		values,
		problems: Object.fromEntries(all.map(([name, problem]) => [prefix + name, problem])),
		config: all.length === 0 ? config : void 0
	};
}
function configOf(plugin, raw, prefix = "") {
	const { config, problems } = checkConfig(plugin, raw, prefix);
	if (config === void 0) throw new ConfigError(problems);
	return config;
}
function parseField(field, text) {
	if (field.default === void 0 && (text ?? "").trim() === "") return { problem: "A value is required." };
	if (text === void 0) return { value: field.default };
	const outcome = parseText(field, text.trim());
	if ("problem" in outcome || outcome.value === field.default) return outcome;
	const problem = field.check?.(outcome.value);
	return problem === void 0 ? outcome : { problem };
}
function parseText(field, text) {
	switch (field.type) {
		case "string":
		case "password": {
			if (field.choices === void 0) return { value: text };
			const value = field.choices.find((choice) => choice.toLowerCase() === text.toLowerCase());
			return value === void 0 ? { problem: `The value must be one of: ${field.choices.join(", ")}.` } : { value };
		}
		case "boolean": return /^(true|false)$/i.test(text) ? { value: /^t/i.test(text) } : { problem: "The value must be true or false." };
		case "list": return { value: text.split(",").map((item) => item.trim()).filter((item) => item !== "") };
		case "int":
		case "long": {
			if (!/^[+-]?\d+$/.test(text)) return { problem: "The value must be a whole number." };
			const max = field.type === "int" ? 2 ** 31 - 1 : Number.MAX_SAFE_INTEGER;
			return within(Number(text), {
				min: field.min ?? -max,
				max: field.max ?? max
			});
		}
		case "double":
			if (!/^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text)) return { problem: "The value must be a number." };
			return within(Number(text), {
				min: field.min ?? -Number.MAX_VALUE,
				max: field.max ?? Number.MAX_VALUE
			});
		default: return unreachable(field.type);
	}
}
function within(value, { min, max }) {
	if (value < min) return { problem: `The value must be at least ${min}.` };
	return value > max ? { problem: `The value must be at most ${max}.` } : { value };
}
// packages/services/connect/src/testing/driver-context.ts
function driverContext(connector, raw, options) {
	return {
		connector: raw["name"] ?? "test",
		config: configOf(connector, raw),
		taskId: options.taskId ?? 0,
		taskCount: options.taskCount ?? 1,
		directories: options.directories ?? [],
		logger: options.logger ?? pinoLogger({ level: "silent" })
	};
}
// packages/services/connect/src/testing/sink-driver.ts
var SinkDriver = class {
	rejected = [];
	#connector;
	#context;
	#log = [];
	#partitions = /* @__PURE__ */ new Map();
	#open;
	constructor(connector, config, options = {}) {
		this.#connector = connector;
		this.#context = {
			...driverContext(connector, config, options),
			reject: (record, error) => {
				if (config["errors.tolerance"] !== "all") throw error;
				this.rejected.push({
					record,
					error
				});
			}
		};
	}
	async put(records) {
		for (const record of records) {
			const name = {
				topic: record.topic,
				partition: record.partition ?? 0
			};
			this.#log.push({
				...record,
				...name,
				origin: {
					...name,
					offset: this.#partition(name).end++
				}
			});
		}
		await this.#deliverThen();
	}
	commit() {
		return this.#deliverThen(async (task) => {
			const ends = [...this.#partitions.values()].map(({ topic, partition, end }) => ({
				topic,
				partition,
				offset: end
			}));
			for (const durable of await task.flush?.(ends) ?? ends) this.#partition(durable).committed = durable.offset;
		});
	}
	committed(topic, partition = 0) {
		return this.#partitions.get(`${topic}:${partition}`)?.committed ?? 0n;
	}
	async rebalance() {
		await this.commit();
		await this.#deliverThen(async (task) => task.revoked?.([...this.#partitions.values()].map(nameOf)));
		this.#unassign();
	}
	async stop() {
		const open = this.#open;
		this.#open = void 0;
		this.#unassign();
		open?.abort.abort();
		await open?.task.close?.();
	}
	async restart() {
		await this.stop();
		await this.put([]);
	}
	[Symbol.asyncDispose]() {
		return this.stop();
	}
	async #deliverThen(action) {
		try {
			const abort = this.#open?.abort ?? new AbortController();
			this.#open ??= {
				abort,
				task: await this.#connector.open({
					...this.#context,
					signal: abort.signal
				})
			};
			const { task } = this.#open;
			await this.#assign(task);
			const due = this.#log.filter(({ origin }) => origin.offset >= (this.#partition(origin).position ?? 0n));
			for (const { origin } of due) this.#partition(origin).position = origin.offset + 1n;
			if (due.length > 0) await task.put(due);
			await action?.(task);
		} catch (error) {
			await this.stop();
			throw error;
		}
	}
	async #assign(task) {
		const added = [...this.#partitions.values()].filter(({ position }) => position === void 0);
		if (added.length === 0) return;
		for (const partition of added) partition.position = partition.committed;
		for (const own of await task.assigned?.(added.map(nameOf)) ?? []) this.#partition(own).position = own.offset;
	}
	#unassign() {
		for (const partition of this.#partitions.values()) partition.position = void 0;
	}
	#partition({ topic, partition }) {
		return getOrCreate(this.#partitions, `${topic}:${partition}`, () => ({
			topic,
			partition,
			end: 0n,
			committed: 0n
		}));
	}
};
function nameOf({ topic, partition }) {
	return {
		topic,
		partition
	};
}
// packages/services/connect/src/testing/source-driver.ts
const BATCHES_AHEAD_MAX = 16;
const WAIT_STEP_MS = 2;
const READ_MS_DEFAULT = 4e3;
var SourceDriver = class {
	records = [];
	rejected = [];
	#connector;
	#context;
	#offsets = /* @__PURE__ */ new Map();
	#run;
	#returned = 0;
	constructor(connector, config, options = {}) {
		this.#connector = connector;
		this.#context = {
			...driverContext(connector, config, options),
			reject: (input, error) => {
				if (config["errors.tolerance"] !== "all") throw error;
				this.rejected.push({
					input,
					error
				});
			}
		};
		this.#store(options.offsets);
		this.#start();
	}
	get offsets() {
		return [...this.#offsets.values()];
	}
	async read(count, timeoutMs = READ_MS_DEFAULT) {
		const missing = () => this.#returned + count - this.records.length;
		await this.#commitWhile(() => missing() > 0, timeoutMs);
		if (missing() > 0) throw new Error(`The source gave ${count - missing()} of ${count} records in ${timeoutMs} ms.`);
		return this.#fresh();
	}
	async readFor(durationMs) {
		await this.#commitWhile(() => true, durationMs);
		return this.#fresh();
	}
	async stop() {
		const run = this.#run;
		this.#run = void 0;
		run?.abort.abort();
		await run?.done;
	}
	async restart() {
		await this.stop();
		this.#start();
	}
	[Symbol.asyncDispose]() {
		return this.stop();
	}
	#start() {
		const run = {
			abort: new AbortController(),
			batches: []
		};
		run.done = this.#pull(run).catch((error) => {
			run.ended = { error };
		});
		this.#run = run;
		return run;
	}
	async #pull({ abort: { signal }, batches }) {
		const offsets = new Map(this.#offsets);
		const offset = (partition) => offsets.get(keyOf(partition))?.offset ?? void 0;
		for await (const batch of this.#connector.poll({
			...this.#context,
			signal,
			offset
		})) {
			batches.push(batch);
			while (batches.length >= BATCHES_AHEAD_MAX && !signal.aborted) await setTimeout(WAIT_STEP_MS);
			if (signal.aborted) return;
		}
	}
	async #commitWhile(isWanted, durationMs) {
		const run = this.#run ?? this.#start();
		const endMs = performance.now() + durationMs;
		while (isWanted() && performance.now() < endMs) {
			const batch = run.batches.shift();
			if (batch !== void 0) {
				for (const record of batch.records) this.records.push(record);
				this.#store(batch.offsets);
				await batch.onCommitted?.();
			} else if (run.ended === void 0) await setTimeout(WAIT_STEP_MS);
			else {
				await this.stop();
				throw run.ended.error;
			}
		}
	}
	#store(offsets = []) {
		for (const entry of offsets) if (entry.offset === null) this.#offsets.delete(keyOf(entry.partition));
		else this.#offsets.set(keyOf(entry.partition), JSON.parse(JSON.stringify(entry)));
	}
	#fresh() {
		const records = this.records.slice(this.#returned);
		this.#returned = this.records.length;
		return records;
	}
};
function keyOf(partition) {
	return JSON.stringify(partition, Object.keys(partition).sort());
}
// packages/services/connect/src/worker/connector-settings.ts
const NAME_LENGTH_MAX = 200;
const TASKS_MAX = 128;
const JSON_CONVERTER = "org.apache.kafka.connect.json.JsonConverter";
const common = { group: "Common" };
const errors = { group: "Error Handling" };
const COMMON_FIELDS = {
	name: field.string({
		...common,
		doc: "Name of the connector.",
		check: checkName
	}),
	"connector.class": field.string({
		...common,
		doc: "Name or alias of the plugin."
	}),
	"tasks.max": field.int({
		...common,
		doc: "Maximum number of tasks.",
		default: 1,
		min: 1,
		max: TASKS_MAX
	}),
	"key.converter": field.string({
		...common,
		doc: "Converter of keys.",
		default: JSON_CONVERTER
	}),
	"value.converter": field.string({
		...common,
		doc: "Converter of values.",
		default: JSON_CONVERTER
	}),
	"header.converter": field.string({
		...common,
		doc: "Converter of the values of headers.",
		default: "org.apache.kafka.connect.storage.SimpleHeaderConverter"
	}),
	"errors.tolerance": field.choice(["none", "all"], {
		...errors,
		doc: "With `none` a bad record fails the task. With `all` it is skipped.",
		default: "none"
	}),
	"errors.retry.timeout": field.long({
		...errors,
		doc: "Time for which a converter or transform is tried again after a `RetriableError`, in ms; -1 is without end.",
		default: 0,
		min: -1
	}),
	"errors.retry.delay.max.ms": field.int({
		...errors,
		doc: "Longest wait before a retry, and before a restart of the task, in ms.",
		default: 6e4,
		min: 1
	}),
	"errors.log.enable": field.boolean({
		...errors,
		doc: "Logs each bad record.",
		default: false
	}),
	"errors.log.include.messages": field.boolean({
		...errors,
		doc: "Also logs the start of its content.",
		default: false
	}),
	"errors.deadletterqueue.topic.name": field.string({
		...errors,
		doc: "Topic for bad records.",
		default: "",
		check: checkTopic
	}),
	"errors.deadletterqueue.topic.replication.factor": countField(errors.group, "Replicas of that topic, if the task creates it; -1 is the cluster's default."),
	"errors.deadletterqueue.context.headers.enable": field.boolean({
		...errors,
		doc: "Adds the headers `__connect.errors.*` with the reason.",
		default: false
	})
};
const SOURCE_FIELDS = {
	"exactly.once.support": field.choice([
		"requested",
		"required",
		"disabled"
	], {
		group: "Exactly Once Support",
		doc: "`requested` uses transactions if the connector can deliver exactly once. `required` refuses one that cannot.",
		default: "requested"
	}),
	"topic.creation.groups": field.list({
		group: "Topic Creation",
		doc: "Your names for rules of new topics. The first rule that includes a topic applies, and otherwise `default`.",
		default: []
	}),
	"producer.override.compression.type": field.choice([
		"none",
		"gzip",
		"snappy",
		"lz4",
		"zstd"
	], {
		...common,
		doc: "Compression of the records.",
		default: "none"
	})
};
const SINK_FIELDS = {
	topics: field.list({
		...common,
		doc: "Topics to read.",
		default: [],
		importance: "high",
		check: (topics) => topics.map(checkTopic).find((problem) => problem !== void 0)
	}),
	"topics.regex": field.string({
		...common,
		doc: "Reads the topics whose whole name matches this RE2 pattern, instead of `topics`.",
		default: "",
		check: checkPattern
	}),
	"offset.flush.interval.ms": field.int({
		...common,
		doc: "Time between commits, in ms.",
		default: 1e3,
		min: 1
	}),
	"consumer.override.auto.offset.reset": field.choice([
		"earliest",
		"latest",
		"none"
	], {
		...common,
		doc: "Where a partition without a committed offset starts.",
		default: "earliest"
	})
};
function countField(group, doc) {
	const check = (count) => count === 0 ? "The value must be -1 or positive." : void 0;
	return field.int({
		group,
		doc,
		default: -1,
		min: -1,
		check
	});
}
function checkPattern(pattern) {
	return problemOf(() => compilePattern(pattern));
}
function checkTopic(name) {
	return /^(?!\.\.?$)[\w.-]{1,249}$/.test(name) ? void 0 : "The name of a topic has 1 to 249 of: a-z A-Z 0-9 . _ -";
}
function checkName(name) {
	if (name.length > NAME_LENGTH_MAX) return `The name may have at most ${NAME_LENGTH_MAX} characters.`;
	return /[\p{Cc}\p{Cs}]|^\.\.?$/u.test(name) ? "The name must not be . or .. or have control characters." : void 0;
}
// packages/services/connect/src/cluster/task-assignment.ts
function assignTasks(tasks, claims) {
	const free = new Set(tasks);
	const shares = claims.toSorted((left, right) => right.generation - left.generation || (left.worker < right.worker ? -1 : 1)).map(({ worker, owned }) => ({
		worker,
		tasks: owned.filter((task) => free.delete(task))
	})).sort((left, right) => right.tasks.length - left.tasks.length).map((share, rank) => {
		const quota = Math.floor(tasks.length / claims.length) + (rank < tasks.length % claims.length ? 1 : 0);
		return {
			worker: share.worker,
			quota,
			...shed(share.tasks, quota)
		};
	});
	for (const task of free) {
		const [least] = shares.filter((share) => share.tasks.length < share.quota).sort((left, right) => left.tasks.length - right.tasks.length);
		least?.tasks.push(task);
	}
	return new Map(shares.map(({ worker, tasks, moving }) => [worker, {
		tasks,
		moving
	}]));
}
function shed(owned, quota) {
	const kept = (count) => Math.ceil(count * quota / owned.length);
	const share = {
		tasks: [],
		moving: []
	};
	for (const [index, task] of owned.toSorted().entries()) (kept(index + 1) > kept(index) ? share.tasks : share.moving).push(task);
	return share;
}
// packages/services/connect/src/cluster/membership.ts
const HEARTBEAT_MS = 500;
const REBALANCE_MS_MAX = 6e4;
const CHECKS_PER_SESSION = 5;
var Membership = class {
	assigned = /* @__PURE__ */ new Set();
	workers = /* @__PURE__ */ new Set();
	leader = "";
	isMember = false;
	isLeader = false;
	generation = -1;
	#parts;
	#consumer;
	#memberId = "";
	#confirmedAtMs = 0;
	#moving = [];
	#distributed = "";
	constructor(parts) {
		this.#parts = parts;
		this.#consumer = parts.client.consumer({
			group: parts.groupId,
			topics: [parts.topic],
			assignors: [this.#assignor()],
			autoCommit: false,
			sessionTimeoutMs: parts.sessionTimeoutMs,
			heartbeatIntervalMs: HEARTBEAT_MS,
			maxPollIntervalMs: REBALANCE_MS_MAX
		});
	}
	join() {
		return this.#consumer.start();
	}
	async stay() {
		await this.#consumer.batches().next();
	}
	leave() {
		return this.#consumer.close();
	}
	review() {
		const { tasks, started } = this.#parts;
		if (this.#moving.length > 0 && !started().some((task) => this.#moving.includes(task))) {
			this.#moving = [];
			this.#consumer.rejoin();
		} else if (this.isLeader && this.#distributed !== tasks().join("\n")) this.#consumer.rejoin();
	}
	async watch(signal) {
		const { client, groupId, sessionTimeoutMs, logger } = this.#parts;
		const timeoutMs = Math.ceil(sessionTimeoutMs / CHECKS_PER_SESSION);
		for (;;) {
			await setTimeout(timeoutMs, void 0, { signal });
			const askedAtMs = performance.now();
			try {
				const { members } = await client.admin().describeGroup(groupId, {
					timeoutMs,
					signal
				});
				if (members.some(({ memberId }) => memberId === this.#memberId)) {
					this.#confirmedAtMs = askedAtMs;
					if (!this.isMember) this.#consumer.rejoin();
				}
			} catch (error) {
				if (!(error instanceof MoldauError) || signal.aborted) throw error;
				logger.warn("connect.group_unanswered", { reason: error.message });
			}
			if (performance.now() - this.#confirmedAtMs > sessionTimeoutMs) this.#lose();
		}
	}
	#lose() {
		if (!this.isMember) return;
		this.#parts.logger.warn("connect.group_lost", { tasks: this.assigned.size });
		this.isMember = false;
		this.isLeader = false;
		this.assigned = /* @__PURE__ */ new Set();
		this.#parts.onChange();
	}
	#assignor() {
		const { worker, address, tasks, started, logger, onChange } = this.#parts;
		const claimCodec = json();
		const shareCodec = json();
		return {
			name: "moldau-connect-1",
			isCooperative: true,
			userData: (generation) => {
				if (generation < 0) this.#lose();
				return claimCodec.encode({
					worker,
					generation,
					owned: [.../* @__PURE__ */ new Set([...this.assigned, ...started()])]
				});
			},
			assign: (members) => {
				const claims = members.map(({ memberId, userData }) => ({
					memberId,
					...claimCodec.decode(present(userData, "the claim of a worker"))
				}));
				const shares = assignTasks(tasks(), claims.map((claim) => ({
					...claim,
					worker: claim.memberId
				})));
				const common = {
					workers: claims.map((claim) => claim.worker),
					leader: address
				};
				this.#distributed = tasks().join("\n");
				return new Map([...shares].map(([id, share]) => [id, {
					partitions: [],
					userData: shareCodec.encode({
						...share,
						...common
					})
				}]));
			},
			onAssignment: ({ userData, memberId, isLeader, generation }) => {
				const share = shareCodec.decode(present(userData, "the share of a worker"));
				this.#memberId = memberId;
				this.#confirmedAtMs = performance.now();
				this.#moving = share.moving;
				this.assigned = new Set(share.tasks);
				this.workers = new Set(share.workers);
				this.leader = share.leader;
				this.isMember = true;
				this.isLeader = isLeader;
				this.generation = generation;
				logger.info("connect.assigned", {
					generation,
					workers: this.workers.size,
					tasks: this.assigned.size
				});
				onChange();
			}
		};
	}
};
// packages/services/connect/src/storage/connector-record.ts
const NO_CONNECTOR = {
	revision: 0,
	state: "DELETED",
	config: {},
	type: "source",
	taskCount: 0,
	isExactlyOnce: false,
	epoch: 0,
	restarts: {},
	zombies: []
};
function replaced(current, changes) {
	const { epoch, taskCount, zombies } = current;
	const hasZombies = current.isExactlyOnce && taskNumbers(current).length > 0;
	const revision = current.revision + 1;
	return {
		...current,
		...changes,
		revision,
		epoch: revision,
		restarts: {},
		zombies: hasZombies ? [...zombies, {
			epoch,
			taskCount
		}] : zombies
	};
}
function withState(current, state) {
	if (state === current.state) return current;
	return state === "STOPPED" ? replaced(current, { state }) : {
		...current,
		state,
		revision: current.revision + 1
	};
}
function withRestarts(current, tasks) {
	if (tasks.length === 0) return current;
	const revision = current.revision + 1;
	const restarts = {
		...current.restarts,
		...Object.fromEntries(tasks.map((task) => [task, revision]))
	};
	return {
		...current,
		revision,
		restarts
	};
}
function withoutZombies(current, fenced) {
	const zombies = current.zombies.filter(({ epoch }) => !fenced.some((each) => each.epoch === epoch));
	return zombies.length === current.zombies.length ? current : {
		...current,
		revision: current.revision + 1,
		zombies
	};
}
function taskNumbers({ state, taskCount }) {
	return state === "RUNNING" || state === "PAUSED" ? Array.from({ length: taskCount }, (_, task) => task) : [];
}
function runOf(record, task) {
	return record.restarts[task] ?? record.epoch;
}
function taskKey({ connector, task }) {
	return `${connector}-${task}`;
}
function transactionalId(groupId, id, epoch) {
	return `${groupId}/${taskKey(id)}/${epoch}`;
}
// packages/services/connect/src/cluster/fencing.ts
const FENCE_MS_MAX = 1e4;
async function fenceZombies({ client, configs, groupId }, connector) {
	const { zombies } = configs.get(connector);
	if (zombies.length === 0) return;
	for (const { epoch, taskCount } of zombies) {
		const ids = Array.from({ length: taskCount }, (_, task) => transactionalId(groupId, {
			connector,
			task
		}, epoch));
		await Promise.all(ids.map((id) => fence(client, id)));
	}
	await configs.update(connector, (current) => withoutZombies(current, zombies));
}
async function fence(client, id) {
	const producer = client.producer({
		transactionalId: id,
		deliveryTimeoutMs: FENCE_MS_MAX
	});
	try {
		await producer.transaction(() => void 0);
	} finally {
		await producer.close();
	}
}
// packages/services/connect/src/worker/loggers.ts
const ROOT_LOGGER = "root";
const RANKS = {
	debug: 0,
	info: 1,
	warn: 2,
	error: 3
};
var LogLevels = class {
	#root;
	#connectors = /* @__PURE__ */ new Map();
	constructor(level) {
		this.#root = {
			level,
			changedAtMs: null
		};
	}
	get(name) {
		return this.#connectors.get(name) ?? this.#root;
	}
	set(name, level) {
		const changed = {
			level,
			changedAtMs: Date.now()
		};
		if (name !== "root") this.#connectors.set(name, changed);
		else {
			this.#connectors.clear();
			this.#root = changed;
		}
	}
};
function levelLogger(threshold, write, bound = {}) {
	const at = (level) => (event, fields) => {
		if (RANKS[level] >= RANKS[threshold()]) write(level, event, {
			...bound,
			...fields
		});
	};
	return {
		debug: at("debug"),
		info: at("info"),
		warn: at("warn"),
		error: at("error"),
		child: (fields) => levelLogger(threshold, write, {
			...bound,
			...fields
		})
	};
}
// packages/services/connect/src/worker/secrets.ts
const HIDDEN = "[hidden]";
const TRACE_LENGTH_MAX = 8e3;
const CAUSES_MAX = 8;
function passwordsOf(fields, config) {
	return Object.entries(config).flatMap(([name, value]) => {
		const inUrl = /:\/\/[^:/@]*:([^/]+)@/.exec(value.slice(0, TRACE_LENGTH_MAX))?.[1];
		return [...fields[name]?.type === "password" ? [value] : [], ...inUrl === void 0 ? [] : [inUrl]];
	});
}
function hider(secrets) {
	const forms = secrets.map((secret) => secret.trim()).flatMap((secret) => [
		secret,
		escapeForUrl(secret),
		unescape(secret),
		JSON.stringify(secret).slice(1, -1)
	]).filter((form) => form !== "");
	const longestFirst = [...new Set(forms)].sort((left, right) => right.length - left.length);
	return (text) => longestFirst.reduce((rest, form) => rest.replaceAll(form, "\0"), text).replaceAll("\0", HIDDEN);
}
function traceOf(error, hide) {
	const stacks = [];
	for (let at = error; stacks.length < CAUSES_MAX;) {
		stacks.push(at instanceof Error ? at.stack ?? String(at) : String(at));
		at = at instanceof Error ? at.cause : void 0;
		if (at === void 0) break;
	}
	return hide(stacks.join("\nCaused by: ")).slice(0, TRACE_LENGTH_MAX);
}
function escapeForUrl(text) {
	return encodeURIComponent(Buffer.from(text).toString());
}
// packages/services/connect/src/tasks/topic-creation.ts
function ruleFields(name) {
	const group = `Topic Creation: ${name}`;
	const check = (patterns) => patterns.map(checkPattern).find(Boolean);
	const otherwise = "-1 is the value of the rule `default`, and there the cluster's.";
	return {
		include: field.list({
			group,
			doc: "Patterns of the topics of this rule.",
			default: [],
			check
		}),
		exclude: field.list({
			group,
			doc: "Patterns of topics to leave out.",
			default: [],
			check
		}),
		partitions: countField(group, `Number of partitions; ${otherwise}`),
		"replication.factor": countField(group, `Number of replicas; ${otherwise}`)
	};
}
function topicSpec(config, groups, name) {
	const ruleOf = (group) => configOf({ config: ruleFields(group) }, config, `topic.creation.${group}.`);
	const matches = (pattern) => compilePattern(pattern).matches(name);
	const group = groups.find((each) => ruleOf(each).include.some(matches) && !ruleOf(each).exclude.some(matches)) ?? "default";
	const count = (setting) => [ruleOf(group)[setting], ruleOf("default")[setting]].find((value) => value > 0);
	const prefix = `topic.creation.${group}.`;
	const configs = Object.entries(config).filter(([setting]) => setting.startsWith(prefix)).map(([setting, value]) => [setting.slice(prefix.length), value]).filter(([setting]) => !Object.hasOwn(ruleFields(group), setting));
	return {
		name,
		partitions: count("partitions"),
		replicationFactor: count("replication.factor"),
		configs: Object.fromEntries(configs)
	};
}
// packages/services/connect/src/transforms/chain.ts
const ALIASES_MAX = 100;
function checkChain(raw, plugins) {
	const { transforms = [], predicates = [] } = parseConfig(LISTS, raw).values;
	const fields = { ...LISTS };
	const problems = {};
	const add = (prefix, group, schema) => {
		for (const [name, setting] of Object.entries(schema)) fields[prefix + name] = {
			...setting,
			group
		};
	};
	const entries = [...transforms.map((alias) => ({
		prefix: `transforms.${alias}.`,
		group: `Transforms: ${alias}`,
		type: "transformation"
	})), ...predicates.map((alias) => ({
		prefix: `predicates.${alias}.`,
		group: `Predicates: ${alias}`,
		type: "predicate"
	}))];
	for (const { prefix, group, type } of entries) {
		const check = (name) => findPlugin(plugins, [type], name) ? void 0 : `This worker has no ${type} of that name. \`moldau connect plugins\` lists them.`;
		add(prefix, group, { type: field.string({
			doc: `Name of the ${type}.`,
			check
		}) });
		if (type === "transformation") add(prefix, group, conditionFields(predicates));
		const plugin = findPlugin(plugins, [type], raw[`${prefix}type`]?.trim() ?? "");
		if (plugin === void 0) continue;
		add(prefix, group, plugin.config);
		Object.assign(problems, checkConfig(plugin, raw, prefix).problems);
	}
	return {
		fields,
		problems: {
			...parseConfig(fields, raw).problems,
			...problems
		}
	};
}
function createChain(raw, plugins) {
	const { problems } = checkChain(raw, plugins);
	if (Object.keys(problems).length > 0) throw new ConfigError(problems);
	const { transforms, predicates } = configOf({ config: LISTS }, raw);
	const nameAt = (prefix) => present(raw[`${prefix}type`], "a checked type").trim();
	const predicateOf = (prefix) => {
		const plugin = present(findPlugin(plugins, ["predicate"], nameAt(prefix)), "a checked predicate");
		return plugin.create(configOf(plugin, raw, prefix));
	};
	return transforms.map((alias) => {
		const prefix = `transforms.${alias}.`;
		const plugin = present(findPlugin(plugins, ["transformation"], nameAt(prefix)), "a checked transform");
		const transform = plugin.create(configOf(plugin, raw, prefix));
		const { predicate, negate } = configOf({ config: conditionFields(predicates) }, raw, prefix);
		if (predicate === "") return {
			alias,
			plugin: plugin.name,
			apply: transform
		};
		const test = predicateOf(`predicates.${predicate}.`);
		return {
			alias,
			plugin: plugin.name,
			apply: (record) => test(record) === negate ? record : transform(record)
		};
	});
}
function checkAliases(aliases) {
	if (aliases.length > ALIASES_MAX) return `The list may have at most ${ALIASES_MAX} names.`;
	return new Set(aliases).size < aliases.length ? "The list has a name twice." : void 0;
}
const LISTS = {
	transforms: field.list({
		doc: "Your names for the transforms, in the order in which they apply.",
		default: [],
		importance: "low",
		group: "Transforms",
		check: checkAliases
	}),
	predicates: field.list({
		doc: "Your names for the predicates that the transforms use.",
		default: [],
		importance: "low",
		group: "Predicates",
		check: checkAliases
	})
};
function conditionFields(predicates) {
	return {
		predicate: field.string({
			doc: "The transform applies only to records for which this predicate holds.",
			default: "",
			check: (alias) => predicates.includes(alias) ? void 0 : "The list `predicates` does not have this name."
		}),
		negate: field.boolean({
			doc: "The transform applies to the other records.",
			default: false
		})
	};
}
// packages/services/connect/src/worker/config-providers.ts
const REFERENCE = /\$\{(env|file):([^${}]*)\}/g;
const FILE_BYTES_MAX = 65536;
const REFERENCES_MAX = 100;
var Unresolved = class extends Error {};
async function resolveConfig(raw, providers) {
	const config = new Map(Object.entries(raw));
	const problems = /* @__PURE__ */ new Map();
	const secrets = [];
	let count = 0;
	for (const [name, text] of config) {
		if (name === "name" || name === "connector.class") continue;
		const values = [];
		try {
			for (const [, provider, what = ""] of text.matchAll(REFERENCE)) {
				if (++count > REFERENCES_MAX) throw new Unresolved(`At most ${REFERENCES_MAX} references are allowed.`);
				values.push(provider === "env" ? fromEnv(what, providers.env) : await fromFile(what, providers.file));
			}
			secrets.push(...values);
			config.set(name, text.replace(REFERENCE, () => values.shift() ?? ""));
		} catch (error) {
			if (!(error instanceof Unresolved)) throw error;
			problems.set(name, error.message);
		}
	}
	return {
		config: Object.fromEntries(config),
		secrets,
		problems: Object.fromEntries(problems)
	};
}
function fromEnv(name, allowed = []) {
	if (!allowed.some((each) => each.endsWith("*") ? name.startsWith(each.slice(0, -1)) : name === each)) throw new Unresolved(`The worker does not allow configurations to read the variable ${name}.`);
	const value = process.env[name];
	if (typeof value !== "string") throw new Unresolved(`The worker has no variable ${name}.`);
	return value;
}
async function fromFile(what, allowed = []) {
	const [path = "", ...rest] = what.split(":");
	const key = rest.join(":");
	let text;
	let problem = `The worker does not allow configurations to read the file ${path}.`;
	try {
		const file = allowedPath(allowed, path);
		problem = `The worker cannot read ${path} as a file of at most ${FILE_BYTES_MAX} bytes.`;
		const facts = await stat(file);
		if (facts.isFile() && facts.size <= FILE_BYTES_MAX) text = await readFile(file, "utf8");
		if (text !== void 0 && key !== "") {
			problem = `The file ${path} has no property ${key}.`;
			text = readProperties(text, path).findLast(({ name }) => name === key)?.value;
		}
	} catch (cause) {
		throw new Unresolved(problem, { cause });
	}
	if (text === void 0) throw new Unresolved(problem);
	return text.trim();
}
// packages/services/connect/src/worker/validation.ts
const CONFIG_BYTES_MAX = 262144;
const RULES_MAX = 100;
const UNKNOWN_PLUGIN = "This worker has no such plugin. `moldau connect plugins` lists them.";
const CONVERTER_TYPES = {
	"key.converter": ["converter"],
	"value.converter": ["converter"],
	"header.converter": ["header_converter", "converter"]
};
const CONVERTERS = [
	"key.converter",
	"value.converter",
	"header.converter"
];
function findConnector(plugins, config) {
	return findPlugin(plugins, ["source", "sink"], config["connector.class"]?.trim() ?? "");
}
async function validate(raw, parts) {
	const provided = await resolveConfig(withDefaults(raw, parts.connectorDefaults), parts.configProviders);
	const connector = findConnector(parts.plugins, provided.config);
	const own = connector && parseConfig(connector.config, provided.config).config;
	const defaults = (own && connector.defaults?.(own)) ?? {};
	const unresolved = withDefaults(withDefaults(raw, defaults), parts.connectorDefaults);
	const resolved = Object.fromEntries(Object.entries(unresolved).map(([name, text]) => [name, name in defaults && !(name in raw) ? text : provided.config[name] ?? text]));
	const { fields, problems } = check(connector, resolved, parts);
	if (Buffer.byteLength(JSON.stringify(raw)) > CONFIG_BYTES_MAX) problems.set("name", `The configuration has more than ${CONFIG_BYTES_MAX} bytes.`);
	const secrets = [...provided.secrets, ...passwordsOf(fields, resolved)];
	const hide = hider(secrets);
	const all = [...[...problems].map(([name, problem]) => [name, hide(problem)]), ...Object.entries(provided.problems)];
	const plan = connector && all.length === 0 ? {
		config: raw,
		...planOf(connector, resolved)
	} : void 0;
	return {
		fields,
		problems: Object.fromEntries(all),
		unresolved,
		resolved,
		secrets,
		plan
	};
}
function withDefaults(raw, defaults) {
	const own = CONVERTERS.filter((name) => name in raw);
	const kept = Object.entries(defaults).filter(([name]) => !own.some((prefix) => name.startsWith(prefix)));
	return {
		...Object.fromEntries(kept),
		...raw
	};
}
function check(connector, config, { plugins, groupId }) {
	const fields = /* @__PURE__ */ new Map();
	const problems = /* @__PURE__ */ new Map();
	const add = (part, prefix = "") => {
		for (const [name, field] of Object.entries(part.config)) fields.set(prefix + name, field);
		for (const [name, problem] of Object.entries(checkConfig(part, config, prefix).problems)) problems.set(name, problem);
	};
	add({ config: COMMON_FIELDS });
	const common = parseConfig(COMMON_FIELDS, config).values;
	if (connector === void 0) problems.set("connector.class", problems.get("connector.class") ?? UNKNOWN_PLUGIN);
	else add(connector);
	for (const name of CONVERTERS) {
		const converter = findPlugin(plugins, CONVERTER_TYPES[name], common[name] ?? "");
		if (converter === void 0) problems.set(name, UNKNOWN_PLUGIN);
		else add(converter, `${name}.`);
	}
	const chain = checkChain(config, plugins);
	for (const [name, field] of Object.entries(chain.fields)) fields.set(name, field);
	for (const [name, problem] of Object.entries(chain.problems)) problems.set(name, problem);
	if (connector?.type === "source") {
		add({ config: SOURCE_FIELDS });
		const source = parseConfig(SOURCE_FIELDS, config).values;
		const groups = source["topic.creation.groups"] ?? [];
		if (groups.length > RULES_MAX) problems.set("topic.creation.groups", `At most ${RULES_MAX} rules are allowed.`);
		else for (const group of ["default", ...groups]) add({ config: ruleFields(group) }, `topic.creation.${group}.`);
		if (problems.size === 0 && source["exactly.once.support"] === "required" && !planOf(connector, config).isExactlyOnce) problems.set("exactly.once.support", "The connector cannot deliver exactly once with this configuration.");
	} else if (connector !== void 0) {
		add({ config: SINK_FIELDS });
		const sink = parseConfig(SINK_FIELDS, config).config;
		if (sink !== void 0 && sink.topics.length > 0 === (sink["topics.regex"] !== "")) problems.set("topics", "A sink needs either topics or topics.regex.");
		if (sink?.topics.includes(common["errors.deadletterqueue.topic.name"] ?? "")) problems.set("errors.deadletterqueue.topic.name", "The sink must not read its own dead letters.");
		if (sinkGroup(common.name ?? "") === groupId) problems.set("name", "The group of this sink is that of the workers.");
	}
	for (const name of Object.keys(config)) if (/^(producer|consumer|admin)\.override\./.test(name) && !fields.has(name)) problems.set(name, "This setting of the client cannot be overridden.");
	return {
		fields: Object.fromEntries(fields),
		problems
	};
}
function planOf(connector, config) {
	const tasksMax = configOf({ config: COMMON_FIELDS }, config)["tasks.max"];
	if (connector.type === "sink") return {
		type: "sink",
		taskCount: tasksMax,
		isExactlyOnce: false
	};
	const own = configOf(connector, config);
	const isWanted = configOf({ config: SOURCE_FIELDS }, config)["exactly.once.support"] !== "disabled";
	return {
		type: "source",
		taskCount: Math.max(1, Math.min(tasksMax, Math.floor(connector.tasksMax?.(own) || 1))),
		isExactlyOnce: isWanted && connector.isExactlyOnce?.(own) === true
	};
}
function sinkGroup(connector) {
	return `connect-${connector}`;
}
// packages/services/connect/src/task-entry-file.ts
const TASK_ENTRY_FILE = path.join(import.meta.dirname, "task-thread", `main${path.extname(import.meta.filename)}`);
// packages/services/connect/src/tasks/retries.ts
const FIRST_WAIT_MS = 300;
const ENDS_A_RUN = /* @__PURE__ */ new Set([
	"OUTCOME_UNKNOWN",
	"PRODUCER_FENCED",
	"INVALID_PRODUCER_ID_MAPPING",
	"INVALID_TXN_STATE",
	"TRANSACTION_ABORTABLE",
	"UNKNOWN_MEMBER_ID",
	"ILLEGAL_GENERATION",
	"REBALANCE_IN_PROGRESS"
]);
function mayPass(error) {
	if (error instanceof MoldauError) return error.retriable || ENDS_A_RUN.has(error.code);
	if (isDependencyError(error)) return error.retriable;
	return error instanceof RetriableError || error instanceof Error && error.name === "RetriableError";
}
function isDependencyError(error) {
	return error instanceof Error && error.name === "DependencyError";
}
function waitMs(failures, waitMsMax) {
	return Math.min(FIRST_WAIT_MS * 2 ** failures, waitMsMax);
}
// packages/services/connect/src/tasks/task-thread.ts
const WATCH_MS = 50;
const BEAT_MS = 250;
const START_MS_MAX = 12e4;
const MIB$1 = 1048576;
const HEAP_RESERVE_MIB = 1024;
const YOUNG_HEAP_MIB = 48;
function runInThread(spec, host) {
	const { memoryBytesMax, blockMsMax, stop } = host;
	let logLevel = host.logLevel();
	const workerData = {
		spec,
		logLevel,
		beatMs: BEAT_MS
	};
	const limitMib = Math.floor(memoryBytesMax / MIB$1);
	const resourceLimits = {
		maxOldGenerationSizeMb: limitMib + Math.max(2 * limitMib, HEAP_RESERVE_MIB),
		maxYoungGenerationSizeMb: YOUNG_HEAP_MIB
	};
	const thread = new Worker(TASK_ENTRY_FILE, {
		workerData,
		resourceLimits
	});
	const send = (message) => thread.postMessage(message);
	const hide = hider(spec.secrets);
	const tooLarge = (what) => `the task used more than ${limitMib} MiB of ${what}`;
	return new Promise((resolve) => {
		let silenceMs = 0;
		let silenceMsMax = START_MS_MAX;
		let stopMsLeft = Infinity;
		let isMeasuring = false;
		let isOver = false;
		const end = (trace) => {
			if (isOver) return;
			isOver = true;
			clearInterval(watch);
			thread.terminate().catch((error) => host.logger.error("connect.thread_not_ended", { err: error }));
			thread.unref();
			resolve(trace);
		};
		const fail = (message) => end(`Error: ${message}, so the worker ended its thread`);
		const measure = async () => {
			isMeasuring = true;
			const { used_heap_size: heap, external_memory: buffers } = await thread.getHeapStatistics();
			isMeasuring = false;
			host.onMemory(heap + buffers);
			if (buffers > memoryBytesMax) fail(tooLarge("buffers"));
			else if (heap > memoryBytesMax) fail(tooLarge("heap"));
		};
		const watch = setInterval(() => {
			silenceMs += WATCH_MS;
			stopMsLeft -= WATCH_MS;
			if (silenceMs > silenceMsMax) return fail(`the task blocked for more than ${silenceMsMax} ms`);
			if (stopMsLeft < 0) return fail(`the task did not stop within ${spec.stopMsMax} ms`);
			if (logLevel !== host.logLevel()) {
				logLevel = host.logLevel();
				send({
					kind: "level",
					level: logLevel
				});
			}
			if (!isMeasuring) measure().catch((error) => {
				isMeasuring = false;
				host.logger.debug("connect.thread_not_measured", { err: error });
			});
		}, WATCH_MS);
		const answer = (id, what) => {
			host[what]().then((value) => send({
				kind: "answer",
				id,
				json: JSON.stringify(value)
			}), (error) => send({
				kind: "refusal",
				id,
				message: String(error),
				isRetriable: mayPass(error)
			}));
		};
		const receive = (message) => {
			switch (message.kind) {
				case "beat":
					silenceMsMax = blockMsMax;
					silenceMs = -250;
					host.onBeat(message.counters, message.topics);
					break;
				case "state":
					host.onState(message.state, message.trace);
					break;
				case "log":
					host.logger[message.level](message.event, message.fields);
					break;
				case "question":
					answer(message.id, message.what);
					break;
				case "end":
					end(message.trace);
					break;
				default: unreachable(message);
			}
		};
		thread.on("message", (message) => {
			try {
				if (!isOver) receive(message);
			} catch (error) {
				end(traceOf(error, hide));
			}
		});
		let uncaught;
		thread.on("error", (error) => {
			if (error?.code === "ERR_WORKER_OUT_OF_MEMORY") fail(tooLarge("heap"));
			else uncaught ??= traceOf(error, hide);
		});
		thread.on("exit", (code) => end(uncaught ?? `Error: the task ended its thread with the exit code ${code}`));
		stop.addEventListener("abort", () => {
			stopMsLeft = spec.stopMsMax;
			send({ kind: "stop" });
		});
	});
}
// packages/services/connect/src/tasks/local-tasks.ts
const THREADS_MAX = 200;
function startingState(record, task) {
	return task in record.restarts ? "RESTARTING" : "UNASSIGNED";
}
var LocalTasks = class {
	#parts;
	#onChange;
	#tasks = /* @__PURE__ */ new Map();
	constructor(parts, onChange) {
		this.#parts = parts;
		this.#onChange = onChange;
	}
	get all() {
		return [...this.#tasks.values()];
	}
	reconcile(assigned) {
		const { configs } = this.#parts;
		const wanted = new Map(configs.tasks().map((id) => [taskKey(id), id]));
		for (const [key, task] of this.#tasks) {
			const record = configs.get(task.connector);
			if (!(task.run === runOf(record, task.task) && task.isPaused === (record.state === "PAUSED") && wanted.has(key) && assigned.has(key))) task.stop.abort();
			if (task.stop.signal.aborted && task.running === void 0) this.#tasks.delete(key);
		}
		for (const [key, id] of wanted) if (assigned.has(key) && !this.#tasks.has(key)) this.#start(id);
	}
	async stopAll() {
		this.reconcile(/* @__PURE__ */ new Set());
		await Promise.all(this.all.flatMap(({ running }) => running ?? []));
		this.#tasks.clear();
	}
	#start(id) {
		const { configs, levels, output } = this.#parts;
		const record = configs.get(id.connector);
		const isPaused = record.state === "PAUSED";
		const state = isPaused ? "PAUSED" : startingState(record, id.task);
		const task = {
			...id,
			run: runOf(record, id.task),
			isPaused,
			stop: new AbortController(),
			state
		};
		this.#tasks.set(taskKey(id), task);
		if (isPaused) return;
		const logger = levelLogger(() => levels.get(id.connector).level, (level, event, fields) => output[level](event, {
			...fields,
			...id
		}));
		task.running = this.#run(task, record, logger).catch((error) => traceOf(error, (text) => text)).then((trace) => {
			task.running = void 0;
			task.memoryBytes = void 0;
			if (task.stop.signal.aborted) logger[trace === void 0 ? "info" : "warn"]("connect.task_stopped", { trace });
			else {
				logger.error("connect.task_failed", { trace });
				task.state = "FAILED";
				task.trace = trace;
			}
			this.#onChange();
		});
	}
	async #run(task, record, logger) {
		const { settings, levels, statuses, configs, client } = this.#parts;
		if (this.all.filter(({ running }) => running !== void 0).length >= THREADS_MAX) throw new Error(`a worker runs at most ${THREADS_MAX} tasks: add a worker, then restart this task`);
		const spec = await this.#specOf(task, record);
		if (task.stop.signal.aborted) return void 0;
		const { sasl } = settings.client;
		const trace = await runInThread(spec, {
			memoryBytesMax: settings.taskMemoryBytesMax,
			blockMsMax: settings.taskBlockMsMax,
			stop: task.stop.signal,
			logger,
			logLevel: () => levels.get(task.connector).level,
			offsets: () => this.#offsets(task.connector, record.epoch),
			token: async () => sasl?.mechanism === "oauthbearer" ? await sasl.token() : "",
			onState: (state, reason) => {
				if (reason === void 0) logger.info("connect.task_running");
				else logger.warn("connect.task_restarting", { trace: reason });
				task.state = state;
				task.trace = reason;
				statuses.changed();
			},
			onBeat: (counters, topics) => {
				task.counters = counters;
				if (configs.get(task.connector).state !== "DELETED") statuses.addTopics(task.connector, topics);
			},
			onMemory: (bytes) => {
				task.memoryBytes = bytes;
			}
		});
		if (trace !== void 0 && spec.transactionalId !== void 0) await fence(client, spec.transactionalId).catch((err) => logger.warn("connect.fencing_failed", { err }));
		return trace;
	}
	async #specOf({ connector, task }, record) {
		const { settings, plugins } = this.#parts;
		const { groupId } = settings;
		const { plan, problems, resolved, secrets } = await validate(record.config, {
			...settings,
			plugins
		});
		if (plan === void 0) throw new ConfigError(problems);
		return {
			connector,
			task,
			taskCount: record.taskCount,
			config: resolved,
			secrets,
			transactionalId: record.isExactlyOnce ? transactionalId(groupId, {
				connector,
				task
			}, record.epoch) : void 0,
			groupId,
			modules: settings.modules,
			directories: settings.directories,
			...clientData(settings.client),
			sessionTimeoutMs: settings.sessionTimeoutMs,
			stopMsMax: settings.taskStopMsMax
		};
	}
	async #offsets(connector, epoch) {
		const { client, configs, statuses, offsets, settings } = this.#parts;
		await statuses.sync();
		await configs.log.readToEnd();
		if (configs.get(connector).epoch !== epoch) throw new RetriableError("the connector has changed while this task started");
		await fenceZombies({
			client,
			configs,
			groupId: settings.groupId
		}, connector);
		return await offsets.read(connector);
	}
};
function clientData(options) {
	const { sasl, logger: _logger, signal: _signal, openTelemetry: _openTelemetry, ...client } = options;
	return {
		client,
		sasl: sasl?.mechanism === "oauthbearer" ? {
			mechanism: sasl.mechanism,
			extensions: sasl.extensions
		} : sasl
	};
}
// packages/services/connect/src/rest/route.ts
var RestError = class extends HttpError {
	name = "RestError";
	constructor(status, message) {
		super(status, "REFUSED", message);
	}
};
function fieldsOf(value, what) {
	if (typeof value === "object" && value !== null && !Array.isArray(value)) return new Map(Object.entries(value));
	throw new RestError(400, `${what} must be a JSON object`);
}
function configIn(value) {
	const entries = [...fieldsOf(value, "The configuration")].map(([name, setting]) => {
		if ([
			"string",
			"number",
			"boolean"
		].includes(typeof setting)) return [name, String(setting)];
		throw new RestError(400, `The value of ${name} must be a string, a number or a boolean`);
	});
	return Object.fromEntries(entries);
}
function isTrue(query, name, otherwise = false) {
	return (query.get(name)?.toLowerCase() ?? String(otherwise)) === "true";
}
// packages/services/connect/src/rest/connector-routes.ts
const GROUP_TASKS_MAX = 2e3;
const STATES = [
	"RUNNING",
	"PAUSED",
	"STOPPED"
];
function connectorRoutes(parts) {
	const { configs, statuses } = parts;
	const read = (show) => async (request) => {
		await catchUp(parts);
		return { body: show(existing(request.name, configs.get(request.name)), request) };
	};
	const setState = (state, status) => async (request) => {
		await configs.update(request.name, (current) => withState(existing(request.name, current), state));
		return { status };
	};
	return [
		[
			"GET",
			"/connectors",
			(request) => list$1(parts, request)
		],
		[
			"POST",
			"/connectors",
			(request) => create(parts, request)
		],
		[
			"GET",
			"/connectors/:name",
			read((record, { name }) => infoOf(name, record))
		],
		[
			"DELETE",
			"/connectors/:name",
			({ name }) => remove(parts, name)
		],
		[
			"GET",
			"/connectors/:name/config",
			read(({ config }) => config)
		],
		[
			"PUT",
			"/connectors/:name/config",
			(request) => put(parts, request)
		],
		[
			"PATCH",
			"/connectors/:name/config",
			(request) => patch(parts, request)
		],
		[
			"GET",
			"/connectors/:name/status",
			read((record, { name }) => statusOf(parts, name, record))
		],
		[
			"PUT",
			"/connectors/:name/pause",
			setState("PAUSED", 202)
		],
		[
			"PUT",
			"/connectors/:name/resume",
			setState("RUNNING", 202)
		],
		[
			"PUT",
			"/connectors/:name/stop",
			setState("STOPPED", 204)
		],
		[
			"POST",
			"/connectors/:name/restart",
			(request) => restart(parts, request)
		],
		[
			"GET",
			"/connectors/:name/tasks",
			read((record, { name }) => infoOf(name, record).tasks.map((id) => ({
				id,
				config: record.config
			})))
		],
		[
			"GET",
			"/connectors/:name/tasks/:task/status",
			read((record, request) => statusOf(parts, request.name, record).tasks[taskIn(request, record)])
		],
		[
			"POST",
			"/connectors/:name/tasks/:task/restart",
			async (request) => {
				await configs.update(request.name, (current) => withRestarts(current, [taskIn(request, existing(request.name, current))]));
				return { status: 204 };
			}
		],
		[
			"GET",
			"/connectors/:name/topics",
			async ({ name }) => {
				await catchUp(parts);
				return { body: { [name]: { topics: statuses.topicsOf(name) } } };
			}
		],
		[
			"PUT",
			"/connectors/:name/topics/reset",
			({ name }) => statuses.resetTopics(name).then(() => ({ status: 202 }))
		]
	];
}
function existing(name, record) {
	if (record.state === "DELETED") throw new RestError(404, `Connector ${name} not found`);
	return record;
}
async function catchUp({ configs, statuses }) {
	await Promise.all([configs.log.readToEnd(), statuses.log.readToEnd()]);
}
async function list$1(parts, { query }) {
	await catchUp(parts);
	const names = parts.configs.names();
	const expand = query.getAll("expand");
	if (expand.length === 0) return { body: names };
	const expanded = (name, record) => ({
		...expand.includes("status") && { status: statusOf(parts, name, record) },
		...expand.includes("info") && { info: infoOf(name, record) }
	});
	return { body: Object.fromEntries(names.map((name) => [name, expanded(name, parts.configs.get(name))])) };
}
async function create(parts, { body }) {
	const fields = fieldsOf(body, "The body");
	const given = fields.get("name") ?? "";
	if (typeof given !== "string") throw new RestError(400, "The name must be a string");
	const name = given.trim();
	const wanted = fields.get("initial_state") ?? "RUNNING";
	const state = STATES.find((each) => typeof wanted === "string" && each === wanted.toUpperCase());
	if (state === void 0) throw new RestError(400, `The initial_state must be one of ${STATES.join(", ")}`);
	return await configure(parts, name, state, (current) => {
		if (current.state !== "DELETED") throw new RestError(409, `Connector ${name} already exists`);
		return configIn(fields.get("config"));
	});
}
function put(parts, { name, body }) {
	return configure(parts, name, "RUNNING", () => configIn(body));
}
function patch(parts, { name, body }) {
	return configure(parts, name, "RUNNING", (current) => {
		const merged = new Map([...Object.entries(existing(name, current).config), ...fieldsOf(body, "The configuration")]);
		return configIn(Object.fromEntries([...merged].filter(([, value]) => value !== null)));
	});
}
async function configure(parts, name, firstState, configFrom) {
	const { configs, settings, plugins } = parts;
	const { before, after } = await configs.update(name, async (current) => {
		const config = {
			name,
			...configFrom(current)
		};
		if (config.name !== name || name !== name.trim()) throw new RestError(400, "The name in the configuration must be that of the connector, without outer blanks");
		const { plan, problems } = await validate(config, {
			...settings,
			plugins
		});
		if (plan === void 0) {
			const lines = Object.entries(problems).map(([setting, problem]) => `${setting}: ${problem}`);
			throw new RestError(400, [`Connector configuration is invalid and contains the following ${lines.length} error(s):`, ...lines].join("\n"));
		}
		if (configs.names().reduce((sum, each) => sum + configs.get(each).taskCount, 0) - current.taskCount + plan.taskCount > GROUP_TASKS_MAX) throw new RestError(400, `A group of workers has at most ${GROUP_TASKS_MAX} tasks: start another group`);
		if (current.state === "DELETED") return replaced(current, {
			...plan,
			state: firstState
		});
		return isDeepStrictEqual({
			...current,
			...plan
		}, current) ? current : replaced(current, plan);
	});
	const body = infoOf(name, after);
	return before.state === "DELETED" ? {
		status: 201,
		body,
		location: `/connectors/${encodeURIComponent(name)}`
	} : { body };
}
async function remove({ configs, statuses }, name) {
	await configs.update(name, (current) => replaced(existing(name, current), {
		state: "DELETED",
		config: {},
		taskCount: 0
	}));
	await statuses.resetTopics(name);
	return { status: 204 };
}
async function restart(parts, { name, query }) {
	const includeTasks = isTrue(query, "includeTasks");
	const onlyFailed = isTrue(query, "onlyFailed");
	await parts.statuses.log.readToEnd();
	const { after } = await parts.configs.update(name, (current) => {
		const { tasks } = statusOf(parts, name, existing(name, current));
		return withRestarts(current, tasks.filter(({ state }) => includeTasks && (!onlyFailed || state === "FAILED")).map(({ id }) => id));
	});
	return includeTasks || onlyFailed ? {
		status: 202,
		body: statusOf(parts, name, after)
	} : { status: 204 };
}
function taskIn({ name, task }, record) {
	const found = taskNumbers(record).find((number) => String(number) === task);
	if (found === void 0) throw new RestError(404, `Task ${name}-${task} not found`);
	return found;
}
function infoOf(name, record) {
	const tasks = taskNumbers(record).map((task) => ({
		connector: name,
		task
	}));
	return {
		name,
		config: record.config,
		tasks,
		type: record.type
	};
}
function statusOf({ statuses, membership, plugins }, name, record) {
	const version = findConnector(plugins, record.config)?.version;
	const known = statuses.tasksOf(name, membership.workers);
	const tasks = taskNumbers(record).map((id) => {
		const last = known.findLast(({ task }) => task === id);
		const current = last?.run === runOf(record, id) ? last : void 0;
		return {
			id,
			state: current?.state ?? (last === void 0 ? "UNASSIGNED" : startingState(record, id)),
			worker_id: last?.address ?? "",
			version,
			trace: current?.trace
		};
	});
	return {
		name,
		connector: {
			state: record.state,
			worker_id: membership.leader,
			version
		},
		tasks,
		type: record.type
	};
}
// packages/services/connect/src/storage/topics.ts
const CONFIGS = {
	"cleanup.policy": "compact",
	"segment.bytes": String(16777216),
	"segment.ms": String(864e5),
	"min.compaction.lag.ms": String(6e5)
};
function workerTopics(groupId) {
	return {
		configs: `${groupId}-configs`,
		offsets: `${groupId}-offsets`,
		status: `${groupId}-status`
	};
}
async function prepareTopics(admin, topics, replicationFactor) {
	const prepare = async (name) => {
		if (await ensureTopic(admin, {
			name,
			partitions: 1,
			replicationFactor,
			configs: CONFIGS
		})) return;
		const [description] = await admin.describeTopics([name]);
		const [configs] = await admin.describeConfigs([{
			type: "topic",
			name
		}]);
		const policy = configs?.entries.find((entry) => entry.name === "cleanup.policy")?.value;
		if (description?.partitions.length === 1 && policy === "compact") return;
		const message = `the topic ${name} must have one partition and cleanup.policy=compact: change it, or choose another group`;
		throw new MoldauError("INVALID_CONFIG", message, { topic: name });
	};
	await Promise.all(Object.values(topics).map(prepare));
}
async function ensureTopic(admin, topic) {
	if (await unless("UNKNOWN_TOPIC_OR_PARTITION", admin.describeTopics([topic.name]))) return false;
	await unless("TOPIC_ALREADY_EXISTS", admin.createTopics([topic]));
	return true;
}
async function unless(code, call) {
	try {
		return await call;
	} catch (error) {
		if (error instanceof MoldauError && error.code === code) return void 0;
		throw error;
	}
}
// packages/services/connect/src/rest/offset-routes.ts
const POLL_MS = 50;
function offsetRoutes(parts) {
	return [
		[
			"GET",
			"/connectors/:name/offsets",
			({ name }) => list(parts, name)
		],
		[
			"PATCH",
			"/connectors/:name/offsets",
			({ name, body }) => change(parts, name, offsetsIn(body))
		],
		[
			"DELETE",
			"/connectors/:name/offsets",
			({ name }) => change(parts, name, "reset")
		]
	];
}
async function list({ configs, offsets, client }, name) {
	await configs.log.readToEnd();
	if (existing(name, configs.get(name)).type === "source") return { body: { offsets: await offsets.read(name) } };
	return { body: { offsets: ((await unless("GROUP_ID_NOT_FOUND", client.admin().describeGroup(sinkGroup(name))))?.partitions ?? []).filter(({ committedOffset }) => committedOffset !== void 0).map(({ topic, partition, committedOffset }) => ({
		partition: {
			kafka_topic: topic,
			kafka_partition: partition
		},
		offset: { kafka_offset: Number(committedOffset) }
	})) } };
}
async function change(parts, name, wanted) {
	const { configs } = parts;
	await configs.log.readToEnd();
	const record = existing(name, configs.get(name));
	if (record.state !== "STOPPED") throw new RestError(400, `The offsets of ${name} can be changed only in the state STOPPED: stop the connector first`);
	await (record.type === "source" ? changeSource(parts, name, record, wanted) : changeSink(parts, name, wanted));
	await configs.log.readToEnd();
	if (configs.get(name).state !== "STOPPED") throw new RestError(409, `Connector ${name} was resumed during the change: stop it, and check its offsets`);
	return { body: { message: `The offsets for this connector have been ${wanted === "reset" ? "reset" : "altered"} successfully` } };
}
async function changeSource(parts, name, record, wanted) {
	const { client, configs, offsets, plugins, settings } = parts;
	const connector = findConnector(plugins, record.config);
	for (const offset of wanted === "reset" ? [] : wanted) {
		const problem = connector?.type === "source" ? connector.checkOffset?.(offset) : void 0;
		if (problem !== void 0) throw new RestError(400, problem);
	}
	await awaitStop(parts, name, () => Promise.resolve(true));
	await fenceZombies({
		client,
		configs,
		groupId: settings.groupId
	}, name);
	const all = wanted === "reset" ? (await offsets.read(name)).map((each) => ({
		...each,
		offset: null
	})) : wanted;
	await offsets.write(name, all);
}
async function changeSink(parts, name, wanted) {
	const admin = parts.client.admin();
	const group = sinkGroup(name);
	const all = wanted === "reset" ? [] : wanted.map(sinkOffset);
	await awaitStop(parts, name, async () => !(await unless("GROUP_ID_NOT_FOUND", admin.describeGroup(group)))?.members.length);
	const set = all.flatMap(({ offset, ...partition }) => offset === void 0 ? [] : [{
		...partition,
		offset
	}]);
	const deleted = all.filter(({ offset }) => offset === void 0);
	try {
		if (wanted === "reset") await unless("GROUP_ID_NOT_FOUND", admin.deleteGroup(group));
		if (set.length > 0) await admin.alterGroupOffsets(group, set);
		if (deleted.length > 0) await unless("GROUP_ID_NOT_FOUND", admin.deleteGroupOffsets(group, deleted));
	} catch (error) {
		throw error instanceof MoldauError && [
			"UNKNOWN_TOPIC_OR_PARTITION",
			"INVALID_TOPIC_EXCEPTION",
			"INVALID_ARGUMENT"
		].includes(error.code) ? new RestError(400, error.message) : error;
	}
}
async function awaitStop(parts, name, isIdle) {
	const { statuses, membership, settings } = parts;
	const endMs = performance.now() + settings.taskStopMsMax + settings.sessionTimeoutMs;
	for (; performance.now() < endMs; await setTimeout(POLL_MS)) {
		await statuses.log.readToEnd();
		if (statuses.tasksOf(name, membership.workers).length === 0 && await isIdle()) return;
	}
	throw new RestError(409, `Tasks of ${name}, or other members of its group, are still running: try again`);
}
function offsetsIn(body) {
	const list = fieldsOf(body, "The body").get("offsets");
	if (!Array.isArray(list) || list.length === 0) throw new RestError(400, "The body needs a list of offsets");
	return list.map((each) => {
		const fields = fieldsOf(each, "Each item of offsets");
		const offset = fields.get("offset");
		return {
			partition: flat(fields.get("partition"), "A partition"),
			offset: offset === null ? null : flat(offset, "An offset")
		};
	});
}
function flat(value, what) {
	const entries = [...fieldsOf(value, what)].map(([name, field]) => {
		if (field === null || typeof field === "string" || typeof field === "boolean" || typeof field === "number" && Math.abs(field) <= Number.MAX_SAFE_INTEGER) return [name, field];
		throw new RestError(400, `${what} may have only strings, booleans, null and numbers below 2^53`);
	});
	return Object.fromEntries(entries);
}
function sinkOffset({ partition, offset }) {
	const whole = (fields, name) => {
		const text = String(fields[name]);
		if (/^\d{1,15}$/.test(text)) return text;
		throw new RestError(400, `${name} must be a whole number from 0`);
	};
	const topic = partition["kafka_topic"];
	if (typeof topic !== "string") throw new RestError(400, "kafka_topic must be a string");
	return {
		topic,
		partition: Number(whole(partition, "kafka_partition")),
		offset: offset === null ? void 0 : BigInt(whole(offset, "kafka_offset"))
	};
}
// packages/services/connect/src/worker/plugins.ts
const PLUGIN_TYPES = [
	"source",
	"sink",
	"converter",
	"header_converter",
	"transformation",
	"predicate"
];
function moduleUrl(module) {
	return String(module).startsWith("file:") ? String(module) : pathToFileURL(String(module)).href;
}
async function loadPlugins(urls) {
	const plugins = new Set(BUILT_IN_PLUGINS);
	for (const url of urls) {
		const exported = Object.values(await import(url)).flat().filter(isPlugin);
		if (exported.length === 0) throw new Error(`${url} exports no connector, converter, transform or predicate`);
		for (const plugin of exported) {
			if ([...plugins].some((other) => other !== plugin && other.name === plugin.name)) throw new Error(`${url} exports a second plugin with the name ${plugin.name}: rename it`);
			plugins.add(plugin);
		}
	}
	return [...plugins];
}
function isPlugin(value) {
	if (typeof value !== "object" || value === null || !("type" in value && "name" in value && "config" in value)) return false;
	return PLUGIN_TYPES.some((type) => type === value.type);
}
// packages/services/connect/src/rest/plugin-routes.ts
const UNDEFINED_FIELD = field.string({
	doc: "",
	default: "",
	importance: "low"
});
function pluginRoutes(parts) {
	const list = ({ query }) => ({ body: parts.plugins.filter(({ type }) => type === "source" || type === "sink" || !isTrue(query, "connectorsOnly", true)).sort((left, right) => left.name < right.name ? -1 : 1).map(({ name, type, version }) => ({
		class: name,
		type,
		version
	})) });
	return [
		[
			"GET",
			"/connector-plugins",
			list
		],
		[
			"GET",
			"/connector-plugins/:name/config",
			({ name }) => ({ body: definitions(named(parts, name).config) })
		],
		[
			"PUT",
			"/connector-plugins/:name/config/validate",
			(request) => validation(parts, request)
		]
	];
}
function named({ plugins }, name) {
	const plugin = findPlugin(plugins, PLUGIN_TYPES, name);
	if (plugin === void 0) throw new RestError(404, `Unknown plugin ${name}.`);
	return plugin;
}
async function validation(parts, { name, body }) {
	const plugin = named(parts, name);
	const config = {
		"connector.class": plugin.name,
		...configIn(body)
	};
	if (findConnector(parts.plugins, config) !== plugin) throw new RestError(400, `The path and connector.class must name the same connector, not ${name}`);
	const { fields, problems, unresolved } = await validate(config, {
		...parts.settings,
		plugins: parts.plugins
	});
	const others = Object.keys(problems).filter((setting) => !Object.hasOwn(fields, setting));
	const all = {
		...fields,
		...Object.fromEntries(others.map((setting) => [setting, UNDEFINED_FIELD]))
	};
	const configs = definitions(all).map((definition) => {
		const given = unresolved[definition.name];
		const isHidden = given !== void 0 && (definition.type === "PASSWORD" || others.includes(definition.name));
		const problem = problems[definition.name];
		return {
			definition,
			value: {
				name: definition.name,
				value: isHidden ? HIDDEN : given ?? definition.default_value,
				recommended_values: all[definition.name]?.choices ?? [],
				errors: problem === void 0 ? [] : [problem],
				visible: true
			}
		};
	});
	const groups = [...new Set(configs.flatMap(({ definition }) => definition.group ?? []))];
	return { body: {
		name: plugin.name,
		error_count: Object.keys(problems).length,
		groups,
		configs
	} };
}
function definitions(schema) {
	const counts = /* @__PURE__ */ new Map();
	return Object.entries(schema).map(([name, each]) => {
		const order = (counts.get(each.group) ?? 0) + 1;
		counts.set(each.group, order);
		const required = each.default === void 0;
		return {
			name,
			type: each.type.toUpperCase(),
			required,
			default_value: defaultText(each),
			importance: (each.importance ?? (required ? "high" : "medium")).toUpperCase(),
			documentation: each.doc,
			group: each.group ?? null,
			width: "NONE",
			display_name: name,
			dependents: [],
			order_in_group: order,
			order
		};
	});
}
function defaultText({ default: value }) {
	return value === void 0 ? null : String(value);
}
// packages/services/connect/src/rest/rest-login.ts
function checkLogin(authorization, users) {
	const given = digest(Buffer.from(/^Basic +(\S+)$/i.exec(authorization ?? "")?.[1] ?? "", "base64"));
	if (Object.entries(users).filter(([user, password]) => timingSafeEqual(given, digest(`${user}:${password}`))).length === 0) throw new RestError(401, "The request needs a user and a password, with Basic authentication");
}
function digest(login) {
	return createHash("sha256").update(login).digest();
}
// packages/services/connect/src/rest/rest-server.ts
const BODY_BYTES_MAX = 1048576;
const CONNECTIONS_MAX = 256;
const REQUEST_MS_MAX = 1e4;
const STARTING = {
	status: "starting",
	message: "The worker has not joined its group yet."
};
const MESSAGES = /* @__PURE__ */ new Map([["HOST_NOT_ALLOWED", "The header Host must be localhost or a loopback address"], ["ORIGIN_NOT_ALLOWED", "Requests from web pages are not allowed"]]);
var RestServer = class {
	address = "";
	url = "";
	#settings;
	#logger;
	#server;
	#routes;
	constructor(settings, logger) {
		this.#settings = settings;
		this.#logger = logger;
	}
	async listen() {
		const { listen, tls, users } = this.#settings;
		const app = new Hono().all("*", (c) => this.#handle(c).then(responseOf, (error) => Promise.reject(this.#refusal(error))));
		this.#server = await serveHttp({
			app,
			listen,
			tls,
			hasLogins: users !== void 0,
			insecure: true,
			realm: "moldau connect",
			logger: this.#logger,
			bodyBytesMax: BODY_BYTES_MAX,
			connectionsMax: CONNECTIONS_MAX,
			stallMsMax: REQUEST_MS_MAX,
			refusal: ({ status, code, message }) => jsonResponse({
				error_code: status,
				message: MESSAGES.get(code) ?? message
			}, status)
		});
		this.address = this.#server.address;
		this.url = this.#server.url;
	}
	serve(routes) {
		this.#routes = routes;
	}
	async close() {
		await this.#server?.close({ graceMs: 0 });
	}
	async #handle(c) {
		const { tls, users } = this.#settings;
		const { path } = c.req;
		if (users !== void 0 && path !== "/health") checkLogin(c.req.header("authorization"), users);
		if (this.#routes === void 0) {
			if (path === "/health") return {
				status: 503,
				body: STARTING
			};
			throw new RestError(503, STARTING.message);
		}
		const segments = segmentsOf(path);
		const found = this.#routes.filter(([, pattern]) => matches(segmentsOf(pattern), segments));
		const method = c.req.method === "HEAD" ? "GET" : c.req.method;
		const [, pattern, handle] = found.find((route) => route[0] === method) ?? [];
		if (pattern === void 0 || handle === void 0) throw found.length > 0 ? new RestError(405, "HTTP 405 Method Not Allowed") : new RestError(404, "HTTP 404 Not Found");
		const at = (parameter) => segments[segmentsOf(pattern).indexOf(parameter)] ?? "";
		const query = new URL(c.req.url).searchParams;
		const reply = await handle({
			name: at(":name"),
			task: at(":task"),
			query,
			body: await bodyOf(c)
		});
		if (method !== "GET") this.#logger.info("connect.request", {
			method,
			path,
			client: c.env.peer
		});
		if (reply.location === void 0) return reply;
		return {
			...reply,
			location: `${tls ? "https" : "http"}://${c.req.header("host")}${reply.location}`
		};
	}
	#refusal(error) {
		if (error instanceof HttpError) return error;
		if (error instanceof MoldauError && error.code === "REBALANCE_IN_PROGRESS") return new RestError(409, error.message);
		this.#logger.error("connect.request_failed", { err: error });
		return new RestError(500, error instanceof Error ? error.message : String(error));
	}
};
function segmentsOf(path) {
	return path.split("/").filter(Boolean).map(decodeURIComponent);
}
function matches(pattern, segments) {
	return pattern.length === segments.length && pattern.every((each, at) => each.startsWith(":") || each === segments[at]);
}
async function bodyOf(c) {
	const bytes = await readBytes$1(c);
	if (bytes.length === 0) return void 0;
	if (mediaType(c) !== "application/json") throw new RestError(415, "The Content-Type must be application/json");
	try {
		return JSON.parse(Buffer.from(bytes).toString());
	} catch {
		throw new RestError(400, "The body is not valid JSON");
	}
}
function responseOf({ status = 200, body, location }) {
	const headers = { ...location !== void 0 && { location } };
	if (body === void 0) return new Response(null, {
		status,
		headers
	});
	if (!(body instanceof Uint8Array)) return jsonResponse(body, status, headers);
	return new Response(body, {
		status,
		headers: { "content-type": "text/plain; version=0.0.4; charset=utf-8" }
	});
}
// packages/services/connect/src/storage/topic-log.ts
const FORMAT_HEADER = "moldau.connect.format";
const FORMAT = "1";
const CALL_MS_MAX = 15e3;
const POLL_MS_MAX = 50;
function logRecord(key, value) {
	return {
		key: utf8Encode(key),
		value: value && utf8Encode(JSON.stringify(value)),
		headers: { [FORMAT_HEADER]: FORMAT }
	};
}
var TopicLog = class {
	#parts;
	#apply;
	#reader;
	#end;
	#writer;
	constructor(parts, apply) {
		const { client, topic } = parts;
		this.#parts = parts;
		this.#apply = apply;
		this.#reader = client.consumer({ assignments: [{
			topic,
			partition: 0,
			from: "earliest"
		}] });
		this.#end = client.consumer({
			assignments: [{
				topic,
				partition: 0,
				from: "latest"
			}],
			isolation: "read-uncommitted",
			prefetchBytes: 65536
		});
		this.#writer = client.producer({
			deliveryTimeoutMs: CALL_MS_MAX,
			requestTimeoutMs: CALL_MS_MAX / 3
		});
	}
	async follow() {
		for await (const { messages } of this.#reader.batches()) for (const message of messages) this.#take(message);
	}
	async readToEnd() {
		const { topic } = this.#parts;
		const signal = AbortSignal.timeout(CALL_MS_MAX);
		try {
			const [end] = await this.#end.endOffsets({ signal });
			await this.#reader.start();
			for (let waitMs = 1;; waitMs = Math.min(waitMs * 2, POLL_MS_MAX)) {
				await setTimeout(waitMs, void 0, { signal });
				if ((this.#reader.position(topic, 0) ?? 0n) >= (end?.offset ?? 0n)) return;
			}
		} catch (cause) {
			if (!signal.aborted) throw cause;
			const message = `the topic ${topic} was not read to its end within ${CALL_MS_MAX} ms: the cluster does not answer, or a transaction is still open`;
			throw new MoldauError("TIMED_OUT", message, { topic });
		}
	}
	async write(entries) {
		await Promise.all([...entries].map(([key, value]) => this.#writer.send(this.#parts.topic, logRecord(key, value))));
	}
	#take({ key, value, headers, offset }) {
		const { topic, logger } = this.#parts;
		const format = headers.find(({ name }) => name === FORMAT_HEADER)?.value;
		if (!format || key === null) logger.warn("connect.foreign_record_skipped", {
			topic,
			offset: Number(offset)
		});
		else if (utf8Decode(format) === FORMAT) this.#apply(utf8Decode(key), value && JSON.parse(utf8Decode(value)));
		else throw new Error(`the record at offset ${offset} of ${topic} has a format after ${FORMAT}: upgrade this worker`);
	}
};
// packages/services/connect/src/storage/status-store.ts
const TASK_STATES = [
	"UNASSIGNED",
	"RUNNING",
	"PAUSED",
	"RESTARTING",
	"FAILED"
];
const RETRY_MS = 1e3;
var StatusStore = class {
	log;
	#logger;
	#hooks;
	#tasks = /* @__PURE__ */ new Map();
	#topics = /* @__PURE__ */ new Map();
	#unwritten = /* @__PURE__ */ new Map();
	#syncs = new JobQueue(1);
	#isDirty = false;
	#wake = () => void 0;
	constructor(parts, hooks) {
		this.log = new TopicLog(parts, (key, entry) => this.#apply(key, entry));
		this.#logger = parts.logger;
		this.#hooks = hooks;
	}
	tasksOf(connector, workers) {
		return [...this.#tasks.values()].filter((status) => status.connector === connector && workers.has(status.worker));
	}
	topicsOf(connector) {
		return [...this.#topics.get(connector) ?? []].sort();
	}
	addTopics(connector, topics) {
		for (const topic of topics) {
			if (this.#topics.get(connector)?.has(topic)) continue;
			this.#unwritten.set(JSON.stringify([
				"topic",
				connector,
				topic
			]), { sinceMs: Date.now() });
			this.changed();
		}
	}
	async resetTopics(connector) {
		await this.log.readToEnd();
		await this.log.write(this.topicsOf(connector).map((topic) => [JSON.stringify([
			"topic",
			connector,
			topic
		]), null]));
	}
	setLevel(logger, level) {
		return this.log.write([[JSON.stringify(["logger", logger]), { level }]]);
	}
	keepOnly(workers) {
		for (const [key, { worker }] of this.#tasks) if (!workers.has(worker)) this.#unwritten.set(key, null);
		this.changed();
	}
	changed() {
		this.#isDirty = true;
		this.#wake();
	}
	async publish(signal) {
		signal.addEventListener("abort", () => this.#wake());
		while (!signal.aborted) {
			if (!this.#isDirty) await new Promise((resolve) => this.#wake = resolve);
			this.#isDirty = false;
			try {
				await this.sync();
			} catch (error) {
				if (!(error instanceof MoldauError && (error.retriable || error.code === "OUTCOME_UNKNOWN"))) throw error;
				this.#logger.warn("connect.status_unwritten", { reason: error.message });
				this.#isDirty = true;
				await setTimeout(RETRY_MS, void 0, { signal });
			}
		}
	}
	sync() {
		return this.#syncs.run(async () => {
			const entries = new Map(this.#unwritten);
			for (const [key, { worker }] of this.#tasks) if (worker === this.#hooks.worker) entries.set(key, null);
			for (const status of this.#hooks.own()) {
				const key = JSON.stringify([
					"task",
					status.connector,
					status.task,
					status.worker
				]);
				if (JSON.stringify(status) === JSON.stringify(this.#tasks.get(key))) entries.delete(key);
				else entries.set(key, status);
			}
			if (entries.size === 0) return;
			await this.log.write(entries);
			await this.log.readToEnd();
			for (const key of entries.keys()) this.#unwritten.delete(key);
		});
	}
	#apply(key, entry) {
		const [kind, name, topic, worker] = JSON.parse(key);
		if (kind === "topic") getOrCreate(this.#topics, name, () => /* @__PURE__ */ new Set())[entry === null ? "delete" : "add"](topic);
		if (entry !== null && "level" in entry) this.#hooks.onLevel(name, entry.level);
		this.#tasks.delete(key);
		if (entry !== null && "state" in entry) this.#tasks.set(key, entry);
		if (worker === this.#hooks.worker) this.changed();
	}
};
// packages/services/connect/src/tasks/messages.ts
const COUNTERS = {
	records_read: "Records that a task has got from its source or its topics.",
	records_written: "Records that a source task has committed, or that a sink has taken.",
	commits: "Commits of a task.",
	record_errors: "Records that a converter, a transform, the connector or the cluster has refused.",
	record_retries: "Further attempts to convert or transform a record.",
	dead_letters: "Dead letters that were acknowledged.",
	restarts: "Restarts of a task after a failure that may pass."
};
// packages/services/connect/src/rest/worker-routes.ts
const LEVELS = /* @__PURE__ */ new Map([
	["TRACE", "debug"],
	["DEBUG", "debug"],
	["INFO", "info"],
	["WARN", "warn"],
	["ERROR", "error"],
	["FATAL", "error"]
]);
function workerRoutes(parts, tasks) {
	const { client, settings, membership, configs, levels, statuses } = parts;
	const metrics = sharedExposition(() => [{ samples: () => samples(parts, tasks) }]);
	const loggers = () => [ROOT_LOGGER, ...configs.names()];
	const levelOf = (name) => {
		if (!loggers().includes(name)) throw new RestError(404, `Logger ${name} not found.`);
		const { level, changedAtMs } = levels.get(name);
		return {
			level: level.toUpperCase(),
			last_modified: changedAtMs
		};
	};
	const setLevel = async ({ name, query, body }) => {
		const wanted = fieldsOf(body, "The body").get("level");
		if (typeof wanted !== "string") throw new RestError(400, "The body needs a level");
		const level = LEVELS.get(wanted.toUpperCase());
		if (level === void 0) throw new RestError(404, `The level must be one of ${[...LEVELS.keys()].join(", ")}`);
		levelOf(name);
		levels.set(name, level);
		if (query.get("scope")?.toLowerCase() !== "cluster") return { body: name === "root" ? loggers() : [name] };
		await statuses.setLevel(name, level);
		return { status: 204 };
	};
	const root = async () => {
		const { clusterId } = await client.admin().describeCluster();
		return { body: {
			version: settings.version,
			commit: "unknown",
			kafka_cluster_id: clusterId
		} };
	};
	const health = () => membership.isMember ? { body: {
		status: "healthy",
		message: "The worker is a member of its group."
	} } : {
		status: 500,
		body: {
			status: "unhealthy",
			message: "The worker has lost its group, and runs no tasks."
		}
	};
	return [
		[
			"GET",
			"/",
			root
		],
		[
			"GET",
			"/health",
			health
		],
		[
			"GET",
			"/metrics",
			async () => ({ body: await metrics() })
		],
		[
			"GET",
			"/admin/loggers",
			() => ({ body: Object.fromEntries(loggers().map((name) => [name, levelOf(name)])) })
		],
		[
			"GET",
			"/admin/loggers/:name",
			({ name }) => ({ body: levelOf(name) })
		],
		[
			"PUT",
			"/admin/loggers/:name",
			setLevel
		]
	];
}
function* samples({ membership, configs }, tasks) {
	yield gauge("moldau_connect_member", "1 while the worker is a member of its group.", Number(membership.isMember));
	yield gauge("moldau_connect_generation", "Generation of the group. Each rebalance raises it.", membership.generation);
	yield gauge("moldau_connect_workers", "Workers in the group.", membership.workers.size);
	yield gauge("moldau_connect_connectors", "Connectors of the group.", configs.names().length);
	for (const task of tasks.all) {
		const labels = {
			connector: task.connector,
			task: String(task.task)
		};
		for (const state of TASK_STATES) yield gauge("moldau_connect_task_state", "1 for the state of a task of this worker, and 0 for the others.", Number(state === task.state), {
			...labels,
			state: state.toLowerCase()
		});
		yield gauge("moldau_connect_task_memory_bytes", "Heap and buffers of a task.", task.memoryBytes ?? 0, labels);
		const counts = new Map(Object.entries(task.counters ?? {}));
		for (const [name, help] of Object.entries(COUNTERS)) yield counter(`moldau_connect_task_${name}_total`, help, counts.get(name) ?? 0, labels);
	}
}
// packages/services/connect/src/storage/config-store.ts
const ATTEMPTS_MAX = 32;
var ConfigStore = class {
	log;
	#onChange;
	#current = /* @__PURE__ */ new Map();
	#obsoleteKeys = /* @__PURE__ */ new Set();
	#outcomes = /* @__PURE__ */ new Map();
	constructor(parts, onChange) {
		this.log = new TopicLog(parts, (key, record) => this.#apply(key, record));
		this.#onChange = onChange;
	}
	get(name) {
		return this.#current.get(name)?.record ?? NO_CONNECTOR;
	}
	names() {
		return [...this.#current.keys()].filter((name) => this.get(name).state !== "DELETED").sort();
	}
	tasks() {
		return this.names().flatMap((connector) => taskNumbers(this.get(connector)).map((task) => ({
			connector,
			task
		})));
	}
	async update(name, change) {
		await this.log.readToEnd();
		for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
			const before = this.get(name);
			const after = await change(before);
			if (after === before || await this.#propose(name, after)) return {
				before,
				after
			};
		}
		throw new MoldauError("REBALANCE_IN_PROGRESS", `other requests keep changing the connector ${name}: try again`);
	}
	async #propose(name, record) {
		const key = JSON.stringify([
			"connector",
			name,
			randomUUID()
		]);
		this.#outcomes.set(key, false);
		try {
			await this.log.write([[key, record]]);
			await this.log.readToEnd();
			await this.log.write([...this.#obsoleteKeys].map((obsolete) => [obsolete, null]));
			return this.#outcomes.get(key) === true;
		} finally {
			this.#outcomes.delete(key);
		}
	}
	#apply(key, record) {
		const [, name] = JSON.parse(key);
		const current = this.#current.get(name);
		if (record === null) this.#obsoleteKeys.delete(key);
		else if (record.revision <= this.get(name).revision) this.#obsoleteKeys.add(key);
		else {
			if (current !== void 0) this.#obsoleteKeys.add(current.key);
			if (this.#outcomes.has(key)) this.#outcomes.set(key, true);
			this.#current.set(name, {
				key,
				record
			});
			this.#onChange();
		}
	}
};
// packages/services/connect/src/storage/offset-store.ts
function offsetKey(connector, partition) {
	return JSON.stringify([connector, partition], Object.keys(partition).sort());
}
var OffsetStore = class {
	log;
	#connectors = /* @__PURE__ */ new Map();
	constructor(parts) {
		this.log = new TopicLog(parts, (key, offset) => {
			const [connector, partition] = JSON.parse(key);
			const offsets = getOrCreate(this.#connectors, connector, () => /* @__PURE__ */ new Map());
			if (offset === null) offsets.delete(key);
			else offsets.set(key, {
				partition,
				offset
			});
		});
	}
	async read(connector) {
		await this.log.readToEnd();
		return [...this.#connectors.get(connector)?.values() ?? []];
	}
	write(connector, offsets) {
		return this.log.write(offsets.map(({ partition, offset }) => [offsetKey(connector, partition), offset]));
	}
};
// packages/services/connect/src/worker/worker-settings.ts
const MIB = 1048576;
const TASK_MEMORY_BYTES_MIN = 128 * MIB;
function workerSettings(options) {
	const settings = {
		client: options.client,
		groupId: options.groupId ?? "moldau-connect",
		modules: options.plugins.map(moduleUrl),
		listen: options.listen ?? "127.0.0.1:8083",
		tls: options.tls,
		users: options.users,
		directories: options.directories ?? [],
		configProviders: options.configProviders ?? {},
		connectorDefaults: options.connectorDefaults ?? {},
		replicationFactor: options.replicationFactor,
		sessionTimeoutMs: atLeast("sessionTimeoutMs", options.sessionTimeoutMs ?? 1e4, 1500),
		taskMemoryBytesMax: atLeast("taskMemoryBytesMax", options.taskMemoryBytesMax ?? 512 * MIB, TASK_MEMORY_BYTES_MIN),
		taskBlockMsMax: atLeast("taskBlockMsMax", options.taskBlockMsMax ?? 6e4, 1),
		taskStopMsMax: boundedDelayMs(atLeast("taskStopMsMax", options.taskStopMsMax ?? 1e4, 1)),
		logLevel: options.logLevel ?? "info",
		version: options.version ?? "unknown"
	};
	const { groupId, listen, tls, users } = settings;
	if (!("getHeapStatistics" in Worker.prototype)) refuse("a worker needs Node.js 22.16 or newer to bound memory");
	const problem = checkTopic(workerTopics(groupId).configs);
	if (groupId === "" || problem !== void 0) refuse(`the group id must be the start of a topic's name. ${problem ?? ""}`);
	if (!/^(\[[^\]]+\]|[^:]+):\d{1,5}$/.test(listen) || parseAddress(listen).port > 65535) refuse(`the address of the REST API must be host:port, not ${listen}`);
	const logins = Object.entries(users ?? {});
	if (users !== void 0 && (logins.length === 0 || logins.some(([user, password]) => user.includes(":") || !password))) refuse("the REST API needs at least one user, each with a password and without a colon in the name");
	if (!isLoopback(parseAddress(listen).host) && !(tls && users) && options.insecure !== true) refuse(`other machines can reach ${listen}, so the REST API needs TLS and users. Set both, listen on 127.0.0.1, or make the worker insecure on a network where everyone may have full access`);
	return settings;
}
function atLeast(name, value, min) {
	if (!Number.isSafeInteger(value) || value < min) refuse(`${name} must be a whole number from ${min}, not ${value}`);
	return value;
}
function refuse(message) {
	throw new MoldauError("INVALID_ARGUMENT", message);
}
// packages/services/connect/src/worker/start-worker.ts
const LAST_SYNC_MS_MAX = 1e3;
async function startWorker(options) {
	const settings = workerSettings(options);
	const plugins = await loadPlugins(settings.modules);
	const levels = new LogLevels(settings.logLevel);
	const output = settings.client.logger ?? pinoLogger({ level: "debug" });
	const logger = levelLogger(() => levels.get(ROOT_LOGGER).level, (level, event, fields) => output[level](event, fields));
	const server = new RestServer(settings, logger);
	const client = createClient({
		...settings.client,
		logger
	});
	let worker;
	try {
		await server.listen();
		await prepareTopics(client.admin(), workerTopics(settings.groupId), settings.replicationFactor);
		worker = new Worker$1({
			settings,
			plugins,
			levels,
			output,
			logger,
			client,
			server
		});
		await worker.start();
		return worker;
	} catch (error) {
		await (worker?.close() ?? Promise.all([server.close(), client.close()]));
		throw error;
	}
}
var Worker$1 = class {
	url;
	#closed = deferred();
	closed = this.#closed.promise;
	#parts;
	#tasks;
	#ending = new AbortController();
	#failures = [];
	#closing;
	#isCurrent = false;
	#review;
	constructor(basics) {
		const { settings, levels, logger, client, server } = basics;
		const { groupId, sessionTimeoutMs } = settings;
		const topics = workerTopics(groupId);
		const identity = {
			worker: randomUUID(),
			address: server.address
		};
		const configs = new ConfigStore({
			client,
			logger,
			topic: topics.configs
		}, () => this.#reviewSoon());
		const offsets = new OffsetStore({
			client,
			logger,
			topic: topics.offsets
		});
		const statuses = new StatusStore({
			client,
			logger,
			topic: topics.status
		}, {
			worker: identity.worker,
			own: () => this.#tasks.all.map(({ connector, task, run, state, trace }) => ({
				connector,
				task,
				run,
				state,
				trace,
				...identity
			})),
			onLevel: (name, level) => {
				if (this.#isCurrent) levels.set(name, level);
			}
		});
		const membership = new Membership({
			...identity,
			client,
			logger,
			groupId,
			sessionTimeoutMs,
			topic: topics.configs,
			tasks: () => configs.tasks().map(taskKey),
			started: () => this.#tasks.all.map(taskKey),
			onChange: () => {
				if (membership.isLeader) statuses.keepOnly(membership.workers);
				this.#reviewSoon();
			}
		});
		this.#parts = {
			...basics,
			configs,
			offsets,
			statuses,
			membership
		};
		this.#tasks = new LocalTasks(this.#parts, () => this.#reviewSoon());
		this.url = server.url;
		this.closed.catch(() => void 0);
	}
	async start() {
		const parts = this.#parts;
		const { configs, offsets, statuses, membership, server, logger } = parts;
		const { signal } = this.#ending;
		for (const { log } of [
			configs,
			offsets,
			statuses
		]) this.#keep(log.follow());
		await Promise.race([Promise.all([configs.log.readToEnd(), statuses.log.readToEnd()]), this.closed]);
		this.#isCurrent = true;
		this.#keep(membership.stay());
		await Promise.race([membership.join(), this.closed]);
		this.#keep(membership.watch(signal));
		this.#keep(statuses.publish(signal));
		server.serve([
			...workerRoutes(parts, this.#tasks),
			...connectorRoutes(parts),
			...offsetRoutes(parts),
			...pluginRoutes(parts)
		]);
		logger.info("connect.worker_started", {
			url: this.url,
			group: parts.settings.groupId
		});
	}
	close() {
		this.#closing ??= this.#close().finally(() => this.#failures.length > 0 ? this.#closed.reject(this.#failures[0]) : this.#closed.resolve());
		return this.#closing;
	}
	[Symbol.asyncDispose]() {
		return this.close();
	}
	async #close() {
		const { server, statuses, membership, client, logger } = this.#parts;
		clearImmediate(this.#review);
		await Promise.all([server.close(), this.#tasks.stopAll()]);
		this.#ending.abort();
		const synced = statuses.sync().catch((error) => logger.debug("connect.status_unwritten", { err: error }));
		await Promise.race([synced, setTimeout(LAST_SYNC_MS_MAX, void 0, { ref: false })]);
		await membership.leave();
		await client.close({ drain: false });
	}
	#reviewSoon() {
		if (this.#closing !== void 0 || !this.#isCurrent) return;
		this.#review ??= setImmediate(() => {
			const { membership, statuses } = this.#parts;
			this.#review = void 0;
			this.#tasks.reconcile(membership.assigned);
			membership.review();
			statuses.changed();
		});
	}
	#keep(loop) {
		const stop = (error) => {
			if (this.#closing !== void 0) return void 0;
			this.#parts.logger.error("connect.worker_failed", { err: error });
			this.#failures.push(error);
			return this.close();
		};
		loop.then(() => stop(/* @__PURE__ */ new Error("the client of the worker was closed")), stop).catch((error) => this.#parts.logger.error("connect.close_failed", { err: error }));
	}
};
// packages/services/connect/src/converters/registry/attributes.ts
function attributesOf({ version, parameters = {} }) {
	return defined({
		"connect.version": version,
		"connect.parameters": Object.keys(parameters).length === 0 ? void 0 : parameters
	});
}
function factsOf(attributes, known) {
	const { "connect.version": version, "connect.parameters": given } = attributes;
	const texts = isStruct(given) ? Object.entries(given).filter((entry) => typeof entry[1] === "string") : [];
	return {
		...typeof version === "number" && { version },
		...texts.length > 0 && { parameters: {
			...Object.fromEntries(texts),
			...known
		} }
	};
}
function textAttribute(attributes, name) {
	const value = attributes[name];
	return typeof value === "string" ? value : void 0;
}
function defined(object) {
	return Object.fromEntries(Object.entries(object).filter((entry) => entry[1] !== void 0));
}
// packages/services/connect/src/converters/registry/mapping.ts
const TYPES_MAX = 2e4;
const LEVELS_MAX = 60;
const AVRO_LOGICAL = "avro.logical.type";
var UnmappableError = class extends DataError {};
var Extent = class {
	#types = 0;
	#levels = 0;
	within(work) {
		if (++this.#types > TYPES_MAX || ++this.#levels > LEVELS_MAX) throw new UnmappableError("The schema is recursive, or too large for a schema of Connect.");
		const result = work();
		this.#levels--;
		return result;
	}
};
function ifMappable(map) {
	try {
		return map();
	} catch (error) {
		if (error instanceof UnmappableError) return void 0;
		throw error;
	}
}
function read(mapping, raw) {
	return raw === null || raw === void 0 ? null : mapping.read(raw);
}
function write(mapping, value) {
	return value === null ? null : mapping.write(value);
}
function withFacts(mapping, facts) {
	const given = Object.entries(facts).filter(([, fact]) => fact !== void 0);
	return {
		...mapping,
		schema: {
			...mapping.schema,
			...Object.fromEntries(given)
		}
	};
}
function primitiveMapping(type) {
	const same = (value) => {
		if (typeof value !== "object" || value instanceof Uint8Array) return value;
		throw mismatch(`a value of the type ${type}`, value);
	};
	return {
		schema: { type },
		read: type === "int8" || type === "int16" || type === "int64" ? (raw) => integerOf(raw, type) : same,
		write: type === "bytes" ? onlyBytes : same
	};
}
function onlyBytes(value) {
	if (value instanceof Uint8Array) return value;
	throw mismatch("bytes", value);
}
function arrayMapping(items) {
	return {
		schema: {
			type: "array",
			items: items.schema
		},
		read: (raw) => raw.map((item) => read(items, item)),
		write(value) {
			if (!isList(value)) throw mismatch("an array", value);
			return value.map((item) => write(items, item));
		}
	};
}
function entriesMapping(keys, values) {
	return {
		schema: {
			type: "map",
			keys: keys.schema,
			values: values.schema
		},
		read: (raw) => new Map(raw.map(({ key, value }) => [read(keys, key), read(values, value)])),
		write: (map) => entriesOf(map).map(([key, value]) => ({
			key: write(keys, key),
			value: write(values, value)
		}))
	};
}
function entriesOf(value) {
	if (isMap(value)) return [...value];
	if (isStruct(value)) return Object.entries(value);
	throw mismatch("a Map", value);
}
function structMapping(name, fields) {
	const list = [...fields];
	return {
		schema: {
			type: "struct",
			...name !== void 0 && { name },
			fields: list.map(([field, { schema }]) => ({
				name: field,
				schema
			}))
		},
		read(raw) {
			const object = raw;
			const part = (field, mapping) => Object.hasOwn(object, field) ? inField(field, () => read(mapping, object[field])) : absent(mapping.schema);
			return Object.fromEntries(list.map(([field, mapping]) => [field, part(field, mapping)]));
		},
		write(value) {
			if (!isStruct(value)) throw mismatch("a struct", value);
			const entries = [];
			for (const [field, part] of Object.entries(value)) {
				const mapping = fields.get(field);
				if (part === null && mapping?.schema.optional !== true) continue;
				inField(field, () => {
					if (mapping === void 0) throw new DataError("The schema in the registry lacks this field.");
					entries.push([field, write(mapping, part)]);
				});
			}
			return Object.fromEntries(entries);
		}
	};
}
function absent(schema) {
	return schema.optional === true ? null : schema.default ?? null;
}
function checkUnits(source, target) {
	if (source === void 0) return;
	if (source.type === "struct" && target.type === "struct") {
		const targets = new Map(target.fields.map(({ name, schema }) => [name, schema]));
		for (const { name, schema } of source.fields) inField(name, () => checkUnits(schema, targets.get(name) ?? schema));
	} else if (source.type === "array" && target.type === "array") checkUnits(source.items, target.items);
	else if (source.type === "map" && target.type === "map") checkUnits(source.values, target.values);
	const [ours, theirs] = [source, target].map((schema) => timeKindOf(schema) ?? schema.parameters?.["avro.logical.type"]);
	if (ours !== void 0 && theirs !== void 0 && !(ours === theirs || ours === "timestamp" && theirs === "local-timestamp-millis")) throw new DataError(`The value is a ${ours}, but the schema in the registry has a ${theirs}.`);
}
function decimalSchema(scale) {
	return {
		type: "bytes",
		name: LOGICAL.decimal,
		version: 1,
		parameters: { scale: String(scale) }
	};
}
function isLogicalName(name) {
	return Object.values(LOGICAL).includes(name);
}
// packages/services/connect/src/converters/registry/conform.ts
const NAME_SHOWN_MAX = 100;
const PRIMITIVES = {
	string: { type: "string" },
	boolean: { type: "boolean" },
	int64: { type: "int64" },
	float64: { type: "float64" },
	bytes: { type: "bytes" }
};
function schemaOfPrimitive(value) {
	if (typeof value === "string") return PRIMITIVES.string;
	if (typeof value === "boolean") return PRIMITIVES.boolean;
	if (typeof value === "bigint" || Number.isSafeInteger(value)) return PRIMITIVES.int64;
	if (typeof value === "number") return PRIMITIVES.float64;
	return value instanceof Uint8Array ? PRIMITIVES.bytes : void 0;
}
function conformed(given, schema, rules, depth = 0) {
	const value = given ?? insteadOfNull(schema, rules.usesDefaults || schema.optional !== true);
	if (value === null) return null;
	checkDepth(depth);
	if (schema.type === "struct") {
		if (!isStruct(value)) throw mismatch("a struct", value);
		return Object.fromEntries(schema.fields.map(({ name, schema: own }) => [rules.scrubs ? validName(name, true) : name, inField(name, () => conformed(fieldOf(value, name), own, rules, depth + 1))]));
	}
	if (schema.type === "array") {
		if (!isList(value)) throw mismatch("an array", value);
		return value.map((item) => conformed(item, schema.items, rules, depth + 1));
	}
	if (schema.type !== "map") return schema.name === LOGICAL.decimal ? value : primitive(value, schema.type);
	if (!isMap(value)) throw mismatch("a Map", value);
	const part = (item, own) => conformed(item, own, rules, depth + 1);
	return new Map(Array.from(value, ([key, item]) => [part(key, schema.keys), part(item, schema.values)]));
}
function primitive(value, type) {
	if (type === "float32" || type === "float64") return floatOf(value, type);
	if (type !== "string" && type !== "boolean" && type !== "bytes") return integerOf(value, type);
	if (type === "bytes" ? value instanceof Uint8Array : typeof value === type) return value;
	throw mismatch(type === "bytes" ? "bytes" : `a ${type}`, value);
}
function validName(name, scrubs) {
	if (/^[A-Za-z_]\w*$/.test(name)) return name;
	if (scrubs) return name.replace(/\W/g, "_").replace(/^(?=\d|$)/, "x");
	throw new DataError(`The name ${JSON.stringify(name.slice(0, NAME_SHOWN_MAX))} has other characters than letters, digits and _. Set scrub.invalid.names=true.`);
}
function schemaKey(schema) {
	return JSON.stringify(schema, (_name, part) => typeof part === "bigint" ? `${part}n` : part instanceof Map ? [...part] : part);
}
export { AVRO_LOGICAL, BUILT_IN_PLUGINS, COMMON_FIELDS, CONVERTER_TYPES, ConfigError, DAY_MS, DataError, DependencyError, Extent, LOGICAL, RetriableError, SINK_FIELDS, SOURCE_FIELDS, STRATEGY, SinkDriver, SourceDriver, UnmappableError, allowedPath, arrayMapping, attributesOf, checkConfig, checkDepth, checkPattern, checkTopic, checkUnits, clientOptions, compilePattern, configOf, conformed, createChain, dateOf, decimalBytes, decimalFromBytes, decimalSchema, decimalText, defineConverter, defineHeaderConverter, definePredicate, defineSink, defineSource, defineTransform, defined, ensureTopic, entriesMapping, entriesOf, factsOf, field, fieldOf, findConnector, findPlugin, floatOf, hider, ifMappable, inField, isDependencyError, isList, isLogicalName, isMap, isStruct, levelLogger, loadPlugins, logRecord, mayPass, mismatch, offsetKey, parseConfig, parseJson, parseNode, primitiveMapping, problemOf, read, readValue, schemaKey, schemaOfPrimitive, sinkGroup, startWorker, stringifyJson, structMapping, textAttribute, textOf, timeKindOf, timeSchema, timeToMs, topicSpec, traceOf, unless, utf8Text, validName, waitMs, wholeNumber, withFacts, workerTopics, write, writeJson };
