// packages/foundation/base/src/assert.ts
var InvariantError = class extends Error {
	name = "InvariantError";
};
function assert(condition, mustHold, state) {
	if (!condition) throw new InvariantError(state ? `${mustHold}: ${describe(state)}` : mustHold);
}
function present(value, what) {
	assert(value !== void 0 && value !== null, `${what} is present`);
	return value;
}
function unreachable(value) {
	throw new InvariantError(`every case is handled, but not ${describe({ value })}`);
}
function describe(state) {
	return Object.entries(state).map(([name, value]) => `${name}=${typeof value === "object" ? JSON.stringify(value) : String(value)}`).join(" ");
}
// packages/foundation/base/src/address.ts
const PORT_MAX = 65535;
function parseAddress(address) {
	const match = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(address);
	const host = match?.[1] ?? match?.[2];
	assert(match !== null && host !== void 0, "an address is host:port", { address });
	return {
		host,
		port: Number(match[3])
	};
}
function isDialable(address) {
	const port = /^(?:\[[\w:.%-]{1,255}\]|[^\s\p{C}:/?#@[\]]{1,255}):(\d{1,5})$/u.exec(address)?.[1];
	return port !== void 0 && Number(port) <= PORT_MAX;
}
function formatAddress({ host, port }) {
	return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}
function dialAddress(address) {
	const { host, port } = parseAddress(address);
	return formatAddress({
		host: host === "localhost" ? "127.0.0.1" : host,
		port
	});
}
function isIpAddress(text) {
	return text.includes(":") ? isIpv6(text) : isIpv4(text);
}
function isLoopback(host) {
	return host === "localhost" || host === "::1" || isIpv4(host) && host.startsWith("127.");
}
function isIpv4(text) {
	const parts = text.split(".");
	return parts.length === 4 && parts.every((part) => /^(?:0|[1-9]\d{0,2})$/.test(part) && Number(part) <= 255);
}
function isIpv6(text) {
	const halves = text.split("::");
	const groups = halves.flatMap((half) => half === "" ? [] : half.split(":"));
	const last = groups.at(-1) ?? "";
	const isMixed = last.includes(".");
	if (isMixed && (!isIpv4(last) || text.endsWith("::"))) return false;
	const hex = isMixed ? groups.slice(0, -1) : groups;
	if (halves.length > 2 || !hex.every((group) => /^[\da-f]{1,4}$/i.test(group))) return false;
	const count = hex.length + (isMixed ? 2 : 0);
	return halves.length === 2 ? count < 8 : count === 8;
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
// packages/foundation/base/src/bytes/base64.ts
const CHUNK_BYTES = 4096;
function base64Encode(bytes) {
	let binary = "";
	for (let start = 0; start < bytes.length; start += CHUNK_BYTES) binary += Reflect.apply(String.fromCharCode, void 0, bytes.subarray(start, start + CHUNK_BYTES));
	return btoa(binary);
}
function base64Decode(text) {
	if (text.length % 4 !== 0 || !/^[A-Za-z0-9+/]*={0,2}$/.test(text)) throw new MalformedBytesError("a value is not base64");
	const binary = atob(text);
	const bytes = new Uint8Array(binary.length);
	for (let index = 0; index < binary.length; index++) bytes[index] = binary.charCodeAt(index);
	return bytes;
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
function joinCrc32c(first, second, secondBytes) {
	let product = first;
	for (let left = secondBytes, power = 0; left > 0; left = Math.floor(left / 2), power++) if (left % 2 === 1) product = multiply(BYTE_POWERS[power] ?? 0, product);
	return (product ^ second) >>> 0;
}
const BYTE_POWERS = buildBytePowers();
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
const pureChecksum = { crc32c };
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
// packages/foundation/base/src/bytes/release.ts
const RELEASE_BYTES_MIN = 16384;
function release(bytes) {
	const { buffer } = bytes;
	if (bytes.length !== buffer.byteLength || buffer.byteLength < RELEASE_BYTES_MIN) return;
	if (buffer instanceof ArrayBuffer) buffer.transfer(0);
}
// packages/foundation/base/src/bytes/saved-text.ts
const BYTE_ORDER_MARKS = [
	{
		encoding: "utf-8",
		bytes: Uint8Array.of(239, 187, 191)
	},
	{
		encoding: "utf-16le",
		bytes: Uint8Array.of(255, 254)
	},
	{
		encoding: "utf-16be",
		bytes: Uint8Array.of(254, 255)
	}
];
function byteOrderMark(text) {
	return BYTE_ORDER_MARKS.find(({ bytes }) => bytes.every((byte, index) => text[index] === byte));
}
function savedText(bytes) {
	const encoding = byteOrderMark(bytes)?.encoding ?? "utf-8";
	const decoder = new TextDecoder(encoding, { fatal: true });
	let text = "";
	let start = 0;
	try {
		for (let index = 0; index < bytes.length; index++) {
			if (!isLineEnd(bytes[index]) && !isLineEnd(bytes[index - 1])) continue;
			text += decoder.decode(bytes.subarray(start, index + 1), { stream: true });
			start = index + 1;
		}
		return text + decoder.decode(bytes.subarray(start));
	} catch (error) {
		if (!(error instanceof TypeError)) throw error;
		const line = text.split(/\r\n|\r|\n/).length;
		throw new MalformedBytesError(`line ${line} is not ${encoding.toUpperCase()}: save the file as UTF-8`, { cause: error });
	}
}
function isLineEnd(byte) {
	return byte === 10 || byte === 13;
}
// packages/foundation/base/src/bytes/utf8.ts
const SHORT_LENGTH_MAX = 64;
const ASCII_END = 128;
const encoder = new TextEncoder();
const strictDecoder = new TextDecoder("utf-8", {
	fatal: true,
	ignoreBOM: true
});
const lossyDecoder = new TextDecoder("utf-8", {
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
function utf8DecodeLossy(bytes) {
	return lossyDecoder.decode(bytes);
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
function varlongSize(value) {
	let rest = zigzagEncode(value);
	let size = 1;
	for (; rest >= 128; size++) rest = Math.floor(rest / 128);
	return size;
}
function zigzagEncode(value) {
	const encoded = value >= 0 ? value * 2 : -value * 2 - 1;
	assert(Number.isSafeInteger(encoded), "a varint fits 53 bits", { value });
	return encoded;
}
// packages/foundation/base/src/canonical-ip.ts
const MAPPED = "0:0:0:0:0:ffff:";
function canonicalIp(address) {
	if (!address.includes(":")) return address;
	const [head = "", tail] = address.toLowerCase().split("::");
	const first = groupsOf(head);
	const last = groupsOf(tail ?? "");
	const zeros = Array.from({ length: tail === void 0 ? 0 : 8 - first.length - last.length }, () => 0);
	const groups = [
		...first,
		...zeros,
		...last
	];
	const text = groups.map((group) => group.toString(16)).join(":");
	if (!text.startsWith(MAPPED)) return text;
	return groups.slice(-2).flatMap((group) => [Math.floor(group / 256), group % 256]).join(".");
}
function groupsOf(text) {
	if (text === "") return [];
	return text.split(":").flatMap((group) => {
		if (!group.includes(".")) return [Number.parseInt(group, 16)];
		const [a = 0, b = 0, c = 0, d = 0] = group.split(".").map(Number);
		return [a * 256 + b, c * 256 + d];
	});
}
function peerHost(peer) {
	return canonicalIp(peer.slice(0, peer.lastIndexOf(":")).replace(/^\[|%.*$|\]$/g, ""));
}
// packages/foundation/base/src/connection-limit.ts
const CONNECTION_LIMITS = {
	connectionsMax: 1e4,
	connectionsPerAddressMax: 1e3
};
var ConnectionCount = class {
	#limits;
	#byAddress = /* @__PURE__ */ new Map();
	#count = 0;
	constructor(limits) {
		this.#limits = limits;
	}
	isFull(address) {
		const { connectionsMax, connectionsPerAddressMax } = this.#limits;
		return this.#count >= connectionsMax || (this.#byAddress.get(address) ?? 0) >= connectionsPerAddressMax;
	}
	enter(address) {
		if (this.isFull(address)) return false;
		this.#count++;
		this.#byAddress.set(address, (this.#byAddress.get(address) ?? 0) + 1);
		return true;
	}
	leave(address) {
		const left = (this.#byAddress.get(address) ?? 0) - 1;
		this.#count--;
		if (left > 0) this.#byAddress.set(address, left);
		else this.#byAddress.delete(address);
	}
};
// packages/foundation/base/src/decimal.ts
const NUMBER_LENGTH_MAX = 1e3;
const DECIMAL = /^([+-]?)(?=\.?\d)(\d*)(?:\.(\d*))?(?:[eE]([+-]?\d+))?$/;
function parseDecimal(text) {
	const match = text.length > 1e3 ? null : DECIMAL.exec(text);
	if (match === null) return void 0;
	const [, sign, whole, places = "", exponent = "0"] = match;
	return {
		unscaled: BigInt(`${sign}${whole}${places}`),
		scale: places.length - Number(exponent)
	};
}
function unscaledAt({ unscaled, scale }, to) {
	const factor = 10n ** BigInt(Math.abs(to - scale));
	if (to >= scale) return unscaled * factor;
	return unscaled % factor === 0n ? unscaled / factor : void 0;
}
function formatDecimal({ unscaled, scale }) {
	if (scale <= 0) return String(unscaled * 10n ** BigInt(-scale));
	const digits = String(unscaled < 0n ? -unscaled : unscaled).padStart(scale + 1, "0");
	return `${unscaled < 0n ? "-" : ""}${digits.slice(0, -scale)}.${digits.slice(-scale)}`;
}
function unscaledToBytes(unscaled, lengthMin = 1) {
	const length = Math.max(lengthMin, ((unscaled < 0n ? ~unscaled : unscaled).toString(2).length >> 3) + 1);
	const bytes = new Uint8Array(length);
	for (let at = length - 1, rest = unscaled; at >= 0; at--, rest >>= 8n) bytes[at] = Number(rest & 255n);
	return bytes;
}
function unscaledFromBytes(bytes) {
	let hex = "0x0";
	for (const byte of bytes) hex += byte.toString(16).padStart(2, "0");
	return BigInt.asIntN(bytes.length * 8, BigInt(hex));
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
// packages/foundation/base/src/errors.ts
const ERROR_CODES = {
	UNKNOWN_SERVER_ERROR: {
		code: -1,
		retriable: false
	},
	OFFSET_OUT_OF_RANGE: {
		code: 1,
		retriable: false
	},
	CORRUPT_MESSAGE: {
		code: 2,
		retriable: true
	},
	UNKNOWN_TOPIC_OR_PARTITION: {
		code: 3,
		retriable: true
	},
	INVALID_FETCH_SIZE: {
		code: 4,
		retriable: false
	},
	LEADER_NOT_AVAILABLE: {
		code: 5,
		retriable: true
	},
	NOT_LEADER_OR_FOLLOWER: {
		code: 6,
		retriable: true
	},
	REQUEST_TIMED_OUT: {
		code: 7,
		retriable: true
	},
	BROKER_NOT_AVAILABLE: {
		code: 8,
		retriable: false
	},
	REPLICA_NOT_AVAILABLE: {
		code: 9,
		retriable: true
	},
	MESSAGE_TOO_LARGE: {
		code: 10,
		retriable: false
	},
	OFFSET_METADATA_TOO_LARGE: {
		code: 12,
		retriable: false
	},
	NETWORK_EXCEPTION: {
		code: 13,
		retriable: true
	},
	COORDINATOR_LOAD_IN_PROGRESS: {
		code: 14,
		retriable: true
	},
	COORDINATOR_NOT_AVAILABLE: {
		code: 15,
		retriable: true
	},
	NOT_COORDINATOR: {
		code: 16,
		retriable: true
	},
	INVALID_TOPIC_EXCEPTION: {
		code: 17,
		retriable: false
	},
	RECORD_LIST_TOO_LARGE: {
		code: 18,
		retriable: false
	},
	NOT_ENOUGH_REPLICAS: {
		code: 19,
		retriable: true
	},
	NOT_ENOUGH_REPLICAS_AFTER_APPEND: {
		code: 20,
		retriable: true
	},
	INVALID_REQUIRED_ACKS: {
		code: 21,
		retriable: false
	},
	ILLEGAL_GENERATION: {
		code: 22,
		retriable: false
	},
	INCONSISTENT_GROUP_PROTOCOL: {
		code: 23,
		retriable: false
	},
	INVALID_GROUP_ID: {
		code: 24,
		retriable: false
	},
	UNKNOWN_MEMBER_ID: {
		code: 25,
		retriable: false
	},
	INVALID_SESSION_TIMEOUT: {
		code: 26,
		retriable: false
	},
	REBALANCE_IN_PROGRESS: {
		code: 27,
		retriable: false
	},
	INVALID_COMMIT_OFFSET_SIZE: {
		code: 28,
		retriable: false
	},
	TOPIC_AUTHORIZATION_FAILED: {
		code: 29,
		retriable: false
	},
	GROUP_AUTHORIZATION_FAILED: {
		code: 30,
		retriable: false
	},
	CLUSTER_AUTHORIZATION_FAILED: {
		code: 31,
		retriable: false
	},
	INVALID_TIMESTAMP: {
		code: 32,
		retriable: false
	},
	UNSUPPORTED_SASL_MECHANISM: {
		code: 33,
		retriable: false
	},
	ILLEGAL_SASL_STATE: {
		code: 34,
		retriable: false
	},
	UNSUPPORTED_VERSION: {
		code: 35,
		retriable: false
	},
	TOPIC_ALREADY_EXISTS: {
		code: 36,
		retriable: false
	},
	INVALID_PARTITIONS: {
		code: 37,
		retriable: false
	},
	INVALID_REPLICATION_FACTOR: {
		code: 38,
		retriable: false
	},
	INVALID_REPLICA_ASSIGNMENT: {
		code: 39,
		retriable: false
	},
	INVALID_CONFIG: {
		code: 40,
		retriable: false
	},
	NOT_CONTROLLER: {
		code: 41,
		retriable: true
	},
	INVALID_REQUEST: {
		code: 42,
		retriable: false
	},
	UNSUPPORTED_FOR_MESSAGE_FORMAT: {
		code: 43,
		retriable: false
	},
	POLICY_VIOLATION: {
		code: 44,
		retriable: false
	},
	OUT_OF_ORDER_SEQUENCE_NUMBER: {
		code: 45,
		retriable: false
	},
	DUPLICATE_SEQUENCE_NUMBER: {
		code: 46,
		retriable: false
	},
	INVALID_PRODUCER_EPOCH: {
		code: 47,
		retriable: false
	},
	INVALID_TXN_STATE: {
		code: 48,
		retriable: false
	},
	INVALID_PRODUCER_ID_MAPPING: {
		code: 49,
		retriable: false
	},
	INVALID_TRANSACTION_TIMEOUT: {
		code: 50,
		retriable: false
	},
	CONCURRENT_TRANSACTIONS: {
		code: 51,
		retriable: true
	},
	TRANSACTION_COORDINATOR_FENCED: {
		code: 52,
		retriable: false
	},
	TRANSACTIONAL_ID_AUTHORIZATION_FAILED: {
		code: 53,
		retriable: false
	},
	SECURITY_DISABLED: {
		code: 54,
		retriable: false
	},
	OPERATION_NOT_ATTEMPTED: {
		code: 55,
		retriable: false
	},
	KAFKA_STORAGE_ERROR: {
		code: 56,
		retriable: true
	},
	LOG_DIR_NOT_FOUND: {
		code: 57,
		retriable: false
	},
	SASL_AUTHENTICATION_FAILED: {
		code: 58,
		retriable: false
	},
	UNKNOWN_PRODUCER_ID: {
		code: 59,
		retriable: false
	},
	REASSIGNMENT_IN_PROGRESS: {
		code: 60,
		retriable: false
	},
	DELEGATION_TOKEN_AUTH_DISABLED: {
		code: 61,
		retriable: false
	},
	DELEGATION_TOKEN_NOT_FOUND: {
		code: 62,
		retriable: false
	},
	DELEGATION_TOKEN_OWNER_MISMATCH: {
		code: 63,
		retriable: false
	},
	DELEGATION_TOKEN_REQUEST_NOT_ALLOWED: {
		code: 64,
		retriable: false
	},
	DELEGATION_TOKEN_AUTHORIZATION_FAILED: {
		code: 65,
		retriable: false
	},
	DELEGATION_TOKEN_EXPIRED: {
		code: 66,
		retriable: false
	},
	INVALID_PRINCIPAL_TYPE: {
		code: 67,
		retriable: false
	},
	NON_EMPTY_GROUP: {
		code: 68,
		retriable: false
	},
	GROUP_ID_NOT_FOUND: {
		code: 69,
		retriable: false
	},
	FETCH_SESSION_ID_NOT_FOUND: {
		code: 70,
		retriable: true
	},
	INVALID_FETCH_SESSION_EPOCH: {
		code: 71,
		retriable: true
	},
	LISTENER_NOT_FOUND: {
		code: 72,
		retriable: true
	},
	TOPIC_DELETION_DISABLED: {
		code: 73,
		retriable: false
	},
	FENCED_LEADER_EPOCH: {
		code: 74,
		retriable: true
	},
	UNKNOWN_LEADER_EPOCH: {
		code: 75,
		retriable: true
	},
	UNSUPPORTED_COMPRESSION_TYPE: {
		code: 76,
		retriable: false
	},
	STALE_BROKER_EPOCH: {
		code: 77,
		retriable: false
	},
	OFFSET_NOT_AVAILABLE: {
		code: 78,
		retriable: true
	},
	MEMBER_ID_REQUIRED: {
		code: 79,
		retriable: false
	},
	PREFERRED_LEADER_NOT_AVAILABLE: {
		code: 80,
		retriable: true
	},
	GROUP_MAX_SIZE_REACHED: {
		code: 81,
		retriable: false
	},
	FENCED_INSTANCE_ID: {
		code: 82,
		retriable: false
	},
	ELIGIBLE_LEADERS_NOT_AVAILABLE: {
		code: 83,
		retriable: true
	},
	ELECTION_NOT_NEEDED: {
		code: 84,
		retriable: false
	},
	NO_REASSIGNMENT_IN_PROGRESS: {
		code: 85,
		retriable: false
	},
	GROUP_SUBSCRIBED_TO_TOPIC: {
		code: 86,
		retriable: false
	},
	INVALID_RECORD: {
		code: 87,
		retriable: false
	},
	UNSTABLE_OFFSET_COMMIT: {
		code: 88,
		retriable: true
	},
	THROTTLING_QUOTA_EXCEEDED: {
		code: 89,
		retriable: true
	},
	PRODUCER_FENCED: {
		code: 90,
		retriable: false
	},
	RESOURCE_NOT_FOUND: {
		code: 91,
		retriable: false
	},
	DUPLICATE_RESOURCE: {
		code: 92,
		retriable: false
	},
	UNACCEPTABLE_CREDENTIAL: {
		code: 93,
		retriable: false
	},
	INCONSISTENT_VOTER_SET: {
		code: 94,
		retriable: false
	},
	INVALID_UPDATE_VERSION: {
		code: 95,
		retriable: false
	},
	FEATURE_UPDATE_FAILED: {
		code: 96,
		retriable: false
	},
	UNKNOWN_TOPIC_ID: {
		code: 100,
		retriable: true
	},
	DUPLICATE_BROKER_REGISTRATION: {
		code: 101,
		retriable: false
	},
	BROKER_ID_NOT_REGISTERED: {
		code: 102,
		retriable: false
	},
	INCONSISTENT_TOPIC_ID: {
		code: 103,
		retriable: true
	},
	INCONSISTENT_CLUSTER_ID: {
		code: 104,
		retriable: false
	},
	TRANSACTIONAL_ID_NOT_FOUND: {
		code: 105,
		retriable: false
	},
	FETCH_SESSION_TOPIC_ID_ERROR: {
		code: 106,
		retriable: true
	},
	INELIGIBLE_REPLICA: {
		code: 107,
		retriable: false
	},
	NEW_LEADER_ELECTED: {
		code: 108,
		retriable: false
	},
	OFFSET_MOVED_TO_TIERED_STORAGE: {
		code: 109,
		retriable: false
	},
	FENCED_MEMBER_EPOCH: {
		code: 110,
		retriable: false
	},
	UNRELEASED_INSTANCE_ID: {
		code: 111,
		retriable: false
	},
	UNSUPPORTED_ASSIGNOR: {
		code: 112,
		retriable: false
	},
	STALE_MEMBER_EPOCH: {
		code: 113,
		retriable: false
	},
	MISMATCHED_ENDPOINT_TYPE: {
		code: 114,
		retriable: false
	},
	UNSUPPORTED_ENDPOINT_TYPE: {
		code: 115,
		retriable: false
	},
	UNKNOWN_CONTROLLER_ID: {
		code: 116,
		retriable: false
	},
	TRANSACTION_ABORTABLE: {
		code: 120,
		retriable: false
	},
	INVALID_RECORD_STATE: {
		code: 121,
		retriable: false
	},
	SHARE_SESSION_NOT_FOUND: {
		code: 122,
		retriable: true
	},
	INVALID_SHARE_SESSION_EPOCH: {
		code: 123,
		retriable: true
	},
	FENCED_STATE_EPOCH: {
		code: 124,
		retriable: false
	},
	INVALID_VOTER_KEY: {
		code: 125,
		retriable: false
	},
	DUPLICATE_VOTER: {
		code: 126,
		retriable: false
	},
	VOTER_NOT_FOUND: {
		code: 127,
		retriable: false
	},
	INVALID_REGULAR_EXPRESSION: {
		code: 128,
		retriable: false
	},
	REBOOTSTRAP_REQUIRED: {
		code: 129,
		retriable: false
	},
	SHARE_SESSION_LIMIT_REACHED: {
		code: 133,
		retriable: true
	},
	GROUP_DELETION_FAILED: {
		code: 134,
		retriable: false
	}
};
const NAMES = new Map(Object.entries(ERROR_CODES).map(([name, { code }]) => [code, name]));
function errorCodeFromNumber(code) {
	return NAMES.get(code) ?? "UNKNOWN_SERVER_ERROR";
}
function errorNumber(code) {
	return ERROR_CODES[code].code;
}
function isRetriable(code) {
	return ERROR_CODES[code].retriable;
}
var RequestError = class extends Error {
	name = "RequestError";
	code;
	constructor(code, message, options) {
		super(message, options);
		this.code = code;
	}
	get retriable() {
		return isRetriable(this.code);
	}
};
// packages/foundation/base/src/get-or-create.ts
function getOrCreate(map, key, create) {
	let value = map.get(key);
	if (value === void 0) {
		value = create();
		map.set(key, value);
	}
	return value;
}
// packages/foundation/base/src/ids.ts
function topicPartitionKey(topicId, partition) {
	return `${topicId}:${partition}`;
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
// packages/foundation/base/src/planted-bugs.ts
const NO_BUGS = /* @__PURE__ */ new Set();
// packages/foundation/base/src/ports/compression.ts
var ExpansionError = class extends MalformedBytesError {
	constructor(bytesMax) {
		super(`more than ${bytesMax} bytes when decompressed`);
	}
};
// packages/foundation/base/src/ports/disk.ts
var DiskError = class extends Error {
	name = "DiskError";
	code;
	path;
	constructor(code, path, message, options) {
		super(`${message} (${code}, ${path})`, options);
		this.code = code;
		this.path = path;
	}
};
function isMissing(error) {
	return error instanceof DiskError && error.code === "ENOENT";
}
// packages/foundation/base/src/ports/listen-error.ts
const ADVICE = {
	EADDRINUSE: "another process listens there: stop it, or choose another port",
	EACCES: "this user may not listen there: choose a port from 1024 up",
	EADDRNOTAVAIL: "this machine does not have that address: choose one of its own"
};
const KNOWN = Object.keys(ADVICE);
var ListenError = class ListenError extends Error {
	name = "ListenError";
	address;
	code;
	constructor(address, code, options) {
		const advice = code === "EOTHER" ? options?.cause?.message ?? "unknown reason" : `${ADVICE[code]} (${code})`;
		super(`cannot listen on ${address}: ${advice}`, options);
		this.address = address;
		this.code = code;
	}
	static of(address, cause) {
		return new ListenError(address, KNOWN.find((code) => cause.message.includes(code)) ?? "EOTHER", { cause });
	}
};
// packages/foundation/base/src/ports/random.ts
function randomInteger(random, start, end) {
	assert(Number.isSafeInteger(start) && Number.isSafeInteger(end) && start < end, "a range is not empty", {
		start,
		end
	});
	return start + Math.floor(random.uint32() / 2 ** 32 * (end - start));
}
function randomFraction(random) {
	return random.uint32() / 2 ** 32;
}
// packages/foundation/base/src/ports/rpc.ts
var RpcError = class extends Error {
	name = "RpcError";
	code;
	constructor(reason) {
		super(reason.message);
		this.code = reason.code;
	}
};
function unaryHandler(method, handle) {
	return {
		method,
		handle
	};
}
function encodeAnswer(path, codec, answer) {
	try {
		return codec.encode(answer);
	} catch (error) {
		throw new Error(`the response of ${path} cannot be encoded`, { cause: error });
	}
}
function streamHandler(method, open) {
	return {
		method,
		open
	};
}
function authorizationFailure(error) {
	if (error instanceof RpcError) return {
		code: error.code,
		message: error.message
	};
	return {
		code: "unauthenticated",
		message: `the credentials are not available: ${error instanceof Error ? error.message : String(error)}`
	};
}
// packages/foundation/base/src/principal.ts
const ANONYMOUS_PRINCIPAL = "User:ANONYMOUS";
function userPrincipal(name) {
	return `User:${name}`;
}
// packages/foundation/base/src/ports/rpc-admission.ts
const CLIENT_SERVICES = "/moldau.api.";
const LOGIN_EXPIRED = {
	code: "broken",
	message: "the login has expired"
};
function anonymousCaller(path) {
	return {
		principal: ANONYMOUS_PRINCIPAL,
		isNode: !path.startsWith(CLIENT_SERVICES)
	};
}
function admitCall({ path, peer, authorization, tls }, { authenticate, onDenied }) {
	const principal = tls?.principal ?? "User:ANONYMOUS";
	if (tls?.isNode) return {
		principal,
		isNode: true
	};
	if (path.startsWith(CLIENT_SERVICES)) {
		if (authenticate === void 0) return {
			principal,
			isNode: false
		};
		return authenticate({
			authorization,
			certificatePrincipal: tls?.principal,
			peer
		}).then((accepted) => ({
			...accepted,
			isNode: false
		}));
	}
	if (tls === void 0) return anonymousCaller(path);
	onDenied?.({
		path,
		peer,
		principal
	});
	const message = `${path} is only for nodes, and the caller has no certificate that node.principals names`;
	return Promise.reject(new RpcError({
		code: "unauthenticated",
		message
	}));
}
// packages/foundation/base/src/ports/timers.ts
const DELAY_MS_MAX = 20736e5;
function boundedDelayMs(delayMs) {
	return Math.min(Math.ceil(delayMs), DELAY_MS_MAX);
}
function yieldToIo(timers) {
	return new Promise((resolve) => timers.afterPoll(resolve));
}
// packages/foundation/base/src/printable.ts
const UNPRINTABLE = /[\p{Cc}\u2028\u2029\u202a-\u202e\u2066-\u2069]/gu;
function printable(text) {
	return text.replace(UNPRINTABLE, escaped);
}
function printableLines(text) {
	return text.replace(UNPRINTABLE, (found) => found === "\n" || found === "	" ? found : escaped(found));
}
function escaped(character) {
	return character === "\n" ? "\\n" : `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}
// packages/foundation/base/src/properties.ts
const CONTINUED = /(?<!\\)(?:\\\\)*\\$/;
const NAME_AND_VALUE = /^((?:\\.|[^\\=: \t\f])*)[ \t\f]*[=:]?[ \t\f]*(.*)$/s;
const ESCAPES = {
	t: "	",
	n: "\n",
	r: "\r",
	f: "\f"
};
function readProperties(text, file) {
	const properties = [];
	let pending = "";
	let begunAt = 0;
	const take = (logical) => {
		const [, name = "", value = ""] = NAME_AND_VALUE.exec(logical) ?? [];
		const where = `${file}:${begunAt}`;
		properties.push({
			name: unescaped(name, where),
			value: unescaped(value, where),
			line: begunAt
		});
		pending = "";
	};
	for (const [index, raw] of text.split(/\r\n|\r|\n/).entries()) {
		const line = raw.replace(/^[ \t\f]+/, "");
		if (pending === "") {
			if (line === "" || line.startsWith("#") || line.startsWith("!")) continue;
			begunAt = index + 1;
		}
		if (CONTINUED.test(line)) pending += line.slice(0, -1);
		else take(pending + line);
	}
	if (pending !== "") take(pending);
	return properties;
}
function unescaped(text, where) {
	return text.replace(/\\(?:u([\da-fA-F]{4})|(.)|$)/gsu, (_, code, letter) => {
		if (code !== void 0) return String.fromCharCode(Number.parseInt(code, 16));
		if (letter === "u") throw new SyntaxError(`${where}: \\u needs four hexadecimal digits. Write \\\\ for a backslash`);
		return letter === void 0 ? "" : ESCAPES[letter] ?? letter;
	});
}
// packages/foundation/base/src/recently-used.ts
var RecentlyUsed = class {
	#limits;
	#entries = /* @__PURE__ */ new Map();
	#size = 0;
	#newest;
	constructor(limits) {
		this.#limits = limits;
	}
	get count() {
		return this.#entries.size;
	}
	get(key) {
		const entry = this.#entries.get(key);
		if (entry === void 0 || key === this.#newest) return entry?.value;
		this.#entries.delete(key);
		this.#entries.set(key, entry);
		this.#newest = key;
		return entry.value;
	}
	set(key, value, size = 0) {
		this.delete(key);
		const { entriesMax, sizeMax = Infinity } = this.#limits;
		for (const oldest of this.#entries.keys()) {
			if (this.#entries.size < entriesMax && this.#size + size <= sizeMax) break;
			this.delete(oldest);
		}
		this.#entries.set(key, {
			value,
			size
		});
		this.#size += size;
		this.#newest = key;
	}
	delete(key) {
		this.#size -= this.#entries.get(key)?.size ?? 0;
		this.#entries.delete(key);
	}
	clear() {
		this.#entries.clear();
		this.#size = 0;
	}
};
// packages/foundation/base/src/scram-keys.ts
const CLIENT_KEY = utf8Encode("Client Key");
const SERVER_KEY = utf8Encode("Server Key");
const SCRAM_ITERATIONS_MIN = 4096;
const SCRAM_ITERATIONS_MAX = 16384;
function scramKeys(crypto, hash, saltedPassword) {
	const clientKey = crypto.hmac(hash, saltedPassword, CLIENT_KEY);
	const serverKey = crypto.hmac(hash, saltedPassword, SERVER_KEY);
	return {
		clientKey,
		storedKey: crypto.hash(hash, clientKey),
		serverKey
	};
}
// packages/foundation/base/src/uuid.ts
const ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const VALUES = Int8Array.from({ length: 128 }, (_, code) => ALPHABET.indexOf(String.fromCharCode(code)));
const UUID_BYTES = 16;
const UUID_LENGTH = 22;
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
function uuidToBytes(text) {
	if (text.length !== UUID_LENGTH) throw new RangeError(`a UUID has 22 characters, not ${text.length}`);
	const bytes = new Uint8Array(UUID_BYTES);
	let pending = 0;
	let pendingBits = 0;
	let count = 0;
	for (let index = 0; index < UUID_LENGTH; index++) {
		const value = VALUES[text.charCodeAt(index)] ?? -1;
		if (value < 0) throw new RangeError(`a UUID does not contain ${JSON.stringify(text[index])}`);
		pending = pending << 6 | value;
		pendingBits += 6;
		if (pendingBits >= 8 && count < UUID_BYTES) {
			pendingBits -= 8;
			bytes[count++] = pending >> pendingBits & 255;
			pending &= (1 << pendingBits) - 1;
		}
	}
	return bytes;
}
function isUuid(text) {
	return /^[\w-]{21}[AQgw]$/.test(text);
}
// packages/foundation/base/src/wrapping-numbers.ts
const BEFORE_WRAP = 3;
var WrappingNumbers = class {
	#end;
	#last;
	constructor(end = 2 ** 32) {
		this.#end = end;
		this.#last = end - 1 - BEFORE_WRAP;
	}
	next(inUse) {
		do
			this.#last = this.#last + 1 < this.#end ? this.#last + 1 : 1;
		while (inUse.has(this.#last));
		return this.#last;
	}
};
export { ANONYMOUS_PRINCIPAL, BYTE_ORDER_MARKS, ByteReader, ByteWriter, CONNECTION_LIMITS, ConnectionCount, DECIMAL, DiskError, ERROR_CODES, ExpansionError, InvariantError, JobQueue, LOGIN_EXPIRED, ListenError, MalformedBytesError, NO_BUGS, NUMBER_LENGTH_MAX, RecentlyUsed, RequestError, RpcError, SCRAM_ITERATIONS_MAX, SCRAM_ITERATIONS_MIN, WrappingNumbers, admitCall, anonymousCaller, assert, authorizationFailure, base64Decode, base64Encode, boundedDelayMs, byteLength, byteOrderMark, bytesEqual, canonicalIp, concatBytes, counter, crc32c, deferred, dialAddress, encodeAnswer, errorCodeFromNumber, errorNumber, formatAddress, formatDecimal, gauge, getOrCreate, isDialable, isIpAddress, isLoopback, isMissing, isRetriable, isUuid, joinCrc32c, parseAddress, parseDecimal, parseDurationMs, parseIsoTime, peerHost, present, printable, printableLines, pureChecksum, randomFraction, randomInteger, randomUuid, readProperties, readUpTo, release, savedText, scramKeys, streamHandler, topicPartitionKey, unaryHandler, unreachable, unscaledAt, unscaledFromBytes, unscaledToBytes, userPrincipal, utf8Decode, utf8DecodeLossy, utf8Encode, uuidFromBytes, uuidToBytes, varlongSize, yieldToIo };
