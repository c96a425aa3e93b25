import { CONNECTION_LIMITS, ConnectionCount, JobQueue, ListenError, RecentlyUsed, assert, boundedDelayMs, byteOrderMark, counter, formatAddress, gauge, isLoopback, parseAddress, peerHost } from "./base.js";
import { MoldauError, createClient, tlsErrorText } from "./core.js";
import { promisify } from "node:util";
import { createHash, createHmac, randomBytes } from "node:crypto";
import { createGunzip, gzip } from "node:zlib";
import { createServer } from "node:http";
import { hostname } from "node:os";
import { once, setMaxListeners } from "node:events";
import { createServer as createServer$1 } from "node:https";
import { HTTPException } from "hono/http-exception";
import { Hono } from "hono";
// packages/services/http/src/http-error.ts
var HttpError = class extends Error {
	name = "HttpError";
	status;
	code;
	errorCode;
	headers;
	constructor(status, code, message, details = {}) {
		super(message, { cause: details.cause });
		this.status = status;
		this.code = code;
		this.errorCode = details.errorCode ?? status;
		this.headers = details.headers ?? {};
	}
};
const MESSAGE_CHARACTERS_MAX = 4e3;
function errorBody({ errorCode, code, message }) {
	const half = MESSAGE_CHARACTERS_MAX / 2;
	return {
		error_code: errorCode,
		code,
		message: message.length > MESSAGE_CHARACTERS_MAX ? `${message.slice(0, half)}...${message.slice(-2e3)}` : message
	};
}
const INTERNAL_ERROR = "INTERNAL_ERROR";
function httpErrorOf(error) {
	if (error instanceof HttpError) return error;
	const cause = error;
	if (error instanceof MoldauError) return new HttpError(statusOf(error), error.code, error.message, { cause });
	if (error instanceof HTTPException) return new HttpError(error.status, "INVALID_REQUEST", error.message, { cause });
	return new HttpError(500, INTERNAL_ERROR, "the server has failed: its log has the reason", { cause });
}
const STATUSES = [
	[401, ["AUTHENTICATION_FAILED", "SASL_AUTHENTICATION_FAILED"]],
	[403, [
		"TOPIC_AUTHORIZATION_FAILED",
		"GROUP_AUTHORIZATION_FAILED",
		"CLUSTER_AUTHORIZATION_FAILED",
		"TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
		"DELEGATION_TOKEN_AUTHORIZATION_FAILED",
		"TOPIC_DELETION_DISABLED"
	]],
	[404, [
		"UNKNOWN_TOPIC_OR_PARTITION",
		"UNKNOWN_TOPIC_ID",
		"GROUP_ID_NOT_FOUND",
		"TRANSACTIONAL_ID_NOT_FOUND",
		"RESOURCE_NOT_FOUND",
		"BROKER_ID_NOT_REGISTERED",
		"LOG_DIR_NOT_FOUND",
		"VOTER_NOT_FOUND"
	]],
	[409, [
		"TOPIC_ALREADY_EXISTS",
		"NON_EMPTY_GROUP",
		"GROUP_SUBSCRIBED_TO_TOPIC",
		"GROUP_MAX_SIZE_REACHED",
		"REBALANCE_IN_PROGRESS",
		"UNKNOWN_MEMBER_ID",
		"ILLEGAL_GENERATION",
		"STALE_MEMBER_EPOCH",
		"FENCED_MEMBER_EPOCH",
		"INCONSISTENT_GROUP_PROTOCOL",
		"REASSIGNMENT_IN_PROGRESS",
		"NO_REASSIGNMENT_IN_PROGRESS",
		"ELECTION_NOT_NEEDED",
		"PRODUCER_FENCED",
		"INVALID_PRODUCER_EPOCH",
		"LOG_TRUNCATED"
	]],
	[413, ["MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE"]],
	[416, ["OFFSET_OUT_OF_RANGE"]],
	[422, ["INVALID_RECORD", "BAD_RECORD"]],
	[429, ["THROTTLING_QUOTA_EXCEEDED"]],
	[501, ["UNSUPPORTED_VERSION", "SECURITY_DISABLED"]],
	[502, ["UNKNOWN_SERVER_ERROR"]],
	[503, [
		"CLOSED",
		"ABORTED",
		"BROKER_NOT_AVAILABLE"
	]],
	[504, [
		"TIMED_OUT",
		"REQUEST_TIMED_OUT",
		"OUTCOME_UNKNOWN"
	]]
];
function statusOf({ code, retriable }) {
	return STATUSES.find(([, codes]) => codes.includes(code))?.[0] ?? (retriable ? 503 : 400);
}
// packages/services/http/src/json/json-tokens.ts
const SCALAR = /[^\s,\]}]*/y;
function tokenAt(text, from) {
	let at = from;
	while (at < text.length && " 	\r\n,:".includes(text.charAt(at))) at++;
	return at;
}
function valueEnd(text, start) {
	if (text[start] === "\"") return stringEnd(text, start);
	if (text[start] !== "{" && text[start] !== "[") {
		SCALAR.lastIndex = start;
		SCALAR.test(text);
		return SCALAR.lastIndex;
	}
	let at = start + 1;
	for (let depth = 1; depth > 0;) {
		const char = text[at];
		if (char === "{" || char === "[") depth++;
		else if (char === "}" || char === "]") depth--;
		at = char === "\"" ? stringEnd(text, at) : at + 1;
	}
	return at;
}
function stringEnd(text, start) {
	for (let at = text.indexOf("\"", start + 1); at >= 0; at = text.indexOf("\"", at + 1)) {
		let backslashes = 0;
		while (text[at - 1 - backslashes] === "\\") backslashes++;
		if (backslashes % 2 === 0) return at + 1;
	}
	return text.length;
}
// packages/services/http/src/json/parse-json.ts
const JSON_DEPTH_MAX = 200;
const LONG_INTEGER = /^-?\d{16,20}$/;
function parseJson(text) {
	const value = parsed(text);
	const integers = longIntegers(text);
	if (integers.length === 0) return value;
	let quoted = "";
	let end = 0;
	for (const integer of integers) {
		quoted += `${text.slice(end, integer.start)}"${text.slice(integer.start, integer.end)}"`;
		end = integer.end;
	}
	return merged(value, JSON.parse(quoted + text.slice(end)));
}
function parsed(text) {
	try {
		return JSON.parse(text);
	} catch (error) {
		const position = /at position (\d+)/.exec(String(error))?.[1];
		throw new HttpError(400, "INVALID_JSON", `the text is not valid JSON${position === void 0 ? "" : ` at character ${Number(position) + 1}`}: check its quotes and brackets`);
	}
}
function longIntegers(text) {
	const found = [];
	const tokens = /["[\]{}]|[-\d][-+.\deE]*/g;
	let depth = 0;
	for (let match = tokens.exec(text); match !== null; match = tokens.exec(text)) {
		const [token] = match;
		if (token === "\"") tokens.lastIndex = stringEnd(text, match.index);
		else if (token === "[" || token === "{") depth++;
		else if (token === "]" || token === "}") depth--;
		else if (LONG_INTEGER.test(token) && !Number.isSafeInteger(Number(token))) found.push({
			start: match.index,
			end: tokens.lastIndex
		});
		if (depth > JSON_DEPTH_MAX) throw new HttpError(400, "INVALID_JSON", `the JSON has more than ${JSON_DEPTH_MAX} levels: send a flatter value`);
	}
	return found;
}
function merged(value, quoted) {
	if (typeof value === "number" && typeof quoted === "string") return BigInt(quoted);
	if (typeof value !== "object" || value === null || typeof quoted !== "object" || quoted === null) return value;
	if (Array.isArray(value)) return value.map((each, index) => merged(each, Reflect.get(quoted, index)));
	return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, merged(each, Reflect.get(quoted, name))]));
}
// packages/services/http/src/body.ts
function mediaType(c) {
	return (c.req.header("content-type") ?? "").replace(/;.*/s, "").trim().toLowerCase();
}
async function readBytes(c) {
	return new Uint8Array(await c.req.raw.arrayBuffer());
}
async function readText(c) {
	const bytes = await readBytes(c);
	try {
		return new TextDecoder(byteOrderMark(bytes)?.encoding ?? "utf-8", { fatal: true }).decode(bytes);
	} catch (cause) {
		throw new HttpError(400, "INVALID_REQUEST", "the body is not text: send it in UTF-8", { cause });
	}
}
async function readJson(c) {
	const text = await readText(c);
	if (text === "") return void 0;
	if (!/^application\/(.+\+)?json$/.test(mediaType(c))) throw new HttpError(415, "UNSUPPORTED_MEDIA_TYPE", "the body must be JSON: send Content-Type: application/json");
	return parseJson(text);
}
// packages/services/http/src/json/stringify-json.ts
var JsonText = class {
	text;
	constructor(text) {
		this.text = text.replace(/[\r\n]+/g, " ");
	}
};
function stringifyJson(value) {
	return written(value) ?? "null";
}
function written(value) {
	if (typeof value === "bigint") return String(value);
	if (typeof value !== "object" || value === null) return JSON.stringify(value);
	if (value instanceof JsonText) return value.text;
	if (Array.isArray(value)) return `[${value.map(stringifyJson).join(",")}]`;
	if ("toJSON" in value && typeof value.toJSON === "function") return written(value.toJSON());
	let members = "";
	for (const [name, each] of Object.entries(value)) {
		const text = written(each);
		if (text !== void 0) members += `${members === "" ? "" : ","}${JSON.stringify(name)}:${text}`;
	}
	return `{${members}}`;
}
// packages/services/http/src/json/json-response.ts
function jsonResponse(value, status = 200, headers = {}) {
	return new Response(stringifyJson(value), {
		status,
		headers: {
			"content-type": "application/json",
			...headers
		}
	});
}
// packages/services/http/src/logins/login.ts
function loginOf(authorization) {
	if (authorization === void 0) return void 0;
	const [, scheme = "", value = ""] = /^(\w+) +([!-~]+)$/.exec(authorization) ?? [];
	if (scheme.toLowerCase() === "bearer") return { token: value };
	const [, user, password] = /^([^:]+):(.+)$/s.exec(Buffer.from(value, "base64").toString()) ?? [];
	if (scheme.toLowerCase() === "basic" && user !== void 0 && password !== void 0) return {
		user,
		password
	};
	throw unauthorized("the header Authorization must be Basic with a user and a password, or Bearer with a token");
}
function authorizationOf(login) {
	if ("token" in login) return `Bearer ${login.token}`;
	return `Basic ${Buffer.from(`${login.user}:${login.password}`).toString("base64")}`;
}
function nameOf$1(login) {
	if ("user" in login) return login.user;
	const unnamed = `token ${createHash("sha256").update(login.token).digest("hex").slice(0, 16)}`;
	const claims = Buffer.from(login.token.split(".")[1] ?? "", "base64url").toString();
	try {
		const { sub } = JSON.parse(claims);
		return typeof sub === "string" ? sub : unnamed;
	} catch {
		return unnamed;
	}
}
function unauthorized(message) {
	return new HttpError(401, "AUTHENTICATION_FAILED", message);
}
// packages/services/http/src/logins/caller.ts
const CONSUMERS_PER_CLIENT = 64;
var KeptCaller = class {
	name;
	login;
	client;
	closed;
	checkedAtMs;
	usedAtMs;
	holds = 0;
	isDoubted = false;
	#closing = new AbortController();
	#options;
	#logger;
	#consumers = /* @__PURE__ */ new Map();
	constructor(login, { client, options, logger }, checkedAtMs) {
		this.#options = options;
		this.#logger = logger;
		this.#consumers.set(client, 0);
		this.name = login && nameOf$1(login);
		this.login = login;
		this.client = client;
		this.closed = this.#closing.signal;
		setMaxListeners(0, this.closed);
		this.checkedAtMs = checkedAtMs;
		this.usedAtMs = checkedAtMs;
	}
	hold(until) {
		if (until.aborted) return;
		this.holds++;
		const release = () => {
			this.holds--;
			this.usedAtMs = performance.now();
		};
		until.addEventListener("abort", release, { once: true });
	}
	clientWithRoom(until) {
		if (until.aborted || this.closed.aborted) return this.client;
		const [client, count] = [...this.#consumers].find(([, used]) => used < CONSUMERS_PER_CLIENT) ?? [createClient(this.#options), 0];
		this.#consumers.set(client, count + 1);
		const release = () => {
			const left = (this.#consumers.get(client) ?? 1) - 1;
			this.#consumers.set(client, left);
			if (left > 0 || client === this.client) return;
			this.#consumers.delete(client);
			client.close({ drain: false }).catch((err) => this.#logger.error("http.close_failed", { err }));
		};
		until.addEventListener("abort", release, { once: true });
		return client;
	}
	doubt() {
		this.isDoubted = true;
	}
	async close() {
		this.#closing.abort();
		await Promise.all([...this.#consumers.keys()].map((client) => client.close({ drain: false })));
	}
};
// packages/services/http/src/logins/guess-limit.ts
const ACCOUNTS_MAX = 2e4;
const NAME_LENGTH_MAX = 255;
var GuessLimit = class {
	#paidAtMs = new RecentlyUsed({ entriesMax: ACCOUNTS_MAX });
	waitMs(accounts, nowMs) {
		const waits = accounts.map(({ key, costMs, free }) => (this.#paidAtMs.get(key) ?? 0) - nowMs - (free - 1) * costMs);
		return Math.max(0, ...waits);
	}
	charge(accounts, nowMs) {
		for (const { key, costMs } of accounts) this.#paidAtMs.set(key, Math.max(this.#paidAtMs.get(key) ?? 0, nowMs) + costMs);
	}
	refund(accounts) {
		for (const { key, costMs } of accounts) this.#paidAtMs.set(key, (this.#paidAtMs.get(key) ?? 0) - costMs);
	}
};
function accountsOf({ address, name: given }) {
	const network = address.split(":", 4).join(":");
	const shared = [{
		key: "all",
		costMs: 200,
		free: 40
	}, {
		key: `address ${network}`,
		costMs: 1e3,
		free: 20
	}];
	if (given === void 0) return {
		ofPair: [],
		shared
	};
	const name = given.slice(0, NAME_LENGTH_MAX);
	return {
		ofPair: [{
			key: `pair ${network} ${name}`,
			costMs: 2e3,
			free: 5
		}],
		shared: [...shared, {
			key: `name ${name}`,
			costMs: 1e3,
			free: 6
		}]
	};
}
// packages/services/http/src/logins/login-clients.ts
const CHECK_MS_MAX = 1e4;
function optionsFor({ sasl: own, tls, ...options }, login, mechanism) {
	const keepsCertificate = login !== void 0 && isKafka(options);
	const anonymous = {
		...options,
		tls: typeof tls === "object" && !keepsCertificate ? withoutCertificate(tls) : tls
	};
	if (login === void 0) return anonymous;
	if ("token" in login) return {
		...anonymous,
		sasl: {
			mechanism: "oauthbearer",
			token: () => login.token
		}
	};
	const usual = own === void 0 || own.mechanism === "oauthbearer" ? "scram-sha-256" : own.mechanism;
	return {
		...anonymous,
		sasl: {
			mechanism: mechanism ?? usual,
			username: login.user,
			password: login.password
		}
	};
}
async function acceptedClient(options, signal) {
	const client = createClient(options);
	try {
		await client.admin().describeCluster({
			timeoutMs: CHECK_MS_MAX,
			signal
		});
		return client;
	} catch (error) {
		await client.close({ drain: false });
		if (error instanceof MoldauError && error.code === "AUTHENTICATION_FAILED") return void 0;
		throw error;
	}
}
function isKafka({ bootstrap }) {
	return bootstrap[0]?.startsWith("kafka://") === true;
}
function withoutCertificate(tls) {
	const { cert: _cert, key: _key, pfx: _pfx, passphrase: _passphrase, ...trust } = tls;
	return trust;
}
// packages/services/http/src/logins/callers.ts
const LOGIN_MS_MAX = 6e4;
const CLIENTS_MAX = 500;
const IDLE_MS_MAX = 3e5;
const VERDICTS_MAX = 1e4;
const REFUSAL_KEPT_MS = 5e3;
const CHECKS_MAX = 4;
const WAITING = {
	connectionsMax: 1024,
	connectionsPerAddressMax: 256
};
const ANONYMOUS = "";
var Callers = class {
	#options;
	#loginMsMax;
	#secret = randomBytes(32);
	#callers = /* @__PURE__ */ new Map();
	#checks = /* @__PURE__ */ new Map();
	#firsts = /* @__PURE__ */ new Map();
	#accepted = new RecentlyUsed({ entriesMax: VERDICTS_MAX });
	#refusedAtMs = new RecentlyUsed({ entriesMax: VERDICTS_MAX });
	#proven = /* @__PURE__ */ new WeakMap();
	#guesses = new GuessLimit();
	#unknown = new JobQueue(CHECKS_MAX);
	#waiting = new ConnectionCount(WAITING);
	#closing = new AbortController();
	#sweeper;
	#counts = {
		accepted: 0,
		refused: 0,
		postponed: 0
	};
	#isLocked;
	constructor(options) {
		this.#options = options;
		this.#loginMsMax = options.loginMsMax ?? LOGIN_MS_MAX;
		this.#isLocked = isKafka(options.client) && (options.client.sasl ?? options.mechanism) !== void 0;
		this.#sweeper = setInterval(() => this.#sweep(), boundedDelayMs(this.#loginMsMax / 12)).unref();
		setMaxListeners(0, this.#closing.signal);
	}
	async needsLogin() {
		try {
			return await this.#anonymous() === void 0;
		} catch (cause) {
			if (!(cause instanceof MoldauError && cause.code === "UNREACHABLE" && isKafka(this.#options.client))) throw cause;
			const message = `${cause.message}. If the listener has SASL, name its mechanism with --login-mechanism`;
			throw new MoldauError(cause.code, message, { cause });
		}
	}
	async of(c) {
		return await this.#serve(c, () => this.#guarded(c, loginOf(c.req.header("authorization"))));
	}
	async logIn(c, login) {
		return await this.#serve(c, () => this.#guarded(c, login));
	}
	async resume(c, login) {
		return await this.#serve(c, () => this.#current(this.#keyOf(required(login)), login));
	}
	*samples() {
		yield gauge("moldau_http_callers", "Logins that have a client of the cluster.", this.#callers.size);
		for (const [outcome, count] of Object.entries(this.#counts)) yield counter("moldau_http_logins_total", "Checks of logins by outcome.", count, { outcome });
	}
	async close() {
		clearInterval(this.#sweeper);
		this.#closing.abort();
		await Promise.allSettled(this.#checks.values());
		await Promise.all([...this.#callers.values()].map((caller) => caller.close()));
		this.#callers.clear();
	}
	async #serve(c, find) {
		const caller = await this.#anonymous() ?? await find();
		if (caller === void 0) throw unauthorized("the cluster has refused the login: check the password or the token");
		caller.hold(c.req.raw.signal);
		return caller;
	}
	async #anonymous() {
		if (this.#isLocked) return void 0;
		const caller = this.#callers.get(ANONYMOUS);
		return caller?.isDoubted === false ? caller : await this.#check(ANONYMOUS, void 0);
	}
	async #guarded({ env }, given) {
		const login = required(given);
		const key = this.#keyOf(login);
		const guesser = {
			address: env.peer,
			name: "user" in login ? login.user : void 0
		};
		const isProven = this.#proven.get(env.connection) === key;
		this.#proven.delete(env.connection);
		if (this.#isRefused(key)) return void 0;
		if (!isProven) this.#postponeFor(this.#guesses.waitMs(accountsOf(guesser).ofPair, performance.now()));
		const caller = await (this.#accepted.get(key) ? this.#current(key, login) : this.#first(key, login, guesser));
		if (caller !== void 0) this.#proven.set(env.connection, key);
		return caller;
	}
	#first(key, login, guesser) {
		const first = this.#firsts.get(key) ?? this.#guess(key, login, guesser).finally(() => this.#firsts.delete(key));
		this.#firsts.set(key, first);
		return first;
	}
	async #guess(key, login, guesser) {
		const { ofPair, shared } = accountsOf(guesser);
		const ask = async () => {
			this.#postponeFor(this.#guesses.waitMs(shared, performance.now()));
			this.#guesses.charge(shared, performance.now());
			const caller = await this.#check(key, login).catch((error) => {
				this.#guesses.refund(shared);
				throw error;
			});
			if (caller !== void 0) this.#guesses.refund([...ofPair, ...shared]);
			return caller;
		};
		this.#guesses.charge(ofPair, performance.now());
		if (!this.#waiting.enter(guesser.address)) this.#postponeFor(1e3);
		try {
			return await this.#unknown.run(ask);
		} finally {
			this.#waiting.leave(guesser.address);
		}
	}
	async #current(key, login) {
		const caller = this.#callers.get(key);
		if (caller?.isDoubted === false && performance.now() - caller.checkedAtMs < this.#loginMsMax / 2) return caller;
		return this.#isRefused(key) ? void 0 : await this.#check(key, login);
	}
	#check(key, login) {
		const check = this.#checks.get(key) ?? this.#ask(key, login).finally(() => this.#checks.delete(key));
		this.#checks.set(key, check);
		return check;
	}
	async #ask(key, login) {
		const startMs = performance.now();
		const options = optionsFor(this.#options.client, login, this.#options.mechanism);
		const client = await acceptedClient(options, this.#closing.signal);
		if (login !== void 0) this.#counts[client === void 0 ? "refused" : "accepted"]++;
		if (client === void 0) {
			this.#isLocked = true;
			this.#accepted.delete(key);
			this.#refusedAtMs.set(key, performance.now());
			this.#drop(key);
			return;
		}
		this.#accepted.set(key, true);
		const kept = this.#callers.get(key);
		if (kept === void 0 && this.#makeRoom()) {
			const caller = new KeptCaller(login, {
				client,
				options,
				logger: this.#options.logger
			}, startMs);
			this.#callers.set(key, caller);
			return caller;
		}
		await client.close();
		if (kept === void 0) throw new HttpError(503, "TOO_MANY_CALLERS", "too many logins are in use: try again later, or at another server");
		kept.checkedAtMs = startMs;
		kept.isDoubted = false;
		return kept;
	}
	#makeRoom() {
		if (this.#callers.size < (this.#options.clientsMax ?? CLIENTS_MAX)) return true;
		const [oldest] = [...this.#callers].filter(([, { holds }]) => holds === 0).sort(([, left], [, right]) => left.usedAtMs - right.usedAtMs);
		if (oldest !== void 0) this.#drop(oldest[0]);
		return oldest !== void 0;
	}
	#sweep() {
		const nowMs = performance.now();
		for (const [key, { login, holds, usedAtMs, checkedAtMs }] of this.#callers) {
			const age = (nowMs - checkedAtMs) / this.#loginMsMax;
			const isUsed = holds > 0 || login === void 0;
			if (isUsed ? login !== void 0 && age >= 11 / 12 : nowMs - usedAtMs > IDLE_MS_MAX) this.#drop(key);
			else if (isUsed && age >= 1 / 2) this.#check(key, login).catch((err) => {
				if (!this.#closing.signal.aborted) this.#options.logger.warn("http.login_unconfirmed", { err });
			});
		}
	}
	#drop(key) {
		const caller = this.#callers.get(key);
		this.#callers.delete(key);
		caller?.close().catch((err) => this.#options.logger.error("http.close_failed", { err }));
	}
	#isRefused(key) {
		return performance.now() - (this.#refusedAtMs.get(key) ?? -Infinity) < REFUSAL_KEPT_MS;
	}
	#postponeFor(waitMs) {
		if (waitMs <= 0) return;
		this.#counts.postponed++;
		const seconds = String(Math.ceil(waitMs / 1e3));
		throw new HttpError(429, "TOO_MANY_LOGINS", `too many logins have failed or are waiting: try again in ${seconds} s`, { headers: { "retry-after": seconds } });
	}
	#keyOf(login) {
		const parts = "token" in login ? [login.token] : [login.user, login.password];
		return createHmac("sha256", this.#secret).update(JSON.stringify(parts)).digest("base64");
	}
};
function required(login) {
	if (login === void 0) throw unauthorized("the cluster needs a login: send a user and a password (Basic), or a token (Bearer)");
	if (!("token" in login ? /^[!-~]+$/.test(login.token) : [login.user, login.password].every((each) => /^[^\0]+$/.test(each)))) throw unauthorized("a user, a password or a token is empty, or has a character that is not allowed");
	return login;
}
// packages/services/http/src/server/listen-options.ts
function checkListen(options) {
	const { listen, tls, insecure, hasLogins, corsOrigins = [], allowedHosts = [] } = options;
	if (!/^(\[[^\]]+\]|[^:]+):\d{1,5}$/.test(listen) || parseAddress(listen).port > 65535) refuse(`the address to listen on must be HOST:PORT, not ${JSON.stringify(listen)}`);
	for (const origin of corsOrigins) if (origin !== "*" && !(URL.canParse(origin) && origin === `${new URL(origin).protocol}//${new URL(origin).host}`)) refuse(`${JSON.stringify(origin)} is not an origin: write it as https://shop.example, without a path`);
	for (const host of allowedHosts) if (!/^[^\s/*,@]+$/.test(host)) refuse(`${JSON.stringify(host)} is not the name of one host: write it as shop.example`);
	if (isLoopback(parseAddress(listen).host) || insecure === true || tls !== void 0 && hasLogins) return;
	refuse(`other machines can reach ${listen}, so the server needs ${[...tls ? [] : ["a certificate (--cert)"], ...hasLogins ? [] : ["a cluster with logins"]].join(" and ")}. Listen on 127.0.0.1, or add --insecure on a network that you trust`);
}
function refuse(message) {
	throw new MoldauError("INVALID_ARGUMENT", message);
}
// packages/services/http/src/server/reported.ts
function reported(error, logger) {
	const refusal = httpErrorOf(error);
	if (refusal.code === "INTERNAL_ERROR") logger.error("http.request_failed", { err: refusal.cause });
	return refusal;
}
// packages/services/http/src/server/origin-guard.ts
const EXPOSED_HEADERS = "location, retry-after, idempotent-replayed";
function originGuard(options) {
	const { corsOrigins = [] } = options;
	const allowedHosts = (options.allowedHosts ?? []).map(nameOf);
	const checksHost = allowedHosts.length > 0 || isLoopback(parseAddress(options.listen).host);
	return async (c, next) => {
		const host = c.req.header("host") ?? "";
		if (checksHost && !isLoopback(nameOf(host)) && !allowedHosts.includes(nameOf(host))) throw new HttpError(403, "HOST_NOT_ALLOWED", "the header Host must be localhost, or a name of --allow-host");
		const origin = c.req.header("origin");
		if (origin === void 0 || origin.replace(/^https?:\/\//, "") === host) return await next();
		const isNamed = corsOrigins.includes(origin);
		if (!isNamed && !corsOrigins.includes("*")) throw new HttpError(403, "ORIGIN_NOT_ALLOWED", "pages of this origin may not call the server: see --cors-origin");
		const method = c.req.header("access-control-request-method");
		if (c.req.method === "OPTIONS" && method !== void 0) c.res = c.body(null, 204, {
			"access-control-allow-methods": "GET, POST, PUT, PATCH, DELETE",
			"access-control-allow-headers": c.req.header("access-control-request-headers") ?? "",
			"access-control-max-age": "600"
		});
		else await next();
		c.header("access-control-allow-origin", isNamed ? origin : "*");
		c.header("access-control-expose-headers", EXPOSED_HEADERS);
		c.header("vary", "origin", { append: true });
		if (isNamed) c.header("access-control-allow-credentials", "true");
	};
}
function nameOf(host) {
	return host.toLowerCase().replace(/:\d*$/, "").replace(/^\[(.*)\]$/, "$1");
}
// packages/services/http/src/server/guarded-app.ts
const METHODS = [
	"GET",
	"POST",
	"PUT",
	"PATCH",
	"DELETE"
];
function guardedApp(options) {
	const { realm, refusal = (error) => jsonResponse(errorBody(error), error.status) } = options;
	const app = new Hono({ getPath: (_request, given) => pathOf(given?.env?.target ?? "/") });
	const refuse = (error) => {
		const response = refusal(error);
		for (const [name, value] of Object.entries(error.headers)) response.headers.set(name, value);
		if (error.status === 401 && realm !== void 0) response.headers.set("www-authenticate", `Basic realm="${realm}", charset="UTF-8"`);
		return response;
	};
	app.use(originGuard(options), async (c, next) => {
		c.req.path;
		await next();
	});
	app.route("/", options.app);
	app.onError((error, c) => refuse(reported(error, c.env.logger)));
	app.notFound((c) => {
		const has = (method) => app.router.match(method, c.req.path)[0].some(([[, route]]) => route.method === method && !route.path.endsWith("*"));
		const allow = METHODS.filter(has).join(", ");
		if (allow === "" || has(c.req.method)) return refuse(new HttpError(404, "NOT_FOUND", "there is no such path: check the URL"));
		return refuse(new HttpError(405, "METHOD_NOT_ALLOWED", `this path takes only ${allow}`, { headers: { allow } }));
	});
	return app;
}
function pathOf(target) {
	return target.replace(/\?.*/s, "").replace(/(?<=.)\/$/, "");
}
// packages/services/http/src/server/request-body.ts
async function* bodyChunks(incoming, limits) {
	const { bytesMax, waitMsMax, isWaitForAll } = limits;
	if (Number(incoming.headers["content-length"]) > bytesMax) throw tooLarge(bytesMax);
	const source = decompressed(incoming, bytesMax);
	const chunks = source.iterator({ destroyOnReturn: false });
	let bytes = 0;
	let leftMs = waitMsMax;
	try {
		for (;;) {
			const startMs = performance.now();
			const chunk = await nextChunk(chunks, leftMs);
			if (isWaitForAll) leftMs -= performance.now() - startMs;
			if (chunk.done) return;
			bytes += chunk.value.length;
			if (bytes > bytesMax) throw tooLarge(bytesMax);
			yield chunk.value;
		}
	} finally {
		incoming.unpipe();
		incoming.removeAllListeners("readable").removeAllListeners("data");
		if (source !== incoming) source.destroy();
	}
}
function decompressed(incoming, bytesMax) {
	const encoding = incoming.headers["content-encoding"]?.toLowerCase() ?? "identity";
	if (encoding === "identity") return incoming;
	if (encoding !== "gzip" && encoding !== "x-gzip") throw new HttpError(415, "UNSUPPORTED_MEDIA_TYPE", "the Content-Encoding must be gzip, or be left out", { headers: { "accept-encoding": "gzip" } });
	const gunzip = incoming.pipe(createGunzip());
	let bytes = 0;
	incoming.on("data", (chunk) => {
		bytes += chunk.length;
		if (bytes > bytesMax) gunzip.destroy(tooLarge(bytesMax));
	});
	incoming.once("error", (error) => gunzip.destroy(error));
	return gunzip;
}
function nextChunk(chunks, waitMs) {
	return new Promise((resolve, reject) => {
		const timer = setTimeout(() => {
			reject(new HttpError(408, "REQUEST_TIMEOUT", "the body did not arrive in time: send it again", { headers: { connection: "close" } }));
		}, waitMs);
		chunks.next().finally(() => clearTimeout(timer)).then(resolve, (cause) => reject(cause instanceof HttpError ? cause : broken(cause)));
	});
}
function broken(cause) {
	return new HttpError(400, "INVALID_REQUEST", cause instanceof Error && "code" in cause && String(cause.code).startsWith("Z_") ? "the body is not valid gzip: check its Content-Encoding" : "the body broke off: send it again", { cause });
}
function tooLarge(bytesMax) {
	return new HttpError(413, "BODY_TOO_LARGE", `the body has more than ${bytesMax} bytes: send less in one request`);
}
// packages/services/http/src/streams.ts
const HEARTBEAT_MS = 15e3;
const UNBUFFERED = "x-accel-buffering";
function eventStream(c, source) {
	const { interrupted, logger } = c.env;
	async function* texts() {
		yield "retry: 1000\n\n";
		try {
			for await (const events of source(interrupted)) yield [events].flat().map(eventText).join("");
		} catch (error) {
			if (!interrupted.aborted) yield eventText({
				event: "failure",
				data: errorBody(reported(error, logger))
			});
		}
	}
	return textStream(texts(), {
		type: "text/event-stream",
		heartbeat: ":\n\n"
	});
}
function textStream(source, { type, heartbeat }) {
	const parts = source[Symbol.asyncIterator]();
	let timer;
	let isCancelled = false;
	const body = new ReadableStream({
		async pull(controller) {
			if (heartbeat !== void 0) timer = setInterval(() => {
				if (controller.desiredSize === 0) controller.enqueue(Buffer.from(heartbeat));
			}, HEARTBEAT_MS);
			const part = await parts.next().finally(() => clearInterval(timer));
			if (isCancelled) return;
			if (part.done) controller.close();
			else controller.enqueue(Buffer.from(part.value));
		},
		async cancel() {
			isCancelled = true;
			clearInterval(timer);
			await parts.return?.();
		}
	}, { highWaterMark: 0 });
	return new Response(body, { headers: {
		"content-type": type,
		[UNBUFFERED]: "no"
	} });
}
function eventText({ event, id, data }) {
	assert(!/[\r\n\0]/.test(`${event}${id}`), "the name and the id of an event are one line");
	const line = (name, value) => value === void 0 ? "" : `${name}: ${value}\n`;
	return `${line("event", event)}${line("id", id)}${line("data", data === void 0 ? void 0 : stringifyJson(data))}\n`;
}
// packages/services/http/src/server/write-response.ts
const COMPRESSED_BYTES_MIN = 1024;
const COMPRESSIBLE = /^(text\/|image\/svg|application\/([^;]*json|javascript))/;
async function writeResponse(outgoing, response, over) {
	outgoing.statusCode = response.status;
	outgoing.setHeader("cache-control", "no-store").setHeader("x-content-type-options", "nosniff");
	for (const [name, value] of response.headers) outgoing.setHeader(name, name === "set-cookie" ? response.headers.getSetCookie() : value);
	if (response.body === null) return void outgoing.end();
	const parts = response.body[Symbol.asyncIterator]();
	const isLive = response.headers.has(UNBUFFERED);
	try {
		if (isLive) outgoing.flushHeaders();
		else {
			const first = await parts.next();
			const second = await parts.next();
			if (first.done) return void outgoing.end();
			if (second.done) return void outgoing.end(await encoded(outgoing, first.value));
			outgoing.write(Buffer.concat([first.value, second.value]));
		}
		while (!over.aborted) {
			const part = await parts.next();
			if (part.done) return void outgoing.end();
			if (!outgoing.write(part.value)) await once(outgoing, "drain", { signal: over });
		}
	} finally {
		await parts.return?.();
	}
}
async function encoded(outgoing, body) {
	if (body.length < COMPRESSED_BYTES_MIN || outgoing.hasHeader("content-encoding")) return body;
	if (!COMPRESSIBLE.test(String(outgoing.getHeader("content-type")))) return body;
	outgoing.appendHeader("vary", "accept-encoding");
	if (!acceptsGzip(outgoing.req.headers["accept-encoding"])) return body;
	outgoing.setHeader("content-encoding", "gzip").removeHeader("content-length");
	return await promisify(gzip)(body, { level: 4 });
}
function acceptsGzip(header = "") {
	return /(^|,)\s*gzip\s*(,|$|;\s*q=(?!0(\.0*)?\s*(,|$)))/i.test(header);
}
// packages/services/http/src/server/serve-http.ts
const BODY_BYTES_MAX = 8388608;
const BODIES_BYTES_MAX = 268435456;
const STALL_MS_MAX = 6e4;
const HEADERS_MS_MAX = 1e4;
const KEEP_ALIVE_MS = 65e3;
const GRACE_MS = 1e4;
async function serveHttp(options) {
	checkListen(options);
	const server = new NodeServer(guardedApp(options), options);
	await server.listen();
	return server;
}
var NodeServer = class {
	address = "";
	url = "";
	#app;
	#settings;
	#server;
	#sockets = /* @__PURE__ */ new Set();
	#exchanges = /* @__PURE__ */ new Map();
	#responses = /* @__PURE__ */ new Map();
	#bodiesBytes = 0;
	#closing;
	constructor(app, settings) {
		this.#app = app;
		this.#settings = settings;
		this.#server = nodeServer(settings);
		const { connectionsMax = CONNECTION_LIMITS.connectionsMax, logger } = settings;
		const count = new ConnectionCount({
			...CONNECTION_LIMITS,
			connectionsMax
		});
		this.#server.on("connection", (socket) => {
			const peer = peerOf(socket);
			if (!count.enter(peer)) return void socket.destroy();
			this.#sockets.add(socket);
			socket.once("close", () => {
				count.leave(peer);
				this.#sockets.delete(socket);
			});
		});
		this.#server.on("request", (incoming, outgoing) => {
			const interruption = new AbortController();
			if (this.#closing !== void 0) interruption.abort();
			const exchange = this.#exchange(incoming, outgoing, interruption).catch((error) => {
				if (!incoming.socket.destroyed) logger.error("http.response_failed", { err: error });
				outgoing.destroy();
			});
			this.#exchanges.set(interruption, exchange.finally(() => this.#exchanges.delete(interruption)));
		});
	}
	async listen() {
		const { listen, tls } = this.#settings;
		const { host, port } = parseAddress(listen);
		await once(this.#server.listen({
			host,
			port
		}), "listening").catch((error) => {
			throw ListenError.of(listen, error);
		});
		const bound = this.#server.address();
		this.address = formatAddress({
			host: host === "0.0.0.0" || host === "::" ? hostname() : host,
			port: typeof bound === "object" && bound !== null ? bound.port : port
		});
		this.url = `${tls ? "https" : "http"}://${this.address}`;
	}
	*samples() {
		yield gauge("moldau_http_connections", "Open connections.", this.#sockets.size);
		yield gauge("moldau_http_requests_open", "Requests whose response is not complete.", this.#exchanges.size);
		for (const [status, count] of this.#responses) yield counter("moldau_http_responses_total", "Responses by status.", count, { status: String(status) });
	}
	close({ graceMs = GRACE_MS } = {}) {
		this.#closing ??= this.#close(graceMs);
		return this.#closing;
	}
	async #close(graceMs) {
		const closed = once(this.#server.close(), "close");
		for (const interruption of this.#exchanges.keys()) interruption.abort();
		let timer;
		await Promise.race([Promise.all(this.#exchanges.values()), new Promise((resolve) => {
			timer = setTimeout(resolve, graceMs);
		})]);
		clearTimeout(timer);
		for (const socket of this.#sockets) socket.destroy();
		await closed;
	}
	async #exchange(incoming, outgoing, interruption) {
		const { logger, bodyBytesMax = BODY_BYTES_MAX, stallMsMax: waitMsMax = STALL_MS_MAX } = this.#settings;
		const { socket } = incoming;
		const over = new AbortController();
		const end = () => {
			socket.off("close", end);
			over.abort();
			interruption.abort();
		};
		socket.setMaxListeners(0).once("close", end);
		outgoing.once("close", end).once("finish", () => dropRest(incoming));
		const whole = bodyChunks(incoming, {
			bytesMax: bodyBytesMax,
			waitMsMax,
			isWaitForAll: true
		});
		const request = requestOf(incoming, {
			origin: this.url,
			body: this.#counted(whole, over.signal),
			signal: over.signal
		});
		const response = request === void 0 ? new Response(null, { status: 400 }) : await this.#app.fetch(request, {
			peer: peerOf(socket),
			connection: socket,
			target: incoming.url ?? "/",
			interrupted: interruption.signal,
			logger,
			chunks: (bytesMax) => bodyChunks(incoming, {
				bytesMax,
				waitMsMax,
				isWaitForAll: false
			})
		});
		this.#responses.set(response.status, (this.#responses.get(response.status) ?? 0) + 1);
		if (this.#closing !== void 0) outgoing.setHeader("connection", "close");
		outgoing.setTimeout(waitMsMax, () => socket.destroy());
		await writeResponse(outgoing, response, over.signal);
		if (!over.signal.aborted) await once(over.signal, "abort");
		logger.debug("http.request", {
			method: request?.method,
			status: response.status
		});
	}
	async *#counted(chunks, over) {
		let bytes = 0;
		over.addEventListener("abort", () => {
			this.#bodiesBytes -= bytes;
		});
		for await (const chunk of chunks) {
			if (over.aborted || this.#bodiesBytes + chunk.length > BODIES_BYTES_MAX) throw new HttpError(503, "SERVER_BUSY", "the server holds too many bodies: try again later", { headers: { "retry-after": "1" } });
			bytes += chunk.length;
			this.#bodiesBytes += chunk.length;
			yield chunk;
		}
	}
};
function nodeServer({ tls }) {
	const limits = {
		requestTimeout: 0,
		headersTimeout: HEADERS_MS_MAX,
		keepAliveTimeout: KEEP_ALIVE_MS,
		connectionsCheckingInterval: 1e3
	};
	if (tls === void 0) return createServer(limits);
	try {
		const pair = {
			cert: Buffer.from(tls.cert),
			key: Buffer.from(tls.key)
		};
		return createServer$1({
			...limits,
			...pair,
			handshakeTimeout: HEADERS_MS_MAX
		});
	} catch (cause) {
		if (!(cause instanceof Error)) throw cause;
		const message = `the certificate or the key cannot be used (${tlsErrorText(cause)}): give a matching pair as PEM`;
		throw new MoldauError("INVALID_ARGUMENT", message, { cause });
	}
}
function requestOf({ method = "GET", url = "", headers: given }, { origin, body, signal }) {
	if (method === "TRACE" || !url.startsWith("/")) return void 0;
	const headers = Object.entries(given).map(([name, value]) => [name, String(value)]);
	if (method === "GET" || method === "HEAD") return new Request(origin + url, {
		method,
		headers,
		signal
	});
	const stream = new ReadableStream({ async pull(controller) {
		const chunk = await body.next();
		if (chunk.done) controller.close();
		else controller.enqueue(chunk.value);
	} }, { highWaterMark: 0 });
	return new Request(origin + url, {
		method,
		headers,
		signal,
		body: stream,
		duplex: "half"
	});
}
function dropRest(incoming) {
	incoming.resume();
	if (incoming.complete) return;
	const timer = setTimeout(() => incoming.socket.destroy(), HEADERS_MS_MAX).unref();
	incoming.once("end", () => clearTimeout(timer));
}
function peerOf({ remoteAddress = "" }) {
	return peerHost(`${remoteAddress}:0`);
}
export { Callers, HttpError, JsonText, acceptsGzip, authorizationOf, checkListen, errorBody, eventStream, httpErrorOf, jsonResponse, mediaType, parseJson, readBytes, readJson, readText, reported, serveHttp, stringEnd, stringifyJson, textStream, tokenAt, valueEnd };
