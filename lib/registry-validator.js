import { JobQueue, RecentlyUsed, assert, deferred } from "./base.js";
import { RegistryClient, RegistryError, unframe } from "./registry-client.js";
import { ConfigError, WatchedStore, readTrust } from "./node.js";
import { PROGRESS, copyOfFields, fieldAt } from "./validation.js";
import { resolveSource, sourceCharacters } from "./schemas.js";
import { SERVER_ENTRY_FILE } from "./supervisor.js";
import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { Worker } from "node:worker_threads";
// packages/cluster/server/src/validation/allowance.ts
var Allowance = class {
	#perSecond;
	#left;
	#atMs = -Infinity;
	constructor(perSecond) {
		this.#perSecond = perSecond;
		this.#left = 2 * perSecond;
	}
	hasToken(nowMs) {
		this.#left = Math.min(this.#left + (nowMs - this.#atMs) * this.#perSecond / 1e3, 2 * this.#perSecond);
		this.#atMs = nowMs;
		return this.#left >= 1;
	}
	take() {
		this.#left--;
	}
	giveBack() {
		this.#left++;
	}
};
// packages/cluster/server/src/validation/schema-catalog.ts
const SCHEMAS_MAX = 1e4;
const SCHEMA_CHARACTERS_MAX = 33554432;
const REFRESH_MS = 6e4;
const MISS_MS = 1e3;
const TOPIC_MISSES_PER_SECOND = 10;
const BROKER_MISSES_PER_SECOND = 100;
const MISSES_KEPT = 1e3;
const LOOKUP_MS_MAX = 5e3;
const PROBE_MS = 250;
const LOG_INTERVAL_MS = 1e4;
var SchemaCatalog = class {
	lookups = 0;
	failedLookups = 0;
	#ports;
	#registry;
	#schemas = new RecentlyUsed({
		entriesMax: SCHEMAS_MAX,
		sizeMax: SCHEMA_CHARACTERS_MAX
	});
	#missedMs = new RecentlyUsed({ entriesMax: MISSES_KEPT });
	#topicAllowances = new RecentlyUsed({ entriesMax: MISSES_KEPT });
	#allowance = new Allowance(BROKER_MISSES_PER_SECOND);
	#running = /* @__PURE__ */ new Map();
	#closing = new AbortController();
	#outage;
	#loggedMs = -Infinity;
	#keyNext = 0;
	constructor(ports, registry) {
		this.#ports = ports;
		this.#registry = registry;
	}
	get count() {
		return this.#schemas.count;
	}
	async find(wanted) {
		const { clock } = this.#ports;
		const { topic, id, subject = "" } = wanted;
		const known = this.#schemas.get(id);
		if (known !== void 0 && matches(known, wanted)) return this.#refreshed(id, known);
		const missKey = `${topic} ${id} ${subject}`;
		if (clock.nowMs() - (this.#missedMs.get(missKey) ?? -Infinity) < MISS_MS) return "missing";
		const earlier = this.#outage === void 0 ? await this.#running.get(id) : void 0;
		if (earlier !== void 0 && matches(earlier, wanted)) return earlier;
		if (this.#outage !== void 0) return this.#probe(id, this.#outage);
		const found = await (this.#running.get(id) ?? this.#rationedLookUp(wanted));
		if (matches(found, wanted) || typeof found === "object" && "undecided" in found) return found;
		this.#missedMs.set(missKey, clock.nowMs());
		return "missing";
	}
	close() {
		this.#closing.abort();
	}
	#refreshed(id, known) {
		const nowMs = this.#ports.clock.nowMs();
		if (nowMs - known.lookedUpMs < REFRESH_MS) return known;
		known.lookedUpMs = nowMs;
		this.#lookUpInBackground(id);
		return known;
	}
	#probe(id, outage) {
		const nowMs = this.#ports.clock.nowMs();
		if (nowMs >= outage.probeAtMs) {
			outage.probeAtMs = nowMs + PROBE_MS;
			this.#lookUpInBackground(id);
		}
		return { undecided: outage.undecided };
	}
	async #rationedLookUp(wanted) {
		const ofTopic = this.#topicAllowances.get(wanted.topic) ?? new Allowance(TOPIC_MISSES_PER_SECOND);
		this.#topicAllowances.set(wanted.topic, ofTopic);
		const allowances = [ofTopic, this.#allowance];
		const nowMs = this.#ports.clock.nowMs();
		if (!allowances.every((each) => each.hasToken(nowMs))) return { undecided: "too many records have schema ids that are not registered" };
		for (const each of allowances) each.take();
		const found = await this.#lookUp(wanted.id);
		if (matches(found, wanted)) for (const each of allowances) each.giveBack();
		return found;
	}
	#lookUpInBackground(id) {
		if (this.#running.has(id)) return;
		this.#lookUp(id).catch((err) => this.#ports.logger.error("a lookup of a schema has failed", {
			id,
			err
		}));
	}
	#lookUp(id) {
		const running = this.#ask(id).finally(() => this.#running.delete(id));
		this.#running.set(id, running);
		return running;
	}
	async #ask(id) {
		this.lookups++;
		try {
			const registry = await this.#registry();
			const call = { signal: AbortSignal.any([this.#closing.signal, AbortSignal.timeout(LOOKUP_MS_MAX)]) };
			const versions = await registry.versionsOfId(id, call).catch(noneIfNotFound);
			const version = versions[0] && await registry.storedVersion(versions[0].subject, versions[0].version, call);
			const source = version && await resolveSource(registry, version, call);
			this.#outage = void 0;
			if (source !== void 0) return this.#keep(id, source, new Set(versions.map(({ subject }) => subject)));
			this.#schemas.delete(id);
			return "missing";
		} catch (error) {
			if (!(error instanceof RegistryError || error instanceof ConfigError)) throw error;
			return this.#failed(id, error);
		}
	}
	#keep(id, source, subjects) {
		const before = this.#schemas.get(id);
		const fresh = {
			subjects,
			lookedUpMs: this.#ports.clock.nowMs(),
			problem: void 0
		};
		if (before !== void 0 && isDeepStrictEqual(before.source, source)) return Object.assign(before, fresh);
		const known = {
			key: this.#keyNext++,
			source,
			isSlow: false,
			...fresh
		};
		this.#schemas.set(id, known, sourceCharacters(source));
		return known;
	}
	#failed(id, error) {
		if (this.#closing.signal.aborted) return { undecided: "the broker is stopping" };
		this.failedLookups++;
		const nowMs = this.#ports.clock.nowMs();
		const isLate = error instanceof RegistryError && error.failure === "aborted";
		const reason = isLate ? `no answer within ${LOOKUP_MS_MAX} ms` : error.message;
		if (nowMs - this.#loggedMs >= LOG_INTERVAL_MS) {
			this.#loggedMs = nowMs;
			this.#ports.logger.warn("the schema registry cannot be used; records with new schemas must wait", {
				id,
				reason
			});
		}
		const undecided = `the broker cannot use the schema registry (${reason})`;
		if (isLate || error instanceof ConfigError || error.retriable) this.#outage = {
			undecided,
			probeAtMs: nowMs + PROBE_MS
		};
		return { undecided };
	}
};
function matches(found, { subject }) {
	return typeof found === "object" && "subjects" in found && (subject === void 0 || found.subjects.has(subject));
}
function noneIfNotFound(error) {
	if (error instanceof RegistryError && error.status === 404 && error.errorCode !== 404) return [];
	throw error;
}
// packages/cluster/server/src/validation/validation-thread.ts
const TICK_MS = 50;
const HEAP_MIB_MAX = 1024;
var ValidationThread = class {
	#timeoutMs;
	#turns = new JobQueue(1);
	#started;
	#onEnd;
	#isClosed = false;
	constructor(timeoutMs) {
		this.#timeoutMs = timeoutMs;
	}
	run(turnOf) {
		return this.#turns.run(() => this.#run(turnOf()));
	}
	async close() {
		this.#isClosed = true;
		await this.#started?.worker.terminate();
	}
	async #run(turn) {
		if (this.#isClosed) return stopping();
		this.#started ??= this.#start();
		const { worker, progress } = this.#started;
		const ended = deferred();
		this.#onEnd = ended.resolve;
		const watchdog = this.#watch(progress, () => ended.resolve("timeout"));
		worker.postMessage(turn);
		const end = await ended.promise;
		clearInterval(watchdog);
		this.#onEnd = void 0;
		if (end !== "timeout" && !(end instanceof Error)) return end;
		const at = Atomics.load(progress, PROGRESS.field);
		const isCompiling = Atomics.load(progress, PROGRESS.isCompiling) === 1;
		this.#started = void 0;
		await worker.terminate();
		if (this.#isClosed) return stopping();
		if (at !== -1) return {
			kind: "stuck",
			at,
			isCompiling,
			error: end
		};
		return {
			kind: "failed",
			error: end === "timeout" ? /* @__PURE__ */ new Error("the validation was interrupted") : end
		};
	}
	#watch(progress, onStuck) {
		let seen = -1;
		let ticks = 0;
		return setInterval(() => {
			const at = Atomics.load(progress, PROGRESS.field);
			ticks = at === seen && at !== -1 ? ticks + 1 : 0;
			seen = at;
			if (ticks * TICK_MS >= this.#timeoutMs) onStuck();
		}, TICK_MS);
	}
	#start() {
		const progress = new Int32Array(new SharedArrayBuffer(2 * Int32Array.BYTES_PER_ELEMENT));
		progress[PROGRESS.field] = -1;
		const { dir, base } = path.parse(SERVER_ENTRY_FILE);
		const worker = new Worker(path.join(dir, "validation-thread", base), {
			workerData: progress,
			resourceLimits: { maxOldGenerationSizeMb: HEAP_MIB_MAX }
		});
		const onFailure = (error) => {
			if (this.#started?.worker !== worker) return;
			this.#started = void 0;
			this.#onEnd?.(error);
		};
		worker.on("message", (result) => this.#started?.worker === worker && this.#onEnd?.(result));
		worker.on("error", onFailure);
		worker.on("exit", () => onFailure(/* @__PURE__ */ new Error("the validation thread has ended")));
		worker.unref();
		return {
			worker,
			progress
		};
	}
};
function stopping() {
	return {
		kind: "failed",
		error: /* @__PURE__ */ new Error("the broker is stopping")
	};
}
// packages/cluster/server/src/validation/registry-validator.ts
const TURN_BYTES = 262144;
var RegistryValidator = class {
	#ports;
	#timeoutMs;
	#catalog;
	#usual;
	#slow;
	#timeouts = 0;
	constructor(ports, settings) {
		this.#ports = ports;
		this.#timeoutMs = settings.timeoutMs;
		this.#catalog = new SchemaCatalog(ports, registryOf(settings));
		this.#usual = new ValidationThread(settings.timeoutMs);
		this.#slow = new ValidationThread(settings.timeoutMs);
	}
	get counts() {
		const { lookups, failedLookups, count: schemas } = this.#catalog;
		return {
			lookups,
			failedLookups,
			schemas,
			timeouts: this.#timeouts
		};
	}
	async validate(records) {
		const errors = [];
		for (let start = 0; start < records.fields.length && errors.length < records.errorsMax;) {
			if (this.#ports.clock.nowMs() > records.deadlineMs) return {
				errors,
				undecided: "the batch takes too long; send smaller batches"
			};
			const portion = await this.#portion(records, start);
			if (portion.end === start) return {
				errors,
				undecided: portion.undecided
			};
			const step = await this.#step({
				...records,
				errorsMax: records.errorsMax - errors.length
			}, portion);
			errors.push(...step.errors);
			const undecided = step.undecided ?? (step.end === portion.end ? portion.undecided : void 0);
			if (undecided !== void 0) return {
				errors,
				undecided
			};
			start = step.end;
		}
		return {
			errors,
			undecided: void 0
		};
	}
	async close() {
		this.#catalog.close();
		await Promise.all([this.#usual.close(), this.#slow.close()]);
	}
	async #portion(records, start) {
		const schemas = /* @__PURE__ */ new Map();
		const { topic, fields } = records;
		let recordStart = start;
		for (let at = start; at < fields.length; at += 4) {
			if (fields[at] !== fields[recordStart]) recordStart = at;
			if ((fields[at + 3] ?? 0) - (fields[start + 2] ?? 0) > TURN_BYTES && recordStart > start) return {
				start,
				end: recordStart,
				schemas,
				undecided: void 0
			};
			const id = unframe(fieldAt(records, at).bytes)?.id;
			if (id === void 0 || schemas.has(id)) continue;
			const found = await this.#catalog.find({
				topic,
				id
			});
			if (found !== "missing" && "undecided" in found) return {
				start,
				end: recordStart,
				schemas,
				...found
			};
			schemas.set(id, found);
		}
		return {
			start,
			end: fields.length,
			schemas,
			undecided: void 0
		};
	}
	async #step(records, portion) {
		let end = await this.#turn(records, portion, { withSources: false });
		if (end.kind === "lacks-schema") end = await this.#turn(records, portion, { withSources: true });
		assert(end.kind !== "lacks-schema", "a turn with sources has all its schemas");
		switch (end.kind) {
			case "validated": {
				const { errors, slowAt } = end;
				if (slowAt !== void 0) this.#blame(records, portion, slowAt);
				return await this.#confirmed(records.topic, {
					errors,
					start: portion.start,
					end: portion.start + end.end
				});
			}
			case "stuck": return this.#stuck(records, portion, end);
			case "failed":
				this.#ports.logger.warn("the validation thread has failed", { err: end.error });
				return {
					errors: [],
					end: portion.start,
					undecided: end.error.message
				};
		}
	}
	#turn(records, portion, { withSources }) {
		const schemas = /* @__PURE__ */ new Map();
		let thread = this.#usual;
		for (const [id, known] of portion.schemas) if (known === "missing") schemas.set(id, { problem: "which is not registered" });
		else if (known.problem !== void 0) schemas.set(id, { problem: known.problem });
		else {
			schemas.set(id, {
				key: known.key,
				subjects: known.subjects,
				source: withSources ? known.source : void 0
			});
			if (known.isSlow) thread = this.#slow;
		}
		const { topic, rules, errorsMax } = records;
		return thread.run(() => ({
			topic,
			rules,
			errorsMax,
			schemas,
			...copyOfFields(records, portion)
		}));
	}
	async #confirmed(topic, turn) {
		const errors = [];
		for (const { index, message, unlisted } of turn.errors) {
			const found = unlisted === void 0 ? "missing" : await this.#catalog.find({
				topic,
				...unlisted
			});
			if (found === "missing") errors.push({
				index,
				message
			});
			else if ("undecided" in found) return {
				errors,
				end: turn.start,
				...found
			};
			else return {
				errors: [],
				end: turn.start,
				undecided: void 0
			};
		}
		return {
			errors,
			end: turn.end,
			undecided: void 0
		};
	}
	#stuck(records, portion, { at, isCompiling, error }) {
		const { index, part } = fieldAt(records, portion.start + at);
		const { id, known } = this.#blame(records, portion, at);
		const reason = error === "timeout" ? `it takes longer than ${this.#timeoutMs} ms (schema.validation.timeout.ms)` : `it fails with ${error.message}`;
		if (error === "timeout") this.#timeouts++;
		const fields = {
			topic: records.topic,
			id,
			isCompiling,
			reason
		};
		this.#ports.logger.warn("the validation of a record was ended", fields);
		if (isCompiling && known !== void 0) {
			known.problem = `which cannot be compiled: ${reason}; simplify the schema`;
			return {
				errors: [],
				end: portion.start,
				undecided: void 0
			};
		}
		return {
			errors: [{
				index,
				message: `the ${part} cannot be validated against schema ${id}: ${reason}; simplify the schema or the record`
			}],
			end: portion.start,
			undecided: reason
		};
	}
	#blame(records, portion, at) {
		const id = unframe(fieldAt(records, portion.start + at).bytes)?.id;
		const known = id === void 0 ? void 0 : portion.schemas.get(id);
		if (typeof known !== "object") return {
			id,
			known: void 0
		};
		known.isSlow = true;
		return {
			id,
			known
		};
	}
};
function registryOf({ urls: url, login, trust }) {
	if (trust === void 0) {
		const registry = new RegistryClient({
			url,
			login
		});
		return () => Promise.resolve(registry);
	}
	const store = new WatchedStore(trust, async (bytes) => new RegistryClient({
		url,
		login,
		tls: { ca: await readTrust(bytes, trust) }
	}));
	let refreshing;
	return async () => {
		refreshing ??= store.refresh().finally(() => {
			refreshing = void 0;
		});
		await refreshing;
		return store.content;
	};
}
export { RegistryValidator };
