import { DiskError, JobQueue, ListenError, MalformedBytesError, RequestError, assert, byteLength, byteOrderMark, counter, gauge, isLoopback, parseAddress as parseAddress$1, present, readProperties, readUpTo, savedText, userPrincipal, uuidFromBytes, uuidToBytes } from "./base.js";
import { GrpcRpc, KeyStoreError, NodeByteStreams, NodeRandom, NodeTimers, STORE_BYTES_MAX, TlsAcceptor, TlsDialer, diskError, diskSpace, nativeChecksum, nodeCompression, nodeCrypto, pinoLogger, readKeyStore, readTrustStore, sharedExposition, subjectName, systemClock, tlsErrorText, zstdMissing } from "./core.js";
import { BROKER_CONFIGS, GROUP_CONFIGS, NODE_CONFIGS, SUPPORTED_FEATURES, TOPIC_CONFIGS, canonicalValue, clusterConfigValue, integerValue, isPrincipal, isSecret } from "./replicas.js";
import { SERVER_ENTRY_FILE, removeNodeInfo, writeNodeInfo } from "./supervisor.js";
import { flushCompileCache } from "node:module";
import { accessSync, constants, createReadStream, readFileSync, readdirSync } from "node:fs";
import path, { dirname, join, relative, resolve, sep } from "node:path";
import { mkdir, open, readFile, readdir, rename, rm, stat, statfs, unlink, writeFile } from "node:fs/promises";
import { setTimeout } from "node:timers/promises";
import { Level } from "level";
import { isIP, isIPv6 } from "node:net";
import { connect as connect$1, createSecureContext, createServer as createServer$1, getCiphers } from "node:tls";
import { X509Certificate, randomBytes } from "node:crypto";
import { STATUS_CODES, createServer as createServer$2 } from "node:http";
import process$1 from "node:process";
import { setFlagsFromString } from "node:v8";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { constants as constants$2 } from "node:os";
import { duplexPair } from "node:stream";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
// packages/foundation/host/src/jwks-token-verifier.ts
const ALGORITHMS = [
	"RS256",
	"RS384",
	"RS512",
	"PS256",
	"PS384",
	"PS512",
	"ES256",
	"ES384",
	"ES512",
	"EdDSA",
	"Ed25519"
];
const KEY_SET_BYTES_MAX = 1048576;
const READ_TIMEOUT_MS = 4e3;
const READ_PAUSE_MS = 1e3;
const RETRY_MS = 3e4;
var JwksTokenVerifier = class {
	#ports;
	#options;
	#keys;
	#reading;
	#readMs = Number.NEGATIVE_INFINITY;
	#freshUntilMs = Number.NEGATIVE_INFINITY;
	constructor(ports, options) {
		this.#ports = ports;
		this.#options = options;
	}
	async verify(token) {
		const cached = this.#ports.clock.nowMs() < this.#freshUntilMs ? await this.#judge(token) : void 0;
		if (cached !== void 0) return cached;
		this.#reading ??= this.#read().finally(() => {
			this.#reading = void 0;
		});
		const isRead = await this.#reading;
		return await this.#judge(token) ?? (isRead ? invalid("the identity provider does not list its key") : { kind: "unavailable" });
	}
	async #judge(token) {
		if (this.#keys === void 0) return void 0;
		const { errors, jwtVerify } = await import("jose");
		const { audiences, issuer, clockSkewSeconds } = this.#options;
		try {
			const { payload } = await jwtVerify(token, this.#keys, {
				algorithms: ALGORITHMS,
				clockTolerance: clockSkewSeconds,
				currentDate: new Date(this.#ports.clock.wallMs()),
				...audiences.length > 0 && { audience: [...audiences] },
				...issuer !== void 0 && { issuer }
			});
			return this.#judgeClaims(payload);
		} catch (error) {
			if (error instanceof errors.JWKSNoMatchingKey) return void 0;
			if (error instanceof errors.JWTExpired) return invalid("it has expired");
			if (error instanceof errors.JWTClaimValidationFailed) return wrongClaim(error.claim);
			if (!(error instanceof errors.JOSEError)) this.#ports.logger.warn("an OAuth key cannot be used", { err: error });
			return invalid("it is not a JSON Web Token with a valid signature");
		}
	}
	#judgeClaims(payload) {
		const { audiences, subjectClaim, clockSkewSeconds } = this.#options;
		const subject = payload[subjectClaim];
		if (typeof subject !== "string" || subject.trim() === "") return wrongClaim(subjectClaim);
		if (payload.exp === void 0) return wrongClaim("exp");
		if (audiences.length === 0 && payload.aud !== void 0) return wrongClaim("aud");
		return {
			kind: "valid",
			subject,
			expiryTimestampMs: (payload.exp + clockSkewSeconds) * 1e3
		};
	}
	async #read() {
		const { clock, timers, logger } = this.#ports;
		const { url, refreshMs, decodeText } = this.#options;
		const { createLocalJWKSet } = await import("jose");
		const pauseMs = this.#readMs + READ_PAUSE_MS - clock.nowMs();
		if (pauseMs > 0) await new Promise((resolve) => timers.after(pauseMs, resolve));
		this.#readMs = clock.nowMs();
		const abort = new AbortController();
		const timer = timers.after(READ_TIMEOUT_MS, () => abort.abort(/* @__PURE__ */ new Error(`no answer in ${READ_TIMEOUT_MS} ms`)));
		try {
			const bytes = await readUpTo(await open$1(url, abort.signal), KEY_SET_BYTES_MAX);
			if (bytes === void 0) throw new Error(`the key set has more than ${KEY_SET_BYTES_MAX} bytes`);
			this.#keys = createLocalJWKSet(JSON.parse(decodeText(bytes)));
			this.#freshUntilMs = clock.nowMs() + refreshMs;
			return true;
		} catch (error) {
			logger.warn("the OAuth keys cannot be read", {
				address: url.host + url.pathname,
				err: error
			});
			this.#freshUntilMs = Math.max(this.#freshUntilMs, clock.nowMs() + RETRY_MS);
			return false;
		} finally {
			timer.cancel();
		}
	}
};
async function open$1(url, signal) {
	if (url.protocol === "file:") return createReadStream(url, { signal });
	const { status, body } = await fetch(url, {
		signal,
		redirect: "manual"
	});
	if (status === 200 && body !== null) return body;
	await body?.cancel();
	throw new Error(`the server answered with status ${status}`);
}
function invalid(reason) {
	return {
		kind: "invalid",
		reason
	};
}
function wrongClaim(claim) {
	return invalid(`its claim "${claim}" is missing or not accepted`);
}
// packages/foundation/host/src/level-store.ts
const FIRST_MANIFEST = "MANIFEST-000001";
async function openLevelStore(directory) {
	try {
		await restoreCurrent(directory);
		const level = new Level(directory, {
			keyEncoding: "utf8",
			valueEncoding: "view"
		});
		await level.open();
		return new LevelStore(directory, level);
	} catch (error) {
		throw diskError(error instanceof Error ? error.cause ?? error : error, directory, "open store");
	}
}
async function restoreCurrent(directory) {
	const path = join(directory, "CURRENT");
	if (/^MANIFEST-\d+\n$/.test(await unlessMissing(readFile(path, "latin1"), ""))) return;
	const manifests = (await unlessMissing(readdir(directory), [])).filter((name) => name.startsWith("MANIFEST-"));
	const [manifest] = manifests;
	if (manifests.length !== 1 || manifest === FIRST_MANIFEST) return;
	await writeFile(path, `${manifest}\n`, { flush: true });
}
async function unlessMissing(reading, otherwise) {
	try {
		return await reading;
	} catch (error) {
		if (error instanceof Error && "code" in error && error.code === "ENOENT") return otherwise;
		throw error;
	}
}
var LevelStore = class {
	#directory;
	#level;
	#tail = Promise.resolve();
	constructor(directory, level) {
		this.#directory = directory;
		this.#level = level;
	}
	get(key) {
		return this.#run("read", () => this.#level.get(key));
	}
	write(changes, options) {
		const batch = changes.map(({ key, value }) => value === void 0 ? {
			type: "del",
			key
		} : {
			type: "put",
			key,
			value
		});
		const written = this.#tail.then(() => this.#run("write", () => this.#level.batch(batch, { sync: options.sync })));
		this.#tail = written.catch(() => void 0);
		return written;
	}
	async *entries(range) {
		try {
			yield* this.#level.iterator({
				gte: range.from,
				lt: range.to
			});
		} catch (error) {
			throw diskError(error, this.#directory, "iterate");
		}
	}
	async close() {
		await this.#tail;
		await this.#run("close", () => this.#level.close());
	}
	async #run(what, job) {
		try {
			return await job();
		} catch (error) {
			throw diskError(error, this.#directory, what);
		}
	}
};
// packages/foundation/host/src/node-disk.ts
const JOURNAL_JOBS_MAX = 8;
const CHECKPOINT_JOBS_MAX = 8;
const BACKGROUND_JOBS_MAX = 2;
const WRITE_DURABLY = constants.O_DSYNC === void 0 ? void 0 : constants.O_WRONLY | constants.O_DSYNC;
const FLAGS = {
	create: "wx+",
	existing: "r+"
};
var NodeDisk = class {
	#lanes = {
		journal: new JobQueue(JOURNAL_JOBS_MAX),
		checkpoint: new JobQueue(CHECKPOINT_JOBS_MAX),
		bulk: new JobQueue(BACKGROUND_JOBS_MAX),
		names: new JobQueue(BACKGROUND_JOBS_MAX)
	};
	#nameSyncs = /* @__PURE__ */ new Map();
	async open(path, options) {
		const lane = this.#lanes[options.lane];
		return new NodeFile(path, await run(lane, path, "open", () => openHandle(path, options.mode)), lane);
	}
	async makeDirectory(path) {
		const topmost = await this.#names(path, "make directory", () => mkdir(path, { recursive: true }));
		if (topmost === void 0) return;
		let parent = dirname(resolve(topmost));
		const made = relative(parent, resolve(path)).split(sep);
		for (const name of made) {
			await this.syncDirectory(parent);
			parent = resolve(parent, name);
		}
	}
	list(path) {
		return run(this.#lanes.bulk, path, "list", async () => {
			return (await readdir(path, { withFileTypes: true })).map((entry) => ({
				name: entry.name,
				kind: entry.isDirectory() ? "directory" : "file"
			})).sort((left, right) => left.name < right.name ? -1 : 1);
		});
	}
	rename(source, target) {
		return this.#names(target, `rename from ${source}`, () => rename(source, target));
	}
	removeFile(path) {
		return this.#names(path, "remove file", () => unlink(path));
	}
	removeDirectory(path) {
		return run(this.#lanes.bulk, path, "remove directory", () => rm(path, { recursive: true }));
	}
	syncDirectory(path) {
		const waiting = this.#nameSyncs.get(path);
		if (waiting !== void 0) return waiting;
		const sync = Promise.resolve().then(() => this.#names(path, "sync directory", () => {
			this.#nameSyncs.delete(path);
			return syncName(path);
		}));
		this.#nameSyncs.set(path, sync);
		return sync;
	}
	lock(directory) {
		return this.#names(directory, "lock", async () => {
			await stat(directory);
			const path = resolve(directory, "lock");
			const holder = new Level(path);
			try {
				await openAnew(holder, path);
			} catch (error) {
				const reason = diskError(error, directory, "lock");
				if (reason.code !== "ELOCKED") throw reason;
				throw new DiskError("ELOCKED", directory, "another process uses this directory: stop it first, or give this one a directory of its own", { cause: error });
			}
			return { release: () => run(this.#lanes.names, directory, "release", () => holder.close()) };
		});
	}
	async space(path) {
		return diskSpace(await this.#names(path, "space", () => statfs(path)));
	}
	#names(path, what, job) {
		return run(this.#lanes.names, path, what, job);
	}
};
async function openAnew(level, path) {
	try {
		await level.open();
	} catch (error) {
		if (diskError(error, path, "lock").code !== "EIO") throw error;
		for (const name of await readdir(path)) if (name !== "LOCK") await rm(resolve(path, name));
		await level.open();
	}
}
var NodeFile = class {
	path;
	#handle;
	#lane;
	#durable;
	constructor(path, handle, lane) {
		this.path = path;
		this.#handle = handle;
		this.#lane = lane;
	}
	size() {
		return run(this.#lane, this.path, "size", async () => (await this.#handle.stat()).size);
	}
	read(position, into) {
		return run(this.#lane, this.path, "read", async () => {
			let count = 0;
			while (count < into.length) {
				const { bytesRead } = await this.#handle.read(into, count, into.length - count, position + count);
				if (bytesRead === 0) break;
				count += bytesRead;
			}
			return count;
		});
	}
	write(position, parts) {
		return run(this.#lane, this.path, "write", () => this.#writeAll(this.#handle, position, parts));
	}
	writeDurably(position, parts) {
		return run(this.#lane, this.path, "durable write", async () => {
			if (WRITE_DURABLY === void 0) {
				await this.#writeAll(this.#handle, position, parts);
				await this.#handle.datasync();
				return;
			}
			this.#durable ??= open(this.path, WRITE_DURABLY);
			await this.#writeAll(await this.#durable, position, parts);
		});
	}
	sync() {
		return run(this.#lane, this.path, "sync", () => this.#handle.datasync());
	}
	truncate(size) {
		return run(this.#lane, this.path, "truncate", () => this.#handle.truncate(size));
	}
	close() {
		return run(this.#lane, this.path, "close", async () => {
			const durable = await this.#durable?.catch(() => void 0);
			await Promise.all([durable?.close(), this.#handle.close()]);
		});
	}
	async #writeAll(handle, position, parts) {
		let left = parts.filter((part) => part.length > 0);
		let at = position;
		while (left.length > 0) {
			const { bytesWritten } = await handle.writev(left, at);
			assert(bytesWritten > 0, "a write without an error makes progress", {
				path: this.path,
				left: byteLength(left)
			});
			at += bytesWritten;
			left = afterBytes(left, bytesWritten);
		}
	}
};
function afterBytes(parts, count) {
	let left = count;
	for (const [index, part] of parts.entries()) {
		if (left < part.length) return [part.subarray(left), ...parts.slice(index + 1)];
		left -= part.length;
	}
	return [];
}
async function openHandle(path, mode) {
	if (mode !== "createOrOpen") return open(path, FLAGS[mode]);
	try {
		return await open(path, FLAGS.existing);
	} catch (error) {
		if (diskError(error, path, "open").code !== "ENOENT") throw error;
		return open(path, FLAGS.create);
	}
}
async function syncName(directory) {
	if (process.platform === "win32") return;
	const handle = await open(directory, "r");
	try {
		await handle.sync();
	} finally {
		await handle.close();
	}
}
async function run(queue, path, what, job) {
	try {
		return await queue.run(job);
	} catch (error) {
		throw diskError(error, path, what);
	}
}
function realPorts(options) {
	const { logger, logThreshold } = options;
	return {
		clock: systemClock,
		timers: new NodeTimers(systemClock),
		random: new NodeRandom(),
		disk: new NodeDisk(),
		byteStreams: new NodeByteStreams(),
		checksum: nativeChecksum,
		compression: nodeCompression,
		crypto: nodeCrypto,
		logger,
		logThreshold,
		openStore: openLevelStore,
		stopProcess: (reason) => {
			logger.error("process stops", { err: reason });
			process.exit(70);
		}
	};
}
// packages/cluster/server/src/settings/setting.ts
const LISTENER_PREFIX = "listener.name.";
function listenerPrefix(listener) {
	return `${LISTENER_PREFIX}${listener.toLowerCase().replace(/[.-]/g, "_")}.`;
}
var ConfigError = class extends Error {
	name = "ConfigError";
};
function parseSetting(definition, text, where) {
	const wrong = (expected) => new ConfigError(`${definition.name} (${where}) must be ${expected}, not ${JSON.stringify(text)}`);
	const { type } = definition;
	switch (type.kind) {
		case "integer": {
			const { min, max, except } = type;
			const value = integerValue(text);
			if (!/^[+-]?\d{1,19}$/.test(text) || value < min || value > max) throw wrong(`a whole number from ${min} to ${max}`);
			if (value === except) throw wrong(`a whole number from ${min} to ${max}, but not ${except}`);
			return value;
		}
		case "decimal": {
			const value = Number(text);
			const { min, max } = type;
			if (!/^\d+(\.\d+)?$/.test(text) || value < min || value > max) throw wrong(`a number from ${min} to ${max}`);
			return value;
		}
		case "boolean":
			if (text !== "true" && text !== "false") throw wrong("true or false");
			return text === "true";
		case "text":
			if (text === "") throw wrong("a non-empty text; to unset it, remove the setting");
			return text;
		case "choice":
			if (!type.values.includes(text)) throw wrong(`one of ${type.values.join(", ")}`);
			return text;
		case "list": {
			const items = text === "" ? [] : text.split(",").map((item) => item.trim());
			if (items.includes("")) throw wrong("a list like a,b,c");
			if (new Set(items).size !== items.length) throw wrong("a list without duplicates");
			const { values } = type;
			if (values && !items.every((item) => values.includes(item))) throw wrong(`a list of ${values.join(", ")}`);
			return items;
		}
	}
}
var Settings = class Settings {
	#values;
	#given;
	#prefix;
	constructor(values, given, prefix = "") {
		this.#values = values;
		this.#given = given;
		this.#prefix = prefix;
	}
	ofListener(listener) {
		return new Settings(this.#values, this.#given, listenerPrefix(listener));
	}
	isPrefixed(name) {
		return this.#prefix !== "" && this.#given.has(this.#prefix + name);
	}
	get prefixedNames() {
		return [...this.#given.keys()].filter((name) => name.startsWith(LISTENER_PREFIX));
	}
	given(name) {
		return this.#given.get(this.#key(name));
	}
	integer(name) {
		const value = this.#values.get(this.#key(name));
		assert(typeof value === "number", "the setting has a value, which is a number", { name });
		return value;
	}
	flag(name) {
		const value = this.#values.get(this.#key(name));
		assert(typeof value === "boolean", "the setting is true or false", { name });
		return value;
	}
	text(name) {
		const value = this.#values.get(this.#key(name));
		assert(value === void 0 || typeof value === "string", "the setting is a text", { name });
		return value;
	}
	list(name) {
		const value = this.#values.get(this.#key(name)) ?? [];
		assert(typeof value === "object", "the setting is a list", { name });
		return value;
	}
	#key(name) {
		return this.isPrefixed(name) ? this.#prefix + name : name;
	}
};
// packages/cluster/server/src/settings/address.ts
const PORT_MAX = 65535;
const WILDCARDS = /* @__PURE__ */ new Set(["0.0.0.0", "::"]);
function parseAddress(text, where) {
	const match = /^(?:\[([^\]]+)\]|([^:[\]]*)):(\d{1,5})$/.exec(text);
	const port = Number(match?.[3]);
	if (!match || port > PORT_MAX) throw new ConfigError(`${where} must be host:port (IPv6: [host]:port), not ${JSON.stringify(text)}`);
	return {
		host: match[1] ?? (match[2] || "0.0.0.0"),
		port
	};
}
function formatAddress({ host, port }) {
	return isIPv6(host) ? `[${host}]:${port}` : `${host}:${port}`;
}
function isWildcard(host) {
	return WILDCARDS.has(host);
}
// packages/cluster/server/src/admin/health.ts
function readiness(facts, verbose) {
	const missing = facts.filter(({ ok }) => !ok);
	const lines = (verbose ? facts : missing).map(({ name, ok, detail }) => `[${ok ? "+" : "-"}] ${name}: ${detail}`);
	const verdict = missing.length === 0 ? "ready" : "not ready";
	return {
		status: missing.length === 0 ? 200 : 503,
		body: `${[...lines, verdict].join("\n")}\n`
	};
}
// packages/cluster/server/src/admin/may-stop.ts
const ASK_AGAIN_MS = 500;
const WAIT_SECONDS_MAX = 3600;
const REQUESTS_MAX = 8;
var MayStopRoute = class {
	#ask;
	#requests = 0;
	constructor(ask) {
		this.#ask = ask;
	}
	async answer(request) {
		const { wait, validateOnly, gone } = request;
		if (!/^\d+$/.test(wait) || Number(wait) > WAIT_SECONDS_MAX) return {
			status: 400,
			body: `wait must be a whole number of seconds from 0 to ${WAIT_SECONDS_MAX}\n`
		};
		if (this.#requests >= REQUESTS_MAX) return {
			status: 429,
			body: `${REQUESTS_MAX} requests for /may-stop are open already; try again later\n`
		};
		const deadlineMs = performance.now() + Number(wait) * 1e3;
		this.#requests++;
		try {
			for (;;) {
				const attempt = await this.#attempt(validateOnly);
				const leftMs = deadlineMs - performance.now();
				if (attempt.isFinal || leftMs <= 0) return responseOf(attempt);
				await setTimeout(Math.min(ASK_AGAIN_MS, leftMs));
				if (gone.aborted) return responseOf(attempt);
			}
		} finally {
			this.#requests--;
		}
	}
	async #attempt(validateOnly) {
		try {
			const answer = await this.#ask({ validateOnly });
			return {
				...answer,
				isFinal: answer.allowed
			};
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			if (error.code === "BROKER_ID_NOT_REGISTERED") return {
				allowed: true,
				reasons: [],
				warnings: ["the cluster does not know this node, so nothing relies on it"],
				reservedMs: 0,
				isFinal: true
			};
			const isFinal = error.code === "UNSUPPORTED_VERSION";
			return {
				allowed: false,
				reasons: [error.message],
				warnings: [],
				reservedMs: 0,
				isFinal
			};
		}
	}
};
function responseOf({ allowed, reasons, warnings, reservedMs }) {
	const yes = reservedMs > 0 ? `may stop within ${Math.floor(reservedMs / 1e3)} s` : "may stop";
	const lines = [...reasons.map((each) => `[-] ${each}`), ...warnings.map((each) => `[!] ${each}`)];
	return {
		status: allowed ? 200 : 503,
		body: `${[...lines, allowed ? yes : "must not stop"].join("\n")}\n`
	};
}
// packages/cluster/server/src/admin/admin-server.ts
const CONNECTIONS_MAX = 64;
const REQUEST_TIMEOUT_MS = 5e3;
const HEADER_BYTES_MAX = 8192;
const FORBIDDEN = {
	status: 403,
	body: "forbidden: show a client certificate whose principal is in admin.principals\n"
};
async function startAdminServer(address, subject) {
	const { https } = subject;
	const strangers = /* @__PURE__ */ new WeakSet();
	const anonymous = /* @__PURE__ */ new WeakSet();
	const mayStop = new MayStopRoute(subject.mayStop);
	const exposition = sharedExposition(() => subject.metrics());
	const server = createServer$2({
		requestTimeout: REQUEST_TIMEOUT_MS,
		headersTimeout: REQUEST_TIMEOUT_MS,
		maxHeaderSize: HEADER_BYTES_MAX
	}, (request, response) => {
		const isStranger = strangers.has(request.socket);
		if (isStranger) response.setHeader("connection", "close");
		if (isStranger) answer(request, response, probe(request, subject));
		else if (isRead(request, "/metrics")) exposition().then((body) => answer(request, response, {
			status: 200,
			body
		}), subject.stopProcess);
		else if (!isRead(request, "/may-stop")) answer(request, response, route(request, subject));
		else if (anonymous.has(request.socket)) answer(request, response, FORBIDDEN);
		else answerMayStop(request, response, mayStop).catch(subject.stopProcess);
	});
	server.maxConnections = CONNECTIONS_MAX;
	const acceptor = https && new TlsAcceptor({
		...https.tls,
		limits: limitsOf(https.tls)
	}, "http/1.1");
	acceptor?.guard(server, ({ socket, tls, refusal, authenticated, handOver }) => {
		const principal = tls?.principal ?? "User:ANONYMOUS";
		const isListed = principal !== "User:ANONYMOUS" && https?.principals.has(principal) === true;
		const isKnown = tls === void 0 || tls.isNode || isListed;
		if (!isKnown) anonymous.add(socket);
		if (isKnown || https?.principals.has("User:ANONYMOUS") === true) authenticated();
		else strangers.add(socket);
		if (refusal === void 0) handOver();
		else socket.destroy();
	});
	await listen(server, address);
	const { port } = server.address();
	return {
		address: formatAddress({
			host: address.host,
			port
		}),
		close: () => new Promise((resolve, reject) => {
			server.close((error) => error ? reject(error) : resolve());
			acceptor?.close();
			server.closeAllConnections();
		})
	};
}
function limitsOf({ limits }) {
	return {
		...limits,
		connectionsPerAddressMax: Math.min(limits.connectionsPerAddressMax, CONNECTIONS_MAX / 4)
	};
}
function listen(server, address) {
	return new Promise((resolve, reject) => {
		server.once("error", (error) => {
			const why = "code" in error && error.code === "EADDRINUSE" ? "is in use by another process" : error.message;
			reject(new ConfigError(`admin.listener ${formatAddress(address)}: ${why}. Choose another port`, { cause: error }));
		});
		server.listen({
			host: address.host,
			port: address.port
		}, resolve);
	});
}
function answer(request, response, { status, body }) {
	response.writeHead(status, {
		"content-type": "text/plain; version=0.0.4; charset=utf-8",
		"cache-control": "no-store"
	});
	response.end(request.method === "HEAD" ? void 0 : body);
}
function probe(request, subject) {
	if (!/^\/(livez|readyz)(\?|$)/.test(request.url ?? "")) return FORBIDDEN;
	const { status } = route(request, subject);
	return {
		status,
		body: `${STATUS_CODES[status]}\n`
	};
}
function isRead({ method, url = "" }, path) {
	return (method === "GET" || method === "HEAD") && url.split("?", 1)[0] === path;
}
async function answerMayStop(request, response, mayStop) {
	const gone = new AbortController();
	response.once("close", () => gone.abort());
	const wait = new URLSearchParams(request.url?.split("?", 2)[1]).get("wait") ?? "0";
	answer(request, response, await mayStop.answer({
		wait,
		validateOnly: request.method === "HEAD",
		gone: gone.signal
	}));
}
function route(request, subject) {
	if (request.method !== "GET" && request.method !== "HEAD") return {
		status: 405,
		body: "only GET and HEAD are supported\n"
	};
	const [path, query = ""] = (request.url ?? "").split("?", 2);
	switch (path) {
		case "/livez": {
			const lagMs = Math.round(subject.lag.maxMs);
			if (lagMs <= subject.lagMsMax) return {
				status: 200,
				body: "live\n"
			};
			return {
				status: 503,
				body: `[-] event loop: blocked for ${lagMs} ms, the limit is ${subject.lagMsMax} ms\n`
			};
		}
		case "/readyz": {
			const options = new URLSearchParams(query);
			return readiness(options.has("in-sync") ? [...subject.facts(), subject.inSync()] : subject.facts(), options.has("verbose"));
		}
		case "/version": return {
			status: 200,
			body: subject.versions()
		};
		default: return {
			status: 404,
			body: "not found; available are /livez, /readyz (?verbose, ?in-sync), /may-stop, /metrics and /version\n"
		};
	}
}
// packages/cluster/server/src/admin/in-sync-latch.ts
var InSyncLatch = class {
	#ports;
	#node;
	#timeoutMs;
	#readyAtMs;
	#opened;
	constructor(ports, node, timeoutMs) {
		this.#ports = ports;
		this.#node = node;
		this.#timeoutMs = timeoutMs;
	}
	check() {
		if (this.#opened !== void 0) return this.#opened;
		const name = "in-sync";
		if (!this.#node.isReady) return {
			name,
			ok: false,
			detail: "the node is not ready"
		};
		const nowMs = this.#ports.clock.nowMs();
		this.#readyAtMs ??= nowMs;
		const missing = this.#node.inSync().filter(({ ok }) => !ok);
		const detail = missing.map((fact) => fact.detail).join("; ");
		if (missing.length > 0 && nowMs - this.#readyAtMs < this.#timeoutMs) return {
			name,
			ok: false,
			detail
		};
		if (missing.length > 0) this.#ports.logger.warn("node counts as ready without being in sync", {
			detail,
			timeoutMs: this.#timeoutMs
		});
		const how = missing.length > 0 ? `given up after health.in.sync.timeout.ms: ${detail}` : "reached after the start";
		this.#opened = {
			name,
			ok: true,
			detail: how
		};
		return this.#opened;
	}
};
// packages/cluster/server/src/admin/lost-lines.ts
var LostLines = class {
	#lines = 0;
	add(lines) {
		this.#lines += lines;
	}
	*samples() {
		yield counter("moldau_log_lost_lines_total", "Log lines of this node that could not be written.", this.#lines);
	}
};
// packages/cluster/server/src/admin/node-info.ts
function nodeInfo({ nodeId, roles }) {
	const labels = {
		node_id: String(nodeId),
		roles: [...roles].sort().join(",")
	};
	return { samples: () => [gauge("moldau_node_info", "Always 1; the labels describe the node", 1, labels)] };
}
// packages/cluster/server/src/admin/versions.ts
function versionsText(release, image) {
	return `${[
		...release === void 0 ? [] : [`moldau ${release}`],
		`node ${process$1.versions.node} on ${process$1.platform} ${process$1.arch}`,
		...SUPPORTED_FEATURES.map(({ name, minLevel, maxLevel }) => `${name} ${image?.features.get(name) ?? "unknown"}, supported ${minLevel} to ${maxLevel}`)
	].join("\n")}\n`;
}
// packages/cluster/server/src/cluster-defaults.ts
function overruledDefaults(given, image) {
	return [...given].map(([name, value]) => ({
		name,
		given: value,
		inForce: clusterConfigValue(image, name)
	})).filter((each) => each.given !== each.inForce);
}
// packages/cluster/server/src/garbage-collection.ts
const V8_MAJOR_MIN = 13;
function collectByAllMemory() {
	if (Number.parseInt(process.versions.v8, 10) >= V8_MAJOR_MIN) setFlagsFromString("--external-memory-accounted-in-global-limit");
}
// packages/cluster/server/src/admin/process-metrics.ts
const RESOLUTION_MS = 20;
const WINDOW_MS = 5e3;
var LoopLag = class {
	#histogram = monitorEventLoopDelay({ resolution: RESOLUTION_MS });
	#timer;
	#lastWindowMaxMs = 0;
	constructor() {
		this.#histogram.enable();
		this.#timer = setInterval(() => {
			this.#lastWindowMaxMs = this.#windowMaxMs();
			this.#histogram.reset();
		}, WINDOW_MS);
		this.#timer.unref();
	}
	get maxMs() {
		return Math.max(this.#lastWindowMaxMs, this.#windowMaxMs());
	}
	close() {
		clearInterval(this.#timer);
		this.#histogram.disable();
	}
	#windowMaxMs() {
		return this.#histogram.count === 0 ? 0 : Math.max(0, this.#histogram.max / 1e6 - RESOLUTION_MS);
	}
};
function processMetrics(lag, startedAtMs) {
	const sample = (name, help, value, type = "gauge") => ({
		name,
		help,
		type,
		labels: {},
		value
	});
	return { *samples() {
		const { user, system } = process.cpuUsage();
		const memory = process.memoryUsage();
		yield sample("process_cpu_seconds_total", "Processor time used.", (user + system) / 1e6, "counter");
		yield sample("process_resident_memory_bytes", "Memory held in RAM.", memory.rss);
		yield sample("process_start_time_seconds", "Unix time of the start.", startedAtMs / 1e3);
		yield sample("process_open_fds", "Open file descriptors; NaN if the system does not report them.", openFiles());
		yield sample("nodejs_heap_size_used_bytes", "JavaScript's heap in use.", memory.heapUsed);
		yield sample("nodejs_external_memory_bytes", "Buffers outside of the heap.", memory.external);
		yield sample("nodejs_eventloop_lag_max_seconds", "Longest time for which the event loop was recently blocked.", lag.maxMs / 1e3);
		const io = storageBytes();
		const disk = "kafka_server_kafkaserver_linux_disk";
		yield sample(`${disk}_read_bytes`, "Bytes read from storage; NaN if the system does not report them.", io.read);
		yield sample(`${disk}_write_bytes`, "Bytes written to storage; NaN if the system does not report them.", io.written);
	} };
}
function storageBytes() {
	try {
		const text = readFileSync("/proc/self/io", "utf8");
		return {
			read: Number(/^read_bytes: (\d+)/m.exec(text)?.[1]),
			written: Number(/^write_bytes: (\d+)/m.exec(text)?.[1])
		};
	} catch {
		return {
			read: NaN,
			written: NaN
		};
	}
}
function openFiles() {
	try {
		return readdirSync("/proc/self/fd").length;
	} catch {
		return NaN;
	}
}
// packages/cluster/server/src/open-node.ts
var OpenNode = class {
	startedAtMs = Date.now();
	roles = [];
	lag = new LoopLag();
	tls;
	admin;
	#roleCount;
	constructor(roleCount) {
		this.#roleCount = roleCount;
	}
	health() {
		const started = this.roles.length === this.#roleCount;
		return [{
			name: "start",
			ok: started,
			detail: started ? "done" : "opening directories and listeners"
		}, ...this.roles.flatMap((role) => role.health())];
	}
	get isReady() {
		return this.health().every(({ ok }) => ok);
	}
	inSync() {
		return this.roles.map((role) => role.inSync());
	}
	async mayStop(options) {
		const role = this.roles.at(-1);
		if (role === void 0) throw new RequestError("BROKER_NOT_AVAILABLE", "the node is starting or stopping, so it cannot ask the controllers");
		return await role.mayStop(options);
	}
	metrics() {
		return [processMetrics(this.lag, this.startedAtMs), ...this.roles.map(({ metrics }) => metrics)];
	}
	async close() {
		for (const role of this.roles.splice(0).reverse()) await role.close();
		await this.admin?.close();
		this.tls?.close();
		this.lag.close();
	}
};
// packages/cluster/server/src/listeners.ts
const PROTOCOLS = [
	"PLAINTEXT",
	"SSL",
	"SASL_PLAINTEXT",
	"SASL_SSL"
];
const ROLES = /* @__PURE__ */ new Map([["GRPC", "broker"], ["CONTROLLER", "controller"]]);
const ADMIN = "ADMIN";
const USUAL_PROTOCOLS = new Map([...PROTOCOLS.map((name) => [name, name]), ...[...ROLES.keys(), "KAFKA"].map((name) => [name, "PLAINTEXT"])]);
function readListeners(settings, roles) {
	const listen = namedAddresses(settings, "listeners");
	const advertised = namedAddresses(settings, "advertised.listeners");
	for (const name of advertised.keys()) if (!listen.has(name)) throw new ConfigError(`advertised.listeners has ${name}, but listeners does not`);
	for (const [name, role] of ROLES) if (roles.has(role) && !listen.has(name)) throw new ConfigError(`listeners has no ${name}://host:port: a ${role} needs it`);
	const protocols = protocolMap(settings);
	const ofRoles = /* @__PURE__ */ new Map();
	const kafka = [];
	for (const [name, address] of listen) {
		const protocol = protocols.get(name);
		if (protocol === void 0) throw new ConfigError(`listeners has ${name}, but listener.security.protocol.map has no protocol for it: add ${name}:PLAINTEXT there for Kafka clients`);
		const role = ROLES.get(name) ?? "broker";
		if (!roles.has(role)) throw new ConfigError(`listeners has ${name}, but process.roles has no ${role}: add the role or remove the listener`);
		const dialled = advertised.get(name);
		if (isWildcard((dialled ?? address).host)) throw new ConfigError(`advertised.listeners must have an address for ${name}: clients cannot connect to ${(dialled ?? address).host}`);
		const listener = {
			name,
			protocol,
			listen: address,
			advertised: dialled && formatAddress(dialled)
		};
		if (ROLES.has(name)) ofRoles.set(role, listener);
		else kafka.push(listener);
	}
	const listeners = {
		roles: ofRoles,
		kafka,
		admin: adminListener(settings)
	};
	if (hasTls(listeners.admin) && listen.has(ADMIN)) throw new ConfigError(`listeners has ${ADMIN}, which is the name of an admin.listener with TLS: choose another name`);
	checkPrefixes(settings, listeners);
	return listeners;
}
function allListeners({ admin, roles, kafka }) {
	return [
		admin,
		...roles.values(),
		...kafka
	];
}
function hasTls({ protocol }) {
	return protocol === "SSL" || protocol === "SASL_SSL";
}
function isOfOtherRole(name, { roles }) {
	return name !== ADMIN && !roles.has(ROLES.get(name) ?? "broker");
}
function namedAddresses(settings, setting) {
	const addresses = /* @__PURE__ */ new Map();
	for (const text of settings.list(setting)) {
		const [, typed, address] = /^([^:/]+):\/\/(.*)$/.exec(text) ?? [];
		if (typed === void 0 || address === void 0) throw new ConfigError(`${setting} must be a list of NAME://host:port, not ${JSON.stringify(text)}`);
		const name = typed.trim().toUpperCase();
		if (addresses.has(name)) throw new ConfigError(`${setting} has ${name} twice`);
		addresses.set(name, parseAddress(address, setting));
	}
	return addresses;
}
function protocolMap(settings) {
	const setting = "listener.security.protocol.map";
	const given = /* @__PURE__ */ new Map();
	for (const text of settings.list(setting)) {
		const [name = "", written, ...more] = text.split(":").map((part) => part.trim().toUpperCase());
		const protocol = PROTOCOLS.find((each) => each === written);
		if (name === "" || more.length > 0 || protocol === void 0) throw new ConfigError(`${setting} must be a list of NAME:${PROTOCOLS.join("|")}, not ${JSON.stringify(text)}`);
		if (given.has(name)) throw new ConfigError(`${setting} has ${name} twice`);
		given.set(name, protocol);
	}
	if (given.get("CONTROLLER")?.startsWith("SASL")) throw new ConfigError(`${setting} gives CONTROLLER SASL, but nodes authenticate with certificates: use SSL`);
	if (given.get("GRPC") === "SASL_PLAINTEXT") throw new ConfigError(`${setting} gives GRPC SASL_PLAINTEXT, but other nodes need TLS to authenticate there: use SASL_SSL`);
	return new Map([...USUAL_PROTOCOLS, ...given]);
}
function adminListener(settings) {
	const text = settings.text("admin.listener") ?? "";
	const listen = parseAddress(text.replace(/^https?:\/\//i, ""), "admin.listener");
	return {
		name: ADMIN,
		protocol: /^https:\/\//i.test(text) ? "SSL" : "PLAINTEXT",
		listen,
		advertised: void 0
	};
}
function checkPrefixes(settings, listeners) {
	const prefixes = allListeners(listeners).map(({ name }) => listenerPrefix(name));
	for (const setting of settings.prefixedNames) {
		const [name = ""] = setting.slice(14).toUpperCase().split(".");
		if (!prefixes.includes(listenerPrefix(name)) && !isOfOtherRole(name, listeners)) throw new ConfigError(`${setting} is for the listener ${name}, but listeners has none of that name`);
	}
}
// packages/cluster/server/src/exposure.ts
function refuseExposure(listeners, config) {
	for (const listener of allListeners(listeners)) {
		if (isLoopback(listener.listen.host)) continue;
		const danger = dangerOf(config.listeners.find((each) => each.listener === listener), listener === listeners.admin || listener === listeners.roles.get("controller"));
		if (danger === void 0) continue;
		throw new ConfigError(`${formatAddress(listener.listen)} can be reached from other machines, and the listener ${listener.name} ${danger}. Lock it (moldau security init), listen on 127.0.0.1, or set insecure.listeners=true on a network where everyone may have full access`);
	}
}
function dangerOf(tls, isClosed) {
	if (tls === void 0) return "has no TLS";
	if (tls.isOptional) return "is in ssl.optional.listeners";
	return isClosed || tls.listener.protocol === "SASL_SSL" || tls.clientAuth === "required" ? void 0 : "has neither SASL nor ssl.client.auth=required";
}
// packages/cluster/server/src/settings/definitions.ts
const INT_MAX = 2147483647;
const OF_NODE = NODE_CONFIGS.map(({ name, type, defaultValue, doc, perListener }) => ({
	name,
	...perListener && { perListener },
	type,
	doc,
	...defaultValue !== void 0 && { default: defaultValue }
}));
const OF_CLUSTER = [
	...TOPIC_CONFIGS,
	...GROUP_CONFIGS,
	...BROKER_CONFIGS
].filter(({ scopes }) => scopes.includes("cluster"));
const CLUSTER_DEFAULTS = OF_CLUSTER.map(({ defaultName, type, defaultValue, doc }) => ({
	name: defaultName,
	type,
	doc: `${doc} Default ${defaultValue}.`
}));
const CLUSTER_DEFAULT_NAMES = CLUSTER_DEFAULTS.map(({ name }) => name);
const GREATER_UNITS = OF_CLUSTER.flatMap(({ defaultName, greaterUnits }) => [...greaterUnits ?? []].map(([name, factor]) => ({
	name,
	of: defaultName,
	factor
})));
const UNITS = GREATER_UNITS.map(({ name, of }) => ({
	name,
	type: {
		kind: "integer",
		bits: 32,
		min: 1,
		max: INT_MAX
	},
	doc: `${of} in ${name.slice(name.lastIndexOf(".") + 1)}. Give only one of them.`
}));
const SETTING_DEFINITIONS = [
	...OF_NODE,
	...CLUSTER_DEFAULTS,
	...UNITS
];
// packages/cluster/server/src/settings/principal-list.ts
function splitPrincipals(text) {
	return (text?.match(/(?:\\.|[^;])+/g) ?? []).map((each) => each.trim());
}
// packages/cluster/server/src/tls/mapping-rules.ts
const RULE = /^(?:DEFAULT|RULE:((?:\\.|[^\\/])*)\/((?:\\.|[^\\/])*)\/([LU]?))\s*(?:,\s*|$)/;
const JAVA_ESCAPES = /^\\[AEGHPQRVXZaehpz]/;
function parseMappingRules(text) {
	const rules = [];
	for (let rest = text.trim(); rest !== "";) {
		const [whole, pattern, replacement = "", letterCase = ""] = RULE.exec(rest) ?? [];
		if (whole === void 0) throw wrong(rest, "a rule is RULE:pattern/replacement/ or DEFAULT");
		rules.push(pattern === void 0 ? (subject) => subject : ruleOf({
			pattern,
			replacement,
			letterCase
		}));
		rest = rest.slice(whole.length);
	}
	return (subject) => {
		for (const rule of rules) {
			const name = rule(subject);
			if (name !== void 0) return name === "" ? void 0 : userPrincipal(name);
		}
	};
}
function ruleOf({ pattern, replacement, letterCase }) {
	const anywhere = compile(pattern);
	const whole = new RegExp(`^(?:${anywhere.source})$`, anywhere.ignoreCase ? "i" : "");
	const template = replacement.replace(/\\(.)|\$\{(\w+)\}|\$0/g, (_, escaped, group) => {
		if (escaped !== void 0) return escaped === "$" ? "$$" : escaped;
		return group === void 0 ? "$&" : `$<${group}>`;
	});
	return (subject) => {
		if (!whole.test(subject)) return void 0;
		const name = subject.replace(anywhere, template);
		if (letterCase === "") return name;
		return letterCase === "L" ? name.toLowerCase() : name.toUpperCase();
	};
}
function compile(pattern) {
	const foreign = pattern.match(/\\.|&&/g)?.find((each) => each === "&&" || JAVA_ESCAPES.test(each));
	if (foreign !== void 0) throw wrong(pattern, `JavaScript's regular expressions have no ${foreign}`);
	const source = pattern.replace(/^(\^?)\(\?i\)/, "$1");
	try {
		return new RegExp(source, source === pattern ? "g" : "gi");
	} catch (error) {
		if (!(error instanceof SyntaxError)) throw error;
		throw wrong(pattern, error.message);
	}
}
function wrong(text, why) {
	return new ConfigError(`ssl.principal.mapping.rules has ${JSON.stringify(text)}: ${why}`);
}
// packages/cluster/server/src/tls/tls-config.ts
function readTls(settings, all) {
	const optional = settings.list("ssl.optional.listeners").map((name) => name.toUpperCase());
	const nodes = principalsOf(settings, "node.principals");
	const ofRoles = [...all.roles.values()];
	const listeners = allListeners(all).filter(hasTls).map((listener) => {
		const { name, protocol } = listener;
		const own = settings.ofListener(name);
		const isForNodes = ofRoles.includes(listener);
		const isAdmin = listener === all.admin;
		const isOptional = optional.includes(name);
		const keyStore = keyStoreOf(own);
		const trustStore = trustStoreOf(own);
		const prefix = protocol === "SASL_SSL" || isAdmin ? listenerPrefix(name) : "";
		const usual = isAdmin && trustStore !== void 0 ? "requested" : "none";
		const clientAuth = own.given(`${prefix}ssl.client.auth`) ?? usual;
		if (keyStore === void 0) throw new ConfigError(`the listener ${name} has TLS, but ssl.keystore.location is missing: moldau security init makes certificates`);
		if (trustStore === void 0 && (isForNodes || clientAuth !== "none")) throw new ConfigError(`the listener ${name} checks certificates, but ssl.truststore.location is missing`);
		if (isOptional && protocol === "SASL_SSL" && !isForNodes) throw new ConfigError(`ssl.optional.listeners has ${name}, but a Kafka listener with SASL cannot serve anonymous clients: give them a second listener`);
		const knowsNodes = isForNodes || isAdmin && clientAuth !== "none";
		return {
			listener,
			isForNodes,
			isOptional,
			keyStore,
			trustStore,
			clientAuth,
			algorithms: algorithmsOf(own),
			principalOf: parseMappingRules(own.text("ssl.principal.mapping.rules") ?? ""),
			isNode: knowsNodes ? (subject) => nodes.has(userPrincipal(subject)) : void 0
		};
	});
	for (const name of optional) if (!isOfOtherRole(name, all) && !listeners.some(({ listener }) => listener.name === name)) throw new ConfigError(`ssl.optional.listeners has ${name}, which is not a listener with TLS`);
	const forNodes = listeners.filter(({ isForNodes }) => isForNodes);
	if (forNodes.length > 0 && forNodes.length < ofRoles.length) throw new ConfigError("only one of GRPC and CONTROLLER has TLS, but nodes connect to both alike: give both TLS");
	return {
		listeners,
		dialsAs: dialsAs(settings, forNodes),
		adminPrincipals: principalsOf(settings, "admin.principals")
	};
}
function dialsAs(settings, forNodes) {
	const setting = "security.inter.broker.protocol";
	const protocol = settings.text(setting);
	if (protocol === "SSL" && forNodes.length === 0) throw new ConfigError(`${setting} is SSL, but listener.security.protocol.map gives GRPC and CONTROLLER no TLS`);
	if (protocol !== "PLAINTEXT") return forNodes[0];
	const strict = forNodes.find(({ isOptional }) => !isOptional)?.listener.name;
	if (strict === void 0) return void 0;
	throw new ConfigError(`${setting} is PLAINTEXT, but ${strict} requires TLS: add it to ssl.optional.listeners`);
}
function keyStoreOf(settings) {
	const place = placeOf(settings, {
		files: ["ssl.keystore.location", "ssl.key.location"],
		texts: ["ssl.keystore.key", "ssl.keystore.certificate.chain"]
	});
	const storePassword = settings.text("ssl.keystore.password");
	return place && {
		...place,
		storePassword,
		keyPassword: settings.text("ssl.key.password")
	};
}
function trustStoreOf(settings) {
	const place = placeOf(settings, {
		files: ["ssl.truststore.location"],
		texts: ["ssl.truststore.certificates"]
	});
	return place && {
		...place,
		storePassword: settings.text("ssl.truststore.password"),
		keyPassword: void 0
	};
}
function placeOf(settings, names) {
	const given = [...names.files, ...names.texts].filter((name) => settings.given(name) !== void 0);
	const prefixed = given.filter((name) => settings.isPrefixed(name));
	const used = prefixed.length > 0 ? prefixed : given;
	if (used.length === 0) return void 0;
	const values = used.map((name) => settings.text(name) ?? "");
	if (used.every((name) => names.texts.includes(name))) return {
		label: used.join(" with "),
		files: [],
		text: values.join("\n")
	};
	if (used.every((name) => names.files.includes(name))) return {
		label: `${used[0]} ${values.join(" with ")}`,
		files: values,
		text: ""
	};
	throw new ConfigError(`${used.join(" and ")} give the same store as a file and as text: keep one form`);
}
function algorithmsOf(settings) {
	const suites = settings.list("ssl.cipher.suites");
	const hasSuite = (version) => suites.length === 0 || suites.some((suite) => suite.includes("_WITH_") === (version === "TLSv1.2"));
	const versions = settings.list("ssl.enabled.protocols").filter(hasSuite);
	if (versions.length === 0) throw new ConfigError("ssl.enabled.protocols and ssl.cipher.suites leave no version of TLS");
	return {
		minVersion: versions.includes("TLSv1.2") ? "TLSv1.2" : "TLSv1.3",
		maxVersion: versions.includes("TLSv1.3") ? "TLSv1.3" : "TLSv1.2",
		...suites.length > 0 && { ciphers: suites.map(openSslName).join(":") }
	};
}
function openSslName(suite) {
	const name = suite.includes("_WITH_") ? suite.replace(/^TLS_(RSA_)?|WITH_|CBC_|(?<=AES)_|(?<=POLY1305)_SHA256/g, "").replaceAll("_", "-") : suite;
	if (suite.startsWith("TLS_") && getCiphers().includes(name.toLowerCase())) return name;
	throw new ConfigError(`ssl.cipher.suites has the unknown suite ${suite}: use names such as TLS_AES_128_GCM_SHA256`);
}
function principalsOf(settings, name) {
	const principals = splitPrincipals(settings.text(name));
	const wrong = principals.find((each) => !/^User:./.test(each));
	if (wrong === void 0) return new Set(principals);
	throw new ConfigError(`${name} must be a list like User:a;User:b, but it has ${JSON.stringify(wrong)}`);
}
// packages/cluster/server/src/node-config.ts
function nodeConfig(settings) {
	for (const name of [
		"process.roles",
		"node.id",
		"controller.quorum.voters",
		"metadata.log.dir"
	]) if (!settings.given(name)) throw new ConfigError(`${name} is missing: every node needs it`);
	const roles = new Set(settings.list("process.roles").filter((role) => role === "broker" || role === "controller"));
	const nodeId = settings.integer("node.id");
	const voters = parseVoters(settings.list("controller.quorum.voters"));
	const listeners = readListeners(settings, roles);
	const tls = readTls(settings, listeners);
	if (!settings.flag("insecure.listeners")) refuseExposure(listeners, tls);
	refuseSharedPorts(allListeners(listeners).map(({ listen }) => listen));
	const clusterId = settings.text("cluster.id");
	if (clusterId !== void 0) checkClusterId(clusterId);
	checkRoles(settings, {
		roles,
		nodeId,
		voters
	});
	checkSessionTimeouts(settings);
	const own = voters.find((voter) => voter.nodeId === nodeId);
	if (own !== void 0) checkOwnAddress(own, listeners.roles.get("controller"));
	const logDirs = settings.list("log.dirs").map((directory) => path.resolve(directory));
	const nodeDir = path.resolve(settings.text("metadata.log.dir") ?? "");
	for (const directory of logDirs) {
		if (!isWithin(nodeDir, directory)) continue;
		throw new ConfigError(`metadata.log.dir ${nodeDir} must not be in log.dirs (${directory}): that directory is only for records`);
	}
	return {
		nodeId,
		roles,
		clusterId,
		voters,
		listeners,
		tls,
		logDirs,
		nodeDir,
		rack: settings.text("broker.rack"),
		host: settings.text("broker.host"),
		initialConfigs: initialClusterConfigs(settings),
		settings
	};
}
function initialClusterConfigs(settings) {
	const configs = /* @__PURE__ */ new Map();
	for (const name of CLUSTER_DEFAULT_NAMES) {
		const text = settings.given(name);
		if (text !== void 0) configs.set(name, text);
	}
	for (const { name, of, factor } of GREATER_UNITS) {
		if (settings.given(name) === void 0) continue;
		const twice = [of, ...GREATER_UNITS.filter((unit) => unit.of === of).map((unit) => unit.name)].filter((each) => settings.given(each) !== void 0);
		if (twice.length > 1) throw new ConfigError(`${twice.join(" and ")} set the same config: keep one of them`);
		configs.set(of, String(settings.integer(name) * factor));
	}
	return configs;
}
function parseVoters(voters) {
	const parsed = voters.map((voter) => {
		const match = /^(\d{1,9})@(.+)$/.exec(voter);
		if (!match?.[1] || !match[2]) throw new ConfigError(`controller.quorum.voters must be a list of id@host:port, not ${JSON.stringify(voter)}`);
		const address = formatAddress(parseAddress(match[2], "controller.quorum.voters"));
		return {
			nodeId: Number(match[1]),
			address
		};
	});
	if (new Set(parsed.map(({ nodeId }) => nodeId)).size !== parsed.length) throw new ConfigError("controller.quorum.voters has the same node id twice");
	const given = parsed.map(({ address }) => address).filter((address) => !address.endsWith(":0"));
	if (new Set(given).size !== given.length) throw new ConfigError("controller.quorum.voters has the same address twice: each controller needs its own");
	return parsed;
}
function checkClusterId(clusterId) {
	if (/^[A-Za-z0-9_-]{22}$/.test(clusterId) && uuidFromBytes(uuidToBytes(clusterId)) === clusterId) return;
	throw new ConfigError(`cluster.id must be 16 random bytes as 22 characters of URL-safe base64, such as "${uuidFromBytes(randomBytes(16))}"`);
}
function checkSessionTimeouts(settings) {
	const [shortest, longest] = ["group.min.session.timeout.ms", "group.max.session.timeout.ms"];
	if (settings.integer(shortest) <= settings.integer(longest)) return;
	throw new ConfigError(`${shortest}=${settings.integer(shortest)} is above ${longest}=${settings.integer(longest)}: no member could join a group`);
}
function isWithin(inner, outer) {
	const relative = path.relative(outer, inner);
	return relative === "" || !(relative.startsWith("..") || path.isAbsolute(relative));
}
function refuseSharedPorts(addresses) {
	const seen = /* @__PURE__ */ new Set();
	for (const { port } of addresses) {
		if (port !== 0 && seen.has(port)) throw new ConfigError(`port ${port} is used by two listeners of this node`);
		seen.add(port);
	}
}
function checkOwnAddress(own, listener) {
	if (listener === void 0) return;
	const dialled = listener.advertised ?? formatAddress(listener.listen);
	const ports = [own.address, dialled].map((address) => parseAddress(address, "listeners").port);
	if (ports.includes(0) || ports[0] === ports[1]) return;
	throw new ConfigError(`controller.quorum.voters has this node at ${own.address}, but its CONTROLLER listener is at ${dialled}: use the same port, or set the port that others connect to in advertised.listeners`);
}
function checkRoles(settings, { roles, nodeId, voters }) {
	if (roles.has("broker") && settings.list("log.dirs").length === 0) throw new ConfigError("log.dirs is missing: a broker stores its records there");
	if (!roles.has("broker") && settings.list("log.dirs").length > 0) throw new ConfigError("log.dirs is for brokers, and process.roles has no broker: a controller uses metadata.log.dir");
	for (const name of ["broker.rack", "broker.host"]) {
		if (roles.has("broker") || settings.given(name) === void 0) continue;
		throw new ConfigError(`${name} is for brokers, and process.roles has no broker: remove it`);
	}
	if (!roles.has("controller") && voters.some((voter) => voter.nodeId === nodeId)) throw new ConfigError(`node.id ${nodeId} is a controller in controller.quorum.voters, but process.roles has no controller: give the broker another id`);
}
// packages/cluster/server/src/settings/properties.ts
function propertiesText(bytes) {
	try {
		return savedText(bytes);
	} catch (error) {
		if (!(error instanceof MalformedBytesError) || byteOrderMark(bytes)?.encoding.startsWith("utf-16")) throw error;
		return Buffer.from(bytes).toString("latin1");
	}
}
function parseProperties(text, file) {
	try {
		return readProperties(text, file);
	} catch (error) {
		throw error instanceof SyntaxError ? new ConfigError(error.message, { cause: error }) : error;
	}
}
// packages/cluster/server/src/settings/listener-prefix.ts
const PER_LISTENER = SETTING_DEFINITIONS.filter(({ perListener }) => perListener);
function prefixedDefinition(name) {
	if (!name.startsWith("listener.name.")) return void 0;
	const rest = name.slice(14);
	const definition = PER_LISTENER.find((each) => rest.endsWith(`.${each.name}`));
	if (definition === void 0) return void 0;
	const listener = rest.slice(0, -definition.name.length - 1).replace(/\.oauthbearer$/, "");
	return {
		...definition,
		name: listenerPrefix(listener) + definition.name
	};
}
// packages/cluster/server/src/settings/nearest-name.ts
function nearestName(name, known) {
	let best;
	let bestDistance = Math.floor(name.length / 3) + 1;
	for (const candidate of known) {
		const distance = editDistance(name.toLowerCase(), candidate);
		if (distance < bestDistance) [best, bestDistance] = [candidate, distance];
	}
	return best;
}
function editDistance(source, target) {
	let row = Array.from({ length: target.length + 1 }, (_, index) => index);
	for (let i = 1; i <= source.length; i++) {
		const next = [i];
		for (let j = 1; j <= target.length; j++) {
			const substituted = (row[j - 1] ?? 0) + (source[i - 1] === target[j - 1] ? 0 : 1);
			next.push(Math.min(substituted, (row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1));
		}
		row = next;
	}
	return row[target.length] ?? 0;
}
// packages/cluster/server/src/settings/read-settings.ts
const ENV_PREFIX = "MOLDAU_";
const ENV_OF_OTHERS = /* @__PURE__ */ new Set([
	"MOLDAU_BOOTSTRAP_SERVER",
	"MOLDAU_PROFILE",
	"MOLDAU_CONFIG_DIR",
	...[
		"URL",
		"USER",
		"PASSWORD",
		"TOKEN",
		"CA"
	].map((name) => `MOLDAU_REGISTRY_${name}`)
]);
const BY_NAME = new Map(SETTING_DEFINITIONS.map((one) => [one.name, one]));
const BY_VARIABLE = new Map(SETTING_DEFINITIONS.map(({ name }) => [environmentVariable(name), name]));
const SECRET_NAMES = SETTING_DEFINITIONS.filter(({ type }) => isSecret(type)).map(({ name }) => name);
function environmentVariable(name) {
	return ENV_PREFIX + name.toUpperCase().replaceAll(".", "_");
}
function readSettings(sources) {
	const problems = [];
	const warnings = [];
	const given = /* @__PURE__ */ new Map();
	const definitions = new Map(BY_NAME);
	const give = (definition, text, where) => {
		const { name, type } = definition;
		const before = given.get(name);
		if (before && before.text !== text) {
			const shown = (value) => isSecret(type) ? "" : ` (${value})`;
			warnings.push(`${name} is set twice: ${where}${shown(text)} wins over ${before.where}${shown(before.text)}`);
		}
		definitions.set(name, definition);
		given.set(name, {
			text,
			where
		});
	};
	for (const source of [
		fileEntries(sources),
		environmentEntries(sources),
		setEntries(sources)
	]) {
		const seen = /* @__PURE__ */ new Map();
		for (const { name: written, text, where } of source) {
			const definition = BY_NAME.get(written) ?? prefixedDefinition(written);
			const name = definition?.name ?? written;
			const twice = seen.get(name);
			if (definition === void 0) problems.push(unknownSetting(name, where));
			else if (twice !== void 0) problems.push(`${name} is set twice: ${twice} and ${where}. Keep one of them`);
			else give(definition, canonicalValue(definition.type, text), where);
			seen.set(name, where);
		}
	}
	const values = /* @__PURE__ */ new Map();
	for (const definition of definitions.values()) {
		const entry = given.get(definition.name);
		const text = entry?.text ?? definition.default;
		if (text === void 0) continue;
		try {
			values.set(definition.name, parseSetting(definition, text, entry?.where ?? "default"));
		} catch (error) {
			if (!(error instanceof ConfigError)) throw error;
			problems.push(error.message);
		}
	}
	if (problems.length > 0) throw new ConfigError(problems.join("\n"));
	return {
		settings: new Settings(values, new Map([...given].map(([name, { text }]) => [name, text]))),
		warnings
	};
}
function publicSettings(sources) {
	return [
		...fileEntries(sources),
		...environmentEntries(sources),
		...setEntries(sources)
	].map(({ name, text, where }) => {
		const definition = BY_NAME.get(name) ?? prefixedDefinition(name);
		const isPublic = definition !== void 0 && !SECRET_NAMES.some((secret) => text.includes(secret));
		return {
			name: definition?.name,
			text: isPublic && !isSecret(definition.type) ? text : void 0,
			where
		};
	});
}
function fileEntries({ file }) {
	if (!file) return [];
	return parseProperties(file.text, file.path).map(({ name, value, line }) => ({
		name,
		text: value,
		where: `${file.path}:${line}`
	}));
}
function environmentEntries({ env }) {
	const entries = [];
	for (const [variable, text] of Object.entries(env)) {
		if (!variable.startsWith(ENV_PREFIX) || ENV_OF_OTHERS.has(variable) || text === void 0) continue;
		const name = BY_VARIABLE.get(variable) ?? variable.slice(7).toLowerCase().replaceAll("_", ".");
		entries.push({
			name,
			text,
			where: `environment ${variable}`
		});
	}
	return entries;
}
function setEntries({ sets }) {
	return sets.map((set) => {
		const equals = set.indexOf("=");
		if (equals < 1) throw new ConfigError(`--set needs name=value, not ${JSON.stringify(set)}`);
		return {
			name: set.slice(0, equals),
			text: set.slice(equals + 1),
			where: "--set"
		};
	});
}
function unknownSetting(name, where) {
	if (/^[A-Za-z\d+/]{20,}$/.test(name)) return `${where} looks like a line of PEM text: end the line before it with \\`;
	const near = nearestName(name, BY_NAME.keys());
	return `${name} (${where}) is not a setting of Moldau. ${near ? `Did you mean ${near}?` : "See docs/reference/settings.md"}`;
}
// packages/cluster/server/src/read-config.ts
async function readConfig({ configFile, env, sets }) {
	let file;
	if (configFile !== void 0) try {
		file = {
			path: configFile,
			text: propertiesText(await readFile(configFile))
		};
	} catch (error) {
		throw new ConfigError(`--config ${configFile} cannot be read: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
	}
	const { settings, warnings } = readSettings({
		...file && { file },
		env,
		sets
	});
	return {
		config: nodeConfig(settings),
		warnings
	};
}
// packages/cluster/server/src/authorizer-settings.ts
const STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
const NAMES = [
	STANDARD,
	"StandardAuthorizer",
	"kafka.security.authorizer.AclAuthorizer"
];
function authorizerSettings(settings) {
	const name = settings.text("authorizer.class.name");
	if (name === void 0) return void 0;
	if (!NAMES.includes(name)) throw new ConfigError(`authorizer.class.name: ${JSON.stringify(name)} is not built in, and Moldau loads no classes. Use ${STANDARD}`);
	const superUsers = splitPrincipals(settings.text("super.users")).filter((each) => each !== "");
	const wrong = superUsers.find((each) => !isPrincipal(each) || /,\s*User:/.test(each));
	if (wrong !== void 0) throw new ConfigError(`super.users: ${JSON.stringify(wrong)} is not a principal. Write them as User:admin;User:ops`);
	return {
		superUsers: new Set(superUsers),
		allowsIfNoAclFound: settings.flag("allow.everyone.if.no.acl.found")
	};
}
function idleAuthorizerSettings(settings) {
	if (settings.text("authorizer.class.name") !== void 0) return [];
	return ["super.users", "allow.everyone.if.no.acl.found"].filter((name) => settings.given(name) !== void 0);
}
// packages/cluster/server/src/broker-settings.ts
function groupSettings(settings) {
	return {
		initialRebalanceDelayMs: settings.integer("group.initial.rebalance.delay.ms"),
		sessionTimeoutMsMin: settings.integer("group.min.session.timeout.ms"),
		sessionTimeoutMsMax: settings.integer("group.max.session.timeout.ms"),
		groupSizeMax: settings.integer("group.max.size"),
		consumerSessionTimeoutMs: settings.integer("group.consumer.session.timeout.ms"),
		consumerHeartbeatIntervalMs: settings.integer("group.consumer.heartbeat.interval.ms"),
		consumerGroupSizeMax: settings.integer("group.consumer.max.size"),
		migrationPolicy: settings.text("group.consumer.migration.policy"),
		shareSessionTimeoutMs: settings.integer("group.share.session.timeout.ms"),
		shareHeartbeatIntervalMs: settings.integer("group.share.heartbeat.interval.ms"),
		shareGroupSizeMax: settings.integer("group.share.max.size"),
		offsetMetadataBytesMax: settings.integer("offset.metadata.max.bytes"),
		offsetsRetentionMs: settings.integer("offsets.retention.minutes") * 6e4,
		offsetsRetentionCheckMs: settings.integer("offsets.retention.check.interval.ms"),
		commitTimeoutMs: settings.integer("offsets.commit.timeout.ms"),
		topicPartitions: settings.integer("offsets.topic.num.partitions"),
		topicReplicationFactor: settings.integer("offsets.topic.replication.factor"),
		topicSegmentBytes: settings.integer("offsets.topic.segment.bytes")
	};
}
function transactionSettings(settings) {
	return {
		timeoutMsMax: settings.integer("transaction.max.timeout.ms"),
		idExpirationMs: settings.integer("transactional.id.expiration.ms"),
		topicPartitions: settings.integer("transaction.state.log.num.partitions"),
		topicReplicationFactor: settings.integer("transaction.state.log.replication.factor"),
		topicMinIsr: settings.integer("transaction.state.log.min.isr"),
		topicSegmentBytes: settings.integer("transaction.state.log.segment.bytes")
	};
}
function shareSettings(settings) {
	return {
		sessionsMax: settings.integer("group.share.max.share.sessions"),
		writeTimeoutMs: settings.integer("share.coordinator.write.timeout.ms"),
		topicPartitions: settings.integer("share.coordinator.state.topic.num.partitions"),
		topicReplicationFactor: settings.integer("share.coordinator.state.topic.replication.factor"),
		topicSegmentBytes: settings.integer("share.coordinator.state.topic.segment.bytes")
	};
}
function givenNodeConfigs(settings) {
	const given = /* @__PURE__ */ new Map();
	for (const { name, type } of NODE_CONFIGS) {
		const text = settings.given(name);
		if (text !== void 0 && !isSecret(type)) given.set(name, text);
	}
	return given;
}
// packages/cluster/server/src/sasl-settings.ts
const JWKS_URL = "sasl.oauthbearer.jwks.endpoint.url";
const TOKEN_SECRET = "delegation.token.secret.key";
const TOKEN_SECRET_LENGTH_MIN = 16;
function authenticationSettings(settings) {
	const tokenSecret = settings.text(TOKEN_SECRET);
	if (tokenSecret !== void 0 && tokenSecret.length < TOKEN_SECRET_LENGTH_MIN) throw new ConfigError(`${TOKEN_SECRET} can be guessed: give at least ${TOKEN_SECRET_LENGTH_MIN} random characters`);
	return {
		messageBytesMax: settings.integer("sasl.server.max.receive.size"),
		timeoutMs: settings.integer("connection.authentication.timeout.ms"),
		pendingMax: settings.integer("max.unauthenticated.connections"),
		pendingPerAddressMax: settings.integer("max.unauthenticated.connections.per.ip"),
		hashesMax: settings.integer("sasl.server.max.concurrent.hashes"),
		refusalMs: settings.integer("connection.failed.authentication.delay.ms"),
		lockoutMs: settings.integer("sasl.server.lockout.ms"),
		tokenSecret,
		tokenPeriodMs: settings.integer("delegation.token.expiry.time.ms"),
		tokenLifetimeMsMax: settings.integer("delegation.token.max.lifetime.ms")
	};
}
function saslConfig(ofNode, { name, protocol }, ports) {
	if (protocol !== "SASL_PLAINTEXT" && protocol !== "SASL_SSL") return void 0;
	const settings = ofNode.ofListener(name);
	const mechanisms = settings.list("sasl.enabled.mechanisms");
	if (mechanisms.length === 0) throw new ConfigError(`sasl.enabled.mechanisms is empty, so nobody could log in at the listener ${name}: name one`);
	const config = {
		mechanisms,
		sessionMsMax: settings.integer("connections.max.reauth.ms")
	};
	if (!mechanisms.includes("OAUTHBEARER")) return config;
	const tokenVerifier = new JwksTokenVerifier(ports, {
		url: jwksUrl(settings, name),
		decodeText: propertiesText,
		refreshMs: settings.integer("sasl.oauthbearer.jwks.endpoint.refresh.ms"),
		audiences: settings.list("sasl.oauthbearer.expected.audience"),
		issuer: settings.text("sasl.oauthbearer.expected.issuer"),
		clockSkewSeconds: settings.integer("sasl.oauthbearer.clock.skew.seconds"),
		subjectClaim: settings.text("sasl.oauthbearer.sub.claim.name") ?? "sub"
	});
	return {
		...config,
		tokenVerifier
	};
}
function jwksUrl(settings, listener) {
	const text = settings.text(JWKS_URL);
	if (text === void 0) throw new ConfigError(`${JWKS_URL} is missing: the listener ${listener} has OAUTHBEARER`);
	const url = URL.parse(text);
	if (url === null || ![
		"https:",
		"http:",
		"file:"
	].includes(url.protocol) || url.username + url.password !== "") throw new ConfigError(`${JWKS_URL} must be an https:, http: or file: URL without a user or a password`);
	const isLocal = isLoopback(url.hostname.replace(/^\[(.*)\]$/, "$1"));
	if (url.protocol === "http:" && !isLocal && !settings.flag("insecure.listeners")) throw new ConfigError(`${JWKS_URL} uses http:, so anybody on the way could replace the keys: use https:, or set insecure.listeners=true`);
	return url;
}
// packages/cluster/server/src/validation-settings.ts
const REGISTRY_URL = "confluent.schema.registry.url";
const USER_INFO = "confluent.basic.auth.user.info";
const TOKEN = "confluent.bearer.auth.token";
const TRUST_STORE = "confluent.ssl.truststore.location";
function recordValidator(settings, ports) {
	const wanted = validatorSettings(settings);
	if (wanted === void 0) return void 0;
	let loading;
	let loaded;
	let isClosed = false;
	const load = async () => {
		const { RegistryValidator } = await import("./registry-validator.js");
		loaded = new RegistryValidator(ports, wanted);
		return loaded;
	};
	return {
		get counts() {
			return loaded?.counts;
		},
		async validate(records) {
			if (isClosed) return {
				errors: [],
				undecided: "the broker is stopping"
			};
			loading ??= load();
			return await (await loading).validate(records);
		},
		async close() {
			isClosed = true;
			await (await loading)?.close();
		}
	};
}
function validatorSettings(settings) {
	const urls = settings.list(REGISTRY_URL);
	if (urls.length === 0) return void 0;
	const login = loginOf(settings);
	for (const text of urls) {
		const url = URL.parse(text);
		if (url === null || !["https:", "http:"].includes(url.protocol) || url.username + url.password !== "") throw new ConfigError(`${REGISTRY_URL} must be a list of https: or http: URLs, and the login belongs in ${USER_INFO}`);
		if (url.protocol === "http:" && !isLoopback(url.hostname.replace(/^\[(.*)\]$/, "$1")) && login !== void 0 && !settings.flag("insecure.listeners")) throw new ConfigError(`${REGISTRY_URL} uses http:, so anybody on the way could read the login: use https:, or set insecure.listeners=true`);
	}
	return {
		urls,
		login,
		trust: trustOf(settings),
		timeoutMs: settings.integer("schema.validation.timeout.ms")
	};
}
function loginOf(settings) {
	const userInfo = settings.text(USER_INFO);
	const token = settings.text(TOKEN);
	if (userInfo === void 0) return token === void 0 ? void 0 : { token };
	if (token !== void 0) throw new ConfigError(`${USER_INFO} and ${TOKEN} are both set: remove one`);
	const colon = userInfo.indexOf(":");
	if (colon < 1) throw new ConfigError(`${USER_INFO} must be USER:PASSWORD`);
	return {
		username: userInfo.slice(0, colon),
		password: userInfo.slice(colon + 1)
	};
}
function trustOf(settings) {
	const file = settings.text(TRUST_STORE);
	if (file === void 0) return void 0;
	try {
		accessSync(file, constants.R_OK);
	} catch (cause) {
		throw new ConfigError(`${TRUST_STORE} names ${file}, which cannot be read: check the path and its rights`, { cause });
	}
	const storePassword = settings.text("confluent.ssl.truststore.password");
	return {
		label: TRUST_STORE,
		files: [file],
		text: "",
		storePassword,
		keyPassword: void 0
	};
}
// packages/cluster/server/src/roles.ts
const HANDOVER_SHARE = .6;
async function startRoles(config, ports, running) {
	if (config.roles.has("controller")) {
		const { QuorumDirectoryError, start } = await import("./controller-index.js");
		running.push(await refusedAsConfig(start(ports, controllerConfig(config)), QuorumDirectoryError));
	}
	if (config.roles.has("broker")) {
		const ignored = idleAuthorizerSettings(config.settings);
		if (ignored.length > 0) ports.logger.warn("every client may do everything, because authorizer.class.name is not set", { ignored });
		const [{ start }, { DirectoryRefusedError }] = await Promise.all([import("./broker-index.js"), import("./log-index.js")]);
		running.push(await refusedAsConfig(start(ports, brokerConfig(config, ports)), DirectoryRefusedError));
	}
}
async function refusedAsConfig(starting, Refused) {
	try {
		return await starting;
	} catch (error) {
		if (error instanceof Refused) throw new ConfigError(error.message, { cause: error });
		throw error;
	}
}
function controllerConfig(config) {
	const { settings, clusterId } = config;
	const electionTimeoutMs = settings.integer("controller.quorum.election.timeout.ms");
	return {
		nodeId: config.nodeId,
		directory: config.nodeDir,
		...addresses(listenerOf(config, "controller")),
		...clusterId !== void 0 && { clusterId },
		initialVoters: config.voters,
		initialConfigs: config.initialConfigs,
		times: {
			sessionTimeoutMs: settings.integer("broker.session.timeout.ms"),
			stopReservationMs: settings.integer("stop.reservation.timeout.ms")
		},
		raftLimits: {
			electionTimeoutMsMin: electionTimeoutMs,
			electionTimeoutMsMax: 2 * electionTimeoutMs,
			checkQuorumMs: electionTimeoutMs,
			heartbeatMs: Math.floor(electionTimeoutMs / 6)
		}
	};
}
function brokerConfig(config, ports) {
	const { settings, clusterId, rack, host } = config;
	return {
		nodeId: config.nodeId,
		...clusterId !== void 0 && { clusterId },
		logDirectories: config.logDirs,
		metadataDirectory: brokerMetadataDirectory(config),
		...addresses(listenerOf(config, "broker")),
		...config.listeners.kafka.length > 0 && { kafka: kafkaListeners(config, ports) },
		controllers: config.voters.map(({ address }) => address),
		...rack !== void 0 && { rack },
		...host !== void 0 && { host },
		sasl: saslConfig(settings, listenerOf(config, "broker"), ports),
		authentication: authenticationSettings(settings),
		authorizer: authorizerSettings(settings),
		recordValidator: recordValidator(settings, ports),
		groups: groupSettings(settings),
		transactions: transactionSettings(settings),
		share: shareSettings(settings),
		givenConfigs: givenNodeConfigs(settings),
		keepsTimeline: true,
		log: {
			scrubMs: settings.integer("log.scrub.interval.ms"),
			producerExpiryMs: settings.integer("producer.id.expiration.ms")
		},
		retentionCheckMs: settings.integer("log.retention.check.interval.ms"),
		controlledShutdownMs: Math.floor(settings.integer("controlled.shutdown.timeout.ms") * HANDOVER_SHARE)
	};
}
function brokerMetadataDirectory({ nodeDir }) {
	return path.join(nodeDir, "metadata");
}
function kafkaListeners({ settings, listeners }, ports) {
	const limits = {
		frameBytesMax: settings.integer("socket.request.max.bytes"),
		connectionsMax: settings.integer("max.connections"),
		connectionsPerAddressMax: settings.integer("max.connections.per.ip"),
		idleMs: settings.integer("connections.max.idle.ms")
	};
	return {
		listeners: listeners.kafka.map((each) => ({
			name: each.name,
			...addresses(each),
			sasl: saslConfig(settings, each, ports)
		})),
		limits
	};
}
function addresses({ listen, advertised }) {
	return {
		listenAddress: formatAddress(listen),
		...advertised !== void 0 && { advertisedAddress: advertised }
	};
}
function listenerOf(config, role) {
	const listener = config.listeners.roles.get(role);
	if (listener) return listener;
	throw new ConfigError(`listeners has no listener for the ${role}`);
}
// packages/cluster/server/src/stop-request.ts
const SAME_SIGNAL_MS = 500;
var StopRequest = class {
	requested;
	#process;
	#nowMs;
	#resolve = () => void 0;
	#listeners;
	#askedAtMs;
	constructor(process, nowMs = () => performance.now()) {
		this.#process = process;
		this.#nowMs = nowMs;
		this.requested = new Promise((resolve) => {
			this.#resolve = resolve;
		});
		this.#listeners = [
			["SIGTERM", () => this.#signal("SIGTERM")],
			["SIGINT", () => this.#signal("SIGINT")],
			["disconnect", () => this.ask("supervisor gone")]
		];
		for (const [event, listener] of this.#listeners) process.on(event, listener);
	}
	close() {
		for (const [event, listener] of this.#listeners) this.#process.off(event, listener);
	}
	ask(reason) {
		this.#askedAtMs ??= this.#nowMs();
		this.#resolve(reason);
	}
	#signal(signal) {
		if (this.#askedAtMs === void 0) this.ask(signal);
		else if (this.#nowMs() - this.#askedAtMs >= SAME_SIGNAL_MS) this.#process.exit(128 + constants$2.signals[signal]);
	}
};
// packages/cluster/server/src/tls/credentials.ts
async function checkedCredentials(tls, stores, wallMs) {
	const refused = (why) => new ConfigError(`${tls.keyStore.label} cannot be used for ${tls.listener.name}: ${why}`);
	const certificate = new X509Certificate(stores.cert);
	const { validFromDate, validToDate } = certificate;
	if (wallMs < validFromDate.getTime() || wallMs > validToDate.getTime()) throw refused(`its certificate is valid only from ${validFromDate.toISOString()} to ${validToDate.toISOString()}`);
	const options = {
		...tls.algorithms,
		...stores
	};
	let context;
	try {
		context = createSecureContext(options);
	} catch (error) {
		throw refused(String(error));
	}
	if (tls.isForNodes) {
		const subject = subjectName(certificate) ?? "";
		if (!tls.isNode?.(subject)) throw refused(`node.principals does not have its subject, User:${subject}`);
		const problem = await problemBetweenNodes(options);
		if (problem !== void 0) throw refused(`nodes would refuse it (${problem}). It must be for servers and clients, from an authority of the trust store`);
	}
	const host = advertisedHost(tls);
	const namesHost = (isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host)) !== void 0;
	const expiresAtMs = {
		keystore: firstExpiryMs(stores.cert),
		...stores.ca !== void 0 && { truststore: firstExpiryMs(stores.ca) }
	};
	return {
		options,
		context,
		certificate,
		namesHost,
		expiresAtMs
	};
}
function advertisedHost({ listener }) {
	return listener.advertised === void 0 ? listener.listen.host : parseAddress$1(listener.advertised).host;
}
function firstExpiryMs(certificates) {
	return Math.min(...certificates.split(/(?=-----BEGIN)/).map((pem) => new X509Certificate(pem).validToDate.getTime()));
}
async function problemBetweenNodes(options) {
	const [near, far] = duplexPair();
	const problem = await new Promise((resolve) => {
		const fail = (error) => resolve(tlsErrorText(error));
		createServer$1({
			...options,
			requestCert: true,
			rejectUnauthorized: false
		}, (socket) => {
			socket.on("error", fail);
			resolve(socket.authorized ? void 0 : String(socket.authorizationError));
		}).on("tlsClientError", fail).emit("connection", far);
		connect$1({
			...options,
			socket: near,
			rejectUnauthorized: true,
			checkServerIdentity: () => void 0
		}).on("error", fail);
	});
	near.destroy();
	far.destroy();
	return problem;
}
// packages/cluster/server/src/tls/secured-listener.ts
const REFUSALS_TOLD_MS = 1e4;
var SecuredListener = class {
	tls;
	#stores;
	#clock;
	#logger;
	#credentials;
	#problem;
	#plaintextConnections = 0;
	#refusals = 0;
	#refusalsToldMs = Number.NEGATIVE_INFINITY;
	constructor(tls, stores, { clock, logger }) {
		this.tls = tls;
		this.#stores = stores;
		this.#clock = clock;
		this.#logger = logger.child({ listener: tls.listener.name });
	}
	get context() {
		return this.#current.context;
	}
	options(limits) {
		return {
			...this.tls,
			limits,
			credentials: () => this.#current.options,
			onRefused: (refusal) => {
				this.#refusals++;
				if (this.#clock.nowMs() - this.#refusalsToldMs < REFUSALS_TOLD_MS) return;
				this.#refusalsToldMs = this.#clock.nowMs();
				this.#logger.warn("TLS listener refused a connection", {
					...refusal,
					refusalsTotal: this.#refusals
				});
			},
			onPlaintext: () => {
				this.#plaintextConnections++;
				return () => void this.#plaintextConnections--;
			}
		};
	}
	async refresh() {
		try {
			await this.#load(this.#stores());
			this.#problem = void 0;
		} catch (error) {
			if (!(error instanceof ConfigError) || this.#credentials === void 0) throw error;
			if (error.message !== this.#problem) this.#logger.error("certificates not reloaded: the old ones stay in use", { reason: error.message });
			this.#problem = error.message;
		}
	}
	*samples() {
		const labels = { listener: this.tls.listener.name };
		for (const [store, atMs] of Object.entries(this.#current.expiresAtMs)) yield gauge("moldau_tls_certificate_expiry_time_seconds", "Unix time at which the first certificate of a store in use expires.", atMs / 1e3, {
			...labels,
			store
		});
		yield gauge("moldau_tls_reload_failed", "1 while a changed store cannot be used.", Number(this.#problem !== void 0), labels);
		yield gauge("moldau_tls_plaintext_connections", "Open connections without TLS on a listener of ssl.optional.listeners.", this.#plaintextConnections, labels);
		yield counter("moldau_tls_refused_connections_total", "Refusals for a handshake, a certificate, or a limit of unauthenticated connections.", this.#refusals, labels);
	}
	get #current() {
		return present(this.#credentials, "the stores are loaded before a listener opens");
	}
	async #load(stores) {
		const old = this.#credentials;
		if (old?.options.cert === stores.cert && old.options.ca === stores.ca) return;
		const loaded = await checkedCredentials(this.tls, stores, this.#clock.wallMs());
		const host = advertisedHost(this.tls);
		if (old?.namesHost && !loaded.namesHost) throw new ConfigError(`${this.tls.keyStore.label} cannot be used: its certificate no longer names ${host}`);
		if (!loaded.namesHost && !isWildcard(host)) this.#logger.warn("certificate does not name the advertised host: clients that check it will fail", { host });
		this.#credentials = loaded;
		const { serialNumber, validToDate } = loaded.certificate;
		this.#logger.info("certificates loaded", {
			serialNumber,
			validTo: validToDate.toISOString()
		});
	}
};
// packages/cluster/server/src/tls/store-reader.ts
function readKeys(bytes, source) {
	return source.storePassword ?? source.keyPassword ? inThread({
		kind: "keys",
		bytes,
		source
	}) : readKeyStore(bytes);
}
function readTrust(bytes, source) {
	return source.storePassword ? inThread({
		kind: "trust",
		bytes,
		source
	}) : readTrustStore(bytes);
}
async function inThread(workerData) {
	const { dir, base } = path.parse(SERVER_ENTRY_FILE);
	const thread = new Worker(path.join(dir, "store-thread", base), { workerData });
	const [answer] = await once(thread, "message").catch((cause) => {
		throw new KeyStoreError(`the thread that reads it failed: ${String(cause)}`, { cause });
	});
	if ("problem" in answer) throw new KeyStoreError(answer.problem);
	return answer.content;
}
// packages/cluster/server/src/tls/watched-store.ts
var WatchedStore = class {
	#source;
	#parse;
	#lastRead;
	#parsed;
	#outcome = new KeyStoreError("it has not been read");
	constructor(source, parse) {
		this.#source = source;
		this.#parse = parse;
	}
	get content() {
		const outcome = this.#outcome;
		if (!(outcome instanceof KeyStoreError)) return outcome;
		throw new ConfigError(`${this.#source.label} cannot be used: ${outcome.message}`, { cause: outcome });
	}
	async refresh() {
		try {
			const bytes = await this.#read();
			const isSettled = this.#lastRead?.equals(bytes) ?? true;
			this.#lastRead = bytes;
			if (!isSettled || this.#parsed?.equals(bytes)) return;
			this.#parsed = bytes;
			this.#outcome = await this.#parse(bytes);
		} catch (error) {
			if (!(error instanceof KeyStoreError)) throw error;
			this.#outcome = error;
		}
	}
	async #read() {
		const parts = [Buffer.from(this.#source.text)];
		try {
			for (const file of this.#source.files) {
				const facts = await stat(file);
				if (!facts.isFile() || facts.size > 1048576) throw new Error(`it is not a file of at most ${STORE_BYTES_MAX} bytes`);
				parts.push(await readFile(file));
			}
		} catch (cause) {
			this.#parsed = void 0;
			throw new KeyStoreError(cause instanceof Error ? cause.message : String(cause), { cause });
		}
		return Buffer.concat(parts);
	}
};
// packages/cluster/server/src/tls/node-tls.ts
var NodeTls = class NodeTls {
	listeners = /* @__PURE__ */ new Map();
	admin;
	dialer;
	#ports;
	#intervalMs;
	#keyStores = /* @__PURE__ */ new Map();
	#trustStores = /* @__PURE__ */ new Map();
	#secured = [];
	#timer;
	#isClosed = false;
	constructor({ tls, listeners, settings }, ports) {
		this.#ports = ports;
		this.#intervalMs = settings.integer("ssl.reload.interval.ms");
		const limits = {
			timeoutMs: settings.integer("connection.authentication.timeout.ms"),
			connectionsMax: settings.integer("max.unauthenticated.connections"),
			connectionsPerAddressMax: settings.integer("max.unauthenticated.connections.per.ip"),
			callsMax: settings.integer("max.unauthenticated.calls")
		};
		for (const each of tls.listeners) {
			const { listener, keyStore, trustStore, isNode } = each;
			const keys = shared(this.#keyStores, keyStore, readKeys);
			const trust = trustStore && shared(this.#trustStores, trustStore, readTrust);
			const secured = new SecuredListener(each, () => ({
				...keys.content,
				ca: trust?.content
			}), ports);
			this.#secured.push(secured);
			if (listener === listeners.admin) this.admin = secured.options(limits);
			else this.listeners.set(listener.name, secured.options(limits));
			if (each !== tls.dialsAs) continue;
			const checkHostName = settings.text("ssl.endpoint.identification.algorithm") !== "";
			this.dialer = new TlsDialer({
				context: () => secured.context,
				checkHostName,
				isNode
			});
		}
	}
	static async open(config, ports) {
		const tls = new NodeTls(config, ports);
		if (config.tls.listeners.length > 0) await tls.#refresh();
		return tls;
	}
	*samples() {
		for (const listener of this.#secured) yield* listener.samples();
	}
	close() {
		this.#isClosed = true;
		this.#timer?.cancel();
	}
	async #refresh() {
		for (const store of [...this.#keyStores.values(), ...this.#trustStores.values()]) await store.refresh();
		for (const listener of this.#secured) await listener.refresh();
		if (this.#isClosed) return;
		this.#timer = this.#ports.timers.after(this.#intervalMs, () => void this.#refresh().catch(this.#ports.stopProcess));
	}
};
function shared(stores, source, parse) {
	const key = JSON.stringify(source);
	const store = stores.get(key) ?? new WatchedStore(source, (bytes) => parse(bytes, source));
	stores.set(key, store);
	return store;
}
// packages/cluster/server/src/run-server.ts
const EXIT_CODE_CANNOT_START = 1;
const EXIT_CODE_STOP_TOO_SLOW = 1;
const READY_POLL_MS = 500;
const ORPHANED_CONTROLLER_MS = 1e3;
async function runServer(options) {
	const stop = new StopRequest(process);
	collectByAllMemory();
	try {
		const missing = zstdMissing();
		if (missing !== void 0) throw new ConfigError(missing);
		const { config, warnings } = await readConfig(options);
		const logThreshold = { level: config.settings.text("log.level") };
		const lostLines = new LostLines();
		const onLost = (lines) => lostLines.add(lines);
		const logger = pinoLogger({
			level: logThreshold,
			onLost
		}).child({ node: config.nodeId });
		for (const warning of warnings) logger.warn("setting given twice", { warning });
		stopOnBugs(logger);
		goOnAfterHangUp(logger);
		return await runNode(config, {
			logger,
			auditLogger: pinoLogger({ onLost }).child({ node: config.nodeId }),
			logThreshold,
			lostLines
		}, stop, options.release);
	} catch (error) {
		if (!isObstacle(error)) throw error;
		options.onRefused(error.message);
		return EXIT_CODE_CANNOT_START;
	} finally {
		stop.close();
	}
}
function isObstacle(error) {
	return error instanceof ConfigError || error instanceof ListenError || error instanceof DiskError || error instanceof RequestError;
}
function isRefusal(reason) {
	return reason instanceof RequestError && (reason.code === "INCONSISTENT_CLUSTER_ID" || reason.code === "UNSUPPORTED_VERSION");
}
function stopOnBugs(logger) {
	const exit = (err) => {
		logger.error("bug: the process stops", { err });
		process.exit(70);
	};
	process.on("uncaughtException", exit);
	process.on("unhandledRejection", exit);
}
function goOnAfterHangUp(logger) {
	process.on("SIGHUP", () => logger.info("SIGHUP ignored: settings are read only at the start"));
}
async function runNode(config, logging, stop, release) {
	const { logger } = logging;
	const real = realPorts(logging);
	let refusal;
	const stopProcess = (reason) => {
		if (isRefusal(reason)) {
			refusal = reason;
			stop.ask("refused by the cluster");
		} else real.stopProcess(reason);
	};
	await mkdir(config.nodeDir, { recursive: true });
	const tls = await NodeTls.open(config, real);
	const rpc = new GrpcRpc(real.clock, logger, {
		tls: tls.dialer,
		listeners: tls.listeners,
		connectionsMax: config.settings.integer("max.connections"),
		connectionsPerAddressMax: config.settings.integer("max.connections.per.ip")
	});
	const ports = {
		...real,
		auditLogger: logging.auditLogger,
		stopProcess,
		rpc,
		byteStreams: new NodeByteStreams({ listeners: tls.listeners })
	};
	const open = new OpenNode(config.roles.size);
	open.tls = tls;
	const latch = new InSyncLatch(ports, open, config.settings.integer("health.in.sync.timeout.ms"));
	try {
		open.admin = await startAdminServer(config.listeners.admin.listen, {
			https: tls.admin && {
				tls: tls.admin,
				principals: config.tls.adminPrincipals
			},
			lag: open.lag,
			lagMsMax: config.settings.integer("health.loop.lag.ms.max"),
			facts: () => open.health(),
			inSync: () => latch.check(),
			mayStop: (options) => open.mayStop(options),
			stopProcess,
			versions: () => versionsText(release, open.roles[0]?.inspect().image),
			metrics: () => [
				nodeInfo(config),
				...open.metrics(),
				tls,
				logging.lostLines
			]
		});
		await startRoles(config, ports, open.roles);
	} catch (error) {
		await open.close();
		throw error;
	}
	await announce(config, open, logger);
	flushCompileCache();
	const stopped = new AbortController();
	const comparing = warnOfOverruledDefaults(config, open, logger, stopped.signal);
	const latching = pollUntil(() => latch.check().ok, stopped.signal);
	const reason = await stop.requested;
	stopped.abort();
	await Promise.all([comparing, latching]);
	logger.info("stopping", { reason });
	const clean = await closeInTime(config, open, reason);
	if (!clean) logger.error("clean stop timed out: the next start recovers");
	await removeNodeInfo(config.nodeDir);
	logger.info("stopped", { clean });
	if (refusal !== void 0) throw refusal;
	return clean ? 0 : EXIT_CODE_STOP_TOO_SLOW;
}
async function announce(config, open, logger) {
	const role = config.roles.size === 2 ? "combined" : config.roles.has("broker") ? "broker" : "controller";
	const grpc = open.roles.at(-1)?.address ?? "";
	const admin = open.admin?.address ?? "";
	const kafka = open.roles.at(-1)?.kafkaAddress ?? "";
	await writeNodeInfo(config.nodeDir, {
		role,
		id: config.nodeId,
		pid: process.pid,
		grpc,
		...kafka !== "" && { kafka },
		admin,
		startedAt: open.startedAtMs
	});
	logger.info("listening", {
		role,
		grpc,
		...kafka !== "" && { kafka },
		admin
	});
}
async function warnOfOverruledDefaults(config, open, logger, stopped) {
	if (!await pollUntil(() => open.isReady, stopped)) return;
	const image = open.roles.at(-1)?.inspect().image;
	for (const overruled of image ? overruledDefaults(config.initialConfigs, image) : []) {
		const fields = {
			setting: overruled.name,
			given: overruled.given,
			inForce: overruled.inForce
		};
		logger.warn("setting has no effect: the cluster has its own value, change it with cluster config", fields);
	}
}
async function pollUntil(condition, stopped) {
	while (!condition()) if (await setTimeout(READY_POLL_MS, false, { signal: stopped }).catch(() => true)) return false;
	return true;
}
async function closeInTime(config, open, reason) {
	const alone = reason === "supervisor gone" && !config.roles.has("broker");
	const closing = (async () => {
		if (alone) await setTimeout(ORPHANED_CONTROLLER_MS);
		await open.close();
		return true;
	})();
	const deadline = new AbortController();
	const tooLate = setTimeout(config.settings.integer("controlled.shutdown.timeout.ms"), false, { signal: deadline.signal });
	tooLate.catch(() => void 0);
	const clean = await Promise.race([closing, tooLate]);
	deadline.abort();
	return clean;
}
export { ConfigError, JwksTokenVerifier, NodeDisk, WatchedStore, brokerConfig, brokerMetadataDirectory, controllerConfig, nodeConfig, openLevelStore, parseProperties, propertiesText, publicSettings, readConfig, readSettings, readTrust, realPorts, runServer };
