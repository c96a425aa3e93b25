import { JobQueue, boundedDelayMs, counter, gauge, readUpTo } from "./base.js";
import { Gaps, gatewayApp } from "./gateway-app.js";
import { MoldauError, pinoLogger, sharedExposition } from "./core.js";
import { Callers, HttpError, acceptsGzip, authorizationOf, httpErrorOf, jsonResponse, parseJson, readJson, serveHttp, stringifyJson } from "./http.js";
import { changeLink, describeLinks, topicLags, totalLag } from "./mirror.js";
import { applicationLag, describeApplication, listApplicationIds } from "./streams-shared.js";
import { existsSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { readFile, readdir } from "node:fs/promises";
import { createHash, randomBytes } from "node:crypto";
import { gzip } from "node:zlib";
import { request } from "node:http";
import { setMaxListeners } from "node:events";
import { request as request$1 } from "node:https";
import { Hono } from "hono";
import { getCookie } from "hono/cookie";
// packages/services/console/src/access/audit.ts
const AUDIT_ENTRIES_MAX = 1e3;
const TEXT_LENGTH_MAX = 2e3;
var Audit = class {
	#logger;
	#isReadOnly;
	#entries = [];
	#counts = /* @__PURE__ */ new Map();
	constructor(logger, { isReadOnly }) {
		this.#logger = logger;
		this.#isReadOnly = isReadOnly;
	}
	get entries() {
		return this.#entries.toReversed();
	}
	async change({ c, caller, action, resource, outcomeIn }, run) {
		const entry = {
			user: caller.name ?? "ANONYMOUS",
			address: c.env.peer,
			action,
			resource
		};
		try {
			if (this.#isReadOnly) throw new HttpError(403, "READ_ONLY", "this console is read-only: use the command line, or another console");
			const response = await run();
			this.record({
				...entry,
				status: response.status
			}, await outcomeIn?.(response));
			return response;
		} catch (error) {
			this.record({
				...entry,
				status: httpErrorOf(error).status
			});
			throw error;
		}
	}
	record(given, told) {
		const outcome = told ?? outcomeOf(given.status);
		const fields = {
			...given,
			user: cut(given.user),
			resource: cut(given.resource),
			outcome
		};
		this.#logger.info("audit", fields);
		this.#counts.set(outcome, (this.#counts.get(outcome) ?? 0) + 1);
		if (this.#entries.push({
			time_ms: Date.now(),
			...fields
		}) > AUDIT_ENTRIES_MAX) this.#entries.shift();
	}
	*samples() {
		for (const [outcome, count] of this.#counts) yield counter("moldau_console_audit_entries_total", "Changes and sign-ins by outcome.", count, { outcome });
	}
};
function outcomeOf(status) {
	if (status === 207) return "partly done";
	if (status < 300) return "done";
	if (status === 401 || status === 403) return "denied";
	return status === 504 ? "unknown" : "failed";
}
function cut(text) {
	return text.length <= TEXT_LENGTH_MAX ? text : `${Buffer.from(text.slice(0, TEXT_LENGTH_MAX)).toString()}...`;
}
// packages/services/console/src/access/cluster-rights.ts
const CHECK_MS_MAX = 1e4;
async function hasClusterRight({ client, login }, right) {
	if (login === void 0) return true;
	const admin = client.admin();
	const call = { timeoutMs: CHECK_MS_MAX };
	try {
		if (right === "Alter") await admin.alterPartitionReassignments([], call);
		else await admin.describeConfigs([{
			type: "cluster",
			name: ""
		}], call);
		return true;
	} catch (error) {
		if (error instanceof MoldauError && error.code === "CLUSTER_AUTHORIZATION_FAILED") return false;
		throw error;
	}
}
async function requireClusterRight(caller, right, purpose) {
	if (await hasClusterRight(caller, right)) return;
	const message = `to ${purpose}, ${caller.name} needs the right ${right} on the cluster: ask an administrator for this ACL`;
	throw new HttpError(403, "CLUSTER_AUTHORIZATION_FAILED", message);
}
// packages/services/console/src/access/audit-routes.ts
function auditedCall(audit, call, run) {
	const { c, caller, route, params = {} } = call;
	const intent = route.intent?.(call);
	if (!route.changes || intent?.isPreview === true) return run();
	const resource = [...Object.entries(params).flatMap(([name, value]) => name === "cluster_id" ? [] : `${name}=${value}`), ...intent?.subject === void 0 ? [] : [stringifyJson(intent.subject)]].join(" ");
	const outcomeIn = async (response) => {
		if (response.status !== 200) return void 0;
		if (response.headers.get("content-type") !== "application/json") return "unknown";
		return intent !== void 0 && (await response.clone().text()).includes("\"error\":{") ? "partly done" : void 0;
	};
	return audit.change({
		c,
		caller,
		action: route.id,
		resource: resource || "cluster",
		outcomeIn
	}, run);
}
function auditRoutes(viewers, audit) {
	return new Hono().get("/", async (c) => {
		const caller = await viewers.callerOf(c);
		if (await hasClusterRight(caller, "Alter")) return jsonResponse({
			data: audit.entries,
			gaps: []
		});
		return jsonResponse({
			data: audit.entries.filter(({ user }) => user === caller.name),
			gaps: [{
				part: "entries of other users",
				code: "CLUSTER_AUTHORIZATION_FAILED",
				message: "to see them, you need the right Alter on the cluster"
			}]
		});
	});
}
// packages/services/console/src/access/sessions.ts
const SESSION_IDLE_MS_MAX = 36e5;
const SESSION_LIFETIME_MS_MAX = 432e5;
const SESSIONS_MAX = 1e4;
const SESSIONS_PER_USER_MAX = 20;
var Session = class {
	user;
	login;
	csrfToken = randomToken();
	#ending = new AbortController();
	ended = this.#ending.signal;
	#idle;
	#lifetime;
	#requests = 0;
	constructor(user, login, limits) {
		const { idleMsMax = SESSION_IDLE_MS_MAX, lifetimeMsMax = SESSION_LIFETIME_MS_MAX } = limits;
		this.user = user;
		this.login = login;
		setMaxListeners(0, this.ended);
		this.#idle = setTimeout(() => this.#requests === 0 && this.end(), boundedDelayMs(idleMsMax)).unref();
		this.#lifetime = setTimeout(() => this.end(), boundedDelayMs(lifetimeMsMax)).unref();
	}
	hold(until) {
		if (until.aborted) return;
		this.#requests++;
		const release = () => {
			this.#requests--;
			if (!this.ended.aborted) this.#idle.refresh();
		};
		until.addEventListener("abort", release, { once: true });
	}
	end() {
		clearTimeout(this.#idle);
		clearTimeout(this.#lifetime);
		this.#ending.abort();
	}
};
var Sessions = class {
	#limits;
	#sessions = /* @__PURE__ */ new Map();
	constructor(limits) {
		this.#limits = limits;
	}
	get size() {
		return this.#sessions.size;
	}
	open(user, login) {
		const all = [...this.#sessions.values()];
		const own = all.filter((each) => each.user === user);
		if (own.length >= SESSIONS_PER_USER_MAX) own[0]?.end();
		else if (all.length >= SESSIONS_MAX) all[0]?.end();
		const id = randomToken();
		const session = new Session(user, login, this.#limits);
		this.#sessions.set(hashOf(id), session);
		session.ended.addEventListener("abort", () => this.#sessions.delete(hashOf(id)), { once: true });
		return {
			id,
			session
		};
	}
	find(id) {
		return id === void 0 ? void 0 : this.#sessions.get(hashOf(id));
	}
	close() {
		for (const session of this.#sessions.values()) session.end();
	}
};
function hashOf(secret) {
	return createHash("sha256").update(secret).digest("base64");
}
function randomToken() {
	return randomBytes(32).toString("base64url");
}
// packages/services/console/src/access/viewers.ts
const CSRF_TOKEN_WITHOUT_SESSION = "none";
var Viewers = class {
	#callers;
	#sessions;
	constructor(callers, sessions) {
		this.#callers = callers;
		this.#sessions = sessions;
	}
	async callerOf(c) {
		const session = this.sessionOf(c);
		if (session === void 0 && await this.#callers.needsLogin()) throw new HttpError(401, "NOT_SIGNED_IN", "you are not signed in, or your session has ended: sign in");
		this.checkCsrfToken(c);
		if (session === void 0) return await this.#callers.resume(c, void 0);
		session.hold(c.req.raw.signal);
		c.env = {
			...c.env,
			interrupted: AbortSignal.any([c.env.interrupted, session.ended])
		};
		return await this.#callers.resume(c, session.login).catch((error) => {
			if (httpErrorOf(error).status === 401) session.end();
			throw error;
		});
	}
	sessionOf(c) {
		return this.#sessions.find(getCookie(c, cookieName(c)));
	}
	checkCsrfToken(c) {
		if (c.req.method === "GET" || c.req.method === "HEAD") return;
		if (hashOf(c.req.header("x-csrf-token") ?? "") === hashOf(csrfTokenOf(this.sessionOf(c)))) return;
		throw new HttpError(403, "CSRF_TOKEN_INVALID", "the header x-csrf-token is missing or old: load the page again, or send the one of /api/session");
	}
	async signIn(c, login) {
		const { name } = await this.#callers.logIn(c, login);
		if (name === void 0) throw new HttpError(409, "NO_LOGINS", "this cluster has no logins: load the page again");
		this.sessionOf(c)?.end();
		const { id, session } = this.#sessions.open(name, login);
		return {
			session,
			cookie: cookieOf(c, id)
		};
	}
	signOut(c) {
		this.sessionOf(c)?.end();
		return `${cookieOf(c, "")}; Max-Age=0`;
	}
};
function csrfTokenOf(session) {
	return session?.csrfToken ?? CSRF_TOKEN_WITHOUT_SESSION;
}
function cookieName(c) {
	return `moldau_session${/:(\d+)$/.exec(c.req.header("host") ?? "")?.[1] ?? ""}`;
}
function cookieOf(c, id) {
	const isSecure = [c.req.url, c.req.header("origin")].some((url) => url?.startsWith("https:"));
	return `${cookieName(c)}=${id}; HttpOnly; SameSite=Strict${isSecure ? "; Secure" : ""}`;
}
// packages/services/console/src/access/session-routes.ts
const LOGIN_LENGTH_MAX = 16384;
function sessionRoutes({ callers, viewers, audit, facts }) {
	const answer = async (session, cookie) => {
		const needs_sign_in = await callers.needsLogin();
		const is_signed_in = !needs_sign_in || session !== void 0;
		const own = {
			needs_sign_in,
			is_signed_in,
			user: session?.user ?? null,
			csrf_token: csrfTokenOf(session)
		};
		const info = {
			...facts(),
			...!is_signed_in && {
				version: "",
				connect: []
			},
			...own
		};
		return jsonResponse(info, 200, cookie === void 0 ? {} : { "set-cookie": cookie });
	};
	return new Hono().get("/", (c) => answer(viewers.sessionOf(c))).post("/", async (c) => {
		viewers.checkCsrfToken(c);
		const login = loginIn(await readJson(c));
		const note = (user, status) => audit.record({
			user,
			address: c.env.peer,
			action: "signIn",
			resource: "console",
			status
		});
		const { session, cookie } = await viewers.signIn(c, login).catch((error) => {
			const { status } = httpErrorOf(error);
			if (status === 401) note("user" in login ? login.user : "token", status);
			throw error;
		});
		note(session.user, 200);
		return await answer(session, cookie);
	}).delete("/", async (c) => {
		const user = viewers.sessionOf(c)?.user;
		if (user !== void 0) {
			viewers.checkCsrfToken(c);
			audit.record({
				user,
				address: c.env.peer,
				action: "signOut",
				resource: "console",
				status: 200
			});
		}
		return await answer(void 0, viewers.signOut(c));
	});
}
function loginIn(body) {
	const { user, password, token } = Object(body);
	const isText = (value) => typeof value === "string" && value.length <= LOGIN_LENGTH_MAX;
	if (isText(token) && user === void 0) return { token: token.trim() };
	if (isText(user) && isText(password) && token === void 0) return {
		user,
		password
	};
	throw new HttpError(400, "INVALID_ARGUMENT", `give a user and a password, or a token; each has at most ${LOGIN_LENGTH_MAX} characters`);
}
// packages/services/console/src/pages.ts
const TYPES = {
	".html": "text/html; charset=utf-8",
	".js": "text/javascript; charset=utf-8",
	".css": "text/css; charset=utf-8",
	".svg": "image/svg+xml"
};
const BROWSER_HEADERS = {
	"content-security-policy": [
		"default-src 'none'",
		"script-src 'self'",
		"style-src 'self'",
		"img-src 'self'",
		"connect-src 'self'",
		"base-uri 'none'",
		"form-action 'none'",
		"frame-ancestors 'none'",
		"require-trusted-types-for 'script'"
	].join("; "),
	"cross-origin-opener-policy": "same-origin",
	"cross-origin-resource-policy": "same-origin",
	"referrer-policy": "same-origin"
};
function builtPages() {
	return path.join(import.meta.dirname, import.meta.filename.endsWith(".ts") ? "../../../../lib/console" : "console");
}
function pageRoutes(directory) {
	let loading;
	return new Hono().get("/*", async (c, next) => {
		if (/^\/api(\/|$)/.test(c.req.path)) return await next();
		loading ??= load(directory).catch((error) => {
			loading = void 0;
			throw error;
		});
		const file = (await loading).get(c.req.path === "/" ? "index.html" : c.req.path.slice(1));
		if (file === void 0) return c.req.header("accept")?.includes("text/html") ? deepLink(c.env.target) : await next();
		const headers = {
			etag: file.etag,
			"cache-control": "no-cache",
			vary: "accept-encoding"
		};
		if (c.req.header("if-none-match")?.includes(file.etag)) return new Response(null, {
			status: 304,
			headers
		});
		const isCompressed = acceptsGzip(c.req.header("accept-encoding"));
		return new Response(isCompressed ? file.compressed : file.plain, { headers: {
			...headers,
			"content-type": file.type,
			...isCompressed && { "content-encoding": "gzip" }
		} });
	});
}
function deepLink(target) {
	const depth = target.replace(/\?.*/s, "").split("/").length - 2;
	return new Response(null, {
		status: 302,
		headers: { location: `./${"../".repeat(depth)}#${target}` }
	});
}
async function load(directory) {
	if (!existsSync(path.join(directory, "index.html"))) throw new HttpError(503, "PAGES_MISSING", "the pages of the console are not built: run npm run lib");
	const files = /* @__PURE__ */ new Map();
	for (const name of await readdir(directory)) {
		const type = TYPES[path.extname(name)];
		if (type === void 0) continue;
		const plain = await readFile(path.join(directory, name));
		const etag = `W/"${createHash("sha256").update(plain).digest("base64url").slice(0, 22)}"`;
		files.set(name, {
			type,
			etag,
			plain,
			compressed: await promisify(gzip)(plain, { level: 9 })
		});
	}
	return files;
}
// packages/services/console/src/services/connect-secrets.ts
const HIDDEN = "[hidden]";
const SECRET_NAME = /passw|passphrase|secret|token|credential|jaas|authorization|user\.info|headers$|(api|access|private|account|keystore|sas)[._-]?key|keyfile/i;
const REFERENCE = /^\$\{[^{}]*\}$/;
const PASSWORD_IN_URL = /(:\/\/[^:/@]*:)([^/]+)(?=@)/g;
const PASSWORD_AS_PARAMETER = /((?:password|pwd|secret|token|key|sig)=)([^&;]+)/gi;
const SEARCHED_LENGTH_MAX = 4096;
const DESTINATION_NAME = /host|port|url|uri|endpoint|server|address|prox|broker|region|bucket|ssl|tls|protocol|mechanism|auth|driver|connector\.class|^(database|connection)\./i;
const DESTINATION_VALUE = /:\/\/|:\d+$/;
function withoutSecrets(config, declared) {
	return Object.fromEntries(Object.entries(config).map(([name, value]) => [name, shown(name, value, declared)]));
}
function withSecrets(given, current, declared) {
	const secrets = [];
	const entries = Object.entries(given).map(([name, value]) => {
		if (!isHidden(value)) return [name, value];
		const kept = Object.hasOwn(current, name) ? current[name] : void 0;
		if (typeof kept !== "string" || shown(name, kept, declared) !== value) throw new HttpError(400, "INVALID_ARGUMENT", `${name} is new or changed, and has ${HIDDEN}: write its secret again`);
		const inner = [PASSWORD_IN_URL, PASSWORD_AS_PARAMETER].flatMap((pattern) => [...kept.slice(0, SEARCHED_LENGTH_MAX).matchAll(pattern)].map(([, , secret = ""]) => secret));
		secrets.push(kept, ...inner);
		return [name, kept];
	});
	return {
		config: Object.fromEntries(entries),
		secrets: secrets.sort((left, right) => right.length - left.length)
	};
}
function checkDestination(next, current, declared) {
	const kept = Object.keys(next).filter((name) => isHidden(next[name]));
	if (kept.length === 0) return;
	const before = new Map(Object.entries(withoutSecrets(current, declared)));
	const after = new Map(Object.entries(next));
	const changed = [...after.keys(), ...before.keys()].find((name) => {
		const [old, given] = [before, after].map((config) => String(config.get(name) ?? ""));
		return old !== given && (DESTINATION_NAME.test(name) || DESTINATION_VALUE.test(given ?? ""));
	});
	if (changed === void 0) return;
	const message = `${changed} is changed, and decides where secrets go: write ${kept.join(", ")} again`;
	throw new HttpError(400, "INVALID_ARGUMENT", message);
}
function isHidden(value) {
	return typeof value === "string" && value.includes("[hidden]");
}
function shown(name, value, declared) {
	if (typeof value !== "string" || value === "" || REFERENCE.test(value)) return value;
	if (declared.has(name) || SECRET_NAME.test(name)) return HIDDEN;
	if (value.length > SEARCHED_LENGTH_MAX) return /[@=]/.test(value) && value.includes("://") ? HIDDEN : value;
	const hide = (all, before, secret) => REFERENCE.test(secret) ? all : before + HIDDEN;
	return /:\/\/|^jdbc:/.test(value) || /url|uri|connection/i.test(name) ? value.replace(PASSWORD_IN_URL, hide).replace(PASSWORD_AS_PARAMETER, hide) : value;
}
// packages/services/console/src/services/service.ts
const SERVICE_ANSWER_BYTES_MAX = 67108864;
const SERVICE_MS_MAX = 3e4;
function urlsOf(name, { url }) {
	return url.split(",").map((text) => {
		const parsed = URL.canParse(text) ? new URL(text) : void 0;
		if ((parsed?.protocol === "http:" || parsed?.protocol === "https:") && parsed.username + parsed.password + parsed.search === "") return parsed;
		const message = `the address of ${name} must be http://HOST:PORT or https://HOST:PORT, without a login in it`;
		throw new MoldauError("INVALID_ARGUMENT", message);
	});
}
async function askService(name, service, request) {
	const path = request.path.map(segmentOf).join("/") + (request.query ?? "");
	const signal = AbortSignal.timeout(SERVICE_MS_MAX);
	let failure;
	for (const url of urlsOf(name, service)) try {
		const response = await send(url, {
			...request,
			target: `${url.pathname.replace(/\/?$/, "/")}${path}`
		}, service, signal);
		return answerOf(name, response.statusCode ?? 0, await readUpTo(response, SERVICE_ANSWER_BYTES_MAX));
	} catch (error) {
		if (error instanceof HttpError) throw error;
		failure = error;
		if (signal.aborted || request.method !== "GET" && codeOf(error) !== "ECONNREFUSED") break;
	}
	if (signal.aborted) throw new HttpError(504, "TIMED_OUT", `${name} has not answered in ${SERVICE_MS_MAX / 1e3} s: check that it works`);
	const message = `${name} cannot be reached (${codeOf(failure)}): check that it runs, and its address in the console's options`;
	throw new HttpError(502, "UNREACHABLE", message, { cause: failure });
}
function throwRefusal(name, { status, json }, scrub = (text) => text) {
	if (status >= 200 && status < 300) return;
	if (status === 401) throw new HttpError(502, "SERVICE_LOGIN_REFUSED", `${name} has refused the login: give the console one that it accepts`);
	const { error_code, message } = Object(json);
	const text = typeof message === "string" ? scrub(message) : `${name} has answered with the status ${status}: check its address`;
	const own = status >= 400 && status < 500 ? status : 502;
	throw new HttpError(own, "SERVICE_REFUSED", text, { errorCode: typeof error_code === "number" ? error_code : own });
}
function restOf(target, skipped) {
	const [path = "", query = ""] = target.split(/(?=\?)(.*)/s);
	const segments = path.replace(/\/$/, "").split("/").slice(1 + skipped);
	const parameters = new URLSearchParams(query).toString();
	return {
		path: segments.map(decodeURIComponent),
		query: parameters === "" ? "" : `?${parameters}`
	};
}
function segmentOf(name) {
	if (name !== "" && !name.split(/[/\\]/).some((part) => /^\.\.?(;|$)/.test(part))) return encodeURIComponent(name);
	throw new HttpError(400, "INVALID_PATH", "the console does not pass on a name that is empty, or has . or .. as a part: use the command line");
}
function send(url, { method, target, body, login }, { ca }, signal) {
	const options = {
		method,
		path: target,
		headers: {
			accept: "application/json",
			"content-type": "application/json",
			...body !== void 0 && { "content-length": Buffer.byteLength(body) },
			...login && { authorization: authorizationOf(login) }
		},
		signal,
		agent: false,
		...ca && { ca: Buffer.from(ca) }
	};
	return new Promise((resolve, reject) => {
		(url.protocol === "https:" ? request$1 : request)(url, options, resolve).on("error", reject).end(body);
	});
}
function answerOf(name, status, bytes) {
	const strange = (problem) => new HttpError(502, "BAD_ANSWER", `the answer of ${name} ${problem}`);
	if (bytes === void 0) throw strange(`has more than ${SERVICE_ANSWER_BYTES_MAX} bytes: ask for less`);
	try {
		return {
			status,
			json: bytes.length === 0 ? void 0 : parseJson(new TextDecoder().decode(bytes))
		};
	} catch (error) {
		if (!(error instanceof HttpError)) throw error;
		if (status >= 300) return {
			status,
			json: void 0
		};
		throw strange("is not JSON: check its address in the console's options");
	}
}
function codeOf(error) {
	return error instanceof Error && "code" in error ? String(error.code) : "no answer";
}
// packages/services/console/src/services/connect-routes.ts
const REQUESTS = [
	["GET ", "reads"],
	["GET connectors", "reads"],
	["GET connectors/*", "reads"],
	["GET connectors/*/config", "reads"],
	["GET connectors/*/status", "reads"],
	["GET connectors/*/topics", "reads"],
	["GET connectors/*/offsets", "reads"],
	["GET connectors/*/tasks", "reads"],
	["GET connectors/*/tasks/*/status", "reads"],
	["GET connector-plugins", "reads"],
	["GET connector-plugins/*/config", "reads"],
	["PUT connector-plugins/*/config/validate", "validates"],
	[
		"POST connectors",
		"configures",
		"createConnector"
	],
	[
		"PUT connectors/*/config",
		"configures",
		"configureConnector"
	],
	[
		"PATCH connectors/*/config",
		"configures",
		"configureConnector"
	],
	[
		"DELETE connectors/*",
		"changes",
		"deleteConnector"
	],
	[
		"PUT connectors/*/pause",
		"changes",
		"pauseConnector"
	],
	[
		"PUT connectors/*/resume",
		"changes",
		"resumeConnector"
	],
	[
		"PUT connectors/*/stop",
		"changes",
		"stopConnector"
	],
	[
		"POST connectors/*/restart",
		"changes",
		"restartConnector"
	],
	[
		"POST connectors/*/tasks/*/restart",
		"changes",
		"restartTask"
	],
	[
		"PUT connectors/*/topics/reset",
		"changes",
		"resetConnectorTopics"
	],
	[
		"PATCH connectors/*/offsets",
		"changes",
		"alterConnectorOffsets"
	],
	[
		"DELETE connectors/*/offsets",
		"changes",
		"resetConnectorOffsets"
	]
];
function connectRoutes({ viewers, audit, connect, isMasking }) {
	return new Hono().on([
		"GET",
		"POST",
		"PUT",
		"PATCH",
		"DELETE"
	], "/*", async (c) => {
		const caller = await viewers.callerOf(c);
		const { path: whole, query } = restOf(c.env.target, 2);
		const [name = "", ...path] = whole;
		const service = connect.get(name);
		if (service === void 0) throw new HttpError(404, "NO_CONNECT", `this console has no workers named ${name}: start it with --connect NAME=URL`);
		const method = c.req.method === "HEAD" ? "GET" : c.req.method;
		const [, effect, action] = requestOf(method, path);
		const body = method === "GET" ? void 0 : await readJson(c);
		const run = async () => {
			if (effect === "reads") await requireClusterRight(caller, "DescribeConfigs", "see connectors");
			else await requireClusterRight(caller, "Alter", "change connectors");
			if (isMasking && (effect === "configures" || effect === "validates")) throw new HttpError(403, "MASKING", "a connector could copy masked records, so this console configures none: use the command line");
			return await new Exchange(name, service, isMasking).pass({
				method,
				path,
				query
			}, body);
		};
		if (action === void 0) return await run();
		const resource = `connect=${name} connector=${path[1] ?? String(fieldsOf(body)["name"])}${path[2] === "tasks" ? ` task=${path[3]}` : ""}`;
		return await audit.change({
			c,
			caller,
			action,
			resource
		}, run);
	});
}
function requestOf(method, path) {
	const found = REQUESTS.find(([request]) => {
		const [wanted, ...pattern] = request.split(/[ /]/).filter(Boolean);
		return wanted === method && pattern.length === path.length && pattern.every((each, at) => each === "*" || each === path[at]);
	});
	if (found !== void 0) return found;
	throw new HttpError(404, "NOT_FOUND", "the console passes on only the requests about connectors and plugins");
}
var Exchange = class {
	#name;
	#service;
	#isMasking;
	#passwords = /* @__PURE__ */ new Map();
	constructor(name, service, isMasking) {
		this.#name = `the Connect worker ${name}`;
		this.#service = service;
		this.#isMasking = isMasking;
	}
	async pass(request, body) {
		const isConfig = request.path[0] === "connectors" && request.path[2] === "config";
		const isCreation = request.path.length === 1 && request.method === "POST";
		const given = fieldsOf(isCreation ? fieldsOf(body)["config"] : body);
		const restored = (isConfig || isCreation) && await this.#restored(request, given);
		const answer = await this.#ask(request, restored ? restored.config : body);
		const secrets = restored ? restored.secrets : [];
		throwRefusal(this.#name, answer, (text) => secrets.reduce((rest, secret) => rest.replaceAll(secret, HIDDEN), text));
		if (answer.json === void 0) return new Response(null, { status: answer.status });
		if (request.path[0] !== "connectors") return jsonResponse(answer.json, answer.status);
		return jsonResponse(await this.#shown(answer.json, isConfig), answer.status);
	}
	async #restored({ method, path }, given) {
		const isPatch = method === "PATCH";
		const hasHidden = Object.values(given).some(isHidden);
		if (!isPatch && !hasHidden) return void 0;
		const connector = path[1];
		const answer = connector === void 0 ? void 0 : await this.#ask({
			method: "GET",
			path: [
				"connectors",
				connector,
				"config"
			]
		});
		if (answer !== void 0 && answer.status !== 404) throwRefusal(this.#name, answer);
		const current = fieldsOf(answer?.status === 200 ? answer.json : void 0);
		const declared = await this.#passwordsOf(current);
		const restored = hasHidden ? withSecrets(given, current, declared) : void 0;
		checkDestination(isPatch ? {
			...withoutSecrets(current, declared),
			...given
		} : given, current, declared);
		return restored;
	}
	async #shown(json, isConfig) {
		if (Array.isArray(json)) return await Promise.all(json.map((each) => this.#shown(each, false)));
		if (typeof json !== "object" || json === null) return json;
		const fields = fieldsOf(json);
		if (isConfig && Object.values(fields).every((value) => typeof value !== "object" || value === null)) return withoutSecrets(fields, await this.#passwordsOf(fields));
		const entries = Object.entries(fields).map(async ([name, value]) => {
			if (this.#isMasking && name === "trace" && typeof value === "string") return [name, HIDDEN];
			if (this.#isMasking && name === "offset" && "partition" in fields && !("kafka_offset" in fieldsOf(value))) return [name, HIDDEN];
			return [name, await this.#shown(value, name === "config")];
		});
		return Object.fromEntries(await Promise.all(entries));
	}
	async #passwordsOf(config) {
		const plugin = config["connector.class"];
		if (typeof plugin !== "string") return /* @__PURE__ */ new Set();
		const ask = async () => {
			const { status, json } = await this.#ask({
				method: "GET",
				path: [
					"connector-plugins",
					plugin,
					"config"
				]
			});
			if (status === 404 || status === 405) return /* @__PURE__ */ new Set();
			throwRefusal(this.#name, {
				status,
				json
			});
			const settings = (Array.isArray(json) ? json : []).map(fieldsOf);
			return new Set(settings.filter(({ type }) => type === "PASSWORD").map(({ name }) => String(name)));
		};
		const passwords = this.#passwords.get(plugin) ?? ask();
		this.#passwords.set(plugin, passwords);
		return await passwords;
	}
	#ask(request, body) {
		const text = body === void 0 ? void 0 : stringifyJson(body);
		return askService(this.#name, this.#service, {
			...request,
			body: text,
			login: this.#service.login
		});
	}
};
function fieldsOf(json) {
	return typeof json === "object" && json !== null ? Object.fromEntries(Object.entries(json)) : {};
}
// packages/services/console/src/services/mirror-routes.ts
const CALL_TIMEOUT_MS$1 = 15e3;
function mirrorRoutes({ viewers, audit, protocol }) {
	const checkProtocol = () => {
		if (protocol === "grpc") return;
		throw new HttpError(501, "UNSUPPORTED_VERSION", "mirrors are in a Moldau cluster: start the console with its gRPC addresses, without kafka://");
	};
	const app = new Hono().get("/", async (c) => {
		const { client } = await viewers.callerOf(c);
		checkProtocol();
		const links = await describeLinks(client, void 0, {
			timeoutMs: CALL_TIMEOUT_MS$1,
			signal: c.req.raw.signal
		});
		return jsonResponse({
			data: links.map(mirrorOf),
			gaps: []
		});
	});
	for (const [verb, state] of [["pause", "paused"], ["resume", "active"]]) app.post(`/:name/${verb}`, async (c) => {
		const caller = await viewers.callerOf(c);
		checkProtocol();
		const name = c.req.param("name");
		return await audit.change({
			c,
			caller,
			action: `${verb}Mirror`,
			resource: `mirror=${name}`
		}, async () => {
			await changeLink(caller.client, name, { state }, { timeoutMs: CALL_TIMEOUT_MS$1 });
			return new Response(null, { status: 204 });
		});
	});
	return app;
}
function mirrorOf({ link, isCopierRunning, partitions, problems }) {
	return {
		name: link.name,
		state: link.state,
		source: link.sourceAddresses,
		is_copier_running: isCopierRunning,
		bytes_per_second: link.bytesPerSecondMax || null,
		...lagOf(totalLag(partitions)),
		topics: topicLags(partitions).map((each) => ({
			topic_name: each.topic,
			partitions_count: each.partitions,
			...lagOf(each)
		})),
		problems: problems.map(({ topic, message }) => ({
			topic_name: topic || null,
			message
		}))
	};
}
function lagOf({ lagRecords, lagSeconds, skippedRecords }) {
	return {
		lag: lagRecords,
		lag_seconds: lagSeconds,
		skipped_records: skippedRecords
	};
}
// packages/services/console/src/services/registry-routes.ts
const NAME = "the schema registry";
const RESOURCES = [
	"subjects",
	"schemas",
	"compatibility",
	"config",
	"mode",
	"contexts"
];
function registryRoutes({ viewers, audit, registry, isMasking }) {
	return new Hono().on([
		"GET",
		"POST",
		"PUT",
		"DELETE"
	], "/*", async (c) => {
		const caller = await viewers.callerOf(c);
		if (registry === void 0) throw new HttpError(404, "NO_REGISTRY", "this console has no schema registry: start it with --registry URL");
		const { path, query } = restOf(c.env.target, 2);
		if (!RESOURCES.includes(path[0] ?? "")) throw new HttpError(404, "NOT_FOUND", `a path of the registry begins with one of ${RESOURCES.join(", ")}`);
		const method = c.req.method === "HEAD" ? "GET" : c.req.method;
		const body = method === "GET" ? void 0 : await readJson(c);
		const isQuestion = method === "POST" && (path[0] === "compatibility" || path[0] === "subjects" && path.length === 2);
		const changes = method !== "GET" && !isQuestion;
		const run = async () => {
			await checkRights(registry, caller, changes);
			if (isMasking && changes) checkKeepsNames(query, body);
			const login = registry.login ?? caller.login;
			const request = {
				method,
				path,
				query,
				login,
				body: body === void 0 ? void 0 : stringifyJson(body)
			};
			const answer = await askService(NAME, registry, request);
			throwRefusal(NAME, answer);
			return answer.json === void 0 ? new Response(null, { status: 204 }) : jsonResponse(answer.json);
		};
		if (!changes) return await run();
		return await audit.change({
			c,
			caller,
			action: `${method} registry`,
			resource: `${path.join("/")}${query}`
		}, run);
	});
}
function checkKeepsNames(query, body) {
	const isPermanent = new URLSearchParams(query).getAll("permanent").some((value) => value !== "false");
	const change = "id" in Object(body) ? "importing" : isPermanent ? "permanently deleting" : void 0;
	if (change === void 0) return;
	const message = `${change} a schema could rename masked fields, so this console refuses it: use the command line`;
	throw new HttpError(403, "MASKING", message);
}
async function checkRights(registry, caller, changes) {
	if (caller.login === void 0) return;
	if (registry.login === void 0) {
		if (!changes) return;
		const { status } = await askService(NAME, registry, {
			method: "GET",
			path: ["config"],
			login: void 0
		});
		if (status === 401 || status === 403) return;
	}
	await requireClusterRight(caller, changes ? "Alter" : "DescribeConfigs", changes ? "change schemas" : "see schemas");
}
// packages/services/console/src/services/streams-routes.ts
const CALL_TIMEOUT_MS = 15e3;
const DESCRIPTIONS_AT_ONCE = 4;
function streamsRoutes(viewers) {
	return new Hono().get("/", async (c) => {
		const { client } = await viewers.callerOf(c);
		const call = {
			timeoutMs: CALL_TIMEOUT_MS,
			signal: c.req.raw.signal
		};
		const gaps = new Gaps(call);
		const queue = new JobQueue(DESCRIPTIONS_AT_ONCE);
		const describe = (id) => queue.run(() => gaps.optional(`application ${id}`, describeApplication(client, id, call)));
		const data = (await Promise.all((await listApplicationIds(client, call)).map(describe))).filter((each) => each !== void 0).map(applicationOf);
		return jsonResponse({
			data,
			gaps: gaps.all
		});
	});
}
function applicationOf(application) {
	const { applicationId, group, topics } = application;
	const lagIn = (topic) => {
		const lag = applicationLag(application, topic);
		return lag === void 0 ? null : Number(lag);
	};
	return {
		application_id: applicationId,
		state: group?.state ?? "Empty",
		instances: (group?.members ?? []).map(({ clientId, host }) => ({
			client_id: clientId,
			host
		})),
		lag: lagIn(),
		topics: topics.map(({ topic, kind, partitionCount, store }) => ({
			topic_name: topic,
			kind,
			partitions_count: partitionCount,
			store: store || null,
			lag: lagIn(topic)
		}))
	};
}
// packages/services/console/src/console.ts
const LISTEN_DEFAULT = "127.0.0.1:8080";
async function startConsole(options) {
	const { listen = LISTEN_DEFAULT, logger = pinoLogger({ level: "warn" }), registry, connect = /* @__PURE__ */ new Map() } = options;
	if (registry !== void 0) urlsOf("the schema registry", registry);
	for (const [name, service] of connect) urlsOf(`the Connect worker ${name}`, service);
	const facts = () => factsOf(options);
	const audit = new Audit(options.auditLogger ?? pinoLogger(), { isReadOnly: facts().is_read_only });
	const gateway = gatewayApp({
		callerOf: (c) => viewers.callerOf(c),
		around: (call, run) => auditedCall(audit, call, run),
		registry: registry && registryClientOptions(registry),
		masks: options.masks,
		version: options.version
	});
	const callers = new Callers({
		...options,
		logger
	});
	const sessions = new Sessions(options.sessions ?? {});
	const viewers = new Viewers(callers, sessions);
	try {
		const sessionCount = { samples: () => [gauge("moldau_console_sessions", "Open sessions.", sessions.size)] };
		const metrics = sharedExposition(() => [
			server,
			callers,
			gateway,
			audit,
			sessionCount
		]);
		const app = new Hono().use(async (c, next) => {
			await next();
			for (const [name, value] of Object.entries(BROWSER_HEADERS)) c.res.headers.set(name, value);
		}).get("/health", () => jsonResponse({ status: "healthy" })).get("/metrics", async (c) => {
			await callers.of(c);
			return new Response(await metrics(), { headers: { "content-type": "text/plain; version=0.0.4; charset=utf-8" } });
		}).route("/api/session", sessionRoutes({
			callers,
			viewers,
			audit,
			facts
		})).route("/api/audit", auditRoutes(viewers, audit)).route("/api/registry", registryRoutes({
			viewers,
			audit,
			registry,
			isMasking: facts().is_masking
		})).route("/api/connect", connectRoutes({
			viewers,
			audit,
			connect,
			isMasking: facts().is_masking
		})).route("/api/streams", streamsRoutes(viewers)).route("/api/mirrors", mirrorRoutes({
			viewers,
			audit,
			protocol: facts().protocol
		})).route("/api", gateway.app).route("/", pageRoutes(options.pages ?? builtPages()));
		const { tls, insecure, allowedHosts } = options;
		const hasLogins = await callers.needsLogin();
		const server = await serveHttp({
			listen,
			tls,
			insecure,
			allowedHosts,
			app,
			logger,
			hasLogins
		});
		const close = async () => {
			await server.close();
			sessions.close();
			await gateway.close();
			await callers.close();
		};
		return {
			url: server.url,
			close,
			[Symbol.asyncDispose]: close
		};
	} catch (error) {
		await gateway.close();
		await callers.close();
		throw error;
	}
}
function factsOf({ client, readOnly, masks = [], version, title, registry, connect }) {
	return {
		is_read_only: readOnly ?? false,
		is_masking: masks.length > 0,
		version: version ?? "unknown",
		title: title ?? "",
		protocol: client.bootstrap[0]?.startsWith("kafka://") ? "kafka" : "grpc",
		has_registry: registry !== void 0,
		connect: [...connect?.keys() ?? []]
	};
}
function registryClientOptions({ url, login, ca }) {
	return {
		url,
		login: login === void 0 || "token" in login ? login : {
			username: login.user,
			password: login.password
		},
		tls: ca && { ca }
	};
}
export { startConsole };
