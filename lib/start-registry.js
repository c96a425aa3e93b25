import { JobQueue, boundedDelayMs, counter, deferred, gauge, getOrCreate, present, unreachable, utf8Decode } from "./base.js";
import { MoldauError, createClient, pinoLogger, sharedExposition, string } from "./core.js";
import { Callers, HttpError, checkListen, mediaType, readText, serveHttp } from "./http.js";
import { COMPATIBILITY_LEVELS, CONTENT_TYPE, ERROR_CODES, MODES, SCHEMA_TYPES, contextOf, guidText, qualified, split } from "./registry-client.js";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { setImmediate, setTimeout as setTimeout$1 } from "node:timers/promises";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { Worker } from "node:worker_threads";
import { Hono } from "hono";
// packages/services/registry/src/checker-entry-file.ts
const CHECKER_ENTRY_FILE = path.join(import.meta.dirname, "checker-thread", `main${path.extname(import.meta.filename)}`);
// packages/services/registry/src/core/refusal.ts
const CODES = {
	...ERROR_CODES,
	badRequest: 400,
	forbidden: 40301,
	notAcceptable: 406,
	unsupportedMediaType: 415,
	busy: 503
};
const QUOTED_CHARACTERS_MAX = 300;
var Refusal = class extends Error {
	name = "Refusal";
	reason;
	errorCode;
	constructor(reason, message) {
		super(message);
		this.reason = reason;
		this.errorCode = CODES[reason];
	}
	get status() {
		return Number(String(this.errorCode).slice(0, 3));
	}
};
function quoted(text) {
	return `'${text.length > QUOTED_CHARACTERS_MAX ? `${text.slice(0, QUOTED_CHARACTERS_MAX)}...` : text}'`;
}
// packages/services/registry/src/checker/checker.ts
const CHECK_MS_MAX = 1e4;
const CHECK_MEMORY_MIB_MAX = 1024;
var Checker = class {
	#queue = new JobQueue(1);
	#checkMsMax;
	#thread;
	#isClosed = false;
	#stoppedCount = 0;
	constructor(checkMsMax = CHECK_MS_MAX) {
		this.#checkMsMax = checkMsMax;
	}
	async forms(source, signal) {
		const [text, normalized] = await this.#run({
			kind: "forms",
			source
		}, signal);
		return {
			text: present(text, "the text"),
			normalized: present(normalized, "the normalized text")
		};
	}
	async serialized(source, signal) {
		return present((await this.#run({
			kind: "serialized",
			source
		}, signal))[0], "the text");
	}
	incompatibilities(pair, signal) {
		return this.#run({
			kind: "compare",
			...pair
		}, signal);
	}
	*samples() {
		yield counter("moldau_registry_checks_stopped_total", "Checks of schemas that exceeded their time or memory.", this.#stoppedCount);
	}
	async close() {
		this.#isClosed = true;
		await this.#queue.run(() => this.#stop());
	}
	#run(job, signal) {
		return this.#queue.run(async () => {
			signal.throwIfAborted();
			if (this.#isClosed) throw new Refusal("busy", "The registry is stopping. Use another instance.");
			const outcome = await this.#ask(job, signal).catch(async (error) => {
				await this.#stop();
				throw error;
			});
			if ("invalid" in outcome) throw new Refusal("invalidSchema", `The schema is not valid. ${outcome.invalid}`);
			return outcome.texts;
		});
	}
	async #ask(job, signal) {
		if (this.#thread === void 0) {
			const resourceLimits = { maxOldGenerationSizeMb: CHECK_MEMORY_MIB_MAX };
			this.#thread = new Worker(CHECKER_ENTRY_FILE, {
				resourceLimits,
				execArgv: []
			});
			this.#thread.on("error", () => void 0);
			await once(this.#thread, "message", { signal });
		}
		const late = AbortSignal.timeout(boundedDelayMs(this.#checkMsMax));
		this.#thread.postMessage(job);
		try {
			return (await once(this.#thread, "message", { signal: late }))[0];
		} catch (error) {
			const isFull = error instanceof Error && "code" in error && error.code === "ERR_WORKER_OUT_OF_MEMORY";
			if (!late.aborted && !isFull) throw error;
			this.#stoppedCount++;
			throw new Refusal("schemaTooLarge", `The check of the schema needs more than ${isFull ? `${CHECK_MEMORY_MIB_MAX} MiB` : `${this.#checkMsMax} ms`}. Make the schema simpler.`);
		}
	}
	async #stop() {
		const thread = this.#thread;
		this.#thread = void 0;
		await thread?.terminate();
	}
};
// packages/services/registry/src/core/fields.ts
const NUMBER_MAX = 2 ** 31 - 1;
const RULE_LISTS = [
	"migrationRules",
	"domainRules",
	"encodingRules"
];
const SETTINGS = {
	compatibilityLevel: (json) => oneOf(COMPATIBILITY_LEVELS, json, "compatibility", "invalidCompatibilityLevel"),
	normalize: flagOf,
	alias: textOf,
	compatibilityGroup: textOf,
	defaultMetadata: metadataOf,
	overrideMetadata: metadataOf,
	defaultRuleSet: ruleSetOf,
	overrideRuleSet: ruleSetOf,
	aliasForDeks: textOf,
	compatibilityPolicy: textOf,
	validateFields: flagOf,
	validateNewSchemas: flagOf,
	validateRules: flagOf
};
function contentOf$1(fields) {
	return {
		schemaType: oneOf(SCHEMA_TYPES, fields["schemaType"] || "AVRO", "schemaType", "invalidSchema"),
		schema: schemaTextOf(fields["schema"] ?? ""),
		references: listOf(fields["references"] ?? [], "references").map(referenceOf),
		metadata: optional(fields, "metadata", metadataOf),
		ruleSet: optional(fields, "ruleSet", ruleSetOf)
	};
}
function configOf(fields) {
	return defined(Object.entries(SETTINGS).map(([name, read]) => [name, optional(fields, name, read)]));
}
function modeOf(json) {
	return oneOf(MODES, json, "mode", "invalidMode");
}
function optional(fields, name, read) {
	const json = fields[name];
	return json === void 0 || json === null ? void 0 : read(json, name);
}
function fieldsOf(json, name) {
	if (typeof json !== "object" || json === null || Array.isArray(json)) throw wrongType(name, "a JSON object");
	return json;
}
function textOf(json, name) {
	if (typeof json !== "string") throw wrongType(name, "a string");
	return json;
}
function integerOf(json, name) {
	const number = typeof json === "string" && /^-?\d+$/.test(json) ? Number(json) : json;
	if (typeof number === "number" && Number.isInteger(number) && Math.abs(number) <= NUMBER_MAX) return number;
	throw wrongType(name, `a whole number up to ${NUMBER_MAX}`);
}
function flagOf(json, name) {
	const flag = typeof json === "string" ? json.toLowerCase() : json;
	if (flag === true || flag === "true") return true;
	if (flag === false || flag === "false") return false;
	throw wrongType(name, "true or false");
}
function metadataOf(json, name) {
	const fields = fieldsOf(json, name);
	return defined([
		["tags", optional(fields, "tags", (tags) => mapOf(tags, "tags", (each) => setOf(each, "tags") ?? []))],
		["properties", optional(fields, "properties", (properties) => mapOf(properties, "properties", scalarOf))],
		["sensitive", optional(fields, "sensitive", setOf)]
	]);
}
function rulesOf(ruleSet, list) {
	return listOf(ruleSet?.[list] ?? [], list).map((rule) => fieldsOf(rule, "a rule"));
}
function ruleSetOf(json, name) {
	const fields = fieldsOf(json, name);
	return defined([...RULE_LISTS.map((list) => [list, rulesOf(fields, list).map(ruleOf)]).filter(([, rules]) => rules.length > 0), ["enableAt", optional(fields, "enableAt", textOf)]]);
}
function ruleOf(rule) {
	if (!rule["name"]) throw new Refusal("invalidRuleSet", "A rule has no name. Give each rule one.");
	const texts = (...names) => names.map((name) => [name, optional(rule, name, textOf)]);
	return defined([
		...texts("name", "doc", "kind", "mode", "type"),
		["tags", optional(rule, "tags", setOf)],
		["params", optional(rule, "params", (params) => mapOf(params, "params", scalarOf))],
		...texts("expr", "onSuccess", "onFailure"),
		["disabled", optional(rule, "disabled", flagOf) ?? false]
	]);
}
function referenceOf(json) {
	const { name, subject, version } = fieldsOf(json, "a reference");
	return {
		name: textOf(name, "the name of a reference"),
		subject: textOf(subject, "the subject of a reference"),
		version: integerOf(version, "the version of a reference")
	};
}
function schemaTextOf(json) {
	if (typeof json === "string") return json;
	throw new Refusal("invalidSchema", "The field schema must be a string. Put the text of the schema into a JSON string.");
}
function oneOf(known, json, name, reason) {
	const found = known.find((each) => typeof json === "string" && each === json.toUpperCase());
	if (found !== void 0) return found;
	throw new Refusal(reason, `The ${name}${typeof json === "string" ? ` ${quoted(json)}` : ""} is not valid. Use one of ${known.join(", ")}.`);
}
function listOf(json, name) {
	if (!Array.isArray(json)) throw wrongType(name, "a list");
	return json;
}
function scalarOf(json, name) {
	return typeof json === "number" || typeof json === "boolean" ? String(json) : textOf(json, name);
}
function setOf(json, name) {
	const texts = [...new Set(listOf(json, name).map((each) => textOf(each, `each of ${name}`)))].sort();
	return texts.length === 0 ? void 0 : texts;
}
function mapOf(json, name, read) {
	const fields = fieldsOf(json, name);
	const keys = Object.keys(fields).sort();
	if (keys.length === 0) return void 0;
	return Object.fromEntries(keys.map((key) => [key, read(fields[key], `each value of ${name}`)]));
}
function defined(entries) {
	return Object.fromEntries(entries.filter(([, value]) => value !== void 0));
}
function wrongType(name, expected) {
	return new Refusal("badRequest", `The request is not valid: ${name} must be ${expected}.`);
}
// packages/services/registry/src/core/queries.ts
function isVisible({ deleted }, visibility) {
	return visibility === "all" || deleted === (visibility === "deleted");
}
function liveVersions(state, subject) {
	return state.versions(subject).filter(({ deleted }) => !deleted);
}
function versionsOf(state, subject, visibility) {
	const all = state.versions(subject);
	const versions = all.filter((each) => isVisible(each, visibility));
	if (versions.length > 0) return versions;
	const advice = all.length > 0 && visibility === "live" ? "It is soft-deleted: deleted=true shows it." : "Check its name.";
	throw new Refusal("subjectNotFound", `Subject ${quoted(subject)} not found. ${advice}`);
}
function versionOf$1(state, subject, name, visibility) {
	const versions = versionsOf(state, subject, visibility);
	const found = versions.findLast(({ version }) => name === "latest" || version === name);
	if (found !== void 0) return found;
	const latest = versions.at(-1)?.version;
	throw new Refusal("versionNotFound", `Version ${name} not found. The latest of ${quoted(subject)} is ${latest}.`);
}
function versionNameOf(text) {
	if (text.toLowerCase() === "latest" || text === "-1") return "latest";
	if (/^\d+$/.test(text) && Number(text) >= 1 && Number(text) <= NUMBER_MAX) return Number(text);
	throw new Refusal("invalidVersion", `The version ${quoted(text)} is not valid. Use a number from 1 to ${NUMBER_MAX}, or latest.`);
}
function versionsWithId(state, idText, subject) {
	const id = /^\d+$/.test(idText) ? Number(idText) : -1;
	const { context, name } = split(subject);
	const hasSubject = (each) => state.withId(each, id).some((version) => version.subject === qualified(name, each));
	const found = context !== "." || name === "" || hasSubject(context) ? context : state.contexts().find(hasSubject) ?? context;
	const rank = (each) => Number(split(each.subject).name !== name) * 2 + Number(each.deleted);
	const [first, ...others] = state.withId(found, id).sort((left, right) => rank(left) - rank(right));
	if (first !== void 0) return [first, ...others];
	throw new Refusal("schemaNotFound", `Schema ${quoted(idText)} not found. Check that the record was written with this registry.`);
}
function versionsWithGuid(state, guid) {
	const [first, ...others] = state.withGuid(guid.toLowerCase());
	if (first !== void 0) return [first, ...others];
	throw new Refusal("schemaNotFound", `Schema ${quoted(guid)} not found. Check the guid.`);
}
function withoutAlias(state, subject) {
	const alias = state.configs.get(subject)?.alias;
	return alias && split(subject).name !== "" ? qualified(alias, contextOf(subject)) : subject;
}
// packages/services/registry/src/core/subject-name.ts
const GLOBAL_SCOPE = ":.__GLOBAL:";
const SUBJECT_LENGTH_MAX = 1024;
function isInScope(subject, scope) {
	const { context, name } = split(scope);
	return scope === ":.__GLOBAL:" || (name === "" ? contextOf(subject) === context : subject === scope);
}
function hasPrefix(subject, prefix) {
	const { context, name } = split(subject);
	if (prefix.startsWith(":*:")) return name.startsWith(prefix.slice(3));
	const wanted = split(prefix);
	return context === wanted.context && name.startsWith(wanted.name);
}
function checkScope(scope) {
	if (scope.length <= SUBJECT_LENGTH_MAX && !/[\p{Cc}\p{Cs}]/u.test(scope) && !scope.startsWith(":*:")) return;
	throw new Refusal("invalidSubject", `The subject ${quoted(scope)} is not valid. Use at most ${SUBJECT_LENGTH_MAX} characters, no control characters, and no :*: at the start.`);
}
function checkSubject(subject) {
	checkScope(subject);
	if (split(subject).name !== "" && !subject.startsWith(":.__GLOBAL:")) return;
	throw new Refusal("invalidSubject", `${quoted(subject)} can have only settings. Name a subject: :.CONTEXT:SUBJECT.`);
}
// packages/services/registry/src/rest/api-request.ts
const MEDIA_TYPES = [
	CONTENT_TYPE,
	"application/vnd.schemaregistry+json",
	"application/json"
];
const TAG_FIELDS = ["schemaTagsToAdd", "schemaTagsToRemove"];
var ApiRequest = class {
	#request;
	#state;
	body;
	constructor(c, state, body) {
		this.#request = c.req;
		this.#state = state;
		this.body = body;
	}
	param(name) {
		return this.#request.param(name) ?? "";
	}
	query(name) {
		return this.#request.query(name);
	}
	queries(name) {
		return this.#request.queries(name) ?? [];
	}
	flag(name) {
		return flagOf(this.query(name) || false, name);
	}
	get context() {
		const name = this.param("context").replace(/^:|:$/g, "");
		return name.startsWith(".") ? name : `.${name}`;
	}
	get scope() {
		return qualified(this.param("subject"), this.context);
	}
	get subject() {
		return withoutAlias(this.#state, this.scope);
	}
	get subjectOfId() {
		return withoutAlias(this.#state, qualified(this.query("subject") ?? "", this.context));
	}
	get version() {
		return versionNameOf(this.param("version"));
	}
	get visibility() {
		return this.flag("deletedOnly") ? "deleted" : this.flag("deleted") ? "all" : "live";
	}
	get submission() {
		if (TAG_FIELDS.some((name) => Object.keys(this.body[name] ?? []).length > 0)) throw new Refusal("invalidSchema", "This registry does not edit tags. Put them into the schema or its metadata.");
		const number = (name) => Math.max(optional(this.body, name, integerOf) ?? 0, 0) || void 0;
		return {
			subject: this.subject,
			content: contentOf$1(this.body),
			normalize: this.flag("normalize"),
			id: number("id"),
			version: number("version")
		};
	}
	prefix(fallback) {
		const prefix = this.query("subjectPrefix") ?? fallback;
		if (this.context === ".") return prefix;
		return qualified(prefix.startsWith(":*:") ? prefix.slice(3) : prefix, this.context);
	}
	page(items) {
		const offset = Math.max(integerOf(this.query("offset") || 0, "offset"), 0);
		const limit = integerOf(this.query("limit") || -1, "limit");
		return items.slice(offset, limit > 0 ? offset + limit : void 0);
	}
};
async function readBody(c) {
	if (c.req.method !== "POST" && c.req.method !== "PUT") return {
		body: {},
		characters: 0
	};
	const text = await readText(c);
	if (text !== "" && ![...MEDIA_TYPES, "application/octet-stream"].includes(mediaType(c))) throw new Refusal("unsupportedMediaType", `The body must be JSON. Send the header Content-Type: ${CONTENT_TYPE}.`);
	try {
		return {
			body: fieldsOf(JSON.parse(text || "{}"), "the body"),
			characters: text.length
		};
	} catch (error) {
		if (!(error instanceof SyntaxError)) throw error;
		throw new Refusal("badRequest", `The body is not JSON: ${error.message}. Send an object such as {"schema":"..."}.`);
	}
}
function responseType(accept) {
	const ranges = (accept || "*/*").split(",").map((range) => {
		const [type = "", ...parameters] = range.toLowerCase().split(";").map((part) => part.trim());
		return {
			type,
			weight: Number(parameters.find((each) => each.startsWith("q="))?.slice(2) ?? 1)
		};
	});
	for (const { type } of ranges.filter(({ weight }) => weight > 0).sort((left, right) => right.weight - left.weight)) {
		if (MEDIA_TYPES.includes(type)) return type;
		if (type === "*/*" || type === "application/*") return CONTENT_TYPE;
	}
	throw new Refusal("notAcceptable", `The registry answers only in JSON. Send the header Accept: ${CONTENT_TYPE}.`);
}
// packages/services/registry/src/rest/route.ts
var Verbatim = class {
	text;
	constructor(text) {
		this.text = text;
	}
};
// packages/services/registry/src/core/settings.ts
function effectiveConfig(state, scope) {
	const configs = scopesOf(scope).map((each) => state.configs.get(each));
	const merged = Object.assign({}, ...configs.toReversed());
	return {
		...merged,
		alias: configs[0]?.alias,
		compatibilityLevel: merged.compatibilityLevel ?? "BACKWARD"
	};
}
function effectiveMode(state, scope) {
	const modes = scopesOf(scope).flatMap((each) => state.modes.get(each) ?? []);
	return modes.includes("READONLY_OVERRIDE") ? "READONLY_OVERRIDE" : modes[0] ?? "READWRITE";
}
function shownConfig(state, scope, inherits) {
	if (inherits || scope === "") return effectiveConfig(state, scope);
	const own = state.configs.get(scope);
	if (own !== void 0) return own;
	throw new Refusal("configNotFound", `Subject ${quoted(scope)} has no config of its own. defaultToGlobal=true shows the one that applies.`);
}
function shownMode(state, scope, inherits) {
	if (inherits || scope === "") return effectiveMode(state, scope);
	const own = state.modes.get(scope);
	if (own !== void 0) return own;
	throw new Refusal("modeNotFound", `Subject ${quoted(scope)} has no mode of its own. defaultToGlobal=true shows the one that applies.`);
}
function checkWritable(state, scope) {
	const mode = effectiveMode(state, scope);
	if (mode !== "READONLY" && mode !== "READONLY_OVERRIDE") return;
	throw new Refusal("operationNotPermitted", `${nameOf$1(scope)} is in read-only mode. Set the mode READWRITE first.`);
}
function planConfig(state, scope, { given, removed }) {
	checkScope(scope);
	checkWritable(state, scope);
	if (given.alias && split(scope).name === "") throw new Refusal("invalidSubject", "Only a subject can be an alias. Send the setting to /config/SUBJECT.");
	const old = state.configs.get(scope) ?? {};
	const kept = Object.entries(old).filter(([name]) => !removed.includes(name));
	const config = {
		...Object.fromEntries(kept),
		...given
	};
	const value = Object.keys(config).length === 0 ? void 0 : config;
	return {
		changes: isDeepStrictEqual(old, config) ? [] : [{
			kind: "config",
			scope,
			value
		}],
		result: void 0
	};
}
function planConfigRemoval(state, scope) {
	const own = state.configs.get(scope);
	if (own === void 0 && scope !== "") throw nothingToRemove(scope, "config");
	checkWritable(state, scope);
	return {
		changes: own === void 0 ? [] : [{
			kind: "config",
			scope,
			value: void 0
		}],
		result: own ?? effectiveConfig(state, scope)
	};
}
function planMode(state, scope, { mode, force }) {
	checkScope(scope);
	if (mode === "IMPORT" && !force && effectiveMode(state, scope) !== "IMPORT") {
		if (state.subjects().some((subject) => isInScope(subject, scope) && liveVersions(state, subject).length > 0)) throw new Refusal("operationNotPermitted", `${nameOf$1(scope)} has schemas, so imported ids may collide with theirs. Delete them, or use force.`);
	}
	return {
		changes: state.modes.get(scope) === mode ? [] : [{
			kind: "mode",
			scope,
			value: mode
		}],
		result: void 0
	};
}
function planModeRemoval(state, scope, recursive) {
	const scopes = [...state.modes.keys()].filter((each) => each === scope || recursive && isInScope(each, scope));
	if (scopes.length === 0 && scope !== "") throw nothingToRemove(scope, "mode");
	return {
		changes: scopes.map((each) => ({
			kind: "mode",
			scope: each,
			value: void 0
		})),
		result: state.modes.get(scope) ?? effectiveMode(state, scope)
	};
}
function scopesOf(scope) {
	return [.../* @__PURE__ */ new Set([
		scope,
		qualified("", contextOf(scope)),
		GLOBAL_SCOPE
	])];
}
function nameOf$1(scope) {
	return scope === "" ? "The registry" : `Subject ${quoted(scope)}`;
}
function nothingToRemove(scope, what) {
	return new Refusal("subjectNotFound", `Subject ${quoted(scope)} has no ${what} of its own. Check its name.`);
}
// packages/services/registry/src/core/deletion.ts
function planSubjectDeletion(state, subject, permanent) {
	const all = versionsOf(state, subject, "all");
	const live = all.filter(({ deleted }) => !deleted);
	if (permanent && live.length > 0) throw new Refusal("subjectNotSoftDeleted", `Subject ${quoted(subject)} is not soft-deleted. ${SOFT_FIRST}`);
	if (!permanent && live.length === 0) throw new Refusal("subjectSoftDeleted", `Subject ${quoted(subject)} is soft-deleted already. ${PERMANENT_NEXT}`);
	checkWritable(state, subject);
	const versions = permanent ? all : live;
	checkUnreferenced(state, versions, permanent);
	const changes = permanent ? removals(state, subject, versions) : [];
	changes.push({
		kind: "delete-subject",
		subject,
		value: permanent ? void 0 : present(all.at(-1), "a version").version
	});
	if (state.configs.has(subject)) changes.push({
		kind: "config",
		scope: subject,
		value: void 0
	});
	if (state.modes.has(subject)) changes.push({
		kind: "mode",
		scope: subject,
		value: void 0
	});
	return {
		changes,
		result: versions.map(({ version }) => version)
	};
}
function planVersionDeletion(state, subject, { name, permanent, nowMs }) {
	const found = versionOf$1(state, subject, name, name === "latest" && !permanent ? "live" : "all");
	const { version } = found;
	if (permanent && !found.deleted) throw new Refusal("versionNotSoftDeleted", `${nameOf(found)} is not soft-deleted. ${SOFT_FIRST}`);
	if (!permanent && found.deleted) throw new Refusal("versionSoftDeleted", `${nameOf(found)} is soft-deleted already. ${PERMANENT_NEXT}`);
	checkWritable(state, subject);
	checkUnreferenced(state, [found], permanent);
	const hidden = {
		kind: "version",
		subject,
		version,
		value: {
			...found,
			deleted: true,
			ts: nowMs
		}
	};
	return {
		changes: permanent ? removals(state, subject, [found]) : [hidden],
		result: version
	};
}
function planContextDeletion(state, context) {
	if (context === ".") throw new Refusal("operationNotPermitted", "The default context always exists.");
	if (state.subjects().some((subject) => contextOf(subject) === context)) throw new Refusal("contextNotEmpty", `The context ${quoted(context)} has subjects. Delete them permanently first.`);
	if (!state.hasContextRecord(context)) throw new Refusal("subjectNotFound", `Context ${quoted(context)} not found. Check its name.`);
	return {
		changes: [{
			kind: "context",
			context,
			value: void 0
		}],
		result: void 0
	};
}
const SOFT_FIRST = "Delete it without permanent first.";
const PERMANENT_NEXT = "A permanent delete removes it.";
function removals(state, subject, versions) {
	const context = contextOf(subject);
	return [{
		kind: "highest-id",
		context,
		value: state.highestId(context)
	}, ...versions.map(({ version }) => ({
		kind: "version",
		subject,
		version,
		value: void 0
	}))];
}
function checkUnreferenced(state, versions, permanent) {
	const leaving = new Set(versions);
	for (const version of versions) {
		const referrer = state.referrersOf(version).find((each) => !leaving.has(each) && (permanent || !each.deleted));
		if (referrer === void 0) continue;
		const advice = referrer.deleted ? "Delete that one permanently first." : "Delete that one first.";
		throw new Refusal("referenceExists", `${nameOf(version)} is referenced by version ${referrer.version} of ${quoted(referrer.subject)}. ${advice}`);
	}
}
function nameOf({ subject, version }) {
	return `Version ${version} of ${quoted(subject)}`;
}
// packages/services/registry/src/rest/subject-routes.ts
const SUBJECT = "/subjects/:subject";
const VERSION = `${SUBJECT}/versions/:version`;
const SUBJECT_ROUTES = [
	{
		method: "GET",
		path: "/subjects",
		read: subjects
	},
	{
		method: "POST",
		path: SUBJECT,
		read: async (call) => {
			const { request, submissions, signal } = call;
			return await formatted(call, await submissions.lookup(request.submission, request.visibility, signal));
		}
	},
	{
		method: "DELETE",
		path: SUBJECT,
		right: "AlterConfigs",
		plan: ({ request, state }) => planSubjectDeletion(state, request.subject, request.flag("permanent"))
	},
	{
		method: "GET",
		path: `${SUBJECT}/versions`,
		read: ({ request, state }) => request.page(versionsOf(state, request.subject, request.visibility)).map(({ version }) => version)
	},
	{
		method: "POST",
		path: `${SUBJECT}/versions`,
		right: "Create",
		plan: async (call) => {
			const { changes, result } = await call.submissions.planRegistration(call.request.submission, call.signal);
			return {
				changes,
				result: await formatted(call, result)
			};
		}
	},
	{
		method: "GET",
		path: `${SUBJECT}/metadata`,
		read: (call) => formatted(call, latestWithMetadata(call))
	},
	{
		method: "GET",
		path: VERSION,
		read: (call) => formatted(call, named(call))
	},
	{
		method: "DELETE",
		path: VERSION,
		right: "AlterConfigs",
		plan: ({ request, state }) => {
			const deletion = {
				name: request.version,
				permanent: request.flag("permanent"),
				nowMs: Date.now()
			};
			return planVersionDeletion(state, request.subject, deletion);
		}
	},
	{
		method: "GET",
		path: `${VERSION}/schema`,
		read: async (call) => new Verbatim((await formatted(call, named(call))).schema)
	},
	{
		method: "GET",
		path: `${VERSION}/referencedby`,
		read: referrers
	},
	{
		method: "POST",
		path: `/compatibility${SUBJECT}/versions`,
		read: (call) => compatibility(call, void 0)
	},
	{
		method: "POST",
		path: `/compatibility${VERSION}`,
		read: (call) => compatibility(call, call.request.version)
	}
];
function formatted({ request, submissions, signal }, version) {
	return submissions.formatted(version, request.query("format"), signal);
}
function subjects({ request, state }) {
	const { visibility } = request;
	const prefix = request.prefix(":*:");
	const isListed = (subject) => visibility === "all" || state.versions(subject).every(({ deleted }) => deleted) === (visibility === "deleted");
	return request.page(state.subjects().filter((subject) => hasPrefix(subject, prefix) && isListed(subject)));
}
function named({ request, state }) {
	return versionOf$1(state, request.subject, request.version, request.visibility);
}
function latestWithMetadata({ request, state }) {
	const values = request.queries("value");
	const found = versionsOf(state, request.subject, request.visibility).findLast(({ metadata }) => request.queries("key").every((key, index) => metadata?.properties?.[key] === (values[index] ?? "")));
	if (found !== void 0) return found;
	throw new Refusal("schemaNotFound", `No version of ${quoted(request.subject)} has this metadata. Check the parameters key and value.`);
}
function referrers({ request, state }) {
	const found = state.referrersOf(versionOf$1(state, request.subject, request.version, "all"));
	const ids = new Set(found.filter((each) => isVisible(each, request.visibility)).map(({ id }) => id));
	return request.page([...ids].sort((left, right) => left - right));
}
async function compatibility({ request, submissions, signal }, name) {
	const messages = await submissions.incompatibilities(request.submission, name, signal);
	return {
		is_compatible: messages.length === 0,
		...request.flag("verbose") && { messages }
	};
}
// packages/services/registry/src/rest/schema-routes.ts
const SCHEMA_ROUTES = [
	{
		method: "GET",
		path: "/schemas",
		read: schemas
	},
	{
		method: "GET",
		path: "/schemas/types",
		isImmutable: true,
		read: () => SCHEMA_TYPES
	},
	{
		method: "GET",
		path: "/schemas/ids/:id",
		isImmutable: true,
		read: async (call) => {
			const version = await formatted(call, withId(call)[0]);
			const maxId = call.request.flag("fetchMaxId") ? call.state.highestId(contextOf(version.subject)) : void 0;
			return {
				...contentOf(version),
				maxId
			};
		}
	},
	{
		method: "GET",
		path: "/schemas/ids/:id/schema",
		isImmutable: true,
		read: async (call) => new Verbatim((await formatted(call, withId(call)[0])).schema)
	},
	{
		method: "GET",
		path: "/schemas/ids/:id/subjects",
		read: (call) => call.request.page([...new Set(usesOfId(call).map(({ subject }) => subject))])
	},
	{
		method: "GET",
		path: "/schemas/ids/:id/versions",
		read: (call) => call.request.page(usesOfId(call)).map(({ subject, version }) => ({
			subject,
			version
		}))
	},
	{
		method: "GET",
		path: "/schemas/guids/:guid",
		isImmutable: true,
		read: async (call) => contentOf(await formatted(call, withGuid(call)[0]))
	},
	{
		method: "GET",
		path: "/schemas/guids/:guid/ids",
		read: (call) => {
			const ids = new Map(withGuid(call).map(({ subject, id }) => [contextOf(subject), id]));
			return [...ids.keys()].sort().map((context) => ({
				context,
				id: ids.get(context)
			}));
		}
	}
];
function schemas({ request, state }) {
	const { visibility } = request;
	const prefix = request.prefix("");
	const isLatestOnly = request.flag("latestOnly");
	const ruleType = request.query("ruleType");
	const hasRule = ({ ruleSet }) => RULE_LISTS.some((list) => rulesOf(ruleSet, list).some((rule) => rule["type"] === ruleType));
	const versions = state.subjects().flatMap((subject) => {
		const visible = hasPrefix(subject, prefix) ? state.versions(subject).filter((each) => isVisible(each, visibility)) : [];
		return isLatestOnly ? visible.slice(-1) : visible;
	});
	return request.page(ruleType ? versions.filter(hasRule) : versions);
}
function withId({ request, state }) {
	return versionsWithId(state, request.param("id"), request.subjectOfId);
}
function withGuid({ request, state }) {
	return versionsWithGuid(state, request.param("guid"));
}
function usesOfId(call) {
	const { visibility } = call.request;
	return withId(call).filter((each) => isVisible(each, visibility)).sort((left, right) => left.subject === right.subject ? left.version - right.version : left.subject < right.subject ? -1 : 1);
}
function contentOf({ guid, schemaType, schema, references, metadata, ruleSet }) {
	return {
		guid,
		schemaType,
		schema,
		references,
		metadata,
		ruleSet
	};
}
// packages/services/registry/src/rest/setting-routes.ts
const SETTING_ROUTES = [...["/config", "/config/:subject"].flatMap((path) => [
	{
		method: "GET",
		path,
		read: ({ request, state }) => shownConfig(state, request.scope, inherits(request))
	},
	{
		method: "PUT",
		path,
		right: "AlterConfigs",
		plan: changeConfig
	},
	{
		method: "DELETE",
		path,
		right: "AlterConfigs",
		plan: ({ request, state }) => planConfigRemoval(state, request.scope)
	}
]), ...["/mode", "/mode/:subject"].flatMap((path) => [
	{
		method: "GET",
		path,
		read: ({ request, state }) => ({ mode: shownMode(state, request.scope, inherits(request)) })
	},
	{
		method: "PUT",
		path,
		right: "AlterConfigs",
		plan: changeMode
	},
	{
		method: "DELETE",
		path,
		right: "AlterConfigs",
		plan: removeMode
	}
])];
const CONTEXT_ROUTES = [{
	method: "GET",
	path: "/contexts",
	read: ({ request, state }) => request.page(state.contexts().filter((each) => each.startsWith(request.query("contextPrefix") ?? "")))
}, {
	method: "DELETE",
	path: "/contexts/:context",
	right: "AlterConfigs",
	plan: ({ request, state }) => planContextDeletion(state, request.context)
}];
function inherits(request) {
	return request.flag("defaultToGlobal") || request.param("subject") === "";
}
function changeConfig({ request, state }) {
	const { compatibility, ...others } = request.body;
	const fields = compatibility === void 0 ? others : {
		...others,
		compatibilityLevel: compatibility
	};
	const given = configOf(fields);
	const removed = Object.entries(fields).flatMap(([name, value]) => value === null ? [name] : []);
	if (Object.keys(given).length + removed.length === 0) throw new Refusal("invalidCompatibilityLevel", "The request has no setting. Send one, such as {\"compatibility\":\"FULL\"}.");
	const { compatibilityLevel, ...rest } = given;
	return {
		...planConfig(state, request.scope, {
			given,
			removed
		}),
		result: {
			compatibility: compatibilityLevel,
			...rest
		}
	};
}
function changeMode({ request, state }) {
	const mode = modeOf(request.body["mode"]);
	return {
		...planMode(state, request.scope, {
			mode,
			force: request.flag("force")
		}),
		result: { mode }
	};
}
function removeMode({ request, state }) {
	const { changes, result: mode } = planModeRemoval(state, request.scope, request.flag("recursive"));
	return {
		changes,
		result: { mode }
	};
}
// packages/services/registry/src/rest/registry-app.ts
const REQUEST_MS_MAX = 6e4;
const REQUESTS_OPEN_MAX = 2e3;
const CHARACTERS_OPEN_MAX = 134217728;
const SETUP_ADVICE = {
	INVALID_TOPIC_EXCEPTION: "Start the registry with another --schemas-topic.",
	INVALID_REPLICATION_FACTOR: "The registry has the option --replication-factor.",
	TOPIC_AUTHORIZATION_FAILED: "Give the registry's own login Read, Write, Create and DescribeConfigs on it.",
	TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "Give the registry's own login Write on its transactional id."
};
const LEVEL_ADVICE = "Upgrade all nodes, and then raise the level with kafka-features.sh upgrade.";
function registryApp(parts) {
	const { clusterId, version } = parts;
	const api = new Api(parts);
	const app = new Hono();
	const add = (route, prefix = "") => app.on(route.method, prefix + route.path, (c) => api.serve(c, route));
	const constant = (path, answer) => add({
		method: "GET",
		path,
		isImmutable: true,
		read: () => answer
	});
	for (const route of [
		...SUBJECT_ROUTES,
		...SCHEMA_ROUTES,
		...SETTING_ROUTES
	]) {
		add(route);
		add(route, "/contexts/:context");
	}
	for (const route of CONTEXT_ROUTES) add(route);
	constant("/", {});
	constant("/v1/metadata/id", {
		scope: {
			path: [],
			clusters: { "kafka-cluster": clusterId }
		},
		id: ""
	});
	constant("/v1/metadata/version", {
		version,
		commitId: ""
	});
	app.get("/health", async (c) => {
		try {
			await parts.reader.catchUp();
			return c.json({ status: "ok" });
		} catch (error) {
			if (!(error instanceof MoldauError)) throw error;
			return c.json({
				status: "unavailable",
				code: error.code
			}, 503);
		}
	});
	app.get("/metrics", async (c) => {
		await parts.callers.of(c);
		return new Response(new Uint8Array(await parts.metrics()), { headers: { "content-type": "text/plain; version=0.0.4; charset=utf-8" } });
	});
	return app;
}
function refusalResponse({ status, errorCode, message }) {
	const body = JSON.stringify({
		error_code: errorCode,
		message
	});
	return new Response(body, {
		status,
		headers: { "content-type": CONTENT_TYPE }
	});
}
var Api = class {
	#parts;
	#open = {
		requests: 0,
		characters: 0
	};
	constructor(parts) {
		this.#parts = parts;
	}
	async serve(c, route) {
		const late = new AbortController();
		const timer = setTimeout(() => late.abort(), REQUEST_MS_MAX);
		const signal = AbortSignal.any([c.req.raw.signal, late.signal]);
		try {
			const headers = { "content-type": responseType(c.req.header("accept")) };
			const answer = await this.#answer(c, route, signal);
			if (answer === void 0) return new Response(null, { status: 204 });
			return new Response(answer instanceof Verbatim ? answer.text : JSON.stringify(answer), { headers });
		} catch (cause) {
			const refusal = refusalOf(cause, signal);
			if (refusal === void 0) throw cause;
			const code = refusal.reason.replace(/[A-Z]/g, "_$&").toUpperCase();
			throw new HttpError(refusal.status, code, refusal.message, {
				errorCode: refusal.errorCode,
				cause
			});
		} finally {
			clearTimeout(timer);
		}
	}
	async #answer(c, route, signal) {
		const { callers, rights, reader, writer, submissions, logger } = this.#parts;
		const { state } = reader;
		const caller = await callers.of(c);
		await rights.demandRead(caller);
		const { body, characters } = await readBody(c);
		const request = new ApiRequest(c, state, body);
		const call = {
			request,
			state,
			submissions,
			signal
		};
		if ("read" in route && route.isImmutable && !request.flag("fetchMaxId")) try {
			return await route.read(call);
		} catch (error) {
			if (!(error instanceof Refusal && error.reason === "schemaNotFound")) throw error;
		}
		const leave = route.method === "GET" ? void 0 : this.#enter(characters);
		try {
			await reader.catchUp();
			if ("read" in route) return await route.read(call);
			let isChanging = false;
			const authorize = async () => {
				await rights.demand(caller, route.right);
				isChanging = true;
			};
			const result = await writer.write({
				decide: () => route.plan(call),
				authorize,
				signal
			});
			if (isChanging) logger.info("registry.changed", {
				user: caller.name,
				method: route.method,
				target: c.env.target
			});
			return result;
		} finally {
			leave?.();
		}
	}
	#enter(characters) {
		const open = this.#open;
		if (open.requests >= REQUESTS_OPEN_MAX || open.characters + characters > CHARACTERS_OPEN_MAX) throw new Refusal("busy", "Too many requests wait for checks or writes. Try again later.");
		open.requests++;
		open.characters += characters;
		return () => {
			open.requests--;
			open.characters -= characters;
		};
	}
};
function refusalOf(error, signal) {
	if (error instanceof Refusal) return error;
	if (signal.aborted && error instanceof Error && (error === signal.reason || error.cause === signal.reason)) return new Refusal("timedOut", `The request was not done within ${REQUEST_MS_MAX} ms. Try again later.`);
	if (!(error instanceof MoldauError) || error.code === "AUTHENTICATION_FAILED") return void 0;
	if (error.code === "MESSAGE_TOO_LARGE" || error.code === "RECORD_LIST_TOO_LARGE") return new Refusal("schemaTooLarge", "The schema is too large. Raise max.message.bytes of the registry's topic.");
	const reason = error.message.replace(/\.$/, "");
	const advice = reason.includes("metadata.version") ? LEVEL_ADVICE : SETUP_ADVICE[error.code];
	if (advice !== void 0) return new Refusal("storeFailed", `The registry cannot use its topic: ${reason}. ${advice}`);
	const isLate = [
		"TIMED_OUT",
		"REQUEST_TIMED_OUT",
		"OUTCOME_UNKNOWN"
	].includes(error.code);
	const message = `The cluster has failed: ${reason}. A change may have been made. Check the cluster, and try again.`;
	return new Refusal(isLate ? "timedOut" : "storeFailed", message);
}
// packages/services/registry/src/store/schemas-topic.ts
const RECORD_BYTES_MAX = 16777216;
function topicSpec(name, replicationFactor) {
	return {
		name,
		partitions: 1,
		replicationFactor,
		configs: {
			"cleanup.policy": "compact",
			"max.message.bytes": String(RECORD_BYTES_MAX)
		}
	};
}
async function checkTopic(admin, name, call) {
	const topics = await unless("UNKNOWN_TOPIC_OR_PARTITION", admin.describeTopics([name], call));
	if (topics === void 0) return false;
	const refuse = (problem) => new MoldauError("INVALID_CONFIG", `the topic ${name} ${problem}`, { topic: name });
	const partitions = topics[0]?.partitions.length;
	if (partitions !== 1) throw refuse(`has ${partitions} partitions, so its records have no order: use a topic with one partition`);
	const [configs] = await admin.describeConfigs([{
		type: "topic",
		name
	}], call);
	const policy = configs?.entries.find((entry) => entry.name === "cleanup.policy")?.value;
	if (policy !== "compact") throw refuse(`has cleanup.policy=${policy}, so retention would delete schemas: set cleanup.policy=compact`);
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
// packages/services/registry/src/rest/rights.ts
const CALL = { timeoutMs: 15e3 };
const TRIAL = {
	...CALL,
	validateOnly: true
};
const READ_FRESH_MS = 5e3;
const READ_TRUSTED_MS_MAX = 6e4;
var Rights = class {
	#spec;
	#logger;
	#mayReadAtMs = /* @__PURE__ */ new WeakMap();
	#asking = /* @__PURE__ */ new WeakMap();
	constructor(spec, logger) {
		this.#spec = spec;
		this.#logger = logger;
	}
	async demandRead(caller) {
		const allowedAtMs = this.#mayReadAtMs.get(caller);
		const ageMs = performance.now() - (allowedAtMs ?? -Infinity);
		if (ageMs < READ_FRESH_MS) return;
		const asking = this.#asking.get(caller) ?? this.#askForRead(caller).finally(() => this.#asking.delete(caller));
		this.#asking.set(caller, asking);
		if (allowedAtMs === void 0 || caller.login !== void 0 && ageMs > READ_TRUSTED_MS_MAX) return await asking;
		asking.catch((err) => this.#logger.debug("registry.right_unconfirmed", { err }));
	}
	async demand(caller, right) {
		try {
			await this.#attempt(caller.client.admin(), right);
		} catch (error) {
			if (!(error instanceof MoldauError && error.code.endsWith("_AUTHORIZATION_FAILED"))) throw error;
			throw new Refusal("forbidden", `${caller.name === void 0 ? "A caller without a login" : `The user ${caller.name}`} needs the right ${right} on the topic ${this.#spec.name}. Ask for that ACL.`);
		}
	}
	async #askForRead(caller) {
		const startMs = performance.now();
		try {
			await this.demand(caller, "Describe");
			this.#mayReadAtMs.set(caller, startMs);
		} catch (error) {
			if (error instanceof Refusal) this.#mayReadAtMs.delete(caller);
			throw error;
		}
	}
	#attempt(admin, right) {
		const { name } = this.#spec;
		if (right === "Create") return unless("TOPIC_ALREADY_EXISTS", admin.createTopics([this.#spec], TRIAL));
		return unless("UNKNOWN_TOPIC_OR_PARTITION", right === "Describe" ? admin.describeTopics([name], CALL) : admin.alterConfigs([{
			type: "topic",
			name,
			setting: "cleanup.policy",
			value: "compact"
		}], TRIAL));
	}
};
// packages/services/registry/src/core/registry-state.ts
var Index = class {
	#sets = /* @__PURE__ */ new Map();
	get(key) {
		return [...this.#sets.get(key) ?? []];
	}
	add(key, version) {
		getOrCreate(this.#sets, key, () => /* @__PURE__ */ new Set()).add(version);
	}
	delete(key, version) {
		const set = this.#sets.get(key);
		if (set?.delete(version) && set.size === 0) this.#sets.delete(key);
	}
};
var RegistryState = class {
	#subjects = /* @__PURE__ */ new Map();
	#index = new Index();
	#configs = /* @__PURE__ */ new Map();
	#modes = /* @__PURE__ */ new Map();
	#contexts = /* @__PURE__ */ new Set();
	#highestIds = /* @__PURE__ */ new Map();
	#revision = 0;
	#versionCount = 0;
	apply(change) {
		this.#revision++;
		switch (change.kind) {
			case "version":
				this.#put(change, change.value);
				return;
			case "config":
				setOrDelete(this.#configs, change.scope, change.value);
				return;
			case "mode":
				setOrDelete(this.#modes, change.scope, change.value);
				return;
			case "delete-subject":
				for (const each of this.versions(change.subject)) if (each.version <= (change.value ?? 0)) this.#put(each, {
					...each,
					deleted: true
				});
				return;
			case "clear-deleted":
				for (const subject of this.subjects().filter((each) => change.value && isInScope(each, change.scope))) for (const each of this.versions(subject)) if (each.deleted) this.#put(each, void 0);
				return;
			case "context":
				if (change.value) this.#contexts.add(change.context);
				else this.#contexts.delete(change.context);
				return;
			case "highest-id":
				this.#useId(change.context, change.value ?? 0);
				return;
			default: unreachable(change);
		}
	}
	get revision() {
		return this.#revision;
	}
	get counts() {
		return {
			subjects: this.#subjects.size,
			versions: this.#versionCount
		};
	}
	get configs() {
		return this.#configs;
	}
	get modes() {
		return this.#modes;
	}
	subjects() {
		return [...this.#subjects.keys()].sort();
	}
	contexts() {
		return [.../* @__PURE__ */ new Set([
			".",
			...this.#contexts,
			...[...this.#subjects.keys()].map(contextOf)
		])].sort();
	}
	hasContextRecord(context) {
		return this.#contexts.has(context);
	}
	versions(subject) {
		return [...this.#subjects.get(subject)?.values() ?? []].sort((left, right) => left.version - right.version);
	}
	version({ subject, version }) {
		return this.#subjects.get(subject)?.get(version);
	}
	withId(context, id) {
		return this.#index.get(`id ${id} ${context}`);
	}
	withGuid(guid) {
		return this.#index.get(`guid ${guid}`);
	}
	referrersOf({ subject, version }) {
		return this.#index.get(`reference ${version} ${subject}`);
	}
	highestId(context) {
		return this.#highestIds.get(context) ?? 0;
	}
	#put({ subject, version }, value) {
		const versions = getOrCreate(this.#subjects, subject, () => /* @__PURE__ */ new Map());
		const old = versions.get(version);
		if (old !== void 0) for (const key of indexKeys(old)) this.#index.delete(key, old);
		if (value !== void 0) for (const key of indexKeys(value)) this.#index.add(key, value);
		this.#useId(contextOf(subject), value?.id ?? 0);
		this.#versionCount += Number(value !== void 0) - Number(old !== void 0);
		setOrDelete(versions, version, value);
		if (versions.size === 0) this.#subjects.delete(subject);
	}
	#useId(context, id) {
		if (id > this.highestId(context)) this.#highestIds.set(context, id);
	}
};
function indexKeys({ subject, id, guid, references }) {
	const context = contextOf(subject);
	const referenced = references.map((each) => `reference ${each.version} ${qualified(each.subject, context)}`);
	return [
		`id ${id} ${context}`,
		`guid ${guid}`,
		...referenced
	];
}
function setOrDelete(map, key, value) {
	if (value === void 0) map.delete(key);
	else map.set(key, value);
}
// packages/services/registry/src/core/guid.ts
const PRESENT = Uint8Array.of(1);
function guidOf({ schema, references, metadata, ruleSet }) {
	const hash = createHash("md5").update(schema);
	for (const { name, subject, version } of references) {
		const number = Buffer.alloc(4);
		number.writeInt32BE(version);
		hash.update(name).update(subject).update(number);
	}
	if (metadata !== void 0) add(hash, [
		true,
		metadata.tags,
		metadata.properties,
		metadata.sensitive
	]);
	if (ruleSet !== void 0) add(hash, [
		true,
		RULE_LISTS.flatMap((list) => rulesOf(ruleSet, list)).map((rule) => Object.values(rule)),
		ruleSet["enableAt"]
	]);
	return guidText(hash.digest());
}
function add(hash, part) {
	if (typeof part === "string") hash.update(part);
	else if (part === true) hash.update(PRESENT);
	else if (Array.isArray(part)) for (const each of part) add(hash, each);
	else if (typeof part === "object" && part !== null) add(hash, Object.entries(part).sort(([left], [right]) => left < right ? -1 : 1));
}
// packages/services/registry/src/store/record-format.ts
const HIGHEST_ID = "__highest_id";
const TENANT = "default";
function encodeChange(change) {
	const value = change.value === void 0 ? null : JSON.stringify(storedValue(change));
	return {
		key: keyOf(change),
		value
	};
}
function keyOf(change) {
	const key = (keytype, subject) => JSON.stringify({
		keytype,
		subject: subject || void 0,
		magic: 0
	});
	switch (change.kind) {
		case "version": return JSON.stringify({
			keytype: "SCHEMA",
			subject: change.subject,
			version: change.version,
			magic: 1
		});
		case "config": return key("CONFIG", change.scope);
		case "mode": return key("MODE", change.scope);
		case "delete-subject": return key("DELETE_SUBJECT", change.subject);
		case "clear-deleted": return key("CLEAR_SUBJECT", change.scope);
		case "context": return JSON.stringify({
			keytype: "CONTEXT",
			tenant: TENANT,
			context: change.context,
			magic: 0
		});
		case "highest-id": return key("NOOP", qualified(HIGHEST_ID, change.context));
		default: return unreachable(change);
	}
}
function decodeChange(record, timestamp) {
	const key = fieldsOf(JSON.parse(record.key), "the key");
	const fields = record.value ? fieldsOf(JSON.parse(record.value), "the value") : void 0;
	const subject = qualified(optional(key, "subject", textOf) ?? "");
	switch (textOf(key["keytype"], "keytype")) {
		case "SCHEMA": {
			const version = integerOf(key["version"], "version");
			if (fields && !SCHEMA_TYPES.some((type) => type === (fields["schemaType"] ?? "AVRO"))) return {
				kind: "highest-id",
				context: contextOf(subject),
				value: integerOf(fields["id"], "id")
			};
			return {
				kind: "version",
				subject,
				version,
				value: fields && {
					subject,
					version,
					...versionOf(fields, timestamp)
				}
			};
		}
		case "CONFIG": return {
			kind: "config",
			scope: subject,
			value: fields && configOf(fields)
		};
		case "MODE": return {
			kind: "mode",
			scope: subject,
			value: fields && modeOf(fields["mode"])
		};
		case "DELETE_SUBJECT": return {
			kind: "delete-subject",
			subject,
			value: fields && integerOf(fields["version"], "version")
		};
		case "CLEAR_SUBJECT": return {
			kind: "clear-deleted",
			scope: subject,
			value: fields && true
		};
		case "CONTEXT": return {
			kind: "context",
			context: textOf(key["context"], "context"),
			value: fields && true
		};
		case "NOOP":
			if (split(subject).name !== HIGHEST_ID) return void 0;
			return {
				kind: "highest-id",
				context: contextOf(subject),
				value: fields && integerOf(fields["highestId"], "id")
			};
		default: return;
	}
}
function versionOf(fields, timestamp) {
	const content = contentOf$1(fields);
	const md5 = Buffer.from(optional(fields, "md5", textOf) ?? "", "base64");
	return {
		id: integerOf(fields["id"], "id"),
		guid: md5.length === 16 ? guidText(md5) : guidOf(content),
		...content,
		ts: typeof fields["ts"] === "number" ? fields["ts"] : timestamp,
		deleted: optional(fields, "deleted", flagOf) ?? false
	};
}
function storedValue(change) {
	switch (change.kind) {
		case "version": return change.value && storedVersion(change.value);
		case "config": return {
			subject: change.scope || void 0,
			...change.value
		};
		case "mode": return {
			subject: change.scope || void 0,
			mode: change.value
		};
		case "delete-subject": return {
			subject: change.subject,
			version: change.value
		};
		case "clear-deleted": return { subject: change.scope || void 0 };
		case "context": return {
			tenant: TENANT,
			context: change.context
		};
		case "highest-id": return { highestId: change.value };
		default: return unreachable(change);
	}
}
function storedVersion({ subject, version, id, guid, schemaType, references, ...others }) {
	return {
		subject,
		version,
		id,
		md5: Buffer.from(guid.replaceAll("-", ""), "hex").toString("base64"),
		schemaType: schemaType === "AVRO" ? void 0 : schemaType,
		references: references.length === 0 ? void 0 : references,
		...others
	};
}
// packages/services/registry/src/store/topic-reader.ts
const CALL_MS_MAX$1 = 15e3;
const POLL_MS_MAX = 20;
var TopicReader = class {
	state = new RegistryState();
	onRecord;
	#client;
	#topic;
	#logger;
	#failed = deferred();
	#otherKeys = /* @__PURE__ */ new Map();
	#consumer;
	#failure;
	#running = Promise.resolve();
	#next;
	#skippedCount = 0;
	constructor(client, topic, logger) {
		this.#client = client;
		this.#topic = topic;
		this.#logger = logger;
	}
	get failed() {
		return this.#failed.promise;
	}
	get hasTopic() {
		return this.#consumer !== void 0;
	}
	catchUp() {
		if (this.#next === void 0) {
			this.#next = this.#running.then(() => {
				this.#next = void 0;
				return this.#readToEnd();
			});
			this.#running = Promise.allSettled([this.#next]);
		}
		return this.#next;
	}
	async endOffset(isolation) {
		const spec = {
			topic: this.#topic,
			partition: 0,
			at: "latest"
		};
		const [end] = await this.#client.admin().listOffsets([spec], {
			timeoutMs: CALL_MS_MAX$1,
			isolation
		});
		return present(end, "the end of the topic").offset;
	}
	async readUpTo(end) {
		const consumer = present(this.#consumer, "the consumer of the topic");
		await consumer.start();
		let seen = {
			position: -1n,
			atMs: 0
		};
		for (let waitMs = 0;; waitMs = Math.min(waitMs + 1, POLL_MS_MAX)) {
			await (waitMs === 0 ? setImmediate() : setTimeout$1(waitMs));
			if (this.#failure !== void 0) throw this.#failure.error;
			const position = consumer.position(this.#topic, 0) ?? 0n;
			if (position >= end) return;
			if (position > seen.position) seen = {
				position,
				atMs: performance.now()
			};
			if (performance.now() - seen.atMs < CALL_MS_MAX$1) continue;
			const message = `the topic ${this.#topic} was not read to its end: the cluster does not answer, or a transaction is still open`;
			throw new MoldauError("TIMED_OUT", message, { topic: this.#topic });
		}
	}
	otherKeys(key) {
		return this.#otherKeys.get(key) ?? [];
	}
	*samples() {
		const { subjects, versions } = this.state.counts;
		yield gauge("moldau_registry_subjects", "Subjects, with the soft-deleted ones.", subjects);
		yield gauge("moldau_registry_versions", "Versions of all subjects, with the soft-deleted ones.", versions);
		yield counter("moldau_registry_records_skipped_total", "Malformed records of the topic.", this.#skippedCount);
	}
	async #readToEnd() {
		if (this.#consumer === void 0) {
			if (!await checkTopic(this.#client.admin(), this.#topic, { timeoutMs: CALL_MS_MAX$1 })) return;
			this.#consumer = this.#follow();
		}
		await this.readUpTo(await this.endOffset("read-committed"));
	}
	#follow() {
		const consumer = this.#client.consumer({ assignments: [{
			topic: this.#topic,
			partition: 0,
			from: "earliest"
		}] });
		const run = async () => {
			for await (const { messages } of consumer.batches()) for (const message of messages) this.#take(message);
			this.#failure = { error: new MoldauError("CLOSED", "the registry is stopping") };
		};
		run().catch((cause) => {
			const isDeleted = cause instanceof MoldauError && cause.code === "UNKNOWN_TOPIC_OR_PARTITION";
			const message = `the topic ${this.#topic} was deleted: restore it before the registry starts again, or its ids are given to other schemas`;
			const error = isDeleted ? new MoldauError(cause.code, message, { cause }) : cause;
			this.#failure = { error };
			this.#failed.resolve(error);
		});
		return consumer;
	}
	#take({ key, value, offset, timestamp }) {
		this.onRecord?.(offset);
		const record = {
			key: key ? utf8Decode(key) : "",
			value: value && utf8Decode(value)
		};
		let change;
		try {
			change = decodeChange(record, timestamp);
		} catch (error) {
			if (!(error instanceof SyntaxError || error instanceof Refusal)) throw error;
			this.#skippedCount++;
			this.#logger.warn("registry.record_skipped", {
				offset: Number(offset),
				reason: error.message
			});
		}
		if (change === void 0) return;
		this.state.apply(change);
		const ownKey = keyOf(change);
		if (ownKey === record.key) return;
		if (value === null) this.#otherKeys.get(ownKey)?.delete(record.key);
		else getOrCreate(this.#otherKeys, ownKey, () => /* @__PURE__ */ new Set()).add(record.key);
	}
};
// packages/services/registry/src/store/topic-writer.ts
const CALL_MS_MAX = 15e3;
const ATTEMPT_MS_MIN = 25;
const PAUSE_MS_MAX = 2e3;
const RACE_CODES = [
	"PRODUCER_FENCED",
	"INVALID_TXN_STATE",
	"TRANSACTION_ABORTABLE",
	"CONCURRENT_TRANSACTIONS"
];
var TopicWriter = class {
	#client;
	#reader;
	#spec;
	#queue = new JobQueue(1);
	#lead;
	#counts = {
		committed: 0,
		fenced: 0,
		failed: 0
	};
	constructor(client, reader, spec) {
		this.#client = client;
		this.#reader = reader;
		this.#spec = spec;
	}
	async write(write) {
		const plan = await this.#decide(write);
		if (plan.changes.length === 0) return plan.result;
		await write.authorize();
		return await this.#queue.run(() => this.#attempts(write, plan));
	}
	*samples() {
		for (const [outcome, count] of Object.entries(this.#counts)) yield counter("moldau_registry_writes_total", "Attempts to write by outcome.", count, { outcome });
	}
	async #attempts(write, first) {
		const progress = {
			plan: first,
			end: 0n,
			isCommitted: false
		};
		await this.#ensureTopic();
		for (let attempt = 1;; attempt++) {
			write.signal.throwIfAborted();
			const startMs = performance.now();
			if (await this.#attempt(write, progress)) break;
			const attemptMs = Math.max(performance.now() - startMs, ATTEMPT_MS_MIN);
			await setTimeout$1(Math.random() * Math.min(attemptMs * (3 + attempt), PAUSE_MS_MAX));
		}
		if (progress.plan.changes.length > 0) this.#counts.committed++;
		await this.#reader.readUpTo(progress.end);
		return progress.plan.result;
	}
	async #attempt(write, progress) {
		const { producer, end: ownEnd } = this.#lead ?? {
			producer: this.#newProducer(),
			end: void 0
		};
		this.#lead = void 0;
		try {
			const end = await producer.transaction(async (transaction) => {
				const found = await this.#reader.endOffset("read-uncommitted");
				if (ownEnd !== void 0 && found > ownEnd) throw new MoldauError("PRODUCER_FENCED", "another instance has written");
				await this.#reader.readUpTo(found);
				if (progress.isCommitted) return found;
				if (progress.plan.revision !== this.#reader.state.revision) progress.plan = await this.#decide(write);
				const records = progress.plan.changes.flatMap((change) => this.#recordsOf(change));
				const last = (await Promise.all(records.map((record) => transaction.send(this.#spec.name, record)))).at(-1);
				if (last === void 0) return found;
				progress.end = last.offset + 1n;
				this.#reader.onRecord = (offset) => {
					progress.isCommitted ||= offset === last.offset;
				};
				return progress.end + 1n;
			});
			this.#lead = {
				producer,
				end
			};
			return true;
		} catch (error) {
			await producer.close({ drain: false });
			if (!(error instanceof MoldauError)) throw error;
			const isRace = RACE_CODES.includes(error.code);
			this.#counts[isRace ? "fenced" : "failed"]++;
			if (isRace) return false;
			throw error;
		}
	}
	async #decide({ decide }) {
		const { revision } = this.#reader.state;
		return {
			...await decide(),
			revision
		};
	}
	#recordsOf(change) {
		const record = encodeChange(change);
		return [...(record.value === null ? [...this.#reader.otherKeys(record.key)] : []).map((key) => ({
			key,
			value: null
		})), record];
	}
	async #ensureTopic() {
		if (this.#reader.hasTopic) return;
		await unless("TOPIC_ALREADY_EXISTS", this.#client.admin().createTopics([this.#spec], { timeoutMs: CALL_MS_MAX }));
		const endMs = performance.now() + CALL_MS_MAX;
		for (await this.#reader.catchUp(); !this.#reader.hasTopic; await this.#reader.catchUp()) {
			if (performance.now() > endMs) throw new MoldauError("TIMED_OUT", `the topic ${this.#spec.name} has not appeared`);
			await setTimeout$1(50);
		}
	}
	#newProducer() {
		return this.#client.producer({
			key: string(),
			value: string(),
			transactionalId: `moldau-registry-${this.#spec.name}`,
			deliveryTimeoutMs: CALL_MS_MAX,
			requestTimeoutMs: CALL_MS_MAX / 3
		});
	}
};
// packages/services/registry/src/core/references.ts
const REFERENCES_MAX = 1e3;
function pinned(state, subject, references) {
	if (references.length > REFERENCES_MAX) throw tooMany();
	return references.map((reference) => {
		if (reference.version !== -1) return reference;
		const latest = liveVersions(state, qualified(reference.subject, contextOf(subject))).at(-1);
		if (latest === void 0) throw missing(reference);
		return {
			...reference,
			version: latest.version
		};
	});
}
function checkReferencesLive(state, subject, { references }) {
	for (const reference of references) {
		const found = state.version({
			...reference,
			subject: qualified(reference.subject, contextOf(subject))
		});
		if (found === void 0 || found.deleted) throw missing(reference);
	}
}
function sourceOf(state, subject, content) {
	const texts = /* @__PURE__ */ new Map();
	const referrers = [{
		subject,
		references: content.references
	}];
	for (const referrer of referrers) for (const reference of referrer.references) {
		const found = state.version({
			...reference,
			subject: qualified(reference.subject, contextOf(referrer.subject))
		});
		if (found === void 0) throw missing(reference);
		const key = JSON.stringify([
			reference.name,
			found.subject,
			found.version
		]);
		if (texts.has(key)) continue;
		if (texts.size === REFERENCES_MAX) throw tooMany();
		texts.set(key, {
			name: reference.name,
			text: found.schema
		});
		referrers.push(found);
	}
	return {
		type: content.schemaType,
		text: content.schema,
		references: [...texts.values()]
	};
}
function missing({ name, subject, version }) {
	return new Refusal("invalidSchema", `The reference ${quoted(name)} names version ${version} of ${quoted(subject)}, which does not exist. Register that schema first.`);
}
function tooMany() {
	return new Refusal("invalidSchema", `The schema has more than ${REFERENCES_MAX} references. Join some of them.`);
}
// packages/services/registry/src/core/data-contract.ts
function contractOf(given, previous, config) {
	const metadata = [
		config.defaultMetadata,
		given.metadata ?? previous?.metadata,
		config.overrideMetadata
	];
	const ruleSets = [
		config.defaultRuleSet,
		given.ruleSet ?? previous?.ruleSet,
		config.overrideRuleSet
	];
	return {
		metadata: merged(metadata, mergeMetadata),
		ruleSet: merged(ruleSets, mergeRuleSets)
	};
}
function merged(layers, merge) {
	const given = layers.filter((layer) => layer !== void 0);
	return given.length === 0 ? void 0 : given.reduce(merge);
}
function mergeMetadata(below, above) {
	return metadataOf({
		tags: {
			...below.tags,
			...above.tags
		},
		properties: {
			...below.properties,
			...above.properties
		},
		sensitive: [...below.sensitive ?? [], ...above.sensitive ?? []]
	}, "metadata");
}
function mergeRuleSets(below, above) {
	const lists = RULE_LISTS.map((list) => {
		const rules = [...rulesOf(below, list), ...rulesOf(above, list)];
		return [list, [...new Map(rules.map((rule) => [rule["name"], rule])).values()]];
	});
	return {
		...below,
		...above,
		...Object.fromEntries(lists.filter(([, rules]) => rules.length > 0))
	};
}
// packages/services/registry/src/core/registration.ts
function proposalOf(state, submission) {
	const { subject, content: given } = submission;
	const config = effectiveConfig(state, subject);
	const isImport = effectiveMode(state, subject) === "IMPORT";
	const live = liveVersions(state, subject);
	const previous = live.at(-1);
	const { metadata, ruleSet } = given;
	const base = given.schema.trim() === "" ? (metadata ?? ruleSet) && previous : given;
	if (base === void 0) throw new Refusal("invalidSchema", "The schema is empty. Send its text in the field schema.");
	const references = pinned(state, subject, base.references);
	const content = {
		schemaType: base.schemaType,
		schema: base.schema,
		references,
		metadata,
		ruleSet
	};
	return {
		...submission,
		content,
		completed: isImport ? content : {
			...content,
			...contractOf(content, previous, config)
		},
		normalize: submission.normalize || !isImport && config.normalize === true,
		config,
		isImport,
		live
	};
}
function candidatesOf({ content, completed, normalize }, versions) {
	const references = (each) => normalize ? sortedReferences(each) : each.references;
	const fits = (version, part) => content[part] === void 0 || [content, completed].some((each) => isDeepStrictEqual(each[part], version[part] ?? {}));
	const wanted = references(content);
	return versions.filter((each) => each.schemaType === content.schemaType && isDeepStrictEqual(references(each), wanted)).filter((each) => fits(each, "metadata") && fits(each, "ruleSet")).reverse();
}
function comparisonsOf({ config, completed, live }, only) {
	const { compatibilityLevel: level, compatibilityGroup: group } = config;
	const groupOf = ({ metadata }) => group ? metadata?.properties?.[group] : void 0;
	const peers = (only ? [only] : live).filter((each) => groupOf(each) === groupOf(completed));
	const directions = ["backward", "forward"].filter((direction) => level.startsWith("FULL") || level.startsWith(direction.toUpperCase()));
	return (level.endsWith("_TRANSITIVE") ? peers.toReversed() : peers.slice(-1)).flatMap((version) => directions.map((direction) => ({
		version,
		direction
	})));
}
function checkAddable(state, { subject, content, id, isImport }) {
	checkSubject(subject);
	checkWritable(state, subject);
	if (isImport && id === void 0) throw notPermitted(`Subject ${quoted(subject)} is in import mode. Send an id, or set the mode READWRITE.`);
	if (!isImport && id !== void 0) throw notPermitted(`Subject ${quoted(subject)} is not in import mode. Send no id, or set the mode IMPORT.`);
	if (!isImport) checkReferencesLive(state, subject, content);
}
function storedText({ content, normalize, isImport }, forms) {
	if (normalize) return forms.normalized;
	return isImport && /[";{]/.test(content.schema) ? content.schema : forms.text;
}
function planVersion(state, proposal, text, nowMs) {
	const { subject, completed, normalize } = proposal;
	const context = contextOf(subject);
	const content = {
		...completed,
		schema: text,
		references: normalize ? sortedReferences(completed) : completed.references
	};
	const guid = guidOf(content);
	const twin = state.withGuid(guid).find((each) => contextOf(each.subject) === context && isSame(each, content));
	const id = proposal.id ?? twin?.id ?? next(state.highestId(context), "id");
	const version = versionNumber(state, proposal);
	const owner = state.withId(context, id).find((each) => !isSame(each, content));
	if (owner !== void 0 && proposal.id !== void 0) throw notPermitted(`The id ${id} belongs to another schema, in ${quoted(owner.subject)}. Import into another context.`);
	const occupant = state.version({
		subject,
		version
	});
	if (occupant !== void 0 && occupant.id !== id) throw notPermitted(`Version ${version} of ${quoted(subject)} has the id ${occupant.id}. Delete it permanently first.`);
	const value = {
		subject,
		version,
		id,
		guid,
		...content,
		ts: nowMs,
		deleted: false
	};
	const changes = [{
		kind: "version",
		subject,
		version,
		value
	}];
	if (context !== "." && !state.hasContextRecord(context)) changes.unshift({
		kind: "context",
		context,
		value: true
	});
	return {
		changes,
		result: value
	};
}
function versionNumber(state, { subject, version, isImport }) {
	if (isImport && version !== void 0) return version;
	const number = next(state.versions(subject).at(-1)?.version ?? 0, "version");
	if (version === void 0 || version === number) return number;
	throw new Refusal("invalidSchema", `The next version of ${quoted(subject)} is ${number}, not ${version}. Read it again.`);
}
function next(highest, what) {
	if (highest < NUMBER_MAX) return highest + 1;
	throw notPermitted(`The highest ${what}, ${NUMBER_MAX}, is in use. Use another context.`);
}
function isSame(left, right) {
	return [
		"schemaType",
		"schema",
		"references",
		"metadata",
		"ruleSet"
	].every((part) => isDeepStrictEqual(left[part], right[part]));
}
function sortedReferences({ references }) {
	return references.toSorted((left, right) => Number(left.name > right.name) - Number(left.name < right.name));
}
function notPermitted(message) {
	return new Refusal("operationNotPermitted", message);
}
// packages/services/registry/src/submissions.ts
const MESSAGES_MAX = 100;
var Submissions = class {
	#state;
	#checker;
	#digests = /* @__PURE__ */ new WeakMap();
	constructor(state, checker) {
		this.#state = state;
		this.#checker = checker;
	}
	async planRegistration(submission, signal) {
		const proposal = proposalOf(this.#state, submission);
		const { subject, id, version, live, isImport, config } = proposal;
		const wanted = live.filter((each) => (version ?? each.version) === each.version && (!isImport || (id ?? each.id) === each.id));
		const existing = await this.#find(proposal, wanted, signal);
		if (existing !== void 0) {
			if ((id ?? existing.id) === existing.id) return {
				changes: [],
				result: existing
			};
			throw new Refusal("idDoesNotMatch", `The schema has the id ${existing.id}, not ${id}. Send no id.`);
		}
		checkAddable(this.#state, proposal);
		const forms = await this.#forms(proposal, signal);
		const messages = isImport ? [] : await this.#compare(proposal, void 0, signal);
		if (messages.length === 0) return planVersion(this.#state, proposal, storedText(proposal, forms), Date.now());
		throw new Refusal("incompatibleSchema", `The schema is incompatible with an earlier schema of ${quoted(subject)} at the level ${config.compatibilityLevel}. ${messages.join(" ")} Change the schema, or the level of the subject.`);
	}
	async lookup(submission, visibility, signal) {
		const versions = versionsOf(this.#state, submission.subject, visibility);
		const found = await this.#find(proposalOf(this.#state, submission), versions, signal);
		if (found !== void 0) return found;
		throw new Refusal("schemaNotFound", `Schema not found in ${quoted(submission.subject)}. Register it first.`);
	}
	async incompatibilities(submission, name, signal) {
		const proposal = proposalOf(this.#state, submission);
		const only = typeof name === "number" ? versionOf$1(this.#state, proposal.subject, name, "live") : name && proposal.live.at(-1);
		await this.#forms(proposal, signal);
		if (name === void 0 && await this.#find(proposal, proposal.live, signal)) return [];
		return await this.#compare(proposal, only, signal);
	}
	async formatted(version, format, signal) {
		if (format !== "serialized" || version.schemaType !== "PROTOBUF") return version;
		const schema = await this.#checker.serialized(this.#stored(version), signal);
		return {
			...version,
			schema
		};
	}
	async #find(proposal, versions, signal) {
		const candidates = candidatesOf(proposal, versions);
		const same = candidates.find(({ schema }) => schema === proposal.content.schema);
		if (same !== void 0 || candidates.length === 0) return same;
		const form = proposal.normalize ? "normalized" : "text";
		const wanted = digest((await this.#forms(proposal, signal))[form]);
		for (const version of candidates) if ((await this.#digestsOf(version, signal))?.[form] === wanted) return version;
	}
	async #compare(proposal, only, signal) {
		const proposed = this.#proposed(proposal);
		const messages = [];
		for (const { version, direction } of comparisonsOf(proposal, only)) {
			const found = await unlessInvalid(() => {
				const earlier = this.#stored(version);
				const [reader, writer] = direction === "backward" ? [proposed, earlier] : [earlier, proposed];
				return this.#checker.incompatibilities({
					reader,
					writer
				}, signal);
			});
			const where = direction === "backward" ? `The new schema cannot read data of version ${version.version}` : `Version ${version.version} cannot read data of the new schema`;
			if (found instanceof Refusal) messages.push(`Version ${version.version} cannot be compared. ${found.message}`);
			else messages.push(...found.map((reason) => `${where}: ${reason}`));
			if (messages.length >= MESSAGES_MAX) break;
		}
		return messages;
	}
	#forms(proposal, signal) {
		return this.#checker.forms(this.#proposed(proposal), signal);
	}
	#proposed({ subject, content, isImport }) {
		return {
			...sourceOf(this.#state, subject, content),
			isRegistered: isImport
		};
	}
	#stored(version) {
		return {
			...sourceOf(this.#state, version.subject, version),
			isRegistered: true
		};
	}
	async #digestsOf(version, signal) {
		if (this.#digests.has(version)) return this.#digests.get(version);
		const forms = await unlessInvalid(() => this.#checker.forms(this.#stored(version), signal));
		const digests = forms instanceof Refusal ? void 0 : {
			text: digest(forms.text),
			normalized: digest(forms.normalized)
		};
		this.#digests.set(version, digests);
		return digests;
	}
};
async function unlessInvalid(work) {
	try {
		return await work();
	} catch (error) {
		if (error instanceof Refusal && error.reason === "invalidSchema") return error;
		throw error;
	}
}
function digest(text) {
	return createHash("sha256").update(text).digest("base64");
}
// packages/services/registry/src/start-registry.ts
const LISTEN = "127.0.0.1:8081";
async function startRegistry(options) {
	const { topic = "_schemas", listen = LISTEN, mechanism, version = "" } = options;
	const logger = options.logger ?? pinoLogger({ level: "warn" });
	const settings = {
		clientId: "moldau-registry",
		logger,
		...options.client
	};
	const client = createClient(settings);
	const callers = new Callers({
		client: settings,
		logger,
		mechanism
	});
	const checker = new Checker(options.checkMsMax);
	const release = () => Promise.all([
		callers.close(),
		checker.close(),
		client.close({ drain: false })
	]);
	try {
		const { clusterId } = await client.admin().describeCluster();
		const hasLogins = await callers.needsLogin();
		checkListen({
			...options,
			listen,
			hasLogins
		});
		const spec = topicSpec(topic, options.replicationFactor);
		const reader = new TopicReader(client, topic, logger);
		const writer = new TopicWriter(client, reader, spec);
		await reader.catchUp();
		const app = registryApp({
			reader,
			writer,
			submissions: new Submissions(reader.state, checker),
			callers,
			rights: new Rights(spec, logger),
			logger,
			metrics: sharedExposition(() => [
				reader,
				writer,
				checker,
				callers,
				server
			]),
			clusterId,
			version
		});
		const realm = "moldau registry";
		const server = await serveHttp({
			...options,
			listen,
			hasLogins,
			logger,
			app,
			realm,
			refusal: refusalResponse
		});
		logger.info("registry.started", {
			url: server.url,
			topic,
			...reader.state.counts
		});
		const stop = deferred();
		const failed = reader.failed.then((failure) => ({ failure }));
		const closed = Promise.race([stop.promise, failed]).then(async (outcome) => {
			if (outcome !== void 0) logger.error("registry.failed", { err: outcome.failure });
			await server.close();
			await release();
			return outcome;
		});
		const close = async () => {
			stop.resolve(void 0);
			await closed;
		};
		return {
			url: server.url,
			closed,
			close,
			[Symbol.asyncDispose]: close
		};
	} catch (error) {
		await release();
		throw error;
	}
}
export { startRegistry };
