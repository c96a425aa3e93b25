import { MalformedBytesError, bytesEqual, counter, formatAddress, gauge, parseAddress, randomFraction } from "./base.js";
import { Ending, MirrorLink, MoldauError, batchEndOffset, batchPlaceAt, delay, expose, isControl, listOffsets$1 as listOffsets, partitionKey, partsOf, pinoLogger, splitBatches } from "./core.js";
import { BatchReader, LinkStore, PartitionLag, appendMirrored, applyTopicPlan, changesTopics, checkTarget, compareTopics, configOf, describeMirrored, endOffsets, failureOf, hasCode, inSource, isCopy, lagRecords, lagSeconds, openSource, partitionsOf, readLink, setConfigs, syncAcls, syncGroups, targetTopics } from "./mirror.js";
import { listValue } from "./replicas.js";
import { CliError, EXIT, usageError } from "./cli.js";
import { ProfileStore, commandConfigFiles, readSmallFile } from "./cli-commands.js";
import { _usingCtx } from "./usingCtx.js";
import { createHash } from "node:crypto";
import { createServer } from "node:http";
import { once } from "node:events";
// packages/services/mirror/src/copy/same-batch.ts
function continuesCopy(last, found, isCompacted) {
	if (found.baseOffset > last.baseOffset + last.lastOffsetDelta) return isCompacted;
	if ([
		"baseOffset",
		"lastOffsetDelta",
		"producerId",
		"producerEpoch",
		"baseSequence"
	].some((field) => found[field] !== last[field])) return false;
	if (found.crc === last.crc) return true;
	if (isControl(found)) return found.maxTimestamp === last.maxTimestamp;
	const hasHorizon = ((found.attributes | last.attributes) & 64) !== 0;
	return isCompacted && (hasHorizon || found.recordCount !== last.recordCount);
}
// packages/services/mirror/src/copy/partition-copier.ts
const CALL_MS$2 = 1e4;
const BACKOFF_MS_FIRST = 50;
const BACKOFF_MS_MAX = 2e3;
const PROBLEM_AFTER_MS = 5e3;
const SHORT_CONFIRMED_MS = 1e3;
const NO_BYTES = /* @__PURE__ */ new Uint8Array(0);
var Divergence = class extends Error {};
var PartitionCopier = class {
	#context;
	#at;
	#sourceTopicId;
	#call;
	#failing;
	#shortSinceMs;
	constructor(context, at, sourceTopicId, signal) {
		this.#context = context;
		this.#at = at;
		this.#sourceTopicId = sourceTopicId;
		this.#call = {
			timeoutMs: CALL_MS$2,
			signal
		};
	}
	get problem() {
		const failing = this.#failing;
		return failing !== void 0 && this.#ports.clock.nowMs() - failing.sinceMs >= PROBLEM_AFTER_MS ? `partition ${this.#at.partition}: ${failing.message}` : void 0;
	}
	async run() {
		const { signal } = this.#call;
		const { clock, timers, random, logger } = this.#ports;
		for (;;) try {
			await this.#copy();
		} catch (error) {
			if (error instanceof Divergence) return `partition ${this.#at.partition}: ${error.message}`;
			const { code, message } = failureOf(error, signal);
			logger.debug("copying is interrupted", {
				...this.#at,
				code,
				reason: message
			});
			const isOutrun = code === "INVALID_RECORD_STATE";
			const failing = this.#failing ?? {
				sinceMs: clock.nowMs(),
				count: 0,
				message
			};
			this.#failing = isOutrun ? void 0 : {
				...failing,
				count: failing.count + 1,
				message
			};
			const waitMs = isOutrun ? BACKOFF_MS_MAX : Math.min(BACKOFF_MS_FIRST * 2 ** failing.count, BACKOFF_MS_MAX);
			await delay(timers, waitMs * (.5 + randomFraction(random) / 2), signal);
		}
	}
	get #ports() {
		return partsOf(this.#context.target).ports;
	}
	async #copy() {
		const { target, reader, creditBytes } = this.#context;
		const copy = await describeMirrored(target, this.#at, this.#call);
		if (copy.state !== "mirroring") throw new MoldauError("POLICY_VIOLATION", `the topic has mirror.state=${copy.state}`);
		const { start, end } = await this.#sourceRange();
		this.#checkLength({
			sourceEnd: end,
			copyEnd: copy.endOffset
		});
		const position = start === end && start > copy.endOffset ? await this.#append(copy, NO_BYTES, start) : copy;
		const last = copy.endOffset > start ? copy.lastBatch : void 0;
		const offset = Math.max(start, last?.baseOffset ?? position.endOffset);
		const wanted = {
			...this.#at,
			topicId: this.#sourceTopicId,
			offset,
			creditBytes: creditBytes()
		};
		const subscription = reader.subscribe(wanted);
		if (position.endOffset === end) this.#failing = void 0;
		try {
			return await this.#follow(subscription, position, last);
		} finally {
			subscription.close();
		}
	}
	async #sourceRange() {
		const parts = partsOf(this.#context.source);
		const { topic, partition } = this.#at;
		await parts.metadata.ask([topic]);
		const queries = [-2, -1].map((timestamp) => ({
			topic,
			partition,
			timestamp
		}));
		const [start, end] = await listOffsets(parts, queries, {
			...this.#call,
			isolation: "read-uncommitted"
		});
		if (parts.metadata.topic(topic)?.topicId !== this.#sourceTopicId) throw new MoldauError("UNKNOWN_TOPIC_ID", "the source has another topic of this name");
		return {
			start: start?.offset ?? 0,
			end: end?.offset ?? 0
		};
	}
	#checkLength({ sourceEnd, copyEnd }) {
		if (sourceEnd >= copyEnd) {
			this.#shortSinceMs = void 0;
			return;
		}
		const nowMs = this.#ports.clock.nowMs();
		this.#shortSinceMs ??= nowMs;
		const message = `the source has lost records: it ends at offset ${sourceEnd}, the copy at ${copyEnd}`;
		if (nowMs - this.#shortSinceMs >= SHORT_CONFIRMED_MS) throw new Divergence(message);
		throw new MoldauError("LOG_TRUNCATED", message);
	}
	async #follow(subscription, from, last) {
		let position = from;
		let unconfirmed = last;
		for (;;) {
			const { records, logStartOffset } = await subscription.take(this.#call.signal);
			const fresh = this.#newBatches(records, position.endOffset, unconfirmed);
			if (records.length > 0) unconfirmed = void 0;
			const start = Math.min(logStartOffset, fresh.endOffset);
			if (fresh.bytes.length > 0 || start > position.logStartOffset) {
				position = await this.#append(position, fresh.bytes, start);
				this.#failing = void 0;
			}
			subscription.done(records.length);
		}
	}
	#newBatches(records, copyEnd, last) {
		const batches = readable(records, copyEnd);
		const [first] = batches;
		if (first !== void 0 && last !== void 0 && !continuesCopy(last, first.header, this.#context.isCompacted(this.#at.topic))) throw new Divergence(`the source has lost records: it has other ones than the copy at offset ${last.baseOffset}`);
		const next = batches.find(({ header }) => batchEndOffset(header) > copyEnd);
		const final = batches.at(-1);
		if (next === void 0 || final === void 0) return {
			bytes: NO_BYTES,
			endOffset: copyEnd
		};
		if (next.header.baseOffset < copyEnd) throw new Divergence(`the source has lost records: the copy ends at offset ${copyEnd}, within one of its batches`);
		return {
			bytes: records.subarray(next.position),
			endOffset: batchEndOffset(final.header)
		};
	}
	async #append({ endOffset: expectedEnd }, records, logStartOffset) {
		const { target, throttle, copied, skipped } = this.#context;
		const { clock, timers } = this.#ports;
		const waitMs = throttle.reserve(records.length, clock.nowMs());
		if (waitMs > 0) await delay(timers, waitMs, this.#call.signal);
		const resumesAt = Math.min(logStartOffset, batchPlaceAt(records)?.baseOffset ?? logStartOffset);
		const result = await appendMirrored(target, this.#at, {
			expectedEnd,
			records,
			logStartOffset
		}, this.#call);
		copied(records.length);
		if (expectedEnd > 0 && resumesAt > expectedEnd) skipped(this.#at, {
			start: expectedEnd,
			end: resumesAt
		});
		return result;
	}
};
function readable(records, offset) {
	try {
		return splitBatches(records);
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
		throw new Divergence(`the batches of the source near offset ${offset} cannot be read: ${error.message}`);
	}
}
// packages/services/mirror/src/copy/throttle.ts
var Throttle = class {
	#bytesPerSecondMax;
	#freeMs = -Infinity;
	constructor(bytesPerSecondMax) {
		this.#bytesPerSecondMax = bytesPerSecondMax;
	}
	reserve(bytes, nowMs) {
		if (this.#bytesPerSecondMax === 0) return 0;
		const startMs = Math.max(this.#freeMs, nowMs);
		this.#freeMs = startMs + bytes * 1e3 / this.#bytesPerSecondMax;
		return startMs - nowMs;
	}
};
// packages/services/mirror/src/copy/link-run.ts
const TOPICS_EVERY_MS = 5e3;
const GROUPS_EVERY_MS = 2e3;
const REPORT_EVERY_MS = 1e3;
const CALL_MS$1 = 1e4;
const ENDS_MS = 3e3;
const CREDIT_BYTES = 268435456;
const PARTITION_CREDIT_BYTES = {
	min: 32768,
	max: 4194304
};
const PROBLEMS_MAX = 1e3;
const MESSAGE_LENGTH_MAX = 500;
var LinkRun = class {
	#clusters;
	#link;
	#state;
	#ending;
	#call;
	#context;
	#copies = /* @__PURE__ */ new Map();
	#problems = /* @__PURE__ */ new Map();
	#tasks = /* @__PURE__ */ new Set();
	#blocked = /* @__PURE__ */ new Set();
	#partitionCount = 0;
	#isListed = false;
	#bug;
	constructor(clusters, link, state, signal) {
		this.#clusters = clusters;
		this.#link = link;
		this.#state = state;
		this.#ending = new Ending(signal);
		this.#call = {
			timeoutMs: CALL_MS$1,
			signal: this.#ending
		};
		this.#context = {
			...clusters,
			reader: new BatchReader(partsOf(clusters.source)),
			throttle: new Throttle(link.bytesPerSecondMax),
			creditBytes: () => this.#creditBytes(),
			isCompacted: (name) => {
				const copy = this.#copies.get(name);
				return copy !== void 0 && listValue(configOf(copy.topic, "cleanup.policy")).includes("compact");
			},
			copied: (bytes) => {
				state.copiedBytes += bytes;
			},
			skipped: (at, { start, end }) => {
				this.#ports.logger.warn("the source deleted records before they were copied", {
					...at,
					start,
					end
				});
				this.#copies.get(at.topic)?.lags[at.partition]?.skipped(end - start);
			}
		};
		this.#every("topics", TOPICS_EVERY_MS, () => this.#syncTopics());
	}
	throwIfBroken() {
		if (this.#bug !== void 0) throw this.#bug.error;
	}
	async close() {
		this.#ending.end(new MoldauError("CLOSED", "the mirror has changed"));
		while (this.#tasks.size > 0) await Promise.all(this.#tasks);
		this.#context.reader.close();
		this.throwIfBroken();
	}
	get #ports() {
		return partsOf(this.#clusters.target).ports;
	}
	#spawn(signal, work) {
		const task = work().catch((error) => {
			if (!(signal.aborted && error instanceof MoldauError)) this.#bug ??= { error };
		}).finally(() => this.#tasks.delete(task));
		this.#tasks.add(task);
	}
	#every(task, intervalMs, work) {
		const { timers } = this.#ports;
		this.#spawn(this.#ending, async () => {
			for (;;) {
				this.#found(task, await this.#attempt(task, work));
				await delay(timers, intervalMs, this.#ending);
			}
		});
	}
	async #attempt(task, work) {
		try {
			return await work();
		} catch (error) {
			return [{
				topic: "",
				message: `${task}: ${failureOf(error, this.#ending).message}`
			}];
		}
	}
	#found(task, problems) {
		const known = new Set(this.#problems.get(task)?.map(({ topic, message }) => `${topic} ${message}`));
		for (const { topic, message } of problems) if (!known.has(`${topic} ${message}`)) this.#ports.logger.warn("the mirror has a problem", {
			topic,
			problem: message
		});
		this.#problems.set(task, problems);
	}
	#mayChange = async () => {
		await this.#state.store.refresh(this.#call);
		return this.#state.store.find(this.#link.name)?.state === "active";
	};
	async #syncTopics() {
		const [clusters, link, call] = [
			this.#clusters,
			this.#link,
			this.#call
		];
		const existing = await this.#list();
		if (link.state !== "active") return [];
		const plan = await compareTopics(clusters, link, existing, call);
		this.#blocked = new Set(plan.blocked.filter(({ why }) => why !== "too-many").map(({ topic }) => topic));
		const isDue = changesTopics(plan) && await this.#mayChange();
		const failures = isDue ? await applyTopicPlan(clusters.target, plan, call) : [];
		if (isDue) await this.#list();
		else this.#startAndStop();
		const ofAcls = await this.#attempt("ACLs", async () => {
			await syncAcls(clusters, {
				link,
				store: this.#state.store,
				mayChange: this.#mayChange
			}, call);
			return [];
		});
		return [
			...plan.blocked,
			...plan.problems,
			...failures,
			...ofAcls
		];
	}
	#syncGroups() {
		const copies = [...this.#copies.values()].filter((copy) => copy.unnoted === void 0).map(({ topic }) => topic);
		return syncGroups(this.#clusters, {
			link: this.#link,
			copies,
			mayChange: this.#mayChange
		}, this.#call);
	}
	async #list() {
		for (const copy of this.#copies.values()) await this.#noteError(copy);
		const existing = await targetTopics(this.#clusters.target, this.#link, this.#call);
		const topics = new Map(existing.filter((topic) => isCopy(topic, this.#link)).map((topic) => [topic.name, topic]));
		for (const [name, copy] of this.#copies) {
			if (topics.get(name)?.topicId === copy.topic.topicId) continue;
			this.#stop(copy);
			this.#copies.delete(name);
		}
		const reported = this.#reported();
		for (const topic of topics.values()) {
			const copy = this.#copies.get(topic.name) ?? {
				topic,
				lags: [],
				copying: void 0,
				unnoted: void 0
			};
			copy.topic = topic;
			if (configOf(topic, "mirror.error") !== "") copy.unnoted = void 0;
			this.#copies.set(topic.name, copy);
			for (let partition = copy.lags.length; partition < topic.partitionCount; partition++) copy.lags.push(new PartitionLag(reported.get(topic.topicId)?.[partition], this.#ports.clock.wallMs()));
		}
		this.#partitionCount = [...topics.values()].reduce((sum, { partitionCount }) => sum + partitionCount, 0);
		this.#startAndStop();
		if (!this.#isListed) {
			this.#isListed = true;
			this.#every("lag", REPORT_EVERY_MS, () => this.#report());
			if (this.#link.state === "active") this.#every("groups", GROUPS_EVERY_MS, () => this.#syncGroups());
		}
		return existing;
	}
	#reported() {
		const topics = this.#state.store.progress(this.#link.name)?.topics ?? [];
		return new Map(topics.map(({ topicId, partitions }) => [topicId, partitions]));
	}
	#startAndStop() {
		for (const copy of this.#copies.values()) {
			if (this.#link.state !== "active" || this.#isHalted(copy)) {
				this.#stop(copy);
				continue;
			}
			copy.copying ??= {
				ending: new Ending(this.#ending),
				copiers: []
			};
			const { ending, copiers } = copy.copying;
			for (const at of partitionsOf(copy.topic).slice(copiers.length)) copiers.push(this.#start(copy, at, ending));
		}
	}
	#isHalted(copy) {
		return errorOf(copy) !== "" || this.#blocked.has(copy.topic.name);
	}
	#start(copy, at, ending) {
		const copier = new PartitionCopier(this.#context, at, inSource(copy.topic).topicId, ending);
		this.#spawn(ending, async () => {
			const reason = await copier.run();
			this.#ports.logger.error("a topic is no longer copied", {
				topic: at.topic,
				reason
			});
			copy.unnoted = reason.slice(0, MESSAGE_LENGTH_MAX);
			this.#stop(copy);
		});
		return copier;
	}
	#stop(copy) {
		copy.copying?.ending.end(new MoldauError("CLOSED", "the topic is no longer copied"));
		copy.copying = void 0;
	}
	async #noteError({ topic, unnoted }) {
		if (unnoted === void 0 || !await this.#mayChange()) return;
		try {
			await setConfigs(this.#clusters.target, [topic], () => ({ "mirror.error": unnoted }), this.#call);
		} catch (error) {
			if (!hasCode(error, "UNKNOWN_TOPIC_OR_PARTITION")) throw error;
		}
	}
	#creditBytes() {
		const { min, max } = PARTITION_CREDIT_BYTES;
		const bytes = Math.min(CREDIT_BYTES, this.#link.bytesPerSecondMax || Infinity) / this.#partitionCount;
		return Math.floor(Math.min(Math.max(bytes, min), max));
	}
	async #report() {
		const { source, target } = this.#clusters;
		const call = {
			...this.#call,
			timeoutMs: ENDS_MS
		};
		const copies = [...this.#copies.values()];
		const askedMs = this.#ports.clock.wallMs();
		const originals = copies.filter((copy) => !this.#isHalted(copy)).map(({ topic }) => inSource(topic));
		const ofSource = await endOffsets(source, originals, call);
		const ofTarget = await endOffsets(target, copies.map(({ topic }) => topic), call);
		const reported = this.#reported();
		for (const { topic, lags } of copies) for (const [partition, lag] of lags.entries()) {
			const key = partitionKey({
				topic: topic.name,
				partition
			});
			lag.observe(askedMs, {
				sourceEnd: ofSource.ends.get(key),
				copyEnd: ofTarget.ends.get(key)
			});
			const other = reported.get(topic.topicId)?.[partition];
			if (other !== void 0) lag.merge(other);
		}
		const silence = ofSource.ends.size === 0 ? ofSource.failure : void 0;
		this.#found("source", silence ? [{
			topic: "",
			message: `the source does not answer: ${silence.message}`
		}] : []);
		this.#found("copies", copies.flatMap(problemsOf));
		const problems = [...this.#problems].flatMap(([task, found]) => task === "lag" ? [] : found);
		this.#state.progress = {
			reportedMs: this.#ports.clock.wallMs(),
			topics: copies.map(({ topic: { name, topicId }, lags }) => ({
				topic: name,
				topicId,
				partitions: lags.map(({ progress }) => progress)
			})),
			problems: problems.slice(0, PROBLEMS_MAX).map(({ topic, message }) => ({
				topic,
				message: message.slice(0, MESSAGE_LENGTH_MAX)
			}))
		};
		await this.#state.store.putProgress(this.#link.name, this.#state.progress, this.#call);
		return [];
	}
};
function errorOf({ topic, unnoted }) {
	return unnoted ?? configOf(topic, "mirror.error");
}
function problemsOf(copy) {
	const error = errorOf(copy);
	const message = error === "" ? copy.copying?.copiers.map(({ problem }) => problem).find((problem) => problem !== void 0) : `${error}; delete the copy to mirror the topic again, or keep it with a forced failover`;
	return message === void 0 ? [] : [{
		topic: copy.topic.name,
		message
	}];
}
// packages/services/mirror/src/copy/copier.ts
const WATCH_EVERY_MS = 500;
const CALL_MS = 1e4;
const STATES = [
	"active",
	"paused",
	"failing-over",
	"failed-over"
];
var Copier = class {
	#clusters;
	#name;
	#state;
	#link;
	#unreadable = "the link is not read yet";
	constructor(clusters, name) {
		this.#clusters = clusters;
		this.#name = name;
		this.#state = {
			store: new LinkStore(clusters.target),
			copiedBytes: 0,
			progress: void 0
		};
	}
	get unreadable() {
		return this.#unreadable;
	}
	async run(signal) {
		const { timers, logger } = partsOf(this.#clusters.target).ports;
		let run;
		try {
			for (;;) {
				run?.throwIfBroken();
				const link = await this.#read(signal);
				if (link === "deleted") return logger.info("the mirror does not exist", { mirror: this.#name });
				if (link !== void 0 && !isSame(link, this.#link)) {
					await run?.close();
					this.#link = link;
					logger.info("the mirror has a new state", {
						mirror: link.name,
						state: link.state
					});
					const isWorking = link.state === "active" || link.state === "paused";
					run = isWorking ? new LinkRun(this.#clusters, link, this.#state, signal) : void 0;
					if (!isWorking) this.#state.progress = void 0;
				}
				await delay(timers, WATCH_EVERY_MS, signal);
			}
		} catch (error) {
			if (!(signal.aborted && error instanceof MoldauError)) throw error;
		} finally {
			await run?.close();
			await this.#state.store.close();
		}
	}
	*samples() {
		const mirror = this.#name;
		const { copiedBytes, progress } = this.#state;
		const nowMs = partsOf(this.#clusters.target).ports.clock.wallMs();
		for (const state of STATES) yield gauge("moldau_mirror_state", "1 for the state of the mirror.", Number(this.#link?.state === state), {
			mirror,
			state
		});
		yield counter("moldau_mirror_copied_bytes_total", "Bytes of batches that this copier has appended.", copiedBytes, { mirror });
		const problemCount = (progress?.problems.length ?? 0) + Number(this.#unreadable !== void 0);
		yield gauge("moldau_mirror_problems", "Problems that moldau mirror status shows.", problemCount, { mirror });
		for (const { topic, partitions } of progress?.topics ?? []) for (const [partition, each] of partitions.entries()) {
			const labels = {
				mirror,
				topic,
				partition: String(partition)
			};
			yield gauge("moldau_mirror_lag_records", "Offsets of the source that the copy lacks.", lagRecords(each), labels);
			yield gauge("moldau_mirror_lag_seconds", "Time since the copy last had all records of the source.", lagSeconds(each, nowMs), labels);
			yield counter("moldau_mirror_skipped_records_total", "Offsets that the source deleted before they were copied.", each.skippedOffsets, labels);
		}
	}
	async #read(signal) {
		const { store } = this.#state;
		try {
			await store.refresh({
				timeoutMs: CALL_MS,
				signal
			});
			const link = store.find(this.#name);
			this.#unreadable = void 0;
			return link ?? "deleted";
		} catch (error) {
			const { message } = failureOf(error, signal);
			if (message !== this.#unreadable) partsOf(this.#clusters.target).ports.logger.warn("the mirror cannot be read", { reason: message });
			this.#unreadable = message;
			return;
		}
	}
};
function isSame(link, other) {
	return other !== void 0 && bytesEqual(MirrorLink.encode(link), MirrorLink.encode(other));
}
// packages/tools/cli/src/commands/mirror/renewal.ts
const READ_EVERY_MS = 2e3;
async function certificateFiles(logins, { env, directory }) {
	const files = [];
	for (const login of logins) {
		const profile = login.profile ? await new ProfileStore(env).read(login.profile) : void 0;
		const config = login.commandConfig ?? profile?.commandConfig;
		if (config !== void 0) files.push(...await commandConfigFiles(config, directory));
		files.push(profile?.ca, profile?.cert, profile?.key);
	}
	return files.filter((file) => file !== void 0);
}
async function watchRenewal(files, logger, everyMs = READ_EVERY_MS) {
	const ended = new AbortController();
	const first = await Promise.all(files.map(digestOf));
	let last = first;
	const check = async () => {
		const now = await Promise.all(files.map(digestOf));
		if (ended.signal.aborted) return;
		const isSettled = now.every((digest, index) => digest === last[index]);
		const file = files.find((_, index) => now[index] !== void 0 && now[index] !== first[index]);
		last = now;
		if (!isSettled || file === void 0) return void timer.refresh();
		logger.info("a certificate file has changed: the copier ends, so that its next start reads it", { file });
		ended.abort();
	};
	const timer = setTimeout(() => void check(), everyMs);
	return {
		signal: ended.signal,
		[Symbol.dispose]: () => {
			clearTimeout(timer);
			ended.abort();
		}
	};
}
async function digestOf(file) {
	try {
		return createHash("sha256").update(await readSmallFile(file)).digest("hex");
	} catch (error) {
		if (error instanceof CliError) return void 0;
		throw error;
	}
}
// packages/tools/cli/src/commands/mirror/run.ts
const CONNECTIONS_MAX = 64;
const REQUEST_TIMEOUT_MS = 5e3;
const PORT_MAX = 65535;
const HEADERS = {
	"content-type": "text/plain; version=0.0.4; charset=utf-8",
	"cache-control": "no-store"
};
async function runMirror(context, name, options) {
	try {
		var _usingCtx$1 = _usingCtx();
		if (context.options.dryRun === true) throw usageError("a copier has no dry run", "leave out --dry-run");
		await checkTarget(context);
		const { bootstrap, security, profile } = await context.target();
		const logger = pinoLogger({ level: context.options.verbose > 0 ? "debug" : "info" });
		const target = _usingCtx$1.a(await context.io.createClient({
			bootstrap,
			...security,
			clientId: "moldau-mirror",
			logger
		}));
		const { client, named } = await openSource(context, options, await readLink(target, name, context.call));
		const source = _usingCtx$1.a(client);
		const logins = [{
			commandConfig: context.options.commandConfig,
			profile
		}, {
			commandConfig: options.sourceConfig,
			profile: named.sourceProfile
		}];
		const renewal = _usingCtx$1.u(options.exitOnRenewal ? await watchRenewal(await certificateFiles(logins, context.io), logger) : void 0);
		const copier = new Copier({
			source,
			target
		}, name);
		const server = options.adminListener === void 0 ? void 0 : await serve(options.adminListener, copier, logger);
		try {
			await copier.run(AbortSignal.any([context.io.interrupted(), ...renewal ? [renewal.signal] : []]));
		} finally {
			server?.close();
			server?.closeAllConnections();
		}
		await context.showNothing("MirrorRun");
		return EXIT.done;
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function serve(listener, copier, logger) {
	const address = /^(\[[^\]]+\]|[^:]+):\d{1,5}$/.test(listener) ? parseAddress(listener) : void 0;
	if (address === void 0 || address.port > PORT_MAX) throw usageError(`${JSON.stringify(listener)} is not an address`, "write HOST:PORT");
	const server = createServer({
		requestTimeout: REQUEST_TIMEOUT_MS,
		headersTimeout: REQUEST_TIMEOUT_MS
	}, ({ url = "" }, response) => {
		route(url.split("?", 1)[0], copier).then(([status, body]) => response.writeHead(status, HEADERS).end(body), (error) => {
			logger.error("metrics cannot be served", { err: error });
			response.writeHead(500, HEADERS).end();
		});
	});
	server.maxConnections = CONNECTIONS_MAX;
	await once(server.listen(address), "listening");
	const { port } = server.address();
	logger.info("admin port is open", { address: formatAddress({
		host: address.host,
		port
	}) });
	return server;
}
async function route(path, copier) {
	if (path === "/livez") return [200, "live\n"];
	if (path === "/readyz") return copier.unreadable === void 0 ? [200, "ready\n"] : [503, "not ready\n"];
	if (path === "/metrics") return [200, await expose([copier])];
	return [404, "not found; available are /livez, /readyz and /metrics\n"];
}
export { runMirror };
