import { EXIT, usageError } from "./cli.js";
import { MalformedBytesError, RpcError, WrappingNumbers, concatBytes, deferred, getOrCreate, present, utf8Decode } from "./base.js";
import { ApiService, Coordinator, Ending, MirrorApiService, MirrorLink, MirrorProgress, MirroredAcls, MoldauError, abortable, askLeaders, batchEndOffset, bytes, delay, errorFromCall, errorFromWire, fetchCommitted, listOffsets$1 as listOffsets, partitionKey, partsOf, readBatchRecords, splitBatches, string } from "./core.js";
import { aclKey, configDefinition, configProblem, keptValue, topicNameProblem } from "./replicas.js";
import { _usingCtx } from "./usingCtx.js";
import { addressList, findTarget } from "./cli-commands.js";
// packages/services/mirror/src/cluster/call.ts
function hasCode(error, code) {
	return error instanceof MoldauError && error.code === code;
}
function failureOf(error, signal) {
	if (error instanceof MoldauError && signal?.aborted !== true) return error;
	throw error;
}
async function withDeadline(client, { timeoutMs, signal }, work) {
	const ending = new Ending(signal);
	const late = () => ending.end(new MoldauError("TIMED_OUT", `the cluster did not answer within ${timeoutMs} ms`));
	const timer = partsOf(client).ports.timers.after(timeoutMs, late);
	try {
		return await abortable(work(ending), ending);
	} finally {
		timer.cancel();
		ending.unlink();
	}
}
const CONCURRENT_MAX = 32;
async function mapConcurrently(items, work) {
	const results = [];
	const waiting = [...items.entries()].reverse();
	const failures = [];
	const workOn = async () => {
		for (let next = waiting.pop(); next !== void 0 && failures.length === 0; next = waiting.pop()) try {
			results[next[0]] = await work(next[1]);
		} catch (error) {
			failures.push(error);
		}
	};
	await Promise.all(Array.from({ length: Math.min(CONCURRENT_MAX, items.length) }, workOn));
	if (failures.length > 0) throw failures[0];
	return results;
}
// packages/services/mirror/src/cluster/batch-reader.ts
const TAKE_BYTES_MAX = 4194304;
const NOTHING = {
	subscribe: [],
	unsubscribe: [],
	credit: []
};
var BatchReader = class {
	#parts;
	#lines = /* @__PURE__ */ new Map();
	#unwatch;
	#numbers = new WrappingNumbers();
	constructor(parts) {
		this.#parts = parts;
		this.#unwatch = parts.metadata.onChange(() => this.#endOutdated());
	}
	subscribe(wanted) {
		const { topic, topicId, partition, offset, creditBytes } = wanted;
		const leader = this.#parts.metadata.leader(topic, partition);
		if (leader === void 0) throw new MoldauError("LEADER_NOT_AVAILABLE", `${topic}/${partition} has no leader`);
		const { address, leaderEpoch } = leader;
		const line = this.#lines.get(address) ?? this.#open(address);
		const number = this.#numbers.next(line.subscriptions);
		const subscription = new Subscription({
			topic,
			partition,
			leaderEpoch
		}, {
			credit: (bytes) => {
				if (line.subscriptions.has(number)) line.stream.send({
					...NOTHING,
					credit: [{
						subscription: number,
						creditBytes: bytes
					}]
				});
			},
			close: () => this.#unsubscribe(line, number)
		});
		line.subscriptions.set(number, subscription);
		const position = {
			topicId,
			partition,
			offset,
			leaderEpoch,
			lastFetchedEpoch: -1
		};
		line.stream.send({
			...NOTHING,
			subscribe: [{
				subscription: number,
				...position,
				creditBytes,
				readCommitted: false,
				rack: ""
			}]
		});
		return subscription;
	}
	close() {
		this.#unwatch();
		for (const subscription of this.#all()) subscription.fail(new MoldauError("CLOSED", "the reader is closed"));
	}
	#open(address) {
		const subscriptions = /* @__PURE__ */ new Map();
		const line = {
			address,
			stream: this.#parts.connections.channel(address).open(ApiService.fetch, {
				onMessage: ({ pushes }) => {
					for (const push of pushes) subscriptions.get(push.subscription)?.receive(push);
				},
				onReady: () => void 0,
				onClose: (reason) => {
					if (this.#lines.get(address) === line) this.#lines.delete(address);
					const lost = [...subscriptions.values()];
					subscriptions.clear();
					for (const subscription of lost) subscription.fail(errorFromCall(new RpcError(reason)));
				}
			}),
			subscriptions
		};
		this.#lines.set(address, line);
		return line;
	}
	#unsubscribe({ address, stream, subscriptions }, number) {
		if (!subscriptions.delete(number)) return;
		if (subscriptions.size > 0) {
			stream.send({
				...NOTHING,
				unsubscribe: [number]
			});
			return;
		}
		this.#lines.delete(address);
		stream.close();
	}
	#endOutdated() {
		for (const subscription of this.#all()) {
			const { topic, partition, leaderEpoch } = subscription.of;
			if (this.#parts.metadata.leader(topic, partition)?.leaderEpoch !== leaderEpoch) subscription.fail(new MoldauError("FENCED_LEADER_EPOCH", `${topic}/${partition} has another leader`));
		}
	}
	#all() {
		return [...this.#lines.values()].flatMap(({ subscriptions }) => [...subscriptions.values()]);
	}
};
var Subscription = class {
	of;
	#owner;
	#received = [];
	#logStartOffset = 0;
	#isStartNew = false;
	#failure;
	#arrival;
	constructor(of, owner) {
		this.of = of;
		this.#owner = owner;
	}
	async take(signal) {
		while (this.#received.length === 0 && !this.#isStartNew) {
			if (this.#failure !== void 0) throw this.#failure.error;
			this.#arrival = deferred();
			await abortable(this.#arrival.promise, signal);
		}
		this.#isStartNew = false;
		let bytes = 0;
		const firstLeft = this.#received.findIndex(({ length }, index) => {
			bytes += length;
			return index > 0 && bytes > TAKE_BYTES_MAX;
		});
		const taken = this.#received.splice(0, firstLeft < 0 ? Infinity : firstLeft);
		return {
			records: taken.length === 1 && taken[0] !== void 0 ? taken[0] : concatBytes(taken),
			logStartOffset: this.#logStartOffset
		};
	}
	done(bytes) {
		if (bytes > 0) this.#owner.credit(bytes);
	}
	close() {
		this.#owner.close();
	}
	receive({ errorCode, message, diverging, records, logStartOffset }) {
		if (errorCode !== 0) this.fail(errorFromWire(errorCode, message));
		else if (diverging !== void 0) this.fail(new MoldauError("LOG_TRUNCATED", "the log was truncated"));
		else {
			if (records.length > 0) this.#received.push(records);
			this.#isStartNew ||= logStartOffset > this.#logStartOffset;
			this.#logStartOffset = Math.max(this.#logStartOffset, logStartOffset);
			this.#arrival?.resolve();
		}
	}
	fail(error) {
		this.#failure ??= { error };
		this.close();
		this.#arrival?.resolve();
	}
};
// packages/services/mirror/src/link/link-store.ts
const TOPIC = "__mirrors";
const AT = {
	topic: TOPIC,
	partition: 0
};
const KINDS = [
	"progress",
	"acls",
	"link"
];
const READ_BYTES = 1048576;
const TOPIC_CONFIGS = {
	"cleanup.policy": "compact",
	"compression.type": "uncompressed",
	"segment.bytes": String(1048576),
	"max.message.bytes": String(8388608)
};
var LinkStore = class LinkStore {
	#client;
	#values = /* @__PURE__ */ new Map();
	#read = {
		topicId: "",
		endOffset: 0
	};
	#refreshed = Promise.resolve();
	#producer;
	constructor(client) {
		this.#client = client;
	}
	static async open(client, call) {
		const store = new LinkStore(client);
		await store.refresh(call);
		return store;
	}
	refresh(call) {
		const read = () => withDeadline(this.#client, call, (signal) => this.#readOn(call, signal));
		const refreshed = this.#refreshed.then(read);
		this.#refreshed = Promise.allSettled([refreshed]);
		return refreshed;
	}
	names() {
		return [...this.#values.keys()].flatMap((key) => key.startsWith("link/") ? key.slice(5) : []).sort();
	}
	find(name) {
		return this.#decoded(`link/${name}`, MirrorLink);
	}
	link(name) {
		const link = this.find(name);
		if (link !== void 0) return link;
		const message = `this cluster has no mirror ${name}: a mirror belongs to the cluster that has the copies`;
		throw new MoldauError("RESOURCE_NOT_FOUND", message);
	}
	progress(name) {
		return this.#decoded(`progress/${name}`, MirrorProgress);
	}
	acls(name) {
		return this.#decoded(`acls/${name}`, MirroredAcls)?.acls ?? [];
	}
	async create(call) {
		try {
			await this.#client.admin().createTopics([{
				name: TOPIC,
				partitions: 1,
				configs: TOPIC_CONFIGS
			}], call);
		} catch (error) {
			if (!hasCode(error, "TOPIC_ALREADY_EXISTS")) throw error;
		}
	}
	putLink(link, call) {
		return this.#put(`link/${link.name}`, MirrorLink.encode(link), call);
	}
	putProgress(name, progress, call) {
		return this.#put(`progress/${name}`, MirrorProgress.encode(progress), call);
	}
	putAcls(name, acls, call) {
		return this.#put(`acls/${name}`, MirroredAcls.encode({ acls }), call);
	}
	async remove(name, call) {
		for (const kind of KINDS) await this.#put(`${kind}/${name}`, null, call);
	}
	async close() {
		await this.#producer?.close({ drain: false });
	}
	async [Symbol.asyncDispose]() {
		await this.close();
	}
	async #put(key, value, call) {
		this.#producer ??= producerOf(this.#client);
		const producer = this.#producer;
		try {
			await withDeadline(this.#client, call, () => producer.send(TOPIC, {
				key,
				value,
				partition: 0
			}));
		} catch (error) {
			if (this.#producer === producer) this.#producer = void 0;
			await producer.close({ drain: false });
			throw error;
		}
	}
	async #readOn({ timeoutMs }, signal) {
		const parts = partsOf(this.#client);
		const reader = new BatchReader(parts);
		try {
			const queries = [-2, -1].map((timestamp) => ({
				...AT,
				timestamp
			}));
			const [start = 0, end = 0] = (await listOffsets(parts, queries, {
				timeoutMs,
				signal
			})).map(({ offset }) => offset);
			const topicId = parts.metadata.topic(TOPIC)?.topicId ?? "";
			if (topicId !== this.#read.topicId) this.#startOver(topicId);
			const offset = Math.max(start, this.#read.endOffset);
			if (offset >= end) return;
			const subscription = reader.subscribe({
				...AT,
				topicId,
				offset,
				creditBytes: READ_BYTES
			});
			while (this.#read.endOffset < end) {
				const { records } = await subscription.take(signal);
				this.#apply(records);
				subscription.done(records.length);
			}
		} catch (error) {
			if (!hasCode(error, "UNKNOWN_TOPIC_OR_PARTITION")) throw unreadable(TOPIC, error);
			this.#startOver("");
		} finally {
			reader.close();
		}
	}
	#startOver(topicId) {
		this.#values.clear();
		this.#read = {
			topicId,
			endOffset: 0
		};
	}
	#apply(records) {
		for (const { header, position } of splitBatches(records)) {
			for (const { key, value } of readBatchRecords(records, header, position)) {
				if (key === null) continue;
				if (value === null) this.#values.delete(utf8Decode(key));
				else this.#values.set(utf8Decode(key), Uint8Array.from(value));
			}
			this.#read.endOffset = batchEndOffset(header);
		}
	}
	#decoded(key, codec) {
		const value = this.#values.get(key);
		try {
			return value && codec.decode(value);
		} catch (error) {
			throw unreadable(`the record ${key} of ${TOPIC}`, error);
		}
	}
};
function producerOf(client) {
	return client.producer({
		key: string(),
		value: bytes()
	});
}
function unreadable(what, error) {
	if (!(error instanceof MalformedBytesError)) return error;
	return new MoldauError("INVALID_RECORD", `${what} cannot be read (${error.message}): only moldau mirror may write to it`);
}
// packages/services/mirror/src/link/name-patterns.ts
function matches(patterns, name) {
	return patterns.some((pattern) => pattern.endsWith("*") ? name.startsWith(pattern.slice(0, -1)) : name === pattern);
}
function selectsTopic(patterns, name) {
	return !name.startsWith("__") && matches(patterns, name);
}
function namesOf(pattern) {
	return pattern.endsWith("*") ? {
		name: pattern.slice(0, -1),
		isPrefix: true
	} : {
		name: pattern,
		isPrefix: false
	};
}
function commonNames(left, right) {
	if (includes(left, right)) return right;
	return includes(right, left) ? left : void 0;
}
function includes(wide, narrow) {
	return wide.isPrefix ? narrow.name.startsWith(wide.name) : !narrow.isPrefix && narrow.name === wide.name;
}
// packages/services/mirror/src/cluster/topics.ts
const TOPICS_PER_CALL = 100;
async function listTopics(client, call) {
	const { calls, metadata } = partsOf(client);
	const request = {
		topics: [],
		brokersOnly: false,
		minMetadataOffset: metadata.metadataOffset
	};
	const found = await calls.any((channel, limits) => channel.call(ApiService.metadata, request, limits), call);
	metadata.saw(found.metadataOffset);
	const topics = found.topics.filter(({ errorCode }) => errorCode === 0).map(({ name, topicId, partitions }) => ({
		name,
		topicId,
		partitionCount: partitions.length
	}));
	return {
		clusterId: found.clusterId,
		topics: topics.sort((left, right) => left.name < right.name ? -1 : 1)
	};
}
async function sourceTopics(source, link, call) {
	const { clusterId, topics } = await listTopics(source, call);
	if (clusterId === link.sourceClusterId) return topics.filter(({ name }) => selectsTopic(link.topics, name));
	const message = `the source of mirror ${link.name} is cluster ${link.sourceClusterId}, but ${clusterId} answered: check the addresses`;
	throw new MoldauError("INCONSISTENT_CLUSTER_ID", message);
}
async function targetTopics(target, link, call) {
	const { topics } = await listTopics(target, call);
	return await withConfigs(target, topics.filter(({ name }) => selectsTopic(link.topics, name)), call);
}
async function listCopies(target, link, call) {
	return (await targetTopics(target, link, call)).filter((topic) => isCopy(topic, link));
}
async function withConfigs(client, topics, call) {
	const configured = [];
	for (let at = 0; at < topics.length; at += TOPICS_PER_CALL) {
		const part = topics.slice(at, at + TOPICS_PER_CALL);
		const found = await client.admin().describeConfigs(part.map(({ name }) => ({
			type: "topic",
			name
		})), call);
		for (const [index, topic] of part.entries()) configured.push({
			...topic,
			configs: new Map(found[index]?.entries.map((entry) => [entry.name, entry]))
		});
	}
	return configured;
}
function configOf({ configs }, name) {
	return configs.get(name)?.value ?? "";
}
function isCopy(topic, { name }) {
	return configOf(topic, "mirror.link") === name && configOf(topic, "mirror.source.topic.id") !== "";
}
function inSource(copy) {
	return {
		name: copy.name,
		topicId: configOf(copy, "mirror.source.topic.id"),
		partitionCount: copy.partitionCount
	};
}
function partitionsOf({ name, topicId, partitionCount }) {
	return Array.from({ length: partitionCount }, (_, partition) => ({
		topic: name,
		topicId,
		partition
	}));
}
async function setConfigs(client, topics, valuesOf, call) {
	const changesOf = (topic) => Object.entries(valuesOf(topic)).map(([setting, value]) => ({
		type: "topic",
		name: topic.name,
		setting,
		value
	}));
	for (let at = 0; at < topics.length; at += TOPICS_PER_CALL) {
		const changes = topics.slice(at, at + TOPICS_PER_CALL).flatMap(changesOf);
		if (changes.length > 0) await client.admin().alterConfigs(changes, call);
	}
}
// packages/services/mirror/src/cluster/end-offsets.ts
async function endOffsets(client, topics, call, end = "replicated") {
	const { metadata, connections } = partsOf(client);
	const ends = /* @__PURE__ */ new Map();
	let failure;
	const ask = async (address, partitions) => {
		const request = {
			items: partitions.map(({ topicId, partition }) => ({
				topicId,
				partition,
				leaderEpoch: -1,
				timestamp: -1
			})),
			readCommitted: end === "stable"
		};
		const { results } = await connections.channel(address).call(ApiService.listOffsets, request, { timeoutMs: call.timeoutMs });
		for (const [index, at] of partitions.entries()) {
			const result = results[index];
			if (result?.errorCode === 0) ends.set(partitionKey(at), result.offset);
			else failure ??= errorFromWire(result?.errorCode ?? -1, result?.message ?? "");
		}
	};
	try {
		await withDeadline(client, call, async () => {
			await metadata.ask(topics.map(({ name }) => name));
			const byLeader = /* @__PURE__ */ new Map();
			for (const at of topics.filter((each) => metadata.topic(each.name)?.topicId === each.topicId).flatMap(partitionsOf)) {
				const address = metadata.leader(at.topic, at.partition)?.address;
				if (address !== void 0) getOrCreate(byLeader, address, () => []).push(at);
			}
			const outcomes = await Promise.allSettled([...byLeader].map(([address, partitions]) => ask(address, partitions)));
			for (const outcome of outcomes) if (outcome.status === "rejected") throw errorFromCall(outcome.reason);
		});
	} catch (error) {
		failure = failureOf(error, call.signal);
	}
	return {
		ends: new Map(ends),
		failure
	};
}
// packages/services/mirror/src/sync/acl-sync.ts
const ACLS_PER_CALL = 500;
async function syncAcls({ source, target }, { link, store, mayChange }, call) {
	if (!link.copiesAcls) return;
	const wanted = byKey((await aclsOf(source, call)).flatMap((acl) => mirroredAcls(acl, link)));
	if (wanted.size === 0 && store.acls(link.name).length === 0) return;
	const existing = byKey(await target.admin().describeAcls({}, call));
	if (!await mayChange()) return;
	const owned = new Map(store.acls(link.name).map((acl) => [aclKey(acl), acl]));
	const missing = [...wanted].filter(([key]) => !existing.has(key));
	const revoked = [...existing].filter(([key]) => owned.has(key) && !wanted.has(key));
	const noted = new Map([...owned, ...missing]);
	if (noted.size > owned.size) await store.putAcls(link.name, [...noted.values()], call);
	for (const acls of inParts(missing, "deny")) await target.admin().createAcls(acls, call);
	for (const acls of inParts(revoked, "allow")) await target.admin().deleteAcls(acls, call);
	const kept = [...noted].filter(([key]) => wanted.has(key)).map(([, acl]) => acl);
	if (kept.length < noted.size) await store.putAcls(link.name, kept, call);
}
function mirroredAcls(acl, link) {
	const { resourceType, resourceName, patternType } = acl;
	if (resourceType === "transactional-id") return [acl];
	const patterns = resourceType === "topic" ? link.topics : resourceType === "group" ? link.groups : [];
	const isAll = patternType === "literal" && resourceName === "*";
	const own = {
		name: isAll ? "" : resourceName,
		isPrefix: isAll || patternType === "prefixed"
	};
	return patterns.flatMap((pattern) => {
		const names = commonNames(own, namesOf(pattern));
		if (names === void 0) return [];
		if (names.name === "") return [acl];
		return [{
			...acl,
			resourceName: names.name,
			patternType: names.isPrefix ? "prefixed" : "literal"
		}];
	});
}
async function aclsOf(source, call) {
	try {
		return await source.admin().describeAcls({}, call);
	} catch (error) {
		if (hasCode(error, "SECURITY_DISABLED")) return [];
		throw error;
	}
}
function byKey(acls) {
	return new Map(acls.map((acl) => [aclKey(acl), acl]));
}
function* inParts(entries, first) {
	const acls = entries.map(([, acl]) => acl);
	acls.sort((left, right) => Number(right.permission === first) - Number(left.permission === first));
	for (let at = 0; at < acls.length; at += ACLS_PER_CALL) yield acls.slice(at, at + ACLS_PER_CALL);
}
// packages/services/mirror/src/sync/group-sync.ts
async function syncGroups({ source, target }, { link, copies, mayChange }, call) {
	if (link.groups.length === 0 || copies.length === 0) return [];
	const ids = new Set((await sourceTopics(source, link, call)).map(({ topicId }) => topicId));
	const sound = copies.filter((copy) => ids.has(inSource(copy).topicId) && configOf(copy, "mirror.error") === "");
	const groups = (await source.admin().listGroups(call)).filter(({ groupId, protocolType }) => ["", "consumer"].includes(protocolType) && matches(link.groups, groupId));
	if (groups.length === 0) return [];
	const { ends } = await endOffsets(target, sound, call);
	return (await mapConcurrently(groups, async ({ groupId }) => {
		try {
			const wanted = clamped(await committed(source, groupId, call), ends);
			const changed = wanted.length === 0 ? [] : differing(wanted, await committed(target, groupId, call));
			if (changed.length > 0 && await mayChange()) await target.admin().alterGroupOffsets(groupId, changed, call);
			return [];
		} catch (error) {
			const { code, message } = failureOf(error, call.signal);
			if (code === "NON_EMPTY_GROUP" || code === "GROUP_ID_NOT_FOUND") return [];
			return [{
				topic: "",
				message: `the offsets of group ${groupId} are not copied: ${message}`
			}];
		}
	})).flat();
}
function committed(client, groupId, call) {
	return fetchCommitted(new Coordinator(partsOf(client), groupId), void 0, call);
}
function clamped(offsets, ends) {
	return offsets.flatMap(({ topic, partition, offset, metadata }) => {
		const end = ends.get(partitionKey({
			topic,
			partition
		}));
		if (end === void 0 || offset === void 0) return [];
		return [{
			topic,
			partition,
			offset: offset < end ? offset : BigInt(end),
			metadata
		}];
	});
}
function differing(wanted, existing) {
	const known = new Map(existing.map((each) => [partitionKey(each), each]));
	return wanted.filter((each) => {
		const found = known.get(partitionKey(each));
		return found?.offset !== each.offset || found.metadata !== each.metadata;
	});
}
// packages/services/mirror/src/sync/topic-plan.ts
const PARTITIONS_MAX = 1e4;
const COPIED_DEFAULTS = /* @__PURE__ */ new Set([
	"cleanup.policy",
	"retention.ms",
	"retention.bytes",
	"delete.retention.ms",
	"min.compaction.lag.ms",
	"max.message.bytes",
	"message.timestamp.type"
]);
const OWN_CONFIGS = /^(min\.insync\..*|durability|batch\.validation\.enable|confluent\.(key|value)\..*|.*\.throttled\.replicas)$/;
function planTopics(link, topics) {
	const created = [];
	const grown = [];
	const configured = [];
	const blocked = [];
	const problems = [];
	const existing = new Map(topics.target.map((topic) => [topic.name, topic]));
	const copies = topics.target.filter((topic) => isCopy(topic, link));
	let room = PARTITIONS_MAX - copies.reduce((sum, { partitionCount }) => sum + partitionCount, 0);
	for (const original of topics.source) {
		const { name, topicId, partitionCount: partitions } = original;
		const copy = existing.get(name);
		const added = Math.max(partitions - (copy?.partitionCount ?? 0), 0);
		const why = obstacle(link, original, copy) ?? (added > Math.max(room, 0) ? "too-many" : void 0);
		if (why !== void 0) {
			blocked.push({
				topic: name,
				why,
				message: BLOCKED[why]
			});
			continue;
		}
		room -= added;
		const { values, refused } = copiedConfigs(original);
		problems.push(...refused.map((message) => ({
			topic: name,
			message
		})));
		if (copy === void 0) {
			created.push({
				name,
				partitions,
				configs: {
					...values,
					...copyConfigs(link.name, topicId)
				}
			});
			continue;
		}
		if (added > 0) grown.push({
			name,
			partitions
		});
		const changes = configChanges(copy, values);
		if (Object.keys(changes).length > 0) configured.push({
			...copy,
			values: changes
		});
	}
	const names = new Set(topics.source.map(({ name }) => name));
	for (const { name } of copies) if (!names.has(name)) blocked.push({
		topic: name,
		why: "deleted",
		message: BLOCKED.deleted
	});
	return {
		created,
		grown,
		configured,
		blocked,
		problems
	};
}
function copyConfigs(link, sourceTopicId) {
	return {
		"mirror.state": "mirroring",
		"mirror.link": link,
		"mirror.source.topic.id": sourceTopicId
	};
}
const BLOCKED = {
	taken: "this cluster has a topic of this name that is not a copy of this mirror; delete it, or mirror other topics",
	"too-many": `a mirror has at most ${PARTITIONS_MAX} partitions; use several mirrors`,
	deleted: "the source has deleted the topic, or hides it from this user; the copy is kept until you delete it",
	replaced: "the source has deleted the topic and created it again; delete the copy to mirror the new one"
};
function obstacle(link, original, copy) {
	if (copy === void 0) return void 0;
	if (!isCopy(copy, link)) return "taken";
	return inSource(copy).topicId === original.topicId ? void 0 : "replaced";
}
function isCopied(name) {
	const definition = configDefinition("topic", name);
	return definition !== void 0 && definition.fixed === void 0 && !definition.isManaged && !OWN_CONFIGS.test(name);
}
function copiedConfigs({ configs }) {
	const values = {};
	const refused = [];
	for (const { name, value, source } of configs.values()) {
		if (!isCopied(name) || source !== "topic" && !COPIED_DEFAULTS.has(name)) continue;
		const kept = keptValue("topic", name, value);
		const problem = configProblem("topic", name, kept);
		if (problem === void 0) values[name] = kept;
		else refused.push(`a config of the source is not copied: ${problem}`);
	}
	return {
		values,
		refused
	};
}
function configChanges(copy, values) {
	const changes = {};
	for (const { name, source } of copy.configs.values()) if (source === "topic" && isCopied(name) && values[name] === void 0) changes[name] = void 0;
	for (const [name, value] of Object.entries(values)) if (configOf(copy, name) !== value) changes[name] = value;
	return changes;
}
// packages/services/mirror/src/sync/topic-sync.ts
async function compareTopics({ source }, link, target, call) {
	return planTopics(link, {
		source: await withConfigs(source, await sourceTopics(source, link, call), call),
		target
	});
}
function changesTopics({ created, grown, configured }) {
	return created.length + grown.length + configured.length > 0;
}
async function applyTopicPlan(target, plan, call) {
	const admin = target.admin();
	return (await mapConcurrently([
		...plan.created.map((each) => [each.name, () => admin.createTopics([each], call)]),
		...plan.grown.map((each) => [each.name, () => admin.createPartitions([each], call)]),
		...plan.configured.map((each) => [each.name, () => setConfigs(target, [each], () => each.values, call)])
	], async ([topic, make]) => {
		try {
			await make();
			return [];
		} catch (error) {
			const { code, message } = failureOf(error, call.signal);
			return code === "TOPIC_ALREADY_EXISTS" ? [] : [{
				topic,
				message
			}];
		}
	})).flat();
}
// packages/services/mirror/src/cluster/mirror-calls.ts
const ATTEMPT_MS = 5e3;
const LOOK_AGAIN_MS = 20;
function describeMirrored(target, at, call) {
	return askLeader(target, MirrorApiService.describeMirrored, at, call);
}
function describeInState(target, at, state, call) {
	return withDeadline(target, call, async (signal) => {
		for (;;) {
			const result = await describeMirrored(target, at, {
				...call,
				signal
			});
			if (result.state === state) return result;
			await delay(partsOf(target).ports.timers, LOOK_AGAIN_MS, signal);
		}
	});
}
function appendMirrored(target, at, append, call) {
	return askLeader(target, MirrorApiService.appendMirrored, {
		...at,
		...append
	}, call);
}
function promoteMirrored(target, at, call) {
	return askLeader(target, MirrorApiService.promoteMirrored, at, call);
}
async function askLeader(target, method, request, call) {
	const results = await askLeaders(partsOf(target), [request], {
		...call,
		what: `answer for ${request.topic}/${request.partition}`,
		call: async (channel) => [await channel.call(method, request, { timeoutMs: ATTEMPT_MS })]
	});
	return present(results.get(request), "the result");
}
// packages/services/mirror/src/copy/partition-lag.ts
const MARKS_MAX = 64;
var PartitionLag = class {
	#progress;
	#marks = [];
	constructor(earlier, nowMs) {
		this.#progress = earlier ?? {
			sourceEnd: -1,
			copyEnd: -1,
			completeMs: nowMs,
			skippedOffsets: 0
		};
	}
	get progress() {
		return this.#progress;
	}
	observe(askedMs, { sourceEnd, copyEnd = this.#progress.copyEnd }) {
		if (sourceEnd !== void 0) {
			if (this.#marks.at(-1)?.end === sourceEnd) this.#marks.pop();
			if (this.#marks.length === MARKS_MAX) this.#marks = this.#marks.filter((_, index) => index % 2 === 0);
			this.#marks.push({
				end: sourceEnd,
				atMs: askedMs
			});
		}
		const completeMs = this.#marks.findLast((mark) => mark.end <= copyEnd)?.atMs ?? this.#progress.completeMs;
		this.#marks = this.#marks.filter((mark) => mark.end > copyEnd);
		this.#progress = {
			...this.#progress,
			sourceEnd: sourceEnd ?? this.#progress.sourceEnd,
			copyEnd,
			completeMs
		};
	}
	skipped(count) {
		this.#progress = {
			...this.#progress,
			skippedOffsets: this.#progress.skippedOffsets + count
		};
	}
	merge({ skippedOffsets }) {
		this.skipped(Math.max(skippedOffsets - this.#progress.skippedOffsets, 0));
	}
};
function lagRecords({ sourceEnd, copyEnd }) {
	return Math.max(sourceEnd - Math.max(copyEnd, 0), 0);
}
function lagSeconds({ completeMs }, nowMs) {
	return Math.max(Math.round(nowMs - completeMs), 0) / 1e3;
}
// packages/services/mirror/src/operations/status.ts
const REPORT_AGE_MS_MAX = 15e3;
async function describeLinks(target, name, call) {
	const store = await LinkStore.open(target, call);
	const nowMs = partsOf(target).ports.clock.wallMs();
	return (name === void 0 ? store.names() : [name]).map((each) => statusOf(store, each, nowMs));
}
function statusOf(store, name, nowMs) {
	const link = store.link(name);
	const progress = store.progress(name);
	const isWorking = link.state === "active" || link.state === "paused";
	const isCopierRunning = isWorking && progress !== void 0 && nowMs - progress.reportedMs <= REPORT_AGE_MS_MAX;
	const atMs = isWorking && !isCopierRunning ? nowMs : progress?.reportedMs ?? nowMs;
	return {
		link,
		isCopierRunning,
		partitions: (progress?.topics ?? []).flatMap(({ topic, partitions: all }) => all.map((each, partition) => ({
			topic,
			partition,
			sourceEndOffset: each.sourceEnd,
			endOffset: each.copyEnd,
			lagRecords: lagRecords(each),
			lagSeconds: lagSeconds(each, atMs),
			completeMs: each.completeMs,
			skippedRecords: each.skippedOffsets
		}))),
		problems: isCopierRunning ? progress?.problems ?? [] : idleProblems(link)
	};
}
function totalLag(partitions) {
	return {
		lagRecords: partitions.reduce((sum, each) => sum + each.lagRecords, 0),
		lagSeconds: partitions.reduce((most, each) => Math.max(most, each.lagSeconds), 0),
		skippedRecords: partitions.reduce((sum, each) => sum + each.skippedRecords, 0)
	};
}
function topicLags(partitions) {
	const topics = /* @__PURE__ */ new Map();
	for (const each of partitions) getOrCreate(topics, each.topic, () => []).push(each);
	return [...topics].map(([topic, own]) => ({
		topic,
		partitions: own.length,
		...totalLag(own)
	}));
}
function idleProblems({ name, state }) {
	if (state === "failed-over") return [];
	return [{
		topic: "",
		message: state === "failing-over" ? `the failover has not ended: if it was interrupted, run moldau mirror failover ${name} again` : `no copier is running: start moldau mirror run ${name}`
	}];
}
// packages/services/mirror/src/operations/links.ts
const NAME = /^[a-zA-Z0-9][a-zA-Z0-9-]{0,62}$/;
const PATTERNS_MAX = 1e3;
async function createLink(clusters, wanted, call) {
	try {
		var _usingCtx$1 = _usingCtx();
		const { target } = clusters;
		checkLink(wanted);
		const store = _usingCtx$1.a(await LinkStore.open(target, call));
		if (store.find(wanted.name) !== void 0) throw new MoldauError("DUPLICATE_RESOURCE", `mirror ${wanted.name} exists: delete it, or choose another name`);
		const link = MirrorLink.create({
			...wanted,
			state: "active",
			sourceClusterId: await checkClusters(clusters, call)
		});
		const plan = await compareTopics(clusters, link, await targetTopics(target, link, call), call);
		const [blocked] = plan.blocked;
		if (blocked !== void 0) throw new MoldauError("POLICY_VIOLATION", `topic ${blocked.topic}: ${blocked.message}`);
		if (call.validateOnly === true) return plan.created;
		await store.create(call);
		await store.putLink(link, call);
		const [failure] = await applyTopicPlan(target, plan, call);
		if (failure === void 0) return plan.created;
		const message = `mirror ${link.name} is created, but not the copy of ${failure.topic}; its copier will try again: ${failure.message}`;
		throw new MoldauError("INVALID_REQUEST", message);
	} catch (_) {
		_usingCtx$1.e = _;
	} finally {
		await _usingCtx$1.d();
	}
}
async function checkClusters({ source, target }, call) {
	const { clusterId } = await source.admin().describeCluster(call);
	if (clusterId === (await target.admin().describeCluster(call)).clusterId) throw new MoldauError("INVALID_ARGUMENT", "the source is this cluster itself: name another one");
	await target.admin().createTopics([{
		name: "__mirrors-probe",
		partitions: 1,
		configs: { "mirror.state": "mirroring" }
	}], {
		...call,
		validateOnly: true
	});
	return clusterId;
}
async function readLink(target, name, call) {
	return (await LinkStore.open(target, call)).link(name);
}
async function changeLink(target, name, change, call) {
	try {
		var _usingCtx3 = _usingCtx();
		const store = _usingCtx3.a(await LinkStore.open(target, call));
		const link = store.link(name);
		if (link.state !== "active" && link.state !== "paused") throw new MoldauError("POLICY_VIOLATION", `mirror ${name} is ${link.state}: it no longer copies. See moldau mirror failback`);
		if ("state" in change && change.state === "active") await setConfigs(target, (await listCopies(target, link, call)).filter((copy) => configOf(copy, "mirror.error") !== ""), () => ({ "mirror.error": void 0 }), call);
		await store.putLink({
			...link,
			...change
		}, call);
	} catch (_) {
		_usingCtx3.e = _;
	} finally {
		await _usingCtx3.d();
	}
}
async function deleteLink(target, name, call) {
	try {
		var _usingCtx4 = _usingCtx();
		const store = _usingCtx4.a(await LinkStore.open(target, call));
		const [copy] = await listCopies(target, store.link(name), call);
		if (copy !== void 0) {
			const message = `mirror ${name} still has read-only copies, such as ${copy.name}: fail it over, or pause it and delete them`;
			throw new MoldauError("POLICY_VIOLATION", message);
		}
		if (call.validateOnly !== true) await store.remove(name, call);
	} catch (_) {
		_usingCtx4.e = _;
	} finally {
		await _usingCtx4.d();
	}
}
function checkLink({ name, topics, groups }) {
	const invalid = (message) => new MoldauError("INVALID_ARGUMENT", message);
	if (!NAME.test(name)) throw invalid(`${JSON.stringify(name)} cannot name a mirror: use up to 63 letters, digits and "-"`);
	if (topics.length === 0) throw invalid("a mirror needs at least one topic or pattern");
	if (topics.length + groups.length > PATTERNS_MAX) throw invalid(`a mirror has at most ${PATTERNS_MAX} names and patterns`);
	for (const pattern of topics) {
		const names = namesOf(pattern);
		if (pattern !== "*" && topicNameProblem(names.name) !== void 0) throw invalid(`${JSON.stringify(pattern)} is neither a topic name nor a prefix followed by "*"`);
		if (names.name.startsWith("__")) throw invalid(`${pattern} cannot be mirrored: such topics belong to their cluster`);
	}
	if (groups.includes("")) throw invalid("a group name is empty");
}
// packages/tools/cli/src/commands/mirror/source.ts
const SCHEME = "kafka://";
async function openSource(context, options, link) {
	const { bootstrap, security, profile = "" } = await findSource(context, options, link);
	const other = bootstrap.find((address) => !address.startsWith(SCHEME));
	if (other !== void 0) throw usageError(`a source is read by the Kafka protocol, but ${other} is a gRPC address`, "name its Kafka listeners: kafka://HOST:PORT");
	return {
		client: await context.io.createClient({
			bootstrap,
			...security,
			clientId: "moldau-mirror",
			logger: await context.logger()
		}),
		named: {
			sourceAddresses: bootstrap,
			sourceProfile: profile
		}
	};
}
async function openTarget(context) {
	await checkTarget(context);
	return await context.client();
}
async function checkTarget(context) {
	if ((await context.target()).bootstrap.some((address) => address.startsWith(SCHEME))) throw usageError("the copies of a mirror are in a Moldau cluster, and are written by gRPC", "name its gRPC listeners, without kafka://");
}
async function findSource(context, options, link) {
	const { source, sourceConfig } = options;
	if (options.sourceProfile !== void 0 && sourceConfig !== void 0) throw usageError("--source-profile and --source-config exclude each other");
	const isNamed = (source ?? sourceConfig) !== void 0;
	const profile = options.sourceProfile ?? (isNamed ? void 0 : link?.sourceProfile || void 0);
	const addresses = source === void 0 ? void 0 : addressList(source).map((each) => each.includes("://") ? each : SCHEME + each);
	if (profile === void 0 && sourceConfig === void 0) {
		const bootstrap = addresses ?? link?.sourceAddresses;
		if (bootstrap === void 0) throw usageError("the source is missing", "add --source, --source-profile or --source-config");
		return {
			bootstrap,
			security: {}
		};
	}
	const wanted = {
		...addresses && { bootstrapServer: addresses.join() },
		...profile !== void 0 && { profile },
		...sourceConfig !== void 0 && { commandConfig: sourceConfig }
	};
	const io = {
		...context.io,
		env: {
			...context.io.env,
			MOLDAU_BOOTSTRAP_SERVER: void 0
		}
	};
	return await findTarget(wanted, io, (text) => context.note(text));
}
// packages/tools/cli/src/commands/mirror/status.ts
const LAG = [
	{
		header: "LAG",
		value: (each) => each.lagRecords,
		right: true
	},
	{
		header: "SECONDS",
		value: (each) => each.lagSeconds.toFixed(1),
		right: true
	},
	{
		header: "SKIPPED",
		value: (each) => each.skippedRecords,
		right: true
	}
];
const MIRRORS = [
	{
		header: "MIRROR",
		value: (each) => each.name
	},
	{
		header: "STATE",
		value: (each) => each.state
	},
	{
		header: "SOURCE",
		value: (each) => each.source.join()
	},
	{
		header: "TOPICS",
		value: (each) => each.topics.join()
	},
	{
		header: "THROTTLE",
		value: (each) => each.bytesPerSecondMax || "-",
		right: true
	},
	...LAG,
	{
		header: "PROBLEMS",
		value: (each) => each.problems,
		right: true
	}
];
const TOPICS = [
	{
		header: "TOPIC",
		value: (each) => each.topic
	},
	{
		header: "STATE",
		value: (each) => each.state
	},
	{
		header: "PARTITIONS",
		value: (each) => each.partitions,
		right: true
	},
	...LAG
];
const PARTITIONS = [
	{
		header: "TOPIC",
		value: (each) => each.topic
	},
	{
		header: "PARTITION",
		value: (each) => each.partition,
		right: true
	},
	{
		header: "SOURCE-END",
		value: (each) => each.sourceEndOffset < 0 ? "-" : each.sourceEndOffset,
		right: true
	},
	{
		header: "END",
		value: (each) => each.endOffset < 0 ? "-" : each.endOffset,
		right: true
	},
	...LAG
];
async function listMirrors(context, name) {
	const found = await describeLinks(await openTarget(context), name, context.call);
	return await context.show({
		kind: "MirrorList",
		items: found.map(mirrorRow),
		columns: MIRRORS
	});
}
async function mirrorStatus(context, name, options) {
	const found = await describeLinks(await openTarget(context), name, context.call);
	const errors = found.flatMap(({ problems }) => problems.map(({ topic, message }) => ({
		code: "FAILED",
		message: topic === "" ? message : `topic ${topic}: ${message}`,
		...topic !== "" && { name: topic }
	})));
	if (options.partitions === true) {
		const items = found.flatMap(({ partitions }) => partitions);
		await context.show({
			kind: "MirrorPartitionList",
			items,
			columns: PARTITIONS,
			errors
		});
	} else await context.show({
		kind: "MirrorTopicList",
		items: found.flatMap(topicRows),
		columns: TOPICS,
		errors
	});
	return errors.length === 0 ? EXIT.done : EXIT.no;
}
function mirrorRow({ link, isCopierRunning, partitions, problems }) {
	const { name, state, sourceAddresses: source, sourceClusterId, topics, groups, copiesAcls, bytesPerSecondMax } = link;
	return {
		name,
		state,
		source,
		sourceClusterId,
		topics,
		groups,
		copiesAcls,
		bytesPerSecondMax,
		isCopierRunning,
		...totalLag(partitions),
		problems: problems.length
	};
}
function topicRows({ link, partitions, problems }) {
	const troubled = new Set(problems.map(({ topic }) => topic));
	return topicLags(partitions).map(({ topic, ...lag }) => ({
		topic,
		state: troubled.has(topic) ? "problem" : link.state,
		...lag
	}));
}
export { BatchReader, LinkStore, PartitionLag, appendMirrored, applyTopicPlan, changeLink, changesTopics, checkClusters, checkTarget, compareTopics, configOf, copyConfigs, createLink, deleteLink, describeInState, describeLinks, describeMirrored, endOffsets, failureOf, hasCode, inSource, isCopy, lagRecords, lagSeconds, listCopies, listMirrors, listTopics, mapConcurrently, mirrorStatus, openSource, openTarget, partitionsOf, promoteMirrored, readLink, setConfigs, sourceTopics, statusOf, syncAcls, syncGroups, targetTopics, topicLags, totalLag, withConfigs, withDeadline };
