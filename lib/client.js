import protobuf from "protobufjs/minimal.js";
import { tracingChannel } from "node:diagnostics_channel";
import { setTimeout as setTimeout$1 } from "node:timers/promises";
import { writeSync } from "node:fs";
import { crc32c } from "@node-rs/crc32";
import { Socket, connect, createServer, isIP } from "node:net";
import { TLSSocket, checkServerIdentity, connect as connect$1, createSecureContext, createServer as createServer$1 } from "node:tls";
import { constants, createHash, createHmac, pbkdf2, randomFillSync, timingSafeEqual } from "node:crypto";
import zlib from "node:zlib";
import { promisify } from "node:util";
import { isatty } from "node:tty";
import { pino, stdTimeFunctions } from "pino";
import { CallCredentials, ChannelCredentials, Client as Client$1, Metadata, Server, ServerCredentials, ServerInterceptingCall, connectivityState, credentials, logVerbosity, setLogVerbosity, status } from "@grpc/grpc-js";
import { request } from "node:http";
import { request as request$1 } from "node:https";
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
function dialAddress(address) {
	const { host, port } = parseAddress(address);
	return formatAddress({
		host: host === "localhost" ? "127.0.0.1" : host,
		port
	});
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
const CAPACITY_INITIAL$1 = 256;
var ByteWriter = class {
	#bytes;
	#view;
	#position = 0;
	constructor(initial = CAPACITY_INITIAL$1) {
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
// packages/foundation/base/src/errors.ts
const ERROR_CODES$1 = {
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
const NAMES = new Map(Object.entries(ERROR_CODES$1).map(([name, { code }]) => [code, name]));
function errorCodeFromNumber(code) {
	return NAMES.get(code) ?? "UNKNOWN_SERVER_ERROR";
}
function errorNumber(code) {
	return ERROR_CODES$1[code].code;
}
function isRetriable(code) {
	return ERROR_CODES$1[code].retriable;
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
// packages/foundation/base/src/ports/compression.ts
var ExpansionError = class extends MalformedBytesError {
	constructor(bytesMax) {
		super(`more than ${bytesMax} bytes when decompressed`);
	}
};
// packages/foundation/base/src/ports/listen-error.ts
const ADVICE$1 = {
	EADDRINUSE: "another process listens there: stop it, or choose another port",
	EACCES: "this user may not listen there: choose a port from 1024 up",
	EADDRNOTAVAIL: "this machine does not have that address: choose one of its own"
};
const KNOWN = Object.keys(ADVICE$1);
var ListenError = class ListenError extends Error {
	name = "ListenError";
	address;
	code;
	constructor(address, code, options) {
		const advice = code === "EOTHER" ? options?.cause?.message ?? "unknown reason" : `${ADVICE$1[code]} (${code})`;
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
function encodeAnswer(path, codec, answer) {
	try {
		return codec.encode(answer);
	} catch (error) {
		throw new Error(`the response of ${path} cannot be encoded`, { cause: error });
	}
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
	return text.replace(UNPRINTABLE, escaped$1);
}
function printableLines(text) {
	return text.replace(UNPRINTABLE, (found) => found === "\n" || found === "	" ? found : escaped$1(found));
}
function escaped$1(character) {
	return character === "\n" ? "\\n" : `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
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
// packages/foundation/proto/src/message-writer.ts
const SPLICE_BYTES_MIN = 4096;
var MessageWriter = class extends protobuf.BufferWriter {
	#splices = [];
	#splicedBytes = 0;
	#before = [];
	bytes(value) {
		if (value.length < SPLICE_BYTES_MIN) return super.bytes(value);
		this.uint32(value.length);
		this.#splices.push({
			at: this.pos,
			bytes: value
		});
		this.#splicedBytes += value.length;
		return this;
	}
	fork() {
		this.#before.push({
			count: this.#splices.length,
			bytes: this.#splicedBytes
		});
		return super.fork();
	}
	ldelim() {
		const before = present(this.#before.pop(), "the state before the nested message");
		const splicedBytes = this.#splicedBytes - before.bytes;
		if (splicedBytes === 0) return super.ldelim();
		const lengthAt = present(this.states?.pop(), "the position of its length");
		const end = this.pos;
		const length = end - lengthAt - 1 + splicedBytes;
		this.uint32(4294967295);
		const moved = varintBytes(length) - 1;
		this.buf.copyWithin(lengthAt + 1 + moved, lengthAt + 1, end);
		for (const splice of this.#splices.slice(before.count)) splice.at += moved;
		this.pos = lengthAt;
		this.uint32(length);
		this.pos = end + moved;
		return this;
	}
	finish() {
		if (this.#splices.length === 0) return super.finish();
		const whole = protobuf.BufferWriter.alloc(this.pos + this.#splicedBytes);
		let from = 0;
		let to = 0;
		for (const { at, bytes } of this.#splices) {
			whole.set(this.buf.subarray(from, at), to);
			whole.set(bytes, to + at - from);
			to += at - from + bytes.length;
			from = at;
		}
		whole.set(this.buf.subarray(from, this.pos), to);
		return whole;
	}
};
function varintBytes(value) {
	return Math.ceil((32 - Math.clz32(value)) / 7);
}
// packages/foundation/proto/src/codec.ts
const NESTED_MAX = 1e5;
const BYTES_PER_NESTED = 16;
var WireReader$1 = class extends protobuf.Reader {
	#nestedMax;
	#nested = 0;
	constructor(bytes) {
		super(bytes);
		this.#nestedMax = Math.max(NESTED_MAX, bytes.length / BYTES_PER_NESTED);
	}
	countNested() {
		if (++this.#nested > this.#nestedMax) throw new MalformedBytesError(`a message contains more than ${this.#nestedMax} nested messages`);
	}
};
function messageCodec(parts) {
	return {
		create: (fields) => ({
			...parts.empty(),
			...fields
		}),
		write: parts.write,
		read: parts.read,
		encode(message) {
			const writer = new MessageWriter();
			parts.write(writer, message);
			const { buffer, byteOffset, length } = writer.finish();
			return new Uint8Array(buffer, byteOffset, length);
		},
		decode(bytes) {
			const reader = new WireReader$1(bytes);
			try {
				return parts.read(reader, reader.len);
			} catch (error) {
				if (error instanceof InvariantError) throw error;
				throw new MalformedBytesError(`malformed protobuf message: ${String(error)}`, { cause: error });
			}
		}
	};
}
function writeNested(writer, tag, codec, message) {
	writer.uint32(tag).fork();
	codec.write(writer, message);
	writer.ldelim();
}
function readNested(reader, codec) {
	reader.countNested();
	return codec.read(reader, lengthDelimitedEnd(reader));
}
function lengthDelimitedEnd(reader) {
	const length = reader.uint32();
	const end = reader.pos + length;
	if (end > reader.len) throw new MalformedBytesError(`a field has ${length} bytes and exceeds the message`);
	return end;
}
function readMapEntry(reader, into) {
	reader.countNested();
	const end = lengthDelimitedEnd(reader);
	let key = "";
	let value = "";
	while (reader.pos < end) {
		const tag = reader.uint32();
		if (tag === 10) key = reader.string();
		else if (tag === 18) value = reader.string();
		else reader.skipType(tag & 7);
	}
	into.set(key, value);
}
// packages/foundation/proto/src/int64.ts
protobuf.util.Long = void 0;
protobuf.configure();
function int64Read(reader) {
	const value = reader.int64();
	if (!Number.isSafeInteger(value)) throw new MalformedBytesError("a 64-bit number does not fit 53 bits");
	return value;
}
function int64Write(writer, value) {
	assert(Number.isSafeInteger(value), "the value of a 64-bit field must be a safe integer", { value });
	writer.int64(value);
}
// packages/foundation/proto/src/enum-codec.ts
function enumCodec(values) {
	const names = new Map(values);
	const numbers = new Map(values.map(([number, name]) => [name, number]));
	const empty = present(names.get(0), "the value 0 of an enum");
	return {
		empty,
		number: (name) => present(numbers.get(name), `the number of ${name}`),
		name: (number) => names.get(number) ?? empty
	};
}
// packages/foundation/proto/src/gen/metadata-v1.ts
const NO_BYTES$6 = /* @__PURE__ */ new Uint8Array(0);
const directoryVerdictCodec = enumCodec([
	[0, "unspecified"],
	[1, "clean"],
	[2, "crashed-intact"],
	[3, "damaged"],
	[4, "new"]
]);
const configResourceTypeCodec = enumCodec([
	[0, "unspecified"],
	[1, "topic"],
	[2, "broker"],
	[3, "cluster"],
	[4, "founding"],
	[5, "group"]
]);
const aclResourceTypeCodec = enumCodec([
	[0, "unspecified"],
	[1, "any"],
	[2, "topic"],
	[3, "group"],
	[4, "cluster"],
	[5, "transactional-id"],
	[6, "delegation-token"],
	[7, "user"]
]);
const aclPatternTypeCodec = enumCodec([
	[0, "unspecified"],
	[1, "any"],
	[2, "match"],
	[3, "literal"],
	[4, "prefixed"]
]);
const aclOperationCodec = enumCodec([
	[0, "unspecified"],
	[1, "any"],
	[2, "all"],
	[3, "read"],
	[4, "write"],
	[5, "create"],
	[6, "delete"],
	[7, "alter"],
	[8, "describe"],
	[9, "cluster-action"],
	[10, "describe-configs"],
	[11, "alter-configs"],
	[12, "idempotent-write"],
	[13, "create-tokens"],
	[14, "describe-tokens"],
	[15, "two-phase-commit"]
]);
const aclPermissionCodec = enumCodec([
	[0, "unspecified"],
	[1, "any"],
	[2, "deny"],
	[3, "allow"]
]);
const scramMechanismCodec = enumCodec([
	[0, "unspecified"],
	[1, "sha-256"],
	[2, "sha-512"]
]);
messageCodec({
	empty: () => ({
		version: 0,
		records: [],
		timestampMs: 0
	}),
	write(w, m) {
		if (m.version !== 0) w.uint32(8).uint32(m.version);
		for (const item of m.records) writeNested(w, 18, MetadataRecord, item);
		if (m.timestampMs !== 0) int64Write(w.uint32(24), m.timestampMs);
	},
	read(r, end) {
		let version = 0;
		const records = [];
		let timestampMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					version = r.uint32();
					break;
				case 18:
					records.push(readNested(r, MetadataRecord));
					break;
				case 24:
					timestampMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			version,
			records,
			timestampMs
		};
	}
});
const MetadataRecord = messageCodec({
	empty: () => ({ record: void 0 }),
	write(w, m) {
		switch (m.record?.kind) {
			case "cluster":
				writeNested(w, 10, ClusterRecord, m.record.value);
				break;
			case "featureLevel":
				writeNested(w, 18, FeatureLevelRecord, m.record.value);
				break;
			case "registerBroker":
				writeNested(w, 26, RegisterBrokerRecord, m.record.value);
				break;
			case "unregisterBroker":
				writeNested(w, 34, UnregisterBrokerRecord, m.record.value);
				break;
			case "brokerState":
				writeNested(w, 42, BrokerStateRecord, m.record.value);
				break;
			case "topic":
				writeNested(w, 50, TopicRecord, m.record.value);
				break;
			case "removeTopic":
				writeNested(w, 58, RemoveTopicRecord, m.record.value);
				break;
			case "partition":
				writeNested(w, 66, PartitionRecord, m.record.value);
				break;
			case "partitionChange":
				writeNested(w, 74, PartitionChangeRecord, m.record.value);
				break;
			case "config":
				writeNested(w, 82, ConfigRecord, m.record.value);
				break;
			case "producerIds":
				writeNested(w, 90, ProducerIdsRecord, m.record.value);
				break;
			case "clientQuota":
				writeNested(w, 98, ClientQuotaRecord, m.record.value);
				break;
			case "scramCredential":
				writeNested(w, 106, ScramCredentialRecord, m.record.value);
				break;
			case "removeScramCredential":
				writeNested(w, 114, RemoveScramCredentialRecord, m.record.value);
				break;
			case "acl":
				writeNested(w, 122, Acl, m.record.value);
				break;
			case "removeAcl":
				writeNested(w, 130, Acl, m.record.value);
				break;
			case "delegationToken":
				writeNested(w, 138, DelegationTokenRecord, m.record.value);
				break;
			case "removeDelegationToken":
				writeNested(w, 146, RemoveDelegationTokenRecord, m.record.value);
				break;
			case "stopReservation":
				writeNested(w, 154, StopReservationRecord, m.record.value);
				break;
			case "removeStopReservation": writeNested(w, 162, RemoveStopReservationRecord, m.record.value);
		}
	},
	read(r, end) {
		let record;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					record = {
						kind: "cluster",
						value: readNested(r, ClusterRecord)
					};
					break;
				case 18:
					record = {
						kind: "featureLevel",
						value: readNested(r, FeatureLevelRecord)
					};
					break;
				case 26:
					record = {
						kind: "registerBroker",
						value: readNested(r, RegisterBrokerRecord)
					};
					break;
				case 34:
					record = {
						kind: "unregisterBroker",
						value: readNested(r, UnregisterBrokerRecord)
					};
					break;
				case 42:
					record = {
						kind: "brokerState",
						value: readNested(r, BrokerStateRecord)
					};
					break;
				case 50:
					record = {
						kind: "topic",
						value: readNested(r, TopicRecord)
					};
					break;
				case 58:
					record = {
						kind: "removeTopic",
						value: readNested(r, RemoveTopicRecord)
					};
					break;
				case 66:
					record = {
						kind: "partition",
						value: readNested(r, PartitionRecord)
					};
					break;
				case 74:
					record = {
						kind: "partitionChange",
						value: readNested(r, PartitionChangeRecord)
					};
					break;
				case 82:
					record = {
						kind: "config",
						value: readNested(r, ConfigRecord)
					};
					break;
				case 90:
					record = {
						kind: "producerIds",
						value: readNested(r, ProducerIdsRecord)
					};
					break;
				case 98:
					record = {
						kind: "clientQuota",
						value: readNested(r, ClientQuotaRecord)
					};
					break;
				case 106:
					record = {
						kind: "scramCredential",
						value: readNested(r, ScramCredentialRecord)
					};
					break;
				case 114:
					record = {
						kind: "removeScramCredential",
						value: readNested(r, RemoveScramCredentialRecord)
					};
					break;
				case 122:
					record = {
						kind: "acl",
						value: readNested(r, Acl)
					};
					break;
				case 130:
					record = {
						kind: "removeAcl",
						value: readNested(r, Acl)
					};
					break;
				case 138:
					record = {
						kind: "delegationToken",
						value: readNested(r, DelegationTokenRecord)
					};
					break;
				case 146:
					record = {
						kind: "removeDelegationToken",
						value: readNested(r, RemoveDelegationTokenRecord)
					};
					break;
				case 154:
					record = {
						kind: "stopReservation",
						value: readNested(r, StopReservationRecord)
					};
					break;
				case 162:
					record = {
						kind: "removeStopReservation",
						value: readNested(r, RemoveStopReservationRecord)
					};
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { record };
	}
});
const ClusterRecord = messageCodec({
	empty: () => ({ clusterId: "" }),
	write(w, m) {
		if (m.clusterId !== "") w.uint32(10).string(m.clusterId);
	},
	read(r, end) {
		let clusterId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					clusterId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { clusterId };
	}
});
const FeatureLevelRecord = messageCodec({
	empty: () => ({
		name: "",
		level: 0
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.level !== 0) w.uint32(16).uint32(m.level);
	},
	read(r, end) {
		let name = "";
		let level = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 16:
					level = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			level
		};
	}
});
const RegisterBrokerRecord = messageCodec({
	empty: () => ({
		brokerId: 0,
		incarnationId: "",
		grpcAddress: "",
		kafkaAddress: "",
		rack: "",
		host: "",
		directories: [],
		features: [],
		brokerEpoch: 0,
		offlineDirectories: [],
		kafkaListeners: []
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.incarnationId !== "") w.uint32(18).string(m.incarnationId);
		if (m.grpcAddress !== "") w.uint32(26).string(m.grpcAddress);
		if (m.kafkaAddress !== "") w.uint32(34).string(m.kafkaAddress);
		if (m.rack !== "") w.uint32(42).string(m.rack);
		if (m.host !== "") w.uint32(50).string(m.host);
		for (const item of m.directories) writeNested(w, 58, LogDirectory, item);
		for (const item of m.features) writeNested(w, 66, FeatureRange, item);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(72), m.brokerEpoch);
		for (const item of m.offlineDirectories) writeNested(w, 82, OfflineDirectory, item);
		for (const item of m.kafkaListeners) writeNested(w, 90, KafkaListener, item);
	},
	read(r, end) {
		let brokerId = 0;
		let incarnationId = "";
		let grpcAddress = "";
		let kafkaAddress = "";
		let rack = "";
		let host = "";
		const directories = [];
		const features = [];
		let brokerEpoch = 0;
		const offlineDirectories = [];
		const kafkaListeners = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 18:
					incarnationId = r.string();
					break;
				case 26:
					grpcAddress = r.string();
					break;
				case 34:
					kafkaAddress = r.string();
					break;
				case 42:
					rack = r.string();
					break;
				case 50:
					host = r.string();
					break;
				case 58:
					directories.push(readNested(r, LogDirectory));
					break;
				case 66:
					features.push(readNested(r, FeatureRange));
					break;
				case 72:
					brokerEpoch = int64Read(r);
					break;
				case 82:
					offlineDirectories.push(readNested(r, OfflineDirectory));
					break;
				case 90:
					kafkaListeners.push(readNested(r, KafkaListener));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			incarnationId,
			grpcAddress,
			kafkaAddress,
			rack,
			host,
			directories,
			features,
			brokerEpoch,
			offlineDirectories,
			kafkaListeners
		};
	}
});
const KafkaListener = messageCodec({
	empty: () => ({
		name: "",
		address: ""
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.address !== "") w.uint32(18).string(m.address);
	},
	read(r, end) {
		let name = "";
		let address = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 18:
					address = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			address
		};
	}
});
const OfflineDirectory = messageCodec({
	empty: () => ({
		directoryId: "",
		path: ""
	}),
	write(w, m) {
		if (m.directoryId !== "") w.uint32(10).string(m.directoryId);
		if (m.path !== "") w.uint32(18).string(m.path);
	},
	read(r, end) {
		let directoryId = "";
		let path = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					directoryId = r.string();
					break;
				case 18:
					path = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			directoryId,
			path
		};
	}
});
const LogDirectory = messageCodec({
	empty: () => ({
		directoryId: "",
		verdict: directoryVerdictCodec.empty
	}),
	write(w, m) {
		if (m.directoryId !== "") w.uint32(10).string(m.directoryId);
		if (m.verdict !== directoryVerdictCodec.empty) w.uint32(16).int32(directoryVerdictCodec.number(m.verdict));
	},
	read(r, end) {
		let directoryId = "";
		let verdict = directoryVerdictCodec.empty;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					directoryId = r.string();
					break;
				case 16:
					verdict = directoryVerdictCodec.name(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			directoryId,
			verdict
		};
	}
});
const FeatureRange = messageCodec({
	empty: () => ({
		name: "",
		minLevel: 0,
		maxLevel: 0
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.minLevel !== 0) w.uint32(16).uint32(m.minLevel);
		if (m.maxLevel !== 0) w.uint32(24).uint32(m.maxLevel);
	},
	read(r, end) {
		let name = "";
		let minLevel = 0;
		let maxLevel = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 16:
					minLevel = r.uint32();
					break;
				case 24:
					maxLevel = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			minLevel,
			maxLevel
		};
	}
});
const UnregisterBrokerRecord = messageCodec({
	empty: () => ({
		brokerId: 0,
		brokerEpoch: 0
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
	},
	read(r, end) {
		let brokerId = 0;
		let brokerEpoch = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			brokerEpoch
		};
	}
});
const BrokerStateRecord = messageCodec({
	empty: () => ({
		brokerId: 0,
		brokerEpoch: 0,
		fenced: false,
		shuttingDown: false
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
		if (m.fenced !== false) w.uint32(24).bool(m.fenced);
		if (m.shuttingDown !== false) w.uint32(32).bool(m.shuttingDown);
	},
	read(r, end) {
		let brokerId = 0;
		let brokerEpoch = 0;
		let fenced = false;
		let shuttingDown = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				case 24:
					fenced = r.bool();
					break;
				case 32:
					shuttingDown = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			brokerEpoch,
			fenced,
			shuttingDown
		};
	}
});
const StopReservationRecord = messageCodec({
	empty: () => ({
		nodeId: 0,
		brokerEpoch: 0,
		controllerStartedMs: 0
	}),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
		if (m.controllerStartedMs !== 0) int64Write(w.uint32(24), m.controllerStartedMs);
	},
	read(r, end) {
		let nodeId = 0;
		let brokerEpoch = 0;
		let controllerStartedMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				case 24:
					controllerStartedMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			nodeId,
			brokerEpoch,
			controllerStartedMs
		};
	}
});
const RemoveStopReservationRecord = messageCodec({
	empty: () => ({ nodeId: 0 }),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
	},
	read(r, end) {
		let nodeId = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { nodeId };
	}
});
const TopicRecord = messageCodec({
	empty: () => ({
		topicId: "",
		name: ""
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.name !== "") w.uint32(18).string(m.name);
	},
	read(r, end) {
		let topicId = "";
		let name = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 18:
					name = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			name
		};
	}
});
const RemoveTopicRecord = messageCodec({
	empty: () => ({ topicId: "" }),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
	},
	read(r, end) {
		let topicId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { topicId };
	}
});
const PartitionRecord = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		replicas: [],
		isr: [],
		elr: [],
		leader: 0,
		leaderEpoch: 0,
		partitionEpoch: 0,
		addingReplicas: [],
		removingReplicas: []
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		for (const item of m.replicas) writeNested(w, 26, Replica, item);
		if (m.isr.length > 0) {
			w.uint32(34).fork();
			for (const item of m.isr) w.int32(item);
			w.ldelim();
		}
		if (m.elr.length > 0) {
			w.uint32(42).fork();
			for (const item of m.elr) w.int32(item);
			w.ldelim();
		}
		if (m.leader !== 0) w.uint32(48).int32(m.leader);
		if (m.leaderEpoch !== 0) w.uint32(56).int32(m.leaderEpoch);
		if (m.partitionEpoch !== 0) w.uint32(64).int32(m.partitionEpoch);
		if (m.addingReplicas.length > 0) {
			w.uint32(74).fork();
			for (const item of m.addingReplicas) w.int32(item);
			w.ldelim();
		}
		if (m.removingReplicas.length > 0) {
			w.uint32(82).fork();
			for (const item of m.removingReplicas) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		const replicas = [];
		const isr = [];
		const elr = [];
		let leader = 0;
		let leaderEpoch = 0;
		let partitionEpoch = 0;
		const addingReplicas = [];
		const removingReplicas = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 26:
					replicas.push(readNested(r, Replica));
					break;
				case 32:
					isr.push(r.int32());
					break;
				case 34:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) isr.push(r.int32());
					break;
				case 40:
					elr.push(r.int32());
					break;
				case 42:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) elr.push(r.int32());
					break;
				case 48:
					leader = r.int32();
					break;
				case 56:
					leaderEpoch = r.int32();
					break;
				case 64:
					partitionEpoch = r.int32();
					break;
				case 72:
					addingReplicas.push(r.int32());
					break;
				case 74:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) addingReplicas.push(r.int32());
					break;
				case 80:
					removingReplicas.push(r.int32());
					break;
				case 82:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) removingReplicas.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			replicas,
			isr,
			elr,
			leader,
			leaderEpoch,
			partitionEpoch,
			addingReplicas,
			removingReplicas
		};
	}
});
const Replica = messageCodec({
	empty: () => ({
		brokerId: 0,
		directoryId: "",
		incarnationId: ""
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.directoryId !== "") w.uint32(18).string(m.directoryId);
		if (m.incarnationId !== "") w.uint32(26).string(m.incarnationId);
	},
	read(r, end) {
		let brokerId = 0;
		let directoryId = "";
		let incarnationId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 18:
					directoryId = r.string();
					break;
				case 26:
					incarnationId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			directoryId,
			incarnationId
		};
	}
});
const PartitionChangeRecord = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		isr: void 0,
		elr: void 0,
		leader: void 0,
		replicas: void 0,
		bumpLeaderEpoch: false,
		moved: void 0,
		addingReplicas: void 0,
		removingReplicas: void 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.isr !== void 0) writeNested(w, 26, BrokerList, m.isr);
		if (m.elr !== void 0) writeNested(w, 34, BrokerList, m.elr);
		if (m.leader !== void 0) w.uint32(40).int32(m.leader);
		if (m.replicas !== void 0) writeNested(w, 50, ReplicaList, m.replicas);
		if (m.bumpLeaderEpoch !== false) w.uint32(56).bool(m.bumpLeaderEpoch);
		if (m.moved !== void 0) writeNested(w, 66, ReplicaDirectory, m.moved);
		if (m.addingReplicas !== void 0) writeNested(w, 74, BrokerList, m.addingReplicas);
		if (m.removingReplicas !== void 0) writeNested(w, 82, BrokerList, m.removingReplicas);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let isr = void 0;
		let elr = void 0;
		let leader = void 0;
		let replicas = void 0;
		let bumpLeaderEpoch = false;
		let moved = void 0;
		let addingReplicas = void 0;
		let removingReplicas = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 26:
					isr = readNested(r, BrokerList);
					break;
				case 34:
					elr = readNested(r, BrokerList);
					break;
				case 40:
					leader = r.int32();
					break;
				case 50:
					replicas = readNested(r, ReplicaList);
					break;
				case 56:
					bumpLeaderEpoch = r.bool();
					break;
				case 66:
					moved = readNested(r, ReplicaDirectory);
					break;
				case 74:
					addingReplicas = readNested(r, BrokerList);
					break;
				case 82:
					removingReplicas = readNested(r, BrokerList);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			isr,
			elr,
			leader,
			replicas,
			bumpLeaderEpoch,
			moved,
			addingReplicas,
			removingReplicas
		};
	}
});
const ReplicaDirectory = messageCodec({
	empty: () => ({
		brokerId: 0,
		directoryId: ""
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.directoryId !== "") w.uint32(18).string(m.directoryId);
	},
	read(r, end) {
		let brokerId = 0;
		let directoryId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 18:
					directoryId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			directoryId
		};
	}
});
const BrokerList = messageCodec({
	empty: () => ({ brokerIds: [] }),
	write(w, m) {
		if (m.brokerIds.length > 0) {
			w.uint32(10).fork();
			for (const item of m.brokerIds) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		const brokerIds = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerIds.push(r.int32());
					break;
				case 10:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) brokerIds.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { brokerIds };
	}
});
const ReplicaList = messageCodec({
	empty: () => ({ replicas: [] }),
	write(w, m) {
		for (const item of m.replicas) writeNested(w, 10, Replica, item);
	},
	read(r, end) {
		const replicas = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					replicas.push(readNested(r, Replica));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { replicas };
	}
});
const ConfigRecord = messageCodec({
	empty: () => ({
		resourceType: configResourceTypeCodec.empty,
		resourceName: "",
		name: "",
		value: void 0
	}),
	write(w, m) {
		if (m.resourceType !== configResourceTypeCodec.empty) w.uint32(8).int32(configResourceTypeCodec.number(m.resourceType));
		if (m.resourceName !== "") w.uint32(18).string(m.resourceName);
		if (m.name !== "") w.uint32(26).string(m.name);
		if (m.value !== void 0) w.uint32(34).string(m.value);
	},
	read(r, end) {
		let resourceType = configResourceTypeCodec.empty;
		let resourceName = "";
		let name = "";
		let value = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					resourceType = configResourceTypeCodec.name(r.int32());
					break;
				case 18:
					resourceName = r.string();
					break;
				case 26:
					name = r.string();
					break;
				case 34:
					value = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			resourceType,
			resourceName,
			name,
			value
		};
	}
});
const ProducerIdsRecord = messageCodec({
	empty: () => ({
		brokerId: 0,
		brokerEpoch: 0,
		nextProducerId: 0
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
		if (m.nextProducerId !== 0) int64Write(w.uint32(24), m.nextProducerId);
	},
	read(r, end) {
		let brokerId = 0;
		let brokerEpoch = 0;
		let nextProducerId = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				case 24:
					nextProducerId = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			brokerEpoch,
			nextProducerId
		};
	}
});
const ClientQuotaRecord = messageCodec({
	empty: () => ({
		entity: [],
		key: "",
		value: void 0
	}),
	write(w, m) {
		for (const item of m.entity) writeNested(w, 10, QuotaEntityPart, item);
		if (m.key !== "") w.uint32(18).string(m.key);
		if (m.value !== void 0) w.uint32(25).double(m.value);
	},
	read(r, end) {
		const entity = [];
		let key = "";
		let value = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					entity.push(readNested(r, QuotaEntityPart));
					break;
				case 18:
					key = r.string();
					break;
				case 25:
					value = r.double();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			entity,
			key,
			value
		};
	}
});
const QuotaEntityPart = messageCodec({
	empty: () => ({
		type: "",
		name: void 0
	}),
	write(w, m) {
		if (m.type !== "") w.uint32(10).string(m.type);
		if (m.name !== void 0) w.uint32(18).string(m.name);
	},
	read(r, end) {
		let type = "";
		let name = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					type = r.string();
					break;
				case 18:
					name = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			type,
			name
		};
	}
});
const Acl = messageCodec({
	empty: () => ({
		resourceType: aclResourceTypeCodec.empty,
		resourceName: "",
		patternType: aclPatternTypeCodec.empty,
		principal: "",
		host: "",
		operation: aclOperationCodec.empty,
		permission: aclPermissionCodec.empty
	}),
	write(w, m) {
		if (m.resourceType !== aclResourceTypeCodec.empty) w.uint32(8).int32(aclResourceTypeCodec.number(m.resourceType));
		if (m.resourceName !== "") w.uint32(18).string(m.resourceName);
		if (m.patternType !== aclPatternTypeCodec.empty) w.uint32(24).int32(aclPatternTypeCodec.number(m.patternType));
		if (m.principal !== "") w.uint32(34).string(m.principal);
		if (m.host !== "") w.uint32(42).string(m.host);
		if (m.operation !== aclOperationCodec.empty) w.uint32(48).int32(aclOperationCodec.number(m.operation));
		if (m.permission !== aclPermissionCodec.empty) w.uint32(56).int32(aclPermissionCodec.number(m.permission));
	},
	read(r, end) {
		let resourceType = aclResourceTypeCodec.empty;
		let resourceName = "";
		let patternType = aclPatternTypeCodec.empty;
		let principal = "";
		let host = "";
		let operation = aclOperationCodec.empty;
		let permission = aclPermissionCodec.empty;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					resourceType = aclResourceTypeCodec.name(r.int32());
					break;
				case 18:
					resourceName = r.string();
					break;
				case 24:
					patternType = aclPatternTypeCodec.name(r.int32());
					break;
				case 34:
					principal = r.string();
					break;
				case 42:
					host = r.string();
					break;
				case 48:
					operation = aclOperationCodec.name(r.int32());
					break;
				case 56:
					permission = aclPermissionCodec.name(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			resourceType,
			resourceName,
			patternType,
			principal,
			host,
			operation,
			permission
		};
	}
});
const DelegationTokenRecord = messageCodec({
	empty: () => ({
		tokenId: "",
		owner: "",
		requester: "",
		renewers: [],
		issueTimestampMs: 0,
		expiryTimestampMs: 0,
		maxTimestampMs: 0
	}),
	write(w, m) {
		if (m.tokenId !== "") w.uint32(10).string(m.tokenId);
		if (m.owner !== "") w.uint32(18).string(m.owner);
		if (m.requester !== "") w.uint32(26).string(m.requester);
		for (const item of m.renewers) w.uint32(34).string(item);
		if (m.issueTimestampMs !== 0) int64Write(w.uint32(40), m.issueTimestampMs);
		if (m.expiryTimestampMs !== 0) int64Write(w.uint32(48), m.expiryTimestampMs);
		if (m.maxTimestampMs !== 0) int64Write(w.uint32(56), m.maxTimestampMs);
	},
	read(r, end) {
		let tokenId = "";
		let owner = "";
		let requester = "";
		const renewers = [];
		let issueTimestampMs = 0;
		let expiryTimestampMs = 0;
		let maxTimestampMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					tokenId = r.string();
					break;
				case 18:
					owner = r.string();
					break;
				case 26:
					requester = r.string();
					break;
				case 34:
					renewers.push(r.string());
					break;
				case 40:
					issueTimestampMs = int64Read(r);
					break;
				case 48:
					expiryTimestampMs = int64Read(r);
					break;
				case 56:
					maxTimestampMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			tokenId,
			owner,
			requester,
			renewers,
			issueTimestampMs,
			expiryTimestampMs,
			maxTimestampMs
		};
	}
});
const RemoveDelegationTokenRecord = messageCodec({
	empty: () => ({ tokenId: "" }),
	write(w, m) {
		if (m.tokenId !== "") w.uint32(10).string(m.tokenId);
	},
	read(r, end) {
		let tokenId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					tokenId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { tokenId };
	}
});
const ScramCredentialRecord = messageCodec({
	empty: () => ({
		user: "",
		mechanism: scramMechanismCodec.empty,
		iterations: 0,
		salt: NO_BYTES$6,
		storedKey: NO_BYTES$6,
		serverKey: NO_BYTES$6
	}),
	write(w, m) {
		if (m.user !== "") w.uint32(10).string(m.user);
		if (m.mechanism !== scramMechanismCodec.empty) w.uint32(16).int32(scramMechanismCodec.number(m.mechanism));
		if (m.iterations !== 0) w.uint32(24).int32(m.iterations);
		if (m.salt.length > 0) w.uint32(34).bytes(m.salt);
		if (m.storedKey.length > 0) w.uint32(42).bytes(m.storedKey);
		if (m.serverKey.length > 0) w.uint32(50).bytes(m.serverKey);
	},
	read(r, end) {
		let user = "";
		let mechanism = scramMechanismCodec.empty;
		let iterations = 0;
		let salt = NO_BYTES$6;
		let storedKey = NO_BYTES$6;
		let serverKey = NO_BYTES$6;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					user = r.string();
					break;
				case 16:
					mechanism = scramMechanismCodec.name(r.int32());
					break;
				case 24:
					iterations = r.int32();
					break;
				case 34:
					salt = r.bytes();
					break;
				case 42:
					storedKey = r.bytes();
					break;
				case 50:
					serverKey = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			user,
			mechanism,
			iterations,
			salt,
			storedKey,
			serverKey
		};
	}
});
const RemoveScramCredentialRecord = messageCodec({
	empty: () => ({
		user: "",
		mechanism: scramMechanismCodec.empty
	}),
	write(w, m) {
		if (m.user !== "") w.uint32(10).string(m.user);
		if (m.mechanism !== scramMechanismCodec.empty) w.uint32(16).int32(scramMechanismCodec.number(m.mechanism));
	},
	read(r, end) {
		let user = "";
		let mechanism = scramMechanismCodec.empty;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					user = r.string();
					break;
				case 16:
					mechanism = scramMechanismCodec.name(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			user,
			mechanism
		};
	}
});
// packages/foundation/proto/src/gen/controller-v1.ts
const NO_BYTES$5 = /* @__PURE__ */ new Uint8Array(0);
const replicaFaultCodec = enumCodec([
	[0, "unspecified"],
	[1, "damaged"],
	[2, "offline"]
]);
const listChangeCodec = enumCodec([
	[0, "unspecified"],
	[1, "append"],
	[2, "subtract"]
]);
const quorumEntryKindCodec = enumCodec([
	[0, "unspecified"],
	[1, "data"],
	[2, "noop"],
	[3, "voters"]
]);
const Outcome = messageCodec({
	empty: () => ({
		errorCode: 0,
		message: ""
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.message !== "") w.uint32(18).string(m.message);
	},
	read(r, end) {
		let errorCode = 0;
		let message = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			message
		};
	}
});
messageCodec({
	empty: () => ({
		clusterId: "",
		registration: void 0,
		damaged: []
	}),
	write(w, m) {
		if (m.clusterId !== "") w.uint32(10).string(m.clusterId);
		if (m.registration !== void 0) writeNested(w, 18, RegisterBrokerRecord, m.registration);
		for (const item of m.damaged) writeNested(w, 26, ReplicaReport, item);
	},
	read(r, end) {
		let clusterId = "";
		let registration = void 0;
		const damaged = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					clusterId = r.string();
					break;
				case 18:
					registration = readNested(r, RegisterBrokerRecord);
					break;
				case 26:
					damaged.push(readNested(r, ReplicaReport));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			clusterId,
			registration,
			damaged
		};
	}
});
messageCodec({
	empty: () => ({
		brokerEpoch: 0,
		clusterId: ""
	}),
	write(w, m) {
		if (m.brokerEpoch !== 0) int64Write(w.uint32(8), m.brokerEpoch);
		if (m.clusterId !== "") w.uint32(18).string(m.clusterId);
	},
	read(r, end) {
		let brokerEpoch = 0;
		let clusterId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerEpoch = int64Read(r);
					break;
				case 18:
					clusterId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerEpoch,
			clusterId
		};
	}
});
messageCodec({
	empty: () => ({
		brokerId: 0,
		brokerEpoch: 0,
		sequence: 0,
		appliedOffset: 0,
		ready: false,
		wantsShutdown: false
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
		if (m.sequence !== 0) w.uint32(24).uint32(m.sequence);
		if (m.appliedOffset !== 0) int64Write(w.uint32(32), m.appliedOffset);
		if (m.ready !== false) w.uint32(40).bool(m.ready);
		if (m.wantsShutdown !== false) w.uint32(48).bool(m.wantsShutdown);
	},
	read(r, end) {
		let brokerId = 0;
		let brokerEpoch = 0;
		let sequence = 0;
		let appliedOffset = 0;
		let ready = false;
		let wantsShutdown = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				case 24:
					sequence = r.uint32();
					break;
				case 32:
					appliedOffset = int64Read(r);
					break;
				case 40:
					ready = r.bool();
					break;
				case 48:
					wantsShutdown = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			brokerEpoch,
			sequence,
			appliedOffset,
			ready,
			wantsShutdown
		};
	}
});
messageCodec({
	empty: () => ({
		sequence: 0,
		sessionTimeoutMs: 0,
		fenced: false,
		mayShutDown: false,
		errorCode: 0,
		controllerId: 0,
		controllerEpoch: 0,
		committedOffset: 0
	}),
	write(w, m) {
		if (m.sequence !== 0) w.uint32(8).uint32(m.sequence);
		if (m.sessionTimeoutMs !== 0) w.uint32(16).uint32(m.sessionTimeoutMs);
		if (m.fenced !== false) w.uint32(24).bool(m.fenced);
		if (m.mayShutDown !== false) w.uint32(32).bool(m.mayShutDown);
		if (m.errorCode !== 0) w.uint32(40).int32(m.errorCode);
		if (m.controllerId !== 0) w.uint32(48).int32(m.controllerId);
		if (m.controllerEpoch !== 0) int64Write(w.uint32(56), m.controllerEpoch);
		if (m.committedOffset !== 0) int64Write(w.uint32(64), m.committedOffset);
	},
	read(r, end) {
		let sequence = 0;
		let sessionTimeoutMs = 0;
		let fenced = false;
		let mayShutDown = false;
		let errorCode = 0;
		let controllerId = 0;
		let controllerEpoch = 0;
		let committedOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					sequence = r.uint32();
					break;
				case 16:
					sessionTimeoutMs = r.uint32();
					break;
				case 24:
					fenced = r.bool();
					break;
				case 32:
					mayShutDown = r.bool();
					break;
				case 40:
					errorCode = r.int32();
					break;
				case 48:
					controllerId = r.int32();
					break;
				case 56:
					controllerEpoch = int64Read(r);
					break;
				case 64:
					committedOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			sequence,
			sessionTimeoutMs,
			fenced,
			mayShutDown,
			errorCode,
			controllerId,
			controllerEpoch,
			committedOffset
		};
	}
});
messageCodec({
	empty: () => ({
		clusterId: "",
		nodeId: 0,
		appliedOffset: 0,
		appliedEpoch: 0,
		creditBytes: 0
	}),
	write(w, m) {
		if (m.clusterId !== "") w.uint32(10).string(m.clusterId);
		if (m.nodeId !== 0) w.uint32(16).int32(m.nodeId);
		if (m.appliedOffset !== 0) int64Write(w.uint32(24), m.appliedOffset);
		if (m.appliedEpoch !== 0) int64Write(w.uint32(32), m.appliedEpoch);
		if (m.creditBytes !== 0) w.uint32(40).uint32(m.creditBytes);
	},
	read(r, end) {
		let clusterId = "";
		let nodeId = 0;
		let appliedOffset = 0;
		let appliedEpoch = 0;
		let creditBytes = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					clusterId = r.string();
					break;
				case 16:
					nodeId = r.int32();
					break;
				case 24:
					appliedOffset = int64Read(r);
					break;
				case 32:
					appliedEpoch = int64Read(r);
					break;
				case 40:
					creditBytes = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			clusterId,
			nodeId,
			appliedOffset,
			appliedEpoch,
			creditBytes
		};
	}
});
messageCodec({
	empty: () => ({ part: void 0 }),
	write(w, m) {
		switch (m.part?.kind) {
			case "snapshot":
				writeNested(w, 10, SnapshotChunk, m.part.value);
				break;
			case "batches": writeNested(w, 18, CommittedBatches, m.part.value);
		}
	},
	read(r, end) {
		let part;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					part = {
						kind: "snapshot",
						value: readNested(r, SnapshotChunk)
					};
					break;
				case 18:
					part = {
						kind: "batches",
						value: readNested(r, CommittedBatches)
					};
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { part };
	}
});
const SnapshotChunk = messageCodec({
	empty: () => ({
		offset: 0,
		epoch: 0,
		batch: NO_BYTES$5,
		last: false
	}),
	write(w, m) {
		if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
		if (m.epoch !== 0) int64Write(w.uint32(16), m.epoch);
		if (m.batch.length > 0) w.uint32(26).bytes(m.batch);
		if (m.last !== false) w.uint32(32).bool(m.last);
	},
	read(r, end) {
		let offset = 0;
		let epoch = 0;
		let batch = NO_BYTES$5;
		let last = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					offset = int64Read(r);
					break;
				case 16:
					epoch = int64Read(r);
					break;
				case 26:
					batch = r.bytes();
					break;
				case 32:
					last = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			offset,
			epoch,
			batch,
			last
		};
	}
});
const CommittedBatches = messageCodec({
	empty: () => ({
		batches: [],
		committedOffset: 0
	}),
	write(w, m) {
		for (const item of m.batches) writeNested(w, 10, CommittedBatch, item);
		if (m.committedOffset !== 0) int64Write(w.uint32(16), m.committedOffset);
	},
	read(r, end) {
		const batches = [];
		let committedOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					batches.push(readNested(r, CommittedBatch));
					break;
				case 16:
					committedOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			batches,
			committedOffset
		};
	}
});
const CommittedBatch = messageCodec({
	empty: () => ({
		offset: 0,
		epoch: 0,
		batch: NO_BYTES$5
	}),
	write(w, m) {
		if (m.offset !== 0) int64Write(w.uint32(8), m.offset);
		if (m.epoch !== 0) int64Write(w.uint32(16), m.epoch);
		if (m.batch.length > 0) w.uint32(26).bytes(m.batch);
	},
	read(r, end) {
		let offset = 0;
		let epoch = 0;
		let batch = NO_BYTES$5;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					offset = int64Read(r);
					break;
				case 16:
					epoch = int64Read(r);
					break;
				case 26:
					batch = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			offset,
			epoch,
			batch
		};
	}
});
messageCodec({
	empty: () => ({
		brokerId: 0,
		brokerEpoch: 0,
		partitions: []
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
		for (const item of m.partitions) writeNested(w, 26, AlterPartitionItem, item);
	},
	read(r, end) {
		let brokerId = 0;
		let brokerEpoch = 0;
		const partitions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				case 26:
					partitions.push(readNested(r, AlterPartitionItem));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			brokerEpoch,
			partitions
		};
	}
});
const AlterPartitionItem = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		leaderEpoch: 0,
		partitionEpoch: 0,
		isr: []
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
		if (m.partitionEpoch !== 0) w.uint32(32).int32(m.partitionEpoch);
		for (const item of m.isr) writeNested(w, 42, IsrMember, item);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let leaderEpoch = 0;
		let partitionEpoch = 0;
		const isr = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					leaderEpoch = r.int32();
					break;
				case 32:
					partitionEpoch = r.int32();
					break;
				case 42:
					isr.push(readNested(r, IsrMember));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			leaderEpoch,
			partitionEpoch,
			isr
		};
	}
});
const IsrMember = messageCodec({
	empty: () => ({
		brokerId: 0,
		brokerEpoch: 0
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
	},
	read(r, end) {
		let brokerId = 0;
		let brokerEpoch = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			brokerEpoch
		};
	}
});
messageCodec({
	empty: () => ({
		metadataOffset: 0,
		partitions: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.partitions) writeNested(w, 18, AlterPartitionResult, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const partitions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					partitions.push(readNested(r, AlterPartitionResult));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			partitions
		};
	}
});
const AlterPartitionResult = messageCodec({
	empty: () => ({
		errorCode: 0,
		partitionEpoch: 0,
		isr: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.partitionEpoch !== 0) w.uint32(16).int32(m.partitionEpoch);
		if (m.isr.length > 0) {
			w.uint32(26).fork();
			for (const item of m.isr) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let errorCode = 0;
		let partitionEpoch = 0;
		const isr = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 16:
					partitionEpoch = r.int32();
					break;
				case 24:
					isr.push(r.int32());
					break;
				case 26:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) isr.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			partitionEpoch,
			isr
		};
	}
});
const ReplicaReport = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		fault: replicaFaultCodec.empty
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.fault !== replicaFaultCodec.empty) w.uint32(24).int32(replicaFaultCodec.number(m.fault));
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let fault = replicaFaultCodec.empty;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					fault = replicaFaultCodec.name(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			fault
		};
	}
});
messageCodec({
	empty: () => ({
		brokerId: 0,
		brokerEpoch: 0,
		replicas: []
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
		for (const item of m.replicas) writeNested(w, 26, ReplicaReport, item);
	},
	read(r, end) {
		let brokerId = 0;
		let brokerEpoch = 0;
		const replicas = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				case 26:
					replicas.push(readNested(r, ReplicaReport));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			brokerEpoch,
			replicas
		};
	}
});
messageCodec({
	empty: () => ({ metadataOffset: 0 }),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
	},
	read(r, end) {
		let metadataOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { metadataOffset };
	}
});
messageCodec({
	empty: () => ({
		brokerId: 0,
		brokerEpoch: 0
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(16), m.brokerEpoch);
	},
	read(r, end) {
		let brokerId = 0;
		let brokerEpoch = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					brokerEpoch = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			brokerEpoch
		};
	}
});
messageCodec({
	empty: () => ({
		firstProducerId: 0,
		count: 0
	}),
	write(w, m) {
		if (m.firstProducerId !== 0) int64Write(w.uint32(8), m.firstProducerId);
		if (m.count !== 0) w.uint32(16).uint32(m.count);
	},
	read(r, end) {
		let firstProducerId = 0;
		let count = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					firstProducerId = int64Read(r);
					break;
				case 16:
					count = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			firstProducerId,
			count
		};
	}
});
const NewTopic = messageCodec({
	empty: () => ({
		name: "",
		partitions: 0,
		replicationFactor: 0,
		assignments: [],
		configs: /* @__PURE__ */ new Map()
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.partitions !== 0) w.uint32(16).int32(m.partitions);
		if (m.replicationFactor !== 0) w.uint32(24).int32(m.replicationFactor);
		for (const item of m.assignments) writeNested(w, 34, ReplicaAssignment, item);
		for (const [key, value] of m.configs) w.uint32(42).fork().uint32(10).string(key).uint32(18).string(value).ldelim();
	},
	read(r, end) {
		let name = "";
		let partitions = 0;
		let replicationFactor = 0;
		const assignments = [];
		const configs = /* @__PURE__ */ new Map();
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 16:
					partitions = r.int32();
					break;
				case 24:
					replicationFactor = r.int32();
					break;
				case 34:
					assignments.push(readNested(r, ReplicaAssignment));
					break;
				case 42:
					readMapEntry(r, configs);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			partitions,
			replicationFactor,
			assignments,
			configs
		};
	}
});
const ReplicaAssignment = messageCodec({
	empty: () => ({
		partition: 0,
		brokerIds: []
	}),
	write(w, m) {
		if (m.partition !== 0) w.uint32(8).int32(m.partition);
		if (m.brokerIds.length > 0) {
			w.uint32(18).fork();
			for (const item of m.brokerIds) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let partition = 0;
		const brokerIds = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					partition = r.int32();
					break;
				case 16:
					brokerIds.push(r.int32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) brokerIds.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			partition,
			brokerIds
		};
	}
});
const CreateTopicsRequest = messageCodec({
	empty: () => ({
		topics: [],
		validateOnly: false
	}),
	write(w, m) {
		for (const item of m.topics) writeNested(w, 10, NewTopic, item);
		if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
	},
	read(r, end) {
		const topics = [];
		let validateOnly = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topics.push(readNested(r, NewTopic));
					break;
				case 16:
					validateOnly = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topics,
			validateOnly
		};
	}
});
const CreateTopicsResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		topics: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.topics) writeNested(w, 18, CreatedTopic, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const topics = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					topics.push(readNested(r, CreatedTopic));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			topics
		};
	}
});
const CreatedTopic = messageCodec({
	empty: () => ({
		outcome: void 0,
		topicId: "",
		partitions: 0,
		replicationFactor: 0
	}),
	write(w, m) {
		if (m.outcome !== void 0) writeNested(w, 10, Outcome, m.outcome);
		if (m.topicId !== "") w.uint32(18).string(m.topicId);
		if (m.partitions !== 0) w.uint32(24).int32(m.partitions);
		if (m.replicationFactor !== 0) w.uint32(32).int32(m.replicationFactor);
	},
	read(r, end) {
		let outcome = void 0;
		let topicId = "";
		let partitions = 0;
		let replicationFactor = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					outcome = readNested(r, Outcome);
					break;
				case 18:
					topicId = r.string();
					break;
				case 24:
					partitions = r.int32();
					break;
				case 32:
					replicationFactor = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			outcome,
			topicId,
			partitions,
			replicationFactor
		};
	}
});
const DeleteTopicsRequest = messageCodec({
	empty: () => ({
		names: [],
		topicIds: []
	}),
	write(w, m) {
		for (const item of m.names) w.uint32(10).string(item);
		for (const item of m.topicIds) w.uint32(18).string(item);
	},
	read(r, end) {
		const names = [];
		const topicIds = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					names.push(r.string());
					break;
				case 18:
					topicIds.push(r.string());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			names,
			topicIds
		};
	}
});
const DeleteTopicsResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		outcomes: [],
		topics: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
		for (const item of m.topics) writeNested(w, 26, DeletedTopic, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const outcomes = [];
		const topics = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					outcomes.push(readNested(r, Outcome));
					break;
				case 26:
					topics.push(readNested(r, DeletedTopic));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			outcomes,
			topics
		};
	}
});
const DeletedTopic = messageCodec({
	empty: () => ({
		name: "",
		topicId: ""
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.topicId !== "") w.uint32(18).string(m.topicId);
	},
	read(r, end) {
		let name = "";
		let topicId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 18:
					topicId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			topicId
		};
	}
});
const CreatePartitionsRequest = messageCodec({
	empty: () => ({
		topics: [],
		validateOnly: false
	}),
	write(w, m) {
		for (const item of m.topics) writeNested(w, 10, GrowTopic, item);
		if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
	},
	read(r, end) {
		const topics = [];
		let validateOnly = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topics.push(readNested(r, GrowTopic));
					break;
				case 16:
					validateOnly = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topics,
			validateOnly
		};
	}
});
const GrowTopic = messageCodec({
	empty: () => ({
		name: "",
		partitions: 0,
		assignments: []
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.partitions !== 0) w.uint32(16).int32(m.partitions);
		for (const item of m.assignments) writeNested(w, 26, ReplicaAssignment, item);
	},
	read(r, end) {
		let name = "";
		let partitions = 0;
		const assignments = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 16:
					partitions = r.int32();
					break;
				case 26:
					assignments.push(readNested(r, ReplicaAssignment));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			partitions,
			assignments
		};
	}
});
const CreatePartitionsResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		outcomes: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const outcomes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					outcomes.push(readNested(r, Outcome));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			outcomes
		};
	}
});
const AlterConfigsRequest = messageCodec({
	empty: () => ({
		changes: [],
		validateOnly: false,
		resources: []
	}),
	write(w, m) {
		for (const item of m.changes) writeNested(w, 10, ConfigChange, item);
		if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
		for (const item of m.resources) writeNested(w, 26, AlteredResource, item);
	},
	read(r, end) {
		const changes = [];
		let validateOnly = false;
		const resources = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					changes.push(readNested(r, ConfigChange));
					break;
				case 16:
					validateOnly = r.bool();
					break;
				case 26:
					resources.push(readNested(r, AlteredResource));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			changes,
			validateOnly,
			resources
		};
	}
});
const AlteredResource = messageCodec({
	empty: () => ({
		resourceType: configResourceTypeCodec.empty,
		resourceName: "",
		replace: false
	}),
	write(w, m) {
		if (m.resourceType !== configResourceTypeCodec.empty) w.uint32(8).int32(configResourceTypeCodec.number(m.resourceType));
		if (m.resourceName !== "") w.uint32(18).string(m.resourceName);
		if (m.replace !== false) w.uint32(24).bool(m.replace);
	},
	read(r, end) {
		let resourceType = configResourceTypeCodec.empty;
		let resourceName = "";
		let replace = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					resourceType = configResourceTypeCodec.name(r.int32());
					break;
				case 18:
					resourceName = r.string();
					break;
				case 24:
					replace = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			resourceType,
			resourceName,
			replace
		};
	}
});
const ConfigChange = messageCodec({
	empty: () => ({
		resourceType: configResourceTypeCodec.empty,
		resourceName: "",
		name: "",
		value: void 0,
		listChange: listChangeCodec.empty
	}),
	write(w, m) {
		if (m.resourceType !== configResourceTypeCodec.empty) w.uint32(8).int32(configResourceTypeCodec.number(m.resourceType));
		if (m.resourceName !== "") w.uint32(18).string(m.resourceName);
		if (m.name !== "") w.uint32(26).string(m.name);
		if (m.value !== void 0) w.uint32(34).string(m.value);
		if (m.listChange !== listChangeCodec.empty) w.uint32(40).int32(listChangeCodec.number(m.listChange));
	},
	read(r, end) {
		let resourceType = configResourceTypeCodec.empty;
		let resourceName = "";
		let name = "";
		let value = void 0;
		let listChange = listChangeCodec.empty;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					resourceType = configResourceTypeCodec.name(r.int32());
					break;
				case 18:
					resourceName = r.string();
					break;
				case 26:
					name = r.string();
					break;
				case 34:
					value = r.string();
					break;
				case 40:
					listChange = listChangeCodec.name(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			resourceType,
			resourceName,
			name,
			value,
			listChange
		};
	}
});
const AlterConfigsResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		outcomes: [],
		resourceOutcomes: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
		for (const item of m.resourceOutcomes) writeNested(w, 26, Outcome, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const outcomes = [];
		const resourceOutcomes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					outcomes.push(readNested(r, Outcome));
					break;
				case 26:
					resourceOutcomes.push(readNested(r, Outcome));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			outcomes,
			resourceOutcomes
		};
	}
});
const AlterPartitionReassignmentsRequest = messageCodec({
	empty: () => ({
		reassignments: [],
		allowReplicationFactorChange: false
	}),
	write(w, m) {
		for (const item of m.reassignments) writeNested(w, 10, PartitionReassignment, item);
		if (m.allowReplicationFactorChange !== false) w.uint32(16).bool(m.allowReplicationFactorChange);
	},
	read(r, end) {
		const reassignments = [];
		let allowReplicationFactorChange = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					reassignments.push(readNested(r, PartitionReassignment));
					break;
				case 16:
					allowReplicationFactorChange = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			reassignments,
			allowReplicationFactorChange
		};
	}
});
const PartitionReassignment = messageCodec({
	empty: () => ({
		topic: "",
		partition: 0,
		replicas: void 0
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.replicas !== void 0) writeNested(w, 26, BrokerList, m.replicas);
	},
	read(r, end) {
		let topic = "";
		let partition = 0;
		let replicas = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 26:
					replicas = readNested(r, BrokerList);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partition,
			replicas
		};
	}
});
const AlterPartitionReassignmentsResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		outcomes: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const outcomes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					outcomes.push(readNested(r, Outcome));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			outcomes
		};
	}
});
const ElectLeadersRequest = messageCodec({
	empty: () => ({
		partitions: [],
		unclean: false
	}),
	write(w, m) {
		for (const item of m.partitions) writeNested(w, 10, PartitionName, item);
		if (m.unclean !== false) w.uint32(16).bool(m.unclean);
	},
	read(r, end) {
		const partitions = [];
		let unclean = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					partitions.push(readNested(r, PartitionName));
					break;
				case 16:
					unclean = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			partitions,
			unclean
		};
	}
});
const PartitionName = messageCodec({
	empty: () => ({
		topic: "",
		partition: 0
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
	},
	read(r, end) {
		let topic = "";
		let partition = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partition
		};
	}
});
const ElectLeadersResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		outcomes: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const outcomes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					outcomes.push(readNested(r, Outcome));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			outcomes
		};
	}
});
const UpdateFeaturesRequest = messageCodec({
	empty: () => ({
		name: "",
		level: 0,
		validateOnly: false
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.level !== 0) w.uint32(16).uint32(m.level);
		if (m.validateOnly !== false) w.uint32(24).bool(m.validateOnly);
	},
	read(r, end) {
		let name = "";
		let level = 0;
		let validateOnly = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 16:
					level = r.uint32();
					break;
				case 24:
					validateOnly = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			level,
			validateOnly
		};
	}
});
const UpdateFeaturesResponse = messageCodec({
	empty: () => ({ metadataOffset: 0 }),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
	},
	read(r, end) {
		let metadataOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { metadataOffset };
	}
});
const UnregisterBrokerRequest = messageCodec({
	empty: () => ({
		brokerId: 0,
		onlyIfEmpty: false
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.onlyIfEmpty !== false) w.uint32(16).bool(m.onlyIfEmpty);
	},
	read(r, end) {
		let brokerId = 0;
		let onlyIfEmpty = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 16:
					onlyIfEmpty = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			onlyIfEmpty
		};
	}
});
const UnregisterBrokerResponse = messageCodec({
	empty: () => ({ metadataOffset: 0 }),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
	},
	read(r, end) {
		let metadataOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { metadataOffset };
	}
});
const MayStopRequest = messageCodec({
	empty: () => ({
		nodeId: 0,
		validateOnly: false
	}),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
		if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
	},
	read(r, end) {
		let nodeId = 0;
		let validateOnly = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				case 16:
					validateOnly = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			nodeId,
			validateOnly
		};
	}
});
const MayStopResponse = messageCodec({
	empty: () => ({
		allowed: false,
		reasons: [],
		warnings: [],
		reservedMs: 0
	}),
	write(w, m) {
		if (m.allowed !== false) w.uint32(8).bool(m.allowed);
		for (const item of m.reasons) w.uint32(18).string(item);
		for (const item of m.warnings) w.uint32(26).string(item);
		if (m.reservedMs !== 0) w.uint32(32).uint32(m.reservedMs);
	},
	read(r, end) {
		let allowed = false;
		const reasons = [];
		const warnings = [];
		let reservedMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					allowed = r.bool();
					break;
				case 18:
					reasons.push(r.string());
					break;
				case 26:
					warnings.push(r.string());
					break;
				case 32:
					reservedMs = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			allowed,
			reasons,
			warnings,
			reservedMs
		};
	}
});
const CreateAclsRequest = messageCodec({
	empty: () => ({ acls: [] }),
	write(w, m) {
		for (const item of m.acls) writeNested(w, 10, Acl, item);
	},
	read(r, end) {
		const acls = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					acls.push(readNested(r, Acl));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { acls };
	}
});
const CreateAclsResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		outcomes: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const outcomes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					outcomes.push(readNested(r, Outcome));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			outcomes
		};
	}
});
const AclFilter = messageCodec({
	empty: () => ({
		resourceType: aclResourceTypeCodec.empty,
		resourceName: void 0,
		patternType: aclPatternTypeCodec.empty,
		principal: void 0,
		host: void 0,
		operation: aclOperationCodec.empty,
		permission: aclPermissionCodec.empty
	}),
	write(w, m) {
		if (m.resourceType !== aclResourceTypeCodec.empty) w.uint32(8).int32(aclResourceTypeCodec.number(m.resourceType));
		if (m.resourceName !== void 0) w.uint32(18).string(m.resourceName);
		if (m.patternType !== aclPatternTypeCodec.empty) w.uint32(24).int32(aclPatternTypeCodec.number(m.patternType));
		if (m.principal !== void 0) w.uint32(34).string(m.principal);
		if (m.host !== void 0) w.uint32(42).string(m.host);
		if (m.operation !== aclOperationCodec.empty) w.uint32(48).int32(aclOperationCodec.number(m.operation));
		if (m.permission !== aclPermissionCodec.empty) w.uint32(56).int32(aclPermissionCodec.number(m.permission));
	},
	read(r, end) {
		let resourceType = aclResourceTypeCodec.empty;
		let resourceName = void 0;
		let patternType = aclPatternTypeCodec.empty;
		let principal = void 0;
		let host = void 0;
		let operation = aclOperationCodec.empty;
		let permission = aclPermissionCodec.empty;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					resourceType = aclResourceTypeCodec.name(r.int32());
					break;
				case 18:
					resourceName = r.string();
					break;
				case 24:
					patternType = aclPatternTypeCodec.name(r.int32());
					break;
				case 34:
					principal = r.string();
					break;
				case 42:
					host = r.string();
					break;
				case 48:
					operation = aclOperationCodec.name(r.int32());
					break;
				case 56:
					permission = aclPermissionCodec.name(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			resourceType,
			resourceName,
			patternType,
			principal,
			host,
			operation,
			permission
		};
	}
});
const DeleteAclsRequest = messageCodec({
	empty: () => ({ filters: [] }),
	write(w, m) {
		for (const item of m.filters) writeNested(w, 10, AclFilter, item);
	},
	read(r, end) {
		const filters = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					filters.push(readNested(r, AclFilter));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { filters };
	}
});
const DeleteAclsResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		results: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.results) writeNested(w, 18, DeletedAcls, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		const results = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					results.push(readNested(r, DeletedAcls));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			results
		};
	}
});
const DeletedAcls = messageCodec({
	empty: () => ({
		outcome: void 0,
		acls: []
	}),
	write(w, m) {
		if (m.outcome !== void 0) writeNested(w, 10, Outcome, m.outcome);
		for (const item of m.acls) writeNested(w, 18, Acl, item);
	},
	read(r, end) {
		let outcome = void 0;
		const acls = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					outcome = readNested(r, Outcome);
					break;
				case 18:
					acls.push(readNested(r, Acl));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			outcome,
			acls
		};
	}
});
const DescribeQuorumRequest = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const DescribeQuorumResponse = messageCodec({
	empty: () => ({
		clusterId: "",
		leaderId: 0,
		epoch: 0,
		commitOffset: 0,
		voters: [],
		observers: [],
		nodeId: 0
	}),
	write(w, m) {
		if (m.clusterId !== "") w.uint32(10).string(m.clusterId);
		if (m.leaderId !== 0) w.uint32(16).int32(m.leaderId);
		if (m.epoch !== 0) int64Write(w.uint32(24), m.epoch);
		if (m.commitOffset !== 0) int64Write(w.uint32(32), m.commitOffset);
		for (const item of m.voters) writeNested(w, 42, QuorumReplica, item);
		for (const item of m.observers) writeNested(w, 50, QuorumReplica, item);
		if (m.nodeId !== 0) w.uint32(56).int32(m.nodeId);
	},
	read(r, end) {
		let clusterId = "";
		let leaderId = 0;
		let epoch = 0;
		let commitOffset = 0;
		const voters = [];
		const observers = [];
		let nodeId = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					clusterId = r.string();
					break;
				case 16:
					leaderId = r.int32();
					break;
				case 24:
					epoch = int64Read(r);
					break;
				case 32:
					commitOffset = int64Read(r);
					break;
				case 42:
					voters.push(readNested(r, QuorumReplica));
					break;
				case 50:
					observers.push(readNested(r, QuorumReplica));
					break;
				case 56:
					nodeId = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			clusterId,
			leaderId,
			epoch,
			commitOffset,
			voters,
			observers,
			nodeId
		};
	}
});
const QuorumReplica = messageCodec({
	empty: () => ({
		nodeId: 0,
		directoryId: "",
		address: "",
		logEndOffset: 0,
		lastContactMs: 0,
		behindMs: 0
	}),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
		if (m.directoryId !== "") w.uint32(18).string(m.directoryId);
		if (m.address !== "") w.uint32(26).string(m.address);
		if (m.logEndOffset !== 0) int64Write(w.uint32(32), m.logEndOffset);
		if (m.lastContactMs !== 0) int64Write(w.uint32(40), m.lastContactMs);
		if (m.behindMs !== 0) int64Write(w.uint32(48), m.behindMs);
	},
	read(r, end) {
		let nodeId = 0;
		let directoryId = "";
		let address = "";
		let logEndOffset = 0;
		let lastContactMs = 0;
		let behindMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				case 18:
					directoryId = r.string();
					break;
				case 26:
					address = r.string();
					break;
				case 32:
					logEndOffset = int64Read(r);
					break;
				case 40:
					lastContactMs = int64Read(r);
					break;
				case 48:
					behindMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			nodeId,
			directoryId,
			address,
			logEndOffset,
			lastContactMs,
			behindMs
		};
	}
});
const AddVoterRequest = messageCodec({
	empty: () => ({
		nodeId: 0,
		directoryId: "",
		address: ""
	}),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
		if (m.directoryId !== "") w.uint32(18).string(m.directoryId);
		if (m.address !== "") w.uint32(26).string(m.address);
	},
	read(r, end) {
		let nodeId = 0;
		let directoryId = "";
		let address = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				case 18:
					directoryId = r.string();
					break;
				case 26:
					address = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			nodeId,
			directoryId,
			address
		};
	}
});
const AddVoterResponse = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const RemoveVoterRequest = messageCodec({
	empty: () => ({
		nodeId: 0,
		directoryId: ""
	}),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
		if (m.directoryId !== "") w.uint32(18).string(m.directoryId);
	},
	read(r, end) {
		let nodeId = 0;
		let directoryId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				case 18:
					directoryId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			nodeId,
			directoryId
		};
	}
});
const RemoveVoterResponse = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const AlterClientQuotasRequest = messageCodec({
	empty: () => ({
		alterations: [],
		validateOnly: false
	}),
	write(w, m) {
		for (const item of m.alterations) writeNested(w, 10, QuotaAlteration, item);
		if (m.validateOnly !== false) w.uint32(16).bool(m.validateOnly);
	},
	read(r, end) {
		const alterations = [];
		let validateOnly = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					alterations.push(readNested(r, QuotaAlteration));
					break;
				case 16:
					validateOnly = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			alterations,
			validateOnly
		};
	}
});
const QuotaAlteration = messageCodec({
	empty: () => ({
		entity: [],
		changes: []
	}),
	write(w, m) {
		for (const item of m.entity) writeNested(w, 10, QuotaEntityPart, item);
		for (const item of m.changes) writeNested(w, 18, QuotaChange, item);
	},
	read(r, end) {
		const entity = [];
		const changes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					entity.push(readNested(r, QuotaEntityPart));
					break;
				case 18:
					changes.push(readNested(r, QuotaChange));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			entity,
			changes
		};
	}
});
const QuotaChange = messageCodec({
	empty: () => ({
		key: "",
		value: void 0
	}),
	write(w, m) {
		if (m.key !== "") w.uint32(10).string(m.key);
		if (m.value !== void 0) w.uint32(17).double(m.value);
	},
	read(r, end) {
		let key = "";
		let value = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					key = r.string();
					break;
				case 17:
					value = r.double();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			key,
			value
		};
	}
});
const AlterClientQuotasResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		outcomes: [],
		notice: ""
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.outcomes) writeNested(w, 18, Outcome, item);
		if (m.notice !== "") w.uint32(26).string(m.notice);
	},
	read(r, end) {
		let metadataOffset = 0;
		const outcomes = [];
		let notice = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					outcomes.push(readNested(r, Outcome));
					break;
				case 26:
					notice = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			outcomes,
			notice
		};
	}
});
messageCodec({
	empty: () => ({
		owner: "",
		requester: "",
		renewers: [],
		periodMs: 0,
		maxLifetimeMs: 0
	}),
	write(w, m) {
		if (m.owner !== "") w.uint32(10).string(m.owner);
		if (m.requester !== "") w.uint32(18).string(m.requester);
		for (const item of m.renewers) w.uint32(26).string(item);
		if (m.periodMs !== 0) int64Write(w.uint32(32), m.periodMs);
		if (m.maxLifetimeMs !== 0) int64Write(w.uint32(40), m.maxLifetimeMs);
	},
	read(r, end) {
		let owner = "";
		let requester = "";
		const renewers = [];
		let periodMs = 0;
		let maxLifetimeMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					owner = r.string();
					break;
				case 18:
					requester = r.string();
					break;
				case 26:
					renewers.push(r.string());
					break;
				case 32:
					periodMs = int64Read(r);
					break;
				case 40:
					maxLifetimeMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			owner,
			requester,
			renewers,
			periodMs,
			maxLifetimeMs
		};
	}
});
messageCodec({
	empty: () => ({
		tokenId: "",
		principal: "",
		periodMs: 0
	}),
	write(w, m) {
		if (m.tokenId !== "") w.uint32(10).string(m.tokenId);
		if (m.principal !== "") w.uint32(18).string(m.principal);
		if (m.periodMs !== 0) int64Write(w.uint32(24), m.periodMs);
	},
	read(r, end) {
		let tokenId = "";
		let principal = "";
		let periodMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					tokenId = r.string();
					break;
				case 18:
					principal = r.string();
					break;
				case 24:
					periodMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			tokenId,
			principal,
			periodMs
		};
	}
});
messageCodec({
	empty: () => ({
		metadataOffset: 0,
		token: void 0
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		if (m.token !== void 0) writeNested(w, 18, DelegationTokenRecord, m.token);
	},
	read(r, end) {
		let metadataOffset = 0;
		let token = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					token = readNested(r, DelegationTokenRecord);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			token
		};
	}
});
const AlterScramCredentialsRequest = messageCodec({
	empty: () => ({
		deletions: [],
		upsertions: []
	}),
	write(w, m) {
		for (const item of m.deletions) writeNested(w, 10, RemoveScramCredentialRecord, item);
		for (const item of m.upsertions) writeNested(w, 18, ScramUpsertion, item);
	},
	read(r, end) {
		const deletions = [];
		const upsertions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					deletions.push(readNested(r, RemoveScramCredentialRecord));
					break;
				case 18:
					upsertions.push(readNested(r, ScramUpsertion));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			deletions,
			upsertions
		};
	}
});
const ScramUpsertion = messageCodec({
	empty: () => ({
		user: "",
		mechanism: scramMechanismCodec.empty,
		iterations: 0,
		salt: NO_BYTES$5,
		saltedPassword: NO_BYTES$5
	}),
	write(w, m) {
		if (m.user !== "") w.uint32(10).string(m.user);
		if (m.mechanism !== scramMechanismCodec.empty) w.uint32(16).int32(scramMechanismCodec.number(m.mechanism));
		if (m.iterations !== 0) w.uint32(24).int32(m.iterations);
		if (m.salt.length > 0) w.uint32(34).bytes(m.salt);
		if (m.saltedPassword.length > 0) w.uint32(42).bytes(m.saltedPassword);
	},
	read(r, end) {
		let user = "";
		let mechanism = scramMechanismCodec.empty;
		let iterations = 0;
		let salt = NO_BYTES$5;
		let saltedPassword = NO_BYTES$5;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					user = r.string();
					break;
				case 16:
					mechanism = scramMechanismCodec.name(r.int32());
					break;
				case 24:
					iterations = r.int32();
					break;
				case 34:
					salt = r.bytes();
					break;
				case 42:
					saltedPassword = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			user,
			mechanism,
			iterations,
			salt,
			saltedPassword
		};
	}
});
const AlterScramCredentialsResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		outcomes: [],
		notice: ""
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		for (const item of m.outcomes) writeNested(w, 18, ScramOutcome, item);
		if (m.notice !== "") w.uint32(26).string(m.notice);
	},
	read(r, end) {
		let metadataOffset = 0;
		const outcomes = [];
		let notice = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					outcomes.push(readNested(r, ScramOutcome));
					break;
				case 26:
					notice = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			outcomes,
			notice
		};
	}
});
const ScramOutcome = messageCodec({
	empty: () => ({
		user: "",
		outcome: void 0
	}),
	write(w, m) {
		if (m.user !== "") w.uint32(10).string(m.user);
		if (m.outcome !== void 0) writeNested(w, 18, Outcome, m.outcome);
	},
	read(r, end) {
		let user = "";
		let outcome = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					user = r.string();
					break;
				case 18:
					outcome = readNested(r, Outcome);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			user,
			outcome
		};
	}
});
messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
messageCodec({
	empty: () => ({ nodeId: 0 }),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
	},
	read(r, end) {
		let nodeId = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { nodeId };
	}
});
messageCodec({
	empty: () => ({
		nodeId: 0,
		directoryId: "",
		clusterId: "",
		configuredVoters: "",
		features: [],
		startedMs: 0
	}),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
		if (m.directoryId !== "") w.uint32(18).string(m.directoryId);
		if (m.clusterId !== "") w.uint32(26).string(m.clusterId);
		if (m.configuredVoters !== "") w.uint32(34).string(m.configuredVoters);
		for (const item of m.features) writeNested(w, 42, FeatureRange, item);
		if (m.startedMs !== 0) int64Write(w.uint32(48), m.startedMs);
	},
	read(r, end) {
		let nodeId = 0;
		let directoryId = "";
		let clusterId = "";
		let configuredVoters = "";
		const features = [];
		let startedMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				case 18:
					directoryId = r.string();
					break;
				case 26:
					clusterId = r.string();
					break;
				case 34:
					configuredVoters = r.string();
					break;
				case 42:
					features.push(readNested(r, FeatureRange));
					break;
				case 48:
					startedMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			nodeId,
			directoryId,
			clusterId,
			configuredVoters,
			features,
			startedMs
		};
	}
});
const QuorumPeer = messageCodec({
	empty: () => ({
		nodeId: 0,
		directoryId: "",
		address: ""
	}),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
		if (m.directoryId !== "") w.uint32(18).string(m.directoryId);
		if (m.address !== "") w.uint32(26).string(m.address);
	},
	read(r, end) {
		let nodeId = 0;
		let directoryId = "";
		let address = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				case 18:
					directoryId = r.string();
					break;
				case 26:
					address = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			nodeId,
			directoryId,
			address
		};
	}
});
messageCodec({
	empty: () => ({
		protocolVersion: 0,
		clusterId: "",
		from: void 0,
		toNodeId: 0,
		toDirectoryId: "",
		term: 0,
		body: void 0
	}),
	write(w, m) {
		if (m.protocolVersion !== 0) w.uint32(8).uint32(m.protocolVersion);
		if (m.clusterId !== "") w.uint32(18).string(m.clusterId);
		if (m.from !== void 0) writeNested(w, 26, QuorumPeer, m.from);
		if (m.toNodeId !== 0) w.uint32(32).int32(m.toNodeId);
		if (m.toDirectoryId !== "") w.uint32(42).string(m.toDirectoryId);
		if (m.term !== 0) int64Write(w.uint32(48), m.term);
		switch (m.body?.kind) {
			case "voteRequest":
				writeNested(w, 82, QuorumVoteRequest, m.body.value);
				break;
			case "voteResponse":
				writeNested(w, 90, QuorumVoteResponse, m.body.value);
				break;
			case "append":
				writeNested(w, 98, QuorumAppend, m.body.value);
				break;
			case "appendAccepted":
				writeNested(w, 106, QuorumAppendAccepted, m.body.value);
				break;
			case "appendRejected":
				writeNested(w, 114, QuorumAppendRejected, m.body.value);
				break;
			case "snapshotChunk":
				writeNested(w, 122, QuorumSnapshotChunk, m.body.value);
				break;
			case "snapshotProgress":
				writeNested(w, 130, QuorumSnapshotProgress, m.body.value);
				break;
			case "timeoutNow":
				writeNested(w, 138, QuorumTimeoutNow, m.body.value);
				break;
			case "observe":
				writeNested(w, 146, QuorumObserve, m.body.value);
				break;
			case "leaderHint": writeNested(w, 154, QuorumLeaderHint, m.body.value);
		}
	},
	read(r, end) {
		let protocolVersion = 0;
		let clusterId = "";
		let from = void 0;
		let toNodeId = 0;
		let toDirectoryId = "";
		let term = 0;
		let body;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					protocolVersion = r.uint32();
					break;
				case 18:
					clusterId = r.string();
					break;
				case 26:
					from = readNested(r, QuorumPeer);
					break;
				case 32:
					toNodeId = r.int32();
					break;
				case 42:
					toDirectoryId = r.string();
					break;
				case 48:
					term = int64Read(r);
					break;
				case 82:
					body = {
						kind: "voteRequest",
						value: readNested(r, QuorumVoteRequest)
					};
					break;
				case 90:
					body = {
						kind: "voteResponse",
						value: readNested(r, QuorumVoteResponse)
					};
					break;
				case 98:
					body = {
						kind: "append",
						value: readNested(r, QuorumAppend)
					};
					break;
				case 106:
					body = {
						kind: "appendAccepted",
						value: readNested(r, QuorumAppendAccepted)
					};
					break;
				case 114:
					body = {
						kind: "appendRejected",
						value: readNested(r, QuorumAppendRejected)
					};
					break;
				case 122:
					body = {
						kind: "snapshotChunk",
						value: readNested(r, QuorumSnapshotChunk)
					};
					break;
				case 130:
					body = {
						kind: "snapshotProgress",
						value: readNested(r, QuorumSnapshotProgress)
					};
					break;
				case 138:
					body = {
						kind: "timeoutNow",
						value: readNested(r, QuorumTimeoutNow)
					};
					break;
				case 146:
					body = {
						kind: "observe",
						value: readNested(r, QuorumObserve)
					};
					break;
				case 154:
					body = {
						kind: "leaderHint",
						value: readNested(r, QuorumLeaderHint)
					};
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			protocolVersion,
			clusterId,
			from,
			toNodeId,
			toDirectoryId,
			term,
			body
		};
	}
});
const QuorumVoteRequest = messageCodec({
	empty: () => ({
		preVote: false,
		transfer: false,
		lastIndex: 0,
		lastTerm: 0
	}),
	write(w, m) {
		if (m.preVote !== false) w.uint32(8).bool(m.preVote);
		if (m.transfer !== false) w.uint32(16).bool(m.transfer);
		if (m.lastIndex !== 0) int64Write(w.uint32(24), m.lastIndex);
		if (m.lastTerm !== 0) int64Write(w.uint32(32), m.lastTerm);
	},
	read(r, end) {
		let preVote = false;
		let transfer = false;
		let lastIndex = 0;
		let lastTerm = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					preVote = r.bool();
					break;
				case 16:
					transfer = r.bool();
					break;
				case 24:
					lastIndex = int64Read(r);
					break;
				case 32:
					lastTerm = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			preVote,
			transfer,
			lastIndex,
			lastTerm
		};
	}
});
const QuorumVoteResponse = messageCodec({
	empty: () => ({
		preVote: false,
		granted: false
	}),
	write(w, m) {
		if (m.preVote !== false) w.uint32(8).bool(m.preVote);
		if (m.granted !== false) w.uint32(16).bool(m.granted);
	},
	read(r, end) {
		let preVote = false;
		let granted = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					preVote = r.bool();
					break;
				case 16:
					granted = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			preVote,
			granted
		};
	}
});
const QuorumEntry = messageCodec({
	empty: () => ({
		term: 0,
		kind: quorumEntryKindCodec.empty,
		payload: NO_BYTES$5
	}),
	write(w, m) {
		if (m.term !== 0) int64Write(w.uint32(8), m.term);
		if (m.kind !== quorumEntryKindCodec.empty) w.uint32(16).int32(quorumEntryKindCodec.number(m.kind));
		if (m.payload.length > 0) w.uint32(26).bytes(m.payload);
	},
	read(r, end) {
		let term = 0;
		let kind = quorumEntryKindCodec.empty;
		let payload = NO_BYTES$5;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					term = int64Read(r);
					break;
				case 16:
					kind = quorumEntryKindCodec.name(r.int32());
					break;
				case 26:
					payload = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			term,
			kind,
			payload
		};
	}
});
const QuorumAppend = messageCodec({
	empty: () => ({
		prevIndex: 0,
		prevTerm: 0,
		entries: [],
		commitIndex: 0,
		confirmRound: 0
	}),
	write(w, m) {
		if (m.prevIndex !== 0) int64Write(w.uint32(8), m.prevIndex);
		if (m.prevTerm !== 0) int64Write(w.uint32(16), m.prevTerm);
		for (const item of m.entries) writeNested(w, 26, QuorumEntry, item);
		if (m.commitIndex !== 0) int64Write(w.uint32(32), m.commitIndex);
		if (m.confirmRound !== 0) int64Write(w.uint32(40), m.confirmRound);
	},
	read(r, end) {
		let prevIndex = 0;
		let prevTerm = 0;
		const entries = [];
		let commitIndex = 0;
		let confirmRound = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					prevIndex = int64Read(r);
					break;
				case 16:
					prevTerm = int64Read(r);
					break;
				case 26:
					entries.push(readNested(r, QuorumEntry));
					break;
				case 32:
					commitIndex = int64Read(r);
					break;
				case 40:
					confirmRound = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			prevIndex,
			prevTerm,
			entries,
			commitIndex,
			confirmRound
		};
	}
});
const QuorumAppendAccepted = messageCodec({
	empty: () => ({
		matchIndex: 0,
		confirmRound: 0
	}),
	write(w, m) {
		if (m.matchIndex !== 0) int64Write(w.uint32(8), m.matchIndex);
		if (m.confirmRound !== 0) int64Write(w.uint32(16), m.confirmRound);
	},
	read(r, end) {
		let matchIndex = 0;
		let confirmRound = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					matchIndex = int64Read(r);
					break;
				case 16:
					confirmRound = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			matchIndex,
			confirmRound
		};
	}
});
const QuorumAppendRejected = messageCodec({
	empty: () => ({
		prevIndex: 0,
		hintIndex: 0,
		hintTerm: 0
	}),
	write(w, m) {
		if (m.prevIndex !== 0) int64Write(w.uint32(8), m.prevIndex);
		if (m.hintIndex !== 0) int64Write(w.uint32(16), m.hintIndex);
		if (m.hintTerm !== 0) int64Write(w.uint32(24), m.hintTerm);
	},
	read(r, end) {
		let prevIndex = 0;
		let hintIndex = 0;
		let hintTerm = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					prevIndex = int64Read(r);
					break;
				case 16:
					hintIndex = int64Read(r);
					break;
				case 24:
					hintTerm = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			prevIndex,
			hintIndex,
			hintTerm
		};
	}
});
const QuorumSnapshot = messageCodec({
	empty: () => ({
		index: 0,
		term: 0,
		voters: [],
		sizeBytes: 0,
		checksum: 0
	}),
	write(w, m) {
		if (m.index !== 0) int64Write(w.uint32(8), m.index);
		if (m.term !== 0) int64Write(w.uint32(16), m.term);
		for (const item of m.voters) writeNested(w, 26, QuorumPeer, item);
		if (m.sizeBytes !== 0) int64Write(w.uint32(32), m.sizeBytes);
		if (m.checksum !== 0) w.uint32(40).uint32(m.checksum);
	},
	read(r, end) {
		let index = 0;
		let term = 0;
		const voters = [];
		let sizeBytes = 0;
		let checksum = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					index = int64Read(r);
					break;
				case 16:
					term = int64Read(r);
					break;
				case 26:
					voters.push(readNested(r, QuorumPeer));
					break;
				case 32:
					sizeBytes = int64Read(r);
					break;
				case 40:
					checksum = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			index,
			term,
			voters,
			sizeBytes,
			checksum
		};
	}
});
const QuorumSnapshotChunk = messageCodec({
	empty: () => ({
		snapshot: void 0,
		positionBytes: 0,
		bytes: NO_BYTES$5
	}),
	write(w, m) {
		if (m.snapshot !== void 0) writeNested(w, 10, QuorumSnapshot, m.snapshot);
		if (m.positionBytes !== 0) int64Write(w.uint32(16), m.positionBytes);
		if (m.bytes.length > 0) w.uint32(26).bytes(m.bytes);
	},
	read(r, end) {
		let snapshot = void 0;
		let positionBytes = 0;
		let bytes = NO_BYTES$5;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					snapshot = readNested(r, QuorumSnapshot);
					break;
				case 16:
					positionBytes = int64Read(r);
					break;
				case 26:
					bytes = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			snapshot,
			positionBytes,
			bytes
		};
	}
});
const QuorumSnapshotProgress = messageCodec({
	empty: () => ({
		snapshot: void 0,
		positionBytes: 0,
		busy: false
	}),
	write(w, m) {
		if (m.snapshot !== void 0) writeNested(w, 10, QuorumSnapshot, m.snapshot);
		if (m.positionBytes !== 0) int64Write(w.uint32(16), m.positionBytes);
		if (m.busy !== false) w.uint32(24).bool(m.busy);
	},
	read(r, end) {
		let snapshot = void 0;
		let positionBytes = 0;
		let busy = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					snapshot = readNested(r, QuorumSnapshot);
					break;
				case 16:
					positionBytes = int64Read(r);
					break;
				case 24:
					busy = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			snapshot,
			positionBytes,
			busy
		};
	}
});
const QuorumTimeoutNow = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const QuorumObserve = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const QuorumLeaderHint = messageCodec({
	empty: () => ({ leader: void 0 }),
	write(w, m) {
		if (m.leader !== void 0) writeNested(w, 10, QuorumPeer, m.leader);
	},
	read(r, end) {
		let leader = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					leader = readNested(r, QuorumPeer);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { leader };
	}
});
// packages/foundation/proto/src/gen/api-v1.ts
const NO_BYTES$4 = /* @__PURE__ */ new Uint8Array(0);
const acknowledgedCodec = enumCodec([
	[0, "unspecified"],
	[1, "appended"],
	[2, "flushed"],
	[3, "replicated"]
]);
const quotaMatchCodec = enumCodec([
	[0, "unspecified"],
	[1, "name"],
	[2, "default"],
	[3, "any"]
]);
const accessReasonCodec = enumCodec([
	[0, "unspecified"],
	[1, "no-authorizer"],
	[2, "super-user"],
	[3, "acl"],
	[4, "no-matching-acl"],
	[5, "no-acl-found"]
]);
const shareOutcomeCodec = enumCodec([
	[0, "unspecified"],
	[1, "accept"],
	[2, "release"],
	[3, "reject"],
	[4, "renew"]
]);
const ProduceRequest = messageCodec({
	empty: () => ({ items: [] }),
	write(w, m) {
		for (const item of m.items) writeNested(w, 10, ProduceItem, item);
	},
	read(r, end) {
		const items = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					items.push(readNested(r, ProduceItem));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { items };
	}
});
const ProduceItem = messageCodec({
	empty: () => ({
		correlation: 0,
		topicId: "",
		partition: 0,
		leaderEpoch: 0,
		acks: 0,
		timeoutMs: 0,
		records: NO_BYTES$4,
		transactionalId: ""
	}),
	write(w, m) {
		if (m.correlation !== 0) w.uint32(8).uint32(m.correlation);
		if (m.topicId !== "") w.uint32(18).string(m.topicId);
		if (m.partition !== 0) w.uint32(24).int32(m.partition);
		if (m.leaderEpoch !== 0) w.uint32(32).int32(m.leaderEpoch);
		if (m.acks !== 0) w.uint32(40).int32(m.acks);
		if (m.timeoutMs !== 0) w.uint32(48).uint32(m.timeoutMs);
		if (m.records.length > 0) w.uint32(58).bytes(m.records);
		if (m.transactionalId !== "") w.uint32(66).string(m.transactionalId);
	},
	read(r, end) {
		let correlation = 0;
		let topicId = "";
		let partition = 0;
		let leaderEpoch = 0;
		let acks = 0;
		let timeoutMs = 0;
		let records = NO_BYTES$4;
		let transactionalId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					correlation = r.uint32();
					break;
				case 18:
					topicId = r.string();
					break;
				case 24:
					partition = r.int32();
					break;
				case 32:
					leaderEpoch = r.int32();
					break;
				case 40:
					acks = r.int32();
					break;
				case 48:
					timeoutMs = r.uint32();
					break;
				case 58:
					records = r.bytes();
					break;
				case 66:
					transactionalId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			correlation,
			topicId,
			partition,
			leaderEpoch,
			acks,
			timeoutMs,
			records,
			transactionalId
		};
	}
});
const ProduceResponse = messageCodec({
	empty: () => ({ results: [] }),
	write(w, m) {
		for (const item of m.results) writeNested(w, 10, ProduceResult, item);
	},
	read(r, end) {
		const results = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					results.push(readNested(r, ProduceResult));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { results };
	}
});
const ProduceResult = messageCodec({
	empty: () => ({
		correlation: 0,
		errorCode: 0,
		message: "",
		baseOffset: 0,
		logStartOffset: 0,
		acknowledged: acknowledgedCodec.empty,
		currentLeader: void 0,
		recordErrors: []
	}),
	write(w, m) {
		if (m.correlation !== 0) w.uint32(8).uint32(m.correlation);
		if (m.errorCode !== 0) w.uint32(16).int32(m.errorCode);
		if (m.message !== "") w.uint32(26).string(m.message);
		if (m.baseOffset !== 0) int64Write(w.uint32(32), m.baseOffset);
		if (m.logStartOffset !== 0) int64Write(w.uint32(40), m.logStartOffset);
		if (m.acknowledged !== acknowledgedCodec.empty) w.uint32(48).int32(acknowledgedCodec.number(m.acknowledged));
		if (m.currentLeader !== void 0) writeNested(w, 58, CurrentLeader, m.currentLeader);
		for (const item of m.recordErrors) writeNested(w, 66, RecordError, item);
	},
	read(r, end) {
		let correlation = 0;
		let errorCode = 0;
		let message = "";
		let baseOffset = 0;
		let logStartOffset = 0;
		let acknowledged = acknowledgedCodec.empty;
		let currentLeader = void 0;
		const recordErrors = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					correlation = r.uint32();
					break;
				case 16:
					errorCode = r.int32();
					break;
				case 26:
					message = r.string();
					break;
				case 32:
					baseOffset = int64Read(r);
					break;
				case 40:
					logStartOffset = int64Read(r);
					break;
				case 48:
					acknowledged = acknowledgedCodec.name(r.int32());
					break;
				case 58:
					currentLeader = readNested(r, CurrentLeader);
					break;
				case 66:
					recordErrors.push(readNested(r, RecordError));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			correlation,
			errorCode,
			message,
			baseOffset,
			logStartOffset,
			acknowledged,
			currentLeader,
			recordErrors
		};
	}
});
const RecordError = messageCodec({
	empty: () => ({
		index: 0,
		message: ""
	}),
	write(w, m) {
		if (m.index !== 0) w.uint32(8).int32(m.index);
		if (m.message !== "") w.uint32(18).string(m.message);
	},
	read(r, end) {
		let index = 0;
		let message = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					index = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			index,
			message
		};
	}
});
const CurrentLeader = messageCodec({
	empty: () => ({
		leaderId: 0,
		leaderEpoch: 0,
		grpcAddress: ""
	}),
	write(w, m) {
		if (m.leaderId !== 0) w.uint32(8).int32(m.leaderId);
		if (m.leaderEpoch !== 0) w.uint32(16).int32(m.leaderEpoch);
		if (m.grpcAddress !== "") w.uint32(26).string(m.grpcAddress);
	},
	read(r, end) {
		let leaderId = 0;
		let leaderEpoch = 0;
		let grpcAddress = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					leaderId = r.int32();
					break;
				case 16:
					leaderEpoch = r.int32();
					break;
				case 26:
					grpcAddress = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			leaderId,
			leaderEpoch,
			grpcAddress
		};
	}
});
const FetchRequest = messageCodec({
	empty: () => ({
		subscribe: [],
		unsubscribe: [],
		credit: []
	}),
	write(w, m) {
		for (const item of m.subscribe) writeNested(w, 10, FetchSubscribe, item);
		if (m.unsubscribe.length > 0) {
			w.uint32(18).fork();
			for (const item of m.unsubscribe) w.uint32(item);
			w.ldelim();
		}
		for (const item of m.credit) writeNested(w, 26, FetchCredit, item);
	},
	read(r, end) {
		const subscribe = [];
		const unsubscribe = [];
		const credit = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					subscribe.push(readNested(r, FetchSubscribe));
					break;
				case 16:
					unsubscribe.push(r.uint32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) unsubscribe.push(r.uint32());
					break;
				case 26:
					credit.push(readNested(r, FetchCredit));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subscribe,
			unsubscribe,
			credit
		};
	}
});
const FetchSubscribe = messageCodec({
	empty: () => ({
		subscription: 0,
		topicId: "",
		partition: 0,
		offset: 0,
		leaderEpoch: 0,
		lastFetchedEpoch: 0,
		creditBytes: 0,
		readCommitted: false,
		rack: ""
	}),
	write(w, m) {
		if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
		if (m.topicId !== "") w.uint32(18).string(m.topicId);
		if (m.partition !== 0) w.uint32(24).int32(m.partition);
		if (m.offset !== 0) int64Write(w.uint32(32), m.offset);
		if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
		if (m.lastFetchedEpoch !== 0) w.uint32(48).int32(m.lastFetchedEpoch);
		if (m.creditBytes !== 0) w.uint32(56).uint32(m.creditBytes);
		if (m.readCommitted !== false) w.uint32(64).bool(m.readCommitted);
		if (m.rack !== "") w.uint32(74).string(m.rack);
	},
	read(r, end) {
		let subscription = 0;
		let topicId = "";
		let partition = 0;
		let offset = 0;
		let leaderEpoch = 0;
		let lastFetchedEpoch = 0;
		let creditBytes = 0;
		let readCommitted = false;
		let rack = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					subscription = r.uint32();
					break;
				case 18:
					topicId = r.string();
					break;
				case 24:
					partition = r.int32();
					break;
				case 32:
					offset = int64Read(r);
					break;
				case 40:
					leaderEpoch = r.int32();
					break;
				case 48:
					lastFetchedEpoch = r.int32();
					break;
				case 56:
					creditBytes = r.uint32();
					break;
				case 64:
					readCommitted = r.bool();
					break;
				case 74:
					rack = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subscription,
			topicId,
			partition,
			offset,
			leaderEpoch,
			lastFetchedEpoch,
			creditBytes,
			readCommitted,
			rack
		};
	}
});
const FetchCredit = messageCodec({
	empty: () => ({
		subscription: 0,
		creditBytes: 0
	}),
	write(w, m) {
		if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
		if (m.creditBytes !== 0) w.uint32(16).uint32(m.creditBytes);
	},
	read(r, end) {
		let subscription = 0;
		let creditBytes = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					subscription = r.uint32();
					break;
				case 16:
					creditBytes = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subscription,
			creditBytes
		};
	}
});
const FetchResponse = messageCodec({
	empty: () => ({ pushes: [] }),
	write(w, m) {
		for (const item of m.pushes) writeNested(w, 10, FetchPush, item);
	},
	read(r, end) {
		const pushes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					pushes.push(readNested(r, FetchPush));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { pushes };
	}
});
const FetchPush = messageCodec({
	empty: () => ({
		subscription: 0,
		errorCode: 0,
		message: "",
		highWatermark: 0,
		logStartOffset: 0,
		records: NO_BYTES$4,
		currentLeader: void 0,
		diverging: void 0,
		lastStableOffset: 0,
		abortedTransactions: [],
		readReplica: void 0
	}),
	write(w, m) {
		if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
		if (m.errorCode !== 0) w.uint32(16).int32(m.errorCode);
		if (m.message !== "") w.uint32(26).string(m.message);
		if (m.highWatermark !== 0) int64Write(w.uint32(32), m.highWatermark);
		if (m.logStartOffset !== 0) int64Write(w.uint32(40), m.logStartOffset);
		if (m.records.length > 0) w.uint32(50).bytes(m.records);
		if (m.currentLeader !== void 0) writeNested(w, 58, CurrentLeader, m.currentLeader);
		if (m.diverging !== void 0) writeNested(w, 66, DivergingEpoch, m.diverging);
		if (m.lastStableOffset !== 0) int64Write(w.uint32(72), m.lastStableOffset);
		for (const item of m.abortedTransactions) writeNested(w, 82, AbortedTransaction, item);
		if (m.readReplica !== void 0) writeNested(w, 90, ReadReplica, m.readReplica);
	},
	read(r, end) {
		let subscription = 0;
		let errorCode = 0;
		let message = "";
		let highWatermark = 0;
		let logStartOffset = 0;
		let records = NO_BYTES$4;
		let currentLeader = void 0;
		let diverging = void 0;
		let lastStableOffset = 0;
		const abortedTransactions = [];
		let readReplica = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					subscription = r.uint32();
					break;
				case 16:
					errorCode = r.int32();
					break;
				case 26:
					message = r.string();
					break;
				case 32:
					highWatermark = int64Read(r);
					break;
				case 40:
					logStartOffset = int64Read(r);
					break;
				case 50:
					records = r.bytes();
					break;
				case 58:
					currentLeader = readNested(r, CurrentLeader);
					break;
				case 66:
					diverging = readNested(r, DivergingEpoch);
					break;
				case 72:
					lastStableOffset = int64Read(r);
					break;
				case 82:
					abortedTransactions.push(readNested(r, AbortedTransaction));
					break;
				case 90:
					readReplica = readNested(r, ReadReplica);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subscription,
			errorCode,
			message,
			highWatermark,
			logStartOffset,
			records,
			currentLeader,
			diverging,
			lastStableOffset,
			abortedTransactions,
			readReplica
		};
	}
});
const ReadReplica = messageCodec({
	empty: () => ({
		brokerId: 0,
		grpcAddress: ""
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.grpcAddress !== "") w.uint32(18).string(m.grpcAddress);
	},
	read(r, end) {
		let brokerId = 0;
		let grpcAddress = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 18:
					grpcAddress = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			grpcAddress
		};
	}
});
const AbortedTransaction = messageCodec({
	empty: () => ({
		producerId: 0,
		firstOffset: 0
	}),
	write(w, m) {
		if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
		if (m.firstOffset !== 0) int64Write(w.uint32(16), m.firstOffset);
	},
	read(r, end) {
		let producerId = 0;
		let firstOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					producerId = int64Read(r);
					break;
				case 16:
					firstOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			producerId,
			firstOffset
		};
	}
});
const DivergingEpoch = messageCodec({
	empty: () => ({
		epoch: 0,
		endOffset: 0
	}),
	write(w, m) {
		if (m.epoch !== 0) w.uint32(8).int32(m.epoch);
		if (m.endOffset !== 0) int64Write(w.uint32(16), m.endOffset);
	},
	read(r, end) {
		let epoch = 0;
		let endOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					epoch = r.int32();
					break;
				case 16:
					endOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			epoch,
			endOffset
		};
	}
});
const ListOffsetsRequest = messageCodec({
	empty: () => ({
		items: [],
		readCommitted: false
	}),
	write(w, m) {
		for (const item of m.items) writeNested(w, 10, ListOffsetsItem, item);
		if (m.readCommitted !== false) w.uint32(16).bool(m.readCommitted);
	},
	read(r, end) {
		const items = [];
		let readCommitted = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					items.push(readNested(r, ListOffsetsItem));
					break;
				case 16:
					readCommitted = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			items,
			readCommitted
		};
	}
});
const ListOffsetsItem = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		leaderEpoch: 0,
		timestamp: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
		if (m.timestamp !== 0) int64Write(w.uint32(32), m.timestamp);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let leaderEpoch = 0;
		let timestamp = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					leaderEpoch = r.int32();
					break;
				case 32:
					timestamp = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			leaderEpoch,
			timestamp
		};
	}
});
const ListOffsetsResponse = messageCodec({
	empty: () => ({ results: [] }),
	write(w, m) {
		for (const item of m.results) writeNested(w, 10, ListOffsetsResult, item);
	},
	read(r, end) {
		const results = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					results.push(readNested(r, ListOffsetsResult));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { results };
	}
});
const ListOffsetsResult = messageCodec({
	empty: () => ({
		errorCode: 0,
		message: "",
		offset: 0,
		timestamp: 0,
		leaderEpoch: 0,
		currentLeader: void 0
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.message !== "") w.uint32(18).string(m.message);
		if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
		if (m.timestamp !== 0) int64Write(w.uint32(32), m.timestamp);
		if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
		if (m.currentLeader !== void 0) writeNested(w, 50, CurrentLeader, m.currentLeader);
	},
	read(r, end) {
		let errorCode = 0;
		let message = "";
		let offset = 0;
		let timestamp = 0;
		let leaderEpoch = 0;
		let currentLeader = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				case 24:
					offset = int64Read(r);
					break;
				case 32:
					timestamp = int64Read(r);
					break;
				case 40:
					leaderEpoch = r.int32();
					break;
				case 50:
					currentLeader = readNested(r, CurrentLeader);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			message,
			offset,
			timestamp,
			leaderEpoch,
			currentLeader
		};
	}
});
const DeleteRecordsRequest = messageCodec({
	empty: () => ({
		items: [],
		timeoutMs: 0
	}),
	write(w, m) {
		for (const item of m.items) writeNested(w, 10, DeleteRecordsItem, item);
		if (m.timeoutMs !== 0) w.uint32(16).uint32(m.timeoutMs);
	},
	read(r, end) {
		const items = [];
		let timeoutMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					items.push(readNested(r, DeleteRecordsItem));
					break;
				case 16:
					timeoutMs = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			items,
			timeoutMs
		};
	}
});
const DeleteRecordsItem = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		beforeOffset: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.beforeOffset !== 0) int64Write(w.uint32(24), m.beforeOffset);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let beforeOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					beforeOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			beforeOffset
		};
	}
});
const DeleteRecordsResponse = messageCodec({
	empty: () => ({ results: [] }),
	write(w, m) {
		for (const item of m.results) writeNested(w, 10, DeleteRecordsResult, item);
	},
	read(r, end) {
		const results = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					results.push(readNested(r, DeleteRecordsResult));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { results };
	}
});
const DeleteRecordsResult = messageCodec({
	empty: () => ({
		errorCode: 0,
		message: "",
		logStartOffset: 0,
		currentLeader: void 0
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.message !== "") w.uint32(18).string(m.message);
		if (m.logStartOffset !== 0) int64Write(w.uint32(24), m.logStartOffset);
		if (m.currentLeader !== void 0) writeNested(w, 34, CurrentLeader, m.currentLeader);
	},
	read(r, end) {
		let errorCode = 0;
		let message = "";
		let logStartOffset = 0;
		let currentLeader = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				case 24:
					logStartOffset = int64Read(r);
					break;
				case 34:
					currentLeader = readNested(r, CurrentLeader);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			message,
			logStartOffset,
			currentLeader
		};
	}
});
const InitProducerIdRequest = messageCodec({
	empty: () => ({
		transactionalId: "",
		transactionTimeoutMs: 0,
		current: void 0
	}),
	write(w, m) {
		if (m.transactionalId !== "") w.uint32(10).string(m.transactionalId);
		if (m.transactionTimeoutMs !== 0) w.uint32(16).uint32(m.transactionTimeoutMs);
		if (m.current !== void 0) writeNested(w, 26, ProducerIdentity, m.current);
	},
	read(r, end) {
		let transactionalId = "";
		let transactionTimeoutMs = 0;
		let current = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					transactionalId = r.string();
					break;
				case 16:
					transactionTimeoutMs = r.uint32();
					break;
				case 26:
					current = readNested(r, ProducerIdentity);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			transactionalId,
			transactionTimeoutMs,
			current
		};
	}
});
const ProducerIdentity = messageCodec({
	empty: () => ({
		producerId: 0,
		producerEpoch: 0
	}),
	write(w, m) {
		if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(16).int32(m.producerEpoch);
	},
	read(r, end) {
		let producerId = 0;
		let producerEpoch = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					producerId = int64Read(r);
					break;
				case 16:
					producerEpoch = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			producerId,
			producerEpoch
		};
	}
});
const InitProducerIdResponse = messageCodec({
	empty: () => ({
		producerId: 0,
		producerEpoch: 0,
		errorCode: 0,
		message: ""
	}),
	write(w, m) {
		if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(16).int32(m.producerEpoch);
		if (m.errorCode !== 0) w.uint32(24).int32(m.errorCode);
		if (m.message !== "") w.uint32(34).string(m.message);
	},
	read(r, end) {
		let producerId = 0;
		let producerEpoch = 0;
		let errorCode = 0;
		let message = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					producerId = int64Read(r);
					break;
				case 16:
					producerEpoch = r.int32();
					break;
				case 24:
					errorCode = r.int32();
					break;
				case 34:
					message = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			producerId,
			producerEpoch,
			errorCode,
			message
		};
	}
});
const MetadataRequest = messageCodec({
	empty: () => ({
		topics: [],
		minMetadataOffset: 0,
		brokersOnly: false
	}),
	write(w, m) {
		for (const item of m.topics) w.uint32(10).string(item);
		if (m.minMetadataOffset !== 0) int64Write(w.uint32(16), m.minMetadataOffset);
		if (m.brokersOnly !== false) w.uint32(24).bool(m.brokersOnly);
	},
	read(r, end) {
		const topics = [];
		let minMetadataOffset = 0;
		let brokersOnly = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topics.push(r.string());
					break;
				case 16:
					minMetadataOffset = int64Read(r);
					break;
				case 24:
					brokersOnly = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topics,
			minMetadataOffset,
			brokersOnly
		};
	}
});
const MetadataResponse = messageCodec({
	empty: () => ({
		metadataOffset: 0,
		clusterId: "",
		controllerId: 0,
		brokers: [],
		topics: []
	}),
	write(w, m) {
		if (m.metadataOffset !== 0) int64Write(w.uint32(8), m.metadataOffset);
		if (m.clusterId !== "") w.uint32(18).string(m.clusterId);
		if (m.controllerId !== 0) w.uint32(24).int32(m.controllerId);
		for (const item of m.brokers) writeNested(w, 34, BrokerInfo, item);
		for (const item of m.topics) writeNested(w, 42, TopicInfo, item);
	},
	read(r, end) {
		let metadataOffset = 0;
		let clusterId = "";
		let controllerId = 0;
		const brokers = [];
		const topics = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					metadataOffset = int64Read(r);
					break;
				case 18:
					clusterId = r.string();
					break;
				case 24:
					controllerId = r.int32();
					break;
				case 34:
					brokers.push(readNested(r, BrokerInfo));
					break;
				case 42:
					topics.push(readNested(r, TopicInfo));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			metadataOffset,
			clusterId,
			controllerId,
			brokers,
			topics
		};
	}
});
const BrokerInfo = messageCodec({
	empty: () => ({
		brokerId: 0,
		grpcAddress: "",
		kafkaAddress: "",
		rack: "",
		host: "",
		brokerEpoch: 0,
		fenced: false,
		shuttingDown: false,
		cordoned: false
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.grpcAddress !== "") w.uint32(18).string(m.grpcAddress);
		if (m.kafkaAddress !== "") w.uint32(26).string(m.kafkaAddress);
		if (m.rack !== "") w.uint32(34).string(m.rack);
		if (m.host !== "") w.uint32(42).string(m.host);
		if (m.brokerEpoch !== 0) int64Write(w.uint32(48), m.brokerEpoch);
		if (m.fenced !== false) w.uint32(56).bool(m.fenced);
		if (m.shuttingDown !== false) w.uint32(64).bool(m.shuttingDown);
		if (m.cordoned !== false) w.uint32(72).bool(m.cordoned);
	},
	read(r, end) {
		let brokerId = 0;
		let grpcAddress = "";
		let kafkaAddress = "";
		let rack = "";
		let host = "";
		let brokerEpoch = 0;
		let fenced = false;
		let shuttingDown = false;
		let cordoned = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 18:
					grpcAddress = r.string();
					break;
				case 26:
					kafkaAddress = r.string();
					break;
				case 34:
					rack = r.string();
					break;
				case 42:
					host = r.string();
					break;
				case 48:
					brokerEpoch = int64Read(r);
					break;
				case 56:
					fenced = r.bool();
					break;
				case 64:
					shuttingDown = r.bool();
					break;
				case 72:
					cordoned = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			grpcAddress,
			kafkaAddress,
			rack,
			host,
			brokerEpoch,
			fenced,
			shuttingDown,
			cordoned
		};
	}
});
const TopicInfo = messageCodec({
	empty: () => ({
		errorCode: 0,
		message: "",
		name: "",
		topicId: "",
		partitions: [],
		minInsyncZones: 0
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.message !== "") w.uint32(18).string(m.message);
		if (m.name !== "") w.uint32(26).string(m.name);
		if (m.topicId !== "") w.uint32(34).string(m.topicId);
		for (const item of m.partitions) writeNested(w, 42, PartitionInfo, item);
		if (m.minInsyncZones !== 0) w.uint32(48).int32(m.minInsyncZones);
	},
	read(r, end) {
		let errorCode = 0;
		let message = "";
		let name = "";
		let topicId = "";
		const partitions = [];
		let minInsyncZones = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				case 26:
					name = r.string();
					break;
				case 34:
					topicId = r.string();
					break;
				case 42:
					partitions.push(readNested(r, PartitionInfo));
					break;
				case 48:
					minInsyncZones = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			message,
			name,
			topicId,
			partitions,
			minInsyncZones
		};
	}
});
const PartitionInfo = messageCodec({
	empty: () => ({
		partition: 0,
		leaderId: 0,
		leaderEpoch: 0,
		partitionEpoch: 0,
		replicas: [],
		isr: [],
		elr: [],
		addingReplicas: [],
		removingReplicas: [],
		offlineReplicas: []
	}),
	write(w, m) {
		if (m.partition !== 0) w.uint32(8).int32(m.partition);
		if (m.leaderId !== 0) w.uint32(16).int32(m.leaderId);
		if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
		if (m.partitionEpoch !== 0) w.uint32(32).int32(m.partitionEpoch);
		if (m.replicas.length > 0) {
			w.uint32(42).fork();
			for (const item of m.replicas) w.int32(item);
			w.ldelim();
		}
		if (m.isr.length > 0) {
			w.uint32(50).fork();
			for (const item of m.isr) w.int32(item);
			w.ldelim();
		}
		if (m.elr.length > 0) {
			w.uint32(58).fork();
			for (const item of m.elr) w.int32(item);
			w.ldelim();
		}
		if (m.addingReplicas.length > 0) {
			w.uint32(66).fork();
			for (const item of m.addingReplicas) w.int32(item);
			w.ldelim();
		}
		if (m.removingReplicas.length > 0) {
			w.uint32(74).fork();
			for (const item of m.removingReplicas) w.int32(item);
			w.ldelim();
		}
		if (m.offlineReplicas.length > 0) {
			w.uint32(82).fork();
			for (const item of m.offlineReplicas) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let partition = 0;
		let leaderId = 0;
		let leaderEpoch = 0;
		let partitionEpoch = 0;
		const replicas = [];
		const isr = [];
		const elr = [];
		const addingReplicas = [];
		const removingReplicas = [];
		const offlineReplicas = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					partition = r.int32();
					break;
				case 16:
					leaderId = r.int32();
					break;
				case 24:
					leaderEpoch = r.int32();
					break;
				case 32:
					partitionEpoch = r.int32();
					break;
				case 40:
					replicas.push(r.int32());
					break;
				case 42:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) replicas.push(r.int32());
					break;
				case 48:
					isr.push(r.int32());
					break;
				case 50:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) isr.push(r.int32());
					break;
				case 56:
					elr.push(r.int32());
					break;
				case 58:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) elr.push(r.int32());
					break;
				case 64:
					addingReplicas.push(r.int32());
					break;
				case 66:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) addingReplicas.push(r.int32());
					break;
				case 72:
					removingReplicas.push(r.int32());
					break;
				case 74:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) removingReplicas.push(r.int32());
					break;
				case 80:
					offlineReplicas.push(r.int32());
					break;
				case 82:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) offlineReplicas.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			partition,
			leaderId,
			leaderEpoch,
			partitionEpoch,
			replicas,
			isr,
			elr,
			addingReplicas,
			removingReplicas,
			offlineReplicas
		};
	}
});
const DescribeLogDirsRequest = messageCodec({
	empty: () => ({
		topics: [],
		withSpace: void 0
	}),
	write(w, m) {
		for (const item of m.topics) w.uint32(10).string(item);
		if (m.withSpace !== void 0) w.uint32(16).bool(m.withSpace);
	},
	read(r, end) {
		const topics = [];
		let withSpace = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topics.push(r.string());
					break;
				case 16:
					withSpace = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topics,
			withSpace
		};
	}
});
const DescribeLogDirsResponse = messageCodec({
	empty: () => ({
		logDirs: [],
		replicas: []
	}),
	write(w, m) {
		for (const item of m.logDirs) writeNested(w, 10, LogDirInfo, item);
		for (const item of m.replicas) writeNested(w, 18, ReplicaSize, item);
	},
	read(r, end) {
		const logDirs = [];
		const replicas = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					logDirs.push(readNested(r, LogDirInfo));
					break;
				case 18:
					replicas.push(readNested(r, ReplicaSize));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			logDirs,
			replicas
		};
	}
});
const ReplicaSize = messageCodec({
	empty: () => ({
		topic: "",
		partition: 0,
		sizeBytes: 0
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.sizeBytes !== 0) int64Write(w.uint32(24), m.sizeBytes);
	},
	read(r, end) {
		let topic = "";
		let partition = 0;
		let sizeBytes = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					sizeBytes = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partition,
			sizeBytes
		};
	}
});
const LogDirInfo = messageCodec({
	empty: () => ({
		directoryId: "",
		path: "",
		problem: "",
		sizeBytes: void 0,
		totalBytes: void 0,
		usableBytes: void 0
	}),
	write(w, m) {
		if (m.directoryId !== "") w.uint32(10).string(m.directoryId);
		if (m.path !== "") w.uint32(18).string(m.path);
		if (m.problem !== "") w.uint32(26).string(m.problem);
		if (m.sizeBytes !== void 0) int64Write(w.uint32(32), m.sizeBytes);
		if (m.totalBytes !== void 0) int64Write(w.uint32(40), m.totalBytes);
		if (m.usableBytes !== void 0) int64Write(w.uint32(48), m.usableBytes);
	},
	read(r, end) {
		let directoryId = "";
		let path = "";
		let problem = "";
		let sizeBytes = void 0;
		let totalBytes = void 0;
		let usableBytes = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					directoryId = r.string();
					break;
				case 18:
					path = r.string();
					break;
				case 26:
					problem = r.string();
					break;
				case 32:
					sizeBytes = int64Read(r);
					break;
				case 40:
					totalBytes = int64Read(r);
					break;
				case 48:
					usableBytes = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			directoryId,
			path,
			problem,
			sizeBytes,
			totalBytes,
			usableBytes
		};
	}
});
const ReplaceLogDirRequest = messageCodec({
	empty: () => ({ logDir: "" }),
	write(w, m) {
		if (m.logDir !== "") w.uint32(10).string(m.logDir);
	},
	read(r, end) {
		let logDir = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					logDir = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { logDir };
	}
});
const ReplaceLogDirResponse = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const DescribeConfigsRequest = messageCodec({
	empty: () => ({ resources: [] }),
	write(w, m) {
		for (const item of m.resources) writeNested(w, 10, ConfigResource, item);
	},
	read(r, end) {
		const resources = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					resources.push(readNested(r, ConfigResource));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { resources };
	}
});
const ConfigResource = messageCodec({
	empty: () => ({
		resourceType: configResourceTypeCodec.empty,
		resourceName: ""
	}),
	write(w, m) {
		if (m.resourceType !== configResourceTypeCodec.empty) w.uint32(8).int32(configResourceTypeCodec.number(m.resourceType));
		if (m.resourceName !== "") w.uint32(18).string(m.resourceName);
	},
	read(r, end) {
		let resourceType = configResourceTypeCodec.empty;
		let resourceName = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					resourceType = configResourceTypeCodec.name(r.int32());
					break;
				case 18:
					resourceName = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			resourceType,
			resourceName
		};
	}
});
const DescribeConfigsResponse = messageCodec({
	empty: () => ({ resources: [] }),
	write(w, m) {
		for (const item of m.resources) writeNested(w, 10, DescribedResource, item);
	},
	read(r, end) {
		const resources = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					resources.push(readNested(r, DescribedResource));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { resources };
	}
});
const DescribedResource = messageCodec({
	empty: () => ({
		outcome: void 0,
		entries: []
	}),
	write(w, m) {
		if (m.outcome !== void 0) writeNested(w, 10, Outcome, m.outcome);
		for (const item of m.entries) writeNested(w, 18, ConfigEntry, item);
	},
	read(r, end) {
		let outcome = void 0;
		const entries = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					outcome = readNested(r, Outcome);
					break;
				case 18:
					entries.push(readNested(r, ConfigEntry));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			outcome,
			entries
		};
	}
});
const ConfigEntry = messageCodec({
	empty: () => ({
		name: "",
		value: "",
		source: "",
		type: "",
		documentation: "",
		readOnly: false
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.value !== "") w.uint32(18).string(m.value);
		if (m.source !== "") w.uint32(26).string(m.source);
		if (m.type !== "") w.uint32(34).string(m.type);
		if (m.documentation !== "") w.uint32(42).string(m.documentation);
		if (m.readOnly !== false) w.uint32(48).bool(m.readOnly);
	},
	read(r, end) {
		let name = "";
		let value = "";
		let source = "";
		let type = "";
		let documentation = "";
		let readOnly = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 18:
					value = r.string();
					break;
				case 26:
					source = r.string();
					break;
				case 34:
					type = r.string();
					break;
				case 42:
					documentation = r.string();
					break;
				case 48:
					readOnly = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			value,
			source,
			type,
			documentation,
			readOnly
		};
	}
});
const DescribeClientQuotasRequest = messageCodec({
	empty: () => ({
		filters: [],
		strict: false
	}),
	write(w, m) {
		for (const item of m.filters) writeNested(w, 10, QuotaFilter, item);
		if (m.strict !== false) w.uint32(16).bool(m.strict);
	},
	read(r, end) {
		const filters = [];
		let strict = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					filters.push(readNested(r, QuotaFilter));
					break;
				case 16:
					strict = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			filters,
			strict
		};
	}
});
const QuotaFilter = messageCodec({
	empty: () => ({
		type: "",
		match: quotaMatchCodec.empty,
		name: ""
	}),
	write(w, m) {
		if (m.type !== "") w.uint32(10).string(m.type);
		if (m.match !== quotaMatchCodec.empty) w.uint32(16).int32(quotaMatchCodec.number(m.match));
		if (m.name !== "") w.uint32(26).string(m.name);
	},
	read(r, end) {
		let type = "";
		let match = quotaMatchCodec.empty;
		let name = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					type = r.string();
					break;
				case 16:
					match = quotaMatchCodec.name(r.int32());
					break;
				case 26:
					name = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			type,
			match,
			name
		};
	}
});
const DescribeClientQuotasResponse = messageCodec({
	empty: () => ({ entries: [] }),
	write(w, m) {
		for (const item of m.entries) writeNested(w, 10, DescribedQuotas, item);
	},
	read(r, end) {
		const entries = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					entries.push(readNested(r, DescribedQuotas));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { entries };
	}
});
const DescribedQuotas = messageCodec({
	empty: () => ({
		entity: [],
		values: []
	}),
	write(w, m) {
		for (const item of m.entity) writeNested(w, 10, QuotaEntityPart, item);
		for (const item of m.values) writeNested(w, 18, QuotaValue, item);
	},
	read(r, end) {
		const entity = [];
		const values = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					entity.push(readNested(r, QuotaEntityPart));
					break;
				case 18:
					values.push(readNested(r, QuotaValue));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			entity,
			values
		};
	}
});
const QuotaValue = messageCodec({
	empty: () => ({
		key: "",
		value: 0
	}),
	write(w, m) {
		if (m.key !== "") w.uint32(10).string(m.key);
		if (m.value !== 0) w.uint32(17).double(m.value);
	},
	read(r, end) {
		let key = "";
		let value = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					key = r.string();
					break;
				case 17:
					value = r.double();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			key,
			value
		};
	}
});
const DescribeScramCredentialsRequest = messageCodec({
	empty: () => ({ users: [] }),
	write(w, m) {
		for (const item of m.users) w.uint32(10).string(item);
	},
	read(r, end) {
		const users = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					users.push(r.string());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { users };
	}
});
const DescribeScramCredentialsResponse = messageCodec({
	empty: () => ({ users: [] }),
	write(w, m) {
		for (const item of m.users) writeNested(w, 10, DescribedScramUser, item);
	},
	read(r, end) {
		const users = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					users.push(readNested(r, DescribedScramUser));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { users };
	}
});
const DescribedScramUser = messageCodec({
	empty: () => ({
		user: "",
		outcome: void 0,
		credentials: []
	}),
	write(w, m) {
		if (m.user !== "") w.uint32(10).string(m.user);
		if (m.outcome !== void 0) writeNested(w, 18, Outcome, m.outcome);
		for (const item of m.credentials) writeNested(w, 26, ScramCredentialInfo, item);
	},
	read(r, end) {
		let user = "";
		let outcome = void 0;
		const credentials = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					user = r.string();
					break;
				case 18:
					outcome = readNested(r, Outcome);
					break;
				case 26:
					credentials.push(readNested(r, ScramCredentialInfo));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			user,
			outcome,
			credentials
		};
	}
});
const ScramCredentialInfo = messageCodec({
	empty: () => ({
		mechanism: scramMechanismCodec.empty,
		iterations: 0
	}),
	write(w, m) {
		if (m.mechanism !== scramMechanismCodec.empty) w.uint32(8).int32(scramMechanismCodec.number(m.mechanism));
		if (m.iterations !== 0) w.uint32(16).int32(m.iterations);
	},
	read(r, end) {
		let mechanism = scramMechanismCodec.empty;
		let iterations = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					mechanism = scramMechanismCodec.name(r.int32());
					break;
				case 16:
					iterations = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			mechanism,
			iterations
		};
	}
});
const DescribeAclsResponse = messageCodec({
	empty: () => ({ acls: [] }),
	write(w, m) {
		for (const item of m.acls) writeNested(w, 10, Acl, item);
	},
	read(r, end) {
		const acls = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					acls.push(readNested(r, Acl));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { acls };
	}
});
const CheckAccessRequest = messageCodec({
	empty: () => ({
		principal: "",
		host: "",
		operation: aclOperationCodec.empty,
		resourceType: aclResourceTypeCodec.empty,
		resourceName: ""
	}),
	write(w, m) {
		if (m.principal !== "") w.uint32(10).string(m.principal);
		if (m.host !== "") w.uint32(18).string(m.host);
		if (m.operation !== aclOperationCodec.empty) w.uint32(24).int32(aclOperationCodec.number(m.operation));
		if (m.resourceType !== aclResourceTypeCodec.empty) w.uint32(32).int32(aclResourceTypeCodec.number(m.resourceType));
		if (m.resourceName !== "") w.uint32(42).string(m.resourceName);
	},
	read(r, end) {
		let principal = "";
		let host = "";
		let operation = aclOperationCodec.empty;
		let resourceType = aclResourceTypeCodec.empty;
		let resourceName = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					principal = r.string();
					break;
				case 18:
					host = r.string();
					break;
				case 24:
					operation = aclOperationCodec.name(r.int32());
					break;
				case 32:
					resourceType = aclResourceTypeCodec.name(r.int32());
					break;
				case 42:
					resourceName = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			principal,
			host,
			operation,
			resourceType,
			resourceName
		};
	}
});
const CheckAccessResponse = messageCodec({
	empty: () => ({
		allowed: false,
		reason: accessReasonCodec.empty,
		acl: void 0,
		host: ""
	}),
	write(w, m) {
		if (m.allowed !== false) w.uint32(8).bool(m.allowed);
		if (m.reason !== accessReasonCodec.empty) w.uint32(16).int32(accessReasonCodec.number(m.reason));
		if (m.acl !== void 0) writeNested(w, 26, Acl, m.acl);
		if (m.host !== "") w.uint32(34).string(m.host);
	},
	read(r, end) {
		let allowed = false;
		let reason = accessReasonCodec.empty;
		let acl = void 0;
		let host = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					allowed = r.bool();
					break;
				case 16:
					reason = accessReasonCodec.name(r.int32());
					break;
				case 26:
					acl = readNested(r, Acl);
					break;
				case 34:
					host = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			allowed,
			reason,
			acl,
			host
		};
	}
});
const FindCoordinatorRequest = messageCodec({
	empty: () => ({
		groupId: "",
		transactionalId: ""
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.transactionalId !== "") w.uint32(18).string(m.transactionalId);
	},
	read(r, end) {
		let groupId = "";
		let transactionalId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					transactionalId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			transactionalId
		};
	}
});
const FindCoordinatorResponse = messageCodec({
	empty: () => ({
		brokerId: 0,
		grpcAddress: ""
	}),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
		if (m.grpcAddress !== "") w.uint32(18).string(m.grpcAddress);
	},
	read(r, end) {
		let brokerId = 0;
		let grpcAddress = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				case 18:
					grpcAddress = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			brokerId,
			grpcAddress
		};
	}
});
const JoinGroupRequest = messageCodec({
	empty: () => ({
		groupId: "",
		memberId: "",
		instanceId: "",
		sessionTimeoutMs: 0,
		rebalanceTimeoutMs: 0,
		protocolType: "",
		protocols: []
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.memberId !== "") w.uint32(18).string(m.memberId);
		if (m.instanceId !== "") w.uint32(26).string(m.instanceId);
		if (m.sessionTimeoutMs !== 0) w.uint32(32).uint32(m.sessionTimeoutMs);
		if (m.rebalanceTimeoutMs !== 0) w.uint32(40).uint32(m.rebalanceTimeoutMs);
		if (m.protocolType !== "") w.uint32(50).string(m.protocolType);
		for (const item of m.protocols) writeNested(w, 58, GroupProtocol, item);
	},
	read(r, end) {
		let groupId = "";
		let memberId = "";
		let instanceId = "";
		let sessionTimeoutMs = 0;
		let rebalanceTimeoutMs = 0;
		let protocolType = "";
		const protocols = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					memberId = r.string();
					break;
				case 26:
					instanceId = r.string();
					break;
				case 32:
					sessionTimeoutMs = r.uint32();
					break;
				case 40:
					rebalanceTimeoutMs = r.uint32();
					break;
				case 50:
					protocolType = r.string();
					break;
				case 58:
					protocols.push(readNested(r, GroupProtocol));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			memberId,
			instanceId,
			sessionTimeoutMs,
			rebalanceTimeoutMs,
			protocolType,
			protocols
		};
	}
});
const GroupProtocol = messageCodec({
	empty: () => ({
		name: "",
		metadata: NO_BYTES$4
	}),
	write(w, m) {
		if (m.name !== "") w.uint32(10).string(m.name);
		if (m.metadata.length > 0) w.uint32(18).bytes(m.metadata);
	},
	read(r, end) {
		let name = "";
		let metadata = NO_BYTES$4;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					name = r.string();
					break;
				case 18:
					metadata = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			name,
			metadata
		};
	}
});
const JoinGroupResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		generation: 0,
		protocolType: "",
		protocol: "",
		leader: "",
		memberId: "",
		skipAssignment: false,
		members: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.generation !== 0) w.uint32(16).int32(m.generation);
		if (m.protocolType !== "") w.uint32(26).string(m.protocolType);
		if (m.protocol !== "") w.uint32(34).string(m.protocol);
		if (m.leader !== "") w.uint32(42).string(m.leader);
		if (m.memberId !== "") w.uint32(50).string(m.memberId);
		if (m.skipAssignment !== false) w.uint32(56).bool(m.skipAssignment);
		for (const item of m.members) writeNested(w, 66, JoinedMember, item);
	},
	read(r, end) {
		let errorCode = 0;
		let generation = 0;
		let protocolType = "";
		let protocol = "";
		let leader = "";
		let memberId = "";
		let skipAssignment = false;
		const members = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 16:
					generation = r.int32();
					break;
				case 26:
					protocolType = r.string();
					break;
				case 34:
					protocol = r.string();
					break;
				case 42:
					leader = r.string();
					break;
				case 50:
					memberId = r.string();
					break;
				case 56:
					skipAssignment = r.bool();
					break;
				case 66:
					members.push(readNested(r, JoinedMember));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			generation,
			protocolType,
			protocol,
			leader,
			memberId,
			skipAssignment,
			members
		};
	}
});
const JoinedMember = messageCodec({
	empty: () => ({
		memberId: "",
		instanceId: "",
		metadata: NO_BYTES$4
	}),
	write(w, m) {
		if (m.memberId !== "") w.uint32(10).string(m.memberId);
		if (m.instanceId !== "") w.uint32(18).string(m.instanceId);
		if (m.metadata.length > 0) w.uint32(26).bytes(m.metadata);
	},
	read(r, end) {
		let memberId = "";
		let instanceId = "";
		let metadata = NO_BYTES$4;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					memberId = r.string();
					break;
				case 18:
					instanceId = r.string();
					break;
				case 26:
					metadata = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			memberId,
			instanceId,
			metadata
		};
	}
});
const SyncGroupRequest = messageCodec({
	empty: () => ({
		groupId: "",
		memberId: "",
		instanceId: "",
		generation: 0,
		protocolType: "",
		protocol: "",
		assignments: []
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.memberId !== "") w.uint32(18).string(m.memberId);
		if (m.instanceId !== "") w.uint32(26).string(m.instanceId);
		if (m.generation !== 0) w.uint32(32).int32(m.generation);
		if (m.protocolType !== "") w.uint32(42).string(m.protocolType);
		if (m.protocol !== "") w.uint32(50).string(m.protocol);
		for (const item of m.assignments) writeNested(w, 58, MemberAssignment, item);
	},
	read(r, end) {
		let groupId = "";
		let memberId = "";
		let instanceId = "";
		let generation = 0;
		let protocolType = "";
		let protocol = "";
		const assignments = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					memberId = r.string();
					break;
				case 26:
					instanceId = r.string();
					break;
				case 32:
					generation = r.int32();
					break;
				case 42:
					protocolType = r.string();
					break;
				case 50:
					protocol = r.string();
					break;
				case 58:
					assignments.push(readNested(r, MemberAssignment));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			memberId,
			instanceId,
			generation,
			protocolType,
			protocol,
			assignments
		};
	}
});
const MemberAssignment = messageCodec({
	empty: () => ({
		memberId: "",
		assignment: NO_BYTES$4
	}),
	write(w, m) {
		if (m.memberId !== "") w.uint32(10).string(m.memberId);
		if (m.assignment.length > 0) w.uint32(18).bytes(m.assignment);
	},
	read(r, end) {
		let memberId = "";
		let assignment = NO_BYTES$4;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					memberId = r.string();
					break;
				case 18:
					assignment = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			memberId,
			assignment
		};
	}
});
const SyncGroupResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		assignment: NO_BYTES$4
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.assignment.length > 0) w.uint32(18).bytes(m.assignment);
	},
	read(r, end) {
		let errorCode = 0;
		let assignment = NO_BYTES$4;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					assignment = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			assignment
		};
	}
});
const GroupHeartbeatRequest = messageCodec({
	empty: () => ({
		groupId: "",
		memberId: "",
		instanceId: "",
		generation: 0
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.memberId !== "") w.uint32(18).string(m.memberId);
		if (m.instanceId !== "") w.uint32(26).string(m.instanceId);
		if (m.generation !== 0) w.uint32(32).int32(m.generation);
	},
	read(r, end) {
		let groupId = "";
		let memberId = "";
		let instanceId = "";
		let generation = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					memberId = r.string();
					break;
				case 26:
					instanceId = r.string();
					break;
				case 32:
					generation = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			memberId,
			instanceId,
			generation
		};
	}
});
const GroupHeartbeatResponse = messageCodec({
	empty: () => ({ errorCode: 0 }),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
	},
	read(r, end) {
		let errorCode = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { errorCode };
	}
});
const LeaveGroupRequest = messageCodec({
	empty: () => ({
		groupId: "",
		members: []
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		for (const item of m.members) writeNested(w, 18, LeavingMember, item);
	},
	read(r, end) {
		let groupId = "";
		const members = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					members.push(readNested(r, LeavingMember));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			members
		};
	}
});
const LeavingMember = messageCodec({
	empty: () => ({
		memberId: "",
		instanceId: ""
	}),
	write(w, m) {
		if (m.memberId !== "") w.uint32(10).string(m.memberId);
		if (m.instanceId !== "") w.uint32(18).string(m.instanceId);
	},
	read(r, end) {
		let memberId = "";
		let instanceId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					memberId = r.string();
					break;
				case 18:
					instanceId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			memberId,
			instanceId
		};
	}
});
const LeaveGroupResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		memberErrorCodes: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.memberErrorCodes.length > 0) {
			w.uint32(18).fork();
			for (const item of m.memberErrorCodes) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let errorCode = 0;
		const memberErrorCodes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 16:
					memberErrorCodes.push(r.int32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) memberErrorCodes.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			memberErrorCodes
		};
	}
});
const CommitOffsetsRequest = messageCodec({
	empty: () => ({
		groupId: "",
		memberId: "",
		instanceId: "",
		generation: 0,
		offsets: []
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.memberId !== "") w.uint32(18).string(m.memberId);
		if (m.instanceId !== "") w.uint32(26).string(m.instanceId);
		if (m.generation !== 0) w.uint32(32).int32(m.generation);
		for (const item of m.offsets) writeNested(w, 42, OffsetToCommit, item);
	},
	read(r, end) {
		let groupId = "";
		let memberId = "";
		let instanceId = "";
		let generation = 0;
		const offsets = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					memberId = r.string();
					break;
				case 26:
					instanceId = r.string();
					break;
				case 32:
					generation = r.int32();
					break;
				case 42:
					offsets.push(readNested(r, OffsetToCommit));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			memberId,
			instanceId,
			generation,
			offsets
		};
	}
});
const OffsetToCommit = messageCodec({
	empty: () => ({
		topic: "",
		topicId: "",
		partition: 0,
		offset: 0,
		leaderEpoch: 0,
		metadata: ""
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.topicId !== "") w.uint32(18).string(m.topicId);
		if (m.partition !== 0) w.uint32(24).int32(m.partition);
		if (m.offset !== 0) int64Write(w.uint32(32), m.offset);
		if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
		if (m.metadata !== "") w.uint32(50).string(m.metadata);
	},
	read(r, end) {
		let topic = "";
		let topicId = "";
		let partition = 0;
		let offset = 0;
		let leaderEpoch = 0;
		let metadata = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 18:
					topicId = r.string();
					break;
				case 24:
					partition = r.int32();
					break;
				case 32:
					offset = int64Read(r);
					break;
				case 40:
					leaderEpoch = r.int32();
					break;
				case 50:
					metadata = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			topicId,
			partition,
			offset,
			leaderEpoch,
			metadata
		};
	}
});
const CommitOffsetsResponse = messageCodec({
	empty: () => ({ errorCodes: [] }),
	write(w, m) {
		if (m.errorCodes.length > 0) {
			w.uint32(10).fork();
			for (const item of m.errorCodes) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		const errorCodes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCodes.push(r.int32());
					break;
				case 10:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) errorCodes.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { errorCodes };
	}
});
const FetchOffsetsRequest = messageCodec({
	empty: () => ({
		groupId: "",
		all: false,
		topics: []
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.all !== false) w.uint32(16).bool(m.all);
		for (const item of m.topics) writeNested(w, 26, OffsetsWanted, item);
	},
	read(r, end) {
		let groupId = "";
		let all = false;
		const topics = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 16:
					all = r.bool();
					break;
				case 26:
					topics.push(readNested(r, OffsetsWanted));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			all,
			topics
		};
	}
});
const OffsetsWanted = messageCodec({
	empty: () => ({
		topic: "",
		partitions: []
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.partitions.length > 0) {
			w.uint32(18).fork();
			for (const item of m.partitions) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let topic = "";
		const partitions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partitions.push(r.int32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) partitions.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partitions
		};
	}
});
const FetchOffsetsResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		offsets: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		for (const item of m.offsets) writeNested(w, 18, CommittedOffset, item);
	},
	read(r, end) {
		let errorCode = 0;
		const offsets = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					offsets.push(readNested(r, CommittedOffset));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			offsets
		};
	}
});
const CommittedOffset = messageCodec({
	empty: () => ({
		topic: "",
		partition: 0,
		offset: 0,
		leaderEpoch: 0,
		metadata: ""
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
		if (m.leaderEpoch !== 0) w.uint32(32).int32(m.leaderEpoch);
		if (m.metadata !== "") w.uint32(42).string(m.metadata);
	},
	read(r, end) {
		let topic = "";
		let partition = 0;
		let offset = 0;
		let leaderEpoch = 0;
		let metadata = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					offset = int64Read(r);
					break;
				case 32:
					leaderEpoch = r.int32();
					break;
				case 42:
					metadata = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partition,
			offset,
			leaderEpoch,
			metadata
		};
	}
});
const DeleteOffsetsRequest = messageCodec({
	empty: () => ({
		groupId: "",
		offsets: []
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		for (const item of m.offsets) writeNested(w, 18, OffsetToDelete, item);
	},
	read(r, end) {
		let groupId = "";
		const offsets = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					offsets.push(readNested(r, OffsetToDelete));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			offsets
		};
	}
});
const OffsetToDelete = messageCodec({
	empty: () => ({
		topic: "",
		partition: 0
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
	},
	read(r, end) {
		let topic = "";
		let partition = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partition
		};
	}
});
const DeleteOffsetsResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		errorCodes: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.errorCodes.length > 0) {
			w.uint32(18).fork();
			for (const item of m.errorCodes) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let errorCode = 0;
		const errorCodes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 16:
					errorCodes.push(r.int32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) errorCodes.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			errorCodes
		};
	}
});
const DescribeGroupRequest = messageCodec({
	empty: () => ({ groupId: "" }),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
	},
	read(r, end) {
		let groupId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { groupId };
	}
});
const DescribeGroupResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		state: "",
		protocolType: "",
		protocol: "",
		generation: 0,
		members: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.state !== "") w.uint32(18).string(m.state);
		if (m.protocolType !== "") w.uint32(26).string(m.protocolType);
		if (m.protocol !== "") w.uint32(34).string(m.protocol);
		if (m.generation !== 0) w.uint32(40).int32(m.generation);
		for (const item of m.members) writeNested(w, 50, GroupMember$1, item);
	},
	read(r, end) {
		let errorCode = 0;
		let state = "";
		let protocolType = "";
		let protocol = "";
		let generation = 0;
		const members = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					state = r.string();
					break;
				case 26:
					protocolType = r.string();
					break;
				case 34:
					protocol = r.string();
					break;
				case 40:
					generation = r.int32();
					break;
				case 50:
					members.push(readNested(r, GroupMember$1));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			state,
			protocolType,
			protocol,
			generation,
			members
		};
	}
});
const GroupMember$1 = messageCodec({
	empty: () => ({
		memberId: "",
		instanceId: "",
		clientId: "",
		clientHost: "",
		subscription: NO_BYTES$4,
		assignment: NO_BYTES$4
	}),
	write(w, m) {
		if (m.memberId !== "") w.uint32(10).string(m.memberId);
		if (m.instanceId !== "") w.uint32(18).string(m.instanceId);
		if (m.clientId !== "") w.uint32(26).string(m.clientId);
		if (m.clientHost !== "") w.uint32(34).string(m.clientHost);
		if (m.subscription.length > 0) w.uint32(42).bytes(m.subscription);
		if (m.assignment.length > 0) w.uint32(50).bytes(m.assignment);
	},
	read(r, end) {
		let memberId = "";
		let instanceId = "";
		let clientId = "";
		let clientHost = "";
		let subscription = NO_BYTES$4;
		let assignment = NO_BYTES$4;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					memberId = r.string();
					break;
				case 18:
					instanceId = r.string();
					break;
				case 26:
					clientId = r.string();
					break;
				case 34:
					clientHost = r.string();
					break;
				case 42:
					subscription = r.bytes();
					break;
				case 50:
					assignment = r.bytes();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			memberId,
			instanceId,
			clientId,
			clientHost,
			subscription,
			assignment
		};
	}
});
const DescribeGroupsRequest = messageCodec({
	empty: () => ({ groupIds: [] }),
	write(w, m) {
		for (const item of m.groupIds) w.uint32(10).string(item);
	},
	read(r, end) {
		const groupIds = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupIds.push(r.string());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { groupIds };
	}
});
const DescribeGroupsResponse = messageCodec({
	empty: () => ({ groups: [] }),
	write(w, m) {
		for (const item of m.groups) writeNested(w, 10, DescribedGroup, item);
	},
	read(r, end) {
		const groups = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groups.push(readNested(r, DescribedGroup));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { groups };
	}
});
const DescribedGroup = messageCodec({
	empty: () => ({
		group: void 0,
		committed: void 0
	}),
	write(w, m) {
		if (m.group !== void 0) writeNested(w, 10, DescribeGroupResponse, m.group);
		if (m.committed !== void 0) writeNested(w, 18, FetchOffsetsResponse, m.committed);
	},
	read(r, end) {
		let group = void 0;
		let committed = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					group = readNested(r, DescribeGroupResponse);
					break;
				case 18:
					committed = readNested(r, FetchOffsetsResponse);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			group,
			committed
		};
	}
});
const ListGroupsRequest = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const ListGroupsResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		groups: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		for (const item of m.groups) writeNested(w, 18, ListedGroup, item);
	},
	read(r, end) {
		let errorCode = 0;
		const groups = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					groups.push(readNested(r, ListedGroup));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			groups
		};
	}
});
const ListedGroup = messageCodec({
	empty: () => ({
		groupId: "",
		protocolType: "",
		state: ""
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.protocolType !== "") w.uint32(18).string(m.protocolType);
		if (m.state !== "") w.uint32(26).string(m.state);
	},
	read(r, end) {
		let groupId = "";
		let protocolType = "";
		let state = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					protocolType = r.string();
					break;
				case 26:
					state = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			protocolType,
			state
		};
	}
});
const DeleteGroupRequest = messageCodec({
	empty: () => ({ groupId: "" }),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
	},
	read(r, end) {
		let groupId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { groupId };
	}
});
const DeleteGroupResponse = messageCodec({
	empty: () => ({ errorCode: 0 }),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
	},
	read(r, end) {
		let errorCode = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { errorCode };
	}
});
const ConsumerGroupHeartbeatRequest = messageCodec({
	empty: () => ({
		groupId: "",
		memberId: "",
		memberEpoch: 0,
		instanceId: "",
		rackId: "",
		rebalanceTimeoutMs: 0,
		subscription: void 0,
		assignor: "",
		owned: void 0
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.memberId !== "") w.uint32(18).string(m.memberId);
		if (m.memberEpoch !== 0) w.uint32(24).int32(m.memberEpoch);
		if (m.instanceId !== "") w.uint32(34).string(m.instanceId);
		if (m.rackId !== "") w.uint32(42).string(m.rackId);
		if (m.rebalanceTimeoutMs !== 0) w.uint32(48).uint32(m.rebalanceTimeoutMs);
		if (m.subscription !== void 0) writeNested(w, 58, GroupSubscription, m.subscription);
		if (m.assignor !== "") w.uint32(66).string(m.assignor);
		if (m.owned !== void 0) writeNested(w, 74, GroupAssignment, m.owned);
	},
	read(r, end) {
		let groupId = "";
		let memberId = "";
		let memberEpoch = 0;
		let instanceId = "";
		let rackId = "";
		let rebalanceTimeoutMs = 0;
		let subscription = void 0;
		let assignor = "";
		let owned = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					memberId = r.string();
					break;
				case 24:
					memberEpoch = r.int32();
					break;
				case 34:
					instanceId = r.string();
					break;
				case 42:
					rackId = r.string();
					break;
				case 48:
					rebalanceTimeoutMs = r.uint32();
					break;
				case 58:
					subscription = readNested(r, GroupSubscription);
					break;
				case 66:
					assignor = r.string();
					break;
				case 74:
					owned = readNested(r, GroupAssignment);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			memberId,
			memberEpoch,
			instanceId,
			rackId,
			rebalanceTimeoutMs,
			subscription,
			assignor,
			owned
		};
	}
});
const GroupSubscription = messageCodec({
	empty: () => ({
		topics: [],
		pattern: ""
	}),
	write(w, m) {
		for (const item of m.topics) w.uint32(10).string(item);
		if (m.pattern !== "") w.uint32(18).string(m.pattern);
	},
	read(r, end) {
		const topics = [];
		let pattern = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topics.push(r.string());
					break;
				case 18:
					pattern = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topics,
			pattern
		};
	}
});
const GroupAssignment = messageCodec({
	empty: () => ({ topics: [] }),
	write(w, m) {
		for (const item of m.topics) writeNested(w, 10, AssignedPartitions, item);
	},
	read(r, end) {
		const topics = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topics.push(readNested(r, AssignedPartitions));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { topics };
	}
});
const AssignedPartitions = messageCodec({
	empty: () => ({
		topicId: "",
		partitions: []
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partitions.length > 0) {
			w.uint32(18).fork();
			for (const item of m.partitions) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let topicId = "";
		const partitions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partitions.push(r.int32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) partitions.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partitions
		};
	}
});
const ConsumerGroupHeartbeatResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		errorMessage: "",
		memberEpoch: 0,
		heartbeatIntervalMs: 0,
		assignment: void 0
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.errorMessage !== "") w.uint32(18).string(m.errorMessage);
		if (m.memberEpoch !== 0) w.uint32(24).int32(m.memberEpoch);
		if (m.heartbeatIntervalMs !== 0) w.uint32(32).uint32(m.heartbeatIntervalMs);
		if (m.assignment !== void 0) writeNested(w, 42, GroupAssignment, m.assignment);
	},
	read(r, end) {
		let errorCode = 0;
		let errorMessage = "";
		let memberEpoch = 0;
		let heartbeatIntervalMs = 0;
		let assignment = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					errorMessage = r.string();
					break;
				case 24:
					memberEpoch = r.int32();
					break;
				case 32:
					heartbeatIntervalMs = r.uint32();
					break;
				case 42:
					assignment = readNested(r, GroupAssignment);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			errorMessage,
			memberEpoch,
			heartbeatIntervalMs,
			assignment
		};
	}
});
const SubjectFilter = messageCodec({
	empty: () => ({
		topic: void 0,
		partition: void 0,
		groupId: void 0,
		nodeId: void 0
	}),
	write(w, m) {
		if (m.topic !== void 0) w.uint32(10).string(m.topic);
		if (m.partition !== void 0) w.uint32(16).int32(m.partition);
		if (m.groupId !== void 0) w.uint32(26).string(m.groupId);
		if (m.nodeId !== void 0) w.uint32(32).int32(m.nodeId);
	},
	read(r, end) {
		let topic = void 0;
		let partition = void 0;
		let groupId = void 0;
		let nodeId = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 26:
					groupId = r.string();
					break;
				case 32:
					nodeId = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partition,
			groupId,
			nodeId
		};
	}
});
const DescribeEventsRequest = messageCodec({
	empty: () => ({
		subject: void 0,
		kinds: [],
		sinceMs: 0,
		untilMs: void 0,
		after: "",
		limit: 0
	}),
	write(w, m) {
		if (m.subject !== void 0) writeNested(w, 10, SubjectFilter, m.subject);
		for (const item of m.kinds) w.uint32(18).string(item);
		if (m.sinceMs !== 0) int64Write(w.uint32(24), m.sinceMs);
		if (m.untilMs !== void 0) int64Write(w.uint32(32), m.untilMs);
		if (m.after !== "") w.uint32(42).string(m.after);
		if (m.limit !== 0) w.uint32(48).uint32(m.limit);
	},
	read(r, end) {
		let subject = void 0;
		const kinds = [];
		let sinceMs = 0;
		let untilMs = void 0;
		let after = "";
		let limit = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					subject = readNested(r, SubjectFilter);
					break;
				case 18:
					kinds.push(r.string());
					break;
				case 24:
					sinceMs = int64Read(r);
					break;
				case 32:
					untilMs = int64Read(r);
					break;
				case 42:
					after = r.string();
					break;
				case 48:
					limit = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subject,
			kinds,
			sinceMs,
			untilMs,
			after,
			limit
		};
	}
});
const DescribeEventsResponse = messageCodec({
	empty: () => ({
		events: [],
		next: "",
		completeSinceMs: 0,
		unanswered: []
	}),
	write(w, m) {
		for (const item of m.events) writeNested(w, 10, ClusterEvent, item);
		if (m.next !== "") w.uint32(18).string(m.next);
		if (m.completeSinceMs !== 0) int64Write(w.uint32(24), m.completeSinceMs);
		for (const item of m.unanswered) writeNested(w, 34, SilentNode, item);
	},
	read(r, end) {
		const events = [];
		let next = "";
		let completeSinceMs = 0;
		const unanswered = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					events.push(readNested(r, ClusterEvent));
					break;
				case 18:
					next = r.string();
					break;
				case 24:
					completeSinceMs = int64Read(r);
					break;
				case 34:
					unanswered.push(readNested(r, SilentNode));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			events,
			next,
			completeSinceMs,
			unanswered
		};
	}
});
const ClusterEvent = messageCodec({
	empty: () => ({
		id: "",
		kind: "",
		timeMs: 0,
		lastTimeMs: 0,
		count: 0,
		summary: "",
		cause: "",
		nodeIds: [],
		groupId: "",
		topics: [],
		partitionCount: 0
	}),
	write(w, m) {
		if (m.id !== "") w.uint32(10).string(m.id);
		if (m.kind !== "") w.uint32(18).string(m.kind);
		if (m.timeMs !== 0) int64Write(w.uint32(24), m.timeMs);
		if (m.lastTimeMs !== 0) int64Write(w.uint32(32), m.lastTimeMs);
		if (m.count !== 0) w.uint32(40).uint32(m.count);
		if (m.summary !== "") w.uint32(50).string(m.summary);
		if (m.cause !== "") w.uint32(58).string(m.cause);
		if (m.nodeIds.length > 0) {
			w.uint32(66).fork();
			for (const item of m.nodeIds) w.int32(item);
			w.ldelim();
		}
		if (m.groupId !== "") w.uint32(74).string(m.groupId);
		for (const item of m.topics) writeNested(w, 82, AffectedTopic, item);
		if (m.partitionCount !== 0) w.uint32(88).uint32(m.partitionCount);
	},
	read(r, end) {
		let id = "";
		let kind = "";
		let timeMs = 0;
		let lastTimeMs = 0;
		let count = 0;
		let summary = "";
		let cause = "";
		const nodeIds = [];
		let groupId = "";
		const topics = [];
		let partitionCount = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					id = r.string();
					break;
				case 18:
					kind = r.string();
					break;
				case 24:
					timeMs = int64Read(r);
					break;
				case 32:
					lastTimeMs = int64Read(r);
					break;
				case 40:
					count = r.uint32();
					break;
				case 50:
					summary = r.string();
					break;
				case 58:
					cause = r.string();
					break;
				case 64:
					nodeIds.push(r.int32());
					break;
				case 66:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) nodeIds.push(r.int32());
					break;
				case 74:
					groupId = r.string();
					break;
				case 82:
					topics.push(readNested(r, AffectedTopic));
					break;
				case 88:
					partitionCount = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			id,
			kind,
			timeMs,
			lastTimeMs,
			count,
			summary,
			cause,
			nodeIds,
			groupId,
			topics,
			partitionCount
		};
	}
});
const AffectedTopic = messageCodec({
	empty: () => ({
		topic: "",
		partitions: []
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.partitions.length > 0) {
			w.uint32(18).fork();
			for (const item of m.partitions) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let topic = "";
		const partitions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partitions.push(r.int32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) partitions.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partitions
		};
	}
});
const SilentNode = messageCodec({
	empty: () => ({
		nodeId: 0,
		isController: false,
		reason: ""
	}),
	write(w, m) {
		if (m.nodeId !== 0) w.uint32(8).int32(m.nodeId);
		if (m.isController !== false) w.uint32(16).bool(m.isController);
		if (m.reason !== "") w.uint32(26).string(m.reason);
	},
	read(r, end) {
		let nodeId = 0;
		let isController = false;
		let reason = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					nodeId = r.int32();
					break;
				case 16:
					isController = r.bool();
					break;
				case 26:
					reason = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			nodeId,
			isController,
			reason
		};
	}
});
const DescribeProblemsRequest = messageCodec({
	empty: () => ({ subject: void 0 }),
	write(w, m) {
		if (m.subject !== void 0) writeNested(w, 10, SubjectFilter, m.subject);
	},
	read(r, end) {
		let subject = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					subject = readNested(r, SubjectFilter);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { subject };
	}
});
const DescribeProblemsResponse = messageCodec({
	empty: () => ({ problems: [] }),
	write(w, m) {
		for (const item of m.problems) writeNested(w, 10, ClusterProblem, item);
	},
	read(r, end) {
		const problems = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					problems.push(readNested(r, ClusterProblem));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { problems };
	}
});
const ClusterProblem = messageCodec({
	empty: () => ({
		kind: "",
		summary: "",
		cause: "",
		sinceMs: void 0,
		isSinceExact: false,
		nodeIds: [],
		topics: [],
		partitionCount: 0
	}),
	write(w, m) {
		if (m.kind !== "") w.uint32(10).string(m.kind);
		if (m.summary !== "") w.uint32(18).string(m.summary);
		if (m.cause !== "") w.uint32(26).string(m.cause);
		if (m.sinceMs !== void 0) int64Write(w.uint32(32), m.sinceMs);
		if (m.isSinceExact !== false) w.uint32(40).bool(m.isSinceExact);
		if (m.nodeIds.length > 0) {
			w.uint32(50).fork();
			for (const item of m.nodeIds) w.int32(item);
			w.ldelim();
		}
		for (const item of m.topics) writeNested(w, 58, AffectedTopic, item);
		if (m.partitionCount !== 0) w.uint32(64).uint32(m.partitionCount);
	},
	read(r, end) {
		let kind = "";
		let summary = "";
		let cause = "";
		let sinceMs = void 0;
		let isSinceExact = false;
		const nodeIds = [];
		const topics = [];
		let partitionCount = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					kind = r.string();
					break;
				case 18:
					summary = r.string();
					break;
				case 26:
					cause = r.string();
					break;
				case 32:
					sinceMs = int64Read(r);
					break;
				case 40:
					isSinceExact = r.bool();
					break;
				case 48:
					nodeIds.push(r.int32());
					break;
				case 50:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) nodeIds.push(r.int32());
					break;
				case 58:
					topics.push(readNested(r, AffectedTopic));
					break;
				case 64:
					partitionCount = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			kind,
			summary,
			cause,
			sinceMs,
			isSinceExact,
			nodeIds,
			topics,
			partitionCount
		};
	}
});
const DescribeTrafficRequest = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const DescribeTrafficResponse = messageCodec({
	empty: () => ({
		startedMs: 0,
		timeMs: 0,
		replicationBytesIn: 0,
		replicationBytesOut: 0,
		topics: []
	}),
	write(w, m) {
		if (m.startedMs !== 0) int64Write(w.uint32(8), m.startedMs);
		if (m.timeMs !== 0) int64Write(w.uint32(16), m.timeMs);
		if (m.replicationBytesIn !== 0) int64Write(w.uint32(24), m.replicationBytesIn);
		if (m.replicationBytesOut !== 0) int64Write(w.uint32(32), m.replicationBytesOut);
		for (const item of m.topics) writeNested(w, 42, TopicTraffic, item);
	},
	read(r, end) {
		let startedMs = 0;
		let timeMs = 0;
		let replicationBytesIn = 0;
		let replicationBytesOut = 0;
		const topics = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					startedMs = int64Read(r);
					break;
				case 16:
					timeMs = int64Read(r);
					break;
				case 24:
					replicationBytesIn = int64Read(r);
					break;
				case 32:
					replicationBytesOut = int64Read(r);
					break;
				case 42:
					topics.push(readNested(r, TopicTraffic));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			startedMs,
			timeMs,
			replicationBytesIn,
			replicationBytesOut,
			topics
		};
	}
});
const TopicTraffic = messageCodec({
	empty: () => ({
		topic: "",
		bytesIn: 0,
		bytesOut: 0,
		recordsIn: 0,
		recordsOut: 0
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.bytesIn !== 0) int64Write(w.uint32(16), m.bytesIn);
		if (m.bytesOut !== 0) int64Write(w.uint32(24), m.bytesOut);
		if (m.recordsIn !== 0) int64Write(w.uint32(32), m.recordsIn);
		if (m.recordsOut !== 0) int64Write(w.uint32(40), m.recordsOut);
	},
	read(r, end) {
		let topic = "";
		let bytesIn = 0;
		let bytesOut = 0;
		let recordsIn = 0;
		let recordsOut = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					bytesIn = int64Read(r);
					break;
				case 24:
					bytesOut = int64Read(r);
					break;
				case 32:
					recordsIn = int64Read(r);
					break;
				case 40:
					recordsOut = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			bytesIn,
			bytesOut,
			recordsIn,
			recordsOut
		};
	}
});
const ListRecordTimesRequest = messageCodec({
	empty: () => ({ positions: [] }),
	write(w, m) {
		for (const item of m.positions) writeNested(w, 10, RecordPosition, item);
	},
	read(r, end) {
		const positions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					positions.push(readNested(r, RecordPosition));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { positions };
	}
});
const RecordPosition = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		offset: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let offset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					offset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			offset
		};
	}
});
const ListRecordTimesResponse = messageCodec({
	empty: () => ({ timestamps: [] }),
	write(w, m) {
		if (m.timestamps.length > 0) {
			w.uint32(10).fork();
			for (const item of m.timestamps) int64Write(w, item);
			w.ldelim();
		}
	},
	read(r, end) {
		const timestamps = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					timestamps.push(int64Read(r));
					break;
				case 10:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) timestamps.push(int64Read(r));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { timestamps };
	}
});
const EndTransactionRequest = messageCodec({
	empty: () => ({
		transactionalId: "",
		producerId: 0,
		producerEpoch: 0,
		committed: false
	}),
	write(w, m) {
		if (m.transactionalId !== "") w.uint32(10).string(m.transactionalId);
		if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(24).int32(m.producerEpoch);
		if (m.committed !== false) w.uint32(32).bool(m.committed);
	},
	read(r, end) {
		let transactionalId = "";
		let producerId = 0;
		let producerEpoch = 0;
		let committed = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					transactionalId = r.string();
					break;
				case 16:
					producerId = int64Read(r);
					break;
				case 24:
					producerEpoch = r.int32();
					break;
				case 32:
					committed = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			transactionalId,
			producerId,
			producerEpoch,
			committed
		};
	}
});
const EndTransactionResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		message: "",
		producerId: 0,
		producerEpoch: 0
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.message !== "") w.uint32(18).string(m.message);
		if (m.producerId !== 0) int64Write(w.uint32(24), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(32).int32(m.producerEpoch);
	},
	read(r, end) {
		let errorCode = 0;
		let message = "";
		let producerId = 0;
		let producerEpoch = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				case 24:
					producerId = int64Read(r);
					break;
				case 32:
					producerEpoch = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			message,
			producerId,
			producerEpoch
		};
	}
});
const CommitTransactionOffsetsRequest = messageCodec({
	empty: () => ({
		transactionalId: "",
		producerId: 0,
		producerEpoch: 0,
		groupId: "",
		memberId: "",
		instanceId: "",
		generation: 0,
		offsets: []
	}),
	write(w, m) {
		if (m.transactionalId !== "") w.uint32(10).string(m.transactionalId);
		if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(24).int32(m.producerEpoch);
		if (m.groupId !== "") w.uint32(34).string(m.groupId);
		if (m.memberId !== "") w.uint32(42).string(m.memberId);
		if (m.instanceId !== "") w.uint32(50).string(m.instanceId);
		if (m.generation !== 0) w.uint32(56).int32(m.generation);
		for (const item of m.offsets) writeNested(w, 66, OffsetToCommit, item);
	},
	read(r, end) {
		let transactionalId = "";
		let producerId = 0;
		let producerEpoch = 0;
		let groupId = "";
		let memberId = "";
		let instanceId = "";
		let generation = 0;
		const offsets = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					transactionalId = r.string();
					break;
				case 16:
					producerId = int64Read(r);
					break;
				case 24:
					producerEpoch = r.int32();
					break;
				case 34:
					groupId = r.string();
					break;
				case 42:
					memberId = r.string();
					break;
				case 50:
					instanceId = r.string();
					break;
				case 56:
					generation = r.int32();
					break;
				case 66:
					offsets.push(readNested(r, OffsetToCommit));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			transactionalId,
			producerId,
			producerEpoch,
			groupId,
			memberId,
			instanceId,
			generation,
			offsets
		};
	}
});
const CommitTransactionOffsetsResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		offsetErrorCodes: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.offsetErrorCodes.length > 0) {
			w.uint32(18).fork();
			for (const item of m.offsetErrorCodes) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let errorCode = 0;
		const offsetErrorCodes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 16:
					offsetErrorCodes.push(r.int32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) offsetErrorCodes.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			offsetErrorCodes
		};
	}
});
const ListTransactionsRequest = messageCodec({
	empty: () => ({
		states: [],
		producerIds: [],
		runningLongerThanMs: 0,
		transactionalIdPattern: ""
	}),
	write(w, m) {
		for (const item of m.states) w.uint32(10).string(item);
		if (m.producerIds.length > 0) {
			w.uint32(18).fork();
			for (const item of m.producerIds) int64Write(w, item);
			w.ldelim();
		}
		if (m.runningLongerThanMs !== 0) int64Write(w.uint32(24), m.runningLongerThanMs);
		if (m.transactionalIdPattern !== "") w.uint32(34).string(m.transactionalIdPattern);
	},
	read(r, end) {
		const states = [];
		const producerIds = [];
		let runningLongerThanMs = 0;
		let transactionalIdPattern = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					states.push(r.string());
					break;
				case 16:
					producerIds.push(int64Read(r));
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) producerIds.push(int64Read(r));
					break;
				case 24:
					runningLongerThanMs = int64Read(r);
					break;
				case 34:
					transactionalIdPattern = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			states,
			producerIds,
			runningLongerThanMs,
			transactionalIdPattern
		};
	}
});
const ListTransactionsResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		transactions: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		for (const item of m.transactions) writeNested(w, 18, TransactionListing, item);
	},
	read(r, end) {
		let errorCode = 0;
		const transactions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					transactions.push(readNested(r, TransactionListing));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			transactions
		};
	}
});
const TransactionListing = messageCodec({
	empty: () => ({
		transactionalId: "",
		producerId: 0,
		state: ""
	}),
	write(w, m) {
		if (m.transactionalId !== "") w.uint32(10).string(m.transactionalId);
		if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
		if (m.state !== "") w.uint32(26).string(m.state);
	},
	read(r, end) {
		let transactionalId = "";
		let producerId = 0;
		let state = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					transactionalId = r.string();
					break;
				case 16:
					producerId = int64Read(r);
					break;
				case 26:
					state = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			transactionalId,
			producerId,
			state
		};
	}
});
const DescribeTransactionRequest = messageCodec({
	empty: () => ({ transactionalId: "" }),
	write(w, m) {
		if (m.transactionalId !== "") w.uint32(10).string(m.transactionalId);
	},
	read(r, end) {
		let transactionalId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					transactionalId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { transactionalId };
	}
});
const DescribeTransactionResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		state: "",
		producerId: 0,
		producerEpoch: 0,
		timeoutMs: 0,
		startedMs: 0,
		partitions: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.state !== "") w.uint32(18).string(m.state);
		if (m.producerId !== 0) int64Write(w.uint32(24), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(32).int32(m.producerEpoch);
		if (m.timeoutMs !== 0) w.uint32(40).uint32(m.timeoutMs);
		if (m.startedMs !== 0) int64Write(w.uint32(48), m.startedMs);
		for (const item of m.partitions) writeNested(w, 58, TransactionPartition, item);
	},
	read(r, end) {
		let errorCode = 0;
		let state = "";
		let producerId = 0;
		let producerEpoch = 0;
		let timeoutMs = 0;
		let startedMs = 0;
		const partitions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					state = r.string();
					break;
				case 24:
					producerId = int64Read(r);
					break;
				case 32:
					producerEpoch = r.int32();
					break;
				case 40:
					timeoutMs = r.uint32();
					break;
				case 48:
					startedMs = int64Read(r);
					break;
				case 58:
					partitions.push(readNested(r, TransactionPartition));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			state,
			producerId,
			producerEpoch,
			timeoutMs,
			startedMs,
			partitions
		};
	}
});
const TransactionPartition = messageCodec({
	empty: () => ({
		topic: "",
		partition: 0
	}),
	write(w, m) {
		if (m.topic !== "") w.uint32(10).string(m.topic);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
	},
	read(r, end) {
		let topic = "";
		let partition = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topic = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topic,
			partition
		};
	}
});
const AbortTransactionRequest = messageCodec({
	empty: () => ({ transactionalId: "" }),
	write(w, m) {
		if (m.transactionalId !== "") w.uint32(10).string(m.transactionalId);
	},
	read(r, end) {
		let transactionalId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					transactionalId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { transactionalId };
	}
});
const AbortTransactionResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		message: ""
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.message !== "") w.uint32(18).string(m.message);
	},
	read(r, end) {
		let errorCode = 0;
		let message = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			message
		};
	}
});
const DescribeProducersRequest = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition
		};
	}
});
const DescribeProducersResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		producers: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		for (const item of m.producers) writeNested(w, 18, ProducerInfo, item);
	},
	read(r, end) {
		let errorCode = 0;
		const producers = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					producers.push(readNested(r, ProducerInfo));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			producers
		};
	}
});
const ProducerInfo = messageCodec({
	empty: () => ({
		producerId: 0,
		producerEpoch: 0,
		lastSequence: 0,
		lastTimestamp: 0,
		coordinatorEpoch: 0,
		transactionStartOffset: 0
	}),
	write(w, m) {
		if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(16).int32(m.producerEpoch);
		if (m.lastSequence !== 0) w.uint32(24).int32(m.lastSequence);
		if (m.lastTimestamp !== 0) int64Write(w.uint32(32), m.lastTimestamp);
		if (m.coordinatorEpoch !== 0) w.uint32(40).int32(m.coordinatorEpoch);
		if (m.transactionStartOffset !== 0) int64Write(w.uint32(48), m.transactionStartOffset);
	},
	read(r, end) {
		let producerId = 0;
		let producerEpoch = 0;
		let lastSequence = 0;
		let lastTimestamp = 0;
		let coordinatorEpoch = 0;
		let transactionStartOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					producerId = int64Read(r);
					break;
				case 16:
					producerEpoch = r.int32();
					break;
				case 24:
					lastSequence = r.int32();
					break;
				case 32:
					lastTimestamp = int64Read(r);
					break;
				case 40:
					coordinatorEpoch = r.int32();
					break;
				case 48:
					transactionStartOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			producerId,
			producerEpoch,
			lastSequence,
			lastTimestamp,
			coordinatorEpoch,
			transactionStartOffset
		};
	}
});
messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition
		};
	}
});
messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		expectedEnd: 0,
		records: NO_BYTES$4,
		logStartOffset: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.expectedEnd !== 0) int64Write(w.uint32(24), m.expectedEnd);
		if (m.records.length > 0) w.uint32(34).bytes(m.records);
		if (m.logStartOffset !== 0) int64Write(w.uint32(40), m.logStartOffset);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let expectedEnd = 0;
		let records = NO_BYTES$4;
		let logStartOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					expectedEnd = int64Read(r);
					break;
				case 34:
					records = r.bytes();
					break;
				case 40:
					logStartOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			expectedEnd,
			records,
			logStartOffset
		};
	}
});
messageCodec({
	empty: () => ({
		errorCode: 0,
		message: "",
		currentLeader: void 0,
		logStartOffset: 0,
		endOffset: 0,
		state: "",
		lastBatch: void 0,
		openTransactions: 0
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.message !== "") w.uint32(18).string(m.message);
		if (m.currentLeader !== void 0) writeNested(w, 26, CurrentLeader, m.currentLeader);
		if (m.logStartOffset !== 0) int64Write(w.uint32(32), m.logStartOffset);
		if (m.endOffset !== 0) int64Write(w.uint32(40), m.endOffset);
		if (m.state !== "") w.uint32(50).string(m.state);
		if (m.lastBatch !== void 0) writeNested(w, 58, BatchIdentity, m.lastBatch);
		if (m.openTransactions !== 0) w.uint32(64).uint32(m.openTransactions);
	},
	read(r, end) {
		let errorCode = 0;
		let message = "";
		let currentLeader = void 0;
		let logStartOffset = 0;
		let endOffset = 0;
		let state = "";
		let lastBatch = void 0;
		let openTransactions = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				case 26:
					currentLeader = readNested(r, CurrentLeader);
					break;
				case 32:
					logStartOffset = int64Read(r);
					break;
				case 40:
					endOffset = int64Read(r);
					break;
				case 50:
					state = r.string();
					break;
				case 58:
					lastBatch = readNested(r, BatchIdentity);
					break;
				case 64:
					openTransactions = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			message,
			currentLeader,
			logStartOffset,
			endOffset,
			state,
			lastBatch,
			openTransactions
		};
	}
});
const BatchIdentity = messageCodec({
	empty: () => ({
		baseOffset: 0,
		lastOffsetDelta: 0,
		crc: 0,
		attributes: 0,
		recordCount: 0,
		maxTimestamp: 0,
		producerId: 0,
		producerEpoch: 0,
		baseSequence: 0
	}),
	write(w, m) {
		if (m.baseOffset !== 0) int64Write(w.uint32(8), m.baseOffset);
		if (m.lastOffsetDelta !== 0) w.uint32(16).int32(m.lastOffsetDelta);
		if (m.crc !== 0) w.uint32(24).uint32(m.crc);
		if (m.attributes !== 0) w.uint32(32).int32(m.attributes);
		if (m.recordCount !== 0) w.uint32(40).int32(m.recordCount);
		if (m.maxTimestamp !== 0) w.uint32(49).double(m.maxTimestamp);
		if (m.producerId !== 0) int64Write(w.uint32(56), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(64).int32(m.producerEpoch);
		if (m.baseSequence !== 0) w.uint32(72).int32(m.baseSequence);
	},
	read(r, end) {
		let baseOffset = 0;
		let lastOffsetDelta = 0;
		let crc = 0;
		let attributes = 0;
		let recordCount = 0;
		let maxTimestamp = 0;
		let producerId = 0;
		let producerEpoch = 0;
		let baseSequence = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					baseOffset = int64Read(r);
					break;
				case 16:
					lastOffsetDelta = r.int32();
					break;
				case 24:
					crc = r.uint32();
					break;
				case 32:
					attributes = r.int32();
					break;
				case 40:
					recordCount = r.int32();
					break;
				case 49:
					maxTimestamp = r.double();
					break;
				case 56:
					producerId = int64Read(r);
					break;
				case 64:
					producerEpoch = r.int32();
					break;
				case 72:
					baseSequence = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			baseOffset,
			lastOffsetDelta,
			crc,
			attributes,
			recordCount,
			maxTimestamp,
			producerId,
			producerEpoch,
			baseSequence
		};
	}
});
const ShareRequest = messageCodec({
	empty: () => ({
		subscribe: [],
		unsubscribe: [],
		credit: [],
		acknowledgements: [],
		limit: void 0
	}),
	write(w, m) {
		for (const item of m.subscribe) writeNested(w, 10, ShareSubscribe, item);
		if (m.unsubscribe.length > 0) {
			w.uint32(18).fork();
			for (const item of m.unsubscribe) w.uint32(item);
			w.ldelim();
		}
		for (const item of m.credit) writeNested(w, 26, ShareCredit, item);
		for (const item of m.acknowledgements) writeNested(w, 34, ShareAcknowledgement, item);
		if (m.limit !== void 0) writeNested(w, 42, ShareLimit, m.limit);
	},
	read(r, end) {
		const subscribe = [];
		const unsubscribe = [];
		const credit = [];
		const acknowledgements = [];
		let limit = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					subscribe.push(readNested(r, ShareSubscribe));
					break;
				case 16:
					unsubscribe.push(r.uint32());
					break;
				case 18:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) unsubscribe.push(r.uint32());
					break;
				case 26:
					credit.push(readNested(r, ShareCredit));
					break;
				case 34:
					acknowledgements.push(readNested(r, ShareAcknowledgement));
					break;
				case 42:
					limit = readNested(r, ShareLimit);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subscribe,
			unsubscribe,
			credit,
			acknowledgements,
			limit
		};
	}
});
const ShareLimit = messageCodec({
	empty: () => ({ records: 0 }),
	write(w, m) {
		if (m.records !== 0) int64Write(w.uint32(8), m.records);
	},
	read(r, end) {
		let records = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					records = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { records };
	}
});
const ShareSubscribe = messageCodec({
	empty: () => ({
		subscription: 0,
		groupId: "",
		topicId: "",
		partition: 0,
		creditRecords: 0
	}),
	write(w, m) {
		if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
		if (m.groupId !== "") w.uint32(18).string(m.groupId);
		if (m.topicId !== "") w.uint32(26).string(m.topicId);
		if (m.partition !== 0) w.uint32(32).int32(m.partition);
		if (m.creditRecords !== 0) w.uint32(40).uint32(m.creditRecords);
	},
	read(r, end) {
		let subscription = 0;
		let groupId = "";
		let topicId = "";
		let partition = 0;
		let creditRecords = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					subscription = r.uint32();
					break;
				case 18:
					groupId = r.string();
					break;
				case 26:
					topicId = r.string();
					break;
				case 32:
					partition = r.int32();
					break;
				case 40:
					creditRecords = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subscription,
			groupId,
			topicId,
			partition,
			creditRecords
		};
	}
});
const ShareCredit = messageCodec({
	empty: () => ({
		subscription: 0,
		records: 0
	}),
	write(w, m) {
		if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
		if (m.records !== 0) w.uint32(16).uint32(m.records);
	},
	read(r, end) {
		let subscription = 0;
		let records = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					subscription = r.uint32();
					break;
				case 16:
					records = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subscription,
			records
		};
	}
});
const ShareAcknowledgement = messageCodec({
	empty: () => ({
		correlation: 0,
		subscription: 0,
		firstOffset: 0,
		endOffset: 0,
		outcome: shareOutcomeCodec.empty,
		delayMs: 0
	}),
	write(w, m) {
		if (m.correlation !== 0) w.uint32(8).uint32(m.correlation);
		if (m.subscription !== 0) w.uint32(16).uint32(m.subscription);
		if (m.firstOffset !== 0) int64Write(w.uint32(24), m.firstOffset);
		if (m.endOffset !== 0) int64Write(w.uint32(32), m.endOffset);
		if (m.outcome !== shareOutcomeCodec.empty) w.uint32(40).int32(shareOutcomeCodec.number(m.outcome));
		if (m.delayMs !== 0) int64Write(w.uint32(48), m.delayMs);
	},
	read(r, end) {
		let correlation = 0;
		let subscription = 0;
		let firstOffset = 0;
		let endOffset = 0;
		let outcome = shareOutcomeCodec.empty;
		let delayMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					correlation = r.uint32();
					break;
				case 16:
					subscription = r.uint32();
					break;
				case 24:
					firstOffset = int64Read(r);
					break;
				case 32:
					endOffset = int64Read(r);
					break;
				case 40:
					outcome = shareOutcomeCodec.name(r.int32());
					break;
				case 48:
					delayMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			correlation,
			subscription,
			firstOffset,
			endOffset,
			outcome,
			delayMs
		};
	}
});
const ShareResponse = messageCodec({
	empty: () => ({
		pushes: [],
		results: []
	}),
	write(w, m) {
		for (const item of m.pushes) writeNested(w, 10, SharePush, item);
		for (const item of m.results) writeNested(w, 18, ShareResult, item);
	},
	read(r, end) {
		const pushes = [];
		const results = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					pushes.push(readNested(r, SharePush));
					break;
				case 18:
					results.push(readNested(r, ShareResult));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			pushes,
			results
		};
	}
});
const SharePush = messageCodec({
	empty: () => ({
		subscription: 0,
		records: NO_BYTES$4,
		acquired: [],
		lockMs: 0,
		errorCode: 0,
		message: "",
		currentLeader: void 0
	}),
	write(w, m) {
		if (m.subscription !== 0) w.uint32(8).uint32(m.subscription);
		if (m.records.length > 0) w.uint32(18).bytes(m.records);
		for (const item of m.acquired) writeNested(w, 26, SharedRecords, item);
		if (m.lockMs !== 0) w.uint32(32).int32(m.lockMs);
		if (m.errorCode !== 0) w.uint32(40).int32(m.errorCode);
		if (m.message !== "") w.uint32(50).string(m.message);
		if (m.currentLeader !== void 0) writeNested(w, 58, CurrentLeader, m.currentLeader);
	},
	read(r, end) {
		let subscription = 0;
		let records = NO_BYTES$4;
		const acquired = [];
		let lockMs = 0;
		let errorCode = 0;
		let message = "";
		let currentLeader = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					subscription = r.uint32();
					break;
				case 18:
					records = r.bytes();
					break;
				case 26:
					acquired.push(readNested(r, SharedRecords));
					break;
				case 32:
					lockMs = r.int32();
					break;
				case 40:
					errorCode = r.int32();
					break;
				case 50:
					message = r.string();
					break;
				case 58:
					currentLeader = readNested(r, CurrentLeader);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			subscription,
			records,
			acquired,
			lockMs,
			errorCode,
			message,
			currentLeader
		};
	}
});
const SharedRecords = messageCodec({
	empty: () => ({
		firstOffset: 0,
		endOffset: 0,
		deliveryCount: 0
	}),
	write(w, m) {
		if (m.firstOffset !== 0) int64Write(w.uint32(8), m.firstOffset);
		if (m.endOffset !== 0) int64Write(w.uint32(16), m.endOffset);
		if (m.deliveryCount !== 0) w.uint32(24).int32(m.deliveryCount);
	},
	read(r, end) {
		let firstOffset = 0;
		let endOffset = 0;
		let deliveryCount = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					firstOffset = int64Read(r);
					break;
				case 16:
					endOffset = int64Read(r);
					break;
				case 24:
					deliveryCount = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			firstOffset,
			endOffset,
			deliveryCount
		};
	}
});
const ShareResult = messageCodec({
	empty: () => ({
		correlation: 0,
		errorCode: 0
	}),
	write(w, m) {
		if (m.correlation !== 0) w.uint32(8).uint32(m.correlation);
		if (m.errorCode !== 0) w.uint32(16).int32(m.errorCode);
	},
	read(r, end) {
		let correlation = 0;
		let errorCode = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					correlation = r.uint32();
					break;
				case 16:
					errorCode = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			correlation,
			errorCode
		};
	}
});
const ApiService = {
	produce: {
		kind: "stream",
		path: "/moldau.api.v1.Api/Produce",
		request: ProduceRequest,
		response: ProduceResponse
	},
	fetch: {
		kind: "stream",
		path: "/moldau.api.v1.Api/Fetch",
		request: FetchRequest,
		response: FetchResponse
	},
	listOffsets: {
		kind: "unary",
		path: "/moldau.api.v1.Api/ListOffsets",
		request: ListOffsetsRequest,
		response: ListOffsetsResponse
	},
	deleteRecords: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DeleteRecords",
		request: DeleteRecordsRequest,
		response: DeleteRecordsResponse
	},
	initProducerId: {
		kind: "unary",
		path: "/moldau.api.v1.Api/InitProducerId",
		request: InitProducerIdRequest,
		response: InitProducerIdResponse
	},
	metadata: {
		kind: "unary",
		path: "/moldau.api.v1.Api/Metadata",
		request: MetadataRequest,
		response: MetadataResponse
	},
	describeConfigs: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeConfigs",
		request: DescribeConfigsRequest,
		response: DescribeConfigsResponse
	},
	describeClientQuotas: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeClientQuotas",
		request: DescribeClientQuotasRequest,
		response: DescribeClientQuotasResponse
	},
	describeScramCredentials: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeScramCredentials",
		request: DescribeScramCredentialsRequest,
		response: DescribeScramCredentialsResponse
	},
	describeLogDirs: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeLogDirs",
		request: DescribeLogDirsRequest,
		response: DescribeLogDirsResponse
	},
	replaceLogDir: {
		kind: "unary",
		path: "/moldau.api.v1.Api/ReplaceLogDir",
		request: ReplaceLogDirRequest,
		response: ReplaceLogDirResponse
	},
	describeQuorum: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeQuorum",
		request: DescribeQuorumRequest,
		response: DescribeQuorumResponse
	},
	describeAcls: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeAcls",
		request: AclFilter,
		response: DescribeAclsResponse
	},
	checkAccess: {
		kind: "unary",
		path: "/moldau.api.v1.Api/CheckAccess",
		request: CheckAccessRequest,
		response: CheckAccessResponse
	},
	describeEvents: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeEvents",
		request: DescribeEventsRequest,
		response: DescribeEventsResponse
	},
	describeProblems: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeProblems",
		request: DescribeProblemsRequest,
		response: DescribeProblemsResponse
	},
	describeTraffic: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeTraffic",
		request: DescribeTrafficRequest,
		response: DescribeTrafficResponse
	},
	listRecordTimes: {
		kind: "unary",
		path: "/moldau.api.v1.Api/ListRecordTimes",
		request: ListRecordTimesRequest,
		response: ListRecordTimesResponse
	},
	createTopics: {
		kind: "unary",
		path: "/moldau.api.v1.Api/CreateTopics",
		request: CreateTopicsRequest,
		response: CreateTopicsResponse
	},
	deleteTopics: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DeleteTopics",
		request: DeleteTopicsRequest,
		response: DeleteTopicsResponse
	},
	createPartitions: {
		kind: "unary",
		path: "/moldau.api.v1.Api/CreatePartitions",
		request: CreatePartitionsRequest,
		response: CreatePartitionsResponse
	},
	alterConfigs: {
		kind: "unary",
		path: "/moldau.api.v1.Api/AlterConfigs",
		request: AlterConfigsRequest,
		response: AlterConfigsResponse
	},
	alterPartitionReassignments: {
		kind: "unary",
		path: "/moldau.api.v1.Api/AlterPartitionReassignments",
		request: AlterPartitionReassignmentsRequest,
		response: AlterPartitionReassignmentsResponse
	},
	alterClientQuotas: {
		kind: "unary",
		path: "/moldau.api.v1.Api/AlterClientQuotas",
		request: AlterClientQuotasRequest,
		response: AlterClientQuotasResponse
	},
	alterScramCredentials: {
		kind: "unary",
		path: "/moldau.api.v1.Api/AlterScramCredentials",
		request: AlterScramCredentialsRequest,
		response: AlterScramCredentialsResponse
	},
	electLeaders: {
		kind: "unary",
		path: "/moldau.api.v1.Api/ElectLeaders",
		request: ElectLeadersRequest,
		response: ElectLeadersResponse
	},
	updateFeatures: {
		kind: "unary",
		path: "/moldau.api.v1.Api/UpdateFeatures",
		request: UpdateFeaturesRequest,
		response: UpdateFeaturesResponse
	},
	unregisterBroker: {
		kind: "unary",
		path: "/moldau.api.v1.Api/UnregisterBroker",
		request: UnregisterBrokerRequest,
		response: UnregisterBrokerResponse
	},
	mayStop: {
		kind: "unary",
		path: "/moldau.api.v1.Api/MayStop",
		request: MayStopRequest,
		response: MayStopResponse
	},
	addVoter: {
		kind: "unary",
		path: "/moldau.api.v1.Api/AddVoter",
		request: AddVoterRequest,
		response: AddVoterResponse
	},
	removeVoter: {
		kind: "unary",
		path: "/moldau.api.v1.Api/RemoveVoter",
		request: RemoveVoterRequest,
		response: RemoveVoterResponse
	},
	createAcls: {
		kind: "unary",
		path: "/moldau.api.v1.Api/CreateAcls",
		request: CreateAclsRequest,
		response: CreateAclsResponse
	},
	deleteAcls: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DeleteAcls",
		request: DeleteAclsRequest,
		response: DeleteAclsResponse
	},
	findCoordinator: {
		kind: "unary",
		path: "/moldau.api.v1.Api/FindCoordinator",
		request: FindCoordinatorRequest,
		response: FindCoordinatorResponse
	},
	joinGroup: {
		kind: "unary",
		path: "/moldau.api.v1.Api/JoinGroup",
		request: JoinGroupRequest,
		response: JoinGroupResponse
	},
	syncGroup: {
		kind: "unary",
		path: "/moldau.api.v1.Api/SyncGroup",
		request: SyncGroupRequest,
		response: SyncGroupResponse
	},
	groupHeartbeat: {
		kind: "unary",
		path: "/moldau.api.v1.Api/GroupHeartbeat",
		request: GroupHeartbeatRequest,
		response: GroupHeartbeatResponse
	},
	leaveGroup: {
		kind: "unary",
		path: "/moldau.api.v1.Api/LeaveGroup",
		request: LeaveGroupRequest,
		response: LeaveGroupResponse
	},
	commitOffsets: {
		kind: "unary",
		path: "/moldau.api.v1.Api/CommitOffsets",
		request: CommitOffsetsRequest,
		response: CommitOffsetsResponse
	},
	fetchOffsets: {
		kind: "unary",
		path: "/moldau.api.v1.Api/FetchOffsets",
		request: FetchOffsetsRequest,
		response: FetchOffsetsResponse
	},
	deleteOffsets: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DeleteOffsets",
		request: DeleteOffsetsRequest,
		response: DeleteOffsetsResponse
	},
	describeGroup: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeGroup",
		request: DescribeGroupRequest,
		response: DescribeGroupResponse
	},
	describeGroups: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeGroups",
		request: DescribeGroupsRequest,
		response: DescribeGroupsResponse
	},
	deleteGroup: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DeleteGroup",
		request: DeleteGroupRequest,
		response: DeleteGroupResponse
	},
	consumerGroupHeartbeat: {
		kind: "unary",
		path: "/moldau.api.v1.Api/ConsumerGroupHeartbeat",
		request: ConsumerGroupHeartbeatRequest,
		response: ConsumerGroupHeartbeatResponse
	},
	listGroups: {
		kind: "unary",
		path: "/moldau.api.v1.Api/ListGroups",
		request: ListGroupsRequest,
		response: ListGroupsResponse
	},
	endTransaction: {
		kind: "unary",
		path: "/moldau.api.v1.Api/EndTransaction",
		request: EndTransactionRequest,
		response: EndTransactionResponse
	},
	describeTransaction: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeTransaction",
		request: DescribeTransactionRequest,
		response: DescribeTransactionResponse
	},
	abortTransaction: {
		kind: "unary",
		path: "/moldau.api.v1.Api/AbortTransaction",
		request: AbortTransactionRequest,
		response: AbortTransactionResponse
	},
	commitTransactionOffsets: {
		kind: "unary",
		path: "/moldau.api.v1.Api/CommitTransactionOffsets",
		request: CommitTransactionOffsetsRequest,
		response: CommitTransactionOffsetsResponse
	},
	listTransactions: {
		kind: "unary",
		path: "/moldau.api.v1.Api/ListTransactions",
		request: ListTransactionsRequest,
		response: ListTransactionsResponse
	},
	describeProducers: {
		kind: "unary",
		path: "/moldau.api.v1.Api/DescribeProducers",
		request: DescribeProducersRequest,
		response: DescribeProducersResponse
	}
};
const ShareApiService = { share: {
	kind: "stream",
	path: "/moldau.api.v1.ShareApi/Share",
	request: ShareRequest,
	response: ShareResponse
} };
// packages/foundation/proto/src/gen/coordination-v1.ts
const deliveryStateCodec = enumCodec([
	[0, "unspecified"],
	[1, "available"],
	[2, "acknowledged"],
	[3, "archiving"],
	[4, "archived"]
]);
const IdentifyRequest = messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
const IdentifyResponse = messageCodec({
	empty: () => ({ brokerId: 0 }),
	write(w, m) {
		if (m.brokerId !== 0) w.uint32(8).int32(m.brokerId);
	},
	read(r, end) {
		let brokerId = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					brokerId = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { brokerId };
	}
});
const AddPartitionsToTransactionRequest = messageCodec({
	empty: () => ({
		transactionalId: "",
		producerId: 0,
		producerEpoch: 0,
		partitions: [],
		verifyOnly: false
	}),
	write(w, m) {
		if (m.transactionalId !== "") w.uint32(10).string(m.transactionalId);
		if (m.producerId !== 0) int64Write(w.uint32(16), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(24).int32(m.producerEpoch);
		for (const item of m.partitions) writeNested(w, 34, PartitionById, item);
		if (m.verifyOnly !== false) w.uint32(40).bool(m.verifyOnly);
	},
	read(r, end) {
		let transactionalId = "";
		let producerId = 0;
		let producerEpoch = 0;
		const partitions = [];
		let verifyOnly = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					transactionalId = r.string();
					break;
				case 16:
					producerId = int64Read(r);
					break;
				case 24:
					producerEpoch = r.int32();
					break;
				case 34:
					partitions.push(readNested(r, PartitionById));
					break;
				case 40:
					verifyOnly = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			transactionalId,
			producerId,
			producerEpoch,
			partitions,
			verifyOnly
		};
	}
});
const PartitionById = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition
		};
	}
});
const AddPartitionsToTransactionResponse = messageCodec({
	empty: () => ({
		errorCode: 0,
		message: "",
		partitionErrorCodes: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.message !== "") w.uint32(18).string(m.message);
		if (m.partitionErrorCodes.length > 0) {
			w.uint32(26).fork();
			for (const item of m.partitionErrorCodes) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let errorCode = 0;
		let message = "";
		const partitionErrorCodes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					message = r.string();
					break;
				case 24:
					partitionErrorCodes.push(r.int32());
					break;
				case 26:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) partitionErrorCodes.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			message,
			partitionErrorCodes
		};
	}
});
const WriteTransactionMarkersRequest = messageCodec({
	empty: () => ({ markers: [] }),
	write(w, m) {
		for (const item of m.markers) writeNested(w, 10, TransactionMarkers, item);
	},
	read(r, end) {
		const markers = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					markers.push(readNested(r, TransactionMarkers));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { markers };
	}
});
const TransactionMarkers = messageCodec({
	empty: () => ({
		producerId: 0,
		producerEpoch: 0,
		coordinatorEpoch: 0,
		committed: false,
		partitions: [],
		keepsEpoch: false
	}),
	write(w, m) {
		if (m.producerId !== 0) int64Write(w.uint32(8), m.producerId);
		if (m.producerEpoch !== 0) w.uint32(16).int32(m.producerEpoch);
		if (m.coordinatorEpoch !== 0) w.uint32(24).int32(m.coordinatorEpoch);
		if (m.committed !== false) w.uint32(32).bool(m.committed);
		for (const item of m.partitions) writeNested(w, 42, PartitionById, item);
		if (m.keepsEpoch !== false) w.uint32(48).bool(m.keepsEpoch);
	},
	read(r, end) {
		let producerId = 0;
		let producerEpoch = 0;
		let coordinatorEpoch = 0;
		let committed = false;
		const partitions = [];
		let keepsEpoch = false;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					producerId = int64Read(r);
					break;
				case 16:
					producerEpoch = r.int32();
					break;
				case 24:
					coordinatorEpoch = r.int32();
					break;
				case 32:
					committed = r.bool();
					break;
				case 42:
					partitions.push(readNested(r, PartitionById));
					break;
				case 48:
					keepsEpoch = r.bool();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			producerId,
			producerEpoch,
			coordinatorEpoch,
			committed,
			partitions,
			keepsEpoch
		};
	}
});
const WriteTransactionMarkersResponse = messageCodec({
	empty: () => ({ results: [] }),
	write(w, m) {
		for (const item of m.results) writeNested(w, 10, TransactionMarkersResult, item);
	},
	read(r, end) {
		const results = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					results.push(readNested(r, TransactionMarkersResult));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { results };
	}
});
const TransactionMarkersResult = messageCodec({
	empty: () => ({ errorCodes: [] }),
	write(w, m) {
		if (m.errorCodes.length > 0) {
			w.uint32(10).fork();
			for (const item of m.errorCodes) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		const errorCodes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCodes.push(r.int32());
					break;
				case 10:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) errorCodes.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { errorCodes };
	}
});
messageCodec({
	empty: () => ({ partitions: [] }),
	write(w, m) {
		for (const item of m.partitions) writeNested(w, 10, LagPartition, item);
	},
	read(r, end) {
		const partitions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					partitions.push(readNested(r, LagPartition));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { partitions };
	}
});
const LagPartition = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition
		};
	}
});
messageCodec({
	empty: () => ({ offsets: [] }),
	write(w, m) {
		if (m.offsets.length > 0) {
			w.uint32(10).fork();
			for (const item of m.offsets) int64Write(w, item);
			w.ldelim();
		}
	},
	read(r, end) {
		const offsets = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					offsets.push(int64Read(r));
					break;
				case 10:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) offsets.push(int64Read(r));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { offsets };
	}
});
messageCodec({
	empty: () => ({ positions: [] }),
	write(w, m) {
		for (const item of m.positions) writeNested(w, 10, LagPosition, item);
	},
	read(r, end) {
		const positions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					positions.push(readNested(r, LagPosition));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { positions };
	}
});
const LagPosition = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		offset: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.offset !== 0) int64Write(w.uint32(24), m.offset);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let offset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					offset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			offset
		};
	}
});
messageCodec({
	empty: () => ({ timestamps: [] }),
	write(w, m) {
		if (m.timestamps.length > 0) {
			w.uint32(10).fork();
			for (const item of m.timestamps) int64Write(w, item);
			w.ldelim();
		}
	},
	read(r, end) {
		const timestamps = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					timestamps.push(int64Read(r));
					break;
				case 10:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) timestamps.push(int64Read(r));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { timestamps };
	}
});
messageCodec({
	empty: () => ({
		groupId: "",
		topicId: "",
		partition: 0,
		leaderEpoch: 0
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.topicId !== "") w.uint32(18).string(m.topicId);
		if (m.partition !== 0) w.uint32(24).int32(m.partition);
		if (m.leaderEpoch !== 0) w.uint32(32).int32(m.leaderEpoch);
	},
	read(r, end) {
		let groupId = "";
		let topicId = "";
		let partition = 0;
		let leaderEpoch = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					topicId = r.string();
					break;
				case 24:
					partition = r.int32();
					break;
				case 32:
					leaderEpoch = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			topicId,
			partition,
			leaderEpoch
		};
	}
});
messageCodec({
	empty: () => ({
		errorCode: 0,
		stateEpoch: 0,
		sequence: 0,
		startOffset: 0,
		batches: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		if (m.stateEpoch !== 0) w.uint32(16).int32(m.stateEpoch);
		if (m.sequence !== 0) int64Write(w.uint32(24), m.sequence);
		if (m.startOffset !== 0) int64Write(w.uint32(32), m.startOffset);
		for (const item of m.batches) writeNested(w, 42, ShareStateBatch, item);
	},
	read(r, end) {
		let errorCode = 0;
		let stateEpoch = 0;
		let sequence = 0;
		let startOffset = 0;
		const batches = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 16:
					stateEpoch = r.int32();
					break;
				case 24:
					sequence = int64Read(r);
					break;
				case 32:
					startOffset = int64Read(r);
					break;
				case 42:
					batches.push(readNested(r, ShareStateBatch));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			stateEpoch,
			sequence,
			startOffset,
			batches
		};
	}
});
const ShareStateBatch = messageCodec({
	empty: () => ({
		firstOffset: 0,
		endOffset: 0,
		state: deliveryStateCodec.empty,
		deliveryCount: 0,
		dueMs: 0
	}),
	write(w, m) {
		if (m.firstOffset !== 0) int64Write(w.uint32(8), m.firstOffset);
		if (m.endOffset !== 0) int64Write(w.uint32(16), m.endOffset);
		if (m.state !== deliveryStateCodec.empty) w.uint32(24).int32(deliveryStateCodec.number(m.state));
		if (m.deliveryCount !== 0) w.uint32(32).int32(m.deliveryCount);
		if (m.dueMs !== 0) int64Write(w.uint32(40), m.dueMs);
	},
	read(r, end) {
		let firstOffset = 0;
		let endOffset = 0;
		let state = deliveryStateCodec.empty;
		let deliveryCount = 0;
		let dueMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					firstOffset = int64Read(r);
					break;
				case 16:
					endOffset = int64Read(r);
					break;
				case 24:
					state = deliveryStateCodec.name(r.int32());
					break;
				case 32:
					deliveryCount = r.int32();
					break;
				case 40:
					dueMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			firstOffset,
			endOffset,
			state,
			deliveryCount,
			dueMs
		};
	}
});
messageCodec({
	empty: () => ({
		groupId: "",
		topicId: "",
		partition: 0,
		stateEpoch: 0,
		leaderEpoch: 0,
		sequence: 0,
		startOffset: 0,
		batches: []
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		if (m.topicId !== "") w.uint32(18).string(m.topicId);
		if (m.partition !== 0) w.uint32(24).int32(m.partition);
		if (m.stateEpoch !== 0) w.uint32(32).int32(m.stateEpoch);
		if (m.leaderEpoch !== 0) w.uint32(40).int32(m.leaderEpoch);
		if (m.sequence !== 0) int64Write(w.uint32(48), m.sequence);
		if (m.startOffset !== 0) int64Write(w.uint32(56), m.startOffset);
		for (const item of m.batches) writeNested(w, 66, ShareStateBatch, item);
	},
	read(r, end) {
		let groupId = "";
		let topicId = "";
		let partition = 0;
		let stateEpoch = 0;
		let leaderEpoch = 0;
		let sequence = 0;
		let startOffset = 0;
		const batches = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					topicId = r.string();
					break;
				case 24:
					partition = r.int32();
					break;
				case 32:
					stateEpoch = r.int32();
					break;
				case 40:
					leaderEpoch = r.int32();
					break;
				case 48:
					sequence = int64Read(r);
					break;
				case 56:
					startOffset = int64Read(r);
					break;
				case 66:
					batches.push(readNested(r, ShareStateBatch));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			topicId,
			partition,
			stateEpoch,
			leaderEpoch,
			sequence,
			startOffset,
			batches
		};
	}
});
messageCodec({
	empty: () => ({ errorCode: 0 }),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
	},
	read(r, end) {
		let errorCode = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { errorCode };
	}
});
messageCodec({
	empty: () => ({
		groupId: "",
		states: []
	}),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
		for (const item of m.states) writeNested(w, 18, ResetShareState, item);
	},
	read(r, end) {
		let groupId = "";
		const states = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				case 18:
					states.push(readNested(r, ResetShareState));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			groupId,
			states
		};
	}
});
const ResetShareState = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		startOffset: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.startOffset !== 0) int64Write(w.uint32(24), m.startOffset);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let startOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					startOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			startOffset
		};
	}
});
messageCodec({
	empty: () => ({ errorCodes: [] }),
	write(w, m) {
		if (m.errorCodes.length > 0) {
			w.uint32(10).fork();
			for (const item of m.errorCodes) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		const errorCodes = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCodes.push(r.int32());
					break;
				case 10:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) errorCodes.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { errorCodes };
	}
});
messageCodec({
	empty: () => ({ groupId: "" }),
	write(w, m) {
		if (m.groupId !== "") w.uint32(10).string(m.groupId);
	},
	read(r, end) {
		let groupId = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					groupId = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { groupId };
	}
});
messageCodec({
	empty: () => ({
		errorCode: 0,
		states: []
	}),
	write(w, m) {
		if (m.errorCode !== 0) w.uint32(8).int32(m.errorCode);
		for (const item of m.states) writeNested(w, 18, ShareStateSummary, item);
	},
	read(r, end) {
		let errorCode = 0;
		const states = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 8:
					errorCode = r.int32();
					break;
				case 18:
					states.push(readNested(r, ShareStateSummary));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			errorCode,
			states
		};
	}
});
const ShareStateSummary = messageCodec({
	empty: () => ({
		topicId: "",
		partition: 0,
		leaderEpoch: 0,
		startOffset: 0,
		completedCount: 0
	}),
	write(w, m) {
		if (m.topicId !== "") w.uint32(10).string(m.topicId);
		if (m.partition !== 0) w.uint32(16).int32(m.partition);
		if (m.leaderEpoch !== 0) w.uint32(24).int32(m.leaderEpoch);
		if (m.startOffset !== 0) int64Write(w.uint32(32), m.startOffset);
		if (m.completedCount !== 0) int64Write(w.uint32(40), m.completedCount);
	},
	read(r, end) {
		let topicId = "";
		let partition = 0;
		let leaderEpoch = 0;
		let startOffset = 0;
		let completedCount = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					topicId = r.string();
					break;
				case 16:
					partition = r.int32();
					break;
				case 24:
					leaderEpoch = r.int32();
					break;
				case 32:
					startOffset = int64Read(r);
					break;
				case 40:
					completedCount = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			topicId,
			partition,
			leaderEpoch,
			startOffset,
			completedCount
		};
	}
});
const RecordedEvent = messageCodec({
	empty: () => ({
		event: void 0,
		revision: 0,
		metadataOffset: 0
	}),
	write(w, m) {
		if (m.event !== void 0) writeNested(w, 10, ClusterEvent, m.event);
		if (m.revision !== 0) w.uint32(16).uint32(m.revision);
		if (m.metadataOffset !== 0) int64Write(w.uint32(24), m.metadataOffset);
	},
	read(r, end) {
		let event = void 0;
		let revision = 0;
		let metadataOffset = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					event = readNested(r, ClusterEvent);
					break;
				case 16:
					revision = r.uint32();
					break;
				case 24:
					metadataOffset = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			event,
			revision,
			metadataOffset
		};
	}
});
const DroppedEvents = messageCodec({
	empty: () => ({
		kind: "",
		untilMs: 0
	}),
	write(w, m) {
		if (m.kind !== "") w.uint32(10).string(m.kind);
		if (m.untilMs !== 0) int64Write(w.uint32(16), m.untilMs);
	},
	read(r, end) {
		let kind = "";
		let untilMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					kind = r.string();
					break;
				case 16:
					untilMs = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			kind,
			untilMs
		};
	}
});
const EventCopies = messageCodec({
	empty: () => ({
		events: [],
		dropped: []
	}),
	write(w, m) {
		for (const item of m.events) writeNested(w, 10, RecordedEvent, item);
		for (const item of m.dropped) writeNested(w, 18, DroppedEvents, item);
	},
	read(r, end) {
		const events = [];
		const dropped = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					events.push(readNested(r, RecordedEvent));
					break;
				case 18:
					dropped.push(readNested(r, DroppedEvents));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			events,
			dropped
		};
	}
});
const EventCursor = messageCodec({
	empty: () => ({
		run: "",
		sequence: 0
	}),
	write(w, m) {
		if (m.run !== "") w.uint32(10).string(m.run);
		if (m.sequence !== 0) int64Write(w.uint32(16), m.sequence);
	},
	read(r, end) {
		let run = "";
		let sequence = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					run = r.string();
					break;
				case 16:
					sequence = int64Read(r);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			run,
			sequence
		};
	}
});
messageCodec({
	empty: () => ({
		after: void 0,
		ownOnly: false,
		waitMs: 0
	}),
	write(w, m) {
		if (m.after !== void 0) writeNested(w, 10, EventCursor, m.after);
		if (m.ownOnly !== false) w.uint32(16).bool(m.ownOnly);
		if (m.waitMs !== 0) w.uint32(24).uint32(m.waitMs);
	},
	read(r, end) {
		let after = void 0;
		let ownOnly = false;
		let waitMs = 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					after = readNested(r, EventCursor);
					break;
				case 16:
					ownOnly = r.bool();
					break;
				case 24:
					waitMs = r.uint32();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			after,
			ownOnly,
			waitMs
		};
	}
});
messageCodec({
	empty: () => ({
		copies: void 0,
		next: void 0,
		hasMore: false,
		problems: []
	}),
	write(w, m) {
		if (m.copies !== void 0) writeNested(w, 10, EventCopies, m.copies);
		if (m.next !== void 0) writeNested(w, 18, EventCursor, m.next);
		if (m.hasMore !== false) w.uint32(24).bool(m.hasMore);
		for (const item of m.problems) writeNested(w, 34, ClusterProblem, item);
	},
	read(r, end) {
		let copies = void 0;
		let next = void 0;
		let hasMore = false;
		const problems = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					copies = readNested(r, EventCopies);
					break;
				case 18:
					next = readNested(r, EventCursor);
					break;
				case 24:
					hasMore = r.bool();
					break;
				case 34:
					problems.push(readNested(r, ClusterProblem));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			copies,
			next,
			hasMore,
			problems
		};
	}
});
messageCodec({
	empty: () => ({ copies: void 0 }),
	write(w, m) {
		if (m.copies !== void 0) writeNested(w, 10, EventCopies, m.copies);
	},
	read(r, end) {
		let copies = void 0;
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					copies = readNested(r, EventCopies);
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { copies };
	}
});
messageCodec({
	empty: () => ({ run: "" }),
	write(w, m) {
		if (m.run !== "") w.uint32(10).string(m.run);
	},
	read(r, end) {
		let run = "";
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					run = r.string();
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { run };
	}
});
messageCodec({
	empty: () => ({}),
	write() {},
	read(r, end) {
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				default: r.skipType(tag & 7);
			}
		}
		return {};
	}
});
messageCodec({
	empty: () => ({ starts: [] }),
	write(w, m) {
		for (const item of m.starts) writeNested(w, 10, ProblemStart, item);
	},
	read(r, end) {
		const starts = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					starts.push(readNested(r, ProblemStart));
					break;
				default: r.skipType(tag & 7);
			}
		}
		return { starts };
	}
});
const ProblemStart = messageCodec({
	empty: () => ({
		kind: "",
		sinceMs: 0,
		brokerId: 0,
		topicId: "",
		partitions: []
	}),
	write(w, m) {
		if (m.kind !== "") w.uint32(10).string(m.kind);
		if (m.sinceMs !== 0) int64Write(w.uint32(16), m.sinceMs);
		if (m.brokerId !== 0) w.uint32(24).int32(m.brokerId);
		if (m.topicId !== "") w.uint32(34).string(m.topicId);
		if (m.partitions.length > 0) {
			w.uint32(42).fork();
			for (const item of m.partitions) w.int32(item);
			w.ldelim();
		}
	},
	read(r, end) {
		let kind = "";
		let sinceMs = 0;
		let brokerId = 0;
		let topicId = "";
		const partitions = [];
		while (r.pos < end) {
			const tag = r.uint32();
			switch (tag) {
				case 10:
					kind = r.string();
					break;
				case 16:
					sinceMs = int64Read(r);
					break;
				case 24:
					brokerId = r.int32();
					break;
				case 34:
					topicId = r.string();
					break;
				case 40:
					partitions.push(r.int32());
					break;
				case 42:
					for (const until = lengthDelimitedEnd(r); r.pos < until;) partitions.push(r.int32());
					break;
				default: r.skipType(tag & 7);
			}
		}
		return {
			kind,
			sinceMs,
			brokerId,
			topicId,
			partitions
		};
	}
});
const CoordinationService = {
	addPartitionsToTransaction: {
		kind: "unary",
		path: "/moldau.coordination.v1.Coordination/AddPartitionsToTransaction",
		request: AddPartitionsToTransactionRequest,
		response: AddPartitionsToTransactionResponse
	},
	writeTransactionMarkers: {
		kind: "unary",
		path: "/moldau.coordination.v1.Coordination/WriteTransactionMarkers",
		request: WriteTransactionMarkersRequest,
		response: WriteTransactionMarkersResponse
	},
	identify: {
		kind: "unary",
		path: "/moldau.coordination.v1.Coordination/Identify",
		request: IdentifyRequest,
		response: IdentifyResponse
	}
};
// packages/foundation/proto/src/kafka-acls.ts
function aclFromKafka(acl) {
	return {
		resourceType: aclResourceTypeCodec.name(acl.resourceType),
		resourceName: acl.resourceName,
		patternType: aclPatternTypeCodec.name(acl.patternType),
		principal: acl.principal,
		host: acl.host,
		operation: aclOperationCodec.name(acl.operation),
		permission: aclPermissionCodec.name(acl.permissionType)
	};
}
function aclToKafka(acl) {
	return {
		resourceType: aclResourceTypeCodec.number(acl.resourceType),
		resourceName: acl.resourceName,
		patternType: aclPatternTypeCodec.number(acl.patternType),
		principal: acl.principal,
		host: acl.host,
		operation: aclOperationCodec.number(acl.operation),
		permissionType: aclPermissionCodec.number(acl.permission)
	};
}
function aclFilterToKafka(filter) {
	return {
		resourceTypeFilter: aclResourceTypeCodec.number(filter.resourceType),
		resourceNameFilter: filter.resourceName ?? null,
		patternTypeFilter: aclPatternTypeCodec.number(filter.patternType),
		principalFilter: filter.principal ?? null,
		hostFilter: filter.host ?? null,
		operation: aclOperationCodec.number(filter.operation),
		permissionType: aclPermissionCodec.number(filter.permission)
	};
}
// packages/libraries/client/src/errors.ts
var MoldauError = class extends Error {
	name = "MoldauError";
	code;
	retriable;
	topic;
	partition;
	attempts;
	constructor(code, message, details = {}) {
		super(message, { cause: details.cause });
		this.code = code;
		this.retriable = details.retriable ?? isCodeRetriable(code);
		this.topic = details.topic;
		this.partition = details.partition;
		this.attempts = details.attempts ?? 1;
	}
};
var PartialFailureError = class extends MoldauError {
	name = "PartialFailureError";
	outcomes;
	constructor(first, outcomes) {
		const { topic, partition, attempts, retriable } = first;
		super(first.code, first.message, {
			cause: first,
			topic,
			partition,
			attempts,
			retriable
		});
		this.outcomes = outcomes;
	}
};
function isCodeRetriable(code) {
	switch (code) {
		case "UNREACHABLE":
		case "TIMED_OUT": return true;
		case "ABORTED":
		case "CLOSED":
		case "OUTCOME_UNKNOWN":
		case "AUTHENTICATION_FAILED":
		case "INVALID_ARGUMENT":
		case "BAD_RECORD":
		case "INCOMPATIBLE_SCHEMA":
		case "LOG_TRUNCATED":
		case "NO_COMMITTED_OFFSET": return false;
		default: return isRetriable(code);
	}
}
function errorFromWire(code, message, details = {}) {
	const name = errorCodeFromNumber(code);
	return new MoldauError(name, message === "" ? `the broker answered ${name}` : message, details);
}
function errorFromCall(error, details = {}) {
	if (error instanceof MoldauError) return error;
	if (error instanceof RequestError) return new MoldauError(error.code, error.message, {
		...details,
		cause: error
	});
	if (!(error instanceof RpcError)) return error;
	switch (error.code) {
		case "deadline": return new MoldauError("TIMED_OUT", `no answer in time: ${error.message}`, {
			...details,
			cause: error
		});
		case "unimplemented": return new MoldauError("UNSUPPORTED_VERSION", `the broker does not know this call: ${error.message}`, {
			...details,
			cause: error
		});
		case "unauthenticated": return new MoldauError("AUTHENTICATION_FAILED", error.message, {
			...details,
			cause: error
		});
		case "failed": return new MoldauError("UNKNOWN_SERVER_ERROR", `the broker failed: ${error.message}`, {
			...details,
			cause: error
		});
		default: return new MoldauError("UNREACHABLE", `the broker cannot be reached: ${error.message}`, {
			...details,
			cause: error
		});
	}
}
// packages/libraries/client/src/partition-name.ts
function byTopic(partitions) {
	const topics = /* @__PURE__ */ new Map();
	for (const { topic, partition } of partitions) {
		const found = topics.get(topic);
		if (found === void 0) topics.set(topic, {
			topic,
			partitions: [partition]
		});
		else found.partitions.push(partition);
	}
	return [...topics.values()];
}
function partitionKey({ topic, partition }) {
	return `${topic}/${partition}`;
}
// packages/libraries/client/src/checks.ts
function checkObject(name, given) {
	if (typeof given === "object" && given !== null && !Array.isArray(given)) return;
	throw invalid$9(`${name} must be an object, not ${kindOf(given)}`);
}
function checkList(name, given) {
	if (!Array.isArray(given)) throw invalid$9(`${name} must be a list, not ${kindOf(given)}`);
	const odd = given.findIndex((each) => each === void 0 || each === null);
	if (odd >= 0) throw invalid$9(`${name}[${odd}] is ${kindOf(given[odd])}`);
}
function checkNumber(name, given) {
	if (given === void 0 || Number.isInteger(given) && Math.abs(Number(given)) < 2 ** 31) return;
	throw invalid$9(`${name} must be a whole number, not ${typeof given === "number" ? given : kindOf(given)}`);
}
function checkText(name, given) {
	if (typeof given !== "string") throw invalid$9(`${name} must be text, not ${kindOf(given)}`);
}
function checkPartitions(name, given) {
	checkList(name, given);
	const keys = /* @__PURE__ */ new Set();
	for (const [index, { topic, partition }] of given.entries()) {
		checkPartition(`${name}[${index}].partition`, partition);
		const key = partitionKey({
			topic,
			partition
		});
		if (keys.has(key)) throw invalid$9(`${name} contains partition ${partition} of topic ${topic} twice`, {
			topic,
			partition
		});
		keys.add(key);
	}
}
function checkPartition(name, given) {
	checkNumber(name, given);
	if (!(Number(given) >= 0)) throw invalid$9(`${name} must be at least 0, not ${String(given)}`);
}
function kindOf(value) {
	if (value === null || value === void 0) return String(value);
	if (Array.isArray(value)) return "an array";
	return typeof value === "object" ? "an object" : `a ${typeof value}`;
}
function invalid$9(message, details = {}) {
	return new MoldauError("INVALID_ARGUMENT", message, details);
}
// packages/libraries/client/src/waiting.ts
function aborted$1(signal) {
	if (signal instanceof Ending && signal.reason !== void 0) return signal.reason;
	return new MoldauError("ABORTED", "the signal of the caller aborted", { cause: signal.reason });
}
var Ending = class {
	#listeners = /* @__PURE__ */ new Set();
	#unlink = [];
	#reason;
	constructor(...parents) {
		for (const parent of parents) {
			if (parent === void 0) continue;
			const onAbort = () => this.end(aborted$1(parent));
			if (parent.aborted) onAbort();
			else parent.addEventListener("abort", onAbort, { once: true });
			this.#unlink.push(() => parent.removeEventListener("abort", onAbort));
		}
	}
	get aborted() {
		return this.#reason !== void 0;
	}
	get reason() {
		return this.#reason;
	}
	end(reason) {
		if (this.#reason !== void 0) return;
		this.#reason = reason;
		this.unlink();
		const listeners = [...this.#listeners];
		this.#listeners.clear();
		for (const listener of listeners) listener();
	}
	unlink() {
		for (const unlink of this.#unlink.splice(0)) unlink();
	}
	addEventListener(_type, listener) {
		this.#listeners.add(listener);
	}
	removeEventListener(_type, listener) {
		this.#listeners.delete(listener);
	}
};
function throwIfAborted(signal) {
	if (signal?.aborted) throw aborted$1(signal);
}
function abortable(promise, signal) {
	if (signal === void 0) return promise;
	const { promise: either, resolve, reject } = deferred();
	const onAbort = () => reject(aborted$1(signal));
	if (signal.aborted) onAbort();
	else signal.addEventListener("abort", onAbort, { once: true });
	const done = () => signal.removeEventListener("abort", onAbort);
	promise.then((value) => {
		done();
		resolve(value);
	}, (error) => {
		done();
		reject(error);
	});
	return either;
}
function within(timers, promise, limits) {
	const { promise: either, resolve, reject } = deferred();
	const timer = timers.after(Math.max(limits.timeoutMs, 0), () => reject(limits.late()));
	abortable(promise, limits.signal).then((value) => {
		timer.cancel();
		resolve(value);
	}, (error) => {
		timer.cancel();
		reject(error);
	});
	return either;
}
function delay(timers, delayMs, signal) {
	const { promise, resolve } = deferred();
	const timer = timers.after(delayMs, () => resolve(void 0));
	if (signal === void 0) return promise;
	const waiting = abortable(promise, signal);
	waiting.catch(() => timer.cancel());
	return waiting;
}
const BACKOFF_MS_FIRST = 20;
const BACKOFF_MS_MAX$1 = 500;
const BACKOFF_JITTER = .25;
function backoffMs(random, failedAttempts) {
	const doubled = BACKOFF_MS_FIRST * 2 ** Math.min(failedAttempts - 1, 16);
	return Math.min(doubled, BACKOFF_MS_MAX$1) * (.75 + 2 * BACKOFF_JITTER * randomFraction(random));
}
// packages/libraries/client/src/cluster/leader-calls.ts
const CALL_TIMEOUT_MS$1 = 3e3;
async function askLeaders(source, queries, how) {
	const { clock, timers, random } = source.ports;
	const { signal } = how;
	const deadlineMs = clock.nowMs() + how.timeoutMs;
	for (const { topic, partition } of queries) {
		const timeoutMs = deadlineMs - clock.nowMs();
		await source.metadata.awaitTopic(topic, {
			timeoutMs,
			signal,
			partitionsMin: partition + 1
		});
	}
	const found = /* @__PURE__ */ new Map();
	for (let attempts = 1;; attempts++) {
		throwIfAborted(signal);
		const failure = await within(timers, askOnce(source, queries.filter((query) => !found.has(query)), found, how), {
			timeoutMs: deadlineMs - clock.nowMs(),
			signal,
			late: () => new MoldauError("TIMED_OUT", `no ${how.what} within ${how.timeoutMs} ms: the leader of a partition does not answer`)
		});
		if (failure === void 0) return found;
		const waitMs = backoffMs(random, attempts);
		if (!failure.retriable || clock.nowMs() + waitMs >= deadlineMs) throw failure;
		source.metadata.refreshSoon();
		await delay(timers, waitMs, signal);
	}
}
async function askOnce(source, queries, found, how) {
	const byAddress = /* @__PURE__ */ new Map();
	let failure;
	for (const query of queries) {
		const leader = source.metadata.leader(query.topic, query.partition);
		if (leader === void 0) failure = noLeader(source.metadata, query);
		else byAddress.set(leader.address, [...byAddress.get(leader.address) ?? [], query]);
	}
	const failures = await Promise.all([...byAddress].map(([address, asked]) => ask$1(source, address, asked, found, how)));
	return failures.find((each) => each !== void 0 && !each.retriable) ?? failures.find(Boolean) ?? failure;
}
async function ask$1({ metadata, connections }, address, queries, found, how) {
	let results;
	try {
		results = await how.call(connections.channel(address), queries, CALL_TIMEOUT_MS$1);
	} catch (error) {
		const failure = errorFromCall(error);
		if (failure instanceof MoldauError) return failure;
		throw failure;
	}
	let failure;
	for (const [index, query] of queries.entries()) {
		const result = results[index];
		if (result?.errorCode === 0) found.set(query, result);
		else failure = refusal(metadata, query, result) ?? failure;
	}
	return failure;
}
function refusal(metadata, query, result) {
	const { topic, partition } = query;
	metadata.learnLeader(topic, partition, result?.currentLeader);
	return errorFromWire(result?.errorCode ?? -1, result?.message ?? "the response of the broker is incomplete", {
		topic,
		partition
	});
}
function noLeader(metadata, { topic, partition }) {
	const count = metadata.topic(topic)?.partitionCount ?? 0;
	if (count > 0 && partition >= count) return new MoldauError("INVALID_ARGUMENT", `topic ${topic} has partitions 0 to ${count - 1}, not ${partition}`, {
		topic,
		partition
	});
	return new MoldauError("LEADER_NOT_AVAILABLE", `partition ${partition} of ${topic} has no leader at the moment`, {
		topic,
		partition
	});
}
// packages/libraries/client/src/cluster/delete-records.ts
const WAIT_SHARE$1 = .8;
async function deleteRecords$1(source, queries, options) {
	const { metadata } = source;
	const found = await askLeaders(source, queries, {
		...options,
		what: "records deleted",
		call: async (channel, asked, timeoutMs) => {
			const request = {
				items: asked.map(({ topic, partition, beforeOffset }) => ({
					topicId: metadata.topic(topic)?.topicId ?? "",
					partition,
					beforeOffset
				})),
				timeoutMs: Math.floor(timeoutMs * WAIT_SHARE$1)
			};
			return (await channel.call(ApiService.deleteRecords, request, { timeoutMs })).results;
		}
	});
	return queries.map((query) => found.get(query)?.logStartOffset ?? -1);
}
// packages/libraries/client/src/cluster/described-metadata.ts
const describedMetadata = { ...ApiService.metadata };
const movingMetadata = { ...ApiService.metadata };
// packages/libraries/client/src/cluster/list-offsets.ts
async function listOffsets$1(source, queries, options) {
	const { metadata } = source;
	const readCommitted = options.isolation !== "read-uncommitted";
	const found = await askLeaders(source, queries, {
		...options,
		what: "offsets",
		call: async (channel, asked, timeoutMs) => {
			const items = asked.map(({ topic, partition, timestamp }) => ({
				topicId: metadata.topic(topic)?.topicId ?? "",
				partition,
				leaderEpoch: metadata.leader(topic, partition)?.leaderEpoch ?? -1,
				timestamp
			}));
			return (await channel.call(ApiService.listOffsets, {
				items,
				readCommitted
			}, { timeoutMs })).results;
		}
	});
	return queries.map((query) => found.get(query) ?? {
		offset: -1,
		timestamp: -1,
		leaderEpoch: -1
	});
}
// packages/libraries/client/src/cluster/topic-name.ts
function checkTopicName(name) {
	if (typeof name === "string" && name !== "") return;
	throw new MoldauError("INVALID_ARGUMENT", `the name of a topic must be text that is not empty, not ${name === "" ? "empty" : String(name)}`);
}
// packages/libraries/client/src/consumer/consumer-options.ts
function isOfGroup(options) {
	return "group" in options;
}
function startAfterReset(reset, nowWallMs) {
	return typeof reset === "object" ? { timestamp: Math.max(Math.floor(nowWallMs - reset.durationMs), 0) } : reset;
}
const ISOLATION = "read-committed";
const AUTO_OFFSET_RESET = "earliest";
const PREFETCH_BYTES = 16777216;
const PARTITION_CREDIT_BYTES_MIN = 65536;
function checkIsolation(isolation) {
	if (isolation === "read-committed" || isolation === "read-uncommitted") return;
	throw new MoldauError("INVALID_ARGUMENT", `isolation must be read-committed or read-uncommitted, not ${String(isolation)}`);
}
const RACK_LENGTH_MAX = 255;
function checkRack(rack) {
	checkText("rack", rack);
	if (rack.length <= RACK_LENGTH_MAX) return;
	throw new MoldauError("INVALID_ARGUMENT", `rack must have at most ${RACK_LENGTH_MAX} characters, not ${rack.length}`);
}
function checkStart(from) {
	if (!(from === "earliest" || from === "latest" || typeof from === "bigint" && from >= 0n && from <= BigInt(Number.MAX_SAFE_INTEGER) || typeof from === "object" && Number.isSafeInteger(from.timestamp) && from.timestamp >= 0)) throw new MoldauError("INVALID_ARGUMENT", `a start position must be 'earliest', 'latest', an offset as bigint or {timestamp} in ms, not ${String(from)}`);
}
// packages/libraries/client/src/admin/acl-admin.ts
const FIELDS = /* @__PURE__ */ new Map([
	["principal", void 0],
	["operation", [
		"all",
		"read",
		"write",
		"create",
		"delete",
		"alter",
		"describe",
		"cluster-action",
		"describe-configs",
		"alter-configs",
		"idempotent-write",
		"create-tokens",
		"describe-tokens",
		"two-phase-commit"
	]],
	["resourceType", [
		"topic",
		"group",
		"cluster",
		"transactional-id",
		"delegation-token",
		"user"
	]],
	["resourceName", void 0],
	["patternType", [
		"literal",
		"prefixed",
		"match"
	]],
	["host", void 0],
	["permission", ["allow", "deny"]]
]);
function wireAcl(name, acl) {
	checkFields(name, acl);
	const { principal, operation, resourceType, resourceName, patternType = "literal", host = "*", permission = "allow" } = acl;
	const required = {
		principal,
		operation,
		resourceType,
		resourceName
	};
	for (const [field, value] of Object.entries(required)) checkText(`${name}.${field}`, value);
	return {
		...required,
		patternType,
		host,
		permission
	};
}
function wireFilter(name, filter) {
	checkFields(name, filter);
	const { principal, operation = "any", resourceType = "any", resourceName, patternType = "any", host, permission = "any" } = filter;
	return {
		principal,
		operation,
		resourceType,
		resourceName,
		patternType,
		host,
		permission
	};
}
function sortedAcls(acls) {
	return [...new Map(acls.map(aclOf).map((acl) => [JSON.stringify(acl), acl]))].sort(([left], [right]) => left < right ? -1 : 1).map(([, acl]) => acl);
}
function decisionOf({ allowed, reason, acl, host }) {
	if (reason === "unspecified") throw unknownValue();
	return {
		allowed,
		reason,
		acl: acl && aclOf(acl),
		host
	};
}
function aclOf({ principal, resourceType, resourceName, patternType, operation, host, permission }) {
	if (!(isKnown(resourceType) && isKnown(patternType) && isKnown(operation) && isKnown(permission))) throw unknownValue();
	return {
		principal,
		resourceType,
		resourceName,
		patternType,
		operation,
		host,
		permission
	};
}
function isKnown(value) {
	return value !== "unspecified" && value !== "any" && value !== "match";
}
function unknownValue() {
	return new MoldauError("UNSUPPORTED_VERSION", "the cluster has a kind of ACL that this client does not know: upgrade the client");
}
function checkFields(name, given) {
	checkObject(name, given);
	for (const [field, value] of Object.entries(given)) {
		if (!FIELDS.has(field)) throw new MoldauError("INVALID_ARGUMENT", `${name} has no field ${field}: use ${[...FIELDS.keys()].join(", ")}`);
		if (value === void 0) continue;
		checkText(`${name}.${field}`, value);
		const values = FIELDS.get(field);
		if (values?.includes(String(value)) === false) throw new MoldauError("INVALID_ARGUMENT", `${name}.${field} must be one of ${values.join(", ")}`);
	}
}
// packages/libraries/client/src/transactions/transaction-errors.ts
const FENCED = "another producer with this id was started, or the transaction was open for longer than transactionTimeoutMs and was aborted: give each producer its own id, and create a new producer to continue";
const MEANINGS$1 = {
	PRODUCER_FENCED: FENCED,
	INVALID_PRODUCER_EPOCH: FENCED,
	INVALID_PRODUCER_ID_MAPPING: FENCED,
	INVALID_TRANSACTION_TIMEOUT: "the broker does not allow this transactionTimeoutMs: see its setting transaction.max.timeout.ms",
	INVALID_TXN_STATE: "the transaction is not open, or its outcome was decided already",
	TRANSACTION_ABORTABLE: "the transaction can only be aborted: run it again",
	TRANSACTIONAL_ID_NOT_FOUND: "there is no such transactional id",
	TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "the cluster does not allow this client to use the id",
	CONCURRENT_TRANSACTIONS: "the previous transaction with this id is still being ended",
	COORDINATOR_LOAD_IN_PROGRESS: "its coordinator is loading the transactions",
	COORDINATOR_NOT_AVAILABLE: "it has no coordinator at the moment",
	NOT_COORDINATOR: "its coordinator is another broker now"
};
function isFencing(code) {
	return code === "PRODUCER_FENCED" || code === "INVALID_PRODUCER_EPOCH" || code === "INVALID_PRODUCER_ID_MAPPING";
}
function transactionError(code, transactionalId, details = {}) {
	const reason = MEANINGS$1[code] ?? `the coordinator answered ${code}`;
	return new MoldauError(isFencing(code) ? "PRODUCER_FENCED" : code, `transactional id ${transactionalId}: ${reason}`, details);
}
function isFatal({ code }) {
	return isFencing(code) || code === "TRANSACTIONAL_ID_AUTHORIZATION_FAILED";
}
// packages/libraries/client/src/group/group-errors.ts
const MEANINGS = {
	FENCED_INSTANCE_ID: "another consumer with the same instanceId was started: give each consumer a different one",
	UNKNOWN_MEMBER_ID: "this consumer is no longer a member, because it sent no heartbeat for too long: another member may read its partitions from the last commit on",
	ILLEGAL_GENERATION: "the group rebalanced without this consumer: another member may read its partitions from the last commit on",
	INCONSISTENT_GROUP_PROTOCOL: "its members have no assignor in common with this consumer: all members need one",
	INVALID_SESSION_TIMEOUT: "the broker does not allow this sessionTimeoutMs: see group.min.session.timeout.ms and group.max.session.timeout.ms",
	INVALID_GROUP_ID: "a group cannot have this name",
	GROUP_MAX_SIZE_REACHED: "it has the maximum number of members, or their metadata has the maximum size: see group.max.size",
	GROUP_AUTHORIZATION_FAILED: "this client lacks a permission on the group: ask an administrator for an ACL",
	TOPIC_AUTHORIZATION_FAILED: "this client lacks a permission on a topic of the group: ask an administrator for an ACL",
	GROUP_ID_NOT_FOUND: "there is no such group",
	NON_EMPTY_GROUP: "it has members: stop its consumers first",
	GROUP_SUBSCRIBED_TO_TOPIC: "its members read this topic",
	REBALANCE_IN_PROGRESS: "it is rebalancing",
	COORDINATOR_LOAD_IN_PROGRESS: "its coordinator is loading the committed offsets",
	COORDINATOR_NOT_AVAILABLE: "it has no coordinator at the moment",
	NOT_COORDINATOR: "its coordinator is another broker now",
	OFFSET_METADATA_TOO_LARGE: "the metadata of a commit is larger than offset.metadata.max.bytes",
	UNKNOWN_TOPIC_OR_PARTITION: "the partition does not exist",
	UNKNOWN_TOPIC_ID: "the topic is gone"
};
function groupError(code, groupId, details = {}) {
	return new MoldauError(code, `group ${groupId}: ${MEANINGS[code] ?? `the coordinator answered ${code}`}`, details);
}
// packages/libraries/client/src/group/group-member.ts
const RETRY_MS_FIRST$1 = 50;
const RETRY_MS_MAX$1 = 1e3;
const NOTHING$5 = [];
var GroupMember = class {
	#settings;
	#isCooperative;
	#state = "out";
	#memberId = "";
	#generation = -1;
	#protocol;
	#isLeader = false;
	#owned = NOTHING$5;
	#attempt = 0;
	#failures = 0;
	#retryAtMs = Infinity;
	#heartbeatAtMs = Infinity;
	#isBeating = false;
	#after = {
		next: "out",
		owned: NOTHING$5
	};
	#mustRejoin = false;
	#mustLose = false;
	#mustClose = false;
	constructor(settings) {
		this.#settings = settings;
		this.#isCooperative = settings.isCooperative;
	}
	get state() {
		return this.#state;
	}
	get memberId() {
		return this.#memberId;
	}
	get generation() {
		return this.#generation;
	}
	get isSettled() {
		return this.#state === "stable" || this.#state === "changing";
	}
	get protocol() {
		return this.#protocol;
	}
	get isLeader() {
		return this.#isLeader;
	}
	get owned() {
		return this.#owned;
	}
	giveUpAlways() {
		assert(this.#owned.length === 0, "a member that has not joined has no partitions", { owned: this.#owned.length });
		this.#isCooperative = false;
	}
	get dueMs() {
		if (this.#state === "waiting") return this.#retryAtMs;
		return this.#beats && !this.#isBeating ? this.#heartbeatAtMs : Infinity;
	}
	start(nowMs) {
		return this.#state === "out" ? this.#join(nowMs) : [];
	}
	joined(attempt, answer, nowMs) {
		if (this.#state !== "joining" || attempt !== this.#attempt) return [];
		const { error } = answer;
		switch (error) {
			case void 0:
				this.#failures = 0;
				this.#memberId = answer.memberId;
				this.#generation = answer.generation;
				this.#protocol = answer.protocol;
				this.#isLeader = answer.leader === answer.memberId;
				this.#state = "syncing";
				this.#heartbeatAtMs = nowMs + this.#settings.heartbeatIntervalMs;
				return [{
					kind: "sync",
					attempt: ++this.#attempt
				}];
			case "MEMBER_ID_REQUIRED":
				this.#memberId = answer.memberId;
				return this.#join(nowMs);
			default: return this.#refused(error, nowMs);
		}
	}
	awaitsSync(attempt) {
		return this.#state === "syncing" && attempt === this.#attempt;
	}
	synced(attempt, error, assigned, nowMs) {
		if (!this.awaitsSync(attempt)) return [];
		if (error !== void 0) return this.#refused(error, nowMs);
		const revoke = without$1(this.#owned, assigned);
		const assign = without$1(assigned, this.#owned);
		const next = revoke.length > 0 ? "join" : "stable";
		return this.#change({
			losesAll: false,
			revoke,
			assign
		}, {
			next,
			owned: assigned
		}, nowMs);
	}
	heard(error, generation, nowMs) {
		if (!this.#beats || error === void 0 || generation !== this.#generation) return [];
		switch (error) {
			case "REBALANCE_IN_PROGRESS": return this.rejoin(nowMs);
			case "UNKNOWN_MEMBER_ID":
			case "ILLEGAL_GENERATION": return this.#lose(error, nowMs);
			default: return this.#fail(error);
		}
	}
	heartbeatLost(nowMs) {
		this.#isBeating = false;
		this.#heartbeatAtMs = Math.min(this.#heartbeatAtMs, nowMs + RETRY_MS_MAX$1);
	}
	heartbeaten(error, generation, nowMs) {
		if (error !== void 0 && isElsewhere(error)) {
			this.heartbeatLost(nowMs);
			return [];
		}
		this.#isBeating = false;
		return this.heard(error, generation, nowMs);
	}
	unanswered(attempt, nowMs) {
		if (attempt !== this.#attempt || this.#state !== "joining" && this.#state !== "syncing") return [];
		return this.#retry(nowMs);
	}
	changed(nowMs) {
		if (this.#state !== "changing") return [];
		const { next, owned } = this.#after;
		this.#owned = owned;
		if (next === "left" || next === "out") return this.#leave(next);
		if (this.#mustClose) return this.#giveUp("left", nowMs);
		this.#state = "stable";
		if (this.#mustLose) return this.#loseNow(nowMs);
		return next === "join" || this.#mustRejoin ? this.rejoin(nowMs) : [];
	}
	rejoin(nowMs) {
		if (this.#state === "changing") this.#mustRejoin = true;
		if (this.#state !== "stable") return [];
		if (this.#isCooperative || this.#owned.length === 0) return this.#join(nowMs);
		return this.#giveUp("join", nowMs);
	}
	stall(nowMs) {
		switch (this.#state) {
			case "out":
			case "left":
			case "failed": return [];
			case "changing": return this.#goWithout(this.#mustClose || this.#after.next === "left" ? "left" : "out", nowMs);
			default: return this.#goWithout("out", nowMs);
		}
	}
	close(nowMs) {
		switch (this.#state) {
			case "left":
			case "failed": return [];
			case "changing":
				this.#mustClose = true;
				return [];
			default: return this.#giveUp("left", nowMs);
		}
	}
	tick(nowMs) {
		if (nowMs < this.dueMs) return [];
		if (this.#state === "waiting") return this.#join(nowMs);
		this.#isBeating = true;
		this.#heartbeatAtMs = nowMs + this.#settings.heartbeatIntervalMs;
		return [{ kind: "heartbeat" }];
	}
	get #beats() {
		if (this.#generation < 0) return false;
		return this.#state === "syncing" || this.#state === "changing" || this.#state === "stable";
	}
	#join(nowMs) {
		this.#state = "joining";
		this.#mustRejoin = false;
		this.#heartbeatAtMs = nowMs + this.#settings.heartbeatIntervalMs;
		return [{
			kind: "join",
			attempt: ++this.#attempt
		}];
	}
	#refused(error, nowMs) {
		if (error === "UNKNOWN_MEMBER_ID" || error === "ILLEGAL_GENERATION") return this.#lose(error, nowMs);
		return error === "REBALANCE_IN_PROGRESS" || isElsewhere(error) ? this.#retry(nowMs) : this.#fail(error);
	}
	#retry(nowMs) {
		this.#state = "waiting";
		this.#retryAtMs = nowMs + Math.min(RETRY_MS_FIRST$1 * 2 ** Math.min(this.#failures++, 16), RETRY_MS_MAX$1);
		return [];
	}
	#lose(error, nowMs) {
		if (error === "UNKNOWN_MEMBER_ID") this.#memberId = "";
		this.#generation = -1;
		if (this.#state !== "changing") return this.#loseNow(nowMs);
		this.#mustLose = true;
		return [];
	}
	#loseNow(nowMs) {
		this.#mustLose = false;
		if (this.#owned.length === 0) return this.#retry(nowMs);
		return this.#change({
			losesAll: true,
			revoke: NOTHING$5,
			assign: NOTHING$5
		}, {
			next: "join",
			owned: NOTHING$5
		}, nowMs);
	}
	#giveUp(next, nowMs) {
		return this.#change({
			losesAll: false,
			revoke: this.#owned,
			assign: NOTHING$5
		}, {
			next,
			owned: NOTHING$5
		}, nowMs);
	}
	#goWithout(next, nowMs) {
		const left = this.#leave(next);
		const change = {
			losesAll: true,
			revoke: NOTHING$5,
			assign: NOTHING$5
		};
		return [...left, ...this.#change(change, {
			next,
			owned: NOTHING$5
		}, nowMs)];
	}
	#change(change, after, nowMs) {
		this.#state = "changing";
		this.#attempt++;
		this.#after = after;
		this.#mustLose = false;
		const { losesAll, revoke, assign } = change;
		return losesAll || revoke.length + assign.length > 0 ? [{
			kind: "change",
			...change
		}] : this.changed(nowMs);
	}
	#leave(state) {
		const memberId = this.#memberId;
		this.#state = state;
		this.#attempt++;
		this.#isLeader = false;
		this.#generation = -1;
		this.#memberId = "";
		const { instanceId, leavesOnClose } = this.#settings;
		return memberId !== "" && (instanceId === "" || leavesOnClose && state === "left") ? [{
			kind: "leave",
			memberId
		}] : [];
	}
	#fail(code) {
		this.#state = "failed";
		this.#attempt++;
		this.#generation = -1;
		return [{
			kind: "fail",
			code
		}];
	}
};
function isElsewhere(error) {
	return error === "NOT_COORDINATOR" || error === "COORDINATOR_NOT_AVAILABLE" || error === "COORDINATOR_LOAD_IN_PROGRESS";
}
function without$1(partitions, others) {
	const keys = new Set(others.map(partitionKey));
	return partitions.filter((each) => !keys.has(partitionKey(each)));
}
// packages/libraries/client/src/group/coordinator.ts
const ATTEMPT_TIMEOUT_MS$2 = 1e4;
var Coordinator = class {
	groupId;
	#transactionalId;
	#source;
	#found;
	constructor(source, groupId, transactionalId = "") {
		this.#source = source;
		this.groupId = groupId;
		this.#transactionalId = transactionalId;
	}
	async ask(method, request, codeOf, { timeoutMs, signal }) {
		const { connections } = this.#source;
		const { grpcAddress: address } = await this.#find({
			timeoutMs,
			signal
		});
		const limits = signal === void 0 ? { timeoutMs } : {
			timeoutMs,
			signal
		};
		let response;
		try {
			response = await abortable(connections.channel(address).call(method, request, limits), signal);
		} catch (error) {
			this.#forget(address);
			throwIfAborted(signal);
			throw errorFromCall(error);
		}
		if (isElsewhere(errorCodeFromNumber(codeOf(response) ?? 0))) this.#forget(address);
		return response;
	}
	async askUntil(method, request, codeOf, { timeoutMs, signal }) {
		const { clock, timers, random } = this.#source.ports;
		const deadlineMs = clock.nowMs() + timeoutMs;
		for (let attempts = 1;; attempts++) {
			throwIfAborted(signal);
			const leftMs = Math.max(deadlineMs - clock.nowMs(), 1);
			const waitMs = backoffMs(random, attempts);
			const isLast = leftMs <= waitMs;
			let code;
			try {
				const attempt = {
					timeoutMs: Math.min(leftMs, ATTEMPT_TIMEOUT_MS$2),
					signal
				};
				const response = await this.ask(method, request, codeOf, attempt);
				const number = codeOf(response) ?? 0;
				code = number === 0 ? void 0 : errorCodeFromNumber(number);
				if (code === void 0 || !isRetriable(code)) return response;
			} catch (error) {
				if (!(error instanceof MoldauError && error.retriable)) throw error;
				if (isLast) throw this.#late(error, timeoutMs);
			}
			if (isLast && code !== void 0) throw this.#late(this.#errorOf(code), timeoutMs);
			await delay(timers, waitMs, signal);
		}
	}
	async brokerId(options) {
		return (await this.#find(options)).brokerId;
	}
	async #find({ timeoutMs, signal }) {
		if (this.#found !== void 0) return this.#found;
		const wanted = {
			groupId: this.groupId,
			transactionalId: this.#transactionalId
		};
		this.#found = await this.#source.calls.any((channel, limits) => channel.call(ApiService.findCoordinator, wanted, limits), {
			timeoutMs,
			signal
		});
		return this.#found;
	}
	#late(last, timeoutMs) {
		if (this.#transactionalId === "" || last.code === "UNREACHABLE" || last.code === "TIMED_OUT") return last;
		return new MoldauError("TIMED_OUT", `${last.message} (${last.code}); gave up after ${Math.round(timeoutMs)} ms`, { cause: last });
	}
	#errorOf(code) {
		const id = this.#transactionalId;
		return id === "" ? groupError(code, this.groupId) : transactionError(code, id);
	}
	#forget(address) {
		if (this.#found?.grpcAddress === address) this.#found = void 0;
	}
};
// packages/libraries/client/src/group/group-offsets.ts
const OFFSETS_PER_REQUEST = 1e4;
async function fetchCommitted(coordinator, wanted, options) {
	if (wanted === void 0) return await fetchOnce(coordinator, void 0, options);
	const found = [];
	for (let at = 0; at < wanted.length; at += OFFSETS_PER_REQUEST) found.push(...await fetchOnce(coordinator, wanted.slice(at, at + OFFSETS_PER_REQUEST), options));
	return found;
}
async function fetchOnce(coordinator, wanted, options) {
	const { groupId } = coordinator;
	const request = {
		groupId,
		all: wanted === void 0,
		topics: byTopic(wanted ?? [])
	};
	const response = await coordinator.askUntil(ApiService.fetchOffsets, request, ({ errorCode }) => errorCode, options);
	if (response.errorCode !== 0) throw groupError(errorCodeFromNumber(response.errorCode), groupId);
	return response.offsets.map(committedOf);
}
function committedOf({ topic, partition, offset, leaderEpoch, metadata }) {
	return {
		topic,
		partition,
		offset: offset < 0 ? void 0 : BigInt(offset),
		leaderEpoch,
		metadata
	};
}
// packages/foundation/kafka-protocol/src/definition/api.ts
function defineApi(api) {
	return api;
}
function defineStruct(fields) {
	return fields;
}
// packages/foundation/kafka-protocol/src/definition/field.ts
const ZERO_UUID = "AAAAAAAAAAAAAAAAAAAAAA";
// packages/foundation/kafka-protocol/src/definitions/00-produce.ts
const produce = defineApi({
	key: 0,
	name: "Produce",
	versions: "3-13",
	flexibleFrom: 9,
	advertisedFrom: 0,
	request: {
		transactionalId: {
			type: "string",
			nullable: "3+",
			default: null
		},
		acks: { type: "int16" },
		timeoutMs: { type: "int32" },
		topicData: {
			type: "array",
			of: {
				name: {
					type: "string",
					versions: "3-12",
					ignorable: true,
					default: ""
				},
				topicId: {
					type: "uuid",
					versions: "13+",
					ignorable: true,
					default: ZERO_UUID
				},
				partitionData: {
					type: "array",
					of: {
						index: { type: "int32" },
						records: {
							type: "records",
							nullable: "3+"
						}
					}
				}
			}
		}
	},
	response: {
		responses: {
			type: "array",
			of: {
				name: {
					type: "string",
					versions: "3-12",
					ignorable: true
				},
				topicId: {
					type: "uuid",
					versions: "13+",
					ignorable: true
				},
				partitionResponses: {
					type: "array",
					of: {
						index: { type: "int32" },
						errorCode: { type: "int16" },
						baseOffset: { type: "int64" },
						logAppendTimeMs: {
							type: "int64",
							default: -1
						},
						logStartOffset: {
							type: "int64",
							versions: "5+",
							ignorable: true,
							default: -1
						},
						recordErrors: {
							type: "array",
							versions: "8+",
							ignorable: true,
							default: [],
							of: {
								batchIndex: { type: "int32" },
								batchIndexErrorMessage: {
									type: "prose",
									nullable: "8+",
									default: null
								}
							}
						},
						errorMessage: {
							type: "prose",
							versions: "8+",
							nullable: "8+",
							ignorable: true,
							default: null
						},
						currentLeader: {
							type: "struct",
							versions: "10+",
							tag: 0,
							ignorable: true,
							fields: {
								leaderId: {
									type: "int32",
									default: -1
								},
								leaderEpoch: {
									type: "int32",
									default: -1
								}
							}
						}
					}
				}
			}
		},
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		nodeEndpoints: {
			type: "array",
			versions: "10+",
			tag: 0,
			ignorable: true,
			of: {
				nodeId: { type: "int32" },
				host: { type: "string" },
				port: { type: "int32" },
				rack: {
					type: "string",
					nullable: "10+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/01-fetch.ts
const fetch = defineApi({
	key: 1,
	name: "Fetch",
	versions: "4-18",
	flexibleFrom: 12,
	request: {
		clusterId: {
			type: "string",
			versions: "12+",
			nullable: "12+",
			tag: 0,
			ignorable: true,
			default: null
		},
		replicaId: {
			type: "int32",
			versions: "4-14",
			default: -1
		},
		replicaState: {
			type: "struct",
			versions: "15+",
			tag: 1,
			fields: {
				replicaId: {
					type: "int32",
					default: -1
				},
				replicaEpoch: {
					type: "int64",
					default: -1
				}
			}
		},
		maxWaitMs: { type: "int32" },
		minBytes: { type: "int32" },
		maxBytes: {
			type: "int32",
			default: 2147483647
		},
		isolationLevel: {
			type: "int8",
			default: 0
		},
		sessionId: {
			type: "int32",
			versions: "7+",
			ignorable: true,
			default: 0
		},
		sessionEpoch: {
			type: "int32",
			versions: "7+",
			ignorable: true,
			default: -1
		},
		topics: {
			type: "array",
			of: {
				topic: {
					type: "string",
					versions: "4-12",
					ignorable: true,
					default: ""
				},
				topicId: {
					type: "uuid",
					versions: "13+",
					ignorable: true,
					default: ZERO_UUID
				},
				partitions: {
					type: "array",
					of: {
						partition: { type: "int32" },
						currentLeaderEpoch: {
							type: "int32",
							versions: "9+",
							ignorable: true,
							default: -1
						},
						fetchOffset: { type: "int64Clamped" },
						lastFetchedEpoch: {
							type: "int32",
							versions: "12+",
							default: -1
						},
						logStartOffset: {
							type: "int64",
							versions: "5+",
							ignorable: true,
							default: -1
						},
						partitionMaxBytes: { type: "int32" },
						replicaDirectoryId: {
							type: "uuid",
							versions: "17+",
							tag: 0,
							ignorable: true
						},
						highWatermark: {
							type: "int64Clamped",
							versions: "18+",
							tag: 1,
							ignorable: true,
							default: Number.MAX_SAFE_INTEGER
						}
					}
				}
			}
		},
		forgottenTopicsData: {
			type: "array",
			versions: "7+",
			default: [],
			of: {
				topic: {
					type: "string",
					versions: "7-12",
					ignorable: true,
					default: ""
				},
				topicId: {
					type: "uuid",
					versions: "13+",
					ignorable: true,
					default: ZERO_UUID
				},
				partitions: {
					type: "array",
					of: "int32"
				}
			}
		},
		rackId: {
			type: "string",
			versions: "11+",
			ignorable: true,
			default: ""
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: {
			type: "int16",
			versions: "7+",
			ignorable: true
		},
		sessionId: {
			type: "int32",
			versions: "7+",
			default: 0
		},
		responses: {
			type: "array",
			of: {
				topic: {
					type: "string",
					versions: "4-12",
					ignorable: true
				},
				topicId: {
					type: "uuid",
					versions: "13+",
					ignorable: true
				},
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" },
						highWatermark: { type: "int64" },
						lastStableOffset: {
							type: "int64",
							default: -1
						},
						logStartOffset: {
							type: "int64",
							versions: "5+",
							ignorable: true,
							default: -1
						},
						divergingEpoch: {
							type: "struct",
							versions: "12+",
							tag: 0,
							ignorable: true,
							fields: {
								epoch: {
									type: "int32",
									default: -1
								},
								endOffset: {
									type: "int64",
									default: -1
								}
							}
						},
						currentLeader: {
							type: "struct",
							versions: "12+",
							tag: 1,
							ignorable: true,
							fields: {
								leaderId: {
									type: "int32",
									default: -1
								},
								leaderEpoch: {
									type: "int32",
									default: -1
								}
							}
						},
						snapshotId: {
							type: "struct",
							versions: "12+",
							tag: 2,
							ignorable: true,
							fields: {
								endOffset: {
									type: "int64",
									default: -1
								},
								epoch: {
									type: "int32",
									default: -1
								}
							}
						},
						abortedTransactions: {
							type: "array",
							nullable: "4+",
							default: null,
							of: {
								producerId: { type: "int64" },
								firstOffset: { type: "int64" }
							}
						},
						preferredReadReplica: {
							type: "int32",
							versions: "11+",
							default: -1
						},
						records: {
							type: "records",
							nullable: "4+"
						}
					}
				}
			}
		},
		nodeEndpoints: {
			type: "array",
			versions: "16+",
			tag: 0,
			ignorable: true,
			of: {
				nodeId: { type: "int32" },
				host: { type: "string" },
				port: { type: "int32" },
				rack: {
					type: "string",
					nullable: "16+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/02-list-offsets.ts
const listOffsets = defineApi({
	key: 2,
	name: "ListOffsets",
	versions: "1-11",
	flexibleFrom: 6,
	request: {
		replicaId: {
			type: "int32",
			default: -1
		},
		isolationLevel: {
			type: "int8",
			versions: "2+",
			default: 0
		},
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						currentLeaderEpoch: {
							type: "int32",
							versions: "4+",
							ignorable: true,
							default: -1
						},
						timestamp: { type: "int64Clamped" }
					}
				}
			}
		},
		timeoutMs: {
			type: "int32",
			versions: "10+",
			ignorable: true,
			default: 0
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "2+",
			ignorable: true,
			default: 0
		},
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" },
						timestamp: {
							type: "int64",
							default: -1
						},
						offset: {
							type: "int64",
							default: -1
						},
						leaderEpoch: {
							type: "int32",
							versions: "4+",
							ignorable: true,
							default: -1
						}
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/03-metadata.ts
const metadata = defineApi({
	key: 3,
	name: "Metadata",
	versions: "0-13",
	flexibleFrom: 9,
	request: {
		topics: {
			type: "array",
			nullable: "1+",
			of: {
				topicId: {
					type: "uuid",
					versions: "10+",
					ignorable: true,
					default: ZERO_UUID
				},
				name: {
					type: "string",
					nullable: "10+"
				}
			}
		},
		allowAutoTopicCreation: {
			type: "bool",
			versions: "4+",
			default: true
		},
		includeClusterAuthorizedOperations: {
			type: "bool",
			versions: "8-10",
			default: false
		},
		includeTopicAuthorizedOperations: {
			type: "bool",
			versions: "8+",
			default: false
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "3+",
			ignorable: true,
			default: 0
		},
		brokers: {
			type: "array",
			of: {
				nodeId: { type: "int32" },
				host: { type: "string" },
				port: { type: "int32" },
				rack: {
					type: "string",
					versions: "1+",
					nullable: "1+",
					ignorable: true,
					default: null
				}
			}
		},
		clusterId: {
			type: "string",
			versions: "2+",
			nullable: "2+",
			ignorable: true,
			default: null
		},
		controllerId: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: -1
		},
		topics: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				name: {
					type: "string",
					nullable: "12+"
				},
				topicId: {
					type: "uuid",
					versions: "10+",
					ignorable: true
				},
				isInternal: {
					type: "bool",
					versions: "1+",
					ignorable: true,
					default: false
				},
				partitions: {
					type: "array",
					of: {
						errorCode: { type: "int16" },
						partitionIndex: { type: "int32" },
						leaderId: { type: "int32" },
						leaderEpoch: {
							type: "int32",
							versions: "7+",
							ignorable: true,
							default: -1
						},
						replicaNodes: {
							type: "array",
							of: "int32"
						},
						isrNodes: {
							type: "array",
							of: "int32"
						},
						offlineReplicas: {
							type: "array",
							of: "int32",
							versions: "5+",
							ignorable: true,
							default: []
						}
					}
				},
				topicAuthorizedOperations: {
					type: "int32",
					versions: "8+",
					default: -2147483648
				}
			}
		},
		clusterAuthorizedOperations: {
			type: "int32",
			versions: "8-10",
			default: -2147483648
		},
		errorCode: {
			type: "int16",
			versions: "13+",
			ignorable: true,
			default: 0
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/08-offset-commit.ts
const offsetCommit = defineApi({
	key: 8,
	name: "OffsetCommit",
	versions: "2-10",
	flexibleFrom: 8,
	request: {
		groupId: { type: "string" },
		generationIdOrMemberEpoch: {
			type: "int32",
			default: -1
		},
		memberId: {
			type: "string",
			default: ""
		},
		groupInstanceId: {
			type: "string",
			versions: "7+",
			nullable: "7+",
			default: null
		},
		retentionTimeMs: {
			type: "int64Clamped",
			versions: "2-4",
			ignorable: true,
			default: -1
		},
		topics: {
			type: "array",
			of: {
				name: {
					type: "string",
					versions: "2-9",
					ignorable: true,
					default: ""
				},
				topicId: {
					type: "uuid",
					versions: "10+",
					ignorable: true,
					default: ZERO_UUID
				},
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						committedOffset: { type: "int64Clamped" },
						committedLeaderEpoch: {
							type: "int32",
							versions: "6+",
							ignorable: true,
							default: -1
						},
						committedMetadata: {
							type: "string",
							nullable: "2+"
						}
					}
				}
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "3+",
			ignorable: true,
			default: 0
		},
		topics: {
			type: "array",
			of: {
				name: {
					type: "string",
					versions: "2-9",
					ignorable: true
				},
				topicId: {
					type: "uuid",
					versions: "10+",
					ignorable: true
				},
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/09-offset-fetch.ts
const offsetFetch = defineApi({
	key: 9,
	name: "OffsetFetch",
	versions: "1-10",
	flexibleFrom: 6,
	request: {
		groupId: {
			type: "string",
			versions: "1-7",
			default: ""
		},
		topics: {
			type: "array",
			versions: "1-7",
			nullable: "2-7",
			default: [],
			of: {
				name: { type: "string" },
				partitionIndexes: {
					type: "array",
					of: "int32"
				}
			}
		},
		groups: {
			type: "array",
			versions: "8+",
			default: [],
			of: {
				groupId: { type: "string" },
				memberId: {
					type: "string",
					versions: "9+",
					nullable: "9+",
					ignorable: true,
					default: null
				},
				memberEpoch: {
					type: "int32",
					versions: "9+",
					ignorable: true,
					default: -1
				},
				topics: {
					type: "array",
					nullable: "8+",
					of: {
						name: {
							type: "string",
							versions: "8-9",
							ignorable: true,
							default: ""
						},
						topicId: {
							type: "uuid",
							versions: "10+",
							ignorable: true,
							default: ZERO_UUID
						},
						partitionIndexes: {
							type: "array",
							of: "int32"
						}
					}
				}
			}
		},
		requireStable: {
			type: "bool",
			versions: "7+",
			default: false
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "3+",
			ignorable: true,
			default: 0
		},
		topics: {
			type: "array",
			versions: "1-7",
			default: [],
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						committedOffset: { type: "int64Clamped" },
						committedLeaderEpoch: {
							type: "int32",
							versions: "5+",
							ignorable: true,
							default: -1
						},
						metadata: {
							type: "string",
							nullable: "1+"
						},
						errorCode: { type: "int16" }
					}
				}
			}
		},
		errorCode: {
			type: "int16",
			versions: "2-7",
			ignorable: true,
			default: 0
		},
		groups: {
			type: "array",
			versions: "8+",
			default: [],
			of: {
				groupId: { type: "string" },
				topics: {
					type: "array",
					of: {
						name: {
							type: "string",
							versions: "8-9",
							ignorable: true
						},
						topicId: {
							type: "uuid",
							versions: "10+",
							ignorable: true
						},
						partitions: {
							type: "array",
							of: {
								partitionIndex: { type: "int32" },
								committedOffset: { type: "int64Clamped" },
								committedLeaderEpoch: {
									type: "int32",
									default: -1
								},
								metadata: {
									type: "string",
									nullable: "8+"
								},
								errorCode: { type: "int16" }
							}
						}
					}
				},
				errorCode: {
					type: "int16",
					default: 0
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/10-find-coordinator.ts
const findCoordinator = defineApi({
	key: 10,
	name: "FindCoordinator",
	versions: "0-6",
	flexibleFrom: 3,
	request: {
		key: {
			type: "string",
			versions: "0-3",
			default: ""
		},
		keyType: {
			type: "int8",
			versions: "1+",
			default: 0
		},
		coordinatorKeys: {
			type: "array",
			of: "string",
			versions: "4+",
			default: []
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: 0
		},
		errorCode: {
			type: "int16",
			versions: "0-3",
			default: 0
		},
		errorMessage: {
			type: "prose",
			versions: "1-3",
			nullable: "1-3",
			ignorable: true,
			default: null
		},
		nodeId: {
			type: "int32",
			versions: "0-3",
			default: 0
		},
		host: {
			type: "string",
			versions: "0-3",
			default: ""
		},
		port: {
			type: "int32",
			versions: "0-3",
			default: 0
		},
		coordinators: {
			type: "array",
			versions: "4+",
			default: [],
			of: {
				key: { type: "string" },
				nodeId: { type: "int32" },
				host: { type: "string" },
				port: { type: "int32" },
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "4+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/11-join-group.ts
const joinGroup = defineApi({
	key: 11,
	name: "JoinGroup",
	versions: "0-9",
	flexibleFrom: 6,
	request: {
		groupId: { type: "string" },
		sessionTimeoutMs: { type: "int32" },
		rebalanceTimeoutMs: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: -1
		},
		memberId: { type: "string" },
		groupInstanceId: {
			type: "string",
			versions: "5+",
			nullable: "5+",
			default: null
		},
		protocolType: { type: "string" },
		protocols: {
			type: "array",
			of: {
				name: { type: "string" },
				metadata: { type: "bytes" }
			}
		},
		reason: {
			type: "prose",
			versions: "8+",
			nullable: "8+",
			ignorable: true,
			default: null
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "2+",
			ignorable: true,
			default: 0
		},
		errorCode: { type: "int16" },
		generationId: {
			type: "int32",
			default: -1
		},
		protocolType: {
			type: "string",
			versions: "7+",
			nullable: "7+",
			ignorable: true,
			default: null
		},
		protocolName: {
			type: "string",
			nullable: "7+"
		},
		leader: { type: "string" },
		skipAssignment: {
			type: "bool",
			versions: "9+",
			default: false
		},
		memberId: { type: "string" },
		members: {
			type: "array",
			of: {
				memberId: { type: "string" },
				groupInstanceId: {
					type: "string",
					versions: "5+",
					nullable: "5+",
					ignorable: true,
					default: null
				},
				metadata: { type: "bytes" }
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/12-heartbeat.ts
const heartbeat = defineApi({
	key: 12,
	name: "Heartbeat",
	versions: "0-4",
	flexibleFrom: 4,
	request: {
		groupId: { type: "string" },
		generationId: { type: "int32" },
		memberId: { type: "string" },
		groupInstanceId: {
			type: "string",
			versions: "3+",
			nullable: "3+",
			default: null
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: 0
		},
		errorCode: { type: "int16" }
	}
});
// packages/foundation/kafka-protocol/src/definitions/13-leave-group.ts
const leaveGroup = defineApi({
	key: 13,
	name: "LeaveGroup",
	versions: "0-5",
	flexibleFrom: 4,
	request: {
		groupId: { type: "string" },
		memberId: {
			type: "string",
			versions: "0-2",
			default: ""
		},
		members: {
			type: "array",
			versions: "3+",
			default: [],
			of: {
				memberId: { type: "string" },
				groupInstanceId: {
					type: "string",
					nullable: "3+",
					default: null
				},
				reason: {
					type: "prose",
					versions: "5+",
					nullable: "5+",
					ignorable: true,
					default: null
				}
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: 0
		},
		errorCode: { type: "int16" },
		members: {
			type: "array",
			versions: "3+",
			default: [],
			of: {
				memberId: { type: "string" },
				groupInstanceId: {
					type: "string",
					nullable: "3+"
				},
				errorCode: { type: "int16" }
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/14-sync-group.ts
const syncGroup = defineApi({
	key: 14,
	name: "SyncGroup",
	versions: "0-5",
	flexibleFrom: 4,
	request: {
		groupId: { type: "string" },
		generationId: { type: "int32" },
		memberId: { type: "string" },
		groupInstanceId: {
			type: "string",
			versions: "3+",
			nullable: "3+",
			default: null
		},
		protocolType: {
			type: "string",
			versions: "5+",
			nullable: "5+",
			ignorable: true,
			default: null
		},
		protocolName: {
			type: "string",
			versions: "5+",
			nullable: "5+",
			ignorable: true,
			default: null
		},
		assignments: {
			type: "array",
			of: {
				memberId: { type: "string" },
				assignment: { type: "bytes" }
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: 0
		},
		errorCode: { type: "int16" },
		protocolType: {
			type: "string",
			versions: "5+",
			nullable: "5+",
			ignorable: true,
			default: null
		},
		protocolName: {
			type: "string",
			versions: "5+",
			nullable: "5+",
			ignorable: true,
			default: null
		},
		assignment: { type: "bytes" }
	}
});
// packages/foundation/kafka-protocol/src/definitions/15-describe-groups.ts
const describeGroups$1 = defineApi({
	key: 15,
	name: "DescribeGroups",
	versions: "0-6",
	flexibleFrom: 5,
	request: {
		groups: {
			type: "array",
			of: "string"
		},
		includeAuthorizedOperations: {
			type: "bool",
			versions: "3+",
			default: false
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: 0
		},
		groups: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					versions: "6+",
					nullable: "6+",
					ignorable: true,
					default: null
				},
				groupId: { type: "string" },
				groupState: { type: "string" },
				protocolType: { type: "string" },
				protocolData: { type: "string" },
				members: {
					type: "array",
					of: {
						memberId: { type: "string" },
						groupInstanceId: {
							type: "string",
							versions: "4+",
							nullable: "4+",
							ignorable: true,
							default: null
						},
						clientId: { type: "string" },
						clientHost: { type: "string" },
						memberMetadata: { type: "bytes" },
						memberAssignment: { type: "bytes" }
					}
				},
				authorizedOperations: {
					type: "int32",
					versions: "3+",
					default: -2147483648
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/16-list-groups.ts
const listGroups$1 = defineApi({
	key: 16,
	name: "ListGroups",
	versions: "0-5",
	flexibleFrom: 3,
	request: {
		statesFilter: {
			type: "array",
			of: "string",
			versions: "4+",
			default: []
		},
		typesFilter: {
			type: "array",
			of: "string",
			versions: "5+",
			default: []
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: 0
		},
		errorCode: { type: "int16" },
		groups: {
			type: "array",
			of: {
				groupId: { type: "string" },
				protocolType: { type: "string" },
				groupState: {
					type: "string",
					versions: "4+",
					ignorable: true
				},
				groupType: {
					type: "string",
					versions: "5+",
					ignorable: true
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/17-sasl-handshake.ts
const saslHandshake = defineApi({
	key: 17,
	name: "SaslHandshake",
	versions: "0-1",
	flexibleFrom: "never",
	request: { mechanism: { type: "string" } },
	response: {
		errorCode: { type: "int16" },
		mechanisms: {
			type: "array",
			of: "string"
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/18-api-versions.ts
const apiVersions = defineApi({
	key: 18,
	name: "ApiVersions",
	versions: "0-5",
	flexibleFrom: 3,
	request: {
		clientSoftwareName: {
			type: "string",
			versions: "3+",
			ignorable: true,
			default: ""
		},
		clientSoftwareVersion: {
			type: "string",
			versions: "3+",
			ignorable: true,
			default: ""
		},
		clusterId: {
			type: "string",
			versions: "5+",
			nullable: "5+",
			ignorable: true,
			default: null
		},
		nodeId: {
			type: "int32",
			versions: "5+",
			ignorable: true,
			default: -1
		}
	},
	response: {
		errorCode: { type: "int16" },
		apiKeys: {
			type: "array",
			of: {
				apiKey: { type: "int16" },
				minVersion: { type: "int16" },
				maxVersion: { type: "int16" }
			}
		},
		throttleTimeMs: {
			type: "int32",
			versions: "1+",
			ignorable: true,
			default: 0
		},
		supportedFeatures: {
			type: "array",
			versions: "3+",
			tag: 0,
			ignorable: true,
			of: {
				name: { type: "string" },
				minVersion: { type: "int16" },
				maxVersion: { type: "int16" }
			}
		},
		finalizedFeaturesEpoch: {
			type: "int64",
			versions: "3+",
			tag: 1,
			ignorable: true,
			default: -1
		},
		finalizedFeatures: {
			type: "array",
			versions: "3+",
			tag: 2,
			ignorable: true,
			of: {
				name: { type: "string" },
				maxVersionLevel: { type: "int16" },
				minVersionLevel: { type: "int16" }
			}
		},
		zkMigrationReady: {
			type: "bool",
			versions: "3+",
			tag: 3,
			ignorable: true
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/19-create-topics.ts
const createTopics = defineApi({
	key: 19,
	name: "CreateTopics",
	versions: "2-7",
	flexibleFrom: 5,
	request: {
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				numPartitions: { type: "int32" },
				replicationFactor: { type: "int16" },
				assignments: {
					type: "array",
					default: [],
					of: {
						partitionIndex: { type: "int32" },
						brokerIds: {
							type: "array",
							of: "int32"
						}
					}
				},
				configs: {
					type: "array",
					default: [],
					of: {
						name: { type: "string" },
						value: {
							type: "string",
							nullable: "2+"
						}
					}
				}
			}
		},
		timeoutMs: {
			type: "int32",
			default: 6e4
		},
		validateOnly: {
			type: "bool",
			default: false
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				topicId: {
					type: "uuid",
					versions: "7+",
					ignorable: true
				},
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "2+",
					default: null
				},
				topicConfigErrorCode: {
					type: "int16",
					versions: "5+",
					tag: 0,
					ignorable: true
				},
				numPartitions: {
					type: "int32",
					versions: "5+",
					ignorable: true,
					default: -1
				},
				replicationFactor: {
					type: "int16",
					versions: "5+",
					ignorable: true,
					default: -1
				},
				configs: {
					type: "array",
					versions: "5+",
					nullable: "5+",
					ignorable: true,
					of: {
						name: { type: "string" },
						value: {
							type: "string",
							nullable: "5+"
						},
						readOnly: { type: "bool" },
						configSource: {
							type: "int8",
							default: -1
						},
						isSensitive: { type: "bool" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/20-delete-topics.ts
const deleteTopics = defineApi({
	key: 20,
	name: "DeleteTopics",
	versions: "1-6",
	flexibleFrom: 4,
	request: {
		topics: {
			type: "array",
			versions: "6+",
			default: [],
			of: {
				name: {
					type: "string",
					nullable: "6+",
					default: null
				},
				topicId: {
					type: "uuid",
					default: ZERO_UUID
				}
			}
		},
		topicNames: {
			type: "array",
			of: "string",
			versions: "1-5",
			ignorable: true,
			default: []
		},
		timeoutMs: { type: "int32" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		responses: {
			type: "array",
			of: {
				name: {
					type: "string",
					nullable: "6+"
				},
				topicId: {
					type: "uuid",
					versions: "6+",
					ignorable: true
				},
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					versions: "5+",
					nullable: "5+",
					ignorable: true,
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/21-delete-records.ts
const deleteRecords = defineApi({
	key: 21,
	name: "DeleteRecords",
	versions: "0-2",
	flexibleFrom: 2,
	request: {
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						offset: { type: "int64Clamped" }
					}
				}
			}
		},
		timeoutMs: { type: "int32" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						lowWatermark: { type: "int64" },
						errorCode: { type: "int16" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/22-init-producer-id.ts
const initProducerId = defineApi({
	key: 22,
	name: "InitProducerId",
	versions: "0-5",
	flexibleFrom: 2,
	request: {
		transactionalId: {
			type: "string",
			nullable: "0+"
		},
		transactionTimeoutMs: { type: "int32" },
		producerId: {
			type: "int64",
			versions: "3+",
			default: -1
		},
		producerEpoch: {
			type: "int16",
			versions: "3+",
			default: -1
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		producerId: { type: "int64" },
		producerEpoch: { type: "int16" }
	}
});
// packages/foundation/kafka-protocol/src/definitions/24-add-partitions-to-txn.ts
const TOPIC = defineStruct({
	name: { type: "string" },
	partitions: {
		type: "array",
		of: "int32"
	}
});
const TOPIC_RESULT = defineStruct({
	name: { type: "string" },
	resultsByPartition: {
		type: "array",
		of: {
			partitionIndex: { type: "int32" },
			errorCode: { type: "int16" }
		}
	}
});
const addPartitionsToTxn = defineApi({
	key: 24,
	name: "AddPartitionsToTxn",
	versions: "0-5",
	flexibleFrom: 3,
	request: {
		transactions: {
			type: "array",
			versions: "4+",
			default: [],
			of: {
				transactionalId: { type: "string" },
				producerId: { type: "int64" },
				producerEpoch: { type: "int16" },
				verifyOnly: {
					type: "bool",
					default: false
				},
				topics: {
					type: "array",
					of: TOPIC
				}
			}
		},
		v3AndBelowTransactionalId: {
			type: "string",
			versions: "0-3",
			default: ""
		},
		v3AndBelowProducerId: {
			type: "int64",
			versions: "0-3",
			default: 0
		},
		v3AndBelowProducerEpoch: {
			type: "int16",
			versions: "0-3",
			default: 0
		},
		v3AndBelowTopics: {
			type: "array",
			versions: "0-3",
			default: [],
			of: TOPIC
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: {
			type: "int16",
			versions: "4+",
			ignorable: true,
			default: 0
		},
		resultsByTransaction: {
			type: "array",
			versions: "4+",
			default: [],
			of: {
				transactionalId: { type: "string" },
				topicResults: {
					type: "array",
					of: TOPIC_RESULT
				}
			}
		},
		resultsByTopicV3AndBelow: {
			type: "array",
			versions: "0-3",
			default: [],
			of: TOPIC_RESULT
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/25-add-offsets-to-txn.ts
const addOffsetsToTxn = defineApi({
	key: 25,
	name: "AddOffsetsToTxn",
	versions: "0-4",
	flexibleFrom: 3,
	request: {
		transactionalId: { type: "string" },
		producerId: { type: "int64" },
		producerEpoch: { type: "int16" },
		groupId: { type: "string" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" }
	}
});
// packages/foundation/kafka-protocol/src/definitions/26-end-txn.ts
const endTxn = defineApi({
	key: 26,
	name: "EndTxn",
	versions: "0-5",
	flexibleFrom: 3,
	request: {
		transactionalId: { type: "string" },
		producerId: { type: "int64" },
		producerEpoch: { type: "int16" },
		committed: { type: "bool" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		producerId: {
			type: "int64",
			versions: "5+",
			ignorable: true,
			default: -1
		},
		producerEpoch: {
			type: "int16",
			versions: "5+",
			ignorable: true,
			default: -1
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/28-txn-offset-commit.ts
const txnOffsetCommit = defineApi({
	key: 28,
	name: "TxnOffsetCommit",
	versions: "0-6",
	flexibleFrom: 3,
	request: {
		transactionalId: { type: "string" },
		groupId: { type: "string" },
		producerId: { type: "int64" },
		producerEpoch: { type: "int16" },
		generationIdOrMemberEpoch: {
			type: "int32",
			versions: "3+",
			default: -1
		},
		memberId: {
			type: "string",
			versions: "3+",
			default: ""
		},
		groupInstanceId: {
			type: "string",
			versions: "3+",
			nullable: "3+",
			default: null
		},
		topics: {
			type: "array",
			of: {
				name: {
					type: "string",
					versions: "0-5",
					ignorable: true,
					default: ""
				},
				topicId: {
					type: "uuid",
					versions: "6+",
					ignorable: true,
					default: ZERO_UUID
				},
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						committedOffset: { type: "int64Clamped" },
						committedLeaderEpoch: {
							type: "int32",
							versions: "2+",
							ignorable: true,
							default: -1
						},
						committedMetadata: {
							type: "string",
							nullable: "0+"
						}
					}
				}
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		topics: {
			type: "array",
			of: {
				name: {
					type: "string",
					versions: "0-5",
					ignorable: true
				},
				topicId: {
					type: "uuid",
					versions: "6+",
					ignorable: true
				},
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/29-describe-acls.ts
const describeAcls = defineApi({
	key: 29,
	name: "DescribeAcls",
	versions: "1-3",
	flexibleFrom: 2,
	request: {
		resourceTypeFilter: { type: "int8" },
		resourceNameFilter: {
			type: "string",
			nullable: "1+"
		},
		patternTypeFilter: {
			type: "int8",
			default: 3
		},
		principalFilter: {
			type: "string",
			nullable: "1+"
		},
		hostFilter: {
			type: "string",
			nullable: "1+"
		},
		operation: { type: "int8" },
		permissionType: { type: "int8" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "1+",
			default: null
		},
		resources: {
			type: "array",
			of: {
				resourceType: { type: "int8" },
				resourceName: { type: "string" },
				patternType: {
					type: "int8",
					default: 3
				},
				acls: {
					type: "array",
					of: {
						principal: { type: "string" },
						host: { type: "string" },
						operation: { type: "int8" },
						permissionType: { type: "int8" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/30-create-acls.ts
const createAcls = defineApi({
	key: 30,
	name: "CreateAcls",
	versions: "1-3",
	flexibleFrom: 2,
	request: { creations: {
		type: "array",
		of: {
			resourceType: { type: "int8" },
			resourceName: { type: "string" },
			resourcePatternType: {
				type: "int8",
				default: 3
			},
			principal: { type: "string" },
			host: { type: "string" },
			operation: { type: "int8" },
			permissionType: { type: "int8" }
		}
	} },
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		results: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "1+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/31-delete-acls.ts
const deleteAcls = defineApi({
	key: 31,
	name: "DeleteAcls",
	versions: "1-3",
	flexibleFrom: 2,
	request: { filters: {
		type: "array",
		of: {
			resourceTypeFilter: { type: "int8" },
			resourceNameFilter: {
				type: "string",
				nullable: "1+"
			},
			patternTypeFilter: {
				type: "int8",
				default: 3
			},
			principalFilter: {
				type: "string",
				nullable: "1+"
			},
			hostFilter: {
				type: "string",
				nullable: "1+"
			},
			operation: { type: "int8" },
			permissionType: { type: "int8" }
		}
	} },
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		filterResults: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "1+",
					default: null
				},
				matchingAcls: {
					type: "array",
					of: {
						errorCode: { type: "int16" },
						errorMessage: {
							type: "prose",
							nullable: "1+",
							default: null
						},
						resourceType: { type: "int8" },
						resourceName: { type: "string" },
						patternType: {
							type: "int8",
							default: 3
						},
						principal: { type: "string" },
						host: { type: "string" },
						operation: { type: "int8" },
						permissionType: { type: "int8" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/32-describe-configs.ts
const describeConfigs = defineApi({
	key: 32,
	name: "DescribeConfigs",
	versions: "1-4",
	flexibleFrom: 4,
	request: {
		resources: {
			type: "array",
			of: {
				resourceType: { type: "int8" },
				resourceName: { type: "string" },
				configurationKeys: {
					type: "array",
					of: "string",
					nullable: "1+"
				}
			}
		},
		includeSynonyms: {
			type: "bool",
			default: false
		},
		includeDocumentation: {
			type: "bool",
			versions: "3+",
			default: false
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		results: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "1+",
					default: null
				},
				resourceType: { type: "int8" },
				resourceName: { type: "string" },
				configs: {
					type: "array",
					of: {
						name: { type: "string" },
						value: {
							type: "string",
							nullable: "1+"
						},
						readOnly: { type: "bool" },
						configSource: {
							type: "int8",
							default: -1
						},
						isSensitive: { type: "bool" },
						synonyms: {
							type: "array",
							default: [],
							of: {
								name: { type: "string" },
								value: {
									type: "string",
									nullable: "1+"
								},
								source: { type: "int8" }
							}
						},
						configType: {
							type: "int8",
							versions: "3+",
							ignorable: true,
							default: 0
						},
						documentation: {
							type: "prose",
							versions: "3+",
							nullable: "3+",
							ignorable: true,
							default: null
						}
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/35-describe-log-dirs.ts
const describeLogDirs = defineApi({
	key: 35,
	name: "DescribeLogDirs",
	versions: "1-5",
	flexibleFrom: 2,
	request: { topics: {
		type: "array",
		nullable: "1+",
		of: {
			topic: { type: "string" },
			partitions: {
				type: "array",
				of: "int32"
			}
		}
	} },
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: {
			type: "int16",
			versions: "3+",
			ignorable: true
		},
		results: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				logDir: { type: "string" },
				topics: {
					type: "array",
					of: {
						name: { type: "string" },
						partitions: {
							type: "array",
							of: {
								partitionIndex: { type: "int32" },
								partitionSize: { type: "int64" },
								offsetLag: { type: "int64" },
								isFutureKey: { type: "bool" }
							}
						}
					}
				},
				totalBytes: {
					type: "int64",
					versions: "4+",
					ignorable: true,
					default: -1
				},
				usableBytes: {
					type: "int64",
					versions: "4+",
					ignorable: true,
					default: -1
				},
				isCordoned: {
					type: "bool",
					versions: "5+",
					ignorable: true,
					default: false
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/36-sasl-authenticate.ts
const saslAuthenticate = defineApi({
	key: 36,
	name: "SaslAuthenticate",
	versions: "0-2",
	flexibleFrom: 2,
	request: { authBytes: { type: "bytes" } },
	response: {
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		},
		authBytes: { type: "bytes" },
		sessionLifetimeMs: {
			type: "int64Clamped",
			versions: "1+",
			default: 0,
			ignorable: true
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/37-create-partitions.ts
const createPartitions = defineApi({
	key: 37,
	name: "CreatePartitions",
	versions: "0-3",
	flexibleFrom: 2,
	request: {
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				count: { type: "int32" },
				assignments: {
					type: "array",
					nullable: "0+",
					of: { brokerIds: {
						type: "array",
						of: "int32"
					} }
				}
			}
		},
		timeoutMs: { type: "int32" },
		validateOnly: { type: "bool" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		results: {
			type: "array",
			of: {
				name: { type: "string" },
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "0+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/42-delete-groups.ts
const deleteGroups = defineApi({
	key: 42,
	name: "DeleteGroups",
	versions: "0-3",
	flexibleFrom: 2,
	request: { groupsNames: {
		type: "array",
		of: "string"
	} },
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		results: {
			type: "array",
			of: {
				groupId: { type: "string" },
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					versions: "3+",
					nullable: "3+",
					ignorable: true,
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/43-elect-leaders.ts
const electLeaders = defineApi({
	key: 43,
	name: "ElectLeaders",
	versions: "0-2",
	flexibleFrom: 2,
	request: {
		electionType: {
			type: "int8",
			versions: "1+",
			default: 0
		},
		topicPartitions: {
			type: "array",
			nullable: "0+",
			of: {
				topic: { type: "string" },
				partitions: {
					type: "array",
					of: "int32"
				}
			}
		},
		timeoutMs: {
			type: "int32",
			default: 6e4
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: {
			type: "int16",
			versions: "1+",
			default: 0
		},
		replicaElectionResults: {
			type: "array",
			of: {
				topic: { type: "string" },
				partitionResult: {
					type: "array",
					of: {
						partitionId: { type: "int32" },
						errorCode: { type: "int16" },
						errorMessage: {
							type: "prose",
							nullable: "0+",
							default: null
						}
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/44-incremental-alter-configs.ts
const incrementalAlterConfigs = defineApi({
	key: 44,
	name: "IncrementalAlterConfigs",
	versions: "0-1",
	flexibleFrom: 1,
	request: {
		resources: {
			type: "array",
			of: {
				resourceType: { type: "int8" },
				resourceName: { type: "string" },
				configs: {
					type: "array",
					of: {
						name: { type: "string" },
						configOperation: { type: "int8" },
						value: {
							type: "string",
							nullable: "0+"
						}
					}
				}
			}
		},
		validateOnly: { type: "bool" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		responses: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "0+",
					default: null
				},
				resourceType: { type: "int8" },
				resourceName: { type: "string" }
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/45-alter-partition-reassignments.ts
const alterPartitionReassignments = defineApi({
	key: 45,
	name: "AlterPartitionReassignments",
	versions: "0-1",
	flexibleFrom: 0,
	request: {
		timeoutMs: {
			type: "int32",
			default: 6e4
		},
		allowReplicationFactorChange: {
			type: "bool",
			versions: "1+",
			default: true
		},
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						replicas: {
							type: "array",
							of: "int32",
							nullable: "0+",
							default: null
						}
					}
				}
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		allowReplicationFactorChange: {
			type: "bool",
			versions: "1+",
			ignorable: true,
			default: true
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		},
		responses: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" },
						errorMessage: {
							type: "prose",
							nullable: "0+",
							default: null
						}
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/46-list-partition-reassignments.ts
const listPartitionReassignments = defineApi({
	key: 46,
	name: "ListPartitionReassignments",
	versions: "0",
	flexibleFrom: 0,
	request: {
		timeoutMs: {
			type: "int32",
			default: 6e4
		},
		topics: {
			type: "array",
			nullable: "0+",
			default: null,
			of: {
				name: { type: "string" },
				partitionIndexes: {
					type: "array",
					of: "int32"
				}
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		},
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						replicas: {
							type: "array",
							of: "int32"
						},
						addingReplicas: {
							type: "array",
							of: "int32"
						},
						removingReplicas: {
							type: "array",
							of: "int32"
						}
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/47-offset-delete.ts
const offsetDelete = defineApi({
	key: 47,
	name: "OffsetDelete",
	versions: "0",
	flexibleFrom: "never",
	request: {
		groupId: { type: "string" },
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: { partitionIndex: { type: "int32" } }
				}
			}
		}
	},
	response: {
		errorCode: { type: "int16" },
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		topics: {
			type: "array",
			of: {
				name: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/48-describe-client-quotas.ts
const describeClientQuotas = defineApi({
	key: 48,
	name: "DescribeClientQuotas",
	versions: "0-1",
	flexibleFrom: 1,
	request: {
		components: {
			type: "array",
			of: {
				entityType: { type: "string" },
				matchType: { type: "int8" },
				match: {
					type: "string",
					nullable: "0+"
				}
			}
		},
		strict: { type: "bool" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		},
		entries: {
			type: "array",
			nullable: "0+",
			of: {
				entity: {
					type: "array",
					of: {
						entityType: { type: "string" },
						entityName: {
							type: "string",
							nullable: "0+"
						}
					}
				},
				values: {
					type: "array",
					of: {
						key: { type: "string" },
						value: { type: "float64" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/49-alter-client-quotas.ts
const alterClientQuotas = defineApi({
	key: 49,
	name: "AlterClientQuotas",
	versions: "0-1",
	flexibleFrom: 1,
	request: {
		entries: {
			type: "array",
			of: {
				entity: {
					type: "array",
					of: {
						entityType: { type: "string" },
						entityName: {
							type: "string",
							nullable: "0+"
						}
					}
				},
				ops: {
					type: "array",
					of: {
						key: { type: "string" },
						value: { type: "float64" },
						remove: { type: "bool" }
					}
				}
			}
		},
		validateOnly: { type: "bool" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		entries: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "0+",
					default: null
				},
				entity: {
					type: "array",
					of: {
						entityType: { type: "string" },
						entityName: {
							type: "string",
							nullable: "0+"
						}
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/50-describe-user-scram-credentials.ts
const describeUserScramCredentials = defineApi({
	key: 50,
	name: "DescribeUserScramCredentials",
	versions: "0",
	flexibleFrom: 0,
	request: { users: {
		type: "array",
		nullable: "0+",
		of: { name: { type: "string" } }
	} },
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		},
		results: {
			type: "array",
			of: {
				user: { type: "string" },
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "0+",
					default: null
				},
				credentialInfos: {
					type: "array",
					of: {
						mechanism: { type: "int8" },
						iterations: { type: "int32" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/51-alter-user-scram-credentials.ts
const alterUserScramCredentials = defineApi({
	key: 51,
	name: "AlterUserScramCredentials",
	versions: "0",
	flexibleFrom: 0,
	request: {
		deletions: {
			type: "array",
			of: {
				name: { type: "string" },
				mechanism: { type: "int8" }
			}
		},
		upsertions: {
			type: "array",
			of: {
				name: { type: "string" },
				mechanism: { type: "int8" },
				iterations: { type: "int32" },
				salt: { type: "bytes" },
				saltedPassword: { type: "bytes" }
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		results: {
			type: "array",
			of: {
				user: { type: "string" },
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "0+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/55-describe-quorum.ts
const REPLICA_STATE = defineStruct({
	replicaId: { type: "int32" },
	replicaDirectoryId: {
		type: "uuid",
		versions: "2+",
		ignorable: true,
		default: ZERO_UUID
	},
	logEndOffset: { type: "int64" },
	lastFetchTimestamp: {
		type: "int64",
		versions: "1+",
		ignorable: true,
		default: -1
	},
	lastCaughtUpTimestamp: {
		type: "int64",
		versions: "1+",
		ignorable: true,
		default: -1
	}
});
const describeQuorum = defineApi({
	key: 55,
	name: "DescribeQuorum",
	versions: "0-2",
	flexibleFrom: 0,
	request: { topics: {
		type: "array",
		of: {
			topicName: { type: "string" },
			partitions: {
				type: "array",
				of: { partitionIndex: { type: "int32" } }
			}
		}
	} },
	response: {
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			versions: "2+",
			nullable: "2+",
			ignorable: true,
			default: null
		},
		topics: {
			type: "array",
			of: {
				topicName: { type: "string" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" },
						errorMessage: {
							type: "prose",
							versions: "2+",
							nullable: "2+",
							ignorable: true,
							default: null
						},
						leaderId: { type: "int32" },
						leaderEpoch: { type: "int32" },
						highWatermark: { type: "int64" },
						currentVoters: {
							type: "array",
							of: REPLICA_STATE
						},
						observers: {
							type: "array",
							of: REPLICA_STATE
						}
					}
				}
			}
		},
		nodes: {
			type: "array",
			versions: "2+",
			ignorable: true,
			default: [],
			of: {
				nodeId: { type: "int32" },
				listeners: {
					type: "array",
					of: {
						name: { type: "string" },
						host: { type: "string" },
						port: { type: "uint16" }
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/57-update-features.ts
const updateFeatures = defineApi({
	key: 57,
	name: "UpdateFeatures",
	versions: "0-2",
	flexibleFrom: 0,
	request: {
		timeoutMs: {
			type: "int32",
			default: 6e4
		},
		featureUpdates: {
			type: "array",
			of: {
				feature: { type: "string" },
				maxVersionLevel: { type: "int16" },
				allowDowngrade: {
					type: "bool",
					versions: "0",
					default: false
				},
				upgradeType: {
					type: "int8",
					versions: "1+",
					default: 1
				}
			}
		},
		validateOnly: {
			type: "bool",
			versions: "1+",
			default: false
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		},
		results: {
			type: "array",
			versions: "0-1",
			ignorable: true,
			default: [],
			of: {
				feature: { type: "string" },
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "0+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/65-describe-transactions.ts
const describeTransactions = defineApi({
	key: 65,
	name: "DescribeTransactions",
	versions: "0",
	flexibleFrom: 0,
	request: { transactionalIds: {
		type: "array",
		of: "string"
	} },
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		transactionStates: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				transactionalId: { type: "string" },
				transactionState: { type: "string" },
				transactionTimeoutMs: { type: "int32" },
				transactionStartTimeMs: { type: "int64" },
				producerId: { type: "int64" },
				producerEpoch: { type: "int16" },
				topics: {
					type: "array",
					of: {
						topic: { type: "string" },
						partitions: {
							type: "array",
							of: "int32"
						}
					}
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/66-list-transactions.ts
const listTransactions$1 = defineApi({
	key: 66,
	name: "ListTransactions",
	versions: "0-2",
	flexibleFrom: 0,
	request: {
		stateFilters: {
			type: "array",
			of: "string"
		},
		producerIdFilters: {
			type: "array",
			of: "int64Clamped"
		},
		durationFilter: {
			type: "int64Clamped",
			versions: "1+",
			default: -1
		},
		transactionalIdPattern: {
			type: "string",
			versions: "2+",
			nullable: "2+",
			default: null
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		unknownStateFilters: {
			type: "array",
			of: "string"
		},
		transactionStates: {
			type: "array",
			of: {
				transactionalId: { type: "string" },
				producerId: { type: "int64" },
				transactionState: { type: "string" }
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/68-consumer-group-heartbeat.ts
const TOPIC_PARTITIONS = defineStruct({
	topicId: { type: "uuid" },
	partitions: {
		type: "array",
		of: "int32"
	}
});
const consumerGroupHeartbeat = defineApi({
	key: 68,
	name: "ConsumerGroupHeartbeat",
	versions: "0-1",
	flexibleFrom: 0,
	request: {
		groupId: { type: "string" },
		memberId: { type: "string" },
		memberEpoch: { type: "int32" },
		instanceId: {
			type: "string",
			nullable: "0+",
			default: null
		},
		rackId: {
			type: "string",
			nullable: "0+",
			default: null
		},
		rebalanceTimeoutMs: {
			type: "int32",
			default: -1
		},
		subscribedTopicNames: {
			type: "array",
			of: "string",
			nullable: "0+",
			default: null
		},
		subscribedTopicRegex: {
			type: "string",
			versions: "1+",
			nullable: "1+",
			default: null
		},
		serverAssignor: {
			type: "string",
			nullable: "0+",
			default: null
		},
		topicPartitions: {
			type: "array",
			of: TOPIC_PARTITIONS,
			nullable: "0+",
			default: null
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		},
		memberId: {
			type: "string",
			nullable: "0+",
			default: null
		},
		memberEpoch: { type: "int32" },
		heartbeatIntervalMs: { type: "int32" },
		assignment: {
			type: "struct",
			nullable: "0+",
			default: null,
			fields: { topicPartitions: {
				type: "array",
				of: TOPIC_PARTITIONS
			} }
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/69-consumer-group-describe.ts
const ASSIGNMENT$1 = defineStruct({ topicPartitions: {
	type: "array",
	of: {
		topicId: { type: "uuid" },
		topicName: { type: "string" },
		partitions: {
			type: "array",
			of: "int32"
		}
	}
} });
const consumerGroupDescribe = defineApi({
	key: 69,
	name: "ConsumerGroupDescribe",
	versions: "0-1",
	flexibleFrom: 0,
	request: {
		groupIds: {
			type: "array",
			of: "string"
		},
		includeAuthorizedOperations: { type: "bool" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		groups: {
			type: "array",
			of: {
				errorCode: { type: "int16" },
				errorMessage: {
					type: "prose",
					nullable: "0+",
					default: null
				},
				groupId: { type: "string" },
				groupState: { type: "string" },
				groupEpoch: { type: "int32" },
				assignmentEpoch: { type: "int32" },
				assignorName: { type: "string" },
				members: {
					type: "array",
					of: {
						memberId: { type: "string" },
						instanceId: {
							type: "string",
							nullable: "0+",
							default: null
						},
						rackId: {
							type: "string",
							nullable: "0+",
							default: null
						},
						memberEpoch: { type: "int32" },
						clientId: { type: "string" },
						clientHost: { type: "string" },
						subscribedTopicNames: {
							type: "array",
							of: "string"
						},
						subscribedTopicRegex: {
							type: "string",
							nullable: "0+",
							default: null
						},
						assignment: {
							type: "struct",
							fields: ASSIGNMENT$1
						},
						targetAssignment: {
							type: "struct",
							fields: ASSIGNMENT$1
						},
						memberType: {
							type: "int8",
							versions: "1+",
							ignorable: true,
							default: -1
						}
					}
				},
				authorizedOperations: {
					type: "int32",
					default: -2147483648
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/76-share-group-heartbeat.ts
const shareGroupHeartbeat = defineApi({
	key: 76,
	name: "ShareGroupHeartbeat",
	versions: "1",
	flexibleFrom: 0,
	request: {
		groupId: { type: "string" },
		memberId: { type: "string" },
		memberEpoch: { type: "int32" },
		rackId: {
			type: "string",
			nullable: "1+",
			default: null
		},
		subscribedTopicNames: {
			type: "array",
			of: "string",
			nullable: "1+",
			default: null
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "1+",
			default: null
		},
		memberId: {
			type: "string",
			nullable: "1+",
			default: null
		},
		memberEpoch: { type: "int32" },
		heartbeatIntervalMs: { type: "int32" },
		assignment: {
			type: "struct",
			nullable: "1+",
			default: null,
			fields: { topicPartitions: {
				type: "array",
				of: {
					topicId: { type: "uuid" },
					partitions: {
						type: "array",
						of: "int32"
					}
				}
			} }
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/78-share-fetch.ts
const shareFetch = defineApi({
	key: 78,
	name: "ShareFetch",
	versions: "1-2",
	flexibleFrom: 0,
	request: {
		groupId: {
			type: "string",
			nullable: "1+",
			default: null
		},
		memberId: {
			type: "string",
			nullable: "1+"
		},
		shareSessionEpoch: { type: "int32" },
		maxWaitMs: { type: "int32" },
		minBytes: { type: "int32" },
		maxBytes: {
			type: "int32",
			default: 2147483647
		},
		maxRecords: { type: "int32" },
		batchSize: { type: "int32" },
		shareAcquireMode: {
			type: "int8",
			versions: "2+",
			ignorable: true,
			default: 0
		},
		isRenewAck: {
			type: "bool",
			versions: "2+",
			default: false
		},
		topics: {
			type: "array",
			of: {
				topicId: { type: "uuid" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						acknowledgementBatches: {
							type: "array",
							of: {
								firstOffset: { type: "int64" },
								lastOffset: { type: "int64" },
								acknowledgeTypes: {
									type: "array",
									of: "int8"
								}
							}
						}
					}
				}
			}
		},
		forgottenTopicsData: {
			type: "array",
			of: {
				topicId: { type: "uuid" },
				partitions: {
					type: "array",
					of: "int32"
				}
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "1+",
			default: null
		},
		acquisitionLockTimeoutMs: { type: "int32" },
		responses: {
			type: "array",
			of: {
				topicId: { type: "uuid" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" },
						errorMessage: {
							type: "prose",
							nullable: "1+",
							default: null
						},
						acknowledgeErrorCode: { type: "int16" },
						acknowledgeErrorMessage: {
							type: "prose",
							nullable: "1+",
							default: null
						},
						currentLeader: {
							type: "struct",
							fields: {
								leaderId: { type: "int32" },
								leaderEpoch: { type: "int32" }
							}
						},
						records: { type: "records" },
						acquiredRecords: {
							type: "array",
							of: {
								firstOffset: { type: "int64" },
								lastOffset: { type: "int64" },
								deliveryCount: { type: "int16" }
							}
						}
					}
				}
			}
		},
		nodeEndpoints: {
			type: "array",
			of: {
				nodeId: { type: "int32" },
				host: { type: "string" },
				port: { type: "int32" },
				rack: {
					type: "string",
					nullable: "1+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/79-share-acknowledge.ts
const shareAcknowledge = defineApi({
	key: 79,
	name: "ShareAcknowledge",
	versions: "1-2",
	flexibleFrom: 0,
	request: {
		groupId: {
			type: "string",
			nullable: "1+",
			default: null
		},
		memberId: {
			type: "string",
			nullable: "1+"
		},
		shareSessionEpoch: { type: "int32" },
		isRenewAck: {
			type: "bool",
			versions: "2+",
			default: false
		},
		topics: {
			type: "array",
			of: {
				topicId: { type: "uuid" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						acknowledgementBatches: {
							type: "array",
							of: {
								firstOffset: { type: "int64" },
								lastOffset: { type: "int64" },
								acknowledgeTypes: {
									type: "array",
									of: "int8"
								}
							}
						}
					}
				}
			}
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "1+",
			default: null
		},
		acquisitionLockTimeoutMs: {
			type: "int32",
			versions: "2+",
			ignorable: true,
			default: 0
		},
		responses: {
			type: "array",
			of: {
				topicId: { type: "uuid" },
				partitions: {
					type: "array",
					of: {
						partitionIndex: { type: "int32" },
						errorCode: { type: "int16" },
						errorMessage: {
							type: "prose",
							nullable: "1+",
							default: null
						},
						currentLeader: {
							type: "struct",
							fields: {
								leaderId: { type: "int32" },
								leaderEpoch: { type: "int32" }
							}
						}
					}
				}
			}
		},
		nodeEndpoints: {
			type: "array",
			of: {
				nodeId: { type: "int32" },
				host: { type: "string" },
				port: { type: "int32" },
				rack: {
					type: "string",
					nullable: "1+",
					default: null
				}
			}
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/80-add-raft-voter.ts
const addRaftVoter = defineApi({
	key: 80,
	name: "AddRaftVoter",
	versions: "0-1",
	flexibleFrom: 0,
	request: {
		clusterId: {
			type: "string",
			nullable: "0+"
		},
		timeoutMs: { type: "int32" },
		voterId: { type: "int32" },
		voterDirectoryId: { type: "uuid" },
		listeners: {
			type: "array",
			of: {
				name: { type: "string" },
				host: { type: "string" },
				port: { type: "uint16" }
			}
		},
		ackWhenCommitted: {
			type: "bool",
			versions: "1+",
			default: true
		}
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		}
	}
});
// packages/foundation/kafka-protocol/src/definitions/81-remove-raft-voter.ts
const removeRaftVoter = defineApi({
	key: 81,
	name: "RemoveRaftVoter",
	versions: "0",
	flexibleFrom: 0,
	request: {
		clusterId: {
			type: "string",
			nullable: "0+"
		},
		voterId: { type: "int32" },
		voterDirectoryId: { type: "uuid" }
	},
	response: {
		throttleTimeMs: {
			type: "int32",
			default: 0
		},
		errorCode: { type: "int16" },
		errorMessage: {
			type: "prose",
			nullable: "0+",
			default: null
		}
	}
});
// packages/foundation/kafka-protocol/src/codec/limits.ts
const REQUEST_LIMITS = { objectsMax: 25e4 };
const RESPONSE_LIMITS = { objectsMax: 4e6 };
const STRING_BYTES_MAX = 32767;
const CLIENT_ID_BYTES_MAX$1 = 1024;
function cutText(text, bytesMax = STRING_BYTES_MAX) {
	if (text.length <= bytesMax) return text;
	let end = bytesMax;
	while (end > 0 && ((text[end] ?? 0) & 192) === 128) end -= 1;
	return text.subarray(0, end);
}
// packages/foundation/kafka-protocol/src/definition/versions.ts
const VERSION_MAX = 32767;
const parsed = /* @__PURE__ */ new Map();
function parseVersions(range) {
	let versions = parsed.get(range);
	if (versions === void 0) {
		versions = parse(range);
		parsed.set(range, versions);
	}
	return versions;
}
function parse(range) {
	const [, from, dash, to] = /^(\d+)(?:(\+)|-(\d+))?$/.exec(range) ?? [];
	assert(from !== void 0, "a version range must be N, N-M or N+", { range });
	const min = Number.parseInt(from, 10);
	if (dash !== void 0) return {
		min,
		max: VERSION_MAX
	};
	return {
		min,
		max: to === void 0 ? min : Number.parseInt(to, 10)
	};
}
function inVersions(range, version) {
	if (range === void 0) return true;
	const { min, max } = parseVersions(range);
	return min <= version && version <= max;
}
function isFlexible(api, version) {
	return api.flexibleFrom !== "never" && version >= api.flexibleFrom;
}
// packages/foundation/kafka-protocol/src/framing/foreign-opening.ts
const OPENINGS = [
	{
		bytes: [22, 3],
		name: "a TLS connection"
	},
	...[
		"GET ",
		"HEAD",
		"POST",
		"PUT ",
		"DELE",
		"OPTI",
		"PATC",
		"CONN",
		"TRAC"
	].map((method) => ({
		bytes: [...method].map((character) => character.charCodeAt(0)),
		name: "an HTTP request"
	})),
	{
		bytes: [
			80,
			82,
			73,
			32
		],
		name: "an HTTP/2 connection"
	},
	{
		bytes: [
			83,
			83,
			72,
			45
		],
		name: "an SSH connection"
	}
];
function foreignOpening(bytes) {
	return OPENINGS.find((opening) => opening.bytes.every((byte, index) => bytes[index] === byte))?.name;
}
// packages/foundation/kafka-protocol/src/framing/frame-splitter.ts
const SIZE_BYTES$1 = 4;
const NO_BYTES$3 = /* @__PURE__ */ new Uint8Array(0);
const BUFFER_GROWTH = 8;
const BUFFER_BYTES_FIRST = 65536;
var FrameSplitter = class {
	frameBytesMax;
	#chunks = [];
	#position = 0;
	#isViewed = false;
	#heldBytes = 0;
	#prefix = new Uint8Array(SIZE_BYTES$1);
	#prefixView = new DataView(this.#prefix.buffer);
	#prefixBytes = 0;
	#size = 0;
	#buffer = NO_BYTES$3;
	#bufferedBytes = 0;
	#fault;
	constructor(frameBytesMax) {
		this.frameBytesMax = frameBytesMax;
	}
	get heldBytes() {
		return this.#heldBytes;
	}
	append(chunk) {
		if (chunk.length === 0) return;
		this.#chunks.push(new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length));
		this.#heldBytes += chunk.length;
	}
	next() {
		if (this.#fault !== void 0) throw this.#fault;
		for (let chunk = this.#chunks[0]; chunk !== void 0; chunk = this.#chunks[0]) {
			const frame = this.#readSize(chunk) ? this.#readFrame(chunk) : void 0;
			if (this.#position === chunk.length) {
				this.#chunks.shift();
				this.#position = 0;
				if (!this.#isViewed) release(chunk);
				this.#isViewed = false;
			}
			if (frame !== void 0) return frame;
		}
	}
	#readSize(chunk) {
		if (this.#prefixBytes === SIZE_BYTES$1) return true;
		while (this.#prefixBytes < SIZE_BYTES$1) {
			const byte = chunk[this.#position];
			if (byte === void 0) return false;
			this.#prefix[this.#prefixBytes++] = byte;
			this.#position++;
		}
		const size = this.#prefixView.getInt32(0);
		if (size < 0 || size > this.frameBytesMax) {
			const foreign = foreignOpening(this.#prefix);
			const what = foreign === void 0 ? "" : `; the first bytes are those of ${foreign}, not of the Kafka protocol`;
			this.#fault = new MalformedBytesError(`a frame has the size ${size}; the limit is ${this.frameBytesMax} bytes${what}`);
			throw this.#fault;
		}
		this.#size = size;
		return true;
	}
	#readFrame(chunk) {
		const left = chunk.length - this.#position;
		if (this.#bufferedBytes === 0 && left >= this.#size) {
			const frame = chunk.subarray(this.#position, this.#position + this.#size);
			this.#position += this.#size;
			this.#isViewed = true;
			return this.#finish(frame);
		}
		const count = Math.min(left, this.#size - this.#bufferedBytes);
		this.#reserve(this.#bufferedBytes + count);
		this.#buffer.set(chunk.subarray(this.#position, this.#position + count), this.#bufferedBytes);
		this.#bufferedBytes += count;
		this.#position += count;
		if (this.#bufferedBytes < this.#size) return void 0;
		return this.#finish(this.#buffer.subarray(0, this.#size));
	}
	#reserve(bytes) {
		if (bytes <= this.#buffer.length) return;
		const buffer = new Uint8Array(Math.min(Math.max(bytes * BUFFER_GROWTH, BUFFER_BYTES_FIRST), this.#size));
		buffer.set(this.#buffer.subarray(0, this.#bufferedBytes));
		release(this.#buffer);
		this.#buffer = buffer;
	}
	#finish(frame) {
		this.#heldBytes -= SIZE_BYTES$1 + frame.length;
		this.#prefixBytes = 0;
		this.#bufferedBytes = 0;
		this.#buffer = NO_BYTES$3;
		return frame;
	}
};
// packages/foundation/kafka-protocol/src/codec/plan.ts
const NOTHING$4 = Object.freeze([]);
const NO_BYTES$2 = /* @__PURE__ */ new Uint8Array(0);
function planFields(fields, wire, path) {
	return Object.entries(fields).map(([name, field]) => {
		const place = placeOf$1(field, wire.version);
		assert(place !== "tagged" || wire.flexible, "only a flexible version may have tagged fields", {
			path,
			name
		});
		return {
			name,
			path: `${path}.${name}`,
			field,
			place,
			nullable: field.nullable !== void 0 && inVersions(field.nullable, wire.version),
			missing: defaultOf(field)
		};
	});
}
function placeOf$1(field, version) {
	if (!inVersions(field.versions, version)) return "absent";
	return field.tag === void 0 ? "inline" : "tagged";
}
function defaultOf(field) {
	if (field.default !== void 0) return Array.isArray(field.default) ? NOTHING$4 : field.default;
	if (field.type === "array") return NOTHING$4;
	if (field.type === "struct") return defaultStruct(field.fields);
	return DEFAULTS[field.type];
}
function defaultStruct(fields) {
	return Object.freeze(Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, defaultOf(field)])));
}
const DEFAULTS = {
	bool: false,
	int8: 0,
	int16: 0,
	uint16: 0,
	int32: 0,
	int64: 0,
	int64Clamped: 0,
	float64: 0,
	uuid: ZERO_UUID,
	string: "",
	prose: "",
	bytes: NO_BYTES$2,
	records: null
};
// packages/foundation/kafka-protocol/src/codec/decoder.ts
function compileDecoder(fields, wire, path) {
	const { decode, objects } = structDecoder(fields, wire, path);
	return (reader) => {
		reader.charge(objects);
		return decode(reader);
	};
}
function structDecoder(fields, wire, path) {
	const planned = planFields(fields, wire, path);
	const names = planned.map(({ name }) => name);
	const inline = planned.map((field) => field.place === "inline" ? fieldDecoder(field, wire) : absent(field));
	const decoders = inline.map(({ decode }) => decode);
	const readTags = wire.flexible ? tagsDecoder(planned, wire) : void 0;
	const decode = (reader) => {
		const value = {};
		for (let index = 0; index < decoders.length; index++) value[names[index]] = decoders[index](reader);
		readTags?.(reader, value);
		return value;
	};
	return {
		decode,
		bytesMin: inline.reduce((sum, { bytesMin }) => sum + bytesMin, wire.flexible ? 1 : 0),
		objects: inline.reduce((sum, { objects }) => sum + objects, 1)
	};
}
function absent({ missing }) {
	return {
		decode: () => missing,
		bytesMin: 0,
		objects: 0
	};
}
function tagsDecoder(planned, wire) {
	const tagged = planned.filter(({ place }) => place === "tagged");
	if (tagged.length === 0) return (reader) => reader.tags();
	const known = new Map(tagged.map((each) => [each.field.tag, {
		name: each.name,
		...fieldDecoder(each, wire)
	}]));
	return (reader, value) => reader.tags((tag) => {
		const field = known.get(tag);
		if (field === void 0) return false;
		reader.charge(field.objects);
		value[field.name] = field.decode(reader);
		return true;
	});
}
function fieldDecoder({ field, nullable, path }, wire) {
	if (field.type === "array") return arrayDecoder(field.of, {
		wire,
		nullable,
		path
	});
	if (field.type === "struct") return inlineStructDecoder(field.fields, {
		wire,
		nullable,
		path
	});
	return scalarDecoder(field.type, {
		wire,
		nullable,
		path
	});
}
function inlineStructDecoder(fields, { wire, nullable, path }) {
	const struct = structDecoder(fields, wire, path);
	if (!nullable) return struct;
	const decode = (reader) => {
		const presence = reader.int8();
		if (presence === -1) return null;
		if (presence !== 1) throw new MalformedBytesError(`${path} begins with ${presence} instead of 1 or -1`);
		return struct.decode(reader);
	};
	return {
		decode,
		bytesMin: 1,
		objects: struct.objects
	};
}
function arrayDecoder(of, surroundings) {
	const { wire, path } = surroundings;
	const element = typeof of === "string" ? scalarDecoder(of, {
		wire,
		nullable: false,
		path
	}) : structDecoder(of, wire, path);
	const { decode: decodeElement } = element;
	const bytesMin = Math.max(element.bytesMin, 1);
	const objects = Math.max(element.objects, 1);
	const length = lengthDecoder(wire.flexible ? "compact" : "int32", surroundings);
	const decode = (reader) => {
		const count = length(reader);
		if (count < 0) return null;
		if (count * bytesMin > reader.remaining) throw new MalformedBytesError(`${path} has ${count} elements, but only ${reader.remaining} bytes are left`);
		reader.charge(count * objects);
		const values = [];
		for (let index = 0; index < count; index++) values.push(decodeElement(reader));
		return values;
	};
	return {
		decode,
		bytesMin: wire.flexible ? 1 : 4,
		objects: 1
	};
}
function scalarDecoder(type, surroundings) {
	const { flexible } = surroundings.wire;
	switch (type) {
		case "bool": return {
			decode: (reader) => reader.int8() !== 0,
			bytesMin: 1,
			objects: 0
		};
		case "int8": return {
			decode: (reader) => reader.int8(),
			bytesMin: 1,
			objects: 0
		};
		case "int16": return {
			decode: (reader) => reader.int16(),
			bytesMin: 2,
			objects: 0
		};
		case "uint16": return {
			decode: (reader) => reader.uint16(),
			bytesMin: 2,
			objects: 0
		};
		case "int32": return {
			decode: (reader) => reader.int32(),
			bytesMin: 4,
			objects: 0
		};
		case "int64": return {
			decode: (reader) => reader.int64(),
			bytesMin: 8,
			objects: 0
		};
		case "int64Clamped": return {
			decode: (reader) => reader.int64Clamped(),
			bytesMin: 8,
			objects: 0
		};
		case "float64": return {
			decode: (reader) => reader.float64(),
			bytesMin: 8,
			objects: 0
		};
		case "uuid": return {
			decode: (reader) => reader.uuid(),
			bytesMin: 16,
			objects: 1
		};
		case "string":
		case "prose": {
			const length = lengthDecoder(flexible ? "compact" : "int16", surroundings);
			const decode = (reader) => {
				const bytes = length(reader);
				return bytes < 0 ? null : reader.text(bytes);
			};
			return {
				decode,
				bytesMin: flexible ? 1 : 2,
				objects: 1
			};
		}
		case "bytes":
		case "records": {
			const length = lengthDecoder(flexible ? "compact" : "int32", surroundings);
			const decode = (reader) => {
				const bytes = length(reader);
				return bytes < 0 ? null : reader.bytes(bytes);
			};
			return {
				decode,
				bytesMin: flexible ? 1 : 4,
				objects: 1
			};
		}
		default: return unreachable(type);
	}
}
function lengthDecoder(form, { nullable, path }) {
	const least = nullable ? -1 : 0;
	return (reader) => {
		const length = form === "compact" ? reader.compactLength() : form === "int16" ? reader.int16() : reader.int32();
		if (length < least) throw new MalformedBytesError(`${path} ${length === -1 ? "is null" : `has length ${length}`}`);
		return length;
	};
}
// packages/foundation/kafka-protocol/src/codec/default-test.ts
function defaultTest(field, missing) {
	if (field.type === "array" && missing !== null) return (value) => Array.isArray(value) && value.length === 0;
	if (field.type === "struct" && missing !== null) {
		const inner = Object.entries(field.fields).map(([name, each]) => ({
			name,
			isDefault: defaultTest(each, missing[name])
		}));
		return (value) => {
			const struct = value;
			return inner.every(({ name, isDefault }) => struct[name] === void 0 || isDefault(struct[name]));
		};
	}
	if (field.type === "bytes" && missing !== null) return (value) => value instanceof Uint8Array && value.length === 0;
	return (value) => value === missing;
}
// packages/foundation/kafka-protocol/src/codec/encoding.ts
function writeCount(writer, { flexible }, count) {
	if (flexible) writer.unsignedVarint(count + 1);
	else writer.int32(count);
}
// packages/foundation/kafka-protocol/src/codec/scalar-encoder.ts
function scalarEncoder(type, place) {
	switch (type) {
		case "bool": {
			const must = `${place.path} must be a boolean`;
			return (writer, value) => {
				assert(typeof value === "boolean", must);
				writer.int8(value ? 1 : 0);
			};
		}
		case "int8": return integerEncoder(place, [-128, 128], (writer, value) => writer.int8(value));
		case "int16": return integerEncoder(place, [-(2 ** 15), 2 ** 15], (writer, value) => writer.int16(value));
		case "uint16": return integerEncoder(place, [0, 2 ** 16], (writer, value) => writer.uint16(value));
		case "int32": return integerEncoder(place, [-(2 ** 31), 2 ** 31], (writer, value) => writer.int32(value));
		case "int64": return integerEncoder(place, [1 - 2 ** 53, 2 ** 53], (writer, value) => writer.int64(value));
		case "int64Clamped": return integerEncoder(place, [1 - 2 ** 53, 2 ** 53], (writer, value) => writer.int64Clamped(value));
		case "float64": {
			const must = `${place.path} must be a number`;
			return (writer, value) => {
				assert(typeof value === "number", must);
				writer.float64(value);
			};
		}
		case "uuid": {
			const must = `${place.path} must be a string with an id`;
			return (writer, value) => {
				assert(typeof value === "string", must);
				writer.uuid(value);
			};
		}
		case "string": return textEncoder(place, (text) => text);
		case "prose": return textEncoder(place, cutText);
		case "bytes": return bytesEncoder(place);
		default: return unreachable(type);
	}
}
function integerEncoder({ path }, [start, end], write) {
	const must = `${path} must be a whole number of at least ${start} and less than ${end}`;
	return (writer, value) => {
		assert(typeof value === "number" && Number.isInteger(value) && value >= start && value < end, must);
		write(writer, value);
	};
}
function textEncoder({ wire, nullable, path }, shorten) {
	const must = `${path} must be a string${nullable ? " or null" : ""}`;
	return (writer, value) => {
		if (value === null && nullable) {
			writeTextLength(writer, wire.flexible, -1);
			return;
		}
		assert(typeof value === "string", must);
		const bytes = shorten(utf8Encode(value));
		if (bytes.length > 32767) throw new RequestError("INVALID_REQUEST", `${path} has ${bytes.length} bytes; the limit is ${STRING_BYTES_MAX}.`);
		writeTextLength(writer, wire.flexible, bytes.length);
		writer.bytes(bytes);
	};
}
function writeTextLength(writer, flexible, length) {
	if (flexible) writer.unsignedVarint(length + 1);
	else writer.int16(length);
}
function bytesEncoder({ wire, nullable, path }) {
	const must = `${path} must be a Uint8Array${nullable ? " or null" : ""}`;
	return (writer, value) => {
		if (value === null && nullable) {
			writeCount(writer, wire, -1);
			return;
		}
		assert(value instanceof Uint8Array, must);
		writeCount(writer, wire, value.length);
		writer.bytes(value);
	};
}
// packages/foundation/kafka-protocol/src/codec/wire-writer.ts
const PART_BYTES_MIN = 4096;
const ZERO_UUID_BYTES = /* @__PURE__ */ new Uint8Array(16);
var WireWriter = class extends ByteWriter {
	#inserted = [];
	#insertedBytes = 0;
	get size() {
		return this.position + this.#insertedBytes;
	}
	uint16(value) {
		return this.uint8(value >> 8).uint8(value & 255);
	}
	float64(value) {
		const bytes = /* @__PURE__ */ new Uint8Array(8);
		new DataView(bytes.buffer).setFloat64(0, value);
		return this.bytes(bytes);
	}
	int64Clamped(value) {
		if (value === Number.MAX_SAFE_INTEGER) return this.uint32(2147483647).uint32(4294967295);
		if (value === Number.MIN_SAFE_INTEGER) return this.uint32(2147483648).uint32(0);
		return this.int64(value);
	}
	unsignedVarint(value) {
		let rest = value;
		for (; rest >= 128; rest = Math.floor(rest / 128)) this.uint8(rest % 128 + 128);
		return this.uint8(rest);
	}
	uuid(value) {
		return this.bytes(value === "AAAAAAAAAAAAAAAAAAAAAA" ? ZERO_UUID_BYTES : uuidToBytes(value));
	}
	records(parts) {
		for (const bytes of parts) {
			if (bytes.length < PART_BYTES_MIN) {
				this.bytes(bytes);
				continue;
			}
			this.#inserted.push({
				at: this.position,
				bytes
			});
			this.#insertedBytes += bytes.length;
		}
		return this;
	}
	parts() {
		const buffer = this.finish();
		const parts = [];
		let from = 0;
		for (const { at, bytes } of this.#inserted) {
			if (at > from) parts.push(buffer.subarray(from, at));
			parts.push(bytes);
			from = at;
		}
		if (buffer.length > from) parts.push(buffer.subarray(from));
		return parts;
	}
	whole() {
		assert(this.#inserted.length === 0, "whole() must not be called after large records are written");
		return this.finish();
	}
};
// packages/foundation/kafka-protocol/src/codec/encoder.ts
function compileEncoder(fields, wire, path) {
	const planned = planFields(fields, wire, path);
	const steps = planned.flatMap((field) => stepOf(field, wire) ?? []);
	const writeTags = wire.flexible ? tagsEncoder(planned, wire) : void 0;
	const must = `${path} must be an object`;
	return (writer, value) => {
		assert(typeof value === "object" && value !== null, must);
		const struct = value;
		for (const step of steps) step(writer, struct);
		writeTags?.(writer, struct);
	};
}
function stepOf(planned, wire) {
	const { name, path, field, nullable, place, missing } = planned;
	if (place === "tagged") return void 0;
	if (place === "absent") return field.ignorable === true ? void 0 : absentStep(planned, wire.version);
	const encode = fieldEncoder(field, {
		wire,
		nullable,
		path
	});
	const substitute = field.default === void 0 ? void 0 : missing;
	const nullElsewhere = field.nullable !== void 0 && !nullable;
	return (writer, struct) => {
		const value = struct[name] === void 0 ? substitute : struct[name];
		if (value === null && nullElsewhere) throw new RequestError("UNSUPPORTED_VERSION", `${path} cannot be null in version ${wire.version}.`);
		encode(writer, value);
	};
}
function absentStep({ name, path, field, missing }, version) {
	const isDefault = defaultTest(field, missing);
	return (_, struct) => {
		const value = struct[name];
		if (value === void 0 || isDefault(value)) return;
		throw new RequestError("UNSUPPORTED_VERSION", `${path} does not exist in version ${version}.`);
	};
}
function tagsEncoder(planned, wire) {
	const tagged = planned.filter(({ place }) => place === "tagged").map((field) => taggedOf(field, wire));
	tagged.sort((left, right) => left.tag - right.tag);
	if (tagged.length === 0) return (writer) => writer.unsignedVarint(0);
	return (writer, struct) => {
		const present = tagged.filter(({ name, isDefault }) => struct[name] !== void 0 && !isDefault(struct[name]));
		writer.unsignedVarint(present.length);
		for (const { name, tag, encode } of present) {
			const content = new WireWriter();
			encode(content, struct[name]);
			const bytes = content.whole();
			writer.unsignedVarint(tag).unsignedVarint(bytes.length).bytes(bytes);
		}
	};
}
function taggedOf({ name, path, field, nullable, missing }, wire) {
	assert(field.tag !== void 0, "a tagged field must have a tag", { path });
	const encode = fieldEncoder(field, {
		wire,
		nullable,
		path
	});
	return {
		name,
		tag: field.tag,
		encode,
		isDefault: defaultTest(field, missing)
	};
}
function fieldEncoder(field, place) {
	if (field.type === "array") return arrayEncoder(field.of, place);
	if (field.type === "struct") return inlineStructEncoder(field.fields, place);
	return valueEncoder(field.type, place);
}
function valueEncoder(type, place) {
	return type === "records" ? recordsEncoder(place) : scalarEncoder(type, place);
}
function inlineStructEncoder(fields, { wire, nullable, path }) {
	const encode = compileEncoder(fields, wire, path);
	if (!nullable) return encode;
	return (writer, value) => {
		writer.int8(value === null ? -1 : 1);
		if (value !== null) encode(writer, value);
	};
}
function arrayEncoder(of, { wire, nullable, path }) {
	const encode = typeof of === "string" ? valueEncoder(of, {
		wire,
		nullable: false,
		path
	}) : compileEncoder(of, wire, path);
	const must = `${path} must be an array${nullable ? " or null" : ""}`;
	return (writer, value) => {
		if (value === null && nullable) {
			writeCount(writer, wire, -1);
			return;
		}
		assert(Array.isArray(value), must);
		writeCount(writer, wire, value.length);
		for (const element of value) encode(writer, element);
	};
}
function recordsEncoder({ wire, nullable, path }) {
	const must = `${path} must be a Uint8Array or an array of them${nullable ? ", or null" : ""}`;
	return (writer, value) => {
		if (value === null && nullable) {
			writeCount(writer, wire, -1);
			return;
		}
		const parts = value instanceof Uint8Array ? [value] : value;
		assert(isParts(parts), must);
		writeCount(writer, wire, byteLength(parts));
		writer.records(parts);
	};
}
function isParts(value) {
	return Array.isArray(value) && value.every((part) => part instanceof Uint8Array);
}
// packages/foundation/kafka-protocol/src/codec/wire-reader.ts
const UNSIGNED_VARINT_BYTES_MAX = 5;
var WireReader = class extends ByteReader {
	#objectsLeft;
	constructor(bytes, limits) {
		super(bytes);
		this.#objectsLeft = limits.objectsMax;
	}
	charge(objects) {
		this.#objectsLeft -= objects;
		if (this.#objectsLeft < 0) throw new MalformedBytesError("the message has more objects than the limit allows");
	}
	uint16() {
		return this.int16() & 65535;
	}
	float64() {
		const bytes = this.bytes(8);
		return new DataView(bytes.buffer, bytes.byteOffset, 8).getFloat64(0);
	}
	int64Clamped() {
		const value = this.int32() * 2 ** 32 + this.uint32();
		return Math.min(Math.max(value, Number.MIN_SAFE_INTEGER), Number.MAX_SAFE_INTEGER);
	}
	unsignedVarint() {
		let value = 0;
		let scale = 1;
		for (let count = 0; count < UNSIGNED_VARINT_BYTES_MAX; count++) {
			const byte = this.uint8();
			value += (byte & 127) * scale;
			if (byte < 128) {
				if (value >= 2 ** 32) throw new MalformedBytesError(`a varint has the value ${value}, which does not fit 32 bits`);
				return value;
			}
			scale *= 128;
		}
		throw new MalformedBytesError("a varint is longer than 5 bytes");
	}
	compactLength() {
		return this.unsignedVarint() - 1;
	}
	text(length, keptBytesMax = length) {
		if (length > 32767) throw new MalformedBytesError(`a string has ${length} bytes; the limit is 32767`);
		if (length === 0) return "";
		const bytes = cutText(this.bytes(length), keptBytesMax);
		try {
			return utf8Decode(bytes);
		} catch (cause) {
			throw new MalformedBytesError("a string is not UTF-8", { cause });
		}
	}
	uuid() {
		const bytes = this.bytes(16);
		return bytes.every((byte) => byte === 0) ? ZERO_UUID : uuidFromBytes(bytes);
	}
	tags(known) {
		const count = this.unsignedVarint();
		if (count > 128) throw new MalformedBytesError(`a structure has ${count} tagged fields; the limit is 128`);
		let previous = -1;
		for (let index = 0; index < count; index++) {
			const tag = this.unsignedVarint();
			if (tag <= previous) throw new MalformedBytesError(`tag ${tag} follows tag ${previous}, but tags must ascend`);
			previous = tag;
			const size = this.unsignedVarint();
			if (size > this.remaining) throw new MalformedBytesError(`tag ${tag} has ${size} bytes, but only ${this.remaining} are left`);
			const end = this.position + size;
			if (known?.(tag) !== true) this.skip(size);
			else if (this.position !== end) throw new MalformedBytesError(`the value of tag ${tag} does not match its stated size`);
		}
	}
};
// packages/foundation/kafka-protocol/src/definitions/consumer-protocol.ts
const consumerSubscription = defineStruct({
	topics: {
		type: "array",
		of: "string"
	},
	userData: {
		type: "bytes",
		nullable: "0+",
		default: null
	},
	ownedPartitions: {
		type: "array",
		versions: "1+",
		ignorable: true,
		default: [],
		of: {
			topic: { type: "string" },
			partitions: {
				type: "array",
				of: "int32"
			}
		}
	},
	generationId: {
		type: "int32",
		versions: "2+",
		ignorable: true,
		default: -1
	},
	rackId: {
		type: "string",
		versions: "3+",
		nullable: "3+",
		ignorable: true,
		default: null
	}
});
const consumerAssignment = defineStruct({
	assignedPartitions: {
		type: "array",
		of: {
			topic: { type: "string" },
			partitions: {
				type: "array",
				of: "int32"
			}
		}
	},
	userData: {
		type: "bytes",
		nullable: "0+",
		default: null
	}
});
// packages/foundation/kafka-protocol/src/message/compiled.ts
const COMPILED = /* @__PURE__ */ new WeakMap();
function compiled(api, direction, version) {
	let kept = COMPILED.get(api);
	if (kept === void 0) {
		kept = {
			request: [],
			response: []
		};
		COMPILED.set(api, kept);
	}
	kept[direction][version] ??= compile(api, direction, version);
	return kept[direction][version];
}
function compile(api, direction, version) {
	assert(inVersions(api.versions, version), "the version of a message must be one that its API has", {
		api: api.name,
		version
	});
	const wire = {
		version,
		flexible: isFlexible(api, version)
	};
	const path = `${api.name} ${direction}`;
	return {
		encode: compileEncoder(api[direction], wire, path),
		decode: compileDecoder(api[direction], wire, path)
	};
}
function explained(reader, what, read) {
	try {
		return read();
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
		throw new MalformedBytesError(`${what}, at byte ${reader.position}: ${error.message}`, { cause: error });
	}
}
const SUBSCRIPTION = compileAll(consumerSubscription, "ConsumerSubscription");
const ASSIGNMENT = compileAll(consumerAssignment, "ConsumerAssignment");
function compileAll(fields, name) {
	return Array.from({ length: 4 }, (_, version) => {
		const wire = {
			version,
			flexible: false
		};
		return {
			encode: compileEncoder(fields, wire, name),
			decode: compileDecoder(fields, wire, name)
		};
	});
}
function encodeConsumerSubscription(version, subscription) {
	return encode$1(SUBSCRIPTION, version, subscription);
}
function decodeConsumerSubscription(bytes, limits) {
	return decode(SUBSCRIPTION, bytes, {
		limits,
		what: "consumer subscription"
	});
}
function encodeConsumerAssignment(version, assignment) {
	return encode$1(ASSIGNMENT, version, assignment);
}
function decodeConsumerAssignment(bytes, limits) {
	return decode(ASSIGNMENT, bytes, {
		limits,
		what: "consumer assignment"
	});
}
function encode$1(codecs, version, value) {
	const writer = new WireWriter();
	writer.int16(version);
	codecAt(codecs, version).encode(writer, value);
	return writer.whole();
}
function decode(codecs, bytes, { limits = REQUEST_LIMITS, what }) {
	const reader = new WireReader(bytes, limits);
	return explained(reader, what, () => {
		const version = reader.int16();
		if (version < 0) throw new MalformedBytesError(`the version is negative: ${version}`);
		const first = new WireReader(bytes.subarray(reader.position), limits);
		const oldest = codecAt(codecs, 0).decode(first);
		if (first.remaining === 0) return oldest;
		return codecAt(codecs, Math.min(version, 3)).decode(reader);
	});
}
function codecAt(codecs, version) {
	const codec = codecs[version];
	assert(codec !== void 0, "the version must be one that the consumer protocol has", { version });
	return codec;
}
// packages/foundation/kafka-protocol/src/message/framed.ts
const SIZE_BYTES = 4;
function framed(write) {
	const writer = new WireWriter();
	writer.int32(0);
	write(writer);
	const size = writer.size - SIZE_BYTES;
	assert(size < 2 ** 31, "the size of a message must fit 31 bits", { size });
	writer.patchUint32(0, size);
	return writer.parts();
}
// packages/foundation/kafka-protocol/src/message/request.ts
function encodeRequest(api, header, request) {
	const { apiVersion, correlationId, clientId } = header;
	const { encode } = compiled(api, "request", apiVersion);
	return framed((writer) => {
		writer.int16(api.key).int16(apiVersion).int32(correlationId);
		writeClientId(writer, clientId);
		if (isFlexible(api, apiVersion)) writer.unsignedVarint(0);
		encode(writer, request);
	});
}
function writeClientId(writer, clientId) {
	if (clientId === null) {
		writer.int16(-1);
		return;
	}
	const bytes = utf8Encode(clientId);
	assert(bytes.length <= CLIENT_ID_BYTES_MAX$1, "a client id must not exceed the limit", { bytes: bytes.length });
	writer.int16(bytes.length).bytes(bytes);
}
// packages/foundation/kafka-protocol/src/message/response.ts
const UNSUPPORTED_VERSION$1 = errorNumber("UNSUPPORTED_VERSION");
function responseCorrelationId(frame) {
	const reader = new WireReader(frame, RESPONSE_LIMITS);
	return explained(reader, "response header", () => reader.int32());
}
function decodeResponse(api, apiVersion, frame, limits = RESPONSE_LIMITS) {
	const header = new WireReader(frame, limits);
	explained(header, "response header", () => {
		header.int32();
		if (hasHeaderTags(api, apiVersion)) header.tags();
	});
	const body = frame.subarray(header.position);
	const version = isFallback(api, body) ? 0 : apiVersion;
	const { decode } = compiled(api, "response", version);
	const reader = new WireReader(body, limits);
	return explained(reader, `${api.name} response version ${version}`, () => {
		const response = decode(reader);
		if (reader.remaining > 0) throw new MalformedBytesError(`${reader.remaining} extra bytes follow the response`);
		return response;
	});
}
function hasHeaderTags(api, version) {
	return isFlexible(api, version) && api.key !== apiVersions.key;
}
function isFallback(api, body) {
	return api.key === apiVersions.key && body[0] === 0 && body[1] === UNSUPPORTED_VERSION$1;
}
// packages/foundation/kafka-protocol/src/sasl/sasl-text.ts
function matchMessage(bytes, pattern, what) {
	let text;
	try {
		text = utf8Decode(bytes);
	} catch (error) {
		throw new MalformedBytesError(`${what} is not UTF-8`, { cause: error });
	}
	const match = pattern.exec(text);
	if (match === null) throw new MalformedBytesError(`${what} is malformed`);
	return match;
}
function escapeName(name) {
	return name.replaceAll("=", "=3D").replaceAll(",", "=2C");
}
function unescapeName(text) {
	if (/=(?!2C|3D)/.test(text)) throw new MalformedBytesError("a name contains \"=\", which must be written as \"=3D\"");
	return text.replaceAll("=2C", ",").replaceAll("=3D", "=");
}
// packages/foundation/kafka-protocol/src/sasl/authorization.ts
function encodeAuthorization(authorization) {
	if (authorization.scheme === "bearer") return `Bearer ${authorization.token}`;
	return `Basic ${base64Encode(utf8Encode(`${authorization.user.replaceAll("%", "%25").replaceAll(":", "%3A")}:${authorization.password}`))}`;
}
// packages/foundation/kafka-protocol/src/sasl/mechanisms.ts
const SCRAM_HASHES = {
	"SCRAM-SHA-256": "sha-256",
	"SCRAM-SHA-512": "sha-512"
};
// packages/foundation/kafka-protocol/src/sasl/oauth-bearer.ts
const SEPARATOR = "";
new RegExp(`^[ny],(?:"?a=([^,]*))?,${SEPARATOR}(.*)${SEPARATOR}${SEPARATOR}$`, "s");
function encodeOAuthBearer(token, extensions = {}) {
	const pairs = Object.entries(extensions).map(([key, value]) => `${key}=${value}`);
	return utf8Encode([
		"n,,",
		`auth=Bearer ${token}`,
		...pairs,
		"",
		""
	].join(SEPARATOR));
}
// packages/foundation/kafka-protocol/src/sasl/plain.ts
function encodePlain({ user, password }) {
	return utf8Encode(`\0${user}\0${password}`);
}
// packages/foundation/kafka-protocol/src/sasl/scram.ts
const NO_BINDING = "biws";
const TOKEN_EXTENSION = "tokenauth=true";
const CLIENT_FIRST = /^([ny],(?:a=([^,]*))?,)(n=([^,\0]+),r=([!-+\--~]+)(,.*)?)$/s;
const SERVER_FIRST = /^r=([^,]+),s=([^,]*),i=(\d{1,9})(?:,.*)?$/s;
function encodeScramClientFirst({ user, nonce, isToken }) {
	return utf8Encode(`n,,n=${escapeName(user)},r=${nonce}${isToken ? `,${TOKEN_EXTENSION}` : ""}`);
}
function decodeScramClientFirst(bytes) {
	const [, header = "", authorizationId = "", bare = "", user = "", nonce = "", extensions = ""] = matchMessage(bytes, CLIENT_FIRST, "the client's first SCRAM message");
	const isToken = extensions.toLowerCase().split(",").includes(TOKEN_EXTENSION);
	return {
		user: unescapeName(user),
		nonce,
		isToken,
		authorizationId: unescapeName(authorizationId),
		header,
		bare
	};
}
function decodeScramServerFirst(bytes) {
	const [, nonce = "", salt = "", iterations] = matchMessage(bytes, SERVER_FIRST, "the server's first SCRAM message");
	return {
		nonce,
		salt: base64Decode(salt),
		iterations: Number(iterations)
	};
}
function proveScram(crypto, opening, keys) {
	const { nonce } = decodeScramServerFirst(opening.serverFirst);
	if (!nonce.startsWith(decodeScramClientFirst(opening.clientFirst).nonce)) throw new MalformedBytesError("the server's SCRAM nonce does not begin with the client's");
	const withoutProof = `c=${NO_BINDING},r=${nonce}`;
	const { clientSignature, serverFinal } = sign(crypto, opening, keys, withoutProof);
	return {
		clientFinal: utf8Encode(`${withoutProof},p=${base64Encode(xor(keys.clientKey, clientSignature))}`),
		serverFinal
	};
}
function sign(crypto, { hash, clientFirst, serverFirst }, { storedKey, serverKey }, withoutProof) {
	const message = utf8Encode(`${decodeScramClientFirst(clientFirst).bare},${utf8Decode(serverFirst)},${withoutProof}`);
	return {
		clientSignature: crypto.hmac(hash, storedKey, message),
		serverFinal: utf8Encode(`v=${base64Encode(crypto.hmac(hash, serverKey, message))}`)
	};
}
function xor(left, right) {
	return left.map((byte, index) => byte ^ (right[index] ?? 0));
}
// packages/libraries/client/src/group/assignor.ts
function inOrder$1(members) {
	return [...members].sort((left, right) => {
		if (left.instanceId === "" !== (right.instanceId === "")) return left.instanceId === "" ? 1 : -1;
		return compare(left.instanceId, right.instanceId) || compare(left.memberId, right.memberId);
	});
}
function wantedTopics(members, counts) {
	return [...new Set(members.flatMap(({ topics }) => topics))].filter((topic) => (counts.get(topic) ?? 0) > 0).sort();
}
function compare(left, right) {
	return left < right ? -1 : left > right ? 1 : 0;
}
// packages/libraries/client/src/group/sticky-assignment.ts
function stickyAssignment(members, counts) {
	const shares = inOrder$1(members).map(({ memberId, topics }) => ({
		memberId,
		topics: new Set(topics),
		given: /* @__PURE__ */ new Map(),
		count: 0
	}));
	const readers = /* @__PURE__ */ new Map();
	for (const topic of wantedTopics(members, counts)) readers.set(topic, shares.filter((share) => share.topics.has(topic)));
	const owners = rightfulOwners(members, counts);
	const byId = new Map(shares.map((share) => [share.memberId, share]));
	const free = [];
	for (const topic of readers.keys()) for (let partition = 0; partition < (counts.get(topic) ?? 0); partition++) {
		const owner = byId.get(owners.get(partitionKey({
			topic,
			partition
		})) ?? "");
		if (owner === void 0) free.push({
			topic,
			partition
		});
		else give(owner, topic, partition);
	}
	const narrow = (topic) => readers.get(topic)?.length ?? 0;
	free.sort((left, right) => narrow(left.topic) - narrow(right.topic));
	for (const { topic, partition } of free) {
		const reader = leastOf(readers.get(topic) ?? []);
		if (reader !== void 0) give(reader, topic, partition);
	}
	balance(shares, readers);
	return new Map(shares.map((share) => [share.memberId, partitionsOf(share)]));
}
function rightfulOwners(members, counts) {
	const claims = /* @__PURE__ */ new Map();
	for (const { memberId, owned, generation, topics } of inOrder$1(members)) for (const { topic, partition } of owned) {
		if (!topics.includes(topic) || partition < 0 || partition >= (counts.get(topic) ?? 0)) continue;
		const key = partitionKey({
			topic,
			partition
		});
		const claim = claims.get(key);
		if (claim === void 0 || generation > claim.generation) claims.set(key, {
			memberId,
			generation
		});
		else if (generation === claim.generation && memberId !== claim.memberId) claim.memberId = "";
	}
	return new Map([...claims].map(([key, { memberId }]) => [key, memberId]));
}
function balance(shares, readers) {
	const richestFirst = [...shares];
	do
		richestFirst.sort((left, right) => right.count - left.count);
	while (richestFirst.some((share) => giveOne(share, readers)));
}
function giveOne(share, readers) {
	let best;
	for (const topic of share.given.keys()) {
		const to = leastOf(readers.get(topic) ?? []);
		if (to !== void 0 && to.count + 1 < share.count && to.count < (best?.to.count ?? Infinity)) best = {
			topic,
			to
		};
	}
	if (best === void 0) return false;
	const { topic, to } = best;
	const partitions = share.given.get(topic);
	const partition = partitions?.pop();
	if (partition === void 0) return false;
	if (partitions?.length === 0) share.given.delete(topic);
	share.count--;
	give(to, topic, partition);
	return true;
}
function give(share, topic, partition) {
	const partitions = share.given.get(topic);
	if (partitions === void 0) share.given.set(topic, [partition]);
	else partitions.push(partition);
	share.count++;
}
function leastOf(shares) {
	let least;
	for (const share of shares) if (least === void 0 || share.count < least.count) least = share;
	return least;
}
function partitionsOf({ given }) {
	return [...given].sort(([left], [right]) => left < right ? -1 : 1).flatMap(([topic, partitions]) => [...partitions].sort((left, right) => left - right).map((partition) => ({
		topic,
		partition
	})));
}
// packages/libraries/client/src/group/cooperative-sticky-assignor.ts
const cooperativeStickyAssignor = {
	name: "cooperative-sticky",
	isCooperative: true,
	userData(generation) {
		const bytes = /* @__PURE__ */ new Uint8Array(4);
		new DataView(bytes.buffer).setInt32(0, generation);
		return bytes;
	},
	assign(members, counts) {
		return withoutWhatIsHeld(members, stickyAssignment(members, counts));
	}
};
function generationOfUserData(bytes) {
	if (bytes?.length !== 4) return -1;
	return new DataView(bytes.buffer, bytes.byteOffset, 4).getInt32(0);
}
function withoutWhatIsHeld(members, target) {
	const holders = /* @__PURE__ */ new Map();
	for (const { memberId, owned } of members) for (const each of owned) {
		const key = partitionKey(each);
		holders.set(key, (holders.get(key) ?? /* @__PURE__ */ new Set()).add(memberId));
	}
	return new Map([...target].map(([memberId, partitions]) => [memberId, partitions.filter((each) => {
		const held = holders.get(partitionKey(each));
		return held === void 0 || [...held].every((holder) => holder === memberId);
	})]));
}
// packages/libraries/client/src/group/member-messages.ts
const PROTOCOL_TYPE = "consumer";
const SUBSCRIPTION_VERSION = 3;
const ASSIGNMENT_VERSION = 0;
function joinRequest(settings, topics, { memberId, generation, owned }) {
	const { groupId, instanceId, sessionTimeoutMs, maxPollIntervalMs, assignors } = settings;
	const subscription = {
		topics,
		ownedPartitions: byTopic(owned),
		generationId: generation,
		rackId: null
	};
	return {
		groupId,
		memberId,
		instanceId,
		sessionTimeoutMs,
		rebalanceTimeoutMs: maxPollIntervalMs,
		protocolType: PROTOCOL_TYPE,
		protocols: assignors.map((assignor) => ({
			name: assignor.name,
			metadata: encodeConsumerSubscription(SUBSCRIPTION_VERSION, {
				...subscription,
				userData: assignor.userData(generation)
			})
		}))
	};
}
function viewsOf(members, logger) {
	return members.map(({ memberId, instanceId, metadata }) => {
		try {
			const { topics, ownedPartitions, generationId, userData } = decodeConsumerSubscription(metadata);
			const generation = generationId >= 0 ? generationId : generationOfUserData(userData);
			return {
				memberId,
				instanceId,
				topics,
				owned: named$1(ownedPartitions),
				generation,
				userData
			};
		} catch (error) {
			if (!(error instanceof MalformedBytesError)) throw error;
			logger.warn("consumer.member_unreadable", {
				memberId,
				err: error
			});
			return {
				memberId,
				instanceId,
				topics: [],
				owned: [],
				generation: -1,
				userData: null
			};
		}
	});
}
function assignmentsOf(shares) {
	return [...shares].map(([memberId, { partitions, userData }]) => ({
		memberId,
		assignment: encodeConsumerAssignment(ASSIGNMENT_VERSION, {
			assignedPartitions: byTopic(partitions),
			userData
		})
	}));
}
function shareIn(bytes) {
	if (bytes.length === 0) return {
		partitions: [],
		userData: null
	};
	const { assignedPartitions, userData } = decodeConsumerAssignment(bytes);
	return {
		partitions: named$1(assignedPartitions),
		userData
	};
}
function named$1(topics) {
	return topics.flatMap(({ topic, partitions }) => partitions.map((partition) => ({
		topic,
		partition
	})));
}
// packages/libraries/client/src/admin/group-admin.ts
const STATES$1 = /* @__PURE__ */ new Set([
	"Empty",
	"PreparingRebalance",
	"CompletingRebalance",
	"Reconciling",
	"Stable",
	"Dead"
]);
const LIST_ATTEMPT_TIMEOUT_MS = 5e3;
async function listGroups(source, addresses, options) {
	return [...await listEverywhere(source, addresses, (address) => groupsAt(source, address, options), options)].sort((left, right) => left.groupId < right.groupId ? -1 : 1);
}
async function listEverywhere(source, brokers, itemsAt, options) {
	const { clock, timers, random } = source.ports;
	const deadlineMs = clock.nowMs() + options.timeoutMs;
	for (let attempts = 1;; attempts++) try {
		return (await Promise.all((await brokers()).map(itemsAt))).flat();
	} catch (error) {
		const failure = errorFromCall(error);
		const waitMs = backoffMs(random, attempts);
		if (!(failure instanceof MoldauError && failure.retriable) || clock.nowMs() + waitMs >= deadlineMs) throw failure;
		await delay(timers, waitMs, options.signal);
	}
}
async function groupsAt({ connections }, address, { signal, timeoutMs }) {
	const limits = {
		timeoutMs: Math.min(timeoutMs, LIST_ATTEMPT_TIMEOUT_MS),
		...signal && { signal }
	};
	const { errorCode, groups } = await connections.channel(address).call(ApiService.listGroups, {}, limits);
	if (errorCode !== 0) {
		const code = errorCodeFromNumber(errorCode);
		throw new MoldauError(code, `broker ${address} has not loaded all its groups yet (${code})`);
	}
	return groups.map(({ groupId, protocolType, state }) => ({
		groupId,
		protocolType,
		state: stateOf$1(state)
	}));
}
async function findGroup(source, groupId, options) {
	const coordinator = new Coordinator(source, groupId);
	const found = await coordinator.askUntil(ApiService.describeGroup, { groupId }, codeOf$3, options);
	throwRefused$2(found.errorCode, groupId);
	return foundGroupOf(source, {
		groupId,
		coordinatorId: await coordinator.brokerId(options)
	}, found, await fetchCommitted(coordinator, void 0, options));
}
function foundGroupOf(source, { groupId, coordinatorId }, found, committed) {
	const { protocolType, protocol, generation } = found;
	const members = found.members.map((member) => describeMember(source, member, found));
	return {
		groupId,
		protocolType,
		state: stateOf$1(found.state),
		coordinatorId,
		protocol,
		generation,
		members,
		committed
	};
}
function describeMember({ ports: { logger } }, member, { protocolType }) {
	const { memberId, instanceId, clientId, clientHost, subscription, assignment } = member;
	const isKnown = protocolType === "consumer" && subscription.length > 0;
	const [view] = isKnown ? viewsOf([{
		memberId,
		instanceId,
		metadata: subscription
	}], logger) : [];
	return {
		memberId,
		instanceId,
		clientId,
		host: clientHost,
		topics: view?.topics ?? [],
		assignment: isKnown ? assignedOrNothing(assignment) : []
	};
}
function assignedOrNothing(bytes) {
	try {
		return shareIn(bytes).partitions;
	} catch (error) {
		if (error instanceof MalformedBytesError) return [];
		throw error;
	}
}
async function deleteGroup(source, groupId, options) {
	const { errorCode } = await new Coordinator(source, groupId).askUntil(ApiService.deleteGroup, { groupId }, codeOf$3, options);
	throwRefused$2(errorCode, groupId);
}
async function alterGroupOffsets(source, groupId, offsets, options) {
	const coordinator = new Coordinator(source, groupId);
	const outcomes = [];
	for (let at = 0; at < offsets.length; at += OFFSETS_PER_REQUEST) {
		const part = offsets.slice(at, at + OFFSETS_PER_REQUEST);
		const request = {
			groupId,
			memberId: "",
			instanceId: "",
			generation: -1,
			offsets: part.map(({ topic, partition, offset, metadata = "" }) => {
				return {
					topic,
					topicId: "",
					partition,
					offset: checkedOffset(offset),
					leaderEpoch: -1,
					metadata
				};
			})
		};
		const firstOf = ({ errorCodes }) => errorCodes.find((code) => code !== 0);
		const { errorCodes } = await coordinator.askUntil(ApiService.commitOffsets, request, firstOf, options);
		const meant = errorCodes.map((number) => {
			const code = errorCodeFromNumber(number);
			return number !== 0 && code === "UNKNOWN_MEMBER_ID" ? "NON_EMPTY_GROUP" : number === 0 ? void 0 : code;
		});
		outcomes.push(...part.map((each, index) => outcomeOf$2(groupId, each, meant[index])));
	}
	throwPartial(outcomes);
}
async function deleteGroupOffsets(source, groupId, partitions, options) {
	const coordinator = new Coordinator(source, groupId);
	const request = {
		groupId,
		offsets: partitions.map(({ topic, partition }) => ({
			topic,
			partition
		}))
	};
	const { errorCode, errorCodes } = await coordinator.askUntil(ApiService.deleteOffsets, request, codeOf$3, options);
	throwRefused$2(errorCode, groupId);
	throwPartial(partitions.map((each, index) => {
		const number = errorCodes[index] ?? 0;
		return outcomeOf$2(groupId, each, number === 0 ? void 0 : errorCodeFromNumber(number));
	}));
}
function outcomeOf$2(groupId, { topic, partition }, code) {
	return {
		name: partitionKey({
			topic,
			partition
		}),
		error: code && groupError(code, groupId, {
			topic,
			partition,
			retriable: false
		})
	};
}
function throwPartial(outcomes) {
	const first = outcomes.find(({ error }) => error !== void 0)?.error;
	if (first !== void 0) throw new PartialFailureError(first, outcomes);
}
function throwRefused$2(errorCode, groupId) {
	if (errorCode !== 0) throw groupError(errorCodeFromNumber(errorCode), groupId);
}
function checkedOffset(offset) {
	if (offset >= 0n && offset <= BigInt(Number.MAX_SAFE_INTEGER)) return Number(offset);
	throw new MoldauError("INVALID_ARGUMENT", `${offset} is not a valid offset`);
}
function stateOf$1(state) {
	return STATES$1.has(state) ? state : "Unknown";
}
function codeOf$3({ errorCode }) {
	return errorCode;
}
// packages/libraries/client/src/admin/leader-survey.ts
const SURVEY_MS_MAX = 5e3;
const CALL_TIMEOUT_MS = 3e3;
const OFFSETS_PER_CALL = 1e4;
const TIMES_PER_CALL = 1e3;
var LeaderSurvey = class {
	#source;
	#options;
	#fetchMetadata;
	#metadata;
	constructor(source, fetchMetadata, options) {
		this.#source = source;
		this.#fetchMetadata = fetchMetadata;
		this.#options = options;
	}
	metadata() {
		this.#metadata ??= this.#fetchMetadata();
		return this.#metadata;
	}
	offsets(questions, { readCommitted }) {
		return this.#survey(questions, async (channel, placed, limits) => {
			const items = placed.slice(0, OFFSETS_PER_CALL).map(({ question: { partition, timestamp }, topicId, info }) => {
				return {
					topicId,
					partition,
					leaderEpoch: info.leaderEpoch,
					timestamp
				};
			});
			const { results } = await channel.call(ApiService.listOffsets, {
				items,
				readCommitted
			}, limits);
			return results.map(({ errorCode, offset }) => {
				if (errorCode === 0) return offset;
				return isRetriable(errorCodeFromNumber(errorCode)) ? "again" : void 0;
			});
		});
	}
	recordTimes(questions) {
		return this.#survey(questions, async (channel, placed, limits) => {
			const positions = placed.slice(0, TIMES_PER_CALL).map(({ question: { partition, offset }, topicId }) => {
				return {
					topicId,
					partition,
					offset
				};
			});
			const { timestamps } = await channel.call(ApiService.listRecordTimes, { positions }, limits);
			return timestamps.map((timestamp) => timestamp === -1 ? void 0 : timestamp);
		});
	}
	async #survey(questions, ask) {
		const { clock, timers, random } = this.#source.ports;
		const deadlineMs = clock.nowMs() + Math.min(this.#options.timeoutMs, SURVEY_MS_MAX);
		const answers = /* @__PURE__ */ new Map();
		let open = questions;
		for (let attempts = 1; open.length > 0; attempts++) {
			const left = [...byLeader(await this.metadata(), open)].map(([address, placed]) => this.#askLeader(address, placed, ask, {
				answers,
				deadlineMs
			}));
			open = (await Promise.all(left)).flat();
			const waitMs = backoffMs(random, attempts);
			if (open.length === 0 || clock.nowMs() + waitMs >= deadlineMs) break;
			await delay(timers, waitMs, this.#options.signal);
			this.#metadata = void 0;
		}
		return answers;
	}
	async #askLeader(address, placed, ask, { answers, deadlineMs }) {
		const { connections, ports } = this.#source;
		const { signal } = this.#options;
		const again = [];
		let rest = placed;
		try {
			while (rest.length > 0 && ports.clock.nowMs() < deadlineMs) {
				const timeoutMs = Math.min(CALL_TIMEOUT_MS, Math.max(deadlineMs - ports.clock.nowMs(), 1));
				const found = await ask(connections.channel(address), rest, {
					timeoutMs,
					...signal && { signal }
				});
				if (found.length === 0) break;
				for (const [index, { question }] of rest.slice(0, found.length).entries()) {
					const answer = found[index];
					if (answer === "again") again.push(question);
					else if (answer !== void 0) answers.set(question, answer);
				}
				rest = rest.slice(found.length);
			}
			return again;
		} catch (error) {
			throwIfAborted(signal);
			const failure = errorFromCall(error);
			if (!(failure instanceof MoldauError)) throw failure;
			ports.logger.debug("admin.leader_did_not_answer", {
				address,
				code: failure.code,
				reason: failure.message
			});
			return failure.retriable ? [...again, ...rest.map(({ question }) => question)] : again;
		}
	}
};
function byLeader({ brokers, topics }, questions) {
	const addresses = new Map(brokers.map(({ brokerId, grpcAddress }) => [brokerId, grpcAddress]));
	const known = new Map(topics.map(({ name, topicId, partitions }) => {
		return [name, {
			topicId,
			infos: new Map(partitions.map((info) => [info.partition, info]))
		}];
	}));
	const leaders = /* @__PURE__ */ new Map();
	for (const question of questions) {
		const topic = known.get(question.topic);
		const info = topic?.infos.get(question.partition);
		const address = info && addresses.get(info.leaderId);
		if (topic === void 0 || info === void 0 || address === void 0) continue;
		getOrCreate(leaders, address, () => []).push({
			question,
			topicId: topic.topicId,
			info
		});
	}
	return leaders;
}
// packages/libraries/client/src/admin/group-lags.ts
const NO_RECORD = -2;
async function withLags(source, found, options) {
	const groups = found.map((group) => ({
		group,
		rows: rowsOf(group)
	}));
	const ends = /* @__PURE__ */ new Map();
	for (const { topic, partition } of groups.flatMap(({ rows }) => rows)) ends.set(partitionKey({
		topic,
		partition
	}), {
		topic,
		partition,
		timestamp: -1
	});
	const topics = [...new Set([...ends.values()].map(({ topic }) => topic))];
	const survey = new LeaderSurvey(source, () => options.metadataOf(topics), options);
	const offsets = await survey.offsets([...ends.values()], { readCommitted: true });
	const endOffsets = new Map([...offsets].map(([name, offset]) => [partitionKey(name), BigInt(offset)]));
	const described = groups.map(({ group: { committed: _, ...group }, rows }) => ({
		...group,
		partitions: rows.map((row) => withEnd(row, endOffsets.get(partitionKey(row))))
	}));
	return options.lagSeconds ? await withSeconds(source, described, survey) : described;
}
function rowsOf({ committed, members }) {
	const rows = /* @__PURE__ */ new Map();
	const unknown = {
		committedOffset: void 0,
		metadata: "",
		endOffset: void 0,
		lag: void 0,
		memberId: ""
	};
	for (const { topic, partition, offset: committedOffset, metadata } of committed) rows.set(partitionKey({
		topic,
		partition
	}), {
		topic,
		partition,
		...unknown,
		committedOffset,
		metadata
	});
	for (const { memberId, assignment } of members) for (const { topic, partition } of assignment) {
		const key = partitionKey({
			topic,
			partition
		});
		rows.set(key, {
			topic,
			partition,
			...unknown,
			...rows.get(key),
			memberId
		});
	}
	return [...rows.values()].sort((left, right) => left.topic === right.topic ? left.partition - right.partition : left.topic < right.topic ? -1 : 1);
}
function withEnd(row, endOffset) {
	const { committedOffset } = row;
	if (committedOffset === void 0 || endOffset === void 0) return {
		...row,
		endOffset
	};
	return {
		...row,
		endOffset,
		lag: endOffset > committedOffset ? endOffset - committedOffset : 0n
	};
}
async function withSeconds({ ports: { clock } }, groups, survey) {
	const keyOf = (row) => `${partitionKey(row)}/${row.committedOffset}`;
	const positions = /* @__PURE__ */ new Map();
	for (const row of groups.flatMap(({ partitions }) => partitions)) {
		const { topic, partition, committedOffset, lag = 0n } = row;
		if (lag === 0n) continue;
		getOrCreate(positions, keyOf(row), () => ({
			topic,
			partition,
			offset: Number(committedOffset),
			lag: Number(lag)
		}));
	}
	const times = await survey.recordTimes([...positions.values()].sort((left, right) => right.lag - left.lag));
	const wallMs = clock.wallMs();
	const timed = (row) => {
		const position = positions.get(keyOf(row));
		const timeMs = row.lag === 0n ? NO_RECORD : position && times.get(position);
		if (timeMs === void 0) return row;
		return {
			...row,
			lagSeconds: timeMs === NO_RECORD ? 0 : Math.max(0, Math.round(wallMs - timeMs)) / 1e3
		};
	};
	return groups.map((group) => ({
		...group,
		partitions: group.partitions.map(timed)
	}));
}
// packages/libraries/client/src/admin/many-groups.ts
const GROUPS_PER_CALL = 500;
const SINGLE_CALLS_MAX = 16;
async function describeGroups(source, brokers, groupIds, options) {
	const { clock } = source.ports;
	const deadlineMs = clock.nowMs() + options.timeoutMs;
	const open = new Set(groupIds);
	const known = /* @__PURE__ */ new Map();
	const listAt = async (broker) => {
		const found = await groupsAt(source, broker.grpcAddress, options);
		for (const listing of found) known.set(listing.groupId, listing);
		return [{
			broker,
			ids: found.map(({ groupId }) => groupId).filter((groupId) => groupIds === void 0 || open.has(groupId))
		}];
	};
	const listings = await listEverywhere(source, brokers, listAt, options);
	for (const groupId of listings.flatMap(({ ids }) => ids)) open.add(groupId);
	const found = (await Promise.all(listings.map(({ broker, ids }) => describeAt(source, broker, ids, options)))).flat().filter(({ groupId }) => open.delete(groupId));
	const failures = [];
	const queue = open.values();
	const describeRest = async () => {
		for (const groupId of queue) {
			const listing = known.get(groupId);
			if (listing?.protocolType === "share") {
				const message = `group ${groupId} is a share group: it has no committed offsets, and cannot be described here`;
				failures.push({
					groupId,
					listing,
					error: new MoldauError("GROUP_ID_NOT_FOUND", message)
				});
				continue;
			}
			try {
				found.push(await findGroup(source, groupId, {
					...options,
					timeoutMs: Math.max(deadlineMs - clock.nowMs(), 1)
				}));
			} catch (error) {
				if (!(error instanceof MoldauError) || error.code === "ABORTED" || error.code === "CLOSED") throw error;
				failures.push({
					groupId,
					listing,
					error
				});
			}
		}
	};
	await Promise.all(Array.from({ length: SINGLE_CALLS_MAX }, describeRest));
	return {
		groups: await withLags(source, found.sort(byGroupId), options),
		failures: failures.sort(byGroupId)
	};
}
async function describeAt(source, { brokerId, grpcAddress: address }, ids, { timeoutMs, signal }) {
	const limits = {
		timeoutMs: Math.min(timeoutMs, LIST_ATTEMPT_TIMEOUT_MS),
		...signal && { signal }
	};
	const found = [];
	try {
		for (let at = 0; at < ids.length;) {
			const groupIds = ids.slice(at, at + GROUPS_PER_CALL);
			const { groups } = await source.connections.channel(address).call(ApiService.describeGroups, { groupIds }, limits);
			if (groups.length === 0) break;
			for (const [index, groupId] of groupIds.entries()) {
				const { group, committed } = groups[index] ?? {};
				if (group?.errorCode !== 0 || committed?.errorCode !== 0) continue;
				found.push(foundGroupOf(source, {
					groupId,
					coordinatorId: brokerId
				}, group, committed.offsets.map(committedOf)));
			}
			at += groups.length;
		}
	} catch (error) {
		throwIfAborted(signal);
		const failure = errorFromCall(error);
		if (!(failure instanceof MoldauError)) throw failure;
		source.ports.logger.debug("admin.groups_described_alone", {
			address,
			code: failure.code,
			reason: failure.message
		});
	}
	return found;
}
function byGroupId(left, right) {
	return left.groupId < right.groupId ? -1 : 1;
}
// packages/libraries/client/src/admin/may-stop.ts
const ASK_AGAIN_MS = 500;
async function waitUntilMayStop(source, request, { timeoutMs, signal }) {
	const { clock, timers } = source.ports;
	const deadlineMs = clock.nowMs() + timeoutMs;
	let answer = await askMayStop(source, request, {
		timeoutMs,
		signal
	});
	while (!answer.allowed && clock.nowMs() + ASK_AGAIN_MS < deadlineMs) {
		await delay(timers, ASK_AGAIN_MS, signal);
		try {
			answer = await askMayStop(source, request, {
				timeoutMs: Math.max(deadlineMs - clock.nowMs(), 1),
				signal
			});
		} catch (error) {
			if (error instanceof MoldauError && error.code === "TIMED_OUT") return answer;
			throw error;
		}
	}
	return answer;
}
async function askMayStop(source, request, options) {
	const oldBrokers = /* @__PURE__ */ new Set();
	for (;;) {
		let address = "";
		try {
			return await source.calls.any((channel, limits) => {
				address = channel.address;
				return channel.call(ApiService.mayStop, request, limits);
			}, options);
		} catch (error) {
			if (!isUnknownCall(error)) throw error;
			if (oldBrokers.has(address)) throw new MoldauError("UNSUPPORTED_VERSION", "the brokers run an older version, which cannot tell whether a node may stop: upgrade them first", { cause: error });
			oldBrokers.add(address);
			source.calls.passOn();
		}
	}
}
function isUnknownCall(error) {
	return error instanceof MoldauError && error.cause instanceof RpcError && error.cause.code === "unimplemented";
}
// packages/libraries/client/src/admin/quota-admin.ts
const PARTS$1 = [
	["user", "user"],
	["clientId", "client-id"],
	["ip", "ip"]
];
function wireQuotaFilters(filter) {
	return partsOf$1("filter", filter).map(({ type, name }) => {
		return {
			type,
			match: name === void 0 ? "default" : "name",
			name: name ?? ""
		};
	});
}
function wireAlteration(name, { entity, values }) {
	checkObject(`${name}.values`, values);
	const changes = Object.entries(values).filter(([, value]) => value !== void 0).map(([key, value]) => {
		if (value === null || typeof value === "number") return {
			key,
			value: value ?? void 0
		};
		throw new MoldauError("INVALID_ARGUMENT", `${name}.values.${key} must be a number or null, not ${kindOf(value)}`);
	});
	return {
		entity: partsOf$1(`${name}.entity`, entity),
		changes
	};
}
function sortedQuotas(entries) {
	return entries.map(({ entity: parts, values }) => {
		const entity = {};
		let key = "";
		for (const [field, type] of PARTS$1) {
			const part = parts.find((each) => each.type === type);
			if (part !== void 0) entity[field] = part.name ?? null;
			key += part === void 0 ? "1\0" : `0${part.name ?? ""}\0`;
		}
		const sorted = [...values].sort((left, right) => left.key < right.key ? -1 : 1);
		return {
			key,
			entity,
			values: Object.fromEntries(sorted.map((each) => [each.key, each.value]))
		};
	}).sort((left, right) => left.key < right.key ? -1 : 1).map(({ entity, values }) => ({
		entity,
		values
	}));
}
function partsOf$1(name, entity) {
	checkObject(name, entity);
	const unknown = Object.keys(entity).find((key) => !PARTS$1.some(([field]) => field === key));
	if (unknown !== void 0) throw new MoldauError("INVALID_ARGUMENT", `${name} has no field ${unknown}: give user, clientId or ip`);
	return PARTS$1.flatMap(([field, type]) => {
		const value = entity[field];
		if (value === void 0) return [];
		if (value !== null) checkText(`${name}.${field}`, value);
		return [{
			type,
			name: value ?? void 0
		}];
	});
}
// packages/libraries/client/src/admin/timeline-types.ts
const CLUSTER_EVENT_KINDS = [
	"leader-elected",
	"leader-lost",
	"isr-shrunk",
	"isr-expanded",
	"reassignment-started",
	"reassignment-ended",
	"replica-damaged",
	"controller-elected",
	"broker-registered",
	"broker-unfenced",
	"broker-fenced",
	"broker-stopping",
	"broker-stopped",
	"broker-unregistered",
	"disk-failed",
	"group-rebalanced",
	"client-throttled",
	"replication-throttled"
];
// packages/libraries/client/src/admin/timeline-admin.ts
function wireSubject(filter) {
	checkObject("filter", filter);
	const { topic, partition, groupId, nodeId } = filter;
	if (topic !== void 0) checkTopicName(topic);
	if (partition !== void 0) checkPartition("filter.partition", partition);
	if (groupId !== void 0) checkText("filter.groupId", groupId);
	if (nodeId !== void 0) checkPartition("filter.nodeId", nodeId);
	return {
		topic,
		partition,
		groupId,
		nodeId
	};
}
function wireEventFilter(filter) {
	const subject = wireSubject(filter);
	const { kinds = [], sinceMs = 0, untilMs, after = "", limit } = filter;
	checkList("filter.kinds", kinds);
	const unknown = kinds.find((kind) => !CLUSTER_EVENT_KINDS.includes(kind));
	if (unknown !== void 0) throw invalid$8(`there are no events of kind ${unknown}: use ${CLUSTER_EVENT_KINDS.join(", ")}`);
	for (const [name, time] of Object.entries({
		sinceMs,
		untilMs
	})) if (time !== void 0 && !Number.isSafeInteger(time)) throw invalid$8(`filter.${name} must be a whole number of ms since 1970, not ${String(time)}`);
	checkText("filter.after", after);
	if (limit !== void 0) checkPartition("filter.limit", limit);
	if (limit === 0) throw invalid$8("filter.limit must be at least 1");
	return {
		subject,
		kinds,
		sinceMs,
		untilMs,
		after,
		limit: limit ?? 0
	};
}
function pageOf({ events, next, completeSinceMs, unanswered }) {
	return {
		events: events.map((event) => ({
			...event,
			kind: event.kind
		})),
		next: next === "" ? void 0 : next,
		completeSinceMs,
		unanswered: unanswered.map(({ nodeId, isController, reason }) => {
			return {
				nodeId,
				role: isController ? "controller" : "broker",
				reason
			};
		})
	};
}
function problemsOf({ problems }) {
	return problems.map((each) => ({
		...each,
		kind: each.kind,
		sinceMs: each.sinceMs
	}));
}
function invalid$8(message) {
	return new MoldauError("INVALID_ARGUMENT", message);
}
// packages/libraries/client/src/admin/transaction-admin.ts
const STATES = /* @__PURE__ */ new Set([
	"Empty",
	"Ongoing",
	"PrepareCommit",
	"PrepareAbort",
	"CompleteCommit",
	"CompleteAbort"
]);
async function listTransactions(source, addresses, options) {
	return [...await listEverywhere(source, addresses, (address) => transactionsAt(source, address, options), options)].sort((left, right) => left.transactionalId < right.transactionalId ? -1 : 1);
}
async function transactionsAt({ connections }, address, { signal, timeoutMs }) {
	const limits = {
		timeoutMs: Math.min(timeoutMs, LIST_ATTEMPT_TIMEOUT_MS),
		...signal && { signal }
	};
	const request = ListTransactionsRequest.create({});
	const answer = await connections.channel(address).call(ApiService.listTransactions, request, limits);
	if (answer.errorCode !== 0) {
		const code = errorCodeFromNumber(answer.errorCode);
		throw new MoldauError(code, `broker ${address} has not loaded all its transactions yet (${code})`);
	}
	return answer.transactions.map(({ transactionalId, state, producerId }) => {
		return {
			transactionalId,
			state: stateOf(state),
			producerId
		};
	});
}
async function describeTransaction(source, transactionalId, options) {
	const coordinator = new Coordinator(source, "", transactionalId);
	const found = await coordinator.askUntil(ApiService.describeTransaction, { transactionalId }, codeOf$2, options);
	throwRefused$1(found.errorCode, transactionalId);
	const { state, producerId, producerEpoch, timeoutMs, startedMs, partitions } = found;
	const isOpen = state === "Ongoing" || state.startsWith("Prepare");
	return {
		transactionalId,
		state: stateOf(state),
		producerId,
		producerEpoch,
		coordinatorId: await coordinator.brokerId(options),
		timeoutMs,
		startedMs: isOpen && startedMs >= 0 ? startedMs : void 0,
		partitions: partitions.map(({ topic, partition }) => ({
			topic,
			partition
		}))
	};
}
async function abortTransaction(source, transactionalId, options) {
	throwRefused$1((await new Coordinator(source, "", transactionalId).askUntil(ApiService.abortTransaction, { transactionalId }, codeOf$2, options)).errorCode, transactionalId);
}
function stateOf(state) {
	return STATES.has(state) ? state : "Unknown";
}
function throwRefused$1(errorCode, transactionalId) {
	if (errorCode !== 0) throw transactionError(errorCodeFromNumber(errorCode), transactionalId);
}
function codeOf$2({ errorCode }) {
	return errorCode;
}
// packages/libraries/client/src/admin/usage-admin.ts
const BROKER_TIMEOUT_MS = 3e3;
async function describeUsage(source, survey, options) {
	const { brokers, topics: all } = await survey.metadata();
	const topics = all.filter(({ errorCode }) => errorCode === 0).sort((left, right) => left.name < right.name ? -1 : 1).map(({ name: topic, partitions }) => ({
		topic,
		partitions: [...partitions].sort((left, right) => left.partition - right.partition).map(({ partition, leaderId }) => ({
			leaderId,
			start: {
				topic,
				partition,
				timestamp: -2
			},
			end: {
				topic,
				partition,
				timestamp: -1
			}
		}))
	}));
	const questions = topics.flatMap(({ partitions }) => partitions.flatMap(({ start, end }) => [start, end]));
	const request = {
		topics: topics.map(({ topic }) => topic),
		withSpace: void 0
	};
	const [offsets, { answers }] = await Promise.all([survey.offsets(questions, { readCommitted: false }), askBrokers(source, brokers, ApiService.describeLogDirs, request, options)]);
	const sizes = /* @__PURE__ */ new Map();
	for (const { brokerId, response } of answers) for (const each of response.replicas) getOrCreate(sizes, partitionKey(each), () => []).push({
		brokerId,
		sizeBytes: each.sizeBytes
	});
	return topics.map(({ topic, partitions }) => ({
		name: topic,
		partitions: partitions.map(({ leaderId, start, end }) => {
			const replicas = sizes.get(partitionKey(start)) ?? [];
			const largest = replicas.length === 0 ? void 0 : Math.max(...replicas.map(({ sizeBytes }) => sizeBytes));
			return {
				partition: start.partition,
				startOffset: bigintOf(offsets.get(start)),
				endOffset: bigintOf(offsets.get(end)),
				sizeBytes: replicas.find(({ brokerId }) => brokerId === leaderId)?.sizeBytes ?? largest,
				replicas
			};
		})
	}));
}
async function describeTraffic(source, brokers, options) {
	const { answers, failures } = await askBrokers(source, brokers, ApiService.describeTraffic, {}, options);
	if (answers.length === 0 && failures[0] !== void 0) throw failures[0].error;
	const silent = [...brokers.filter(({ fenced }) => fenced).map(({ brokerId }) => ({
		nodeId: brokerId,
		reason: "it is fenced"
	})), ...failures.map(({ brokerId, error }) => ({
		nodeId: brokerId,
		reason: error.message
	}))];
	return {
		brokers: answers.map(({ brokerId, response }) => {
			const sum = (name) => response.topics.reduce((all, each) => all + each[name], 0);
			return {
				brokerId,
				bytesIn: sum("bytesIn"),
				bytesOut: sum("bytesOut"),
				recordsIn: sum("recordsIn"),
				recordsOut: sum("recordsOut"),
				...response
			};
		}),
		unanswered: silent.map((each) => ({
			...each,
			role: "broker"
		}))
	};
}
function logDirOf({ sizeBytes, totalBytes, usableBytes, ...directory }) {
	return {
		...directory,
		...sizeBytes !== void 0 && { sizeBytes },
		...totalBytes !== void 0 && { totalBytes },
		...usableBytes !== void 0 && { usableBytes }
	};
}
async function askBrokers({ connections }, brokers, method, request, { timeoutMs, signal }) {
	const limits = {
		timeoutMs: Math.min(timeoutMs, BROKER_TIMEOUT_MS),
		...signal && { signal }
	};
	const asked = brokers.filter(({ fenced }) => !fenced).sort((left, right) => left.brokerId - right.brokerId);
	const results = await Promise.all(asked.map(async ({ brokerId, grpcAddress }) => {
		try {
			return {
				brokerId,
				response: await connections.channel(grpcAddress).call(method, request, limits)
			};
		} catch (thrown) {
			throwIfAborted(signal);
			const error = errorFromCall(thrown);
			if (error instanceof MoldauError) return {
				brokerId,
				error
			};
			throw error;
		}
	}));
	return {
		answers: results.flatMap((each) => each.error === void 0 ? [each] : []),
		failures: results.flatMap((each) => each.error === void 0 ? [] : [each])
	};
}
function bigintOf(offset) {
	return offset === void 0 ? void 0 : BigInt(offset);
}
// packages/libraries/client/src/ports.ts
function cryptoOf({ crypto }) {
	if (crypto !== void 0) return crypto;
	throw new MoldauError("INVALID_ARGUMENT", "passwords need the port crypto: pass it to the client");
}
// packages/libraries/client/src/security/security-options.ts
const MECHANISMS$1 = {
	plain: "PLAIN",
	"scram-sha-256": "SCRAM-SHA-256",
	"scram-sha-512": "SCRAM-SHA-512",
	oauthbearer: "OAUTHBEARER"
};
const TLS_NAMES = [
	"ca",
	"cert",
	"key",
	"pfx",
	"passphrase",
	"servername",
	"checkHostName",
	"minVersion"
];
const INSTEAD = /* @__PURE__ */ new Map([["tls.rejectUnauthorized", "the certificate of a broker is always verified, so pass its authority as tls.ca"], ["sasl.oauthBearerProvider", "pass sasl.token, a function that returns the token as text"]]);
function checkSecurity(options) {
	if ("ssl" in options && options.ssl) throw invalid$7("there is no option ssl: call it tls");
	const { tls, sasl } = options;
	if (tls !== void 0 && typeof tls !== "boolean") checkTls(tls);
	if (sasl === void 0) return;
	checkObject("sasl", sasl);
	if (!Object.keys(MECHANISMS$1).includes(sasl.mechanism)) throw invalid$7(`sasl.mechanism must be one of ${Object.keys(MECHANISMS$1).join(", ")}`);
	if (sasl.mechanism === "oauthbearer") checkOAuth(sasl);
	else checkPassword(sasl);
}
function checkCredential(name, given) {
	checkText(name, given);
	if (given === "" || given.includes("\0")) throw invalid$7(`${name} must not be empty or contain the character NUL`);
}
function checkTls(tls) {
	checkObject("tls", tls);
	checkNames("tls", tls, TLS_NAMES);
	for (const name of [
		"ca",
		"cert",
		"key"
	]) if (tls[name] !== void 0) checkPem(`tls.${name}`, tls[name]);
	for (const name of ["passphrase", "servername"]) checkType(`tls.${name}`, tls[name], "string");
	checkType("tls.checkHostName", tls.checkHostName, "boolean");
	if (![
		void 0,
		"TLSv1.2",
		"TLSv1.3"
	].includes(tls.minVersion)) throw invalid$7("tls.minVersion must be TLSv1.2 or TLSv1.3");
	if (tls.pfx !== void 0 && !ArrayBuffer.isView(tls.pfx)) throw invalid$7(`tls.pfx must be the bytes of a PKCS12 file, not ${kindOf(tls.pfx)}`);
	if (tls.cert === void 0 !== (tls.key === void 0)) throw invalid$7("tls.cert and tls.key need each other");
}
function checkPem(name, given) {
	for (const each of [given].flat()) {
		if (ArrayBuffer.isView(each)) continue;
		if (typeof each !== "string") throw invalid$7(`${name} must be PEM as text or bytes, not ${kindOf(each)}`);
		if (!each.includes("-----BEGIN ")) throw invalid$7(`${name} is not PEM: pass the content of the file, not its path`);
	}
}
function checkPassword(sasl) {
	checkNames("sasl", sasl, [
		"mechanism",
		"username",
		"password",
		"tokenAuth"
	]);
	checkCredential("sasl.username", sasl.username);
	checkCredential("sasl.password", sasl.password);
	checkType("sasl.tokenAuth", sasl.tokenAuth, "boolean");
	if (sasl.tokenAuth && sasl.mechanism === "plain") throw invalid$7("sasl.tokenAuth needs a SCRAM mechanism");
}
function checkOAuth(sasl) {
	checkNames("sasl", sasl, [
		"mechanism",
		"token",
		"extensions"
	]);
	const { token, extensions = {} } = sasl;
	if (typeof token !== "function") throw invalid$7(`sasl.token must be a function, not ${kindOf(token)}`);
	checkObject("sasl.extensions", extensions);
	for (const [name, value] of Object.entries(extensions)) {
		checkText(`sasl.extensions.${name}`, value);
		if (name === "auth" || !/^[A-Za-z]+$/.test(name) || !/^[ -~\t\r\n]+$/.test(value)) throw invalid$7(`sasl.extensions.${name} needs a name of letters other than auth, and a value of printable ASCII`);
	}
}
function checkNames(option, given, known) {
	const odd = Object.keys(given).find((name) => !known.includes(name));
	if (odd === void 0) return;
	const name = `${option}.${odd}`;
	throw invalid$7(`there is no option ${name}: ${INSTEAD.get(name) ?? `use ${known.join(", ")}`}`);
}
function checkType(name, given, type) {
	if (given !== void 0 && typeof given !== type) throw invalid$7(`${name} must be a ${type}, not ${kindOf(given)}`);
}
function invalid$7(message) {
	return new MoldauError("INVALID_ARGUMENT", message);
}
// packages/libraries/client/src/admin/user-admin.ts
const HASHES = ["sha-256", "sha-512"];
const SALT_BYTES = 24;
function userOf(name, found) {
	return {
		name,
		credentials: HASHES.flatMap((hash) => found.filter(({ mechanism }) => mechanism === hash).map(({ iterations }) => ({
			mechanism: `scram-${hash}`,
			iterations
		})))
	};
}
function checkNewPassword(user) {
	checkObject("user", user);
	const { name, password, mechanisms, iterations = SCRAM_ITERATIONS_MIN } = user;
	checkCredential("name", name);
	checkCredential("password", password);
	checkNumber("iterations", iterations);
	if (iterations < 4096 || iterations > 16384) throw new MoldauError("INVALID_ARGUMENT", `iterations must be ${SCRAM_ITERATIONS_MIN} to ${SCRAM_ITERATIONS_MAX}`);
	if (mechanisms === void 0) return;
	checkList("mechanisms", mechanisms);
	if (mechanisms.length === 0 || !mechanisms.every((each) => HASHES.some((hash) => each === `scram-${hash}`))) throw new MoldauError("INVALID_ARGUMENT", "mechanisms must be scram-sha-256, scram-sha-512 or both");
}
async function passwordChange(ports, { name: user, password, mechanisms, iterations: wanted }, before) {
	const old = HASHES.filter((hash) => before.some(({ mechanism }) => mechanism === hash));
	const usual = old.length > 0 ? old : HASHES;
	const hashes = mechanisms ? HASHES.filter((hash) => mechanisms.includes(`scram-${hash}`)) : usual;
	const iterations = wanted ?? Math.min(Math.max(4096, ...before.map((each) => each.iterations)), 16384);
	const upsertions = hashes.map(async (mechanism) => {
		const salt = ports.random.bytes(SALT_BYTES);
		const input = {
			password: utf8Encode(password),
			salt,
			iterations
		};
		return {
			user,
			mechanism,
			iterations,
			salt,
			saltedPassword: await cryptoOf(ports).pbkdf2(mechanism, input)
		};
	});
	return {
		upsertions: await Promise.all(upsertions),
		deletions: old.filter((hash) => !hashes.includes(hash)).map((mechanism) => ({
			user,
			mechanism
		}))
	};
}
// packages/libraries/client/src/admin/admin.ts
const TIMEOUT_MS = 3e4;
const MADE_ONCE = new Set([
	ApiService.createTopics,
	ApiService.deleteTopics,
	ApiService.createPartitions,
	ApiService.alterScramCredentials,
	ApiService.unregisterBroker,
	ApiService.addVoter,
	ApiService.removeVoter
].map(({ path }) => path));
var Admin = class {
	#source;
	constructor(source) {
		this.#source = source;
	}
	async createTopics(topics, options = {}) {
		checkList("topics", topics);
		checkTopicNames(topics.map(({ name }) => name));
		for (const [index, { partitions, replicationFactor, assignments, configs }] of topics.entries()) {
			checkNumber(`topics[${index}].partitions`, partitions);
			checkNumber(`topics[${index}].replicationFactor`, replicationFactor);
			if (assignments !== void 0) checkList(`topics[${index}].assignments`, assignments);
			if (configs !== void 0) checkObject(`topics[${index}].configs`, configs);
		}
		const request = {
			topics: topics.map((topic) => ({
				name: topic.name,
				partitions: topic.assignments ? 0 : topic.partitions ?? -1,
				replicationFactor: topic.assignments ? 0 : topic.replicationFactor ?? -1,
				assignments: topic.assignments ?? [],
				configs: new Map(Object.entries(topic.configs ?? {}))
			})),
			validateOnly: options.validateOnly ?? false
		};
		const response = await this.#change(ApiService.createTopics, request, options);
		throwRefused(topics.map(({ name }) => ({
			name,
			topic: name
		})), response.topics.map((topic) => topic.outcome));
		return response.topics.map(({ topicId, partitions, replicationFactor }, index) => ({
			name: topics[index]?.name ?? "",
			topicId,
			partitions,
			replicationFactor
		}));
	}
	async deleteTopics(names, options = {}) {
		checkList("names", names);
		checkTopicNames(names);
		const response = await this.#change(ApiService.deleteTopics, {
			names,
			topicIds: []
		}, options);
		throwRefused(names.map((name) => ({
			name,
			topic: name
		})), response.outcomes);
		this.#source.metadata.refreshSoon();
	}
	async createPartitions(topics, options = {}) {
		checkList("topics", topics);
		checkTopicNames(topics.map(({ name }) => name));
		for (const [index, { partitions }] of topics.entries()) checkPartition(`topics[${index}].partitions`, partitions);
		const request = {
			topics: topics.map((topic) => ({
				...topic,
				assignments: topic.assignments ?? []
			})),
			validateOnly: options.validateOnly ?? false
		};
		const response = await this.#change(ApiService.createPartitions, request, options);
		throwRefused(topics.map(({ name }) => ({
			name,
			topic: name
		})), response.outcomes);
		if (!request.validateOnly) await abortable(this.#source.metadata.refresh(), options.signal);
	}
	async listTopics(options = {}) {
		const { topics } = await this.#metadata({
			topics: [],
			brokersOnly: false
		}, options);
		return topics.map((topic) => topic.name).sort();
	}
	describeTopics(names = [], options = {}) {
		return this.#describeTopics(names, options, describedMetadata);
	}
	async #describeTopics(names, options, method) {
		checkList("names", names);
		checkTopicNames(names);
		const { topics } = await this.#metadata({
			topics: names,
			brokersOnly: false
		}, options, method);
		throwRefused(topics.map(({ name }) => ({
			name,
			topic: name
		})), topics.map(({ name, errorCode, message }) => ({
			errorCode,
			message: isUnknownTopic(errorCode) ? `topic ${name} does not exist: check its name` : message
		})));
		return topics.map(({ name, topicId, partitions, minInsyncZones }) => ({
			name,
			topicId,
			...minInsyncZones > 1 && { minInsyncZones },
			partitions: [...partitions].sort((left, right) => left.partition - right.partition)
		}));
	}
	async describeCluster(options = {}) {
		const { clusterId, controllerId, brokers } = await this.#metadata({
			topics: [],
			brokersOnly: true
		}, options);
		return {
			clusterId,
			controllerId,
			brokers: [...brokers].sort((left, right) => left.brokerId - right.brokerId)
		};
	}
	async describeConfigs(targets, options = {}) {
		checkList("targets", targets);
		const request = { resources: targets.map(({ type, name }) => ({
			resourceType: type,
			resourceName: name
		})) };
		const { resources } = await (options.brokerId === void 0 ? this.#ask(ApiService.describeConfigs, request, options) : this.#askBroker(options.brokerId, ApiService.describeConfigs, request, options));
		throwRefused(targets.map((target) => ({
			name: nameOf(target),
			topic: topicOf$1(target)
		})), resources.map((resource) => resource.outcome));
		return targets.map((target, index) => ({
			...target,
			entries: resources[index]?.entries ?? []
		}));
	}
	async alterConfigs(changes, options = {}) {
		checkList("changes", changes);
		const request = {
			changes: changes.map(({ type, name, setting, value }) => ({
				resourceType: type,
				resourceName: name,
				name: setting,
				value,
				listChange: "unspecified"
			})),
			resources: [],
			validateOnly: options.validateOnly ?? false
		};
		const { outcomes } = await this.#change(ApiService.alterConfigs, request, options);
		throwRefused(changes.map((change) => ({
			name: `${nameOf(change)}: ${change.setting}`,
			topic: topicOf$1(change)
		})), outcomes);
	}
	async listOffsets(specs, options = {}) {
		const { isolation = ISOLATION } = options;
		checkIsolation(isolation);
		checkList("specs", specs);
		checkTopicNames(specs.map(({ topic }) => topic));
		for (const [index, { partition }] of specs.entries()) checkPartition(`specs[${index}].partition`, partition);
		const queries = specs.map(({ topic, partition, at }) => ({
			topic,
			partition,
			timestamp: at === "earliest" ? -2 : at === "latest" ? -1 : at.timestamp
		}));
		const found = await listOffsets$1(this.#source, queries, {
			...callOptions(options),
			isolation
		});
		return specs.map(({ topic, partition }, index) => ({
			topic,
			partition,
			offset: BigInt(found[index]?.offset ?? -1),
			timestamp: found[index]?.timestamp ?? -1
		}));
	}
	async deleteRecords(deletions, options = {}) {
		checkPartitions("deletions", deletions);
		checkTopicNames(deletions.map(({ topic }) => topic));
		const queries = deletions.map(({ topic, partition, before }) => {
			return {
				topic,
				partition,
				beforeOffset: wireOffset(before)
			};
		});
		return (await deleteRecords$1(this.#source, queries, callOptions(options))).map(BigInt);
	}
	async describeLogDirs(brokerId, options = {}) {
		const request = {
			topics: [],
			withSpace: options.withSpace
		};
		return (await this.#askBroker(brokerId, ApiService.describeLogDirs, request, options)).logDirs.map(logDirOf);
	}
	async describeTopicUsage(names = [], options = {}) {
		checkList("names", names);
		checkTopicNames(names);
		const metadata = () => this.#metadata({
			topics: [...new Set(names)],
			brokersOnly: false
		}, options);
		const limits = callOptions(options);
		return await describeUsage(this.#source, new LeaderSurvey(this.#source, metadata, limits), limits);
	}
	async describeTraffic(options = {}) {
		const { brokers } = await this.describeCluster(options);
		return await describeTraffic(this.#source, brokers, callOptions(options));
	}
	async describeEvents(filter = {}, options = {}) {
		return pageOf(await this.#ask(ApiService.describeEvents, wireEventFilter(filter), options));
	}
	async describeProblems(filter = {}, options = {}) {
		return problemsOf(await this.#ask(ApiService.describeProblems, { subject: wireSubject(filter) }, options));
	}
	async describeQuotas(filter = {}, options = {}) {
		const request = {
			filters: wireQuotaFilters(filter),
			strict: false
		};
		return sortedQuotas((await this.#ask(ApiService.describeClientQuotas, request, options)).entries);
	}
	async alterQuotas(changes, options = {}) {
		checkList("changes", changes);
		const request = {
			alterations: changes.map((change, index) => wireAlteration(`changes[${index}]`, change)),
			validateOnly: options.validateOnly ?? false
		};
		const { outcomes } = await this.#change(ApiService.alterClientQuotas, request, options);
		throwRefused(changes.map((_, index) => ({
			name: `changes[${index}]`,
			topic: void 0
		})), outcomes);
	}
	async describeReplicaSizes(brokerId, topics, options = {}) {
		checkList("topics", topics);
		checkTopicNames(topics);
		return (await this.#askBroker(brokerId, ApiService.describeLogDirs, {
			topics,
			withSpace: void 0
		}, options)).replicas;
	}
	async unregisterBroker(brokerId, options = {}) {
		checkPartition("brokerId", brokerId);
		await this.#change(ApiService.unregisterBroker, {
			brokerId,
			onlyIfEmpty: true
		}, options);
	}
	async replaceLogDir(brokerId, logDir, options = {}) {
		await this.#askBroker(brokerId, ApiService.replaceLogDir, { logDir }, options);
	}
	async describeUsers(names = [], options = {}) {
		const users = await this.#users(names, options);
		throwRefusedUsers(users);
		return users.map(({ user, credentials }) => userOf(user, credentials)).sort((left, right) => left.name < right.name ? -1 : 1);
	}
	async setPassword(user, options = {}) {
		checkNewPassword(user);
		const found = (await this.#users([user.name], options)).filter(({ outcome }) => !isUnknownUser(outcome));
		throwRefusedUsers(found);
		const change = await passwordChange(this.#source.ports, user, found[0]?.credentials ?? []);
		throwRefusedUsers((await this.#change(ApiService.alterScramCredentials, change, options)).outcomes);
		return userOf(user.name, change.upsertions);
	}
	async deleteUsers(names, options = {}) {
		checkList("names", names);
		if (names.length === 0) return;
		const users = await this.#users(names, options);
		const deletions = users.flatMap(({ user, credentials }) => credentials.map(({ mechanism }) => ({
			user,
			mechanism
		})));
		const { outcomes } = await this.#change(ApiService.alterScramCredentials, {
			deletions,
			upsertions: []
		}, options);
		throwRefusedUsers([...outcomes, ...users.filter(({ credentials }) => credentials.length === 0)]);
	}
	async #users(names, options) {
		checkList("names", names);
		for (const [index, name] of names.entries()) checkText(`names[${index}]`, name);
		return (await this.#ask(ApiService.describeScramCredentials, { users: [...new Set(names)] }, options)).users;
	}
	async mayStop(nodeId, options = {}) {
		checkPartition("nodeId", nodeId);
		return await (options.wait === true ? waitUntilMayStop : askMayStop)(this.#source, {
			nodeId,
			validateOnly: options.validateOnly ?? false
		}, callOptions(options));
	}
	async describeQuorum(options = {}) {
		const found = await this.#ask(ApiService.describeQuorum, {}, options);
		const { clusterId, leaderId, epoch } = found;
		return {
			clusterId,
			leaderId,
			epoch,
			commitOffset: BigInt(found.commitOffset),
			voters: found.voters.map(memberOf),
			observers: found.observers.map(memberOf)
		};
	}
	async addVoter(voter, options = {}) {
		await this.#ask(ApiService.addVoter, voter, options);
	}
	async removeVoter(voter, options = {}) {
		await this.#ask(ApiService.removeVoter, voter, options);
	}
	async electLeaders(partitions, options = {}) {
		const unclean = options.unclean ?? false;
		if (partitions === "all" && unclean) throw new MoldauError("INVALID_ARGUMENT", "an unclean election can lose records, so it needs a list of partitions");
		const named = partitions === "all" ? [] : partitions;
		checkPartitions("partitions", named);
		checkTopicNames(named.map(({ topic }) => topic));
		const { outcomes } = await this.#change(ApiService.electLeaders, {
			partitions: named,
			unclean
		}, options);
		throwRefused(outcomes.map((_, index) => {
			const { topic, partition } = named[index] ?? {};
			return {
				name: `${topic ?? ""}/${partition ?? index}`,
				topic,
				partition
			};
		}), outcomes);
	}
	async alterPartitionReassignments(moves, options = {}) {
		checkPartitions("moves", moves);
		checkTopicNames(moves.map(({ topic }) => topic));
		const request = {
			reassignments: moves.map(({ topic, partition, replicas }) => ({
				topic,
				partition,
				replicas: replicas && { brokerIds: replicas }
			})),
			allowReplicationFactorChange: options.allowReplicationFactorChange ?? true
		};
		const { outcomes } = await this.#change(ApiService.alterPartitionReassignments, request, options);
		throwRefused(moves.map(({ topic, partition }) => ({
			name: `${topic}/${partition}`,
			topic,
			partition
		})), outcomes);
	}
	async listPartitionReassignments(topics = [], options = {}) {
		return (await this.#describeTopics(topics, options, movingMetadata)).flatMap(({ name, partitions }) => partitions.filter(({ addingReplicas, removingReplicas }) => addingReplicas.length + removingReplicas.length > 0).map(({ partition, replicas, addingReplicas, removingReplicas }) => ({
			topic: name,
			partition,
			replicas,
			addingReplicas,
			removingReplicas
		})));
	}
	async updateFeatures(name, level, options = {}) {
		await this.#change(ApiService.updateFeatures, {
			name,
			level,
			validateOnly: false
		}, options);
	}
	async createAcls(acls, options = {}) {
		checkList("acls", acls);
		const request = { acls: acls.map((acl, index) => wireAcl(`acls[${index}]`, acl)) };
		const { outcomes } = await this.#change(ApiService.createAcls, request, options);
		throwRefused(acls.map((_, index) => ({
			name: `acls[${index}]`,
			topic: void 0
		})), outcomes);
	}
	async describeAcls(filter = {}, options = {}) {
		return sortedAcls((await this.#ask(ApiService.describeAcls, wireFilter("filter", filter), options)).acls);
	}
	async deleteAcls(filters, options = {}) {
		checkList("filters", filters);
		const request = { filters: filters.map((filter, index) => wireFilter(`filters[${index}]`, filter)) };
		const { results } = await this.#change(ApiService.deleteAcls, request, options);
		throwRefused(filters.map((_, index) => ({
			name: `filters[${index}]`,
			topic: void 0
		})), results.map(({ outcome }) => outcome));
		return sortedAcls(results.flatMap(({ acls }) => acls));
	}
	async checkAccess(check, options = {}) {
		const request = {
			...wireAcl("check", check),
			host: check.host ?? ""
		};
		return decisionOf(await this.#ask(ApiService.checkAccess, request, options));
	}
	listGroups(options = {}) {
		return listGroups(this.#source, () => this.#brokerAddresses(options), callOptions(options));
	}
	async #brokerAddresses(options) {
		return (await this.#runningBrokers(options)).map(({ grpcAddress }) => grpcAddress);
	}
	async #runningBrokers(options) {
		return (await this.describeCluster(options)).brokers.filter(({ fenced }) => !fenced);
	}
	async describeGroup(groupId, options = {}) {
		checkText("groupId", groupId);
		const found = await findGroup(this.#source, groupId, callOptions(options));
		const [group] = await withLags(this.#source, [found], this.#lagOptions(options));
		return present(group, "the described group");
	}
	async describeGroups(groupIds, options = {}) {
		const named = groupIds === "all" ? void 0 : groupIds;
		if (groupIds !== "all") checkList("groupIds", groupIds);
		for (const [index, groupId] of (named ?? []).entries()) checkText(`groupIds[${index}]`, groupId);
		return await describeGroups(this.#source, () => this.#runningBrokers(options), named, this.#lagOptions(options));
	}
	#lagOptions(options) {
		return {
			...callOptions(options),
			lagSeconds: options.lagSeconds ?? false,
			metadataOf: (topics) => this.#metadata({
				topics,
				brokersOnly: false
			}, options)
		};
	}
	async listTransactions(options = {}) {
		return await listTransactions(this.#source, () => this.#brokerAddresses(options), callOptions(options));
	}
	async describeTransaction(transactionalId, options = {}) {
		checkText("transactionalId", transactionalId);
		return await describeTransaction(this.#source, transactionalId, callOptions(options));
	}
	async abortTransaction(transactionalId, options = {}) {
		checkText("transactionalId", transactionalId);
		await abortTransaction(this.#source, transactionalId, callOptions(options));
	}
	async deleteGroup(groupId, options = {}) {
		checkText("groupId", groupId);
		await deleteGroup(this.#source, groupId, callOptions(options));
	}
	async alterGroupOffsets(groupId, offsets, options = {}) {
		checkText("groupId", groupId);
		checkPartitions("offsets", offsets);
		checkTopicNames(offsets.map(({ topic }) => topic));
		await alterGroupOffsets(this.#source, groupId, offsets, callOptions(options));
	}
	async deleteGroupOffsets(groupId, partitions, options = {}) {
		checkText("groupId", groupId);
		checkPartitions("partitions", partitions);
		await deleteGroupOffsets(this.#source, groupId, partitions, callOptions(options));
	}
	async #metadata(wanted, options, method = ApiService.metadata) {
		const { metadata } = this.#source;
		const response = await this.#ask(method, {
			...wanted,
			minMetadataOffset: metadata.metadataOffset
		}, options);
		metadata.saw(response.metadataOffset);
		return response;
	}
	async #change(method, request, options) {
		const response = await this.#ask(method, request, options);
		this.#source.metadata.saw(response.metadataOffset);
		return response;
	}
	async #askBroker(brokerId, method, request, options) {
		const { brokers } = await this.describeCluster(options);
		const broker = brokers.find((each) => each.brokerId === brokerId);
		if (broker === void 0) throw new MoldauError("INVALID_ARGUMENT", `there is no broker ${brokerId}`);
		const { timeoutMs, signal } = callOptions(options);
		try {
			const limits = {
				timeoutMs,
				...signal && { signal }
			};
			return await this.#source.connections.channel(broker.grpcAddress).call(method, request, limits);
		} catch (error) {
			throw errorFromCall(error);
		}
	}
	#ask(method, request, options) {
		const attempt = (channel, limits) => channel.call(method, request, limits);
		return this.#source.calls.any(attempt, {
			...callOptions(options),
			isMadeOnce: MADE_ONCE.has(method.path)
		});
	}
};
function callOptions(options) {
	return {
		timeoutMs: options.timeoutMs ?? TIMEOUT_MS,
		signal: options.signal
	};
}
function nameOf({ type, name }) {
	return name === "" ? type : `${type} ${name}`;
}
function isUnknownTopic(errorCode) {
	return errorCode !== 0 && errorCodeFromNumber(errorCode) === "UNKNOWN_TOPIC_OR_PARTITION";
}
function wireOffset(offset) {
	if (offset >= 0n && offset <= BigInt(Number.MAX_SAFE_INTEGER)) return Number(offset);
	throw new MoldauError("INVALID_ARGUMENT", `${offset} is not a valid offset: offsets start at 0`);
}
function topicOf$1({ type, name }) {
	return type === "topic" ? name : void 0;
}
function checkTopicNames(names) {
	for (const name of names) checkTopicName(name);
}
function throwRefused(asked, outcomes) {
	const items = outcomes.map((outcome, index) => {
		const { name = "", topic, partition } = asked[index] ?? {};
		if (outcome === void 0 || outcome.errorCode === 0) return {
			name,
			error: void 0
		};
		const details = {
			topic,
			partition,
			...isUnknownTopic(outcome.errorCode) && { retriable: false }
		};
		return {
			name,
			error: errorFromWire(outcome.errorCode, outcome.message, details)
		};
	});
	const first = items.find((item) => item.error !== void 0)?.error;
	if (first !== void 0) throw new PartialFailureError(first, items);
}
function throwRefusedUsers(users) {
	throwRefused(users.map(({ user }) => ({
		name: user,
		topic: void 0
	})), users.map(({ user, outcome }) => outcome && isUnknownUser(outcome) ? {
		...outcome,
		message: `there is no user ${user}`
	} : outcome));
}
function isUnknownUser(outcome) {
	return outcome !== void 0 && errorCodeFromNumber(outcome.errorCode) === "RESOURCE_NOT_FOUND";
}
function memberOf({ nodeId, directoryId, address, logEndOffset, lastContactMs }) {
	return {
		nodeId,
		directoryId,
		address,
		logEndOffset: BigInt(logEndOffset),
		lastContactMs
	};
}
// packages/libraries/client/src/admin/quota-types.ts
const QUOTA_NAMES = [
	"producer_byte_rate",
	"consumer_byte_rate",
	"request_percentage",
	"controller_mutation_rate",
	"connection_creation_rate"
];
// packages/libraries/client/src/client-parts.ts
const PARTS = /* @__PURE__ */ new WeakMap();
function registerParts(client, parts) {
	PARTS.set(client, parts);
}
// packages/libraries/client/src/cluster/bootstrap.ts
const ADDRESS$1 = /^(?:([a-z][a-z0-9+.-]*):\/\/)?((?:\[[^\]\s/]+\]|[^:\s/]+):(\d{1,5}))\/?$/i;
const PORT_MAX = 65535;
const EXAMPLE = "use the address of a broker, such as '127.0.0.1:19100' or 'kafka://127.0.0.1:9092'";
function parseBootstrap(bootstrap) {
	if (!Array.isArray(bootstrap)) throw invalid$6(`bootstrap must be a list of addresses: ${EXAMPLE}`);
	if (bootstrap.length === 0) throw invalid$6(`the bootstrap list is empty: ${EXAMPLE}`);
	const parts = bootstrap.map(partsOf);
	const protocol = parts[0]?.protocol ?? "grpc";
	for (const [index, part] of parts.entries()) {
		if (part.protocol === void 0 || part.protocol === protocol) continue;
		throw invalid$6(`'${bootstrap[index]}' in the bootstrap list has another protocol than '${bootstrap[0]}'`);
	}
	return {
		protocol,
		addresses: parts.map(({ address }) => address)
	};
}
function partsOf(given) {
	if (String(given).includes("@")) throw invalid$6("an address cannot contain a login: use the option sasl");
	const [, scheme, address = "", port] = ADDRESS$1.exec(String(given)) ?? [];
	if (!(Number(port) > 0 && Number(port) <= PORT_MAX)) throw invalid$6(`'${String(given)}' in the bootstrap list is no host:port: ${EXAMPLE}`);
	return {
		protocol: scheme === void 0 ? void 0 : protocolOf(scheme.toLowerCase()),
		address
	};
}
function protocolOf(scheme) {
	if (scheme === "kafka") return "kafka";
	if (scheme.startsWith("kafka+")) throw invalid$6(`${scheme}:// is not supported: write kafka://, and use the options tls and sasl`);
	throw invalid$6(`there is no protocol ${scheme}://: ${EXAMPLE}`);
}
function invalid$6(message) {
	return new MoldauError("INVALID_ARGUMENT", message);
}
// packages/libraries/client/src/cluster/broker-calls.ts
const AVOIDED_MS = 1e4;
const TELLING_ATTEMPT_MS_MIN = 100;
const HINTS = {
	grpc: "check that the cluster runs and that these are gRPC listeners of its brokers; for a Kafka listener write kafka://HOST:PORT",
	kafka: "check that the cluster runs and that these are Kafka listeners of its brokers; for a gRPC listener leave out kafka://"
};
var BrokerCalls = class {
	#ports;
	#connections;
	#bootstrap;
	#protocol;
	#attemptTimeoutMs;
	#brokers = [];
	#racks = /* @__PURE__ */ new Map();
	#ending = new Ending();
	#turn;
	#silent;
	#silence;
	#unreachable;
	constructor(ports, connections, { bootstrap, attemptTimeoutMs }) {
		this.#ports = ports;
		this.#connections = connections;
		this.#bootstrap = bootstrap.addresses;
		this.#protocol = bootstrap.protocol;
		this.#attemptTimeoutMs = attemptTimeoutMs;
		this.#turn = randomInteger(ports.random, 0, 2 ** 16);
	}
	brokersAre(brokers) {
		const known = brokers.filter(({ grpcAddress }) => grpcAddress !== "");
		this.#brokers = known.filter(({ fenced }) => !fenced).map(({ grpcAddress }) => grpcAddress);
		this.#racks = new Map(known.filter(({ rack }) => rack !== "").map(({ grpcAddress, rack }) => [grpcAddress, rack]));
	}
	passOn() {
		this.#turn++;
	}
	close() {
		this.#ending.end(new MoldauError("CLOSED", "the client is closed"));
	}
	async any(attempt, options) {
		const ending = new Ending(this.#ending, options.signal);
		try {
			return await this.#any(attempt, options, ending);
		} finally {
			ending.unlink();
		}
	}
	unanswered(timeoutMs) {
		return this.#givenUp(this.#silence ?? new MoldauError("TIMED_OUT", "no broker answered"), timeoutMs);
	}
	async #any(attempt, options, signal) {
		const { clock, timers, random, logger } = this.#ports;
		const deadlineMs = clock.nowMs() + options.timeoutMs;
		const strangers = /* @__PURE__ */ new Set();
		for (let attempts = 1;; attempts++) {
			throwIfAborted(signal);
			const patienceMs = Math.min(this.#attemptTimeoutMs, (options.firstAttemptMs ?? Infinity) * 4 ** (attempts - 1));
			const timeoutMs = Math.min(patienceMs, Math.max(deadlineMs - clock.nowMs(), 1));
			const channel = this.#connections.channel(this.#address());
			try {
				const answer = await abortable(attempt(channel, {
					timeoutMs,
					signal
				}), signal);
				this.#silence = void 0;
				this.#unreachable = void 0;
				return answer;
			} catch (error) {
				throwIfAborted(signal);
				const isStranger = isUnimplemented(error) && !await this.#isBroker(channel, {
					timeoutMs,
					signal
				});
				const failure = isStranger ? notABroker(channel.address, attempts) : errorFromCall(error, { attempts });
				if (isStranger) strangers.add(channel.address);
				if (!(failure instanceof MoldauError)) throw failure;
				if (isStranger ? strangers.size === this.#addresses().length : !failure.retriable) throw failure;
				if (options.isMadeOnce === true && failure.code === "REQUEST_TIMED_OUT") throw failure;
				this.#silence = isSilence(failure) ? failure : void 0;
				if (failure.code === "UNREACHABLE") this.#unreachable = failure;
				if (failure.code === "TIMED_OUT") this.#silent = {
					address: channel.address,
					untilMs: clock.nowMs() + AVOIDED_MS
				};
				this.#turn++;
				const waitMs = backoffMs(random, attempts);
				const { code, message: reason } = failure;
				logger.debug("client.attempt_failed", {
					address: channel.address,
					code,
					reason,
					attempts,
					waitMs
				});
				if (clock.nowMs() + waitMs >= deadlineMs) {
					const isCutShort = code === "TIMED_OUT" && timeoutMs < TELLING_ATTEMPT_MS_MIN;
					throw this.#givenUp(isCutShort && this.#unreachable || failure, options.timeoutMs);
				}
				await delay(timers, waitMs, signal);
			}
		}
	}
	async #isBroker(channel, limits) {
		if (this.#brokers.includes(channel.address)) return true;
		try {
			await abortable(channel.call(ApiService.metadata, {
				topics: [],
				brokersOnly: true,
				minMetadataOffset: 0
			}, limits), limits.signal);
			return true;
		} catch (error) {
			return !isUnimplemented(error);
		}
	}
	#addresses() {
		return [.../* @__PURE__ */ new Set([...this.#brokers, ...this.#bootstrap])];
	}
	#address() {
		const all = this.#addresses();
		const silent = this.#ports.clock.nowMs() < (this.#silent?.untilMs ?? 0) ? this.#silent?.address : void 0;
		const others = all.filter((each) => each !== silent);
		const silentRack = silent === void 0 ? void 0 : this.#racks.get(silent);
		const asked = [silentRack === void 0 ? others : others.filter((each) => this.#racks.get(each) !== silentRack), others].find(({ length }) => length > 0) ?? all;
		const address = asked[this.#turn % asked.length];
		if (address === void 0) throw new MoldauError("INVALID_ARGUMENT", "the bootstrap list is empty: add the address of a broker");
		return address;
	}
	#givenUp(last, timeoutMs) {
		if (!isSilence(last)) return last;
		const asked = this.#addresses().join(", ");
		const before = last.code === "TIMED_OUT" && this.#unreachable ? `; earlier ${this.#unreachable.message}` : "";
		return new MoldauError(last.code, `none of ${asked} answered within ${timeoutMs} ms: ${HINTS[this.#protocol]} (${last.message}${before})`, {
			attempts: last.attempts,
			cause: last
		});
	}
};
function isSilence({ code }) {
	return code === "UNREACHABLE" || code === "TIMED_OUT";
}
function isUnimplemented(error) {
	return error instanceof RpcError && error.code === "unimplemented";
}
function notABroker(address, attempts) {
	return new MoldauError("INVALID_ARGUMENT", `${address} is not a broker, though something answers there; if it is a controller: clients talk to brokers, name one of them`, { attempts });
}
// packages/libraries/client/src/cluster/cluster-metadata.ts
const REFRESH_TIMEOUT_MS = 5e3;
const FIRST_ATTEMPT_MS = 1e3;
const MISSING_MAX = 1e3;
const MISSING_MS = 800;
const MISSING_ANSWERS_MIN = 3;
const NOWHERE = {
	leaderId: -1,
	leaderEpoch: -1,
	address: ""
};
var ClusterMetadata = class {
	#ports;
	#calls;
	#topics = /* @__PURE__ */ new Map();
	#missing = /* @__PURE__ */ new Map();
	#wanted = /* @__PURE__ */ new Set();
	#listeners = /* @__PURE__ */ new Set();
	#metadataOffset = 0;
	#clusterId = "";
	#refreshing;
	constructor(ports, calls) {
		this.#ports = ports;
		this.#calls = calls;
	}
	get metadataOffset() {
		return this.#metadataOffset;
	}
	saw(metadataOffset) {
		this.#metadataOffset = Math.max(this.#metadataOffset, metadataOffset);
	}
	topic(name) {
		return this.#topics.get(name);
	}
	leader(topic, partition) {
		const leader = this.#topics.get(topic)?.leaders[partition];
		return leader === void 0 || leader.address === "" ? void 0 : leader;
	}
	onChange(listener) {
		this.#listeners.add(listener);
		return () => this.#listeners.delete(listener);
	}
	async awaitTopic(name, options) {
		const known = this.#topics.get(name);
		if (known !== void 0 && known.partitionCount >= (options.partitionsMin ?? 0)) return known;
		try {
			return await this.#lookUp(name, options);
		} catch (error) {
			if (!this.#topics.has(name)) this.#wanted.delete(name);
			throw error;
		}
	}
	gone(name, forMs) {
		const missing = this.#missing.get(name);
		const nowMs = this.#ports.clock.nowMs();
		return missing !== void 0 && nowMs - missing.sinceMs >= forMs ? missing.error : void 0;
	}
	denied(name) {
		const error = this.#missing.get(name)?.error;
		return error?.code === "TOPIC_AUTHORIZATION_FAILED" ? error : void 0;
	}
	#want(name) {
		this.#wanted.add(name);
		if (this.denied(name) !== void 0) this.#missing.delete(name);
	}
	async #lookUp(name, options) {
		const { clock, timers, random } = this.#ports;
		const { timeoutMs, signal, missingMs = MISSING_MS } = options;
		const startedMs = clock.nowMs();
		const deadlineMs = startedMs + timeoutMs;
		let missing;
		let missingAnswers = 0;
		const late = () => missing ?? this.#calls.unanswered(timeoutMs);
		for (let attempts = 1;; attempts++) {
			this.#want(name);
			const failure = await within(timers, this.#refreshed(), {
				timeoutMs: deadlineMs - clock.nowMs(),
				signal,
				late
			});
			const denial = this.denied(name);
			if (denial !== void 0) throw denial;
			const found = this.#topics.get(name);
			if (failure === void 0 && found !== void 0) return found;
			if (failure === void 0) missing = this.#missing.get(name)?.error;
			missingAnswers = failure === void 0 && missing !== void 0 ? missingAnswers + 1 : 0;
			const waitMs = backoffMs(random, attempts);
			const nextMs = clock.nowMs() + waitMs;
			if (nextMs >= deadlineMs) throw failure ?? late();
			if (missing !== void 0 && missingAnswers >= MISSING_ANSWERS_MIN && nextMs >= startedMs + missingMs) throw missing;
			await delay(timers, waitMs, signal);
		}
	}
	async #refreshed() {
		try {
			await this.refresh();
			return;
		} catch (error) {
			if (error instanceof MoldauError && error.retriable) return error;
			throw error;
		}
	}
	refresh() {
		this.#refreshing ??= this.#ask().finally(() => {
			this.#refreshing = void 0;
		});
		return this.#refreshing;
	}
	async ask(names) {
		for (const name of names) this.#want(name);
		await this.refresh();
		if (!names.every((name) => this.#topics.has(name) || this.#missing.has(name))) await this.refresh();
	}
	refreshSoon() {
		this.refresh().catch((error) => {
			this.#ports.logger.debug("client.metadata_refresh_failed", { err: error });
		});
	}
	lookAgain(topic) {
		this.#want(topic);
		this.refreshSoon();
	}
	learnLeader(topic, partition, hint) {
		const cached = this.#topics.get(topic);
		const known = cached?.leaders[partition];
		if (hint === void 0 || cached === void 0 || known === void 0) return false;
		if (hint.leaderEpoch <= known.leaderEpoch || hint.grpcAddress === "" || hint.leaderId < 0) return false;
		cached.leaders[partition] = {
			leaderId: hint.leaderId,
			leaderEpoch: hint.leaderEpoch,
			address: hint.grpcAddress
		};
		this.#changed();
		return true;
	}
	async #ask() {
		const topics = [...this.#wanted];
		const request = {
			topics,
			brokersOnly: topics.length === 0
		};
		const response = await this.#calls.any(async (channel, options) => {
			const wantedOffset = this.#metadataOffset;
			const answer = await channel.call(ApiService.metadata, {
				...request,
				minMetadataOffset: wantedOffset
			}, options);
			if (answer.metadataOffset >= wantedOffset) return answer;
			throw new MoldauError("TIMED_OUT", `broker ${channel.address} has old metadata: the latest change is missing`);
		}, {
			timeoutMs: REFRESH_TIMEOUT_MS,
			firstAttemptMs: FIRST_ATTEMPT_MS
		});
		this.#merge(response);
	}
	#merge(response) {
		if (this.#clusterId !== "" && response.clusterId !== this.#clusterId) throw new MoldauError("INCONSISTENT_CLUSTER_ID", `a broker of cluster ${response.clusterId} answered, but this client is connected to ${this.#clusterId}: the bootstrap list contains two clusters`);
		if (this.#clusterId === "") {
			const { clusterId, brokers } = response;
			this.#ports.logger.info("client.cluster_found", {
				clusterId,
				brokerCount: brokers.length
			});
		}
		this.#clusterId = response.clusterId;
		if (response.metadataOffset === this.#metadataOffset) this.#calls.passOn();
		this.saw(response.metadataOffset);
		const addresses = new Map(response.brokers.map((broker) => [broker.brokerId, broker.grpcAddress]));
		this.#calls.brokersAre(response.brokers);
		for (const topic of response.topics) this.#mergeTopic(topic, addresses);
		this.#changed();
	}
	#mergeTopic(topic, addresses) {
		const { name, topicId } = topic;
		if (topic.errorCode !== 0) {
			const sinceMs = this.#missing.get(name)?.sinceMs ?? this.#ports.clock.nowMs();
			this.#missing.set(name, {
				error: errorOfTopic(topic),
				sinceMs
			});
			const [oldest] = this.#missing.keys();
			if (oldest !== void 0 && this.#missing.size > MISSING_MAX) this.#missing.delete(oldest);
			if (errorCodeFromNumber(topic.errorCode) === "UNKNOWN_TOPIC_OR_PARTITION") this.#topics.delete(name);
			return;
		}
		this.#missing.delete(name);
		this.#wanted.add(name);
		const before = this.#topics.get(name);
		const leaders = [];
		for (const info of topic.partitions) leaders[info.partition] = leaderOf(info, addresses);
		for (let partition = 0; partition < leaders.length; partition++) {
			const known = before?.topicId === topicId ? before.leaders[partition] : void 0;
			const told = leaders[partition] ?? NOWHERE;
			leaders[partition] = known !== void 0 && known.leaderEpoch > told.leaderEpoch ? known : told;
		}
		this.#topics.set(name, {
			name,
			topicId,
			partitionCount: leaders.length,
			leaders
		});
	}
	#changed() {
		for (const listener of this.#listeners) listener();
	}
};
function leaderOf(info, addresses) {
	assert(info.partition >= 0, "partition numbers are not negative", { partition: info.partition });
	const { leaderId, leaderEpoch } = info;
	return {
		leaderId,
		leaderEpoch,
		address: leaderId < 0 ? "" : addresses.get(leaderId) ?? ""
	};
}
function errorOfTopic(topic) {
	const { name } = topic;
	const message = `topic ${name} does not exist: create it, or check its name`;
	if (errorCodeFromNumber(topic.errorCode) === "UNKNOWN_TOPIC_OR_PARTITION") return new MoldauError("UNKNOWN_TOPIC_OR_PARTITION", message, {
		topic: name,
		retriable: false
	});
	return errorFromWire(topic.errorCode, topic.message, { topic: name });
}
// packages/libraries/client/src/cluster/connection-log.ts
const LOSSES = /* @__PURE__ */ new Set([
	"refused",
	"broken",
	"deadline",
	"unauthenticated"
]);
var ConnectionLog = class {
	#logger;
	#onRefused;
	#reached = /* @__PURE__ */ new Map();
	constructor(logger, onRefused) {
		this.#onRefused = onRefused;
		this.#logger = logger;
	}
	connect(rpc, address, options) {
		const channel = rpc.connect(address, options);
		return {
			address,
			close: () => channel.close(),
			call: async (method, request, limits) => {
				try {
					const answer = await channel.call(method, request, limits);
					this.#heard(address);
					return answer;
				} catch (error) {
					if (error instanceof RpcError) this.#ended(address, error.code, error.message);
					else if (error instanceof RequestError) this.#heard(address);
					throw error;
				}
			},
			open: (method, events) => channel.open(method, this.#watched(address, events))
		};
	}
	#watched(address, events) {
		return {
			onMessage: (message, memory) => {
				this.#heard(address);
				events.onMessage(message, memory);
			},
			onReady: () => events.onReady(),
			onClose: (reason) => {
				this.#ended(address, reason.code, reason.message);
				events.onClose(reason);
			}
		};
	}
	#heard(address) {
		if (this.#reached.get(address) === true) return;
		this.#reached.set(address, true);
		this.#logger.info("client.broker_reached", { address });
	}
	#ended(address, code, reason) {
		if (code === "unauthenticated") this.#onRefused();
		if (!LOSSES.has(code)) return;
		const wasReached = this.#reached.get(address);
		this.#reached.set(address, false);
		if (wasReached === true) this.#logger.info("client.broker_lost", {
			address,
			code,
			reason
		});
		else if (wasReached === void 0) this.#logger.info("client.broker_unreachable", {
			address,
			code,
			reason
		});
		else this.#logger.debug("client.broker_unreachable", {
			address,
			code,
			reason
		});
	}
};
// packages/libraries/client/src/cluster/connections.ts
var Connections = class {
	#rpc;
	#clientId;
	#credentials;
	#log;
	#channels = /* @__PURE__ */ new Map();
	#closed = false;
	constructor({ rpc, logger }, clientId, credentials) {
		this.#rpc = rpc;
		this.#clientId = clientId;
		this.#credentials = credentials;
		this.#log = new ConnectionLog(logger, () => credentials?.onRefused());
	}
	channel(address) {
		if (this.#closed) throw new MoldauError("CLOSED", "the client is closed");
		const open = this.#channels.get(address);
		if (open !== void 0) return open;
		const credentials = this.#credentials;
		const channel = this.#log.connect(this.#rpc, address, {
			purpose: "client",
			clientId: this.#clientId,
			...credentials && { authorization: () => credentials.authorization() }
		});
		this.#channels.set(address, channel);
		return channel;
	}
	close() {
		this.#closed = true;
		for (const channel of this.#channels.values()) channel.close();
		this.#channels.clear();
		this.#credentials?.close();
	}
};
// packages/libraries/client/src/codec.ts
function bytes() {
	return {
		encode: (value) => value,
		decode: (value) => value
	};
}
function codecOrBytes(codec) {
	return codec ?? bytes();
}
function string() {
	return {
		encode: utf8Encode,
		decode: utf8Decode
	};
}
function json() {
	return {
		encode: (value) => utf8Encode(jsonText(value)),
		decode: (value) => JSON.parse(utf8Decode(value))
	};
}
function jsonText(value) {
	const text = JSON.stringify(value);
	if (text === void 0) throw new TypeError("JSON cannot represent this value; to delete a key, send null");
	return text;
}
function int32() {
	return fixed(4, {
		write(view, value) {
			if (!Number.isInteger(value) || value < -(2 ** 31) || value >= 2 ** 31) throw new RangeError(`${value} is no int32`);
			view.setInt32(0, value);
		},
		read: (view) => view.getInt32(0)
	});
}
function int64() {
	return fixed(8, {
		write(view, value) {
			if (BigInt.asIntN(64, value) !== value) throw new RangeError(`${value} is no int64`);
			view.setBigInt64(0, value);
		},
		read: (view) => view.getBigInt64(0)
	});
}
function float64() {
	return fixed(8, {
		write: (view, value) => view.setFloat64(0, value),
		read: (view) => view.getFloat64(0)
	});
}
function fixed(sizeBytes, parts) {
	const scratch = new Uint8Array(sizeBytes);
	const view = new DataView(scratch.buffer);
	return {
		encode(value) {
			parts.write(view, value);
			return scratch.slice();
		},
		decode(encoded) {
			if (encoded.length !== sizeBytes) throw new MalformedBytesError(`a number of ${sizeBytes} bytes is expected, not ${encoded.length} bytes`);
			scratch.set(encoded);
			return parts.read(view);
		}
	};
}
// packages/libraries/client/src/group/application-commits.ts
const DECIDE_ATTEMPT_MS = 1e4;
var ApplicationCommits = class {
	#source;
	#coordinator;
	#committer;
	#readers;
	#doubt;
	#hasFailed = false;
	#committedAfterAll;
	#isRefused = false;
	constructor(source, of) {
		this.#source = source;
		this.#coordinator = of.coordinator;
		this.#committer = of.committer;
		this.#readers = of.readers;
	}
	async commit(offsets, limits) {
		if (offsets !== void 0) checkPartitions("offsets", offsets);
		if (this.#doubt !== void 0) await this.#decide(limits);
		const readers = this.#readers;
		const commits = offsets?.map((each) => this.#asked(each)) ?? this.#delivered();
		const lost = readers.lostInHand.filter((each) => offsets === void 0 || !each.isResumed);
		this.#refuse(lost, offsets, limits.signal);
		if (offsets === void 0) this.#logOrphans();
		for (const { reader, place } of commits) readers.processedUpTo(reader, place);
		await this.#committer.commit(commits, limits);
	}
	async commitIn(transaction, offsets, limits) {
		const readers = this.#readers;
		let commits = [];
		if (offsets === void 0) this.#hasFailed = false;
		else checkPartitions("offsets", offsets);
		transaction.onEnded((outcome) => {
			this.#ended(commits, outcome);
			if (offsets !== void 0 || outcome === "committed") return;
			this.#hasFailed = true;
			if (outcome === "unknown") this.#doubt = {
				transaction,
				commits: [...this.#doubt?.commits ?? [], ...commits]
			};
		});
		if (this.#doubt !== void 0) await this.#decide(limits);
		throwIfAborted(limits.signal);
		if (offsets === void 0 && this.#committedAfterAll !== void 0) throw this.#refusal(this.#committedAfterAll, "the last transaction with its records was committed after all");
		const orphans = readers.uncommitted.orphans.filter((each) => offsets === void 0 || !each.isResumed);
		this.#refuse([...readers.lostInHand, ...orphans], offsets, limits.signal);
		commits = offsets?.map((each) => this.#asked(each)) ?? [...this.#delivered(), ...this.#beforeSeeks()];
		for (const { reader, place } of commits) readers.uncommitted.staged(reader, place);
		await this.#committer.commit(commits, {
			...limits,
			transaction: transaction.identity
		});
	}
	askedForMore() {
		if (this.#isRefused) this.#readers.uncommitted.forgetOrphans();
		this.#isRefused = false;
		return this.#hasFailed || this.#doubt !== void 0 || this.#readers.hasTaken;
	}
	get isInDoubt() {
		return this.#doubt !== void 0;
	}
	async recover(signal) {
		const { logger, timers, random } = this.#source.ports;
		for (let attempts = 1; this.#doubt !== void 0; attempts++) try {
			await this.#decide({
				timeoutMs: DECIDE_ATTEMPT_MS,
				signal
			});
		} catch (error) {
			if (!(error instanceof MoldauError && error.retriable)) throw error;
			const { code, message: reason } = error;
			logger.warn("consumer.outcome_awaited", {
				group: this.#coordinator.groupId,
				code,
				reason
			});
			await delay(timers, backoffMs(random, attempts), signal);
		}
		if (this.#hasFailed) this.#readers.rewindUncommitted();
		this.#readers.rewindTaken();
		this.#hasFailed = false;
		this.#committedAfterAll = void 0;
	}
	#ended(commits, outcome) {
		this.#readers.uncommitted.transactionEnded(outcome === "committed");
		if (outcome === "committed") for (const commit of commits) this.#committed(commit);
	}
	#committed({ reader, place }) {
		this.#readers.processedUpTo(reader, place);
		this.#committer.isCommitted(reader, place);
	}
	async #decide(limits) {
		const doubt = this.#doubt;
		if (doubt === void 0) return;
		await doubt.transaction.settle(limits.signal);
		const commits = doubt.commits.filter(({ reader }) => this.#readers.has(reader));
		const partitions = new Set(commits.map(({ reader }) => reader));
		const found = await fetchCommitted(this.#coordinator, [...partitions], limits);
		if (this.#doubt !== doubt) return;
		this.#doubt = void 0;
		const offsets = new Map(found.map((each) => [partitionKey(each), each.offset]));
		for (const commit of commits) {
			const { reader, place } = commit;
			if (offsets.get(partitionKey(reader)) !== BigInt(place.offset)) continue;
			const wasUncommitted = this.#readers.uncommitted.has(reader);
			this.#committed(commit);
			if (wasUncommitted) this.#committedAfterAll = reader;
		}
	}
	#refuse(gone, offsets, signal) {
		if (gone.length === 0) return;
		const asked = offsets && new Set(offsets.map(partitionKey));
		const found = gone.find((each) => asked?.has(partitionKey(each)) ?? true);
		if (found === void 0) return;
		throwIfAborted(signal);
		this.#isRefused = true;
		throw this.#refusal(found, "this consumer has lost or given it up since it got its records, so they are read again");
	}
	#refusal({ topic, partition }, reason) {
		return new MoldauError("ILLEGAL_GENERATION", `group ${this.#coordinator.groupId}: the offset of ${topic}/${partition} cannot be committed, because ${reason}: go on with the next record`, {
			topic,
			partition
		});
	}
	#logOrphans() {
		const { uncommitted } = this.#readers;
		const partitions = uncommitted.orphans.map(({ topic, partition }) => ({
			topic,
			partition
		}));
		if (partitions.length === 0) return;
		this.#source.ports.logger.warn("consumer.commit_incomplete", {
			group: this.#coordinator.groupId,
			partitions
		});
		uncommitted.forgetOrphans();
	}
	#delivered() {
		return this.#readers.all.flatMap((reader) => {
			const place = this.#readers.delivered(reader);
			return place === void 0 ? [] : [{
				reader,
				place,
				metadata: ""
			}];
		});
	}
	#beforeSeeks() {
		const readers = this.#readers;
		return readers.all.filter((each) => readers.delivered(each) === void 0).filter((each) => readers.uncommitted.has(each) || readers.isInHand(each)).map((reader) => ({
			reader,
			place: {
				offset: reader.position,
				leaderEpoch: -1
			},
			metadata: ""
		}));
	}
	#asked({ topic, partition, offset, metadata = "" }) {
		const reader = this.#readers.find({
			topic,
			partition
		});
		const details = {
			topic,
			partition
		};
		if (reader === void 0) throw new MoldauError("INVALID_ARGUMENT", `${topic}/${partition} is not assigned to this member`, details);
		if (offset < 0n || offset > BigInt(Number.MAX_SAFE_INTEGER)) throw new MoldauError("INVALID_ARGUMENT", `${offset} is not a valid offset`, details);
		const { place } = reader;
		const leaderEpoch = place?.offset === Number(offset) ? place.leaderEpoch : -1;
		return {
			reader,
			place: {
				offset: Number(offset),
				leaderEpoch
			},
			metadata
		};
	}
};
// packages/libraries/client/src/group/member-protocol.ts
const LEAVE_TIMEOUT_MS$1 = 2e3;
function codeOf$1({ errorCode }) {
	return errorCode;
}
function errorOf(code) {
	return code === 0 ? void 0 : errorCodeFromNumber(code);
}
// packages/libraries/client/src/group/classic-protocol.ts
const JOIN_SLACK_MS = 5e3;
var ClassicProtocol = class {
	member;
	#parts;
	#assignors;
	#joined;
	#joinedTopics = "";
	#syncing;
	#isRejoinWanted = false;
	#shared;
	constructor(parts) {
		this.#parts = parts;
		this.#assignors = parts.settings.assignors;
		this.member = new GroupMember(parts.settings);
	}
	get hasJoined() {
		return this.#joined !== void 0;
	}
	async send(request) {
		switch (request.kind) {
			case "join": return await this.#attempt(request.attempt, () => this.#join(request.attempt));
			case "sync": return await this.#attempt(request.attempt, () => this.#sync(request.attempt));
			case "heartbeat": return await this.#heartbeat();
			case "leave":
				await this.#leave(request.memberId);
				return [];
			case "beat": return [];
		}
	}
	topicsChanged() {
		const { topics } = this.#parts;
		const wantsOthers = topics.names.join("\n") !== this.#joinedTopics;
		const hasChanged = this.member.isLeader && this.#shared !== void 0 && topics.fingerprint(this.#shared.topics) !== this.#shared.fingerprint;
		return wantsOthers || hasChanged || this.#isRejoinWanted ? this.member.rejoin(this.#nowMs()) : [];
	}
	wantRejoin() {
		this.#isRejoinWanted = true;
	}
	#nowMs() {
		return this.#parts.source.ports.clock.nowMs();
	}
	async #attempt(attempt, call) {
		try {
			return await call();
		} catch (error) {
			if (!(error instanceof MoldauError && error.retriable)) throw error;
			const { code, message } = error;
			const { settings, source } = this.#parts;
			source.ports.logger.debug("consumer.group_unanswered", {
				group: settings.groupId,
				code,
				message
			});
			return this.member.unanswered(attempt, this.#nowMs());
		}
	}
	async #join(attempt) {
		const { settings, topics, coordinator, signal } = this.#parts;
		this.#syncing?.end(groupError("REBALANCE_IN_PROGRESS", settings.groupId, { retriable: true }));
		const { names } = topics;
		this.#joinedTopics = names.join("\n");
		this.#isRejoinWanted = false;
		const request = joinRequest({
			...settings,
			assignors: this.#assignors
		}, names, this.member);
		const timeoutMs = settings.maxPollIntervalMs + JOIN_SLACK_MS;
		const answer = await coordinator.ask(ApiService.joinGroup, request, codeOf$1, {
			timeoutMs,
			signal
		});
		const error = errorOf(answer.errorCode);
		if (error === "INCONSISTENT_GROUP_PROTOCOL" && this.#offerMore()) return this.member.unanswered(attempt, this.#nowMs());
		this.#joined = answer;
		const { memberId, generation, protocol, leader } = answer;
		return this.member.joined(attempt, {
			error,
			memberId,
			generation,
			protocol,
			leader
		}, this.#nowMs());
	}
	#offerMore() {
		const { settings, source } = this.#parts;
		const { assignorsElse, groupId } = settings;
		if (assignorsElse.length === 0 || this.#assignors === assignorsElse || this.member.owned.length > 0) return false;
		this.#assignors = assignorsElse;
		this.member.giveUpAlways();
		source.ports.logger.info("consumer.group_offers_range", { group: groupId });
		return true;
	}
	async #sync(attempt) {
		const { settings, coordinator, source } = this.#parts;
		const signal = new Ending(this.#parts.signal);
		this.#syncing = signal;
		const { memberId, generation, protocol = "" } = this.member;
		const { groupId, instanceId, maxPollIntervalMs } = settings;
		const assignments = this.member.isLeader ? await this.#share(signal) : [];
		throwIfAborted(signal);
		const request = {
			groupId,
			memberId,
			instanceId,
			generation,
			protocolType: "consumer",
			protocol,
			assignments
		};
		const timeoutMs = maxPollIntervalMs + JOIN_SLACK_MS;
		const answer = await coordinator.ask(ApiService.syncGroup, request, codeOf$1, {
			timeoutMs,
			signal
		});
		const error = errorOf(answer.errorCode);
		if (error !== void 0) return this.member.synced(attempt, error, [], this.#nowMs());
		const share = shareIn(answer.assignment);
		const fields = {
			group: groupId,
			memberId,
			generation,
			partitions: share.partitions.length
		};
		source.ports.logger.info("consumer.group_generation", fields);
		if (this.member.awaitsSync(attempt)) this.#assignor?.onAssignment?.({
			...share,
			generation,
			memberId,
			isLeader: this.member.isLeader
		});
		return this.member.synced(attempt, void 0, share.partitions, this.#nowMs());
	}
	get #assignor() {
		return this.#assignors.find(({ name }) => name === this.member.protocol);
	}
	async #share(signal) {
		const { settings, topics, source } = this.#parts;
		const { members = [], skipAssignment = false } = this.#joined ?? {};
		const views = viewsOf(members, source.ports.logger);
		const names = [...new Set(views.flatMap((each) => each.topics))];
		const counts = await topics.counts(names);
		throwIfAborted(signal);
		this.#shared = {
			topics: names,
			fingerprint: topics.fingerprint(names)
		};
		const assignor = this.#assignor;
		if (assignor === void 0) throw groupError("INCONSISTENT_GROUP_PROTOCOL", settings.groupId);
		if (skipAssignment) return [];
		const shares = assignor.assign(views, counts);
		return assignmentsOf("then" in shares ? await shares : shares);
	}
	async #heartbeat() {
		const { settings, coordinator, signal } = this.#parts;
		const { memberId, generation } = this.member;
		const { groupId, instanceId, sessionTimeoutMs } = settings;
		const request = {
			groupId,
			memberId,
			instanceId,
			generation
		};
		const limits = {
			timeoutMs: Math.ceil(sessionTimeoutMs / 3),
			signal
		};
		try {
			const answer = await coordinator.ask(ApiService.groupHeartbeat, request, codeOf$1, limits);
			return this.member.heartbeaten(errorOf(answer.errorCode), generation, this.#nowMs());
		} catch (error) {
			if (!(error instanceof MoldauError && error.retriable)) throw error;
			this.member.heartbeatLost(this.#nowMs());
			return [];
		}
	}
	async #leave(memberId) {
		const { settings, coordinator, source, signal } = this.#parts;
		const { groupId, instanceId } = settings;
		const request = {
			groupId,
			members: [{
				memberId,
				instanceId
			}]
		};
		try {
			await coordinator.ask(ApiService.leaveGroup, request, codeOf$1, {
				timeoutMs: LEAVE_TIMEOUT_MS$1,
				signal
			});
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			source.ports.logger.debug("consumer.leave_unanswered", {
				group: groupId,
				code: error.code
			});
		}
	}
};
// packages/libraries/client/src/group/committer.ts
const ATTEMPT_TIMEOUT_MS$1 = 1e4;
var Committer = class {
	#source;
	#coordinator;
	#readers;
	#member;
	#refused;
	#committed = /* @__PURE__ */ new WeakMap();
	#last = Promise.resolve();
	constructor(source, coordinator, of) {
		this.#source = source;
		this.#coordinator = coordinator;
		this.#readers = of.readers;
		this.#member = of.member;
		this.#refused = of.refused;
	}
	isCommitted(reader, place) {
		this.#committed.set(reader, place.offset);
		this.#readers.uncommitted.committed(reader, place);
	}
	processed(readers) {
		return readers.flatMap((reader) => {
			const place = this.#readers.processed(reader);
			return place === void 0 || this.#committed.get(reader) === place.offset ? [] : [{
				reader,
				place,
				metadata: ""
			}];
		});
	}
	commit(commits, limits) {
		const mine = this.#last.then(() => this.#commitTraced(commits, limits));
		this.#last = mine.catch(() => void 0);
		return mine;
	}
	#commitTraced(commits, limits) {
		const channel = this.#source.ports.tracing?.commit;
		if (!channel?.hasSubscribers || commits.length === 0) return this.#commit(commits, limits);
		const offsets = commits.map(({ reader: { topic, partition }, place }) => {
			return {
				topic,
				partition,
				offset: BigInt(place.offset)
			};
		});
		return channel.tracePromise(() => this.#commit(commits, limits), {
			group: this.#coordinator.groupId,
			offsets
		});
	}
	async #commit(commits, { timeoutMs, signal, transaction }) {
		const { clock, timers, random } = this.#source.ports;
		const deadlineMs = clock.nowMs() + timeoutMs;
		let open = commits;
		for (let attempts = 1; open.length > 0; attempts++) {
			throwIfAborted(signal);
			this.#checkOwned(open);
			const { left, failure } = await this.#attempt(open, {
				timeoutMs: deadlineMs - clock.nowMs(),
				signal,
				transaction
			});
			open = left;
			if (failure === void 0) {
				attempts = 0;
				continue;
			}
			const waitMs = backoffMs(random, attempts);
			if (!failure.retriable || clock.nowMs() + waitMs >= deadlineMs) throw failure;
			await delay(timers, waitMs, signal);
		}
	}
	#checkOwned(commits) {
		const isMember = this.#member().generation >= 0;
		const lost = commits.find(({ reader }) => !(isMember && this.#readers.has(reader)))?.reader;
		if (lost === void 0) return;
		const { topic, partition } = lost;
		throw groupError("ILLEGAL_GENERATION", this.#coordinator.groupId, {
			topic,
			partition
		});
	}
	async #attempt(commits, limits) {
		const { groupId } = this.#coordinator;
		const { isSettled: wasSettled, ...member } = this.#member();
		const now = commits.slice(0, OFFSETS_PER_REQUEST);
		let codes;
		try {
			codes = await this.#send({
				groupId,
				...member,
				offsets: now.map(toWire)
			}, limits);
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			return {
				left: commits,
				failure: error
			};
		}
		const failed = [];
		let failure;
		for (const [index, each] of now.entries()) {
			const number = codes[index] ?? 0;
			if (number === 0) {
				if (limits.transaction === void 0) this.isCommitted(each.reader, each.place);
				continue;
			}
			failed.push(each);
			const code = errorCodeFromNumber(number);
			const { topic, partition } = each.reader;
			failure ??= this.#isPassing(code, member.generation, wasSettled) ? groupError(code, groupId, {
				topic,
				partition,
				retriable: true
			}) : this.#final(code, member.generation, {
				topic,
				partition
			});
		}
		return {
			left: [...failed, ...commits.slice(now.length)],
			failure
		};
	}
	async #send(request, limits) {
		const { signal, transaction } = limits;
		const options = {
			timeoutMs: Math.min(Math.max(limits.timeoutMs, 1), ATTEMPT_TIMEOUT_MS$1),
			signal
		};
		const firstOf = (codes) => codes.find((code) => code !== 0);
		if (transaction === void 0) {
			const codeOf = ({ errorCodes }) => firstOf(errorCodes);
			return (await this.#coordinator.ask(ApiService.commitOffsets, request, codeOf, options)).errorCodes;
		}
		const codesOf = ({ errorCode, offsetErrorCodes }) => errorCode === 0 ? offsetErrorCodes : request.offsets.map(() => errorCode);
		return codesOf(await this.#coordinator.ask(ApiService.commitTransactionOffsets, {
			...request,
			...transaction
		}, (response) => firstOf(codesOf(response)), options));
	}
	#isPassing(code, generation, wasSettled) {
		if (code === "REBALANCE_IN_PROGRESS" || code === "STALE_MEMBER_EPOCH" || isRetriable(code)) return true;
		if (code !== "ILLEGAL_GENERATION" && code !== "UNKNOWN_MEMBER_ID") return false;
		const { generation: nowGeneration, isSettled } = this.#member();
		return !wasSettled || !isSettled || nowGeneration !== generation;
	}
	#final(code, generation, place) {
		if (code === "ILLEGAL_GENERATION" || code === "UNKNOWN_MEMBER_ID" || code === "FENCED_INSTANCE_ID") this.#refused(code, generation);
		return groupError(code, this.#coordinator.groupId, place);
	}
};
function toWire({ reader, place, metadata }) {
	const { topic, topicId, partition } = reader;
	const { offset, leaderEpoch } = place;
	return {
		topic: topicId === "" ? topic : "",
		topicId,
		partition,
		offset,
		leaderEpoch,
		metadata
	};
}
// packages/libraries/client/src/group/consumer-member.ts
const RETRY_MS_FIRST = 50;
const RETRY_MS_MAX = 1e3;
const NOTHING$3 = [];
var ConsumerMember = class {
	memberId;
	#state = "out";
	#epoch = -1;
	#owned = NOTHING$3;
	#target;
	#after = {
		next: "out",
		owned: NOTHING$3
	};
	#attempt = 0;
	#isBeating = false;
	#beatAtMs = Infinity;
	#failures = 0;
	#mustReport = true;
	#mustLose = false;
	#mustClose = false;
	constructor(memberId) {
		this.memberId = memberId;
	}
	get state() {
		return this.#state;
	}
	get generation() {
		return this.#epoch;
	}
	get owned() {
		return this.#owned;
	}
	get isSettled() {
		return this.#epoch >= 0 && !this.#isBeating;
	}
	get dueMs() {
		return (this.#state === "joining" || this.#epoch >= 0) && !this.#isBeating ? this.#beatAtMs : Infinity;
	}
	start(nowMs) {
		return this.#state === "out" ? this.#join(nowMs) : [];
	}
	answered(attempt, answer, nowMs) {
		if (attempt !== this.#attempt) return [];
		const { error, epoch, intervalMs, assigned, isPartial } = answer;
		if (error !== void 0 && (isElsewhere(error) || error === "UNRELEASED_INSTANCE_ID")) return this.unanswered(attempt, nowMs);
		this.#isBeating = false;
		if (error !== void 0) return this.heard(error, this.#epoch, nowMs);
		this.#failures = 0;
		const hasJoinedEmpty = this.#epoch < 0 && assigned?.length === 0;
		this.#epoch = epoch;
		this.#mustReport ||= isPartial || hasJoinedEmpty;
		this.#beatAtMs = nowMs + (isPartial ? RETRY_MS_MAX : this.#mustReport ? 0 : intervalMs);
		this.#target = assigned ?? this.#target;
		return this.#state === "changing" ? [] : this.#reconcile(nowMs);
	}
	unanswered(attempt, nowMs) {
		if (attempt !== this.#attempt) return [];
		this.#isBeating = false;
		this.#mustReport = true;
		this.#beatAtMs = nowMs + Math.min(RETRY_MS_FIRST * 2 ** Math.min(this.#failures++, 16), RETRY_MS_MAX);
		return [];
	}
	heard(error, epoch, nowMs) {
		if (error === void 0 || epoch !== this.#epoch || !this.#isIn) return [];
		switch (error) {
			case "UNKNOWN_MEMBER_ID":
			case "FENCED_MEMBER_EPOCH":
			case "ILLEGAL_GENERATION":
				this.#epoch = -1;
				this.#attempt++;
				this.#isBeating = false;
				this.#mustLose = true;
				return this.#state === "changing" ? [] : this.#lose(nowMs);
			default:
				this.#state = "failed";
				this.#attempt++;
				this.#epoch = -1;
				return [{
					kind: "fail",
					code: error
				}];
		}
	}
	changed(nowMs) {
		if (this.#state !== "changing") return [];
		const { next, owned } = this.#after;
		this.#owned = owned;
		if (next === "left" || next === "out") return this.#leave(next);
		if (this.#mustClose) return this.#giveUp();
		if (this.#mustLose) return this.#lose(nowMs);
		if (next === "join") return this.#join(nowMs);
		this.#state = "stable";
		return [...this.report(nowMs), ...this.#reconcile(nowMs)];
	}
	report(nowMs) {
		this.#mustReport = true;
		this.#beatAtMs = nowMs;
		return this.tick(nowMs);
	}
	stall(nowMs) {
		if (!this.#isIn) return [];
		const next = this.#mustClose || this.#state === "changing" && this.#after.next === "left" ? "left" : "out";
		return [...this.#leave(next), ...this.#change({
			losesAll: true,
			revoke: NOTHING$3,
			assign: NOTHING$3
		}, {
			next,
			owned: NOTHING$3
		}, nowMs)];
	}
	close() {
		if (this.#state === "left" || this.#state === "failed") return [];
		this.#mustClose = true;
		return this.#state === "changing" ? [] : this.#giveUp();
	}
	tick(nowMs) {
		return nowMs < this.dueMs ? [] : this.#beat();
	}
	get #isIn() {
		return this.#state === "joining" || this.#state === "changing" || this.#state === "stable";
	}
	#join(nowMs) {
		this.#state = "joining";
		this.#target = void 0;
		this.#mustReport = true;
		this.#beatAtMs = nowMs;
		return this.#beat();
	}
	#beat() {
		const isFull = this.#mustReport;
		this.#isBeating = true;
		this.#mustReport = false;
		return [{
			kind: "beat",
			attempt: ++this.#attempt,
			isFull
		}];
	}
	#reconcile(nowMs) {
		const assigned = this.#target ?? this.#owned;
		this.#target = void 0;
		this.#state = "stable";
		const revoke = without(this.#owned, assigned);
		const assign = without(assigned, this.#owned);
		if (revoke.length + assign.length === 0) return [];
		return this.#change({
			losesAll: false,
			revoke,
			assign
		}, {
			next: "stable",
			owned: assigned
		}, nowMs);
	}
	#lose(nowMs) {
		this.#mustLose = false;
		if (this.#owned.length === 0) return this.#join(nowMs);
		const change = {
			losesAll: true,
			revoke: NOTHING$3,
			assign: NOTHING$3
		};
		return this.#change(change, {
			next: "join",
			owned: NOTHING$3
		}, nowMs);
	}
	#giveUp() {
		if (this.#owned.length === 0) return this.#leave("left");
		this.#state = "changing";
		this.#mustClose = false;
		this.#after = {
			next: "left",
			owned: NOTHING$3
		};
		return [{
			kind: "change",
			losesAll: false,
			revoke: this.#owned,
			assign: NOTHING$3
		}];
	}
	#change(change, after, nowMs) {
		this.#state = "changing";
		this.#after = after;
		const { losesAll, revoke, assign } = change;
		return losesAll || revoke.length + assign.length > 0 ? [{
			kind: "change",
			...change
		}] : this.changed(nowMs);
	}
	#leave(state) {
		const wasIn = this.#epoch >= 0 || this.#state === "joining";
		this.#state = state;
		this.#attempt++;
		this.#isBeating = false;
		this.#epoch = -1;
		return wasIn ? [{
			kind: "leave",
			memberId: this.memberId
		}] : [];
	}
};
function without(partitions, others) {
	const keys = new Set(others.map(partitionKey));
	return partitions.filter((each) => !keys.has(partitionKey(each)));
}
// packages/libraries/client/src/group/consumer-protocol.ts
const LEAVING = -1;
const LEAVING_FOR_A_WHILE = -2;
const HEARTBEAT_TIMEOUT_MS$1 = 1e4;
var ConsumerProtocol = class {
	member;
	#parts;
	#hasJoined = false;
	#reported = "";
	constructor(parts) {
		this.#parts = parts;
		this.member = new ConsumerMember(randomUuid(parts.source.ports.random));
	}
	get hasJoined() {
		return this.#hasJoined;
	}
	async send(request) {
		if (request.kind === "beat") return await this.#beat(request.attempt, request.isFull);
		if (request.kind === "leave") await this.#leave();
		return [];
	}
	topicsChanged() {
		const { topics, source } = this.#parts;
		return topics.fingerprint(topics.names) === this.#reported ? [] : this.member.report(source.ports.clock.nowMs());
	}
	async #beat(attempt, isFull) {
		const { coordinator, source, signal } = this.#parts;
		const { clock, logger } = source.ports;
		const { groupId } = coordinator;
		try {
			const limits = {
				timeoutMs: HEARTBEAT_TIMEOUT_MS$1,
				signal
			};
			const request = this.#request(isFull);
			const answer = await coordinator.ask(ApiService.consumerGroupHeartbeat, request, codeOf$1, limits);
			const { assignment, memberEpoch: epoch, heartbeatIntervalMs: intervalMs } = answer;
			const error = errorOf(answer.errorCode);
			this.#hasJoined = true;
			if (error !== void 0) logger.debug("consumer.heartbeat_refused", {
				group: groupId,
				error
			});
			const assigned = assignment && await this.#named(assignment);
			const isPartial = assigned?.isPartial === true;
			const of = {
				error,
				epoch,
				intervalMs,
				assigned: assigned?.partitions,
				isPartial
			};
			return this.member.answered(attempt, of, clock.nowMs());
		} catch (error) {
			if (!(error instanceof MoldauError && error.retriable)) throw error;
			logger.debug("consumer.group_unanswered", {
				group: groupId,
				code: error.code,
				message: error.message
			});
			return this.member.unanswered(attempt, clock.nowMs());
		}
	}
	#request(isFull) {
		const { topics, settings, source } = this.#parts;
		const { groupId, instanceId, maxPollIntervalMs } = settings;
		const { memberId, generation, owned } = this.member;
		const identity = {
			groupId,
			memberId,
			instanceId,
			memberEpoch: Math.max(generation, 0)
		};
		if (!isFull) return ConsumerGroupHeartbeatRequest.create(identity);
		this.#reported = topics.fingerprint(topics.names);
		const ownedTopics = byTopic(owned).flatMap(({ topic, partitions }) => {
			const topicId = source.metadata.topic(topic)?.topicId;
			return topicId === void 0 ? [] : [{
				topicId,
				partitions
			}];
		});
		return ConsumerGroupHeartbeatRequest.create({
			...identity,
			rebalanceTimeoutMs: maxPollIntervalMs,
			subscription: {
				topics: topics.names,
				pattern: ""
			},
			owned: { topics: ownedTopics }
		});
	}
	async #named(assignment) {
		const { topics, source, signal } = this.#parts;
		const nameOf = (id) => topics.names.find((name) => source.metadata.topic(name)?.topicId === id);
		if (assignment.topics.some(({ topicId }) => nameOf(topicId) === void 0)) await topics.look(signal);
		const known = assignment.topics.flatMap(({ topicId, partitions }) => {
			const topic = nameOf(topicId);
			return topic === void 0 ? [] : [partitions.map((partition) => ({
				topic,
				partition
			}))];
		});
		return {
			partitions: known.flat(),
			isPartial: known.length < assignment.topics.length
		};
	}
	async #leave() {
		const { coordinator, settings, signal, source } = this.#parts;
		const { groupId, instanceId, leavesOnClose } = settings;
		const memberEpoch = instanceId === "" || leavesOnClose && this.member.state === "left" ? LEAVING : LEAVING_FOR_A_WHILE;
		const { memberId } = this.member;
		const request = ConsumerGroupHeartbeatRequest.create({
			groupId,
			memberId,
			instanceId,
			memberEpoch
		});
		try {
			const limits = {
				timeoutMs: LEAVE_TIMEOUT_MS$1,
				signal
			};
			await coordinator.ask(ApiService.consumerGroupHeartbeat, request, codeOf$1, limits);
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			source.ports.logger.debug("consumer.leave_unanswered", {
				group: groupId,
				code: error.code
			});
		}
	}
};
const BASE_OFFSET_AT = 0;
const LENGTH_AT = 8;
const LEADER_EPOCH_AT = 12;
const MAGIC_AT = 16;
const CRC_AT = 17;
const ATTRIBUTES_AT = 21;
const LAST_OFFSET_DELTA_AT = 23;
const BASE_TIMESTAMP_AT = 27;
const MAX_TIMESTAMP_AT = 35;
const PRODUCER_ID_AT = 43;
const PRODUCER_EPOCH_AT = 51;
const BASE_SEQUENCE_AT = 53;
const RECORD_COUNT_AT = 57;
const CODEC_MASK = 7;
const APPEND_TIME_BIT = 8;
const TRANSACTIONAL_BIT = 16;
const CONTROL_BIT = 32;
const NO_PRODUCER = {
	producerId: -1,
	producerEpoch: -1,
	baseSequence: -1
};
function batchEndOffset(header) {
	return header.baseOffset + header.lastOffsetDelta + 1;
}
function compressionCodec(header) {
	return header.attributes & CODEC_MASK;
}
function isAppendTime(header) {
	return (header.attributes & APPEND_TIME_BIT) !== 0;
}
function isTransactional(header) {
	return (header.attributes & TRANSACTIONAL_BIT) !== 0;
}
function isControl(header) {
	return (header.attributes & CONTROL_BIT) !== 0;
}
function batchBytesAt(bytes, position = 0) {
	const at = position + LENGTH_AT;
	return 12 + ((bytes[at] ?? 0) << 24 | (bytes[at + 1] ?? 0) << 16 | (bytes[at + 2] ?? 0) << 8 | (bytes[at + 3] ?? 0));
}
function batchAttributes(flags) {
	return (flags.transactional ? TRANSACTIONAL_BIT : 0) | (flags.control ? CONTROL_BIT : 0);
}
function parseBatchHeader(bytes, position = 0) {
	const header = readBatchHeader(bytes, position);
	const fault = headerFault(header);
	if (fault !== void 0) throw new MalformedBytesError(fault);
	return header;
}
function readBatchHeader(bytes, position) {
	const left = bytes.length - position;
	if (position < 0 || left < 61) throw new MalformedBytesError(`a batch header has 61 bytes, ${left} are left`);
	const view = new DataView(bytes.buffer, bytes.byteOffset + position, left);
	const magic = view.getInt8(MAGIC_AT);
	if (magic !== 2) throw new MalformedBytesError(`a batch has magic ${magic}; only version 2 is accepted`);
	const header = {
		baseOffset: roundedInt64(view, BASE_OFFSET_AT),
		sizeBytes: view.getInt32(LENGTH_AT) + 12,
		leaderEpoch: view.getInt32(LEADER_EPOCH_AT),
		crc: view.getUint32(CRC_AT),
		attributes: view.getInt16(ATTRIBUTES_AT),
		lastOffsetDelta: view.getInt32(LAST_OFFSET_DELTA_AT),
		baseTimestamp: roundedInt64(view, BASE_TIMESTAMP_AT),
		maxTimestamp: roundedInt64(view, MAX_TIMESTAMP_AT),
		producerId: roundedInt64(view, PRODUCER_ID_AT),
		producerEpoch: view.getInt16(PRODUCER_EPOCH_AT),
		baseSequence: view.getInt32(BASE_SEQUENCE_AT),
		recordCount: view.getInt32(RECORD_COUNT_AT)
	};
	if (header.sizeBytes < 61 || header.sizeBytes > left) throw new MalformedBytesError(`a batch of ${header.sizeBytes} bytes, ${left} are left`);
	return header;
}
function headerFault(header) {
	const { baseOffset, lastOffsetDelta, recordCount, producerId, producerEpoch, baseSequence } = header;
	if (baseOffset < 0 || !Number.isSafeInteger(batchEndOffset(header))) return `a base offset of ${baseOffset}`;
	if (lastOffsetDelta < 0) return `a last offset delta of ${lastOffsetDelta}`;
	if (recordCount < 0 || recordCount > lastOffsetDelta + 1) return `${recordCount} records up to delta ${lastOffsetDelta}`;
	if (header.leaderEpoch < -1) return `a leader epoch of ${header.leaderEpoch}`;
	if (producerId < -1 || !Number.isSafeInteger(producerId)) return `a producer id of ${producerId}`;
	if (producerId === -1) return void 0;
	if (producerEpoch < 0) return `producer ${producerId} with epoch ${producerEpoch}`;
	const needsSequence = !isControl(header) && !isTransactional(header);
	if (baseSequence < 0 && needsSequence) return `producer ${producerId} with sequence ${baseSequence}`;
}
function isChecksumRight(bytes, header, checksum, position = 0) {
	return checksum.crc32c(bytes.subarray(position + ATTRIBUTES_AT, position + header.sizeBytes)) === header.crc;
}
function finishBatch(batch, records, checksum) {
	const view = headerView(batch);
	view.setInt32(LENGTH_AT, batch.length - 12);
	view.setInt32(LAST_OFFSET_DELTA_AT, records.count - 1);
	writeInt64(view, MAX_TIMESTAMP_AT, records.maxTimestamp);
	view.setInt32(RECORD_COUNT_AT, records.count);
	seal(batch, view, checksum);
}
function assignProducer(batch, producer, checksum) {
	const view = headerView(batch);
	writeInt64(view, PRODUCER_ID_AT, producer.producerId);
	view.setInt16(PRODUCER_EPOCH_AT, producer.producerEpoch);
	view.setInt32(BASE_SEQUENCE_AT, producer.baseSequence);
	seal(batch, view, checksum);
}
function assignCodec(batch, codec, checksum) {
	const view = headerView(batch);
	view.setInt32(LENGTH_AT, batch.length - 12);
	view.setInt16(ATTRIBUTES_AT, view.getInt16(ATTRIBUTES_AT) & -8 | codec);
	seal(batch, view, checksum);
}
function headerView(batch) {
	return new DataView(batch.buffer, batch.byteOffset, 61);
}
function seal(batch, view, checksum) {
	const crc = checksum.crc32c(batch.subarray(ATTRIBUTES_AT));
	view.setUint32(CRC_AT, crc);
	return crc;
}
function writeInt64(view, at, value) {
	view.setInt32(at, Math.floor(value / 2 ** 32));
	view.setUint32(at + 4, value >>> 0);
}
function roundedInt64(view, at) {
	return view.getInt32(at) * 2 ** 32 + view.getUint32(at + 4);
}
// packages/foundation/records/src/record.ts
const HEADER_BYTES_MIN = 2;
const NO_HEADERS$1 = [];
function writeRecord(writer, record) {
	const names = record.headers.map((header) => utf8Encode(header.name));
	writer.varlong(recordBodyBytes(record, names));
	writer.int8(0).varlong(record.timestampDelta).varlong(record.offsetDelta);
	writeNullable(writer, record.key);
	writeNullable(writer, record.value);
	writer.varlong(record.headers.length);
	for (const [index, header] of record.headers.entries()) {
		writeNullable(writer, names[index] ?? null);
		writeNullable(writer, header.value);
	}
}
function recordBytes(record) {
	const body = recordBodyBytes(record, record.headers.map((header) => utf8Encode(header.name)));
	return varlongSize(body) + body;
}
function readRecord(reader) {
	const sizeBytes = reader.varint();
	if (sizeBytes < 0 || sizeBytes > reader.remaining) throw new MalformedBytesError(`a record of ${sizeBytes} bytes, ${reader.remaining} are left`);
	const end = reader.position + sizeBytes;
	reader.skip(1);
	const timestampDelta = reader.varlong();
	const offsetDelta = reader.varint();
	if (offsetDelta < 0) throw new MalformedBytesError(`a record has offset delta ${offsetDelta}`);
	const key = readNullable(reader);
	const value = readNullable(reader);
	const headers = readHeaders(reader, end);
	if (reader.position !== end) throw new MalformedBytesError(`the fields of a record end at ${reader.position}, the record at ${end}`);
	return {
		timestampDelta,
		offsetDelta,
		key,
		value,
		headers
	};
}
function readHeaders(reader, end) {
	const count = reader.varint();
	if (count === 0) return NO_HEADERS$1;
	if (count < 0 || count * HEADER_BYTES_MIN > end - reader.position) throw new MalformedBytesError(`a record has ${count} headers`);
	const headers = [];
	for (let index = 0; index < count; index++) {
		const name = reader.bytes(reader.varint());
		headers.push({
			name: utf8DecodeLossy(name),
			value: readNullable(reader)
		});
	}
	return headers;
}
function recordBodyBytes(record, names) {
	let bytes = 1 + varlongSize(record.timestampDelta) + varlongSize(record.offsetDelta);
	bytes += nullableBytes(record.key?.length) + nullableBytes(record.value?.length) + varlongSize(record.headers.length);
	for (const [index, header] of record.headers.entries()) bytes += nullableBytes(names[index]?.length) + nullableBytes(header.value?.length);
	return bytes;
}
function nullableBytes(length = -1) {
	return varlongSize(length) + Math.max(0, length);
}
function writeNullable(writer, value) {
	if (value === null) writer.varlong(-1);
	else writer.varlong(value.length).bytes(value);
}
function readNullable(reader) {
	const length = reader.varint();
	if (length < -1) throw new MalformedBytesError(`a length is ${length}`);
	return length === -1 ? null : reader.bytes(length);
}
// packages/foundation/records/src/batch-builder.ts
const CAPACITY_INITIAL = 1024;
const TIMESTAMP_END_MS = 2 ** 52 - 1;
var BatchBuilder = class {
	#options;
	#writer;
	#baseTimestamp = 0;
	#maxTimestamp = 0;
	#count = 0;
	constructor(options = {}) {
		this.#options = options;
		this.#writer = new ByteWriter(options.buffer ?? CAPACITY_INITIAL);
	}
	get recordCount() {
		return this.#count;
	}
	get sizeBytes() {
		return Math.max(this.#writer.position, 61);
	}
	sizeBytesWith(record, timestampMs) {
		const timestampDelta = this.#count === 0 ? 0 : timestampMs - this.#baseTimestamp;
		return this.sizeBytes + recordBytes({
			...record,
			timestampDelta,
			offsetDelta: this.#count
		});
	}
	append(record, timestampMs) {
		assert(Number.isSafeInteger(timestampMs) && timestampMs >= -1 && timestampMs < TIMESTAMP_END_MS, "a timestamp is in whole milliseconds", { timestampMs });
		assertWritable(record);
		if (this.#count === 0) this.#start(timestampMs);
		const { key, value, headers } = record;
		const timestampDelta = timestampMs - this.#baseTimestamp;
		writeRecord(this.#writer, {
			key,
			value,
			headers,
			timestampDelta,
			offsetDelta: this.#count
		});
		this.#count++;
		this.#maxTimestamp = Math.max(this.#maxTimestamp, timestampMs);
	}
	finish(checksum) {
		assert(this.#count > 0, "a batch is not empty");
		const bytes = this.#writer.finish();
		finishBatch(bytes, {
			count: this.#count,
			maxTimestamp: this.#maxTimestamp
		}, checksum);
		return bytes;
	}
	#start(timestampMs) {
		const { producer = NO_PRODUCER, baseOffset = 0, transactional = false, control = false } = this.#options;
		this.#baseTimestamp = timestampMs;
		this.#maxTimestamp = timestampMs;
		this.#writer.int64(baseOffset).int32(0).int32(-1).int8(2).uint32(0).int16(batchAttributes({
			transactional,
			control
		})).int32(0).int64(timestampMs).int64(timestampMs).int64(producer.producerId).int16(producer.producerEpoch).int32(producer.baseSequence).int32(0);
	}
};
function assertWritable({ key, value, headers }) {
	assert(isBytesOrNull(key), "a key is bytes or null");
	assert(isBytesOrNull(value), "a value is bytes or null");
	for (const header of headers) {
		assert(typeof header.name === "string", "a header's name is text");
		assert(isBytesOrNull(header.value), "a header's value is bytes or null");
	}
}
function isBytesOrNull(value) {
	return value === null || value instanceof Uint8Array;
}
// packages/foundation/records/src/batch-records.ts
function readBatchRecords(bytes, header, position = 0) {
	if (compressionCodec(header) !== 0) throw new MalformedBytesError(`a batch is compressed with codec ${compressionCodec(header)}`);
	return readRecords(bytes.subarray(position + 61, position + header.sizeBytes), header);
}
function readRecords(bytes, header) {
	const reader = new ByteReader(bytes);
	const records = [];
	let previousDelta = -1;
	for (let index = 0; index < header.recordCount; index++) {
		const { timestampDelta, offsetDelta, key, value, headers } = readRecord(reader);
		if (offsetDelta <= previousDelta || offsetDelta > header.lastOffsetDelta) throw new MalformedBytesError(`offset delta ${offsetDelta} follows ${previousDelta} in a batch`);
		previousDelta = offsetDelta;
		const timestampMs = isAppendTime(header) ? header.maxTimestamp : header.baseTimestamp + timestampDelta;
		records.push({
			offset: header.baseOffset + offsetDelta,
			timestampMs,
			key,
			value,
			headers
		});
	}
	if (reader.remaining !== 0) throw new MalformedBytesError(`${reader.remaining} bytes follow the records of a batch`);
	return records;
}
// packages/foundation/records/src/batches.ts
function splitBatches(bytes) {
	const batches = [];
	for (let position = 0; position < bytes.length;) {
		const header = parseBatchHeader(bytes, position);
		batches.push({
			header,
			position
		});
		position += header.sizeBytes;
	}
	return batches;
}
function wholeBatchesBytes(bytes) {
	let position = 0;
	while (position + 12 <= bytes.length) {
		const end = position + batchBytesAt(bytes, position);
		if (end <= position + 12 || end > bytes.length) break;
		position = end;
	}
	return position;
}
// packages/foundation/records/src/compression/growing-bytes.ts
const CAPACITY_MIN = 16384;
const LAST_GROWTH_MAX = 16;
const SHORT_BYTES = 32;
var GrowingBytes = class {
	#bytesMax;
	#bytes;
	view;
	length = 0;
	constructor(bytesMax, first) {
		this.#bytesMax = bytesMax;
		this.#bytes = typeof first === "number" ? new Uint8Array(Math.min(bytesMax, Math.max(CAPACITY_MIN, first))) : first;
		this.view = viewOf(this.#bytes);
	}
	reserve(count) {
		const wanted = this.length + count;
		if (wanted <= this.#bytes.length) return;
		if (wanted > this.#bytesMax) throw new ExpansionError(this.#bytesMax);
		const isNearLimit = wanted * LAST_GROWTH_MAX >= this.#bytesMax;
		const grown = new Uint8Array(isNearLimit ? this.#bytesMax : Math.max(wanted, 2 * this.#bytes.length));
		grown.set(this.finish());
		this.#bytes = grown;
		this.view = viewOf(grown);
	}
	byte(value) {
		this.reserve(1);
		this.#bytes[this.length++] = value;
	}
	append(source, start = 0, end = source.length) {
		const count = end - start;
		this.reserve(count);
		const [bytes, length] = [this.#bytes, this.length];
		if (count > SHORT_BYTES) bytes.set(source.subarray(start, end), length);
		else for (let index = 0; index < count; index++) bytes[length + index] = source[start + index] ?? 0;
		this.length += count;
	}
	repeat(distance, count) {
		const from = this.length - distance;
		if (distance <= 0 || from < 0) throw new MalformedBytesError(`a repetition from ${distance} bytes ago`);
		this.reserve(count);
		const [bytes, length] = [this.#bytes, this.length];
		if (count <= SHORT_BYTES) for (let index = 0; index < count; index++) bytes[length + index] = bytes[from + index] ?? 0;
		else for (let done = 0; done < count; done += distance + done) bytes.copyWithin(length + done, from, from + Math.min(distance + done, count - done));
		this.length += count;
	}
	finish() {
		return this.#bytes.subarray(0, this.length);
	}
};
function viewOf(bytes) {
	return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
// packages/foundation/records/src/compression/matches.ts
function newHashTable() {
	return /* @__PURE__ */ new Int32Array(16384);
}
function hashOf(bytes, at) {
	const four = (bytes[at] ?? 0) | (bytes[at + 1] ?? 0) << 8 | (bytes[at + 2] ?? 0) << 16 | (bytes[at + 3] ?? 0) << 24;
	return Math.imul(four, 2654435761) >>> 18;
}
function matchLength(bytes, earlier, later, end) {
	let length = 0;
	while (later + length < end && bytes[earlier + length] === bytes[later + length]) length++;
	return length;
}
// packages/foundation/records/src/compression/skippable-frame.ts
const MAGIC$3 = 25481893;
function skippableFrameEnd(view, start) {
	if (start + 8 > view.byteLength || view.getUint32(start, true) >>> 4 !== MAGIC$3) return void 0;
	return start + 8 + view.getUint32(start + 4, true);
}
// packages/foundation/records/src/compression/strides.ts
const STRIDE_BYTES = 16;
const DISTANCE_MIN = 4;
const MATCH_BYTES_MAX = 128;
const SNAPPY_LITERAL_BYTES_MAX = 60;
function lz4InStrides(view, start, end, out, room) {
	const target = out.view;
	const lastPosition = end - 32;
	const lastLength = Math.min(target.byteLength, room.end) - STRIDE_BYTES - MATCH_BYTES_MAX;
	const floor = room.start;
	let { length } = out;
	let position = start;
	while (position < lastPosition && length < lastLength) {
		const token = view.getUint8(position);
		const literals = token >>> 4;
		if (literals === 15) break;
		let next = position + 3 + literals;
		const distance = view.getUint16(next - 2, true);
		const to = length + literals;
		let matchBytes = (token & 15) + 4;
		if ((token & 15) === 15) matchBytes += view.getUint8(next++);
		if (matchBytes > MATCH_BYTES_MAX || distance < DISTANCE_MIN || to - distance < floor) break;
		copyStride(view, position + 1, target, length);
		length = to + matchBytes;
		copyStride(target, to - distance, target, to);
		for (let at = to + STRIDE_BYTES; at < length; at += STRIDE_BYTES) copyStride(target, at - distance, target, at);
		position = next;
	}
	out.length = length;
	return position;
}
function snappyInStrides(view, start, end, out, outStart) {
	const target = out.view;
	const lastPosition = end - SNAPPY_LITERAL_BYTES_MAX - STRIDE_BYTES;
	const lastLength = target.byteLength - MATCH_BYTES_MAX;
	let { length } = out;
	let position = start;
	while (position < lastPosition && length < lastLength) {
		const tag = view.getUint8(position);
		const kind = tag & 3;
		let count = (tag >>> 2) + 1;
		if (kind === 0) {
			if (count > SNAPPY_LITERAL_BYTES_MAX) break;
			for (let at = 0; at < count; at += STRIDE_BYTES) copyStride(view, position + 1 + at, target, length + at);
			position += 1 + count;
		} else {
			let distance = view.getUint16(position + 1, true);
			if (kind === 1) {
				count = (tag >>> 2 & 7) + 4;
				distance = tag >>> 5 << 8 | distance & 255;
			}
			if (kind === 3 || distance < DISTANCE_MIN || length - distance < outStart) break;
			for (let at = length; at < length + count; at += STRIDE_BYTES) copyStride(target, at - distance, target, at);
			position += 1 + kind;
		}
		length += count;
	}
	out.length = length;
	return position;
}
function copyStride(source, from, target, to) {
	target.setInt32(to, source.getInt32(from, true), true);
	target.setInt32(to + 4, source.getInt32(from + 4, true), true);
	target.setInt32(to + 8, source.getInt32(from + 8, true), true);
	target.setInt32(to + 12, source.getInt32(from + 12, true), true);
}
// packages/foundation/records/src/compression/xxhash32.ts
const PRIME_1 = 2654435761;
const PRIME_2 = 2246822519;
const PRIME_3 = 3266489917;
const PRIME_4 = 668265263;
const PRIME_5 = 374761393;
const STRIPE_BYTES = 16;
function xxhash32(bytes) {
	const view = viewOf(bytes);
	let at = bytes.length - bytes.length % STRIPE_BYTES;
	let hash = (at === 0 ? PRIME_5 : stripesHash(view, at)) + bytes.length | 0;
	for (; at + 4 <= bytes.length; at += 4) hash = Math.imul(rotated(hash + Math.imul(view.getInt32(at, true), PRIME_3) | 0, 17), PRIME_4);
	for (; at < bytes.length; at++) hash = Math.imul(rotated(hash + Math.imul(bytes[at] ?? 0, PRIME_5) | 0, 11), PRIME_1);
	hash = Math.imul(hash ^ hash >>> 15, PRIME_2);
	hash = Math.imul(hash ^ hash >>> 13, PRIME_3);
	return (hash ^ hash >>> 16) >>> 0;
}
function stripesHash(view, end) {
	const lane = (seed, start) => {
		let sum = seed | 0;
		for (let at = start; at < end; at += STRIPE_BYTES) sum = Math.imul(rotated(sum + Math.imul(view.getInt32(at, true), PRIME_2) | 0, 13), PRIME_1);
		return sum;
	};
	return rotated(lane(4901258280, 0), 1) + rotated(lane(PRIME_2, 4), 7) + rotated(lane(0, 8), 12) + rotated(lane(-2654435761, 12), 18);
}
function rotated(value, bits) {
	return value << bits | value >>> 32 - bits;
}
// packages/foundation/records/src/compression/lz4.ts
const MAGIC$2 = 407708164;
const VERSION$1 = 1;
const BLOCK_CHECKSUM = 16;
const CONTENT_SIZE = 8;
const CONTENT_CHECKSUM = 4;
const DICTIONARY = 1;
const INDEPENDENT = 32;
const STORED = 2147483648;
const BLOCK_BYTES$1 = /* @__PURE__ */ new Map([
	[4, 65536],
	[5, 262144],
	[6, 1048576],
	[7, 4194304]
]);
const WRITTEN_BYTES = 65536;
const REACH = 2 ** 16;
const MATCH_BYTES_MIN$1 = 4;
const MATCH_START_MARGIN = 12;
const MATCH_END_MARGIN = 5;
const TRIES_MAX = 256;
const LEVEL_MAX = 17;
const STEP_BYTES$1 = 262144;
function* decompressLz4(bytes, { bytesMax, buffer, isStrict = false }) {
	const view = viewOf(bytes);
	const out = new GrowingBytes(bytesMax, buffer ?? 2 * bytes.length);
	let nextStep = STEP_BYTES$1;
	let position = 0;
	do {
		position = skippableFrameEnd(view, position) ?? (yield* decompressFrame(bytes, view, position, out, isStrict));
		if (position > bytes.length) throw new MalformedBytesError("a frame of LZ4 is cut");
		if (position < nextStep) continue;
		nextStep = position + STEP_BYTES$1;
		yield;
	} while (position < bytes.length);
	return out.finish();
}
function* decompressFrame(bytes, view, start, out, isStrict) {
	const frame = readFrameHeader(bytes, view, start);
	const outStart = out.length;
	let nextStep = start + outStart + STEP_BYTES$1;
	for (let position = frame.blocksAt;;) {
		const size = blockSizeAt(view, position, frame);
		position += 4;
		if (size === 0) return position + (frame.hasContentChecksum ? 4 : 0);
		const length = size & 2147483647;
		const room = {
			start: frame.isIndependent ? out.length : outStart,
			end: out.length + frame.blockBytes
		};
		if (size >= STORED) out.append(bytes, position, position + length);
		else if (!decompressBlock(bytes, view, {
			start: position,
			end: position + length
		}, out, room) && isStrict) throw new MalformedBytesError(`a block of LZ4 does not end with ${MATCH_END_MARGIN} literals`);
		position += length + (frame.hasBlockChecksum ? 4 : 0);
		const done = position + out.length;
		if (done < nextStep) continue;
		nextStep = done + STEP_BYTES$1;
		yield;
	}
}
function blockSizeAt(view, position, frame) {
	if (position + 4 > view.byteLength) throw new MalformedBytesError("a frame of LZ4 is cut");
	const size = view.getUint32(position, true);
	const length = size & 2147483647;
	const end = position + 4 + length + (size !== 0 && frame.hasBlockChecksum ? 4 : 0);
	if (length > frame.blockBytes || end > view.byteLength) throw new MalformedBytesError(`a block of LZ4 has ${length} bytes`);
	return size;
}
function readFrameHeader(bytes, view, start) {
	if (bytes.length < start + 7 || view.getUint32(start, true) !== MAGIC$2) throw new MalformedBytesError("no frame of LZ4");
	const flags = view.getUint8(start + 4);
	const blockBytes = BLOCK_BYTES$1.get(view.getUint8(start + 5) >>> 4 & 7);
	if (flags >>> 6 !== VERSION$1 || blockBytes === void 0) throw new MalformedBytesError(`a frame of LZ4 of another version (${flags})`);
	if ((flags & DICTIONARY) !== 0) throw new MalformedBytesError("a frame of LZ4 asks for a dictionary");
	const checksumAt = start + 6 + ((flags & CONTENT_SIZE) === 0 ? 0 : 8);
	if (bytes.length <= checksumAt) throw new MalformedBytesError("a frame of LZ4 is cut");
	if (bytes[checksumAt] !== checksumOf(bytes.subarray(start + 4, checksumAt))) throw new MalformedBytesError("the header of a frame of LZ4 has a wrong checksum");
	return {
		blocksAt: checksumAt + 1,
		blockBytes,
		isIndependent: (flags & INDEPENDENT) !== 0,
		hasBlockChecksum: (flags & BLOCK_CHECKSUM) !== 0,
		hasContentChecksum: (flags & CONTENT_CHECKSUM) !== 0
	};
}
function checksumOf(descriptor) {
	return xxhash32(descriptor) >>> 8 & 255;
}
function decompressBlock(bytes, view, block, out, room) {
	const { end } = block;
	const outStart = out.length;
	for (let position = block.start; position < end;) {
		position = lz4InStrides(view, position, end, out, room);
		const token = bytes[position++] ?? 0;
		let literals = token >>> 4;
		if (literals === 15) for (let more = 255; more === 255; literals += more) more = bytes[position++] ?? 0;
		if (position + literals > end) throw new MalformedBytesError("literals of LZ4 are cut");
		if (out.length + literals > room.end) throw new MalformedBytesError("a block of LZ4 is larger than its frame says");
		out.append(bytes, position, position + literals);
		position += literals;
		if (position === end) return literals >= MATCH_END_MARGIN || literals === out.length - outStart;
		if (position + 2 > end) throw new MalformedBytesError("a match of LZ4 is cut");
		const distance = view.getUint16(position, true);
		position += 2;
		let length = (token & 15) + MATCH_BYTES_MIN$1;
		if ((token & 15) === 15) for (let more = 255; more === 255; length += more) more = bytes[position++] ?? 0;
		if (position > end) throw new MalformedBytesError("a match of LZ4 is cut");
		if (distance > out.length - room.start) throw new MalformedBytesError("a match of LZ4 begins before its block");
		if (out.length + length > room.end) throw new MalformedBytesError("a block of LZ4 is larger than its frame says");
		out.repeat(distance, length);
	}
	return false;
}
function* compressLz4(bytes, level) {
	const out = new GrowingBytes(Number.MAX_SAFE_INTEGER, bytes.length);
	const descriptor = Uint8Array.of(96, 64);
	appendUint32(out, MAGIC$2);
	out.append(descriptor);
	out.byte(checksumOf(descriptor));
	const compressor = new BlockCompressor(Math.max(1, Math.round(TRIES_MAX ** (level / LEVEL_MAX) / 2)));
	for (let position = 0; position < bytes.length; position += WRITTEN_BYTES) {
		const block = bytes.subarray(position, position + WRITTEN_BYTES);
		const compressed = compressor.compress(block);
		const isSmaller = compressed.length < block.length;
		appendUint32(out, isSmaller ? compressed.length : block.length + STORED);
		out.append(isSmaller ? compressed : block);
		yield;
	}
	appendUint32(out, 0);
	return out.finish();
}
var BlockCompressor = class {
	#tries;
	#latest = newHashTable();
	#before = new Int32Array(WRITTEN_BYTES);
	constructor(tries) {
		this.#tries = tries;
	}
	compress(block) {
		const out = new GrowingBytes(Number.MAX_SAFE_INTEGER, block.length + 64);
		this.#latest.fill(-1);
		let literal = 0;
		for (let position = 0; position < block.length - MATCH_START_MARGIN;) {
			const match = this.#longest(block, position);
			const length = match % REACH;
			const at = (match - length) / REACH;
			if (length < MATCH_BYTES_MIN$1) {
				position++;
				continue;
			}
			appendLiterals(out, block, literal, position, length - MATCH_BYTES_MIN$1);
			appendMatch(out, position - at, length - MATCH_BYTES_MIN$1);
			for (let inside = position + 1; inside < position + length; inside++) this.#enter(block, inside);
			position += length;
			literal = position;
		}
		appendLiterals(out, block, literal, block.length, 0);
		return out.finish();
	}
	#longest(block, position) {
		const end = block.length - MATCH_END_MARGIN;
		let candidate = this.#enter(block, position);
		let at = 0;
		let longest = 0;
		for (let tries = this.#tries; tries > 0 && candidate >= 0; tries--) {
			if (block[candidate + longest] === block[position + longest]) {
				const length = matchLength(block, candidate, position, end);
				if (length > longest) [at, longest] = [candidate, length];
			}
			candidate = this.#before[candidate] ?? -1;
		}
		return at * REACH + longest;
	}
	#enter(block, position) {
		const hash = hashOf(block, position);
		const before = this.#latest[hash] ?? -1;
		this.#before[position] = before;
		this.#latest[hash] = position;
		return before;
	}
};
function appendLiterals(out, block, start, end, match) {
	const count = end - start;
	out.byte(Math.min(15, count) << 4 | Math.min(15, match));
	if (count >= 15) appendRest(out, count - 15);
	out.append(block, start, end);
}
function appendMatch(out, distance, length) {
	out.byte(distance & 255);
	out.byte(distance >>> 8);
	if (length >= 15) appendRest(out, length - 15);
}
function appendRest(out, rest) {
	let left = rest;
	for (; left >= 255; left -= 255) out.byte(255);
	out.byte(left);
}
function appendUint32(out, value) {
	for (const shift of [
		0,
		8,
		16,
		24
	]) out.byte(value >>> shift & 255);
}
// packages/foundation/records/src/compression/snappy.ts
const MAGIC$1 = Uint8Array.of(130, 83, 78, 65, 80, 80, 89, 0);
const FRAME_HEADER_BYTES = 16;
const VERSION = 1;
const BLOCK_BYTES = 32768;
const RATIO_MAX = 22;
const STEP_BYTES = 262144;
const MATCH_BYTES_MIN = 4;
const COPY_BYTES_MAX = 64;
function* decompressSnappy(bytes, { bytesMax, buffer }) {
	const view = viewOf(bytes);
	const out = new GrowingBytes(bytesMax, buffer ?? 2 * bytes.length);
	const isFramed = isFrameAt(bytes, 0);
	let nextStep = STEP_BYTES;
	let position = 0;
	do {
		const block = isFramed ? framedBlockAt(bytes, view, position) : blockOf(bytes, 0, bytes.length);
		const outStart = out.length;
		if (outStart + block.plainBytes > bytesMax) throw new ExpansionError(bytesMax);
		out.reserve(block.plainBytes);
		position = block.start;
		do {
			position = decompressPart(bytes, view, {
				...block,
				start: position
			}, out, outStart);
			if (position + out.length < nextStep) continue;
			nextStep = position + out.length + STEP_BYTES;
			yield;
		} while (position < block.end);
		if (out.length - outStart !== block.plainBytes) throw new MalformedBytesError(`a block of snappy gives ${out.length - outStart} bytes, not ${block.plainBytes}`);
	} while (position < bytes.length);
	return out.finish();
}
function isFrameAt(bytes, position) {
	return position + FRAME_HEADER_BYTES <= bytes.length && MAGIC$1.every((byte, index) => bytes[position + index] === byte);
}
function framedBlockAt(bytes, view, position) {
	if (isFrameAt(bytes, position)) {
		const end = position + FRAME_HEADER_BYTES;
		return {
			start: end,
			end,
			plainBytes: 0
		};
	}
	const start = position + 4;
	const size = start <= bytes.length ? view.getInt32(position) : -1;
	if (size < 0 || start + size > bytes.length) throw new MalformedBytesError("a block of snappy is cut");
	return blockOf(bytes, start, start + size);
}
function blockOf(bytes, start, end) {
	let plainBytes = 0;
	for (let position = start; position < Math.min(end, start + 5); position++) {
		const byte = bytes[position] ?? 0;
		plainBytes += (byte & 127) * 2 ** (7 * (position - start));
		if (byte >= 128) continue;
		if (plainBytes > (end - start) * RATIO_MAX) throw new MalformedBytesError(`${end - start} bytes of snappy cannot become ${plainBytes}`);
		return {
			start: position + 1,
			end,
			plainBytes
		};
	}
	throw new MalformedBytesError("a block of snappy does not say how long it is");
}
function decompressPart(bytes, view, rest, out, outStart) {
	const { end } = rest;
	const stepEnd = out.length + STEP_BYTES;
	let position = rest.start;
	while (position < end && out.length < stepEnd) {
		position = snappyInStrides(view, position, Math.min(end, rest.start + STEP_BYTES), out, outStart);
		const tag = bytes[position++] ?? 0;
		const kind = tag & 3;
		if (kind === 0) {
			const short = tag >>> 2;
			const extra = short < 60 ? 0 : short - 59;
			const length = (extra === 0 ? short : littleEndian(bytes, position, extra)) + 1;
			position += extra;
			if (position + length > end) throw new MalformedBytesError("a literal of snappy is cut");
			out.append(bytes, position, position + length);
			position += length;
		} else {
			const extra = kind === 3 ? 4 : kind;
			if (position + extra > end) throw new MalformedBytesError("a copy of snappy is cut");
			const low = littleEndian(bytes, position, extra);
			position += extra;
			const length = kind === 1 ? (tag >>> 2 & 7) + 4 : (tag >>> 2) + 1;
			const distance = kind === 1 ? (tag >>> 5) * 256 + low : low;
			if (distance > out.length - outStart) throw new MalformedBytesError("a copy of snappy begins before its block");
			out.repeat(distance, length);
		}
	}
	return position;
}
function littleEndian(bytes, position, count) {
	let value = 0;
	for (let index = count - 1; index >= 0; index--) value = value * 256 + (bytes[position + index] ?? 0);
	return value;
}
function* compressSnappy(bytes) {
	const out = new GrowingBytes(Number.MAX_SAFE_INTEGER, bytes.length);
	const header = new Uint8Array(FRAME_HEADER_BYTES);
	header.set(MAGIC$1);
	new DataView(header.buffer).setInt32(8, VERSION);
	new DataView(header.buffer).setInt32(12, VERSION);
	out.append(header);
	const table = newHashTable();
	for (let position = 0; position < bytes.length; position += BLOCK_BYTES) {
		const block = compressBlock(bytes.subarray(position, position + BLOCK_BYTES), table);
		for (const shift of [
			24,
			16,
			8,
			0
		]) out.byte(block.length >>> shift & 255);
		out.append(block);
		if (position % STEP_BYTES === 229376) yield;
	}
	return out.finish();
}
function compressBlock(block, table) {
	const out = new GrowingBytes(Number.MAX_SAFE_INTEGER, block.length + 16);
	appendLength(out, block.length);
	table.fill(-1);
	let literal = 0;
	for (let position = 0; position + MATCH_BYTES_MIN <= block.length;) {
		const hash = hashOf(block, position);
		const candidate = table[hash] ?? -1;
		table[hash] = position;
		const length = candidate < 0 ? 0 : matchLength(block, candidate, position, block.length);
		if (length < MATCH_BYTES_MIN) {
			position++;
			continue;
		}
		appendLiteral(out, block, literal, position);
		appendCopies(out, position - candidate, length);
		position += length;
		literal = position;
	}
	appendLiteral(out, block, literal, block.length);
	return out.finish();
}
function appendLength(out, length) {
	let rest = length;
	for (; rest >= 128; rest >>>= 7) out.byte(rest & 127 | 128);
	out.byte(rest);
}
function appendLiteral(out, block, start, end) {
	const short = end - start - 1;
	if (short < 0) return;
	if (short < 60) out.byte(short << 2);
	else {
		const isLong = short >= 256;
		out.byte((isLong ? 61 : 60) << 2);
		out.byte(short & 255);
		if (isLong) out.byte(short >>> 8);
	}
	out.append(block, start, end);
}
function appendCopies(out, distance, length) {
	for (let rest = length; rest > 0; rest -= COPY_BYTES_MAX) {
		out.byte(Math.min(rest, COPY_BYTES_MAX) - 1 << 2 | 2);
		out.byte(distance & 255);
		out.byte(distance >>> 8);
	}
}
// packages/foundation/records/src/compression/zstd-frames.ts
const MAGIC = 4247762216;
const ONE_SEGMENT = 32;
const CHECKSUM = 4;
const REPEATED_BYTE = 1;
const CONTENT_SIZE_BYTES = [
	0,
	2,
	4,
	8
];
const DICTIONARY_ID_BYTES = [
	0,
	1,
	2,
	4
];
const FRAMES_MAX = 1e3;
function zstdFrames(bytes) {
	const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
	const frames = [];
	let position = 0;
	for (let count = 0; position < bytes.length; count++) {
		if (count === FRAMES_MAX) throw new MalformedBytesError(`more than ${FRAMES_MAX} frames of zstd`);
		const start = position;
		const skipped = skippableFrameEnd(view, start);
		position = skipped ?? frameEnd(view, start);
		if (position > bytes.length) throw new MalformedBytesError("a frame of zstd is cut");
		if (skipped === void 0) frames.push(bytes.subarray(start, position));
	}
	if (position === 0) throw new MalformedBytesError("no frame of zstd");
	return frames;
}
function frameEnd(view, start) {
	if (start + 5 > view.byteLength || view.getUint32(start, true) !== MAGIC) throw new MalformedBytesError("no frame of zstd");
	const flags = view.getUint8(start + 4);
	const isOneSegment = (flags & ONE_SEGMENT) !== 0;
	const contentSizeBytes = CONTENT_SIZE_BYTES[flags >>> 6];
	const isByteMore = !isOneSegment || contentSizeBytes === 0;
	let position = start + 5 + Number(isByteMore) + DICTIONARY_ID_BYTES[flags & 3] + contentSizeBytes;
	for (let isLast = false; !isLast;) {
		if (position + 3 > view.byteLength) throw new MalformedBytesError("a frame of zstd is cut");
		const header = view.getUint16(position, true) + view.getUint8(position + 2) * 2 ** 16;
		isLast = (header & 1) === 1;
		position += 3 + ((header >>> 1 & 3) === REPEATED_BYTE ? 1 : header >>> 3);
	}
	return position + ((flags & CHECKSUM) === 0 ? 0 : 4);
}
// packages/foundation/records/src/compression/compression.ts
const CODECS = /* @__PURE__ */ new Map([
	[1, "gzip"],
	[2, "snappy"],
	[3, "lz4"],
	[4, "zstd"]
]);
function codecOf(number) {
	const codec = CODECS.get(number);
	if (codec === void 0 && number !== 0) throw new MalformedBytesError(`there is no codec ${number}`);
	return codec;
}
function codecNumber(codec) {
	for (const [number, each] of CODECS) if (each === codec) return number;
	return 0;
}
const DECOMPRESSED_BYTES_MAX = 268435456;
const JOIN_STEP_BYTES = 1048576;
function decompress(ports, codec, bytes, decoding = { bytesMax: DECOMPRESSED_BYTES_MAX }) {
	const { bytesMax } = decoding;
	switch (codec) {
		case "gzip": return ports.compression.decompress(codec, bytes, bytesMax);
		case "zstd": return decompressZstd(ports, bytes, bytesMax);
		case "snappy": return inSteps(decompressSnappy(bytes, decoding), ports.timers);
		case "lz4": return inSteps(decompressLz4(bytes, decoding), ports.timers);
	}
}
async function decompressZstd({ compression, timers }, bytes, bytesMax) {
	const parts = [];
	let leftBytes = bytesMax;
	for (const frame of zstdFrames(bytes)) {
		const part = await compression.decompress("zstd", frame, leftBytes);
		leftBytes -= part.length;
		if (leftBytes < 0) throw new ExpansionError(bytesMax);
		parts.push(part);
	}
	const [only] = parts;
	return parts.length === 1 && only !== void 0 ? only : inSteps(joined$1(parts, bytesMax - leftBytes), timers);
}
function* joined$1(parts, sizeBytes) {
	const bytes = new Uint8Array(sizeBytes);
	let position = 0;
	for (const part of parts) {
		for (let start = 0; start < part.length; start += JOIN_STEP_BYTES) {
			bytes.set(part.subarray(start, start + JOIN_STEP_BYTES), position + start);
			yield;
		}
		position += part.length;
	}
	return bytes;
}
function compress(ports, codec, bytes, level) {
	switch (codec) {
		case "gzip":
		case "zstd": return ports.compression.compress(codec, bytes, level);
		case "snappy": return inSteps(compressSnappy(bytes), ports.timers);
		case "lz4": return inSteps(compressLz4(bytes, level), ports.timers);
	}
}
async function inSteps(steps, timers) {
	for (;;) {
		const step = steps.next();
		if (step.done === true) return step.value;
		await yieldToIo(timers);
	}
}
// packages/foundation/records/src/compression/decompressed-records.ts
async function decompressedRecords(ports, batch, header) {
	const records = batch.subarray(61, header.sizeBytes);
	const codec = codecOf(compressionCodec(header));
	return codec === void 0 ? records : await decompress(ports, codec, records);
}
// packages/foundation/records/src/compression/recompressed-batch.ts
function withRecords(batch, records, codec, checksum) {
	const bytes = new Uint8Array(61 + records.length);
	bytes.set(batch.subarray(0, 61));
	bytes.set(records, 61);
	assignCodec(bytes, codecNumber(codec), checksum);
	return bytes;
}
// packages/foundation/records/src/control-record.ts
const ABORT = 0;
const COMMIT = 1;
function decodeMarker(record) {
	if (record.key === null || record.value === null) throw new MalformedBytesError("a control record has a key and a value");
	const key = new ByteReader(record.key);
	key.int16();
	const type = key.int16();
	if (type !== ABORT && type !== COMMIT) throw new MalformedBytesError(`a control record has type ${type}`);
	const value = new ByteReader(record.value);
	value.int16();
	const marker = {
		outcome: type === COMMIT ? "commit" : "abort",
		coordinatorEpoch: value.int32()
	};
	if (value.remaining < 16) return marker;
	return {
		...marker,
		transaction: {
			firstOffset: value.int64(),
			stableOffset: value.int64()
		}
	};
}
// packages/foundation/records/src/sequence.ts
const SEQUENCE_MODULUS = 2 ** 31;
function sequenceAfter(sequence, count) {
	return (sequence + count) % SEQUENCE_MODULUS;
}
// packages/libraries/client/src/consumer/aborted-records.ts
var AbortedRecords = class {
	#begins;
	#open = /* @__PURE__ */ new Set();
	#next = 0;
	constructor(aborted) {
		this.#begins = [...aborted].sort((left, right) => left.firstOffset - right.firstOffset);
	}
	include(batch, header) {
		if (this.#begins.length === 0) return false;
		for (let begun = this.#begins[this.#next]; begun !== void 0 && begun.firstOffset < batchEndOffset(header);) {
			this.#open.add(begun.producerId);
			begun = this.#begins[++this.#next];
		}
		if (!this.#open.has(header.producerId)) return false;
		if (isControl(header) && isAbort(batch, header)) this.#open.delete(header.producerId);
		return isTransactional(header) && !isControl(header);
	}
};
function isAbort(batch, header) {
	const [marker] = readBatchRecords(batch, header);
	return marker !== void 0 && decodeMarker(marker).outcome === "abort";
}
// packages/libraries/client/src/consumer/partition-reader.ts
const DECOMPRESSED_AHEAD = 2;
var PartitionReader = class {
	topic;
	partition;
	start;
	position = 0;
	highWatermark = -1;
	logStartOffset = -1;
	paused = false;
	withheld = false;
	topicId = "";
	failure;
	#positionEpoch = -1;
	#receiveOffset = 0;
	#receiveEpoch = -1;
	#waiting = [];
	#waitingBytes = 0;
	#onUnreadable;
	constructor(topic, partition, options) {
		this.topic = topic;
		this.partition = partition;
		this.start = options.start;
		this.#onUnreadable = options.onUnreadable;
	}
	get positionEpoch() {
		return this.#positionEpoch;
	}
	get receiveOffset() {
		return this.#receiveOffset;
	}
	get receiveEpoch() {
		return this.#receiveEpoch;
	}
	get place() {
		if (this.start === void 0 || this.hasWaiting) return {
			offset: this.position,
			leaderEpoch: this.#positionEpoch
		};
		return typeof this.start === "bigint" ? {
			offset: Number(this.start),
			leaderEpoch: -1
		} : void 0;
	}
	get waitingBytes() {
		return this.#waitingBytes;
	}
	get hasWaiting() {
		return this.#waiting.length > 0;
	}
	get isReady() {
		return this.#waiting[0] !== void 0 && isReadable(this.#waiting[0]);
	}
	get isHeld() {
		return this.paused || this.withheld;
	}
	seek(to) {
		this.start = to;
		this.failure = void 0;
		this.#drop();
	}
	startAt(offset, leaderEpoch = -1) {
		this.start = void 0;
		this.#receiveOffset = offset;
		this.#receiveEpoch = leaderEpoch;
		if (this.#waiting.length > 0) return;
		this.position = offset;
		this.#positionEpoch = leaderEpoch;
	}
	receive(bytes, checksum, aborted = []) {
		const batches = splitOrNothing$1(bytes);
		if (batches === void 0) return "corrupt";
		if (batches.some(({ header, position }) => !isChecksumRight(bytes, header, checksum, position))) return "corrupt";
		const skipped = abortedOrNothing(bytes, batches, aborted);
		if (skipped === void 0) return "corrupt";
		for (const { header, position } of batches) {
			if (batchEndOffset(header) <= this.#receiveOffset) continue;
			const own = new Uint8Array(bytes.buffer, bytes.byteOffset + position, header.sizeBytes);
			const isSkipped = skipped.has(header);
			const content = isSkipped || compressionCodec(header) === 0 ? {
				kind: "records",
				bytes: own.subarray(61)
			} : { kind: "compressed" };
			this.#waiting.push({
				header,
				bytes: own,
				content,
				records: isSkipped ? NO_RECORDS : void 0,
				recordNext: 0
			});
			this.#waitingBytes += header.sizeBytes;
			this.#receiveOffset = batchEndOffset(header);
			this.#receiveEpoch = header.leaderEpoch;
		}
		return "taken";
	}
	skipCorrupt(bytes) {
		const last = splitOrNothing$1(bytes)?.at(-1);
		if (last === void 0 || batchEndOffset(last.header) <= this.#receiveOffset) return false;
		this.#receiveOffset = batchEndOffset(last.header);
		return true;
	}
	diverged(epoch, endOffset) {
		if (epoch >= 0 && endOffset < this.position) return "truncated";
		const undelivered = this.#receiveOffset !== this.position || this.#receiveEpoch !== this.#positionEpoch;
		this.#drop();
		this.#receiveOffset = this.position;
		this.#receiveEpoch = this.#positionEpoch;
		if (undelivered) return "again";
		if (epoch >= 0) return "truncated";
		this.#positionEpoch = -1;
		this.#receiveEpoch = -1;
		return "unchecked";
	}
	prepare(ports, ready) {
		for (const batch of this.#waiting.slice(0, DECOMPRESSED_AHEAD)) {
			if (batch.content.kind !== "compressed") continue;
			batch.content = { kind: "decompressing" };
			const done = (content) => {
				batch.content = content;
				ready();
			};
			decompressedRecords(ports, batch.bytes, batch.header).then((bytes) => done({
				kind: "records",
				bytes
			}), (reason) => done({
				kind: "unreadable",
				reason
			}));
		}
	}
	peek() {
		for (;;) {
			const batch = this.#waiting[0];
			if (batch === void 0 || !isReadable(batch)) return void 0;
			batch.records ??= this.#read(batch);
			while (batch.recordNext < batch.records.length) {
				const record = batch.records[batch.recordNext];
				if (record !== void 0 && record.offset >= this.position) return record;
				batch.recordNext++;
			}
			this.#waiting.shift();
			this.#waitingBytes -= batch.header.sizeBytes;
			this.position = Math.max(this.position, batchEndOffset(batch.header));
			this.#positionEpoch = batch.header.leaderEpoch;
			if (batch.records.length > 0) return void 0;
		}
	}
	pass(record) {
		const batch = this.#waiting[0];
		assert(batch?.records?.[batch.recordNext] === record, "the record that is passed is the next one");
		batch.recordNext++;
		this.position = record.offset + 1;
		this.#positionEpoch = batch.header.leaderEpoch;
	}
	suspend(followingMax) {
		const batch = this.#waiting[0];
		assert(batch?.records !== void 0, "a batch is suspended while it is read");
		batch.isSuspended = true;
		const resume = () => {
			batch.isSuspended = false;
		};
		return {
			following: batch.records.slice(batch.recordNext + 1, batch.recordNext + 1 + followingMax),
			resume
		};
	}
	get inBatch() {
		const batch = this.#waiting[0];
		return batch?.records !== void 0 && batch.recordNext < batch.records.length;
	}
	#read(batch) {
		try {
			return contentOf(this, batch);
		} catch (error) {
			if (!(error instanceof MoldauError && error.code === "CORRUPT_MESSAGE") || this.#onUnreadable === void 0) throw error;
			this.#onUnreadable(error, batchEndOffset(batch.header));
			return NO_RECORDS;
		}
	}
	#drop() {
		this.#waiting = [];
		this.#waitingBytes = 0;
	}
};
function splitOrNothing$1(bytes) {
	try {
		return splitBatches(bytes);
	} catch (error) {
		if (error instanceof MalformedBytesError) return void 0;
		throw error;
	}
}
const NO_RECORDS = [];
const NO_BATCHES = /* @__PURE__ */ new Set();
function abortedOrNothing(bytes, batches, aborted) {
	if (aborted.length === 0) return NO_BATCHES;
	const records = new AbortedRecords(aborted);
	const isAborted = ({ header, position }) => records.include(bytes.subarray(position, position + header.sizeBytes), header);
	try {
		return new Set(batches.filter(isAborted).map(({ header }) => header));
	} catch (error) {
		if (error instanceof MalformedBytesError) return void 0;
		throw error;
	}
}
function isReadable({ content, isSuspended }) {
	return content.kind === "records" && isSuspended !== true || content.kind === "unreadable";
}
function contentOf({ topic, partition }, { header, content }) {
	if (isControl(header)) return NO_RECORDS;
	try {
		if (content.kind === "unreadable") throw content.reason;
		assert(content.kind === "records", "a batch is read when it has been decompressed");
		return readRecords(content.bytes, header);
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
		throw new MoldauError("CORRUPT_MESSAGE", `the records of the batch at offset ${header.baseOffset} cannot be read (${error.message}): seek to ${batchEndOffset(header)} to continue after it, or set onBadRecord to 'skip'`, {
			topic,
			partition,
			retriable: false,
			cause: error
		});
	}
}
// packages/libraries/client/src/group/assigned-readers.ts
async function assignedReaders(source, coordinator, partitions, options) {
	const { metadata, ports } = source;
	await metadata.ask([...new Set(partitions.map(({ topic }) => topic))]);
	const found = await fetchCommitted(coordinator, partitions, options);
	const committed = new Map(found.map((each) => [partitionKey(each), each]));
	return partitions.map((name) => {
		const { topic, partition } = name;
		const { offset, leaderEpoch = -1 } = committed.get(partitionKey(name)) ?? {};
		const { autoOffsetReset: reset, onUnreadable } = options;
		const reader = new PartitionReader(topic, partition, {
			start: reset === "none" ? "earliest" : startAfterReset(reset, ports.clock.wallMs()),
			onUnreadable
		});
		reader.topicId = metadata.topic(topic)?.topicId ?? "";
		if (offset !== void 0) reader.startAt(Number(offset), leaderEpoch);
		else if (reset === "none") reader.failure = nothingCommitted(coordinator.groupId, name);
		return {
			reader,
			committed: offset === void 0 ? void 0 : Number(offset)
		};
	});
}
function nothingCommitted(groupId, { topic, partition }) {
	return new MoldauError("NO_COMMITTED_OFFSET", `group ${groupId} has no committed offset for ${topic}/${partition}: seek, or set autoOffsetReset`, {
		topic,
		partition
	});
}
// packages/libraries/client/src/group/partition-changes.ts
const LAST_COMMIT_TIMEOUT_MS = 3e3;
const ASSIGN_ATTEMPT_TIMEOUT_MS = 1e4;
const ASSIGN_RETRY_MS = 200;
var PartitionChanges = class {
	#source;
	#settings;
	#of;
	#number = 0;
	#returned;
	#waits = true;
	constructor(source, settings, of) {
		this.#source = source;
		this.#settings = settings;
		this.#of = of;
	}
	async carryOut({ losesAll, revoke, assign }) {
		const number = ++this.#number;
		const isOver = () => this.#number !== number || this.#of.ending.aborted;
		this.handedBack();
		if (losesAll) await this.#lose();
		else await this.#giveUp(revoke, isOver);
		if (isOver()) return false;
		const assigned = assign.length === 0 ? [] : await this.#readersOf(assign, isOver);
		if (isOver()) return false;
		for (const { reader, committed } of assigned) {
			if (committed !== void 0) this.#of.committer.isCommitted(reader, {
				offset: committed,
				leaderEpoch: -1
			});
			reader.withheld = true;
		}
		const readers = assigned.map(({ reader }) => reader);
		this.#of.readers.add(readers);
		await this.#tell("onAssigned", readers);
		if (isOver()) return false;
		for (const reader of readers) reader.withheld = false;
		return true;
	}
	handedBack() {
		this.#returned?.resolve();
		this.#returned = void 0;
	}
	waitNoMore() {
		this.#waits = false;
		this.handedBack();
	}
	async loseAll() {
		this.#number++;
		await this.#lose();
	}
	async #lose() {
		const { readers } = this.#of;
		const lost = readers.all;
		readers.remove(lost);
		await this.#tell("onLost", lost);
	}
	async #giveUp(partitions, isOver) {
		const { readers, isMember } = this.#of;
		const keys = new Set(partitions.map(partitionKey));
		const going = readers.all.filter((each) => keys.has(partitionKey(each)));
		for (const reader of going) reader.withheld = true;
		while (this.#waits && going.some((reader) => readers.isInHand(reader))) {
			this.#returned = deferred();
			await this.#returned.promise;
			if (isOver()) return;
		}
		if (this.#settings.autoCommit && isMember()) await this.autoCommit(going, LAST_COMMIT_TIMEOUT_MS);
		if (isOver()) return;
		await this.#tell(isMember() ? "onRevoked" : "onLost", going);
		if (!isOver()) readers.remove(going);
	}
	async #readersOf(partitions, isOver) {
		const { autoOffsetReset } = this.#settings;
		const { onUnreadable, coordinator, ending } = this.#of;
		for (;;) try {
			const limits = {
				timeoutMs: ASSIGN_ATTEMPT_TIMEOUT_MS,
				signal: ending
			};
			return await assignedReaders(this.#source, coordinator, partitions, {
				...limits,
				autoOffsetReset,
				onUnreadable
			});
		} catch (error) {
			if (isOver()) return [];
			if (!(error instanceof MoldauError && error.retriable)) throw error;
			this.#source.ports.logger.debug("consumer.offsets_unanswered", {
				code: error.code,
				message: error.message
			});
			await delay(this.#source.ports.timers, ASSIGN_RETRY_MS, ending);
		}
	}
	async #tell(event, readers) {
		if (readers.length === 0) return;
		const partitions = readers.map(({ topic, partition }) => ({
			topic,
			partition
		}));
		this.#source.ports.logger.debug("consumer.partitions", {
			group: this.#settings.groupId,
			event,
			partitions
		});
		await this.#of.listener[event]?.(partitions);
	}
	async autoCommit(readers, timeoutMs) {
		const commits = this.#of.committer.processed(readers);
		if (commits.length === 0) return;
		try {
			await this.#of.committer.commit(commits, {
				timeoutMs,
				signal: this.#of.ending
			});
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			const { code, message: reason } = error;
			this.#source.ports.logger.warn("consumer.commit_failed", {
				group: this.#settings.groupId,
				code,
				reason
			});
		}
	}
};
// packages/libraries/client/src/group/subscribed-topics.ts
const INTERNAL = /^__/;
const LOOK_TIMEOUT_MS = 1e4;
var SubscribedTopics = class {
	#source;
	#matches;
	#names;
	#told = /* @__PURE__ */ new Set();
	constructor(source, wanted) {
		this.#source = source;
		const chosen = wanted instanceof RegExp ? (topic) => topic.search(wanted) >= 0 : wanted;
		this.#matches = typeof chosen === "function" ? chosen : void 0;
		this.#names = typeof chosen === "function" ? [] : [...new Set(chosen)].sort();
	}
	get names() {
		return this.#names;
	}
	async look(signal) {
		if (this.#matches !== void 0) await this.#match(this.#matches, signal);
		await this.#source.metadata.ask(this.#names);
		for (const topic of this.#names) {
			const denial = this.#source.metadata.denied(topic);
			if (denial !== void 0 && this.#matches === void 0) throw denial;
			if (this.#source.metadata.topic(topic) !== void 0) this.#told.delete(topic);
			else if (!this.#told.has(topic)) {
				this.#told.add(topic);
				this.#source.ports.logger.warn("consumer.topic_missing", { topic });
			}
		}
	}
	async #match(matches, signal) {
		const { calls, metadata } = this.#source;
		const { topics, metadataOffset } = await calls.any((channel, limits) => channel.call(ApiService.metadata, {
			topics: [],
			brokersOnly: false,
			minMetadataOffset: metadata.metadataOffset
		}, limits), {
			timeoutMs: LOOK_TIMEOUT_MS,
			signal
		});
		metadata.saw(metadataOffset);
		this.#names = topics.map(({ name }) => name).filter((name) => !INTERNAL.test(name) && matches(name)).sort();
	}
	async counts(topics) {
		const { metadata } = this.#source;
		await metadata.ask(topics);
		return new Map(topics.map((topic) => [topic, metadata.topic(topic)?.partitionCount ?? 0]));
	}
	fingerprint(topics) {
		const { metadata } = this.#source;
		return [...topics].sort().map((topic) => {
			const known = metadata.topic(topic);
			return `${topic} ${known?.topicId ?? ""} ${known?.partitionCount ?? 0}`;
		}).join("\n");
	}
};
// packages/libraries/client/src/group/group-membership.ts
const COMMIT_TIMEOUT_MS = 3e4;
const CLOSE_TIMEOUT_MS$1 = 5e3;
var GroupMembership = class {
	commits;
	#source;
	#settings;
	#hooks;
	#protocol;
	#coordinator;
	#committer;
	#partitions;
	#topics;
	#ending = new Ending();
	#unsubscribe;
	#started = deferred();
	#left = deferred();
	#leaving = Promise.resolve();
	#failure;
	#busySinceMs = Infinity;
	#isClosing = false;
	#commitAtMs;
	#lookAtMs;
	#timer;
	constructor(source, settings, hooks) {
		this.#source = source;
		this.#settings = settings;
		this.#hooks = hooks;
		this.#coordinator = new Coordinator(source, settings.groupId);
		this.#topics = new SubscribedTopics(source, settings.topics);
		const parts = {
			source,
			settings,
			coordinator: this.#coordinator,
			topics: this.#topics,
			signal: this.#ending
		};
		this.#protocol = settings.groupProtocol === "consumer" ? new ConsumerProtocol(parts) : new ClassicProtocol(parts);
		this.#committer = new Committer(source, this.#coordinator, {
			readers: hooks.readers,
			member: () => this.#committingMember(),
			refused: (code, generation) => this.#run(this.#member.heard(code, generation, this.#nowMs()))
		});
		this.commits = new ApplicationCommits(source, {
			coordinator: this.#coordinator,
			committer: this.#committer,
			readers: hooks.readers
		});
		this.#partitions = new PartitionChanges(source, settings, {
			coordinator: this.#coordinator,
			committer: this.#committer,
			readers: hooks.readers,
			onUnreadable: hooks.onUnreadable,
			listener: settings.listener,
			isMember: () => this.#member.generation >= 0,
			ending: this.#ending
		});
		const nowMs = this.#nowMs();
		this.#commitAtMs = settings.autoCommit ? nowMs + settings.autoCommitIntervalMs : Infinity;
		this.#lookAtMs = nowMs + settings.metadataMaxAgeMs;
		this.#unsubscribe = source.metadata.onChange(() => this.#checkTopics());
	}
	async start() {
		await this.#topics.look(this.#ending);
		this.#run(this.#member.start(this.#nowMs()));
		await abortable(this.#started.promise, this.#ending);
		this.throwFailure();
	}
	get hasFailed() {
		return this.#failure !== void 0;
	}
	throwFailure() {
		if (this.#failure !== void 0) throw this.#failure.error;
	}
	polled(busySinceMs = Infinity) {
		this.#busySinceMs = busySinceMs;
		this.#partitions.handedBack();
		this.#joinIfOut();
	}
	#joinIfOut() {
		const isOut = this.#member.state === "out" && this.#protocol.hasJoined && !this.hasFailed && !this.#isClosing;
		const nowMs = this.#nowMs();
		if (isOut && nowMs < this.#busySinceMs + this.#settings.maxPollIntervalMs) this.#run(this.#member.start(nowMs));
	}
	rejoin() {
		if (!(this.#protocol instanceof ClassicProtocol)) throw new MoldauError("INVALID_ARGUMENT", "with groupProtocol 'consumer' only the coordinator starts rebalances");
		this.#protocol.wantRejoin();
		this.#checkTopics();
	}
	handedOut() {
		this.#busySinceMs = this.#nowMs();
	}
	async commit(offsets, options) {
		this.throwFailure();
		const { transaction, timeoutMs = COMMIT_TIMEOUT_MS } = options;
		if (transaction !== void 0 && this.#settings.autoCommit) throw new MoldauError("INVALID_ARGUMENT", "offsets are committed in transactions only by consumers with autoCommit: false");
		const signal = new Ending(this.#ending, options.signal);
		try {
			if (transaction === void 0) await this.commits.commit(offsets, {
				timeoutMs,
				signal
			});
			else await this.commits.commitIn(transaction, offsets, {
				timeoutMs,
				signal
			});
		} finally {
			signal.unlink();
		}
	}
	async commitProcessed(signal) {
		const commits = this.#committer.processed(this.#hooks.readers.all);
		if (commits.length > 0) await this.#committer.commit(commits, {
			timeoutMs: COMMIT_TIMEOUT_MS,
			signal
		});
	}
	async autoCommit() {
		if (!this.#settings.autoCommit || this.#member.generation < 0) return;
		await this.#partitions.autoCommit(this.#hooks.readers.all, this.#settings.autoCommitIntervalMs);
	}
	async committed(partitions, options) {
		const signal = new Ending(this.#ending, options.signal);
		try {
			const limits = {
				timeoutMs: options.timeoutMs ?? COMMIT_TIMEOUT_MS,
				signal
			};
			return await fetchCommitted(this.#coordinator, partitions, limits);
		} finally {
			signal.unlink();
		}
	}
	async close({ drain }) {
		this.#isClosing = true;
		this.#partitions.waitNoMore();
		if (drain && this.#protocol.hasJoined && !this.hasFailed) {
			this.#run(this.#member.close(this.#nowMs()));
			const { timers, logger } = this.#source.ports;
			const late = () => new MoldauError("TIMED_OUT", `not left within ${CLOSE_TIMEOUT_MS$1} ms`);
			await within(timers, this.#left.promise, {
				timeoutMs: CLOSE_TIMEOUT_MS$1,
				signal: void 0,
				late
			}).catch((error) => logger.warn("consumer.leave_failed", {
				group: this.#settings.groupId,
				err: error
			}));
		}
		if (drain) await Promise.allSettled([this.#leaving]);
		this.#ending.end(new MoldauError("CLOSED", "the consumer is closed"));
		this.#unsubscribe();
		this.#timer?.cancel();
	}
	get #member() {
		return this.#protocol.member;
	}
	#nowMs() {
		return this.#source.ports.clock.nowMs();
	}
	#run(effects) {
		for (const effect of effects) switch (effect.kind) {
			case "leave":
				this.#leaving = this.#send(effect);
				this.#background(this.#leaving);
				break;
			case "change":
				this.#background(this.#change(effect));
				break;
			case "fail":
				this.#fail(groupError(effect.code, this.#settings.groupId));
				break;
			default: this.#background(this.#send(effect));
		}
		if (this.#member.state === "left" && !effects.some(({ kind }) => kind === "leave")) this.#left.resolve();
		if (this.#member.state === "stable") {
			this.#started.resolve();
			this.#checkTopics();
		}
		this.#arm();
	}
	#background(work) {
		work.catch((error) => {
			if (!this.#ending.aborted) this.#fail(error);
		});
	}
	#fail(error) {
		if (this.#failure !== void 0) return;
		this.#failure = { error };
		this.#source.ports.logger.error("consumer.group_failed", {
			group: this.#settings.groupId,
			err: error
		});
		this.#run(this.#member.stall(this.#nowMs()));
		this.#background(this.#partitions.loseAll());
		this.#started.resolve();
		this.#hooks.changed();
		this.#left.resolve();
	}
	async #send(request) {
		this.#run(await this.#protocol.send(request));
	}
	async #change(change) {
		if (!await this.#partitions.carryOut(change)) return;
		this.#hooks.changed();
		this.#run(this.#member.changed(this.#nowMs()));
		this.#joinIfOut();
	}
	#committingMember() {
		const { memberId, generation, isSettled } = this.#member;
		return {
			memberId,
			generation,
			isSettled,
			instanceId: this.#settings.instanceId
		};
	}
	#checkTopics() {
		if (this.#member.state !== "stable") return;
		this.#restartRecreated();
		const effects = this.#protocol.topicsChanged();
		if (effects.length > 0) this.#run(effects);
	}
	#restartRecreated() {
		const { readers } = this.#hooks;
		for (const reader of readers.all) {
			const topicId = this.#source.metadata.topic(reader.topic)?.topicId;
			if (topicId === void 0 || topicId === reader.topicId) continue;
			const isAnother = reader.topicId !== "";
			reader.topicId = topicId;
			if (!isAnother) continue;
			reader.seek("earliest");
			reader.position = 0;
			readers.restart(reader);
		}
	}
	async #look() {
		try {
			await this.#topics.look(this.#ending);
		} catch (error) {
			if (!(error instanceof MoldauError && error.retriable)) throw error;
			this.#source.ports.logger.debug("consumer.topics_unanswered", {
				code: error.code,
				message: error.message
			});
		}
		this.#checkTopics();
	}
	#arm() {
		this.#timer?.cancel();
		if (this.#ending.aborted || this.hasFailed) return;
		const dueMs = Math.min(this.#member.dueMs, this.#stallsAtMs, this.#commitAtMs, this.#lookAtMs);
		this.#timer = this.#source.ports.timers.after(Math.max(dueMs - this.#nowMs(), 0), () => this.#tick());
	}
	get #stallsAtMs() {
		const { state } = this.#member;
		return state !== "out" && state !== "left" && state !== "failed" && !this.#isClosing ? this.#busySinceMs + this.#settings.maxPollIntervalMs : Infinity;
	}
	#tick() {
		const nowMs = this.#nowMs();
		const { autoCommitIntervalMs, metadataMaxAgeMs, groupId, maxPollIntervalMs } = this.#settings;
		if (nowMs >= this.#stallsAtMs) {
			this.#source.ports.logger.warn("consumer.stalled", {
				group: groupId,
				maxPollIntervalMs
			});
			this.#run(this.#member.stall(nowMs));
		}
		if (nowMs >= this.#commitAtMs) {
			this.#commitAtMs = nowMs + autoCommitIntervalMs;
			if (this.#member.generation >= 0) this.#background(this.#partitions.autoCommit(this.#hooks.readers.all, autoCommitIntervalMs));
		}
		if (nowMs >= this.#lookAtMs) {
			this.#lookAtMs = nowMs + metadataMaxAgeMs;
			this.#background(this.#look());
		}
		this.#run(this.#member.tick(nowMs));
	}
};
// packages/libraries/client/src/group/custom-assignor.ts
function asCustom(assignor) {
	return {
		...assignor,
		assign: (members, counts) => new Map([...assignor.assign(members, counts)].map(([id, partitions]) => [id, {
			partitions,
			userData: null
		}]))
	};
}
// packages/libraries/client/src/group/range-assignor.ts
const rangeAssignor = {
	name: "range",
	isCooperative: false,
	userData: () => null,
	assign
};
function assign(members, counts) {
	const assigned = new Map(members.map(({ memberId }) => [memberId, []]));
	for (const topic of wantedTopics(members, counts)) {
		const readers = inOrder$1(members.filter(({ topics }) => topics.includes(topic)));
		const count = counts.get(topic) ?? 0;
		const [share, larger] = [Math.floor(count / readers.length), count % readers.length];
		let next = 0;
		for (const [index, { memberId }] of readers.entries()) {
			const end = next + share + (index < larger ? 1 : 0);
			for (; next < end; next++) assigned.get(memberId)?.push({
				topic,
				partition: next
			});
		}
	}
	return assigned;
}
// packages/libraries/client/src/group/group-settings.ts
const ASSIGNORS = {
	range: asCustom(rangeAssignor),
	"cooperative-sticky": asCustom(cooperativeStickyAssignor)
};
const DEFAULT_ASSIGNORS = ["cooperative-sticky"];
const TIMEOUT_MS_MAX$1 = 2 ** 31 - 1;
function groupSettings(options) {
	const { group, topics, assignors = DEFAULT_ASSIGNORS, instanceId = "", autoOffsetReset = AUTO_OFFSET_RESET } = options;
	if (typeof group !== "string" || group === "") throw invalid$5("the name of a group must not be empty");
	if (!(topics instanceof RegExp || typeof topics === "function")) {
		checkList("topics", topics);
		if (topics.length === 0) throw invalid$5("a group member needs at least one topic");
		for (const topic of topics) checkTopicName(topic);
	}
	if (options.instanceId === "") throw invalid$5("instanceId must not be empty");
	const groupProtocol = options.groupProtocol ?? "classic";
	if (groupProtocol !== "classic" && groupProtocol !== "consumer") throw invalid$5(`groupProtocol must be classic or consumer, not ${String(groupProtocol)}`);
	for (const name of [
		"assignors",
		"sessionTimeoutMs",
		"heartbeatIntervalMs"
	]) if (groupProtocol === "consumer" && options[name] !== void 0) throw invalid$5(`${name} is a setting of the brokers with groupProtocol 'consumer': leave it out`);
	checkList("assignors", assignors);
	if (assignors.length === 0) throw invalid$5("assignors must not be empty");
	const ways = assignors.map(assignorOf);
	if (typeof autoOffsetReset === "object") checkTime("autoOffsetReset.durationMs", autoOffsetReset.durationMs, Infinity);
	const settings = {
		groupProtocol,
		groupId: group,
		topics,
		instanceId,
		leavesOnClose: options.leavesOnClose === true,
		assignors: ways,
		assignorsElse: options.assignors === void 0 ? [ASSIGNORS["cooperative-sticky"], ASSIGNORS.range] : [],
		isCooperative: ways.every(({ isCooperative }) => isCooperative),
		autoOffsetReset,
		autoCommit: options.autoCommit ?? true,
		autoCommitIntervalMs: options.autoCommitIntervalMs ?? 5e3,
		sessionTimeoutMs: options.sessionTimeoutMs ?? 45e3,
		heartbeatIntervalMs: options.heartbeatIntervalMs ?? 3e3,
		maxPollIntervalMs: options.maxPollIntervalMs ?? 3e5,
		metadataMaxAgeMs: options.metadataMaxAgeMs ?? 3e4,
		listener: options.listener ?? {}
	};
	for (const name of [
		"autoCommitIntervalMs",
		"sessionTimeoutMs",
		"maxPollIntervalMs",
		"metadataMaxAgeMs"
	]) checkTime(name, settings[name], TIMEOUT_MS_MAX$1);
	checkTime("heartbeatIntervalMs", settings.heartbeatIntervalMs, Math.floor(settings.sessionTimeoutMs / 3));
	return settings;
}
function assignorOf(wanted) {
	if (typeof wanted !== "object" || wanted === null) {
		const assignor = ASSIGNORS[wanted];
		if (assignor !== void 0) return assignor;
		throw invalid$5(`there is no assignor ${wanted}: choose from ${Object.keys(ASSIGNORS).join(", ")}`);
	}
	if (typeof wanted.name === "string" && wanted.name !== "" && typeof wanted.userData === "function" && typeof wanted.assign === "function") return wanted;
	throw invalid$5("an assignor needs a name, and the functions userData and assign");
}
function checkTime(name, timeMs, most) {
	if (Number.isSafeInteger(timeMs) && timeMs >= 1 && timeMs <= most) return;
	throw invalid$5(`${name} is in whole ms from 1${most === Infinity ? "" : `, at most ${most}`}, not ${timeMs}`);
}
function invalid$5(message) {
	return new MoldauError("INVALID_ARGUMENT", message);
}
// packages/libraries/client/src/tracing/tracing.ts
function tracedHandler(tracing, group, handler) {
	if (tracing === void 0) return handler;
	const { process } = tracing;
	return (message, ...more) => process.hasSubscribers ? process.tracePromise(async () => await handler(message, ...more), {
		group,
		message
	}) : handler(message, ...more);
}
// packages/libraries/client/src/consumer/assign-by-hand.ts
function checkAssignments(assignments) {
	checkList("assignments", assignments);
	if (assignments.length === 0) throw new MoldauError("INVALID_ARGUMENT", "assignments must not be empty");
	for (const [index, { topic, partition, from }] of assignments.entries()) {
		checkTopicName(topic);
		if (partition !== void 0) checkPartition(`assignments[${index}].partition`, partition);
		checkStart(from);
	}
}
async function assignByHand(metadata, assignments, options) {
	const { timeoutMs, missingMs, signal, onUnreadable } = options;
	const readers = /* @__PURE__ */ new Map();
	for (const { topic, partition, from } of assignments) {
		const partitionsMin = partition === void 0 ? Number.POSITIVE_INFINITY : partition + 1;
		const known = await metadata.awaitTopic(topic, {
			timeoutMs,
			missingMs,
			signal,
			partitionsMin
		});
		const all = Array.from({ length: known.partitionCount }, (_, index) => index);
		for (const each of partition === void 0 ? all : [partition]) {
			if (!all.includes(each)) throw new MoldauError("INVALID_ARGUMENT", `topic ${topic} has partitions 0 to ${known.partitionCount - 1}, not ${each}`, {
				topic,
				partition: each
			});
			const key = partitionKey({
				topic,
				partition: each
			});
			if (readers.has(key)) throw new MoldauError("INVALID_ARGUMENT", `partition ${each} of topic ${topic} is assigned twice`, {
				topic,
				partition: each
			});
			readers.set(key, new PartitionReader(topic, each, {
				start: from,
				onUnreadable
			}));
		}
	}
	return [...readers.values()];
}
// packages/libraries/client/src/consumer/awaited-fields.ts
var AwaitedFields = class {
	#read;
	#onReady;
	#results = /* @__PURE__ */ new WeakMap();
	constructor(read, onReady) {
		this.#read = read;
		this.#onReady = onReady;
	}
	take(reader, record) {
		const fields = this.#results.get(record) ?? this.#read(reader, record);
		this.#results.delete(record);
		if (!(fields instanceof Promise)) return fields;
		const { following, resume } = reader.suspend(99);
		const others = following.filter((each) => !this.#results.has(each));
		const reads = [this.#keep(record, fields), ...others.map((each) => this.#keep(each, this.#read(reader, each)))];
		const ready = () => {
			resume();
			this.#onReady();
		};
		Promise.all(reads).then(ready, ready);
	}
	async #keep(record, fields) {
		this.#results.set(record, await fields);
	}
};
// packages/libraries/client/src/producer/murmur2.ts
const SEED = 2538058380;
const MULTIPLIER = 1540483477;
const SHIFT = 24;
function murmur2(bytes) {
	const { length } = bytes;
	const view = new DataView(bytes.buffer, bytes.byteOffset, length);
	const bodyEnd = length - length % 4;
	let hash = SEED ^ length;
	for (let at = 0; at < bodyEnd; at += 4) {
		let word = Math.imul(view.getUint32(at, true), MULTIPLIER);
		word = Math.imul(word ^ word >>> SHIFT, MULTIPLIER);
		hash = Math.imul(hash, MULTIPLIER) ^ word;
	}
	if (bodyEnd < length) {
		for (let at = length - 1; at >= bodyEnd; at--) hash ^= view.getUint8(at) << 8 * (at - bodyEnd);
		hash = Math.imul(hash, MULTIPLIER);
	}
	hash = Math.imul(hash ^ hash >>> 13, MULTIPLIER);
	return (hash ^ hash >>> 15) >>> 0;
}
// packages/libraries/client/src/consumer/record-lanes.ts
var RecordLanes = class {
	#concurrency;
	#lanes = /* @__PURE__ */ new Map();
	#ready = [];
	#runningCount = 0;
	constructor(concurrency) {
		this.#concurrency = concurrency;
	}
	get runningCount() {
		return this.#runningCount;
	}
	has(lane) {
		return this.#lanes.has(lane);
	}
	get room() {
		return this.#concurrency - this.#runningCount - this.#ready.length;
	}
	add(lane, item) {
		const waiting = lane === void 0 ? void 0 : this.#lanes.get(lane);
		if (waiting !== void 0) {
			waiting.push(item);
			return;
		}
		if (lane !== void 0) this.#lanes.set(lane, []);
		this.#ready.push(item);
	}
	start() {
		if (this.#runningCount >= this.#concurrency) return void 0;
		const item = this.#ready.shift();
		if (item !== void 0) this.#runningCount++;
		return item;
	}
	ended(lane) {
		this.#runningCount--;
		if (lane === void 0) return;
		const next = this.#lanes.get(lane)?.shift();
		if (next === void 0) this.#lanes.delete(lane);
		else this.#ready.push(next);
	}
};
// packages/libraries/client/src/consumer/run-options.ts
function isExactlyOnce(options) {
	return options.delivery === "exactly-once";
}
const CONCURRENCY_MAX$1 = 1e4;
const DELIVERIES = [
	"at-least-once",
	"at-most-once",
	"exactly-once"
];
const RETRY_BACKOFF_MS_MAX = 3e4;
function retryWaitMs({ retryBackoffMs }, failedAttempts) {
	return Math.min(retryBackoffMs * 2 ** Math.min(failedAttempts - 1, 30), RETRY_BACKOFF_MS_MAX);
}
function runSettings(handler, options) {
	if (typeof handler !== "function") throw invalid$4(`the handler of a run must be a function, not ${kindOf(handler)}`);
	checkObject("options", options);
	const { delivery = "at-least-once", concurrency = 1, orderBy = "partition", signal } = options;
	const { retries = 0, retryBackoffMs = 100 } = options;
	if (!DELIVERIES.includes(delivery)) throw invalid$4(`delivery must be one of ${DELIVERIES.join(", ")}, not ${String(delivery)}`);
	if (orderBy !== "partition" && orderBy !== "key") throw invalid$4(`orderBy must be partition or key, not ${String(orderBy)}`);
	if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > CONCURRENCY_MAX$1) throw invalid$4(`concurrency must be a whole number from 1 to ${CONCURRENCY_MAX$1}, not ${concurrency}`);
	if (!(retries >= 0)) throw invalid$4(`retries must be at least 0, not ${retries}`);
	if (!(retryBackoffMs >= 0)) throw invalid$4(`retryBackoffMs must be at least 0, not ${retryBackoffMs}`);
	if (delivery === "at-most-once" && retries > 0) throw invalid$4("with delivery at-most-once a record is not handled again: leave out retries");
	if (isExactlyOnce(options) && !(options.producer instanceof Object)) throw invalid$4("with delivery exactly-once the option producer is required: a producer with a transactionalId");
	return {
		delivery,
		concurrency,
		orderBy,
		retries,
		retryBackoffMs,
		...signal && { signal }
	};
}
function invalid$4(message) {
	return new MoldauError("INVALID_ARGUMENT", message);
}
// packages/libraries/client/src/consumer/record-run.ts
const TAKEN_MAX = 1e3;
const TRANSACTION_MS = 100;
const RECORDS_PER_TURN = 200;
var RecordRun = class {
	#parts;
	#settings;
	#handler;
	#lanes;
	#ending;
	#held;
	#heldSinceMs = Infinity;
	#busy = /* @__PURE__ */ new Map();
	#failure;
	constructor(parts, settings, handler) {
		this.#parts = parts;
		this.#settings = settings;
		this.#handler = handler;
		this.#lanes = new RecordLanes(settings.concurrency);
		const isTransaction = settings.delivery === "exactly-once";
		this.#held = isTransaction ? [] : void 0;
		this.#ending = new Ending(isTransaction ? void 0 : settings.signal, parts.ending);
		this.#ending.addEventListener("abort", parts.wake);
	}
	async run() {
		try {
			await this.#takeAll();
		} catch (error) {
			this.#fail(error);
		}
		for (this.#start(); this.#lanes.runningCount > 0; this.#start()) await this.#parts.nextEvent();
		this.#ending.unlink();
		const { readers, membership } = this.#parts;
		readers.rewindTaken();
		await membership?.autoCommit();
		if (this.#failure !== void 0) throw this.#failure.error;
	}
	async runTransaction() {
		const { signal } = this.#settings;
		const { wake, nextEvent } = this.#parts;
		signal?.addEventListener("abort", wake);
		try {
			await this.#takeAll();
		} catch (error) {
			this.#fail(error);
		}
		for (this.#start(); this.#lanes.runningCount > 0; this.#start()) await nextEvent();
		signal?.removeEventListener("abort", wake);
		this.#ending.unlink();
		if (this.#failure !== void 0) throw this.#failure.error;
		throwIfAborted(this.#parts.ending);
		return this.#held?.length ?? 0;
	}
	release(isCommitted) {
		const { readers, membership } = this.#parts;
		for (const record of this.#held ?? []) {
			record.isProcessed = isCommitted;
			record.isBusy = false;
		}
		if (isCommitted) for (const reader of new Set(this.#held?.map((record) => record.reader))) readers.settled(reader);
		else if (membership?.commits.isInDoubt !== true) readers.rewindTaken();
		membership?.polled();
	}
	#isFull(nowMs) {
		if (this.#held === void 0) return false;
		return this.#settings.signal?.aborted === true || nowMs >= this.#heldSinceMs + TRANSACTION_MS;
	}
	async #takeAll() {
		const { clock } = this.#parts.ports;
		let count = 0;
		while (!this.#ending.aborted && !this.#isFull(clock.nowMs())) {
			const event = this.#parts.nextEvent();
			const taken = this.#takeSome();
			if (taken.length > 0 && this.#settings.delivery === "at-most-once") await this.#commitFirst(taken);
			this.#start();
			if (taken.length === 0 && this.#heldSinceMs < Infinity && this.#lanes.runningCount === 0) return;
			if (taken.length === 0) await event;
			count += taken.length;
			if (count < RECORDS_PER_TURN) continue;
			count = 0;
			await this.#endOfTurn();
		}
	}
	#takeSome() {
		const records = [];
		const { readers, take } = this.#parts;
		const isWanted = (reader) => readers.takenCount(reader) < TAKEN_MAX && (this.#settings.orderBy === "key" || !this.#lanes.has(partitionKey(reader)));
		while (this.#lanes.room > 0) {
			const taken = take(isWanted);
			if (taken === void 0) break;
			const lane = this.#laneOf(taken);
			this.#lanes.add(lane, {
				...taken,
				lane
			});
			records.push(taken.record);
			if (this.#held === void 0) continue;
			taken.record.isBusy = true;
			this.#held.push(taken.record);
			this.#heldSinceMs = Math.min(this.#heldSinceMs, this.#parts.ports.clock.nowMs());
		}
		return records;
	}
	#laneOf({ record: { reader }, key }) {
		if (this.#settings.orderBy === "partition") return partitionKey(reader);
		return key === null ? void 0 : `${partitionKey(reader)} ${murmur2(key)}`;
	}
	async #commitFirst(records) {
		const { readers, membership } = this.#parts;
		for (const record of records) {
			record.isProcessed = true;
			record.isBusy = true;
		}
		try {
			await membership?.commitProcessed(this.#parts.ending);
		} catch (error) {
			for (const record of records) {
				record.isProcessed = false;
				record.isBusy = false;
			}
			for (const reader of new Set(records.map((record) => record.reader))) readers.rewind(reader);
			membership?.polled(this.#busySinceMs);
			if (!isLoss(error)) throw error;
		}
	}
	#start() {
		for (let job = this.#lanes.start(); job !== void 0; job = this.#lanes.start()) if (this.#mayHandle(job.record)) this.#handle(job).catch((error) => this.#fail(error));
		else this.#lanes.ended(job.lane);
		this.#parts.membership?.polled(this.#busySinceMs);
	}
	#mayHandle({ isProcessed, isDropped, reader }) {
		if (isProcessed) return true;
		return !(this.#ending.aborted || isDropped || reader.withheld && this.#held === void 0);
	}
	async #handle({ message, record, lane }) {
		const { ports, readers, membership, wake } = this.#parts;
		const retries = this.#held === void 0 ? this.#settings.retries : 0;
		for (let attempts = 1; this.#mayHandle(record); attempts++) {
			record.isBusy = true;
			this.#busy.set(record, ports.clock.nowMs());
			const failure = await this.#attempt(message);
			this.#busy.delete(record);
			record.isBusy = this.#held !== void 0;
			if (failure === void 0) {
				record.isProcessed = true;
				break;
			}
			const { topic, partition, offset } = message;
			if (this.#held === void 0 && isLoss(failure.error) && !readers.has(record.reader)) {
				ports.logger.warn("consumer.handler_failed", {
					topic,
					partition,
					offset: Number(offset),
					err: failure.error
				});
				break;
			}
			if (attempts > retries) {
				this.#fail(failure.error);
				break;
			}
			const waitMs = retryWaitMs(this.#settings, attempts);
			const fields = {
				topic,
				partition,
				offset: Number(offset),
				attempts,
				waitMs,
				err: failure.error
			};
			ports.logger.warn("consumer.handler_failed", fields);
			membership?.polled(this.#busySinceMs);
			await delay(ports.timers, waitMs, this.#ending).catch(() => void 0);
		}
		readers.settled(record.reader);
		this.#lanes.ended(lane);
		membership?.polled(this.#busySinceMs);
		wake();
	}
	async #attempt(message) {
		try {
			await this.#handler(message);
			return;
		} catch (error) {
			return { error };
		}
	}
	get #busySinceMs() {
		const [sinceMs = Infinity] = this.#busy.values();
		return sinceMs;
	}
	#fail(error) {
		this.#failure ??= { error };
		this.#ending.end(new MoldauError("CLOSED", "the run has failed"));
	}
	#endOfTurn() {
		const { promise, resolve } = deferred();
		this.#parts.ports.timers.endOfTurn(() => resolve());
		return promise;
	}
};
function isLoss(error) {
	return error instanceof MoldauError && (error.code === "ILLEGAL_GENERATION" || error.code === "UNKNOWN_MEMBER_ID");
}
// packages/libraries/client/src/consumer/exactly-once.ts
async function runInTransactions(parts, settings, of) {
	const { ports } = parts;
	let failures = 0;
	while (await parts.recover()) {
		const failure = await runTransaction(parts, settings, of);
		if (failure === void 0) {
			failures = 0;
			continue;
		}
		const { error, isHandled } = failure;
		if (isHandled && error instanceof MoldauError && error.code === "OUTCOME_UNKNOWN") {
			ports.logger.warn("consumer.commit_unanswered", { err: error });
			await of.producer.transaction(() => void 0);
			continue;
		}
		if (!(isHandled && isLoss(error))) failures++;
		if (parts.ending.aborted || failures > settings.retries) throw error;
		const waitMs = retryWaitMs(settings, Math.max(failures, 1));
		ports.logger.warn("consumer.transaction_failed", {
			attempts: failures,
			waitMs,
			err: error
		});
		const ending = new Ending(settings.signal, parts.ending);
		await delay(ports.timers, waitMs, ending).catch(() => void 0);
		ending.unlink();
	}
}
async function runTransaction(parts, settings, of) {
	let run;
	let isHandled = false;
	try {
		await of.producer.transaction(async (transaction) => {
			run = new RecordRun(parts, settings, (message) => of.handler(message, transaction));
			const count = await run.runTransaction();
			isHandled = true;
			if (count > 0) await transaction.commitOffsets(of.consumer);
		});
		run?.release(true);
		return;
	} catch (error) {
		run?.release(false);
		return {
			error,
			isHandled
		};
	}
}
// packages/libraries/client/src/consumer/fetch-stream.ts
var FetchStream = class {
	#timers;
	#onClose;
	#stream;
	#subscriptions = /* @__PURE__ */ new Map();
	#numbers = new WrappingNumbers();
	#subscribe = [];
	#unsubscribe = [];
	#credit = /* @__PURE__ */ new Map();
	#flushing = false;
	#closed = false;
	constructor(timers, channel, onClose) {
		this.#timers = timers;
		this.#onClose = onClose;
		this.#stream = channel.open(ApiService.fetch, {
			onMessage: (response) => {
				for (const push of response.pushes) this.#subscriptions.get(push.subscription)?.onPush(push);
			},
			onReady: () => this.#flushSoon(),
			onClose: (reason) => this.#closedBy(reason)
		});
	}
	subscribe(wanted, events) {
		assert(!this.#closed, "a subscription needs an open stream");
		const subscription = this.#numbers.next(this.#subscriptions);
		this.#subscriptions.set(subscription, events);
		this.#subscribe.push({
			...wanted,
			subscription
		});
		this.#flushSoon();
		return subscription;
	}
	unsubscribe(subscription) {
		if (!this.#subscriptions.delete(subscription) || this.#closed) return;
		this.#credit.delete(subscription);
		this.#unsubscribe.push(subscription);
		this.#flushSoon();
	}
	grant(subscription, creditBytes) {
		if (!this.#subscriptions.has(subscription)) return;
		this.#credit.set(subscription, (this.#credit.get(subscription) ?? 0) + creditBytes);
		this.#flushSoon();
	}
	close() {
		if (this.#closed) return;
		this.#subscriptions.clear();
		this.#stream.close();
	}
	#flushSoon() {
		if (this.#flushing) return;
		this.#flushing = true;
		this.#timers.endOfTurn(() => {
			this.#flushing = false;
			if (!this.#closed && this.#stream.ready()) this.#flush();
		});
	}
	#flush() {
		const credit = [...this.#credit].map(([subscription, creditBytes]) => ({
			subscription,
			creditBytes
		}));
		const request = {
			subscribe: this.#subscribe,
			unsubscribe: this.#unsubscribe,
			credit
		};
		this.#subscribe = [];
		this.#unsubscribe = [];
		this.#credit.clear();
		if (request.subscribe.length + request.unsubscribe.length + credit.length > 0) this.#stream.send(request);
	}
	#closedBy(reason) {
		this.#closed = true;
		const orphans = [...this.#subscriptions.values()];
		this.#subscriptions.clear();
		this.#onClose();
		for (const events of orphans) events.onClose(reason);
	}
};
// packages/libraries/client/src/consumer/fetcher.ts
const CORRUPT_ATTEMPTS_MAX = 3;
const SILENCE_MS = 5e3;
const LOOKUP_TIMEOUT_MS = 1e4;
const FOLLOWER_GRACE_MS = 1e3;
const LEADER_ONLY_MS = 3e4;
var Fetcher = class {
	#source;
	#options;
	#onArrival;
	#lanes = /* @__PURE__ */ new Map();
	#streams = /* @__PURE__ */ new Map();
	#unsubscribe;
	#working = false;
	#wakeTimer;
	#wakeAtMs = Infinity;
	#ended = false;
	constructor(source, options, onArrival) {
		this.#source = source;
		this.#options = options;
		this.#onArrival = onArrival;
		this.#unsubscribe = source.metadata.onChange(() => this.#workSoon());
	}
	add(readers) {
		for (const reader of readers) this.#lanes.set(reader, {
			reader,
			phase: "idle",
			stream: void 0,
			subscription: 0,
			creditBytes: 0,
			leader: void 0,
			follower: void 0,
			leaderOnlyUntilMs: void 0,
			expectedEnd: -1,
			generation: 0,
			failedAttempts: 0,
			corruptCount: 0,
			retryAtMs: 0,
			heardMs: 0,
			missedMs: void 0
		});
		this.#workSoon();
	}
	remove(readers) {
		for (const reader of readers) {
			const lane = this.#lanes.get(reader);
			if (lane !== void 0) this.#leave(lane);
			this.#lanes.delete(reader);
		}
	}
	restart(reader) {
		const lane = this.#lanes.get(reader);
		if (lane === void 0) return;
		this.#leave(lane);
		lane.failedAttempts = 0;
		lane.retryAtMs = 0;
		lane.missedMs = void 0;
	}
	grant(reader, bytes) {
		const lane = this.#lanes.get(reader);
		if (bytes <= 0 || lane?.phase !== "subscribed") return;
		if (lane.follower !== void 0) this.#heard(lane);
		lane.creditBytes -= bytes;
		const moreBytes = Math.max(this.#shareBytes - lane.creditBytes, 0);
		lane.creditBytes += moreBytes;
		if (moreBytes > 0) lane.stream?.grant(lane.subscription, moreBytes);
	}
	get #shareBytes() {
		return Math.max(Math.floor(this.#options.prefetchBytes / this.#lanes.size), PARTITION_CREDIT_BYTES_MIN);
	}
	end() {
		this.#ended = true;
		this.#unsubscribe();
		this.#wakeTimer?.cancel();
		for (const stream of this.#streams.values()) stream.close();
		this.#streams.clear();
	}
	#leave(lane) {
		if (lane.phase === "subscribed") lane.stream?.unsubscribe(lane.subscription);
		lane.generation++;
		lane.phase = "idle";
		lane.stream = void 0;
		lane.follower = void 0;
		lane.expectedEnd = -1;
		this.#workSoon();
	}
	#workSoon() {
		if (this.#working || this.#ended) return;
		this.#working = true;
		this.#source.ports.timers.endOfTurn(() => {
			this.#working = false;
			if (!this.#ended) this.#work();
		});
	}
	#work() {
		const nowMs = this.#source.ports.clock.nowMs();
		const lookups = [];
		const silent = [];
		for (const lane of this.#lanes.values()) {
			if (lane.phase === "subscribed") this.#checkSubscription(lane, nowMs, silent);
			if (lane.phase !== "idle" || lane.reader.failure !== void 0) continue;
			if (nowMs < lane.retryAtMs) this.#wake(lane.retryAtMs);
			else if (this.#source.metadata.topic(lane.reader.topic) === void 0) this.#awaitTopic(lane, nowMs);
			else if (lane.reader.start === void 0) this.#subscribe(lane, nowMs);
			else if (typeof lane.reader.start === "bigint") {
				lane.reader.startAt(Number(lane.reader.start));
				this.#subscribe(lane, nowMs);
			} else lookups.push(lane);
		}
		if (lookups.length > 0) this.#lookUp(lookups);
		if (silent.length > 0) this.#askForEnds(silent);
	}
	#awaitTopic(lane, nowMs) {
		const { topicTimeoutMs } = this.#options;
		lane.missedMs ??= nowMs;
		const gone = this.#source.metadata.gone(lane.reader.topic, topicTimeoutMs);
		if (gone === void 0 || nowMs - lane.missedMs < topicTimeoutMs) this.#retry(lane, true);
		else this.#fail(lane, gone);
	}
	#checkSubscription(lane, nowMs, silent) {
		const { metadata } = this.#source;
		const leader = metadata.leader(lane.reader.topic, lane.reader.partition);
		if (leader !== void 0 && lane.leader !== void 0 && leader.leaderEpoch > lane.leader.leaderEpoch) {
			this.#leave(lane);
			return;
		}
		if (lane.leaderOnlyUntilMs !== void 0 && nowMs >= lane.leaderOnlyUntilMs) {
			lane.leaderOnlyUntilMs = void 0;
			this.#leave(lane);
			return;
		}
		if (nowMs - lane.heardMs >= SILENCE_MS) {
			if (lane.reader.receiveOffset < lane.expectedEnd) {
				this.#avoidFollower(lane, "it does not send the records that the leader has");
				return;
			}
			lane.heardMs = nowMs;
			metadata.refreshSoon();
			if (lane.follower !== void 0 && !lane.reader.hasWaiting) silent.push(lane);
		}
		this.#wake(lane.heardMs + SILENCE_MS);
	}
	#askForEnds(lanes) {
		const { ports } = this.#source;
		const asked = lanes.map((lane) => ({
			lane,
			generation: lane.generation,
			heardMs: lane.heardMs
		}));
		const queries = lanes.map(({ reader: { topic, partition } }) => ({
			topic,
			partition,
			timestamp: -1
		}));
		const still = ({ lane, generation, heardMs }) => lane.generation === generation && lane.heardMs === heardMs && !this.#ended;
		listOffsets$1(this.#source, queries, {
			timeoutMs: SILENCE_MS,
			isolation: this.#options.isolation
		}).then((ends) => {
			for (const [index, each] of asked.entries()) {
				const endOffset = ends[index]?.offset ?? -1;
				if (!still(each) || endOffset <= each.lane.reader.receiveOffset) continue;
				each.lane.expectedEnd = endOffset;
				each.lane.heardMs = ports.clock.nowMs() - SILENCE_MS + FOLLOWER_GRACE_MS;
				this.#workSoon();
			}
		}, (error) => ports.logger.debug("consumer.end_lookup_failed", { err: error }));
	}
	#heard(lane) {
		lane.heardMs = this.#source.ports.clock.nowMs();
		lane.expectedEnd = -1;
	}
	#subscribe(lane, nowMs) {
		const { metadata } = this.#source;
		const { reader } = lane;
		const leader = metadata.leader(reader.topic, reader.partition);
		const topic = metadata.topic(reader.topic);
		if (leader === void 0 || topic === void 0) {
			this.#retry(lane, true);
			return;
		}
		const stream = this.#stream(lane.follower ?? leader.address);
		const { generation } = lane;
		const wanted = {
			topicId: topic.topicId,
			partition: reader.partition,
			offset: reader.receiveOffset,
			leaderEpoch: leader.leaderEpoch,
			lastFetchedEpoch: reader.receiveEpoch,
			creditBytes: Math.max(this.#shareBytes - reader.waitingBytes, 0),
			readCommitted: this.#options.isolation === "read-committed",
			rack: lane.leaderOnlyUntilMs === void 0 ? this.#options.rack : ""
		};
		lane.creditBytes = wanted.creditBytes + reader.waitingBytes;
		lane.phase = "subscribed";
		lane.missedMs = void 0;
		lane.leader = leader;
		lane.stream = stream;
		lane.heardMs = nowMs;
		lane.subscription = stream.subscribe(wanted, {
			onPush: (push) => lane.generation === generation && this.#onPush(lane, push),
			onClose: (reason) => lane.generation === generation && this.#onStreamLost(lane, reason)
		});
		this.#wake(nowMs + SILENCE_MS);
	}
	#onPush(lane, push) {
		if (lane.follower === void 0 || push.records.length > 0) this.#heard(lane);
		const isRefused = push.diverging !== void 0 || push.errorCode !== 0;
		if (push.readReplica !== void 0) this.#onRedirected(lane, push.readReplica);
		else if (isRefused && lane.follower !== void 0) this.#onFollowerRefused(lane, push);
		else if (push.diverging !== void 0) this.#onDiverging(lane, push.diverging);
		else if (push.errorCode !== 0) this.#onRefused(lane, push);
		else this.#onRecords(lane, push);
	}
	#onRedirected(lane, { brokerId, grpcAddress }) {
		const { topic, partition } = lane.reader;
		if (lane.follower !== void 0 || grpcAddress === "") {
			this.#source.metadata.lookAgain(topic);
			this.#avoidFollower(lane, "the metadata is outdated");
			return;
		}
		this.#source.ports.logger.debug("consumer.reads_from_follower", {
			topic,
			partition,
			brokerId
		});
		this.#leave(lane);
		lane.follower = grpcAddress;
	}
	#onFollowerRefused(lane, { currentLeader, errorCode }) {
		const { topic, partition } = lane.reader;
		if (this.#source.metadata.learnLeader(topic, partition, currentLeader)) this.#leave(lane);
		else this.#avoidFollower(lane, `it has refused with error ${errorCode}`);
	}
	#avoidFollower(lane, reason) {
		const { clock, logger } = this.#source.ports;
		const { topic, partition } = lane.reader;
		logger.info("consumer.reads_from_leader", {
			topic,
			partition,
			follower: lane.follower ?? "",
			reason
		});
		this.#leave(lane);
		lane.leaderOnlyUntilMs = clock.nowMs() + LEADER_ONLY_MS;
	}
	#onRecords(lane, push) {
		const { reader } = lane;
		const endOffset = push.lastStableOffset > 0 ? push.lastStableOffset : push.highWatermark;
		reader.highWatermark = Math.max(reader.highWatermark, endOffset);
		reader.logStartOffset = Math.max(reader.logStartOffset, push.logStartOffset);
		if (push.records.length === 0) return;
		const waitingBefore = reader.waitingBytes;
		if (reader.receive(push.records, this.#source.ports.checksum, push.abortedTransactions) === "corrupt") {
			if (lane.follower === void 0) this.#onCorrupt(lane, push);
			else this.#avoidFollower(lane, "it has sent a corrupt batch");
			return;
		}
		lane.failedAttempts = 0;
		lane.corruptCount = 0;
		this.grant(reader, push.records.length - (reader.waitingBytes - waitingBefore));
		this.#onArrival();
	}
	#onDiverging(lane, { epoch, endOffset }) {
		const { topic, partition, position } = lane.reader;
		switch (lane.reader.diverged(epoch, endOffset)) {
			case "truncated": {
				const message = `the log lost records before offset ${position} that were delivered: the new leader has the same records up to offset ${Math.min(endOffset, position)} at most; seek to continue`;
				this.#fail(lane, new MoldauError("LOG_TRUNCATED", message, {
					topic,
					partition
				}));
				return;
			}
			case "unchecked": this.#source.ports.logger.warn("consumer.truncation_unchecked", {
				topic,
				partition,
				offset: position
			});
		}
		this.#retry(lane, false);
	}
	#onRefused(lane, push) {
		const { metadata } = this.#source;
		const { topic, partition } = lane.reader;
		const isFinal = errorCodeFromNumber(push.errorCode) === "CORRUPT_MESSAGE";
		const error = errorFromWire(push.errorCode, push.message, {
			topic,
			partition,
			...isFinal && { retriable: false }
		});
		if (errorCodeFromNumber(push.errorCode) === "OFFSET_OUT_OF_RANGE") this.#onOutOfRange(lane, error);
		else if (!error.retriable) this.#fail(lane, error);
		else if (metadata.learnLeader(topic, partition, push.currentLeader)) this.#leave(lane);
		else this.#retry(lane, true);
	}
	#onOutOfRange(lane, error) {
		const { reader } = lane;
		const { onOffsetOutOfRange } = this.#options;
		if (onOffsetOutOfRange === "none") {
			this.#fail(lane, error);
			return;
		}
		const start = startAfterReset(onOffsetOutOfRange, this.#source.ports.clock.wallMs());
		this.#source.ports.logger.warn("consumer.offset_reset", {
			topic: reader.topic,
			partition: reader.partition,
			offset: reader.receiveOffset,
			to: typeof start === "object" ? start.timestamp : start
		});
		reader.start = start;
		this.#retry(lane, false);
	}
	#onCorrupt(lane, push) {
		const { reader } = lane;
		const { topic, partition, receiveOffset } = reader;
		lane.corruptCount++;
		this.#source.ports.logger.warn("consumer.corrupt_batch", {
			topic,
			partition,
			offset: receiveOffset
		});
		if (lane.corruptCount >= CORRUPT_ATTEMPTS_MAX) {
			const skipped = this.#options.onCorrupt === "skip" && reader.skipCorrupt(push.records);
			const message = `a batch at or after offset ${receiveOffset} is corrupt in the broker's log, also after ${lane.corruptCount} reads: seek past it, or set onBadRecord to 'skip'`;
			if (!skipped) {
				this.#fail(lane, new MoldauError("CORRUPT_MESSAGE", message, {
					topic,
					partition,
					retriable: false
				}));
				return;
			}
			lane.corruptCount = 0;
		}
		this.#retry(lane, true);
	}
	#onStreamLost(lane, reason) {
		const { topic, partition } = lane.reader;
		const error = errorFromCall(new RpcError(reason), {
			topic,
			partition
		});
		const isFinal = reason.code === "unimplemented" || reason.code === "unauthenticated";
		if (lane.follower !== void 0) this.#avoidFollower(lane, reason.message);
		else if (isFinal && error instanceof MoldauError) this.#fail(lane, error);
		else this.#retry(lane, true);
	}
	#fail(lane, error) {
		lane.reader.failure = error;
		this.#leave(lane);
		this.#onArrival();
	}
	#retry(lane, refresh) {
		const { ports, metadata } = this.#source;
		this.#leave(lane);
		lane.failedAttempts++;
		const waitMs = backoffMs(ports.random, lane.failedAttempts);
		lane.retryAtMs = ports.clock.nowMs() + waitMs;
		const { topic, partition } = lane.reader;
		ports.logger.debug("consumer.retries", {
			topic,
			partition,
			attempts: lane.failedAttempts,
			waitMs
		});
		if (refresh) metadata.lookAgain(lane.reader.topic);
	}
	#lookUp(lanes) {
		const generations = new Map(lanes.map((lane) => [lane, lane.generation]));
		for (const lane of lanes) lane.phase = "lookingUp";
		const still = (lane) => lane.generation === generations.get(lane) && !this.#ended;
		this.#find(lanes).then((offsets) => {
			for (const [index, lane] of lanes.entries()) {
				const offset = offsets[index];
				if (!still(lane) || offset === void 0) continue;
				lane.reader.startAt(offset);
				lane.failedAttempts = 0;
				this.#leave(lane);
			}
		}, (error) => {
			const failure = error instanceof MoldauError ? error : new MoldauError("UNKNOWN_SERVER_ERROR", `the start offsets could not be found: ${String(error)}`, { cause: error });
			for (const lane of lanes.filter(still)) if (failure.retriable || failure.code === "UNKNOWN_TOPIC_OR_PARTITION") this.#retry(lane, true);
			else this.#fail(lane, failure);
		});
	}
	async #find(lanes) {
		const options = {
			timeoutMs: LOOKUP_TIMEOUT_MS,
			isolation: this.#options.isolation
		};
		const query = ({ reader: { topic, partition } }, timestamp) => ({
			topic,
			partition,
			timestamp
		});
		const found = await listOffsets$1(this.#source, lanes.map((lane) => query(lane, timestampOf(lane.reader.start))), options);
		const late = lanes.filter((_, index) => (found[index]?.offset ?? -1) < 0);
		if (late.length === 0) return found.map(({ offset }) => offset);
		const ends = await listOffsets$1(this.#source, late.map((lane) => query(lane, -1)), options);
		return found.map(({ offset }, index) => {
			const lane = lanes[index];
			return offset >= 0 || lane === void 0 ? offset : ends[late.indexOf(lane)]?.offset ?? 0;
		});
	}
	#stream(address) {
		const open = this.#streams.get(address);
		if (open !== void 0) return open;
		const { ports, connections } = this.#source;
		const stream = new FetchStream(ports.timers, connections.channel(address), () => {
			if (this.#streams.get(address) === stream) this.#streams.delete(address);
		});
		this.#streams.set(address, stream);
		return stream;
	}
	#wake(atMs) {
		if (atMs >= this.#wakeAtMs) return;
		this.#wakeTimer?.cancel();
		this.#wakeAtMs = atMs;
		this.#wakeTimer = this.#source.ports.timers.after(Math.max(atMs - this.#source.ports.clock.nowMs(), 0), () => {
			this.#wakeAtMs = Infinity;
			this.#workSoon();
		});
	}
};
function timestampOf(start) {
	if (start === "earliest") return -2;
	return typeof start === "object" ? start.timestamp : -1;
}
// packages/libraries/client/src/consumer/message-decoder.ts
function decodeMessage({ key: keys, value: values, onBadRecord }, from, record, fields) {
	if (fields instanceof MoldauError) return badMessage(onBadRecord, from, record, fields);
	const { topic, partition } = from;
	const { key, value, headers } = record;
	const offset = BigInt(record.offset);
	const timestamp = record.timestampMs;
	if (fields !== void 0) return {
		topic,
		partition,
		offset,
		timestamp,
		key: fields.key,
		value: fields.value,
		headers
	};
	try {
		return {
			topic,
			partition,
			offset,
			timestamp,
			key: key === null ? null : keys.decode(key),
			value: value === null ? null : values.decode(value),
			headers
		};
	} catch (cause) {
		return badMessage(onBadRecord, from, record, new MoldauError("BAD_RECORD", `a codec rejected the record at offset ${record.offset} of ${topic}/${partition}: ${String(cause)}`, {
			topic,
			partition,
			cause
		}));
	}
}
function badMessage(onBadRecord, { topic, partition }, { key, value, headers, offset, timestampMs: timestamp }, error) {
	switch (onBadRecord) {
		case "fail": throw error;
		case "skip": return;
		case "raw": {
			const bad = {
				error,
				key,
				value
			};
			return {
				topic,
				partition,
				offset: BigInt(offset),
				timestamp,
				key: null,
				value: null,
				headers,
				bad
			};
		}
	}
}
// packages/libraries/client/src/consumer/taken-records.ts
var TakenRecords = class {
	#records = [];
	get count() {
		return this.#records.length;
	}
	get place() {
		return this.#records.find(({ isProcessed }) => !isProcessed)?.before;
	}
	get isBusy() {
		return this.#records.some(({ isBusy }) => isBusy);
	}
	add(record) {
		this.#records.push(record);
	}
	trim() {
		for (let first = this.#records[0]; first?.isProcessed && !first.isBusy; first = this.#records[0]) this.#records.shift();
	}
	drop() {
		for (const record of this.#records) record.isDropped = true;
	}
	processedUpTo({ offset }) {
		for (const record of this.#records) if (record.before.offset < offset) record.isProcessed = true;
		this.trim();
	}
};
// packages/libraries/client/src/consumer/uncommitted-records.ts
var UncommittedRecords = class {
	#spans = /* @__PURE__ */ new Map();
	#orphans = /* @__PURE__ */ new Map();
	get orphans() {
		return [...this.#orphans.values()].filter(({ isStaged }) => !isStaged);
	}
	has(reader) {
		return this.#spans.has(reader);
	}
	handedOut(reader, offset, leaderEpoch) {
		const span = this.#spans.get(reader);
		if (span?.start === void 0) {
			this.#spans.set(reader, {
				start: {
					offset,
					leaderEpoch
				},
				end: reader.position,
				isStaged: false
			});
			this.#resumed(reader);
		} else {
			span.end = reader.position;
			span.isStaged = false;
		}
	}
	sought(reader) {
		const span = this.#spans.get(reader);
		if (span !== void 0) span.start = void 0;
		this.#resumed(reader);
	}
	removed(reader) {
		const span = this.#spans.get(reader);
		if (span === void 0) return;
		this.#spans.delete(reader);
		const { topic, partition } = reader;
		const key = partitionKey(reader);
		const isStaged = span.isStaged && this.#orphans.get(key)?.isStaged !== false;
		this.#orphans.set(key, {
			topic,
			partition,
			isResumed: false,
			isStaged
		});
	}
	staged(reader, place) {
		const span = this.#spans.get(reader);
		if (span !== void 0) span.isStaged = isCovered(span, place);
	}
	transactionEnded(isCommitted) {
		for (const span of this.#spans.values()) span.isStaged = false;
		for (const [key, orphans] of this.#orphans) {
			if (isCommitted && orphans.isStaged) this.#orphans.delete(key);
			orphans.isStaged = false;
		}
	}
	committed(reader, place) {
		const span = this.#spans.get(reader);
		if (span === void 0) return;
		if (isCovered(span, place)) this.#spans.delete(reader);
		else if (place.offset > (span.start?.offset ?? Infinity)) span.start = place;
	}
	forgetOrphans() {
		this.#orphans.clear();
	}
	clear() {
		const starts = /* @__PURE__ */ new Map();
		for (const [reader, { start }] of this.#spans) if (start !== void 0) starts.set(reader, start);
		this.#spans.clear();
		this.#orphans.clear();
		return starts;
	}
	#resumed(reader) {
		const orphans = this.#orphans.size > 0 ? this.#orphans.get(partitionKey(reader)) : void 0;
		if (orphans !== void 0) orphans.isResumed = true;
	}
};
function isCovered({ start, end }, { offset }) {
	return start === void 0 || offset >= end;
}
// packages/libraries/client/src/consumer/reader-set.ts
var ReaderSet = class {
	uncommitted = new UncommittedRecords();
	#fetcher;
	#prepare;
	#readers = [];
	#turn = 0;
	#hand;
	#handOffset = 0;
	#handEpoch = -1;
	#taken = /* @__PURE__ */ new Map();
	#dropped = [];
	#isHandLost = false;
	constructor(fetcher, prepare) {
		this.#fetcher = fetcher;
		this.#prepare = prepare;
	}
	get all() {
		return this.#readers;
	}
	get current() {
		return this.#readers[this.#turn];
	}
	isInHand(reader) {
		if (this.#hand === reader || this.#taken.get(reader)?.isBusy === true) return true;
		return this.#dropped.some((each) => each.reader === reader && each.taken.isBusy);
	}
	get lostInHand() {
		const ofRun = this.#dropped.filter(({ reader, taken }) => taken.isBusy && !this.has(reader)).map(({ reader }) => {
			const isResumed = [...this.#taken.keys()].some((each) => partitionKey(each) === partitionKey(reader));
			return {
				topic: reader.topic,
				partition: reader.partition,
				isResumed
			};
		});
		return this.#isHandLost ? [...ofRun, ...this.uncommitted.orphans] : ofRun;
	}
	get hasTaken() {
		return this.#taken.size > 0;
	}
	find({ topic, partition }) {
		return this.#readers.find((each) => each.topic === topic && each.partition === partition);
	}
	has(reader) {
		return this.#readers.includes(reader);
	}
	add(readers) {
		this.#readers = [...this.#readers, ...readers];
		this.#fetcher.add(readers);
	}
	remove(readers) {
		const gone = new Set(readers);
		this.#readers = this.#readers.filter((each) => !gone.has(each));
		this.#fetcher.remove(readers);
		this.#turn = 0;
		if (this.#hand !== void 0 && gone.has(this.#hand)) {
			this.#hand = void 0;
			this.#isHandLost = true;
		}
		for (const reader of readers) {
			this.#drop(reader);
			this.uncommitted.removed(reader);
		}
	}
	restart(reader) {
		if (this.#hand === reader) this.#hand = void 0;
		this.#drop(reader);
		this.uncommitted.sought(reader);
		this.#fetcher.restart(reader);
	}
	rewind(reader) {
		const place = this.#taken.get(reader)?.place;
		if (place !== void 0) this.#moveTo(reader, place);
	}
	rewindTaken() {
		for (const reader of [...this.#taken.keys()]) this.rewind(reader);
		this.#taken.clear();
		this.#dropped = [];
	}
	rewindUncommitted() {
		for (const [reader, place] of this.uncommitted.clear()) this.#moveTo(reader, place);
	}
	grant(reader, bytes) {
		this.#fetcher.grant(reader, bytes);
	}
	turnToWaiting(isWanted = () => true) {
		for (let step = 1; step <= this.#readers.length; step++) {
			const turn = (this.#turn + step) % this.#readers.length;
			const reader = this.#readers[turn];
			if (reader === void 0 || reader.isHeld || !reader.hasWaiting || !isWanted(reader)) continue;
			this.#prepare(reader);
			if (!reader.isReady) continue;
			this.#turn = turn;
			return true;
		}
		return false;
	}
	handOut(reader, offset, leaderEpoch) {
		this.#hand = reader;
		this.#handOffset = offset;
		this.#handEpoch = leaderEpoch;
		this.uncommitted.handedOut(reader, offset, leaderEpoch);
	}
	processedUpTo(reader, place) {
		if (this.#hand === reader) {
			this.#handOffset = place.offset;
			this.#handEpoch = place.leaderEpoch;
		}
		this.#taken.get(reader)?.processedUpTo(place);
	}
	takeBack() {
		this.#hand = void 0;
		this.#isHandLost = false;
	}
	processed(reader) {
		return this.#hand === reader ? {
			offset: this.#handOffset,
			leaderEpoch: this.#handEpoch
		} : this.delivered(reader);
	}
	delivered(reader) {
		return this.#taken.get(reader)?.place ?? reader.place;
	}
	take(reader, before) {
		const record = {
			reader,
			before,
			isProcessed: false,
			isBusy: false,
			isDropped: false
		};
		const taken = this.#taken.get(reader) ?? new TakenRecords();
		taken.add(record);
		this.#taken.set(reader, taken);
		return record;
	}
	takenCount(reader) {
		return this.#taken.get(reader)?.count ?? 0;
	}
	settled(reader) {
		this.#taken.get(reader)?.trim();
	}
	end() {
		this.#fetcher.end();
	}
	#moveTo(reader, { offset, leaderEpoch }) {
		reader.seek(BigInt(offset));
		reader.startAt(offset, leaderEpoch);
		this.restart(reader);
	}
	#drop(reader) {
		const taken = this.#taken.get(reader);
		if (taken === void 0) return;
		taken.drop();
		this.#taken.delete(reader);
		this.#dropped = [...this.#dropped, {
			reader,
			taken
		}].filter((each) => each.taken.isBusy);
	}
};
// packages/libraries/client/src/consumer/consumer.ts
const OFFSETS_TIMEOUT_MS = 3e4;
const TOPIC_TIMEOUT_MS = 5e3;
var Consumer = class {
	#source;
	#options;
	#decoder;
	#fields;
	#onClosed;
	#ending;
	#readers;
	#membership;
	#starting;
	#isStarted = false;
	#isAsked = false;
	#arrival = deferred();
	#iterating = false;
	#keyTaken = null;
	#closing;
	constructor(source, options, onClosed, readFields) {
		const membership = isOfGroup(options) ? groupSettings(options) : void 0;
		if (!isOfGroup(options)) checkAssignments(options.assignments);
		const { key, value, onBadRecord = "fail", prefetchBytes = PREFETCH_BYTES, isolation = ISOLATION } = options;
		checkIsolation(isolation);
		const { rack = "" } = options;
		checkRack(rack);
		const arrived = () => this.#arrival.resolve();
		const reading = isOfGroup(options) ? {
			topicTimeoutMs: Number.POSITIVE_INFINITY,
			reset: options.autoOffsetReset ?? "earliest"
		} : {
			topicTimeoutMs: options.topicTimeoutMs ?? TOPIC_TIMEOUT_MS,
			reset: options.onOffsetOutOfRange ?? "fail"
		};
		this.#source = source;
		this.#options = options;
		this.#decoder = {
			key: codecOrBytes(key),
			value: codecOrBytes(value),
			onBadRecord
		};
		this.#fields = readFields && new AwaitedFields(readFields, arrived);
		this.#onClosed = onClosed;
		this.#ending = new Ending(options.signal);
		this.#ending.addEventListener("abort", arrived);
		this.#readers = new ReaderSet(new Fetcher(source, {
			prefetchBytes,
			onCorrupt: onBadRecord === "fail" ? "fail" : "skip",
			topicTimeoutMs: reading.topicTimeoutMs,
			isolation,
			rack,
			onOffsetOutOfRange: reading.reset === "fail" ? "none" : reading.reset
		}, arrived), (reader) => reader.prepare(source.ports, arrived));
		const hooks = {
			readers: this.#readers,
			onUnreadable: this.#onUnreadable,
			changed: arrived
		};
		this.#membership = membership && new GroupMembership(source, membership, hooks);
	}
	start() {
		this.#starting ??= this.#start().catch((error) => {
			this.#starting = void 0;
			throw error;
		});
		return this.#starting;
	}
	assignments() {
		return this.#readers.all.map(({ topic, partition }) => ({
			topic,
			partition
		}));
	}
	[Symbol.asyncIterator]() {
		return this.#iterator(() => this.#takeMessage(), (message) => [message]);
	}
	batches() {
		return this.#iterator(() => this.#takeBatch(), ({ messages }) => messages);
	}
	async run(handler, options = {}) {
		const settings = runSettings(handler, options);
		if (settings.delivery !== "at-least-once") this.#member();
		this.#beginReading();
		try {
			this.#isAsked = true;
			this.#readers.takeBack();
			this.#membership?.polled();
			const isReady = await this.#untilAborted(settings.signal, async (signal) => {
				if (isExactlyOnce(options)) await options.producer.transaction(() => void 0, { signal });
				await abortable(this.start(), signal);
				await this.#recover(signal);
				this.#readers.uncommitted.clear();
			});
			const parts = {
				ports: this.#source.ports,
				readers: this.#readers,
				membership: this.#membership,
				ending: this.#ending,
				take: (isWanted) => this.#takeWanted(isWanted),
				nextEvent: () => {
					this.#arrival = deferred();
					return this.#arrival.promise;
				},
				wake: () => this.#arrival.resolve(),
				recover: () => this.#untilAborted(settings.signal, (signal) => this.#recover(signal))
			};
			const traced = tracedHandler(this.#source.ports.tracing, this.#group, handler);
			if (isReady && isExactlyOnce(options)) await runInTransactions(parts, settings, {
				consumer: this,
				producer: options.producer,
				handler: traced
			});
			else if (isReady) await new RecordRun(parts, settings, traced).run();
			throwIfAborted(this.#ending);
			this.#endReading();
		} catch (error) {
			await this.#endOfLoop(error);
		}
	}
	position(topic, partition) {
		const reader = this.#reader(topic, partition);
		return reader.start === void 0 || reader.hasWaiting ? BigInt(reader.position) : void 0;
	}
	seek(topic, partition, to) {
		checkStart(to);
		const reader = this.#reader(topic, partition);
		reader.seek(to);
		this.#readers.restart(reader);
	}
	pause(partitions = this.#readers.all) {
		for (const { topic, partition } of partitions) this.#reader(topic, partition).paused = true;
	}
	resume(partitions = this.#readers.all) {
		for (const { topic, partition } of partitions) this.#reader(topic, partition).paused = false;
		this.#arrival.resolve();
	}
	async commit(offsets, options = {}) {
		await this.#member().commit(offsets, options);
	}
	rejoin() {
		this.#member().rejoin();
	}
	async commitInTransaction(transaction, offsets, { signal }) {
		await this.#member().commit(offsets, {
			signal,
			transaction
		});
	}
	async committed(partitions = this.assignments(), options = {}) {
		return await this.#member().committed(partitions, options);
	}
	async endOffsets(options = {}) {
		const signal = new Ending(this.#ending, options.signal);
		try {
			await abortable(this.start(), signal);
			const partitions = this.assignments();
			const queries = partitions.map((each) => ({
				...each,
				timestamp: -1
			}));
			const { isolation = ISOLATION } = this.#options;
			const found = await listOffsets$1(this.#source, queries, {
				timeoutMs: OFFSETS_TIMEOUT_MS,
				signal,
				isolation
			});
			return partitions.map((each, index) => ({
				...each,
				offset: BigInt(found[index]?.offset ?? 0)
			}));
		} finally {
			signal.unlink();
		}
	}
	lag() {
		return this.#readers.all.map(({ topic, partition, start, highWatermark, position }) => {
			return {
				topic,
				partition,
				lag: start === void 0 && highWatermark >= 0 ? BigInt(Math.max(highWatermark - position, 0)) : void 0
			};
		});
	}
	close({ drain = true } = {}) {
		this.#closing ??= this.#close(drain);
		return this.#closing;
	}
	async [Symbol.asyncDispose]() {
		await this.close();
	}
	async #close(drain) {
		this.#ending.end(new MoldauError("CLOSED", "the consumer is closed"));
		await this.#membership?.close({ drain });
		this.#readers.end();
		this.#onClosed();
	}
	async #start() {
		if (isOfGroup(this.#options)) {
			await abortable(this.#member().start(), this.#ending);
			if (!this.#isAsked) this.#membership?.handedOut();
		} else {
			const { assignments, topicTimeoutMs: timeoutMs = TOPIC_TIMEOUT_MS } = this.#options;
			const { metadata } = this.#source;
			const readers = await assignByHand(metadata, assignments, {
				timeoutMs,
				missingMs: this.#options.topicTimeoutMs,
				signal: this.#ending,
				onUnreadable: this.#onUnreadable
			});
			throwIfAborted(this.#ending);
			this.#readers.add(readers);
		}
		this.#isStarted = true;
	}
	get #onUnreadable() {
		if (this.#decoder.onBadRecord === "fail") return void 0;
		const { logger } = this.#source.ports;
		return ({ topic, partition, message }, endOffset) => logger.warn("consumer.unreadable_batch_skipped", {
			topic,
			partition,
			endOffset,
			reason: message
		});
	}
	#member() {
		if (this.#membership !== void 0) return this.#membership;
		throw new MoldauError("INVALID_ARGUMENT", "this consumer has no group, so it cannot commit: create it with group and topics");
	}
	#reader(topic, partition) {
		const reader = this.#readers.find({
			topic,
			partition
		});
		if (reader !== void 0) return reader;
		throw new MoldauError("INVALID_ARGUMENT", `partition ${partition} of topic ${topic} is not assigned to this consumer: if it is not started yet, await start() first`, {
			topic,
			partition
		});
	}
	#beginReading() {
		if (this.#iterating) throw new MoldauError("INVALID_ARGUMENT", "another loop reads this consumer: end it first");
		this.#iterating = true;
	}
	#endReading() {
		this.#iterating = false;
		this.#isAsked = false;
		if (this.#isStarted) this.#membership?.handedOut();
	}
	get #group() {
		return isOfGroup(this.#options) ? this.#options.group : void 0;
	}
	#iterator(take, messagesOf) {
		this.#beginReading();
		const channel = this.#source.ports.tracing?.receive;
		const received = async (next) => {
			const result = await next;
			if (result.done) return result;
			await channel?.tracePromise(() => Promise.resolve(), {
				group: this.#group,
				messages: messagesOf(result.value)
			});
			return result;
		};
		const end = () => {
			this.#iterating = false;
			return Promise.resolve({
				done: true,
				value: void 0
			});
		};
		const iterator = {
			[Symbol.asyncIterator]: () => iterator,
			next: () => channel?.hasSubscribers ? received(this.#next(take)) : this.#next(take),
			return: end,
			throw: end
		};
		return iterator;
	}
	#next(take) {
		try {
			this.#isAsked = true;
			this.#readers.takeBack();
			this.#membership?.polled();
			const mustRecover = this.#membership?.commits.askedForMore() === true;
			const value = this.#isStarted && !mustRecover ? this.#deliver(take) : void 0;
			return value === void 0 ? this.#nextLater(take, mustRecover) : Promise.resolve({
				done: false,
				value
			});
		} catch (error) {
			return this.#endOfLoop(error);
		}
	}
	async #nextLater(take, mustRecover) {
		try {
			if (!this.#isStarted) await this.start();
			if (mustRecover) await this.#recover(this.#ending);
			for (;;) {
				const isIdle = !this.#readers.turnToWaiting();
				if (isIdle) await this.#nextArrival();
				if (!(isIdle && this.#readers.turnToWaiting())) await this.#endOfTurn();
				const value = this.#deliver(take);
				if (value !== void 0) return {
					done: false,
					value
				};
			}
		} catch (error) {
			return await this.#endOfLoop(error);
		}
	}
	#deliver(take) {
		throwIfAborted(this.#ending);
		this.#membership?.throwFailure();
		const { current } = this.#readers;
		if (current === void 0) return void 0;
		const { position, positionEpoch } = current;
		const value = take();
		if (value === void 0) return void 0;
		this.#isAsked = false;
		if (this.#membership !== void 0) {
			this.#readers.handOut(current, position, positionEpoch);
			this.#membership.handedOut();
		}
		return value;
	}
	async #recover(signal) {
		await this.#membership?.commits.recover(signal);
	}
	async #untilAborted(signal, work) {
		const ending = new Ending(this.#ending, signal);
		try {
			await work(ending);
		} catch (error) {
			if (!(signal?.aborted && error === ending.reason)) throw error;
		} finally {
			ending.unlink();
		}
		return signal?.aborted !== true;
	}
	#endOfLoop(error) {
		this.#endReading();
		const { reason } = this.#ending;
		if (reason?.code === "CLOSED") return Promise.resolve({
			done: true,
			value: void 0
		});
		return Promise.reject(reason ?? error);
	}
	async #nextArrival() {
		this.#arrival = deferred();
		const hasFailed = this.#membership?.hasFailed || this.#readers.all.some((reader) => reader.failure !== void 0);
		if (this.#readers.turnToWaiting() || hasFailed || this.#ending.aborted) return;
		await this.#arrival.promise;
	}
	#endOfTurn() {
		const { promise, resolve } = deferred();
		this.#source.ports.timers.endOfTurn(() => resolve());
		return promise;
	}
	#takeWanted(isWanted) {
		throwIfAborted(this.#ending);
		this.#membership?.throwFailure();
		do {
			const { current } = this.#readers;
			if (current === void 0 || !isWanted(current)) continue;
			const before = {
				offset: current.position,
				leaderEpoch: current.positionEpoch
			};
			const message = this.#takeMessage();
			if (message === void 0) continue;
			const record = this.#readers.take(current, before);
			return {
				message,
				key: this.#keyTaken,
				record
			};
		} while (this.#readers.turnToWaiting(isWanted));
		this.#throwFailure();
	}
	#takeMessage() {
		const reader = this.#readers.current;
		while (reader !== void 0 && !reader.isHeld) {
			const waitingBytes = reader.waitingBytes;
			const record = reader.peek();
			if (record === void 0) {
				this.#readers.grant(reader, waitingBytes - reader.waitingBytes);
				break;
			}
			const message = this.#decode(reader, record);
			if (message === "stop") break;
			reader.pass(record);
			this.#keyTaken = record.key;
			if (message !== void 0) return message;
		}
		this.#throwFailure();
	}
	#takeBatch() {
		const first = this.#takeMessage();
		const reader = this.#readers.current;
		if (first === void 0 || reader === void 0) return void 0;
		const messages = [first];
		while (reader.inBatch) {
			const record = reader.peek();
			assert(record !== void 0, "a batch that has more shows it");
			const message = this.#decodeAfter(messages, reader, record);
			if (message === "stop") break;
			reader.pass(record);
			if (message !== void 0) messages.push(message);
		}
		const { topic, partition } = reader;
		return {
			topic,
			partition,
			messages,
			highWatermark: BigInt(reader.highWatermark)
		};
	}
	#decodeAfter(messages, reader, record) {
		assert(messages.length > 0, "something stands before it");
		try {
			return this.#decode(reader, record);
		} catch (error) {
			if (error instanceof MoldauError && error.code === "BAD_RECORD") return "stop";
			throw error;
		}
	}
	#decode(reader, record) {
		if (this.#fields === void 0) return decodeMessage(this.#decoder, reader, record);
		const fields = this.#fields.take(reader, record);
		return fields === void 0 ? "stop" : decodeMessage(this.#decoder, reader, record, fields);
	}
	#throwFailure() {
		for (const reader of this.#readers.all) if (reader.failure !== void 0 && !reader.hasWaiting && !reader.isHeld) throw reader.failure;
	}
};
// packages/libraries/client/src/kafka/cluster-facts.ts
const TOPICS_MAX = 2e5;
const EXPECTED_MS = 5e3;
const UNKNOWN_TOPIC = errorNumber("UNKNOWN_TOPIC_OR_PARTITION");
var ClusterFacts = class {
	#names = /* @__PURE__ */ new Map();
	#ids = /* @__PURE__ */ new Map();
	#addresses = /* @__PURE__ */ new Map();
	#expected = /* @__PURE__ */ new Map();
	clusterId = "";
	transactionVersion = 0;
	learn({ brokers, topics, clusterId }) {
		this.clusterId = clusterId ?? "";
		for (const broker of brokers) this.#addresses.set(broker.nodeId, formatAddress(broker));
		for (const { errorCode, name, topicId } of topics) if (errorCode === 0 && name !== null) this.#learnTopic(name, idOf(name, topicId));
	}
	#learnTopic(name, topicId) {
		const before = this.#ids.get(name);
		if (before === topicId) return;
		if (before !== void 0) this.#names.delete(before);
		this.#ids.set(name, topicId);
		this.#names.set(topicId, name);
		if (this.#ids.size <= TOPICS_MAX) return;
		const [oldest] = this.#ids;
		if (oldest === void 0) return;
		this.#ids.delete(oldest[0]);
		this.#names.delete(oldest[1]);
	}
	nameOf(topicId) {
		return this.#names.get(topicId);
	}
	idOf(name) {
		return this.#ids.get(name) ?? name;
	}
	addressOf(nodeId) {
		return this.#addresses.get(nodeId);
	}
	leaderOf({ leaderId, leaderEpoch }, endpoints) {
		if (leaderId < 0) return void 0;
		const endpoint = endpoints.find(({ nodeId }) => nodeId === leaderId);
		const grpcAddress = endpoint === void 0 ? this.addressOf(leaderId) : formatAddress(endpoint);
		return grpcAddress === void 0 ? void 0 : {
			leaderId,
			leaderEpoch,
			grpcAddress
		};
	}
	expect(name, nowMs, isMet) {
		this.#expected.delete(name);
		this.#expected.set(name, {
			isMet,
			untilMs: nowMs + EXPECTED_MS
		});
	}
	isOld(response, isAsked, nowMs) {
		for (const [name, { untilMs }] of this.#expected) if (nowMs >= untilMs) this.#expected.delete(name);
		if (this.#expected.size === 0) return false;
		const told = new Map(response.topics.map((topic) => [topic.name, topic]));
		return [...this.#expected].some(([name, { isMet }]) => isAsked(name) && !isMet(told.get(name)));
	}
};
function idOf(name, topicId) {
	return topicId === "AAAAAAAAAAAAAAAAAAAAAA" ? name : topicId;
}
function isThere(topic) {
	return topic !== void 0 && topic.errorCode !== UNKNOWN_TOPIC;
}
// packages/libraries/client/src/kafka/kafka-call.ts
function kafkaCall(method, run, { waits = false } = {}) {
	return {
		method,
		run,
		waits
	};
}
const WAIT_SHARE = .8;
const INT32_MAX$1 = 2 ** 31 - 1;
function brokerWaitMs({ timeoutMs }) {
	return Math.min(Math.floor(timeoutMs * WAIT_SHARE), INT32_MAX$1);
}
function throwRefusal(errorCode, message = null) {
	if (errorCode === 0) return;
	const code = errorCodeFromNumber(errorCode);
	throw new RequestError(code, message ?? `the broker answered ${code}`);
}
function inRequests(items, keyOf) {
	const requests = [];
	const counts = /* @__PURE__ */ new Map();
	for (const item of items) {
		const key = keyOf(item);
		const count = counts.get(key) ?? 0;
		counts.set(key, count + 1);
		const request = requests[count];
		if (request === void 0) requests.push([item]);
		else request.push(item);
	}
	return requests;
}
function byTopicName(items, nameOf) {
	const topics = /* @__PURE__ */ new Map();
	for (const item of items) {
		const name = nameOf(item);
		const found = topics.get(name);
		if (found === void 0) topics.set(name, [item]);
		else found.push(item);
	}
	return [...topics].map(([name, found]) => ({
		name,
		items: found
	}));
}
// packages/libraries/client/src/kafka/calls/topic-calls.ts
const NOT_CONTROLLER = errorNumber("NOT_CONTROLLER");
const DELETE_BY_NAME_VERSION_MAX = 5;
const UNANSWERED = {
	errorCode: errorNumber("UNKNOWN_SERVER_ERROR"),
	message: "the response of the broker is incomplete"
};
const TOPIC_CALLS = [
	kafkaCall(ApiService.createTopics, async ({ topics, validateOnly }, context) => {
		const response = await context.ask(createTopics, () => ({
			topics: topics.map(({ name, partitions, replicationFactor, assignments, configs }) => ({
				name,
				numPartitions: assignments.length > 0 ? -1 : partitions,
				replicationFactor: assignments.length > 0 ? -1 : replicationFactor,
				assignments: assignments.map(({ partition, brokerIds }) => ({
					partitionIndex: partition,
					brokerIds
				})),
				configs: [...configs].map(([config, value]) => ({
					name: config,
					value
				}))
			})),
			timeoutMs: brokerWaitMs(context),
			validateOnly
		}));
		throwNotController(response.topics);
		const created = new Map(response.topics.map((topic) => [topic.name, topic]));
		return {
			metadataOffset: 0,
			topics: topics.map(({ name }) => {
				const topic = created.get(name);
				if (topic === void 0) return {
					outcome: UNANSWERED,
					topicId: "",
					partitions: -1,
					replicationFactor: -1
				};
				const { topicId, numPartitions, replicationFactor } = topic;
				if (topic.errorCode === 0 && !validateOnly) context.facts.expect(name, context.clock.nowMs(), isThere);
				const id = topicId === "AAAAAAAAAAAAAAAAAAAAAA" ? "" : topicId;
				return {
					outcome: outcomeOf$1(topic),
					topicId: id,
					partitions: numPartitions,
					replicationFactor
				};
			})
		};
	}),
	kafkaCall(ApiService.deleteTopics, async ({ names }, context) => {
		const timeoutMs = brokerWaitMs(context);
		const { responses } = await context.ask(deleteTopics, (version) => version > DELETE_BY_NAME_VERSION_MAX ? {
			topics: names.map((name) => ({ name })),
			timeoutMs
		} : {
			topicNames: names,
			timeoutMs
		});
		throwNotController(responses);
		const deleted = new Map(responses.map((topic) => [topic.name, topic]));
		for (const { name, topicId, errorCode } of responses) {
			if (name === null || errorCode !== 0) continue;
			const isAnother = (other) => topicId !== "AAAAAAAAAAAAAAAAAAAAAA" && other !== topicId;
			context.facts.expect(name, context.clock.nowMs(), (topic) => !isThere(topic) || isAnother(topic.topicId));
		}
		return {
			metadataOffset: 0,
			outcomes: names.map((name) => outcomeOf$1(deleted.get(name))),
			topics: []
		};
	}),
	kafkaCall(ApiService.createPartitions, async ({ topics, validateOnly }, context) => {
		const { results } = await context.ask(createPartitions, () => ({
			topics: topics.map(({ name, partitions: count, assignments }) => ({
				name,
				count,
				assignments: assignments.length === 0 ? null : inOrder(assignments)
			})),
			timeoutMs: brokerWaitMs(context),
			validateOnly
		}));
		throwNotController(results);
		const grown = new Map(results.map((topic) => [topic.name, topic]));
		for (const { name, partitions } of topics) {
			if (validateOnly || grown.get(name)?.errorCode !== 0) continue;
			const isGrown = { count: partitions };
			context.facts.expect(name, context.clock.nowMs(), (topic) => (topic?.partitions.length ?? 0) >= isGrown.count);
		}
		return {
			metadataOffset: 0,
			outcomes: topics.map(({ name }) => outcomeOf$1(grown.get(name)))
		};
	}),
	kafkaCall(ApiService.electLeaders, async ({ partitions, unclean }, context) => {
		const topicPartitions = byTopicName(partitions, ({ topic }) => topic).map(({ name, items }) => ({
			topic: name,
			partitions: items.map(({ partition }) => partition)
		}));
		const { errorCode, replicaElectionResults } = await context.ask(electLeaders, (version) => ({
			...(unclean || version > 0) && { electionType: unclean ? 1 : 0 },
			topicPartitions: partitions.length === 0 ? null : topicPartitions,
			timeoutMs: brokerWaitMs(context)
		}));
		throwRefusal(errorCode);
		const elected = new Map(replicaElectionResults.flatMap(({ topic, partitionResult }) => partitionResult.map((each) => [partitionKey({
			topic,
			partition: each.partitionId
		}), each])));
		return {
			metadataOffset: 0,
			outcomes: partitions.map((each) => outcomeOf$1(elected.get(partitionKey(each))))
		};
	}),
	kafkaCall(ApiService.alterPartitionReassignments, async ({ reassignments, allowReplicationFactorChange }, context) => {
		const response = await context.ask(alterPartitionReassignments, (version) => ({
			...(version > 0 || !allowReplicationFactorChange) && { allowReplicationFactorChange },
			topics: byTopicName(reassignments, ({ topic }) => topic).map(({ name, items }) => ({
				name,
				partitions: items.map(({ partition, replicas }) => ({
					partitionIndex: partition,
					replicas: replicas?.brokerIds ?? null
				}))
			})),
			timeoutMs: brokerWaitMs(context)
		}));
		throwRefusal(response.errorCode, response.errorMessage);
		const moved = new Map(response.responses.flatMap(({ name, partitions }) => partitions.map((each) => [partitionKey({
			topic: name,
			partition: each.partitionIndex
		}), each])));
		return {
			metadataOffset: 0,
			outcomes: reassignments.map((each) => outcomeOf$1(moved.get(partitionKey(each))))
		};
	})
];
function outcomeOf$1(outcome) {
	if (outcome === void 0) return UNANSWERED;
	return {
		errorCode: outcome.errorCode,
		message: outcome.errorMessage ?? ""
	};
}
function throwNotController(outcomes) {
	if (outcomes.find(({ errorCode }) => errorCode === NOT_CONTROLLER) !== void 0) throwRefusal(NOT_CONTROLLER, "this broker is not the controller");
}
function inOrder(assignments) {
	return [...assignments].sort((left, right) => left.partition - right.partition).map(({ brokerIds }) => ({ brokerIds }));
}
// packages/libraries/client/src/kafka/calls/acl-calls.ts
const ACL_CALLS = [
	kafkaCall(ApiService.describeAcls, async (filter, context) => {
		const { errorCode, errorMessage, resources } = await context.ask(describeAcls, () => aclFilterToKafka(filter));
		throwRefusal(errorCode, errorMessage);
		return { acls: resources.flatMap(({ acls, ...pattern }) => acls.map((acl) => aclFromKafka({
			...pattern,
			...acl
		}))) };
	}),
	kafkaCall(ApiService.createAcls, async ({ acls }, context) => {
		const creations = acls.map(aclToKafka).map(({ patternType, ...acl }) => ({
			...acl,
			resourcePatternType: patternType
		}));
		const { results } = await context.ask(createAcls, () => ({ creations }));
		throwNotController(results);
		return {
			metadataOffset: 0,
			outcomes: acls.map((_, index) => outcomeOf$1(results[index]))
		};
	}),
	kafkaCall(ApiService.deleteAcls, async ({ filters }, context) => {
		const { filterResults } = await context.ask(deleteAcls, () => ({ filters: filters.map(aclFilterToKafka) }));
		throwNotController(filterResults);
		return {
			metadataOffset: 0,
			results: filters.map((_, index) => {
				const result = filterResults[index];
				const matching = result?.matchingAcls ?? [];
				return {
					outcome: outcomeOf$1(matching.find(({ errorCode }) => errorCode !== 0) ?? result),
					acls: matching.map(aclFromKafka)
				};
			})
		};
	})
];
// packages/libraries/client/src/kafka/calls/cluster-calls.ts
const RESOURCE_TYPES = {
	unspecified: 0,
	topic: 2,
	broker: 4,
	cluster: 4,
	founding: 0,
	group: 32
};
const SOURCES = {
	1: "topic",
	2: "broker",
	3: "cluster",
	4: "static",
	5: "default",
	8: "group"
};
const TYPES$1 = {
	1: "boolean",
	2: "text",
	3: "integer",
	4: "integer",
	5: "integer",
	6: "decimal",
	7: "list",
	8: "text",
	9: "password"
};
const DOCUMENTATION_VERSION_MIN = 3;
const UUID = /^[\w-]{22}$/;
const ADDRESS = /^(\[[^\]]+\]|[^:]+):\d{1,5}$/;
const SET = 0;
const DELETE = 1;
const QUORUM_TOPIC = "__cluster_metadata";
const CONTROLLER_LISTENER = "CONTROLLER";
const CLUSTER_CALLS = [
	kafkaCall(ApiService.describeConfigs, async ({ resources }, context) => ({ resources: await Promise.all(resources.map((resource) => configsOf(resource, context))) })),
	kafkaCall(ApiService.alterConfigs, async ({ changes, validateOnly }, context) => {
		const resources = /* @__PURE__ */ new Map();
		for (const change of changes) {
			const key = resourceKey(change);
			const found = resources.get(key);
			if (found === void 0) resources.set(key, [change]);
			else found.push(change);
		}
		const outcomes = /* @__PURE__ */ new Map();
		await Promise.all([...resources].map(async ([key, of]) => outcomes.set(key, await alterConfigs(of, validateOnly, context))));
		return {
			metadataOffset: 0,
			outcomes: changes.map((change) => outcomes.get(resourceKey(change)) ?? outcomeOf$1(void 0)),
			resourceOutcomes: []
		};
	}),
	kafkaCall(ApiService.describeLogDirs, async ({ topics, withSpace }, context) => {
		const { errorCode, results } = await context.ask(describeLogDirs, () => ({ topics: null }));
		throwRefusal(errorCode);
		const asked = new Set(topics);
		return {
			replicas: results.flatMap((directory) => directory.topics).filter(({ name }) => asked.has(name)).flatMap(({ name, partitions }) => partitions.filter(({ isFutureKey }) => !isFutureKey).map(({ partitionIndex, partitionSize }) => ({
				topic: name,
				partition: partitionIndex,
				sizeBytes: partitionSize
			}))),
			logDirs: results.map(({ logDir: path, errorCode, totalBytes, usableBytes, topics: all }) => {
				if (errorCode !== 0) return LogDirInfo.create({
					path,
					problem: errorCodeFromNumber(errorCode)
				});
				if (withSpace !== true) return LogDirInfo.create({ path });
				const sizeBytes = all.flatMap(({ partitions }) => partitions).reduce((sum, each) => sum + each.partitionSize, 0);
				return LogDirInfo.create({
					path,
					sizeBytes,
					...totalBytes >= 0 && {
						totalBytes,
						usableBytes
					}
				});
			})
		};
	}),
	kafkaCall(ApiService.describeQuorum, async (_, context) => {
		const response = await context.ask(describeQuorum, () => ({ topics: [{
			topicName: QUORUM_TOPIC,
			partitions: [{ partitionIndex: 0 }]
		}] }));
		throwRefusal(response.errorCode, response.errorMessage);
		const quorum = response.topics[0]?.partitions[0];
		if (quorum === void 0) throw new RequestError("UNKNOWN_SERVER_ERROR", "the response of the broker is incomplete");
		throwRefusal(quorum.errorCode, quorum.errorMessage);
		const addresses = new Map(response.nodes.map(({ nodeId, listeners }) => [nodeId, listeners[0] === void 0 ? "" : formatAddress(listeners[0])]));
		const memberOf = (replica) => quorumReplica(replica, addresses, context.clock.wallMs());
		return {
			clusterId: context.facts.clusterId,
			leaderId: quorum.leaderId,
			epoch: quorum.leaderEpoch,
			commitOffset: quorum.highWatermark - 1,
			voters: quorum.currentVoters.map(memberOf),
			observers: quorum.observers.map(memberOf),
			nodeId: -1
		};
	}),
	kafkaCall(ApiService.addVoter, async ({ nodeId, directoryId, address }, context) => {
		checkVoter(directoryId);
		if (!ADDRESS.test(address)) throw new RequestError("INVALID_REQUEST", `${address} is no host:port`);
		const response = await context.ask(addRaftVoter, () => ({
			clusterId: null,
			timeoutMs: brokerWaitMs(context),
			voterId: nodeId,
			voterDirectoryId: directoryId,
			listeners: [{
				name: CONTROLLER_LISTENER,
				...parseAddress(address)
			}]
		}));
		throwRefusal(response.errorCode, response.errorMessage);
		return {};
	}),
	kafkaCall(ApiService.removeVoter, async ({ nodeId, directoryId }, context) => {
		checkVoter(directoryId);
		const voter = {
			clusterId: null,
			voterId: nodeId,
			voterDirectoryId: directoryId
		};
		const response = await context.ask(removeRaftVoter, () => voter);
		throwRefusal(response.errorCode, response.errorMessage);
		return {};
	}),
	kafkaCall(ApiService.updateFeatures, async ({ name, level }, context) => {
		const response = await context.ask(updateFeatures, () => ({
			timeoutMs: brokerWaitMs(context),
			featureUpdates: [{
				feature: name,
				maxVersionLevel: level
			}]
		}));
		throwRefusal(response.errorCode, response.errorMessage);
		for (const each of response.results) throwRefusal(each.errorCode, each.errorMessage);
		return { metadataOffset: 0 };
	})
];
function checkVoter(directoryId) {
	if (UUID.test(directoryId)) return;
	throw new RequestError("INVALID_REQUEST", `${directoryId} is not a directory id: describeQuorum() returns them`);
}
function resourceKey({ resourceType, resourceName }) {
	return `${resourceType} ${resourceName}`;
}
function askAbout({ resourceType, resourceName }, context) {
	if (resourceType !== "broker") return (api, request) => context.ask(api, request);
	return (api, request) => context.askBroker(Number(resourceName), api, request);
}
async function configsOf(resource, context) {
	const { resourceType, resourceName } = resource;
	const { results } = await askAbout(resource, context)(describeConfigs, (version) => ({
		resources: [{
			resourceType: RESOURCE_TYPES[resourceType],
			resourceName,
			configurationKeys: null
		}],
		...version >= DOCUMENTATION_VERSION_MIN && { includeDocumentation: true }
	}));
	return {
		outcome: outcomeOf$1(results[0]),
		entries: (results[0]?.configs ?? []).map(entryOf)
	};
}
function entryOf(config) {
	const { name, value, configSource, configType, documentation, readOnly } = config;
	const source = SOURCES[configSource] ?? "default";
	return {
		name,
		value: value ?? "",
		source,
		type: TYPES$1[configType] ?? "",
		documentation: documentation ?? "",
		readOnly
	};
}
async function alterConfigs(changes, validateOnly, context) {
	const [first] = changes;
	if (first === void 0) return outcomeOf$1(void 0);
	const { resourceType, resourceName } = first;
	const { responses } = await askAbout(first, context)(incrementalAlterConfigs, () => ({
		resources: [{
			resourceType: RESOURCE_TYPES[resourceType],
			resourceName,
			configs: changes.map(({ name, value }) => ({
				name,
				configOperation: value === void 0 ? DELETE : SET,
				value: value ?? null
			}))
		}],
		validateOnly
	}));
	return outcomeOf$1(responses[0]);
}
function quorumReplica(replica, addresses, wallMs) {
	const { replicaId, replicaDirectoryId, logEndOffset, lastFetchTimestamp, lastCaughtUpTimestamp } = replica;
	const ageOf = (timestamp) => timestamp < 0 ? -1 : Math.max(wallMs - timestamp, 0);
	return {
		nodeId: replicaId,
		directoryId: replicaDirectoryId === "AAAAAAAAAAAAAAAAAAAAAA" ? "" : replicaDirectoryId,
		address: addresses.get(replicaId) ?? "",
		logEndOffset: logEndOffset < 0 ? -1 : logEndOffset - 1,
		lastContactMs: ageOf(lastFetchTimestamp),
		behindMs: ageOf(lastCaughtUpTimestamp)
	};
}
// packages/libraries/client/src/kafka/asked-topics.ts
var AskedTopics = class {
	topics;
	#items = /* @__PURE__ */ new Map();
	#ids = /* @__PURE__ */ new Map();
	constructor(items) {
		for (const item of items) {
			this.#items.set(keyOf$2(item.topicId, item.partition), item);
			this.#ids.set(item.topic, item.topicId);
		}
		this.topics = byTopicName(items, ({ topicId }) => topicId).map(({ name: topicId, items: of }) => {
			const name = of[0]?.topic ?? "";
			return {
				topicId: topicId === name ? ZERO_UUID : topicId,
				name,
				items: of
			};
		});
	}
	get haveIds() {
		return this.topics.every(({ topicId }) => topicId !== ZERO_UUID);
	}
	find({ topicId, name }, partition) {
		const asked = topicId === "AAAAAAAAAAAAAAAAAAAAAA" ? this.#ids.get(name) : topicId;
		return asked === void 0 ? void 0 : this.#items.get(keyOf$2(asked, partition));
	}
};
function keyOf$2(topicId, partition) {
	return `${topicId} ${partition}`;
}
// packages/libraries/client/src/kafka/calls/group-descriptions.ts
const GROUP_ID_NOT_FOUND = errorNumber("GROUP_ID_NOT_FOUND");
async function groupDescriptions(groupIds, context) {
	const { groups } = await context.ask(describeGroups$1, () => ({ groups: groupIds }));
	const found = new Map(groups.map((group) => [group.groupId, fromClassic(group)]));
	const missing = groupIds.filter((groupId) => found.get(groupId)?.errorCode === GROUP_ID_NOT_FOUND);
	for (const group of await modernGroups(missing, context)) found.set(group.groupId, fromModern(group));
	return groupIds.map((groupId) => found.get(groupId) ?? refused(errorNumber("UNKNOWN_SERVER_ERROR")));
}
async function modernGroups(groupIds, { ask }) {
	if (groupIds.length === 0) return [];
	try {
		const { groups } = await ask(consumerGroupDescribe, () => ({
			groupIds,
			includeAuthorizedOperations: false
		}));
		return groups.filter(({ errorCode }) => errorCode !== errorNumber("UNSUPPORTED_VERSION"));
	} catch (error) {
		if (error instanceof RequestError && error.code === "UNSUPPORTED_VERSION") return [];
		throw error;
	}
}
function fromClassic(group) {
	if (group.errorCode === 0 && group.groupState === "Dead") return refused(GROUP_ID_NOT_FOUND);
	return {
		errorCode: group.errorCode,
		state: group.groupState,
		protocolType: group.protocolType,
		protocol: group.protocolData,
		generation: -1,
		members: group.members.map((member) => ({
			memberId: member.memberId,
			instanceId: member.groupInstanceId ?? "",
			clientId: member.clientId,
			clientHost: member.clientHost,
			subscription: member.memberMetadata,
			assignment: member.memberAssignment
		}))
	};
}
function fromModern({ errorCode, groupState, groupEpoch, assignorName, members }) {
	return {
		errorCode,
		state: groupState === "Assigning" ? "Reconciling" : groupState,
		protocolType: "consumer",
		protocol: assignorName,
		generation: groupEpoch,
		members: members.map(({ memberId, instanceId, clientId, clientHost, subscribedTopicNames, assignment }) => ({
			memberId,
			instanceId: instanceId ?? "",
			clientId,
			clientHost,
			subscription: encodeConsumerSubscription(0, { topics: subscribedTopicNames }),
			assignment: encodeConsumerAssignment(0, {
				assignedPartitions: assignment.topicPartitions.map(({ topicName: topic, partitions }) => ({
					topic,
					partitions
				})),
				userData: null
			})
		}))
	};
}
function refused(errorCode) {
	return DescribeGroupResponse.create({
		errorCode,
		generation: -1
	});
}
// packages/libraries/client/src/kafka/calls/transaction-calls.ts
const IMPLICIT_LEVEL = 2;
const EXPLICIT_END_VERSION_MAX = 4;
const EXPLICIT_OFFSETS_VERSION_MAX = 4;
const NAMED_OFFSETS_VERSION_MAX$1 = 5;
const ADD_VERSION_MAX = 3;
const RECOVERY_VERSION_MIN = 3;
const MEMBER_VERSION_MIN = 3;
const ONE_COORDINATOR_VERSION_MAX$1 = 3;
const UNKNOWN_SERVER_ERROR$1 = errorNumber("UNKNOWN_SERVER_ERROR");
const INVALID_TXN_STATE = errorNumber("INVALID_TXN_STATE");
const CONCURRENT_TRANSACTIONS = errorNumber("CONCURRENT_TRANSACTIONS");
const INT32_MAX = 2 ** 31 - 1;
const TRANSACTION_CALLS = [
	kafkaCall(ApiService.initProducerId, async (request, context) => {
		if (request.transactionalId !== "") return await initTransactional(request, context);
		const answer = await context.ask(initProducerId, () => ({
			transactionalId: null,
			transactionTimeoutMs: INT32_MAX
		}));
		throwRefusal(answer.errorCode);
		return InitProducerIdResponse.create({
			producerId: answer.producerId,
			producerEpoch: answer.producerEpoch
		});
	}),
	kafkaCall(CoordinationService.addPartitionsToTransaction, async ({ transactionalId, producerId, producerEpoch, partitions }, context) => {
		const { facts } = context;
		const nothing = {
			errorCode: 0,
			message: "",
			partitionErrorCodes: partitions.map(() => 0)
		};
		if (facts.transactionVersion >= IMPLICIT_LEVEL) return nothing;
		const request = {
			v3AndBelowTransactionalId: transactionalId,
			v3AndBelowProducerId: producerId,
			v3AndBelowProducerEpoch: producerEpoch,
			v3AndBelowTopics: byTopicName(partitions, ({ topicId }) => facts.nameOf(topicId) ?? topicId).map(({ name, items }) => ({
				name,
				partitions: items.map(({ partition }) => partition)
			}))
		};
		const { resultsByTopicV3AndBelow } = await context.ask(addPartitionsToTxn, () => request, ADD_VERSION_MAX);
		const codes = new Map(resultsByTopicV3AndBelow.flatMap(({ name, resultsByPartition }) => resultsByPartition.map((each) => [partitionKey({
			topic: name,
			partition: each.partitionIndex
		}), each.errorCode])));
		const partitionErrorCodes = partitions.map(({ topicId, partition }) => {
			return codes.get(partitionKey({
				topic: facts.nameOf(topicId) ?? topicId,
				partition
			})) ?? UNKNOWN_SERVER_ERROR$1;
		});
		return {
			...nothing,
			partitionErrorCodes
		};
	}),
	kafkaCall(ApiService.endTransaction, async (request, context) => {
		const isImplicit = context.facts.transactionVersion >= IMPLICIT_LEVEL;
		const answer = await context.ask(endTxn, () => request, isImplicit ? void 0 : EXPLICIT_END_VERSION_MAX);
		const { producerId, producerEpoch } = isImplicit ? answer : request;
		return EndTransactionResponse.create({
			errorCode: answer.errorCode,
			producerId,
			producerEpoch
		});
	}),
	kafkaCall(ApiService.commitTransactionOffsets, async (request, context) => {
		const isImplicit = context.facts.transactionVersion >= IMPLICIT_LEVEL;
		const errorCode = isImplicit ? 0 : await addGroup(request, context);
		if (errorCode !== 0) return {
			errorCode,
			offsetErrorCodes: []
		};
		return {
			errorCode,
			offsetErrorCodes: await commitOffsets(request, isImplicit, context)
		};
	}),
	kafkaCall(ApiService.listTransactions, async ({ states, producerIds }, context) => {
		const request = {
			stateFilters: states,
			producerIdFilters: producerIds
		};
		const { errorCode, transactionStates } = await context.ask(listTransactions$1, () => request);
		return {
			errorCode,
			transactions: transactionStates.map(({ transactionalId, producerId, transactionState: state }) => {
				return {
					transactionalId,
					producerId,
					state
				};
			})
		};
	}),
	kafkaCall(ApiService.describeTransaction, async ({ transactionalId }, context) => {
		const { transactionStates } = await context.ask(describeTransactions, () => ({ transactionalIds: [transactionalId] }));
		const [found] = transactionStates;
		if (found === void 0) return DescribeTransactionResponse.create({ errorCode: UNKNOWN_SERVER_ERROR$1 });
		return {
			errorCode: found.errorCode,
			state: found.transactionState,
			producerId: found.producerId,
			producerEpoch: found.producerEpoch,
			timeoutMs: found.transactionTimeoutMs,
			startedMs: found.transactionStartTimeMs,
			partitions: found.topics.flatMap(({ topic, partitions }) => partitions.map((partition) => ({
				topic,
				partition
			})))
		};
	}),
	kafkaCall(ApiService.abortTransaction, async ({ transactionalId }, context) => {
		const { transactionStates } = await context.ask(describeTransactions, () => ({ transactionalIds: [transactionalId] }));
		const [found] = transactionStates;
		const refused = (errorCode) => ({
			errorCode,
			message: ""
		});
		if (found === void 0 || found.errorCode !== 0) return refused(found?.errorCode ?? UNKNOWN_SERVER_ERROR$1);
		if (found.transactionState !== "Ongoing") return refused(INVALID_TXN_STATE);
		const { transactionTimeoutMs } = found;
		const { errorCode } = await context.ask(initProducerId, () => ({
			transactionalId,
			transactionTimeoutMs
		}));
		return refused(errorCode === CONCURRENT_TRANSACTIONS ? 0 : errorCode);
	})
];
async function initTransactional({ transactionalId, transactionTimeoutMs, current }, context) {
	const { finalizedFeatures } = await context.ask(apiVersions, () => ({}));
	const feature = finalizedFeatures.find(({ name }) => name === "transaction.version");
	context.facts.transactionVersion = feature?.maxVersionLevel ?? 0;
	const { errorCode, producerId, producerEpoch } = await context.ask(initProducerId, (version) => ({
		transactionalId,
		transactionTimeoutMs,
		...current !== void 0 && version >= RECOVERY_VERSION_MIN && current
	}));
	return InitProducerIdResponse.create({
		errorCode,
		producerId,
		producerEpoch
	});
}
async function addGroup(request, context) {
	const { transactionalId, producerId, producerEpoch, groupId } = request;
	const response = await context.ask(findCoordinator, (version) => ({
		...version > ONE_COORDINATOR_VERSION_MAX$1 ? { coordinatorKeys: [transactionalId] } : { key: transactionalId },
		keyType: 1
	}));
	const found = response.coordinators[0] ?? response;
	if (found.errorCode !== 0) return found.errorCode;
	const added = {
		transactionalId,
		producerId,
		producerEpoch,
		groupId
	};
	return (await context.askBroker(found.nodeId, addOffsetsToTxn, () => added)).errorCode;
}
async function commitOffsets({ offsets, memberId, instanceId, generation, ...request }, isImplicit, context) {
	const { facts } = context;
	const nameOf = (each) => each.topic === "" ? facts.nameOf(each.topicId) ?? each.topicId : each.topic;
	const member = {
		generationIdOrMemberEpoch: generation,
		memberId,
		groupInstanceId: instanceId || null
	};
	const topics = byTopicName(offsets, nameOf).map(({ name, items }) => ({
		name,
		partitions: items.map(({ partition, offset, leaderEpoch, metadata }) => ({
			partitionIndex: partition,
			committedOffset: offset,
			committedLeaderEpoch: leaderEpoch,
			committedMetadata: metadata
		}))
	}));
	const answer = await context.ask(txnOffsetCommit, (version) => ({
		...request,
		...version >= MEMBER_VERSION_MIN && member,
		topics
	}), isImplicit ? NAMED_OFFSETS_VERSION_MAX$1 : EXPLICIT_OFFSETS_VERSION_MAX);
	const codes = new Map(answer.topics.flatMap(({ name, partitions }) => partitions.map((each) => [partitionKey({
		topic: name,
		partition: each.partitionIndex
	}), each.errorCode])));
	const keyOf = (each) => partitionKey({
		topic: nameOf(each),
		partition: each.partition
	});
	return offsets.map((each) => codes.get(keyOf(each)) ?? UNKNOWN_SERVER_ERROR$1);
}
// packages/libraries/client/src/kafka/calls/group-calls.ts
const ONE_COORDINATOR_VERSION_MAX = 3;
const ONE_GROUP_OFFSETS_VERSION_MAX = 7;
const ONE_LEAVING_VERSION_MAX = 2;
const NAMED_COMMIT_VERSION_MAX = 9;
const NAMED_OFFSETS_VERSION_MAX = 9;
const STABLE_OFFSETS_VERSION_MIN = 7;
const UNKNOWN_SERVER_ERROR = errorNumber("UNKNOWN_SERVER_ERROR");
const UNKNOWN_TOPIC_ID$1 = errorNumber("UNKNOWN_TOPIC_ID");
const GROUP_CALLS = [
	kafkaCall(ApiService.findCoordinator, async ({ groupId, transactionalId }, context) => {
		const key = transactionalId === "" ? groupId : transactionalId;
		const response = await context.ask(findCoordinator, (version) => ({
			...version > ONE_COORDINATOR_VERSION_MAX ? { coordinatorKeys: [key] } : { key },
			...transactionalId !== "" && { keyType: 1 }
		}));
		const found = response.coordinators[0] ?? response;
		throwRefusal(found.errorCode, found.errorMessage || null);
		return {
			brokerId: found.nodeId,
			grpcAddress: formatAddress(found)
		};
	}),
	kafkaCall(ApiService.joinGroup, async ({ groupId, memberId, instanceId, sessionTimeoutMs, rebalanceTimeoutMs, ...member }, context) => {
		const { protocolType, protocols } = member;
		const answer = await context.ask(joinGroup, () => ({
			groupId,
			memberId,
			groupInstanceId: orNull(instanceId),
			sessionTimeoutMs,
			rebalanceTimeoutMs,
			protocolType,
			protocols
		}));
		return {
			errorCode: answer.errorCode,
			generation: answer.generationId,
			protocolType: answer.protocolType ?? protocolType,
			protocol: answer.protocolName ?? "",
			leader: answer.leader,
			memberId: answer.memberId,
			skipAssignment: answer.skipAssignment,
			members: answer.members.map((each) => ({
				memberId: each.memberId,
				instanceId: each.groupInstanceId ?? "",
				metadata: each.metadata
			}))
		};
	}, { waits: true }),
	kafkaCall(ApiService.syncGroup, async ({ groupId, memberId, instanceId, generation, protocolType, protocol, assignments }, context) => {
		const { errorCode, assignment } = await context.ask(syncGroup, () => ({
			groupId,
			memberId,
			groupInstanceId: orNull(instanceId),
			generationId: generation,
			protocolType,
			protocolName: protocol,
			assignments
		}));
		return {
			errorCode,
			assignment
		};
	}, { waits: true }),
	kafkaCall(ApiService.groupHeartbeat, async ({ groupId, memberId, instanceId, generation }, context) => {
		const { errorCode } = await context.ask(heartbeat, () => ({
			groupId,
			memberId,
			groupInstanceId: orNull(instanceId),
			generationId: generation
		}));
		return { errorCode };
	}),
	kafkaCall(ApiService.consumerGroupHeartbeat, async (request, context) => {
		const { groupId, memberId, memberEpoch, subscription, owned, rebalanceTimeoutMs } = request;
		const answer = await context.ask(consumerGroupHeartbeat, () => ({
			groupId,
			memberId,
			memberEpoch,
			instanceId: orNull(request.instanceId),
			rackId: orNull(request.rackId),
			rebalanceTimeoutMs: rebalanceTimeoutMs === 0 ? -1 : rebalanceTimeoutMs,
			subscribedTopicNames: subscription?.topics ?? null,
			serverAssignor: orNull(request.assignor),
			topicPartitions: owned?.topics ?? null
		}));
		return {
			errorCode: answer.errorCode,
			errorMessage: answer.errorMessage ?? "",
			memberEpoch: answer.memberEpoch,
			heartbeatIntervalMs: answer.heartbeatIntervalMs,
			assignment: answer.assignment === null ? void 0 : { topics: answer.assignment.topicPartitions }
		};
	}),
	kafkaCall(ApiService.leaveGroup, async ({ groupId, members }, context) => {
		const leaving = members.map(({ memberId, instanceId }) => ({
			memberId,
			groupInstanceId: orNull(instanceId)
		}));
		const response = await context.ask(leaveGroup, (version) => version > ONE_LEAVING_VERSION_MAX ? {
			groupId,
			members: leaving
		} : {
			groupId,
			memberId: leaving[0]?.memberId ?? ""
		});
		return {
			errorCode: response.errorCode,
			memberErrorCodes: response.members.map(({ errorCode }) => errorCode)
		};
	}),
	kafkaCall(ApiService.commitOffsets, async ({ groupId, memberId, instanceId, generation, offsets }, context) => {
		const { facts } = context;
		const known = offsets.flatMap((each) => {
			const topic = each.topic === "" ? facts.nameOf(each.topicId) : each.topic;
			return topic === void 0 ? [] : [{
				...each,
				topic,
				topicId: each.topicId || facts.idOf(topic),
				asked: each
			}];
		});
		const asked = new AskedTopics(known);
		const codes = /* @__PURE__ */ new Map();
		if (known.length > 0) {
			const request = {
				groupId,
				memberId,
				groupInstanceId: orNull(instanceId),
				generationIdOrMemberEpoch: generation,
				topics: asked.topics.map(({ name, topicId, items }) => ({
					name,
					topicId,
					partitions: items.map(({ partition, offset, leaderEpoch, metadata }) => ({
						partitionIndex: partition,
						committedOffset: offset,
						committedLeaderEpoch: leaderEpoch,
						committedMetadata: metadata
					}))
				}))
			};
			const versionMax = asked.haveIds ? void 0 : NAMED_COMMIT_VERSION_MAX;
			const { topics } = await context.ask(offsetCommit, () => request, versionMax);
			for (const topic of topics) for (const { partitionIndex, errorCode } of topic.partitions) codes.set(asked.find(topic, partitionIndex)?.asked, errorCode);
		}
		const named = new Set(known.map((each) => each.asked));
		return { errorCodes: offsets.map((each) => codes.get(each) ?? (named.has(each) ? UNKNOWN_SERVER_ERROR : UNKNOWN_TOPIC_ID$1)) };
	}),
	kafkaCall(ApiService.fetchOffsets, fetchOffsets),
	kafkaCall(ApiService.deleteOffsets, async ({ groupId, offsets }, context) => {
		const { errorCode, topics } = await context.ask(offsetDelete, () => ({
			groupId,
			topics: byTopic(offsets).map(({ topic, partitions }) => ({
				name: topic,
				partitions: partitions.map((partitionIndex) => ({ partitionIndex }))
			}))
		}));
		const codes = new Map(topics.flatMap(({ name, partitions }) => partitions.map((each) => [partitionKey({
			topic: name,
			partition: each.partitionIndex
		}), each.errorCode])));
		const codeOf = (key) => codes.get(key) ?? (errorCode === 0 ? UNKNOWN_SERVER_ERROR : errorCode);
		return {
			errorCode,
			errorCodes: offsets.map((each) => codeOf(partitionKey(each)))
		};
	}),
	kafkaCall(ApiService.describeGroup, async ({ groupId }, context) => {
		return present((await groupDescriptions([groupId], context))[0], "a description of each group");
	}),
	kafkaCall(ApiService.describeGroups, async ({ groupIds }, context) => {
		const [groups, offsets] = await Promise.all([groupDescriptions(groupIds, context), allOffsets(groupIds, context)]);
		return { groups: groupIds.map((groupId, index) => ({
			group: groups[index],
			committed: offsets.get(groupId)
		})) };
	}),
	kafkaCall(ApiService.deleteGroup, async ({ groupId }, context) => {
		const { results } = await context.ask(deleteGroups, () => ({ groupsNames: [groupId] }));
		return { errorCode: results[0]?.errorCode ?? UNKNOWN_SERVER_ERROR };
	}),
	kafkaCall(ApiService.listGroups, async (_, context) => {
		const { errorCode, groups } = await context.ask(listGroups$1, () => ({}));
		return {
			errorCode,
			groups: groups.map(({ groupId, protocolType, groupState }) => ({
				groupId,
				protocolType,
				state: groupState
			}))
		};
	})
];
async function fetchOffsets({ groupId, all, topics }, context) {
	const wanted = all ? null : topics.map(({ topic, partitions }) => ({
		name: topic,
		partitionIndexes: partitions
	}));
	const response = await context.ask(offsetFetch, (version) => ({
		...version > ONE_GROUP_OFFSETS_VERSION_MAX ? { groups: [{
			groupId,
			topics: wanted
		}] } : {
			groupId,
			topics: wanted
		},
		...version >= STABLE_OFFSETS_VERSION_MIN && { requireStable: true }
	}), NAMED_OFFSETS_VERSION_MAX);
	return offsetsOf(response.groups[0] ?? response);
}
async function allOffsets(groupIds, context) {
	const { groups } = await context.ask(offsetFetch, (version) => version > ONE_GROUP_OFFSETS_VERSION_MAX ? { groups: groupIds.map((groupId) => ({
		groupId,
		topics: null
	})) } : {
		groupId: groupIds[0] ?? "",
		topics: []
	}, NAMED_OFFSETS_VERSION_MAX);
	return new Map(groups.map((group) => [group.groupId, offsetsOf(group)]));
}
function offsetsOf(found) {
	const offsets = [];
	let { errorCode } = found;
	for (const { name, partitions } of found.topics) for (const each of partitions) {
		if (errorCode === 0) errorCode = each.errorCode;
		const { partitionIndex: partition, committedOffset: offset, committedLeaderEpoch: leaderEpoch } = each;
		offsets.push({
			topic: name,
			partition,
			offset,
			leaderEpoch,
			metadata: each.metadata ?? ""
		});
	}
	return {
		errorCode,
		offsets
	};
}
function orNull(text) {
	return text === "" ? null : text;
}
// packages/libraries/client/src/kafka/calls/metadata-calls.ts
const LOOK_AGAIN_MS$1 = 20;
const METADATA_CALLS = [
	kafkaCall(ApiService.metadata, async (request, context) => infoOf(await ask(request, context))),
	kafkaCall(describedMetadata, async (request, context) => withMoves(infoOf(await ask(request, context)), context, "if allowed")),
	kafkaCall(movingMetadata, async (request, context) => withMoves(infoOf(await ask(request, context)), context, "always"))
];
async function ask(request, context) {
	const { facts, clock, timers } = context;
	const { topics, brokersOnly } = request;
	const isAll = topics.length === 0 && !brokersOnly;
	const asked = new Set(topics);
	for (;;) {
		const response = await context.ask(metadata, () => ({
			topics: isAll ? null : topics.map((name) => ({ name })),
			allowAutoTopicCreation: false
		}));
		facts.learn(response);
		if (!facts.isOld(response, (name) => isAll || asked.has(name), clock.nowMs())) return response;
		if (clock.nowMs() + LOOK_AGAIN_MS$1 >= context.deadlineMs) throw new RequestError("REQUEST_TIMED_OUT", "the broker has not seen the latest change yet");
		await delay(timers, LOOK_AGAIN_MS$1);
	}
}
function infoOf({ clusterId, controllerId, brokers, topics }) {
	return {
		metadataOffset: 0,
		clusterId: clusterId ?? "",
		controllerId,
		brokers: brokers.map(({ nodeId, rack, ...endpoint }) => {
			const address = formatAddress(endpoint);
			return {
				brokerId: nodeId,
				grpcAddress: address,
				kafkaAddress: address,
				rack: rack ?? "",
				host: "",
				brokerEpoch: -1,
				fenced: false,
				shuttingDown: false,
				cordoned: false
			};
		}),
		topics: topics.map(topicOf)
	};
}
function topicOf({ errorCode, name, topicId, partitions }) {
	const topic = name ?? "";
	return {
		errorCode,
		message: "",
		name: topic,
		topicId: errorCode === 0 ? idOf(topic, topicId) : "",
		minInsyncZones: 0,
		partitions: partitions.map(({ partitionIndex, leaderId, leaderEpoch, replicaNodes, isrNodes, offlineReplicas }) => ({
			partition: partitionIndex,
			leaderId,
			leaderEpoch,
			partitionEpoch: -1,
			replicas: replicaNodes,
			isr: isrNodes,
			elr: [],
			addingReplicas: [],
			removingReplicas: [],
			offlineReplicas
		}))
	};
}
async function withMoves(found, context, when) {
	const response = await context.ask(listPartitionReassignments, () => ({ topics: null }));
	if (when === "if allowed" && response.errorCode === errorNumber("CLUSTER_AUTHORIZATION_FAILED")) return found;
	throwRefusal(response.errorCode, response.errorMessage);
	const moves = movesOf(response);
	if (moves.size === 0) return found;
	return {
		...found,
		topics: found.topics.map((topic) => ({
			...topic,
			partitions: topic.partitions.map((info) => ({
				...info,
				...moves.get(partitionKey({
					topic: topic.name,
					partition: info.partition
				}))
			}))
		}))
	};
}
function movesOf({ topics }) {
	return new Map(topics.flatMap(({ name, partitions }) => partitions.map(({ partitionIndex, addingReplicas, removingReplicas }) => [partitionKey({
		topic: name,
		partition: partitionIndex
	}), {
		addingReplicas,
		removingReplicas
	}])));
}
const ISOLATION_VERSION_MIN = 2;
const UNKNOWN_TOPIC_ID = errorNumber("UNKNOWN_TOPIC_ID");
const OFFSET_CALLS = [kafkaCall(ApiService.listOffsets, async ({ items, readCommitted }, context) => {
	const results = /* @__PURE__ */ new Map();
	const requests = inRequests(items, ({ topicId, partition }) => `${topicId} ${partition}`);
	await Promise.all(requests.map((request) => find({
		items: request,
		readCommitted
	}, results, context)));
	return { results: items.map((item) => results.get(item) ?? NOT_FOUND$1) };
}), kafkaCall(ApiService.deleteRecords, async ({ items }, context) => {
	const { topics } = await context.ask(deleteRecords, () => ({
		topics: named(items, context.facts).map(({ name, items: wanted }) => ({
			name,
			partitions: wanted.map(({ partition, beforeOffset: offset }) => ({
				partitionIndex: partition,
				offset
			}))
		})),
		timeoutMs: brokerWaitMs(context)
	}));
	const found = new Map(topics.flatMap(({ name, partitions }) => partitions.map((each) => [partitionKey({
		topic: name,
		partition: each.partitionIndex
	}), each])));
	return { results: items.map(({ topicId, partition }) => {
		const topic = context.facts.nameOf(topicId);
		const result = topic === void 0 ? void 0 : found.get(partitionKey({
			topic,
			partition
		}));
		const errorCode = result?.errorCode ?? UNKNOWN_TOPIC_ID;
		return {
			errorCode,
			message: "",
			logStartOffset: errorCode === 0 ? result?.lowWatermark ?? -1 : -1,
			currentLeader: void 0
		};
	}) };
})];
const NOT_FOUND$1 = {
	errorCode: UNKNOWN_TOPIC_ID,
	message: "",
	offset: -1,
	timestamp: -1,
	leaderEpoch: -1,
	currentLeader: void 0
};
async function find({ items, readCommitted }, results, context) {
	const wanted = named(items, context.facts);
	const { topics } = await context.ask(listOffsets, (version) => ({
		...version >= ISOLATION_VERSION_MIN && readCommitted && { isolationLevel: 1 },
		topics: wanted.map((topic) => ({
			name: topic.name,
			partitions: topic.items.map(({ partition, leaderEpoch, timestamp }) => ({
				partitionIndex: partition,
				currentLeaderEpoch: leaderEpoch,
				timestamp
			}))
		}))
	}));
	const found = new Map(topics.map(({ name, partitions }) => [name, byNumber(partitions)]));
	for (const topic of wanted) for (const item of topic.items) {
		const result = found.get(topic.name)?.get(item.partition);
		if (result !== void 0) results.set(item, {
			...NOT_FOUND$1,
			...result
		});
	}
}
function byNumber(partitions) {
	return new Map(partitions.map((each) => [each.partitionIndex, each]));
}
function named(items, facts) {
	return byTopicName(items.filter(({ topicId }) => facts.nameOf(topicId) !== void 0), ({ topicId }) => facts.nameOf(topicId) ?? "");
}
// packages/libraries/client/src/kafka/calls/quota-calls.ts
const MATCHES = [
	"name",
	"default",
	"any"
];
const QUOTA_CALLS = [kafkaCall(ApiService.describeClientQuotas, async ({ filters, strict }, { ask }) => {
	const components = filters.map(({ type, match, name }) => {
		return {
			entityType: type,
			matchType: MATCHES.indexOf(match),
			match: match === "name" ? name : null
		};
	});
	const { errorCode, errorMessage, entries } = await ask(describeClientQuotas, () => ({
		components,
		strict
	}));
	throwRefusal(errorCode, errorMessage);
	return { entries: (entries ?? []).map(({ entity, values }) => ({
		entity: entity.map(fromKafka),
		values
	})) };
}), kafkaCall(ApiService.alterClientQuotas, async ({ alterations, validateOnly }, { ask }) => {
	const asked = alterations.map(({ entity, changes }) => ({
		entity: entity.map(toKafka),
		ops: changes.map(({ key, value }) => ({
			key,
			value: value ?? 0,
			remove: value === void 0
		}))
	}));
	const { entries } = await ask(alterClientQuotas, () => ({
		entries: asked,
		validateOnly
	}));
	throwNotController(entries);
	const found = new Map(entries.map((entry) => [keyOf$1(entry.entity), entry]));
	return {
		metadataOffset: 0,
		outcomes: asked.map(({ entity }) => outcomeOf$1(found.get(keyOf$1(entity)))),
		notice: ""
	};
})];
function toKafka({ type, name }) {
	return {
		entityType: type,
		entityName: name ?? null
	};
}
function fromKafka({ entityType, entityName }) {
	return {
		type: entityType,
		name: entityName ?? void 0
	};
}
function keyOf$1(entity) {
	return entity.map(({ entityType, entityName }) => JSON.stringify([entityType, entityName])).sort().join();
}
// packages/libraries/client/src/kafka/calls/share-calls.ts
const SHARE_HEARTBEAT = {
	kind: "unary",
	path: shareGroupHeartbeat.name,
	request: json(),
	response: json()
};
const SHARE_CALLS = [kafkaCall(SHARE_HEARTBEAT, (request, context) => context.ask(shareGroupHeartbeat, () => request))];
// packages/libraries/client/src/kafka/calls/user-calls.ts
const MECHANISMS = [
	"unspecified",
	"sha-256",
	"sha-512"
];
const DUPLICATE_RESOURCE = errorNumber("DUPLICATE_RESOURCE");
const USER_CALLS = [kafkaCall(ApiService.describeScramCredentials, async ({ users }, { ask }) => {
	const wanted = users.length === 0 ? null : users.map((name) => ({ name }));
	const { errorCode, errorMessage, results } = await ask(describeUserScramCredentials, () => ({ users: wanted }));
	throwRefusal(errorCode, errorMessage);
	return { users: results.map((result) => ({
		user: result.user,
		outcome: outcomeOf$1(result),
		credentials: result.credentialInfos.map(({ mechanism, iterations }) => {
			return {
				mechanism: MECHANISMS[mechanism] ?? "unspecified",
				iterations
			};
		})
	})) };
}), kafkaCall(ApiService.alterScramCredentials, async ({ upsertions, deletions }, context) => {
	const changes = [...upsertions, ...deletions];
	const outcomes = new Map((await alter(changes, context)).map((each) => [each.user, each]));
	const apart = changes.filter(({ user }) => outcomes.get(user)?.outcome?.errorCode === DUPLICATE_RESOURCE);
	for (const [index, part] of inRequests(apart, ({ user }) => user).entries()) {
		const left = part.filter(({ user }) => index === 0 || outcomes.get(user)?.outcome?.errorCode === 0);
		for (const each of await alter(left, context)) outcomes.set(each.user, each);
	}
	return {
		metadataOffset: 0,
		outcomes: [...outcomes.values()],
		notice: ""
	};
})];
async function alter(changes, { ask }) {
	const named = changes.map((each) => ({
		...each,
		name: each.user,
		mechanism: MECHANISMS.indexOf(each.mechanism)
	}));
	const { results } = await ask(alterUserScramCredentials, () => ({
		deletions: named.filter((each) => !("salt" in each)),
		upsertions: named.filter((each) => "salt" in each)
	}));
	return results.map((result) => ({
		user: result.user,
		outcome: outcomeOf$1(result)
	}));
}
// packages/libraries/client/src/kafka/kafka-login.ts
const SESSION_SHARE = .8;
const SESSION_MS_MIN = 1e3;
const SESSION_MS_MAX = 864e5;
async function logIn(credentials, ask) {
	const { errorCode, mechanisms } = await ask(saslHandshake, { mechanism: credentials.mechanism });
	if (errorCode !== 0) {
		const why = mechanisms.length > 0 ? `offers only ${mechanisms.join(", ")}` : "has no SASL";
		throw new RequestError(errorCodeFromNumber(errorCode), `the listener ${why}`);
	}
	let sessionMs = 0;
	await credentials.exchange(async (authBytes) => {
		const answer = await ask(saslAuthenticate, { authBytes });
		const code = errorCodeFromNumber(answer.errorCode);
		if (answer.errorCode !== 0) throw new RequestError(code, answer.errorMessage ?? code);
		sessionMs = answer.sessionLifetimeMs;
		return answer.authBytes;
	});
	return sessionMs > 0 ? Math.min(Math.max(sessionMs * SESSION_SHARE, SESSION_MS_MIN), SESSION_MS_MAX) : void 0;
}
// packages/libraries/client/src/kafka/kafka-connection.ts
const RESPONSE_BYTES_MAX$1 = 268435456;
const OPEN_MS_MAX = 1e4;
const LOGIN_MS_MAX = 4e4;
const API_VERSIONS_VERSION = 3;
const UNSUPPORTED_VERSION = errorNumber("UNSUPPORTED_VERSION");
const SOFTWARE = {
	clientSoftwareName: "moldau",
	clientSoftwareVersion: "1"
};
var KafkaConnection = class {
	address;
	#ports;
	#clientId;
	#events;
	#stream;
	#frames = new FrameSplitter(RESPONSE_BYTES_MAX$1);
	#pending = /* @__PURE__ */ new Map();
	#openTimer;
	#state = "opening";
	#loginTimer;
	#waiting = [];
	#versions;
	#correlations = new WrappingNumbers(2 ** 31);
	#isAnswered = false;
	#isEnding = false;
	#closed;
	constructor(ports, address, clientId, events) {
		this.address = address;
		this.#ports = ports;
		this.#clientId = clientId;
		this.#events = events;
		this.#openTimer = ports.timers.after(OPEN_MS_MAX, () => {
			ports.timers.afterPoll(() => {
				if (this.#versions === void 0) this.#fail({
					code: "refused",
					message: `no answer from ${address}`
				});
			});
		});
		this.#stream = ports.byteStreams.connect(address, {
			onBytes: (bytes) => this.#onBytes(bytes),
			onReady: events.onReady,
			onClose: (reason) => this.#fail(this.#lossOf(reason))
		});
		this.#negotiate(API_VERSIONS_VERSION);
	}
	get isClosed() {
		return this.#closed !== void 0 || this.#isEnding;
	}
	ready() {
		if (this.isClosed) return false;
		return this.#state === "opening" || this.#waiting.length === 0 && this.#stream.ready();
	}
	ask(api, request, { timeoutMs, versionMax }) {
		return new Promise((resolve, reject) => {
			let isLate = false;
			const timer = timeoutMs === Infinity ? void 0 : this.#ports.timers.after(timeoutMs, () => {
				isLate = true;
				reject(new RpcError({
					code: "deadline",
					message: `${this.address} did not answer ${api.name} within ${Math.round(timeoutMs)} ms`
				}));
			});
			const fail = (error) => {
				timer?.cancel();
				reject(error);
			};
			const send = () => {
				if (isLate) return;
				const version = this.#versionOf(api, versionMax);
				const read = (frame) => {
					const response = decodeResponse(api, version, frame);
					timer?.cancel();
					this.#isAnswered = true;
					resolve(response);
				};
				this.#send(api, version, request(version), {
					read,
					fail
				});
			};
			this.#inTurn(send, fail);
		});
	}
	tell(api, request, options) {
		const send = () => {
			const version = this.#versionOf(api, options.versionMax);
			this.#send(api, version, request(version), void 0);
		};
		this.#inTurn(send, () => void 0);
	}
	pause() {
		this.#stream.pause();
	}
	resume() {
		this.#stream.resume();
	}
	end() {
		this.#isEnding = true;
		if (this.#waiting.length === 0) this.#stream.end();
	}
	destroy(reason) {
		this.#fail(reason);
	}
	#inTurn(send, fail) {
		if (this.#closed !== void 0) fail(new RpcError(this.#closed));
		else if (this.#state === "open") attempt(send, fail);
		else {
			this.#waiting.push({
				send,
				fail
			});
			this.#logInIfDue();
		}
	}
	#send(api, apiVersion, request, pending) {
		const correlationId = this.#correlations.next(this.#pending);
		const parts = encodeRequest(api, {
			apiVersion,
			correlationId,
			clientId: this.#clientId
		}, request);
		if (pending !== void 0) this.#pending.set(correlationId, pending);
		this.#stream.write(parts);
	}
	#negotiate(version) {
		const read = (frame) => {
			const { errorCode, apiKeys } = decodeResponse(apiVersions, version, frame);
			if (errorCode === UNSUPPORTED_VERSION && version > 0) this.#negotiate(0);
			else if (errorCode !== 0) throw new MalformedBytesError(`ApiVersions is answered with error ${errorCode}`);
			else this.#onVersions(new Map(apiKeys.map(({ apiKey, minVersion: min, maxVersion: max }) => [apiKey, {
				min,
				max
			}])));
		};
		this.#send(apiVersions, version, SOFTWARE, {
			read,
			fail: () => void 0
		});
	}
	#onVersions(versions) {
		this.#openTimer.cancel();
		this.#versions = versions;
		const { credentials } = this.#ports;
		if (credentials === void 0) this.#open();
		else this.#logIn(credentials);
	}
	#logInIfDue() {
		const { credentials } = this.#ports;
		if (this.#state === "loginDue" && this.#waiting.length > 0 && this.#pending.size === 0 && credentials !== void 0) this.#logIn(credentials);
	}
	#logIn(credentials) {
		const login = `the ${credentials.mechanism} login at ${this.address}`;
		this.#state = "loggingIn";
		this.#loginTimer = this.#ports.timers.after(LOGIN_MS_MAX, () => this.#fail({
			code: "refused",
			message: `${login} did not end within ${LOGIN_MS_MAX} ms`
		}));
		logIn(credentials, (api, request) => this.#askAtOnce(api, request)).then((sessionMs) => this.#onLoggedIn(sessionMs), (error) => {
			const code = error instanceof RpcError ? error.code : "unauthenticated";
			this.#fail({
				code,
				message: `${login} failed: ${error.message}`
			});
		});
	}
	#askAtOnce(api, request) {
		return new Promise((resolve, fail) => {
			if (this.#closed !== void 0) throw new RpcError(this.#closed);
			const version = this.#versionOf(api);
			this.#send(api, version, request, {
				read: (frame) => resolve(decodeResponse(api, version, frame)),
				fail
			});
		});
	}
	#onLoggedIn(sessionMs) {
		if (this.#closed !== void 0) return;
		this.#loginTimer?.cancel();
		if (sessionMs !== void 0) this.#loginTimer = this.#ports.timers.after(sessionMs, () => {
			this.#state = "loginDue";
		});
		this.#open();
	}
	#open() {
		this.#state = "open";
		for (const { send, fail } of this.#waiting.splice(0)) attempt(send, fail);
		if (this.#isEnding) this.#stream.end();
		else this.#events.onReady();
	}
	#versionOf(api, versionMax = Infinity) {
		const ours = parseVersions(api.versions);
		const theirs = this.#versions?.get(api.key);
		if (theirs === void 0) throw new RequestError("UNSUPPORTED_VERSION", `broker ${this.address} does not support ${api.name}`);
		const version = Math.min(ours.max, theirs.max, versionMax);
		if (version >= Math.max(ours.min, theirs.min)) return version;
		const spoken = `it supports versions ${theirs.min} to ${theirs.max}, this client ${ours.min} to ${Math.min(ours.max, versionMax)}`;
		throw new RequestError("UNSUPPORTED_VERSION", `broker ${this.address} and ${api.name}: ${spoken}`);
	}
	#onBytes(bytes) {
		if (this.#closed !== void 0) return;
		this.#frames.append(bytes);
		try {
			for (let frame = this.#frames.next(); frame !== void 0; frame = this.#frames.next()) this.#onFrame(frame);
		} catch (error) {
			if (!(error instanceof MalformedBytesError)) throw error;
			const message = `${this.address} does not answer as a Kafka broker: ${error.message}`;
			this.#fail({
				code: this.#versions === void 0 ? "unimplemented" : "broken",
				message
			});
		}
	}
	#onFrame(frame) {
		const correlationId = responseCorrelationId(frame);
		const pending = this.#pending.get(correlationId);
		if (pending === void 0) throw new MalformedBytesError(`a response to request ${correlationId}, which was not sent`);
		pending.read(frame);
		this.#pending.delete(correlationId);
		this.#logInIfDue();
	}
	#lossOf({ code, message }) {
		if (this.#isEnding || code === "unauthenticated") return {
			code,
			message
		};
		if (this.#state === "loggingIn") return {
			code: "refused",
			message: `${this.address} closed the connection during the login (${message})`
		};
		if (this.#versions === void 0 && code !== "refused") return {
			code: "refused",
			message: `${this.address} closed the connection before it answered: is it a Kafka listener, and do both sides or neither use TLS? (${message})`
		};
		if (code !== "ended") return {
			code,
			message
		};
		const hint = this.#isAnswered || this.#ports.credentials ? "" : ": perhaps it wants a login (SASL)";
		return {
			code: "broken",
			message: `${this.address} closed the connection${hint}`
		};
	}
	#fail(reason) {
		if (this.#closed !== void 0) return;
		this.#closed = reason;
		this.#openTimer.cancel();
		this.#loginTimer?.cancel();
		this.#stream.destroy();
		const lost = [...this.#pending.values(), ...this.#waiting.splice(0)];
		this.#pending.clear();
		for (const { fail } of lost) fail(new RpcError(reason));
		this.#events.onClose(reason);
	}
};
function attempt(send, fail) {
	try {
		send();
	} catch (error) {
		fail(error);
	}
}
// packages/libraries/client/src/kafka/kafka-fetch-stream.ts
const WAIT_MS$1 = 500;
const WAIT_MS_WHEN_FULL = 50;
const ANSWER_BYTES_MAX$1 = 16777216;
const ANSWER_BYTES_MIN = 1048576;
const ANSWER_MS_LONG = 5;
const FEW_RECORDS_BYTES_MAX = 16384;
const PARTITION_BYTES_MIN = 262144;
const ROOM_BYTES_MIN = 1048576;
const ROOM_WAIT_MS = 5;
const ANSWER_TIMEOUT_MS$1 = 3e4;
const NAMED_VERSION_MAX$1 = 12;
const DIVERGENCE_VERSION_MIN = 12;
var KafkaFetchStream = class {
	#ports;
	#facts;
	#events;
	#connection;
	#subscriptions = /* @__PURE__ */ new Map();
	#isAsking = false;
	#answerBytes = ANSWER_BYTES_MIN;
	#busyCount = 1;
	#roomTimer;
	constructor(ports, of, events) {
		this.#ports = ports;
		this.#facts = of.facts;
		this.#events = events;
		this.#connection = new KafkaConnection(ports, of.address, of.clientId, {
			onReady: () => events.onReady(),
			onClose: (reason) => events.onClose(reason)
		});
	}
	send({ subscribe, unsubscribe, credit }) {
		for (const each of subscribe) this.#subscribe(each);
		for (const number of unsubscribe) this.#subscriptions.delete(number);
		for (const { subscription, creditBytes } of credit) {
			const found = this.#subscriptions.get(subscription);
			if (found === void 0) continue;
			found.creditBytes += creditBytes;
			found.shareBytes = Math.max(found.shareBytes, found.creditBytes);
		}
		this.#askSoon();
		return true;
	}
	ready() {
		return !this.#connection.isClosed;
	}
	pause() {
		this.#connection.pause();
	}
	resume() {
		this.#connection.resume();
	}
	close(reason = {
		code: "ended",
		message: "closed"
	}) {
		this.#subscriptions.clear();
		this.#roomTimer?.cancel();
		this.#connection.destroy(reason);
	}
	#subscribe({ subscription, topicId, partition, creditBytes, ...wanted }) {
		const topic = this.#facts.nameOf(topicId);
		if (topic === void 0) {
			const refusal = {
				...NOTHING$2,
				subscription,
				errorCode: errorNumber("UNKNOWN_TOPIC_ID")
			};
			queueMicrotask(() => this.#push([refusal]));
			return;
		}
		this.#subscriptions.set(subscription, {
			...wanted,
			subscription,
			topicId,
			topic,
			partition,
			creditBytes,
			shareBytes: creditBytes,
			fullSinceMs: 0
		});
	}
	#askSoon() {
		if (this.#isAsking) return;
		let roomBytes = 0;
		for (const { creditBytes } of this.#subscriptions.values()) roomBytes += Math.max(creditBytes, 0);
		if (roomBytes >= ROOM_BYTES_MIN && this.#fullMs >= ROOM_WAIT_MS) this.#ask();
		else if (roomBytes > 0) this.#roomTimer ??= this.#ports.timers.after(ROOM_WAIT_MS, () => this.#ask());
	}
	get #isAllDelivered() {
		for (const { creditBytes, shareBytes } of this.#subscriptions.values()) if (creditBytes < shareBytes) return false;
		return true;
	}
	get #fullMs() {
		let sinceMs = -Infinity;
		for (const { creditBytes, fullSinceMs } of this.#subscriptions.values()) if (creditBytes <= 0) sinceMs = Math.max(sinceMs, fullSinceMs);
		return this.#ports.clock.nowMs() - sinceMs;
	}
	#ask() {
		this.#roomTimer?.cancel();
		this.#roomTimer = void 0;
		if (this.#isAsking || this.#connection.isClosed) return;
		const open = [...this.#subscriptions.values()].filter(({ creditBytes }) => creditBytes > 0);
		if (open.length === 0) return;
		this.#isAsking = true;
		const maxWaitMs = open.length === this.#subscriptions.size ? WAIT_MS$1 : Math.ceil(Math.min(Math.max(this.#fullMs, ROOM_WAIT_MS), WAIT_MS_WHEN_FULL));
		const partitionBytes = Math.max(Math.floor(this.#answerBytes / this.#busyCount), PARTITION_BYTES_MIN);
		const askedMs = this.#ports.clock.nowMs();
		const asked = new AskedTopics(open);
		const request = (version) => ({
			maxWaitMs,
			minBytes: 1,
			maxBytes: ANSWER_BYTES_MAX$1,
			isolationLevel: open.some(({ readCommitted }) => readCommitted) ? 1 : 0,
			rackId: open.every(({ rack }) => rack !== "") ? open[0]?.rack ?? "" : "",
			topics: asked.topics.map(({ name, topicId, items }) => ({
				topic: name,
				topicId,
				partitions: items.map(({ partition, offset, leaderEpoch, lastFetchedEpoch, creditBytes }) => ({
					partition,
					currentLeaderEpoch: leaderEpoch,
					fetchOffset: offset,
					lastFetchedEpoch: version < DIVERGENCE_VERSION_MIN ? -1 : lastFetchedEpoch,
					partitionMaxBytes: Math.min(creditBytes, partitionBytes)
				}))
			}))
		});
		const options = {
			timeoutMs: maxWaitMs + ANSWER_TIMEOUT_MS$1,
			versionMax: asked.haveIds ? void 0 : NAMED_VERSION_MAX$1
		};
		this.#connection.ask(fetch, request, options).then((response) => this.#answered(asked, response, this.#ports.clock.nowMs() - askedMs), (error) => this.#failed(error));
	}
	#answered(asked, response, elapsedMs) {
		this.#isAsking = false;
		const isWaitedFor = this.#isAllDelivered;
		if (response.errorCode !== 0) {
			this.close({
				code: "broken",
				message: `the broker refused the fetch request: error ${response.errorCode}`
			});
			return;
		}
		const pushes = [];
		let bytes = 0;
		let busyCount = 0;
		for (const { topic, topicId, partitions } of response.responses) for (const data of partitions) {
			const each = asked.find({
				topicId,
				name: topic
			}, data.partitionIndex);
			if (each === void 0 || this.#subscriptions.get(each.subscription) !== each) continue;
			const push = this.#pushOf(each, data, response);
			if (push !== void 0) pushes.push(push);
			const recordBytes = data.records?.length ?? 0;
			bytes += recordBytes;
			if (recordBytes > 0) busyCount++;
		}
		if (busyCount > 0) this.#busyCount = busyCount;
		if (!isWaitedFor) this.#answerBytes = Math.max(this.#answerBytes / 2, ANSWER_BYTES_MIN);
		else if (elapsedMs >= ANSWER_MS_LONG && bytes >= this.#answerBytes / 2) this.#answerBytes = Math.min(this.#answerBytes * 2, ANSWER_BYTES_MAX$1);
		if (bytes > FEW_RECORDS_BYTES_MAX) this.#askSoon();
		else this.#ports.timers.endOfTurn(() => this.#askSoon());
		if (pushes.length > 0) this.#push(pushes);
	}
	#pushOf(each, data, response) {
		const { subscription } = each;
		const { errorCode, divergingEpoch, lastStableOffset, logStartOffset } = data;
		const isDiverging = divergingEpoch.endOffset >= 0;
		const highWatermark = lastStableOffset >= 0 ? lastStableOffset : data.highWatermark;
		const push = {
			...NOTHING$2,
			subscription,
			errorCode,
			highWatermark,
			logStartOffset
		};
		if (errorCode !== 0 || isDiverging) {
			this.#subscriptions.delete(subscription);
			const currentLeader = this.#facts.leaderOf(data.currentLeader, response.nodeEndpoints);
			return {
				...push,
				currentLeader,
				diverging: isDiverging ? divergingEpoch : void 0
			};
		}
		if (data.preferredReadReplica >= 0) {
			this.#subscriptions.delete(subscription);
			const brokerId = data.preferredReadReplica;
			return {
				...push,
				readReplica: {
					brokerId,
					grpcAddress: this.#facts.addressOf(brokerId) ?? ""
				}
			};
		}
		const all = data.records ?? NO_BYTES$1;
		const records = all.subarray(0, wholeBatchesBytes(all));
		if (records.length === 0) return push;
		this.#subscriptions.delete(subscription);
		this.#subscriptions.set(subscription, each);
		each.creditBytes -= records.length;
		if (each.creditBytes <= 0) each.fullSinceMs = this.#ports.clock.nowMs();
		try {
			const last = lastBatch(records);
			each.offset = Math.max(each.offset, batchEndOffset(last));
			each.lastFetchedEpoch = last.leaderEpoch;
			return {
				...push,
				records,
				abortedTransactions: data.abortedTransactions ?? []
			};
		} catch (error) {
			if (!(error instanceof MalformedBytesError)) throw error;
			return {
				...push,
				records
			};
		}
	}
	#push(pushes) {
		this.#events.onMessage({ pushes }, NO_BYTES$1);
	}
	#failed(error) {
		this.#isAsking = false;
		if (this.#connection.isClosed) return;
		const code = error instanceof RequestError && error.code === "UNSUPPORTED_VERSION" ? "unimplemented" : "broken";
		this.close(error instanceof RpcError ? error : {
			code,
			message: String(error)
		});
	}
};
const NO_BYTES$1 = /* @__PURE__ */ new Uint8Array(0);
const NOTHING$2 = {
	errorCode: 0,
	message: "",
	highWatermark: -1,
	logStartOffset: -1,
	records: NO_BYTES$1,
	currentLeader: void 0,
	diverging: void 0,
	lastStableOffset: -1,
	abortedTransactions: [],
	readReplica: void 0
};
function lastBatch(records) {
	let position = 0;
	for (let next = 0; next < records.length; next += batchBytesAt(records, next)) position = next;
	return parseBatchHeader(records, position);
}
// packages/libraries/client/src/kafka/kafka-produce-stream.ts
const REQUESTS_IN_FLIGHT_MAX = 5;
const DIVIDED_BYTES_MIN = 131072;
const NAMED_VERSION_MAX = 12;
const EXPLICIT_VERSION_MAX = 11;
var KafkaProduceStream = class {
	#facts;
	#events;
	#connection;
	#inFlight = 0;
	constructor(ports, of, events) {
		this.#facts = of.facts;
		this.#events = events;
		this.#connection = new KafkaConnection(ports, of.address, of.clientId, {
			onReady: () => this.ready() && events.onReady(),
			onClose: (reason) => events.onClose(reason)
		});
	}
	send({ items }) {
		const named = [];
		for (const item of items) {
			const topic = this.#facts.nameOf(item.topicId);
			if (topic !== void 0) named.push({
				...item,
				topic
			});
			else this.#refuse([item], new RequestError("UNKNOWN_TOPIC_ID", "the topic no longer exists"));
		}
		const bytesMax = this.#requestBytesMax(named);
		for (const request of inRequests(named, ({ topicId, partition }) => `${topicId} ${partition}`)) for (const part of bySize(request, bytesMax)) this.#send(part);
		return this.ready();
	}
	ready() {
		return this.#inFlight < REQUESTS_IN_FLIGHT_MAX && this.#connection.ready();
	}
	pause() {
		this.#connection.pause();
	}
	resume() {
		this.#connection.resume();
	}
	close(reason) {
		if (reason === void 0) this.#connection.end();
		else this.#connection.destroy(reason);
	}
	#requestBytesMax(items) {
		const bytes = items.reduce((sum, { records }) => sum + records.length, 0);
		return Math.max(bytes / Math.max(REQUESTS_IN_FLIGHT_MAX - this.#inFlight, 1), DIVIDED_BYTES_MIN);
	}
	#send(items) {
		const [first] = items;
		if (first === void 0) return;
		const { acks } = first;
		const timeoutMs = Math.floor(first.timeoutMs * WAIT_SHARE);
		const asked = new AskedTopics(items);
		const topicData = asked.topics.map(({ name, topicId, items: batches }) => ({
			name,
			topicId,
			partitionData: batches.map(({ partition, records }) => ({
				index: partition,
				records
			}))
		}));
		const request = {
			transactionalId: first.transactionalId || null,
			acks,
			timeoutMs,
			topicData
		};
		const versionMax = first.transactionalId !== "" && this.#facts.transactionVersion < 2 ? EXPLICIT_VERSION_MAX : asked.haveIds ? void 0 : NAMED_VERSION_MAX;
		if (acks === 0) {
			this.#connection.tell(produce, () => request, { versionMax });
			return;
		}
		this.#inFlight++;
		this.#connection.ask(produce, () => request, {
			timeoutMs: Infinity,
			versionMax
		}).then((response) => this.#answered(asked, response), (error) => {
			this.#inFlight--;
			if (!(error instanceof RpcError)) this.#refuse(items, error);
		});
	}
	#answered(asked, { responses, nodeEndpoints }) {
		const wasFull = !this.ready();
		this.#inFlight--;
		const results = [];
		for (const topic of responses) for (const each of topic.partitionResponses) {
			const item = asked.find(topic, each.index);
			if (item === void 0) continue;
			results.push({
				correlation: item.correlation,
				errorCode: each.errorCode,
				message: each.errorMessage ?? "",
				baseOffset: each.baseOffset,
				logStartOffset: each.logStartOffset,
				acknowledged: "unspecified",
				currentLeader: this.#facts.leaderOf(each.currentLeader, nodeEndpoints),
				recordErrors: each.recordErrors.map(({ batchIndex, batchIndexErrorMessage }) => ({
					index: batchIndex,
					message: batchIndexErrorMessage ?? ""
				}))
			});
		}
		this.#events.onMessage({ results }, NO_MEMORY);
		if (wasFull && this.ready()) this.#events.onReady();
	}
	#refuse(items, error) {
		const isRefusal = error instanceof RequestError;
		const result = {
			errorCode: errorNumber(isRefusal ? error.code : "UNKNOWN_SERVER_ERROR"),
			message: isRefusal ? error.message : String(error),
			baseOffset: -1,
			logStartOffset: -1,
			currentLeader: void 0,
			recordErrors: []
		};
		const results = items.map(({ correlation }) => ({
			...result,
			correlation,
			acknowledged: "unspecified"
		}));
		queueMicrotask(() => this.#events.onMessage({ results }, NO_MEMORY));
	}
};
function bySize(items, bytesMax) {
	const groups = [];
	let bytes = Infinity;
	for (const item of items) {
		bytes += item.records.length;
		if (bytes > bytesMax) {
			groups.push([]);
			bytes = item.records.length;
		}
		groups.at(-1)?.push(item);
	}
	return groups;
}
const NO_MEMORY = /* @__PURE__ */ new Uint8Array(0);
// packages/libraries/client/src/kafka/share-acknowledgements.ts
const TYPES = {
	unspecified: 0,
	accept: 1,
	release: 2,
	reject: 3,
	renew: 4
};
function acknowledgementBatches(acknowledgements) {
	const types = /* @__PURE__ */ new Map();
	for (const { firstOffset, endOffset, outcome } of acknowledgements) for (let offset = firstOffset; offset < endOffset; offset++) types.set(offset, TYPES[outcome]);
	const batches = [];
	for (const [offset, type] of [...types].sort(([one], [other]) => one - other)) {
		const last = batches.at(-1);
		if (last?.lastOffset === offset - 1 && last.acknowledgeTypes[0] === type) last.lastOffset = offset;
		else batches.push({
			firstOffset: offset,
			lastOffset: offset,
			acknowledgeTypes: [type]
		});
	}
	return batches;
}
// packages/libraries/client/src/kafka/kafka-share-stream.ts
const WAIT_MS = 200;
const ANSWER_TIMEOUT_MS = 3e4;
const ANSWER_BYTES_MAX = 1048576;
const VERSION_MIN = 2;
const RECORD_LIMIT_MODE = 1;
const EPOCH_MAX = 2 ** 31 - 1;
const NO_BYTES = /* @__PURE__ */ new Uint8Array(0);
var KafkaShareStream = class {
	#facts;
	#events;
	#connection;
	#subscriptions = /* @__PURE__ */ new Map();
	#holders = /* @__PURE__ */ new Map();
	#session = /* @__PURE__ */ new Map();
	#acknowledgements = [];
	#epoch = 0;
	#records = 0;
	#recordsMax = 0;
	#isRunning = false;
	constructor(ports, of, events) {
		this.#facts = of.facts;
		this.#events = events;
		this.#connection = new KafkaConnection(ports, of.address, of.clientId, {
			onReady: () => events.onReady(),
			onClose: (reason) => events.onClose(reason)
		});
	}
	send(request) {
		for (const each of request.subscribe) this.#subscriptions.set(each.subscription, each);
		for (const number of request.unsubscribe) this.#subscriptions.delete(number);
		for (const each of request.acknowledgements) {
			const holder = present(this.#holders.get(each.subscription), "the subscription of an acquired record");
			if (each.outcome !== "renew") holder.records -= each.endOffset - each.firstOffset;
			if (holder.records === 0) this.#holders.delete(each.subscription);
			this.#acknowledgements.push({
				...each,
				of: holder.of
			});
		}
		this.#recordsMax = request.limit?.records ?? this.#recordsMax;
		if (!this.#isRunning) this.#run().catch((error) => this.#failed(error));
		return true;
	}
	ready() {
		return !this.#connection.isClosed;
	}
	pause() {
		this.#connection.pause();
	}
	resume() {
		this.#connection.resume();
	}
	close(reason = {
		code: "ended",
		message: "closed"
	}) {
		this.#connection.destroy(reason);
	}
	get #wantsRecords() {
		return this.#subscriptions.size > 0 && this.#records < this.#recordsMax;
	}
	async #run() {
		this.#isRunning = true;
		while (this.#acknowledgements.length > 0 || this.#wantsRecords) {
			const all = this.#acknowledgements.splice(0);
			for (const isRenewAck of [true, false]) {
				const some = all.filter(({ outcome }) => outcome === "renew" === isRenewAck);
				if (some.length > 0) await this.#acknowledge(some, isRenewAck);
			}
			if (this.#wantsRecords) await this.#fetch();
		}
		this.#isRunning = false;
	}
	async #fetch() {
		const open = [...this.#subscriptions.values()];
		const before = this.#session;
		this.#session = new Map(open.map((each) => [keyOf(each), each]));
		const added = open.filter((each) => before.get(keyOf(each)) !== each);
		const forgotten = [...before.values()].filter((each) => !this.#session.has(keyOf(each)));
		const maxRecords = this.#recordsMax - this.#records;
		const request = {
			...this.#nextInSession(open[0]),
			maxWaitMs: WAIT_MS,
			minBytes: 1,
			maxBytes: ANSWER_BYTES_MAX,
			maxRecords,
			batchSize: maxRecords,
			shareAcquireMode: RECORD_LIMIT_MODE,
			topics: byTopicId(added, ({ partition }) => ({
				partitionIndex: partition,
				acknowledgementBatches: []
			})),
			forgottenTopicsData: byTopicId(forgotten, ({ partition }) => partition)
		};
		const inVersion = (version) => {
			if (version >= VERSION_MIN) return request;
			throw new RequestError("UNSUPPORTED_VERSION", `broker ${this.#connection.address} cannot renew the locks of records`);
		};
		const response = await this.#connection.ask(shareFetch, inVersion, { timeoutMs: ANSWER_TIMEOUT_MS });
		throwRefusal(response.errorCode, response.errorMessage);
		const pushes = response.responses.flatMap(({ topicId, partitions }) => partitions.flatMap((data) => this.#pushOf(topicId, data, response) ?? []));
		this.#emit({
			pushes,
			results: []
		});
	}
	#pushOf(topicId, data, { nodeEndpoints, acquisitionLockTimeoutMs: lockMs }) {
		const of = this.#session.get(keyOf({
			topicId,
			partition: data.partitionIndex
		}));
		if (of === void 0) return void 0;
		const { subscription } = of;
		const { errorCode, records, acquiredRecords } = data;
		if (errorCode !== 0) {
			this.#subscriptions.delete(subscription);
			const currentLeader = this.#facts.leaderOf(data.currentLeader, nodeEndpoints);
			return SharePush.create({
				subscription,
				errorCode,
				message: data.errorMessage ?? "",
				currentLeader
			});
		}
		if (acquiredRecords.length === 0) return void 0;
		const acquired = acquiredRecords.map(({ lastOffset, ...each }) => ({
			...each,
			endOffset: lastOffset + 1
		}));
		const count = acquired.reduce((sum, { firstOffset, endOffset }) => sum + endOffset - firstOffset, 0);
		this.#records += count;
		this.#holders.set(subscription, {
			of,
			records: count + (this.#holders.get(subscription)?.records ?? 0)
		});
		return SharePush.create({
			subscription,
			records,
			acquired,
			lockMs
		});
	}
	async #acknowledge(all, isRenewAck) {
		const partitions = byTopicName(all, ({ of }) => keyOf(of)).map(({ items }) => ({
			...present(items[0], "an acknowledgement").of,
			items
		}));
		const request = {
			...this.#nextInSession(partitions[0]),
			isRenewAck,
			topics: byTopicId(partitions, ({ partition, items }) => ({
				partitionIndex: partition,
				acknowledgementBatches: acknowledgementBatches(items)
			}))
		};
		const response = await this.#connection.ask(shareAcknowledge, () => request, { timeoutMs: ANSWER_TIMEOUT_MS });
		throwRefusal(response.errorCode, response.errorMessage);
		const codes = new Map(response.responses.flatMap(({ topicId, partitions: outcomes }) => outcomes.map(({ partitionIndex: partition, errorCode }) => [keyOf({
			topicId,
			partition
		}), errorCode])));
		const results = all.map(({ correlation, of }) => ({
			correlation,
			errorCode: codes.get(keyOf(of)) ?? errorNumber("UNKNOWN_SERVER_ERROR")
		}));
		this.#emit({
			pushes: [],
			results
		});
	}
	#nextInSession(subscription) {
		const { groupId, memberId } = present(subscription, "a partition of the request");
		const shareSessionEpoch = this.#epoch;
		this.#epoch = shareSessionEpoch % EPOCH_MAX + 1;
		return {
			groupId,
			memberId,
			shareSessionEpoch
		};
	}
	#emit(response) {
		if (!this.#connection.isClosed) this.#events.onMessage(response, NO_BYTES);
	}
	#failed(error) {
		if (error instanceof RpcError) {
			this.close(error);
			return;
		}
		const code = error instanceof RequestError ? error.code : "UNKNOWN_SERVER_ERROR";
		const message = error instanceof RequestError ? error.message : String(error);
		if (code === "UNSUPPORTED_VERSION") {
			this.close({
				code: "unimplemented",
				message
			});
			return;
		}
		const refusal = {
			errorCode: errorNumber(code),
			message
		};
		const pushes = [...this.#subscriptions.keys()].map((subscription) => SharePush.create({
			subscription,
			...refusal
		}));
		this.#emit({
			pushes,
			results: []
		});
		this.close({
			code: "failed",
			message
		});
	}
};
function keyOf({ topicId, partition }) {
	return `${topicId} ${partition}`;
}
function byTopicId(items, partitionOf) {
	return byTopicName(items, ({ topicId }) => topicId).map((topic) => ({
		topicId: topic.name,
		partitions: topic.items.map(partitionOf)
	}));
}
// packages/libraries/client/src/kafka/kafka-channel.ts
const CALLS = new Map([
	...METADATA_CALLS,
	...TOPIC_CALLS,
	...OFFSET_CALLS,
	...GROUP_CALLS,
	...SHARE_CALLS,
	...TRANSACTION_CALLS,
	...CLUSTER_CALLS,
	...USER_CALLS,
	...ACL_CALLS,
	...QUOTA_CALLS
].map((call) => [call.method, call]));
const STREAMS = {
	[ApiService.produce.path]: KafkaProduceStream,
	[ApiService.fetch.path]: KafkaFetchStream,
	[ShareApiService.share.path]: KafkaShareStream
};
const CANCELLED$1 = {
	code: "cancelled",
	message: "the channel was closed"
};
var KafkaChannel = class {
	address;
	#parts;
	#lines = /* @__PURE__ */ new Set();
	#streams = /* @__PURE__ */ new Set();
	#shared;
	#spare;
	#closed = false;
	constructor(address, parts) {
		this.address = address;
		this.#parts = parts;
	}
	async call(method, request, { timeoutMs, signal }) {
		const call = CALLS.get(method);
		if (call === void 0) throw new RequestError("UNSUPPORTED_VERSION", cannot(method.path));
		if (this.#closed) throw new RpcError(CANCELLED$1);
		const line = call.waits ? this.#lineToWait() : this.#lineToShare();
		line.calls++;
		try {
			return await abortable(call.run(request, this.#context(line.connection, timeoutMs)), signal);
		} catch (error) {
			line.isStuck ||= call.waits || error instanceof RpcError && error.code === "deadline";
			throw error;
		} finally {
			line.calls--;
			this.#release(line, call.waits);
		}
	}
	open(method, events) {
		const { ports, clientId, facts } = this.#parts;
		const of = {
			address: this.address,
			clientId,
			facts
		};
		const watched = {
			onMessage: events.onMessage,
			onReady: events.onReady,
			onClose: (reason) => {
				this.#streams.delete(stream);
				events.onClose(reason);
			}
		};
		const stream = new (present(STREAMS[method.path], "a stream of the Kafka protocol"))(ports, of, watched);
		this.#streams.add(stream);
		return stream;
	}
	close() {
		this.#closed = true;
		for (const stream of [...this.#streams]) stream.close(CANCELLED$1);
		for (const { connection } of this.#lines) connection.destroy(CANCELLED$1);
	}
	#lineToShare() {
		if (this.#shared === void 0 || this.#shared.isStuck || this.#shared.connection.isClosed) this.#shared = this.#newLine();
		return this.#shared;
	}
	#lineToWait() {
		const spare = this.#spare;
		this.#spare = void 0;
		return spare === void 0 || spare.connection.isClosed ? this.#newLine() : spare;
	}
	#newLine() {
		const line = {
			connection: this.#connect(this.address),
			calls: 0,
			isStuck: false
		};
		this.#lines.add(line);
		return line;
	}
	#connect(address) {
		const { ports, clientId } = this.#parts;
		const connection = new KafkaConnection(ports, address, clientId, {
			onReady: () => void 0,
			onClose: () => {
				for (const line of this.#lines) if (line.connection === connection) this.#lines.delete(line);
			}
		});
		return connection;
	}
	#release(line, waited) {
		if (waited && !line.isStuck && this.#spare === void 0) this.#spare = line;
		else if (line.calls === 0 && (waited || line.isStuck)) line.connection.destroy(CANCELLED$1);
	}
	#context(connection, timeoutMs) {
		const { ports, facts } = this.#parts;
		const { clock, timers } = ports;
		const deadlineMs = clock.nowMs() + timeoutMs;
		const leftMs = () => Math.max(deadlineMs - clock.nowMs(), 1);
		const ask = (api, request, versionMax) => connection.ask(api, request, {
			timeoutMs: leftMs(),
			versionMax
		});
		const askBroker = async (nodeId, api, request) => {
			if (facts.addressOf(nodeId) === void 0) facts.learn(await ask(metadata, () => ({ topics: [] })));
			const address = facts.addressOf(nodeId);
			if (address === void 0) throw new RequestError("BROKER_NOT_AVAILABLE", `there is no broker ${nodeId}`);
			if (address === this.address) return await ask(api, request);
			const other = this.#connect(address);
			try {
				return await other.ask(api, request, { timeoutMs: leftMs() });
			} finally {
				other.destroy(CANCELLED$1);
			}
		};
		return {
			facts,
			clock,
			timers,
			timeoutMs,
			deadlineMs,
			ask,
			askBroker
		};
	}
};
function cannot(path) {
	return `the Kafka protocol has no ${path.slice(path.lastIndexOf("/") + 1)}: use the gRPC address of a Moldau cluster, without kafka://`;
}
// packages/libraries/client/src/kafka/kafka-rpc.ts
var KafkaRpc = class {
	#ports;
	#facts = new ClusterFacts();
	constructor(ports) {
		this.#ports = ports;
	}
	connect(address, { clientId }) {
		return new KafkaChannel(address, {
			ports: this.#ports,
			clientId,
			facts: this.#facts
		});
	}
};
// packages/libraries/client/src/record.ts
const NO_HEADERS = [];
const RECORD_OVERHEAD_BYTES_MAX = 48;
const HEADER_OVERHEAD_BYTES_MAX = 10;
function encodeRecord(topic, record, codecs, nowMs) {
	checkObject("record", record);
	const { timestamp = nowMs, partition } = record;
	if (!Number.isSafeInteger(timestamp) || timestamp < -1 || timestamp >= TIMESTAMP_END_MS) throw new MoldauError("INVALID_ARGUMENT", `a timestamp must be in whole ms since 1970, at most ${TIMESTAMP_END_MS - 1}, not ${timestamp}`, { topic });
	if (partition !== void 0 && !(Number.isSafeInteger(partition) && partition >= 0)) throw new MoldauError("INVALID_ARGUMENT", `a partition must be a whole number of at least 0, not ${partition}`, { topic });
	const data = {
		key: record.key === void 0 || record.key === null ? null : encode(topic, "key", codecs.key, record.key),
		value: record.value === null ? null : encode(topic, "value", codecs.value, record.value),
		headers: record.headers === void 0 ? NO_HEADERS : headersOf(topic, record.headers)
	};
	return {
		data,
		timestamp,
		partition,
		bytesMax: recordBytesMax(data)
	};
}
function withHeaders(topic, record, headers) {
	const data = {
		...record.data,
		headers: headersOf(topic, headers)
	};
	return {
		...record,
		data,
		bytesMax: recordBytesMax(data)
	};
}
function recordBytesMax({ key, value, headers }) {
	let bytesMax = RECORD_OVERHEAD_BYTES_MAX + (key?.length ?? 0) + (value?.length ?? 0);
	for (const header of headers) bytesMax += HEADER_OVERHEAD_BYTES_MAX + header.name.length * 3 + (header.value?.length ?? 0);
	return bytesMax;
}
function encode(topic, what, codec, value) {
	let encoded;
	try {
		encoded = codec.encode(value);
	} catch (error) {
		throw new MoldauError("BAD_RECORD", `the codec of the ${what} rejected it: ${String(error)}`, {
			topic,
			cause: error
		});
	}
	if (encoded instanceof Uint8Array) return encoded;
	const hint = value === void 0 ? "use null for none" : "give the producer a codec, such as string() or json()";
	throw new MoldauError("BAD_RECORD", `a ${what} must be bytes, not ${kindOf(encoded)}: ${hint}`, { topic });
}
function headersOf(topic, init) {
	return (isList(init) ? init : Object.entries(init).map(([name, value]) => ({
		name,
		value
	}))).map(({ name, value }) => {
		if (typeof name !== "string") throw new MoldauError("BAD_RECORD", `the name of a header must be text, not ${kindOf(name)}`, { topic });
		if (typeof value === "string") return {
			name,
			value: utf8Encode(value)
		};
		if (value === null || value instanceof Uint8Array) return {
			name,
			value
		};
		throw new MoldauError("BAD_RECORD", `the value of header ${name} must be text, bytes or null, not ${kindOf(value)}`, { topic });
	});
}
function isList(init) {
	return Array.isArray(init);
}
// packages/libraries/client/src/transactions/transaction.ts
var Transaction = class {
	#parts;
	#commits = [];
	#hasEnded = false;
	constructor(parts) {
		this.#parts = parts;
	}
	send(topic, record) {
		if (this.#hasEnded) return Promise.reject(over());
		const sent = this.#parts.send(topic, record);
		sent.catch(() => void 0);
		return sent;
	}
	enqueue(topic, record) {
		if (this.#hasEnded) throw over();
		return this.#parts.enqueue(topic, record);
	}
	ready() {
		return this.#hasEnded ? Promise.reject(over()) : this.#parts.ready();
	}
	commitOffsets(consumer, offsets) {
		if (this.#hasEnded) return Promise.reject(over());
		const commit = this.#parts.commitOffsets(consumer, offsets);
		commit.catch(() => void 0);
		this.#commits.push(commit);
		return commit;
	}
	async end() {
		this.#hasEnded = true;
		await Promise.all(this.#commits);
	}
};
function over() {
	return new MoldauError("INVALID_ARGUMENT", "the transaction has ended: await all its calls within the function of transaction()");
}
// packages/libraries/client/src/transactions/transactional-id.ts
var TransactionalId = class {
	name;
	#timeoutMs;
	#coordinator;
	#identity;
	#state = "idle";
	#committed = false;
	#mustRaiseEpoch = false;
	#fenced;
	constructor(source, name, timeoutMs) {
		this.name = name;
		this.#timeoutMs = timeoutMs;
		this.#coordinator = new Coordinator(source, "", name);
	}
	get identity() {
		return this.#identity;
	}
	async prepare(limits) {
		await this.settle(limits);
		if (this.#identity === void 0 || this.#mustRaiseEpoch) await this.#initialize(limits);
	}
	async settle(limits) {
		if (this.#fenced !== void 0) throw this.#fenced;
		if (this.#state === "ending") await this.end(this.#committed, limits);
		if (this.#state === "begun") await this.end(false, limits);
	}
	begin() {
		if (this.#state === "idle") this.#state = "begun";
	}
	async add(partitions, limits) {
		const request = {
			...this.#current(),
			partitions,
			verifyOnly: false
		};
		const method = CoordinationService.addPartitionsToTransaction;
		this.#check(codeOfAll(await this.#coordinator.askUntil(method, request, codeOfAll, limits)));
	}
	async abort(limits) {
		if (this.#state === "begun" && this.#fenced === void 0) await this.end(false, limits);
	}
	async end(committed, limits) {
		if (this.#state === "idle") return;
		const before = this.#current();
		this.#state = "ending";
		this.#committed = committed;
		const answer = await this.#askToEnd({
			...before,
			committed
		}, limits);
		const code = answer.errorCode === 0 ? void 0 : errorCodeFromNumber(answer.errorCode);
		if (code !== void 0) {
			this.#mustRaiseEpoch = true;
			const isNothingOpen = code === "INVALID_TXN_STATE" && !committed;
			this.#state = isNothingOpen ? "idle" : "begun";
			if (isNothingOpen) return;
			throw this.failed(transactionError(code, this.name));
		}
		this.#state = "idle";
		const { producerId, producerEpoch } = answer;
		const isRaised = producerId !== before.producerId || producerEpoch !== before.producerEpoch;
		this.#mustRaiseEpoch = !isRaised && !committed;
		this.#identity = {
			transactionalId: this.name,
			producerId,
			producerEpoch
		};
	}
	async #askToEnd(request, limits) {
		try {
			return await this.#coordinator.askUntil(ApiService.endTransaction, request, codeOf, limits);
		} catch (error) {
			if (!request.committed || !(error instanceof MoldauError)) throw error;
			throw new MoldauError("OUTCOME_UNKNOWN", `transactional id ${this.name}: no answer to the commit, so the transaction may be committed or not; the next transaction of this producer waits until that is decided (${error.message})`, { cause: error });
		}
	}
	async #initialize(limits) {
		const { identity } = this;
		const current = identity && {
			producerId: identity.producerId,
			producerEpoch: identity.producerEpoch
		};
		const request = {
			transactionalId: this.name,
			transactionTimeoutMs: this.#timeoutMs,
			current
		};
		const answer = await this.#coordinator.askUntil(ApiService.initProducerId, request, codeOf, limits);
		this.#check(answer.errorCode);
		const { producerId, producerEpoch } = answer;
		this.#identity = {
			transactionalId: this.name,
			producerId,
			producerEpoch
		};
		this.#mustRaiseEpoch = false;
	}
	#current() {
		if (this.#identity !== void 0) return this.#identity;
		throw new MoldauError("INVALID_ARGUMENT", `transactional id ${this.name} has no producer id yet`);
	}
	#check(errorCode) {
		if (errorCode !== 0) throw this.failed(transactionError(errorCodeFromNumber(errorCode), this.name));
	}
	failed(error) {
		if (isFatal(error)) this.#fenced ??= error;
		return error;
	}
};
function codeOf({ errorCode }) {
	return errorCode;
}
const OPERATION_NOT_ATTEMPTED = errorNumber("OPERATION_NOT_ATTEMPTED");
function codeOfAll(answer) {
	const { errorCode, partitionErrorCodes } = answer;
	return partitionErrorCodes.find((code) => code !== 0 && code !== OPERATION_NOT_ATTEMPTED) ?? errorCode;
}
// packages/libraries/client/src/transactions/transactions.ts
const FLUSH_MS_MAX = 5e3;
const ABORT_MS_MAX = 5e3;
const SETTLE_MS_MAX = 5e3;
var Transactions = class {
	#source;
	#settings;
	#hooks;
	#id;
	#open;
	#partitions = /* @__PURE__ */ new Map();
	#isAdding = false;
	#listeners = [];
	#settling;
	constructor(source, settings, hooks) {
		this.#source = source;
		this.#settings = settings;
		this.#hooks = hooks;
		this.#id = new TransactionalId(source, settings.transactionalId, settings.transactionTimeoutMs);
	}
	get transactionalId() {
		return this.#settings.transactionalId;
	}
	get identity() {
		return this.#id.identity;
	}
	async run(work, options) {
		if (this.#open !== void 0) throw new MoldauError("INVALID_ARGUMENT", `${this.#name} is still open: await it first, or create a producer with another id`);
		const open = new Ending(options.signal);
		this.#open = open;
		try {
			await this.#prepare(open);
			return await this.#complete(work, open);
		} finally {
			open.unlink();
			this.#partitions.clear();
			this.#open = void 0;
		}
	}
	mayWrite(topicId, partition) {
		this.#id.begin();
		if (!this.#settings.addsPartitions) return true;
		const key = `${topicId} ${partition}`;
		const found = this.#partitions.get(key);
		if (found?.isAdded) return true;
		if (found === void 0) this.#partitions.set(key, {
			topicId,
			partition,
			isAdded: false
		});
		this.#addSoon();
		return false;
	}
	enqueuedFailed(error) {
		if (this.#open !== void 0) this.#failed(error, this.#open);
	}
	async close(error) {
		this.#open?.end(error);
		await this.#abort();
	}
	async #prepare(open) {
		try {
			throwIfAborted(open);
			if (this.#settling !== void 0) await abortable(this.#settling, open);
			await this.#id.prepare({
				timeoutMs: this.#settings.timeoutMs,
				signal: open
			});
		} catch (error) {
			for (const listener of this.#listeners) listener("aborted");
			throw error;
		}
		this.#listeners = [];
	}
	async #complete(work, open) {
		const transaction = new Transaction({
			send: (topic, record) => this.#send(topic, record, open),
			enqueue: (topic, record) => this.#enqueue(topic, record, open),
			ready: () => this.#hooks.ready(open),
			commitOffsets: (consumer, offsets) => this.#commitOffsets(consumer, offsets, open)
		});
		let outcome = "aborted";
		try {
			const result = await work(transaction);
			await transaction.end();
			await this.#hooks.flush();
			throwIfAborted(open);
			outcome = "unknown";
			await this.#id.end(true, {
				timeoutMs: this.#settings.timeoutMs,
				signal: open
			});
			outcome = "committed";
			return result;
		} catch (error) {
			open.end(new MoldauError("CLOSED", "the transaction has failed"));
			await Promise.allSettled([transaction.end()]);
			await this.#flushBriefly();
			await this.#abort();
			throw error;
		} finally {
			for (const listener of this.#listeners) listener(outcome);
			if (outcome === "committed") this.#listeners = [];
		}
	}
	async #settle(signal) {
		if (this.#open !== void 0) return;
		this.#settling ??= this.#id.settle({
			timeoutMs: SETTLE_MS_MAX,
			signal
		}).catch((err) => {
			this.#source.ports.logger.warn("producer.end_failed", {
				transactionalId: this.transactionalId,
				err
			});
		}).then(() => {
			this.#settling = void 0;
		});
		await abortable(this.#settling, signal);
	}
	async #send(topic, record, open) {
		throwIfAborted(open);
		try {
			return await this.#hooks.send(topic, record);
		} catch (error) {
			throw this.#failed(error, open);
		}
	}
	#enqueue(topic, record, open) {
		throwIfAborted(open);
		try {
			return this.#hooks.enqueue(topic, record);
		} catch (error) {
			throw this.#failed(error, open);
		}
	}
	async #commitOffsets(consumer, offsets, open) {
		if (!open.aborted) this.#id.begin();
		const { identity } = this.#id;
		assert(identity !== void 0, "an open transaction has an identity");
		try {
			const transaction = {
				identity,
				onEnded: (listener) => this.#listeners.push(listener),
				settle: (signal) => this.#settle(signal)
			};
			await consumer.commitInTransaction(transaction, offsets, { signal: open });
		} catch (error) {
			throw this.#failed(error, open);
		}
	}
	#failed(error, open) {
		const failure = errorFromCall(error);
		if (!(failure instanceof MoldauError)) return failure;
		const told = this.#id.failed(this.#explained(failure));
		open.end(told);
		return told;
	}
	#explained(failure) {
		const { code, message, topic, partition, attempts } = failure;
		const details = {
			topic,
			partition,
			attempts,
			cause: failure
		};
		if (isFencing(code)) return transactionError("PRODUCER_FENCED", this.transactionalId, details);
		if (code !== "OUTCOME_UNKNOWN") return failure;
		return new MoldauError("TIMED_OUT", `${this.#name} is aborted, because a record was not acknowledged: ${message}`, details);
	}
	get #name() {
		return `the transaction of ${this.transactionalId}`;
	}
	async #flushBriefly() {
		const late = () => new MoldauError("TIMED_OUT", `${this.#name} is aborted`);
		const limits = {
			timeoutMs: FLUSH_MS_MAX,
			signal: void 0,
			late
		};
		await within(this.#source.ports.timers, this.#hooks.flush(), limits).catch(() => this.#hooks.drop(late()));
	}
	async #abort() {
		try {
			await this.#id.abort({ timeoutMs: ABORT_MS_MAX });
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			const { code, message: reason } = error;
			const fields = {
				transactionalId: this.transactionalId,
				code,
				reason
			};
			this.#source.ports.logger.warn("producer.abort_failed", fields);
		}
	}
	#addSoon() {
		const open = this.#open;
		if (this.#isAdding || open === void 0) return;
		this.#isAdding = true;
		this.#source.ports.timers.endOfTurn(() => {
			const wanted = [...this.#partitions.values()].filter(({ isAdded }) => !isAdded);
			const limits = {
				timeoutMs: this.#settings.timeoutMs,
				signal: open
			};
			(wanted.length === 0 ? Promise.resolve() : this.#id.add(wanted, limits)).then(() => {
				this.#isAdding = false;
				for (const partition of wanted) partition.isAdded = true;
				this.#hooks.onReady();
			}, (error) => {
				this.#isAdding = false;
				const failure = this.#failed(error, open);
				this.#hooks.drop(failure instanceof MoldauError ? failure : new MoldauError("UNKNOWN_SERVER_ERROR", String(failure)));
			});
		});
	}
};
// packages/libraries/registry-client/src/framing.ts
const MAGIC_ID = 0;
const FRAME_BYTES = 5;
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
// packages/libraries/client/src/typed/closed-objects.ts
const ALTERNATIVES = [
	"anyOf",
	"oneOf",
	"allOf"
];
const ABOUT_OTHERS = [
	"additionalProperties",
	"patternProperties",
	"unevaluatedProperties"
];
const CHILDREN = [
	...ALTERNATIVES,
	"items",
	"additionalItems",
	"additionalProperties"
];
const DEFINITIONS = ["definitions", "$defs"];
const BRANCHES_MAX = 1e3;
function withClosedObjects(schema) {
	let sharesDefinitions = false;
	const close = (node) => {
		if (Array.isArray(node)) return node.map(close);
		if (!isNode(node)) return node;
		if (isIntersection(node)) {
			sharesDefinitions ||= JSON.stringify(node).includes("\"$ref\"");
			return node;
		}
		const closed = { ...node };
		for (const name of CHILDREN) if (name in node) closed[name] = close(node[name]);
		if (!isNode(node["properties"])) return closed;
		closed["properties"] = mapValues(node["properties"], close);
		return ABOUT_OTHERS.some((name) => name in node) ? closed : {
			...closed,
			additionalProperties: false
		};
	};
	const root = close(schema);
	if (!isNode(root)) return root;
	const definitions = DEFINITIONS.flatMap((name) => {
		const nodes = root[name];
		return isNode(nodes) ? [[name, mapValues(nodes, close)]] : [];
	});
	return sharesDefinitions ? root : {
		...root,
		...Object.fromEntries(definitions)
	};
}
function withoutUnknown(of, schema) {
	const visit = (value, output, nodes) => {
		if (typeof value !== "object" || value === null) return value;
		const isArray = Array.isArray(value);
		const branches = branchesOf(nodes, isArray ? "array" : "object", schema);
		if (branches === void 0) return value;
		const outputs = Object(output);
		const kept = [];
		let isChanged = false;
		for (const [name, child] of Object.entries(value)) {
			const inner = branches.map((branch) => isArray ? itemOf(branch, Number(name)) : propertyOf(branch, name));
			const isUnknown = !isArray && inner.every((node) => node === false) && !Object.hasOwn(outputs, name);
			const visited = isUnknown ? void 0 : visit(child, outputs[name], inner);
			if (!isUnknown) kept.push([name, visited]);
			isChanged ||= visited !== child;
		}
		if (!isChanged) return value;
		return isArray ? kept.map(([, item]) => item) : Object.fromEntries(kept);
	};
	return visit(of.value, of.output, [schema]);
}
function branchesOf(nodes, type, root) {
	const open = [...nodes];
	const branches = [];
	for (const node of open) {
		if (node === false) continue;
		if (!isNode(node) || isIntersection(node) || open.length > BRANCHES_MAX) return void 0;
		const alternatives = ALTERNATIVES.flatMap((name) => node[name] ?? []);
		if (typeof node["$ref"] === "string") open.push(resolve(node["$ref"], root));
		else if (alternatives.length > 0) open.push(...alternatives);
		else if ([node["type"] ?? type].flat().includes(type)) branches.push(node);
	}
	return branches.length === 0 ? void 0 : branches;
}
function propertyOf(node, name) {
	const { properties, patternProperties, additionalProperties = true } = node;
	if (isNode(properties) && Object.hasOwn(properties, name)) return properties[name];
	return patternProperties === void 0 ? additionalProperties : true;
}
function itemOf({ items = true, additionalItems = true, prefixItems }, index) {
	if (prefixItems !== void 0) return true;
	return Array.isArray(items) ? items[index] ?? additionalItems : items;
}
function resolve(reference, root) {
	const [start, ...steps] = reference.split("/");
	let node = start === "#" ? root : void 0;
	for (const step of steps) node = isNode(node) ? node[step.replaceAll("~1", "/").replaceAll("~0", "~")] : void 0;
	return node;
}
function isIntersection(node) {
	const { allOf } = node;
	if (Array.isArray(allOf) && allOf.length > 1) return true;
	return "properties" in node && [
		...ALTERNATIVES,
		"$ref",
		"if"
	].some((name) => name in node);
}
function isNode(given) {
	return typeof given === "object" && given !== null && !Array.isArray(given);
}
function mapValues(nodes, change) {
	return Object.fromEntries(Object.entries(nodes).map(([name, node]) => [name, change(node)]));
}
// packages/libraries/client/src/typed/validation.ts
const ISSUES_TOLD_MAX = 5;
var ValidationError = class extends MoldauError {
	name = "ValidationError";
	part;
	issues;
	constructor(field, issues) {
		const told = issues.slice(0, ISSUES_TOLD_MAX).map(({ path, message }) => `${pathText(path)}: ${message}`);
		if (issues.length > told.length) told.push(`and ${issues.length - told.length} more`);
		super("BAD_RECORD", `${fieldText(field)} does not fit the schema: ${told.join("; ")}`, detailsOf(field));
		this.part = field.part;
		this.issues = issues;
	}
};
function validate(schema, value, field) {
	const outcomeOf = (result) => result.issues ? new ValidationError(field, Array.from(result.issues, issueOf)) : { output: result.value };
	const thrown = (cause) => badField(field, "made its schema throw", cause);
	try {
		const result = schema["~standard"].validate(value);
		return "then" in result ? Promise.resolve(result).then(outcomeOf).catch(thrown) : outcomeOf(result);
	} catch (cause) {
		return thrown(cause);
	}
}
function badField(field, problem, cause) {
	return new MoldauError("BAD_RECORD", `${fieldText(field)} ${problem}: ${String(cause)}`, {
		...detailsOf(field),
		cause
	});
}
function detailsOf({ topic, partition }) {
	return {
		topic,
		partition
	};
}
function fieldText({ topic, part, partition, offset }) {
	return offset === void 0 ? `the ${part} for topic ${topic}` : `the ${part} at offset ${offset} of ${topic}/${partition}`;
}
function issueOf({ message, path = [] }) {
	return {
		message,
		path: Array.from(path, (segment) => typeof segment === "object" ? segment.key : segment).map((key) => typeof key === "number" ? key : String(key))
	};
}
function pathText(path) {
	return `$${path.map((key) => typeof key === "string" && /^[A-Za-z_$][\w$]*$/.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`).join("")}`;
}
// packages/libraries/client/src/typed/typed-record.ts
const NOTHING$1 = { bytes: null };
const BYTES = bytes();
function encodeTypedRecord(topic, record, of) {
	checkObject("record", record);
	const write = (name, part) => writeJson(record[name], part, {
		topic: topic.name,
		part: name
	}, () => of.registrations?.of(topic, name, part));
	const keyPart = topic.key;
	const key = record.key !== void 0 && record.key !== null && "schema" in keyPart ? write("key", keyPart) : NOTHING$1;
	const value = record.value === null ? NOTHING$1 : write("value", topic.value);
	const encoded = encodeRecord(topic.name, {
		...record,
		key: "schema" in keyPart ? key.bytes : record.key,
		value: value.bytes
	}, {
		key: "schema" in keyPart ? BYTES : keyPart,
		value: BYTES
	}, of.nowMs);
	if (key.later === void 0 && value.later === void 0) return encoded;
	const pending = Promise.all([key.later ?? encoded.data.key, value.later ?? encoded.data.value]).then(([key, value]) => {
		if (key instanceof MoldauError) return key;
		return value instanceof MoldauError ? value : {
			key,
			value
		};
	});
	return {
		...encoded,
		pending
	};
}
function writeJson(input, { schema }, field, register) {
	let text;
	try {
		text = jsonText(input);
	} catch (cause) {
		throw badField(field, "cannot be written as JSON", cause);
	}
	const value = JSON.parse(text);
	const validated = validate(schema, value, field);
	if (validated instanceof MoldauError) throw validated;
	const registered = register();
	const payload = utf8Encode(text);
	const finish = (valid, as) => {
		if (valid instanceof MoldauError) return valid;
		if (as === void 0 || as instanceof MoldauError) return as ?? payload;
		const { output } = valid;
		try {
			if (withoutUnknown({
				value,
				output
			}, as.jsonSchema) === value) return frame(as.id, payload);
			return frame(as.id, utf8Encode(jsonText(withoutUnknown({
				value: JSON.parse(text),
				output
			}, as.jsonSchema))));
		} catch (cause) {
			return badField(field, "cannot be written as JSON", cause);
		}
	};
	if (validated instanceof Promise || registered instanceof Promise) {
		const later = Promise.all([validated, registered]).then(([valid, as]) => finish(valid, as));
		return {
			bytes: registered === void 0 ? payload : frame(0, payload),
			later
		};
	}
	const written = finish(validated, registered);
	if (written instanceof MoldauError) throw written;
	return { bytes: written };
}
// packages/libraries/client/src/typed/typed-topic.ts
function defineTopic(name, definition) {
	checkTopicName(name);
	checkObject("the definition of a topic", definition);
	const { key = string(), value, jsonSchema = {}, partitions, replicationFactor, configs } = definition;
	checkNumber("partitions", partitions);
	checkNumber("replicationFactor", replicationFactor);
	if (configs !== void 0) checkObject("configs", configs);
	checkJsonSchemas(jsonSchema);
	if (!isSchema(value)) throw invalid$3(name, `value must be a Standard Schema, such as one of zod, not ${kindOf(value)}`);
	if (!isSchema(key) && !(typeof key?.encode === "function" && typeof key.decode === "function")) throw invalid$3(name, `key must be a Standard Schema or a codec, such as string(), not ${kindOf(key)}`);
	if (!isSchema(key) && jsonSchema.key !== void 0) throw invalid$3(name, "jsonSchema.key needs a schema as key");
	return {
		name,
		key: isSchema(key) ? {
			schema: key,
			jsonSchema: jsonSchema.key
		} : codecPart(key),
		value: {
			schema: value,
			jsonSchema: jsonSchema.value
		},
		partitions,
		replicationFactor,
		configs,
		has: (message) => message.topic === name
	};
}
function isTypedTopic(given) {
	return typeof given === "object" && given !== null && "has" in given && "value" in given && "name" in given;
}
function isSchema(given) {
	return typeof Object(given)["~standard"]?.validate === "function";
}
function codecPart(codec) {
	return {
		encode: (input) => codec.encode(input),
		decode: (bytes) => codec.decode(bytes)
	};
}
function checkJsonSchemas(given) {
	checkObject("jsonSchema", given);
	for (const [part, schema] of Object.entries(given)) {
		if (part !== "key" && part !== "value") throw new MoldauError("INVALID_ARGUMENT", `jsonSchema has ${part}: write jsonSchema: { value: SCHEMA }`);
		if (schema !== void 0) checkObject(`jsonSchema.${part}`, schema);
	}
}
function invalid$3(topic, problem) {
	return new MoldauError("INVALID_ARGUMENT", `topic ${topic}: ${problem}`, { topic });
}
// packages/libraries/client/src/producer/buffer-pool.ts
const POOL_BYTES_MAX = 4194304;
var BufferPool = class {
	#bufferBytes;
	#free = [];
	#unallocated;
	constructor({ acks, batchBytesMax, bufferBytesMax }) {
		this.#bufferBytes = batchBytesMax;
		this.#unallocated = acks === 0 ? 0 : Math.floor(Math.min(POOL_BYTES_MAX, bufferBytesMax) / batchBytesMax);
	}
	take() {
		if (this.#free.length > 0 || this.#unallocated === 0) return this.#free.pop();
		this.#unallocated--;
		return new Uint8Array(this.#bufferBytes);
	}
	reuse(buffer) {
		this.#free.push(buffer);
	}
	abandon() {
		this.#unallocated++;
	}
};
// packages/libraries/client/src/producer/failure-log.ts
const INTERVAL_MS = 1e4;
var FailureLog = class {
	#clock;
	#logger;
	#toldMs = -Infinity;
	#recordCount = 0;
	#latest;
	constructor(ports) {
		this.#clock = ports.clock;
		this.#logger = ports.logger;
	}
	failed(error, recordCount) {
		this.#latest = error;
		this.#recordCount += recordCount;
		if (this.#clock.nowMs() - this.#toldMs >= INTERVAL_MS) this.tell();
	}
	tell() {
		if (this.#latest === void 0) return;
		const { code, message, topic, partition } = this.#latest;
		const fields = {
			code,
			reason: message,
			topic,
			partition,
			recordCount: this.#recordCount
		};
		this.#logger.error("producer.enqueued_records_failed", fields);
		this.#toldMs = this.#clock.nowMs();
		this.#recordCount = 0;
		this.#latest = void 0;
	}
};
// packages/libraries/client/src/producer/delivery-line.ts
var DeliveryLine = class {
	#inFlightMax;
	#sequenced;
	#batches = [];
	#inFlightCount = 0;
	#rewinding = false;
	#broken = false;
	#sequenceNext = 0;
	#ordinalNext = 0;
	#ordinalDelivered = -1;
	constructor(options) {
		this.#inFlightMax = options.inFlightMax;
		this.#sequenced = options.sequenced;
	}
	get batches() {
		return this.#batches;
	}
	get inFlightCount() {
		return this.#inFlightCount;
	}
	get mustRenew() {
		return this.#broken && this.#inFlightCount === 0;
	}
	get mayAdmit() {
		return !this.#rewinding && !this.#broken && this.#isInWindow(this.#ordinalNext);
	}
	admit(batch) {
		assert(this.mayAdmit, "a batch is admitted only when all batches before it are in flight");
		batch.sequence = this.#sequenceNext;
		batch.ordinal = this.#ordinalNext++;
		batch.inFlight = true;
		this.#sequenceNext = sequenceAfter(this.#sequenceNext, batch.recordCount);
		this.#batches.push(batch);
		this.#inFlightCount++;
	}
	takeResends() {
		if (!this.#rewinding || this.#broken || this.#inFlightCount > 0) return [];
		const resent = this.#batches.filter(({ ordinal }) => this.#isInWindow(ordinal));
		for (const batch of resent) batch.inFlight = true;
		this.#inFlightCount = resent.length;
		this.#rewinding = resent.length < this.#batches.length;
		return resent;
	}
	answered(batch, outcome) {
		assert(batch.inFlight && this.#batches.includes(batch), "only a batch in flight can be answered");
		batch.inFlight = false;
		this.#inFlightCount--;
		switch (outcome) {
			case "delivered":
				this.#remove(batch);
				this.#ordinalDelivered = Math.max(this.#ordinalDelivered, batch.ordinal);
				return [{
					batch,
					kind: "delivered"
				}, ...this.#takeOvertaken()];
			case "refused":
				this.#remove(batch);
				this.#break();
				return [{
					batch,
					kind: "refused"
				}];
			case "unknown":
				batch.maybeAppended = true;
				break;
			case "notAppended": break;
			case "tooLarge":
			case "partlyRefused":
				this.#broken = true;
				break;
			case "outOfPlace": if (this.#batches[0] === batch) this.#break();
		}
		this.#rewinding = true;
		return [{
			batch,
			kind: "retry"
		}, ...this.#takeOvertaken()];
	}
	forget(batch) {
		if (batch.inFlight) this.#inFlightCount--;
		batch.inFlight = false;
		this.#remove(batch);
		this.#break();
	}
	breakOff() {
		if (this.#batches.length > 0) this.#break();
		else this.#sequenceNext = 0;
	}
	renew(partsOf) {
		assert(this.mustRenew, "a line is renewed when it is broken and nothing is in flight");
		const lost = this.#batches.filter((batch) => batch.maybeAppended);
		this.#batches = this.#batches.filter((batch) => !batch.maybeAppended).flatMap(partsOf);
		this.#sequenceNext = 0;
		for (const batch of this.#batches) {
			batch.ordinal = this.#ordinalNext++;
			batch.sequence = this.#sequenceNext;
			this.#sequenceNext = sequenceAfter(this.#sequenceNext, batch.recordCount);
		}
		this.#broken = false;
		this.#rewinding = this.#batches.length > 0;
		return lost;
	}
	#isInWindow(ordinal) {
		return ordinal - (this.#batches[0]?.ordinal ?? ordinal) < this.#inFlightMax;
	}
	#break() {
		if (this.#sequenced) this.#broken = true;
		this.#rewinding = this.#batches.some((batch) => !batch.inFlight);
	}
	#remove(batch) {
		this.#batches.splice(this.#batches.indexOf(batch), 1);
	}
	#takeOvertaken() {
		if (!this.#sequenced) return [];
		const overtaken = this.#batches.filter((batch) => !batch.inFlight && !batch.maybeAppended && batch.ordinal < this.#ordinalDelivered);
		if (overtaken.length === 0) return [];
		for (const batch of overtaken) this.#remove(batch);
		this.#break();
		return overtaken.map((batch) => ({
			batch,
			kind: "overtaken"
		}));
	}
};
// packages/libraries/client/src/producer/partition-queue.ts
const IN_FLIGHT_MAX = 5;
var PartitionQueue = class {
	topic;
	partition;
	line;
	topicId = "";
	identity;
	identityVoid = false;
	hasRefusedRecords = false;
	gathering;
	closed = [];
	sentTo = "";
	sentEpoch = -1;
	failedAttempts = 0;
	retryAtMs = 0;
	batchBytesMax;
	constructor(topic, partition, limits) {
		this.topic = topic;
		this.partition = partition;
		this.batchBytesMax = limits.batchBytesMax;
		const inFlightMax = limits.idempotent ? IN_FLIGHT_MAX : 1;
		this.line = new DeliveryLine({
			inFlightMax,
			sequenced: limits.idempotent
		});
	}
	get isEmpty() {
		return this.gathering === void 0 && this.closed.length === 0 && this.line.batches.length === 0;
	}
	get firstDeadlineMs() {
		return (this.line.batches[0] ?? this.closed[0] ?? this.gathering)?.deadlineMs ?? Infinity;
	}
	*batches() {
		yield* this.line.batches;
		yield* this.closed;
		if (this.gathering !== void 0) yield this.gathering;
	}
	refusedSize(sizeBytes) {
		this.batchBytesMax = Math.min(this.batchBytesMax, Math.floor(sizeBytes / 2));
	}
	nextClosed() {
		const batch = this.closed.shift();
		this.closed.unshift(...batch?.split(this.batchBytesMax) ?? []);
		return this.closed[0];
	}
	close() {
		const batch = this.gathering;
		this.gathering = void 0;
		if (batch !== void 0) this.closed.push(batch);
		return batch;
	}
	remove(batch) {
		if (this.gathering === batch) this.gathering = void 0;
		else if (this.closed.includes(batch)) this.closed.splice(this.closed.indexOf(batch), 1);
		else this.line.forget(batch);
	}
	lingerEndMs(lingerMs) {
		if (this.gathering === void 0) return Infinity;
		return this.gathering.urgent ? this.gathering.createdMs : this.gathering.createdMs + lingerMs;
	}
};
// packages/libraries/client/src/producer/partitioner.ts
function partitionOfKey(key, partitionCount) {
	assert(partitionCount > 0, "a topic has partitions");
	return (murmur2(key) & 2147483647) % partitionCount;
}
var StickyPartition = class {
	#random;
	#current;
	constructor(random) {
		this.#random = random;
	}
	choose(partitionCount, availableNow) {
		if (this.#current !== void 0 && this.#current < partitionCount) return this.#current;
		const available = availableNow();
		const chosen = available[randomInteger(this.#random, 0, Math.max(available.length, 1))];
		this.#current = chosen ?? randomInteger(this.#random, 0, partitionCount);
		return this.#current;
	}
	batchClosed(partition) {
		if (this.#current === partition) this.#current = void 0;
	}
};
// packages/libraries/client/src/producer/pending-records.ts
var PendingRecords = class {
	#ports;
	#timeoutMs;
	#exits;
	#lines = /* @__PURE__ */ new Map();
	constructor(ports, timeoutMs, exits) {
		this.#ports = ports;
		this.#timeoutMs = timeoutMs;
		this.#exits = exits;
	}
	get isEmpty() {
		return this.#lines.size === 0;
	}
	holds(topic) {
		return this.#lines.size > 0 && this.#lines.has(topic);
	}
	add(topic, { record, settlement }) {
		const { pending, data } = record;
		const entry = {
			record,
			settlement,
			deadlineMs: this.#ports.clock.nowMs() + this.#timeoutMs,
			outcome: pending === void 0 ? data : void 0,
			next: void 0,
			left: void 0
		};
		const line = this.#lines.get(topic) ?? {
			first: void 0,
			last: entry,
			timer: void 0
		};
		if (line.first === void 0) line.first = entry;
		else line.last.next = entry;
		line.last = entry;
		this.#lines.set(topic, line);
		this.#watch(topic, line);
		pending?.then((fields) => {
			entry.outcome ??= fields;
			this.#advance(topic);
		}).catch((err) => this.#ports.logger.error("producer.pending_record_failed", {
			topic,
			err
		}));
	}
	async flushed() {
		const lasts = [...this.#lines.values()].filter(({ first }) => first !== void 0).map(({ last }) => last);
		for (const last of lasts) last.left ??= deferred();
		await Promise.all(lasts.map(({ left }) => present(left, "the promise of a flush").promise));
	}
	drop(error) {
		for (const [topic, line] of [...this.#lines]) {
			for (let entry = line.first; entry !== void 0; entry = entry.next) entry.outcome = error;
			this.#advance(topic);
		}
	}
	#advance(topic) {
		const line = this.#lines.get(topic);
		if (line === void 0) return;
		while (line.first?.outcome !== void 0) {
			const { record, settlement, outcome, left, next } = line.first;
			line.first = next;
			if (outcome instanceof MoldauError) this.#exits.onFailed(topic, {
				record,
				settlement
			}, outcome);
			else {
				const data = {
					...record.data,
					key: outcome.key,
					value: outcome.value
				};
				this.#exits.onReady(topic, {
					record: {
						...record,
						data,
						pending: void 0
					},
					settlement
				});
			}
			left?.resolve();
		}
		if (line.first !== void 0 || this.#lines.get(topic) !== line) return;
		line.timer?.cancel();
		this.#lines.delete(topic);
	}
	#watch(topic, line) {
		if (line.timer !== void 0 || line.first === void 0) return;
		const { clock, timers } = this.#ports;
		line.timer = timers.after(Math.max(line.first.deadlineMs - clock.nowMs(), 0), () => {
			line.timer = void 0;
			const message = `the schema or the registry did not answer for the record within ${this.#timeoutMs} ms`;
			for (let entry = line.first; entry !== void 0 && entry.deadlineMs <= clock.nowMs(); entry = entry.next) entry.outcome ??= new MoldauError("TIMED_OUT", message, { topic });
			this.#advance(topic);
			this.#watch(topic, line);
		});
	}
};
// packages/libraries/client/src/producer/producer-batch.ts
function isUnawaited(settlement) {
	return settlement === void 0 || settlement.isEnqueued === true;
}
const LEVELS = {
	gzip: -1,
	snappy: 0,
	lz4: 9,
	zstd: 3
};
const CHECKSUM_LATER = { crc32c: () => 0 };
const NO_IDENTITY = {
	producerId: -1,
	producerEpoch: -1
};
var ProducerBatch = class ProducerBatch {
	partition;
	createdMs;
	deadlineMs;
	isTransactional;
	sequence = -1;
	ordinal = -1;
	maybeAppended = false;
	inFlight = false;
	attempts = 0;
	lastError;
	recordErrors;
	urgent = false;
	#pool;
	#pooled;
	#builder;
	#timestamps = [];
	#settlements = [];
	#onSettled;
	#bytes;
	#compressed;
	#packing = "not begun";
	#isStamped = false;
	#reservedBytes = 0;
	#settled = false;
	#parts;
	constructor(partition, times, pool, onSettled) {
		this.partition = partition;
		this.createdMs = times.createdMs;
		this.deadlineMs = times.deadlineMs;
		this.isTransactional = times.isTransactional;
		this.#pool = pool;
		this.#pooled = pool.take();
		this.#builder = new BatchBuilder({
			transactional: times.isTransactional,
			buffer: this.#pooled
		});
		this.#onSettled = onSettled;
	}
	get recordCount() {
		return this.#timestamps.length;
	}
	get isSettled() {
		return this.#parts?.every((part) => part.isSettled) ?? this.#settled;
	}
	get sizeBytes() {
		return this.#bytes?.length ?? this.#builder.sizeBytes;
	}
	get reservedBytes() {
		return this.#reservedBytes;
	}
	get unawaitedCount() {
		return this.#settlements.reduce((count, settlement) => count + (isUnawaited(settlement) ? 1 : 0), 0);
	}
	fits(record, batchBytesMax) {
		return this.recordCount === 0 || this.#builder.sizeBytes + record.bytesMax <= batchBytesMax;
	}
	append(record, settlement) {
		assert(this.#bytes === void 0, "a closed batch accepts no records");
		this.#builder.append(record.data, record.timestamp);
		this.#timestamps.push(record.timestamp);
		this.#settlements.push(settlement);
		this.#reservedBytes += record.bytesMax;
	}
	get isPacked() {
		return this.#packing === "done";
	}
	pack(ports, codec) {
		if (this.#packing !== "not begun") return void 0;
		this.#packing = "begun";
		return this.#compress(ports, codec).finally(() => {
			this.#packing = "done";
		});
	}
	async #compress(ports, codec) {
		const bytes = this.#finish();
		const records = await compress(ports, codec, bytes.subarray(61), LEVELS[codec]);
		if (61 + records.length >= bytes.length) return;
		this.#compressed = withRecords(bytes, records, codec, ports.checksum);
	}
	stamp(identity, checksum) {
		const packed = this.#compressed ?? this.#finish();
		const bytes = this.#isStamped ? packed.slice() : packed;
		this.#isStamped = true;
		const baseSequence = identity === void 0 ? -1 : this.sequence;
		assignProducer(bytes, {
			...identity ?? NO_IDENTITY,
			baseSequence
		}, checksum);
		return bytes;
	}
	split(batchBytesMax) {
		assert(!this.#settled && !this.inFlight, "a batch is split while it waits");
		if (this.recordCount === 1 || this.sizeBytes <= batchBytesMax) return [this];
		const parts = [];
		let last = this.#part();
		for (const [index, record] of this.#records().entries()) {
			if (!last.fits(record, batchBytesMax)) {
				parts.push(last);
				last = this.#part();
			}
			last.append(record, this.#settlements[index]);
		}
		return this.#giveWayTo(parts, last);
	}
	sift() {
		assert(!this.#settled && !this.inFlight, "a batch is sifted while it waits");
		if (this.recordErrors === void 0) return { rest: this };
		const rest = this.#part();
		const refused = this.#part();
		const errors = /* @__PURE__ */ new Map();
		for (const [index, record] of this.#records().entries()) {
			const error = this.recordErrors.get(index);
			if (error !== void 0) errors.set(refused.recordCount, error);
			(error === void 0 ? rest : refused).append(record, this.#settlements[index]);
		}
		assert(rest.recordCount > 0, "a batch is sifted only if a part of it is refused");
		refused.recordErrors = errors;
		this.#giveWayTo([refused], rest);
		return {
			rest,
			refused
		};
	}
	#records() {
		const bytes = this.#finish();
		const { partition } = this;
		return readBatchRecords(bytes, parseBatchHeader(bytes)).map(({ key, value, headers, timestampMs }) => {
			const data = {
				key,
				value,
				headers
			};
			return {
				data,
				timestamp: timestampMs,
				partition,
				bytesMax: recordBytesMax(data)
			};
		});
	}
	#giveWayTo(others, last) {
		const parts = [...others, last];
		const counted = parts.reduce((sum, { reservedBytes }) => sum + reservedBytes, 0);
		last.#reservedBytes += this.#reservedBytes - counted;
		this.#parts = parts;
		this.#leavePool({ isReusable: false });
		return parts;
	}
	#part() {
		const part = new ProducerBatch(this.partition, this, this.#pool, this.#onSettled);
		part.attempts = this.attempts;
		part.lastError = this.lastError;
		return part;
	}
	#finish() {
		this.#bytes ??= this.#builder.finish(CHECKSUM_LATER);
		return this.#bytes;
	}
	#leavePool({ isReusable }) {
		if (this.#pooled === void 0) return;
		if (isReusable) this.#pool.reuse(this.#pooled);
		else this.#pool.abandon();
	}
	succeed(baseOffset) {
		assert(!this.#settled, "a batch is settled once");
		this.#settled = true;
		this.#leavePool({ isReusable: this.attempts === 1 });
		for (let index = 0; index < this.#settlements.length; index++) {
			const offset = baseOffset < 0 ? -1n : BigInt(baseOffset + index);
			this.#settlements[index]?.resolve({
				partition: this.partition,
				offset,
				timestamp: this.#timestamps[index] ?? 0
			});
		}
		this.#onSettled(this, BigInt(baseOffset), void 0);
	}
	fail(error) {
		assert(!this.#settled, "a batch is settled once");
		this.#settled = true;
		this.#leavePool({ isReusable: false });
		for (const [index, settlement] of this.#settlements.entries()) settlement?.reject(this.recordErrors?.get(index) ?? error);
		this.#onSettled(this, -1n, error);
	}
};
// packages/libraries/client/src/producer/producer-options.ts
const COMPRESSION_TYPES = [
	"none",
	"gzip",
	"snappy",
	"lz4",
	"zstd"
];
const TRANSACTION_TIMEOUT_MS = 6e4;
function transactionOptions({ transactionalId, transactionTimeoutMs = TRANSACTION_TIMEOUT_MS }, { idempotent }) {
	if (transactionalId === void 0) return void 0;
	checkText("transactionalId", transactionalId);
	if (transactionalId === "") throw invalid$2("transactionalId must not be empty");
	if (!idempotent) throw invalid$2("a producer with transactions needs acks 'all' and must be idempotent");
	if (!Number.isInteger(transactionTimeoutMs) || transactionTimeoutMs < 1 || transactionTimeoutMs >= 2 ** 31) throw invalid$2(`transactionTimeoutMs is in whole ms from 1, not ${transactionTimeoutMs}`);
	return {
		transactionalId,
		transactionTimeoutMs
	};
}
const BATCH_BYTES_MIN = 1024;
function producerLimits(options) {
	const acks = options.acks ?? "all";
	const limits = {
		acks,
		idempotent: options.idempotent ?? acks === "all",
		lingerMs: options.lingerMs ?? 0,
		compression: options.compression ?? "none",
		batchBytesMax: options.batchBytesMax ?? 262144,
		bufferBytesMax: options.bufferBytesMax ?? 33554432,
		deliveryTimeoutMs: options.deliveryTimeoutMs ?? 12e4,
		requestTimeoutMs: options.requestTimeoutMs ?? 3e4,
		topicTimeoutMs: options.topicTimeoutMs ?? 5e3
	};
	const { compression, idempotent, lingerMs, batchBytesMax, bufferBytesMax, deliveryTimeoutMs, requestTimeoutMs } = limits;
	if (idempotent && acks !== "all") throw invalid$2(`an idempotent producer needs acks 'all', not ${acks}`);
	if (!COMPRESSION_TYPES.includes(compression)) throw invalid$2(`compression must be one of ${COMPRESSION_TYPES.join(", ")}, not ${String(compression)}`);
	if (!(lingerMs >= 0)) throw invalid$2(`lingerMs must be at least 0, not ${lingerMs}`);
	if (!(batchBytesMax >= BATCH_BYTES_MIN)) throw invalid$2(`batchBytesMax must be at least ${BATCH_BYTES_MIN}`);
	if (!(bufferBytesMax >= batchBytesMax)) throw invalid$2("bufferBytesMax must be at least batchBytesMax");
	if (!(requestTimeoutMs > 0)) throw invalid$2("requestTimeoutMs must be greater than 0");
	if (!(deliveryTimeoutMs > lingerMs)) throw invalid$2("deliveryTimeoutMs must be greater than lingerMs");
	return limits;
}
function invalid$2(message) {
	return new MoldauError("INVALID_ARGUMENT", message);
}
// packages/libraries/client/src/producer/attempt-outcome.ts
function attemptEnd(end, batch) {
	const { recordCount, ...where } = batch;
	if (!("correlation" in end)) {
		const failure = errorFromCall(new RpcError(end), where);
		const error = failure instanceof MoldauError ? failure : new MoldauError("UNREACHABLE", end.message, where);
		if (end.code === "unauthenticated") return {
			outcome: "refused",
			baseOffset: -1,
			error,
			refresh: false,
			identityLost: false
		};
		return {
			outcome: end.code === "refused" ? "notAppended" : "unknown",
			baseOffset: -1,
			error,
			refresh: true,
			identityLost: false
		};
	}
	if (end.errorCode === 0) return {
		outcome: "delivered",
		baseOffset: end.baseOffset,
		error: void 0,
		refresh: false,
		identityLost: false
	};
	const error = errorFromWire(end.errorCode, end.message, where);
	const outcome = outcomeOf(error, {
		recordCount,
		wasAppended: end.baseOffset >= 0
	});
	return {
		outcome,
		baseOffset: -1,
		error,
		refresh: outcome !== "delivered" && error.retriable,
		identityLost: error.code === "INVALID_PRODUCER_EPOCH"
	};
}
function outcomeOf(error, { recordCount, wasAppended }) {
	switch (error.code) {
		case "NOT_LEADER_OR_FOLLOWER": return wasAppended ? "unknown" : "notAppended";
		case "DUPLICATE_SEQUENCE_NUMBER": return "delivered";
		case "OUT_OF_ORDER_SEQUENCE_NUMBER":
		case "UNKNOWN_PRODUCER_ID":
		case "INVALID_PRODUCER_EPOCH": return "outOfPlace";
		case "NOT_ENOUGH_REPLICAS":
		case "LEADER_NOT_AVAILABLE":
		case "FENCED_LEADER_EPOCH":
		case "UNKNOWN_LEADER_EPOCH":
		case "UNKNOWN_TOPIC_ID":
		case "UNKNOWN_TOPIC_OR_PARTITION":
		case "KAFKA_STORAGE_ERROR":
		case "CORRUPT_MESSAGE":
		case "CONCURRENT_TRANSACTIONS": return "notAppended";
		case "MESSAGE_TOO_LARGE":
		case "RECORD_LIST_TOO_LARGE": return recordCount > 1 ? "tooLarge" : "refused";
		case "UNKNOWN_SERVER_ERROR": return "unknown";
		default: return error.retriable ? "unknown" : "refused";
	}
}
function refusedRecords(end, { recordCount, ...where }) {
	if (!("correlation" in end)) return /* @__PURE__ */ new Map();
	const named = end.recordErrors.filter(({ index }) => index >= 0 && index < recordCount);
	return new Map(named.map(({ index, message }) => [index, errorFromWire(end.errorCode, message || end.message, where)]));
}
// packages/libraries/client/src/producer/produce-stream.ts
const MESSAGE_BYTES_MAX$1 = 1048576;
const SLOW_ANSWER_MS = 1e3;
const LOOK_AGAIN_MS = 500;
var ProduceStream = class {
	#ports;
	#requestTimeoutMs;
	#events;
	#stream;
	#pending = /* @__PURE__ */ new Map();
	#correlations = new WrappingNumbers();
	#timer;
	#closed = false;
	constructor(ports, channel, requestTimeoutMs, events) {
		this.#ports = ports;
		this.#requestTimeoutMs = requestTimeoutMs;
		this.#events = events;
		this.#stream = channel.open(ApiService.produce, {
			onMessage: (response) => {
				for (const result of response.results) this.#onResult(result);
			},
			onReady: events.onReady,
			onClose: (reason) => this.#onClose(reason)
		});
	}
	ready() {
		return !this.#closed && this.#stream.ready();
	}
	send(attempts) {
		const sentMs = this.#ports.clock.nowMs();
		let items = [];
		let messageBytes = 0;
		for (const attempt of attempts) {
			const correlation = this.#correlations.next(this.#pending);
			if (attempt.item.acks !== 0) this.#pending.set(correlation, {
				attempt,
				sentMs
			});
			if (items.length > 0 && messageBytes + attempt.item.records.length > MESSAGE_BYTES_MAX$1) {
				this.#stream.send({ items });
				items = [];
				messageBytes = 0;
			}
			items.push({
				...attempt.item,
				correlation
			});
			messageBytes += attempt.item.records.length;
		}
		if (items.length > 0) this.#stream.send({ items });
		this.#watch();
	}
	forget(batches) {
		for (const [correlation, { attempt }] of this.#pending) if (batches.has(attempt.batch)) this.#pending.delete(correlation);
	}
	close(reason) {
		if (!this.#closed) this.#stream.close(reason);
	}
	#onResult(result) {
		const pending = this.#pending.get(result.correlation);
		if (pending === void 0) return;
		this.#pending.delete(result.correlation);
		pending.attempt.onEnd(result);
	}
	#onClose(reason) {
		this.#closed = true;
		this.#timer?.cancel();
		const unanswered = [...this.#pending.values()];
		this.#pending.clear();
		this.#events.onClose();
		for (const { attempt } of unanswered) attempt.onEnd(reason);
	}
	#watch(afterMs = SLOW_ANSWER_MS) {
		if (this.#timer !== void 0 || this.#closed || this.#pending.size === 0) return;
		this.#timer = this.#ports.timers.after(afterMs, () => {
			this.#ports.timers.afterPoll(() => this.#judge());
		});
	}
	#judge() {
		this.#timer = void 0;
		const [oldest] = this.#pending.values();
		if (this.#closed || oldest === void 0) return;
		const ageMs = this.#ports.clock.nowMs() - oldest.sentMs;
		if (ageMs >= this.#requestTimeoutMs) {
			this.close({
				code: "deadline",
				message: `no answer within ${this.#requestTimeoutMs} ms`
			});
			return;
		}
		const isSlow = ageMs >= SLOW_ANSWER_MS;
		if (isSlow) this.#events.onSlow();
		this.#watch(isSlow ? LOOK_AGAIN_MS : SLOW_ANSWER_MS);
	}
};
// packages/libraries/client/src/producer/sender.ts
const PRODUCER_EPOCH_MAX = 2 ** 15 - 1;
var Sender = class {
	#context;
	#busy = /* @__PURE__ */ new Set();
	#streams = /* @__PURE__ */ new Map();
	#unsubscribe;
	#identity;
	#identityAsked = false;
	#draining = false;
	#wakeAtMs = Infinity;
	#wakeTimer;
	#ended = false;
	constructor(context) {
		this.#context = context;
		this.#unsubscribe = context.metadata.onChange(() => this.#onMetadata());
	}
	queued(queue) {
		const isIdle = this.#busy.size === 0;
		this.#busy.add(queue);
		if (isIdle) this.#drainBy(queueMicrotask);
		else this.drainSoon();
	}
	drainSoon() {
		this.#drainBy((run) => this.#context.ports.timers.endOfTurn(run));
	}
	#drainBy(schedule) {
		if (this.#draining || this.#ended) return;
		this.#draining = true;
		schedule(() => {
			this.#draining = false;
			if (!this.#ended) this.#drain();
		});
	}
	*unsettled() {
		for (const queue of this.#busy) yield* queue.batches();
	}
	end() {
		this.#ended = true;
		this.#unsubscribe();
		this.#wakeTimer?.cancel();
		this.drop(new MoldauError("CLOSED", "the producer was closed before the record was delivered"));
		this.#busy.clear();
		for (const stream of this.#streams.values()) stream.close();
		this.#streams.clear();
	}
	drop(error) {
		for (const queue of this.#busy) this.#dropAll(queue, error);
	}
	#dropAll(queue, error) {
		for (const batch of [...queue.batches()]) this.#giveUp(queue, batch, error);
	}
	#drain() {
		const nowMs = this.#context.ports.clock.nowMs();
		const outgoing = /* @__PURE__ */ new Map();
		for (const queue of this.#busy) {
			this.#expire(queue, nowMs);
			if (queue.isEmpty) {
				this.#busy.delete(queue);
				continue;
			}
			this.#advance(queue, nowMs, outgoing);
		}
		for (const [address, attempts] of outgoing) {
			this.#stream(address).send(attempts);
			if (this.#context.limits.acks === 0) for (const { batch } of attempts) batch.succeed(-1);
		}
	}
	#advance(queue, nowMs, outgoing) {
		const { metadata, limits } = this.#context;
		const { line } = queue;
		const topic = metadata.topic(queue.topic);
		const leader = metadata.leader(queue.topic, queue.partition);
		this.#wake(queue.firstDeadlineMs);
		const gone = topic === void 0 ? metadata.gone(queue.topic, limits.topicTimeoutMs) : void 0;
		if (gone !== void 0) {
			this.#dropAll(queue, gone);
			return;
		}
		if (topic === void 0 || leader === void 0) {
			this.#awaitLeader(queue, nowMs);
			return;
		}
		const { transactions } = this.#context;
		if (!(transactions === void 0 ? this.#prepareLine(queue, topic.topicId) : this.#joinTransaction(queue, topic.topicId, transactions))) return;
		if (nowMs < queue.retryAtMs && leader.leaderEpoch <= queue.sentEpoch) {
			this.#wake(queue.retryAtMs);
			return;
		}
		if (!this.#stream(leader.address).ready()) return;
		if (!line.batches.every((batch) => this.#isPacked(batch))) return;
		const batches = [...line.takeResends()];
		const unanswered = limits.acks === 0;
		while (unanswered || line.mayAdmit) {
			const batch = this.#next(queue, nowMs);
			if (batch === void 0) break;
			if (!unanswered) line.admit(batch);
			batches.push(batch);
		}
		if (batches.length === 0) return;
		queue.sentTo = leader.address;
		queue.sentEpoch = leader.leaderEpoch;
		const attempts = outgoing.get(leader.address) ?? [];
		for (const batch of batches) attempts.push(this.#attempt(queue, batch, leader));
		outgoing.set(leader.address, attempts);
	}
	#next(queue, nowMs) {
		if (queue.closed.length === 0) {
			const lingerEndMs = queue.lingerEndMs(this.#context.limits.lingerMs);
			if (lingerEndMs > nowMs) {
				this.#wake(lingerEndMs);
				return;
			}
			if (queue.close() !== void 0) this.#context.onClosed(queue);
		}
		const batch = queue.nextClosed();
		if (batch === void 0 || !this.#isPacked(batch)) return void 0;
		queue.closed.shift();
		return batch;
	}
	#isPacked(batch) {
		const { limits, ports } = this.#context;
		if (limits.compression === "none" || batch.isPacked) return true;
		batch.pack(ports, limits.compression)?.then(() => this.drainSoon(), (error) => {
			const fields = {
				partition: batch.partition,
				codec: limits.compression,
				err: error
			};
			ports.logger.error("producer.compression_failed", fields);
			this.drainSoon();
		});
		return false;
	}
	#prepareLine(queue, topicId) {
		const { line } = queue;
		const { idempotent, batchBytesMax } = this.#context.limits;
		const renamed = queue.topicId !== topicId && queue.topicId !== "";
		if (renamed) {
			line.breakOff();
			queue.batchBytesMax = batchBytesMax;
		}
		if (line.mustRenew) this.#renew(queue);
		else if (renamed && idempotent && line.batches.length > 0) return false;
		else if (renamed) this.#raiseEpoch(queue);
		queue.topicId = topicId;
		if (!idempotent) return true;
		queue.identity ??= this.#identity;
		if (queue.identity === void 0) this.#askIdentity();
		return queue.identity !== void 0;
	}
	#joinTransaction(queue, topicId, transactions) {
		const { line } = queue;
		const { identity } = transactions;
		assert(identity !== void 0, "records are accepted only in a transaction");
		const isNew = !isSameIdentity(queue.identity, identity) || queue.topicId !== topicId;
		if (isNew && line.batches.length === 0) {
			if (line.mustRenew) line.renew((batch) => [batch]);
			line.breakOff();
			queue.identity = identity;
			queue.topicId = topicId;
		} else if (isNew || line.mustRenew) {
			const { lastError: cause } = line.batches[0] ?? {};
			const { topic, partition } = queue;
			const reason = cause?.message ?? "an earlier record of the partition has failed";
			const code = cause?.code ?? "TRANSACTION_ABORTABLE";
			this.#dropAll(queue, new MoldauError(code, reason, {
				topic,
				partition,
				cause
			}));
			return false;
		}
		return transactions.mayWrite(topicId, queue.partition);
	}
	#renew(queue) {
		const refusals = [];
		const lost = queue.line.renew((batch) => {
			const { rest, refused } = batch.sift();
			if (refused !== void 0) refusals.push(refused);
			return rest.split(queue.batchBytesMax);
		});
		queue.hasRefusedRecords = false;
		for (const batch of refusals) batch.fail(present(batch.lastError, "the reason of a refusal"));
		for (const batch of lost) batch.fail(outcomeUnknown(queue, batch, "its sequence number is no longer valid"));
		if (queue.identityVoid) this.#loseIdentity(queue);
		else this.#raiseEpoch(queue);
	}
	#raiseEpoch(queue) {
		const { identity } = queue;
		if (identity === void 0) return;
		if (identity.producerEpoch < PRODUCER_EPOCH_MAX) {
			queue.identity = {
				...identity,
				producerEpoch: identity.producerEpoch + 1
			};
			return;
		}
		this.#loseIdentity(queue);
	}
	#loseIdentity(queue) {
		if (this.#identity?.producerId === queue.identity?.producerId) this.#identity = void 0;
		queue.identity = void 0;
		queue.identityVoid = false;
	}
	#attempt(queue, batch, leader) {
		const { limits, ports } = this.#context;
		batch.attempts++;
		return {
			batch,
			item: {
				topicId: queue.topicId,
				partition: queue.partition,
				leaderEpoch: leader.leaderEpoch,
				acks: limits.acks === "all" ? -1 : limits.acks,
				timeoutMs: boundedDelayMs(limits.requestTimeoutMs),
				records: batch.stamp(queue.identity, ports.checksum),
				transactionalId: this.#context.transactions?.transactionalId ?? ""
			},
			onEnd: (end) => this.#onEnd(queue, batch, end)
		};
	}
	#onEnd(queue, batch, end) {
		const { metadata, ports } = this.#context;
		const { topic, partition } = queue;
		const { recordCount } = batch;
		const { baseOffset, error, refresh, identityLost, ...ended } = attemptEnd(end, {
			topic,
			partition,
			recordCount
		});
		const outcome = ended.outcome === "refused" ? this.#refusal(queue, batch, end) : ended.outcome;
		assert(outcome === "delivered" || error !== void 0, "a failed attempt has an error");
		batch.lastError = error;
		if (error !== void 0 && outcome !== "delivered") this.#logFailure(batch, error, outcome);
		if (outcome === "tooLarge") queue.refusedSize(batch.sizeBytes);
		this.#answered(queue, batch, outcome, baseOffset);
		if (identityLost) {
			queue.identityVoid = true;
			queue.line.breakOff();
		}
		if (outcome === "delivered") {
			queue.failedAttempts = 0;
			queue.retryAtMs = 0;
		} else if (outcome !== "tooLarge" && !(queue.hasRefusedRecords && error?.retriable === false)) {
			const hinted = "currentLeader" in end && metadata.learnLeader(topic, partition, end.currentLeader);
			queue.failedAttempts++;
			if (!hinted) queue.retryAtMs = ports.clock.nowMs() + backoffMs(ports.random, queue.failedAttempts);
			if (refresh && !hinted) metadata.refreshSoon();
		}
		this.drainSoon();
	}
	#refusal(queue, batch, end) {
		const { topic, partition } = queue;
		const { recordCount } = batch;
		const errors = refusedRecords(end, {
			topic,
			partition,
			recordCount
		});
		if (errors.size === 0 || batch.maybeAppended) return "refused";
		batch.recordErrors = errors;
		if (batch.isTransactional) return "refused";
		const isPartly = errors.size < recordCount;
		queue.hasRefusedRecords = isPartly || this.#context.limits.idempotent;
		return isPartly ? "partlyRefused" : "refused";
	}
	#logFailure({ attempts }, error, outcome) {
		const { topic, partition, code, message: reason } = error;
		const fields = {
			topic,
			partition,
			code,
			reason,
			outcome,
			attempts
		};
		this.#context.ports.logger.debug("producer.attempt_failed", fields);
	}
	#answered(queue, batch, outcome, baseOffset) {
		for (const verdict of queue.line.answered(batch, outcome)) this.#settle(queue, verdict.batch, verdict.kind, baseOffset);
	}
	#settle(queue, batch, kind, baseOffset) {
		const cause = batch.lastError;
		switch (kind) {
			case "retry": return;
			case "delivered":
				batch.succeed(baseOffset);
				return;
			case "refused":
				assert(cause !== void 0, "a refusal has a reason");
				batch.fail(batch.maybeAppended ? outcomeUnknown(queue, batch, cause.message) : cause);
				return;
			case "overtaken": batch.fail(new MoldauError("OUT_OF_ORDER_SEQUENCE_NUMBER", "the record was not written, but later ones were: if it is sent again, it comes after them", {
				topic: queue.topic,
				partition: queue.partition,
				attempts: batch.attempts,
				cause
			}));
		}
	}
	#expire(queue, nowMs) {
		if (queue.firstDeadlineMs > nowMs) return;
		for (const batch of [...queue.batches()]) {
			if (batch.deadlineMs > nowMs) continue;
			const timeout = `not delivered within ${this.#context.limits.deliveryTimeoutMs} ms`;
			this.#giveUp(queue, batch, new MoldauError("TIMED_OUT", `${timeout}${lastWords(batch)}`, {
				topic: queue.topic,
				partition: queue.partition,
				attempts: batch.attempts,
				cause: batch.lastError
			}));
		}
	}
	#giveUp(queue, batch, error) {
		const sent = batch.inFlight || batch.maybeAppended;
		queue.remove(batch);
		this.#streams.get(queue.sentTo)?.forget(/* @__PURE__ */ new Set([batch]));
		batch.fail(sent ? outcomeUnknown(queue, batch, error.message) : error);
	}
	#stream(address) {
		const open = this.#streams.get(address);
		if (open !== void 0) return open;
		const { ports, connections, limits, metadata } = this.#context;
		const stream = new ProduceStream(ports, connections.channel(address), limits.requestTimeoutMs, {
			onReady: () => this.drainSoon(),
			onSlow: () => metadata.refreshSoon(),
			onClose: () => {
				if (this.#streams.get(address) === stream) this.#streams.delete(address);
				this.drainSoon();
			}
		});
		this.#streams.set(address, stream);
		return stream;
	}
	#onMetadata() {
		for (const queue of this.#busy) {
			const leader = this.#context.metadata.leader(queue.topic, queue.partition);
			if (leader === void 0 || leader.address === queue.sentTo || queue.line.inFlightCount === 0) continue;
			const inFlight = new Set(queue.line.batches.filter((batch) => batch.inFlight));
			this.#streams.get(queue.sentTo)?.forget(inFlight);
			for (const batch of inFlight) this.#answered(queue, batch, "unknown", -1);
		}
		this.drainSoon();
	}
	#askIdentity() {
		if (this.#identityAsked) return;
		this.#identityAsked = true;
		const { calls, limits } = this.#context;
		calls.any((channel, options) => channel.call(ApiService.initProducerId, InitProducerIdRequest.create({}), options), { timeoutMs: limits.deliveryTimeoutMs }).then(({ producerId, producerEpoch }) => {
			this.#identityAsked = false;
			this.#identity = {
				producerId,
				producerEpoch
			};
			this.drainSoon();
		}, (error) => {
			this.#identityAsked = false;
			if (!this.#ended) this.#failWithoutIdentity(error);
		});
	}
	#failWithoutIdentity(error) {
		const why = "the producer got no producer id";
		const failure = error instanceof MoldauError ? new MoldauError(error.code, `${why}: ${error.message}`, { cause: error }) : new MoldauError("UNKNOWN_SERVER_ERROR", `${why}: ${String(error)}`, { cause: error });
		for (const queue of this.#busy) {
			if (queue.identity !== void 0) continue;
			for (const batch of [...queue.batches()]) this.#giveUp(queue, batch, failure);
		}
	}
	#awaitLeader(queue, nowMs) {
		const { metadata, ports } = this.#context;
		if (nowMs >= queue.retryAtMs) {
			queue.failedAttempts++;
			queue.retryAtMs = nowMs + backoffMs(ports.random, queue.failedAttempts);
			metadata.lookAgain(queue.topic);
		}
		this.#wake(queue.retryAtMs);
	}
	#wake(atMs) {
		if (atMs >= this.#wakeAtMs || this.#ended) return;
		this.#wakeTimer?.cancel();
		this.#wakeAtMs = atMs;
		this.#wakeTimer = this.#context.ports.timers.after(Math.max(atMs - this.#context.ports.clock.nowMs(), 0), () => {
			this.#wakeAtMs = Infinity;
			this.drainSoon();
		});
	}
};
function isSameIdentity(one, other) {
	return one?.producerId === other.producerId && one.producerEpoch === other.producerEpoch;
}
function outcomeUnknown(queue, batch, why) {
	return new MoldauError("OUTCOME_UNKNOWN", `sent ${batch.attempts} times without an acknowledgement, so the log may contain the record: check before sending it again (${why})`, {
		topic: queue.topic,
		partition: queue.partition,
		attempts: batch.attempts,
		cause: batch.lastError
	});
}
function lastWords(batch) {
	return batch.lastError === void 0 ? "" : `; last attempt: ${batch.lastError.message}`;
}
// packages/libraries/client/src/producer/traced-record.ts
function acceptTraced(channel, { topic, record, settlement }, accept) {
	const trace = deferred();
	const context = {
		topic,
		headers: [...record.data.headers],
		isTombstone: record.data.value === null
	};
	channel.tracePromise(() => trace.promise, context).catch(() => void 0);
	try {
		accept(withHeaders(topic, record, context.headers), {
			isEnqueued: settlement === void 0,
			resolve: (metadata) => {
				trace.resolve(metadata);
				settlement?.resolve(metadata);
			},
			reject: (error) => {
				trace.reject(error);
				settlement?.reject(error);
			}
		});
	} catch (error) {
		trace.reject(error);
		throw error;
	}
}
// packages/libraries/client/src/producer/producer.ts
const CLOSE_TIMEOUT_MS = 3e4;
var Producer = class {
	#context;
	#limits;
	#missingMs;
	#codecs;
	#onDelivery;
	#pool;
	#sender;
	#transactions;
	#topics = /* @__PURE__ */ new Map();
	#unknown = /* @__PURE__ */ new Map();
	#pending;
	#waiting = [];
	#settledListeners = /* @__PURE__ */ new Set();
	#failureLog;
	#ending = new Ending();
	#waitTimer;
	#bufferedBytes = 0;
	#refusedBytes = 0;
	#enqueueFailure;
	#closing;
	#closed = false;
	constructor(context, options) {
		this.#context = context;
		this.#limits = producerLimits(options);
		this.#pool = new BufferPool(this.#limits);
		this.#missingMs = options.topicTimeoutMs;
		this.#codecs = {
			key: codecOrBytes(options.key),
			value: codecOrBytes(options.value)
		};
		this.#onDelivery = options.onDelivery;
		this.#failureLog = new FailureLog(context.ports);
		this.#pending = new PendingRecords(context.ports, this.#limits.deliveryTimeoutMs, {
			onReady: (topic, unplaced) => this.#route(topic, unplaced),
			onFailed: (topic, unplaced, error) => this.#failUnplaced(topic, [unplaced], error)
		});
		const transactional = transactionOptions(options, this.#limits);
		if (transactional !== void 0) {
			const { addsPartitions } = context;
			const settings = {
				...transactional,
				addsPartitions,
				timeoutMs: this.#limits.deliveryTimeoutMs
			};
			this.#transactions = new Transactions(context, settings, {
				send: (topic, record) => this.#send(topic, record, void 0),
				enqueue: (topic, record) => this.#enqueue(topic, record),
				ready: (signal) => this.ready({ signal }),
				flush: () => this.#flushed(),
				drop: (error) => {
					this.#dropUnbatched(error);
					this.#sender.drop(error);
				},
				onReady: () => this.#sender.drainSoon()
			});
		}
		this.#sender = new Sender({
			...context,
			limits: this.#limits,
			transactions: this.#transactions,
			onClosed: (queue) => this.#topics.get(queue.topic)?.sticky.batchClosed(queue.partition)
		});
	}
	get bufferedBytes() {
		return this.#bufferedBytes;
	}
	send(topic, record, options = {}) {
		return this.#transactions === void 0 ? this.#send(topic, record, options.signal) : Promise.reject(this.#onlyInTransactions());
	}
	#send(to, record, signal) {
		const { promise, resolve, reject } = deferred();
		try {
			throwIfAborted(signal);
			const encoded = this.#encode(to, record);
			const topic = typeof to === "string" ? to : to.name;
			const channel = this.#context.ports.tracing?.send;
			if (channel?.hasSubscribers) acceptTraced(channel, {
				topic,
				record: encoded,
				settlement: {
					resolve,
					reject
				}
			}, (traced, settlement) => this.#acceptInOrder(topic, this.#checkSize(topic, traced), settlement));
			else this.#acceptInOrder(topic, encoded, {
				resolve,
				reject
			});
		} catch (error) {
			reject(error);
		}
		return abortable(promise, signal);
	}
	#acceptInOrder(topic, record, settlement) {
		if (this.#hasRoom(record.bytesMax)) this.#accept(topic, record, settlement);
		else this.#acceptLater(topic, record, settlement);
	}
	async transaction(work, options = {}) {
		this.#throwIfClosed();
		if (this.#transactions !== void 0) return await this.#transactions.run(work, options);
		throw new MoldauError("INVALID_ARGUMENT", "a producer needs a transactionalId for transactions");
	}
	enqueue(topic, record) {
		if (this.#transactions !== void 0) throw this.#onlyInTransactions();
		return this.#enqueue(topic, record);
	}
	#enqueue(to, record) {
		const encoded = this.#encode(to, record);
		const topic = typeof to === "string" ? to : to.name;
		if (!this.#hasRoom(encoded.bytesMax)) {
			this.#refusedBytes = encoded.bytesMax;
			return false;
		}
		const channel = this.#context.ports.tracing?.send;
		if (channel?.hasSubscribers) acceptTraced(channel, {
			topic,
			record: encoded,
			settlement: void 0
		}, (traced, settlement) => this.#accept(topic, traced, settlement));
		else this.#accept(topic, encoded, void 0);
		return true;
	}
	async ready(options = {}) {
		throwIfAborted(options.signal);
		this.#throwIfClosed();
		if (this.#hasRoom(this.#refusedBytes)) return;
		await abortable(this.#roomFor(this.#refusedBytes, Infinity, () => void 0), options.signal);
	}
	async flush(options = {}) {
		throwIfAborted(options.signal);
		await abortable(this.#flushed(), options.signal);
		const failure = this.#enqueueFailure;
		this.#enqueueFailure = void 0;
		if (failure !== void 0) throw failure;
	}
	close(options = {}) {
		this.#closing ??= this.#close(options.drain === false ? 0 : options.timeoutMs ?? CLOSE_TIMEOUT_MS);
		return this.#closing;
	}
	async [Symbol.asyncDispose]() {
		await this.close();
	}
	async #close(timeoutMs) {
		this.#closed = true;
		if (timeoutMs > 0 && this.#bufferedBytes > 0) await this.#flushedWithin(timeoutMs);
		this.#waitTimer?.cancel();
		const error = new MoldauError("CLOSED", "the producer is closed");
		if (timeoutMs > 0) await this.#transactions?.close(error);
		this.#dropUnbatched(error);
		this.#ending.end(error);
		this.#sender.end();
		this.#failureLog.tell();
		this.#context.onClosed();
	}
	#dropUnbatched(error) {
		for (const { room } of this.#waiting.splice(0)) room.reject(error);
		this.#pending.drop(error);
		for (const [topic, { records }] of this.#unknown) this.#failUnplaced(topic, records.splice(0), error);
	}
	async #flushedWithin(timeoutMs) {
		const late = deferred();
		const timer = this.#context.ports.timers.after(timeoutMs, () => late.resolve());
		await Promise.race([this.#flushed(), late.promise]);
		timer.cancel();
	}
	async #flushed() {
		await Promise.allSettled(this.#waiting.map(({ room }) => room.promise));
		if (!this.#pending.isEmpty) await this.#pending.flushed();
		await Promise.all([...this.#unknown.values()].map(({ placed }) => placed));
		const left = new Set(this.#sender.unsettled());
		for (const batch of left) batch.urgent = true;
		this.#sender.drainSoon();
		const isDone = () => {
			for (const batch of left) if (batch.isSettled) left.delete(batch);
			return left.size === 0;
		};
		if (isDone()) return;
		const done = deferred();
		const listener = () => {
			if (isDone()) done.resolve();
		};
		this.#settledListeners.add(listener);
		await done.promise;
		this.#settledListeners.delete(listener);
	}
	#encode(topic, record) {
		this.#throwIfClosed();
		const { ports, registrations } = this.#context;
		const nowMs = ports.clock.wallMs();
		if (isTypedTopic(topic)) return this.#checkSize(topic.name, encodeTypedRecord(topic, record, {
			registrations,
			nowMs
		}));
		checkTopicName(topic);
		return this.#checkSize(topic, encodeRecord(topic, record, this.#codecs, nowMs));
	}
	#checkSize(topic, encoded) {
		if (encoded.bytesMax <= this.#limits.bufferBytesMax) return encoded;
		throw new MoldauError("MESSAGE_TOO_LARGE", `a record of ${encoded.bytesMax} bytes is larger than the whole buffer of ${this.#limits.bufferBytesMax}: raise bufferBytesMax or send it in parts`, { topic });
	}
	#onlyInTransactions() {
		return new MoldauError("INVALID_ARGUMENT", "a producer with a transactionalId sends records only in transaction(...)");
	}
	#throwIfClosed() {
		if (this.#closed) throw new MoldauError("CLOSED", "the producer is closed");
	}
	#hasRoom(bytesMax) {
		return this.#waiting.length === 0 && this.#bufferedBytes + bytesMax <= this.#limits.bufferBytesMax;
	}
	#acceptLater(topic, record, settlement) {
		const deadlineMs = this.#context.ports.clock.nowMs() + this.#limits.deliveryTimeoutMs;
		this.#roomFor(record.bytesMax, deadlineMs, () => this.#accept(topic, record, settlement)).catch((error) => settlement?.reject(error));
	}
	#roomFor(bytesMax, deadlineMs, enter) {
		const room = deferred();
		this.#waiting.push({
			bytes: bytesMax,
			deadlineMs,
			enter,
			room
		});
		if (deadlineMs < Infinity) this.#watchWaiting();
		return room.promise;
	}
	#watchWaiting() {
		const first = this.#waiting.find((each) => each.deadlineMs < Infinity);
		if (this.#waitTimer !== void 0 || first === void 0) return;
		const { clock, timers } = this.#context.ports;
		this.#waitTimer = timers.after(Math.max(first.deadlineMs - clock.nowMs(), 0), () => {
			this.#waitTimer = void 0;
			const nowMs = clock.nowMs();
			const late = this.#waiting.filter((each) => each.deadlineMs <= nowMs);
			for (const each of late) this.#waiting.splice(this.#waiting.indexOf(each), 1);
			const message = `the buffer had no free space within ${this.#limits.deliveryTimeoutMs} ms, because its records cannot be delivered`;
			for (const { room } of late) room.reject(new MoldauError("TIMED_OUT", message));
			this.#watchWaiting();
		});
	}
	#accept(topic, record, settlement) {
		this.#bufferedBytes += record.bytesMax;
		if (record.pending !== void 0 || this.#pending.holds(topic)) this.#pending.add(topic, {
			record,
			settlement
		});
		else this.#route(topic, {
			record,
			settlement
		});
	}
	#route(topic, unplaced) {
		const known = this.#context.metadata.topic(topic);
		const unknown = this.#unknown.get(topic);
		if (unknown !== void 0) unknown.records.push(unplaced);
		else if (known === void 0 || (unplaced.record.partition ?? 0) >= known.partitionCount) this.#learnTopic(topic, unplaced);
		else this.#place(known, unplaced);
	}
	#learnTopic(topic, first) {
		const records = [first];
		const placed = this.#context.metadata.awaitTopic(topic, {
			timeoutMs: this.#limits.topicTimeoutMs,
			missingMs: this.#missingMs,
			signal: this.#ending,
			partitionsMin: (first.record.partition ?? 0) + 1
		}).then((known) => {
			this.#unknown.delete(topic);
			for (const each of records) this.#place(known, each);
		}, (error) => {
			this.#unknown.delete(topic);
			this.#failUnplaced(topic, records, failureOf(error, topic));
		});
		this.#unknown.set(topic, {
			records,
			placed
		});
	}
	#place(topic, unplaced) {
		try {
			this.#put(topic, unplaced);
		} catch (error) {
			const failure = errorFromCall(error);
			const message = `the record could not be put into a batch: ${String(error)}`;
			const told = failure instanceof MoldauError ? failure : new MoldauError("BAD_RECORD", message, {
				topic: topic.name,
				cause: error
			});
			this.#failUnplaced(topic.name, [unplaced], told);
		}
	}
	#put(topic, { record, settlement }) {
		const queue = this.#queueFor(topic, record);
		const batch = queue.gathering ?? this.#newBatch(queue);
		batch.append(record, settlement);
		queue.gathering = batch;
		this.#sender.queued(queue);
	}
	#queueFor(topic, record) {
		const queues = this.#queuesOf(topic);
		for (;;) {
			const partition = this.#partitionOf(topic, queues, record);
			const queue = partition < topic.partitionCount ? queues.queues[partition] : void 0;
			if (queue === void 0) throw new MoldauError("INVALID_ARGUMENT", `topic ${topic.name} has partitions 0 to ${topic.partitionCount - 1}, not ${partition}`, {
				topic: topic.name,
				partition
			});
			if (queue.gathering === void 0 || queue.gathering.fits(record, queue.batchBytesMax)) return queue;
			queue.close();
			queues.sticky.batchClosed(partition);
		}
	}
	#queuesOf(topic) {
		const found = this.#topics.get(topic.name) ?? {
			queues: [],
			sticky: new StickyPartition(this.#context.ports.random)
		};
		this.#topics.set(topic.name, found);
		for (let partition = found.queues.length; partition < topic.partitionCount; partition++) found.queues.push(new PartitionQueue(topic.name, partition, this.#limits));
		return found;
	}
	#partitionOf(topic, { queues, sticky }, record) {
		if (record.partition !== void 0) return record.partition;
		if (record.data.key !== null) return partitionOfKey(record.data.key, topic.partitionCount);
		return sticky.choose(topic.partitionCount, () => queues.map(({ partition }) => partition).filter((p) => this.#context.metadata.leader(topic.name, p) !== void 0));
	}
	#newBatch(queue) {
		const createdMs = this.#context.ports.clock.nowMs();
		const times = {
			createdMs,
			deadlineMs: createdMs + this.#limits.deliveryTimeoutMs,
			isTransactional: this.#transactions !== void 0
		};
		return new ProducerBatch(queue.partition, times, this.#pool, (batch, baseOffset, error) => {
			const { topic, partition } = queue;
			const { recordCount } = batch;
			if (error !== void 0 && batch.unawaitedCount > 0) this.#enqueuedFailed(error, batch.unawaitedCount);
			this.#release(batch.reservedBytes);
			this.#onDelivery?.({
				topic,
				partition,
				recordCount,
				baseOffset,
				error
			});
			for (const listener of this.#settledListeners) listener();
		});
	}
	#failUnplaced(topic, unplaced, error) {
		if (unplaced.length === 0) return;
		let bytes = 0;
		let unawaitedCount = 0;
		for (const { record, settlement } of unplaced) {
			bytes += record.bytesMax;
			if (isUnawaited(settlement)) unawaitedCount++;
			settlement?.reject(error);
		}
		if (unawaitedCount > 0) this.#enqueuedFailed(error, unawaitedCount);
		this.#release(bytes);
		const partition = error.partition ?? -1;
		this.#onDelivery?.({
			topic,
			partition,
			recordCount: unplaced.length,
			baseOffset: -1n,
			error
		});
	}
	#enqueuedFailed(error, recordCount) {
		if (this.#transactions === void 0) this.#enqueueFailure ??= error;
		else this.#transactions.enqueuedFailed(error);
		this.#failureLog.failed(error, recordCount);
	}
	#release(reservedBytes) {
		this.#bufferedBytes -= reservedBytes;
		assert(this.#bufferedBytes >= 0, "the buffer releases only reserved bytes", { bufferedBytes: this.#bufferedBytes });
		for (;;) {
			const first = this.#waiting[0];
			if (first === void 0 || this.#bufferedBytes + first.bytes > this.#limits.bufferBytesMax) return;
			this.#waiting.shift();
			first.enter();
			first.room.resolve();
		}
	}
};
function failureOf(error, topic) {
	const failure = errorFromCall(error, { topic });
	if (failure instanceof MoldauError) return failure;
	return new MoldauError("UNKNOWN_SERVER_ERROR", `the metadata of topic ${topic} could not be read: ${String(error)}`, {
		topic,
		cause: error
	});
}
// packages/libraries/client/src/security/bearer-tokens.ts
const ASSUMED_LIFETIME_MS = 12e4;
const INTERVAL_MS_MIN = 500;
const MARGIN_MS = 1e4;
const PROVIDER_MS_MAX = 3e4;
var BearerTokens = class {
	#ports;
	#provider;
	#closed;
	#last;
	#renewal;
	#renewAtMs = 0;
	constructor(ports, provider, closed) {
		this.#ports = ports;
		this.#provider = provider;
		this.#closed = closed;
	}
	async current() {
		const nowMs = this.#ports.clock.nowMs();
		if (this.#renewal === void 0 || nowMs >= this.#renewAtMs) {
			this.#renewal = this.#renew();
			this.#renewal.catch(({ message: reason }) => {
				if (this.#last && !this.#closed.aborted) this.#ports.logger.warn("client.token_renewal_failed", { reason });
			});
		}
		return this.#last && nowMs < this.#last.expiresAtMs - MARGIN_MS ? this.#last.token : await this.#renewal;
	}
	discard() {
		if (this.#last === void 0) return;
		this.#last = {
			...this.#last,
			expiresAtMs: -Infinity
		};
		if (this.#renewAtMs !== Infinity) this.#renewal = void 0;
	}
	async #renew() {
		const { clock, timers } = this.#ports;
		this.#renewAtMs = Infinity;
		let lifetimeMs = 0;
		try {
			const token = await within(timers, Promise.resolve(this.#provider()), {
				timeoutMs: PROVIDER_MS_MAX,
				signal: this.#closed,
				late: () => new MoldauError("TIMED_OUT", `it did not answer within ${PROVIDER_MS_MAX} ms`)
			});
			if (typeof token !== "string" || !/^[!-~]+$/.test(token)) throw new MoldauError("INVALID_ARGUMENT", "sasl.token must return text of ASCII without spaces and line ends");
			const expiry = expiryMs(token);
			lifetimeMs = expiry === void 0 ? ASSUMED_LIFETIME_MS : expiry - clock.wallMs();
			this.#last = {
				token,
				expiresAtMs: clock.nowMs() + lifetimeMs
			};
			return token;
		} catch (error) {
			const message = `the token provider failed: ${error instanceof Error ? error.message : String(error)}`;
			throw new RpcError({
				code: this.#last === void 0 ? "unauthenticated" : "refused",
				message
			});
		} finally {
			this.#renewAtMs = clock.nowMs() + Math.max(lifetimeMs / 2, INTERVAL_MS_MIN);
		}
	}
};
function expiryMs(token) {
	const claims = (token.split(".")[1] ?? "").replaceAll("-", "+").replaceAll("_", "/");
	try {
		const { exp } = JSON.parse(utf8Decode(base64Decode(claims.padEnd(Math.ceil(claims.length / 4) * 4, "="))));
		return Number.isFinite(exp) ? exp * 1e3 : void 0;
	} catch {
		return;
	}
}
// packages/libraries/client/src/security/scram-login.ts
const NONCE_BYTES = 24;
var ScramLogin = class {
	#crypto;
	#random;
	#hash;
	#login;
	#derived;
	constructor(ports, hash, login) {
		this.#crypto = cryptoOf(ports);
		this.#random = ports.random;
		this.#hash = hash;
		this.#login = login;
	}
	async exchange(step) {
		const { username: user, tokenAuth: isToken = false } = this.#login;
		const clientFirst = encodeScramClientFirst({
			user,
			isToken,
			nonce: base64Encode(this.#random.bytes(NONCE_BYTES))
		});
		const serverFirst = await step(clientFirst);
		const keys = await this.#keys(decodeScramServerFirst(serverFirst));
		const { clientFinal, serverFinal } = proveScram(this.#crypto, {
			hash: this.#hash,
			clientFirst,
			serverFirst
		}, keys);
		if (!this.#crypto.equal(await step(clientFinal), serverFinal)) throw new MalformedBytesError("the server's SCRAM signature is wrong, so it may not be a broker of this cluster");
	}
	#keys({ salt, iterations }) {
		if (iterations < 4096 || iterations > 16384) throw new MalformedBytesError(`the server asks for ${iterations} SCRAM iterations, not ${`${SCRAM_ITERATIONS_MIN} to ${SCRAM_ITERATIONS_MAX}`}`);
		const from = `${iterations} ${base64Encode(this.#crypto.hash(this.#hash, salt))}`;
		if (this.#derived?.from !== from) {
			const salted = this.#crypto.pbkdf2(this.#hash, {
				password: utf8Encode(this.#login.password),
				salt,
				iterations
			});
			this.#derived = {
				from,
				keys: salted.then((each) => scramKeys(this.#crypto, this.#hash, each))
			};
		}
		return this.#derived.keys;
	}
};
// packages/libraries/client/src/security/credentials.ts
const PAUSE_MS = 500;
const REFUSAL_BYTES_MAX = 500;
var Credentials = class {
	mechanism;
	#ports;
	#login;
	#closed = new Ending();
	#pausedUntilMs = -Infinity;
	constructor(ports, sasl) {
		this.mechanism = MECHANISMS$1[sasl.mechanism];
		this.#ports = ports;
		this.#login = sasl.mechanism === "oauthbearer" ? withToken(ports, sasl, this.#closed) : withPassword(ports, sasl);
	}
	async authorization() {
		await this.#pause();
		return await this.#login.authorization();
	}
	async exchange(step) {
		await this.#pause();
		await this.#login.exchange(step);
	}
	onRefused() {
		this.#pausedUntilMs = this.#ports.clock.nowMs() + PAUSE_MS;
		this.#login.onRefused?.();
	}
	close() {
		this.#closed.end(new MoldauError("CLOSED", "the client is closed"));
	}
	async #pause() {
		const leftMs = this.#pausedUntilMs - this.#ports.clock.nowMs();
		if (leftMs > 0) await delay(this.#ports.timers, leftMs);
	}
};
function withPassword(ports, sasl) {
	const login = {
		user: sasl.username,
		password: sasl.password
	};
	const basic = encodeAuthorization({
		scheme: "basic",
		...login
	});
	const authorization = () => Promise.resolve(basic);
	if (sasl.mechanism === "plain") return {
		authorization,
		exchange: async (step) => void await step(encodePlain(login))
	};
	const scram = new ScramLogin(ports, SCRAM_HASHES[MECHANISMS$1[sasl.mechanism]], sasl);
	return {
		authorization,
		exchange: (step) => scram.exchange(step)
	};
}
function withToken(ports, { token, extensions }, closed) {
	const tokens = new BearerTokens(ports, token, closed);
	return {
		authorization: async () => encodeAuthorization({
			scheme: "bearer",
			token: await tokens.current()
		}),
		exchange: async (step) => {
			const refusal = (await step(encodeOAuthBearer(await tokens.current(), extensions))).subarray(0, REFUSAL_BYTES_MAX);
			if (refusal.length > 0) throw new MalformedBytesError(`the token was refused: ${String.fromCharCode(...refusal)}`);
		},
		onRefused: () => tokens.discard()
	};
}
// packages/libraries/client/src/typed/ensure-topic.ts
async function ensureTopic({ admin, registrations }, topic, options) {
	if (!isTypedTopic(topic)) throw new MoldauError("INVALID_ARGUMENT", "ensureTopic takes the result of defineTopic");
	checkObject("options", options);
	const { brokerValidation = false, ...call } = options;
	const { name, partitions, replicationFactor } = topic;
	if (brokerValidation && registrations === void 0) throw new MoldauError("INVALID_ARGUMENT", "brokers validate against registered schemas: give the client the option registry", { topic: name });
	const validation = {};
	for (const partName of ["value", "key"]) {
		const part = topic[partName];
		if (!("schema" in part)) continue;
		throwIfAborted(call.signal);
		const registered = await abortable(Promise.resolve(registrations?.of(topic, partName, part)), call.signal);
		if (registered instanceof MoldauError) throw registered;
		if (brokerValidation) validation[`confluent.${partName}.schema.validation`] = "true";
	}
	try {
		await admin.createTopics([{
			name,
			partitions,
			replicationFactor,
			configs: {
				...topic.configs,
				...validation
			}
		}], call);
		return { created: true };
	} catch (error) {
		if (!(error instanceof MoldauError && error.code === "TOPIC_ALREADY_EXISTS")) throw error;
	}
	const changes = Object.entries(validation).map(([setting, value]) => ({
		type: "topic",
		name,
		setting,
		value
	}));
	if (changes.length > 0) await admin.alterConfigs(changes, call);
	return { created: false };
}
// packages/libraries/client/src/typed/registrations.ts
var Registrations = class {
	#registry;
	#known = /* @__PURE__ */ new WeakMap();
	#ending = new Ending();
	constructor(registry) {
		this.#registry = registry;
	}
	of(topic, name, part) {
		const known = this.#known.get(part);
		if (known !== void 0) return known;
		const asked = this.#register(topic.name, name, part).then((registered) => {
			this.#known.set(part, registered);
			return registered;
		}, (cause) => {
			this.#known.delete(part);
			const code = cause instanceof MoldauError ? cause.code : "INVALID_ARGUMENT";
			const reason = cause instanceof Error ? cause.message : String(cause);
			return new MoldauError(code, `the ${name} schema of topic ${topic.name} cannot be used: ${reason}`, {
				topic: topic.name,
				cause
			});
		});
		this.#known.set(part, asked);
		return asked;
	}
	close() {
		this.#ending.end(new MoldauError("CLOSED", "the client is closed"));
	}
	async #register(topic, name, part) {
		const jsonSchema = part.jsonSchema ?? derived(name, part);
		const asked = {
			subject: `${topic}-${name}`,
			jsonSchema: JSON.stringify(jsonSchema)
		};
		return {
			id: await this.#registry.schemaId(asked, this.#ending),
			jsonSchema
		};
	}
};
function derived(name, { schema }) {
	const { vendor, jsonSchema } = schema["~standard"];
	const advice = `give defineTopic the option jsonSchema: { ${name}: ... }`;
	if (jsonSchema === void 0) throw new MoldauError("INVALID_ARGUMENT", `this schema of ${vendor} has no Standard JSON Schema; ${advice}`);
	try {
		return withClosedObjects(jsonSchema.input({ target: "draft-07" }));
	} catch (cause) {
		throw new MoldauError("INVALID_ARGUMENT", `${vendor} cannot write it as JSON Schema (${String(cause)}); use types that JSON has, or ${advice}`, { cause });
	}
}
// packages/libraries/client/src/typed/typed-fields.ts
const NOTHING = { output: null };
function typedFields(topics) {
	const byName = /* @__PURE__ */ new Map();
	for (const topic of topics) {
		if ((byName.get(topic.name) ?? topic) !== topic) throw new MoldauError("INVALID_ARGUMENT", `topic ${topic.name} has two definitions: give a consumer one`);
		byName.set(topic.name, topic);
	}
	return ({ topic, partition }, record) => {
		const typed = present(byName.get(topic), "the definition of a topic that is read");
		const { offset } = record;
		const key = read(typed.key, record.key, {
			topic,
			partition,
			offset,
			part: "key"
		});
		const value = read(typed.value, record.value, {
			topic,
			partition,
			offset,
			part: "value"
		});
		if (key instanceof Promise || value instanceof Promise) return Promise.all([key, value]).then(joined);
		return joined([key, value]);
	};
}
function joined([key, value]) {
	if (key instanceof MoldauError) return key;
	return value instanceof MoldauError ? value : {
		key: key.output,
		value: value.output
	};
}
function read(part, bytes, field) {
	if (bytes === null) return NOTHING;
	try {
		if (!("schema" in part)) return { output: part.decode(bytes) };
		return validate(part.schema, JSON.parse(utf8Decode(unframe(bytes)?.payload ?? bytes)), field);
	} catch (cause) {
		return badField(field, "schema" in part ? "is not JSON" : "is rejected by its codec", cause);
	}
}
// packages/libraries/client/src/typed/typed-options.ts
function hasTypedTopics(options) {
	const given = "group" in options ? options.topics : options.assignments;
	if (!Array.isArray(given)) return false;
	const topics = "group" in options ? given : given.map((assignment) => assignment?.topic);
	if (!topics.some(isTypedTopic)) return false;
	if (!topics.every(isTypedTopic)) throw new MoldauError("INVALID_ARGUMENT", "a consumer reads typed topics or names, not both: define all its topics");
	checkNoCodecs(options);
	return true;
}
function withNames(options) {
	if ("group" in options) return {
		topics: options.topics,
		options: {
			...options,
			topics: options.topics.map(({ name }) => name)
		}
	};
	const assignments = options.assignments.map((each) => ({
		...each,
		topic: each.topic.name
	}));
	return {
		topics: options.assignments.map(({ topic }) => topic),
		options: {
			...options,
			assignments
		}
	};
}
function checkNoCodecs(options) {
	const { key, value } = Object(options);
	if (key === void 0 && value === void 0) return;
	throw new MoldauError("INVALID_ARGUMENT", "a typed topic decodes its records itself: leave out key and value");
}
// packages/libraries/client/src/worker/share-stream.ts
const CREDIT_RECORDS = 1e5;
var ShareStream = class {
	#timers;
	#onClose;
	#stream;
	#subscriptions = /* @__PURE__ */ new Map();
	#unanswered = /* @__PURE__ */ new Map();
	#subscriptionNumbers = new WrappingNumbers();
	#correlations = new WrappingNumbers();
	#subscribe = [];
	#unsubscribe = [];
	#credit = [];
	#acknowledgements = [];
	#received = 0;
	#limit = 0;
	#limitSent = -1;
	#isFlushing = false;
	#isClosed = false;
	constructor(timers, channel, onClose) {
		this.#timers = timers;
		this.#onClose = onClose;
		this.#stream = channel.open(ShareApiService.share, {
			onMessage: ({ pushes, results }) => {
				for (const push of pushes) this.#onPush(push);
				for (const { correlation, errorCode } of results) this.#answer(correlation, errorCode === 0 ? void 0 : errorCodeFromNumber(errorCode));
			},
			onReady: () => this.#flushSoon(),
			onClose: (reason) => this.#closedBy(reason)
		});
	}
	get isClosed() {
		return this.#isClosed;
	}
	subscribe(to, events) {
		assert(!this.#isClosed, "a subscription needs an open stream");
		const subscription = this.#subscriptionNumbers.next(this.#subscriptions);
		this.#subscriptions.set(subscription, events);
		this.#subscribe.push({
			...to,
			subscription,
			creditRecords: CREDIT_RECORDS
		});
		this.#flushSoon();
		return subscription;
	}
	unsubscribe(subscription) {
		if (this.#isClosed) return;
		this.#unsubscribe.push(subscription);
		this.#flushSoon();
	}
	allow(records) {
		this.#limit = this.#received + records;
		if (this.#limit !== this.#limitSent) this.#flushSoon();
	}
	acknowledge(of) {
		if (this.#isClosed) return Promise.resolve("NETWORK_EXCEPTION");
		const correlation = this.#correlations.next(this.#unanswered);
		this.#acknowledgements.push({
			...of,
			correlation
		});
		this.#flushSoon();
		return new Promise((resolve) => this.#unanswered.set(correlation, resolve));
	}
	close() {
		if (!this.#isClosed) this.#stream.close();
	}
	#onPush(push) {
		const { subscription, acquired } = push;
		let records = 0;
		for (const { firstOffset, endOffset } of acquired) records += endOffset - firstOffset;
		this.#received += records;
		if (records > 0) this.#credit.push({
			subscription,
			records
		});
		this.#subscriptions.get(subscription)?.onPush(push);
		if (push.errorCode !== 0) this.#subscriptions.delete(subscription);
	}
	#answer(correlation, error) {
		const resolve = this.#unanswered.get(correlation);
		this.#unanswered.delete(correlation);
		resolve?.(error);
	}
	#flushSoon() {
		if (this.#isFlushing || this.#isClosed) return;
		this.#isFlushing = true;
		this.#timers.endOfTurn(() => {
			this.#isFlushing = false;
			if (!this.#isClosed && this.#stream.ready()) this.#flush();
		});
	}
	#flush() {
		this.#stream.send({
			subscribe: this.#subscribe,
			unsubscribe: this.#unsubscribe,
			credit: this.#credit,
			acknowledgements: this.#acknowledgements,
			limit: this.#limit === this.#limitSent ? void 0 : { records: this.#limit }
		});
		this.#limitSent = this.#limit;
		this.#subscribe = [];
		this.#unsubscribe = [];
		this.#credit = [];
		this.#acknowledgements = [];
	}
	#closedBy(reason) {
		this.#isClosed = true;
		this.#onClose();
		for (const events of this.#subscriptions.values()) events.onClose(reason);
		for (const correlation of [...this.#unanswered.keys()]) this.#answer(correlation, "NETWORK_EXCEPTION");
	}
};
function withoutShareGroups(reason) {
	return new MoldauError("UNSUPPORTED_VERSION", `the cluster cannot serve workers (${reason}): upgrade it to Kafka 4.2, or Moldau to level 6 of metadata.version`);
}
// packages/libraries/client/src/worker/share-membership.ts
const JOIN_EPOCH = 0;
const LEAVE_EPOCH = -1;
const HEARTBEAT_TIMEOUT_MS = 1e4;
const LEAVE_TIMEOUT_MS = 2e3;
const UNASSIGNED_INTERVAL_MS = 500;
var ShareMembership = class {
	memberId;
	#source;
	#topic;
	#coordinator;
	#ending = new Ending();
	#epoch = JOIN_EPOCH;
	#assigned = /* @__PURE__ */ new Map();
	constructor(source, { group, topic }) {
		this.memberId = randomUuid(source.ports.random);
		this.#source = source;
		this.#topic = topic;
		this.#coordinator = new Coordinator(source, group);
	}
	isAssigned({ topicId, partition }) {
		return this.#assigned.get(topicId)?.has(partition) === true;
	}
	async run(onAssigned) {
		const { timers, random, logger } = this.#source.ports;
		let failedAttempts = 0;
		for (let waitMs = 0;;) try {
			await delay(timers, waitMs, this.#ending);
			waitMs = await this.#heartbeat(onAssigned);
			failedAttempts = 0;
		} catch (err) {
			if (!(err instanceof MoldauError)) throw err;
			if (this.#ending.aborted) return;
			if (err.code === "UNKNOWN_MEMBER_ID" || err.code === "FENCED_MEMBER_EPOCH") this.#epoch = JOIN_EPOCH;
			else if (!err.retriable) throw err.code === "UNSUPPORTED_VERSION" ? withoutShareGroups(err.message) : err;
			logger.debug("worker.heartbeat_failed", {
				group: this.#coordinator.groupId,
				err
			});
			waitMs = backoffMs(random, ++failedAttempts);
		}
	}
	async leave() {
		this.#ending.end(new MoldauError("CLOSED", "the worker is closed"));
		try {
			await this.#ask(LEAVE_EPOCH, { timeoutMs: LEAVE_TIMEOUT_MS });
		} catch (err) {
			if (!(err instanceof MoldauError)) throw err;
			this.#source.ports.logger.debug("worker.leave_failed", {
				group: this.#coordinator.groupId,
				err
			});
		}
	}
	async #heartbeat(onAssigned) {
		const options = {
			timeoutMs: HEARTBEAT_TIMEOUT_MS,
			signal: this.#ending
		};
		const { memberEpoch, assignment, heartbeatIntervalMs } = await this.#ask(this.#epoch, options);
		this.#epoch = memberEpoch;
		if (assignment !== null) {
			this.#assigned = new Map(assignment.topicPartitions.map((each) => [each.topicId, new Set(each.partitions)]));
			onAssigned();
		}
		return this.#assigned.size > 0 ? heartbeatIntervalMs : Math.min(heartbeatIntervalMs, UNASSIGNED_INTERVAL_MS);
	}
	async #ask(memberEpoch, options) {
		const { groupId } = this.#coordinator;
		const request = {
			groupId,
			memberId: this.memberId,
			memberEpoch,
			subscribedTopicNames: [this.#topic]
		};
		const response = await this.#coordinator.ask(SHARE_HEARTBEAT, request, ({ errorCode }) => errorCode, options);
		if (response.errorCode === 0) return response;
		const code = errorCodeFromNumber(response.errorCode);
		const { errorMessage } = response;
		throw errorMessage ? new MoldauError(code, `group ${groupId}: ${errorMessage}`) : groupError(code, groupId);
	}
};
// packages/libraries/client/src/worker/idle-shares.ts
function idleShares(idle, brokers, isQuiet) {
	return Array.from({ length: brokers }, (_, index) => {
		const share = Math.floor(idle / brokers) + (index < idle % brokers ? 1 : 0);
		return isQuiet && idle > 0 ? Math.max(share, 1) : share;
	});
}
// packages/libraries/client/src/worker/shared-partitions.ts
const REFRESH_MS = 5e3;
const QUIET_MS = 10;
const TURN_MS = 1e3;
var SharedPartitions = class {
	#source;
	#of;
	#membership;
	#events;
	#lanes = /* @__PURE__ */ new Map();
	#streams = /* @__PURE__ */ new Map();
	#active = [];
	#removeListener;
	#idle = 0;
	#isQuiet = false;
	#turnEndMs = 0;
	#isMissingLogged = false;
	#isWorking = false;
	#refreshTimer;
	#retryTimer;
	#quietTimer;
	#isEnded = false;
	constructor(source, of, membership, events) {
		this.#source = source;
		this.#of = of;
		this.#membership = membership;
		this.#events = events;
		this.#removeListener = source.metadata.onChange(() => this.#workSoon());
		this.#refresh();
	}
	idleAre(idle) {
		this.#idle = idle;
		this.#allow();
	}
	assigned() {
		this.#workSoon();
	}
	unsubscribe() {
		this.#isEnded = true;
		this.#removeListener();
		for (const timer of [
			this.#refreshTimer,
			this.#retryTimer,
			this.#quietTimer
		]) timer?.cancel();
		for (const lane of this.#lanes.values()) this.#leave(lane);
	}
	close() {
		if (!this.#isEnded) this.unsubscribe();
		for (const stream of [...this.#streams.values()]) stream.close();
	}
	#refresh() {
		this.#source.metadata.lookAgain(this.#of.topic);
		this.#refreshTimer = this.#source.ports.timers.after(REFRESH_MS, () => this.#refresh());
		this.#workSoon();
	}
	#workSoon() {
		if (this.#isWorking || this.#isEnded) return;
		this.#isWorking = true;
		this.#source.ports.timers.endOfTurn(() => {
			this.#isWorking = false;
			if (!this.#isEnded) this.#work();
		});
	}
	#work() {
		const { metadata, ports } = this.#source;
		const denial = metadata.denied(this.#of.topic);
		if (denial !== void 0) {
			this.#events.onFailure(denial);
			return;
		}
		const topic = metadata.topic(this.#of.topic);
		this.#updateLanes(topic);
		let retryAtMs = Infinity;
		const nowMs = ports.clock.nowMs();
		for (const lane of this.#lanes.values()) {
			const leader = metadata.leader(this.#of.topic, lane.partition);
			const isOld = leader !== void 0 && leader.leaderEpoch > (lane.subscribed?.leader.leaderEpoch ?? Infinity);
			const isAssigned = this.#membership?.isAssigned(lane) ?? true;
			if (isOld || !isAssigned) this.#leave(lane);
			if (lane.subscribed !== void 0 || !isAssigned) continue;
			if (nowMs < lane.retryAtMs) retryAtMs = Math.min(retryAtMs, lane.retryAtMs);
			else if (leader !== void 0) this.#subscribe(lane, leader);
			else {
				this.#retry(lane);
				retryAtMs = Math.min(retryAtMs, lane.retryAtMs);
			}
		}
		const used = new Set([...this.#lanes.values()].flatMap(({ subscribed }) => subscribed?.stream ?? []));
		this.#active = [.../* @__PURE__ */ new Set([...this.#active, ...used])].filter((stream) => used.has(stream));
		this.#retryTimer?.cancel();
		this.#retryTimer = retryAtMs < Infinity ? ports.timers.after(retryAtMs - nowMs, () => this.#workSoon()) : void 0;
		this.#allow();
	}
	#updateLanes(topic) {
		const { group, topic: name } = this.#of;
		if (topic === void 0) {
			const { metadata, ports } = this.#source;
			if (!this.#isMissingLogged && metadata.gone(name, 0) !== void 0) {
				this.#isMissingLogged = true;
				ports.logger.warn("worker.topic_missing", {
					group,
					topic: name
				});
			}
		}
		for (const lane of this.#lanes.values()) {
			if (lane.topicId === topic?.topicId) continue;
			this.#leave(lane);
			this.#lanes.delete(lane.partition);
		}
		for (let partition = this.#lanes.size; partition < (topic?.partitionCount ?? 0); partition++) {
			const topicId = topic?.topicId ?? "";
			this.#lanes.set(partition, {
				partition,
				topicId,
				subscribed: void 0,
				failedAttempts: 0,
				retryAtMs: 0
			});
		}
	}
	#subscribe(lane, leader) {
		const stream = this.#stream(leader.address);
		const { partition, topicId } = lane;
		const isCurrent = () => lane.subscribed?.stream === stream && lane.subscribed.subscription === subscription;
		const subscription = stream.subscribe({
			groupId: this.#of.group,
			memberId: this.#membership?.memberId ?? "",
			topicId,
			partition
		}, {
			onPush: (push) => {
				if (push.errorCode === 0) this.#onRecords(lane, push, {
					partition,
					stream,
					subscription
				});
				else if (isCurrent()) this.#onRefused(lane, push);
			},
			onClose: ({ code, message }) => {
				if (!isCurrent()) return;
				if (code === "unimplemented") this.#events.onFailure(withoutShareGroups(message));
				else if (code === "unauthenticated") this.#events.onFailure(new MoldauError("AUTHENTICATION_FAILED", message));
				else this.#retry(lane);
			}
		});
		lane.subscribed = {
			partition,
			stream,
			subscription,
			leader
		};
	}
	#stream(address) {
		const open = this.#streams.get(address);
		if (open !== void 0) return open;
		const { ports, connections } = this.#source;
		const stream = new ShareStream(ports.timers, connections.channel(address), () => {
			if (this.#streams.get(address) === stream) this.#streams.delete(address);
		});
		this.#streams.set(address, stream);
		return stream;
	}
	#onRecords(lane, push, from) {
		lane.failedAttempts = 0;
		this.#isQuiet = false;
		this.#prefer(from.stream);
		this.#events.onPush(push, from);
	}
	#onRefused(lane, push) {
		const { topic } = this.#of;
		const error = errorFromWire(push.errorCode, push.message, {
			topic,
			partition: lane.partition
		});
		lane.subscribed = void 0;
		if (!error.retriable) this.#events.onFailure(error);
		else if (this.#source.metadata.learnLeader(topic, lane.partition, push.currentLeader)) this.#workSoon();
		else this.#retry(lane);
	}
	#leave(lane) {
		lane.subscribed?.stream.unsubscribe(lane.subscribed.subscription);
		lane.subscribed = void 0;
	}
	#retry(lane) {
		const { ports, metadata } = this.#source;
		lane.subscribed = void 0;
		lane.retryAtMs = ports.clock.nowMs() + backoffMs(ports.random, ++lane.failedAttempts);
		if (this.#isEnded) return;
		metadata.refreshSoon();
		this.#workSoon();
	}
	#prefer(stream) {
		const nowMs = this.#source.ports.clock.nowMs();
		const others = this.#active.filter((each) => each !== stream);
		const isTurnOver = nowMs >= this.#turnEndMs;
		if (isTurnOver) this.#turnEndMs = nowMs + TURN_MS;
		this.#active = isTurnOver ? [...others, stream] : [stream, ...others];
	}
	#allow() {
		if (this.#isEnded) return;
		const shares = idleShares(this.#idle, this.#active.length, this.#isQuiet);
		for (const [index, stream] of this.#active.entries()) stream.allow(shares[index] ?? 0);
		this.#quietTimer?.cancel();
		this.#quietTimer = void 0;
		if (this.#isQuiet || this.#idle === 0 || this.#idle >= this.#active.length) return;
		this.#quietTimer = this.#source.ports.timers.after(QUIET_MS, () => {
			this.#isQuiet = true;
			this.#allow();
		});
	}
};
// packages/libraries/client/src/worker/shared-records.ts
async function sharedRecords(ports, { records, acquired }) {
	const readable = /* @__PURE__ */ new Map();
	const batches = splitOrNothing(records);
	const isCut = (batches ?? []).reduce((sum, { header }) => sum + header.sizeBytes, 0) < records.length;
	let isDamaged = batches === void 0 || isCut && !covers(batches, acquired);
	for (const { header, position } of batches ?? []) {
		if (!acquired.some(({ firstOffset, endOffset }) => firstOffset < batchEndOffset(header) && endOffset > header.baseOffset)) continue;
		const isIntact = isChecksumRight(records, header, ports.checksum, position);
		isDamaged ||= !isIntact;
		if (!isIntact || isControl(header)) continue;
		const batch = new Uint8Array(records.buffer, records.byteOffset + position, header.sizeBytes);
		try {
			for (const record of readRecords(await decompressedRecords(ports, batch, header), header)) readable.set(record.offset, record);
		} catch (error) {
			if (!(error instanceof MalformedBytesError)) throw error;
			isDamaged = true;
		}
	}
	const missing = isDamaged ? "unreadable" : "absent";
	return acquired.flatMap(({ firstOffset, endOffset, deliveryCount }) => Array.from({ length: endOffset - firstOffset }, (_, index) => {
		const offset = firstOffset + index;
		return {
			offset,
			deliveryCount,
			record: readable.get(offset) ?? missing
		};
	}));
}
function covers(batches, acquired) {
	const last = batches.at(-1);
	return last !== void 0 && acquired.every(({ endOffset }) => endOffset <= batchEndOffset(last.header));
}
function splitOrNothing(records) {
	try {
		return splitBatches(records.subarray(0, wholeBatchesBytes(records)));
	} catch (error) {
		if (error instanceof MalformedBytesError) return void 0;
		throw error;
	}
}
// packages/libraries/client/src/worker/worker-options.ts
const CONCURRENCY_MAX = 1e4;
const BACKOFF_MS_MAX = 2592e6;
function workerSettings(topic, options, handler, isKafka) {
	checkText("topic", topic);
	checkObject("options", options);
	if (typeof handler !== "function") throw invalid$1(`the handler of a worker must be a function, not ${kindOf(handler)}`);
	const { group, concurrency = 1, retries = 4, backoff = isKafka ? { firstMs: 0 } : {} } = options;
	checkText("group", group);
	if (group === "") throw invalid$1("group must not be empty");
	if (!Number.isInteger(concurrency) || concurrency < 1 || concurrency > CONCURRENCY_MAX) throw invalid$1(`concurrency must be a whole number from 1 to ${CONCURRENCY_MAX}, not ${concurrency}`);
	if (!(retries >= 0)) throw invalid$1(`retries must be at least 0, not ${retries}`);
	checkObject("backoff", backoff);
	const { firstMs = 1e3, maxMs = 6e5 } = backoff;
	for (const [name, ms] of Object.entries({
		firstMs,
		maxMs
	})) if (!(ms >= 0 && ms <= BACKOFF_MS_MAX)) throw invalid$1(`backoff.${name} must be from 0 to ${BACKOFF_MS_MAX} ms, not ${ms}`);
	if (isKafka && Math.min(firstMs, maxMs) > 0) throw new MoldauError("UNSUPPORTED_VERSION", `the Kafka protocol cannot delay a failed record: leave backoff out, or use the gRPC addresses of a Moldau cluster`);
	return {
		group,
		concurrency,
		retries,
		backoff: {
			firstMs,
			maxMs
		}
	};
}
function workerBackoffMs({ firstMs, maxMs }, attempts) {
	return Math.round(Math.min(firstMs * 2 ** Math.min(attempts - 1, 40), maxMs));
}
function invalid$1(message) {
	return new MoldauError("INVALID_ARGUMENT", message);
}
// packages/libraries/client/src/worker/worker.ts
const UNCONFIRMED_MAX = 1e4;
const CONFIRM_MS_MAX = 5e3;
var Worker = class {
	closed;
	#source;
	#of;
	#settings;
	#decoder;
	#readFields;
	#handler;
	#membership;
	#partitions;
	#removeSignal;
	#onClosed;
	#finished = deferred();
	#held = /* @__PURE__ */ new Set();
	#waiting = [];
	#arriving = 0;
	#running = 0;
	#unconfirmed = 0;
	#settled = deferred();
	#renewTimer;
	#isClosing = false;
	#failure;
	constructor(source, topic, options, { handler, onClosed, isKafka, readFields }) {
		this.#settings = workerSettings(topic, options, handler, isKafka);
		const { key, value, signal } = options;
		this.#source = source;
		this.#of = {
			group: this.#settings.group,
			topic
		};
		this.#decoder = {
			key: codecOrBytes(key),
			value: codecOrBytes(value),
			onBadRecord: "fail"
		};
		this.#readFields = readFields;
		this.#handler = tracedHandler(source.ports.tracing, this.#settings.group, handler);
		this.#onClosed = onClosed;
		this.closed = this.#finished.promise.then(() => {
			if (this.#failure !== void 0) throw this.#failure;
		});
		this.closed.catch(() => void 0);
		this.#membership = isKafka ? new ShareMembership(source, this.#of) : void 0;
		this.#partitions = new SharedPartitions(source, this.#of, this.#membership, {
			onPush: (push, from) => this.#onPush(push, from),
			onFailure: (error) => this.#fail(error)
		});
		this.#membership?.run(() => this.#partitions.assigned()).catch((error) => this.#fail(asFailure(error)));
		const onAbort = () => this.#closeSoon();
		signal?.addEventListener("abort", onAbort, { once: true });
		this.#removeSignal = () => signal?.removeEventListener("abort", onAbort);
		if (signal?.aborted) onAbort();
		else this.#update();
	}
	close({ drain = true } = {}) {
		if (!this.#isClosing) {
			this.#isClosing = true;
			this.#drain().catch((error) => this.#fail(asFailure(error)));
		}
		if (!drain) this.#finish();
		return this.#finished.promise;
	}
	async [Symbol.asyncDispose]() {
		await this.close();
	}
	async #drain() {
		this.#removeSignal();
		this.#partitions.unsubscribe();
		for (const held of this.#waiting.splice(0)) this.#acknowledge(held, "release");
		await this.#membership?.leave();
		const { timers } = this.#source.ports;
		while (this.#running > 0 || this.#arriving > 0) await this.#nextSettled();
		const late = () => new MoldauError("TIMED_OUT", "the last acknowledgements were not answered");
		const untilMs = this.#source.ports.clock.nowMs() + CONFIRM_MS_MAX;
		while (this.#unconfirmed > 0) {
			const timeoutMs = untilMs - this.#source.ports.clock.nowMs();
			try {
				await within(timers, this.#nextSettled(), {
					timeoutMs,
					signal: void 0,
					late
				});
			} catch (err) {
				this.#source.ports.logger.warn("worker.unconfirmed", {
					...this.#of,
					records: this.#unconfirmed,
					err
				});
				break;
			}
		}
		this.#finish();
	}
	#finish() {
		this.#renewTimer?.cancel();
		this.#partitions.close();
		this.#onClosed();
		this.#finished.resolve(void 0);
	}
	#closeSoon() {
		this.close().catch((error) => {
			this.#source.ports.logger.error("worker.close_failed", {
				...this.#of,
				err: error
			});
		});
	}
	#fail(error) {
		this.#source.ports.logger.error("worker.failed", {
			...this.#of,
			err: error
		});
		this.#failure ??= error;
		this.#closeSoon();
	}
	#nextSettled() {
		this.#settled = deferred();
		return this.#settled.promise;
	}
	#onPush(push, from) {
		const count = push.acquired.reduce((sum, { firstOffset, endOffset }) => sum + endOffset - firstOffset, 0);
		const lockedMs = this.#source.ports.clock.nowMs();
		this.#arriving += count;
		this.#update();
		sharedRecords(this.#source.ports, push).catch((error) => {
			this.#fail(asFailure(error));
			return [];
		}).then((records) => {
			this.#arriving -= count;
			for (const record of records) {
				const held = {
					...record,
					from,
					lockMs: push.lockMs,
					lockedMs
				};
				this.#held.add(held);
				if (held.record === "absent") this.#acknowledge(held, "accept");
				else this.#waiting.push(held);
			}
			this.#renewLater(push.lockMs);
			if (this.#isClosing) for (const held of this.#waiting.splice(0)) this.#acknowledge(held, "release");
			this.#start();
		}).catch((error) => this.#fail(asFailure(error)));
	}
	#start() {
		while (this.#running < this.#settings.concurrency) {
			const held = this.#waiting.shift();
			if (held === void 0) break;
			if (held.from.stream.isClosed) {
				this.#held.delete(held);
				continue;
			}
			this.#running++;
			this.#handle(held).catch((error) => this.#fail(asFailure(error))).finally(() => {
				this.#running--;
				this.#start();
			});
		}
		this.#update();
		this.#settled.resolve(void 0);
	}
	#update() {
		const { concurrency } = this.#settings;
		const idle = Math.min(concurrency - this.#running - this.#waiting.length - this.#arriving, UNCONFIRMED_MAX - this.#unconfirmed);
		this.#partitions.idleAre(Math.max(idle, 0));
	}
	async #handle(held) {
		const { logger } = this.#source.ports;
		const { retries, backoff } = this.#settings;
		const { offset, deliveryCount: attempt } = held;
		const fields = {
			...this.#of,
			partition: held.from.partition,
			offset,
			attempt
		};
		let message;
		try {
			const at = {
				topic: this.#of.topic,
				partition: held.from.partition
			};
			const read = typeof held.record === "string" ? void 0 : this.#readFields?.(at, held.record);
			message = this.#decode(held, read instanceof Promise ? await read : read);
		} catch (err) {
			logger.error("worker.bad_record", {
				...fields,
				err
			});
			this.#acknowledge(held, "reject");
			return;
		}
		try {
			await this.#handler({
				...message,
				attempt
			});
			this.#acknowledge(held, "accept");
		} catch (err) {
			const isLast = attempt > retries;
			const delayMs = isLast ? 0 : workerBackoffMs(backoff, attempt);
			if (isLast) logger.error("worker.gave_up", {
				...fields,
				err
			});
			else logger.warn("worker.handler_failed", {
				...fields,
				delayMs,
				err
			});
			this.#acknowledge(held, isLast ? "reject" : "release", delayMs);
		}
	}
	#decode({ record, offset, from }, fields) {
		const at = {
			topic: this.#of.topic,
			partition: from.partition
		};
		const message = typeof record === "string" ? void 0 : decodeMessage(this.#decoder, at, record, fields);
		if (message !== void 0) return message;
		throw new MoldauError("CORRUPT_MESSAGE", `the record at offset ${offset} cannot be read`, at);
	}
	#acknowledge(held, outcome, delayMs = 0) {
		this.#held.delete(held);
		this.#unconfirmed++;
		this.#send(held, outcome, delayMs, () => {
			this.#unconfirmed--;
			this.#update();
			this.#settled.resolve(void 0);
		});
	}
	#send(held, outcome, delayMs, answered) {
		const { stream, subscription, partition } = held.from;
		const { offset } = held;
		stream.acknowledge({
			subscription,
			firstOffset: offset,
			endOffset: offset + 1,
			outcome,
			delayMs
		}).then((code) => {
			if (code !== void 0) {
				const fields = {
					...this.#of,
					partition,
					offset,
					outcome,
					code
				};
				this.#source.ports.logger.warn("worker.acknowledgement_failed", fields);
			}
			answered();
		}).catch((error) => this.#fail(asFailure(error)));
	}
	#renewLater(lockMs) {
		this.#renewTimer ??= this.#source.ports.timers.after(lockMs / 6, () => {
			this.#renewTimer = void 0;
			const nowMs = this.#source.ports.clock.nowMs();
			const locked = [...this.#held].filter(({ from }) => !from.stream.isClosed);
			for (const held of locked) {
				if (nowMs < held.lockedMs + held.lockMs / 3) continue;
				held.lockedMs = nowMs;
				this.#send(held, "renew", 0, () => void 0);
			}
			if (locked.length > 0) this.#renewLater(lockMs);
		});
	}
};
function asFailure(error) {
	if (error instanceof MoldauError) return error;
	return new MoldauError("UNKNOWN_SERVER_ERROR", `the worker failed: ${String(error)}`, { cause: error });
}
// packages/libraries/client/src/client.ts
const CLIENT_ID_DEFAULT = "moldau";
const ATTEMPT_TIMEOUT_MS = 1e4;
var Client = class {
	#ports;
	#connections;
	#calls;
	#metadata;
	#source;
	#open = /* @__PURE__ */ new Set();
	#admin;
	#registrations;
	#signal;
	#isKafka;
	#onAbort = () => {
		this.close({ drain: false }).catch((error) => {
			this.#ports.logger.error("client.close_failed", { err: error });
		});
	};
	#closing;
	constructor(ports, options) {
		checkObject("options", options);
		if (options.clientId !== void 0) checkText("clientId", options.clientId);
		checkSecurity(options);
		if ("tls" in options && options.tls) throw new MoldauError("INVALID_ARGUMENT", "tls is an option of createClient: new Client uses its ports as they are");
		const bootstrap = parseBootstrap(options.bootstrap);
		throwIfAborted(options.signal);
		this.#ports = ports;
		const { clientId = CLIENT_ID_DEFAULT } = options;
		this.#isKafka = bootstrap.protocol === "kafka";
		const credentials = options.sasl && new Credentials(ports, options.sasl);
		const rpc = this.#isKafka ? kafkaRpc(ports, clientId, credentials) : ports.rpc;
		this.#connections = new Connections({
			rpc,
			logger: ports.logger
		}, clientId, credentials);
		this.#calls = new BrokerCalls(ports, this.#connections, {
			bootstrap,
			attemptTimeoutMs: options.attemptTimeoutMs ?? ATTEMPT_TIMEOUT_MS
		});
		this.#metadata = new ClusterMetadata(ports, this.#calls);
		this.#source = {
			ports,
			connections: this.#connections,
			metadata: this.#metadata,
			calls: this.#calls
		};
		registerParts(this, this.#source);
		this.#admin = new Admin(this.#source);
		this.#registrations = ports.registry && new Registrations(ports.registry);
		this.#signal = options.signal;
		this.#signal?.addEventListener("abort", this.#onAbort, { once: true });
	}
	producer(options = {}) {
		this.#throwIfClosed();
		checkObject("options", options);
		const producer = new Producer({
			ports: this.#ports,
			connections: this.#connections,
			calls: this.#calls,
			metadata: this.#metadata,
			registrations: this.#registrations,
			addsPartitions: this.#isKafka,
			onClosed: () => this.#open.delete(producer)
		}, options);
		this.#open.add(producer);
		return producer;
	}
	consumer(given) {
		this.#throwIfClosed();
		checkObject("options", given);
		const { options, topics } = hasTypedTopics(given) ? withNames(given) : {
			options: given,
			topics: void 0
		};
		const onClosed = () => void this.#open.delete(consumer);
		const consumer = new Consumer(this.#source, options, onClosed, topics && typedFields(topics));
		this.#open.add(consumer);
		return consumer;
	}
	worker(topic, options, handler) {
		this.#throwIfClosed();
		const isTyped = isTypedTopic(topic);
		if (isTyped) checkNoCodecs(options);
		const onClosed = () => void this.#open.delete(worker);
		const worker = new Worker(this.#source, isTyped ? topic.name : topic, options, {
			readFields: isTyped ? typedFields([topic]) : void 0,
			handler,
			onClosed,
			isKafka: this.#isKafka
		});
		this.#open.add(worker);
		return worker;
	}
	async ensureTopic(topic, options = {}) {
		this.#throwIfClosed();
		return await ensureTopic({
			admin: this.#admin,
			registrations: this.#registrations
		}, topic, options);
	}
	get ports() {
		const { clock, timers, random, logger } = this.#ports;
		return {
			clock,
			timers,
			random,
			logger
		};
	}
	admin() {
		return this.#admin;
	}
	close(options = {}) {
		this.#closing ??= this.#close(options);
		return this.#closing;
	}
	async [Symbol.asyncDispose]() {
		await this.close();
	}
	async #close(options) {
		this.#signal?.removeEventListener("abort", this.#onAbort);
		await Promise.all([...this.#open].map((each) => each.close(options)));
		this.#registrations?.close();
		this.#calls.close();
		this.#connections.close();
	}
	#throwIfClosed() {
		if (this.#closing !== void 0) throw new MoldauError("CLOSED", "the client is closed");
	}
};
const CLIENT_ID_BYTES_MAX = 1024;
function kafkaRpc({ byteStreams, ...ports }, clientId, credentials) {
	if (utf8Encode(clientId).length > CLIENT_ID_BYTES_MAX) throw new MoldauError("INVALID_ARGUMENT", `clientId has more than ${CLIENT_ID_BYTES_MAX} bytes`);
	if (byteStreams !== void 0) return new KafkaRpc({
		...ports,
		byteStreams,
		credentials
	});
	throw new MoldauError("INVALID_ARGUMENT", "kafka:// addresses need the port byteStreams: pass it to the client");
}
// packages/foundation/host/src/log-output.ts
const NEWLINE = 10;
const BUSY_MS_MAX = 100;
const BUSY_STEP_MS = 5;
var LogOutput = class {
	#options;
	#lostLines = 0;
	#reason = "";
	#isMidLine = false;
	constructor(options) {
		this.#options = options;
	}
	write(text) {
		const bytes = typeof text === "string" ? Buffer.from(text) : text;
		const error = this.#sayLost() ?? this.#writeAll(bytes);
		if (error === void 0) return;
		const lines = bytes.reduce((sum, byte) => sum + Number(byte === NEWLINE), 0);
		this.#lostLines += lines;
		this.#reason = error.code ?? error.message;
		this.#options.onLost?.(lines, error);
	}
	#sayLost() {
		if (this.#lostLines === 0) return void 0;
		const event = {
			lines: this.#lostLines,
			reason: this.#reason
		};
		const time = (/* @__PURE__ */ new Date()).toISOString();
		const json = `${JSON.stringify({
			level: "warn",
			time,
			event: "log lines were lost",
			...event
		})}\n`;
		const line = this.#options.format?.(json) ?? json;
		const error = this.#writeAll(Buffer.from(this.#isMidLine ? `\n${line}` : line));
		if (error === void 0) this.#lostLines = 0;
		return error;
	}
	#writeAll(bytes) {
		let busyMs = this.#lostLines > 0 ? BUSY_MS_MAX : 0;
		for (let position = 0; position < bytes.length;) try {
			position += this.#options.write(bytes.subarray(position));
			this.#isMidLine = bytes[position - 1] !== NEWLINE;
		} catch (error) {
			if (!isSystemError(error)) throw error;
			if (error.code !== "EAGAIN" || busyMs >= BUSY_MS_MAX) return error;
			busyMs += BUSY_STEP_MS;
			Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, BUSY_STEP_MS);
		}
	}
};
function isSystemError(error) {
	return error instanceof Error && "syscall" in error;
}
// packages/foundation/host/src/native-checksum.ts
const nativeChecksum = { crc32c: (bytes, previous) => crc32c(bytes, previous) };
const CHECK = nativeChecksum.crc32c(utf8Encode("123456789"));
assert(CHECK === 3808858755, "the native checksum is CRC-32C", { found: CHECK });
// packages/foundation/host/src/tls/subject-name.ts
const KEYWORDS = /* @__PURE__ */ new Map([
	["2.5.4.3", "CN"],
	["2.5.4.6", "C"],
	["2.5.4.7", "L"],
	["2.5.4.8", "ST"],
	["2.5.4.9", "STREET"],
	["2.5.4.10", "O"],
	["2.5.4.11", "OU"],
	["0.9.2342.19200300.100.1.1", "UID"],
	["0.9.2342.19200300.100.1.25", "DC"]
]);
const UTF8_STRING = 12;
const BMP_STRING = 30;
const BYTE_STRINGS = [
	19,
	20,
	22,
	27
];
const VERSION_TAG = 160;
const SUBJECT_INDEX = 4;
function subjectName({ raw }) {
	try {
		const [signed] = elementsOf(elementsOf(raw)[0]?.content);
		const subject = elementsOf(signed?.content).filter(({ tag }) => tag !== VERSION_TAG)[SUBJECT_INDEX];
		const names = elementsOf(subject?.content).map(({ content }) => elementsOf(content).map(attributeText).join("+"));
		return names.length === 0 ? void 0 : names.reverse().join(",");
	} catch (error) {
		if (error instanceof RangeError) return void 0;
		throw error;
	}
}
function elementsOf(bytes) {
	if (bytes === void 0) throw new RangeError("an element is missing");
	const elements = [];
	for (let at = 0; at < bytes.length;) {
		const first = bytes.readUInt8(at + 1);
		const isShort = first < 128;
		const start = at + 2 + (isShort ? 0 : first - 128);
		const end = start + (isShort ? first : bytes.readUIntBE(at + 2, first - 128));
		if (end > bytes.length) throw new RangeError("an element is longer than its parent");
		elements.push({
			tag: bytes.readUInt8(at),
			content: bytes.subarray(start, end),
			whole: bytes.subarray(at, end)
		});
		at = end;
	}
	return elements;
}
function attributeText({ content }) {
	const [type, value] = elementsOf(content);
	if (type === void 0 || value === void 0) throw new RangeError("an attribute has no value");
	const oid = oidText(type.content);
	const keyword = KEYWORDS.get(oid);
	const text = keyword === void 0 ? void 0 : stringOf(value);
	return `${keyword ?? oid}=${text === void 0 ? `#${value.whole.toString("hex")}` : escaped(text)}`;
}
function oidText(bytes) {
	const arcs = [];
	let arc = 0n;
	for (const byte of bytes) {
		arc = arc << 7n | BigInt(byte & 127);
		if (byte >= 128) continue;
		arcs.push(arc);
		arc = 0n;
	}
	const [both = 0n, ...rest] = arcs;
	const first = both < 80n ? both / 40n : 2n;
	return [
		first,
		both - 40n * first,
		...rest
	].join(".");
}
function stringOf({ tag, content }) {
	if (tag === UTF8_STRING) return content.toString("utf8");
	if (tag === BMP_STRING) return Buffer.from(content).swap16().toString("utf16le");
	return BYTE_STRINGS.includes(tag) ? content.toString("latin1") : void 0;
}
function escaped(text) {
	const inner = text.replace(/[,=+<>#;"\\]/g, "\\$&").replaceAll("\0", "\\00");
	return inner.replace(/[ \r]+/g, (blanks, at) => at === 0 || at + blanks.length === inner.length ? blanks.replace(/./gs, "\\$&") : blanks);
}
// packages/foundation/host/src/tls/tls-dialer.ts
const ADVICE = [
	[/ALTNAME/, "connect by a name that the certificate has, or issue it for this one"],
	[/SELF_SIGNED|UNABLE_TO_(GET|VERIFY)|SIGNATURE_FAILURE/, "add the server's authority to the trusted certificates"],
	[/EXPIRED|NOT_YET_VALID/, "renew the certificate, or correct the clock"],
	[/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/, "the listener does not use TLS"],
	[/PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/, "the two sides have no version of TLS in common"],
	[/ALERT_(.*CERTIFICATE|UNKNOWN_CA)/, "the server requires a client certificate of an authority that it trusts"],
	[/ALERT_HANDSHAKE_FAILURE/, "the server requires a client certificate or other ciphers"]
];
var TlsDialer = class TlsDialer {
	#options;
	constructor(options) {
		this.#options = options;
	}
	static of({ ca, cert, key, pfx, passphrase, minVersion, servername, checkHostName }) {
		const context = createSecureContext({
			ca: ca === void 0 ? void 0 : [ca].flat().map((each) => Buffer.from(each)),
			cert: cert && Buffer.from(cert),
			key: key && Buffer.from(key),
			pfx: pfx && Buffer.from(pfx),
			passphrase,
			minVersion: minVersion ?? "TLSv1.2"
		});
		return new TlsDialer({
			context: () => context,
			servername,
			checkHostName
		});
	}
	secure(socket, host, protocols) {
		const name = this.#options.servername ?? host;
		return connect$1({
			socket,
			secureContext: this.#options.context(),
			rejectUnauthorized: true,
			...isIP(name) === 0 && { servername: name },
			ALPNProtocols: protocols,
			checkServerIdentity: (_, certificate) => this.#mismatch(name, certificate)
		});
	}
	#mismatch(name, certificate) {
		const { isNode, checkHostName = true } = this.#options;
		if (isNode !== void 0) {
			const subject = subjectName(certificate) ?? "";
			if (!isNode(subject)) return /* @__PURE__ */ new Error(`the server is User:${subject}, which node.principals does not name`);
		}
		return checkHostName ? checkServerIdentity(name, certificate) : void 0;
	}
};
function tlsRefusal(socket, error) {
	if (socket.authorized && socket.bytesRead > 0) return void 0;
	const reason = tlsErrorText(error);
	const name = error.code === "EPROTO" ? reason.toUpperCase().replaceAll(" ", "_") : error.code ?? "";
	const advice = ADVICE.find(([codes]) => codes.test(name))?.[1];
	if (advice === void 0 && !socket.authorizationError) return void 0;
	return {
		code: "unauthenticated",
		message: `the TLS handshake failed (${reason})${advice ? `: ${advice}` : ""}`
	};
}
function tlsErrorText({ message }) {
	return /:error:[\dA-F]+:[^:]*:[^:]*:([^:]+)/.exec(message)?.[1] ?? message.replace(/; if the root CA.*/s, "");
}
// packages/foundation/host/src/tls/tls-acceptor.ts
const HANDSHAKE_RECORD = 22;
const SECURE_OPTIONS = constants.SSL_OP_NO_TICKET | constants.SSL_OP_NO_RENEGOTIATION;
var TlsAcceptor = class {
	#options;
	#protocol;
	#count;
	#unauthenticated = /* @__PURE__ */ new Map();
	#current;
	constructor(options, protocol) {
		this.#options = options;
		this.#protocol = protocol;
		this.#count = new ConnectionCount(options.limits);
	}
	guard(server, onArrival) {
		const handlers = server.listeners("connection");
		server.removeAllListeners("connection");
		server.on("connection", (raw) => this.#accept(raw, (arrival) => {
			const handOver = () => {
				for (const handler of handlers) handler.call(server, arrival.socket);
				if (arrival.tls === void 0) process.nextTick(() => arrival.socket.resume());
			};
			onArrival({
				...arrival,
				handOver
			});
		}));
	}
	close() {
		for (const { raw } of this.#unauthenticated.values()) raw.destroy();
	}
	#accept(raw, onArrival) {
		const peer = raw.remoteAddress ?? "unknown";
		const { timeoutMs } = this.#options.limits;
		const refuse = (reason) => {
			this.#options.onRefused({
				peer,
				reason
			});
			raw.destroy();
		};
		const leave = () => void raw.destroy();
		raw.on("error", leave).once("end", leave);
		if (!this.#count.enter(peer)) {
			refuse("max.unauthenticated.connections or max.unauthenticated.connections.per.ip is reached");
			return;
		}
		const key = connectionKey(raw);
		const timer = setTimeout(() => refuse(`the client has not authenticated within ${timeoutMs} ms`), timeoutMs);
		const release = () => {
			if (this.#unauthenticated.get(key)?.raw !== raw) return;
			this.#unauthenticated.delete(key);
			this.#count.leave(peer);
			clearTimeout(timer);
		};
		const arrive = (outcome) => {
			if (outcome.refusal !== void 0) this.#options.onRefused({
				peer,
				reason: outcome.refusal
			});
			onArrival({
				...outcome,
				authenticated: release
			});
		};
		const lost = this.#unauthenticated.get(key);
		lost?.raw.destroy();
		lost?.release();
		this.#unauthenticated.set(key, {
			raw,
			release,
			arrive
		});
		raw.once("close", release).once("data", (first) => {
			raw.off("end", leave).pause().unshift(first);
			if (first[0] === HANDSHAKE_RECORD) this.#tlsServer().emit("connection", raw);
			else if (this.#options.isOptional) {
				raw.once("close", this.#options.onPlaintext());
				arrive({
					socket: raw,
					tls: void 0,
					refusal: void 0
				});
			} else arrive({
				socket: raw,
				tls: void 0,
				refusal: "the listener requires TLS, and the client does not use it"
			});
		});
	}
	#tlsServer() {
		const credentials = this.#options.credentials();
		if (this.#current?.credentials === credentials) return this.#current.server;
		const { clientAuth, isNode } = this.#options;
		const server = createServer$1({
			...credentials,
			secureOptions: SECURE_OPTIONS,
			ALPNProtocols: this.#protocol && [this.#protocol],
			requestCert: clientAuth !== "none" || isNode !== void 0,
			rejectUnauthorized: clientAuth === "required" && this.#protocol !== "h2"
		});
		server.on("secureConnection", (socket) => {
			socket.on("error", () => socket.destroy());
			const connection = this.#unauthenticated.get(connectionKey(socket));
			if (connection === void 0) socket.destroy();
			else connection.arrive({
				socket,
				...this.#identify(socket)
			});
		});
		server.on("tlsClientError", (error, socket) => {
			const reason = socket.authorizationError ? untrusted(socket) : `the handshake failed: ${tlsErrorText(error)}`;
			this.#options.onRefused({
				peer: peerOf(socket),
				reason
			});
			socket.destroy();
		});
		this.#current = {
			credentials,
			server
		};
		return server;
	}
	#identify(socket) {
		const { clientAuth, isNode } = this.#options;
		const nobody = (refusal) => ({
			tls: {
				principal: void 0,
				isNode: false
			},
			refusal
		});
		const certificate = socket.getPeerX509Certificate();
		const subject = certificate !== void 0 && socket.authorized ? subjectName(certificate) : void 0;
		if (subject !== void 0 && isNode?.(subject)) return {
			tls: {
				principal: userPrincipal(subject),
				isNode: true
			},
			refusal: void 0
		};
		if (clientAuth === "none" || clientAuth === "requested" && certificate === void 0) return nobody();
		if (certificate === void 0) return nobody("the listener requires a client certificate");
		if (!socket.authorized) return nobody(untrusted(socket));
		if (subject === void 0) return nobody("the client certificate has no subject");
		const principal = this.#options.principalOf(subject);
		if (principal === void 0) return nobody(`no rule of ssl.principal.mapping.rules matches ${subject}`);
		return {
			tls: {
				principal,
				isNode: false
			},
			refusal: void 0
		};
	}
};
function connectionKey(ends) {
	return `${ends.localAddress} ${ends.remoteAddress} ${ends.remotePort}`;
}
function untrusted(socket) {
	return `the server does not accept the client certificate (${String(socket.authorizationError)})`;
}
function peerOf(socket) {
	const raw = Reflect.get(socket, "_parent");
	return (raw instanceof Socket ? raw : socket).remoteAddress ?? "unknown";
}
// packages/foundation/host/src/node-byte-streams.ts
const HIGH_WATER_BYTES = 1048576;
const SOCKET_OPTIONS = {
	noDelay: true,
	keepAlive: true,
	keepAliveInitialDelay: 1e4
};
const ENDED$1 = {
	code: "ended",
	message: "closed"
};
var NodeByteStreams = class {
	#dialer;
	#listeners;
	constructor({ tls, listeners } = {}) {
		this.#dialer = tls && TlsDialer.of(tls);
		this.#listeners = listeners;
	}
	async listen({ address, listener = "", open }) {
		const { host, port } = parseAddress(dialAddress(address));
		const sockets = /* @__PURE__ */ new Set();
		const serve = (socket, principal) => {
			const stream = new SocketStream(socket, () => sockets.delete(stream), principal);
			sockets.add(stream);
			stream.start(open(stream));
		};
		const server = createServer({
			...SOCKET_OPTIONS,
			highWaterMark: HIGH_WATER_BYTES
		}, serve);
		const options = this.#listeners?.get(listener);
		const acceptor = options && new TlsAcceptor(options);
		acceptor?.guard(server, ({ socket, tls, refusal, authenticated }) => {
			authenticated();
			if (refusal === void 0) serve(socket.resume(), tls?.principal);
			else socket.destroy();
		});
		return new SocketListener(server, sockets, formatAddress({
			host: parseAddress(address).host,
			port: await bind$1(server, address, {
				host,
				port
			})
		}), acceptor);
	}
	connect(address, events) {
		const { host, port } = parseAddress(dialAddress(address));
		const socket = connect({
			...SOCKET_OPTIONS,
			host,
			port
		});
		const secured = this.#dialer?.secure(socket, parseAddress(address).host);
		const stream = new SocketStream(secured ?? socket, () => void 0);
		stream.start(events, (reason) => secured === void 0 ? reason : withCertificateHint(secured, reason));
		return stream;
	}
};
var SocketListener = class {
	address;
	#server;
	#sockets;
	#acceptor;
	constructor(server, sockets, address, acceptor) {
		this.#acceptor = acceptor;
		this.#server = server;
		this.#sockets = sockets;
		this.address = address;
	}
	close(options) {
		this.#acceptor?.close();
		return new Promise((resolve) => {
			const timer = setTimeout(() => {
				for (const socket of this.#sockets) socket.destroy();
			}, options.graceMs);
			this.#server.close(() => {
				clearTimeout(timer);
				resolve();
			});
		});
	}
};
var SocketStream = class {
	peer;
	certificatePrincipal;
	#socket;
	#onClosed;
	#closing = false;
	#failure;
	constructor(socket, onClosed, certificatePrincipal) {
		this.certificatePrincipal = certificatePrincipal;
		this.#socket = socket;
		this.#onClosed = onClosed;
		this.peer = formatAddress({
			host: socket.remoteAddress ?? "unknown",
			port: socket.remotePort ?? 0
		});
		socket.on("error", (error) => {
			this.#failure ??= reasonOf$1(socket, error);
			socket.destroy();
		});
	}
	start(events, explain = (reason) => reason) {
		this.#socket.on("data", (buffer) => {
			if (!this.#closing) events.onBytes(new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.length));
		});
		this.#socket.on("drain", () => {
			if (!this.#closing) events.onReady();
		});
		this.#socket.on("close", () => {
			this.#onClosed();
			events.onClose(this.#closing ? ENDED$1 : explain(this.#failure ?? ENDED$1));
		});
	}
	write(parts, sent) {
		if (this.#closing || this.#socket.destroyed) return false;
		const last = parts.length - 1;
		const ended = (error) => {
			if (!error) sent?.();
		};
		this.#socket.cork();
		for (const [index, part] of parts.entries()) this.#socket.write(part, index === last ? ended : void 0);
		this.#socket.uncork();
		return this.ready();
	}
	ready() {
		return !this.#closing && this.#socket.writable && !this.#socket.writableNeedDrain;
	}
	pause() {
		if (!this.#closing) this.#socket.pause();
	}
	resume() {
		this.#socket.resume();
	}
	end() {
		if (this.#closing) return;
		this.#closing = true;
		this.#socket.end();
		this.#socket.resume();
	}
	destroy() {
		this.#closing = true;
		this.#socket.destroy();
	}
};
function withCertificateHint(socket, reason) {
	if (!socket.authorized || socket.bytesRead > 0 || reason.code === "unauthenticated") return reason;
	return {
		code: reason.code,
		message: `${reason.message} right after the TLS handshake: if the server refuses the client certificate, its log says why`
	};
}
function reasonOf$1(socket, error) {
	return (socket instanceof TLSSocket ? tlsRefusal(socket, error) : void 0) ?? {
		code: error.code === "ECONNREFUSED" ? "refused" : "broken",
		message: error.message
	};
}
function bind$1(server, address, to) {
	return new Promise((resolve, reject) => {
		server.once("error", (error) => reject(ListenError.of(address, error)));
		server.listen(to, () => {
			const bound = server.address();
			resolve(typeof bound === "object" && bound !== null ? bound.port : to.port);
		});
	});
}
// packages/foundation/host/src/node-compression.ts
function zstdMissing() {
	if (typeof zlib.zstdCompress === "function") return void 0;
	return `zstd needs Node 22.15 or newer, and this is ${process.versions.node}`;
}
const CHUNK_RATIO = 4;
const JOB_CHUNK_BYTES_MIN = 16384;
const CHUNK_BYTES_MIN = 2048;
const JOINED_BYTES_MAX = 16777216;
const nodeCompression = {
	async decompress(codec, bytes, bytesMax) {
		const limits = {
			bytesMax: Math.min(bytesMax, JOINED_BYTES_MAX),
			chunkBytesMin: JOB_CHUNK_BYTES_MIN
		};
		try {
			return await inThread(codec, bytes, limits);
		} catch (error) {
			if (!(error instanceof ExpansionError) || bytesMax === limits.bytesMax) throw error;
			return inThread(codec, bytes, {
				bytesMax,
				chunkBytesMin: bytesMax + 1
			});
		}
	},
	decompressAtOnce(codec, bytes, bytesMax) {
		const options = optionsFor(codec, bytes, {
			bytesMax,
			chunkBytesMin: CHUNK_BYTES_MIN
		});
		try {
			return codec === "gzip" ? zlib.gunzipSync(bytes, options) : zlib.zstdDecompressSync(bytes, options);
		} catch (error) {
			throw error instanceof Error ? malformed(codec, error, bytesMax) : error;
		}
	},
	compress(codec, bytes, level) {
		const missing = codec === "zstd" ? zstdMissing() : void 0;
		if (missing !== void 0) return Promise.reject(new Error(missing));
		return new Promise((resolve, reject) => {
			const done = (error, result) => {
				if (error === null) resolve(result);
				else reject(error);
			};
			if (codec === "gzip") zlib.gzip(bytes, { level }, done);
			else {
				const params = { [zlib.constants.ZSTD_c_compressionLevel]: level };
				zlib.zstdCompress(bytes, {
					params,
					pledgedSrcSize: bytes.length
				}, done);
			}
		});
	}
};
function inThread(codec, bytes, limits) {
	return new Promise((resolve, reject) => {
		const options = optionsFor(codec, bytes, limits);
		const done = (error, result) => {
			if (error === null) resolve(result);
			else reject(malformed(codec, error, limits.bytesMax));
		};
		if (codec === "gzip") zlib.gunzip(bytes, options, done);
		else zlib.zstdDecompress(bytes, options, done);
	});
}
function optionsFor(codec, bytes, { bytesMax, chunkBytesMin }) {
	const missing = codec === "zstd" ? zstdMissing() : void 0;
	if (missing !== void 0) throw new MalformedBytesError(missing);
	const chunkSize = Math.max(chunkBytesMin, Math.min(bytesMax, CHUNK_RATIO * bytes.length));
	return {
		maxOutputLength: Math.max(1, bytesMax),
		chunkSize
	};
}
function malformed(codec, error, bytesMax) {
	if (error.code === "ERR_BUFFER_TOO_LARGE") return new ExpansionError(bytesMax);
	return new MalformedBytesError(`${codec} cannot be decompressed: ${error.message}`, { cause: error });
}
// packages/foundation/host/src/node-crypto.ts
const HASH_BYTES = {
	"sha-256": 32,
	"sha-512": 64
};
const derive = promisify(pbkdf2);
const nodeCrypto = {
	hash: (hash, bytes) => new Uint8Array(createHash(hash).update(bytes).digest()),
	hmac: (hash, key, message) => new Uint8Array(createHmac(hash, key).update(message).digest()),
	pbkdf2: async (hash, { password, salt, iterations }) => new Uint8Array(await derive(password, salt, iterations, HASH_BYTES[hash], hash)),
	equal: (left, right) => left.length === right.length && timingSafeEqual(left, right)
};
// packages/foundation/host/src/node-random.ts
const POOL_BYTES = 4096;
var NodeRandom = class {
	#pool = /* @__PURE__ */ new DataView(/* @__PURE__ */ new ArrayBuffer(POOL_BYTES));
	#used = POOL_BYTES;
	uint32() {
		if (this.#used === POOL_BYTES) {
			randomFillSync(this.#pool);
			this.#used = 0;
		}
		const value = this.#pool.getUint32(this.#used);
		this.#used += 4;
		return value;
	}
	bytes(count) {
		return randomFillSync(new Uint8Array(count));
	}
};
// packages/foundation/host/src/node-timers.ts
var NodeTimers = class {
	#clock;
	#turn = [];
	constructor(clock) {
		this.#clock = clock;
	}
	after(delayMs, run) {
		assert(delayMs >= 0, "a delay must not be negative", { delayMs });
		const dueMs = this.#clock.nowMs() + delayMs;
		const fire = () => {
			const leftMs = dueMs - this.#clock.nowMs();
			if (leftMs <= 0) run();
			else handle = setTimeout(fire, boundedDelayMs(leftMs));
		};
		let handle = setTimeout(fire, boundedDelayMs(delayMs));
		return { cancel: () => clearTimeout(handle) };
	}
	endOfTurn(run) {
		this.#turn.push(run);
		if (this.#turn.length > 1) return;
		setImmediate(() => {
			const ending = this.#turn;
			this.#turn = [];
			for (const each of ending) each();
		});
	}
	afterPoll(run) {
		setImmediate(() => setImmediate(run));
	}
};
// packages/foundation/host/src/human-line.ts
const LEVEL_WIDTH = 5;
const ONE_WORD = /^[^\s"]+$/;
function humanLine(json) {
	const { time, level, event, err, ...fields } = JSON.parse(json);
	const shown = Object.entries(fields).map(([name, value]) => `${name}=${typeof value === "string" && ONE_WORD.test(value) ? value : JSON.stringify(value)}`);
	return `${printable([
		String(time).slice(11, 23),
		String(level).padEnd(LEVEL_WIDTH),
		String(event),
		...shown
	].join(" "))}\n${stackOf(err)}`;
}
function stackOf(err) {
	if (typeof err !== "object" || err === null || !("stack" in err)) return "";
	return `${printableLines(String(err.stack)).replace(/^/gm, "  ")}\n`;
}
// packages/foundation/host/src/pino-logger.ts
function pinoLogger(options = {}) {
	const fileDescriptor = options.fileDescriptor ?? 2;
	const { level = "info" } = options;
	const threshold = typeof level === "object" ? level : void 0;
	const settings = {
		level: typeof level === "object" ? "debug" : level,
		base: null,
		messageKey: "event",
		timestamp: stdTimeFunctions.isoTime,
		formatters: { level: (level) => ({ level }) }
	};
	const human = options.human ?? (options.write === void 0 && isatty(fileDescriptor));
	const write = options.write ?? outputTo(fileDescriptor, {
		...options,
		human
	});
	return new PinoLogger(pino(settings, { write: human ? (line) => write(humanLine(line)) : write }), threshold);
}
function outputTo(fileDescriptor, { human, onLost }) {
	const output = new LogOutput({
		write: (bytes) => writeSync(fileDescriptor, bytes),
		...human === true && { format: humanLine },
		...onLost && { onLost }
	});
	return (line) => output.write(line);
}
const RANKS = {
	debug: 0,
	info: 1,
	warn: 2,
	error: 3
};
var PinoLogger = class PinoLogger {
	#pino;
	#threshold;
	constructor(inner, threshold) {
		this.#pino = inner;
		this.#threshold = threshold;
	}
	debug(event, fields = {}) {
		this.#write("debug", event, fields);
	}
	info(event, fields = {}) {
		this.#write("info", event, fields);
	}
	warn(event, fields = {}) {
		this.#write("warn", event, fields);
	}
	error(event, fields = {}) {
		this.#write("error", event, fields);
	}
	child(fields) {
		return new PinoLogger(this.#pino.child(fields), this.#threshold);
	}
	#write(level, event, fields) {
		if (this.#threshold !== void 0 && RANKS[level] < RANKS[this.#threshold.level]) return;
		this.#pino[level](fields, event);
	}
};
// packages/foundation/host/src/system-clock.ts
const systemClock = {
	nowMs: () => performance.now(),
	wallMs: () => Date.now()
};
// packages/foundation/host/src/grpc/close-reason.ts
const CLOSE_CODE = "moldau-close";
const CLOSE_MESSAGE = "moldau-close-message";
const ERROR_CODE = "moldau-error";
const CARRIED = new RegExp(`<${CLOSE_CODE} (\\w+) ([^ >]*)>`);
const MESSAGE_LENGTH_MAX = 1e3;
const ENDED = {
	code: "ended",
	message: "closed"
};
const STATUS_OF_CLOSE = {
	ended: status.OK,
	refused: status.UNAVAILABLE,
	broken: status.UNAVAILABLE,
	deadline: status.DEADLINE_EXCEEDED,
	cancelled: status.CANCELLED,
	overloaded: status.RESOURCE_EXHAUSTED,
	unimplemented: status.UNIMPLEMENTED,
	unauthenticated: status.UNAUTHENTICATED,
	failed: status.INTERNAL
};
function wireText(message) {
	return Buffer.from(message.slice(0, MESSAGE_LENGTH_MAX), "utf8").toString("utf8");
}
function closeReason(code, message) {
	return {
		code: typeof code === "string" && Object.hasOwn(STATUS_OF_CLOSE, code) ? code : "failed",
		message: typeof message === "string" ? message : ""
	};
}
function closeTrailers(reason) {
	const metadata = new Metadata();
	metadata.set(CLOSE_CODE, reason.code);
	metadata.set(CLOSE_MESSAGE, encodeURIComponent(wireText(reason.message)));
	return metadata;
}
function requestErrorStatus(error) {
	const metadata = new Metadata();
	metadata.set(ERROR_CODE, error.code);
	return {
		code: status.FAILED_PRECONDITION,
		details: wireText(error.message),
		metadata
	};
}
function failedStatus(message) {
	return {
		code: STATUS_OF_CLOSE.failed,
		details: wireText(message)
	};
}
function refusalStatus(reason) {
	return {
		code: STATUS_OF_CLOSE[reason.code],
		details: wireText(reason.message),
		metadata: closeTrailers(reason)
	};
}
function carried({ code, message }) {
	return /* @__PURE__ */ new Error(`<${CLOSE_CODE} ${code} ${encodeURIComponent(wireText(message))}>`);
}
function requestErrorOf({ details, metadata }) {
	const code = metadata.get(ERROR_CODE)[0];
	if (typeof code !== "string") return void 0;
	return new RequestError(Object.hasOwn(ERROR_CODES$1, code) ? code : "UNKNOWN_SERVER_ERROR", details);
}
function reasonOf({ code, details, metadata }) {
	const given = metadata.get(CLOSE_CODE)[0];
	if (given !== void 0) return closeReason(given, decodeText(String(metadata.get(CLOSE_MESSAGE)[0] ?? "")));
	const [, ownCode, ownMessage] = CARRIED.exec(details) ?? [];
	if (ownMessage !== void 0) return closeReason(ownCode, decodeText(ownMessage));
	const message = inPlainWords(details);
	switch (code) {
		case status.OK: return ENDED;
		case status.UNAVAILABLE: return {
			code: details.includes("ECONNREFUSED") ? "refused" : "broken",
			message
		};
		case status.DEADLINE_EXCEEDED: return {
			code: "deadline",
			message
		};
		case status.RESOURCE_EXHAUSTED: return {
			code: "overloaded",
			message
		};
		case status.UNIMPLEMENTED: return {
			code: "unimplemented",
			message
		};
		case status.UNAUTHENTICATED: return {
			code: "unauthenticated",
			message
		};
		case status.CANCELLED: return {
			code: "broken",
			message
		};
		default: return {
			code: details.startsWith("Received RST_STREAM") ? "broken" : "failed",
			message
		};
	}
}
function inPlainWords(details) {
	const failedConnect = /\bconnect (E[A-Z]+)/.exec(details)?.[1];
	if (failedConnect === "ECONNREFUSED") return "nobody listens there (ECONNREFUSED)";
	if (failedConnect !== void 0) return `the connection failed (${failedConnect})`;
	if (details === "Channel closed before call started") return "it does not answer";
	if (details.startsWith("Name resolution failed")) return "its host name cannot be resolved";
	if (/Last error: Protocol error|^Received HTTP status code/.test(details)) return "the process that listens there is not a Moldau node";
	if (details.includes("Last error: Failed to connect")) return "it closed the connection during the handshake";
	return details.replace(/^(Deadline exceeded after [\d.]+s),.*$/s, "$1").replace(/^No connection established\. /, "");
}
function decodeText(text) {
	try {
		return decodeURIComponent(text);
	} catch {
		return text;
	}
}
// packages/foundation/host/src/grpc/call-credentials.ts
const AUTHORIZATION_HEADER = "authorization";
function callCredentials(authorization) {
	return CallCredentials.createFromMetadataGenerator((_, done) => {
		metadataOf(authorization).then((metadata) => done(null, metadata), (error) => done(carried(authorizationFailure(error))));
	});
}
async function metadataOf(authorization) {
	const value = await authorization();
	if (/[^ -~]/.test(value)) throw new Error("they contain a character that is not printable ASCII");
	const metadata = new Metadata();
	metadata.set(AUTHORIZATION_HEADER, value);
	return metadata;
}
// packages/foundation/host/src/grpc/message-bytes.ts
const CLOSE_MARK = 0;
const FRAME_PREFIX_BYTES = 5;
function asBuffer(bytes) {
	return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
function asBytes(buffer) {
	return new Uint8Array(buffer.buffer, buffer.byteOffset, buffer.byteLength);
}
function memoryOf(message) {
	return message.byteOffset <= FRAME_PREFIX_BYTES && message.byteOffset + message.length === message.buffer.byteLength ? new Uint8Array(message.buffer) : message;
}
function same(value) {
	return value;
}
function assertIsMessage(bytes) {
	assert(bytes[0] !== CLOSE_MARK, "a message does not begin with a zero byte", { length: bytes.length });
}
function encodeClose(reason) {
	const text = utf8Encode(JSON.stringify({
		code: reason.code,
		message: reason.message
	}));
	const buffer = Buffer.alloc(1 + text.length, CLOSE_MARK);
	buffer.set(text, 1);
	return buffer;
}
function decodeClose(bytes) {
	if (bytes.length === 0 || bytes[0] !== CLOSE_MARK) return void 0;
	try {
		const { code, message } = JSON.parse(utf8Decode(bytes.subarray(1)));
		return closeReason(code, message);
	} catch {
		return {
			code: "failed",
			message: "the peer closed with a reason that cannot be read"
		};
	}
}
// packages/foundation/host/src/grpc/send-buffer.ts
const SEND_MARK_BYTES = 2097152;
var SendBuffer = class {
	#writer;
	#onReady;
	#bytes = 0;
	#full = false;
	constructor(writer, onReady) {
		this.#writer = writer;
		this.#onReady = onReady;
	}
	get ready() {
		return this.#bytes < SEND_MARK_BYTES;
	}
	send(bytes) {
		assertIsMessage(bytes);
		this.#bytes += bytes.length;
		this.#full ||= !this.ready;
		const { length } = bytes;
		this.#writer.write(asBuffer(bytes), () => {
			release(bytes);
			this.#sent(length);
		});
	}
	#sent(count) {
		this.#bytes -= count;
		if (!this.#full || !this.ready) return;
		this.#full = false;
		this.#onReady();
	}
};
// packages/foundation/host/src/grpc/client-stream.ts
const CLOSE_MS_MAX = 2e3;
var ClientStream = class {
	#call;
	#method;
	#events;
	#buffer;
	#onClosed;
	#closing;
	#closed = false;
	#closeTimer;
	constructor(call, method, events, onClosed) {
		this.#call = call;
		this.#method = method;
		this.#events = events;
		this.#onClosed = onClosed;
		this.#buffer = new SendBuffer(call, () => {
			if (this.#live) events.onReady();
		});
		call.on("data", (buffer) => this.#receive(buffer));
		call.on("status", (status) => this.#end(status));
		call.on("error", () => void 0);
	}
	get #live() {
		return !this.#closed && this.#closing === void 0;
	}
	send(message) {
		if (!this.#live) return false;
		this.#buffer.send(this.#method.request.encode(message));
		return this.#buffer.ready;
	}
	ready() {
		return this.#live && this.#buffer.ready;
	}
	pause() {
		if (this.#live) this.#call.pause();
	}
	resume() {
		this.#call.resume();
	}
	close(reason) {
		if (!this.#live) return;
		this.#closing = reason ?? ENDED;
		this.#call.write(encodeClose(this.#closing));
		this.#call.end();
		this.#call.resume();
		this.#closeTimer = setTimeout(() => this.#call.cancel(), CLOSE_MS_MAX);
	}
	cancel() {
		if (this.#closed) return;
		this.#closing ??= {
			code: "cancelled",
			message: "the channel was closed"
		};
		this.#call.cancel();
	}
	#receive(buffer) {
		if (!this.#live) return;
		let message;
		try {
			message = this.#method.response.decode(asBytes(buffer));
		} catch (error) {
			this.close({
				code: "failed",
				message: `a message of ${this.#method.path} cannot be read: ${String(error)}`
			});
			return;
		}
		this.#events.onMessage(message, memoryOf(buffer));
	}
	#end(status) {
		const reason = reasonOf(status);
		if (status.code === 0 && !this.#call.readableEnded && this.#closing === void 0) this.#call.once("end", () => this.#finish(reason));
		else this.#finish(reason);
	}
	#finish(reason) {
		if (this.#closed) return;
		this.#closed = true;
		clearTimeout(this.#closeTimer);
		this.#onClosed();
		this.#events.onClose(this.#closing ?? reason);
	}
};
// packages/foundation/host/src/grpc/dial-credentials.ts
const PLAIN = credentials.createInsecure();
var DialCredentials = class extends ChannelCredentials {
	#host;
	#dialer;
	constructor(host, dialer) {
		super();
		this.#host = host;
		this.#dialer = dialer;
	}
	_isSecure() {
		return this.#dialer !== void 0;
	}
	_equals(other) {
		return other === this;
	}
	_createSecureConnector(...args) {
		const plain = PLAIN._createSecureConnector(...args);
		let dialled;
		let isOver = false;
		return {
			waitForReady: () => plain.waitForReady(),
			getCallCredentials: () => plain.getCallCredentials(),
			connect: (socket) => {
				if (isOver) return Promise.reject(/* @__PURE__ */ new Error("the channel was closed"));
				const secured = this.#dialer?.secure(socket, this.#host, ["h2"]);
				dialled = secured ?? socket;
				return secured === void 0 ? plain.connect(socket) : handshake(secured);
			},
			destroy() {
				isOver = true;
				if (dialled?.bytesRead === 0) dialled.destroy();
				plain.destroy();
			}
		};
	}
};
function handshake(socket) {
	return new Promise((resolve, reject) => {
		socket.once("secureConnect", () => resolve({
			socket,
			secure: true
		}));
		const lost = {
			code: "broken",
			message: "it closed the connection during the TLS handshake"
		};
		socket.on("error", (error) => reject(carried(tlsRefusal(socket, error) ?? lost)));
		socket.once("close", () => reject(carried(lost)));
	});
}
// packages/foundation/host/src/grpc/grpc-options.ts
const MESSAGE_BYTES_MAX = 41943040;
const FLOW_CONTROL_WINDOW_BYTES = 8388608;
const STREAMS_PER_CONNECTION_MAX = 256;
const KEEPALIVE_INTERVAL_MS = 1e4;
const KEEPALIVE_TIMEOUT_MS = 2e4;
const RECONNECT_PAUSE_MS_MIN = 20;
const RECONNECT_PAUSE_MS_MAX = 200;
const RESOLUTION_INTERVAL_MS = 1e3;
const COMMON_OPTIONS = {
	"grpc.max_receive_message_length": MESSAGE_BYTES_MAX,
	"grpc.max_send_message_length": MESSAGE_BYTES_MAX,
	"grpc.keepalive_time_ms": KEEPALIVE_INTERVAL_MS,
	"grpc.keepalive_timeout_ms": KEEPALIVE_TIMEOUT_MS
};
const SERVER_OPTIONS = {
	...COMMON_OPTIONS,
	"grpc.max_concurrent_streams": STREAMS_PER_CONNECTION_MAX
};
const CLIENT_OPTIONS = {
	...COMMON_OPTIONS,
	"grpc.enable_channelz": 0,
	"grpc.use_local_subchannel_pool": 1,
	"grpc-node.flow_control_window": FLOW_CONTROL_WINDOW_BYTES,
	"grpc.initial_reconnect_backoff_ms": RECONNECT_PAUSE_MS_MIN,
	"grpc.max_reconnect_backoff_ms": RECONNECT_PAUSE_MS_MAX,
	"grpc.dns_min_time_between_resolutions_ms": RESOLUTION_INTERVAL_MS,
	"grpc.enable_retries": 0,
	"grpc.service_config_disable_resolution": 1,
	"grpc.enable_http_proxy": 0
};
function widen(session) {
	session.settings({
		initialWindowSize: FLOW_CONTROL_WINDOW_BYTES,
		maxConcurrentStreams: STREAMS_PER_CONNECTION_MAX
	});
	session.setLocalWindowSize(FLOW_CONTROL_WINDOW_BYTES);
}
// packages/foundation/host/src/grpc/grpc-channel.ts
const CLIENT_ID_HEADER = "moldau-client-id";
const DIAL_MS_MAX = 5e3;
const CANCELLED = {
	code: "cancelled",
	message: "the channel was closed"
};
var GrpcChannel = class {
	address;
	#clientId;
	#dialer;
	#callOptions;
	#dialMsMax;
	#open = /* @__PURE__ */ new Set();
	#client;
	#dialTimer;
	#closed = false;
	constructor(address, options) {
		this.address = address;
		this.#clientId = encodeURIComponent(options.clientId);
		this.#dialer = options.dialer;
		this.#callOptions = options.authorization ? { credentials: callCredentials(options.authorization) } : {};
		this.#dialMsMax = options.dialMsMax ?? DIAL_MS_MAX;
		this.#client = this.#newClient();
	}
	call(method, request, options) {
		if (this.#closed || options.signal?.aborted) return Promise.reject(new RpcError(CANCELLED));
		const bytes = asBuffer(method.request.encode(request));
		this.#watchDial();
		return new Promise((resolve, reject) => {
			let cancelled = false;
			const settle = (error, answer) => {
				this.#open.delete(cancel);
				options.signal?.removeEventListener("abort", cancel);
				if (cancelled) reject(new RpcError({
					code: "cancelled",
					message: `${method.path} was cancelled`
				}));
				else if (error !== null) reject(callError(error));
				else settleAnswer(method, answer, resolve, reject);
			};
			const deadline = Date.now() + boundedDelayMs(options.timeoutMs);
			const call = this.#client.makeUnaryRequest(method.path, same, same, bytes, this.#metadata(), {
				...this.#callOptions,
				deadline
			}, settle);
			const cancel = () => {
				cancelled = true;
				call.cancel();
			};
			this.#open.add(cancel);
			options.signal?.addEventListener("abort", cancel, { once: true });
		});
	}
	open(method, events) {
		if (this.#closed) {
			queueMicrotask(() => events.onClose(CANCELLED));
			return CLOSED_STREAM;
		}
		this.#watchDial();
		const stream = new ClientStream(this.#client.makeBidiStreamRequest(method.path, same, same, this.#metadata(), this.#callOptions), method, events, () => this.#open.delete(cancel));
		const cancel = () => stream.cancel();
		this.#open.add(cancel);
		return stream;
	}
	close() {
		if (this.#closed) return;
		this.#closed = true;
		clearTimeout(this.#dialTimer);
		for (const cancel of [...this.#open]) cancel();
		this.#client.close();
	}
	#newClient() {
		const credentials = new DialCredentials(parseAddress(this.address).host, this.#dialer);
		return new Client$1(dialAddress(this.address), credentials, CLIENT_OPTIONS);
	}
	#isConnected() {
		return this.#client.getChannel().getConnectivityState(false) === connectivityState.READY;
	}
	#watchDial() {
		if (this.#dialTimer !== void 0 || this.#isConnected()) return;
		const client = this.#client;
		client.waitForReady(Number.POSITIVE_INFINITY, () => {
			if (client !== this.#client) return;
			clearTimeout(this.#dialTimer);
			this.#dialTimer = void 0;
		});
		this.#dialTimer = setTimeout(() => setImmediate(() => this.#dialAnew(client)), this.#dialMsMax);
	}
	#dialAnew(client) {
		if (this.#closed || client !== this.#client || this.#dialTimer === void 0) return;
		this.#dialTimer = void 0;
		this.#client = this.#newClient();
		client.close();
	}
	#metadata() {
		const metadata = new Metadata();
		metadata.set(CLIENT_ID_HEADER, this.#clientId);
		return metadata;
	}
};
const CLOSED_STREAM = {
	send: () => false,
	ready: () => false,
	pause: () => void 0,
	resume: () => void 0,
	close: () => void 0
};
function callError(error) {
	return requestErrorOf(error) ?? new RpcError(reasonOf(error));
}
function settleAnswer(method, answer, resolve, reject) {
	try {
		resolve(method.response.decode(asBytes(answer ?? Buffer.alloc(0))));
	} catch (error) {
		reject(new RpcError({
			code: "failed",
			message: `the answer of ${method.path} cannot be read: ${String(error)}`
		}));
	}
}
// packages/foundation/host/src/grpc/stop-for-bug.ts
function stopForBug(bug) {
	setImmediate(() => {
		throw bug;
	});
}
// packages/foundation/host/src/grpc/admission.ts
var Admission = class {
	#options;
	#logger;
	#hasTls;
	#connections = /* @__PURE__ */ new Map();
	#callers = /* @__PURE__ */ new WeakMap();
	constructor(options, logger, tls) {
		this.#options = {
			...options,
			onDenied: (call) => {
				tls?.onRefused({
					peer: call.peer,
					reason: `${call.principal} is not in node.principals and called ${call.path}`
				});
				options.onDenied?.(call);
			}
		};
		this.#logger = logger;
		this.#hasTls = tls !== void 0;
	}
	onArrival(arrival) {
		const key = connectionKey(arrival.socket);
		this.#connections.set(key, { arrival });
		arrival.socket.once("close", () => {
			if (this.#connections.get(key)?.arrival === arrival) this.#connections.delete(key);
		});
		arrival.handOver();
	}
	onSession(session) {
		const connection = this.#connections.get(connectionKey(session.socket));
		if (connection !== void 0) connection.narrowSession = session;
		else if (!this.#hasTls) widen(session);
	}
	callerOf(metadata) {
		return present(this.#callers.get(metadata), "a served call was admitted");
	}
	interceptor = ({ path }, call) => {
		let isCancelled = false;
		const onReceiveMetadata = (metadata, serve) => {
			const connection = this.#connections.get(connectionKey(call.getConnectionInfo()));
			const authorization = metadata.get(AUTHORIZATION_HEADER)[0]?.toString();
			this.#admit({
				path,
				peer: call.getPeer(),
				authorization,
				tls: connection?.arrival.tls
			}, connection).then((caller) => {
				if (isCancelled) return;
				this.#callers.set(metadata, caller);
				serve(metadata);
			}, (error) => call.sendStatus(refusalStatus(this.#reasonOf(error)))).catch(stopForBug);
		};
		const onCancel = () => {
			isCancelled = true;
		};
		return new ServerInterceptingCall(call, { start: (next) => next({
			onReceiveMetadata,
			onCancel
		}) });
	};
	async #admit(call, connection) {
		if (!this.#hasTls) return await admitCall(call, this.#options);
		if (connection === void 0) throw new RpcError({
			code: "broken",
			message: "the connection is closed"
		});
		const { arrival } = connection;
		if (arrival.refusal !== void 0) throw new RpcError({
			code: "unauthenticated",
			message: arrival.refusal
		});
		const caller = await admitCall(call, call.tls !== void 0 || call.authorization !== void 0 ? this.#options : {});
		arrival.authenticated();
		if (connection.narrowSession?.destroyed === false) widen(connection.narrowSession);
		connection.narrowSession = void 0;
		return caller;
	}
	#reasonOf(error) {
		if (error instanceof RpcError) return error;
		if (error instanceof InvariantError) throw error;
		this.#logger.error("login check failed", { err: error });
		return {
			code: "failed",
			message: "the login could not be checked: see the log of that node"
		};
	}
};
// packages/foundation/host/src/grpc/server-stream.ts
const CALLER_GONE = {
	code: "broken",
	message: "the caller is gone"
};
var ServerStream = class {
	#call;
	#method;
	#logger;
	#buffer;
	#onClosed;
	#events;
	#closed = false;
	#peerReason;
	constructor(call, method, logger, onClosed) {
		this.#call = call;
		this.#method = method;
		this.#logger = logger;
		this.#onClosed = onClosed;
		this.#buffer = new SendBuffer(call, () => {
			if (!this.#closed) this.#guarded((events) => events.onReady());
		});
	}
	start(open) {
		try {
			this.#events = open(this);
		} catch (error) {
			this.#fail(error);
			return;
		}
		this.#call.on("data", (buffer) => this.#receive(asBytes(buffer)));
		this.#call.on("end", () => this.#peerEnded());
		this.#call.on("cancelled", () => this.#finish(this.#peerReason ?? CALLER_GONE));
		if (this.#call.cancelled) this.#finish(CALLER_GONE);
	}
	send(message) {
		if (this.#closed) return false;
		let bytes;
		try {
			bytes = encodeAnswer(this.#method.path, this.#method.response, message);
		} catch (error) {
			this.#fail(error);
			return false;
		}
		this.#buffer.send(bytes);
		return this.#buffer.ready;
	}
	ready() {
		return !this.#closed && this.#buffer.ready;
	}
	pause() {
		if (!this.#closed) this.#call.pause();
	}
	resume() {
		this.#call.resume();
	}
	close(reason) {
		if (this.#closed) return;
		this.#call.end(reason === void 0 ? void 0 : closeTrailers(reason));
		this.#finish(reason ?? ENDED);
	}
	#receive(bytes) {
		if (this.#closed || this.#peerReason !== void 0) return;
		this.#peerReason = decodeClose(bytes);
		if (this.#peerReason !== void 0) return;
		let message;
		try {
			message = this.#method.request.decode(bytes);
		} catch (error) {
			this.#logger.warn("message cannot be read", {
				path: this.#method.path,
				peer: this.#call.getPeer(),
				err: error
			});
			this.close({
				code: "failed",
				message: `a message of ${this.#method.path} cannot be read`
			});
			return;
		}
		this.#guarded((events) => events.onMessage(message, memoryOf(bytes)));
	}
	#peerEnded() {
		if (this.#closed) return;
		this.#call.end();
		this.#finish(this.#peerReason ?? CALLER_GONE);
	}
	#finish(reason) {
		if (this.#closed) return;
		this.#closed = true;
		this.#call.resume();
		this.#onClosed();
		queueMicrotask(() => this.#guarded((events) => events.onClose(reason)));
	}
	#guarded(tell) {
		if (this.#events === void 0) return;
		try {
			tell(this.#events);
		} catch (error) {
			this.#fail(error);
		}
	}
	#fail(error) {
		if (error instanceof InvariantError) throw error;
		this.#logger.error("stream handler failed", {
			path: this.#method.path,
			peer: this.#call.getPeer(),
			err: error
		});
		this.close({
			code: "failed",
			message: `the handler of ${this.#method.path} failed`
		});
	}
};
// packages/foundation/host/src/grpc/grpc-listener.ts
const REFUSALS_TOLD_MS = 1e4;
setLogVerbosity(logVerbosity.NONE);
var GrpcListener = class GrpcListener {
	address;
	#server;
	#acceptor;
	constructor(server, address, acceptor) {
		this.#acceptor = acceptor;
		this.#server = server;
		this.address = address;
	}
	static async listen(clock, logger, options) {
		const { tls, authenticate } = options;
		const admission = (tls ?? authenticate) && new Admission(options, logger, tls);
		const server = new Server({
			...SERVER_OPTIONS,
			...admission && { interceptors: [admission.interceptor] },
			...tls && { "grpc.max_concurrent_streams": tls.limits.callsMax }
		});
		const service = new Service(clock, logger, options.listener, admission);
		for (const handler of options.handlers) service.register(server, handler);
		const port = await bind(server, options.address);
		const connections = new ConnectionCount(options.connectionLimits);
		let toldMs = Number.NEGATIVE_INFINITY;
		const onSession = (session) => {
			const peer = session.socket.remoteAddress ?? "";
			if (connections.enter(peer)) {
				session.once("close", () => connections.leave(peer));
				if (admission === void 0) widen(session);
				else admission.onSession(session);
				return;
			}
			process.nextTick(() => session.destroy());
			if (clock.nowMs() - toldMs < REFUSALS_TOLD_MS) return;
			toldMs = clock.nowMs();
			logger.warn("connection refused: max.connections or max.connections.per.ip is reached", { peer });
		};
		const acceptor = tls && new TlsAcceptor(tls, "h2");
		const http2Servers = http2ServersOf(server, logger);
		assert(tls === void 0 || http2Servers.length > 0, "grpc-js shows the servers that TLS is added to");
		for (const http2Server of http2Servers) {
			http2Server.on("session", onSession);
			acceptor?.guard(http2Server, (arrival) => admission?.onArrival(arrival));
		}
		return new GrpcListener(server, formatAddress({
			host: parseAddress(options.address).host,
			port
		}), acceptor);
	}
	close(options) {
		this.#acceptor?.close();
		return new Promise((resolve) => {
			const timer = setTimeout(() => {
				this.#server.forceShutdown();
				resolve();
			}, options.graceMs);
			this.#server.tryShutdown(() => {
				clearTimeout(timer);
				resolve();
			});
		});
	}
};
var Service = class {
	#clock;
	#logger;
	#listener;
	#admission;
	constructor(clock, logger, listener, admission) {
		this.#admission = admission;
		this.#clock = clock;
		this.#logger = logger;
		this.#listener = listener;
	}
	register(server, handler) {
		const { path } = handler.method;
		if ("handle" in handler) {
			const serve = (call, answer) => {
				this.#serveUnary(handler, call, answer).catch(stopForBug);
			};
			server.register(path, serve, same, same, "unary");
		} else {
			const serve = (call) => this.#serveStream(handler, call);
			server.register(path, serve, same, same, "bidi");
		}
	}
	async #serveUnary({ method, handle }, call, answer) {
		const gone = new AbortController();
		call.on("cancelled", () => gone.abort());
		let request;
		try {
			request = method.request.decode(asBytes(call.request));
		} catch (error) {
			this.#logger.warn("request cannot be read", {
				path: method.path,
				peer: call.getPeer(),
				err: error
			});
			answer(failedStatus(`a request of ${method.path} cannot be read`));
			return;
		}
		try {
			const response = await handle(request, this.#context(call, gone.signal));
			answer(null, asBuffer(encodeAnswer(method.path, method.response, response)));
		} catch (error) {
			if (error instanceof RequestError) {
				answer(requestErrorStatus(error));
				return;
			}
			if (error instanceof InvariantError) throw error;
			this.#logger.error("request handler failed", {
				path: method.path,
				peer: call.getPeer(),
				err: error
			});
			answer(failedStatus(`the handler of ${method.path} failed: see the log of that node`));
		}
	}
	#serveStream({ method, open }, call) {
		const gone = new AbortController();
		const stream = new ServerStream(call, method, this.#logger, () => gone.abort());
		stream.start((side) => open(side, this.#context(call, gone.signal)));
		const { expiresAtMs } = this.#callerOf(call);
		if (expiresAtMs === void 0 || gone.signal.aborted) return;
		const leftMs = boundedDelayMs(Math.max(0, expiresAtMs - this.#clock.nowMs()));
		const expiry = setTimeout(() => stream.close(LOGIN_EXPIRED), leftMs);
		gone.signal.addEventListener("abort", () => clearTimeout(expiry));
	}
	#callerOf(call) {
		return this.#admission === void 0 ? anonymousCaller(call.getPath()) : this.#admission.callerOf(call.metadata);
	}
	#context(call, signal) {
		const leftMs = Number(call.getDeadline()) - Date.now();
		const { principal, isNode, isToken = false } = this.#callerOf(call);
		return {
			peer: call.getPeer(),
			principal,
			isNode,
			isToken,
			clientId: clientIdOf(call.metadata),
			listener: this.#listener,
			deadlineMs: this.#clock.nowMs() + leftMs,
			signal
		};
	}
};
function clientIdOf(metadata) {
	const header = String(metadata.get("moldau-client-id")[0] ?? "");
	try {
		return decodeURIComponent(header);
	} catch {
		return header;
	}
}
function bind(server, address) {
	return new Promise((resolve, reject) => {
		server.bindAsync(dialAddress(address), ServerCredentials.createInsecure(), (error, port) => {
			if (error === null) resolve(port);
			else reject(ListenError.of(address, error));
		});
	});
}
function http2ServersOf(server, logger) {
	const servers = Reflect.get(server, "http2Servers");
	if (servers instanceof Map && servers.size > 0) return [...servers.keys()];
	logger.warn("flow-control windows stay at 64 KiB and connections are unlimited: this version of grpc-js hides its servers");
	return [];
}
// packages/foundation/host/src/grpc/probe.ts
function probeAddress(address, timeoutMs) {
	return new Promise((resolve) => {
		const socket = connect(parseAddress(dialAddress(address)));
		const settle = (result) => {
			clearTimeout(timer);
			socket.destroy();
			resolve(result);
		};
		const timer = setTimeout(() => settle("silent"), timeoutMs);
		socket.once("connect", () => settle("accepted"));
		socket.once("error", (error) => settle(error.code === "ECONNREFUSED" ? "refused" : "silent"));
	});
}
// packages/foundation/host/src/grpc/grpc-rpc.ts
var GrpcRpc = class {
	#clock;
	#logger;
	#connectionLimits;
	#dialer;
	#listeners;
	constructor(clock, logger, { tls, listeners, ...limits } = {}) {
		this.#clock = clock;
		this.#logger = logger;
		this.#connectionLimits = {
			...CONNECTION_LIMITS,
			...limits
		};
		this.#dialer = tls instanceof TlsDialer ? tls : tls && TlsDialer.of(tls);
		this.#listeners = listeners;
	}
	listen(options) {
		const connectionLimits = this.#connectionLimits;
		const tls = this.#listeners?.get(options.listener.toUpperCase());
		return GrpcListener.listen(this.#clock, this.#logger, {
			...options,
			connectionLimits,
			tls
		});
	}
	connect(address, { clientId, authorization }) {
		return new GrpcChannel(address, {
			clientId,
			authorization,
			dialer: this.#dialer
		});
	}
	probe(address, options) {
		return probeAddress(address, options.timeoutMs);
	}
};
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
function qualified(subject, context = ".") {
	const parts = subject.startsWith(":.") ? split(subject) : {
		context,
		name: subject
	};
	return parts.context === "." && !parts.name.startsWith(":.") ? parts.name : `:${parts.context}:${parts.name}`;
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
			if (pauseMs > 0) await setTimeout$1(pauseMs, void 0, { signal });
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
// packages/libraries/client/src/tracing/open-telemetry.ts
const LINKS_MAX = 128;
const HEADER_BYTES_MAX = 8192;
const OPERATION_TYPES = {
	send: "send",
	receive: "receive",
	process: "process",
	commit: "settle"
};
function withOpenTelemetry(channels, api, clientId) {
	const spans = new Spans(api, clientId);
	return {
		send: spans.around(channels.send, (context) => spans.send(context), placeOf),
		receive: spans.around(channels.receive, (context) => spans.receive(context)),
		process: spans.around(channels.process, (context) => spans.process(context)),
		commit: spans.around(channels.commit, (context) => spans.commit(context))
	};
}
function checkOpenTelemetry(api) {
	if (typeof api?.trace?.getTracer === "function") return;
	throw new MoldauError("INVALID_ARGUMENT", "openTelemetry must be the whole module @opentelemetry/api: load it with import * as openTelemetry");
}
var Spans = class {
	#api;
	#tracer;
	#clientId;
	constructor(api, clientId) {
		this.#api = api;
		this.#tracer = api.trace.getTracer("moldau");
		this.#clientId = clientId;
	}
	around(channel, begin, ofResult) {
		const api = this.#api;
		return {
			hasSubscribers: true,
			async tracePromise(run, context) {
				const { span, active } = begin(context);
				const traced = () => channel.hasSubscribers ? channel.tracePromise(run, context) : run();
				try {
					const result = await (active === void 0 ? traced() : api.context.with(active, traced));
					if (ofResult !== void 0) span.setAttributes(ofResult(result));
					return result;
				} catch (error) {
					span.setAttributes({ "error.type": errorType(error) });
					span.setStatus({
						code: api.SpanStatusCode.ERROR,
						...error instanceof Error && { message: error.message }
					});
					throw error;
				} finally {
					span.end();
				}
			}
		};
	}
	send({ topic, headers, isTombstone }) {
		const { context, propagation, trace, SpanKind } = this.#api;
		const links = this.#links([this.#extract(headers)]);
		const kind = links.length === 0 ? SpanKind.PRODUCER : SpanKind.CLIENT;
		const attributes = isTombstone ? { "messaging.kafka.message.tombstone": true } : {};
		const span = this.#start("send", topic, {
			kind,
			attributes,
			links
		}, context.active());
		if (links.length > 0) return { span };
		const carrier = {};
		propagation.inject(trace.setSpan(context.active(), span), carrier);
		for (const [name, text] of Object.entries(carrier)) if (!headers.some((header) => header.name === name)) headers.push({
			name,
			value: utf8Encode(text)
		});
		return { span };
	}
	receive({ group, messages }) {
		const { context, SpanKind } = this.#api;
		const [first] = messages;
		const attributes = {
			...first !== void 0 && placeOf(first),
			...messages.length > 1 && {
				"messaging.kafka.offset": void 0,
				"messaging.batch.message_count": messages.length
			},
			"messaging.consumer.group.name": group
		};
		const links = this.#links(messages.slice(0, LINKS_MAX).map(({ headers }) => this.#extract(headers)));
		return { span: this.#start("receive", first?.topic, {
			kind: SpanKind.CLIENT,
			attributes,
			links
		}, context.active()) };
	}
	process({ group, message }) {
		const { trace, SpanKind } = this.#api;
		const created = this.#extract(message.headers);
		const attributes = {
			...placeOf(message),
			"messaging.consumer.group.name": group
		};
		const options = {
			kind: SpanKind.CONSUMER,
			attributes,
			links: this.#links([created])
		};
		const span = this.#start("process", message.topic, options, created);
		return {
			span,
			active: trace.setSpan(created, span)
		};
	}
	commit({ group, offsets }) {
		const { context, SpanKind } = this.#api;
		const topic = offsets[0]?.topic;
		const destination = offsets.every((each) => each.topic === topic) ? topic : void 0;
		const options = {
			kind: SpanKind.CLIENT,
			attributes: { "messaging.consumer.group.name": group },
			links: []
		};
		return { span: this.#start("commit", destination, options, context.active()) };
	}
	#start(name, topic, options, parent) {
		const attributes = {
			"messaging.system": "kafka",
			"messaging.operation.name": name,
			"messaging.operation.type": OPERATION_TYPES[name],
			"messaging.destination.name": topic,
			"messaging.client.id": this.#clientId,
			...options.attributes
		};
		return this.#tracer.startSpan(topic === void 0 ? name : `${name} ${topic}`, {
			...options,
			attributes
		}, parent);
	}
	#extract(headers) {
		const { propagation, ROOT_CONTEXT } = this.#api;
		const fields = propagation.fields();
		const carrier = {};
		for (const { name, value } of headers) {
			if (value === null || value.length > HEADER_BYTES_MAX || !fields.includes(name)) continue;
			carrier[name] = String.fromCharCode(...value);
		}
		return propagation.extract(ROOT_CONTEXT, carrier);
	}
	#links(contexts) {
		return contexts.flatMap((each) => {
			const context = this.#api.trace.getSpanContext(each);
			return context === void 0 ? [] : [{ context }];
		});
	}
};
function placeOf({ partition, offset }) {
	return {
		"messaging.destination.partition.id": String(partition),
		"messaging.kafka.offset": offset < 0n ? void 0 : Number(offset)
	};
}
function errorType(error) {
	if (error instanceof MoldauError) return error.code;
	return error instanceof Error ? error.name : "_OTHER";
}
// packages/libraries/client/src/node.ts
function createClient(options) {
	checkObject("options", options);
	checkSecurity(options);
	const { tls: wanted, ...others } = options;
	const tls = wanted === true ? {} : wanted || void 0;
	if (tls === void 0 && options.sasl !== void 0 && parseBootstrap(options.bootstrap).protocol === "grpc") throw new MoldauError("INVALID_ARGUMENT", `a login over gRPC needs TLS: it sends the password or token itself, also with SCRAM. Add TLS, or use a kafka:// address`);
	const logger = options.logger ?? pinoLogger({ level: "warn" });
	return new Client({
		clock: systemClock,
		timers: new NodeTimers(systemClock),
		random: new NodeRandom(),
		...network(tls, logger),
		checksum: nativeChecksum,
		compression: nodeCompression,
		crypto: nodeCrypto,
		logger,
		tracing: tracing(options),
		registry: options.registry === void 0 ? void 0 : schemaRegistry(options.registry)
	}, others);
}
function tracing({ openTelemetry, clientId = CLIENT_ID_DEFAULT }) {
	const channels = {
		send: tracingChannel("moldau:send"),
		receive: tracingChannel("moldau:receive"),
		process: tracingChannel("moldau:process"),
		commit: tracingChannel("moldau:commit")
	};
	if (openTelemetry === void 0) return channels;
	checkOpenTelemetry(openTelemetry);
	return withOpenTelemetry(channels, openTelemetry, clientId);
}
function network(tls, logger) {
	try {
		return {
			rpc: new GrpcRpc(systemClock, logger, { tls }),
			byteStreams: new NodeByteStreams({ tls })
		};
	} catch (cause) {
		if (!(cause instanceof Error)) throw cause;
		throw new MoldauError("INVALID_ARGUMENT", `the key or certificate of tls cannot be used (${tlsErrorText(cause)}): check them and tls.passphrase`, { cause });
	}
}
function schemaRegistry(options) {
	checkObject("registry", options);
	const { register = true } = options;
	let registry;
	try {
		registry = new RegistryClient(options);
	} catch (error) {
		throw registryFailure(error);
	}
	return { async schemaId({ subject, jsonSchema }, ending) {
		const controller = new AbortController();
		const abort = () => controller.abort();
		ending.addEventListener("abort", abort, { once: true });
		const schema = {
			schemaType: "JSON",
			schema: jsonSchema
		};
		const call = { signal: controller.signal };
		try {
			return register ? await registry.register(subject, schema, call) : (await registry.lookup(subject, schema, call)).id;
		} catch (error) {
			throw registryFailure(error);
		} finally {
			ending.removeEventListener("abort", abort);
		}
	} };
}
function registryFailure(cause) {
	if (!(cause instanceof RegistryError)) return cause;
	const advice = cause.errorCode === ERROR_CODES.subjectNotFound || cause.errorCode === ERROR_CODES.schemaNotFound ? " (register the schema first, or leave out registry.register)" : "";
	return new MoldauError(registryCode(cause), `${cause.message}${advice}`, { cause });
}
function registryCode({ failure, status, retriable }) {
	if (failure === "aborted") return "CLOSED";
	if (failure === "timed-out") return "TIMED_OUT";
	if (retriable) return "UNREACHABLE";
	if (status === 409) return "INCOMPATIBLE_SCHEMA";
	return status === 401 || status === 403 ? "AUTHENTICATION_FAILED" : "INVALID_ARGUMENT";
}
export { Admin, CLUSTER_EVENT_KINDS, Client, Consumer, MoldauError, PartialFailureError, Producer, QUOTA_NAMES, Transaction, ValidationError, Worker, bytes, createClient, defineTopic, float64, int32, int64, json, partitionKey, partitionOfKey, string };
