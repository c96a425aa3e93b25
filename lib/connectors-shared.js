import { byteOrderMark, getOrCreate, isIpAddress, isLoopback, parseAddress, present, printable, unreachable, utf8Encode } from "./base.js";
import { DataError, LOGICAL, RetriableError, allowedPath, checkPattern, checkTopic, compilePattern, defineSink, defineSource, defineTransform, field, fieldOf, isList, isMap, isStruct, parseJson, stringifyJson, textOf as textOf$1, wholeNumber } from "./connect-shared.js";
import { _usingCtx } from "./usingCtx.js";
import { MoldauError, createClient, partitionKey, partitionOfKey } from "./core.js";
import { constants } from "node:fs";
import path, { basename, dirname, join } from "node:path";
import { promisify } from "node:util";
import { lstat, open, readdir, stat } from "node:fs/promises";
import { setTimeout as setTimeout$1 } from "node:timers/promises";
import { isIP } from "node:net";
import { createSecureContext } from "node:tls";
import { createHash, createHmac, timingSafeEqual } from "node:crypto";
import { gzip, gzipSync } from "node:zlib";
import http from "node:http";
import { once } from "node:events";
import https from "node:https";
import { isAscii, isUtf8 } from "node:buffer";
// packages/services/connectors/src/entry-file.ts
const CONNECTORS_ENTRY_FILE = path.join(import.meta.dirname, "shipped", `main${path.extname(import.meta.filename)}`);
// packages/services/connectors/src/files/open-file.ts
async function openRegular(path, flags) {
	const handle = await open(path, flags | constants.O_NOFOLLOW | constants.O_NONBLOCK);
	if ((await handle.stat()).isFile()) return handle;
	await handle.close();
	throw new Error(`${JSON.stringify(path)} is not a regular file.`);
}
function unlessMissing(operation) {
	return operation.catch((error) => {
		if (error.code !== "ENOENT") throw error;
	});
}
async function successorOf(handle, path) {
	const [own, named] = [await handle.stat(), await unlessMissing(stat(path))];
	if (named === void 0) return "missing";
	return named.ino === own.ino && named.dev === own.dev ? void 0 : named;
}
async function readAt(handle, position, buffer) {
	return buffer.subarray(0, (await handle.read(buffer, 0, buffer.length, position)).bytesRead);
}
// packages/services/connectors/src/files/file-sink.ts
const CONFIG$10 = {
	file: field.string({ doc: "The file, in a directory that the worker allows. Its folder must exist." }),
	format: field.choice(["lines", "json"], {
		doc: "`lines` writes the text of each value, and rejects one that has a line end. `json` writes each value as JSON.",
		default: "lines"
	})
};
const fileSink = defineSink({
	name: "FileSink",
	aliases: [
		"org.apache.kafka.connect.file.FileStreamSinkConnector",
		"FileStreamSinkConnector",
		"FileStreamSink"
	],
	version: "1",
	description: "Appends the value of each record to a file as a line of UTF-8, at least once. A tombstone is `null`. It starts a new file when the old one is moved or deleted.",
	config: CONFIG$10,
	async open(context) {
		const task = new FileTask(context);
		await task.put([]);
		return task;
	}
});
var FileTask = class {
	#context;
	#handle;
	constructor(context) {
		this.#context = context;
	}
	async put(records) {
		const bytes = Buffer.from(records.map((record) => this.#lineOf(record)).join(""));
		await retriableIfFull(async () => {
			const handle = await this.#current();
			for (let done = 0; done < bytes.length;) done += (await handle.write(bytes, done)).bytesWritten;
		});
	}
	async flush() {
		await retriableIfFull(async () => this.#handle?.datasync());
	}
	async close() {
		await this.#handle?.close();
		this.#handle = void 0;
	}
	#lineOf(record) {
		const { value, valueSchema: schema } = record;
		try {
			const text = this.#context.config.format === "json" ? stringifyJson(value) : textOf$1({
				value,
				schema
			});
			if (/[\r\n]/.test(text)) throw new DataError("The value has a line end, and would become several lines. Set format=json.");
			return `${text}\n`;
		} catch (error) {
			if (!(error instanceof DataError)) throw error;
			this.#context.reject(record, error);
			return "";
		}
	}
	async #current() {
		const path = allowedPath(this.#context.directories, this.#context.config.file);
		if (this.#handle !== void 0 && await successorOf(this.#handle, path) === void 0) return this.#handle;
		await this.#handle?.datasync();
		await this.close();
		this.#handle = await openForLines(path);
		return this.#handle;
	}
};
async function openForLines(path) {
	const handle = await openRegular(path, constants.O_RDWR | constants.O_APPEND | constants.O_CREAT);
	try {
		if (byteOrderMark(await readAt(handle, 0, Buffer.alloc(2))) !== void 0) throw new Error(`${JSON.stringify(path)} is UTF-16, and this connector writes UTF-8. Choose another file.`);
		const [last] = await readAt(handle, Math.max(0, (await handle.stat()).size - 1), Buffer.alloc(1));
		if (last !== void 0 && last !== 10) await handle.write("\n");
		if (process.platform !== "win32") await syncFolder(dirname(path));
		return handle;
	} catch (error) {
		await handle.close();
		throw error;
	}
}
async function syncFolder(path) {
	try {
		var _usingCtx$1 = _usingCtx();
		await _usingCtx$1.a(await open(path)).sync();
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function retriableIfFull(write) {
	await write().catch((error) => {
		throw error.code === "ENOSPC" || error.code === "EDQUOT" ? new RetriableError("The disk of the file is full.", { cause: error }) : error;
	});
}
// packages/services/connectors/src/files/file-offset.ts
const HASHED_BYTES = 1024;
function hashBefore(bytes, end) {
	return createHash("sha256").update(bytes.subarray(Math.max(0, end - HASHED_BYTES), end)).digest("hex").slice(0, 16);
}
async function readFrom(handle, { position, hash }, buffer) {
	const from = Math.min(position, HASHED_BYTES);
	const bytes = await readAt(handle, position - from, buffer);
	return bytes.length >= from && (hash === void 0 || hash === hashBefore(bytes, from)) ? {
		bytes,
		from
	} : void 0;
}
async function openAt(path, offset) {
	const handle = await unlessMissing(openRegular(path, constants.O_RDONLY));
	let continues = false;
	try {
		continues = handle !== void 0 && await readFrom(handle, offset, Buffer.alloc(1024)) !== void 0;
		return continues ? handle : void 0;
	} finally {
		if (!continues) await handle?.close();
	}
}
async function findContinuation(path, offset) {
	for await (const candidate of candidates(path, offset)) {
		const handle = await openAt(candidate, offset);
		if (handle !== void 0) return handle;
	}
}
async function* candidates(path, { inode, modified = Number.POSITIVE_INFINITY }) {
	const isUsual = inode === void 0 || (await unlessMissing(lstat(path)))?.ino === inode;
	if (isUsual) yield path;
	if (inode === void 0) return;
	const copies = [];
	for (const name of await unlessMissing(readdir(dirname(path))) ?? []) {
		const sibling = join(dirname(path), name);
		const stats = await unlessMissing(lstat(sibling));
		if (sibling === path || stats?.isFile() !== true) continue;
		if (stats.ino === inode) yield sibling;
		else if (name.startsWith(basename(path)) && stats.mtimeMs >= modified) copies.push(sibling);
	}
	if (!isUsual) yield path;
	yield* copies;
}
// packages/services/connectors/src/files/lines.ts
const ENCODINGS = [
	"utf-8",
	"utf-16le",
	"utf-16be",
	"latin1"
];
const LINE_FEED = 10;
const CARRIAGE_RETURN = 13;
const WINDOWS_1252 = "€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ";
const DECODERS = {
	"utf-8": new TextDecoder("utf-8", { fatal: true }),
	"utf-16le": new TextDecoder("utf-16le", { fatal: true }),
	"utf-16be": new TextDecoder("utf-16be", { fatal: true })
};
function* linesOf(bytes, from, encoding) {
	const width = encoding.startsWith("utf-16") ? 2 : 1;
	const unitAt = (at) => {
		if (at < 0 || at + width > bytes.length) return void 0;
		return width === 1 ? bytes[at] : encoding === "utf-16le" ? bytes.readUInt16LE(at) : bytes.readUInt16BE(at);
	};
	const isEnd = (unit) => unit === LINE_FEED || unit === CARRIAGE_RETURN;
	const after = (end) => end + (unitAt(end) === CARRIAGE_RETURN && unitAt(end + width) === LINE_FEED ? 2 * width : width);
	const before = unitAt(from - width);
	const isLateEnd = before === CARRIAGE_RETURN ? unitAt(from) === LINE_FEED : before !== void 0 && before !== LINE_FEED && isEnd(unitAt(from));
	for (let start = isLateEnd ? after(from) : from; start < bytes.length;) {
		let end = start;
		while (end + width <= bytes.length && !isEnd(unitAt(end))) end += width;
		const line = isEnd(unitAt(end)) ? {
			start,
			end,
			next: after(end)
		} : {
			start,
			end: bytes.length,
			next: bytes.length
		};
		yield line;
		start = line.next;
	}
}
function decodeLine(bytes, encoding) {
	const text = encoding === "latin1" ? decodeLatin1(bytes) : decodeUnicode(bytes, encoding);
	if (text.includes("\0")) throw new DataError("It has a zero byte. For UTF-16 without a byte order mark, set `encoding`.");
	return text;
}
function decodeLatin1(bytes) {
	if (!isAscii(bytes) && isUtf8(bytes)) throw new DataError("It is UTF-8, but `encoding` is latin1.");
	return bytes.toString("latin1").replace(/[\x80-\x9f]/g, (char) => WINDOWS_1252.charAt(char.charCodeAt(0) - 128));
}
function decodeUnicode(bytes, encoding) {
	try {
		return DECODERS[encoding].decode(bytes);
	} catch (error) {
		throw error instanceof TypeError ? new DataError(`It is not ${encoding}. Set \`encoding\`, for example to latin1.`) : error;
	}
}
// packages/services/connectors/src/files/file-source.ts
const LINE_BYTES_MAX = 1048576;
const READ_BYTES = 1049604;
const REJECTED_BYTES_MAX = 1024;
const PARTIAL_WARNING_MS = 1e4;
const STRING = { type: "string" };
const START$1 = { position: 0 };
const CONFIG$9 = {
	file: field.string({ doc: "The file, in a directory that the worker allows. The task waits until it exists." }),
	topic: field.string({ doc: "The topic of the records." }),
	format: field.choice(["lines", "json"], {
		doc: "Each line is a string, or a JSON value without a schema. `json` skips blank lines.",
		default: "lines"
	}),
	encoding: field.choice(ENCODINGS, {
		doc: "Encoding of a file without a byte order mark. `latin1` includes Windows-1252.",
		default: "utf-8"
	}),
	"partial.line.ms": field.int({
		doc: "A last line without a line end is read when the file has not grown for this time. With -1 it waits for its end, or for a rotation.",
		default: -1,
		min: -1
	}),
	"batch.size": field.int({
		doc: "Most records in a batch.",
		default: 2e3,
		min: 1,
		importance: "low"
	}),
	"poll.interval.ms": field.int({
		doc: "Wait at the end of the file.",
		default: 200,
		min: 1,
		max: 6e4,
		importance: "low"
	})
};
const fileSource = defineSource({
	name: "FileSource",
	aliases: [
		"org.apache.kafka.connect.file.FileStreamSourceConnector",
		"FileStreamSourceConnector",
		"FileStreamSource"
	],
	version: "1",
	description: "Reads each line of a file exactly once, while the file grows, is truncated or is rotated. A line may have 1 MiB. After a rotation it reads the old file to its end, if that is still in the folder and not compressed. Of several rotations before it reaches that end, it misses the files in between.",
	config: CONFIG$9,
	isExactlyOnce: () => true,
	checkOffset({ partition, offset }) {
		if (typeof partition["filename"] !== "string") return "The partition needs \"filename\", with the value of the setting `file`.";
		const position = offset === null ? 0 : offset["position"];
		return Number.isSafeInteger(position) && Number(position) >= 0 ? void 0 : "The offset needs \"position\", a number of bytes.";
	},
	async *poll(context) {
		const { config, logger } = context;
		let offset = {
			...START$1,
			...context.offset({ filename: config.file })
		};
		for (let isMissing = false; !context.signal.aborted;) {
			const path = allowedPath(context.directories, config.file);
			const continued = await findContinuation(path, offset);
			const handle = continued ?? await openAt(path, START$1);
			if (handle === void 0 && !isMissing) logger.warn("the file does not exist yet", { file: config.file });
			isMissing = handle === void 0;
			if (handle === void 0) await pause(context);
			else {
				if (continued === void 0 && offset.position > 0) logger.warn("the file was truncated or replaced, and is read from its start", {
					file: config.file,
					positionBytes: offset.position
				});
				try {
					offset = yield* follow(context, handle, continued === void 0 ? START$1 : offset);
				} finally {
					await handle.close();
				}
			}
		}
	}
});
async function* follow(context, handle, first) {
	const { file, "partial.line.ms": partialMs } = context.config;
	const buffer = Buffer.allocUnsafeSlow(READ_BYTES);
	let offset = first;
	let still = {
		size: -1,
		sinceMs: 0,
		isWarned: false
	};
	while (!context.signal.aborted) {
		const path = allowedPath(context.directories, file);
		const successor = await successorOf(handle, path);
		const isFinal = typeof successor === "object" && successor.size > 0;
		const { ino: inode, mtimeMs: modified, nlink, size } = await handle.stat();
		if (isFinal && nlink === 0 && await continues(path, offset)) return offset;
		if (size !== still.size) still = {
			size,
			sinceMs: performance.now(),
			isWarned: false
		};
		const stillMs = performance.now() - still.sinceMs;
		const encoding = byteOrderMark(await readAt(handle, 0, Buffer.alloc(3)))?.encoding ?? context.config.encoding;
		const read = await readFrom(handle, offset, buffer);
		if (read === void 0) return offset;
		const before = offset;
		const isAtEnd = read.bytes.length < READ_BYTES;
		const takesPartial = isAtEnd && (isFinal || partialMs >= 0 && stillMs >= partialMs && before.position - read.from + read.bytes.length === size);
		for (const { records, end, skipping } of batchesOf$1(context, {
			...read,
			offset,
			encoding,
			takesPartial
		})) {
			offset = {
				position: before.position + end - read.from,
				hash: hashBefore(read.bytes, end),
				inode,
				modified,
				...skipping && { skipping }
			};
			yield {
				records,
				offsets: [{
					partition: { filename: file },
					offset
				}]
			};
		}
		if (isFinal && isAtEnd) return START$1;
		if (offset !== before) continue;
		if (size > offset.position + 2 && stillMs > PARTIAL_WARNING_MS && !still.isWarned) {
			context.logger.warn("the last line of the file has no line end, and is not read; see partial.line.ms", { file });
			still.isWarned = true;
		}
		await pause(context);
	}
	return offset;
}
function* batchesOf$1(context, { bytes, from, offset, encoding, takesPartial }) {
	const { config } = context;
	let batch = {
		records: [],
		end: from,
		skipping: offset.skipping === true
	};
	let yieldedEnd = from;
	function* flush() {
		if (batch.end > yieldedEnd) yield batch;
		yieldedEnd = batch.end;
		batch = {
			...batch,
			records: []
		};
	}
	for (const { start, end, next } of linesOf(bytes, from, encoding)) {
		const line = bytes.subarray(start, end);
		const isSkipped = batch.skipping && start === from;
		if (end === next && !takesPartial && line.length <= LINE_BYTES_MAX) break;
		const outcome = isSkipped ? void 0 : recordOf(config, line, encoding);
		if (outcome instanceof DataError) {
			yield* flush();
			const where = `The line at byte ${offset.position + start - from} of ${JSON.stringify(config.file)} cannot be read.`;
			context.reject(Buffer.from(line.length > LINE_BYTES_MAX ? line.subarray(0, REJECTED_BYTES_MAX) : line), new DataError(`${where} ${outcome.message}`));
		} else if (outcome !== void 0) batch.records.push(outcome);
		batch.skipping = end === next && !takesPartial;
		batch.end = batch.skipping ? next - line.length % 2 : next;
		if (batch.records.length >= config["batch.size"]) yield* flush();
	}
	yield* flush();
}
function recordOf({ topic, format }, line, encoding) {
	if (line.length > LINE_BYTES_MAX) return new DataError(`It has more than ${LINE_BYTES_MAX} bytes.`);
	try {
		const text = decodeLine(line, encoding);
		if (format === "lines") return {
			topic,
			value: text,
			valueSchema: STRING
		};
		return text.trim() === "" ? void 0 : {
			topic,
			value: parseJson(text)
		};
	} catch (error) {
		if (error instanceof DataError) return error;
		throw error;
	}
}
async function continues(path, offset) {
	const handle = await openAt(path, offset);
	await handle?.close();
	return handle !== void 0;
}
async function pause({ config, signal }) {
	await setTimeout$1(config["poll.interval.ms"], void 0, { signal }).catch((error) => {
		if (!signal.aborted) throw error;
	});
}
// packages/services/connectors/src/services/connection.ts
const CERTIFICATE_CODE = /CERT|UNABLE_TO_VERIFY|UNKNOWN_CA|^ERR_OSSL/;
function checkUrl(...schemes) {
	return (text) => {
		const url = URL.parse(text);
		if (url === null || url.hostname === "" || !schemes.includes(url.protocol.slice(0, -1))) return `The value must be a URL that begins with ${schemes.map((scheme) => `${scheme}://`).join(" or ")}.`;
		return url.username === "" && url.password === "" ? void 0 : "The URL must not contain a login.";
	};
}
function connectionError(server, error) {
	const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
	const code = cause instanceof Error && "code" in cause ? String(cause.code) : "";
	if (CERTIFICATE_CODE.test(code)) return /* @__PURE__ */ new Error(`TLS with ${server} failed (${code}). Check the certificates and the authorities of both sides.`);
	const reason = cause instanceof Error && cause.message || code;
	return new RetriableError(`The connection to ${server} failed: ${reason}`);
}
function within(work, timeoutMs, signal) {
	return new Promise((resolve, reject) => {
		const fail = (reason) => {
			release();
			reject(new Error(reason));
		};
		const stop = () => fail("the task stops");
		const timer = setTimeout(fail, timeoutMs, `no answer in ${timeoutMs} ms`);
		const release = () => {
			clearTimeout(timer);
			signal?.removeEventListener("abort", stop);
		};
		work.finally(release).then(resolve, reject);
		if (signal?.aborted) stop();
		else signal?.addEventListener("abort", stop);
	});
}
// packages/services/connectors/src/services/payload.ts
const RECORD_FORM = field.choice(["value", "envelope"], {
	default: "value",
	doc: "An envelope has topic, partition, offset, timestamp, key, value and headers. Only envelopes show tombstones."
});
function keyConverterFor(form) {
	return { "key.converter": form === "envelope" ? "StringConverter" : "ByteArrayConverter" };
}
function recordJson(record, form) {
	const { origin, timestamp = null, key = null, value } = record;
	if (form === "value") return value === null ? void 0 : stringifyJson(value);
	const headers = (record.headers ?? []).map((header) => ({
		name: header.name,
		value: header.schema?.name === void 0 || header.value === null ? header.value : textOf$1(header)
	}));
	return stringifyJson({
		...origin,
		timestamp,
		key,
		value,
		headers
	});
}
function bytesOf$1(value) {
	if (value instanceof Uint8Array) return Buffer.from(value.buffer, value.byteOffset, value.length);
	return Buffer.from(typeof value === "string" ? value : stringifyJson(value));
}
function textOf(bytes) {
	if (!isUtf8(bytes)) throw new DataError("The bytes are not text in UTF-8.");
	return bytes.toString();
}
function orRejected(context, record, make) {
	try {
		return make();
	} catch (error) {
		if (!(error instanceof DataError)) throw error;
		context.reject(record, error);
		return;
	}
}
// packages/services/connectors/src/services/tls.ts
const PEM = {
	default: "",
	group: "TLS",
	check: (text) => text.includes("-----BEGIN ") ? void 0 : "The value must be PEM text, not a path."
};
const TLS_FIELDS = {
	"ssl.truststore.certificates": field.string({
		...PEM,
		doc: "Authorities that sign the certificate of the other side, as PEM. Without them a client trusts the public ones."
	}),
	"ssl.keystore.certificate.chain": field.string({
		...PEM,
		doc: "The certificate of the connector, as PEM."
	}),
	"ssl.keystore.key": field.password({
		...PEM,
		doc: "The key of that certificate, as PEM without a passphrase."
	})
};
function tlsOptions(config) {
	const { "ssl.truststore.certificates": ca, "ssl.keystore.certificate.chain": cert, "ssl.keystore.key": key } = config;
	return {
		...ca === "" ? {} : { ca },
		...cert === "" ? {} : { cert },
		...key === "" ? {} : { key }
	};
}
function checkTls(config, hasTls) {
	const options = tlsOptions(config);
	if (!hasTls && Object.keys(options).length > 0) return { [options.ca === void 0 ? "ssl.keystore.key" : "ssl.truststore.certificates"]: "The connection has no TLS, so this setting would have no effect." };
	if (options.cert === void 0 !== (options.key === void 0)) return { "ssl.keystore.key": "ssl.keystore.key and ssl.keystore.certificate.chain need each other." };
	try {
		createSecureContext(options);
		return {};
	} catch {
		return { "ssl.keystore.key": "The key is damaged, has a passphrase, or belongs to another certificate." };
	}
}
// packages/services/connectors/src/http/endpoint.ts
const RESPONSE_BYTES_MAX = 65536;
const QUOTE_LENGTH_MAX = 200;
const BACKOFF_MS_FIRST = 100;
const BACKOFF_MS_MAX = 1e4;
const PASSING$1 = [
	408,
	425,
	429
];
const ADVICE$2 = {
	401: "Check the login.",
	403: "Check the login and its permissions.",
	404: "Check http.url.",
	405: "Check http.method.",
	407: "The connector does not log in to proxies.",
	410: "Check http.url.",
	415: "Check format and the header Content-Type."
};
var Endpoint = class {
	#options;
	#agent;
	constructor(options) {
		this.#options = options;
		const Agent = options.url.protocol === "https:" ? https.Agent : http.Agent;
		this.#agent = new Agent({
			keepAlive: true,
			...options.tls
		});
	}
	async send(body, idempotencyKey) {
		const { url, retryTimeoutMs, signal, logger } = this.#options;
		const endMs = performance.now() + retryTimeoutMs;
		for (let backoffMs = BACKOFF_MS_FIRST;; backoffMs = Math.min(2 * backoffMs, BACKOFF_MS_MAX)) {
			const answer = await this.#request(body, idempotencyKey).catch((error) => connectionError(url.host, error));
			const failure = answer instanceof Error ? answer : this.#failureOf(answer);
			if (failure === void 0 || failure instanceof DataError) return failure;
			if (!(failure instanceof RetriableError) || signal.aborted) throw failure;
			const waitMs = Math.max(backoffMs, answer instanceof Error ? 0 : retryAfterMs(answer.retryAfter));
			const leftMs = Math.max(endMs - performance.now(), 0);
			logger.warn("http_sink.request_failed", {
				reason: failure.message,
				waitMs
			});
			if (!await setTimeout$1(Math.min(waitMs, leftMs), true, { signal }).catch(() => false) || waitMs >= leftMs) throw failure;
		}
	}
	close() {
		this.#agent.destroy();
	}
	async #request(body, idempotencyKey) {
		const { url, method, requestTimeoutMs, signal } = this.#options;
		const headers = {
			...this.#options.headers,
			"idempotency-key": idempotencyKey,
			"content-length": body.length
		};
		const request = (url.protocol === "https:" ? https : http).request(url, {
			method,
			headers,
			signal,
			agent: this.#agent
		});
		const timer = setTimeout(() => request.destroy(/* @__PURE__ */ new Error(`no answer in ${requestTimeoutMs} ms`)), requestTimeoutMs);
		try {
			const response = await new Promise((resolve, reject) => {
				request.on("response", resolve).on("error", reject).end(body);
				request.on("close", () => reject(/* @__PURE__ */ new Error("it ended without a response")));
			});
			const { statusCode: status = 0, headers: all } = response;
			return {
				status,
				retryAfter: all["retry-after"],
				text: await beginningOf(response)
			};
		} finally {
			clearTimeout(timer);
		}
	}
	#failureOf({ status, text }) {
		if (status >= 200 && status < 300) return void 0;
		const what = `${this.#options.url.host} answered ${status}`;
		if (status >= 500 || PASSING$1.includes(status)) return new RetriableError(`${what}.`);
		if (status < 400) return /* @__PURE__ */ new Error(`${what}. The connector follows no redirect: set http.url to the final address.`);
		if (ADVICE$2[status] !== void 0) return /* @__PURE__ */ new Error(`${what}. ${ADVICE$2[status]}`);
		const hidden = this.#options.secrets.reduce((rest, secret) => rest.replaceAll(secret, "[hidden]"), text);
		return new DataError(`${what}: ${printable(hidden.slice(0, QUOTE_LENGTH_MAX))}`);
	}
};
function beginningOf(response) {
	const chunks = [];
	let bytes = 0;
	response.on("data", (chunk) => {
		chunks.push(chunk);
		bytes += chunk.length;
		if (bytes > RESPONSE_BYTES_MAX) response.destroy();
	});
	return new Promise((resolve) => response.on("close", () => resolve(Buffer.concat(chunks).toString())));
}
function retryAfterMs(header = "") {
	return (/^\d+$/.test(header) ? Number(header) * 1e3 : Date.parse(header) - Date.now()) || 0;
}
// packages/services/connectors/src/http/http-sink.ts
const HEADER_LINE = /^([\w!#$%&'*+.^`|~-]+):([ -~]*)$/;
const OWN_HEADERS = [
	"connection",
	"content-length",
	"idempotency-key",
	"transfer-encoding"
];
const FORMATS = {
	"json-array": {
		type: "application/json",
		isBatched: true,
		before: "[",
		between: ",",
		after: "]"
	},
	"json-lines": {
		type: "application/x-ndjson",
		isBatched: true,
		before: "",
		between: "\n",
		after: "\n"
	},
	json: {
		type: "application/json",
		isBatched: false,
		before: "",
		between: "",
		after: ""
	},
	bytes: {
		type: "application/octet-stream",
		isBatched: false,
		before: "",
		between: "",
		after: ""
	}
};
const CONFIG$8 = {
	"http.url": field.string({
		doc: "Where the requests go.",
		check: checkUrl("https", "http")
	}),
	"http.method": field.choice([
		"POST",
		"PUT",
		"PATCH"
	], {
		default: "POST",
		doc: "The method of the requests."
	}),
	"http.headers": field.password({
		default: "",
		doc: "Further headers, one `Name: value` on each line.",
		check: (text) => headersOf(text).every(([name]) => name !== "" && !OWN_HEADERS.includes(name)) ? void 0 : `Each line must be "Name: value" in ASCII. The connector itself sets ${OWN_HEADERS.join(", ")}.`
	}),
	"http.username": field.string({
		default: "",
		doc: "The user for Basic authentication.",
		check: (name) => name.includes(":") ? "The name must not contain a colon." : void 0
	}),
	"http.password": field.password({
		default: "",
		doc: "The password of that user."
	}),
	"http.token": field.password({
		default: "",
		doc: "A bearer token.",
		check: (token) => /^[!-~]+$/.test(token) ? void 0 : "The value must be ASCII without spaces."
	}),
	format: field.choice([
		"json-array",
		"json-lines",
		"json",
		"bytes"
	], {
		default: "json-array",
		doc: "The body. With `json` and `bytes` each record has its own request."
	}),
	"record.form": RECORD_FORM,
	"batch.size": field.int({
		default: 500,
		min: 1,
		doc: "Most records in one request."
	}),
	"batch.bytes": field.int({
		default: 1048576,
		min: 1,
		doc: "Most bytes of records in one request. A larger record is sent alone."
	}),
	"request.timeout.ms": field.int({
		default: 3e4,
		min: 1,
		doc: "Time in ms for one request and its response."
	}),
	"retry.timeout.ms": field.int({
		default: 6e4,
		min: 0,
		doc: "Time in ms for which a request is repeated unchanged. Then the task starts again at its committed offsets."
	}),
	...TLS_FIELDS
};
const httpSink = defineSink({
	name: "HttpSink",
	version: "1",
	description: "Sends records to an HTTP endpoint, in batches or one by one.",
	config: CONFIG$8,
	defaults: (config) => ({
		...keyConverterFor(config["record.form"]),
		...config.format === "bytes" ? { "value.converter": "ByteArrayConverter" } : {}
	}),
	check(config) {
		if (config["http.token"] !== "" && config["http.username"] !== "") return { "http.token": "Use either a token or a user." };
		if (config["http.password"] !== "" && config["http.username"] === "") return { "http.username": "A password needs a user." };
		if (config.format === "bytes" && config["record.form"] === "envelope") return { "record.form": "An envelope needs a format with JSON." };
		return checkTls(config, new URL(config["http.url"]).protocol === "https:");
	},
	open(context) {
		const { config, connector, signal, logger } = context;
		const endpoint = new Endpoint({
			url: new URL(config["http.url"]),
			method: config["http.method"],
			...headersAndSecrets(config),
			tls: tlsOptions(config),
			requestTimeoutMs: config["request.timeout.ms"],
			retryTimeoutMs: config["retry.timeout.ms"],
			signal,
			logger
		});
		async function deliver(batch) {
			const body = bodyOf(batch, config);
			const refusal = await endpoint.send(body, idempotencyKey(connector, batch, body));
			if (refusal === void 0) return;
			if (batch.length === 1) {
				for (const { record } of batch) context.reject(record, refusal);
				return;
			}
			await deliver(batch.slice(0, batch.length >> 1));
			await deliver(batch.slice(batch.length >> 1));
		}
		return {
			async put(records) {
				const partitions = /* @__PURE__ */ new Map();
				for (const record of records) {
					const bytes = orRejected(context, record, () => encode(record, config));
					if (bytes === void 0) continue;
					getOrCreate(partitions, `${record.origin.topic}/${record.origin.partition}`, () => []).push({
						record,
						bytes
					});
				}
				for (const items of partitions.values()) for (const batch of batchesOf(items, config)) await deliver(batch);
			},
			close: async () => endpoint.close()
		};
	}
});
function encode(record, config) {
	if (config.format === "bytes") return record.value === null ? void 0 : bytesOf$1(record.value);
	const json = recordJson(record, config["record.form"]);
	return json === void 0 ? void 0 : Buffer.from(json);
}
function* batchesOf(items, config) {
	const countMax = FORMATS[config.format].isBatched ? config["batch.size"] : 1;
	let batch = [];
	let bytes = 0;
	for (const item of items) {
		if (batch.length >= countMax || batch.length > 0 && bytes + item.bytes.length > config["batch.bytes"]) {
			yield batch;
			batch = [];
			bytes = 0;
		}
		batch.push(item);
		bytes += item.bytes.length;
	}
	yield batch;
}
function bodyOf(batch, { format }) {
	const { before, between, after } = FORMATS[format];
	const parts = batch.flatMap(({ bytes }, index) => [Buffer.from(index === 0 ? before : between), bytes]);
	return Buffer.concat([...parts, Buffer.from(after)]);
}
function idempotencyKey(connector, batch, body) {
	const origins = batch.map(({ record: { origin } }) => `${origin.topic}/${origin.partition}/${origin.offset}`);
	return createHash("sha256").update(JSON.stringify([connector, origins])).update(body).digest("hex");
}
function headersOf(text) {
	return text.split("\n").filter((line) => line.trim() !== "").map((line) => {
		const [, name = "", value = ""] = HEADER_LINE.exec(line.trim()) ?? [];
		return [name.toLowerCase(), value.trim()];
	});
}
function headersAndSecrets(config) {
	const { "http.username": username, "http.password": password, "http.token": token } = config;
	const basic = username === "" ? "" : Buffer.from(`${username}:${password}`).toString("base64");
	const given = headersOf(config["http.headers"]);
	const headers = {
		"content-type": FORMATS[config.format].type,
		...Object.fromEntries(given)
	};
	if (basic !== "") headers["authorization"] = `Basic ${basic}`;
	if (token !== "") headers["authorization"] = `Bearer ${token}`;
	const { pathname, search } = new URL(config["http.url"]);
	return {
		headers,
		secrets: [
			basic,
			password,
			token,
			search,
			pathname.slice(1),
			...given.flatMap(([, value]) => value.split(" "))
		].filter((secret) => secret !== "")
	};
}
// packages/services/connectors/src/services/inbox.ts
var Inbox = class {
	#signal;
	#items = [];
	#failure;
	#wake;
	constructor(signal) {
		this.#signal = signal;
	}
	add(item) {
		this.#items.push(item);
		this.#wake?.();
	}
	fail(error) {
		this.#failure ??= error;
		this.#wake?.();
	}
	async *[Symbol.asyncIterator]() {
		const wake = () => this.#wake?.();
		this.#signal.addEventListener("abort", wake);
		try {
			while (!this.#signal.aborted) if (this.#items.length > 0) yield this.#items.splice(0);
			else if (this.#failure !== void 0) throw this.#failure;
			else await new Promise((resolve) => {
				this.#wake = () => {
					this.#wake = void 0;
					setImmediate(resolve);
				};
			});
		} finally {
			this.#signal.removeEventListener("abort", wake);
		}
	}
};
// packages/services/connectors/src/http/webhook-server.ts
const SPARE_CONNECTIONS = 1e3;
const RECEIVE_MS_MAX = 3e4;
const CLOSE_MS_MAX = 1e3;
var WebhookServer = class {
	#options;
	#onDelivery;
	#server;
	#waiting = /* @__PURE__ */ new Set();
	constructor(options, onDelivery) {
		const { tls } = options;
		const limits = {
			requestTimeout: RECEIVE_MS_MAX,
			connectionsCheckingInterval: RECEIVE_MS_MAX / 10
		};
		this.#options = options;
		this.#onDelivery = onDelivery;
		this.#server = tls.cert === void 0 ? http.createServer(limits) : https.createServer({
			...limits,
			...tls,
			requestCert: tls.ca !== void 0,
			handshakeTimeout: RECEIVE_MS_MAX
		});
		this.#server.maxConnections = options.waitingMax + SPARE_CONNECTIONS;
		this.#server.on("request", (request, response) => this.#receive(request, response));
	}
	async listen(onError) {
		const { listen } = this.#options;
		try {
			await once(this.#server.listen(parseAddress(listen)), "listening");
		} catch (error) {
			const code = error instanceof Error && "code" in error ? error.code : error;
			if (code === "EADDRINUSE") throw new RetriableError(`Another listener has the address ${listen}.`);
			throw new Error(`The webhook cannot listen on ${listen} (${code}). Set listen to an address of the worker.`);
		}
		this.#server.on("error", (error) => onError(new RetriableError(`The listener failed: ${error.message}`)));
	}
	async close() {
		for (const response of this.#waiting) reply(response, [503, "The task stops. Send the request again."]);
		const timer = setTimeout(() => this.#server.closeAllConnections(), CLOSE_MS_MAX);
		await new Promise((resolve) => this.#server.close(resolve));
		clearTimeout(timer);
	}
	#receive(request, response) {
		const refusal = this.#refusalOf(request);
		if (refusal !== void 0) {
			reply(response, refusal);
			return;
		}
		this.#waiting.add(response);
		const chunks = [];
		let bytes = 0;
		let isHandedOn = false;
		request.on("data", (chunk) => {
			bytes += chunk.length;
			if (bytes <= this.#options.bodyBytesMax) chunks.push(chunk);
			else reply(response, this.#tooLarge());
		});
		request.on("end", () => {
			if (response.headersSent) return;
			const body = Buffer.concat(chunks.splice(0));
			isHandedOn = this.#isSigned(body, request.headers);
			if (isHandedOn) this.#handOn(body, request.headers, response);
			else reply(response, [401, "The signature is missing or wrong."]);
		});
		response.on("close", () => isHandedOn || this.#waiting.delete(response));
	}
	#handOn(body, headers, response) {
		const late = [503, "The records are not committed yet. Send the request again."];
		const timer = setTimeout(() => reply(response, late), this.#options.commitTimeoutMs);
		response.on("close", () => clearTimeout(timer));
		this.#onDelivery({
			body,
			headers,
			isAwaited: () => !response.headersSent && !response.destroyed,
			answer: (status, text = "") => {
				this.#waiting.delete(response);
				reply(response, [status, text]);
			}
		});
	}
	#refusalOf({ url = "", method, headers }) {
		const { path, token, hmacSecret, bodyBytesMax, waitingMax } = this.#options;
		if (url.split("?")[0] !== path) return [404, "There is no webhook at this path."];
		if (method !== "POST") return [405, "Use POST."];
		if (token !== "" && !isSame(/^bearer +(.*)/i.exec(headers.authorization ?? "")?.[1] ?? "", token)) return [401, "The token is missing or wrong."];
		if (token === "" && hmacSecret === "" && headers.origin !== void 0) return [403, "A webhook without a token or a signature takes no requests of browsers."];
		if ((headers["content-encoding"] ?? "identity") !== "identity") return [415, "Send the body without compression."];
		if (Number(headers["content-length"]) > bodyBytesMax) return this.#tooLarge();
		return this.#waiting.size >= waitingMax ? [429, "Too many requests wait. Send this one again."] : void 0;
	}
	#isSigned(body, headers) {
		const { hmacSecret, hmacHeader } = this.#options;
		if (hmacSecret === "") return true;
		const given = String(headers[hmacHeader.toLowerCase()]).replace(/^sha256=/, "");
		const digest = createHmac("sha256", hmacSecret).update(body).digest();
		return isSame(given.toLowerCase(), digest.toString("hex")) || isSame(given, digest.toString("base64"));
	}
	#tooLarge() {
		return [413, `The body has more than ${this.#options.bodyBytesMax} bytes.`];
	}
};
function reply(response, [status, text]) {
	if (response.headersSent) return;
	if (status >= 400) response.setHeader("connection", "close").setHeader("content-type", "text/plain; charset=utf-8");
	if (status === 401) response.setHeader("www-authenticate", "Bearer");
	if (status === 405) response.setHeader("allow", "POST");
	if (status === 429 || status === 503) response.setHeader("retry-after", "1");
	response.writeHead(status).end(text);
}
function isSame(one, other) {
	const digest = (text) => createHash("sha256").update(text).digest();
	return timingSafeEqual(digest(one), digest(other));
}
// packages/services/connectors/src/http/webhook-source.ts
const LINES_MAX = 1e4;
const CONFIG$7 = {
	topic: field.string({
		doc: "The topic of the records.",
		check: checkTopic
	}),
	listen: field.string({
		default: "127.0.0.1:8084",
		doc: "`host:port`. Another host than loopback needs a token, a signature or client certificates.",
		check(address) {
			const port = Number(/^(?:\[[^\]]+\]|[^:]+):(\d{1,5})$/.exec(address)?.[1]);
			return port >= 1 && port <= 65535 ? void 0 : "The value must be host:port.";
		}
	}),
	path: field.string({
		default: "/",
		doc: "The path to which senders post.",
		check: (path) => /^\/[\w./~-]*$/.test(path) ? void 0 : "The value must be a path such as /orders."
	}),
	format: field.choice([
		"json",
		"json-lines",
		"bytes"
	], {
		default: "json",
		doc: "The body. With `json-lines` each line is a record."
	}),
	token: field.password({
		default: "",
		doc: "Requests must have the header `Authorization: Bearer` with this token."
	}),
	"hmac.secret": field.password({
		default: "",
		doc: "Requests must have the HMAC-SHA256 of their body with this key."
	}),
	"hmac.header": field.string({
		default: "X-Hub-Signature-256",
		doc: "The header with the signature: hex or base64, with or without `sha256=`."
	}),
	"key.header": field.string({
		default: "",
		doc: "The header whose value becomes the key."
	}),
	"copy.headers": field.list({
		default: [],
		doc: "Headers of the request that the records get."
	}),
	"request.bytes.max": field.int({
		default: 524288,
		min: 1,
		max: 67108864,
		doc: "Most bytes of a body. A record must also fit into the topic."
	}),
	"waiting.requests.max": field.int({
		default: 100,
		min: 1,
		max: 1e4,
		doc: "Most requests that are being received or wait for their commit."
	}),
	"commit.timeout.ms": field.int({
		default: 3e4,
		min: 1,
		doc: "Time in ms after which a request that waits for its commit gets 503."
	}),
	...TLS_FIELDS
};
const webhookSource = defineSource({
	name: "WebhookSource",
	version: "1",
	description: "Receives HTTP requests, and answers each when its records are committed.",
	config: CONFIG$7,
	defaults: ({ format }) => ({
		"key.converter": "StringConverter",
		...format === "bytes" ? { "value.converter": "ByteArrayConverter" } : {}
	}),
	check(config) {
		const { ca, cert, key } = tlsOptions(config);
		if (!isLoopback(parseAddress(config.listen).host) && config.token === "" && config["hmac.secret"] === "" && ca === void 0) return { listen: "Others can reach this address: set token, hmac.secret or ssl.truststore.certificates." };
		return checkTls(config, (cert ?? key) !== void 0);
	},
	async *poll({ config, signal }) {
		const inbox = new Inbox(signal);
		const server = new WebhookServer({
			listen: config.listen,
			path: config.path,
			tls: tlsOptions(config),
			token: config.token,
			hmacSecret: config["hmac.secret"],
			hmacHeader: config["hmac.header"],
			bodyBytesMax: config["request.bytes.max"],
			waitingMax: config["waiting.requests.max"],
			commitTimeoutMs: config["commit.timeout.ms"]
		}, (delivery) => inbox.add(delivery));
		await server.listen((error) => inbox.fail(error));
		try {
			for await (const deliveries of inbox) for (const delivery of deliveries) {
				const records = delivery.isAwaited() ? recordsOf$3(delivery, config) : [];
				if (records instanceof DataError) delivery.answer(400, records.message);
				else if (records.length === 0) delivery.answer(204);
				else yield {
					records,
					onCommitted: () => delivery.answer(204)
				};
			}
		} finally {
			await server.close();
		}
	}
});
function recordsOf$3({ body, headers: all }, config) {
	const header = (name) => Object.hasOwn(all, name.toLowerCase()) ? String(all[name.toLowerCase()]) : null;
	const headers = config["copy.headers"].map((name) => ({
		name,
		value: header(name)
	})).filter(({ value }) => value !== null);
	const key = header(config["key.header"]);
	try {
		return valuesOf(body, config.format).map((value) => ({
			topic: config.topic,
			key,
			value,
			headers
		}));
	} catch (error) {
		if (error instanceof DataError) return error;
		throw error;
	}
}
function valuesOf(body, format) {
	if (format === "bytes") return [body];
	if (format === "json") return [parseJson(textOf(body))];
	const lines = textOf(body).split("\n").filter((line) => line.trim() !== "");
	if (lines.length > LINES_MAX) throw new DataError(`The body has more than ${LINES_MAX} lines.`);
	return lines.map(parseJson);
}
// packages/services/connectors/src/services/gap.ts
const ON_GAP = field.choice(["warn", "fail"], {
	default: "warn",
	doc: "What the task does when the other system has deleted data before it was read."
});
function reportGap({ config, logger }, what) {
	if (config["on.gap"] === "fail") throw new Error(`${what} To continue with what is left, set on.gap=warn.`);
	logger.warn("source.gap", { reason: what });
}
// packages/services/connectors/src/kafka/source-cluster.ts
const MECHANISMS = {
	PLAIN: "plain",
	"SCRAM-SHA-256": "scram-sha-256",
	"SCRAM-SHA-512": "scram-sha-512"
};
const CLUSTER_FIELDS = {
	"source.bootstrap.servers": field.list({
		doc: "`host:port` of some Kafka listeners of the other cluster.",
		check: (addresses) => addresses.length > 0 && addresses.every((each) => /^(kafka:\/\/)?(\[[\da-f:.]+\]|[\w.-]+):\d{1,5}$/i.test(each)) ? void 0 : "Each address must be host:port."
	}),
	"security.protocol": field.choice([
		"PLAINTEXT",
		"SSL",
		"SASL_PLAINTEXT",
		"SASL_SSL"
	], {
		default: "PLAINTEXT",
		doc: "The protocol of those listeners."
	}),
	"sasl.mechanism": field.choice([
		"PLAIN",
		"SCRAM-SHA-256",
		"SCRAM-SHA-512"
	], {
		default: "SCRAM-SHA-512",
		doc: "The mechanism of the login."
	}),
	"sasl.username": field.string({
		default: "",
		doc: "The user in the other cluster."
	}),
	"sasl.password": field.password({
		default: "",
		doc: "The password of that user."
	}),
	...TLS_FIELDS
};
function checkCluster(config) {
	const protocol = config["security.protocol"];
	for (const name of ["sasl.username", "sasl.password"]) if (protocol.startsWith("SASL") !== (config[name] !== "")) return { [name]: "A login and a security.protocol with SASL need each other." };
	return checkTls(config, protocol.endsWith("SSL"));
}
function clusterClient(config, options) {
	const { "security.protocol": protocol, "sasl.username": username, "sasl.password": password } = config;
	return createClient({
		...options,
		bootstrap: config["source.bootstrap.servers"].map((address) => address.replace(/^(kafka:\/\/)?/i, "kafka://")),
		tls: protocol.endsWith("SSL") && tlsOptions(config),
		sasl: username === "" ? void 0 : {
			mechanism: MECHANISMS[config["sasl.mechanism"]],
			username,
			password
		}
	});
}
function clusterError(error) {
	if (!(error instanceof MoldauError)) return error;
	const message = `Reading the source cluster failed (${error.code}): ${error.message}`;
	return error.retriable || error.code === "UNKNOWN_TOPIC_OR_PARTITION" || error.code === "UNKNOWN_TOPIC_ID" ? new RetriableError(message) : new Error(message);
}
// packages/services/connectors/src/kafka/kafka-source.ts
const NO_TOPIC_ID = /^[A0-]*$/;
const CONFIG$6 = {
	"source.topics": field.list({
		default: [],
		doc: "The topics to copy. The task waits for those that do not exist.",
		check: (names) => names.map(checkTopic).find((problem) => problem !== void 0)
	}),
	"source.topics.regex": field.string({
		default: "",
		doc: "An RE2 pattern for the whole names of further topics. It leaves out names that begin with `__` or `topic.prefix`.",
		check: checkPattern
	}),
	"topic.prefix": field.string({
		default: "",
		doc: "Text before the names of the copies.",
		check: checkTopic
	}),
	"keep.partitions": field.boolean({
		default: true,
		doc: "Whether a record keeps the number of its partition. Otherwise its key selects one."
	}),
	"refresh.interval.ms": field.int({
		default: 3e4,
		min: 10,
		doc: "Time in ms between two searches for new topics and partitions."
	}),
	"request.timeout.ms": field.int({
		default: 3e4,
		min: 1,
		doc: "Time in ms for one such search."
	}),
	"on.gap": ON_GAP,
	...CLUSTER_FIELDS
};
const kafkaSource = defineSource({
	name: "KafkaSource",
	version: "1",
	description: "Copies the records of topics from another Kafka cluster, each exactly once.",
	config: CONFIG$6,
	defaults: () => ({
		"key.converter": "ByteArrayConverter",
		"value.converter": "ByteArrayConverter",
		"header.converter": "ByteArrayConverter"
	}),
	check: (config) => config["source.topics"].length === 0 && config["source.topics.regex"] === "" ? { "source.topics": "Set source.topics or source.topics.regex." } : checkCluster(config),
	tasksMax: () => Number.MAX_SAFE_INTEGER,
	isExactlyOnce: () => true,
	checkOffset: ({ partition, offset }) => typeof partition["topic"] === "string" && Number.isInteger(partition["partition"]) && (offset === null || Number.isSafeInteger(offset["offset"]) && Number(offset["offset"]) >= 0) ? void 0 : "The partition must be like {\"topic\":\"orders\",\"partition\":0}, and the offset like {\"offset\":12}.",
	async *poll(context) {
		const { config, signal, logger } = context;
		if (signal.aborted) return;
		const client = clusterClient(config, {
			clientId: "moldau-kafka-source",
			signal,
			logger
		});
		const offsets = /* @__PURE__ */ new Map();
		try {
			while (!signal.aborted) yield* copy(context, client, offsets);
		} catch (error) {
			if (!signal.aborted) throw clusterError(error);
		} finally {
			await client.close();
		}
	}
});
async function* copy(context, client, offsets) {
	const all = await sourcePartitions(context, client);
	const absent = context.config["source.topics"].filter((name) => !all.some(({ topic }) => topic === name));
	if (absent.length > 0) context.logger.warn("kafka_source.topics_absent_or_not_allowed", { topics: absent });
	const own = all.filter((each) => isOwn(context, each));
	const topics = new Map(own.map((each) => [each.topic, each]));
	const assignments = own.map((each) => {
		const { topic, partition } = each;
		return {
			topic,
			partition,
			from: startOf(context, each, offsets.get(partitionKey(each)) ?? context.offset({
				topic,
				partition
			}))
		};
	});
	const round = new AbortController();
	const signal = AbortSignal.any([context.signal, round.signal]);
	const watching = untilChanged({
		...context,
		signal
	}, client, all).then(() => round.abort("changed"), (error) => round.abort(error));
	const consumer = own.length === 0 ? void 0 : client.consumer({
		assignments,
		signal
	});
	try {
		if (consumer === void 0) await watching;
		for await (const batch of consumer?.batches() ?? []) {
			const { topic, partition, messages } = batch;
			const { topicId, partitionCount } = present(topics.get(topic), "the topic of a batch");
			const offset = {
				offset: Number(messages.at(-1)?.offset) + 1,
				topicId
			};
			offsets.set(partitionKey(batch), offset);
			yield {
				records: recordsOf$2(context, batch),
				offsets: [{
					partition: {
						topic,
						partition
					},
					offset
				}],
				partitionCount: context.config["keep.partitions"] ? partitionCount : void 0
			};
		}
	} catch (error) {
		if (!(error instanceof MoldauError)) throw error;
		if (error.code === "OFFSET_OUT_OF_RANGE") {
			const { topic = "", partition = 0 } = error;
			reportGap(context, `Partition ${partition} of the source topic ${topic} no longer has the next offset to copy.`);
			offsets.set(partitionKey({
				topic,
				partition
			}), {});
		} else if (!signal.aborted) throw error;
	} finally {
		round.abort("ended");
		await consumer?.close();
		await watching;
	}
	if (round.signal.reason instanceof Error) throw round.signal.reason;
}
async function untilChanged(context, client, known) {
	do
		await setTimeout$1(context.config["refresh.interval.ms"], void 0, { signal: context.signal });
	while (JSON.stringify(await sourcePartitions(context, client)) === JSON.stringify(known));
}
async function sourcePartitions({ config, signal }, client) {
	const { "source.topics": listed, "source.topics.regex": regex, "topic.prefix": prefix } = config;
	const pattern = compilePattern(regex);
	const isMatch = (name) => pattern.matches(name) && !name.startsWith("__") && (prefix === "" || !name.startsWith(prefix));
	const options = {
		signal,
		timeoutMs: config["request.timeout.ms"]
	};
	const admin = client.admin();
	const names = (await admin.listTopics(options)).filter((name) => listed.includes(name) || isMatch(name));
	return (names.length === 0 ? [] : await admin.describeTopics(names, options)).toSorted((one, other) => one.name < other.name ? -1 : 1).flatMap(({ name, topicId, partitions }) => partitions.map(({ partition }) => ({
		topic: name,
		partition,
		topicId,
		partitionCount: partitions.length
	})));
}
function isOwn({ taskId, taskCount }, { topic, partition }) {
	return (partitionOfKey(utf8Encode(topic), taskCount) + partition) % taskCount === taskId;
}
function startOf(context, { topic, topicId }, stored = {}) {
	const { offset, topicId: before } = stored;
	if (typeof offset !== "number") return "earliest";
	if (typeof before !== "string" || before === topicId || NO_TOPIC_ID.test(before)) return BigInt(offset);
	reportGap(context, `The source topic ${topic} was deleted and created again.`);
	return "earliest";
}
function recordsOf$2({ config }, batch) {
	const topic = config["topic.prefix"] + batch.topic;
	const partition = config["keep.partitions"] ? batch.partition : void 0;
	return batch.messages.map(({ key, value, timestamp, headers }) => ({
		topic,
		partition,
		key,
		value,
		timestamp,
		headers
	}));
}
// packages/services/connectors/src/services/names.ts
const PLACEHOLDER$1 = /\$\{(topic|partition|key)\}/g;
function checkTemplate(template) {
	if (template === "") return "A value is required.";
	return template.replace(PLACEHOLDER$1, "").includes("${") ? `The placeholders are \${topic}, \${partition} and \${key}.` : void 0;
}
function fillTemplate(template, record) {
	return template.replace(PLACEHOLDER$1, (_, name) => {
		if (name === "key") return keyText(record);
		return name === "topic" ? record.topic : String(record.origin.partition);
	});
}
function keyText({ key = null }) {
	if (key === null) throw new DataError("The record has no key, and the name of its destination needs one.");
	return textOf(bytesOf$1(key));
}
// packages/services/connectors/src/mqtt/mqtt-connection.ts
const KEEPALIVE_S = 30;
const LOGIN = "Check mqtt.username, mqtt.password and the permissions of that user.";
const ADVICE$1 = {
	1: "Check mqtt.version.",
	2: "Check mqtt.client.id.",
	4: LOGIN,
	5: LOGIN,
	132: "Check mqtt.version.",
	133: "Check mqtt.client.id.",
	134: LOGIN,
	135: LOGIN,
	138: LOGIN,
	140: LOGIN,
	154: "Set mqtt.retain=false.",
	155: "Lower mqtt.qos.",
	157: "Check mqtt.url."
};
const MQTT_FIELDS = {
	"mqtt.url": field.string({
		doc: "The broker, such as `mqtts://host:8883`.",
		check: checkUrl("mqtts", "mqtt")
	}),
	"mqtt.version": field.choice(["5", "3.1.1"], {
		default: "5",
		doc: "The version of the protocol."
	}),
	"mqtt.username": field.string({
		default: "",
		doc: "The user."
	}),
	"mqtt.password": field.password({
		default: "",
		doc: "The password of that user."
	}),
	"mqtt.client.id": field.string({
		default: "",
		doc: "Default: `moldau-` and the name of the connector. A sink appends the number of its task."
	}),
	...TLS_FIELDS
};
function checkMqtt(config) {
	if (config["mqtt.password"] !== "" && config["mqtt.username"] === "") return { "mqtt.username": "A password needs a user." };
	return checkTls(config, new URL(config["mqtt.url"]).protocol === "mqtts:");
}
async function connectMqtt(config, options, onFailure) {
	const { default: mqtt } = await import("mqtt");
	const { "mqtt.username": username, "mqtt.password": password } = config;
	const url = new URL(config["mqtt.url"]);
	const client = mqtt.connect(`${url.protocol}//${url.host}`, {
		protocolVersion: config["mqtt.version"] === "5" ? 5 : 4,
		...username === "" ? {} : { username },
		...password === "" ? {} : { password },
		...tlsOptions(config),
		keepalive: KEEPALIVE_S,
		reconnectPeriod: 0,
		queueQoSZero: false,
		...options
	});
	const fail = (error) => onFailure(mqttError(url.host, error));
	client.on("error", fail);
	client.on("disconnect", ({ reasonCode: code = 0 }) => {
		fail(Object.assign(new Error(mqtt.ReasonCodes[code]), { code }));
	});
	client.on("close", () => fail(/* @__PURE__ */ new Error("the broker closed it")));
	return client;
}
function mqttError(host, error) {
	const advice = "code" in error ? ADVICE$1[String(error.code)] : void 0;
	if (advice === void 0) return connectionError(host, error);
	return /* @__PURE__ */ new Error(`The MQTT broker ${host} refused (${error.message}). ${advice}`);
}
// packages/services/connectors/src/mqtt/mqtt-topics.ts
const FORBIDDEN = /[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]/u;
const BYTES_MAX$1 = 65535;
function isTopicName(name) {
	return isText(name) && !/[+#]/.test(name);
}
function isFilter(filter) {
	const isLevel = (level, index, all) => !/[+#]/.test(level) || level === "+" || level === "#" && index === all.length - 1;
	return isText(filter) && filter.split("/").every(isLevel);
}
function matches$1({ filter, topic }) {
	const wanted = filter.replace(/^\$share\/[^/]+\//, "").split("/");
	const levels = topic.split("/");
	if (topic.startsWith("$") && wanted[0] !== levels[0]) return false;
	for (const [index, level] of wanted.entries()) {
		if (level === "#") return true;
		if (index >= levels.length || level !== "+" && level !== levels[index]) return false;
	}
	return wanted.length === levels.length;
}
function isText(text) {
	return text !== "" && !FORBIDDEN.test(text) && Buffer.byteLength(text) <= BYTES_MAX$1;
}
// packages/services/connectors/src/mqtt/mqtt-sink.ts
const IN_FLIGHT_DEFAULT = 20;
const IN_FLIGHT_MAX = 1e3;
const ANSWER_MS_MAX$1 = 3e4;
const MESSAGE_CODES = [
	144,
	149,
	153
];
const KEY = `\${key}`;
const mqttSink = defineSink({
	name: "MqttSink",
	version: "1",
	description: "Publishes records to an MQTT broker.",
	config: {
		"mqtt.topic": field.string({
			default: `\${topic}`,
			doc: `The MQTT topic, with the placeholders \`\${topic}\`, \`\${partition}\` and \`${KEY}\`.`,
			check: (text) => checkTemplate(text) ?? (isTopicName(text) ? void 0 : "The value must have no wildcard.")
		}),
		"mqtt.qos": field.int({
			default: 1,
			min: 0,
			max: 2,
			doc: "The quality of service. With 0 messages can be lost."
		}),
		"mqtt.retain": field.boolean({
			default: false,
			doc: "Whether the broker keeps the last message of each topic."
		}),
		...MQTT_FIELDS
	},
	defaults: () => ({
		"key.converter": "ByteArrayConverter",
		"value.converter": "ByteArrayConverter"
	}),
	check: (config) => checkMqtt(config),
	async open(context) {
		const { config, signal } = context;
		const { host } = new URL(config["mqtt.url"]);
		const clientId = `${config["mqtt.client.id"] || `moldau-${context.connector}`}-${context.taskId}`;
		const ended = new AbortController();
		const client = await connectMqtt(config, { clientId }, (error) => ended.abort(error));
		const stopped = AbortSignal.any([signal, ended.signal]);
		async function answered(work) {
			try {
				return await within(work, ANSWER_MS_MAX$1, stopped);
			} catch (error) {
				const failure = ended.signal.reason ?? connectionError(host, error);
				await client.endAsync(true);
				throw failure;
			}
		}
		const options = {
			qos: [
				0,
				1,
				2
			][config["mqtt.qos"]] ?? 1,
			retain: config["mqtt.retain"]
		};
		function publish(record) {
			return orRejected(context, record, () => {
				const topic = topicOf(config["mqtt.topic"], record);
				const payload = record.value === null ? "" : bytesOf$1(record.value);
				return new Promise((resolve) => client.publish(topic, payload, options, (error) => resolve(error ?? void 0)));
			}) ?? Promise.resolve(void 0);
		}
		await answered(new Promise((resolve) => client.once("connect", resolve)));
		const window = Math.min(client.serverProperties?.receiveMaximum ?? IN_FLIGHT_DEFAULT, IN_FLIGHT_MAX);
		return {
			async put(records) {
				for (let start = 0; start < records.length; start += window) {
					const part = records.slice(start, start + window);
					const errors = await answered(Promise.all(part.map(publish)));
					for (const [index, record] of part.entries()) {
						const error = errors[index];
						if (error === void 0) continue;
						if (!isAboutMessage(error)) throw refusalOf(host, error);
						context.reject(record, new DataError(error.message));
					}
				}
			},
			close: () => client.endAsync(true)
		};
	}
});
function topicOf(template, record) {
	const topic = fillTemplate(template, record);
	if (template !== KEY && template.includes(KEY) && keyText(record).includes("/")) throw new DataError("The key contains a slash, so it is more than one level of an MQTT topic.");
	if (!isTopicName(topic) || topic.startsWith("$") && template.startsWith(KEY)) throw new DataError("The key gives no MQTT topic: it is empty, begins with $, or has a wildcard or control character.");
	return topic;
}
function isAboutMessage(error) {
	return "code" in error ? MESSAGE_CODES.includes(error.code) : error.message.includes("Maximum Packet Size");
}
function refusalOf(host, error) {
	if (!error.message.startsWith("Publish refused")) return mqttError(host, error);
	return /* @__PURE__ */ new Error(`${error.message}. Change mqtt.qos or mqtt.retain.`);
}
// packages/services/connectors/src/mqtt/mqtt-source.ts
const MESSAGES_MAX = 1e3;
const BYTES_MAX = 8388608;
const ACKNOWLEDGED_LATER = /* @__PURE__ */ new Error("the message is acknowledged after its commit");
const CONFIG$5 = {
	"mqtt.topics": field.list({
		doc: "Entries `filter=topic`, such as `sensors/+/heat=heat`. A message goes to the topic of the first filter that matches.",
		check(entries) {
			const routes = entries.map(routeOf);
			if (routes.length === 0 || !routes.every(({ filter }) => isFilter(filter))) return "Each entry must be an MQTT filter, = and a topic.";
			return routes.map(({ topic }) => checkTopic(topic)).find((problem) => problem !== void 0);
		}
	}),
	"mqtt.qos": field.int({
		default: 1,
		min: 0,
		max: 1,
		doc: "1: at least once. 0: messages can be lost."
	}),
	"mqtt.session.expiry.s": field.int({
		default: 86400,
		min: 0,
		doc: "Seconds for which the broker collects messages while no task runs. 0: no session. With 3.1.1 the broker sets the time."
	}),
	format: field.choice(["bytes", "json"], {
		default: "bytes",
		doc: "The payload. Transforms of fields need `json`."
	}),
	...MQTT_FIELDS
};
const mqttSource = defineSource({
	name: "MqttSource",
	version: "1",
	description: "Subscribes to MQTT topics, and acknowledges messages when their records are committed.",
	config: CONFIG$5,
	defaults: ({ format }) => ({
		"key.converter": "StringConverter",
		...format === "bytes" ? { "value.converter": "ByteArrayConverter" } : {}
	}),
	check: (config) => checkMqtt(config),
	async *poll(context) {
		const { config, signal } = context;
		const routes = config["mqtt.topics"].map(routeOf);
		const inbox = new Inbox(signal);
		const expiry = config["mqtt.session.expiry.s"];
		const client = await connectMqtt(config, {
			clientId: config["mqtt.client.id"] || `moldau-${context.connector}`,
			clean: expiry === 0,
			properties: {
				sessionExpiryInterval: expiry,
				receiveMaximum: MESSAGES_MAX
			}
		}, (error) => inbox.fail(error));
		try {
			const acknowledge = receive(client, inbox);
			client.once("connect", ({ sessionPresent }) => {
				client.subscribe([...new Set(routes.map(({ filter }) => filter))], subscription(config), (error, _, answer) => {
					if (!error) context.logger.info("mqtt_source.subscribed", { isSessionResumed: sessionPresent });
					else if (answer !== void 0) inbox.fail(/* @__PURE__ */ new Error(`The broker refused mqtt.topics (${error.message}). Check the user's permissions.`));
				});
			});
			const recordsOf = recordMaker$1(context, routes);
			for await (const packets of inbox) yield {
				records: packets.flatMap(recordsOf),
				onCommitted: () => acknowledge(packets)
			};
		} finally {
			await client.endAsync(true);
		}
	}
});
function subscription(config) {
	return {
		qos: config["mqtt.qos"] === 0 ? 0 : 1,
		rh: 1
	};
}
function receive(client, inbox) {
	let count = 0;
	let bytes = 0;
	let readOn;
	const readIfRoom = () => {
		if (count > MESSAGES_MAX || bytes > BYTES_MAX) return;
		const read = readOn;
		readOn = void 0;
		read?.();
	};
	client.handleMessage = (packet, done) => {
		inbox.add(packet);
		count++;
		bytes += packet.topic.length + packet.payload.length;
		readOn = () => done(packet.qos === 1 ? ACKNOWLEDGED_LATER : void 0);
		readIfRoom();
	};
	return (packets) => {
		const pubacks = packets.flatMap(({ qos, messageId = 0 }) => qos === 1 ? [
			64,
			2,
			messageId >> 8,
			messageId & 255
		] : []);
		if (client.stream.writable) client.stream.write(Buffer.from(pubacks));
		count -= packets.length;
		for (const { topic, payload } of packets) bytes -= topic.length + payload.length;
		readIfRoom();
	};
}
function recordMaker$1(context, routes) {
	let hasWarned = false;
	return ({ topic: key, payload, properties }) => {
		const route = routes.find(({ filter }) => matches$1({
			filter,
			topic: key
		}));
		if (route === void 0) {
			if (!hasWarned) context.logger.warn("mqtt_source.messages_of_old_subscription_dropped", { topic: key });
			hasWarned = true;
			return [];
		}
		const headers = Object.entries(properties?.userProperties ?? {}).flatMap(([name, values]) => [values].flat().map((value) => ({
			name,
			value
		})));
		const bytes = bytesOf$1(payload);
		const record = {
			topic: route.topic,
			key,
			headers
		};
		if (bytes.length === 0) return [{
			...record,
			value: null
		}];
		try {
			return [{
				...record,
				value: context.config.format === "json" ? parseJson(textOf(bytes)) : bytes
			}];
		} catch (error) {
			if (!(error instanceof DataError)) throw error;
			context.reject(bytes, error);
			return [];
		}
	};
}
function routeOf(entry) {
	const at = entry.lastIndexOf("=");
	return {
		filter: entry.slice(0, Math.max(at, 0)).trim(),
		topic: entry.slice(at + 1).trim()
	};
}
// packages/services/connectors/src/sql/times.ts
const MICROS_PER_DAY = 86400000000n;
const TIMESTAMP = /^(\d{4,6})-(\d\d)-(\d\d)(?:[ T](\d\d:\d\d:[\d.]+))?(?:Z|([+-]\d\d)(?::(\d\d))?)?( BC)?$/;
const TIME = /^(-?)(\d{2,3}):(\d\d):(\d\d)(?:\.(\d{1,9}))?$/;
function parseTimestamp(text) {
	const [, year, month, day, time = "00:00:00", hours = "0", minutes = "0", era] = TIMESTAMP.exec(text) ?? [];
	const date = /* @__PURE__ */ new Date(0);
	date.setUTCFullYear(era === void 0 ? Number(year) : 1 - Number(year), Number(month) - 1, Number(day));
	if (date.getUTCMonth() !== Number(month) - 1) throw new DataError(`${JSON.stringify(text)} is not a date.`);
	const offsetMinutes = Number(hours) * 60 + Number(minutes) * (hours.startsWith("-") ? -1 : 1);
	return BigInt(date.getTime() - offsetMinutes * 6e4) * 1000n + parseTime(time);
}
function parseTime(text) {
	const [, sign, hours, minutes, seconds, fraction = ""] = TIME.exec(text) ?? [];
	if (sign === void 0) throw new DataError(`${JSON.stringify(text)} is not a time.`);
	const whole = (Number(hours) * 60 + Number(minutes)) * 60 + Number(seconds);
	return BigInt(whole * 1e6 + Number(fraction.padEnd(6, "0").slice(0, 6))) * (sign === "" ? 1n : -1n);
}
function formatTimestamp(micros, { hasTime }) {
	const ofDay = (micros % MICROS_PER_DAY + MICROS_PER_DAY) % MICROS_PER_DAY;
	const date = new Date(Number((micros - ofDay) / 1000n));
	const year = date.getUTCFullYear();
	if (Number.isNaN(year)) throw new DataError(`${micros} microseconds since 1970 are not a date.`);
	return `${`${pad(year > 0 ? year : 1 - year, 4)}-${pad(date.getUTCMonth() + 1, 2)}-${pad(date.getUTCDate(), 2)}`}${hasTime ? ` ${formatTime(ofDay)}` : ""}${year > 0 ? "" : " BC"}`;
}
function formatTime(micros) {
	if (micros < 0n) return `-${formatTime(-micros)}`;
	const seconds = micros / 1000000n;
	return `${pad(seconds / 3600n, 2)}:${pad(seconds / 60n % 60n, 2)}:${pad(seconds % 60n, 2)}.${pad(micros % 1000000n, 6)}`;
}
function pad(value, digits) {
	return String(value).padStart(digits, "0");
}
// packages/services/connectors/src/sql/column-type.ts
const DECIMAL_MODE = field.choice(["precise", "string"], {
	doc: "`precise` gives a decimal column with a fixed scale the schema Decimal. `string` makes it text. Both are exact.",
	default: "precise"
});
const SCHEMAS = {
	decimal: {
		type: "string",
		name: "moldau.data.DecimalText"
	},
	json: {
		type: "string",
		name: "io.debezium.data.Json"
	},
	uuid: {
		type: "string",
		name: "io.debezium.data.Uuid"
	},
	date: {
		type: "int32",
		name: LOGICAL.date
	},
	time: {
		type: "int64",
		name: "io.debezium.time.MicroTime"
	},
	timestamp: {
		type: "int64",
		name: "io.debezium.time.MicroTimestamp"
	},
	zoned: {
		type: "string",
		name: "io.debezium.time.ZonedTimestamp"
	}
};
const NAMED = /* @__PURE__ */ new Map([
	[LOGICAL.decimal, { kind: "decimal" }],
	[SCHEMAS.decimal.name, { kind: "decimal" }],
	[SCHEMAS.json.name, { kind: "json" }],
	[SCHEMAS.uuid.name, { kind: "uuid" }],
	[SCHEMAS.zoned.name, { kind: "zoned" }],
	[LOGICAL.date, {
		kind: "date",
		unit: MICROS_PER_DAY
	}],
	["io.debezium.time.Date", {
		kind: "date",
		unit: MICROS_PER_DAY
	}],
	[LOGICAL.time, {
		kind: "time",
		unit: 1000n
	}],
	["io.debezium.time.Time", {
		kind: "time",
		unit: 1000n
	}],
	[SCHEMAS.time.name, {
		kind: "time",
		unit: 1n
	}],
	[LOGICAL.timestamp, {
		kind: "timestamp",
		unit: 1000n
	}],
	["io.debezium.time.Timestamp", {
		kind: "timestamp",
		unit: 1000n
	}],
	[SCHEMAS.timestamp.name, {
		kind: "timestamp",
		unit: 1n
	}]
]);
const INFINITY = {
	date: 2n ** 31n - 1n,
	timestamp: 2n ** 63n - 1n
};
function schemaOfColumn({ kind, scale }, decimals) {
	if (kind === "decimal" && scale !== void 0 && decimals === "precise") return {
		type: "bytes",
		name: LOGICAL.decimal,
		version: 1,
		parameters: { scale: String(scale) },
		optional: true
	};
	return isNamed(kind) ? {
		...SCHEMAS[kind],
		version: 1,
		optional: true
	} : {
		type: kind,
		optional: true
	};
}
function isNamed(kind) {
	return kind in SCHEMAS;
}
function valueOfCell({ kind }, cell) {
	if (cell === null) return null;
	switch (kind) {
		case "boolean": return cell === "t" || cell === 1n;
		case "int16":
		case "int32":
		case "float32":
		case "float64": return Number(cell);
		case "int64": return Number.isSafeInteger(Number(cell)) ? Number(cell) : BigInt(String(cell));
		case "bytes":
			if (typeof cell === "string") return Buffer.from(cell.slice(2), "hex");
			if (cell instanceof Uint8Array) return cell;
			throw new DataError("The column has a spatial or a vector type. Convert it to text in a query.");
		case "decimal":
		case "string":
		case "json":
		case "uuid": return String(cell);
		case "time": return wholeNumber(parseTime(String(cell)));
		case "zoned": return String(cell).replace(/^(\d{4}-\d\d-\d\d) ([\d:.]+)(\+00)?$/, "$1T$2Z");
		case "date":
		case "timestamp":
			if (cell === "infinity" || cell === "-infinity") return wholeNumber(INFINITY[kind] * (cell === "infinity" ? 1n : -1n));
			return wholeNumber(parseTimestamp(String(cell)) / (kind === "date" ? MICROS_PER_DAY : 1n));
		default: return unreachable(kind);
	}
}
function kindOfData({ value, schema }) {
	if (schema !== void 0) {
		const { type } = schema;
		if (type === "array" || type === "map" || type === "struct") return "json";
		return NAMED.get(schema.name)?.kind ?? (type === "int8" ? "int16" : type);
	}
	if (value === null) return void 0;
	if (typeof value === "object") return value instanceof Uint8Array ? "bytes" : "json";
	if (typeof value === "string") return "string";
	return typeof value === "boolean" ? "boolean" : "number";
}
function cellOfData({ value, schema }) {
	if (value === null || value instanceof Uint8Array) return value;
	if (typeof value === "object") return stringifyJson(value);
	const { kind, unit } = NAMED.get(schema?.name) ?? {};
	if (kind === "zoned" && typeof value === "string" && !value.endsWith("infinity")) return formatTimestamp(parseTimestamp(value), { hasTime: true });
	if (unit === void 0) return value;
	if (typeof value !== "bigint" && !Number.isInteger(value)) throw new DataError(`A ${kind} must be a whole number.`);
	const count = BigInt(value);
	if (kind === "time") return formatTime(count * unit);
	const infinity = kind === "date" ? INFINITY.date : INFINITY.timestamp;
	if (count === infinity || count === -infinity) return count > 0n ? "infinity" : "-infinity";
	return formatTimestamp(count * unit, { hasTime: kind === "timestamp" });
}
// packages/services/connectors/src/sql/server.ts
const CONNECT_TIMEOUT_MS = 1e4;
const group$1 = "Connection";
const SERVER_FIELDS = {
	password: field.password({
		doc: "Password of the user.",
		default: "",
		group: group$1
	}),
	sslMode: field.choice([
		"disable",
		"require",
		"verify-ca",
		"verify-full"
	], {
		doc: "`require` encrypts with TLS. `verify-ca` also checks who signed the server's certificate, and `verify-full` also its name.",
		default: "disable",
		group: group$1
	}),
	queryTimeoutMs: field.int({
		doc: "Time after which a server that does not answer counts as lost, in ms.",
		default: 3e5,
		min: 1,
		group: group$1
	})
};
function checkSslMode(config, sslMode) {
	if (sslMode !== "require" || tlsOptions(config).ca === void 0) return checkTls(config, sslMode !== "disable");
	return { "ssl.truststore.certificates": "The mode `require` checks no certificate. Use verify-ca or verify-full." };
}
function tlsOf(config, sslMode) {
	return {
		sslMode,
		tls: {
			...tlsOptions(config),
			rejectUnauthorized: sslMode !== "require"
		}
	};
}
function isNetworkError(error) {
	return "code" in error && /^E(?!RR?_)[A-Z_]+$/.test(String(error.code));
}
// packages/services/connectors/src/sql/until-stopped.ts
async function* untilStopped(signal, loop) {
	const connections = [];
	const closeAll = () => {
		for (const connection of connections.splice(0)) connection.close();
	};
	signal.addEventListener("abort", closeAll);
	try {
		yield* loop((connection) => {
			connections.push(connection);
			signal.throwIfAborted();
			return connection;
		});
	} catch (error) {
		if (!signal.aborted) throw error;
	} finally {
		signal.removeEventListener("abort", closeAll);
		closeAll();
	}
}
// packages/services/connectors/src/postgres-cdc/position.ts
const LSN = /^([\dA-F]{1,8})\/([\dA-F]{1,8})$/i;
function offsetOf({ system, position, cursor }) {
	return {
		...system !== void 0 && { system },
		lsn: formatLsn(position.lsn),
		changes: position.changes,
		...cursor !== void 0 && {
			snapshot_table: cursor.table,
			snapshot_key: cursor.key ?? null
		}
	};
}
function progressOf(offset) {
	const problem = checkOffset(offset);
	if (problem !== void 0) throw new Error(`The stored offset is invalid. ${problem}`);
	const { system, lsn, changes = 0, snapshot_table: table, snapshot_key: key } = offset;
	return {
		system: system === void 0 ? void 0 : String(system),
		position: {
			lsn: parseLsn(String(lsn)),
			changes: Number(changes)
		},
		cursor: table === void 0 ? void 0 : {
			table: Number(table),
			key: typeof key === "string" ? key : void 0
		}
	};
}
function checkOffset({ lsn, changes = 0, snapshot_table: table = 0 }) {
	if (!LSN.test(String(lsn))) return "`lsn` must be a place in the WAL, such as \"0/16B3748\".";
	return [changes, table].every((count) => Number.isSafeInteger(count) && Number(count) >= 0) ? void 0 : "`changes` and `snapshot_table` must be whole numbers from 0.";
}
function parseLsn(text) {
	const [, high, low] = LSN.exec(text) ?? [];
	return BigInt(`0x${high}`) << 32n | BigInt(`0x${low}`);
}
function formatLsn(lsn) {
	return `${(lsn >> 32n).toString(16)}/${BigInt.asUintN(32, lsn).toString(16)}`.toUpperCase();
}
// packages/services/connectors/src/postgres-cdc/unwrap.ts
const PLACEHOLDER = field.string({
	doc: "Text that stands for a large value that an update did not change, and that PostgreSQL did not send.",
	default: "__debezium_unavailable_value",
	importance: "low",
	check: (text) => text === "" ? "It must not be empty." : void 0
});
const extractNewRecordState = defineTransform({
	name: "io.debezium.transforms.ExtractNewRecordState",
	aliases: ["ExtractNewRecordState"],
	version: "1",
	description: "Replaces a change event with its row. It drops truncate events, and the fields whose value is unavailable.",
	config: {
		"delete.tombstone.handling.mode": field.choice([
			"tombstone",
			"drop",
			"rewrite",
			"rewrite-with-tombstone"
		], {
			doc: "What a delete becomes: a tombstone, nothing, or the old row with `__deleted` set to `true`, without or with its tombstone.",
			default: "tombstone"
		}),
		"add.fields": field.list({
			doc: "Fields of the envelope to add to the row: `op` becomes `__op`, `table` `__table`, and `source.ts_ms` `__source_ts_ms`.",
			default: []
		}),
		"unavailable.value.placeholder": PLACEHOLDER
	},
	create(config) {
		const mode = config["delete.tombstone.handling.mode"];
		const isUnavailable = matcherOf$1(config["unavailable.value.placeholder"]);
		return (record) => {
			if (record.value === null) return mode.endsWith("tombstone") ? record : null;
			const envelope = {
				value: record.value,
				schema: record.valueSchema
			};
			const op = child(envelope, "op")?.value;
			if (typeof op !== "string" || child(envelope, "source") === void 0) return record;
			if (op === "t" || op === "d" && mode === "drop") return null;
			if (op === "d" && mode === "tombstone") return {
				...record,
				value: null,
				valueSchema: void 0
			};
			const row = child(envelope, op === "d" ? "before" : "after");
			if (row === void 0 || !isStruct(row.value)) throw new DataError(`The change event "${op}" has no row.`);
			const added = config["add.fields"].map((path) => ({
				name: `__${path.replace(".", "_")}`,
				...fact(envelope, path)
			}));
			if (mode.startsWith("rewrite")) added.push({
				name: "__deleted",
				value: String(op === "d"),
				schema: { type: "string" }
			});
			const kept = Object.entries(row.value).filter(([, value]) => !isUnavailable(value));
			const value = Object.fromEntries([...kept, ...added.map(({ name, value }) => [name, value])]);
			if (row.schema?.type !== "struct") return {
				...record,
				value,
				valueSchema: void 0
			};
			const fields = [...row.schema.fields.filter(({ name }) => Object.hasOwn(value, name)), ...added.flatMap(({ name, schema }) => schema === void 0 ? [] : [{
				name,
				schema
			}])];
			const isSame = added.length === 0 && fields.length === row.schema.fields.length;
			return {
				...record,
				value,
				valueSchema: isSame ? row.schema : {
					...row.schema,
					fields
				}
			};
		};
	}
});
function fact(envelope, path) {
	const source = child(envelope, "source");
	const found = child(envelope, path) ?? (source && child(source, path.replace(/^source\./, "")));
	if (found === void 0) throw new DataError(`The change event has no field ${JSON.stringify(path)}.`);
	return found;
}
function child({ value, schema }, name) {
	const own = isStruct(value) ? fieldOf(value, name) : void 0;
	if (own === void 0) return void 0;
	return {
		value: own,
		schema: schema?.type === "struct" ? schema.fields.find((each) => each.name === name)?.schema : void 0
	};
}
function matcherOf$1(placeholder) {
	const bytes = Buffer.from(placeholder);
	const base64 = bytes.toString("base64");
	return (value) => value === placeholder || value === base64 || value instanceof Uint8Array && bytes.equals(value);
}
// packages/services/connectors/src/postgres-cdc/source.ts
const VERSION = "1";
const group = "Connection";
const CONFIG$4 = {
	"database.hostname": field.string({
		doc: "Name or address of the server.",
		group,
		check: matches(/^[\w.:-]+$/, "a host")
	}),
	"database.port": field.int({
		doc: "Port of the server.",
		default: 5432,
		min: 1,
		max: 65535,
		group
	}),
	"database.user": field.string({
		doc: "A user with the attribute REPLICATION.",
		group,
		check: matches(/./, "a name")
	}),
	"database.password": SERVER_FIELDS.password,
	"database.dbname": field.string({
		doc: "The database to capture.",
		group,
		check: matches(/./, "a name")
	}),
	"database.sslmode": SERVER_FIELDS.sslMode,
	...TLS_FIELDS,
	"database.query.timeout.ms": SERVER_FIELDS.queryTimeoutMs,
	"topic.prefix": field.string({
		doc: "Topics are named `PREFIX.SCHEMA.TABLE`. The offset is stored under this name.",
		check: matches(/^[\w.-]{1,100}$/, "up to 100 letters, digits, dots, hyphens and underscores")
	}),
	"slot.name": field.string({
		doc: "The replication slot. Each connector needs its own.",
		default: "debezium",
		importance: "high",
		check: matches(/^[a-z\d_]{1,63}$/, "up to 63 small letters, digits and underscores")
	}),
	"publication.name": field.string({
		doc: "The publication that is streamed.",
		default: "dbz_publication"
	}),
	"publication.autocreate.mode": field.choice([
		"filtered",
		"all_tables",
		"disabled"
	], {
		doc: "`filtered` creates the publication for the captured tables, and adds new ones at each start. `all_tables` needs a superuser.",
		default: "filtered"
	}),
	"schema.include.list": patterns("Schemas to capture. Default: all."),
	"schema.exclude.list": patterns("Schemas to leave out."),
	"table.include.list": patterns("Tables to capture, as `SCHEMA.TABLE`. Default: all."),
	"table.exclude.list": patterns("Tables to leave out, as `SCHEMA.TABLE`."),
	"column.include.list": patterns("Columns that values have, as `SCHEMA.TABLE.COLUMN`. Default: all."),
	"column.exclude.list": patterns("Columns to leave out of values, as `SCHEMA.TABLE.COLUMN`."),
	"snapshot.mode": field.choice(["initial", "no_data"], {
		doc: "Whether a connector without an offset first reads the rows that exist.",
		default: "initial"
	}),
	"skipped.operations": field.list({
		doc: "Events to leave out: `c`, `u`, `d`, `t` (truncate), or `none`.",
		default: ["t"],
		check: (ops) => ops.every((op) => /^([cudt]|none)$/.test(op)) ? void 0 : "Write c, u, d, t or none."
	}),
	"tombstones.on.delete": field.boolean({
		doc: "Whether a tombstone follows each delete event.",
		default: true
	}),
	"decimal.handling.mode": DECIMAL_MODE,
	"unavailable.value.placeholder": PLACEHOLDER,
	"heartbeat.interval.ms": field.int({
		doc: "Time without captured changes after which the offset and the slot advance anyway, in ms.",
		default: 1e4,
		min: 1
	}),
	"max.batch.size": field.int({
		doc: "Most changes or rows in a batch.",
		default: 2048,
		min: 1,
		max: 1e5
	})
};
const postgresCdcSource = defineSource({
	name: "PostgresCdcSource",
	aliases: ["io.debezium.connector.postgresql.PostgresConnector", "PostgresConnector"],
	version: VERSION,
	description: "Reads the rows of PostgreSQL tables, and then each change of them from the write-ahead log.",
	config: CONFIG$4,
	check: (config) => checkSslMode(config, config["database.sslmode"]),
	isExactlyOnce: () => true,
	checkOffset({ partition: { server }, offset }) {
		if (typeof server !== "string") return "The partition needs `server`, which is the topic.prefix.";
		return offset === null ? void 0 : checkOffset(offset);
	},
	poll: (context) => untilStopped(context.signal, async function* (own) {
		const { capture } = await import("./capture.js");
		yield* capture(context, rulesOf$1(context.config), own);
	})
});
function rulesOf$1(config) {
	const isSchemaWanted = filterOf(config, "schema");
	const isTableWanted = filterOf(config, "table");
	return {
		server: serverOf(config),
		slot: config["slot.name"],
		publication: {
			name: config["publication.name"],
			mode: config["publication.autocreate.mode"]
		},
		hasSnapshot: config["snapshot.mode"] === "initial",
		skipped: config["skipped.operations"],
		batchChangesMax: config["max.batch.size"],
		heartbeatMs: config["heartbeat.interval.ms"],
		isCaptured: ({ schema = "", name }) => isSchemaWanted(schema) && isTableWanted(`${schema}.${name}`),
		topicPrefix: config["topic.prefix"],
		database: config["database.dbname"],
		version: VERSION,
		decimals: config["decimal.handling.mode"],
		hasTombstones: config["tombstones.on.delete"],
		placeholder: config["unavailable.value.placeholder"],
		isColumnWanted: filterOf(config, "column")
	};
}
function serverOf(config) {
	return {
		host: config["database.hostname"],
		port: config["database.port"],
		database: config["database.dbname"],
		user: config["database.user"],
		password: config["database.password"],
		...tlsOf(config, config["database.sslmode"]),
		queryTimeoutMs: config["database.query.timeout.ms"]
	};
}
function filterOf(config, level) {
	const included = config[`${level}.include.list`].map(matcherOf);
	const excluded = config[`${level}.exclude.list`].map(matcherOf);
	return (name) => (included.length === 0 || included.some((each) => each(name))) && !excluded.some((each) => each(name));
}
function matcherOf(pattern) {
	const compiled = compilePattern(`(?is)${pattern}`);
	return (name) => compiled.matches(name);
}
function patterns(doc) {
	return field.list({
		doc: `${doc} Each is a regular expression (RE2) for the whole name, in any case.`,
		default: [],
		check(list) {
			try {
				list.forEach(matcherOf);
				return;
			} catch (error) {
				if (!(error instanceof DataError)) throw error;
				return error.message;
			}
		}
	});
}
function matches(pattern, what) {
	return (text) => pattern.test(text) ? void 0 : `Write ${what}.`;
}
// packages/services/connectors/src/redis/redis-connection.ts
const ANSWER_MS_MAX = 3e4;
const PASSING = /^(LOADING|BUSY|TRYAGAIN|MASTERDOWN|READONLY|NOREPLICAS|OOM|MISCONF|UNBLOCKED|ERR max number)/;
const ADVICE = [
	[/^(NOAUTH|WRONGPASS|ERR AUTH)/, "Check redis.username and redis.password."],
	[/^NOPERM/, "Allow the user this command and key."],
	[/^WRONGTYPE/, "The key is no stream: name another one."],
	[/^(MOVED|ASK|CROSSSLOT|CLUSTERDOWN)/, "The connector does not support Redis Cluster."]
];
const REDIS_FIELDS = {
	"redis.url": field.string({
		doc: "The server and the number of the database, such as `rediss://host:6379/0`.",
		check: (text) => checkUrl("rediss", "redis")(text) ?? (/^(\/\d*)?$/.test(new URL(text).pathname) ? void 0 : "The path must be the number of a database.")
	}),
	"redis.username": field.string({
		default: "",
		doc: "The user."
	}),
	"redis.password": field.password({
		default: "",
		doc: "The password."
	}),
	...TLS_FIELDS
};
function checkRedis(config) {
	return checkTls(config, new URL(config["redis.url"]).protocol === "rediss:");
}
async function connectRedis(config, signal) {
	const { createClient, ErrorReply, RESP_TYPES } = await import("@redis/client");
	const { "redis.url": url, "redis.username": username, "redis.password": password } = config;
	const { host, hostname, protocol } = new URL(url);
	const name = isIpAddress(hostname.replace(/^\[|\]$/g, "")) ? {} : { servername: hostname };
	const client = createClient({
		url,
		...username === "" ? {} : { username },
		...password === "" ? {} : { password },
		socket: {
			reconnectStrategy: false,
			...protocol === "rediss:" && {
				tls: true,
				...name,
				...tlsOptions(config)
			}
		},
		RESP: 2,
		disableOfflineQueue: true,
		disableClientInfo: true
	});
	let lost;
	client.on("error", (error) => {
		lost ??= error;
	});
	const close = () => {
		if (client.isOpen) client.destroy();
	};
	const refusalOf = ({ message }) => {
		const what = `Redis at ${host} answered: ${printable(message.replace(/, with args.*/s, ""))}`;
		if (PASSING.test(message)) return new RetriableError(what);
		return /* @__PURE__ */ new Error(`${what} (${ADVICE.find(([start]) => start.test(message))?.[1] ?? "Check redis.url."})`);
	};
	async function answered(work) {
		try {
			return await within(work, ANSWER_MS_MAX, signal);
		} catch (error) {
			const failure = error instanceof ErrorReply ? refusalOf(error) : connectionError(host, lost ?? error);
			close();
			throw failure;
		}
	}
	await answered(client.connect());
	const options = { typeMapping: { [RESP_TYPES.BLOB_STRING]: Buffer } };
	return {
		send: (commands) => answered(Promise.all(commands.map((command) => client.sendCommand(command, options)))),
		failureOf: (reply) => reply instanceof ErrorReply ? refusalOf(reply) : void 0,
		close
	};
}
// packages/services/connectors/src/redis/redis-sink.ts
const PIPELINE_MAX = 1e3;
const CONFIG$3 = {
	"redis.stream": field.string({
		default: `\${topic}`,
		doc: `The key of the stream, with the placeholders \`\${topic}\`, \`\${partition}\` and \`\${key}\`.`,
		check: checkTemplate
	}),
	"key.field": field.string({
		default: "",
		doc: "The field that gets the key. Default: the key is left out."
	}),
	"value.field": field.string({
		default: "",
		doc: "The field that gets the whole value. Default: the fields of the value become those of the entry."
	}),
	"stream.length.max": field.long({
		default: 0,
		min: 0,
		doc: "Redis trims a stream to about this number of entries. 0: no limit."
	}),
	...REDIS_FIELDS
};
const redisSink = defineSink({
	name: "RedisStreamSink",
	version: "1",
	description: "Appends records to Redis streams.",
	config: CONFIG$3,
	defaults: (config) => ({
		"key.converter": "ByteArrayConverter",
		...config["value.field"] === "" ? {} : { "value.converter": "ByteArrayConverter" }
	}),
	check: (config) => checkRedis(config),
	async open(context) {
		const redis = await connectRedis(context.config, context.signal);
		return {
			async put(records) {
				const commands = records.flatMap((record) => orRejected(context, record, () => commandsOf(record, context.config)) ?? []);
				while (commands.length > 0) await redis.send(commands.splice(0, PIPELINE_MAX));
			},
			close: async () => redis.close()
		};
	}
});
function commandsOf(record, config) {
	const { "key.field": keyField, "value.field": valueField, "stream.length.max": lengthMax } = config;
	const fields = [...keyField === "" ? [] : [[keyField, record.key ?? null]], ...fieldsOf$1(record.value, valueField)].filter(([, value]) => value !== null);
	if (fields.length === 0) {
		if (record.value === null) return [];
		throw new DataError("The value has no field, and an entry of a stream needs one.");
	}
	const trim = lengthMax === 0 ? [] : [
		"MAXLEN",
		"~",
		String(lengthMax)
	];
	return [[
		"XADD",
		fillTemplate(config["redis.stream"], record),
		...trim,
		"*",
		...fields.flatMap((pair) => pair.map(bytesOf$1))
	]];
}
function fieldsOf$1(value, valueField) {
	if (valueField !== "" || value === null) return [[valueField, value]];
	if (isMap(value)) return [...value];
	if (isStruct(value)) return Object.entries(value);
	throw new DataError("The value is no object with fields. Set value.field to write it into one field.");
}
// packages/services/connectors/src/redis/stream-position.ts
const ID = /^\d{1,20}-\d{1,20}$/;
const START = {
	id: "0-0",
	count: null
};
function positionOf({ id, count = null }) {
	return typeof id === "string" && ID.test(id) && (count === null || typeof count === "number") ? {
		id,
		count
	} : void 0;
}
function isAfter(id, other) {
	const value = (text) => text.split("-").reduce((sum, part) => (sum << 64n) + BigInt(part), 0n);
	return value(id) > value(other);
}
function advance(from, { ids, isAll }, { length, firstId, addedCount }) {
	const id = ids.at(-1) ?? from.id;
	const isAllUnread = firstId !== void 0 && isAfter(firstId, from.id);
	const unreadCount = isAll ? ids.length : isAllUnread ? length : void 0;
	const before = addedCount === void 0 || unreadCount === void 0 ? from.count : addedCount - unreadCount;
	return {
		position: {
			id,
			count: before === null ? null : before + ids.length
		},
		missingCount: before === null || from.count === null ? 0 : Math.max(before - from.count, 0)
	};
}
// packages/services/connectors/src/redis/redis-source.ts
const BLOCK_MS = 5e3;
const CONFIG$2 = {
	"redis.streams": field.list({
		doc: "The keys of the streams. The tasks divide them.",
		check: (keys) => keys.length > 0 && new Set(keys).size === keys.length ? void 0 : "Name each stream once."
	}),
	topic: field.string({
		doc: "The topic of the records.",
		check: checkTopic
	}),
	"key.field": field.string({
		default: "",
		doc: "The field whose text is the key. Default: the key of the stream."
	}),
	"value.field": field.string({
		default: "",
		doc: "The field whose bytes are the value. Default: an object with all fields as text."
	}),
	"batch.size": field.int({
		default: 500,
		min: 1,
		max: 1e5,
		doc: "Most entries of one read."
	}),
	"on.gap": ON_GAP,
	...REDIS_FIELDS
};
const redisSource = defineSource({
	name: "RedisStreamSource",
	version: "1",
	description: "Reads the entries of Redis streams, each exactly once.",
	config: CONFIG$2,
	defaults: (config) => ({
		"key.converter": "StringConverter",
		...config["value.field"] === "" ? {} : { "value.converter": "ByteArrayConverter" }
	}),
	check: (config) => checkRedis(config),
	tasksMax: (config) => config["redis.streams"].length,
	isExactlyOnce: () => true,
	checkOffset: ({ partition, offset }) => typeof partition["stream"] === "string" && (offset === null || positionOf(offset) !== void 0) ? void 0 : "The partition must be like {\"stream\":\"orders\"}, and the offset like {\"id\":\"1700000000000-0\"}.",
	async *poll(context) {
		const { config, signal, taskId, taskCount } = context;
		const streams = config["redis.streams"].filter((_, index) => index % taskCount === taskId);
		const positions = new Map(streams.map((stream) => [stream, positionOf(context.offset({ stream }) ?? {}) ?? START]));
		let redis;
		try {
			redis = await connectRedis(config, signal);
			for (let due = streams; !signal.aborted; due = await streamsWithNews(redis, positions)) for (const stream of due) {
				const read = await readStream(context, redis, stream, positions.get(stream) ?? START);
				if (read === void 0) continue;
				positions.set(stream, read.position);
				yield {
					records: read.records,
					offsets: [{
						partition: { stream },
						offset: { ...read.position }
					}]
				};
			}
		} catch (error) {
			if (!signal.aborted) throw error;
		} finally {
			redis?.close();
		}
	}
});
async function streamsWithNews(redis, positions) {
	const after = [...positions.keys(), ...Array.from(positions.values(), ({ id }) => id)];
	const [reply] = await redis.send([[
		"XREAD",
		"COUNT",
		"1",
		"BLOCK",
		`${BLOCK_MS}`,
		"STREAMS",
		...after
	]]);
	return reply?.map(([stream]) => stream.toString()) ?? [...positions.keys()];
}
async function readStream(context, redis, stream, from) {
	const countMax = context.config["batch.size"];
	const commands = [
		["MULTI"],
		[
			"XREAD",
			"COUNT",
			`${countMax}`,
			"STREAMS",
			stream,
			from.id
		],
		[
			"XINFO",
			"STREAM",
			stream
		],
		["EXEC"]
	];
	const [, , , [reply, info]] = await redis.send(commands);
	if (info instanceof Error && info.message === "ERR no such key") return void 0;
	const failure = redis.failureOf(reply) ?? redis.failureOf(info);
	if (failure !== void 0) throw failure;
	const facts = factsOf(info);
	if (isAfter(from.id, facts.lastId)) {
		reportGap(context, `The stream ${stream} ends before the entry ${from.id}: it was replaced, or lost its end.`);
		return {
			records: [],
			position: START
		};
	}
	const entries = reply?.[0]?.[1] ?? [];
	const ids = entries.map(([id]) => id.toString());
	const { position, missingCount } = advance(from, {
		ids,
		isAll: ids.length < countMax
	}, facts);
	if (missingCount > 0) reportGap(context, `The stream ${stream} has lost ${missingCount} entries that were not read.`);
	if (position.id === from.id && position.count === from.count) return void 0;
	return {
		records: entries.flatMap((entry) => recordsOf$1(context, stream, entry)),
		position
	};
}
function factsOf(info) {
	const facts = new Map(pairsOf(info).map(([name, value]) => [String(name), value]));
	const [first, added] = [facts.get("first-entry"), facts.get("entries-added")];
	return {
		length: Number(facts.get("length")),
		firstId: Array.isArray(first) ? String(first[0]) : void 0,
		lastId: String(facts.get("last-generated-id")),
		addedCount: added === void 0 ? void 0 : Number(added)
	};
}
function recordsOf$1(context, stream, [id, flat]) {
	const { topic, "key.field": keyField, "value.field": valueField } = context.config;
	const pairs = pairsOf(flat);
	const named = (name) => {
		const bytes = pairs.findLast(([own]) => own.toString() === name)?.[1];
		if (bytes === void 0) throw new DataError(`It has no field ${name}.`);
		return bytes;
	};
	const headers = [{
		name: "redis.stream",
		value: stream
	}, {
		name: "redis.id",
		value: id.toString()
	}];
	try {
		return [{
			topic,
			key: keyField === "" ? stream : textOf(named(keyField)),
			value: valueField === "" ? Object.fromEntries(pairs.map((pair) => pair.map(textOf))) : named(valueField),
			headers
		}];
	} catch (error) {
		if (!(error instanceof DataError)) throw error;
		const reason = new DataError(`The entry ${id} of the stream ${stream} cannot be read. ${error.message}`);
		context.reject(stringifyJson({
			stream,
			id: id.toString(),
			fields: pairs
		}), reason);
		return [];
	}
}
function pairsOf(flat) {
	return flat.flatMap((name, index) => {
		const value = flat[index + 1];
		return index % 2 === 0 && value !== void 0 ? [[name, value]] : [];
	});
}
// packages/services/connectors/src/s3/bucket.ts
var Bucket = class Bucket {
	#library;
	#client;
	#options;
	static async open(options) {
		return new Bucket(await import("@bradenmacdonald/s3-lite-client"), options);
	}
	constructor(library, options) {
		const { url: endPoint, name: bucket, isPathStyle: pathStyle, region, accessKey, secretKey, sessionToken } = options;
		this.#library = library;
		this.#client = new library.S3Client({
			endPoint,
			bucket,
			pathStyle,
			region,
			accessKey,
			secretKey,
			sessionToken
		});
		this.#options = options;
	}
	async create(name, payload, headers) {
		const checksum = createHash("md5").update(payload).digest("base64");
		const all = new Headers({
			...headers,
			"content-md5": checksum,
			"if-none-match": "*"
		});
		await this.#call(this.#client.makeRequest({
			method: "PUT",
			objectName: name,
			headers: all,
			payload
		}));
	}
	async metadata(name) {
		return (await this.#call(this.#client.statObject(name))).metadata;
	}
	async *names(prefix) {
		const objects = this.#client.listObjects({ prefix });
		for (let next = await this.#call(objects.next()); !next.done; next = await this.#call(objects.next())) yield next.value.key;
	}
	async #call(request) {
		const { url, name, timeoutMs } = this.#options;
		try {
			return await within(request, timeoutMs);
		} catch (error) {
			if (!(error instanceof this.#library.S3Errors.ServerError)) throw connectionError(new URL(url).host, error);
			const { statusCode: status, code } = error;
			const what = `S3 answered ${status} ${printable(code).slice(0, 60)} for the bucket ${name}.`;
			if (status === 409 || status === 412) throw new RetriableError(`${what} Another upload took the name first.`);
			if (status >= 500 && status !== 501 || status === 408 || status === 429 || code === "RequestTimeout") throw new RetriableError(what);
			throw new Error(`${what} ${adviceFor(status)}`);
		}
	}
};
function adviceFor(status) {
	if (status === 404) return "Create the bucket, or correct s3.bucket.name.";
	if (status === 501) return "The store must accept uploads with If-None-Match.";
	return status === 401 || status === 403 ? "Check the credentials, and that they allow s3:PutObject, s3:GetObject and s3:ListBucket." : "Check s3.region, store.url and the credentials.";
}
// packages/services/connectors/src/s3/object-format.ts
function jsonLines(form, isCompressed) {
	return {
		row(record) {
			const data = recordJson(record, form);
			return data === void 0 ? void 0 : {
				data,
				bytes: Buffer.byteLength(data) + 1,
				layout: ""
			};
		},
		async content(lines) {
			const bytes = Buffer.from(`${lines.join("\n")}\n`);
			return isCompressed ? {
				bytes: await promisify(gzip)(bytes),
				extension: "json.gz",
				type: "application/gzip"
			} : {
				bytes,
				extension: "json",
				type: "application/x-ndjson"
			};
		}
	};
}
// packages/services/connectors/src/s3/parquet-columns.ts
const DECIMAL_DIGITS_MAX = 38;
const VALUE_BYTES = 8;
function columnOf(name, schema) {
	const { element, children = [], cell } = logicalShape(schema) ?? shapeOf(schema);
	return {
		elements: [{
			...element,
			name,
			repetition_type: schema.optional ? "OPTIONAL" : "REQUIRED"
		}, ...children],
		cell(given, size) {
			const value = given ?? (schema.optional ? null : schema.default ?? null);
			size.bytes += VALUE_BYTES;
			if (value === null && schema.optional) return null;
			const made = value === null ? void 0 : cell(value, size);
			if (made === void 0) throw new DataError(`The value of ${name} does not fit its schema (${schema.type}).`);
			return made;
		}
	};
}
function shapeOf(schema) {
	switch (schema.type) {
		case "boolean": return {
			element: { type: "BOOLEAN" },
			cell: (value) => typeof value === "boolean" ? value : void 0
		};
		case "int8": return integer({
			type: "INT32",
			converted_type: "INT_8"
		}, 8);
		case "int16": return integer({
			type: "INT32",
			converted_type: "INT_16"
		}, 16);
		case "int32": return integer({ type: "INT32" }, 32);
		case "int64": return integer({ type: "INT64" }, 64);
		case "float32":
		case "float64": return {
			element: { type: schema.type === "float32" ? "FLOAT" : "DOUBLE" },
			cell: (value) => typeof value === "number" || typeof value === "bigint" ? Number(value) : void 0
		};
		case "string": return {
			element: {
				type: "BYTE_ARRAY",
				converted_type: "UTF8"
			},
			cell: (value, size) => typeof value === "string" ? counted(value, size) : void 0
		};
		case "bytes": return {
			element: { type: "BYTE_ARRAY" },
			cell: (value, size) => value instanceof Uint8Array ? counted(new Uint8Array(value), size) : void 0
		};
		case "array": {
			const item = columnOf("element", schema.items);
			return {
				element: {
					converted_type: "LIST",
					num_children: 1
				},
				children: [{
					name: "list",
					repetition_type: "REPEATED",
					num_children: 1
				}, ...item.elements],
				cell: (value, size) => isList(value) ? value.map((each) => item.cell(each, size)) : void 0
			};
		}
		case "map": {
			const keys = columnOf("key", {
				...schema.keys,
				optional: false
			});
			const values = columnOf("value", schema.values);
			return {
				element: {
					converted_type: "MAP",
					num_children: 1
				},
				children: [
					{
						name: "key_value",
						repetition_type: "REPEATED",
						num_children: 2
					},
					...keys.elements,
					...values.elements
				],
				cell: (map, size) => isMap(map) ? Array.from(map, ([key, value]) => ({
					key: keys.cell(key, size),
					value: values.cell(value, size)
				})) : void 0
			};
		}
		case "struct": {
			if (schema.fields.length === 0) throw new DataError("Parquet has no struct without fields.");
			const fields = schema.fields.map(({ name, schema: own }) => ({
				name,
				column: columnOf(name, own)
			}));
			return {
				element: { num_children: fields.length },
				children: fields.flatMap(({ column }) => column.elements),
				cell: (value, size) => isStruct(value) ? Object.fromEntries(fields.map(({ name, column }) => [name, column.cell(fieldOf(value, name), size)])) : void 0
			};
		}
		default: return unreachable(schema);
	}
}
function logicalShape({ name, parameters }) {
	if (name === LOGICAL.date) return integer({
		type: "INT32",
		converted_type: "DATE"
	}, 32);
	if (name === LOGICAL.time) return integer({
		type: "INT32",
		converted_type: "TIME_MILLIS"
	}, 32);
	if (name === LOGICAL.timestamp) return integer({
		type: "INT64",
		converted_type: "TIMESTAMP_MILLIS"
	}, 64);
	return name === LOGICAL.decimal ? decimal(Number(parameters?.["scale"])) : void 0;
}
function integer(element, bits) {
	const bound = 2 ** (bits - 1);
	return {
		element,
		cell(value) {
			if (!(typeof value === "bigint" || typeof value === "number" && Number.isInteger(value)) || value < -bound || value >= bound) return void 0;
			return bits === 64 ? BigInt(value) : Number(value);
		}
	};
}
function decimal(scale) {
	if (!Number.isInteger(scale) || scale < 0 || scale > DECIMAL_DIGITS_MAX) throw new DataError(`The scale of a decimal in Parquet is 0 to ${DECIMAL_DIGITS_MAX}.`);
	const precision = DECIMAL_DIGITS_MAX;
	return {
		element: {
			type: "FIXED_LEN_BYTE_ARRAY",
			type_length: 16,
			converted_type: "DECIMAL",
			precision,
			scale
		},
		cell(value) {
			const [, whole, fraction = ""] = typeof value === "string" && /^(-?\d+)(?:\.(\d+))?$/.exec(value) || [];
			if (whole === void 0 || fraction.length > scale) return void 0;
			return whole.replace(/^-?0*/, "").length + scale > precision ? void 0 : BigInt(whole + fraction.padEnd(scale, "0"));
		}
	};
}
function counted(value, size) {
	size.bytes += Buffer.byteLength(value);
	return value;
}
// packages/services/connectors/src/s3/parquet.ts
const JSON_TEXT = { type: "string" };
const GROUP_ROWS_MAX = 2e4;
async function parquet(compression) {
	const { parquetWriteBuffer } = await import("hyparquet-writer");
	const tables = /* @__PURE__ */ new WeakMap();
	let latest;
	const tableFor = (schema) => {
		const table = tables.get(schema) ?? tableOf(schema);
		if (table.layout !== latest?.layout) latest = table;
		tables.set(schema, latest);
		return latest;
	};
	return {
		row({ value, valueSchema }) {
			if (value === null) return void 0;
			const table = tableFor(valueSchema ?? JSON_TEXT);
			const struct = valueSchema?.type === "struct" ? value : { value: valueSchema === void 0 ? stringifyJson(value) : value };
			if (!isStruct(struct)) throw new DataError("The value is no struct, as its schema says.");
			const size = { bytes: 0 };
			return {
				data: {
					table,
					cells: table.columns.map(({ name, column }) => column.cell(fieldOf(struct, name), size))
				},
				bytes: size.bytes,
				layout: table.layout
			};
		},
		async content(rows) {
			const { columns } = present(rows[0], "the first row of an object").table;
			const buffer = parquetWriteBuffer({
				schema: [{
					name: "root",
					num_children: columns.length
				}, ...columns.flatMap(({ column }) => column.elements)],
				columnData: columns.map(({ name }, index) => ({
					name,
					data: rows.map(({ cells }) => cells[index])
				})),
				codec: {
					none: "UNCOMPRESSED",
					gzip: "GZIP",
					snappy: "SNAPPY"
				}[compression],
				compressors: { GZIP: (bytes) => gzipSync(bytes) },
				rowGroupSize: GROUP_ROWS_MAX
			});
			return {
				bytes: new Uint8Array(buffer),
				extension: "parquet",
				type: "application/vnd.apache.parquet"
			};
		}
	};
}
function tableOf(schema) {
	const fields = schema.type === "struct" ? schema.fields : [{
		name: "value",
		schema
	}];
	if (fields.length === 0) throw new DataError("Parquet has no struct without fields.");
	const columns = fields.map((each) => ({
		name: each.name,
		column: columnOf(each.name, each.schema)
	}));
	const text = JSON.stringify(fields, (_, value) => typeof value === "bigint" ? String(value) : value);
	return {
		columns,
		layout: createHash("sha256").update(text).digest("base64")
	};
}
// packages/services/connectors/src/s3/partition-objects.ts
const OFFSET_DIGITS = 10;
const END_OFFSET = "x-amz-meta-end-offset";
const LAST_TIMESTAMP = "x-amz-meta-last-timestamp";
const FIRST_TIMESTAMP = "x-amz-meta-first-timestamp";
function extended(span, { origin, timestamp }) {
	const time = String(timestamp ?? -1);
	const { start = origin.offset, firstTimestamp = time } = span ?? {};
	return {
		start,
		firstTimestamp,
		end: origin.offset + 1n,
		lastTimestamp: time
	};
}
var PartitionObjects = class {
	#bucket;
	#prefix;
	#found;
	#isPastChain = false;
	constructor(bucket, directory, { topic, partition }) {
		this.#bucket = bucket;
		this.#prefix = `${directory}/${topic}/partition=${partition}/${topic}+${partition}+`;
	}
	async contains(record) {
		if (this.#isPastChain) return false;
		const own = extended(void 0, record);
		if (this.#found === void 0 || own.start >= this.#found.end) this.#found = await this.#spanAround(own.start);
		const found = this.#found;
		if (found === void 0) {
			this.#isPastChain = true;
			return false;
		}
		if (own.start === found.start && own.firstTimestamp !== found.firstTimestamp || own.end === found.end && own.lastTimestamp !== found.lastTimestamp) throw this.#taken(found.start);
		return true;
	}
	async add(span, { bytes, extension, type }) {
		await this.#bucket.create(`${this.#prefix}${digitsOf(span.start)}.${extension}`, bytes, {
			"content-type": type,
			[END_OFFSET]: String(span.end),
			[FIRST_TIMESTAMP]: span.firstTimestamp,
			[LAST_TIMESTAMP]: span.lastTimestamp
		});
	}
	async #spanAround(offset) {
		const last = await this.#lastUpTo(offset);
		if (last === void 0) return void 0;
		const { [END_OFFSET]: end = "", [FIRST_TIMESTAMP]: first = "", [LAST_TIMESTAMP]: lastTimestamp = "" } = await this.#bucket.metadata(last.name);
		if (!/^\d+$/.test(end)) {
			if (last.start === offset) throw this.#taken(offset);
			return;
		}
		return offset < BigInt(end) ? {
			start: last.start,
			end: BigInt(end),
			firstTimestamp: first,
			lastTimestamp
		} : void 0;
	}
	async #lastUpTo(offset) {
		const digits = digitsOf(offset);
		for (const prefix of [
			digits.slice(0, -4),
			digits.slice(0, -6),
			digits.slice(0, -8),
			""
		]) {
			let last;
			for await (const name of this.#bucket.names(this.#prefix + prefix)) {
				const own = /^\d+(?=\.)/.exec(name.slice(this.#prefix.length))?.[0];
				if (own === void 0 || prefix !== "" && own.length !== digits.length) continue;
				const start = BigInt(own);
				if (start <= offset && start > (last?.start ?? -1n)) last = {
					name,
					start
				};
			}
			if (last !== void 0) return last;
		}
	}
	#taken(start) {
		return /* @__PURE__ */ new Error(`The object ${this.#prefix}${digitsOf(start)} has other records than the topic, which may have been created again. Move the objects, or change topics.dir.`);
	}
};
function digitsOf(offset) {
	return String(offset).padStart(OFFSET_DIGITS, "0");
}
// packages/services/connectors/src/s3/s3-task.ts
const ROW_OVERHEAD_BYTES = 64;
var S3Task = class {
	#context;
	#bucket;
	#format;
	#objects = /* @__PURE__ */ new Map();
	#drafts = /* @__PURE__ */ new Map();
	#heldBytes = 0;
	constructor(context, bucket, format) {
		this.#context = context;
		this.#bucket = bucket;
		this.#format = format;
	}
	async put(records) {
		const { config } = this.#context;
		for (const record of records) {
			const row = orRejected(this.#context, record, () => this.#format.row(record));
			if (row === void 0) continue;
			const key = partitionKey(record.origin);
			const create = () => new PartitionObjects(this.#bucket, config["topics.dir"], record.origin);
			const objects = getOrCreate(this.#objects, key, create);
			if (await objects.contains(record)) continue;
			if ((this.#drafts.get(key)?.layout ?? row.layout) !== row.layout) await this.#upload(key);
			const { rows, bytes } = this.#append(objects, record, row);
			if (rows.length >= config["flush.size"] || bytes >= config["rotate.bytes"]) await this.#upload(key);
			while (this.#heldBytes > config["buffer.bytes"]) await this.#upload(this.#largest());
		}
		await this.#uploadOld();
	}
	async flush(ends) {
		await this.#uploadOld();
		return ends.map((end) => ({
			...end,
			offset: this.#drafts.get(partitionKey(end))?.span.start ?? end.offset
		}));
	}
	async revoked(partitions) {
		for (const key of partitions.map(partitionKey)) {
			this.#objects.delete(key);
			this.#discard(key);
		}
	}
	#append(objects, record, { data, bytes, layout }) {
		const draft = getOrCreate(this.#drafts, partitionKey(record.origin), () => {
			return {
				objects,
				layout,
				openedMs: performance.now(),
				rows: [],
				span: extended(void 0, record),
				bytes: 0
			};
		});
		draft.rows.push(data);
		draft.span = extended(draft.span, record);
		draft.bytes += bytes;
		this.#heldBytes += bytes + ROW_OVERHEAD_BYTES;
		return draft;
	}
	async #uploadOld() {
		const dueMs = performance.now() - this.#context.config["rotate.age.ms"];
		for (const [key, { openedMs }] of this.#drafts) if (openedMs <= dueMs) await this.#upload(key);
	}
	async #upload(key) {
		const draft = this.#drafts.get(key);
		if (draft === void 0) return;
		await draft.objects.add(draft.span, await this.#format.content(draft.rows));
		this.#discard(key);
	}
	#discard(key) {
		const draft = this.#drafts.get(key);
		if (draft !== void 0) this.#heldBytes -= heldBytes(draft);
		this.#drafts.delete(key);
	}
	#largest() {
		return [...this.#drafts].reduce((one, other) => heldBytes(other[1]) > heldBytes(one[1]) ? other : one)[0];
	}
};
function heldBytes({ bytes, rows }) {
	return bytes + rows.length * ROW_OVERHEAD_BYTES;
}
// packages/services/connectors/src/s3/s3-sink.ts
const MIB = 1048576;
function matching(pattern, problem) {
	return (text) => pattern.test(text) ? void 0 : problem;
}
const CREDENTIAL = matching(/^[!-~]+$/, "The value must be ASCII without spaces.");
const s3Sink = defineSink({
	name: "S3Sink",
	version: "1",
	description: "Writes records to S3 as JSON lines or Parquet, each record exactly once.",
	config: {
		"s3.bucket.name": field.string({
			doc: "The bucket. It must exist.",
			check: matching(/^(?!.*\.\.)[a-z\d][a-z\d.-]{1,61}[a-z\d]$/i, "The value is no name of a bucket.")
		}),
		"s3.region": field.string({
			default: "us-east-1",
			doc: "The region of the bucket.",
			check: matching(/^[\w-]+$/, "The value is no name of a region.")
		}),
		"store.url": field.string({
			default: "",
			doc: "URL of another store than AWS. The name of the bucket is then part of the path.",
			check: checkUrl("https", "http")
		}),
		"aws.access.key.id": field.string({
			doc: "The access key.",
			check: CREDENTIAL
		}),
		"aws.secret.access.key": field.password({ doc: "Its secret." }),
		"aws.session.token": field.password({
			default: "",
			doc: "The token of a temporary key.",
			check: CREDENTIAL
		}),
		"topics.dir": field.string({
			default: "topics",
			doc: "The beginning of the names of all objects.",
			check: matching(/^(?=.{1,400}$)[\w=-][\w=.-]*(\/[\w=-][\w=.-]*)*$/, "The value must be a relative path of at most 400 letters, digits and the characters _ = . -")
		}),
		format: field.choice(["json", "parquet"], {
			default: "json",
			doc: "JSON lines or Parquet."
		}),
		compression: field.choice([
			"none",
			"gzip",
			"snappy"
		], {
			default: "none",
			doc: "`snappy` needs Parquet."
		}),
		"record.form": RECORD_FORM,
		"flush.size": field.int({
			default: 1e5,
			min: 1,
			doc: "Records after which an object is uploaded."
		}),
		"rotate.bytes": field.int({
			default: 16 * MIB,
			min: 1,
			max: 256 * MIB,
			doc: "Bytes before compression after which an object is uploaded."
		}),
		"rotate.age.ms": field.int({
			default: 6e4,
			min: 0,
			doc: "Time in ms after its first record after which an object is uploaded."
		}),
		"buffer.bytes": field.int({
			default: 32 * MIB,
			min: 1,
			doc: "Bytes that a task holds for all partitions. Above them it uploads its largest object."
		}),
		"request.timeout.ms": field.int({
			default: 6e4,
			min: 1,
			doc: "Time in ms for one request to S3."
		})
	},
	defaults: (config) => keyConverterFor(config["record.form"]),
	check(config) {
		if (config.format === "json") return config.compression === "snappy" ? { compression: "snappy needs Parquet." } : {};
		return config["record.form"] === "envelope" ? { "record.form": "An envelope needs the format json." } : {};
	},
	async open(context) {
		const { config } = context;
		const { "store.url": url, "s3.bucket.name": name, "s3.region": region } = config;
		const bucket = await Bucket.open({
			url: url === "" ? `https://s3.${region}.amazonaws.com` : url,
			name,
			region,
			isPathStyle: url !== "" || name.includes("."),
			accessKey: config["aws.access.key.id"],
			secretKey: config["aws.secret.access.key"],
			sessionToken: config["aws.session.token"],
			timeoutMs: config["request.timeout.ms"]
		});
		return config.format === "json" ? new S3Task(context, bucket, jsonLines(config["record.form"], config.compression === "gzip")) : new S3Task(context, bucket, await parquet(config.compression));
	}
});
// packages/services/connectors/src/sql/connection.ts
const CONNECTION_FIELDS = {
	"connection.url": field.string({
		doc: "`jdbc:postgresql://HOST:PORT/DATABASE`, `jdbc:mariadb://HOST:PORT/DATABASE` or `jdbc:sqlite:FILE`. The port and `jdbc:` are optional.",
		group: "Connection",
		check: (url) => parseUrl(url) === void 0 ? "Write postgresql://HOST:PORT/DATABASE, mariadb://HOST:PORT/DATABASE or sqlite:FILE. User, password and TLS have their own settings." : void 0
	}),
	"connection.user": field.string({
		doc: "User of PostgreSQL or MariaDB.",
		default: "",
		group: "Connection"
	}),
	"connection.password": SERVER_FIELDS.password,
	"connection.sslmode": SERVER_FIELDS.sslMode,
	...TLS_FIELDS,
	"query.timeout.ms": SERVER_FIELDS.queryTimeoutMs
};
const SERVER_URL = /^(?:jdbc:)?(postgres|postgresql|mariadb):\/\/(?:([\w.-]+)|\[([\da-f:.]+)\])(?::(\d{1,5}))?\/([^/?]+)$/;
const PORTS = {
	postgresql: 5432,
	mariadb: 3306
};
async function openDatabase({ config, directories }, access) {
	const target = present(parseUrl(config["connection.url"]), "a valid URL");
	if (target.product === "sqlite") {
		const { SqliteDatabase } = await import("./sqlite.js");
		return SqliteDatabase.open(allowedPath(directories, target.file), access);
	}
	const server = {
		...target,
		user: config["connection.user"],
		password: config["connection.password"],
		...tlsOf(config, config["connection.sslmode"]),
		queryTimeoutMs: config["query.timeout.ms"]
	};
	if (target.product === "mariadb") return (await import("./mariadb.js")).MariaDatabase.open(server, access);
	return (await import("./postgres.js")).PostgresDatabase.open(server, access);
}
function checkConnection(config) {
	const target = parseUrl(config["connection.url"]);
	if (target === void 0 || target.product === "sqlite") return {};
	if (config["connection.user"] === "") return { "connection.user": "A database server needs a user." };
	const sslMode = config["connection.sslmode"];
	if (target.product === "mariadb" && sslMode === "verify-full" && isIP(target.host) !== 0) return { "connection.sslmode": "With MariaDB, verify-full needs a host name. Use one, or verify-ca." };
	return checkSslMode(config, sslMode);
}
function parseUrl(url) {
	const file = /^(?:jdbc:)?sqlite:([^:].*)$/.exec(url)?.[1];
	if (file !== void 0) return {
		product: "sqlite",
		file
	};
	const [, scheme, name, address, digits, database] = SERVER_URL.exec(url) ?? [];
	const host = name ?? address;
	const product = scheme === "mariadb" ? "mariadb" : "postgresql";
	const port = Number(digits ?? PORTS[product]);
	if (host === void 0 || database === void 0 || port < 1 || port > 65535) return void 0;
	return {
		product,
		host,
		port,
		database
	};
}
// packages/services/connectors/src/sql/database.ts
const PAGE_BYTES_MAX = 4194304;
function bytesOf(row) {
	let bytes = 0;
	for (const cell of row) bytes += 8 + (typeof cell === "string" || cell instanceof Uint8Array ? cell.length : 0);
	return bytes;
}
async function takePage(rows, rowsMax) {
	const page = [];
	for (let bytes = 0; page.length < rowsMax && bytes < 4194304;) {
		const next = await rows.next();
		if (next.done === true) break;
		page.push(next.value);
		bytes += bytesOf(next.value);
	}
	return page;
}
function quoteName(name, { mark, fits }) {
	if (name === "" || name.includes("\0") || !fits) throw new DataError(`The name ${JSON.stringify(name)} is empty, too long for the database, or has a zero byte.`);
	return mark + name.replaceAll(mark, mark + mark) + mark;
}
function parseTableName(text) {
	const dot = text.indexOf(".");
	return dot < 0 ? { name: text } : {
		schema: text.slice(0, dot),
		name: text.slice(dot + 1)
	};
}
function quoteTable({ quote }, { schema, name }) {
	return schema === void 0 ? quote(name) : `${quote(schema)}.${quote(name)}`;
}
function withParameters(dialect, write) {
	const parameters = [];
	return {
		sql: write((cell) => dialect.placeholder(parameters.push(cell))),
		parameters
	};
}
const onConflictUpdate = ({ keys, updated }) => `ON CONFLICT (${keys.join(", ")}) DO UPDATE SET ${updated.map((name) => `${name} = excluded.${name}`).join(", ")}`;
// packages/services/connectors/src/sql/sink-statements.ts
const PARAMETERS_MAX = 32766;
const DELETES_MAX = 200;
function statementsOf(dialect, rows, mode) {
	const runs = [];
	let bytes = 0;
	for (const row of rows) {
		const run = runs.at(-1);
		const rowsMax = Math.min(PARAMETERS_MAX / row.fields.length, row.isDelete ? DELETES_MAX : PARAMETERS_MAX);
		if (run !== void 0 && run.length + 1 <= rowsMax && bytes < 4194304 && isAlike(run[0], row)) run.push(row);
		else {
			runs.push([row]);
			bytes = 0;
		}
		bytes += bytesOf(row.fields.map(({ cell }) => cell));
	}
	return runs.map((run) => run[0].isDelete ? deleteOf(dialect, run) : insertOf(dialect, run, mode));
}
function isAlike(first, row) {
	return first.table.name === row.table.name && first.isDelete === row.isDelete && first.keyCount === row.keyCount && first.fields.length === row.fields.length && first.fields.every(({ name }, at) => name === row.fields[at]?.name);
}
function deleteOf(dialect, run) {
	return withParameters(dialect, (bind) => {
		const conditions = run.map(({ fields }) => fields.map(({ name, cell }) => `${dialect.quote(name)} = ${bind(cell)}`).join(" AND "));
		return `DELETE FROM ${quoteTable(dialect, run[0].table)} WHERE ${conditions.join(" OR ")}`;
	});
}
function insertOf(dialect, run, mode) {
	const { table, fields, keyCount } = run[0];
	const names = fields.map(({ name }) => dialect.quote(name));
	const keys = names.slice(0, keyCount);
	const updated = names.length > keyCount ? names.slice(keyCount) : keys;
	return withParameters(dialect, (bind) => {
		const tuples = (mode === "upsert" ? lastOfEachKey(run) : run).map((row) => `(${row.fields.map(({ cell }) => bind(cell)).join(", ")})`);
		const insert = `INSERT INTO ${quoteTable(dialect, table)} (${names.join(", ")}) VALUES ${tuples.join(", ")}`;
		return mode === "upsert" ? `${insert} ${dialect.onConflict({
			keys,
			updated
		})}` : insert;
	});
}
function lastOfEachKey(run) {
	const last = /* @__PURE__ */ new Map();
	for (const row of run) {
		const key = stringifyJson(row.fields.slice(0, row.keyCount).map(({ cell }) => cell));
		last.delete(key);
		last.set(key, row);
	}
	return [...last.values()];
}
// packages/services/connectors/src/sql/sink-tables.ts
var SinkTables = class {
	#database;
	#known = /* @__PURE__ */ new Map();
	constructor(database) {
		this.#database = database;
	}
	async fit(row, rights) {
		const { fold } = this.#database.dialect;
		if (new Set(row.fields.map(({ name }) => fold(name))).size < row.fields.length) throw new DataError("Two fields of the record name the same column.");
		const columns = await this.ensure(row, rights);
		const fields = row.fields.filter(({ name }) => columns.has(fold(name)));
		if (fields.length === 0) throw new DataError("The record has no field to write.");
		return {
			...row,
			fields
		};
	}
	async ensure(needed, rights) {
		const { dialect } = this.#database;
		const table = quoteTable(dialect, needed.table);
		const lacking = (columns) => needed.fields.find(({ name, kind }) => kind !== void 0 && !columns.has(dialect.fold(name)));
		const known = this.#known.get(table);
		if (known !== void 0 && lacking(known) === void 0) return known;
		let columns = await this.#columns(needed.table);
		for (let field = lacking(columns); field !== void 0; field = lacking(columns)) {
			const sql = columns.size === 0 ? this.#create(needed, rights) : this.#add(needed, field, rights);
			let failure = new DataError(`The table ${table} did not get the column ${JSON.stringify(field.name)}.`);
			try {
				await this.#database.query({ sql });
			} catch (error) {
				if (error instanceof RetriableError) throw error;
				failure = error;
			}
			columns = await this.#columns(needed.table);
			if (!columns.has(dialect.fold(field.name))) throw failure;
		}
		this.#known.set(table, columns);
		return columns;
	}
	async #columns(table) {
		const { dialect } = this.#database;
		const { rows } = await this.#database.query(dialect.columnNames(table));
		return new Set(rows.map(([name]) => dialect.fold(String(name))));
	}
	#create({ table, fields, keyCount }, { canCreate }) {
		const { dialect } = this.#database;
		const name = quoteTable(dialect, table);
		if (!canCreate) throw new Error(`The table ${name} does not exist. Create it, or set auto.create=true.`);
		const parts = fields.flatMap((field, at) => this.#definition(field, at < keyCount));
		const keys = fields.slice(0, keyCount).map((field) => dialect.quote(field.name));
		if (keyCount > 0) parts.push(`PRIMARY KEY (${keys.join(", ")})`);
		return `CREATE TABLE ${name} (${parts.join(", ")})`;
	}
	#add({ table, fields, keyCount }, field, { canEvolve }) {
		const name = quoteTable(this.#database.dialect, table);
		const lack = `The table ${name} has no column ${JSON.stringify(field.name)}`;
		if (fields.indexOf(field) < keyCount) throw new DataError(`${lack}, which belongs to the key.`);
		if (!canEvolve) throw new DataError(`${lack}. Add it, or set auto.evolve=true.`);
		return `ALTER TABLE ${name} ADD COLUMN ${this.#definition(field, false).join()}`;
	}
	#definition({ name, kind }, isKey) {
		const { quote, typeName } = this.#database.dialect;
		return kind === void 0 ? [] : [`${quote(name)} ${typeName(kind, isKey)}${isKey ? " NOT NULL" : ""}`];
	}
};
// packages/services/connectors/src/sql/sink-offsets.ts
const KEY_COUNT = 3;
var SinkOffsets = class {
	#database;
	#table;
	#connector;
	constructor(database, table, connector) {
		this.#database = database;
		this.#table = table;
		this.#connector = connector;
	}
	async create() {
		const fields = this.#fields({
			topic: "",
			partition: 0,
			offset: 0n
		});
		await new SinkTables(this.#database).ensure({
			table: this.#table,
			keyCount: KEY_COUNT,
			fields
		}, {
			canCreate: true,
			canEvolve: false
		});
	}
	async read(partitions) {
		const { dialect } = this.#database;
		const select = `SELECT topic, partition_id, next_offset FROM ${quoteTable(dialect, this.#table)}`;
		const { rows } = await this.#database.query(withParameters(dialect, (bind) => `${select} WHERE connector = ${bind(this.#connector)} AND next_offset IS NOT NULL`));
		const wanted = new Set(partitions.map(partitionKey));
		return rows.map(([topic, id, offset]) => ({
			topic: String(topic),
			partition: Number(id),
			offset: BigInt(String(offset))
		})).filter((stored) => wanted.has(partitionKey(stored)));
	}
	async advance(origins) {
		const firsts = new Map(origins.toReversed().map((origin) => [partitionKey(origin), origin]));
		const lasts = [...new Map(origins.map((origin) => [partitionKey(origin), origin])).values()];
		await this.#upsert(lasts.map((last) => this.#fields(last).slice(0, KEY_COUNT)));
		for (const stored of await this.read(lasts)) {
			if (stored.offset <= (firsts.get(partitionKey(stored))?.offset ?? 0n)) continue;
			throw new RetriableError(`The database has the records of ${stored.topic}, partition ${stored.partition}, up to offset ${stored.offset}. The task continues there. If the topic was created again, delete its rows in ${this.#table.name}.`);
		}
		await this.#upsert(lasts.map((last) => this.#fields({
			...last,
			offset: last.offset + 1n
		})));
	}
	async #upsert(rows) {
		const changes = rows.map((fields) => ({
			table: this.#table,
			isDelete: false,
			keyCount: KEY_COUNT,
			fields
		}));
		for (const statement of statementsOf(this.#database.dialect, changes, "upsert")) await this.#database.query(statement);
	}
	#fields({ topic, partition, offset }) {
		return [
			{
				name: "connector",
				kind: "string",
				cell: this.#connector
			},
			{
				name: "topic",
				kind: "string",
				cell: topic
			},
			{
				name: "partition_id",
				kind: "int32",
				cell: partition
			},
			{
				name: "next_offset",
				kind: "int64",
				cell: offset
			}
		];
	}
};
// packages/services/connectors/src/sql/sink-row.ts
const COLUMNS_MAX = 1e3;
const POSITION_COLUMNS = [
	"__connect_topic",
	"__connect_partition",
	"__connect_offset"
];
function rowOf(record, rules) {
	const isDelete = record.value === null;
	if (isDelete && !rules.canDelete) throw new DataError("The record is a tombstone. Set delete.enabled=true, or drop tombstones with a transform.");
	const values = isDelete ? [] : fieldsOf({
		value: record.value,
		schema: record.valueSchema
	});
	if (values === void 0) throw new DataError("The value is not a struct or a JSON object. The transform HoistField makes it one.");
	const keys = keysOf(record, values, rules);
	const isWanted = (name) => rules.valueFields.length === 0 || rules.valueFields.includes(name);
	const fields = [...keys, ...values.filter(({ name }) => isWanted(name) && !keys.some((key) => key.name === name))];
	if (fields.length > COLUMNS_MAX) throw new DataError(`The record has more than ${COLUMNS_MAX} fields.`);
	return {
		record,
		table: {
			schema: rules.table.schema,
			name: rules.table.name.split(/\$\{topic\}/).join(record.topic)
		},
		isDelete,
		keyCount: keys.length,
		fields: fields.map((each) => ({
			name: each.name,
			kind: kindOfData(each),
			cell: cellOfData(each)
		}))
	};
}
function keysOf(record, values, { keyMode, keyFields }) {
	if (keyMode === "none") return [];
	if (keyMode === "kafka") {
		const [topic = "", partition = "", offset = ""] = keyFields.length > 0 ? keyFields : POSITION_COLUMNS;
		return [
			{
				name: topic,
				value: record.origin.topic,
				schema: { type: "string" }
			},
			{
				name: partition,
				value: record.origin.partition,
				schema: { type: "int32" }
			},
			{
				name: offset,
				value: record.origin.offset,
				schema: { type: "int64" }
			}
		];
	}
	const all = keyMode === "record_value" ? values : recordKey(record, keyFields);
	const names = keyFields.length > 0 ? keyFields : all.map(({ name }) => name);
	if (names.length === 0) throw new DataError("The record has no field for the primary key.");
	return names.map((name) => {
		const found = all.find((each) => each.name === name);
		if (found !== void 0 && found.value !== null) return found;
		throw new DataError(`The field ${JSON.stringify(name)} of the primary key is missing or null.`);
	});
}
function recordKey({ key = null, keySchema }, [name, second]) {
	if (key === null) throw new DataError("The record has no key, and pk.mode is record_key.");
	const data = {
		value: key,
		schema: keySchema
	};
	const fields = fieldsOf(data);
	if (fields !== void 0) return fields;
	if (name !== void 0 && second === void 0) return [{
		...data,
		name
	}];
	throw new DataError("The key is a single value, so pk.fields must name exactly one column.");
}
function fieldsOf({ value, schema }) {
	if (isMap(value)) {
		const values = schema?.type === "map" ? schema.values : void 0;
		return [...value].map(([name, each]) => ({
			name: String(name),
			value: each,
			schema: values
		}));
	}
	if (!isStruct(value)) return void 0;
	if (schema?.type !== "struct") return Object.entries(value).map(([name, each]) => ({
		name,
		value: each
	}));
	return schema.fields.map((each) => {
		const own = fieldOf(value, each.name);
		return {
			...each,
			value: own === void 0 ? each.schema.default ?? null : own
		};
	});
}
// packages/services/connectors/src/sql/sink.ts
const TOPIC = "${topic}";
const CONFIG$1 = {
	...CONNECTION_FIELDS,
	"table.name.format": field.string({
		doc: `\`TABLE\` or \`SCHEMA.TABLE\`. \`${TOPIC}\` in the table stands for the topic.`,
		default: TOPIC
	}),
	"insert.mode": field.choice(["insert", "upsert"], {
		doc: "`upsert` updates the row if its key exists.",
		default: "insert",
		importance: "high"
	}),
	"pk.mode": field.choice([
		"none",
		"kafka",
		"record_key",
		"record_value"
	], {
		doc: "Where the primary key comes from. `kafka` is topic, partition and offset.",
		default: "none",
		importance: "high"
	}),
	"pk.fields": field.list({
		doc: "Fields of the primary key; default: all. For a key that is a single value, and for `kafka`, the names of the columns.",
		default: []
	}),
	"fields.whitelist": field.list({
		doc: "Fields of the value to write. Default: all.",
		default: []
	}),
	"delete.enabled": field.boolean({
		doc: "Whether a tombstone deletes its row.",
		default: false
	}),
	"auto.create": field.boolean({
		doc: "Whether a missing table is created.",
		default: false
	}),
	"auto.evolve": field.boolean({
		doc: "Whether a missing column is added.",
		default: false
	}),
	"batch.size": field.int({
		doc: "Most records in one transaction.",
		default: 3e3,
		min: 1
	}),
	"exactly.once": field.boolean({
		doc: "Whether the offsets are stored in the database, in the transaction of their records.",
		default: false
	}),
	"offsets.table": field.string({
		doc: "Table for the offsets of `exactly.once`. It is created if it is missing.",
		default: "moldau_connect_offsets",
		importance: "low"
	})
};
const sqlSink = defineSink({
	name: "SqlSink",
	aliases: ["io.confluent.connect.jdbc.JdbcSinkConnector", "JdbcSinkConnector"],
	version: "1",
	description: "Writes records to tables of PostgreSQL, MariaDB or SQLite.",
	config: CONFIG$1,
	check: (config) => ({
		...checkConnection(config),
		...checkKeys(config)
	}),
	async open(context) {
		return new SqlSinkTask(context, await openDatabase(context, { isReadOnly: false }));
	}
});
function checkKeys(config) {
	const mode = config["pk.mode"];
	const count = config["pk.fields"].length;
	if (config["delete.enabled"] && mode !== "record_key") return { "pk.mode": "delete.enabled needs record_key." };
	if (config["insert.mode"] === "upsert" && mode === "none") return { "pk.mode": "An upsert needs a primary key." };
	if (mode === "none" && count > 0) return { "pk.mode": "pk.fields is set, so say where these fields are." };
	if (mode === "kafka" && count !== 0 && count !== 3) return { "pk.fields": "With pk.mode=kafka, name three columns: for topic, partition and offset." };
	return {};
}
var SqlSinkTask = class {
	#context;
	#database;
	#rules;
	#offsets;
	constructor(context, database) {
		const { config, connector } = context;
		this.#context = context;
		this.#database = database;
		this.#rules = {
			table: parseTableName(config["table.name.format"]),
			keyMode: config["pk.mode"],
			keyFields: config["pk.fields"],
			valueFields: config["fields.whitelist"],
			canDelete: config["delete.enabled"]
		};
		const offsetsTable = parseTableName(config["offsets.table"]);
		this.#offsets = config["exactly.once"] ? new SinkOffsets(database, offsetsTable, connector) : void 0;
	}
	async assigned(partitions) {
		await this.#offsets?.create();
		return this.#offsets?.read(partitions);
	}
	async put(records) {
		const size = this.#context.config["batch.size"];
		for (let start = 0; start < records.length; start += size) {
			const batch = records.slice(start, start + size);
			const rows = await this.#rowsOf(batch);
			await this.#database.query({ sql: this.#database.dialect.begin });
			await this.#offsets?.advance(batch.map(({ origin }) => origin));
			await this.#write(rows);
			await this.#database.query({ sql: "COMMIT" });
		}
	}
	async close() {
		this.#database.close();
	}
	async #rowsOf(records) {
		const { config } = this.#context;
		const rights = {
			canCreate: config["auto.create"],
			canEvolve: config["auto.evolve"]
		};
		const tables = new SinkTables(this.#database);
		const rows = [];
		for (const record of records) try {
			rows.push(await tables.fit(rowOf(record, this.#rules), rights));
		} catch (error) {
			if (!(error instanceof DataError)) throw error;
			this.#context.reject(record, error);
		}
		return rows;
	}
	async #write(rows) {
		const [first] = rows;
		if (first === void 0) return;
		const refusal = await this.#attempt(rows);
		if (refusal === void 0) return;
		if (rows.length === 1) return this.#context.reject(first.record, refusal);
		const half = rows.length >> 1;
		await this.#write(rows.slice(0, half));
		await this.#write(rows.slice(half));
	}
	async #attempt(rows) {
		const database = this.#database;
		let refusal;
		await database.query({ sql: "SAVEPOINT attempt" });
		try {
			for (const each of statementsOf(database.dialect, rows, this.#context.config["insert.mode"])) await database.query(each);
		} catch (error) {
			if (!(error instanceof DataError)) throw error;
			refusal = error;
			await database.query({ sql: "ROLLBACK TO SAVEPOINT attempt" });
		}
		await database.query({ sql: "RELEASE SAVEPOINT attempt" });
		return refusal;
	}
};
// packages/services/connectors/src/sql/source-reader.ts
async function* readRound(database, rules, offset) {
	const statement = selectOf(database, rules, offset);
	const { incrementing, timestamp, rowsMax } = rules;
	if (incrementing !== void 0) {
		const page = await database.query({
			...statement,
			sql: `${statement.sql} LIMIT ${rowsMax}`
		});
		if (page.rows.length === 0) return;
		const id = String(cellsOf(database, page, incrementing).at(-1));
		if (!isWhole(id)) throw new Error(`The column ${incrementing} has ${stringifyJson(id)}, which is not a whole number.`);
		const time = timestamp === void 0 ? {} : { timestamp: storable(cellsOf(database, page, timestamp).at(-1)) };
		yield {
			...page,
			offset: {
				...time,
				incrementing: id
			},
			isFull: page.rows.length === rowsMax
		};
	} else if (timestamp === void 0) yield* database.pages(statement, rowsMax);
	else {
		let last;
		for await (const page of database.pages(statement, rowsMax)) {
			const times = [last, ...cellsOf(database, page, timestamp)];
			last = times.at(-1);
			const complete = times.findLast((time) => time !== last);
			yield {
				...page,
				offset: complete === void 0 ? void 0 : { timestamp: storable(complete) }
			};
		}
		if (last !== void 0) yield {
			columns: [],
			rows: [],
			offset: { timestamp: storable(last) }
		};
	}
}
function isWhole(value) {
	return /^-?\d+$/.test(String(value));
}
function selectOf({ dialect }, rules, offset) {
	const [time, id] = [rules.timestamp, rules.incrementing].map((name) => name && `polled.${dialect.quote(name)}`);
	const { timestamp: lastTime = null, incrementing } = offset;
	const lastId = isWhole(incrementing) ? BigInt(String(incrementing)) : void 0;
	return withParameters(dialect, (bind) => {
		const conditions = [time && dialect.isPast(time, rules.delayMs), id && `${id} IS NOT NULL`];
		if (time !== void 0 && lastTime !== null) {
			if (id === void 0 || lastId === void 0) conditions.push(`${time} > ${bind(lastTime)}`);
			else conditions.push(`${time} >= ${bind(lastTime)} AND (${time} > ${bind(lastTime)} OR ${id} > ${bind(lastId)})`);
		} else if (time === void 0 && id !== void 0 && lastId !== void 0) conditions.push(`${id} > ${bind(lastId)}`);
		const select = `SELECT * FROM ${rules.from} AS polled`;
		const order = [time, id].filter(Boolean).join(", ");
		return order === "" ? select : `${select} WHERE ${conditions.filter(Boolean).join(" AND ")} ORDER BY ${order}`;
	});
}
function cellsOf({ dialect: { fold } }, { columns, rows }, column) {
	const at = columns.findIndex(({ name }) => fold(name) === fold(column));
	if (at < 0) throw new Error(`The column ${column} is not among those that SELECT * returns.`);
	return rows.map((row) => row[at] ?? null);
}
function storable(time) {
	if (time === null) return null;
	const value = typeof time === "bigint" ? wholeNumber(time) : time;
	return typeof value === "number" ? value : String(value);
}
// packages/services/connectors/src/sql/source-record.ts
function recordMaker(topic, columns, decimals) {
	const schemaOf = (typed) => ({
		type: "struct",
		name: topic,
		fields: typed.map(({ name, type }) => ({
			name,
			schema: schemaOfColumn(type, decimals)
		}))
	});
	const usual = schemaOf(columns);
	if (new Set(columns.map(({ name }) => name)).size < columns.length) throw new Error("The query has two columns with the same name. Rename one with AS.");
	return (row) => {
		const typed = columns.map((column, at) => withTypeOf(row[at] ?? null, column));
		return {
			topic,
			value: Object.fromEntries(typed.map((column, at) => [column.name, valueIn(column, row[at] ?? null)])),
			valueSchema: typed.every((each, at) => each === columns[at]) ? usual : schemaOf(typed)
		};
	};
}
function valueIn({ name, type }, cell) {
	try {
		return valueOfCell(type, cell);
	} catch (error) {
		if (!(error instanceof DataError)) throw error;
		throw new DataError(`Column ${JSON.stringify(name)}: ${error.message}`, { cause: error });
	}
}
function withTypeOf(cell, column) {
	const { kind } = column.type;
	if (!column.isLoose || cell === null || kind === "boolean" && (cell === 0n || cell === 1n)) return column;
	const own = KINDS[typeof cell] ?? "bytes";
	return own === kind ? column : {
		...column,
		type: { kind: own }
	};
}
const KINDS = {
	bigint: "int64",
	number: "float64",
	string: "string"
};
// packages/services/connectors/src/sql/topic-name.ts
function topicName(name) {
	return name.replace(/[^\w.-]/gu, "_");
}
// packages/services/connectors/src/sql/source.ts
const CONFIG = {
	...CONNECTION_FIELDS,
	"table.whitelist": field.list({
		doc: "Tables or views to read, each as `TABLE` or `SCHEMA.TABLE`.",
		default: [],
		importance: "high"
	}),
	query: field.string({
		doc: "A SELECT to read instead of tables.",
		default: ""
	}),
	mode: field.choice([
		"bulk",
		"incrementing",
		"timestamp",
		"timestamp+incrementing"
	], { doc: "The columns by which new rows are found. `bulk` reads all rows each time." }),
	"incrementing.column.name": field.string({
		doc: "A unique whole number that grows with each row.",
		default: ""
	}),
	"timestamp.column.name": field.string({
		doc: "The time of the last change of a row, in UTC.",
		default: ""
	}),
	"timestamp.delay.interval.ms": field.int({
		doc: "Age that a timestamp must have before its row is read, in ms. Set it above your longest transaction.",
		default: 0,
		min: 0
	}),
	"topic.prefix": field.string({
		doc: "The topic is this text and the name of the table. With `query` it is the whole name.",
		default: "",
		importance: "high"
	}),
	"poll.interval.ms": field.int({
		doc: "Wait after a table had no more rows, in ms.",
		default: 5e3,
		min: 1
	}),
	"batch.max.rows": field.int({
		doc: "Most rows in a page.",
		default: 100,
		min: 1,
		max: 1e5
	}),
	"decimal.handling.mode": DECIMAL_MODE
};
const sqlSource = defineSource({
	name: "SqlSource",
	aliases: ["io.confluent.connect.jdbc.JdbcSourceConnector", "JdbcSourceConnector"],
	version: "1",
	description: "Polls tables or a query of PostgreSQL, MariaDB or SQLite for new and changed rows.",
	config: CONFIG,
	check: (config) => ({
		...checkConnection(config),
		...checkInput(config)
	}),
	tasksMax: (config) => Math.max(1, config["table.whitelist"].length),
	isExactlyOnce: (config) => config.mode.includes("incrementing"),
	checkOffset({ partition: { table, query }, offset }) {
		if (typeof (table ?? query) !== "string") return "The partition needs `table` or `query`.";
		if (offset === null) return void 0;
		const { incrementing, timestamp } = offset;
		if (incrementing === void 0) return timestamp === void 0 ? "Set `incrementing` or `timestamp`." : void 0;
		return isWhole(incrementing) ? void 0 : "`incrementing` must be a whole number.";
	},
	poll: (context) => untilStopped(context.signal, (own) => poll(context, own))
});
function checkInput(config) {
	const tables = config["table.whitelist"];
	if (config.query === "" === (tables.length === 0)) return { query: "Set either table.whitelist or query." };
	if (new Set(tables).size < tables.length) return { "table.whitelist": "A table is named twice." };
	if (config.query !== "" && config["topic.prefix"] === "") return { "topic.prefix": "A query needs a topic." };
	for (const column of ["incrementing", "timestamp"]) {
		const name = `${column}.column.name`;
		if (config.mode.includes(column) && config[name] === "") return { [name]: `The mode ${config.mode} needs it.` };
	}
	return {};
}
async function* poll(context, own) {
	const { config, signal, taskId, taskCount } = context;
	const inputs = (config.query === "" ? config["table.whitelist"] : [void 0]).filter((_, at) => at % taskCount === taskId).map((table) => {
		const partition = table === void 0 ? { query: "query" } : { table };
		return {
			table,
			partition,
			topic: topicName(config["topic.prefix"] + (table ?? "")),
			offset: context.offset(partition) ?? {},
			dueMs: 0
		};
	});
	const database = own(await openDatabase(context, { isReadOnly: true }));
	while (!signal.aborted) {
		for (const input of inputs.filter(({ dueMs }) => dueMs <= performance.now())) {
			let isFull = false;
			for await (const page of readRound(database, rulesOf(config, database, input.table), input.offset)) {
				const { offset } = page;
				input.offset = offset ?? input.offset;
				isFull = page.isFull === true;
				yield {
					records: recordsOf(context, input.topic, page),
					offsets: offset && [{
						partition: input.partition,
						offset
					}]
				};
			}
			input.dueMs = isFull ? 0 : performance.now() + config["poll.interval.ms"];
		}
		const waitMs = Math.min(config["poll.interval.ms"], ...inputs.map(({ dueMs }) => dueMs - performance.now()));
		await setTimeout$1(Math.max(0, waitMs), void 0, { signal });
	}
}
function rulesOf(config, { dialect }, table) {
	const query = `(${config.query.trimEnd().replace(/;$/, "")}\n)`;
	return {
		from: table === void 0 ? query : quoteTable(dialect, parseTableName(table)),
		incrementing: config.mode.includes("incrementing") ? config["incrementing.column.name"] : void 0,
		timestamp: config.mode.includes("timestamp") ? config["timestamp.column.name"] : void 0,
		delayMs: config["timestamp.delay.interval.ms"],
		rowsMax: config["batch.max.rows"]
	};
}
function recordsOf(context, topic, { columns, rows }) {
	const recordOf = recordMaker(topic, columns, context.config["decimal.handling.mode"]);
	return rows.flatMap((row) => {
		try {
			return [recordOf(row)];
		} catch (error) {
			if (!(error instanceof DataError)) throw error;
			context.reject(stringifyJson(row), error);
			return [];
		}
	});
}
export { CONNECTORS_ENTRY_FILE, CONNECT_TIMEOUT_MS, PAGE_BYTES_MAX, bytesOf, extractNewRecordState, fileSink, fileSource, formatLsn, httpSink, isNetworkError, kafkaSource, mqttSink, mqttSource, offsetOf, onConflictUpdate, parseLsn, postgresCdcSource, progressOf, quoteName, quoteTable, redisSink, redisSource, s3Sink, schemaOfColumn, sqlSink, sqlSource, takePage, topicName, valueIn, webhookSource, withParameters };
