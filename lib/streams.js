import { MoldauError, PartialFailureError, bytes, bytes as bytes$1, float64, int32, int64, int64 as int64$1, json, partitionKey, partitionOfKey, string } from "./client.js";
import { setImmediate } from "node:timers/promises";
import { createHash, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer, get } from "node:http";
import { createServer as createServer$1, get as get$1 } from "node:https";
// packages/foundation/base/src/assert.ts
var InvariantError = class extends Error {
	name = "InvariantError";
};
function assert(condition, mustHold, state) {
	if (!condition) throw new InvariantError(state ? `${mustHold}: ${describe$1(state)}` : mustHold);
}
function present(value, what) {
	assert(value !== void 0 && value !== null, `${what} is present`);
	return value;
}
function unreachable(value) {
	throw new InvariantError(`every case is handled, but not ${describe$1({ value })}`);
}
function describe$1(state) {
	return Object.entries(state).map(([name, value]) => `${name}=${typeof value === "object" ? JSON.stringify(value) : String(value)}`).join(" ");
}
// packages/foundation/base/src/address.ts
function parseAddress(address) {
	const match = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(address);
	const host = match?.[1] ?? match?.[2];
	assert(match !== null && host !== void 0, "an address is host:port", { address });
	return {
		host,
		port: Number(match[3])
	};
}
function formatAddress({ host, port }) {
	return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}
function isLoopback(host) {
	return host === "localhost" || host === "::1" || isIpv4(host) && host.startsWith("127.");
}
function isIpv4(text) {
	const parts = text.split(".");
	return parts.length === 4 && parts.every((part) => /^(?:0|[1-9]\d{0,2})$/.test(part) && Number(part) <= 255);
}
// packages/foundation/base/src/bytes/reader.ts
var MalformedBytesError = class extends Error {
	name = "MalformedBytesError";
};
const VARLONG_BYTES_MAX = 10;
var ByteReader = class {
	#bytes;
	#view;
	#position = 0;
	constructor(bytes) {
		this.#bytes = bytes;
		this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
	}
	get position() {
		return this.#position;
	}
	get remaining() {
		return this.#bytes.length - this.#position;
	}
	int8() {
		return this.#view.getInt8(this.#take(1));
	}
	uint8() {
		return this.#view.getUint8(this.#take(1));
	}
	int16() {
		return this.#view.getInt16(this.#take(2));
	}
	int32() {
		return this.#view.getInt32(this.#take(4));
	}
	uint32() {
		return this.#view.getUint32(this.#take(4));
	}
	int64() {
		const at = this.#take(8);
		return safe(this.#view.getInt32(at) * 2 ** 32 + this.#view.getUint32(at + 4));
	}
	varint() {
		const value = this.varlong();
		if (value < -(2 ** 31) || value >= 2 ** 31) throw new MalformedBytesError(`a varint of 32 bits holds ${value}`);
		return value;
	}
	varlong() {
		let value = 0;
		let scale = 1;
		for (let count = 0; count < VARLONG_BYTES_MAX; count++) {
			const byte = this.uint8();
			value += (byte & 127) * scale;
			if (byte < 128) return zigzagDecode(safe(value));
			scale *= 128;
		}
		throw new MalformedBytesError("a varint is longer than 10 bytes");
	}
	bytes(count) {
		if (count < 0) throw new MalformedBytesError(`a length is negative: ${count}`);
		const start = this.#take(count);
		return this.#bytes.subarray(start, start + count);
	}
	skip(count) {
		if (count < 0) throw new MalformedBytesError(`a length is negative: ${count}`);
		this.#take(count);
	}
	#take(count) {
		const start = this.#position;
		if (count > this.#bytes.length - start) throw new MalformedBytesError(`${count} bytes are wanted at ${start}, ${this.#bytes.length - start} are left`);
		this.#position = start + count;
		return start;
	}
};
function safe(value) {
	if (!Number.isSafeInteger(value)) throw new MalformedBytesError("a number does not fit 53 bits");
	return value;
}
function zigzagDecode(value) {
	return value % 2 === 0 ? value / 2 : -(value + 1) / 2;
}
// packages/foundation/base/src/bytes/concat.ts
function concatBytes(parts) {
	const whole = new Uint8Array(byteLength(parts));
	let at = 0;
	for (const part of parts) {
		whole.set(part, at);
		at += part.length;
	}
	return whole;
}
function byteLength(parts) {
	return parts.reduce((sum, part) => sum + part.length, 0);
}
function bytesEqual(left, right) {
	if (left.length !== right.length) return false;
	for (let index = 0; index < left.length; index++) if (left[index] !== right[index]) return false;
	return true;
}
// packages/foundation/base/src/bytes/crc32c.ts
const POLYNOMIAL = 2197175160;
const SLICES = 8;
const TABLES = buildTables();
function buildTables() {
	const tables = new Uint32Array(SLICES * 256);
	for (let byte = 0; byte < 256; byte++) {
		let crc = byte;
		for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? crc >>> 1 ^ POLYNOMIAL : crc >>> 1;
		tables[byte] = crc >>> 0;
	}
	for (let slice = 1; slice < SLICES; slice++) for (let byte = 0; byte < 256; byte++) {
		const previous = tables[(slice - 1) * 256 + byte] ?? 0;
		tables[slice * 256 + byte] = (previous >>> 8 ^ (tables[previous & 255] ?? 0)) >>> 0;
	}
	return tables;
}
function crc32c(bytes, previous = 0) {
	const tables = TABLES;
	const length = bytes.length;
	let crc = ~previous;
	let at = 0;
	for (; at + SLICES <= length; at += SLICES) {
		crc ^= byteAt(bytes, at) | byteAt(bytes, at + 1) << 8 | byteAt(bytes, at + 2) << 16 | byteAt(bytes, at + 3) << 24;
		crc = entry(tables, 7, crc & 255) ^ entry(tables, 6, crc >>> 8 & 255) ^ entry(tables, 5, crc >>> 16 & 255) ^ entry(tables, 4, crc >>> 24) ^ entry(tables, 3, byteAt(bytes, at + 4)) ^ entry(tables, 2, byteAt(bytes, at + 5)) ^ entry(tables, 1, byteAt(bytes, at + 6)) ^ entry(tables, 0, byteAt(bytes, at + 7));
	}
	for (; at < length; at++) crc = entry(tables, 0, (crc ^ byteAt(bytes, at)) & 255) ^ crc >>> 8;
	return ~crc >>> 0;
}
buildBytePowers();
function buildBytePowers() {
	const powers = [8388608];
	while (powers.length < 53) {
		const last = powers.at(-1) ?? 0;
		powers.push(multiply(last, last));
	}
	return powers;
}
function multiply(left, right) {
	let product = 0;
	let shifted = right;
	for (let bits = left | 0; bits !== 0; bits <<= 1) {
		if (bits < 0) product ^= shifted;
		shifted = shifted & 1 ? shifted >>> 1 ^ POLYNOMIAL : shifted >>> 1;
	}
	return product >>> 0;
}
function byteAt(bytes, index) {
	return bytes[index];
}
function entry(tables, slice, byte) {
	return tables[slice * 256 + byte];
}
// packages/foundation/base/src/bytes/read-up-to.ts
async function readUpTo(input, bytesMax) {
	const chunks = [];
	let bytes = 0;
	for await (const chunk of input) {
		bytes += chunk.length;
		if (bytes > bytesMax) return void 0;
		chunks.push(chunk);
	}
	return concatBytes(chunks);
}
// packages/foundation/base/src/bytes/utf8.ts
const SHORT_LENGTH_MAX = 64;
const ASCII_END = 128;
const encoder = new TextEncoder();
const strictDecoder = new TextDecoder("utf-8", {
	fatal: true,
	ignoreBOM: true
});
new TextDecoder("utf-8", {
	fatal: false,
	ignoreBOM: true
});
function utf8Encode(text) {
	if (text.length > SHORT_LENGTH_MAX) return encoder.encode(text);
	const bytes = new Uint8Array(text.length);
	for (let index = 0; index < text.length; index++) {
		const code = text.charCodeAt(index);
		if (code >= ASCII_END) return encoder.encode(text);
		bytes[index] = code;
	}
	return bytes;
}
function utf8Decode(bytes) {
	return strictDecoder.decode(bytes);
}
// packages/foundation/base/src/bytes/writer.ts
const CAPACITY_INITIAL = 256;
var ByteWriter = class {
	#bytes;
	#view;
	#position = 0;
	constructor(initial = CAPACITY_INITIAL) {
		this.#bytes = typeof initial === "number" ? new Uint8Array(initial) : initial;
		this.#view = new DataView(this.#bytes.buffer, this.#bytes.byteOffset);
	}
	get position() {
		return this.#position;
	}
	int8(value) {
		const at = this.#reserve(1);
		this.#view.setInt8(at, value);
		return this;
	}
	uint8(value) {
		const at = this.#reserve(1);
		this.#view.setUint8(at, value);
		return this;
	}
	int16(value) {
		const at = this.#reserve(2);
		this.#view.setInt16(at, value);
		return this;
	}
	int32(value) {
		const at = this.#reserve(4);
		this.#view.setInt32(at, value);
		return this;
	}
	uint32(value) {
		const at = this.#reserve(4);
		this.#view.setUint32(at, value);
		return this;
	}
	int64(value) {
		assert(Number.isSafeInteger(value), "a 64-bit number is a safe integer", { value });
		const at = this.#reserve(8);
		this.#view.setInt32(at, Math.floor(value / 2 ** 32));
		this.#view.setUint32(at + 4, value >>> 0);
		return this;
	}
	varlong(value) {
		let rest = zigzagEncode(value);
		while (rest >= 128) {
			this.uint8(rest % 128 + 128);
			rest = Math.floor(rest / 128);
		}
		return this.uint8(rest);
	}
	bytes(value) {
		const at = this.#reserve(value.length);
		this.#bytes.set(value, at);
		return this;
	}
	patchUint32(position, value) {
		assert(position + 4 <= this.#position, "a patch lies within the written bytes", { position });
		this.#view.setUint32(position, value);
		return this;
	}
	finish() {
		return this.#bytes.subarray(0, this.#position);
	}
	#reserve(count) {
		const start = this.#position;
		const end = start + count;
		if (end > this.#bytes.length) this.#grow(end);
		this.#position = end;
		return start;
	}
	#grow(needed) {
		const grown = new Uint8Array(Math.max(needed, this.#bytes.length * 2));
		grown.set(this.#bytes.subarray(0, this.#position));
		this.#bytes = grown;
		this.#view = new DataView(grown.buffer);
	}
};
function zigzagEncode(value) {
	const encoded = value >= 0 ? value * 2 : -value * 2 - 1;
	assert(Number.isSafeInteger(encoded), "a varint fits 53 bits", { value });
	return encoded;
}
// packages/foundation/base/src/deferred.ts
function deferred() {
	let resolve = () => void 0;
	let reject = () => void 0;
	return {
		promise: new Promise((accept, refuse) => {
			resolve = accept;
			reject = refuse;
		}),
		resolve,
		reject
	};
}
// packages/foundation/base/src/duration.ts
const UNITS_MS = {
	ms: 1,
	s: 1e3,
	m: 6e4,
	h: 36e5,
	d: 864e5
};
function parseDurationMs(text) {
	const [, amount, unit = ""] = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)$/.exec(text) ?? [];
	const unitMs = UNITS_MS[unit];
	return unitMs === void 0 ? void 0 : Number(amount) * unitMs;
}
// packages/foundation/base/src/get-or-create.ts
function getOrCreate(map, key, create) {
	let value = map.get(key);
	if (value === void 0) {
		value = create();
		map.set(key, value);
	}
	return value;
}
// packages/foundation/base/src/iso-time.ts
const ISO_8601 = /^(\d{4})-(0[1-9]|1[0-2])(?:-(\d\d)(?:T([01]\d|2[0-3]):([0-5]\d)(?::([0-5]\d)(?:[.,](\d+))?)?(Z|[+-]\d\d(?::?\d\d)?)?)?)?$/;
function parseIsoTime(text) {
	const parts = ISO_8601.exec(text);
	if (parts === null) return void 0;
	const [, yearText, monthText, day = "01", hour = "00", minute = "00", second = "00", fraction = "0", zone] = parts;
	const [year, month] = [Number(yearText), Number(monthText)];
	const monthStart = daysSince1970(year, month);
	const monthEnd = month === 12 ? daysSince1970(year + 1, 1) : daysSince1970(year, month + 1);
	const days = monthStart + Number(day) - 1;
	if (days < monthStart || days >= monthEnd) return void 0;
	const minutes = (days * 24 + Number(hour)) * 60 + Number(minute) - zoneMinutes(zone ?? "Z");
	const withinMs = Number(second) * 1e3 + Math.floor(Number(`0.${fraction}`) * 1e3);
	return {
		unixMs: minutes * 6e4 + withinMs,
		hasZone: zone !== void 0
	};
}
function daysSince1970(year, month) {
	const years = month > 2 ? year : year - 1;
	const dayOfYear = Math.floor((153 * ((month + 9) % 12) + 2) / 5);
	const leapDays = Math.floor(years / 4) - Math.floor(years / 100) + Math.floor(years / 400);
	return years * 365 + leapDays + dayOfYear - 719468;
}
function zoneMinutes(zone) {
	const digits = zone.replace(/\D/g, "").padEnd(4, "0");
	const minutes = Number(digits.slice(0, 2)) * 60 + Number(digits.slice(2));
	return zone.startsWith("-") ? -minutes : minutes;
}
// packages/foundation/base/src/job-queue.ts
var JobQueue = class {
	#runningMax;
	#waiting = [];
	#running = 0;
	constructor(runningMax) {
		assert(runningMax > 0, "a queue runs at least one job", { runningMax });
		this.#runningMax = runningMax;
	}
	async run(job) {
		if (this.#running < this.#runningMax) this.#running++;
		else await new Promise((resolve) => this.#waiting.push(resolve));
		try {
			return await job();
		} finally {
			const next = this.#waiting.shift();
			if (next === void 0) this.#running--;
			else next();
		}
	}
};
// packages/foundation/base/src/metrics.ts
function gauge(name, help, value, labels = {}) {
	return {
		name,
		help,
		type: "gauge",
		labels,
		value
	};
}
function counter(name, help, value, labels = {}) {
	return {
		name,
		help,
		type: "counter",
		labels,
		value
	};
}
// packages/foundation/base/src/uuid.ts
const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
Int8Array.from({ length: 128 }, (_, code) => ALPHABET.indexOf(String.fromCharCode(code)));
const UUID_BYTES = 16;
function randomUuid(random) {
	return uuidFromBytes(random.bytes(UUID_BYTES));
}
function uuidFromBytes(bytes) {
	if (bytes.length !== UUID_BYTES) throw new RangeError(`a UUID has 16 bytes, not ${bytes.length}`);
	const codes = [];
	let pending = 0;
	let pendingBits = 0;
	for (const byte of bytes) {
		pending = pending << 8 | byte;
		pendingBits += 8;
		while (pendingBits >= 6) {
			pendingBits -= 6;
			codes.push(ALPHABET.charCodeAt(pending >> pendingBits & 63));
		}
		pending &= (1 << pendingBits) - 1;
	}
	codes.push(ALPHABET.charCodeAt(pending << 6 - pendingBits & 63));
	return String.fromCharCode(...codes);
}
// packages/libraries/streams/src/topology/topology-error.ts
var TopologyError = class extends Error {
	name = "TopologyError";
};
// packages/libraries/streams/src/topology/partition-counts.ts
function partitionCounts(topology, countOf) {
	const counts = /* @__PURE__ */ new Map();
	const groups = joinedSources(topology);
	for (const group of groups) {
		const count = commonCount(group, ({ name, isInternal, partitions }) => {
			const actual = isInternal ? partitions : countOf(name);
			if (partitions === void 0 || partitions === actual) return actual;
			throw new TopologyError(`topic ${name} has ${actual} partitions, but the topology declares ${partitions}`);
		});
		if (count !== void 0) for (const { name } of group) counts.set(name, count);
	}
	const derived = groups.filter((group) => group.every(({ name }) => !counts.has(name)));
	for (let hasGrown = true; hasGrown;) {
		hasGrown = false;
		for (const group of derived) {
			const writers = topology.subtopologies.filter(({ sinks }) => sinks.some((sink) => group.includes(sink)));
			const count = Math.max(...writers.flatMap(({ sources }) => sources.map(({ name }) => counts.get(name) ?? 0)));
			hasGrown ||= count > (counts.get(present(group[0], "a topic").name) ?? 0);
			for (const { name } of group) counts.set(name, count);
		}
	}
	return counts;
}
function checkDeclaredPartitions(topology) {
	for (const group of joinedSources(topology)) commonCount(group, ({ partitions }) => partitions);
}
function joinedSources({ subtopologies }) {
	let groups = subtopologies.flatMap(({ sources }) => sources.map((source) => [source]));
	for (const topics of subtopologies.flatMap(({ copartitioned }) => copartitioned)) {
		const joined = groups.filter((group) => group.some((topic) => topics.includes(topic)));
		groups = [...groups.filter((group) => !joined.includes(group)), joined.flat()];
	}
	return groups;
}
function commonCount(group, countOf) {
	const known = group.map((topic) => ({
		topic,
		count: countOf(topic)
	})).filter(({ count }) => count !== void 0);
	if (known.every(({ count }) => count === known[0]?.count)) return known[0]?.count;
	throw new TopologyError(`topics that are joined or aggregated together need the same number of partitions, but ${known.map(({ topic, count }) => `${topic.name} has ${count}`).join(", ")}: call repartition() on one of the streams before that step`);
}
// packages/libraries/streams/src/runtime/plan.ts
var TopicNames = class {
	#applicationId;
	constructor(applicationId) {
		this.#applicationId = applicationId;
	}
	get manifest() {
		return `${this.#applicationId}-topology`;
	}
	of({ name, isInternal }) {
		return isInternal ? `${this.#applicationId}-${name}` : name;
	}
	changelog(store) {
		return `${this.#applicationId}-${store}-changelog`;
	}
};
function internalTopics(topology, names, existing) {
	const refs = /* @__PURE__ */ new Map();
	const pin = (ref) => getOrCreate(refs, names.of(ref), () => ref.isInternal ? {
		...ref,
		partitions: ref.partitions ?? existing.get(names.of(ref))?.partitionCount
	} : ref);
	const subtopologies = topology.subtopologies.map((each) => ({
		...each,
		sources: each.sources.map(pin)
	})).map((each) => ({
		...each,
		sinks: each.sinks.map(pin),
		copartitioned: each.copartitioned.map((topics) => topics.map(pin))
	}));
	const counts = partitionCounts({
		...topology,
		subtopologies
	}, (name) => present(existing.get(name), name).partitionCount);
	const countOf = ({ name }) => present(counts.get(name), name);
	return [{
		name: names.manifest,
		partitionCount: 1,
		isCompacted: true
	}, ...subtopologies.flatMap(({ sources, stores }) => [...sources.filter(({ isInternal }) => isInternal).map((source) => ({
		name: names.of(source),
		partitionCount: countOf(source),
		isCompacted: false
	})), ...stores.map(({ name }) => ({
		name: names.changelog(name),
		partitionCount: Math.max(...sources.map(countOf)),
		isCompacted: true
	}))])];
}
function layoutOf$1(subtopology, { names, topic }) {
	const { name, stores, copartitioned } = subtopology;
	const mayGrow = stores.length === 0 && copartitioned.every((topics) => topics.length < 2);
	return {
		name,
		sources: subtopology.sources.map((source) => {
			return {
				topic: names.of(source),
				partitionCount: mayGrow && !source.isInternal ? 1 : topic(names.of(source)).partitionCount
			};
		}),
		stores: stores.map((store) => store.name),
		mayGrow
	};
}
// packages/libraries/streams/src/state/task-state.ts
var StateCorruptError = class extends Error {
	name = "StateCorruptError";
};
var StateLayoutError = class extends Error {
	name = "StateLayoutError";
};
// packages/libraries/streams/src/runtime/failures.ts
const PASSING = /* @__PURE__ */ new Set([
	"PRODUCER_FENCED",
	"OUTCOME_UNKNOWN",
	"TRANSACTION_ABORTABLE",
	"INVALID_TXN_STATE",
	"OUT_OF_ORDER_SEQUENCE_NUMBER",
	"UNKNOWN_PRODUCER_ID",
	"ILLEGAL_GENERATION",
	"UNKNOWN_MEMBER_ID",
	"REBALANCE_IN_PROGRESS"
]);
const RETRY_MS_FIRST = 50;
const RETRY_MS_MAX = 5e3;
function isPassing(error) {
	return error instanceof MoldauError && (error.retriable || PASSING.has(error.code));
}
function isCorruption(error) {
	return error instanceof StateCorruptError || error instanceof Error && error.cause instanceof StateCorruptError;
}
function retryMs(failureCount) {
	return Math.min(RETRY_MS_FIRST * 2 ** (failureCount - 1), RETRY_MS_MAX);
}
function decodeManifest(topic, bytes) {
	try {
		const data = JSON.parse(utf8Decode(bytes));
		if (data?.version === 1 && Array.isArray(data.stores) && Array.isArray(data.sources)) return data;
	} catch (error) {
		if (!(error instanceof SyntaxError)) throw error;
	}
	throw new TopologyError(`the last record of topic ${topic} is no manifest of version 1: a newer @moldau/streams or another program has written it; upgrade, or choose another applicationId`);
}
function conflictsOf(kept, stores, retired) {
	return kept.flatMap(({ name, layout, sources, changelog }) => {
		const next = stores.find((store) => store.name === name);
		const advice = `give the store a new name and add "${name}" to retiredStores, or delete the topic ${changelog}`;
		if (next === void 0) {
			if (sources.length === 0 || retired.includes(name)) return [];
			return `store ${name} has state, but is no longer in the topology: give its step this name again, or add "${name}" to retiredStores`;
		}
		if (sources.length === 0) return `store ${name} was retired, so its state lacks the records since then: ${advice}`;
		if (next.layout !== layout) return `store ${name} was written as ${layout}, and is now ${next.layout}: ${advice}`;
		if (next.sources.some((source) => sources.includes(source))) return [];
		return `store ${name} was computed from ${sources.join(", ")}, and now from ${next.sources.join(", ")}: ${advice}`;
	});
}
// packages/libraries/streams/src/runtime/waiting.ts
var Stop = class {
	aborted = false;
	reason = void 0;
	#listeners = /* @__PURE__ */ new Set();
	abort() {
		this.aborted = true;
		const listeners = [...this.#listeners];
		this.#listeners.clear();
		for (const listener of listeners) listener();
	}
	addEventListener(_type, listener) {
		this.#listeners.add(listener);
	}
	removeEventListener(_type, listener) {
		this.#listeners.delete(listener);
	}
	async sleep(timers, delayMs) {
		if (this.aborted) return;
		const { promise, resolve } = deferred();
		const timer = timers.after(delayMs, resolve);
		this.addEventListener("abort", resolve);
		await promise;
		timer.cancel();
		this.removeEventListener("abort", resolve);
	}
};
var Bell = class {
	#timers;
	#hasRung = false;
	#wake;
	constructor(timers) {
		this.#timers = timers;
	}
	ring() {
		this.#hasRung = true;
		this.#wake?.();
	}
	wait(timeoutMs, look) {
		const { promise, resolve, reject } = deferred();
		const wake = () => {
			this.#wake = void 0;
			timer?.cancel();
			this.#timers.endOfTurn(() => {
				this.#hasRung = false;
				try {
					resolve(look());
				} catch (error) {
					reject(error);
				}
			});
		};
		const timer = this.#hasRung || timeoutMs <= 0 ? void 0 : this.#timers.after(timeoutMs, wake);
		if (timer === void 0) wake();
		else this.#wake = wake;
		return promise;
	}
};
// packages/libraries/streams/src/runtime/read-logs.ts
const PREFETCH_BYTES = 4194304;
const CHUNK_BYTES$1 = 1048576;
const MESSAGE_OVERHEAD_BYTES = 300;
const COLLECT_MS = {
	end: 10,
	stop: 100
};
function bytesOf$1(messages) {
	let bytes = 0;
	for (const { key, value, headers } of messages) {
		bytes += MESSAGE_OVERHEAD_BYTES + (key?.length ?? 0) + (value?.length ?? 0);
		for (const header of headers) bytes += MESSAGE_OVERHEAD_BYTES + (header.value?.length ?? 0);
	}
	return bytes;
}
function lagOf(cursors) {
	return cursors.reduce((sum, { offset, end }) => sum + Math.max(Number(end - offset), 0), 0);
}
async function* readLogs(client, cursors, { until, signal }) {
	const isDone = () => until === "end" && lagOf(cursors) === 0;
	if (isDone()) return;
	const assignments = cursors.map(({ topic, partition, offset }) => ({
		topic,
		partition,
		from: offset
	}));
	const consumer = client.consumer({
		assignments,
		prefetchBytes: PREFETCH_BYTES,
		...signal && { signal }
	});
	const bell = new Bell(client.ports.timers);
	const lanes = cursors.map((cursor) => ({
		cursor,
		messages: []
	}));
	let bytes = 0;
	let room = deferred();
	let failure;
	const collect = async () => {
		for await (const { topic, partition, messages, highWatermark } of consumer.batches()) {
			const lane = present(lanes.find(({ cursor }) => cursor.topic === topic && cursor.partition === partition), "an assigned partition");
			for (const message of messages) lane.messages.push(message);
			if (until === "stop" && highWatermark > lane.cursor.end) lane.cursor.end = highWatermark;
			bytes += bytesOf$1(messages);
			if (bytes < CHUNK_BYTES$1) continue;
			bell.ring();
			await room.promise;
		}
		throw new MoldauError("CLOSED", "the client is closed");
	};
	const take = () => {
		if (failure !== void 0) throw failure.error;
		bytes = 0;
		room.resolve();
		room = deferred();
		return lanes.flatMap(({ cursor, messages }) => {
			const offset = consumer.position(cursor.topic, cursor.partition) ?? cursor.offset;
			return offset > cursor.offset ? [{
				cursor,
				messages: messages.splice(0),
				offset
			}] : [];
		});
	};
	try {
		await consumer.start();
		collect().catch((error) => {
			failure = { error };
			bell.ring();
		});
		while (!isDone()) for (const chunk of await bell.wait(COLLECT_MS[until], take)) {
			yield chunk;
			chunk.cursor.offset = chunk.offset;
		}
	} finally {
		room.resolve();
		await consumer.close();
	}
}
// \0@oxc-project+runtime@0.156.0/helpers/esm/usingCtx.js
function _usingCtx() {
	var r = "function" == typeof SuppressedError ? SuppressedError : function(r, e) {
		var n = Error();
		return n.name = "SuppressedError", n.error = r, n.suppressed = e, n;
	}, e = {}, n = [];
	function using(r, e) {
		if (null != e) {
			if (Object(e) !== e) throw new TypeError("using declarations can only be used with objects, functions, null, or undefined.");
			if (r) var o = e[Symbol.asyncDispose || Symbol["for"]("Symbol.asyncDispose")];
			if (void 0 === o && (o = e[Symbol.dispose || Symbol["for"]("Symbol.dispose")], r)) var t = o;
			if ("function" != typeof o) throw new TypeError("Object is not disposable.");
			t && (o = function o() {
				try {
					t.call(e);
				} catch (r) {
					return Promise.reject(r);
				}
			}), n.push({
				v: e,
				d: o,
				a: r
			});
		} else r && n.push({
			d: e,
			a: r
		});
		return e;
	}
	return {
		e,
		u: using.bind(null, !1),
		a: using.bind(null, !0),
		d: function d() {
			var o, t = this.e, s = 0;
			function next() {
				for (; o = n.pop();) try {
					if (!o.a && 1 === s) return s = 0, n.push(o), Promise.resolve().then(next);
					if (o.d) {
						var r = o.d.call(o.v);
						if (o.a) return s |= 2, Promise.resolve(r).then(next, err);
					} else s |= 1;
				} catch (r) {
					return err(r);
				}
				if (1 === s) return t !== e ? Promise.reject(t) : Promise.resolve();
				if (t !== e) throw t;
			}
			function err(n) {
				return t = t !== e ? new r(n, t) : n, next();
			}
			return next();
		}
	};
}
// packages/libraries/streams/src/runtime/prepare-topics.ts
const SHARED_CONFIGS = {
	"message.timestamp.type": "CreateTime",
	"segment.bytes": String(67108864)
};
const COMPACTED_CONFIGS = {
	...SHARED_CONFIGS,
	"cleanup.policy": "compact"
};
const REPARTITION_CONFIGS = {
	...SHARED_CONFIGS,
	"cleanup.policy": "delete",
	"retention.ms": "-1"
};
const LOOKUP_ATTEMPTS_MAX = 10;
async function prepareTopics(topology, settings) {
	const { client, applicationId, deadLetterTopic } = settings;
	const names = new TopicNames(applicationId);
	const all = new Set(await client.admin().listTopics());
	const external = [...[...topology.subtopologies, ...topology.globals].flatMap(({ sources, sinks }) => [...sources, ...sinks]).flatMap(({ name, isInternal }) => isInternal ? [] : name), ...[deadLetterTopic ?? []].flat()];
	refuse(applicationId, [...new Set(external)].filter((name) => !all.has(name)).map((name) => `topic ${name} does not exist, or this user may not describe it`));
	if (topology.subtopologies.some(({ sources }) => sources.some((source) => names.of(source) === deadLetterTopic))) refuse(applicationId, [`topic ${deadLetterTopic} is a source, so its dead letters would be read again for ever`]);
	const existing = await describe(client, [...all].filter((name) => name.startsWith(`${applicationId}-`) || external.includes(name)));
	const internal = internalTopics(topology, names, existing);
	const stores = topology.subtopologies.flatMap((each) => each.stores.map(({ name, layout }) => ({
		name,
		layout,
		sources: each.sources.map((source) => names.of(source))
	})));
	const previous = existing.has(names.manifest) ? await readManifest(client, names.manifest) : void 0;
	const { stores: before = [], sources: sourcesBefore = [] } = previous?.manifest ?? {};
	const kept = before.filter(({ changelog, changelogId }) => existing.get(changelog)?.topicId === changelogId);
	const unused = sourcesBefore.flatMap(({ topic, isInternal }) => isInternal && existing.has(topic) && internal.every(({ name }) => name !== topic) ? topic : []);
	refuse(applicationId, [
		...conflictsOf(kept, stores, settings.retiredStores),
		...internal.flatMap((each) => wrongCount(each, existing)),
		...await unprocessed(settings, unused)
	]);
	await create(settings, internal.filter(({ name }) => !existing.has(name)));
	const copied = [...internal.map(({ name }) => name), ...topology.globals.flatMap(({ sources }) => sources.map(({ name }) => name))];
	const { described, configs } = await whenKnown(client, async () => ({
		described: await describe(client, [...copied, ...external]),
		configs: await configsOf(client, copied)
	}));
	refuse(applicationId, internal.flatMap((each) => [...wrongCount(each, described), ...wrongPolicy(each, configs.get(each.name))]));
	const topics = new Map([...described].map(([name, known]) => [name, {
		...known,
		tombstoneMs: configs.get(name)?.tombstoneMs
	}]));
	const topic = (name) => present(topics.get(name), `the topic ${name}`);
	const manifest = {
		version: 1,
		stores: [...stores.map((store) => {
			const changelog = names.changelog(store.name);
			return {
				...store,
				changelog,
				changelogId: topic(changelog).topicId
			};
		}), ...kept.filter((old) => stores.every(({ name }) => name !== old.name)).map((old) => ({
			...old,
			sources: []
		}))],
		sources: topology.subtopologies.flatMap(({ sources }) => sources).map((ref) => ({
			topic: names.of(ref),
			partitionCount: topic(names.of(ref)).partitionCount,
			isInternal: ref.isInternal
		}))
	};
	const empty = stores.map(({ name }) => name).filter((name) => !existing.has(names.changelog(name)));
	if (previous !== void 0 && empty.length > 0) client.ports.logger.warn("streams.stores_start_empty", {
		applicationId,
		stores: empty
	});
	return {
		topology,
		names,
		topic,
		revision: previous !== void 0 && JSON.stringify(previous.manifest) === JSON.stringify(manifest) ? previous.revision : await writeManifest(client, names.manifest, manifest),
		layout: topology.subtopologies.map((each) => layoutOf$1(each, {
			names,
			topic
		}))
	};
}
function refuse(applicationId, reasons) {
	if (reasons.length > 0) throw new TopologyError(`application ${applicationId} cannot start: ${reasons.join("; ")}`);
}
function wrongCount({ name, partitionCount }, topics) {
	const actual = topics.get(name)?.partitionCount ?? partitionCount;
	if (actual === partitionCount) return [];
	return [`topic ${name} has ${actual} partitions, and the topology now needs ${partitionCount}: keys would no longer meet their state, so run "moldau streams reset"`];
}
function wrongPolicy({ name, isCompacted }, found) {
	const wanted = isCompacted ? "compact" : "delete";
	return found?.policy === wanted ? [] : [`topic ${name} would lose records with cleanup.policy=${found?.policy}: set it to ${wanted}`];
}
async function describe(client, names) {
	const found = await client.admin().describeTopics([...new Set(names)]);
	return new Map(found.map(({ name, topicId, partitions }) => [name, {
		topicId,
		partitionCount: partitions.length
	}]));
}
async function configsOf(client, names) {
	const found = await client.admin().describeConfigs(names.map((name) => ({
		type: "topic",
		name
	})));
	return new Map(found.map(({ name, entries }) => {
		const value = (setting) => entries.find((entry) => entry.name === setting)?.value;
		return [name, {
			policy: value("cleanup.policy") ?? "",
			tombstoneMs: Number(value("delete.retention.ms") ?? 0)
		}];
	}));
}
async function create({ client, replicationFactor }, topics) {
	if (topics.length === 0) return;
	const specs = topics.map(({ name, partitionCount: partitions, isCompacted }) => {
		return {
			name,
			partitions,
			replicationFactor,
			configs: isCompacted ? COMPACTED_CONFIGS : REPARTITION_CONFIGS
		};
	});
	try {
		await client.admin().createTopics(specs);
	} catch (error) {
		if (!(error instanceof MoldauError)) throw error;
		const refusal = (error instanceof PartialFailureError ? error.outcomes.flatMap((each) => each.error ?? []) : [error]).find(({ code }) => code !== "TOPIC_ALREADY_EXISTS" && code !== "REQUEST_TIMED_OUT");
		if (refusal !== void 0) throw refusal;
	}
}
async function whenKnown(client, lookUp) {
	for (let attempts = 1;; attempts++) try {
		return await lookUp();
	} catch (error) {
		if (!(error instanceof MoldauError && error.code === "UNKNOWN_TOPIC_OR_PARTITION") || attempts === LOOKUP_ATTEMPTS_MAX) throw error;
		await new Stop().sleep(client.ports.timers, retryMs(attempts));
	}
}
async function readManifest(client, topic, options = {}) {
	const [found] = await whenKnown(client, () => client.admin().listOffsets([{
		topic,
		partition: 0,
		at: "latest"
	}], options));
	const end = found?.offset ?? 0n;
	if (end === 0n) return void 0;
	let last;
	for await (const { messages } of readLogs(client, [{
		topic,
		partition: 0,
		offset: end - 1n,
		end
	}], {
		...options,
		until: "end"
	})) last = messages.at(-1) ?? last;
	return {
		manifest: decodeManifest(topic, last?.value ?? /* @__PURE__ */ new Uint8Array()),
		revision: Number(last?.offset)
	};
}
async function writeManifest(client, topic, manifest) {
	try {
		var _usingCtx$1 = _usingCtx();
		await _usingCtx$1.a(client.producer({ topicTimeoutMs: 1e4 })).send(topic, {
			key: utf8Encode("manifest"),
			value: utf8Encode(JSON.stringify(manifest))
		});
		return present(await readManifest(client, topic), "the manifest").revision;
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function unprocessed({ client, applicationId }, topics) {
	if (topics.length === 0) return [];
	const group = await client.admin().describeGroup(applicationId).catch((error) => {
		if (error instanceof MoldauError && error.code === "GROUP_ID_NOT_FOUND") return void 0;
		throw error;
	});
	const partitions = [...await describe(client, topics)].flatMap(([topic, { partitionCount }]) => Array.from({ length: partitionCount }, (_, partition) => ({
		topic,
		partition
	})));
	const starts = await client.admin().listOffsets(partitions.map((each) => ({
		...each,
		at: "earliest"
	})));
	const ends = await client.admin().listOffsets(partitions.map((each) => ({
		...each,
		at: "latest"
	})), { isolation: "read-uncommitted" });
	const cursors = starts.map(({ topic, partition, offset: start }, index) => {
		const committed = group?.partitions.find((each) => each.topic === topic && each.partition === partition)?.committedOffset ?? 0n;
		return {
			topic,
			partition,
			offset: BigInt(Math.max(Number(committed), Number(start))),
			end: ends[index]?.offset ?? 0n
		};
	});
	for await (const { cursor, messages } of readLogs(client, cursors, { until: "end" })) {
		if (messages.length === 0) continue;
		return [`topic ${cursor.topic} has unprocessed records, and is no longer in the topology: let the previous topology process them, or delete the topic`];
	}
	return [];
}
// packages/libraries/streams/src/admin/applications.ts
const MANIFEST_SUFFIX = new TopicNames("").manifest;
async function listApplicationIds(client, options = {}) {
	return (await client.admin().listTopics(options)).flatMap((name) => name.endsWith(MANIFEST_SUFFIX) ? name.slice(0, -MANIFEST_SUFFIX.length) : []).sort();
}
async function describeApplication(client, applicationId, options = {}) {
	const admin = client.admin();
	const name = new TopicNames(applicationId).manifest;
	const existing = new Map((await admin.describeTopics([], options)).map((topic) => [topic.name, topic]));
	const manifest = existing.has(name) ? await manifestIn(client, name, options) : void 0;
	if (manifest === void 0) return void 0;
	const row = (topic, kind, store = "", layout = "") => {
		const partitionCount = existing.get(topic)?.partitions.length;
		const isNamed = kind === "source" || topic.startsWith(`${applicationId}-`) && SUFFIXES[kind].test(topic);
		return partitionCount !== void 0 && isNamed ? [{
			topic,
			kind,
			partitionCount,
			store,
			layout
		}] : [];
	};
	const topics = [
		...manifest.sources.flatMap(({ topic, isInternal }) => row(topic, isInternal ? "repartition" : "source")),
		...manifest.stores.flatMap(({ changelog, changelogId, name: store, layout }) => existing.get(changelog)?.topicId === changelogId ? row(changelog, "changelog", store, layout) : []),
		...row(name, "manifest")
	];
	return {
		applicationId,
		group: await admin.describeGroup(applicationId, options).catch(unlessNoGroup),
		topics
	};
}
function applicationLag({ group, topics }, only) {
	const counted = topics.filter(({ topic, kind }) => only === void 0 ? kind === "source" || kind === "repartition" : topic === only);
	const lags = (group?.partitions ?? []).flatMap(({ topic, lag }) => lag !== void 0 && counted.some((each) => each.topic === topic) ? lag : []);
	const count = counted.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
	return lags.length === count ? lags.reduce((sum, lag) => sum + lag, 0n) : void 0;
}
const SUFFIXES = {
	repartition: /-(repartition|subscriptions|responses)$/,
	changelog: /-changelog$/,
	manifest: /-topology$/
};
async function planReset(client, { applicationId, topics }, options = {}) {
	const isRelated = (id) => id.startsWith(`${applicationId}-`) || applicationId.startsWith(`${id}-`);
	const foreign = /* @__PURE__ */ new Set();
	for (const id of (await listApplicationIds(client, options)).filter(isRelated)) {
		const other = await describeApplication(client, id, options);
		for (const { topic, kind } of other?.topics ?? []) if (kind !== "source") foreign.add(topic);
	}
	const owned = topics.filter(({ kind }) => kind !== "source");
	const kept = (await client.admin().listTopics(options)).filter((name) => name.startsWith(`${applicationId}-`) && (SUFFIXES.changelog.test(name) || SUFFIXES.repartition.test(name)) && foreign.has(name) === owned.some(({ topic }) => topic === name));
	return {
		applicationId,
		topics: owned.filter(({ topic }) => !foreign.has(topic)),
		kept
	};
}
async function resetApplication(client, plan, options = {}) {
	const admin = client.admin();
	await admin.deleteGroup(plan.applicationId, options).catch(unlessNoGroup);
	for (const isManifest of [false, true]) {
		const names = plan.topics.flatMap(({ topic, kind }) => kind === "manifest" === isManifest ? topic : []);
		if (names.length > 0) await admin.deleteTopics(names, options);
	}
}
async function manifestIn(client, topic, options) {
	try {
		return (await readManifest(client, topic, options))?.manifest;
	} catch (error) {
		if (error instanceof TopologyError) return void 0;
		throw error;
	}
}
function unlessNoGroup(error) {
	if (error instanceof MoldauError && error.code === "GROUP_ID_NOT_FOUND") return void 0;
	throw error;
}
// packages/foundation/host/src/exposition.ts
const SERIES_MAX = 2e5;
const SERIES_PER_TURN = 2e3;
async function expose(sources) {
	const samples = sources.map((source) => [...source.samples()]);
	const details = await Promise.all(sources.flatMap((source) => source.details?.() ?? []));
	const families = /* @__PURE__ */ new Map();
	let count = 0;
	for (const part of [...samples, ...details]) for (const sample of part) {
		if (++count <= SERIES_MAX) add(families, sample);
		if (count % SERIES_PER_TURN !== 0) continue;
		encode(families);
		await setImmediate();
	}
	add(families, gauge("moldau_metrics_dropped_series", "Series omitted from this response because it has too many.", Math.max(0, count - SERIES_MAX)));
	encode(families);
	return Buffer.concat([...families.values()].flatMap(({ chunks }) => chunks));
}
function add(families, sample) {
	const { name, help, type, suffix = "", value } = sample;
	let family = families.get(name);
	if (family === void 0) {
		family = {
			chunks: [],
			text: `# HELP ${name} ${help.replaceAll("\\", "\\\\").replaceAll("\n", "\\n")}\n# TYPE ${name} ${type}\n`
		};
		families.set(name, family);
	}
	family.text += `${name}${suffix}${labels(sample)} ${number(value)}\n`;
}
function encode(families) {
	for (const family of families.values()) {
		if (family.text !== "") family.chunks.push(Buffer.from(family.text));
		family.text = "";
	}
}
function labels(sample) {
	const pairs = Object.entries(sample.labels).map(([name, value]) => `${name}="${escapeLabel(value)}"`);
	return pairs.length === 0 ? "" : `{${pairs.join(",")}}`;
}
function escapeLabel(value) {
	return value.replaceAll("\\", "\\\\").replaceAll("\"", "\\\"").replaceAll("\n", "\\n");
}
function number(value) {
	if (value === Number.POSITIVE_INFINITY) return "+Inf";
	return value === Number.NEGATIVE_INFINITY ? "-Inf" : String(value);
}
// packages/libraries/streams/src/assignment/user-data.ts
const VERSION = 1;
function taskId(subtopology, partition) {
	return `${subtopology}-${partition}`;
}
function encodeUserData(data) {
	return utf8Encode(JSON.stringify({
		version: VERSION,
		...data
	}));
}
function decodeReport(bytes) {
	return decode(bytes, [
		"layout",
		"caughtUp",
		"offsets"
	]);
}
function decodeOrders(bytes) {
	return decode(bytes, [
		"standbys",
		"warmUps",
		"hosts"
	]);
}
function decode(bytes, lists) {
	try {
		const data = bytes && JSON.parse(utf8Decode(bytes));
		return data?.version === VERSION && lists.every((name) => Array.isArray(data[name])) ? data : void 0;
	} catch (error) {
		if (error instanceof SyntaxError) return void 0;
		throw error;
	}
}
// packages/libraries/streams/src/state/binary.ts
const CHUNK_BYTES = 8192;
function toBinary(bytes) {
	if (bytes.length <= CHUNK_BYTES) return Reflect.apply(String.fromCharCode, void 0, bytes);
	let binary = "";
	for (let at = 0; at < bytes.length; at += CHUNK_BYTES) binary += toBinary(bytes.subarray(at, at + CHUNK_BYTES));
	return binary;
}
function fromBinary(binary) {
	const bytes = new Uint8Array(binary.length);
	for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
	return bytes;
}
// packages/libraries/streams/src/testing/memory-store.ts
const CHUNK_COUNT_MAX = 512;
var MemoryStore = class {
	#entries = /* @__PURE__ */ new Map();
	#chunks = [];
	get(key) {
		return this.#entries.get(toBinary(key))?.[1];
	}
	put(key, value) {
		const text = toBinary(key);
		if (!this.#entries.has(text)) {
			const [index, at] = this.#find(text);
			const chunk = this.#chunks[index] ?? [];
			this.#chunks[index] = chunk;
			chunk.splice(at, 0, text);
			if (chunk.length > CHUNK_COUNT_MAX) this.#chunks.splice(index + 1, 0, chunk.splice(CHUNK_COUNT_MAX / 2));
		}
		this.#entries.set(text, [key, value]);
	}
	delete(key) {
		const text = toBinary(key);
		if (!this.#entries.delete(text)) return;
		const [index, at] = this.#find(text);
		this.#chunks[index]?.splice(at, 1);
		if (this.#chunks[index]?.length === 0) this.#chunks.splice(index, 1);
	}
	range({ start, end, isReversed }, countMax) {
		const [low, high] = [start ? toBinary(start) : "", end ? toBinary(end) : "￿"];
		const found = [];
		const direction = isReversed ? -1 : 1;
		let [index, at] = this.#find(isReversed ? high : low);
		if (isReversed) at--;
		for (let chunk = this.#chunks[index]; chunk !== void 0;) {
			for (let text = chunk[at]; text !== void 0; text = chunk[at]) {
				const entry = this.#entries.get(text);
				if (entry === void 0 || text < low || text >= high || found.length >= countMax) return found;
				found.push(entry);
				at += direction;
			}
			index += direction;
			chunk = this.#chunks[index];
			at = isReversed ? (chunk?.length ?? 0) - 1 : 0;
		}
		return found;
	}
	#find(text) {
		const index = firstWhere(this.#chunks.length - 1, (it) => (this.#chunks[it]?.at(-1) ?? "") >= text);
		const chunk = this.#chunks[index] ?? [];
		return [index, firstWhere(chunk.length, (it) => (chunk[it] ?? "") >= text)];
	}
};
function firstWhere(end, holds) {
	let [low, high] = [0, end];
	while (low < high) {
		const middle = low + high >>> 1;
		if (holds(middle)) high = middle;
		else low = middle + 1;
	}
	return low;
}
// packages/libraries/streams/src/queries/query-error.ts
var QueryError = class extends Error {
	name = "QueryError";
	code;
	constructor(code, message, options) {
		super(options?.cause instanceof Error ? `${message}: ${options.cause.message}` : message, options);
		this.code = code;
	}
};
// packages/libraries/streams/src/queries/excerpt.ts
const EXCERPT_BYTES_MAX = 16777216;
const TOUCHED_COUNT_MAX = 1e4;
function entriesOfKey(store, reader, query, countMax) {
	const entries = [];
	const refuse = () => {
		throw new Error("a query cannot write");
	};
	const get = (key) => {
		const value = store.get(key);
		if (value !== void 0) entries.push([key, value]);
		return value;
	};
	const range = (keys, count) => {
		const found = store.range(keys, count);
		entries.push(...found);
		if (entries.length > TOUCHED_COUNT_MAX) throw new QueryError("INVALID_QUERY", "the query passes too many windows of other keys: narrow its time");
		return found;
	};
	reader.read({
		get,
		range,
		put: refuse,
		delete: refuse
	}, query, countMax);
	if (bytesOf(entries) <= 16777216) return entries;
	throw new QueryError("INVALID_QUERY", `the result has more than ${EXCERPT_BYTES_MAX} bytes: lower the limit`);
}
async function entriesFrom(store, start, countMax) {
	const entries = [];
	let bytes = 0;
	for await (const entry of store.scan(start)) {
		bytes += bytesOf([entry]);
		if (entries.length === countMax || entries.length > 0 && bytes > 16777216) return {
			entries,
			next: entry[0]
		};
		entries.push(entry);
	}
	return { entries };
}
function bytesOf(entries) {
	return entries.reduce((sum, [key, value]) => sum + key.length + value.length, 0);
}
function encodeExcerpt({ entries, next, isStale }) {
	return JSON.stringify({
		entries: entries.map((entry) => entry.map(toText)),
		next: next && toText(next),
		isStale
	});
}
function decodeExcerpt(json) {
	const { entries, next, isStale } = JSON.parse(json);
	return {
		entries: entries.map(([key, value]) => [fromText(key), fromText(value)]),
		next: next === void 0 ? void 0 : fromText(next),
		isStale
	};
}
function cursorOf(partition, key) {
	return `${partition}.${toText(key)}`;
}
function placeOf(cursor = "0.") {
	const [, partition, key = ""] = /^(\d{1,9})\.([\w-]*)$/.exec(cursor) ?? [];
	if (partition === void 0 || key.length % 4 === 1) throw new QueryError("INVALID_QUERY", "the cursor is not that of a result");
	return {
		partition: Number(partition),
		key: fromText(key)
	};
}
function toText(bytes) {
	return btoa(toBinary(bytes)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
function fromText(text) {
	return fromBinary(atob(text.replaceAll("-", "+").replaceAll("_", "/")));
}
// packages/libraries/streams/src/queries/query.ts
const LIMIT_DEFAULT = 100;
const LIMIT_MAX = 1e3;
function checkedLimit({ key, fromMs, toMs, cursor, limit = LIMIT_DEFAULT }) {
	if (!(Number.isInteger(limit) && limit >= 1 && limit <= LIMIT_MAX)) throw invalid$2(`limit must be a whole number from 1 to ${LIMIT_MAX}`);
	if (![fromMs, toMs].every((ms) => ms === void 0 || Number.isSafeInteger(ms) && ms >= 0)) throw invalid$2("a time must be Unix time in whole ms, and not before 1970");
	if (key !== void 0 && typeof key !== "string") throw invalid$2("key must be text: write other keys as JSON");
	if (key !== void 0 && cursor !== void 0) throw invalid$2("a cursor continues a scan, which has no key");
	return limit;
}
function queryOf(parameters) {
	const { key, from, to, limit, cursor, stale = "false", ...others } = Object.fromEntries(parameters);
	const [other] = Object.keys(others);
	if (other !== void 0) throw invalid$2(`${JSON.stringify(other)} is not key, from, to, limit, cursor or stale`);
	if (stale !== "true" && stale !== "false") throw invalid$2("stale must be true or false");
	const count = limit === void 0 ? void 0 : Number(limit);
	return {
		key,
		fromMs: timeOf(from),
		toMs: timeOf(to),
		limit: count,
		cursor,
		allowStale: stale === "true"
	};
}
function parametersOf({ key, fromMs, toMs, limit, cursor, allowStale }) {
	const all = Object.entries({
		key,
		from: fromMs,
		to: toMs,
		limit,
		cursor,
		stale: allowStale
	});
	return new URLSearchParams(all.flatMap(([name, value]) => value === void 0 ? [] : [[name, `${value}`]]));
}
function timeOf(text) {
	if (text === void 0) return void 0;
	const ms = /^\d+$/.test(text) ? Number(text) : parseIsoTime(text)?.unixMs;
	if (ms === void 0) throw invalid$2(`${JSON.stringify(text)} is neither Unix time in ms nor ISO 8601`);
	return ms;
}
function invalid$2(message) {
	return new QueryError("INVALID_QUERY", message);
}
// packages/libraries/streams/src/queries/store-queries.ts
const NO_KEY = /* @__PURE__ */ new Uint8Array();
var StoreQueries = class {
	#hosted;
	#ask;
	constructor(hosted, ask) {
		this.#hosted = hosted;
		this.#ask = ask;
	}
	stores() {
		return [...this.#hosted.stores.values()].flatMap(({ spec: { name, layout, reader }, partitionCount, isGlobal }) => reader === void 0 ? [] : [{
			name,
			layout,
			partitionCount,
			isGlobal
		}]);
	}
	async query(store, query = {}) {
		const limit = checkedLimit(query);
		const { key } = query;
		if (key === void 0) return await this.#scan(store, query, limit);
		const { reader, partitionCount } = this.#storeOf(store);
		const partition = partitionOfKey(partitionKeyOf(reader, key), partitionCount);
		const { entries, isStale } = await this.#find({
			...query,
			store,
			partition
		});
		const copy = new MemoryStore();
		for (const entry of entries) copy.put(...entry);
		const found = reader.read(copy, {
			...query,
			key
		}, limit + 1);
		return {
			entries: found.slice(0, limit),
			hasMore: found.length > limit,
			isStale
		};
	}
	async excerpt(query) {
		const { store, partition, key } = query;
		const limit = checkedLimit(query);
		const { reader } = this.#storeOf(store, partition);
		const start = placeOf(query.cursor).key;
		if (key !== void 0) partitionKeyOf(reader, key);
		const local = this.#readable(query);
		if (local === void 0) throw unavailable(query, "it is moving to another instance, or being restored");
		const isStale = local.state === "standby";
		try {
			if (key === void 0) return {
				...await entriesFrom(local.store, start, limit),
				isStale
			};
			return {
				entries: entriesOfKey(local.store, reader, {
					...query,
					key
				}, limit + 1),
				isStale
			};
		} catch (cause) {
			throw cause instanceof QueryError ? cause : unavailable(query, "its state cannot be read", { cause });
		}
	}
	async #scan(store, query, limit) {
		let { partition, key } = placeOf(query.cursor);
		const { reader, partitionCount } = this.#storeOf(store, partition);
		const entries = [];
		let isStale = false;
		for (let bytes = 0; entries.length < limit && bytes < 16777216;) {
			const cursor = cursorOf(partition, key);
			const excerpt = await this.#find({
				...query,
				store,
				partition,
				cursor,
				limit: limit - entries.length
			});
			for (const stored of excerpt.entries) {
				const entry = reader.decode(...stored, query);
				if (entry !== void 0) entries.push(entry);
			}
			bytes += bytesOf(excerpt.entries);
			isStale ||= excerpt.isStale;
			key = excerpt.next ?? NO_KEY;
			if (excerpt.next !== void 0) break;
			if (++partition === partitionCount) return {
				entries,
				hasMore: false,
				isStale
			};
		}
		return {
			entries,
			hasMore: true,
			cursor: cursorOf(partition, key),
			isStale
		};
	}
	async #find(query) {
		if (this.#readable(query) !== void 0) return await this.excerpt(query);
		if (this.#ask === void 0) throw unavailable(query, "it does not run in this instance, and asking others needs the option queries");
		const { active, standbys } = this.#hosted.hosts(query.store, query.partition);
		let failure = unavailable(query, "it is moving, or its instance runs without the option queries");
		for (const address of [...active === void 0 ? [] : [active], ...query.allowStale ? standbys : []]) try {
			return await this.#ask(address, query);
		} catch (error) {
			if (!(error instanceof QueryError && error.code === "UNAVAILABLE")) throw error;
			failure = error;
		}
		throw failure;
	}
	#readable({ store, partition, allowStale }) {
		const local = this.#hosted.local(store, partition);
		return local?.state === "running" || allowStale && local?.state === "standby" ? local : void 0;
	}
	#storeOf(name, partition = 0) {
		const { spec, partitionCount = 0 } = this.#hosted.stores.get(name) ?? {};
		if (spec?.reader === void 0) {
			const names = this.stores().map((store) => store.name);
			throw new QueryError("NOT_FOUND", `${JSON.stringify(name)} is not among the stores to query: ${names.join(", ")}`);
		}
		if (partition < partitionCount) return {
			reader: spec.reader,
			partitionCount
		};
		throw new QueryError("INVALID_QUERY", `the store ${name} has no partition ${partition}`);
	}
};
function partitionKeyOf(reader, key) {
	try {
		return reader.partitionKey(key);
	} catch (cause) {
		throw new QueryError("INVALID_QUERY", "the codec of the store rejects the key", { cause });
	}
}
function unavailable({ store, partition }, why, options) {
	return new QueryError("UNAVAILABLE", `partition ${partition} of ${store} is not available: ${why}`, options);
}
// packages/libraries/streams/src/runtime/metrics.ts
var Counters = class {
	processed = 0;
	sent = 0;
	restored = 0;
	commits = 0;
	commitMs = 0;
	recoveries = 0;
	rebalances = 0;
	dropped = /* @__PURE__ */ new Map();
	bad = /* @__PURE__ */ new Map();
};
function countIn$1(steps, step, kind) {
	const counts = getOrCreate(steps, step, () => /* @__PURE__ */ new Map());
	counts.set(kind, (counts.get(kind) ?? 0) + 1);
}
function* samplesOf(application, { counters, state, tasks }) {
	const total = (name, help, value, labels = {}) => counter(`moldau_streams_${name}_total`, help, value, {
		application,
		...labels
	});
	yield gauge("moldau_streams_state", "State of the instance.", 1, {
		application,
		state
	});
	yield total("processed_records", "Records of the sources that were processed.", counters.processed);
	yield total("sent_records", "Records that were sent, also to internal topics.", counters.sent);
	yield total("restored_records", "Records that were copied into local state.", counters.restored);
	yield total("commits", "Commits that succeeded.", counters.commits);
	yield total("commit_seconds", "Duration of these commits.", counters.commitMs / 1e3);
	yield total("recoveries", "Times that uncommitted work was discarded.", counters.recoveries);
	yield total("rebalances", "Assignments that were received.", counters.rebalances);
	for (const [step, counts] of counters.dropped) for (const [reason, count] of counts) yield total("dropped_records", "Records that a step has dropped, such as late ones.", count, {
		step,
		reason
	});
	for (const [step, counts] of counters.bad) for (const [stage, count] of counts) yield total("bad_records", "Records that a codec or a step has rejected.", count, {
		step,
		stage
	});
	for (const { id: task, state: taskState, lag = NaN } of tasks) yield gauge("moldau_streams_task_lag", "Offsets that a task has not read.", lag, {
		application,
		task,
		state: taskState
	});
}
// packages/libraries/streams/src/runtime/options.ts
function settingsOf(options) {
	const { applicationId, client, deadLetterTopic } = options;
	if (typeof applicationId !== "string" || !/^[\w.-]{1,100}$/.test(applicationId) || /^\.+$/.test(applicationId)) throw invalid$1("applicationId must have 1 to 100 letters, digits, \".\", \"_\" and \"-\"");
	if (client?.ports === void 0) throw invalid$1("client must be the result of createClient");
	const settings = {
		...options,
		guarantee: options.guarantee ?? "exactly-once",
		commitIntervalMs: options.commitIntervalMs ?? 100,
		sessionTimeoutMs: options.sessionTimeoutMs ?? 1e4,
		idleWaitMs: options.idleWaitMs ?? 0,
		standbyCount: options.standbyCount ?? 0,
		autoOffsetReset: options.autoOffsetReset ?? "earliest",
		compression: options.compression ?? "none",
		onBadRecord: options.onBadRecord ?? (deadLetterTopic === void 0 ? "fail" : "dead-letter"),
		retiredStores: options.retiredStores ?? []
	};
	checkChoice("guarantee", settings.guarantee, ["exactly-once", "at-least-once"]);
	checkChoice("autoOffsetReset", settings.autoOffsetReset, ["earliest", "latest"]);
	checkChoice("compression", settings.compression, [
		"none",
		"gzip",
		"snappy",
		"lz4",
		"zstd"
	]);
	checkRange("commitIntervalMs", settings.commitIntervalMs, [1, 6e5]);
	checkRange("sessionTimeoutMs", settings.sessionTimeoutMs, [100, 3e5]);
	checkRange("idleWaitMs", settings.idleWaitMs, [0, 36e5]);
	checkRange("standbyCount", settings.standbyCount, [0, 16]);
	if (typeof settings.onBadRecord !== "function") checkAction(settings.onBadRecord, settings);
	if (!Array.isArray(settings.retiredStores)) throw invalid$1("retiredStores must be an array of names");
	return settings;
}
function checkAction(action, { deadLetterTopic }) {
	checkChoice("onBadRecord", action, [
		"fail",
		"skip",
		"dead-letter"
	]);
	if (action === "dead-letter" && deadLetterTopic === void 0) throw invalid$1("dead-letter needs a deadLetterTopic");
}
function checkChoice(name, value, choices) {
	if (!choices.includes(value)) throw invalid$1(`${name} must be one of ${choices.join(", ")}, not ${String(value)}`);
}
function checkRange(name, value, [least, most]) {
	if (Number.isInteger(value) && value >= least && value <= most) return;
	throw invalid$1(`${name} must be a whole number from ${least} to ${most}, not ${value}`);
}
function invalid$1(message) {
	return new MoldauError("INVALID_ARGUMENT", message);
}
// packages/libraries/streams/src/runtime/bad-records.ts
const LOG_INTERVAL_MS = 1e4;
const HEADER_LENGTH_MAX = 4096;
var BadRecordError = class extends Error {
	name = "BadRecordError";
	record;
	constructor(record) {
		const { stage, step, error, input } = record;
		const place = input === void 0 ? "" : ` at offset ${input.offset} of ${input.topic}/${input.partition}`;
		super(`${stage} has failed in ${step}${place} (${messageOf(error)}): correct the step, or set onBadRecord or deadLetterTopic`, { cause: error });
		this.record = record;
	}
};
function badRecordHandler({ settings, counters, clock, logger }, send) {
	const { onBadRecord, deadLetterTopic } = settings;
	let logAtMs = 0;
	return (bad) => {
		const { stage, step, error, input } = bad;
		if (isCorruption(error)) throw error;
		countIn$1(counters.bad, step, stage);
		const action = typeof onBadRecord === "function" ? onBadRecord(bad) : onBadRecord;
		checkAction(action, settings);
		if (action === "fail") throw new BadRecordError(bad);
		if (action === "dead-letter" && deadLetterTopic !== void 0) send?.(deadLetterTopic, deadLetterOf(bad));
		if (clock.nowMs() < logAtMs) return;
		logAtMs = clock.nowMs() + LOG_INTERVAL_MS;
		const place = input && {
			topic: input.topic,
			partition: input.partition,
			offset: Number(input.offset)
		};
		logger.warn("streams.bad_record", {
			action,
			stage,
			step,
			...place,
			err: error
		});
	};
}
function deadLetterOf({ error, input, step }) {
	const facts = {
		exception: error instanceof Error ? error.name : typeof error,
		message: messageOf(error),
		stacktrace: error instanceof Error ? error.stack ?? "" : "",
		step,
		...input && {
			topic: input.topic,
			partition: input.partition,
			offset: input.offset
		}
	};
	const added = Object.entries(facts).map(([name, value]) => ({
		name: `__streams.errors.${name}`,
		value: utf8Encode(String(value).slice(0, HEADER_LENGTH_MAX))
	}));
	return {
		key: input?.key,
		value: input?.value ?? null,
		timestamp: input?.timestamp,
		headers: [...input?.headers ?? [], ...added]
	};
}
function messageOf(error) {
	return error instanceof Error ? error.message : String(error);
}
// packages/libraries/streams/src/runtime/state-copy.ts
const PROGRESS_INTERVAL_MS = 1e3;
var StateCopy = class {
	restoredCount = 0;
	#context;
	#parts;
	#cursors;
	constructor(context, parts) {
		this.#context = context;
		this.#parts = parts;
	}
	get lag() {
		return this.#cursors && lagOf(this.#cursors);
	}
	async locate(signal) {
		const { settings, plan, logger } = this.#context;
		const { id, state, logs, isChangelog } = this.#parts;
		const admin = settings.client.admin();
		this.#cursors = void 0;
		const [topics, starts, ends] = await Promise.all([
			admin.describeTopics([...new Set(logs.map(({ topic }) => topic))], { signal }),
			admin.listOffsets(logs.map((log) => ({
				...log,
				at: "earliest"
			})), { signal }),
			admin.listOffsets(logs.map((log) => ({
				...log,
				at: "latest"
			})), {
				signal,
				isolation: isChangelog ? "read-uncommitted" : "read-committed"
			})
		]);
		const replaced = topics.find(({ name, topicId }) => topicId !== plan.topic(name).topicId);
		if (replaced !== void 0) throw new TopologyError(`topic ${replaced.name} was deleted and created again: restart this instance`);
		const whole = logs.map((log, index) => ({
			...log,
			offset: starts[index]?.offset ?? 0n,
			end: ends[index]?.offset ?? 0n
		}));
		const reason = whole.map((log) => this.#mismatchOf(log)).find((each) => each !== void 0);
		if (reason !== void 0) {
			logger.warn("streams.state_discarded", {
				task: id,
				reason
			});
			await state.wipe();
		}
		this.#cursors = whole.map((log) => ({
			...log,
			offset: state.checkpoint.get(log.name) ?? log.offset
		}));
	}
	async restore(signal) {
		const { clock, logger, settings } = this.#context;
		if (this.lag === 0) return;
		const startedMs = clock.nowMs();
		let reportAtMs = 0;
		const report = (event) => {
			const { restoredCount, lag } = this;
			const status = {
				id: this.#parts.id,
				state: "restoring",
				lag,
				restoredCount
			};
			reportAtMs = clock.nowMs() + PROGRESS_INTERVAL_MS;
			logger.info(event, {
				task: status.id,
				lag,
				restoredCount,
				elapsedMs: Math.round(clock.nowMs() - startedMs)
			});
			settings.onRestore?.(status);
		};
		report("streams.restore_started");
		await this.#copy("end", signal, () => clock.nowMs() >= reportAtMs && report("streams.restore_progress"));
		report("streams.restore_finished");
	}
	async follow(signal) {
		await this.#copy("stop", signal, () => void 0);
	}
	async #copy(until, signal, onChunk) {
		const { settings, counters } = this.#context;
		for await (const { cursor, messages, offset } of readLogs(settings.client, this.#cursors ?? [], {
			until,
			signal
		})) {
			await this.#parts.apply(cursor, messages, offset);
			this.restoredCount += messages.length;
			counters.restored += messages.length;
			onChunk();
		}
	}
	#mismatchOf({ name, topic, offset: start, end }) {
		const { plan, clock, settings } = this.#context;
		const { state, isChangelog } = this.#parts;
		const checkpoint = state.checkpoint.get(name);
		if (checkpoint === void 0) return void 0;
		if (checkpoint > end) return `its checkpoint ${checkpoint} is ahead of ${topic}, which ends at ${end}`;
		if (checkpoint < start) return `its checkpoint ${checkpoint} is before ${topic}, which starts at ${start}`;
		const markerCount = isChangelog && settings.guarantee === "exactly-once" ? 1n : 0n;
		return clock.wallMs() - state.savedAtMs > (plan.topic(topic).tombstoneMs ?? 0) && checkpoint + markerCount < end ? `it is older than the tombstones of ${topic}` : void 0;
	}
};
// packages/libraries/streams/src/runtime/global-table.ts
var GlobalTable = class GlobalTable {
	subtopology;
	state;
	#context;
	#copy;
	#task;
	#isLoaded = false;
	static async open(context, subtopology) {
		const { topicId } = context.plan.topic(present(subtopology.sources[0], "a source").name);
		const specs = subtopology.stores.map((store) => ({
			...store,
			changelogId: topicId
		}));
		return new GlobalTable(context, subtopology, await context.directory.open(idOf(subtopology), specs));
	}
	constructor(context, subtopology, state) {
		const source = present(subtopology.sources[0], "a source");
		const { partitionCount } = context.plan.topic(source.name);
		this.subtopology = subtopology;
		this.state = state;
		this.#context = context;
		this.#copy = new StateCopy(context, {
			id: idOf(subtopology),
			state,
			logs: Array.from({ length: partitionCount }, (_, partition) => ({
				name: String(partition),
				topic: source.name,
				partition
			})),
			isChangelog: false,
			apply: ({ name }, messages, offset) => {
				const task = present(this.#task, "the task");
				for (const message of messages) task.process(source, message);
				task.flush();
				state.drain();
				return state.commit(/* @__PURE__ */ new Map([[name, offset]]));
			}
		});
	}
	get status() {
		const { lag, restoredCount } = this.#copy;
		return {
			id: idOf(this.subtopology),
			state: this.#isLoaded ? "running" : "restoring",
			lag,
			restoredCount
		};
	}
	async load(stop) {
		const { clock, counters } = this.#context;
		await this.#copy.locate(stop);
		this.#task = this.subtopology.createTask({
			partition: 0,
			streamTimeMs: -1,
			wallClockMs: () => clock.wallMs(),
			store: (name) => this.state.store(name),
			send: () => {
				throw new Error("a global table cannot send records");
			},
			onBadRecord: badRecordHandler(this.#context),
			onDropped: (step, reason) => countIn$1(counters.dropped, step, reason)
		});
		await this.#copy.restore(stop);
		this.#isLoaded = true;
	}
	follow(stop) {
		return this.#copy.follow(stop);
	}
	check() {
		this.state.rollback();
		this.state.drain();
	}
	async close() {
		this.#task?.close();
		try {
			this.check();
		} catch (error) {
			if (!isCorruption(error)) throw error;
			await this.state.wipe();
		}
	}
};
function idOf({ name }) {
	return `${name}-global`;
}
// packages/libraries/streams/src/runtime/housekeeping.ts
const INTERVAL_MS = 3e4;
const PURGE_TIMEOUT_MS = 5e3;
const STATE_IDLE_MS = 6e5;
var Housekeeping = class {
	#context;
	#internal;
	#due = /* @__PURE__ */ new Map();
	constructor(context) {
		const { topology, names } = context.plan;
		const sources = topology.subtopologies.flatMap((each) => each.sources);
		this.#context = context;
		this.#internal = new Set(sources.filter(({ isInternal }) => isInternal).map((source) => names.of(source)));
	}
	committed(offsets) {
		for (const { topic, partition, offset } of offsets) if (this.#internal.has(topic) && offset > 0n) this.#due.set(`${topic}/${partition}`, {
			topic,
			partition,
			before: offset
		});
	}
	async run(stop) {
		const { timers, directory } = this.#context;
		for (await stop.sleep(timers, INTERVAL_MS); !stop.aborted; await stop.sleep(timers, INTERVAL_MS)) {
			await this.purge();
			await directory.clean(STATE_IDLE_MS);
		}
	}
	async purge() {
		const deletions = [...this.#due.values()];
		this.#due.clear();
		if (deletions.length === 0) return;
		try {
			await this.#context.settings.client.admin().deleteRecords(deletions, { timeoutMs: PURGE_TIMEOUT_MS });
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			this.#context.logger.warn("streams.purge_failed", {
				code: error.code,
				reason: error.message
			});
		}
	}
};
// packages/libraries/streams/src/runtime/offset-metadata.ts
function encodeStreamTime(streamTimeMs) {
	return `streamTimeMs=${streamTimeMs}`;
}
function decodeStreamTime(metadata) {
	return Number(/^streamTimeMs=(\d{1,16})\b/.exec(metadata)?.[1] ?? -1);
}
// packages/libraries/streams/src/runtime/source-queue.ts
const FETCH_WAIT_MS_MAX = 3e4;
var SourceQueue = class {
	source;
	topic;
	partition;
	offset;
	bytes = 0;
	isPaused = false;
	headTimeMs;
	#batches = [];
	#endAtStart;
	#index = 0;
	#behindSinceMs;
	#idleSinceMs;
	constructor(source, { topic, partition, offset, end }) {
		this.#endAtStart = end;
		this.source = source;
		this.topic = topic;
		this.partition = partition;
		this.offset = offset;
	}
	get head() {
		return this.#batches[0]?.messages[this.#index];
	}
	get isFetching() {
		return this.head === void 0 && this.#behindSinceMs !== void 0;
	}
	get count() {
		return this.#batches.reduce((sum, { messages }) => sum + messages.length, -this.#index);
	}
	push(messages, nowMs) {
		const bytes = bytesOf$1(messages);
		this.#batches.push({
			messages,
			bytes
		});
		this.bytes += bytes;
		this.#idleSinceMs = void 0;
		this.#behindSinceMs = nowMs;
	}
	shift() {
		const [batch] = this.#batches;
		this.headTimeMs = void 0;
		if (batch === void 0 || ++this.#index < batch.messages.length) return;
		this.offset = (batch.messages.at(-1)?.offset ?? 0n) + 1n;
		this.#batches.shift();
		this.bytes -= batch.bytes;
		this.#index = 0;
	}
	get position() {
		return this.head?.offset ?? this.offset;
	}
	unread(lag) {
		return Math.max(Number(lag ?? this.#endAtStart - this.offset), 0);
	}
	setBehind(isBehind, nowMs) {
		this.#behindSinceMs = isBehind ? this.#behindSinceMs ?? nowMs : void 0;
	}
	isAwaited(nowMs, idleWaitMs) {
		this.#idleSinceMs ??= nowMs;
		return this.#behindSinceMs !== void 0 && nowMs - this.#behindSinceMs < FETCH_WAIT_MS_MAX || nowMs - this.#idleSinceMs < idleWaitMs;
	}
};
// packages/libraries/streams/src/runtime/running-task.ts
const QUEUE_BYTES_MAX = 262144;
var RunningTask = class {
	#context;
	#parts;
	#partition;
	#state;
	#queues;
	#task;
	#sinks = /* @__PURE__ */ new Map();
	#isDirty;
	#isClosed = false;
	constructor(context, parts, of) {
		const { subtopology, partition, state, start } = of;
		this.#context = context;
		this.#parts = parts;
		this.#partition = partition;
		this.#state = state;
		this.#isDirty = start.sources.some(({ isCommitted }) => !isCommitted);
		this.#queues = subtopology.sources.flatMap((source) => start.sources.filter(({ topic }) => topic === context.plan.names.of(source)).map((each) => new SourceQueue(source, each)));
		this.#task = subtopology.createTask({
			partition,
			streamTimeMs: start.streamTimeMs,
			wallClockMs: () => context.clock.wallMs(),
			store: (name) => state !== void 0 && subtopology.stores.some((each) => each.name === name) ? state.store(name) : parts.globalStore(name),
			send: (topic, output) => this.#send(topic, output),
			onBadRecord: badRecordHandler(context, (topic, record) => this.#add(topic, record)),
			onDropped: (step, reason) => countIn$1(context.counters.dropped, step, reason)
		});
		for (const { topic, offset } of this.#queues) parts.consumer.seek(topic, partition, offset);
		parts.consumer.resume(this.#queues);
	}
	get isMerging() {
		return this.#queues.length > 1;
	}
	get cachedCount() {
		return this.#task.cachedCount;
	}
	push({ topic, messages }) {
		const queue = present(this.#queues.find((each) => each.topic === topic), "a source");
		queue.push(messages, this.#context.clock.nowMs());
		if (queue.bytes < QUEUE_BYTES_MAX) return;
		queue.isPaused = true;
		this.#parts.consumer.pause([queue]);
	}
	lag(lagOf) {
		return this.#queues.reduce((sum, queue) => sum + queue.count + queue.unread(lagOf(queue)), 0);
	}
	noteLags(lagOf, nowMs) {
		for (const queue of this.#queues) queue.setBehind(queue.unread(lagOf(queue)) > 0, nowMs);
	}
	notePositions() {
		for (const queue of this.#queues) {
			const position = queue.head === void 0 ? this.#parts.consumer.position(queue.topic, queue.partition) : void 0;
			if (position === void 0 || position <= queue.offset) continue;
			queue.offset = position;
			this.#isDirty = true;
		}
	}
	process(deadlineMs) {
		const { clock, counters } = this.#context;
		const { writer, consumer } = this.#parts;
		let outcome = "busy";
		this.#task.punctuate();
		for (let nowMs = clock.nowMs(); nowMs < deadlineMs && writer.backlogBytes < 16777216; nowMs = clock.nowMs()) {
			const queue = this.isMerging ? this.#oldest(nowMs) : this.#queues[0];
			const message = queue?.head;
			if (queue === void 0 || message === void 0) {
				outcome = this.#queues.some(({ head }) => head !== void 0) && this.#queues.some(({ isFetching }) => isFetching) ? "waiting" : "idle";
				break;
			}
			this.#isDirty = true;
			this.#task.process(queue.source, message);
			queue.shift();
			counters.processed++;
		}
		for (const queue of this.#queues) {
			if (!queue.isPaused || queue.bytes >= QUEUE_BYTES_MAX) continue;
			queue.isPaused = false;
			consumer.resume([queue]);
		}
		return outcome;
	}
	prepareCommit() {
		const { names } = this.#context.plan;
		const partition = this.#partition;
		this.#task.flush();
		const changes = [...this.#state?.drain() ?? []];
		for (const [store, records] of changes) {
			const topic = names.changelog(store);
			for (const { key, value } of records) this.#add(topic, {
				key,
				value,
				partition
			});
		}
		if (!this.#isDirty) return void 0;
		this.#isDirty = false;
		const metadata = encodeStreamTime(this.#task.streamTimeMs);
		return {
			offsets: this.#queues.map(({ topic, position }) => ({
				topic,
				partition,
				offset: position,
				metadata
			})),
			confirm: async (ends) => {
				const offsets = changes.flatMap(([store]) => {
					const end = ends.get(names.changelog(store))?.get(partition);
					return end === void 0 ? [] : [[store, end]];
				});
				await this.#state?.commit(new Map(offsets));
			}
		};
	}
	close() {
		const { consumer } = this.#parts;
		this.#isClosed = true;
		const isOwn = ({ topic, partition }) => partition === this.#partition && this.#queues.some((queue) => queue.topic === topic);
		consumer.pause(consumer.assignments().filter(isOwn));
		this.#task.close();
	}
	#oldest(nowMs) {
		let oldest;
		for (const queue of this.#queues) {
			const { head } = queue;
			if (head === void 0) continue;
			queue.headTimeMs ??= this.#task.timeOf(queue.source, head);
			if (oldest?.headTimeMs === void 0 || queue.headTimeMs < oldest.headTimeMs) oldest = queue;
		}
		if (oldest === void 0) return void 0;
		let isAwaited = false;
		for (const queue of this.#queues) if (queue.head === void 0 && queue.isAwaited(nowMs, this.#context.settings.idleWaitMs)) isAwaited = true;
		return isAwaited ? void 0 : oldest;
	}
	#send(sink, output) {
		const { plan } = this.#context;
		const topic = this.#sinks.get(sink) ?? getOrCreate(this.#sinks, sink, () => plan.names.of(sink));
		const { partitionKey } = output;
		if (partitionKey === void 0) this.#add(topic, output);
		else this.#add(topic, {
			...output,
			partition: partitionOfKey(partitionKey, plan.topic(topic).partitionCount)
		});
	}
	#add(topic, record) {
		if (this.#isClosed) throw new Error("a task cannot send records when it is closed");
		this.#isDirty = true;
		this.#parts.writer.add(topic, record);
	}
};
// packages/libraries/streams/src/runtime/local-task.ts
const CAUGHT_UP_LAG_MAX = 1e4;
var LocalTask = class {
	id;
	#role;
	#context;
	#parts;
	#stored;
	#start;
	#running;
	#stop;
	#work = Promise.resolve();
	constructor(context, parts, role) {
		this.id = taskId(role.subtopology.name, role.partition);
		this.#context = context;
		this.#parts = parts;
		this.#role = role;
	}
	get role() {
		return this.#role;
	}
	get running() {
		return this.#running;
	}
	get stored() {
		return this.#stored;
	}
	get phase() {
		if (this.#running !== void 0) return "running";
		return this.#role.sources.length > 0 ? "restoring" : "standby";
	}
	get isCaughtUp() {
		return this.#running !== void 0 || (this.#stored?.copy.lag ?? Infinity) <= CAUGHT_UP_LAG_MAX;
	}
	has({ sources }) {
		const own = this.#role.sources;
		return own.length === sources.length && sources.every(({ topic }) => own.some((each) => each.topic === topic)) && this.#stop !== void 0;
	}
	begin(role) {
		this.suspend();
		const stop = new Stop();
		this.#role = role;
		this.#stop = stop;
		this.#work = this.#work.then(() => this.#persist(role, stop)).catch((error) => this.#context.fail(error));
	}
	activate() {
		const start = this.#start;
		if (start === void 0) return;
		this.#start = void 0;
		this.#running = new RunningTask(this.#context, this.#parts, {
			...this.#role,
			state: this.#stored?.state,
			start
		});
	}
	suspend() {
		const running = this.#running;
		this.#stop?.abort();
		this.#stop = void 0;
		this.#start = void 0;
		this.#running = void 0;
		running?.close();
	}
	async close() {
		try {
			this.suspend();
		} finally {
			await this.#work;
			await this.#stored?.state.close();
		}
	}
	async #persist(role, stop) {
		const { logger, timers } = this.#context;
		for (let failures = 1; !stop.aborted; failures++) try {
			return await this.#prepare(role, stop);
		} catch (error) {
			if (stop.aborted && error instanceof MoldauError) return;
			const isUseless = error instanceof MoldauError && (error.code === "LOG_TRUNCATED" || error.code === "OFFSET_OUT_OF_RANGE") || isCorruption(error);
			if (!isUseless && !isPassing(error)) throw error;
			logger.warn(isUseless ? "streams.state_discarded" : "streams.restore_failed", {
				task: this.id,
				err: error
			});
			if (isUseless) await this.#stored?.state.wipe();
			await stop.sleep(timers, retryMs(failures));
		}
	}
	async #prepare(role, stop) {
		if (role.subtopology.stores.length > 0) this.#stored ??= await this.#open(role);
		const { state, copy } = this.#stored ?? {};
		state?.rollback();
		state?.drain();
		const start = role.sources.length > 0 ? await startOf(this.#context, this.#parts.consumer, role, stop) : void 0;
		await copy?.locate(stop);
		await (start === void 0 ? copy?.follow(stop) : copy?.restore(stop));
		if (stop.aborted) return;
		this.#start = start;
		this.#parts.onRestored();
	}
	async #open({ subtopology: { stores }, partition }) {
		const { directory, plan } = this.#context;
		const specs = stores.map((store) => ({
			...store,
			changelogId: plan.topic(plan.names.changelog(store.name)).topicId
		}));
		const state = await directory.open(this.id, specs);
		return {
			state,
			copy: new StateCopy(this.#context, {
				id: this.id,
				state,
				logs: stores.map(({ name }) => ({
					name,
					topic: plan.names.changelog(name),
					partition
				})),
				isChangelog: true,
				apply: ({ name }, messages, offset) => state.restore(name, messages.filter(hasKey), offset)
			})
		};
	}
};
function hasKey(message) {
	return message.key !== null;
}
async function startOf({ settings, plan }, consumer, role, signal) {
	const admin = settings.client.admin();
	const committed = await consumer.committed(role.sources, { signal });
	const [starts, ends] = await Promise.all([admin.listOffsets(role.sources.map((each) => ({
		...each,
		at: "earliest"
	})), { signal }), admin.listOffsets(role.sources.map((each) => ({
		...each,
		at: "latest"
	})), { signal })]);
	return {
		sources: role.sources.map(({ topic, partition }, index) => {
			const offset = committed.find((each) => each.topic === topic)?.offset;
			const first = (role.subtopology.sources.some((source) => source.isInternal && plan.names.of(source) === topic) || settings.autoOffsetReset === "earliest" ? starts : ends)[index]?.offset ?? 0n;
			return {
				topic,
				partition,
				offset: offset ?? first,
				end: ends[index]?.offset ?? 0n,
				isCommitted: offset !== void 0
			};
		}),
		streamTimeMs: Math.max(-1, ...committed.map(({ metadata }) => decodeStreamTime(metadata)))
	};
}
// packages/libraries/streams/src/assignment/place-tasks.ts
function placeTasks(groups, candidates, standbyCount) {
	const sorted = candidates.toSorted((left, right) => left.id < right.id ? -1 : 1);
	const placed = new Map(sorted.map((each) => [each, {
		active: [],
		standbys: [],
		warmUps: []
	}]));
	if (sorted.length === 0) return placed;
	const of = (candidate) => present(placed.get(candidate), "a placement");
	const extras = /* @__PURE__ */ new Map();
	const holders = /* @__PURE__ */ new Map();
	for (const group of groups) {
		const targets = targetsOf(group.tasks, quotasOf(group.tasks, sorted, extras));
		for (const task of group.tasks) {
			const target = present(targets.get(task), "a target");
			const [best = target] = byState(task, sorted);
			const mustWarmUp = group.isStateful && best.caughtUp.has(task) && !target.caughtUp.has(task);
			of(mustWarmUp ? best : target).active.push(task);
			if (mustWarmUp) {
				of(target).standbys.push(task);
				of(target).warmUps.push(task);
			}
			if (group.isStateful) holders.set(task, mustWarmUp ? [best, target] : [target]);
		}
	}
	const share = Math.ceil(holders.size * standbyCount / sorted.length);
	for (const [task, taken] of holders) {
		const load = (candidate) => of(candidate).standbys.length;
		const ranked = byState(task, sorted.filter((each) => !taken.includes(each)).sort((left, right) => load(left) - load(right))).sort((left, right) => Number(load(left) >= share) - Number(load(right) >= share));
		for (const each of ranked.slice(0, Math.max(standbyCount + 1 - taken.length, 0))) of(each).standbys.push(task);
	}
	return placed;
}
function quotasOf(tasks, candidates, extras) {
	const base = Math.floor(tasks.length / candidates.length);
	const claimOf = ({ owned, offsets }) => countIn(owned, tasks) > base ? tasks.length + 1 : countIn(offsets, tasks);
	const ranked = candidates.map((candidate) => ({
		candidate,
		extra: extras.get(candidate) ?? 0,
		claim: claimOf(candidate)
	})).sort((left, right) => left.extra - right.extra || right.claim - left.claim);
	const quotas = new Map(candidates.map((candidate) => [candidate, base]));
	for (const { candidate, extra } of ranked.slice(0, tasks.length % candidates.length)) {
		quotas.set(candidate, base + 1);
		extras.set(candidate, extra + 1);
	}
	return quotas;
}
function targetsOf(tasks, quotas) {
	const candidates = [...quotas.keys()];
	const takers = candidates.filter((each) => countIn(each.owned, tasks) < (quotas.get(each) ?? 0));
	const pairs = tasks.flatMap((task) => {
		const moveCost = -Math.max(0, ...takers.map((each) => rankOf(task, each)));
		const newest = Math.max(...candidates.map(({ offsets }) => offsets.get(task) ?? 0));
		return candidates.map((candidate) => {
			const deficit = candidate.caughtUp.has(task) ? 0 : newest - (candidate.offsets.get(task) ?? 0);
			return {
				task,
				candidate,
				rank: rankOf(task, candidate),
				deficit,
				moveCost
			};
		});
	});
	const targets = /* @__PURE__ */ new Map();
	for (const { task, candidate } of pairs.sort((left, right) => right.rank - left.rank || left.deficit - right.deficit || right.moveCost - left.moveCost)) {
		const quota = quotas.get(candidate) ?? 0;
		if (quota === 0 || targets.has(task)) continue;
		targets.set(task, candidate);
		quotas.set(candidate, quota - 1);
	}
	return targets;
}
function byState(task, candidates) {
	const offset = ({ offsets }) => offsets.get(task) ?? 0;
	return candidates.toSorted((left, right) => rankOf(task, right) - rankOf(task, left) || offset(right) - offset(left));
}
function rankOf(task, { owned, caughtUp, offsets }) {
	return (caughtUp.has(task) ? 4 : offsets.has(task) ? 2 : 0) + (owned.has(task) ? 1 : 0);
}
function countIn(set, tasks) {
	return tasks.filter((task) => set.has(task)).length;
}
// packages/libraries/streams/src/assignment/assign-group.ts
const IDLE = {
	standbys: [],
	warmUps: [],
	hosts: []
};
function assignGroup(members, counts, standbyCount) {
	const reports = members.flatMap((member) => {
		const report = decodeReport(member.userData);
		return report === void 0 ? [] : [{
			member,
			report
		}];
	});
	const layout = reports.toSorted((left, right) => right.report.revision - left.report.revision)[0]?.report.layout ?? [];
	const refusal = refusalOf$1(layout, counts);
	const unreadable = "the leader of the group cannot read its subscription: run the same version on all instances";
	const shares = new Map(members.map(({ memberId }) => [memberId, idle({ refusal: refusal ?? unreadable })]));
	if (refusal !== void 0) return shares;
	const groups = layout.map((each) => ({
		partitions: partitionsByTask(each, counts),
		isStateful: each.stores.length > 0
	}));
	const partitions = new Map(groups.flatMap((group) => [...group.partitions]));
	const stateful = new Set(groups.flatMap((group) => group.isStateful ? [...group.partitions.keys()] : []));
	const tasksByPartition = new Map([...partitions].flatMap(([task, all]) => all.map((each) => [partitionKey(each), task])));
	const ownedBy = ({ owned }) => owned.flatMap((each) => tasksByPartition.get(partitionKey(each)) ?? []);
	const owners = members.map((member) => ({
		member,
		tasks: new Set(ownedBy(member))
	}));
	const current = reports.filter(({ report }) => JSON.stringify(report.layout) === JSON.stringify(layout)).map(({ member, report }) => ({
		member,
		report,
		candidate: candidateOf(member, report, ownedBy(member))
	}));
	const placed = placeTasks(groups.map(({ partitions: tasks, isStateful }) => ({
		tasks: [...tasks.keys()],
		isStateful
	})), current.map(({ candidate }) => candidate), standbyCount);
	const results = current.map(({ member, report: { queryAddress }, candidate }) => {
		const { active = [], standbys = [], warmUps = [] } = placed.get(candidate) ?? {};
		const isHeld = (task) => owners.some((other) => other.member !== member && other.tasks.has(task));
		const waiting = active.filter((task) => isHeld(task) && stateful.has(task));
		return {
			member,
			queryAddress,
			active: active.filter((task) => !isHeld(task)),
			standbys: [...standbys, ...waiting],
			warmUps
		};
	});
	const hosts = results.flatMap(({ queryAddress, active, standbys }) => queryAddress === void 0 ? [] : [{
		queryAddress,
		active,
		standbys
	}]);
	for (const { member } of reports) shares.set(member.memberId, idle({ isOutdated: true }));
	for (const { member, active, standbys, warmUps } of results) shares.set(member.memberId, {
		partitions: active.flatMap((task) => partitions.get(task) ?? []),
		userData: encodeUserData({
			standbys,
			warmUps,
			hosts
		})
	});
	return shares;
}
function idle(reason) {
	return {
		partitions: [],
		userData: encodeUserData({
			...IDLE,
			...reason
		})
	};
}
function refusalOf$1(layout, counts) {
	const grown = layout.flatMap(({ sources, mayGrow }) => mayGrow ? [] : sources).find(({ topic, partitionCount }) => (counts.get(topic) ?? 0) > partitionCount);
	if (grown === void 0) return void 0;
	return `${`topic ${grown.topic} has grown from ${grown.partitionCount} to ${counts.get(grown.topic)} partitions`}, so its keys no longer meet their state: run "moldau streams reset"`;
}
function partitionsByTask({ name, sources }, counts) {
	const tasks = /* @__PURE__ */ new Map();
	for (const { topic, partitionCount } of sources) for (let partition = 0; partition < Math.max(partitionCount, counts.get(topic) ?? 0); partition++) {
		const task = taskId(name, partition);
		tasks.set(task, [...tasks.get(task) ?? [], {
			topic,
			partition
		}]);
	}
	return tasks;
}
function candidateOf({ memberId }, report, owned) {
	const { instanceId, caughtUp, offsets } = report;
	return {
		id: `${instanceId} ${memberId}`,
		owned: new Set(owned),
		caughtUp: new Set(caughtUp),
		offsets: new Map(offsets)
	};
}
// packages/libraries/streams/src/runtime/membership.ts
const ASSIGNOR_NAME = "moldau-streams";
const HEARTBEATS_PER_SESSION = 10;
var Membership = class {
	consumer;
	orders = {
		standbys: [],
		warmUps: [],
		hosts: []
	};
	isLost = false;
	#context;
	#onChange;
	#subtopologies;
	#owned = [];
	#promised = [];
	#standbys = /* @__PURE__ */ new Set();
	#isJoining = true;
	#change;
	#isEnded = false;
	constructor(context, hooks) {
		const { settings, plan } = context;
		const { client, applicationId, sessionTimeoutMs, standbyCount } = settings;
		this.#context = context;
		this.#onChange = hooks.onChange;
		this.#subtopologies = new Map(plan.topology.subtopologies.flatMap((each) => each.sources.map((source) => [plan.names.of(source), each])));
		this.consumer = client.consumer({
			group: applicationId,
			topics: [...this.#subtopologies.keys()],
			autoCommit: false,
			sessionTimeoutMs,
			heartbeatIntervalMs: Math.floor(sessionTimeoutMs / HEARTBEATS_PER_SESSION),
			assignors: [{
				name: ASSIGNOR_NAME,
				isCooperative: true,
				userData: () => this.#report(hooks.caughtUp()),
				assign: (members, counts) => assignGroup(members, counts, standbyCount),
				onAssignment: (share) => this.#assigned(share)
			}],
			listener: {
				onAssigned: (partitions) => {
					this.consumer.pause(partitions);
					this.#own([...this.#owned, ...partitions]);
				},
				onRevoked: (partitions) => {
					this.#own(without(this.#owned, partitions));
					return this.#change?.promise;
				},
				onLost: () => {
					this.isLost = true;
					this.#promised = [];
					this.#own([]);
					return this.#change?.promise;
				}
			}
		});
	}
	get hasChanged() {
		return this.#change !== void 0;
	}
	get isRebalancing() {
		return this.#isJoining || this.hasChanged || this.#owned.length !== this.#promised.length;
	}
	taskOf({ topic, partition }) {
		return taskId(this.#subtopologyOf(topic).name, partition);
	}
	async follow(apply) {
		const change = this.#change;
		this.#change = void 0;
		try {
			await apply(this.#roles());
		} finally {
			change?.resolve();
		}
	}
	claimWarmUps() {
		this.orders = {
			...this.orders,
			warmUps: []
		};
		this.consumer.rejoin();
	}
	async close() {
		this.#isEnded = true;
		this.#change?.resolve();
		await this.consumer.close();
	}
	#roles() {
		const roles = /* @__PURE__ */ new Map();
		for (const subtopology of this.#context.plan.topology.subtopologies) {
			const { plan } = this.#context;
			const [store] = subtopology.stores;
			const count = store === void 0 ? 0 : plan.topic(plan.names.changelog(store.name)).partitionCount;
			for (let partition = 0; partition < count; partition++) {
				const id = taskId(subtopology.name, partition);
				if (this.#standbys.has(id)) roles.set(id, {
					subtopology,
					partition,
					sources: []
				});
			}
		}
		for (const source of this.#owned) {
			const id = this.taskOf(source);
			const sources = [...roles.get(id)?.sources ?? [], source];
			roles.set(id, {
				subtopology: this.#subtopologyOf(source.topic),
				partition: source.partition,
				sources
			});
		}
		return roles;
	}
	#subtopologyOf(topic) {
		return present(this.#subtopologies.get(topic), `the reader of ${topic}`);
	}
	#report(caughtUp) {
		const { directory, plan, settings } = this.#context;
		this.#isJoining = true;
		const offsets = [...directory.checkpoints()].map(([task, checkpoint]) => [task, [...checkpoint.values()].reduce((sum, at) => sum + Number(at), 0)]).filter(([, offset]) => offset > 0);
		const { revision, layout } = plan;
		return encodeUserData({
			instanceId: directory.instanceId,
			queryAddress: settings.queryAddress,
			revision,
			layout,
			caughtUp,
			offsets
		});
	}
	#assigned({ userData, partitions, generation }) {
		const { logger, counters, settings } = this.#context;
		const orders = decodeOrders(userData);
		const refusal = orders === void 0 ? "the leader of its group runs another version of @moldau/streams" : orders.refusal;
		if (orders === void 0 || refusal !== void 0) throw new TopologyError(`this instance of ${settings.applicationId} cannot go on: ${refusal}`);
		if (orders.isOutdated) logger.warn("streams.topology_outdated", { generation });
		const active = [...new Set(partitions.map((each) => this.taskOf(each)))];
		logger.info("streams.assigned", {
			generation,
			active,
			standbys: orders.standbys,
			warmUps: orders.warmUps
		});
		counters.rebalances++;
		this.orders = orders;
		this.#standbys = /* @__PURE__ */ new Set([...orders.standbys, ...active.filter((id) => this.#standbys.has(id))]);
		this.#promised = partitions;
		this.#isJoining = false;
		this.#own(this.#owned);
	}
	#own(partitions) {
		this.#owned = partitions;
		if (this.#isEnded) return;
		this.#change ??= deferred();
		this.#onChange();
	}
};
function without(partitions, others) {
	return partitions.filter(({ topic, partition }) => !others.some((each) => each.topic === topic && each.partition === partition));
}
// packages/libraries/streams/src/runtime/writer.ts
const RECORD_OVERHEAD_BYTES = 200;
const LINGER_MS = {
	"exactly-once": 100,
	"at-least-once": 5
};
const DELIVERY_TIMEOUT_MS = 3e4;
var Writer = class {
	#context;
	#producer;
	#open;
	#topics = [];
	#records = [];
	#backlogBytes = 0;
	#ends = /* @__PURE__ */ new Map();
	constructor(context) {
		this.#context = context;
	}
	get backlogBytes() {
		return this.#backlogBytes;
	}
	add(topic, record) {
		this.#topics.push(topic);
		this.#records.push(record);
		this.#backlogBytes += RECORD_OVERHEAD_BYTES + (record.key?.length ?? 0) + (record.value?.length ?? 0);
	}
	async send() {
		if (this.#records.length === 0) return;
		const [topics, records] = [this.#topics, this.#records];
		this.#clear();
		const sink = this.#isTransactional ? (await this.#begin()).transaction : present(this.#producer, "a producer");
		for (let sent = enqueueFrom(0, sink, topics, records); sent < records.length;) {
			await sink.ready();
			sent = enqueueFrom(sent, sink, topics, records);
		}
		this.#context.counters.sent += records.length;
	}
	async commit(consumer, offsets) {
		if (this.#isTransactional) {
			const { transaction, outcome, ended } = await this.#begin();
			this.#open = void 0;
			transaction.commitOffsets(consumer, offsets).then(outcome.resolve, outcome.reject);
			await Promise.all([ended, present(this.#producer, "a producer").flush()]);
		} else {
			await present(this.#producer, "a producer").flush();
			await consumer.commit(offsets);
		}
		const ends = this.#ends;
		this.#ends = /* @__PURE__ */ new Map();
		return ends;
	}
	async reset(signal) {
		await this.close();
		const { settings, directory } = this.#context;
		const { applicationId, client, compression, guarantee, sessionTimeoutMs, commitIntervalMs } = settings;
		const transactional = {
			transactionalId: `${applicationId}-${directory.instanceId}`,
			transactionTimeoutMs: sessionTimeoutMs + commitIntervalMs
		};
		this.#ends = /* @__PURE__ */ new Map();
		this.#producer = client.producer({
			compression,
			lingerMs: LINGER_MS[guarantee],
			deliveryTimeoutMs: DELIVERY_TIMEOUT_MS,
			onDelivery: (report) => this.#delivered(report),
			...this.#isTransactional && transactional
		});
		if (this.#isTransactional) await this.#producer.transaction(() => void 0, { signal });
	}
	async close() {
		const open = this.#open;
		this.#open = void 0;
		this.#clear();
		open?.outcome.reject(/* @__PURE__ */ new Error("the transaction is given up"));
		await Promise.allSettled([open?.ended]);
		await this.#producer?.close({ drain: false });
		this.#producer = void 0;
	}
	get #isTransactional() {
		return this.#context.settings.guarantee === "exactly-once";
	}
	#clear() {
		this.#topics = [];
		this.#records = [];
		this.#backlogBytes = 0;
	}
	async #begin() {
		if (this.#open !== void 0) return this.#open;
		const begun = deferred();
		const outcome = deferred();
		const ended = present(this.#producer, "a producer").transaction((transaction) => {
			begun.resolve(transaction);
			return outcome.promise;
		});
		ended.catch(begun.reject);
		this.#open = {
			transaction: await begun.promise,
			outcome,
			ended
		};
		return this.#open;
	}
	#delivered({ topic, partition, baseOffset, recordCount, error }) {
		if (error !== void 0 || baseOffset < 0n) return;
		const ends = getOrCreate(this.#ends, topic, () => /* @__PURE__ */ new Map());
		const end = baseOffset + BigInt(recordCount);
		if (end > (ends.get(partition) ?? 0n)) ends.set(partition, end);
	}
};
function enqueueFrom(first, sink, topics, records) {
	let index = first;
	while (index < records.length && sink.enqueue(present(topics[index], "a topic"), present(records[index], "a record"))) index++;
	return index;
}
// packages/libraries/streams/src/runtime/task-loop.ts
const SLICE_MS = 10;
const TICK_MS = 50;
const MERGE_TICK_MS = 2;
const BUFFERED_BYTES_MAX = 33554432;
const CACHED_COUNT_MAX = 1e5;
var TaskLoop = class {
	membership;
	tasks = /* @__PURE__ */ new Map();
	#context;
	#globals;
	#stop;
	#bell;
	#writer;
	#housekeeping;
	#parts;
	#committing;
	#commitFailure;
	#commitAtMs = 0;
	#positionsAtMs = 0;
	#sleepMs = 0;
	#turn = 0;
	#failureCount = 0;
	constructor(context, globals, stop) {
		this.#context = context;
		this.#globals = globals;
		this.#stop = stop;
		this.#bell = new Bell(context.timers);
		this.#writer = new Writer(context);
		this.#housekeeping = new Housekeeping(context);
		const ring = () => this.#bell.ring();
		const caughtUp = () => [...this.tasks.values()].flatMap((task) => task.stored && task.isCaughtUp ? task.id : []);
		this.membership = new Membership(context, {
			caughtUp,
			onChange: ring
		});
		const globalStore = (name) => {
			const table = globals.find(({ subtopology }) => subtopology.stores.some((store) => store.name === name));
			if (table === void 0) throw new Error(`the topology has no store ${name} for this task`);
			return table.state.store(name);
		};
		this.#parts = {
			consumer: this.membership.consumer,
			writer: this.#writer,
			globalStore,
			onRestored: ring
		};
		stop.addEventListener("abort", ring);
	}
	statuses() {
		const lagOf = this.#lags();
		return [...this.tasks.values()].map(({ id, phase: state, running, stored }) => {
			return {
				id,
				state,
				lag: running?.lag(lagOf) ?? stored?.copy.lag,
				restoredCount: stored?.copy.restoredCount ?? 0
			};
		});
	}
	async run() {
		const { fail, logger } = this.#context;
		const housekeeping = this.#housekeeping.run(this.#stop).catch(fail);
		try {
			await this.#resetWriter();
			if (!this.#stop.aborted) this.#fetch().catch(fail);
			while (!this.#stop.aborted) await this.#step().catch((error) => this.#recover(error));
			await this.#commitAll().catch((error) => {
				if (!this.#isRecoverable(error)) throw error;
				logger.warn("streams.last_commit_failed", { err: error });
			});
		} catch (error) {
			fail(error);
		}
		await this.#committing;
		await this.#writer.close();
		await Promise.all([...this.tasks.values()].map((task) => task.close().catch(fail)));
		this.tasks.clear();
		await Promise.all([
			this.membership.close(),
			housekeeping,
			this.#housekeeping.purge()
		]);
	}
	async #fetch() {
		const { membership } = this;
		for await (const batch of membership.consumer.batches()) {
			if (!membership.isLost) this.tasks.get(membership.taskOf(batch))?.running?.push(batch);
			this.#bell.ring();
		}
		if (!this.#stop.aborted) throw new MoldauError("CLOSED", "the client was closed before the application");
	}
	async #step() {
		const { membership } = this;
		await this.#bell.wait(this.#sleepMs, () => this.#observe());
		this.#sleepMs = 0;
		this.#throwIfFailed();
		if (membership.hasChanged) return await membership.follow((roles) => this.#takeRoles(roles));
		for (const task of this.tasks.values()) task.activate();
		const { warmUps } = membership.orders;
		if (warmUps.length > 0 && warmUps.every((id) => this.tasks.get(id)?.isCaughtUp)) membership.claimWarmUps();
		const sleepMs = this.#process();
		const isFull = this.#isFull();
		if (isFull || this.#writer.backlogBytes >= 16777216) await this.#committed();
		const { clock } = this.#context;
		if (this.#committing === void 0) await (isFull || clock.nowMs() >= this.#commitAtMs ? this.#beginCommit() : this.#writer.send());
		const untilCommitMs = this.#commitAtMs - clock.nowMs();
		this.#sleepMs = untilCommitMs > 0 ? Math.min(sleepMs, untilCommitMs) : sleepMs;
	}
	get #running() {
		return [...this.tasks.values()].flatMap(({ running }) => running ?? []);
	}
	#lags() {
		const lags = new Map(this.membership.consumer.lag().map(({ topic, partition, lag }) => [`${topic}/${partition}`, lag]));
		return ({ topic, partition }) => lags.get(`${topic}/${partition}`);
	}
	#observe() {
		if (this.membership.isLost) return;
		const nowMs = this.#context.clock.nowMs();
		const running = this.#running;
		const merging = running.filter(({ isMerging }) => isMerging);
		if (merging.length > 0) {
			const lagOf = this.#lags();
			for (const task of merging) task.noteLags(lagOf, nowMs);
		}
		if (nowMs < this.#positionsAtMs) return;
		this.#positionsAtMs = nowMs + TICK_MS;
		for (const task of running) task.notePositions();
	}
	#process() {
		const deadlineMs = this.#context.clock.nowMs() + SLICE_MS;
		const running = this.#running;
		const first = this.#turn++ % Math.max(running.length, 1);
		const outcomes = [...running.slice(first), ...running.slice(0, first)].map((task) => task.process(deadlineMs));
		if (outcomes.includes("busy")) return 0;
		return outcomes.includes("waiting") ? MERGE_TICK_MS : TICK_MS;
	}
	#isFull() {
		let [bytes, count] = [0, 0];
		for (const { running, stored } of this.tasks.values()) {
			if (running === void 0) continue;
			bytes += stored?.state.bufferedBytes ?? 0;
			count += running.cachedCount;
		}
		return bytes >= BUFFERED_BYTES_MAX || count >= CACHED_COUNT_MAX;
	}
	async #beginCommit() {
		const { clock, settings } = this.#context;
		this.#throwIfFailed();
		const prepared = this.#running.flatMap((task) => task.prepareCommit() ?? []);
		if (prepared.length === 0) return;
		this.#commitAtMs = clock.nowMs() + settings.commitIntervalMs;
		await this.#writer.send();
		this.#throwIfFailed();
		this.#committing = this.#commit(prepared).catch((error) => {
			this.#commitFailure = { error };
		}).then(() => {
			this.#committing = void 0;
			this.#bell.ring();
		});
	}
	async #commit(prepared) {
		const { clock, counters } = this.#context;
		const startedMs = clock.nowMs();
		const offsets = prepared.flatMap((each) => each.offsets);
		const ends = await this.#writer.commit(this.membership.consumer, offsets);
		this.#housekeeping.committed(offsets);
		const results = await Promise.allSettled(prepared.map((each) => each.confirm(ends)));
		for (const result of results) if (result.status === "rejected") throw result.reason;
		this.#failureCount = 0;
		counters.commits++;
		counters.commitMs += clock.nowMs() - startedMs;
	}
	async #committed() {
		await this.#committing;
		this.#throwIfFailed();
	}
	async #commitAll() {
		await this.#committed();
		await this.#beginCommit();
		await this.#committed();
	}
	#throwIfFailed() {
		if (this.#commitFailure !== void 0) throw this.#commitFailure.error;
		if (this.membership.isLost) throw new MoldauError("UNKNOWN_MEMBER_ID", "the group has removed this instance");
	}
	async #takeRoles(roles) {
		const leaving = [...this.tasks.values()].filter((task) => {
			const role = roles.get(task.id);
			return role === void 0 || !task.has(role);
		});
		if (leaving.some(({ running }) => running !== void 0)) await this.#commitAll().catch((error) => {
			this.#commitFailure = { error };
		});
		for (const task of leaving.filter(({ id }) => !roles.has(id))) {
			this.tasks.delete(task.id);
			await task.close();
		}
		for (const [id, role] of roles) {
			const task = this.tasks.get(id) ?? new LocalTask(this.#context, this.#parts, role);
			this.tasks.set(id, task);
			if (!task.has(role)) task.begin(role);
		}
	}
	#isRecoverable(error) {
		return isPassing(error) || isCorruption(error) || this.membership.isLost && error instanceof MoldauError;
	}
	async #recover(error) {
		const { logger, counters, timers } = this.#context;
		if (!this.#isRecoverable(error)) throw error;
		for (const table of this.#globals) table.check();
		logger.warn("streams.work_discarded", { err: error });
		counters.recoveries++;
		await this.#committing;
		this.#commitFailure = void 0;
		for (const task of this.tasks.values()) if (task.phase !== "standby") task.suspend();
		await this.#writer.close();
		await this.#stop.sleep(timers, retryMs(++this.#failureCount));
		await this.#resetWriter();
		this.membership.isLost = false;
		if (!this.#stop.aborted) await this.membership.follow((roles) => this.#takeRoles(roles));
	}
	async #resetWriter() {
		const { logger, timers } = this.#context;
		for (let failures = 1; !this.#stop.aborted; failures++) try {
			return await this.#writer.reset(this.#stop);
		} catch (error) {
			if (this.#stop.aborted && error instanceof MoldauError) return;
			if (!isPassing(error)) throw error;
			logger.warn("streams.producer_failed", { err: error });
			await this.#stop.sleep(timers, retryMs(failures));
		}
	}
};
// packages/libraries/streams/src/runtime/application.ts
async function startApplication(topology, settings, ports) {
	try {
		return new Application(settings, await prepareTopics(topology, settings), ports);
	} catch (error) {
		await ports.directory.close();
		throw error;
	}
}
var Application = class {
	closed;
	stores;
	url;
	#queryServer;
	#context;
	#expose;
	#stop = new Stop();
	#globals = [];
	#loop;
	#isLoaded = false;
	#isClosed = false;
	#failure;
	constructor(settings, plan, { directory, expose, queryServer }) {
		this.url = settings.queryAddress;
		this.#queryServer = queryServer;
		this.#expose = expose;
		const { client, applicationId } = settings;
		const logger = client.ports.logger.child({ applicationId });
		const fail = (error) => this.#fail(error);
		this.#context = {
			...client.ports,
			logger,
			settings,
			plan,
			directory,
			counters: new Counters(),
			fail
		};
		const { subtopologies, globals } = plan.topology;
		const infos = [...subtopologies.flatMap(({ stores }) => stores.map((spec) => ({
			spec,
			partitionCount: plan.topic(plan.names.changelog(spec.name)).partitionCount,
			isGlobal: false
		}))), ...globals.flatMap(({ stores }) => stores.map((spec) => ({
			spec,
			partitionCount: 1,
			isGlobal: true
		})))];
		this.stores = new Map(infos.map((info) => [info.spec.name, info]));
		this.closed = this.#run();
		this.closed.catch(() => void 0);
	}
	get state() {
		if (this.#failure !== void 0) return "failed";
		if (this.#stop.aborted) return this.#isClosed ? "closed" : "closing";
		if (!this.#isLoaded) return "restoring";
		if (this.#loop === void 0) return "running";
		const { membership, tasks } = this.#loop;
		if (membership.isRebalancing) return "rebalancing";
		if (membership.orders.isOutdated) return "outdated";
		return [...tasks.values()].some(({ phase }) => phase === "restoring") ? "restoring" : "running";
	}
	tasks() {
		return [...this.#globals.map(({ status }) => status), ...this.#loop?.statuses() ?? []];
	}
	query(store, query = {}) {
		return new StoreQueries(this, this.#queryServer?.ask).query(store, query);
	}
	metrics() {
		return this.#expose(this);
	}
	samples() {
		const { settings, counters } = this.#context;
		return samplesOf(settings.applicationId, {
			counters,
			state: this.state,
			tasks: this.tasks()
		});
	}
	hosts(store, partition) {
		if (this.stores.get(store)?.isGlobal) return {
			active: this.#context.settings.queryAddress,
			standbys: []
		};
		const id = this.#taskOf(store, partition);
		const hosts = this.#loop?.membership.orders.hosts ?? [];
		return {
			active: hosts.find(({ active }) => active.includes(id))?.queryAddress,
			standbys: hosts.filter(({ standbys }) => standbys.includes(id)).map(({ queryAddress }) => queryAddress)
		};
	}
	local(store, partition) {
		if (this.#stop.aborted) return void 0;
		if (this.stores.get(store)?.isGlobal) {
			const table = this.#globals.find(({ subtopology }) => subtopology.stores.some(({ name }) => name === store));
			const { state, lag } = table?.status ?? {};
			return table && state && lag !== void 0 ? {
				store: table.state.committed(store),
				state,
				lag
			} : void 0;
		}
		const task = this.#loop?.tasks.get(this.#taskOf(store, partition));
		const lag = task?.stored?.copy.lag;
		if (task?.stored === void 0 || lag === void 0) return void 0;
		return {
			store: task.stored.state.committed(store),
			state: task.phase,
			lag
		};
	}
	async close() {
		this.#stop.abort();
		await Promise.allSettled([this.closed]);
	}
	async [Symbol.asyncDispose]() {
		await this.close();
	}
	#taskOf(store, partition) {
		return taskId(present(this.#context.plan.layout.find(({ stores }) => stores.includes(store)), `the store ${store}`).name, partition);
	}
	async #run() {
		const { directory, fail } = this.#context;
		await this.#work().catch(fail);
		await this.#queryServer?.close().catch(fail);
		for (const table of this.#globals.splice(0)) await table.close().catch(fail);
		await directory.close().catch(fail);
		this.#isClosed = true;
		if (this.#failure !== void 0) throw this.#failure.error;
	}
	async #work() {
		const { plan, fail } = this.#context;
		const stop = this.#stop;
		for (const each of plan.topology.globals) this.#globals.push(await GlobalTable.open(this.#context, each));
		await Promise.all(this.#globals.map((table) => table.load(stop).catch(fail)));
		if (stop.aborted) return;
		if (plan.layout.length > 0) this.#loop = new TaskLoop(this.#context, this.#globals, stop);
		this.#isLoaded = true;
		await Promise.all([this.#loop?.run().catch(fail), ...this.#globals.map((table) => table.follow(stop).catch(fail))]);
	}
	#fail(error) {
		if (this.#stop.aborted && error instanceof MoldauError && error.code === "ABORTED") return;
		this.#failure ??= { error };
		this.#context.logger.error("streams.failed", { err: error });
		this.#stop.abort();
	}
};
// packages/libraries/streams/src/state/databases.ts
function keysOf(space) {
	return {
		start: `${space}/`,
		end: `${space}0`
	};
}
// packages/libraries/streams/src/state/key-tree.ts
const PAGE_KEYS_MAX = 32;
const PAGE_BYTES_MAX = 4096;
const SPLIT_KEYS_MIN = 4;
const CACHE_BYTES_MAX = 8388608;
const KEY_OVERHEAD_BYTES = 32;
const ROOT = 0;
const LAST_ID = "last";
var KeyTree = class {
	#read;
	#cache = /* @__PURE__ */ new Map();
	#changed = /* @__PURE__ */ new Map();
	#cacheBytes = 0;
	#changedBytes = 0;
	#lastId;
	constructor(read) {
		this.#read = read;
	}
	get changedBytes() {
		return this.#changedBytes;
	}
	add(key) {
		const split = this.#add(ROOT, key);
		if (split === void 0) return;
		const left = this.#allocate(this.#page(ROOT));
		this.#change(ROOT, {
			keys: [split.key],
			children: [left, split.right]
		});
	}
	delete(key) {
		this.#delete(ROOT, key);
	}
	range(bounds) {
		const found = [];
		this.#collect(ROOT, bounds, found);
		return found;
	}
	drain() {
		const writes = [];
		for (const [id, page] of this.#changed) {
			writes.push([`${id}`, page && encodePage(page)]);
			if (page !== null) this.#remember(id, page);
		}
		if (this.#lastId !== void 0) writes.push([LAST_ID, new ByteWriter(8).int64(this.#lastId).finish()]);
		this.#lastId = void 0;
		this.#changed.clear();
		this.#changedBytes = 0;
		return writes;
	}
	#add(id, key) {
		const page = this.#page(id);
		const { keys, children } = page;
		const at = countUpTo(keys, key);
		const child = children[at];
		if (child === void 0) {
			if (keys[at - 1] === key) return void 0;
			keys.splice(at, 0, key);
		} else {
			const split = this.#add(child, key);
			if (split === void 0) return void 0;
			keys.splice(at, 0, split.key);
			children.splice(at + 1, 0, split.right);
		}
		this.#change(id, page);
		if (!isOverfull(page)) return void 0;
		const middle = keys.length >> 1;
		const right = {
			keys: keys.splice(middle),
			children: children.splice(middle + 1)
		};
		const [first = key] = child === void 0 ? right.keys : right.keys.splice(0, 1);
		return {
			key: first,
			right: this.#allocate(right)
		};
	}
	#delete(id, key) {
		const page = this.#page(id);
		const { keys, children } = page;
		const at = countUpTo(keys, key);
		const child = children[at];
		if (child === void 0 ? keys[at - 1] !== key : !this.#delete(child, key)) return false;
		keys.splice(Math.max(at - 1, 0), 1);
		children.splice(at, 1);
		const isEmpty = keys.length === 0 && children.length === 0;
		this.#change(id, isEmpty ? null : page);
		return isEmpty;
	}
	#collect(id, bounds, found) {
		const { keys, children } = this.#page(id);
		const { start, end, isReversed, countMax } = bounds;
		const isLeaf = children.length === 0;
		const from = start === void 0 ? 0 : (isLeaf ? countBelow : countUpTo)(keys, start);
		const to = (end === void 0 ? keys.length : countBelow(keys, end)) + (isLeaf ? 0 : 1);
		for (let step = 0; step < to - from && found.length < countMax; step++) {
			const at = isReversed ? to - 1 - step : from + step;
			const child = children[at];
			if (child === void 0) found.push(keys[at] ?? "");
			else this.#collect(child, bounds, found);
		}
	}
	#page(id) {
		const known = this.#changed.has(id) ? this.#changed.get(id) : this.#cache.get(id);
		if (known) return known;
		const bytes = known === null ? void 0 : this.#read(`${id}`);
		if (bytes === void 0 && id !== ROOT) throw new StateCorruptError(`page ${id} of the keys of a store is missing`);
		const page = bytes === void 0 ? {
			keys: [],
			children: []
		} : decodePage(bytes);
		this.#remember(id, page);
		return page;
	}
	#remember(id, page) {
		if (this.#cacheBytes > CACHE_BYTES_MAX) {
			this.#cache.clear();
			this.#cacheBytes = 0;
		}
		this.#cache.set(id, page);
		this.#cacheBytes += memoryOf$1(page);
	}
	#change(id, page) {
		if (page !== null && !this.#changed.has(id)) this.#changedBytes += memoryOf$1(page);
		this.#cache.delete(id);
		this.#changed.set(id, page);
	}
	#allocate(page) {
		const stored = this.#lastId === void 0 ? this.#read(LAST_ID) : void 0;
		this.#lastId = (stored === void 0 ? this.#lastId ?? ROOT : new ByteReader(stored).int64()) + 1;
		this.#change(this.#lastId, page);
		return this.#lastId;
	}
};
function countBelow(keys, key) {
	const count = countUpTo(keys, key);
	return keys[count - 1] === key ? count - 1 : count;
}
function countUpTo(keys, key) {
	let low = 0;
	let high = keys.length;
	while (low < high) {
		const middle = low + high >> 1;
		if ((keys[middle] ?? "") <= key) low = middle + 1;
		else high = middle;
	}
	return low;
}
function keyBytesOf(page) {
	return page.keys.reduce((sum, key) => sum + key.length, 0);
}
function memoryOf$1(page) {
	return keyBytesOf(page) + (page.keys.length + 1) * KEY_OVERHEAD_BYTES;
}
function isOverfull(page) {
	const count = page.keys.length;
	return count > PAGE_KEYS_MAX || count >= SPLIT_KEYS_MIN && keyBytesOf(page) > PAGE_BYTES_MAX;
}
function encodePage({ keys, children }) {
	const text = keys.join("");
	const writer = new ByteWriter(text.length + 4 * (keys.length + children.length + 1));
	writer.varlong(keys.length).varlong(children.length);
	for (const key of keys) writer.varlong(key.length);
	for (const child of children) writer.varlong(child);
	return writer.bytes(fromBinary(text)).finish();
}
function decodePage(bytes) {
	const reader = new ByteReader(bytes);
	const keyCount = reader.varlong();
	const childCount = reader.varlong();
	const lengths = [];
	const children = [];
	while (lengths.length < keyCount) lengths.push(reader.varlong());
	while (children.length < childCount) children.push(reader.varlong());
	const text = toBinary(reader.bytes(reader.remaining));
	let end = 0;
	return {
		keys: lengths.map((length) => {
			end += length;
			return text.slice(end - length, end);
		}),
		children
	};
}
// packages/libraries/streams/src/state/buffered-store.ts
const WRITE_OVERHEAD_BYTES = 256;
var Space = class {
	#database;
	#prefix;
	drained = /* @__PURE__ */ new Map();
	sealed = /* @__PURE__ */ new Map();
	constructor(database, name) {
		this.#database = database;
		this.#prefix = keysOf(name).start;
	}
	get = (key) => {
		const value = this.drained.get(key);
		return value === void 0 ? this.getCommitted(key) : value ?? void 0;
	};
	getCommitted = (key) => {
		const value = this.sealed.get(key);
		return value === void 0 ? this.#database.get(this.#prefix + key) : value ?? void 0;
	};
	seal(writes) {
		this.sealed = this.drained;
		this.drained = /* @__PURE__ */ new Map();
		for (const [key, value] of this.sealed) writes.push([this.#prefix + key, value]);
	}
};
var BufferedStore = class {
	#database;
	#dataName;
	#data;
	#pages;
	#open = /* @__PURE__ */ new Map();
	#tree;
	#openBytes = 0;
	#drainedBytes = 0;
	constructor(database, spec) {
		const name = encodeURIComponent(spec.name);
		this.#database = database;
		this.#dataName = `d/${name}`;
		this.#data = new Space(database, this.#dataName);
		this.#pages = new Space(database, `p/${name}`);
		this.#tree = spec.isOrdered ? new KeyTree(this.#pages.get) : void 0;
	}
	get bufferedBytes() {
		return this.#openBytes + this.#drainedBytes + (this.#tree?.changedBytes ?? 0);
	}
	get(key) {
		return this.#get(toBinary(key));
	}
	put(key, value) {
		this.apply({
			key,
			value
		});
	}
	delete(key) {
		this.apply({
			key,
			value: null
		});
	}
	range(range, countMax) {
		return this.#range(this.#tree, this.#get, range, countMax);
	}
	apply(change) {
		const key = toBinary(change.key);
		const before = this.#open.get(key);
		try {
			if (change.value === null) this.#tree?.delete(key);
			else if (!before?.value) this.#tree?.add(key);
		} catch (error) {
			throw this.#database.fail(error);
		}
		this.#open.set(key, change);
		this.#openBytes += memoryOf(change) - (before === void 0 ? 0 : memoryOf(before));
	}
	committed() {
		return {
			get: (key) => this.#data.getCommitted(toBinary(key)),
			range: (range, countMax) => this.#range(this.#tree && new KeyTree(this.#pages.getCommitted), this.#data.getCommitted, range, countMax),
			scan: (start) => this.#scan(start)
		};
	}
	drain() {
		const changes = [...this.#open.values()];
		for (const [key, { value }] of this.#open) this.#data.drained.set(key, value);
		for (const [key, page] of this.#tree?.drain() ?? []) {
			this.#pages.drained.set(key, page);
			this.#drainedBytes += page?.length ?? 0;
		}
		this.#open.clear();
		this.#drainedBytes += this.#openBytes;
		this.#openBytes = 0;
		return changes;
	}
	seal(writes) {
		this.#data.seal(writes);
		this.#pages.seal(writes);
		this.#drainedBytes = 0;
	}
	release() {
		this.#data.sealed.clear();
		this.#pages.sealed.clear();
	}
	rollback() {
		this.#open.clear();
		this.#data.drained.clear();
		this.#pages.drained.clear();
		this.#tree &&= new KeyTree(this.#pages.get);
		this.#openBytes = 0;
		this.#drainedBytes = 0;
	}
	#get = (key) => {
		const change = this.#open.get(key);
		return change === void 0 ? this.#data.get(key) : change.value ?? void 0;
	};
	#range(tree, read, range, countMax) {
		assert(tree !== void 0, "a store that is read by range is ordered", { store: this.#dataName });
		const { start, end, isReversed = false } = range;
		try {
			return tree.range({
				start: start && toBinary(start),
				end: end && toBinary(end),
				isReversed,
				countMax
			}).map((key) => {
				const value = read(key);
				if (value === void 0) throw new StateCorruptError("the value of a key in a store is missing");
				return [fromBinary(key), value];
			});
		} catch (error) {
			throw this.#database.fail(error);
		}
	}
	async *#scan(from) {
		const { start, end } = keysOf(this.#dataName);
		for await (const [key, value] of this.#database.entries({
			start: start + toBinary(from),
			end
		})) yield [fromBinary(key.slice(start.length)), value];
	}
};
function memoryOf({ key, value }) {
	return 2 * key.length + (value?.length ?? 0) + WRITE_OVERHEAD_BYTES;
}
// packages/libraries/streams/src/state/local-task-state.ts
var LocalTaskState = class {
	#database;
	#clock;
	#onClosed;
	#stores;
	#head;
	constructor(database, head, clock, onClosed) {
		this.#database = database;
		this.#head = head;
		this.#clock = clock;
		this.#onClosed = onClosed;
		this.#stores = new Map(head.stores.map((spec) => [spec.name, new BufferedStore(database, spec)]));
	}
	get checkpoint() {
		return this.#head.checkpoint;
	}
	get savedAtMs() {
		return this.#head.savedAtMs;
	}
	get bufferedBytes() {
		let bytes = 0;
		for (const store of this.#stores.values()) bytes += store.bufferedBytes;
		return bytes;
	}
	store(name) {
		return this.#store(name);
	}
	committed(name) {
		return this.#store(name).committed();
	}
	drain() {
		this.#database.usable();
		const drained = /* @__PURE__ */ new Map();
		for (const [name, store] of this.#stores) {
			const changes = store.drain();
			if (changes.length > 0) drained.set(name, changes);
		}
		return drained;
	}
	async commit(offsets) {
		this.#database.usable();
		const writes = [];
		for (const store of this.#stores.values()) store.seal(writes);
		const { checkpoint } = this.#head;
		if (writes.length === 0 && [...offsets].every(([name, offset]) => checkpoint.get(name) === offset)) return;
		this.#head = {
			...this.#head,
			checkpoint: new Map([...checkpoint, ...offsets]),
			savedAtMs: this.#clock.wallMs()
		};
		await this.#database.write(writes, this.#head);
		for (const store of this.#stores.values()) store.release();
	}
	rollback() {
		for (const store of this.#stores.values()) store.rollback();
	}
	async restore(name, records, offset) {
		assert(this.bufferedBytes === 0, "a task that restores has no writes of its own", { task: this.#head.task });
		const store = this.#store(name);
		for (const record of records) store.apply(record);
		store.drain();
		await this.commit(/* @__PURE__ */ new Map([[name, offset]]));
	}
	async wipe() {
		this.#head = {
			...this.#head,
			checkpoint: /* @__PURE__ */ new Map(),
			savedAtMs: this.#clock.wallMs()
		};
		await this.#database.wipe();
		this.rollback();
		for (const store of this.#stores.values()) store.release();
	}
	async close() {
		this.rollback();
		try {
			await this.#database.close();
		} finally {
			this.#onClosed();
		}
	}
	#store(name) {
		return present(this.#stores.get(name), `the store ${name}`);
	}
};
// packages/libraries/streams/src/state/task-database.ts
const FORMAT = "1";
const FORMAT_KEY = "format";
const HEADS = keysOf("h");
var TaskDatabase = class {
	#databases;
	#name;
	#database;
	#writeCount = 0;
	#writing;
	#failure;
	constructor(databases, name) {
		this.#databases = databases;
		this.#name = name;
	}
	async open() {
		const database = await this.#databases.open(this.#name);
		this.#database = database;
		this.#writeCount = 0;
		const format = database.get(FORMAT_KEY);
		if (format === void 0) {
			for await (const _ of database.entries({
				start: "",
				end: "ÿ"
			})) throw new StateCorruptError("the first write to the state is lost");
			return;
		}
		if (utf8Decode(format) !== FORMAT) throw new StateCorruptError(`the state has format ${utf8Decode(format)}, and this version reads ${FORMAT}`);
		const heads = [];
		for await (const entry of database.entries(HEADS)) heads.push(entry);
		const [only] = heads;
		if (only === void 0 || heads.length > 1) throw new StateCorruptError("a write to the state is lost");
		this.#writeCount = Number(only[0].slice(HEADS.start.length));
		const head = JSON.parse(utf8Decode(only[1]));
		return {
			...head,
			checkpoint: new Map(head.checkpoint.map(([name, offset]) => [name, BigInt(offset)]))
		};
	}
	get(key) {
		const database = this.usable();
		try {
			return database.get(key);
		} catch (error) {
			throw this.fail(error);
		}
	}
	async *entries(range) {
		await this.#writing;
		try {
			yield* this.usable().entries(range);
		} catch (error) {
			throw error instanceof StateCorruptError ? this.fail(error) : error;
		}
	}
	async write(writes, head) {
		const database = this.usable();
		const stored = {
			...head,
			checkpoint: [...head.checkpoint].map(([name, at]) => [name, `${at}`])
		};
		writes.push(this.#writeCount === 0 ? [FORMAT_KEY, utf8Encode(FORMAT)] : [HEADS.start + this.#writeCount, null]);
		this.#writeCount++;
		writes.push([HEADS.start + this.#writeCount, utf8Encode(JSON.stringify(stored))]);
		assert(this.#writing === void 0, "the previous write to the state has ended");
		this.#writing = database.write(writes).catch((error) => void this.fail(error));
		await this.#writing;
		this.#writing = void 0;
		if (this.#failure !== void 0) throw this.#failure.error;
	}
	fail(error) {
		this.#failure ??= { error };
		return error;
	}
	usable() {
		if (this.#failure !== void 0) throw this.#failure.error;
		if (this.#database === void 0) throw new Error(`the state ${this.#name} is closed`);
		return this.#database;
	}
	async wipe() {
		await this.close();
		await this.#databases.remove(this.#name);
		await this.open();
		this.#failure = void 0;
	}
	async close() {
		const database = this.#database;
		this.#database = void 0;
		await this.#writing;
		await database?.close();
	}
};
// packages/libraries/streams/src/state/local-state-directory.ts
const NAME_LENGTH_MAX$1 = 100;
var LocalStateDirectory = class {
	#databases;
	#ports;
	#open = /* @__PURE__ */ new Map();
	#idle = /* @__PURE__ */ new Map();
	#queue = new JobQueue(1);
	constructor(databases, ports) {
		this.#databases = databases;
		this.#ports = ports;
	}
	get instanceId() {
		return this.#databases.instanceId;
	}
	async load() {
		for (const name of await this.#databases.list()) {
			const database = new TaskDatabase(this.#databases, name);
			let head;
			try {
				head = await this.#headOf(database, name);
			} finally {
				await database.close();
			}
			if (head === void 0 || nameOf(head.task) !== name) await this.#databases.remove(name);
			else this.#setIdle(head.task, head.checkpoint);
		}
	}
	open(task, stores) {
		return this.#queue.run(async () => {
			assert(!this.#open.has(task), "the state of a task is opened once", { task });
			const database = new TaskDatabase(this.#databases, nameOf(task));
			try {
				const state = new LocalTaskState(database, await this.#adopt(database, task, stores), this.#ports.clock, () => {
					if (this.#open.get(task) !== state) return;
					this.#open.delete(task);
					this.#setIdle(task, state.checkpoint);
				});
				this.#idle.delete(task);
				this.#open.set(task, state);
				return state;
			} catch (error) {
				await database.close();
				throw error;
			}
		});
	}
	checkpoints() {
		return new Map([...this.#idle, ...this.#open].map(([task, { checkpoint }]) => [task, checkpoint]));
	}
	clean(idleMs) {
		return this.#queue.run(async () => {
			for (const [task, { sinceMs }] of this.#idle) {
				if (this.#ports.clock.nowMs() - sinceMs < idleMs) continue;
				this.#idle.delete(task);
				await this.#databases.remove(nameOf(task));
				this.#ports.logger.info("streams.idle_state_deleted", { task });
			}
		});
	}
	close() {
		return this.#queue.run(async () => {
			try {
				await Promise.all([...this.#open.values()].map((state) => state.close()));
			} finally {
				await this.#databases.close();
			}
		});
	}
	async #adopt(database, task, specs) {
		const stores = specs.map(({ name, layout, isOrdered, changelogId }) => ({
			name,
			layout,
			isOrdered,
			changelogId
		}));
		const head = await this.#headOf(database, task);
		if (head !== void 0) {
			const reason = head.task === task ? mismatchOf(head, stores) : `it belongs to the task ${head.task}`;
			if (reason === void 0) return {
				...head,
				stores
			};
			this.#ports.logger.info("streams.state_discarded", {
				task,
				reason
			});
			await database.wipe();
		}
		return {
			task,
			stores,
			checkpoint: /* @__PURE__ */ new Map(),
			savedAtMs: this.#ports.clock.wallMs()
		};
	}
	async #headOf(database, task) {
		try {
			return await database.open();
		} catch (error) {
			if (!(error instanceof StateCorruptError)) throw error;
			this.#ports.logger.warn("streams.state_unreadable", {
				task,
				err: error
			});
			await database.wipe();
			return;
		}
	}
	#setIdle(task, checkpoint) {
		this.#idle.set(task, {
			checkpoint,
			sinceMs: this.#ports.clock.nowMs()
		});
	}
};
function mismatchOf(head, stores) {
	let reason;
	for (const old of head.stores) {
		const store = stores.find(({ name }) => name === old.name);
		if (store === void 0) reason = `the topology no longer has the store ${old.name}`;
		else if (store.changelogId !== old.changelogId) reason = `the topic of the store ${old.name} was created again`;
		else if (store.layout !== old.layout && head.checkpoint.has(old.name)) throw new StateLayoutError(`the store ${old.name} was written as ${old.layout}, and the topology now uses it as ${store.layout}: give the store a new name, or run "moldau streams reset"`);
		else if (store.layout !== old.layout || store.isOrdered !== old.isOrdered) reason = `the store ${old.name} has changed`;
	}
	return reason;
}
function nameOf(task) {
	const checksum = crc32c(utf8Encode(task)).toString(16).padStart(8, "0");
	return `${task.replace(/[^\w.-]/g, "_").slice(0, NAME_LENGTH_MAX$1)}.${checksum}`;
}
// packages/libraries/streams/src/state/memory-databases.ts
const BATCH_COUNT = 1024;
function memoryStateDirectory(ports) {
	return new LocalStateDirectory(memoryDatabases(randomUuid(ports.random)), ports);
}
function memoryDatabases(instanceId) {
	const contents = /* @__PURE__ */ new Map();
	return {
		instanceId,
		list: async () => [...contents.keys()],
		open: async (name) => memoryDatabase(getOrCreate(contents, name, () => /* @__PURE__ */ new Map())),
		remove: async (name) => void contents.delete(name),
		close: () => Promise.resolve()
	};
}
function memoryDatabase(content) {
	return {
		get: (key) => content.get(key),
		async write(writes) {
			for (const [key, value] of writes) if (value === null) content.delete(key);
			else content.set(key, new Uint8Array(value));
		},
		async *entries({ start, end }) {
			for (let batch = firstOf(content, {
				start,
				end
			}); batch.length > 0;) {
				yield* batch;
				batch = batch.length < BATCH_COUNT ? [] : firstOf(content, {
					start: `${batch.at(-1)?.[0]}\0`,
					end
				});
			}
		},
		close: () => Promise.resolve()
	};
}
function firstOf(content, { start, end }) {
	const found = [];
	const trim = () => found.sort(([a], [b]) => a < b ? -1 : 1).splice(BATCH_COUNT)[0]?.[0];
	let bound = end;
	content.forEach((value, key) => {
		if (key >= start && key < bound && found.push([key, value]) === 2 * BATCH_COUNT) bound = trim() ?? bound;
	});
	trim();
	return found;
}
// packages/libraries/streams/src/node/ask-instance.ts
const ASK_TIMEOUT_MS = 5e3;
const ANSWER_BYTES_MAX = 2 * EXCERPT_BYTES_MAX;
function instanceAsker({ token, tls }) {
	const headers = token === void 0 ? {} : { authorization: `Bearer ${token}` };
	const trust = tls?.ca === void 0 ? {} : { ca: Buffer.from(tls.ca) };
	return async (address, query) => {
		try {
			const path = `/v1/stores/${encodeURIComponent(query.store)}/partitions/${query.partition}`;
			const url = new URL(`${path}?${parametersOf(query)}`, address);
			const signal = AbortSignal.timeout(ASK_TIMEOUT_MS);
			const response = await new Promise((resolve, reject) => {
				(tls === void 0 ? get : get$1)(url, {
					headers,
					signal,
					...trust
				}, resolve).on("error", reject);
			});
			const body = await readUpTo(response, ANSWER_BYTES_MAX);
			if (body === void 0) throw new Error(`its answer has more than ${ANSWER_BYTES_MAX} bytes`);
			if (response.statusCode === 200) return decodeExcerpt(utf8Decode(body));
			const { code, message } = JSON.parse(utf8Decode(body));
			throw code === "INVALID_QUERY" ? new QueryError(code, message) : new Error(message);
		} catch (cause) {
			if (cause instanceof QueryError) throw cause;
			throw new QueryError("UNAVAILABLE", `partition ${query.partition} of ${query.store} is not available at ${address}`, { cause });
		}
	};
}
// packages/libraries/streams/src/node/query-options.ts
const PORT_MAX = 65535;
const TOKEN_LENGTH_MIN = 16;
function checkedListener(options) {
	const { listen = "127.0.0.1:0", advertise, token, authorize, tls, insecure } = options;
	const address = /^(\[[^\]]+\]|[^:]+):\d{1,5}$/.test(listen) ? parseAddress(listen) : void 0;
	if (address === void 0 || address.port > PORT_MAX) throw invalid(`listen must be HOST:PORT, not ${listen}`);
	if (advertise !== void 0 && !(/^[\w.:[\]-]+$/.test(advertise) && URL.canParse(`http://${advertise}`))) throw invalid(`advertise must be HOST or HOST:PORT, not ${advertise}`);
	if (token !== void 0 && !(token.length >= TOKEN_LENGTH_MIN && /^[!-~]+$/.test(token))) throw invalid(`token must have at least ${TOKEN_LENGTH_MIN} characters of ASCII, and no spaces`);
	if (authorize !== void 0 && token === void 0) throw invalid("authorize needs a token, with which the instances ask one another");
	if (!isLoopback(address.host) && (tls === void 0 || token === void 0) && insecure !== true) throw invalid(`listen ${listen} can be reached from other machines: set tls and token, or insecure on a network where everyone may read the state`);
	if (["0.0.0.0", "::"].includes(address.host) && advertise === void 0) throw invalid(`listen ${listen} is no address for other instances: set advertise to the name of this machine`);
	return address;
}
function invalid(message) {
	return new MoldauError("INVALID_ARGUMENT", `queries.${message}`);
}
// packages/libraries/streams/src/node/query-server.ts
const CONNECTIONS_MAX = 256;
const REQUESTS_MAX = 64;
const SILENCE_MS_MAX = 1e4;
const HEADER_BYTES_MAX = 65536;
const STATUS = {
	INVALID_QUERY: 400,
	UNAUTHORIZED: 401,
	NOT_FOUND: 404,
	ONLY_GET: 405,
	FAILED: 500,
	UNAVAILABLE: 503
};
const STORE_PATH = /^\/v1\/stores\/([\w.-]+)(?:\/partitions\/(\d{1,9}))?$/;
async function startQueryServer(options, logger) {
	const { host, port } = checkedListener(options);
	const { tls, advertise = formatAddress({
		host,
		port
	}).replace(/:\d+$/, "") } = options;
	const ask = instanceAsker(options);
	let subject;
	let requestCount = 0;
	const answer = async (request) => {
		const url = URL.parse(request.url ?? "", "http://instance");
		if (url === null) return failure("INVALID_QUERY", "the URL is not valid");
		if (requestCount > REQUESTS_MAX) return failure("UNAVAILABLE", `${REQUESTS_MAX} requests are in progress`);
		const refusal = await refusalOf(request, url, options, isLoopback(host));
		if (refusal !== void 0) return failure("UNAUTHORIZED", refusal, { "www-authenticate": "Bearer" });
		if (request.method !== "GET") return failure("ONLY_GET", "only GET is supported", { allow: "GET" });
		return subject === void 0 ? failure("UNAVAILABLE", "the instance is starting") : await route(url, subject);
	};
	const respond = async (request, response) => {
		requestCount++;
		const { status, body, headers } = await answer(request).catch((error) => {
			if (error instanceof QueryError) return failure(error.code, error.message);
			logger.warn("streams.query_failed", { err: error });
			return failure("FAILED", "the query has failed; the log of the instance says why");
		});
		requestCount--;
		response.writeHead(status, {
			"content-type": "application/json",
			"cache-control": "no-store",
			"x-content-type-options": "nosniff",
			...headers
		}).end(body);
	};
	const limits = {
		requestTimeout: SILENCE_MS_MAX,
		headersTimeout: SILENCE_MS_MAX,
		maxHeaderSize: HEADER_BYTES_MAX
	};
	const keys = tls && {
		cert: Buffer.from(tls.cert),
		key: Buffer.from(tls.key),
		handshakeTimeout: SILENCE_MS_MAX
	};
	const server = keys ? createServer$1({
		...limits,
		...keys
	}) : createServer(limits);
	server.on("request", (request, response) => void respond(request, response));
	server.maxConnections = CONNECTIONS_MAX;
	server.timeout = SILENCE_MS_MAX;
	await once(server.listen({
		host,
		port
	}), "listening");
	server.on("error", (error) => logger.warn("streams.query_connection_failed", { err: error }));
	const address = /:\d+$/.test(advertise) ? advertise : `${advertise}:${server.address().port}`;
	return {
		url: `${tls ? "https" : "http"}://${address}`,
		ask,
		mount(application, topology) {
			subject = {
				application,
				topology,
				queries: new StoreQueries(application, ask)
			};
		},
		async close() {
			const closed = once(server.close(), "close");
			server.closeAllConnections();
			await closed;
		}
	};
}
async function refusalOf(request, url, { token, authorize, advertise }, isLocal) {
	if (token === void 0) {
		const [asked = "", advertised] = [request.headers.host, advertise].map((address) => address && URL.parse(`http://${address}`)?.hostname.replace(/^\[|\]$/g, ""));
		return !isLocal || isLoopback(asked) || asked === advertised ? void 0 : "without a token, ask for localhost";
	}
	const digest = (text) => createHash("sha256").update(text).digest();
	const given = /^Bearer (.*)$/i.exec(request.headers.authorization ?? "")?.[1] ?? "";
	if (timingSafeEqual(digest(given), digest(token))) return void 0;
	return await authorize?.(request, STORE_PATH.exec(url.pathname)?.[1]) === true ? void 0 : "the request has no token that may read this";
}
async function route({ pathname, searchParams }, { application, topology, queries }) {
	const [, store, partition] = STORE_PATH.exec(pathname) ?? [];
	if (store !== void 0) {
		const query = queryOf(searchParams);
		if (partition === void 0) return json$1(await queries.query(store, query));
		return {
			status: 200,
			body: encodeExcerpt(await queries.excerpt({
				...query,
				store,
				partition: Number(partition)
			}))
		};
	}
	switch (pathname) {
		case "/v1/stores": return json$1({ stores: queries.stores() });
		case "/v1/tasks": return json$1({
			state: application.state,
			tasks: application.tasks()
		});
		case "/v1/topology": return {
			status: 200,
			body: topology.describe(),
			headers: { "content-type": "text/plain; charset=utf-8" }
		};
		case "/metrics": return {
			status: 200,
			body: await application.metrics(),
			headers: { "content-type": "text/plain; version=0.0.4; charset=utf-8" }
		};
		default: return failure("NOT_FOUND", "available are /v1/stores, /v1/stores/NAME, /v1/tasks, /v1/topology and /metrics");
	}
}
function failure(code, message, headers) {
	return {
		status: STATUS[code],
		body: JSON.stringify({
			code,
			message
		}),
		headers
	};
}
function json$1(document) {
	return {
		status: 200,
		body: JSON.stringify(document, function(name, value) {
			const original = this[name];
			if (original instanceof Uint8Array) return { base64: Buffer.from(original).toString("base64") };
			if (typeof value !== "bigint") return value;
			return Number.isSafeInteger(Number(value)) ? Number(value) : `${value}`;
		})
	};
}
// packages/libraries/streams/src/node/run.ts
async function runTopology(topology, options) {
	const settings = settingsOf(options);
	const server = options.queries && await startQueryServer(options.queries, options.client.ports.logger);
	try {
		const application = await startApplication(topology, {
			...settings,
			queryAddress: server?.url
		}, {
			directory: await directoryOf(options),
			expose: async (source) => (await expose([source])).toString(),
			queryServer: server
		});
		server?.mount(application, topology);
		return application;
	} catch (error) {
		await server?.close();
		throw error;
	}
}
async function directoryOf({ stateDirectory, client }) {
	if (stateDirectory === void 0) return memoryStateDirectory(client.ports);
	if (typeof stateDirectory !== "string" || stateDirectory === "") throw new MoldauError("INVALID_ARGUMENT", "stateDirectory must be the path of a folder");
	const { openStateDirectory } = await import("./streams-level-databases.js");
	return await openStateDirectory(stateDirectory, client.ports);
}
const NO_BYTES = /* @__PURE__ */ new Uint8Array(0);
const TAGS = {
	number: Uint8Array.of(0),
	entry: Uint8Array.of(1),
	queue: Uint8Array.of(2)
};
function pack(...parts) {
	let length = 0;
	for (const part of parts) length += typeof part === "number" ? 8 : part.length;
	const bytes = new Uint8Array(length);
	let at = 0;
	for (const part of parts) if (typeof part === "number") {
		const high = Math.floor(part / 2 ** 32);
		for (let shift = 24; shift >= 0; shift -= 8) bytes[at++] = high >>> shift;
		for (let shift = 24; shift >= 0; shift -= 8) bytes[at++] = part >>> shift;
	} else {
		bytes.set(part, at);
		at += part.length;
	}
	return bytes;
}
function copyOf(bytes, start = 0) {
	return Uint8Array.prototype.slice.call(bytes, start);
}
function numberAt(bytes, at) {
	let value = 0;
	for (let index = at; index < at + 8; index++) value = value * 256 + (bytes[index] ?? NaN);
	return value;
}
function unstamp(bytes, decode) {
	return {
		value: decode(copyOf(bytes, 8)),
		timestamp: numberAt(bytes, 0)
	};
}
function identityOf(key, encode) {
	return typeof key === "object" ? toBinary(encode(key)) : key;
}
function narrowed(codec) {
	return codec;
}
// packages/libraries/streams/src/task/failure.ts
var Failure = class extends Error {
	stage;
	step;
	constructor(stage, step, cause) {
		super(`${stage} has failed in ${step}`, { cause });
		this.stage = stage;
		this.step = step;
	}
};
function guarded(step, run) {
	if (typeof run !== "function") throw new TopologyError(`${step} needs a function`);
	return (...args) => {
		try {
			const result = run(...args);
			if (result instanceof Promise) throw new TypeError("a step cannot wait: its function must not return a promise");
			return result;
		} catch (error) {
			throw error instanceof Failure ? error : new Failure("processing", step, error);
		}
	};
}
function encoderOf(step, codec) {
	return (value) => {
		try {
			const encoded = codec.encode(value);
			if (encoded instanceof Uint8Array) return encoded;
			throw new TypeError("a codec must return bytes");
		} catch (error) {
			throw new Failure("serialization", step, error);
		}
	};
}
function decoderOf(step, codec, stage) {
	return (bytes) => {
		try {
			return codec.decode(bytes);
		} catch (cause) {
			if (stage === "deserialization") throw new Failure(stage, step, cause);
			throw new Failure(stage, step, new Error(`the codec of store ${step} cannot read it: use the codec that wrote it, or give the store a new name`, { cause }));
		}
	};
}
// packages/libraries/streams/src/stores/object-cache.ts
const ENTRY_BYTES = 200;
const COUNT_CODEC = int64$1();
var ObjectCache = class {
	#store;
	#encodeKey;
	#encode;
	#decode;
	#isCount;
	#storeKey;
	#windows = /* @__PURE__ */ new Map();
	#dirty = [];
	constructor(store, codecs, storeKey = (key) => key) {
		this.#store = store;
		this.#encodeKey = encoderOf(store.name, codecs.key);
		this.#encode = encoderOf(store.name, codecs.value);
		this.#decode = decoderOf(store.name, codecs.value, "state");
		this.#isCount = Object.is(codecs.value, COUNT_CODEC);
		this.#storeKey = storeKey;
		store.task.onFlush.write.push(() => this.#write());
		store.task.onEvict.push(() => this.#windows.clear());
	}
	entry(key, windowStartMs = 0) {
		const identity = identityOf(key, this.#encodeKey);
		const entry = this.#windows.get(windowStartMs)?.get(identity) ?? this.#load(key, identity, windowStartMs);
		const { undoCount } = this.#store.task;
		if (entry.undoCount !== undoCount) {
			entry.value = this.copy(entry);
			entry.undoCount = undoCount;
		}
		return entry;
	}
	copy({ value, encoded }) {
		return typeof value === "object" && encoded !== void 0 ? this.#decode(copyOf(encoded)) : value;
	}
	set(entry, value, timestamp) {
		const { task } = this.#store;
		const { value: oldValue, timestamp: oldTimestamp, encoded: oldEncoded } = entry;
		entry.encoded = value === null || this.#isCount ? void 0 : owned(value, this.#encode(value));
		entry.value = value instanceof Uint8Array && entry.encoded ? this.#decode(copyOf(entry.encoded)) : value;
		entry.timestamp = timestamp;
		task.cacheBytes += 2 * ((entry.encoded?.length ?? 0) - (oldEncoded?.length ?? 0));
		task.onUndo(() => {
			entry.value = oldValue;
			entry.timestamp = oldTimestamp;
			entry.encoded = oldEncoded;
		});
		if (entry.isDirty) return;
		entry.isDirty = true;
		this.#dirty.push(entry);
		task.dirtyCount++;
	}
	#load(key, identity, windowStartMs) {
		const { task } = this.#store;
		const storeKey = this.#storeKey(owned(key, this.#encodeKey(key)), windowStartMs);
		const stored = this.#store.get(storeKey);
		const encoded = stored && copyOf(stored, 8);
		const entry = {
			storeKey,
			value: encoded === void 0 ? null : this.#decode(copyOf(encoded)),
			timestamp: stored === void 0 ? -1 : numberAt(stored, 0),
			encoded,
			isDirty: false,
			undoCount: task.undoCount
		};
		this.#windows.set(windowStartMs, (this.#windows.get(windowStartMs) ?? /* @__PURE__ */ new Map()).set(identity, entry));
		task.cacheBytes += ENTRY_BYTES + 2 * (storeKey.length + (encoded?.length ?? 0));
		return entry;
	}
	#write() {
		for (const entry of this.#dirty) {
			const { storeKey, value, timestamp, encoded } = entry;
			this.#store.write(storeKey, value === null ? void 0 : pack(timestamp, encoded ?? this.#encode(value)));
			entry.isDirty = false;
		}
		this.#dirty = [];
	}
};
function owned(value, encoded) {
	return value === encoded ? copyOf(encoded) : encoded;
}
// packages/libraries/streams/src/stores/key-samples.ts
function encodeDifferently(left, right) {
	if (left === void 0 || right === void 0 || left === right) return false;
	return [
		"a",
		1,
		1n
	].some((sample) => {
		const [leftBytes, rightBytes] = [roundTrip(left, () => sample), roundTrip(right, () => sample)];
		return leftBytes !== void 0 && rightBytes !== void 0 && !bytesEqual(leftBytes, rightBytes);
	});
}
function keyOfText(codec, text) {
	const readings = [
		() => /^-?\d+$/.test(text) ? BigInt(text) : void 0,
		() => {
			const value = JSON.parse(text);
			return typeof value !== "string" || bytesEqual(codec.encode(value), utf8Encode(text)) ? value : void 0;
		},
		() => text,
		() => utf8Encode(text)
	];
	for (const reading of readings) {
		const encoded = roundTrip(codec, reading);
		if (encoded !== void 0) return encoded;
	}
	throw new RangeError(`${JSON.stringify(text)} is not a key of this store`);
}
function roundTrip(codec, sample) {
	try {
		const value = sample();
		if (value === void 0 || value === null) return void 0;
		const encoded = codec.encode(value);
		if (!(encoded instanceof Uint8Array)) return void 0;
		const decoded = codec.decode(encoded);
		return (typeof value === "object" ? typeof decoded === "object" : decoded === value) ? encoded : void 0;
	} catch {
		return;
	}
}
// packages/libraries/streams/src/stores/readers.ts
function keyValueSpec(name, codecs, { layout = "key-value", isOrdered = false } = {}) {
	const decode = (key, value) => ({
		key: codecs.key.decode(key),
		...unstamp(value, (bytes) => codecs.value.decode(bytes))
	});
	return {
		name,
		layout,
		isOrdered,
		reader: {
			partitionKey(text) {
				const key = keyOfText(codecs.key, text);
				return codecs.key.partitionKey?.(key) ?? key;
			},
			read(store, query, countMax) {
				const key = keyOfText(codecs.key, query.key);
				const value = store.get(key);
				return value === void 0 || countMax < 1 ? [] : [decode(key, value)];
			},
			decode
		}
	};
}
// packages/libraries/streams/src/stores/store-access.ts
const PAGE_COUNT_MIN = 8;
const PAGE_COUNT_MAX = 1024;
const ZERO = Uint8Array.of(0);
var StoreAccess = class {
	task;
	name;
	#store;
	constructor(task, name) {
		this.task = task;
		this.name = name;
		this.#store = task.host.store(name);
	}
	get(key) {
		try {
			return this.#store.get(key);
		} catch (error) {
			throw this.#failure(error);
		}
	}
	range(range, countMax) {
		try {
			return this.#store.range(range, countMax);
		} catch (error) {
			throw this.#failure(error);
		}
	}
	replace(key, { previous, next }) {
		if (previous === void 0 && next === void 0) return;
		this.write(key, next);
		this.task.onUndo(() => this.write(key, previous));
	}
	write(key, value) {
		try {
			if (value === void 0) this.#store.delete(key);
			else this.#store.put(key, value);
		} catch (error) {
			throw this.#failure(error);
		}
	}
	#failure(error) {
		return this.task.isAttempting ? new Failure("state", this.name, error) : error;
	}
};
function* scan(store, range) {
	let rest = range;
	for (let count = PAGE_COUNT_MIN;; count = Math.min(count * 4, PAGE_COUNT_MAX)) {
		const page = store.range(rest, count);
		yield* page;
		const last = page[count - 1]?.[0];
		if (last === void 0) return;
		rest = range.isReversed ? {
			...range,
			end: last
		} : {
			...range,
			start: pack(last, ZERO)
		};
	}
}
// packages/libraries/streams/src/task/schedules.ts
var Schedules = class {
	#schedules = /* @__PURE__ */ new Set();
	#dueMsMin = Number.POSITIVE_INFINITY;
	add(schedule) {
		this.#schedules.add(schedule);
		this.#dueMsMin = Math.min(this.#dueMsMin, schedule.dueMs);
		return () => void this.#schedules.delete(schedule);
	}
	runDue(nowMs) {
		if (nowMs < this.#dueMsMin) return;
		const due = [...this.#schedules].filter(({ dueMs }) => dueMs <= nowMs).sort((a, b) => a.dueMs - b.dueMs);
		for (const schedule of due) {
			schedule.dueMs = nowMs - (nowMs - schedule.dueMs) % schedule.intervalMs + schedule.intervalMs;
			if (this.#schedules.has(schedule)) schedule.run(nowMs);
		}
		this.#dueMsMin = Number.POSITIVE_INFINITY;
		for (const { dueMs } of this.#schedules) this.#dueMsMin = Math.min(this.#dueMsMin, dueMs);
	}
};
// packages/libraries/streams/src/task/task-context.ts
const NO_HEADERS = [];
var TaskContext = class {
	host;
	streamSchedules = new Schedules();
	wallSchedules = new Schedules();
	onFlush = {
		emit: [],
		write: [],
		expire: []
	};
	onEvict = [];
	onClose = [];
	streamTimeMs;
	input;
	headers = NO_HEADERS;
	dirtyCount = 0;
	cacheBytes = 0;
	undoCount = 0;
	#undos = [];
	#outputs = [];
	#depth = 0;
	constructor(host) {
		this.host = host;
		this.streamTimeMs = host.streamTimeMs;
	}
	get isAttempting() {
		return this.#depth > 0;
	}
	attempt(input, run) {
		const { input: outerInput, headers: outerHeaders } = this;
		const undosBefore = this.#undos.length;
		const outputsBefore = this.#outputs.length;
		this.input = input;
		this.headers = input?.headers ?? NO_HEADERS;
		this.#depth++;
		try {
			run(input);
		} catch (error) {
			if (!(error instanceof Failure)) throw error;
			if (error.stage === "state") throw this.#depth > 1 ? error : error.cause;
			while (this.#undos.length > undosBefore) this.#undos.pop()?.();
			this.#outputs.length = outputsBefore;
			this.undoCount++;
			this.#report({
				stage: error.stage,
				step: error.step,
				error: error.cause,
				input
			});
		} finally {
			this.#depth--;
			this.input = outerInput;
			this.headers = outerHeaders;
		}
		if (this.#depth > 0) return;
		for (const { topic, output } of this.#outputs) this.host.send(topic, output);
		while (this.#outputs.pop() !== void 0);
		while (this.#undos.pop() !== void 0);
	}
	onUndo(undo) {
		if (this.#depth > 0) this.#undos.push(undo);
	}
	send(topic, output) {
		this.#outputs.push({
			topic,
			output
		});
	}
	#report(bad) {
		try {
			this.host.onBadRecord(bad);
		} catch (error) {
			throw this.#depth > 1 ? new Failure("state", bad.step, error) : error;
		}
	}
};
function perTask(create) {
	const created = /* @__PURE__ */ new WeakMap();
	return (task) => {
		const value = created.get(task) ?? create(task);
		created.set(task, value);
		return value;
	};
}
// packages/libraries/streams/src/steps/flow.ts
const ABSENT = {
	value: null,
	timestamp: -1
};
function extend(flow, step, open) {
	const added = flow.graph.add({
		...step,
		inputs: [flow.outlet.step, ...step.inputs ?? []]
	}).step;
	return within({
		...flow,
		outlet: {
			...flow.outlet,
			step: added
		}
	}, open);
}
function within(flow, open) {
	const { graph, origins, isRekeyed, anchor } = flow;
	const outlet = graph.outletOf(flow.outlet.step);
	flow.outlet.attach((task) => open(outlet.open(task), task));
	return {
		graph,
		outlet,
		key: void 0,
		value: void 0,
		origins,
		isRekeyed,
		anchor
	};
}
function withNulls(flow) {
	return {
		...within(flow, (next) => (key, value, timestamp) => next(key ?? null, value ?? null, timestamp)),
		key: narrowed(flow.key),
		value: narrowed(flow.value)
	};
}
function labelOf(flow, kind) {
	return `${flow.anchor}/${kind}`;
}
function needed(codec, part, step) {
	if (codec !== void 0) return codec;
	throw new TopologyError(`${step} needs a codec for each ${part}: call withCodecs({ ${part}: ... }) before it`);
}
function checkSameBuilder(left, right) {
	if (left.graph !== right.graph) throw new TopologyError("streams and tables of different builders cannot be combined");
}
function isPresent(value) {
	return value !== null && value !== void 0;
}
// packages/libraries/streams/src/topology/topic.ts
const NAME_LENGTH_MAX = 249;
function topic(name, key, value, { partitions } = {}) {
	checkName(name);
	for (const codec of [key, value]) if (typeof codec?.encode !== "function" || typeof codec.decode !== "function") throw new TopologyError(`topic ${name} needs a codec for keys and one for values, such as string() or json()`);
	if (partitions !== void 0 && !(Number.isSafeInteger(partitions) && partitions > 0)) throw new TopologyError(`the partitions of ${name} must be a whole number of at least 1, not ${partitions}`);
	return {
		name,
		isInternal: false,
		partitions,
		key,
		value
	};
}
function checkName(name) {
	if (typeof name === "string" && /^(?!\.\.?$)[\w.-]+$/.test(name) && name.length <= NAME_LENGTH_MAX) return;
	throw new TopologyError(`${JSON.stringify(name)} is not a valid name: use 1 to ${NAME_LENGTH_MAX} letters, digits, '.', '_' and '-'`);
}
// packages/libraries/streams/src/steps/topics.ts
const TIMESTAMP_END_MS = 2 ** 52 - 1;
function readTopic(graph, from, options) {
	const advice = from.isInternal ? "give one of them a 'name'" : "read it once, and use that stream or table twice";
	graph.claim("source", from.name, advice);
	const { kind, isGlobal = false } = options;
	const extract = options.timestamp && guarded(labelOf({ anchor: from.name }, "timestamp"), options.timestamp);
	const outlet = graph.add({
		kind,
		inputs: [],
		source: {
			topic: from,
			isGlobal,
			open: (task) => sourceReader(task, from, extract, outlet.open(task))
		}
	});
	return {
		graph,
		outlet,
		key: from.key,
		value: from.value,
		origins: [from],
		isRekeyed: false,
		anchor: from.name
	};
}
function sourceReader(task, from, extract, next) {
	const decodeKey = decoderOf(from.name, from.key, "deserialization");
	const decodeValue = decoderOf(from.name, from.value, "deserialization");
	let decoded;
	let key = null;
	let value = null;
	let timestamp = -1;
	const decode = (message) => {
		if (decoded === message) return;
		decoded = void 0;
		key = message.key === null ? null : decodeKey(message.key) ?? null;
		value = message.value === null ? null : decodeValue(message.value) ?? null;
		timestamp = extract === void 0 || value === null ? message.timestamp : extract(value, key, message);
		decoded = message;
	};
	return {
		timeOf(message) {
			if (extract === void 0) return message.timestamp;
			try {
				decode(message);
				return isTimestamp(timestamp) ? timestamp : -1;
			} catch (error) {
				if (error instanceof Failure) return -1;
				throw error;
			}
		},
		process(message) {
			decode(message);
			decoded = void 0;
			if (!isTimestamp(timestamp)) return task.host.onDropped(from.name, "no-timestamp");
			const before = task.streamTimeMs;
			if (timestamp > before) {
				task.streamTimeMs = timestamp;
				task.onUndo(() => {
					task.streamTimeMs = before;
				});
			}
			next(key, value, timestamp);
		}
	};
}
function isTimestamp(value) {
	return Number.isInteger(value) && value >= 0 && value < TIMESTAMP_END_MS;
}
function writeTopic(flow, to) {
	const encodeKey = encoderOf(to.name, to.key);
	const encodeValue = encoderOf(to.name, to.value);
	const { partitionKey } = to.key;
	extend(flow, {
		kind: "to",
		sink: to
	}, (_next, task) => (key, value, timestamp) => {
		const keyBytes = isPresent(key) ? encodeKey(key) : null;
		task.send(to, {
			key: keyBytes,
			value: isPresent(value) ? encodeValue(value) : null,
			timestamp,
			headers: task.headers,
			partitionKey: keyBytes === null ? void 0 : partitionKey?.(keyBytes)
		});
	});
}
function internalTopic(name, key, value, partitions) {
	return {
		...topic(name, key, value, { partitions }),
		isInternal: true
	};
}
function repartition(flow, name, partitions) {
	const { graph, key, value } = flow;
	const through = internalTopic(`${name}-repartition`, needed(key, "key", name), needed(value, "value", name), partitions);
	writeTopic(flow, through);
	return {
		...readTopic(graph, through, { kind: "repartition" }),
		anchor: name
	};
}
function keepKeyed(flow, step) {
	return {
		...within(flow, (next, task) => (key, value, timestamp) => {
			if (isPresent(key)) next(key, value, timestamp);
			else task.host.onDropped(step, "no-key");
		}),
		key: narrowed(flow.key),
		value: flow.value
	};
}
function keepValued(flow, step) {
	return {
		...within(flow, (next, task) => (key, value, timestamp) => {
			if (isPresent(value)) next(key, value, timestamp);
			else task.host.onDropped(step, "no-value");
		}),
		key: flow.key,
		value: narrowed(flow.value)
	};
}
function byKey(flow, name) {
	const keyed = keepKeyed(flow, name);
	if (flow.isRekeyed) return repartition(keyed, name);
	flow.graph.copartition(flow.origins);
	return keyed;
}
// packages/libraries/streams/src/steps/tables.ts
const HELD_BYTES = 200;
const NAME_THE_STORE = "give one of them a 'store'";
function storedTable(flow, { kind, store, value, layout }, update) {
	flow.graph.claim("store", store, NAME_THE_STORE);
	const codecs = {
		key: needed(flow.key, "key", store),
		value
	};
	const cacheOf = perTask((task) => new ObjectCache(new StoreAccess(task, store), codecs));
	let isOldNeeded = false;
	return {
		...extend(flow, {
			kind,
			stores: [keyValueSpec(store, codecs, { layout })]
		}, (next, task) => {
			const cache = cacheOf(task);
			return (key, input, timestamp) => {
				const row = cache.entry(key);
				const old = isOldNeeded ? cache.copy(row) : null;
				const set = (result, resultTimestamp) => {
					cache.set(row, result, resultTimestamp);
					next(key, result, resultTimestamp, old);
				};
				update(row, set, key, input, timestamp);
			};
		}),
		...codecs,
		anchor: store,
		lookup(task) {
			const cache = cacheOf(task);
			return (key) => cache.entry(key);
		},
		needOld() {
			isOldNeeded = true;
		}
	};
}
function latestValues(flow, kind, store) {
	return storedTable(flow, {
		kind,
		store,
		value: needed(narrowed(flow.value), "value", store)
	}, (_row, set, _key, input, timestamp) => set(input, timestamp));
}
function tableView(table, kind, change) {
	const apply = (key, value = null) => value === null ? null : change(value, key) ?? null;
	let isOldNeeded = false;
	const needOld = () => {
		isOldNeeded = true;
		table.needOld();
	};
	if (kind === "filter") needOld();
	return {
		...extend(table, { kind }, (next) => (key, value, timestamp, old) => {
			const result = apply(key, value);
			const oldResult = isOldNeeded ? apply(key, old) : null;
			if (kind !== "filter" || result !== null || oldResult !== null) next(key, result, timestamp, oldResult);
		}),
		key: table.key,
		closeDelayMs: table.closeDelayMs,
		needOld,
		lookup(task) {
			const read = table.lookup(task);
			return (key) => {
				const { value, timestamp } = read(key);
				const result = apply(key, value);
				return result === null ? ABSENT : {
					value: result,
					timestamp
				};
			};
		}
	};
}
function latestUpdates(table) {
	const step = labelOf(table, "latest");
	const encodeKey = encoderOf(step, needed(table.key, "key", step));
	const codec = needed(table.value, "value", step);
	const encode = encoderOf(step, codec);
	const decode = decoderOf(step, codec, "deserialization");
	return {
		...extend(table, { kind: "latest" }, (next, task) => {
			const held = /* @__PURE__ */ new Map();
			let heldBytes = 0;
			task.onFlush.emit.push(() => {
				for (const emit of held.values()) task.attempt(void 0, emit);
				held.clear();
				task.cacheBytes -= heldBytes;
				heldBytes = 0;
			});
			return (key, value, timestamp) => {
				const identity = identityOf(key, encodeKey);
				const previous = held.get(identity);
				const encoded = typeof value === "object" && value !== null ? copyOf(encode(value)) : void 0;
				held.set(identity, () => next(key, encoded === void 0 ? value : decode(encoded), timestamp));
				task.onUndo(() => void (previous === void 0 ? held.delete(identity) : held.set(identity, previous)));
				if (previous !== void 0) return;
				const bytes = HELD_BYTES + 2 * (encoded?.length ?? 0);
				heldBytes += bytes;
				task.cacheBytes += bytes;
				task.dirtyCount++;
			};
		}),
		key: table.key,
		value: table.value
	};
}
function globalTable(graph, from, store) {
	const rows = keepKeyed(readTopic(graph, from, {
		kind: "globalTable",
		isGlobal: true
	}), store);
	graph.claim("store", store, NAME_THE_STORE);
	const encodeKey = encoderOf(store, from.key);
	const encode = encoderOf(store, from.value);
	const decode = decoderOf(store, from.value, "state");
	extend(rows, {
		kind: "materialize",
		stores: [keyValueSpec(store, from)]
	}, (_next, task) => {
		const access = new StoreAccess(task, store);
		return (key, value, time) => access.write(copyOf(encodeKey(key)), value === null ? void 0 : pack(time, encode(value)));
	});
	return {
		graph,
		store,
		lookup(task) {
			const access = new StoreAccess(task, store);
			return (key) => {
				const stored = access.get(encodeKey(key));
				return stored === void 0 ? null : unstamp(stored, decode).value;
			};
		}
	};
}
// packages/libraries/streams/src/task/step-task.ts
function createTask(steps, host, cacheBytesMax) {
	const task = new TaskContext(host);
	const readers = new Map(steps.flatMap(({ source }) => source ? [[source.topic.name, source.open(task)]] : []));
	const readerOf = ({ name }) => present(readers.get(name), "the source");
	const flush = () => {
		const { emit, write, expire } = task.onFlush;
		for (const run of [
			...emit.toReversed(),
			...write,
			...expire
		]) run();
		task.dirtyCount = 0;
		if (task.cacheBytes <= cacheBytesMax) return;
		for (const evict of task.onEvict) evict();
		task.cacheBytes = 0;
	};
	return {
		get streamTimeMs() {
			return task.streamTimeMs;
		},
		get cachedCount() {
			return task.dirtyCount;
		},
		timeOf: (source, message) => readerOf(source).timeOf(message),
		process(source, message) {
			task.attempt(message, readerOf(source).process);
			task.streamSchedules.runDue(task.streamTimeMs);
			if (task.cacheBytes > cacheBytesMax) flush();
		},
		punctuate: () => task.wallSchedules.runDue(host.wallClockMs()),
		flush,
		close() {
			for (const close of task.onClose) close();
		}
	};
}
// packages/libraries/streams/src/topology/describe.ts
function describeSteps(steps) {
	const lines = ["flowchart TD"];
	const ids = /* @__PURE__ */ new Map();
	const shape = (text) => {
		const known = ids.get(text);
		if (known !== void 0) return known;
		const id = `n${ids.size}`;
		ids.set(text, id);
		lines.push(`  ${id}${text}`);
		return id;
	};
	const topicShape = ({ name, isInternal }) => shape(isInternal ? `[/"${name}"/]` : `[["${name}"]]`);
	for (const [index, { kind, inputs, source, sink, stores = [], globalStore }] of steps.entries()) {
		const id = `s${index}`;
		lines.push(`  ${id}("${kind}")`);
		if (source) lines.push(`  ${topicShape(source.topic)} --> ${id}`);
		for (const input of new Set(inputs)) lines.push(`  s${steps.indexOf(input)} --> ${id}`);
		for (const name of [...stores.map((store) => store.name), ...globalStore ? [globalStore] : []]) lines.push(`  ${id} -.- ${shape(`[("${name}")]`)}`);
		if (sink) lines.push(`  ${id} --> ${topicShape(sink)}`);
	}
	return `${lines.join("\n")}\n`;
}
// packages/libraries/streams/src/topology/build.ts
function buildTopology(graph, cacheBytesMax) {
	const subtopologies = [];
	const globals = [];
	for (const steps of connectedSteps(graph.steps)) {
		const readers = steps.flatMap((step) => step.source ?? []);
		const sources = readers.map(({ topic }) => topic).sort(byName);
		const sinks = new Map(steps.flatMap(({ sink }) => sink ? [[`${sink.isInternal} ${sink.name}`, sink]] : []));
		(readers.some(({ isGlobal }) => isGlobal) ? globals : subtopologies).push({
			name: present(sources[0], "a source").name,
			sources,
			sinks: [...sinks.values()],
			stores: [...new Set(steps.flatMap((step) => step.stores ?? []))],
			copartitioned: graph.copartitioned.filter((topics) => topics.some((topic) => sources.includes(topic))),
			createTask: (host) => createTask(steps, host, cacheBytesMax)
		});
	}
	if (subtopologies.length + globals.length === 0) throw new TopologyError("the topology reads no topic: begin with stream() or table()");
	const topology = {
		subtopologies: writersFirst(subtopologies.sort(byName)),
		globals,
		describe: () => describeSteps(graph.steps)
	};
	checkDeclaredPartitions(topology);
	graph.seal();
	return topology;
}
function connectedSteps(steps) {
	let groups = [];
	for (const step of steps) {
		const isLinked = (other) => step.inputs.includes(other) || (other.stores ?? []).some((store) => step.stores?.includes(store));
		const linked = groups.filter((group) => group.some(isLinked));
		groups = [...groups.filter((group) => !linked.includes(group)), [...linked.flat(), step]];
	}
	return groups;
}
function writersFirst(subtopologies) {
	const seen = /* @__PURE__ */ new Set();
	const visit = (reader) => {
		if (seen.has(reader)) return [];
		seen.add(reader);
		return [...subtopologies.filter(({ sinks }) => sinks.some((sink) => reader.sources.some((it) => it.name === sink.name && it.isInternal === sink.isInternal))).flatMap(visit), reader];
	};
	return subtopologies.flatMap(visit);
}
function byName(left, right) {
	return left.name < right.name ? -1 : 1;
}
// packages/libraries/streams/src/topology/graph.ts
var Graph = class {
	steps = [];
	copartitioned = [];
	#names = /* @__PURE__ */ new Set();
	#isBuilt = false;
	add(step) {
		if (this.#isBuilt) throw new TopologyError(`${step.kind} comes too late: the topology is already built`);
		this.steps.push(step);
		return this.outletOf(step);
	}
	outletOf(step) {
		const attached = [];
		return {
			step,
			attach: (open) => void attached.push(open),
			open: perTask((task) => toAll(attached.map((open) => open(task))))
		};
	}
	claim(what, name, advice) {
		checkName(name);
		const id = `${what} ${name.replaceAll(".", "_")}`;
		if (this.#names.has(id)) throw new TopologyError(`two steps have the ${what} ${name}: ${advice}`);
		this.#names.add(id);
	}
	copartition(topics) {
		const distinct = [...new Set(topics)];
		if (distinct.length > 1) this.copartitioned.push(distinct);
	}
	seal() {
		this.#isBuilt = true;
	}
};
function toAll(receivers) {
	const [first] = receivers;
	if (first !== void 0 && receivers.length === 1) return first;
	return (key, value, timestamp, old) => {
		for (const receive of receivers) receive(key, value, timestamp, old);
	};
}
// packages/libraries/streams/src/stores/stored-number.ts
const IDS = {
	"stream-time": 0,
	newest: 1,
	sequence: 2
};
var StoredNumber = class {
	value;
	#store;
	constructor(store, name) {
		const key = pack(TAGS.number, Uint8Array.of(IDS[name]));
		const stored = store.get(key);
		let written = stored === void 0 ? -1 : numberAt(stored, 0);
		this.value = written;
		this.#store = store;
		store.task.onFlush.write.push(() => {
			if (this.value !== written) store.write(key, pack(this.value));
			written = this.value;
		});
	}
	raise(to) {
		const before = this.value;
		if (to <= before) return before;
		this.value = to;
		this.#store.task.onUndo(() => {
			this.value = before;
		});
		return to;
	}
};
// packages/libraries/streams/src/stores/time-queue.ts
const QUEUE_END = Uint8Array.of(255);
var TimeQueue = class {
	#store;
	#earliestMs = 0;
	constructor(store) {
		this.#store = store;
	}
	get(timeMs, id) {
		return this.#store.get(pack(TAGS.queue, timeMs, id));
	}
	set(timeMs, id, value) {
		const key = pack(TAGS.queue, timeMs, id);
		this.#store.replace(key, {
			previous: this.#store.get(key),
			next: value
		});
		if (value !== void 0) this.#earliestMs = Math.min(this.#earliestMs, timeMs);
	}
	due(throughMs) {
		const before = this.#earliestMs;
		if (throughMs < before) return void 0;
		const [first] = this.#store.range({
			start: pack(TAGS.queue, before),
			end: QUEUE_END
		}, 1);
		const timeMs = first === void 0 ? Number.POSITIVE_INFINITY : numberAt(first[0], 1);
		this.#earliestMs = timeMs;
		this.#store.task.onUndo(() => {
			this.#earliestMs = before;
		});
		return first && timeMs <= throughMs ? {
			timeMs,
			id: first[0].slice(9),
			value: first[1]
		} : void 0;
	}
};
// packages/libraries/streams/src/stores/time-store.ts
const EXPIRY_COUNT_EXTRA = 1e3;
const KEY_AT = 17;
var TimeStore = class {
	access;
	#segmentMs;
	#retentionMs;
	#keepMs;
	#newest;
	#writeCount = 0;
	constructor(access, { segmentMs, retentionMs, keepMs }) {
		this.access = access;
		this.#segmentMs = segmentMs;
		this.#retentionMs = retentionMs;
		this.#keepMs = keepMs;
		this.#newest = new StoredNumber(access, "newest");
		access.task.onFlush.expire.push(() => this.#expire());
	}
	get oldestMs() {
		return Math.max(0, this.#newest.value - this.#retentionMs + 1);
	}
	storeKey({ key, timeMs, detail }) {
		return pack(TAGS.entry, Math.floor(timeMs / this.#segmentMs), key.length, key, timeMs, detail);
	}
	get(place) {
		return place.timeMs < this.oldestMs ? void 0 : this.access.get(this.storeKey(place));
	}
	entries({ key, fromMs, toMs, isReversed = false }) {
		const range = {
			key,
			fromMs: Math.max(fromMs, this.oldestMs),
			toMs: Math.min(toMs, this.#newest.value),
			isReversed
		};
		return timeEntries(this.access, this.#segmentMs, range);
	}
	replace(place, change) {
		this.access.replace(this.storeKey(place), change);
		if (change.next !== void 0) this.noteWrite(place.timeMs);
	}
	noteWrite(timeMs) {
		this.#newest.raise(timeMs);
		this.#writeCount++;
	}
	#expire() {
		let count = this.#writeCount + EXPIRY_COUNT_EXTRA;
		this.#writeCount = 0;
		const end = pack(TAGS.entry, Math.floor(Math.max(0, this.oldestMs - this.#keepMs) / this.#segmentMs));
		for (const [key] of scan(this.access, {
			start: TAGS.entry,
			end
		})) {
			this.access.write(key, void 0);
			if (--count === 0) return;
		}
	}
};
function* timeEntries(store, segmentMs, { key, fromMs, toMs, isReversed = false }) {
	if (fromMs > toMs) return;
	let [low, high] = [Math.floor(fromMs / segmentMs), Math.floor(toMs / segmentMs)];
	while (low <= high) {
		let segment = isReversed ? high : low;
		if (high - low > 2) {
			const [found] = store.range({
				start: pack(TAGS.entry, low),
				end: pack(TAGS.entry, high + 1),
				isReversed
			}, 1);
			if (found === void 0) return;
			segment = numberAt(found[0], 1);
		}
		const start = pack(TAGS.entry, segment, key.length, key, fromMs);
		const end = pack(TAGS.entry, segment, key.length, key, toMs + 1);
		for (const [storeKey, value] of scan(store, {
			start,
			end,
			isReversed
		})) {
			const at = KEY_AT + key.length;
			yield {
				timeMs: numberAt(storeKey, at),
				detail: numberAt(storeKey, at + 8),
				value
			};
		}
		if (isReversed) high = segment - 1;
		else low = segment + 1;
	}
}
function parseTimeKey(storeKey) {
	if (storeKey[0] !== TAGS.entry[0]) return void 0;
	const at = storeKey.length - 16;
	return {
		key: storeKey.slice(KEY_AT, at),
		timeMs: numberAt(storeKey, at),
		detail: numberAt(storeKey, at + 8)
	};
}
// packages/libraries/streams/src/topology/duration.ts
const DURATION_MS_MAX = 2 ** 48;
function durationMs(what, duration, msMin = 0) {
	const ms = typeof duration === "number" ? duration : Math.round(parseDurationMs(String(duration)) ?? NaN);
	if (Number.isInteger(ms) && ms >= msMin && ms <= DURATION_MS_MAX) return ms;
	throw new TopologyError(`${what} must be ${msMin} to 2^48 whole ms, or text such as '30s' or '5m', not ${JSON.stringify(duration)}`);
}
// packages/libraries/streams/src/joins/joiners.ts
function kindOf({ left, right }) {
	return right ? "outerJoin" : left ? "leftJoin" : "join";
}
function guardedJoiners(step, { both, left, right }) {
	return {
		both: guarded(step, both),
		...left && { left: guarded(step, left) },
		...right && { right: guarded(step, right) }
	};
}
function joinRows(joiners, left, right) {
	if (left === null) return right === null ? null : joiners.right?.(null, right) ?? null;
	return (right === null ? joiners.left?.(left, null) : joiners.both(left, right)) ?? null;
}
function commonKey(name, left, right) {
	checkSameBuilder(left, right);
	if (!left.isRekeyed && !right.isRekeyed && encodeDifferently(left.key, right.key)) throw new TopologyError(`${name} joins ${left.anchor} and ${right.anchor}, whose keys have different codecs: call withCodecs({ key: ... }) on one of the streams with the codec of the other side`);
	return left.isRekeyed ? right.key ?? left.key : left.key ?? right.key;
}
// packages/libraries/streams/src/joins/stream-stream.ts
function joinStreams(leftFlow, rightFlow, unguarded, { within, grace = 0, name = `${leftFlow.anchor}-${rightFlow.anchor}-join` }) {
	const { graph } = leftFlow;
	const { before, after } = typeof within === "object" ? within : {
		before: within,
		after: within
	};
	const [beforeMs, afterMs] = [durationMs("within", before), durationMs("within", after)];
	const graceMs = durationMs("grace", grace);
	const spanMs = Math.max(1, beforeMs + afterMs);
	const keys = needed(commonKey(name, leftFlow, rightFlow), "key", name);
	const [encodeKey, decodeKey] = [encoderOf(name, keys), decoderOf(name, keys, "state")];
	const joiners = guardedJoiners(name, unguarded);
	const sideOf = (store, from, aheadMs, alone) => {
		graph.claim("store", store, "give one of the joins a 'name'");
		const all = {
			...from,
			key: keys
		};
		const usable = alone ? all : keepKeyed(all, name);
		const codec = needed(narrowed(usable.value), "value", store);
		return {
			name: store,
			flow: usable.isRekeyed ? repartition(usable, store) : usable,
			aheadMs,
			alone,
			encode: encoderOf(store, codec),
			decode: decoderOf(store, codec, "state"),
			stateOf: perTask((task) => {
				const access = new StoreAccess(task, store);
				return {
					store: new TimeStore(access, {
						segmentMs: spanMs,
						retentionMs: spanMs + graceMs,
						keepMs: 0
					}),
					waiting: new TimeQueue(access),
					sequence: new StoredNumber(access, "sequence")
				};
			})
		};
	};
	const { left: leftAlone, right: rightAlone } = joiners;
	const left = sideOf(`${name}-left`, leftFlow, afterMs, leftAlone && ((value) => leftAlone(value, null)));
	const right = sideOf(`${name}-right`, rightFlow, beforeMs, rightAlone && ((value) => rightAlone(null, value)));
	const origins = [...left.flow.origins, ...right.flow.origins];
	graph.copartition(origins);
	const kind = kindOf(joiners);
	const outlet = graph.add({
		kind,
		inputs: [left.flow.outlet.step, right.flow.outlet.step],
		stores: [left, right].map((side) => ({
			name: side.name,
			layout: `${kind}:${spanMs}`,
			isOrdered: true
		}))
	});
	const streamTimeOf = perTask((task) => new StoredNumber(left.stateOf(task).store.access, "stream-time"));
	const firstLonely = (task, side, nowMs) => {
		const { alone } = side;
		const { waiting } = side.stateOf(task);
		const due = alone && waiting.due(nowMs - side.aheadMs - graceMs - 1);
		if (alone === void 0 || due === void 0) return void 0;
		const release = () => {
			waiting.set(due.timeMs, due.id, void 0);
			const [key, value] = [decodeKey(due.id.slice(0, -8)), side.decode(due.value)];
			task.attempt(void 0, () => outlet.open(task)(key, alone(value), due.timeMs));
		};
		return {
			timeMs: due.timeMs,
			release
		};
	};
	const releaseLonely = (task, nowMs) => {
		for (;;) {
			const [fromLeft, fromRight] = [firstLonely(task, left, nowMs), firstLonely(task, right, nowMs)];
			const first = fromLeft && (fromRight === void 0 || fromLeft.timeMs < fromRight.timeMs) ? fromLeft : fromRight;
			if (first === void 0) return;
			first.release();
		}
	};
	const attach = (own, other, join) => own.flow.outlet.attach((task) => {
		const [next, streamTime] = [outlet.open(task), streamTimeOf(task)];
		const [{ store, waiting, sequence }, partners] = [own.stateOf(task), other.stateOf(task)];
		return (key, value, timestamp) => {
			const nowMs = streamTime.raise(timestamp);
			if (!isPresent(value)) return task.host.onDropped(name, "no-value");
			if (key === null) return own.alone && next(key, own.alone(value), timestamp);
			const place = {
				key: encodeKey(key),
				timeMs: timestamp,
				detail: sequence.raise(sequence.value + 1)
			};
			const encoded = copyOf(own.encode(value));
			if (timestamp >= store.oldestMs) store.replace(place, {
				previous: void 0,
				next: encoded
			});
			else task.host.onDropped(name, "late");
			if (leftAlone && timestamp === nowMs) releaseLonely(task, nowMs);
			const range = {
				key: place.key,
				fromMs: timestamp - other.aheadMs,
				toMs: timestamp + own.aheadMs
			};
			let hasPartner = false;
			for (const partner of partners.store.entries(range)) {
				hasPartner = true;
				if (other.alone) partners.waiting.set(partner.timeMs, pack(place.key, partner.detail), void 0);
				next(key, join(value, other.decode(partner.value)), Math.max(timestamp, partner.timeMs));
			}
			if (hasPartner || own.alone === void 0) return;
			if (range.toMs < nowMs) next(key, own.alone(value), timestamp);
			else waiting.set(timestamp, pack(place.key, place.detail), encoded);
		};
	});
	attach(left, right, joiners.both);
	attach(right, left, (own, other) => joiners.both(other, own));
	return {
		graph,
		outlet,
		key: keys,
		value: void 0,
		origins,
		isRekeyed: false,
		anchor: name
	};
}
// packages/libraries/streams/src/joins/stream-table.ts
function joinStreamTable(stream, table, joiners, name = `${stream.anchor}-${table.anchor}-join`) {
	const key = commonKey(name, stream, table);
	const valued = keepValued({
		...stream,
		key
	}, name);
	const usable = joiners.left ? valued : keepKeyed(valued, name);
	const input = usable.isRekeyed ? repartition(usable, name) : usable;
	input.graph.copartition([...input.origins, ...table.origins]);
	return {
		...extend(input, {
			kind: `${kindOf(joiners)}Table`,
			inputs: [table.outlet.step]
		}, (next, task) => {
			const read = table.lookup(task);
			return lookUpAndJoin({
				task,
				name,
				joiners,
				next
			}, (_value, rowKey) => rowKey, (rowKey) => read(rowKey).value);
		}),
		key
	};
}
function joinStreamGlobal(stream, table, selector, joiners) {
	checkSameBuilder(stream, table);
	const kind = `${kindOf(joiners)}Global`;
	const name = labelOf(stream, kind);
	const select = guarded(name, selector);
	return {
		...extend(keepValued(stream, name), {
			kind,
			globalStore: table.store
		}, (next, task) => lookUpAndJoin({
			task,
			name,
			joiners,
			next
		}, select, table.lookup(task))),
		key: stream.key
	};
}
function lookUpAndJoin(step, select, read) {
	const { task, name, next } = step;
	const { both, left } = guardedJoiners(name, step.joiners);
	return (key, value, timestamp) => {
		const rowKey = select(value, key);
		const row = isPresent(rowKey) ? read(rowKey) : null;
		if (row !== null) next(key, both(value, row), timestamp);
		else if (left) next(key, left(value, null), timestamp);
		else if (!isPresent(rowKey)) task.host.onDropped(name, "no-key");
	};
}
// packages/libraries/streams/src/steps/processor.ts
function keyValueStore(name, key, value, { isOrdered = false } = {}) {
	checkName(name);
	return {
		spec: keyValueSpec(name, {
			key,
			value
		}, {
			layout: isOrdered ? "key-value:ordered" : "key-value",
			isOrdered
		}),
		key,
		value
	};
}
function processWith(flow, processor, { stores = [], keepsKeys = false }) {
	const { graph } = flow;
	const specs = stores.map(({ spec }) => spec);
	for (const spec of new Set(specs)) if (!graph.steps.some((step) => step.stores?.includes(spec))) graph.claim("store", spec.name, "rename one, or pass the same keyValueStore() to both processors");
	const name = labelOf(flow, "process");
	return {
		...extend(flow, {
			kind: "process",
			stores: specs
		}, (next, task) => openProcessor(processor, {
			name,
			specs,
			task,
			next
		})),
		isRekeyed: flow.isRekeyed || !keepsKeys
	};
}
function openProcessor(processor, { name, specs, task, next }) {
	const { host } = task;
	let currentMs = -1;
	const handle = guarded(name, processor({
		partition: host.partition,
		get timestamp() {
			return currentMs;
		},
		get headers() {
			return task.headers;
		},
		get input() {
			return task.input;
		},
		get streamTimeMs() {
			return task.streamTimeMs;
		},
		wallClockMs: () => host.wallClockMs(),
		store(definition) {
			if (specs.includes(definition.spec)) return openStore(task, definition, () => Math.max(0, currentMs));
			throw new TopologyError(`${name} uses the store ${definition.spec.name}: add it to the option 'stores'`);
		},
		forward(key, value, { timestamp = currentMs, headers = task.headers } = {}) {
			checkTurn(task, "forward");
			if (!isTimestamp(timestamp)) throw new RangeError(`${timestamp} is no timestamp: use whole ms since 1970`);
			const outer = task.headers;
			task.headers = headers;
			try {
				next(key, value, timestamp);
			} finally {
				task.headers = outer;
			}
		},
		schedule(interval, by, punctuate) {
			const intervalMs = durationMs("the interval of a punctuation", interval, 1);
			const call = guarded(name, punctuate);
			const run = (nowMs) => {
				currentMs = nowMs;
				task.attempt(void 0, () => call(nowMs));
			};
			const dueMs = task.isAttempting ? 0 : (Math.floor(task.streamTimeMs / intervalMs) + 1) * intervalMs;
			const cancel = by === "wall-clock" ? task.wallSchedules.add({
				dueMs: host.wallClockMs() + intervalMs,
				intervalMs,
				run
			}) : task.streamSchedules.add({
				dueMs,
				intervalMs,
				run
			});
			task.onUndo(cancel);
			return cancel;
		},
		onClose: (close) => void task.onClose.push(close)
	}));
	return (key, value, timestamp) => {
		currentMs = timestamp;
		handle(value, key);
	};
}
function openStore(task, definition, nowMs) {
	const { name, isOrdered } = definition.spec;
	const access = new StoreAccess(task, name);
	const [encodeKey, decodeKey] = [encoderOf(name, definition.key), decoderOf(name, definition.key, "state")];
	const [encode, decode] = [encoderOf(name, definition.value), decoderOf(name, definition.value, "state")];
	const write = (key, value) => {
		checkTurn(task, "write to a store");
		const storeKey = copyOf(encodeKey(key));
		const next = isPresent(value) ? pack(nowMs(), encode(value)) : void 0;
		access.replace(storeKey, {
			previous: access.get(storeKey),
			next
		});
	};
	return {
		get(key) {
			const stored = access.get(encodeKey(key));
			return stored === void 0 ? null : unstamp(stored, decode).value;
		},
		put: write,
		delete: (key) => write(key, null),
		*entries({ start, end } = {}) {
			if (!isOrdered) throw new TopologyError(`entries() needs the option 'isOrdered' for the store ${name}`);
			const range = {
				start: isPresent(start) ? encodeKey(start) : void 0,
				end: isPresent(end) ? encodeKey(end) : void 0
			};
			for (const [key, stored] of scan(access, range)) yield [decodeKey(key), unstamp(stored, decode).value];
		}
	};
}
function checkTurn(task, action) {
	if (!task.isAttempting) throw new TopologyError(`a processor can ${action} only for a record or in a punctuation`);
}
// packages/libraries/streams/src/steps/aggregates.ts
const PRESENCE = {
	encode: () => NO_BYTES,
	decode: () => true
};
function layoutOf(base, { kind }) {
	return kind === "count" ? `${base}:count` : base;
}
function aggregateStream(flow, aggregation) {
	const { store, add } = aggregation;
	const step = {
		...aggregation,
		layout: layoutOf("key-value", aggregation)
	};
	return storedTable(byKey(keepValued(flow, store), store), step, (row, set, key, value, timestamp) => set(add(row.value, value, key), row.value === null ? timestamp : Math.max(timestamp, row.timestamp)));
}
function aggregateTable(table, grouping, aggregation) {
	const { store, add, subtract } = aggregation;
	const encodeGroup = encoderOf(store, grouping.key);
	table.needOld();
	const changes = extend(table, { kind: "groupBy" }, (next) => {
		return (key, added, timestamp, removed = null) => {
			const to = added === null ? null : grouping.select(added, key);
			const from = removed === null ? null : grouping.select(removed, key);
			if (isPresent(from) && isPresent(to) && (from === to || bytesEqual(encodeGroup(from), encodeGroup(to)))) return next(to, {
				removed,
				added
			}, timestamp);
			if (isPresent(from)) next(from, {
				removed,
				added: null
			}, timestamp);
			if (isPresent(to)) next(to, {
				removed: null,
				added
			}, timestamp);
		};
	});
	const value = changeCodec(needed(table.value, "value", store));
	return storedTable(byKey({
		...changes,
		key: grouping.key,
		value,
		isRekeyed: true
	}, store), {
		...aggregation,
		layout: layoutOf("key-value", aggregation)
	}, (row, set, key, { removed, added }, timestamp) => {
		const rest = removed === null || row.value === null ? row.value : subtract(row.value, removed, key);
		set(added === null ? rest : add(rest, added, key), row.value === null ? timestamp : Math.max(timestamp, row.timestamp));
	});
}
function changeCodec(codec) {
	const encode = (value) => value === null ? void 0 : codec.encode(value);
	return {
		encode(change) {
			const [removed, added] = [encode(change.removed), encode(change.added)];
			return pack((removed?.length ?? -1) + 1, (added?.length ?? -1) + 1, removed ?? NO_BYTES, added ?? NO_BYTES);
		},
		decode(bytes) {
			const [removedSize, addedSize] = [numberAt(bytes, 0), numberAt(bytes, 8)];
			const middle = 16 + Math.max(removedSize - 1, 0);
			if (middle + Math.max(addedSize - 1, 0) !== bytes.length) throw new MalformedBytesError("not a change of a row");
			return {
				removed: removedSize === 0 ? null : codec.decode(bytes.subarray(16, middle)),
				added: addedSize === 0 ? null : codec.decode(bytes.subarray(middle))
			};
		}
	};
}
// packages/libraries/streams/src/windows/windowed.ts
function windowed(codec, size) {
	const sizeMs = size === void 0 ? Number.POSITIVE_INFINITY : durationMs("the size of a window", size, 1);
	const partitionKey = keyBefore(8);
	return {
		partitionKey,
		encode: ({ key, startMs }) => pack(codec.encode(key), startMs),
		decode(bytes) {
			const key = codec.decode(partitionKey(bytes));
			const startMs = numberAt(bytes, bytes.length - 8);
			return {
				key,
				startMs,
				endMs: startMs + sizeMs
			};
		}
	};
}
function sessionWindowed(codec) {
	const partitionKey = keyBefore(16);
	return {
		partitionKey,
		encode: ({ key, startMs, endMs }) => pack(codec.encode(key), endMs, startMs),
		decode: (bytes) => ({
			key: codec.decode(partitionKey(bytes)),
			startMs: numberAt(bytes, bytes.length - 8),
			endMs: numberAt(bytes, bytes.length - 16)
		})
	};
}
function keyBefore(timeBytes) {
	return (bytes) => {
		if (bytes.length >= timeBytes) return bytes.slice(0, bytes.length - timeBytes);
		throw new MalformedBytesError(`a windowed key has at least ${timeBytes} bytes, not ${bytes.length}`);
	};
}
// packages/libraries/streams/src/windows/windowed-table.ts
function windowedTable(flow, aggregation, shape, open) {
	const { kind, store: name, value } = aggregation;
	flow.graph.claim("store", name, NAME_THE_STORE);
	const codecs = {
		key: needed(flow.key, "key", name),
		value
	};
	const [encodeKey, encode] = [encoderOf(name, codecs.key), encoderOf(name, value)];
	const decode = decoderOf(name, value, "state");
	const read = (stamped) => stamped ? unstamp(stamped, decode) : ABSENT;
	const spec = {
		name,
		layout: layoutOf(shape.layout, aggregation),
		isOrdered: true,
		reader: readerOf(shape, codecs)
	};
	let isOldNeeded = false;
	const lookups = perTask(() => ({ find: () => ABSENT }));
	return {
		...extend(flow, {
			kind,
			stores: [spec]
		}, (next, task) => {
			const store = new TimeStore(new StoreAccess(task, name), shape);
			const { receive, lookup } = open({
				store,
				streamTime: new StoredNumber(store.access, "stream-time"),
				codecs,
				encodeKey,
				stamp: (result, timestamp) => result === null ? void 0 : pack(timestamp, encode(result)),
				read,
				next,
				isOldNeeded,
				countLate: () => task.host.onDropped(name, "late")
			});
			lookups(task).find = lookup ?? ((key) => read(store.get({
				key: encodeKey(key.key),
				...shape.placeOf(key)
			})));
			return receive;
		}),
		key: shape.codec(codecs.key),
		value,
		anchor: name,
		closeDelayMs: shape.closeDelayMs,
		lookup(task) {
			const opened = lookups(task);
			return (key) => opened.find(key);
		},
		needOld() {
			isOldNeeded = true;
		}
	};
}
function readerOf(shape, codecs) {
	const entryOf = (place, value) => ({
		key: codecs.key.decode(place.key),
		window: shape.windowAt(place),
		...unstamp(value, (bytes) => codecs.value.decode(bytes))
	});
	return {
		partitionKey: (text) => keyOfText(codecs.key, text),
		read(store, { key: text, fromMs = 0, toMs = Number.POSITIVE_INFINITY }, countMax) {
			const key = keyOfText(codecs.key, text);
			const range = {
				key,
				fromMs: Math.max(0, shape.earliestAt(Math.ceil(fromMs))),
				toMs: Number.MAX_SAFE_INTEGER - 1
			};
			const found = [];
			for (const { value, ...place } of timeEntries(store, shape.segmentMs, range)) {
				if (found.length >= countMax || shape.windowAt(place).startMs > toMs) break;
				found.push(entryOf({
					key,
					...place
				}, value));
			}
			return found;
		},
		decode(storeKey, value, { fromMs = 0, toMs = Number.POSITIVE_INFINITY } = {}) {
			const place = parseTimeKey(storeKey);
			return place && place.timeMs >= shape.earliestAt(fromMs) && shape.windowAt(place).startMs <= toMs ? entryOf(place, value) : void 0;
		}
	};
}
// packages/libraries/streams/src/windows/hopping.ts
function aggregateHopping(flow, { sizeMs, advanceMs, graceMs, keepMs }, aggregation) {
	const shape = {
		layout: sizeMs === advanceMs ? `window:tumbling:${sizeMs}` : `window:hopping:${sizeMs}:${advanceMs}`,
		segmentMs: advanceMs,
		retentionMs: sizeMs + graceMs,
		keepMs,
		closeDelayMs: graceMs,
		codec: (key) => windowed(key, sizeMs),
		placeOf: ({ startMs }) => ({
			timeMs: startMs,
			detail: 0
		}),
		windowAt: ({ timeMs }) => ({
			startMs: timeMs,
			endMs: timeMs + sizeMs
		}),
		earliestAt: (timeMs) => timeMs - sizeMs + 1
	};
	return windowedTable(byKey(flow, aggregation.store), aggregation, shape, (state) => {
		const { store, streamTime, next, isOldNeeded } = state;
		const cache = new ObjectCache(store.access, state.codecs, (key, timeMs) => store.storeKey({
			key,
			timeMs,
			detail: 0
		}));
		return {
			lookup: ({ key, startMs }) => startMs < store.oldestMs ? ABSENT : cache.entry(key, startMs),
			receive(key, value, timestamp) {
				const closedThroughMs = streamTime.raise(timestamp) - graceMs;
				const firstMs = Math.floor(Math.max(0, timestamp - sizeMs + advanceMs) / advanceMs) * advanceMs;
				if (firstMs + sizeMs <= closedThroughMs) state.countLate();
				for (let startMs = firstMs; startMs <= timestamp; startMs += advanceMs) {
					const endMs = startMs + sizeMs;
					if (endMs <= closedThroughMs) continue;
					const row = cache.entry(key, startMs);
					const old = isOldNeeded ? cache.copy(row) : null;
					const resultTimestamp = row.value === null ? timestamp : Math.max(timestamp, row.timestamp);
					const result = aggregation.add(row.value, value, key);
					if (row.value === null) store.noteWrite(startMs);
					cache.set(row, result, resultTimestamp);
					next({
						key,
						startMs,
						endMs
					}, result, resultTimestamp, old);
				}
			}
		};
	});
}
// packages/libraries/streams/src/windows/sessions.ts
const SEGMENT_MS_MIN = 6e4;
function aggregateSessions(flow, { gapMs, graceMs, keepMs }, aggregation) {
	const { merge, store: name } = aggregation;
	if (merge === void 0) throw new TopologyError(`${name} needs the option 'merge', which combines two sessions`);
	const shape = {
		layout: `window:session:${gapMs}`,
		segmentMs: Math.max(2 * gapMs, SEGMENT_MS_MIN),
		retentionMs: gapMs + graceMs,
		keepMs,
		closeDelayMs: gapMs + graceMs,
		codec: sessionWindowed,
		placeOf: ({ startMs, endMs }) => ({
			timeMs: endMs,
			detail: startMs
		}),
		windowAt: ({ timeMs, detail }) => ({
			startMs: detail,
			endMs: timeMs
		}),
		earliestAt: (timeMs) => timeMs
	};
	return windowedTable(byKey(flow, name), aggregation, shape, (state) => ({ receive(key, value, timestamp) {
		const { store, read, next } = state;
		const openFromMs = state.streamTime.raise(timestamp) - shape.closeDelayMs;
		const keyBytes = state.encodeKey(key);
		const fromMs = timestamp - gapMs;
		const near = [];
		for (const session of store.entries({
			key: keyBytes,
			fromMs,
			toMs: Number.POSITIVE_INFINITY
		})) {
			if (session.detail > timestamp + gapMs) break;
			near.push(session);
		}
		const startMs = Math.min(timestamp, near[0]?.detail ?? timestamp);
		const endMs = Math.max(timestamp, near.at(-1)?.timeMs ?? timestamp);
		if (endMs < openFromMs) return state.countLate();
		let aggregate = null;
		let old = null;
		for (const { timeMs, detail, value: previous } of near) {
			const merged = read(previous).value;
			if (merged !== null) aggregate = merge(aggregate, merged, key);
			store.replace({
				key: keyBytes,
				timeMs,
				detail
			}, {
				previous,
				next: void 0
			});
			const removed = state.isOldNeeded ? read(previous).value : null;
			if (startMs === endMs) old = removed;
			else next({
				key,
				startMs: detail,
				endMs: timeMs
			}, null, timeMs, removed);
		}
		const result = aggregation.add(aggregate, value, key);
		const place = {
			key: keyBytes,
			timeMs: endMs,
			detail: startMs
		};
		store.replace(place, {
			previous: void 0,
			next: state.stamp(result, endMs)
		});
		next({
			key,
			startMs,
			endMs
		}, result, endMs, old);
	} }));
}
// packages/libraries/streams/src/windows/sliding.ts
function aggregateSliding(flow, windows, aggregation) {
	const { sizeMs, graceMs, keepMs } = windows;
	const shape = {
		layout: `window:sliding:${sizeMs}`,
		segmentMs: 2 * sizeMs,
		retentionMs: 2 * sizeMs + graceMs,
		keepMs,
		closeDelayMs: graceMs,
		codec: (key) => windowed(key, sizeMs),
		placeOf: ({ startMs }) => ({
			timeMs: startMs,
			detail: 0
		}),
		windowAt: ({ timeMs }) => ({
			startMs: timeMs,
			endMs: timeMs + sizeMs
		}),
		earliestAt: (timeMs) => timeMs - sizeMs
	};
	return windowedTable(byKey(keepValued(flow, aggregation.store), aggregation.store), aggregation, shape, (state) => ({ receive(key, value, timestamp) {
		const openFromMs = state.streamTime.raise(timestamp) - graceMs;
		if (Math.max(timestamp, sizeMs) < openFromMs) state.countLate();
		if (timestamp + sizeMs < openFromMs) return;
		const add = (aggregate) => aggregation.add(aggregate, value, key);
		slide(state, {
			key,
			timestamp,
			add
		}, {
			sizeMs,
			openFromMs
		});
	} }));
}
function slide(state, record, { sizeMs, openFromMs }) {
	const { timestamp } = record;
	const key = state.encodeKey(record.key);
	const write = (startMs, value, latestMs, previous) => {
		state.store.replace({
			key,
			timeMs: startMs,
			detail: 0
		}, {
			previous,
			next: state.stamp(value, latestMs)
		});
		const old = state.isOldNeeded ? state.read(previous).value : null;
		state.next({
			key: record.key,
			startMs,
			endMs: startMs + sizeMs
		}, value, latestMs, old);
	};
	const addTo = (startMs, base) => {
		if (startMs + sizeMs < openFromMs) return;
		const before = state.read(base?.value);
		const previous = base?.timeMs === startMs ? base.value : void 0;
		write(startMs, record.add(before.value), Math.max(timestamp, before.timestamp), previous);
	};
	const leftStartMs = Math.max(0, timestamp - sizeMs);
	const near = [];
	for (const window of state.store.entries({
		key,
		fromMs: timestamp - 2 * sizeMs,
		toMs: timestamp + 1,
		isReversed: true
	})) {
		near.push(window);
		if (window.timeMs < leftStartMs) break;
	}
	const inner = near.filter(({ timeMs }) => timeMs > leftStartMs && timeMs <= timestamp);
	const left = near.find(({ timeMs }) => timeMs === leftStartMs);
	const earlier = near.find(({ timeMs }) => timeMs < leftStartMs);
	const previousMs = [earlier, left].flatMap((it) => it ? [latestOf(it)] : []).find((time) => time < timestamp);
	const exists = (startMs) => near.some(({ timeMs }) => timeMs === startMs);
	const openPreviousRight = () => {
		if (previousMs === void 0 || previousMs + 1 + sizeMs < timestamp || exists(previousMs + 1)) return;
		addTo(previousMs + 1);
	};
	const openRight = (base) => {
		if (base === void 0 || latestOf(base) <= timestamp || exists(timestamp + 1)) return;
		write(timestamp + 1, state.read(base.value).value, latestOf(base));
	};
	if (timestamp < sizeMs) {
		for (const window of inner.toReversed()) addTo(window.timeMs, window);
		openRight(inner[0] ?? left);
		openPreviousRight();
		addTo(0, left);
		return;
	}
	for (const window of inner) addTo(window.timeMs, window);
	if (left !== void 0) addTo(leftStartMs, left);
	if (left !== void 0 && latestOf(left) >= timestamp) return;
	openPreviousRight();
	if (left === void 0) addTo(leftStartMs, previousMs !== void 0 && previousMs >= leftStartMs ? earlier : void 0);
	openRight(inner[0]);
}
function latestOf(window) {
	return numberAt(window.value, 0);
}
// packages/libraries/streams/src/dsl/aggregations.ts
function counting(input, options) {
	const { store = `${input.anchor}-count` } = options;
	return {
		kind: "count",
		store,
		value: COUNT_CODEC,
		add: (count) => (count ?? 0n) + 1n,
		merge: (count, other) => (count ?? 0n) + other
	};
}
function reducing(input, reducer, { store = `${input.anchor}-reduce` }) {
	const reduce = guarded(store, reducer);
	const codec = needed(input.value, "value", store);
	const copy = guarded(store, (value) => typeof value === "object" && value !== null ? codec.decode(copyOf(codec.encode(value))) : value);
	return {
		kind: "reduce",
		store,
		value: codec,
		merge: (aggregate, other) => aggregate === null ? other : reduce(aggregate, other) ?? null,
		add(aggregate, value) {
			const result = aggregate === null ? value : reduce(aggregate, value) ?? null;
			return result === value ? copy(value) : result;
		}
	};
}
function aggregating(input, options) {
	const { store = `${input.anchor}-aggregate` } = options;
	if (options.value === void 0) throw new TopologyError(`${store} needs the option 'value': a codec of its results`);
	const initial = guarded(store, options.initial);
	const add = guarded(store, options.add);
	const merge = options.merge && guarded(store, options.merge);
	return {
		kind: "aggregate",
		store,
		value: options.value,
		add: (aggregate, value, key) => add(aggregate ?? initial(), value, key) ?? null,
		merge: merge && ((aggregate, other, key) => merge(aggregate ?? initial(), other, key) ?? null)
	};
}
// packages/libraries/streams/src/joins/foreign-key.ts
const REQUEST = {
	subscribe: 0,
	subscribeQuietly: 1,
	leave: 2,
	leaveAndAnswer: 3
};
const SUBSCRIBED = Uint8Array.of(1);
const AFTER_SUBSCRIBERS = Uint8Array.of(2);
function joinForeign(left, right, selector, unguarded, { value, store = `${left.anchor}-${right.anchor}-join` }) {
	checkSameBuilder(left, right);
	if (value === void 0) throw new TopologyError(`${store} needs the option 'value': a codec of its results`);
	const [select, joiners] = [guarded(store, selector), guardedJoiners(store, unguarded)];
	const [keys, foreignKeys] = [needed(left.key, "key", store), needed(right.key, "key", store)];
	const [encodeKey, encodeForeign] = [encoderOf(store, keys), encoderOf(store, foreignKeys)];
	const requests = internalTopic(`${store}-subscriptions`, foreignKeys, bytes$1());
	const answers = internalTopic(`${store}-responses`, keys, answerCodec(needed(right.value, "value", store)));
	const foreignKeyOf = (row, key) => row === null ? null : select(row, key) ?? null;
	const bytesOf = (foreignKey) => foreignKey === null ? null : encodeForeign(foreignKey);
	left.needOld();
	writeTopic(extend(left, { kind: "subscribe" }, (next, task) => {
		return (key, row, timestamp, old = null) => {
			const [from, to] = [foreignKeyOf(old, key), foreignKeyOf(row, key)];
			const ask = (foreignKey, request) => next(foreignKey, pack(Uint8Array.of(request), encodeKey(key)), timestamp);
			const leaves = from !== null && !isSame$1(bytesOf(from), bytesOf(to));
			if (leaves) ask(from, to === null && !joiners.left ? REQUEST.leaveAndAnswer : REQUEST.leave);
			if (to !== null) ask(to, leaves || joiners.left ? REQUEST.subscribe : REQUEST.subscribeQuietly);
			else if (from === null && row !== null && !joiners.left) task.host.onDropped(store, "no-key");
		};
	}), requests);
	if (joiners.left) writeTopic(within(left, (next) => (key, row, timestamp, old = null) => {
		if (row === null && old === null || foreignKeyOf(row, key) !== null) return;
		next(key, {
			foreignKey: null,
			row: null,
			isQuiet: false
		}, timestamp);
	}), answers);
	left.graph.claim("store", requests.name, NAME_THE_STORE);
	writeTopic(answerRequests(right, requests, keys), answers);
	const results = extend(readComplete(left, answers), {
		kind: `${kindOf(joiners)}Foreign`,
		inputs: [left.outlet.step]
	}, (next, task) => {
		const read = left.lookup(task);
		return (key, { foreignKey, row, isQuiet }, timestamp) => {
			const current = read(key).value;
			if (!isSame$1(foreignKey, bytesOf(foreignKeyOf(current, key)))) return;
			next(key, {
				row: joinRows(joiners, current, row),
				isQuiet
			}, timestamp);
		};
	});
	const kept = {
		kind: "materialize",
		store,
		value
	};
	return storedTable({
		...results,
		key: keys
	}, kept, (before, set, _key, { row, isQuiet }, timestamp) => {
		if (row !== null || before.value !== null || !isQuiet) set(row, timestamp);
	});
}
function answerRequests(right, requests, keys) {
	const { name } = requests;
	const [encodeForeign, decodeKey] = [encoderOf(name, requests.key), decoderOf(name, keys, "deserialization")];
	const asked = readComplete(right, requests);
	const outlet = right.graph.add({
		kind: "respond",
		inputs: [asked.outlet.step, right.outlet.step],
		stores: [{
			name,
			layout: "subscriptions",
			isOrdered: true
		}]
	});
	asked.outlet.attach((task) => {
		const [next, read, subscribers] = [
			outlet.open(task),
			right.lookup(task),
			new StoreAccess(task, name)
		];
		return (key, request, timestamp) => {
			const [kind, leftKey, foreignKey] = [
				request[0],
				request.slice(1),
				encodeForeign(key)
			];
			const stays = kind === REQUEST.subscribe || kind === REQUEST.subscribeQuietly;
			const entry = pack(foreignKey.length, foreignKey, SUBSCRIBED, leftKey);
			const previous = subscribers.get(entry);
			if (stays !== (previous !== void 0)) subscribers.replace(entry, {
				previous,
				next: stays ? SUBSCRIBED : void 0
			});
			if (kind === REQUEST.leave) return;
			const { value: row, timestamp: rowTimestamp } = read(key);
			const isQuiet = kind === REQUEST.subscribeQuietly;
			const answer = stays ? {
				foreignKey,
				row,
				isQuiet
			} : {
				foreignKey: null,
				row: null,
				isQuiet
			};
			next(decodeKey(leftKey), answer, row === null ? timestamp : Math.max(timestamp, rowTimestamp));
		};
	});
	right.outlet.attach((task) => {
		const [next, subscribers] = [outlet.open(task), new StoreAccess(task, name)];
		return (key, row, timestamp) => {
			const foreignKey = encodeForeign(key);
			const start = pack(foreignKey.length, foreignKey, SUBSCRIBED);
			for (const [entry] of scan(subscribers, {
				start,
				end: pack(foreignKey.length, foreignKey, AFTER_SUBSCRIBERS)
			})) next(decodeKey(entry.slice(start.length)), {
				foreignKey,
				row,
				isQuiet: false
			}, timestamp);
		};
	});
	return {
		...asked,
		outlet,
		key: keys,
		value: void 0
	};
}
function readComplete(beside, from) {
	beside.graph.copartition([...beside.origins, from]);
	return keepValued(keepKeyed(readTopic(beside.graph, from, { kind: "stream" }), from.name), from.name);
}
function isSame$1(left, right) {
	return left === null || right === null ? left === right : bytesEqual(left, right);
}
function answerCodec(rows) {
	const keyAt = 11;
	return {
		encode({ foreignKey, row, isQuiet }) {
			return pack(Uint8Array.of(Number(foreignKey !== null), Number(row !== null), Number(isQuiet)), foreignKey?.length ?? 0, foreignKey ?? NO_BYTES, isPresent(row) ? rows.encode(row) : NO_BYTES);
		},
		decode(encoded) {
			const rowAt = keyAt + numberAt(encoded, 3);
			if (!(rowAt <= encoded.length)) throw new MalformedBytesError("not an answer to a subscription");
			return {
				foreignKey: encoded[0] ? encoded.slice(keyAt, rowAt) : null,
				row: encoded[1] ? rows.decode(encoded.subarray(rowAt)) : null,
				isQuiet: encoded[2] === 1
			};
		}
	};
}
// packages/libraries/streams/src/joins/table-table.ts
function joinTables(left, right, unguarded) {
	const { graph } = left;
	const kind = kindOf(unguarded);
	const name = labelOf(left, kind);
	const key = commonKey(name, left, right);
	const joiners = guardedJoiners(name, unguarded);
	const origins = [...left.origins, ...right.origins];
	graph.copartition(origins);
	const outlet = graph.add({
		kind,
		inputs: [left.outlet.step, right.outlet.step]
	});
	let isOldNeeded = false;
	const attach = ([own, other], standsAlone, join) => {
		own.needOld();
		own.outlet.attach((task) => {
			const [next, read] = [outlet.open(task), other.lookup(task)];
			return (rowKey, value, timestamp, old = null) => {
				const { value: row, timestamp: rowTimestamp } = read(rowKey);
				if (row === null && !(standsAlone && (value !== null || old !== null))) return;
				const resultTimestamp = row === null ? timestamp : Math.max(timestamp, rowTimestamp);
				next(rowKey, join(value, row), resultTimestamp, isOldNeeded ? join(old, row) : null);
			};
		});
	};
	attach([left, right], joiners.left !== void 0, (own, other) => joinRows(joiners, own, other));
	attach([right, left], joiners.right !== void 0, (own, other) => joinRows(joiners, other, own));
	return {
		graph,
		outlet,
		key,
		value: void 0,
		origins,
		isRekeyed: false,
		anchor: `${left.anchor}-${right.anchor}-join`,
		closeDelayMs: left.closeDelayMs === void 0 ? right.closeDelayMs : Math.max(left.closeDelayMs, right.closeDelayMs ?? 0),
		needOld() {
			isOldNeeded = true;
		},
		lookup(task) {
			const [readLeft, readRight] = [left.lookup(task), right.lookup(task)];
			return (rowKey) => {
				const rows = [readLeft(rowKey), readRight(rowKey)];
				const value = joinRows(joiners, rows[0].value, rows[1].value);
				if (value === null) return ABSENT;
				return {
					value,
					timestamp: Math.max(...rows.map((row) => row.value === null ? -1 : row.timestamp))
				};
			};
		}
	};
}
// packages/libraries/streams/src/windows/suppress.ts
function suppress(table, name) {
	const { closeDelayMs } = table;
	if (closeDelayMs === void 0) throw new TopologyError(`${name} needs a table that windowedBy() has produced`);
	table.graph.claim("store", name, NAME_THE_STORE);
	const [keys, values] = [needed(table.key, "key", name), needed(table.value, "value", name)];
	const [encodeKey, decodeKey] = [encoderOf(name, keys), decoderOf(name, keys, "state")];
	const [encode, decode] = [encoderOf(name, values), decoderOf(name, values, "state")];
	const queueOf = perTask((task) => new TimeQueue(new StoreAccess(task, name)));
	const closed = extend(table, {
		kind: "suppress",
		stores: [{
			name,
			layout: "suppress",
			isOrdered: true
		}]
	}, (next, task) => {
		const queue = queueOf(task);
		const streamTime = new StoredNumber(new StoreAccess(task, name), "stream-time");
		return (key, value, timestamp) => {
			queue.set(key.endMs, encodeKey(key), value === null ? void 0 : pack(timestamp, encode(value)));
			const throughMs = streamTime.raise(timestamp) - closeDelayMs;
			for (let due = queue.due(throughMs); due !== void 0; due = queue.due(throughMs)) {
				queue.set(due.timeMs, due.id, void 0);
				const [window, result] = [decodeKey(due.id), unstamp(due.value, decode)];
				task.attempt(void 0, () => next(window, result.value, result.timestamp, null));
			}
		};
	});
	return {
		...table,
		outlet: closed.outlet,
		anchor: name,
		needOld: () => void 0,
		lookup(task) {
			const [read, queue] = [table.lookup(task), queueOf(task)];
			return (key) => queue.get(key.endMs, encodeKey(key)) === void 0 ? read(key) : ABSENT;
		}
	};
}
// packages/libraries/streams/src/dsl/table.ts
var Table = class Table {
	flow;
	#streamOf;
	constructor(flow, streamOf) {
		this.flow = flow;
		this.#streamOf = streamOf;
	}
	filter(predicate) {
		const matches = guarded(labelOf(this.flow, "filter"), predicate);
		const view = tableView(this.flow, "filter", (value, key) => matches(value, key) ? value : null);
		return this.#table({
			...view,
			value: this.flow.value
		});
	}
	mapValues(mapper) {
		return this.#table(tableView(this.flow, "mapValues", guarded(labelOf(this.flow, "mapValues"), mapper)));
	}
	withCodecs({ value }) {
		return this.#table({
			...this.flow,
			value
		});
	}
	materialize({ store = `${this.flow.anchor}-view` } = {}) {
		return this.#table({
			...latestValues(this.flow, "materialize", store),
			closeDelayMs: this.flow.closeDelayMs
		});
	}
	groupBy(selector, key) {
		const { flow } = this;
		const choose = guarded(labelOf(flow, "groupBy"), selector);
		const grouping = {
			key,
			select: (value, rowKey) => choose(value, rowKey) ?? null
		};
		return {
			count: (options = {}) => {
				const aggregation = {
					...counting(flow, options),
					subtract: (count) => count - 1n
				};
				return this.#table(aggregateTable({
					...flow,
					value: narrowed(PRESENCE)
				}, grouping, aggregation));
			},
			reduce: (options) => {
				const aggregation = reducing({
					...flow,
					value: narrowed(flow.value)
				}, options.add, options);
				const subtract = guarded(aggregation.store, (sum, value) => options.subtract(sum, value) ?? null);
				return this.#table(aggregateTable(flow, grouping, {
					...aggregation,
					subtract
				}));
			},
			aggregate: (options) => {
				const aggregation = aggregating(flow, options);
				const { add: subtract } = aggregating(flow, {
					...options,
					add: options.subtract
				});
				return this.#table(aggregateTable(flow, grouping, {
					...aggregation,
					subtract
				}));
			}
		};
	}
	join(other, joiner) {
		return this.#table(joinTables(this.flow, other.flow, { both: joiner }));
	}
	leftJoin(other, joiner) {
		return this.#table(joinTables(this.flow, other.flow, {
			both: joiner,
			left: joiner
		}));
	}
	outerJoin(other, joiner) {
		return this.#table(joinTables(this.flow, other.flow, {
			both: joiner,
			left: joiner,
			right: joiner
		}));
	}
	joinForeign(other, selector, joiner, options) {
		return this.#table(joinForeign(this.flow, other.flow, selector, { both: joiner }, options));
	}
	leftJoinForeign(other, selector, joiner, options) {
		return this.#table(joinForeign(this.flow, other.flow, selector, {
			both: joiner,
			left: joiner
		}, options));
	}
	suppress({ store = `${this.flow.anchor}-suppress` } = {}) {
		return this.#table(suppress(this.flow, store));
	}
	toStream({ updates = "each" } = {}) {
		return this.#streamOf(updates === "latest" ? latestUpdates(this.flow) : this.flow);
	}
	to(topic, options = {}) {
		writeTopic(this.#table({
			...this.flow,
			value: topic.value
		}).toStream(options).flow, topic);
	}
	#table(flow) {
		return new Table(flow, this.#streamOf);
	}
};
// packages/libraries/streams/src/dsl/grouped.ts
function groupedStream(flow, streamOf) {
	const aggregations = (aggregate) => ({
		count: (options = {}) => new Table(aggregate({
			...flow,
			value: PRESENCE
		}, counting(flow, options)), streamOf),
		reduce: (reducer, options = {}) => new Table(aggregate(flow, reducing(flow, reducer, options)), streamOf),
		aggregate: (options) => new Table(aggregate(flow, aggregating(flow, options)), streamOf)
	});
	return {
		...aggregations(aggregateStream),
		windowedBy: (windows) => aggregations(inWindows(windows))
	};
}
function inWindows(windows) {
	switch (windows.kind) {
		case "hopping": return (flow, aggregation) => aggregateHopping(flow, windows, aggregation);
		case "sliding": return (flow, aggregation) => aggregateSliding(flow, windows, aggregation);
		case "session": return (flow, aggregation) => aggregateSessions(flow, windows, aggregation);
		default: return unreachable(windows);
	}
}
// packages/libraries/streams/src/dsl/stream.ts
var Stream = class Stream {
	flow;
	constructor(flow) {
		this.flow = flow;
	}
	filter(predicate) {
		return passingStep(this.flow, "filter", predicate, (matches, next) => (key, value, timestamp) => {
			if (matches(value, key)) next(key, value, timestamp);
		});
	}
	peek(action) {
		return passingStep(this.flow, "peek", action, (act, next) => (key, value, timestamp) => {
			act(value, key);
			next(key, value, timestamp);
		});
	}
	foreach(action) {
		callingStep(this.flow, "foreach", action, (act) => (key, value) => act(value, key));
	}
	mapValues(mapper) {
		const flow = callingStep(this.flow, "mapValues", mapper, (map, next) => (key, value, timestamp) => {
			next(key, map(value, key), timestamp);
		});
		return new Stream({
			...flow,
			key: this.flow.key
		});
	}
	flatMapValues(mapper) {
		const all = (value, key) => listOf(mapper(value, key));
		const flow = callingStep(this.flow, "flatMapValues", all, (map, next) => (key, value, timestamp) => {
			for (const result of map(value, key)) next(key, result, timestamp);
		});
		return new Stream({
			...flow,
			key: this.flow.key
		});
	}
	selectKey(selector) {
		const flow = callingStep(this.flow, "selectKey", selector, (select, next) => (key, value, timestamp) => {
			next(select(value, key), value, timestamp);
		});
		return new Stream({
			...flow,
			value: this.flow.value,
			isRekeyed: true
		});
	}
	map(mapper) {
		const one = (value, key) => checkedPair(mapper(value, key));
		const flow = callingStep(this.flow, "map", one, (map, next) => (key, value, timestamp) => {
			const pair = map(value, key);
			next(pair[0], pair[1], timestamp);
		});
		return new Stream({
			...flow,
			isRekeyed: true
		});
	}
	flatMap(mapper) {
		const all = (value, key) => listOf(mapper(value, key)).map(checkedPair);
		const flow = callingStep(this.flow, "flatMap", all, (map, next) => (key, value, timestamp) => {
			for (const pair of map(value, key)) next(pair[0], pair[1], timestamp);
		});
		return new Stream({
			...flow,
			isRekeyed: true
		});
	}
	branch(...predicates) {
		const choose = guarded(labelOf(this.flow, "branch"), (value, key) => {
			const index = predicates.findIndex((matches) => matches(value, key));
			return index < 0 ? predicates.length : index;
		});
		const { graph, outlet: input } = this.flow;
		const { step } = graph.add({
			kind: "branch",
			inputs: [input.step]
		});
		const outlets = Array.from({ length: predicates.length + 1 }, () => graph.outletOf(step));
		input.attach((task) => {
			const branches = outlets.map((outlet) => outlet.open(task));
			return (key, value, timestamp) => branches[choose(value, key)]?.(key, value, timestamp);
		});
		return outlets.map((outlet) => new Stream({
			...this.flow,
			outlet
		}));
	}
	merge(other) {
		const [left, right] = [this.flow, other.flow];
		checkSameBuilder(left, right);
		const outlet = left.graph.add({
			kind: "merge",
			inputs: [left.outlet.step, right.outlet.step]
		});
		for (const flow of [left, right]) flow.outlet.attach((task) => outlet.open(task));
		return new Stream({
			graph: left.graph,
			outlet,
			key: left.key ?? right.key,
			value: left.value ?? right.value,
			origins: [...left.origins, ...right.origins],
			isRekeyed: left.isRekeyed || right.isRekeyed || encodeDifferently(left.key, right.key),
			anchor: [.../* @__PURE__ */ new Set([left.anchor, right.anchor])].sort().join("-")
		});
	}
	withCodecs(codecs) {
		const { key = this.flow.key, value = this.flow.value } = codecs;
		const isRekeyed = this.flow.isRekeyed || encodeDifferently(key, this.flow.key);
		return new Stream({
			...this.flow,
			key,
			value,
			isRekeyed
		});
	}
	repartition(options = {}) {
		return new Stream(repartition(this.flow, options.name ?? this.flow.anchor, options.partitions));
	}
	to(topic) {
		writeTopic(this.flow, topic);
	}
	toTable({ store = `${this.flow.anchor}-table` } = {}) {
		return new Table(latestValues(byKey(withNulls(this.flow), store), "toTable", store), streamOf);
	}
	groupByKey() {
		const { flow } = this;
		return groupedStream({
			...within(flow, (next) => (key, value, timestamp) => next(key ?? null, value, timestamp)),
			key: narrowed(flow.key),
			value: flow.value
		}, streamOf);
	}
	groupBy(selector, key) {
		const { flow } = this.selectKey((value, oldKey) => selector(value, oldKey) ?? null);
		return groupedStream({
			...flow,
			key
		}, streamOf);
	}
	join(other, joiner, options) {
		return new Stream(joinStreams(withNulls(this.flow), withNulls(other.flow), { both: joiner }, options));
	}
	leftJoin(other, joiner, options) {
		return new Stream(joinStreams(withNulls(this.flow), withNulls(other.flow), {
			both: joiner,
			left: joiner
		}, options));
	}
	outerJoin(other, joiner, options) {
		const joiners = {
			both: joiner,
			left: joiner,
			right: joiner
		};
		return new Stream(joinStreams(withNulls(this.flow), withNulls(other.flow), joiners, options));
	}
	joinTable(table, joiner, options = {}) {
		return new Stream(joinStreamTable(withNulls(this.flow), table.flow, { both: joiner }, options.name));
	}
	leftJoinTable(table, joiner, options = {}) {
		return new Stream(joinStreamTable(withNulls(this.flow), table.flow, {
			both: joiner,
			left: joiner
		}, options.name));
	}
	joinGlobal(table, selector, joiner) {
		return new Stream(joinStreamGlobal(this.flow, table, selector, { both: joiner }));
	}
	leftJoinGlobal(table, selector, joiner) {
		return new Stream(joinStreamGlobal(this.flow, table, selector, {
			both: joiner,
			left: joiner
		}));
	}
	process(processor, options = {}) {
		return new Stream(processWith(this.flow, processor, options));
	}
};
function callingStep(flow, kind, run, open) {
	const checked = guarded(labelOf(flow, kind), run);
	return extend(flow, { kind }, (next) => open(checked, next));
}
function passingStep(flow, kind, run, open) {
	return new Stream({
		...flow,
		outlet: callingStep(flow, kind, run, open).outlet
	});
}
function streamOf(flow) {
	return new Stream(flow);
}
function listOf(values) {
	return Array.isArray(values) ? values : [...values];
}
function checkedPair(pair) {
	if (Array.isArray(pair) && pair.length === 2) return pair;
	throw new TypeError("the function must return [key, value]");
}
// packages/libraries/streams/src/dsl/builder.ts
var Builder = class {
	#graph = new Graph();
	#cacheBytesMax;
	constructor({ cacheBytesMax = 32 * 2 ** 20 } = {}) {
		if (!(Number.isSafeInteger(cacheBytesMax) && cacheBytesMax >= 0)) throw new TopologyError(`cacheBytesMax must be a whole number of at least 0, not ${cacheBytesMax}`);
		this.#cacheBytesMax = cacheBytesMax;
	}
	stream(from, { timestamp, tombstones } = {}) {
		const flow = readTopic(this.#graph, from, {
			kind: "stream",
			timestamp
		});
		return new Stream(tombstones ? flow : keepValued(flow, from.name));
	}
	table(from, options = {}) {
		const { store = from.name, timestamp } = options;
		return new Table(latestValues(keepKeyed(readTopic(this.#graph, from, {
			kind: "table",
			timestamp
		}), store), "materialize", store), streamOf);
	}
	globalTable(from, { store = from.name } = {}) {
		return globalTable(this.#graph, from, store);
	}
	describe() {
		return describeSteps(this.#graph.steps);
	}
	build() {
		return buildTopology(this.#graph, this.#cacheBytesMax);
	}
	async run(options) {
		return await runTopology(this.build(), options);
	}
};
function streams(options) {
	return new Builder(options);
}
// packages/libraries/streams/src/testing/test-driver.ts
const ROUNDS_MAX = 1e4;
var TestDriver = class {
	dropped = {
		late: 0,
		"no-key": 0,
		"no-value": 0,
		"no-timestamp": 0
	};
	#topology;
	#options;
	#counts;
	#stores = /* @__PURE__ */ new Map();
	#running = [];
	#unread = /* @__PURE__ */ new Map();
	#offsets = /* @__PURE__ */ new Map();
	#queue = [];
	#wallClockMs;
	constructor(topology, options = {}) {
		this.#topology = topology;
		this.#options = options;
		this.#wallClockMs = options.wallClockMs ?? 0;
		const sources = topology.subtopologies.flatMap((it) => it.sources);
		const declared = (name) => sources.find((it) => it.name === name)?.partitions;
		this.#counts = partitionCounts(topology, (name) => declared(name) ?? options.partitions ?? 1);
		for (const subtopology of [...topology.globals, ...topology.subtopologies]) {
			const isGlobal = topology.globals.includes(subtopology);
			const count = isGlobal ? 1 : Math.max(...subtopology.sources.map((source) => this.#countOf(source)));
			for (let partition = 0; partition < count; partition++) this.#running.push({
				subtopology,
				partition,
				isGlobal,
				task: subtopology.createTask(this.#host(partition, -1))
			});
		}
	}
	pipe(topic, records) {
		if (!this.#running.some(({ subtopology }) => sourceOf(subtopology, topic))) throw new TopologyError(`the topology does not read topic ${topic.name}`);
		for (const { key, value, timestamp = this.#wallClockMs, headers = [], partition } of "value" in records ? [records] : records) {
			const keyBytes = key === null || key === void 0 ? null : topic.key.encode(key);
			const valueBytes = value === null || value === void 0 ? null : topic.value.encode(value);
			const partitionKey = keyBytes === null ? void 0 : topic.key.partitionKey?.(keyBytes);
			this.#append(topic, {
				key: keyBytes,
				value: valueBytes,
				timestamp,
				headers,
				partitionKey
			}, partition);
			this.#settle({ commits: false });
		}
		this.#settle({ commits: true });
	}
	read(topic) {
		if (!this.#topology.subtopologies.some(({ sinks }) => sinks.some((sink) => isSame(sink, topic)))) throw new TopologyError(`the topology does not write topic ${topic.name}`);
		return (this.#unread.get(topic.name)?.splice(0) ?? []).map(({ key, value, topic: name, partition, offset, timestamp, headers }) => ({
			topic: name,
			partition,
			offset,
			timestamp,
			key: key === null ? null : topic.key.decode(key),
			value: value === null ? null : topic.value.decode(value),
			headers
		}));
	}
	store(name, query) {
		const reader = this.#running.flatMap((it) => it.subtopology.stores).find((it) => it.name === name)?.reader;
		if (reader === void 0) throw new TopologyError(`the topology has no store ${name} that can be queried`);
		return [...this.#stores.get(name)?.values() ?? []].flatMap((store) => query === void 0 ? store.range({}, Number.POSITIVE_INFINITY).flatMap(([key, value]) => reader.decode(key, value) ?? []) : reader.read(store, query, Number.POSITIVE_INFINITY));
	}
	advanceWallClock(by) {
		this.#wallClockMs += durationMs("the step of the clock", by);
		for (const { task } of this.#running) task.punctuate();
		this.#settle({ commits: true });
	}
	restart() {
		for (const running of this.#running) {
			running.task.close();
			running.task = running.subtopology.createTask(this.#host(running.partition, running.task.streamTimeMs));
		}
	}
	[Symbol.dispose]() {
		for (const { task } of this.#running.splice(0)) task.close();
	}
	#host(partition, streamTimeMs) {
		return {
			partition,
			streamTimeMs,
			wallClockMs: () => this.#wallClockMs,
			store: (name) => {
				const isGlobal = this.#topology.globals.some(({ stores }) => stores.some((store) => store.name === name));
				return getOrCreate(getOrCreate(this.#stores, name, () => /* @__PURE__ */ new Map()), isGlobal ? 0 : partition, () => new MemoryStore());
			},
			send: (topic, output) => {
				const message = this.#append(topic, output);
				if (!topic.isInternal) getOrCreate(this.#unread, topic.name, () => []).push(message);
			},
			onBadRecord: (bad) => {
				if (this.#options.onBadRecord === void 0) throw bad.error;
				this.#options.onBadRecord(bad);
			},
			onDropped: (_step, reason) => void this.dropped[reason]++
		};
	}
	#countOf({ name, partitions }) {
		return this.#counts.get(name) ?? partitions ?? this.#options.partitions ?? 1;
	}
	#append(topic, { key, value, timestamp, headers, partitionKey }, chosen) {
		const count = this.#countOf(topic);
		const partition = chosen ?? (key === null ? 0 : partitionOfKey(partitionKey ?? key, count));
		if (!(Number.isInteger(partition) && partition >= 0 && partition < count)) throw new TopologyError(`topic ${topic.name} has no partition ${partition}`);
		const place = `${topic.name}/${partition}`;
		const offset = this.#offsets.get(place) ?? 0n;
		this.#offsets.set(place, offset + 1n);
		const message = {
			topic: topic.name,
			partition,
			offset,
			timestamp,
			key,
			value,
			headers
		};
		this.#queue.push({
			topic,
			message
		});
		return message;
	}
	#settle({ commits }) {
		for (let round = 0; round < ROUNDS_MAX; round++) {
			if (commits && this.#queue.length === 0) for (const { task } of this.#running) task.flush();
			const queue = this.#queue;
			if (queue.length === 0) return;
			this.#queue = [];
			for (const { topic, message } of queue) for (const { subtopology, partition, isGlobal, task } of this.#running) {
				const source = isGlobal || partition === message.partition ? sourceOf(subtopology, topic) : void 0;
				if (source !== void 0) task.process(source, message);
			}
		}
		const { name } = present(this.#queue[0], "a record").topic;
		throw new TopologyError(`records still circle through topic ${name} after ${ROUNDS_MAX} rounds`);
	}
};
function sourceOf({ sources }, topic) {
	return sources.find((source) => isSame(source, topic));
}
function isSame(left, right) {
	return left.name === right.name && left.isInternal === right.isInternal;
}
// packages/libraries/streams/src/windows/windows.ts
const OVERLAP_MAX = 1e4;
function tumbling(size, options = {}) {
	return hopping(size, {
		...options,
		advance: size
	});
}
function hopping(size, options) {
	const sizeMs = durationMs("the size of a window", size, 1);
	const advanceMs = durationMs("advance", options.advance, 1);
	if (advanceMs > sizeMs || sizeMs > advanceMs * OVERLAP_MAX) throw new TopologyError(`the size of a window must be 1 to ${OVERLAP_MAX} times its advance`);
	return {
		kind: "hopping",
		sizeMs,
		advanceMs,
		...closing(options)
	};
}
function sliding(size, options = {}) {
	return {
		kind: "sliding",
		sizeMs: durationMs("the size of a window", size, 1),
		...closing(options)
	};
}
function sessions(gap, options = {}) {
	return {
		kind: "session",
		gapMs: durationMs("the gap of sessions", gap, 1),
		...closing(options)
	};
}
function closing({ grace = 0, keep = 0 }) {
	return {
		graceMs: durationMs("grace", grace),
		keepMs: durationMs("keep", keep)
	};
}
export { BadRecordError, JobQueue, LocalStateDirectory, QueryError, StateCorruptError, TestDriver, TopologyError, applicationLag, assert, byteLength, bytes, describeApplication, float64, hopping, int32, int64, json, keyValueStore, listApplicationIds, planReset, randomUuid, resetApplication, runTopology, sessionWindowed, sessions, sliding, streams, string, topic, tumbling, utf8Encode, windowed };
