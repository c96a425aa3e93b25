import { DECIMAL as DECIMAL$1, MalformedBytesError, NUMBER_LENGTH_MAX, RecentlyUsed, assert, base64Decode, base64Encode, concatBytes, formatDecimal, getOrCreate, parseDecimal, parseIsoTime, printable, unreachable, unscaledAt, unscaledFromBytes, unscaledToBytes, utf8Decode, utf8Encode } from "./base.js";
import { contextOf, guidText, qualified } from "./registry-client.js";
import { RE2JS, RE2JSException } from "re2js";
// packages/libraries/schemas/src/errors.ts
var SchemaError = class extends Error {
	name = "SchemaError";
};
var MisfitError = class extends Error {
	name = "MisfitError";
	path;
	reason;
	constructor({ path, reason }) {
		super(`${path}: ${reason}`);
		this.path = path;
		this.reason = reason;
	}
};
// packages/libraries/schemas/src/limits.ts
const SCHEMA_LENGTH_MAX = 4194304;
const REFERENCES_MAX = 1e3;
const NAME_LENGTH_MAX = 1024;
const PAYLOAD_BYTES_MAX = 134217728;
const VALIDATION_STEPS_MIN = 2048;
const CODING_STEPS_MIN = 262144;
const DECODING_STEPS_MAX = 16777216;
const COMPARISON_STEPS_MAX = 4e6;
const SAMPLE_VALUES_MAX = 2e3;
// packages/libraries/schemas/src/data/json-value.ts
function isObject(value) {
	if (typeof value !== "object" || value === null) return false;
	return Object.getPrototypeOf(value) === Object.prototype || !Array.isArray(value) && classOf(value) === "Object";
}
function classOf(value) {
	return Object.prototype.toString.call(value).slice(8, -1);
}
function isList(value) {
	return Array.isArray(value);
}
function isNumeric(value) {
	return typeof value === "number" || typeof value === "bigint";
}
function own(object, name) {
	return Object.hasOwn(object, name) ? object[name] : void 0;
}
function put(object, name, value) {
	if (name !== "__proto__") object[name] = value;
	else Object.defineProperty(object, name, {
		value,
		enumerable: true,
		writable: true,
		configurable: true
	});
}
function narrowed(value) {
	return value >= Number.MIN_SAFE_INTEGER && value <= Number.MAX_SAFE_INTEGER ? Number(value) : value;
}
function kindOf(value) {
	if (value === void 0) return "nothing";
	if (value === null) return "null";
	if (value instanceof Uint8Array) return "bytes";
	if (Array.isArray(value)) return "an array";
	if (typeof value === "object") return classOf(value) === "Object" ? "an object" : `a ${classOf(value)}`;
	return typeof value === "bigint" ? "a number" : `a ${typeof value}`;
}
// packages/libraries/schemas/src/data/walk.ts
const NAME_SHOWN_MAX = 100;
const PATH_SHOWN_MAX = 300;
var Walk = class {
	trail = [];
	#steps;
	constructor(steps) {
		this.#steps = steps;
	}
	enter(step) {
		if (this.trail.length >= 200) throw this.misfit(`The data has more than 200 levels.`);
		this.trail.push(step);
	}
	leave() {
		this.trail.pop();
	}
	spend(steps) {
		this.#steps -= steps;
		if (this.#steps < 0) throw this.misfit("The data takes too many steps for its size. Simplify the schema.");
	}
	grant(steps) {
		this.#steps += steps;
	}
	misfit(reason) {
		return new MisfitError({
			path: pathOf(this.trail),
			reason
		});
	}
	expected(what, value) {
		return this.misfit(`Expected ${what}, but found ${kindOf(value)}.`);
	}
};
function validationSteps(payload) {
	return VALIDATION_STEPS_MIN + 32 * payload.length;
}
function decodingSteps(payload) {
	return Math.min(DECODING_STEPS_MAX, CODING_STEPS_MIN + 32 * payload.length);
}
function nameSteps(name) {
	return 1 + (name.length >> 4);
}
function misfitOf(check) {
	try {
		check();
		return;
	} catch (error) {
		if (error instanceof MisfitError) return {
			path: error.path,
			reason: error.reason
		};
		throw error;
	}
}
function quoted(name) {
	return printable(JSON.stringify(name.length > NAME_SHOWN_MAX ? `${name.slice(0, NAME_SHOWN_MAX)}…` : name));
}
function pathOf(trail) {
	return trail.reduce(pathTo, "$");
}
function pathTo(path, step) {
	if (typeof step === "number") return shortened(`${path}[${step}]`);
	return shortened(step.length <= NAME_SHOWN_MAX && /^[A-Za-z_]\w*$/.test(step) ? `${path}.${step}` : `${path}[${quoted(step)}]`);
}
function pathToAll(path) {
	return shortened(`${path}[*]`);
}
function shortened(path) {
	return path.length > PATH_SHOWN_MAX ? `${path.slice(0, PATH_SHOWN_MAX / 3)}…${path.slice(-150)}` : path;
}
// packages/libraries/schemas/src/data/scalars.ts
const INT32 = {
	name: "an integer of 32 bits",
	start: -(2 ** 31),
	end: 2 ** 31
};
const INT64 = {
	name: "an integer of 64 bits",
	start: -(2 ** 63),
	end: 2 ** 63
};
const UINT32 = {
	name: "an unsigned integer of 32 bits",
	start: 0,
	end: 2 ** 32
};
const UINT64 = {
	name: "an unsigned integer of 64 bits",
	start: 0,
	end: 2 ** 64
};
function asInteger(given, { start, end }) {
	const value = typeof given === "string" && /^-?\d{1,20}$/.test(given) ? BigInt(given) : given;
	if (typeof value === "bigint") return value >= start && value < end ? narrowed(value) : void 0;
	return typeof value === "number" && Number.isSafeInteger(value) && value >= start && value < end ? value : void 0;
}
function integerOf(value, range, walk) {
	const integer = asInteger(value, range);
	if (integer !== void 0) return integer;
	throw isNumeric(value) ? walk.misfit(`The number is not ${range.name}.`) : walk.expected(range.name, value);
}
function asFloat(value) {
	if (isNumeric(value)) return Number(value);
	if (typeof value !== "string" || value.length > 1e3) return void 0;
	return /^(NaN|-?Infinity)$/.test(value) || DECIMAL$1.test(value) ? Number(value) : void 0;
}
function floatOf(value, bits, walk) {
	const float = asFloat(value);
	if (float === void 0) throw walk.expected("a number", value);
	if (bits === 32 && Number.isFinite(float) && !Number.isFinite(Math.fround(float))) throw walk.misfit("The number is too large for a float of 32 bits.");
	return float;
}
function floatJson(value, bits) {
	if (!Number.isFinite(value)) return String(value);
	if (bits === 64 || value === 0) return value;
	for (let digits = 6; digits < 9; digits++) {
		const short = Number(value.toPrecision(digits));
		if (Math.fround(short) === value) return short;
	}
	return Number(value.toPrecision(9));
}
function bytesOf(value, walk) {
	if (value instanceof Uint8Array) return value;
	if (typeof value !== "string") throw walk.expected("bytes in base64", value);
	const standard = value.replaceAll("-", "+").replaceAll("_", "/");
	try {
		return base64Decode(standard.padEnd(Math.ceil(standard.length / 4) * 4, "="));
	} catch (error) {
		throw error instanceof MalformedBytesError ? walk.misfit("The string is not base64.") : error;
	}
}
function decimalOf(value, walk) {
	const decimal = typeof value === "string" || isNumeric(value) ? parseDecimal(String(value)) : void 0;
	if (decimal === void 0 || Math.abs(decimal.scale) > 1e3) throw walk.misfit(`Expected a decimal such as "12.50", with at most ${NUMBER_LENGTH_MAX} digits.`);
	return decimal;
}
// packages/libraries/schemas/src/data/source.ts
const SHORT_BYTES_MAX = 12;
const FLOAT_BYTES = /* @__PURE__ */ new Uint8Array(8);
const FLOAT_VIEW = new DataView(FLOAT_BYTES.buffer);
var Source = class extends Walk {
	#bytes;
	position = 0;
	end;
	high = 0;
	constructor(bytes, steps) {
		super(steps);
		this.#bytes = bytes;
		this.end = bytes.length;
	}
	byte() {
		return this.#bytes[this.skip(1)];
	}
	varint() {
		let low = 0;
		let high = 0;
		for (let shift = 0; shift < 70; shift += 7) {
			const byte = this.byte();
			const bits = byte & 127;
			if (shift < 32) low |= bits << shift;
			if (shift >= 28) high |= shift === 28 ? bits >> 4 : bits << shift - 32;
			if (byte < 128) {
				this.high = high >>> 0;
				return low >>> 0;
			}
		}
		throw this.misfit("A number has more than 10 bytes.");
	}
	zigzag() {
		const low = this.varint();
		const { high } = this;
		const sign = -(low & 1);
		if (high === 0) return low >>> 1 ^ sign;
		return joined(((low >>> 1 | high << 31) ^ sign) >>> 0, high >>> 1 ^ sign);
	}
	fixed32() {
		return this.#load(4).getInt32(0, true);
	}
	float() {
		return this.#load(4).getFloat32(0, true);
	}
	double() {
		return this.#load(8).getFloat64(0, true);
	}
	bytes(count) {
		const start = this.skip(count);
		return this.#bytes.subarray(start, start + count);
	}
	string(count) {
		const start = this.skip(count);
		if (count > SHORT_BYTES_MAX) return this.#decode(start);
		let text = "";
		for (let at = start; at < this.position; at++) {
			const byte = this.#bytes[at];
			if (byte >= 128) return this.#decode(start);
			text += String.fromCharCode(byte);
		}
		return text;
	}
	skipString(count) {
		const start = this.skip(count);
		let bits = 0;
		for (let at = start; at < this.position; at++) bits |= this.#bytes[at];
		if (bits >= 128) this.#decode(start);
	}
	skip(count) {
		const start = this.position;
		if (count > this.end - start) throw this.misfit("The data ends too early.");
		this.position = start + count;
		return start;
	}
	#load(count) {
		const start = this.skip(count);
		for (let index = 0; index < count; index++) FLOAT_BYTES[index] = this.#bytes[start + index];
		return FLOAT_VIEW;
	}
	#decode(start) {
		try {
			return utf8Decode(this.#bytes.subarray(start, this.position));
		} catch (error) {
			throw error instanceof TypeError ? this.misfit("The string is not UTF-8.") : error;
		}
	}
};
function joined(low, high) {
	if (Math.abs(high) < 2 ** 20) return high * 2 ** 32 + low;
	return narrowed((BigInt(high) << 32n) + BigInt(low));
}
// packages/libraries/schemas/src/data/time-text.ts
const DAY_SECONDS = 86400;
const DAYS_START = -719528;
const DAYS_END = 2932897;
function dateText(days) {
	if (!(days >= DAYS_START && days < DAYS_END)) return void 0;
	const era = Math.floor((days + 719468) / 146097);
	const ofEra = days + 719468 - era * 146097;
	const years = Math.floor((ofEra - Math.floor(ofEra / 1460) + Math.floor(ofEra / 36524) - Math.floor(ofEra / 146096)) / 365);
	const ofYear = ofEra - (365 * years + Math.floor(years / 4) - Math.floor(years / 100));
	const months = Math.floor((5 * ofYear + 2) / 153);
	const year = era * 400 + years + (months >= 10 ? 1 : 0);
	const day = ofYear - Math.floor((153 * months + 2) / 5) + 1;
	return `${String(year).padStart(4, "0")}-${two((months + 2) % 12 + 1)}-${two(day)}`;
}
function clockText({ seconds, nanos }, places) {
	if (seconds < 0 || seconds >= DAY_SECONDS) return void 0;
	const minutes = Math.floor(seconds / 60);
	return `${two(Math.floor(minutes / 60))}:${two(minutes % 60)}:${two(seconds % 60)}${fractionText(nanos, places)}`;
}
function timestampText({ seconds, nanos }, places) {
	const days = Math.floor(seconds / DAY_SECONDS);
	const date = dateText(days);
	return date && `${date}T${clockText({
		seconds: seconds - days * DAY_SECONDS,
		nanos
	}, places)}`;
}
function fractionText(nanos, places) {
	return places === 0 ? "" : `.${String(1e9 + nanos).slice(1, 1 + places)}`;
}
function parseTimestamp(text) {
	const [fraction = "", places = ""] = /[.,](\d{1,9})(?!\d)/.exec(text) ?? [];
	const time = parseIsoTime(text);
	if (time === void 0 || fraction === "" && /[.,]/.test(text)) return void 0;
	return {
		seconds: (parseIsoTime(text.replace(fraction, "")) ?? time).unixMs / 1e3,
		nanos: Number(places.padEnd(9, "0"))
	};
}
function two(value) {
	return value < 10 ? `0${value}` : `${value}`;
}
// packages/libraries/schemas/src/avro/logical.ts
const DURATION_PARTS = [
	"months",
	"days",
	"milliseconds"
];
const TIME_EXAMPLES = {
	date: "2026-01-31",
	time: "14:30:00",
	timestamp: "2026-01-31T14:30:00Z",
	"local-timestamp": "2026-01-31T14:30:00"
};
function logicalOf(kind, properties, size) {
	const name = own(properties, "logicalType");
	if (typeof name !== "string") return void 0;
	if (name === "decimal" && (kind === "bytes" || kind === "fixed")) return decimalType(properties, size);
	if (name === "uuid" && size === 16 || name === "duration" && size === 12) return { kind: name };
	if (kind === "int" && name === "date") return { kind: "date" };
	if (kind === "int" && name === "time-millis") return {
		kind: "time",
		places: 3
	};
	if (kind !== "long") return void 0;
	if (name === "time-micros") return {
		kind: "time",
		places: 6
	};
	const [, local, unit] = /^(local-)?timestamp-(millis|micros|nanos)$/.exec(name) ?? [];
	if (unit === void 0) return void 0;
	return {
		kind: local ? "local-timestamp" : "timestamp",
		places: unit === "millis" ? 3 : unit === "micros" ? 6 : 9
	};
}
function decimalType(properties, size) {
	const precision = own(properties, "precision");
	const scale = own(properties, "scale") ?? 0;
	if (typeof precision !== "number" || typeof scale !== "number") return void 0;
	const precisionMax = size === void 0 ? Number.POSITIVE_INFINITY : Math.floor((8 * size - 1) * Math.log10(2));
	return Number.isInteger(precision) && Number.isInteger(scale) && precision > 0 && scale >= 0 && scale <= Math.min(precision, 1e3) && (size ?? 0) <= 1e3 && precision <= precisionMax ? {
		kind: "decimal",
		precision,
		scale
	} : void 0;
}
function timeJson(value, logical) {
	if (!("places" in logical)) return dateText(Number(value)) ?? value;
	const instant = instantOf(value, logical.places);
	if (logical.kind === "time") return clockText(instant, logical.places) ?? value;
	const text = timestampText(instant, logical.places);
	if (text === void 0) return value;
	return logical.kind === "timestamp" ? `${text}Z` : text;
}
function instantOf(value, places) {
	const perSecond = 10 ** places;
	const rest = typeof value === "number" ? value % perSecond : Number(value % BigInt(perSecond));
	const seconds = typeof value === "number" ? (value - rest) / perSecond : Number(value / BigInt(perSecond));
	const nanosEach = 1e9 / perSecond;
	return rest < 0 ? {
		seconds: seconds - 1,
		nanos: (rest + perSecond) * nanosEach
	} : {
		seconds,
		nanos: rest * nanosEach
	};
}
function bytesJson(bytes, logical, walk) {
	if (logical.kind === "uuid") return guidText(bytes);
	if (logical.kind === "decimal") {
		if (bytes.length > 1e3) throw walk.misfit(`The decimal has more than ${NUMBER_LENGTH_MAX} bytes.`);
		walk.spend(logical.scale >> 2);
		return formatDecimal({
			unscaled: unscaledFromBytes(bytes),
			scale: logical.scale
		});
	}
	const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
	return Object.fromEntries(DURATION_PARTS.map((name, index) => [name, view.getUint32(4 * index, true)]));
}
function rawOf$1(value, type, logical, walk) {
	if (value instanceof Uint8Array) return value;
	if (logical.kind === "decimal") return decimalBytes(value, logical, type.kind === "fixed" ? type.size : 1, walk);
	if (logical.kind === "duration") return durationBytes(value, walk);
	if (logical.kind === "uuid") {
		if (typeof value === "string" && /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value)) return Uint8Array.from(value.match(/[\da-f]{2}/gi) ?? [], (hex) => Number.parseInt(hex, 16));
		throw walk.misfit("Expected a UUID such as \"123e4567-e89b-12d3-a456-426614174000\".");
	}
	if (typeof value !== "string") return value;
	const instant = parseTimestamp(logical.kind === "time" ? `1970-01-01T${value}` : value);
	if (instant === void 0 || logical.kind === "date" && value.length !== 10) throw walk.misfit(`Expected a number, or a ${logical.kind} such as "${TIME_EXAMPLES[logical.kind]}".`);
	if (!("places" in logical)) return instant.seconds / 86400;
	const part = instant.nanos / 10 ** (9 - logical.places);
	if (!Number.isInteger(part)) throw walk.misfit(`The time has more than the ${logical.places} places of its type.`);
	return narrowed(BigInt(instant.seconds) * 10n ** BigInt(logical.places) + BigInt(part));
}
function decimalBytes(value, type, lengthMin, walk) {
	const unscaled = unscaledAt(decimalOf(value, walk), type.scale);
	if (unscaled === void 0) throw walk.misfit(`The decimal has more than the ${type.scale} places of its type.`);
	if (String(unscaled < 0n ? -unscaled : unscaled).length > type.precision) throw walk.misfit(`The decimal has more than the ${type.precision} digits of its type.`);
	return unscaledToBytes(unscaled, lengthMin);
}
function durationBytes(value, walk) {
	if (!isObject(value) || Object.keys(value).some((name) => !DURATION_PARTS.includes(name))) throw walk.misfit("Expected an object with months, days and milliseconds.");
	const view = /* @__PURE__ */ new DataView(/* @__PURE__ */ new ArrayBuffer(12));
	for (const [index, name] of DURATION_PARTS.entries()) view.setUint32(4 * index, Number(integerOf(own(value, name) ?? 0, UINT32, walk)), true);
	return new Uint8Array(view.buffer);
}
function logicalSample({ kind }) {
	if (kind === "decimal") return "0";
	if (kind === "uuid") return "00000000-0000-0000-0000-000000000000";
	return kind === "duration" ? {
		months: 0,
		days: 0,
		milliseconds: 0
	} : TIME_EXAMPLES[kind];
}
// packages/libraries/schemas/src/avro/types.ts
function typeName(type) {
	return "name" in type ? type.name : type.kind;
}
function shortName(name) {
	return name.slice(name.lastIndexOf(".") + 1);
}
function namespaceOf(name) {
	return name.slice(0, Math.max(0, name.lastIndexOf(".")));
}
function jsonKind({ kind, logical }) {
	if (logical !== void 0) return logical.kind === "duration" ? "object" : "string";
	if (kind === "null" || kind === "boolean" || kind === "array") return kind;
	if (kind === "int" || kind === "long" || kind === "float" || kind === "double") return "number";
	return kind === "record" || kind === "map" ? "object" : "string";
}
// packages/libraries/schemas/src/avro/decode.ts
function decodeAvro(type, payload, result) {
	const source = new Source(payload, result === "none" ? validationSteps(payload) : decodingSteps(payload));
	const value = type.kind === "bytes" ? readBytes(type, payload.length, source, result) : read(type, source, result);
	const left = source.end - source.position;
	if (left > 0) throw source.misfit(`The value is followed by ${left} more ${left === 1 ? "byte" : "bytes"}.`);
	return value;
}
function read(type, source, result) {
	switch (type.kind) {
		case "string": return readString(source, result);
		case "int":
		case "long": {
			const value = source.zigzag();
			if (type.kind === "int" && source.high !== 0) throw source.misfit("The int has more than 32 bits.");
			return result === "json" && type.logical !== void 0 ? timeJson(value, type.logical) : value;
		}
		case "union": return readUnion(type, source, result);
		case "record": return readRecord(type, source, result);
		case "null": return null;
		case "double": return result === "json" ? floatJson(source.double(), 64) : source.double();
		case "float": return result === "json" ? floatJson(source.float(), 32) : source.float();
		case "boolean": {
			const byte = source.byte();
			if (byte > 1) throw source.misfit("The byte of a boolean must be 0 or 1.");
			return byte === 1;
		}
		case "enum": {
			const symbol = type.symbols[Number(source.zigzag())];
			if (symbol === void 0) throw source.misfit("The enum has no symbol with this index.");
			source.spend(nameSteps(symbol));
			return symbol;
		}
		case "array":
		case "map": return readCollection(type, source, result);
		case "bytes":
		case "fixed": return readBytes(type, type.kind === "fixed" ? type.size : readLength$1(source), source, result);
		default: return unreachable(type);
	}
}
function readBytes({ logical }, count, source, result) {
	const bytes = source.bytes(count);
	if (result !== "json") return bytes;
	return logical === void 0 ? base64Encode(bytes) : bytesJson(bytes, logical, source);
}
function readRecord({ fields }, source, result) {
	const record = result === "none" ? null : {};
	source.spend(8);
	for (const { name, type } of fields) {
		source.enter(name);
		source.spend(nameSteps(name));
		const value = read(type, source, result);
		if (record !== null) put(record, name, value);
		source.leave();
	}
	return record;
}
function readUnion(union, source, result) {
	const branch = union.branches[Number(source.zigzag())];
	if (branch === void 0) throw source.misfit("The union has no branch with this index.");
	const value = read(branch, source, result);
	if (value === null || !union.isChoice || result === "none") return value;
	if (result === "json" && !union.isAmbiguous && !looksForeign(branch, value)) return value;
	source.spend(8 + nameSteps(typeName(branch)));
	return { [typeName(branch)]: value };
}
function looksForeign({ kind, logical }, value) {
	if (kind === "float" || kind === "double") return typeof value === "string";
	return logical !== void 0 && (typeof value === "number" || typeof value === "bigint");
}
function readCollection({ kind, items }, source, result) {
	const list = [];
	const map = {};
	source.spend(8);
	let index = 0;
	for (let count = readCount(source); count > 0; count = readCount(source)) {
		if (count > source.end - source.position && takesBytes(kind, items)) throw source.misfit("The data ends too early.");
		source.spend(count);
		for (const end = index + count; index < end; index++) {
			const key = kind === "map" ? source.string(readLength$1(source)) : index;
			source.enter(key);
			const value = read(items, source, result);
			source.leave();
			if (result === "none") continue;
			if (typeof key === "string") put(map, key, value);
			else list.push(value);
		}
	}
	return kind === "map" ? map : list;
}
function takesBytes(kind, items) {
	return kind === "map" || items.kind !== "null" && items.kind !== "record" && items.kind !== "fixed";
}
function readCount(source) {
	const count = Number(source.zigzag());
	if (count < 0) readLength$1(source);
	return Math.abs(count);
}
function readString(source, result) {
	if (result !== "none") return source.string(readLength$1(source));
	source.skipString(readLength$1(source));
	return null;
}
function readLength$1(source) {
	const length = source.zigzag();
	if (length < 0) throw source.misfit("A length is negative.");
	return Number(length);
}
// packages/libraries/schemas/src/data/sink.ts
const SCRATCH = /* @__PURE__ */ new Uint8Array(8);
const SCRATCH_VIEW = new DataView(SCRATCH.buffer);
var Sink = class extends Walk {
	#bytes = /* @__PURE__ */ new Uint8Array(64);
	position = 0;
	constructor() {
		super(CODING_STEPS_MIN);
	}
	byte(value) {
		const at = this.#reserve(1);
		this.#bytes[at] = value;
	}
	varint(value) {
		if (typeof value === "number" && value >= 0) {
			let rest = value;
			for (; rest >= 128; rest = Math.floor(rest / 128)) this.byte(rest % 128 + 128);
			this.byte(rest);
			return;
		}
		let rest = BigInt.asUintN(64, BigInt(value));
		for (; rest >= 128n; rest >>= 7n) this.byte(Number(rest & 127n) + 128);
		this.byte(Number(rest));
	}
	zigzag(value) {
		if (typeof value === "number" && Math.abs(value) < 2 ** 52) this.varint(value < 0 ? -2 * value - 1 : 2 * value);
		else this.varint(BigInt(value) << 1n ^ BigInt(value) >> 63n);
	}
	fixed32(value) {
		SCRATCH_VIEW.setInt32(0, value, true);
		this.#store(4);
	}
	fixed64(value) {
		SCRATCH_VIEW.setBigInt64(0, BigInt(value), true);
		this.#store(8);
	}
	float(value) {
		SCRATCH_VIEW.setFloat32(0, value, true);
		this.#store(4);
	}
	double(value) {
		SCRATCH_VIEW.setFloat64(0, value, true);
		this.#store(8);
	}
	bytes(value) {
		const at = this.#reserve(value.length);
		this.#bytes.set(value, at);
	}
	utf8(value) {
		if (typeof value !== "string") throw this.expected("a string", value);
		const bytes = utf8Encode(value);
		if (bytes.length !== value.length && /\p{Cs}/u.test(value)) throw this.misfit("The string has half of a surrogate pair, which UTF-8 cannot hold.");
		return bytes;
	}
	prefixLength(start) {
		const end = this.position;
		this.varint(end - start);
		const count = this.position - end;
		for (let index = 0; index < count; index++) SCRATCH[index] = this.#bytes[end + index];
		this.#bytes.copyWithin(start + count, start, end);
		for (let index = 0; index < count; index++) this.#bytes[start + index] = SCRATCH[index];
	}
	isZeroFrom(start) {
		for (let at = start; at < this.position; at++) if (this.#bytes[at] !== 0) return false;
		return true;
	}
	finish() {
		return this.#bytes.slice(0, this.position);
	}
	#store(count) {
		const at = this.#reserve(count);
		for (let index = 0; index < count; index++) this.#bytes[at + index] = SCRATCH[index];
	}
	#reserve(count) {
		const start = this.position;
		this.position += count;
		if (this.position > this.#bytes.length) {
			if (this.position > 134217728) throw this.misfit(`The data has more than ${PAYLOAD_BYTES_MAX} bytes.`);
			const grown = new Uint8Array(Math.min(PAYLOAD_BYTES_MAX, Math.max(this.position, 4 * this.#bytes.length)));
			grown.set(this.#bytes);
			this.#bytes = grown;
		}
		return start;
	}
};
// packages/libraries/schemas/src/avro/encode.ts
const STEPS_PER_VALUE = 256;
function encodeAvro(type, value, form) {
	const sink = new Sink();
	if (type.kind !== "bytes") write(type, value, sink, form);
	else sink.bytes(bytesOf(type.logical === void 0 ? value : rawOf$1(value, type, type.logical, sink), sink));
	return sink.finish();
}
function write(type, given, sink, origin) {
	if (origin === "default") sink.spend(1);
	else sink.grant(STEPS_PER_VALUE);
	const value = origin === "json" && type.logical !== void 0 ? rawOf$1(given, type, type.logical, sink) : given;
	switch (type.kind) {
		case "null":
			if (value !== null) throw sink.expected("null", value);
			return;
		case "boolean":
			if (typeof value !== "boolean") throw sink.expected("a boolean", value);
			sink.byte(Number(value));
			return;
		case "int":
		case "long":
			sink.zigzag(integerOf(value, type.kind === "int" ? INT32 : INT64, sink));
			return;
		case "float":
			sink.float(floatOf(value, 32, sink));
			return;
		case "double":
			sink.double(floatOf(value, 64, sink));
			return;
		case "string":
		case "bytes":
			writeSized(type.kind === "string" ? sink.utf8(value) : bytesOf(value, sink), sink);
			return;
		case "fixed": {
			const bytes = bytesOf(value, sink);
			if (bytes.length !== type.size) throw sink.misfit(`Expected ${type.size} bytes, but found ${bytes.length}.`);
			sink.bytes(bytes);
			return;
		}
		case "enum": {
			const index = typeof value === "string" ? type.indexes.get(value) : void 0;
			if (index === void 0) throw sink.misfit(`Expected one of the symbols ${listed(type.symbols)}.`);
			sink.zigzag(index);
			return;
		}
		case "array":
		case "map":
			writeCollection(type, value, sink, origin);
			return;
		case "record":
			writeRecord(type, value, sink, origin);
			return;
		case "union": {
			const [branch, inner] = branchOf(type, value, sink, origin);
			sink.zigzag(type.indexes.get(typeName(branch)) ?? 0);
			write(branch, inner, sink, origin);
			return;
		}
		default: unreachable(type);
	}
}
function writeSized(bytes, sink) {
	sink.zigzag(bytes.length);
	sink.bytes(bytes);
}
function writeCollection({ kind, items }, value, sink, origin) {
	const entries = kind === "array" ? isList(value) && [...value.entries()] : isObject(value) && Object.entries(value);
	if (entries === false) throw sink.expected(kind === "array" ? "an array" : "an object", value);
	if (entries.length > 0) sink.zigzag(entries.length);
	for (const [key, item] of entries) {
		sink.enter(key);
		if (kind === "map") writeSized(sink.utf8(key), sink);
		write(items, item, sink, origin);
		sink.leave();
	}
	sink.byte(0);
}
function writeRecord(record, value, sink, origin) {
	if (!isObject(value)) throw sink.expected("an object", value);
	const unknown = unknownField(record, value);
	if (unknown !== void 0) throw sink.misfit(`The record ${quoted(record.name)} has no field ${quoted(unknown)}.`);
	for (const field of record.fields) {
		sink.enter(field.name);
		const given = own(value, field.name);
		if (given !== void 0) write(field.type, given, sink, origin);
		else if (field.default !== void 0) write(field.type, field.default, sink, "default");
		else if (takesNull$1(field.type)) write(field.type, null, sink, "default");
		else throw sink.misfit("The field is missing, and it has no default.");
		sink.leave();
	}
}
function unknownField({ fieldsByName }, value) {
	return Object.keys(value).find((name) => !fieldsByName.has(name) && value[name] !== void 0);
}
function takesNull$1(type) {
	return type.kind === "null" || type.kind === "union" && type.indexes.has("null");
}
function branchOf(union, value, sink, origin) {
	const wrapped = unwrapped(union, value);
	const expectsWrapper = origin === "json" ? union.isAmbiguous : union.isChoice;
	if (wrapped !== void 0 && expectsWrapper) return wrapped;
	sink.spend(union.branches.length);
	const others = union.branches.filter(({ kind }) => kind !== "null");
	const plain = union.branches.find((branch) => suits(branch, value, sink, 0));
	if (plain !== void 0) return [plain, value];
	if (wrapped !== void 0) return wrapped;
	const alike = others.length === 1 ? others : others.filter((branch) => hasKind(branch, value));
	if (alike[0] !== void 0 && alike.length === 1) return [alike[0], value];
	throw sink.misfit(`Expected one of the types ${listed([...union.indexes.keys()])}, but found ${kindOf(value)}.`);
}
function unwrapped({ branches, indexes }, value) {
	if (!isObject(value)) return void 0;
	const [name = "", other] = Object.keys(value);
	const branch = other === void 0 ? branches[indexes.get(name) ?? -1] : void 0;
	return branch && [branch, value[name]];
}
function suits(type, value, sink, depth) {
	if (type.kind === "union") {
		sink.spend(type.branches.length);
		return unwrapped(type, value) !== void 0 || type.branches.some((branch) => suits(branch, value, sink, depth));
	}
	if (value instanceof Uint8Array) return type.kind === "bytes" || type.kind === "fixed" && type.size === value.length;
	if (!hasKind(type, value)) return false;
	if (type.logical !== void 0) return true;
	if (type.kind === "int" || type.kind === "long") return asInteger(value, type.kind === "int" ? INT32 : INT64) !== void 0;
	if (type.kind === "float") return Math.fround(asFloat(value) ?? 0) === value;
	if (type.kind === "enum") return type.indexes.has(String(value));
	if (!isObject(value) || depth > 0) return true;
	const values = Object.values(value);
	sink.spend(values.length >> 4);
	if (type.kind === "map") return values.length !== 1 || suits(type.items, values[0], sink, 1);
	if (type.kind !== "record" || unknownField(type, value) !== void 0) return false;
	sink.spend(type.fields.length);
	return type.fields.every((field) => own(value, field.name) !== void 0 || field.default !== void 0 || takesNull$1(field.type));
}
function hasKind(type, value) {
	const kind = jsonKind(type);
	if (kind === "null") return value === null;
	if (kind === "number") return isNumeric(value);
	if (kind === "array") return isList(value);
	return kind === "object" ? isObject(value) : typeof value === kind;
}
function listed(names) {
	return names.slice(0, 10).map(quoted).join(", ") + (names.length > 10 ? " and more" : "");
}
// packages/libraries/schemas/src/data/json-text.ts
var JsonTextError = class extends Error {
	name = "JsonTextError";
};
const SUSPECT = /\d{16}|\d[eE]\+?\d{3}/;
const NUMBER = /-?(?:0|[1-9]\d*)(\.\d+)?([eE][+-]?\d+)?/y;
const WORDS = [
	["true", true],
	["false", false],
	["null", null]
];
function parseJson(marked) {
	const text = marked.charCodeAt(0) === 65279 ? marked.slice(1) : marked;
	if (!SUSPECT.test(text)) try {
		const value = JSON.parse(text);
		if (text.length <= 400 || isShallow(value, 0)) return value;
	} catch (error) {
		if (!(error instanceof SyntaxError)) throw error;
	}
	return new Parser$3(text).document();
}
function jsonText(value, order = "given") {
	if (isList(value)) return `[${value.map((item) => jsonText(item, order)).join(",")}]`;
	if (typeof value === "bigint") return String(value);
	if (!isObject(value)) return JSON.stringify(value);
	return `{${(order === "sorted" ? Object.keys(value).sort() : Object.keys(value)).map((name) => `${JSON.stringify(name)}:${jsonText(value[name] ?? null, order)}`).join(",")}}`;
}
function placeIn(text, at) {
	const lines = text.slice(0, at).split(/\r\n|\r|\n/);
	return `line ${lines.length}, column ${(lines.at(-1) ?? "").length + 1}`;
}
function isShallow(value, depth) {
	if (typeof value !== "object" || value === null) return true;
	return depth < 200 && (isList(value) ? value : Object.values(value)).every((part) => isShallow(part, depth + 1));
}
var Parser$3 = class {
	#text;
	#at = 0;
	constructor(text) {
		this.#text = text;
	}
	document() {
		const value = this.#value(0);
		if (this.#next() !== "") throw this.#error("expected the end of the text");
		return value;
	}
	#value(depth) {
		const first = this.#next();
		if (first === "\"") return this.#string();
		if (first === "[") {
			const list = [];
			this.#each("]", depth, () => list.push(this.#value(depth + 1)));
			return list;
		}
		if (first === "{") {
			const object = {};
			this.#each("}", depth, () => {
				if (this.#next() !== "\"") throw this.#error("expected a name in double quotes");
				const name = this.#string();
				if (!this.#takes(":")) throw this.#error("expected a colon");
				put(object, name, this.#value(depth + 1));
			});
			return object;
		}
		const word = WORDS.find(([text]) => this.#text.startsWith(text, this.#at));
		if (word === void 0) return this.#number();
		this.#at += word[0].length;
		return word[1];
	}
	#each(closing, depth, read) {
		if (depth >= 200) throw this.#error(`it has more than 200 levels`);
		this.#at++;
		if (this.#takes(closing)) return;
		do
			read();
		while (this.#takes(","));
		if (!this.#takes(closing)) throw this.#error(`expected a comma or ${closing}`);
	}
	#string() {
		const text = this.#text;
		let end = this.#at + 1;
		while (end < text.length && text[end] !== "\"") end += text[end] === "\\" ? 2 : 1;
		try {
			const value = JSON.parse(text.slice(this.#at, end + 1));
			this.#at = end + 1;
			return value;
		} catch (error) {
			if (!(error instanceof SyntaxError)) throw error;
			throw this.#error("the string has no end, a control character or an invalid escape");
		}
	}
	#number() {
		NUMBER.lastIndex = this.#at;
		const [literal, places, exponent] = NUMBER.exec(this.#text) ?? [];
		if (literal === void 0) throw this.#error("expected a value");
		const isLong = literal.length > 15 && places === void 0 && exponent === void 0;
		if (literal.length > 1e3 || !isLong && !Number.isFinite(Number(literal))) throw this.#error("the number is too large");
		this.#at += literal.length;
		return isLong ? narrowed(BigInt(literal)) : Number(literal);
	}
	#takes(character) {
		if (this.#next() !== character) return false;
		this.#at++;
		return true;
	}
	#next() {
		for (;; this.#at++) {
			const character = this.#text.charAt(this.#at);
			if (character !== " " && character !== "\n" && character !== "\r" && character !== "	") return character;
		}
	}
	#error(problem) {
		return new JsonTextError(`not valid JSON at ${placeIn(this.#text, this.#at)}: ${problem}`);
	}
};
// packages/libraries/schemas/src/schema-text.ts
function schemaJson(text) {
	try {
		return parseJson(text);
	} catch (error) {
		throw error instanceof JsonTextError ? new SchemaError(`The schema is ${error.message}.`) : error;
	}
}
function inReference(name, work) {
	try {
		return work();
	} catch (error) {
		throw error instanceof SchemaError ? new SchemaError(`Reference ${quoted(name)}: ${error.message}`) : error;
	}
}
// packages/libraries/schemas/src/avro/defaults.ts
function defaultValue(type, json, walk) {
	const value = fitting(type, json, walk);
	if (value !== void 0) return value;
	const names = (type.kind === "union" ? type.branches.slice(0, 10) : [type]).map((part) => quoted(typeName(part)));
	throw walk.misfit(`It must be a value of ${names.join(" or ")}.`);
}
function fitting(type, json, walk) {
	walk.spend(1);
	switch (type.kind) {
		case "null": return json === null ? null : void 0;
		case "boolean": return typeof json === "boolean" ? json : void 0;
		case "string": return typeof json === "string" ? json : void 0;
		case "int":
		case "long": return isNumeric(json) ? asInteger(json, type.kind === "int" ? INT32 : INT64) : void 0;
		case "float":
		case "double": return asFloat(json);
		case "enum": return typeof json === "string" && type.indexes.has(json) ? json : void 0;
		case "bytes":
		case "fixed":
			if (typeof json !== "string" || type.kind === "fixed" && json.length !== type.size) return void 0;
			walk.spend(json.length >> 2);
			return /[\u0100-\uffff]/.test(json) ? void 0 : Uint8Array.from(json, (character) => character.charCodeAt(0));
		case "array": {
			const items = isList(json) ? json.map((item) => fitting(type.items, item, walk)) : void 0;
			return items?.every((item) => item !== void 0) ? items : void 0;
		}
		case "map":
			if (!isObject(json)) return void 0;
			return objectOf(Object.entries(json).map(([key, item]) => [key, fitting(type.items, item, walk)]));
		case "record": {
			if (!isObject(json)) return void 0;
			walk.spend(type.fields.length);
			const given = type.fields.filter((field) => field.defaultJson === void 0 || Object.hasOwn(json, field.name));
			if (given.some(({ name }) => !Object.hasOwn(json, name))) return void 0;
			return objectOf(given.map(({ name, type }) => [name, fitting(type, own(json, name) ?? null, walk)]));
		}
		case "union":
			for (const branch of type.branches) {
				const value = fitting(branch, json, walk);
				if (value !== void 0) return type.isChoice && value !== null ? { [typeName(branch)]: value } : value;
			}
			return;
		default: return unreachable(type);
	}
}
function objectOf(entries) {
	return entries.every((entry) => entry[1] !== void 0) ? Object.fromEntries(entries) : void 0;
}
// packages/libraries/schemas/src/avro/parse.ts
const PRIMITIVES = [
	"null",
	"boolean",
	"int",
	"long",
	"float",
	"double",
	"bytes",
	"string"
];
const NAME = /^[\p{L}_][\p{L}\p{Nd}_]*$/u;
const NAMED_ATTRIBUTES = [
	"type",
	"name",
	"namespace",
	"doc",
	"aliases"
];
function parseAvro({ text, references = [], isRegistered }) {
	const documents = references.map(({ name, text }) => ({
		name,
		json: inReference(name, () => schemaJson(text))
	}));
	const parser = new Parser$2();
	for (const pass of ["names", "references"]) for (const { name, json } of documents) inReference(name, () => parser.document(json, pass));
	const root = parser.document(schemaJson(text), "schema");
	const walk = new Walk(COMPARISON_STEPS_MAX);
	for (const { field, path, isOwn } of parser.defaults) {
		walk.trail.length = 0;
		const misfit = misfitOf(() => {
			field.default = defaultValue(field.type, field.defaultJson ?? null, walk);
		});
		if (misfit !== void 0 && isOwn && isRegistered !== true) throw new SchemaError(`${path}: The default does not fit the type of the field. ${misfit.reason}`);
	}
	return {
		root,
		defined: parser.defined
	};
}
var Parser$2 = class {
	defined = /* @__PURE__ */ new Set();
	defaults = [];
	#types = /* @__PURE__ */ new Map();
	#pass = "names";
	document(json, pass) {
		this.#pass = pass;
		return this.#type(json, {
			namespace: "",
			path: "$"
		});
	}
	#type(json, place) {
		if (typeof json === "string") return this.#byName(json, place);
		if (isList(json)) return this.#union(json, place);
		if (!isObject(json)) throw invalid$1(place, `A type is a name, an object or a list, but this is ${kindOf(json)}.`);
		const kind = own(json, "type");
		if (typeof kind !== "string") throw invalid$1(place, "The attribute \"type\" must be the name of a type.");
		if (kind === "record" || kind === "error" || kind === "enum" || kind === "fixed") return this.#named(json, kind, place);
		if (kind === "array" || kind === "map") {
			const attribute = kind === "array" ? "items" : "values";
			if (own(json, attribute) === void 0) throw invalid$1(place, `The ${kind} lacks "${attribute}".`);
			return {
				kind,
				items: this.#type(json[attribute], {
					...place,
					path: pathToAll(place.path)
				}),
				properties: without(json, ["type", attribute])
			};
		}
		const type = this.#byName(kind, place);
		if ("name" in type) return type;
		const properties = without(json, ["type"]);
		return {
			...type,
			properties,
			logical: logicalOf(type.kind, properties)
		};
	}
	#byName(name, place) {
		const kind = PRIMITIVES.find((primitive) => primitive === name);
		if (kind !== void 0) return {
			kind,
			properties: {},
			logical: void 0
		};
		const found = this.#types.get(fullName(name, place.namespace)) ?? this.#types.get(name);
		if (found !== void 0) return found.type;
		if (this.#pass === "names") return {
			kind: "null",
			properties: {}
		};
		throw invalid$1(place, `The type ${quoted(name)} is not defined. Define it before its use, or add a reference.`);
	}
	#union(list, place) {
		const branches = list.map((json) => this.#type(json, place));
		const indexes = /* @__PURE__ */ new Map();
		for (const [index, branch] of branches.entries()) {
			if (branch.kind === "union") throw invalid$1(place, "A union cannot contain another union directly.");
			if (indexes.has(typeName(branch)) && this.#pass !== "names") throw invalid$1(place, `The union has the type ${quoted(typeName(branch))} twice.`);
			indexes.set(typeName(branch), index);
		}
		return {
			kind: "union",
			branches,
			indexes,
			isChoice: branches.filter(({ kind }) => kind !== "null").length > 1,
			isAmbiguous: new Set(branches.map(jsonKind)).size < branches.length,
			properties: {}
		};
	}
	#named(json, kind, place) {
		const name = definedName(json, place);
		const known = this.#types.get(name);
		if (known !== void 0 && this.defined.has(known.type)) throw invalid$1(place, `The type ${quoted(name)} is defined twice. Use its name the second time.`);
		const isOwn = this.#pass === "schema";
		const type = known === void 0 || isOwn ? namedType(json, kind, name, place) : known.type;
		if (isOwn) this.defined.add(type);
		if (type !== known?.type) this.#types.set(name, {
			type,
			json
		});
		if (type.kind === "record" && this.#types.get(name)?.json === json) this.#fields(type, json, place.path);
		return type;
	}
	#fields(record, json, path) {
		const namespace = namespaceOf(record.name);
		const list = own(json, "fields");
		if (!isList(list)) throw invalid$1({ path }, `The record ${quoted(record.name)} needs the list "fields".`);
		for (const item of list) {
			const field = this.#field(item, {
				namespace,
				path
			});
			if (this.#pass === "names") continue;
			if (record.fieldsByName.has(field.name)) throw invalid$1({ path }, `The record ${quoted(record.name)} has the field ${quoted(field.name)} twice.`);
			record.fields.push(field);
			record.fieldsByName.set(field.name, field);
			if (field.defaultJson !== void 0) this.defaults.push({
				field,
				path: pathTo(path, field.name),
				isOwn: this.#pass === "schema"
			});
		}
	}
	#field(json, around) {
		if (!isObject(json)) throw invalid$1(around, `A field is an object, but this is ${kindOf(json)}.`);
		const name = checkedName(own(json, "name"), "field", around);
		const place = {
			...around,
			path: pathTo(around.path, name)
		};
		if (own(json, "type") === void 0) throw invalid$1(place, "The field lacks \"type\".");
		const order = optionalText(json, "order", place)?.toLowerCase();
		if (order !== void 0 && ![
			"ascending",
			"descending",
			"ignore"
		].includes(order)) throw invalid$1(place, "The order must be ascending, descending or ignore.");
		return {
			name,
			type: this.#type(json["type"], place),
			aliases: texts(json, "aliases", place),
			doc: optionalText(json, "doc", place),
			order: order === "ascending" ? void 0 : order,
			properties: without(json, [
				"name",
				"type",
				"doc",
				"default",
				"order",
				"aliases"
			]),
			defaultJson: own(json, "default"),
			default: void 0
		};
	}
};
function namedType(json, kind, name, place) {
	const named = {
		name,
		aliases: texts(json, "aliases", place).map((alias) => fullName(alias, namespaceOf(name))),
		doc: optionalText(json, "doc", place)
	};
	const rest = (...attributes) => without(json, [...NAMED_ATTRIBUTES, ...attributes]);
	if (kind === "enum") return {
		kind,
		...named,
		...symbolsOf(json, place),
		properties: rest("symbols", "default")
	};
	if (kind !== "fixed") {
		const properties = rest("fields");
		return {
			kind: "record",
			...named,
			isError: kind === "error",
			fields: [],
			fieldsByName: /* @__PURE__ */ new Map(),
			properties
		};
	}
	const size = own(json, "size");
	if (typeof size !== "number" || !Number.isInteger(size) || size < 0 || size >= 2 ** 31) throw invalid$1(place, `The fixed type ${quoted(name)} needs "size", a number of bytes.`);
	const properties = rest("size");
	return {
		kind,
		...named,
		size,
		properties,
		logical: logicalOf(kind, properties, size)
	};
}
function symbolsOf(json, place) {
	if (own(json, "symbols") === void 0) throw invalid$1(place, "The enum needs the list \"symbols\".");
	const symbols = texts(json, "symbols", place).map((symbol) => checkedName(symbol, "symbol", place));
	const indexes = new Map(symbols.map((symbol, index) => [symbol, index]));
	const repeated = symbols.find((symbol, index) => indexes.get(symbol) !== index);
	if (repeated !== void 0) throw invalid$1(place, `The enum has the symbol ${quoted(repeated)} twice.`);
	const fallback = optionalText(json, "default", place);
	if (fallback !== void 0 && !indexes.has(fallback)) throw invalid$1(place, `The default ${quoted(fallback)} is not a symbol of the enum.`);
	return {
		symbols,
		indexes,
		default: fallback
	};
}
function definedName(json, place) {
	const given = own(json, "name");
	if (typeof given !== "string") throw invalid$1(place, `The ${String(json["type"])} lacks "name".`);
	const name = fullName(given, optionalText(json, "namespace", place) ?? place.namespace);
	if (name.length > 1024) throw invalid$1(place, `A name has more than ${NAME_LENGTH_MAX} characters.`);
	checkedName(shortName(name), "type", place);
	if (PRIMITIVES.some((primitive) => primitive === name)) throw invalid$1(place, `The name ${quoted(name)} belongs to a primitive type.`);
	return name;
}
function fullName(name, namespace) {
	if (name.includes(".")) return name.replace(/^\./, "");
	return namespace === "" ? name : `${namespace}.${name}`;
}
function checkedName(name, what, place) {
	if (typeof name !== "string") throw invalid$1(place, `A ${what} lacks "name".`);
	if (name.length > 1024) throw invalid$1(place, `A name has more than ${NAME_LENGTH_MAX} characters.`);
	if (NAME.test(name)) return name;
	throw invalid$1(place, `${quoted(name)} is not a valid ${what} name. Use letters, digits and _, and no digit first.`);
}
function optionalText(json, attribute, place) {
	const value = own(json, attribute) ?? void 0;
	if (value === void 0 || typeof value === "string") return value;
	throw invalid$1(place, `The attribute "${attribute}" must be a string.`);
}
function texts(json, attribute, place) {
	const value = own(json, attribute) ?? [];
	if (isList(value) && value.every((item) => typeof item === "string")) return value;
	throw invalid$1(place, `The attribute "${attribute}" must be a list of strings.`);
}
function without(json, attributes) {
	return Object.fromEntries(Object.entries(json).filter(([name]) => !attributes.includes(name)));
}
function invalid$1({ path }, problem) {
	return new SchemaError(`${path}: ${problem}`);
}
// packages/libraries/schemas/src/avro/print.ts
function printAvro({ root, defined }, order) {
	const unprinted = new Set(defined);
	const names = new Set(Array.from(defined, ({ name }) => name));
	const text = (value) => value === void 0 ? void 0 : jsonText(value, order);
	const extras = (properties) => arranged(Object.keys(properties), order).map((name) => [name, text(properties[name])]);
	const aliases = (names) => ["aliases", names.length === 0 ? void 0 : text(arranged(names, order))];
	function print(type, namespace) {
		if (type.kind === "union") return `[${type.branches.map((branch) => print(branch, namespace)).join(",")}]`;
		if ("name" in type) return unprinted.delete(type) ? definition(type, namespace) : JSON.stringify(reference(type.name, namespace));
		const kind = `"${type.kind}"`;
		if (!("items" in type)) return Object.keys(type.properties).length === 0 ? kind : object([["type", kind], ...extras(type.properties)]);
		const items = [type.kind === "array" ? "items" : "values", print(type.items, namespace)];
		return object([
			["type", kind],
			items,
			...extras(type.properties)
		]);
	}
	function reference(name, namespace) {
		return !name.includes(".") && names.has(`${namespace}.${name}`) ? `.${name}` : relative(name, namespace);
	}
	function definition(type, around) {
		const namespace = namespaceOf(type.name);
		return object([
			["type", text(type.kind === "record" && type.isError ? "error" : type.kind)],
			["name", text(shortName(type.name))],
			["namespace", namespace === around ? void 0 : text(namespace)],
			["doc", text(type.doc)],
			...body(type, namespace),
			...extras(type.properties),
			aliases(type.aliases.map((alias) => alias.includes(".") || namespace === "" ? relative(alias, namespace) : `.${alias}`))
		]);
	}
	function body(type, namespace) {
		if (type.kind === "fixed") return [["size", text(type.size)]];
		if (type.kind === "record") return [["fields", `[${type.fields.map((one) => field(one, namespace)).join(",")}]`]];
		return [["symbols", text(type.symbols)], ["default", text(type.default)]];
	}
	function field(one, namespace) {
		return object([
			["name", text(one.name)],
			["type", print(one.type, namespace)],
			["doc", text(one.doc)],
			["default", text(one.defaultJson)],
			["order", text(one.order)],
			aliases(one.aliases),
			...extras(one.properties)
		]);
	}
	return print(root, "");
}
function relative(name, namespace) {
	const isReserved = /^(null|boolean|int|long|float|double|bytes|string)$/.test(shortName(name));
	return namespaceOf(name) === namespace && !isReserved ? shortName(name) : name;
}
function arranged(names, order) {
	return order === "sorted" ? names.toSorted() : names;
}
function object(attributes) {
	return `{${attributes.flatMap(([name, text]) => text === void 0 ? [] : `${JSON.stringify(name)}:${text}`).join(",")}}`;
}
// packages/libraries/schemas/src/avro/sample.ts
const FIXED_BYTES_MAX = 1024;
function avroSample(root) {
	const open = /* @__PURE__ */ new Set();
	let count = 0;
	const ends = (type) => count > 2e3 || open.has(type);
	function sample(type, depth) {
		if (++count > 2e4 || depth >= 100) return null;
		if (type.logical !== void 0) return logicalSample(type.logical);
		switch (type.kind) {
			case "null": return null;
			case "boolean": return false;
			case "int":
			case "long":
			case "float":
			case "double": return 0;
			case "string": return type.properties["logicalType"] === "uuid" ? logicalSample({ kind: "uuid" }) : "";
			case "bytes": return "";
			case "fixed": return base64Encode(new Uint8Array(Math.min(type.size, FIXED_BYTES_MAX)));
			case "enum": return type.symbols[0] ?? null;
			case "array": return ends(type.items) ? [] : [sample(type.items, depth + 1)];
			case "map": return ends(type.items) ? {} : { key: sample(type.items, depth + 1) };
			case "union": {
				const chosen = type.branches.find((one) => one.kind !== "null" && !ends(one)) ?? (type.indexes.has("null") ? void 0 : type.branches[0]);
				if (chosen === void 0) return null;
				const value = sample(chosen, depth + 1);
				return type.isAmbiguous ? { [typeName(chosen)]: value } : value;
			}
			case "record": {
				open.add(type);
				const entries = type.fields.map((field) => [field.name, sample(field.type, depth + 1)]);
				open.delete(type);
				return Object.fromEntries(entries);
			}
			default: return unreachable(type);
		}
	}
	return sample(root, 0);
}
// packages/libraries/schemas/src/avro/avro-schema.ts
var AvroSchema = class {
	type = "AVRO";
	text;
	normalized;
	messages = [];
	root;
	constructor(source) {
		const parsed = parseAvro(source);
		this.root = parsed.root;
		this.text = printAvro(parsed, "given");
		this.normalized = printAvro(parsed, "sorted");
	}
	recordName() {
		return "name" in this.root ? this.root.name : void 0;
	}
	decode(payload) {
		return decodeAvro(this.root, payload, "json");
	}
	decodeRaw(payload) {
		return decodeAvro(this.root, payload, "raw");
	}
	encode(value) {
		return encodeAvro(this.root, value, "json");
	}
	encodeRaw(value) {
		return encodeAvro(this.root, value, "raw");
	}
	validate(payload) {
		return misfitOf(() => decodeAvro(this.root, payload, "none"));
	}
	sample() {
		return avroSample(this.root);
	}
	serialized() {
		return this.text;
	}
};
// packages/libraries/schemas/src/json/node.ts
const KINDS = {
	null: 1,
	boolean: 2,
	integer: 4,
	fraction: 8,
	string: 16,
	array: 32,
	object: 64
};
var JsonNode = class {
	id;
	json;
	resource;
	kinds = 127;
	values = void 0;
	minimum = void 0;
	maximum = void 0;
	multipleOf = void 0;
	minLength = 0;
	maxLength = Number.POSITIVE_INFINITY;
	pattern = void 0;
	prefixItems = NONE;
	items = void 0;
	unevaluatedItems = void 0;
	minItems = 0;
	maxItems = Number.POSITIVE_INFINITY;
	uniqueItems = false;
	contains = void 0;
	minContains = 1;
	maxContains = Number.POSITIVE_INFINITY;
	properties = NO_NAMES;
	patternProperties = NONE;
	additionalProperties = void 0;
	unevaluatedProperties = void 0;
	propertyNames = void 0;
	required = NONE;
	minProperties = 0;
	maxProperties = Number.POSITIVE_INFINITY;
	dependentRequired = NO_NAMES;
	dependentSchemas = NO_NAMES;
	allOf = NONE;
	dynamicRef = void 0;
	anyOf = NONE;
	oneOf = NONE;
	not = void 0;
	condition = void 0;
	constructor(id, json = {}, resource) {
		this.id = id;
		this.json = json;
		this.resource = resource;
	}
};
const NONE = [];
const NO_NAMES = /* @__PURE__ */ new Map();
const ANYTHING = new JsonNode(0);
const NOTHING = Object.assign(new JsonNode(1), { kinds: 0 });
function kindBit(value) {
	if (typeof value === "string") return KINDS.string;
	if (isNumeric(value)) return typeof value === "bigint" || Number.isInteger(value) ? KINDS.integer : KINDS.fraction;
	if (typeof value === "boolean") return KINDS.boolean;
	if (value === null) return KINDS.null;
	return isList(value) ? KINDS.array : KINDS.object;
}
function kindsText(kinds) {
	const numbers = [
		"",
		"an integer",
		"a number with a fraction",
		"a number"
	][(kinds & 12) / KINDS.integer];
	return [
		kinds & KINDS.object && "an object",
		kinds & KINDS.array && "an array",
		kinds & KINDS.string && "a string",
		numbers,
		kinds & KINDS.boolean && "a boolean",
		kinds & KINDS.null && "null"
	].filter(Boolean).join(" or ");
}
// packages/libraries/schemas/src/json/pattern.ts
const PATTERN_INSTRUCTIONS_MAX = 2e4;
const SCHEMA_INSTRUCTIONS_MAX = 2e5;
const MATCH_WORK_MAX = 67108864;
const WORK_PER_STEP = 64;
const TOKEN$1 = /\\[pPu]\{[^}]{0,64}\}|\\k<|\\.|\[(?:\\.|[^\]\\])*\]|\((?:\?[=!])?|\{\d+(?:,\d*)?\}|./gs;
const SPACES = "\\t-\\r \\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000\\ufeff";
const CATEGORIES = new Map(Object.entries({
	Letter: "L",
	Uppercase_Letter: "Lu",
	Lowercase_Letter: "Ll",
	Number: "N",
	Decimal_Number: "Nd",
	Mark: "M",
	Punctuation: "P",
	Symbol: "S"
}));
var Pattern = class {
	source;
	instructions;
	#parts;
	#compiled;
	constructor(source, instructionsBefore) {
		this.source = source;
		const tokens = source.length > PATTERN_INSTRUCTIONS_MAX ? void 0 : source.match(TOKEN$1) ?? [];
		const instructions = tokens === void 0 ? source.length : instructionsOf(tokens) + tableCost(source, tokens);
		const fits = instructions <= Math.min(PATTERN_INSTRUCTIONS_MAX, SCHEMA_INSTRUCTIONS_MAX - instructionsBefore);
		this.instructions = fits ? instructions : 0;
		if (!fits || tokens === void 0) this.#parts = "it is too large";
		else if (tokens.some((token) => /^\\([1-9]|k<)$/.test(token))) this.#parts = "it has a backreference";
		else this.#parts = partsOf$1(tokens) ?? "it has a lookahead that does not follow a ^ at its start";
	}
	matches(text, walk) {
		const work = (text.length + 1) * this.instructions;
		if (work > MATCH_WORK_MAX) throw walk.misfit(`The string is too long for the pattern ${quoted(this.source)}.`);
		walk.spend(2 + work / WORK_PER_STEP);
		this.#compiled ??= this.#compile();
		const parts = this.#parts;
		if (typeof parts === "string") throw walk.misfit(`The pattern ${quoted(this.source)} cannot be checked, because ${parts}. Simplify it.`);
		return this.#compiled.every((compiled, index) => compiled.matcher(text).find() === parts[index]?.mustMatch);
	}
	#compile() {
		if (typeof this.#parts === "string") return [];
		try {
			return this.#parts.map(({ source }) => RE2JS.compile(RE2JS.translateRegExp(source), RE2JS.LOOKBEHINDS));
		} catch (error) {
			if (!(error instanceof RE2JSException)) throw error;
			this.#parts = "RE2 does not have its syntax";
			return [];
		}
	}
};
function patternProblem(source) {
	try {
		RegExp(source.replace(/^\(\?[ims]+\)/, "").replaceAll("(?P<", "(?<"));
		return;
	} catch (error) {
		if (!(error instanceof SyntaxError)) throw error;
		return error.message.slice(error.message.lastIndexOf(": ") + 2);
	}
}
function instructionsOf(tokens) {
	const around = [];
	let sum = 2;
	let last = 0;
	for (const token of tokens) if (token.startsWith("(")) {
		around.push(sum);
		sum = 1;
	} else if (token === ")") {
		last = sum + 1;
		sum = (around.pop() ?? 0) + last;
	} else if (/^\{\d/.test(token)) {
		const [least = 0, most = least] = (token.match(/\d+/g) ?? []).map(Number);
		sum += last * Math.max(0, most - 1) + Math.abs(most - least);
	} else {
		last = 1;
		sum++;
	}
	return around.reduce((total, part) => total + part, sum);
}
function tableCost(source, tokens) {
	const classes = source.match(/\\[pP]/g)?.length ?? 0;
	if (!/\(\?[a-zU]*i/.test(source)) return 50 * classes;
	const ranges = tokens.filter((token) => token.startsWith("[") && /\\[ux0-7]|[^ -~]/.test(token));
	return 200 * classes + 500 * (ranges.join("").match(/-/g)?.length ?? 0);
}
function partsOf$1(tokens) {
	const parts = [];
	let start = 1;
	let depth = 0;
	let hasAlternatives = false;
	for (const [index, token] of tokens.entries()) {
		if (isLookahead(token) && (index !== start || tokens[0] !== "^")) return void 0;
		if (token.startsWith("(")) depth++;
		else if (token === "|" && depth === 0) hasAlternatives = true;
		else if (token === ")" && --depth === 0 && isLookahead(tokens[start])) {
			parts.push({
				source: `^(?:${sourceOf(tokens.slice(start + 1, index))})`,
				mustMatch: tokens[start] === "(?="
			});
			start = index + 1;
		}
	}
	if (parts.length === 0) return [{
		source: sourceOf(tokens),
		mustMatch: true
	}];
	return hasAlternatives ? void 0 : [...parts, {
		source: `^${sourceOf(tokens.slice(start))}`,
		mustMatch: true
	}];
}
function isLookahead(token) {
	return token === "(?=" || token === "(?!";
}
function sourceOf(tokens) {
	return tokens.map((token) => {
		if (token === "\\s" || token === "\\S") return `[${token === "\\S" ? "^" : ""}${SPACES}]`;
		return token.startsWith("[") ? token.replace(/\\./gs, (found) => found === "\\s" ? SPACES : found) : token;
	}).join("").replace(/\\([pP])\{(?:(?:Script|sc|General_Category|gc)=)?(\w+)\}/g, (_found, letter, name) => `\\${letter}{${CATEGORIES.get(name) ?? name}}`);
}
// packages/libraries/schemas/src/json/keywords.ts
const TYPES = /* @__PURE__ */ new Map([
	["null", KINDS.null],
	["boolean", KINDS.boolean],
	["integer", KINDS.integer],
	["number", 12],
	["string", KINDS.string],
	["array", KINDS.array],
	["object", KINDS.object]
]);
function readKeywords(node, keywords, draft) {
	readValues(node, keywords, draft);
	readArrays(node, keywords, draft);
	readObjects(node, keywords, draft);
	node.allOf = keywords.branches("allOf") ?? node.allOf;
	node.anyOf = keywords.branches("anyOf") ?? node.anyOf;
	node.oneOf = keywords.branches("oneOf") ?? node.oneOf;
	node.not = keywords.node("not");
	if (draft < 7) return;
	const [test, passed, failed] = [
		"if",
		"then",
		"else"
	].map((keyword) => keywords.node(keyword));
	if (test !== void 0) node.condition = {
		test,
		passed,
		failed
	};
}
function readValues(node, keywords, draft) {
	const type = keywords.value("type");
	if (type !== void 0) {
		const kinds = (isList(type) ? type : [type]).map((name) => TYPES.get(name));
		if (kinds.length === 0 || !kinds.every((kind) => kind !== void 0)) throw keywords.invalid("type", `one or more of ${[...TYPES.keys()].join(", ")}`);
		node.kinds = kinds.reduce((all, kind) => all | kind);
	}
	const listed = keywords.value("enum");
	if (listed !== void 0 && !isList(listed)) throw keywords.invalid("enum", "a list");
	if (listed !== void 0) node.values = new Map(listed.map((value) => [jsonText(value, "sorted"), value]));
	const constant = draft === 4 ? void 0 : keywords.value("const");
	if (constant !== void 0) {
		const text = jsonText(constant, "sorted");
		node.values = new Map(node.values?.has(text) === false ? [] : [[text, constant]]);
	}
	node.minimum = boundOf(keywords, "minimum");
	node.maximum = boundOf(keywords, "maximum");
	node.multipleOf = keywords.number("multipleOf");
	if (node.multipleOf !== void 0 && node.multipleOf <= 0) throw keywords.invalid("multipleOf", "above 0");
	node.minLength = keywords.count("minLength") ?? node.minLength;
	node.maxLength = keywords.count("maxLength") ?? node.maxLength;
	const pattern = keywords.text("pattern");
	if (pattern !== void 0) node.pattern = keywords.pattern("pattern", pattern);
}
function boundOf(keywords, keyword) {
	const other = keyword === "minimum" ? "exclusiveMinimum" : "exclusiveMaximum";
	const limit = keywords.number(keyword);
	const flag = keywords.value(other);
	const exclusive = typeof flag === "boolean" ? void 0 : keywords.number(other);
	if (exclusive !== void 0 && (limit === void 0 || (keyword === "minimum" ? exclusive >= limit : exclusive <= limit))) return {
		limit: exclusive,
		isExclusive: true
	};
	return limit === void 0 ? void 0 : {
		limit,
		isExclusive: flag === true
	};
}
function readArrays(node, keywords, draft) {
	const isTuple = draft < 2020 && isList(keywords.value("items"));
	if (isTuple || draft === 2020) node.prefixItems = keywords.nodes(isTuple ? "items" : "prefixItems") ?? node.prefixItems;
	node.items = keywords.node(isTuple ? "additionalItems" : "items");
	node.minItems = keywords.count("minItems") ?? node.minItems;
	node.maxItems = keywords.count("maxItems") ?? node.maxItems;
	const unique = keywords.value("uniqueItems") ?? false;
	if (typeof unique !== "boolean") throw keywords.invalid("uniqueItems", "true or false");
	node.uniqueItems = unique;
	if (draft >= 6) node.contains = keywords.node("contains");
	if (draft < 2019) return;
	node.minContains = keywords.count("minContains") ?? node.minContains;
	node.maxContains = keywords.count("maxContains") ?? node.maxContains;
	node.unevaluatedItems = keywords.node("unevaluatedItems");
}
function readObjects(node, keywords, draft) {
	node.properties = keywords.namedNodes("properties") ?? node.properties;
	const patterns = keywords.namedNodes("patternProperties");
	if (patterns !== void 0) node.patternProperties = Array.from(patterns, ([source, part]) => [keywords.pattern("patternProperties", source), part]);
	node.additionalProperties = keywords.node("additionalProperties");
	node.required = keywords.names("required", keywords.value("required")) ?? node.required;
	node.minProperties = keywords.count("minProperties") ?? node.minProperties;
	node.maxProperties = keywords.count("maxProperties") ?? node.maxProperties;
	if (draft >= 6) node.propertyNames = keywords.node("propertyNames");
	if (draft >= 2019) node.unevaluatedProperties = keywords.node("unevaluatedProperties");
	const required = /* @__PURE__ */ new Map();
	const schemas = /* @__PURE__ */ new Map();
	for (const keyword of draft < 2019 ? ["dependencies"] : [
		"dependencies",
		"dependentRequired",
		"dependentSchemas"
	]) for (const [name, value] of keywords.entries(keyword) ?? []) if (keyword === "dependentRequired" || keyword === "dependencies" && isList(value)) required.set(name, keywords.names(keyword, value) ?? []);
	else schemas.set(name, keywords.part(value, keyword, name));
	if (required.size > 0) node.dependentRequired = required;
	if (schemas.size > 0) node.dependentSchemas = schemas;
}
var Keywords = class {
	#json;
	#path;
	#maker;
	constructor(json, path, maker) {
		this.#json = json;
		this.#path = path;
		this.#maker = maker;
	}
	value(keyword) {
		return own(this.#json, keyword);
	}
	text(keyword) {
		const value = this.value(keyword);
		if (value === void 0 || typeof value === "string") return value;
		throw this.invalid(keyword, "a string");
	}
	number(keyword) {
		const value = this.value(keyword);
		if (value === void 0 || isNumeric(value)) return value;
		throw this.invalid(keyword, "a number");
	}
	count(keyword) {
		const value = this.number(keyword);
		if (value === void 0) return void 0;
		if (value < 0 || !Number.isInteger(Number(value))) throw this.invalid(keyword, "a whole number, 0 or more");
		return Number(value);
	}
	names(keyword, value) {
		if (value === void 0 || isList(value) && value.every((name) => typeof name === "string")) return value;
		throw this.invalid(keyword, "a list of the names of properties");
	}
	entries(keyword) {
		const value = this.value(keyword);
		if (value !== void 0 && !isObject(value)) throw this.invalid(keyword, "an object");
		return value && Object.entries(value);
	}
	pattern(keyword, source) {
		const problem = patternProblem(source);
		if (problem === void 0) return this.#maker.pattern(source);
		throw this.invalid(keyword, `a regular expression, but ${quoted(source)} is not (${problem})`);
	}
	part(json, ...steps) {
		return this.#maker.node(json, steps.reduce(pathTo, this.#path));
	}
	node(keyword) {
		const value = this.value(keyword);
		return value === void 0 ? void 0 : this.part(value, keyword);
	}
	nodes(keyword) {
		const value = this.value(keyword);
		if (value !== void 0 && !isList(value)) throw this.invalid(keyword, "a list of schemas");
		return value?.map((json, index) => this.part(json, keyword, index));
	}
	branches(keyword) {
		const nodes = this.nodes(keyword);
		if (nodes?.length === 0) throw this.invalid(keyword, "a list of at least one schema");
		return nodes;
	}
	namedNodes(keyword) {
		const entries = this.entries(keyword);
		return entries && new Map(entries.map(([name, json]) => [name, this.part(json, keyword, name)]));
	}
	invalid(keyword, expected) {
		return new SchemaError(`${this.#path}: The keyword "${keyword}" must be ${expected}.`);
	}
};
// packages/libraries/schemas/src/json/parse.ts
const DEFAULT_ADDRESS = "schema://registry/";
const DRAFTS = [
	[/draft-04/, 4],
	[/draft-06/, 6],
	[/2019-09/, 2019],
	[/2020-12/, 2020]
];
const META_SCHEMA = /^https?:\/\/json-schema\.org\/(draft-0[467]|draft\/20(19-09|20-12))\/(schema|meta\/[\w-]+)$/;
function parseJsonSchema(json, { references = [] }) {
	const parser = new Parser$1();
	const root = parser.document(json, DEFAULT_ADDRESS, 7);
	const { address = DEFAULT_ADDRESS, draft = 7 } = root.resource ?? {};
	for (const { name, text } of references) inReference(name, () => parser.reference(schemaJson(text), {
		name,
		base: address,
		draft
	}));
	parser.link();
	return root;
}
var Parser$1 = class {
	#nodes = /* @__PURE__ */ new Map();
	#resources = /* @__PURE__ */ new Map();
	#byName = /* @__PURE__ */ new Map();
	#patterns = /* @__PURE__ */ new Map();
	#links = [];
	#instructions = 0;
	#document;
	document(json, address, draft) {
		return this.#node(json, this.#resource(json, address, draft), "$");
	}
	reference(json, { name, base, draft }) {
		this.#document = name;
		const address = addressOf(name, base) ?? addressOf(name, DEFAULT_ADDRESS) ?? DEFAULT_ADDRESS;
		const resource = this.#resource(json, address, draft);
		this.#byName.set(name, this.#node(json, resource, "$").resource ?? resource);
	}
	link() {
		for (const link of this.#links) {
			const { node, keyword, document } = link;
			this.#document = document;
			const fragment = fragmentOf(link.target);
			const find = () => this.#target(link, fragment);
			const target = document === void 0 ? find() : inReference(document, find);
			if (keyword !== "$ref" && target.resource?.dynamicAnchors.get(fragment) === target) node.dynamicRef = {
				target,
				anchor: fragment
			};
			else node.allOf = [target, ...node.allOf];
		}
	}
	#resource(json, address, around) {
		const resource = {
			address,
			json,
			draft: draftOf(json, around),
			anchors: /* @__PURE__ */ new Map(),
			dynamicAnchors: /* @__PURE__ */ new Map()
		};
		if (!this.#resources.has(address)) this.#resources.set(address, resource);
		return resource;
	}
	#node(json, around, path) {
		if (typeof json === "boolean") return json ? ANYTHING : NOTHING;
		if (!isObject(json)) throw new SchemaError(`${path}: A schema is an object or a boolean, but this is ${kindOf(json)}.`);
		const known = this.#nodes.get(json);
		if (known !== void 0) return known;
		const isOnlyRef = around.draft <= 7 && typeof own(json, "$ref") === "string";
		const id = isOnlyRef && json !== around.json ? void 0 : own(json, around.draft === 4 ? "id" : "$id");
		const resource = typeof id === "string" ? this.#resourceOf(json, id, around) : around;
		const node = new JsonNode(this.#nodes.size + 2, json, resource);
		this.#nodes.set(json, node);
		const keywords = new Keywords(json, path, {
			node: (part, at) => this.#node(part, resource, at),
			pattern: (source) => this.#pattern(source)
		});
		if (typeof id === "string" && fragmentOf(id) !== "") resource.anchors.set(fragmentOf(id), node);
		if (resource.draft >= 2019) addAnchors(node, keywords, resource);
		for (const keyword of ["$ref", ...resource.draft < 2019 ? [] : [resource.draft === 2019 ? "$recursiveRef" : "$dynamicRef"]]) {
			const target = keywords.text(keyword);
			if (target !== void 0) this.#links.push({
				node,
				resource,
				keyword,
				target,
				path,
				document: this.#document
			});
		}
		for (const keyword of ["definitions", "$defs"]) keywords.namedNodes(keyword);
		if (!isOnlyRef) readKeywords(node, keywords, resource.draft);
		return node;
	}
	#resourceOf(json, id, around) {
		const address = addressOf(id, around.address) ?? around.address;
		if (address.length > 1024) throw new SchemaError(`An $id has more than ${NAME_LENGTH_MAX} characters.`);
		if (address === around.address) return around;
		const resource = this.#resource(json, address, around.draft);
		if (json === around.json && this.#resources.get(around.address) === around) this.#resources.set(around.address, resource);
		return resource;
	}
	#pattern(source) {
		return getOrCreate(this.#patterns, source, () => {
			const pattern = new Pattern(source, this.#instructions);
			this.#instructions += pattern.instructions;
			return pattern;
		});
	}
	#target({ resource: around, target, path }, fragment) {
		const [name = ""] = target.split("#", 1);
		const resource = name === "" ? around : this.#resources.get(addressOf(name, around.address) ?? "") ?? this.#byName.get(name);
		if (resource === void 0 && META_SCHEMA.test(name)) return ANYTHING;
		if (resource === void 0) throw new SchemaError(`${path}: The schema ${quoted(name)} is unknown. Add a reference with this name, because no address is fetched.`);
		const found = fragment === "" || fragment.startsWith("/") ? this.#pointed(resource, fragment) : resource.anchors.get(fragment);
		if (found === void 0) throw new SchemaError(`${path}: The $ref ${quoted(target)} points to nothing.`);
		return found;
	}
	#pointed(start, pointer) {
		let [json, resource, path] = [
			start.json,
			start,
			"$"
		];
		for (const escaped of pointer.split("/").slice(1)) {
			const step = escaped.replaceAll("~1", "/").replaceAll("~0", "~");
			if (isObject(json)) resource = this.#nodes.get(json)?.resource ?? resource;
			json = isList(json) ? json[Number(step)] : isObject(json) ? own(json, step) : void 0;
			if (json === void 0) return void 0;
			path = pathTo(path, step);
		}
		return this.#node(json, resource, path);
	}
};
function addAnchors(node, keywords, { anchors, dynamicAnchors, draft, json }) {
	const dynamic = draft === 2020 ? keywords.text("$dynamicAnchor") : void 0;
	for (const name of [keywords.text("$anchor"), dynamic]) if (name !== void 0) anchors.set(name, node);
	if (dynamic !== void 0) dynamicAnchors.set(dynamic, node);
	if (draft === 2019 && json === node.json && own(node.json, "$recursiveAnchor") === true) dynamicAnchors.set("", node);
}
function draftOf(json, around) {
	const name = isObject(json) ? own(json, "$schema") : void 0;
	return typeof name === "string" ? DRAFTS.find(([pattern]) => pattern.test(name))?.[1] ?? 7 : around;
}
function addressOf(relative, base) {
	return URL.canParse(relative, base) ? new URL(relative, base).href.split("#", 1)[0] : void 0;
}
function fragmentOf(address) {
	const fragment = address.includes("#") ? address.slice(address.indexOf("#") + 1) : "";
	try {
		return decodeURIComponent(fragment);
	} catch (error) {
		if (error instanceof URIError) return fragment;
		throw error;
	}
}
// packages/libraries/schemas/src/json/sample.ts
const FILL_MAX = 100;
const COMBINED_MAX = 50;
const FORMATS = /* @__PURE__ */ new Map([
	["date-time", "2026-01-31T14:30:00Z"],
	["date", "2026-01-31"],
	["time", "14:30:00Z"],
	["duration", "PT1H"],
	["email", "name@example.com"],
	["hostname", "example.com"],
	["ipv4", "192.0.2.1"],
	["ipv6", "2001:db8::1"],
	["uri", "https://example.com/"],
	["uuid", "00000000-0000-4000-8000-000000000000"]
]);
function jsonSample(root) {
	const open = /* @__PURE__ */ new Set();
	let count = 0;
	const ends = (node) => count > 2e3 || combined(node).some((part) => open.has(part));
	function sample(node, depth) {
		if (++count > 2e4 || depth >= 100) return null;
		const nodes = combined(node);
		const [given] = nodes.flatMap(examplesOf);
		if (given !== void 0) {
			count += sizeOf(given, 10 * SAMPLE_VALUES_MAX);
			return given;
		}
		const kinds = nodes.reduce((all, part) => all & part.kinds, node.kinds);
		const hasProperties = nodes.some(({ properties }) => properties.size > 0);
		if (kinds & KINDS.object && (hasProperties || !(kinds & KINDS.string))) return object(nodes, depth);
		if (kinds & KINDS.string) {
			const length = nodes.reduce((most, { minLength }) => Math.max(most, minLength), 0);
			return nodes.map(({ json }) => FORMATS.get(json["format"])).find(Boolean) ?? "x".repeat(Math.min(length, FILL_MAX));
		}
		if (kinds & 12) return number(nodes);
		if (kinds & KINDS.array) return array(nodes.find((part) => part.items ?? part.prefixItems[0]) ?? node, depth);
		return kinds & KINDS.boolean ? false : null;
	}
	function object(nodes, depth) {
		const names = nodes.flatMap((node) => node.required);
		count += names.length >> 4;
		const required = new Set(names);
		const owners = nodes.filter((node) => node.properties.size > 0 && !open.has(node));
		for (const node of owners) open.add(node);
		const entries = [];
		for (const [name, part] of nodes.flatMap((node) => [...node.properties])) {
			if (++count > 2e4) break;
			if (required.has(name) || part.kinds !== 0 && !ends(part)) entries.push([name, sample(part, depth + 1)]);
		}
		for (const node of owners) open.delete(node);
		return Object.fromEntries(entries);
	}
	function array({ prefixItems, items = ANYTHING, minItems, maxItems }, depth) {
		const usual = prefixItems.length > 0 ? prefixItems.length : Number(items !== ANYTHING && items.kinds !== 0 && !ends(items));
		const length = Math.min(Math.max(usual, minItems), maxItems, FILL_MAX);
		return Array.from({ length }, (_item, index) => sample(prefixItems[index] ?? items, depth + 1));
	}
	return sample(root, 0);
}
function combined(node) {
	const nodes = /* @__PURE__ */ new Set([node]);
	for (const { allOf, anyOf, oneOf, dynamicRef } of nodes) {
		const chosen = [anyOf, oneOf].map((list) => list[0]?.kinds === KINDS.null ? list[1] ?? list[0] : list[0]);
		for (const part of [
			...allOf.slice(0, COMBINED_MAX),
			...chosen,
			dynamicRef?.target
		]) if (part !== void 0 && nodes.size < COMBINED_MAX) nodes.add(part);
	}
	return [...nodes];
}
function examplesOf({ json, values }) {
	const examples = own(json, "examples");
	const [listed] = values?.values() ?? [];
	return [
		isList(examples) ? examples[0] : void 0,
		own(json, "default") ?? void 0,
		listed
	].filter((value) => value !== void 0);
}
function sizeOf(value, most) {
	if (typeof value === "string") return value.length >> 4;
	let size = 1;
	for (const part of isList(value) ? value : isObject(value) ? Object.values(value) : []) {
		size += sizeOf(part, most - size);
		if (size > most) break;
	}
	return size;
}
function number(nodes) {
	const { minimum } = nodes.find((node) => node.minimum) ?? ANYTHING;
	const { maximum } = nodes.find((node) => node.maximum) ?? ANYTHING;
	const step = Number(nodes.find((node) => node.multipleOf)?.multipleOf ?? 1);
	const [low, high] = [Number(minimum?.limit ?? -Number.MAX_VALUE), Number(maximum?.limit ?? Number.MAX_VALUE)];
	const fits = (value) => (minimum?.isExclusive ? value > low : value >= low) && (maximum?.isExclusive ? value < high : value <= high);
	const near = (low >= 0 ? Math.ceil(low / step) : Math.floor(high / step)) * step;
	return [
		0,
		near,
		near + step,
		near - step,
		(low + high) / 2
	].find(fits) ?? 0;
}
// packages/libraries/schemas/src/json/validate.ts
const NESTING_MAX = 800;
function validateJson(node, value, walk) {
	const failure = new Validator(walk).check(node, value, void 0);
	return failure && {
		path: pathOf(failure.trail.reverse()),
		reason: failure.reason()
	};
}
var Validator = class {
	#walk;
	#scope = [];
	constructor(walk) {
		this.#walk = walk;
	}
	check(node, value, outer) {
		this.#walk.spend(1);
		const kind = kindBit(value);
		if ((node.kinds & kind) === 0) return fail(() => node.kinds === 0 ? "The schema allows no value here." : `Expected ${kindsText(node.kinds)}, but found ${kindsText(kind)}.`);
		if (this.#scope.length >= NESTING_MAX) throw this.#walk.misfit("The schema refers to itself too often.");
		const rest = isList(value) ? node.unevaluatedItems : isObject(value) ? node.unevaluatedProperties : void 0;
		const seen = rest === void 0 ? outer : /* @__PURE__ */ new Set();
		this.#scope.push(node.resource);
		const failure = this.#listed(node, value) ?? this.#own(node, value, seen) ?? this.#combined(node, value, seen) ?? (rest && this.#unevaluated(rest, value, seen));
		this.#scope.pop();
		if (rest !== void 0) this.#merge(seen, outer);
		return failure;
	}
	#listed({ values }, value) {
		if (values === void 0 || values.has(this.#text(value))) return void 0;
		return fail(() => `The value is not ${values.size === 1 ? "the one" : "one of those"} that the schema lists.`);
	}
	#own(node, value, seen) {
		if (typeof value === "string") return this.#string(node, value);
		if (isNumeric(value)) return this.#number(node, value);
		if (isList(value)) return this.#array(node, value, seen);
		return isObject(value) ? this.#object(node, value, seen) : void 0;
	}
	#number({ minimum, maximum, multipleOf }, value) {
		if (minimum !== void 0 && (minimum.isExclusive ? value <= minimum.limit : value < minimum.limit)) return fail(() => `The number must be ${boundText(minimum, "minimum")}.`);
		if (maximum !== void 0 && (maximum.isExclusive ? value >= maximum.limit : value > maximum.limit)) return fail(() => `The number must be ${boundText(maximum, "maximum")}.`);
		if (multipleOf === void 0) return void 0;
		this.#walk.spend(16);
		return isMultiple(value, multipleOf) ? void 0 : fail(() => `The number must be a multiple of ${multipleOf}.`);
	}
	#string({ minLength, maxLength, pattern }, value) {
		if (value.length < 2 * minLength || value.length > maxLength) {
			this.#walk.spend(value.length >> 3);
			const failure = outside(value.length - (value.match(/[\ud800-\udbff][\udc00-\udfff]/g)?.length ?? 0), minLength, maxLength, "characters of the string");
			if (failure !== void 0) return failure;
		}
		if (pattern === void 0 || pattern.matches(value, this.#walk)) return void 0;
		return fail(() => `The string does not match the pattern ${quoted(pattern.source)}.`);
	}
	#array(node, list, seen) {
		const wrongSize = outside(list.length, node.minItems, node.maxItems, "items");
		if (wrongSize !== void 0) return wrongSize;
		for (let index = 0; index < list.length; index++) {
			const item = node.prefixItems[index] ?? node.items;
			if (item === void 0) break;
			const failure = this.#part(item, list[index] ?? null, index);
			if (failure !== void 0) return failure;
			seen?.add(index);
		}
		if (node.uniqueItems && new Set(list.map((item) => this.#text(item))).size < list.length) return fail(() => "The array has an item twice.");
		const { contains } = node;
		if (contains === void 0) return void 0;
		let count = 0;
		for (const [index, item] of list.entries()) {
			if (this.#part(contains, item, index) !== void 0) continue;
			count++;
			if (node.resource?.draft === 2020) seen?.add(index);
		}
		return outside(count, node.minContains, node.maxContains, "items that fit \"contains\"");
	}
	#object(node, object, seen) {
		for (const name of node.required) {
			this.#walk.spend(1);
			if (!Object.hasOwn(object, name)) return {
				trail: [name],
				reason: () => "The required property is missing."
			};
		}
		const names = Object.keys(object);
		this.#walk.spend(names.length);
		for (const name of names) {
			const failure = this.#property(node, object, name, seen) ?? this.#dependent(node, object, name, seen);
			if (failure !== void 0) return failure;
		}
		return outside(names.length, node.minProperties, node.maxProperties, "properties");
	}
	#property(node, object, name, seen) {
		if (node.propertyNames !== void 0 && this.#part(node.propertyNames, name, name) !== void 0) return {
			trail: [name],
			reason: () => "The name of the property does not fit \"propertyNames\"."
		};
		const value = object[name] ?? null;
		const declared = node.properties.get(name);
		let failure = declared && this.#part(declared, value, name);
		let isKnown = declared !== void 0;
		for (const [pattern, part] of node.patternProperties) {
			if (failure !== void 0 || !pattern.matches(name, this.#walk)) continue;
			failure = this.#part(part, value, name);
			isKnown = true;
		}
		if (!isKnown && node.additionalProperties === void 0) return void 0;
		seen?.add(name);
		return isKnown || node.additionalProperties === void 0 ? failure : this.#part(node.additionalProperties, value, name);
	}
	#dependent(node, object, name, seen) {
		if (node.dependentRequired.size + node.dependentSchemas.size === 0) return void 0;
		for (const other of node.dependentRequired.get(name) ?? []) {
			this.#walk.spend(1);
			if (!Object.hasOwn(object, other)) return {
				trail: [other],
				reason: () => `The property is missing, but ${quoted(name)} requires it.`
			};
		}
		const schema = node.dependentSchemas.get(name);
		return schema && this.check(schema, object, seen);
	}
	#combined(node, value, seen) {
		for (const part of node.allOf) {
			const failure = this.check(part, value, seen);
			if (failure !== void 0) return failure;
		}
		const { dynamicRef, anyOf, oneOf, not, condition } = node;
		const failure = (dynamicRef && this.check(this.#dynamic(dynamicRef.anchor) ?? dynamicRef.target, value, seen)) ?? (anyOf.length > 0 ? this.#branches("anyOf", anyOf, value, seen) : void 0) ?? (oneOf.length > 0 ? this.#branches("oneOf", oneOf, value, seen) : void 0);
		if (failure !== void 0) return failure;
		if (not !== void 0 && this.check(not, value, void 0) === void 0) return fail(() => "The value fits the schema under \"not\".");
		const next = condition && (this.#try(condition.test, value, seen) ? condition.failed : condition.passed);
		return next && this.check(next, value, seen);
	}
	#branches(keyword, branches, value, seen) {
		let fitting = 0;
		const candidates = [];
		for (const branch of branches) {
			const failure = this.#try(branch, value, seen);
			if (failure === void 0) fitting++;
			else if (branch.kinds & kindBit(value)) candidates.push(failure);
			if (fitting > 0 && keyword === "anyOf" && seen === void 0) return void 0;
		}
		if (fitting > 1 && keyword === "oneOf") return fail(() => "The value fits several branches of \"oneOf\".");
		if (fitting > 0) return void 0;
		return candidates.length === 1 ? candidates[0] : fail(() => `The value fits no branch of "${keyword}".`);
	}
	#try(node, value, outer) {
		const seen = outer && /* @__PURE__ */ new Set();
		const failure = this.check(node, value, seen);
		if (failure === void 0) this.#merge(seen, outer);
		return failure;
	}
	#unevaluated(rest, value, seen) {
		const parts = isList(value) ? [...value.entries()] : Object.entries(isObject(value) ? value : {});
		this.#walk.spend(parts.length);
		for (const [step, part] of parts) {
			const failure = seen?.has(step) ? void 0 : this.#part(rest, part, step);
			if (failure !== void 0) return failure;
			seen?.add(step);
		}
	}
	#dynamic(anchor) {
		this.#walk.spend(this.#scope.length >> 2);
		return this.#scope.find((resource) => resource?.dynamicAnchors.has(anchor))?.dynamicAnchors.get(anchor);
	}
	#part(node, value, step) {
		this.#walk.enter(step);
		const failure = this.check(node, value, void 0);
		this.#walk.leave();
		failure?.trail.push(step);
		return failure;
	}
	#merge(from, into) {
		if (from === void 0 || into === void 0) return;
		this.#walk.spend(from.size);
		for (const step of from) into.add(step);
	}
	#text(value) {
		const text = jsonText(value, "sorted");
		this.#walk.spend(1 + (text.length >> (typeof value === "string" ? 4 : 0)));
		return text;
	}
};
function fail(reason) {
	return {
		trail: [],
		reason
	};
}
function outside(count, least, most, what) {
	if (count >= least && count <= most) return void 0;
	return fail(() => `The number of ${what} is ${count}, but must be ${count < least ? `at least ${least}` : `at most ${most}`}.`);
}
function boundText({ limit, isExclusive }, side) {
	if (side === "minimum") return `${isExclusive ? "above" : "at least"} ${limit}`;
	return `${isExclusive ? "below" : "at most"} ${limit}`;
}
function isMultiple(value, of) {
	if (Number.isSafeInteger(value) && Number.isSafeInteger(of)) return Number(value) % Number(of) === 0;
	const [dividend, divisor] = [parseDecimal(String(value)), parseDecimal(String(of))];
	if (dividend === void 0 || divisor === void 0) return false;
	const scale = Math.max(dividend.scale, divisor.scale);
	return (unscaledAt(dividend, scale) ?? 0n) % (unscaledAt(divisor, scale) ?? 1n) === 0n;
}
// packages/libraries/schemas/src/json/json-schema.ts
var JsonSchema = class {
	type = "JSON";
	text;
	normalized;
	messages = [];
	root;
	constructor(source) {
		const json = schemaJson(source.text);
		this.root = parseJsonSchema(json, source);
		this.text = jsonText(json);
		this.normalized = jsonText(json, "sorted");
	}
	recordName() {
		const { title } = this.root.json;
		return typeof title === "string" ? title : void 0;
	}
	decode(payload) {
		try {
			return parseJson(utf8Decode(payload));
		} catch (error) {
			if (error instanceof JsonTextError) throw new MisfitError({
				path: "$",
				reason: `The data is ${error.message}.`
			});
			throw error instanceof TypeError ? new MisfitError({
				path: "$",
				reason: "The data is not UTF-8."
			}) : error;
		}
	}
	encode(given) {
		const value = jsonOf(given, new Walk(0));
		const payload = utf8Encode(jsonText(value));
		this.#check(value, payload);
		return payload;
	}
	validate(payload) {
		return misfitOf(() => this.#check(this.decode(payload), payload));
	}
	sample() {
		return jsonSample(this.root);
	}
	serialized() {
		return this.text;
	}
	#check(value, payload) {
		const misfit = validateJson(this.root, value, new Walk(validationSteps(payload)));
		if (misfit !== void 0) throw new MisfitError(misfit);
	}
};
function jsonOf(value, walk) {
	if (value === null || typeof value === "string" || typeof value === "boolean" || typeof value === "bigint") return value;
	if (typeof value === "number") {
		if (Number.isFinite(value)) return value;
		throw walk.misfit("JSON has no NaN and no infinity.");
	}
	const part = (item, step) => {
		walk.enter(step);
		const json = jsonOf(item, walk);
		walk.leave();
		return json;
	};
	if (isList(value)) return Array.from(value, part);
	if (!isObject(value)) throw walk.expected("a value of JSON", value);
	const object = {};
	for (const [name, item] of Object.entries(value)) if (item !== void 0) put(object, name, part(item, name));
	return object;
}
// packages/libraries/schemas/src/avro/compatibility.ts
const PROMOTIONS = {
	int: [
		"long",
		"float",
		"double"
	],
	long: ["float", "double"],
	float: ["double"],
	string: ["bytes"],
	bytes: ["string"]
};
function compareAvro(types, comparison) {
	const compared = /* @__PURE__ */ new Map();
	const pairs = [{
		...types,
		path: "$"
	}];
	for (const pair of pairs) {
		const { reader, writer } = pair;
		comparison.spend(4);
		if ("name" in reader && "name" in writer && matches(reader, writer, comparison)) {
			const writers = getOrCreate(compared, reader, () => /* @__PURE__ */ new Set());
			if (writers.has(writer)) continue;
			writers.add(writer);
		}
		for (const part of compare(pair, comparison)) pairs.push(part);
	}
}
function compare({ reader, writer, path }, comparison) {
	const report = (problem) => {
		comparison.report(path, problem);
		return [];
	};
	if (writer.kind === "union") return writer.branches.map((branch) => ({
		reader,
		writer: branch,
		path
	}));
	if (reader.kind === "union") {
		const branch = branchFor(reader, writer, comparison);
		if (branch !== void 0) return [{
			reader: branch,
			writer,
			path
		}];
		return report(`The writer can write ${described(writer)}, but the union of the reader has no branch for it.`);
	}
	if (!matches(reader, writer, comparison)) {
		const hint = reader.kind === writer.kind ? " Keep the name, or add the old one to the aliases." : "";
		return report(`The writer can write ${described(writer)}, but the reader expects ${described(reader)}.${hint}`);
	}
	const [ours, theirs] = [reader.logical, writer.logical];
	if (ours?.kind === "decimal" && theirs?.kind === "decimal") {
		if (ours.scale !== theirs.scale || ours.precision < theirs.precision) report(`The writer has decimal(${theirs.precision}, ${theirs.scale}), but the reader decimal(${ours.precision}, ${ours.scale}). Keep the scale, and do not lower the precision.`);
	}
	if ("items" in reader && "items" in writer) return [{
		reader: reader.items,
		writer: writer.items,
		path: pathToAll(path)
	}];
	if (reader.kind === "fixed" && writer.kind === "fixed" && reader.size !== writer.size) return report(`The fixed type has ${writer.size} bytes for the writer, but ${reader.size} for the reader.`);
	if (reader.kind === "enum" && writer.kind === "enum" && reader.default === void 0) {
		comparison.spend(writer.symbols.length);
		for (const symbol of writer.symbols.filter((one) => !reader.indexes.has(one))) report(`The enum of the reader lacks the symbol ${quoted(symbol)}, and has no default.`);
	}
	return reader.kind === "record" && writer.kind === "record" ? fieldPairs({
		reader,
		writer,
		path
	}, comparison) : [];
}
function fieldPairs({ reader, writer, path }, comparison) {
	return reader.fields.flatMap((field) => {
		comparison.spend(1 + field.aliases.length);
		const name = [field.name, ...field.aliases].find((one) => writer.fieldsByName.has(one));
		const written = name === void 0 ? void 0 : writer.fieldsByName.get(name);
		const place = pathTo(path, field.name);
		if (written !== void 0) return {
			reader: field.type,
			writer: written.type,
			path: place
		};
		if (field.default === void 0) comparison.report(place, "The writer lacks this field, and the reader has no default for it. Add a default.");
		return [];
	});
}
function branchFor({ branches, indexes }, writer, comparison) {
	const same = branches[indexes.get(typeName(writer)) ?? -1];
	return same?.kind === writer.kind ? same : branches.find((branch) => matches(branch, writer, comparison));
}
function matches(reader, writer, comparison) {
	comparison.spend("name" in reader ? 1 + reader.aliases.length : 1);
	if (reader.kind !== writer.kind) return PROMOTIONS[writer.kind]?.includes(reader.kind) ?? false;
	return !("name" in reader && "name" in writer) || hasName(reader, writer);
}
function hasName(reader, { name }) {
	return shortName(reader.name) === shortName(name) || reader.aliases.includes(name);
}
function described(type) {
	return "name" in type ? `the ${type.kind} ${quoted(type.name)}` : type.kind;
}
// packages/libraries/schemas/src/comparison.ts
const PROBLEMS_MAX$1 = 100;
var TooComplexError = class extends Error {
	name = "TooComplexError";
};
var Comparison = class Comparison {
	#problems = /* @__PURE__ */ new Set();
	#steps = COMPARISON_STEPS_MAX;
	static run(compare) {
		const comparison = new Comparison();
		try {
			compare(comparison);
		} catch (error) {
			if (!(error instanceof TooComplexError)) throw error;
			comparison.report("$", "The schemas are too complex to compare. Simplify them, or use the level NONE.");
		}
		return [...comparison.#problems];
	}
	report(path, problem) {
		if (this.#problems.size < PROBLEMS_MAX$1) this.#problems.add(`${path}: ${problem}`);
	}
	spend(steps) {
		this.#steps -= steps;
		if (this.#steps < 0) throw new TooComplexError("a comparison takes too many steps");
	}
};
// packages/libraries/schemas/src/json/limit-problems.ts
const COUNTS = [
	[
		KINDS.string,
		"minLength",
		"maxLength"
	],
	[
		KINDS.array,
		"minItems",
		"maxItems"
	],
	[
		KINDS.object,
		"minProperties",
		"maxProperties"
	]
];
function limitProblems(writers, kinds, reader) {
	const problems = [];
	const need = (kind, rule, follows) => {
		if (kinds & kind && !writers.some(follows)) problems.push(`The reader requires ${rule}, but the writer does not.`);
	};
	const isWhole = (kinds & KINDS.fraction) === 0;
	for (const side of ["minimum", "maximum"]) {
		const bound = reader[side];
		if (bound !== void 0) need(12, `a number that is ${boundText(bound, side)}`, (writer) => keeps(writer[side], bound, side, isWhole));
	}
	const { multipleOf, pattern } = reader;
	if (multipleOf !== void 0 && !(isWhole && isMultiple(1, multipleOf))) need(12, `a multiple of ${multipleOf}`, (writer) => writer.multipleOf !== void 0 && isMultiple(writer.multipleOf, multipleOf));
	for (const [kind, least, most] of COUNTS) {
		if (reader[least] > 0) need(kind, `"${least}": ${reader[least]}`, (writer) => writer[least] >= reader[least]);
		if (reader[most] < Number.POSITIVE_INFINITY) need(kind, `"${most}": ${reader[most]}`, (writer) => writer[most] <= reader[most]);
	}
	if (pattern !== void 0) need(KINDS.string, `the pattern ${quoted(pattern.source)}`, (writer) => writer.pattern?.source === pattern.source);
	if (reader.uniqueItems) need(KINDS.array, "unique items", (writer) => writer.uniqueItems || writer.maxItems <= 1);
	return problems;
}
function keeps(written, read, side, isWhole) {
	if (written === void 0) return false;
	const inward = side === "minimum" ? 1 : -1;
	const { limit, isExclusive } = isWhole && written.isExclusive && Number.isSafeInteger(written.limit) ? {
		limit: Number(written.limit) + inward,
		isExclusive: false
	} : written;
	if (limit > read.limit || limit < read.limit) return limit > read.limit === (side === "minimum");
	return isExclusive || !read.isExclusive;
}
// packages/libraries/schemas/src/json/sameness.ts
var Sameness = class {
	#comparison;
	#shapes = /* @__PURE__ */ new Map();
	#same = /* @__PURE__ */ new Set();
	constructor(comparison) {
		this.#comparison = comparison;
	}
	holds(reader, writer) {
		const visited = /* @__PURE__ */ new Set();
		const pairs = [[reader, writer]];
		for (const [left, right] of pairs) {
			const key = `${left.id} ${right.id}`;
			if (visited.has(key) || this.#same.has(key)) continue;
			visited.add(key);
			const [ours, theirs] = [this.#shape(left), this.#shape(right)];
			this.#comparison.spend(2 + (Math.min(ours.text.length, theirs.text.length) >> 8));
			if (ours.text !== theirs.text) return false;
			this.#comparison.spend(ours.parts.length);
			for (const [index, part] of ours.parts.entries()) pairs.push([part, theirs.parts[index] ?? part]);
		}
		for (const key of visited) this.#same.add(key);
		return true;
	}
	#shape(node) {
		return getOrCreate(this.#shapes, node, () => shapeOf(node));
	}
};
function shapeOf(node) {
	const sorted = (map) => [...map].sort(([a], [b]) => a < b ? -1 : 1);
	const properties = sorted(node.properties);
	const dependents = sorted(node.dependentSchemas);
	const { condition } = node;
	const singles = [...[
		node.items,
		node.unevaluatedItems,
		node.contains,
		node.additionalProperties,
		node.unevaluatedProperties
	], ...[
		node.propertyNames,
		node.not,
		node.dynamicRef?.target,
		condition?.test,
		condition?.passed,
		condition?.failed
	]];
	const lists = [
		node.prefixItems,
		node.allOf,
		node.anyOf,
		node.oneOf
	];
	const named = [
		properties,
		dependents,
		node.patternProperties.map(([{ source }, part]) => [source, part])
	];
	const rules = [
		...[
			node.kinds,
			node.values && [...node.values.keys()].sort(),
			node.minimum,
			node.maximum,
			node.multipleOf
		],
		...[
			node.minLength,
			node.maxLength,
			node.pattern?.source,
			node.minItems,
			node.maxItems,
			node.uniqueItems
		],
		...[
			node.minContains,
			node.maxContains,
			node.required.toSorted(),
			node.minProperties,
			node.maxProperties
		],
		...[sorted(node.dependentRequired), node.dynamicRef?.anchor],
		singles.map((part) => Number(part !== void 0)),
		lists.map(({ length }) => length),
		named.map((entries) => entries.map(([name]) => name))
	];
	return {
		text: JSON.stringify(rules, (_name, value) => typeof value === "bigint" ? String(value) : value),
		parts: [
			...singles.filter((part) => part !== void 0),
			...lists.flat(),
			...named.flat().map(([, part]) => part)
		]
	};
}
// packages/libraries/schemas/src/json/compatibility.ts
const PROBLEMS_MAX = 100;
function compareJson(roots, comparison) {
	for (const { path, text } of new Comparer(comparison).compare([roots.writer], roots.reader, "$")) comparison.report(path, text);
}
var ComparingWalk = class extends Walk {
	#comparison;
	constructor(comparison) {
		super(0);
		this.#comparison = comparison;
	}
	spend(steps) {
		this.#comparison.spend(steps);
	}
};
var Comparer = class {
	#comparison;
	#sameness;
	#results = /* @__PURE__ */ new Map();
	#passed = [];
	#depth = 0;
	constructor(comparison) {
		this.#comparison = comparison;
		this.#sameness = new Sameness(comparison);
	}
	compare(nodes, reader, path, kinds = 127) {
		return this.#remembered(this.#narrowed({
			nodes: [],
			kinds,
			decided: []
		}, nodes), reader ?? ANYTHING, path);
	}
	#narrowed(writer, more) {
		const nodes = /* @__PURE__ */ new Set([...writer.nodes, ...more]);
		let { kinds } = writer;
		for (const node of nodes) {
			this.#comparison.spend(1 + node.allOf.length);
			kinds &= node.kinds;
			for (const part of conjuncts(node)) nodes.add(part);
		}
		return {
			nodes: [...nodes],
			kinds,
			decided: writer.decided
		};
	}
	#remembered(writer, reader, path) {
		if (reader === ANYTHING || writer.kinds === 0) return [];
		this.#comparison.spend(10 + writer.nodes.length);
		const key = `${reader.id} ${writer.kinds} ${writer.decided.length} ${writer.nodes.map(({ id }) => id)}`;
		const known = this.#results.get(key);
		if (known !== void 0) {
			this.#comparison.spend(known.problems.length);
			return known.problems.map((problem) => moved(problem, known.path, path));
		}
		if (++this.#depth > 400) throw new TooComplexError("a comparison has too many levels");
		const start = this.#passed.length;
		this.#results.set(key, {
			path,
			problems: []
		});
		const problems = this.#cases(writer, reader, path).slice(0, PROBLEMS_MAX);
		this.#depth--;
		if (problems.length === 0) this.#passed.push(key);
		else for (const passed of this.#passed.splice(start)) this.#results.delete(passed);
		this.#results.set(key, {
			path,
			problems
		});
		return problems;
	}
	#cases(writer, reader, path) {
		if (writer.nodes.some((node) => this.#sameness.holds(reader, node))) return [];
		if (writer.nodes.some(({ values }) => values !== void 0)) return this.#listed(writer, reader, path);
		const open = writer.nodes.flatMap(({ anyOf, oneOf }) => [anyOf, oneOf]).find((branches) => branches.length > 0 && !writer.decided.includes(branches));
		if (open === void 0) return this.#rules(writer, reader, path);
		const decided = {
			...writer,
			decided: [...writer.decided, open]
		};
		return open.flatMap((branch) => this.#remembered(this.#narrowed(decided, [branch]), reader, path));
	}
	#listed({ nodes, kinds }, reader, path) {
		const values = [...nodes.find((node) => node.values !== void 0)?.values?.values() ?? []];
		this.#comparison.spend(values.length);
		return values.flatMap((value) => {
			const fits = (node) => this.#decide((walk) => validateJson(node, value, walk) === void 0);
			if ((kindBit(value) & kinds) === 0 || nodes.some((node) => fits(node) === false) || fits(reader)) return [];
			return {
				path,
				text: `The writer allows the value ${typeof value === "string" ? quoted(value) : quoted(jsonText(value)).slice(1, -1)}, but the reader does not.`
			};
		});
	}
	#rules(writer, reader, path) {
		const here = (text) => ({
			path,
			text
		});
		if ((writer.kinds & ~reader.kinds) !== 0) return [here(kindProblem(writer.kinds, reader.kinds))];
		const { nodes, kinds } = writer;
		const limits = limitProblems(nodes, kinds, reader);
		return [
			...reader.values !== void 0 && !isCovered(kinds, reader.values) ? [here("The reader allows only the values that it lists, but the writer allows others.")] : [],
			...limits.map(here),
			...kinds & KINDS.array ? this.#arrays(nodes, reader, path) : [],
			...kinds & KINDS.object ? [...this.#properties(nodes, reader, path), ...this.#presence(writer, reader, path)] : [],
			...conjuncts(reader).flatMap((part) => this.#remembered(writer, part, path)),
			...[reader.anyOf, reader.oneOf].flatMap((branches) => this.#branches(writer, branches, path)),
			...this.#conditions(writer, reader, path)
		];
	}
	#branches(writer, branches, path) {
		if (branches.length === 0) return [];
		const groups = [
			KINDS.null,
			KINDS.boolean,
			KINDS.integer,
			KINDS.fraction,
			KINDS.string,
			KINDS.array,
			KINDS.object
		];
		const lost = [];
		const problems = groups.flatMap((kinds) => {
			if ((writer.kinds & kinds) === 0) return [];
			let closest;
			for (const branch of branches) {
				if ((this.#narrowed({
					nodes: [],
					kinds,
					decided: []
				}, [branch]).kinds & kinds) === 0) continue;
				const found = this.#remembered({
					...writer,
					kinds
				}, branch, path);
				if (closest === void 0 || found.length < closest.length) closest = found;
				if (found.length === 0) break;
			}
			if (closest === void 0) lost.push(kinds);
			return closest ?? [];
		});
		const kinds = lost.reduce((all, kind) => all | kind, 0);
		if (kinds === 0) return problems;
		return [{
			path,
			text: `The writer allows ${kindsText(kinds)}, but no branch of the reader does.`
		}, ...problems];
	}
	#conditions(writer, { not, condition }, path) {
		const problems = [];
		const same = (ours, theirs) => theirs !== void 0 && this.#sameness.holds(ours, theirs);
		if (not !== void 0 && (not.kinds & writer.kinds) !== 0 && !writer.nodes.some((node) => same(not, node.not))) problems.push({
			path,
			text: "The reader excludes values with \"not\", but the writer does not exclude the same."
		});
		if (condition === void 0) return problems;
		const theirs = writer.nodes.find((node) => same(condition.test, node.condition?.test))?.condition;
		for (const side of ["passed", "failed"]) {
			const known = theirs === void 0 ? [] : [theirs[side] ?? ANYTHING, ...side === "passed" ? [theirs.test] : []];
			problems.push(...this.#remembered(this.#narrowed(writer, known), condition[side] ?? ANYTHING, path));
		}
		return problems;
	}
	#arrays(nodes, reader, path) {
		const most = nodes.reduce((least, { maxItems }) => Math.min(least, maxItems), Number.POSITIVE_INFINITY);
		const prefix = [reader, ...nodes].reduce((longest, node) => Math.max(longest, node.prefixItems.length), 0);
		const problems = [];
		for (let index = 0; index <= prefix && index < most; index++) {
			this.#comparison.spend(nodes.length);
			const written = nodes.flatMap((node) => node.prefixItems[index] ?? restOfItems(node) ?? []);
			const place = index < prefix ? pathTo(path, index) : pathToAll(path);
			problems.push(...this.compare(written, reader.prefixItems[index] ?? reader.items ?? reader.unevaluatedItems, place));
		}
		const { contains } = reader;
		const implies = (node) => contains !== void 0 && node.contains !== void 0 && node.minContains >= reader.minContains && node.maxContains <= reader.maxContains && (reader.maxContains === Number.POSITIVE_INFINITY ? this.compare([node.contains], contains, path).length === 0 : this.#sameness.holds(contains, node.contains));
		if (contains !== void 0 && !nodes.some(implies)) problems.push({
			path,
			text: "The reader requires items with \"contains\", but the writer does not require the same."
		});
		return problems;
	}
	#properties(nodes, reader, path) {
		const names = new Set([reader, ...nodes].flatMap((node) => [...node.properties.keys()]));
		this.#comparison.spend(names.size * (1 + nodes.length));
		const problems = [...names].flatMap((name) => this.#property(nodes, reader, name, pathTo(path, name)));
		const rest = reader.additionalProperties ?? reader.unevaluatedProperties;
		const others = [...reader.patternProperties, [void 0, rest]];
		for (const [pattern, part] of others) {
			const results = [...nodes, ANYTHING].map((node) => this.#othersOf(node, reader, pattern).flatMap((written) => this.compare([written], part, pathToAll(path))));
			if (results.some(({ length }) => length === 0)) continue;
			const isClosed = part === NOTHING && pattern === void 0;
			const closed = {
				path,
				text: "The writer allows additional properties, but the reader does not."
			};
			problems.push(...isClosed ? [closed] : results[0]?.slice(0, PROBLEMS_MAX) ?? []);
		}
		return problems;
	}
	#property(nodes, reader, name, path) {
		const written = nodes.flatMap((node) => this.#schemasOf(node, name, "writer"));
		const problems = this.#schemasOf(reader, name, "reader").flatMap((part) => this.compare(written, part, path));
		if (problems.length === 0) return problems;
		if (written.every((node) => node === ANYTHING) && reader.properties.has(name)) return [{
			path,
			text: "The reader restricts this property, but the writer allows any value for it. Properties can be added only to an object with \"additionalProperties\": false."
		}];
		if (!reader.properties.has(name) && (reader.additionalProperties ?? reader.unevaluatedProperties) === NOTHING) return [{
			path,
			text: "The writer has this property, but the reader allows no additional properties."
		}];
		return problems;
	}
	#schemasOf(node, name, side) {
		const matches = node.patternProperties.map(([pattern]) => this.#decide((walk) => pattern.matches(name, walk)));
		const isUnsure = matches.includes(void 0);
		const matching = node.patternProperties.filter((_entry, index) => matches[index] ?? side === "reader");
		const declared = node.properties.get(name);
		const found = [...declared ? [declared] : [], ...matching.map(([, part]) => part)];
		if (declared !== void 0 || matches.includes(true) || isUnsure && side === "writer") return found;
		const rest = node.additionalProperties ?? this.#unevaluatedFor(node, name, side);
		return rest === void 0 ? found : [...found, rest];
	}
	#unevaluatedFor(node, name, side) {
		if (node.unevaluatedProperties === void 0) return void 0;
		const { nodes } = this.#narrowed({
			nodes: [],
			kinds: 127,
			decided: []
		}, [node]);
		if (nodes.some(({ properties }) => properties.has(name))) return void 0;
		return side === "reader" || evaluateOnlyNames(nodes) ? node.unevaluatedProperties : void 0;
	}
	#othersOf(node, reader, pattern) {
		this.#comparison.spend(node.patternProperties.length * (pattern === void 0 ? reader.patternProperties.length : 1));
		const shared = node.patternProperties.find(([{ source }]) => source === pattern?.source);
		if (shared !== void 0) return [shared[1]];
		const isElsewhere = ({ source }) => pattern === void 0 && reader.patternProperties.some(([other]) => other.source === source);
		const { nodes } = this.#narrowed({
			nodes: [],
			kinds: 127,
			decided: []
		}, [node]);
		const rest = node.additionalProperties ?? (evaluateOnlyNames(nodes) ? node.unevaluatedProperties : void 0);
		return [...node.patternProperties.flatMap(([theirs, part]) => isElsewhere(theirs) ? [] : part), rest ?? ANYTHING];
	}
	#presence(writer, reader, path) {
		const { nodes } = writer;
		const required = new Set(nodes.flatMap((node) => node.required));
		this.#comparison.spend(required.size + reader.required.length);
		const problems = reader.required.filter((name) => !required.has(name) && reader.properties.get(name)?.json["default"] === void 0).map((name) => ({
			path: pathTo(path, name),
			text: "The reader requires this property and has no default for it, but the writer does not require it."
		}));
		const isAbsent = (name) => nodes.some((node) => this.#schemasOf(node, name, "writer").includes(NOTHING));
		for (const [name, others] of reader.dependentRequired) {
			const implied = new Set(nodes.flatMap((node) => node.dependentRequired.get(name) ?? []));
			this.#comparison.spend(nodes.length + implied.size + others.length);
			const other = others.find((one) => !required.has(one) && !implied.has(one));
			if (other !== void 0 && !isAbsent(name)) problems.push({
				path: pathTo(path, other),
				text: `The reader requires this property beside ${quoted(name)}, but the writer does not.`
			});
		}
		const objects = {
			...writer,
			kinds: KINDS.object
		};
		for (const [name, schema] of reader.dependentSchemas) {
			const known = nodes.flatMap((node) => node.dependentSchemas.get(name) ?? []);
			if (!isAbsent(name)) problems.push(...this.#remembered(this.#narrowed(objects, known), schema, path));
		}
		const written = nodes.flatMap((node) => node.propertyNames ?? []);
		if (this.compare(written, reader.propertyNames, path, KINDS.string).length > 0) problems.push({
			path,
			text: "The reader allows fewer names with \"propertyNames\" than the writer."
		});
		return problems;
	}
	#decide(question) {
		try {
			return question(new ComparingWalk(this.#comparison));
		} catch (error) {
			if (error instanceof MisfitError) return void 0;
			throw error;
		}
	}
};
function moved(problem, from, to) {
	return problem.path.startsWith(from) ? {
		...problem,
		path: shortened(to + problem.path.slice(from.length))
	} : problem;
}
function conjuncts({ allOf, dynamicRef }) {
	return dynamicRef === void 0 ? allOf : [...allOf, dynamicRef.target];
}
function restOfItems(node) {
	const isAlone = conjuncts(node).length === 0 && node.contains === void 0 && evaluateOnlyNames([node]);
	return node.items ?? (isAlone ? node.unevaluatedItems : void 0);
}
function evaluateOnlyNames(nodes) {
	return nodes.every((node, index) => {
		const count = node.anyOf.length + node.oneOf.length + node.dependentSchemas.size + node.patternProperties.length;
		const rest = node.additionalProperties ?? (index === 0 ? void 0 : node.unevaluatedProperties);
		return count === 0 && node.condition === void 0 && rest === void 0;
	});
}
function isCovered(kinds, values) {
	return (kinds & ~((values.has("null") ? KINDS.null : 0) | (values.has("true") && values.has("false") ? KINDS.boolean : 0))) === 0;
}
function kindProblem(written, read) {
	return `The writer allows ${written === 127 ? "any value" : kindsText(written)}, but the reader ${read === 0 ? "allows no value" : `only ${kindsText(read)}`}.`;
}
// packages/libraries/schemas/src/protobuf/declarations.ts
const FIELD_NUMBER_MAX = 2 ** 29 - 1;
function emptyMessage(name) {
	return {
		name,
		options: [],
		fields: [],
		oneofs: [],
		messages: [],
		enums: [],
		extensions: [],
		extensionRanges: [],
		reserved: [],
		reservedNames: []
	};
}
function optionWord({ options }, name) {
	const value = options.find((option) => option.name === name)?.value;
	return value?.kind === "word" ? value.text : void 0;
}
function camelName(name) {
	return name.replace(/_+(.?)/g, (_found, next) => next.toUpperCase());
}
// packages/libraries/schemas/src/protobuf/types.ts
const SCALARS = {
	double: {
		wire: 1,
		group: "double"
	},
	float: {
		wire: 5,
		group: "float"
	},
	int64: {
		wire: 0,
		group: "varint"
	},
	uint64: {
		wire: 0,
		group: "varint"
	},
	int32: {
		wire: 0,
		group: "varint"
	},
	fixed64: {
		wire: 1,
		group: "fixed64"
	},
	fixed32: {
		wire: 5,
		group: "fixed32"
	},
	bool: {
		wire: 0,
		group: "varint"
	},
	string: {
		wire: 2,
		group: "bytes"
	},
	bytes: {
		wire: 2,
		group: "bytes"
	},
	uint32: {
		wire: 0,
		group: "varint"
	},
	sfixed32: {
		wire: 5,
		group: "fixed32"
	},
	sfixed64: {
		wire: 1,
		group: "fixed64"
	},
	sint32: {
		wire: 0,
		group: "zigzag"
	},
	sint64: {
		wire: 0,
		group: "zigzag"
	}
};
function scalarOf(name) {
	return Object.hasOwn(SCALARS, name) ? name : void 0;
}
function nameOf(type) {
	return "name" in type ? type.name : type.kind;
}
function addField(message, given, jsonName) {
	const field = {
		...given,
		index: message.fields.length
	};
	message.fields.push(field);
	message.byNumber.set(field.number, field);
	if (!message.byName.has(jsonName)) message.byName.set(jsonName, field);
	message.byName.set(field.name, field);
	if (field.label === "required") message.required.push(field);
	return field;
}
// packages/libraries/schemas/src/protobuf/compatibility.ts
function compareProtobuf({ reader, writer }, comparison) {
	const [ours, theirs] = [reader.declaration.name, writer.declaration.name];
	if (ours !== theirs) {
		comparison.report("package", `The writer has the package ${quoted(theirs)}, but the reader ${quoted(ours)}.`);
		return;
	}
	const readers = /* @__PURE__ */ new Map();
	const written = [...writer.messages];
	for (const message of written) {
		if (optionWord(message.declaration, "map_entry") === "true") continue;
		const found = reader.scope.resolve(`.${message.name}`)?.type;
		if (found?.kind !== "message") comparison.report(message.name, "The writer has this message, but the reader does not.");
		else {
			readers.set(message, found);
			for (const nested of message.nested) written.push(nested);
		}
	}
	for (const [message, found] of readers) {
		const pair = {
			reader: found,
			writer: message
		};
		comparison.spend(found.fields.length + message.fields.length);
		for (const inner of compareFields(pair, comparison)) readers.set(inner.writer, inner.reader);
		compareOneofs(pair, comparison);
	}
}
function compareFields({ reader, writer }, comparison) {
	for (const { name, number } of writer.required.filter((field) => !reader.byNumber.has(field.number))) comparison.report(`${writer.name}.${name}`, `The reader lacks the required field ${number}. Keep required fields.`);
	return reader.fields.flatMap((field) => {
		const report = (problem) => comparison.report(`${reader.name}.${field.name}`, problem);
		const written = writer.byNumber.get(field.number);
		if (field.label === "required" && written?.label !== "required") report(`The reader requires the field ${field.number}, but the writer does not.`);
		if (written === void 0) return [];
		const [ours, theirs] = [field.type, written.type];
		if (!(field.label === "map" && written.label === "map") && groupOf(ours) !== groupOf(theirs)) {
			report(`The field ${field.number} has the type ${typeText(written)} for the writer, but ${typeText(field)} for the reader. Give the new type a new number.`);
			return [];
		}
		if (field.wire !== 2 && field.label === "repeated" !== (written.label === "repeated")) report(`The field ${field.number} is repeated only for the ${field.label === "repeated" ? "reader" : "writer"}. Only strings, bytes and messages can change in this way.`);
		return ours.kind === "message" && theirs.kind === "message" ? {
			reader: ours,
			writer: theirs
		} : [];
	});
}
function compareOneofs({ reader, writer }, comparison) {
	const members = /* @__PURE__ */ new Map();
	for (const { oneof, number } of reader.fields) {
		const written = writer.byNumber.get(number);
		if (oneof !== void 0 && written !== void 0) getOrCreate(members, oneof, () => []).push(written);
	}
	for (const [oneof, [first, ...others]] of members) {
		const other = others.find((field) => field.oneof === void 0 || field.oneof !== first?.oneof);
		if (first !== void 0 && other !== void 0) comparison.report(`${reader.name}.${oneof}`, `The writer can set both ${quoted(first.name)} and ${quoted(other.name)}, but this oneof of the reader keeps only one.`);
	}
	const kept = new Set(reader.fields.map(({ oneof }) => oneof));
	for (const { name, number, oneof } of writer.fields) if (oneof !== void 0 && kept.has(oneof) && !reader.byNumber.has(number)) comparison.report(`${writer.name}.${name}`, `The oneof ${quoted(oneof)} of the reader lacks the field ${number}, and would look unset.`);
}
function groupOf(type) {
	if (type.kind === "message") return `.${type.name}`;
	return type.kind === "enum" ? "varint" : SCALARS[type.kind].group;
}
function typeText({ label, type }) {
	if (label !== "map" || type.kind !== "message") return nameOf(type);
	return `map<${type.fields.map((field) => nameOf(field.type)).join(", ")}>`;
}
// packages/libraries/schemas/src/protobuf/well-known.ts
const VALUE = "google.protobuf.Value";
const TIMESTAMP = {
	sample: "2026-01-31T14:30:00Z",
	read({ seconds, nanos }) {
		if (typeof seconds !== "number" || typeof nanos !== "number" || nanos < 0 || nanos >= 1e9) return void 0;
		const text = timestampText({
			seconds,
			nanos
		}, placesOf(nanos));
		return text && `${text}Z`;
	},
	write(value, walk) {
		const fields = typeof value === "string" ? parseTimestamp(value) : value;
		if (!isObject(fields)) throw walk.misfit("Expected a time such as \"2026-01-31T14:30:00Z\".");
		return fields;
	}
};
const DURATION = {
	sample: "0s",
	read({ seconds, nanos }) {
		if (typeof seconds !== "number" || typeof nanos !== "number") return void 0;
		if (Math.abs(nanos) >= 1e9 || seconds * nanos < 0) return void 0;
		return `${seconds < 0 || nanos < 0 ? "-" : ""}${Math.abs(seconds)}${fractionText(Math.abs(nanos), placesOf(nanos))}s`;
	},
	write(value, walk) {
		if (isObject(value)) return value;
		const [, sign, seconds, places = ""] = /^(-?)(\d{1,19})(?:\.(\d{1,9}))?s$/.exec(typeof value === "string" ? value : "") ?? [];
		if (seconds === void 0) throw walk.misfit("Expected a duration such as \"1.5s\".");
		return {
			seconds: `${sign}${seconds}`,
			nanos: `${sign}${places.padEnd(9, "0")}`
		};
	}
};
const DECIMAL = {
	sample: "0",
	read({ value, scale }, walk) {
		if (typeof value !== "string" || typeof scale !== "number") return void 0;
		if (value.length > 500 || scale < 0 || scale > 500) return void 0;
		walk.spend(scale >> 2);
		return formatDecimal({
			unscaled: unscaledFromBytes(base64Decode(value)),
			scale
		});
	},
	write(value, walk) {
		if (isObject(value)) return value;
		const { unscaled, scale } = decimalOf(value, walk);
		return {
			value: unscaledToBytes(unscaled),
			precision: String(unscaled).replace("-", "").length,
			scale
		};
	}
};
const ANY_VALUE = {
	sample: null,
	read: (fields) => "null_value" in fields ? null : Object.values(fields)[0] ?? null,
	write(value) {
		if (value === null) return { null_value: 0 };
		if (isNumeric(value)) return { number_value: value };
		if (typeof value === "string") return { string_value: value };
		if (typeof value === "boolean") return { bool_value: value };
		return isList(value) ? { list_value: value } : { struct_value: value };
	}
};
function wrapper(field, sample) {
	return {
		sample,
		read: (fields) => fields[field],
		write: (value) => ({ [field]: value })
	};
}
const SHORT_FORMS = new Map([
	["google.protobuf.Timestamp", TIMESTAMP],
	["google.protobuf.Duration", DURATION],
	["confluent.type.Decimal", DECIMAL],
	[VALUE, ANY_VALUE],
	["google.protobuf.Struct", wrapper("fields", {})],
	["google.protobuf.ListValue", wrapper("values", [])],
	["google.protobuf.BoolValue", wrapper("value", false)],
	...["String", "Bytes"].map((name) => [`google.protobuf.${name}Value`, wrapper("value", "")]),
	...[
		"Double",
		"Float",
		"Int64",
		"UInt64",
		"Int32",
		"UInt32"
	].map((name) => [`google.protobuf.${name}Value`, wrapper("value", 0)])
]);
function readableOf({ name }, fields, walk) {
	const short = SHORT_FORMS.get(name)?.read(fields, walk);
	return short === void 0 ? fields : short;
}
function fieldsOf({ name }, value, walk) {
	const form = SHORT_FORMS.get(name);
	return form === void 0 ? value : form.write(value, walk);
}
function shortSample({ name, isBuiltIn }) {
	return isBuiltIn ? SHORT_FORMS.get(name)?.sample : void 0;
}
function takesNull(type) {
	return type.kind === "message" && type.isBuiltIn && type.name === VALUE;
}
function placesOf(nanos) {
	return [
		0,
		3,
		6
	].find((places) => nanos % 10 ** (9 - places) === 0) ?? 9;
}
// packages/libraries/schemas/src/protobuf/decode.ts
const GROUP_START = 3;
const GROUP_END = 4;
function decodeProtobuf(message, payload, result) {
	const source = new Source(payload, result === "none" ? validationSteps(payload) : decodingSteps(payload));
	return readMessage(message, [0, payload.length], source, result);
}
function readMessage(message, ranges, source, result) {
	const { position, end } = source;
	source.spend(8 + (message.fields.length >> 4));
	const slots = new Array(message.fields.length);
	const chosen = message.declaration.oneofs.length === 0 ? void 0 : /* @__PURE__ */ new Map();
	for (let index = 0; index < ranges.length; index += 2) {
		source.position = ranges[index];
		source.end = ranges[index + 1];
		while (source.position < source.end) {
			const tag = readTag(source);
			const field = message.byNumber.get(tag >>> 3);
			if (field === void 0) {
				skip(tag, source);
				continue;
			}
			if (field.oneof !== void 0 && chosen !== void 0) {
				const earlier = chosen.get(field.oneof);
				if (earlier !== void 0 && earlier !== field) {
					finished(earlier, slots[earlier.index], source, "none");
					slots[earlier.index] = void 0;
				}
				chosen.set(field.oneof, field);
			}
			source.enter(field.name);
			slots[field.index] = readField(field, tag & 7, slots[field.index], source, result);
			source.leave();
		}
	}
	const object = result === "none" ? null : {};
	for (const field of message.fields) {
		const value = finished(field, slots[field.index], source, result);
		if (object === null || value === void 0) continue;
		source.spend(nameSteps(field.name));
		put(object, field.name, value);
	}
	source.position = position;
	source.end = end;
	return object !== null && result === "json" && message.isBuiltIn ? readableOf(message, object, source) : object;
}
function readField(field, wire, slot, source, result) {
	const { type } = field;
	const isList = field.label === "repeated" || field.label === "map";
	if (wire !== field.wire && !(isList && wire === 2)) throw source.misfit(`The field has the wire type ${wire}, but its type has ${field.wire}.`);
	if (!isList && type.kind !== "message") return readScalar(type, source, result);
	const list = slot ?? [];
	if (type.kind === "message") {
		const start = source.skip(readLength(source));
		if (!isList) list.push(start, source.position);
		else {
			source.enter(list.length);
			list.push(readMessage(type, [start, source.position], source, result));
			source.leave();
		}
	} else if (wire === field.wire) list.push(readScalar(type, source, result));
	else {
		const { end } = source;
		const start = source.skip(readLength(source));
		source.end = source.position;
		source.position = start;
		source.spend(source.end - start);
		while (source.position < source.end) list.push(readScalar(type, source, result));
		source.end = end;
	}
	return list;
}
function finished(field, slot, source, result) {
	const { type, label } = field;
	if (label === "repeated" || label === "map") {
		if (result === "none") return void 0;
		source.spend(8);
		return label === "map" && result === "json" ? mapOf(field, slot ?? [], source) : slot ?? [];
	}
	if (slot === void 0 && label !== "required") return label === "implicit" ? zeroOf(type, result) : void 0;
	if (slot !== void 0 && type.kind !== "message") return slot;
	source.enter(field.name);
	if (slot === void 0 || type.kind !== "message") throw source.misfit("The required field is missing.");
	const value = readMessage(type, slot, source, result);
	source.leave();
	return value;
}
function mapOf({ type }, entries, source) {
	const [keyField, valueField] = type.kind === "message" ? type.fields : [];
	const zero = (field) => field?.type.kind === "message" ? readMessage(field.type, [], source, "json") : field ? zeroOf(field.type, "json") : null;
	const map = {};
	for (const { key, value } of entries) put(map, String(key ?? zero(keyField)), value === void 0 ? zero(valueField) : value);
	return map;
}
function zeroOf(type, result) {
	if (type.kind === "enum") return type.first;
	if (type.kind === "bytes") return result === "raw" ? /* @__PURE__ */ new Uint8Array(0) : "";
	if (type.kind === "string") return "";
	return type.kind === "bool" ? false : 0;
}
function readScalar(type, source, result) {
	switch (type.kind) {
		case "string":
			if (result !== "none") return source.string(readLength(source));
			source.skipString(readLength(source));
			return null;
		case "int32": return source.varint() | 0;
		case "int64": return joined(source.varint(), source.high | 0);
		case "double": return result === "json" ? floatJson(source.double(), 64) : source.double();
		case "bool": return (source.varint() | source.high) !== 0;
		case "enum": {
			const number = source.varint() | 0;
			const name = type.names.get(number);
			source.spend(nameSteps(name ?? "") >> 2);
			return name ?? number;
		}
		case "uint32": return source.varint();
		case "uint64": return joined(source.varint(), source.high);
		case "sint32": {
			const bits = source.varint();
			return bits >>> 1 ^ -(bits & 1);
		}
		case "sint64": return source.zigzag();
		case "float": return result === "json" ? floatJson(source.float(), 32) : source.float();
		case "fixed32": return source.fixed32() >>> 0;
		case "sfixed32": return source.fixed32();
		case "fixed64": return joined(source.fixed32() >>> 0, source.fixed32() >>> 0);
		case "sfixed64": return joined(source.fixed32() >>> 0, source.fixed32());
		case "bytes": {
			const bytes = source.bytes(readLength(source));
			return result === "json" ? base64Encode(bytes) : bytes;
		}
		default: return unreachable(type);
	}
}
function skip(tag, source) {
	const wire = tag & 7;
	if (wire === 0) source.varint();
	else if (wire === 1 || wire === 5) source.skip(wire === 1 ? 8 : 4);
	else if (wire === 2) source.skip(readLength(source));
	else if (wire === GROUP_START) {
		source.enter(tag >>> 3);
		for (let inner = readTag(source); inner !== tag - GROUP_START + GROUP_END; inner = readTag(source)) skip(inner, source);
		source.leave();
	} else throw source.misfit(`The field ${tag >>> 3} has the wire type ${wire}, which cannot begin a field.`);
}
function readTag(source) {
	const tag = source.varint();
	if (tag < 8 || source.high !== 0) throw source.misfit("The number of a field is not valid.");
	return tag;
}
function readLength(source) {
	return source.varint() + source.high * 2 ** 32;
}
// packages/libraries/schemas/src/protobuf/built-in-files.ts
function message(name, fields, more = "") {
	return `message ${name} { ${(fields === "" ? [] : fields.split(/,(?![^<]*>)/)).map((line, index) => `${line}${line.includes("=") ? "" : ` = ${index + 1}`};`).join(" ")} ${more} }`;
}
function message2(name, fields, more = "") {
	return message(name, fields.replace(/(^|,\s*)(?=\w)(?!repeated)/g, "$1optional "), more);
}
function options(name, fields, more = "") {
	return message2(`${name}Options`, fields, `${more} extensions 1000 to max;`);
}
function enumeration(name, values, first = 0) {
	return `enum ${name} { ${values.split(" ").map((value, index) => `${value} = ${first + index};`).join(" ")} }`;
}
function file(path, imports, ...definitions) {
	const name = path.slice(0, path.lastIndexOf("/")).replace("/", ".");
	const head = `syntax = "${path.endsWith("descriptor") ? "proto2" : "proto3"}"; package ${name}; ${imports.map((one) => `import "google/protobuf/${one}.proto";`).join(" ")}`;
	return [`${path}.proto`, `${head} ${definitions.join(" ")}`];
}
const FIELD_TYPES = "TYPE_DOUBLE TYPE_FLOAT TYPE_INT64 TYPE_UINT64 TYPE_INT32 TYPE_FIXED64 TYPE_FIXED32 TYPE_BOOL TYPE_STRING TYPE_GROUP TYPE_MESSAGE TYPE_BYTES TYPE_UINT32 TYPE_ENUM TYPE_SFIXED32 TYPE_SFIXED64 TYPE_SINT32 TYPE_SINT64";
const WRAPPERS = {
	Double: "double",
	Float: "float",
	Int64: "int64",
	UInt64: "uint64",
	Int32: "int32",
	UInt32: "uint32",
	Bool: "bool",
	String: "string",
	Bytes: "bytes"
};
const METAS = {
	File: "file",
	Message: "message",
	Field: "field",
	Enum: "enum",
	EnumValue: "enum_value"
};
const RANGE = "int32 start, int32 end";
const DESCRIPTOR = file("google/protobuf/descriptor", [], message2("FileDescriptorSet", "repeated FileDescriptorProto file"), message2("FileDescriptorProto", "string name, string package, repeated string dependency, repeated DescriptorProto message_type, repeated EnumDescriptorProto enum_type, repeated ServiceDescriptorProto service, repeated FieldDescriptorProto extension, FileOptions options, repeated int32 public_dependency = 10, repeated int32 weak_dependency = 11, string syntax = 12"), message2("DescriptorProto", "string name, repeated FieldDescriptorProto field, repeated DescriptorProto nested_type, repeated EnumDescriptorProto enum_type, repeated ExtensionRange extension_range, repeated FieldDescriptorProto extension, MessageOptions options, repeated OneofDescriptorProto oneof_decl, repeated ReservedRange reserved_range, repeated string reserved_name", message2("ExtensionRange", RANGE) + message2("ReservedRange", RANGE)), message2("FieldDescriptorProto", "string name, string extendee, int32 number, Label label, Type type, string type_name, string default_value, FieldOptions options, int32 oneof_index, string json_name, bool proto3_optional = 17", enumeration("Type", FIELD_TYPES, 1) + enumeration("Label", "LABEL_OPTIONAL LABEL_REQUIRED LABEL_REPEATED", 1)), message2("OneofDescriptorProto", "string name, OneofOptions options"), message2("EnumDescriptorProto", "string name, repeated EnumValueDescriptorProto value, EnumOptions options, repeated EnumReservedRange reserved_range, repeated string reserved_name", message2("EnumReservedRange", RANGE)), message2("EnumValueDescriptorProto", "string name, int32 number, EnumValueOptions options"), message2("ServiceDescriptorProto", "string name, repeated MethodDescriptorProto method, ServiceOptions options"), message2("MethodDescriptorProto", "string name, string input_type, string output_type, MethodOptions options, bool client_streaming, bool server_streaming"), options("File", "string java_package = 1, string java_outer_classname = 8, OptimizeMode optimize_for = 9, bool java_multiple_files = 10, string go_package = 11, bool cc_generic_services = 16, bool java_generic_services = 17, bool py_generic_services = 18, bool java_generate_equals_and_hash = 20, bool deprecated = 23, bool java_string_check_utf8 = 27, bool cc_enable_arenas = 31, string objc_class_prefix = 36, string csharp_namespace = 37, string swift_prefix = 39, string php_class_prefix = 40, string php_namespace = 41, string php_metadata_namespace = 44, string ruby_package = 45", enumeration("OptimizeMode", "SPEED CODE_SIZE LITE_RUNTIME", 1)), options("Message", "bool message_set_wire_format, bool no_standard_descriptor_accessor, bool deprecated, bool map_entry = 7"), options("Field", "CType ctype, bool packed, bool deprecated, bool lazy = 5, JSType jstype = 6, bool weak = 10, bool unverified_lazy = 15, bool debug_redact = 16", enumeration("CType", "STRING CORD STRING_PIECE") + enumeration("JSType", "JS_NORMAL JS_STRING JS_NUMBER")), options("Oneof", ""), options("ExtensionRange", ""), options("Enum", "bool allow_alias = 2, bool deprecated = 3"), options("EnumValue", "bool deprecated, bool debug_redact = 3"), options("Service", "bool deprecated = 33"), options("Method", "bool deprecated = 33, IdempotencyLevel idempotency_level = 34", enumeration("IdempotencyLevel", "IDEMPOTENCY_UNKNOWN NO_SIDE_EFFECTS IDEMPOTENT")));
const BUILT_IN_FILES = new Map([
	DESCRIPTOR,
	file("google/protobuf/any", [], message("Any", "string type_url, bytes value")),
	file("google/protobuf/duration", [], message("Duration", "int64 seconds, int32 nanos")),
	file("google/protobuf/timestamp", [], message("Timestamp", "int64 seconds, int32 nanos")),
	file("google/protobuf/empty", [], message("Empty", "")),
	file("google/protobuf/field_mask", [], message("FieldMask", "repeated string paths")),
	file("google/protobuf/source_context", [], message("SourceContext", "string file_name")),
	file("google/protobuf/wrappers", [], ...Object.entries(WRAPPERS).map(([name, type]) => message(`${name}Value`, `${type} value`))),
	file("google/protobuf/struct", [], message("Struct", "map<string, Value> fields"), message("Value", "", "oneof kind { NullValue null_value = 1; double number_value = 2; string string_value = 3; bool bool_value = 4; Struct struct_value = 5; ListValue list_value = 6; }"), enumeration("NullValue", "NULL_VALUE"), message("ListValue", "repeated Value values")),
	file("google/protobuf/type", ["any", "source_context"], message("Type", "string name, repeated Field fields, repeated string oneofs, repeated Option options, SourceContext source_context, Syntax syntax, string edition"), message("Field", "Kind kind, Cardinality cardinality, int32 number, string name, string type_url = 6, int32 oneof_index = 7, bool packed = 8, repeated Option options = 9, string json_name = 10, string default_value = 11", enumeration("Kind", `TYPE_UNKNOWN ${FIELD_TYPES}`) + enumeration("Cardinality", "CARDINALITY_UNKNOWN CARDINALITY_OPTIONAL CARDINALITY_REQUIRED CARDINALITY_REPEATED")), message("Enum", "string name, repeated EnumValue enumvalue, repeated Option options, SourceContext source_context, Syntax syntax, string edition"), message("EnumValue", "string name, int32 number, repeated Option options"), message("Option", "string name, Any value"), enumeration("Syntax", "SYNTAX_PROTO2 SYNTAX_PROTO3 SYNTAX_EDITIONS")),
	file("google/protobuf/api", ["source_context", "type"], message("Api", "string name, repeated Method methods, repeated Option options, string version, SourceContext source_context, repeated Mixin mixins, Syntax syntax, string edition"), message("Method", "string name, string request_type_url, bool request_streaming, string response_type_url, bool response_streaming, repeated Option options, Syntax syntax, string edition"), message("Mixin", "string name, string root")),
	file("google/type/calendar_period", [], enumeration("CalendarPeriod", "CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR")),
	file("google/type/color", ["wrappers"], message("Color", "float red, float green, float blue, google.protobuf.FloatValue alpha")),
	file("google/type/date", [], message("Date", "int32 year, int32 month, int32 day")),
	file("google/type/datetime", ["duration"], message("DateTime", "int32 year, int32 month, int32 day, int32 hours, int32 minutes, int32 seconds, int32 nanos", "oneof time_offset { google.protobuf.Duration utc_offset = 8; TimeZone time_zone = 9; }"), message("TimeZone", "string id, string version")),
	file("google/type/dayofweek", [], enumeration("DayOfWeek", "DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY")),
	file("google/type/decimal", [], message("Decimal", "string value")),
	file("google/type/expr", [], message("Expr", "string expression, string title, string description, string location")),
	file("google/type/fraction", [], message("Fraction", "int64 numerator, int64 denominator")),
	file("google/type/interval", ["timestamp"], message("Interval", "google.protobuf.Timestamp start_time, google.protobuf.Timestamp end_time")),
	file("google/type/latlng", [], message("LatLng", "double latitude, double longitude")),
	file("google/type/localized_text", [], message("LocalizedText", "string text, string language_code")),
	file("google/type/money", [], message("Money", "string currency_code, int64 units, int32 nanos")),
	file("google/type/month", [], enumeration("Month", "MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER")),
	file("google/type/phone_number", [], message("PhoneNumber", "", `oneof kind { string e164_number = 1; ShortCode short_code = 2; } string extension = 3; ${message("ShortCode", "string region_code, string number")}`)),
	file("google/type/postal_address", [], message("PostalAddress", "int32 revision, string region_code, string language_code, string postal_code, string sorting_code, string administrative_area, string locality, string sublocality, repeated string address_lines, repeated string recipients, string organization")),
	file("google/type/quaternion", [], message("Quaternion", "double x, double y, double z, double w")),
	file("google/type/timeofday", [], message("TimeOfDay", "int32 hours, int32 minutes, int32 seconds, int32 nanos")),
	file("confluent/meta", ["descriptor"], message("Meta", "string doc, map<string, string> params, repeated string tags, repeated Rule rules"), message("Rule", "string name, string doc, string expr, string sql"), ...Object.entries(METAS).map(([kind, name]) => `extend google.protobuf.${kind}Options { Meta ${name}_meta = 1088; }`)),
	file("confluent/type/decimal", [], message("Decimal", "bytes value, uint32 precision, int32 scale")),
	file("confluent/type/variant", [], message("Variant", "bytes metadata, bytes value")),
	["confluent/types/decimal.proto", "syntax = \"proto3\"; import public \"confluent/type/decimal.proto\";"]
]);
// packages/libraries/schemas/src/protobuf/map-entries.ts
function entryName(field) {
	return `${camelName(`_${field}`)}Entry`;
}
function entryMessage({ name, keyType = "", type }, syntax) {
	const plain = {
		label: syntax === "proto2" ? "optional" : void 0,
		keyType: void 0,
		oneof: void 0,
		extendee: void 0
	};
	return {
		...emptyMessage(entryName(name)),
		options: [{
			name: "map_entry",
			value: {
				kind: "word",
				text: "true"
			}
		}],
		fields: [{
			...plain,
			options: [],
			name: "key",
			number: 1,
			type: keyType
		}, {
			...plain,
			options: [],
			name: "value",
			number: 2,
			type
		}]
	};
}
function withMapFields(container, which) {
	return {
		...container,
		messages: container.messages.map((message) => collapsed(withMapFields(message, which), which))
	};
}
function collapsed(message, which) {
	const places = /* @__PURE__ */ new Map();
	for (const [index, { name, label, type }] of message.fields.entries()) {
		const tail = `.${message.name}.${entryName(name)}`;
		if (label === "repeated" && (type === entryName(name) || `.${type}`.endsWith(tail))) places.set(entryName(name), index);
	}
	const fields = [...message.fields];
	const kept = [];
	for (const nested of message.messages.toReversed()) {
		const index = places.get(nested.name) ?? -1;
		const [field, key, value] = [fields[index], ...nested.fields];
		if (optionWord(nested, "map_entry") === "true" && key?.number === 1 && value?.number === 2 && field !== void 0 && (which === "all" || kept.length === 0)) fields[index] = {
			...field,
			label: void 0,
			keyType: key.type,
			type: value.type
		};
		else kept.push(nested);
	}
	return {
		...message,
		fields,
		messages: kept.reverse()
	};
}
// packages/libraries/schemas/src/protobuf/tokens.ts
const SPACE = /[\s\ufeff]+|\/\/[^\r\n]*/y;
const TOKEN = /[A-Za-z_]\w*|0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?f?|./suy;
const ESCAPE = /\\(?:([0-7]{1,3})|[xX]([\da-fA-F]{1,2})|u([\da-fA-F]{4})|U(000[\da-fA-F]{5}|0010[\da-fA-F]{4})|(.))/gs;
const LETTERS = {
	a: "\x07",
	b: "\b",
	f: "\f",
	n: "\n",
	r: "\r",
	t: "	",
	v: "\v"
};
var Tokens = class {
	next = "";
	#text;
	#start = 0;
	constructor(text) {
		this.#text = text;
		this.take();
	}
	take() {
		const taken = this.next;
		this.#start += taken.length;
		this.#skipSpace();
		TOKEN.lastIndex = this.#start;
		this.next = TOKEN.exec(this.#text)?.[0] ?? "";
		if (this.next === "\"" || this.next === "'") this.next = this.#quoted(this.next);
		else if (this.next.length > 1024) throw this.error(`A word has more than ${NAME_LENGTH_MAX} characters.`);
		return taken;
	}
	takes(token) {
		if (this.next !== token) return false;
		this.take();
		return true;
	}
	expect(token) {
		if (!this.takes(token)) throw this.unexpected(`"${token}"`);
	}
	name() {
		if (!/^[A-Za-z_]/.test(this.next)) throw this.unexpected("a name");
		return this.take();
	}
	dottedName() {
		let name = (this.takes(".") ? "." : "") + this.name();
		while (this.takes(".")) {
			name += `.${this.name()}`;
			if (name.length > 1024) throw this.error(`A name has more than ${NAME_LENGTH_MAX} characters.`);
		}
		return name;
	}
	integer() {
		const sign = this.takes("-") ? -1 : 1;
		const value = integerLiteral(this.next);
		if (value === void 0) throw this.unexpected("a whole number");
		this.take();
		return sign * Number(value) + 0;
	}
	get isAtString() {
		return /^["']/.test(this.next);
	}
	string() {
		if (!this.isAtString) throw this.unexpected("a string");
		const parts = [];
		while (this.isAtString) parts.push(unescaped(this.take().slice(1, -1)));
		return concatBytes(parts);
	}
	unexpected(expected) {
		return this.error(`Expected ${expected}, but found ${this.next === "" ? "the end of the text" : quoted(this.next)}.`);
	}
	error(problem) {
		return new SchemaError(`At ${placeIn(this.#text, this.#start)}: ${problem}`);
	}
	#skipSpace() {
		for (;;) {
			SPACE.lastIndex = this.#start;
			if (SPACE.test(this.#text)) this.#start = SPACE.lastIndex;
			else if (this.#text.startsWith("/*", this.#start)) {
				const end = this.#text.indexOf("*/", this.#start + 2);
				if (end < 0) throw this.error("The comment has no end.");
				this.#start = end + 2;
			} else return;
		}
	}
	#quoted(quote) {
		const text = this.#text;
		for (let at = this.#start + 1; at < text.length && text[at] !== "\n"; at += text[at] === "\\" ? 2 : 1) if (text[at] === quote) return text.slice(this.#start, at + 1);
		throw this.error("The string has no end in its line.");
	}
};
function integerLiteral(text) {
	if (/^0[0-7]+$/.test(text)) return BigInt(`0o${text}`);
	return /^(0|[1-9]\d*|0[xX][\da-fA-F]+)$/.test(text) ? BigInt(text) : void 0;
}
function unescaped(text) {
	const parts = [];
	let done = 0;
	for (const { 0: found, 1: octal, 2: hex, 3: short, 4: long, 5: letter = "", index } of text.matchAll(ESCAPE)) {
		parts.push(utf8Encode(text.slice(done, index)));
		const code = short ?? long;
		if (octal !== void 0) parts.push(Uint8Array.of(Number.parseInt(octal, 8)));
		else if (hex !== void 0) parts.push(Uint8Array.of(Number.parseInt(hex, 16)));
		else if (code !== void 0) parts.push(utf8Encode(String.fromCodePoint(Number.parseInt(code, 16))));
		else parts.push(utf8Encode(LETTERS[letter] ?? letter));
		done = index + found.length;
	}
	return concatBytes([...parts, utf8Encode(text.slice(done))]);
}
function escaped(bytes, keepsUtf8) {
	const text = keepsUtf8 ? textOf(bytes) : void 0;
	const octal = (character) => /["\\]/.test(character) ? `\\${character}` : `\\${character.charCodeAt(0).toString(8).padStart(3, "0")}`;
	if (text !== void 0 && !text.includes("�")) return text.replace(/["\\]|[^ -~\u0080-\uffff]/g, octal);
	return Array.from(bytes, (byte) => String.fromCharCode(byte).replace(/["\\]|[^ -~]/, octal)).join("");
}
function textOf(bytes) {
	return new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);
}
// packages/libraries/schemas/src/protobuf/parse-text.ts
const LABELS = [
	"optional",
	"required",
	"repeated"
];
function parseText(text) {
	return new Parser(text).file();
}
var Parser = class {
	#tokens;
	#syntax = "proto2";
	constructor(text) {
		this.#tokens = new Tokens(text);
	}
	file() {
		const tokens = this.#tokens;
		this.#header();
		const file = {
			name: "",
			syntax: this.#syntax,
			options: [],
			imports: [],
			messages: [],
			enums: [],
			extensions: [],
			services: []
		};
		let name = "";
		while (tokens.next !== "") {
			if (tokens.takes(";") || this.#option(file) || this.#member(file, 0)) continue;
			if (tokens.takes("service")) file.services.push(this.#service());
			else if (/^import$/.test(tokens.next)) {
				tokens.take();
				const kind = ["public", "weak"].find((word) => tokens.takes(word));
				file.imports.push({
					kind,
					path: textOf(tokens.string())
				});
				tokens.expect(";");
			} else if (name === "" && tokens.takes("package")) {
				name = tokens.dottedName();
				if (name.startsWith(".") || name.split(".").length > 32) throw tokens.error(`A package has 1 to 32 names with dots between them.`);
				tokens.expect(";");
			} else throw tokens.unexpected("message, enum, import, option, service or extend");
		}
		return {
			...file,
			name
		};
	}
	#header() {
		const tokens = this.#tokens;
		if (tokens.next === "edition") throw tokens.error("Editions are not supported. Use syntax = \"proto3\".");
		if (!tokens.takes("syntax")) return;
		tokens.expect("=");
		const syntax = textOf(tokens.string());
		if (syntax !== "proto2" && syntax !== "proto3") throw tokens.error(`The syntax must be proto2 or proto3, not ${quoted(syntax)}.`);
		this.#syntax = syntax;
		tokens.expect(";");
	}
	#member(container, depth) {
		const tokens = this.#tokens;
		if (tokens.takes("message")) container.messages.push(this.#message(depth));
		else if (tokens.takes("enum")) container.enums.push(this.#enum());
		else if (tokens.takes("extend")) {
			const extendee = tokens.dottedName();
			this.#body(void 0, () => container.extensions.push(this.#field({ extendee })));
		} else return false;
		return true;
	}
	#message(depth) {
		const tokens = this.#tokens;
		if (depth >= 32) throw tokens.error(`Messages are nested more than 32 levels deep.`);
		const message = emptyMessage(tokens.name());
		this.#body(message, () => {
			if (this.#member(message, depth + 1)) return;
			if (tokens.takes("reserved")) this.#reserved(message, FIELD_NUMBER_MAX);
			else if (tokens.takes("extensions")) {
				this.#ranges(message.extensionRanges, FIELD_NUMBER_MAX);
				this.#endWithOptions();
			} else if (tokens.takes("oneof")) {
				const oneof = {
					name: tokens.name(),
					options: []
				};
				const before = message.fields.length;
				this.#body(oneof, () => message.fields.push(this.#field({ oneof: oneof.name })));
				if (message.fields.length === before) throw tokens.error(`The oneof ${quoted(oneof.name)} has no field.`);
				message.oneofs.push(oneof);
			} else message.fields.push(this.#field({}));
		});
		return message;
	}
	#field({ oneof, extendee }) {
		const tokens = this.#tokens;
		const label = LABELS.find((word) => tokens.takes(word));
		let type = tokens.dottedName();
		let keyType;
		if (type === "group") throw tokens.error("Groups are not supported. Use a nested message.");
		if (type === "map" && tokens.takes("<")) {
			keyType = tokens.name();
			tokens.expect(",");
			type = tokens.dottedName();
			tokens.expect(">");
			if (label ?? oneof ?? extendee) throw tokens.error("A map cannot have a label, be in a oneof, or be an extension.");
		}
		if (label !== void 0 && oneof !== void 0) throw tokens.error(`A field of a oneof cannot be ${label}.`);
		if (label === "required" && this.#syntax === "proto3") throw tokens.error("proto3 has no required fields.");
		if (this.#syntax === "proto2" && (label ?? oneof ?? keyType) === void 0) throw tokens.error("In proto2 a field is optional, required or repeated. For proto3, begin with syntax = \"proto3\";");
		const name = tokens.name();
		tokens.expect("=");
		const number = tokens.integer();
		const isImplied = ({ name: option, value }) => option === "json_name" && value.kind === "string" && textOf(value.bytes) === camelName(name);
		const options = this.#endWithOptions().filter((option) => !isImplied(option));
		return {
			name,
			number,
			label,
			type,
			keyType,
			oneof,
			extendee,
			options
		};
	}
	#enum() {
		const tokens = this.#tokens;
		const declaration = {
			name: tokens.name(),
			options: [],
			values: [],
			reserved: [],
			reservedNames: []
		};
		this.#body(declaration, () => {
			if (tokens.takes("reserved")) this.#reserved(declaration, 2 ** 31 - 1);
			else {
				const name = tokens.name();
				tokens.expect("=");
				declaration.values.push({
					name,
					number: tokens.integer(),
					options: this.#endWithOptions()
				});
			}
		});
		return declaration;
	}
	#service() {
		const tokens = this.#tokens;
		const service = {
			name: tokens.name(),
			options: [],
			methods: []
		};
		const side = (word) => {
			if (word !== "") tokens.expect(word);
			tokens.expect("(");
			const found = {
				isStream: tokens.takes("stream"),
				type: tokens.dottedName()
			};
			tokens.expect(")");
			return found;
		};
		this.#body(service, () => {
			tokens.expect("rpc");
			const method = {
				name: tokens.name(),
				options: [],
				input: side(""),
				output: side("returns")
			};
			if (!tokens.takes(";")) this.#body(method, () => tokens.expect("option"));
			service.methods.push(method);
		});
		return service;
	}
	#body(owner, statement) {
		const tokens = this.#tokens;
		tokens.expect("{");
		while (!tokens.takes("}")) {
			if (tokens.next === "") throw tokens.unexpected("\"}\"");
			if (!tokens.takes(";") && !(owner !== void 0 && this.#option(owner))) statement();
		}
	}
	#reserved({ reserved, reservedNames }, max) {
		const tokens = this.#tokens;
		if (!tokens.isAtString) this.#ranges(reserved, max);
		else do
			reservedNames.push(textOf(tokens.string()));
		while (tokens.takes(","));
		tokens.expect(";");
	}
	#ranges(ranges, max) {
		const tokens = this.#tokens;
		do {
			const first = tokens.integer();
			const last = !tokens.takes("to") ? first : tokens.takes("max") ? max : tokens.integer();
			if (last < first || first < -(2 ** 31) || last > max) throw tokens.error(`A range goes upward, to at most ${max}.`);
			ranges.push({
				first,
				last
			});
		} while (tokens.takes(","));
	}
	#option({ options }) {
		if (!this.#tokens.takes("option")) return false;
		options.push(this.#assignment());
		this.#tokens.expect(";");
		return true;
	}
	#endWithOptions() {
		const tokens = this.#tokens;
		const options = [];
		if (tokens.takes("[")) {
			do
				options.push(this.#assignment());
			while (tokens.takes(","));
			tokens.expect("]");
		}
		tokens.expect(";");
		return options;
	}
	#assignment() {
		const tokens = this.#tokens;
		const parts = [];
		do {
			if (parts.length >= 32) throw tokens.error(`The name of an option has more than 32 parts.`);
			if (!tokens.takes("(")) parts.push(tokens.name());
			else {
				parts.push(`(${tokens.dottedName()})`);
				tokens.expect(")");
			}
		} while (tokens.takes("."));
		tokens.expect("=");
		return {
			name: parts.join("."),
			value: this.#value(0)
		};
	}
	#value(depth) {
		const tokens = this.#tokens;
		if (depth >= 32) throw tokens.error(`An option has more than 32 levels.`);
		if (tokens.isAtString) return {
			kind: "string",
			bytes: tokens.string()
		};
		if (tokens.takes("{")) return this.#aggregate("}", depth);
		if (tokens.takes("<")) return this.#aggregate(">", depth);
		if (tokens.takes("[")) {
			const items = [];
			while (!tokens.takes("]")) {
				if (items.length > 0) tokens.expect(",");
				items.push(this.#value(depth + 1));
			}
			return {
				kind: "list",
				items
			};
		}
		const sign = tokens.takes("-") ? "-" : "";
		if (sign === "") tokens.takes("+");
		if (!/^\.?\w/.test(tokens.next)) throw tokens.unexpected("a value");
		return {
			kind: "word",
			text: sign + tokens.take()
		};
	}
	#aggregate(closing, depth) {
		const tokens = this.#tokens;
		const entries = [];
		while (!tokens.takes(closing)) {
			let name = tokens.takes("[") ? `[${tokens.dottedName()}` : tokens.name();
			if (name.startsWith("[")) {
				name += `${tokens.takes("/") ? `/${tokens.dottedName()}` : ""}]`;
				tokens.expect("]");
			}
			tokens.takes(":");
			entries.push({
				name,
				value: this.#value(depth + 1)
			});
			if (!tokens.takes(",")) tokens.takes(";");
		}
		return {
			kind: "message",
			entries
		};
	}
};
// packages/libraries/schemas/src/protobuf/scope.ts
var Scope = class Scope {
	name;
	parent;
	file;
	type;
	#children;
	constructor(name = "", parent, file) {
		this.name = name;
		this.parent = parent;
		this.file = file;
	}
	child(name) {
		return this.#children?.get(name);
	}
	define(name, file) {
		const full = this.name === "" ? name : `${this.name}.${name}`;
		if (full.length > 1024) throw new SchemaError(`A full name has more than ${NAME_LENGTH_MAX} characters.`);
		const known = this.child(name);
		if (known !== void 0 && (known.file ?? file) !== void 0) throw new SchemaError(`The name ${quoted(full)} is defined twice.`);
		const scope = known ?? new Scope(full, this, file);
		this.#children ??= /* @__PURE__ */ new Map();
		this.#children.set(name, scope);
		return scope;
	}
	resolve(name, wanted = "type") {
		const [first = "", ...rest] = name.split(".");
		for (let scope = this; scope !== void 0; scope = scope.parent) {
			const start = first !== "" ? scope.child(first) : scope.parent === void 0 ? scope : void 0;
			if (start === void 0) continue;
			if (rest.length > 0 ? start.#children !== void 0 : wanted === "any" || start.type !== void 0) return rest.reduce((found, part) => found?.child(part), start);
		}
	}
	spelling(name, file) {
		const target = this.resolve(name);
		if (target === void 0) return name;
		const candidates = [target.name];
		if (target.file?.name === file.name) {
			let common = this;
			while (common.file !== void 0 && !target.name.startsWith(`${common.name}.`)) common = common.parent ?? common;
			candidates.unshift(common.name === "" ? target.name : target.name.slice(common.name.length + 1));
		}
		const isKeyword = (candidate) => KEYWORD.test(candidate);
		return candidates.find((one) => !isKeyword(one) && this.resolve(one) === target) ?? `.${target.name}`;
	}
};
const KEYWORD = /^(double|float|bool|string|bytes|([us]?int|s?fixed)(32|64)|group|stream|message|enum|extend|extensions|reserved|oneof|option|optional|required|repeated)(\.|$)/;
// packages/libraries/schemas/src/protobuf/link.ts
function link(file, load) {
	const files = loadAll(file, load);
	const root = new Scope();
	const extensions = [];
	const within = ({ path }, work) => path === void 0 ? work() : inReference(path, work);
	const packageOf = ({ name }) => name === "" ? root : name.split(".").reduce((scope, part) => scope.define(part, void 0), root);
	const [messages = []] = files.map((one) => within(one, () => define(one.file, packageOf(one.file), one.file, BUILT_IN_FILES.has(one.path ?? ""))));
	const sites = files.map((one) => ({
		one,
		site: {
			scope: packageOf(one.file),
			file: one.file,
			visible: visibleFrom(one)
		}
	}));
	for (const { one, site } of sites) within(one, () => linkFields(one.file.messages, site));
	for (const { one, site } of sites) within(one, () => checkServices(site));
	for (const { one, site } of sites) within(one, () => linkExtensions(one.file, site, extensions));
	return {
		declaration: file,
		scope: packageOf(file),
		messages,
		extensions
	};
}
function loadAll(file, load) {
	const files = /* @__PURE__ */ new Map();
	const add = (path, found) => {
		const loaded = {
			path,
			file: found,
			imports: /* @__PURE__ */ new Set(),
			exports: []
		};
		files.set(path, loaded);
		return loaded;
	};
	const imported = (path) => {
		const text = BUILT_IN_FILES.get(path);
		const found = text === void 0 ? inReference(path, () => load(path)) : parseText(text);
		if (found === void 0) throw new SchemaError(`The import ${quoted(path)} is unknown. Add a reference with this name.`);
		return found;
	};
	add(void 0, file);
	for (const importer of files.values()) for (const { path, kind } of importer.file.imports) {
		const loaded = files.get(path) ?? add(path, imported(path));
		if (kind === "public" && !importer.imports.has(loaded)) importer.exports.push(loaded);
		importer.imports.add(loaded);
	}
	return [...files.values()];
}
function visibleFrom({ file, imports }) {
	const visible = new Set(imports);
	for (const { exports } of visible) for (const passed of exports) visible.add(passed);
	return /* @__PURE__ */ new Set([file, ...Array.from(visible, (loaded) => loaded.file)]);
}
function define(container, scope, file, isBuiltIn) {
	const defineMessage = (declaration, around) => {
		const own = around.define(declaration.name, file);
		const nested = define(declaration, own, file, isBuiltIn);
		for (const { name } of [...declaration.fields, ...declaration.oneofs]) own.define(name, file);
		for (const entry of entriesOf$1(declaration, file)) defineMessage(entry, own);
		const lists = {
			fields: [],
			byNumber: /* @__PURE__ */ new Map(),
			byName: /* @__PURE__ */ new Map(),
			required: []
		};
		own.type = {
			kind: "message",
			name: own.name,
			declaration,
			isBuiltIn,
			nested,
			...lists
		};
		return own.type;
	};
	for (const declaration of container.enums) {
		const own = scope.define(declaration.name, file);
		own.type = enumOf(declaration, own.name, file);
		for (const { name } of declaration.values) scope.define(name, file);
	}
	for (const { name } of [...container.extensions, ...container === file ? file.services : []]) scope.define(name, file);
	return container.messages.map((declaration) => defineMessage(declaration, scope));
}
function entriesOf$1({ fields }, { syntax }) {
	return fields.filter(({ keyType }) => keyType !== void 0).map((field) => entryMessage(field, syntax));
}
function enumOf(declaration, name, { syntax }) {
	const [first] = declaration.values;
	if (first === void 0) throw invalid(name, "An enum needs a value.");
	if (syntax === "proto3" && first.number !== 0) throw invalid(name, "In proto3 the first value of an enum must be 0.");
	const names = /* @__PURE__ */ new Map();
	const isReserved = reservations(declaration.reserved, declaration.reservedNames);
	const allowsAlias = optionWord(declaration, "allow_alias") === "true";
	for (const value of declaration.values) {
		if (value.number !== (value.number | 0)) throw invalid(name, `The number of ${quoted(value.name)} has more than 32 bits.`);
		if (isReserved(value)) throw invalid(name, `The name or number of ${quoted(value.name)} is reserved.`);
		if (!names.has(value.number)) names.set(value.number, value.name);
		else if (!allowsAlias) throw invalid(name, `The number ${value.number} is used twice. Set allow_alias, or change it.`);
	}
	return {
		kind: "enum",
		name,
		names,
		numbers: new Map(declaration.values.map((value) => [value.name, value.number])),
		first: first.name
	};
}
function checkServices(site) {
	for (const { name, methods } of site.file.services) for (const { type } of methods.flatMap(({ input, output }) => [input, output])) messageOf(type, site, name);
}
function linkFields(messages, around) {
	for (const { name } of messages) {
		const scope = around.scope.child(name);
		if (scope?.type?.kind !== "message") continue;
		const message = scope.type;
		const { declaration } = message;
		const site = {
			...around,
			scope
		};
		linkFields([...declaration.messages, ...entriesOf$1(declaration, site.file)], site);
		const isReserved = reservations([...declaration.reserved, ...declaration.extensionRanges], declaration.reservedNames);
		for (const field of declaration.fields) {
			if (isReserved(field)) throw invalid(message.name, `The name or number of ${quoted(field.name)} is reserved.`);
			linkField(field, field.name, message, site);
		}
	}
}
function linkExtensions(container, site, all) {
	for (const field of container.extensions) {
		const name = site.scope.child(field.name)?.name ?? field.name;
		const message = messageOf(field.extendee ?? "", site, name);
		all.push({
			extendee: message.name,
			field: linkField(field, `[${name}]`, message, site)
		});
	}
	for (const message of container.messages) linkExtensions(message, {
		...site,
		scope: site.scope.child(message.name) ?? site.scope
	}, all);
}
function linkField(declaration, name, message, site) {
	const { number, keyType, oneof, options } = declaration;
	const place = `${message.name}.${name}`;
	if (number < 1 || number > FIELD_NUMBER_MAX || number >= 19e3 && number < 2e4) throw invalid(place, `The number of a field is 1 to ${FIELD_NUMBER_MAX}, but not 19000 to 19999.`);
	const other = message.byNumber.get(number);
	if (other !== void 0) throw invalid(place, `The field ${quoted(other.name)} already has the number ${number}.`);
	if (keyType !== void 0 && !isKeyType(keyType)) throw invalid(place, "The key of a map is an integer, a bool or a string.");
	const isProto3 = site.file.syntax === "proto3";
	if (isProto3 && options.some((option) => option.name === "default")) throw invalid(place, "proto3 has no defaults.");
	const type = typeOf(keyType === void 0 ? declaration.type : entryName(declaration.name), site, place);
	const wire = type.kind === "message" ? 2 : type.kind === "enum" ? 0 : SCALARS[type.kind].wire;
	const hasPresence = type.kind === "message" || (oneof ?? declaration.extendee) !== void 0;
	const label = keyType !== void 0 || declaration.label === "repeated" && isEntry(type) ? "map" : declaration.label ?? (hasPresence ? "optional" : "implicit");
	const isPacked = label === "repeated" && wire !== 2 && (optionWord(declaration, "packed") ?? String(isProto3)) === "true";
	const jsonName = options.find((option) => option.name === "json_name")?.value;
	return addField(message, {
		name,
		number,
		declaration,
		type,
		label,
		oneof,
		wire,
		isPacked
	}, jsonName?.kind === "string" ? textOf(jsonName.bytes) : camelName(name));
}
function isKeyType(name) {
	return scalarOf(name) !== void 0 && ![
		"float",
		"double",
		"bytes"
	].includes(name);
}
function isEntry(type) {
	if (type.kind !== "message" || optionWord(type.declaration, "map_entry") !== "true") return false;
	const [key, value, other] = type.declaration.fields;
	const isSingle = (field, name) => field?.name === name && field.label !== "repeated" && (field.keyType ?? field.oneof) === void 0;
	return isSingle(key, "key") && isSingle(value, "value") && other === void 0 && isKeyType(key?.type ?? "");
}
function typeOf(name, { scope, visible }, place) {
	const kind = scalarOf(name);
	if (kind !== void 0) return { kind };
	const found = scope.resolve(name);
	if (found?.type === void 0 || found.file === void 0) throw invalid(place, `The type ${quoted(name)} is not defined. Check its name and the imports.`);
	if (!visible.has(found.file)) throw invalid(place, `The type ${quoted(name)} is in a file that this one does not import.`);
	return found.type;
}
function messageOf(name, site, place) {
	const type = typeOf(name, site, place);
	if (type.kind !== "message") throw invalid(place, `The type ${quoted(name)} is not a message.`);
	return type;
}
function reservations(ranges, names) {
	const reservedNames = new Set(names);
	let reach = Number.NEGATIVE_INFINITY;
	const sorted = ranges.toSorted((a, b) => a.first - b.first).map(({ first, last }) => {
		reach = Math.max(reach, last);
		return {
			first,
			reach
		};
	});
	return ({ name, number }) => {
		let [low, high] = [0, sorted.length];
		while (low < high) {
			const middle = low + high >> 1;
			if ((sorted[middle]?.first ?? 0) <= number) low = middle + 1;
			else high = middle;
		}
		return reservedNames.has(name) || number <= (sorted[low - 1]?.reach ?? Number.NEGATIVE_INFINITY);
	};
}
function invalid(place, problem) {
	return new SchemaError(`${place}: ${problem}`);
}
// packages/libraries/schemas/src/protobuf/descriptor-options.ts
function descriptorTypes(extensions) {
	const { scope } = link(parseText(BUILT_IN_FILES.get("google/protobuf/descriptor.proto") ?? ""), () => void 0);
	for (const { extendee, field } of extensions) {
		const type = extendee.endsWith("Options") ? scope.resolve(`.${extendee}`)?.type : void 0;
		if (type?.kind === "message" && !type.byNumber.has(field.number)) addField(type, field, field.name);
	}
	return (name) => {
		const type = scope.child(name)?.type;
		assert(type?.kind === "message", "descriptor.proto has the message", { name });
		return type;
	};
}
function optionsOf(message, fields) {
	return entriesOf(message, fields ?? {}).flatMap(({ name, value }) => (value.kind === "list" ? value.items : [value]).map((item) => ({
		name: name.replace(/^\[(.*)\]$/, "($1)"),
		value: item
	})));
}
function entriesOf(message, fields) {
	return Object.entries(fields).flatMap(([name, value]) => {
		const field = message.byName.get(name);
		if (field === void 0 || isUnset(field, value)) return [];
		if (!Array.isArray(value)) return {
			name,
			value: optionValue(field.type, value)
		};
		return {
			name,
			value: {
				kind: "list",
				items: value.map((item) => optionValue(field.type, item))
			}
		};
	});
}
function isUnset({ label, type }, value) {
	if (isList(value) || value instanceof Uint8Array) return value.length === 0 && label !== "optional";
	return label === "implicit" && (type.kind === "enum" ? value === type.first : !value);
}
function optionValue(type, value) {
	if (value instanceof Uint8Array) return {
		kind: "string",
		bytes: value
	};
	if (type.kind === "message") return {
		kind: "message",
		entries: entriesOf(type, value)
	};
	if (type.kind === "string") return {
		kind: "string",
		bytes: utf8Encode(String(value))
	};
	const text = String(value);
	return {
		kind: "word",
		text: type.kind === "enum" ? text : text.replace("Infinity", "inf").replace("NaN", "nan")
	};
}
function optionFields(message, options, scope) {
	const fields = {};
	for (const { name, value } of options) {
		const [first = "", ...rest] = Array.from(name.matchAll(/\(([^)]*)\)|[^.]+/g), ([part, extension]) => extension === void 0 ? part : `[${scope.resolve(extension, "any")?.name}]`);
		assign(fields, message, {
			name: first,
			value: rest.reduceRight((inner, part) => ({
				kind: "message",
				entries: [{
					name: part,
					value: inner
				}]
			}), value)
		});
	}
	return Object.keys(fields).length === 0 ? void 0 : fields;
}
function assign(fields, message, { name, value }) {
	const field = message.byName.get(name);
	if (field === void 0) return;
	const earlier = own(fields, field.name);
	if (field.label !== "repeated" && field.label !== "map") put(fields, field.name, rawOf(field.type, value, earlier));
	else {
		const list = Array.isArray(earlier) ? earlier : [];
		for (const item of value.kind === "list" ? value.items : [value]) list.push(rawOf(field.type, item, void 0));
		put(fields, field.name, list);
	}
}
function rawOf(type, value, earlier) {
	if (value.kind === "list") return [];
	if (value.kind === "string") return type.kind === "bytes" ? value.bytes : textOf(value.bytes);
	if (value.kind === "word") return wordValue(value.text, type);
	const fields = isObject(earlier) ? earlier : {};
	if (type.kind === "message") for (const entry of value.entries) assign(fields, type, entry);
	return fields;
}
function wordValue(text, { kind }) {
	if (kind === "bool" && /^(true|false)$/i.test(text)) return text.toLowerCase() === "true";
	const integer = integerLiteral(text.replace(/^-/, ""));
	if (integer !== void 0) return text.startsWith("-") ? -integer : integer;
	if (kind !== "float" && kind !== "double") return text;
	return text.replace(/^(-?)inf(inity)?$/i, "$1Infinity").replace(/^-?nan$/i, "NaN").replace(/f$/, "");
}
// packages/libraries/schemas/src/protobuf/encode.ts
function encodeProtobuf(message, value, form) {
	const sink = new Sink();
	writeMessage(message, value, sink, form);
	return sink.finish();
}
function writeMessage(message, given, sink, form) {
	const object = form === "json" && message.isBuiltIn ? fieldsOf(message, given, sink) : given;
	if (!isObject(object)) throw sink.expected("an object", object);
	const values = /* @__PURE__ */ new Map();
	const taken = /* @__PURE__ */ new Map();
	for (const [name, value] of Object.entries(object)) {
		if (value === void 0) continue;
		const field = message.byName.get(name);
		if (field === void 0) throw sink.misfit(`The message ${quoted(message.name)} has no field ${quoted(name)}.`);
		if (value === null && !(form === "json" && field.label !== "repeated" && takesNull(field.type))) {
			if (optionWord(message.declaration, "map_entry") === "true") throw sink.misfit("A map cannot hold null.");
			continue;
		}
		const other = taken.get(field.oneof ?? field);
		if (other !== void 0) throw sink.misfit(`Only one of ${quoted(other)} and ${quoted(name)} can be set.`);
		taken.set(field.oneof ?? field, name);
		values.set(field, value);
	}
	for (const field of [...values.keys()].sort((a, b) => a.number - b.number)) {
		sink.enter(field.name);
		writeField(field, values.get(field), sink, form);
		sink.leave();
	}
	const missing = message.required.find((field) => !values.has(field));
	if (missing === void 0) return;
	sink.enter(missing.name);
	throw sink.misfit("The required field is missing.");
}
function writeField(field, value, sink, form) {
	if (field.label === "map" && form === "json") {
		if (!isObject(value)) throw sink.expected("an object", value);
		const hasBoolKeys = field.type.kind === "message" && field.type.fields[0]?.type.kind === "bool";
		for (const [name, item] of Object.entries(value)) {
			const key = hasBoolKeys && /^(true|false)$/.test(name) ? name === "true" : name;
			sink.enter(name);
			writeTagged(field, {
				key,
				value: item
			}, sink, form);
			sink.leave();
		}
	} else if (field.label === "repeated" || field.label === "map") writeList(field, value, sink, form);
	else {
		const start = sink.position;
		const valueStart = writeTagged(field, value, sink, form);
		if (field.label === "implicit" && sink.isZeroFrom(valueStart)) sink.position = start;
	}
}
function writeList(field, list, sink, form) {
	if (!isList(list)) throw sink.expected("an array", list);
	const isPacked = field.isPacked && list.length > 0;
	if (isPacked) sink.varint(field.number * 8 + 2);
	const start = sink.position;
	for (const [index, item] of list.entries()) {
		sink.enter(index);
		if (isPacked) writeValue(field.type, item, sink, form);
		else writeTagged(field, item, sink, form);
		sink.leave();
	}
	if (isPacked) sink.prefixLength(start);
}
function writeTagged({ number, wire, type }, value, sink, form) {
	sink.varint(number * 8 + wire);
	const start = sink.position;
	writeValue(type, value, sink, form);
	return start;
}
function writeValue(type, value, sink, form) {
	switch (type.kind) {
		case "message": {
			const start = sink.position;
			writeMessage(type, value, sink, form);
			sink.prefixLength(start);
			return;
		}
		case "string":
		case "bytes": {
			const bytes = type.kind === "string" ? sink.utf8(value) : bytesOf(value, sink);
			sink.varint(bytes.length);
			sink.bytes(bytes);
			return;
		}
		case "bool":
			if (typeof value !== "boolean") throw sink.expected("a boolean", value);
			sink.byte(Number(value));
			return;
		case "enum":
			sink.varint(enumNumber(type, value, sink));
			return;
		case "int32":
		case "int64":
			sink.varint(integerOf(value, type.kind === "int32" ? INT32 : INT64, sink));
			return;
		case "uint32":
		case "uint64":
			sink.varint(integerOf(value, type.kind === "uint32" ? UINT32 : UINT64, sink));
			return;
		case "sint32":
		case "sint64":
			sink.zigzag(integerOf(value, type.kind === "sint32" ? INT32 : INT64, sink));
			return;
		case "fixed32":
		case "sfixed32":
			sink.fixed32(Number(integerOf(value, type.kind === "fixed32" ? UINT32 : INT32, sink)));
			return;
		case "fixed64":
		case "sfixed64":
			sink.fixed64(integerOf(value, type.kind === "fixed64" ? UINT64 : INT64, sink));
			return;
		case "float":
			sink.float(floatOf(value, 32, sink));
			return;
		case "double":
			sink.double(floatOf(value, 64, sink));
			return;
		default: unreachable(type);
	}
}
function enumNumber({ name, numbers }, value, sink) {
	if (typeof value !== "string") return integerOf(value, INT32, sink);
	const number = numbers.get(value);
	if (number === void 0) throw sink.misfit(`The string is not a value of the enum ${quoted(name)}.`);
	return number;
}
// packages/libraries/schemas/src/protobuf/meta.ts
function metaParameters({ options }) {
	const entries = options.flatMap(({ name, value }) => {
		if (/^\(\.?confluent\.\w+_meta\)\.params$/.test(name)) return itemsOf(value);
		return /^\(\.?confluent\.\w+_meta\)$/.test(name) ? partsOf(value, "params").flatMap(itemsOf) : [];
	});
	const text = (entry, name) => {
		const [value] = partsOf(entry, name);
		return value?.kind === "string" ? textOf(value.bytes) : "";
	};
	return new Map(entries.map((entry) => [text(entry, "key"), text(entry, "value")]));
}
function partsOf(value, name) {
	return (value.kind === "message" ? value.entries : []).filter((entry) => entry.name === name).map((entry) => entry.value);
}
function itemsOf(value) {
	return value.kind === "list" ? value.items : [value];
}
// packages/libraries/schemas/src/protobuf/print.ts
function printFile(file, scope, order) {
	return new Printer(file, order === "sorted").file(scope ?? new Scope());
}
var Printer = class {
	#file;
	#sorts;
	#text = "";
	#indent = "";
	constructor(file, sorts) {
		this.#file = file;
		this.#sorts = sorts;
	}
	file(scope) {
		const file = this.#file;
		this.#line(`syntax = "${file.syntax}";`);
		if (file.name !== "") this.#line(`package ${file.name};`);
		if (file.imports.length > 0) this.#gap();
		for (const { path, kind } of this.#ordered(file.imports, ({ path }) => path)) this.#line(`import ${kind === void 0 ? "" : `${kind} `}${stringText(path)};`);
		if (file.options.length > 0) this.#gap();
		this.#options(file);
		this.#members(file, scope);
		for (const service of this.#ordered(file.services, ({ name }) => name)) {
			this.#gap();
			this.#block(`service ${service.name}`, service, () => {
				for (const method of service.methods) this.#method(method, scope);
			});
		}
		return this.#text;
	}
	#members({ messages, enums, extensions }, scope) {
		for (const message of messages) this.#message(message, scope.child(message.name) ?? scope);
		for (const declaration of this.#ordered(enums, ({ name }) => name)) this.#enum(declaration);
		const groups = /* @__PURE__ */ new Map();
		for (const field of this.#ordered(extensions, ({ name }) => name)) getOrCreate(groups, this.#type(field.extendee ?? "", scope), () => []).push(field);
		for (const [extendee, fields] of groups) {
			this.#gap();
			this.#block(`extend ${extendee}`, void 0, () => this.#fields(fields, scope));
		}
	}
	#message(message, scope) {
		const oneofs = new Map(message.oneofs.map((oneof) => [oneof.name, oneof]));
		const groups = /* @__PURE__ */ new Map();
		for (const field of this.#ordered(message.fields, ({ number }) => number)) getOrCreate(groups, oneofs.get(field.oneof ?? "") ?? field, () => []).push(field);
		this.#gap();
		this.#block(`message ${message.name}`, message, () => {
			this.#reservations(message, FIELD_NUMBER_MAX);
			for (const [owner, fields] of groups) if (owner === fields[0]) this.#fields(fields, scope);
			else this.#block(`oneof ${owner.name}`, owner, () => this.#fields(fields, scope));
			this.#ranges("extensions", message.extensionRanges, FIELD_NUMBER_MAX);
			this.#members(message, scope);
		});
	}
	#fields(fields, scope) {
		for (const { label, type, keyType, name, number, options } of fields) {
			const written = keyType === void 0 ? this.#type(type, scope) : `map<${keyType}, ${this.#type(type, scope)}>`;
			this.#line(`${label === void 0 ? "" : `${label} `}${written} ${name} = ${number}${inBrackets(options)};`);
		}
	}
	#enum(declaration) {
		const { values } = declaration;
		const ordered = [...values.slice(0, 1), ...this.#ordered(values.slice(1), ({ number }) => number)];
		this.#gap();
		this.#block(`enum ${declaration.name}`, declaration, () => {
			this.#reservations(declaration, 2 ** 31 - 1);
			for (const { name, number, options } of ordered) this.#line(`${name} = ${number}${inBrackets(options)};`);
		});
	}
	#method(method, scope) {
		const side = ({ isStream, type }) => `(${isStream ? "stream " : ""}${this.#type(type, scope)})`;
		const head = `rpc ${method.name} ${side(method.input)} returns ${side(method.output)}`;
		if (method.options.length === 0) this.#line(`${head};`);
		else this.#block(head, method);
	}
	#reservations({ reserved, reservedNames }, max) {
		this.#ranges("reserved", reserved, max);
		const names = this.#ordered(reservedNames, (name) => name);
		if (names.length > 0) this.#line(`reserved ${names.map(stringText).join(", ")};`);
	}
	#ranges(keyword, ranges, max) {
		const texts = this.#ordered(ranges, ({ first }) => first).map(({ first, last }) => first === last ? first : `${first} to ${last === max ? "max" : last}`);
		if (texts.length > 0) this.#line(`${keyword} ${texts.join(", ")};`);
	}
	#options({ options }) {
		for (const option of sortedBy(options, ({ name }) => name)) this.#line(`option ${assignment(option)};`);
	}
	#type(name, scope) {
		return scalarOf(name) ?? scope.spelling(name, this.#file);
	}
	#block(head, owner, body) {
		this.#line(`${head} {`);
		this.#indent += "  ";
		if (owner !== void 0) this.#options(owner);
		body?.();
		this.#indent = this.#indent.slice(2);
		this.#line("}");
	}
	#gap() {
		if (this.#indent === "") this.#text += "\n";
	}
	#line(line) {
		this.#text += `${this.#indent}${line}\n`;
		if (this.#text.length > 4194304) throw new SchemaError(`The formatted schema has more than ${SCHEMA_LENGTH_MAX} characters.`);
	}
	#ordered(items, keyOf) {
		return this.#sorts ? sortedBy(items, keyOf) : items;
	}
};
function sortedBy(items, keyOf) {
	return items.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)));
}
function inBrackets(options) {
	return options.length === 0 ? "" : ` [${sortedBy(options, ({ name }) => name).map(assignment).join(", ")}]`;
}
function assignment({ name, value }) {
	return `${name} = ${valueText(value)}`;
}
function valueText(value) {
	if (value.kind === "word") return value.text;
	if (value.kind === "string") return `"${escaped(value.bytes, true)}"`;
	if (value.kind === "list") return `[${value.items.map(valueText).join(", ")}]`;
	return `{${sortedBy(value.entries, ({ name }) => name).map((entry) => `${entry.name}: ${valueText(entry.value)}`).join(", ")}}`;
}
function stringText(text) {
	return `"${escaped(utf8Encode(text), true)}"`;
}
// packages/libraries/schemas/src/protobuf/read-descriptor.ts
function isDescriptor(text) {
	return /^[A-Za-z0-9+/]+={0,2}$/.test(text.trim());
}
function readDescriptor(text, types) {
	return parseText(printFile(new Reader(types).file(decoded(text, types)), void 0, "given"));
}
function decoded(text, types) {
	try {
		return decodeProtobuf(types("FileDescriptorProto"), base64Decode(text.trim()), "raw");
	} catch (error) {
		if (!(error instanceof MisfitError || error instanceof MalformedBytesError)) throw error;
		throw new SchemaError(`The schema is neither a .proto file nor a FileDescriptorProto in base64 (${error.message}).`);
	}
}
var Reader = class {
	#types;
	#isProto3 = false;
	constructor(types) {
		this.#types = types;
	}
	file(file) {
		const syntax = file.syntax || "proto2";
		if (syntax !== "proto2" && syntax !== "proto3") throw new SchemaError(`The syntax must be proto2 or proto3, not ${quoted(syntax)}.`);
		this.#isProto3 = syntax === "proto3";
		const kinds = new Map([...file.weak_dependency.map((index) => [index, "weak"]), ...file.public_dependency.map((index) => [index, "public"])]);
		return {
			name: file.package ? dotted(file.package) : "",
			syntax,
			options: optionsOf(this.#types("FileOptions"), file.options),
			imports: file.dependency.map((path, index) => ({
				path,
				kind: kinds.get(index)
			})),
			messages: file.message_type.map((message) => this.#message(message)),
			enums: file.enum_type.map((one) => this.#enum(one)),
			extensions: file.extension.map((field) => this.#field(field, [])),
			services: file.service.map((service) => ({
				...this.#named(service, "Service"),
				methods: service.method.map((method) => ({
					...this.#named(method, "Method"),
					input: {
						type: dotted(method.input_type),
						isStream: method.client_streaming === true
					},
					output: {
						type: dotted(method.output_type),
						isStream: method.server_streaming === true
					}
				}))
			}))
		};
	}
	#message(message) {
		const oneofs = message.oneof_decl.map((oneof) => this.#named(oneof, "Oneof"));
		const range = ({ start = 0, end = 0 }) => ({
			first: start,
			last: Math.min(end - 1, FIELD_NUMBER_MAX)
		});
		return {
			...this.#named(message, "Message"),
			fields: message.field.map((field) => this.#field(field, oneofs)),
			oneofs,
			messages: message.nested_type.map((nested) => this.#message(nested)),
			enums: message.enum_type.map((one) => this.#enum(one)),
			extensions: message.extension.map((field) => this.#field(field, [])),
			extensionRanges: message.extension_range.map(range),
			reserved: message.reserved_range.map(range),
			reservedNames: [...message.reserved_name]
		};
	}
	#field(field, oneofs) {
		const { name, options } = this.#named(field, "Field");
		if (field.type === "TYPE_GROUP") throw new SchemaError(`${name}: Groups are not supported. Use a nested message.`);
		const type = scalarOf(String(field.type).slice(5).toLowerCase()) ?? dotted(field.type_name);
		const oneof = field.proto3_optional ? void 0 : oneofs[field.oneof_index ?? -1]?.name;
		const isOptional = oneof === void 0 && (!this.#isProto3 || field.proto3_optional === true);
		const given = field.label === "LABEL_REPEATED" ? "repeated" : field.label === "LABEL_REQUIRED" ? "required" : void 0;
		if (field.json_name !== void 0) options.push({
			name: "json_name",
			value: {
				kind: "string",
				bytes: utf8Encode(field.json_name)
			}
		});
		if (field.default_value !== void 0) options.push(defaultOption(field.default_value, type));
		const extendee = field.extendee === void 0 ? void 0 : dotted(field.extendee);
		const label = given ?? (isOptional ? "optional" : void 0);
		return {
			name,
			options,
			number: field.number ?? 0,
			label,
			type,
			keyType: void 0,
			oneof,
			extendee
		};
	}
	#enum(descriptor) {
		return {
			...this.#named(descriptor, "Enum"),
			values: descriptor.value.map((value) => ({
				...this.#named(value, "EnumValue"),
				number: value.number ?? 0
			})),
			reserved: descriptor.reserved_range.map(({ start = 0, end = 0 }) => ({
				first: start,
				last: end
			})),
			reservedNames: [...descriptor.reserved_name]
		};
	}
	#named({ name = "", options }, kind) {
		return {
			name: checked(name, /^[A-Za-z_]\w*$/),
			options: optionsOf(this.#types(`${kind}Options`), options)
		};
	}
};
function defaultOption(text, type) {
	if (type !== "string" && type !== "bytes") return {
		name: "default",
		value: {
			kind: "word",
			text: checked(text, /^[\w.+-]+$/)
		}
	};
	return {
		name: "default",
		value: {
			kind: "string",
			bytes: type === "bytes" ? unescaped(text) : utf8Encode(text)
		}
	};
}
function dotted(name = "") {
	return checked(name, /^[\w.]+$/);
}
function checked(word, pattern) {
	if (pattern.test(word)) return word;
	throw new SchemaError(`The descriptor has ${quoted(word)}, which is not a valid name or number.`);
}
// packages/libraries/schemas/src/protobuf/sample.ts
function protobufSample(root) {
	const open = /* @__PURE__ */ new Set();
	let count = 0;
	function sample(type) {
		if (type.kind !== "message") return zeroOf(type, "json");
		const short = shortSample(type);
		if (short !== void 0) return short;
		if (open.has(type) || open.size >= 50) return {};
		open.add(type);
		const oneofs = /* @__PURE__ */ new Set();
		const entries = [];
		for (const field of type.fields) {
			if (++count > 2e4) break;
			if ((count > 2e3 || open.has(field.type) || oneofs.has(field.oneof)) && field.label !== "required") continue;
			if (field.oneof !== void 0) oneofs.add(field.oneof);
			entries.push([field.name, fieldSample(field)]);
		}
		open.delete(type);
		return Object.fromEntries(entries);
	}
	function fieldSample({ label, type }) {
		if (label === "repeated") return [sample(type)];
		const [key, value] = label === "map" && type.kind === "message" ? type.fields : [];
		if (key === void 0 || value === void 0) return sample(type);
		return { [key.type.kind === "string" ? "key" : String(sample(key.type))]: sample(value.type) };
	}
	return sample(root);
}
// packages/libraries/schemas/src/protobuf/write-descriptor.ts
function writeDescriptor(file) {
	const types = descriptorTypes(file.extensions);
	try {
		return base64Encode(encodeProtobuf(types("FileDescriptorProto"), new Writer(file, types).file(), "raw"));
	} catch (error) {
		throw error instanceof MisfitError ? new SchemaError(`An option does not fit its type. ${error.message}`) : error;
	}
}
var Writer = class {
	#file;
	#types;
	constructor(file, types) {
		this.#file = file;
		this.#types = types;
	}
	file() {
		const { declaration: file, scope } = this.#file;
		const indexes = (kind) => file.imports.flatMap((one, index) => one.kind === kind ? index : []);
		return {
			...this.#named(file, "File", scope),
			name: "default",
			package: file.name || void 0,
			syntax: file.syntax === "proto3" ? file.syntax : void 0,
			dependency: file.imports.map(({ path }) => path),
			public_dependency: indexes("public"),
			weak_dependency: indexes("weak"),
			message_type: file.messages.map((message) => this.#message(message, scope)),
			enum_type: file.enums.map((one) => this.#enum(one, scope)),
			extension: file.extensions.map((field) => this.#field(field, scope)),
			service: file.services.map((service) => ({
				...this.#named(service, "Service", scope),
				method: service.methods.map((method) => ({
					...this.#named(method, "Method", scope),
					input_type: absolute(method.input.type, scope),
					output_type: absolute(method.output.type, scope),
					client_streaming: method.input.isStream || void 0,
					server_streaming: method.output.isStream || void 0
				}))
			}))
		};
	}
	#message(message, around) {
		const scope = around.child(message.name) ?? around;
		const { syntax } = this.#file.declaration;
		const oneofs = message.oneofs.map((oneof) => this.#named(oneof, "Oneof", scope));
		const indexes = new Map(oneofs.map(({ name }, index) => [name, index]));
		const fields = message.fields.map((declaration) => {
			const field = this.#field(declaration, scope);
			if (!field.proto3_optional) return {
				...field,
				oneof_index: indexes.get(declaration.oneof)
			};
			let name = declaration.name.replace(/^_?/, "_");
			while (scope.child(name) !== void 0 || indexes.has(name)) name = `X${name}`;
			indexes.set(name, oneofs.length);
			return {
				...field,
				oneof_index: oneofs.push({ name }) - 1
			};
		});
		const entries = message.fields.flatMap((field) => field.keyType === void 0 ? [] : entryMessage(field, syntax));
		const range = ({ first, last }) => ({
			start: first,
			end: last + 1
		});
		return {
			...this.#named(message, "Message", scope),
			field: fields,
			oneof_decl: oneofs,
			nested_type: [...message.messages, ...entries].map((nested) => this.#message(nested, scope)),
			enum_type: message.enums.map((one) => this.#enum(one, scope)),
			extension: message.extensions.map((field) => this.#field(field, scope)),
			extension_range: message.extensionRanges.map(range),
			reserved_range: message.reserved.map(range),
			reserved_name: message.reservedNames
		};
	}
	#field(field, scope) {
		const isMap = field.keyType !== void 0;
		const type = isMap ? entryName(field.name) : field.type;
		const scalar = scalarOf(type);
		const jsonName = field.options.find(({ name }) => name === "json_name")?.value;
		return {
			...this.#named(field, "Field", scope),
			number: field.number,
			label: `LABEL_${(isMap ? "repeated" : field.label ?? "optional").toUpperCase()}`,
			type: `TYPE_${(scalar ?? scope.resolve(type)?.type?.kind ?? "").toUpperCase()}`,
			type_name: scalar === void 0 ? absolute(type, scope) : void 0,
			extendee: field.extendee && absolute(field.extendee, scope),
			default_value: defaultText(field),
			json_name: jsonName?.kind === "string" ? textOf(jsonName.bytes) : void 0,
			proto3_optional: field.label === "optional" && this.#file.declaration.syntax === "proto3" || void 0
		};
	}
	#enum(declaration, scope) {
		return {
			...this.#named(declaration, "Enum", scope),
			value: declaration.values.map((value) => ({
				...this.#named(value, "EnumValue", scope),
				number: value.number
			})),
			reserved_range: declaration.reserved.map(({ first, last }) => ({
				start: first,
				end: last
			})),
			reserved_name: declaration.reservedNames
		};
	}
	#named({ name, options }, kind, scope) {
		return {
			name,
			options: optionFields(this.#types(`${kind}Options`), options, scope)
		};
	}
};
function absolute(type, scope) {
	return `.${scope.resolve(type)?.name}`;
}
function defaultText({ options, type }) {
	const value = options.find(({ name }) => name === "default")?.value;
	if (value?.kind === "string") return type === "bytes" ? escaped(value.bytes, false) : textOf(value.bytes);
	if (value?.kind !== "word") return void 0;
	const integer = wordValue(value.text, { kind: "int64" });
	return typeof integer === "bigint" ? String(integer) : value.text;
}
// packages/libraries/schemas/src/protobuf/protobuf-schema.ts
const FIRST_MESSAGE = [0];
var ProtobufSchema = class {
	type = "PROTOBUF";
	text;
	normalized;
	messages;
	file;
	constructor(source) {
		this.file = linked(source);
		const { declaration, scope, messages } = this.file;
		this.text = printFile(declaration, scope, "given");
		this.normalized = printFile(withMapFields(declaration, "all"), scope, "sorted");
		this.messages = namesOf(messages, []);
	}
	message(messageIndexes) {
		const message = this.#find(messageIndexes);
		if (message !== void 0) return message;
		throw new MisfitError({
			path: "$",
			reason: `The schema has no message with the indexes [${(messageIndexes ?? FIRST_MESSAGE).slice(0, 10).join(", ")}].`
		});
	}
	static metaOf({ declaration }) {
		return metaParameters(declaration);
	}
	recordName(messageIndexes) {
		return this.#find(messageIndexes)?.name;
	}
	decode(payload, messageIndexes) {
		return decodeProtobuf(this.message(messageIndexes), payload, "json");
	}
	decodeRaw(payload, messageIndexes) {
		return decodeProtobuf(this.message(messageIndexes), payload, "raw");
	}
	encode(value, messageIndexes) {
		return encodeProtobuf(this.message(messageIndexes), value, "json");
	}
	encodeRaw(value, messageIndexes) {
		return encodeProtobuf(this.message(messageIndexes), value, "raw");
	}
	validate(payload, messageIndexes) {
		return misfitOf(() => decodeProtobuf(this.message(messageIndexes), payload, "none"));
	}
	sample(messageIndexes) {
		const message = this.#find(messageIndexes);
		return message === void 0 ? null : protobufSample(message);
	}
	serialized() {
		return writeDescriptor(this.file);
	}
	#find(indexes = FIRST_MESSAGE) {
		let message = this.file.messages[indexes[0] ?? 0];
		for (let level = 1; level < indexes.length; level++) message = message?.nested[indexes[level] ?? 0];
		return message;
	}
};
function linked({ text, references = [] }) {
	let plain;
	const read = (written) => {
		if (!isDescriptor(written)) return withMapFields(parseText(written), "trailing");
		plain ??= descriptorTypes([]);
		return withMapFields(readDescriptor(written, plain), "trailing");
	};
	const texts = new Map(references.map((reference) => [reference.name, reference.text]));
	const files = /* @__PURE__ */ new Map();
	const load = (path) => {
		const found = texts.get(path);
		return found === void 0 ? void 0 : getOrCreate(files, path, () => read(found));
	};
	const file = link(read(text), load);
	if (!isDescriptor(text) || file.extensions.length === 0) return file;
	return link(withMapFields(readDescriptor(text, descriptorTypes(file.extensions)), "trailing"), load);
}
function namesOf(messages, around) {
	return messages.flatMap(({ name, nested, declaration }, index) => {
		const indexes = [...around, index];
		return optionWord(declaration, "map_entry") === "true" ? [] : [{
			name,
			indexes
		}, ...namesOf(nested, indexes)];
	});
}
// packages/libraries/schemas/src/resolve-source.ts
async function fetchSource(registry, key, options = {}) {
	if (typeof key === "number") return await resolveSource(registry, await registry.schemaById(key, options), options);
	const schema = await registry.schemaByGuid(key, options);
	const [first, ...others] = schema.references.length === 0 ? [] : await registry.contextsOfGuid(key, options);
	const inContext = (context) => resolveSource(registry, {
		...schema,
		subject: qualified("", context)
	}, options);
	const source = await inContext(first);
	for (const other of others) {
		if (JSON.stringify(await inContext(other)) === JSON.stringify(source)) continue;
		throw new SchemaError(`the contexts ${first} and ${other} both have the schema ${key}, with different references`);
	}
	return source;
}
async function resolveSource(registry, schema, options = {}) {
	const { schema: text, schemaType: type = "AVRO" } = schema;
	const references = [];
	const wanted = /* @__PURE__ */ new Map();
	const want = ({ subject: referrer = "", references: list = [] }) => {
		for (const each of list) if (!wanted.has(each.name)) wanted.set(each.name, {
			...each,
			subject: qualified(each.subject, contextOf(referrer))
		});
	};
	want(schema);
	for (const { name, subject, version } of wanted.values()) {
		if (references.length > 1e3 || sourceCharacters({
			text,
			references
		}) > 4194304) break;
		const found = await registry.storedVersion(subject, version === -1 ? "latest" : version, options);
		references.push({
			name,
			text: found.schema
		});
		want(found);
	}
	return {
		type,
		text,
		references
	};
}
function sourceCharacters({ text, references = [] }) {
	return references.reduce((sum, reference) => sum + reference.text.length, text.length);
}
// packages/libraries/schemas/src/parse-schema.ts
function parseSchema(given) {
	const references = /* @__PURE__ */ new Map();
	for (const reference of given.references ?? []) if (!references.has(reference.name)) references.set(reference.name, reference);
	const source = {
		...given,
		references: [...references.values()]
	};
	checkSize(source);
	if (source.text.trim() === "") throw new SchemaError("The schema is empty.");
	switch (source.type) {
		case "AVRO": return new AvroSchema(source);
		case "JSON": return new JsonSchema(source);
		case "PROTOBUF": return new ProtobufSchema(source);
		default: return unreachable(source.type);
	}
}
function checkSize({ text, references = [] }) {
	if (references.length > 1e3) throw new SchemaError(`The schema has more than ${REFERENCES_MAX} direct and indirect references.`);
	if (sourceCharacters({
		text,
		references
	}) > 4194304) throw new SchemaError(`The schema and its references have more than ${SCHEMA_LENGTH_MAX} characters.`);
}
function incompatibilities({ reader, writer }) {
	return Comparison.run((comparison) => {
		if (reader instanceof AvroSchema && writer instanceof AvroSchema) compareAvro({
			reader: reader.root,
			writer: writer.root
		}, comparison);
		else if (reader instanceof JsonSchema && writer instanceof JsonSchema) compareJson({
			reader: reader.root,
			writer: writer.root
		}, comparison);
		else if (reader instanceof ProtobufSchema && writer instanceof ProtobufSchema) compareProtobuf({
			reader: reader.file,
			writer: writer.file
		}, comparison);
		else comparison.report("$", `The writer has the schema type ${writer.type}, but the reader ${reader.type}.`);
	});
}
// packages/libraries/schemas/src/schema-cache.ts
const SCHEMAS_KEPT_MAX = 1e3;
const CHARACTERS_KEPT_MAX = 8388608;
var SchemaCache = class {
	#registry;
	#call;
	#entries = new RecentlyUsed({
		entriesMax: SCHEMAS_KEPT_MAX,
		sizeMax: CHARACTERS_KEPT_MAX
	});
	#loading = /* @__PURE__ */ new Map();
	constructor(registry, call = {}) {
		this.#registry = registry;
		this.#call = call;
	}
	peek(key) {
		const entry = this.#entries.get(key);
		return entry instanceof SchemaError ? void 0 : entry;
	}
	async get(key) {
		const entry = this.#entries.get(key) ?? await this.#shared(key);
		if (entry instanceof SchemaError) throw entry;
		return entry;
	}
	#shared(key) {
		const loading = this.#loading.get(key) ?? this.#load(key).finally(() => this.#loading.delete(key));
		this.#loading.set(key, loading);
		return loading;
	}
	async #load(key) {
		const source = await fetchSource(this.#registry, key, this.#call);
		try {
			const schema = parseSchema({
				...source,
				isRegistered: true
			});
			this.#entries.set(key, schema, sourceCharacters(source));
			return schema;
		} catch (error) {
			if (!(error instanceof SchemaError)) throw error;
			this.#entries.set(key, error, error.message.length);
			return error;
		}
	}
};
export { AvroSchema, JsonSchema, KINDS, MisfitError, ProtobufSchema, SchemaCache, SchemaError, fetchSource, incompatibilities, parseSchema, resolveSource, sourceCharacters };
