import { ByteReader, ByteWriter, DiskError, MalformedBytesError, NO_BUGS, RequestError, assert, byteLength, bytesEqual, canonicalIp, crc32c, getOrCreate, isIpAddress, isMissing, joinCrc32c, present, pureChecksum, randomFraction, randomInteger, randomUuid, release, topicPartitionKey, unreachable, utf8Decode, utf8Encode, uuidFromBytes, uuidToBytes, varlongSize, yieldToIo } from "./base.js";
import { DEFAULT_LEVELS, MetadataBatch, MetadataRecord, RESET_PRODUCER_ID, TIMESTAMP_END_MS, assignBatch, batchBytesAt, batchEndOffset, batchMagicAt, batchPlaceAt, batchesCrc32c, codecOf, compress, compressionCodec, decompressedRecords, emptiedBatch, inSteps, isAppendTime, isChecksumRight, isControl, isProducerReset, isTransactional, markerBatch, markerIn, parseBatchHeader, readBatchRecords, recordBatches, sequenceAfter, splitBatches, walkRecords, withRecords } from "./core.js";
const ALL_USERS = "User:*";
const CLUSTER_RESOURCE = "kafka-cluster";
function aclKey({ resourceType, patternType, resourceName, principal, host, operation, permission }) {
	return JSON.stringify([
		resourceType,
		patternType,
		resourceName,
		principal,
		host,
		operation,
		permission
	]);
}
function aclText({ resourceType, patternType, resourceName, principal, host, operation, permission }) {
	const resource = `${resourceType}${patternType === "prefixed" ? " prefix" : ""} ${JSON.stringify(resourceName)}`;
	return `${permission} ${principal} to ${operation === "all" ? "do everything" : operation} on ${resource} from ${host === "*" ? "any host" : host}`;
}
function isPrincipal(text) {
	return /^[^:]+:./s.test(text);
}
function aclProblem(acl) {
	const { resourceType, resourceName, patternType, principal, host, operation, permission } = acl;
	for (const [field, value] of Object.entries({
		"resource type": resourceType,
		operation,
		permission
	})) if (value === "unspecified" || value === "any") return `The ${field} of an ACL cannot be ${value}. Name one.`;
	if (patternType !== "literal" && patternType !== "prefixed") return `The pattern type of an ACL cannot be ${patternType}. Use literal or prefixed.`;
	for (const [field, text] of Object.entries({
		"resource name": resourceName,
		principal,
		host
	})) {
		if (text === "" || text.length > 512) return `The ${field} of an ACL has ${text.length} characters. Give 1 to 512.`;
		if (/\p{Cs}/u.test(text)) return `The ${field} of an ACL is not valid Unicode.`;
	}
	if (resourceType === "cluster" && resourceName !== "kafka-cluster") return `The name of the cluster resource must be ${CLUSTER_RESOURCE}.`;
	if (!isPrincipal(principal)) return `${JSON.stringify(principal)} is not a principal. Write it as User:name.`;
	if (host !== "*" && !isIpAddress(host)) return `The host ${JSON.stringify(host)} would match no client. Give an IP address, or * for all.`;
}
// packages/cluster/metadata/src/acls/acl-filter.ts
function selectAcls(acls, filter) {
	const { resourceType, resourceName, patternType, principal, operation, permission } = filter;
	if ([
		resourceType,
		patternType,
		operation,
		permission
	].includes("unspecified")) throw new RequestError("INVALID_REQUEST", "The filter has an unknown resource type, pattern type, operation or permission. Name one, or any.");
	const candidates = resourceType === "any" || resourceName === void 0 || principal === void 0 ? [...acls.values()] : acls.patternsOf(resourceType, resourceName).flatMap((pattern) => acls.entries(pattern, principal));
	return {
		selected: candidates.filter((acl) => selects(filter, acl)),
		visited: candidates.length
	};
}
function selects(filter, acl) {
	return (filter.resourceType === "any" || filter.resourceType === acl.resourceType) && (filter.principal === void 0 || filter.principal === acl.principal) && (filter.host === void 0 || filter.host === acl.host) && (filter.operation === "any" || filter.operation === acl.operation) && (filter.permission === "any" || filter.permission === acl.permission) && selectsPattern(filter, acl);
}
function selectsPattern({ patternType, resourceName: name }, acl) {
	if (patternType !== "any" && patternType !== "match" && patternType !== acl.patternType) return false;
	if (name === void 0 || name === acl.resourceName) return true;
	if (patternType !== "match") return false;
	return acl.patternType === "prefixed" ? name.startsWith(acl.resourceName) : acl.resourceName === "*";
}
// packages/cluster/metadata/src/image/sharded-map.ts
const SHARD_COUNT = 256;
var ShardedMap = class ShardedMap {
	size;
	#shards;
	constructor(shards, size) {
		this.#shards = shards;
		this.size = size;
	}
	static empty() {
		return new ShardedMap(new Array(SHARD_COUNT).fill(void 0), 0);
	}
	get(key) {
		return this.#shards[shardOf(key)]?.get(key);
	}
	has(key) {
		return this.#shards[shardOf(key)]?.has(key) ?? false;
	}
	*entries() {
		for (const shard of this.#shards) if (shard !== void 0) yield* shard;
	}
	*values() {
		for (const shard of this.#shards) if (shard !== void 0) yield* shard.values();
	}
	edit() {
		return new ShardedMapEdit(this, this.#shards, (shards, size) => new ShardedMap(shards, size));
	}
};
var ShardedMapEdit = class {
	#base;
	#make;
	#source;
	#copies = /* @__PURE__ */ new Map();
	#size;
	constructor(base, source, make) {
		this.#base = base;
		this.#source = source;
		this.#make = make;
		this.#size = base.size;
	}
	get shardCopies() {
		return this.#copies.size;
	}
	get(key) {
		const shard = shardOf(key);
		return (this.#copies.get(shard) ?? this.#source[shard])?.get(key);
	}
	set(key, value) {
		const shard = this.#copy(key);
		if (!shard.has(key)) this.#size++;
		shard.set(key, value);
	}
	delete(key) {
		if (this.get(key) === void 0) return;
		this.#copy(key).delete(key);
		this.#size--;
	}
	finish() {
		if (this.#copies.size === 0) return this.#base;
		const shards = [...this.#source];
		for (const [index, shard] of this.#copies) shards[index] = shard.size === 0 ? void 0 : shard;
		return this.#make(shards, this.#size);
	}
	#copy(key) {
		const index = shardOf(key);
		let shard = this.#copies.get(index);
		if (shard === void 0) {
			shard = new Map(this.#source[index]);
			this.#copies.set(index, shard);
		}
		return shard;
	}
};
function shardOf(key) {
	let hash = 2166136261;
	for (let index = 0; index < key.length; index++) hash = Math.imul(hash ^ key.charCodeAt(index), 16777619);
	return (hash >>> 16 ^ hash) & 255;
}
// packages/cluster/metadata/src/acls/acl-set.ts
var AclSet = class AclSet {
	static EMPTY = new AclSet({
		size: 0,
		entries: ShardedMap.empty(),
		patterns: ShardedMap.empty(),
		writers: ShardedMap.empty(),
		prefixLengths: /* @__PURE__ */ new Map()
	});
	size;
	#indexes;
	constructor(indexes) {
		this.size = indexes.size;
		this.#indexes = indexes;
	}
	has(acl) {
		return this.entries(acl, acl.principal).some((each) => isSameEntry(each, acl));
	}
	entries(pattern, principal) {
		return this.#indexes.entries.get(entriesKey(pattern, principal)) ?? [];
	}
	patternsOf(resourceType, name) {
		const candidates = [];
		if (name.length <= 512) candidates.push({
			resourceType,
			patternType: "literal",
			resourceName: name
		});
		for (const length of this.#indexes.prefixLengths.keys()) if (length <= name.length) candidates.push({
			resourceType,
			patternType: "prefixed",
			resourceName: name.slice(0, length)
		});
		if (name !== "*") candidates.push({
			resourceType,
			patternType: "literal",
			resourceName: "*"
		});
		return candidates.filter((pattern) => this.#indexes.patterns.has(patternKey(pattern)));
	}
	hasWriter(of) {
		return this.#indexes.writers.has(writerKey(of));
	}
	*values() {
		for (const entries of this.#indexes.entries.values()) yield* entries;
	}
	edit() {
		return new AclSetEdit(this.#indexes, (indexes) => new AclSet(indexes));
	}
};
var AclSetEdit = class {
	#make;
	#entries;
	#patterns;
	#writers;
	#prefixLengths;
	#size;
	constructor(base, make) {
		this.#make = make;
		this.#entries = base.entries.edit();
		this.#patterns = base.patterns.edit();
		this.#writers = base.writers.edit();
		this.#prefixLengths = new Map(base.prefixLengths);
		this.#size = base.size;
	}
	get size() {
		return this.#size;
	}
	has(acl) {
		return this.entriesLike(acl).some((each) => isSameEntry(each, acl));
	}
	entriesLike(acl) {
		return this.#entries.get(entriesKey(acl, acl.principal)) ?? [];
	}
	add(acl) {
		assert(!this.has(acl), "an ACL is added once");
		this.#change(acl, [...this.entriesLike(acl), acl], 1);
	}
	remove(acl) {
		assert(this.has(acl), "a removed ACL exists");
		const others = this.entriesLike(acl).filter((each) => !isSameEntry(each, acl));
		this.#change(acl, others, -1);
	}
	finish() {
		return this.#make({
			size: this.#size,
			entries: this.#entries.finish(),
			patterns: this.#patterns.finish(),
			writers: this.#writers.finish(),
			prefixLengths: this.#prefixLengths
		});
	}
	#change(acl, entries, step) {
		const { resourceType, resourceName, patternType, principal, operation, permission } = acl;
		if (entries.length === 0) this.#entries.delete(entriesKey(acl, principal));
		else this.#entries.set(entriesKey(acl, principal), entries);
		this.#size += step;
		count(this.#patterns, patternKey(acl), step);
		if (patternType === "prefixed") count(this.#prefixLengths, resourceName.length, step);
		if (resourceType === "topic" && permission === "allow" && (operation === "write" || operation === "all")) count(this.#writers, writerKey(acl), step);
	}
};
function count(counts, key, step) {
	const value = (counts.get(key) ?? 0) + step;
	if (value === 0) counts.delete(key);
	else counts.set(key, value);
}
function isSameEntry(one, other) {
	return one.host === other.host && one.operation === other.operation && one.permission === other.permission;
}
function patternKey({ resourceType, patternType, resourceName }) {
	return `${resourceType} ${patternType} ${resourceName}`;
}
function entriesKey(pattern, principal) {
	return `${principal.length} ${principal} ${patternKey(pattern)}`;
}
function writerKey({ principal, host }) {
	return `${canonicalIp(host)} ${principal}`;
}
// packages/cluster/metadata/src/acls/deciding-acl.ts
const IMPLIED = {
	read: "describe",
	write: "describe",
	delete: "describe",
	alter: "describe",
	"alter-configs": "describe-configs"
};
function decidingAcl(acls, question) {
	const patterns = acls.patternsOf(question.resourceType, question.resourceName);
	if (patterns.length === 0) return "no-acl-found";
	let allowing;
	for (const pattern of patterns) for (const acl of [...acls.entries(pattern, question.principal), ...acls.entries(pattern, ALL_USERS)]) {
		if (!applies(acl, question)) continue;
		if (acl.permission !== "allow") return acl;
		allowing ??= acl;
	}
	return allowing ?? "no-matching-acl";
}
function hasWriteAcl(acls, client) {
	return [client.principal, ALL_USERS].some((principal) => [client.host, "*"].some((host) => acls.hasWriter({
		principal,
		host
	})));
}
function applies({ host, operation, permission }, question) {
	if (host !== "*" && canonicalIp(host) !== question.host) return false;
	if (operation === "all" || operation === question.operation) return true;
	return permission === "allow" && IMPLIED[operation] === question.operation;
}
// packages/cluster/metadata/src/configs/config-definition.ts
const INT32_MAX = 2 ** 31 - 1;
const INT64_MAX$1 = "9223372036854775807";
function short(min, max) {
	return {
		kind: "integer",
		bits: 16,
		min,
		max
	};
}
function int(min, max = INT32_MAX) {
	return {
		kind: "integer",
		bits: 32,
		min,
		max
	};
}
function long(min, max = Number.MAX_SAFE_INTEGER) {
	return {
		kind: "integer",
		bits: 64,
		min,
		max
	};
}
function ofNode(name, type, defaultValue, doc) {
	return {
		name,
		defaultName: name,
		type,
		defaultValue,
		scopes: [],
		doc
	};
}
function ofListener(...definition) {
	return {
		...ofNode(...definition),
		perListener: true
	};
}
function isSecret(type) {
	return type.kind === "text" && type.secret === true;
}
// packages/cluster/metadata/src/configs/balance-configs.ts
const CORDONED_LOG_DIRS = "cordoned.log.dirs";
const REASSIGNMENT_RATE = "reassignment.throttled.rate";
const AUTO_REPLICA_REBALANCE = "auto.replica.rebalance.enable";
const BALANCE_CONFIGS_OF_LEVEL_8 = /* @__PURE__ */ new Set([
	CORDONED_LOG_DIRS,
	REASSIGNMENT_RATE,
	AUTO_REPLICA_REBALANCE
]);
const BALANCE_CONFIGS = [
	{
		name: "auto.leader.rebalance.enable",
		defaultName: "auto.leader.rebalance.enable",
		type: { kind: "boolean" },
		defaultValue: "true",
		scopes: ["cluster"],
		doc: "Whether the controller gives leadership back to preferred leaders that are in sync."
	},
	{
		name: "leader.imbalance.check.interval.seconds",
		defaultName: "leader.imbalance.check.interval.seconds",
		type: long(1, 2147483),
		defaultValue: "30",
		scopes: ["cluster"],
		doc: "Seconds between two checks of auto.leader.rebalance.enable."
	},
	{
		name: AUTO_REPLICA_REBALANCE,
		defaultName: AUTO_REPLICA_REBALANCE,
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: ["cluster"],
		doc: "Whether the controller evens out replicas and preferred leaders by itself, for example after a broker has joined."
	},
	{
		name: "auto.replica.rebalance.rate",
		defaultName: "auto.replica.rebalance.rate",
		type: long(1),
		defaultValue: String(33554432),
		scopes: ["cluster"],
		doc: `The ${REASSIGNMENT_RATE} of the moves that the controller starts by itself, in bytes per second.`
	},
	{
		name: "auto.replica.rebalance.max.partitions",
		defaultName: "auto.replica.rebalance.max.partitions",
		type: int(1, 1e3),
		defaultValue: "10",
		scopes: ["cluster"],
		doc: "Partitions that the controller moves at a time by itself."
	},
	{
		name: REASSIGNMENT_RATE,
		defaultName: REASSIGNMENT_RATE,
		type: long(1),
		defaultValue: INT64_MAX$1,
		scopes: ["cluster"],
		doc: "Bytes per second that each broker sends, and that it fetches, for the replicas that reassignments add. The controller removes a value set on the cluster after 10 s without a reassignment."
	},
	{
		name: CORDONED_LOG_DIRS,
		defaultName: CORDONED_LOG_DIRS,
		type: {
			kind: "list",
			values: ["*"]
		},
		defaultValue: "",
		scopes: ["broker"],
		doc: "\"*\": the broker gets no new replicas. Those that it has stay. Single directories cannot be cordoned."
	}
];
// packages/cluster/metadata/src/configs/broker-configs.ts
const MIB$3 = 1048576;
const LEADER_SELECTOR = "org.apache.kafka.common.replica.LeaderSelector";
const RACK_AWARE_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";
const SKIPPED_RECORDS = "coordinator.skipped.records";
const BROKER_CONFIGS = [
	{
		name: "replica.lag.time.max.ms",
		defaultName: "replica.lag.time.max.ms",
		type: long(100, 2 ** 31 - 1),
		defaultValue: "30000",
		scopes: ["broker", "cluster"],
		doc: "A follower that has not caught up with its leader for this many ms leaves the ISR."
	},
	{
		name: "replica.selector.class",
		defaultName: "replica.selector.class",
		type: {
			kind: "choice",
			values: [LEADER_SELECTOR, RACK_AWARE_SELECTOR]
		},
		defaultValue: LEADER_SELECTOR,
		scopes: ["broker", "cluster"],
		doc: `Replica from which consumers with a rack (client.rack) read. "${RACK_AWARE_SELECTOR}": an in-sync replica in the same rack, if there is one.`
	},
	{
		name: "leader.replication.throttled.rate",
		defaultName: "leader.replication.throttled.rate",
		type: long(0),
		defaultValue: INT64_MAX$1,
		scopes: ["broker", "cluster"],
		doc: "Bytes per second that a broker sends to followers that are not in sync, for all partitions in which leader.replication.throttled.replicas names it."
	},
	{
		name: "follower.replication.throttled.rate",
		defaultName: "follower.replication.throttled.rate",
		type: long(0),
		defaultValue: INT64_MAX$1,
		scopes: ["broker", "cluster"],
		doc: "Bytes per second that a broker fetches for its replicas that are not in sync, for all partitions in which follower.replication.throttled.replicas names it."
	},
	...BALANCE_CONFIGS,
	{
		name: "log.cleaner.io.max.bytes.per.second",
		defaultName: "log.cleaner.io.max.bytes.per.second",
		type: long(1),
		defaultValue: String(32 * MIB$3),
		scopes: ["broker", "cluster"],
		doc: "Bytes per second that a broker reads and writes to compact logs, in each data directory."
	},
	{
		name: "log.cleaner.dedupe.buffer.size",
		defaultName: "log.cleaner.dedupe.buffer.size",
		type: long(MIB$3),
		defaultValue: String(128 * MIB$3),
		scopes: ["broker", "cluster"],
		doc: "Maximum memory in bytes for the keys of the logs that a broker compacts, shared by its data directories. A key takes 32 bytes. A log with more new keys is compacted in several passes."
	},
	{
		name: "log.cleaner.backoff.ms",
		defaultName: "log.cleaner.backoff.ms",
		type: long(1, 2 ** 31 - 1),
		defaultValue: "15000",
		scopes: ["broker", "cluster"],
		doc: "How many ms a broker waits when no log has to be compacted, before it looks again."
	},
	{
		name: "max.connection.creation.rate",
		defaultName: "max.connection.creation.rate",
		type: int(1),
		defaultValue: String(2 ** 31 - 1),
		scopes: ["broker", "cluster"],
		doc: "Connections of Kafka clients that a broker accepts per second. Further ones wait; a connection that would wait for more than 10 s is closed."
	},
	{
		name: "num.partitions",
		defaultName: "num.partitions",
		type: int(1, 1e4),
		defaultValue: "1",
		scopes: ["cluster"],
		doc: "Partitions of a topic that is created without a count."
	},
	{
		name: "default.replication.factor",
		defaultName: "default.replication.factor",
		type: int(1, 32767),
		defaultValue: "3",
		scopes: ["cluster"],
		doc: "Replicas of the partitions of a topic that is created without a count."
	},
	{
		name: "auto.create.topics.enable",
		defaultName: "auto.create.topics.enable",
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: ["cluster"],
		doc: "Whether a topic that a producer asks for and that does not exist is created, for clients that allow it."
	},
	{
		name: SKIPPED_RECORDS,
		defaultName: SKIPPED_RECORDS,
		type: {
			kind: "list",
			of: "records"
		},
		defaultValue: "",
		scopes: ["cluster"],
		doc: "Records that coordinators give up, each as topic:partition:offset. Such a record counts as the deletion of its key. Name only those that a coordinator which is out of service reports. Needs level 10 of metadata.version."
	},
	{
		name: "errors.deadletterqueue.topic.name.prefix",
		defaultName: "errors.deadletterqueue.topic.name.prefix",
		type: { kind: "text" },
		defaultValue: "dlq.",
		scopes: ["cluster"],
		doc: "The names of dead-letter topics of share groups must begin with this text. Empty: any name is allowed."
	},
	{
		name: "errors.deadletterqueue.auto.create.topics.enable",
		defaultName: "errors.deadletterqueue.auto.create.topics.enable",
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: ["cluster"],
		doc: "Whether the dead-letter topic of a share group is created if it does not exist."
	}
];
// packages/cluster/metadata/src/configs/group-configs.ts
const GROUP_AND_CLUSTER = ["group", "cluster"];
const NEEDS_LEVEL = "Needs level 10 of metadata.version.";
function timesOf(type, member) {
	const time = (name, bounds, doc) => ({
		name,
		defaultName: name,
		type: bounds,
		defaultValue: void 0,
		scopes: ["group"],
		isListedOnlyIfSet: true,
		doc: `${doc} Default: group.${name}. ${NEEDS_LEVEL}`
	});
	return [time(`${type}.session.timeout.ms`, int(45e3, 6e4), `How many ms ${member} may be silent before it is removed.`), time(`${type}.heartbeat.interval.ms`, int(5e3, 15e3), `How often ${member} sends heartbeats, in ms; at least three times in a session.`)];
}
const GROUP_CONFIGS_OF_LEVEL_10 = [
	...timesOf("consumer", "a member with `group.protocol=consumer`"),
	...timesOf("share", "a member of a share group"),
	{
		name: "share.renew.acknowledge.enable",
		defaultName: "share.renew.acknowledge.enable",
		type: { kind: "boolean" },
		defaultValue: "true",
		scopes: ["group"],
		isListedOnlyIfSet: true,
		doc: `Whether the members of a share group may renew the lock of a record. ${NEEDS_LEVEL}`
	}
];
const GROUP_CONFIGS = [
	...GROUP_CONFIGS_OF_LEVEL_10,
	{
		name: "share.record.lock.duration.ms",
		defaultName: "group.share.record.lock.duration.ms",
		type: int(1e3, 36e5),
		defaultValue: "30000",
		scopes: GROUP_AND_CLUSTER,
		doc: "How many ms a member of a share group has for a record. After that the record is delivered to any member again."
	},
	{
		name: "share.delivery.count.limit",
		defaultName: "group.share.delivery.count.limit",
		type: int(1, 1e3),
		defaultValue: "5",
		scopes: GROUP_AND_CLUSTER,
		doc: "A record that a share group has not accepted after this many deliveries is given up."
	},
	{
		name: "share.partition.max.record.locks",
		defaultName: "group.share.partition.max.record.locks",
		type: int(1, 1e4),
		defaultValue: "2000",
		scopes: GROUP_AND_CLUSTER,
		doc: "Records of a partition that the members of a share group can have at the same time."
	},
	{
		name: "share.auto.offset.reset",
		defaultName: "share.auto.offset.reset",
		type: { kind: "text" },
		defaultValue: "latest",
		scopes: ["group"],
		doc: "Where a share group starts in a partition that it has never read: latest, earliest, or at the records of a time ago, as in by_duration:PT1H (ISO 8601, from level 10 of metadata.version on)."
	},
	{
		name: "share.isolation.level",
		defaultName: "share.isolation.level",
		type: {
			kind: "choice",
			values: ["read_uncommitted", "read_committed"]
		},
		defaultValue: "read_uncommitted",
		scopes: ["group"],
		doc: "Whether a share group also gets records of open and aborted transactions."
	},
	{
		name: "errors.deadletterqueue.topic.name",
		defaultName: "errors.deadletterqueue.topic.name",
		type: { kind: "text" },
		defaultValue: "",
		scopes: ["group"],
		doc: "Topic to which records that a share group has rejected or given up are copied. The topic needs errors.deadletterqueue.group.enable=true. Empty: none."
	},
	{
		name: "errors.deadletterqueue.copy.record.enable",
		defaultName: "errors.deadletterqueue.copy.record.enable",
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: ["group"],
		doc: "Whether the copies in the dead-letter topic have the key, value and headers of the record. Otherwise they only say which record it was."
	}
];
// packages/cluster/metadata/src/configs/sasl-configs.ts
const SASL_CONFIGS = [
	ofListener("sasl.enabled.mechanisms", {
		kind: "list",
		values: [
			"PLAIN",
			"SCRAM-SHA-256",
			"SCRAM-SHA-512",
			"OAUTHBEARER"
		]
	}, "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512", "Mechanisms of SASL listeners. Over gRPC, each of the first three allows passwords and delegation tokens."),
	ofListener("connections.max.reauth.ms", long(0, 2 ** 31 - 1), "0", "A client must log in again after this time, so a deleted user loses its connections. 0: only when its token expires."),
	ofNode("connection.failed.authentication.delay.ms", int(0, 5e3), "100", "A wrong password or token is refused after at least this time."),
	ofNode("sasl.server.lockout.ms", int(0, 5e3), "1000", "After repeated wrong passwords, an address may try one password for a user in this time, and ten for all users. 0: no lockout."),
	ofNode("sasl.server.max.receive.size", int(2048, 1048576), "65536", "Largest Kafka request before the login, and largest SASL message, in bytes."),
	ofNode("sasl.server.max.concurrent.hashes", int(1, 16), "2", "Logins that run PBKDF2 at the same time: PLAIN, gRPC and delegation tokens. Each takes a thread; more wait."),
	ofListener("sasl.oauthbearer.jwks.endpoint.url", { kind: "text" }, void 0, "The public keys of the identity provider: an https: or file: URL, or http: on this machine. Required for OAUTHBEARER."),
	ofListener("sasl.oauthbearer.jwks.endpoint.refresh.ms", long(1e3), "3600000", "The keys are read again after this time, and when a token names an unknown key."),
	ofListener("sasl.oauthbearer.expected.audience", { kind: "list" }, void 0, "The claim aud of a token must have one of these values. Unset: a token must not have this claim."),
	ofListener("sasl.oauthbearer.expected.issuer", { kind: "text" }, void 0, "The claim iss of a token must have this value. Unset: it is not checked."),
	ofListener("sasl.oauthbearer.sub.claim.name", { kind: "text" }, "sub", "The claim with the name of the user."),
	ofListener("sasl.oauthbearer.clock.skew.seconds", int(0, 3600), "30", "The clocks of the broker and the identity provider may differ by this time."),
	ofNode("delegation.token.secret.key", {
		kind: "text",
		secret: true
	}, void 0, "Enables delegation tokens. At least 16 random characters, the same on all brokers. A new key invalidates the passwords of all tokens."),
	ofNode("delegation.token.expiry.time.ms", long(1), "86400000", "A delegation token expires after this time unless it is renewed."),
	ofNode("delegation.token.max.lifetime.ms", long(1), "604800000", "A delegation token cannot be renewed beyond this age.")
];
// packages/cluster/metadata/src/configs/tls-configs.ts
const TEXT$3 = { kind: "text" };
const SECRET$1 = {
	kind: "text",
	secret: true
};
const STORE_TYPE = {
	kind: "choice",
	values: [
		"PEM",
		"PKCS12",
		"JKS"
	]
};
const STORE_TYPE_DOC = "Has no effect: the content of the file tells its format. A JKS file is refused.";
const TLS_CONFIGS = [
	ofListener("ssl.keystore.location", TEXT$3, void 0, "File with the key, its certificate and the chain: PEM or PKCS12."),
	ofListener("ssl.keystore.type", STORE_TYPE, void 0, STORE_TYPE_DOC),
	ofListener("ssl.keystore.password", SECRET$1, void 0, "Password of a PKCS12 key store."),
	ofListener("ssl.key.location", TEXT$3, void 0, "PEM file with the key, if ssl.keystore.location has only certificates."),
	ofListener("ssl.key.password", SECRET$1, void 0, "Password of an encrypted PEM key."),
	ofListener("ssl.keystore.key", SECRET$1, void 0, "The key as PEM text, instead of a file."),
	ofListener("ssl.keystore.certificate.chain", SECRET$1, void 0, "The certificate and the chain as PEM text, instead of a file."),
	ofListener("ssl.truststore.location", TEXT$3, void 0, "File with the authorities of the certificates of clients and nodes: PEM or PKCS12."),
	ofListener("ssl.truststore.type", STORE_TYPE, void 0, STORE_TYPE_DOC),
	ofListener("ssl.truststore.password", SECRET$1, void 0, "Password of a PKCS12 trust store."),
	ofListener("ssl.truststore.certificates", SECRET$1, void 0, "The authorities as PEM text, instead of a file."),
	ofListener("ssl.client.auth", {
		kind: "choice",
		values: [
			"none",
			"requested",
			"required"
		]
	}, "none", "Whether clients show a certificate. For a SASL_SSL listener and the admin listener it counts only with the prefix of that listener."),
	ofListener("ssl.principal.mapping.rules", TEXT$3, "DEFAULT", "Turns the subject of a client certificate into a user name: a list of RULE:pattern/replacement/ (then L or U for lower or upper case) and DEFAULT, the whole subject. The first match counts."),
	ofListener("ssl.enabled.protocols", {
		kind: "list",
		values: ["TLSv1.2", "TLSv1.3"]
	}, "TLSv1.2,TLSv1.3", "Accepted versions of TLS."),
	ofListener("ssl.cipher.suites", { kind: "list" }, void 0, "Accepted cipher suites, by Java's names. Default: those of Node."),
	ofNode("ssl.endpoint.identification.algorithm", {
		kind: "choice",
		values: [
			"https",
			"HTTPS",
			""
		]
	}, "https", "If it is empty, a node does not check that another node's certificate names the host that it has dialled."),
	ofNode("ssl.reload.interval.ms", int(100, 864e5), "2000", "How often key stores and trust stores are read. A change is used when two reads in a row agree."),
	ofNode("ssl.optional.listeners", { kind: "list" }, void 0, "Listeners with TLS that also serve anonymous connections without it, while a cluster moves to TLS."),
	ofNode("security.inter.broker.protocol", {
		kind: "choice",
		values: ["PLAINTEXT", "SSL"]
	}, void 0, "How this node connects to brokers and controllers. Default: SSL if its GRPC or CONTROLLER listener has TLS."),
	ofNode("node.principals", TEXT$3, void 0, "Subjects of the certificates of brokers and controllers, as User:SUBJECT;User:SUBJECT. Mapping rules do not apply. Required if GRPC or CONTROLLER has TLS."),
	ofNode("admin.principals", TEXT$3, void 0, "Who may read /metrics and the details of /readyz, and call /may-stop, over HTTPS besides nodes, as User:NAME;User:NAME. User:ANONYMOUS lets everybody read, but not call /may-stop."),
	ofNode("connection.authentication.timeout.ms", int(100, 6e5), "10000", "A connection is closed if its TLS handshake or its login takes longer."),
	ofNode("max.unauthenticated.connections", int(1), "512", "Connections of one listener that have not finished their TLS handshake or their login; more are closed as they come."),
	ofNode("max.unauthenticated.connections.per.ip", int(1), "128", "Of these, from one address."),
	ofNode("max.unauthenticated.calls", int(1, 256), "4", "Concurrent calls of a gRPC connection until one of them is authenticated; more wait in the client. Each holds at most 128 KiB of unread messages.")
];
// packages/cluster/metadata/src/features.ts
const METADATA_VERSION = "metadata.version";
const DIRECT_WRITES_LEVEL = 2;
const CONFIRMED_LEADERSHIP_LEVEL = 3;
const LISTENERS_LEVEL = 4;
const COMPACTION_LEVEL = 5;
const COORDINATORS_LEVEL = 6;
const SECURITY_LEVEL = 7;
const DEPLOYMENT_LEVEL = 8;
const VALIDATION_LEVEL = 9;
const TUNING_LEVEL = 10;
const SUPPORTED_FEATURES = [{
	name: METADATA_VERSION,
	minLevel: 1,
	maxLevel: TUNING_LEVEL
}];
function allowsDirectWrites(features) {
	return (features.get("metadata.version") ?? 0) >= DIRECT_WRITES_LEVEL;
}
function confirmsLeadership(features) {
	return (features.get("metadata.version") ?? 0) >= CONFIRMED_LEADERSHIP_LEVEL;
}
function namesListeners(features) {
	return (features.get("metadata.version") ?? 0) >= LISTENERS_LEVEL;
}
function allowsCompaction(features) {
	return (features.get("metadata.version") ?? 0) >= COMPACTION_LEVEL;
}
function allowsTransactions(features) {
	return (features.get("metadata.version") ?? 0) >= COORDINATORS_LEVEL;
}
function allowsServerAssignment(features) {
	return (features.get("metadata.version") ?? 0) >= COORDINATORS_LEVEL;
}
function allowsShareGroups(features) {
	return (features.get("metadata.version") ?? 0) >= COORDINATORS_LEVEL;
}
function allowsSecurityRecords(features) {
	return (features.get("metadata.version") ?? 0) >= SECURITY_LEVEL;
}
function allowsDeploymentFeatures(features) {
	return (features.get("metadata.version") ?? 0) >= DEPLOYMENT_LEVEL;
}
function allowsSchemaValidation(features) {
	return (features.get("metadata.version") ?? 0) >= VALIDATION_LEVEL;
}
function allowsTuningConfigs(features) {
	return (features.get("metadata.version") ?? 0) >= TUNING_LEVEL;
}
function supportsFeature(ranges, name, level) {
	return ranges.some((range) => range.name === name && range.minLevel <= level && level <= range.maxLevel);
}
// packages/cluster/metadata/src/configs/validation-configs.ts
const CLASSES = "io.confluent.kafka.serializers.subject";
const STRATEGY_DEFAULT = `${CLASSES}.TopicNameStrategy`;
const STRATEGIES = /* @__PURE__ */ new Map([
	[STRATEGY_DEFAULT, "topic"],
	[`${CLASSES}.RecordNameStrategy`, "record"],
	[`${CLASSES}.TopicRecordNameStrategy`, "topic-record"]
]);
function ofPart(part) {
	const validation = `confluent.${part}.schema.validation`;
	const strategy = `confluent.${part}.subject.name.strategy`;
	return [{
		name: validation,
		defaultName: validation,
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: ["topic"],
		isListedOnlyIfSet: true,
		doc: `Whether the leader refuses a record whose ${part} does not fit a schema that is registered under the subject of the topic. A null ${part} is accepted. Needs confluent.schema.registry.url on the brokers, and level 9 of metadata.version.`
	}, {
		name: strategy,
		defaultName: strategy,
		type: {
			kind: "choice",
			values: [...STRATEGIES.keys()]
		},
		defaultValue: STRATEGY_DEFAULT,
		scopes: ["topic"],
		isListedOnlyIfSet: true,
		doc: `The subject for ${validation}: TOPIC-${part}, the full name of the record type, or TOPIC- and that name.`
	}];
}
const SCHEMA_CONFIGS = [...ofPart("value"), ...ofPart("key")];
const BATCH_VALIDATION = "batch.validation.enable";
const VALIDATION_CONFIGS = [{
	name: BATCH_VALIDATION,
	defaultName: BATCH_VALIDATION,
	type: { kind: "boolean" },
	defaultValue: "true",
	scopes: ["topic"],
	isListedOnlyIfSet: true,
	doc: "Whether the leader decompresses each produced batch and checks its records. false saves that time, but one faulty producer can then stop all consumers of a partition. The records are still checked if another config needs them: compaction, message.timestamp.before.max.ms, compression.type or a schema validation. Needs level 10 of metadata.version."
}, ...SCHEMA_CONFIGS];
const TEXT$2 = { kind: "text" };
const SECRET = {
	kind: "text",
	secret: true
};
const REGISTRY_CONFIGS = [
	ofNode("confluent.schema.registry.url", { kind: "list" }, void 0, "URLs of the instances of the schema registry, for topics that validate their records. The broker connects when it gets the first such record."),
	ofNode("confluent.basic.auth.credentials.source", {
		kind: "choice",
		values: ["USER_INFO"]
	}, "USER_INFO", "Always USER_INFO: the password for the schema registry is in confluent.basic.auth.user.info."),
	ofNode("confluent.basic.auth.user.info", SECRET, void 0, "The login at the schema registry, as USER:PASSWORD."),
	ofNode("confluent.bearer.auth.token", SECRET, void 0, "A token for the schema registry, instead of a password."),
	ofNode("confluent.ssl.truststore.location", TEXT$2, void 0, "File with the authorities for the certificate of the schema registry, in a format of ssl.truststore.location. Unset: the public authorities."),
	ofNode("confluent.ssl.truststore.password", SECRET, void 0, "Password of confluent.ssl.truststore.location."),
	ofNode("schema.validation.timeout.ms", int(200, 2e4), "5000", "A record is refused if its validation, or the compilation of its schema, takes longer than this.")
];
function schemaRulesOf(valueInForce) {
	const strategyOf = (part) => valueInForce(`confluent.${part}.schema.validation`) === "true" ? STRATEGIES.get(valueInForce(`confluent.${part}.subject.name.strategy`)) : void 0;
	const rules = {
		key: strategyOf("key"),
		value: strategyOf("value")
	};
	return rules.key === void 0 && rules.value === void 0 ? void 0 : rules;
}
function validationConfigProblem({ features }, { name, value }) {
	if (value === void 0) return void 0;
	const needs = (level) => `${name} needs level ${level} of metadata.version. Raise it first.`;
	if (name === "batch.validation.enable") return allowsTuningConfigs(features) ? void 0 : needs(10);
	return SCHEMA_CONFIGS.some((definition) => definition.name === name) && !allowsSchemaValidation(features) ? needs(9) : void 0;
}
// packages/cluster/metadata/src/configs/node-configs.ts
const TEXT$1 = { kind: "text" };
const LIST = { kind: "list" };
const BOOLEAN = { kind: "boolean" };
const IDENTITY = [
	ofNode("process.roles", {
		kind: "list",
		values: ["broker", "controller"]
	}, void 0, "Roles of this process: broker, controller, or both. Required."),
	ofNode("node.id", int(0), void 0, "Unique in the cluster, over brokers and controllers. Required."),
	ofNode("cluster.id", TEXT$1, void 0, "The cluster this node belongs to: 22 characters of URL-safe base64. A new quorum uses it, or generates one if it is absent. A data directory of another cluster is refused."),
	ofNode("controller.quorum.voters", LIST, void 0, "Where the controllers are: id@host:port of each. The voters of a new quorum, and where brokers look for the active controller. Required."),
	ofNode("listeners", LIST, void 0, "Addresses to listen on: GRPC://host:port for a broker, CONTROLLER://host:port for a controller, and KAFKA://host:port (usually port 9092) for a broker that Kafka clients connect to, or several of other names; port 0 lets the system choose. An empty host means all interfaces."),
	ofNode("advertised.listeners", LIST, void 0, "Addresses that others dial, where they differ from the listeners."),
	ofNode("listener.security.protocol.map", LIST, void 0, "NAME:PROTOCOL for each listener that is not named after its protocol: PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. GRPC, CONTROLLER and KAFKA are PLAINTEXT unless listed."),
	ofNode("admin.listener", TEXT$1, "127.0.0.1:0", "host:port of /livez, /readyz and /metrics. With https:// before it the listener has TLS, and its name in other settings is ADMIN."),
	ofNode("insecure.listeners", BOOLEAN, "false", "Allows listeners without TLS or without authentication on addresses that other machines can reach: only for a network where everybody may read, write and delete everything."),
	ofNode("broker.rack", TEXT$1, void 0, "Rack or zone of the broker; replicas of a partition are spread over racks."),
	ofNode("broker.host", TEXT$1, void 0, "Label of the machine, when several brokers share one; replicas of a partition are kept apart where they can be.")
];
const DIRECTORIES = [ofNode("log.dirs", LIST, void 0, "Data directories of a broker, each on a disk of its own. Required for a broker."), ofNode("metadata.log.dir", TEXT$1, void 0, "Directory of the node itself: the quorum log of a controller, the applied metadata of a broker, node.json. Not within log.dirs. Required.")];
const TIMES = [
	ofNode("broker.session.timeout.ms", int(500, 36e5), "4000", "A silent broker is fenced after this time. One whose process has ended is fenced at once."),
	ofNode("log.retention.check.interval.ms", long(100, 2 ** 31 - 1), "30000", "How often a broker looks for segments that retention lets go."),
	ofNode("producer.id.expiration.ms", int(1), "86400000", "A partition forgets an idempotent producer that has sent nothing for this long, and with it which of its batches were sent before."),
	ofNode("log.scrub.interval.ms", long(1e3, 2 ** 31 - 1), "86400000", "How often a broker reads all its records again, to find what its disks have changed. At most 8 MiB a second from each data directory."),
	ofNode("controller.quorum.election.timeout.ms", int(200, 6e5), "1000", "A controller campaigns when it has not heard from a leader for a random time between one and two times this value."),
	ofNode("controlled.shutdown.timeout.ms", int(0, 36e5), "10000", "A clean stop that takes longer is aborted, and the next start runs recovery. A broker waits for at most 60 % of this time until its leadership has moved."),
	ofNode("stop.reservation.timeout.ms", int(1e3, 36e5), "120000", "A node that was told that it may stop counts as stopped for this time, unless it has restarted before. The value of the active controller applies."),
	ofNode("health.in.sync.timeout.ms", int(0, 864e5), "600000", "/readyz?in-sync waits for at most this time after the node is ready, so that a replica that cannot catch up does not block for ever."),
	ofNode("health.loop.lag.ms.max", int(100, 6e5), "5000", "/livez fails when the event loop was blocked for longer within the last seconds.")
];
const LIMITS = [ofNode("max.connections", int(1), "10000", "Connections of Kafka clients, and as many of each other listener; more are closed as they come."), ofNode("max.connections.per.ip", int(1), "1000", "Of these, from one address. Raise it where many clients come through one gateway.")];
const KAFKA = [ofNode("socket.request.max.bytes", int(65536), "104857600", "The largest request of a Kafka client, in bytes; a connection that sends a larger one is closed."), ofNode("connections.max.idle.ms", long(1e3, 2 ** 31 - 1), "600000", "A connection of a Kafka client is closed after this time without a request.")];
const GROUPS = [
	ofNode("group.initial.rebalance.delay.ms", int(0, 36e5), "3000", "How long the first member of an empty group waits for others, in ms. 0: not at all."),
	ofNode("group.min.session.timeout.ms", int(1, 864e5), "6000", "The shortest session that a member of a group may ask for, in ms."),
	ofNode("group.max.session.timeout.ms", int(1, 864e5), "1800000", "The longest session that a member of a group may ask for, in ms."),
	ofNode("group.max.size", int(1, 1e5), "5000", "Members of one group; more are refused."),
	ofNode("group.consumer.session.timeout.ms", int(1e3, 864e5), "45000", "How many ms a member with `group.protocol=consumer` may be silent before it is removed."),
	ofNode("group.consumer.heartbeat.interval.ms", int(100, 864e5), "5000", "How often these members send heartbeats, in ms; at least three times in a session."),
	ofNode("group.consumer.max.size", int(1, 1e5), "5000", "Members of one group with `group.protocol=consumer`; more are refused."),
	ofNode("group.consumer.migration.policy", {
		kind: "choice",
		values: [
			"bidirectional",
			"upgrade",
			"downgrade",
			"disabled"
		]
	}, "bidirectional", "Whether a group with members may change to `group.protocol=consumer` (upgrade) and back (downgrade)."),
	ofNode("group.share.session.timeout.ms", int(1e3, 864e5), "45000", "How many ms a member of a share group may be silent before it is removed."),
	ofNode("group.share.heartbeat.interval.ms", int(100, 864e5), "5000", "How often members of share groups send heartbeats, in ms; at least three times in a session."),
	ofNode("group.share.max.size", int(1, 1e5), "200", "Members of one share group; more are refused."),
	ofNode("offset.metadata.max.bytes", int(0, 1048576), "4096", "Maximum size of the metadata of a committed offset, in bytes of UTF-8. More than 32767 bytes are always refused, because the Kafka protocol cannot return them."),
	ofNode("offsets.retention.minutes", int(1), "10080", "How many minutes offsets stay once their group is empty, or its members no longer read the topic."),
	ofNode("offsets.retention.check.interval.ms", long(1e3, 2 ** 31 - 1), "600000", "How often a broker looks for offsets that have expired, in ms."),
	ofNode("offsets.commit.timeout.ms", int(100, 6e5), "5000", "How many ms a commit may take to be replicated before it is answered with an error."),
	ofNode("offsets.topic.num.partitions", int(1, 1e3), "12", "Partitions of __consumer_offsets when it is created; the leader of each coordinates a part of the groups. Later changes have no effect."),
	ofNode("offsets.topic.replication.factor", short(1, 16), "3", "Maximum number of replicas of __consumer_offsets when it is created; fewer if there are fewer brokers."),
	ofNode("offsets.topic.segment.bytes", int(65536), "16777216", "Segment size of __consumer_offsets when it is created, in bytes. Trimmed records are deleted by whole segments.")
];
const TRANSACTIONS = [
	ofNode("transaction.max.timeout.ms", int(1), "900000", "The longest transaction timeout that a producer may ask for, in ms."),
	ofNode("transactional.id.expiration.ms", int(1e3), "604800000", "A transactional id is deleted when it has not been used for this many ms."),
	ofNode("transaction.state.log.num.partitions", int(1, 1e3), "12", "Partitions of __transaction_state when it is created; the leader of each coordinates a part of the transactional ids. Later changes have no effect."),
	ofNode("transaction.state.log.replication.factor", short(1, 16), "3", "Maximum number of replicas of __transaction_state when it is created; fewer if there are fewer brokers."),
	ofNode("transaction.state.log.min.isr", int(1, 16), "2", "min.insync.replicas of __transaction_state when it is created."),
	ofNode("transaction.state.log.segment.bytes", int(65536), "16777216", "Segment size of __transaction_state when it is created, in bytes. Only closed segments are compacted.")
];
const SHARE_GROUPS = [
	ofNode("group.share.max.share.sessions", int(1, 1e5), "2000", "Members of share groups that can fetch from this broker at the same time with the Kafka API."),
	ofNode("share.coordinator.write.timeout.ms", int(1, 6e4), "5000", "Time that a change of the state of a share group may take to be replicated. After that it is tried again."),
	ofNode("share.coordinator.state.topic.num.partitions", int(1, 1e3), "12", "Partitions of __share_group_state, the topic with the state of share groups, when it is created."),
	ofNode("share.coordinator.state.topic.replication.factor", int(1, 16), "3", "Maximum number of replicas of __share_group_state when it is created; fewer if there are fewer brokers."),
	ofNode("share.coordinator.state.topic.segment.bytes", int(65536), "16777216", "Segment size of __share_group_state when it is created, in bytes. Only closed segments are compacted.")
];
const AUTHORIZATION = [
	ofNode("authorizer.class.name", TEXT$1, void 0, "org.apache.kafka.metadata.authorizer.StandardAuthorizer, or StandardAuthorizer for short: the broker checks ACLs. Absent: every client may do everything. Give all brokers the same value."),
	ofNode("super.users", TEXT$1, void 0, "Principals that may do everything, whatever the ACLs say, separated by semicolons: User:admin;User:ops."),
	ofNode("allow.everyone.if.no.acl.found", BOOLEAN, "false", "Whether every client may use a resource to which no ACL applies. This includes the cluster, and so the right to change ACLs and users.")
];
const LOGGING = [ofNode("log.level", {
	kind: "choice",
	values: [
		"debug",
		"info",
		"warn",
		"error"
	]
}, "info", "Lowest level of log events that are written.")];
const NODE_CONFIGS = [
	...IDENTITY,
	...DIRECTORIES,
	...TIMES,
	...LIMITS,
	...TLS_CONFIGS,
	...SASL_CONFIGS,
	...KAFKA,
	...GROUPS,
	...TRANSACTIONS,
	...SHARE_GROUPS,
	...AUTHORIZATION,
	...REGISTRY_CONFIGS,
	...LOGGING
];
// packages/cluster/metadata/src/topic-name.ts
const NAME_LENGTH_MAX = 249;
const NAME_PATTERN$3 = /^[a-zA-Z0-9._-]+$/;
function topicNameProblem(name) {
	if (name === "") return "A topic name is empty. Give 1 to 249 characters of a-z, A-Z, 0-9, \".\", \"_\" and \"-\".";
	if (name === "." || name === "..") return `A topic cannot be called "${name}". Choose another name.`;
	if (name.length > NAME_LENGTH_MAX) return `A topic name has ${name.length} characters; the maximum is ${NAME_LENGTH_MAX}. Choose a shorter name.`;
	if (!NAME_PATTERN$3.test(name)) return `The topic name ${JSON.stringify(name)} has characters that are not allowed. Use a-z, A-Z, 0-9, ".", "_" and "-".`;
}
function topicCollisionKey(name) {
	return name.replaceAll(".", "_");
}
const INTERNAL_TOPICS = /* @__PURE__ */ new Set([
	"__consumer_offsets",
	"__transaction_state",
	"__share_group_state"
]);
function isInternalTopic(name) {
	return INTERNAL_TOPICS.has(name);
}
// packages/cluster/metadata/src/configs/mirror-configs.ts
const STATES = [
	"none",
	"mirroring",
	"stopped"
];
function managed(name, type, defaultValue, doc) {
	return {
		name,
		defaultName: name,
		type,
		defaultValue,
		scopes: ["topic"],
		isManaged: true,
		doc
	};
}
const TEXT = { kind: "text" };
const MIRROR_CONFIGS = [
	managed("mirror.state", {
		kind: "choice",
		values: STATES
	}, "none", "Who may write to the topic: producers (none), only a mirror (mirroring), or nobody (stopped). Set by moldau mirror."),
	managed("mirror.link", TEXT, "", "The mirror that the topic belongs to. Set by moldau mirror."),
	managed("mirror.source.topic.id", TEXT, "", "Id of the topic of which this one is a copy. Set by moldau mirror."),
	managed("mirror.error", TEXT, "", "Why the mirror no longer copies this topic. Set by moldau mirror.")
];
function mirrorStateOf(value) {
	return STATES.find((state) => state === value) ?? "none";
}
function mirrorConfigProblem({ features }, topic, { name, value }) {
	if (!MIRROR_CONFIGS.some((definition) => definition.name === name)) return void 0;
	if (!allowsDeploymentFeatures(features)) return "Mirrors need level 8 of metadata.version. Raise it first.";
	if (isInternalTopic(topic.name)) return `${topic.name} holds internal state of the brokers. Mirror another topic.`;
	if (name !== "mirror.state" || topic.state !== "mirroring" || mirrorStateOf(value) !== "none") return void 0;
	return `Topic ${topic.name} still has the producers and transactions of its source. Use moldau mirror failover to make it writable.`;
}
// packages/cluster/metadata/src/configs/topic-configs.ts
const MIB$2 = 1048576;
const HOUR_MS$1 = 36e5;
const WEEK_MS = 168 * HOUR_MS$1;
const TOPIC_AND_CLUSTER = ["topic", "cluster"];
const NO_TIERS = "There is no tiered storage: all of a log is on its brokers.";
const RETENTION = [
	{
		name: "cleanup.policy",
		defaultName: "log.cleanup.policy",
		type: {
			kind: "list",
			values: ["delete", "compact"]
		},
		defaultValue: "delete",
		scopes: TOPIC_AND_CLUSTER,
		doc: "How old records are removed. \"delete\" removes whole segments by retention.ms and retention.bytes. \"compact\" requires a key in each record and keeps the last record of each key; earlier ones are removed in the background, in closed segments only. Empty: all records are kept."
	},
	{
		name: "retention.ms",
		defaultName: "log.retention.ms",
		type: long(-1),
		defaultValue: String(WEEK_MS),
		scopes: TOPIC_AND_CLUSTER,
		greaterUnits: /* @__PURE__ */ new Map([["log.retention.minutes", 6e4], ["log.retention.hours", HOUR_MS$1]]),
		doc: "Records older than this many ms are deleted with their segment. -1: never by age."
	},
	{
		name: "retention.bytes",
		defaultName: "log.retention.bytes",
		type: long(-1),
		defaultValue: "-1",
		scopes: TOPIC_AND_CLUSTER,
		doc: "The oldest segments of a partition are deleted while it is larger than this many bytes. -1: never by size."
	},
	{
		name: "segment.bytes",
		defaultName: "log.segment.bytes",
		type: int(4096),
		defaultValue: String(1024 * MIB$2),
		scopes: TOPIC_AND_CLUSTER,
		doc: "A segment of the log is closed at this many bytes. Only closed segments are deleted."
	},
	{
		name: "segment.ms",
		defaultName: "log.roll.ms",
		type: long(1),
		defaultValue: String(WEEK_MS),
		scopes: TOPIC_AND_CLUSTER,
		greaterUnits: /* @__PURE__ */ new Map([["log.roll.hours", HOUR_MS$1]]),
		doc: "A segment is closed when its first record is older than this many ms."
	}
];
const DEAD_LETTERS = [{
	name: "errors.deadletterqueue.group.enable",
	defaultName: "errors.deadletterqueue.group.enable",
	type: { kind: "boolean" },
	defaultValue: "false",
	scopes: ["topic"],
	doc: "Whether share groups may copy records to this topic that they have rejected or given up. A producer could otherwise write to it through them."
}];
const COMPACTION = [
	{
		name: "min.cleanable.dirty.ratio",
		defaultName: "log.cleaner.min.cleanable.ratio",
		type: {
			kind: "decimal",
			min: 0,
			max: 1
		},
		defaultValue: "0.5",
		scopes: TOPIC_AND_CLUSTER,
		doc: "A log is compacted when more than this share of its closed segments, in bytes, is new since the last time."
	},
	{
		name: "min.compaction.lag.ms",
		defaultName: "log.cleaner.min.compaction.lag.ms",
		type: long(0),
		defaultValue: "0",
		scopes: TOPIC_AND_CLUSTER,
		doc: "How many ms a compacted topic keeps each record at least."
	},
	{
		name: "max.compaction.lag.ms",
		defaultName: "log.cleaner.max.compaction.lag.ms",
		type: long(1),
		defaultValue: INT64_MAX$1,
		scopes: TOPIC_AND_CLUSTER,
		doc: "A segment is closed, and its log compacted, when its first record was written more than this many ms ago, whatever min.cleanable.dirty.ratio says. The last segment is closed by the next record."
	},
	{
		name: "delete.retention.ms",
		defaultName: "log.cleaner.delete.retention.ms",
		type: long(0),
		defaultValue: "86400000",
		scopes: TOPIC_AND_CLUSTER,
		doc: "How many ms a compacted topic keeps the record that deletes a key, from the first compaction after it on. A consumer that reads from the start must reach the end within this time to see all deletions. A replica that was away for longer may keep deleted keys."
	}
];
const SAFETY = [
	{
		name: "min.insync.replicas",
		defaultName: "min.insync.replicas",
		type: int(1),
		defaultValue: "2",
		scopes: TOPIC_AND_CLUSTER,
		doc: "With acks=all a record is acknowledged only while this many replicas are in sync. A partition with fewer replicas needs all of them."
	},
	{
		name: "min.insync.zones",
		defaultName: "min.insync.zones",
		type: int(1),
		defaultValue: "1",
		scopes: TOPIC_AND_CLUSTER,
		doc: "With acks=all a record is acknowledged only while the in-sync replicas are in this many zones (broker.rack). Above 1, a broker without a rack counts for no zone, and the replicas of each partition must be in this many zones. Needs level 8 of metadata.version."
	},
	{
		name: "durability",
		defaultName: "durability",
		type: {
			kind: "choice",
			values: ["flushed", "replicated"]
		},
		defaultValue: "flushed",
		scopes: TOPIC_AND_CLUSTER,
		doc: "What an acknowledgement with acks=all means on each in-sync replica: on disk (flushed), or in memory and on disk soon (replicated). With \"replicated\", a replica that crashed cannot lead until it is in sync again, and the topic can no longer become flushed."
	},
	{
		name: "unclean.leader.election.enable",
		defaultName: "unclean.leader.election.enable",
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: TOPIC_AND_CLUSTER,
		fixed: "Moldau does not automatically elect a replica that is behind. If you accept the loss, request the election by name: ElectLeaders with unclean=true.",
		doc: "Always false: an unclean election must be requested for a named partition."
	}
];
const RECORDS = [
	{
		name: "max.message.bytes",
		defaultName: "message.max.bytes",
		type: int(0, 31 * MIB$2),
		defaultValue: "1048588",
		scopes: TOPIC_AND_CLUSTER,
		doc: "Maximum size of a record batch in bytes, as sent (compressed)."
	},
	{
		name: "message.timestamp.type",
		defaultName: "log.message.timestamp.type",
		type: {
			kind: "choice",
			values: ["CreateTime", "LogAppendTime"]
		},
		defaultValue: "CreateTime",
		scopes: TOPIC_AND_CLUSTER,
		doc: "The time of a record: the producer's (CreateTime) or the leader's at append (LogAppendTime)."
	},
	{
		name: "message.timestamp.before.max.ms",
		defaultName: "log.message.timestamp.before.max.ms",
		type: long(0),
		defaultValue: INT64_MAX$1,
		scopes: TOPIC_AND_CLUSTER,
		doc: "How many ms a record's time may lie before that of the broker. Only for CreateTime."
	},
	{
		name: "message.timestamp.after.max.ms",
		defaultName: "log.message.timestamp.after.max.ms",
		type: long(0),
		defaultValue: String(HOUR_MS$1),
		scopes: TOPIC_AND_CLUSTER,
		doc: "How many ms a record's time may lie after that of the broker. Only for CreateTime."
	},
	{
		name: "compression.type",
		defaultName: "compression.type",
		type: {
			kind: "choice",
			values: [
				"producer",
				"uncompressed",
				"gzip",
				"snappy",
				"lz4",
				"zstd"
			]
		},
		defaultValue: "producer",
		scopes: TOPIC_AND_CLUSTER,
		doc: "How batches are stored: as the producer compressed them (producer), or with this codec, to which the leader converts other batches."
	},
	{
		name: "compression.gzip.level",
		defaultName: "compression.gzip.level",
		type: {
			kind: "integer",
			bits: 32,
			min: -1,
			max: 9,
			except: 0
		},
		defaultValue: "-1",
		scopes: TOPIC_AND_CLUSTER,
		doc: "Level at which the leader compresses with compression.type=gzip, from 1 to 9; -1 is the default of the codec."
	},
	{
		name: "compression.lz4.level",
		defaultName: "compression.lz4.level",
		type: int(1, 17),
		defaultValue: "9",
		scopes: TOPIC_AND_CLUSTER,
		doc: "Level at which the leader compresses with compression.type=lz4."
	},
	{
		name: "compression.zstd.level",
		defaultName: "compression.zstd.level",
		type: int(-131072, 22),
		defaultValue: "3",
		scopes: TOPIC_AND_CLUSTER,
		doc: "Level at which the leader compresses with compression.type=zstd."
	}
];
const REPLICATION = [{
	name: "leader.replication.throttled.replicas",
	defaultName: "leader.replication.throttled.replicas",
	type: {
		kind: "list",
		of: "replicas"
	},
	defaultValue: "",
	scopes: ["topic"],
	doc: "Leaders (partition:broker) that are limited to leader.replication.throttled.rate of their broker when they send to followers that are not in sync; \"*\" for all."
}, {
	name: "follower.replication.throttled.replicas",
	defaultName: "follower.replication.throttled.replicas",
	type: {
		kind: "list",
		of: "replicas"
	},
	defaultValue: "",
	scopes: ["topic"],
	doc: "Followers (partition:broker) that are limited to follower.replication.throttled.rate of their broker while they are not in sync; \"*\" for all."
}];
const WITHOUT_EFFECT = [
	{
		name: "flush.messages",
		defaultName: "log.flush.interval.messages",
		type: long(1),
		defaultValue: INT64_MAX$1,
		scopes: TOPIC_AND_CLUSTER,
		doc: "Without effect: see durability, which says what is on disk when a record is acknowledged."
	},
	{
		name: "flush.ms",
		defaultName: "log.flush.interval.ms",
		type: long(0),
		defaultValue: INT64_MAX$1,
		scopes: TOPIC_AND_CLUSTER,
		doc: "Without effect: see durability, which says what is on disk when a record is acknowledged."
	},
	{
		name: "segment.jitter.ms",
		defaultName: "log.roll.jitter.ms",
		type: long(0),
		defaultValue: "0",
		scopes: TOPIC_AND_CLUSTER,
		greaterUnits: /* @__PURE__ */ new Map([["log.roll.jitter.hours", HOUR_MS$1]]),
		doc: "Without effect: segments begin at different times and are closed segment.ms later, and their writes are paced."
	},
	{
		name: "file.delete.delay.ms",
		defaultName: "log.segment.delete.delay.ms",
		type: long(0),
		defaultValue: "60000",
		scopes: TOPIC_AND_CLUSTER,
		doc: "Without effect: a file is deleted when no reader uses it."
	},
	{
		name: "index.interval.bytes",
		defaultName: "log.index.interval.bytes",
		type: int(0),
		defaultValue: "4096",
		scopes: TOPIC_AND_CLUSTER,
		doc: "Without effect: the broker decides how dense the index of a segment is."
	},
	{
		name: "segment.index.bytes",
		defaultName: "log.index.size.max.bytes",
		type: int(4),
		defaultValue: "10485760",
		scopes: TOPIC_AND_CLUSTER,
		doc: "Without effect: the index of a segment grows with it."
	},
	{
		name: "preallocate",
		defaultName: "log.preallocate",
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: TOPIC_AND_CLUSTER,
		doc: "Without effect: files grow as they are written."
	}
];
const FIXED = [
	{
		name: "remote.storage.enable",
		defaultName: "remote.storage.enable",
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: ["topic"],
		fixed: NO_TIERS,
		doc: "Always false: there is no tiered storage."
	},
	{
		name: "remote.log.copy.disable",
		defaultName: "remote.log.copy.disable",
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: ["topic"],
		fixed: NO_TIERS,
		doc: "Always false: there is no tiered storage."
	},
	{
		name: "remote.log.delete.on.disable",
		defaultName: "remote.log.delete.on.disable",
		type: { kind: "boolean" },
		defaultValue: "false",
		scopes: ["topic"],
		fixed: NO_TIERS,
		doc: "Always false: there is no tiered storage."
	},
	{
		name: "local.retention.ms",
		defaultName: "log.local.retention.ms",
		type: long(-2),
		defaultValue: "-2",
		scopes: TOPIC_AND_CLUSTER,
		fixed: NO_TIERS,
		doc: "Always -2, which is retention.ms: there is no tiered storage."
	},
	{
		name: "local.retention.bytes",
		defaultName: "log.local.retention.bytes",
		type: long(-2),
		defaultValue: "-2",
		scopes: TOPIC_AND_CLUSTER,
		fixed: NO_TIERS,
		doc: "Always -2, which is retention.bytes: there is no tiered storage."
	}
];
const TOPIC_CONFIGS = [
	...RETENTION,
	...COMPACTION,
	...SAFETY,
	...RECORDS,
	...VALIDATION_CONFIGS,
	...MIRROR_CONFIGS,
	...REPLICATION,
	...DEAD_LETTERS,
	...WITHOUT_EFFECT,
	...FIXED
];
// packages/cluster/metadata/src/configs/config-value.ts
const VALUE_LENGTH_MAX = 1024;
const LONG_LIST_LENGTH_MAX = 393216;
const INT64_MAX = 2n ** 63n - 1n;
const TOPIC_BY_NAME = new Map(TOPIC_CONFIGS.map((definition) => [definition.name, definition]));
const GROUP_BY_NAME = new Map(GROUP_CONFIGS.map((definition) => [definition.name, definition]));
const DEFAULT_BY_NAME = new Map([
	...TOPIC_CONFIGS,
	...GROUP_CONFIGS,
	...BROKER_CONFIGS
].map((definition) => [definition.defaultName, definition]));
const OF_NODE = new Set(NODE_CONFIGS.map(({ name }) => name));
function configDefinition(type, name) {
	const scope = scopeOf(type);
	if (scope === void 0) return void 0;
	const definition = byName(scope).get(name);
	return definition?.scopes.includes(scope) ? definition : void 0;
}
function keptValue(type, name, value) {
	return canonicalValue(configDefinition(type, name)?.type, value);
}
function canonicalValue(type, value) {
	const trimmed = value.trim();
	return type?.kind === "boolean" ? trimmed.toLowerCase() : trimmed;
}
function configProblem(type, name, value) {
	const definition = configDefinition(type, name);
	if (definition === void 0) return unknownName(type, name);
	return value === void 0 ? void 0 : valueProblem(definition, name, value);
}
function unknownName(type, name) {
	if (type !== "topic" && OF_NODE.has(name)) return `The config ${name} is read when a node starts. Set it in the node's configuration, and start the node again.`;
	const topicConfig = TOPIC_BY_NAME.get(name);
	if (type !== "topic" && type !== "group" && topicConfig?.scopes.includes(type === "broker" ? "broker" : "cluster")) return `The config ${name} belongs to topics. Its default is set here as ${topicConfig.defaultName}.`;
	const elsewhere = topicConfig ?? GROUP_BY_NAME.get(name) ?? DEFAULT_BY_NAME.get(name);
	if (elsewhere !== void 0) return `The config ${name} cannot be set on a ${type}. Set it on: ${elsewhere.scopes.join(", ")}.`;
	return `There is no config ${JSON.stringify(name.slice(0, VALUE_LENGTH_MAX))} of a ${type}. Known: ${knownNames(type).join(", ")}.`;
}
function knownNames(type) {
	const scope = scopeOf(type);
	return [...byName(scope)].filter(([, { scopes }]) => scope !== void 0 && scopes.includes(scope)).map(([name]) => name);
}
function valueProblem(definition, name, value) {
	const lengthMax = "of" in definition.type ? LONG_LIST_LENGTH_MAX : VALUE_LENGTH_MAX;
	if (value.length > lengthMax) return `The value of ${name} has ${value.length} characters. Give at most ${lengthMax}.`;
	const shown = JSON.stringify(value.slice(0, VALUE_LENGTH_MAX));
	const expected = unlikeType(definition.type, value);
	if (expected !== void 0) return `${name}=${shown} is not valid. Give ${expected}.`;
	if (definition.fixed === void 0 || value === definition.defaultValue) return void 0;
	return `${name}=${shown} is not valid. ${definition.fixed}`;
}
function unlikeType(type, value) {
	switch (type.kind) {
		case "integer": {
			const max = type.max === Number.MAX_SAFE_INTEGER ? INT64_MAX : BigInt(type.max);
			const valid = /^[+-]?\d{1,19}$/.test(value) && BigInt(value.replace(/^\+/, "")) >= BigInt(type.min) && BigInt(value.replace(/^\+/, "")) <= max && Number(value) !== type.except;
			const except = type.except === void 0 ? "" : `, but not ${type.except}`;
			return valid ? void 0 : `a whole number from ${type.min} to ${max}${except}`;
		}
		case "decimal": return /^\d+(\.\d+)?$/.test(value) && Number(value) >= type.min && Number(value) <= type.max ? void 0 : `a number from ${type.min} to ${type.max}`;
		case "boolean": return value === "true" || value === "false" ? void 0 : "\"true\" or \"false\"";
		case "text": return;
		case "choice": return type.values.includes(value) ? void 0 : `one of: ${type.values.join(", ")}`;
		case "list": {
			if (isOfReplicas(type)) return isReplicaList(value) ? void 0 : "a list of partition:broker, or \"*\" for all";
			const { values } = type;
			if (values === void 0) return void 0;
			return listValue(value).every((item) => values.includes(item)) ? void 0 : `a list of: ${values.join(", ")}`;
		}
	}
}
function isReplicaList(value) {
	return value.trim() === "*" || listValue(value).every((item) => /^\d{1,10}:\d{1,10}$/.test(item));
}
function isOfReplicas(type) {
	return type.kind === "list" && "of" in type && type.of === "replicas";
}
function listValue(value) {
	return value.split(",").map((item) => item.trim()).filter((item) => item !== "");
}
function integerValue(value) {
	const number = Number(value);
	return Number.isSafeInteger(number) ? number : Number.MAX_SAFE_INTEGER;
}
function byName(scope) {
	if (scope === "topic") return TOPIC_BY_NAME;
	return scope === "group" ? GROUP_BY_NAME : DEFAULT_BY_NAME;
}
function scopeOf(type) {
	return type === "unspecified" || type === "founding" ? void 0 : type;
}
// packages/cluster/metadata/src/image/cluster-image.ts
const EMPTY_IMAGE = {
	offset: 0,
	epoch: 0,
	clusterId: "",
	features: /* @__PURE__ */ new Map(),
	brokers: /* @__PURE__ */ new Map(),
	stopReservations: /* @__PURE__ */ new Map(),
	topics: ShardedMap.empty(),
	topicIds: ShardedMap.empty(),
	configs: /* @__PURE__ */ new Map(),
	acls: AclSet.EMPTY,
	quotas: /* @__PURE__ */ new Map(),
	tokens: /* @__PURE__ */ new Map(),
	credentials: /* @__PURE__ */ new Map(),
	nextProducerId: 0
};
function configResourceKey(resource) {
	return `${resource.type}/${resource.name}`;
}
function topicById(image, topicId) {
	return image.topics.get(topicId);
}
function topicByName(image, name) {
	const topicId = image.topicIds.get(name);
	return topicId === void 0 ? void 0 : image.topics.get(topicId);
}
function partitionOf(image, topicId, partition) {
	return image.topics.get(topicId)?.partitions[partition];
}
function* allPartitions(image) {
	for (const topic of image.topics.values()) yield* topic.partitions;
}
function isActive(broker) {
	return broker !== void 0 && !broker.fenced && !broker.shuttingDown;
}
// packages/cluster/metadata/src/configs/resolve.ts
const CLUSTER = {
	type: "cluster",
	name: ""
};
const CLUSTER_KEY = configResourceKey(CLUSTER);
const FOUNDING_KEY = configResourceKey({
	type: "founding",
	name: ""
});
function synonymsOf(image, resource, definition) {
	assert(resource.type !== "unspecified" && resource.type !== "founding", "the resource has a type with configs");
	const { defaultName, defaultValue } = definition;
	const synonyms = [];
	const ownName = nameOn(resource.type, definition);
	const own = image.configs.get(configResourceKey(resource))?.values.get(ownName);
	if (own !== void 0) synonyms.push({
		name: ownName,
		value: own,
		source: resource.type
	});
	const cluster = image.configs.get(CLUSTER_KEY)?.values.get(defaultName);
	if (cluster !== void 0 && resource.type !== "cluster") synonyms.push({
		name: defaultName,
		value: cluster,
		source: "cluster"
	});
	const founding = image.configs.get(FOUNDING_KEY)?.values.get(defaultName);
	if (founding !== void 0) synonyms.push({
		name: defaultName,
		value: founding,
		source: "static"
	});
	if (defaultValue !== void 0) synonyms.push({
		name: defaultName,
		value: defaultValue,
		source: "default"
	});
	return synonyms;
}
function describeConfigs(image, resource) {
	const { type } = resource;
	assert(type !== "unspecified" && type !== "founding", "the resource has a type with configs");
	const shows = ({ scopes }) => scopes.includes(type) || type === "broker" && scopes.includes("cluster");
	return [
		...TOPIC_CONFIGS,
		...GROUP_CONFIGS,
		...BROKER_CONFIGS
	].filter(shows).map((definition) => resolved$1(definition, nameOn(type, definition), {
		synonyms: synonymsOf(image, resource, definition),
		isReadOnly: definition.isManaged === true
	})).filter(({ definition, source }) => source !== "default" || !(definition.isManaged || definition.isListedOnlyIfSet));
}
function describeNodeConfigs(given) {
	return NODE_CONFIGS.map((definition) => {
		const { name, defaultValue } = definition;
		const synonyms = [];
		const value = given.get(name);
		if (value !== void 0) synonyms.push({
			name,
			value,
			source: "static"
		});
		if (defaultValue !== void 0) synonyms.push({
			name,
			value: defaultValue,
			source: "default"
		});
		return resolved$1(definition, name, {
			synonyms,
			isReadOnly: true
		});
	});
}
function nameOn(type, { name, defaultName }) {
	return type === "topic" || type === "group" ? name : defaultName;
}
function resolved$1(definition, name, rest) {
	const [inForce] = rest.synonyms;
	return {
		definition,
		name,
		value: inForce?.value,
		source: inForce?.source ?? "default",
		...rest
	};
}
function valueInForce(image, resource, definition) {
	const { name, defaultName, defaultValue } = definition;
	const value = (image.configs.get(configResourceKey(resource))?.values)?.get(nameOn(resource.type, definition));
	const ofAll = (key) => image.configs.get(key)?.values.get(defaultName);
	return present(value ?? ofAll(CLUSTER_KEY) ?? ofAll(FOUNDING_KEY) ?? defaultValue, name);
}
function topicConfigValue(image, topic, name) {
	return valueInForce(image, {
		type: "topic",
		name: topic
	}, present(configDefinition("topic", name), name));
}
function groupConfigValue(image, groupId, name) {
	return valueInForce(image, {
		type: "group",
		name: groupId
	}, present(configDefinition("group", name), name));
}
function clusterConfigValue(image, name) {
	return valueInForce(image, CLUSTER, present(configDefinition("cluster", name), name));
}
function brokerConfigValue(image, brokerId, name) {
	return valueInForce(image, {
		type: "broker",
		name: String(brokerId)
	}, present(configDefinition("broker", name), name));
}
// packages/cluster/metadata/src/configs/balance-config.ts
function balanceConfig(image) {
	const number = (name) => integerValue(clusterConfigValue(image, name));
	return {
		balancesLeaders: clusterConfigValue(image, "auto.leader.rebalance.enable") === "true",
		leaderIntervalMs: number("leader.imbalance.check.interval.seconds") * 1e3,
		balancesReplicas: clusterConfigValue(image, AUTO_REPLICA_REBALANCE) === "true",
		replicaBytesPerSecond: number("auto.replica.rebalance.rate"),
		movingPartitionsMax: number("auto.replica.rebalance.max.partitions")
	};
}
function isCordoned(image, brokerId) {
	return listValue(brokerConfigValue(image, brokerId, CORDONED_LOG_DIRS)).length > 0;
}
// packages/cluster/metadata/src/configs/share-group-config.ts
const OFFSET_RESET = "share.auto.offset.reset";
const DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
const BY_DURATION = /^by_duration:P(?=.)(?:(\d{1,9})D)?(?:T(?=.)(?:(\d{1,9})H)?(?:(\d{1,9})M)?(?:(\d{1,12}(?:[.,]\d{0,9})?)S)?)?$/i;
function shareGroupConfig(image, groupId) {
	const value = (name) => groupConfigValue(image, groupId, name);
	return {
		lockMs: integerValue(value("share.record.lock.duration.ms")),
		deliveriesMax: integerValue(value("share.delivery.count.limit")),
		locksMax: integerValue(value("share.partition.max.record.locks")),
		offsetReset: present(offsetResetOf(value(OFFSET_RESET)), `a valid ${OFFSET_RESET}`),
		allowsRenewals: value("share.renew.acknowledge.enable") === "true",
		isCommittedOnly: value("share.isolation.level") === "read_committed",
		deadLetterTopic: value(DEAD_LETTER_TOPIC),
		copiesDeadLetters: value("errors.deadletterqueue.copy.record.enable") === "true"
	};
}
function ownGroupTimes(image, groupId, type) {
	const own = image.configs.get(configResourceKey({
		type: "group",
		name: groupId
	}))?.values;
	const time = (name) => {
		const value = own?.get(`${type}.${name}`);
		return value === void 0 ? void 0 : integerValue(value);
	};
	return {
		sessionTimeoutMs: time("session.timeout.ms"),
		heartbeatIntervalMs: time("heartbeat.interval.ms")
	};
}
function groupConfigProblem({ features }, { name, value }) {
	if (value === void 0) return void 0;
	const invalid = `${name}=${JSON.stringify(value)} is not valid.`;
	if (name === DEAD_LETTER_TOPIC && value !== "") {
		const problem = value.startsWith("__") ? "It begins with \"__\". Choose another topic." : topicNameProblem(value);
		return problem && `${invalid} ${problem}`;
	}
	const reset = name === OFFSET_RESET ? offsetResetOf(value) : "latest";
	if (reset === void 0) return `${invalid} Give latest, earliest, or a duration as in by_duration:P1DT12H.`;
	if (!(typeof reset === "object" || GROUP_CONFIGS_OF_LEVEL_10.some((each) => each.name === name)) || allowsTuningConfigs(features)) return void 0;
	return `${name}=${value} needs level 10 of metadata.version. Raise it first.`;
}
function offsetResetOf(value) {
	if (value === "latest" || value === "earliest") return value;
	const parts = BY_DURATION.exec(value);
	if (parts === null) return void 0;
	const [, days = "0", hours = "0", minutes = "0", seconds = "0"] = parts;
	return { agoMs: ((Number(days) * 24 + Number(hours)) * 60 + Number(minutes)) * 6e4 + Math.floor(Number(seconds.replace(",", ".")) * 1e3) };
}
function deadLetterTopicProblem(image, topic, exists) {
	const prefix = clusterConfigValue(image, "errors.deadletterqueue.topic.name.prefix");
	if (topic.startsWith("__")) return "its name begins with \"__\"";
	if (!topic.startsWith(prefix)) return `its name does not begin with "${prefix}" (errors.deadletterqueue.topic.name.prefix)`;
	if (!exists || topicConfigValue(image, topic, "errors.deadletterqueue.group.enable") === "true") return void 0;
	return "it does not have errors.deadletterqueue.group.enable=true";
}
function createsDeadLetterTopics(image) {
	return clusterConfigValue(image, "errors.deadletterqueue.auto.create.topics.enable") === "true";
}
// packages/cluster/metadata/src/configs/skipped-records.ts
const ITEM = /^([^:]+):(0|[1-9]\d{0,9}):(0|[1-9]\d{0,15})$/;
function skippedOffsets(image, { topic, partition }) {
	const prefix = `${topic}:${partition}:`;
	const items = listValue(clusterConfigValue(image, SKIPPED_RECORDS)).filter((item) => item.startsWith(prefix));
	return new Set(items.map((item) => Number(item.slice(prefix.length))));
}
function skippedRecordsValue({ topic, partition }, offsets) {
	return offsets.map((offset) => `${topic}:${partition}:${offset}`).join();
}
function skippedRecordsProblem({ features }, { name, value }) {
	if (name !== "coordinator.skipped.records" || value === void 0) return void 0;
	const items = listValue(value);
	if (items.length > 0 && !allowsTuningConfigs(features)) return `${name} needs level 10 of metadata.version. Raise it first.`;
	if (items.every((item) => isInternalTopic(ITEM.exec(item)?.[1] ?? ""))) return void 0;
	return `The value of ${name} is not valid. Give a list of topic:partition:offset, such as __consumer_offsets:3:1200. Only the topics of coordinators can be named.`;
}
// packages/cluster/metadata/src/configs/throttled-replicas.ts
const NONE = /* @__PURE__ */ new Set();
const KNOWN_MAX = 16;
const known = /* @__PURE__ */ new Map();
function throttledReplicas(value) {
	if (value === "") return NONE;
	let replicas = known.get(value);
	if (replicas === void 0) {
		if (known.size >= KNOWN_MAX) known.clear();
		replicas = parse(value);
		known.set(value, replicas);
	}
	return replicas;
}
function parse(value) {
	if (value.trim() === "*") return "*";
	return new Set(listValue(value).map((item) => item.split(":").map(Number).join(":")));
}
function isThrottled(replicas, partition, brokerId) {
	return replicas === "*" || replicas.size > 0 && replicas.has(`${partition}:${brokerId}`);
}
// packages/cluster/metadata/src/configs/topic-config.ts
const COMPRESSION_TYPES = [
	"producer",
	"uncompressed",
	"gzip",
	"snappy",
	"lz4",
	"zstd"
];
function topicConfig(image, topic) {
	const number = (name) => integerValue(topicConfigValue(image, topic, name));
	const cleanup = listValue(topicConfigValue(image, topic, "cleanup.policy"));
	const compressionType = COMPRESSION_TYPES.find((type) => type === topicConfigValue(image, topic, "compression.type"));
	assert(compressionType !== void 0, "a topic has a valid compression.type", { topic });
	const hasLevels = compressionType === "gzip" || compressionType === "lz4" || compressionType === "zstd";
	const limit = (name) => cleanup.includes("delete") ? number(name) : -1;
	return {
		isCompacted: cleanup.includes("compact"),
		cleanableDirtyRatioMin: Number(topicConfigValue(image, topic, "min.cleanable.dirty.ratio")),
		compactionLagMsMin: number("min.compaction.lag.ms"),
		compactionLagMsMax: number("max.compaction.lag.ms"),
		deleteRetentionMs: number("delete.retention.ms"),
		retentionMs: limit("retention.ms"),
		retentionBytes: limit("retention.bytes"),
		segmentBytes: number("segment.bytes"),
		segmentMs: number("segment.ms"),
		minInsyncReplicas: topicMinInsyncReplicas(image, topic),
		minInsyncZones: topicMinInsyncZones(image, topic),
		maxMessageBytes: number("max.message.bytes"),
		messageTimestampType: topicConfigValue(image, topic, "message.timestamp.type") === "LogAppendTime" ? "LogAppendTime" : "CreateTime",
		timestampBeforeMsMax: number("message.timestamp.before.max.ms"),
		timestampAfterMsMax: number("message.timestamp.after.max.ms"),
		validatesBatches: topicConfigValue(image, topic, BATCH_VALIDATION) === "true",
		compressionType,
		compressionLevel: hasLevels ? number(`compression.${compressionType}.level`) : 0,
		durability: topicDurability(image, topic),
		leaderThrottled: throttledReplicas(topicConfigValue(image, topic, "leader.replication.throttled.replicas")),
		followerThrottled: throttledReplicas(topicConfigValue(image, topic, "follower.replication.throttled.replicas")),
		mirrorState: topicMirrorState(image, topic),
		schemaRules: schemaRulesOf((name) => topicConfigValue(image, topic, name))
	};
}
function topicMirrorState(image, topic) {
	return mirrorStateOf(topicConfigValue(image, topic, "mirror.state"));
}
function topicMinInsyncReplicas(image, topic) {
	return integerValue(topicConfigValue(image, topic, "min.insync.replicas"));
}
function topicMinInsyncZones(image, topic) {
	return integerValue(topicConfigValue(image, topic, "min.insync.zones"));
}
function topicDurability(image, topic) {
	return topicConfigValue(image, topic, "durability") === "replicated" ? "replicated" : "flushed";
}
const resolved = /* @__PURE__ */ new WeakMap();
function brokerDynamicConfig(image, brokerId) {
	const known = resolved.get(image);
	if (known?.brokerId === brokerId) return known.config;
	const config = resolveBrokerConfig(image, brokerId);
	resolved.set(image, {
		brokerId,
		config
	});
	return config;
}
function resolveBrokerConfig(image, brokerId) {
	const number = (name) => integerValue(brokerConfigValue(image, brokerId, name));
	const selector = brokerConfigValue(image, brokerId, "replica.selector.class");
	return {
		replicaLagTimeMsMax: number("replica.lag.time.max.ms"),
		connectionCreationRateMax: number("max.connection.creation.rate"),
		leaderThrottledRate: number("leader.replication.throttled.rate"),
		followerThrottledRate: number("follower.replication.throttled.rate"),
		reassignmentRate: integerValue(clusterConfigValue(image, REASSIGNMENT_RATE)),
		cleanerBytesPerSecondMax: number("log.cleaner.io.max.bytes.per.second"),
		cleanerDedupeBytesMax: number("log.cleaner.dedupe.buffer.size"),
		cleanerBackoffMs: number("log.cleaner.backoff.ms"),
		replicaSelector: selector === "org.apache.kafka.common.replica.RackAwareReplicaSelector" ? "rack-aware" : "leader"
	};
}
function clusterConfig(image) {
	return {
		partitions: integerValue(clusterConfigValue(image, "num.partitions")),
		replicationFactor: integerValue(clusterConfigValue(image, "default.replication.factor")),
		autoCreateTopics: clusterConfigValue(image, "auto.create.topics.enable") === "true"
	};
}
// packages/cluster/metadata/src/feature-level.ts
function isLevelTooLow(image, allows) {
	return image.offset > 0 && !allows(image.features);
}
// packages/cluster/metadata/src/image/client-quotas.ts
function quotaEntityOf(parts) {
	return [...parts].sort((left, right) => left.type < right.type ? -1 : left.type > right.type ? 1 : 0);
}
function quotaEntityKey(entity) {
	return JSON.stringify(quotaEntityOf(entity).map(({ type, name }) => [type, name ?? null]));
}
// packages/cluster/metadata/src/image/metadata-error.ts
var MetadataError = class extends Error {
	name = "MetadataError";
};
// packages/cluster/metadata/src/image/scram-credentials.ts
function scramKey({ user, mechanism }) {
	return `${mechanism}/${user}`;
}
// packages/cluster/metadata/src/image/image-builder.ts
var ImageBuilder = class {
	#base;
	#at;
	#clusterId;
	#nextProducerId;
	#topicEdits = /* @__PURE__ */ new Map();
	#topicsDeleted = [];
	#topics;
	#topicIds;
	#features;
	#featuresChanged = /* @__PURE__ */ new Set();
	#brokers;
	#brokersChanged = /* @__PURE__ */ new Set();
	#stopReservations;
	#stopReservationsChanged = /* @__PURE__ */ new Set();
	#configsChanged = /* @__PURE__ */ new Map();
	#acls;
	#aclsChanged = [];
	#quotas;
	#quotasChanged = /* @__PURE__ */ new Set();
	#tokens;
	#tokensChanged = /* @__PURE__ */ new Set();
	#credentials;
	#credentialsChanged = /* @__PURE__ */ new Set();
	constructor(base, at) {
		this.#base = base;
		this.#at = at;
		this.#clusterId = base.clusterId;
		this.#nextProducerId = base.nextProducerId;
		this.#topics = base.topics.edit();
		this.#topicIds = base.topicIds.edit();
	}
	apply({ record }) {
		switch (record?.kind) {
			case "cluster":
				assert(this.#clusterId === "" || this.#clusterId === record.value.clusterId, "a cluster id is written once");
				this.#clusterId = record.value.clusterId;
				return;
			case "featureLevel":
				this.#featureLevel(record.value);
				return;
			case "registerBroker":
				this.#registerBroker(record.value);
				return;
			case "unregisterBroker":
				this.#unregisterBroker(record.value);
				return;
			case "brokerState":
				this.#brokerState(record.value);
				return;
			case "stopReservation":
				this.#stopReservation(record.value.nodeId, record.value);
				return;
			case "removeStopReservation":
				this.#stopReservation(record.value.nodeId, void 0);
				return;
			case "topic":
				this.#topic(record.value);
				return;
			case "removeTopic":
				this.#removeTopic(record.value.topicId);
				return;
			case "partition":
				this.#partition(record.value);
				return;
			case "partitionChange":
				this.#partitionChange(record.value);
				return;
			case "config":
				this.#config(record.value);
				return;
			case "acl":
				this.#editAcls(record.value).add(record.value);
				return;
			case "removeAcl":
				this.#editAcls(record.value).remove(record.value);
				return;
			case "clientQuota":
				this.#clientQuota(record.value);
				return;
			case "delegationToken":
				this.#token(record.value.tokenId, record.value);
				return;
			case "removeDelegationToken":
				this.#token(record.value.tokenId, void 0);
				return;
			case "scramCredential":
				this.#scramCredential(record.value, record.value);
				return;
			case "removeScramCredential":
				this.#scramCredential(record.value, void 0);
				return;
			case "producerIds":
				assert(record.value.nextProducerId >= this.#nextProducerId, "producer ids are allocated once");
				this.#nextProducerId = record.value.nextProducerId;
				return;
			default: throw new MetadataError(`The metadata log at offset ${this.#at.offset} holds a record of unknown kind. Run a version that supports the cluster's metadata.version.`);
		}
	}
	finish() {
		const topicsCreated = [];
		const partitions = [];
		for (const [topicId, edit] of this.#topicEdits) {
			const topic = {
				topicId,
				name: edit.name,
				partitions: edit.partitions
			};
			this.#topics.set(topicId, topic);
			if (edit.before === void 0) topicsCreated.push(topic);
			for (const index of edit.changed) partitions.push({
				before: edit.before?.partitions[index],
				after: present(edit.partitions[index], "a changed partition")
			});
		}
		const topicShards = this.#topics.shardCopies;
		const image = {
			offset: this.#at.offset,
			epoch: this.#at.epoch,
			clusterId: this.#clusterId,
			features: this.#features ?? this.#base.features,
			brokers: this.#brokers ?? this.#base.brokers,
			stopReservations: this.#stopReservations ?? this.#base.stopReservations,
			topics: this.#topics.finish(),
			topicIds: this.#topicIds.finish(),
			configs: this.#finishConfigs(),
			acls: this.#acls?.finish() ?? this.#base.acls,
			quotas: this.#quotas ?? this.#base.quotas,
			tokens: this.#tokens ?? this.#base.tokens,
			credentials: this.#credentials ?? this.#base.credentials,
			nextProducerId: this.#nextProducerId
		};
		return {
			image,
			delta: {
				clusterIdChanged: image.clusterId !== this.#base.clusterId,
				features: [...this.#featuresChanged],
				brokers: this.#brokerDeltas(image),
				stopReservations: [...this.#stopReservationsChanged],
				topicsCreated,
				topicsDeleted: this.#topicsDeleted,
				partitions,
				configs: [...this.#configsChanged.values()].map(({ resource }) => resource),
				acls: this.#aclsChanged,
				quotas: [...this.#quotasChanged],
				tokens: [...this.#tokensChanged],
				credentials: [...this.#credentialsChanged],
				producerIdsChanged: image.nextProducerId !== this.#base.nextProducerId,
				copies: {
					images: 1,
					topicShards,
					topics: this.#topicEdits.size
				}
			}
		};
	}
	#featureLevel({ name, level }) {
		this.#features ??= new Map(this.#base.features);
		if (level === 0) this.#features.delete(name);
		else if (supportsFeature(SUPPORTED_FEATURES, name, level)) this.#features.set(name, level);
		else throw new MetadataError(`The cluster runs with ${name} at level ${level}, which this version of Moldau does not support. Upgrade this node.`);
		this.#featuresChanged.add(name);
	}
	#registerBroker(record) {
		const brokerEpoch = record.brokerEpoch === 0 ? this.#at.offset : record.brokerEpoch;
		const before = this.#broker(record.brokerId);
		assert(before === void 0 || before.brokerEpoch < brokerEpoch, "the broker epoch increases", {
			brokerId: record.brokerId,
			before: before?.brokerEpoch,
			brokerEpoch
		});
		this.#setBroker({
			...record,
			brokerEpoch,
			fenced: true,
			shuttingDown: false
		});
	}
	#unregisterBroker({ brokerId, brokerEpoch }) {
		const broker = present(this.#broker(brokerId), "the broker of a record");
		assert(broker.brokerEpoch === brokerEpoch, "the record has the current epoch of its broker", {
			brokerId,
			brokerEpoch
		});
		this.#brokers ??= new Map(this.#base.brokers);
		this.#brokers.delete(brokerId);
		this.#brokersChanged.add(brokerId);
	}
	#brokerState({ brokerId, brokerEpoch, fenced, shuttingDown }) {
		const broker = present(this.#broker(brokerId), "the broker of a record");
		assert(broker.brokerEpoch === brokerEpoch, "the record has the current epoch of its broker", {
			brokerId,
			brokerEpoch
		});
		this.#setBroker({
			...broker,
			fenced,
			shuttingDown
		});
	}
	#broker(brokerId) {
		return (this.#brokers ?? this.#base.brokers).get(brokerId);
	}
	#setBroker(broker) {
		this.#brokers ??= new Map(this.#base.brokers);
		this.#brokers.set(broker.brokerId, broker);
		this.#brokersChanged.add(broker.brokerId);
	}
	#brokerDeltas(image) {
		return [...this.#brokersChanged].map((brokerId) => ({
			brokerId,
			before: this.#base.brokers.get(brokerId),
			after: image.brokers.get(brokerId)
		}));
	}
	#stopReservation(nodeId, reservation) {
		this.#stopReservations ??= new Map(this.#base.stopReservations);
		if (reservation === void 0) this.#stopReservations.delete(nodeId);
		else this.#stopReservations.set(nodeId, reservation);
		this.#stopReservationsChanged.add(nodeId);
	}
	#topic({ topicId, name }) {
		assert(this.#topicIds.get(name) === void 0, "a topic name is taken once", { name });
		assert(this.#topics.get(topicId) === void 0, "a topic id is taken once", { topicId });
		this.#topicIds.set(name, topicId);
		this.#topicEdits.set(topicId, {
			name,
			before: void 0,
			partitions: [],
			changed: /* @__PURE__ */ new Set()
		});
	}
	#removeTopic(topicId) {
		const before = this.#base.topics.get(topicId);
		const name = this.#topicEdits.get(topicId)?.name ?? present(before, "the topic of a record").name;
		this.#topicEdits.delete(topicId);
		this.#topicIds.delete(name);
		this.#topics.delete(topicId);
		if (before !== void 0) this.#topicsDeleted.push(before);
		const resource = {
			type: "topic",
			name
		};
		if (this.#configValues(resource).size > 0) this.#editConfigs(resource).clear();
	}
	#editTopic(topicId) {
		let edit = this.#topicEdits.get(topicId);
		if (edit === void 0) {
			const before = present(this.#topics.get(topicId), "the topic of a record");
			edit = {
				name: before.name,
				before,
				partitions: [...before.partitions],
				changed: /* @__PURE__ */ new Set()
			};
			this.#topicEdits.set(topicId, edit);
		}
		return edit;
	}
	#partition(record) {
		const { partitions, changed } = this.#editTopic(record.topicId);
		assert(record.partition === partitions.length, "partitions are added in order", {
			topicId: record.topicId,
			partition: record.partition,
			partitionCount: partitions.length
		});
		partitions.push(record);
		changed.add(record.partition);
	}
	#partitionChange(change) {
		const { partitions, changed } = this.#editTopic(change.topicId);
		const before = present(partitions[change.partition], "the partition of a record");
		const bumped = change.leader !== void 0 || change.bumpLeaderEpoch;
		partitions[change.partition] = {
			topicId: before.topicId,
			partition: before.partition,
			replicas: moved(change.replicas?.replicas ?? before.replicas, change.moved),
			isr: change.isr?.brokerIds ?? before.isr,
			elr: change.elr?.brokerIds ?? before.elr,
			leader: change.leader ?? before.leader,
			leaderEpoch: before.leaderEpoch + (bumped ? 1 : 0),
			partitionEpoch: before.partitionEpoch + 1,
			addingReplicas: change.addingReplicas?.brokerIds ?? before.addingReplicas,
			removingReplicas: change.removingReplicas?.brokerIds ?? before.removingReplicas
		};
		changed.add(change.partition);
	}
	#config(record) {
		const values = this.#editConfigs({
			type: record.resourceType,
			name: record.resourceName
		});
		if (record.value === void 0) values.delete(record.name);
		else values.set(record.name, record.value);
	}
	#editAcls(changed) {
		this.#aclsChanged.push(changed);
		this.#acls ??= this.#base.acls.edit();
		return this.#acls;
	}
	#clientQuota({ entity: parts, key: name, value }) {
		const entity = quotaEntityOf(parts);
		const key = quotaEntityKey(entity);
		this.#quotas ??= new Map(this.#base.quotas);
		const values = new Map(this.#quotas.get(key)?.values);
		if (value === void 0) values.delete(name);
		else values.set(name, value);
		if (values.size === 0) this.#quotas.delete(key);
		else this.#quotas.set(key, {
			entity,
			values
		});
		this.#quotasChanged.add(key);
	}
	#token(tokenId, token) {
		this.#tokens ??= new Map(this.#base.tokens);
		if (token === void 0) this.#tokens.delete(tokenId);
		else this.#tokens.set(tokenId, token);
		this.#tokensChanged.add(tokenId);
	}
	#scramCredential(of, credential) {
		const key = scramKey(of);
		this.#credentials ??= new Map(this.#base.credentials);
		if (credential === void 0) this.#credentials.delete(key);
		else {
			const salt = new Uint8Array(credential.salt);
			const storedKey = new Uint8Array(credential.storedKey);
			const serverKey = new Uint8Array(credential.serverKey);
			this.#credentials.set(key, {
				...credential,
				salt,
				storedKey,
				serverKey
			});
		}
		this.#credentialsChanged.add(key);
	}
	#configValues(resource) {
		const key = configResourceKey(resource);
		return this.#configsChanged.get(key)?.values ?? this.#base.configs.get(key)?.values ?? /* @__PURE__ */ new Map();
	}
	#editConfigs(resource) {
		const key = configResourceKey(resource);
		let edit = this.#configsChanged.get(key);
		if (edit === void 0) {
			edit = {
				resource,
				values: new Map(this.#base.configs.get(key)?.values)
			};
			this.#configsChanged.set(key, edit);
		}
		return edit.values;
	}
	#finishConfigs() {
		if (this.#configsChanged.size === 0) return this.#base.configs;
		const configs = new Map(this.#base.configs);
		for (const [key, { resource, values }] of this.#configsChanged) if (values.size === 0) configs.delete(key);
		else configs.set(key, {
			...resource,
			values
		});
		return configs;
	}
};
function moved(replicas, to) {
	if (to === void 0) return replicas;
	assert(replicas.some(({ brokerId }) => brokerId === to.brokerId), "the moved replica belongs to the partition", { brokerId: to.brokerId });
	return replicas.map((replica) => replica.brokerId === to.brokerId ? {
		...replica,
		directoryId: to.directoryId
	} : replica);
}
function applyBatch(image, batch, at) {
	assert(at.offset > image.offset && at.epoch >= image.epoch, "batches are applied in order", {
		appliedOffset: image.offset,
		appliedEpoch: image.epoch,
		...at
	});
	checkVersion(batch);
	const builder = new ImageBuilder(image, at);
	for (const record of batch.records) builder.apply(record);
	return builder.finish();
}
function advanceImage(image, at) {
	assert(at.offset > image.offset && at.epoch >= image.epoch, "entries are applied in order", {
		appliedOffset: image.offset,
		...at
	});
	return {
		...image,
		offset: at.offset,
		epoch: at.epoch
	};
}
function encodeBatch(records, timestampMs) {
	return MetadataBatch.encode({
		version: 1,
		records,
		timestampMs
	});
}
function decodeBatch(bytes) {
	const batch = MetadataBatch.decode(bytes);
	checkVersion(batch);
	return batch;
}
function checkVersion(batch) {
	if (batch.version === 1) return;
	throw new MetadataError(`A metadata batch has format ${batch.version}; this version of Moldau reads format 1. Upgrade this node.`);
}
// packages/cluster/metadata/src/image/delegation-tokens.ts
function mayRenewToken({ owner, requester, renewers }, principal) {
	return principal === owner || principal === requester || renewers.includes(principal);
}
function tokenRecord(token) {
	return { record: {
		kind: "delegationToken",
		value: token
	} };
}
// packages/cluster/metadata/src/image/diff-images.ts
function diffImages(before, after) {
	const topicsCreated = [];
	const topicsDeleted = [];
	const partitions = [];
	for (const topic of after.topics.values()) {
		const old = before.topics.get(topic.topicId);
		if (old === topic) continue;
		if (old === void 0) topicsCreated.push(topic);
		for (const [index, state] of topic.partitions.entries()) {
			const oldState = old?.partitions[index];
			if (oldState?.partitionEpoch !== state.partitionEpoch) partitions.push({
				before: oldState,
				after: state
			});
		}
	}
	for (const topic of before.topics.values()) if (!after.topics.has(topic.topicId)) topicsDeleted.push(topic);
	return {
		clusterIdChanged: before.clusterId !== after.clusterId,
		features: changedKeys(before.features, after.features),
		brokers: diffBrokers(before, after),
		stopReservations: diffStopReservations(before, after),
		topicsCreated,
		topicsDeleted,
		partitions,
		configs: diffConfigs(before, after),
		acls: diffAcls(before, after),
		quotas: diffQuotas(before, after),
		tokens: diffTokens(before, after),
		credentials: diffCredentials(before, after),
		producerIdsChanged: before.nextProducerId !== after.nextProducerId,
		copies: {
			images: 0,
			topicShards: 0,
			topics: 0
		}
	};
}
function diffBrokers(before, after) {
	const ids = /* @__PURE__ */ new Set([...before.brokers.keys(), ...after.brokers.keys()]);
	const deltas = [];
	for (const brokerId of ids) {
		const old = before.brokers.get(brokerId);
		const now = after.brokers.get(brokerId);
		if (!(old?.brokerEpoch === now?.brokerEpoch && old?.fenced === now?.fenced && old?.shuttingDown === now?.shuttingDown)) deltas.push({
			brokerId,
			before: old,
			after: now
		});
	}
	return deltas;
}
function diffStopReservations({ stopReservations: before }, { stopReservations: after }) {
	return [.../* @__PURE__ */ new Set([...before.keys(), ...after.keys()])].filter((nodeId) => {
		const [old, now] = [before.get(nodeId), after.get(nodeId)];
		return old?.brokerEpoch !== now?.brokerEpoch || old?.controllerStartedMs !== now?.controllerStartedMs;
	});
}
function diffConfigs(before, after) {
	const changed = [];
	for (const [key, configs] of after.configs) {
		const old = before.configs.get(key);
		if (old !== configs && changedKeys(old?.values ?? /* @__PURE__ */ new Map(), configs.values).length > 0) changed.push(configs);
	}
	for (const [key, configs] of before.configs) if (!after.configs.has(key)) changed.push(configs);
	return changed.map(({ type, name }) => ({
		type,
		name
	}));
}
function diffAcls({ acls: before }, { acls: after }) {
	if (before === after) return [];
	return [...before.values(), ...after.values()].filter((acl) => before.has(acl) !== after.has(acl));
}
function diffQuotas({ quotas: before }, { quotas: after }) {
	const none = /* @__PURE__ */ new Map();
	return changedKeys(before, after).filter((key) => changedKeys(before.get(key)?.values ?? none, after.get(key)?.values ?? none).length > 0);
}
function diffTokens({ tokens: before }, { tokens: after }) {
	return changedKeys(before, after).filter((id) => before.get(id)?.expiryTimestampMs !== after.get(id)?.expiryTimestampMs);
}
function diffCredentials({ credentials: before }, { credentials: after }) {
	return changedKeys(before, after).filter((key) => {
		const [old, now] = [before.get(key), after.get(key)];
		if (old === void 0 || now === void 0 || old.iterations !== now.iterations) return true;
		const isSame = (name) => bytesEqual(old[name], now[name]);
		return !(isSame("salt") && isSame("storedKey") && isSame("serverKey"));
	});
}
function changedKeys(before, after) {
	return [.../* @__PURE__ */ new Set([...before.keys(), ...after.keys()])].filter((name) => before.get(name) !== after.get(name));
}
// packages/cluster/metadata/src/image/snapshot.ts
const SNAPSHOT_BATCH_BYTES_MAX = 262144;
const SNAPSHOT_VERSION = 1;
function* imageToBatches(image, bytesMax = SNAPSHOT_BATCH_BYTES_MAX) {
	let records = [];
	let bytes = 0;
	for (const record of imageToRecords(image)) {
		const size = MetadataRecord.encode(record).length;
		if (records.length > 0 && bytes + size > bytesMax) {
			yield {
				version: 1,
				records,
				timestampMs: 0
			};
			records = [];
			bytes = 0;
		}
		records.push(record);
		bytes += size;
	}
	yield {
		version: 1,
		records,
		timestampMs: 0
	};
}
var SnapshotLoader = class {
	at;
	#builder;
	constructor(at) {
		this.at = at;
		this.#builder = new ImageBuilder(EMPTY_IMAGE, at);
	}
	add(batch) {
		for (const record of batch.records) this.#builder.apply(record);
	}
	finish() {
		return this.#builder.finish().image;
	}
};
function encodeSnapshot(image) {
	const writer = new ByteWriter();
	writer.uint32(SNAPSHOT_VERSION);
	writer.int64(image.offset);
	writer.int64(image.epoch);
	for (const batch of imageToBatches(image)) {
		const bytes = encodeBatch(batch.records, 0);
		writer.uint32(bytes.length);
		writer.bytes(bytes);
	}
	return writer.finish();
}
function decodeSnapshot(bytes) {
	const reader = new ByteReader(bytes);
	const version = reader.uint32();
	if (version !== SNAPSHOT_VERSION) throw new MetadataError(`A metadata snapshot has format ${version}; this version of Moldau reads format ${SNAPSHOT_VERSION}. Upgrade this node.`);
	const loader = new SnapshotLoader({
		offset: reader.int64(),
		epoch: reader.int64()
	});
	while (reader.remaining > 0) {
		const length = reader.uint32();
		if (length > reader.remaining) throw new MalformedBytesError("a snapshot ends inside a batch");
		loader.add(decodeBatch(reader.bytes(length)));
	}
	return loader.finish();
}
function* imageToRecords(image) {
	if (image.clusterId !== "") yield { record: {
		kind: "cluster",
		value: { clusterId: image.clusterId }
	} };
	for (const [name, level] of image.features) yield featureRecord(name, level);
	for (const broker of image.brokers.values()) yield* brokerRecords(broker);
	for (const value of image.stopReservations.values()) yield { record: {
		kind: "stopReservation",
		value
	} };
	for (const topic of image.topics.values()) {
		yield { record: {
			kind: "topic",
			value: {
				topicId: topic.topicId,
				name: topic.name
			}
		} };
		for (const partition of topic.partitions) yield { record: {
			kind: "partition",
			value: partition
		} };
	}
	for (const configs of image.configs.values()) yield* configRecords(configs);
	for (const value of image.acls.values()) yield { record: {
		kind: "acl",
		value
	} };
	for (const quotas of image.quotas.values()) yield* quotaRecords(quotas);
	for (const token of image.tokens.values()) yield tokenRecord(token);
	for (const credential of image.credentials.values()) yield scramRecord(credential);
	if (image.nextProducerId > 0) yield producerIdsRecord(image.nextProducerId);
}
function featureRecord(name, level) {
	return { record: {
		kind: "featureLevel",
		value: {
			name,
			level
		}
	} };
}
function brokerRecords(broker) {
	const { brokerId, brokerEpoch, fenced, shuttingDown } = broker;
	return [{ record: {
		kind: "registerBroker",
		value: broker
	} }, { record: {
		kind: "brokerState",
		value: {
			brokerId,
			brokerEpoch,
			fenced,
			shuttingDown
		}
	} }];
}
function configRecords(configs) {
	return [...configs.values].map(([name, value]) => ({ record: {
		kind: "config",
		value: {
			resourceType: configs.type,
			resourceName: configs.name,
			name,
			value
		}
	} }));
}
function quotaRecords({ entity, values }) {
	return [...values].map(([key, value]) => ({ record: {
		kind: "clientQuota",
		value: {
			entity,
			key,
			value
		}
	} }));
}
function scramRecord(credential) {
	return { record: {
		kind: "scramCredential",
		value: credential
	} };
}
function producerIdsRecord(nextProducerId) {
	return { record: {
		kind: "producerIds",
		value: {
			brokerId: -1,
			brokerEpoch: -1,
			nextProducerId
		}
	} };
}
// packages/cluster/metadata/src/image/metadata-store.ts
const STORE_VERSION = 1;
const APPLIED = "applied";
const APPLIED_BYTES = 28;
const KEYS_END = "~";
const PARTITION_DIGITS = 10;
var MetadataStore = class {
	#store;
	#digest = new EntriesDigest();
	constructor(store) {
		this.#store = store;
	}
	async load() {
		let applied;
		const entries = [];
		for await (const [key, value] of this.#store.entries({
			from: "",
			to: KEYS_END
		})) if (key === APPLIED) applied = decodeApplied(value);
		else entries.push([key, value]);
		this.#digest.clear();
		for (const [key, value] of entries) this.#digest.set(key, value);
		if (applied?.count !== this.#digest.count || applied.sum !== this.#digest.sum) {
			if (entries.length > 0) await this.replace(EMPTY_IMAGE);
			return EMPTY_IMAGE;
		}
		const builder = new ImageBuilder(EMPTY_IMAGE, applied);
		for (const [, value] of entries) for (const record of decodeBatch(value).records) builder.apply(record);
		return builder.finish().image;
	}
	save(deltas, image) {
		const changes = /* @__PURE__ */ new Map();
		for (const delta of deltas) deltaChanges(delta, image, changes);
		return this.#write(changes, image);
	}
	async replace(image) {
		const changes = /* @__PURE__ */ new Map();
		for await (const [key] of this.#store.entries({
			from: "",
			to: KEYS_END
		})) changes.set(key, void 0);
		this.#digest.clear();
		putCluster(image, changes);
		for (const name of image.features.keys()) putFeature(image, name, changes);
		for (const brokerId of image.brokers.keys()) putBroker(image, brokerId, changes);
		for (const nodeId of image.stopReservations.keys()) putStopReservation(image, nodeId, changes);
		for (const configs of image.configs.values()) putConfigs(image, configResourceKey(configs), changes);
		for (const acl of image.acls.values()) putAcl(image, acl, changes);
		for (const key of image.quotas.keys()) putQuotas(image, key, changes);
		for (const id of image.tokens.keys()) putToken(image, id, changes);
		for (const key of image.credentials.keys()) putCredential(image, key, changes);
		for (const topic of image.topics.values()) {
			putTopic(topic, changes);
			for (const partition of topic.partitions) putPartition(partition, changes);
		}
		await this.#write(changes, image);
	}
	#write(changes, { offset, epoch }) {
		changes.delete(APPLIED);
		for (const [key, value] of changes) this.#digest.set(key, value);
		const { count, sum } = this.#digest;
		changes.set(APPLIED, encodeApplied({
			offset,
			epoch,
			count,
			sum
		}));
		return this.#store.write(toChanges(changes), { sync: false });
	}
};
var EntriesDigest = class {
	#members = /* @__PURE__ */ new Map();
	#sum = 0;
	get count() {
		return this.#members.size;
	}
	get sum() {
		return this.#sum;
	}
	set(key, value) {
		const before = this.#members.get(key) ?? 0;
		const now = value === void 0 ? 0 : crc32c(value, crc32c(utf8Encode(key)));
		if (value === void 0) this.#members.delete(key);
		else this.#members.set(key, now);
		this.#sum = this.#sum - before + now >>> 0;
	}
	clear() {
		this.#members.clear();
		this.#sum = 0;
	}
};
function deltaChanges(delta, image, changes) {
	if (delta.clusterIdChanged || delta.producerIdsChanged) putCluster(image, changes);
	for (const name of delta.features) putFeature(image, name, changes);
	for (const { brokerId } of delta.brokers) putBroker(image, brokerId, changes);
	for (const nodeId of delta.stopReservations) putStopReservation(image, nodeId, changes);
	for (const resource of delta.configs) putConfigs(image, configResourceKey(resource), changes);
	for (const acl of delta.acls) putAcl(image, acl, changes);
	for (const key of delta.quotas) putQuotas(image, key, changes);
	for (const id of delta.tokens) putToken(image, id, changes);
	for (const key of delta.credentials) putCredential(image, key, changes);
	for (const topic of delta.topicsCreated) putTopic(topic, changes);
	for (const { after } of delta.partitions) putPartition(after, changes);
	for (const topic of delta.topicsDeleted) {
		changes.set(topicKey(topic.topicId), void 0);
		for (const partition of topic.partitions) changes.set(partitionKey(partition), void 0);
	}
}
function putCluster(image, changes) {
	if (image.clusterId !== "") put(changes, "cluster", [{ record: {
		kind: "cluster",
		value: { clusterId: image.clusterId }
	} }]);
	put(changes, "producer-ids", [producerIdsRecord(image.nextProducerId)]);
}
function putFeature(image, name, changes) {
	const level = image.features.get(name);
	put(changes, `feature/${name}`, level === void 0 ? void 0 : [featureRecord(name, level)]);
}
function putBroker(image, brokerId, changes) {
	const broker = image.brokers.get(brokerId);
	put(changes, `broker/${brokerId}`, broker === void 0 ? void 0 : brokerRecords(broker));
}
function putStopReservation(image, nodeId, changes) {
	const value = image.stopReservations.get(nodeId);
	put(changes, `stop/${nodeId}`, value === void 0 ? void 0 : [{ record: {
		kind: "stopReservation",
		value
	} }]);
}
function putConfigs(image, key, changes) {
	const configs = image.configs.get(key);
	put(changes, `config/${key}`, configs === void 0 ? void 0 : configRecords(configs));
}
function putAcl(image, value, changes) {
	put(changes, `acl/${aclKey(value)}`, image.acls.has(value) ? [{ record: {
		kind: "acl",
		value
	} }] : void 0);
}
function putQuotas(image, key, changes) {
	const quotas = image.quotas.get(key);
	put(changes, `quota/${key}`, quotas === void 0 ? void 0 : quotaRecords(quotas));
}
function putToken(image, id, changes) {
	const token = image.tokens.get(id);
	put(changes, `token/${id}`, token === void 0 ? void 0 : [tokenRecord(token)]);
}
function putCredential(image, key, changes) {
	const credential = image.credentials.get(key);
	put(changes, `scram/${key}`, credential === void 0 ? void 0 : [scramRecord(credential)]);
}
function putTopic({ topicId, name }, changes) {
	put(changes, topicKey(topicId), [{ record: {
		kind: "topic",
		value: {
			topicId,
			name
		}
	} }]);
}
function putPartition(partition, changes) {
	put(changes, partitionKey(partition), [{ record: {
		kind: "partition",
		value: partition
	} }]);
}
function put(changes, key, records) {
	changes.set(key, records === void 0 ? void 0 : encodeBatch(records, 0));
}
function topicKey(topicId) {
	return `topic/${topicId}`;
}
function partitionKey({ topicId, partition }) {
	return `topic/${topicId}/${String(partition).padStart(PARTITION_DIGITS, "0")}`;
}
function toChanges(changes) {
	return [...changes].map(([key, value]) => ({
		key,
		value
	}));
}
function encodeApplied({ offset, epoch, count, sum }) {
	const writer = new ByteWriter();
	writer.uint32(STORE_VERSION).int64(offset).int64(epoch).uint32(count).uint32(sum);
	return writer.finish();
}
function decodeApplied(bytes) {
	const reader = new ByteReader(bytes);
	if (bytes.length !== APPLIED_BYTES || reader.uint32() !== STORE_VERSION) return void 0;
	return {
		offset: reader.int64(),
		epoch: reader.int64(),
		count: reader.uint32(),
		sum: reader.uint32()
	};
}
// packages/cluster/metadata/src/partition/partition-state.ts
const OFFLINE_DIRECTORY = "AAAAAAAAAAAAAAAAAAAAAQ";
function hasReplica(partition, brokerId) {
	return partition.replicas.some((replica) => replica.brokerId === brokerId);
}
function isReplicaOffline({ replicas }, brokerId) {
	return replicas.some((replica) => replica.brokerId === brokerId && replica.directoryId === "AAAAAAAAAAAAAAAAAAAAAQ");
}
function effectiveMinIsr(minInsyncReplicas, partition) {
	return Math.min(minInsyncReplicas, replicationFactor(partition));
}
function replicationFactor({ replicas, addingReplicas }) {
	return replicas.length - addingReplicas.length;
}
function isSoleCopy({ replicas, addingReplicas, isr, elr }, brokerId) {
	return replicas.every((replica) => replica.brokerId === brokerId || addingReplicas.includes(replica.brokerId) && !isr.includes(replica.brokerId) && !elr.includes(replica.brokerId));
}
// packages/cluster/metadata/src/partition/alter-partition.ts
function judgeAlterPartition(image, sender, item, memberCheck = isEligibleMember) {
	if (topicById(image, item.topicId) === void 0) return refused("UNKNOWN_TOPIC_ID");
	const partition = partitionOf(image, item.topicId, item.partition);
	if (partition === void 0) return refused("UNKNOWN_TOPIC_OR_PARTITION");
	if (item.leaderEpoch > partition.leaderEpoch || item.partitionEpoch > partition.partitionEpoch) return refused("NOT_CONTROLLER");
	if (item.leaderEpoch < partition.leaderEpoch) return refused("FENCED_LEADER_EPOCH");
	if (partition.leader !== sender) return refused("INVALID_REQUEST");
	if (item.partitionEpoch < partition.partitionEpoch) return refused("INVALID_UPDATE_VERSION");
	const isr = item.isr.map(({ brokerId }) => brokerId);
	if (isr.length === 0 || new Set(isr).size !== isr.length) return refused("INVALID_REQUEST");
	if (!isr.includes(sender) && !isr.every((id) => partition.isr.includes(id))) return refused("INVALID_REQUEST");
	if (!isr.every((id) => hasReplica(partition, id))) return refused("INVALID_REQUEST");
	if (!item.isr.every(({ brokerId, brokerEpoch }) => memberCheck(image, brokerId, brokerEpoch))) return refused("INELIGIBLE_REPLICA");
	if (isr.some((id) => isReplicaOffline(partition, id))) return refused("INELIGIBLE_REPLICA");
	return {
		ok: true,
		partition,
		isr
	};
}
function isEligibleMember(image, brokerId, brokerEpoch) {
	const broker = image.brokers.get(brokerId);
	return broker?.brokerEpoch === brokerEpoch && isActive(broker);
}
function refused(error) {
	return {
		ok: false,
		error
	};
}
// packages/cluster/metadata/src/partition/in-sync-minimum.ts
function inSyncMinimum(image, topic) {
	return {
		minInsyncReplicas: topicMinInsyncReplicas(image, topic),
		minInsyncZones: topicMinInsyncZones(image, topic),
		zoneOf: zonesIn(image)
	};
}
function zonesIn({ brokers }) {
	return (brokerId) => brokers.get(brokerId)?.rack ?? "";
}
function meetsMinimum(members, partition, minimum) {
	return members.length >= effectiveMinIsr(minimum.minInsyncReplicas, partition) && spansZones(members, minimum);
}
function spansZones(brokerIds, { minInsyncZones, zoneOf }) {
	return minInsyncZones <= 1 || zonesOf(brokerIds, zoneOf).length >= minInsyncZones;
}
function zonesOf(brokerIds, zoneOf) {
	return [...new Set(brokerIds.map(zoneOf))].filter((zone) => zone !== "").sort();
}
function zoneShortage(brokerIds, minimum) {
	if (spansZones(brokerIds, minimum)) return void 0;
	const { minInsyncZones, zoneOf } = minimum;
	const count = zonesOf(brokerIds, zoneOf).length;
	const brokers = brokerIds.map((id) => `broker ${id} ${zoneOf(id) === "" ? "without a rack" : `in ${zoneOf(id)}`}`);
	return `${count} ${count === 1 ? "zone" : "zones"} (${brokers.join(", ")}), fewer than min.insync.zones=${minInsyncZones}`;
}
// packages/cluster/metadata/src/partition/reassignment.ts
function isReassigning({ addingReplicas, removingReplicas }) {
	return addingReplicas.length > 0 || removingReplicas.length > 0;
}
function originReplicas({ replicas, addingReplicas }) {
	return replicas.filter(({ brokerId }) => !addingReplicas.includes(brokerId));
}
function targetReplicas({ replicas, removingReplicas }) {
	return replicas.filter(({ brokerId }) => !removingReplicas.includes(brokerId));
}
function reassign(partition, target, minimum, create) {
	const shortage = zoneShortage(target, minimum);
	if (shortage !== void 0) return {
		ok: false,
		error: "INVALID_REPLICA_ASSIGNMENT",
		message: `The replicas would be in ${shortage}. Name brokers in more zones, or lower min.insync.zones.`
	};
	const known = new Map(partition.replicas.map((replica) => [replica.brokerId, replica]));
	const origin = originReplicas(partition);
	const removing = origin.filter(({ brokerId }) => !target.includes(brokerId));
	return ifNothingIsLost(partition, {
		replicas: [...target.map((brokerId) => known.get(brokerId) ?? create(brokerId)), ...removing],
		addingReplicas: target.filter((brokerId) => !origin.some((replica) => replica.brokerId === brokerId)),
		removingReplicas: removing.map(({ brokerId }) => brokerId)
	}, minimum);
}
function cancelReassignment(partition, minimum) {
	if (!isReassigning(partition)) return {
		ok: false,
		error: "NO_REASSIGNMENT_IN_PROGRESS",
		message: "No reassignment is in progress."
	};
	return ifNothingIsLost(partition, {
		replicas: originReplicas(partition),
		addingReplicas: [],
		removingReplicas: []
	}, minimum);
}
function ifNothingIsLost(partition, assignment, minimum) {
	const stays = (brokerId) => assignment.replicas.some((replica) => replica.brokerId === brokerId);
	const isr = partition.isr.filter(stays);
	if (!(isr.length < partition.isr.length || !partition.elr.every(stays)) || meetsMinimum(isr, assignment, minimum)) return {
		ok: true,
		assignment
	};
	return {
		ok: false,
		error: "INVALID_REPLICA_ASSIGNMENT",
		message: `Only brokers ${partition.isr.join(", ")} are in sync, and this change would remove ${partition.isr.filter((id) => !stays(id)).join(", ")}. Wait until the original brokers are in sync, or keep these brokers.`
	};
}
function settledWith(assignment, isr, minimum) {
	if (!isReassigning(assignment)) return assignment;
	const target = targetReplicas(assignment);
	const brokerIds = target.map(({ brokerId }) => brokerId);
	if (!brokerIds.every((id) => isr.includes(id)) || !spansZones(brokerIds, minimum)) return assignment;
	return {
		replicas: target,
		addingReplicas: [],
		removingReplicas: []
	};
}
// packages/cluster/metadata/src/partition/partition-invariants.ts
function partitionViolation(partition, minimum) {
	const { replicas, isr, elr, leader } = partition;
	if (new Set(replicas.map(({ brokerId }) => brokerId)).size !== replicas.length) return "a broker has one replica of a partition";
	if (new Set(isr).size !== isr.length || new Set(elr).size !== elr.length) return "ISR and ELR name a broker once";
	if (!isr.every((id) => hasReplica(partition, id))) return "the ISR is part of the replicas";
	if (!elr.every((id) => hasReplica(partition, id))) return "the ELR is part of the replicas";
	if (elr.some((id) => isr.includes(id))) return "ISR and ELR are disjoint";
	if (elr.length > 0 && meetsMinimum(isr, partition, minimum)) return "the ELR is empty while the ISR meets the minimum";
	if (leader !== -1 && !isr.includes(leader)) return "the leader is in the ISR";
	return reassignmentViolation(partition, minimum);
}
function reassignmentViolation(partition, minimum) {
	if (!isReassigning(partition)) return void 0;
	const moving = [...partition.addingReplicas, ...partition.removingReplicas];
	if (new Set(moving).size !== moving.length) return "a replica is added or removed once, not both";
	if (!moving.every((id) => hasReplica(partition, id))) return "added and removed replicas are part of the replicas";
	if (originReplicas(partition).length === 0) return "the origin of a reassignment has replicas";
	if (targetReplicas(partition).length === 0) return "the target of a reassignment has replicas";
	if (settledWith(partition, partition.isr, minimum) !== partition) return "a reassignment ends as soon as its target is in sync";
}
// packages/cluster/metadata/src/partition/change-partition.ts
function changePartition(partition, request, context) {
	const assignment = request.assignment ?? partition;
	const wanted = request.isr ?? partition.isr;
	let after = decide$1(partition, {
		...request,
		assignment,
		isr: wanted
	}, context);
	const settled = settledWith(assignment, after.isr, context);
	if (settled !== assignment) after = decide$1(partition, {
		...request,
		assignment: settled,
		isr: after.isr
	}, context);
	const violation = partitionViolation(after, context);
	assert(violation === void 0, "a change keeps the partition invariants", {
		violation,
		...after
	});
	return toRecord(partition, after, request.moved);
}
function decide$1(partition, request, context) {
	const { replicas, addingReplicas, removingReplicas } = request.assignment;
	const order = replicas.map(({ brokerId }) => brokerId);
	const ineligible = new Set(request.ineligible);
	const mayCount = (id) => order.includes(id) && !ineligible.has(id);
	const isOffline = (id) => request.moved?.brokerId === id ? request.moved.directoryId === OFFLINE_DIRECTORY : isReplicaOffline(request.assignment, id);
	const target = new Set(request.isr.filter((id) => mayCount(id) && !isOffline(id)));
	const known = new Set([
		...partition.isr,
		...partition.elr,
		...target
	].filter(mayCount));
	const lastResort = [...order.filter((id) => !addingReplicas.includes(id)), ...addingReplicas];
	const isActive = (id) => context.isActive(id) && !isOffline(id);
	const elected = elect(partition, request.election, {
		order,
		isr: target,
		known,
		lastResort,
		isActive
	});
	const isr = elected.leader !== -1 && !target.has(elected.leader) ? [elected.leader] : inOrder(partition.isr, order, target);
	const isEnough = meetsMinimum(isr, request.assignment, context);
	const elr = elected.unclean || isEnough ? [] : order.filter((id) => known.has(id) && !isr.includes(id));
	return {
		...partition,
		replicas,
		addingReplicas,
		removingReplicas,
		isr,
		elr,
		leader: elected.leader
	};
}
function elect(partition, election, { order, isr, known, lastResort, isActive }) {
	const inSync = order.filter((id) => isr.has(id) && isActive(id));
	const preferred = order[0];
	if (election === "preferred" && preferred !== void 0 && inSync.includes(preferred)) return {
		leader: preferred,
		unclean: false
	};
	if (inSync.includes(partition.leader)) return {
		leader: partition.leader,
		unclean: false
	};
	const leader = inSync[0] ?? order.find((id) => known.has(id) && isActive(id));
	if (leader !== void 0) return {
		leader,
		unclean: false
	};
	const last = election === "unclean" ? lastResort.find(isActive) : void 0;
	return last === void 0 ? {
		leader: -1,
		unclean: false
	} : {
		leader: last,
		unclean: true
	};
}
function inOrder(before, order, target) {
	const staying = before.filter((id) => target.has(id));
	return [...staying, ...order.filter((id) => target.has(id) && !staying.includes(id))];
}
function toRecord(before, after, moved) {
	const isrChanged = !sameIds(before.isr, after.isr);
	const elrChanged = !sameIds(before.elr, after.elr);
	const leaderChanged = before.leader !== after.leader;
	const replicasChanged = !sameReplicas(before, after);
	const addingChanged = !sameIds(before.addingReplicas, after.addingReplicas);
	const removingChanged = !sameIds(before.removingReplicas, after.removingReplicas);
	if (!isrChanged && !elrChanged && !leaderChanged && !(replicasChanged || addingChanged || removingChanged) && moved === void 0) return void 0;
	return {
		topicId: before.topicId,
		partition: before.partition,
		isr: isrChanged ? { brokerIds: after.isr } : void 0,
		elr: elrChanged ? { brokerIds: after.elr } : void 0,
		leader: leaderChanged ? after.leader : void 0,
		replicas: replicasChanged ? { replicas: after.replicas } : void 0,
		bumpLeaderEpoch: false,
		moved,
		addingReplicas: addingChanged ? { brokerIds: after.addingReplicas } : void 0,
		removingReplicas: removingChanged ? { brokerIds: after.removingReplicas } : void 0
	};
}
function sameReplicas({ replicas: left }, { replicas: right }) {
	return left.length === right.length && left.every((replica, index) => replica === right[index]);
}
function sameIds(left, right) {
	return left.length === right.length && left.every((id, index) => id === right[index]);
}
// packages/cluster/metadata/src/partition/directory-verdict.ts
const WORSE$1 = [
	"clean",
	"crashed-intact",
	"damaged",
	"new",
	"unspecified"
];
function survivesRestart(verdict, durability) {
	return verdict === "clean" || verdict === "crashed-intact" && durability === "flushed";
}
function servesWhatIsLeft(verdict, durability) {
	return verdict === "damaged" ? durability === "flushed" : survivesRestart(verdict, durability);
}
function verdictForReplica(replica, now, before = NO_DIRECTORIES) {
	const { directories, offlineDirectories } = now;
	const isOffline = (directoryId) => offlineDirectories.some((each) => each.directoryId === directoryId);
	const own = directories.find(({ directoryId }) => directoryId === replica.directoryId);
	if (own !== void 0) return isOffline(own.directoryId) ? "clean" : own.verdict;
	const wasOffline = replica.directoryId === OFFLINE_DIRECTORY;
	if (replica.directoryId !== "" && !wasOffline) return "new";
	if (before.directories.some(({ directoryId, verdict }) => (wasOffline || verdict !== "damaged") && !directories.some((each) => each.directoryId === directoryId))) return "new";
	const holding = directories.filter(({ directoryId }) => !isOffline(directoryId)).map(({ verdict }) => verdict).filter((verdict) => verdict !== "new");
	if (holding.length === 0) return offlineDirectories.length > 0 ? "clean" : "new";
	return present(WORSE$1[Math.max(...holding.map((verdict) => WORSE$1.indexOf(verdict)))], "a verdict");
}
function withoutReturned(now, before) {
	const wasOffline = new Set(before.offlineDirectories.map(({ directoryId }) => directoryId));
	return {
		...now,
		directories: now.directories.filter(({ directoryId }) => !wasOffline.has(directoryId))
	};
}
const NO_DIRECTORIES = {
	directories: [],
	offlineDirectories: []
};
function directoryForReplica(directories) {
	const only = directories[0];
	return only !== void 0 && directories.length === 1 ? only.directoryId : "";
}
// packages/cluster/metadata/src/partition/broker-events.ts
function partitionsWithoutBroker(image, brokerId, isActive) {
	return changePartitions(image, excluding(isActive, brokerId), (partition) => partition.isr.includes(brokerId) ? {
		election: "when-needed",
		isr: without(partition.isr, brokerId)
	} : void 0);
}
function partitionsWithBroker(image, brokerId, isActive) {
	return changePartitions(image, (id) => id === brokerId || isActive(id), (partition) => {
		return partition.leader < 0 && (partition.isr.includes(brokerId) || partition.elr.includes(brokerId)) ? { election: "when-needed" } : void 0;
	});
}
function partitionsAtRegistration(image, registration, damaged, isActive) {
	const { brokerId, directories } = registration;
	const before = image.brokers.get(brokerId);
	return changePartitions(image, excluding(isActive, brokerId), (partition, topic) => {
		const replica = partition.replicas.find((candidate) => candidate.brokerId === brokerId);
		if (replica === void 0) return void 0;
		const counted = partition.isr.includes(brokerId) || partition.elr.includes(brokerId);
		const verdict = verdictForReplica(replica, partition.isr.includes(brokerId) && before !== void 0 ? withoutReturned(registration, before) : registration, before);
		const durability = topicDurability(image, topic.name);
		const keeps = isSoleCopy(partition, brokerId) ? servesWhatIsLeft(verdict, durability) : !damaged.has(topicPartitionKey(partition.topicId, partition.partition)) && survivesRestart(verdict, durability);
		const moved = replica.directoryId !== "" && !directories.some(({ directoryId }) => directoryId === replica.directoryId);
		if (!counted && !moved) return void 0;
		return {
			election: "when-needed",
			isr: without(partition.isr, brokerId),
			ineligible: keeps ? [] : [brokerId],
			...moved && { moved: {
				brokerId,
				directoryId: directoryForReplica(directories)
			} }
		};
	});
}
function partitionsWithoutReplicas(image, brokerId, reported, isActive) {
	const directoryId = directoryForReplica(image.brokers.get(brokerId)?.directories ?? []);
	return changePartitions(image, isActive, (partition) => {
		const fault = reported.get(topicPartitionKey(partition.topicId, partition.partition));
		if (fault === void 0 || !hasReplica(partition, brokerId)) return void 0;
		const wasOffline = isReplicaOffline(partition, brokerId);
		if (fault === "offline") return wasOffline ? void 0 : {
			election: "when-needed",
			moved: {
				brokerId,
				directoryId: OFFLINE_DIRECTORY
			}
		};
		const ineligible = isSoleCopy(partition, brokerId) ? [] : [brokerId];
		if (ineligible.length === 0 && !wasOffline) return void 0;
		return {
			election: "when-needed",
			ineligible,
			...wasOffline && { moved: {
				brokerId,
				directoryId
			} }
		};
	});
}
function partitionsAfterRemoval(image, brokerId, isActive) {
	return changePartitions(image, isActive, (partition) => hasReplica(partition, brokerId) ? {
		election: "when-needed",
		ineligible: [brokerId]
	} : void 0);
}
function partitionsAfterMinIsrChange(image, isActive, topic) {
	return changePartitions(image, isActive, (partition, { name }) => (topic === void 0 || name === topic) && (partition.elr.length > 0 || isReassigning(partition)) ? { election: "when-needed" } : void 0);
}
function partitionsToPreferredLeaders(image, isActive) {
	return changePartitions(image, isActive, (partition) => partition.leader !== partition.replicas[0]?.brokerId ? { election: "preferred" } : void 0);
}
function partitionContext(image, topic, isActive) {
	return {
		...inSyncMinimum(image, topic),
		isActive
	};
}
function changePartitions(image, isActive, request) {
	const records = [];
	for (const topic of image.topics.values()) {
		let context;
		for (const partition of topic.partitions) {
			const wanted = request(partition, topic);
			if (wanted === void 0) continue;
			context ??= partitionContext(image, topic.name, isActive);
			const record = changePartition(partition, wanted, context);
			if (record !== void 0) records.push(record);
		}
	}
	return records;
}
function excluding(isActive, brokerId) {
	return (id) => id !== brokerId && isActive(id);
}
function without(ids, brokerId) {
	return ids.filter((id) => id !== brokerId);
}
// packages/cluster/metadata/src/partition/partition-problems.ts
function partitionProblems(partition, minimum) {
	const problems = [];
	if (partition.leader === -1) problems.push("offline");
	if (!meetsMinimum(partition.isr, partition, minimum)) problems.push("below-min-isr");
	if (partition.isr.length < replicationFactor(partition)) problems.push("under-replicated");
	return problems;
}
// packages/cluster/metadata/src/placement/shares.ts
const NO_SHARE = {
	replicas: 0,
	leaders: 0
};
var Shares = class {
	#shares = /* @__PURE__ */ new Map();
	#changed = /* @__PURE__ */ new Set();
	#changedMax;
	constructor(partitions, changedMax) {
		this.#changedMax = changedMax;
		for (const partition of partitions) for (let index = 0; index < partition.seats.length; index++) this.#countInTopic(partition, index, 1);
	}
	get isFull() {
		return this.#changed.size >= this.#changedMax;
	}
	of(seat, topic) {
		return this.#shares.get(seat)?.get(topic) ?? NO_SHARE;
	}
	move(partition, index, to) {
		this.#count(partition, index, -1);
		partition.seats[index] = to;
		this.#count(partition, index, 1);
		this.#changed.add(partition);
	}
	prefer(partition, leader) {
		const order = [leader, ...partition.seats.filter((seat) => seat !== leader)];
		for (const [index, seat] of order.entries()) this.move(partition, index, seat);
	}
	#count(partition, index, by) {
		const seat = present(partition.seats[index], "a replica");
		seat.replicas += by;
		if (index === 0) seat.leaders += by;
		this.#countInTopic(partition, index, by);
	}
	#countInTopic({ topic, seats }, index, by) {
		const seat = present(seats[index], "a replica");
		const topics = getOrCreate(this.#shares, seat, () => /* @__PURE__ */ new Map());
		const share = getOrCreate(topics, topic, () => ({
			replicas: 0,
			leaders: 0
		}));
		share.replicas += by;
		if (index === 0) share.leaders += by;
	}
};
// packages/cluster/metadata/src/placement/even-leaders.ts
function evenLeaders(partitions, open, shares) {
	const counts = open.map(({ leaders }) => leaders);
	if (shares.isFull || Math.max(...counts) - Math.min(...counts) <= 1) return;
	const takers = new Set(open);
	const offers = /* @__PURE__ */ new Map();
	for (const partition of partitions) for (const offered of offersOf(offers, partition)) offered.add(partition);
	const donors = [...open];
	while (donors.length > 0 && !shares.isFull) {
		const donor = donors.reduce((fullest, seat) => seat.leaders > fullest.leaders ? seat : fullest);
		const chain = shortestChain(offers, donor, takers);
		if (chain.length === 0) donors.splice(donors.indexOf(donor), 1);
		for (const link of chain) handOver(offers, link, shares);
	}
}
function shortestChain(offers, donor, takers) {
	const reached = /* @__PURE__ */ new Map([[donor, void 0]]);
	let end;
	for (let front = [donor]; front.length > 0 && end === void 0;) {
		const next = [];
		for (const from of front) for (const [to, offered] of offers.get(from) ?? []) {
			if (offered.size === 0 || reached.has(to) || !takers.has(to)) continue;
			reached.set(to, {
				from,
				to
			});
			next.push(to);
			if (to.leaders < (end?.leaders ?? donor.leaders - 1)) end = to;
		}
		front = next;
	}
	const chain = [];
	for (let link = end && reached.get(end); link !== void 0; link = reached.get(link.from)) chain.push(link);
	return chain;
}
function handOver(offers, { from, to }, shares) {
	let chosen;
	let best = Number.NEGATIVE_INFINITY;
	let found = 0;
	for (const partition of offers.get(from)?.get(to) ?? []) {
		const surplus = shares.of(from, partition.topic).leaders - shares.of(to, partition.topic).leaders;
		if (surplus > best) [chosen, best] = [partition, surplus];
		if (++found === 16) break;
	}
	const partition = present(chosen, "a partition for each link");
	for (const offered of offersOf(offers, partition)) offered.delete(partition);
	shares.prefer(partition, to);
	for (const offered of offersOf(offers, partition)) offered.add(partition);
}
function offersOf(offers, { seats }) {
	const ofLeader = getOrCreate(offers, present(seats[0], "a preferred leader"), () => /* @__PURE__ */ new Map());
	return seats.slice(1).map((seat) => getOrCreate(ofLeader, seat, () => /* @__PURE__ */ new Set()));
}
// packages/cluster/metadata/src/placement/even-replicas.ts
const RACK_WEIGHT = 2 ** 15;
function evenReplicas(partitions, seating, shares) {
	do
		spread(partitions, seating, shares);
	while (level(partitions, seating.open, shares));
}
function spread(partitions, { seats, open }, shares) {
	const racks = new Set(seats.map(({ rack }) => rack)).size;
	const hosts = new Set(seats.map(({ host }) => host)).size;
	const givers = new Set(open);
	for (const partition of partitions) {
		const others = partition.seats.length - 1;
		const least = Math.floor(others / racks) * RACK_WEIGHT + Math.floor(others / hosts);
		const isCrowded = (seat) => givers.has(seat) && crowding(partition, seat, seat) > least;
		while (!shares.isFull && partition.seats.some(isCrowded)) if (!partition.seats.filter(isCrowded).sort((left, right) => right.replicas - left.replicas).some((donor) => moveApart(partition, donor, open, shares))) break;
	}
}
function moveApart(partition, donor, open, shares) {
	let best = donor;
	let least = crowding(partition, donor, donor);
	for (const seat of open) {
		const shared = crowding(partition, donor, seat);
		if (shared > least || shared === least && (best === donor || seat.replicas >= best.replicas)) continue;
		best = seat;
		least = shared;
	}
	if (best !== donor) shares.move(partition, partition.seats.indexOf(donor), best);
	return best !== donor;
}
function crowding({ seats }, donor, seat) {
	let shared = 0;
	for (const other of seats) {
		if (other === donor) continue;
		if (other === seat) return Number.POSITIVE_INFINITY;
		if (other.rack === seat.rack) shared += RACK_WEIGHT;
		if (other.host === seat.host) shared++;
	}
	return shared;
}
function level(partitions, open, shares) {
	const held = /* @__PURE__ */ new Map();
	for (const partition of partitions) for (const seat of partition.seats) getOrCreate(held, seat, () => []).push(partition);
	const donors = open.map((seat) => ({
		seat,
		held: held.get(seat) ?? [],
		at: 0,
		closed: /* @__PURE__ */ new Set()
	}));
	let moved = false;
	while (donors.length > 0 && !shares.isFull) {
		const donor = donors.reduce((fullest, each) => each.seat.replicas > fullest.seat.replicas ? each : fullest);
		const taker = emptiest(open, donor);
		if (taker === void 0) donors.splice(donors.indexOf(donor), 1);
		else if (give(donor, taker, shares)) moved = true;
		else donor.closed.add(taker);
	}
	return moved;
}
function emptiest(open, { seat: donor, closed }) {
	let found;
	for (const seat of open) if (seat.replicas < (found?.replicas ?? donor.replicas - 1) && !closed.has(seat)) found = seat;
	return found;
}
function give(donor, taker, shares) {
	const { seat, held } = donor;
	let bestAt = -1;
	let best = Number.NEGATIVE_INFINITY;
	for (let step = 0, found = 0; step < held.length && found < 16; step++, donor.at++) {
		donor.at %= held.length;
		const partition = present(held[donor.at], "a partition of the donor");
		if (crowding(partition, seat, taker) > crowding(partition, seat, seat)) continue;
		found++;
		const merit = meritOf(partition, seat, taker, shares);
		if (merit <= best) continue;
		bestAt = donor.at;
		best = merit;
	}
	const partition = held[bestAt];
	if (partition === void 0) return false;
	held[bestAt] = present(held.at(-1), "a partition of the donor");
	held.pop();
	shares.move(partition, partition.seats.indexOf(seat), taker);
	return true;
}
function meritOf({ topic, seats }, donor, taker, shares) {
	const given = shares.of(donor, topic);
	const taken = shares.of(taker, topic);
	const lacksLeaders = given.leaders > taken.leaders && donor.leaders > taker.leaders + 1;
	return 2 * (given.replicas - taken.replicas) + (lacksLeaders === (seats[0] === donor) ? 1 : 0);
}
// packages/cluster/metadata/src/placement/place-replicas.ts
function placeReplicas(request, random) {
	const { brokers, replicationFactor } = request;
	assert(replicationFactor >= 1 && replicationFactor <= brokers.length, "each replica has its own broker", {
		replicationFactor,
		brokerCount: brokers.length
	});
	const ring = takeSeats(brokers);
	const seats = new Map(ring.map((seat) => [seat.brokerId, seat]));
	for (const ids of request.existing) countReplicas(ids.map((id) => seats.get(id)));
	const start = randomInteger(random, 0, ring.length);
	const placed = [];
	for (let partition = 0; partition < request.partitionCount; partition++) {
		const ids = placePartition(ring, start + partition, replicationFactor);
		countReplicas(ids.map((id) => seats.get(id)));
		placed.push(ids);
	}
	return placed;
}
function takeSeats(brokers) {
	const ring = alternateRacks(brokers);
	const racks = /* @__PURE__ */ new Map();
	const hosts = /* @__PURE__ */ new Map();
	const numberOf = (name, numbers) => {
		const number = numbers.get(name) ?? numbers.size;
		numbers.set(name, number);
		return number;
	};
	return ring.map(({ brokerId, rack, host }) => ({
		brokerId,
		rack: numberOf(rack, racks),
		host: numberOf(host === "" ? `of broker ${brokerId} alone` : `host ${host}`, hosts),
		leaders: 0,
		replicas: 0
	}));
}
function placePartition(ring, start, replicationFactor) {
	const taken = new Taken(ring.length);
	while (taken.chosen.length < replicationFactor) taken.add(present(bestSeat(ring, start, taken), "a broker that is not chosen"));
	return taken.chosen.map(({ brokerId }) => brokerId);
}
var Taken = class {
	chosen = [];
	inRack;
	onHost;
	constructor(seatCount) {
		this.inRack = new Uint16Array(seatCount);
		this.onHost = new Uint16Array(seatCount);
	}
	add(seat) {
		this.chosen.push(seat);
		this.inRack[seat.rack] = (this.inRack[seat.rack] ?? 0) + 1;
		this.onHost[seat.host] = (this.onHost[seat.host] ?? 0) + 1;
	}
};
function bestSeat(ring, start, { chosen, inRack, onHost }) {
	const isLeader = chosen.length === 0;
	const taken = new Set(chosen);
	let best;
	let bestRack = 0;
	let bestHost = 0;
	for (let step = 0; step < ring.length; step++) {
		const seat = present(ring[(start + step) % ring.length], "a seat of the ring");
		const rack = inRack[seat.rack] ?? 0;
		const host = onHost[seat.host] ?? 0;
		if (best !== void 0) {
			if ((rack - bestRack || host - bestHost || (isLeader ? seat.leaders - best.leaders : 0) || seat.replicas - best.replicas) >= 0) continue;
		}
		if (taken.has(seat)) continue;
		best = seat;
		bestRack = rack;
		bestHost = host;
	}
	return best;
}
function countReplicas(replicas) {
	for (const [index, seat] of replicas.entries()) if (seat !== void 0) countReplica(seat, index);
}
function countReplica(seat, index) {
	seat.replicas++;
	if (index === 0) seat.leaders++;
}
function alternateRacks(brokers) {
	const racks = /* @__PURE__ */ new Map();
	for (const broker of [...brokers].sort((left, right) => left.brokerId - right.brokerId)) {
		const rack = racks.get(broker.rack);
		if (rack === void 0) racks.set(broker.rack, [broker]);
		else rack.push(broker);
	}
	const ordered = [...racks].sort(([left], [right]) => left < right ? -1 : 1).map(([, members]) => members);
	const ring = [];
	for (let turn = 0; ring.length < brokers.length; turn++) for (const members of ordered) {
		const broker = members[turn];
		if (broker !== void 0) ring.push(broker);
	}
	return ring;
}
// packages/cluster/metadata/src/placement/move-replicas.ts
function moveReplicas(request) {
	const seats = takeSeats(request.brokers);
	const byId = new Map(seats.map((seat) => [seat.brokerId, seat]));
	const open = seats.filter(({ brokerId }) => request.targets.has(brokerId) && !request.leaving.has(brokerId));
	for (const ids of request.existing) countReplicas(ids.map((id) => byId.get(id)));
	const kept = request.partitions.map((ids) => {
		return withFactor(ids.map((id) => request.leaving.has(id) ? void 0 : byId.get(id)), request.replicationFactor ?? ids.length);
	});
	for (const slots of kept) countReplicas(slots);
	const filled = kept.map((slots, index) => fill(slots, {
		seats,
		open,
		start: request.start + index
	}));
	if (request.even) {
		const movable = scattered(filled.map((slots, index) => slots && {
			topic: request.topics?.[index] ?? 0,
			seats: slots
		}).filter((each) => each !== void 0), request.start);
		const shares = new Shares(movable, request.changedMax ?? Number.POSITIVE_INFINITY);
		evenReplicas(movable, {
			seats,
			open
		}, shares);
		evenLeaders(movable, open, shares);
	}
	return filled.map((slots) => slots?.map(({ brokerId }) => brokerId));
}
function withFactor(slots, replicationFactor) {
	const result = [...slots];
	while (result.length < replicationFactor) result.push(void 0);
	while (result.length > replicationFactor) {
		const hole = result.lastIndexOf(void 0);
		result.splice(hole < 0 ? result.length - 1 : hole, 1);
	}
	return result;
}
function fill(slots, { seats, open, start }) {
	if (slots.every((seat) => seat !== void 0)) return [...slots];
	const taken = takenBy(slots, seats.length);
	const result = [...slots];
	for (const [index, slot] of slots.entries()) {
		if (slot !== void 0) continue;
		const seat = bestSeat(open, start, taken);
		if (seat === void 0) return void 0;
		taken.add(seat);
		result[index] = seat;
		countReplica(seat, index);
	}
	return result.map((seat) => present(seat, "a broker for each replica"));
}
function takenBy(slots, seatCount) {
	const taken = new Taken(seatCount);
	for (const seat of slots) if (seat !== void 0) taken.add(seat);
	return taken;
}
const STRIDE = 15485863;
function scattered(partitions, start) {
	return partitions.map((_, index) => present(partitions[(start + index * STRIDE) % partitions.length], "a partition"));
}
// packages/cluster/metadata/src/placement/balance-replicas.ts
function balanceReplicas({ topics, ...request }) {
	const placed = moveReplicas({
		...request,
		leaving: /* @__PURE__ */ new Set(),
		partitions: topics.flat(),
		topics: topics.flatMap((partitions, topic) => partitions.map(() => topic)),
		existing: [],
		even: true
	});
	let at = 0;
	return topics.map((partitions) => partitions.map(() => placed[at++]));
}
// packages/cluster/metadata/src/placement/validate-assignment.ts
function assignmentProblem(assignments, options) {
	const numbers = assignments.map(({ partition }) => partition).sort((left, right) => left - right);
	const { firstPartition } = options;
	if (numbers.some((partition, index) => partition !== firstPartition + index)) return `The assignment must name each new partition once, from ${firstPartition} to ${firstPartition + assignments.length - 1}; it names ${numbers.join(", ")}.`;
	const replicationFactor = options.replicationFactor ?? assignments[0]?.brokerIds.length ?? 0;
	for (const { partition, brokerIds } of assignments) {
		if (brokerIds.length === 0) return `Partition ${partition} is assigned to no broker. Name at least one.`;
		if (brokerIds.length !== replicationFactor) return `Partition ${partition} is assigned to ${brokerIds.length} brokers, others to ${replicationFactor}. Give all partitions of a topic as many replicas.`;
		if (new Set(brokerIds).size !== brokerIds.length) return `Partition ${partition} is assigned to a broker twice. Name each broker once.`;
		const unknown = brokerIds.find((id) => !options.isRegistered(id));
		if (unknown !== void 0) return `Partition ${partition} is assigned to broker ${unknown}, which is not registered. Name brokers of this cluster.`;
		const cordoned = brokerIds.find((id) => options.isCordoned(id));
		if (cordoned !== void 0) return `Partition ${partition} is assigned to broker ${cordoned}, which is cordoned. Name others, or remove its cordoned.log.dirs.`;
		if (!brokerIds.some(options.isActive)) return `Partition ${partition} is assigned to brokers that are all fenced or shutting down. Start one of them first, or name others.`;
	}
}
// packages/cluster/metadata/src/timeline/affected-topics.ts
var AffectedTopics = class {
	#topics = /* @__PURE__ */ new Map();
	add(topic, partition) {
		getOrCreate(this.#topics, topic, () => /* @__PURE__ */ new Set()).add(partition);
	}
	sorted() {
		return [...this.#topics].sort(([left], [right]) => left < right ? -1 : 1).map(([topic, partitions]) => ({
			topic,
			partitions: [...partitions].sort((left, right) => left - right)
		}));
	}
};
function joinTopics(one, other) {
	const all = new AffectedTopics();
	for (const { topic, partitions } of [...one, ...other]) for (const partition of partitions) all.add(topic, partition);
	return all.sorted();
}
function countPartitions(topics) {
	return topics.reduce((sum, { partitions }) => sum + partitions.length, 0);
}
function brokersText(brokerIds) {
	return `${brokerIds.length === 1 ? "broker" : "brokers"} ${brokerIds.join(", ")}`;
}
// packages/cluster/metadata/src/timeline/timeline.ts
const EVENTS_PER_KIND_MAX = 2e3;
const BYTES_PER_KIND_MAX = 4194304;
const EVENTS_PER_GROUP_MAX = 200;
const COPIES_BYTES_MAX = 1048576;
const TEXT_LENGTH_MAX = 500;
const EXTENSION_MS_MAX = 1e4;
const EXTENDED_PARTITIONS_MAX = 1e3;
const REPETITION_GAP_MS_MAX = 6e4;
var Timeline = class {
	run;
	#clock;
	#metadataOffset;
	#startedMs;
	#entries = /* @__PURE__ */ new Map();
	#shelves = /* @__PURE__ */ new Map();
	#groups = /* @__PURE__ */ new Map();
	#latest = /* @__PURE__ */ new Map();
	#listeners = /* @__PURE__ */ new Set();
	#sequence = 0;
	constructor(clock, name, metadataOffset) {
		this.#clock = clock;
		this.#metadataOffset = metadataOffset;
		this.#startedMs = Math.floor(clock.wallMs());
		this.run = `${name}-${this.#startedMs.toString(36)}`;
	}
	record(happening) {
		this.#record(happening, this.#once());
	}
	extend(happening) {
		const now = this.#once();
		const like = this.#like(happening);
		if (like !== void 0 && isWithin(now.timeMs - like.event.timeMs, EXTENSION_MS_MAX)) {
			const topics = joinTopics(like.event.topics, happening.topics ?? []);
			const total = like.event.partitionCount + countPartitions(happening.topics ?? []);
			if (total <= EXTENDED_PARTITIONS_MAX && countPartitions(topics) === total) {
				this.#revise(like, {
					topics,
					lastTimeMs: now.timeMs
				});
				return;
			}
		}
		this.#latest.set(likenessOf(happening), this.#record(happening, now));
	}
	repeat(happening, repetitions) {
		const like = this.#like(happening);
		if (like === void 0 || !isWithin(repetitions.timeMs - like.event.lastTimeMs, REPETITION_GAP_MS_MAX)) {
			this.#latest.set(likenessOf(happening), this.#record(happening, repetitions));
			return;
		}
		this.#revise(like, {
			topics: joinTopics(like.event.topics, happening.topics ?? []),
			count: Math.min(like.event.count + repetitions.count, 2 ** 32 - 1),
			lastTimeMs: repetitions.lastTimeMs
		});
	}
	derive(happening, { id, timeMs }) {
		const event = eventOf(happening, id, {
			timeMs,
			lastTimeMs: timeMs,
			count: 1
		});
		const revision = happening.cause === "" ? 0 : 1;
		if (this.#put({
			event,
			revision,
			metadataOffset: this.#metadataOffset()
		}, this.run)) this.#changed();
	}
	merge({ events, dropped }, source) {
		const added = events.filter((recorded) => this.#put(recorded, source));
		for (const { kind, untilMs } of dropped) {
			const shelf = this.#shelf(kind);
			shelf.droppedUntilMs = Math.max(shelf.droppedUntilMs, untilMs);
		}
		if (added.length > 0) this.#changed();
	}
	read(after, isWanted = () => true) {
		const from = after?.run === this.run ? after.sequence : 0;
		const events = [];
		let [bytes, sequence] = [0, this.#sequence];
		for (const entry of from < sequence ? this.#entries.values() : []) {
			if (entry.sequence <= from || !isWanted(entry.source)) continue;
			events.push(entry.recorded);
			bytes += entry.bytes;
			if (bytes < COPIES_BYTES_MAX) continue;
			sequence = entry.sequence;
			break;
		}
		const dropped = [...this.#shelves].map(([kind, { droppedUntilMs }]) => ({
			kind,
			untilMs: droppedUntilMs
		})).filter(({ untilMs }) => untilMs > 0);
		const next = {
			run: this.run,
			sequence
		};
		return {
			copies: {
				events,
				dropped
			},
			next,
			hasMore: sequence < this.#sequence,
			problems: []
		};
	}
	has(id) {
		return this.#entries.has(id);
	}
	*events(kinds) {
		for (const { entries } of this.#shelvesOf(kinds)) for (const { event, recorded } of entries) yield {
			event,
			metadataOffset: recorded.metadataOffset
		};
	}
	completeSinceMs(kinds, groupId) {
		let sinceMs = this.#startedMs;
		for (const { event, recorded } of this.#entries.values()) if (recorded.revision > 0) sinceMs = Math.min(sinceMs, event.timeMs);
		for (const { droppedUntilMs } of this.#shelvesOf(kinds)) sinceMs = Math.max(sinceMs, droppedUntilMs + 1);
		sinceMs = Math.min(sinceMs, Number.MAX_SAFE_INTEGER);
		if (kinds.length > 0 && !kinds.includes("group-rebalanced")) return sinceMs;
		for (const [id, entries] of this.#groups) if (entries.size >= EVENTS_PER_GROUP_MAX && (groupId ?? id) === id) sinceMs = Math.max(sinceMs, oldestOf(entries)?.event.timeMs ?? 0);
		return sinceMs;
	}
	onChange(listener) {
		this.#listeners.add(listener);
		return () => this.#listeners.delete(listener);
	}
	#once() {
		const timeMs = Math.floor(this.#clock.wallMs());
		return {
			timeMs,
			lastTimeMs: timeMs,
			count: 1
		};
	}
	#record(happening, repetitions) {
		const id = `${this.run}-${String(++this.#sequence).padStart(9, "0")}`;
		const event = eventOf(happening, id, repetitions);
		if (this.#put({
			event,
			revision: 1,
			metadataOffset: this.#metadataOffset()
		}, this.run)) this.#changed();
		return id;
	}
	#like(happening) {
		if (this.#latest.size > EVENTS_PER_KIND_MAX) this.#latest.clear();
		return this.#entries.get(this.#latest.get(likenessOf(happening)) ?? "");
	}
	#revise({ event, recorded }, change) {
		const revised = {
			...event,
			...change,
			partitionCount: countPartitions(change.topics)
		};
		if (this.#put({
			...recorded,
			event: revised,
			revision: recorded.revision + 1
		}, this.run)) this.#changed();
	}
	#put(recorded, source) {
		const { event } = recorded;
		if (event === void 0) return false;
		const shelf = this.#shelf(event.kind);
		const before = this.#entries.get(event.id);
		if (before !== void 0 && before.recorded.revision >= recorded.revision) return false;
		if (before !== void 0) this.#remove(before);
		const entry = {
			recorded,
			event,
			sequence: ++this.#sequence,
			source,
			bytes: bytesOf(event)
		};
		this.#entries.set(event.id, entry);
		shelf.entries.add(entry);
		shelf.bytes += entry.bytes;
		if (event.groupId !== "") {
			const ofGroup = getOrCreate(this.#groups, event.groupId, () => /* @__PURE__ */ new Set()).add(entry);
			if (ofGroup.size > EVENTS_PER_GROUP_MAX) this.#remove(oldestOf(ofGroup) ?? entry);
		}
		while (shelf.entries.size > EVENTS_PER_KIND_MAX || shelf.bytes > BYTES_PER_KIND_MAX && shelf.entries.size > 1) {
			const oldest = oldestOf(shelf.entries) ?? entry;
			shelf.droppedUntilMs = Math.max(shelf.droppedUntilMs, oldest.event.lastTimeMs);
			this.#remove(oldest);
		}
		return this.#entries.has(event.id);
	}
	#remove(entry) {
		const { id, kind, groupId } = entry.event;
		const shelf = this.#shelf(kind);
		this.#entries.delete(id);
		shelf.entries.delete(entry);
		shelf.bytes -= entry.bytes;
		const ofGroup = this.#groups.get(groupId);
		if (ofGroup?.delete(entry) === true && ofGroup.size === 0) this.#groups.delete(groupId);
	}
	#shelf(kind) {
		return getOrCreate(this.#shelves, kind, () => ({
			entries: /* @__PURE__ */ new Set(),
			bytes: 0,
			droppedUntilMs: 0
		}));
	}
	#shelvesOf(kinds) {
		return [...this.#shelves].filter(([kind]) => kinds.length === 0 || kinds.includes(kind)).map(([, shelf]) => shelf);
	}
	#changed() {
		for (const listener of [...this.#listeners]) listener();
	}
};
function secondsText(durationMs) {
	return `${durationMs < 2e3 ? Math.round(durationMs / 100) / 10 : Math.round(durationMs / 1e3)} s`;
}
function isWithin(gapMs, msMax) {
	return gapMs >= 0 && gapMs <= msMax;
}
function eventOf(happening, id, { timeMs, lastTimeMs, count }) {
	const { kind, summary, cause, nodeIds, groupId = "", topics = [] } = happening;
	const texts = {
		summary: clipped(summary),
		cause: clipped(cause)
	};
	const about = {
		nodeIds: [...new Set(nodeIds)],
		groupId,
		topics,
		partitionCount: countPartitions(topics)
	};
	return {
		id,
		kind,
		timeMs,
		lastTimeMs,
		count,
		...texts,
		...about
	};
}
function clipped(text) {
	return text.length <= TEXT_LENGTH_MAX ? text : `${[...text.slice(0, TEXT_LENGTH_MAX)].slice(0, -3).join("")}...`;
}
function likenessOf({ kind, summary, cause }) {
	return `${kind}\n${clipped(summary)}\n${clipped(cause)}`;
}
function bytesOf({ summary, cause, groupId, topics }) {
	const texts = 300 + summary.length + cause.length + groupId.length;
	return topics.reduce((sum, { topic, partitions }) => sum + 60 + topic.length + 8 * partitions.length, texts);
}
function oldestOf(entries) {
	let oldest;
	for (const entry of entries) {
		const { lastTimeMs, id } = entry.event;
		if ((oldest === void 0 ? 1 : oldest.event.lastTimeMs - lastTimeMs || (id < oldest.event.id ? 1 : -1)) > 0) oldest = entry;
	}
	return oldest;
}
// packages/cluster/log/src/age-clock.ts
var AgeClock = class {
	#clock;
	#isCredulous;
	#ageMs;
	#monotonicMs;
	constructor(clock, isCredulous = false) {
		this.#clock = clock;
		this.#isCredulous = isCredulous;
		this.#monotonicMs = clock.nowMs();
		this.#ageMs = clock.wallMs();
	}
	nowMs() {
		const monotonicMs = this.#clock.nowMs();
		const wallMs = this.#clock.wallMs();
		this.#ageMs = this.#isCredulous ? wallMs : Math.min(wallMs, this.#ageMs + monotonicMs - this.#monotonicMs);
		this.#monotonicMs = monotonicMs;
		return Math.floor(this.#ageMs);
	}
	continueFrom(lastKnownMs) {
		this.#ageMs = Math.min(this.nowMs(), lastKnownMs);
	}
};
// packages/cluster/log/src/checked-file.ts
const MAGIC = 1297042500;
const HEADER_BYTES = 16;
const CRC_AT$1 = 12;
const CHECKED_FILE_KINDS = {
	meta: {
		code: 1,
		version: 1
	},
	checkpoint: {
		code: 2,
		version: 3
	},
	compactedCheckpoint: {
		code: 2,
		version: 4
	},
	transactionalCheckpoint: {
		code: 2,
		version: 5
	},
	clean: {
		code: 3,
		version: 1
	},
	damaged: {
		code: 4,
		version: 1
	},
	state: {
		code: 5,
		version: 2
	},
	unreported: {
		code: 6,
		version: 1
	}
};
async function readCheckedFile(ports, path, kind) {
	let bytes;
	try {
		bytes = await readFile(ports.disk, path, "journal");
	} catch (error) {
		if (isMissing(error)) return { kind: "missing" };
		throw error;
	}
	try {
		return {
			kind: "valid",
			payload: decode$1(bytes, kind, ports.checksum)
		};
	} catch (error) {
		if (error instanceof MalformedBytesError) return {
			kind: "invalid",
			fault: error.message
		};
		throw error;
	}
}
async function replaceCheckedFile(ports, target, kind, payload) {
	const path = `${target.directory}/${target.name}`;
	await writeCheckedFile(ports, `${path}.new`, kind, payload);
	await ports.disk.rename(`${path}.new`, path);
	await ports.disk.syncDirectory(target.directory);
}
async function writeCheckedFile(ports, path, kind, payload) {
	const file = await ports.disk.open(path, {
		lane: "checkpoint",
		mode: "createOrOpen"
	});
	try {
		await file.truncate(0);
		await file.write(0, [encodeHeader(kind, payload, ports.checksum), payload]);
		await file.sync();
	} finally {
		await file.close();
	}
}
async function readFile(disk, path, lane) {
	const file = await disk.open(path, {
		lane,
		mode: "existing"
	});
	try {
		const bytes = new Uint8Array(await file.size());
		return bytes.subarray(0, await file.read(0, bytes));
	} finally {
		await file.close();
	}
}
async function readIfThere(disk, path, lane) {
	try {
		return await readFile(disk, path, lane);
	} catch (error) {
		if (isMissing(error)) return /* @__PURE__ */ new Uint8Array(0);
		throw error;
	}
}
function encodeHeader(kind, payload, checksum) {
	const { code, version } = CHECKED_FILE_KINDS[kind];
	const writer = new ByteWriter(HEADER_BYTES).uint32(MAGIC).int8(code).int8(version).int16(0);
	writer.uint32(payload.length).uint32(0);
	const header = writer.finish();
	const crc = checksum.crc32c(payload, checksum.crc32c(header.subarray(0, CRC_AT$1)));
	new DataView(header.buffer, header.byteOffset, HEADER_BYTES).setUint32(CRC_AT$1, crc);
	return header;
}
function decode$1(bytes, kind, checksum) {
	const reader = new ByteReader(bytes);
	const magic = reader.uint32();
	const [code, version] = [reader.int8(), reader.int8()];
	reader.int16();
	const length = reader.uint32();
	const crc = reader.uint32();
	const payload = reader.bytes(length);
	const known = CHECKED_FILE_KINDS[kind];
	if (magic !== MAGIC || code !== known.code) throw new MalformedBytesError(`not a ${kind} file`);
	const isLaterCheckpoint = kind === "checkpoint" && version > known.version && version <= CHECKED_FILE_KINDS.transactionalCheckpoint.version;
	if (version !== known.version && !isLaterCheckpoint) throw new MalformedBytesError(`version ${version} of a ${kind} file is not supported; this program reads ${known.version}`);
	if (reader.remaining > 0) throw new MalformedBytesError(`${reader.remaining} unexpected bytes after a ${kind} file`);
	if (crc !== checksum.crc32c(payload, checksum.crc32c(bytes.subarray(0, CRC_AT$1)))) throw new MalformedBytesError(`the checksum of a ${kind} file is wrong`);
	return payload;
}
const FRAME_PAYLOAD_BYTES_MAX = 33554432;
const FILE_MAGIC = 1296715340;
const FILE_VERSION = 1;
const FRAME_MAGIC = 19782;
function encodeFileHeader(header, checksum) {
	const bytes = /* @__PURE__ */ new Uint8Array(32);
	const view = new DataView(bytes.buffer);
	view.setUint32(0, FILE_MAGIC);
	view.setUint16(4, FILE_VERSION);
	setInt64$1(view, 8, header.firstSequence);
	view.setUint32(16, header.previousCrc);
	view.setUint32(20, header.salt);
	view.setUint32(24, checksum.crc32c(bytes.subarray(0, 24)));
	return bytes;
}
function decodeFileHeader(bytes, checksum) {
	if (bytes.length < 32) return void 0;
	const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
	if (view.getUint32(0) !== FILE_MAGIC || view.getUint16(4) !== FILE_VERSION) return void 0;
	if (view.getUint32(24) !== checksum.crc32c(bytes.subarray(0, 24))) return void 0;
	return {
		firstSequence: getInt64$1(view, 8),
		previousCrc: view.getUint32(16),
		salt: view.getUint32(20)
	};
}
function encodeFrameHeader(into, frame, payload, salt, checksum) {
	const view = new DataView(into.buffer, into.byteOffset, 32);
	view.setUint32(4, payload.bytes);
	view.setUint32(8, frame.previousCrc);
	view.setUint16(12, FRAME_MAGIC);
	view.setUint8(14, frame.type);
	view.setUint8(15, 0);
	setInt64$1(view, 16, frame.sequence);
	setInt64$1(view, 24, frame.durableEnd);
	let crc = checksum.crc32c(into.subarray(4, 32), salt);
	for (const part of payload.parts) crc = checksum.crc32c(part, crc);
	view.setUint32(0, crc);
	return crc;
}
function mayBeFrame(bytes, position) {
	return bytes[position + 12] === 77 && bytes[position + 13] === 70;
}
function decodeFrame(bytes, position, checksum) {
	if (position + 32 > bytes.length) return void 0;
	const view = new DataView(bytes.buffer, bytes.byteOffset + position, 32);
	if (view.getUint16(12) !== FRAME_MAGIC) return void 0;
	const length = view.getUint32(4);
	const end = position + 32 + length;
	if (length > 33554432 || end > bytes.length) return void 0;
	const crc = view.getUint32(0);
	if (crc !== checksum(position + 4, end)) return void 0;
	return {
		crc,
		previousCrc: view.getUint32(8),
		type: view.getUint8(14),
		sequence: getInt64$1(view, 16),
		durableEnd: getInt64$1(view, 24),
		payload: bytes.subarray(position + 32, end)
	};
}
function setInt64$1(view, at, value) {
	view.setInt32(at, Math.floor(value / 2 ** 32));
	view.setUint32(at + 4, value >>> 0);
}
function getInt64$1(view, at) {
	return view.getInt32(at) * 2 ** 32 + view.getUint32(at + 4);
}
// packages/cluster/log/src/journal/range-checksums.ts
const STEP_BYTES = 64;
var RangeChecksums = class {
	#bytes;
	#checksum;
	#steps;
	#stepCount = 1;
	constructor(bytes, checksum) {
		this.#bytes = bytes;
		this.#checksum = checksum;
		this.#steps = new Uint32Array(Math.floor(bytes.length / STEP_BYTES) + 1);
	}
	crc32c(start, end, previous) {
		assert(start <= end && end <= this.#bytes.length, "a range lies within its bytes", {
			start,
			end
		});
		return joinCrc32c(this.#upTo(start) ^ previous, this.#upTo(end), end - start);
	}
	#upTo(end) {
		const step = Math.floor(end / STEP_BYTES);
		for (; this.#stepCount <= step; this.#stepCount++) {
			const at = this.#stepCount * STEP_BYTES;
			const before = this.#steps[this.#stepCount - 1];
			this.#steps[this.#stepCount] = this.#checksum.crc32c(this.#bytes.subarray(at - STEP_BYTES, at), before);
		}
		return this.#checksum.crc32c(this.#bytes.subarray(step * STEP_BYTES, end), this.#steps[step]);
	}
};
// packages/cluster/log/src/journal/frame-scan.ts
function scanFile(bytes, expected, checksum) {
	const header = decodeFileHeader(bytes.subarray(0, 32), checksum);
	if (header === void 0 || header.firstSequence !== expected.firstSequence) return void 0;
	if (expected.previousCrc !== void 0 && header.previousCrc !== expected.previousCrc) return void 0;
	const frames = [];
	let position = 32;
	let crc = header.previousCrc;
	let sequence = header.firstSequence;
	let durableEnd = header.firstSequence;
	const checksumOf = (start, end) => checksum.crc32c(bytes.subarray(start, end), header.salt);
	for (;;) {
		const frame = decodeFrame(bytes, position, checksumOf);
		if (frame === void 0 || frame.previousCrc !== crc || frame.sequence !== sequence) break;
		frames.push(frame);
		position += 32 + frame.payload.length;
		crc = frame.crc;
		sequence = frame.sequence + 1;
		durableEnd = Math.max(durableEnd, frame.durableEnd);
	}
	const later = durableEndBehind(bytes, position, header.salt);
	return {
		salt: header.salt,
		frames,
		endBytes: position,
		endCrc: crc,
		endSequence: sequence,
		durableEnd: Math.max(durableEnd, later)
	};
}
function durableEndBehind(bytes, position, salt) {
	let ranges;
	const checksumOf = (start, end) => {
		ranges ??= new RangeChecksums(bytes.subarray(position), pureChecksum);
		return ranges.crc32c(start - position, end - position, salt);
	};
	let durableEnd = 0;
	for (let at = position; at + 32 <= bytes.length; at++) {
		if (!mayBeFrame(bytes, at)) continue;
		const frame = decodeFrame(bytes, at, checksumOf);
		if (frame === void 0) continue;
		durableEnd = Math.max(durableEnd, frame.durableEnd);
		at += 32 + frame.payload.length - 1;
	}
	return durableEnd;
}
// packages/cluster/log/src/journal/frame-recovery.ts
const NAME_DIGITS$2 = 20;
const NAME_PATTERN$2 = /^(\d{20})\.frames$/;
function fileName(firstSequence) {
	return `${String(firstSequence).padStart(NAME_DIGITS$2, "0")}.frames`;
}
async function recoverFiles(ports, options, onFrame) {
	const files = await listFiles(ports, options.directory);
	const first = files[0];
	if (first === void 0) {
		const needed = options.neededSequence ?? 0;
		return needed > 0 ? lost(options.directory, 0, 0, needed) : emptyTail(options.firstSequence ?? 0);
	}
	const needed = options.neededSequence ?? first.firstSequence;
	if (first.firstSequence > needed) return {
		...lost(first.path, 0, needed, first.firstSequence),
		isTrimmed: true
	};
	let expected = {
		firstSequence: first.firstSequence,
		previousCrc: void 0
	};
	const intact = [];
	for (const [index, { path }] of files.entries()) {
		const isLast = index === files.length - 1;
		const file = await ports.disk.open(path, {
			lane: "journal",
			mode: "existing"
		});
		const bytes = await readWhole(file);
		const scan = scanFile(bytes, expected, ports.checksum);
		if (scan === void 0) {
			await file.close();
			const isKnown = needed > expected.firstSequence;
			if (isLast && bytes.length <= 32 && !isKnown) return withoutUnborn(ports, options, path, intact, expected);
			return lost(path, 0, expected.firstSequence, Math.max(needed, expected.firstSequence + 1));
		}
		const nextFile = files[index + 1];
		if (nextFile === void 0) return finishLast(ports, options, {
			file,
			bytes,
			scan,
			intact
		}, onFrame);
		for (const frame of scan.frames) onFrame(frame);
		await file.close();
		if (scan.endSequence !== nextFile.firstSequence || scan.endBytes !== bytes.length) return lost(path, scan.endBytes, scan.endSequence, nextFile.firstSequence);
		intact.push({
			path,
			firstSequence: expected.firstSequence,
			sizeBytes: bytes.length
		});
		expected = {
			firstSequence: scan.endSequence,
			previousCrc: scan.endCrc
		};
	}
	assert(false, "the loop returns at the last file");
}
async function finishLast(ports, options, last, onFrame) {
	const { file, bytes, intact } = last;
	const cutAnyway = (options.plantedBugs ?? NO_BUGS).has("corruption-cut-as-torn-tail");
	const durableEnd = Math.max(last.scan.durableEnd, options.neededSequence ?? 0);
	const { scan, besideEnd } = await handOut(last.scan, durableEnd, options, onFrame);
	if (durableEnd > scan.endSequence && !cutAnyway) {
		await file.close();
		return lost(file.path, scan.endBytes, scan.endSequence, durableEnd);
	}
	const cutBytes = bytes.length - scan.endBytes;
	if (cutBytes > 0) await file.truncate(scan.endBytes);
	await file.write(unnamedStartBytes(scan), [bytes.subarray(unnamedStartBytes(scan), scan.endBytes)]);
	await file.sync();
	await ports.disk.syncDirectory(options.directory);
	const firstSequence = scan.endSequence - scan.frames.length;
	return {
		kind: "recovered",
		files: [...intact, {
			path: file.path,
			firstSequence,
			sizeBytes: 0
		}],
		file,
		salt: scan.salt,
		endBytes: scan.endBytes,
		endCrc: scan.endCrc,
		endSequence: scan.endSequence,
		namedEnd: Math.min(durableEnd, scan.endSequence),
		besideEnd,
		cutBytes
	};
}
async function handOut(scan, durableEnd, { confirm }, onFrame) {
	let endBytes = 32;
	let besideEnd = 0;
	for (const [index, frame] of scan.frames.entries()) {
		const isWhole = frame.sequence < durableEnd ? void 0 : await confirm?.(frame);
		if (isWhole === false) {
			const frames = scan.frames.slice(0, index);
			return {
				scan: {
					...scan,
					frames,
					endBytes,
					endCrc: frame.previousCrc,
					endSequence: frame.sequence
				},
				besideEnd
			};
		}
		if (isWhole) besideEnd = frame.sequence + 1;
		onFrame(frame);
		endBytes += 32 + frame.payload.length;
	}
	return {
		scan,
		besideEnd
	};
}
function unnamedStartBytes(scan) {
	let position = 32;
	for (const frame of scan.frames) {
		if (frame.sequence >= scan.durableEnd) break;
		position += 32 + frame.payload.length;
	}
	return position === 32 ? 0 : position;
}
async function withoutUnborn(ports, options, path, intact, expected) {
	await ports.disk.removeFile(path);
	await ports.disk.syncDirectory(options.directory);
	return {
		...emptyTail(expected.firstSequence),
		files: intact,
		endCrc: expected.previousCrc ?? 0
	};
}
function emptyTail(endSequence) {
	return {
		kind: "recovered",
		files: [],
		file: void 0,
		salt: 0,
		endBytes: 0,
		endCrc: 0,
		endSequence,
		namedEnd: endSequence,
		besideEnd: 0,
		cutBytes: 0
	};
}
function lost(path, positionBytes, sequence, durableEnd) {
	return {
		kind: "corrupt",
		path,
		positionBytes,
		sequence,
		durableEnd,
		isTrimmed: false
	};
}
async function listFiles(ports, directory) {
	const files = [];
	for (const entry of await ports.disk.list(directory)) {
		const digits = NAME_PATTERN$2.exec(entry.name)?.[1];
		if (entry.kind === "file" && digits !== void 0) files.push({
			path: `${directory}/${entry.name}`,
			firstSequence: Number(digits)
		});
	}
	return files;
}
async function readWhole(file) {
	const bytes = new Uint8Array(await file.size());
	const count = await file.read(0, bytes);
	return bytes.subarray(0, count);
}
// packages/cluster/log/src/journal/frame-log.ts
const FILE_BYTES_MAX_DEFAULT = 16777216;
const WRITE_PARTS_MAX$1 = 1024;
var FrameLog = class FrameLog {
	#ports;
	#directory;
	#fileBytesMax;
	#files;
	#file;
	#salt;
	#endBytes;
	#endCrc;
	#writtenEnd;
	#durableEnd;
	#nextSequence;
	#namedEnd;
	#besideEnd;
	#waiting = [];
	#waitingBytes = 0;
	#running;
	#underWay = Promise.resolve();
	#following;
	#failure;
	#closed = false;
	constructor(ports, options, tail) {
		this.#ports = ports;
		this.#directory = options.directory;
		this.#fileBytesMax = options.fileBytesMax ?? FILE_BYTES_MAX_DEFAULT;
		this.#files = [...tail.files];
		this.#file = tail.file;
		this.#salt = tail.salt;
		this.#endBytes = tail.endBytes;
		this.#endCrc = tail.endCrc;
		this.#writtenEnd = tail.endSequence;
		this.#durableEnd = tail.endSequence;
		this.#nextSequence = tail.endSequence;
		this.#namedEnd = tail.namedEnd;
		this.#besideEnd = tail.besideEnd;
	}
	static async open(ports, options, onFrame) {
		await ports.disk.makeDirectory(options.directory);
		const found = await recoverFiles(ports, options, onFrame);
		if (found.kind === "corrupt") return found;
		const log = new FrameLog(ports, options, found);
		await log.#fileToWrite();
		return {
			kind: "open",
			log,
			cutBytes: found.cutBytes
		};
	}
	get nextSequence() {
		return this.#nextSequence;
	}
	get durableEnd() {
		return this.#durableEnd;
	}
	get waitingBytes() {
		return this.#waitingBytes;
	}
	get sizeBytes() {
		return this.#files.reduce((sum, file) => sum + file.sizeBytes, 0) + this.#endBytes;
	}
	append(type, parts, beside) {
		const bytes = byteLength(parts);
		assert(!this.#closed, "appends need an open log", { directory: this.#directory });
		assert(bytes <= FRAME_PAYLOAD_BYTES_MAX, "a payload is within its bound", { bytes });
		const sequence = this.#nextSequence++;
		this.#waiting.push({
			type,
			sequence,
			parts,
			bytes,
			beside
		});
		if (beside !== void 0) this.#besideEnd = this.#nextSequence;
		this.#waitingBytes += bytes + 32;
		return sequence;
	}
	flush() {
		if (this.#failure !== void 0) return Promise.reject(this.#failure);
		if (this.#waiting.length === 0) return this.#running?.promise ?? Promise.resolve();
		return this.#nextGroup();
	}
	async settle() {
		const end = this.#besideEnd;
		await this.flush();
		while (end > this.#namedEnd) await this.#nextGroup();
	}
	async trim(sequence) {
		assert(sequence <= this.#durableEnd, "only durable frames are trimmed", {
			sequence,
			durableEnd: this.#durableEnd
		});
		let removed = false;
		for (;;) {
			const oldest = this.#files[0];
			const endSequence = this.#files[1]?.firstSequence;
			if (oldest === void 0 || endSequence === void 0 || endSequence > sequence) break;
			this.#files.shift();
			await this.#ports.disk.removeFile(oldest.path);
			removed = true;
		}
		if (removed) await this.#ports.disk.syncDirectory(this.#directory);
	}
	async close() {
		if (this.#closed) return;
		if (this.#failure === void 0) await this.flush();
		await this.abandon();
	}
	async abandon() {
		if (this.#closed) return;
		this.#closed = true;
		await this.#running?.promise.catch(() => void 0);
		await this.#underWay;
		await this.#file?.close();
		this.#file = void 0;
	}
	#nextGroup() {
		const group = this.#following ?? flushGroup();
		this.#following = group;
		if (this.#running === void 0) this.#flushWaiting().catch((error) => this.#fail(error));
		return group.promise;
	}
	async #flushWaiting() {
		for (let group = this.#following; group !== void 0; group = this.#following) {
			this.#following = void 0;
			this.#running = group;
			if (this.#closed) {
				this.#fail(new DiskError("EOTHER", this.#directory, "the log was closed"));
				return;
			}
			const frames = this.#waiting;
			this.#waiting = [];
			this.#waitingBytes = 0;
			try {
				const file = await this.#fileToWrite(frames.length === 0 && this.#namedEnd < this.#writtenEnd);
				if (frames.length > 0) await this.#writeAll(file, frames);
			} catch (error) {
				this.#fail(error);
				return;
			}
			this.#running = void 0;
			group.resolve();
		}
	}
	#fail(error) {
		this.#failure = error;
		const groups = [this.#running, this.#following];
		this.#running = void 0;
		this.#following = void 0;
		for (const group of groups) group?.reject(error);
	}
	async #writeAll(file, frames) {
		const namedEnd = this.#durableEnd;
		const work = [this.#write(file, frames)];
		for (const { beside } of frames) if (beside !== void 0) work.push(beside.write());
		this.#underWay = Promise.allSettled(work);
		await Promise.all(work);
		this.#durableEnd = this.#writtenEnd;
		this.#namedEnd = Math.max(this.#namedEnd, namedEnd);
		for (const { beside } of frames) beside?.durable();
	}
	async #write(file, frames) {
		const headers = new Uint8Array(frames.length * 32);
		let parts = [];
		let bytes = 0;
		let isSplit = false;
		for (const [index, frame] of frames.entries()) {
			assert(frame.sequence === this.#writtenEnd, "frames are written in order", { sequence: frame.sequence });
			const header = headers.subarray(index * 32, (index + 1) * 32);
			const { type, sequence } = frame;
			const fields = {
				previousCrc: this.#endCrc,
				type,
				sequence,
				durableEnd: this.#durableEnd
			};
			this.#endCrc = encodeFrameHeader(header, fields, frame, this.#salt, this.#ports.checksum);
			if (parts.length > 0 && parts.length + 1 + frame.parts.length > WRITE_PARTS_MAX$1) {
				await file.write(this.#endBytes, parts);
				isSplit = true;
				this.#endBytes += bytes;
				parts = [];
				bytes = 0;
			}
			parts.push(header, ...frame.parts);
			bytes += 32 + frame.bytes;
			this.#writtenEnd = frame.sequence + 1;
		}
		if (isSplit) {
			await file.write(this.#endBytes, parts);
			await file.sync();
		} else await file.writeDurably(this.#endBytes, parts);
		this.#endBytes += bytes;
	}
	async #fileToWrite(isNew = false) {
		if (this.#file !== void 0 && this.#endBytes < this.#fileBytesMax && !isNew) return this.#file;
		const { disk, checksum, random } = this.#ports;
		assert(this.#writtenEnd === this.#durableEnd, "a new file starts after all frames before it are durable");
		const previous = this.#file;
		const last = this.#files.at(-1);
		if (previous !== void 0 && last !== void 0) this.#files[this.#files.length - 1] = {
			...last,
			sizeBytes: this.#endBytes
		};
		const path = `${this.#directory}/${fileName(this.#writtenEnd)}`;
		const salt = random.uint32();
		const file = await disk.open(path, {
			lane: "journal",
			mode: "create"
		});
		this.#file = file;
		const header = {
			firstSequence: this.#writtenEnd,
			previousCrc: this.#endCrc,
			salt
		};
		await file.write(0, [encodeFileHeader(header, checksum)]);
		await file.sync();
		await disk.syncDirectory(this.#directory);
		await previous?.close();
		this.#files.push({
			path,
			firstSequence: this.#writtenEnd,
			sizeBytes: 0
		});
		this.#salt = salt;
		this.#endBytes = 32;
		this.#namedEnd = this.#writtenEnd;
		return file;
	}
};
function flushGroup() {
	let resolve = () => void 0;
	let reject = () => void 0;
	return {
		promise: new Promise((fulfil, refuse) => {
			resolve = fulfil;
			reject = refuse;
		}),
		resolve,
		reject
	};
}
// packages/cluster/log/src/compaction/plan.ts
function compactionPlan(log, config, nowMs) {
	const dirtyStart = Math.max(log.startOffset, log.compactedEnd);
	let end = dirtyStart;
	let [cleanBytes, dirtyBytes, isOverdue] = [
		0,
		0,
		false
	];
	for (const [index, segment] of log.segments.entries()) {
		const segmentEnd = log.segments[index + 1]?.baseOffset;
		if (segmentEnd === void 0 || segmentEnd > log.stableEnd) break;
		if (segmentEnd <= dirtyStart) {
			cleanBytes += segment.sizeBytes;
			continue;
		}
		if (config.lagMsMin > 0 && segment.newestMs > nowMs - config.lagMsMin) break;
		dirtyBytes += segment.sizeBytes;
		isOverdue ||= segment.createdMs < nowMs - config.lagMsMax;
		end = segmentEnd;
	}
	const dirtyRatio = dirtyBytes === 0 ? 0 : dirtyBytes / (cleanBytes + dirtyBytes);
	const isDue = dirtyBytes > 0 && (isOverdue || dirtyRatio > config.dirtyRatioMin);
	return {
		dirtyStart,
		end,
		dirtyRatio,
		isOverdue,
		isDue,
		tombstoneMs: config.tombstoneMs
	};
}
function compareUrgency(left, right) {
	return Number(right.isOverdue) - Number(left.isOverdue) || right.dirtyRatio - left.dirtyRatio;
}
function segmentGroups(segments, end, segmentBytesMax) {
	const groups = [];
	let groupBytes = Number.POSITIVE_INFINITY;
	for (const segment of segments) {
		if (segment.baseOffset >= end) break;
		if (groupBytes + segment.sizeBytes > segmentBytesMax) {
			groups.push([]);
			groupBytes = 0;
		}
		groups.at(-1)?.push(segment);
		groupBytes += segment.sizeBytes;
	}
	return groups;
}
const CRC_AT = 32;
const NONE_ABORTED = [];
function abortedBy(bytes, header, position = 0) {
	const marker = markerIn(bytes, header, position);
	if (marker?.outcome !== "abort" || marker.transaction === void 0) return void 0;
	return {
		producerId: header.producerId,
		...marker.transaction,
		markerOffset: header.baseOffset
	};
}
function encodeAborted(transactions, checksum) {
	const writer = new ByteWriter(transactions.length * 36);
	for (const { producerId, firstOffset, markerOffset, stableOffset } of transactions) {
		const bytes = new ByteWriter(CRC_AT).int64(producerId).int64(firstOffset).int64(markerOffset).int64(stableOffset).finish();
		writer.bytes(bytes).uint32(checksum.crc32c(bytes));
	}
	return writer.finish();
}
function decodeAborted(bytes, count, checksum) {
	if (bytes.length < count * 36) return void 0;
	const reader = new ByteReader(bytes);
	const transactions = [];
	for (let at = 0; transactions.length < count; at += 36) {
		transactions.push({
			producerId: reader.int64(),
			firstOffset: reader.int64(),
			markerOffset: reader.int64(),
			stableOffset: reader.int64()
		});
		if (reader.uint32() !== checksum.crc32c(bytes.subarray(at, at + CRC_AT))) return void 0;
	}
	return transactions;
}
function countBelow(transactions, offset) {
	let low = 0;
	let high = transactions.length;
	while (low < high) {
		const middle = low + high >>> 1;
		if ((transactions[middle]?.markerOffset ?? 0) < offset) low = middle + 1;
		else high = middle;
	}
	return low;
}
function addTouching(transactions, { from, to }, found) {
	for (let index = countBelow(transactions, from); index < transactions.length; index++) {
		const each = transactions[index];
		if (each === void 0) break;
		if (each.firstOffset < to) found.push(each);
		if (each.stableOffset >= to) return false;
	}
	return true;
}
// packages/cluster/log/src/journal/partition-frames.ts
const TYPES = {
	append: 1,
	truncate: 2,
	create: 3,
	delete: 4,
	stray: 5,
	reset: 6,
	start: 7,
	epoch: 8,
	written: 9
};
function encodeJournalFrame(frame) {
	const writer = new ByteWriter(28).uint32(frame.log);
	const parts = [];
	switch (frame.kind) {
		case "append":
			writer.int64(frame.durableEnd).int64(frame.baseOffset).int64(frame.endOffset);
			parts.push(frame.batches);
			break;
		case "truncate":
			writer.int64(frame.durableEnd).int64(frame.endOffset);
			break;
		case "create":
			writeReplicaName(writer, frame.name);
			break;
		case "reset":
			writer.int64(frame.offset);
			writeEpochs(writer, frame.epochs);
			parts.push(frame.producers);
			break;
		case "start":
			writer.int64(frame.startOffset);
			break;
		case "epoch":
			writer.int32(frame.epoch).int64(frame.startOffset);
			break;
		case "written":
			writer.int64(frame.durableEnd).int64(frame.endOffset).int64(frame.segment);
			writer.uint32(frame.positionBytes).uint32(frame.sizeBytes).uint32(frame.crc).int64(frame.maxTimestamp);
			writeEpochs(writer, frame.epochs);
	}
	return {
		type: TYPES[frame.kind],
		parts: [writer.finish(), ...parts]
	};
}
function decodeJournalFrame(frame) {
	const reader = new ByteReader(frame.payload);
	const log = reader.uint32();
	switch (frame.type) {
		case TYPES.append: {
			const [durableEnd, baseOffset, endOffset] = [
				reader.int64(),
				reader.int64(),
				reader.int64()
			];
			return {
				kind: "append",
				log,
				durableEnd,
				baseOffset,
				endOffset,
				batches: reader.bytes(reader.remaining)
			};
		}
		case TYPES.truncate: return {
			kind: "truncate",
			log,
			durableEnd: reader.int64(),
			endOffset: reader.int64()
		};
		case TYPES.create: return {
			kind: "create",
			log,
			name: readReplicaName(reader)
		};
		case TYPES.delete: return {
			kind: "delete",
			log
		};
		case TYPES.stray: return {
			kind: "stray",
			log
		};
		case TYPES.reset: return {
			kind: "reset",
			log,
			offset: reader.int64(),
			epochs: readEpochs(reader),
			producers: reader.bytes(reader.remaining)
		};
		case TYPES.start: return {
			kind: "start",
			log,
			startOffset: reader.int64()
		};
		case TYPES.epoch: return {
			kind: "epoch",
			log,
			epoch: reader.int32(),
			startOffset: reader.int64()
		};
		case TYPES.written: return {
			kind: "written",
			log,
			durableEnd: reader.int64(),
			endOffset: reader.int64(),
			segment: reader.int64(),
			positionBytes: reader.uint32(),
			sizeBytes: reader.uint32(),
			crc: reader.uint32(),
			maxTimestamp: reader.int64(),
			epochs: readEpochs(reader)
		};
		default: throw new MalformedBytesError(`unknown journal frame type ${frame.type}; a newer version wrote it`);
	}
}
function writeReplicaName(writer, name) {
	writer.bytes(uuidToBytes(name.topicId)).int32(name.partition).int64(name.incarnation);
}
function readReplicaName(reader) {
	return {
		topicId: uuidFromBytes(reader.bytes(16)),
		partition: reader.int32(),
		incarnation: reader.int64()
	};
}
function writeEpochs(writer, epochs) {
	writer.uint32(epochs.length);
	for (const { epoch, startOffset } of epochs) writer.int32(epoch).int64(startOffset);
}
function readEpochs(reader) {
	const epochs = [];
	for (let left = reader.uint32(); left > 0; left--) {
		const entry = {
			epoch: reader.int32(),
			startOffset: reader.int64()
		};
		const last = epochs.at(-1);
		if (last !== void 0 && (entry.epoch <= last.epoch || entry.startOffset <= last.startOffset)) throw new MalformedBytesError(`epoch ${entry.epoch} follows epoch ${last.epoch}`);
		epochs.push(entry);
	}
	return epochs;
}
// packages/cluster/log/src/partition/append-checks.ts
function leaderRefusal(bytes, batches, log) {
	const refuse = (code, message) => ({
		kind: "refused",
		code,
		message
	});
	if (log.isClosed) return refuse("NOT_LEADER_OR_FOLLOWER", "this replica is gone; refresh the metadata");
	if (log.damagedAt !== void 0) return refuse("KAFKA_STORAGE_ERROR", `the disk lost records from offset ${log.damagedAt} on: this replica is read-only`);
	if (bytes.length > 33554404) return refuse("MESSAGE_TOO_LARGE", `an append of ${bytes.length} bytes is too large; send smaller batches`);
	const count = batches.reduce((sum, { header }) => sum + header.lastOffsetDelta + 1, 0);
	if (!Number.isSafeInteger(log.endOffset + count)) return refuse("INVALID_RECORD", `the partition has no offsets left after ${log.endOffset}`);
	if (batches.length > 1 && batches.some(({ header }) => header.producerId !== -1)) return refuse("INVALID_RECORD", "an idempotent producer must send one batch per partition at a time");
}
function followerFault(batches, log) {
	let { offset, epoch } = log;
	for (const { header } of batches) {
		if (header.baseOffset < offset || header.leaderEpoch < epoch) return `${`a batch at offset ${header.baseOffset}, epoch ${header.leaderEpoch}`} cannot follow offset ${offset}, epoch ${epoch}`;
		offset = batchEndOffset(header);
		epoch = header.leaderEpoch;
	}
}
function detached(bytes) {
	return bytes.buffer.byteLength > bytes.length * 2 ? bytes.slice() : bytes;
}
function assignBatches(bytes, batches, from) {
	const { leaderEpoch } = from;
	let { baseOffset } = from;
	return batches.map(({ header, position }) => {
		assignBatch(bytes, position, {
			baseOffset,
			leaderEpoch
		});
		const assigned = {
			header: {
				...header,
				baseOffset,
				leaderEpoch
			},
			position
		};
		baseOffset += header.lastOffsetDelta + 1;
		return assigned;
	});
}
function endOf(batches, from) {
	const last = batches.at(-1);
	return last === void 0 ? from : batchEndOffset(last.header);
}
// packages/cluster/log/src/partition/epoch-history.ts
var EpochHistory = class {
	#entries = [];
	get entries() {
		return this.#entries;
	}
	get latest() {
		return this.#entries.at(-1)?.epoch ?? -1;
	}
	begin(epoch, startOffset) {
		if (epoch === this.latest) return;
		this.truncateTo(startOffset);
		if (epoch === this.latest) return;
		assert(epoch > this.latest, "epochs in a log increase", {
			epoch,
			latest: this.latest
		});
		this.#entries.push({
			epoch,
			startOffset
		});
	}
	note(epoch, offset, logEnd) {
		if (this.epochAt(offset) === epoch) return;
		this.truncateTo(logEnd);
		this.begin(epoch, offset);
	}
	endOffsetFor(epoch, logEnd) {
		if (epoch > this.latest) return void 0;
		let found;
		for (const entry of this.#entries) {
			if (entry.epoch > epoch) return {
				epoch: found?.epoch ?? epoch,
				endOffset: entry.startOffset
			};
			found = entry;
		}
		return found === void 0 ? void 0 : {
			epoch: found.epoch,
			endOffset: logEnd
		};
	}
	epochAt(offset) {
		return this.#entries.findLast((entry) => entry.startOffset <= offset)?.epoch ?? -1;
	}
	truncateTo(endOffset) {
		while ((this.#entries.at(-1)?.startOffset ?? -1) >= endOffset) this.#entries.pop();
	}
	advanceStart(startOffset) {
		const covering = this.#entries.findLastIndex((entry) => entry.startOffset <= startOffset);
		if (covering < 0) return;
		const epoch = this.#entries[covering]?.epoch ?? -1;
		this.#entries.splice(0, covering + 1, {
			epoch,
			startOffset
		});
	}
	replaceWith(entries) {
		this.#entries = [...entries];
	}
};
// packages/cluster/log/src/partition/log-offsets.ts
var LogOffsets = class {
	start;
	end;
	flushed;
	flushing;
	flushedStart;
	flushingStart;
	captured;
	written;
	highWatermark;
	constructor(of) {
		this.start = of.startOffset;
		this.end = of.endOffset;
		this.flushed = of.endOffset;
		this.flushing = of.endOffset;
		this.flushedStart = of.startOffset;
		this.flushingStart = of.startOffset;
		this.captured = of.endOffset;
		this.written = of.endOffset;
		this.highWatermark = Math.max(of.startOffset, Math.min(of.highWatermark, of.endOffset));
	}
	reset(offset) {
		this.start = offset;
		this.end = offset;
		this.flushed = offset;
		this.flushing = offset;
		this.flushedStart = offset;
		this.flushingStart = offset;
		this.captured = offset;
		this.written = offset;
		this.highWatermark = offset;
	}
	cut(boundary) {
		assert(boundary >= this.start, "a log is cut at or above its start", {
			boundary,
			start: this.start
		});
		this.end = boundary;
		this.flushed = Math.min(this.flushed, boundary);
		this.flushing = Math.min(this.flushing, boundary);
		this.captured = Math.min(this.captured, boundary);
		this.written = Math.min(this.written, boundary);
		this.highWatermark = Math.min(this.highWatermark, boundary);
	}
	recovered(startOffset, endOffset) {
		assert(endOffset >= this.end, "a log ends at or after its last batch", {
			endOffset,
			end: this.end
		});
		this.start = Math.max(this.start, Math.min(startOffset, endOffset));
		this.flushedStart = this.start;
		this.flushingStart = this.start;
		this.end = endOffset;
		this.flushed = endOffset;
		this.flushing = endOffset;
	}
	flushStarts() {
		this.flushing = this.end;
		this.flushingStart = this.start;
	}
	flushEnds() {
		assert(this.flushing <= this.end, "a flush reaches no further than the log");
		const isNews = this.flushing > this.flushed || this.flushingStart > this.flushedStart;
		this.flushed = Math.max(this.flushed, this.flushing);
		this.flushedStart = Math.max(this.flushedStart, this.flushingStart);
		return isNews;
	}
};
// packages/cluster/log/src/partition/open-transactions.ts
var OpenTransactions = class {
	#open = /* @__PURE__ */ new Map();
	#ended = [];
	#endedFrom = Number.POSITIVE_INFINITY;
	get size() {
		return this.#open.size;
	}
	get open() {
		return Array.from(this.#open, ([producerId, firstOffset]) => ({
			producerId,
			firstOffset
		}));
	}
	get ended() {
		return this.#ended;
	}
	firstOffsetOf(producerId) {
		return this.#open.get(producerId);
	}
	note(producerId, offset) {
		if (!this.#open.has(producerId)) this.#open.set(producerId, offset);
	}
	end(producerId, markerOffset) {
		const firstOffset = this.#open.get(producerId);
		if (firstOffset === void 0) return;
		this.#open.delete(producerId);
		this.#ended.push({
			firstOffset,
			markerOffset
		});
		this.#endedFrom = Math.min(this.#endedFrom, firstOffset);
	}
	replicated(highWatermark) {
		const [first] = this.#ended;
		if (first === void 0 || first.markerOffset >= highWatermark) return;
		this.#ended = this.#ended.filter(({ markerOffset }) => markerOffset >= highWatermark);
		this.#endedFrom = this.#ended.reduce((min, { firstOffset }) => Math.min(min, firstOffset), Number.POSITIVE_INFINITY);
	}
	get firstOffset() {
		return Math.min(this.#endedFrom, this.firstOpenExcept(void 0));
	}
	firstOpenExcept(producerId) {
		for (const [each, firstOffset] of this.#open) if (each !== producerId) return firstOffset;
		return Number.POSITIVE_INFINITY;
	}
	clear() {
		this.replaceWith([], []);
	}
	replaceWith(open, ended) {
		this.#open = new Map([...open].sort(([, left], [, right]) => left - right));
		this.#ended = [...ended];
		this.#endedFrom = ended.reduce((min, { firstOffset }) => Math.min(min, firstOffset), Number.POSITIVE_INFINITY);
	}
};
// packages/cluster/log/src/partition/producer-state.ts
const BATCHES_REMEMBERED = 5;
const EARLIER_BATCHES_MAX = 100;
const PRODUCERS_MAX = 2e4;
const TRANSACTIONS_MAX = 1e4;
const SEQUENCE_UNKNOWN = -1;
const OFFSET_FORGOTTEN = -1;
const ACCEPTED = { kind: "accepted" };
var ProducerState = class {
	#producers = /* @__PURE__ */ new Map();
	#forgottenMax = -1;
	#transactions = new OpenTransactions();
	#hasMarkers = false;
	get count() {
		return this.#producers.size;
	}
	get openTransactions() {
		return this.#transactions.open;
	}
	get hasTransactions() {
		return this.#transactions.size > 0 || this.#hasMarkers;
	}
	get firstUnstable() {
		return this.#transactions.firstOffset;
	}
	isInTransaction({ producerId, producerEpoch }) {
		return this.#transactions.firstOffsetOf(producerId) !== void 0 && this.#producers.get(producerId)?.epoch === producerEpoch;
	}
	lastMarkerEnd(producerId) {
		return this.#producers.get(producerId)?.marker?.endOffset ?? -1;
	}
	transactionToEnd(producerId, markerOffset) {
		const firstOffset = this.#transactions.firstOffsetOf(producerId);
		if (firstOffset === void 0) return void 0;
		return {
			firstOffset,
			stableOffset: Math.min(this.#transactions.firstOpenExcept(producerId), markerOffset + 1)
		};
	}
	describe() {
		return [...this.#producers].filter(([producerId]) => producerId !== RESET_PRODUCER_ID).map(([producerId, { epoch, batches, lastAppendMs, marker }]) => ({
			producerId,
			producerEpoch: epoch,
			lastSequence: batches.at(-1)?.lastSequence ?? -1,
			lastAppendMs,
			coordinatorEpoch: marker?.coordinatorEpoch ?? -1,
			transactionStart: this.#transactions.firstOffsetOf(producerId) ?? -1
		}));
	}
	check(header) {
		if (header.producerId === -1 || isControl(header)) return ACCEPTED;
		const verdict = this.#checkProducer(header);
		if (verdict.kind !== "accepted" || this.#transactions.size === 0 && !isTransactional(header)) return verdict;
		const isOpen = this.#transactions.firstOffsetOf(header.producerId) !== void 0;
		if (isOpen && !isTransactional(header)) return refuse$1("INVALID_TXN_STATE", header, "has an open transaction: end it before other batches are sent");
		if (isOpen || this.#transactions.size < 1e4) return ACCEPTED;
		return refuse$1("NOT_ENOUGH_REPLICAS", header, `cannot begin a transaction: this partition has ${TRANSACTIONS_MAX} open ones; try again`);
	}
	checkEnd({ producer, coordinatorEpoch, raisesEpoch }) {
		const { producerId, producerEpoch } = producer;
		const known = this.#producers.get(producerId);
		if (known === void 0) return void 0;
		const refused = (code, fault) => {
			return {
				kind: "refused",
				code,
				message: `a marker of producer ${producerId}, epoch ${producerEpoch}, ${fault}`
			};
		};
		const isLate = raisesEpoch && producerEpoch === known.epoch && this.isInTransaction(producer);
		if (producerEpoch < known.epoch || isLate) return refused("INVALID_PRODUCER_EPOCH", `came after epoch ${known.epoch} had begun`);
		const newestEpoch = known.marker?.coordinatorEpoch ?? -1;
		if (coordinatorEpoch >= newestEpoch) return void 0;
		return refused("TRANSACTION_COORDINATOR_FENCED", `has coordinator epoch ${coordinatorEpoch}, not ${newestEpoch}`);
	}
	#checkProducer(header) {
		const entry = this.#producers.get(header.producerId);
		if (!(header.baseSequence >= 0) && header.producerEpoch >= (entry?.epoch ?? 0)) return ACCEPTED;
		if (entry === void 0) {
			if (header.baseSequence === 0 || header.producerId <= this.#forgottenMax) return ACCEPTED;
			return refuse$1("OUT_OF_ORDER_SEQUENCE_NUMBER", header, "is new here; sequence 0 is to come before");
		}
		if (header.producerEpoch < entry.epoch) return refuse$1("INVALID_PRODUCER_EPOCH", header, `is fenced by its epoch ${entry.epoch}`);
		if (header.producerEpoch > entry.epoch) {
			if (header.baseSequence === 0) return ACCEPTED;
			return refuse$1("OUT_OF_ORDER_SEQUENCE_NUMBER", header, "must start its new epoch at sequence 0");
		}
		return checkSequence(entry, header);
	}
	apply(header, nowMs, marker) {
		if (header.producerId === -1) return;
		if (isControl(header)) {
			if (isProducerReset(header)) this.#reset(header);
			if (marker !== void 0) this.#end(header, marker, nowMs);
			return;
		}
		const known = this.#producers.get(header.producerId);
		const continues = known?.epoch === header.producerEpoch && nextSequence(known) === header.baseSequence;
		const batches = continues ? known.batches : [];
		batches.push({
			baseSequence: header.baseSequence,
			lastSequence: sequenceAfter(header.baseSequence, header.lastOffsetDelta),
			baseOffset: header.baseOffset,
			endOffset: batchEndOffset(header)
		});
		const earlier = continues ? known.earlier : [];
		const forgotten = batches.length > BATCHES_REMEMBERED ? batches.shift() : void 0;
		if (forgotten !== void 0) earlier.push(forgotten.baseSequence);
		if (earlier.length > EARLIER_BATCHES_MAX) earlier.shift();
		if (isTransactional(header)) this.#transactions.note(header.producerId, header.baseOffset);
		this.#put(header, {
			lastAppendMs: nowMs,
			batches,
			earlier,
			marker: known?.marker
		});
	}
	replicated(highWatermark) {
		this.#transactions.replicated(highWatermark);
	}
	#end(header, { coordinatorEpoch }, nowMs) {
		const { producerId, producerEpoch, baseOffset } = header;
		const endOffset = batchEndOffset(header);
		const known = this.#producers.get(producerId);
		const batches = known?.epoch === producerEpoch ? known.batches : [];
		if (known === void 0 && producerId <= this.#forgottenMax) batches.push({
			baseSequence: SEQUENCE_UNKNOWN,
			lastSequence: SEQUENCE_UNKNOWN,
			baseOffset,
			endOffset
		});
		this.#transactions.end(producerId, baseOffset);
		this.#hasMarkers = true;
		const marker = {
			coordinatorEpoch,
			endOffset
		};
		const earlier = known?.epoch === producerEpoch ? known.earlier : [];
		this.#put(header, {
			lastAppendMs: nowMs,
			batches,
			earlier,
			marker
		});
	}
	#reset({ baseOffset }) {
		for (const { producerId } of this.#transactions.open) this.#transactions.end(producerId, baseOffset);
		this.#producers.clear();
	}
	#put({ producerId, producerEpoch }, entry) {
		this.#producers.delete(producerId);
		this.#producers.set(producerId, {
			epoch: producerEpoch,
			...entry
		});
		if (this.#producers.size > PRODUCERS_MAX) this.#forgetOldest();
	}
	reachesBeyond(offset) {
		for (const { batches, marker } of this.#producers.values()) if (Math.max(batches.at(-1)?.endOffset ?? 0, marker?.endOffset ?? 0) > offset) return true;
		return (this.#transactions.ended.at(-1)?.markerOffset ?? -1) >= offset;
	}
	lastEnds(below) {
		const ends = /* @__PURE__ */ new Set();
		for (const { batches, marker } of this.#producers.values()) {
			const last = batches.findLast(({ endOffset }) => endOffset <= below);
			if (last !== void 0) ends.add(last.endOffset);
			if (marker !== void 0 && marker.endOffset <= below && marker.endOffset > (last?.endOffset ?? 0)) ends.add(marker.endOffset);
		}
		return ends;
	}
	dateAll(nowMs) {
		for (const entry of this.#producers.values()) entry.lastAppendMs = nowMs;
	}
	expire(nowMs, expiryMs) {
		for (const [producerId, entry] of this.#producers) {
			if (entry.lastAppendMs > nowMs) {
				this.dateAll(nowMs);
				return;
			}
			if (nowMs - entry.lastAppendMs < expiryMs) return;
			if (this.#transactions.firstOffsetOf(producerId) === void 0) this.#forget(producerId);
		}
	}
	clear() {
		this.#producers.clear();
		this.#transactions.clear();
		this.#hasMarkers = false;
		this.#forgottenMax = -1;
	}
	lackBeginning() {
		this.#forgottenMax = Number.MAX_SAFE_INTEGER;
	}
	encode(below = Number.POSITIVE_INFINITY) {
		const entries = [];
		for (const [producerId, entry] of this.#producers) {
			const batches = entry.batches.filter(({ endOffset }) => endOffset <= below);
			const marker = (entry.marker?.endOffset ?? 0) <= below ? entry.marker : void 0;
			const firstOffset = this.#transactions.firstOffsetOf(producerId) ?? -1;
			const transactionStart = firstOffset < below ? firstOffset : -1;
			if (batches.length === 0 && marker === void 0 && transactionStart < 0) continue;
			entries.push({
				...entry,
				producerId,
				batches,
				marker,
				transactionStart
			});
		}
		const writer = new ByteWriter(12 + entries.length * 64).int64(this.#forgottenMax).uint32(entries.length);
		for (const { producerId, epoch, lastAppendMs, batches } of entries) {
			writer.int64(producerId).int16(epoch).int64(lastAppendMs).int8(batches.length);
			for (const { baseSequence, lastSequence, baseOffset, endOffset } of batches) writer.int32(baseSequence).int32(lastSequence).int64(baseOffset).int64(endOffset);
		}
		const transactional = entries.filter(({ marker, transactionStart }) => marker !== void 0 || transactionStart >= 0);
		const ended = this.#transactions.ended.filter(({ markerOffset }) => markerOffset < below);
		if (transactional.length === 0 && ended.length === 0) return writer.finish();
		writer.uint32(transactional.length);
		for (const { producerId, marker, transactionStart } of transactional) {
			writer.int64(producerId).int32(marker?.coordinatorEpoch ?? -1).int64(marker?.endOffset ?? -1);
			writer.int64(transactionStart);
		}
		writer.uint32(ended.length);
		for (const { firstOffset, markerOffset } of ended) writer.int64(firstOffset).int64(markerOffset);
		return writer.finish();
	}
	replaceWith(bytes) {
		const reader = new ByteReader(bytes);
		const forgottenMax = reader.int64();
		const producers = /* @__PURE__ */ new Map();
		const count = countOf(reader, PRODUCERS_MAX);
		for (let index = 0; index < count; index++) {
			const producerId = reader.int64();
			const entry = {
				epoch: reader.int16(),
				lastAppendMs: reader.int64(),
				batches: [],
				earlier: [],
				marker: void 0
			};
			const batchCount = reader.int8();
			if (batchCount < 0 || batchCount > BATCHES_REMEMBERED) throw new MalformedBytesError(`invalid batch count ${batchCount}`);
			for (let each = 0; each < batchCount; each++) entry.batches.push(readBatch(reader));
			producers.set(producerId, entry);
		}
		const hasMarkers = reader.remaining > 0;
		const { open, ended } = reader.remaining > 0 ? readTransactions(reader, producers) : {
			open: [],
			ended: []
		};
		if (reader.remaining > 0) throw new MalformedBytesError(`${reader.remaining} extra bytes after the producers`);
		this.#producers = producers;
		this.#forgottenMax = forgottenMax;
		this.#transactions.replaceWith(open, ended);
		this.#hasMarkers = hasMarkers;
	}
	#forgetOldest() {
		for (const producerId of this.#producers.keys()) {
			if (this.#transactions.firstOffsetOf(producerId) !== void 0) continue;
			this.#forget(producerId);
			return;
		}
	}
	#forget(producerId) {
		this.#producers.delete(producerId);
		if (producerId !== RESET_PRODUCER_ID) this.#forgottenMax = Math.max(this.#forgottenMax, producerId);
	}
};
const NO_PRODUCERS = new ProducerState().encode();
function checkSequence(entry, header) {
	const expected = nextSequence(entry);
	if (header.baseSequence === expected) return ACCEPTED;
	const lastSequence = sequenceAfter(header.baseSequence, header.lastOffsetDelta);
	const same = entry.batches.findLast((batch) => batch.baseSequence === header.baseSequence && batch.lastSequence === lastSequence);
	if (same !== void 0) return {
		kind: "duplicate",
		baseOffset: same.baseOffset,
		endOffset: same.endOffset
	};
	if (entry.batches.at(-1)?.baseSequence === SEQUENCE_UNKNOWN) return ACCEPTED;
	const [oldest] = entry.batches;
	const index = entry.earlier.lastIndexOf(header.baseSequence);
	const following = entry.earlier[index + 1] ?? oldest?.baseSequence;
	if (oldest !== void 0 && index >= 0 && following === sequenceAfter(lastSequence, 1)) return {
		kind: "duplicate",
		baseOffset: OFFSET_FORGOTTEN,
		endOffset: oldest.baseOffset
	};
	return refuse$1("OUT_OF_ORDER_SEQUENCE_NUMBER", header, `is out of order; ${expected} is next`);
}
function nextSequence({ batches }) {
	const newest = batches.at(-1);
	return newest === void 0 ? 0 : sequenceAfter(newest.lastSequence, 1);
}
function refuse$1(code, header, fault) {
	return {
		kind: "refused",
		code,
		message: `${`producer ${header.producerId}, epoch ${header.producerEpoch}, sequence ${header.baseSequence}`} ${fault}`
	};
}
function countOf(reader, max) {
	const count = reader.uint32();
	if (count > max) throw new MalformedBytesError(`too many producers in one partition: ${count}`);
	return count;
}
function readTransactions(reader, producers) {
	const open = [];
	for (let left = countOf(reader, PRODUCERS_MAX); left > 0; left--) {
		const producerId = reader.int64();
		const marker = {
			coordinatorEpoch: reader.int32(),
			endOffset: reader.int64()
		};
		const transactionStart = reader.int64();
		const entry = producers.get(producerId);
		if (entry === void 0) throw new MalformedBytesError(`producer ${producerId} has a transaction only`);
		if (marker.endOffset >= 0) entry.marker = marker;
		if (transactionStart >= 0) open.push([producerId, transactionStart]);
	}
	const ended = [];
	for (let left = reader.uint32(); left > 0; left--) ended.push({
		firstOffset: reader.int64(),
		markerOffset: reader.int64()
	});
	return {
		open,
		ended
	};
}
function readBatch(reader) {
	return {
		baseSequence: reader.int32(),
		lastSequence: reader.int32(),
		baseOffset: reader.int64(),
		endOffset: reader.int64()
	};
}
// packages/cluster/log/src/partition/mirrored-batches.ts
function mirroredRefusal(batches, log) {
	const refuse = (message) => ({
		kind: "refused",
		code: "INVALID_RECORD",
		message
	});
	const open = new Set(log.producers.openTransactions.map(({ producerId }) => producerId));
	let { endOffset } = log;
	for (const { header } of batches) {
		const { baseOffset, baseTimestamp, maxTimestamp, producerId } = header;
		if (baseOffset < endOffset) return refuse(`a batch at offset ${baseOffset} cannot follow offset ${endOffset}`);
		if (!Number.isSafeInteger(baseTimestamp) || maxTimestamp < -1 || maxTimestamp >= TIMESTAMP_END_MS) return refuse(`the timestamps of the batch at offset ${baseOffset} are not Unix milliseconds`);
		if (isControl(header) && header.recordCount > 0) open.delete(producerId);
		else if (isTransactional(header)) open.add(producerId);
		if (open.size > 1e4) return refuse(`a partition has at most ${TRANSACTIONS_MAX} open transactions`);
		endOffset = batchEndOffset(header);
	}
}
function* mirroredRuns({ bytes, batches }, log) {
	const { leaderEpoch, producers, checksum } = log;
	let start = 0;
	for (const { header, position } of batches) {
		const { baseOffset, producerId, producerEpoch, maxTimestamp } = header;
		assignBatch(bytes, position, {
			baseOffset,
			leaderEpoch
		});
		const marker = markerIn(bytes, header, position);
		if (marker?.outcome !== "abort" || marker.transaction !== void 0) continue;
		if (position > start) yield recordBatches(bytes.subarray(start, position));
		start = position;
		const transaction = producers.transactionToEnd(producerId, baseOffset);
		if (transaction === void 0) continue;
		const completed = markerBatch({
			...marker,
			transaction
		}, {
			producerId,
			producerEpoch
		}, maxTimestamp, checksum);
		assignBatch(completed, 0, {
			baseOffset,
			leaderEpoch
		});
		yield recordBatches(completed);
		start += header.sizeBytes;
	}
	if (start < bytes.length) yield recordBatches(bytes.subarray(start));
}
// packages/cluster/log/src/partition/recent-aborts.ts
var RecentAborts = class {
	#transactions;
	#startOffset;
	#savedEnd;
	constructor(transactions, savedEnd) {
		this.#transactions = [...transactions];
		this.#startOffset = savedEnd;
		this.#savedEnd = savedEnd;
	}
	get startOffset() {
		return this.#startOffset;
	}
	add(transaction) {
		this.#transactions.push(transaction);
	}
	addTouching(range, found) {
		if (this.#transactions.length > 0) addTouching(this.#transactions, range, found);
	}
	unsaved() {
		return this.#transactions.slice(countBelow(this.#transactions, this.#savedEnd));
	}
	saved(endOffset, memoryStart) {
		this.#savedEnd = endOffset;
		const start = Math.min(endOffset, memoryStart);
		if (start <= this.#startOffset) return;
		this.#startOffset = start;
		this.#transactions.splice(0, countBelow(this.#transactions, start));
	}
	truncateTo(endOffset) {
		this.#transactions.length = countBelow(this.#transactions, endOffset);
		this.#startOffset = Math.min(this.#startOffset, endOffset);
		this.#savedEnd = Math.min(this.#savedEnd, endOffset);
	}
};
// packages/cluster/log/src/partition/relearn-producers.ts
const READ_BYTES = 1048576;
function recallProducers(producers, state, readableFrom) {
	producers.clear();
	const offset = state?.offset ?? 0;
	if (offset < readableFrom) {
		producers.lackBeginning();
		return readableFrom;
	}
	if (state !== void 0) producers.replaceWith(state.producers);
	return offset;
}
async function relearnProducers(producers, state, log) {
	let from = recallProducers(producers, state, log.startOffset);
	while (from < log.endOffset) {
		const { parts, nextOffset } = await log.read(from, {
			maxBytes: READ_BYTES,
			end: log.endOffset,
			minOneBatch: true
		});
		if (nextOffset === from) return;
		for (const part of parts) for (const { header, position } of splitBatches(part)) producers.apply(header, log.nowMs, markerIn(part, header, position));
		from = nextOffset;
	}
}
// packages/cluster/log/src/partition/retention.ts
function expiredBelow(segments, config, limits) {
	let leftBytes = limits.unwrittenBytes + segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
	let start;
	for (const [index, segment] of segments.entries()) {
		const end = segments[index + 1]?.baseOffset ?? limits.writtenEnd;
		if (end > limits.endOffset) break;
		const isOld = config.retentionMs >= 0 && segment.newestMs < limits.nowMs - config.retentionMs;
		leftBytes -= segment.sizeBytes;
		const isTooMuch = config.retentionBytes >= 0 && leftBytes >= config.retentionBytes;
		if (!isOld && !isTooMuch) break;
		start = end;
	}
	return start;
}
// packages/cluster/log/src/segment/segment-scan.ts
const WINDOW_BYTES = 1048576;
async function scanSegment(file, range, checksum, visit) {
	const { windowBytes = WINDOW_BYTES, memory = newMemory } = range;
	const place = new Place(range);
	let position = range.startBytes;
	let wanted = windowBytes;
	while (position < range.endBytes) {
		const window = memory(Math.min(wanted, range.endBytes - position));
		const bytes = window.subarray(0, await file.read(position, window));
		const isLast = position + bytes.length >= range.endBytes || bytes.length < window.length;
		let at = 0;
		while (at < bytes.length) {
			const sizeBytes = bytesWanted(bytes, at);
			if (sizeBytes + (isLast ? 0 : 16) > bytes.length - at) break;
			const header = validHeader(bytes, at, checksum);
			if (typeof header === "string") return {
				endBytes: position + at,
				fault: header
			};
			const fault = place.faultOf(header, batchPlaceAt(bytes, at + sizeBytes));
			if (fault !== void 0) return {
				endBytes: position + at,
				fault
			};
			const start = at;
			at += sizeBytes;
			const goesOn = visit(bytes.subarray(start, at), header, position + start);
			if (!(typeof goesOn === "boolean" ? goesOn : await goesOn)) return {
				endBytes: position + at,
				fault: void 0
			};
		}
		position += at;
		if (range.isEnough?.() === true) break;
		if (at > 0) wanted = windowBytes;
		else {
			wanted = bytesWanted(bytes, 0) + 16;
			if (isLast || wanted <= bytes.length || wanted > 33554432) return {
				endBytes: position,
				fault: `invalid batch size ${wanted - 16}; ${range.endBytes - position} bytes are left`
			};
		}
	}
	return {
		endBytes: position,
		fault: void 0
	};
}
function newMemory(bytes) {
	return new Uint8Array(bytes);
}
var Place = class {
	#range;
	#endOffset = -1;
	#epoch = -1;
	constructor(range) {
		this.#range = range;
	}
	faultOf(header, next) {
		const { baseOffset, leaderEpoch } = header;
		const endOffset = batchEndOffset(header);
		const isFirst = this.#endOffset < 0;
		if (isFirst && baseOffset !== (this.#range.firstOffset ?? baseOffset)) return `unexpected base offset ${baseOffset}`;
		if (baseOffset < this.#endOffset) return `offset ${baseOffset} is below the end of the previous batch`;
		if (endOffset > (this.#range.endOffset ?? endOffset)) return `offset ${endOffset} is after the end of the segment`;
		if (!isFirst && baseOffset > this.#endOffset && next !== void 0 && next.baseOffset < endOffset) return `offset ${baseOffset} does not fit the next batch`;
		if (leaderEpoch < this.#epoch) return `epoch ${leaderEpoch} is lower than that of the previous batch`;
		if (leaderEpoch > this.#epoch && next !== void 0 && next.leaderEpoch < leaderEpoch) return `epoch ${leaderEpoch} is higher than that of the next batch`;
		this.#endOffset = endOffset;
		this.#epoch = leaderEpoch;
	}
};
function bytesWanted(bytes, at) {
	if (bytes.length - at < 61) return 61;
	return Math.max(batchBytesAt(bytes, at), 61);
}
function validHeader(bytes, at, checksum) {
	try {
		const header = parseBatchHeader(bytes, at);
		return isChecksumRight(bytes, header, checksum, at) ? header : "the checksum of a batch is wrong";
	} catch (error) {
		if (error instanceof MalformedBytesError) return error.message;
		throw error;
	}
}
// packages/cluster/log/src/partition/timestamps.ts
function foundInBatch(batch, header, { timestampMs, fromOffset }) {
	if (header.maxTimestamp < timestampMs || header.recordCount === 0) return void 0;
	if (compressionCodec(header) !== 0 && !isAppendTime(header)) return {
		kind: "compressed",
		batch: batch.slice(0, header.sizeBytes),
		header
	};
	const young = (compressionCodec(header) === 0 ? recordsOf(batch, header) : []).filter((each) => each.timestampMs >= timestampMs);
	if (young.length === 0) return {
		kind: "record",
		record: firstOf(header, fromOffset)
	};
	const found = young.find(({ offset }) => offset >= fromOffset);
	if (found === void 0) return void 0;
	const { offset } = found;
	return {
		kind: "record",
		record: {
			offset,
			timestampMs: found.timestampMs,
			leaderEpoch: header.leaderEpoch
		}
	};
}
function firstOf({ baseOffset, maxTimestamp, leaderEpoch }, fromOffset) {
	return {
		offset: Math.max(baseOffset, fromOffset),
		timestampMs: maxTimestamp,
		leaderEpoch
	};
}
function recordsOf(batch, header) {
	try {
		return readBatchRecords(batch, header);
	} catch (error) {
		if (error instanceof MalformedBytesError) return [];
		throw error;
	}
}
// packages/cluster/log/src/partition/segment-reads.ts
const INDEX_SLACK_BYTES = 65536;
const READ_BYTES_MAX = 1048576;
const EPOCH_FAULT = "the epoch of a batch is wrong";
async function readSegments(log, from, limits) {
	const store = log.segments;
	for (let segment = store.segmentFor(from); segment !== void 0; segment = store.next(segment)) {
		const current = segment;
		try {
			const result = await store.use(current, (open) => readSegment(open, current, log, from, limits));
			if (result.kind !== "read" || result.bytes > 0 || result.isCut) return result;
			if (!store.segments.includes(current)) return { kind: "changed" };
		} catch (error) {
			if (!isMissing(error) || store.segments.includes(current)) throw error;
			return { kind: "changed" };
		}
	}
	return {
		kind: "read",
		parts: [],
		bytes: 0,
		nextOffset: from,
		release: nothingToRelease,
		isAtEnd: true
	};
}
function nothingToRelease() {}
async function readSegment(open, segment, log, from, limits) {
	const { buffers } = open;
	let memory;
	const giveBack = () => {
		if (memory !== void 0) buffers.give(memory);
		memory = void 0;
	};
	let part = /* @__PURE__ */ new Uint8Array(0);
	let nextOffset = from;
	let isCut = false;
	let isAtEnd = false;
	let isEpochWrong = false;
	const range = log.segments.rangeFrom(open.index.positionBelow(from), open.index, segment);
	const readEnd = Math.min(limits.end, log.writtenEnd);
	const scan = await scanSegment(open.file, {
		...range,
		windowBytes: Math.min(limits.maxBytes, READ_BYTES_MAX) + INDEX_SLACK_BYTES,
		memory: (bytes) => {
			giveBack();
			memory = buffers.take(bytes);
			return memory;
		},
		isEnough: () => part.length > 0
	}, log.checksum, (batch, header) => {
		const end = batchEndOffset(header);
		if (end <= from) return true;
		isCut = end > readEnd;
		isAtEnd = isCut && part.length === 0;
		if (isCut) return false;
		isEpochWrong = header.leaderEpoch !== log.epochs.epochAt(end - 1);
		if (isEpochWrong) return false;
		const isForced = part.length === 0 && limits.minOneBatch;
		isCut = part.length + batch.length > limits.maxBytes && !isForced;
		if (isCut) return false;
		const start = part.length === 0 ? batch.byteOffset : part.byteOffset;
		part = new Uint8Array(batch.buffer, start, part.length + batch.length);
		nextOffset = end;
		return part.length < limits.maxBytes;
	});
	const fault = isEpochWrong ? EPOCH_FAULT : scan.fault;
	const bytes = part.length;
	if (bytes > 0) return {
		kind: "read",
		parts: [part],
		bytes,
		nextOffset,
		isCut,
		isAtEnd,
		release: giveBack
	};
	giveBack();
	if (fault === void 0) return {
		kind: "read",
		parts: [],
		bytes,
		nextOffset,
		isCut,
		isAtEnd,
		release: nothingToRelease
	};
	if (log.segments.wasCut(segment, range)) return { kind: "changed" };
	return {
		kind: "damaged",
		path: segment.path,
		offset: nextOffset,
		fault
	};
}
async function findTimestamp(log, query) {
	const store = log.segments;
	const segments = [...store.segments];
	for (const [index, segment] of segments.entries()) {
		if (query.fromOffset >= log.writtenEnd || segment.baseOffset >= log.writtenEnd) break;
		if ((segments[index + 1]?.baseOffset ?? Infinity) <= query.fromOffset) continue;
		if (segment.maxTimestamp < query.timestampMs) continue;
		if (!store.segments.includes(segment)) return { kind: "changed" };
		try {
			const found = await store.use(segment, (open) => findInSegment(open, segment, log, query));
			if (found !== void 0) return found;
		} catch (error) {
			if (!isMissing(error) || store.segments.includes(segment)) throw error;
			return { kind: "changed" };
		}
	}
}
async function findInSegment({ file, index }, segment, log, query) {
	const { timestampMs, fromOffset } = query;
	const startBytes = Math.max(index.positionBeforeTimestamp(timestampMs), index.positionBelow(fromOffset));
	const range = log.segments.rangeFrom(startBytes, index, segment);
	let found;
	let isEpochWrong = false;
	let offset = range.firstOffset;
	const scan = await scanSegment(file, range, log.checksum, (batch, header) => {
		const end = batchEndOffset(header);
		if (end > log.writtenEnd) return false;
		if (end > fromOffset) {
			isEpochWrong = header.leaderEpoch !== log.epochs.epochAt(end - 1);
			if (isEpochWrong) return false;
			found = foundInBatch(batch, header, query);
		}
		offset = end;
		return found === void 0 && end < log.writtenEnd;
	});
	const fault = isEpochWrong ? EPOCH_FAULT : scan.fault;
	if (fault === void 0) return found;
	return log.segments.wasCut(segment, range) ? { kind: "changed" } : {
		kind: "damaged",
		path: segment.path,
		offset,
		fault
	};
}
const DROPPED = {
	baseOffset: -1,
	endOffset: -1,
	maxTimestamp: -Infinity,
	bytes: /* @__PURE__ */ new Uint8Array(0)
};
const DROPPED_MAX = 1024;
var Tail = class {
	#chunks = [];
	#head = 0;
	#bytes = 0;
	get bytes() {
		return this.#bytes;
	}
	get startOffset() {
		return this.#chunks[this.#head]?.baseOffset;
	}
	get maxTimestamp() {
		return this.#chunks.reduce((max, chunk) => Math.max(max, chunk.maxTimestamp), -1);
	}
	push(chunk) {
		const endOffset = this.#chunks.at(-1)?.endOffset ?? 0;
		assert(chunk.baseOffset >= endOffset, "a chunk follows the previous one", {
			base: chunk.baseOffset,
			endOffset
		});
		this.#chunks.push(chunk);
		this.#bytes += memoryOf(chunk);
	}
	from(offset) {
		return this.#chunks.slice(this.#indexOf(offset));
	}
	dropOldest(writtenEnd) {
		const oldest = this.#chunks[this.#head];
		if (oldest === void 0 || oldest.endOffset > writtenEnd) return 0;
		this.#chunks[this.#head++] = DROPPED;
		if (this.#head > DROPPED_MAX || this.#head === this.#chunks.length) {
			this.#chunks = this.#chunks.slice(this.#head);
			this.#head = 0;
		}
		const memory = memoryOf(oldest);
		this.#bytes -= memory;
		oldest.isDropped = true;
		releaseUnread(oldest);
		return memory;
	}
	boundary(offset) {
		const chunk = this.#chunks.findLast((each) => each.baseOffset <= offset);
		if (chunk === void 0 || chunk === DROPPED) return void 0;
		if (chunk.endOffset <= offset) return offset;
		return batchAtOrAfter(chunk, offset)?.baseBelow ?? offset;
	}
	truncateTo(boundary) {
		const before = this.#bytes;
		for (let last = this.#chunks.at(-1); last !== void 0 && last.endOffset > boundary; last = this.#chunks.at(-1)) {
			this.#chunks.pop();
			this.#bytes -= memoryOf(last);
			const head = headOf(last, boundary);
			if (head.bytes.length > 0) this.push(head);
		}
		if (this.#head === this.#chunks.length) this.clear();
		return before - this.#bytes;
	}
	clear() {
		const freed = this.#bytes;
		this.#chunks = [];
		this.#head = 0;
		this.#bytes = 0;
		return freed;
	}
	read(from, limits) {
		const lent = [];
		const parts = [];
		let bytes = 0;
		let nextOffset = from;
		let index = this.#indexOf(from);
		for (let chunk = this.#chunks[index]; chunk !== void 0; chunk = this.#chunks[++index]) {
			const room = limits.maxBytes - bytes;
			if (chunk.baseOffset >= from && chunk.endOffset <= limits.end && chunk.bytes.length <= room) {
				lent.push(chunk);
				parts.push(chunk.bytes);
				bytes += chunk.bytes.length;
				nextOffset = chunk.endOffset;
				continue;
			}
			const slice = sliceBatches(chunk.bytes, from, {
				...limits,
				maxBytes: room
			}, bytes === 0);
			if (slice === void 0) break;
			lent.push(chunk);
			parts.push(slice.bytes);
			bytes += slice.bytes.length;
			nextOffset = slice.endOffset;
			if (slice.endOffset < chunk.endOffset) break;
		}
		for (const chunk of lent) chunk.readers = (chunk.readers ?? 0) + 1;
		return {
			parts,
			bytes,
			nextOffset,
			release: () => giveBack(lent)
		};
	}
	findTimestamp(query) {
		for (const chunk of this.#chunks) {
			if (chunk.maxTimestamp < query.timestampMs || chunk.endOffset <= query.fromOffset) continue;
			for (const { header, position } of splitBatches(chunk.bytes)) {
				if (batchEndOffset(header) <= query.fromOffset) continue;
				const found = foundInBatch(chunk.bytes.subarray(position), header, query);
				if (found !== void 0) return found;
			}
		}
	}
	#indexOf(offset) {
		let low = 0;
		let high = this.#chunks.length;
		while (low < high) {
			const middle = low + high >>> 1;
			if ((this.#chunks[middle]?.endOffset ?? 0) > offset) high = middle;
			else low = middle + 1;
		}
		return low;
	}
};
function sliceBatches(bytes, from, limits, isFirst) {
	let start = -1;
	let end = 0;
	let endOffset = from;
	for (let position = 0; position < bytes.length;) {
		const header = parseBatchHeader(bytes, position);
		const batchEnd = batchEndOffset(header);
		const next = position + header.sizeBytes;
		if (batchEnd > from) {
			if (batchEnd > limits.end) break;
			const first = start < 0;
			if (!(first && isFirst && limits.minOneBatch) && next - (first ? position : start) > limits.maxBytes) break;
			if (first) start = position;
			end = next;
			endOffset = batchEnd;
		}
		position = next;
	}
	return start < 0 ? void 0 : {
		bytes: bytes.subarray(start, end),
		endOffset
	};
}
function giveBack(lent) {
	for (const chunk of lent) {
		chunk.readers = (chunk.readers ?? 0) - 1;
		releaseUnread(chunk);
	}
}
function releaseUnread(chunk) {
	if (chunk.isDropped === true && (chunk.readers ?? 0) === 0) release(chunk.bytes);
}
function memoryOf(chunk) {
	return chunk.bytes.length + 512;
}
function headOf(chunk, boundary) {
	let endBytes = 0;
	let endOffset = chunk.baseOffset;
	let maxTimestamp = -1;
	while (endBytes < chunk.bytes.length) {
		const header = parseBatchHeader(chunk.bytes, endBytes);
		if (batchEndOffset(header) > boundary) break;
		endBytes += header.sizeBytes;
		endOffset = batchEndOffset(header);
		maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp);
	}
	return {
		baseOffset: chunk.baseOffset,
		endOffset,
		maxTimestamp,
		bytes: chunk.bytes.subarray(0, endBytes)
	};
}
function batchAtOrAfter(chunk, offset) {
	for (let position = 0; position < chunk.bytes.length;) {
		const header = parseBatchHeader(chunk.bytes, position);
		if (batchEndOffset(header) > offset) return { baseBelow: header.baseOffset < offset ? header.baseOffset : void 0 };
		position += header.sizeBytes;
	}
}
// packages/cluster/log/src/partition/partition-log.ts
const VERIFY_BYTES = 1048576;
const STATE_INTERVAL_BYTES = 4194304;
var PartitionLog = class {
	number;
	name;
	directory;
	#host;
	#segments;
	#stateFiles;
	#tail = new Tail();
	#epochs = new EpochHistory();
	#producers = new ProducerState();
	#aborts;
	#stableMax = Number.POSITIVE_INFINITY;
	#config;
	#at;
	#compactedEnd;
	#damagedAt;
	#isSoundBefore;
	#cutTo;
	#isWiped = false;
	#isCutting = false;
	#resetState;
	#isDirty = true;
	#pending = [];
	#pendingBytes = 0;
	#backlogBytes = 0;
	#bytesSinceState;
	#generation = 0;
	#replacedCount = 0;
	#isClosed = false;
	constructor(host, parts, config, beginnings) {
		this.#host = host;
		this.number = parts.number;
		this.name = parts.name;
		this.directory = parts.directory;
		this.#segments = parts.segments;
		this.#stateFiles = parts.stateFiles;
		this.#config = config;
		this.#at = new LogOffsets(beginnings);
		this.#damagedAt = beginnings.damagedAt;
		this.#isSoundBefore = beginnings.isSoundBefore;
		this.#bytesSinceState = beginnings.bytesSinceState;
		this.#compactedEnd = beginnings.compactedEnd;
		this.#aborts = new RecentAborts(beginnings.aborted, beginnings.abortedEnd);
		this.#epochs.replaceWith(beginnings.epochs);
		if (beginnings.producers !== void 0) this.#producers.replaceWith(beginnings.producers);
	}
	get startOffset() {
		return this.#at.start;
	}
	get endOffset() {
		return this.#at.end;
	}
	get flushedEnd() {
		return this.#at.flushed;
	}
	get flushedStart() {
		return this.#at.flushedStart;
	}
	get highWatermark() {
		return this.#at.highWatermark;
	}
	get lastStableOffset() {
		const { highWatermark, start } = this.#at;
		if (this.#host.plantedBugs.has("last-stable-offset-ignores-open-transactions")) return highWatermark;
		return Math.max(start, Math.min(highWatermark, this.#producers.firstUnstable, this.#stableMax));
	}
	get damagedAt() {
		return this.#damagedAt;
	}
	get compactedEnd() {
		return this.#compactedEnd;
	}
	get isFull() {
		return this.#host.isFull;
	}
	get config() {
		return this.#config;
	}
	get sizeBytes() {
		return this.#segments.sizeBytes + this.unwrittenBytes;
	}
	get memoryBytes() {
		return this.#tail.bytes;
	}
	get memoryStart() {
		return this.#tail.startOffset ?? this.#at.end;
	}
	get unwrittenBytes() {
		return this.#tail.from(this.#at.written).reduce((sum, chunk) => sum + chunk.bytes.length, 0);
	}
	get segmentCount() {
		return this.#segments.segments.length;
	}
	get producerCount() {
		return this.#producers.count;
	}
	get openTransactions() {
		return this.#producers.openTransactions;
	}
	get abortedTransactionCount() {
		return this.#segments.segments.reduce((sum, { abortedCount }) => sum + abortedCount, 0) + this.#aborts.unsaved().length;
	}
	get hasTransactions() {
		return this.#producers.hasTransactions || this.abortedTransactionCount > 0;
	}
	get producers() {
		return this.#producers.describe();
	}
	get epochs() {
		return {
			latest: this.#epochs.latest,
			entries: this.#epochs.entries,
			endOffsetFor: (epoch) => this.#epochs.endOffsetFor(epoch, this.#at.end)
		};
	}
	setConfig(config) {
		this.#config = config;
	}
	beginEpoch(epoch) {
		assert(!this.#isClosed, "an epoch begins in an open log");
		if (epoch === this.#epochs.latest) return;
		this.#epochs.begin(epoch, this.#at.end);
		this.#journal({
			kind: "epoch",
			log: this.number,
			epoch,
			startOffset: this.#at.end
		});
	}
	appendAsLeader({ bytes, batches }, leaderEpoch) {
		assert(leaderEpoch === this.#epochs.latest, "a leader appends in its own epoch", { leaderEpoch });
		const state = {
			isClosed: this.#isClosed,
			damagedAt: this.#damagedAt,
			endOffset: this.#at.end
		};
		const refusal = this.#host.refusal() ?? leaderRefusal(bytes, batches, state);
		if (refusal !== void 0) return refusal;
		const baseOffset = this.#at.end;
		for (const { header } of batches) {
			const verdict = this.#producers.check(header);
			if (verdict.kind === "accepted") continue;
			if (verdict.kind === "refused") return verdict;
			return this.#host.plantedBugs.has("duplicate-answered-with-new-offset") ? {
				...verdict,
				baseOffset
			} : verdict;
		}
		const own = detached(bytes);
		const assigned = assignBatches(own, batches, {
			baseOffset,
			leaderEpoch
		});
		const nextOffset = endOf(assigned, baseOffset);
		this.#append(own, assigned);
		assert(this.#at.end === nextOffset, "the log ends after the appended batches");
		return {
			kind: "appended",
			baseOffset,
			endOffset: nextOffset
		};
	}
	appendMirrored(records, leaderEpoch) {
		assert(leaderEpoch === this.#epochs.latest, "a leader appends in its own epoch", { leaderEpoch });
		const baseOffset = this.#at.end;
		const producers = this.#producers;
		const state = {
			isClosed: this.#isClosed,
			damagedAt: this.#damagedAt,
			endOffset: baseOffset,
			producers
		};
		const refusal = this.#host.refusal() ?? leaderRefusal(records.bytes, [], state) ?? mirroredRefusal(records.batches, state);
		if (refusal !== void 0) return refusal;
		for (const { bytes, batches } of mirroredRuns(records, {
			leaderEpoch,
			producers,
			checksum: this.#host.checksum
		})) this.#append(detached(bytes), batches);
		return {
			kind: "appended",
			baseOffset,
			endOffset: this.#at.end
		};
	}
	isNextOfProducer(header) {
		return this.#producers.check(header).kind === "accepted";
	}
	beginsTransaction(header) {
		return !this.#producers.isInTransaction(header) && this.isNextOfProducer(header);
	}
	lastMarkerEnd(producerId) {
		return this.#producers.lastMarkerEnd(producerId);
	}
	endTransaction(end, leaderEpoch) {
		const raisesEpoch = end.raisesEpoch && !this.#host.plantedBugs.has("marker-with-equal-epoch-accepted");
		const refusal = this.#producers.checkEnd({
			...end,
			raisesEpoch
		});
		if (refusal !== void 0) return refusal;
		const { outcome, coordinatorEpoch, producer } = end;
		const transaction = this.#producers.transactionToEnd(producer.producerId, this.#at.end);
		const { ageClock, checksum } = this.#host;
		const batch = markerBatch({
			outcome,
			coordinatorEpoch,
			transaction
		}, producer, ageClock.nowMs(), checksum);
		return this.appendAsLeader(recordBatches(batch), leaderEpoch);
	}
	appendAsFollower({ bytes, batches }) {
		const refusal = this.#host.refusal();
		if (refusal !== void 0) throw new RequestError(refusal.code, refusal.message);
		const fault = followerFault(batches, {
			offset: this.#at.end,
			epoch: this.#epochs.epochAt(this.#at.end - 1)
		});
		if (fault !== void 0) throw new RequestError("CORRUPT_MESSAGE", fault);
		if (batches.length > 0) this.#append(detached(bytes), batches);
		return { endOffset: this.#at.end };
	}
	setHighWatermark(offset) {
		assert(offset <= this.#at.end, "the high watermark lies within the log", {
			offset,
			end: this.#at.end
		});
		if (offset <= this.#at.highWatermark) return;
		this.#at.highWatermark = offset;
		this.#producers.replicated(offset);
	}
	advanceStartOffset(offset) {
		if (offset <= this.#at.start) return;
		const isAllowed = offset <= this.#at.highWatermark || this.#host.plantedBugs.has("retention-above-high-watermark");
		assert(isAllowed, "nothing above the high watermark is deleted", {
			offset,
			highWatermark: this.#at.highWatermark
		});
		this.#at.start = offset;
		this.setHighWatermark(offset);
		this.#epochs.advanceStart(offset);
		this.#journal({
			kind: "start",
			log: this.number,
			startOffset: offset
		});
		this.#host.startMoved(this);
	}
	read(from, limits) {
		this.#checkRange(from);
		if (from < this.memoryStart) return limits.withAborted === true ? this.#readWithAborted(from, limits) : this.#readOn(from, limits);
		const result = this.#tail.read(from, limits);
		return limits.withAborted === true ? {
			...result,
			aborted: this.#recentAborts(from, result)
		} : result;
	}
	async truncateTo(offset) {
		assert(offset >= this.#at.start, "a log is truncated at or above its start", {
			offset,
			start: this.#at.start
		});
		if (offset >= this.#at.end) return;
		const bound = this.#tail.boundary(offset) ?? await this.#orFail(this.#segments.boundary(offset));
		this.#checkChangeable();
		this.#noteDamage(this.#segments.takeDamage());
		const boundary = Math.max(bound, this.#at.start);
		const stableMax = boundary < this.#at.highWatermark ? this.#at.start : this.lastStableOffset;
		this.#cutEnd(boundary);
		this.#journal({
			kind: "truncate",
			log: this.number,
			durableEnd: this.#at.flushed,
			endOffset: boundary
		});
		const durable = this.#host.durable();
		if (this.#producers.reachesBeyond(boundary)) {
			this.#stableMax = stableMax;
			await Promise.all([this.#relearnUnlessDamaged(), durable]);
			this.#stableMax = Number.POSITIVE_INFINITY;
		}
		await durable;
	}
	async dropDamage() {
		const damagedAt = this.#damagedAt;
		if (damagedAt === void 0 || !this.#isSoundBefore) return this.resetTo(0, [], NO_PRODUCERS);
		const end = Math.max(damagedAt, this.#at.start);
		if (end < this.#at.end) await this.truncateTo(end);
		else {
			this.#cutTo = Math.min(this.#cutTo ?? end, end);
			this.#isDirty = true;
		}
		if (this.#damagedAt === damagedAt) this.#damagedAt = void 0;
	}
	async resetTo(offset, epochs, producers) {
		this.#checkChangeable();
		this.#producers.replaceWith(producers);
		this.#producers.dateAll(this.#host.ageClock.nowMs());
		this.#epochs.replaceWith(epochs);
		this.#generation++;
		this.#host.released(this.#tail.clear());
		this.#stateFiles.truncateTo(-1);
		this.#isWiped = true;
		this.#resetState = {
			offset,
			producers: this.#producers.encode()
		};
		this.#cutTo = void 0;
		this.#bytesSinceState = Infinity;
		this.#damagedAt = void 0;
		this.#isSoundBefore = true;
		this.#compactedEnd = 0;
		this.#aborts = new RecentAborts([], offset);
		this.#at.reset(offset);
		this.#journal({
			kind: "reset",
			log: this.number,
			offset,
			epochs,
			producers: this.#producers.encode()
		});
		await this.#host.durable();
	}
	producerSnapshot(below) {
		return this.#producers.encode(below);
	}
	get maxTimestamp() {
		return Math.max(this.#tail.maxTimestamp, ...this.#segments.segments.map(({ maxTimestamp }) => maxTimestamp));
	}
	async offsetForTimestamp(timestampMs, fromOffset = 0) {
		for (;;) {
			this.#checkOpen();
			const generation = this.#generation;
			const log = this.#readable();
			const query = {
				timestampMs,
				fromOffset: Math.max(fromOffset, this.#at.start)
			};
			const found = await this.#orFail(findTimestamp(log, query));
			if (generation !== this.#generation || query.fromOffset < this.#at.start || found?.kind === "changed") continue;
			if (found?.kind === "damaged") throw this.#damaged(found);
			if (found !== void 0) return found;
			if (!(this.#at.written > log.writtenEnd && this.memoryStart > log.writtenEnd)) return this.#tail.findTimestamp({
				timestampMs,
				fromOffset: Math.max(query.fromOffset, log.writtenEnd)
			});
		}
	}
	applyRetention() {
		const nowMs = this.#host.ageClock.nowMs();
		this.#segments.dateBack(nowMs);
		const limits = {
			nowMs,
			endOffset: this.#host.plantedBugs.has("retention-above-high-watermark") ? this.#at.end : this.#at.highWatermark,
			writtenEnd: this.#at.written,
			unwrittenBytes: this.unwrittenBytes
		};
		this.advanceStartOffset(expiredBelow(this.#segments.segments, this.#config, limits) ?? this.#at.start);
		this.#producers.expire(nowMs, this.#host.producerExpiryMs);
	}
	planCompaction() {
		const { compaction } = this.#config;
		if (compaction === void 0 || this.#damagedAt !== void 0 || this.#isClosed) return void 0;
		if (this.#isWiped || this.#isCutting || this.#cutTo !== void 0) return void 0;
		const { segments } = this.#segments;
		return compactionPlan({
			segments,
			startOffset: this.#at.start,
			stableEnd: this.#stableEnd,
			compactedEnd: this.#compactedEnd
		}, compaction, this.#host.ageClock.nowMs());
	}
	openForCompaction() {
		const generation = this.#generation;
		return {
			directory: this.directory,
			segments: this.#segments,
			segmentBytesMax: this.#config.segmentBytesMax,
			producerEnds: this.#producers.lastEnds(this.#stableEnd),
			isCurrent: () => generation === this.#generation && this.#damagedAt === void 0,
			isEpochRight: (header) => {
				const lastOffset = batchEndOffset(header) - 1;
				return lastOffset < this.#at.start || header.leaderEpoch === this.#epochs.epochAt(lastOffset);
			},
			beginsEpoch: ({ baseOffset }) => this.#epochs.epochAt(baseOffset) > Math.max(0, this.#epochs.epochAt(baseOffset - 1)),
			abortedIn: (segment) => this.#abortedIn(segment),
			damaged: (offset) => this.#noteDamage(offset),
			replace: (sources, compacted) => this.#replace(sources, compacted),
			compactedTo: (endOffset) => {
				this.#compactedEnd = endOffset;
				this.#isDirty = true;
			}
		};
	}
	async verify(goesOn) {
		let from = 0;
		for (;;) {
			from = Math.max(from, this.#at.start);
			if (this.#isClosed || this.#damagedAt !== void 0 || from >= this.#at.written) return;
			const { bytes, nextOffset } = await this.#verifyFrom(from);
			if (nextOffset === from && this.#at.start <= from || !await goesOn(bytes)) return;
			from = nextOffset;
		}
	}
	async mend(alone) {
		for (const segment of [...this.#segments.segments]) await alone(() => this.#mendIndex(segment));
		await alone(() => this.#mendStates());
	}
	get isDirty() {
		return this.#isDirty;
	}
	get pendingBytes() {
		return this.#pendingBytes;
	}
	get backlogBytes() {
		return this.#backlogBytes;
	}
	journalAppends() {
		for (const frame of this.#pending) this.#host.put(frame);
		this.#pending = [];
		this.#pendingBytes = 0;
	}
	extendSegment() {
		const { captured, end: endOffset, flushed: durableEnd } = this.#at;
		if (!(captured === this.#at.written && this.#cutTo === void 0 && !this.#isWiped) || this.#damagedAt !== void 0 || this.#isClosed) return false;
		const chunks = this.#tail.from(captured);
		const job = {
			limits: this.#config,
			nowMs: this.#host.ageClock.nowMs()
		};
		const segment = this.#segments.segmentWithRoom(chunks, job);
		if (segment === void 0) return false;
		const savedBytes = this.#pendingBytes;
		const isSynced = !this.#host.plantedBugs.has("segment-not-synced");
		this.#pending = [];
		this.#pendingBytes = 0;
		this.#backlogBytes = 0;
		this.#at.captured = endOffset;
		const place = {
			segment: segment.baseOffset,
			positionBytes: segment.sizeBytes
		};
		const epochs = [...this.#epochs.entries];
		const frame = {
			log: this.number,
			durableEnd,
			endOffset,
			...place,
			...summaryOf(chunks, this.#host.checksum),
			epochs
		};
		this.#host.put({
			kind: "written",
			...frame
		}, {
			write: () => this.#segments.extend(segment, chunks, job, isSynced),
			durable: () => {
				this.#at.written = this.#at.captured;
				this.#host.written(chunks, savedBytes);
			}
		});
		return true;
	}
	flushStarts() {
		this.#at.flushStarts();
	}
	flushEnds() {
		return this.#at.flushEnds();
	}
	dropOldest() {
		return this.#tail.dropOldest(this.#at.written);
	}
	capture(forceState) {
		const isStateDue = forceState || this.#bytesSinceState >= STATE_INTERVAL_BYTES;
		const states = this.#isWiped && this.#resetState !== void 0 ? [this.#resetState] : [];
		if (isStateDue) {
			states.push({
				offset: this.#at.end,
				producers: this.#producers.encode()
			});
			this.#bytesSinceState = 0;
		}
		const job = {
			startOffset: this.#at.start,
			endOffset: this.#at.end,
			cutTo: this.#cutTo,
			chunks: this.#tail.from(this.#at.captured),
			aborted: this.#aborts.unsaved(),
			limits: this.#config,
			nowMs: this.#host.ageClock.nowMs()
		};
		const capture = {
			isWiped: this.#isWiped,
			job,
			states,
			resetState: this.#resetState
		};
		this.#isDirty = false;
		this.#isCutting = this.#isWiped || this.#cutTo !== void 0;
		this.#isWiped = false;
		this.#cutTo = void 0;
		this.#backlogBytes = 0;
		this.#at.captured = this.#at.end;
		return capture;
	}
	async write(capture) {
		if (capture.isWiped) await this.#segments.wipe();
		await this.#segments.apply(capture.job);
		this.#noteDamage(this.#segments.takeDamage());
		for (const state of capture.states) await this.#stateFiles.save(state);
		this.#stateFiles.truncateTo(capture.resetState === this.#resetState ? this.#at.captured : -1);
		await this.#stateFiles.tidy();
		this.#isCutting = false;
		this.#at.written = this.#at.captured;
		this.#aborts.saved(this.#at.captured, this.memoryStart);
	}
	segmentFacts() {
		return this.#segments.facts();
	}
	replay({ operations, startOffset, end }) {
		for (const operation of operations) if (operation.kind === "epoch") this.#epochs.begin(operation.epoch, operation.startOffset);
		else {
			this.#take(operation.batches, splitBatches(operation.batches));
			this.#host.replayed(this, operation.batches.length);
		}
		this.#at.recovered(startOffset, end);
		this.#epochs.advanceStart(this.#at.start);
	}
	distrust() {
		this.#damagedAt ??= this.#at.end;
		this.#isSoundBefore = false;
	}
	async closeFiles() {
		for (const segment of this.#segments.segments) await this.#segments.closeFile(segment);
	}
	close() {
		this.#isClosed = true;
		this.#pending = [];
		this.#pendingBytes = 0;
		this.#generation++;
		this.#host.released(this.#tail.clear());
		this.#producers.clear();
		this.#resetState = void 0;
	}
	#append(bytes, batches) {
		const baseOffset = batches[0]?.header.baseOffset ?? this.#at.end;
		assert(!this.#isClosed, "appends need an open log");
		assert(baseOffset >= this.#at.end, "an append starts at or after the log end", {
			baseOffset,
			end: this.#at.end
		});
		const durableEnd = this.#at.flushed;
		this.#take(bytes, batches);
		const endOffset = this.#at.end;
		const frame = {
			kind: "append",
			log: this.number,
			durableEnd,
			baseOffset,
			endOffset,
			batches: bytes
		};
		this.#isDirty = true;
		this.#pending.push(frame);
		this.#pendingBytes += bytes.length;
		this.#backlogBytes += bytes.length;
		this.#host.appended(this, frame);
	}
	#take(bytes, batches) {
		const nowMs = this.#host.ageClock.nowMs();
		let maxTimestamp = -1;
		let baseOffset;
		for (const { header, position } of batches) {
			this.#epochs.note(header.leaderEpoch, header.baseOffset, this.#at.end);
			if (isControl(header)) this.#takeMarker(bytes, header, position);
			else this.#producers.apply(header, nowMs);
			maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp);
			baseOffset ??= header.baseOffset;
			this.#at.end = batchEndOffset(header);
		}
		if (baseOffset === void 0) return;
		this.#tail.push({
			baseOffset,
			endOffset: this.#at.end,
			maxTimestamp,
			bytes
		});
		this.#bytesSinceState += bytes.length;
	}
	#takeMarker(bytes, header, position) {
		this.#producers.apply(header, this.#host.ageClock.nowMs(), markerIn(bytes, header, position));
		const aborted = abortedBy(bytes, header, position);
		if (aborted !== void 0) this.#aborts.add(aborted);
	}
	get #stableEnd() {
		if (this.#host.plantedBugs.has("compaction-above-high-watermark")) return this.#at.written;
		return Math.min(this.#at.highWatermark, this.lastStableOffset, this.#at.written);
	}
	#replace(sources, compacted) {
		const last = sources.at(-1);
		const end = last === void 0 ? 0 : this.#segments.next(last)?.baseOffset ?? 0;
		const replaced = this.#segments.replace(sources, compacted);
		this.#replacedCount++;
		for (let freed = this.#tail.dropOldest(end); freed > 0; freed = this.#tail.dropOldest(end)) this.#host.released(freed);
		this.#bytesSinceState = Number.POSITIVE_INFINITY;
		this.#isDirty = true;
		return replaced;
	}
	#journal(frame) {
		this.#isDirty = true;
		this.#host.journal(this, frame);
	}
	#cutEnd(boundary) {
		if (boundary < this.#at.highWatermark) {
			const fields = {
				directory: this.directory,
				offset: boundary,
				highWatermark: this.#at.highWatermark
			};
			this.#host.logger.warn("log is truncated below its high watermark", fields);
		}
		this.#generation++;
		this.#host.released(this.#tail.truncateTo(boundary));
		if (boundary < this.#at.captured) this.#cutTo = Math.min(this.#cutTo ?? boundary, boundary);
		this.#stateFiles.truncateTo(boundary);
		this.#epochs.truncateTo(boundary);
		this.#compactedEnd = Math.min(this.#compactedEnd, boundary);
		this.#aborts.truncateTo(boundary);
		this.#at.cut(boundary);
	}
	async #relearnUnlessDamaged() {
		try {
			await this.#orFail(this.#relearnProducers());
		} catch (error) {
			if (!(error instanceof RequestError && error.code === "KAFKA_STORAGE_ERROR")) throw error;
		}
	}
	async #relearnProducers() {
		const isReset = this.#resetState !== void 0 && this.#resetState.offset <= this.#at.end;
		const state = await this.#stateFiles.load(this.#at.end) ?? (isReset ? this.#resetState : void 0);
		await relearnProducers(this.#producers, state, {
			startOffset: this.#at.start,
			endOffset: this.#at.end,
			nowMs: this.#host.ageClock.nowMs(),
			read: (from, limits) => this.read(from, limits)
		});
		this.#producers.replicated(this.#at.highWatermark);
	}
	#recentAborts(from, { nextOffset }) {
		const found = [];
		this.#aborts.addTouching({
			from,
			to: nextOffset
		}, found);
		return found;
	}
	async #abortedIn(segment) {
		if (!this.hasTransactions) return [];
		for (;;) {
			const range = {
				from: segment.baseOffset,
				to: this.#segments.next(segment)?.baseOffset ?? this.#at.written
			};
			const found = [];
			const { startOffset } = this.#aborts;
			const recent = [];
			this.#aborts.addTouching(range, recent);
			if (await this.#orFail(this.#segments.addAborted(range, startOffset, found))) return [...found, ...recent];
		}
	}
	async #readWithAborted(from, limits) {
		for (;;) {
			const [generation, segments] = [this.#generation, this.#replacedCount];
			const result = await this.#readOn(from, limits);
			const { startOffset } = this.#aborts;
			const recent = this.#recentAborts(from, result);
			const found = [];
			const range = {
				from,
				to: result.nextOffset
			};
			if (await this.#orFail(this.#segments.addAborted(range, startOffset, found)) && generation === this.#generation && segments === this.#replacedCount) return {
				...result,
				aborted: [...found, ...recent]
			};
			result.release();
			this.#checkRange(from);
		}
	}
	async #readOn(from, limits) {
		for (;;) {
			const writtenEnd = this.#at.written;
			const result = await this.#readSegments(from, limits);
			if (!result.isAtEnd) return result;
			this.#checkRange(from);
			const found = this.#tail.read(from, limits);
			const isMoved = this.#at.written > writtenEnd && this.memoryStart > writtenEnd;
			if (found.bytes > 0 || !isMoved) return found;
			found.release();
		}
	}
	async #readSegments(from, limits) {
		for (;;) {
			const generation = this.#generation;
			const result = await this.#orFail(readSegments(this.#readable(), from, limits));
			this.#checkRange(from);
			if (generation !== this.#generation) continue;
			if (result.kind === "read") return result;
			if (result.kind === "damaged") throw this.#damaged(result);
		}
	}
	async #verifyFrom(from) {
		try {
			const limits = {
				maxBytes: VERIFY_BYTES,
				end: this.#at.written,
				minOneBatch: true
			};
			const { bytes, nextOffset, release } = await this.#readSegments(from, limits);
			release();
			return {
				bytes,
				nextOffset
			};
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			return {
				bytes: 0,
				nextOffset: from
			};
		}
	}
	async #mendIndex(segment) {
		if (this.#isClosed || this.#damagedAt !== void 0) return;
		if (await this.#segments.mendIndex(segment)) this.#isDirty = true;
		await this.#segments.mendAborted(segment);
	}
	async #mendStates() {
		if (this.#isClosed || !await this.#stateFiles.weed()) return;
		this.#bytesSinceState = Infinity;
		this.#isDirty = true;
	}
	#readable() {
		const { checksum } = this.#host;
		return {
			segments: this.#segments,
			checksum,
			epochs: this.#epochs,
			writtenEnd: this.#at.written
		};
	}
	#damaged({ path, offset, fault }) {
		this.#noteDamage(offset);
		return new RequestError("KAFKA_STORAGE_ERROR", `${path} is damaged after offset ${offset}: ${fault}`);
	}
	#checkOpen() {
		if (!this.#isClosed) return;
		throw new RequestError("NOT_LEADER_OR_FOLLOWER", "this replica is gone; refresh the metadata");
	}
	#checkChangeable() {
		this.#checkOpen();
		const ended = this.#host.ended();
		if (ended !== void 0) throw new RequestError(ended.code, ended.message);
	}
	#checkRange(from) {
		this.#checkOpen();
		if (from >= this.#at.start && from <= this.#at.end) return;
		const range = `[${this.#at.start}, ${this.#at.end}]`;
		throw new RequestError("OFFSET_OUT_OF_RANGE", `offset ${from} is outside ${range}; reset the position`);
	}
	#noteDamage(offset) {
		if (offset === void 0) return;
		this.#damagedAt = Math.min(this.#damagedAt ?? offset, offset);
		this.#host.foundDamage(this);
	}
	async #orFail(work) {
		try {
			return await work;
		} catch (error) {
			if (isMissing(error)) this.#checkOpen();
			if (error instanceof DiskError) this.#host.fail(error);
			throw error;
		}
	}
};
function summaryOf(chunks, checksum) {
	let [sizeBytes, crc, maxTimestamp] = [
		0,
		0,
		-1
	];
	for (const chunk of chunks) {
		sizeBytes += chunk.bytes.length;
		crc = batchesCrc32c(chunk.bytes, checksum, crc);
		maxTimestamp = Math.max(maxTimestamp, chunk.maxTimestamp);
	}
	return {
		sizeBytes,
		crc,
		maxTimestamp
	};
}
// packages/cluster/log/src/partition/state-files.ts
const NAME_DIGITS$1 = 20;
const NAME_PATTERN$1 = /^(\d{20})\.state$/;
const FILES_KEPT = 2;
var StateFiles = class {
	#ports;
	#directory;
	#offsets;
	#obsolete = [];
	#isTidy = false;
	constructor(ports, directory, fileNames) {
		this.#ports = ports;
		this.#directory = directory;
		this.#offsets = fileNames.flatMap((name) => {
			const digits = NAME_PATTERN$1.exec(name)?.[1];
			return digits === void 0 ? [] : [Number(digits)];
		});
	}
	async load(offset) {
		for (const candidate of this.#offsets.filter((each) => each <= offset).reverse()) {
			const file = await readCheckedFile(this.#ports, this.#path(candidate), "state");
			if (file.kind === "valid") return {
				offset: candidate,
				producers: file.payload
			};
		}
	}
	truncateTo(offset) {
		this.#obsolete.push(...this.#offsets.filter((each) => each > offset));
		this.#offsets = this.#offsets.filter((each) => each <= offset);
		if (this.#obsolete.length > 0) this.#isTidy = false;
	}
	async save(state) {
		await writeCheckedFile(this.#ports, this.#path(state.offset), "state", state.producers);
		this.#isTidy = false;
		this.#obsolete = this.#obsolete.filter((each) => each !== state.offset);
		this.#offsets = [...this.#offsets.filter((each) => each !== state.offset), state.offset].sort((a, b) => a - b);
	}
	async weed() {
		const before = this.#offsets.length;
		for (const offset of [...this.#offsets]) {
			const file = await readCheckedFile(this.#ports, this.#path(offset), "state");
			if (file.kind === "valid" || !this.#offsets.includes(offset)) continue;
			this.#offsets = this.#offsets.filter((each) => each !== offset);
			if (file.kind === "invalid") this.#obsolete.push(offset);
			this.#isTidy = false;
		}
		return this.#offsets.length < before;
	}
	async tidy() {
		if (this.#isTidy) return;
		this.#isTidy = true;
		const aged = this.#offsets.splice(0, Math.max(0, this.#offsets.length - FILES_KEPT));
		const leaving = [...this.#obsolete.splice(0), ...aged];
		for (const offset of leaving) await this.#ports.disk.removeFile(this.#path(offset));
		await this.#ports.disk.syncDirectory(this.#directory);
	}
	#path(offset) {
		return `${this.#directory}/${String(offset).padStart(NAME_DIGITS$1, "0")}.state`;
	}
};
// packages/cluster/log/src/segment/segment.ts
const NAME_DIGITS = 20;
const NAME_PATTERN = /^(\d{20})(?:\.(\d{1,15}))?\.(?:log|index|aborted)$/;
function segmentName({ baseOffset, generation }) {
	const offset = String(baseOffset).padStart(NAME_DIGITS, "0");
	return generation === 0 ? offset : `${offset}.${generation}`;
}
function segmentOfFile(fileName) {
	const [, digits, generation = 0] = NAME_PATTERN.exec(fileName) ?? [];
	return digits === void 0 ? void 0 : {
		baseOffset: Number(digits),
		generation: Number(generation)
	};
}
function segmentAt(directory, facts) {
	const stem = `${directory}/${segmentName(facts)}`;
	return {
		...facts,
		path: `${stem}.log`,
		indexPath: `${stem}.index`,
		abortedPath: `${stem}.aborted`
	};
}
function newestMsOf(maxTimestamp, nowMs) {
	return maxTimestamp < 0 ? nowMs : Math.min(maxTimestamp, nowMs);
}
// packages/cluster/log/src/segment/segment-store.ts
const WRITE_BYTES_MAX = 4194304;
const WRITE_PARTS_MAX = 1024;
var SegmentStore = class {
	#disk;
	#checksum;
	#open;
	#directory;
	#segments;
	#endOffset;
	#damagedAt;
	#isIndexBehind = false;
	constructor(ports, open, directory, held) {
		this.#disk = ports.disk;
		this.#checksum = ports.checksum;
		this.#open = open;
		this.#directory = directory;
		this.#segments = held.facts.map((each) => segmentAt(directory, each));
		this.#endOffset = held.endOffset;
	}
	get segments() {
		return this.#segments;
	}
	get sizeBytes() {
		return this.#segments.reduce((sum, segment) => sum + segment.sizeBytes, 0);
	}
	facts() {
		return this.#segments.map(({ path: _, indexPath: __, abortedPath: ___, ...facts }) => facts);
	}
	dateBack(nowMs) {
		for (const segment of this.#segments) {
			segment.createdMs = Math.min(segment.createdMs, nowMs);
			segment.newestMs = Math.min(segment.newestMs, nowMs);
		}
	}
	segmentFor(offset) {
		return this.#segments.findLast((segment) => segment.baseOffset <= offset) ?? this.#segments[0];
	}
	next(segment) {
		return this.#segments[this.#segments.indexOf(segment) + 1];
	}
	async apply(job) {
		let namesChanged = false;
		if (job.cutTo !== void 0) namesChanged = await this.#cut(job.cutTo, job.startOffset);
		await this.#catchUpIndex();
		for (let rest = job.chunks; rest.length > 0;) {
			const count = rest.length;
			const { segment, isNew } = this.#segmentToWrite(rest[0], job);
			if (isNew) await this.#create(segment);
			namesChanged ||= isNew;
			rest = await this.#open.use(segment, "checkpoint", (open) => this.#write(open, segment, rest, job));
			assert(rest.length < count, "a segment takes at least one chunk");
		}
		if (await this.#saveAborted(job.aborted)) namesChanged = true;
		if (await this.#removeBelow(job.startOffset, job.endOffset)) namesChanged = true;
		if (namesChanged) await this.#disk.syncDirectory(this.#directory);
	}
	segmentWithRoom(chunks, job) {
		const last = this.#segments.at(-1);
		if (last === void 0 || last.sizeBytes === 0) return void 0;
		return hasRoom(last, chunks.reduce((sum, chunk) => sum + chunk.bytes.length, 0), last.sizeBytes, job) ? last : void 0;
	}
	async extend(segment, chunks, job, isSynced) {
		await this.#open.use(segment, "journal", async (open) => {
			const rest = await this.#append(open, segment, chunks, job, isSynced);
			assert(rest.length === 0, "a segment with room takes all chunks");
		});
		this.#isIndexBehind = true;
	}
	async mendIndex(segment) {
		if (!this.#segments.includes(segment)) return false;
		const isLast = this.next(segment) === void 0;
		await this.#open.use(segment, "bulk", async ({ index }) => {
			const bytes = index.fileBytes(this.#checksum, !isLast);
			if (isLast && index.isBehind) this.#isIndexBehind = true;
			const file = await this.#disk.open(segment.indexPath, {
				lane: "bulk",
				mode: "createOrOpen"
			});
			try {
				const found = new Uint8Array(Math.max(bytes.length, await file.size()));
				await file.read(0, found);
				if (found.length === bytes.length && found.every((byte, at) => byte === bytes[at])) return;
				await file.truncate(0);
				await file.write(0, [bytes]);
			} finally {
				await file.close();
			}
		});
		return isLast && this.#isIndexBehind;
	}
	get nextGeneration() {
		return this.#segments.reduce((max, { generation }) => Math.max(max, generation), 0) + 1;
	}
	replace(sources, compacted) {
		const replacement = compacted === void 0 ? [] : [segmentAt(this.#directory, compacted)];
		const left = sources.filter((source) => this.#segments.includes(source));
		const [first] = left;
		if (first === void 0) return replacement;
		const at = this.#segments.indexOf(first);
		const isInOrder = left.every((source, index) => this.#segments[at + index] === source);
		assert(isInOrder && at + left.length < this.#segments.length, "compaction replaces segments before the last one");
		this.#segments.splice(at, left.length, ...replacement);
		return left;
	}
	async discard(segments) {
		for (const segment of segments) await this.#remove(segment);
	}
	async wipe() {
		for (const segment of this.#segments.splice(0)) await this.#remove(segment);
		await this.#disk.syncDirectory(this.#directory);
	}
	async cutUnpromised() {
		const last = this.#segments.at(-1);
		if (last === void 0) return;
		await this.use(last, async ({ file }) => {
			if (await file.size() <= last.sizeBytes) return;
			await file.truncate(last.sizeBytes);
			await file.sync();
		});
	}
	async removeUnnamed(names) {
		const named = new Set(this.#segments.map(segmentName));
		for (const name of names) {
			const id = segmentOfFile(name);
			if (id === void 0 || named.has(segmentName(id))) continue;
			await removeIfThere(this.#disk, `${this.#directory}/${name}`);
		}
	}
	async quarantineFrom(offset, positionBytes) {
		let beginsFile = false;
		await this.#cutAborted(offset);
		for (let last = this.#segments.at(-1); last !== void 0 && last.baseOffset >= offset; last = this.#segments.at(-1)) {
			beginsFile = last.baseOffset === offset;
			this.#segments.pop();
			await this.#open.forget(last.path);
			await renameIfThere(this.#disk, last.path, `${last.path}.damaged`);
		}
		this.#endOffset = offset;
		const holder = beginsFile ? void 0 : this.#segments.at(-1);
		if (holder !== void 0) {
			await this.#open.forget(holder.path);
			holder.sizeBytes = Math.min(holder.sizeBytes, positionBytes);
		}
		await this.#disk.syncDirectory(this.#directory);
	}
	closeFile(segment) {
		return this.#open.forget(segment.path);
	}
	async addAborted(range, before, found) {
		const first = this.#segments.findLastIndex(({ baseOffset }) => baseOffset <= range.from);
		for (const segment of this.#segments.slice(Math.max(first, 0))) {
			if (segment.baseOffset >= before) break;
			if (segment.abortedCount === 0) continue;
			if (!this.#segments.includes(segment)) return false;
			try {
				const aborted = await this.use(segment, (open) => open.aborted());
				if (!addTouching(aborted.slice(0, countBelow(aborted, before)), range, found)) break;
			} catch (error) {
				if (!isMissing(error) || this.#segments.includes(segment)) throw error;
				return false;
			}
		}
		return true;
	}
	async mendAborted(segment) {
		if (segment.abortedCount === 0 || !this.#segments.includes(segment)) return;
		if (decodeAborted(await readIfThere(this.#disk, segment.abortedPath, "bulk"), segment.abortedCount, this.#checksum) !== void 0) return;
		await this.use(segment, async (open) => {
			open.abortedChanged();
			await this.#writeAborted(segment, 0, await open.aborted());
		});
	}
	use(segment, run) {
		return this.#open.use(segment, "bulk", run);
	}
	rangeFrom(startBytes, index, segment) {
		const at = this.#segments.indexOf(segment);
		return {
			startBytes,
			endBytes: segment.sizeBytes,
			firstOffset: index.offsetAt(startBytes) ?? segment.baseOffset,
			endOffset: at < 0 ? Infinity : this.#segments[at + 1]?.baseOffset ?? this.#endOffset
		};
	}
	wasCut(segment, range) {
		return segment.sizeBytes < range.endBytes || !this.#segments.includes(segment);
	}
	takeDamage() {
		const damagedAt = this.#damagedAt;
		this.#damagedAt = void 0;
		return damagedAt;
	}
	async boundary(offset) {
		const segment = this.segmentFor(offset);
		if (segment === void 0 || segment.baseOffset > offset) return offset;
		try {
			const found = await this.#open.use(segment, "bulk", (open) => this.#locate(open, segment, offset));
			this.#damagedAt ??= found.lostFrom;
			return found.baseBelow ?? offset;
		} catch (error) {
			if (isMissing(error) && !this.#segments.includes(segment)) return this.boundary(offset);
			throw error;
		}
	}
	async #locate(open, segment, offset) {
		const startBytes = open.index.positionBelow(offset);
		let maxTimestamp = open.index.maxTimestampBefore(startBytes);
		let baseBelow;
		let position;
		const range = this.rangeFrom(startBytes, open.index, segment);
		let soundEnd = range.firstOffset;
		const scan = await scanSegment(open.file, range, this.#checksum, (_, header, at) => {
			if (batchEndOffset(header) <= offset) {
				soundEnd = batchEndOffset(header);
				maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp);
				return true;
			}
			position = at;
			if (header.baseOffset < offset) baseBelow = header.baseOffset;
			return false;
		});
		if (scan.fault !== void 0 && segment.sizeBytes < range.endBytes) return this.#locate(open, segment, offset);
		const lostFrom = scan.fault !== void 0 && soundEnd < offset ? soundEnd : void 0;
		return {
			position: position ?? scan.endBytes,
			baseBelow,
			maxTimestamp,
			lostFrom
		};
	}
	async #cut(offset, startOffset) {
		let removed = await this.#cutAborted(offset);
		for (let last = this.#segments.at(-1); last !== void 0 && last.baseOffset >= offset; last = this.#segments.at(-1)) {
			this.#segments.pop();
			this.#endOffset = last.baseOffset;
			await this.#remove(last);
			removed = true;
		}
		const last = this.#segments.at(-1);
		if (last === void 0) return removed;
		if (!await this.#open.use(last, "checkpoint", async (open) => {
			const { position, maxTimestamp, lostFrom } = await this.#locate(open, last, offset);
			if (offset > startOffset) this.#damagedAt ??= lostFrom;
			this.#endOffset = offset;
			if (position === 0) return true;
			open.index.truncateTo(position);
			last.sizeBytes = position;
			last.maxTimestamp = maxTimestamp;
			await open.file.truncate(position);
			await open.file.sync();
			return false;
		})) return removed;
		this.#segments.pop();
		await this.#remove(last);
		return true;
	}
	#segmentToWrite(chunk, job) {
		assert(chunk !== void 0, "a chunk is left to write");
		const active = this.#segments.at(-1);
		if (active !== void 0 && hasRoom(active, chunk.bytes.length, active.sizeBytes, job)) return {
			segment: active,
			isNew: false
		};
		const { baseOffset } = chunk;
		const { nowMs } = job;
		const facts = {
			baseOffset,
			generation: 0,
			sizeBytes: 0,
			createdMs: nowMs,
			newestMs: -1,
			maxTimestamp: -1,
			abortedCount: 0
		};
		const segment = segmentAt(this.#directory, facts);
		this.#segments.push(segment);
		return {
			segment,
			isNew: true
		};
	}
	async #create(segment) {
		const file = await this.#disk.open(segment.path, {
			lane: "checkpoint",
			mode: "createOrOpen"
		});
		await file.truncate(0);
		await file.close();
	}
	async #write(open, segment, chunks, job) {
		const rest = await this.#append(open, segment, chunks, job);
		await open.file.sync();
		await this.#saveIndex(open, segment);
		return rest;
	}
	async #append(open, segment, chunks, job, isDurable = false) {
		let taken = 0;
		for (let isFull = false; !isFull && taken < chunks.length;) {
			const parts = [];
			let end = segment.sizeBytes;
			let { maxTimestamp, newestMs } = segment;
			let endOffset = this.#endOffset;
			for (let chunk = chunks[taken]; chunk !== void 0; chunk = chunks[taken]) {
				isFull = !hasRoom(segment, chunk.bytes.length, end, job);
				if (isFull || parts.length >= WRITE_PARTS_MAX || end - segment.sizeBytes >= WRITE_BYTES_MAX) break;
				open.index.note(chunk.baseOffset, end, maxTimestamp);
				parts.push(chunk.bytes);
				end += chunk.bytes.length;
				endOffset = chunk.endOffset;
				maxTimestamp = Math.max(maxTimestamp, chunk.maxTimestamp);
				newestMs = Math.max(newestMs, newestMsOf(chunk.maxTimestamp, job.nowMs));
				taken++;
			}
			if (isDurable) await open.file.writeDurably(segment.sizeBytes, parts);
			else await open.file.write(segment.sizeBytes, parts);
			segment.sizeBytes = end;
			this.#endOffset = endOffset;
			segment.maxTimestamp = maxTimestamp;
			segment.newestMs = newestMs;
		}
		return chunks.slice(taken);
	}
	async #catchUpIndex() {
		const last = this.#segments.at(-1);
		if (!this.#isIndexBehind || last === void 0) return;
		this.#isIndexBehind = false;
		await this.#open.use(last, "checkpoint", (open) => this.#saveIndex(open, last));
	}
	async #saveIndex(open, segment) {
		const unsaved = open.index.takeUnsaved(this.#checksum);
		if (unsaved === void 0) return;
		const file = await this.#disk.open(segment.indexPath, {
			lane: "checkpoint",
			mode: "createOrOpen"
		});
		try {
			await file.truncate(unsaved.position);
			await file.write(unsaved.position, [unsaved.bytes]);
		} finally {
			await file.close();
		}
	}
	async #saveAborted(transactions) {
		let isNew = false;
		for (let rest = transactions; rest[0] !== void 0;) {
			const segment = this.segmentFor(rest[0].markerOffset);
			assert(segment !== void 0, "the marker of an aborted transaction is in a segment");
			const count = countBelow(rest, this.next(segment)?.baseOffset ?? Number.POSITIVE_INFINITY);
			isNew ||= segment.abortedCount === 0;
			await this.#writeAborted(segment, segment.abortedCount, rest.slice(0, count));
			await this.#open.use(segment, "checkpoint", async (open) => {
				segment.abortedCount += count;
				open.abortedChanged();
			});
			rest = rest.slice(count);
		}
		return isNew;
	}
	async #writeAborted(segment, at, transactions) {
		const file = await this.#disk.open(segment.abortedPath, {
			lane: "checkpoint",
			mode: "createOrOpen"
		});
		try {
			await file.truncate(at * 36);
			await file.write(at * 36, [encodeAborted(transactions, this.#checksum)]);
			await file.sync();
		} finally {
			await file.close();
		}
	}
	async #cutAborted(offset) {
		const segment = this.#segments.findLast(({ baseOffset }) => baseOffset < offset);
		if (segment === void 0 || segment.abortedCount === 0) return false;
		return this.#open.use(segment, "checkpoint", async (open) => {
			segment.abortedCount = countBelow(await open.aborted(), offset);
			open.abortedChanged();
			if (segment.abortedCount > 0) return false;
			await removeIfThere(this.#disk, segment.abortedPath);
			return true;
		});
	}
	async #removeBelow(startOffset, endOffset) {
		let removed = false;
		for (let first = this.#segments[0]; first !== void 0; first = this.#segments[0]) {
			if ((this.#segments[1]?.baseOffset ?? endOffset) > startOffset) break;
			this.#segments.shift();
			await this.#remove(first);
			removed = true;
		}
		return removed;
	}
	async #remove(segment) {
		await this.#open.forget(segment.path);
		await removeIfThere(this.#disk, segment.path);
		await removeIfThere(this.#disk, segment.indexPath);
		if (segment.abortedCount > 0) await removeIfThere(this.#disk, segment.abortedPath);
	}
};
function hasRoom(segment, bytes, sizeBytes, { limits, nowMs }) {
	if (sizeBytes === 0) return true;
	if (segment.generation > 0) return false;
	if (sizeBytes + bytes > limits.segmentBytesMax) return false;
	return nowMs - segment.createdMs < limits.segmentMsMax;
}
async function removeIfThere(disk, path) {
	try {
		await disk.removeFile(path);
	} catch (error) {
		if (!isMissing(error)) throw error;
	}
}
async function renameIfThere(disk, source, target) {
	try {
		await disk.rename(source, target);
	} catch (error) {
		if (!isMissing(error)) throw error;
	}
}
// packages/cluster/log/src/twofold-file.ts
async function readTwofoldFile(ports, { directory, name }, kind) {
	const file = await readCheckedFile(ports, `${directory}/${name}`, kind);
	const copy = await readCheckedFile(ports, `${directory}/${copyOf(name)}`, kind);
	if (file.kind !== "valid") return {
		file: copy.kind === "valid" ? copy : file,
		damaged: "file"
	};
	return {
		file,
		damaged: copy.kind === "valid" && isEqual(copy.payload, file.payload) ? "none" : "copy"
	};
}
async function replaceTwofoldFile(ports, { directory, name }, kind, payload) {
	await replaceCheckedFile(ports, {
		directory,
		name
	}, kind, payload);
	await replaceCheckedFile(ports, {
		directory,
		name: copyOf(name)
	}, kind, payload);
}
function copyOf(name) {
	return `${name}.copy`;
}
function isEqual(left, right) {
	return left.length === right.length && left.every((byte, index) => byte === right[index]);
}
// packages/cluster/log/src/directory/checkpoint-file.ts
const CHECKPOINT_FILE_NAME = "checkpoint";
function encodeCheckpoint(checkpoint, wallMs) {
	const lagMs = wallMs - checkpoint.writtenMs;
	const writer = new ByteWriter(64 + checkpoint.logs.length * 96);
	writer.int64(checkpoint.sequence).uint32(checkpoint.nextLogNumber).uint32(checkpoint.logs.length);
	for (const log of checkpoint.logs) {
		writer.uint32(log.number);
		writeReplicaName(writer, log.name);
		writer.int64(log.startOffset).int64(log.endOffset).int64(log.highWatermark).int64(log.damagedAt ?? -1);
		writeEpochs(writer, log.epochs);
		writer.uint32(log.segments.length);
		for (const { baseOffset, sizeBytes, createdMs, newestMs, maxTimestamp } of log.segments) writer.int64(baseOffset).uint32(sizeBytes).int64(createdMs + lagMs).int64(newestMs + lagMs).int64(maxTimestamp);
	}
	writer.int64(checkpoint.writtenMs).int64(wallMs);
	const kind = checkpointKind(checkpoint);
	if (kind === "checkpoint") return {
		kind,
		payload: writer.finish()
	};
	const compacted = checkpoint.logs.filter(isCompacted);
	writer.uint32(compacted.length);
	for (const { number, compactedEnd, segments } of compacted) {
		writer.uint32(number).int64(compactedEnd);
		for (const { generation } of segments) writer.int64(generation);
	}
	if (kind === "compactedCheckpoint") return {
		kind,
		payload: writer.finish()
	};
	const transactional = checkpoint.logs.filter(({ hasTransactions }) => hasTransactions);
	writer.uint32(transactional.length);
	for (const { number, segments } of transactional) {
		writer.uint32(number);
		for (const { abortedCount } of segments) writer.uint32(abortedCount);
	}
	return {
		kind,
		payload: writer.finish()
	};
}
function checkpointKind({ logs }) {
	if (logs.some(({ hasTransactions }) => hasTransactions)) return "transactionalCheckpoint";
	return logs.some(isCompacted) ? "compactedCheckpoint" : "checkpoint";
}
function isCompacted({ compactedEnd, segments }) {
	return compactedEnd > 0 || segments.some(({ generation }) => generation > 0);
}
function decodeCheckpoint(payload) {
	const reader = new ByteReader(payload);
	const sequence = reader.int64();
	const nextLogNumber = reader.uint32();
	const logs = [];
	for (let left = reader.uint32(); left > 0; left--) logs.push(readLog(reader));
	if (reader.remaining === 0) return {
		sequence,
		nextLogNumber,
		logs,
		writtenMs: newestTime(logs)
	};
	const writtenMs = reader.int64();
	const lagMs = reader.int64() - writtenMs;
	const compacted = reader.remaining === 0 ? logs : withCompaction(logs, reader);
	return {
		sequence,
		nextLogNumber,
		logs: (reader.remaining === 0 ? compacted : withTransactions(compacted, reader)).map((log) => datedBack(log, lagMs)),
		writtenMs
	};
}
function withCompaction(logs, reader) {
	const byNumber = new Map(logs.map((log) => [log.number, log]));
	for (let left = reader.uint32(); left > 0; left--) {
		const number = reader.uint32();
		const compactedEnd = reader.int64();
		const log = byNumber.get(number);
		if (log === void 0) throw new MalformedBytesError(`a checkpoint has no log ${number}`);
		const segments = log.segments.map((segment) => ({
			...segment,
			generation: reader.int64()
		}));
		byNumber.set(number, {
			...log,
			compactedEnd,
			segments
		});
	}
	return [...byNumber.values()];
}
function withTransactions(logs, reader) {
	const byNumber = new Map(logs.map((log) => [log.number, log]));
	for (let left = reader.uint32(); left > 0; left--) {
		const number = reader.uint32();
		const log = byNumber.get(number);
		if (log === void 0) throw new MalformedBytesError(`a checkpoint has no log ${number}`);
		const segments = log.segments.map((segment) => ({
			...segment,
			abortedCount: reader.uint32()
		}));
		byNumber.set(number, {
			...log,
			hasTransactions: true,
			segments
		});
	}
	return [...byNumber.values()];
}
function datedBack(log, lagMs) {
	const segments = log.segments.map((segment) => {
		return {
			...segment,
			createdMs: segment.createdMs - lagMs,
			newestMs: segment.newestMs - lagMs
		};
	});
	return {
		...log,
		segments
	};
}
function newestTime(logs) {
	let newestMs = -1;
	for (const { segments } of logs) for (const segment of segments) newestMs = Math.max(newestMs, segment.createdMs, segment.newestMs);
	return newestMs < 0 ? Number.POSITIVE_INFINITY : newestMs;
}
function readLog(reader) {
	const number = reader.uint32();
	const name = readReplicaName(reader);
	const [startOffset, endOffset, highWatermark, damagedAt] = [
		reader.int64(),
		reader.int64(),
		reader.int64(),
		reader.int64()
	];
	const epochs = readEpochs(reader);
	const segments = [];
	for (let left = reader.uint32(); left > 0; left--) segments.push({
		baseOffset: reader.int64(),
		generation: 0,
		sizeBytes: reader.uint32(),
		createdMs: reader.int64(),
		newestMs: reader.int64(),
		maxTimestamp: reader.int64(),
		abortedCount: 0
	});
	return {
		number,
		name,
		startOffset,
		endOffset,
		highWatermark,
		damagedAt: damagedAt < 0 ? void 0 : damagedAt,
		compactedEnd: 0,
		epochs,
		segments,
		hasTransactions: false
	};
}
// packages/cluster/log/src/directory/checkpointer.ts
const CONCURRENCY$1 = 8;
var Checkpointer = class {
	#core;
	#logs;
	#nextLogNumber;
	#queue = Promise.resolve();
	#isAsked = false;
	#count = 0;
	constructor(core, logs, nextLogNumber) {
		this.#core = core;
		this.#logs = logs;
		this.#nextLogNumber = nextLogNumber;
	}
	get count() {
		return this.#count;
	}
	ask() {
		if (this.#isAsked || this.#core.isOffline) return;
		this.#isAsked = true;
		this.#core.ports.timers.endOfTurn(() => {
			this.run({ forceState: false }).catch((error) => this.#core.report(error));
		});
	}
	run(options) {
		return this.alone(async () => {
			this.#isAsked = false;
			if (this.#core.isOffline) return;
			await this.#core.checkpointPrepares();
			for (const log of this.#logs.values()) log.journalAppends();
			const sequence = this.#core.frames.nextSequence;
			const captures = this.#capture(options.forceState);
			await this.#core.settled();
			await this.#write(captures, sequence);
			await this.#core.frames.trim(sequence);
			await this.#core.space.measure();
		});
	}
	runWithoutJournal(sequence) {
		return this.alone(() => this.#write(this.#capture(true), sequence));
	}
	alone(work) {
		const done = this.#queue.then(() => this.#core.orFail(work()));
		this.#queue = done.catch(() => void 0);
		return done;
	}
	#capture(forceState) {
		this.#core.checkpointStarts();
		return [...this.#logs.values()].map((log) => {
			const changes = log.isDirty || forceState ? log.capture(forceState) : void 0;
			const { startOffset, endOffset, highWatermark, damagedAt, compactedEnd, hasTransactions } = log;
			return {
				log,
				changes,
				startOffset,
				endOffset,
				highWatermark,
				damagedAt,
				compactedEnd,
				hasTransactions,
				epochs: [...log.epochs.entries]
			};
		});
	}
	async #write(captures, sequence) {
		const waiting = captures.filter((capture) => capture.changes !== void 0);
		const writeNext = async () => {
			for (let next = waiting.pop(); next !== void 0; next = waiting.pop()) if (next.changes !== void 0) await next.log.write(next.changes);
		};
		await Promise.all(Array.from({ length: CONCURRENCY$1 }, writeNext));
		const logs = captures.map(({ log, ...captured }) => {
			return {
				number: log.number,
				name: log.name,
				...captured,
				segments: log.segmentFacts()
			};
		});
		const { ageClock, ports } = this.#core;
		const { kind, payload } = encodeCheckpoint({
			sequence,
			nextLogNumber: this.#nextLogNumber(),
			logs,
			writtenMs: ageClock.nowMs()
		}, ports.clock.wallMs());
		await replaceTwofoldFile(ports, {
			directory: this.#core.path,
			name: CHECKPOINT_FILE_NAME
		}, kind, payload);
		this.#count++;
		this.#core.checkpointEnds();
	}
};
// packages/cluster/log/src/compaction/record-walk.ts
const RECORDS_PER_STEP = 1e3;
function walkInOrder(records, header, visit) {
	let previousDelta = -1;
	const checked = (record) => {
		const { offsetDelta } = record;
		if (offsetDelta <= previousDelta || offsetDelta > header.lastOffsetDelta) throw new MalformedBytesError(`offset delta ${offsetDelta} follows ${previousDelta} in a batch`);
		previousDelta = offsetDelta;
		return visit(record);
	};
	return walkRecords(records, header, checked, RECORDS_PER_STEP);
}
// packages/cluster/log/src/compaction/cleaned-batch.ts
const BATCH_BYTES_MAX = 33554404;
function deleteHorizonMs({ attributes, baseTimestamp }) {
	return (attributes & 64) === 0 ? void 0 : baseTimestamp;
}
async function cleanedBatch(ports, batch, header, survival) {
	const hasForeignHorizon = deleteHorizonMs(header) !== ownHorizonMs(header, survival);
	if (header.baseOffset >= survival.mapEnd && (isControl(header) || !hasForeignHorizon)) return batch;
	if (isControl(header)) return cleanedMarker(ports, batch, header, survival);
	if (header.recordCount === 0) return survival.isNeeded(header) ? batch : void 0;
	if (survival.isAborted(header)) return survival.isNeeded(header) ? emptiedBatch(batch, ports.checksum) : void 0;
	const kept = await keptRecords(ports, batch, header, survival);
	if (kept === void 0) return batch;
	if (kept.count === 0) return survival.isNeeded(header) ? emptiedBatch(batch, ports.checksum) : void 0;
	const isFirstDue = deleteHorizonMs(header) === void 0 && batchEndOffset(header) <= survival.mapEnd;
	const isHorizonDue = kept.hasTombstone && (hasForeignHorizon || isFirstDue);
	if (kept.count === header.recordCount && !isHorizonDue) return batch;
	const rebuilt = await rebuiltBatch(ports, header, kept, isHorizonDue ? newHorizonMs(survival) : void 0);
	return rebuilt.length <= BATCH_BYTES_MAX ? rebuilt : batch;
}
function ownHorizonMs(header, { isFromLeader = false }) {
	return isFromLeader ? void 0 : deleteHorizonMs(header);
}
function newHorizonMs({ nowMs, tombstoneMs }) {
	return Math.min(nowMs + tombstoneMs, TIMESTAMP_END_MS - 1);
}
async function cleanedMarker(ports, batch, header, survival) {
	if (survival.plantedBugs?.has("compaction-drops-marker-early") && !survival.isNeeded(header)) return void 0;
	if (!survival.isSwept(header) || survival.isNeeded(header)) return batch;
	const horizonMs = ownHorizonMs(header, survival);
	if (horizonMs !== void 0) return horizonMs <= survival.nowMs ? void 0 : batch;
	const plain = batch.subarray(61);
	const { recordCount: count, maxTimestamp } = header;
	return rebuiltBatch(ports, header, {
		plain,
		ranges: [0, plain.length],
		count,
		hasTombstone: false,
		maxTimestamp
	}, newHorizonMs(survival));
}
async function keptRecords(ports, batch, header, survival) {
	const ranges = [];
	let [count, hasTombstone, maxTimestamp] = [
		0,
		false,
		-1
	];
	const horizonMs = ownHorizonMs(header, survival);
	const isExpired = horizonMs !== void 0 && horizonMs <= survival.nowMs;
	const isKept = (plain, { offsetDelta, key, valueBytes }) => {
		const offset = header.baseOffset + offsetDelta;
		if (offset >= survival.mapEnd) return true;
		if (key === void 0 || offset < survival.map.lastOffset(plain.subarray(...key))) return false;
		return valueBytes >= 0 || !isExpired;
	};
	const visit = (plain, record) => {
		const { timestampMs: timestamp } = record;
		if (timestamp < -1 || timestamp >= TIMESTAMP_END_MS) throw new MalformedBytesError(`a timestamp of ${timestamp}`);
		if (!isKept(plain, record)) return true;
		if (ranges.at(-1) === record.start) ranges.pop();
		else ranges.push(record.start);
		ranges.push(record.end);
		count++;
		hasTombstone ||= record.valueBytes < 0;
		maxTimestamp = Math.max(maxTimestamp, timestamp);
		return true;
	};
	try {
		const plain = await decompressedRecords(ports, batch, header);
		await inSteps(walkInOrder(plain, header, (record) => visit(plain, record)), ports.timers);
		return {
			plain,
			ranges,
			count,
			hasTombstone,
			maxTimestamp: isAppendTime(header) ? header.maxTimestamp : maxTimestamp
		};
	} catch (error) {
		if (error instanceof MalformedBytesError) return void 0;
		throw error;
	}
}
async function rebuiltBatch(ports, header, kept, horizonMs) {
	const baseTimestamp = horizonMs ?? header.baseTimestamp;
	const records = await inSteps(copiedRecords(kept, header.baseTimestamp - baseTimestamp), ports.timers);
	const codec = codecOf(compressionCodec(header));
	const stored = codec === void 0 ? records : await compress(ports, codec, records, DEFAULT_LEVELS[codec]);
	const attributes = horizonMs === void 0 ? header.attributes : header.attributes | 64;
	const head = new ByteWriter(61).int64(header.baseOffset).int32(0).int32(header.leaderEpoch).int8(2).uint32(0).int16(attributes).int32(header.lastOffsetDelta).int64(baseTimestamp).int64(kept.maxTimestamp).int64(header.producerId).int16(header.producerEpoch).int32(header.baseSequence).int32(kept.count).finish();
	return withRecords(head, stored, codec, ports.checksum);
}
function* copiedRecords({ plain, ranges }, shiftMs) {
	const writer = new ByteWriter(plain.length);
	let count = 0;
	for (let index = 0; index < ranges.length; index += 2) {
		const range = plain.subarray(ranges[index], ranges[index + 1]);
		if (shiftMs === 0) {
			writer.bytes(range);
			continue;
		}
		for (const reader = new ByteReader(range); reader.remaining > 0; count++) {
			const end = reader.varint() + reader.position;
			const attributes = reader.int8();
			const timestampDelta = reader.varlong() + shiftMs;
			const rest = reader.bytes(end - reader.position);
			writer.varlong(1 + varlongSize(timestampDelta) + rest.length).int8(attributes);
			writer.varlong(timestampDelta).bytes(rest);
			if (count % 1e3 === 999) yield;
		}
	}
	return writer.finish();
}
// packages/cluster/log/src/segment/segment-index.ts
const INDEX_ENTRY_BYTES = 24;
const INDEX_INTERVAL_BYTES = 65536;
var SegmentIndex = class {
	#entries = [];
	#savedCount = 0;
	get entries() {
		return this.#entries;
	}
	note(offset, position, maxTimestampBefore) {
		const last = this.#entries.at(-1);
		if (last !== void 0) assert(position > last.position, "index positions increase", {
			position,
			last: last.position
		});
		if (last !== void 0 && position - last.position < INDEX_INTERVAL_BYTES) return;
		this.#entries.push({
			offset,
			position,
			maxTimestampBefore
		});
	}
	positionBelow(offset) {
		return this.#entries[lastBelow(this.#entries, (entry) => entry.offset <= offset)]?.position ?? 0;
	}
	positionBeforeTimestamp(timestampMs) {
		return this.#entries[lastBelow(this.#entries, (entry) => entry.maxTimestampBefore < timestampMs)]?.position ?? 0;
	}
	offsetAt(position) {
		const entry = this.#entries[lastBelow(this.#entries, (each) => each.position <= position)];
		return entry?.position === position ? entry.offset : void 0;
	}
	maxTimestampBefore(position) {
		return this.#entries.find((entry) => entry.position === position)?.maxTimestampBefore ?? -1;
	}
	truncateTo(sizeBytes) {
		while ((this.#entries.at(-1)?.position ?? -1) >= sizeBytes) this.#entries.pop();
		this.#savedCount = Math.min(this.#savedCount, this.#entries.length);
	}
	takeUnsaved(checksum) {
		const unsaved = this.#entries.slice(this.#savedCount);
		if (unsaved.length === 0) return void 0;
		const position = this.#savedCount * INDEX_ENTRY_BYTES;
		this.#savedCount = this.#entries.length;
		return {
			position,
			bytes: encodeEntries(unsaved, checksum)
		};
	}
	get isBehind() {
		return this.#savedCount < this.#entries.length;
	}
	fileBytes(checksum, isClosed) {
		if (isClosed) this.#savedCount = this.#entries.length;
		return encodeEntries(this.#entries.slice(0, this.#savedCount), checksum);
	}
	load(bytes, segmentBytes, checksum) {
		assert(this.#entries.length === 0, "an index is loaded once");
		for (let at = 0; at + INDEX_ENTRY_BYTES <= bytes.length; at += INDEX_ENTRY_BYTES) {
			const entry = decodeEntry(bytes, at, checksum);
			const last = this.#entries.at(-1);
			if (entry === void 0 || entry.position >= segmentBytes) break;
			if (last !== void 0 && (entry.position <= last.position || entry.offset <= last.offset)) break;
			this.#entries.push(entry);
		}
		this.#savedCount = this.#entries.length;
	}
};
function lastBelow(entries, isBelow) {
	let low = 0;
	let high = entries.length;
	while (low < high) {
		const middle = low + high >>> 1;
		const entry = entries[middle];
		if (entry !== void 0 && isBelow(entry)) low = middle + 1;
		else high = middle;
	}
	return low - 1;
}
function encodeEntries(entries, checksum) {
	const bytes = new Uint8Array(entries.length * INDEX_ENTRY_BYTES);
	const view = new DataView(bytes.buffer);
	for (const [index, entry] of entries.entries()) {
		const at = index * INDEX_ENTRY_BYTES;
		setInt64(view, at, entry.offset);
		view.setUint32(at + 8, entry.position);
		setInt64(view, at + 12, entry.maxTimestampBefore);
		view.setUint32(at + 20, checksum.crc32c(bytes.subarray(at, at + 20)));
	}
	return bytes;
}
function decodeEntry(bytes, at, checksum) {
	const view = new DataView(bytes.buffer, bytes.byteOffset + at, INDEX_ENTRY_BYTES);
	if (view.getUint32(20) !== checksum.crc32c(bytes.subarray(at, at + 20))) return void 0;
	return {
		offset: getInt64(view, 0),
		position: view.getUint32(8),
		maxTimestampBefore: getInt64(view, 12)
	};
}
function setInt64(view, at, value) {
	view.setInt32(at, Math.floor(value / 2 ** 32));
	view.setUint32(at + 4, value >>> 0);
}
function getInt64(view, at) {
	return view.getInt32(at) * 2 ** 32 + view.getUint32(at + 4);
}
// packages/cluster/log/src/compaction/compacted-segment.ts
const MIB$1 = 1048576;
const WRITE_BYTES = MIB$1;
const SYNC_BYTES = 16 * MIB$1;
var CompactedSegment = class {
	#ports;
	#directory;
	#generation;
	#index = new SegmentIndex();
	#aborted = [];
	#segment;
	#file;
	#waiting = new ByteWriter();
	#writtenBytes = 0;
	#syncedBytes = 0;
	#indexedTimestamp = -1;
	constructor(ports, directory, generation) {
		this.#ports = ports;
		this.#directory = directory;
		this.#generation = generation;
	}
	get sizeBytes() {
		return this.#segment?.sizeBytes ?? 0;
	}
	async add(batch, source) {
		const header = parseBatchHeader(batch);
		this.#segment ??= this.#begin(header, source);
		const segment = this.#segment;
		const aborted = abortedBy(batch, header);
		if (aborted !== void 0) this.#aborted.push(aborted);
		this.#index.note(header.baseOffset, segment.sizeBytes, this.#indexedTimestamp);
		this.#waiting.bytes(batch);
		segment.sizeBytes += batch.length;
		segment.createdMs = Math.min(segment.createdMs, source.createdMs);
		this.#indexedTimestamp = Math.max(this.#indexedTimestamp, header.maxTimestamp);
		if (header.recordCount > 0) {
			segment.maxTimestamp = Math.max(segment.maxTimestamp, header.maxTimestamp);
			segment.newestMs = Math.max(segment.newestMs, newestMsOf(header.maxTimestamp, source.newestMs));
		}
		if (this.#waiting.position >= WRITE_BYTES) await this.#write();
	}
	async finish() {
		const segment = this.#segment;
		if (segment === void 0) return void 0;
		await this.#write();
		await this.#file?.sync();
		await this.#close();
		const { disk, checksum } = this.#ports;
		await this.#writeWhole(segment.indexPath, this.#index.fileBytes(checksum, true), false);
		segment.abortedCount = this.#aborted.length;
		if (segment.abortedCount > 0) await this.#writeWhole(segment.abortedPath, encodeAborted(this.#aborted, checksum), true);
		await disk.syncDirectory(this.#directory);
		const { path: _, indexPath: __, abortedPath: ___, ...facts } = segment;
		return facts;
	}
	async abandon() {
		await this.#close();
		if (this.#segment === void 0) return;
		for (const path of [
			this.#segment.path,
			this.#segment.indexPath,
			this.#segment.abortedPath
		]) try {
			await this.#ports.disk.removeFile(path);
		} catch (error) {
			if (!isMissing(error)) throw error;
		}
	}
	async #writeWhole(path, bytes, isSynced) {
		const file = await this.#ports.disk.open(path, {
			lane: "bulk",
			mode: "createOrOpen"
		});
		try {
			await file.truncate(0);
			await file.write(0, [bytes]);
			if (isSynced) await file.sync();
		} finally {
			await file.close();
		}
	}
	#begin({ baseOffset }, { createdMs }) {
		const facts = {
			baseOffset,
			generation: this.#generation,
			sizeBytes: 0,
			createdMs,
			newestMs: -1,
			maxTimestamp: -1,
			abortedCount: 0
		};
		return segmentAt(this.#directory, facts);
	}
	async #write() {
		const segment = this.#segment;
		const bytes = this.#waiting.finish();
		if (segment === void 0 || bytes.length === 0) return;
		this.#waiting = new ByteWriter();
		this.#file ??= await this.#create(segment.path);
		await this.#file.write(this.#writtenBytes, [bytes]);
		this.#writtenBytes += bytes.length;
		if (this.#writtenBytes - this.#syncedBytes >= SYNC_BYTES) {
			await this.#file.sync();
			this.#syncedBytes = this.#writtenBytes;
		}
	}
	async #create(path) {
		const file = await this.#ports.disk.open(path, {
			lane: "bulk",
			mode: "createOrOpen"
		});
		await file.truncate(0);
		return file;
	}
	async #close() {
		const file = this.#file;
		this.#file = void 0;
		await file?.close();
	}
};
// packages/cluster/log/src/compaction/key-digest.ts
const SECRET_BYTES = 16;
const COMPRESSION_ROUNDS = 2;
const FINAL_ROUNDS = 4;
var KeyDigest = class KeyDigest {
	words = /* @__PURE__ */ new Int32Array(4);
	#start;
	#state = /* @__PURE__ */ new Int32Array(8);
	constructor(secret) {
		assert(secret.length === SECRET_BYTES, "the secret of a digest has 16 bytes", { length: secret.length });
		const view = new DataView(secret.buffer, secret.byteOffset, SECRET_BYTES);
		const [low0, high0, low1, high1] = [
			0,
			4,
			8,
			12
		].map((at) => view.getInt32(at, true));
		const halves = [
			high0,
			low0,
			high1,
			low1,
			high0,
			low0,
			high1,
			low1
		].map((half = 0) => half);
		const constants = [
			1936682341,
			1886610805,
			1685025377,
			1852075885,
			1819895653,
			1852142177,
			1952801890,
			2037671283
		];
		this.#start = Int32Array.from(constants, (constant, index) => constant ^ (halves[index] ?? 0));
		this.#start[3] = (this.#start[3] ?? 0) ^ 238;
	}
	static random(random) {
		return new KeyDigest(random.bytes(SECRET_BYTES));
	}
	update(key) {
		const { length } = key;
		const wholeEnd = length - length % 8;
		this.#state.set(this.#start);
		for (let at = 0; at < wholeEnd; at += 8) this.#compress(wordAt(key, at + 4), wordAt(key, at));
		let [high, low] = [length << 24, 0];
		for (let at = wholeEnd; at < length; at++) {
			const index = at - wholeEnd;
			if (index < 4) low |= (key[at] ?? 0) << 8 * index;
			else high |= (key[at] ?? 0) << 8 * (index - 4);
		}
		this.#compress(high, low);
		this.#finish(5, 238, 0);
		this.#finish(3, 221, 2);
	}
	#compress(high, low) {
		const state = this.#state;
		state[6] = (state[6] ?? 0) ^ high;
		state[7] = (state[7] ?? 0) ^ low;
		this.#rounds(COMPRESSION_ROUNDS);
		state[0] = (state[0] ?? 0) ^ high;
		state[1] = (state[1] ?? 0) ^ low;
	}
	#finish(half, constant, word) {
		const state = this.#state;
		state[half] = (state[half] ?? 0) ^ constant;
		this.#rounds(FINAL_ROUNDS);
		this.words[word] = (state[0] ?? 0) ^ (state[2] ?? 0) ^ (state[4] ?? 0) ^ (state[6] ?? 0);
		this.words[word + 1] = (state[1] ?? 0) ^ (state[3] ?? 0) ^ (state[5] ?? 0) ^ (state[7] ?? 0);
	}
	#rounds(count) {
		const state = this.#state;
		let h0 = state[0] ?? 0;
		let l0 = state[1] ?? 0;
		let h1 = state[2] ?? 0;
		let l1 = state[3] ?? 0;
		let h2 = state[4] ?? 0;
		let l2 = state[5] ?? 0;
		let h3 = state[6] ?? 0;
		let l3 = state[7] ?? 0;
		let swap = 0;
		for (let round = 0; round < count; round++) {
			l0 = l0 + l1 | 0;
			h0 = h0 + h1 + (l0 >>> 0 < l1 >>> 0 ? 1 : 0) | 0;
			swap = h1;
			h1 = (h1 << 13 | l1 >>> 19) ^ h0;
			l1 = (l1 << 13 | swap >>> 19) ^ l0;
			swap = h0;
			h0 = l0;
			l0 = swap;
			l2 = l2 + l3 | 0;
			h2 = h2 + h3 + (l2 >>> 0 < l3 >>> 0 ? 1 : 0) | 0;
			swap = h3;
			h3 = (h3 << 16 | l3 >>> 16) ^ h2;
			l3 = (l3 << 16 | swap >>> 16) ^ l2;
			l0 = l0 + l3 | 0;
			h0 = h0 + h3 + (l0 >>> 0 < l3 >>> 0 ? 1 : 0) | 0;
			swap = h3;
			h3 = (h3 << 21 | l3 >>> 11) ^ h0;
			l3 = (l3 << 21 | swap >>> 11) ^ l0;
			l2 = l2 + l1 | 0;
			h2 = h2 + h1 + (l2 >>> 0 < l1 >>> 0 ? 1 : 0) | 0;
			swap = h1;
			h1 = (h1 << 17 | l1 >>> 15) ^ h2;
			l1 = (l1 << 17 | swap >>> 15) ^ l2;
			swap = h2;
			h2 = l2;
			l2 = swap;
		}
		state[0] = h0;
		state[1] = l0;
		state[2] = h1;
		state[3] = l1;
		state[4] = h2;
		state[5] = l2;
		state[6] = h3;
		state[7] = l3;
	}
};
function wordAt(bytes, at) {
	return (bytes[at] ?? 0) | (bytes[at + 1] ?? 0) << 8 | (bytes[at + 2] ?? 0) << 16 | (bytes[at + 3] ?? 0) << 24;
}
// packages/cluster/log/src/compaction/offset-map.ts
const SLOT_BYTES = 24;
const LOAD_MAX = .75;
var OffsetMap = class {
	#digest;
	#slotCount;
	#digests;
	#offsets;
	#size = 0;
	constructor(digest, limits) {
		const slotsMax = Math.floor(limits.bytesMax / SLOT_BYTES);
		this.#slotCount = Math.min(slotsMax, Math.ceil((limits.keysMax + 1) / LOAD_MAX));
		assert(this.#slotCount * LOAD_MAX >= 1, "a map has room for a key", limits);
		this.#digest = digest;
		this.#digests = new Int32Array(this.#slotCount * 4);
		this.#offsets = new Float64Array(this.#slotCount);
	}
	get size() {
		return this.#size;
	}
	get utilization() {
		return this.#size / Math.floor(this.#slotCount * LOAD_MAX);
	}
	put(key, offset) {
		const slot = this.#slotOf(key);
		if (this.#offsets[slot] === 0) {
			if (this.#size + 1 > this.#slotCount * LOAD_MAX) return false;
			this.#digests.set(this.#digest.words, slot * 4);
			this.#size++;
		}
		this.#offsets[slot] = offset + 1;
		return true;
	}
	lastOffset(key) {
		return (this.#offsets[this.#slotOf(key)] ?? 0) - 1;
	}
	#slotOf(key) {
		this.#digest.update(key);
		const { words } = this.#digest;
		const digests = this.#digests;
		let slot = (words[0] ?? 0) >>> 0;
		for (slot %= this.#slotCount; this.#offsets[slot] !== 0; slot = slot + 1 === this.#slotCount ? 0 : slot + 1) {
			const at = slot * 4;
			if (digests[at] === words[0] && digests[at + 1] === words[1] && digests[at + 2] === words[2] && digests[at + 3] === words[3]) break;
		}
		return slot;
	}
};
// packages/cluster/log/src/compaction/swept-transactions.ts
var AbortedBatches = class {
	#transactions = /* @__PURE__ */ new Map();
	constructor(transactions) {
		for (const each of [...transactions].reverse()) {
			const same = this.#transactions.get(each.producerId);
			if (same === void 0) this.#transactions.set(each.producerId, [each]);
			else same.push(each);
		}
	}
	has(header) {
		if (!isTransactional(header) || isControl(header)) return false;
		const transactions = this.#transactions.get(header.producerId) ?? [];
		let next = transactions.at(-1);
		for (; next !== void 0 && next.markerOffset < header.baseOffset; next = transactions.at(-1)) transactions.pop();
		return next !== void 0 && next.firstOffset <= header.baseOffset;
	}
};
var SweptTransactions = class {
	#remaining = /* @__PURE__ */ new Set();
	keep(header) {
		if (isTransactional(header) && !isControl(header)) this.#remaining.add(header.producerId);
	}
	isSwept({ producerId }) {
		return !this.#remaining.delete(producerId);
	}
};
// packages/cluster/log/src/compaction/compaction.ts
const SWAP_BYTES = 67108864;
var Compaction = class {
	#ports;
	#host;
	#log;
	#plan;
	constructor(ports, host, log, plan) {
		this.#ports = ports;
		this.#host = host;
		this.#log = log;
		this.#plan = plan;
	}
	async run() {
		const { dirtyStart, end, tombstoneMs } = this.#plan;
		const map = new OffsetMap(KeyDigest.random(this.#ports.random), {
			bytesMax: this.#host.mapBytesMax,
			keysMax: end - dirtyStart
		});
		const mapEnd = await this.#fill(map);
		const { segments, segmentBytesMax, producerEnds } = this.#log;
		const isNeeded = (header) => {
			const batchEnd = batchEndOffset(header);
			return batchEnd === end || producerEnds.has(batchEnd) || isProducerReset(header) || this.#log.beginsEpoch(header);
		};
		const groups = segmentGroups(segments.segments, mapEnd, segmentBytesMax);
		let [sourceBytes, keptBytes, waitingBytes] = [
			0,
			0,
			0
		];
		let waiting = [];
		const { plantedBugs } = this.#host;
		const transactions = new SweptTransactions();
		const isSwept = (marker) => transactions.isSwept(marker);
		for (const [index, sources] of groups.entries()) {
			const bytes = sources.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
			if (!this.#log.isCurrent() || !await this.#host.hasSpace(waitingBytes + bytes)) break;
			const survival = {
				map,
				mapEnd,
				nowMs: this.#host.nowMs(),
				tombstoneMs,
				isNeeded,
				isSwept,
				plantedBugs
			};
			const { compacted, isChanged } = await this.#copy(sources, survival, transactions);
			if (isChanged) waiting.push({
				sources,
				compacted
			});
			else await compacted.abandon();
			sourceBytes += bytes;
			keptBytes += compacted.sizeBytes;
			waitingBytes += bytes;
			const isLast = index === groups.length - 1;
			if (waitingBytes < SWAP_BYTES && !isLast) continue;
			if (!await this.#swap(waiting, isLast ? mapEnd : void 0)) break;
			if (isLast) return {
				endOffset: mapEnd,
				sourceBytes,
				keptBytes,
				mapUtilization: map.utilization
			};
			[waiting, waitingBytes] = [[], 0];
		}
		for (const { compacted } of waiting) await compacted.abandon();
	}
	async #fill(map) {
		const { dirtyStart, end } = this.#plan;
		let mapEnd = end;
		for (const segment of [...this.#log.segments.segments]) {
			if (segment.baseOffset >= mapEnd || !this.#log.isCurrent()) break;
			if ((this.#log.segments.next(segment)?.baseOffset ?? end) <= dirtyStart) continue;
			const aborted = new AbortedBatches(await this.#log.abortedIn(segment));
			await this.#scan(segment, dirtyStart, async (batch, header) => {
				if (isControl(header) || aborted.has(header)) return true;
				const fullAt = await this.#enter(map, batch, header);
				mapEnd = fullAt ?? mapEnd;
				return fullAt === void 0;
			});
		}
		return mapEnd;
	}
	async #enter(map, batch, header) {
		let fullAt;
		try {
			const records = await decompressedRecords(this.#ports, batch, header);
			const walk = walkInOrder(records, header, ({ key, offsetDelta }) => {
				const isDropped = this.#host.plantedBugs.has("compaction-drops-last-value");
				const offset = header.baseOffset + offsetDelta + (isDropped ? 1 : 0);
				if (key !== void 0 && offset >= this.#plan.dirtyStart && !map.put(records.subarray(...key), offset)) fullAt = offset;
				return fullAt === void 0;
			});
			await inSteps(walk, this.#ports.timers);
		} catch (error) {
			if (!(error instanceof MalformedBytesError)) throw error;
		}
		return fullAt;
	}
	async #copy(sources, rules, transactions) {
		const { directory, segments } = this.#log;
		const compacted = new CompactedSegment(this.#ports, directory, segments.nextGeneration);
		let isChanged = sources.length > 1;
		for (const source of sources) {
			const aborted = new AbortedBatches(await this.#log.abortedIn(source));
			const isFromLeader = source.generation === 0;
			const survival = {
				...rules,
				isFromLeader,
				isAborted: (header) => aborted.has(header)
			};
			await this.#scan(source, 0, async (batch, header) => {
				const kept = await cleanedBatch(this.#ports, batch, header, survival);
				isChanged ||= kept !== batch;
				if (kept === void 0) return true;
				transactions.keep(header);
				await compacted.add(kept, source);
				await this.#host.spent(kept.length);
				return true;
			});
		}
		return {
			compacted,
			isChanged
		};
	}
	async #swap(replacements, compactedEnd) {
		const finished = [];
		for (const { sources, compacted } of replacements) {
			if (!this.#log.isCurrent()) return false;
			finished.push({
				sources,
				compacted: await compacted.finish()
			});
		}
		return this.#host.swap(finished, compactedEnd);
	}
	async #scan(segment, from, visit) {
		if (!this.#log.isCurrent()) return;
		const { segments } = this.#log;
		try {
			await segments.use(segment, async ({ file, index, buffers }) => {
				const range = segments.rangeFrom(index.positionBelow(from), index, segment);
				let memory;
				const giveBack = () => {
					if (memory !== void 0) buffers.give(memory);
				};
				const take = (bytes) => {
					giveBack();
					memory = buffers.take(bytes);
					return memory;
				};
				let offset = range.firstOffset;
				let isEpochRight = true;
				const scan = await scanSegment(file, {
					...range,
					memory: take
				}, this.#ports.checksum, async (batch, header) => {
					isEpochRight = this.#log.isEpochRight(header);
					if (!isEpochRight) return false;
					offset = batchEndOffset(header);
					const goesOn = offset <= from || await visit(batch, header);
					await this.#host.spent(batch.length);
					return goesOn && this.#log.isCurrent();
				});
				giveBack();
				if ((!isEpochRight || scan.fault !== void 0) && this.#log.isCurrent() && !segments.wasCut(segment, range)) this.#log.damaged(offset);
			});
		} catch (error) {
			if (!isMissing(error) || segments.segments.includes(segment)) throw error;
		}
	}
};
// packages/cluster/log/src/directory/work-rate.ts
const SLICE_BYTES = 65536;
const PAUSE_MS_MIN = 10;
const PAUSE_MS_MAX = 1e3;
var WorkRate = class {
	#clock;
	#timers;
	#bytesPerSecondMax;
	#sliceBytes = 0;
	#aheadBytes = 0;
	#countedMs;
	#timer;
	#wake = () => void 0;
	constructor({ clock, timers }, bytesPerSecondMax) {
		this.#clock = clock;
		this.#timers = timers;
		this.#bytesPerSecondMax = bytesPerSecondMax;
		this.#countedMs = clock.nowMs();
	}
	async spent(bytes) {
		this.#sliceBytes += bytes;
		if (this.#sliceBytes < SLICE_BYTES) return;
		this.#aheadBytes += this.#sliceBytes;
		this.#sliceBytes = 0;
		await yieldToIo(this.#timers);
		for (let isHurried = false; !isHurried;) {
			const aheadMs = this.#aheadMs();
			if (aheadMs < PAUSE_MS_MIN) return;
			isHurried = await this.#pause(Math.min(aheadMs, PAUSE_MS_MAX));
		}
	}
	hurry() {
		this.#timer?.cancel();
		this.#wake(true);
	}
	#aheadMs() {
		const rate = this.#bytesPerSecondMax();
		const nowMs = this.#clock.nowMs();
		this.#aheadBytes = Math.max(0, this.#aheadBytes - (nowMs - this.#countedMs) / 1e3 * rate);
		this.#countedMs = nowMs;
		return this.#aheadBytes / rate * 1e3;
	}
	#pause(ms) {
		return new Promise((resolve) => {
			this.#wake = resolve;
			this.#timer = this.#timers.after(ms, () => resolve(false));
		});
	}
};
// packages/cluster/log/src/directory/cleaner.ts
const COPY_FACTOR = 1.1;
var Cleaner = class {
	#core;
	#logs;
	#checkpoints;
	#rate;
	#limits;
	#running = Promise.resolve();
	#current;
	#timer;
	#wake = () => void 0;
	#isStopped = false;
	#lacksSpace = false;
	#compactionCount = 0;
	#removedBytes = 0;
	#last = {
		durationMs: 0,
		keptShare: 0,
		mapUtilization: 0
	};
	constructor(core, logs, checkpoints) {
		this.#core = core;
		this.#logs = logs;
		this.#checkpoints = checkpoints;
		this.#rate = new WorkRate(core.ports, () => this.#limits?.().bytesPerSecondMax ?? Number.MAX_SAFE_INTEGER);
	}
	start(limits) {
		if (this.#limits !== void 0 || this.#isStopped) return;
		this.#limits = limits;
		this.#running = this.#run(limits).catch((error) => this.#core.report(error));
	}
	stop() {
		this.#isStopped = true;
		this.#timer?.cancel();
		this.#wake();
		this.#rate.hurry();
		return this.#running;
	}
	async leave(log) {
		if (this.#current?.log !== log) return;
		this.#rate.hurry();
		await this.#current.done.catch(() => void 0);
	}
	get dirtyRatioMax() {
		return this.#plans().reduce((max, { plan }) => Math.max(max, plan.dirtyRatio), 0);
	}
	get compactionCount() {
		return this.#compactionCount;
	}
	get removedBytes() {
		return this.#removedBytes;
	}
	get last() {
		return this.#last;
	}
	get #isOver() {
		return this.#isStopped || this.#core.isOffline;
	}
	async #run(limits) {
		const cancelled = /* @__PURE__ */ new Set();
		while (!this.#isOver) {
			const [job] = this.#plans().filter(({ log, plan }) => plan.isDue && !cancelled.has(log)).sort((left, right) => compareUrgency(left.plan, right.plan));
			if (job === void 0 || this.#core.isFull) {
				cancelled.clear();
				await this.#rest(limits().backoffMs);
			} else if (!await this.#compact(job, limits())) cancelled.add(job.log);
		}
	}
	#plans() {
		return [...this.#logs.values()].flatMap((log) => {
			const plan = log.planCompaction();
			return plan === void 0 ? [] : [{
				log,
				plan
			}];
		});
	}
	async #compact({ log, plan }, limits) {
		const target = this.#latched(log.openForCompaction());
		const host = {
			plantedBugs: this.#core.plantedBugs,
			nowMs: () => this.#core.ageClock.nowMs(),
			mapBytesMax: limits.mapBytesMax,
			spent: (bytes) => this.#rate.spent(bytes),
			hasSpace: (bytes) => this.#hasSpace(log, bytes * COPY_FACTOR),
			swap: (replacements, compactedEnd) => this.#swap(log, target, replacements, compactedEnd)
		};
		const startedMs = this.#core.ports.clock.nowMs();
		const done = new Compaction(this.#core.ports, host, target, plan).run();
		this.#current = {
			log,
			done
		};
		const summary = await done.finally(() => {
			this.#current = void 0;
		});
		const durationMs = this.#core.ports.clock.nowMs() - startedMs;
		if (summary === void 0) this.#core.logger.debug("compaction cancelled", {
			directory: log.directory,
			durationMs
		});
		else this.#report(log, summary, durationMs);
		return summary !== void 0;
	}
	#latched(target) {
		let isCancelled = false;
		return {
			...target,
			isCurrent: () => {
				isCancelled ||= this.#isOver || this.#core.isFull || !target.isCurrent();
				return !isCancelled;
			},
			damaged: (offset) => {
				isCancelled = true;
				target.damaged(offset);
			}
		};
	}
	async #hasSpace({ directory }, neededBytes) {
		const { space, logger } = this.#core;
		await space.measure();
		const hasSpace = space.leftBytes >= neededBytes;
		if (!hasSpace && !this.#lacksSpace) logger.warn("disk has too little space to compact a log", {
			directory,
			neededBytes,
			freeBytes: space.leftBytes
		});
		this.#lacksSpace = !hasSpace;
		return hasSpace;
	}
	async #swap(log, target, replacements, compactedEnd) {
		const replaced = [];
		let isCancelled = false;
		await this.#checkpoints.alone(async () => {
			isCancelled = !target.isCurrent();
			if (isCancelled) return;
			for (const { sources, compacted } of replacements) replaced.push(...target.replace(sources, compacted));
			if (compactedEnd !== void 0) target.compactedTo(compactedEnd);
			this.#core.observer?.compacted(log);
		});
		if (isCancelled) return false;
		await this.#checkpoints.run({ forceState: false });
		if (!this.#core.isOffline) await target.segments.discard(replaced);
		return true;
	}
	#report(log, summary, durationMs) {
		const { endOffset, sourceBytes, keptBytes, mapUtilization } = summary;
		this.#compactionCount++;
		this.#removedBytes += Math.max(0, sourceBytes - keptBytes);
		this.#last = {
			durationMs,
			keptShare: sourceBytes === 0 ? 0 : keptBytes / sourceBytes,
			mapUtilization
		};
		const { directory } = log;
		this.#core.logger.info("log compacted", {
			directory,
			endOffset,
			sourceBytes,
			keptBytes,
			durationMs
		});
	}
	#rest(ms) {
		if (this.#isOver) return Promise.resolve();
		return new Promise((resolve) => {
			this.#wake = resolve;
			this.#timer = this.#core.ports.timers.after(ms, resolve);
		});
	}
};
// packages/cluster/log/src/segment/read-buffers.ts
const KEPT_BYTES_MAX = 17825792;
const SIZE_STEP_BYTES = 65536;
const USED_SHARE_MIN = 1 / 2;
var ReadBuffers = class {
	#kept = [];
	#keptBytes = 0;
	take(bytes) {
		const rounded = Math.ceil(bytes / SIZE_STEP_BYTES) * SIZE_STEP_BYTES;
		const found = this.#kept.findIndex(({ byteLength }) => byteLength >= bytes && rounded >= byteLength * USED_SHARE_MIN);
		const [kept] = found < 0 ? [] : this.#kept.splice(found, 1);
		if (kept !== void 0) this.#keptBytes -= kept.byteLength;
		return new Uint8Array(kept ?? new ArrayBuffer(rounded), 0, bytes);
	}
	give({ buffer }) {
		if (!(buffer instanceof ArrayBuffer)) return;
		this.#keptBytes += buffer.byteLength;
		this.#kept.push(buffer.transfer());
		while (this.#keptBytes > KEPT_BYTES_MAX) {
			const oldest = this.#kept.shift();
			this.#keptBytes -= oldest?.byteLength ?? 0;
			oldest?.transfer(0);
		}
	}
};
// packages/cluster/log/src/segment/open-segments.ts
var OpenSegments = class {
	#disk;
	#checksum;
	#countMax;
	#buffers = new ReadBuffers();
	#slots = /* @__PURE__ */ new Map();
	constructor(disk, checksum, countMax) {
		this.#disk = disk;
		this.#checksum = checksum;
		this.#countMax = countMax;
	}
	get count() {
		return this.#slots.size;
	}
	async use(segment, lane, run) {
		const slot = this.#slots.get(segment.path) ?? newSlot();
		this.#slots.delete(segment.path);
		this.#slots.set(segment.path, slot);
		slot.users++;
		try {
			const opening = this.#fileOf(slot, segment, lane);
			slot.index ??= opening.then((file) => this.#loadIndex(segment, file, lane));
			const [file, index] = await Promise.all([opening, slot.index]);
			const aborted = () => {
				slot.aborted ??= this.#loadAborted(segment, file, lane);
				return slot.aborted;
			};
			const abortedChanged = () => {
				slot.aborted = void 0;
			};
			return await run({
				file,
				index,
				buffers: this.#buffers,
				aborted,
				abortedChanged
			});
		} catch (error) {
			slot.isLeaving = true;
			throw error;
		} finally {
			slot.users--;
			await this.#settle(segment.path, slot);
			await this.#shrink();
		}
	}
	async forget(path) {
		const slot = this.#slots.get(path);
		if (slot === void 0) return;
		this.#slots.delete(path);
		slot.isLeaving = true;
		await this.#settle(path, slot);
	}
	async closeAll() {
		for (const path of [...this.#slots.keys()]) await this.forget(path);
	}
	async #shrink() {
		if (this.#slots.size <= this.#countMax) return;
		for (const [path, slot] of this.#slots) if (slot.users === 0) return this.forget(path);
	}
	async #settle(path, slot) {
		if (!slot.isLeaving || slot.users > 0) return;
		if (this.#slots.get(path) === slot) this.#slots.delete(path);
		const files = [...slot.files.values()];
		slot.files.clear();
		for (const opening of files) await (await opening.catch(() => void 0))?.close();
	}
	#fileOf(slot, segment, lane) {
		const opening = slot.files.get(lane) ?? this.#disk.open(segment.path, {
			lane,
			mode: "existing"
		});
		slot.files.set(lane, opening);
		return opening;
	}
	async #loadIndex(segment, file, lane) {
		const bytes = await readIfThere(this.#disk, segment.indexPath, lane);
		for (const source of [bytes, /* @__PURE__ */ new Uint8Array(0)]) {
			const index = new SegmentIndex();
			index.load(source, segment.sizeBytes, this.#checksum);
			const last = index.entries.at(-1);
			let maxTimestamp = last?.maxTimestampBefore ?? -1;
			let isTrue = last === void 0;
			const startBytes = last?.position ?? 0;
			const first = startBytes === 0 ? { firstOffset: segment.baseOffset } : {};
			await scanSegment(file, {
				startBytes,
				endBytes: segment.sizeBytes,
				...first
			}, this.#checksum, (_, header, position) => {
				if (position === last?.position) isTrue = header.baseOffset === last.offset;
				else index.note(header.baseOffset, position, maxTimestamp);
				maxTimestamp = Math.max(maxTimestamp, header.maxTimestamp);
				return isTrue;
			});
			if (isTrue) return index;
		}
		return new SegmentIndex();
	}
	async #loadAborted(segment, file, lane) {
		const { abortedCount, abortedPath, sizeBytes } = segment;
		if (abortedCount === 0) return NONE_ABORTED;
		const saved = decodeAborted(await readIfThere(this.#disk, abortedPath, lane), abortedCount, this.#checksum);
		if (saved !== void 0) return saved;
		const found = [];
		await scanSegment(file, {
			startBytes: 0,
			endBytes: sizeBytes,
			firstOffset: segment.baseOffset
		}, this.#checksum, (batch, header) => {
			const aborted = abortedBy(batch, header);
			if (aborted !== void 0) found.push(aborted);
			return found.length < abortedCount;
		});
		return found;
	}
};
function newSlot() {
	return {
		files: /* @__PURE__ */ new Map(),
		index: void 0,
		aborted: void 0,
		users: 0,
		isLeaving: false
	};
}
// packages/cluster/log/src/directory/replica-directory.ts
const PATTERN$1 = /^([A-Za-z0-9_-]{22})-(\d{1,10})-(\d{1,16})$/;
function replicaDirectoryName(name) {
	return `${name.topicId}-${name.partition}-${name.incarnation}`;
}
function parseReplicaDirectoryName(directoryName) {
	const [, topicId, partition, incarnation] = PATTERN$1.exec(directoryName) ?? [];
	if (topicId === void 0 || partition === void 0 || incarnation === void 0) return void 0;
	return {
		topicId,
		partition: Number(partition),
		incarnation: Number(incarnation)
	};
}
// packages/cluster/log/src/directory/confirm-written.ts
async function confirmWritten(ports, redo, frame) {
	const log = redo.logs.get(frame.log);
	assert(log !== void 0, "a written frame names an existing log", { log: frame.log });
	if (ports.host.plantedBugs.has("torn-segment-taken-for-whole")) return true;
	const { generation = 0 } = log.segments.find(({ baseOffset }) => baseOffset === frame.segment) ?? {};
	const name = segmentName({
		baseOffset: frame.segment,
		generation
	});
	const path = `${ports.directory}/${replicaDirectoryName(log.name)}/${name}.log`;
	try {
		const file = await ports.disk.open(path, {
			lane: "journal",
			mode: "existing"
		});
		try {
			const bytes = new Uint8Array(frame.sizeBytes);
			if (await file.read(frame.positionBytes, bytes) < bytes.length || ports.checksum.crc32c(bytes) !== frame.crc) return false;
			await file.write(frame.positionBytes, [bytes]);
			await file.sync();
			return true;
		} finally {
			await file.close();
		}
	} catch (error) {
		if (isMissing(error)) return false;
		throw error;
	}
}
// packages/cluster/log/src/log-config.ts
const DAY_MS = 864e5;
const MIB = 1048576;
const LOG_CONFIG_DEFAULT = {
	durability: "flushed",
	segmentBytesMax: 1024 * MIB,
	segmentMsMax: 7 * DAY_MS,
	retentionMs: 7 * DAY_MS,
	retentionBytes: -1,
	compaction: void 0
};
const LOG_DIRECTORY_CONFIG_DEFAULT = {
	tailBytesMax: 32 * MIB,
	directBytesMin: 49152,
	checkpointBytes: 32 * MIB,
	checkpointMs: 3e4,
	journalFileBytesMax: 16 * MIB,
	unwrittenBytesMax: 256 * MIB,
	freeBytesMin: 256 * MIB,
	openSegmentsMax: 512,
	producerExpiryMs: DAY_MS,
	strayMs: 7 * DAY_MS,
	scrubMs: DAY_MS
};
// packages/cluster/log/src/directory/log-recovery.ts
const UNTIL_CONFIGURED = {
	...LOG_CONFIG_DEFAULT,
	retentionMs: -1,
	retentionBytes: -1
};
async function recoverLog(ports, redo, isJournalSound) {
	const directory = `${ports.directory}/${replicaDirectoryName(redo.name)}`;
	const names = await fileNames(ports.disk, directory);
	const facts = redo.reset === void 0 ? redo.segments.filter((each) => each.baseOffset < redo.base) : [];
	const kept = facts.filter((each) => names.includes(`${segmentName(each)}.log`));
	const missing = firstMissing(facts, kept, redo);
	const heldEnd = redo.segments.find((each) => each.baseOffset >= redo.base)?.baseOffset ?? redo.segmentsEnd;
	const isIndexLost = ports.host.plantedBugs.has("aborted-index-lost-at-restart");
	const segments = new SegmentStore(ports, ports.openSegments, directory, {
		facts: isIndexLost ? kept.map((each) => ({
			...each,
			abortedCount: 0
		})) : kept,
		endOffset: heldEnd
	});
	await segments.removeUnnamed(names);
	if (redo.reset === void 0 && redo.base < redo.segmentsEnd && missing === void 0) {
		const { startOffset, base } = redo;
		const cut = {
			startOffset,
			cutTo: base,
			chunks: [],
			aborted: [],
			endOffset: base
		};
		await segments.apply({
			...cut,
			limits: LOG_CONFIG_DEFAULT,
			nowMs: ports.host.ageClock.nowMs()
		});
	}
	const stateFiles = new StateFiles(ports, directory, names);
	stateFiles.truncateTo(redo.reset === void 0 ? redo.base : -1);
	const epochs = new EpochHistory();
	epochs.replaceWith(redo.reset?.epochs ?? redo.epochs);
	const learnt = await learn(ports, redo, {
		segments,
		stateFiles,
		epochs
	});
	const damage = earlier(missing, learnt.damage);
	if (damage !== void 0) await segments.quarantineFrom(damage.offset, damage.positionBytes);
	else if (isJournalSound && !ports.isClean) await segments.cutUnpromised();
	const endOffset = damage?.offset ?? redo.base;
	epochs.truncateTo(endOffset);
	const parts = {
		number: redo.number,
		name: redo.name,
		directory,
		segments,
		stateFiles
	};
	const log = new PartitionLog(ports.host, parts, UNTIL_CONFIGURED, {
		startOffset: Math.min(redo.startOffset, endOffset),
		endOffset,
		highWatermark: 0,
		damagedAt: damage?.offset ?? redo.damagedAt,
		isSoundBefore: redo.damagedAt === void 0,
		epochs: epochs.entries,
		producers: learnt.producers.encode(),
		bytesSinceState: learnt.bytesRead,
		compactedEnd: Math.min(redo.compactedEnd, endOffset),
		aborted: learnt.aborted.filter(({ markerOffset }) => markerOffset < endOffset),
		abortedEnd: Math.min(redo.abortedEnd, endOffset)
	});
	if (damage === void 0) log.replay(redo);
	else await keepAside(ports.disk, directory, redo.operations);
	log.setHighWatermark(Math.min(Math.max(redo.highWatermark, log.startOffset), log.endOffset));
	return log;
}
async function keepAside(disk, directory, operations) {
	const appends = operations.filter((operation) => operation.kind === "append");
	const [first] = appends;
	if (first === void 0) return;
	const path = `${directory}/${segmentName({
		baseOffset: first.baseOffset,
		generation: 0
	})}.log.damaged`;
	const file = await disk.open(path, {
		lane: "checkpoint",
		mode: "createOrOpen"
	});
	try {
		await file.truncate(0);
		let position = 0;
		for (const { batches } of appends) {
			await file.write(position, [batches]);
			position += batches.length;
		}
		await file.sync();
	} finally {
		await file.close();
	}
	await disk.syncDirectory(directory);
}
function firstMissing(facts, kept, redo) {
	for (const [index, each] of facts.entries()) {
		const end = facts[index + 1]?.baseOffset ?? redo.base;
		if (!kept.includes(each) && end > redo.startOffset) return {
			offset: each.baseOffset,
			positionBytes: facts[index - 1]?.sizeBytes ?? 0
		};
	}
}
function earlier(left, right) {
	if (left === void 0 || right === void 0) return left ?? right;
	return left.offset <= right.offset ? left : right;
}
async function learn(ports, redo, { segments, stateFiles, epochs }) {
	const producers = new ProducerState();
	if (redo.reset !== void 0) {
		producers.replaceWith(redo.reset.producers);
		await stateFiles.save({
			offset: redo.base,
			producers: redo.reset.producers
		});
		await stateFiles.tidy();
		return {
			producers,
			damage: void 0,
			bytesRead: 0,
			aborted: []
		};
	}
	const known = recallProducers(producers, await stateFiles.load(redo.base), segments.segments[0]?.baseOffset ?? redo.base);
	if (ports.isClean && known === redo.base && redo.abortedEnd === redo.base) return {
		producers,
		damage: void 0,
		bytesRead: 0,
		aborted: []
	};
	const nowMs = ports.host.ageClock.nowMs();
	let bytesRead = 0;
	const aborted = [];
	const take = (batch, header) => {
		const found = header.baseOffset < redo.abortedEnd ? void 0 : abortedBy(batch, header);
		if (found !== void 0) aborted.push(found);
		if (header.baseOffset < known) return;
		producers.apply(header, nowMs, markerIn(batch, header));
		bytesRead += header.sizeBytes;
	};
	const from = Math.min(known, redo.abortedEnd, Math.max(redo.base - 1, 0));
	const damage = await scanFrom({
		segments,
		epochs,
		checksum: ports.checksum
	}, from, redo.base, take);
	const last = segments.segments.at(-1);
	const lostFrom = segments.takeDamage();
	const short = lostFrom === void 0 ? void 0 : {
		offset: lostFrom,
		positionBytes: last?.sizeBytes ?? 0
	};
	return {
		producers,
		damage: damage ?? short,
		bytesRead,
		aborted
	};
}
async function scanFrom(log, from, logEnd, take) {
	const { segments: store, epochs, checksum } = log;
	const historyStart = epochs.entries[0]?.startOffset ?? logEnd;
	let end = from;
	for (let segment = store.segmentFor(from); segment !== void 0; segment = store.next(segment)) {
		const current = segment;
		const positionBytes = await store.use(current, async (open) => {
			const startBytes = open.index.positionBelow(from);
			const firstOffset = open.index.offsetAt(startBytes) ?? current.baseOffset;
			const endOffset = store.next(current)?.baseOffset ?? logEnd;
			const range = {
				startBytes,
				endBytes: current.sizeBytes,
				firstOffset,
				endOffset
			};
			end = firstOffset;
			let wrongAt;
			const { fault, endBytes } = await scanSegment(open.file, range, checksum, (batch, header, position) => {
				const batchEnd = batchEndOffset(header);
				const isWrong = batchEnd > historyStart && header.leaderEpoch !== epochs.epochAt(batchEnd - 1);
				if (isWrong) wrongAt = position;
				else {
					end = batchEnd;
					take(batch, header);
				}
				return !isWrong;
			});
			return wrongAt ?? (fault === void 0 ? void 0 : endBytes);
		});
		if (positionBytes !== void 0) return {
			offset: end,
			positionBytes
		};
	}
}
async function fileNames(disk, directory) {
	try {
		return (await disk.list(directory)).map((entry) => entry.name);
	} catch (error) {
		if (!isMissing(error)) throw error;
		await disk.makeDirectory(directory);
		return [];
	}
}
// packages/cluster/log/src/directory/meta.ts
const META_FILE_NAME = "meta";
var DirectoryRefusedError = class extends Error {
	name = "DirectoryRefusedError";
	refusal;
	constructor(refusal, message) {
		super(message);
		this.refusal = refusal;
	}
};
async function checkSetUp(disk, path) {
	if (!(await disk.list(path).catch((error) => {
		if (isMissing(error)) return [];
		throw error;
	})).some(({ name }) => name === META_FILE_NAME || parseReplicaDirectoryName(name) !== void 0)) throw new DirectoryRefusedError("empty", `${path} is empty, and held replicas. Mount its disk`);
}
async function openMeta(ports, path, owner, isEmpty, unreported) {
	const target = {
		directory: path,
		name: META_FILE_NAME
	};
	const { file, damaged } = await readTwofoldFile(ports, target, "meta");
	if (file.kind === "invalid") throw new DirectoryRefusedError("damaged", `${path}/${META_FILE_NAME}: ${file.fault}. Restore it`);
	if (file.kind === "missing") {
		if (!isEmpty) throw new DirectoryRefusedError("foreign", `${path} holds logs and no ${META_FILE_NAME} file. Restore the file, or point the node at an empty directory`);
		const meta = {
			...owner,
			directoryId: randomUuid(ports.random)
		};
		await unreported.leave("new");
		await replaceTwofoldFile(ports, target, "meta", encodeMeta(meta));
		return {
			...meta,
			isNew: true
		};
	}
	const meta = decodeMeta(file.payload);
	if (meta.clusterId !== owner.clusterId) {
		const advice = `this node's is ${owner.clusterId}: point it at its own directory`;
		throw new DirectoryRefusedError("foreign", `${path} belongs to cluster ${meta.clusterId}, ${advice}`);
	}
	if (meta.nodeId !== owner.nodeId) {
		const advice = `this is node ${owner.nodeId}`;
		throw new DirectoryRefusedError("foreign", `${path} belongs to node ${meta.nodeId}, ${advice}`);
	}
	if (damaged === "file") await replaceTwofoldFile(ports, target, "meta", file.payload);
	return {
		...meta,
		isNew: false
	};
}
async function mendMeta(ports, path, meta) {
	const target = {
		directory: path,
		name: META_FILE_NAME
	};
	const { damaged } = await readTwofoldFile(ports, target, "meta");
	if (damaged !== "none") await replaceTwofoldFile(ports, target, "meta", encodeMeta(meta));
}
function encodeMeta(meta) {
	return new ByteWriter(36).bytes(uuidToBytes(meta.clusterId)).int32(meta.nodeId).bytes(uuidToBytes(meta.directoryId)).finish();
}
function decodeMeta(payload) {
	const reader = new ByteReader(payload);
	return {
		clusterId: uuidFromBytes(reader.bytes(16)),
		nodeId: reader.int32(),
		directoryId: uuidFromBytes(reader.bytes(16))
	};
}
// packages/cluster/log/src/directory/redo.ts
var Redo = class {
	logs = /* @__PURE__ */ new Map();
	deleted = [];
	nextLogNumber;
	#nowMs;
	#bugs;
	constructor(checkpoint, nowMs, bugs = NO_BUGS) {
		this.#nowMs = nowMs;
		this.#bugs = bugs;
		this.nextLogNumber = checkpoint.nextLogNumber;
		for (const log of checkpoint.logs) this.logs.set(log.number, {
			...log,
			segmentsEnd: log.endOffset,
			base: log.endOffset,
			end: log.endOffset,
			abortedEnd: log.endOffset,
			operations: [],
			reset: void 0
		});
	}
	apply(frame) {
		if (frame.kind === "create") {
			this.#create(frame.log, frame.name);
			return;
		}
		const log = this.logs.get(frame.log);
		if (log === void 0) {
			assert(frame.log < this.nextLogNumber, "journal frames name logs that were created", {
				log: frame.log,
				kind: frame.kind
			});
			return;
		}
		switch (frame.kind) {
			case "append":
				append(log, frame);
				return;
			case "written":
				written(log, frame, this.#nowMs);
				return;
			case "truncate":
				truncate(log, frame.endOffset, this.#bugs);
				return;
			case "delete":
				this.logs.delete(frame.log);
				this.deleted.push(log.name);
				return;
			case "stray":
				this.logs.delete(frame.log);
				return;
			case "reset":
				log.startOffset = frame.offset;
				log.highWatermark = frame.offset;
				log.base = frame.offset;
				log.end = frame.offset;
				log.abortedEnd = frame.offset;
				log.operations = [];
				log.reset = {
					epochs: frame.epochs,
					producers: frame.producers
				};
				log.damagedAt = void 0;
				log.compactedEnd = 0;
				return;
			case "start":
				log.startOffset = Math.max(log.startOffset, frame.startOffset);
				return;
			case "epoch": log.operations.push({
				kind: "epoch",
				epoch: frame.epoch,
				startOffset: frame.startOffset
			});
		}
	}
	#create(number, name) {
		this.nextLogNumber = Math.max(this.nextLogNumber, number + 1);
		this.logs.set(number, {
			number,
			name,
			highWatermark: 0,
			segments: [],
			epochs: [],
			segmentsEnd: 0,
			startOffset: 0,
			base: 0,
			end: 0,
			abortedEnd: 0,
			operations: [],
			reset: void 0,
			damagedAt: void 0,
			compactedEnd: 0
		});
	}
};
function append(log, frame) {
	if (frame.durableEnd > log.end) log.damagedAt ??= log.end;
	if (log.damagedAt !== void 0 && frame.baseOffset > log.end && frame.durableEnd > log.end) return;
	const { baseOffset, endOffset, batches } = frame;
	log.operations.push({
		kind: "append",
		baseOffset,
		endOffset,
		batches
	});
	log.end = endOffset;
}
function written(log, frame, nowMs) {
	const last = log.segments.at(-1);
	if (last?.baseOffset !== frame.segment || last.sizeBytes !== frame.positionBytes) {
		log.damagedAt ??= log.end;
		return;
	}
	const grown = {
		...last,
		sizeBytes: last.sizeBytes + frame.sizeBytes,
		newestMs: Math.max(last.newestMs, newestMsOf(frame.maxTimestamp, nowMs)),
		maxTimestamp: Math.max(last.maxTimestamp, frame.maxTimestamp)
	};
	log.segments = [...log.segments.slice(0, -1), grown];
	log.epochs = frame.epochs;
	log.segmentsEnd = frame.endOffset;
	log.base = frame.endOffset;
	log.end = frame.endOffset;
	log.operations = [];
}
function truncate(log, endOffset, bugs) {
	if (endOffset >= log.end) return;
	log.end = endOffset;
	if (!bugs.has("replayed-truncation-keeps-hw")) log.highWatermark = Math.min(log.highWatermark, endOffset);
	log.compactedEnd = Math.min(log.compactedEnd, endOffset);
	log.abortedEnd = Math.min(log.abortedEnd, endOffset);
	if (endOffset <= log.base) {
		log.base = endOffset;
		log.operations = [];
		return;
	}
	log.operations = log.operations.flatMap((operation) => {
		if (operation.kind === "epoch") return operation.startOffset < endOffset ? [operation] : [];
		if (operation.endOffset <= endOffset) return [operation];
		if (operation.baseOffset >= endOffset) return [];
		const slice = sliceBatches(operation.batches, 0, {
			maxBytes: Infinity,
			end: endOffset,
			minOneBatch: true
		}, true);
		return slice === void 0 ? [] : [{
			...operation,
			endOffset: slice.endOffset,
			batches: slice.bytes
		}];
	});
}
// packages/cluster/log/src/directory/strays.ts
const STRAY_NAME = "stray";
const PATTERN = /^(.+)\.(\d{1,16})$/;
var Strays = class {
	#disk;
	#directory;
	constructor(disk, directory) {
		this.#disk = disk;
		this.#directory = directory;
	}
	get #path() {
		return `${this.#directory}/${STRAY_NAME}`;
	}
	async putAside(name, nowWallMs) {
		await this.#disk.makeDirectory(this.#path);
		const taken = new Set((await this.#disk.list(this.#path)).map((entry) => entry.name));
		let atMs = nowWallMs;
		while (taken.has(`${name}.${atMs}`)) atMs++;
		try {
			await this.#disk.rename(`${this.#directory}/${name}`, `${this.#path}/${name}.${atMs}`);
		} catch (error) {
			if (!isMissing(error)) throw error;
		}
		await this.#disk.syncDirectory(this.#path);
		await this.#disk.syncDirectory(this.#directory);
	}
	async removeOlder(thanWallMs) {
		const removed = [];
		for (const { name, kind } of await this.#list()) {
			const [, replica = "", atMs] = PATTERN.exec(name) ?? [];
			if (!(kind === "directory" && parseReplicaDirectoryName(replica) !== void 0) || Number(atMs) >= thanWallMs) continue;
			await this.#disk.removeDirectory(`${this.#path}/${name}`);
			removed.push(name);
		}
		return removed;
	}
	async #list() {
		try {
			return await this.#disk.list(this.#path);
		} catch (error) {
			if (isMissing(error)) return [];
			throw error;
		}
	}
};
// packages/cluster/log/src/directory/directory-recovery.ts
const JOURNAL_NAME = "journal";
const CLEAN_FILE_NAME = "clean";
const DAMAGED_FILE_NAME = "damaged";
const CONCURRENCY = 8;
async function removeCleanMarker(ports, path, bugs) {
	if (bugs.has("clean-marker-not-deleted")) return;
	await ports.disk.removeFile(`${path}/${CLEAN_FILE_NAME}`);
	await ports.disk.syncDirectory(path);
}
async function recoverDirectory(ports, journalFileBytesMax, bugs) {
	const { checkpoint, damaged } = await readCheckpoint(ports, ports.directory);
	ports.host.ageClock.continueFrom(checkpoint.writtenMs);
	const redo = new Redo(checkpoint, ports.host.ageClock.nowMs(), bugs);
	const options = {
		directory: `${ports.directory}/${JOURNAL_NAME}`,
		firstSequence: Math.max(checkpoint.sequence, 1),
		neededSequence: checkpoint.sequence,
		fileBytesMax: journalFileBytesMax,
		confirm: (frame) => {
			const written = decodeJournalFrame(frame);
			return written.kind === "written" ? confirmWritten(ports, redo, written) : void 0;
		},
		plantedBugs: bugs
	};
	const opening = await FrameLog.open(ports, options, (frame) => {
		if (frame.sequence >= checkpoint.sequence) redo.apply(decodeJournalFrame(frame));
	});
	const isJournalLost = opening.kind === "corrupt" && !(ports.isClean && opening.durableEnd <= checkpoint.sequence);
	const damagedBefore = new Set(checkpoint.logs.filter((log) => log.damagedAt !== void 0).map((log) => log.number));
	const isGapped = [...redo.logs.values()].some((log) => log.damagedAt !== void 0 && !damagedBefore.has(log.number));
	if (damaged === "file" && (isGapped || opening.kind === "corrupt" && opening.isTrimmed)) throw checkpointRefused(ports.directory, "it is damaged, and its copy is older than the journal");
	if (opening.kind === "open") await opening.log.settle();
	await settleDirectories(ports, redo);
	const logs = [];
	let damagedNow = false;
	const waiting = [...redo.logs.values()];
	const recoverNext = async () => {
		for (let next = waiting.shift(); next !== void 0; next = waiting.shift()) {
			const log = await recoverLog(ports, next, !isJournalLost);
			if (log.damagedAt !== void 0 && !damagedBefore.has(next.number)) damagedNow = true;
			logs.push(log);
		}
	};
	await Promise.all(Array.from({ length: CONCURRENCY }, recoverNext));
	const found = {
		isJournalLost,
		isCheckpointDamaged: damaged === "file",
		nextLogNumber: redo.nextLogNumber,
		logs,
		damagedNow
	};
	if (opening.kind === "open") return {
		...found,
		journal: opening.log,
		corruption: void 0,
		nextSequence: opening.log.nextSequence
	};
	const nextSequence = Math.max(opening.durableEnd, opening.sequence, checkpoint.sequence) + 1;
	return {
		...found,
		journal: void 0,
		corruption: opening,
		nextSequence
	};
}
async function readCheckpoint(ports, directory) {
	const target = {
		directory,
		name: CHECKPOINT_FILE_NAME
	};
	const { file, damaged } = await readTwofoldFile(ports, target, "checkpoint");
	if (file.kind === "valid") {
		const checkpoint = decodeCheckpoint(file.payload);
		const kind = checkpointKind(checkpoint);
		if (damaged === "copy" && kind !== "checkpoint") await replaceTwofoldFile(ports, target, kind, file.payload);
		return {
			checkpoint,
			damaged
		};
	}
	throw checkpointRefused(directory, file.kind === "missing" ? "it is missing" : file.fault);
}
function checkpointRefused(directory, fault) {
	return new DirectoryRefusedError("damaged", `${directory}/${CHECKPOINT_FILE_NAME} cannot be used: ${fault}. Restore it`);
}
async function settleDirectories(ports, redo) {
	const known = new Set([...redo.logs.values()].map((log) => replicaDirectoryName(log.name)));
	const deleted = new Set(redo.deleted.map(replicaDirectoryName));
	const strays = new Strays(ports.disk, ports.directory);
	for (const { name, kind } of await ports.disk.list(ports.directory)) {
		if (kind !== "directory" || parseReplicaDirectoryName(name) === void 0 || known.has(name)) continue;
		const path = `${ports.directory}/${name}`;
		const isEmpty = (await ports.disk.list(path)).length === 0;
		if (deleted.has(name) || isEmpty) await ports.disk.removeDirectory(path);
		else await strays.putAside(name, ports.clock.wallMs());
	}
	await ports.disk.syncDirectory(ports.directory);
}
// packages/cluster/log/src/directory/free-space.ts
const ASK_INTERVAL_MS = 100;
const STALE_MS = 1e3;
const WRITES_PER_BYTE = 2;
var FreeSpace = class {
	#disk;
	#clock;
	#path;
	#reservedBytes;
	#onError;
	#measured;
	#leftBytes = 0;
	#answeredBytes = 0;
	#askedMs = 0;
	#isAsking = false;
	constructor(ports, path, reservedBytes, onError) {
		this.#disk = ports.disk;
		this.#clock = ports.clock;
		this.#path = path;
		this.#reservedBytes = reservedBytes;
		this.#onError = onError;
	}
	get leftBytes() {
		return this.#leftBytes;
	}
	get measured() {
		return this.#measured;
	}
	async measure() {
		this.#isAsking = true;
		this.#askedMs = this.#clock.nowMs();
		this.#measured = await this.#disk.space(this.#path);
		this.#leftBytes = this.#measured.freeBytes - this.#reservedBytes;
		this.#answeredBytes = this.#leftBytes;
		this.#isAsking = false;
	}
	take(bytes) {
		this.#leftBytes -= bytes * WRITES_PER_BYTE;
		if (this.#leftBytes < this.#answeredBytes / 2) this.#ask();
	}
	save(bytes) {
		this.#leftBytes += bytes * 1;
	}
	isExhausted() {
		const isExhausted = this.#leftBytes <= 0;
		if (isExhausted) this.#ask();
		else this.refresh();
		return isExhausted;
	}
	refresh() {
		if (this.#clock.nowMs() - this.#askedMs >= STALE_MS) this.#ask();
	}
	#ask() {
		if (this.#isAsking || this.#clock.nowMs() - this.#askedMs < ASK_INTERVAL_MS) return;
		this.measure().catch(this.#onError);
	}
};
// packages/cluster/log/src/directory/tail-cache.ts
const COMPACT_MIN = 4096;
const PASSED_MAX = 16;
var TailCache = class {
	#bytesMax;
	#queue = [];
	#head = 0;
	#compactAt = COMPACT_MIN;
	#bytes = 0;
	constructor(bytesMax) {
		this.#bytesMax = bytesMax;
	}
	get bytes() {
		return this.#bytes;
	}
	get count() {
		return this.#queue.length;
	}
	added(log, bytes) {
		this.#queue.push(log);
		this.#bytes += bytes;
		this.shrink();
		if (this.#queue.length >= this.#compactAt) this.#compact();
	}
	released(bytes) {
		this.#bytes -= bytes;
	}
	shrink() {
		let passedCount = 0;
		for (let log = this.#queue[this.#head]; log !== void 0; log = this.#queue[this.#head]) {
			if (log.memoryBytes > 0) {
				if (this.#bytes <= this.#bytesMax || passedCount === PASSED_MAX) break;
				const freed = log.dropOldest();
				this.#bytes -= freed;
				if (freed === 0) {
					this.#queue.push(log);
					passedCount++;
				}
			}
			this.#head++;
		}
		if (this.#head === this.#queue.length) this.#compact();
	}
	#compact() {
		this.#queue = this.#queue.slice(this.#head).filter((log) => log.memoryBytes > 0);
		this.#head = 0;
		this.#compactAt = Math.max(COMPACT_MIN, this.#queue.length * 2);
	}
};
// packages/cluster/log/src/directory/directory-core.ts
const LAZY_FLUSH_BYTES = 1048576;
const LAZY_FLUSH_MS = 100;
const SEGMENTS_PER_FLUSH_MAX = 4;
const BACKLOG_FACTOR = 4;
const DIRECT_CHECKPOINT_FACTOR = 8;
const NOTE_MS_MAX = 1e3;
var DirectoryCore = class {
	ports;
	path;
	config;
	plantedBugs;
	observer;
	ageClock;
	openSegments;
	tails;
	space;
	#events;
	#journal;
	#onCheckpointDue = () => void 0;
	#unflushed = /* @__PURE__ */ new Set();
	#isFlushAsked = false;
	#flushing;
	#lazyBytes = 0;
	#lazyTimer;
	#checkpointTimer;
	#bytesSinceCheckpoint = 0;
	#directBytesSinceCheckpoint = 0;
	#memorySinceCheckpoint = 0;
	#checkpointingMemory = 0;
	#isDirectAllowed = false;
	#isCheckpointing = false;
	#failure;
	#isClosed = false;
	#isLetGo = false;
	#flushCount = 0;
	constructor(ports, options, events) {
		this.ports = ports;
		this.path = options.path;
		this.config = options.config;
		this.plantedBugs = options.plantedBugs ?? NO_BUGS;
		this.observer = options.observer;
		this.ageClock = new AgeClock(ports.clock, this.plantedBugs.has("ages-by-wall-clock"));
		this.openSegments = new OpenSegments(ports.disk, ports.checksum, options.config.openSegmentsMax);
		this.tails = new TailCache(options.config.tailBytesMax);
		this.space = new FreeSpace(ports, options.path, options.config.freeBytesMin, (error) => this.fail(error));
		this.#events = events;
	}
	get checksum() {
		return this.ports.checksum;
	}
	get logger() {
		return this.ports.logger;
	}
	get producerExpiryMs() {
		return this.config.producerExpiryMs;
	}
	get isOffline() {
		return this.#failure !== void 0;
	}
	get failure() {
		return this.#failure?.reason;
	}
	get flushCount() {
		return this.#flushCount;
	}
	get unwrittenBytes() {
		return this.#memorySinceCheckpoint + this.#checkpointingMemory;
	}
	get frames() {
		assert(this.#journal !== void 0, "the journal is open");
		return this.#journal;
	}
	start(journal, onCheckpointDue) {
		this.#journal = journal;
		this.#onCheckpointDue = onCheckpointDue;
	}
	stop() {
		this.#isClosed = true;
		this.#lazyTimer?.cancel();
		this.#checkpointTimer?.cancel();
	}
	async letGo() {
		this.#isLetGo = true;
		await this.openSegments.closeAll();
		await this.#journal?.abandon();
	}
	get isFull() {
		return this.space.isExhausted();
	}
	ended() {
		if (this.#isClosed) return refusal(`${this.path} is being closed`);
		if (this.#failure !== void 0) return refusal(`${this.path} is offline because its disk failed; see the log of this broker`);
	}
	refusal() {
		const ended = this.ended();
		if (ended !== void 0) return ended;
		if (this.isFull) return refusal(`${this.path} is full: less than ${this.config.freeBytesMin} bytes are free. Free some space or add a broker`);
		if (this.unwrittenBytes > this.config.unwrittenBytesMax) return refusal(`${this.path} is too slow: appends that wait to be written use ${this.unwrittenBytes} bytes of memory. Send more slowly`);
	}
	allowDirectWrites() {
		this.#isDirectAllowed = true;
	}
	journal(log, frame) {
		assert(!this.#isClosed, "changes need an open directory", { path: this.path });
		log.journalAppends();
		this.observer?.changed(log, frame);
		if (frame.kind === "truncate" && this.plantedBugs.has("truncation-not-journaled")) return;
		this.put(frame);
	}
	put(frame, beside) {
		const { type, parts } = encodeJournalFrame(frame);
		this.frames.append(type, parts, beside);
		this.#checkpointTimer ??= this.ports.timers.after(this.#checkpointDelayMs(), () => this.#onCheckpointDue());
	}
	#checkpointDelayMs() {
		return this.config.checkpointMs * (1 - randomFraction(this.ports.random) / 2);
	}
	appended(log, frame) {
		assert(!this.#isClosed, "changes need an open directory", { path: this.path });
		this.observer?.changed(log, frame);
		const bytes = frame.batches.length;
		this.#unflushed.add(log);
		this.#holds(log, bytes);
		this.space.take(bytes);
		if (this.#isCheckpointDue()) this.#onCheckpointDue();
		if (log.config.durability === "replicated") this.#lazyBytes += bytes;
		if (log.config.durability === "flushed" || this.#lazyBytes >= LAZY_FLUSH_BYTES) this.#askFlush();
		else this.#lazyTimer ??= this.ports.timers.after(LAZY_FLUSH_MS, () => this.#askFlush());
	}
	written(chunks, savedBytes) {
		const bytes = chunks.reduce((sum, chunk) => sum + chunk.bytes.length, 0);
		this.#bytesSinceCheckpoint -= savedBytes;
		this.#memorySinceCheckpoint -= bytes + chunks.length * 512;
		this.#directBytesSinceCheckpoint += bytes;
		this.space.save(savedBytes);
		this.tails.shrink();
		if (this.#isCheckpointDue()) this.#onCheckpointDue();
	}
	startMoved(log) {
		this.#unflushed.add(log);
		this.#askFlush();
	}
	released(bytes) {
		this.tails.released(bytes);
	}
	replayed(log, bytes) {
		this.#holds(log, bytes);
	}
	durable() {
		return this.orFail(this.frames.flush());
	}
	settled() {
		return this.orFail(this.frames.settle());
	}
	async orFail(work) {
		try {
			return await work;
		} catch (error) {
			if (error instanceof DiskError) this.fail(error);
			throw error;
		}
	}
	report(error) {
		if (error instanceof DiskError) this.fail(error);
		else this.ports.timers.endOfTurn(() => {
			throw error;
		});
	}
	async drain() {
		this.#isFlushAsked = true;
		while (this.#isFlushAsked && !this.isOffline) await (this.#flushing ?? this.#startFlushing());
	}
	foundDamage(log) {
		this.logger.error("log is damaged", {
			directory: log.directory,
			damagedAt: log.damagedAt
		});
		this.#onCheckpointDue();
		this.#events.onDamaged(log);
	}
	fail(reason) {
		if (this.#failure !== void 0 || this.#isLetGo) return;
		this.#failure = { reason };
		this.#lazyTimer?.cancel();
		this.#checkpointTimer?.cancel();
		this.logger.error("data directory is offline", {
			path: this.path,
			err: reason
		});
		const isFull = reason instanceof DiskError && reason.code === "ENOSPC";
		this.#events.onOffline(reason, isFull ? Promise.resolve() : this.#leaveNote());
	}
	async checkpointPrepares() {
		this.#isCheckpointing = true;
		await this.durable();
	}
	checkpointStarts() {
		this.#directBytesSinceCheckpoint = 0;
		this.#checkpointingMemory = this.#memorySinceCheckpoint;
		this.#memorySinceCheckpoint = 0;
		this.#bytesSinceCheckpoint = 0;
		this.#checkpointTimer?.cancel();
		this.#checkpointTimer = void 0;
	}
	checkpointEnds() {
		this.#isCheckpointing = false;
		this.#checkpointingMemory = 0;
		this.tails.shrink();
		if (this.#isCheckpointDue()) this.#onCheckpointDue();
	}
	#holds(log, bytes) {
		const memory = bytes + 512;
		this.tails.added(log, memory);
		this.#bytesSinceCheckpoint += bytes;
		this.#memorySinceCheckpoint += memory;
	}
	#isCheckpointDue() {
		const { checkpointBytes, unwrittenBytesMax } = this.config;
		if (this.#directBytesSinceCheckpoint >= checkpointBytes * DIRECT_CHECKPOINT_FACTOR) return true;
		return this.#bytesSinceCheckpoint >= checkpointBytes || this.#memorySinceCheckpoint >= unwrittenBytesMax / 4;
	}
	#askFlush() {
		if (this.#isFlushAsked) return;
		this.#isFlushAsked = true;
		this.ports.timers.endOfTurn(() => {
			if (this.#flushing !== void 0 || this.#isClosed) return;
			this.#startFlushing().catch((error) => this.report(error));
		});
	}
	#startFlushing() {
		this.#flushing = this.#flushAll().finally(() => {
			this.#flushing = void 0;
		});
		return this.#flushing;
	}
	async #flushAll() {
		while (this.#isFlushAsked && !this.isOffline) {
			this.#isFlushAsked = false;
			this.#lazyBytes = 0;
			this.#lazyTimer?.cancel();
			this.#lazyTimer = void 0;
			await this.#flush();
		}
	}
	async #flush() {
		const logs = [...this.#unflushed];
		this.#unflushed.clear();
		this.#extendSegments(logs);
		for (const log of logs) {
			log.journalAppends();
			log.flushStarts();
		}
		const isEarly = this.plantedBugs.has("ack-before-fsync");
		if (isEarly) this.#flushed(logs);
		await this.durable();
		this.#flushCount++;
		if (!isEarly) this.#flushed(logs);
	}
	#extendSegments(logs) {
		if (!this.#isDirectAllowed || this.#isCheckpointing) return;
		const { directBytesMin } = this.config;
		const due = logs.filter(({ pendingBytes, backlogBytes }) => pendingBytes >= directBytesMin || pendingBytes > 0 && backlogBytes >= directBytesMin * BACKLOG_FACTOR);
		due.sort((left, right) => right.pendingBytes - left.pendingBytes);
		let left = SEGMENTS_PER_FLUSH_MAX;
		for (const log of due) {
			if (left === 0) return;
			if (log.extendSegment()) left--;
		}
	}
	#flushed(logs) {
		const moved = logs.filter((log) => log.flushEnds());
		if (moved.length > 0) this.#events.onFlushed(moved);
	}
	async #leaveNote() {
		let timer;
		const late = new Promise((resolve) => {
			timer = this.ports.timers.after(NOTE_MS_MAX, resolve);
		});
		const note = this.#writeNote().catch((err) => {
			this.logger.error("failed to write the note for the next start", {
				path: this.path,
				err
			});
		});
		await Promise.race([note, late]);
		timer?.cancel();
	}
	async #writeNote() {
		await writeCheckedFile(this.ports, `${this.path}/${DAMAGED_FILE_NAME}`, "damaged", /* @__PURE__ */ new Uint8Array(0));
		await this.ports.disk.syncDirectory(this.path);
	}
};
function refusal(message) {
	return {
		kind: "refused",
		code: "KAFKA_STORAGE_ERROR",
		message
	};
}
// packages/cluster/log/src/directory/directory-samples.ts
function directorySamples(core, checkpoints, scrubber, cleaner, logs) {
	const labels = { directory: core.path };
	const gauge = (name, help, value) => {
		return {
			name: `moldau_log_${name}`,
			help,
			type: "gauge",
			labels,
			value
		};
	};
	const counter = (name, help, value) => {
		return {
			name: `moldau_log_${name}_total`,
			help,
			type: "counter",
			labels,
			value
		};
	};
	const kafka = (name, help, value) => {
		return {
			name: `kafka_log_${name}`,
			help,
			type: "gauge",
			labels,
			value
		};
	};
	const { durationMs, keptShare, mapUtilization } = cleaner.last;
	const space = core.isOffline ? void 0 : core.space.measured;
	let sizeBytes = 0;
	let producers = 0;
	for (const log of logs.values()) {
		sizeBytes += log.sizeBytes;
		producers += log.producerCount;
	}
	return [
		gauge("directory_offline", "1 when the disk of the data directory has failed", core.isOffline ? 1 : 0),
		gauge("partitions", "Logs in the data directory", logs.size),
		gauge("size_bytes", "Batches of all logs", sizeBytes),
		gauge("producers", "Idempotent producers that are known, each counted in every partition", producers),
		gauge("tail_bytes", "Memory of the batches that are kept there", core.tails.bytes),
		gauge("unwritten_bytes", "Memory of appended batches that are not in their segments yet", core.unwrittenBytes),
		gauge("free_bytes", "Room for appends before they are refused", Math.max(0, core.space.leftBytes)),
		...space === void 0 ? [] : [gauge("disk_size_bytes", "Size of the file system", space.totalBytes), gauge("disk_free_bytes", "Free space of the file system", space.freeBytes)],
		gauge("open_segments", "Segment files held open", core.openSegments.count),
		counter("flushes", "Flushes of the journal", core.flushCount),
		counter("checkpoints", "Checkpoints", checkpoints.count),
		counter("scrubbed_bytes", "Batches read again by the scrub to find damage", scrubber.readBytes),
		counter("scrubs", "Completed scrubs of the data directory", scrubber.passCount),
		counter("compactions", "Completed compactions of a log", cleaner.compactionCount),
		counter("compaction_removed_bytes", "Bytes that compactions have removed", cleaner.removedBytes),
		kafka("logcleanermanager_max_dirty_percent", "Highest share of new bytes in a compacted log", cleaner.dirtyRatioMax * 100),
		kafka("logcleaner_max_clean_time_secs", "Duration of the last compaction", durationMs / 1e3),
		kafka("logcleaner_cleaner_recopy_percent", "Share of the bytes that the last compaction kept", keptShare * 100),
		kafka("logcleaner_max_buffer_utilization_percent", "Share of its memory for keys that the last compaction used", mapUtilization * 100)
	];
}
// packages/cluster/log/src/directory/scrubber.ts
const BYTES_PER_SECOND = 8388608;
const START_MS = 6e4;
var Scrubber = class {
	#core;
	#logs;
	#checkpoints;
	#mendDirectory;
	#timer;
	#wake = () => void 0;
	#running = Promise.resolve();
	#isStopped = false;
	#readBytes = 0;
	#passCount = 0;
	constructor(core, logs, checkpoints, mendDirectory) {
		this.#core = core;
		this.#logs = logs;
		this.#checkpoints = checkpoints;
		this.#mendDirectory = mendDirectory;
	}
	get passCount() {
		return this.#passCount;
	}
	get readBytes() {
		return this.#readBytes;
	}
	start() {
		this.#running = this.#run().catch((error) => this.#core.report(error));
	}
	stop() {
		this.#isStopped = true;
		this.#timer?.cancel();
		this.#wake();
		return this.#running;
	}
	get #isOver() {
		return this.#isStopped || this.#core.isOffline;
	}
	async #run() {
		const { clock } = this.#core.ports;
		const { scrubMs } = this.#core.config;
		await this.#rest(Math.min(START_MS * (1 + randomFraction(this.#core.ports.random)), scrubMs));
		while (!this.#isOver) {
			const startedMs = clock.nowMs();
			await this.#pass();
			await this.#rest(startedMs + scrubMs - clock.nowMs());
		}
	}
	async #pass() {
		const logs = [...this.#logs.values()];
		const first = Math.floor(randomFraction(this.#core.ports.random) * logs.length);
		for (const log of [...logs.slice(first), ...logs.slice(0, first)]) {
			await log.verify((bytes) => this.#paced(bytes));
			await log.mend((work) => this.#alone(work));
		}
		await this.#alone(this.#mendDirectory);
		if (this.#isOver) return;
		this.#checkpoints.ask();
		this.#passCount++;
	}
	#alone(work) {
		return this.#isOver ? Promise.resolve() : this.#checkpoints.alone(work);
	}
	async #paced(bytes) {
		this.#readBytes += bytes;
		await this.#rest(bytes / BYTES_PER_SECOND * 1e3);
		return !this.#isOver;
	}
	#rest(ms) {
		if (this.#isOver) return Promise.resolve();
		return new Promise((resolve) => {
			this.#wake = resolve;
			this.#timer = this.#core.ports.timers.after(Math.max(0, ms), resolve);
		});
	}
};
// packages/cluster/log/src/directory/verdict.ts
const WORSE = [
	"clean",
	"crashed-intact",
	"damaged",
	"new"
];
const FILE_NAME = "unreported";
var UnreportedVerdict = class {
	#ports;
	#directory;
	#isThere = false;
	constructor(ports, directory) {
		this.#ports = ports;
		this.#directory = directory;
	}
	async read() {
		const file = await readCheckedFile(this.#ports, `${this.#directory}/${FILE_NAME}`, "unreported");
		this.#isThere = file.kind !== "missing";
		if (file.kind === "missing") return "clean";
		return file.kind === "valid" ? decode(file.payload) : "damaged";
	}
	async leave(verdict) {
		this.#isThere = true;
		const payload = new ByteWriter(1).int8(WORSE.indexOf(verdict)).finish();
		await replaceCheckedFile(this.#ports, {
			directory: this.#directory,
			name: FILE_NAME
		}, "unreported", payload);
	}
	async remove() {
		if (!this.#isThere) return;
		await this.#ports.disk.removeFile(`${this.#directory}/${FILE_NAME}`);
		await this.#ports.disk.syncDirectory(this.#directory);
		this.#isThere = false;
	}
};
function worseVerdict(left, right) {
	return WORSE.indexOf(left) > WORSE.indexOf(right) ? left : right;
}
function decode(payload) {
	const verdict = WORSE[new ByteReader(payload).int8()];
	if (verdict === void 0) throw new MalformedBytesError("unknown verdict in the unreported file; a newer version wrote it");
	return verdict;
}
// packages/cluster/log/src/directory/log-directory.ts
const LOG_NUMBER_END = 2 ** 32 - 1;
const HOUR_MS = 36e5;
var LogDirectory = class LogDirectory {
	path;
	directoryId;
	verdict;
	damaged;
	#core;
	#lock;
	#checkpoints;
	#scrubber;
	#cleaner;
	#unreported;
	#logs;
	#leaving = /* @__PURE__ */ new Map();
	#strays;
	#hourEndsMs = Number.NEGATIVE_INFINITY;
	#strayWork = Promise.resolve();
	#nextLogNumber;
	#isReported;
	#isClosed = false;
	constructor(core, lock, opened) {
		this.#core = core;
		this.#lock = lock;
		this.#logs = opened.logs;
		this.#nextLogNumber = opened.recovered.nextLogNumber;
		this.#checkpoints = new Checkpointer(core, opened.logs, () => this.#nextLogNumber);
		const mendDirectory = () => mendMeta(core.ports, core.path, opened.meta);
		this.#scrubber = new Scrubber(core, opened.logs, this.#checkpoints, mendDirectory);
		this.#cleaner = new Cleaner(core, opened.logs, this.#checkpoints);
		this.path = core.path;
		this.directoryId = opened.meta.directoryId;
		this.verdict = opened.verdict;
		this.#unreported = opened.unreported;
		this.#strays = new Strays(core.ports.disk, core.path);
		this.#isReported = opened.verdict === "clean";
		this.damaged = [...opened.logs.values()].filter((log) => log.damagedAt !== void 0).map((log) => log.name);
	}
	static async open(ports, options, events) {
		if (options.mustExist === true) await checkSetUp(ports.disk, options.path);
		await ports.disk.makeDirectory(options.path);
		const lock = await ports.disk.lock(options.path);
		const core = new DirectoryCore(ports, options, events);
		try {
			const opened = await openLocked(core, options);
			const directory = new LogDirectory(core, lock, opened);
			await directory.#start(opened.recovered);
			core.observer?.opened(directory);
			return directory;
		} catch (error) {
			core.stop();
			await core.letGo();
			await lock.release();
			throw error;
		}
	}
	get isReported() {
		return this.#isReported;
	}
	get isOffline() {
		return this.#core.isOffline;
	}
	get failure() {
		return this.#core.failure;
	}
	get(topicId, partition) {
		return this.#logs.get(topicPartitionKey(topicId, partition));
	}
	logs() {
		return this.#logs.values();
	}
	async create(replica) {
		const { topicId, partition, incarnation, config } = replica;
		const key = topicPartitionKey(topicId, partition);
		const name = {
			topicId,
			partition,
			incarnation
		};
		const directory = `${this.path}/${replicaDirectoryName(name)}`;
		await this.#leaving.get(directory);
		await this.#core.orFail(this.#core.ports.disk.makeDirectory(directory));
		this.#checkOpen();
		assert(!this.#logs.has(key), "a log is created once", { key });
		const number = this.#takeLogNumber();
		const parts = {
			number,
			name,
			directory,
			segments: new SegmentStore(this.#core.ports, this.#core.openSegments, directory, {
				facts: [],
				endOffset: 0
			}),
			stateFiles: new StateFiles(this.#core.ports, directory, [])
		};
		const log = new PartitionLog(this.#core, parts, config, NEW_LOG);
		this.#logs.set(key, log);
		this.#core.journal(log, {
			kind: "create",
			log: number,
			name
		});
		await this.#core.durable();
		return log;
	}
	#takeLogNumber() {
		if (this.#nextLogNumber < LOG_NUMBER_END) return this.#nextLogNumber++;
		const message = `${LOG_NUMBER_END} replicas were created in this data directory, which is its limit: replace it`;
		const error = new DiskError("EOTHER", this.path, message);
		this.#core.fail(error);
		throw error;
	}
	async delete(topicId, partition) {
		const log = this.#drop(topicId, partition, "delete");
		await this.#core.durable();
		const { disk } = this.#core.ports;
		this.#remove(log, () => disk.removeDirectory(log.directory)).catch((error) => this.#core.report(error));
	}
	async moveToStray(replicas) {
		await this.#checkpoints.run({ forceState: true });
		this.#checkOpen();
		const logs = replicas.filter(({ topicId, partition }) => this.get(topicId, partition) !== void 0).map(({ topicId, partition }) => this.#drop(topicId, partition, "stray"));
		await this.#core.durable();
		const moved = logs.map((log) => {
			const name = replicaDirectoryName(log.name);
			return this.#remove(log, () => this.#strays.putAside(name, this.#core.ports.clock.wallMs()));
		});
		await Promise.all(moved);
	}
	continueFrom(unixMs) {
		this.#core.ageClock.continueFrom(unixMs);
		this.#checkpoints.ask();
	}
	applyRetention() {
		for (const log of this.#logs.values()) log.applyRetention();
		const nowMs = this.#core.ports.clock.nowMs();
		if (nowMs < this.#hourEndsMs) return;
		this.#hourEndsMs = nowMs + HOUR_MS;
		this.#strayWork = this.#removeStrays().catch((error) => this.#core.report(error));
		this.#checkpoints.ask();
	}
	async reported() {
		if (this.#isReported || this.#core.isOffline) return;
		await this.#core.orFail(this.#unreported.remove());
		this.#isReported = true;
	}
	allowDirectWrites() {
		this.#core.allowDirectWrites();
	}
	allowCompaction(limits) {
		if (!this.#isClosed) this.#cleaner.start(limits);
	}
	samples() {
		if (!this.#isClosed && !this.isOffline) this.#core.space.refresh();
		return directorySamples(this.#core, this.#checkpoints, this.#scrubber, this.#cleaner, this.#logs);
	}
	async close(options) {
		if (this.#isClosed) return;
		try {
			await Promise.all([this.#scrubber.stop(), this.#cleaner.stop()]);
			await Promise.all(this.#leaving.values());
			if (options.clean && !this.#core.isOffline) await this.#core.drain();
			this.#isClosed = true;
			this.#core.stop();
			if (options.clean && !this.#core.isOffline) await this.#leaveClean();
		} catch (error) {
			if (!this.#core.isOffline) throw error;
		}
		await this.#letGo();
	}
	async #leaveClean() {
		await this.#checkpoints.run({ forceState: true });
		await this.#core.frames.close();
		if (!this.#isReported) return;
		const target = {
			directory: this.path,
			name: CLEAN_FILE_NAME
		};
		await this.#core.orFail(replaceCheckedFile(this.#core.ports, target, "clean", /* @__PURE__ */ new Uint8Array(0)));
	}
	async #letGo() {
		this.#isClosed = true;
		this.#core.stop();
		await this.#checkpoints.alone(() => Promise.resolve());
		await this.#strayWork;
		for (const log of this.#logs.values()) log.close();
		await this.#core.letGo();
		await this.#lock.release();
	}
	async #start(opened) {
		let journal = opened.journal;
		if (journal === void 0) {
			await this.#checkpoints.runWithoutJournal(opened.nextSequence);
			journal = await replaceJournal(this.#core, opened.nextSequence);
		}
		this.#core.start(journal, () => this.#checkpoints.ask());
		await this.#core.space.measure();
		if (this.verdict !== "clean" || opened.isCheckpointDamaged) await this.#checkpoints.run({ forceState: false });
		await removeNote(this.#core);
		this.#scrubber.start();
	}
	#checkOpen() {
		if (this.#isClosed) throw new DiskError("EOTHER", this.path, "the data directory was closed");
	}
	async #removeStrays() {
		const names = await this.#strays.removeOlder(this.#core.ageClock.nowMs() - this.#core.config.strayMs);
		for (const name of names) this.#core.logger.info("stray replica deleted", {
			path: this.path,
			name
		});
	}
	#drop(topicId, partition, kind) {
		const key = topicPartitionKey(topicId, partition);
		const log = this.#logs.get(key);
		assert(log !== void 0, "a removed log exists", { key });
		this.#logs.delete(key);
		this.#core.journal(log, {
			kind,
			log: log.number
		});
		log.close();
		return log;
	}
	#remove(log, remove) {
		const done = this.#cleaner.leave(log).then(() => this.#checkpoints.alone(async () => {
			await log.closeFiles();
			if (this.#core.isOffline) return;
			await this.#core.settled();
			await remove();
		})).finally(() => this.#leaving.delete(log.directory));
		const settled = done.catch(() => void 0);
		this.#leaving.set(log.directory, settled);
		return done;
	}
};
const NEW_LOG = {
	startOffset: 0,
	endOffset: 0,
	highWatermark: 0,
	damagedAt: void 0,
	isSoundBefore: true,
	epochs: [],
	producers: void 0,
	bytesSinceState: 0,
	compactedEnd: 0,
	aborted: [],
	abortedEnd: 0
};
async function openLocked(core, options) {
	const { ports, path } = core;
	const entries = await ports.disk.list(path);
	const isEmpty = !entries.some(({ name }) => name === "journal" || parseReplicaDirectoryName(name) !== void 0);
	const { clusterId, nodeId } = options;
	const unreported = new UnreportedVerdict(ports, path);
	const before = await unreported.read();
	const meta = await openMeta(ports, path, {
		clusterId,
		nodeId
	}, isEmpty, unreported);
	const isNew = meta.isNew || isEmpty && !entries.some(({ name }) => name === "checkpoint");
	if (isNew) {
		const { kind, payload } = encodeCheckpoint({
			sequence: 0,
			nextLogNumber: 0,
			logs: [],
			writtenMs: core.ageClock.nowMs()
		}, ports.clock.wallMs());
		await replaceTwofoldFile(ports, {
			directory: path,
			name: CHECKPOINT_FILE_NAME
		}, kind, payload);
	}
	const marker = await readCheckedFile(ports, `${path}/${CLEAN_FILE_NAME}`, "clean");
	const isClean = marker.kind === "valid";
	const note = await readCheckedFile(ports, `${path}/${DAMAGED_FILE_NAME}`, "damaged");
	const recovered = await recoverDirectory({
		...ports,
		openSegments: core.openSegments,
		host: core,
		directory: path,
		isClean
	}, core.config.journalFileBytesMax, core.plantedBugs);
	const isDistrusted = recovered.isJournalLost && !core.plantedBugs.has("corrupt-journal-trusted") || note.kind !== "missing";
	const logs = /* @__PURE__ */ new Map();
	for (const log of recovered.logs) {
		if (isDistrusted) log.distrust();
		logs.set(topicPartitionKey(log.name.topicId, log.name.partition), log);
	}
	const verdict = worseVerdict(before, isDistrusted || recovered.damagedNow ? "damaged" : isNew ? "new" : isClean ? "clean" : "crashed-intact");
	if (verdict === "damaged" && before !== verdict) await unreported.leave(verdict);
	if (marker.kind !== "missing") await removeCleanMarker(ports, path, core.plantedBugs);
	const { corruption } = recovered;
	ports.logger.info("data directory is open", {
		path,
		verdict,
		logCount: logs.size,
		...corruption ? { corruption } : {}
	});
	return {
		meta,
		verdict,
		unreported,
		recovered,
		logs
	};
}
async function replaceJournal(core, firstSequence) {
	const { disk } = core.ports;
	const directory = `${core.path}/${JOURNAL_NAME}`;
	await disk.rename(directory, `${directory}.damaged-${firstSequence}`);
	await disk.syncDirectory(core.path);
	const fileBytesMax = core.config.journalFileBytesMax;
	const opening = await FrameLog.open(core.ports, {
		directory,
		firstSequence,
		fileBytesMax
	}, () => void 0);
	assert(opening.kind === "open", "a new journal can be opened");
	return opening.log;
}
async function removeNote(core) {
	const { disk } = core.ports;
	if (!(await disk.list(core.path)).some(({ name }) => name === "damaged")) return;
	await disk.removeFile(`${core.path}/${DAMAGED_FILE_NAME}`);
	await disk.syncDirectory(core.path);
}
// packages/cluster/log/src/segment/dump-segment.ts
const FAULTS_MAX = 100;
const SEARCH_WINDOW_BYTES = 1048576;
async function dumpSegment(ports, path, visit) {
	const { checksum } = ports;
	const file = await ports.disk.open(path, {
		lane: "bulk",
		mode: "existing"
	});
	const faults = [];
	try {
		const sizeBytes = await file.size();
		for (let startBytes = 0; startBytes < sizeBytes;) {
			const scan = await scanSegment(file, {
				startBytes,
				endBytes: sizeBytes
			}, checksum, async (bytes, header, positionBytes) => {
				await visit({
					header,
					positionBytes,
					bytes
				});
				return true;
			});
			if (scan.fault === void 0) break;
			const search = {
				startBytes: scan.endBytes + 1,
				endBytes: sizeBytes
			};
			startBytes = faults.length + 1 < FAULTS_MAX ? await nextBatchAt(file, search, checksum) : sizeBytes;
			faults.push({
				startBytes: scan.endBytes,
				endBytes: startBytes,
				reason: scan.fault
			});
		}
		return {
			sizeBytes,
			faults
		};
	} finally {
		await file.close();
	}
}
async function nextBatchAt(file, { startBytes, endBytes }, checksum) {
	const window = new Uint8Array(SEARCH_WINDOW_BYTES);
	for (let position = startBytes; position + 61 <= endBytes;) {
		const bytes = window.subarray(0, await file.read(position, window));
		const candidates = bytes.length - 61 + 1;
		if (candidates <= 0) break;
		for (let at = 0; at < candidates; at++) {
			if (batchMagicAt(bytes, at) !== 2) continue;
			const sizeBytes = batchBytesAt(bytes, at);
			if (!(sizeBytes >= 61 && sizeBytes <= 33554432) || position + at + sizeBytes > endBytes) continue;
			if (await isBatch(file, {
				startBytes: position + at,
				endBytes: position + at + sizeBytes
			}, checksum)) return position + at;
		}
		position += candidates;
	}
	return endBytes;
}
async function isBatch(file, range, checksum) {
	const windowBytes = range.endBytes - range.startBytes;
	const { fault } = await scanSegment(file, {
		...range,
		windowBytes
	}, checksum, () => true);
	return fault === void 0;
}
// packages/cluster/raft/src/config.ts
const RAFT_LIMITS = {
	heartbeatMs: 150,
	electionTimeoutMsMin: 1e3,
	electionTimeoutMsMax: 2e3,
	checkQuorumMs: 1e3,
	observerTimeoutMs: 1e4,
	observersMax: 64,
	entryBytesMax: 8388608,
	appendBytesMax: 1048576,
	inflightMessagesMax: 64,
	inflightBytesMax: 8388608,
	uncommittedBytesMax: 67108864,
	snapshotChunkBytes: 262144,
	trailingEntries: 1e4,
	trailingBytes: 33554432,
	catchUpEntriesMax: 1e3
};
function validateLimits(limits) {
	const { heartbeatMs, electionTimeoutMsMin, electionTimeoutMsMax, checkQuorumMs } = limits;
	for (const [name, value] of Object.entries(limits)) assert(Number.isFinite(value) && value >= (name === "trailingEntries" || name === "catchUpEntriesMax" ? 0 : 1), `${name} is in range`, { value });
	assert(heartbeatMs * 2 <= electionTimeoutMsMin, "two heartbeats fit an election timeout", {
		heartbeatMs,
		electionTimeoutMsMin
	});
	assert(electionTimeoutMsMin < electionTimeoutMsMax, "the election timeout has a range", {
		electionTimeoutMsMin,
		electionTimeoutMsMax
	});
	assert(heartbeatMs < checkQuorumMs && checkQuorumMs <= electionTimeoutMsMin, "a leader steps down before it is replaced", {
		checkQuorumMs,
		electionTimeoutMsMin
	});
}
// packages/cluster/raft/src/input.ts
const HARD_STATE_INITIAL = {
	term: 0,
	votedFor: void 0
};
// packages/cluster/raft/src/membership/replica.ts
function replicaName(replica) {
	return `${replica.nodeId}/${replica.directoryId}`;
}
// packages/cluster/raft/src/membership/voter-set-codec.ts
const VERSION = 1;
const TEXT_BYTES_MAX = 1024;
function encodeVoters(voters) {
	const writer = new ByteWriter().int8(VERSION).int8(voters.length);
	for (const voter of voters) {
		writer.int32(voter.nodeId);
		for (const text of [voter.directoryId, voter.address]) {
			const bytes = utf8Encode(text);
			writer.int16(bytes.length).bytes(bytes);
		}
	}
	return writer.finish();
}
function decodeVoters(bytes) {
	const reader = new ByteReader(bytes);
	const version = reader.uint8();
	if (version !== VERSION) throw new MalformedBytesError(`voter set version ${version} is newer than this program`);
	const count = reader.uint8();
	if (count > 31) throw new MalformedBytesError(`a voter set has ${count} voters`);
	const voters = [];
	for (let position = 0; position < count; position++) {
		const nodeId = reader.int32();
		voters.push({
			nodeId,
			directoryId: readText(reader),
			address: readText(reader)
		});
	}
	return voters;
}
function readText(reader) {
	const length = reader.int16();
	if (length > TEXT_BYTES_MAX) throw new MalformedBytesError(`a text in a voter set has ${length} bytes`);
	return utf8Decode(reader.bytes(length));
}
// packages/cluster/raft/src/membership/voter-history.ts
var VoterHistory = class {
	#sets;
	constructor(snapshot) {
		this.#sets = [snapshot];
	}
	get current() {
		return this.#newest.voters;
	}
	get currentIndex() {
		return this.#newest.index;
	}
	get previous() {
		return this.#sets.at(-2)?.voters;
	}
	at(index) {
		const found = this.#sets.findLast((set) => set.index <= index);
		assert(found !== void 0, "the voters of a retained index are known", { index });
		return found.voters;
	}
	onAppended(entry) {
		if (entry.kind !== "voters" || entry.index <= this.currentIndex) return;
		this.#sets.push({
			index: entry.index,
			voters: decodeVoters(entry.payload)
		});
	}
	onTruncated(from) {
		while (this.#sets.length > 1 && this.currentIndex >= from) this.#sets.pop();
		assert(this.currentIndex < from, "a committed voter set is not truncated", {
			from,
			currentIndex: this.currentIndex
		});
	}
	onCompacted(index) {
		const first = this.#sets.findLastIndex((set) => set.index <= index);
		if (first > 0) this.#sets.splice(0, first);
	}
	reset(snapshot) {
		this.#sets = [{
			index: snapshot.index,
			voters: snapshot.voters
		}];
	}
	get #newest() {
		const newest = this.#sets.at(-1);
		assert(newest !== void 0, "a voter set exists, possibly an empty one");
		return newest;
	}
};
function foundingEntry(voters) {
	const ids = new Set(voters.map((voter) => voter.nodeId));
	assert(voters.length > 0 && voters.length <= 31 && ids.size === voters.length, "founders have distinct ids");
	assert(voters.every((voter) => voter.directoryId !== ""), "the directory of each founder is known");
	return {
		index: 1,
		term: 0,
		kind: "voters",
		payload: encodeVoters(voters)
	};
}
// packages/cluster/raft/src/messages.ts
const RAFT_PROTOCOL_VERSIONS = {
	min: 1,
	max: 1
};
// packages/cluster/raft/src/durability.ts
const WITHHELD_MAX = 1024;
var Durability = class {
	#persistedIndex;
	#nextPersistId = 1;
	#hardStateId = 0;
	#doneId = 0;
	#pending = [];
	#withheld = [];
	constructor(persistedIndex) {
		this.#persistedIndex = persistedIndex;
	}
	get persistedIndex() {
		return this.#persistedIndex;
	}
	get hardStatePersisted() {
		return this.#hardStateId <= this.#doneId;
	}
	begin(options) {
		const persistId = this.#nextPersistId++;
		this.#pending.push({
			persistId,
			lastIndex: options.lastIndex
		});
		if (options.withHardState) this.#hardStateId = persistId;
		return persistId;
	}
	truncated(from) {
		this.#persistedIndex = Math.min(this.#persistedIndex, from - 1);
		for (const pending of this.#pending) pending.lastIndex = Math.min(pending.lastIndex, from - 1);
	}
	replaced(index) {
		this.#persistedIndex = index;
		for (const pending of this.#pending) pending.lastIndex = index;
	}
	completed(persistId) {
		assert(persistId > this.#doneId && persistId < this.#nextPersistId, "a persist completes once", { persistId });
		this.#doneId = persistId;
		while (this.#pending[0] !== void 0 && this.#pending[0].persistId <= persistId) {
			this.#persistedIndex = this.#pending[0].lastIndex;
			this.#pending.shift();
		}
		const free = this.#withheld.filter((held) => held.persistId <= persistId);
		this.#withheld = this.#withheld.filter((held) => held.persistId > persistId);
		return free.map((held) => held.send);
	}
	admit(sends) {
		if (this.hardStatePersisted) return sends;
		for (const send of sends) this.#withheld.push({
			persistId: this.#hardStateId,
			send
		});
		if (this.#withheld.length > WITHHELD_MAX) this.#withheld.splice(0, this.#withheld.length - WITHHELD_MAX);
		return [];
	}
};
// packages/cluster/raft/src/entry.ts
const ENTRY_OVERHEAD_BYTES = 32;
function entryBytes(entry) {
	return entry.payload.length + ENTRY_OVERHEAD_BYTES;
}
// packages/cluster/raft/src/log.ts
var RaftLog = class {
	#base;
	#entries = [];
	#handedOutIndex;
	#truncatedFrom;
	constructor(base, entries) {
		this.#base = base;
		for (const entry of entries) this.append(entry);
		this.#handedOutIndex = this.lastIndex;
	}
	get base() {
		return this.#base;
	}
	get lastIndex() {
		return this.#base.index + this.#entries.length;
	}
	get last() {
		return this.#entries.at(-1) ?? this.#base;
	}
	termAt(index) {
		return index === this.#base.index ? this.#base.term : this.#entries[index - this.#base.index - 1]?.term;
	}
	entryAt(index) {
		return this.#entries[index - this.#base.index - 1];
	}
	slice(from, to, bytesMax) {
		assert(from > this.#base.index, "the requested entries are in the log", {
			from,
			base: this.#base.index
		});
		const picked = [];
		let bytes = 0;
		for (let index = from; index < to && index <= this.lastIndex; index++) {
			const entry = this.#entries[index - this.#base.index - 1];
			assert(entry !== void 0, "the log has no gaps", { index });
			bytes += entryBytes(entry);
			if (picked.length > 0 && bytes > bytesMax) break;
			picked.push(entry);
		}
		return picked;
	}
	append(entry) {
		assert(entry.index === this.lastIndex + 1, "entries are appended without a gap", {
			index: entry.index,
			last: this.lastIndex
		});
		assert(entry.term >= this.last.term, "terms do not decrease along the log", {
			term: entry.term,
			last: this.last.term
		});
		this.#entries.push(entry);
	}
	truncateFrom(index) {
		assert(index > this.#base.index && index <= this.lastIndex, "a truncation starts within the log", {
			index,
			last: this.lastIndex
		});
		this.#entries.length = index - this.#base.index - 1;
		if (index > this.#handedOutIndex) return;
		this.#handedOutIndex = index - 1;
		this.#truncatedFrom = Math.min(index, this.#truncatedFrom ?? index);
	}
	handOut() {
		const truncateFrom = this.#truncatedFrom;
		const append = this.#entries.slice(this.#handedOutIndex - this.#base.index);
		this.#truncatedFrom = void 0;
		this.#handedOutIndex = this.lastIndex;
		return {
			truncateFrom,
			append
		};
	}
	compactTo(index) {
		const term = this.termAt(index);
		assert(term !== void 0 && index <= this.#handedOutIndex, "compacted entries are in the log and in storage", { index });
		this.#entries.splice(0, index - this.#base.index);
		this.#base = {
			index,
			term
		};
	}
	baseFor(index, kept) {
		const lowest = Math.max(this.#base.index, index - kept.entriesMax);
		let bytes = 0;
		for (let at = index; at > lowest; at--) {
			const entry = this.entryAt(at);
			assert(entry !== void 0, "the log has no gaps", { at });
			bytes += entryBytes(entry);
			if (bytes > kept.bytesMax) return at;
		}
		return lowest;
	}
	reset({ index, term }) {
		this.#base = {
			index,
			term
		};
		this.#entries = [];
		this.#handedOutIndex = index;
		this.#truncatedFrom = void 0;
	}
	lastPositionWithin(index, term) {
		for (let at = Math.min(index, this.lastIndex); at > this.#base.index; at--) {
			const found = this.termAt(at);
			if (found !== void 0 && found <= term) return {
				index: at,
				term: found
			};
		}
		return this.#base;
	}
};
// packages/cluster/raft/src/core.ts
var RaftCore = class {
	config;
	random;
	log;
	voters;
	durability;
	outputs = [];
	role;
	nowMs;
	resigned = false;
	snapshot;
	incoming;
	#hardState;
	#hardStateDirty = false;
	#commitIndex;
	#deliveredIndex;
	#sends = [];
	constructor(config, random, recovered, nowMs) {
		validateLimits(config.limits);
		this.config = config;
		this.random = random;
		this.nowMs = nowMs;
		const { snapshot } = recovered;
		this.#hardState = recovered.hardState;
		this.snapshot = snapshot;
		this.log = recoveredLog(recovered, config.limits);
		const coveredIndex = snapshot?.index ?? 0;
		this.voters = new VoterHistory({
			index: coveredIndex,
			voters: snapshot?.voters ?? []
		});
		for (let index = coveredIndex + 1; index <= this.log.lastIndex; index++) {
			const entry = this.log.entryAt(index);
			if (entry !== void 0) this.voters.onAppended(entry);
		}
		this.durability = new Durability(this.log.lastIndex);
		this.#commitIndex = coveredIndex;
		this.#deliveredIndex = coveredIndex;
		assert(this.log.last.term <= this.term, "the term covers the log", {
			term: this.term,
			lastTerm: this.log.last.term
		});
		const spreadMs = this.voters.current.length === 1 ? 1 : config.limits.heartbeatMs * 2;
		const electionDeadlineMs = nowMs + randomInteger(random, 1, 1 + spreadMs);
		this.role = {
			kind: "follower",
			leader: void 0,
			leaderContactMs: nowMs,
			matchedIndex: 0,
			confirmRound: 0,
			leaderCommitIndex: void 0,
			electionDeadlineMs
		};
	}
	get term() {
		return this.#hardState.term;
	}
	get votedFor() {
		return this.#hardState.votedFor;
	}
	get commitIndex() {
		return this.#commitIndex;
	}
	get isVoter() {
		return this.voterKeys.includes(this.keyOf(this.config.self));
	}
	get mayCampaign() {
		if (this.resigned || this.incoming?.state === "installing") return false;
		if (this.isVoter) return true;
		return (this.voters.currentIndex > this.commitIndex ? this.voters.previous : void 0)?.some((voter) => this.isSelf(voter)) ?? false;
	}
	get voterKeys() {
		return this.voters.current.map((voter) => this.keyOf(voter));
	}
	get roleName() {
		if (this.role.kind !== "follower") return this.role.kind;
		if (this.resigned) return "resigned";
		return this.isVoter ? "follower" : "observer";
	}
	get leader() {
		if (this.role.kind === "leader") return this.config.self;
		return this.role.kind === "follower" ? this.role.leader : void 0;
	}
	keyOf(replica) {
		return this.config.plantedBugs.has("wiped-voter-keeps-vote") ? String(replica.nodeId) : replicaName(replica);
	}
	isSelf(replica) {
		return this.keyOf(replica) === this.keyOf(this.config.self);
	}
	isAddressedToSelf(to) {
		if (to.directoryId === "") return to.nodeId === this.config.self.nodeId;
		return this.isSelf(to);
	}
	voterWithId(nodeId) {
		return this.voters.current.find((voter) => voter.nodeId === nodeId);
	}
	randomElectionDeadlineMs() {
		const { electionTimeoutMsMin, electionTimeoutMsMax } = this.config.limits;
		return this.nowMs + randomInteger(this.random, electionTimeoutMsMin, electionTimeoutMsMax);
	}
	send(to, body, term = this.term) {
		assert(!this.isSelf(to), "a replica does not send to itself");
		const { clusterId, self } = this.config;
		const { nodeId, directoryId } = to;
		const message = {
			protocolVersion: RAFT_PROTOCOL_VERSIONS.min,
			clusterId,
			from: self,
			to: {
				nodeId,
				directoryId
			},
			term,
			body
		};
		this.#sends.push({
			kind: "send",
			address: to.address,
			message
		});
	}
	setHardState(hardState) {
		assert(hardState.term >= this.term, "the term never decreases", {
			from: this.term,
			to: hardState.term
		});
		const { votedFor } = this.#hardState;
		assert(hardState.term > this.term || votedFor === void 0 || hardState.votedFor !== void 0 && this.keyOf(hardState.votedFor) === this.keyOf(votedFor), "a replica votes once per term", { term: this.term });
		this.#hardState = hardState;
		this.#hardStateDirty = true;
	}
	becomeFollower(term) {
		if (term > this.term) this.setHardState({
			term,
			votedFor: void 0
		});
		const electionDeadlineMs = this.randomElectionDeadlineMs();
		this.role = {
			kind: "follower",
			leader: void 0,
			leaderContactMs: this.nowMs,
			matchedIndex: 0,
			confirmRound: 0,
			leaderCommitIndex: void 0,
			electionDeadlineMs
		};
	}
	append(entry) {
		this.log.append(entry);
		this.voters.onAppended(entry);
	}
	truncateFrom(index) {
		assert(index > this.#commitIndex, "committed entries are never truncated", {
			index,
			commitIndex: this.#commitIndex
		});
		assert(this.role.kind !== "leader", "a leader never truncates its log", { index });
		this.log.truncateFrom(index);
		this.voters.onTruncated(index);
		this.durability.truncated(index);
	}
	commitTo(index) {
		assert(index <= this.log.lastIndex, "committed entries are in the log", {
			index,
			last: this.log.lastIndex
		});
		this.#commitIndex = Math.max(this.#commitIndex, index);
	}
	replaceLog(snapshot) {
		assert(this.role.kind !== "leader", "a leader never loads a snapshot", { index: snapshot.index });
		assert(snapshot.index > this.#commitIndex, "a snapshot moves forward", {
			index: snapshot.index,
			commitIndex: this.#commitIndex
		});
		this.snapshot = snapshot;
		this.log.reset(snapshot);
		this.voters.reset(snapshot);
		this.durability.replaced(snapshot.index);
		this.#commitIndex = snapshot.index;
		this.#deliveredIndex = snapshot.index;
	}
	flush() {
		this.#persist();
		const sends = this.#sends.splice(0);
		this.outputs.push(...this.durability.admit(sends));
		this.#deliver();
	}
	persisted(persistId) {
		const free = this.durability.completed(persistId);
		this.#sends.push(...free.filter(({ message }) => message.term >= this.term));
	}
	#persist() {
		const { truncateFrom, append } = this.log.handOut();
		if (truncateFrom === void 0 && append.length === 0 && !this.#hardStateDirty) return;
		const hardState = this.#hardStateDirty ? this.#hardState : void 0;
		const persistId = this.durability.begin({
			lastIndex: this.log.lastIndex,
			withHardState: this.#hardStateDirty
		});
		this.#hardStateDirty = false;
		this.outputs.push({
			kind: "persist",
			persistId,
			truncateFrom,
			append,
			hardState
		});
	}
	#deliver() {
		const end = Math.min(this.#commitIndex, this.durability.persistedIndex) + 1;
		if (end <= this.#deliveredIndex + 1) return;
		const entries = this.log.slice(this.#deliveredIndex + 1, end, Number.MAX_SAFE_INTEGER);
		this.#deliveredIndex = end - 1;
		this.outputs.push({
			kind: "committed",
			entries
		});
	}
};
function recoveredLog({ snapshot, entries }, limits) {
	const first = entries[0];
	if (snapshot === void 0) return new RaftLog({
		index: 0,
		term: 0
	}, entries);
	const base = {
		index: snapshot.index,
		term: snapshot.term
	};
	if (first === void 0) return new RaftLog(base, []);
	assert(first.index <= snapshot.index + 1, "the log begins no later than the snapshot ends", { first: first.index });
	if (first.index === snapshot.index + 1) return new RaftLog(base, entries);
	const covered = entries[snapshot.index - first.index];
	if (covered === void 0 || covered.term !== snapshot.term) return new RaftLog(base, []);
	const log = new RaftLog({
		index: first.index,
		term: first.term
	}, entries.slice(1));
	const { trailingEntries: entriesMax, trailingBytes: bytesMax } = limits;
	const baseIndex = log.baseFor(snapshot.index, {
		entriesMax,
		bytesMax
	});
	if (baseIndex > log.base.index) log.compactTo(baseIndex);
	return log;
}
// packages/cluster/raft/src/progress/progress.ts
var Progress = class {
	replica;
	mode = "probe";
	match = 0;
	next;
	contactMs;
	caughtUpMs;
	#mark;
	confirmedRound = 0;
	toldCommitIndex = 0;
	probing = false;
	transfer;
	#inflights = [];
	#inflightBytes = 0;
	constructor(replica, next, nowMs) {
		this.replica = replica;
		this.next = next;
		this.contactMs = nowMs;
	}
	hasRoom(limits) {
		return this.#inflights.length < limits.inflightMessagesMax && this.#inflightBytes < limits.inflightBytesMax;
	}
	sent(lastIndex, bytes) {
		assert(this.mode === "replicate" && lastIndex >= this.next, "appends are sent in order", {
			lastIndex,
			next: this.next
		});
		this.next = lastIndex + 1;
		this.#inflights.push({
			lastIndex,
			bytes
		});
		this.#inflightBytes += bytes;
	}
	accepted(matchIndex) {
		const moved = matchIndex > this.match;
		this.match = Math.max(this.match, matchIndex);
		this.#forgetInflights(this.match);
		if (this.mode === "snapshot" && this.transfer !== void 0 && this.match < this.transfer.snapshot.index) return moved;
		if (this.mode !== "replicate") {
			this.mode = "replicate";
			this.probing = false;
			this.transfer = void 0;
			this.next = this.match + 1;
		}
		this.next = Math.max(this.next, this.match + 1);
		return moved;
	}
	compare(lastIndex, nowMs) {
		if (this.match >= lastIndex) this.caughtUpMs = nowMs;
		else if (this.#mark !== void 0 && this.match < this.#mark.index) return;
		else this.caughtUpMs = this.#mark?.nowMs;
		this.#mark = {
			index: lastIndex,
			nowMs
		};
	}
	rejected(next) {
		this.mode = "probe";
		this.probing = false;
		this.next = Math.max(next, this.match + 1);
		this.#forgetInflights(Number.MAX_SAFE_INTEGER);
	}
	beginSnapshot(snapshot) {
		this.mode = "snapshot";
		this.transfer = {
			snapshot,
			positionBytes: 0,
			reading: false
		};
		this.#forgetInflights(Number.MAX_SAFE_INTEGER);
	}
	#forgetInflights(through) {
		let count = 0;
		for (const inflight of this.#inflights) {
			if (inflight.lastIndex > through) break;
			this.#inflightBytes -= inflight.bytes;
			count += 1;
		}
		this.#inflights.splice(0, count);
	}
};
// packages/cluster/raft/src/quorum/majority.ts
function majorityOf(count) {
	return Math.floor(count / 2) + 1;
}
function reachedByMajority(values, lowest) {
	return [...values].sort((left, right) => right - left)[majorityOf(values.length) - 1] ?? lowest;
}
function majorityIndex(matchIndexes) {
	return reachedByMajority(matchIndexes, 0);
}
// packages/cluster/raft/src/snapshot/snapshot-meta.ts
function sameSnapshot(left, right) {
	return left.index === right.index && left.term === right.term && left.sizeBytes === right.sizeBytes && left.checksum === right.checksum;
}
// packages/cluster/raft/src/snapshot/outgoing.ts
const NO_BYTES$1 = /* @__PURE__ */ new Uint8Array(0);
function beginTransfer(core, progress) {
	assert(core.snapshot !== void 0, "a compacted log has a snapshot", { base: core.log.base.index });
	progress.beginSnapshot(core.snapshot);
	sendTransferHeartbeat(core, progress);
}
function sendTransferHeartbeat(core, progress) {
	const { transfer } = progress;
	assert(transfer !== void 0, "a transfer is in progress");
	const { snapshot, positionBytes } = transfer;
	core.send(progress.replica, {
		kind: "snapshotChunk",
		snapshot,
		positionBytes,
		bytes: NO_BYTES$1
	});
}
function onSnapshotProgress(core, progress, answer) {
	const { transfer } = progress;
	if (transfer === void 0 || transfer.reading || answer.busy || !sameSnapshot(transfer.snapshot, answer.snapshot)) return;
	const { snapshot } = transfer;
	const { positionBytes } = answer;
	if (positionBytes >= snapshot.sizeBytes) return;
	progress.transfer = {
		snapshot,
		positionBytes,
		reading: true
	};
	const bytesMax = Math.min(core.config.limits.snapshotChunkBytes, snapshot.sizeBytes - positionBytes);
	core.outputs.push({
		kind: "readSnapshot",
		to: progress.replica,
		snapshot,
		positionBytes,
		bytesMax
	});
}
function onSnapshotRead(core, role, read) {
	const progress = role.progress.get(core.keyOf(read.to));
	const { snapshot, positionBytes, bytes } = read;
	const transfer = progress?.transfer;
	if (progress === void 0 || !transfer?.reading || !sameSnapshot(transfer.snapshot, snapshot)) return;
	progress.transfer = {
		snapshot,
		positionBytes,
		reading: false
	};
	if (bytes !== void 0) {
		core.send(progress.replica, {
			kind: "snapshotChunk",
			snapshot,
			positionBytes,
			bytes
		});
		return;
	}
	if (core.snapshot !== void 0 && !sameSnapshot(core.snapshot, snapshot)) beginTransfer(core, progress);
}
// packages/cluster/raft/src/roles/leader.ts
const NO_BYTES = /* @__PURE__ */ new Uint8Array(0);
function becomeLeader(core) {
	const termStartIndex = core.log.lastIndex + 1;
	const uncommitted = core.log.slice(core.commitIndex + 1, termStartIndex, Number.MAX_SAFE_INTEGER);
	const role = {
		kind: "leader",
		termStartIndex,
		progress: /* @__PURE__ */ new Map(),
		heartbeatDeadlineMs: core.nowMs + core.config.limits.heartbeatMs,
		uncommittedBytes: uncommitted.reduce((sum, entry) => sum + entryBytes(entry), 0),
		confirmRound: 0,
		confirmedRound: 0,
		handover: void 0
	};
	core.role = role;
	appendOwn(core, role, "noop", NO_BYTES);
	trackVoters(core, role, termStartIndex);
}
function appendOwn(core, role, kind, payload) {
	const entry = {
		index: core.log.lastIndex + 1,
		term: core.term,
		kind,
		payload
	};
	core.append(entry);
	role.uncommittedBytes += entryBytes(entry);
	return entry;
}
function propose(core, payload) {
	const { role } = core;
	const { entryBytesMax, uncommittedBytesMax } = core.config.limits;
	if (role.kind !== "leader") {
		refuse(core, "not-leader", "this node does not lead the quorum");
		return;
	}
	if (role.handover !== void 0) {
		refuse(core, "transferring", "leadership is being handed over");
		return;
	}
	if (payload.length > entryBytesMax) {
		refuse(core, "too-large", `an entry has ${payload.length} bytes, at most ${entryBytesMax} are allowed`);
		return;
	}
	if (role.uncommittedBytes + payload.length > uncommittedBytesMax) {
		refuse(core, "overloaded", `${role.uncommittedBytes} bytes are waiting to be committed: try again later`);
		return;
	}
	const { index, term } = appendOwn(core, role, "data", payload);
	core.outputs.push({
		kind: "proposed",
		index,
		term
	});
}
function refuse(core, reason, message) {
	core.outputs.push({
		kind: "refused",
		reason,
		message
	});
}
function trackVoters(core, role, next) {
	for (const voter of core.voters.current) {
		const key = core.keyOf(voter);
		if (core.isSelf(voter) || role.progress.has(key)) continue;
		role.progress.set(key, new Progress(voter, next, core.nowMs));
	}
}
function replicate(core, role, options) {
	for (const progress of role.progress.values()) if (progress.mode !== "snapshot" && progress.next <= core.log.base.index) beginTransfer(core, progress);
	else if (progress.mode === "snapshot") {
		if (options.heartbeat) sendTransferHeartbeat(core, progress);
	} else if (progress.mode === "probe") {
		if (!progress.probing) sendAppend(core, role, progress, { withEntries: true });
		else if (options.heartbeat) sendAppend(core, role, progress, { withEntries: false });
	} else streamAppends(core, role, progress, options);
}
function streamAppends(core, role, progress, options) {
	let sent = false;
	while (progress.next <= core.log.lastIndex && progress.hasRoom(core.config.limits)) {
		sendAppend(core, role, progress, { withEntries: true });
		sent = true;
	}
	if (!sent && (options.heartbeat || progress.toldCommitIndex < core.commitIndex)) sendAppend(core, role, progress, { withEntries: false });
}
function sendAppend(core, { confirmRound }, progress, options) {
	const { log, commitIndex } = core;
	const prevIndex = progress.next - 1;
	const prevTerm = log.termAt(prevIndex);
	assert(prevTerm !== void 0, "the entry before an append is known", {
		prevIndex,
		base: log.base.index
	});
	const end = options.withEntries ? log.lastIndex + 1 : progress.next;
	const entries = log.slice(progress.next, end, core.config.limits.appendBytesMax);
	core.send(progress.replica, {
		kind: "append",
		prevIndex,
		prevTerm,
		entries,
		commitIndex,
		confirmRound
	});
	progress.toldCommitIndex = commitIndex;
	if (progress.mode === "probe") progress.probing = true;
	else if (entries.length > 0) {
		const bytes = entries.reduce((sum, entry) => sum + entryBytes(entry), 0);
		progress.sent(prevIndex + entries.length, bytes);
	}
}
function onAppendAccepted(core, role, progress, matchIndex) {
	assert(matchIndex <= core.log.lastIndex, "a follower matches no more than the leader has", { matchIndex });
	const isNews = progress.accepted(matchIndex);
	progress.compare(core.log.lastIndex, core.nowMs);
	if (isNews) advanceCommit(core, role);
}
function onAppendRejected(core, progress, rejected) {
	const { prevIndex, hintIndex, hintTerm } = rejected;
	if (progress.mode === "snapshot" || prevIndex <= progress.match || prevIndex >= progress.next) return;
	if (progress.mode === "probe" && prevIndex !== progress.next - 1) return;
	const hinted = Math.min(hintIndex, prevIndex - 1);
	const agreed = hinted < core.log.base.index ? hinted : core.log.lastPositionWithin(hinted, hintTerm).index;
	progress.rejected(agreed + 1);
}
function advanceCommit(core, role) {
	const { persistedIndex } = core.durability;
	const index = majorityIndex(core.voters.current.map((voter) => core.isSelf(voter) ? persistedIndex : role.progress.get(core.keyOf(voter))?.match ?? 0));
	if (index <= core.commitIndex) return;
	if (core.log.termAt(index) !== core.term && !core.config.plantedBugs.has("commit-old-term")) return;
	for (const entry of core.log.slice(core.commitIndex + 1, index + 1, Number.MAX_SAFE_INTEGER)) role.uncommittedBytes -= entryBytes(entry);
	core.commitTo(index);
}
function majorityContactMs(core, role) {
	return reachedByMajority(core.voters.current.map((voter) => core.isSelf(voter) ? core.nowMs : role.progress.get(core.keyOf(voter))?.contactMs ?? Number.NEGATIVE_INFINITY), Number.NEGATIVE_INFINITY);
}
function onHeartbeatTimeout(core, role) {
	const { limits } = core.config;
	role.heartbeatDeadlineMs = core.nowMs + limits.heartbeatMs;
	if (core.nowMs - majorityContactMs(core, role) >= limits.checkQuorumMs && !core.config.plantedBugs.has("unheard-leader-keeps-leading")) {
		core.becomeFollower(core.term);
		return;
	}
	if (role.handover !== void 0 && core.nowMs >= role.handover.deadlineMs) {
		role.handover = void 0;
		if (core.resigned) {
			core.becomeFollower(core.term);
			return;
		}
	}
	const voters = core.voterKeys;
	for (const [key, progress] of role.progress) if (!voters.includes(key) && core.nowMs - progress.contactMs >= limits.observerTimeoutMs) role.progress.delete(key);
	replicate(core, role, { heartbeat: true });
}
function onObserve(core, observer) {
	const { role, leader } = core;
	const key = core.keyOf(observer);
	if (role.kind !== "leader") {
		if (leader !== void 0 && core.keyOf(leader) !== key) core.send(observer, {
			kind: "leaderHint",
			leader
		});
		return;
	}
	if (core.isSelf(observer) || role.progress.has(key)) return;
	const voters = core.voters.current.length;
	if (role.progress.size >= voters + core.config.limits.observersMax) return;
	role.progress.set(key, new Progress(observer, core.log.lastIndex + 1, core.nowMs));
}
// packages/cluster/raft/src/membership/voter-change.ts
function addVoter(core, voter) {
	const role = leaderReadyForChange(core);
	if (role === void 0) return;
	const { current } = core.voters;
	const sameNode = core.voterWithId(voter.nodeId);
	if (sameNode === void 0) {
		const { catchUpEntriesMax, checkQuorumMs } = core.config.limits;
		const progress = role.progress.get(core.keyOf(voter));
		const follows = progress !== void 0 && core.nowMs - progress.contactMs < checkQuorumMs;
		const behind = core.log.lastIndex - (progress?.match ?? 0);
		if (!follows) {
			refuse(core, "not-caught-up", `node ${voter.nodeId} does not follow this leader: start it first`);
			return;
		}
		if (behind > catchUpEntriesMax) {
			refuse(core, "not-caught-up", `node ${voter.nodeId} is ${behind} entries behind: try again later`);
			return;
		}
		if (progress.match === 0) {
			refuse(core, "not-caught-up", `node ${voter.nodeId} has not received the log yet: check its advertised address`);
			return;
		}
		if (current.length >= 31) {
			refuse(core, "too-many-voters", `the quorum already has 31 voters, the maximum`);
			return;
		}
		if (hasAddress(core, role, voter)) changeTo(core, role, [...current, voter]);
		return;
	}
	if (core.keyOf(sameNode) !== core.keyOf(voter)) {
		refuse(core, "duplicate-voter", `node ${voter.nodeId} is a voter with directory ${sameNode.directoryId}: remove that voter first`);
		return;
	}
	if (sameNode.address === voter.address) {
		refuse(core, "duplicate-voter", `node ${voter.nodeId} is already a voter at ${voter.address}`);
		return;
	}
	if (!hasAddress(core, role, voter)) return;
	changeTo(core, role, current.map((each) => each === sameNode ? voter : each));
}
function hasAddress(core, role, voter) {
	const known = core.isSelf(voter) ? core.config.self : role.progress.get(core.keyOf(voter))?.replica;
	if (known?.address === voter.address) return true;
	refuse(core, "wrong-address", `node ${voter.nodeId} advertises ${known?.address ?? "no address"}, not ${voter.address}: use the advertised address, or correct the node's advertised listener`);
	return false;
}
function removeVoter(core, voter) {
	const role = leaderReadyForChange(core);
	if (role === void 0) return;
	const { current } = core.voters;
	const rest = current.filter((each) => core.keyOf(each) !== core.keyOf(voter));
	if (rest.length === current.length) {
		refuse(core, "voter-not-found", `node ${voter.nodeId} with directory ${voter.directoryId} is not a voter`);
		return;
	}
	if (rest.length === 0) {
		refuse(core, "last-voter", "the only voter cannot be removed");
		return;
	}
	changeTo(core, role, rest);
}
function leaderReadyForChange(core) {
	const { role } = core;
	if (role.kind !== "leader") refuse(core, "not-leader", "this node does not lead the quorum");
	else if (role.handover !== void 0) refuse(core, "transferring", "leadership is being handed over");
	else if (core.commitIndex < role.termStartIndex && !core.config.plantedBugs.has("config-change-before-own-term-commit")) refuse(core, "not-ready", "this leader has just been elected: try again in a moment");
	else if (core.commitIndex < core.voters.currentIndex) refuse(core, "change-pending", "another voter change is not committed yet: try again in a moment");
	else return role;
}
function changeTo(core, role, voters) {
	const { index, term } = appendOwn(core, role, "voters", encodeVoters(voters));
	trackVoters(core, role, index);
	core.outputs.push({
		kind: "proposed",
		index,
		term
	});
}
// packages/cluster/raft/src/plausibility.ts
function isPlausible(core, { from, term, body }) {
	if (core.isSelf(from)) return false;
	switch (body.kind) {
		case "append": return isPieceOfLog(body, term);
		case "snapshotChunk": return body.positionBytes + body.bytes.length <= body.snapshot.sizeBytes && body.snapshot.term <= term;
		case "appendAccepted": {
			const { role, log } = core;
			if (role.kind !== "leader" || term !== core.term) return true;
			return body.matchIndex <= log.lastIndex && body.confirmRound <= role.confirmRound;
		}
		default: return true;
	}
}
function isPieceOfLog({ prevIndex, prevTerm, entries }, term) {
	let before = {
		index: prevIndex,
		term: prevTerm
	};
	for (const entry of entries) {
		if (entry.index !== before.index + 1 || entry.term < before.term) return false;
		before = entry;
	}
	return before.term <= term;
}
// packages/cluster/raft/src/roles/confirmation.ts
function confirmLeadership(core) {
	const { role } = core;
	if (role.kind !== "leader") {
		refuse(core, "not-leader", "this node does not lead the quorum");
		return;
	}
	role.confirmRound += 1;
	core.outputs.push({
		kind: "confirming",
		round: role.confirmRound
	});
	replicate(core, role, { heartbeat: true });
	countConfirmations(core, role);
}
function onConfirmation(core, role, progress, round) {
	progress.confirmedRound = Math.max(progress.confirmedRound, round);
	countConfirmations(core, role);
}
function countConfirmations(core, role) {
	const round = majorityIndex(core.voters.current.map((voter) => core.isSelf(voter) ? role.confirmRound : role.progress.get(core.keyOf(voter))?.confirmedRound ?? 0));
	if (round <= role.confirmedRound) return;
	role.confirmedRound = round;
	core.outputs.push({
		kind: "confirmed",
		round
	});
}
// packages/cluster/raft/src/quorum/votes.ts
var Votes = class {
	#answers = /* @__PURE__ */ new Map();
	record(replica, granted) {
		if (!this.#answers.has(replica)) this.#answers.set(replica, granted);
	}
	outcome(voters) {
		const needed = majorityOf(voters.length);
		const granted = voters.filter((voter) => this.#answers.get(voter) === true).length;
		const denied = voters.filter((voter) => this.#answers.get(voter) === false).length;
		if (granted >= needed) return "won";
		return voters.length - denied < needed ? "lost" : "open";
	}
};
// packages/cluster/raft/src/roles/election.ts
const RIVAL_HEARTBEATS = 2;
function onElectionTimeout(core) {
	assert(core.role.kind !== "leader", "a leader has no election timeout");
	if (!core.isVoter || core.leader === void 0) lookForLeader(core);
	if (core.mayCampaign) becomeProspective(core);
	else core.becomeFollower(core.term);
}
function onTimeoutNow(core) {
	if (core.role.kind === "follower" && core.mayCampaign) becomeCandidate(core, { transfer: true });
}
function lookForLeader(core) {
	const known = new Map([...core.config.contacts, ...core.voters.current].map((node) => [node.nodeId, node]));
	known.delete(core.config.self.nodeId);
	for (const node of known.values()) core.send({
		...node,
		directoryId: ""
	}, { kind: "observe" });
}
function onLeaderHint(core, leader) {
	if (core.leader === void 0 && !core.isSelf(leader)) core.send(leader, { kind: "observe" });
}
function becomeProspective(core) {
	const votes = new Votes();
	core.role = {
		kind: "prospective",
		votes,
		electionDeadlineMs: core.randomElectionDeadlineMs()
	};
	requestVotes(core, {
		preVote: true,
		transfer: false
	});
	votes.record(core.keyOf(core.config.self), true);
	decide(core);
}
function becomeCandidate(core, options) {
	assert(core.mayCampaign, "only voters campaign");
	core.incoming = void 0;
	core.setHardState({
		term: core.term + 1,
		votedFor: core.config.self
	});
	core.role = {
		kind: "candidate",
		votes: new Votes(),
		electionDeadlineMs: core.randomElectionDeadlineMs()
	};
	requestVotes(core, {
		preVote: false,
		transfer: options.transfer
	});
}
function countOwnVote(core) {
	if (core.role.kind !== "candidate" || !core.durability.hardStatePersisted) return;
	core.role.votes.record(core.keyOf(core.config.self), true);
	decide(core);
}
function requestVotes(core, kind) {
	const { index: lastIndex, term: lastTerm } = core.log.last;
	const term = kind.preVote ? core.term + 1 : core.term;
	for (const voter of core.voters.current) if (!core.isSelf(voter)) core.send(voter, {
		kind: "voteRequest",
		...kind,
		lastIndex,
		lastTerm
	}, term);
}
function hasLiveLeader(core) {
	if (core.role.kind === "leader") return true;
	if (core.role.kind !== "follower" || core.role.leader === void 0) return false;
	return core.nowMs - core.role.leaderContactMs < core.config.limits.electionTimeoutMsMin;
}
function onVoteRequest(core, { from, term }, request) {
	const { preVote } = request;
	if (!request.transfer && hasLiveLeader(core)) {
		if (preVote || term <= core.term) core.send(from, {
			kind: "voteResponse",
			preVote,
			granted: false
		});
		if (preVote && !core.voterKeys.includes(core.keyOf(from))) onObserve(core, from);
		return;
	}
	if (!preVote && term > core.term) core.becomeFollower(term);
	const { votedFor } = core;
	const free = preVote ? term > core.term : term === core.term && (votedFor === void 0 || core.keyOf(votedFor) === core.keyOf(from));
	const last = core.log.last;
	const complete = request.lastTerm > last.term || request.lastTerm === last.term && request.lastIndex >= last.index;
	const granted = free && complete && core.incoming?.state !== "installing";
	if (granted && !preVote) {
		if (core.role.kind === "prospective") core.becomeFollower(core.term);
		assert(core.role.kind === "follower" || core.isSelf(from), "only followers vote for other replicas");
		core.setHardState({
			term,
			votedFor: {
				nodeId: from.nodeId,
				directoryId: from.directoryId
			}
		});
		if (core.role.kind === "follower") core.role.electionDeadlineMs = core.randomElectionDeadlineMs();
	}
	if (!preVote && term === core.term) onRival(core, from, request);
	core.send(from, {
		kind: "voteResponse",
		preVote,
		granted
	}, granted ? term : core.term);
}
function onRival(core, rival, { lastTerm, lastIndex }) {
	const { role, log, config } = core;
	if (role.kind !== "candidate") return;
	if ((log.last.term - lastTerm || log.last.index - lastIndex || rival.nodeId - config.self.nodeId) <= 0) return;
	const soonMs = core.nowMs + RIVAL_HEARTBEATS * config.limits.heartbeatMs;
	role.electionDeadlineMs = Math.min(role.electionDeadlineMs, soonMs);
}
function onVoteResponse(core, { from, term }, response) {
	if (core.role.kind !== (response.preVote ? "prospective" : "candidate")) return;
	if (response.preVote && response.granted && term !== core.term + 1) return;
	core.role.votes.record(core.keyOf(from), response.granted);
	decide(core);
}
function decide(core) {
	if (core.role.kind !== "prospective" && core.role.kind !== "candidate") return;
	const outcome = core.role.votes.outcome(core.voterKeys);
	if (outcome === "lost") core.becomeFollower(core.term);
	if (outcome !== "won") return;
	if (core.role.kind === "prospective") becomeCandidate(core, { transfer: false });
	else becomeLeader(core);
}
// packages/cluster/raft/src/roles/follower.ts
function follow(core, leader) {
	assert(core.role.kind !== "leader", "a term has one leader", {
		term: core.term,
		other: leader.nodeId
	});
	if (core.role.kind !== "follower") core.becomeFollower(core.term);
	const { role } = core;
	assert(role.kind === "follower", "the role is follower");
	assert(role.leader === void 0 || core.keyOf(role.leader) === core.keyOf(leader), "a term has one leader", {
		term: core.term,
		one: role.leader?.nodeId,
		other: leader.nodeId
	});
	role.leader = leader;
	role.leaderContactMs = core.nowMs;
	role.electionDeadlineMs = core.randomElectionDeadlineMs();
	return role;
}
function onAppend(core, { from }, append) {
	const role = follow(core, from);
	role.confirmRound = Math.max(role.confirmRound, append.confirmRound);
	role.leaderCommitIndex = append.commitIndex;
	if (core.incoming?.state === "installing") {
		const { snapshot } = core.incoming;
		core.send(from, {
			kind: "snapshotProgress",
			snapshot,
			positionBytes: snapshot.sizeBytes,
			busy: true
		});
		return;
	}
	const skipped = Math.min(Math.max(core.commitIndex - append.prevIndex, 0), append.entries.length);
	const prevIndex = append.prevIndex + skipped;
	const entries = append.entries.slice(skipped);
	const prevTerm = append.entries[skipped - 1]?.term ?? append.prevTerm;
	if (prevIndex > core.commitIndex && core.log.termAt(prevIndex) !== prevTerm) {
		rejectAppend(core, from, append);
		return;
	}
	writeEntries(core, prevIndex, entries);
	role.matchedIndex = Math.max(role.matchedIndex, prevIndex + entries.length);
	core.commitTo(Math.min(append.commitIndex, role.matchedIndex));
	if (append.entries.length === 0 || core.durability.persistedIndex >= role.matchedIndex) acknowledge(core);
}
function writeEntries(core, prevIndex, entries) {
	assert(entries.every((entry, position) => entry.index === prevIndex + 1 + position && entry.term <= core.term), "a leader sends consecutive entries of its log", { prevIndex });
	const firstNew = entries.findIndex((entry) => core.log.termAt(entry.index) !== entry.term);
	if (firstNew < 0) return;
	const from = prevIndex + 1 + firstNew;
	if (from <= core.log.lastIndex) core.truncateFrom(from);
	for (const entry of entries.slice(firstNew)) core.append(entry);
}
function rejectAppend(core, leader, { prevIndex, prevTerm }) {
	const hint = core.log.lastPositionWithin(prevIndex, prevTerm);
	const hintIndex = Math.max(hint.index, core.commitIndex);
	const hintTerm = core.log.termAt(hintIndex) ?? hint.term;
	core.send(leader, {
		kind: "appendRejected",
		prevIndex,
		hintIndex,
		hintTerm
	});
}
function acknowledge(core) {
	if (core.role.kind !== "follower" || core.role.leader === void 0) return;
	const { leader, matchedIndex, confirmRound } = core.role;
	const agreed = Math.max(matchedIndex, core.commitIndex);
	const matchIndex = Math.min(agreed, core.durability.persistedIndex);
	core.send(leader, {
		kind: "appendAccepted",
		matchIndex,
		confirmRound
	});
}
function onLeaderGone(core, role) {
	role.leader = void 0;
	const soonMs = core.nowMs + randomInteger(core.random, 1, core.config.limits.heartbeatMs);
	role.electionDeadlineMs = Math.min(role.electionDeadlineMs, soonMs);
}
// packages/cluster/raft/src/roles/handover.ts
function beginHandover(core, to) {
	const { role } = core;
	if (role.kind !== "leader") {
		refuse(core, "not-leader", "this node does not lead the quorum");
		return;
	}
	const successor = successors(core, role).find(([, { replica }]) => to === void 0 || replica.nodeId === to);
	if (successor === void 0) {
		refuse(core, "voter-not-found", `${to === void 0 ? "no other voter is" : `node ${to} is not a voter, or not`} in contact with this leader, so leadership cannot be transferred`);
		return;
	}
	role.handover = {
		to: successor[0],
		deadlineMs: core.nowMs + core.config.limits.electionTimeoutMsMin
	};
	continueHandover(core, role);
}
function resign(core) {
	core.resigned = true;
	const { role } = core;
	if (role.kind === "follower") return;
	if (role.kind === "leader" && successors(core, role).length > 0) beginHandover(core, void 0);
	else core.becomeFollower(core.term);
}
function continueHandover(core, role) {
	const progress = role.handover && role.progress.get(role.handover.to);
	if (progress?.match === core.log.lastIndex) core.send(progress.replica, { kind: "timeoutNow" });
}
function stepDownWhenRemoved(core, role) {
	if (core.isVoter || core.commitIndex < core.voters.currentIndex) return;
	replicate(core, role, { heartbeat: false });
	const best = successors(core, role)[0];
	if (best !== void 0) core.send(best[1].replica, { kind: "timeoutNow" });
	core.becomeFollower(core.term);
}
function successors(core, role) {
	const voters = core.voterKeys;
	const aliveMs = core.nowMs - core.config.limits.checkQuorumMs;
	return [...role.progress].filter(([key, { contactMs }]) => voters.includes(key) && contactMs > aliveMs).sort(([, left], [, right]) => right.match - left.match || right.contactMs - left.contactMs);
}
// packages/cluster/raft/src/snapshot/incoming.ts
function onSnapshotChunk(core, { from }, chunk) {
	const role = follow(core, from);
	const { snapshot } = chunk;
	if (core.incoming?.state === "installing") {
		reportProgress(core);
		return;
	}
	const agrees = hasLastEntry(core, snapshot);
	if (agrees) role.matchedIndex = Math.max(role.matchedIndex, snapshot.index);
	if (agrees || snapshot.index <= core.commitIndex) {
		core.incoming = void 0;
		if (agrees) core.commitTo(snapshot.index);
		acknowledge(core);
		return;
	}
	if (core.incoming === void 0 || core.incoming.state === "idle" && !sameSnapshot(core.incoming.snapshot, snapshot)) core.incoming = {
		snapshot,
		receivedBytes: 0,
		state: "idle"
	};
	const { incoming } = core;
	const fits = sameSnapshot(incoming.snapshot, snapshot) && chunk.positionBytes === incoming.receivedBytes;
	if (incoming.state === "idle" && fits && chunk.bytes.length > 0) {
		const { positionBytes, bytes } = chunk;
		assert(positionBytes + bytes.length <= snapshot.sizeBytes, "a chunk lies within its snapshot", { positionBytes });
		core.incoming = {
			...incoming,
			state: "writing"
		};
		core.outputs.push({
			kind: "writeSnapshot",
			snapshot,
			positionBytes,
			bytes
		});
	} else reportProgress(core);
}
function onSnapshotWritten(core, snapshot, endBytes) {
	const { incoming } = core;
	if (incoming?.state !== "writing" || !sameSnapshot(incoming.snapshot, snapshot)) return;
	if ((hasLastEntry(core, snapshot) || snapshot.index <= core.commitIndex) && !core.config.plantedBugs.has("snapshot-drops-later-entries")) {
		core.incoming = void 0;
		return;
	}
	const complete = endBytes === snapshot.sizeBytes;
	core.incoming = {
		snapshot,
		receivedBytes: endBytes,
		state: complete ? "installing" : "idle"
	};
	if (complete) core.outputs.push({
		kind: "installSnapshot",
		snapshot
	});
	reportProgress(core);
}
function onSnapshotInstalled(core, snapshot, damaged) {
	assert(core.incoming?.state === "installing", "a snapshot is being installed");
	core.incoming = void 0;
	if (damaged) return;
	core.replaceLog(snapshot);
	acknowledge(core);
}
function hasLastEntry(core, snapshot) {
	return core.log.termAt(snapshot.index) === snapshot.term;
}
function reportProgress(core) {
	const { role, incoming } = core;
	if (incoming === void 0 || role.kind !== "follower" || role.leader === void 0) return;
	const { snapshot, receivedBytes, state } = incoming;
	core.send(role.leader, {
		kind: "snapshotProgress",
		snapshot,
		positionBytes: receivedBytes,
		busy: state !== "idle"
	});
}
// packages/cluster/raft/src/raft.ts
var Raft = class {
	#core;
	#announced;
	constructor(config, random, recovered, nowMs) {
		this.#core = new RaftCore(config, random, recovered, nowMs);
		this.#announced = {
			role: this.#core.roleName,
			term: this.#core.term,
			leader: void 0
		};
	}
	step(input, nowMs) {
		const core = this.#core;
		assert(nowMs >= core.nowMs, "time does not run backwards", {
			from: core.nowMs,
			to: nowMs
		});
		core.nowMs = nowMs;
		this.#dispatch(input);
		if (input.kind !== "propose") {
			const { role } = core;
			if (role.kind === "leader") {
				stepDownWhenRemoved(core, role);
				if (core.role.kind === "leader") replicate(core, role, { heartbeat: false });
			}
			core.flush();
			this.#announce();
		}
		return core.outputs.splice(0);
	}
	get nextDeadlineMs() {
		const { role } = this.#core;
		return role.kind === "leader" ? role.heartbeatDeadlineMs : role.electionDeadlineMs;
	}
	get status() {
		const { roleName: role, term, votedFor, leader, commitIndex, durability, log, voters, snapshot } = this.#core;
		return {
			role,
			term,
			votedFor,
			leader,
			commitIndex,
			baseIndex: log.base.index,
			persistedIndex: durability.persistedIndex,
			lastIndex: log.lastIndex,
			voters: voters.current,
			votersIndex: voters.currentIndex,
			snapshot
		};
	}
	get isCaughtUp() {
		const { role, commitIndex, log, term } = this.#core;
		if (log.termAt(commitIndex) !== term) return false;
		if (role.kind !== "follower") return role.kind === "leader";
		return role.leaderCommitIndex !== void 0 && commitIndex >= role.leaderCommitIndex;
	}
	entryAt(index) {
		return this.#core.log.entryAt(index);
	}
	termAt(index) {
		return this.#core.log.termAt(index);
	}
	followers() {
		const core = this.#core;
		if (core.role.kind !== "leader") return [];
		const voters = core.voterKeys;
		return [...core.role.progress].map(([key, { replica, mode, match, contactMs, caughtUpMs }]) => ({
			replica,
			voter: voters.includes(key),
			mode,
			matchIndex: match,
			silentMs: core.nowMs - contactMs,
			behindMs: caughtUpMs === void 0 ? void 0 : core.nowMs - caughtUpMs
		}));
	}
	snapshotPoint(index) {
		const { log, voters, commitIndex } = this.#core;
		const term = log.termAt(index);
		assert(term !== void 0 && index <= commitIndex, "a snapshot covers committed entries only", {
			index,
			commitIndex
		});
		return {
			term,
			voters: voters.at(index)
		};
	}
	#dispatch(input) {
		const core = this.#core;
		switch (input.kind) {
			case "tick":
				this.#tick();
				return;
			case "stalled":
				this.#postpone(input.durationMs);
				return;
			case "message":
				this.#receive(input.message);
				return;
			case "peerGone":
				if (core.role.kind === "follower" && core.role.leader?.nodeId === input.nodeId) onLeaderGone(core, core.role);
				return;
			case "propose":
				propose(core, input.payload);
				return;
			case "flush": return;
			case "confirmLeadership":
				confirmLeadership(core);
				return;
			case "addVoter":
				addVoter(core, input.voter);
				return;
			case "removeVoter":
				removeVoter(core, input.voter);
				return;
			case "transferLeadership":
				beginHandover(core, input.to);
				return;
			case "resign":
				resign(core);
				return;
			case "persisted":
				this.#persisted(input.persistId);
				return;
			case "snapshotTaken":
				this.#compact(input.snapshot);
				return;
			case "snapshotRead":
				if (core.role.kind === "leader") onSnapshotRead(core, core.role, input);
				return;
			case "snapshotWritten":
				onSnapshotWritten(core, input.snapshot, input.endBytes);
				return;
			case "snapshotInstalled":
			case "snapshotDamaged":
				onSnapshotInstalled(core, input.snapshot, input.kind === "snapshotDamaged");
				return;
			default:
				unreachable(input);
				return;
		}
	}
	#tick() {
		const core = this.#core;
		if (core.nowMs < this.nextDeadlineMs) return;
		if (core.role.kind === "leader") onHeartbeatTimeout(core, core.role);
		else onElectionTimeout(core);
	}
	#postpone(durationMs) {
		const core = this.#core;
		const { role } = core;
		if (role.kind === "leader") {
			for (const progress of role.progress.values()) progress.contactMs = Math.min(core.nowMs, progress.contactMs + durationMs);
			return;
		}
		const latestMs = core.nowMs + core.config.limits.electionTimeoutMsMax;
		role.electionDeadlineMs = Math.min(role.electionDeadlineMs + durationMs, latestMs);
		if (role.kind === "follower") role.leaderContactMs = Math.min(core.nowMs, role.leaderContactMs + durationMs);
	}
	#persisted(persistId) {
		const core = this.#core;
		const before = core.durability.persistedIndex;
		core.persisted(persistId);
		const moved = core.durability.persistedIndex > before;
		if (core.role.kind === "leader") advanceCommit(core, core.role);
		else if (core.role.kind === "candidate") countOwnVote(core);
		else if (moved) acknowledge(core);
	}
	#compact(snapshot) {
		const { log, voters, config, commitIndex } = this.#core;
		assert(snapshot.index <= commitIndex && snapshot.sizeBytes > 0, "a snapshot covers committed entries only", { index: snapshot.index });
		if (snapshot.index <= (this.#core.snapshot?.index ?? 0)) return;
		this.#core.snapshot = snapshot;
		const { trailingEntries: entriesMax, trailingBytes: bytesMax } = config.limits;
		const startIndex = log.baseFor(snapshot.index, {
			entriesMax,
			bytesMax
		});
		if (startIndex <= log.base.index) return;
		log.compactTo(startIndex);
		voters.onCompacted(startIndex);
		this.#core.outputs.push({
			kind: "trimLog",
			startIndex
		});
	}
	#receive(message) {
		const core = this.#core;
		const reason = this.#rejection(message);
		if (reason !== void 0) {
			core.outputs.push({
				kind: "messageRejected",
				reason,
				from: message.from
			});
			return;
		}
		const { body, term, from } = message;
		if (body.kind === "voteRequest") {
			onVoteRequest(core, message, body);
			return;
		}
		const preVoteGrant = body.kind === "voteResponse" && body.preVote && body.granted;
		if (term > core.term && !preVoteGrant) core.becomeFollower(term);
		if (term < core.term) {
			this.#receiveStale(message);
			return;
		}
		if (core.role.kind === "leader") {
			const progress = core.role.progress.get(core.keyOf(from));
			if (progress !== void 0) {
				progress.contactMs = core.nowMs;
				progress.replica = from;
			}
		}
		this.#receiveCurrent(message);
	}
	#rejection(message) {
		const core = this.#core;
		const { clusterId, protocolVersion, to } = message;
		const { min, max } = RAFT_PROTOCOL_VERSIONS;
		if (protocolVersion < min || protocolVersion > max) return "wrong-version";
		if (clusterId !== core.config.clusterId) return "wrong-cluster";
		if (!core.isAddressedToSelf(to)) return "wrong-directory";
		return isPlausible(core, message) ? void 0 : "impossible";
	}
	#receiveStale({ body, from }) {
		const core = this.#core;
		if (body.kind === "append") rejectAppend(core, from, body);
		else if (body.kind === "snapshotChunk") core.send(from, {
			kind: "snapshotProgress",
			snapshot: body.snapshot,
			positionBytes: 0,
			busy: true
		});
		else if (body.kind === "observe") onObserve(core, from);
		else if (body.kind === "leaderHint") onLeaderHint(core, body.leader);
	}
	#receiveCurrent(message) {
		const core = this.#core;
		const { body, from } = message;
		switch (body.kind) {
			case "voteRequest": return;
			case "voteResponse":
				onVoteResponse(core, message, body);
				return;
			case "append":
				onAppend(core, message, body);
				return;
			case "snapshotChunk":
				onSnapshotChunk(core, message, body);
				return;
			case "timeoutNow":
				onTimeoutNow(core);
				return;
			case "observe":
				onObserve(core, from);
				return;
			case "leaderHint":
				onLeaderHint(core, body.leader);
				return;
			case "appendAccepted":
			case "appendRejected":
			case "snapshotProgress":
				this.#receiveFollower(message);
				return;
			default:
				unreachable(body);
				return;
		}
	}
	#receiveFollower({ body, from }) {
		const core = this.#core;
		const { role } = core;
		const progress = role.kind === "leader" ? role.progress.get(core.keyOf(from)) : void 0;
		if (role.kind !== "leader" || progress === void 0) return;
		if (body.kind === "appendAccepted") {
			onAppendAccepted(core, role, progress, body.matchIndex);
			onConfirmation(core, role, progress, body.confirmRound);
		} else if (body.kind === "appendRejected") onAppendRejected(core, progress, body);
		else if (body.kind === "snapshotProgress") onSnapshotProgress(core, progress, body);
		continueHandover(core, role);
	}
	#announce() {
		const { roleName: role, term, leader } = this.#core;
		const last = this.#announced;
		if (role === last.role && term === last.term && leader?.nodeId === last.leader?.nodeId) return;
		this.#announced = {
			role,
			term,
			leader
		};
		this.#core.outputs.push({
			kind: "leadership",
			role,
			term,
			leader
		});
	}
};
export { AUTO_REPLICA_REBALANCE, AffectedTopics, AgeClock, BALANCE_CONFIGS_OF_LEVEL_8, BROKER_CONFIGS, CLUSTER_RESOURCE, CORDONED_LOG_DIRS, DirectoryRefusedError, EMPTY_IMAGE, FRAME_PAYLOAD_BYTES_MAX, FrameLog, GROUP_CONFIGS, HARD_STATE_INITIAL, LOG_CONFIG_DEFAULT, LOG_DIRECTORY_CONFIG_DEFAULT, LogDirectory, METADATA_VERSION, MIRROR_CONFIGS, MetadataStore, NODE_CONFIGS, NO_PRODUCERS, PartitionLog, RAFT_LIMITS, REASSIGNMENT_RATE, Raft, SKIPPED_RECORDS, SUPPORTED_FEATURES, SnapshotLoader, TOPIC_CONFIGS, Timeline, aclKey, aclProblem, aclText, advanceImage, allPartitions, allowsCompaction, allowsDeploymentFeatures, allowsDirectWrites, allowsSecurityRecords, allowsServerAssignment, allowsShareGroups, allowsTransactions, allowsTuningConfigs, applyBatch, assignmentProblem, balanceConfig, balanceReplicas, brokerDynamicConfig, brokersText, cancelReassignment, canonicalValue, changePartition, checkSetUp, clusterConfig, clusterConfigValue, configDefinition, configProblem, configResourceKey, confirmsLeadership, createsDeadLetterTopics, deadLetterTopicProblem, decidingAcl, decodeBatch, decodeSnapshot, decodeVoters, describeConfigs, describeNodeConfigs, diffImages, directoryForReplica, dumpSegment, effectiveMinIsr, encodeBatch, encodeSnapshot, encodeVoters, firstOf, foundingEntry, groupConfigProblem, hasReplica, hasWriteAcl, imageToBatches, inSyncMinimum, integerValue, isActive, isCordoned, isEligibleMember, isInternalTopic, isLevelTooLow, isPrincipal, isReassigning, isReplicaOffline, isSecret, isSoleCopy, isThrottled, judgeAlterPartition, keptValue, listValue, mayRenewToken, meetsMinimum, mirrorConfigProblem, moveReplicas, namesListeners, originReplicas, ownGroupTimes, partitionContext, partitionOf, partitionProblems, partitionsAfterMinIsrChange, partitionsAfterRemoval, partitionsAtRegistration, partitionsToPreferredLeaders, partitionsWithBroker, partitionsWithoutBroker, partitionsWithoutReplicas, placeReplicas, quotaEntityKey, quotaEntityOf, reassign, replicaName, replicationFactor, sameSnapshot, scramKey, secondsText, segmentName, selectAcls, shareGroupConfig, skippedOffsets, skippedRecordsProblem, skippedRecordsValue, spansZones, supportsFeature, targetReplicas, tokenRecord, topicById, topicByName, topicCollisionKey, topicConfig, topicConfigValue, topicDurability, topicMinInsyncZones, topicMirrorState, topicNameProblem, validationConfigProblem, zoneShortage, zonesIn, zonesOf };
