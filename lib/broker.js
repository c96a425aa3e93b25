import { ANONYMOUS_PRINCIPAL, ByteReader, ByteWriter, ConnectionCount, DiskError, ExpansionError, JobQueue, MalformedBytesError, NO_BUGS, RequestError, RpcError, SCRAM_ITERATIONS_MIN, WrappingNumbers, assert, base64Encode, byteLength, bytesEqual, canonicalIp, concatBytes, counter, errorCodeFromNumber, errorNumber, formatAddress, gauge, getOrCreate, isIpAddress, isRetriable, isUuid, parseAddress, parseIsoTime, peerHost, present, randomFraction, randomInteger, randomUuid, release, scramKeys, streamHandler, topicPartitionKey, unaryHandler, userPrincipal, utf8Decode, utf8Encode, uuidFromBytes, uuidToBytes, yieldToIo } from "./base.js";
import { AffectedTopics, AgeClock, CLUSTER_RESOURCE, DirectoryRefusedError, LOG_DIRECTORY_CONFIG_DEFAULT, LogDirectory, MetadataStore, REASSIGNMENT_RATE, SKIPPED_RECORDS, SUPPORTED_FEATURES, SnapshotLoader, Timeline, aclText, advanceImage, allowsCompaction, allowsDirectWrites, allowsServerAssignment, allowsShareGroups, allowsTransactions, allowsTuningConfigs, applyBatch, brokerDynamicConfig, brokersText, checkSetUp, clusterConfig, configProblem, configResourceKey, createsDeadLetterTopics, deadLetterTopicProblem, decidingAcl, decodeBatch, describeConfigs, describeNodeConfigs, diffImages, firstOf as firstOf$1, hasReplica, hasWriteAcl, inSyncMinimum, isActive, isCordoned, isInternalTopic, isLevelTooLow, isPrincipal, isReassigning, isReplicaOffline, isSecret, isSoleCopy, isThrottled, keptValue, listValue, mayRenewToken, meetsMinimum, ownGroupTimes, partitionOf as partitionOf$2, partitionProblems, quotaEntityKey, replicationFactor, scramKey, secondsText, selectAcls, shareGroupConfig, skippedOffsets, skippedRecordsValue, topicById, topicByName, topicConfig, topicConfigValue, topicMinInsyncZones, topicNameProblem, zoneShortage, zonesIn } from "./replicas.js";
import { Accepted, AddPartitionsToTransactionResponse, AllocateProducerIdsRequest, AlterClientQuotasRequest, AlterConfigsRequest, AlterConfigsResponse, AlterPartitionRequest, ApiService, ApiTable, BatchBuilder, BrokerInfo, ClusterProblem, CommitOffsetsResponse, CommitTransactionOffsetsResponse, CommittedOffset, ConfigChange, ConfigEntry, ConsumerGroupHeartbeatResponse, ControllerService, CoordinationService, CreatePartitionsResponse, CreateTopicsRequest, CreateTopicsResponse, CurrentLeader, DECOMPRESSED_BYTES_MAX, DEFAULT_LEVELS, DelegationTokenRecord, DeleteOffsetsResponse, DeleteRecordsResult, DeleteTopicsResponse, DescribeGroupResponse, DescribeTransactionResponse, DescribedResource, Diverging, EndTransactionResponse, EventCopies, FetchOffsetsResponse, FetchPush, FollowMetadataRequest, FollowerMessage, FrameSplitter, GroupMember, GrowTopic, HeartbeatRequest, Hello, InitProducerIdResponse, JoinGroupResponse, LagService, LeaveGroupResponse, ListGroupsResponse, ListOffsetsResult, ListShareStatesResponse, ListTransactionsResponse, LogDirInfo, MetadataResponse, MirrorApiService, MirroredResult, NewTopic, OpenShareStateResponse, PartitionInfo, ProduceItem, ProduceResult, Push, RESET_PRODUCER_ID, RecordCursor, RegisterBrokerRecord, RegisterBrokerRequest, Rejected, ReplicaReport, ReplicationService, ReportReplicasRequest, SCRAM_HASHES, ShareApiService, ShareCoordinationService, SharePush, StartAt, Subscribe, SyncGroupResponse, TimelineService, TopicInfo, ZERO_UUID, aclFilterFromKafka, aclFromKafka, aclOperationCodec, aclToKafka, addOffsetsToTxn, addPartitionsToTxn, addRaftVoter, alterClientQuotas, alterConfigs as alterConfigs$1, alterPartitionReassignments, alterReplicaLogDirs, alterShareGroupOffsets, alterUserScramCredentials, apiVersions, assignCreateTime, atOnce, batchBytesAt, batchCodecAt, batchEndOffset, batchMagicAt, codecOf, compress, compressionCodec, consumerGroupDescribe, consumerGroupHeartbeat, createAcls, createDelegationToken, createPartitions, createTopics, decodeAuthorization, decodeConsumerAssignment, decodeConsumerSubscription, decodeMarker, decodeOAuthBearer, decodePlain, decodeRequest, decodeScramClientFirst, decompress, decompressAtOnce, decompressedRecords, deleteAcls, deleteGroups, deleteRecords as deleteRecords$1, deleteShareGroupOffsets, deleteTopics, describeAcls, describeClientQuotas as describeClientQuotas$1, describeCluster, describeConfigs as describeConfigs$1, describeDelegationToken, describeGroups, describeLogDirs, describeProducers as describeProducers$1, describeQuorum, describeShareGroupOffsets, describeTopicPartitions, describeTransactions, describeUserScramCredentials, electLeaders, encodeApiVersionsFallback, encodeBareFrame, encodeConsumerAssignment, encodeConsumerSubscription, encodeResponse, encodeScramServerFirst, endTxn, expireDelegationToken, fetch, findCoordinator, heartbeat, inSteps, incrementalAlterConfigs, initProducerId, isAppendTime, isControl, isTransactional, joinGroup, leaveGroup, listConfigResources, listGroups, listOffsets, listPartitionReassignments, listTransactions, metadata, offsetCommit, offsetDelete, offsetFetch, offsetForLeaderEpoch, openRequest, parseBatchHeader, partForKafka, produce as produce$1, producedBatches, producerResetBatch, readBatchRecords, readRecords, recordBatches, recordCountMax, regularRecords, removeRaftVoter, renewDelegationToken, saslAuthenticate, saslHandshake, sequenceAfter, shareAcknowledge, shareFetch, shareGroupDescribe, shareGroupHeartbeat, splitBatches, storedValue, syncGroup, txnOffsetCommit, unregisterBroker, updateFeatures, validateBatches, verifyScram, walkRecords, withAppendTime, withRecords, writeTxnMarkers } from "./core.js";
import { RE2JS, RE2JSException } from "re2js";
// packages/cluster/broker/src/audit/audit-log.ts
const DENIED_PER_SECOND_MAX = 100;
const DENIED_PER_PRINCIPAL_MAX = 20;
const TEXT_LENGTH_MAX = 1200;
var AuditLog = class {
	#clock;
	#logger;
	#counts = {
		succeeded: 0,
		denied: 0,
		failed: 0
	};
	#dropped = 0;
	#second = newSecond(Number.NEGATIVE_INFINITY);
	constructor(clock, logger) {
		this.#clock = clock;
		this.#logger = logger;
	}
	record({ principal, peer, action, resource, outcome, reason }) {
		this.#counts[outcome]++;
		if (outcome === "denied" && !this.#takeRoom(principal)) return;
		this.#logger.info("audit", {
			principal: cut(principal),
			peer,
			action,
			...resource !== void 0 && { resource: cut(resource) },
			outcome,
			...reason !== void 0 && { reason: cut(reason) }
		});
	}
	sweep() {
		const nowMs = this.#clock.nowMs();
		const { startMs, dropped } = this.#second;
		if (nowMs - startMs < 1e3) return;
		if (dropped > 0) this.#logger.warn("audit events dropped", { dropped });
		this.#second = newSecond(nowMs);
	}
	*samples() {
		for (const [outcome, count] of Object.entries(this.#counts)) yield counter("moldau_audit_events_total", "Events of the audit log, dropped ones included", count, { outcome });
		yield counter("moldau_audit_events_dropped_total", "Refusals above the rate of the audit log", this.#dropped);
	}
	#takeRoom(principal) {
		this.sweep();
		const second = this.#second;
		const own = second.byPrincipal.get(principal) ?? 0;
		if (second.written >= DENIED_PER_SECOND_MAX || own >= DENIED_PER_PRINCIPAL_MAX) {
			second.dropped++;
			this.#dropped++;
			return false;
		}
		second.written++;
		second.byPrincipal.set(principal, own + 1);
		return true;
	}
};
function newSecond(startMs) {
	return {
		startMs,
		written: 0,
		dropped: 0,
		byPrincipal: /* @__PURE__ */ new Map()
	};
}
function cut(text) {
	return text.length <= TEXT_LENGTH_MAX ? text : `${text.slice(0, TEXT_LENGTH_MAX)}…`;
}
// packages/cluster/broker/src/authentication/authentication-settings.ts
const AUTHENTICATION_SETTINGS_DEFAULT = {
	messageBytesMax: 65536,
	timeoutMs: 1e4,
	pendingMax: 512,
	pendingPerAddressMax: 128,
	hashesMax: 2,
	refusalMs: 100,
	lockoutMs: 1e3,
	tokenSecret: void 0,
	tokenPeriodMs: 864e5,
	tokenLifetimeMsMax: 6048e5
};
// packages/cluster/broker/src/authentication/decoy-credentials.ts
const BASE_36 = utf8Encode("0123456789abcdefghijklmnopqrstuvwxyz");
const BLOCK_BYTES = 64;
const SHAPE_DEFAULT = {
	iterations: SCRAM_ITERATIONS_MIN,
	saltBytes: 32,
	isText: false
};
var DecoyCredentials = class {
	#crypto;
	#source;
	#shapes = {};
	constructor(crypto) {
		this.#crypto = crypto;
	}
	of({ clusterId, credentials }, user, mechanism) {
		if (credentials !== this.#source) this.#shapes = {};
		this.#source = credentials;
		this.#shapes[mechanism] ??= shapesOf(credentials, mechanism);
		const shapes = this.#shapes[mechanism];
		const derive = (purpose) => this.#crypto.hmac("sha-512", utf8Encode(clusterId), utf8Encode(`${purpose} ${user}`));
		const [choice = 0] = derive("shape");
		const { iterations, saltBytes, isText } = shapes[choice % shapes.length] ?? SHAPE_DEFAULT;
		const blocks = Array.from({ length: Math.ceil(saltBytes / BLOCK_BYTES) }, (_, at) => derive(`${mechanism}/${at}`));
		const bytes = concatBytes(blocks).slice(0, saltBytes);
		return {
			user,
			mechanism,
			iterations,
			salt: isText ? bytes.map((byte) => BASE_36[byte % BASE_36.length] ?? 0) : bytes,
			storedKey: /* @__PURE__ */ new Uint8Array(0),
			serverKey: /* @__PURE__ */ new Uint8Array(0)
		};
	}
};
function shapesOf(credentials, of) {
	const shapes = /* @__PURE__ */ new Map();
	for (const { mechanism, iterations, salt } of credentials.values()) {
		if (mechanism !== of) continue;
		const shape = {
			iterations,
			saltBytes: salt.length,
			isText: salt.every((byte) => BASE_36.includes(byte))
		};
		shapes.set(JSON.stringify(shape), shape);
	}
	return [...shapes].sort(([left], [right]) => left < right ? -1 : 1).map(([, shape]) => shape);
}
// packages/cluster/broker/src/authentication/credentials.ts
const WRONG = {
	kind: "refused",
	reason: "the user name or the password is wrong"
};
var Credentials = class {
	#ports;
	#image;
	#secret;
	#decoys;
	constructor(ports, image, secret) {
		this.#ports = ports;
		this.#image = image;
		this.#secret = secret;
		this.#decoys = new DecoyCredentials(ports.crypto);
	}
	async checkPassword({ user, password }) {
		const { crypto } = this.#ports;
		for (const hash of ["sha-256", "sha-512"]) {
			const credential = this.#credential(user, hash);
			const salted = await crypto.pbkdf2(hash, {
				...credential,
				password: utf8Encode(password)
			});
			if (crypto.equal(scramKeys(crypto, hash, salted).storedKey, credential.storedKey)) return this.#acceptUser(credential);
		}
		return WRONG;
	}
	async checkPasswordOrToken({ user, password }) {
		const ofToken = this.#tokenPassword(user);
		if (ofToken !== void 0 && this.#ports.crypto.equal(ofToken, utf8Encode(password))) return this.#acceptToken(user);
		return await this.checkPassword({
			user,
			password
		});
	}
	userChallenge(user, hash) {
		const credential = this.#credential(user, hash);
		return {
			salt: credential.salt,
			iterations: credential.iterations,
			check: async (opening, clientFinal) => {
				const reply = verifyScram(this.#ports.crypto, opening, credential, clientFinal);
				return reply === void 0 ? WRONG : {
					...this.#acceptUser(credential),
					reply
				};
			}
		};
	}
	tokenChallenge(tokenId, hash) {
		const { crypto } = this.#ports;
		const salting = {
			salt: utf8Encode(tokenId),
			iterations: SCRAM_ITERATIONS_MIN
		};
		return {
			...salting,
			check: async (opening, clientFinal) => {
				const password = this.#tokenPassword(tokenId);
				if (password === void 0) return WRONG;
				const keys = scramKeys(crypto, hash, await crypto.pbkdf2(hash, {
					...salting,
					password
				}));
				const reply = verifyScram(crypto, opening, keys, clientFinal);
				return reply === void 0 ? WRONG : {
					...this.#acceptToken(tokenId),
					reply
				};
			}
		};
	}
	#credential(user, mechanism) {
		const decoy = this.#decoys.of(this.#image(), user, mechanism);
		return this.#image().credentials.get(scramKey(decoy)) ?? decoy;
	}
	#tokenPassword(tokenId) {
		return this.#secret && utf8Encode(base64Encode(this.#secret.hmac(tokenId)));
	}
	#acceptUser(credential) {
		const identity = {
			principal: userPrincipal(credential.user),
			isToken: false,
			expiryTimestampMs: Number.POSITIVE_INFINITY,
			isCurrent: () => {
				const stored = this.#image().credentials.get(scramKey(credential));
				return stored !== void 0 && this.#ports.crypto.equal(stored.storedKey, credential.storedKey);
			}
		};
		return identity.isCurrent() ? {
			kind: "accepted",
			identity
		} : WRONG;
	}
	#acceptToken(tokenId) {
		const token = this.#image().tokens.get(tokenId);
		if (token === void 0 || token.expiryTimestampMs <= this.#ports.clock.wallMs()) return WRONG;
		const { owner: principal, expiryTimestampMs } = token;
		const isCurrent = () => this.#image().tokens.get(tokenId) === token;
		return {
			kind: "accepted",
			identity: {
				principal,
				isToken: true,
				expiryTimestampMs,
				isCurrent
			}
		};
	}
};
// packages/cluster/broker/src/backoff.ts
var Backoff = class {
	#random;
	#msMin;
	#msMax;
	#nextMs;
	constructor(random, bounds) {
		this.#random = random;
		this.#msMin = bounds.msMin;
		this.#msMax = bounds.msMax;
		this.#nextMs = bounds.msMin;
	}
	next() {
		const ms = this.#nextMs;
		this.#nextMs = Math.min(ms * 2, this.#msMax);
		return ms * (1 - randomFraction(this.#random) / 2);
	}
	reset() {
		this.#nextMs = this.#msMin;
	}
};
function pause(timers, ms) {
	return new Promise((resolve) => timers.after(ms, resolve));
}
// packages/cluster/broker/src/quotas/idle-table.ts
var IdleTable = class {
	#bounds;
	#entries = /* @__PURE__ */ new Map();
	constructor(bounds) {
		this.#bounds = bounds;
	}
	use(key, nowMs, create) {
		const known = this.#entries.get(key);
		if (known !== void 0) {
			known.usedMs = nowMs;
			this.#entries.delete(key);
			this.#entries.set(key, known);
			return known.value;
		}
		const value = create();
		this.#entries.set(key, {
			value,
			usedMs: nowMs
		});
		this.#forget(nowMs);
		return value;
	}
	peek(key) {
		return this.#entries.get(key)?.value;
	}
	*values(nowMs) {
		this.#forget(nowMs);
		for (const { value } of this.#entries.values()) yield value;
	}
	#forget(nowMs) {
		for (const [key, { usedMs }] of this.#entries) {
			if (this.#entries.size <= this.#bounds.sizeMax && nowMs - usedMs < this.#bounds.idleMs) return;
			this.#entries.delete(key);
		}
	}
};
// packages/cluster/broker/src/authentication/lockout.ts
const LOCKOUT_WAIT_MS_MAX = 5e3;
const FAILURES_FREE = 5;
const ADDRESS_SHARE = .1;
const DEBTS_MAX = 2e4;
var Lockout = class {
	#lockoutMs;
	#debts;
	constructor(lockoutMs) {
		this.#lockoutMs = lockoutMs;
		this.#debts = new IdleTable({
			idleMs: 6 * lockoutMs + LOCKOUT_WAIT_MS_MAX,
			sizeMax: DEBTS_MAX
		});
	}
	waitMs(guesser, nowMs) {
		const paidAtMs = Math.max(...accounts(guesser).map(({ key }) => this.#debts.peek(key)?.paidAtMs ?? nowMs));
		return Math.max(0, paidAtMs - nowMs - FAILURES_FREE * this.#lockoutMs);
	}
	failed(guesser, nowMs) {
		for (const { key, share } of accounts(guesser)) {
			const debt = this.#debts.use(key, nowMs, () => ({ paidAtMs: nowMs }));
			debt.paidAtMs = Math.max(debt.paidAtMs, nowMs) + share * this.#lockoutMs;
		}
	}
};
function accounts({ host, name }) {
	const address = host.split(":", 4).join(":");
	const ofAddress = {
		key: address,
		share: ADDRESS_SHARE
	};
	return name === void 0 ? [ofAddress] : [ofAddress, {
		key: `${address} ${name}`,
		share: 1
	}];
}
// packages/cluster/broker/src/authentication/login-gate.ts
const NAME_LENGTH_MAX$1 = 255;
const LOCKED = {
	kind: "postponed",
	reason: "too many logins from this address have failed"
};
var LoginGate = class {
	#ports;
	#context;
	#lockout;
	#hashing;
	#pending;
	#counts = {
		accepted: 0,
		refused: 0,
		postponed: 0,
		delayed: 0
	};
	constructor(ports, context) {
		const { lockoutMs, hashesMax, pendingMax, pendingPerAddressMax } = context.settings;
		this.#ports = ports;
		this.#context = context;
		this.#lockout = new Lockout(lockoutMs);
		this.#hashing = new JobQueue(hashesMax);
		this.#pending = new ConnectionCount({
			connectionsMax: pendingMax,
			connectionsPerAddressMax: pendingPerAddressMax
		});
	}
	async pass(attempt) {
		const host = peerHost(attempt.peer);
		if (!this.#context.isCurrent()) return this.#postpone("the broker is loading the metadata");
		if (!this.#pending.enter(host)) return this.#postpone("too many logins are being checked");
		try {
			return await this.#judge(attempt, host);
		} finally {
			this.#pending.leave(host);
		}
	}
	refuse(peer, reason, claimed) {
		this.#counts.refused++;
		const who = {
			principal: ANONYMOUS_PRINCIPAL,
			peer,
			resource: claimed
		};
		this.#context.audit.record({
			...who,
			action: "login",
			outcome: "denied",
			reason
		});
		return {
			kind: "refused",
			reason
		};
	}
	*samples() {
		const { accepted, refused, postponed, delayed } = this.#counts;
		const server = "kafka_server_socket_server";
		yield counter(`${server}_successful_authentication_total`, "Logins with a right password or token", accepted);
		yield counter(`${server}_failed_authentication_total`, "Refused logins", refused);
		yield counter("moldau_logins_delayed_total", "Logins whose answer waited because of the lockout", delayed);
		yield counter("moldau_logins_postponed_total", "Logins that must be tried again: lockout, overload, or missing metadata or OAuth keys", postponed);
	}
	async #judge({ peer, user, isHashed, check }, host) {
		const { clock, timers } = this.#ports;
		const startMs = clock.nowMs();
		const name = user?.slice(0, NAME_LENGTH_MAX$1);
		const guesser = {
			host,
			name
		};
		const checkUnlessLocked = async () => this.#lockout.waitMs(guesser, clock.nowMs()) > 5e3 ? LOCKED : await check().catch(malformed);
		const outcome = await (isHashed ? this.#hashing.run(checkUnlessLocked) : checkUnlessLocked());
		const nowMs = clock.nowMs();
		let waitMs = this.#lockout.waitMs(guesser, nowMs);
		if (waitMs > 5e3) return this.#postpone(LOCKED.reason);
		if (outcome.kind === "postponed") return this.#postpone(outcome.reason);
		if (waitMs > 0) this.#counts.delayed++;
		if (outcome.kind === "accepted") this.#counts.accepted++;
		else {
			this.#lockout.failed(guesser, nowMs);
			this.refuse(peer, outcome.reason, name && `user ${name}`);
			waitMs = Math.max(waitMs, startMs + this.#context.settings.refusalMs - nowMs);
		}
		if (waitMs > 0) await pause(timers, waitMs);
		return outcome;
	}
	#postpone(reason) {
		this.#counts.postponed++;
		return {
			kind: "postponed",
			reason
		};
	}
};
function malformed(error) {
	if (!(error instanceof MalformedBytesError)) throw error;
	return {
		kind: "refused",
		reason: error.message
	};
}
// packages/cluster/broker/src/authentication/token-secret.ts
var TokenSecret = class {
	#crypto;
	#key;
	#hmacs = /* @__PURE__ */ new WeakMap();
	constructor(crypto, key) {
		this.#crypto = crypto;
		this.#key = utf8Encode(key);
	}
	hmac(tokenId) {
		return this.#crypto.hmac("sha-512", this.#key, utf8Encode(tokenId));
	}
	find(tokens, hmac) {
		for (const token of tokens) {
			const own = this.#hmacs.get(token) ?? this.hmac(token.tokenId);
			this.#hmacs.set(token, own);
			if (this.#crypto.equal(own, hmac)) return token;
		}
	}
};
// packages/cluster/broker/src/authentication/authentication.ts
function createAuthentication(ports, given, broker) {
	const settings = {
		...AUTHENTICATION_SETTINGS_DEFAULT,
		...given
	};
	const tokenSecret = settings.tokenSecret === void 0 ? void 0 : new TokenSecret(ports.crypto, settings.tokenSecret);
	return {
		ports,
		settings,
		gate: new LoginGate(ports, {
			...broker,
			settings
		}),
		credentials: new Credentials(ports, broker.image, tokenSecret),
		tokenSecret
	};
}
// packages/cluster/broker/src/authorization/permissions.ts
const PERMISSIONS = {
	produce: {
		operation: "write",
		on: "topic"
	},
	consume: {
		operation: "read",
		on: "topic"
	},
	describeTopic: {
		operation: "describe",
		on: "topic"
	},
	listOffsets: {
		operation: "describe",
		on: "topic"
	},
	findEpochEnd: {
		operation: "describe",
		on: "topic",
		orOnCluster: "cluster-action"
	},
	describeProducers: {
		operation: "read",
		on: "topic"
	},
	deleteRecords: {
		operation: "delete",
		on: "topic"
	},
	createTopic: {
		operation: "create",
		on: "topic",
		orOnCluster: "create"
	},
	deleteTopic: {
		operation: "delete",
		on: "topic",
		orOnCluster: "delete"
	},
	createPartitions: {
		operation: "alter",
		on: "topic"
	},
	describeTopicConfigs: {
		operation: "describe-configs",
		on: "topic"
	},
	alterTopicConfigs: {
		operation: "alter-configs",
		on: "topic"
	},
	describeTopicOffsets: {
		operation: "describe",
		on: "topic"
	},
	alterTopicOffsets: {
		operation: "read",
		on: "topic"
	},
	joinGroup: {
		operation: "read",
		on: "group"
	},
	describeGroup: {
		operation: "describe",
		on: "group"
	},
	listGroup: {
		operation: "describe",
		on: "group",
		orOnCluster: "describe"
	},
	deleteGroup: {
		operation: "delete",
		on: "group"
	},
	describeGroupOffsets: {
		operation: "describe",
		on: "group"
	},
	alterGroupOffsets: {
		operation: "read",
		on: "group"
	},
	deleteGroupOffsets: {
		operation: "delete",
		on: "group"
	},
	describeGroupConfigs: {
		operation: "describe-configs",
		on: "group"
	},
	alterGroupConfigs: {
		operation: "alter-configs",
		on: "group"
	},
	writeTransaction: {
		operation: "write",
		on: "transactional-id"
	},
	describeTransaction: {
		operation: "describe",
		on: "transactional-id"
	},
	initProducerId: {
		operation: "idempotent-write",
		on: "cluster"
	},
	writeMarkers: {
		operation: "alter",
		on: "cluster",
		orOnCluster: "cluster-action"
	},
	writeMirrored: {
		operation: "alter",
		on: "cluster"
	},
	verifyTransactions: {
		operation: "cluster-action",
		on: "cluster"
	},
	describeCluster: {
		operation: "describe",
		on: "cluster"
	},
	describeClusterConfigs: {
		operation: "describe-configs",
		on: "cluster"
	},
	alterClusterConfigs: {
		operation: "alter-configs",
		on: "cluster"
	},
	describeQuotas: {
		operation: "describe-configs",
		on: "cluster"
	},
	alterQuotas: {
		operation: "alter-configs",
		on: "cluster"
	},
	describeUsers: {
		operation: "describe",
		on: "cluster"
	},
	alterUsers: {
		operation: "alter",
		on: "cluster"
	},
	describeAcls: {
		operation: "describe",
		on: "cluster"
	},
	createAcls: {
		operation: "alter",
		on: "cluster"
	},
	deleteAcls: {
		operation: "alter",
		on: "cluster"
	},
	describeLogDirs: {
		operation: "describe",
		on: "cluster"
	},
	alterReplicaLogDirs: {
		operation: "alter",
		on: "cluster"
	},
	replaceLogDir: {
		operation: "alter",
		on: "cluster"
	},
	listReassignments: {
		operation: "describe",
		on: "cluster"
	},
	reassignPartitions: {
		operation: "alter",
		on: "cluster"
	},
	electLeaders: {
		operation: "alter",
		on: "cluster"
	},
	updateFeatures: {
		operation: "alter",
		on: "cluster"
	},
	unregisterBroker: {
		operation: "alter",
		on: "cluster"
	},
	reserveStop: {
		operation: "alter",
		on: "cluster"
	},
	describeQuorum: {
		operation: "describe",
		on: "cluster"
	},
	addVoter: {
		operation: "alter",
		on: "cluster"
	},
	removeVoter: {
		operation: "alter",
		on: "cluster"
	},
	createTokens: {
		operation: "create-tokens",
		on: "user"
	},
	describeTokens: {
		operation: "describe-tokens",
		on: "user"
	},
	describeToken: {
		operation: "describe",
		on: "delegation-token"
	}
};
const DENIAL_CODES = {
	topic: "TOPIC_AUTHORIZATION_FAILED",
	group: "GROUP_AUTHORIZATION_FAILED",
	cluster: "CLUSTER_AUTHORIZATION_FAILED",
	"transactional-id": "TRANSACTIONAL_ID_AUTHORIZATION_FAILED",
	"delegation-token": "DELEGATION_TOKEN_AUTHORIZATION_FAILED",
	user: "DELEGATION_TOKEN_AUTHORIZATION_FAILED"
};
// packages/cluster/broker/src/authorization/access.ts
const NOT_CURRENT = {
	code: "NOT_LEADER_OR_FOLLOWER",
	message: "this broker does not have the current ACLs yet; try again, or use another broker"
};
const SHOWN_LENGTH_MAX = 100;
const UNKNOWN_ID = {
	code: "UNKNOWN_TOPIC_ID",
	message: "this broker does not know this topic (yet)"
};
function enforce(denial) {
	if (denial !== void 0) throw new RequestError(denial.code, denial.message);
}
var Access = class {
	isRestricted;
	#context;
	#principal;
	#peer;
	#subject;
	constructor(context, { principal, peer }, isRestricted) {
		this.#context = context;
		this.#principal = principal;
		this.#peer = peer;
		this.isRestricted = isRestricted;
	}
	get hasAuthorizer() {
		return this.#context.isEnabled;
	}
	get subject() {
		this.#subject ??= subjectOf({
			principal: this.#principal,
			peer: this.#peer
		});
		return this.#subject;
	}
	allows(action, name) {
		return !this.isRestricted || this.has(PERMISSIONS[action], name);
	}
	has(permission, name) {
		if (!this.isRestricted) return true;
		return this.#context.metadataState() !== "behind" && this.#context.policy.grants(this.subject, permission, name);
	}
	refusal(action, name) {
		return this.allows(action, name) ? void 0 : this.#deny(action, name, { showsName: true });
	}
	clusterRefusal(action) {
		return this.allows(action, "kafka-cluster") ? void 0 : this.#deny(action, CLUSTER_RESOURCE, { showsName: false });
	}
	topicIdRefusal(action, topicId) {
		if (!this.isRestricted) return void 0;
		const name = topicById(this.#context.image(), topicId)?.name;
		if (name === void 0) return this.#context.metadataState() === "behind" ? NOT_CURRENT : UNKNOWN_ID;
		if (this.allows(action, name)) return void 0;
		return this.#deny(action, name, { showsName: this.allows("describeTopic", name) });
	}
	producerIdRefusal() {
		if (!this.isRestricted || this.#context.policy.grantsSomeWrite(this.subject)) return void 0;
		const denial = this.clusterRefusal("initProducerId");
		return denial && {
			...denial,
			message: `${this.#principal} may not write to any topic; ask an administrator for an ACL`
		};
	}
	unconfirmedRefusal() {
		if (!this.isRestricted || this.#context.metadataState() === "current") return void 0;
		return {
			code: "NOT_CONTROLLER",
			message: "no active controller has confirmed the ACLs of this broker; try again"
		};
	}
	changed(action, resource, error) {
		const outcome = error === void 0 ? "succeeded" : "failed";
		this.#context.audit.record({
			principal: this.#principal,
			peer: this.#peer,
			action,
			resource,
			outcome,
			reason: error
		});
	}
	#deny(action, name, { showsName }) {
		if (this.#context.metadataState() === "behind") return NOT_CURRENT;
		const principal = this.#principal;
		const { operation, on } = PERMISSIONS[action];
		const resource = `${on} ${name}`;
		const reason = `lacks the permission ${operation}`;
		this.#context.audit.record({
			principal,
			peer: this.#peer,
			action,
			resource,
			outcome: "denied",
			reason
		});
		const message = `${principal} ${reason} on ${showsName ? resource.slice(0, SHOWN_LENGTH_MAX) : `the ${on}`}; ask an administrator for an ACL`;
		return {
			code: DENIAL_CODES[on],
			message
		};
	}
};
function subjectOf({ principal, peer }) {
	const host = peerHost(peer);
	return {
		principal,
		host,
		key: `${host} ${principal}`
	};
}
// packages/cluster/broker/src/authorization/policy.ts
const DECISIONS_MAX = 5e4;
const NAME_LENGTH_MAX = 255;
var Policy = class {
	acls;
	#settings;
	#decisions = /* @__PURE__ */ new Map();
	#count = 0;
	constructor(settings, acls) {
		this.#settings = settings;
		this.acls = acls;
	}
	verdict(question) {
		const settings = this.#settings;
		if (settings === void 0) return {
			allowed: true,
			reason: "no-authorizer",
			acl: void 0
		};
		if (settings.superUsers.has(question.principal)) return {
			allowed: true,
			reason: "super-user",
			acl: void 0
		};
		const found = decidingAcl(this.acls, question);
		if (typeof found !== "string") return {
			allowed: found.permission === "allow",
			reason: "acl",
			acl: found
		};
		return {
			allowed: found === "no-acl-found" && settings.allowsIfNoAclFound,
			reason: found,
			acl: void 0
		};
	}
	grants(subject, permission, name) {
		const known = this.#decisions.get(subject.key)?.get(permission)?.get(name);
		if (known !== void 0) return known;
		const { principal, host } = subject;
		const { operation, on, orOnCluster } = permission;
		const isGranted = this.verdict({
			principal,
			host,
			operation,
			resourceType: on,
			resourceName: name
		}).allowed || orOnCluster !== void 0 && this.verdict({
			principal,
			host,
			operation: orOnCluster,
			resourceType: "cluster",
			resourceName: "kafka-cluster"
		}).allowed;
		if (name.length <= NAME_LENGTH_MAX) this.#roomFor(subject, permission).set(name, isGranted);
		return isGranted;
	}
	grantsSomeWrite({ principal, host }) {
		const all = this.verdict({
			principal,
			host,
			operation: "write",
			resourceType: "topic",
			resourceName: "*"
		});
		return all.allowed || all.acl === void 0 && hasWriteAcl(this.acls, {
			principal,
			host
		});
	}
	#roomFor({ key }, permission) {
		if (++this.#count > DECISIONS_MAX) {
			this.#decisions.clear();
			this.#count = 1;
		}
		const permissions = this.#decisions.get(key) ?? /* @__PURE__ */ new Map();
		const names = permissions.get(permission) ?? /* @__PURE__ */ new Map();
		this.#decisions.set(key, permissions.set(permission, names));
		return names;
	}
};
// packages/cluster/broker/src/authorization/authorizer.ts
var Authorizer = class {
	audit;
	image;
	metadataState;
	#settings;
	#policy;
	constructor(settings, context) {
		this.#settings = settings;
		this.audit = context.audit;
		this.image = context.image;
		this.metadataState = context.metadataState;
	}
	get isEnabled() {
		return this.#settings !== void 0;
	}
	get policy() {
		const { acls } = this.image();
		if (this.#policy?.acls !== acls) this.#policy = new Policy(this.#settings, acls);
		return this.#policy;
	}
	admit(caller) {
		const access = this.admitStream(caller);
		if (access.isRestricted && this.metadataState() === "behind") throw new RequestError("REQUEST_TIMED_OUT", NOT_CURRENT.message);
		return access;
	}
	admitStream(caller) {
		const settings = this.#settings;
		const isRestricted = settings !== void 0 && caller.isNode !== true && !settings.superUsers.has(caller.principal);
		return new Access(this, caller, isRestricted);
	}
};
// packages/cluster/broker/src/broker-health.ts
function brokerHealth(of) {
	const { brokerEpoch, fenced, isActive, offlineDirectories } = of;
	const { image, lag, refusal } = of.observer;
	const registered = brokerEpoch !== void 0;
	return [
		{
			name: "registration",
			ok: registered,
			detail: registered ? `broker epoch ${brokerEpoch}` : "looking for the controller"
		},
		{
			name: "unfenced",
			ok: !fenced,
			detail: fenced ? "fenced by the controller" : "unfenced"
		},
		{
			name: "metadata",
			ok: isActive && refusal === void 0,
			detail: refusal ?? `applied up to ${image.offset}, ${lag} behind`
		},
		{
			name: "logs",
			ok: offlineDirectories.length === 0,
			detail: offlineDirectories.length === 0 ? "recovered" : offlineDirectories.map(({ directoryId, path, reason }) => `${path || directoryId}: ${reason}`).join("; ")
		}
	];
}
// packages/cluster/broker/src/service/leadership.ts
const OWN_DISK_WAIT_MS = 5e3;
const NOT_HEARD = "this broker has not heard from the controllers since it started; try again, or use another broker";
function checkCurrent(isCurrent) {
	if (!isCurrent()) throw new RequestError("REQUEST_TIMED_OUT", NOT_HEARD);
}
function unknownTopic$1({ isCurrent }, by) {
	if (!isCurrent()) return {
		code: "LEADER_NOT_AVAILABLE",
		message: NOT_HEARD
	};
	return {
		code: by === "name" ? "UNKNOWN_TOPIC_OR_PARTITION" : "UNKNOWN_TOPIC_ID",
		message: "this broker does not know this topic (yet)"
	};
}
function unknownTopicHere(context, by) {
	const { code, message } = unknownTopic$1(context, by);
	return {
		code: code === "LEADER_NOT_AVAILABLE" ? "NOT_LEADER_OR_FOLLOWER" : code,
		message
	};
}
function isLedHere(partition) {
	return partition?.servesAsLeader() === true;
}
function ledPartition(context, ask) {
	const partition = context.partition(ask.topicId, ask.partition);
	if (isLedHere(partition)) return partition;
	const { code, message } = notLedHere(context, ask);
	throw new RequestError(code, message);
}
function replicationWaitMs({ isr }, timeoutMs) {
	return Math.max(timeoutMs, isr.length === 1 ? OWN_DISK_WAIT_MS : 0);
}
function notLedHere(context, { topicId, partition }) {
	const topic = topicById(context.image(), topicId);
	if (topic === void 0) return unknownTopicHere(context, "id");
	if (topic.partitions[partition] === void 0 && context.isCurrent()) return {
		code: "UNKNOWN_TOPIC_OR_PARTITION",
		message: `topic ${topic.name} has ${topic.partitions.length} partitions; partition ${partition} does not exist`
	};
	return {
		code: "NOT_LEADER_OR_FOLLOWER",
		message: "another broker leads this partition; refresh the metadata"
	};
}
function leaderInstead(context, code, { topicId, partition }) {
	if (code !== "NOT_LEADER_OR_FOLLOWER" && code !== "FENCED_LEADER_EPOCH") return void 0;
	const image = context.image();
	const state = partitionOf$2(image, topicId, partition);
	if (state === void 0) return void 0;
	return CurrentLeader.create({
		leaderId: state.leader,
		leaderEpoch: state.leaderEpoch,
		grpcAddress: image.brokers.get(state.leader)?.grpcAddress ?? ""
	});
}
function epochFault(known, current) {
	if (known < 0 || known === current) return void 0;
	if (known < current) return {
		code: "FENCED_LEADER_EPOCH",
		message: `leader epoch ${known} has ended; the current one is ${current}`
	};
	return {
		code: "UNKNOWN_LEADER_EPOCH",
		message: `this broker leads in epoch ${current} and does not know epoch ${known} yet`
	};
}
const BATCHES_MAX = 16;
async function nextRecordTime(context, position) {
	const partition = context.partition(position.topicId, position.partition);
	let from = position.offset;
	try {
		for (let count = 0; count < BATCHES_MAX; count++) {
			if (!isLedHere(partition) || !partition.leader.reachedEpochStart) return -1;
			from = Math.max(from, partition.log.startOffset);
			if (from >= partition.highWatermark) return -2;
			const found = await inNextBatch(context, partition, from);
			if ("timestampMs" in found) return found.timestampMs;
			from = found.nextOffset;
		}
	} catch (error) {
		if (![
			DiskError,
			RequestError,
			MalformedBytesError
		].some((kind) => error instanceof kind)) throw error;
	}
	return -1;
}
async function inNextBatch(context, { log, highWatermark }, from) {
	const limits = {
		maxBytes: 1,
		end: highWatermark,
		minOneBatch: true
	};
	const read = await context.diskReads.run(async () => await log.read(from, limits));
	try {
		const [batch] = read.parts;
		if (batch === void 0) return { nextOffset: highWatermark };
		const header = parseBatchHeader(batch);
		const timestampMs = isControl(header) ? void 0 : await firstTime(context, batch, header, from);
		if (timestampMs === void 0) return { nextOffset: batchEndOffset(header) };
		return { timestampMs: timestampMs < 0 ? -1 : timestampMs };
	} finally {
		read.release();
	}
}
async function firstTime({ preparation }, batch, header, from) {
	if (header.recordCount === 0) return void 0;
	let found;
	await preparation.walk(batch, header, ({ offsetDelta, timestampMs }) => {
		if (header.baseOffset + offsetDelta >= from) found = isAppendTime(header) ? header.maxTimestamp : timestampMs;
		return found === void 0;
	});
	return found;
}
// packages/cluster/broker/src/lag/lag-metrics.ts
function* lagSamples(groups, { unknown, wallMs }) {
	yield gauge("moldau_consumergroup_lag_unknown_offsets", "Committed offsets whose lag in records or seconds was not found", unknown);
	for (const { groupId: consumergroup, members, topics } of groups) {
		yield gauge("kafka_consumergroup_members", "Members of the group", members, { consumergroup });
		for (const [topic, positions] of topics) yield* topicSamples$1(positions, {
			consumergroup,
			topic
		}, wallMs);
	}
}
function* partitionLagSamples(groups, wallMs) {
	for (const { groupId: consumergroup, topics } of groups) for (const [topic, positions] of topics) for (const position of positions) {
		const labels = {
			consumergroup,
			topic,
			partition: String(position.partition)
		};
		const { offset, lag } = position;
		const seconds = ageSeconds(position, wallMs);
		yield gauge("kafka_consumergroup_current_offset", "Committed offset", offset, labels);
		if (lag !== void 0) yield gauge("kafka_consumergroup_lag", "Offsets from the committed one to the high watermark", lag, labels);
		if (seconds !== void 0) yield gauge("moldau_consumergroup_lag_seconds", "Age of the oldest unconsumed record", seconds, labels);
	}
}
function* topicSamples$1(positions, labels, wallMs) {
	let offsets = 0;
	let lag = 0;
	let secondsMax;
	for (const position of positions) {
		offsets += position.offset;
		lag = lag === void 0 || position.lag === void 0 ? void 0 : lag + position.lag;
		const seconds = ageSeconds(position, wallMs);
		if (seconds !== void 0) secondsMax = Math.max(secondsMax ?? 0, seconds);
	}
	yield gauge("kafka_consumergroup_current_offset_sum", "Sum of the committed offsets", offsets, labels);
	if (lag !== void 0) yield gauge("kafka_consumergroup_lag_sum", "Sum of the lag of all partitions", lag, labels);
	if (secondsMax === void 0) return;
	yield gauge("moldau_consumergroup_lag_max_seconds", "Highest lag in seconds of the partitions for which it is known", secondsMax, labels);
}
function ageSeconds({ timestampMs }, wallMs) {
	if (timestampMs === -1) return void 0;
	return timestampMs === -2 ? 0 : Math.max(0, Math.round(wallMs - timestampMs)) / 1e3;
}
// packages/cluster/broker/src/partition-metrics.ts
function* partitionSamples(partitions) {
	for (const partition of partitions) {
		if (!isLedHere(partition)) continue;
		const { leader, log, state } = partition;
		const labels = {
			topic: partition.topic,
			partition: String(partition.partition)
		};
		const isAtMinIsr = isAtMinimum(partition);
		const isUnderReplicated = leader.isr.length < replicationFactor(state);
		const cluster = "kafka_cluster_partition";
		const samples = [
			gauge(`${cluster}_underminisr`, "1 if the partition cannot take acks=all", Number(!leader.hasMinIsr), labels),
			gauge(`${cluster}_atminisr`, "1 if the ISR has exactly its minimum size", Number(isAtMinIsr), labels),
			gauge(`${cluster}_underreplicated`, "1 if a replica is outside the ISR", Number(isUnderReplicated), labels),
			gauge("kafka_topic_partition_oldest_offset", "Log start offset", log.startOffset, labels)
		];
		if (leader.reachedEpochStart) samples.push(gauge("kafka_topic_partition_current_offset", "High watermark", leader.highWatermark, labels));
		yield* samples;
	}
}
function isAtMinimum({ isr, state, minimum }) {
	const without = (lost) => isr.filter((id) => id !== lost);
	return meetsMinimum(isr, state, minimum) && isr.some((id) => !meetsMinimum(without(id), state, minimum));
}
// packages/cluster/broker/src/broker-metrics.ts
function* brokerSamples(of) {
	const { replicas, counters } = of;
	const led = [...replicas.led()];
	const manager = "kafka_server_replicamanager";
	const partitions = [...replicas.partitions()];
	yield gauge(`${manager}_partitioncount`, "Replicas on this broker", partitions.length);
	yield gauge(`${manager}_leadercount`, "Partitions that this broker leads", led.length);
	yield gauge(`${manager}_underreplicatedpartitions`, "Led partitions with a replica outside the ISR", count(led, (each) => isrSize(each) < replicationFactor(each.state)));
	yield gauge(`${manager}_underminisrpartitioncount`, "Led partitions that cannot take acks=all", count(led, (each) => each.leader?.hasMinIsr === false));
	yield gauge(`${manager}_atminisrpartitioncount`, "Led partitions that could not take acks=all with one replica fewer", count(led, isAtMinimum));
	yield gauge(`${manager}_reassigningpartitions`, "Led partitions with a reassignment in progress", count(led, (each) => isReassigning(each.state)));
	yield counter(`${manager}_isrshrinks_total`, "ISR changes that removed a replica", counters.isrShrinks);
	yield counter(`${manager}_isrexpands_total`, "ISR changes that added a replica", counters.isrExpands);
	yield counter(`${manager}_failedisrupdates_total`, "ISR changes that the controller refused", counters.failedIsrUpdates);
	yield gauge("kafka_log_logmanager_offlinelogdirectorycount", "Data directories that cannot be used", of.directories.offline.length);
	yield gauge("kafka_server_replicafetchermanager_maxlag", "Most records by which a follower here is behind the last high watermark that its leader sent", of.followerLagMax, { clientId: "Replica" });
	const topicMetrics = "kafka_server_brokertopicmetrics";
	yield counter(`${topicMetrics}_replicationbytesin_total`, "Bytes fetched from leaders", counters.replicationBytesIn);
	yield counter(`${topicMetrics}_replicationbytesout_total`, "Bytes pushed to followers", counters.replicationBytesOut);
	yield* of.quotas.samples();
	yield* of.logins.samples();
	yield* of.clientQuotas.samples();
	for (const [topic, each] of replicas.topicCounters()) yield* topicSamples(topicMetrics, topic, each);
	yield counter("moldau_broker_truncations_total", "Logs truncated to match their leader", counters.truncations);
	yield counter("moldau_broker_truncations_below_high_watermark_total", "Truncations that removed committed records; only an unclean election causes them", counters.truncatedBelowHighWatermark);
	yield gauge("moldau_broker_produce_in_flight_bytes", "Produced bytes that are not acknowledged yet", of.inFlightBytes);
	yield gauge("moldau_broker_disk_reads", "Running disk reads for consumers and catching-up replicas", of.diskReads);
	yield gauge("moldau_broker_waiting_replicas", "Follower replicas without an active subscription", of.waitingReplicas);
	yield gauge("moldau_broker_metadata_lag", "Committed metadata entries that are not applied yet", of.metadataLag);
	for (const partition of partitions) {
		const labels = {
			topic: partition.topic,
			partition: String(partition.partition)
		};
		yield gauge("kafka_log_log_size", "Bytes of batches in the log", partition.log.sizeBytes, labels);
	}
	for (const directory of of.directories.opened) yield* directory.samples();
	yield* of.kafka.samples(of.nowMs);
	yield* counters.grpcProduceDurations.samples({
		protocol: "grpc",
		request: "Produce"
	});
	yield* of.groups.samples();
	yield* of.transactions.samples();
	yield gauge("moldau_broker_coordinators_out_of_service", "Partitions whose coordinator cannot apply its stored records", of.outages);
	yield* of.share.samples();
	yield* of.validation.samples();
	yield* of.audit.samples();
}
function* brokerDetails(lag, led) {
	yield* lagSamples(lag.groups, lag);
	yield* partitionSamples(led);
	yield* partitionLagSamples(lag.groups, lag.wallMs);
}
function* topicSamples(prefix, topic, counters) {
	const labels = { topic };
	yield counter(`${prefix}_bytesin_total`, "Bytes of batches from producers", counters.bytesIn, labels);
	yield counter(`${prefix}_bytesout_total`, "Bytes of batches to consumers", counters.bytesOut, labels);
	yield counter(`${prefix}_messagesin_total`, "Records appended", counters.messagesIn, labels);
	yield counter(`${prefix}_producemessageconversions_total`, "Records in batches that the broker recompressed", counters.messageConversions, labels);
	yield counter(`${prefix}_totalproducerequests_total`, "Batches received from producers", counters.produceRequests, labels);
	yield counter(`${prefix}_totalfetchrequests_total`, "Subscriptions of consumers", counters.fetchRequests, labels);
	yield counter(`${prefix}_failedproducerequests_total`, "Batches refused", counters.failedProduceRequests, labels);
	yield counter(`${prefix}_failedfetchrequests_total`, "Subscriptions refused", counters.failedFetchRequests, labels);
}
function isrSize(partition) {
	return partition.leader?.isr.length ?? partition.state.isr.length;
}
function count(partitions, is) {
	return partitions.reduce((sum, partition) => sum + (is(partition) ? 1 : 0), 0);
}
// packages/cluster/broker/src/controller-link/controller-requests.ts
const ANSWER_TIMEOUT_MS = 1e4;
const APPLY_WAIT_MS = 1e3;
async function askController({ link }, method, request, timeoutMs = ANSWER_TIMEOUT_MS) {
	try {
		return await link.call(method, request, timeoutMs);
	} catch (error) {
		if (!(error instanceof RpcError)) throw error;
		if (error.code === "unimplemented") throw new RequestError("UNSUPPORTED_VERSION", "the active controller runs an older version, which does not know this request; upgrade all controllers first", { cause: error });
		if (error.code === "refused") throw new RequestError("NOT_CONTROLLER", `no active controller could be reached (${error.message}); try again`, { cause: error });
		const message = `the controller did not answer (${error.message}); check whether the change took effect before you try again`;
		throw new RequestError("REQUEST_TIMED_OUT", message, { cause: error });
	}
}
async function changeMetadata(access, method, request, timeoutMs) {
	const response = await askController(access, method, request, timeoutMs);
	await access.observer.awaitOffset(response.metadataOffset, APPLY_WAIT_MS);
	return response;
}
// packages/cluster/broker/src/controller-link/isr-proposer.ts
const REQUEST_TIMEOUT_MS$1 = 1500;
const RETRY_MS_MIN$6 = 20;
const RETRY_MS_MAX$6 = 500;
var IsrProposer = class {
	queued = false;
	#nodeId;
	#clock;
	#timers;
	#logger;
	#link;
	#turn;
	#brokerEpoch;
	#counters;
	#bugs;
	#waiting = /* @__PURE__ */ new Set();
	#inFlight = false;
	#retryMs = RETRY_MS_MIN$6;
	#closed = false;
	constructor(of) {
		this.#nodeId = of.nodeId;
		this.#clock = of.clock;
		this.#timers = of.timers;
		this.#logger = of.logger;
		this.#link = of.link;
		this.#turn = of.turn;
		this.#brokerEpoch = of.brokerEpoch;
		this.#counters = of.counters;
		this.#bugs = of.bugs;
	}
	propose(partition) {
		this.#waiting.add(partition);
		this.#turn.send(this);
	}
	runTurn() {
		const brokerEpoch = this.#brokerEpoch();
		if (this.#inFlight || this.#closed || brokerEpoch === void 0) return;
		const sent = [];
		for (const partition of this.#waiting) {
			const { leader } = partition;
			if (leader?.proposal !== void 0) sent.push({
				partition,
				leader,
				proposal: leader.proposal
			});
		}
		this.#waiting.clear();
		if (sent.length === 0) return;
		this.#inFlight = true;
		this.#send(sent, brokerEpoch).then((again) => this.#answered(again), (error) => {
			this.#logger.error("ISR change could not be proposed", { err: error });
			this.#answered(sent);
		});
	}
	close() {
		this.#closed = true;
	}
	async #send(sent, brokerEpoch) {
		const request = AlterPartitionRequest.create({
			brokerId: this.#nodeId,
			brokerEpoch,
			partitions: sent.map(toItem)
		});
		try {
			const response = await this.#link.call(ControllerService.alterPartition, request, REQUEST_TIMEOUT_MS$1);
			return sent.filter((each, index) => this.#apply(each, response.partitions[index]) === "again");
		} catch (error) {
			if (error instanceof RpcError || error instanceof RequestError) {
				this.#logger.debug("ISR proposals will be sent again", { err: error });
				return sent;
			}
			throw error;
		}
	}
	#apply({ partition, leader, proposal }, result) {
		if (partition.leader !== leader || leader.proposal !== proposal) return "settled";
		if (result === void 0) return "again";
		if (result.errorCode === 0) {
			if (this.#bugs.has("isr-counts-with-answer")) leader.commit(result.isr, result.partitionEpoch);
			return result.partitionEpoch > proposal.partitionEpoch ? "settled" : "again";
		}
		this.#counters.failedIsrUpdates++;
		const outcome = leader.refuse(errorCodeFromNumber(result.errorCode), this.#clock.nowMs());
		partition.progressed();
		return outcome === "again" ? "again" : "settled";
	}
	#answered(again) {
		this.#inFlight = false;
		if (this.#closed) return;
		if (again.length === 0) {
			this.#retryMs = RETRY_MS_MIN$6;
			if (this.#waiting.size > 0) this.#turn.send(this);
			return;
		}
		for (const { partition } of again) this.#waiting.add(partition);
		this.#timers.after(this.#retryMs, () => this.#turn.send(this));
		this.#retryMs = Math.min(this.#retryMs * 2, RETRY_MS_MAX$6);
	}
};
function toItem({ partition, proposal }) {
	return {
		topicId: partition.topicId,
		partition: partition.partition,
		leaderEpoch: proposal.leaderEpoch,
		partitionEpoch: proposal.partitionEpoch,
		isr: proposal.isr.map(({ brokerId, brokerEpoch }) => ({
			brokerId,
			brokerEpoch
		}))
	};
}
// packages/cluster/broker/src/controller-link/metadata-observer.ts
const WINDOW_BYTES = 8388608;
const ENTRY_BYTES = 64;
const SILENCE_MS_MAX = 3e3;
const SILENCE_CHECK_MS = 1e3;
const BEHIND_MS_MAX = 1e3;
const RETRY_MS_MIN$5 = 20;
const RETRY_MS_MAX$5 = 500;
const UNSAVED_MAX = 256;
var MetadataObserver = class {
	#clock;
	#timers;
	#logger;
	#link;
	#store;
	#nodeId;
	#clusterId;
	#applied;
	#stopProcess;
	#backoff;
	#waits = /* @__PURE__ */ new Set();
	#image;
	#stream;
	#feedAddress = "";
	#source = 0;
	#snapshot;
	#usedBytes = 0;
	#heardMs = 0;
	#behind;
	#committedOffset = 0;
	#written;
	#refusal;
	#unsaved = [];
	#unsavedReplaces = false;
	#saving;
	#closed = false;
	constructor(ports, logger, link, store, of) {
		this.#clock = ports.clock;
		this.#timers = ports.timers;
		this.#stopProcess = ports.stopProcess;
		this.#backoff = new Backoff(ports.random, {
			msMin: RETRY_MS_MIN$5,
			msMax: RETRY_MS_MAX$5
		});
		this.#logger = logger;
		this.#link = link;
		this.#store = store;
		this.#nodeId = of.nodeId;
		this.#clusterId = of.clusterId;
		this.#image = of.image;
		this.#applied = of.applied;
	}
	get image() {
		return this.#image;
	}
	get lag() {
		return Math.max(0, this.#committedOffset - this.#image.offset);
	}
	get refusal() {
		return this.#refusal;
	}
	start() {
		this.#open();
		this.#watch();
	}
	awaitOffset(offset, timeoutMs) {
		if (this.#image.offset >= offset) return Promise.resolve(true);
		return new Promise((resolve) => {
			const wait = {
				offset,
				timer: this.#timers.after(timeoutMs, () => this.#settle(wait, false)),
				done: resolve
			};
			this.#waits.add(wait);
		});
	}
	compare(offset) {
		this.#committedOffset = Math.max(this.#committedOffset, offset);
		const nowMs = this.#clock.nowMs();
		const applied = this.#image.offset;
		const isBest = this.#feedAddress === this.#link.active?.address;
		if (applied >= offset || this.#snapshot !== void 0 || isBest) this.#behind = void 0;
		else if (this.#behind?.offset !== applied) this.#behind = {
			sinceMs: nowMs,
			offset: applied
		};
		else if (nowMs - this.#behind.sinceMs >= BEHIND_MS_MAX) {
			this.#behind = void 0;
			this.#logger.warn("metadata stream is behind the active controller", {
				appliedOffset: applied,
				offset
			});
			this.#reopen();
		}
	}
	unixMsSince(offset) {
		if (this.#written === void 0 || this.#written.offset < offset) return void 0;
		return this.#written.unixMs + this.#clock.nowMs() - this.#written.heardMs;
	}
	async close() {
		this.#closed = true;
		this.#stream?.close();
		for (const wait of this.#waits) this.#settle(wait, false);
		while (this.#saving !== void 0) await this.#saving;
	}
	#open() {
		if (this.#closed) return;
		const { active, addresses } = this.#link;
		const address = active?.address ?? addresses[this.#source++ % addresses.length];
		if (address === void 0) return;
		this.#heardMs = this.#clock.nowMs();
		this.#usedBytes = 0;
		this.#snapshot = void 0;
		this.#feedAddress = address;
		const stream = this.#link.channel(address, "metadata").open(ControllerService.followMetadata, {
			onMessage: (message) => {
				if (this.#stream === stream) this.#onMessage(message);
			},
			onReady: () => void 0,
			onClose: (reason) => {
				if (this.#stream !== stream) return;
				this.#stream = void 0;
				if (this.#closed) return;
				this.#ended(address, reason);
				this.#timers.after(this.#backoff.next(), () => this.#open());
			}
		});
		this.#stream = stream;
		stream.send(this.#request(WINDOW_BYTES));
	}
	#ended(address, { code, message }) {
		if (code !== "failed") this.#logger.debug("metadata stream ended", {
			address,
			reason: message
		});
		else if (message !== this.#refusal) {
			this.#refusal = message;
			this.#logger.warn("controller refuses to send metadata", {
				address,
				reason: message
			});
		}
	}
	#reopen() {
		const old = this.#stream;
		this.#stream = void 0;
		old?.close();
		this.#open();
	}
	#watch() {
		this.#timers.after(SILENCE_CHECK_MS, () => {
			this.#timers.afterPoll(() => {
				if (this.#closed) return;
				if (this.#stream !== void 0 && this.#clock.nowMs() - this.#heardMs >= SILENCE_MS_MAX) this.#reopen();
				this.#watch();
			});
		});
	}
	#request(creditBytes) {
		return FollowMetadataRequest.create({
			clusterId: this.#clusterId,
			nodeId: this.#nodeId,
			appliedOffset: this.#image.offset,
			appliedEpoch: this.#image.epoch,
			creditBytes
		});
	}
	#onMessage({ part }) {
		this.#heardMs = this.#clock.nowMs();
		this.#refusal = void 0;
		this.#backoff.reset();
		try {
			if (part?.kind === "snapshot") this.#snapshotChunk(part.value);
			else if (part?.kind === "batches") {
				for (const batch of part.value.batches) this.#batch(batch);
				this.#committedOffset = Math.max(this.#committedOffset, part.value.committedOffset);
			}
		} catch (error) {
			this.#stopProcess(error);
			return;
		}
		if (this.#usedBytes < WINDOW_BYTES / 2) return;
		this.#stream?.send(this.#request(this.#usedBytes));
		this.#usedBytes = 0;
	}
	#snapshotChunk(chunk) {
		this.#usedBytes += chunk.batch.length + ENTRY_BYTES;
		this.#snapshot ??= new SnapshotLoader({
			offset: chunk.offset,
			epoch: chunk.epoch
		});
		this.#snapshot.add(decodeBatch(chunk.batch));
		if (!chunk.last) return;
		const image = this.#snapshot.finish();
		this.#snapshot = void 0;
		if (image.offset <= this.#image.offset) return;
		const delta = diffImages(this.#image, image);
		this.#logger.info("metadata continues from a snapshot", {
			offset: image.offset,
			before: this.#image.offset
		});
		this.#unsavedReplaces = true;
		this.#apply(image, delta);
	}
	#batch({ offset, epoch, batch }) {
		this.#usedBytes += batch.length + ENTRY_BYTES;
		if (offset <= this.#image.offset) return;
		if (batch.length === 0) {
			this.#image = advanceImage(this.#image, {
				offset,
				epoch
			});
			this.#settleWaits();
			return;
		}
		const decoded = decodeBatch(batch);
		const { image, delta } = applyBatch(this.#image, decoded, {
			offset,
			epoch
		});
		this.#written = {
			offset,
			unixMs: decoded.timestampMs,
			heardMs: this.#clock.nowMs()
		};
		this.#apply(image, delta);
	}
	#apply(image, delta) {
		this.#image = image;
		this.#applied(image, delta);
		this.#settleWaits();
		if (this.#unsaved.length < UNSAVED_MAX) this.#unsaved.push(delta);
		else this.#unsavedReplaces = true;
		this.#saving ??= this.#save();
	}
	async #save() {
		try {
			while (this.#unsaved.length > 0 && !this.#closed) {
				const deltas = this.#unsaved;
				const replaces = this.#unsavedReplaces;
				this.#unsaved = [];
				this.#unsavedReplaces = false;
				if (replaces) await this.#store.replace(this.#image);
				else await this.#store.save(deltas, this.#image);
			}
		} catch (error) {
			this.#stopProcess(error);
		} finally {
			this.#saving = void 0;
		}
	}
	#settleWaits() {
		for (const wait of this.#waits) if (wait.offset <= this.#image.offset) this.#settle(wait, true);
	}
	#settle(wait, reached) {
		wait.timer.cancel();
		this.#waits.delete(wait);
		wait.done(reached);
	}
};
// packages/cluster/broker/src/controller-link/registration.ts
const HEARTBEAT_MS_MAX = 500;
const HEARTBEAT_MS_MIN = 50;
const HEARTBEAT_MS_FIRST = 100;
const HEARTBEATS_PER_SESSION = 8;
const SILENT_HEARTBEATS_MAX = 3;
const REGISTER_TIMEOUT_MS = 5e3;
const RETRY_MS_MIN$4 = 20;
const RETRY_MS_MAX$4 = 500;
const UNANSWERED_MAX = 64;
var Registration = class {
	#clock;
	#timers;
	#ports;
	#logger;
	#link;
	#lease;
	#clusterId;
	#brokerId;
	#facts;
	#status;
	#events;
	#incarnationId;
	#brokerEpoch;
	#session;
	#wantsShutdown = false;
	#onShutdown;
	#closed = false;
	constructor(ports, logger, link, lease, of) {
		this.#ports = ports;
		this.#clock = ports.clock;
		this.#timers = ports.timers;
		this.#logger = logger;
		this.#link = link;
		this.#lease = lease;
		this.#clusterId = of.clusterId;
		this.#brokerId = of.brokerId;
		this.#facts = of.facts;
		this.#status = of.status;
		this.#events = of.events;
		this.#incarnationId = randomUuid(ports.random);
	}
	get brokerEpoch() {
		return this.#brokerEpoch;
	}
	async run() {
		const backoff = new Backoff(this.#ports.random, {
			msMin: RETRY_MS_MIN$4,
			msMax: RETRY_MS_MAX$4
		});
		while (!this.#closed) {
			try {
				const controller = await this.#link.find();
				if (this.#closed) return;
				const brokerEpoch = this.#brokerEpoch ?? await this.#register();
				if (this.#closed) return;
				await this.#beat(controller, brokerEpoch, backoff);
			} catch (error) {
				if (!(error instanceof RpcError || error instanceof RequestError) || isFinal(error)) throw error;
				if (!this.#closed) this.#logger.warn("registration with the controller failed", { err: error });
			}
			if (!this.#closed) await pause(this.#timers, backoff.next());
		}
	}
	statusChanged() {
		this.#session?.beat();
	}
	renew() {
		this.#session?.end("void");
	}
	requestShutdown() {
		this.#wantsShutdown = true;
		return new Promise((resolve) => {
			this.#onShutdown = resolve;
			this.#session?.beat();
		});
	}
	close() {
		this.#closed = true;
		this.#session?.end("lost");
	}
	async #register() {
		const { record, damaged } = this.#facts();
		const registration = RegisterBrokerRecord.create({
			...record,
			incarnationId: this.#incarnationId
		});
		const request = RegisterBrokerRequest.create({
			clusterId: this.#clusterId,
			registration,
			damaged
		});
		const answer = await this.#link.call(ControllerService.registerBroker, request, REGISTER_TIMEOUT_MS);
		assert(answer.brokerEpoch > 0, "a registration has an epoch", { brokerEpoch: answer.brokerEpoch });
		if (this.#closed) return answer.brokerEpoch;
		this.#brokerEpoch = answer.brokerEpoch;
		this.#logger.info("registered", {
			brokerEpoch: answer.brokerEpoch,
			incarnationId: this.#incarnationId
		});
		this.#events.registered(answer.brokerEpoch);
		return answer.brokerEpoch;
	}
	async #beat(controller, brokerEpoch, backoff) {
		const end = await new Promise((resolve) => {
			this.#session = new HeartbeatSession({
				clock: this.#clock,
				timers: this.#timers,
				open: (events) => this.#link.channel(controller.address, "heartbeat").open(ControllerService.heartbeat, events),
				request: (sequence) => HeartbeatRequest.create({
					brokerId: this.#brokerId,
					brokerEpoch,
					sequence,
					wantsShutdown: this.#wantsShutdown,
					...this.#status()
				}),
				answered: (response, sentMs) => {
					backoff.reset();
					this.#answered(response, sentMs);
				},
				ended: resolve
			});
		});
		this.#session = void 0;
		if (end === "void") {
			this.#logger.warn("registration is void", { brokerEpoch });
			this.#brokerEpoch = void 0;
			this.#incarnationId = randomUuid(this.#ports.random);
			this.#lease.reset();
			this.#events.voided();
		} else {
			this.#link.lost(controller);
			if (end === "refused") this.#link.drop(controller.address, "heartbeat");
		}
	}
	#answered(response, sentMs) {
		this.#lease.renewed({
			sentMs,
			sessionTimeoutMs: response.sessionTimeoutMs,
			fenced: response.fenced
		});
		this.#events.committed(response.committedOffset);
		if (response.mayShutDown && this.#wantsShutdown) this.#onShutdown?.(response.committedOffset);
	}
};
function isFinal(error) {
	return error instanceof RequestError && (error.code === "INCONSISTENT_CLUSTER_ID" || error.code === "UNSUPPORTED_VERSION");
}
function heartbeatMs(sessionTimeoutMs) {
	if (sessionTimeoutMs === void 0) return HEARTBEAT_MS_MAX;
	return Math.max(HEARTBEAT_MS_MIN, Math.min(HEARTBEAT_MS_MAX, sessionTimeoutMs / HEARTBEATS_PER_SESSION));
}
var HeartbeatSession = class {
	#context;
	#stream;
	#sentMs = /* @__PURE__ */ new Map();
	#sequences = new WrappingNumbers();
	#answeredMs;
	#sessionTimeoutMs;
	#timer;
	#ended = false;
	constructor(context) {
		this.#context = context;
		this.#answeredMs = context.clock.nowMs();
		this.#stream = context.open({
			onMessage: (response) => this.#onMessage(response),
			onReady: () => void 0,
			onClose: () => this.end("lost")
		});
		this.#tick();
	}
	beat() {
		if (this.#ended || !this.#stream.ready()) return;
		const sequence = this.#sequences.next(this.#sentMs);
		this.#sentMs.set(sequence, this.#context.clock.nowMs());
		this.#stream.send(this.#context.request(sequence));
	}
	#tick() {
		this.beat();
		this.#timer = this.#context.timers.after(this.#intervalMs(), () => {
			this.#context.timers.afterPoll(() => {
				if (this.#ended) return;
				if (this.#context.clock.nowMs() - this.#answeredMs > SILENT_HEARTBEATS_MAX * heartbeatMs(this.#sessionTimeoutMs) || this.#sentMs.size > UNANSWERED_MAX) this.end("lost");
				else this.#tick();
			});
		});
	}
	#intervalMs() {
		return this.#sessionTimeoutMs === void 0 ? HEARTBEAT_MS_FIRST : heartbeatMs(this.#sessionTimeoutMs);
	}
	#onMessage(response) {
		if (this.#ended) return;
		this.#answeredMs = this.#context.clock.nowMs();
		const sentMs = this.#sentMs.get(response.sequence);
		for (const sequence of this.#sentMs.keys()) if (this.#sentMs.has(response.sequence)) this.#sentMs.delete(sequence);
		if (response.errorCode !== 0) {
			const code = errorCodeFromNumber(response.errorCode);
			this.end(code === "STALE_BROKER_EPOCH" || code === "BROKER_ID_NOT_REGISTERED" ? "void" : "refused");
			return;
		}
		this.#sessionTimeoutMs = response.sessionTimeoutMs;
		if (sentMs !== void 0) this.#context.answered(response, sentMs);
	}
	end(end) {
		if (this.#ended) return;
		this.#ended = true;
		this.#timer?.cancel();
		this.#stream.close();
		this.#context.ended(end);
	}
};
// packages/cluster/broker/src/controller-link/replica-reports.ts
const REPORT_TIMEOUT_MS = 5e3;
const RETRY_MS_MIN$3 = 50;
const RETRY_MS_MAX$3 = 2e3;
var ReplicaReports = class {
	#ports;
	#logger;
	#link;
	#nodeId;
	#brokerEpoch;
	#heard;
	#waiting = /* @__PURE__ */ new Map();
	#isRunning = false;
	#closed = false;
	constructor(ports, logger, link, nodeId, brokerEpoch, heard) {
		this.#ports = ports;
		this.#logger = logger;
		this.#link = link;
		this.#nodeId = nodeId;
		this.#brokerEpoch = brokerEpoch;
		this.#heard = heard;
	}
	add(topicId, partition, fault) {
		this.#waiting.set(topicPartitionKey(topicId, partition), ReplicaReport.create({
			topicId,
			partition,
			fault
		}));
		if (this.#isRunning) return;
		this.#isRunning = true;
		this.#run().catch(this.#ports.stopProcess);
	}
	get isIdle() {
		return this.#waiting.size === 0;
	}
	close() {
		this.#closed = true;
	}
	async #run() {
		const backoff = new Backoff(this.#ports.random, {
			msMin: RETRY_MS_MIN$3,
			msMax: RETRY_MS_MAX$3
		});
		while (this.#waiting.size > 0 && !this.#closed) {
			const sent = [...this.#waiting];
			const brokerEpoch = this.#brokerEpoch();
			if (brokerEpoch !== void 0 && await this.#report(sent, brokerEpoch)) {
				const heard = sent.filter(([key, report]) => this.#waiting.get(key) === report);
				for (const [key] of heard) this.#waiting.delete(key);
				if (!this.#closed) this.#heard(heard.map(([, report]) => report));
			} else await pause(this.#ports.timers, backoff.next());
		}
		this.#isRunning = false;
	}
	async #report(sent, brokerEpoch) {
		const replicas = sent.map(([, report]) => report);
		const request = ReportReplicasRequest.create({
			brokerId: this.#nodeId,
			brokerEpoch,
			replicas
		});
		try {
			await this.#link.call(ControllerService.reportReplicas, request, REPORT_TIMEOUT_MS);
			return true;
		} catch (error) {
			if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
			this.#logger.warn("replica faults could not be reported; retrying", {
				replicaCount: sent.length,
				err: error
			});
			return false;
		}
	}
};
// packages/cluster/broker/src/coordinator/broker-channels.ts
const IDENTIFY_EVERY_MS = 5e3;
function identifyHandler(brokerId) {
	return unaryHandler(CoordinationService.identify, async () => ({ brokerId }));
}
var BrokerChannels = class {
	#ports;
	#options;
	#addressOf;
	#channels = /* @__PURE__ */ new Map();
	constructor(ports, options, addressOf) {
		this.#ports = ports;
		this.#options = options;
		this.#addressOf = addressOf;
	}
	to(brokerId) {
		const address = this.#addressOf(brokerId);
		const open = this.#channels.get(brokerId);
		const nowMs = this.#ports.clock.nowMs();
		if (open !== void 0 && address === open.channel.address) {
			if (nowMs - open.checkedMs >= IDENTIFY_EVERY_MS) {
				open.checkedMs = nowMs;
				this.#identify(brokerId, open.channel).catch((error) => this.#ports.stopProcess(error));
			}
			return open.channel;
		}
		this.drop(brokerId);
		if (address === void 0) return void 0;
		const channel = this.#ports.rpc.connect(address, this.#options);
		this.#channels.set(brokerId, {
			channel,
			checkedMs: nowMs
		});
		return channel;
	}
	drop(brokerId) {
		this.#channels.get(brokerId)?.channel.close();
		this.#channels.delete(brokerId);
	}
	close() {
		for (const brokerId of [...this.#channels.keys()]) this.drop(brokerId);
	}
	async #identify(brokerId, channel) {
		const { logger } = this.#ports;
		try {
			const reached = await channel.call(CoordinationService.identify, {}, { timeoutMs: IDENTIFY_EVERY_MS });
			if (reached.brokerId === brokerId || this.#channels.get(brokerId)?.channel !== channel) return;
			logger.warn("address of a broker leads to another one", {
				brokerId,
				reachedId: reached.brokerId
			});
			this.drop(brokerId);
		} catch (error) {
			if (!(error instanceof RpcError)) throw error;
			logger.debug("broker does not identify itself", {
				brokerId,
				err: error
			});
		}
	}
};
// packages/cluster/broker/src/coordinator/coordinator-outage.ts
function remedyOf({ topic, partition, offsets }) {
	if (offsets.length === 0) return "restart the broker, so that the partition is loaded again";
	return `to go on without this state, add ${skippedRecordsValue({
		topic,
		partition
	}, offsets)} to the cluster config ${SKIPPED_RECORDS}`;
}
function outageProblem(nodeId, outage) {
	const { topic, partition, sinceMs, offsets } = outage;
	const failure = offsets.length === 0 ? "a step of the coordinator has failed" : `the state at ${offsets.length === 1 ? "offset" : "offsets"} ${offsets.join(", ")} cannot be applied`;
	return ClusterProblem.create({
		kind: "coordinator-out-of-service",
		summary: `the coordinator on broker ${nodeId} is out of service`,
		cause: `${failure}, and the log of broker ${nodeId} says why; ${remedyOf(outage)}`,
		sinceMs,
		nodeIds: [nodeId],
		topics: [{
			topic,
			partitions: [partition]
		}],
		partitionCount: 1
	});
}
// packages/cluster/broker/src/coordinator/internal-topic.ts
const CREATE_TIMEOUT_MS = 5e3;
function partitionForKey(key, partitions) {
	let hash = 0;
	for (let index = 0; index < key.length; index++) hash = Math.imul(hash, 31) + key.charCodeAt(index) | 0;
	return (hash & 2147483647) % partitions;
}
var InternalTopic = class {
	#controllers;
	#definition;
	#creating;
	constructor(controllers, definition) {
		this.#controllers = controllers;
		this.#definition = definition;
	}
	get name() {
		return this.#definition.name;
	}
	get image() {
		return this.#controllers.observer.image;
	}
	get lacksMetadata() {
		return this.image.offset === 0;
	}
	get topic() {
		return topicByName(this.image, this.#definition.name);
	}
	async coordinatorOf(key) {
		const topic = await this.#ensure();
		const state = topic.partitions[partitionForKey(key, topic.partitions.length)];
		const broker = state && this.image.brokers.get(state.leader);
		if (broker === void 0 || !isActive(broker)) {
			const message = `the coordinator's partition of ${topic.name} has no leader now; try again`;
			throw new RequestError("COORDINATOR_NOT_AVAILABLE", message);
		}
		return broker;
	}
	async #ensure() {
		if (this.topic === void 0) {
			this.#creating ??= this.#create(this.#definition.replicationFactor).finally(() => {
				this.#creating = void 0;
			});
			await this.#creating;
		}
		const { topic } = this;
		if (topic !== void 0) return topic;
		throw new RequestError("COORDINATOR_NOT_AVAILABLE", `topic ${this.#definition.name} is being created; try again`);
	}
	async #create(replicationFactor) {
		const { name } = this.#definition;
		let response = CreateTopicsResponse.create({});
		try {
			response = await changeMetadata(this.#controllers, ControllerService.createTopics, this.#request(replicationFactor), CREATE_TIMEOUT_MS);
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			const message = `topic ${name} could not be created (${error.message}); try again`;
			throw new RequestError("COORDINATOR_NOT_AVAILABLE", message, { cause: error });
		}
		const outcome = response.topics[0]?.outcome ?? {
			errorCode: 0,
			message: ""
		};
		if (outcome.errorCode === 0) return;
		const code = errorCodeFromNumber(outcome.errorCode);
		if (code === "TOPIC_ALREADY_EXISTS") return;
		const { offset, brokers } = this.image;
		const isSmallCluster = offset >= response.metadataOffset && brokers.size > 0 && brokers.size < replicationFactor;
		if (code === "INVALID_REPLICATION_FACTOR" && isSmallCluster) return await this.#create(brokers.size);
		throw new RequestError("COORDINATOR_NOT_AVAILABLE", `topic ${name} could not be created: ${outcome.message}`);
	}
	#request(replicationFactor) {
		const { name, partitions, configs } = this.#definition;
		return {
			validateOnly: false,
			topics: [{
				name,
				partitions,
				replicationFactor,
				assignments: [],
				configs: new Map(configs)
			}]
		};
	}
};
// packages/cluster/broker/src/durations.ts
const FIRST_MS = .125;
const BUCKETS_PER_DOUBLING = 8;
const BOUNDED_BUCKETS = 177;
const WINDOW_MS$1 = 6e4;
var Durations = class {
	count = 0;
	sumMs = 0;
	#buckets = /* @__PURE__ */ new Float64Array(178);
	#older = this.#buckets.slice();
	#newer = this.#older;
	#newerSinceMs = Number.NEGATIVE_INFINITY;
	observe(ms) {
		const exact = ms <= FIRST_MS ? 0 : Math.ceil(Math.log2(ms / FIRST_MS) * BUCKETS_PER_DOUBLING);
		const bucket = Math.min(exact, BOUNDED_BUCKETS);
		this.#buckets[bucket] = (this.#buckets[bucket] ?? 0) + 1;
		this.count++;
		this.sumMs += ms;
	}
	*samples(labels) {
		const family = {
			name: "moldau_request_duration_seconds",
			help: "Time from a request to its response, including waits that the client asked for",
			type: "histogram"
		};
		let below = 0;
		for (let bucket = 0; bucket <= 144; bucket++) {
			below += this.#buckets[bucket] ?? 0;
			if (bucket % BUCKETS_PER_DOUBLING !== 0) continue;
			yield {
				...family,
				suffix: "_bucket",
				labels: {
					...labels,
					le: String(boundMs(bucket) / 1e3)
				},
				value: below
			};
		}
		yield {
			...family,
			suffix: "_bucket",
			labels: {
				...labels,
				le: "+Inf"
			},
			value: this.count
		};
		yield {
			...family,
			suffix: "_sum",
			labels,
			value: this.sumMs / 1e3
		};
		yield {
			...family,
			suffix: "_count",
			labels,
			value: this.count
		};
	}
	recentQuantileMs(quantile, nowMs) {
		if (nowMs - this.#newerSinceMs >= WINDOW_MS$1) {
			this.#older = this.#newer;
			this.#newer = this.#buckets.slice();
			this.#newerSinceMs = nowMs;
		}
		const recent = this.#buckets.map((count, bucket) => count - (this.#older[bucket] ?? 0));
		let rank = Math.ceil(quantile * recent.reduce((sum, count) => sum + count, 0));
		if (rank === 0) return NaN;
		for (let bucket = 0; bucket < BOUNDED_BUCKETS; bucket++) {
			rank -= recent[bucket] ?? 0;
			if (rank <= 0) return boundMs(bucket);
		}
		return Number.POSITIVE_INFINITY;
	}
};
function boundMs(bucket) {
	return FIRST_MS * 2 ** (bucket / BUCKETS_PER_DOUBLING);
}
// packages/cluster/broker/src/counters.ts
var BrokerCounters = class {
	isrShrinks = 0;
	isrExpands = 0;
	failedIsrUpdates = 0;
	replicationBytesIn = 0;
	replicationBytesOut = 0;
	truncations = 0;
	truncatedBelowHighWatermark = 0;
	grpcProduceDurations = new Durations();
};
var TopicCounters = class {
	bytesIn = 0;
	bytesOut = 0;
	messagesIn = 0;
	offsetsOut = 0;
	messageConversions = 0;
	produceRequests = 0;
	fetchRequests = 0;
	failedProduceRequests = 0;
	failedFetchRequests = 0;
};
// packages/cluster/broker/src/directories/data-directories.ts
var DataDirectories = class DataDirectories {
	#logger;
	#roster;
	#config;
	#open;
	#opened = [];
	#refusals = /* @__PURE__ */ new Map();
	#isClaimed = false;
	#hasForgotten = false;
	constructor(logger, roster, config, open) {
		this.#logger = logger;
		this.#roster = roster;
		this.#config = config;
		this.#open = open;
	}
	static async open(logger, roster, config, open) {
		const directories = new DataDirectories(logger, roster, config, open);
		try {
			await directories.#openAll();
		} catch (error) {
			await directories.close({ clean: true });
			throw error;
		}
		return directories;
	}
	get opened() {
		return this.#opened;
	}
	get online() {
		return this.#opened.filter((directory) => !directory.isOffline);
	}
	get offline() {
		const failed = this.#opened.flatMap(({ directoryId, path, isOffline, failure }) => isOffline ? [{
			directoryId,
			path,
			reason: reasonOf(failure)
		}] : []);
		const missed = this.#absent().flatMap(({ directoryId, path, isReplaced }) => {
			const isTaken = this.#opened.some((directory) => directory.path === path);
			const reason = this.#refusals.get(path)?.reason ?? (isTaken ? "another data directory is at its path" : "it is not in log.dirs");
			return isReplaced ? [] : [{
				directoryId,
				path,
				reason
			}];
		});
		const named = new Set(missed.map(({ path }) => path));
		const unknown = [...this.#refusals].flatMap(([path, { reason }]) => named.has(path) ? [] : [{
			directoryId: "",
			path,
			reason
		}]);
		return [
			...failed,
			...missed,
			...unknown
		];
	}
	replaceCommand(name) {
		return `npx moldau broker replace-directory ${this.#config.nodeId} ${name}`;
	}
	claims() {
		this.#isClaimed = true;
		const opened = this.#opened.map(({ directoryId, isOffline, isReported, verdict }) => {
			return {
				directoryId,
				verdict: isOffline ? "damaged" : isReported ? "clean" : verdict
			};
		});
		const absent = this.#absent();
		const offline = [...this.#opened.filter(({ isOffline }) => isOffline), ...absent];
		return {
			directories: [...opened, ...absent.map(({ directoryId }) => ({
				directoryId,
				verdict: "damaged"
			}))],
			offlineDirectories: offline.map(({ directoryId, path }) => ({
				directoryId,
				path
			}))
		};
	}
	get isClaimed() {
		return this.#isClaimed;
	}
	mayHide(directoryId) {
		if (this.#hasForgotten && this.#refusals.size > 0) return true;
		const online = new Set(this.online.map((directory) => directory.directoryId));
		return this.#roster.known.some((known) => !known.isReplaced && !online.has(known.directoryId) && (directoryId === void 0 || directoryId === known.directoryId));
	}
	get hasReplaced() {
		return this.#roster.known.some(({ isReplaced }) => isReplaced);
	}
	async settled() {
		if (!this.hasReplaced || this.mayHide(void 0)) return;
		await this.#roster.save(this.#roster.known.filter(({ isReplaced }) => !isReplaced));
	}
	async replace(name) {
		const replaced = this.offline.filter(({ directoryId, path }) => name !== "" && (directoryId === name || path === name));
		if (replaced.length === 0) {
			const names = this.offline.map(({ directoryId, path }) => path === "" ? directoryId : path).join(", ");
			const message = `Data directory ${name} of this broker is not offline${names === "" ? "" : `. Offline are: ${names}`}.`;
			throw new RequestError("INVALID_REQUEST", message);
		}
		this.#logger.warn("data directory is replaced; its replicas are lost", { name });
		const isReplaced = ({ directoryId }) => replaced.some((each) => each.directoryId === directoryId);
		await this.#roster.save(this.#roster.known.map((known) => isReplaced(known) ? {
			...known,
			isReplaced: true
		} : known));
		for (const directory of this.#opened) if (replaced.some(({ path }) => path === directory.path)) await this.#letGo(directory);
		this.#isClaimed = false;
		for (const { directoryId, path } of replaced) if (directoryId === "") this.#refusals.delete(path);
	}
	async reopen() {
		for (const directory of this.#opened) if (directory.isOffline && isFull(directory.failure)) await this.#letGo(directory);
		const before = this.#opened;
		for (const path of this.#refusals.keys()) try {
			await this.#tryOpen(path, !this.#mayBeNew(path));
		} catch (error) {
			if (!(error instanceof DiskError || error instanceof DirectoryRefusedError)) throw error;
			this.#refusals.set(path, {
				reason: reasonOf(error),
				isEmpty: false
			});
		}
		const back = this.#opened.filter((each) => !before.includes(each));
		if (back.length === 0) return;
		this.#logger.info("data directories are online again", { paths: back.map(({ path }) => path) });
		await this.#welcome(back);
		this.#isClaimed = false;
	}
	async #letGo(directory) {
		await directory.close({ clean: false });
		this.#opened = this.#opened.filter((each) => each !== directory);
		this.#refusals.set(directory.path, {
			reason: reasonOf(directory.failure),
			isEmpty: false
		});
	}
	async close(options) {
		await Promise.all(this.#opened.map((directory) => directory.close(options)));
	}
	async #openAll() {
		let failure;
		for (const path of this.#config.logDirectories) failure = await this.#tryOpen(path, true) ?? failure;
		this.#hasForgotten = this.#roster.isNew && this.#opened.some(({ verdict }) => verdict !== "new");
		for (const [path, { isEmpty }] of this.#refusals) if (isEmpty && this.#mayBeNew(path)) failure = await this.#tryOpen(path, false) ?? failure;
		if (this.#opened.length === 0) throw this.#explained(failure);
		for (const { directoryId, path, reason } of this.offline) {
			const ifLost = this.replaceCommand(path === "" ? directoryId : path);
			this.#logger.error("data directory is unavailable; its replicas are offline", {
				directoryId,
				path,
				reason,
				ifLost
			});
		}
		await this.#welcome(this.#opened);
	}
	#explained(failure) {
		if (!(failure instanceof DirectoryRefusedError)) return failure;
		const lost = this.#absent().find(({ isReplaced }) => !isReplaced);
		if (lost === void 0) return failure;
		const advice = `If the data is lost for good, put an empty disk in its place and run on this machine: ${`${this.replaceCommand(lost.path || lost.directoryId)} --stopped --config FILE`}`;
		return new DirectoryRefusedError(failure.refusal, `${failure.message}. ${advice}`);
	}
	async #tryOpen(path, mustExist) {
		try {
			this.#opened = [...this.#opened, await this.#open(path, mustExist)];
			this.#refusals.delete(path);
			return;
		} catch (error) {
			if (error instanceof DiskError ? error.code === "ELOCKED" : !(error instanceof DirectoryRefusedError) || error.refusal === "foreign") throw error;
			const isEmpty = error instanceof DirectoryRefusedError && error.refusal === "empty";
			this.#refusals.set(path, {
				reason: reasonOf(error),
				isEmpty
			});
			return error;
		}
	}
	#mayBeNew(path) {
		const missed = this.#absent().filter(({ isReplaced }) => !isReplaced);
		return !this.#hasForgotten && missed.every((each) => each.path !== "" && each.path !== path);
	}
	#absent() {
		const there = new Set(this.#opened.map(({ directoryId }) => directoryId));
		return this.#roster.known.filter(({ directoryId }) => !there.has(directoryId));
	}
	async #welcome(opened) {
		const welcome = [];
		for (const directory of opened) {
			const { directoryId, path } = directory;
			const known = this.#roster.known.find((each) => each.directoryId === directoryId);
			if ((known === void 0 ? !this.#roster.isNew : known.isReplaced) && !await this.#putCopiesAside(directory)) continue;
			welcome.push({
				directoryId,
				path,
				isReplaced: false
			});
		}
		const ids = new Set(welcome.map(({ directoryId }) => directoryId));
		await this.#roster.save([...welcome, ...this.#roster.known.filter(({ directoryId }) => !ids.has(directoryId))]);
	}
	async #putCopiesAside(directory) {
		const { path } = directory;
		const others = this.online.filter((each) => each !== directory);
		const isElsewhere = (topicId, partition) => others.some((other) => other.get(topicId, partition) !== void 0);
		const names = [...directory.logs()].map(({ name }) => name);
		const copies = this.mayHide(void 0) ? names : names.filter(({ topicId, partition }) => isElsewhere(topicId, partition));
		if (copies.length === 0) return true;
		this.#logger.warn("replaced data directory is back; its outdated replicas are moved to stray/", {
			path,
			replicas: copies.map(({ topicId, partition }) => topicPartitionKey(topicId, partition))
		});
		try {
			await directory.moveToStray(copies);
			return true;
		} catch (error) {
			if (!(error instanceof DiskError)) throw error;
			return false;
		}
	}
};
function isFull(error) {
	return error instanceof DiskError && error.code === "ENOSPC";
}
function reasonOf(error) {
	if (isFull(error)) return "its disk is full";
	return error instanceof Error ? error.message : String(error);
}
// packages/cluster/broker/src/coordinator/record-fields.ts
const STRING_BYTES_MAX = 32767;
function string(writer, text) {
	if (text === null) return writer.int16(-1);
	const bytes = utf8Encode(text);
	if (bytes.length > 32767) throw new MalformedBytesError(`a string of ${bytes.length} bytes is too long`);
	return writer.int16(bytes.length).bytes(bytes);
}
function readString(reader) {
	return decodeText(reader.bytes(reader.int16()));
}
function readNullable(reader) {
	const length = reader.int16();
	return length === -1 ? null : decodeText(reader.bytes(length));
}
function decodeText(bytes) {
	try {
		return utf8Decode(bytes);
	} catch (error) {
		throw new MalformedBytesError("a string is not UTF-8", { cause: error });
	}
}
function unsigned(writer, value) {
	let rest = value;
	for (; rest >= 128; rest = Math.floor(rest / 128)) writer.uint8(rest % 128 + 128);
	return writer.uint8(rest);
}
function readUnsigned(reader) {
	let value = 0;
	for (let scale = 1; scale <= 2 ** 21; scale *= 128) {
		const byte = reader.uint8();
		value += (byte & 127) * scale;
		if (byte < 128) return value;
	}
	throw new MalformedBytesError("a length has more than 28 bits");
}
// packages/cluster/broker/src/coordinator/shards.ts
var Shards = class {
	#topic;
	#open;
	#byPartition = /* @__PURE__ */ new Map();
	#configs;
	constructor(topic, open) {
		this.#topic = topic;
		this.#open = open;
	}
	leads(partition) {
		const { leader } = partition;
		if (partition.topic !== this.#topic.name || leader === void 0) return;
		const held = this.#byPartition.get(partition.partition);
		if (held !== void 0 && (!held.shard.hasEnded || held.of.leader === leader)) return;
		const { image } = this.#topic;
		const of = {
			partition,
			leader,
			skipped: skippedOffsets(image, partition),
			skipsUnreadable: !allowsTuningConfigs(image.features)
		};
		this.#byPartition.set(partition.partition, {
			shard: this.#open(of),
			of
		});
	}
	ended(shard) {
		if (this.get(shard.partition) === shard && shard.outage === void 0) this.#byPartition.delete(shard.partition);
	}
	sweep() {
		const { image } = this.#topic;
		const hasNewConfigs = image.configs !== this.#configs;
		this.#configs = image.configs;
		for (const { shard, of } of [...this.#byPartition.values()]) {
			if (!(shard.hasEnded && of.partition.leader !== of.leader) && (!hasNewConfigs || isSameSet(of.skipped, skippedOffsets(image, of.partition)))) continue;
			this.#byPartition.delete(shard.partition);
			shard.end();
			this.leads(of.partition);
		}
	}
	get(partition) {
		return this.#byPartition.get(partition)?.shard;
	}
	of(key) {
		const { topic } = this.#topic;
		if (topic === void 0) return "NOT_COORDINATOR";
		const shard = this.get(partitionForKey(key, topic.partitions.length));
		return shard === void 0 ? "NOT_COORDINATOR" : shard.fault ?? shard;
	}
	outages() {
		const outages = [];
		for (const { shard } of this.#byPartition.values()) if (shard.outage !== void 0) outages.push(shard.outage);
		return outages;
	}
	*[Symbol.iterator]() {
		for (const { shard } of this.#byPartition.values()) yield shard;
	}
};
function isSameSet(one, other) {
	return one.size === other.size && [...one].every((offset) => other.has(offset));
}
// packages/cluster/broker/src/coordinator/transaction-partitions.ts
async function joinTransaction(coordinators, { topicId, partition, log }, transaction) {
	const joinedAfter = log.lastMarkerEnd(transaction.producerId);
	const error = await coordinators.add({
		...transaction,
		topicId,
		partition
	});
	return error === void 0 ? {
		error,
		joinedAfter
	} : { error };
}
function beginsUnjoined({ bugs }, { log }, header, joinedAfter) {
	if (!log.beginsTransaction(header) || joinedAfter === log.lastMarkerEnd(header.producerId)) return false;
	return !bugs.has("transaction-without-verification");
}
// packages/cluster/broker/src/groups/group-counters.ts
var GroupCounters = class {
	rebalances = 0;
	targetAssignments = 0;
	commits = 0;
	deletions = 0;
	expirations = 0;
	loads = 0;
	loadMs = 0;
};
// packages/cluster/broker/src/groups/group-metrics.ts
const STATES$2 = /* @__PURE__ */ new Map([
	["Empty", "empty"],
	["PreparingRebalance", "preparingrebalance"],
	["CompletingRebalance", "completingrebalance"],
	["Stable", "stable"]
]);
const MODERN_STATES = [
	"Empty",
	"Reconciling",
	"Stable"
];
function* groupSamples(shards, counters) {
	const manager = "kafka_server_groupmetadatamanager";
	const states = /* @__PURE__ */ new Map();
	const modern = {
		consumer: /* @__PURE__ */ new Map(),
		share: /* @__PURE__ */ new Map()
	};
	let [loading, groups, members, offsets] = [
		0,
		0,
		0,
		0
	];
	for (const shard of shards) {
		if (shard.fault === "COORDINATOR_LOAD_IN_PROGRESS") loading++;
		for (const group of shard.groups.values()) {
			groups++;
			members += group.size;
			states.set(group.state, (states.get(group.state) ?? 0) + 1);
		}
		for (const { type, state, size } of shard.modern.groups.values()) {
			members += size;
			modern[type].set(state, (modern[type].get(state) ?? 0) + 1);
		}
		for (const { size } of shard.offsets.values()) offsets += size;
	}
	yield gauge(`${manager}_numgroups`, "Groups that this broker coordinates", groups);
	for (const [state, name] of STATES$2) yield gauge(`${manager}_numgroups${name}`, `Groups in state ${state}`, states.get(state) ?? 0);
	yield gauge(`${manager}_numoffsets`, "Committed offsets of these groups", offsets);
	yield gauge("moldau_broker_group_members", "Members of these groups", members);
	yield gauge("moldau_broker_groups_loading", "Partitions of the offsets topic that are being loaded", loading);
	const metrics = "kafka_server_group_coordinator_metrics";
	for (const [type, counts] of Object.entries(modern)) for (const state of MODERN_STATES) {
		const help = type === "share" ? "Share groups" : "Consumer groups whose coordinator assigns the partitions";
		yield gauge(`${metrics}_${type}_group_count`, help, counts.get(state) ?? 0, { state: state.toLowerCase() });
	}
	yield counter(`${metrics}_consumer_group_rebalance_total`, "New target assignments of these groups", counters.targetAssignments);
	yield counter(`${metrics}_group_completed_rebalance_total`, "Completed rebalances", counters.rebalances);
	yield counter(`${metrics}_offset_commit_total`, "Committed offsets", counters.commits);
	yield counter(`${metrics}_offset_deletion_total`, "Deleted offsets, including expired ones", counters.deletions);
	yield counter(`${metrics}_offset_expiration_total`, "Expired offsets", counters.expirations);
	yield counter(`${metrics}_partition_load_total`, "Loads of partitions of the offsets topic", counters.loads);
	yield counter(`${metrics}_partition_load_seconds_total`, "Total time of these loads", counters.loadMs / 1e3);
}
// packages/cluster/broker/src/groups/group-progress.ts
function* groupProgress(shards) {
	for (const shard of shards) {
		const modern = [...shard.modern.groups].flatMap(([groupId, { type }]) => type === "consumer" ? [groupId] : []);
		for (const groupId of /* @__PURE__ */ new Set([
			...shard.groups.keys(),
			...modern,
			...shard.offsets.keys()
		])) {
			if (shard.hasEnded || shard.fault !== void 0) break;
			const members = (shard.modern.groups.get(groupId) ?? shard.groups.get(groupId))?.size ?? 0;
			const offsets = shard.offsets.get(groupId);
			yield {
				groupId,
				members,
				offsets: offsets === void 0 ? [] : committed(offsets)
			};
		}
	}
}
function committed(offsets) {
	const found = [];
	for (const topic of offsets.topics()) for (const partition of offsets.partitionsOf(topic)) {
		const offset = offsets.committed(topic, partition)?.offset ?? -1;
		if (offset >= 0) found.push({
			topic,
			partition,
			offset
		});
	}
	return found;
}
// packages/cluster/broker/src/groups/group-settings.ts
const GROUP_SETTINGS_DEFAULT = {
	sessionTimeoutMsMin: 6e3,
	sessionTimeoutMsMax: 18e5,
	initialRebalanceDelayMs: 3e3,
	groupSizeMax: 5e3,
	consumerSessionTimeoutMs: 45e3,
	consumerHeartbeatIntervalMs: 5e3,
	consumerGroupSizeMax: 5e3,
	migrationPolicy: "bidirectional",
	shareSessionTimeoutMs: 45e3,
	shareHeartbeatIntervalMs: 5e3,
	shareGroupSizeMax: 200,
	groupsMax: 2e4,
	memberMetadataBytesMax: 262144,
	groupMetadataBytesMax: 4194304,
	offsetMetadataBytesMax: 4096,
	offsetsPerGroupMax: 1e5,
	offsetsRetentionMs: 6048e5,
	offsetsRetentionCheckMs: 6e5,
	commitTimeoutMs: 5e3,
	topicPartitions: 12,
	topicReplicationFactor: 3,
	topicSegmentBytes: 16777216,
	trimBytesMin: 4194304
};
// packages/cluster/broker/src/coordinator/coordinator-log.ts
const APPEND_BYTES_MAX = 12582912;
const WAITING_BYTES_MAX = 33554432;
const RELOAD_MS = 1e3;
const LOAD_BYTES = 1048576;
const READ_AGAIN_MS = 1e3;
const NAMED_OFFSETS_MAX = 100;
const SKIPPED = "coordinator record is skipped, as the config says";
const PRODUCER_FAULTS = [
	"INVALID_PRODUCER_EPOCH",
	"INVALID_TXN_STATE",
	"PRODUCER_FENCED"
];
var CoordinatorLog = class {
	#ports;
	#format;
	#partition;
	#leader;
	#skipping;
	#replayEnd;
	#events;
	#ageClock;
	#writtenMs = Number.NEGATIVE_INFINITY;
	#waiting = [];
	#waitingBytes = 0;
	#late = 0;
	#effectiveEnd;
	#isReading = false;
	#readAgainMs = Number.POSITIVE_INFINITY;
	#bytes = 0;
	#isReplayed = false;
	#isLoaded = false;
	#reload;
	#hasEnded = false;
	#outage;
	constructor(ports, format, { partition, leader, ...skipping }, events) {
		this.#ports = ports;
		this.#format = format;
		this.#partition = partition;
		this.#leader = leader;
		this.#skipping = skipping;
		this.#replayEnd = partition.log.endOffset;
		this.#events = events;
		this.#ageClock = new AgeClock(ports.clock, ports.bugs.has("offsets-expire-by-wall-clock"));
		partition.addConsumer(this);
	}
	get leaderEpoch() {
		return this.#leader.leaderEpoch;
	}
	get #goesOn() {
		return this.#ports.bugs.has("two-coordinators-answer");
	}
	get serves() {
		return !this.#hasEnded && (this.#partition.servesAsLeader() || this.#goesOn);
	}
	get isLoaded() {
		return this.#isLoaded;
	}
	get fault() {
		if (this.#outage !== void 0) return "COORDINATOR_NOT_AVAILABLE";
		if (!this.serves) return "NOT_COORDINATOR";
		return this.#isLoaded ? void 0 : "COORDINATOR_LOAD_IN_PROGRESS";
	}
	get outage() {
		return this.#outage;
	}
	get bytes() {
		return this.#bytes;
	}
	get ageMs() {
		return this.#ageClock.nowMs();
	}
	get unnotedMs() {
		return this.ageMs - this.#writtenMs;
	}
	get endOffset() {
		return this.#partition.log.endOffset;
	}
	get startOffset() {
		return this.#partition.log.startOffset;
	}
	get highWatermark() {
		return this.#leader.highWatermark;
	}
	append(records, write, timeoutMs, producer) {
		assert(records.length > 0, "an append has records");
		if (!this.serves) return "NOT_COORDINATOR";
		if (!this.#leader.hasMinIsr || this.#waitingBytes >= WAITING_BYTES_MAX) return "COORDINATOR_NOT_AVAILABLE";
		const builder = new BatchBuilder(producer && {
			transactional: true,
			producer: {
				...producer,
				baseSequence: -1
			}
		});
		const { ageMs } = this;
		for (const record of records) builder.append({
			...this.#format.encode(record),
			headers: []
		}, ageMs);
		const batch = builder.finish(this.#ports.checksum);
		if (batch.length > APPEND_BYTES_MAX) return this.#format.tooLarge;
		const checked = recordBatches(batch);
		const header = checked.batches[0]?.header;
		if (producer && header && beginsUnjoined(this.#ports, this.#partition, header, producer.joinedAfter)) return "COORDINATOR_NOT_AVAILABLE";
		const outcome = this.#appendBatch(checked);
		if (outcome.kind === "refused") {
			this.#ports.logger.warn("coordinator records could not be written", {
				topic: this.#partition.topic,
				code: outcome.code,
				reason: outcome.message
			});
			if (PRODUCER_FAULTS.includes(outcome.code)) return outcome.code;
			return outcome.code === "KAFKA_STORAGE_ERROR" ? "NOT_COORDINATOR" : "COORDINATOR_NOT_AVAILABLE";
		}
		this.#writtenMs = ageMs;
		const deadlineMs = this.#ports.clock.nowMs() + timeoutMs;
		const { baseOffset, endOffset } = outcome;
		this.#waiting.push({
			baseOffset,
			endOffset,
			deadlineMs,
			bytes: batch.length,
			write
		});
		this.#waitingBytes += batch.length;
		this.#bytes += batch.length;
	}
	#appendBatch(batch) {
		try {
			return this.#partition.append(batch, this.#leader);
		} catch (error) {
			this.#ports.stopProcess(error);
			throw error;
		}
	}
	step(concerns, run) {
		if (this.#hasEnded) return void 0;
		try {
			return run();
		} catch (error) {
			this.#fail(error, () => this.#offsetsOf(concerns));
			return;
		}
	}
	expire(nowMs) {
		if (nowMs >= this.#readAgainMs) {
			this.#readAgainMs = Number.POSITIVE_INFINITY;
			this.#isReading = false;
			this.moved();
		}
		for (;; this.#late++) {
			const next = this.#waiting[this.#late];
			if (next === void 0 || next.deadlineMs > nowMs) return;
			this.#applying(next.baseOffset, () => next.write.timedOut());
		}
	}
	load() {
		this.#replay().then(() => {
			if (this.#hasEnded) return;
			this.#isReplayed = true;
			this.#reached();
		}, (error) => {
			if (this.#hasEnded) return;
			if (!(error instanceof RequestError || error instanceof DiskError)) {
				this.#ports.stopProcess(error);
				return;
			}
			this.#events.loadFailed(error);
			this.#reload = this.#ports.timers.after(RELOAD_MS, () => this.load());
		});
	}
	#reached() {
		if (this.#isLoaded || this.#hasEnded || !this.#isReplayed || this.highWatermark < this.#replayEnd) return;
		this.#isLoaded = true;
		this.step(() => false, this.#events.loaded);
	}
	async #replay() {
		this.#bytes = 0;
		this.#effectiveEnd = void 0;
		const failures = [];
		const attempt = (offset, apply) => {
			try {
				apply();
			} catch (error) {
				if (this.#leavesOut(offset, error)) return;
				if (failures.length < NAMED_OFFSETS_MAX) failures.push({
					offset,
					error
				});
			}
		};
		await this.#readLog(this.#replayEnd, {
			goesOn: () => !this.#hasEnded,
			read: (bytes, from) => {
				this.#replayBatches(bytes, from, attempt);
				this.#bytes += bytes.length;
			}
		});
		if (this.#hasEnded) return;
		if (failures[0] !== void 0) {
			this.#fail(failures[0].error, () => Promise.resolve(failures.map(({ offset }) => offset)));
			return;
		}
		if (this.#writtenMs >= 0) this.#ageClock.continueFrom(this.#writtenMs);
		this.#effectiveEnd = this.#replayEnd;
		this.#takeEffect();
	}
	async #readLog(end, { goesOn, read }) {
		const { log } = this.#partition;
		let from = log.startOffset;
		while (from < end && goesOn()) {
			const { parts, bytes, nextOffset } = await log.read(from, {
				maxBytes: LOAD_BYTES,
				end,
				minOneBatch: true
			});
			if (bytes === 0 || !goesOn()) return;
			for (const part of parts) read(part, from);
			from = nextOffset;
		}
	}
	trimTo(offset) {
		if (!this.#hasEnded) this.#partition.log.advanceStartOffset(offset);
	}
	restartBytes(bytes) {
		this.#bytes = bytes;
	}
	moved() {
		this.#takeEffect();
		this.#reached();
	}
	leadershipEnded() {
		if (this.#goesOn) return;
		this.#hasEnded = true;
		this.#waiting = [];
		this.#waitingBytes = 0;
		this.#events.ended();
	}
	close() {
		this.#hasEnded = true;
		this.#reload?.cancel();
		this.#partition.removeConsumer(this);
	}
	#takeEffect() {
		while (this.#effectiveEnd !== void 0 && !this.#isReading && !this.#hasEnded) {
			const from = this.#commitWaiting(this.#effectiveEnd);
			const end = Math.min(this.#leader.highWatermark, this.#waiting[0]?.baseOffset ?? Number.POSITIVE_INFINITY);
			if (from >= end) return;
			const { log } = this.#partition;
			const limits = {
				maxBytes: LOAD_BYTES,
				end,
				minOneBatch: true
			};
			const read = log.read(Math.max(from, log.startOffset), limits);
			if (read instanceof Promise) this.#awaitRead(read, end);
			else this.#applyMarkers(read, end);
		}
	}
	#commitWaiting(from) {
		const { highWatermark } = this.#leader;
		let count = 0;
		let end = from;
		for (const { baseOffset, endOffset, bytes } of this.#waiting) {
			if (baseOffset !== end || endOffset > highWatermark) break;
			count++;
			end = endOffset;
			this.#waitingBytes -= bytes;
		}
		this.#effectiveEnd = end;
		const done = this.#waiting.splice(0, count);
		this.#late = Math.max(0, this.#late - count);
		for (const { baseOffset, write } of done) this.#applying(baseOffset, () => write.committed(baseOffset));
		return end;
	}
	#awaitRead(read, end) {
		this.#isReading = true;
		read.then((result) => {
			this.#isReading = false;
			if (this.#hasEnded) return;
			this.#applyMarkers(result, end);
			this.moved();
		}, (error) => {
			if (this.#hasEnded) return;
			const { topic, partition } = this.#partition;
			this.#ports.logger.error("markers of transactions cannot be read; retrying", {
				topic,
				partition,
				err: error
			});
			this.#readAgainMs = this.#ports.clock.nowMs() + READ_AGAIN_MS;
		});
	}
	#applyMarkers({ parts, bytes, nextOffset, release }, end) {
		for (const part of parts) for (const { header, position } of splitBatches(part)) if (isControl(header)) this.#applying(header.baseOffset, () => this.#applyMarker(part, header, position));
		release();
		this.#effectiveEnd = bytes === 0 ? end : nextOffset;
	}
	#applyMarker(bytes, header, position) {
		if (this.#skipping.skipped.has(header.baseOffset)) {
			this.#warn(SKIPPED, header.baseOffset);
			return;
		}
		const [record] = readBatchRecords(bytes, header, position);
		if (record !== void 0) this.#events.transactionEnded?.(header.producerId, decodeMarker(record).outcome);
	}
	#replayBatches(bytes, from, attempt) {
		for (const { header, position } of splitBatches(bytes)) attempt(header.baseOffset, () => {
			if (isControl(header)) {
				this.#applyMarker(bytes, header, position);
				return;
			}
			this.#writtenMs = header.maxTimestamp;
			const producerId = isTransactional(header) ? header.producerId : void 0;
			for (const { offset, key, value } of readBatchRecords(bytes, header, position)) {
				if (offset < from || key === null) continue;
				attempt(offset, () => this.#replayRecord({
					key,
					value
				}, {
					offset,
					producerId
				}));
			}
		});
	}
	#replayRecord({ key, value }, place) {
		const isSkipped = this.#skipping.skipped.has(place.offset);
		const record = this.#format.decode(key, isSkipped ? null : value);
		if (record !== void 0) this.#events.replayed(record, place);
		if (isSkipped) this.#warn(SKIPPED, place.offset);
		else if (record === void 0) this.#warn("coordinator record is of an unknown kind", place.offset);
	}
	#leavesOut(offset, error) {
		const { skipped, skipsUnreadable } = this.#skipping;
		if (!skipped.has(offset) && !(skipsUnreadable && error instanceof MalformedBytesError)) return false;
		const { topic, partition } = this.#partition;
		const fields = {
			topic,
			partition,
			offset,
			err: error
		};
		this.#ports.logger.error("coordinator record cannot be read and is skipped", fields);
		return true;
	}
	#warn(event, offset) {
		const { topic, partition } = this.#partition;
		this.#ports.logger.warn(event, {
			topic,
			partition,
			offset
		});
	}
	#applying(offset, apply) {
		if (this.#hasEnded) return;
		try {
			apply();
		} catch (error) {
			this.#fail(error, () => Promise.resolve([offset]));
		}
	}
	#fail(err, findOffsets) {
		if (this.#outage !== void 0) return;
		const { topic, partition } = this.#partition;
		const outage = {
			topic,
			partition,
			sinceMs: Math.floor(this.#ports.clock.wallMs()),
			reason: String(err),
			offsets: []
		};
		this.#outage = outage;
		this.close();
		this.#events.ended();
		findOffsets().then((offsets) => {
			this.#outage = {
				...outage,
				offsets
			};
			const fields = {
				topic,
				partition,
				offsets: offsets.join(),
				err,
				toDo: remedyOf(this.#outage)
			};
			this.#ports.logger.error("a coordinator is out of service", fields);
		}).catch(this.#ports.stopProcess);
	}
	async #offsetsOf(concerns) {
		const latest = /* @__PURE__ */ new Map();
		const note = ({ key, value }, offset) => {
			const record = this.#format.decode(key, value);
			if (record === void 0 || !concerns(record)) return;
			if (value === null || this.#skipping.skipped.has(offset)) latest.delete(key.join());
			else latest.set(key.join(), offset);
		};
		const read = (bytes, from) => {
			for (const { header, position } of splitBatches(bytes)) {
				if (isControl(header)) continue;
				ifReadable(() => {
					for (const { offset, key, value } of readBatchRecords(bytes, header, position)) if (offset >= from && key !== null) ifReadable(() => note({
						key,
						value
					}, offset));
				});
			}
		};
		try {
			await this.#readLog(this.endOffset, {
				goesOn: () => this.#partition.leader === this.#leader,
				read
			});
		} catch (error) {
			if (!(error instanceof RequestError || error instanceof DiskError)) throw error;
			const { topic, partition } = this.#partition;
			this.#ports.logger.error("the records of a failed coordinator cannot be read", {
				topic,
				partition,
				err: error
			});
			return [];
		}
		return [...latest.values()].sort((left, right) => right - left).slice(0, NAMED_OFFSETS_MAX);
	}
};
function ifReadable(read) {
	try {
		read();
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
	}
}
// packages/cluster/broker/src/groups/group-types.ts
function membersText([first, ...others]) {
	return others.length === 0 ? `member ${first}` : `member ${first} and ${others.length} more`;
}
const NO_BYTES = /* @__PURE__ */ new Uint8Array(0);
function refusedJoin(error, memberId) {
	return {
		error,
		generation: -1,
		memberId,
		protocolType: null,
		protocol: null,
		leader: "",
		skipAssignment: false,
		members: []
	};
}
function refusedSync(error) {
	return {
		error,
		protocolType: null,
		protocol: null,
		assignment: NO_BYTES
	};
}
// packages/cluster/broker/src/groups/group-roster.ts
var GroupRoster = class {
	#members = /* @__PURE__ */ new Map();
	#static = /* @__PURE__ */ new Map();
	#support = /* @__PURE__ */ new Map();
	#leader = null;
	#joining = 0;
	#metadataBytes = 0;
	get size() {
		return this.#members.size;
	}
	get joining() {
		return this.#joining;
	}
	get metadataBytes() {
		return this.#metadataBytes;
	}
	get leader() {
		return this.#leader;
	}
	members() {
		return this.#members.values();
	}
	get(memberId) {
		return this.#members.get(memberId);
	}
	has(memberId) {
		return this.#members.has(memberId);
	}
	staticMember(instanceId) {
		const memberId = this.#static.get(instanceId);
		return memberId === void 0 ? void 0 : this.#members.get(memberId);
	}
	add(memberId, join) {
		const { instanceId, clientId, clientHost, sessionTimeoutMs, rebalanceTimeoutMs, protocols } = join;
		const member = {
			memberId,
			instanceId,
			clientId,
			clientHost,
			sessionTimeoutMs,
			rebalanceTimeoutMs,
			protocols,
			assignment: NO_BYTES,
			joinTicket: void 0,
			syncTicket: void 0,
			isNew: true,
			sessionDeadlineMs: Number.POSITIVE_INFINITY
		};
		this.#enter(member);
		return member;
	}
	restore(snapshot, protocol) {
		const { subscription, ...told } = snapshot;
		const member = {
			...told,
			protocols: [{
				name: protocol,
				metadata: subscription
			}],
			joinTicket: void 0,
			syncTicket: void 0,
			isNew: false,
			sessionDeadlineMs: Number.POSITIVE_INFINITY
		};
		this.#enter(member);
		return member;
	}
	restoreLeader(memberId) {
		if (memberId !== null && this.#members.has(memberId)) this.#leader = memberId;
	}
	remove(member) {
		assert(this.#members.get(member.memberId) === member, "a removed member is in the group", { id: member.memberId });
		this.setJoin(member, void 0);
		this.#members.delete(member.memberId);
		if (member.instanceId !== null) this.#static.delete(member.instanceId);
		this.#count(member.protocols, -1);
		if (this.#leader === member.memberId) this.#leader = this.#members.keys().next().value ?? null;
	}
	rename(member, memberId) {
		const { instanceId, memberId: before } = member;
		assert(instanceId !== null && !this.#members.has(memberId), "a static member gets a new id", { memberId });
		this.#members.delete(before);
		member.memberId = memberId;
		this.#members.set(memberId, member);
		this.#static.set(instanceId, memberId);
		if (this.#leader === before) this.#leader = memberId;
	}
	setProtocols(member, protocols) {
		this.#count(member.protocols, -1);
		member.protocols = protocols;
		this.#count(protocols, 1);
	}
	setJoin(member, ticket) {
		this.#joining += (ticket === void 0 ? 0 : 1) - (member.joinTicket === void 0 ? 0 : 1);
		member.joinTicket = ticket;
	}
	electJoined() {
		if (this.#leader !== null && this.#members.get(this.#leader)?.joinTicket !== void 0) return true;
		for (const member of this.#members.values()) {
			if (member.joinTicket === void 0) continue;
			this.#leader = member.memberId;
			return true;
		}
		return false;
	}
	knowOneOf(protocols) {
		return protocols.some(({ name }) => this.#support.get(name) === this.#members.size);
	}
	selectProtocol() {
		const votes = /* @__PURE__ */ new Map();
		for (const { protocols } of this.#members.values()) {
			const vote = protocols.find(({ name }) => this.#support.get(name) === this.#members.size);
			const { name } = present(vote, "a protocol that all members support");
			votes.set(name, (votes.get(name) ?? 0) + 1);
		}
		let best;
		for (const [name, count] of votes) if (best === void 0 || count > (votes.get(best) ?? 0)) best = name;
		return present(best, "a vote");
	}
	joined(protocol) {
		return [...this.#members.values()].map((member) => ({
			memberId: member.memberId,
			instanceId: member.instanceId,
			metadata: metadataIn(member, protocol)
		}));
	}
	#enter(member) {
		assert(!this.#members.has(member.memberId), "a member is added once", { memberId: member.memberId });
		this.#members.set(member.memberId, member);
		if (member.instanceId !== null) this.#static.set(member.instanceId, member.memberId);
		this.#count(member.protocols, 1);
		this.#leader ??= member.memberId;
	}
	#count(protocols, change) {
		for (const { name, metadata } of protocols) {
			const count = (this.#support.get(name) ?? 0) + change;
			if (count === 0) this.#support.delete(name);
			else this.#support.set(name, count);
			this.#metadataBytes += change * metadata.length;
		}
	}
};
function metadataIn(member, protocol) {
	return member.protocols.find(({ name }) => name === protocol)?.metadata ?? NO_BYTES;
}
// packages/cluster/broker/src/groups/group-body.ts
const NEVER$2 = Number.POSITIVE_INFINITY;
var GroupBody = class {
	roster = new GroupRoster();
	pending = /* @__PURE__ */ new Map();
	unsynced = /* @__PURE__ */ new Set();
	state = "Empty";
	stateSinceMs = -1;
	generation = 0;
	protocolType = null;
	protocol = null;
	joinDeadlineMs = NEVER$2;
	syncDeadlineMs = NEVER$2;
	dueMs = NEVER$2;
	#storing = /* @__PURE__ */ new Map();
	#token = 0;
	#effects = [];
	enter(state, now) {
		this.state = state;
		this.stateSinceMs = now.ageMs;
	}
	snapshot(assignmentOf) {
		const { protocolType, generation, protocol, stateSinceMs, roster } = this;
		const members = [...roster.members()].map((member) => ({
			memberId: member.memberId,
			instanceId: member.instanceId,
			clientId: member.clientId,
			clientHost: member.clientHost,
			rebalanceTimeoutMs: member.rebalanceTimeoutMs,
			sessionTimeoutMs: member.sessionTimeoutMs,
			subscription: metadataIn(member, protocol),
			assignment: assignmentOf(member)
		}));
		const leader = members.length === 0 ? null : roster.leader;
		return {
			protocolType: protocolType ?? "",
			generation,
			protocol,
			leader,
			stateSinceMs,
			members
		};
	}
	persist(snapshot, stored) {
		const token = ++this.#token;
		this.#storing.set(token, stored);
		this.#effects.push({
			kind: "persist",
			token,
			snapshot
		});
	}
	persisted(token, error, now) {
		const stored = this.#storing.get(token);
		assert(stored !== void 0, "a snapshot has one outcome", { token });
		this.#storing.delete(token);
		stored(error, now);
	}
	memberFault(from, generation) {
		if (this.state === "Dead") return "COORDINATOR_NOT_AVAILABLE";
		const error = this.identityFault(from);
		if (error !== void 0) return error;
		return generation === this.generation ? void 0 : "ILLEGAL_GENERATION";
	}
	identityFault({ memberId, instanceId }) {
		if (instanceId === null) return this.roster.has(memberId) ? void 0 : "UNKNOWN_MEMBER_ID";
		const current = this.roster.staticMember(instanceId);
		if (current === void 0) return "UNKNOWN_MEMBER_ID";
		return current.memberId === memberId ? void 0 : "FENCED_INSTANCE_ID";
	}
	touch(member, now) {
		member.sessionDeadlineMs = now.ms + member.sessionTimeoutMs;
		this.due(member.sessionDeadlineMs);
	}
	remove(member) {
		this.answerJoin(member, refusedJoin("UNKNOWN_MEMBER_ID", ""));
		this.answerSync(member, refusedSync("UNKNOWN_MEMBER_ID"));
		this.unsynced.delete(member.memberId);
		this.roster.remove(member);
	}
	currentGeneration(memberId, { withMembers }) {
		return {
			error: void 0,
			generation: this.generation,
			protocolType: this.protocolType,
			protocol: this.protocol,
			leader: this.roster.leader ?? "",
			memberId,
			skipAssignment: false,
			members: withMembers ? this.roster.joined(this.protocol ?? "") : []
		};
	}
	answerJoin(member, answer) {
		if (member.joinTicket !== void 0) this.joined(member.joinTicket, answer);
		this.roster.setJoin(member, void 0);
	}
	answerSync(member, answer) {
		if (member.syncTicket !== void 0) this.synced(member.syncTicket, answer);
		member.syncTicket = void 0;
	}
	joined(ticket, answer) {
		this.#effects.push({
			kind: "joined",
			ticket,
			answer
		});
	}
	synced(ticket, answer) {
		this.#effects.push({
			kind: "synced",
			ticket,
			answer
		});
	}
	rebalanced(rebalance) {
		this.#effects.push({
			kind: "rebalanced",
			...rebalance
		});
	}
	due(atMs) {
		this.dueMs = Math.min(this.dueMs, atMs);
	}
	findDue() {
		this.dueMs = Math.min(this.joinDeadlineMs, this.syncDeadlineMs);
		for (const deadlineMs of this.pending.values()) this.due(deadlineMs);
		for (const member of this.roster.members()) if (isJudged(member)) this.due(member.sessionDeadlineMs);
	}
	take() {
		const effects = this.#effects;
		this.#effects = [];
		return effects;
	}
};
function isJudged(member) {
	return member.isNew || member.joinTicket === void 0 && member.syncTicket === void 0;
}
// packages/cluster/broker/src/groups/member-bytes.ts
const CONSUMER$2 = "consumer";
const EMPTY_CONSUMER_ASSIGNMENT = encodeConsumerAssignment(0, {
	assignedPartitions: [],
	userData: null
});
function emptyAssignment(protocolType) {
	return protocolType === CONSUMER$2 ? EMPTY_CONSUMER_ASSIGNMENT : NO_BYTES;
}
function subscribedTopics({ protocolType, protocol, roster }) {
	if (protocolType !== CONSUMER$2) return void 0;
	const topics = /* @__PURE__ */ new Set();
	for (const member of roster.members()) try {
		for (const topic of decodeConsumerSubscription(metadataIn(member, protocol)).topics) topics.add(topic);
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
		return;
	}
	return topics;
}
function subscriptionChange(protocolType, metadata) {
	if (protocolType !== CONSUMER$2) return void 0;
	try {
		const [before, after] = [decodeConsumerSubscription(metadata.before), decodeConsumerSubscription(metadata.after)];
		if ([...before.topics].sort().join() !== [...after.topics].sort().join()) return "changed its subscription";
		const ownedIn = ({ ownedPartitions }) => ownedPartitions.flatMap(({ topic, partitions }) => partitions.map((partition) => `${topic}/${partition}`));
		const owned = new Set(ownedIn(after));
		return ownedIn(before).every((each) => owned.has(each)) ? void 0 : "gave up partitions for other members";
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
		return;
	}
}
// packages/cluster/broker/src/groups/group-joining.ts
const NEW_MEMBER_JOIN_MS = 3e5;
const PROTOCOLS_PER_MEMBER_MAX = 64;
var GroupJoining = class {
	#body;
	#limits;
	#rebalance;
	constructor(body, limits, rebalance) {
		this.#body = body;
		this.#limits = limits;
		this.#rebalance = rebalance;
	}
	join(request, now) {
		const join = {
			...request,
			protocols: withoutRepetition(request.protocols)
		};
		const error = this.#fault(join);
		if (error !== void 0) this.#refuse(join, error);
		else if (join.memberId === "") this.#first(join, now);
		else if (this.#body.pending.has(join.memberId)) this.#add(join.memberId, join, now);
		else this.#again(join, now);
	}
	#fault(join) {
		const { state, roster, pending } = this.#body;
		if (state === "Dead") return "COORDINATOR_NOT_AVAILABLE";
		const before = roster.get(join.memberId);
		const othersBytes = roster.metadataBytes - bytesOf$1(before?.protocols ?? []);
		const fault = protocolsFault(join.protocols, othersBytes, this.#limits);
		if (fault !== void 0) return fault;
		if (!this.#hasRoomFor(join)) {
			if (before !== void 0) this.#body.remove(before);
			return "GROUP_MAX_SIZE_REACHED";
		}
		if (!this.#fits(join)) return "INCONSISTENT_GROUP_PROTOCOL";
		if (join.memberId === "" || pending.has(join.memberId)) return void 0;
		return this.#body.identityFault(join);
	}
	#hasRoomFor({ memberId, instanceId }) {
		const { state, roster, pending } = this.#body;
		const { groupSizeMax } = this.#limits;
		if (memberId === "" && pending.size >= groupSizeMax) return false;
		const member = memberId === "" && instanceId !== null ? roster.staticMember(instanceId) : roster.get(memberId);
		if (state !== "PreparingRebalance") return member !== void 0 || roster.size < groupSizeMax;
		return member?.joinTicket !== void 0 || roster.joining < groupSizeMax;
	}
	#fits({ protocolType, protocols }) {
		const { roster } = this.#body;
		if (roster.size === 0) return protocolType !== "" && protocols.length > 0;
		return this.#body.protocolType === protocolType && roster.knowOneOf(protocols);
	}
	#first(join, now) {
		const { instanceId, newMemberId } = join;
		const before = instanceId === null ? void 0 : this.#body.roster.staticMember(instanceId);
		if (before !== void 0) this.#replace(before, join, now);
		else if (instanceId === null && join.canRetryWithId) {
			const deadlineMs = now.ms + join.sessionTimeoutMs;
			this.#body.pending.set(newMemberId, deadlineMs);
			this.#body.due(deadlineMs);
			this.#refuse({
				...join,
				memberId: newMemberId
			}, "MEMBER_ID_REQUIRED");
		} else this.#add(newMemberId, join, now);
	}
	#add(memberId, join, now) {
		const body = this.#body;
		body.pending.delete(memberId);
		if (body.roster.size === 0) body.protocolType = join.protocolType;
		const member = body.roster.add(memberId, join);
		body.roster.setJoin(member, join.ticket);
		member.sessionDeadlineMs = now.ms + NEW_MEMBER_JOIN_MS;
		body.due(member.sessionDeadlineMs);
		this.#rebalance.newcomer();
		this.#rebalance.prepare(now, `member ${memberId} joined`);
	}
	#again(join, now) {
		const body = this.#body;
		const member = body.roster.get(join.memberId);
		assert(member !== void 0, "a known member joins again", { memberId: join.memberId });
		const isSame = sameProtocols(member.protocols, join.protocols);
		const isLeader = body.roster.leader === member.memberId;
		if (isSame && (body.state === "CompletingRebalance" || body.state === "Stable" && !isLeader)) {
			body.touch(member, now);
			body.joined(join.ticket, body.currentGeneration(member.memberId, { withMembers: isLeader }));
			return;
		}
		const before = metadataIn(member, body.protocol);
		this.#update(member, join);
		if (body.state === "PreparingRebalance") return;
		const why = subscriptionChange(body.protocolType, {
			before,
			after: metadataIn(member, body.protocol)
		}) ?? (isLeader ? "leads the group and asked for a new assignment" : "joined again with other metadata");
		this.#rebalance.prepare(now, `member ${member.memberId} ${why}`);
	}
	#update(member, join) {
		const { roster } = this.#body;
		roster.setProtocols(member, join.protocols);
		member.clientId = join.clientId;
		member.clientHost = join.clientHost;
		member.sessionTimeoutMs = join.sessionTimeoutMs;
		member.rebalanceTimeoutMs = join.rebalanceTimeoutMs;
		this.#body.answerJoin(member, refusedJoin("REBALANCE_IN_PROGRESS", member.memberId));
		roster.setJoin(member, join.ticket);
	}
	#replace(member, join, now) {
		const body = this.#body;
		const leaderBefore = body.roster.leader ?? "";
		const { memberId: before } = member;
		body.answerJoin(member, refusedJoin("FENCED_INSTANCE_ID", before));
		body.answerSync(member, refusedSync("FENCED_INSTANCE_ID"));
		body.roster.rename(member, join.newMemberId);
		if (body.unsynced.delete(before)) body.unsynced.add(join.newMemberId);
		this.#update(member, join);
		body.touch(member, now);
		if (body.state !== "Stable" || body.roster.selectProtocol() !== body.protocol) {
			const why = body.state === "Stable" ? "with another assignor" : "during a rebalance";
			this.#rebalance.prepare(now, `the static member ${member.instanceId} restarted ${why}`);
			return;
		}
		body.persist(body.snapshot(({ assignment }) => assignment), (error, then) => this.#replaced(member, {
			join,
			leaderBefore,
			error
		}, then));
	}
	#replaced(member, of, now) {
		const body = this.#body;
		const { join, leaderBefore, error } = of;
		if (member.joinTicket !== join.ticket || body.state !== "Stable") return;
		body.roster.setJoin(member, void 0);
		body.touch(member, now);
		if (error !== void 0) {
			body.joined(join.ticket, refusedJoin(error, ""));
			return;
		}
		const isLeader = body.roster.leader === member.memberId;
		const answer = body.currentGeneration(member.memberId, { withMembers: isLeader && join.canSkipAssignment });
		if (join.canSkipAssignment) body.joined(join.ticket, {
			...answer,
			skipAssignment: isLeader
		});
		else body.joined(join.ticket, {
			...answer,
			leader: leaderBefore
		});
	}
	#refuse({ ticket, memberId }, error) {
		this.#body.joined(ticket, refusedJoin(error, memberId));
	}
};
function protocolsFault(protocols, othersBytes, { memberMetadataBytesMax, groupMetadataBytesMax }) {
	if (protocols.length > PROTOCOLS_PER_MEMBER_MAX) return "INCONSISTENT_GROUP_PROTOCOL";
	const bytes = bytesOf$1(protocols);
	return bytes <= memberMetadataBytesMax && othersBytes + bytes <= groupMetadataBytesMax ? void 0 : "GROUP_MAX_SIZE_REACHED";
}
function sameProtocols(left, right) {
	if (left.length !== right.length) return false;
	return left.every(({ name, metadata }, index) => {
		const other = right[index];
		return other !== void 0 && other.name === name && bytesEqual(other.metadata, metadata);
	});
}
function withoutRepetition(protocols) {
	const names = /* @__PURE__ */ new Set();
	return protocols.filter(({ name }) => !names.has(name) && names.add(name));
}
function bytesOf$1(protocols) {
	return protocols.reduce((sum, { metadata }) => sum + metadata.length, 0);
}
// packages/cluster/broker/src/groups/generation.ts
const GENERATION_MAX = 2 ** 31 - 1;
function nextGeneration(generation) {
	return generation === GENERATION_MAX ? 1 : generation + 1;
}
// packages/cluster/broker/src/groups/group-rebalance.ts
const NEVER$1 = Number.POSITIVE_INFINITY;
var GroupRebalance = class {
	#body;
	#limits;
	#bugs;
	#initialLeftMs;
	#hasNewcomer = false;
	#storingGeneration;
	constructor(body, limits, bugs) {
		this.#body = body;
		this.#limits = limits;
		this.#bugs = bugs;
	}
	newcomer() {
		const { state, generation } = this.#body;
		if (state === "PreparingRebalance" && generation === 0) this.#hasNewcomer = true;
	}
	prepare(now, cause) {
		const body = this.#body;
		if (body.state === "PreparingRebalance" || body.state === "Dead") return;
		if (body.state === "CompletingRebalance") this.#dropAssignment("REBALANCE_IN_PROGRESS", now);
		body.syncDeadlineMs = NEVER$1;
		const timeoutMs = this.#timeoutMs();
		if (body.state === "Empty") {
			const delayMs = this.#limits.initialRebalanceDelayMs;
			this.#initialLeftMs = Math.max(0, timeoutMs - delayMs);
			this.#hasNewcomer = false;
			this.#awaitJoins(now.ms + delayMs);
		} else {
			this.#initialLeftMs = void 0;
			this.#awaitJoins(now.ms + timeoutMs);
		}
		body.enter("PreparingRebalance", now);
		body.rebalanced({
			summary: "a rebalance began",
			cause
		});
	}
	expel(members, now, failure) {
		if (members.length === 0) return;
		const cause = `${membersText(members.map(({ memberId }) => memberId))} ${failure}`;
		if (this.#body.state === "PreparingRebalance") this.#body.rebalanced({
			summary: "the rebalance lost a member",
			cause
		});
		for (const member of members) this.#body.remove(member);
		this.prepare(now, cause);
	}
	completeIfAllJoined(now) {
		const { state, pending, roster } = this.#body;
		if (state !== "PreparingRebalance" || this.#initialLeftMs !== void 0) return;
		if (pending.size === 0 && roster.joining === roster.size || roster.joining > 0 && this.#bugs.has("rebalance-awaits-nobody")) this.#complete(now);
	}
	tick(now) {
		if (this.#body.syncDeadlineMs <= now.ms) this.#expelUnsynced(now);
		this.completeIfAllJoined(now);
		if (this.#body.joinDeadlineMs <= now.ms) this.#joinTimeIsUp(now);
	}
	storeAssignment(sync, leader, now) {
		const body = this.#body;
		const { generation } = body;
		if (this.#storingGeneration === generation) return;
		const assignments = /* @__PURE__ */ new Map();
		let bytes = 0;
		for (const { memberId } of body.roster.members()) {
			const given = sync.assignments.get(memberId) ?? NO_BYTES;
			const assignment = given.length > 0 ? given : emptyAssignment(body.protocolType);
			assignments.set(memberId, assignment);
			bytes += assignment.length;
		}
		if (bytes > this.#limits.groupMetadataBytesMax) {
			body.answerSync(leader, refusedSync("INVALID_REQUEST"));
			return;
		}
		this.#storingGeneration = generation;
		const snapshot = body.snapshot(({ memberId }) => assignments.get(memberId) ?? NO_BYTES);
		body.persist({
			...snapshot,
			stateSinceMs: now.ageMs
		}, (error, then) => {
			if (this.#storingGeneration === generation) this.#storingGeneration = void 0;
			if (body.state === "CompletingRebalance" && body.generation === generation) this.#assignmentStored(assignments, error, then);
		});
	}
	handsOld({ memberId, assignment }) {
		return this.#body.roster.leader !== memberId && assignment.length > 0 && this.#bugs.has("sync-hands-old-assignment");
	}
	assignmentOf({ assignment }) {
		const { protocolType, protocol } = this.#body;
		return {
			error: void 0,
			protocolType,
			protocol,
			assignment
		};
	}
	#assignmentStored(assignments, error, now) {
		const body = this.#body;
		if (error !== void 0) {
			this.#dropAssignment(error, now);
			this.prepare(now, `the assignment could not be stored (${error})`);
			this.completeIfAllJoined(now);
			return;
		}
		body.enter("Stable", now);
		for (const member of body.roster.members()) {
			member.assignment = assignments.get(member.memberId) ?? NO_BYTES;
			body.answerSync(member, this.assignmentOf(member));
			body.touch(member, now);
		}
	}
	#awaitJoins(deadlineMs) {
		this.#body.joinDeadlineMs = deadlineMs;
		this.#body.due(deadlineMs);
	}
	#joinTimeIsUp(now) {
		const { roster } = this.#body;
		const leftMs = this.#initialLeftMs ?? 0;
		if (this.#hasNewcomer && leftMs > 0) {
			this.#hasNewcomer = false;
			const delayMs = Math.min(this.#limits.initialRebalanceDelayMs, leftMs);
			this.#initialLeftMs = leftMs - delayMs;
			this.#awaitJoins(now.ms + delayMs);
			return;
		}
		const late = [...roster.members()].filter(({ joinTicket, instanceId }) => joinTicket === void 0 && instanceId === null);
		this.expel(late, now, `did not join again within the rebalance timeout of ${secondsText(this.#timeoutMs())}`);
		this.#complete(now);
	}
	#complete(now) {
		const body = this.#body;
		const { roster } = body;
		this.#initialLeftMs = void 0;
		if (roster.size > 0 && !roster.electJoined()) {
			this.#awaitJoins(now.ms + this.#timeoutMs());
			return;
		}
		body.joinDeadlineMs = NEVER$1;
		body.generation = nextGeneration(body.generation);
		body.unsynced.clear();
		if (roster.size === 0) {
			body.protocol = null;
			body.enter("Empty", now);
			body.persist(body.snapshot(() => NO_BYTES), () => void 0);
			return;
		}
		body.protocol = roster.selectProtocol();
		body.enter("CompletingRebalance", now);
		for (const member of roster.members()) {
			const withMembers = member.memberId === roster.leader;
			body.answerJoin(member, body.currentGeneration(member.memberId, { withMembers }));
			member.isNew = false;
			body.touch(member, now);
			body.unsynced.add(member.memberId);
		}
		body.syncDeadlineMs = now.ms + this.#timeoutMs();
		body.due(body.syncDeadlineMs);
	}
	#dropAssignment(error, now) {
		const body = this.#body;
		for (const member of body.roster.members()) {
			member.assignment = NO_BYTES;
			if (member.syncTicket !== void 0) body.touch(member, now);
			body.answerSync(member, refusedSync(error));
		}
	}
	#expelUnsynced(now) {
		const body = this.#body;
		body.syncDeadlineMs = NEVER$1;
		if (body.state !== "CompletingRebalance" && body.state !== "Stable") return;
		const late = [...body.roster.members()].filter(({ memberId }) => body.unsynced.has(memberId));
		this.expel(late, now, `fetched no assignment within the rebalance timeout of ${secondsText(this.#timeoutMs())}`);
	}
	#timeoutMs() {
		let longestMs = 0;
		for (const { rebalanceTimeoutMs } of this.#body.roster.members()) longestMs = Math.max(longestMs, rebalanceTimeoutMs);
		return longestMs;
	}
};
// packages/cluster/broker/src/groups/group.ts
var Group = class Group {
	#body = new GroupBody();
	#rebalance;
	#joining;
	constructor(limits, bugs = NO_BUGS) {
		this.#rebalance = new GroupRebalance(this.#body, limits, bugs);
		this.#joining = new GroupJoining(this.#body, limits, this.#rebalance);
	}
	static restore(limits, snapshot, now, bugs = NO_BUGS) {
		const group = new Group(limits, bugs);
		const body = group.#body;
		body.generation = snapshot.generation;
		body.protocolType = snapshot.protocolType === "" ? null : snapshot.protocolType;
		body.stateSinceMs = snapshot.stateSinceMs;
		if (snapshot.members.length === 0) return group;
		body.protocol = snapshot.protocol;
		body.state = "Stable";
		for (const each of snapshot.members) body.touch(body.roster.restore(each, snapshot.protocol ?? ""), now);
		body.roster.restoreLeader(snapshot.leader);
		return group;
	}
	get state() {
		return this.#body.state;
	}
	get stateSinceMs() {
		return this.#body.stateSinceMs;
	}
	get generation() {
		return this.#body.generation;
	}
	get protocolType() {
		return this.#body.protocolType;
	}
	get protocol() {
		return this.#body.protocol;
	}
	get members() {
		return this.#body.roster.members();
	}
	get size() {
		return this.#body.roster.size;
	}
	get isBlank() {
		const { state, generation, pending } = this.#body;
		return state === "Empty" && generation === 0 && pending.size === 0;
	}
	get dueMs() {
		return this.#body.dueMs;
	}
	subscribedTopics() {
		return subscribedTopics(this.#body);
	}
	snapshot() {
		return this.#body.snapshot(({ assignment }) => assignment);
	}
	join(request, now) {
		this.#joining.join(request, now);
		this.#rebalance.completeIfAllJoined(now);
		return this.#body.take();
	}
	sync(sync, now) {
		const body = this.#body;
		const error = this.#syncFault(sync);
		const member = body.roster.get(sync.memberId);
		if (error !== void 0 || member === void 0) {
			body.synced(sync.ticket, refusedSync(error ?? "UNKNOWN_MEMBER_ID"));
			return body.take();
		}
		body.unsynced.delete(member.memberId);
		if (body.state === "Stable" || this.#rebalance.handsOld(member)) {
			body.touch(member, now);
			body.synced(sync.ticket, this.#rebalance.assignmentOf(member));
			return body.take();
		}
		body.answerSync(member, refusedSync("REBALANCE_IN_PROGRESS"));
		member.syncTicket = sync.ticket;
		if (body.roster.leader === member.memberId) this.#rebalance.storeAssignment(sync, member, now);
		return body.take();
	}
	heartbeat(from, now) {
		const body = this.#body;
		const error = body.memberFault(from, from.generation);
		if (error !== void 0) return error;
		const member = body.roster.get(from.memberId);
		if (member !== void 0) body.touch(member, now);
		return body.state === "PreparingRebalance" ? "REBALANCE_IN_PROGRESS" : void 0;
	}
	checkCommit(from, now) {
		const body = this.#body;
		if (body.state === "Empty" && from.generation < 0) return void 0;
		if (from.generation < 0 && from.memberId === "" && from.instanceId === null) return "UNKNOWN_MEMBER_ID";
		const error = body.memberFault(from, from.generation);
		if (error !== void 0) return error;
		if (body.state === "CompletingRebalance") return "REBALANCE_IN_PROGRESS";
		const member = body.roster.get(from.memberId);
		if (member !== void 0) body.touch(member, now);
	}
	leave(leaving, now) {
		const outcomes = leaving.map((each) => this.#leave(each, now));
		this.#rebalance.completeIfAllJoined(now);
		return {
			outcomes,
			effects: this.#body.take()
		};
	}
	rebalance(now) {
		if (this.size > 0) this.#rebalance.prepare(now, "only members with the classic protocol are left");
		return this.#body.take();
	}
	persisted(token, error, now) {
		this.#body.persisted(token, error, now);
		return this.#body.take();
	}
	tick(now, stalledMs) {
		const body = this.#body;
		if (now.ms < body.dueMs) return [];
		const judgedMs = now.ms - stalledMs;
		for (const [memberId, deadlineMs] of body.pending) if (deadlineMs <= judgedMs) body.pending.delete(memberId);
		for (const member of [...body.roster.members()]) {
			if (!isJudged(member) || member.sessionDeadlineMs > judgedMs) continue;
			const silence = `sent no heartbeat for ${secondsText(member.sessionTimeoutMs)}`;
			this.#rebalance.expel([member], now, member.isNew ? "waited too long for its first generation" : silence);
		}
		this.#rebalance.tick(now);
		body.findDue();
		return body.take();
	}
	end(error) {
		const body = this.#body;
		for (const member of body.roster.members()) {
			body.answerJoin(member, refusedJoin(error, member.memberId));
			body.answerSync(member, refusedSync(error));
		}
		body.state = "Dead";
		body.dueMs = Number.POSITIVE_INFINITY;
		return body.take();
	}
	#syncFault(sync) {
		const body = this.#body;
		const error = body.memberFault(sync, sync.generation);
		if (error !== void 0) return error;
		if (sync.protocolType !== null && sync.protocolType !== body.protocolType) return "INCONSISTENT_GROUP_PROTOCOL";
		if (sync.protocol !== null && sync.protocol !== body.protocol) return "INCONSISTENT_GROUP_PROTOCOL";
		return body.state === "PreparingRebalance" ? "REBALANCE_IN_PROGRESS" : void 0;
	}
	#leave(leaving, now) {
		const body = this.#body;
		if (body.state === "Dead") return "COORDINATOR_NOT_AVAILABLE";
		const { memberId, instanceId } = leaving;
		if (body.pending.delete(memberId)) return void 0;
		const error = memberId === "" ? void 0 : body.identityFault(leaving);
		if (error !== void 0) return error;
		const byName = instanceId === null ? void 0 : body.roster.staticMember(instanceId);
		const member = memberId === "" ? byName : body.roster.get(memberId);
		if (member === void 0) return "UNKNOWN_MEMBER_ID";
		body.remove(member);
		this.#rebalance.prepare(now, `member ${member.memberId} ${memberId === "" ? "was removed by its instance id" : "left"}`);
	}
};
// packages/cluster/broker/src/groups/group-offsets.ts
var GroupOffsets = class {
	#topics = /* @__PURE__ */ new Map();
	#transactions = /* @__PURE__ */ new Map();
	#size = 0;
	get size() {
		return this.#size;
	}
	get hasPending() {
		return this.#transactions.size > 0;
	}
	committed(topic, partition) {
		return this.#topics.get(topic)?.get(partition)?.committed;
	}
	isPending(topic, partition) {
		return this.#topics.get(topic)?.get(partition)?.pending !== void 0;
	}
	has(topic, partition) {
		return this.#topics.get(topic)?.has(partition) ?? false;
	}
	topics() {
		return this.#topics.keys();
	}
	*partitionsOf(topic) {
		for (const [partition, { committed, pending }] of this.#topics.get(topic) ?? []) if (committed !== void 0 || pending !== void 0) yield partition;
	}
	append({ topic, partition }, entry) {
		const place = this.#place(topic, partition);
		place.appended ??= {
			count: 0,
			last: null
		};
		place.appended.count++;
		place.appended.last = entry;
	}
	apply({ topic, partition }, entry, recordOffset) {
		const place = this.#place(topic, partition);
		place.committed = entry ?? void 0;
		place.recordOffset = recordOffset;
		if (place.appended !== void 0 && --place.appended.count === 0) place.appended = void 0;
		this.#dropIfEmpty(place);
	}
	appendPending({ topic, partition }, producerId) {
		this.#pending(this.#place(topic, partition), producerId).appended++;
	}
	applyPending({ topic, partition }, producerId, entry, recordOffset) {
		const pending = this.#pending(this.#place(topic, partition), producerId);
		pending.last = {
			entry,
			recordOffset
		};
		pending.appended = Math.max(0, pending.appended - 1);
	}
	endTransaction(producerId, outcome) {
		for (const place of [...this.#transactions.get(producerId) ?? []]) {
			const pending = this.#pending(place, producerId);
			const { last } = pending;
			pending.last = void 0;
			if (outcome === "commit" && last !== void 0 && last.recordOffset > place.recordOffset) {
				place.committed = last.entry;
				place.recordOffset = last.recordOffset;
			}
			if (pending.appended > 0) continue;
			place.pending?.delete(producerId);
			if (place.pending?.size === 0) place.pending = void 0;
			const places = this.#transactions.get(producerId);
			places?.delete(place);
			if (places?.size === 0) this.#transactions.delete(producerId);
			this.#dropIfEmpty(place);
		}
		return this.#transactions.has(producerId);
	}
	*latest() {
		for (const [topic, partitions] of this.#topics) for (const [partition, { committed, appended }] of partitions) {
			const entry = appended === void 0 ? committed : appended.last ?? void 0;
			if (entry !== void 0) yield {
				topic,
				partition,
				entry
			};
		}
	}
	expired(rule, of) {
		const found = [];
		if (rule.kind === "never") return found;
		for (const [topic, partitions] of this.#topics) {
			if (rule.kind === "unread" && rule.topics.has(topic)) continue;
			for (const [partition, { committed, appended, pending }] of partitions) {
				if (committed === void 0 || appended !== void 0 || pending !== void 0) continue;
				const sinceMs = rule.kind === "since" ? Math.max(rule.sinceMs, 0) || committed.committedMs : committed.committedMs;
				const endsMs = committed.expiresMs ?? sinceMs + of.retentionMs;
				if (of.nowMs >= endsMs) found.push({
					topic,
					partition
				});
			}
		}
		return found;
	}
	#place(topic, partition) {
		let partitions = this.#topics.get(topic);
		if (partitions === void 0) {
			partitions = /* @__PURE__ */ new Map();
			this.#topics.set(topic, partitions);
		}
		let place = partitions.get(partition);
		if (place === void 0) {
			place = {
				topic,
				partition,
				committed: void 0,
				recordOffset: -1,
				appended: void 0,
				pending: void 0
			};
			partitions.set(partition, place);
			this.#size++;
		}
		return place;
	}
	#pending(place, producerId) {
		place.pending ??= /* @__PURE__ */ new Map();
		let pending = place.pending.get(producerId);
		if (pending === void 0) {
			pending = {
				appended: 0,
				last: void 0
			};
			place.pending.set(producerId, pending);
			const places = this.#transactions.get(producerId) ?? /* @__PURE__ */ new Set();
			this.#transactions.set(producerId, places.add(place));
		}
		return pending;
	}
	#dropIfEmpty({ topic, partition, committed, appended, pending }) {
		if (committed !== void 0 || appended !== void 0 || pending !== void 0) return;
		const partitions = this.#topics.get(topic);
		if (partitions?.delete(partition)) this.#size--;
		if (partitions?.size === 0) this.#topics.delete(topic);
	}
};
// packages/cluster/broker/src/groups/modern/modern-records.ts
const KEYS$2 = {
	consumer: {
		epoch: 3,
		member: 5,
		"assignment-epoch": 6,
		target: 7,
		current: 8
	},
	share: {
		epoch: 11,
		member: 10,
		"assignment-epoch": 12,
		target: 13,
		current: 14
	}
};
const PARTS = new Map(["consumer", "share"].flatMap((type) => {
	return Object.keys(KEYS$2[type]).map((part) => [KEYS$2[type][part], {
		type,
		part
	}]);
}));
const PARTITIONS = {
	type: "array",
	of: {
		topicId: { type: "uuid" },
		partitions: {
			type: "array",
			of: "int32"
		}
	}
};
const EPOCH = storedValue("group epoch", { epoch: { type: "int32" } });
const SHARE_EPOCH = storedValue("share group epoch", {
	epoch: { type: "int32" },
	metadataHash: { type: "int64" }
});
const MEMBER = storedValue("group member", {
	instanceId: {
		type: "string",
		nullable: "0+"
	},
	rackId: {
		type: "string",
		nullable: "0+"
	},
	clientId: { type: "string" },
	clientHost: { type: "string" },
	topics: {
		type: "array",
		of: "string"
	},
	pattern: {
		type: "string",
		nullable: "0+"
	},
	rebalanceTimeoutMs: { type: "int32" },
	assignor: {
		type: "string",
		nullable: "0+"
	},
	classic: {
		type: "struct",
		tag: 0,
		nullable: "0+",
		default: null,
		fields: {
			sessionTimeoutMs: { type: "int32" },
			protocols: {
				type: "array",
				of: {
					name: { type: "string" },
					metadata: { type: "bytes" }
				}
			}
		}
	}
});
const SHARE_MEMBER = storedValue("share group member", {
	rackId: {
		type: "string",
		nullable: "0+"
	},
	clientId: { type: "string" },
	clientHost: { type: "string" },
	topics: {
		type: "array",
		of: "string"
	}
});
const TARGET = storedValue("target assignment", { partitions: PARTITIONS });
const CURRENT = storedValue("current assignment", {
	epoch: { type: "int32" },
	previousEpoch: { type: "int32" },
	state: { type: "int8" },
	assigned: PARTITIONS,
	revoking: PARTITIONS
});
const SHARE_CURRENT = storedValue("current assignment of a share group", {
	epoch: { type: "int32" },
	previousEpoch: { type: "int32" },
	state: { type: "int8" },
	assigned: PARTITIONS
});
const STATES$1 = [
	"stable",
	"unrevoked",
	"unreleased"
];
function encodeModernRecord(record) {
	const key = new ByteWriter(64).int16(KEYS$2[record.type][record.part]);
	string(key, record.group);
	if ("member" in record) string(key, record.member);
	return {
		key: key.finish(),
		value: encodeValue$1(record)
	};
}
function decodeModernRecord(version, key, bytes) {
	const found = PARTS.get(version);
	if (found === void 0) return void 0;
	const { type, part } = found;
	const of = {
		kind: "modern",
		type,
		group: readString(key)
	};
	switch (part) {
		case "epoch":
		case "assignment-epoch": {
			const isShare = type === "share" && part === "epoch";
			return {
				...of,
				part,
				value: bytes && (isShare ? SHARE_EPOCH : EPOCH).decode(bytes).epoch
			};
		}
		case "member": return {
			...of,
			part,
			member: readString(key),
			value: bytes && decodeMember$1(type, bytes)
		};
		case "target": return {
			...of,
			part,
			member: readString(key),
			value: bytes && toAssignment(TARGET.decode(bytes).partitions)
		};
		case "current": return {
			...of,
			part,
			member: readString(key),
			value: bytes && decodeCurrent(type, bytes)
		};
	}
}
function encodeValue$1(record) {
	const isShare = record.type === "share";
	switch (record.part) {
		case "epoch":
			if (record.value === null) return null;
			return isShare ? SHARE_EPOCH.encode({
				epoch: record.value,
				metadataHash: 0
			}) : EPOCH.encode({ epoch: record.value });
		case "assignment-epoch": return record.value === null ? null : EPOCH.encode({ epoch: record.value });
		case "member": return record.value && (isShare ? SHARE_MEMBER.encode(record.value) : MEMBER.encode(record.value));
		case "target": return record.value && TARGET.encode({ partitions: fromAssignment(record.value) });
		case "current": {
			if (record.value === null) return null;
			const { epoch, previousEpoch, state, assigned, revoking } = record.value;
			const value = {
				epoch,
				previousEpoch,
				state: STATES$1.indexOf(state),
				assigned: fromAssignment(assigned)
			};
			return isShare ? SHARE_CURRENT.encode(value) : CURRENT.encode({
				...value,
				revoking: fromAssignment(revoking)
			});
		}
	}
}
function decodeMember$1(type, bytes) {
	if (type === "share") {
		const none = {
			instanceId: null,
			pattern: null,
			rebalanceTimeoutMs: -1,
			assignor: null,
			classic: null
		};
		return {
			...SHARE_MEMBER.decode(bytes),
			...none
		};
	}
	const member = MEMBER.decode(bytes);
	if (member.classic === null) return member;
	const protocols = member.classic.protocols.map(({ name, metadata }) => ({
		name,
		metadata: new Uint8Array(metadata)
	}));
	return {
		...member,
		classic: {
			...member.classic,
			protocols
		}
	};
}
function decodeCurrent(type, bytes) {
	const { epoch, previousEpoch, state, assigned, revoking } = type === "share" ? {
		...SHARE_CURRENT.decode(bytes),
		revoking: []
	} : CURRENT.decode(bytes);
	return {
		epoch,
		previousEpoch,
		state: STATES$1[state] ?? "unreleased",
		assigned: toAssignment(assigned),
		revoking: toAssignment(revoking)
	};
}
function fromAssignment(assignment) {
	return [...assignment].map(([topicId, partitions]) => ({
		topicId,
		partitions
	}));
}
function toAssignment(topics) {
	const assignment = /* @__PURE__ */ new Map();
	for (const { topicId, partitions } of topics) {
		const all = /* @__PURE__ */ new Set([...assignment.get(topicId) ?? [], ...partitions]);
		if (all.size > 0) assignment.set(topicId, [...all].sort((left, right) => left - right));
	}
	return assignment;
}
// packages/cluster/broker/src/groups/records.ts
const KEY_OFFSET = 1;
const KEY_GROUP = 2;
const OFFSET_EXPIRING = 1;
const OFFSET_PLAIN = 3;
const OFFSET_TAGGED = 4;
const TAG_TOPIC_ID = 0;
const UUID_BYTES$1 = 16;
const GROUP_VERSION = 3;
function isOfGroup(groupId) {
	return ({ group }) => group === groupId;
}
function encodeGroupRecord(record) {
	if (record.kind === "modern") return encodeModernRecord(record);
	const key = new ByteWriter(64);
	if (record.kind === "group") {
		string(key.int16(KEY_GROUP), record.group);
		return {
			key: key.finish(),
			value: record.value && encodeSnapshot(record.value)
		};
	}
	string(string(key.int16(KEY_OFFSET), record.group), record.topic).int32(record.partition);
	return {
		key: key.finish(),
		value: record.value && encodeOffset(record.value)
	};
}
function decodeGroupRecord(keyBytes, valueBytes) {
	const key = new ByteReader(keyBytes);
	const version = key.int16();
	if (version === KEY_GROUP) return {
		kind: "group",
		group: readString(key),
		value: valueBytes && decodeSnapshot(valueBytes)
	};
	if (version !== KEY_OFFSET && version !== 0) return decodeModernRecord(version, key, valueBytes);
	return {
		kind: "offset",
		group: readString(key),
		topic: readString(key),
		partition: key.int32(),
		value: valueBytes && decodeOffset(valueBytes)
	};
}
const GROUP_RECORDS = {
	encode: encodeGroupRecord,
	decode: decodeGroupRecord,
	tooLarge: "INVALID_COMMIT_OFFSET_SIZE"
};
function encodeOffset(entry) {
	const { offset, leaderEpoch, metadata, committedMs, expiresMs, topicId } = entry;
	const writer = new ByteWriter(64);
	if (expiresMs !== void 0) return string(writer.int16(OFFSET_EXPIRING).int64(offset), metadata).int64(committedMs).int64(expiresMs).finish();
	if (topicId === "") {
		writer.int16(OFFSET_PLAIN).int64(offset).int32(leaderEpoch);
		return string(writer, metadata).int64(committedMs).finish();
	}
	writer.int16(OFFSET_TAGGED).int64(offset).int32(leaderEpoch);
	const text = utf8Encode(metadata);
	unsigned(writer, text.length + 1).bytes(text).int64(committedMs);
	return writer.uint8(1).uint8(TAG_TOPIC_ID).uint8(UUID_BYTES$1).bytes(uuidToBytes(topicId)).finish();
}
function decodeOffset(bytes) {
	const reader = new ByteReader(bytes);
	const version = reader.int16();
	if (version < 0 || version > OFFSET_TAGGED) throw new MalformedBytesError(`unknown version ${version} of an offset record`);
	const offset = reader.int64();
	const leaderEpoch = version >= OFFSET_PLAIN ? reader.int32() : -1;
	if (version === OFFSET_TAGGED) return {
		offset,
		leaderEpoch,
		metadata: decodeText(reader.bytes(readUnsigned(reader) - 1)),
		committedMs: reader.int64(),
		expiresMs: void 0,
		topicId: readTopicId(reader)
	};
	const metadata = readString(reader);
	const committedMs = reader.int64();
	const expires = version === OFFSET_EXPIRING ? reader.int64() : -1;
	return {
		offset,
		leaderEpoch,
		metadata,
		committedMs,
		expiresMs: expires < 0 ? void 0 : expires,
		topicId: ""
	};
}
function readTopicId(reader) {
	let topicId = "";
	for (let count = readUnsigned(reader); count > 0; count--) {
		const tag = readUnsigned(reader);
		const value = reader.bytes(readUnsigned(reader));
		if (tag === TAG_TOPIC_ID && value.length === UUID_BYTES$1) topicId = uuidFromBytes(value);
	}
	return topicId;
}
function encodeSnapshot(snapshot) {
	const writer = new ByteWriter(512);
	string(writer.int16(GROUP_VERSION), snapshot.protocolType).int32(snapshot.generation);
	string(string(writer, snapshot.protocol), snapshot.leader).int64(snapshot.stateSinceMs).int32(snapshot.members.length);
	for (const member of snapshot.members) {
		for (const text of [
			member.memberId,
			member.instanceId,
			member.clientId,
			member.clientHost
		]) string(writer, text);
		writer.int32(member.rebalanceTimeoutMs).int32(member.sessionTimeoutMs);
		for (const part of [member.subscription, member.assignment]) writer.int32(part.length).bytes(part);
	}
	return writer.finish();
}
function decodeSnapshot(bytes) {
	const reader = new ByteReader(bytes);
	const version = reader.int16();
	if (version < 0 || version > GROUP_VERSION) throw new MalformedBytesError(`unknown version ${version} of a group record`);
	const protocolType = readString(reader);
	const generation = reader.int32();
	const protocol = readNullable(reader);
	const leader = readNullable(reader);
	const stateSinceMs = version >= 2 ? reader.int64() : -1;
	const members = [];
	for (let count = reader.int32(); count > 0; count--) members.push(decodeMember(reader, version));
	return {
		protocolType,
		generation,
		protocol,
		leader,
		stateSinceMs,
		members
	};
}
function decodeMember(reader, version) {
	const memberId = readString(reader);
	const instanceId = version >= 3 ? readNullable(reader) : null;
	const clientId = readString(reader);
	const clientHost = readString(reader);
	const first = reader.int32();
	const told = {
		memberId,
		instanceId,
		clientId,
		clientHost,
		rebalanceTimeoutMs: first,
		sessionTimeoutMs: version >= 1 ? reader.int32() : first
	};
	const subscription = new Uint8Array(reader.bytes(reader.int32()));
	return {
		...told,
		subscription,
		assignment: new Uint8Array(reader.bytes(reader.int32()))
	};
}
// packages/cluster/broker/src/groups/group-trim.ts
const SLICE_BYTES = 131072;
const RECORDS_PER_BATCH = 1e3;
const GROWTH = 3;
var GroupTrim = class {
	#shard;
	#log;
	#bytesMin;
	#isCompacted;
	#rewrite;
	#bytesAfter = 0;
	constructor(shard, log, bytesMin, isCompacted) {
		this.#shard = shard;
		this.#log = log;
		this.#bytesMin = bytesMin;
		this.#isCompacted = isCompacted;
	}
	step() {
		if (this.#isCompacted()) {
			this.#rewrite = void 0;
			return;
		}
		if (this.#rewrite === void 0) {
			if (this.#log.bytes < Math.max(this.#bytesMin, GROWTH * this.#bytesAfter)) return;
			const { snapshots, offsets, modern } = this.#shard;
			const groups = [.../* @__PURE__ */ new Set([
				...snapshots.keys(),
				...offsets.keys(),
				...modern.groups.keys()
			])];
			this.#rewrite = {
				from: this.#log.endOffset,
				groups,
				end: void 0,
				startedBytes: this.#log.bytes
			};
		}
		const rewrite = this.#rewrite;
		if (rewrite.end === void 0) this.#write(rewrite);
		if (rewrite.end === void 0 || this.#log.highWatermark < rewrite.end) return;
		this.#rewrite = void 0;
		this.#bytesAfter = this.#log.bytes - rewrite.startedBytes;
		this.#log.restartBytes(this.#bytesAfter);
		this.#log.trimTo(rewrite.from);
	}
	#write(rewrite) {
		const endBytes = this.#log.bytes + SLICE_BYTES;
		while (this.#log.bytes < endBytes) {
			const groupId = rewrite.groups.pop();
			if (groupId === void 0) {
				rewrite.end = this.#log.endOffset;
				return;
			}
			if (this.#log.step(isOfGroup(groupId), () => this.#writeGroup(groupId)) !== true) {
				rewrite.groups.push(groupId);
				return;
			}
		}
	}
	#writeGroup(groupId) {
		const value = this.#shard.snapshots.get(groupId);
		if (value !== void 0 && !this.#append([{
			kind: "group",
			group: groupId,
			value
		}])) return false;
		const parts = [...this.#shard.modern.groups.get(groupId)?.stored.records() ?? []];
		if (parts.length > 0 && !this.#append(parts)) return false;
		let records = [];
		for (const { topic, partition, entry } of [...this.#shard.offsets.get(groupId)?.latest() ?? []]) {
			records.push({
				kind: "offset",
				group: groupId,
				topic,
				partition,
				value: entry
			});
			if (records.length < RECORDS_PER_BATCH) continue;
			if (!this.#append(records)) return false;
			records = [];
		}
		return records.length === 0 || this.#append(records);
	}
	#append(records) {
		return this.#shard.write(records, () => void 0);
	}
};
// packages/cluster/broker/src/groups/modern/assignment.ts
const NO_PARTITIONS$1 = /* @__PURE__ */ new Map();
function filterAssignment(assignment, keeps) {
	const kept = /* @__PURE__ */ new Map();
	for (const [topicId, partitions] of assignment) {
		const some = partitions.filter((partition) => keeps(topicId, partition));
		if (some.length > 0) kept.set(topicId, some);
	}
	return kept;
}
function inAssignment(assignment, topicId, partition) {
	return assignment.get(topicId)?.includes(partition) ?? false;
}
function mergeAssignments(one, other) {
	if (other.size === 0) return one;
	const merged = new Map(one);
	for (const [topicId, partitions] of other) {
		const all = [...merged.get(topicId) ?? [], ...partitions];
		merged.set(topicId, all.sort((left, right) => left - right));
	}
	return merged;
}
function sameAssignment(one, other) {
	if (one === other) return true;
	if (one.size !== other.size) return false;
	for (const [topicId, partitions] of one) {
		const others = other.get(topicId);
		if (others?.length !== partitions.length) return false;
		if (partitions.some((partition, index) => partition !== others[index])) return false;
	}
	return true;
}
function isPartOf(part, whole) {
	for (const [topicId, partitions] of part) if (partitions.some((partition) => !inAssignment(whole, topicId, partition))) return false;
	return true;
}
function overlap(one, other) {
	for (const [topicId, partitions] of one) if (partitions.some((partition) => inAssignment(other, topicId, partition))) return true;
	return false;
}
function assignmentSize(assignment) {
	let size = 0;
	for (const partitions of assignment.values()) size += partitions.length;
	return size;
}
// packages/cluster/broker/src/groups/modern/reconciliation.ts
const NOTHING_ASSIGNED = {
	epoch: 0,
	previousEpoch: 0,
	state: "stable",
	assigned: NO_PARTITIONS$1,
	revoking: NO_PARTITIONS$1
};
function reconcile(current, to) {
	if (current.state === "stable" && current.epoch === to.targetEpoch) return current;
	if (current.state !== "unrevoked") return next(current, current.epoch, to);
	if (to.owned === null || overlap(current.revoking, to.owned)) return current;
	return next(current, nextGeneration(current.epoch), to);
}
function next(current, epoch, to) {
	const { target, targetEpoch, owned, isFree } = to;
	const isWanted = (topicId, partition) => inAssignment(target, topicId, partition);
	const kept = filterAssignment(current.assigned, isWanted);
	const revoking = filterAssignment(current.assigned, (topicId, partition) => !isWanted(topicId, partition));
	if (revoking.size > 0 && (owned === null || overlap(revoking, owned))) return changed$1(current, {
		epoch,
		state: "unrevoked",
		assigned: kept,
		revoking
	});
	const missing = filterAssignment(target, (topicId, partition) => !inAssignment(kept, topicId, partition));
	const free = filterAssignment(missing, isFree);
	return changed$1(current, {
		epoch: targetEpoch,
		state: sameAssignment(missing, free) ? "stable" : "unreleased",
		assigned: mergeAssignments(kept, free),
		revoking: NO_PARTITIONS$1
	});
}
function changed$1(current, next) {
	if (next.epoch === current.epoch && next.state === current.state && sameAssignment(next.assigned, current.assigned) && sameAssignment(next.revoking, current.revoking)) return current;
	return {
		...next,
		previousEpoch: next.epoch === current.epoch ? current.previousEpoch : current.epoch
	};
}
// packages/cluster/broker/src/groups/modern/classic-members.ts
const CONSUMER$1 = "consumer";
function joinClassic(group, topics, join, sizeMax) {
	const { stored } = group;
	const { instanceId, protocols } = join;
	const refuse = (error, id = join.memberId) => ({
		records: [],
		answer: refusedJoin(error, id)
	});
	const [protocol] = protocols;
	const subscription = protocol && subscriptionOf(protocol.metadata);
	if (join.protocolType !== CONSUMER$1 || subscription === void 0 || !fits(group, protocols)) return refuse("INCONSISTENT_GROUP_PROTOCOL");
	const named = instanceId === null ? void 0 : stored.staticMember(instanceId);
	if (join.memberId !== "" && instanceId !== null && named !== join.memberId) return refuse(named === void 0 ? "UNKNOWN_MEMBER_ID" : "FENCED_INSTANCE_ID");
	const takesOver = join.memberId === "" ? named : void 0;
	if (takesOver === void 0 && !stored.members.has(join.memberId) && group.size >= sizeMax) return refuse("GROUP_MAX_SIZE_REACHED");
	if (join.memberId === "" && instanceId === null && join.canRetryWithId) return refuse("MEMBER_ID_REQUIRED", join.newMemberId);
	const memberId = join.memberId === "" ? join.newMemberId : join.memberId;
	const draft = group.draft();
	if (takesOver !== void 0) {
		draft.removeMember(takesOver);
		draft.setTarget(memberId, stored.target(takesOver));
	}
	const before = stored.members.get(takesOver ?? memberId);
	draft.setMember(memberId, {
		instanceId,
		rackId: subscription.rackId,
		clientId: join.clientId,
		clientHost: join.clientHost,
		topics: [...new Set(subscription.topics)].sort(),
		pattern: null,
		rebalanceTimeoutMs: join.rebalanceTimeoutMs,
		assignor: null,
		classic: {
			sessionTimeoutMs: join.sessionTimeoutMs,
			protocols
		}
	});
	draft.assignIfChanged(memberId, before, topics);
	const current = takesOver === void 0 ? stored.current(memberId) : {
		...stored.current(takesOver),
		epoch: NOTHING_ASSIGNED.epoch,
		previousEpoch: NOTHING_ASSIGNED.epoch
	};
	const { epoch } = draft.reconcile(memberId, current, ownedIn(subscription, topics));
	return {
		records: draft.records,
		answer: {
			error: void 0,
			generation: epoch,
			protocolType: CONSUMER$1,
			protocol: protocol?.name ?? null,
			leader: "",
			memberId,
			skipAssignment: false,
			members: []
		}
	};
}
function syncClassic(group, topics, sync, now) {
	const { memberId } = sync;
	const error = memberFault(group, sync);
	if (error !== void 0) return refusedSync(error);
	const protocol = group.stored.members.get(memberId)?.classic?.protocols[0]?.name ?? null;
	if (!((sync.protocolType ?? CONSUMER$1) === CONSUMER$1 && (sync.protocol ?? protocol) === protocol)) return refusedSync("INCONSISTENT_GROUP_PROTOCOL");
	const { epoch, state, assigned } = group.stored.current(memberId);
	if (epoch !== group.stored.epoch && state !== "unrevoked") {
		group.expect(memberId, now);
		return refusedSync("REBALANCE_IN_PROGRESS");
	}
	group.touch(memberId, now);
	group.met(memberId);
	return {
		error: void 0,
		protocolType: CONSUMER$1,
		protocol,
		assignment: encodeAssignment(assigned, topics)
	};
}
function heartbeatClassic(group, from, now) {
	const error = memberFault(group, from);
	if (error !== void 0) return error;
	const { memberId } = from;
	group.touch(memberId, now);
	const current = group.stored.current(memberId);
	const isBehind = current.epoch !== group.stored.epoch || current.state === "unrevoked";
	const isComplete = current.state === "unreleased" && group.draft().reconcile(memberId, current, null).state === "stable";
	if (!isBehind && !isComplete) return void 0;
	group.expect(memberId, now);
	return "REBALANCE_IN_PROGRESS";
}
function leavingClassic({ stored }, { memberId, instanceId }) {
	const found = instanceId === null ? memberId : stored.staticMember(instanceId);
	const member = found === void 0 ? void 0 : stored.members.get(found);
	if (found === void 0 || member === void 0 || member.classic === null) return { error: "UNKNOWN_MEMBER_ID" };
	if (memberId !== "" && memberId !== found) return { error: "FENCED_INSTANCE_ID" };
	return {
		error: void 0,
		memberId: found
	};
}
function encodeAssignment(assignment, topics) {
	const assignedPartitions = [...assignment].flatMap(([topicId, partitions]) => {
		const topic = topics.nameOf(topicId);
		return topic === void 0 ? [] : [{
			topic,
			partitions: [...partitions]
		}];
	});
	return encodeConsumerAssignment(0, {
		assignedPartitions,
		userData: null
	});
}
function subscriptionOf(metadata) {
	try {
		return decodeConsumerSubscription(metadata);
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
		return;
	}
}
function assignmentByName(all, topics) {
	return toAssignment(all.flatMap(({ topic, partitions }) => {
		const found = topics.topic(topic);
		return found === void 0 ? [] : [{
			topicId: found.topicId,
			partitions
		}];
	}));
}
function ownedIn({ ownedPartitions }, topics) {
	return assignmentByName(ownedPartitions, topics);
}
function fits({ stored }, protocols) {
	if (stored.classicMembers === 0) return true;
	const names = new Set(protocols.map(({ name }) => name));
	for (const { classic } of stored.members.values()) {
		if (classic === null) continue;
		const own = new Set(classic.protocols.map(({ name }) => name));
		for (const name of names) if (!own.has(name)) names.delete(name);
	}
	return names.size > 0;
}
function memberFault({ stored }, from) {
	const { memberId, instanceId, generation } = from;
	const named = instanceId === null ? memberId : stored.staticMember(instanceId);
	if (named === void 0 || !stored.members.get(named)?.classic) return "UNKNOWN_MEMBER_ID";
	if (named !== memberId) return "FENCED_INSTANCE_ID";
	return generation === stored.current(memberId).epoch ? void 0 : "ILLEGAL_GENERATION";
}
// packages/cluster/broker/src/groups/modern/migration.ts
function upgradeRecords(groupId, group, topics) {
	const of = {
		kind: "modern",
		type: "consumer",
		group: groupId
	};
	const epoch = group.generation;
	const records = [];
	for (const member of group.members) {
		const protocols = [...member.protocols].sort((left, right) => {
			return Number(right.name === group.protocol) - Number(left.name === group.protocol);
		});
		const subscription = protocols[0] && subscriptionOf(protocols[0].metadata);
		const assigned = assignmentOf(member.assignment, topics);
		if (subscription === void 0 || assigned === void 0) return void 0;
		const { memberId, instanceId, clientId, clientHost, rebalanceTimeoutMs, sessionTimeoutMs } = member;
		const told = {
			instanceId,
			clientId,
			clientHost,
			rebalanceTimeoutMs,
			rackId: subscription.rackId
		};
		const subscribed = {
			topics: [...new Set(subscription.topics)].sort(),
			pattern: null,
			assignor: null
		};
		const value = {
			...told,
			...subscribed,
			classic: {
				sessionTimeoutMs,
				protocols
			}
		};
		const current = {
			epoch,
			previousEpoch: epoch,
			state: "stable",
			assigned,
			revoking: NO_PARTITIONS$1
		};
		records.push({
			...of,
			part: "member",
			member: memberId,
			value
		}, {
			...of,
			part: "target",
			member: memberId,
			value: assigned
		}, {
			...of,
			part: "current",
			member: memberId,
			value: current
		});
	}
	records.push({
		...of,
		part: "epoch",
		value: epoch
	}, {
		...of,
		part: "assignment-epoch",
		value: epoch
	});
	return records;
}
function downgradedGroup(state, topics, stateSinceMs) {
	const members = [...state.members].flatMap(([memberId, { classic, ...told }]) => {
		return classic === null ? [] : [{
			memberId,
			classic,
			told
		}];
	});
	const protocol = (members[0]?.classic.protocols.map(({ name }) => name) ?? []).find((name) => {
		return members.every(({ classic }) => classic.protocols.some((each) => each.name === name));
	});
	return {
		protocolType: "consumer",
		generation: state.epoch,
		protocol: protocol ?? null,
		leader: members[0]?.memberId ?? null,
		stateSinceMs,
		members: members.map(({ memberId, classic, told }) => ({
			memberId,
			instanceId: told.instanceId,
			clientId: told.clientId,
			clientHost: told.clientHost,
			rebalanceTimeoutMs: told.rebalanceTimeoutMs,
			sessionTimeoutMs: classic.sessionTimeoutMs,
			subscription: classic.protocols.find(({ name }) => name === protocol)?.metadata ?? /* @__PURE__ */ new Uint8Array(0),
			assignment: encodeAssignment(state.current(memberId).assigned, topics)
		}))
	};
}
function assignmentOf(bytes, topics) {
	if (bytes.length === 0) return NO_PARTITIONS$1;
	try {
		return assignmentByName(decodeConsumerAssignment(bytes).assignedPartitions, topics);
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
		return;
	}
}
// packages/cluster/broker/src/groups/modern/spread.ts
function spread({ owners, subscribers, loads }) {
	const owned = new Int32Array(loads.length);
	for (const owner of owners) if (owner >= 0) owned[owner] = at(owned, owner) + 1;
	const { level, left } = levelOf$1(owners.length, subscribers, loads);
	const room = new Int32Array(loads.length);
	for (const member of subscribers) room[member] = Math.max(0, level - at(loads, member));
	let extra = left;
	for (const keepsOneMore of [true, false]) for (const member of subscribers) {
		if (extra === 0) break;
		if (!(at(loads, member) <= level && at(room, member) === level - at(loads, member)) || keepsOneMore && at(owned, member) <= at(room, member)) continue;
		room[member] = at(room, member) + 1;
		extra--;
	}
	return handOut(owners, subscribers, room);
}
function levelOf$1(partitions, subscribers, loads) {
	let lowest = Number.POSITIVE_INFINITY;
	for (const member of subscribers) lowest = Math.min(lowest, at(loads, member));
	const counts = new Int32Array(partitions + 2);
	for (const member of subscribers) {
		const above = at(loads, member) - lowest;
		if (above < counts.length) counts[above] = at(counts, above) + 1;
	}
	let raised = at(counts, 0);
	let above = 0;
	let left = partitions;
	while (left >= raised) {
		left -= raised;
		above++;
		raised += at(counts, above);
	}
	return {
		level: lowest + above,
		left
	};
}
function handOut(owners, subscribers, room) {
	const next = owners.map((owner) => {
		if (owner < 0 || at(room, owner) === 0) return -1;
		room[owner] = at(room, owner) - 1;
		return owner;
	});
	let turn = 0;
	for (let partition = 0; partition < next.length; partition++) {
		if (at(next, partition) >= 0) continue;
		while (at(room, subscribers[turn] ?? 0) === 0) turn++;
		const member = subscribers[turn] ?? 0;
		room[member] = at(room, member) - 1;
		next[partition] = member;
	}
	return next;
}
function at(array, index) {
	return array[index] ?? 0;
}
// packages/cluster/broker/src/groups/modern/assignors.ts
const ROUNDS_MAX = 8;
const uniformAssignor = (members, partitions) => {
	const topics = topicsOf(members, partitions);
	const loads = new Int32Array(members.length);
	const count = (owners, by) => {
		for (const owner of owners) if (owner >= 0) loads[owner] = (loads[owner] ?? 0) + by;
	};
	for (const { owners } of topics) count(owners, 1);
	for (let round = 0, isChanged = true; isChanged && round < ROUNDS_MAX; round++) {
		isChanged = false;
		const areEven = /* @__PURE__ */ new Map();
		for (const topic of topics) {
			const { owners, subscribers, subscribersKey } = topic;
			let isEven = areEven.get(subscribersKey);
			if (isEven === void 0) {
				isEven = haveEqualLoads(subscribers, loads);
				areEven.set(subscribersKey, isEven);
			}
			if (isEven && !owners.includes(-1)) continue;
			areEven.clear();
			count(owners, -1);
			topic.owners = spread({
				owners,
				subscribers,
				loads
			});
			count(topic.owners, 1);
			isChanged ||= topic.owners.some((owner, partition) => owner !== owners[partition]);
		}
	}
	return assignmentsOf(members, topics);
};
const rangeAssignor = (members, partitions) => {
	const loads = new Int32Array(members.length);
	const alike = /* @__PURE__ */ new Map();
	for (const topic of topicsOf(members, partitions)) {
		const key = `${topic.owners.length}/${topic.subscribersKey}`;
		const others = alike.get(key);
		if (others === void 0) alike.set(key, [topic]);
		else others.push(topic);
	}
	for (const topics of alike.values()) {
		const [first] = topics;
		if (first === void 0) continue;
		const owners = spread({
			owners: first.owners.map((owner, partition) => {
				return owner >= 0 ? owner : topics.find(({ owners }) => (owners[partition] ?? -1) >= 0)?.owners[partition] ?? -1;
			}),
			subscribers: first.subscribers,
			loads
		});
		for (const topic of topics) topic.owners = owners;
	}
	return assignmentsOf(members, [...alike.values()].flat());
};
const simpleAssignor = (members, partitions) => {
	const assignments = members.map(() => /* @__PURE__ */ new Map());
	for (const [topics, subscribers] of bySubscription(members)) {
		const all = topics.flatMap((topicId) => {
			return Array.from({ length: partitions.get(topicId) ?? 0 }, (_, partition) => ({
				topicId,
				partition
			}));
		});
		if (all.length === 0) continue;
		for (let turn = 0; turn < Math.max(all.length, subscribers.length); turn++) {
			const given = all[turn % all.length];
			const assignment = assignments[subscribers[turn % subscribers.length] ?? 0];
			if (given !== void 0 && assignment !== void 0) give(assignment, given.topicId, given.partition);
		}
	}
	return assignments;
};
function haveEqualLoads(members, loads) {
	let [least, most] = [Number.POSITIVE_INFINITY, 0];
	for (const member of members) {
		least = Math.min(least, loads[member] ?? 0);
		most = Math.max(most, loads[member] ?? 0);
	}
	return most - least <= 1;
}
function topicsOf(members, partitions) {
	const subscriptions = [...bySubscription(members)];
	const subscribed = /* @__PURE__ */ new Map();
	for (const [index, [topics]] of subscriptions.entries()) for (const topicId of topics) {
		const others = subscribed.get(topicId);
		if (others === void 0) subscribed.set(topicId, [index]);
		else others.push(index);
	}
	const subscribersByKey = /* @__PURE__ */ new Map();
	const found = /* @__PURE__ */ new Map();
	for (const [topicId, count] of partitions) {
		const indices = subscribed.get(topicId);
		if (indices === void 0) continue;
		const subscribersKey = indices.join();
		let subscribers = subscribersByKey.get(subscribersKey);
		if (subscribers === void 0) {
			subscribers = indices.flatMap((index) => subscriptions[index]?.[1] ?? []).sort((left, right) => left - right);
			subscribersByKey.set(subscribersKey, subscribers);
		}
		found.set(topicId, {
			topicId,
			subscribers,
			subscribersKey,
			owners: new Int32Array(count).fill(-1)
		});
	}
	for (const [topics, subscribers] of subscriptions) {
		const own = new Set(topics);
		for (const member of subscribers) for (const [topicId, numbers] of members[member]?.previous ?? []) {
			const owners = own.has(topicId) ? found.get(topicId)?.owners : void 0;
			if (owners === void 0) continue;
			for (const partition of numbers) if (partition < owners.length) owners[partition] = member;
		}
	}
	return [...found.values()];
}
function bySubscription(members) {
	const found = /* @__PURE__ */ new Map();
	for (const [member, { topics }] of members.entries()) {
		const others = found.get(topics);
		if (others === void 0) found.set(topics, [member]);
		else others.push(member);
	}
	return found;
}
function assignmentsOf(members, topics) {
	const assignments = members.map(() => /* @__PURE__ */ new Map());
	for (const { topicId, owners } of topics) for (const [partition, owner] of owners.entries()) {
		const assignment = assignments[owner];
		if (assignment !== void 0) give(assignment, topicId, partition);
	}
	return assignments;
}
function give(assignment, topicId, partition) {
	const others = assignment.get(topicId);
	if (others === void 0) assignment.set(topicId, [partition]);
	else others.push(partition);
}
// packages/cluster/broker/src/groups/modern/group-draft.ts
const CONSUMER_ASSIGNORS = /* @__PURE__ */ new Map([["uniform", uniformAssignor], ["range", rangeAssignor]]);
var GroupDraft = class {
	records = [];
	#state;
	#bugs;
	#viewOf;
	#members = /* @__PURE__ */ new Map();
	#targets = /* @__PURE__ */ new Map();
	#epoch;
	constructor(state, bugs, viewOf) {
		this.#viewOf = viewOf;
		this.#state = state;
		this.#bugs = bugs;
		this.#epoch = state.epoch;
	}
	setMember(memberId, metadata) {
		this.#members.set(memberId, metadata);
		this.records.push({
			...this.#of,
			part: "member",
			member: memberId,
			value: metadata
		});
	}
	removeMember(memberId) {
		this.#members.set(memberId, null);
		this.records.push({
			...this.#of,
			part: "current",
			member: memberId,
			value: null
		}, {
			...this.#of,
			part: "target",
			member: memberId,
			value: null
		}, {
			...this.#of,
			part: "member",
			member: memberId,
			value: null
		});
	}
	setTarget(memberId, target) {
		this.#targets.set(memberId, target);
		this.records.push({
			...this.#of,
			part: "target",
			member: memberId,
			value: target
		});
	}
	setCurrent(memberId, current) {
		this.records.push({
			...this.#of,
			part: "current",
			member: memberId,
			value: current
		});
	}
	assignIfChanged(memberId, before, topics) {
		const after = this.#members.get(memberId);
		if (!after) return;
		if (before === void 0 && after.classic === null) this.resize(this.#state.members.size + 1, topics);
		else if (before === void 0 || !sameSubscription(before, after)) {
			this.#assign(topics);
			this.#raiseEpoch();
		}
	}
	resize(size, topics) {
		if (size <= 100 || this.#state.classicMembers > 0) this.#assign(topics);
		this.#raiseEpoch();
	}
	refresh(topics) {
		this.#assign(topics);
		if (this.records.length > 0) this.#raiseEpoch();
	}
	reconcile(memberId, current, owned) {
		const target = this.#targetOf(memberId);
		if (this.#state.type === "share") {
			if (current.epoch === this.#epoch) return current;
			const next = {
				...current,
				epoch: this.#epoch,
				previousEpoch: current.epoch,
				assigned: target
			};
			this.setCurrent(memberId, next);
			return next;
		}
		const next = reconcile(current, {
			target,
			targetEpoch: this.#epoch,
			owned,
			isFree: (topicId, partition) => {
				if (this.#bugs.has("partition-assigned-before-release")) return true;
				const owner = this.#state.ownerOf(topicId, partition);
				return owner === void 0 || owner === memberId || this.#members.get(owner) === null;
			}
		});
		if (next !== current) this.setCurrent(memberId, next);
		return next;
	}
	get #of() {
		return {
			kind: "modern",
			type: this.#state.type,
			group: this.#state.groupId
		};
	}
	#targetOf(memberId) {
		return this.#targets.get(memberId) ?? this.#state.target(memberId);
	}
	#raiseEpoch() {
		this.#epoch = nextGeneration(this.#epoch);
		this.records.push({
			...this.#of,
			part: "epoch",
			value: this.#epoch
		}, {
			...this.#of,
			part: "assignment-epoch",
			value: this.#epoch
		});
	}
	#assign(topics) {
		const members = this.#allMembers();
		const subscriptions = new Subscriptions(topics);
		const toAssign = members.map(([memberId, metadata]) => {
			const previous = this.#targetOf(memberId);
			const view = topics.mayBeHidden === true && hasPattern(metadata) ? this.#viewOf(memberId) ?? viewOfAssigned(previous, topics) : void 0;
			return {
				memberId,
				topics: subscriptions.of(metadata, view),
				previous
			};
		});
		const assignments = (this.#state.type === "share" ? simpleAssignor : consumerAssignor(members))(toAssign, subscriptions.partitions());
		for (const [index, { memberId, previous }] of toAssign.entries()) {
			const target = assignments[index] ?? NO_PARTITIONS$1;
			if (!sameAssignment(previous, target)) this.setTarget(memberId, target);
		}
	}
	#allMembers() {
		return [...new Map([...this.#state.members, ...this.#members])].filter((each) => each[1] !== null).sort(([left], [right]) => left < right ? -1 : 1);
	}
};
var Subscriptions = class {
	#topics;
	#found = /* @__PURE__ */ new Map();
	#partitions = /* @__PURE__ */ new Map();
	constructor(topics) {
		this.#topics = topics;
	}
	of({ topics, pattern }, view) {
		const key = JSON.stringify([
			pattern,
			topics,
			view?.key
		]);
		let found = this.#found.get(key);
		if (found === void 0) {
			const names = new Set(topics);
			const matching = pattern === null || pattern === "" ? [] : this.#topics.matching(pattern);
			for (const name of matching) if (view?.sees(name) ?? true) names.add(name);
			found = [...names].sort().flatMap((name) => this.#topicOf(name) ?? []);
			this.#found.set(key, found);
		}
		return found;
	}
	partitions() {
		const all = [...this.#partitions].sort(([left], [right]) => left < right ? -1 : 1);
		return new Map(all.map(([, { topicId, partitions }]) => [topicId, partitions]));
	}
	#topicOf(name) {
		const found = this.#partitions.get(name) ?? this.#topics.topic(name);
		if (found !== void 0) this.#partitions.set(name, found);
		return found?.topicId;
	}
};
function hasPattern({ pattern }) {
	return pattern !== null && pattern !== "";
}
function viewOfAssigned(assigned, topics) {
	const topicIds = [...assigned.keys()];
	const names = new Set(topicIds.map((topicId) => topics.nameOf(topicId)));
	return {
		key: topicIds.join(),
		sees: (topic) => names.has(topic)
	};
}
function sameSubscription(one, other) {
	if (one.pattern !== other.pattern || one.assignor !== other.assignor) return false;
	return sameNames(one.topics, other.topics);
}
function sameNames(one, other) {
	if (one === other) return true;
	return one.length === other.length && one.every((name, index) => name === other[index]);
}
function consumerAssignor(members) {
	return CONSUMER_ASSIGNORS.get(assignorName(members.map(([, metadata]) => metadata))) ?? uniformAssignor;
}
function assignorName(members) {
	const votes = /* @__PURE__ */ new Map();
	for (const { assignor } of members) if (assignor !== null) votes.set(assignor, (votes.get(assignor) ?? 0) + 1);
	const [first = ""] = CONSUMER_ASSIGNORS.keys();
	let best = first;
	for (const name of CONSUMER_ASSIGNORS.keys()) if ((votes.get(name) ?? 0) > (votes.get(best) ?? 0)) best = name;
	return best;
}
const ASSIGNMENT_DELAY_MS = 1e3;
const NEVER = Number.POSITIVE_INFINITY;
function refuse(error, message) {
	return {
		error,
		message
	};
}
var ModernGroup = class {
	stored;
	#settings;
	#topics;
	#bugs;
	#sessions = /* @__PURE__ */ new Map();
	#duties = /* @__PURE__ */ new Map();
	#views = /* @__PURE__ */ new Map();
	#dueMs = NEVER;
	#assignmentDueMs = NEVER;
	#emptySinceMs;
	isOutdated = false;
	#outdatedBy = "";
	constructor(stored, settings, topics, bugs = NO_BUGS) {
		this.stored = stored;
		this.#settings = settings;
		this.#topics = topics;
		this.#bugs = bugs;
	}
	get type() {
		return this.stored.type;
	}
	get protocolType() {
		return this.type;
	}
	get size() {
		return this.stored.members.size;
	}
	get emptySinceMs() {
		return this.#emptySinceMs;
	}
	get state() {
		if (this.size === 0) return "Empty";
		if (this.#assignmentDueMs !== NEVER) return "Reconciling";
		for (const memberId of this.stored.members.keys()) {
			const { state, epoch } = this.stored.current(memberId);
			if (state !== "stable" || epoch !== this.stored.epoch) return "Reconciling";
		}
		return "Stable";
	}
	start(now) {
		for (const memberId of this.stored.members.keys()) {
			this.touch(memberId, now);
			if (this.stored.current(memberId).state === "unrevoked") this.expect(memberId, now);
		}
		if (this.size === 0) this.#emptySinceMs = now.ageMs;
		this.isOutdated = true;
		this.#outdatedBy = "a new coordinator has loaded the group, and its assignment was not current";
	}
	apply(record, now) {
		const sizeBefore = this.size;
		this.stored.apply(record);
		if (this.size !== sizeBefore && this.size > 100) this.#assignmentDueMs = Math.min(this.#assignmentDueMs, now.ms + ASSIGNMENT_DELAY_MS);
		if (record.part === "member") {
			if (record.value === null) {
				this.#sessions.delete(record.member);
				this.#duties.delete(record.member);
				this.#views.delete(record.member);
			} else if (!this.#sessions.has(record.member)) this.touch(record.member, now);
			this.#emptySinceMs = this.size === 0 ? now.ageMs : void 0;
		}
		if (record.part === "epoch" && this.size === 0) this.#emptySinceMs ??= now.ageMs;
		if (record.part !== "current" || record.value === null) return;
		if (record.value.state === "unrevoked") this.expect(record.member, now);
		else this.met(record.member);
	}
	touch(memberId, now) {
		const deadlineMs = now.ms + this.#sessionMs(memberId);
		this.#sessions.set(memberId, deadlineMs);
		this.#dueMs = Math.min(this.#dueMs, deadlineMs);
	}
	expect(memberId, now) {
		const { epoch } = this.stored.current(memberId);
		if (this.#duties.get(memberId)?.epoch === epoch) return;
		const deadlineMs = now.ms + (this.stored.members.get(memberId)?.rebalanceTimeoutMs ?? 0);
		this.#duties.set(memberId, {
			epoch,
			deadlineMs
		});
		this.#dueMs = Math.min(this.#dueMs, deadlineMs);
	}
	met(memberId) {
		this.#duties.delete(memberId);
	}
	draft(sender) {
		return new GroupDraft(this.stored, this.#bugs, (memberId) => memberId === sender?.memberId ? sender.view : this.#views.get(memberId));
	}
	heartbeat(request, now) {
		if (request.epoch < 0) return this.#leave(request);
		const { stored } = this;
		const from = this.#sender(request);
		if ("error" in from) return from;
		const { memberId } = request;
		const before = stored.members.get(from.takesOver ?? memberId);
		if (before === void 0 && this.size >= this.#sizeMax) return refuse("GROUP_MAX_SIZE_REACHED", `The group has its maximum of ${this.#sizeMax} members.`);
		const metadata = updated(before, request);
		if (hasPattern(metadata)) this.#keepView(request);
		const draft = this.draft(request);
		if (from.takesOver !== void 0 && from.takesOver !== memberId) {
			draft.removeMember(from.takesOver);
			draft.setTarget(memberId, stored.target(from.takesOver));
		}
		if (metadata !== before || from.takesOver !== void 0) draft.setMember(memberId, metadata);
		draft.assignIfChanged(memberId, before, this.#topics);
		const next = draft.reconcile(memberId, from.current, from.owned);
		if (stored.members.has(memberId)) this.touch(memberId, now);
		const isFull = request.epoch === 0 || request.rebalanceTimeoutMs >= 0 && request.owned !== null;
		const hasChanged = request.epoch !== from.current.epoch || !sameAssignment(next.assigned, from.current.assigned);
		const assignment = isFull || hasChanged ? next.assigned : null;
		return {
			error: void 0,
			records: draft.records,
			answer: {
				memberId,
				epoch: next.epoch,
				assignment
			}
		};
	}
	subscribedTopics() {
		const names = /* @__PURE__ */ new Set();
		const patterns = /* @__PURE__ */ new Set();
		for (const { topics, pattern } of this.stored.members.values()) {
			for (const name of topics) names.add(name);
			if (pattern !== null && pattern !== "") patterns.add(pattern);
		}
		for (const pattern of patterns) for (const name of this.#topics.matching(pattern)) names.add(name);
		return names;
	}
	topicsChanged(names) {
		for (const { topics, pattern } of this.stored.members.values()) {
			if (this.isOutdated) return;
			this.isOutdated = pattern !== null && pattern !== "" || topics.some((name) => names.has(name));
			this.#outdatedBy = names.size > 0 ? "a subscribed topic was created, deleted or extended" : "ACLs of subscribed topics have changed";
		}
	}
	offsetFault(memberId, epoch) {
		const member = this.stored.members.get(memberId);
		if (member === void 0) return "UNKNOWN_MEMBER_ID";
		if (epoch === this.stored.current(memberId).epoch || this.#bugs.has("stale-member-epoch-accepted")) return void 0;
		return member.classic === null ? "STALE_MEMBER_EPOCH" : "ILLEGAL_GENERATION";
	}
	remove(memberIds) {
		const draft = this.draft();
		for (const memberId of memberIds) draft.removeMember(memberId);
		draft.resize(this.size - memberIds.length, this.#topics);
		return draft.records;
	}
	needsRefresh(now) {
		return this.isOutdated || now.ms >= this.#assignmentDueMs;
	}
	get refreshCause() {
		return this.isOutdated ? this.#outdatedBy : "members have joined or left; a large group is assigned for them together";
	}
	failureOf(memberId) {
		if ((this.#sessions.get(memberId) ?? NEVER) <= (this.#duties.get(memberId)?.deadlineMs ?? NEVER)) return `sent no heartbeat for ${secondsText(this.#sessionMs(memberId))}`;
		const timeoutMs = this.stored.members.get(memberId)?.rebalanceTimeoutMs ?? 0;
		return `${this.stored.current(memberId).state === "unrevoked" ? "gave up no partitions" : "fetched no assignment"} within the rebalance timeout of ${secondsText(timeoutMs)}`;
	}
	refresh() {
		this.#assignmentDueMs = NEVER;
		const draft = this.draft();
		draft.refresh(this.#topics);
		return draft.records;
	}
	overdue(now, stalledMs) {
		if (now.ms < this.#dueMs) return [];
		const judgedMs = now.ms - stalledMs;
		const found = [];
		this.#dueMs = NEVER;
		for (const [memberId, sessionMs] of this.#sessions) {
			const deadlineMs = Math.min(sessionMs, this.#duties.get(memberId)?.deadlineMs ?? NEVER);
			if (deadlineMs <= judgedMs) found.push(memberId);
			this.#dueMs = Math.min(this.#dueMs, deadlineMs);
		}
		return found;
	}
	#keepView({ memberId, view }) {
		if (view === void 0 || !this.stored.members.has(memberId) || this.#views.get(memberId)?.key === view.key) return;
		this.#views.set(memberId, view);
		this.isOutdated = true;
		this.#outdatedBy = `the pattern of member ${memberId} matches other topics with its ACLs`;
	}
	get #sizeMax() {
		return this.type === "share" ? this.#settings.shareGroupSizeMax : this.#settings.consumerGroupSizeMax;
	}
	#sessionMs(memberId) {
		return this.stored.members.get(memberId)?.classic?.sessionTimeoutMs ?? this.#settings.sessionTimeoutMs();
	}
	#sender(request) {
		const { stored } = this;
		const { memberId, instanceId, epoch, owned } = request;
		const named = instanceId === null ? void 0 : stored.staticMember(instanceId);
		if (epoch === 0) {
			if (named === void 0 && !stored.members.has(memberId)) return {
				current: NOTHING_ASSIGNED,
				owned
			};
			if (named !== void 0) {
				const current = stored.current(named);
				const isClassic = stored.members.get(named)?.classic !== null;
				if (current.epoch === -2 || isClassic) return {
					current: {
						...current,
						epoch: 0,
						previousEpoch: 0
					},
					owned,
					takesOver: named
				};
				if (named !== memberId) return refuse("UNRELEASED_INSTANCE_ID", `Member ${named} still uses the instance id ${instanceId}.`);
			}
			return {
				current: stored.current(memberId),
				owned: null
			};
		}
		if (instanceId !== null && named !== void 0 && named !== memberId) return refuse("FENCED_INSTANCE_ID", `Member ${named} now uses the instance id ${instanceId}.`);
		if (!stored.members.has(memberId) || instanceId !== null && named === void 0) return unknownMember(memberId);
		const current = stored.current(memberId);
		const isRepeated = epoch === current.previousEpoch && (this.type === "share" || hasOnly(owned, current));
		if (epoch !== current.epoch && !isRepeated) return refuse("FENCED_MEMBER_EPOCH", `The member epoch is ${current.epoch}, not ${epoch}. The member must join again.`);
		return {
			current,
			owned
		};
	}
	#leave({ memberId, instanceId, epoch }) {
		const named = instanceId === null ? memberId : this.stored.staticMember(instanceId);
		if (named === void 0 || !this.stored.members.has(named)) return unknownMember(memberId);
		if (named !== memberId) return refuse("FENCED_INSTANCE_ID", `Member ${named} now uses the instance id ${instanceId}.`);
		const answer = {
			memberId,
			epoch,
			assignment: null
		};
		if (epoch === -1) return {
			error: void 0,
			records: this.remove([memberId]),
			answer
		};
		const draft = this.draft();
		const current = this.stored.current(memberId);
		draft.setCurrent(memberId, {
			...current,
			epoch: -2,
			state: "stable",
			revoking: NO_PARTITIONS$1
		});
		return {
			error: void 0,
			records: draft.records,
			answer
		};
	}
};
function unknownMember(memberId) {
	return refuse("UNKNOWN_MEMBER_ID", `The group has no member ${memberId}.`);
}
function hasOnly(owned, { assigned }) {
	return owned !== null && isPartOf(owned, assigned);
}
function updated(before, request) {
	const { instanceId, rackId, clientId, clientHost, rebalanceTimeoutMs, topics, pattern, assignor } = request;
	const next = {
		instanceId: instanceId ?? before?.instanceId ?? null,
		rackId: rackId ?? before?.rackId ?? null,
		clientId,
		clientHost,
		topics: topics === null ? before?.topics ?? [] : [...new Set(topics)].sort(),
		pattern: pattern ?? before?.pattern ?? null,
		rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? before?.rebalanceTimeoutMs ?? 0 : rebalanceTimeoutMs,
		assignor: assignor ?? before?.assignor ?? null,
		classic: null
	};
	return before !== void 0 && before.classic === null && MEMBER_FIELDS.every((name) => before[name] === next[name]) && sameNames(before.topics, next.topics) ? before : next;
}
const MEMBER_FIELDS = [
	"instanceId",
	"rackId",
	"clientId",
	"clientHost",
	"pattern",
	"rebalanceTimeoutMs",
	"assignor"
];
// packages/cluster/broker/src/groups/modern/modern-state.ts
var ModernState = class {
	type;
	groupId;
	#members = /* @__PURE__ */ new Map();
	#targets = /* @__PURE__ */ new Map();
	#currents = /* @__PURE__ */ new Map();
	#static = /* @__PURE__ */ new Map();
	#owners = /* @__PURE__ */ new Map();
	#epoch = 0;
	#classicMembers = 0;
	constructor(type, groupId) {
		this.type = type;
		this.groupId = groupId;
	}
	get epoch() {
		return this.#epoch;
	}
	get members() {
		return this.#members;
	}
	get classicMembers() {
		return this.#classicMembers;
	}
	staticMember(instanceId) {
		return this.#static.get(instanceId);
	}
	target(memberId) {
		return this.#targets.get(memberId) ?? NO_PARTITIONS$1;
	}
	current(memberId) {
		return this.#currents.get(memberId) ?? NOTHING_ASSIGNED;
	}
	ownerOf(topicId, partition) {
		return this.#owners.get(topicId)?.get(partition);
	}
	apply(record) {
		switch (record.part) {
			case "epoch":
				this.#epoch = record.value ?? 0;
				return;
			case "assignment-epoch": return;
			case "member":
				this.#setMember(record.member, record.value);
				return;
			case "target":
				if (record.value === null) this.#targets.delete(record.member);
				else this.#targets.set(record.member, record.value);
				return;
			case "current":
				this.#setCurrent(record.member, record.value);
				return;
		}
	}
	*records() {
		const of = {
			kind: "modern",
			type: this.type,
			group: this.groupId
		};
		for (const [member, value] of this.#members) yield {
			...of,
			part: "member",
			member,
			value
		};
		for (const [member, value] of this.#targets) yield {
			...of,
			part: "target",
			member,
			value
		};
		for (const [member, value] of this.#currents) yield {
			...of,
			part: "current",
			member,
			value
		};
		yield {
			...of,
			part: "assignment-epoch",
			value: this.#epoch
		};
		yield {
			...of,
			part: "epoch",
			value: this.#epoch
		};
	}
	#setMember(memberId, metadata) {
		const before = this.#members.get(memberId);
		const instanceId = before?.instanceId ?? null;
		if (instanceId !== null && this.#static.get(instanceId) === memberId) this.#static.delete(instanceId);
		this.#classicMembers += (metadata?.classic ? 1 : 0) - (before?.classic ? 1 : 0);
		if (metadata === null) {
			this.#members.delete(memberId);
			return;
		}
		this.#members.set(memberId, metadata);
		if (metadata.instanceId !== null) this.#static.set(metadata.instanceId, memberId);
	}
	#setCurrent(memberId, current) {
		if (this.type === "consumer") {
			const before = this.current(memberId);
			for (const assignment of [before.assigned, before.revoking]) this.#free(memberId, assignment);
			for (const assignment of [current?.assigned, current?.revoking]) this.#take(memberId, assignment ?? NO_PARTITIONS$1);
		}
		if (current === null) this.#currents.delete(memberId);
		else this.#currents.set(memberId, current);
	}
	#take(memberId, assignment) {
		for (const [topicId, partitions] of assignment) {
			let owners = this.#owners.get(topicId);
			if (owners === void 0) {
				owners = /* @__PURE__ */ new Map();
				this.#owners.set(topicId, owners);
			}
			for (const partition of partitions) owners.set(partition, memberId);
		}
	}
	#free(memberId, assignment) {
		for (const [topicId, partitions] of assignment) {
			const owners = this.#owners.get(topicId);
			for (const partition of partitions) if (owners?.get(partition) === memberId) owners.delete(partition);
			if (owners?.size === 0) this.#owners.delete(topicId);
		}
	}
};
// packages/cluster/broker/src/groups/modern/modern-groups.ts
const REFRESHES_PER_SWEEP = 100;
var ModernGroups = class {
	groups = /* @__PURE__ */ new Map();
	#context;
	#shard;
	#log;
	#writes = /* @__PURE__ */ new Map();
	constructor(context, shard, log) {
		this.#context = context;
		this.#shard = shard;
		this.#log = log;
	}
	apply(record) {
		let group = this.groups.get(record.group);
		if (group === void 0) {
			if (record.value === null) return;
			group = this.#newGroup(record.type, record.group);
			this.groups.set(record.group, group);
		}
		group.apply(record, this.#now());
		if (record.part !== "epoch" || record.value !== null) return;
		this.groups.delete(record.group);
		this.#writes.delete(record.group);
	}
	start() {
		for (const [groupId, group] of this.groups) this.#shard.step(groupId, () => group.start(this.#now()));
	}
	clear() {
		this.groups.clear();
		this.#writes.clear();
	}
	heartbeat(type, groupId, request) {
		const fault = this.#patternFault(request);
		if (fault !== void 0) return Promise.resolve(fault);
		const found = this.#groupFor(type, groupId, request.epoch);
		if ("error" in found) return Promise.resolve(found);
		const decision = found.group.heartbeat(request, this.#now());
		if (decision.error !== void 0) return Promise.resolve(decision);
		const { answer } = decision;
		const records = [...found.before, ...decision.records];
		return new Promise((resolve) => {
			const done = (error) => {
				if (error === void 0) resolve({
					error,
					...answer
				});
				else resolve(refuse(error, "The group could not store the change. Try again."));
			};
			if (records.length === 0) this.#whenReplicated(groupId, done);
			else if (this.#write(groupId, records, done, causeOf(found.group, request))) this.#shard.replaceGroup(groupId, void 0);
		});
	}
	createShareGroup(groupId) {
		const found = this.#groupFor("share", groupId, 0);
		if ("error" in found) return Promise.resolve(found.error);
		return new Promise((resolve) => {
			if (this.groups.has(groupId)) this.#whenReplicated(groupId, resolve);
			else this.#write(groupId, [{
				kind: "modern",
				type: "share",
				group: groupId,
				part: "epoch",
				value: 0
			}], resolve, "");
		});
	}
	join(groupId, group, join) {
		if (group.type !== "consumer") return Promise.resolve(refusedJoin("INCONSISTENT_GROUP_PROTOCOL", join.memberId));
		const { patterns, settings } = this.#context;
		let othersBytes = 0;
		for (const [memberId, { classic }] of group.stored.members) if (memberId !== join.memberId) othersBytes += bytesOf$1(classic?.protocols ?? []);
		const fault = protocolsFault(join.protocols, othersBytes, settings);
		if (fault !== void 0) return Promise.resolve(refusedJoin(fault, join.memberId));
		const { records, answer } = joinClassic(group, patterns, join, settings.consumerGroupSizeMax);
		if (answer.error !== void 0) return Promise.resolve(answer);
		return new Promise((resolve) => {
			const done = (error) => resolve(error === void 0 ? answer : refusedJoin(error, join.memberId));
			if (!this.#write(groupId, records, done, causeOf(group, {
				...join,
				memberId: answer.memberId,
				epoch: 0
			}))) return;
			group.met(answer.memberId);
			group.touch(answer.memberId, this.#now());
			group.expect(answer.memberId, this.#now());
		});
	}
	sync(groupId, group, sync) {
		const answer = syncClassic(group, this.#context.patterns, sync, this.#now());
		if (answer.error !== void 0) return Promise.resolve(answer);
		return new Promise((resolve) => {
			this.#whenReplicated(groupId, (error) => resolve(error === void 0 ? answer : refusedSync(error)));
		});
	}
	heartbeatClassic(group, from) {
		return heartbeatClassic(group, from, this.#now());
	}
	leave(groupId, group, leaving) {
		const found = leaving.map((each) => leavingClassic(group, each));
		const memberIds = new Set(found.flatMap((each) => each.error === void 0 ? [each.memberId] : []));
		let refused;
		if (memberIds.size > 0) {
			const done = (error) => {
				refused = error;
			};
			this.#write(groupId, group.remove([...memberIds]), done, `${membersText([...memberIds])} left`);
		}
		return found.map(({ error }) => error ?? refused);
	}
	commitFault(group, { memberId, generation }) {
		if (group.type !== "consumer") return "GROUP_ID_NOT_FOUND";
		if (generation < 0 && group.size === 0) return void 0;
		return group.offsetFault(memberId, generation);
	}
	topicsChanged(names) {
		for (const group of this.groups.values()) group.topicsChanged(names);
	}
	sweep(stalledMs) {
		const now = this.#now();
		let refreshes = 0;
		for (const [groupId, group] of this.groups) this.#shard.step(groupId, () => {
			this.#expel(groupId, group, group.overdue(now, stalledMs));
			if (group.needsRefresh(now) && refreshes++ < REFRESHES_PER_SWEEP) this.#refresh(groupId, group);
			if (group.size > 0 && group.stored.classicMembers === group.size) this.#downgrade(groupId, group);
		});
	}
	#expel(groupId, group, overdue) {
		if (overdue.length === 0) return;
		const fields = {
			group: groupId,
			members: overdue.length,
			member: overdue[0]
		};
		const others = overdue.length > 1 ? `; the time of ${overdue.length - 1} more was over too` : "";
		const cause = `member ${overdue[0]} ${group.failureOf(overdue[0] ?? "")}${others}`;
		if (this.#write(groupId, group.remove(overdue), ignored$1, cause)) this.#context.logger.info("members of a group sent no heartbeat or released no partitions in time", fields);
	}
	expiryOf(group) {
		if (group.emptySinceMs !== void 0) return {
			kind: "since",
			sinceMs: group.emptySinceMs
		};
		return {
			kind: "unread",
			topics: group.subscribedTopics()
		};
	}
	deletion(groupId) {
		return [...this.groups.get(groupId)?.stored.records() ?? []].map((record) => ({
			...record,
			value: null
		}));
	}
	#now() {
		return {
			ms: this.#context.clock.nowMs(),
			ageMs: this.#log.ageMs
		};
	}
	#newGroup(type, groupId) {
		const { settings, timesOf, patterns, bugs } = this.#context;
		const { consumerGroupSizeMax, shareGroupSizeMax } = settings;
		const sessionTimeoutMs = () => timesOf(type, groupId).sessionTimeoutMs;
		const own = {
			consumerGroupSizeMax,
			shareGroupSizeMax,
			sessionTimeoutMs
		};
		return new ModernGroup(new ModernState(type, groupId), own, patterns, bugs);
	}
	#patternFault({ pattern }) {
		const message = pattern === null || pattern === "" ? void 0 : this.#context.patterns.fault(pattern);
		return message === void 0 ? void 0 : refuse("INVALID_REGULAR_EXPRESSION", message);
	}
	#groupFor(type, groupId, epoch) {
		const found = this.groups.get(groupId);
		if (found !== void 0 && found.type !== type) return this.#notOfType(type, groupId);
		if (found !== void 0) return {
			group: found,
			before: []
		};
		if (epoch !== 0) return refuse("UNKNOWN_MEMBER_ID", `The group ${groupId} has no such member.`);
		const classic = this.#shard.groups.get(groupId);
		const group = this.#newGroup(type, groupId);
		if (classic === void 0) {
			if (this.#context.hasRoom()) return {
				group,
				before: []
			};
			return refuse("COORDINATOR_NOT_AVAILABLE", "This broker coordinates its maximum number of groups.");
		}
		if (type === "share") return this.#notOfType(type, groupId);
		const { migrationPolicy, consumerGroupSizeMax } = this.#context.settings;
		const records = classic.state === "Empty" || (migrationPolicy === "bidirectional" || migrationPolicy === "upgrade") && classic.protocolType === "consumer" && classic.size < consumerGroupSizeMax ? upgradeRecords(groupId, classic, this.#context.patterns) : void 0;
		if (records === void 0) return this.#notOfType(type, groupId);
		for (const record of records) group.apply(record, this.#now());
		return {
			group,
			before: [{
				kind: "group",
				group: groupId,
				value: null
			}, ...records]
		};
	}
	#notOfType(type, groupId) {
		return refuse("GROUP_ID_NOT_FOUND", `The group ${groupId} is not a ${type} group and cannot become one now.`);
	}
	#refresh(groupId, group) {
		const cause = group.refreshCause;
		const records = group.refresh();
		group.isOutdated = records.length > 0 && !this.#write(groupId, records, ignored$1, cause);
	}
	#downgrade(groupId, group) {
		const { migrationPolicy, groupSizeMax } = this.#context.settings;
		if (migrationPolicy === "upgrade" || migrationPolicy === "disabled" || group.size > groupSizeMax) return;
		this.toClassic(groupId, group);
	}
	toClassic(groupId, group) {
		const now = this.#now();
		const value = downgradedGroup(group.stored, this.#context.patterns, now.ageMs);
		const records = [...this.deletion(groupId), {
			kind: "group",
			group: groupId,
			value
		}];
		if (!this.#shard.write(records, ignored$1)) return false;
		this.#shard.replaceGroup(groupId, Group.restore(this.#context.settings, value, now, this.#context.bugs));
		return true;
	}
	#write(groupId, records, done, cause) {
		const write = {
			endOffset: -1,
			waiting: [done]
		};
		if (!this.#shard.write(records, (error) => {
			const { waiting } = write;
			write.waiting = [];
			if (this.#writes.get(groupId) === write && error === void 0) this.#writes.delete(groupId);
			for (const each of waiting) each(error);
		})) return false;
		if (records.some((record) => record.kind === "modern" && record.part === "assignment-epoch")) {
			this.#context.counters.targetAssignments++;
			const summary = `a rebalance began with epoch ${this.groups.get(groupId)?.stored.epoch}`;
			this.#context.events.rebalanced(groupId, {
				summary,
				cause
			});
		}
		write.endOffset = this.#log.endOffset;
		this.#writes.set(groupId, write);
		return true;
	}
	#whenReplicated(groupId, done) {
		const write = this.#writes.get(groupId);
		if (write === void 0 || this.#log.highWatermark >= write.endOffset) {
			this.#writes.delete(groupId);
			done(void 0);
		} else if (write.waiting.length > 0) write.waiting.push(done);
		else done("COORDINATOR_NOT_AVAILABLE");
	}
};
function causeOf({ stored }, { memberId, instanceId, epoch }) {
	if (epoch < 0) return `member ${memberId} left`;
	return `member ${memberId} ${stored.members.has(memberId) || instanceId !== null && stored.staticMember(instanceId) !== void 0 ? "changed its subscription or its assignor" : "joined"}`;
}
function ignored$1() {}
// packages/cluster/broker/src/groups/group-shard.ts
const DELETIONS_PER_BATCH$1 = 1e3;
const TIME_NOTES_PER_RETENTION = 100;
const BLANK_MS_MAX = 36e5;
var GroupShard = class {
	groups = /* @__PURE__ */ new Map();
	modern;
	offsets = /* @__PURE__ */ new Map();
	snapshots = /* @__PURE__ */ new Map();
	replica;
	#context;
	#log;
	#trim;
	#joins = /* @__PURE__ */ new Map();
	#syncs = /* @__PURE__ */ new Map();
	#unanswered = /* @__PURE__ */ new Set();
	#transactions = /* @__PURE__ */ new Map();
	#active = /* @__PURE__ */ new Set();
	#openedMs;
	#nextTicket = 0;
	#hasEnded = false;
	constructor(context, of) {
		this.#context = context;
		this.replica = of.partition;
		this.#openedMs = context.clock.nowMs();
		this.#log = new CoordinatorLog(context, GROUP_RECORDS, of, {
			ended: () => this.end(),
			replayed: (record, place) => this.#replayed(record, place),
			loaded: () => this.#loaded(),
			loadFailed: (error) => this.#loadFailed(error),
			transactionEnded: (producerId, outcome) => this.#transactionEnded(producerId, outcome)
		});
		this.#trim = new GroupTrim(this, this.#log, context.settings.trimBytesMin, () => {
			return of.partition.log.config.compaction !== void 0;
		});
		this.modern = new ModernGroups(context, this, this.#log);
		this.#log.load();
	}
	get partition() {
		return this.replica.partition;
	}
	get leaderEpoch() {
		return this.#log.leaderEpoch;
	}
	get ageMs() {
		return this.#log.ageMs;
	}
	get hasEnded() {
		return this.#hasEnded;
	}
	get outage() {
		return this.#log.outage;
	}
	get fault() {
		return this.#log.fault;
	}
	join(groupId, join) {
		const modern = this.modern.groups.get(groupId);
		if (modern !== void 0 && !this.#becomesClassic(groupId, modern)) return this.modern.join(groupId, modern, join);
		let group = this.groups.get(groupId);
		if (group === void 0) {
			if (join.memberId !== "") return Promise.resolve(refusedJoin("UNKNOWN_MEMBER_ID", join.memberId));
			group = this.#create(groupId);
			if (group === void 0) return Promise.resolve(refusedJoin("COORDINATOR_NOT_AVAILABLE", join.memberId));
		}
		const ticket = ++this.#nextTicket;
		const found = group;
		return new Promise((resolve) => {
			this.#joins.set(ticket, resolve);
			this.#carryOut(groupId, found, found.join({
				...join,
				ticket
			}, this.#now()));
		});
	}
	sync(groupId, sync) {
		const modern = this.modern.groups.get(groupId);
		if (modern !== void 0) return this.modern.sync(groupId, modern, sync);
		const group = this.groups.get(groupId);
		if (group === void 0) return Promise.resolve(refusedSync("UNKNOWN_MEMBER_ID"));
		const ticket = ++this.#nextTicket;
		return new Promise((resolve) => {
			this.#syncs.set(ticket, resolve);
			this.#carryOut(groupId, group, group.sync({
				...sync,
				ticket
			}, this.#now()));
		});
	}
	heartbeat(groupId, from) {
		const modern = this.modern.groups.get(groupId);
		if (modern !== void 0) return this.modern.heartbeatClassic(modern, from);
		const group = this.groups.get(groupId);
		return group === void 0 ? "UNKNOWN_MEMBER_ID" : group.heartbeat(from, this.#now());
	}
	leave(groupId, leaving) {
		const modern = this.modern.groups.get(groupId);
		if (modern !== void 0) return this.modern.leave(groupId, modern, leaving);
		const group = this.groups.get(groupId);
		if (group === void 0) return leaving.map(() => "UNKNOWN_MEMBER_ID");
		const { outcomes, effects } = group.leave(leaving, this.#now());
		this.#carryOut(groupId, group, effects);
		return outcomes;
	}
	commit(groupId, from, offsets, done) {
		this.#commit(groupId, offsets, {
			error: this.#checkCommit(groupId, from),
			done
		});
	}
	commitInTransaction(groupId, from, producer, offsets, done) {
		this.#commit(groupId, offsets, {
			error: this.transactionFault(groupId, from),
			done,
			producer
		});
	}
	transactionFault(groupId, from) {
		if (!(from.generation >= 0 || from.memberId !== "" || from.instanceId !== null) && this.groups.has(groupId)) return void 0;
		const error = this.#checkCommit(groupId, from);
		return error === "REBALANCE_IN_PROGRESS" || error === "STALE_MEMBER_EPOCH" ? "ILLEGAL_GENERATION" : error;
	}
	delete(groupId, of, done) {
		const records = (of ?? [...this.offsets.get(groupId)?.latest() ?? []]).map(({ topic, partition }) => {
			return {
				kind: "offset",
				group: groupId,
				topic,
				partition,
				value: null
			};
		});
		if (of === void 0 && this.snapshots.has(groupId)) records.push({
			kind: "group",
			group: groupId,
			value: null
		});
		if (of === void 0) records.push(...this.modern.deletion(groupId));
		let left = 1;
		const one = (error) => {
			if (left > 0 && (--left === 0 || error !== void 0)) {
				left = 0;
				done(error);
			}
		};
		for (let at = 0; at < records.length; at += DELETIONS_PER_BATCH$1) {
			left++;
			if (!this.write(records.slice(at, at + DELETIONS_PER_BATCH$1), one)) return;
		}
		if (of === void 0) this.#forget(groupId);
		one(void 0);
	}
	write(records, done, producer) {
		let isAnswered = false;
		const answer = (error) => {
			if (isAnswered) return;
			isAnswered = true;
			this.#unanswered.delete(answer);
			done(error === void 0 && !this.#log.serves ? "NOT_COORDINATOR" : error);
		};
		const refused = this.#log.append(records, {
			committed: (baseOffset) => {
				for (const [index, record] of records.entries()) this.#apply(record, {
					offset: baseOffset + index,
					producerId: producer?.producerId
				});
				answer(void 0);
			},
			timedOut: () => answer("COORDINATOR_NOT_AVAILABLE")
		}, this.#context.settings.commitTimeoutMs, producer);
		if (refused !== void 0) {
			done(refused);
			return false;
		}
		this.#unanswered.add(answer);
		for (const record of records) this.#appended(record, producer);
		if (this.#context.bugs.has("group-commit-answered-before-high-watermark") && records.every(({ kind }) => kind === "offset")) answer(void 0);
		return true;
	}
	replaceGroup(groupId, next) {
		const before = this.groups.get(groupId);
		this.groups.delete(groupId);
		if (before !== void 0) this.#carryOut(groupId, before, before.end("REBALANCE_IN_PROGRESS"));
		if (next === void 0) return;
		this.groups.set(groupId, next);
		this.#carryOut(groupId, next, next.rebalance(this.#now()));
	}
	step(groupId, run) {
		this.#log.step(({ kind, group }) => kind !== "offset" && group === groupId, run);
	}
	sweep(nowMs, stalledMs) {
		this.#log.expire(nowMs);
		if (!this.#log.isLoaded || this.#hasEnded) return;
		for (const groupId of this.#active) {
			const group = this.groups.get(groupId);
			if (group === void 0 || group.dueMs === Number.POSITIVE_INFINITY) this.#active.delete(groupId);
			if (group === void 0 || group.dueMs > nowMs) continue;
			this.step(groupId, () => this.#carryOut(groupId, group, group.tick(this.#now(), stalledMs)));
		}
		this.modern.sweep(stalledMs);
		this.#trim.step();
	}
	expireOffsets() {
		if (this.fault !== void 0) return;
		const { offsetsRetentionMs: retentionMs } = this.#context.settings;
		const of = {
			nowMs: this.ageMs,
			retentionMs
		};
		for (const [groupId, group] of this.groups) this.#log.step(isOfGroup(groupId), () => this.#expireClassic(groupId, group, of));
		for (const [groupId, group] of this.modern.groups) this.#log.step(isOfGroup(groupId), () => this.#expireModern(groupId, group, of));
		if (this.#log.unnotedMs >= retentionMs / TIME_NOTES_PER_RETENTION) this.#noteTime();
	}
	#expireClassic(groupId, group, of) {
		const offsets = this.offsets.get(groupId);
		const expired = offsets?.expired(expiryRule(group), of) ?? [];
		const done = (error) => {
			if (error === void 0) this.#context.counters.expirations += expired.length;
		};
		const isOver = offsets === void 0 ? this.ageMs - group.stateSinceMs >= BLANK_MS_MAX : expired.length === offsets.size;
		if (group.state === "Empty" && isOver) this.delete(groupId, void 0, done);
		else if (expired.length > 0) this.delete(groupId, expired, done);
	}
	#expireModern(groupId, group, of) {
		const offsets = this.offsets.get(groupId);
		const expired = offsets?.expired(this.modern.expiryOf(group), of) ?? [];
		const done = (error) => {
			if (error === void 0) this.#context.counters.expirations += expired.length;
		};
		const { emptySinceMs } = group;
		const isOver = offsets === void 0 ? of.nowMs - (emptySinceMs ?? of.nowMs) >= BLANK_MS_MAX : expired.length === offsets.size;
		if (emptySinceMs !== void 0 && isOver) this.delete(groupId, void 0, done);
		else if (expired.length > 0) this.delete(groupId, expired, done);
	}
	#noteTime() {
		const [snapshot] = this.snapshots;
		if (snapshot !== void 0) {
			const [group, value] = snapshot;
			this.step(group, () => this.write([{
				kind: "group",
				group,
				value
			}], ignored));
			return;
		}
		for (const [group, offsets] of this.offsets) for (const { topic, partition, entry } of offsets.latest()) {
			if (offsets.isPending(topic, partition)) continue;
			const concerns = (record) => record.kind === "offset" && record.group === group && record.topic === topic && record.partition === partition;
			this.#log.step(concerns, () => this.write([{
				kind: "offset",
				group,
				topic,
				partition,
				value: entry
			}], ignored));
			return;
		}
	}
	topicsDeleted(names) {
		if (this.fault !== void 0) return;
		for (const [groupId, offsets] of this.offsets) {
			const gone = [...offsets.latest()].filter(({ topic, partition }) => names.has(topic) && !offsets.isPending(topic, partition));
			if (gone.length > 0) this.#log.step(isOfGroup(groupId), () => this.delete(groupId, gone, ignored));
		}
	}
	end() {
		if (this.#hasEnded) return;
		this.#hasEnded = true;
		this.#log.close();
		for (const group of this.groups.values()) group.end("NOT_COORDINATOR");
		for (const answer of this.#joins.values()) answer(refusedJoin("NOT_COORDINATOR", ""));
		for (const answer of this.#syncs.values()) answer(refusedSync("NOT_COORDINATOR"));
		for (const answer of [...this.#unanswered]) answer("NOT_COORDINATOR");
		this.groups.clear();
		this.offsets.clear();
		this.#transactions.clear();
		this.snapshots.clear();
		this.modern.clear();
		this.#active.clear();
		this.#context.ended(this);
	}
	#loadFailed(err) {
		this.#context.logger.error("groups could not be loaded; retrying", {
			partition: this.partition,
			err
		});
		this.offsets.clear();
		this.#transactions.clear();
		this.snapshots.clear();
		this.modern.clear();
	}
	#loaded() {
		const now = this.#now();
		for (const [groupId, snapshot] of this.snapshots) {
			this.step(groupId, () => this.groups.set(groupId, Group.restore(this.#context.settings, snapshot, now, this.#context.bugs)));
			this.#active.add(groupId);
		}
		this.modern.start();
		for (const groupId of this.offsets.keys()) if (!this.#has(groupId)) this.groups.set(groupId, new Group(this.#context.settings, this.#context.bugs));
		if (this.#hasEnded) return;
		const { counters } = this.#context;
		counters.loads++;
		counters.loadMs += now.ms - this.#openedMs;
		const groups = this.groups.size + this.modern.groups.size;
		const fields = {
			partition: this.partition,
			groups,
			bytes: this.#log.bytes
		};
		this.#context.logger.info("groups are loaded", fields);
	}
	#replayed(record, place) {
		if (record.kind === "offset" && this.#context.bugs.has("group-offsets-not-loaded")) return;
		if (record.kind === "offset") this.#applyOffset(record, place);
		else if (record.kind === "modern") this.modern.apply(record);
		else if (record.value === null) this.snapshots.delete(record.group);
		else this.snapshots.set(record.group, record.value);
	}
	#appended(record, producer) {
		if (record.kind === "offset" && producer !== void 0) this.#pendingOffsetsOf(record.group, producer.producerId).appendPending(record, producer.producerId);
		else if (record.kind === "offset") this.#offsetsOf(record.group).append(record, record.value);
		else if (record.kind === "modern") this.modern.apply(record);
		else if (record.value === null) this.snapshots.delete(record.group);
		else this.snapshots.set(record.group, record.value);
	}
	#apply(record, place) {
		if (record.kind !== "offset") return;
		const { group } = record;
		if (record.value === null) this.#context.counters.deletions++;
		else this.#context.counters.commits++;
		this.#applyOffset(record, place);
		if (record.value !== null && !this.#has(group)) this.groups.set(group, new Group(this.#context.settings, this.#context.bugs));
	}
	#applyOffset(record, { offset, producerId }) {
		const { group, value } = record;
		if (producerId === void 0 || value === null) this.#offsetsOf(group).apply(record, value, offset);
		else this.#pendingOffsetsOf(group, producerId).applyPending(record, producerId, value, offset);
		this.#dropIfNone(record.group);
	}
	#transactionEnded(producerId, outcome) {
		const groups = this.#transactions.get(producerId) ?? /* @__PURE__ */ new Set();
		for (const groupId of groups) {
			if (this.offsets.get(groupId)?.endTransaction(producerId, outcome) !== true) groups.delete(groupId);
			this.#dropIfNone(groupId);
			this.#dropIfBlank(groupId);
		}
		if (groups.size === 0) this.#transactions.delete(producerId);
	}
	#offsetsOf(groupId) {
		let offsets = this.offsets.get(groupId);
		if (offsets === void 0) {
			offsets = new GroupOffsets();
			this.offsets.set(groupId, offsets);
		}
		return offsets;
	}
	#pendingOffsetsOf(groupId, producerId) {
		const groups = this.#transactions.get(producerId) ?? /* @__PURE__ */ new Set();
		this.#transactions.set(producerId, groups.add(groupId));
		return this.#offsetsOf(groupId);
	}
	#dropIfNone(groupId) {
		if (this.offsets.get(groupId)?.size === 0) this.offsets.delete(groupId);
	}
	#commit(groupId, offsets, { error, done, producer }) {
		if (error !== void 0) {
			done(error);
			return;
		}
		const records = offsets.map(({ topic, partition, entry }) => {
			return {
				kind: "offset",
				group: groupId,
				topic,
				partition,
				value: entry
			};
		});
		if (records.length > 0) this.write(records, done, producer);
		else done(void 0);
		this.#dropIfBlank(groupId);
	}
	#checkCommit(groupId, from) {
		const modern = this.modern.groups.get(groupId);
		if (modern !== void 0) return this.modern.commitFault(modern, from);
		const group = this.groups.get(groupId);
		if (group !== void 0) {
			const isUnfenced = from.generation >= 0 && this.#context.bugs.has("group-commit-ignores-generation");
			return group.checkCommit(isUnfenced ? {
				...from,
				generation: group.generation
			} : from, this.#now());
		}
		if (from.generation >= 0) return "ILLEGAL_GENERATION";
		return this.#create(groupId) === void 0 ? "COORDINATOR_NOT_AVAILABLE" : void 0;
	}
	#create(groupId) {
		if (!this.#context.hasRoom()) return void 0;
		const group = new Group(this.#context.settings, this.#context.bugs);
		this.groups.set(groupId, group);
		return group;
	}
	#forget(groupId) {
		const group = this.groups.get(groupId);
		if (group === void 0) return;
		this.groups.delete(groupId);
		this.#carryOut(groupId, group, group.end("UNKNOWN_MEMBER_ID"));
	}
	#carryOut(groupId, group, effects) {
		for (const effect of effects) if (effect.kind === "persist") this.#persist(groupId, group, effect);
		else if (effect.kind === "rebalanced") this.#context.events.rebalanced(groupId, effect);
		else if (effect.kind === "joined") this.#answer(this.#joins, effect.ticket, effect.answer, refusedJoin);
		else this.#answer(this.#syncs, effect.ticket, effect.answer, refusedSync);
		if (group.dueMs !== Number.POSITIVE_INFINITY) this.#active.add(groupId);
		this.#dropIfBlank(groupId);
	}
	#dropIfBlank(groupId) {
		if (this.groups.get(groupId)?.isBlank && !this.offsets.has(groupId)) this.groups.delete(groupId);
	}
	#persist(groupId, group, { token, snapshot }) {
		this.write([{
			kind: "group",
			group: groupId,
			value: snapshot
		}], (error) => {
			if (group.state === "Dead") return;
			const before = group.state;
			this.#carryOut(groupId, group, group.persisted(token, error, this.#now()));
			if (before === "CompletingRebalance" && group.state === "Stable") this.#context.counters.rebalances++;
		});
	}
	#answer(waiting, ticket, answer, refused) {
		const resolve = waiting.get(ticket);
		assert(resolve !== void 0, "a ticket is answered once", { ticket });
		waiting.delete(ticket);
		resolve(answer.error === void 0 && !this.#log.serves ? refused("NOT_COORDINATOR", "memberId" in answer ? answer.memberId : "") : answer);
	}
	#has(groupId) {
		return this.groups.has(groupId) || this.modern.groups.has(groupId);
	}
	#becomesClassic(groupId, group) {
		return group.type === "consumer" && group.size === 0 && this.modern.toClassic(groupId, group);
	}
	#now() {
		return {
			ms: this.#context.clock.nowMs(),
			ageMs: this.ageMs
		};
	}
};
function expiryRule(group) {
	if (group.protocolType === null) return { kind: "since-commit" };
	if (group.state === "Empty") return {
		kind: "since",
		sinceMs: group.stateSinceMs
	};
	const topics = group.state === "Stable" ? group.subscribedTopics() : void 0;
	return topics === void 0 ? { kind: "never" } : {
		kind: "unread",
		topics
	};
}
function ignored() {}
// packages/cluster/broker/src/groups/modern/heartbeat-checks.ts
const MEMBER_TEXT_LENGTH_MAX = 1024;
const SUBSCRIPTION_LENGTH_MAX = 262144;
function heartbeatFault(type, request, { needsMemberId }) {
	const { memberId, epoch, instanceId, rackId, assignor } = request;
	if (memberId === "" && (needsMemberId || epoch !== 0)) return invalid("The member id must not be empty.");
	if (instanceId === "") return invalid("The instance id must not be empty.");
	if (rackId === "") return invalid("The rack id must not be empty.");
	if ([
		memberId,
		instanceId,
		rackId
	].some((text) => text !== null && text.length > MEMBER_TEXT_LENGTH_MAX)) return invalid(`Ids of members may have at most ${MEMBER_TEXT_LENGTH_MAX} characters.`);
	if (epoch < (type === "share" ? -1 : -2)) return invalid(`The member epoch ${epoch} is invalid.`);
	if (epoch === -2 && instanceId === null) return invalid("Only a member with an instance id can leave for a while.");
	if (assignor !== null && !CONSUMER_ASSIGNORS.has(assignor)) return refuse("UNSUPPORTED_ASSIGNOR", `The coordinator does not have this assignor. It has: ${[...CONSUMER_ASSIGNORS.keys()].join(", ")}.`);
	return subscriptionFault(request) ?? (epoch === 0 ? joinFault(type, request) : void 0);
}
function subscriptionFault({ topics }) {
	if (topics === null) return void 0;
	let length = 0;
	for (const name of topics) {
		if (name.length > MEMBER_TEXT_LENGTH_MAX) return invalid(`Names in a subscription may have at most ${MEMBER_TEXT_LENGTH_MAX} characters.`);
		length += name.length;
		if (length > SUBSCRIPTION_LENGTH_MAX) return invalid("The member names too many topics. Use a regular expression.");
	}
}
function joinFault(type, request) {
	const { topics, pattern, rebalanceTimeoutMs, owned } = request;
	if (topics === null && (pattern === null || pattern === "")) return invalid("A member that joins must subscribe to topics.");
	if (type === "share") return void 0;
	if (rebalanceTimeoutMs < 0) return invalid("A member that joins must send its rebalance timeout.");
	if (owned === null || assignmentSize(owned) > 0) return invalid("A member that joins must not have partitions.");
}
function invalid(message) {
	return refuse("INVALID_REQUEST", message);
}
// packages/cluster/broker/src/groups/modern/member-times.ts
function memberTimes(image, settings, { type, groupId }) {
	const own = ownGroupTimes(image, groupId, type);
	const sessionTimeoutMs = own.sessionTimeoutMs ?? settings[`${type}SessionTimeoutMs`];
	const heartbeatIntervalMs = own.heartbeatIntervalMs ?? settings[`${type}HeartbeatIntervalMs`];
	return {
		sessionTimeoutMs,
		heartbeatIntervalMs: Math.min(heartbeatIntervalMs, Math.floor(sessionTimeoutMs / 3))
	};
}
// packages/cluster/broker/src/groups/modern/modern-description.ts
function describeModern({ type, state, stored }, topics) {
	const named = (assignment) => {
		return [...assignment].flatMap(([topicId, partitions]) => {
			const topicName = topics.nameOf(topicId);
			return topicName === void 0 ? [] : [{
				topicId,
				topicName,
				partitions
			}];
		});
	};
	return {
		state,
		epoch: stored.epoch,
		assignor: type === "share" ? "simple" : assignorName([...stored.members.values()]),
		members: [...stored.members].map(([memberId, metadata]) => {
			const { epoch, assigned } = stored.current(memberId);
			return {
				...metadata,
				memberId,
				epoch,
				assigned: named(assigned),
				target: named(stored.target(memberId))
			};
		})
	};
}
// packages/cluster/broker/src/coordinator/name-pattern.ts
const PATTERN_LENGTH_MAX = 1024;
const PATTERN_INSTRUCTIONS_MAX = 2e3;
var PatternError = class extends Error {
	name = "PatternError";
};
function namePattern(pattern) {
	if (pattern.length > PATTERN_LENGTH_MAX) throw new PatternError(`The regular expression has ${pattern.length} characters; at most ${PATTERN_LENGTH_MAX} are allowed.`);
	const compiled = compile$1(pattern);
	if (compiled.programSize() > PATTERN_INSTRUCTIONS_MAX) throw new PatternError("The regular expression is too complex. Use fewer or smaller repetitions.");
	return (name) => compiled.testExact(name);
}
function compile$1(pattern) {
	try {
		return RE2JS.compile(pattern);
	} catch (error) {
		if (!(error instanceof RE2JSException)) throw error;
		throw new PatternError(`The regular expression is not valid: ${error.message}`, { cause: error });
	}
}
// packages/cluster/broker/src/groups/modern/topic-patterns.ts
const PATTERNS_KEPT_MAX = 1e3;
const CREATED_MAX = 1e4;
var TopicPatterns = class {
	mayBeHidden;
	#image;
	#matches = /* @__PURE__ */ new Map();
	#created = [];
	constructor(image, mayBeHidden = false) {
		this.mayBeHidden = mayBeHidden;
		this.#image = image;
	}
	fault(pattern) {
		const compiled = compile(pattern);
		return compiled instanceof PatternError ? compiled.message : void 0;
	}
	topic(name) {
		const topic = topicByName(this.#image(), name);
		return topic && {
			topicId: topic.topicId,
			partitions: topic.partitions.length
		};
	}
	nameOf(topicId) {
		return this.#image().topics.get(topicId)?.name;
	}
	matching(pattern) {
		const { topicIds } = this.#image();
		let matches = this.#matches.get(pattern);
		this.#matches.delete(pattern);
		const names = matches === void 0 ? Array.from(topicIds.entries(), ([name]) => name) : this.#created.slice(matches.created);
		matches ??= {
			topics: /* @__PURE__ */ new Set(),
			created: 0
		};
		matches.created = this.#created.length;
		this.#matches.set(pattern, matches);
		const [oldest] = this.#matches.keys();
		if (this.#matches.size > PATTERNS_KEPT_MAX && oldest !== void 0) this.#matches.delete(oldest);
		if (names.length > 0) {
			const isMatch = compile(pattern);
			if (isMatch instanceof PatternError) return [];
			for (const name of names) if (isMatch(name)) matches.topics.add(name);
		}
		return [...matches.topics].filter((name) => topicIds.has(name));
	}
	topicsCreated(names) {
		for (const name of names) this.#created.push(name);
		if (this.#created.length <= CREATED_MAX) return;
		this.#created = [];
		this.#matches.clear();
	}
};
function compile(pattern) {
	try {
		return namePattern(pattern);
	} catch (error) {
		if (error instanceof PatternError) return error;
		throw error;
	}
}
// packages/cluster/broker/src/groups/group-coordinator.ts
const GROUP_ID_LENGTH_MAX$1 = 4096;
const CLIENT_ID_LENGTH_MAX = 255;
const INSTANCE_ID_LENGTH_MAX = 1024;
var GroupCoordinator = class {
	#ports;
	#context;
	#settings;
	#topic;
	#counters = new GroupCounters();
	#patterns;
	#shards;
	#nextExpiryMs;
	constructor(ports, topic, settings = GROUP_SETTINGS_DEFAULT, bugs = NO_BUGS) {
		const { clock, timers, checksum, stopProcess, logger } = ports;
		this.#ports = ports;
		this.#settings = settings;
		this.#topic = topic;
		this.#patterns = new TopicPatterns(() => topic.image, ports.hasAuthorizer);
		this.#nextExpiryMs = clock.nowMs() + settings.offsetsRetentionCheckMs;
		this.#context = {
			clock,
			timers,
			checksum,
			stopProcess,
			logger,
			settings,
			timesOf: (type, groupId) => memberTimes(topic.image, settings, {
				type,
				groupId
			}),
			counters: this.#counters,
			events: ports.events,
			patterns: this.#patterns,
			bugs,
			hasRoom: () => this.#groupCount() < settings.groupsMax,
			ended: (shard) => this.#shards.ended(shard)
		};
		this.#shards = new Shards(this.#topic, (of) => new GroupShard(this.#context, of));
	}
	leads(partition) {
		this.#shards.leads(partition);
	}
	topicsChanged(delta) {
		const created = delta.topicsCreated.map(({ name }) => name);
		const names = /* @__PURE__ */ new Set([...created, ...delta.topicsDeleted.map(({ name }) => name)]);
		for (const { before, after } of delta.partitions) {
			const name = before === void 0 ? this.#topic.image.topics.get(after.topicId)?.name : void 0;
			if (name !== void 0) names.add(name);
		}
		if (names.size === 0 && delta.acls.length === 0) return;
		this.#patterns.topicsCreated(created);
		for (const shard of this.#shards) shard.modern.topicsChanged(names);
	}
	topicsDeleted(names) {
		const gone = new Set(names);
		for (const shard of this.#shards) shard.topicsDeleted(gone);
	}
	outages() {
		return this.#shards.outages();
	}
	sweep(stalledMs) {
		const nowMs = this.#ports.clock.nowMs();
		this.#shards.sweep();
		for (const shard of this.#shards) shard.sweep(nowMs, stalledMs);
		if (nowMs < this.#nextExpiryMs) return;
		this.#nextExpiryMs = nowMs + this.#settings.offsetsRetentionCheckMs;
		for (const shard of this.#shards) shard.expireOffsets();
	}
	samples() {
		return groupSamples(this.#shards, this.#counters);
	}
	progress() {
		return groupProgress([...this.#shards]);
	}
	inspectAll() {
		return [...this.#shards].map(({ partition, leaderEpoch, fault }) => {
			return {
				partition,
				leaderEpoch,
				answers: fault === void 0
			};
		});
	}
	inspect(partition) {
		return this.#shards.get(partition);
	}
	find(groupId) {
		return this.#topic.coordinatorOf(groupId);
	}
	join(groupId, request) {
		const refuse = (error) => Promise.resolve(refusedJoin(error, request.memberId));
		const shard = this.#shardOf(groupId);
		if (typeof shard === "string") return refuse(shard);
		const { sessionTimeoutMsMin, sessionTimeoutMsMax } = this.#settings;
		const { sessionTimeoutMs, instanceId, protocolType, protocols } = request;
		if (sessionTimeoutMs < sessionTimeoutMsMin || sessionTimeoutMs > sessionTimeoutMsMax) return refuse("INVALID_SESSION_TIMEOUT");
		if (instanceId !== null && (instanceId === "" || instanceId.length > INSTANCE_ID_LENGTH_MAX)) return refuse("INVALID_REQUEST");
		if ([protocolType, ...protocols.map(({ name }) => name)].some((name) => name.length > CLIENT_ID_LENGTH_MAX)) return refuse("INCONSISTENT_GROUP_PROTOCOL");
		const clientId = request.clientId.slice(0, CLIENT_ID_LENGTH_MAX);
		const newMemberId = `${instanceId ?? clientId}-${memberUuid(this.#ports.random.bytes(16))}`;
		return shard.join(groupId, {
			...request,
			clientId,
			newMemberId
		});
	}
	sync(groupId, request) {
		const shard = this.#shardOf(groupId);
		return typeof shard === "string" ? Promise.resolve(refusedSync(shard)) : shard.sync(groupId, request);
	}
	heartbeat(groupId, from) {
		const shard = this.#shardOf(groupId);
		if (typeof shard !== "string") return shard.heartbeat(groupId, from);
		return shard === "COORDINATOR_LOAD_IN_PROGRESS" ? void 0 : shard;
	}
	leave(groupId, members) {
		const shard = this.#shardOf(groupId);
		if (typeof shard === "string") return { error: shard };
		return {
			error: void 0,
			outcomes: shard.leave(groupId, members)
		};
	}
	async modernHeartbeat(type, groupId, request, { needsMemberId }) {
		const { heartbeatIntervalMs } = this.#context.timesOf(type, groupId);
		const fault = this.#modernFault(type) ?? heartbeatFault(type, request, { needsMemberId });
		if (fault !== void 0) return {
			...fault,
			heartbeatIntervalMs
		};
		const shard = this.#shardOf(groupId);
		if (shard === "INVALID_GROUP_ID") return {
			...refuse(shard, `A group id has 1 to ${GROUP_ID_LENGTH_MAX$1} characters.`),
			heartbeatIntervalMs
		};
		if (typeof shard === "string") return {
			...refuse(shard, "Find the coordinator again."),
			heartbeatIntervalMs
		};
		const memberId = request.memberId === "" ? memberUuid(this.#ports.random.bytes(16)) : request.memberId;
		const clientId = request.clientId.slice(0, CLIENT_ID_LENGTH_MAX);
		return {
			...await shard.modern.heartbeat(type, groupId, {
				...request,
				memberId,
				clientId
			}),
			heartbeatIntervalMs
		};
	}
	async createShareGroup(groupId) {
		const shard = this.#shardOf(groupId);
		if (typeof shard === "string") return shard;
		return this.#modernFault("share")?.error ?? await shard.modern.createShareGroup(groupId);
	}
	offsetFetchFault(groupId, memberId, epoch) {
		const shard = this.#shardOf(groupId, { mayBeEmpty: true });
		return typeof shard === "string" ? shard : shard.modern.groups.get(groupId)?.offsetFault(memberId, epoch);
	}
	async commit(groupId, request) {
		const shard = this.#shardOf(groupId, { mayBeEmpty: true });
		if (typeof shard === "string") return request.offsets.map(() => shard);
		const { accepted, outcomes } = this.#check(groupId, shard, request);
		const error = await new Promise((resolve) => {
			shard.commit(groupId, request, accepted, resolve);
		});
		return outcomes.map((outcome) => outcome ?? error);
	}
	async commitInTransaction(groupId, request) {
		const refuse = (error) => request.offsets.map(() => error);
		if (isLevelTooLow(this.#topic.image, allowsTransactions)) return refuse("UNSUPPORTED_VERSION");
		const before = this.#shardOf(groupId);
		if (typeof before === "string") return refuse(before);
		const fault = before.transactionFault(groupId, request);
		if (fault !== void 0) return refuse(fault);
		const { transactionalId, producerId, producerEpoch, verifyOnly } = request;
		const transaction = {
			transactionalId,
			producerId,
			producerEpoch,
			verifyOnly
		};
		const joined = await joinTransaction(this.#ports.transactionPartitions, before.replica, transaction);
		if (joined.error !== void 0) return refuse(joined.error);
		const producer = {
			producerId,
			producerEpoch,
			joinedAfter: joined.joinedAfter
		};
		const shard = this.#shardOf(groupId);
		if (typeof shard === "string") return refuse(shard);
		const { accepted, outcomes } = this.#check(groupId, shard, request);
		const error = await new Promise((resolve) => {
			shard.commitInTransaction(groupId, request, producer, accepted, resolve);
		});
		return outcomes.map((outcome) => outcome ?? error);
	}
	fetchOffsets(groupId, wanted, { requireStable = false } = {}) {
		const shard = this.#shardOf(groupId, { mayBeEmpty: true });
		if (typeof shard === "string") return { error: shard };
		const offsets = shard.offsets.get(groupId);
		const topics = [];
		const fetched = (name, topic, partition) => {
			if (requireStable && offsets?.isPending(name, partition) === true) return {
				partition,
				entry: void 0,
				error: "UNSTABLE_OFFSET_COMMIT"
			};
			const entry = offsets?.committed(name, partition);
			return {
				partition,
				entry: entry && isOfTopic(entry, topic) ? entry : void 0,
				error: void 0
			};
		};
		if (wanted === null) {
			for (const name of offsets?.topics() ?? []) {
				const topic = this.#topicOf({
					topic: name,
					topicId: ""
				});
				const partitions = [...offsets?.partitionsOf(name) ?? []].map((partition) => fetched(name, topic, partition)).filter(({ entry, error }) => entry !== void 0 || error !== void 0);
				if (partitions.length > 0) topics.push({
					topic: name,
					topicId: topic?.topicId ?? "",
					partitions
				});
			}
			return {
				error: void 0,
				topics
			};
		}
		for (const each of wanted) {
			const topic = this.#topicOf(each);
			const name = topic?.name ?? each.topic;
			const error = topic === void 0 && each.topic === "" ? "UNKNOWN_TOPIC_ID" : void 0;
			const partitions = each.partitions.map((partition) => error === void 0 ? fetched(name, topic, partition) : {
				partition,
				entry: void 0,
				error
			});
			topics.push({
				topic: name,
				topicId: topic?.topicId ?? each.topicId,
				partitions
			});
		}
		return {
			error: void 0,
			topics
		};
	}
	async deleteOffsets(groupId, wanted) {
		const shard = this.#shardOf(groupId);
		if (typeof shard === "string") return { error: shard };
		const group = shard.groups.get(groupId) ?? shard.modern.groups.get(groupId);
		if (group === void 0 || group.protocolType === "share") return { error: "GROUP_ID_NOT_FOUND" };
		if (group.state !== "Empty" && group.protocolType !== "consumer") return { error: "NON_EMPTY_GROUP" };
		const read = group.state === "Empty" ? /* @__PURE__ */ new Set() : group.subscribedTopics();
		const outcomes = wanted.map(({ topic, partition }) => {
			if (topicByName(this.#topic.image, topic)?.partitions[partition] === void 0) return "UNKNOWN_TOPIC_OR_PARTITION";
			if (read === void 0 || read.has(topic)) return "GROUP_SUBSCRIBED_TO_TOPIC";
			return shard.offsets.get(groupId)?.isPending(topic, partition) === true ? "UNSTABLE_OFFSET_COMMIT" : void 0;
		});
		const going = wanted.filter(({ topic, partition }, index) => outcomes[index] === void 0 && shard.offsets.get(groupId)?.has(topic, partition));
		const error = await new Promise((resolve) => shard.delete(groupId, going, resolve));
		return {
			error: void 0,
			outcomes: outcomes.map((outcome) => outcome ?? error)
		};
	}
	describe(groupId) {
		const shard = this.#shardOf(groupId, { mayBeEmpty: true });
		if (typeof shard === "string") return { error: shard };
		const group = shard.groups.get(groupId);
		if (group === void 0) return { error: "GROUP_ID_NOT_FOUND" };
		return {
			error: void 0,
			group: {
				...group.snapshot(),
				state: group.state
			}
		};
	}
	describeModern(type, groupId) {
		const shard = this.#shardOf(groupId);
		if (typeof shard === "string") return { error: shard };
		const group = shard.modern.groups.get(groupId);
		if (group?.type !== type) return { error: "GROUP_ID_NOT_FOUND" };
		return {
			error: void 0,
			group: describeModern(group, this.#patterns)
		};
	}
	list() {
		const groups = [];
		let isLoading = false;
		for (const shard of this.#shards) {
			if (shard.fault === "COORDINATOR_LOAD_IN_PROGRESS") isLoading = true;
			if (shard.fault !== void 0) continue;
			for (const [groupId, { protocolType, state }] of shard.groups) groups.push({
				groupId,
				protocolType: protocolType ?? "",
				state,
				type: "classic"
			});
			for (const [groupId, { protocolType, state, type }] of shard.modern.groups) groups.push({
				groupId,
				protocolType,
				state,
				type
			});
		}
		return {
			groups,
			isLoading
		};
	}
	async deleteGroup(groupId) {
		const found = this.#deletable(groupId);
		if (typeof found === "string" && found !== "GROUP_ID_NOT_FOUND") return found;
		const hasExpired = typeof found === "string";
		if (hasExpired || found.modern.groups.get(groupId)?.type === "share") {
			const error = await this.#ports.shareStates.delete(groupId);
			if (hasExpired || error !== void 0 && error !== "GROUP_ID_NOT_FOUND") return error;
		}
		const shard = this.#deletable(groupId);
		if (typeof shard === "string") return shard;
		return await new Promise((resolve) => {
			shard.delete(groupId, void 0, resolve);
		});
	}
	#deletable(groupId) {
		const shard = this.#shardOf(groupId, { mayBeEmpty: true });
		if (typeof shard === "string") return shard;
		const group = shard.groups.get(groupId) ?? shard.modern.groups.get(groupId);
		if (group === void 0) return "GROUP_ID_NOT_FOUND";
		return group.state !== "Empty" || shard.offsets.get(groupId)?.hasPending === true ? "NON_EMPTY_GROUP" : shard;
	}
	#check(groupId, shard, { offsets, retentionMs }) {
		const committedMs = shard.ageMs;
		const expiresMs = retentionMs === void 0 ? void 0 : Math.min(committedMs + retentionMs, Number.MAX_SAFE_INTEGER);
		const metadataBytesMax = Math.min(this.#settings.offsetMetadataBytesMax, STRING_BYTES_MAX);
		const accepted = [];
		let room = this.#settings.offsetsPerGroupMax - (shard.offsets.get(groupId)?.size ?? 0);
		return {
			accepted,
			outcomes: offsets.map((each) => {
				const topic = this.#topicOf(each);
				if (topic?.partitions[each.partition] === void 0) return unknownTopic(each, topic);
				if (utf8LengthAtMost(each.metadata) > metadataBytesMax) return "OFFSET_METADATA_TOO_LARGE";
				if (shard.offsets.get(groupId)?.has(topic.name, each.partition) !== true && --room < 0) return "INVALID_COMMIT_OFFSET_SIZE";
				const { offset, leaderEpoch, metadata, partition } = each;
				const entry = {
					offset,
					leaderEpoch,
					metadata,
					committedMs,
					expiresMs,
					topicId: topic.topicId
				};
				accepted.push({
					topic: topic.name,
					partition,
					entry
				});
			})
		};
	}
	#shardOf(groupId, { mayBeEmpty = false } = {}) {
		if (groupId === "" && !mayBeEmpty || groupId.length > GROUP_ID_LENGTH_MAX$1) return "INVALID_GROUP_ID";
		return this.#shards.of(groupId);
	}
	#topicOf({ topic, topicId }) {
		const { image } = this.#topic;
		return topic === "" ? topicById(image, topicId) : topicByName(image, topic);
	}
	#groupCount() {
		let count = 0;
		for (const { groups, modern } of this.#shards) count += groups.size + modern.groups.size;
		return count;
	}
	#modernFault(type) {
		if (!isLevelTooLow(this.#topic.image, type === "share" ? allowsShareGroups : allowsServerAssignment)) return void 0;
		return refuse("UNSUPPORTED_VERSION", `The metadata.version of the cluster is too low for ${type === "share" ? "share groups" : "group.protocol=consumer"}. Raise it first.`);
	}
};
function unknownTopic({ topic }, found) {
	return topic === "" && found === void 0 ? "UNKNOWN_TOPIC_ID" : "UNKNOWN_TOPIC_OR_PARTITION";
}
function isOfTopic({ topicId }, topic) {
	return topicId === "" || topic === void 0 || topic.topicId === topicId;
}
function utf8LengthAtMost(text) {
	let length = 0;
	for (let index = 0; index < text.length && length <= 32767; index++) {
		const unit = text.charCodeAt(index);
		length += unit < 128 ? 1 : unit < 2048 || unit >= 55296 && unit < 57344 ? 2 : 3;
	}
	return length;
}
function memberUuid(bytes) {
	const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
	return [
		hex.slice(0, 8),
		hex.slice(8, 12),
		hex.slice(12, 16),
		hex.slice(16, 20),
		hex.slice(20)
	].join("-");
}
// packages/cluster/broker/src/groups/offsets-topic.ts
const OFFSETS_TOPIC = "__consumer_offsets";
function offsetsTopic(settings, features) {
	return {
		name: OFFSETS_TOPIC,
		partitions: settings.topicPartitions,
		replicationFactor: settings.topicReplicationFactor,
		get configs() {
			const configs = /* @__PURE__ */ new Map([
				["durability", "flushed"],
				["retention.ms", "-1"],
				["retention.bytes", "-1"],
				["segment.bytes", String(settings.topicSegmentBytes)]
			]);
			if (allowsTransactions(features())) configs.set("cleanup.policy", "compact");
			return configs;
		}
	};
}
// packages/cluster/broker/src/authentication/bearer-token.ts
async function checkBearerToken({ tokenVerifier }, { token, authorizationId = "" }) {
	assert(tokenVerifier !== void 0, "a listener with OAUTHBEARER has a token verifier");
	const verdict = await tokenVerifier.verify(token);
	if (verdict.kind === "unavailable") return {
		kind: "postponed",
		reason: "the keys of the identity provider cannot be read"
	};
	if (verdict.kind === "invalid") return {
		kind: "refused",
		reason: `the token is invalid: ${verdict.reason}`
	};
	const { subject, expiryTimestampMs } = verdict;
	if (authorizationId !== "" && authorizationId !== subject) return {
		kind: "refused",
		reason: "the authorization id differs from the subject of the token"
	};
	return {
		kind: "accepted",
		identity: {
			principal: userPrincipal(subject),
			isToken: false,
			expiryTimestampMs,
			isCurrent: () => true
		}
	};
}
// packages/cluster/broker/src/authentication/identity.ts
function sessionMs({ expiryTimestampMs }, { sessionMsMax }, wallMs) {
	const leftMs = Math.max(1, Math.floor(expiryTimestampMs - wallMs));
	return sessionMsMax === 0 ? leftMs : Math.min(leftMs, sessionMsMax);
}
function failureText({ kind, reason }) {
	return kind === "refused" ? `Authentication failed: ${reason}` : `The login must be tried again later: ${reason}`;
}
// packages/cluster/broker/src/grpc/call-logins.ts
const CONNECTIONS_MAX = 1e4;
const KEPT_MS = 3e5;
const DIGEST_KEY_BYTES = 32;
var CallLogins = class {
	#authentication;
	#config;
	#digestKey;
	#connections = new IdleTable({
		idleMs: KEPT_MS,
		sizeMax: CONNECTIONS_MAX
	});
	constructor(authentication, config) {
		this.#authentication = authentication;
		this.#config = config;
		this.#digestKey = authentication.ports.random.bytes(DIGEST_KEY_BYTES);
	}
	authenticate = async ({ authorization, certificatePrincipal, peer }) => {
		if (authorization !== void 0) return this.#login(await this.#keptOrChecked({
			authorization,
			peer
		}));
		if (certificatePrincipal !== void 0) return { principal: certificatePrincipal };
		return this.#login(this.#authentication.gate.refuse(peer, "the listener needs a login, and the client sent none"));
	};
	#login(outcome) {
		if (outcome.kind !== "accepted") {
			const code = outcome.kind === "refused" ? "unauthenticated" : "overloaded";
			throw new RpcError({
				code,
				message: failureText(outcome)
			});
		}
		const { clock } = this.#authentication.ports;
		const { principal, isToken } = outcome.identity;
		const expiresAtMs = clock.nowMs() + sessionMs(outcome.identity, this.#config, clock.wallMs());
		return {
			principal,
			isToken,
			...Number.isFinite(expiresAtMs) && { expiresAtMs }
		};
	}
	async #keptOrChecked(call) {
		const { clock, crypto } = this.#authentication.ports;
		const digest = crypto.hmac("sha-256", this.#digestKey, utf8Encode(call.authorization));
		const connection = this.#connections.use(call.peer, clock.nowMs(), () => ({}));
		const { last } = connection;
		if (last !== void 0 && crypto.equal(last.digest, digest) && this.#holds(last)) return await last.checking;
		const kept = {
			digest,
			untilMs: clock.nowMs() + KEPT_MS,
			checking: this.#check(call)
		};
		connection.last = kept;
		kept.outcome = await kept.checking;
		return kept.outcome;
	}
	#holds({ outcome, untilMs }) {
		if (outcome === void 0) return true;
		const { clock } = this.#authentication.ports;
		if (outcome.kind !== "accepted" || clock.nowMs() >= untilMs) return false;
		return clock.wallMs() < outcome.identity.expiryTimestampMs && outcome.identity.isCurrent();
	}
	async #check({ authorization, peer }) {
		const { gate, credentials, settings } = this.#authentication;
		const { mechanisms } = this.#config;
		if (authorization.length > settings.messageBytesMax) return gate.refuse(peer, "the authorization exceeds sasl.server.max.receive.size");
		let given;
		try {
			given = decodeAuthorization(authorization);
		} catch (error) {
			return gate.refuse(peer, malformed(error).reason);
		}
		if (given.scheme === "bearer" && mechanisms.includes("OAUTHBEARER")) return await gate.pass({
			peer,
			user: void 0,
			isHashed: false,
			check: () => checkBearerToken(this.#config, given)
		});
		if (given.scheme === "basic" && mechanisms.some((each) => each !== "OAUTHBEARER")) return await gate.pass({
			peer,
			user: given.user,
			isHashed: true,
			check: () => credentials.checkPasswordOrToken(given)
		});
		return gate.refuse(peer, `the listener accepts only ${mechanisms.join(", ")}`);
	}
};
// packages/cluster/broker/src/service/check-count.ts
function checkCount$1(count, most, what) {
	if (count > most) throw new RequestError("INVALID_REQUEST", `at most ${most} ${what} are allowed at once, not ${count}`);
}
// packages/cluster/broker/src/authorization/config-access.ts
const DEAD_LETTER_TOPIC = "errors.deadletterqueue.topic.name";
function configRefusal(access, verb, { type, name }) {
	if (type === "topic") return access.refusal(`${verb}TopicConfigs`, name);
	if (type === "group") return access.refusal(`${verb}GroupConfigs`, name);
	return access.clusterRefusal(`${verb}ClusterConfigs`);
}
function deadLetterRefusal(access, image, { resourceType, name, value }) {
	if (resourceType !== "group" || name !== DEAD_LETTER_TOPIC || value === void 0) return void 0;
	const topic = keptValue(resourceType, name, value);
	if (topic === "") return void 0;
	const isCreated = createsDeadLetterTopics(image) && topicByName(image, topic) === void 0;
	return access.refusal("produce", topic) ?? (isCreated ? access.refusal("createTopic", topic) : void 0);
}
// packages/cluster/broker/src/service/describe-configs.ts
const RESOURCES_MAX = 1e4;
function describeResource(context, access, resource) {
	enforce(configRefusal(access, "describe", resource));
	const { image, nodeId, givenConfigs } = context;
	const { type, name } = resource;
	if (type === "unspecified" || type === "founding") throw new RequestError("INVALID_REQUEST", "the resource type is missing; use topic, group, broker or cluster");
	if (type === "topic" && topicByName(image(), name) === void 0) {
		const { code, message } = unknownTopic$1(context, "name");
		throw new RequestError(code, code === "UNKNOWN_TOPIC_OR_PARTITION" ? `There is no topic "${name}". Check the name.` : message);
	}
	const dynamic = describeConfigs(image(), resource);
	if (type !== "broker" || name !== String(nodeId)) return dynamic;
	return [...dynamic, ...describeNodeConfigs(givenConfigs)];
}
// packages/cluster/broker/src/service/repeats.ts
const REPEATED_BYTES_MAX = 16777216;
const VALUE_BYTES = 16;
var Repeats = class {
	#seen = /* @__PURE__ */ new Set();
	#bytes = 0;
	answer(key, answer) {
		this.count(key, () => bytesOf(answer));
		return answer;
	}
	count(key, bytes) {
		if (this.#seen.has(key)) this.#bytes += bytes();
		else this.#seen.add(key);
		if (this.#bytes > REPEATED_BYTES_MAX) throw new RequestError("INVALID_REQUEST", "the request names the same things too often; name each one once");
	}
};
function repeated(items) {
	const once = /* @__PURE__ */ new Set();
	const twice = /* @__PURE__ */ new Set();
	for (const item of items) (once.has(item) ? twice : once).add(item);
	return twice;
}
function bytesOf(value) {
	if (typeof value === "string" || value instanceof Uint8Array) return VALUE_BYTES + value.length;
	if (typeof value !== "object" || value === null) return VALUE_BYTES;
	return Object.values(value).reduce((sum, each) => sum + bytesOf(each), VALUE_BYTES);
}
// packages/cluster/broker/src/grpc/config-requests.ts
function describeConfigsHandler$1({ requests, authorizer }) {
	return unaryHandler(ApiService.describeConfigs, ({ resources }, call) => {
		const access = authorizer.admit(call);
		checkCount$1(resources.length, RESOURCES_MAX, "resources");
		const repeats = new Repeats();
		return Promise.resolve({ resources: resources.map(({ resourceType: type, resourceName: name }) => repeats.answer(`${type} ${name}`, described$1(requests, access, {
			type,
			name
		}))) });
	});
}
function described$1(context, access, resource) {
	try {
		const entries = describeResource(context, access, resource).map(entryOf$2);
		return DescribedResource.create({
			outcome: {
				errorCode: 0,
				message: ""
			},
			entries
		});
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return DescribedResource.create({ outcome: {
			errorCode: errorNumber(error.code),
			message: error.message
		} });
	}
}
function entryOf$2({ definition, name, value = "", source, isReadOnly }) {
	const { doc: documentation } = definition;
	const type = isSecret(definition.type) ? "password" : definition.type.kind;
	return ConfigEntry.create({
		name,
		value,
		source,
		type,
		documentation,
		readOnly: isReadOnly
	});
}
// packages/cluster/broker/src/partition/disk-reads.ts
const BROKER_READS_MAX = 32;
const STREAM_READS_MAX = 4;
var DiskReads = class {
	#readsMax;
	#waiting = /* @__PURE__ */ new Set();
	#stalled = /* @__PURE__ */ new Set();
	#count = 0;
	constructor(readsMax = BROKER_READS_MAX) {
		this.#readsMax = readsMax;
	}
	get count() {
		return this.#count;
	}
	open(dirty) {
		return new StreamReads(this, dirty);
	}
	async run(read) {
		await new Promise((resolve) => {
			const grant = () => {
				resolve();
				return true;
			};
			if (this.take({
				grant,
				giveUp: () => void 0
			})) resolve();
		});
		try {
			return await read();
		} finally {
			this.give();
		}
	}
	take(share) {
		for (const stalled of this.#stalled) {
			if (this.#count < this.#readsMax) break;
			this.#stalled.delete(stalled);
			stalled.giveUp();
		}
		if (this.#count < this.#readsMax) {
			this.#count++;
			return true;
		}
		this.#waiting.add(share);
		return false;
	}
	give() {
		this.#count--;
		this.#grant();
	}
	queue(share) {
		this.#waiting.add(share);
		this.#grant();
	}
	stall(share) {
		if (this.#waiting.size > 0) share.giveUp();
		else this.#stalled.add(share);
	}
	resume(share) {
		this.#stalled.delete(share);
	}
	leave(share) {
		this.#waiting.delete(share);
		this.#stalled.delete(share);
	}
	#grant() {
		for (const share of this.#waiting) {
			if (this.#count >= this.#readsMax) return;
			this.#waiting.delete(share);
			this.#count++;
			if (!share.grant()) this.#count--;
		}
	}
};
function takeNext(reads, reader, end, bytesMax, minOneBatch) {
	const { cursor } = reader;
	if (cursor.needsDisk && cursor.position < end && !reads.begin(reader)) return "later";
	const read = cursor.take(end, bytesMax, minOneBatch);
	if (read === void 0 && cursor.onDisk) return "later";
	reads.end(reader);
	return read;
}
var StreamReads = class {
	#budget;
	#dirty;
	#reading = /* @__PURE__ */ new Set();
	#waiting = /* @__PURE__ */ new Set();
	constructor(budget, dirty) {
		this.#budget = budget;
		this.#dirty = dirty;
	}
	begin(reader) {
		if (this.#reading.has(reader)) return true;
		if (this.#reading.size < STREAM_READS_MAX && this.#budget.take(this)) {
			this.#waiting.delete(reader);
			this.#reading.add(reader);
			return true;
		}
		this.#waiting.add(reader);
		return false;
	}
	end(reader) {
		this.#waiting.delete(reader);
		reader.cursor.dropRead();
		if (!this.#reading.delete(reader)) return;
		if (reader.cursor.isReading) reader.cursor.afterRead(() => this.#budget.give());
		else this.#budget.give();
		this.#queue();
	}
	stall() {
		if (this.#reading.size > 0) this.#budget.stall(this);
	}
	resume() {
		this.#budget.resume(this);
	}
	close() {
		this.#waiting.clear();
		for (const reader of [...this.#reading]) this.end(reader);
		this.#budget.leave(this);
	}
	grant() {
		for (const reader of this.#waiting) {
			this.#waiting.delete(reader);
			this.#reading.add(reader);
			this.#dirty(reader);
			this.#queue();
			return true;
		}
		return false;
	}
	giveUp() {
		for (const reader of [...this.#reading]) {
			if (reader.cursor.isReading) continue;
			this.end(reader);
			this.#dirty(reader);
		}
	}
	#queue() {
		if (this.#waiting.size > 0 && this.#reading.size < STREAM_READS_MAX) this.#budget.queue(this);
	}
};
// packages/cluster/broker/src/partition/log-cursor.ts
var LogCursor = class {
	#log;
	#onRead;
	#onFault;
	#withAborted;
	#position;
	#read;
	#reading = false;
	#closed = false;
	#afterRead = [];
	constructor(log, position, on, withAborted = false) {
		this.#log = log;
		this.#position = position;
		this.#onRead = on.read;
		this.#onFault = on.fault;
		this.#withAborted = withAborted;
	}
	get position() {
		return this.#position;
	}
	get onDisk() {
		return this.#reading || this.#read !== void 0;
	}
	get needsDisk() {
		return this.onDisk || this.#position < this.#log.memoryStart;
	}
	get isReading() {
		return this.#reading;
	}
	take(end, bytesMax, minOneBatch = true) {
		if (this.#read !== void 0) return this.#taken(this.#read);
		if (this.#reading || this.#closed || this.#position >= end) return void 0;
		const read = this.#log.read(this.#position, {
			maxBytes: bytesMax,
			end,
			minOneBatch,
			withAborted: this.#withAborted
		});
		if (!(read instanceof Promise)) return this.#taken(read);
		this.#reading = true;
		read.then((result) => {
			this.#readEnded();
			if (this.#closed) return result.release();
			this.#read = result;
			this.#onRead();
		}, (error) => {
			this.#readEnded();
			if (!this.#closed) this.#onFault(error);
		});
	}
	dropRead() {
		this.#read?.release();
		this.#read = void 0;
	}
	afterRead(run) {
		this.#afterRead.push(run);
	}
	close() {
		this.#closed = true;
		this.dropRead();
	}
	#readEnded() {
		this.#reading = false;
		const ended = this.#afterRead;
		this.#afterRead = [];
		for (const run of ended) run();
	}
	#taken(read) {
		this.#read = void 0;
		if (read.bytes === 0) return void 0;
		assert(read.nextOffset > this.#position, "a read advances", {
			next: read.nextOffset,
			position: this.#position
		});
		this.#position = read.nextOffset;
		return read;
	}
};
// packages/cluster/broker/src/service/fetch.ts
function startFetch(context, access, ask) {
	const denial = access.topicIdRefusal("consume", ask.topicId);
	if (denial !== void 0) return {
		kind: "refused",
		...denial
	};
	const partition = context.partition(ask.topicId, ask.partition);
	if (partition?.servesReads(ask.from) !== true) {
		if (partition !== void 0) partition.counters.failedFetchRequests++;
		return {
			kind: "refused",
			...notLedHere(context, ask)
		};
	}
	const fault = epochFault(ask.leaderEpoch, partition.leaderEpoch) ?? notHereYet(ask, partition) ?? readAtSuccessor(ask, partition) ?? truncated(ask, partition) ?? outOfRange(ask, partition);
	if (fault === void 0) return {
		kind: "reads",
		partition
	};
	partition.counters.failedFetchRequests++;
	return {
		kind: "refused",
		...fault
	};
}
function interruption(access, { log, topic }, position) {
	const denial = access.refusal("consume", topic);
	if (denial !== void 0) return {
		kind: "refused",
		...denial
	};
	if (position >= log.startOffset) return void 0;
	return {
		kind: "refused",
		code: "OFFSET_OUT_OF_RANGE",
		message: "the record at this position was deleted"
	};
}
function readFault({ logger }, partition, error) {
	const { topic, partition: number, log, state, nodeId } = partition;
	if (!(error instanceof RequestError)) {
		logger.error("log cannot be read for a consumer", {
			topic,
			partition: number,
			err: error
		});
		return {
			kind: "refused",
			code: "KAFKA_STORAGE_ERROR",
			message: "this broker cannot read the log; try another replica"
		};
	}
	if (error.code === "KAFKA_STORAGE_ERROR" && log.damagedAt !== void 0 && isSoleCopy(state, nodeId)) return {
		kind: "refused",
		code: "CORRUPT_MESSAGE",
		message: `the only copy is damaged behind offset ${log.damagedAt}: what is before can be read. Seek past it, or recreate the topic`
	};
	return {
		kind: "refused",
		code: error.code,
		message: error.message
	};
}
function readableEnd(partition, isCommittedOnly) {
	return isCommittedOnly ? partition.lastStableOffset : partition.highWatermark;
}
function notHereYet({ offset }, { leader, log }) {
	if (leader !== void 0 || offset <= log.endOffset) return void 0;
	return {
		code: "OFFSET_NOT_AVAILABLE",
		message: `this follower has records up to offset ${log.endOffset}, not up to ${offset}`
	};
}
function readAtSuccessor({ offset, lastFetchedEpoch }, partition) {
	const { leader, log } = partition;
	if (!(leader !== void 0 && (offset > log.endOffset || lastFetchedEpoch > leader.leaderEpoch)) || !partition.mayBeDeposed()) return void 0;
	return {
		code: "NOT_LEADER_OR_FOLLOWER",
		message: "the consumer is ahead of this broker, which may no longer lead"
	};
}
function truncated({ lastFetchedEpoch, offset }, { log }) {
	if (lastFetchedEpoch < 0) return void 0;
	const own = log.epochs.endOffsetFor(lastFetchedEpoch);
	if (own !== void 0 && own.epoch === lastFetchedEpoch && own.endOffset >= offset) return void 0;
	const diverging = own ?? {
		epoch: -1,
		endOffset: log.endOffset
	};
	return {
		code: "OFFSET_OUT_OF_RANGE",
		message: `the log diverges from epoch ${lastFetchedEpoch} before offset ${offset}`,
		diverging
	};
}
function outOfRange({ offset }, { log }) {
	const { startOffset, endOffset } = log;
	if (offset >= startOffset && offset <= endOffset) return void 0;
	return {
		code: "OFFSET_OUT_OF_RANGE",
		message: `offset ${offset} is outside [${startOffset}, ${endOffset}]; reset the position`
	};
}
// packages/cluster/broker/src/service/read-replicas.ts
var ReadReplicas = class {
	#context;
	#rackId;
	#isAsked;
	#isReachable;
	constructor(context, rackId, isReachable = () => true) {
		this.#isReachable = isReachable;
		this.#context = context;
		this.#rackId = rackId;
		const { nodeId, image } = context;
		this.#isAsked = rackId !== "" && brokerDynamicConfig(image(), nodeId).replicaSelector === "rack-aware";
	}
	choose({ leader }, offset) {
		if (!this.#isAsked || leader === void 0 || this.#isNear(this.#context.nodeId)) return void 0;
		const near = leader.readableFollowers(offset).filter(({ brokerId }) => this.#isNear(brokerId));
		near.sort((left, right) => right.countedEnd - left.countedEnd || left.brokerId - right.brokerId);
		return near[0]?.brokerId;
	}
	#isNear(brokerId) {
		const broker = this.#context.image().brokers.get(brokerId);
		return broker !== void 0 && this.#isReachable(broker) && !broker.fenced && broker.rack === this.#rackId;
	}
};
// packages/cluster/broker/src/service/request-context.ts
const ITEMS_PER_MESSAGE_MAX = 1e5;
// packages/cluster/broker/src/grpc/fetch-stream.ts
const PUSH_BYTES_MAX$2 = 1048576;
const SUBSCRIPTIONS_MAX$2 = 1e4;
const ENDS_WAITING_MAX = 1e3;
const ENDS_PER_MESSAGE_MAX = 1e4;
const CREDIT_BYTES_MAX = 268435456;
const RACK_LENGTH_MAX = 255;
function fetchHandler$1(services) {
	return streamHandler(ApiService.fetch, (stream, call) => new FetchStream(services, stream, call));
}
function readFrom$1({ rack }) {
	return rack === "" ? "leader" : "any replica";
}
var FetchSubscription = class {
	number;
	partition;
	cursor;
	isCommittedOnly;
	rack;
	creditBytes;
	#stream;
	constructor(stream, request, partition) {
		this.#stream = stream;
		this.number = request.subscription;
		this.partition = partition;
		this.rack = request.rack;
		this.creditBytes = request.creditBytes;
		const on = {
			read: () => stream.dirty(this),
			fault: (error) => stream.faulted(this, error)
		};
		this.isCommittedOnly = request.readCommitted;
		this.cursor = new LogCursor(partition.log, request.offset, on, request.readCommitted);
		partition.addConsumer(this);
	}
	moved() {
		this.#stream.dirty(this);
	}
	leadershipEnded() {
		this.#stream.lostLeader(this);
	}
	close() {
		this.cursor.close();
		this.partition.removeConsumer(this);
	}
};
var FetchStream = class {
	queued = false;
	#context;
	#access;
	#stream;
	#client;
	#quotas;
	#throttle;
	#subscriptions = /* @__PURE__ */ new Map();
	#dirty = /* @__PURE__ */ new Set();
	#reads;
	#taken = [];
	#ends = [];
	#isPaused = false;
	#closed = false;
	constructor({ requests, quotas, authorizer }, stream, call) {
		this.#access = authorizer.admitStream(call);
		this.#context = requests;
		this.#stream = stream;
		this.#client = call;
		this.#quotas = quotas;
		this.#throttle = quotas.open(() => requests.turn.send(this));
		this.#throttle.inherit("consumer_byte_rate", call);
		this.#reads = requests.diskReads.open((subscription) => this.dirty(subscription));
	}
	onMessage(request) {
		if (request.subscribe.length > 1e5) {
			this.#stream.close({
				code: "failed",
				message: `subscribe to at most ${ITEMS_PER_MESSAGE_MAX} partitions at once`
			});
			return;
		}
		for (const number of request.unsubscribe) this.#end(number);
		for (const subscribe of request.subscribe) {
			const ended = this.#subscribe(subscribe);
			if (ended !== void 0) this.#sendEnd(subscribe, ended);
		}
		for (const { subscription: number, creditBytes } of request.credit) {
			const subscription = this.#subscriptions.get(number);
			if (subscription === void 0) continue;
			subscription.creditBytes = Math.min(subscription.creditBytes + creditBytes, CREDIT_BYTES_MAX);
			this.dirty(subscription);
		}
		if (this.#isPaused || this.#ends.length <= ENDS_WAITING_MAX) return;
		this.#isPaused = true;
		this.#stream.pause();
	}
	onReady() {
		this.#context.turn.send(this);
	}
	onClose() {
		this.#closed = true;
		this.#throttle.close();
		for (const subscription of this.#subscriptions.values()) subscription.close();
		this.#subscriptions.clear();
		this.#reads.close();
		this.#dirty.clear();
	}
	dirty(subscription) {
		this.#dirty.add(subscription);
		this.#context.turn.send(this);
	}
	lostLeader(subscription) {
		const { topicId, partition } = subscription.partition;
		this.#endWith(subscription, {
			code: "NOT_LEADER_OR_FOLLOWER",
			message: "the leader has changed; subscribe at the new leader"
		});
		this.#context.logger.debug("subscription of a consumer ended with the leadership", {
			topicId,
			partition
		});
	}
	faulted(subscription, error) {
		this.#endWith(subscription, readFault(this.#context, subscription.partition, error));
	}
	runTurn() {
		if (this.#closed) return;
		const isReady = this.#stream.ready();
		if (isReady && !this.#throttle.isPaused) this.#reads.resume();
		else this.#reads.stall();
		if (!isReady) return;
		const pushes = this.#ends.splice(0, ENDS_PER_MESSAGE_MAX);
		if (!this.#throttle.isPaused) this.#throttle.timed(this.#client, () => this.#takeDirty(pushes));
		if (pushes.length > 0) this.#stream.send({ pushes });
		for (const read of this.#taken.splice(0)) read.release();
		if (this.#isPaused && this.#ends.length <= ENDS_WAITING_MAX) {
			this.#isPaused = false;
			this.#stream.resume();
		}
		if (this.#dirty.size > 0 && !this.#throttle.isPaused || this.#ends.length > 0) this.#context.turn.send(this);
	}
	#takeDirty(pushes) {
		const bytesMax = Math.min(PUSH_BYTES_MAX$2, this.#quotas.responseBytesMax(this.#client));
		let bytes = 0;
		for (const subscription of [...this.#dirty]) {
			if (bytes >= bytesMax) break;
			this.#dirty.delete(subscription);
			if (subscription.creditBytes > 0) bytes += this.#take(subscription, Math.min(bytesMax - bytes, subscription.creditBytes), pushes);
		}
		if (bytes > 0) this.#throttle.charge("consumer_byte_rate", this.#client, bytes);
	}
	#subscribe(request) {
		const { subscription: number } = request;
		if (request.rack.length > RACK_LENGTH_MAX) return {
			code: "INVALID_REQUEST",
			message: `a rack has at most ${RACK_LENGTH_MAX} characters`
		};
		const start = startFetch(this.#context, this.#access, {
			...request,
			from: readFrom$1(request)
		});
		if (start.kind === "refused") return start;
		if (this.#subscriptions.has(number) || this.#subscriptions.size >= SUBSCRIPTIONS_MAX$2) {
			start.partition.counters.failedFetchRequests++;
			return {
				code: "INVALID_REQUEST",
				message: "use each subscription number once per stream, for at most 10,000 subscriptions"
			};
		}
		start.partition.counters.fetchRequests++;
		const subscription = new FetchSubscription(this, request, start.partition);
		this.#subscriptions.set(number, subscription);
		this.dirty(subscription);
	}
	#take(subscription, bytesMax, pushes) {
		const { cursor, partition, isCommittedOnly } = subscription;
		if (!partition.servesReads(readFrom$1(subscription))) {
			if (partition.leader === void 0) {
				this.#endWith(subscription, {
					code: "NOT_LEADER_OR_FOLLOWER",
					message: "this follower is no longer in sync; subscribe at the leader"
				});
				return 0;
			}
			this.#reads.end(subscription);
			partition.holdConsumers();
			return 0;
		}
		const ended = interruption(this.#access, partition, cursor.position);
		if (ended !== void 0) {
			this.#endWith(subscription, ended);
			return 0;
		}
		if (subscription.rack !== "" && this.#redirect(subscription)) return 0;
		const end = readableEnd(partition, isCommittedOnly);
		const from = cursor.position;
		const read = takeNext(this.#reads, subscription, end, bytesMax);
		if (read === void 0 || read === "later") return 0;
		this.#taken.push(read);
		subscription.creditBytes -= read.bytes;
		partition.counters.bytesOut += read.bytes;
		partition.counters.offsetsOut += read.nextOffset - from;
		const abortedTransactions = read.aborted ?? [];
		const parts = abortedTransactions.length > 0 ? [concatBytes(read.parts)] : read.parts;
		for (const records of parts) pushes.push(FetchPush.create({
			subscription: subscription.number,
			highWatermark: partition.highWatermark,
			logStartOffset: partition.log.startOffset,
			records,
			...isCommittedOnly && {
				lastStableOffset: end,
				abortedTransactions
			}
		}));
		if (cursor.position < end) this.#dirty.add(subscription);
		return read.bytes;
	}
	#redirect({ number, partition, rack, cursor }) {
		const brokerId = new ReadReplicas(this.#context, rack).choose(partition, cursor.position);
		if (brokerId === void 0) return false;
		const grpcAddress = this.#context.image().brokers.get(brokerId)?.grpcAddress ?? "";
		this.#end(number);
		this.#ends.push(FetchPush.create({
			subscription: number,
			readReplica: {
				brokerId,
				grpcAddress
			}
		}));
		return true;
	}
	#endWith(subscription, ended) {
		if (!this.#end(subscription.number)) return;
		const { topicId, partition } = subscription.partition;
		this.#sendEnd({
			subscription: subscription.number,
			topicId,
			partition
		}, ended);
	}
	#sendEnd(of, ended) {
		this.#ends.push(FetchPush.create({
			subscription: of.subscription,
			errorCode: errorNumber(ended.code),
			message: ended.message,
			currentLeader: leaderInstead(this.#context, ended.code, of),
			diverging: ended.diverging
		}));
		this.#context.turn.send(this);
	}
	#end(number) {
		const subscription = this.#subscriptions.get(number);
		if (subscription === void 0) return false;
		this.#subscriptions.delete(number);
		this.#dirty.delete(subscription);
		subscription.close();
		this.#reads.end(subscription);
		return true;
	}
};
// packages/cluster/broker/src/grpc/find-coordinator.ts
function findCoordinatorHandler$1({ groups, transactions }) {
	return unaryHandler(ApiService.findCoordinator, async ({ groupId, transactionalId }, call) => {
		const { brokerId, grpcAddress } = await (transactionalId === "" ? groups(call).find(groupId) : transactions(call).find(transactionalId));
		return {
			brokerId,
			grpcAddress
		};
	});
}
// packages/cluster/broker/src/service/acls.ts
function listAcls({ authorizer, requests }, caller, filter) {
	const access = authorizer.admit(caller);
	enforce(access.clusterRefusal("describeAcls"));
	checkAuthorizer(access);
	checkCurrent(requests.isCurrent);
	return selectAcls(requests.image().acls, filter).selected;
}
function checkAccess({ authorizer, requests }, caller, request) {
	const access = authorizer.admit(caller);
	enforce(access.clusterRefusal("describeAcls"));
	checkCurrent(requests.isCurrent);
	const problem = questionProblem(request);
	if (problem !== void 0) throw new RequestError("INVALID_REQUEST", problem);
	const host = request.host === "" ? access.subject.host : canonicalIp(request.host);
	return {
		...authorizer.policy.verdict({
			...request,
			host
		}),
		host
	};
}
function checkAuthorizer({ hasAuthorizer }) {
	if (hasAuthorizer) return;
	throw new RequestError("SECURITY_DISABLED", "No authorizer is configured: every client has full access. Set authorizer.class.name on the brokers.");
}
function questionProblem({ principal, host, operation, resourceType }) {
	if (!isPrincipal(principal)) return "The principal is not valid. Write it as User:name.";
	if (host !== "" && !isIpAddress(host)) return "The host is not valid. Give an IP address.";
	return [operation, resourceType].some((each) => [
		"unspecified",
		"any",
		"all"
	].includes(each)) ? "The operation or the resource type is not valid. Name one of each." : void 0;
}
// packages/cluster/broker/src/service/forwarding/forward.ts
const FAILURES_MAX = 100;
async function audited$1(access, send, changesOf) {
	enforce(access.unconfirmedRefusal());
	try {
		const response = await send();
		record(access, changesOf(response), void 0);
		return response;
	} catch (error) {
		if (error instanceof RequestError) record(access, changesOf(void 0), error.code);
		throw error;
	}
}
function record(access, changes, errorOfAll) {
	const failed = [];
	for (const change of changes) {
		const code = change.outcome?.errorCode ?? 0;
		const error = code === 0 ? errorOfAll : errorCodeFromNumber(code);
		if (error === void 0) access.changed(change.action, change.resource, void 0);
		else failed.push({
			...change,
			error
		});
	}
	for (const { action, resource, error } of failed.slice(0, FAILURES_MAX)) access.changed(action, resource, error);
	const next = failed[FAILURES_MAX];
	if (next !== void 0) access.changed(next.action, `${failed.length - FAILURES_MAX} more`, next.error);
}
function deniedOutcome({ code, message }) {
	return {
		errorCode: errorNumber(code),
		message
	};
}
// packages/cluster/broker/src/service/forwarding/cluster-changes.ts
const forwardCreateAcls = withAuthorizer(onCluster("createAcls", ControllerService.createAcls, changeMetadata, ({ acls }, answer) => acls.map((acl, index) => ({
	resource: aclText(acl),
	outcome: answer?.outcomes[index]
}))));
const forwardDeleteAcls = withAuthorizer(onCluster("deleteAcls", ControllerService.deleteAcls, changeMetadata, ({ filters }, answer) => filters.flatMap((filter, index) => {
	const { acls = [], outcome } = answer?.results[index] ?? {};
	return (acls.length > 0 ? acls.map(aclText) : [`filter ${JSON.stringify(filter)}`]).map((resource) => ({
		resource,
		outcome
	}));
})));
const forwardAlterScramCredentials = onCluster("alterUsers", ControllerService.alterScramCredentials, changeMetadata, ({ deletions, upsertions }, answer) => {
	const outcomes = new Map(answer?.outcomes.map(({ user, outcome }) => [user, outcome]));
	return [...deletions, ...upsertions].map(({ user, mechanism }, index) => ({
		resource: `user ${user}: ${index < deletions.length ? "delete" : "set"} scram-${mechanism}`,
		outcome: outcomes.get(user)
	}));
});
const forwardAlterClientQuotas = onCluster("alterQuotas", ControllerService.alterClientQuotas, changeMetadata, ({ alterations, validateOnly }, answer) => (validateOnly ? [] : alterations).map(({ entity, changes }, index) => {
	const of = entity.map(({ type, name = "(default)" }) => `${type} ${name}`);
	const values = changes.map(({ key, value }) => value === void 0 ? `reset ${key}` : `set ${key}=${value}`);
	return {
		resource: `${of.join(", ")}: ${values.join(", ")}`,
		outcome: answer?.outcomes[index]
	};
}));
const forwardReassignments = onCluster("reassignPartitions", ControllerService.alterPartitionReassignments, changeMetadata, ({ reassignments }, answer) => reassignments.map(({ topic, partition }, index) => ({
	resource: `partition ${topic}-${partition}`,
	outcome: answer?.outcomes[index]
})));
const forwardElectLeaders = onCluster("electLeaders", ControllerService.electLeaders, changeMetadata, ({ partitions, unclean }, answer) => {
	if (!unclean) return [{ resource: `preferred leaders of ${partitions.length || "all"} partitions` }];
	return partitions.map(({ topic, partition }, index) => ({
		resource: `unclean leader of ${topic}-${partition}`,
		outcome: answer?.outcomes[index]
	}));
});
const forwardUpdateFeatures = onCluster("updateFeatures", ControllerService.updateFeatures, changeMetadata, ({ name, level, validateOnly }) => validateOnly ? [] : [{ resource: `feature ${name}=${level}` }]);
const forwardUnregisterBroker = onCluster("unregisterBroker", ControllerService.unregisterBroker, changeMetadata, ({ brokerId }) => [{ resource: `broker ${brokerId}` }]);
const forwardMayStop = onCluster("reserveStop", ControllerService.mayStop, askController, ({ nodeId, validateOnly }, answer) => validateOnly || answer?.allowed === false ? [] : [{ resource: `node ${nodeId}` }]);
const forwardAddVoter = onCluster("addVoter", ControllerService.addVoter, askController, ({ nodeId }) => [{ resource: `controller ${nodeId}` }]);
const forwardRemoveVoter = onCluster("removeVoter", ControllerService.removeVoter, askController, ({ nodeId }) => [{ resource: `controller ${nodeId}` }]);
function onCluster(action, method, send, changesOf) {
	return async ({ services, access, timeoutMs }, request) => {
		enforce(access.clusterRefusal(action));
		return await audited$1(access, () => send(services, method, request, timeoutMs), (answer) => changesOf(request, answer).map((change) => ({
			...change,
			action
		})));
	};
}
function withAuthorizer(forward) {
	return async (by, request) => {
		checkAuthorizer(by.access);
		return await forward(by, request);
	};
}
// packages/cluster/broker/src/authorization/screening.ts
var Screening = class {
	allowed;
	#items;
	constructor(items, refusalOf) {
		this.#items = items.map((item) => ({
			item,
			denial: refusalOf(item)
		}));
		this.allowed = this.#items.filter(({ denial }) => denial === void 0).map(({ item }) => item);
	}
	merge(results, refused) {
		const served = results.values();
		const merged = [];
		for (const { item, denial } of this.#items) {
			const next = denial === void 0 ? served.next() : {
				done: false,
				value: refused(denial, item)
			};
			if (next.done === true) break;
			merged.push(next.value);
		}
		return merged;
	}
};
// packages/cluster/broker/src/service/forwarding/config-changes.ts
async function forwardAlterConfigs(by, request) {
	const denials = denialsOf(by, request);
	const changes = new Screening(request.changes, (each) => denials.get(keyOf$2(each)));
	const resources = new Screening(request.resources, (each) => denials.get(keyOf$2(each)));
	const allowed = {
		...request,
		changes: changes.allowed,
		resources: resources.allowed
	};
	const send = () => changeMetadata(by.services, ControllerService.alterConfigs, allowed, by.timeoutMs);
	const response = allowed.changes.length + allowed.resources.length === 0 ? AlterConfigsResponse.create({}) : await audited$1(by.access, send, (answer) => changesOf(allowed, answer));
	return {
		metadataOffset: response.metadataOffset,
		outcomes: changes.merge(response.outcomes, deniedOutcome),
		resourceOutcomes: resources.merge(response.resourceOutcomes, deniedOutcome)
	};
}
function denialsOf({ access, services }, { resources, changes }) {
	const denials = /* @__PURE__ */ new Map();
	for (const each of [...resources, ...changes]) {
		const resource = {
			type: each.resourceType,
			name: each.resourceName
		};
		if (!denials.has(keyOf$2(each))) denials.set(keyOf$2(each), configRefusal(access, "alter", resource));
	}
	for (const each of changes) denials.set(keyOf$2(each), denials.get(keyOf$2(each)) ?? deadLetterRefusal(access, services.observer.image, each));
	return denials;
}
function changesOf({ resources, changes, validateOnly }, answer) {
	if (validateOnly) return [];
	return [...resources.flatMap((each, index) => each.replace ? [changeOf$2(each, "reset all", answer?.resourceOutcomes[index])] : []), ...changes.map((each, index) => changeOf$2(each, textOf$1(each, answer?.outcomes[index]), answer?.outcomes[index]))];
}
function textOf$1({ name, value, listChange }, outcome) {
	if (value === void 0) return `reset ${name}`;
	const verb = listChange === "unspecified" ? "set" : listChange;
	return outcome?.errorCode === 0 ? `${verb} ${name}=${value}` : `${verb} ${name}`;
}
function changeOf$2({ resourceType: type, resourceName: name }, text, outcome) {
	return {
		action: type === "topic" ? "alterTopicConfigs" : type === "group" ? "alterGroupConfigs" : "alterClusterConfigs",
		resource: `${name === "" ? type : `${type} ${name}`}: ${text}`,
		outcome
	};
}
function keyOf$2({ resourceType: type, resourceName: name }) {
	return configResourceKey({
		type,
		name
	});
}
// packages/cluster/broker/src/authorization/topic-deletion.ts
function topicDeletionRefusal(access, image, name) {
	if (access.allows("deleteTopic", name)) return void 0;
	if (access.allows("describeTopic", name) && topicByName(image, name) === void 0) return {
		code: "UNKNOWN_TOPIC_OR_PARTITION",
		message: "There is no such topic. Check the name."
	};
	return access.refusal("deleteTopic", name);
}
// packages/cluster/broker/src/service/mutation-costs.ts
function costOfCreation(image, { topics, validateOnly }) {
	if (validateOnly) return 0;
	return total(topics, ({ name, partitions, assignments }) => {
		if (topicByName(image, name) !== void 0) return 0;
		if (assignments.length > 0) return assignments.length;
		return partitions > 0 ? partitions : clusterConfig(image).partitions;
	});
}
function costOfDeletion(image, { names, topicIds }) {
	const partitions = (topic) => topic?.partitions.length ?? 0;
	return total(names, (name) => partitions(topicByName(image, name))) + total(topicIds, (topicId) => partitions(topicById(image, topicId)));
}
function costOfGrowth(image, { topics, validateOnly }) {
	if (validateOnly) return 0;
	return total(topics, ({ name, partitions }) => {
		const present = topicByName(image, name)?.partitions.length;
		return present === void 0 ? 0 : Math.max(0, partitions - present);
	});
}
function total(items, costOf) {
	return items.reduce((sum, item) => sum + costOf(item), 0);
}
// packages/cluster/broker/src/service/forwarding/topic-changes.ts
async function forwardCreateTopics({ services, access, timeoutMs, charge }, { topics, validateOnly }) {
	const screening = new Screening(topics, ({ name }) => access.refusal("createTopic", name));
	const allowed = {
		topics: screening.allowed,
		validateOnly
	};
	charge?.(costOfCreation(services.observer.image, allowed));
	const changesOf = (answer) => (validateOnly ? [] : allowed.topics).map(({ name, configs }, index) => {
		return {
			action: "createTopic",
			resource: `topic ${name}${configs.size === 0 ? "" : ` with ${[...configs.keys()].join(", ")}`}`,
			outcome: answer?.topics[index]?.outcome
		};
	});
	const response = allowed.topics.length === 0 ? CreateTopicsResponse.create({}) : await audited$1(access, () => changeMetadata(services, ControllerService.createTopics, allowed, timeoutMs), changesOf);
	const nothing = {
		topicId: "",
		partitions: -1,
		replicationFactor: -1
	};
	return {
		...response,
		topics: screening.merge(response.topics, (denial) => ({
			...nothing,
			outcome: deniedOutcome(denial)
		}))
	};
}
async function forwardDeleteTopics({ services, access, timeoutMs, charge }, { names, topicIds }) {
	const { image } = services.observer;
	const byName = new Screening(names, (name) => topicDeletionRefusal(access, image, name));
	const byId = new Screening(topicIds, (topicId) => access.topicIdRefusal("deleteTopic", topicId));
	const allowed = {
		names: byName.allowed,
		topicIds: byId.allowed
	};
	charge?.(costOfDeletion(image, allowed));
	const all = [...allowed.names, ...allowed.topicIds];
	const changesOf = (answer) => all.map((given, index) => {
		return {
			action: "deleteTopic",
			resource: `topic ${answer?.topics[index]?.name || given}`,
			outcome: answer?.outcomes[index]
		};
	});
	const { metadataOffset, outcomes, topics } = all.length === 0 ? DeleteTopicsResponse.create({}) : await audited$1(access, () => changeMetadata(services, ControllerService.deleteTopics, allowed, timeoutMs), changesOf);
	const firstId = allowed.names.length;
	return {
		metadataOffset,
		outcomes: [...byName.merge(outcomes, deniedOutcome), ...byId.merge(outcomes.slice(firstId), deniedOutcome)],
		topics: [...byName.merge(topics, (_, name) => ({
			name,
			topicId: ""
		})), ...byId.merge(topics.slice(firstId), (_, topicId) => ({
			name: "",
			topicId
		}))]
	};
}
async function forwardCreatePartitions({ services, access, timeoutMs, charge }, { topics, validateOnly }) {
	const screening = new Screening(topics, ({ name }) => access.refusal("createPartitions", name));
	const allowed = {
		topics: screening.allowed,
		validateOnly
	};
	charge?.(costOfGrowth(services.observer.image, allowed));
	const changesOf = (answer) => (validateOnly ? [] : allowed.topics).map(({ name }, index) => {
		return {
			action: "createPartitions",
			resource: `topic ${name}`,
			outcome: answer?.outcomes[index]
		};
	});
	const response = allowed.topics.length === 0 ? CreatePartitionsResponse.create({}) : await audited$1(access, () => changeMetadata(services, ControllerService.createPartitions, allowed, timeoutMs), changesOf);
	return {
		...response,
		outcomes: screening.merge(response.outcomes, deniedOutcome)
	};
}
// packages/cluster/broker/src/grpc/forwarded-requests.ts
function forwardedHandlers(services) {
	const handler = (method, forward) => unaryHandler(method, async (request, call) => {
		const charge = (cost) => chargeMutations(services, call, cost);
		return await forward({
			services,
			access: services.authorizer.admit(call),
			charge
		}, request);
	});
	return [
		handler(ApiService.createTopics, forwardCreateTopics),
		handler(ApiService.deleteTopics, forwardDeleteTopics),
		handler(ApiService.createPartitions, forwardCreatePartitions),
		handler(ApiService.alterConfigs, forwardAlterConfigs),
		handler(ApiService.alterPartitionReassignments, forwardReassignments),
		handler(ApiService.alterClientQuotas, forwardAlterClientQuotas),
		handler(ApiService.alterScramCredentials, forwardAlterScramCredentials),
		handler(ApiService.electLeaders, forwardElectLeaders),
		handler(ApiService.updateFeatures, forwardUpdateFeatures),
		handler(ApiService.unregisterBroker, forwardUnregisterBroker),
		handler(ApiService.mayStop, forwardMayStop),
		handler(ApiService.addVoter, forwardAddVoter),
		handler(ApiService.removeVoter, forwardRemoveVoter),
		handler(ApiService.createAcls, forwardCreateAcls),
		handler(ApiService.deleteAcls, forwardDeleteAcls)
	];
}
function chargeMutations({ quotas }, client, cost) {
	if (cost === 0) return;
	const key = "controller_mutation_rate";
	const delayMs = quotas.delayMs(key, client);
	if (delayMs > 0) {
		quotas.refused(key, client);
		const message = `the client exceeds its quota ${key}; nothing was changed; try again in ${delayMs} ms`;
		throw new RequestError("THROTTLING_QUOTA_EXCEEDED", message);
	}
	quotas.charge(key, client, cost);
}
// packages/cluster/broker/src/grpc/consumer-group-requests.ts
function consumerGroupHandlers(groups) {
	return [unaryHandler(ApiService.consumerGroupHeartbeat, async (request, call) => {
		const { clientId, peer } = call;
		const { groupId, memberId, memberEpoch, subscription, rebalanceTimeoutMs, owned } = request;
		const heartbeat = {
			memberId,
			epoch: memberEpoch,
			instanceId: orNull$1(request.instanceId),
			rackId: orNull$1(request.rackId),
			clientId,
			clientHost: `/${peer.slice(0, peer.lastIndexOf(":"))}`,
			rebalanceTimeoutMs: rebalanceTimeoutMs === 0 ? -1 : rebalanceTimeoutMs,
			topics: subscription?.topics ?? null,
			pattern: subscription?.pattern ?? null,
			assignor: orNull$1(request.assignor),
			owned: owned === void 0 ? null : toAssignment(owned.topics)
		};
		const answer = await groups(call).modernHeartbeat("consumer", groupId, heartbeat, { needsMemberId: true });
		const { heartbeatIntervalMs } = answer;
		if (answer.error !== void 0) {
			const errorCode = errorNumber(answer.error);
			return ConsumerGroupHeartbeatResponse.create({
				errorCode,
				errorMessage: answer.message,
				heartbeatIntervalMs
			});
		}
		const assignment = answer.assignment === null ? void 0 : { topics: fromAssignment(answer.assignment) };
		return ConsumerGroupHeartbeatResponse.create({
			memberEpoch: answer.epoch,
			heartbeatIntervalMs,
			assignment
		});
	})];
}
function describeAsClassic({ state, epoch, assignor, members }) {
	return DescribeGroupResponse.create({
		state,
		protocolType: "consumer",
		protocol: assignor,
		generation: epoch,
		members: members.map(({ memberId, instanceId, clientId, clientHost, topics, assigned }) => GroupMember.create({
			memberId,
			instanceId: instanceId ?? "",
			clientId,
			clientHost,
			subscription: encodeConsumerSubscription(0, { topics: [...topics] }),
			assignment: encodeConsumerAssignment(0, {
				assignedPartitions: assigned.map(({ topicName: topic, partitions }) => ({
					topic,
					partitions: [...partitions]
				})),
				userData: null
			})
		}))
	});
}
function orNull$1(text) {
	return text === "" ? null : text;
}
// packages/cluster/broker/src/grpc/group-requests.ts
const OFFSETS_MAX$1 = 1e4;
const LEAVING_MAX = 1e3;
const DESCRIBED_GROUPS_MAX = 500;
const DESCRIBED_BYTES_MAX = 2097152;
const ITEM_BYTES = 50;
function groupHandlers$1(groups) {
	return [
		...memberHandlers(groups),
		...offsetHandlers$1(groups),
		...overviewHandlers(groups),
		...consumerGroupHandlers(groups)
	];
}
function memberHandlers(groups) {
	return [
		unaryHandler(ApiService.joinGroup, async (request, call) => {
			const { clientId, peer } = call;
			const { groupId, memberId, sessionTimeoutMs, rebalanceTimeoutMs, protocolType } = request;
			const answer = await groups(call).join(groupId, {
				memberId,
				instanceId: orNull(request.instanceId),
				clientId,
				clientHost: `/${peer.slice(0, peer.lastIndexOf(":"))}`,
				sessionTimeoutMs,
				rebalanceTimeoutMs,
				protocolType,
				protocols: request.protocols.map(({ name, metadata }) => ({
					name,
					metadata: metadata.slice()
				})),
				canRetryWithId: true,
				canSkipAssignment: true
			});
			const { error, generation, leader, skipAssignment, members } = answer;
			return JoinGroupResponse.create({
				errorCode: outcome$3(error),
				generation,
				protocolType: answer.protocolType ?? "",
				protocol: answer.protocol ?? "",
				leader,
				memberId: answer.memberId,
				skipAssignment,
				members: members.map((each) => ({
					...each,
					instanceId: each.instanceId ?? ""
				}))
			});
		}),
		unaryHandler(ApiService.syncGroup, async (request, call) => {
			const { groupId, memberId, generation, assignments } = request;
			const { error, assignment } = await groups(call).sync(groupId, {
				memberId,
				instanceId: orNull(request.instanceId),
				generation,
				protocolType: orNull(request.protocolType),
				protocol: orNull(request.protocol),
				assignments: new Map(assignments.map((each) => [each.memberId, each.assignment.slice()]))
			});
			return SyncGroupResponse.create({
				errorCode: outcome$3(error),
				assignment
			});
		}),
		unaryHandler(ApiService.groupHeartbeat, ({ groupId, memberId, instanceId, generation }, call) => {
			const error = groups(call).heartbeat(groupId, {
				memberId,
				instanceId: orNull(instanceId),
				generation
			});
			return Promise.resolve({ errorCode: outcome$3(error) });
		}),
		unaryHandler(ApiService.leaveGroup, ({ groupId, members }, call) => {
			checkCount$1(members.length, LEAVING_MAX, "members");
			const leaving = members.map((each) => ({
				memberId: each.memberId,
				instanceId: orNull(each.instanceId)
			}));
			const left = groups(call).leave(groupId, leaving);
			const memberErrorCodes = left.error === void 0 ? left.outcomes.map(outcome$3) : [];
			return Promise.resolve(LeaveGroupResponse.create({
				errorCode: outcome$3(left.error),
				memberErrorCodes
			}));
		})
	];
}
function offsetHandlers$1(groups) {
	return [
		unaryHandler(ApiService.commitOffsets, async ({ groupId, memberId, instanceId, generation, offsets }, call) => {
			checkCount$1(offsets.length, OFFSETS_MAX$1, "offsets");
			const from = {
				memberId,
				instanceId: orNull(instanceId),
				generation
			};
			const outcomes = await groups(call).commit(groupId, {
				...from,
				offsets
			});
			return CommitOffsetsResponse.create({ errorCodes: outcomes.map(outcome$3) });
		}),
		unaryHandler(ApiService.commitTransactionOffsets, async (request, call) => {
			const { groupId, transactionalId, producerId, producerEpoch, memberId, instanceId, generation, offsets } = request;
			checkCount$1(offsets.length, OFFSETS_MAX$1, "offsets");
			const outcomes = await groups(call).commitInTransaction(groupId, {
				transactionalId,
				producerId,
				producerEpoch,
				verifyOnly: false,
				memberId,
				instanceId: orNull(instanceId),
				generation,
				offsets
			});
			return CommitTransactionOffsetsResponse.create({ offsetErrorCodes: outcomes.map(outcome$3) });
		}),
		unaryHandler(ApiService.fetchOffsets, (request, call) => Promise.resolve(fetchOffsets(groups(call), request))),
		unaryHandler(ApiService.deleteOffsets, async ({ groupId, offsets }, call) => {
			checkCount$1(offsets.length, OFFSETS_MAX$1, "offsets");
			const deleted = await groups(call).deleteOffsets(groupId, offsets);
			const errorCodes = deleted.error === void 0 ? deleted.outcomes.map(outcome$3) : [];
			return DeleteOffsetsResponse.create({
				errorCode: outcome$3(deleted.error),
				errorCodes
			});
		})
	];
}
function overviewHandlers(groups) {
	return [
		unaryHandler(ApiService.describeGroup, ({ groupId }, call) => Promise.resolve(describe$6(groups(call), groupId))),
		unaryHandler(ApiService.describeGroups, ({ groupIds }, call) => Promise.resolve(describeMany(groups(call), groupIds))),
		unaryHandler(ApiService.listGroups, (_, call) => {
			const { groups: found, isLoading } = groups(call).list();
			const errorCode = outcome$3(isLoading ? "COORDINATOR_LOAD_IN_PROGRESS" : void 0);
			return Promise.resolve(ListGroupsResponse.create({
				errorCode,
				groups: found
			}));
		}),
		unaryHandler(ApiService.deleteGroup, async ({ groupId }, call) => ({ errorCode: outcome$3(await groups(call).deleteGroup(groupId)) }))
	];
}
function fetchOffsets(groups, { groupId, all, topics }) {
	checkCount$1(topics.reduce((sum, each) => sum + each.partitions.length, 0), OFFSETS_MAX$1, "offsets");
	const wanted = all ? null : topics.map((each) => ({
		...each,
		topicId: ""
	}));
	const found = groups.fetchOffsets(groupId, wanted, { requireStable: !all });
	const error = found.error ?? found.topics.flatMap((each) => each.partitions).find((each) => each.error !== void 0)?.error;
	if (found.error !== void 0 || error !== void 0) return FetchOffsetsResponse.create({ errorCode: outcome$3(error) });
	const offsets = found.topics.flatMap(({ topic, partitions: each }) => each.map(({ partition, entry }) => {
		const { offset = -1, leaderEpoch = -1, metadata = "" } = entry ?? {};
		return CommittedOffset.create({
			topic,
			partition,
			offset,
			leaderEpoch,
			metadata
		});
	}));
	return FetchOffsetsResponse.create({ offsets });
}
function describe$6(groups, groupId) {
	const modern = groups.describeModern("consumer", groupId);
	if (modern.error === void 0) return describeAsClassic(modern.group);
	const found = modern.error === "GROUP_AUTHORIZATION_FAILED" || modern.error === "TOPIC_AUTHORIZATION_FAILED" ? modern : groups.describe(groupId);
	if (found.error !== void 0) return DescribeGroupResponse.create({ errorCode: outcome$3(found.error) });
	const { state, protocolType, protocol, generation, members } = found.group;
	const isStable = state === "Stable";
	return DescribeGroupResponse.create({
		state,
		protocolType,
		protocol: isStable ? protocol ?? "" : "",
		generation,
		members: members.map((each) => GroupMember.create({
			memberId: each.memberId,
			instanceId: each.instanceId ?? "",
			clientId: each.clientId,
			clientHost: each.clientHost,
			subscription: isStable ? each.subscription : NO_BYTES,
			assignment: isStable ? each.assignment : NO_BYTES
		}))
	});
}
function describeMany(groups, groupIds) {
	checkCount$1(groupIds.length, DESCRIBED_GROUPS_MAX, "groups");
	const described = [];
	let bytes = 0;
	for (const groupId of groupIds) {
		const group = describe$6(groups, groupId);
		const committed = group.errorCode === 0 ? fetchOffsets(groups, {
			groupId,
			all: true,
			topics: []
		}) : void 0;
		described.push({
			group,
			committed
		});
		for (const { subscription, assignment } of group.members) bytes += ITEM_BYTES + subscription.length + assignment.length;
		for (const { topic, metadata } of committed?.offsets ?? []) bytes += ITEM_BYTES + topic.length + metadata.length;
		if (bytes >= DESCRIBED_BYTES_MAX) break;
	}
	return { groups: described };
}
function outcome$3(error) {
	return error === void 0 ? 0 : errorNumber(error);
}
function orNull(text) {
	return text === "" ? null : text;
}
// packages/cluster/broker/src/transactions/transaction.ts
const TRANSACTION_STATES = [
	"Empty",
	"Ongoing",
	"PrepareCommit",
	"PrepareAbort",
	"CompleteCommit",
	"CompleteAbort"
];
const SUCCESSORS = {
	Empty: [
		"Empty",
		"Ongoing",
		"PrepareAbort"
	],
	Ongoing: [
		"Ongoing",
		"PrepareCommit",
		"PrepareAbort"
	],
	PrepareCommit: ["CompleteCommit"],
	PrepareAbort: ["CompleteAbort"],
	CompleteCommit: [
		"Empty",
		"Ongoing",
		"PrepareAbort"
	],
	CompleteAbort: [
		"Empty",
		"Ongoing",
		"PrepareAbort"
	]
};
const PRODUCER_EPOCH_MAX = 32767;
const CLIENT_EPOCH_MAX = 32766;
const UNCHANGED = { kind: "unchanged" };
const NEEDS_ID = { kind: "needs-producer-id" };
const NO_PARTITIONS = /* @__PURE__ */ new Map();
function producerOf({ producerId, producerEpoch, nextProducerId }) {
	return nextProducerId === void 0 ? {
		producerId,
		producerEpoch
	} : {
		producerId: nextProducerId,
		producerEpoch: 0
	};
}
function initialize(transaction, { timeoutMs, current }, context) {
	const { newProducerId } = context;
	if (transaction === void 0) {
		if (newProducerId === void 0) return NEEDS_ID;
		return {
			kind: "changed",
			next: created(newProducerId, timeoutMs, context)
		};
	}
	const isCurrent = current !== void 0 && checkProducer(transaction, current) === void 0;
	const isRepeated = current !== void 0 && !isCurrent && isSame(current, transaction.previous);
	if (current !== void 0 && !isCurrent && !isRepeated) return refused$5("PRODUCER_FENCED");
	const { state } = transaction;
	if (state === "PrepareCommit" || state === "PrepareAbort") return refused$5("CONCURRENT_TRANSACTIONS");
	if (state === "Ongoing") {
		if (isRepeated) return refused$5("PRODUCER_FENCED");
		const decision = isCurrent ? prepare(transaction, {
			committed: false,
			raises: true
		}, context) : fence(transaction, context);
		return decision.kind === "changed" ? {
			...decision,
			error: "CONCURRENT_TRANSACTIONS"
		} : decision;
	}
	const to = {
		state: "Empty",
		timeoutMs,
		partitions: NO_PARTITIONS,
		startedMs: -1
	};
	if (isRepeated) return change(transaction, to, context);
	const { producerId, producerEpoch } = transaction;
	const previous = isCurrent ? {
		producerId,
		producerEpoch
	} : void 0;
	if (producerEpoch < CLIENT_EPOCH_MAX) return change(transaction, {
		...to,
		producerEpoch: producerEpoch + 1,
		previous
	}, context);
	if (newProducerId === void 0) return NEEDS_ID;
	return change(transaction, {
		...to,
		producerId: newProducerId,
		producerEpoch: 0,
		previous
	}, context);
}
function addPartitions(transaction, from, added, context) {
	const error = checkProducer(transaction, from);
	if (error !== void 0 || transaction === void 0) return refused$5(error ?? "INVALID_PRODUCER_ID_MAPPING");
	const { state } = transaction;
	if (state === "PrepareCommit" || state === "PrepareAbort") return refused$5("CONCURRENT_TRANSACTIONS");
	const isOpen = state === "Ongoing";
	const before = isOpen ? transaction.partitions : NO_PARTITIONS;
	const partitions = union(before, added);
	if (partitionCount(partitions) === partitionCount(before)) return UNCHANGED;
	if (partitionCount(partitions) > context.partitionsMax) return refused$5("TRANSACTION_ABORTABLE");
	return change(transaction, {
		state: "Ongoing",
		partitions,
		startedMs: isOpen ? transaction.startedMs : context.ageMs
	}, context);
}
function verifyPartition(transaction, from, { topic, partition }) {
	const error = checkProducer(transaction, from);
	if (error !== void 0 || transaction === void 0) return error ?? "INVALID_PRODUCER_ID_MAPPING";
	const { state } = transaction;
	if (state === "PrepareCommit" || state === "PrepareAbort") return "CONCURRENT_TRANSACTIONS";
	return state === "Ongoing" && transaction.partitions.get(topic)?.has(partition) === true ? void 0 : "TRANSACTION_ABORTABLE";
}
function end(transaction, request, context) {
	if (transaction === void 0) return refused$5("INVALID_PRODUCER_ID_MAPPING");
	const { committed, canRaiseEpoch } = request;
	const { state } = transaction;
	if (state !== "Empty" && state !== "Ongoing" && canRaiseEpoch && isSame(request, transaction.previous)) return repeatedEnd(state, committed);
	const error = checkProducer(transaction, request);
	if (error !== void 0) return refused$5(error);
	if (!canRaiseEpoch && state !== "Ongoing") return state === "Empty" ? refused$5("INVALID_TXN_STATE") : repeatedEnd(state, committed);
	if (state === "PrepareCommit" || state === "PrepareAbort") return refused$5("CONCURRENT_TRANSACTIONS");
	if (state !== "Ongoing" && committed) return refused$5("INVALID_TXN_STATE");
	return prepare(transaction, {
		committed,
		raises: canRaiseEpoch && !context.bugs.has("producer-epoch-not-raised-per-transaction")
	}, context);
}
function fence(transaction, context) {
	if (transaction.state !== "Ongoing") return refused$5("INVALID_TXN_STATE");
	const isEpochRaised = transaction.producerEpoch < PRODUCER_EPOCH_MAX;
	return change(transaction, {
		state: "PrepareAbort",
		producerEpoch: transaction.producerEpoch + (isEpochRaised ? 1 : 0),
		previous: void 0,
		isEpochRaised
	}, context);
}
function complete(transaction, context) {
	const { state } = transaction;
	assert(state === "PrepareCommit" || state === "PrepareAbort", "only a decided transaction is completed", { state });
	return changed(transaction, {
		state: state === "PrepareCommit" ? "CompleteCommit" : "CompleteAbort",
		partitions: NO_PARTITIONS,
		nextProducerId: void 0,
		...producerOf(transaction)
	}, context);
}
function partitionCount(partitions) {
	let count = 0;
	for (const numbers of partitions.values()) count += numbers.size;
	return count;
}
function created(producerId, timeoutMs, { ageMs }) {
	return {
		state: "Empty",
		producerId,
		producerEpoch: 0,
		previous: void 0,
		nextProducerId: void 0,
		isEpochRaised: false,
		timeoutMs,
		partitions: NO_PARTITIONS,
		startedMs: -1,
		updatedMs: ageMs
	};
}
function prepare(transaction, { committed, raises }, context) {
	const { producerId, producerEpoch } = transaction;
	const state = committed ? "PrepareCommit" : "PrepareAbort";
	const startedMs = transaction.state === "Ongoing" ? transaction.startedMs : context.ageMs;
	if (!raises) return change(transaction, {
		state,
		startedMs,
		previous: void 0,
		isEpochRaised: false
	}, context);
	const isUsedUp = producerEpoch >= CLIENT_EPOCH_MAX;
	if (isUsedUp && context.newProducerId === void 0) return NEEDS_ID;
	return change(transaction, {
		state,
		startedMs,
		producerEpoch: producerEpoch + 1,
		previous: {
			producerId,
			producerEpoch
		},
		nextProducerId: isUsedUp ? context.newProducerId : void 0,
		isEpochRaised: true
	}, context);
}
function repeatedEnd(state, committed) {
	if ((state === "PrepareCommit" || state === "CompleteCommit") !== committed) return refused$5("INVALID_TXN_STATE");
	return state === "CompleteCommit" || state === "CompleteAbort" ? UNCHANGED : refused$5("CONCURRENT_TRANSACTIONS");
}
function checkProducer(transaction, from) {
	const newest = transaction && producerOf(transaction);
	if (newest?.producerId !== from.producerId) return "INVALID_PRODUCER_ID_MAPPING";
	return newest.producerEpoch === from.producerEpoch && from.producerEpoch <= CLIENT_EPOCH_MAX ? void 0 : "PRODUCER_FENCED";
}
function isSame(one, other) {
	return one.producerId === other?.producerId && one.producerEpoch === other.producerEpoch;
}
function change(transaction, to, context) {
	return {
		kind: "changed",
		next: changed(transaction, to, context)
	};
}
function changed(transaction, to, { ageMs }) {
	const next = {
		...transaction,
		...to,
		updatedMs: ageMs
	};
	const { state, producerEpoch } = next;
	assert(SUCCESSORS[transaction.state].includes(state), "a transaction takes only legal steps", {
		from: transaction.state,
		to: state
	});
	assert(producerEpoch <= PRODUCER_EPOCH_MAX, "a producer epoch has 16 bits", { producerEpoch });
	return next;
}
function union(partitions, added) {
	const all = new Map(partitions);
	for (const [topic, numbers] of added) all.set(topic, /* @__PURE__ */ new Set([...all.get(topic) ?? [], ...numbers]));
	return all;
}
function refused$5(error) {
	return {
		kind: "refused",
		error
	};
}
// packages/cluster/broker/src/service/transaction-markers.ts
const MARKERS_MAX = 1e4;
const WAIT_MS_MAX$6 = 8e3;
async function writeMarker(context, at, end) {
	if (isLevelTooLow(context.image(), allowsTransactions)) return "UNSUPPORTED_VERSION";
	const fault = markerFault(end);
	if (fault !== void 0) return fault;
	try {
		const partition = ledPartition(context, at);
		if (partition.config.mirrorState === "mirroring") return void 0;
		const { leader } = partition;
		if (!leader.hasMinIsr) return "NOT_ENOUGH_REPLICAS";
		const outcome = partition.endTransaction(end, leader);
		if (outcome.kind === "refused") {
			const { topic, partition: number } = partition;
			const fields = {
				topic,
				partition: number,
				...end.producer,
				code: outcome.code,
				reason: outcome.message
			};
			context.logger.info("marker of a transaction refused", fields);
			return outcome.code;
		}
		const { baseOffset, endOffset: requiredOffset } = outcome;
		const deadlineMs = context.clock.nowMs() + WAIT_MS_MAX$6;
		return await new Promise((resolve) => {
			const produced = (_, __, error) => resolve(error);
			partition.awaitReplication({
				baseOffset,
				requiredOffset,
				deadlineMs,
				answerTo: { produced }
			});
		});
	} catch (error) {
		if (error instanceof RequestError) return error.code;
		throw error;
	}
}
function markerFault({ producer, coordinatorEpoch }) {
	const { producerId, producerEpoch } = producer;
	if (producerId < 0 || producerId >= RESET_PRODUCER_ID) return "INVALID_REQUEST";
	if (producerEpoch < 0 || producerEpoch > 32767) return "INVALID_PRODUCER_EPOCH";
	return coordinatorEpoch < -1 ? "TRANSACTION_COORDINATOR_FENCED" : void 0;
}
// packages/cluster/broker/src/grpc/marker-requests.ts
function markerHandler(context) {
	return unaryHandler(CoordinationService.writeTransactionMarkers, async ({ markers }) => {
		checkCount$1(markers.reduce((sum, { partitions }) => sum + partitions.length, 0), MARKERS_MAX, "markers");
		const results = markers.map(async (each) => {
			return { errorCodes: (await Promise.all(each.partitions.map((at) => writeMarker(context, at, endOf$1(each))))).map((code) => code === void 0 ? 0 : errorNumber(code)) };
		});
		return { results: await Promise.all(results) };
	});
}
function endOf$1({ producerId, producerEpoch, coordinatorEpoch, committed, keepsEpoch }) {
	return {
		producer: {
			producerId,
			producerEpoch
		},
		coordinatorEpoch,
		outcome: committed ? "commit" : "abort",
		raisesEpoch: !keepsEpoch
	};
}
// packages/cluster/broker/src/service/client-quotas.ts
const TYPES$1 = [
	"user",
	"client-id",
	"ip"
];
function describeClientQuotas(image, access, { filters, strict }) {
	enforce(access.clusterRefusal("describeQuotas"));
	checkFilters(filters);
	const fits = ({ entity }) => {
		if (strict && entity.length > filters.length) return false;
		return filters.every((filter) => entityFits(entity, filter));
	};
	return [...image.quotas.values()].filter(fits).map(({ entity, values }) => ({
		entity,
		values: [...values].map(([key, value]) => ({
			key,
			value
		}))
	}));
}
function entityFits(entity, { type, match, name }) {
	const part = entity.find((each) => each.type === type);
	if (part === void 0) return false;
	return match === "any" || part.name === (match === "name" ? name : void 0);
}
function checkFilters(filters) {
	const types = new Set(filters.map(({ type }) => type));
	if (types.size < filters.length) throw new RequestError("INVALID_REQUEST", "The filter contains an entity type twice. Give each type once.");
	for (const { type, match } of filters) {
		if (type === "") throw new RequestError("INVALID_REQUEST", "An entity type is empty. Use user, client-id or ip.");
		if (!TYPES$1.includes(type)) {
			const message = `Unknown entity type ${JSON.stringify(type.slice(0, 64))}. Use user, client-id or ip.`;
			throw new RequestError("UNSUPPORTED_VERSION", message);
		}
		if (match === "unspecified") throw new RequestError("INVALID_REQUEST", `The match of the ${type} filter is missing. Use a name, the default or any.`);
	}
	if (types.has("ip") && types.size > 1) throw new RequestError("INVALID_REQUEST", "An ip cannot be combined with a user or a client-id.");
}
// packages/cluster/broker/src/service/scram-credentials.ts
const USERS_MAX = 1e5;
function describeScramCredentials(image, access, users) {
	enforce(access.clusterRefusal("describeUsers"));
	checkCount$1(users.length, USERS_MAX, "users");
	const found = /* @__PURE__ */ new Map();
	for (const { user, mechanism, iterations } of image.credentials.values()) {
		const credentials = found.get(user) ?? [];
		credentials.push({
			mechanism,
			iterations
		});
		found.set(user, credentials);
	}
	const twice = repeated(users);
	return (users.length === 0 ? [...found.keys()] : [...new Set(users)]).map((user) => {
		const refused = (code, message) => {
			return {
				user,
				outcome: {
					errorCode: errorNumber(code),
					message
				},
				credentials: []
			};
		};
		if (twice.has(user)) return refused("DUPLICATE_RESOURCE", "The request contains this user twice. Name each user once.");
		const credentials = found.get(user);
		if (credentials === void 0) return refused("RESOURCE_NOT_FOUND", "This user has no credentials.");
		return {
			user,
			outcome: {
				errorCode: 0,
				message: ""
			},
			credentials
		};
	});
}
// packages/cluster/broker/src/grpc/metadata-requests.ts
const WAIT_MS_MAX$5 = 1e3;
const FORWARD_TIMEOUT_MS = 2e3;
const NAMES_MAX = 1e5;
function metadataHandlers(services) {
	const { observer, link, authorizer, requests } = services;
	return [
		unaryHandler(ApiService.metadata, async ({ topics, minMetadataOffset, brokersOnly }, call) => {
			if (!await observer.awaitOffset(minMetadataOffset, WAIT_MS_MAX$5)) {
				const message = `this broker has applied metadata up to ${observer.image.offset}, not ${minMetadataOffset}`;
				throw new RequestError("REQUEST_TIMED_OUT", `${message}; try again, or use another broker`);
			}
			if (!brokersOnly) checkCurrent(requests.isCurrent);
			const { image } = observer;
			return MetadataResponse.create({
				metadataOffset: image.offset,
				clusterId: image.clusterId,
				controllerId: link.active?.nodeId ?? -1,
				brokers: brokerInfos(image),
				topics: brokersOnly ? [] : topicInfos(image, authorizer.admit(call), topics)
			});
		}),
		unaryHandler(ApiService.describeClientQuotas, (request, call) => Promise.resolve({ entries: describeClientQuotas(observer.image, authorizer.admit(call), request) })),
		unaryHandler(ApiService.describeScramCredentials, ({ users }, call) => Promise.resolve({ users: describeScramCredentials(observer.image, authorizer.admit(call), users) })),
		unaryHandler(ApiService.describeQuorum, (request, call) => {
			enforce(authorizer.admit(call).clusterRefusal("describeQuorum"));
			return askController(services, ControllerService.describeQuorum, request, FORWARD_TIMEOUT_MS);
		}),
		unaryHandler(ApiService.describeAcls, (filter, call) => Promise.resolve({ acls: listAcls(services, call, filter) })),
		unaryHandler(ApiService.checkAccess, (request, call) => Promise.resolve(checkAccess(services, call, request)))
	];
}
function brokerInfos(image) {
	return [...image.brokers.values()].map((broker) => BrokerInfo.create({
		brokerId: broker.brokerId,
		grpcAddress: broker.grpcAddress,
		kafkaAddress: broker.kafkaAddress,
		rack: broker.rack,
		host: broker.host,
		brokerEpoch: broker.brokerEpoch,
		fenced: broker.fenced,
		shuttingDown: broker.shuttingDown,
		cordoned: isCordoned(image, broker.brokerId)
	}));
}
function topicInfos(image, access, names) {
	if (names.length === 0) return [...image.topics.values()].filter(({ name }) => access.allows("describeTopic", name)).map((topic) => topicInfo(image, topic));
	checkCount$1(names.length, NAMES_MAX, "topics");
	const repeats = new Repeats();
	return names.map((name) => {
		const denial = access.refusal("describeTopic", name);
		if (denial !== void 0) return TopicInfo.create({
			errorCode: errorNumber(denial.code),
			message: denial.message,
			name
		});
		const topic = topicByName(image, name);
		if (topic !== void 0) return repeats.answer(name, topicInfo(image, topic));
		const errorCode = errorNumber("UNKNOWN_TOPIC_OR_PARTITION");
		return TopicInfo.create({
			errorCode,
			message: `topic ${name} does not exist`,
			name
		});
	});
}
function topicInfo(image, topic) {
	const zones = topicMinInsyncZones(image, topic.name);
	return TopicInfo.create({
		name: topic.name,
		topicId: topic.topicId,
		minInsyncZones: zones > 1 ? zones : 0,
		partitions: topic.partitions.map((state) => PartitionInfo.create({
			partition: state.partition,
			leaderId: state.leader,
			leaderEpoch: state.leaderEpoch,
			partitionEpoch: state.partitionEpoch,
			replicas: state.replicas.map((replica) => replica.brokerId),
			isr: state.isr,
			elr: state.elr,
			addingReplicas: state.addingReplicas,
			removingReplicas: state.removingReplicas,
			offlineReplicas: state.replicas.filter(({ brokerId }) => isReplicaOffline(state, brokerId)).map((replica) => replica.brokerId)
		}))
	});
}
// packages/cluster/broker/src/service/record-rules.ts
const FIELDS_PER_STEP = 5e4;
const WITHOUT_END = Number.MAX_SAFE_INTEGER;
const ERRORS_MAX$1 = 100;
function refused$4(code, message) {
	return {
		kind: "refused",
		code,
		message
	};
}
function checkBatches(records, config, ports) {
	let batches;
	try {
		batches = producedBatches(records, ports.checksum, config.maxMessageBytes);
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return refused$4(error.code, error.message);
	}
	const nowWallMs = ports.clock.wallMs();
	for (const { header } of batches) {
		const refusal = headerRefusal(header, config, nowWallMs);
		if (refusal !== void 0) return refusal;
	}
	return batches;
}
function headerRefusal(header, config, nowWallMs) {
	const codec = compressionCodec(header);
	if (codec > 4) return refused$4("UNSUPPORTED_COMPRESSION_TYPE", `compression codec ${codec} is not supported`);
	const untimely = headerTimeFault(header, config, nowWallMs);
	if (untimely !== void 0) return refused$4("INVALID_TIMESTAMP", untimely);
	const { recordCount, lastOffsetDelta, sizeBytes } = header;
	if (isControl(header)) return refused$4("INVALID_RECORD", "only brokers write control batches");
	if (isTransactional(header) && (header.producerId === -1 || header.baseSequence < 0)) return refused$4("INVALID_RECORD", "a transactional batch needs a producer id and a sequence");
	if (recordCount !== lastOffsetDelta + 1) return refused$4("INVALID_RECORD", `a produced batch must not have offset gaps, but this one has ${`${recordCount} records with a last offset delta of ${lastOffsetDelta}`}`);
	if (recordCount > recordCountMax(header)) return refused$4("INVALID_RECORD", `the record count does not fit the size of the batch: ${`${recordCount} records in ${sizeBytes} bytes`}`);
}
function headerTimeFault(header, config, nowWallMs) {
	const { baseTimestamp, maxTimestamp } = header;
	if (!Number.isSafeInteger(baseTimestamp)) return timeFault(baseTimestamp, config, nowWallMs);
	const hasCreateTime = config.messageTimestampType === "CreateTime";
	if (hasCreateTime && looksAtRecords(config)) return void 0;
	if (isAppendTime(header)) return "only the broker sets the append time: send batches with the create time";
	return !hasCreateTime || isTimely(maxTimestamp, config, nowWallMs) ? void 0 : timeFault(maxTimestamp, config, nowWallMs);
}
function looksAtRecords(config) {
	const { validatesBatches, isCompacted, schemaRules, messageTimestampType, timestampBeforeMsMax } = config;
	if (validatesBatches || isCompacted || schemaRules !== void 0) return true;
	return messageTimestampType === "CreateTime" && timestampBeforeMsMax !== WITHOUT_END;
}
function* checkRecords(records, { recordCount, baseTimestamp }, config, nowWallMs) {
	const cursor = new RecordCursor(records);
	const recordErrors = [];
	let [keyless, untimely, fields] = [
		0,
		0,
		0
	];
	let maxTimestamp = -1;
	let isMisnumbered = false;
	for (let index = 0; index < recordCount; index++) {
		cursor.nextRecord();
		const timestampMs = baseTimestamp + cursor.timestampDelta;
		if (timestampMs > maxTimestamp) maxTimestamp = timestampMs;
		if (cursor.offsetDelta !== index) isMisnumbered = true;
		const isKeyless = config.isCompacted && cursor.keyBytes < 0;
		if (isKeyless || !isTimely(timestampMs, config, nowWallMs)) {
			if (isKeyless) keyless++;
			else untimely++;
			if (recordErrors.length < ERRORS_MAX$1) {
				const message = isKeyless ? "a record of a compacted topic needs a key" : timeFault(timestampMs, config, nowWallMs);
				recordErrors.push({
					index,
					message
				});
			}
		}
		while (cursor.headersLeft > 0) {
			cursor.nextHeader();
			if (++fields % FIELDS_PER_STEP === 0) yield;
		}
		if (++fields % FIELDS_PER_STEP === 0) yield;
	}
	cursor.finish();
	const [first] = recordErrors;
	if (first === void 0) return {
		kind: "valid",
		maxTimestamp,
		isIrregular: isMisnumbered || cursor.isIrregular
	};
	const message = `${keyless + untimely} of ${recordCount} records are refused; record ${first.index}: ${first.message}`;
	return {
		...refused$4(untimely > 0 ? "INVALID_TIMESTAMP" : "INVALID_RECORD", message),
		recordErrors
	};
}
function unreadable$1(error) {
	if (!(error instanceof MalformedBytesError)) throw error;
	return refused$4("INVALID_RECORD", `the records of a batch cannot be read: ${error.message}`);
}
function isTimely(timestampMs, config, nowWallMs) {
	if (!Number.isSafeInteger(timestampMs)) return false;
	if (config.messageTimestampType !== "CreateTime" || timestampMs === -1) return true;
	return nowWallMs - timestampMs <= config.timestampBeforeMsMax && timestampMs - nowWallMs <= config.timestampAfterMsMax;
}
function timeFault(timestampMs, config, nowWallMs) {
	if (!Number.isSafeInteger(timestampMs)) return `timestamp ${timestampMs} is out of range: send Unix milliseconds`;
	const until = `timestamp ${timestampMs} is not at most ${config.timestampAfterMsMax} ms after the broker's time ${nowWallMs}`;
	if (config.timestampBeforeMsMax === WITHOUT_END) return `${until} (message.timestamp.after.max.ms)`;
	return `${until}, and at most ${config.timestampBeforeMsMax} ms before it (message.timestamp.before.max.ms)`;
}
// packages/cluster/broker/src/service/mirrored-partitions.ts
const WAIT_MS_MAX$4 = 8e3;
const WAITS_MAX$1 = 1e3;
async function describeMirrored(context, access, at) {
	enforce(access.topicIdRefusal("consume", at.topicId));
	const partition = ledPartition(context, at);
	const { log, config } = partition;
	const { startOffset, endOffset } = log;
	const openTransactions = log.openTransactions.length;
	await replicated(context, partition, endOffset);
	return {
		state: config.mirrorState,
		logStartOffset: startOffset,
		endOffset,
		openTransactions,
		lastBatch: await headerBefore(partition, endOffset)
	};
}
async function appendMirrored(context, access, request) {
	const { records: bytes, expectedEnd, logStartOffset } = request;
	const partition = writablePartition(context, access, request, "mirroring");
	const { log, leader, counters } = partition;
	if (log.endOffset !== expectedEnd) {
		const message = `the log ends at offset ${log.endOffset}, not ${expectedEnd}: another copier has written to it`;
		throw new RequestError("INVALID_RECORD_STATE", message);
	}
	const batches = bytes.length === 0 ? [] : validateBatches(bytes, context.checksum);
	if (batches.some(({ header }) => compressionCodec(header) > 4)) throw new RequestError("UNSUPPORTED_COMPRESSION_TYPE", "a batch has an unknown compression codec");
	const resumesAt = Math.min(logStartOffset, batches[0]?.header.baseOffset ?? logStartOffset);
	if (resumesAt > expectedEnd) skipTo(context, partition, resumesAt);
	if (batches.length > 0) enforceAppended(partition.appendMirrored({
		bytes,
		batches
	}, leader));
	counters.bytesIn += bytes.length;
	for (const { header } of batches) counters.messagesIn += header.recordCount;
	const { endOffset } = log;
	await replicated(context, partition, endOffset);
	if (partition.leader === leader) moveStart(partition, Math.min(logStartOffset, endOffset));
	return {
		logStartOffset: log.startOffset,
		endOffset
	};
}
async function promoteMirrored(context, access, at) {
	const partition = writablePartition(context, access, at, "stopped");
	const { log, leader } = partition;
	for (const { producerId, producerEpoch, coordinatorEpoch, transactionStart } of log.producers) {
		if (transactionStart < 0) continue;
		const abort = {
			outcome: "abort",
			coordinatorEpoch: Math.max(coordinatorEpoch, 0),
			raisesEpoch: false
		};
		enforceAppended(partition.endTransaction({
			...abort,
			producer: {
				producerId,
				producerEpoch
			}
		}, leader));
	}
	if (log.endOffset > 0) resetProducers(context, partition, log.endOffset);
	const { startOffset, endOffset } = log;
	await replicated(context, partition, endOffset);
	return {
		logStartOffset: startOffset,
		endOffset
	};
}
function writablePartition(context, access, at, state) {
	enforce(access.clusterRefusal("writeMirrored") ?? access.topicIdRefusal("produce", at.topicId));
	const partition = ledPartition(context, at);
	const { topic, config, leader } = partition;
	if (config.mirrorState !== state) throw new RequestError("POLICY_VIOLATION", `topic ${topic} has mirror.state=${config.mirrorState}, not ${state}`);
	if (!leader.hasMinIsr) throw new RequestError("NOT_ENOUGH_REPLICAS", "fewer replicas than min.insync.replicas are in sync");
	checkRoom(partition);
	return partition;
}
function skipTo(context, partition, offset) {
	if (partition.highWatermark < partition.log.endOffset) throw new RequestError("OFFSET_NOT_AVAILABLE", "the last batches are not replicated yet; try again");
	moveStart(partition, partition.highWatermark);
	resetProducers(context, partition, offset - 1);
}
function moveStart(partition, offset) {
	partition.log.advanceStartOffset(offset);
	partition.progressed();
}
function resetProducers({ clock, checksum }, partition, offset) {
	if (!Number.isSafeInteger(offset + 1)) throw new RequestError("INVALID_RECORD", `the partition has no offsets left after ${offset}`);
	const batch = producerResetBatch(offset, clock.wallMs(), checksum);
	enforceAppended(partition.appendMirrored(recordBatches(batch), partition.leader));
}
function enforceAppended(outcome) {
	if (outcome.kind === "refused") throw new RequestError(outcome.code, outcome.message);
}
function checkRoom({ acks }) {
	if (acks.size >= WAITS_MAX$1) throw new RequestError("REQUEST_TIMED_OUT", `${WAITS_MAX$1} requests wait for the replicas; try again later`);
}
async function replicated({ clock }, partition, requiredOffset) {
	if (partition.highWatermark >= requiredOffset) return;
	checkRoom(partition);
	const code = await new Promise((resolve) => {
		const wait = {
			baseOffset: requiredOffset,
			requiredOffset,
			deadlineMs: clock.nowMs() + WAIT_MS_MAX$4
		};
		partition.awaitReplication({
			...wait,
			answerTo: { produced: (_, __, error) => resolve(error) }
		});
	});
	if (code !== void 0) throw new RequestError(code, `the log is not replicated up to offset ${requiredOffset}`);
}
async function headerBefore({ log }, end) {
	if (end <= log.startOffset) return void 0;
	const read = await log.read(end - 1, {
		maxBytes: 1,
		end,
		minOneBatch: true
	});
	const [part] = read.parts;
	const header = part && parseBatchHeader(part);
	read.release();
	return header;
}
// packages/cluster/broker/src/grpc/mirror-requests.ts
function mirrorHandlers({ requests: context, authorizer }) {
	const handler = (method, serve) => unaryHandler(method, async (request, call) => {
		const access = authorizer.admit(call);
		try {
			return MirroredResult.create(await serve(context, access, request));
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			const { code, message } = error;
			const currentLeader = leaderInstead(context, code, request);
			return MirroredResult.create({
				errorCode: errorNumber(code),
				message,
				currentLeader
			});
		}
	});
	return [
		handler(MirrorApiService.describeMirrored, describeMirrored),
		handler(MirrorApiService.appendMirrored, appendMirrored),
		handler(MirrorApiService.promoteMirrored, promoteMirrored)
	];
}
// packages/cluster/broker/src/service/delete-records.ts
const ALL = -1;
const WAITS_MAX = 1e3;
const WAIT_MS_MAX$3 = 3e5;
async function deleteRecords(context, access, item, timeoutMs) {
	enforce(access.topicIdRefusal("deleteRecords", item.topicId));
	const partition = ledPartition(context, item);
	const { leader } = partition;
	checkPolicy(context, partition.topic);
	if (partition.deletions.size >= WAITS_MAX) throw new RequestError("REQUEST_TIMED_OUT", `${WAITS_MAX} deletions of this partition are waiting; try again later`);
	const requiredOffset = offsetOf$1(item, partition);
	const deadlineMs = context.clock.nowMs() + Math.min(replicationWaitMs(leader, timeoutMs), WAIT_MS_MAX$3);
	return await new Promise((deleted, reject) => {
		const failed = (code) => reject(new RequestError(code, refusals[code] ?? "the deletion has begun"));
		partition.deleteRecords(leader, {
			requiredOffset,
			deadlineMs,
			deleted,
			failed
		});
	});
}
const refusals = {
	REQUEST_TIMED_OUT: "the deletion has begun, but not all replicas have followed yet; ask again to see when they have",
	NOT_LEADER_OR_FOLLOWER: "another broker leads the partition now and may not know of the deletion; ask it again"
};
function checkPolicy({ image }, topic) {
	if (isInternalTopic(topic)) throw new RequestError("INVALID_TOPIC_EXCEPTION", `${topic} holds internal state of the brokers, which delete its records themselves`);
	if (listValue(topicConfigValue(image(), topic, "cleanup.policy")).includes("delete")) return;
	const message = `topic ${topic} is only compacted: records are removed when newer ones have the same key; or set cleanup.policy=compact,delete`;
	throw new RequestError("POLICY_VIOLATION", message);
}
function offsetOf$1({ beforeOffset }, { log, leader }) {
	const { highWatermark, reachedEpochStart, epochStart } = leader;
	if (!reachedEpochStart && (beforeOffset === ALL || beforeOffset > highWatermark && beforeOffset <= epochStart)) throw new RequestError("OFFSET_NOT_AVAILABLE", "the new leader does not know the high watermark yet; try again");
	if (beforeOffset === ALL) return highWatermark;
	if (beforeOffset >= 0 && beforeOffset <= highWatermark) return beforeOffset;
	const message = `records can be deleted up to offset ${highWatermark}, not ${beforeOffset}; the log starts at ${log.startOffset}`;
	throw new RequestError("OFFSET_OUT_OF_RANGE", message);
}
// packages/cluster/broker/src/service/describe-producers.ts
function describeProducers(context, access, at) {
	enforce(access.topicIdRefusal("describeProducers", at.topicId));
	const replica = context.partition(at.topicId, at.partition);
	if (replica === void 0) {
		const { code, message } = notLedHere(context, at);
		throw new RequestError(code, message);
	}
	return replica.log.producers.map(({ lastAppendMs, transactionStart, ...producer }) => ({
		...producer,
		lastTimestamp: lastAppendMs,
		transactionStartOffset: transactionStart
	}));
}
// packages/cluster/broker/src/service/in-turns.ts
const TURN_MS$1 = 2;
async function inTurns({ clock, timers }, items, work) {
	const results = [];
	let turnMs = clock.nowMs();
	for (const item of items) {
		results.push(await work(item));
		if (clock.nowMs() - turnMs < TURN_MS$1) continue;
		await yieldToIo(timers);
		turnMs = clock.nowMs();
	}
	return results;
}
// packages/cluster/broker/src/service/record-by-time.ts
async function recordByTime(context, partition, timestampMs) {
	for (let fromOffset = partition.log.startOffset;;) {
		const found = await lookUp(context, partition, timestampMs, fromOffset);
		if (found === void 0) return void 0;
		if (found.kind === "record") return found.record;
		const record = await openedAt(context, found, timestampMs, fromOffset);
		if (record !== void 0) return record;
		fromOffset = batchEndOffset(found.header);
	}
}
async function openedAt({ preparation }, { batch, header }, timestampMs, fromOffset) {
	let found;
	let isBelow = false;
	try {
		await preparation.walk(batch, header, (record) => {
			if (record.timestampMs < timestampMs) return true;
			const offset = header.baseOffset + record.offsetDelta;
			if (offset >= fromOffset) found = {
				offset,
				timestampMs: record.timestampMs,
				leaderEpoch: header.leaderEpoch
			};
			else isBelow = true;
			return found === void 0;
		});
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
	}
	return found ?? (isBelow ? void 0 : firstOf$1(header, fromOffset));
}
async function lookUp(context, partition, timestampMs, fromOffset) {
	try {
		return await context.diskReads.run(() => partition.log.offsetForTimestamp(timestampMs, fromOffset));
	} catch (error) {
		if (!(error instanceof DiskError || error instanceof RequestError)) throw error;
		const { code, message } = readFault(context, partition, error);
		throw new RequestError(code, message, { cause: error });
	}
}
// packages/cluster/broker/src/service/list-offsets.ts
const LATEST$2 = -1;
const EARLIEST = -2;
const MAX_TIMESTAMP = -3;
const EARLIEST_LOCAL = -4;
const TIERED = /* @__PURE__ */ new Set([-5, -6]);
const NOT_FOUND = {
	offset: -1,
	leaderEpoch: -1
};
async function findOffset(context, access, item, isCommittedOnly) {
	enforce(access.topicIdRefusal("listOffsets", item.topicId));
	const found = await offsetOf(context, item, ledPartition(context, item), isCommittedOnly);
	return {
		timestamp: -1,
		leaderEpoch: ledPartition(context, item).log.epochs.latest,
		...found
	};
}
async function offsetOf(context, item, partition, isCommittedOnly) {
	const { leader, log } = partition;
	const fault = epochFault(item.leaderEpoch, leader.leaderEpoch);
	if (fault !== void 0) throw new RequestError(fault.code, fault.message);
	if (item.timestamp === EARLIEST || item.timestamp === EARLIEST_LOCAL) {
		const { startOffset, epochs } = log;
		return {
			offset: startOffset,
			leaderEpoch: epochs.entries.findLast((each) => each.startOffset <= startOffset)?.epoch ?? -1
		};
	}
	if (!leader.reachedEpochStart && !context.bugs.has("list-offsets-before-applied-hw")) throw new RequestError("OFFSET_NOT_AVAILABLE", "the new leader does not know the high watermark yet; try again");
	if (item.timestamp === LATEST$2) return { offset: readableEnd(partition, isCommittedOnly) };
	if (TIERED.has(item.timestamp)) return NOT_FOUND;
	if (item.timestamp < MAX_TIMESTAMP) throw new RequestError("INVALID_REQUEST", `${item.timestamp} is not a valid timestamp: use Unix ms, -1 (latest), -2 (earliest) or -3 (record with the highest timestamp)`);
	const timestamp = item.timestamp === MAX_TIMESTAMP ? log.maxTimestamp : item.timestamp;
	const found = timestamp < 0 ? void 0 : await recordByTime(context, partition, timestamp);
	if (found === void 0 || found.offset >= readableEnd(partition, isCommittedOnly)) return NOT_FOUND;
	return {
		offset: found.offset,
		timestamp: found.timestampMs,
		leaderEpoch: found.leaderEpoch
	};
}
// packages/cluster/broker/src/grpc/offset-requests.ts
const ITEMS_MAX = 1e4;
function offsetHandlers({ requests: context, authorizer }, timers) {
	return [
		unaryHandler(ApiService.listOffsets, async ({ items, readCommitted }, call) => {
			const access = authorizer.admit(call);
			checkCount$1(items.length, ITEMS_MAX, "offsets");
			const find = (item) => listOffset$1(context, access, item, readCommitted);
			return { results: await inTurns({
				clock: context.clock,
				timers
			}, items, find) };
		}),
		unaryHandler(ApiService.deleteRecords, async ({ items, timeoutMs }, call) => {
			const access = authorizer.admit(call);
			checkCount$1(items.length, ITEMS_MAX, "partitions");
			return { results: await Promise.all(items.map((item) => deleteBelow(context, access, item, timeoutMs))) };
		}),
		unaryHandler(ApiService.describeProducers, ({ topicId, partition }, call) => {
			const access = authorizer.admit(call);
			try {
				const producers = describeProducers(context, access, {
					topicId,
					partition
				});
				return Promise.resolve({
					errorCode: 0,
					producers
				});
			} catch (error) {
				if (!(error instanceof RequestError)) throw error;
				return Promise.resolve({
					errorCode: errorNumber(error.code),
					producers: []
				});
			}
		})
	];
}
async function listOffset$1(context, access, item, isCommittedOnly) {
	try {
		return ListOffsetsResult.create(await findOffset(context, access, item, isCommittedOnly));
	} catch (error) {
		return ListOffsetsResult.create({
			...refusal$1(context, item, error),
			offset: -1,
			timestamp: -1,
			leaderEpoch: -1
		});
	}
}
async function deleteBelow(context, access, item, timeoutMs) {
	try {
		return DeleteRecordsResult.create({ logStartOffset: await deleteRecords(context, access, item, timeoutMs) });
	} catch (error) {
		return DeleteRecordsResult.create({
			...refusal$1(context, item, error),
			logStartOffset: -1
		});
	}
}
function refusal$1(context, item, error) {
	if (!(error instanceof RequestError)) throw error;
	const { code, message } = error;
	return {
		errorCode: errorNumber(code),
		message,
		currentLeader: leaderInstead(context, code, item)
	};
}
// packages/cluster/broker/src/service/decompression-lanes.ts
const WORKING_MAX = 4;
const WIDE_LANE_BYTES_MAX = 16777216;
const OWN_MEMORY_BYTES_MIN = 131072;
var DecompressionLanes = class {
	#ports;
	#wide = new JobQueue(WORKING_MAX);
	#narrow = new JobQueue(1);
	constructor(ports) {
		this.#ports = ports;
	}
	async open({ codec, records, isStrict = false }, use) {
		const inLane = async (bytesMax) => {
			if (codec !== "gzip" && codec !== "zstd") await yieldToIo(this.#ports.timers);
			if (codec === void 0) return use(records);
			const plain = await decompress(this.#ports, codec, records, {
				bytesMax,
				isStrict
			});
			try {
				return await use(plain);
			} finally {
				if (plain.buffer.byteLength >= OWN_MEMORY_BYTES_MIN) release(new Uint8Array(plain.buffer));
			}
		};
		try {
			return await this.#wide.run(() => inLane(WIDE_LANE_BYTES_MAX));
		} catch (error) {
			if (!(error instanceof ExpansionError)) throw error;
			return this.#narrow.run(() => inLane(DECOMPRESSED_BYTES_MAX));
		}
	}
};
// packages/cluster/broker/src/service/batch-preparation.ts
const AT_ONCE_BYTES_MAX$1 = 1048576;
const TURN_MS_MAX = 10;
var BatchPreparation = class {
	#ports;
	#lanes;
	#buffer;
	#turnMs = 0;
	constructor(ports) {
		this.#ports = ports;
		this.#lanes = new DecompressionLanes(ports);
	}
	prepare(records, config) {
		if (records.batches.some(({ header }) => isConverted(header, config))) return this.#later(records, config);
		if (!looksAtRecords(config)) return records;
		const batches = [];
		for (const { header, position } of records.batches) {
			const batch = records.bytes.subarray(position, position + header.sizeBytes);
			const checked = this.#withinTurn(batch, header, config);
			if (checked === void 0) return this.#later(records, config);
			if ("kind" in checked) return checked;
			batches.push({
				header: checked,
				position
			});
		}
		return {
			bytes: records.bytes,
			batches
		};
	}
	async walk(batch, header, visit) {
		const records = batch.subarray(61, header.sizeBytes);
		await this.#lanes.open({
			codec: codecOf(compressionCodec(header)),
			records
		}, (plain) => inSteps(walkRecords(plain, header, visit), this.#ports.timers));
	}
	#withinTurn(batch, header, config) {
		if (this.#turnMs > TURN_MS_MAX) return void 0;
		const { clock, checksum } = this.#ports;
		const startedMs = clock.nowMs();
		try {
			const plain = this.#plainAtOnce(codecOf(compressionCodec(header)), batch.subarray(61));
			if (plain === void 0) return void 0;
			const found = atOnce(checkRecords(plain, header, config, clock.wallMs()));
			if (found.kind === "refused") return found;
			return found.isIrregular ? void 0 : assignCreateTime(batch, header, found.maxTimestamp, checksum);
		} catch (error) {
			return unreadable$1(error);
		} finally {
			this.#spend(clock.nowMs() - startedMs);
		}
	}
	#plainAtOnce(codec, records) {
		if (records.length > AT_ONCE_BYTES_MAX$1) return void 0;
		if (codec === void 0) return records;
		if (partForKafka(codec, records).length < records.length) return void 0;
		this.#buffer ??= new Uint8Array(AT_ONCE_BYTES_MAX$1);
		const decoding = {
			bytesMax: AT_ONCE_BYTES_MAX$1,
			buffer: this.#buffer,
			isStrict: true
		};
		return decompressAtOnce(this.#ports.compression, codec, records, decoding);
	}
	#spend(ms) {
		if (this.#turnMs === 0 && ms > 0) this.#ports.timers.afterPoll(() => {
			this.#turnMs = 0;
		});
		this.#turnMs += ms;
	}
	async #later({ bytes, batches }, config) {
		const parts = [];
		for (const { header, position } of batches) {
			const batch = bytes.subarray(position, position + header.sizeBytes);
			const part = await this.#inLane(batch, header, config).catch(unreadable$1);
			if (!(part instanceof Uint8Array)) return part;
			parts.push(part);
		}
		const [only] = parts;
		return recordBatches(parts.length === 1 && only !== void 0 ? only : concatBytes(parts));
	}
	async #inLane(batch, header, config) {
		const { clock, timers, checksum } = this.#ports;
		const codec = codecOf(compressionCodec(header));
		const records = partForKafka(codec, batch.subarray(61));
		return this.#lanes.open({
			codec,
			records,
			isStrict: true
		}, async (plain) => {
			const found = await inSteps(checkRecords(plain, header, config, clock.wallMs()), timers);
			if (found.kind === "refused") return found;
			assignCreateTime(batch, header, found.maxTimestamp, checksum);
			if (found.isIrregular) {
				const regular = await inSteps(regularRecords(plain, header.recordCount), timers);
				return this.#rewritten(batch, regular, targetCodec(codec, config), config);
			}
			if (isConverted(header, config)) return this.#rewritten(batch, plain, targetCodec(codec, config), config);
			return 61 + records.length === batch.length ? batch : withRecords(batch, records, codec, checksum);
		});
	}
	async #rewritten(batch, plain, codec, config) {
		const { compressionType, compressionLevel, maxMessageBytes } = config;
		if (plain.length > 268435456) return refused$4("MESSAGE_TOO_LARGE", `the repaired records have ${plain.length} bytes: send smaller batches`);
		const records = codec === void 0 ? plain : await compress(this.#ports, codec, plain, codec === compressionType ? compressionLevel : DEFAULT_LEVELS[codec]);
		const sizeBytes = 61 + records.length;
		if (sizeBytes <= maxMessageBytes) return withRecords(batch, records, codec, this.#ports.checksum);
		return refused$4("MESSAGE_TOO_LARGE", `${`a batch has ${sizeBytes} bytes after recompression (compression.type) or repair`}, but max.message.bytes is ${maxMessageBytes}: send smaller batches`);
	}
};
function targetCodec(codec, { compressionType }) {
	if (compressionType === "producer") return codec;
	return compressionType === "uncompressed" ? void 0 : compressionType;
}
function isConverted(header, config) {
	const codec = codecOf(compressionCodec(header));
	return codec !== targetCodec(codec, config);
}
// packages/cluster/broker/src/service/work-queues.ts
var WorkQueues = class {
	#last = /* @__PURE__ */ new Map();
	isBusy(key) {
		return this.#last.has(key);
	}
	run(key, work) {
		const result = (this.#last.get(key) ?? Promise.resolve()).then(work);
		const ended = () => {
			if (this.#last.get(key) === done) this.#last.delete(key);
		};
		const done = result.then(ended, ended);
		this.#last.set(key, done);
		return result;
	}
};
// packages/cluster/broker/src/service/transaction-starts.ts
const ADDING_VERSION = 12;
const ABORTABLE_VERSION = 11;
var TransactionStarts = class extends WorkQueues {};
function startKey({ topicId, partition }, { producerId }) {
	return `${topicId}-${partition}-${producerId}`;
}
async function joinBatch({ transactionPartitions }, partition, { producerId, producerEpoch }, { transactionalId, produceVersion = Number.POSITIVE_INFINITY }) {
	const joined = await joinTransaction(transactionPartitions, partition, {
		transactionalId,
		producerId,
		producerEpoch,
		verifyOnly: produceVersion < ADDING_VERSION
	});
	return joined.error === void 0 ? joined.joinedAfter : joinRefusal(joined.error, produceVersion);
}
function tryAgain(reason) {
	return refused$4("NOT_ENOUGH_REPLICAS", `${reason}; nothing was appended, send the batch again`);
}
function joinRefusal(error, produceVersion) {
	switch (error) {
		case "PRODUCER_FENCED":
		case "INVALID_PRODUCER_EPOCH": return refused$4("INVALID_PRODUCER_EPOCH", "a newer producer has the transactional id, or the transaction has ended");
		case "CONCURRENT_TRANSACTIONS":
			if (produceVersion < ADDING_VERSION) return tryAgain("the previous transaction is still ending");
			return refused$4(error, "the previous transaction is still ending; send the batch again");
		case "NETWORK_EXCEPTION":
		case "COORDINATOR_LOAD_IN_PROGRESS":
		case "COORDINATOR_NOT_AVAILABLE":
		case "NOT_COORDINATOR":
		case "REQUEST_TIMED_OUT": return tryAgain(`the coordinator of the transaction did not answer (${error})`);
		case "INVALID_TXN_STATE":
		case "TRANSACTION_ABORTABLE": return refused$4(produceVersion < ABORTABLE_VERSION ? "INVALID_TXN_STATE" : error, "the partition does not belong to an open transaction of this producer; abort it");
		default: return refused$4(error, `the coordinator refused to add the partition to the transaction (${error})`);
	}
}
const ACKS_LEADER = 1;
function produce(context, access, ask) {
	const denial = access.topicIdRefusal("produce", ask.topicId);
	if (denial !== void 0) return {
		kind: "refused",
		...denial
	};
	const partition = context.partition(ask.topicId, ask.partition);
	if (partition === void 0) return {
		kind: "refused",
		...notLedHere(context, ask)
	};
	const outcome = checkAndAppend(context, access, ask, partition);
	if (outcome instanceof Promise) return outcome.then((later) => counted(partition, later));
	return counted(partition, outcome);
}
function afterAppend(code) {
	return refused$4(code, OUTCOMES[code] ?? code);
}
const OUTCOMES = {
	NOT_LEADER_OR_FOLLOWER: "the leader changed before the batch was replicated; send it again to the new leader",
	NOT_ENOUGH_REPLICAS_AFTER_APPEND: "the ISR became too small after the batch was appended; send it again",
	REQUEST_TIMED_OUT: "the batch was appended but not replicated in time; send it again, or use a longer timeout"
};
function counted(partition, outcome) {
	if (outcome.kind === "refused") partition.counters.failedProduceRequests++;
	return outcome;
}
function checkAndAppend(context, access, ask, partition) {
	const refusal = leaderRefusal(context, ask, partition);
	if (refusal !== void 0) return refusal;
	const { config, counters } = partition;
	counters.produceRequests++;
	counters.bytesIn += ask.records.length;
	const batches = checkBatches(ask.records, config, context);
	if (!Array.isArray(batches)) return batches;
	if (access.isRestricted && batches.some((batch) => isTransactional(batch.header))) {
		const denial = access.refusal("writeTransaction", ask.transactionalId);
		if (denial !== void 0) return {
			kind: "refused",
			...denial
		};
	}
	const records = {
		bytes: ask.records,
		batches
	};
	const header = batches[0]?.header;
	if (header !== void 0 && isTransactional(header)) return takeTransactional(context, ask, partition, records, header);
	return take(context, ask, partition, records);
}
function take(context, ask, partition, records) {
	const { preparation } = context;
	const { config } = partition;
	const begun = config.schemaRules !== void 0 || ask.earlier.isBusy(partition) ? void 0 : preparation.prepare(records, config);
	if (begun !== void 0 && !(begun instanceof Promise)) return "kind" in begun ? begun : append(context, ask, partition, begun);
	return ask.earlier.run(partition, async () => {
		const kept = await (begun ?? preparation.prepare(records, config));
		if ("kind" in kept) return kept;
		if (config.schemaRules !== void 0 && kept.batches.every(({ header }) => partition.log.isNextOfProducer(header))) {
			const of = {
				topic: partition.topic,
				rules: config.schemaRules
			};
			const refusal = leaderRefusal(context, ask, partition) ?? await context.validation.refusal(kept, of);
			if (refusal !== void 0) return refusal;
		}
		countConversions(partition, records, config);
		return leaderRefusal(context, ask, partition) ?? append(context, ask, partition, kept);
	});
}
function takeTransactional(context, ask, partition, records, header) {
	if (!allowsTransactions(context.image().features)) return refused$4("INVALID_RECORD", "transactional batches need level 6 of metadata.version: raise it first");
	if (ask.transactionalId === "") return refused$4("TRANSACTIONAL_ID_AUTHORIZATION_FAILED", "a transactional batch needs a transactional id");
	const { starts } = context;
	const key = startKey(partition, header);
	if (!starts.isBusy(key) && !beginsUnjoined(context, partition, header, ask.joinedAfter)) return take(context, ask, partition, records);
	return starts.run(key, async () => {
		const refusal = leaderRefusal(context, ask, partition);
		if (refusal !== void 0) return refusal;
		if (!beginsUnjoined(context, partition, header, ask.joinedAfter)) return take(context, ask, partition, records);
		const joined = await joinBatch(context, partition, header, ask);
		if (typeof joined === "object") return joined;
		return leaderRefusal(context, ask, partition) ?? take(context, {
			...ask,
			joinedAfter: joined
		}, partition, records);
	});
}
function leaderRefusal(context, ask, partition) {
	const { acks } = ask;
	if (acks !== 0 && acks !== ACKS_LEADER && acks !== -1) return refused$4("INVALID_REQUIRED_ACKS", `acks must be -1, 0 or 1, not ${acks}`);
	if (!isLedHere(partition)) return {
		kind: "refused",
		...notLedHere(context, ask)
	};
	if (isInternalTopic(partition.topic)) return refused$4("INVALID_TOPIC_EXCEPTION", `only brokers write to ${partition.topic}; produce to another topic`);
	if (partition.config.mirrorState !== "none") return refused$4("POLICY_VIOLATION", readOnlyText(partition));
	const { leader } = partition;
	const fault = epochFault(ask.leaderEpoch, leader.leaderEpoch);
	if (fault !== void 0) return refused$4(fault.code, fault.message);
	if (acks !== -1 || leader.hasMinIsr) return void 0;
	const shortage = zoneShortage(leader.isr, partition.minimum);
	return refused$4("NOT_ENOUGH_REPLICAS", `${shortage === void 0 ? `only ${leader.isr.length} replicas are in sync, fewer than min.insync.replicas` : `the in-sync replicas are in ${shortage}`}; nothing was appended`);
}
function readOnlyText({ topic, config }) {
	return config.mirrorState === "mirroring" ? `topic ${topic} is a read-only mirror; produce to its source, or run moldau mirror failover` : `topic ${topic} is read-only because of a failover of its mirror; produce to the cluster that takes over`;
}
function countConversions({ counters }, { batches }, config) {
	for (const { header } of batches) if (isConverted(header, config)) counters.messageConversions += header.recordCount;
}
function append(context, ask, partition, checked) {
	const { acks } = ask;
	const { leader, config, counters } = partition;
	assert(leader !== void 0, "only a leader appends");
	const header = checked.batches[0]?.header;
	if (header !== void 0 && isTransactional(header) && beginsUnjoined(context, partition, header, ask.joinedAfter)) return tryAgain("the transaction ended while the batch was prepared");
	const hasAppendTime = config.messageTimestampType === "LogAppendTime";
	const appendTimeMs = hasAppendTime ? context.clock.wallMs() : -1;
	const records = hasAppendTime ? withAppendTime(checked, appendTimeMs, context.checksum) : checked;
	const outcome = partition.append(records, leader);
	if (outcome.kind === "refused") return outcome;
	if (outcome.kind === "appended") for (const { header } of records.batches) counters.messagesIn += header.recordCount;
	const { baseOffset, endOffset: requiredOffset } = outcome;
	if (acks === 0) return {
		kind: "done",
		partition,
		baseOffset,
		appendTimeMs,
		acknowledged: void 0
	};
	const isKnown = outcome.kind === "duplicate" && context.bugs.has("duplicate-answered-before-hw");
	if (acks === ACKS_LEADER || isKnown) return {
		kind: "done",
		partition,
		baseOffset,
		appendTimeMs,
		acknowledged: isKnown ? "flushed" : "appended"
	};
	return {
		kind: "waits",
		partition,
		baseOffset,
		appendTimeMs,
		requiredOffset,
		deadlineMs: context.clock.nowMs() + replicationWaitMs(leader, ask.timeoutMs)
	};
}
// packages/cluster/broker/src/grpc/produce-stream.ts
const RESULT_BYTES = 128;
function produceHandler$1(services) {
	return streamHandler(ApiService.produce, (stream, call) => new ProduceStream(services, stream, call));
}
var ProduceStream = class {
	queued = false;
	#context;
	#access;
	#stream;
	#client;
	#inFlight;
	#throttle;
	#durations;
	#earlier = new WorkQueues();
	#isHeld = false;
	#isPaused = false;
	#results = [];
	#resultBytes = 0;
	#closed = false;
	constructor({ requests, inFlight, quotas, authorizer, produceDurations }, stream, call) {
		this.#access = authorizer.admitStream(call);
		this.#context = requests;
		this.#stream = stream;
		this.#client = call;
		this.#durations = produceDurations;
		this.#inFlight = inFlight.open({
			pause: () => this.#hold(true),
			resume: () => this.#hold(false)
		});
		this.#throttle = quotas.open(() => this.#steer());
		this.#throttle.inherit("producer_byte_rate", call);
	}
	onMessage(request, memory) {
		if (request.items.length > 1e5) {
			this.#stream.close({
				code: "failed",
				message: `send at most ${ITEMS_PER_MESSAGE_MAX} batches at once`
			});
			return;
		}
		this.#throttle.charge("producer_byte_rate", this.#client, memory.length);
		const startedMs = this.#context.clock.nowMs();
		this.#throttle.timed(this.#client, () => {
			for (const item of request.items) this.#produce({
				...item,
				records: new Uint8Array(item.records),
				earlier: this.#earlier
			}, startedMs);
		});
		release(memory);
	}
	onReady() {
		this.#context.turn.send(this);
	}
	onClose() {
		this.#closed = true;
		this.#throttle.close();
		this.#inFlight.close();
		this.#inFlight.remove(this.#resultBytes);
		this.#resultBytes = 0;
		this.#results = [];
	}
	runTurn() {
		if (this.#closed || this.#results.length === 0 || !this.#stream.ready()) return;
		const results = this.#results;
		this.#results = [];
		const bytes = this.#resultBytes;
		this.#resultBytes = 0;
		this.#inFlight.remove(bytes);
		this.#stream.send({ results });
	}
	produced(wait, partition, error) {
		const { correlation, bytes, baseOffset, startedMs } = wait;
		this.#durations.observe(this.#context.clock.nowMs() - startedMs);
		this.#inFlight.remove(bytes);
		const { topicId, partition: number } = partition;
		if (error !== void 0) {
			partition.counters.failedProduceRequests++;
			const item = {
				correlation,
				topicId,
				partition: number,
				acks: -1
			};
			this.#refuse(item, afterAppend(error), Math.max(baseOffset, 0));
			return;
		}
		const logStartOffset = partition.log.startOffset;
		const acknowledged = partition.replicatedAs(wait.requiredOffset);
		this.#answer(ProduceResult.create({
			correlation,
			baseOffset,
			logStartOffset,
			acknowledged
		}));
	}
	#hold(isHeld) {
		this.#isHeld = isHeld;
		this.#steer();
	}
	#steer() {
		const isPaused = this.#isHeld || this.#throttle.isPaused;
		if (isPaused === this.#isPaused || this.#closed) return;
		this.#isPaused = isPaused;
		if (isPaused) this.#stream.pause();
		else this.#stream.resume();
	}
	#produce(item, startedMs) {
		const outcome = produce(this.#context, this.#access, item);
		if (outcome instanceof Promise) this.#takeLater(item, outcome, startedMs).catch(this.#context.stopProcess);
		else this.#take(item, outcome, startedMs);
	}
	async #takeLater(item, outcome, startedMs) {
		const bytes = item.records.length + 512;
		this.#inFlight.add(bytes);
		const settled = await outcome;
		this.#inFlight.remove(bytes);
		this.#take(item, settled, startedMs);
	}
	#take(item, outcome, startedMs) {
		const { correlation } = item;
		if (outcome.kind !== "waits") this.#durations.observe(this.#context.clock.nowMs() - startedMs);
		if (outcome.kind === "refused") {
			this.#refuse(item, outcome);
			return;
		}
		const { partition, baseOffset } = outcome;
		if (outcome.kind === "done") {
			const { acknowledged } = outcome;
			if (acknowledged === void 0) return;
			const logStartOffset = partition.log.startOffset;
			this.#answer(ProduceResult.create({
				correlation,
				baseOffset,
				logStartOffset,
				acknowledged
			}));
			return;
		}
		const bytes = item.records.length + 512;
		const { requiredOffset, deadlineMs } = outcome;
		const pending = {
			requiredOffset,
			deadlineMs,
			baseOffset,
			answerTo: this,
			correlation,
			bytes,
			startedMs
		};
		this.#inFlight.add(bytes);
		partition.awaitReplication(pending);
	}
	#refuse(item, refusal, baseOffset = -1) {
		if (item.acks === 0) return;
		this.#answer(ProduceResult.create({
			correlation: item.correlation,
			errorCode: errorNumber(refusal.code),
			message: refusal.message,
			baseOffset,
			currentLeader: leaderInstead(this.#context, refusal.code, item),
			recordErrors: refusal.recordErrors ?? []
		}));
	}
	#answer(result) {
		if (this.#closed) return;
		this.#results.push(result);
		let bytes = RESULT_BYTES;
		for (const { message } of result.recordErrors) bytes += RESULT_BYTES + message.length;
		this.#resultBytes += bytes;
		this.#inFlight.add(bytes);
		this.#context.turn.send(this);
	}
};
// packages/cluster/broker/src/grpc/transaction-requests.ts
function transactionHandlers$1({ transactions, producerIds, authorizer }) {
	return [
		unaryHandler(ApiService.initProducerId, async ({ transactionalId, transactionTimeoutMs: timeoutMs, current }, call) => {
			if (transactionalId === "") return InitProducerIdResponse.create({ producerId: await producerIds.takeFor(authorizer.admit(call)) });
			checkAllowed(transactions(call));
			const { error, ...producer } = await transactions(call).initialize(transactionalId, {
				timeoutMs,
				current
			});
			return InitProducerIdResponse.create({
				errorCode: outcome$2(error),
				message: reason(error),
				...producer
			});
		}),
		unaryHandler(ApiService.endTransaction, async ({ transactionalId, ...request }, call) => {
			checkAllowed(transactions(call));
			const { error, ...producer } = await transactions(call).end(transactionalId, {
				...request,
				canRaiseEpoch: true
			});
			return EndTransactionResponse.create({
				errorCode: outcome$2(error),
				message: reason(error),
				...producer
			});
		}),
		...operatorHandlers(transactions)
	];
}
function transactionJoinHandler(transactions) {
	return unaryHandler(CoordinationService.addPartitionsToTransaction, async ({ transactionalId, ...request }) => {
		const errors = await transactions.join(transactionalId, request);
		return AddPartitionsToTransactionResponse.create({ partitionErrorCodes: errors.map(outcome$2) });
	});
}
function operatorHandlers(transactions) {
	return [
		unaryHandler(ApiService.describeTransaction, ({ transactionalId }, call) => {
			const found = transactions(call).describe(transactionalId);
			if (found.error !== void 0) return Promise.resolve(DescribeTransactionResponse.create({ errorCode: outcome$2(found.error) }));
			const { state, producerId, producerEpoch, timeoutMs, startedMs } = found.transaction;
			const described = {
				state,
				producerId,
				producerEpoch,
				timeoutMs,
				startedMs,
				partitions: [...found.transaction.partitions].flatMap(([topic, numbers]) => Array.from(numbers, (partition) => ({
					topic,
					partition
				})))
			};
			return Promise.resolve(DescribeTransactionResponse.create(described));
		}),
		unaryHandler(ApiService.abortTransaction, async ({ transactionalId }, call) => {
			const error = await transactions(call).abort(transactionalId);
			return {
				errorCode: outcome$2(error),
				message: reason(error)
			};
		}),
		unaryHandler(ApiService.listTransactions, ({ states, producerIds, runningLongerThanMs, transactionalIdPattern }, call) => {
			const openLongerThanMs = runningLongerThanMs === 0 ? void 0 : runningLongerThanMs;
			try {
				const filter = {
					states,
					producerIds,
					openLongerThanMs,
					pattern: transactionalIdPattern
				};
				const { transactions: found, isLoading } = transactions(call).list(filter);
				const errorCode = outcome$2(isLoading ? "COORDINATOR_LOAD_IN_PROGRESS" : void 0);
				return Promise.resolve(ListTransactionsResponse.create({
					errorCode,
					transactions: found
				}));
			} catch (error) {
				if (!(error instanceof PatternError)) throw error;
				throw new RequestError("INVALID_REGULAR_EXPRESSION", error.message, { cause: error });
			}
		})
	];
}
function checkAllowed({ isAllowed }) {
	if (!isAllowed) throw new RequestError("UNSUPPORTED_VERSION", "transactions need level 6 of metadata.version");
}
function outcome$2(error) {
	return error === void 0 ? 0 : errorNumber(error);
}
function reason(error) {
	return (error && REASONS[error]) ?? "";
}
const REASONS = {
	PRODUCER_FENCED: "another producer uses this transactional id, or the transaction was aborted; start a new producer",
	INVALID_PRODUCER_ID_MAPPING: "the transactional id does not belong to this producer; start a new producer",
	INVALID_TXN_STATE: "the transaction is not open, or its outcome is decided already",
	INVALID_TRANSACTION_TIMEOUT: "the timeout must be between 1 ms and transaction.max.timeout.ms of the broker",
	TRANSACTIONAL_ID_AUTHORIZATION_FAILED: "the client lacks the permission write on this transactional id; ask an administrator for an ACL",
	TRANSACTIONAL_ID_NOT_FOUND: "there is no such transactional id",
	INVALID_REQUEST: "the transactional id is empty or too long"
};
// packages/cluster/broker/src/grpc/handlers.ts
function grpcHandlers(services, timers) {
	const { requests, groups } = services;
	return [
		produceHandler$1(services),
		fetchHandler$1(services),
		...offsetHandlers(services, timers),
		markerHandler(requests),
		describeConfigsHandler$1(services),
		...metadataHandlers(services),
		...forwardedHandlers(services),
		findCoordinatorHandler$1(services),
		...groupHandlers$1(groups),
		...transactionHandlers$1(services),
		...mirrorHandlers(services)
	];
}
// packages/cluster/broker/src/grpc/log-dir-requests.ts
function logDirHandlers(disk, authorizer, directories, image, replace) {
	return [unaryHandler(ApiService.describeLogDirs, async ({ topics, withSpace }, call) => {
		enforce(authorizer.admit(call).clusterRefusal("describeLogDirs"));
		const offline = directories.offline.map(({ reason, ...directory }) => LogDirInfo.create({
			...directory,
			problem: reason
		}));
		return {
			logDirs: [...withSpace === true ? await Promise.all(directories.online.map((directory) => withSizes(disk, directory))) : directories.online.map(({ directoryId, path }) => LogDirInfo.create({
				directoryId,
				path
			})), ...offline],
			replicas: sizesOf(image(), directories, topics)
		};
	}), unaryHandler(ApiService.replaceLogDir, async ({ logDir }, call) => {
		const access = authorizer.admit(call);
		enforce(access.clusterRefusal("replaceLogDir"));
		await audited$1(access, () => replace(logDir), () => [{
			action: "replaceLogDir",
			resource: `directory ${logDir}`
		}]);
		return {};
	})];
}
async function withSizes(disk, directory) {
	const { directoryId, path } = directory;
	const sizeBytes = [...directory.logs()].reduce((sum, log) => sum + log.sizeBytes, 0);
	try {
		const { totalBytes, freeBytes } = await disk.space(path);
		return LogDirInfo.create({
			directoryId,
			path,
			sizeBytes,
			totalBytes,
			usableBytes: freeBytes
		});
	} catch (error) {
		if (!(error instanceof DiskError)) throw error;
		return LogDirInfo.create({
			directoryId,
			path,
			sizeBytes
		});
	}
}
function sizesOf(image, { online }, topics) {
	const names = new Map(topics.map((name) => [topicByName(image, name)?.topicId, name]));
	return online.flatMap((directory) => [...directory.logs()].flatMap(({ name: { topicId, partition }, sizeBytes }) => {
		const topic = names.get(topicId);
		return topic === void 0 ? [] : [{
			topic,
			partition,
			sizeBytes
		}];
	}));
}
// packages/cluster/broker/src/share/dead-letter-problems.ts
const WAIT_MS_MIN = 1e4;
const PROBLEMS_MAX = 100;
function deadLetterProblems(led, { nodeId, wallMs }) {
	const problems = /* @__PURE__ */ new Map();
	for (const { partition: replica, deadLettersFailSinceMs: sinceMs } of led) {
		if (problems.size === PROBLEMS_MAX) break;
		if (sinceMs === void 0 || wallMs - sinceMs < WAIT_MS_MIN) continue;
		const problem = ClusterProblem.create({
			kind: "dead-letters-waiting",
			summary: "the dead letters of a share group cannot be written; the group stops when too many wait",
			cause: `the log of broker ${nodeId} names the group and the reason; mend its dead-letter topic, or remove errors.deadletterqueue.topic.name from the group`,
			sinceMs,
			nodeIds: [nodeId],
			topics: [{
				topic: replica.topic,
				partitions: [replica.partition]
			}],
			partitionCount: 1
		});
		problems.set(replica, problem);
	}
	return [...problems.values()];
}
// packages/cluster/broker/src/share/dead-letter.ts
const PREFIX = "__dlq.errors.";
const CONTENT_MISSING = `${PREFIX}content.missing`;
const BATCH_BYTES_MAX = 1048576;
const GZIP_LEVEL = 6;
const REASON_LENGTH_MAX = 300;
async function letterBatch(ports, letters, of) {
	const { origin, producer, wallMs, bytesMax, needsKeys } = of;
	const builder = new BatchBuilder({ producer });
	for (const letter of letters) {
		const copy = recordOf(letter, origin);
		const record = needsKeys && copy.key === null ? {
			...copy,
			key: ownKey(letter, origin)
		} : copy;
		if (builder.recordCount > 0 && builder.sizeBytesWith(record, wallMs) > Math.min(bytesMax, 1048576)) break;
		builder.append(record, wallMs);
	}
	const batch = {
		letters: letters.slice(0, builder.recordCount),
		records: builder.finish(ports.checksum)
	};
	if (batch.records.length <= bytesMax) return batch;
	const plain = batch.records.subarray(61);
	const packed = await compress(ports, "gzip", plain, GZIP_LEVEL);
	if (plain.length > 268435456) return batch;
	return {
		...batch,
		records: withRecords(batch.records, packed, "gzip", ports.checksum)
	};
}
function reduced(refused, refusal) {
	if (refused.length > 1) return refused.slice(0, Math.ceil(refused.length / 2));
	const letter = present(refused[0], "a letter of a batch");
	if (typeof letter.content !== "object") return void 0;
	return [{
		...letter,
		content: `the dead-letter topic refuses the record: ${refusal}`
	}];
}
function ownKey({ offset }, { groupId, topic, partition }) {
	return utf8Encode(`${groupId}/${topic}/${partition}/${offset}`);
}
function recordOf({ offset, deliveryCount, content }, origin) {
	const texts = /* @__PURE__ */ new Map([
		[`${PREFIX}topic`, origin.topic],
		[`${PREFIX}partition`, `${origin.partition}`],
		[`${PREFIX}offset`, `${offset}`],
		[`${PREFIX}group`, origin.groupId],
		[`${PREFIX}delivery.count`, `${deliveryCount}`],
		[`${PREFIX}message`, deliveryCount >= origin.deliveriesMax ? "delivery count limit reached" : "rejected by a consumer"]
	]);
	if (typeof content === "string") texts.set(CONTENT_MISSING, content.slice(0, REASON_LENGTH_MAX));
	const added = Array.from(texts, ([name, text]) => ({
		name,
		value: utf8Encode(text)
	}));
	if (typeof content !== "object") return {
		key: null,
		value: null,
		headers: added
	};
	const { key, value, headers } = content;
	return {
		key,
		value,
		headers: [...headers.filter(({ name }) => !texts.has(name)), ...added]
	};
}
// packages/cluster/broker/src/share/dead-letter-content.ts
const DELETED = "the record was deleted or compacted before it was copied";
async function withContent(context, partition, letters) {
	const first = present(letters[0], "a letter");
	const missing = (end) => letters.filter(({ offset }) => offset < end).map((letter) => ({
		...letter,
		content: DELETED
	}));
	if (first.offset < partition.log.startOffset) return missing(partition.log.startOffset);
	const { highWatermark } = partition;
	if (first.offset >= highWatermark) {
		if (partition.leader?.reachedEpochStart === true) return missing(Number.POSITIVE_INFINITY);
		throw new RequestError("OFFSET_NOT_AVAILABLE", "the new leader does not know the high watermark yet");
	}
	const read = await readFrom(context.requests, partition, {
		first: first.offset,
		end: highWatermark
	});
	if (typeof read === "string") return [{
		...first,
		content: read
	}];
	if (read.bytes === 0) return missing(highWatermark);
	const filled = [];
	let plainBytes = 0;
	for (const part of read.parts) for (const { header, position } of splitBatches(part)) {
		if (plainBytes >= 1048576) return filled;
		const end = batchEndOffset(header);
		if ((letters[filled.length]?.offset ?? end) >= end) continue;
		const { bytes, contentAt } = await contentOf(context, part.subarray(position), header);
		plainBytes += bytes;
		for (const letter of letters.slice(filled.length).filter(({ offset }) => offset < end)) filled.push({
			...letter,
			content: letter.offset < header.baseOffset ? DELETED : contentAt(letter.offset)
		});
	}
	return filled;
}
async function readFrom(requests, partition, { first, end }) {
	try {
		const limits = {
			maxBytes: BATCH_BYTES_MAX,
			end,
			minOneBatch: true
		};
		return await requests.diskReads.run(async () => partition.log.read(first, limits));
	} catch (error) {
		const { code, message } = readFault(requests, partition, error);
		if (code === "CORRUPT_MESSAGE") return "the only copy of the record is damaged";
		throw new RequestError(code, message);
	}
}
async function contentOf(ports, batch, header) {
	try {
		const plain = await decompressedRecords(ports, batch, header);
		const records = new Map(readRecords(plain, header).map((record) => [record.offset, record]));
		return {
			bytes: plain.length,
			contentAt: (offset) => records.get(offset) ?? DELETED
		};
	} catch (error) {
		if (!(error instanceof MalformedBytesError)) throw error;
		return {
			bytes: 0,
			contentAt: () => `the batch of the record cannot be read: ${error.message}`
		};
	}
}
// packages/cluster/broker/src/share/dead-letters.ts
const WRITE_TIMEOUT_MS$2 = 1e4;
const ANSWER_MS_MAX$1 = 15e3;
const RETRY_MS$2 = {
	msMin: 100,
	msMax: 5e3
};
const REPORT_EVERY_MS = 6e4;
const ABOUT_CONTENT = /* @__PURE__ */ new Set(["MESSAGE_TOO_LARGE", "INVALID_RECORD"]);
var DeadLetters = class {
	#context;
	#groupId;
	#source;
	#backoff;
	#sender;
	#reportedMs = Number.NEGATIVE_INFINITY;
	#failsSinceMs;
	constructor(context, groupId, source) {
		this.#context = context;
		this.#groupId = groupId;
		this.#source = source;
		this.#backoff = new Backoff(context.random, RETRY_MS$2);
	}
	get failsSinceMs() {
		return this.#failsSinceMs;
	}
	async copy(records, config) {
		const { requests, counters, timers } = this.#context;
		const { topic, partition } = this.#source;
		const { deadLetterTopic } = config;
		const fields = {
			groupId: this.#groupId,
			topic,
			partition,
			deadLetterTopic,
			offset: records[0]?.offset
		};
		if (deadLetterTopic === "") {
			requests.logger.warn("records are given up without dead letters, because the group names no topic", {
				...fields,
				records: records.length
			});
			this.#failsSinceMs = void 0;
			counters.deadLettersFailed += records.length;
			return records.map(({ offset }) => offset);
		}
		try {
			const letters = await this.#attempt(records, config);
			this.#backoff.reset();
			this.#failsSinceMs = void 0;
			counters.deadLetters += letters.length;
			const bare = letters.filter(({ content }) => typeof content === "string");
			counters.deadLettersWithoutContent += bare.length;
			if (bare[0] !== void 0) {
				const first = {
					offset: bare[0].offset,
					reason: String(bare[0].content)
				};
				requests.logger.warn("dead letters lack their content", {
					...fields,
					...first,
					records: bare.length
				});
			}
			return letters.map(({ offset }) => offset);
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			this.#failsSinceMs ??= requests.clock.wallMs();
			if (requests.clock.nowMs() - this.#reportedMs >= REPORT_EVERY_MS) {
				this.#reportedMs = requests.clock.nowMs();
				requests.logger.warn("dead letters cannot be written now, and wait", {
					...fields,
					reason: error.message
				});
			}
			await pause(timers, this.#backoff.next());
			return [];
		}
	}
	async #attempt(records, config) {
		const { requests } = this.#context;
		const topic = await this.#topic(config.deadLetterTopic);
		const sender = await this.#senderFor(topic);
		if (sender.unconfirmed !== void 0) return await this.#send(sender, sender.unconfirmed);
		let letters = records.map((record) => ({
			...record,
			content: void 0
		}));
		if (config.copiesDeadLetters) letters = await withContent(this.#context, this.#source, letters);
		const { deliveriesMax } = config;
		const { topic: name, partition } = this.#source;
		const { maxMessageBytes, isCompacted } = topicConfig(requests.image(), topic.name);
		const of = {
			origin: {
				groupId: this.#groupId,
				topic: name,
				partition,
				deliveriesMax
			},
			producer: sender.producer,
			wallMs: requests.clock.wallMs(),
			bytesMax: maxMessageBytes,
			needsKeys: isCompacted
		};
		for (;;) {
			const batch = await letterBatch({
				...this.#context,
				checksum: requests.checksum
			}, letters, of);
			try {
				if (batch.records.length > of.bytesMax) {
					const sizes = `${batch.records.length} bytes, but max.message.bytes is ${of.bytesMax}`;
					throw new RequestError("MESSAGE_TOO_LARGE", `the letter has ${sizes}`);
				}
				return await this.#send(sender, batch);
			} catch (error) {
				const fewer = error instanceof RequestError && ABOUT_CONTENT.has(error.code) ? reduced(batch.letters, error.message) : void 0;
				if (fewer === void 0) throw error;
				letters = fewer;
			}
		}
	}
	async #topic(name) {
		const { requests, controllers } = this.#context;
		const image = requests.image();
		const topic = topicByName(image, name);
		const problem = deadLetterTopicProblem(image, name, topic !== void 0);
		if (problem !== void 0) throw new RequestError("INVALID_TOPIC_EXCEPTION", `topic ${name} cannot take dead letters: ${problem}`);
		if (topic !== void 0) return topic;
		if (!createsDeadLetterTopics(image)) throw new RequestError("INVALID_TOPIC_EXCEPTION", `there is no topic ${name}, which errors.deadletterqueue.topic.name names`);
		const configs = /* @__PURE__ */ new Map([["errors.deadletterqueue.group.enable", "true"]]);
		const topics = [NewTopic.create({
			name,
			partitions: -1,
			replicationFactor: -1,
			configs
		})];
		const request = CreateTopicsRequest.create({ topics });
		const answer = await changeMetadata(controllers, ControllerService.createTopics, request);
		const created = topicByName(requests.image(), name);
		if (created !== void 0) return created;
		const why = answer.topics[0]?.outcome?.message ?? "";
		throw new RequestError("LEADER_NOT_AVAILABLE", `topic ${name} is not created yet. ${why}`);
	}
	async #senderFor({ topicId, partitions }) {
		const partition = this.#source.partition % partitions.length;
		const sender = this.#sender;
		if (sender?.topicId === topicId && (sender.partition === partition || sender.unconfirmed !== void 0)) return sender;
		const producer = {
			producerId: await this.#context.newProducerId(),
			producerEpoch: 0,
			baseSequence: 0
		};
		this.#sender = {
			topicId,
			partition,
			producer,
			unconfirmed: void 0
		};
		return this.#sender;
	}
	async #send(sender, batch) {
		try {
			await this.#write(sender, batch.records);
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			if (error.retriable) sender.unconfirmed = batch;
			else if (sender.unconfirmed !== void 0 || !ABOUT_CONTENT.has(error.code)) this.#sender = void 0;
			throw error;
		}
		const baseSequence = sequenceAfter(sender.producer.baseSequence, batch.letters.length);
		sender.producer = {
			...sender.producer,
			baseSequence
		};
		sender.unconfirmed = void 0;
		return batch.letters;
	}
	#write({ topicId, partition }, records) {
		const { requests, channels, timers } = this.#context;
		const leader = channels.to(requests.image().topics.get(topicId)?.partitions[partition]?.leader ?? -1);
		if (leader === void 0) throw new RequestError("LEADER_NOT_AVAILABLE", "the dead-letter topic has no leader now");
		return new Promise((resolve, reject) => {
			const end = (error) => {
				timer.cancel();
				if (error === void 0) resolve();
				else reject(error);
				stream.close();
			};
			const timer = timers.after(ANSWER_MS_MAX$1, () => {
				end(new RequestError("REQUEST_TIMED_OUT", "the leader of the dead-letter topic does not answer"));
			});
			const stream = leader.open(ApiService.produce, {
				onMessage: ({ results: [result] }) => {
					if (result?.errorCode === 0) end();
					else end(new RequestError(errorCodeFromNumber(result?.errorCode ?? -1), result?.message ?? ""));
				},
				onReady: () => void 0,
				onClose: ({ message }) => end(new RequestError("NETWORK_EXCEPTION", message))
			});
			const item = {
				topicId,
				partition,
				records,
				correlation: 1,
				leaderEpoch: -1,
				acks: -1
			};
			stream.send({ items: [ProduceItem.create({
				...item,
				timeoutMs: WRITE_TIMEOUT_MS$2
			})] });
		});
	}
};
// packages/cluster/broker/src/share/record-runs.ts
const BLOCK_RUNS_MAX = 128;
var RecordRuns = class {
	#join;
	#blocks = [];
	#count = 0;
	#startOffset;
	#endOffset;
	constructor(startOffset, join) {
		this.#join = join;
		this.#startOffset = startOffset;
		this.#endOffset = startOffset;
	}
	get startOffset() {
		return this.#startOffset;
	}
	get endOffset() {
		return this.#endOffset;
	}
	get count() {
		return this.#count;
	}
	get head() {
		return this.#blocks[0]?.runs[0];
	}
	*within(first = this.#startOffset, end = this.#endOffset) {
		for (let block = indexOf(this.#blocks, first); block < this.#blocks.length; block++) {
			const runs = this.#blocks[block]?.runs ?? [];
			for (let at = indexOf(runs, first); at < runs.length; at++) {
				const run = runs[at];
				if (run === void 0 || run.first >= end) return;
				yield run;
			}
		}
	}
	*atMost(measure, bound) {
		for (const block of this.#blocks) if (leastOf(block, measure) <= bound) yield* block.runs.filter(({ state }) => measure(state) <= bound);
	}
	append(end, state) {
		const first = this.#endOffset;
		if (end <= first) return;
		this.#replace(first, end, [{
			first,
			end,
			state
		}]);
		this.#endOffset = end;
	}
	update(first, end, change) {
		if (first >= end) return;
		assert(first >= this.#startOffset && end <= this.#endOffset, "only known records change", {
			first,
			end
		});
		const changed = Array.from(this.within(first, end), (run) => {
			return {
				first: Math.max(run.first, first),
				end: Math.min(run.end, end),
				state: change(run.state)
			};
		});
		this.#replace(first, end, changed);
	}
	startAt(offset) {
		if (offset <= this.#startOffset) return;
		this.#replace(this.#startOffset, offset, []);
		this.#startOffset = offset;
		this.#endOffset = Math.max(this.#endOffset, offset);
	}
	#replace(first, end, runs) {
		const from = indexOf(this.#blocks, first - 1);
		const last = indexOf(this.#blocks, end);
		const isSmall = (this.#blocks[last]?.runs.length ?? 0) < BLOCK_RUNS_MAX / 2;
		const blocks = this.#blocks.slice(from, last + (isSmall ? 2 : 1));
		const before = blocks.reduce((all, block) => all.concat(block.runs), []);
		const [leftAt, rightAt] = [indexOf(before, first - 1), indexOf(before, end)];
		const [left, right] = [before[leftAt], before[rightAt]];
		const middle = this.#joined([
			...left !== void 0 && left.first < first ? [{
				...left,
				end: first
			}] : [],
			...runs,
			...right === void 0 ? [] : [{
				...right,
				first: end
			}]
		]);
		const after = before.slice(0, leftAt).concat(middle, before.slice(rightAt + 1));
		this.#blocks.splice(from, blocks.length, ...inBlocks(after));
		this.#count += after.length - before.length;
	}
	#joined(runs) {
		const joined = [];
		for (const run of runs) {
			const before = joined.at(-1);
			const state = before && this.#join(before.state, run.state);
			if (before === void 0 || state === void 0) joined.push(run);
			else joined[joined.length - 1] = {
				first: before.first,
				end: run.end,
				state
			};
		}
		return joined;
	}
};
function indexOf(items, offset) {
	let [low, high] = [0, items.length];
	while (low < high) {
		const middle = low + high >>> 1;
		if ((items[middle]?.end ?? 0) <= offset) low = middle + 1;
		else high = middle;
	}
	return low;
}
function inBlocks(all) {
	const size = Math.ceil(all.length / Math.ceil(all.length / BLOCK_RUNS_MAX));
	const blocks = [];
	for (let at = 0; at < all.length; at += size) {
		const runs = all.slice(at, at + size);
		blocks.push({
			runs,
			end: present(runs.at(-1), "a run of a block").end,
			least: /* @__PURE__ */ new Map()
		});
	}
	return blocks;
}
function leastOf({ runs, least }, measure) {
	const known = least.get(measure);
	if (known !== void 0) return known;
	const value = runs.reduce((min, { state }) => Math.min(min, measure(state)), Number.POSITIVE_INFINITY);
	least.set(measure, value);
	return value;
}
// packages/cluster/broker/src/share/share-partition.ts
const RUNS_MAX = 2e4;
const DELIVERY_COUNT_MAX = 32767;
const UNREAD = {
	kind: "unread",
	deliveryCount: 0,
	dueMs: 0,
	memberId: "",
	lockEndMs: 0,
	change: 0
};
var SharePartition = class {
	rules;
	#runs;
	#logStart = 0;
	#change = 0;
	#storedChange = 0;
	#storedStart;
	#locks = 0;
	constructor(rules, stored) {
		this.rules = rules;
		this.#storedStart = stored.startOffset;
		this.#runs = new RecordRuns(stored.startOffset, joined);
		for (const { first, end, state: kind, deliveryCount, dueMs } of stored.batches) {
			if (end <= this.#runs.endOffset) continue;
			this.#runs.append(first, UNREAD);
			this.#runs.append(end, {
				...UNREAD,
				kind,
				deliveryCount,
				dueMs
			});
		}
		this.#advance();
	}
	get startOffset() {
		return this.#runs.startOffset;
	}
	get endOffset() {
		return this.#runs.endOffset;
	}
	get locks() {
		return this.#locks;
	}
	get runs() {
		return this.#runs.count;
	}
	get deadCount() {
		let count = 0;
		for (const { first, end } of this.#runs.atMost(zeroIfArchiving, 0)) count += end - first;
		return count;
	}
	next({ wallMs }) {
		if (this.#locks >= this.rules.locksMax) return void 0;
		const [ready] = this.#runs.atMost(readyMs, wallMs);
		if (ready !== void 0) return ready.first;
		return this.#runs.count < RUNS_MAX ? this.#runs.endOffset : void 0;
	}
	hasRead(first, end) {
		for (const { state } of this.#runs.within(first, end)) if (state.kind === "unread") return false;
		return end <= this.endOffset;
	}
	read(first, records) {
		let from = Math.max(first, this.startOffset);
		for (const { end, due } of records) {
			if (end <= from) continue;
			const isAbsent = due === "absent";
			const dueMs = isAbsent ? 0 : due;
			const state = {
				...UNREAD,
				kind: isAbsent ? "archived" : "available",
				dueMs
			};
			const known = Math.min(end, this.endOffset);
			this.#runs.update(from, known, (before) => before.kind === "unread" ? state : before);
			if (end > this.endOffset) {
				this.#runs.append(from, UNREAD);
				this.#runs.append(end, state);
			}
			from = end;
		}
		this.#advance();
	}
	acquire(memberId, of, now) {
		const end = this.#endOfAcquisition(of, now);
		const acquired = [];
		for (const run of this.#runs.within(of.first, end)) {
			if (!isDue(run.state, now.wallMs)) continue;
			const [first, until] = [Math.max(run.first, of.first), Math.min(run.end, end)];
			acquired.push({
				first,
				end: until,
				deliveryCount: Math.min(run.state.deliveryCount + 1, DELIVERY_COUNT_MAX)
			});
		}
		const lockEndMs = now.ms + this.rules.lockMs;
		for (const { first, end: until, deliveryCount } of acquired) {
			this.#runs.update(first, until, ({ change }) => {
				return {
					kind: "acquired",
					deliveryCount,
					dueMs: 0,
					memberId,
					lockEndMs,
					change
				};
			});
			this.#locks += until - first;
		}
		return acquired;
	}
	acknowledge(memberId, acknowledgements, now) {
		let from = 0;
		for (const { first, end } of acknowledgements) {
			if (first < from || end <= first) return { error: "INVALID_REQUEST" };
			from = end;
			if (!this.#isAcquiredBy(memberId, first, end)) return { error: "INVALID_RECORD_STATE" };
		}
		const change = acknowledgements.some(({ type }) => type !== "renew") ? ++this.#change : 0;
		for (const { first, end, type, dueMs = 0 } of acknowledgements) {
			const owned = [...this.#runs.within(first, end)].filter(({ state }) => state.memberId === memberId && state.kind === "acquired");
			for (const run of owned) {
				const [begin, until] = [Math.max(first, run.first), Math.min(end, run.end)];
				if (type === "renew") {
					const lockEndMs = now.ms + this.rules.lockMs;
					this.#runs.update(begin, until, (state) => ({
						...state,
						lockEndMs
					}));
					continue;
				}
				this.#locks -= until - begin;
				this.#runs.update(begin, until, (state) => this.#after(state, type, {
					dueMs,
					change
				}));
				this.#archiveDeleted(begin, until);
			}
		}
		this.#advance();
		return {
			error: void 0,
			change
		};
	}
	releaseAll(memberId) {
		const acquired = [...this.#runs.atMost(unlockedMs, Number.MAX_VALUE)];
		this.#release(acquired.filter(({ state }) => state.memberId === memberId));
	}
	prolong(ms) {
		this.#runs.update(this.startOffset, this.endOffset, (state) => state.kind === "acquired" ? {
			...state,
			lockEndMs: state.lockEndMs + ms
		} : state);
	}
	tick(now) {
		const expired = [...this.#runs.atMost(unlockedMs, now.ms)];
		this.#release(expired);
		const [ready] = this.#runs.atMost(readyMs, now.wallMs);
		return expired.length > 0 || ready !== void 0;
	}
	logStartsAt(offset) {
		if (offset <= this.#logStart) return;
		const first = Math.max(this.#logStart, this.startOffset);
		this.#logStart = offset;
		this.#runs.append(offset, UNREAD);
		this.#archiveDeleted(first, offset);
		this.#advance();
	}
	deadLetters(recordsMax) {
		const dead = [];
		for (const { first, end, state } of this.#runs.atMost(zeroIfArchiving, 0)) for (let offset = first; offset < end; offset++) if (dead.push({
			offset,
			deliveryCount: state.deliveryCount
		}) === recordsMax) return dead;
		return dead;
	}
	archived(offsets) {
		if (offsets.length === 0) return;
		const change = ++this.#change;
		for (const offset of offsets) this.#runs.update(offset, offset + 1, (state) => {
			assert(state.kind === "archiving", "a record waits until its dead letter is written", { offset });
			return {
				...state,
				kind: "archived",
				change
			};
		});
		this.#advance();
	}
	touch() {
		return ++this.#change;
	}
	isStored(change) {
		return change <= this.#storedChange;
	}
	changes() {
		if (!(this.#change > this.#storedChange || this.startOffset !== this.#storedStart)) return void 0;
		const changed = this.#runs.atMost(negatedChange, -(this.#storedChange + 1));
		const batches = Array.from(changed, ({ first, end, state }) => ({
			first,
			end,
			...storedState(state)
		}));
		return {
			change: this.#change,
			startOffset: this.startOffset,
			batches
		};
	}
	stored({ change, startOffset }) {
		assert(change >= this.#storedChange, "changes are stored in order", { change });
		this.#storedChange = change;
		this.#storedStart = startOffset;
	}
	#endOfAcquisition({ first, end, recordsMax, batchEnds }, { wallMs }) {
		let left = Math.min(recordsMax, this.rules.locksMax - this.#locks);
		if (left <= 0) return first;
		for (const run of this.#runs.within(first, end)) {
			if (!isDue(run.state, wallMs)) continue;
			const from = Math.max(run.first, first);
			const count = Math.min(run.end, end) - from;
			if (count < left) {
				left -= count;
				continue;
			}
			const enough = from + left;
			return Math.min(end, batchEnds?.find((batchEnd) => batchEnd >= enough) ?? enough);
		}
		return end;
	}
	#isAcquiredBy(memberId, first, end) {
		if (end <= this.#logStart) return true;
		const from = Math.max(first, this.#logStart);
		if (from < this.startOffset || end > this.endOffset) return false;
		for (const { state } of this.#runs.within(from, end)) if (state.kind !== "acquired" || state.memberId !== memberId) return false;
		return true;
	}
	#after({ deliveryCount }, type, { dueMs, change }) {
		const state = {
			...UNREAD,
			deliveryCount,
			change
		};
		if (type === "reject" || type === "release" && deliveryCount >= this.rules.deliveriesMax) return {
			...state,
			kind: this.rules.hasDeadLetters ? "archiving" : "archived"
		};
		if (type === "release") return {
			...state,
			kind: "available",
			dueMs
		};
		return {
			...state,
			kind: type === "accept" ? "acknowledged" : "archived"
		};
	}
	#release(released) {
		if (released.length === 0) return;
		const change = ++this.#change;
		for (const { first, end } of released) {
			this.#locks -= end - first;
			this.#runs.update(first, end, (state) => this.#after(state, "release", {
				dueMs: 0,
				change
			}));
			this.#archiveDeleted(first, end);
		}
		this.#advance();
	}
	#archiveDeleted(first, end) {
		this.#runs.update(first, Math.min(end, this.#logStart), (state) => {
			return state.kind === "available" || state.kind === "unread" ? {
				...state,
				kind: "archived",
				dueMs: 0
			} : state;
		});
	}
	#advance() {
		for (let { head } = this.#runs; head !== void 0 && isDone(head.state); head = this.#runs.head) this.#runs.startAt(head.end);
	}
};
function joined(left, right) {
	if (!(left.kind === right.kind && left.deliveryCount === right.deliveryCount && left.dueMs === right.dueMs && left.memberId === right.memberId && left.lockEndMs === right.lockEndMs) && !(isDone(left) && isDone(right))) return void 0;
	return left.change >= right.change ? left : right;
}
function readyMs({ kind, dueMs }) {
	return kind === "available" || kind === "unread" ? dueMs : Number.POSITIVE_INFINITY;
}
function unlockedMs({ kind, lockEndMs }) {
	return kind === "acquired" ? lockEndMs : Number.POSITIVE_INFINITY;
}
function zeroIfArchiving({ kind }) {
	return kind === "archiving" ? 0 : 1;
}
function negatedChange({ change }) {
	return -change;
}
function isDone({ kind }) {
	return kind === "acknowledged" || kind === "archived";
}
function isDue({ kind, dueMs }, wallMs) {
	return kind === "available" && dueMs <= wallMs;
}
function storedState({ kind, deliveryCount, dueMs }) {
	if (kind === "acquired") return {
		state: "available",
		deliveryCount: deliveryCount - 1,
		dueMs: 0
	};
	assert(kind !== "unread", "unread records have no changes");
	return {
		state: kind,
		deliveryCount,
		dueMs
	};
}
// packages/cluster/broker/src/share/delivery-times.ts
const DELIVER_AT = "deliver-at";
const DELIVER_AFTER = "deliver-after";
const UNIT_MS = {
	ms: 1,
	s: 1e3,
	m: 6e4,
	h: 36e5,
	d: 864e5
};
const DURATION = /^(?:\d{1,12}(?:ms|[smhd]))+$/;
const DURATION_PARTS = /(\d+)(ms|[smhd])/g;
const UNIX_MS = /^\d{1,15}$/;
const RECORDS_PER_STEP = 1e4;
function* deliveryTimes(records, header) {
	const reader = new ByteReader(records);
	const runs = [];
	const add = (lastDelta, due) => {
		const end = header.baseOffset + lastDelta + 1;
		if (runs.at(-1)?.due === due) runs[runs.length - 1] = {
			end,
			due
		};
		else runs.push({
			end,
			due
		});
	};
	let nextDelta = 0;
	for (let index = 0; index < header.recordCount; index++) {
		const end = reader.varint() + reader.position;
		reader.skip(1);
		const timestampDelta = reader.varlong();
		const offsetDelta = reader.varint();
		if (offsetDelta < nextDelta || offsetDelta > header.lastOffsetDelta) throw new MalformedBytesError(`offset delta ${offsetDelta} follows ${nextDelta - 1} in a batch`);
		if (offsetDelta > nextDelta) add(offsetDelta - 1, "absent");
		skipNullable(reader);
		skipNullable(reader);
		add(offsetDelta, dueOf(reader, isAppendTime(header) ? header.maxTimestamp : header.baseTimestamp + timestampDelta));
		if (reader.position !== end) throw new MalformedBytesError("the fields of a record do not end with it");
		nextDelta = offsetDelta + 1;
		if (index % RECORDS_PER_STEP === 9999) yield;
	}
	if (nextDelta <= header.lastOffsetDelta) add(header.lastOffsetDelta, "absent");
	return runs;
}
function parseDeliverAt(text) {
	if (UNIX_MS.test(text)) return Number(text);
	const time = parseIsoTime(text);
	return time?.hasZone === true ? Math.max(0, time.unixMs) : void 0;
}
function parseDuration(text) {
	if (!DURATION.test(text)) return void 0;
	let ms = 0;
	for (const [, count, unit = ""] of text.matchAll(DURATION_PARTS)) ms += Number(count) * (UNIT_MS[unit] ?? 0);
	return Number.isSafeInteger(ms) ? ms : void 0;
}
function dueOf(reader, timestampMs) {
	let dueMs = 0;
	for (let count = reader.varint(); count > 0; count--) {
		const nameBytes = reader.varint();
		if (!(nameBytes === 10 || nameBytes === 13)) {
			reader.skip(nameBytes);
			skipNullable(reader);
			continue;
		}
		const name = textOf(reader.bytes(nameBytes));
		const valueBytes = reader.varint();
		const value = valueBytes < 0 ? "" : textOf(reader.bytes(valueBytes));
		if (name === DELIVER_AT) dueMs = parseDeliverAt(value) ?? dueMs;
		else if (name === DELIVER_AFTER) {
			const delayMs = parseDuration(value);
			if (delayMs !== void 0) dueMs = Math.max(0, timestampMs) + delayMs;
		}
	}
	return Number.isSafeInteger(dueMs) ? dueMs : 0;
}
function skipNullable(reader) {
	const length = reader.varint();
	if (length > 0) reader.skip(length);
}
function textOf(bytes) {
	try {
		return utf8Decode(bytes);
	} catch {
		return "";
	}
}
// packages/cluster/broker/src/share/share-readings.ts
const AT_ONCE_BYTES_MAX = 262144;
function readBatch(ports, bytes, { header, position }) {
	const end = batchEndOffset(header);
	if (isControl(header) || header.recordCount === 0) return [{
		end,
		due: "absent"
	}];
	const batch = bytes.subarray(position, position + header.sizeBytes);
	if (compressionCodec(header) !== 0 || header.sizeBytes > AT_ONCE_BYTES_MAX) return decompressedRecords(ports, batch, header).then((records) => inSteps(deliveryTimes(records, header), ports.timers)).catch((error) => unreadable(error, end));
	try {
		const steps = deliveryTimes(batch.subarray(61), header);
		for (let step = steps.next();; step = steps.next()) if (step.done === true) return step.value;
	} catch (error) {
		return unreadable(error, end);
	}
}
function isAborted(header, transactions) {
	if (!isTransactional(header)) return false;
	const { producerId, baseOffset } = header;
	return transactions.some((each) => {
		return each.producerId === producerId && each.firstOffset <= baseOffset && baseOffset < each.markerOffset;
	});
}
function unreadable(error, end) {
	if (!(error instanceof MalformedBytesError)) throw error;
	return [{
		end,
		due: 0
	}];
}
// packages/cluster/broker/src/share/led-share-partition.ts
const READ_BYTES_MAX = 1048576;
const READ_AHEAD = 2;
const ANSWER_MS_MAX = 15e3;
const LEASE_MS = 250;
const PREDECESSOR_LEASE_MS = LEASE_MS * 1.1;
const HEAD_START_MS_MAX = 500;
const DEAD_LETTERS_MAX = 500;
const RETRY_MS$1 = {
	msMin: 50,
	msMax: 2e3
};
var LedSharePartition = class {
	queued = false;
	key;
	partition;
	members = /* @__PURE__ */ new Set();
	#context;
	#leader;
	#ended;
	#queue = /* @__PURE__ */ new Map();
	#answers = [];
	#state;
	#stateEpoch = 0;
	#sequence = 0;
	#recordBytes = READ_BYTES_MAX;
	#leaseEndMs = Number.NEGATIVE_INFINITY;
	#predecessorEndMs = Number.NEGATIVE_INFINITY;
	#isRenewing = false;
	#isReading = false;
	#isWriting = false;
	#isBurying = false;
	#deadLetters;
	#config;
	#hasEnded = false;
	constructor(context, key, partition, leader, ended) {
		this.#context = context;
		this.key = key;
		this.partition = partition;
		this.#leader = leader;
		this.#ended = ended;
		partition.addConsumer(this);
		this.#open().catch(context.requests.stopProcess);
	}
	get hasEnded() {
		return this.#hasEnded;
	}
	get #isPreparing() {
		return this.#isReading || this.#isRenewing;
	}
	get state() {
		return this.#state;
	}
	get deadLettersFailSinceMs() {
		return this.#deadLetters?.failsSinceMs;
	}
	get config() {
		const image = this.#context.requests.image();
		if (this.#config?.of !== image.configs) this.#config = {
			of: image.configs,
			value: shareGroupConfig(image, this.key.groupId)
		};
		return this.#config.value;
	}
	get #rules() {
		const { config } = this;
		return {
			...config,
			hasDeadLetters: config.deadLetterTopic !== ""
		};
	}
	get isIdle() {
		if (this.#queue.size > 0 || this.#answers.length > 0 || this.#isWriting || this.#isReading || this.#isBurying) return false;
		return this.#state !== void 0 && this.#state.locks === 0 && this.#state.changes() === void 0;
	}
	request(request) {
		if (!this.#queue.has(request)) this.#queue.set(request, this.#now().ms);
		this.#serve();
	}
	prepares(request) {
		return this.#isPreparing && this.#queue.has(request);
	}
	cancel(request) {
		this.#queue.delete(request);
	}
	acknowledge(memberId, acknowledgements) {
		if (this.#hasEnded) return Promise.resolve("NOT_LEADER_OR_FOLLOWER");
		if (this.#state === void 0) return Promise.resolve("INVALID_RECORD_STATE");
		if (this.refusesRenewal(acknowledgements)) return Promise.resolve("INVALID_RECORD_STATE");
		const now = this.#now();
		const result = this.#state.acknowledge(memberId, acknowledgements, now);
		if (result.error !== void 0) return Promise.resolve(result.error);
		this.#context.requests.turn.send(this);
		if (result.change === 0) return Promise.resolve(void 0);
		const count = acknowledgements.reduce((sum, { first, end }) => sum + end - first, 0);
		if (this.#context.requests.bugs.has("share-acknowledged-before-stored")) return Promise.resolve(void 0);
		return this.#confirmed(result.change, count);
	}
	refusesRenewal(acknowledgements) {
		return !this.config.allowsRenewals && acknowledgements.some(({ type }) => type === "renew");
	}
	releaseAll(memberId) {
		this.#state?.releaseAll(memberId);
		this.#context.requests.turn.send(this);
	}
	tick(stalledMs) {
		const now = this.#now();
		while (this.#answers[0] !== void 0 && this.#answers[0].deadlineMs <= now.ms) this.#answers.shift()?.done("REQUEST_TIMED_OUT");
		if (this.#state === void 0) return;
		this.#answer();
		for (const [request, sinceMs] of this.#queue) {
			if (!this.#isPreparing || now.ms - sinceMs >= HEAD_START_MS_MAX) request.passedOver();
			if (!this.#isPreparing) this.#queue.set(request, now.ms);
		}
		this.#state.rules = this.#rules;
		if (stalledMs > 0 && this.#state.locks > 0) this.#state.prolong(stalledMs);
		if (this.#state.tick(now)) this.#context.requests.turn.send(this);
	}
	moved() {
		this.#state?.logStartsAt(this.partition.log.startOffset);
		if (this.#queue.size > 0) this.#context.requests.turn.send(this);
	}
	leadershipEnded() {
		this.end({
			code: "NOT_LEADER_OR_FOLLOWER",
			message: "the leader has changed; refresh the metadata"
		});
	}
	end(reason) {
		if (this.#hasEnded) return;
		this.#hasEnded = true;
		this.partition.removeConsumer(this);
		for (const { done } of this.#answers.splice(0)) done(reason.code);
		const queue = [...this.#queue.keys()];
		this.#queue.clear();
		this.#ended(this);
		for (const request of queue) request.failed(reason);
	}
	runTurn() {
		this.#serve();
		if (this.#hasEnded) return;
		if (!this.#isWriting) this.#write().catch(this.#context.requests.stopProcess);
		if (!this.#isBurying) this.#bury().catch(this.#context.requests.stopProcess);
	}
	#now() {
		const { clock } = this.#context.requests;
		return {
			ms: clock.nowMs(),
			wallMs: clock.wallMs()
		};
	}
	#serve() {
		const state = this.#state;
		if (state === void 0 || this.#isReading || this.#hasEnded) return;
		for (const [request, sinceMs] of this.#queue) {
			const wanted = request.wants();
			if (wanted === void 0) {
				request.passedOver();
				this.#queue.delete(request);
				continue;
			}
			if (!this.partition.servesAsLeader()) {
				this.partition.holdConsumers();
				return;
			}
			state.logStartsAt(this.partition.log.startOffset);
			const from = state.next(this.#now());
			const end = this.config.isCommittedOnly ? this.partition.lastStableOffset : this.partition.highWatermark;
			if (from === void 0 || from >= end) return;
			if (sinceMs >= this.#leaseEndMs) {
				this.#renewLease(state);
				return;
			}
			const read = this.#read(from, end, Math.min(wanted.bytesMax, READ_AHEAD * wanted.recordsMax * this.#recordBytes));
			if (read instanceof Promise) {
				this.#isReading = true;
				read.then((ready) => this.#readEnded(ready)).catch((error) => this.#readFailed(error));
				return;
			}
			this.#hand(read);
			if (this.#queue.size > 0) this.#context.requests.turn.send(this);
			return;
		}
	}
	#renewLease(state) {
		if (this.#isRenewing) return;
		this.#isRenewing = true;
		state.touch();
		this.#context.requests.turn.send(this);
	}
	#leaseRenewed(sentMs) {
		this.#leaseEndMs = sentMs + LEASE_MS;
		if (!this.#isRenewing) return;
		this.#isRenewing = false;
		this.#serve();
		this.#passOver();
	}
	#passOver() {
		if (!this.#isPreparing) for (const request of this.#queue.keys()) request.passedOver();
	}
	#readEnded(ready) {
		this.#isReading = false;
		if (this.#hasEnded) ready.read.release();
		else this.#hand(ready);
		this.#passOver();
		this.#context.requests.turn.send(this);
	}
	#readFailed(error) {
		this.#isReading = false;
		const { kind: _kind, ...reason } = readFault(this.#context.requests, this.partition, error);
		const queue = [...this.#queue.keys()];
		this.#queue.clear();
		for (const request of queue) request.failed(reason);
	}
	#read(from, end, bytesMax) {
		const { log } = this.partition;
		const withAborted = this.config.isCommittedOnly;
		const limits = {
			maxBytes: Math.min(bytesMax, READ_BYTES_MAX),
			end,
			minOneBatch: true,
			withAborted
		};
		if (from >= log.memoryStart) {
			const read = log.read(from, limits);
			return read instanceof Promise ? read.then((result) => this.#examine(from, result)) : this.#examine(from, read);
		}
		const { diskReads } = this.#context.requests;
		return diskReads.run(async () => log.read(from, limits)).then((result) => this.#examine(from, result));
	}
	#examine(from, read) {
		const batches = read.parts.flatMap((part) => splitBatches(part).map((batch) => ({
			...batch,
			part
		})));
		const records = batches.reduce((sum, { header }) => sum + header.recordCount, 0);
		if (records > 0) this.#recordBytes = Math.ceil(read.bytes / records);
		const later = [];
		const times = batches.map((batch, index) => {
			if (this.#state?.hasRead(batch.header.baseOffset, batchEndOffset(batch.header))) return [];
			if (isAborted(batch.header, read.aborted ?? [])) return [{
				end: batchEndOffset(batch.header),
				due: "absent"
			}];
			const known = readBatch(this.#context, batch.part, batch);
			if (!(known instanceof Promise)) return known;
			later.push(known.then((ready) => {
				times[index] = ready;
			}));
			return [];
		});
		const noted = () => {
			let next = from;
			for (const [index, { header }] of batches.entries()) {
				this.#state?.read(next, [{
					end: header.baseOffset,
					due: "absent"
				}]);
				this.#state?.read(header.baseOffset, times[index] ?? []);
				next = batchEndOffset(header);
			}
			return {
				from,
				read,
				batches
			};
		};
		return later.length === 0 ? noted() : Promise.all(later).then(noted);
	}
	#hand({ from, read, batches }) {
		for (const [request, sinceMs] of this.#queue) {
			if (sinceMs >= this.#leaseEndMs) break;
			const wanted = request.wants();
			this.#queue.delete(request);
			if (wanted === void 0) {
				request.passedOver();
				continue;
			}
			const batchEnds = batches.map(({ header }) => batchEndOffset(header));
			const { recordsMax, isWholeBatches } = wanted;
			const of = {
				first: from,
				end: read.nextOffset,
				recordsMax,
				...isWholeBatches && { batchEnds }
			};
			const acquired = this.#state?.acquire(request.memberId, of, this.#now()) ?? [];
			if (acquired.length === 0) {
				const others = [...this.#queue];
				this.#queue.clear();
				this.#queue.set(request, sinceMs);
				for (const other of others) this.#queue.set(...other);
				break;
			}
			const parts = batches.flatMap(({ part, header, position }) => {
				return acquired.some(({ first, end }) => first < batchEndOffset(header) && end > header.baseOffset) ? [part.subarray(position, position + header.sizeBytes)] : [];
			});
			const bytes = parts.reduce((sum, part) => sum + part.length, 0);
			this.#context.counters.deliveries += acquired.reduce((sum, { first, end }) => sum + end - first, 0);
			request.deliver({
				acquired,
				parts,
				bytes,
				release: read.release
			});
			return;
		}
		read.release();
	}
	async #open() {
		const backoff = new Backoff(this.#context.random, RETRY_MS$1);
		const { states } = this.#context;
		const { leaderEpoch } = this.#leader;
		while (!this.#hasEnded) {
			try {
				const sentMs = this.#now().ms;
				const opened = await states.open(this.key, leaderEpoch);
				this.#stateEpoch = opened.stateEpoch;
				this.#sequence = opened.sequence;
				this.#leaseRenewed(sentMs);
				let { startOffset } = opened;
				if (leaderEpoch > 0 && startOffset >= 0) this.#predecessorEndMs = this.#now().ms + PREDECESSOR_LEASE_MS;
				if (startOffset < 0) {
					if (!this.#leader.reachedEpochStart) throw new RequestError("COORDINATOR_NOT_AVAILABLE", "not settled");
					startOffset = await this.#firstOffset();
					await states.write(this.key, this.#nextWriter(), {
						startOffset,
						batches: []
					});
				}
				if (this.#hasEnded) return;
				this.#state = new SharePartition(this.#rules, {
					...opened,
					startOffset
				});
				this.#state.logStartsAt(this.partition.log.startOffset);
				this.#context.requests.turn.send(this);
				return;
			} catch (error) {
				this.#failed(error);
			}
			await pause(this.#context.timers, backoff.next());
		}
	}
	async #firstOffset() {
		const { offsetReset } = this.config;
		const { log, highWatermark } = this.partition;
		if (offsetReset === "earliest") return log.startOffset;
		if (offsetReset === "latest") return highWatermark;
		const sinceMs = Math.max(0, this.#now().wallMs - offsetReset.agoMs);
		const found = await recordByTime(this.#context.requests, this.partition, sinceMs);
		return Math.min(found?.offset ?? highWatermark, highWatermark);
	}
	async #write() {
		const backoff = new Backoff(this.#context.random, RETRY_MS$1);
		this.#isWriting = true;
		for (let changes = this.#state?.changes(); changes !== void 0; changes = this.#state?.changes()) {
			if (this.#hasEnded) break;
			try {
				const sentMs = this.#now().ms;
				await this.#context.states.write(this.key, this.#nextWriter(), changes);
				this.#state?.stored(changes);
				backoff.reset();
				this.#answer();
				this.#leaseRenewed(sentMs);
			} catch (error) {
				this.#failed(error);
				await pause(this.#context.timers, backoff.next());
			}
		}
		this.#isWriting = false;
	}
	async #bury() {
		const state = this.#state;
		if (state === void 0) return;
		this.#isBurying = true;
		while (!this.#hasEnded) {
			const dead = state.deadLetters(DEAD_LETTERS_MAX);
			if (dead.length === 0) break;
			const confirmed = this.#confirmed(state.touch(), 0);
			this.#context.requests.turn.send(this);
			if (await confirmed !== void 0 || this.#hasEnded) {
				await pause(this.#context.timers, RETRY_MS$1.msMax);
				continue;
			}
			this.#deadLetters ??= new DeadLetters(this.#context, this.key.groupId, this.partition);
			state.archived(await this.#deadLetters.copy(dead, this.config));
			this.#context.requests.turn.send(this);
		}
		this.#isBurying = false;
	}
	#nextWriter() {
		return {
			stateEpoch: this.#stateEpoch,
			leaderEpoch: this.#leader.leaderEpoch,
			sequence: ++this.#sequence
		};
	}
	#confirmed(change, count) {
		return new Promise((done) => {
			this.#answers.push({
				change,
				count,
				deadlineMs: this.#now().ms + ANSWER_MS_MAX,
				done
			});
		});
	}
	#answer() {
		if (this.#now().ms < this.#predecessorEndMs) return;
		while (this.#answers[0] !== void 0 && this.#state?.isStored(this.#answers[0].change)) {
			const answer = this.#answers.shift();
			if (answer === void 0) return;
			this.#context.counters.acknowledgements += answer.count;
			answer.done(this.partition.servesAsLeader() ? void 0 : "NOT_LEADER_OR_FOLLOWER");
		}
	}
	#failed(error) {
		if (!(error instanceof RequestError)) throw error;
		const { code, message } = error;
		const { groupId, topicId, partition } = this.key;
		this.#context.requests.logger.debug("state of a share group is not available", {
			groupId,
			topicId,
			partition,
			code
		});
		if (code === "FENCED_STATE_EPOCH" || code === "FENCED_LEADER_EPOCH") this.end({
			code: "NOT_LEADER_OR_FOLLOWER",
			message: `the state of the share group was replaced (${message}); try again`
		});
	}
};
// packages/cluster/broker/src/share/share-counters.ts
var ShareCounters = class {
	deliveries = 0;
	acknowledgements = 0;
	deadLetters = 0;
	deadLettersWithoutContent = 0;
	deadLettersFailed = 0;
};
// packages/cluster/broker/src/share/share-metrics.ts
function* shareSamples(led, sessions, counters) {
	let [partitions, locks, runs, waiting] = [
		0,
		0,
		0,
		0
	];
	for (const { state } of led) {
		partitions++;
		locks += state?.locks ?? 0;
		runs += state?.runs ?? 0;
		waiting += state?.deadCount ?? 0;
	}
	const metrics = "moldau_broker_share";
	yield gauge(`${metrics}_partitions`, "Partitions that share groups read at this broker, once for each group", partitions);
	yield gauge(`${metrics}_sessions`, "Members of share groups that fetch with the Kafka API", sessions);
	yield gauge(`${metrics}_acquired_records`, "Records that members have acquired", locks);
	yield gauge(`${metrics}_runs`, "Runs of records with the same state, which the memory grows with", runs);
	yield counter(`${metrics}_deliveries_total`, "Records delivered to members of share groups", counters.deliveries);
	yield counter(`${metrics}_acknowledgements_total`, "Records whose acknowledgement was stored, of any type", counters.acknowledgements);
	yield counter(`${metrics}_dead_letters_total`, "Records copied to dead-letter topics", counters.deadLetters);
	yield gauge(`${metrics}_dead_letters_waiting`, "Records that are given up and wait for their dead letter", waiting);
	yield counter(`${metrics}_dead_letters_without_content_total`, "Dead letters that lack the key, value and headers that the group wants", counters.deadLettersWithoutContent);
	yield counter(`${metrics}_dead_letters_failed_total`, "Records that waited for their dead letter when the group stopped naming a topic", counters.deadLettersFailed);
}
// packages/cluster/broker/src/share/share-records.ts
const KEYS$1 = ["snapshot", "update"];
const VALUE_VERSION = 0;
const TAG = 0;
const INT64_BYTES = 8;
const UUID_BYTES = 16;
const STATES = /* @__PURE__ */ new Map([
	["available", 0],
	["acknowledged", 2],
	["archiving", 3],
	["archived", 4]
]);
const STATES_BY_NUMBER = new Map([...STATES].map(([state, number]) => [number, state]));
function coordinatorKey({ groupId, topicId, partition }) {
	return `${groupId}:${topicId}:${partition}`;
}
const SHARE_RECORDS = {
	encode: encodeShareRecord,
	decode: decodeShareRecord,
	tooLarge: "INVALID_REQUEST"
};
function encodeShareRecord({ kind, key, value }) {
	const writer = string(new ByteWriter(64).int16(KEYS$1.indexOf(kind)), key.groupId);
	writer.bytes(uuidToBytes(key.topicId)).int32(key.partition);
	return {
		key: writer.finish(),
		value: value && encodeValue(kind, value)
	};
}
function encodeValue(kind, value) {
	const writer = new ByteWriter(64 + 32 * value.batches.length).int16(VALUE_VERSION);
	writer.int8(value.snapshotEpoch >> 8).uint8(value.snapshotEpoch & 255);
	if (kind === "snapshot") writer.int32(value.stateEpoch);
	writer.int32(value.leaderEpoch).int64(value.startOffset);
	unsigned(writer, value.batches.length + 1);
	for (const { first, end, state, deliveryCount, dueMs } of value.batches) {
		writer.int64(first).int64(end - 1).int8(STATES.get(state) ?? 0).int16(deliveryCount);
		tagged(writer, dueMs);
	}
	tagged(writer, value.sequence);
	return writer.finish();
}
function decodeShareRecord(keyBytes, valueBytes) {
	const reader = new ByteReader(keyBytes);
	const kind = KEYS$1[reader.int16()];
	if (kind === void 0) return void 0;
	return {
		kind,
		key: {
			groupId: readString(reader),
			topicId: uuidFromBytes(reader.bytes(UUID_BYTES)),
			partition: reader.int32()
		},
		value: valueBytes && decodeValue(kind, valueBytes)
	};
}
function decodeValue(kind, bytes) {
	const reader = new ByteReader(bytes);
	const version = reader.int16();
	if (version !== VALUE_VERSION) throw new MalformedBytesError(`unknown version ${version} of a share state record`);
	const snapshotEpoch = reader.uint8() * 256 + reader.uint8();
	const stateEpoch = kind === "snapshot" ? reader.int32() : -1;
	const leaderEpoch = reader.int32();
	const startOffset = reader.int64();
	const batches = [];
	for (let count = readUnsigned(reader) - 1; count > 0; count--) {
		const first = reader.int64();
		const end = reader.int64() + 1;
		const number = reader.int8();
		const state = STATES_BY_NUMBER.get(number);
		if (state === void 0) throw new MalformedBytesError(`unknown delivery state ${number}`);
		const deliveryCount = reader.int16();
		batches.push({
			first,
			end,
			state,
			deliveryCount,
			dueMs: readTagged(reader)
		});
	}
	return {
		snapshotEpoch,
		stateEpoch,
		leaderEpoch,
		startOffset,
		batches,
		sequence: readTagged(reader)
	};
}
function tagged(writer, value) {
	if (value === 0) writer.uint8(0);
	else writer.uint8(1).uint8(TAG).uint8(INT64_BYTES).int64(value);
}
function readTagged(reader) {
	let value = 0;
	for (let count = readUnsigned(reader); count > 0; count--) {
		const tag = readUnsigned(reader);
		const bytes = reader.bytes(readUnsigned(reader));
		if (tag === TAG && bytes.length === INT64_BYTES) value = new ByteReader(bytes).int64();
	}
	return value;
}
// packages/cluster/broker/src/share/share-sessions.ts
const FIRST_EPOCH$1 = 0;
const LAST_EPOCH$1 = -1;
const EPOCH_MAX$1 = 2 ** 31 - 1;
const PARTITIONS_MAX$3 = 1e4;
var ShareSessions = class {
	#sessionsMax;
	#ended;
	#sessions = /* @__PURE__ */ new Map();
	constructor(sessionsMax, ended) {
		this.#sessionsMax = sessionsMax;
		this.#ended = ended;
	}
	get count() {
		return this.#sessions.size;
	}
	fetch(request) {
		const { epoch, added, forgotten } = request;
		if (epoch === FIRST_EPOCH$1) return this.#create(request);
		const opened = this.acknowledge(request);
		if (opened.kind !== "open") return opened;
		const { partitions } = opened.session;
		for (const each of added) if (partitions.size < PARTITIONS_MAX$3) partitions.set(nameOf$1(each), each);
		for (const each of forgotten) partitions.delete(nameOf$1(each));
		const [first] = partitions;
		if (first !== void 0) {
			partitions.delete(first[0]);
			partitions.set(...first);
		}
		return opened;
	}
	acknowledge({ groupId, memberId, epoch }) {
		if (epoch === FIRST_EPOCH$1) return {
			kind: "refused",
			code: "INVALID_SHARE_SESSION_EPOCH"
		};
		const session = this.#sessions.get(keyOf$1(groupId, memberId));
		if (session === void 0) return {
			kind: "refused",
			code: "SHARE_SESSION_NOT_FOUND"
		};
		if (epoch === LAST_EPOCH$1) return {
			kind: "last",
			session
		};
		if (epoch !== session.epoch) return {
			kind: "refused",
			code: "INVALID_SHARE_SESSION_EPOCH"
		};
		session.epoch = epoch === EPOCH_MAX$1 ? 1 : epoch + 1;
		return {
			kind: "open",
			session
		};
	}
	end(session) {
		const { groupId, memberId } = session;
		const key = keyOf$1(groupId, memberId);
		if (this.#sessions.get(key) !== session) return;
		this.#sessions.delete(key);
		session.forget();
		this.#ended(groupId, memberId);
	}
	#create({ groupId, memberId, added, whenDisconnected }) {
		const key = keyOf$1(groupId, memberId);
		const before = this.#sessions.get(key);
		if (before !== void 0) this.end(before);
		if (this.#sessions.size >= this.#sessionsMax) return {
			kind: "refused",
			code: "SHARE_SESSION_LIMIT_REACHED"
		};
		const session = {
			groupId,
			memberId,
			epoch: 1,
			partitions: new Map(added.slice(0, PARTITIONS_MAX$3).map((each) => [nameOf$1(each), each])),
			forget: () => void 0
		};
		session.forget = whenDisconnected(() => this.end(session));
		this.#sessions.set(key, session);
		return {
			kind: "open",
			session
		};
	}
};
function keyOf$1(groupId, memberId) {
	return `${memberId} ${groupId}`;
}
function nameOf$1({ topicId, partition }) {
	return `${topicId} ${partition}`;
}
// packages/cluster/broker/src/share/share-state.ts
const UPDATE_BATCHES_MIN = 16;
const SNAPSHOT_EPOCH_END = 2 ** 16;
var ShareState = class {
	#snapshot;
	#update;
	constructor(snapshot) {
		this.#snapshot = snapshot;
		this.#update = {
			...snapshot,
			batches: []
		};
	}
	get value() {
		return {
			...this.#update,
			batches: this.#overSnapshot(this.#update.batches, this.#update.startOffset)
		};
	}
	fault({ stateEpoch, leaderEpoch, sequence }) {
		const last = this.#update;
		if (stateEpoch !== last.stateEpoch) return "FENCED_STATE_EPOCH";
		if (leaderEpoch < last.leaderEpoch) return "FENCED_LEADER_EPOCH";
		return leaderEpoch === last.leaderEpoch && sequence <= last.sequence ? "FENCED_LEADER_EPOCH" : void 0;
	}
	change(writer, startOffset, batches) {
		const { snapshotEpoch } = this.#snapshot;
		const { stateEpoch, leaderEpoch, sequence } = writer;
		const value = {
			stateEpoch,
			leaderEpoch,
			sequence,
			startOffset
		};
		const update = mergedBatches(this.#update.batches, batches, startOffset);
		const updateBatchesMax = Math.max(UPDATE_BATCHES_MIN, Math.sqrt(this.#snapshot.batches.length));
		if (stateEpoch === this.#snapshot.stateEpoch && update.length <= updateBatchesMax) return {
			kind: "update",
			value: {
				...value,
				snapshotEpoch,
				batches: update
			}
		};
		const all = this.#overSnapshot(update, startOffset);
		return {
			kind: "snapshot",
			value: {
				...value,
				snapshotEpoch: (snapshotEpoch + 1) % SNAPSHOT_EPOCH_END,
				batches: all
			}
		};
	}
	apply({ kind, value }) {
		if (kind === "snapshot") {
			this.#snapshot = value;
			this.#update = {
				...value,
				batches: []
			};
		} else if (value.snapshotEpoch === this.#snapshot.snapshotEpoch) this.#update = {
			...value,
			stateEpoch: this.#snapshot.stateEpoch
		};
	}
	#overSnapshot(update, startOffset) {
		return mergedBatches(this.#snapshot.batches, update, startOffset).filter((batch) => !isUntouched(batch));
	}
};
function completedCount({ batches }) {
	return batches.reduce((sum, { first, end, state }) => {
		return state === "acknowledged" || state === "archived" ? sum + end - first : sum;
	}, 0);
}
function mergedBatches(before, later, startOffset) {
	const merged = [];
	const add = (batch, first, end) => {
		const from = Math.max(first, startOffset);
		if (from >= end) return;
		const last = merged.at(-1);
		if (last !== void 0 && last.end === from && isSameState(last, batch)) merged[merged.length - 1] = {
			...last,
			end
		};
		else merged.push(from === batch.first && end === batch.end ? batch : {
			...batch,
			first: from,
			end
		});
	};
	let at = 0;
	let done = 0;
	const addBefore = (until) => {
		for (let batch = before[at]; batch !== void 0 && batch.first < until; batch = before[at]) {
			add(batch, Math.max(batch.first, done), Math.min(batch.end, until));
			if (batch.end > until) break;
			at++;
		}
		done = Math.max(done, until);
	};
	for (const batch of later) {
		addBefore(batch.first);
		add(batch, batch.first, batch.end);
		done = Math.max(done, batch.end);
	}
	addBefore(Number.MAX_SAFE_INTEGER);
	return merged;
}
function isSameState(left, right) {
	return left.state === right.state && left.deliveryCount === right.deliveryCount && left.dueMs === right.dueMs;
}
function isUntouched({ state, deliveryCount, dueMs }) {
	return state === "available" && deliveryCount === 0 && dueMs === 0;
}
// packages/cluster/broker/src/share/share-state-shard.ts
const EPOCH_END$1 = 2 ** 31;
var ShareStateShard = class {
	partition;
	#context;
	#log;
	#states = /* @__PURE__ */ new Map();
	#unanswered = /* @__PURE__ */ new Set();
	#hasEnded = false;
	constructor(context, of) {
		this.#context = context;
		this.partition = of.partition.partition;
		this.#log = new CoordinatorLog(context, SHARE_RECORDS, of, {
			ended: () => this.end(),
			replayed: (record) => this.#apply(record),
			loaded: () => this.#loaded(),
			loadFailed: (error) => this.#loadFailed(error)
		});
		this.#log.load();
	}
	get hasEnded() {
		return this.#hasEnded;
	}
	get leaderEpoch() {
		return this.#log.leaderEpoch;
	}
	get size() {
		return this.#states.size;
	}
	get outage() {
		return this.#log.outage;
	}
	get fault() {
		return this.#log.fault;
	}
	async open(key, leaderEpoch) {
		const state = this.#states.get(coordinatorKey(key))?.state;
		if (state === void 0) {
			if (!this.#context.hasRoom()) return "COORDINATOR_NOT_AVAILABLE";
			const created = this.#created(-1, leaderEpoch);
			return await this.#write(key, {
				kind: "snapshot",
				value: created
			}) ?? created;
		}
		const { value } = state;
		if (leaderEpoch < value.leaderEpoch) return "FENCED_LEADER_EPOCH";
		const sequence = leaderEpoch === value.leaderEpoch ? value.sequence + 1 : 1;
		const change = state.change({
			stateEpoch: value.stateEpoch,
			leaderEpoch,
			sequence
		}, value.startOffset, []);
		return await this.#write(key, change) ?? {
			...value,
			leaderEpoch,
			sequence
		};
	}
	async write(key, writer, of) {
		const state = this.#states.get(coordinatorKey(key))?.state;
		if (state === void 0) return "FENCED_STATE_EPOCH";
		return state.fault(writer) ?? await this.#write(key, state.change(writer, of.startOffset, of.batches));
	}
	async reset(key, startOffset) {
		const before = this.#states.get(coordinatorKey(key))?.state.value;
		if (startOffset === "deleted") return before === void 0 ? void 0 : await this.#write(key, "deletion");
		if (before === void 0 && !this.#context.hasRoom()) return "COORDINATOR_NOT_AVAILABLE";
		return await this.#write(key, {
			kind: "snapshot",
			value: this.#created(startOffset, before?.leaderEpoch ?? -1)
		});
	}
	*list(groupId) {
		for (const { key, state } of this.#states.values()) if (key.groupId === groupId) yield {
			key,
			value: state.value
		};
	}
	sweep(nowMs) {
		this.#log.expire(nowMs);
	}
	deleteOrphans(hasTopic) {
		if (this.fault !== void 0) return;
		for (const entry of this.#states.values()) {
			const isOrphan = !hasTopic(entry.key.topicId);
			const concerns = ({ key }) => coordinatorKey(key) === coordinatorKey(entry.key);
			if (isOrphan && entry.isOrphan) this.#log.step(concerns, () => this.#append(entry.key, "deletion", () => void 0));
			entry.isOrphan = isOrphan;
		}
	}
	end() {
		if (this.#hasEnded) return;
		this.#hasEnded = true;
		this.#log.close();
		for (const answer of [...this.#unanswered]) answer("NOT_COORDINATOR");
		this.#states.clear();
		this.#context.ended(this);
	}
	#created(startOffset, leaderEpoch) {
		return {
			snapshotEpoch: 0,
			stateEpoch: this.#log.endOffset % EPOCH_END$1,
			leaderEpoch,
			sequence: 1,
			startOffset,
			batches: []
		};
	}
	#write(key, change) {
		return new Promise((resolve) => this.#append(key, change, resolve));
	}
	#append(key, change, done) {
		const records = change === "deletion" ? [{
			kind: "snapshot",
			key,
			value: null
		}, {
			kind: "update",
			key,
			value: null
		}] : [{
			...change,
			key
		}];
		const answer = (error) => {
			if (!this.#unanswered.delete(answer)) return;
			done(error === void 0 && !this.#log.serves ? "NOT_COORDINATOR" : error);
		};
		const refused = this.#log.append(records, {
			committed: () => answer(void 0),
			timedOut: () => answer("COORDINATOR_NOT_AVAILABLE")
		}, this.#context.settings.writeTimeoutMs);
		if (refused !== void 0) {
			done(refused);
			return;
		}
		this.#unanswered.add(answer);
		for (const record of records) this.#apply(record);
	}
	#apply({ kind, key, value }) {
		const name = coordinatorKey(key);
		const entry = this.#states.get(name);
		if (value === null) this.#states.delete(name);
		else if (entry !== void 0) entry.state.apply({
			kind,
			value
		});
		else if (kind === "snapshot") this.#states.set(name, {
			key,
			state: new ShareState(value),
			isOrphan: false
		});
	}
	#loadFailed(err) {
		const fields = {
			partition: this.partition,
			err
		};
		this.#context.logger.error("states of share groups could not be loaded; retrying", fields);
		this.#states.clear();
	}
	#loaded() {
		const fields = {
			partition: this.partition,
			states: this.#states.size,
			bytes: this.#log.bytes
		};
		this.#context.logger.info("states of share groups are loaded", fields);
	}
};
// packages/cluster/broker/src/share/share-state-coordinator.ts
const ORPHAN_CHECK_MS = 6e5;
const SEQUENCE_END = 2 ** 52;
const GROUP_ID_LENGTH_MAX = 4096;
var ShareStateCoordinator = class {
	#context;
	#topic;
	#shards;
	#nextCheckMs;
	constructor(ports, topic, settings, bugs) {
		const { clock, timers, checksum, stopProcess, logger } = ports;
		this.#topic = topic;
		this.#nextCheckMs = clock.nowMs() + ORPHAN_CHECK_MS;
		this.#context = {
			clock,
			timers,
			checksum,
			stopProcess,
			logger,
			settings,
			bugs,
			hasRoom: () => this.stateCount < settings.statesMax,
			ended: (shard) => this.#shards.ended(shard)
		};
		this.#shards = new Shards(this.#topic, (of) => new ShareStateShard(this.#context, of));
	}
	get stateCount() {
		return [...this.#shards].reduce((sum, { size }) => sum + size, 0);
	}
	leads(partition) {
		this.#shards.leads(partition);
	}
	outages() {
		return this.#shards.outages();
	}
	sweep() {
		const nowMs = this.#context.clock.nowMs();
		this.#shards.sweep();
		for (const shard of this.#shards) shard.sweep(nowMs);
		if (nowMs < this.#nextCheckMs) return;
		this.#nextCheckMs = nowMs + ORPHAN_CHECK_MS;
		const { image } = this.#topic;
		for (const shard of this.#shards) shard.deleteOrphans((id) => topicById(image, id) !== void 0);
	}
	inspect(partition) {
		return this.#shards.get(partition);
	}
	handlers() {
		return [
			unaryHandler(ShareCoordinationService.openShareState, async ({ leaderEpoch, ...key }) => {
				const shard = this.#shardOf(key);
				const value = typeof shard === "string" ? shard : await shard.open(key, leaderEpoch);
				if (typeof value === "string") return OpenShareStateResponse.create({ errorCode: errorNumber(value) });
				const { stateEpoch, sequence, startOffset } = value;
				return {
					errorCode: 0,
					stateEpoch,
					sequence,
					startOffset,
					batches: value.batches.map(encodedBatch)
				};
			}),
			unaryHandler(ShareCoordinationService.writeShareState, async (request) => {
				const shard = this.#shardOf(request);
				if (typeof shard === "string") return { errorCode: errorNumber(shard) };
				const batches = decodedBatches(request.batches);
				if (batches === void 0 || request.sequence >= SEQUENCE_END) return { errorCode: errorNumber("INVALID_REQUEST") };
				const { groupId, topicId, partition, startOffset } = request;
				return { errorCode: outcome$1(await shard.write({
					groupId,
					topicId,
					partition
				}, request, {
					startOffset,
					batches
				})) };
			}),
			unaryHandler(ShareCoordinationService.resetShareStates, async ({ groupId, states }) => {
				return { errorCodes: (await Promise.all(states.map(async ({ topicId, partition, startOffset }) => {
					const key = {
						groupId,
						topicId,
						partition
					};
					const shard = this.#shardOf(key);
					return typeof shard === "string" ? shard : await shard.reset(key, startOffset < 0 ? "deleted" : startOffset);
				}))).map(outcome$1) };
			}),
			unaryHandler(ShareCoordinationService.listShareStates, ({ groupId }) => Promise.resolve(this.#list(groupId)))
		];
	}
	#list(groupId) {
		const states = [];
		for (const shard of this.#shards) {
			if (shard.fault !== void 0) return ListShareStatesResponse.create({ errorCode: errorNumber(shard.fault) });
			for (const { key, value } of shard.list(groupId)) {
				const { topicId, partition } = key;
				const { leaderEpoch, startOffset } = value;
				states.push({
					topicId,
					partition,
					leaderEpoch,
					startOffset,
					completedCount: completedCount(value)
				});
			}
		}
		return {
			errorCode: 0,
			states
		};
	}
	#shardOf(key) {
		if (isLevelTooLow(this.#topic.image, allowsShareGroups)) return "UNSUPPORTED_VERSION";
		if (key.groupId.length > 4096) return "INVALID_GROUP_ID";
		return isUuid(key.topicId) ? this.#shards.of(coordinatorKey(key)) : "UNKNOWN_TOPIC_ID";
	}
};
function encodedBatch({ first, end, ...rest }) {
	return {
		firstOffset: first,
		endOffset: end,
		...rest
	};
}
function decodedBatches(batches) {
	const decoded = [];
	let from = 0;
	for (const { firstOffset: first, endOffset: end, state, deliveryCount, dueMs } of batches) {
		if (state === "unspecified" || first < from || end <= first) return void 0;
		if (deliveryCount < 0 || deliveryCount > 32767) return void 0;
		decoded.push({
			first,
			end,
			state,
			deliveryCount,
			dueMs
		});
		from = end;
	}
	return decoded;
}
function outcome$1(error) {
	return error === void 0 ? 0 : errorNumber(error);
}
// packages/cluster/broker/src/share/share-groups.ts
function shareDenial(access, { groupId, topicId }) {
	return access.refusal("joinGroup", groupId) ?? access.topicIdRefusal("consume", topicId);
}
var ShareGroups = class {
	sessions;
	states;
	#context;
	#settings;
	#counters = new ShareCounters();
	#led = /* @__PURE__ */ new Map();
	constructor(ports, of) {
		const { compression, timers, random } = ports;
		const { settings, ...parts } = of;
		this.states = parts.states;
		this.#settings = settings;
		this.#context = {
			compression,
			timers,
			random,
			...parts,
			counters: this.#counters
		};
		this.sessions = new ShareSessions(settings.sessionsMax, (groupId, memberId) => this.leave(groupId, memberId));
	}
	get isEnabled() {
		return !isLevelTooLow(this.#context.requests.image(), allowsShareGroups);
	}
	configOf(groupId) {
		return shareGroupConfig(this.#context.requests.image(), groupId);
	}
	lead(key, memberId, access) {
		const denial = shareDenial(access, key);
		if (denial !== void 0) return denial;
		if (!this.isEnabled) return {
			code: "UNSUPPORTED_VERSION",
			message: "share groups need level 6 of metadata.version; upgrade the cluster"
		};
		if (key.groupId === "" || key.groupId.length > 4096) return {
			code: "INVALID_GROUP_ID",
			message: `a group id has 1 to ${GROUP_ID_LENGTH_MAX} characters`
		};
		const { requests } = this.#context;
		const partition = requests.partition(key.topicId, key.partition);
		if (partition?.servesAsLeader() !== true || partition.leader === void 0) return notLedHere(requests, key);
		if (isInternalTopic(partition.topic)) return {
			code: "INVALID_TOPIC_EXCEPTION",
			message: `share groups cannot read ${partition.topic}`
		};
		const name = coordinatorKey(key);
		let led = this.#led.get(name);
		if (led === void 0) {
			if (this.#led.size >= this.#settings.statesMax) return {
				code: "COORDINATOR_NOT_AVAILABLE",
				message: "this broker serves too many partitions of share groups"
			};
			led = new LedSharePartition(this.#context, key, partition, partition.leader, (ended) => {
				if (this.#led.get(name) === ended) this.#led.delete(name);
			});
			this.#led.set(name, led);
		}
		led.members.add(memberId);
		return led;
	}
	leave(groupId, memberId) {
		for (const led of this.#led.values()) if (led.key.groupId === groupId && led.members.delete(memberId)) led.releaseAll(memberId);
	}
	sweep(stalledMs) {
		for (const led of [...this.#led.values()]) {
			led.tick(stalledMs);
			if (led.members.size === 0 && led.isIdle) led.end({
				code: "NOT_LEADER_OR_FOLLOWER",
				message: "nobody reads"
			});
		}
	}
	problems() {
		const { nodeId, clock } = this.#context.requests;
		return deadLetterProblems(this.#led.values(), {
			nodeId,
			wallMs: clock.wallMs()
		});
	}
	samples() {
		return shareSamples(this.#led.values(), this.sessions.count, this.#counters);
	}
	close() {
		for (const led of [...this.#led.values()]) led.leadershipEnded();
	}
};
// packages/cluster/broker/src/grpc/share-stream.ts
const SUBSCRIPTIONS_MAX$1 = 1e4;
const CREDIT_RECORDS_MAX = 1e5;
const PUSH_BYTES_MAX$1 = 1048576;
const DELAY_MS_MAX = 316224e5;
function shareHandler(services, share, random) {
	return streamHandler(ShareApiService.share, (stream, call) => new ShareStream(services, share, stream, {
		memberId: randomUuid(random),
		call
	}));
}
var ShareSubscription = class {
	number;
	key;
	memberId;
	led;
	credit;
	isOpen = true;
	#stream;
	constructor(stream, memberId, request, led) {
		this.#stream = stream;
		this.memberId = memberId;
		this.number = request.subscription;
		this.credit = Math.min(request.creditRecords, CREDIT_RECORDS_MAX);
		this.key = led.key;
		this.led = led;
	}
	wants() {
		const recordsMax = Math.min(this.credit, this.#stream.recordsLeft);
		if (!this.isOpen || recordsMax <= 0 || !this.#stream.isReady) return void 0;
		const denial = shareDenial(this.#stream.access, this.key);
		if (denial === void 0) return {
			recordsMax,
			bytesMax: PUSH_BYTES_MAX$1,
			isWholeBatches: false
		};
		this.failed(denial);
	}
	deliver({ acquired, parts, bytes, release }) {
		const { counters } = this.led.partition;
		for (const { first, end } of acquired) {
			this.credit -= end - first;
			counters.offsetsOut += end - first;
		}
		counters.bytesOut += bytes;
		this.#stream.push(this, acquired, parts);
		release();
		this.#stream.endHeadStart(this);
		this.#stream.wait(this);
	}
	passedOver() {
		this.#stream.endHeadStart(this);
	}
	failed(reason) {
		this.#stream.end(this, reason);
	}
};
var ShareStream = class {
	queued = false;
	access;
	#context;
	#share;
	#stream;
	#memberId;
	#call;
	#throttle;
	#subscriptions = /* @__PURE__ */ new Map();
	#waiting = /* @__PURE__ */ new Set();
	#ahead;
	#results = [];
	#records = 0;
	#recordsMax = Number.POSITIVE_INFINITY;
	#isClosed = false;
	constructor({ requests, authorizer, quotas }, share, stream, { memberId, call }) {
		this.access = authorizer.admitStream(call);
		this.#context = requests;
		this.#share = share;
		this.#stream = stream;
		this.#memberId = memberId;
		this.#call = call;
		this.#throttle = quotas.open((isPaused) => {
			if (!isPaused) this.onReady();
		});
		this.#throttle.inherit("consumer_byte_rate", call);
	}
	get isReady() {
		return !this.#isClosed && !this.#throttle.isPaused && this.#stream.ready();
	}
	get recordsLeft() {
		return this.#recordsMax - this.#records;
	}
	onMessage({ subscribe, unsubscribe, credit, acknowledgements, limit }) {
		if (acknowledgements.length + subscribe.length > 1e5) {
			this.#stream.close({
				code: "failed",
				message: `send at most ${ITEMS_PER_MESSAGE_MAX} items at once`
			});
			return;
		}
		if (limit !== void 0) {
			const hadNone = this.recordsLeft <= 0;
			this.#recordsMax = limit.records;
			if (hadNone && this.recordsLeft > 0) this.onReady();
		}
		for (const each of acknowledgements) this.#acknowledge(each);
		for (const each of subscribe) this.#subscribe(each);
		for (const { subscription: number, records } of credit) {
			const subscription = this.#subscriptions.get(number);
			if (subscription === void 0) continue;
			subscription.credit = Math.min(subscription.credit + records, CREDIT_RECORDS_MAX);
			this.wait(subscription);
		}
		for (const number of unsubscribe) {
			const subscription = this.#subscriptions.get(number);
			if (subscription !== void 0) this.#stop(subscription);
		}
	}
	onReady() {
		for (const subscription of this.#subscriptions.values()) this.wait(subscription);
	}
	onClose() {
		this.#isClosed = true;
		this.#throttle.close();
		for (const subscription of this.#subscriptions.values()) this.#stop(subscription);
		for (const groupId of new Set([...this.#subscriptions.values()].map(({ key }) => key.groupId))) this.#share.leave(groupId, this.#memberId);
		this.#subscriptions.clear();
	}
	wait(subscription) {
		this.#waiting.add(subscription);
		this.#context.turn.send(this);
	}
	endHeadStart(subscription) {
		if (this.#ahead !== subscription) return;
		this.#ahead = void 0;
		this.#context.turn.send(this);
	}
	push(to, acquired, parts) {
		const { number, led } = to;
		this.#subscriptions.delete(number);
		this.#subscriptions.set(number, to);
		for (const { first, end } of acquired) this.#records += end - first;
		const shared = acquired.map(({ first, end, deliveryCount }) => ({
			firstOffset: first,
			endOffset: end,
			deliveryCount
		}));
		const push = {
			subscription: number,
			records: concatBytes(parts),
			acquired: shared,
			lockMs: led.config.lockMs
		};
		this.#stream.send({
			pushes: [SharePush.create(push)],
			results: []
		});
		this.#throttle.charge("consumer_byte_rate", this.#call, byteLength(parts));
	}
	end(subscription, { code, message }) {
		this.#stop(subscription);
		this.#sendEnd(subscription.number, subscription.key, {
			code,
			message
		});
	}
	runTurn() {
		if (this.#isClosed) return;
		const results = this.#results;
		this.#results = [];
		if (results.length > 0) this.#stream.send({
			pushes: [],
			results
		});
		for (const subscription of [...this.#waiting]) {
			if (this.#ahead !== void 0) return;
			this.#waiting.delete(subscription);
			if (subscription.wants() === void 0) continue;
			subscription.led.request(subscription);
			if (subscription.led.prepares(subscription) && this.recordsLeft <= subscription.credit) this.#ahead = subscription;
		}
	}
	#subscribe(request) {
		const { subscription: number, groupId, topicId, partition } = request;
		const key = {
			groupId,
			topicId,
			partition
		};
		if (this.#subscriptions.has(number) || this.#subscriptions.size >= SUBSCRIPTIONS_MAX$1) {
			const message = `use each subscription number once per stream, for at most ${SUBSCRIPTIONS_MAX$1} subscriptions`;
			this.#sendEnd(number, key, {
				code: "INVALID_REQUEST",
				message
			});
			return;
		}
		const led = this.#share.lead(key, this.#memberId, this.access);
		if ("code" in led) {
			this.#sendEnd(number, key, led);
			return;
		}
		const subscription = new ShareSubscription(this, this.#memberId, request, led);
		this.#subscriptions.set(number, subscription);
		this.wait(subscription);
	}
	#acknowledge(request) {
		const { correlation, subscription: number, firstOffset: first, endOffset: end, outcome, delayMs } = request;
		const subscription = this.#subscriptions.get(number);
		const type = outcome;
		if (subscription === void 0 || type === "unspecified" || delayMs < 0 || delayMs > DELAY_MS_MAX) {
			this.#answer(correlation, "INVALID_REQUEST");
			return;
		}
		const denial = shareDenial(this.access, subscription.key);
		if (denial !== void 0) {
			this.#answer(correlation, denial.code);
			return;
		}
		const dueMs = delayMs > 0 ? this.#context.clock.wallMs() + delayMs : 0;
		subscription.led.acknowledge(this.#memberId, [{
			first,
			end,
			type,
			dueMs
		}]).then((error) => this.#answer(correlation, error)).catch(this.#context.stopProcess);
	}
	#answer(correlation, error) {
		this.#results.push({
			correlation,
			errorCode: error === void 0 ? 0 : errorNumber(error)
		});
		this.#context.turn.send(this);
	}
	#stop(subscription) {
		subscription.isOpen = false;
		subscription.led.cancel(subscription);
		this.endHeadStart(subscription);
		this.#waiting.delete(subscription);
	}
	#sendEnd(subscription, of, { code, message }) {
		if (this.#isClosed) return;
		const currentLeader = leaderInstead(this.#context, code, of);
		const push = SharePush.create({
			subscription,
			errorCode: errorNumber(code),
			message,
			currentLeader
		});
		this.#stream.send({
			pushes: [push],
			results: []
		});
	}
};
// packages/cluster/broker/src/grpc/traffic-requests.ts
function trafficHandler({ authorizer, requests: { clock } }, counters, topicCounters) {
	const startedMs = Math.floor(clock.wallMs());
	return unaryHandler(ApiService.describeTraffic, async (_, call) => {
		const access = authorizer.admit(call);
		const seesCluster = access.allows("describeCluster", CLUSTER_RESOURCE);
		const topics = [...topicCounters()].filter(([topic]) => access.allows("describeTopic", topic)).sort(([left], [right]) => left < right ? -1 : 1).map(([topic, { bytesIn, bytesOut, messagesIn, offsetsOut }]) => {
			return {
				topic,
				bytesIn,
				bytesOut,
				recordsIn: messagesIn,
				recordsOut: offsetsOut
			};
		});
		return {
			startedMs,
			timeMs: Math.floor(clock.wallMs()),
			replicationBytesIn: seesCluster ? counters.replicationBytesIn : 0,
			replicationBytesOut: seesCluster ? counters.replicationBytesOut : 0,
			topics
		};
	});
}
// packages/cluster/broker/src/inspection.ts
function inspectPartition(partition, subscriptionCount) {
	const { log, role, leader, state } = partition;
	return {
		topic: partition.topic,
		topicId: partition.topicId,
		partition: partition.partition,
		directory: log.directory,
		role: role.kind,
		leaderEpoch: partition.leaderEpoch,
		isr: leader?.isr ?? state.isr,
		maximalIsr: leader?.maximalIsr() ?? state.isr,
		partitionEpoch: leader?.partitionEpoch ?? state.partitionEpoch,
		hasOpenProposal: leader?.proposal !== void 0,
		serves: partition.servesAsLeader(),
		isrStreamDown: leader?.isrStreamDown() ?? false,
		highWatermark: partition.highWatermark,
		startOffset: log.startOffset,
		lastStableOffset: partition.lastStableOffset,
		log,
		flushedEnd: log.flushedEnd,
		endOffset: log.endOffset,
		epochs: log.epochs.entries,
		durability: partition.config.durability,
		waitingAcks: partition.acks.size,
		subscriptionCount
	};
}
// packages/cluster/broker/src/kafka/kafka-counters.ts
const QUANTILES = [
	"0.50",
	"0.75",
	"0.95",
	"0.98",
	"0.99",
	"0.999"
];
var RequestCounters = class {
	requests = 0;
	responses = new Durations();
	errors = /* @__PURE__ */ new Map();
};
var KafkaCounters = class {
	connections = 0;
	connectionsAccepted = 0;
	connectionsRefused = 0;
	connectionsCut = 0;
	bytesIn = 0;
	bytesOut = 0;
	connectionsThrottled = 0;
	connectionsMuted = 0;
	sessionsRenewed = 0;
	sessionsExpired = 0;
	requestsInFlight = 0;
	bytesInFlight = 0;
	#requests = /* @__PURE__ */ new Map();
	request(api) {
		this.#of(api).requests++;
	}
	response(api, ms) {
		this.#of(api).responses.observe(ms);
	}
	error(api, code) {
		const { errors } = this.#of(api);
		errors.set(code, (errors.get(code) ?? 0) + 1);
	}
	*samples(nowMs) {
		const server = "kafka_server_socket_server";
		yield gauge(`${server}_connection_count`, "Connections of Kafka clients", this.connections);
		yield gauge(`${server}_metrics_connection_count`, "Connections of Kafka clients, under the name in Strimzi", this.connections);
		yield counter(`${server}_connection_creation_total`, "Accepted connections", this.connectionsAccepted);
		yield counter(`${server}_connection_refused_total`, "Connections refused because of a limit", this.connectionsRefused);
		yield counter(`${server}_connection_cut_total`, "Connections closed because of malformed, late or unread bytes", this.connectionsCut);
		yield counter(`${server}_incoming_byte_total`, "Bytes received from Kafka clients", this.bytesIn);
		yield counter(`${server}_outgoing_byte_total`, "Bytes sent to Kafka clients", this.bytesOut);
		yield counter(`${server}_connection_throttled_total`, "Connections delayed by the rate limit", this.connectionsThrottled);
		yield gauge(`${server}_connection_muted_count`, "Connections whose reading is paused", this.connectionsMuted);
		yield counter(`${server}_successful_reauthentication_total`, "Renewed logins", this.sessionsRenewed);
		yield counter(`${server}_expired_connections_killed_total`, "Connections closed because their login had expired", this.sessionsExpired);
		yield gauge("moldau_kafka_requests_in_flight", "Unanswered requests", this.requestsInFlight);
		yield gauge("moldau_kafka_bytes_in_flight", "Bytes of unanswered requests and their responses", this.bytesInFlight);
		for (const [request, of] of this.#requests) yield* requestSamples(request, of, nowMs);
	}
	#of(api) {
		let of = this.#requests.get(api);
		if (of === void 0) {
			of = new RequestCounters();
			this.#requests.set(api, of);
		}
		return of;
	}
};
function* requestSamples(request, of, nowMs) {
	const metrics = "kafka_network_requestmetrics";
	const labels = { request };
	yield counter(`${metrics}_requests_total`, "Requests from Kafka clients", of.requests, labels);
	yield counter(`${metrics}_responses_total`, "Answered requests", of.responses.count, labels);
	yield counter(`${metrics}_totaltime_seconds_total`, "Total time from the last byte of a request to its response, including waits that the client asked for", of.responses.sumMs / 1e3, labels);
	yield* of.responses.samples({
		protocol: "kafka",
		request
	});
	const timed = { request: request === "Fetch" ? "FetchConsumer" : request };
	for (const quantile of QUANTILES) {
		const ms = of.responses.recentQuantileMs(Number(quantile), nowMs);
		yield gauge(`${metrics}_totaltimems`, "Quantiles of the total time of recent requests, in ms", ms, {
			...timed,
			quantile
		});
	}
	yield counter(`${metrics}_totaltimems_count`, "Requests whose time was measured", of.responses.count, timed);
	for (const [code, value] of of.errors) {
		const error = errorCodeFromNumber(code);
		yield counter(`${metrics}_errors_total`, "Error codes in responses", value, {
			...labels,
			error
		});
	}
}
// packages/cluster/broker/src/kafka/kafka-context.ts
function hasKafkaListener(broker) {
	return broker !== void 0 && broker.kafkaAddress !== "";
}
function kafkaNode(broker, listener) {
	if (!hasKafkaListener(broker)) return void 0;
	const named = broker.kafkaListeners.find(({ name }) => name === listener);
	const { host, port } = parseAddress(named?.address ?? broker.kafkaAddress);
	return {
		nodeId: broker.brokerId,
		host,
		port,
		rack: broker.rack === "" ? null : broker.rack
	};
}
function liveKafkaNodes(image, listener) {
	return [...image.brokers.values()].flatMap((broker) => broker.fenced ? [] : kafkaNode(broker, listener) ?? []);
}
function topicFor(requests, access, action, of) {
	const image = requests.image();
	if ("name" in of) return access.refusal(action, of.name) ?? topicByName(image, of.name) ?? unknownTopicHere(requests, "name");
	return access.topicIdRefusal(action, of.topicId) ?? topicById(image, of.topicId) ?? unknownTopicHere(requests, "id");
}
var LeaderHints = class {
	#context;
	#listener;
	#nodes = /* @__PURE__ */ new Map();
	constructor(context, listener) {
		this.#context = context;
		this.#listener = listener;
	}
	get nodeEndpoints() {
		return [...this.#nodes.values()];
	}
	leaderOf(code, of) {
		const leader = leaderInstead(this.#context, code, of);
		if (leader === void 0 || leader.leaderId === -1) return void 0;
		const node = kafkaNode(this.#context.image().brokers.get(leader.leaderId), this.#listener);
		if (node === void 0) return void 0;
		this.#nodes.set(leader.leaderId, node);
		return {
			leaderId: leader.leaderId,
			leaderEpoch: leader.leaderEpoch
		};
	}
};
// packages/cluster/broker/src/kafka/response-errors.ts
const NAME = "errorCode";
function errorsIn({ response }) {
	return visitOf(response) ?? (() => void 0);
}
function visitOf(fields) {
	const visits = [];
	for (const [name, field] of Object.entries(fields)) {
		if (name === NAME) visits.push((of, found) => {
			const code = of[name];
			if (typeof code === "number" && code !== 0) found(code);
		});
		const inner = field.type === "struct" ? field.fields : field.type === "array" ? field.of : void 0;
		const visit = typeof inner === "object" ? visitOf(inner) : void 0;
		if (visit === void 0) continue;
		visits.push((of, found) => {
			const value = of[name];
			for (const item of Array.isArray(value) ? value : [value]) if (typeof item === "object" && item !== null) visit(item, found);
		});
	}
	if (visits.length === 0) return void 0;
	return (of, found) => {
		for (const visit of visits) visit(of, found);
	};
}
// packages/cluster/broker/src/kafka/kafka-handler.ts
function kafkaHandler(api, serve) {
	return {
		api,
		serve,
		errors: errorsIn(api)
	};
}
// packages/cluster/broker/src/kafka/handlers/00-produce.ts
const NO_RECORDS$2 = /* @__PURE__ */ new Uint8Array(0);
const ZSTD = 4;
const ZSTD_FROM_VERSION = 7;
const TIMEOUT_MS_MAX = 6e5;
const TOPIC_IDS_FROM_VERSION$2 = 13;
function produceHandler(context) {
	const ofConnections = /* @__PURE__ */ new WeakMap();
	return kafkaHandler(produce$1, (request, call) => {
		call.throttle.charge("producer_byte_rate", call, call.requestBytes);
		const earlier = ofConnections.get(call.throttle) ?? new WorkQueues();
		ofConnections.set(call.throttle, earlier);
		return new Producing(context, request, call, earlier).run();
	});
}
var Producing = class {
	#context;
	#request;
	#call;
	#earlier;
	#access;
	#hints;
	#topics = [];
	#waiting = 0;
	#refused;
	#done;
	constructor(context, request, call, earlier) {
		this.#context = context;
		this.#request = request;
		this.#call = call;
		this.#earlier = earlier;
		this.#access = context.authorizer.admit(call);
		this.#hints = new LeaderHints(context.requests, call.listener);
	}
	run() {
		const usesIds = this.#call.apiVersion >= TOPIC_IDS_FROM_VERSION$2;
		for (const topic of this.#request.topicData) {
			const known = topicFor(this.#context.requests, this.#access, "produce", usesIds ? { topicId: topic.topicId } : topic);
			const slots = topic.partitionData.map(({ index, records }) => {
				const slot = {
					index,
					topicId: "code" in known ? topic.topicId : known.topicId,
					result: void 0
				};
				if ("code" in known) this.#refuse(slot, known);
				else this.#produce(slot, withoutPadding(records ?? NO_RECORDS$2).slice());
				return slot;
			});
			this.#topics.push({
				topic,
				slots
			});
		}
		this.#call.releaseRequest();
		if (this.#waiting === 0) return this.#answer();
		return new Promise((resolve) => {
			this.#done = resolve;
		});
	}
	produced(wait, partition, error) {
		const { slot, appendTimeMs } = wait;
		if (error === void 0) this.#succeed(slot, partition, wait.baseOffset, appendTimeMs);
		else {
			partition.counters.failedProduceRequests++;
			this.#refuse(slot, afterAppend(error));
		}
		this.#ended();
	}
	#ended() {
		this.#waiting--;
		if (this.#waiting === 0) this.#done?.(this.#answer());
	}
	#produce(slot, records) {
		const refusal = this.#refusal(records);
		if (refusal !== void 0) {
			this.#refuse(slot, refusal);
			return;
		}
		const { acks, timeoutMs } = this.#request;
		const ask = {
			topicId: slot.topicId,
			partition: slot.index,
			leaderEpoch: -1,
			acks,
			timeoutMs: Math.max(0, Math.min(timeoutMs, TIMEOUT_MS_MAX)),
			records,
			earlier: this.#earlier,
			transactionalId: this.#request.transactionalId ?? "",
			produceVersion: this.#call.apiVersion
		};
		const outcome = produce(this.#context.requests, this.#access, ask);
		if (outcome instanceof Promise) {
			this.#call.hold(records.length);
			this.#takeLater(slot, outcome).catch(this.#context.requests.stopProcess);
		} else this.#take(slot, outcome);
	}
	async #takeLater(slot, outcome) {
		this.#waiting++;
		this.#take(slot, await outcome);
		this.#ended();
	}
	#refusal(records) {
		const magic = batchMagicAt(records) ?? 2;
		if (magic !== 2) return {
			code: "INVALID_RECORD",
			message: `message format ${magic} is not supported: send record batches (format 2)`
		};
		if (this.#call.apiVersion < ZSTD_FROM_VERSION && batchCodecAt(records) === ZSTD) return {
			code: "UNSUPPORTED_COMPRESSION_TYPE",
			message: `zstd requires Produce version ${ZSTD_FROM_VERSION} or higher`
		};
		if (!isOneBatch(records)) return {
			code: "INVALID_RECORD",
			message: "a request must hold exactly one whole record batch per partition"
		};
	}
	#take(slot, outcome) {
		if (outcome.kind === "refused") {
			this.#refuse(slot, outcome);
			return;
		}
		const { partition, baseOffset, appendTimeMs } = outcome;
		if (outcome.kind === "done") {
			this.#succeed(slot, partition, baseOffset, appendTimeMs);
			return;
		}
		const { requiredOffset, deadlineMs } = outcome;
		const pending = {
			requiredOffset,
			deadlineMs,
			baseOffset,
			answerTo: this,
			slot,
			appendTimeMs
		};
		this.#waiting++;
		this.#call.hold(512);
		partition.awaitReplication(pending);
	}
	#succeed(slot, partition, baseOffset, logAppendTimeMs) {
		const { startOffset: logStartOffset } = partition.log;
		slot.result = {
			index: slot.index,
			errorCode: 0,
			baseOffset,
			logAppendTimeMs,
			logStartOffset
		};
	}
	#refuse(slot, { code, message, recordErrors = [] }) {
		this.#refused ??= message;
		const leader = this.#hints.leaderOf(code, {
			topicId: slot.topicId,
			partition: slot.index
		});
		slot.result = {
			index: slot.index,
			errorCode: errorNumber(code),
			baseOffset: -1,
			errorMessage: message,
			recordErrors: recordErrors.map((error) => ({
				batchIndex: error.index,
				batchIndexErrorMessage: error.message
			})),
			...leader && { currentLeader: leader }
		};
	}
	#answer() {
		if (this.#request.acks === 0) {
			if (this.#refused !== void 0) this.#call.disconnect(`produce request with acks=0 failed: ${this.#refused}`);
			return;
		}
		return {
			responses: this.#topics.map(({ topic: { name, topicId }, slots }) => ({
				name,
				topicId,
				partitionResponses: slots.flatMap(({ result }) => result ?? [])
			})),
			nodeEndpoints: this.#hints.nodeEndpoints
		};
	}
};
function isOneBatch(records) {
	if (records.length < 12) return false;
	const firstBytes = batchBytesAt(records);
	return firstBytes < 61 || firstBytes === records.length;
}
function withoutPadding(records) {
	const firstBytes = batchBytesAt(records);
	return firstBytes >= 61 && records.length - firstBytes < 61 ? records.subarray(0, firstBytes) : records;
}
// packages/cluster/broker/src/kafka/fetch-sessions.ts
const SESSIONS_MAX = 1e3;
const PARTITIONS_MAX$2 = 25e4;
const EVICT_AFTER_MS = 12e4;
const SESSION_ID_END = 2 ** 31;
const EPOCH_MAX = 2 ** 31 - 1;
const NO_SESSION = 0;
const FIRST_EPOCH = 0;
const LAST_EPOCH = -1;
const SESSIONS_FROM_VERSION = 7;
const TOPIC_IDS_FROM_VERSION$1 = 13;
var FetchSession = class {
	sessionId;
	principal;
	usesTopicIds;
	partitions = /* @__PURE__ */ new Map();
	told = /* @__PURE__ */ new Map();
	epoch = 1;
	usedMs;
	constructor(sessionId, principal, usesTopicIds, nowMs) {
		this.principal = principal;
		this.sessionId = sessionId;
		this.usesTopicIds = usesTopicIds;
		this.usedMs = nowMs;
	}
	moveBehind(key) {
		const wanted = this.partitions.get(key);
		if (wanted === void 0) return;
		this.partitions.delete(key);
		this.partitions.set(key, wanted);
	}
};
function partitionKey(of) {
	return `${of.name} ${of.topicId} ${of.partition}`;
}
var FetchSessions = class {
	#clock;
	#random;
	#sessions = /* @__PURE__ */ new Map();
	#partitions = 0;
	constructor(clock, random) {
		this.#clock = clock;
		this.#random = random;
	}
	open(request, apiVersion, principal) {
		const { sessionId, sessionEpoch } = request;
		const usesTopicIds = apiVersion >= TOPIC_IDS_FROM_VERSION$1;
		if (apiVersion < SESSIONS_FROM_VERSION) return {
			kind: "full",
			wanted: wantedOf(request),
			session: void 0
		};
		if (sessionEpoch === FIRST_EPOCH || sessionEpoch === LAST_EPOCH) {
			this.#remove(this.#own(sessionId, principal));
			const wanted = wantedOf(request);
			return {
				kind: "full",
				wanted,
				session: sessionEpoch === FIRST_EPOCH ? this.#create(wanted, principal, usesTopicIds) : void 0
			};
		}
		const session = this.#own(sessionId, principal);
		if (session === void 0) return {
			kind: "refused",
			code: "FETCH_SESSION_ID_NOT_FOUND"
		};
		if (session.epoch !== sessionEpoch) return {
			kind: "refused",
			code: "INVALID_FETCH_SESSION_EPOCH"
		};
		if (session.usesTopicIds !== usesTopicIds) return {
			kind: "refused",
			code: "FETCH_SESSION_TOPIC_ID_ERROR"
		};
		this.#update(session, request);
		if (session.partitions.size === 0) {
			this.#remove(session);
			return {
				kind: "full",
				wanted: [],
				session: void 0
			};
		}
		session.epoch = session.epoch === EPOCH_MAX ? 1 : session.epoch + 1;
		session.usedMs = this.#clock.nowMs();
		this.#sessions.delete(session.sessionId);
		this.#sessions.set(session.sessionId, session);
		return {
			kind: "incremental",
			wanted: [...session.partitions.values()],
			session
		};
	}
	forget(session) {
		this.#remove(session);
	}
	#own(sessionId, principal) {
		const session = this.#sessions.get(sessionId);
		return session?.principal === principal ? session : void 0;
	}
	#create(wanted, principal, usesTopicIds) {
		const nowMs = this.#clock.nowMs();
		const isFull = () => this.#sessions.size >= SESSIONS_MAX || this.#partitions + wanted.length > PARTITIONS_MAX$2;
		for (const oldest of this.#sessions.values()) {
			if (!isFull() || nowMs - oldest.usedMs < EVICT_AFTER_MS) break;
			this.#remove(oldest);
		}
		if (wanted.length === 0 || isFull()) return void 0;
		let sessionId = NO_SESSION;
		while (sessionId === NO_SESSION || this.#sessions.has(sessionId)) sessionId = randomInteger(this.#random, 1, SESSION_ID_END);
		const session = new FetchSession(sessionId, principal, usesTopicIds, nowMs);
		for (const each of wanted) session.partitions.set(partitionKey(each), each);
		this.#sessions.set(sessionId, session);
		this.#partitions += session.partitions.size;
		return session;
	}
	#update(session, request) {
		const before = session.partitions.size;
		for (const { topic: name, topicId, partitions } of request.forgottenTopicsData) for (const partition of partitions) {
			const key = partitionKey({
				name,
				topicId,
				partition
			});
			session.partitions.delete(key);
			session.told.delete(key);
		}
		for (const each of wantedOf(request)) {
			const isRoom = this.#partitions + session.partitions.size - before < PARTITIONS_MAX$2;
			const key = partitionKey(each);
			if (isRoom || session.partitions.has(key)) session.partitions.set(key, each);
		}
		this.#partitions += session.partitions.size - before;
	}
	#remove(session) {
		if (session === void 0 || !this.#sessions.delete(session.sessionId)) return;
		this.#partitions -= session.partitions.size;
	}
};
function wantedOf({ topics }) {
	const named = topics.flatMap(({ topic: name, topicId, partitions }) => partitions.map((each) => ({
		name,
		topicId,
		partition: each.partition,
		offset: each.fetchOffset,
		leaderEpoch: each.currentLeaderEpoch,
		lastFetchedEpoch: each.lastFetchedEpoch,
		bytesMax: Math.max(1, each.partitionMaxBytes)
	})));
	return [...new Map(named.map((each) => [partitionKey(each), each])).values()];
}
// packages/cluster/broker/src/kafka/fetching.ts
const ANSWER_BYTES_MAX = 16777216;
const ANSWER_BYTES_MIN = 1048576;
const ROOM_SHARE = 1 / 16;
const WAIT_MS_MAX$2 = 6e4;
const READ_GRACE_MS = 1e4;
const PARTITION_BYTES$1 = 512;
var PartitionFetch = class {
	wanted;
	topicId;
	#owner;
	partition;
	readInstead;
	parts = [];
	aborted = /* @__PURE__ */ new Map();
	bytes = 0;
	offsets = 0;
	doesNotFit = false;
	tookAnySize = false;
	refused;
	#cursor;
	constructor(owner, wanted, at) {
		this.#owner = owner;
		this.wanted = wanted;
		this.topicId = at.topicId;
		this.refused = at.kind === "refused" ? at : void 0;
		this.partition = at.kind === "refused" ? void 0 : at.partition;
		this.readInstead = at.readInstead;
	}
	get cursor() {
		if (this.#cursor !== void 0) return this.#cursor;
		this.#cursor = this.#owner.cursorOf(this);
		return this.#cursor;
	}
	get position() {
		return this.#cursor?.position ?? this.wanted.offset;
	}
	moved() {
		this.#owner.dirty(this);
	}
	leadershipEnded() {
		this.fail({
			kind: "refused",
			code: "NOT_LEADER_OR_FOLLOWER",
			message: "the leader has changed"
		});
		this.#owner.dirty(this);
	}
	fail(refused) {
		if (this.bytes === 0) this.refused ??= refused;
	}
	close() {
		this.#cursor?.close();
		this.partition?.removeConsumer(this);
	}
};
var Fetching = class {
	queued = false;
	partitions;
	#context;
	#call;
	#access;
	#from;
	#replicas;
	#bounds;
	#reads;
	#pending = /* @__PURE__ */ new Map();
	#isHeldBack = false;
	#dirty = /* @__PURE__ */ new Set();
	#bytes = 0;
	#isLate = false;
	#timer;
	#done;
	#isClosed = false;
	constructor(context, call, wanted, bounds) {
		this.#context = context;
		this.#call = call;
		this.#access = context.authorizer.admit(call);
		this.#from = call.apiVersion >= ANY_REPLICA_FROM_VERSION ? "any replica" : "leader";
		this.#replicas = new ReadReplicas(context.requests, bounds.rackId, hasKafkaListener);
		const room = Math.min(ANSWER_BYTES_MAX, Math.max(ANSWER_BYTES_MIN, context.inFlight.room * ROOM_SHARE));
		const bytesMax = Math.max(1, Math.min(bounds.bytesMax, room));
		const { isCommittedOnly } = bounds;
		const waitMs = Math.max(0, Math.min(bounds.waitMs, WAIT_MS_MAX$2));
		this.#bounds = {
			waitMs,
			bytesMax,
			bytesMin: Math.min(bounds.bytesMin, bytesMax),
			isCommittedOnly
		};
		this.#reads = context.requests.diskReads.open((partition) => this.dirty(partition));
		call.hold(wanted.length * PARTITION_BYTES$1);
		const usesIds = call.apiVersion >= TOPIC_IDS_FROM_VERSION;
		this.partitions = wanted.map((each) => this.#open(each, usesIds));
	}
	get bytes() {
		return this.#bytes;
	}
	run() {
		for (const partition of this.partitions) {
			if (this.#isFull()) break;
			this.#read(partition);
		}
		if (this.#isEnough()) {
			this.#close();
			return;
		}
		for (const each of this.partitions) each.partition?.addConsumer(each);
		this.#call.onClose(() => this.#finish());
		this.#timer = this.#context.timers.after(this.#bounds.waitMs, () => this.#late());
		return new Promise((resolve) => {
			this.#done = resolve;
		});
	}
	dirty(partition) {
		if (this.#isClosed) return;
		this.#dirty.add(partition);
		this.#context.requests.turn.send(this);
	}
	cursorOf(of) {
		const { partition } = of;
		if (partition === void 0) throw new Error("a refused partition is not read");
		const fault = (error) => {
			this.#endRead(of);
			of.fail(readFault(this.#context.requests, partition, error));
			this.dirty(of);
		};
		const on = {
			read: () => this.dirty(of),
			fault
		};
		return new LogCursor(partition.log, of.wanted.offset, on, this.#bounds.isCommittedOnly);
	}
	runTurn() {
		if (this.#isClosed) return;
		const dirty = this.#dirty;
		this.#dirty = /* @__PURE__ */ new Set();
		for (const partition of dirty) {
			if (this.#isFull()) break;
			this.#read(partition);
		}
		if (this.#isHeldBack && this.#pending.size === 0) {
			this.#isHeldBack = false;
			for (const partition of this.partitions) this.#read(partition);
		}
		if (this.#isEnough()) this.#finish();
	}
	#open(wanted, usesIds) {
		const { requests } = this.#context;
		const topic = topicFor(requests, this.#access, "consume", usesIds ? { topicId: wanted.topicId } : wanted);
		if ("code" in topic) return new PartitionFetch(this, wanted, {
			topicId: wanted.topicId,
			kind: "refused",
			...topic
		});
		const { topicId } = topic;
		const { partition, offset, leaderEpoch, lastFetchedEpoch } = wanted;
		const from = this.#from;
		const start = startFetch(requests, this.#access, {
			topicId,
			partition,
			offset,
			leaderEpoch,
			lastFetchedEpoch,
			from
		});
		if (start.kind === "refused") return new PartitionFetch(this, wanted, {
			topicId,
			...start
		});
		start.partition.counters.fetchRequests++;
		const readInstead = this.#replicas.choose(start.partition, offset);
		return new PartitionFetch(this, wanted, {
			topicId,
			readInstead,
			...start
		});
	}
	#read(of) {
		while (!this.#isFull() && this.#readOnce(of) && this.#bytes < this.#bounds.bytesMin);
	}
	#readOnce(of) {
		const { partition, wanted } = of;
		if (of.refused !== void 0 || of.readInstead !== void 0 || of.doesNotFit) return false;
		if (partition === void 0) return false;
		if (!partition.servesReads(this.#from)) {
			this.#endRead(of);
			of.fail({
				kind: "refused",
				...notLedHere(this.#context.requests, {
					topicId: of.topicId,
					partition: wanted.partition
				})
			});
			return false;
		}
		const [ownRoom, room] = [wanted.bytesMax - of.bytes, this.#roomFor(of)];
		const bytesMax = Math.min(ownRoom, room);
		const end = this.#endOf(partition);
		if (bytesMax <= 0 || of.position >= end) {
			this.#endRead(of);
			if (of.position < end && room < ownRoom) this.#holdBack(of);
			return false;
		}
		const ended = interruption(this.#access, partition, of.position);
		if (ended !== void 0) {
			this.#endRead(of);
			of.fail(ended);
			return false;
		}
		const minOneBatch = this.#bytes === 0 && [...this.#pending.values()].every((bytes) => bytes === 0);
		if (!of.cursor.onDisk) of.tookAnySize = minOneBatch;
		const from = of.cursor.position;
		const read = takeNext(this.#reads, of, end, bytesMax, minOneBatch);
		if (read === "later") {
			this.#pending.set(of, of.cursor.onDisk ? this.#pending.get(of) || bytesMax : 0);
			return false;
		}
		this.#pending.delete(of);
		if (read === void 0) {
			if (of.tookAnySize) return false;
			if (minOneBatch) return true;
			this.#holdBack(of);
			return false;
		}
		of.parts.push(...read.parts);
		for (const each of read.aborted ?? []) of.aborted.set(each.markerOffset, each);
		of.bytes += read.bytes;
		of.offsets += read.nextOffset - from;
		this.#bytes += read.bytes;
		this.#call.hold(read.bytes);
		this.#call.whenSent(read.release);
		return true;
	}
	#endRead(of) {
		this.#pending.delete(of);
		this.#reads.end(of);
	}
	#endOf(partition) {
		return partition.leader === void 0 && this.#context.requests.bugs.has("follower-shows-unreplicated") ? partition.log.endOffset : readableEnd(partition, this.#bounds.isCommittedOnly);
	}
	#holdBack(of) {
		if (this.#pending.size > 0) this.#isHeldBack = true;
		else of.doesNotFit = true;
	}
	#roomFor(of) {
		let room = this.#bounds.bytesMax - this.#bytes;
		for (const [other, bytes] of this.#pending) if (other !== of) room -= bytes;
		return room;
	}
	#isFull() {
		return this.#bytes >= this.#bounds.bytesMax;
	}
	#isEnough() {
		if (this.#isFull()) return true;
		if (this.#pending.size > 0) return false;
		if (this.#bytes >= this.#bounds.bytesMin || this.#isLate || this.#bounds.waitMs === 0) return true;
		const hasNews = ({ refused, readInstead, doesNotFit }) => refused !== void 0 || readInstead !== void 0 || doesNotFit;
		return this.partitions.length === 0 || this.partitions.some(hasNews);
	}
	#late() {
		this.#isLate = true;
		if (this.#isEnough()) this.#finish();
		else this.#timer = this.#context.timers.after(READ_GRACE_MS, () => this.#finish());
	}
	#finish() {
		if (this.#isClosed) return;
		this.#close();
		this.#done?.();
	}
	#close() {
		this.#isClosed = true;
		this.#timer?.cancel();
		for (const each of this.partitions) each.close();
		this.#reads.close();
		this.#pending.clear();
		this.#dirty.clear();
	}
};
const TOPIC_IDS_FROM_VERSION = 13;
const ANY_REPLICA_FROM_VERSION = 11;
// packages/cluster/broker/src/kafka/handlers/01-fetch.ts
const NO_RECORDS$1 = /* @__PURE__ */ new Uint8Array(0);
const READ_COMMITTED$1 = 1;
function fetchHandler(context) {
	const { clock } = context.requests;
	const sessions = new FetchSessions(clock, context.random);
	return kafkaHandler(fetch, (request, call) => {
		const opened = sessions.open(request, call.apiVersion, call.principal);
		if (opened.kind === "refused") return {
			errorCode: errorNumber(opened.code),
			responses: []
		};
		const isCommittedOnly = request.isolationLevel === READ_COMMITTED$1;
		const fetching = new Fetching(context, call, opened.wanted, {
			rackId: request.rackId,
			waitMs: request.maxWaitMs,
			bytesMin: request.minBytes,
			bytesMax: Math.min(request.maxBytes, context.quotas.responseBytesMax(call)),
			isCommittedOnly
		});
		const answer = () => {
			if (fetching.bytes > 0 && !call.throttle.fits(call, fetching.bytes)) return withoutRecords(opened);
			return respond$2(new LeaderHints(context.requests, call.listener), opened, fetching, isCommittedOnly);
		};
		const withoutRecords = ({ kind, session }) => {
			if (kind === "full") sessions.forget(session);
			return {
				errorCode: 0,
				sessionId: kind === "full" ? 0 : session.sessionId,
				responses: []
			};
		};
		const waiting = fetching.run();
		return waiting === void 0 ? answer() : waiting.then(answer);
	});
}
function respond$2(hints, opened, fetching, isCommittedOnly) {
	const topics = /* @__PURE__ */ new Map();
	for (const each of fetching.partitions) {
		if (each.partition !== void 0) {
			each.partition.counters.bytesOut += each.bytes;
			each.partition.counters.offsetsOut += each.offsets;
		}
		const data = partitionData(each, hints, isCommittedOnly);
		if (opened.session !== void 0 && !isTold(opened.session, each, data, opened.kind)) continue;
		const { name, topicId } = each.wanted;
		const key = `${name} ${topicId}`;
		const topic = topics.get(key);
		if (topic === void 0) topics.set(key, {
			topic: name,
			topicId,
			partitions: [data]
		});
		else topic.partitions.push(data);
	}
	return {
		errorCode: 0,
		sessionId: opened.session?.sessionId ?? 0,
		responses: [...topics.values()],
		nodeEndpoints: hints.nodeEndpoints
	};
}
function isTold(session, of, data, kind) {
	const key = partitionKey(of.wanted);
	const told = session.told.get(key);
	const { highWatermark, logStartOffset = -1 } = data;
	if (of.refused === void 0) session.told.set(key, {
		highWatermark,
		logStartOffset
	});
	else session.told.delete(key);
	if (of.bytes > 0) session.moveBehind(key);
	if (kind === "full" || of.bytes > 0 || of.refused !== void 0 || of.readInstead !== void 0) return true;
	return told?.highWatermark !== highWatermark || told.logStartOffset !== logStartOffset;
}
function partitionData(of, hints, isCommittedOnly) {
	const { wanted, refused, partition, readInstead } = of;
	const aborted = [...of.aborted.values()].sort((left, right) => left.firstOffset - right.firstOffset);
	const abortedTransactions = isCommittedOnly ? aborted : null;
	const partitionIndex = wanted.partition;
	const nothing = {
		partitionIndex,
		highWatermark: -1,
		abortedTransactions,
		records: NO_RECORDS$1
	};
	if (refused !== void 0) {
		const { code, diverging } = refused;
		if (diverging !== void 0 && diverging.epoch >= 0) return {
			...nothing,
			errorCode: 0,
			divergingEpoch: { ...diverging }
		};
		const leader = hints.leaderOf(code, {
			topicId: of.topicId,
			partition: partitionIndex
		});
		return {
			...nothing,
			errorCode: errorNumber(code),
			...leader && { currentLeader: leader }
		};
	}
	return {
		partitionIndex,
		errorCode: 0,
		highWatermark: partition?.highWatermark ?? -1,
		lastStableOffset: partition?.lastStableOffset ?? -1,
		logStartOffset: partition?.log.startOffset ?? -1,
		abortedTransactions,
		...readInstead !== void 0 && { preferredReadReplica: readInstead },
		records: of.parts
	};
}
// packages/cluster/broker/src/kafka/handlers/02-list-offsets.ts
const READ_COMMITTED = 1;
function listOffsetsHandler(context) {
	return kafkaHandler(listOffsets, async ({ topics, isolationLevel }, call) => {
		const access = context.authorizer.admit(call);
		const ports = {
			clock: context.requests.clock,
			timers: context.timers
		};
		return { topics: await inTurns(ports, topics, async ({ name, partitions }) => {
			const find = (asked) => listOffset(context, access, name, asked, isolationLevel === READ_COMMITTED);
			return {
				name,
				partitions: await inTurns(ports, partitions, find)
			};
		}) };
	});
}
async function listOffset({ requests }, access, name, { partitionIndex, currentLeaderEpoch, timestamp }, isCommittedOnly) {
	const refused = (code) => ({
		partitionIndex,
		errorCode: errorNumber(code)
	});
	const topic = topicFor(requests, access, "listOffsets", { name });
	if ("code" in topic) return refused(topic.code);
	const { topicId } = topic;
	try {
		return {
			partitionIndex,
			errorCode: 0,
			...await findOffset(requests, access, {
				topicId,
				partition: partitionIndex,
				leaderEpoch: currentLeaderEpoch,
				timestamp
			}, isCommittedOnly)
		};
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return refused(error.code);
	}
}
// packages/cluster/broker/src/kafka/authorized-operations.ts
const OPERATIONS_UNTOLD = -2147483648;
const CONFIGS = ["describe-configs", "alter-configs"];
const OF_TOPIC = permissions("topic", [
	"read",
	"write",
	"create",
	"delete",
	"alter",
	"describe",
	...CONFIGS
]);
const OF_CLUSTER = permissions("cluster", [
	"create",
	"alter",
	"describe",
	"cluster-action",
	"idempotent-write",
	...CONFIGS
]);
const OF_GROUP = permissions("group", [
	"read",
	"delete",
	"describe"
]);
const OF_GROUP_CONFIGS = permissions("group", CONFIGS);
function topicOperations(access, topic) {
	return bits(access, OF_TOPIC, topic);
}
function groupOperations(access, groupId) {
	return bits(access, OF_GROUP, groupId) + (access.hasAuthorizer ? bits(access, OF_GROUP_CONFIGS, groupId) : 0);
}
function clusterOperations(access) {
	return access.allows("describeCluster", "kafka-cluster") ? bits(access, OF_CLUSTER, CLUSTER_RESOURCE) : 0;
}
function permissions(on, operations) {
	return operations.map((operation) => ({
		operation,
		on
	}));
}
function bits(access, all, name) {
	return all.reduce((sum, each) => access.has(each, name) ? sum + 2 ** aclOperationCodec.number(each.operation) : sum, 0);
}
// packages/cluster/broker/src/kafka/served-topics.ts
const LOOK_EVERY_MS = 5;
const SERVED_WAIT_MS_MAX = 1e3;
async function awaitServed(context, topics) {
	const { requests, timers } = context;
	const missing = topics.flatMap((name) => replicasHere(context, name));
	const deadlineMs = requests.clock.nowMs() + SERVED_WAIT_MS_MAX;
	for (;;) {
		while (missing.length > 0 && isServed(context, missing.at(-1))) missing.pop();
		if (missing.length === 0 || requests.clock.nowMs() >= deadlineMs) return;
		await new Promise((resolve) => {
			timers.after(LOOK_EVERY_MS, resolve);
		});
	}
}
function replicasHere({ requests }, name) {
	const topic = topicByName(requests.image(), name);
	if (topic === void 0) return [];
	return topic.partitions.flatMap((state, partition) => hasReplica(state, requests.nodeId) ? [{
		topicId: topic.topicId,
		partition
	}] : []);
}
function isServed({ requests }, replica) {
	if (replica === void 0) return true;
	return requests.partition(replica.topicId, replica.partition)?.servesReads("any replica") ?? false;
}
// packages/cluster/broker/src/kafka/auto-creation.ts
const TOPICS_MAX = 100;
const TOPIC_ALREADY_EXISTS = errorNumber("TOPIC_ALREADY_EXISTS");
async function createMissing(context, call, access, names) {
	if (!clusterConfig(context.requests.image()).autoCreateTopics) return /* @__PURE__ */ new Set();
	const denied = new Set(names.filter((name) => access.refusal("createTopic", name) !== void 0));
	const wanted = names.filter((name) => !denied.has(name) && topicNameProblem(name) === void 0);
	if (wanted.length > 0) await create(context, call, access, wanted.slice(0, TOPICS_MAX));
	return denied;
}
async function create(context, call, access, wanted) {
	const topics = wanted.map((name) => NewTopic.create({
		name,
		partitions: -1,
		replicationFactor: -1
	}));
	const request = CreateTopicsRequest.create({ topics });
	call.throttle.allowsMutations(call, costOfCreation(context.requests.image(), request), { isStrict: false });
	try {
		const created = await forwardCreateTopics({
			services: context,
			access
		}, request);
		await awaitServed(context, wanted);
		for (const [index, { outcome }] of created.topics.entries()) {
			const fields = {
				topic: wanted[index],
				message: outcome?.message
			};
			if (outcome?.errorCode === 0) context.requests.logger.info("topic created for a client", fields);
			else if (outcome?.errorCode === TOPIC_ALREADY_EXISTS) continue;
			else context.requests.logger.warn("topic cannot be created for a client", fields);
		}
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		context.requests.logger.warn("topics cannot be created for a client", {
			topics: wanted,
			err: error
		});
	}
}
// packages/cluster/broker/src/kafka/partition-facts.ts
function partitionFacts(image, state) {
	const replicaNodes = state.replicas.map(({ brokerId }) => brokerId);
	const hasLeader = state.leader !== -1 && hasKafkaListener(image.brokers.get(state.leader));
	return {
		errorCode: hasLeader ? 0 : errorNumber("LEADER_NOT_AVAILABLE"),
		partitionIndex: state.partition,
		leaderId: hasLeader ? state.leader : -1,
		leaderEpoch: state.leaderEpoch,
		replicaNodes,
		isrNodes: state.isr,
		offlineReplicas: replicaNodes.filter((id) => image.brokers.get(id)?.fenced !== false || isReplicaOffline(state, id))
	};
}
// packages/cluster/broker/src/kafka/handlers/03-metadata.ts
function metadataHandler(context) {
	return kafkaHandler(metadata, (request, call) => {
		const access = context.authorizer.admit(call);
		const { apiVersion, listener } = call;
		const wanted = wantedTopics(request, apiVersion);
		const image = context.requests.image();
		const missing = wanted.kind === "some" && request.allowAutoTopicCreation && context.requests.isCurrent() ? [...wanted.names].filter((name) => topicByName(image, name) === void 0 && access.allows("describeTopic", name)) : [];
		const answer = (denied) => describe$5(context, request, {
			wanted,
			listener,
			access,
			denied
		});
		return missing.length === 0 ? answer(/* @__PURE__ */ new Set()) : createMissing(context, call, access, missing).then(answer);
	});
}
function wantedTopics({ topics }, apiVersion) {
	if (topics === null || apiVersion === 0 && topics.length === 0) return { kind: "all" };
	const byId = topics.filter(({ topicId }) => topicId !== ZERO_UUID);
	const byName = topics.filter(({ topicId }) => topicId === ZERO_UUID);
	return {
		kind: "some",
		ids: new Set(byId.map(({ topicId }) => topicId)),
		names: new Set(byName.map(({ name }) => name ?? ""))
	};
}
function describe$5(context, request, asking) {
	const image = context.requests.image();
	const brokers = liveKafkaNodes(image, asking.listener);
	const { nodeId } = context.requests;
	return {
		brokers,
		clusterId: image.clusterId === "" ? null : image.clusterId,
		controllerId: brokers.some((broker) => broker.nodeId === nodeId) ? nodeId : brokers[0]?.nodeId ?? -1,
		topics: describeTopics(context.requests, asking, request.includeTopicAuthorizedOperations),
		clusterAuthorizedOperations: request.includeClusterAuthorizedOperations ? clusterOperations(asking.access) : OPERATIONS_UNTOLD
	};
}
function describeTopics(requests, { wanted, access, denied }, withOperations) {
	const image = requests.image();
	const found = (topic) => ({
		errorCode: 0,
		name: topic.name,
		topicId: topic.topicId,
		isInternal: isInternalTopic(topic.name),
		partitions: topic.partitions.map((state) => partitionFacts(image, state)),
		topicAuthorizedOperations: withOperations ? topicOperations(access, topic.name) : OPERATIONS_UNTOLD
	});
	if (wanted.kind === "all") {
		checkCurrent(requests.isCurrent);
		return [...image.topics.values()].filter(({ name }) => access.allows("describeTopic", name)).map(found);
	}
	const missing = (code, name, topicId) => ({
		errorCode: errorNumber(code),
		name,
		topicId,
		partitions: []
	});
	const byName = [...wanted.names].map((name) => {
		const code = denied.has(name) ? "TOPIC_AUTHORIZATION_FAILED" : access.refusal("describeTopic", name)?.code;
		if (code !== void 0) return missing(code, name, ZERO_UUID);
		const topic = topicByName(image, name);
		if (topic !== void 0) return found(topic);
		const isValid = topicNameProblem(name) === void 0;
		return missing(isValid ? unknownTopic$1(requests, "name").code : "INVALID_TOPIC_EXCEPTION", name, ZERO_UUID);
	});
	const byId = [...wanted.ids].map((topicId) => {
		const denial = access.topicIdRefusal("describeTopic", topicId);
		if (denial !== void 0) return missing(denial.code, null, topicId);
		const topic = topicById(image, topicId);
		return topic === void 0 ? missing(unknownTopic$1(requests, "id").code, null, topicId) : found(topic);
	});
	return [...byName, ...byId];
}
// packages/cluster/broker/src/kafka/kafka-errors.ts
function outcomeNumber(error) {
	return error === void 0 ? 0 : errorNumber(error);
}
// packages/cluster/broker/src/kafka/handlers/10-find-coordinator.ts
const GROUP$1 = 0;
const TRANSACTION = 1;
const BATCHED_FROM$2 = 4;
function findCoordinatorHandler(context) {
	return kafkaHandler(findCoordinator, async ({ key, keyType, coordinatorKeys }, call) => {
		const find = (each) => coordinatorOf(context, each, {
			keyType,
			call
		});
		if (call.apiVersion < BATCHED_FROM$2) return find(key);
		return { coordinators: await Promise.all(coordinatorKeys.map(find)) };
	});
}
async function coordinatorOf({ groups, transactions }, key, { keyType, call }) {
	if (keyType !== GROUP$1 && keyType !== TRANSACTION) return refused$3(key, "INVALID_REQUEST", `there is no coordinator of type ${keyType}`);
	const coordinator = keyType === TRANSACTION ? transactions(call) : groups(call);
	try {
		const broker = await coordinator.find(key);
		const node = kafkaNode(broker, call.listener);
		if (node === void 0) return refused$3(key, "COORDINATOR_NOT_AVAILABLE", `broker ${broker.brokerId} has no listener for Kafka clients`);
		const { nodeId, host, port } = node;
		return {
			key,
			nodeId,
			host,
			port,
			errorCode: outcomeNumber(void 0),
			errorMessage: null
		};
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return refused$3(key, error.code, error.message);
	}
}
function refused$3(key, error, errorMessage) {
	return {
		key,
		nodeId: -1,
		host: "",
		port: -1,
		errorCode: outcomeNumber(error),
		errorMessage
	};
}
// packages/cluster/broker/src/kafka/handlers/17-sasl-handshake.ts
function saslHandshakeHandler() {
	return kafkaHandler(saslHandshake, ({ mechanism }, { sasl, apiVersion }) => {
		return {
			errorCode: outcomeNumber(sasl === void 0 ? "ILLEGAL_SASL_STATE" : sasl.handshake(mechanism, { isBare: apiVersion === 0 })),
			mechanisms: sasl?.mechanisms ?? []
		};
	});
}
// packages/cluster/broker/src/kafka/features.ts
const BUILT_IN = [
	{
		name: "kraft.version",
		minLevel: 0,
		maxLevel: 1,
		isOn: () => true
	},
	{
		name: "eligible.leader.replicas.version",
		minLevel: 0,
		maxLevel: 1,
		isOn: () => true
	},
	{
		name: "transaction.version",
		minLevel: 0,
		maxLevel: 2,
		isOn: allowsTransactions
	},
	{
		name: "group.version",
		minLevel: 0,
		maxLevel: 1,
		isOn: allowsServerAssignment
	},
	{
		name: "share.version",
		minLevel: 0,
		maxLevel: 2,
		isOn: allowsShareGroups
	}
];
const KAFKA_FEATURES = [...SUPPORTED_FEATURES, ...BUILT_IN];
function builtInLevel(name, features) {
	const found = BUILT_IN.find((feature) => feature.name === name);
	return found && levelOf(found, features);
}
function finalizedLevels(features) {
	if (features.size === 0) return [];
	const builtIn = BUILT_IN.map((feature) => [feature.name, levelOf(feature, features)]);
	return [...features, ...builtIn.filter(([, level]) => level > 0)];
}
function levelOf({ maxLevel, isOn }, features) {
	return isOn(features) ? maxLevel : 0;
}
// packages/cluster/broker/src/kafka/handlers/18-api-versions.ts
const SOFTWARE_NAME = /^[a-zA-Z0-9](?:[a-zA-Z0-9\-.]*[a-zA-Z0-9])?$/;
const SOFTWARE_FROM_VERSION = 3;
const LEVEL_ZERO_FROM_VERSION = 4;
const SHARE_APIS = /* @__PURE__ */ new Set([
	76,
	77,
	78,
	79,
	90,
	91,
	92
]);
function apiVersionsHandler(context, advertised) {
	return kafkaHandler(apiVersions, (request, { apiVersion }) => {
		const { clientSoftwareName: name, clientSoftwareVersion: version } = request;
		if (apiVersion >= SOFTWARE_FROM_VERSION && !(SOFTWARE_NAME.test(name) && SOFTWARE_NAME.test(version))) return {
			errorCode: errorNumber("INVALID_REQUEST"),
			apiKeys: []
		};
		const image = context.requests.image();
		if (request.clusterId !== null && image.clusterId !== "" && request.clusterId !== image.clusterId || request.nodeId >= 0 && request.nodeId !== context.requests.nodeId) return {
			errorCode: errorNumber("REBOOTSTRAP_REQUIRED"),
			apiKeys: []
		};
		return {
			errorCode: 0,
			apiKeys: advertised().filter(({ apiKey }) => !SHARE_APIS.has(apiKey) || !isLevelTooLow(image, allowsShareGroups)),
			supportedFeatures: KAFKA_FEATURES.filter(({ minLevel }) => minLevel > 0 || apiVersion >= LEVEL_ZERO_FROM_VERSION).map(({ name: feature, minLevel, maxLevel }) => ({
				name: feature,
				minVersion: minLevel,
				maxVersion: maxLevel
			})),
			finalizedFeaturesEpoch: image.offset,
			finalizedFeatures: finalizedLevels(image.features).map(([feature, level]) => ({
				name: feature,
				maxVersionLevel: level,
				minVersionLevel: level
			}))
		};
	});
}
// packages/cluster/broker/src/kafka/administration.ts
const DECISION_WAIT_MS_MIN = 1e3;
const DECISION_WAIT_MS_MAX = 3e4;
const DECISION_WAIT_MS = 1e4;
function changeCluster(services, call, forward, request, timeoutMs = DECISION_WAIT_MS) {
	return orRefusal(forward({
		services,
		access: services.authorizer.admit(call),
		timeoutMs: decisionWaitMs(timeoutMs)
	}, request));
}
function decisionWaitMs(timeoutMs) {
	return Math.min(Math.max(timeoutMs, DECISION_WAIT_MS_MIN), DECISION_WAIT_MS_MAX);
}
async function orRefusal(response) {
	try {
		return await response;
	} catch (error) {
		if (error instanceof RequestError) return error;
		throw error;
	}
}
function mutationRefusal(call, cost, strictFromVersion) {
	const isStrict = call.apiVersion >= strictFromVersion;
	if (cost === 0 || call.throttle.allowsMutations(call, cost, { isStrict })) return void 0;
	return new RequestError("THROTTLING_QUOTA_EXCEEDED", "The client exceeds its quota controller_mutation_rate. Nothing was changed. Try again later.");
}
function told(outcome) {
	if (outcome !== void 0 && "code" in outcome) return {
		errorCode: errorNumber(outcome.code),
		errorMessage: outcome.message
	};
	if (outcome === void 0 || outcome.errorCode === 0) return {
		errorCode: 0,
		errorMessage: null
	};
	return {
		errorCode: outcome.errorCode,
		errorMessage: outcome.message
	};
}
function outcomeAt(outcomes, index) {
	return outcomes[index] ?? {
		errorCode: errorNumber("UNKNOWN_SERVER_ERROR"),
		message: "The controllers do not say whether this was done. Check the current state before you try again."
	};
}
const CONFIG_SOURCES = {
	topic: 1,
	group: 8,
	broker: 2,
	cluster: 3,
	static: 4,
	default: 5
};
const RESOURCE_TYPES = [
	2,
	4,
	8,
	16,
	32
];
function succeeded({ resourceType, resourceName }) {
	return {
		resourceType,
		resourceName,
		errorCode: 0,
		errorMessage: null
	};
}
function refused$2({ resourceType, resourceName }, error) {
	return {
		resourceType,
		resourceName,
		errorCode: errorNumber(error.code),
		errorMessage: error.message
	};
}
function configResourceOf({ resourceType, resourceName }, nodeId) {
	switch (resourceType) {
		case 2:
			checkTopicName(resourceName);
			return {
				type: "topic",
				name: resourceName
			};
		case 4:
			if (resourceName === "") return {
				type: "cluster",
				name: ""
			};
			checkBroker(resourceName, nodeId);
			return {
				type: "broker",
				name: resourceName
			};
		case 8:
			checkBroker(resourceName, nodeId);
			return;
		case 32:
			if (resourceName === "") throw new RequestError("INVALID_REQUEST", "The group id is missing.");
			return {
				type: "group",
				name: resourceName
			};
		case 16:
			if (resourceName === "") throw new RequestError("INVALID_REQUEST", "The resource name is missing.");
			return;
		default: throw new RequestError("INVALID_REQUEST", `There is no resource type ${resourceType}.`);
	}
}
function checkTopicName(name) {
	if (name === "") throw new RequestError("INVALID_REQUEST", "The topic name is missing. Defaults for all topics are set on the brokers.");
	const problem = topicNameProblem(name);
	if (problem !== void 0) throw new RequestError("INVALID_TOPIC_EXCEPTION", problem);
}
function checkBroker(name, nodeId) {
	if (name === String(nodeId)) return;
	if (!/^\d{1,10}$/.test(name)) throw new RequestError("INVALID_REQUEST", `"${name}" is not a broker id.`);
	throw new RequestError("INVALID_REQUEST", `This is broker ${nodeId}. Send the request to broker ${name}.`);
}
// packages/cluster/broker/src/kafka/handlers/19-create-topics.ts
const UNSPECIFIED = -1;
const METADATA_TOPIC = "__cluster_metadata";
const CONFIGS_FROM_VERSION = 5;
const QUOTA_ERROR_FROM_VERSION$2 = 6;
const CONFIGS_BYTES = 4096;
const HIDDEN_CONFIGS = {
	configs: [],
	topicConfigErrorCode: errorNumber("TOPIC_AUTHORIZATION_FAILED")
};
function createTopicsHandler(context) {
	return kafkaHandler(createTopics, async ({ topics, timeoutMs, validateOnly }, call) => {
		const access = context.authorizer.admit(call);
		const twice = repeated(topics.map(({ name }) => name));
		const results = [...twice].map((name) => refused$1(name, new RequestError("INVALID_REQUEST", "The request names this topic twice.")));
		const asked = [];
		const refusalByQuota = (topic) => {
			return mutationRefusal(call, costOfCreation(context.requests.image(), {
				topics: [topic],
				validateOnly
			}), QUOTA_ERROR_FROM_VERSION$2);
		};
		for (const topic of topics) {
			if (twice.has(topic.name)) continue;
			const request = newTopic(topic);
			const refusal = access.refusal("createTopic", topic.name) ?? problemOf$1(topic) ?? refusalByQuota(request);
			if (refusal === void 0) asked.push({
				topic,
				request
			});
			else results.push(refused$1(topic.name, refusal));
		}
		if (asked.length === 0) return { topics: results };
		const answer = await changeCluster(context, call, forwardCreateTopics, CreateTopicsRequest.create({
			topics: asked.map((each) => each.request),
			validateOnly
		}), timeoutMs);
		if (!validateOnly) await awaitServed(context, asked.map((each) => each.topic.name));
		const configsOf = topicConfigs(context, call, asked.length);
		for (const [index, { topic }] of asked.entries()) {
			const result = resultOf$1(topic, answer instanceof RequestError ? answer : present(answer.topics[index], topic.name), configsOf);
			results.push(access.allows("describeTopicConfigs", topic.name) ? result : {
				...result,
				...HIDDEN_CONFIGS
			});
		}
		return { topics: results };
	});
}
function resultOf$1(topic, created, configsOf) {
	const { name } = topic;
	if (created instanceof RequestError) return refused$1(name, created);
	const { outcome, topicId, partitions: numPartitions, replicationFactor } = created;
	if (outcome !== void 0 && outcome.errorCode !== 0) return refused$1(name, outcome);
	return {
		...told(outcome),
		name,
		topicId,
		numPartitions,
		replicationFactor,
		configs: configsOf(topic)
	};
}
function refused$1(name, outcome) {
	return {
		...told(outcome),
		name,
		topicId: ZERO_UUID,
		configs: []
	};
}
function problemOf$1({ name, numPartitions, replicationFactor, assignments, configs }) {
	if (name === METADATA_TOPIC) {
		const message = `${name} is the log of the controllers. Use another name.`;
		return new RequestError("TOPIC_AUTHORIZATION_FAILED", message);
	}
	const without = configs.find(({ value }) => value === null);
	if (without !== void 0) {
		const message = `Config ${without.name} has no value. Set a value, or leave the config out.`;
		return new RequestError("INVALID_CONFIG", message);
	}
	if (assignments.length > 0) {
		if (numPartitions === UNSPECIFIED && replicationFactor === UNSPECIFIED) return void 0;
		return new RequestError("INVALID_REQUEST", "The assignment already defines the numbers of partitions and replicas. Set both to -1.");
	}
	if (replicationFactor === 0 || replicationFactor < UNSPECIFIED) {
		const message = `A partition cannot have ${replicationFactor} replicas. Use at least 1, or -1 for the default.`;
		return new RequestError("INVALID_REPLICATION_FACTOR", message);
	}
	if (numPartitions === 0 || numPartitions < UNSPECIFIED) {
		const message = `A topic cannot have ${numPartitions} partitions. Use at least 1, or -1 for the default.`;
		return new RequestError("INVALID_PARTITIONS", message);
	}
}
function newTopic({ name, numPartitions, replicationFactor, assignments, configs }) {
	const isAssigned = assignments.length > 0;
	return NewTopic.create({
		name,
		partitions: isAssigned ? 0 : numPartitions,
		replicationFactor: isAssigned ? 0 : replicationFactor,
		assignments: assignments.map(({ partitionIndex: partition, brokerIds }) => ({
			partition,
			brokerIds
		})),
		configs: new Map(configs.map((config) => [config.name, config.value ?? ""]))
	});
}
function topicConfigs({ requests }, call, topicCount) {
	if (call.apiVersion < CONFIGS_FROM_VERSION) return () => [];
	call.hold(topicCount * CONFIGS_BYTES);
	const common = describeConfigs(requests.image(), {
		type: "topic",
		name: ""
	}).map(entryOf$1);
	return ({ configs }) => {
		if (configs.length === 0) return common;
		const own = new Map(configs.map(({ name, value }) => [name, value]));
		return common.map((entry) => {
			const value = own.get(entry.name);
			return value == null ? entry : {
				...entry,
				value,
				configSource: CONFIG_SOURCES.topic
			};
		});
	};
}
function entryOf$1({ name, value, source, isReadOnly }) {
	const configSource = CONFIG_SOURCES[source];
	return {
		name,
		value: value ?? null,
		readOnly: isReadOnly,
		configSource,
		isSensitive: false
	};
}
// packages/cluster/broker/src/kafka/handlers/20-delete-topics.ts
const QUOTA_ERROR_FROM_VERSION$1 = 5;
function deleteTopicsHandler(context) {
	return kafkaHandler(deleteTopics, async (request, call) => {
		const valid = sorted(context, context.authorizer.admit(call), request);
		const { responses } = valid;
		const isAllowed = (named) => {
			const { name, topicId } = named;
			const topic = name === null ? {
				names: [],
				topicIds: [topicId]
			} : {
				names: [name],
				topicIds: []
			};
			const refusal = mutationRefusal(call, costOfDeletion(context.requests.image(), topic), QUOTA_ERROR_FROM_VERSION$1);
			if (refusal !== void 0) responses.push({
				...told(refusal),
				...named
			});
			return refusal === void 0;
		};
		const names = valid.names.filter((name) => isAllowed({
			name,
			topicId: ZERO_UUID
		}));
		const topicIds = valid.topicIds.filter((topicId) => isAllowed({
			name: null,
			topicId
		}));
		if (names.length + topicIds.length === 0) return { responses };
		const answer = await changeCluster(context, call, forwardDeleteTopics, {
			names,
			topicIds
		}, request.timeoutMs);
		const asked = [...names.map((name) => ({
			name,
			topicId: ZERO_UUID
		})), ...topicIds.map((topicId) => ({
			name: null,
			topicId
		}))];
		for (const [index, { name, topicId }] of asked.entries()) if (answer instanceof RequestError) responses.push({
			...told(answer),
			name,
			topicId
		});
		else {
			const deleted = answer.topics[index];
			responses.push({
				...told(outcomeAt(answer.outcomes, index)),
				name: name ?? (deleted?.name || null),
				topicId: deleted?.topicId || topicId
			});
		}
		return { responses };
	});
}
function sorted({ requests }, access, { topics, topicNames }) {
	const responses = [];
	const refuse = (named, message) => {
		responses.push({
			...told(new RequestError("INVALID_REQUEST", message)),
			...named
		});
	};
	const image = requests.image();
	const take = (named) => {
		const { name, topicId } = named;
		const denial = name === null ? access.topicIdRefusal("deleteTopic", topicId) : topicDeletionRefusal(access, image, name);
		if (denial !== void 0) responses.push({
			...told(denial),
			...named
		});
		else if (name === null) topicIds.push(topicId);
		else names.push(name);
	};
	const names = [];
	const topicIds = [];
	for (const name of topicNames) take({
		name,
		topicId: ZERO_UUID
	});
	for (const named of topics) {
		const { name, topicId } = named;
		if (name === null && topicId === "AAAAAAAAAAAAAAAAAAAAAA") refuse(named, "The name and the id are missing. Use one of them.");
		else if (name !== null && topicId !== "AAAAAAAAAAAAAAAAAAAAAA") refuse(named, "Both a name and an id are set. Use one of them.");
		else take(named);
	}
	const [namesTwice, idsTwice] = [repeated(names), repeated(topicIds)];
	for (const name of namesTwice) refuse({
		name,
		topicId: ZERO_UUID
	}, "The request names this topic twice.");
	for (const topicId of idsTwice) refuse({
		name: null,
		topicId
	}, "The request names this topic id twice.");
	const idsOfNames = new Map(names.map((name) => [topicByName(image, name)?.topicId, name]));
	const crossed = topicIds.flatMap((topicId) => {
		const name = idsOfNames.get(topicId);
		return name === void 0 || idsTwice.has(topicId) ? [] : [{
			name,
			topicId
		}];
	});
	for (const named of crossed) refuse(named, "The request names this topic twice, by its name and by its id.");
	const stays = /* @__PURE__ */ new Set([
		...namesTwice,
		...idsTwice,
		...crossed.flatMap(({ name, topicId }) => [name, topicId])
	]);
	return {
		responses,
		names: names.filter((name) => !stays.has(name)),
		topicIds: topicIds.filter((topicId) => !stays.has(topicId))
	};
}
// packages/cluster/broker/src/kafka/handlers/21-delete-records.ts
function deleteRecordsHandler(context) {
	return kafkaHandler(deleteRecords$1, async ({ topics, timeoutMs }, call) => {
		const access = context.authorizer.admit(call);
		return { topics: await Promise.all(topics.map(async ({ name, partitions }) => ({
			name,
			partitions: await Promise.all(partitions.map((asked) => resultOf(context, access, name, asked, timeoutMs)))
		}))) };
	});
}
async function resultOf({ requests }, access, name, { partitionIndex, offset: beforeOffset }, timeoutMs) {
	try {
		const topic = topicFor(requests, access, "deleteRecords", { name });
		if ("code" in topic) throw new RequestError(topic.code, topic.message);
		const { topicId } = topic;
		return {
			partitionIndex,
			errorCode: 0,
			lowWatermark: await deleteRecords(requests, access, {
				topicId,
				partition: partitionIndex,
				beforeOffset
			}, timeoutMs)
		};
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return {
			partitionIndex,
			errorCode: errorNumber(error.code),
			lowWatermark: -1
		};
	}
}
// packages/cluster/broker/src/kafka/handlers/23-offset-for-leader-epoch.ts
function offsetForLeaderEpochHandler(context) {
	return kafkaHandler(offsetForLeaderEpoch, ({ topics }, call) => {
		const access = context.authorizer.admit(call);
		return { topics: topics.map(({ topic, partitions }) => ({
			topic,
			partitions: partitions.map((asked) => epochEnd(context, access, topic, asked))
		})) };
	});
}
function epochEnd({ requests }, access, name, { partition: number, currentLeaderEpoch, leaderEpoch }) {
	const refused = (code) => ({
		errorCode: errorNumber(code),
		partition: number
	});
	const topic = topicFor(requests, access, "findEpochEnd", { name });
	if ("code" in topic) return refused(topic.code);
	const { topicId } = topic;
	const partition = requests.partition(topicId, number);
	if (!isLedHere(partition)) return refused(notLedHere(requests, {
		topicId,
		partition: number
	}).code);
	const fault = epochFault(currentLeaderEpoch, partition.leader.leaderEpoch);
	if (fault !== void 0) return refused(fault.code);
	const end = partition.log.epochs.endOffsetFor(leaderEpoch);
	return {
		errorCode: 0,
		partition: number,
		leaderEpoch: end?.epoch ?? -1,
		endOffset: end?.endOffset ?? -1
	};
}
// packages/cluster/broker/src/kafka/handlers/27-write-txn-markers.ts
const EPOCH_RAISING_VERSION = 2;
function writeTxnMarkersHandler({ requests, authorizer }) {
	const write = async (name, partitionIndex, end) => {
		const topicId = topicByName(requests.image(), name)?.topicId;
		const code = topicId === void 0 ? unknownTopicHere(requests, "name").code : await writeMarker(requests, {
			topicId,
			partition: partitionIndex
		}, end);
		return {
			partitionIndex,
			errorCode: code === void 0 ? 0 : errorNumber(code)
		};
	};
	return kafkaHandler(writeTxnMarkers, async ({ markers }, call) => {
		checkCount$1(markers.flatMap(({ topics }) => topics.flatMap(({ partitionIndexes }) => partitionIndexes)).length, MARKERS_MAX, "markers");
		const denial = authorizer.admit(call).clusterRefusal("writeMarkers");
		const written = markers.map(async (marker) => {
			const end = endOf(marker);
			const topics = marker.topics.map(async ({ name, partitionIndexes }) => {
				if (denial !== void 0) return {
					name,
					partitions: partitionIndexes.map((partitionIndex) => ({
						partitionIndex,
						errorCode: errorNumber(denial.code)
					}))
				};
				return {
					name,
					partitions: await Promise.all(partitionIndexes.map((index) => write(name, index, end)))
				};
			});
			return {
				producerId: marker.producerId,
				topics: await Promise.all(topics)
			};
		});
		return { markers: await Promise.all(written) };
	});
}
function endOf({ producerId, producerEpoch, transactionResult, coordinatorEpoch, transactionVersion }) {
	return {
		producer: {
			producerId,
			producerEpoch
		},
		outcome: transactionResult ? "commit" : "abort",
		coordinatorEpoch,
		raisesEpoch: transactionVersion >= EPOCH_RAISING_VERSION
	};
}
// packages/cluster/broker/src/kafka/handlers/29-describe-acls.ts
function describeAclsHandler(context) {
	return kafkaHandler(describeAcls, (filter, call) => {
		try {
			const acls = listAcls(context, call, aclFilterFromKafka(filter));
			return {
				...told(void 0),
				resources: byPattern(acls.map(aclToKafka))
			};
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			return {
				...told(error),
				resources: []
			};
		}
	});
}
function byPattern(acls) {
	const resources = /* @__PURE__ */ new Map();
	for (const acl of acls) {
		const key = `${acl.resourceType} ${acl.patternType} ${acl.resourceName}`;
		const resource = resources.get(key) ?? {
			...acl,
			acls: []
		};
		resource.acls.push(acl);
		resources.set(key, resource);
	}
	return [...resources.values()];
}
// packages/cluster/broker/src/kafka/handlers/30-create-acls.ts
function createAclsHandler(context) {
	return kafkaHandler(createAcls, async ({ creations }, call) => {
		const acls = creations.map((each) => aclFromKafka({
			...each,
			patternType: each.resourcePatternType
		}));
		const answer = await changeCluster(context, call, forwardCreateAcls, { acls });
		return { results: acls.map((_, index) => told(answer instanceof RequestError ? answer : outcomeAt(answer.outcomes, index))) };
	});
}
// packages/cluster/broker/src/kafka/handlers/31-delete-acls.ts
function deleteAclsHandler(context) {
	return kafkaHandler(deleteAcls, async ({ filters }, call) => {
		const answer = await changeCluster(context, call, forwardDeleteAcls, { filters: filters.map(aclFilterFromKafka) });
		if (answer instanceof RequestError) return { filterResults: filters.map(() => ({
			...told(answer),
			matchingAcls: []
		})) };
		return { filterResults: answer.results.map(({ outcome, acls }) => ({
			...told(outcome),
			matchingAcls: acls.map((acl) => ({
				...told(void 0),
				...aclToKafka(acl)
			}))
		})) };
	});
}
// packages/cluster/broker/src/kafka/broker-loggers.ts
const ROOT = "root";
const LEVELS$1 = /* @__PURE__ */ new Map([
	["TRACE", "debug"],
	["DEBUG", "debug"],
	["INFO", "info"],
	["WARN", "warn"],
	["ERROR", "error"],
	["FATAL", "error"]
]);
function describeLoggers({ level }) {
	return [{
		name: ROOT,
		value: level.toUpperCase()
	}];
}
function askedLevel(changes) {
	let asked;
	for (const { name, value, listChange } of changes) {
		if (listChange !== "unspecified") throw new RequestError("INVALID_REQUEST", `The level of the logger ${name} is not a list. Use the operation SET.`);
		if (name !== ROOT) throw new RequestError("INVALID_CONFIG", `There is no logger ${JSON.stringify(name)}. The only logger is "${ROOT}".`);
		if (value === void 0) throw new RequestError("INVALID_REQUEST", `The level of the logger ${ROOT} cannot be deleted. Set another level.`);
		asked = LEVELS$1.get(value);
		if (asked === void 0) {
			const message = `${JSON.stringify(value)} is not a level of the logger ${ROOT}. Use one of ${[...LEVELS$1.keys()].join(", ")}.`;
			throw new RequestError("INVALID_CONFIG", message);
		}
	}
	return asked;
}
// packages/cluster/broker/src/kafka/handlers/32-describe-configs.ts
const BOOLEAN = 1;
const STRING = 2;
const INTEGERS = {
	32: 3,
	16: 4,
	64: 5
};
const DOUBLE = 6;
const LIST = 7;
const PASSWORD = 9;
const OF_LOGGERS = 6;
const RESOURCE_BYTES = 16384;
const RESOURCES_PER_TURN = 100;
function describeConfigsHandler(context) {
	return kafkaHandler(describeConfigs$1, async (request, call) => {
		const access = context.authorizer.admit(call);
		const { resources } = request;
		call.hold(Math.min(resources.length, RESOURCES_MAX) * RESOURCE_BYTES);
		const results = [];
		const repeats = new Repeats();
		for (const [index, resource] of resources.entries()) {
			const key = `${resource.resourceType} ${resource.resourceName}`;
			if (index >= 1e4) results.push({
				...refused$2(resource, TOO_MANY),
				configs: []
			});
			else results.push(repeats.answer(key, describe$4(context, access, request, resource)));
			if (index % RESOURCES_PER_TURN === 99) await yieldToIo(context.timers);
		}
		return { results };
	});
}
const TOO_MANY = new RequestError("INVALID_REQUEST", `Request the configs of at most ${RESOURCES_MAX} resources at once.`);
function describe$4({ requests, logThreshold }, access, request, resource) {
	try {
		const known = configResourceOf(resource, requests.nodeId);
		if (known === void 0) enforce(access.clusterRefusal("describeClusterConfigs"));
		const { resourceType, configurationKeys: names } = resource;
		const isAsked = ({ name }) => names === null || names.length === 0 || names.includes(name);
		if (resourceType === 8) return {
			...succeeded(resource),
			configs: describeLoggers(logThreshold).filter(isAsked).map(loggerEntryOf)
		};
		if (known === void 0) return {
			...succeeded(resource),
			configs: []
		};
		const configs = describeResource(requests, access, known).filter(isAsked).filter(({ source }) => known.type !== "cluster" || source === "cluster").map((config) => entryOf(config, request)).map((entry) => known.type === "cluster" ? withoutDefault(entry) : entry);
		return {
			...succeeded(resource),
			configs
		};
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return {
			...refused$2(resource, error),
			configs: []
		};
	}
}
function entryOf(config, { includeSynonyms, includeDocumentation }) {
	const { definition, name, value = null, source, synonyms, isReadOnly } = config;
	return {
		name,
		value,
		readOnly: isReadOnly,
		configSource: CONFIG_SOURCES[source],
		isSensitive: isSecret(definition.type),
		synonyms: includeSynonyms ? synonyms.map((each) => ({
			...each,
			source: CONFIG_SOURCES[each.source]
		})) : [],
		configType: typeNumber(definition.type),
		documentation: includeDocumentation ? definition.doc : null
	};
}
function loggerEntryOf({ name, value }) {
	return {
		name,
		value,
		readOnly: false,
		configSource: OF_LOGGERS,
		isSensitive: false
	};
}
function withoutDefault(entry) {
	const { synonyms = [] } = entry;
	return {
		...entry,
		synonyms: synonyms.filter(({ source }) => source === CONFIG_SOURCES.cluster)
	};
}
function typeNumber(type) {
	switch (type.kind) {
		case "boolean": return BOOLEAN;
		case "integer": return INTEGERS[type.bits];
		case "decimal": return DOUBLE;
		case "list": return LIST;
		case "choice":
		case "text": return isSecret(type) ? PASSWORD : STRING;
	}
}
// packages/cluster/broker/src/kafka/altering-configs.ts
async function alterConfigs(context, access, asked, options) {
	const counts = /* @__PURE__ */ new Map();
	for (const { resource } of asked) counts.set(keyOf(resource), (counts.get(keyOf(resource)) ?? 0) + 1);
	const understood = asked.map((alteration) => {
		try {
			if (counts.get(keyOf(alteration.resource)) !== 1) throw new RequestError("INVALID_REQUEST", "The request names this resource twice. Name it once.");
			return understand(context, access, alteration, options.validateOnly);
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			return error;
		}
	});
	const valid = understood.filter((each) => each !== void 0 && !(each instanceof RequestError));
	const outcomes = new Map(valid.map((each, index) => [each, index]));
	const answers = valid.length === 0 ? [] : await ask(context, access, valid, options);
	return asked.map(({ resource }, index) => {
		const alteration = understood[index];
		const error = alteration === void 0 || alteration instanceof RequestError ? alteration : answers[outcomes.get(alteration) ?? -1];
		return error === void 0 ? succeeded(resource) : refused$2(resource, error);
	});
}
function understand({ requests, logThreshold }, access, { resource, changes }, validateOnly) {
	const known = configResourceOf(resource, requests.nodeId);
	if (known === void 0) enforce(access.clusterRefusal("alterClusterConfigs"));
	const asked = changes();
	if (new Set(asked.map(({ name }) => name)).size !== asked.length) throw new RequestError("INVALID_REQUEST", "The request names a config of this resource twice. Name it once.");
	if (resource.resourceType === 8) {
		const { level: before } = logThreshold;
		const level = askedLevel(asked) ?? before;
		if (validateOnly || level === before) return void 0;
		requests.logger.info("log level changed", {
			before,
			level
		});
		access.changed("alterClusterConfigs", `broker-logger ${requests.nodeId}: set level=${level}`, void 0);
		logThreshold.level = level;
		return;
	}
	if (known === void 0) {
		const [first] = asked;
		if (first === void 0) return void 0;
		throw new RequestError("INVALID_CONFIG", `There is no config ${JSON.stringify(first.name)}: resources of this type have no configs yet.`);
	}
	const isVain = ({ name, value }) => value === void 0 && configProblem(known.type, name, void 0) !== void 0;
	return {
		resource: known,
		changes: asked.filter((change) => !isVain(change))
	};
}
async function ask(context, access, alterations, { replace, validateOnly }) {
	const named = ({ resource }) => ({
		resourceType: resource.type,
		resourceName: resource.name
	});
	const request = AlterConfigsRequest.create({
		changes: alterations.flatMap((each) => each.changes.map((change) => ConfigChange.create({
			...named(each),
			...change
		}))),
		resources: alterations.map((each) => ({
			...named(each),
			replace
		})),
		validateOnly
	});
	try {
		const answer = await forwardAlterConfigs({
			services: context,
			access
		}, request);
		return alterations.map(({ resource }, index) => errorOf(answer.resourceOutcomes[index], resource));
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return alterations.map(() => error);
	}
}
function errorOf(outcome, { type }) {
	if (outcome === void 0 || outcome.errorCode === 0) return void 0;
	const code = errorCodeFromNumber(outcome.errorCode);
	return new RequestError(code === "INVALID_CONFIG" && type !== "topic" && type !== "group" ? "INVALID_REQUEST" : code, outcome.message);
}
function keyOf({ resourceType, resourceName }) {
	return `${resourceType} ${resourceName}`;
}
// packages/cluster/broker/src/kafka/handlers/33-alter-configs.ts
function alterConfigsHandler(context) {
	return kafkaHandler(alterConfigs$1, async ({ resources, validateOnly }, call) => {
		const asked = resources.map((resource) => ({
			resource,
			changes: () => {
				if (resource.resourceType === 8) throw new RequestError("INVALID_REQUEST", "Use IncrementalAlterConfigs to change log levels.");
				return resource.configs.map(changeOf$1);
			}
		}));
		return { responses: await alterConfigs(context, context.authorizer.admit(call), asked, {
			replace: true,
			validateOnly
		}) };
	});
}
function changeOf$1({ name, value }) {
	if (value === null) throw new RequestError("INVALID_REQUEST", `${name} has no value. Set a value, or leave the config out.`);
	return {
		name,
		value,
		listChange: "unspecified"
	};
}
// packages/cluster/broker/src/kafka/handlers/34-alter-replica-log-dirs.ts
const NOT_MOVED = "POLICY_VIOLATION";
function alterReplicaLogDirsHandler(context) {
	return kafkaHandler(alterReplicaLogDirs, ({ dirs }, call) => {
		const denial = context.authorizer.admit(call).clusterRefusal("alterReplicaLogDirs");
		const moves = [];
		const results = dirs.flatMap(({ path, topics }) => topics.map(({ name: topic, partitions }) => ({
			topicName: topic,
			partitions: partitions.map((partition) => {
				const replica = {
					topic,
					partition,
					path
				};
				const error = denial?.code ?? placeFault(context, replica);
				if (error === NOT_MOVED) moves.push(replica);
				return {
					partitionIndex: partition,
					errorCode: outcomeNumber(error)
				};
			})
		})));
		if (moves.length > 0) {
			const fields = {
				...moves[0],
				replicas: moves.length
			};
			context.requests.logger.warn("replicas cannot move between directories; write \"any\" in log_dirs", fields);
		}
		return { results };
	});
}
function placeFault({ requests, directories }, { topic, partition, path }) {
	const directory = directories.online.find((each) => each.path === path);
	if (directory === void 0) return directories.offline.some((each) => each.path === path) ? "KAFKA_STORAGE_ERROR" : "LOG_DIR_NOT_FOUND";
	const topicId = topicByName(requests.image(), topic)?.topicId;
	if (topicId === void 0 || requests.partition(topicId, partition) === void 0) return "REPLICA_NOT_AVAILABLE";
	return directory.get(topicId, partition) === void 0 ? NOT_MOVED : void 0;
}
// packages/cluster/broker/src/kafka/handlers/35-describe-log-dirs.ts
function describeLogDirsHandler(context) {
	return kafkaHandler(describeLogDirs, async ({ topics }, call) => {
		const denial = context.authorizer.admit(call).clusterRefusal("describeLogDirs");
		if (denial !== void 0) return {
			errorCode: errorNumber(denial.code),
			results: []
		};
		const isAsked = filterOf$1(topics);
		const { online, offline } = context.directories;
		const usable = online.map((directory) => describe$3(context, directory, isAsked));
		const unusable = offline.map(({ directoryId, path }) => offlineDirectory(path === "" ? directoryId : path));
		return {
			errorCode: 0,
			results: [...await Promise.all(usable), ...unusable]
		};
	});
}
function filterOf$1(topics) {
	if (topics === null) return () => true;
	const asked = /* @__PURE__ */ new Map();
	for (const { topic, partitions } of topics) {
		const numbers = asked.get(topic) ?? /* @__PURE__ */ new Set();
		for (const partition of partitions) numbers.add(partition);
		asked.set(topic, numbers);
	}
	return (topic, partition) => asked.get(topic)?.has(partition) === true;
}
async function describe$3({ disk, requests }, directory, isAsked) {
	const { path } = directory;
	const topics = topicsIn(requests.image(), directory, isAsked);
	try {
		const { totalBytes, freeBytes } = await disk.space(path);
		return {
			errorCode: 0,
			logDir: path,
			topics,
			totalBytes,
			usableBytes: freeBytes,
			isCordoned: isCordoned(requests.image(), requests.nodeId)
		};
	} catch (error) {
		if (!(error instanceof DiskError)) throw error;
		requests.logger.warn("cannot read the free space of a data directory", {
			path,
			err: error
		});
		return offlineDirectory(path);
	}
}
function offlineDirectory(logDir) {
	return {
		errorCode: errorNumber("KAFKA_STORAGE_ERROR"),
		logDir,
		topics: []
	};
}
function topicsIn(image, directory, isAsked) {
	const topics = /* @__PURE__ */ new Map();
	for (const log of directory.logs()) {
		const name = topicById(image, log.name.topicId)?.name;
		if (name === void 0 || !isAsked(name, log.name.partition)) continue;
		const partitions = topics.get(name);
		if (partitions === void 0) topics.set(name, [partitionOf$1(log)]);
		else partitions.push(partitionOf$1(log));
	}
	return [...topics].map(([name, partitions]) => ({
		name,
		partitions
	}));
}
function partitionOf$1({ name, sizeBytes }) {
	return {
		partitionIndex: name.partition,
		partitionSize: sizeBytes,
		offsetLag: 0,
		isFutureKey: false
	};
}
// packages/cluster/broker/src/kafka/handlers/36-sasl-authenticate.ts
function saslAuthenticateHandler() {
	return kafkaHandler(saslAuthenticate, async (request, { sasl }) => {
		if (sasl === void 0) return refusal("ILLEGAL_SASL_STATE", "This listener has no SASL. Connect without a login.");
		const answer = await sasl.authenticate(request.authBytes);
		if (answer.kind === "reply") return {
			...answer,
			errorCode: 0
		};
		return answer.code === void 0 ? void 0 : refusal(answer.code, answer.message);
	});
}
function refusal(code, errorMessage) {
	return {
		errorCode: errorNumber(code),
		errorMessage,
		authBytes: /* @__PURE__ */ new Uint8Array(0)
	};
}
// packages/cluster/broker/src/kafka/handlers/37-create-partitions.ts
const QUOTA_ERROR_FROM_VERSION = 3;
function createPartitionsHandler(context) {
	return kafkaHandler(createPartitions, async ({ topics, timeoutMs, validateOnly }, call) => {
		const access = context.authorizer.admit(call);
		const twice = repeated(topics.map(({ name }) => name));
		const results = [...twice].map((name) => ({
			...told(new RequestError("INVALID_REQUEST", "The request names this topic twice.")),
			name
		}));
		const asked = topics.filter((topic) => {
			const { name } = topic;
			if (twice.has(name)) return false;
			const cost = costOfGrowth(context.requests.image(), {
				topics: [growTopic(topic)],
				validateOnly
			});
			const refusal = access.refusal("createPartitions", name) ?? mutationRefusal(call, cost, QUOTA_ERROR_FROM_VERSION);
			if (refusal !== void 0) results.push({
				...told(refusal),
				name
			});
			return refusal === void 0;
		});
		if (asked.length === 0) return { results };
		const answer = await changeCluster(context, call, forwardCreatePartitions, {
			topics: asked.map(growTopic),
			validateOnly
		}, timeoutMs);
		if (!validateOnly) await awaitServed(context, asked.map(({ name }) => name));
		for (const [index, { name }] of asked.entries()) results.push({
			...told(answer instanceof RequestError ? answer : outcomeAt(answer.outcomes, index)),
			name
		});
		return { results };
	});
}
function growTopic({ name, count, assignments }) {
	const given = assignments ?? [];
	const first = count - given.length;
	return GrowTopic.create({
		name,
		partitions: count,
		assignments: given.map(({ brokerIds }, index) => ({
			partition: first + index,
			brokerIds
		}))
	});
}
// packages/cluster/broker/src/kafka/handlers/43-elect-leaders.ts
const PREFERRED = 0;
const UNCLEAN = 1;
const ERROR_FROM_VERSION = 1;
function electLeadersHandler(context) {
	return kafkaHandler(electLeaders, async ({ electionType, topicPartitions, timeoutMs }, call) => {
		if (electionType !== PREFERRED && electionType !== UNCLEAN) return {
			errorCode: errorNumber("INVALID_REQUEST"),
			replicaElectionResults: []
		};
		const unclean = electionType === UNCLEAN;
		let partitions;
		try {
			if (!topicPartitions?.some((each) => each.partitions.length > 0)) enforce(context.authorizer.admit(call).clusterRefusal("electLeaders"));
			partitions = topicPartitions === null ? electable(context, unclean) : topicPartitions.flatMap(namesOf$1);
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			return {
				errorCode: errorNumber(error.code),
				replicaElectionResults: []
			};
		}
		if (partitions.length === 0) return {
			errorCode: 0,
			replicaElectionResults: []
		};
		const answer = await changeCluster(context, call, forwardElectLeaders, {
			partitions,
			unclean
		}, timeoutMs);
		const results = /* @__PURE__ */ new Map();
		for (const [index, { topic, partition: partitionId }] of partitions.entries()) {
			const outcome = told(answer instanceof RequestError ? answer : outcomeAt(answer.outcomes, index));
			if (topicPartitions === null && outcome.errorCode === errorNumber("ELECTION_NOT_NEEDED")) continue;
			const result = {
				partitionId,
				...outcome
			};
			const others = results.get(topic);
			if (others === void 0) results.set(topic, [result]);
			else others.push(result);
		}
		return {
			errorCode: answer instanceof RequestError && call.apiVersion >= ERROR_FROM_VERSION ? errorNumber(answer.code) : 0,
			replicaElectionResults: [...results].map(([topic, partitionResult]) => ({
				topic,
				partitionResult
			}))
		};
	});
}
function namesOf$1(of) {
	return of.partitions.map((partition) => ({
		topic: of.topic,
		partition
	}));
}
function electable({ requests }, unclean) {
	checkCurrent(requests.isCurrent);
	const needsLeader = ({ leader, replicas }) => unclean ? leader === -1 : leader !== replicas[0]?.brokerId;
	return partitionsWhere(requests.image(), needsLeader);
}
function partitionsWhere(image, holds) {
	return [...image.topics.values()].flatMap(({ name: topic, partitions }) => partitions.filter(holds).map(({ partition }) => ({
		topic,
		partition
	})));
}
// packages/cluster/broker/src/kafka/handlers/44-incremental-alter-configs.ts
const SET = 0;
const DELETE = 1;
const APPEND = 2;
const SUBTRACT = 3;
function incrementalAlterConfigsHandler(context) {
	return kafkaHandler(incrementalAlterConfigs, async ({ resources, validateOnly }, call) => {
		const asked = resources.map((resource) => ({
			resource,
			changes: () => resource.configs.map(changeOf)
		}));
		return { responses: await alterConfigs(context, context.authorizer.admit(call), asked, {
			replace: false,
			validateOnly
		}) };
	});
}
function changeOf({ name, configOperation, value }) {
	if (configOperation === DELETE) return {
		name,
		value: void 0,
		listChange: "unspecified"
	};
	if (value === null) throw new RequestError("INVALID_REQUEST", `${name} has no value. Set a value, or delete the config.`);
	switch (configOperation) {
		case SET: return {
			name,
			value,
			listChange: "unspecified"
		};
		case APPEND: return {
			name,
			value,
			listChange: "append"
		};
		case SUBTRACT: return {
			name,
			value,
			listChange: "subtract"
		};
		default: throw new RequestError("INVALID_REQUEST", `${configOperation} is not a valid config operation.`);
	}
}
// packages/cluster/broker/src/kafka/handlers/45-alter-partition-reassignments.ts
function alterPartitionReassignmentsHandler(context) {
	return kafkaHandler(alterPartitionReassignments, async (request, call) => {
		const { allowReplicationFactorChange, timeoutMs } = request;
		const asked = {
			reassignments: reassignmentsOf(request),
			allowReplicationFactorChange
		};
		const answer = await changeCluster(context, call, forwardReassignments, asked, timeoutMs);
		if (answer instanceof RequestError) return {
			allowReplicationFactorChange,
			...told(answer),
			responses: []
		};
		let next = 0;
		return {
			allowReplicationFactorChange,
			errorCode: 0,
			responses: request.topics.map(({ name, partitions }) => ({
				name,
				partitions: partitions.map(({ partitionIndex }) => ({
					partitionIndex,
					...told(outcomeAt(answer.outcomes, next++))
				}))
			}))
		};
	});
}
function reassignmentsOf({ topics }) {
	return topics.flatMap(({ name, partitions }) => partitions.map(({ partitionIndex, replicas }) => ({
		topic: name,
		partition: partitionIndex,
		replicas: replicas === null ? void 0 : { brokerIds: replicas }
	})));
}
// packages/cluster/broker/src/kafka/handlers/46-list-partition-reassignments.ts
function listPartitionReassignmentsHandler(context) {
	return kafkaHandler(listPartitionReassignments, ({ topics }, call) => {
		const denial = context.authorizer.admit(call).clusterRefusal("listReassignments");
		if (denial !== void 0) return {
			...told(denial),
			topics: []
		};
		const image = context.requests.image();
		if (topics === null) return {
			errorCode: 0,
			topics: [...image.topics.values()].flatMap((each) => moving(each))
		};
		const asked = /* @__PURE__ */ new Map();
		for (const { name, partitionIndexes } of topics) {
			const numbers = getOrCreate(asked, name, () => /* @__PURE__ */ new Set());
			for (const partition of partitionIndexes) numbers.add(partition);
		}
		return {
			errorCode: 0,
			topics: [...asked].flatMap(([name, numbers]) => {
				const topic = topicByName(image, name);
				return topic === void 0 ? [] : moving(topic, numbers);
			})
		};
	});
}
function moving({ name, partitions }, numbers) {
	const found = partitions.filter((each) => isReassigning(each) && (numbers === void 0 || numbers.has(each.partition)));
	return found.length === 0 ? [] : [{
		name,
		partitions: found.map(described)
	}];
}
function described({ partition, replicas, addingReplicas, removingReplicas }) {
	return {
		partitionIndex: partition,
		replicas: replicas.map(({ brokerId }) => brokerId),
		addingReplicas,
		removingReplicas
	};
}
// packages/cluster/broker/src/kafka/handlers/48-describe-client-quotas.ts
const MATCHES = [
	"name",
	"default",
	"any"
];
function describeClientQuotasHandler({ requests, authorizer }) {
	return kafkaHandler(describeClientQuotas$1, ({ components, strict }, call) => {
		try {
			return {
				errorCode: 0,
				entries: describeClientQuotas(requests.image(), authorizer.admit(call), {
					filters: components.map(filterOf),
					strict
				}).map(({ entity, values }) => ({
					entity: entity.map(({ type, name }) => ({
						entityType: type,
						entityName: name ?? null
					})),
					values
				}))
			};
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			return {
				errorCode: errorNumber(error.code),
				errorMessage: error.message,
				entries: null
			};
		}
	});
}
function filterOf({ entityType: type, matchType, match: name }) {
	const match = MATCHES[matchType];
	if (match === void 0) throw new RequestError("INVALID_REQUEST", `There is no match type ${matchType}.`);
	if (match === "name" !== (name !== null)) throw new RequestError("INVALID_REQUEST", "A match by name requires a name; other match types must not have one.");
	return {
		type,
		match,
		name: name ?? ""
	};
}
// packages/cluster/broker/src/kafka/handlers/49-alter-client-quotas.ts
function alterClientQuotasHandler(context) {
	return kafkaHandler(alterClientQuotas, async (request, call) => {
		try {
			const answer = await forwardAlterClientQuotas({
				services: context,
				access: context.authorizer.admit(call)
			}, toController$1(request));
			return respond$1(request, (index) => outcomeAt(answer.outcomes, index));
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			return respond$1(request, () => ({
				errorCode: errorNumber(error.code),
				message: error.message
			}));
		}
	});
}
function toController$1({ entries, validateOnly }) {
	return AlterClientQuotasRequest.create({
		validateOnly,
		alterations: entries.map(({ entity, ops }) => ({
			entity: entity.map(({ entityType, entityName }) => ({
				type: entityType,
				name: entityName ?? void 0
			})),
			changes: ops.map(({ key, value, remove }) => ({
				key,
				value: remove ? void 0 : value
			}))
		}))
	});
}
function respond$1({ entries }, outcomeOf) {
	return { entries: entries.map(({ entity }, index) => {
		const { errorCode, message } = outcomeOf(index);
		return {
			errorCode,
			errorMessage: errorCode === 0 ? null : message,
			entity
		};
	}) };
}
// packages/cluster/broker/src/kafka/scram-mechanisms.ts
const MECHANISMS = [
	"unspecified",
	"sha-256",
	"sha-512"
];
function scramMechanism(number) {
	return MECHANISMS[number] ?? "unspecified";
}
function scramMechanismNumber(mechanism) {
	return MECHANISMS.indexOf(mechanism);
}
// packages/cluster/broker/src/kafka/handlers/50-describe-user-scram-credentials.ts
function describeUserScramCredentialsHandler({ requests, authorizer }) {
	return kafkaHandler(describeUserScramCredentials, ({ users }, call) => {
		try {
			return {
				errorCode: 0,
				results: describeScramCredentials(requests.image(), authorizer.admit(call), users?.map(({ name }) => name) ?? []).map(({ user, outcome, credentials }) => ({
					user,
					errorCode: outcome?.errorCode ?? 0,
					errorMessage: outcome?.message || null,
					credentialInfos: credentials.map(({ mechanism, iterations }) => ({
						mechanism: scramMechanismNumber(mechanism),
						iterations
					}))
				}))
			};
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			return {
				...told(error),
				results: []
			};
		}
	});
}
// packages/cluster/broker/src/kafka/handlers/51-alter-user-scram-credentials.ts
function alterUserScramCredentialsHandler(context) {
	return kafkaHandler(alterUserScramCredentials, async (request, call) => {
		try {
			return { results: (await forwardAlterScramCredentials({
				services: context,
				access: context.authorizer.admit(call)
			}, toController(request))).outcomes.map(({ user, outcome }) => {
				const { errorCode, message } = outcome ?? {
					errorCode: 0,
					message: ""
				};
				return {
					user,
					errorCode,
					errorMessage: errorCode === 0 ? null : message
				};
			}) };
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			const users = new Set([...request.deletions, ...request.upsertions].map(({ name }) => name));
			const errorCode = errorNumber(error.code);
			return { results: [...users].map((user) => ({
				user,
				errorCode,
				errorMessage: error.message
			})) };
		}
	});
}
function toController({ deletions, upsertions }) {
	return {
		deletions: deletions.map(({ name, mechanism }) => ({
			user: name,
			mechanism: scramMechanism(mechanism)
		})),
		upsertions: upsertions.map(({ name, mechanism, iterations, salt, saltedPassword }) => {
			return {
				user: name,
				mechanism: scramMechanism(mechanism),
				iterations,
				salt,
				saltedPassword
			};
		})
	};
}
// packages/cluster/broker/src/kafka/raft-voters.ts
const CONTROLLER_LISTENER = "CONTROLLER";
function voterProblem({ requests }, voter) {
	const { clusterId } = requests.image();
	if (voter.clusterId !== null && voter.clusterId !== clusterId) {
		const message = `This is cluster ${clusterId}, not ${voter.clusterId}. Send the request to a broker of that cluster.`;
		return new RequestError("INCONSISTENT_CLUSTER_ID", message);
	}
	if (voter.voterId < 0) return new RequestError("INVALID_REQUEST", `${voter.voterId} is not a valid controller id.`);
	if (voter.voterDirectoryId !== "AAAAAAAAAAAAAAAAAAAAAA") return void 0;
	return new RequestError("INVALID_REQUEST", "The directory id is missing. It is required: a controller with a new disk is a different voter.");
}
// packages/cluster/broker/src/kafka/handlers/55-describe-quorum.ts
const TOPIC = "__cluster_metadata";
const UNKNOWN$1 = -1;
const EPOCH_END = 2 ** 31;
function describeQuorumHandler(context) {
	return kafkaHandler(describeQuorum, async ({ topics }, call) => {
		const denial = context.authorizer.admit(call).clusterRefusal("describeQuorum");
		if (denial !== void 0) return {
			...told(denial),
			topics: []
		};
		if (!isOfQuorum(topics)) return unknownPartitions(topics);
		const answer = await orRefusal(askController(context, ControllerService.describeQuorum, {}));
		if (answer instanceof RequestError) return {
			...told(answer),
			topics: []
		};
		const partition = partitionOf(answer, context.requests.clock.wallMs());
		return {
			...told(void 0),
			topics: [{
				topicName: TOPIC,
				partitions: [partition]
			}],
			nodes: answer.voters.map(({ nodeId, address }) => ({
				nodeId,
				listeners: [{
					name: CONTROLLER_LISTENER,
					...parseAddress(address)
				}]
			}))
		};
	});
}
function isOfQuorum(topics) {
	const [topic, ...others] = topics;
	return others.length === 0 && topic?.partitions.length === 1 && topic.topicName === TOPIC && topic.partitions[0]?.partitionIndex === 0;
}
function unknownPartitions(topics) {
	const errorCode = errorNumber("UNKNOWN_TOPIC_OR_PARTITION");
	const errorMessage = `the quorum is partition 0 of ${TOPIC}; request only that partition`;
	const nothing = {
		leaderId: UNKNOWN$1,
		leaderEpoch: UNKNOWN$1,
		highWatermark: UNKNOWN$1,
		currentVoters: [],
		observers: []
	};
	return {
		errorCode: 0,
		topics: topics.map(({ topicName, partitions }) => ({
			topicName,
			partitions: partitions.map(({ partitionIndex }) => ({
				partitionIndex,
				errorCode,
				errorMessage,
				...nothing
			}))
		}))
	};
}
function partitionOf({ leaderId, epoch, commitOffset, voters, observers }, wallMs) {
	const stateOf = (replica) => {
		const { nodeId: replicaId, directoryId, logEndOffset, lastContactMs, behindMs } = replica;
		return {
			replicaId,
			replicaDirectoryId: directoryId === "" ? ZERO_UUID : directoryId,
			logEndOffset: logEndOffset < 0 ? UNKNOWN$1 : logEndOffset + 1,
			lastFetchTimestamp: timeOf(lastContactMs, wallMs),
			lastCaughtUpTimestamp: timeOf(behindMs, wallMs)
		};
	};
	return {
		partitionIndex: 0,
		errorCode: 0,
		leaderId,
		leaderEpoch: epoch < EPOCH_END ? epoch : UNKNOWN$1,
		highWatermark: commitOffset + 1,
		currentVoters: voters.map(stateOf),
		observers: observers.map(stateOf)
	};
}
function timeOf(ageMs, wallMs) {
	return ageMs < 0 ? UNKNOWN$1 : wallMs - ageMs;
}
// packages/cluster/broker/src/kafka/handlers/57-update-features.ts
const UPGRADE_TYPES = [
	1,
	2,
	3
];
function updateFeaturesHandler(context) {
	return kafkaHandler(updateFeatures, async ({ featureUpdates, timeoutMs, validateOnly }, call) => {
		const denial = context.authorizer.admit(call).clusterRefusal("updateFeatures");
		if (denial !== void 0) return {
			...told(denial),
			results: []
		};
		const { features } = context.requests.image();
		const error = problemOf(featureUpdates, features) ?? await update(context, call, featureUpdates, {
			timeoutMs,
			validateOnly
		});
		const results = error === void 0 ? featureUpdates.map(({ feature }) => ({
			...told(void 0),
			feature
		})) : [];
		return {
			...told(error),
			results
		};
	});
}
function problemOf(updates, features) {
	const [twice] = repeated(updates.map(({ feature }) => feature));
	if (twice !== void 0) return new RequestError("INVALID_REQUEST", `The request names ${twice} twice. Name it once.`);
	for (const { feature, maxVersionLevel: level, upgradeType } of updates) {
		const invalid = (message) => new RequestError("INVALID_UPDATE_VERSION", message);
		const known = KAFKA_FEATURES.find(({ name }) => name === feature);
		if (known === void 0) return invalid(`There is no feature "${feature}". ApiVersions lists the supported features.`);
		if (!UPGRADE_TYPES.includes(upgradeType)) return invalid(`There is no upgrade type ${upgradeType}.`);
		if (level < 0 || level > known.maxLevel) return invalid(`${feature} cannot be at level ${level}: this broker supports ${known.minLevel} to ${known.maxLevel}.`);
		const fixed = builtInLevel(feature, features);
		if (fixed !== void 0 && fixed !== level) return invalid(`The level of ${feature} is fixed at ${fixed}.`);
	}
}
async function update(context, call, updates, { timeoutMs, validateOnly }) {
	for (const { feature: name, maxVersionLevel: level } of updates) {
		if (builtInLevel(name, context.requests.image().features) !== void 0) continue;
		const answer = await changeCluster(context, call, forwardUpdateFeatures, {
			name,
			level,
			validateOnly
		}, timeoutMs);
		if (answer instanceof RequestError) return answer;
	}
}
// packages/cluster/broker/src/kafka/handlers/60-describe-cluster.ts
const BROKERS = 1;
const CONTROLLERS = 2;
function describeClusterHandler(context) {
	return kafkaHandler(describeCluster, (request, call) => {
		const { listener } = call;
		const { clusterId, brokers } = context.requests.image();
		const { endpointType } = request;
		if (endpointType !== BROKERS) return {
			errorCode: errorNumber(endpointType === CONTROLLERS ? "MISMATCHED_ENDPOINT_TYPE" : "UNSUPPORTED_ENDPOINT_TYPE"),
			errorMessage: "a broker can only list brokers: controllers do not support the Kafka protocol",
			endpointType,
			clusterId,
			brokers: []
		};
		return {
			errorCode: 0,
			endpointType,
			clusterId,
			controllerId: context.requests.nodeId,
			brokers: [...brokers.values()].flatMap((broker) => {
				const node = kafkaNode(broker, listener);
				if (node === void 0 || broker.fenced && !request.includeFencedBrokers) return [];
				return [{
					brokerId: node.nodeId,
					host: node.host,
					port: node.port,
					rack: node.rack,
					isFenced: broker.fenced
				}];
			}),
			clusterAuthorizedOperations: request.includeClusterAuthorizedOperations ? clusterOperations(context.authorizer.admit(call)) : OPERATIONS_UNTOLD
		};
	});
}
// packages/cluster/broker/src/kafka/handlers/61-describe-producers.ts
function describeProducersHandler({ requests, authorizer }) {
	const describeOne = (access, name, partitionIndex) => {
		try {
			const topic = topicFor(requests, access, "describeProducers", { name });
			if ("code" in topic) throw new RequestError(topic.code, topic.message);
			const { topicId } = topic;
			return {
				partitionIndex,
				errorCode: 0,
				activeProducers: describeProducers(requests, access, {
					topicId,
					partition: partitionIndex
				}).map(({ transactionStartOffset: currentTxnStartOffset, ...producer }) => {
					return {
						...producer,
						currentTxnStartOffset
					};
				})
			};
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			const { code, message } = error;
			return {
				partitionIndex,
				errorCode: errorNumber(code),
				errorMessage: message,
				activeProducers: []
			};
		}
	};
	return kafkaHandler(describeProducers$1, ({ topics }, call) => {
		const access = authorizer.admit(call);
		const repeats = new Repeats();
		return { topics: topics.map(({ name, partitionIndexes }) => {
			const answer = (index) => repeats.answer(`${index} ${name}`, describeOne(access, name, index));
			return {
				name,
				partitions: partitionIndexes.map(answer)
			};
		}) };
	});
}
// packages/cluster/broker/src/kafka/handlers/64-unregister-broker.ts
function unregisterBrokerHandler(context) {
	return kafkaHandler(unregisterBroker, async ({ brokerId }, call) => {
		const answer = await changeCluster(context, call, forwardUnregisterBroker, {
			brokerId,
			onlyIfEmpty: false
		});
		return told(answer instanceof RequestError ? answer : void 0);
	});
}
// packages/cluster/broker/src/kafka/handlers/74-list-config-resources.ts
const ALL_KINDS_FROM_VERSION = 1;
function listConfigResourcesHandler(context) {
	return kafkaHandler(listConfigResources, ({ resourceTypes }, call) => {
		const denial = context.authorizer.admit(call).clusterRefusal("describeClusterConfigs");
		if (denial !== void 0) return {
			errorCode: errorNumber(denial.code),
			configResources: []
		};
		const { apiVersion } = call;
		const all = apiVersion < ALL_KINDS_FROM_VERSION ? [16] : RESOURCE_TYPES;
		const wanted = new Set(resourceTypes.length === 0 ? all : resourceTypes);
		if ([...wanted].some((type) => !RESOURCE_TYPES.includes(type))) return {
			errorCode: errorNumber("UNSUPPORTED_VERSION"),
			configResources: []
		};
		if (wanted.has(2) && !context.requests.isCurrent()) return {
			errorCode: errorNumber("REQUEST_TIMED_OUT"),
			configResources: []
		};
		const image = context.requests.image();
		return {
			errorCode: 0,
			configResources: [...wanted].flatMap((resourceType) => namesOf(image, resourceType).map((resourceName) => ({
				resourceType,
				resourceName
			})))
		};
	});
}
function namesOf(image, resourceType) {
	if (resourceType === 2) return [...image.topics.values()].map(({ name }) => name);
	if (resourceType === 4 || resourceType === 8) return [...image.brokers.keys()].map(String);
	if (resourceType === 32) return [...image.configs.values()].flatMap(({ type, name }) => type === "group" ? [name] : []);
	return [];
}
// packages/cluster/broker/src/kafka/handlers/75-describe-topic-partitions.ts
const PARTITIONS_MAX$1 = 2e3;
function describeTopicPartitionsHandler(context) {
	return kafkaHandler(describeTopicPartitions, (request, call) => page(context.requests, context.authorizer.admit(call), request));
}
function page(requests, access, { topics, responsePartitionLimit, cursor }) {
	if (topics.length === 0) checkCurrent(requests.isCurrent);
	const image = requests.image();
	const names = topics.length === 0 ? [...image.topics.values()].map(({ name }) => name).filter((name) => access.allows("describeTopic", name)) : topics.map(({ name }) => name);
	const from = cursor?.topicName ?? "";
	const wanted = [...new Set(names)].filter((name) => name >= from).sort(byBytes);
	const described = [];
	let room = Math.max(1, Math.min(responsePartitionLimit, PARTITIONS_MAX$1));
	for (const name of wanted) {
		const topic = access.allows("describeTopic", name) ? topicByName(image, name) : void 0;
		if (topic === void 0) {
			described.push(unknown(requests, access, name));
			continue;
		}
		const start = name === cursor?.topicName ? Math.max(0, cursor.partitionIndex) : 0;
		if (room === 0) return {
			topics: described,
			nextCursor: {
				topicName: name,
				partitionIndex: start
			}
		};
		const end = Math.min(topic.partitions.length, start + room);
		described.push({
			...describe$2(image, topic, {
				start,
				end
			}),
			topicAuthorizedOperations: topicOperations(access, name)
		});
		room -= Math.max(0, end - start);
		if (end < topic.partitions.length) return {
			topics: described,
			nextCursor: {
				topicName: name,
				partitionIndex: end
			}
		};
	}
	return { topics: described };
}
function describe$2(image, topic, of) {
	return {
		errorCode: 0,
		name: topic.name,
		topicId: topic.topicId,
		isInternal: isInternalTopic(topic.name),
		partitions: topic.partitions.slice(of.start, of.end).map((state) => ({
			...partitionFacts(image, state),
			eligibleLeaderReplicas: state.elr,
			lastKnownElr: []
		}))
	};
}
function unknown(requests, access, name) {
	const missing = topicNameProblem(name) === void 0 ? unknownTopic$1(requests, "name").code : "INVALID_TOPIC_EXCEPTION";
	return {
		errorCode: errorNumber(access.refusal("describeTopic", name)?.code ?? missing),
		name,
		topicId: ZERO_UUID,
		partitions: []
	};
}
function byBytes(left, right) {
	return left < right ? -1 : left > right ? 1 : 0;
}
// packages/cluster/broker/src/share/share-fetching.ts
const WAIT_MS_MAX$1 = 6e4;
var SharedFetch = class {
	memberId;
	of;
	led;
	refused;
	records;
	#owner;
	constructor(owner, memberId, of, led) {
		this.#owner = owner;
		this.memberId = memberId;
		this.of = of;
		this.led = "code" in led ? void 0 : led;
		this.refused = "code" in led ? led : void 0;
	}
	wants() {
		const denial = this.led && shareDenial(this.#owner.access, this.led.key);
		if (denial === void 0) return this.#owner.wanted();
		this.failed(denial);
	}
	deliver(records) {
		this.records = records;
		this.#owner.delivered(records);
	}
	passedOver() {
		this.#owner.endHeadStart();
	}
	failed(refused) {
		this.refused = refused;
		this.#owner.changed();
	}
};
var ShareFetching = class {
	queued = false;
	partitions;
	access;
	#ports;
	#bounds;
	#records = 0;
	#bytes = 0;
	#hasNews = false;
	#isOver = false;
	#timer;
	#done;
	#resume;
	constructor(ports, { memberId, access }, partitions, bounds) {
		this.#ports = ports;
		this.access = access;
		this.#bounds = bounds;
		this.partitions = partitions.map(({ of, led }) => new SharedFetch(this, memberId, of, led));
		this.#hasNews = this.partitions.some(({ refused }) => refused !== void 0);
	}
	get bytes() {
		return this.#bytes;
	}
	run() {
		const [first] = this.partitions;
		if (first?.led === void 0 || this.wanted() === void 0) return this.#askOthers();
		first.led.request(first);
		if (!first.led.prepares(first)) return this.#askOthers();
		return new Promise((resume) => {
			this.#resume = resume;
		}).then(() => this.#askOthers());
	}
	endHeadStart() {
		this.#resume?.();
		this.#resume = void 0;
	}
	#askOthers() {
		for (const each of this.partitions.slice(1)) {
			if (this.wanted() === void 0) break;
			each.led?.request(each);
		}
		if (this.#isOver || this.#hasNews || this.#bounds.waitMs <= 0 || this.partitions.length === 0) {
			this.end();
			return;
		}
		this.#timer = this.#ports.timers.after(Math.min(this.#bounds.waitMs, WAIT_MS_MAX$1), () => this.end());
		return new Promise((resolve) => {
			this.#done = resolve;
		});
	}
	wanted() {
		const { recordsMax, bytesMax, isWholeBatches } = this.#bounds;
		const [records, bytes] = [recordsMax - this.#records, bytesMax - this.#bytes];
		if (this.#isOver || records <= 0 || bytes <= 0) return void 0;
		return {
			recordsMax: records,
			bytesMax: bytes,
			isWholeBatches
		};
	}
	delivered({ acquired, bytes }) {
		for (const { first, end } of acquired) this.#records += end - first;
		this.#bytes += bytes;
		this.changed();
	}
	changed() {
		this.#hasNews = true;
		this.endHeadStart();
		if (this.#done !== void 0) this.#ports.turn.send(this);
	}
	runTurn() {
		this.end();
	}
	end() {
		if (this.#isOver) return;
		this.#isOver = true;
		this.#timer?.cancel();
		for (const each of this.partitions) each.led?.cancel(each);
		this.endHeadStart();
		this.#done?.();
	}
};
// packages/cluster/broker/src/kafka/share-acknowledgements.ts
const TYPES = [
	"gap",
	"accept",
	"release",
	"reject",
	"renew"
];
function acknowledgeAll(share, from, topics) {
	const { access, groupId, memberId, mayRenew } = from;
	const outcomes = [];
	const refuse = (of, error) => {
		outcomes.push(Promise.resolve({
			...of,
			error
		}));
	};
	for (const { topicId, partitions } of topics) for (const { partitionIndex: partition, acknowledgementBatches } of partitions) {
		if (acknowledgementBatches.length === 0) continue;
		const of = {
			topicId,
			partition
		};
		const acknowledgements = decoded(acknowledgementBatches, mayRenew);
		if (acknowledgements === void 0) {
			refuse(of, {
				code: "INVALID_REQUEST",
				message: "the acknowledgements are not valid"
			});
			continue;
		}
		const led = share.lead({
			groupId,
			...of
		}, memberId, access);
		if ("code" in led) refuse(of, led);
		else {
			const isRefusedRenewal = led.refusesRenewal(acknowledgements);
			const applied = led.acknowledge(memberId, acknowledgements);
			outcomes.push(applied.then((code) => ({
				...of,
				error: explained(code, isRefusedRenewal)
			})));
		}
	}
	return Promise.all(outcomes);
}
function decoded(batches, mayRenew) {
	const acknowledgements = [];
	for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
		const count = lastOffset - firstOffset + 1;
		if (count < 1 || acknowledgeTypes.length !== 1 && acknowledgeTypes.length !== count) return void 0;
		for (const [index, number] of acknowledgeTypes.entries()) {
			const type = TYPES[number];
			if (type === void 0 || type === "renew" && !mayRenew) return void 0;
			const first = firstOffset + index;
			const end = acknowledgeTypes.length === 1 ? lastOffset + 1 : first + 1;
			const before = acknowledgements.at(-1);
			if (before?.type === type && before.end === first) acknowledgements[acknowledgements.length - 1] = {
				...before,
				end
			};
			else acknowledgements.push({
				first,
				end,
				type
			});
		}
	}
	return acknowledgements;
}
function explained(code, isRefusedRenewal) {
	if (code === void 0) return void 0;
	if (code !== "INVALID_RECORD_STATE") return {
		code,
		message: code
	};
	if (isRefusedRenewal) return {
		code,
		message: "the group renews no locks (share.renew.acknowledge.enable)"
	};
	return {
		code,
		message: "the member no longer has all of these records; they are delivered again"
	};
}
// packages/cluster/broker/src/kafka/handlers/78-share-fetch.ts
const NO_RECORDS = /* @__PURE__ */ new Uint8Array(0);
const NO_LEADER$1 = {
	leaderId: -1,
	leaderEpoch: -1
};
const RECORD_LIMIT_MODE = 1;
const PARTITION_BYTES = 512;
function shareFetchHandler(context) {
	const { share, requests, timers } = context;
	return kafkaHandler(shareFetch, async (request, call) => {
		const { groupId, memberId, isRenewAck } = request;
		const refused = (code, errorMessage) => {
			return {
				errorCode: errorNumber(code),
				errorMessage,
				acquisitionLockTimeoutMs: 0,
				responses: [],
				nodeEndpoints: []
			};
		};
		if (!share.isEnabled) return refused("UNSUPPORTED_VERSION", "share groups need level 6 of metadata.version");
		if (groupId === null || memberId === null || memberId === "") return refused("INVALID_REQUEST", "the request names no group or no member");
		const access = context.authorizer.admit(call);
		const denial = access.refusal("joinGroup", groupId);
		if (denial !== void 0) return refused(denial.code, denial.message);
		if (isRenewAck && (request.maxWaitMs > 0 || request.maxRecords > 0 || request.maxBytes > 0)) return refused("INVALID_REQUEST", "a request that renews locks cannot fetch records");
		if (request.topics.some(({ partitions }) => {
			return partitions.some(({ acknowledgementBatches }) => acknowledgementBatches.length > 0);
		}) && request.shareSessionEpoch === 0) return refused("INVALID_REQUEST", "a new share session has nothing to acknowledge");
		const opened = share.sessions.fetch({
			groupId,
			memberId,
			epoch: request.shareSessionEpoch,
			added: partitionsOf(request.topics),
			forgotten: request.forgottenTopicsData.flatMap(({ topicId, partitions }) => {
				return partitions.map((partition) => ({
					topicId,
					partition
				}));
			}),
			whenDisconnected: (run) => call.whenDisconnected(run)
		});
		if (opened.kind === "refused") return refused(opened.code, "open a new share session");
		const { session } = opened;
		const acknowledged = acknowledgeAll(share, {
			access,
			groupId,
			memberId,
			mayRenew: isRenewAck
		}, request.topics);
		if (opened.kind === "last") {
			const outcomes = await acknowledged;
			share.sessions.end(session);
			return respond(context, call, groupId, [], outcomes);
		}
		call.hold(session.partitions.size * PARTITION_BYTES);
		const partitions = [...session.partitions.values()].map((of) => ({
			of,
			led: share.lead({
				groupId,
				...of
			}, memberId, access)
		}));
		const fetching = new ShareFetching({
			timers,
			turn: requests.turn
		}, {
			memberId,
			access
		}, partitions, {
			waitMs: request.maxWaitMs,
			bytesMax: Math.min(request.maxBytes, context.quotas.responseBytesMax(call)),
			recordsMax: request.maxRecords,
			isWholeBatches: request.shareAcquireMode !== RECORD_LIMIT_MODE
		});
		call.onClose(() => fetching.end());
		await fetching.run();
		if (fetching.bytes > 0) call.throttle.charge("consumer_byte_rate", call, fetching.bytes);
		return respond(context, call, groupId, fetching.partitions, await acknowledged);
	});
}
function partitionsOf(topics) {
	return topics.flatMap(({ topicId, partitions }) => {
		return partitions.map(({ partitionIndex: partition }) => ({
			topicId,
			partition
		}));
	});
}
function respond({ requests, share }, call, groupId, fetched, acknowledged) {
	const hints = new LeaderHints(requests, call.listener);
	const topics = /* @__PURE__ */ new Map();
	const add = ({ topicId, partition }, data) => {
		const partitions = topics.get(topicId) ?? /* @__PURE__ */ new Map();
		topics.set(topicId, partitions);
		const before = partitions.get(partition) ?? {
			partitionIndex: partition,
			errorCode: 0,
			acknowledgeErrorCode: 0,
			currentLeader: NO_LEADER$1,
			records: NO_RECORDS,
			acquiredRecords: []
		};
		partitions.set(partition, {
			...before,
			...data
		});
	};
	for (const { of, error } of acknowledged.map((each) => ({
		of: each,
		error: each.error
	}))) add(of, {
		acknowledgeErrorCode: error === void 0 ? 0 : errorNumber(error.code),
		acknowledgeErrorMessage: error?.message ?? null,
		currentLeader: (error && hints.leaderOf(error.code, of)) ?? NO_LEADER$1
	});
	for (const { of, refused, records, led } of fetched) if (refused !== void 0) {
		const { code, message } = refused;
		add(of, {
			errorCode: errorNumber(code),
			errorMessage: message,
			currentLeader: hints.leaderOf(code, of) ?? NO_LEADER$1
		});
	} else if (records !== void 0) {
		call.hold(records.bytes);
		call.whenSent(records.release);
		if (led !== void 0) {
			led.partition.counters.bytesOut += records.bytes;
			for (const { first, end } of records.acquired) led.partition.counters.offsetsOut += end - first;
		}
		const acquiredRecords = records.acquired.map(({ first, end, deliveryCount }) => {
			return {
				firstOffset: first,
				lastOffset: end - 1,
				deliveryCount
			};
		});
		add(of, {
			records: records.parts,
			acquiredRecords
		});
	}
	return {
		errorCode: 0,
		acquisitionLockTimeoutMs: share.configOf(groupId).lockMs,
		responses: [...topics].map(([topicId, partitions]) => ({
			topicId,
			partitions: [...partitions.values()]
		})),
		nodeEndpoints: hints.nodeEndpoints
	};
}
// packages/cluster/broker/src/kafka/handlers/79-share-acknowledge.ts
const NO_LEADER = {
	leaderId: -1,
	leaderEpoch: -1
};
function shareAcknowledgeHandler(context) {
	const { share, requests } = context;
	return kafkaHandler(shareAcknowledge, async (request, call) => {
		const { groupId, memberId, isRenewAck: mayRenew } = request;
		const refused = (code, errorMessage) => {
			return {
				errorCode: errorNumber(code),
				errorMessage,
				responses: [],
				nodeEndpoints: []
			};
		};
		if (!share.isEnabled) return refused("UNSUPPORTED_VERSION", "share groups need level 6 of metadata.version");
		if (groupId === null || memberId === null || memberId === "") return refused("INVALID_REQUEST", "the request names no group or no member");
		const access = context.authorizer.admit(call);
		const denial = access.refusal("joinGroup", groupId);
		if (denial !== void 0) return refused(denial.code, denial.message);
		const opened = share.sessions.acknowledge({
			groupId,
			memberId,
			epoch: request.shareSessionEpoch
		});
		if (opened.kind === "refused") return refused(opened.code, "open a new share session");
		const outcomes = await acknowledgeAll(share, {
			access,
			groupId,
			memberId,
			mayRenew
		}, request.topics);
		if (opened.kind === "last") share.sessions.end(opened.session);
		const hints = new LeaderHints(requests, call.listener);
		const topics = /* @__PURE__ */ new Map();
		for (const { topicId, partition, error } of outcomes) {
			const partitions = topics.get(topicId) ?? [];
			topics.set(topicId, partitions);
			partitions.push({
				partitionIndex: partition,
				errorCode: error === void 0 ? 0 : errorNumber(error.code),
				errorMessage: error?.message ?? null,
				currentLeader: (error && hints.leaderOf(error.code, {
					topicId,
					partition
				})) ?? NO_LEADER
			});
		}
		return {
			errorCode: 0,
			acquisitionLockTimeoutMs: share.configOf(groupId).lockMs,
			responses: [...topics].map(([topicId, partitions]) => ({
				topicId,
				partitions
			})),
			nodeEndpoints: hints.nodeEndpoints
		};
	});
}
// packages/cluster/broker/src/kafka/handlers/80-add-raft-voter.ts
function addRaftVoterHandler(context) {
	return kafkaHandler(addRaftVoter, async (request, call) => {
		const address = addressOf(request);
		if (address instanceof RequestError) return told(voterProblem(context, request) ?? address);
		const problem = voterProblem(context, request);
		if (problem !== void 0) return told(problem);
		const { voterId: nodeId, voterDirectoryId: directoryId, timeoutMs } = request;
		const answer = await changeCluster(context, call, forwardAddVoter, {
			nodeId,
			directoryId,
			address
		}, timeoutMs);
		return told(answer instanceof RequestError ? answer : void 0);
	});
}
function addressOf({ listeners }) {
	const listener = listeners.find(({ name }) => name === CONTROLLER_LISTENER);
	if (listener !== void 0) return formatAddress(listener);
	const names = listeners.map(({ name }) => name).join(", ");
	const message = `The listener ${CONTROLLER_LISTENER} of the controller is missing; the request has ${names || "none"}.`;
	return new RequestError("INVALID_REQUEST", message);
}
// packages/cluster/broker/src/kafka/handlers/81-remove-raft-voter.ts
function removeRaftVoterHandler(context) {
	return kafkaHandler(removeRaftVoter, async (request, call) => {
		const problem = voterProblem(context, request);
		if (problem !== void 0) return told(problem);
		const voter = {
			nodeId: request.voterId,
			directoryId: request.voterDirectoryId
		};
		const answer = await changeCluster(context, call, forwardRemoveVoter, voter);
		return told(answer instanceof RequestError ? answer : void 0);
	});
}
// packages/cluster/broker/src/kafka/committed-topics.ts
function offsetsToCommit(topics, byId) {
	return topics.flatMap(({ name, topicId, partitions }) => partitions.map((each) => ({
		topic: byId ? "" : name,
		topicId,
		partition: each.partitionIndex,
		offset: each.committedOffset,
		leaderEpoch: each.committedLeaderEpoch,
		metadata: each.committedMetadata ?? ""
	})));
}
function answeredTopics(topics, outcomes) {
	let next = 0;
	return topics.map(({ name, topicId, partitions }) => ({
		name,
		topicId,
		partitions: partitions.map(({ partitionIndex }) => ({
			partitionIndex,
			errorCode: outcomeNumber(outcomes[next++])
		}))
	}));
}
// packages/cluster/broker/src/kafka/handlers/08-offset-commit.ts
const BY_ID_FROM$2 = 10;
function offsetCommitHandler(groups) {
	return kafkaHandler(offsetCommit, async (request, call) => {
		const { apiVersion } = call;
		const { groupId, memberId, groupInstanceId, retentionTimeMs, topics } = request;
		return { topics: answeredTopics(topics, await groups(call).commit(groupId, {
			memberId,
			instanceId: groupInstanceId,
			generation: request.generationIdOrMemberEpoch,
			retentionMs: retentionTimeMs >= 0 ? retentionTimeMs : void 0,
			offsets: offsetsToCommit(topics, apiVersion >= BY_ID_FROM$2)
		})) };
	});
}
// packages/cluster/broker/src/service/client-groups.ts
const REBALANCE_TIMEOUT_MS_MAX = 2 ** 31 - 1;
const MEMBER_ID_LENGTH_MAX = 4096;
var ClientGroups = class {
	access;
	#groups;
	constructor(groups, access) {
		this.#groups = groups;
		this.access = access;
	}
	async find(groupId, action = "describeGroup") {
		enforce(this.access.refusal(action, groupId));
		return await this.#groups.find(groupId);
	}
	join(groupId, request) {
		const isForeign = request.memberId.length > MEMBER_ID_LENGTH_MAX;
		const error = this.#denied("joinGroup", groupId) ?? (isForeign ? "UNKNOWN_MEMBER_ID" : void 0);
		return error === void 0 ? this.#groups.join(groupId, withStorableTimeout(request)) : Promise.resolve(refusedJoin(error, request.memberId));
	}
	sync(groupId, request) {
		const error = this.#denied("joinGroup", groupId);
		return error === void 0 ? this.#groups.sync(groupId, request) : Promise.resolve(refusedSync(error));
	}
	heartbeat(groupId, from) {
		return this.#denied("joinGroup", groupId) ?? this.#groups.heartbeat(groupId, from);
	}
	leave(groupId, members) {
		const error = this.#denied("joinGroup", groupId);
		return error === void 0 ? this.#groups.leave(groupId, members) : { error };
	}
	modernHeartbeat(type, groupId, request, options) {
		const { access } = this;
		const denial = access.refusal("joinGroup", groupId) ?? this.#firstHidden(request.topics ?? []);
		if (denial !== void 0) return Promise.resolve({
			error: denial.code,
			message: denial.message,
			heartbeatIntervalMs: 0
		});
		const view = access.hasAuthorizer ? {
			key: access.subject.key,
			sees: (topic) => access.allows("describeTopic", topic)
		} : void 0;
		return this.#groups.modernHeartbeat(type, groupId, {
			...withStorableTimeout(request),
			view
		}, options);
	}
	commit(groupId, request) {
		const error = this.#denied("alterGroupOffsets", groupId);
		return this.#commit(request.offsets, error, (offsets) => this.#groups.commit(groupId, {
			...request,
			offsets
		}));
	}
	commitInTransaction(groupId, request) {
		const error = this.#denied("writeTransaction", request.transactionalId) ?? this.#denied("alterGroupOffsets", groupId);
		return this.#commit(request.offsets, error, (offsets) => this.#groups.commitInTransaction(groupId, {
			...request,
			offsets
		}));
	}
	offsetFetchFault(groupId, memberId, epoch) {
		return this.#denied("describeGroupOffsets", groupId) ?? this.#groups.offsetFetchFault(groupId, memberId, epoch);
	}
	fetchOffsets(groupId, wanted, options) {
		const error = this.#denied("describeGroupOffsets", groupId);
		if (error !== void 0) return { error };
		const screening = wanted && new Screening(wanted, (each) => this.#topicRefusal("describeTopicOffsets", each));
		const found = this.#groups.fetchOffsets(groupId, screening?.allowed ?? null, options);
		if (found.error !== void 0) return found;
		return {
			error: void 0,
			topics: screening?.merge(found.topics, ({ code }, each) => refusedTopic(each, code)) ?? found.topics.filter(({ topic }) => this.access.allows("describeTopicOffsets", topic))
		};
	}
	async deleteOffsets(groupId, wanted) {
		const error = this.#denied("deleteGroupOffsets", groupId);
		if (error !== void 0) return { error };
		const screening = new Screening(wanted, ({ topic }) => this.access.refusal("alterTopicOffsets", topic));
		const deleted = await this.#groups.deleteOffsets(groupId, screening.allowed);
		if (deleted.error !== void 0) return deleted;
		return {
			error: void 0,
			outcomes: screening.merge(deleted.outcomes, ({ code }) => code)
		};
	}
	shareOffsetsFault(groupId, action) {
		const error = this.#denied(action, groupId);
		if (error !== void 0) return error;
		const found = this.#groups.describeModern("share", groupId);
		if (found.error === "GROUP_ID_NOT_FOUND") return void 0;
		return found.error ?? (found.group.state === "Empty" ? void 0 : "NON_EMPTY_GROUP");
	}
	async createShareGroup(groupId) {
		return this.#denied("alterGroupOffsets", groupId) ?? await this.#groups.createShareGroup(groupId);
	}
	describe(groupId) {
		const error = this.#denied("describeGroup", groupId);
		return error === void 0 ? this.#groups.describe(groupId) : { error };
	}
	describeModern(type, groupId) {
		const error = this.#denied("describeGroup", groupId);
		if (error !== void 0) return { error };
		const found = this.#groups.describeModern(type, groupId);
		if (found.error !== void 0) return found;
		const assignments = found.group.members.flatMap(({ assigned, target }) => [...assigned, ...target]);
		const hidden = this.#firstHidden(assignments.map(({ topicName }) => topicName));
		return hidden === void 0 ? found : { error: hidden.code };
	}
	list() {
		const { groups, isLoading } = this.#groups.list();
		return {
			groups: groups.filter(({ groupId }) => this.access.allows("listGroup", groupId)),
			isLoading
		};
	}
	async deleteGroup(groupId) {
		return this.#denied("deleteGroup", groupId) ?? await this.#groups.deleteGroup(groupId);
	}
	async #commit(offsets, error, store) {
		if (error !== void 0) return offsets.map(() => error);
		const screening = new Screening(offsets, (each) => this.#topicRefusal("alterTopicOffsets", each));
		return screening.merge(await store(screening.allowed), ({ code }) => code);
	}
	#denied(action, name) {
		return this.access.refusal(action, name)?.code;
	}
	#topicRefusal(action, { topic, topicId }) {
		return topic === "" ? this.access.topicIdRefusal(action, topicId) : this.access.refusal(action, topic);
	}
	#firstHidden(topics) {
		const hidden = topics.find((topic) => !this.access.allows("describeTopic", topic));
		return hidden === void 0 ? void 0 : this.access.refusal("describeTopic", hidden);
	}
};
function withStorableTimeout(request) {
	return {
		...request,
		rebalanceTimeoutMs: Math.min(request.rebalanceTimeoutMs, REBALANCE_TIMEOUT_MS_MAX)
	};
}
function refusedTopic({ topic, topicId, partitions }, error) {
	return {
		topic,
		topicId,
		partitions: partitions.map((partition) => ({
			partition,
			entry: void 0,
			error
		}))
	};
}
// packages/cluster/broker/src/kafka/handlers/09-offset-fetch.ts
const NO_OFFSET = -1;
const GROUPS_FROM = 8;
const BY_ID_FROM$1 = 10;
const GROUP_ERROR_FROM = 2;
function offsetFetchHandler(groups) {
	return kafkaHandler(offsetFetch, (request, call) => {
		const { apiVersion } = call;
		const { requireStable } = request;
		const repeats = new Repeats();
		const fetch = (groupId, topics) => {
			const answer = fetchGroup(groups(call), groupId, topics, {
				apiVersion,
				requireStable
			});
			for (const { topicId, partitions } of topics === null ? [] : answer.topics) for (const { partitionIndex, metadata } of partitions) if (metadata !== "") repeats.answer(`${topicId} ${partitionIndex} ${groupId}`, metadata);
			return topics === null ? repeats.answer(groupId, answer) : answer;
		};
		if (apiVersion >= GROUPS_FROM) return { groups: request.groups.map(({ groupId, memberId, memberEpoch, topics }) => {
			const error = memberId !== null && memberEpoch >= 0 ? groups(call).offsetFetchFault(groupId, memberId, memberEpoch) : void 0;
			if (error !== void 0) return {
				groupId,
				topics: [],
				errorCode: outcomeNumber(error)
			};
			return fetch(groupId, topics);
		}) };
		const { topics, errorCode } = fetch(request.groupId, request.topics);
		return {
			topics,
			errorCode
		};
	});
}
function fetchGroup(groups, groupId, asked, { apiVersion, requireStable }) {
	const wanted = asked?.map(({ name, topicId = "", partitionIndexes }) => {
		return {
			topic: apiVersion >= BY_ID_FROM$1 ? "" : name,
			topicId,
			partitions: partitionIndexes
		};
	}) ?? null;
	const found = groups.fetchOffsets(groupId, wanted, { requireStable });
	if (found.error === void 0) return {
		groupId,
		topics: found.topics.map(answerTopic),
		errorCode: outcomeNumber(void 0)
	};
	return {
		groupId,
		topics: (apiVersion >= GROUP_ERROR_FROM ? [] : (wanted ?? []).map((each) => refusedTopic(each, found.error))).map(answerTopic),
		errorCode: outcomeNumber(found.error)
	};
}
function answerTopic({ topic, topicId, partitions }) {
	return {
		name: topic,
		topicId,
		partitions: partitions.map(({ partition, entry, error }) => ({
			partitionIndex: partition,
			committedOffset: entry?.offset ?? NO_OFFSET,
			committedLeaderEpoch: entry?.leaderEpoch ?? -1,
			metadata: entry?.metadata ?? "",
			errorCode: outcomeNumber(error)
		}))
	};
}
// packages/cluster/broker/src/kafka/handlers/client-host.ts
function clientHost({ peer }) {
	return `/${peer.slice(0, peer.lastIndexOf(":"))}`;
}
// packages/cluster/broker/src/kafka/handlers/11-join-group.ts
const RETRIES_WITH_ID_FROM = 4;
const NULLABLE_FROM = 7;
const SKIPS_FROM = 9;
function joinGroupHandler(groups) {
	return kafkaHandler(joinGroup, async (request, call) => {
		const { groupId, memberId, groupInstanceId, sessionTimeoutMs, rebalanceTimeoutMs, protocolType } = request;
		const answer = await groups(call).join(groupId, {
			memberId,
			instanceId: groupInstanceId,
			clientId: call.clientId,
			clientHost: clientHost(call),
			sessionTimeoutMs,
			rebalanceTimeoutMs: rebalanceTimeoutMs < 0 ? sessionTimeoutMs : rebalanceTimeoutMs,
			protocolType,
			protocols: request.protocols.map(({ name, metadata }) => ({
				name,
				metadata: new Uint8Array(metadata)
			})),
			canRetryWithId: call.apiVersion >= RETRIES_WITH_ID_FROM,
			canSkipAssignment: call.apiVersion >= SKIPS_FROM
		});
		return {
			errorCode: outcomeNumber(answer.error),
			generationId: answer.generation,
			protocolType: answer.protocolType,
			protocolName: answer.protocol ?? (call.apiVersion >= NULLABLE_FROM ? null : ""),
			leader: answer.leader,
			skipAssignment: answer.skipAssignment,
			memberId: answer.memberId,
			members: answer.members.map((each) => ({
				memberId: each.memberId,
				groupInstanceId: each.instanceId,
				metadata: each.metadata
			}))
		};
	});
}
// packages/cluster/broker/src/kafka/handlers/12-heartbeat.ts
function heartbeatHandler(groups) {
	return kafkaHandler(heartbeat, ({ groupId, generationId, memberId, groupInstanceId }, call) => ({ errorCode: outcomeNumber(groups(call).heartbeat(groupId, {
		memberId,
		instanceId: groupInstanceId,
		generation: generationId
	})) }));
}
// packages/cluster/broker/src/kafka/handlers/13-leave-group.ts
const BATCHED_FROM$1 = 3;
function leaveGroupHandler(groups) {
	return kafkaHandler(leaveGroup, ({ groupId, memberId, members }, call) => {
		const { apiVersion } = call;
		const isBatched = apiVersion >= BATCHED_FROM$1;
		const leaving = isBatched ? members.map((each) => ({
			memberId: each.memberId,
			instanceId: each.groupInstanceId
		})) : [{
			memberId,
			instanceId: null
		}];
		const left = groups(call).leave(groupId, leaving);
		if (left.error !== void 0) return {
			errorCode: outcomeNumber(left.error),
			members: []
		};
		if (!isBatched) return {
			errorCode: outcomeNumber(left.outcomes[0]),
			members: []
		};
		return {
			errorCode: outcomeNumber(void 0),
			members: leaving.map((each, index) => ({
				memberId: each.memberId,
				groupInstanceId: each.instanceId,
				errorCode: outcomeNumber(left.outcomes[index])
			}))
		};
	});
}
// packages/cluster/broker/src/kafka/handlers/14-sync-group.ts
function syncGroupHandler(groups) {
	return kafkaHandler(syncGroup, async (request, call) => {
		const { groupId, memberId, groupInstanceId, generationId, protocolType, protocolName } = request;
		const answer = await groups(call).sync(groupId, {
			memberId,
			instanceId: groupInstanceId,
			generation: generationId,
			protocolType,
			protocol: protocolName,
			assignments: new Map(request.assignments.map((each) => [each.memberId, new Uint8Array(each.assignment)]))
		});
		return {
			errorCode: outcomeNumber(answer.error),
			protocolType: answer.protocolType,
			protocolName: answer.protocol,
			assignment: answer.assignment
		};
	});
}
// packages/cluster/broker/src/kafka/handlers/15-describe-groups.ts
const NOT_FOUND_FROM = 6;
function describeGroupsHandler(groups) {
	return kafkaHandler(describeGroups, ({ groups: ids, includeAuthorizedOperations }, call) => {
		const repeats = new Repeats();
		return { groups: ids.map((groupId) => {
			const own = groups(call);
			const described = describe$1(own, groupId, call.apiVersion);
			const areShown = includeAuthorizedOperations && described.errorCode === 0;
			return repeats.answer(groupId, {
				...described,
				authorizedOperations: areShown ? groupOperations(own.access, groupId) : OPERATIONS_UNTOLD
			});
		}) };
	});
}
function describe$1(groups, groupId, apiVersion) {
	const found = groups.describe(groupId);
	const nothing = {
		groupId,
		protocolType: "",
		protocolData: "",
		members: []
	};
	if (found.error === "GROUP_ID_NOT_FOUND") {
		const error = apiVersion >= NOT_FOUND_FROM ? found.error : void 0;
		const errorMessage = error && `Group ${groupId} not found.`;
		return {
			...nothing,
			errorCode: outcomeNumber(error),
			errorMessage: errorMessage ?? null,
			groupState: "Dead"
		};
	}
	if (found.error !== void 0) return {
		...nothing,
		errorCode: outcomeNumber(found.error),
		groupState: ""
	};
	const { group } = found;
	const isStable = group.state === "Stable";
	return {
		errorCode: outcomeNumber(void 0),
		groupId,
		groupState: group.state,
		protocolType: group.protocolType,
		protocolData: isStable ? group.protocol ?? "" : "",
		members: group.members.map((each) => ({
			memberId: each.memberId,
			groupInstanceId: each.instanceId,
			clientId: each.clientId,
			clientHost: each.clientHost,
			memberMetadata: isStable ? each.subscription : NO_BYTES,
			memberAssignment: isStable ? each.assignment : NO_BYTES
		}))
	};
}
// packages/cluster/broker/src/kafka/handlers/16-list-groups.ts
function listGroupsHandler(groups) {
	return kafkaHandler(listGroups, ({ statesFilter, typesFilter }, call) => {
		const { groups: all, isLoading } = groups(call).list();
		const states = new Set(statesFilter.map((state) => state.toLowerCase()));
		const types = new Set(typesFilter.map((type) => type.toLowerCase()));
		const found = all.filter(({ state, type }) => {
			return (states.size === 0 || states.has(state.toLowerCase())) && (types.size === 0 || types.has(type));
		});
		return {
			errorCode: outcomeNumber(isLoading ? "COORDINATOR_LOAD_IN_PROGRESS" : void 0),
			groups: found.map(({ groupId, protocolType, state, type }) => ({
				groupId,
				protocolType,
				groupState: state,
				groupType: type
			}))
		};
	});
}
// packages/cluster/broker/src/kafka/handlers/28-txn-offset-commit.ts
const ADDED_FROM = 5;
const BY_ID_FROM = 6;
function txnOffsetCommitHandler(groups) {
	return kafkaHandler(txnOffsetCommit, async (request, call) => {
		const { apiVersion } = call;
		const { transactionalId, producerId, producerEpoch, memberId, groupInstanceId, topics } = request;
		return { topics: answeredTopics(topics, await groups(call).commitInTransaction(request.groupId, {
			transactionalId,
			producerId,
			producerEpoch,
			verifyOnly: apiVersion < ADDED_FROM,
			memberId,
			instanceId: groupInstanceId,
			generation: request.generationIdOrMemberEpoch,
			offsets: offsetsToCommit(topics, apiVersion >= BY_ID_FROM)
		})) };
	});
}
// packages/cluster/broker/src/kafka/handlers/42-delete-groups.ts
function deleteGroupsHandler(groups) {
	return kafkaHandler(deleteGroups, async ({ groupsNames }, call) => ({ results: await Promise.all(groupsNames.map(async (groupId) => ({
		groupId,
		errorCode: outcomeNumber(await groups(call).deleteGroup(groupId))
	}))) }));
}
// packages/cluster/broker/src/kafka/handlers/47-offset-delete.ts
function offsetDeleteHandler(groups) {
	return kafkaHandler(offsetDelete, async ({ groupId, topics }, call) => {
		const wanted = topics.flatMap(({ name, partitions }) => partitions.map(({ partitionIndex }) => ({
			topic: name,
			partition: partitionIndex
		})));
		const deleted = await groups(call).deleteOffsets(groupId, wanted);
		if (deleted.error !== void 0) return {
			errorCode: outcomeNumber(deleted.error),
			topics: []
		};
		let next = 0;
		return {
			errorCode: outcomeNumber(void 0),
			topics: topics.map(({ name, partitions }) => ({
				name,
				partitions: partitions.map(({ partitionIndex }) => ({
					partitionIndex,
					errorCode: outcomeNumber(deleted.outcomes[next++])
				}))
			}))
		};
	});
}
// packages/cluster/broker/src/kafka/handlers/modern-groups.ts
function heartbeatResponse(answer) {
	const { heartbeatIntervalMs } = answer;
	if (answer.error !== void 0) return {
		errorCode: outcomeNumber(answer.error),
		errorMessage: answer.message,
		memberEpoch: 0,
		heartbeatIntervalMs
	};
	return {
		errorCode: outcomeNumber(void 0),
		memberId: answer.memberId,
		memberEpoch: answer.epoch,
		heartbeatIntervalMs,
		assignment: answer.assignment && { topicPartitions: fromAssignment(answer.assignment) }
	};
}
const DENIALS = {
	GROUP_AUTHORIZATION_FAILED: "The client may not describe this group.",
	TOPIC_AUTHORIZATION_FAILED: "The group reads topics that the client may not describe."
};
function describedGroups(groups, type, request, describe) {
	const describeGroup = (groupId) => {
		const found = groups.describeModern(type, groupId);
		if (found.error !== void 0) {
			const errorMessage = DENIALS[found.error] ?? `Group ${groupId} is not a ${type} group that this broker coordinates.`;
			return {
				groupState: "",
				groupEpoch: 0,
				assignmentEpoch: 0,
				assignorName: "",
				members: [],
				errorCode: outcomeNumber(found.error),
				errorMessage,
				groupId
			};
		}
		const { state, epoch, assignor, members } = found.group;
		return {
			errorCode: 0,
			groupId,
			groupState: state,
			groupEpoch: epoch,
			assignmentEpoch: epoch,
			assignorName: assignor,
			members: members.map(describe),
			authorizedOperations: request.includeAuthorizedOperations ? groupOperations(groups.access, groupId) : OPERATIONS_UNTOLD
		};
	};
	const repeats = new Repeats();
	return { groups: request.groupIds.map((groupId) => repeats.answer(groupId, describeGroup(groupId))) };
}
// packages/cluster/broker/src/kafka/handlers/68-consumer-group-heartbeat.ts
const OWN_MEMBER_ID_FROM = 1;
function consumerGroupHeartbeatHandler(groups) {
	return kafkaHandler(consumerGroupHeartbeat, async (request, call) => {
		const { groupId, memberId, memberEpoch, instanceId, rackId, rebalanceTimeoutMs, topicPartitions } = request;
		const heartbeat = {
			memberId,
			epoch: memberEpoch,
			instanceId,
			rackId,
			clientId: call.clientId,
			clientHost: clientHost(call),
			rebalanceTimeoutMs,
			topics: request.subscribedTopicNames,
			pattern: request.subscribedTopicRegex,
			assignor: request.serverAssignor,
			owned: topicPartitions && toAssignment(topicPartitions)
		};
		const needsMemberId = call.apiVersion >= OWN_MEMBER_ID_FROM;
		return heartbeatResponse(await groups(call).modernHeartbeat("consumer", groupId, heartbeat, { needsMemberId }));
	});
}
// packages/cluster/broker/src/kafka/handlers/69-consumer-group-describe.ts
const CLASSIC = 0;
const CONSUMER = 1;
function consumerGroupDescribeHandler(groups) {
	return kafkaHandler(consumerGroupDescribe, (request, call) => describedGroups(groups(call), "consumer", request, (member) => ({
		memberId: member.memberId,
		instanceId: member.instanceId,
		rackId: member.rackId,
		memberEpoch: member.epoch,
		clientId: member.clientId,
		clientHost: member.clientHost,
		subscribedTopicNames: member.topics,
		subscribedTopicRegex: member.pattern,
		assignment: { topicPartitions: member.assigned },
		targetAssignment: { topicPartitions: member.target },
		memberType: member.classic === null ? CONSUMER : CLASSIC
	})));
}
// packages/cluster/broker/src/kafka/handlers/76-share-group-heartbeat.ts
function shareGroupHeartbeatHandler(groups) {
	return kafkaHandler(shareGroupHeartbeat, async (request, call) => {
		const { groupId, memberId, memberEpoch, rackId, subscribedTopicNames } = request;
		const heartbeat = {
			memberId,
			epoch: memberEpoch,
			instanceId: null,
			rackId,
			clientId: call.clientId,
			clientHost: clientHost(call),
			rebalanceTimeoutMs: -1,
			topics: subscribedTopicNames,
			pattern: null,
			assignor: null,
			owned: null
		};
		return heartbeatResponse(await groups(call).modernHeartbeat("share", groupId, heartbeat, { needsMemberId: true }));
	});
}
// packages/cluster/broker/src/kafka/handlers/77-share-group-describe.ts
function shareGroupDescribeHandler(groups) {
	return kafkaHandler(shareGroupDescribe, (request, call) => describedGroups(groups(call), "share", request, (member) => ({
		memberId: member.memberId,
		rackId: member.rackId,
		memberEpoch: member.epoch,
		clientId: member.clientId,
		clientHost: member.clientHost,
		subscribedTopicNames: member.topics,
		assignment: { topicPartitions: member.assigned }
	})));
}
// packages/cluster/broker/src/kafka/handlers/group-handlers.ts
function groupHandlers(groups) {
	return [
		offsetCommitHandler(groups),
		offsetFetchHandler(groups),
		joinGroupHandler(groups),
		heartbeatHandler(groups),
		leaveGroupHandler(groups),
		syncGroupHandler(groups),
		describeGroupsHandler(groups),
		listGroupsHandler(groups),
		txnOffsetCommitHandler(groups),
		deleteGroupsHandler(groups),
		offsetDeleteHandler(groups),
		consumerGroupHeartbeatHandler(groups),
		consumerGroupDescribeHandler(groups),
		shareGroupHeartbeatHandler(groups),
		shareGroupDescribeHandler(groups)
	];
}
// packages/cluster/broker/src/kafka/share-offsets.ts
const PARTITIONS_MAX = 1e4;
async function shareOffsets({ share, requests }, access, groupId, wanted) {
	enforce(access.refusal("describeGroupOffsets", groupId));
	const image = requests.image();
	const states = new Map((await share.states.list(groupId)).map((state) => [nameOf(state), state]));
	const highWatermarks = await share.states.highWatermarks([...states.values()]);
	const offsetOf = (of) => {
		const state = states.get(nameOf(of));
		if (state === void 0) return {
			...of,
			startOffset: -1,
			leaderEpoch: -1,
			lag: -1
		};
		const { startOffset, leaderEpoch } = state;
		return {
			...of,
			startOffset,
			leaderEpoch,
			lag: lagOf(state, highWatermarks.get(state))
		};
	};
	return (wanted ?? readTopics(states.values(), (id) => topicById(image, id)?.name).filter(({ topicName }) => access.allows("describeTopicOffsets", topicName))).map(({ topicName, partitions }) => {
		const denial = access.refusal("describeTopicOffsets", topicName);
		if (denial !== void 0) return {
			topic: void 0,
			topicName,
			offsets: partitions.map((partition) => offsetOf({
				topicId: "",
				partition
			})),
			denial
		};
		const topic = topicByName(image, topicName);
		const topicId = topic?.topicId;
		return {
			topic,
			topicName,
			offsets: topicId === void 0 ? [] : partitions.map((partition) => offsetOf({
				topicId,
				partition
			}))
		};
	});
}
async function resetShareOffsets({ share, groups }, call, { groupId, action }, states) {
	throwFault(share.isEnabled ? groups(call).shareOffsetsFault(groupId, action) : "UNSUPPORTED_VERSION");
	if (states.length > PARTITIONS_MAX) throw new RequestError("INVALID_REQUEST", `change the offsets of at most ${PARTITIONS_MAX} partitions at once`);
	if (action === "alterGroupOffsets" && states.length > 0) throwFault(await groups(call).createShareGroup(groupId));
	return (await share.states.reset(groupId, states)).map((code) => code === 0 ? void 0 : errorCodeFromNumber(code));
}
function throwFault(fault) {
	if (fault !== void 0) throw new RequestError(fault, MESSAGES[fault] ?? fault);
}
const MESSAGES = {
	GROUP_AUTHORIZATION_FAILED: "the client may not change the offsets of this group; ask an administrator for an ACL",
	GROUP_ID_NOT_FOUND: "the group is not a share group; use another id",
	NON_EMPTY_GROUP: "the group has members; stop them first",
	UNSUPPORTED_VERSION: "share groups need level 6 of metadata.version"
};
function readTopics(states, topicName) {
	const topics = /* @__PURE__ */ new Map();
	for (const { topicId, partition } of states) {
		const name = topicName(topicId);
		if (name !== void 0) topics.set(name, [...topics.get(name) ?? [], partition]);
	}
	return [...topics].map(([name, partitions]) => ({
		topicName: name,
		partitions: partitions.sort((a, b) => a - b)
	}));
}
function lagOf({ startOffset, completedCount }, highWatermark) {
	if (highWatermark === void 0 || startOffset < 0) return -1;
	return Math.max(0, highWatermark - startOffset - completedCount);
}
function nameOf({ topicId, partition }) {
	return `${topicId} ${partition}`;
}
// packages/cluster/broker/src/kafka/handlers/share-offset-handlers.ts
const GROUPS_MAX = 2e4;
const GROUP_BYTES = 262144;
const UNKNOWN_TOPIC = {
	errorCode: outcomeNumber("UNKNOWN_TOPIC_OR_PARTITION"),
	errorMessage: "there is no such partition"
};
function shareOffsetHandlers(context) {
	return [
		kafkaHandler(describeShareGroupOffsets, async ({ groups }, call) => {
			checkCount$1(groups.length, GROUPS_MAX, "groups");
			const repeats = new Repeats();
			for (const { groupId } of groups) repeats.count(groupId, () => GROUP_BYTES);
			const access = context.authorizer.admit(call);
			return { groups: await Promise.all(groups.map(({ groupId, topics }) => describe(context, access, groupId, topics))) };
		}),
		kafkaHandler(alterShareGroupOffsets, async ({ groupId, topics }, call) => {
			const { found, refusalAt } = topicsToChange(context, call, topics);
			const states = topics.flatMap(({ partitions }, index) => {
				const topic = found[index];
				return partitions.flatMap(({ partitionIndex: partition, startOffset }) => {
					if (topic?.partitions[partition] === void 0) return [];
					return [{
						topicId: topic.topicId,
						partition,
						startOffset: Math.max(0, startOffset)
					}];
				});
			});
			return await orRefused(async () => {
				const errors = (await resetShareOffsets(context, call, {
					groupId,
					action: "alterGroupOffsets"
				}, states)).values();
				return {
					errorCode: 0,
					responses: topics.map(({ topicName, partitions }, index) => ({
						topicName,
						topicId: found[index]?.topicId ?? "AAAAAAAAAAAAAAAAAAAAAA",
						partitions: partitions.map(({ partitionIndex }) => {
							return {
								partitionIndex,
								...found[index]?.partitions[partitionIndex] !== void 0 ? outcome(errors.next().value) : refusalAt(index)
							};
						})
					}))
				};
			});
		}),
		kafkaHandler(deleteShareGroupOffsets, async ({ groupId, topics }, call) => {
			const { found, refusalAt } = topicsToChange(context, call, topics);
			const states = [...new Set(found)].flatMap((topic) => {
				return (topic?.partitions ?? []).map(({ topicId, partition }) => ({
					topicId,
					partition,
					startOffset: -1
				}));
			});
			return await orRefused(async () => {
				const errors = await resetShareOffsets(context, call, {
					groupId,
					action: "deleteGroupOffsets"
				}, states);
				const failed = new Map(errors.flatMap((error, at) => error === void 0 ? [] : [[states[at]?.topicId, error]]));
				return {
					errorCode: 0,
					responses: topics.map(({ topicName }, index) => {
						const topicId = found[index]?.topicId;
						return {
							topicName,
							topicId: topicId ?? "AAAAAAAAAAAAAAAAAAAAAA",
							...topicId === void 0 ? refusalAt(index) : outcome(failed.get(topicId))
						};
					})
				};
			});
		})
	];
}
function topicsToChange({ requests, authorizer }, call, topics) {
	const access = authorizer.admit(call);
	const denials = topics.map(({ topicName }) => access.refusal("alterTopicOffsets", topicName));
	return {
		found: topics.map(({ topicName }, index) => denials[index] === void 0 ? topicByName(requests.image(), topicName) : void 0),
		refusalAt: (index) => denials[index] === void 0 ? UNKNOWN_TOPIC : told(denials[index])
	};
}
async function describe(context, access, groupId, wanted) {
	try {
		return {
			groupId,
			topics: (await shareOffsets(context, access, groupId, wanted)).map(({ topic, topicName, offsets, denial }) => ({
				topicName,
				topicId: topic?.topicId ?? "AAAAAAAAAAAAAAAAAAAAAA",
				partitions: offsets.map(({ partition, startOffset, leaderEpoch, lag }) => {
					return {
						partitionIndex: partition,
						startOffset,
						leaderEpoch,
						lag,
						...told(denial)
					};
				})
			})),
			errorCode: 0
		};
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return {
			groupId,
			topics: [],
			errorCode: outcomeNumber(error.code),
			errorMessage: error.message
		};
	}
}
async function orRefused(work) {
	try {
		return await work();
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return {
			errorCode: outcomeNumber(error.code),
			errorMessage: error.message,
			responses: []
		};
	}
}
function outcome(error) {
	return {
		errorCode: outcomeNumber(error),
		errorMessage: error ?? null
	};
}
// packages/cluster/broker/src/service/delegation-tokens.ts
async function createToken(services, caller, { owner, renewers, maxLifetimeMs }) {
	const action = "createToken";
	const secret = secretFor(services, caller, action);
	if (owner !== caller.principal) {
		const access = services.authorizer.admit(caller);
		enforce(access.unconfirmedRefusal() ?? access.refusal("createTokens", owner));
	}
	const { tokenPeriodMs, tokenLifetimeMsMax } = services.authentication.settings;
	const token = await audited(services, caller, action, async () => {
		if (![owner, ...renewers].every((principal) => principal.startsWith(userPrincipal("")))) throw new RequestError("INVALID_PRINCIPAL_TYPE", "The owner and the renewers of a token must have the type User.");
		return await changeMetadata(services, ControllerService.createDelegationToken, {
			owner,
			requester: caller.principal,
			renewers,
			periodMs: tokenPeriodMs,
			maxLifetimeMs: atMost(maxLifetimeMs, tokenLifetimeMsMax)
		});
	});
	return {
		...token,
		hmac: secret.hmac(token.tokenId)
	};
}
function renewToken(services, caller, hmac, wantedMs) {
	return setExpiry(services, caller, {
		action: "renewToken",
		hmac,
		periodMs: atMost(wantedMs, services.authentication.settings.tokenPeriodMs)
	});
}
function expireToken(services, caller, hmac, periodMs) {
	return setExpiry(services, caller, {
		action: "expireToken",
		hmac,
		periodMs
	});
}
function describeTokens(services, caller, principals) {
	const secret = secretFor(services, caller, "describeToken");
	const access = services.authorizer.admit(caller);
	const wallMs = services.requests.clock.wallMs();
	const isWanted = ({ owner, requester, renewers }) => principals === void 0 || [
		owner,
		requester,
		...renewers
	].some((each) => principals.has(each));
	const isVisible = (token) => mayRenewToken(token, caller.principal) || access.allows("describeToken", token.tokenId) || access.allows("describeTokens", token.owner);
	return [...services.requests.image().tokens.values()].filter((token) => token.expiryTimestampMs > wallMs && isWanted(token) && isVisible(token)).map((token) => ({
		...token,
		hmac: secret.hmac(token.tokenId)
	}));
}
async function setExpiry(services, caller, { action, hmac, periodMs }) {
	const secret = secretFor(services, caller, action);
	return await audited(services, caller, action, async () => {
		const token = secret.find(services.requests.image().tokens.values(), hmac);
		if (token === void 0) throw new RequestError("DELEGATION_TOKEN_NOT_FOUND", "There is no such token.");
		const access = services.authorizer.admit(caller);
		const actsAsOwner = periodMs < 0 && access.hasAuthorizer && access.allows("createTokens", token.owner);
		if (actsAsOwner) enforce(access.unconfirmedRefusal());
		const request = {
			tokenId: token.tokenId,
			principal: actsAsOwner ? token.owner : caller.principal,
			periodMs
		};
		return await changeMetadata(services, ControllerService.setDelegationTokenExpiry, request);
	});
}
function secretFor({ authentication, audit }, { principal, peer, isToken }, action) {
	if (isToken || principal === "User:ANONYMOUS") {
		const reason = "Delegation tokens need a login by password, OAuth or certificate.";
		audit.record({
			principal,
			peer,
			action,
			outcome: "denied",
			reason
		});
		throw new RequestError("DELEGATION_TOKEN_REQUEST_NOT_ALLOWED", reason);
	}
	if (authentication.tokenSecret !== void 0) return authentication.tokenSecret;
	throw new RequestError("DELEGATION_TOKEN_AUTH_DISABLED", "Delegation tokens are off. Set delegation.token.secret.key.");
}
async function audited({ audit }, { principal, peer }, action, change) {
	try {
		const token = present((await change()).token, "the controller answers with the token");
		const resource = `delegation-token ${token.tokenId} of ${token.owner}`;
		audit.record({
			principal,
			peer,
			action,
			resource,
			outcome: "succeeded"
		});
		return token;
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		audit.record({
			principal,
			peer,
			action,
			outcome: error.retriable ? "failed" : "denied",
			reason: error.message
		});
		throw error;
	}
}
function atMost(wantedMs, msMax) {
	return wantedMs > 0 ? Math.min(wantedMs, msMax) : msMax;
}
// packages/cluster/broker/src/kafka/handlers/token-handlers.ts
const NO_EXPIRY = { expiryTimestampMs: -1 };
function tokenHandlers(context) {
	return [
		kafkaHandler(createDelegationToken, ({ ownerPrincipalType, ownerPrincipalName, renewers, maxLifetimeMs }, call) => {
			const owner = ownerPrincipalName ? `${ownerPrincipalType}:${ownerPrincipalName}` : call.principal;
			const wanted = {
				owner,
				renewers: renewers.map(fromKafka),
				maxLifetimeMs
			};
			return answer(kafkaToken({
				...DelegationTokenRecord.create({
					owner,
					requester: call.principal
				}),
				hmac: /* @__PURE__ */ new Uint8Array(0)
			}), async () => kafkaToken(await createToken(context, call, wanted)));
		}),
		kafkaHandler(renewDelegationToken, ({ hmac, renewPeriodMs }, call) => answer(NO_EXPIRY, () => renewToken(context, call, hmac, renewPeriodMs))),
		kafkaHandler(expireDelegationToken, ({ hmac, expiryTimePeriodMs }, call) => answer(NO_EXPIRY, () => expireToken(context, call, hmac, expiryTimePeriodMs))),
		kafkaHandler(describeDelegationToken, ({ owners }, call) => {
			const principals = owners === null ? void 0 : new Set(owners.map(fromKafka));
			return answer({ tokens: [] }, async () => ({ tokens: describeTokens(context, call, principals).map(kafkaToken) }));
		})
	];
}
async function answer(ifRefused, serve) {
	try {
		return {
			...await serve(),
			errorCode: 0
		};
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return {
			...ifRefused,
			errorCode: errorNumber(error.code)
		};
	}
}
function kafkaToken({ owner, requester, renewers, ...token }) {
	const { principalType, principalName } = toKafka(requester);
	return {
		...token,
		...toKafka(owner),
		tokenRequesterPrincipalType: principalType,
		tokenRequesterPrincipalName: principalName,
		renewers: renewers.map(toKafka)
	};
}
function toKafka(principal) {
	const colon = principal.indexOf(":");
	return {
		principalType: principal.slice(0, colon),
		principalName: principal.slice(colon + 1)
	};
}
function fromKafka({ principalType, principalName }) {
	return `${principalType}:${principalName}`;
}
// packages/cluster/broker/src/kafka/transaction-errors.ts
function transactionError(error, apiVersion, since) {
	if (error === void 0) return 0;
	if (error === "PRODUCER_FENCED" && apiVersion < since.producerFenced) return errorNumber("INVALID_PRODUCER_EPOCH");
	if (error === "TRANSACTION_ABORTABLE" && apiVersion < since.transactionAbortable) return errorNumber("INVALID_TXN_STATE");
	return errorNumber(error);
}
// packages/cluster/broker/src/kafka/handlers/22-init-producer-id.ts
const KNOWN_ERRORS$3 = {
	producerFenced: 4,
	transactionAbortable: 5
};
const NONE = -1;
function initProducerIdHandler(context) {
	return kafkaHandler(initProducerId, async (request, call) => {
		const { apiVersion } = call;
		const { transactionalId, transactionTimeoutMs: timeoutMs, producerId, producerEpoch } = request;
		if (transactionalId === null) return await withoutTransactions(context, context.authorizer.admit(call));
		if (!context.transactions(call).isAllowed) return refused("TRANSACTIONAL_ID_AUTHORIZATION_FAILED", apiVersion);
		if (producerId === NONE !== (producerEpoch === NONE)) return refused("INVALID_REQUEST", apiVersion);
		const current = producerId === NONE ? void 0 : {
			producerId,
			producerEpoch
		};
		const answer = await context.transactions(call).initialize(transactionalId, {
			timeoutMs,
			current
		});
		return answer.error === void 0 ? accepted(answer) : refused(answer.error, apiVersion);
	});
}
async function withoutTransactions({ producerIds }, access) {
	try {
		return accepted({
			producerId: await producerIds.takeFor(access),
			producerEpoch: 0
		});
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return refused(error.code === "REQUEST_TIMED_OUT" ? "COORDINATOR_LOAD_IN_PROGRESS" : error.code, 0);
	}
}
function accepted({ producerId, producerEpoch }) {
	return {
		errorCode: 0,
		producerId,
		producerEpoch
	};
}
function refused(code, apiVersion) {
	return {
		errorCode: transactionError(code, apiVersion, KNOWN_ERRORS$3),
		producerId: NONE,
		producerEpoch: NONE
	};
}
// packages/cluster/broker/src/kafka/handlers/24-add-partitions-to-txn.ts
const KNOWN_ERRORS$2 = {
	producerFenced: 2,
	transactionAbortable: 5
};
const BATCHED_FROM = 4;
function addPartitionsToTxnHandler(context) {
	return kafkaHandler(addPartitionsToTxn, async (request, call) => {
		const { apiVersion } = call;
		const transactions = context.transactions(call);
		if (apiVersion >= BATCHED_FROM) return { resultsByTransaction: await Promise.all(request.transactions.map((each) => add$1(transactions, each, apiVersion))) };
		return { resultsByTopicV3AndBelow: (await add$1(transactions, {
			transactionalId: request.v3AndBelowTransactionalId,
			producerId: request.v3AndBelowProducerId,
			producerEpoch: request.v3AndBelowProducerEpoch,
			verifyOnly: false,
			topics: request.v3AndBelowTopics
		}, apiVersion)).topicResults };
	});
}
async function add$1(transactions, transaction, apiVersion) {
	const { transactionalId, topics, producerId, producerEpoch } = transaction;
	const addition = {
		transactionalId,
		producerId,
		producerEpoch,
		partitions: topics.flatMap(({ name, partitions: numbers }) => numbers.map((partition) => ({
			topic: name,
			partition
		})))
	};
	const errors = (await (apiVersion >= BATCHED_FROM ? transactions.addAsBroker(addition, transaction) : transactions.add(addition))).values();
	return {
		transactionalId,
		topicResults: topics.map(({ name, partitions: numbers }) => ({
			name,
			resultsByPartition: numbers.map((partitionIndex) => {
				return {
					partitionIndex,
					errorCode: transactionError(errors.next().value, apiVersion, KNOWN_ERRORS$2)
				};
			})
		}))
	};
}
// packages/cluster/broker/src/kafka/handlers/25-add-offsets-to-txn.ts
const KNOWN_ERRORS$1 = {
	producerFenced: 2,
	transactionAbortable: 4
};
function addOffsetsToTxnHandler(context) {
	return kafkaHandler(addOffsetsToTxn, async (request, call) => {
		const { apiVersion } = call;
		return { errorCode: transactionError(await add(context, call, request), apiVersion, KNOWN_ERRORS$1) };
	});
}
async function add({ groups, transactions, requests }, call, { transactionalId, groupId, ...from }) {
	const own = transactions(call);
	const fault = own.writeFault(transactionalId);
	if (fault !== void 0) return fault;
	if (groupId === "") return "INVALID_GROUP_ID";
	try {
		await groups(call).find(groupId, "alterGroupOffsets");
	} catch (error) {
		if (!(error instanceof RequestError)) throw error;
		return error.code;
	}
	const count = topicByName(requests.image(), OFFSETS_TOPIC)?.partitions.length;
	if (count === void 0) return "COORDINATOR_NOT_AVAILABLE";
	return await own.addOffsets(transactionalId, from, {
		topic: OFFSETS_TOPIC,
		partition: partitionForKey(groupId, count)
	});
}
// packages/cluster/broker/src/kafka/handlers/26-end-txn.ts
const KNOWN_ERRORS = {
	producerFenced: 2,
	transactionAbortable: 4
};
const RAISING_FROM = 5;
function endTxnHandler({ transactions }) {
	return kafkaHandler(endTxn, async ({ transactionalId, ...request }, call) => {
		const { apiVersion } = call;
		const answer = await transactions(call).end(transactionalId, {
			...request,
			canRaiseEpoch: apiVersion >= RAISING_FROM
		});
		if (answer.error !== void 0) return { errorCode: transactionError(answer.error, apiVersion, KNOWN_ERRORS) };
		return {
			errorCode: 0,
			producerId: answer.producerId,
			producerEpoch: answer.producerEpoch
		};
	});
}
// packages/cluster/broker/src/kafka/handlers/65-describe-transactions.ts
function describeTransactionsHandler({ transactions }) {
	return kafkaHandler(describeTransactions, ({ transactionalIds }, call) => {
		const describe = (transactionalId) => {
			const found = transactions(call).describe(transactionalId);
			if (found.error !== void 0) return {
				...UNKNOWN,
				transactionalId,
				errorCode: outcomeNumber(found.error)
			};
			const { state, timeoutMs, startedMs, producerId, producerEpoch, partitions } = found.transaction;
			return {
				errorCode: 0,
				transactionalId,
				transactionState: state,
				transactionTimeoutMs: timeoutMs,
				transactionStartTimeMs: startedMs,
				producerId,
				producerEpoch,
				topics: Array.from(partitions, ([topic, numbers]) => ({
					topic,
					partitions: [...numbers]
				}))
			};
		};
		const repeats = new Repeats();
		return { transactionStates: transactionalIds.map((id) => repeats.answer(id, describe(id))) };
	});
}
const UNKNOWN = {
	transactionState: "",
	transactionTimeoutMs: 0,
	transactionStartTimeMs: -1,
	producerId: -1,
	producerEpoch: -1,
	topics: []
};
// packages/cluster/broker/src/kafka/handlers/66-list-transactions.ts
const KNOWN_STATES = /* @__PURE__ */ new Set([
	...TRANSACTION_STATES,
	"Dead",
	"PrepareEpochFence"
]);
function listTransactionsHandler({ transactions }) {
	return kafkaHandler(listTransactions, (request, call) => {
		const { stateFilters: states, producerIdFilters: producerIds, durationFilter, transactionalIdPattern } = request;
		const unknownStateFilters = states.filter((state) => !KNOWN_STATES.has(state));
		const openLongerThanMs = durationFilter < 0 ? void 0 : durationFilter;
		try {
			const filter = {
				states,
				producerIds,
				openLongerThanMs,
				pattern: transactionalIdPattern ?? ""
			};
			const { transactions: found, isLoading } = transactions(call).list(filter);
			return {
				errorCode: outcomeNumber(isLoading ? "COORDINATOR_LOAD_IN_PROGRESS" : void 0),
				unknownStateFilters,
				transactionStates: found.map(({ state, ...each }) => ({
					...each,
					transactionState: state
				}))
			};
		} catch (error) {
			if (!(error instanceof PatternError)) throw error;
			return {
				errorCode: outcomeNumber("INVALID_REGULAR_EXPRESSION"),
				unknownStateFilters,
				transactionStates: []
			};
		}
	});
}
// packages/cluster/broker/src/kafka/handlers/transaction-handlers.ts
function transactionHandlers(context) {
	return [
		initProducerIdHandler(context),
		addPartitionsToTxnHandler(context),
		addOffsetsToTxnHandler(context),
		endTxnHandler(context),
		describeTransactionsHandler(context),
		listTransactionsHandler(context)
	];
}
// packages/cluster/broker/src/kafka/handlers.ts
function handlersOf(context) {
	return [
		produceHandler(context),
		fetchHandler(context),
		listOffsetsHandler(context),
		metadataHandler(context),
		createTopicsHandler(context),
		deleteTopicsHandler(context),
		deleteRecordsHandler(context),
		offsetForLeaderEpochHandler(context),
		findCoordinatorHandler(context),
		...groupHandlers(context.groups),
		...transactionHandlers(context),
		writeTxnMarkersHandler(context),
		describeAclsHandler(context),
		createAclsHandler(context),
		deleteAclsHandler(context),
		describeConfigsHandler(context),
		alterConfigsHandler(context),
		alterReplicaLogDirsHandler(context),
		describeLogDirsHandler(context),
		createPartitionsHandler(context),
		electLeadersHandler(context),
		incrementalAlterConfigsHandler(context),
		alterPartitionReassignmentsHandler(context),
		listPartitionReassignmentsHandler(context),
		describeClientQuotasHandler(context),
		alterClientQuotasHandler(context),
		describeUserScramCredentialsHandler(context),
		alterUserScramCredentialsHandler(context),
		saslHandshakeHandler(),
		saslAuthenticateHandler(),
		...tokenHandlers(context),
		describeQuorumHandler(context),
		updateFeaturesHandler(context),
		describeClusterHandler(context),
		describeProducersHandler(context),
		unregisterBrokerHandler(context),
		listConfigResourcesHandler(context),
		shareFetchHandler(context),
		shareAcknowledgeHandler(context),
		...shareOffsetHandlers(context),
		describeTopicPartitionsHandler(context),
		addRaftVoterHandler(context),
		removeRaftVoterHandler(context)
	];
}
function kafkaApis(context, intercept = (handler) => handler) {
	const handlers = [...handlersOf(context), apiVersionsHandler(context, () => table.advertised)].map((handler) => intercept(handler));
	const table = new ApiTable(handlers.map(({ api }) => api));
	const byKey = new Map(handlers.map((handler) => [handler.api.key, handler]));
	const handler = (apiKey) => {
		const found = byKey.get(apiKey);
		assert(found !== void 0, "every API of the table has a handler", { apiKey });
		return found;
	};
	return {
		table,
		handler
	};
}
// packages/cluster/broker/src/kafka/kafka-limits.ts
const MIB = 1048576;
const KAFKA_LIMITS = {
	frameBytesMax: 100 * MIB,
	connectionsMax: 1e4,
	connectionsPerAddressMax: 1e3,
	idleMs: 6e5,
	firstRequestMs: 3e4,
	frameStallMs: 3e4,
	frameProgressBytes: 65536,
	unfinishedBytesMax: 256 * MIB,
	writeStallMs: 6e4,
	endingMs: 5e3
};
// packages/cluster/broker/src/kafka/connection-rate.ts
const BURST_MS$1 = 1e3;
var ConnectionRate = class {
	#dueMs = Number.NEGATIVE_INFINITY;
	take(nowMs, perSecond) {
		const dueMs = Math.max(this.#dueMs, nowMs - BURST_MS$1);
		this.#dueMs = dueMs + 1e3 / perSecond;
		return Math.max(0, this.#dueMs - nowMs);
	}
	giveBack(perSecond) {
		this.#dueMs -= 1e3 / perSecond;
	}
};
// packages/cluster/broker/src/kafka/host-rates.ts
const HOSTS_MAX = 1e4;
const IDLE_MS = 11e3;
var HostRates = class {
	#rates = new IdleTable({
		idleMs: IDLE_MS,
		sizeMax: HOSTS_MAX
	});
	of(host, nowMs) {
		return this.#rates.use(host, nowMs, () => new ConnectionRate());
	}
};
// packages/cluster/broker/src/kafka/exchange.ts
var Exchange = class {
	apiVersion;
	correlationId;
	clientId;
	peer;
	listener;
	principal;
	isToken;
	sasl;
	startedMs;
	requestBytes;
	throttle;
	#counters;
	#frame;
	#connection;
	#inFlight;
	#parts;
	#bytes = 0;
	#requestHeldBytes;
	#heldBytes = 0;
	#onClose;
	#isReleased = false;
	#onSent = [];
	constructor(connection, inFlight, of) {
		this.#connection = connection;
		this.#inFlight = inFlight;
		this.apiVersion = of.apiVersion;
		this.correlationId = of.correlationId;
		this.clientId = of.clientId;
		this.peer = of.peer;
		this.listener = of.listener;
		this.principal = connection.principal;
		this.sasl = connection.sasl;
		this.isToken = connection.sasl?.identity?.isToken ?? false;
		this.startedMs = of.startedMs;
		this.requestBytes = of.frame.length;
		this.throttle = of.throttle;
		this.#counters = of.counters;
		this.#frame = of.frame;
		this.#counters.requestsInFlight++;
	}
	get parts() {
		return this.#parts;
	}
	get bytes() {
		return this.#bytes;
	}
	hold(bytes) {
		if (this.#isReleased) return;
		this.#requestHeldBytes ??= bytes;
		this.#heldBytes += bytes;
		this.#counters.bytesInFlight += bytes;
		this.#inFlight.add(bytes);
	}
	releaseRequest() {
		if (this.#frame !== void 0) release(this.#frame);
		this.#frame = void 0;
	}
	onClose(run) {
		if (this.#isReleased) run();
		else this.#onClose = run;
	}
	whenDisconnected(run) {
		return this.#connection.whenDisconnected(run);
	}
	disconnect(reason) {
		this.#connection.disconnect(reason);
	}
	answer(parts) {
		this.#parts = parts;
		this.#onClose = void 0;
		this.#frame = void 0;
		for (const part of parts) this.#bytes += part.length;
		const more = this.#bytes - (this.#heldBytes - (this.#requestHeldBytes ?? 0));
		if (more > 0) this.hold(more);
	}
	release() {
		if (this.#isReleased) return;
		this.#isReleased = true;
		this.#counters.requestsInFlight--;
		this.#counters.bytesInFlight -= this.#heldBytes;
		this.#inFlight.remove(this.#heldBytes);
	}
	whenSent(run) {
		this.#onSent.push(run);
	}
	sent() {
		for (const run of this.#onSent.splice(0)) run();
	}
	drop() {
		const onClose = this.#onClose;
		this.#onClose = void 0;
		this.release();
		onClose?.();
	}
};
// packages/cluster/broker/src/kafka/outgoing-bytes.ts
var OutgoingBytes = class {
	#queue = [];
	#part = 0;
	#position = 0;
	#bytes = 0;
	get count() {
		return this.#queue.length;
	}
	get bytes() {
		return this.#bytes;
	}
	push(answer, bytes) {
		this.#queue.push(answer);
		this.#bytes += bytes;
	}
	take(bytesMax) {
		const pieces = [];
		const sent = [];
		let room = bytesMax;
		for (let first = this.#queue[0]; first !== void 0; first = this.#queue[0]) {
			const part = first.parts[this.#part];
			if (part === void 0) {
				this.#queue.shift();
				this.#part = 0;
				first.taken();
				sent.push(first.sent);
				continue;
			}
			if (room === 0) break;
			const piece = part.subarray(this.#position, this.#position + room);
			pieces.push(piece);
			room -= piece.length;
			this.#bytes -= piece.length;
			this.#position += piece.length;
			if (this.#position < part.length) continue;
			this.#part++;
			this.#position = 0;
		}
		return {
			pieces,
			sent
		};
	}
	clear() {
		for (const { taken } of this.#queue.splice(0)) taken();
		this.#part = 0;
		this.#position = 0;
		this.#bytes = 0;
	}
};
// packages/cluster/broker/src/authentication/sasl-server.ts
function saslServer(authentication, config, mechanism, peer) {
	if (mechanism === "PLAIN") return plain(authentication, peer);
	if (mechanism === "OAUTHBEARER") return oauthBearer(authentication, config, peer);
	return scram(authentication, SCRAM_HASHES[mechanism], peer);
}
function plain({ gate, credentials }, peer) {
	return async (message) => {
		const given = asItself(decodePlain(message));
		return await gate.pass({
			peer,
			user: given.user,
			isHashed: true,
			check: () => credentials.checkPassword(given)
		});
	};
}
function oauthBearer({ gate }, config, peer) {
	return async (message) => {
		const given = decodeOAuthBearer(message);
		return await gate.pass({
			peer,
			user: void 0,
			isHashed: false,
			check: () => checkBearerToken(config, given)
		});
	};
}
function scram({ gate, credentials, ports }, hash, peer) {
	return async (clientFirst) => {
		const { user, nonce, isToken } = asItself(decodeScramClientFirst(clientFirst));
		const challenge = isToken ? credentials.tokenChallenge(user, hash) : credentials.userChallenge(user, hash);
		const serverFirst = encodeScramServerFirst({
			...challenge,
			nonce: nonce + randomUuid(ports.random)
		});
		const opening = {
			hash,
			clientFirst,
			serverFirst
		};
		const next = (clientFinal) => gate.pass({
			peer,
			user,
			isHashed: isToken,
			check: () => challenge.check(opening, clientFinal)
		});
		return {
			kind: "challenge",
			reply: serverFirst,
			next
		};
	};
}
function asItself(given) {
	if (given.authorizationId === "" || given.authorizationId === given.user) return given;
	throw new MalformedBytesError("the authorization id differs from the user name");
}
// packages/cluster/broker/src/kafka/sasl-session.ts
const LOGIN_APIS = /* @__PURE__ */ new Set([
	apiVersions,
	saslHandshake,
	saslAuthenticate
]);
const LIFETIME_MS_MAX = 2 ** 31 - 1;
var SaslSession = class {
	#context;
	#state = { kind: "idle" };
	#mechanism;
	#identity;
	#expiresAtMs = Number.POSITIVE_INFINITY;
	constructor(context) {
		this.#context = context;
	}
	get identity() {
		return this.#identity;
	}
	get mechanisms() {
		return this.#context.config.mechanisms;
	}
	get isFailed() {
		return this.#state.kind === "failed";
	}
	get stopsReading() {
		return this.#state.kind === "checking" || this.isFailed;
	}
	get expectsBareFrame() {
		return this.#state.kind === "awaiting" && this.#state.isBare;
	}
	objection(api, nowMs) {
		if (this.#identity !== void 0 && nowMs < this.#expiresAtMs || LOGIN_APIS.has(api)) return void 0;
		if (this.#identity === void 0) return this.#refuse(`the client sent ${api.name} without a SASL login`).reason;
		this.#context.counters.sessionsExpired++;
		return "the login has expired, and the client did not renew it";
	}
	handshake(name, { isBare }) {
		const { authentication, config, peer } = this.#context;
		const mechanism = config.mechanisms.find((each) => each === name);
		if (mechanism === void 0) {
			this.#refuse(`the listener accepts only ${config.mechanisms.join(", ")}`);
			return "UNSUPPORTED_SASL_MECHANISM";
		}
		if (this.#state.kind !== "idle" || this.#identity !== void 0 && (isBare || mechanism !== this.#mechanism)) {
			this.#refuse("a second SaslHandshake must follow a complete login, with the same mechanism and version 1");
			return "ILLEGAL_SASL_STATE";
		}
		this.#mechanism = mechanism;
		this.#state = {
			kind: "awaiting",
			step: saslServer(authentication, config, mechanism, peer),
			isBare
		};
	}
	async authenticate(message) {
		const state = this.#state;
		if (state.kind !== "awaiting") return this.#fail(this.#refuse("SaslAuthenticate must follow SaslHandshake"), "ILLEGAL_SASL_STATE");
		if (message.length > this.#context.authentication.settings.messageBytesMax) return this.#fail(this.#refuse("the message exceeds sasl.server.max.receive.size"));
		this.#state = { kind: "checking" };
		const outcome = await state.step(message.slice()).catch((error) => this.#refuse(malformed(error).reason));
		if (outcome.kind === "accepted") return this.#accept(outcome.identity, outcome.reply ?? /* @__PURE__ */ new Uint8Array(0));
		if (outcome.kind !== "challenge") return this.#fail(outcome);
		this.#state = {
			...state,
			step: outcome.next
		};
		return {
			kind: "reply",
			authBytes: outcome.reply,
			sessionLifetimeMs: 0
		};
	}
	#accept(identity, authBytes) {
		const { authentication, config, counters, loggedIn } = this.#context;
		const { clock } = authentication.ports;
		if (this.#identity === void 0) loggedIn();
		else if (this.#identity.principal === identity.principal) counters.sessionsRenewed++;
		else return this.#fail(this.#refuse("a connection cannot change its user"));
		const lifetimeMs = sessionMs(identity, config, clock.wallMs());
		this.#identity = identity;
		this.#expiresAtMs = clock.nowMs() + lifetimeMs;
		this.#state = { kind: "idle" };
		return {
			kind: "reply",
			authBytes,
			sessionLifetimeMs: Number.isFinite(lifetimeMs) ? Math.min(lifetimeMs, LIFETIME_MS_MAX) : 0
		};
	}
	#refuse(reason) {
		this.#state = { kind: "failed" };
		return this.#context.authentication.gate.refuse(this.#context.peer, reason);
	}
	#fail(failure, code = "SASL_AUTHENTICATION_FAILED") {
		this.#state = { kind: "failed" };
		return {
			kind: "failure",
			code: failure.kind === "refused" ? code : void 0,
			message: failureText(failure)
		};
	}
};
// packages/cluster/broker/src/kafka/kafka-connection.ts
const EXCHANGES_MAX = 256;
const UNSENT_BYTES_MAX = 1048576;
const WRITE_BYTES = 1048576;
const EXCHANGE_BYTES = 1024;
const LOGIN_REQUESTS_MAX = 10;
var KafkaConnection = class {
	queued = false;
	sasl;
	#context;
	#stream;
	#splitter;
	#inFlight;
	#throttle;
	#outgoing = new OutgoingBytes();
	#openedMs;
	#onClose = /* @__PURE__ */ new Set();
	#exchanges = [];
	#state = "open";
	#isHeld = false;
	#isPaused = false;
	#requests = 0;
	#heardMs;
	#endingMs = 0;
	#loginDeadlineMs;
	#stalledMs;
	#frame;
	#unfinishedBytes = 0;
	constructor(context, stream) {
		this.#context = context;
		this.#stream = stream;
		const { sasl: config, authentication, counters, limits } = context;
		const { messageBytesMax, timeoutMs } = authentication.settings;
		this.#splitter = new FrameSplitter(config === void 0 ? limits.frameBytesMax : messageBytesMax);
		const loggedIn = () => {
			this.#splitter.frameBytesMax = limits.frameBytesMax;
			context.loggedIn(this);
		};
		this.sasl = config && new SaslSession({
			authentication,
			config,
			counters,
			peer: stream.peer,
			loggedIn
		});
		this.#openedMs = context.clock.nowMs();
		this.#heardMs = this.#openedMs;
		this.#loginDeadlineMs = this.#openedMs + timeoutMs;
		this.#inFlight = context.inFlight.open({
			pause: () => {
				this.#isHeld = true;
				this.#steer();
			},
			resume: () => {
				this.#isHeld = false;
				context.turn.send(this);
			}
		});
		this.#throttle = context.quotas.open((isPaused) => {
			if (isPaused) this.#steer();
			else context.turn.send(this);
		});
	}
	get peer() {
		return this.#stream.peer;
	}
	get principal() {
		return (this.sasl === void 0 ? this.#stream.certificatePrincipal : this.sasl.identity?.principal) ?? "User:ANONYMOUS";
	}
	get #awaitsLogin() {
		return this.sasl !== void 0 && this.sasl.identity === void 0;
	}
	get unfinishedBytes() {
		return this.#unfinishedBytes;
	}
	onBytes(bytes) {
		this.#context.counters.bytesIn += bytes.length;
		if (this.#state !== "open") return;
		this.#heardMs = this.#context.clock.nowMs();
		this.#splitter.append(bytes);
		this.#take();
	}
	onReady() {
		this.#stalledMs = void 0;
		this.#context.turn.send(this);
	}
	onClose() {
		if (this.#state === "closed") return;
		this.#state = "closed";
		if (this.#isPaused) this.#context.counters.connectionsMuted--;
		this.#unfinished(0);
		this.#drop();
		this.#inFlight.close();
		this.#throttle.close();
		for (const run of this.#onClose) run();
		this.#context.closed(this);
	}
	whenDisconnected(run) {
		if (this.#state === "closed") run();
		else this.#onClose.add(run);
		return () => this.#onClose.delete(run);
	}
	runTurn() {
		if (this.#state === "closed") return;
		this.#send();
		this.#take();
	}
	check(nowMs) {
		const { limits } = this.#context;
		if (this.#state === "ending" && nowMs - this.#endingMs >= limits.endingMs) this.#stream.destroy();
		if (this.#state !== "open") return;
		if (this.#stalledMs !== void 0 && nowMs - this.#stalledMs >= limits.writeStallMs) this.cut("the client does not read its responses");
		else if (this.#awaitsLogin && nowMs >= this.#loginDeadlineMs) this.cut("the client did not log in within connection.authentication.timeout.ms");
		else if (this.#requests === 0 && nowMs - this.#openedMs >= limits.firstRequestMs) this.cut("the client sent no request");
		else if (this.#isFrameStalled(nowMs)) this.cut("the rest of a request did not arrive");
		else if (this.#exchanges.length === 0 && nowMs - this.#heardMs >= limits.idleMs) {
			this.#context.logger.debug("idle Kafka connection closed", { peer: this.peer });
			this.#end();
		}
	}
	delay(waitMs) {
		this.#loginDeadlineMs += waitMs;
		this.#throttle.wait(waitMs);
	}
	cut(reason) {
		if (this.#state === "closed") return;
		this.#refuse(reason);
		this.#stream.destroy();
	}
	#take() {
		while (this.#mayTake()) {
			const frame = this.#nextFrame();
			if (frame === void 0) break;
			this.#requests++;
			if (this.#awaitsLogin && this.#requests > LOGIN_REQUESTS_MAX) this.#refuse("too many requests before the login");
			else if (this.sasl?.expectsBareFrame) this.#serveBare(this.sasl, frame);
			else this.#serve(frame);
		}
		this.#unfinished(this.#state === "open" ? this.#splitter.heldBytes : 0);
		this.#steer();
	}
	#mayTake() {
		if (this.#state !== "open" || this.#isHeld || this.#throttle.isPaused || this.sasl?.stopsReading) return false;
		const { count, bytes } = this.#outgoing;
		return this.#exchanges.length + count < EXCHANGES_MAX && bytes < UNSENT_BYTES_MAX;
	}
	#steer() {
		const isPaused = this.#state === "open" && !this.#mayTake();
		if (isPaused === this.#isPaused || this.#state === "closed") return;
		this.#isPaused = isPaused;
		this.#context.counters.connectionsMuted += isPaused ? 1 : -1;
		if (isPaused) this.#stream.pause();
		else this.#stream.resume();
	}
	#nextFrame() {
		return this.#orRefuse(() => this.#splitter.next());
	}
	#serve(frame) {
		const opened = this.#orRefuse(() => openRequest(frame, this.#context.apis.table));
		if (opened === void 0) return;
		const { header } = opened;
		if (opened.kind === "unserved") {
			this.#refuse(`API ${header.apiKey} version ${header.apiVersion} is not supported`);
			return;
		}
		const objection = opened.kind === "request" ? this.sasl?.objection(opened.api, this.#context.clock.nowMs()) : void 0;
		if (objection !== void 0) {
			this.disconnect(objection);
			return;
		}
		const exchange = this.#begin(header, frame);
		if (opened.kind === "unserved-api-versions") {
			this.#context.counters.request("ApiVersions");
			this.#answered(exchange, encodeApiVersionsFallback(header.correlationId));
			return;
		}
		const { api, body } = opened;
		this.#context.counters.request(api.name);
		const request = this.#orRefuse(() => decodeRequest(api, header.apiVersion, body));
		if (request !== void 0) this.#ask(this.#context.apis.handler(api.key), request, exchange);
	}
	#serveBare(sasl, frame) {
		const exchange = this.#begin({
			correlationId: 0,
			apiVersion: 0,
			clientId: null
		}, frame);
		sasl.authenticate(frame).then((answer) => {
			if (this.#state === "open") this.#answered(exchange, answer.kind === "reply" ? encodeBareFrame(answer.authBytes) : []);
		}).catch(this.#context.stopProcess);
	}
	#begin(header, frame) {
		const exchange = new Exchange(this, this.#inFlight, {
			correlationId: header.correlationId,
			apiVersion: header.apiVersion,
			clientId: header.clientId ?? "",
			peer: this.peer,
			listener: this.#context.listener,
			startedMs: this.#heardMs,
			counters: this.#context.counters,
			throttle: this.#throttle,
			frame
		});
		this.#exchanges.push(exchange);
		exchange.hold(frame.length + EXCHANGE_BYTES);
		return exchange;
	}
	#ask(handler, request, exchange) {
		try {
			const serve = () => handler.serve(request, exchange);
			const answer = this.#awaitsLogin ? serve() : this.#throttle.timed(exchange, serve);
			if (!(answer instanceof Promise)) {
				this.#answer(handler, exchange, answer);
				return;
			}
			answer.then((response) => this.#answer(handler, exchange, response)).catch((error) => this.#failed(handler, error));
		} catch (error) {
			this.#failed(handler, error);
		}
	}
	#answer(handler, exchange, response) {
		if (this.#state !== "open") return;
		this.#count(handler, exchange, response);
		if (response === void 0) {
			this.#answered(exchange, []);
			return;
		}
		const { leftMs: throttleTimeMs } = this.#throttle;
		const told = throttleTimeMs === 0 ? response : {
			...response,
			throttleTimeMs
		};
		try {
			this.#answered(exchange, encodeResponse(handler.api, exchange, told));
		} catch (error) {
			this.#failed(handler, error);
		}
	}
	#count({ api: { name }, errors }, { startedMs }, response) {
		const { counters, clock } = this.#context;
		counters.response(name, clock.nowMs() - startedMs);
		if (typeof response !== "object" || response === null) return;
		errors(response, (code) => counters.error(name, code));
	}
	#failed(handler, error) {
		if (!(error instanceof RequestError)) {
			this.#context.stopProcess(error);
			return;
		}
		this.#refuse(`${handler.api.name}: ${error.code}: ${error.message}`);
	}
	#answered(exchange, parts) {
		exchange.answer(parts);
		for (let first = this.#exchanges[0]; first?.parts !== void 0; first = this.#exchanges[0]) {
			const answered = first;
			this.#exchanges.shift();
			const { parts, bytes } = first;
			this.#outgoing.push({
				parts,
				taken: () => answered.release(),
				sent: () => answered.sent()
			}, bytes);
		}
		if (this.sasl?.isFailed && this.#exchanges.length === 0) this.#end();
		this.#context.turn.send(this);
	}
	#send() {
		const { counters, clock } = this.#context;
		while (this.#stream.ready()) {
			const { pieces, sent } = this.#outgoing.take(WRITE_BYTES);
			if (pieces.length === 0) return;
			for (const piece of pieces) counters.bytesOut += piece.length;
			const whenSent = () => {
				for (const run of sent) run();
			};
			if (!this.#stream.write(pieces, whenSent)) this.#stalledMs ??= clock.nowMs();
		}
	}
	#isFrameStalled(nowMs) {
		const { frameStallMs, frameProgressBytes } = this.#context.limits;
		const bytes = this.#splitter.heldBytes;
		const before = this.#frame;
		if (bytes === 0 || this.#isPaused) {
			this.#frame = void 0;
			return false;
		}
		if (before?.requests === this.#requests && bytes - before.bytes < frameProgressBytes) return nowMs - before.sinceMs >= frameStallMs;
		this.#frame = {
			bytes,
			requests: this.#requests,
			sinceMs: nowMs
		};
		return false;
	}
	#unfinished(bytes) {
		const more = bytes - this.#unfinishedBytes;
		this.#unfinishedBytes = bytes;
		if (more !== 0) this.#context.unfinished(more);
	}
	#orRefuse(read) {
		try {
			return read();
		} catch (error) {
			if (!(error instanceof MalformedBytesError)) throw error;
			this.#refuse(error.message);
			return;
		}
	}
	#refuse(reason) {
		if (this.#state !== "open") return;
		this.#context.counters.connectionsCut++;
		this.#context.logger.warn("a Kafka connection is closed", {
			peer: this.peer,
			reason
		});
		this.#end();
	}
	disconnect(reason) {
		if (this.#state !== "open") return;
		this.#context.logger.info("a Kafka connection is closed", {
			peer: this.peer,
			reason
		});
		this.#end();
	}
	#end() {
		this.#state = "ending";
		this.#endingMs = this.#context.clock.nowMs();
		this.#send();
		this.#drop();
		this.#stream.end();
	}
	#drop() {
		const exchanges = this.#exchanges;
		this.#exchanges = [];
		for (const exchange of exchanges) exchange.drop();
		this.#outgoing.clear();
	}
};
// packages/cluster/broker/src/kafka/kafka-listeners.ts
const CHECK_MS = 2e3;
const REFUSALS_TOLD_MS = 1e4;
const THROTTLE_MS_MAX = 1e4;
var KafkaListeners = class {
	#ports;
	#context;
	#connections = /* @__PURE__ */ new Set();
	#counts;
	#pending = /* @__PURE__ */ new Map();
	#rate = new ConnectionRate();
	#hostRates = new HostRates();
	#connectionRateMax;
	#byteListeners = [];
	#listeners = [];
	#unfinishedBytes = 0;
	#refusals = 0;
	#refusalsToldMs = Number.NEGATIVE_INFINITY;
	#isClosed = false;
	constructor(ports, context) {
		this.#ports = ports;
		this.#connectionRateMax = context.connectionRateMax;
		this.#counts = new ConnectionCount(context.limits);
		this.#context = {
			...context,
			loggedIn: (connection) => this.#endPending(connection),
			closed: (connection) => this.#closed(connection),
			unfinished: (bytes) => this.#unfinished(bytes)
		};
		this.#checkLater();
	}
	get listeners() {
		return this.#listeners;
	}
	async open({ name, listenAddress, advertisedAddress, sasl }) {
		const context = {
			...this.#context,
			listener: name,
			sasl
		};
		const { pendingMax, pendingPerAddressMax } = context.authentication.settings;
		const pending = sasl && new ConnectionCount({
			connectionsMax: pendingMax,
			connectionsPerAddressMax: pendingPerAddressMax
		});
		const listener = await this.#ports.byteStreams.listen({
			address: listenAddress,
			listener: name,
			open: (stream) => this.#accept(stream, context, pending)
		});
		this.#byteListeners.push(listener);
		this.#listeners.push({
			name,
			address: advertisedAddress ?? listener.address
		});
	}
	async close(options) {
		this.#isClosed = true;
		await Promise.all(this.#byteListeners.map((listener) => listener.close(options)));
	}
	#accept(stream, context, pending) {
		const { counters } = context;
		const host = hostOf(stream.peer);
		if (this.#counts.isFull(host)) return this.#refuse(stream, "too many connections");
		if (pending?.isFull(host)) return this.#refuse(stream, "too many connections have not logged in");
		const nowMs = this.#ports.clock.nowMs();
		const rates = this.#ratesOf(host, nowMs);
		const waits = rates.map(({ name: key, rate, perSecond }) => {
			const ms = rate.take(nowMs, perSecond);
			if (ms > 0) this.#context.quotas.reached({
				key,
				perSecond,
				...rate !== this.#rate && { host }
			});
			return ms;
		});
		const waitMs = Math.max(...waits);
		if (waitMs > THROTTLE_MS_MAX) {
			for (const { rate, perSecond } of rates) rate.giveBack(perSecond);
			const limits = rates.map(({ name }) => name).join(", ");
			return this.#refuse(stream, `connections arrive too fast (${limits})`);
		}
		const connection = new KafkaConnection(context, stream);
		this.#connections.add(connection);
		this.#counts.enter(host);
		if (pending !== void 0) {
			this.#pending.set(connection, pending);
			pending.enter(host);
		}
		counters.connections++;
		counters.connectionsAccepted++;
		if (waitMs > 0) {
			counters.connectionsThrottled++;
			connection.delay(waitMs);
		}
		return connection;
	}
	#ratesOf(host, nowMs) {
		const ofAll = {
			name: "max.connection.creation.rate",
			rate: this.#rate,
			perSecond: this.#connectionRateMax()
		};
		const perSecond = this.#context.quotas.connectionRateMax(host);
		if (perSecond === void 0) return [ofAll];
		return [ofAll, {
			name: "connection_creation_rate",
			rate: this.#hostRates.of(host, nowMs),
			perSecond
		}];
	}
	#refuse(stream, reason) {
		this.#context.counters.connectionsRefused++;
		this.#refused(stream.peer, reason);
		stream.destroy();
		return NOBODY;
	}
	#refused(peer, reason) {
		this.#refusals++;
		const nowMs = this.#ports.clock.nowMs();
		if (nowMs - this.#refusalsToldMs < REFUSALS_TOLD_MS) return;
		const fields = {
			peer,
			reason,
			connections: this.#connections.size,
			refused: this.#refusals
		};
		this.#context.logger.warn("Kafka connections are refused", fields);
		this.#refusalsToldMs = nowMs;
		this.#refusals = 0;
	}
	#closed(connection) {
		if (!this.#connections.delete(connection)) return;
		this.#context.counters.connections--;
		this.#counts.leave(hostOf(connection.peer));
		this.#endPending(connection);
	}
	#endPending(connection) {
		this.#pending.get(connection)?.leave(hostOf(connection.peer));
		this.#pending.delete(connection);
	}
	#unfinished(bytes) {
		this.#unfinishedBytes += bytes;
		if (this.#unfinishedBytes <= this.#context.limits.unfinishedBytesMax) return;
		let largest;
		for (const connection of this.#connections) if (connection.unfinishedBytes > (largest?.unfinishedBytes ?? 0)) largest = connection;
		largest?.cut("incomplete requests hold too much memory, and this connection holds the most");
	}
	#checkLater() {
		this.#ports.timers.after(CHECK_MS, () => {
			this.#ports.timers.afterPoll(() => {
				if (this.#isClosed) return;
				const nowMs = this.#ports.clock.nowMs();
				for (const connection of this.#connections) connection.check(nowMs);
				this.#checkLater();
			});
		});
	}
};
const NOBODY = {
	onBytes: () => void 0,
	onReady: () => void 0,
	onClose: () => void 0
};
function hostOf(peer) {
	return parseAddress(peer).host;
}
// packages/cluster/broker/src/kafka/open-kafka-listeners.ts
async function openKafkaListeners(ports, logger, config, counters, behind) {
	const { requests } = behind;
	const { timers, random, disk, logThreshold } = ports;
	const context = {
		...behind,
		timers,
		random,
		disk,
		logThreshold
	};
	const opened = new KafkaListeners(ports, {
		clock: ports.clock,
		logger,
		turn: context.requests.turn,
		inFlight: context.inFlight,
		quotas: context.quotas,
		authentication: context.authentication,
		counters,
		connectionRateMax: () => brokerDynamicConfig(requests.image(), requests.nodeId).connectionCreationRateMax,
		limits: {
			...KAFKA_LIMITS,
			...config.limits
		},
		apis: kafkaApis(context, config.interceptor),
		stopProcess: ports.stopProcess
	});
	try {
		for (const listener of config.listeners) await opened.open(listener);
	} catch (error) {
		await opened.close({ graceMs: 0 });
		throw error;
	}
	for (const { name, address } of opened.listeners) logger.info("listening for Kafka clients", {
		listener: name,
		address
	});
	return opened;
}
// packages/cluster/broker/src/lag/lag-requests.ts
const LAG_ITEMS_MAX = 1e3;
const SEARCH_MS_MAX$1 = 250;
const TURN_MS = 2;
function lagHandlers({ requests: context, authorizer }, timers) {
	return [
		unaryHandler(LagService.listHighWatermarks, ({ partitions }) => {
			checkCount(partitions);
			const offsets = partitions.map(({ topicId, partition: number }) => {
				const partition = context.partition(topicId, number);
				return isLedHere(partition) && partition.leader.reachedEpochStart ? partition.highWatermark : -1;
			});
			return Promise.resolve({ offsets });
		}),
		unaryHandler(LagService.findRecordTimes, ({ positions }) => recordTimes(context, timers, positions, () => true)),
		unaryHandler(ApiService.listRecordTimes, async ({ positions }, call) => {
			const access = authorizer.admit(call);
			return await recordTimes(context, timers, positions, (topicId) => access.topicIdRefusal("listOffsets", topicId) === void 0);
		})
	];
}
async function recordTimes(context, timers, positions, isAllowed) {
	checkCount(positions);
	const { clock } = context;
	const startedMs = clock.nowMs();
	let turnMs = startedMs;
	const timestamps = [];
	for (const position of positions) {
		timestamps.push(isAllowed(position.topicId) ? await nextRecordTime(context, position) : -1);
		if (clock.nowMs() - startedMs >= SEARCH_MS_MAX$1) break;
		if (clock.nowMs() - turnMs < TURN_MS) continue;
		await yieldToIo(timers);
		turnMs = clock.nowMs();
	}
	return { timestamps };
}
function checkCount({ length }) {
	if (length > 1e3) throw new RequestError("INVALID_REQUEST", `at most ${LAG_ITEMS_MAX} items are allowed at once, not ${length}`);
}
// packages/cluster/broker/src/lag/leader-survey.ts
const CALL_TIMEOUT_MS$1 = 1e3;
const LATEST$1 = -1;
var LeaderSurvey = class {
	#clock;
	#channel;
	#deadlineMs;
	#hasFailed = false;
	constructor(clock, channel, deadlineMs) {
		this.#clock = clock;
		this.#channel = channel;
		this.#deadlineMs = deadlineMs;
	}
	highWatermarks(all) {
		return this.#inParts(all, async (partitions, options) => {
			try {
				return (await this.#channel.call(LagService.listHighWatermarks, { partitions }, options)).offsets;
			} catch (error) {
				if (!(error instanceof RpcError && error.code === "unimplemented")) throw error;
			}
			const items = partitions.map(({ topicId, partition }) => ({
				topicId,
				partition,
				leaderEpoch: -1,
				timestamp: LATEST$1
			}));
			const { results } = await this.#channel.call(ApiService.listOffsets, {
				items,
				readCommitted: false
			}, options);
			return results.map(({ errorCode, offset }) => errorCode === 0 ? offset : -1);
		});
	}
	recordTimes(all) {
		return this.#inParts(all, async (positions, options) => {
			return (await this.#channel.call(LagService.findRecordTimes, { positions }, options)).timestamps;
		});
	}
	async #inParts(all, ask) {
		const results = [];
		while (results.length < all.length && !this.#hasFailed && this.#clock.nowMs() < this.#deadlineMs) try {
			const part = all.slice(results.length, results.length + LAG_ITEMS_MAX);
			results.push(...await ask(part, { timeoutMs: CALL_TIMEOUT_MS$1 }));
		} catch (error) {
			if (!(error instanceof RpcError)) throw error;
			this.#hasFailed = true;
		}
		return results;
	}
};
// packages/cluster/broker/src/lag/group-lag.ts
const OFFSETS_MAX = 2e5;
const OFFSETS_PER_TURN = 5e3;
const SURVEY_MS_MAX = 2e3;
const TIMESTAMP_KEPT_MS = 3e5;
var GroupLag = class {
	#ports;
	#image;
	#channels;
	#last = /* @__PURE__ */ new Map();
	#isClosed = false;
	constructor(ports, nodeId, image) {
		this.#ports = ports;
		this.#image = image;
		this.#channels = new BrokerChannels(ports, {
			purpose: "lag",
			clientId: `broker-${nodeId}`
		}, (id) => {
			const broker = image().brokers.get(id);
			return this.#isClosed || broker?.fenced !== false ? void 0 : broker.grpcAddress;
		});
	}
	async measure(progress) {
		const { clock } = this.#ports;
		const { groups, positions, skipped } = await this.#copy(progress);
		const deadlineMs = clock.nowMs() + SURVEY_MS_MAX;
		const surveys = [...byLeader(positions)].map(async ([leader, partitions]) => {
			const channel = this.#channels.to(leader);
			if (channel !== void 0) await this.#survey(new LeaderSurvey(clock, channel, deadlineMs), partitions);
			return unknownCount(partitions);
		});
		const unknown = (await Promise.all(surveys)).reduce((sum, count) => sum + count, skipped);
		this.#last = positions;
		return {
			groups,
			unknown,
			wallMs: clock.wallMs()
		};
	}
	close() {
		this.#isClosed = true;
		this.#channels.close();
	}
	async #copy(progress) {
		const image = this.#image();
		const groups = [];
		const positions = /* @__PURE__ */ new Map();
		let [copied, skipped, inTurn] = [
			0,
			0,
			0
		];
		for (const group of progress) {
			const { length } = group.offsets;
			if (copied + length > OFFSETS_MAX) skipped += length;
			else {
				copied += length;
				groups.push(place(group, image, positions));
			}
			inTurn += length + 1;
			if (inTurn < OFFSETS_PER_TURN) continue;
			inTurn = 0;
			await yieldToIo(this.#ports.timers);
		}
		return {
			groups,
			positions,
			skipped
		};
	}
	async #survey(survey, partitions) {
		const ends = await survey.highWatermarks(partitions.map(({ state }) => state));
		const nowMs = this.#ports.clock.nowMs();
		const untimed = [];
		for (const [index, { state, byOffset }] of partitions.entries()) {
			const end = ends[index] ?? -1;
			if (end < 0) continue;
			const last = this.#last.get(state.topicId)?.get(state.partition)?.byOffset;
			for (const position of byOffset.values()) {
				const before = last?.get(position.offset);
				position.lag = Math.max(0, end - position.offset);
				if (position.lag === 0) position.timestampMs = -2;
				else if (before !== void 0 && before.timestampMs >= 0 && nowMs - before.foundMs < TIMESTAMP_KEPT_MS) {
					position.timestampMs = before.timestampMs;
					position.foundMs = before.foundMs;
				} else untimed.push(position);
			}
		}
		untimed.sort((left, right) => (right.lag ?? 0) - (left.lag ?? 0));
		const timestamps = await survey.recordTimes(untimed);
		for (const [index, position] of untimed.entries()) {
			position.timestampMs = timestamps[index] ?? -1;
			position.foundMs = nowMs;
		}
	}
};
function place({ groupId, members, offsets }, image, all) {
	const topics = /* @__PURE__ */ new Map();
	for (const { topic, partition, offset } of offsets) {
		const state = topicByName(image, topic)?.partitions[partition];
		if (state === void 0) continue;
		const { topicId } = state;
		const partitions = getOrCreate(all, topicId, () => /* @__PURE__ */ new Map());
		const { byOffset } = getOrCreate(partitions, partition, () => ({
			state,
			byOffset: /* @__PURE__ */ new Map()
		}));
		const position = getOrCreate(byOffset, offset, () => {
			return {
				topicId,
				partition,
				offset,
				lag: void 0,
				timestampMs: -1,
				groupCount: 0,
				foundMs: 0
			};
		});
		position.groupCount++;
		getOrCreate(topics, topic, () => []).push(position);
	}
	return {
		groupId,
		members,
		topics
	};
}
function byLeader(positions) {
	const leaders = /* @__PURE__ */ new Map();
	for (const partitions of positions.values()) for (const each of partitions.values()) getOrCreate(leaders, each.state.leader, () => []).push(each);
	return leaders;
}
function unknownCount(partitions) {
	let count = 0;
	for (const { byOffset } of partitions) for (const { timestampMs, groupCount } of byOffset.values()) if (timestampMs === -1) count += groupCount;
	return count;
}
// packages/cluster/broker/src/partition/lease.ts
var Lease = class {
	#endMs = Number.NEGATIVE_INFINITY;
	#fenced = true;
	#unfencedMs = Number.NEGATIVE_INFINITY;
	renewed(echo) {
		this.#endMs = Math.max(this.#endMs, echo.sentMs + echo.sessionTimeoutMs);
		if (echo.fenced && echo.sentMs > this.#unfencedMs) this.#fenced = true;
	}
	setFenced(fenced, nowMs) {
		if (this.#fenced && !fenced) this.#unfencedMs = nowMs;
		this.#fenced = fenced;
	}
	reset() {
		this.#endMs = Number.NEGATIVE_INFINITY;
		this.#unfencedMs = Number.NEGATIVE_INFINITY;
		this.#fenced = true;
	}
	get fenced() {
		return this.#fenced;
	}
	over(nowMs) {
		return nowMs >= this.#endMs;
	}
};
// packages/cluster/broker/src/partition/ack-queue.ts
const COMPACT_AT = 1024;
var AckQueue = class {
	#items = [];
	#first = 0;
	#earliestDeadlineMs = Number.POSITIVE_INFINITY;
	get size() {
		return this.#items.length - this.#first;
	}
	get earliestDeadlineMs() {
		return this.#earliestDeadlineMs;
	}
	add(item) {
		if (item.deadlineMs < this.#earliestDeadlineMs) this.#earliestDeadlineMs = item.deadlineMs;
		let at = this.#items.length;
		while (at > this.#first && (this.#items[at - 1]?.requiredOffset ?? 0) > item.requiredOffset) at--;
		if (at === this.#items.length) this.#items.push(item);
		else this.#items.splice(at, 0, item);
	}
	reached(highWatermark, done) {
		for (;;) {
			const item = this.#items[this.#first];
			if (item === void 0 || item.requiredOffset > highWatermark) break;
			this.#first++;
			done(item);
		}
		if (this.size === 0) this.#clear();
		else if (this.#first >= COMPACT_AT) this.#compact(this.#items.slice(this.#first));
	}
	expired(nowMs, done) {
		if (nowMs < this.#earliestDeadlineMs) return;
		const staying = [];
		const leaving = [];
		for (let at = this.#first; at < this.#items.length; at++) {
			const item = this.#items[at];
			if (item !== void 0) (item.deadlineMs <= nowMs ? leaving : staying).push(item);
		}
		this.#compact(staying);
		this.#earliestDeadlineMs = staying.reduce((least, item) => Math.min(least, item.deadlineMs), Number.POSITIVE_INFINITY);
		for (const item of leaving) done(item);
	}
	drain(done) {
		const leaving = this.#items.slice(this.#first);
		this.#clear();
		for (const item of leaving) done(item);
	}
	#clear() {
		this.#compact([]);
		this.#earliestDeadlineMs = Number.POSITIVE_INFINITY;
	}
	#compact(items) {
		this.#items = items;
		this.#first = 0;
	}
};
// packages/cluster/broker/src/partition/first-batch.ts
var FirstBatch = class {
	#log;
	#start = -1;
	#base = -1;
	constructor(log) {
		this.#log = log;
	}
	get isKnown() {
		const { startOffset, endOffset } = this.#log;
		return startOffset === 0 || startOffset === endOffset || startOffset === this.#start;
	}
	get offset() {
		const { startOffset } = this.#log;
		return startOffset === this.#start ? this.#base : startOffset;
	}
	async find() {
		const { startOffset, endOffset } = this.#log;
		const { parts } = await this.#log.read(startOffset, {
			maxBytes: 1,
			end: endOffset,
			minOneBatch: true
		});
		const [first] = parts;
		this.#base = first === void 0 ? startOffset : Math.min(startOffset, parseBatchHeader(first).baseOffset);
		this.#start = startOffset;
	}
};
// packages/cluster/broker/src/partition/partition-leader.ts
const GONE_CAUSES = {
	dead: "its replication stream broke, and its address refuses connections",
	unsubscribed: "it stopped following: its disk is full or has failed, it shuts down, or it knows a newer leader"
};
const REFUSED_REST_MS = 500;
var PartitionLeader = class {
	leaderEpoch;
	epochStart;
	#nodeId;
	#bugs;
	#followers = /* @__PURE__ */ new Map();
	#replicas;
	#isr;
	#partitionEpoch;
	#proposal;
	#proposedChanges = [];
	#isEnough;
	#hasMinIsr;
	#highWatermark;
	#countedEnd;
	#restUntilMs = 0;
	constructor(start, bugs) {
		assert(start.isr.includes(start.nodeId), "a leader is in its ISR", { ...start });
		assert(start.highWatermark <= start.epochStart, "the high watermark lies within the log", { ...start });
		this.leaderEpoch = start.leaderEpoch;
		this.epochStart = start.epochStart;
		this.#nodeId = start.nodeId;
		this.#bugs = bugs;
		this.#replicas = start.replicas;
		this.#isr = start.isr;
		this.#partitionEpoch = start.partitionEpoch;
		this.#isEnough = start.isEnough;
		this.#hasMinIsr = start.isEnough(start.isr);
		this.#highWatermark = start.highWatermark;
		this.#countedEnd = start.countedEnd;
		for (const brokerId of start.replicas) this.#addFollower(brokerId, start.nowMs);
	}
	get highWatermark() {
		return this.#highWatermark;
	}
	get partitionEpoch() {
		return this.#partitionEpoch;
	}
	get isr() {
		return this.#isr;
	}
	get replicas() {
		return this.#replicas;
	}
	get proposal() {
		return this.#proposal;
	}
	get hasMinIsr() {
		return this.#hasMinIsr;
	}
	get reachedEpochStart() {
		return this.#highWatermark >= this.epochStart;
	}
	maximalIsr() {
		const proposed = this.#proposal?.isr;
		if (proposed === void 0 || this.#bugs.has("hw-from-committed-isr")) return this.#isr;
		const proposedIds = proposed.map((member) => member.brokerId);
		if (this.#bugs.has("shrink-before-commit")) return proposedIds;
		return [...this.#isr, ...proposedIds.filter((id) => !this.#isr.includes(id))];
	}
	isrStreamDown() {
		return this.#isr.some((id) => id !== this.#nodeId && this.#followers.get(id)?.source === void 0);
	}
	countedEndOf(brokerId) {
		return brokerId === this.#nodeId ? this.#countedEnd : this.#followers.get(brokerId)?.countedEnd;
	}
	setCountedEnd(end) {
		if (end > this.#countedEnd) this.#countedEnd = end;
	}
	attach(brokerId, subscription) {
		const follower = this.#followers.get(brokerId);
		if (follower === void 0) return;
		follower.source = subscription.source;
		follower.brokerEpoch = subscription.brokerEpoch;
		follower.gone = void 0;
		follower.startOffset = void 0;
		if (!this.#bugs.has("progress-credited-to-reused-subscription")) follower.countedEnd = void 0;
	}
	detach(brokerId, source) {
		const follower = this.#followers.get(brokerId);
		if (follower?.source === source) follower.source = void 0;
	}
	progress(brokerId, source, report) {
		const follower = this.#followers.get(brokerId);
		if (follower?.source !== source) return;
		const { countedEnd, nowMs } = report;
		if (follower.countedEnd !== void 0 && countedEnd <= follower.countedEnd) return;
		follower.countedEnd = countedEnd;
		if (countedEnd >= follower.mark) {
			follower.caughtUpMs = Math.max(follower.caughtUpMs, follower.markMs);
			follower.mark = this.#countedEnd;
			follower.markMs = nowMs;
		}
		if (countedEnd >= this.#countedEnd) follower.caughtUpMs = nowMs;
	}
	followerStarts(brokerId, source, startOffset) {
		const follower = this.#followers.get(brokerId);
		if (follower?.source === source) follower.startOffset = startOffset;
	}
	lowWatermark(ownStart, lives) {
		let lowest = ownStart;
		if (this.#bugs.has("deletion-answered-before-followers")) return lowest;
		for (const [brokerId, { startOffset }] of this.#followers) {
			if (!lives(brokerId)) continue;
			if (startOffset === void 0) return void 0;
			lowest = Math.min(lowest, startOffset);
		}
		return lowest;
	}
	readableFollowers(offset) {
		const readable = [];
		for (const brokerId of this.#isr) {
			const { source, startOffset, countedEnd = -1 } = this.#followers.get(brokerId) ?? {};
			if (source === void 0 || startOffset === void 0 || offset < startOffset || offset > countedEnd) continue;
			readable.push({
				brokerId,
				countedEnd
			});
		}
		return readable;
	}
	followerGone(brokerId, how) {
		const follower = this.#followers.get(brokerId);
		if (follower !== void 0 && follower.source === void 0) follower.gone = how;
	}
	tick(nowMs, stalledMs) {
		for (const follower of this.#followers.values()) {
			follower.caughtUpMs = Math.min(nowMs, follower.caughtUpMs + stalledMs);
			if (this.#hasEverything(follower)) follower.caughtUpMs = nowMs;
		}
	}
	advance() {
		if (!this.hasMinIsr && !this.#bugs.has("hw-under-min-isr")) return false;
		let lowest = this.#countedEnd;
		for (const brokerId of this.maximalIsr()) {
			const end = this.countedEndOf(brokerId);
			if (end === void 0) return false;
			if (end < lowest) lowest = end;
		}
		if (lowest <= this.#highWatermark) return false;
		this.#highWatermark = lowest;
		return true;
	}
	decide(brokers, nowMs, lagMsMax) {
		if (this.#proposal !== void 0) return void 0;
		const staying = this.#isr.filter((id) => id === this.#nodeId || !this.#mustLeave(id, nowMs, lagMsMax));
		const joining = nowMs < this.#restUntilMs ? [] : this.#replicas.filter((id) => !this.#isr.includes(id) && this.#mayJoin(id, brokers(id), nowMs, lagMsMax));
		if (staying.length === this.#isr.length && joining.length === 0) return void 0;
		const leaving = this.#isr.filter((id) => !staying.includes(id));
		this.#proposedChanges = [...leaving.map((brokerId) => ({
			brokerId,
			hasJoined: false,
			cause: this.#whyLeaves(brokerId, nowMs, lagMsMax)
		})), ...joining.map((brokerId) => ({
			brokerId,
			hasJoined: true,
			cause: "it has caught up with the leader"
		}))];
		return this.#propose({
			staying,
			joining
		}, brokers);
	}
	changesIn(isr, partitionEpoch) {
		const proposal = this.#proposal;
		if (proposal === void 0 || partitionEpoch !== proposal.partitionEpoch + 1) return [];
		return isr.length === proposal.isr.length && proposal.isr.every(({ brokerId }) => isr.includes(brokerId)) ? this.#proposedChanges : [];
	}
	resign(brokers, nowMs) {
		const staying = this.#isr.filter((id) => id !== this.#nodeId);
		if (this.#proposal !== void 0 || !this.#isEnough(staying) || this.isrStreamDown()) return void 0;
		return nowMs < this.#restUntilMs ? void 0 : this.#propose({
			staying,
			joining: []
		}, brokers);
	}
	#propose({ staying, joining }, brokers) {
		const isr = [];
		for (const brokerId of [...staying, ...joining]) {
			const registered = brokers(brokerId)?.epoch;
			const reported = joining.includes(brokerId) ? this.#followers.get(brokerId)?.brokerEpoch : registered;
			const brokerEpoch = this.#bugs.has("no-broker-epoch-check") ? registered : reported;
			if (brokerEpoch === void 0) return void 0;
			isr.push({
				brokerId,
				brokerEpoch
			});
		}
		this.#proposal = {
			leaderEpoch: this.leaderEpoch,
			partitionEpoch: this.#partitionEpoch,
			isr
		};
		return this.#proposal;
	}
	commit(isr, partitionEpoch) {
		if (partitionEpoch <= this.#partitionEpoch) return;
		assert(isr.includes(this.#nodeId), "the leader of an epoch stays in its ISR", {
			isr: isr.join(),
			partitionEpoch
		});
		this.#isr = isr;
		this.#hasMinIsr = this.#isEnough(isr);
		this.#partitionEpoch = partitionEpoch;
		this.#proposal = void 0;
	}
	reconfigure(change) {
		this.#replicas = change.replicas;
		for (const brokerId of change.replaced ?? []) this.#followers.delete(brokerId);
		this.#isEnough = change.isEnough;
		this.#hasMinIsr = change.isEnough(this.#isr);
		for (const brokerId of change.replicas) this.#addFollower(brokerId, change.nowMs);
		for (const brokerId of this.#followers.keys()) if (!change.replicas.includes(brokerId)) this.#followers.delete(brokerId);
	}
	refuse(code, nowMs) {
		if (this.#proposal === void 0) return "withdrawn";
		if (code !== "INELIGIBLE_REPLICA" && code !== "INVALID_REQUEST") return "again";
		this.#proposal = void 0;
		this.#restUntilMs = nowMs + REFUSED_REST_MS;
		return "withdrawn";
	}
	#addFollower(brokerId, nowMs) {
		if (brokerId === this.#nodeId || this.#followers.has(brokerId)) return;
		this.#followers.set(brokerId, {
			source: void 0,
			brokerEpoch: void 0,
			countedEnd: void 0,
			startOffset: void 0,
			caughtUpMs: this.#isr.includes(brokerId) ? nowMs : -Infinity,
			mark: this.#countedEnd,
			markMs: nowMs,
			gone: void 0
		});
	}
	#mustLeave(brokerId, nowMs, lagMsMax) {
		const follower = this.#followers.get(brokerId);
		return follower === void 0 || follower.gone !== void 0 || !this.#keepsUp(follower, nowMs, lagMsMax);
	}
	#whyLeaves(brokerId, nowMs, lagMsMax) {
		const follower = this.#followers.get(brokerId);
		if (follower === void 0) return "it is no longer a replica";
		if (follower.gone !== void 0) return GONE_CAUSES[follower.gone];
		const behindMs = nowMs - follower.caughtUpMs;
		return `${Number.isFinite(behindMs) ? `it was ${secondsText(behindMs)} behind` : "it had never caught up"}${follower.source === void 0 ? " and had no replication stream" : ""}; replica.lag.time.max.ms is ${lagMsMax}`;
	}
	#keepsUp(follower, nowMs, lagMsMax) {
		return this.#hasEverything(follower) || nowMs - follower.caughtUpMs <= lagMsMax;
	}
	#hasEverything({ source, countedEnd }) {
		return source !== void 0 && countedEnd !== void 0 && countedEnd >= this.#countedEnd;
	}
	#mayJoin(brokerId, broker, nowMs, lagMsMax) {
		const follower = this.#followers.get(brokerId);
		if (follower?.source === void 0 || follower.countedEnd === void 0) return false;
		if (broker === void 0 || broker.fenced || broker.shuttingDown) return false;
		if (broker.epoch !== follower.brokerEpoch && !this.#bugs.has("no-broker-epoch-check")) return false;
		if (follower.countedEnd < this.#highWatermark) return false;
		if (this.#bugs.has("expand-without-epoch-start-check")) return true;
		return follower.countedEnd >= this.epochStart && this.#keepsUp(follower, nowMs, lagMsMax);
	}
};
// packages/cluster/broker/src/partition/partition.ts
const IDLE = { kind: "idle" };
var Partition = class {
	queued = false;
	topicId;
	partition;
	topic;
	log;
	firstBatch;
	counters;
	acks = new AckQueue();
	deletions = new AckQueue();
	#context;
	#followers = /* @__PURE__ */ new Set();
	#consumers = /* @__PURE__ */ new Set();
	#state;
	#config;
	#role = IDLE;
	#broadcastEnd = 0;
	#broadcastStart = 0;
	#changing = false;
	#consumersWait = false;
	#flushedFrom = 0;
	constructor(context, log, of) {
		this.#context = context;
		this.log = log;
		this.firstBatch = new FirstBatch(log);
		this.topicId = of.state.topicId;
		this.partition = of.state.partition;
		this.topic = of.topic;
		this.#state = of.state;
		this.#config = of.config;
		this.counters = of.counters;
	}
	get nodeId() {
		return this.#context.nodeId;
	}
	get role() {
		return this.#role;
	}
	get state() {
		return this.#state;
	}
	get config() {
		return this.#config;
	}
	get minimum() {
		const { minInsyncReplicas, minInsyncZones } = this.#config;
		return {
			minInsyncReplicas,
			minInsyncZones,
			zoneOf: this.#context.zoneOf
		};
	}
	get leader() {
		return this.#role.kind === "leader" ? this.#role.state : void 0;
	}
	get highWatermark() {
		return this.#role.kind === "leader" ? this.#role.state.highWatermark : this.log.highWatermark;
	}
	get lastStableOffset() {
		return Math.min(this.highWatermark, this.log.lastStableOffset);
	}
	get isr() {
		return this.#state.isr;
	}
	get isInSync() {
		return this.isr.includes(this.#context.nodeId);
	}
	get countedEnd() {
		return this.#config.durability === "flushed" ? this.log.flushedEnd : this.log.endOffset;
	}
	servesAsLeader() {
		const { lease, clock, bugs } = this.#context;
		if (this.#role.kind !== "leader") return false;
		if (bugs.has("deposed-leader-keeps-serving")) return true;
		return !lease.fenced && !(lease.over(clock.nowMs()) && this.#role.state.isrStreamDown());
	}
	mayBeDeposed() {
		const { lease, clock } = this.#context;
		return lease.over(clock.nowMs()) || this.leader?.isrStreamDown() === true;
	}
	servesReads(from) {
		return this.servesAsLeader() || from === "any replica" && this.#servesAsFollower();
	}
	get leaderEpoch() {
		if (this.#role.kind === "idle") return -1;
		return this.#role.kind === "leader" ? this.#role.state.leaderEpoch : this.#role.leaderEpoch;
	}
	incarnationOf(brokerId) {
		return this.#state.replicas.find((replica) => replica.brokerId === brokerId)?.incarnationId;
	}
	mayBeElected(brokerId) {
		const { isr, elr } = this.#state;
		return [
			isr,
			elr,
			this.leader?.maximalIsr() ?? []
		].some((members) => members.includes(brokerId));
	}
	update(state, config) {
		assert(state.partitionEpoch >= this.#state.partitionEpoch, "the partition epoch never decreases", { ...state });
		if (config.durability !== this.#config.durability) this.#flushedFrom = this.log.endOffset;
		const replaced = replacedReplicas(this.#state, state);
		this.#state = state;
		this.#config = config;
		const leader = this.leader;
		if (this.#role.kind === "follower" && !this.isInSync) for (const reader of this.#consumers) reader.moved();
		if (leader === void 0) return;
		const nowMs = this.#context.clock.nowMs();
		leader.reconfigure({
			replicas: this.#replicaIds(),
			replaced,
			isEnough: this.#isEnough,
			nowMs
		});
		if (state.leader === this.#context.nodeId && state.leaderEpoch === leader.leaderEpoch) this.#committed();
		this.#context.turn.settle(this);
	}
	lead() {
		const { leaderEpoch } = this.#state;
		if (this.#role.kind === "leader" && this.#role.state.leaderEpoch === leaderEpoch) return;
		assert(this.#state.leader === this.#context.nodeId, "metadata names this broker as the leader", { ...this.#state });
		this.stepDown();
		this.log.beginEpoch(leaderEpoch);
		const state = new PartitionLeader({
			nodeId: this.#context.nodeId,
			leaderEpoch,
			partitionEpoch: this.#state.partitionEpoch,
			isr: this.#state.isr,
			replicas: this.#replicaIds(),
			epochStart: this.log.endOffset,
			highWatermark: Math.min(this.log.highWatermark, this.log.endOffset),
			countedEnd: this.#leaderEnd(),
			isEnough: this.#isEnough,
			nowMs: this.#context.clock.nowMs()
		}, this.#context.bugs);
		this.#role = {
			kind: "leader",
			state
		};
		this.#context.turn.settle(this);
	}
	follow() {
		const { leader, leaderEpoch } = this.#state;
		assert(leader !== -1 && leader !== this.#context.nodeId, "another broker leads", { ...this.#state });
		if (this.#role.kind === "follower" && this.#role.leaderEpoch === leaderEpoch) return;
		this.stepDown();
		this.#role = {
			kind: "follower",
			leader,
			leaderEpoch
		};
	}
	stepDown() {
		if (this.#role.kind === "idle") return;
		this.#role = IDLE;
		this.acks.drain((wait) => wait.answerTo.produced(wait, this, "NOT_LEADER_OR_FOLLOWER"));
		this.deletions.drain((wait) => wait.failed("NOT_LEADER_OR_FOLLOWER"));
		for (const reader of [...this.#followers, ...this.#consumers]) reader.leadershipEnded();
		this.#followers.clear();
		this.#consumers.clear();
	}
	append(records, leader) {
		assert(this.leader === leader, "only the leader of this epoch appends");
		const outcome = this.log.appendAsLeader(records, leader.leaderEpoch);
		this.#context.turn.settle(this);
		return outcome;
	}
	appendMirrored(records, leader) {
		assert(this.leader === leader, "only the leader of this epoch appends");
		const outcome = this.log.appendMirrored(records, leader.leaderEpoch);
		this.#context.turn.settle(this);
		return outcome;
	}
	endTransaction(end, leader) {
		assert(this.leader === leader, "only the leader of this epoch appends");
		const outcome = this.log.endTransaction(end, leader.leaderEpoch);
		this.#context.turn.settle(this);
		return outcome;
	}
	awaitReplication(wait) {
		if (this.#role.kind !== "leader") {
			wait.answerTo.produced(wait, this, "NOT_LEADER_OR_FOLLOWER");
			return;
		}
		this.acks.add(wait);
		this.#context.turn.settle(this);
	}
	deleteRecords(leader, wait) {
		assert(this.leader === leader, "only the leader of this epoch deletes records");
		this.log.advanceStartOffset(wait.requiredOffset);
		this.deletions.add(wait);
		this.#context.turn.settle(this);
	}
	replicatedAs(endOffset) {
		return this.#config.durability === "flushed" && endOffset > this.#flushedFrom ? "flushed" : "replicated";
	}
	appendAsFollower(records) {
		assert(this.#role.kind === "follower", "only a follower appends batches of a leader");
		this.log.appendAsFollower(records);
		this.#context.counters.replicationBytesIn += records.bytes.length;
	}
	get isChanging() {
		return this.#changing;
	}
	async truncateTo(offset) {
		const { log } = this;
		const end = Math.max(offset, log.startOffset);
		if (end < log.highWatermark) this.#context.counters.truncatedBelowHighWatermark++;
		if (end < log.endOffset) this.#context.counters.truncations++;
		await this.#change(() => log.truncateTo(end));
	}
	async startOver(at) {
		await this.#change(() => this.log.resetTo(at.offset, at.epochs, at.producerState));
	}
	async dropDamage() {
		await this.#change(() => this.log.dropDamage());
	}
	applyLeaderOffsets(highWatermark, logStart) {
		const applied = Math.min(highWatermark, this.log.endOffset);
		const isNews = applied > this.log.highWatermark;
		if (isNews) this.log.setHighWatermark(applied);
		if (logStart > this.log.startOffset && logStart <= this.log.highWatermark) this.log.advanceStartOffset(logStart);
		if (isNews) for (const reader of this.#consumers) reader.moved();
	}
	flushed() {
		if (this.#role.kind === "leader") this.#context.turn.settle(this);
	}
	addFollower(reader) {
		this.#followers.add(reader);
	}
	removeFollower(reader) {
		this.#followers.delete(reader);
	}
	addConsumer(reader) {
		this.#consumers.add(reader);
	}
	holdConsumers() {
		this.#consumersWait = true;
	}
	removeConsumer(reader) {
		this.#consumers.delete(reader);
	}
	progressed() {
		this.#context.turn.settle(this);
	}
	tick(nowMs, stalledMs) {
		this.leader?.tick(nowMs, stalledMs);
		if (this.#role.kind === "leader") this.#context.turn.settle(this);
		if (!this.#consumersWait || !this.servesAsLeader()) return;
		this.#consumersWait = false;
		for (const reader of this.#consumers) reader.moved();
	}
	expireAcks(nowMs) {
		this.acks.expired(nowMs, (wait) => wait.answerTo.produced(wait, this, "REQUEST_TIMED_OUT"));
		this.deletions.expired(nowMs, (wait) => wait.failed("REQUEST_TIMED_OUT"));
	}
	runTurn() {
		const leader = this.leader;
		if (leader === void 0) return;
		leader.setCountedEnd(this.#leaderEnd());
		const advanced = leader.advance();
		const { highWatermark } = leader;
		if (advanced) {
			this.log.setHighWatermark(highWatermark);
			for (const reader of this.#consumers) reader.moved();
		}
		this.acks.reached(highWatermark, this.#acknowledge);
		if (!leader.hasMinIsr && this.acks.size > 0) this.acks.drain((wait) => wait.answerTo.produced(wait, this, "NOT_ENOUGH_REPLICAS_AFTER_APPEND"));
		this.#endDeletions(leader);
		const { startOffset, endOffset } = this.log;
		if (advanced || endOffset !== this.#broadcastEnd || startOffset !== this.#broadcastStart) {
			this.#broadcastEnd = endOffset;
			this.#broadcastStart = startOffset;
			for (const reader of this.#followers) reader.moved();
		}
		const { broker, clock, lagMsMax } = this.#context;
		const nowMs = clock.nowMs();
		if (((this.log.isFull ? leader.resign(broker, nowMs) : void 0) ?? leader.decide(broker, nowMs, lagMsMax())) !== void 0) this.#context.propose(this);
	}
	async #change(work) {
		assert(!this.#changing, "only one truncation or reset runs at a time");
		this.#changing = true;
		try {
			await work();
		} finally {
			this.#changing = false;
			this.#context.changed(this);
		}
	}
	#acknowledge = (wait) => {
		wait.answerTo.produced(wait, this, this.servesAsLeader() ? void 0 : "NOT_LEADER_OR_FOLLOWER");
	};
	#endDeletions(leader) {
		if (this.deletions.size === 0) return;
		const lives = (brokerId) => this.#context.broker(brokerId)?.fenced === false;
		const lowWatermark = leader.lowWatermark(this.log.flushedStart, lives);
		if (lowWatermark === void 0) return;
		this.deletions.reached(lowWatermark, (wait) => {
			if (this.servesAsLeader()) wait.deleted(lowWatermark);
			else wait.failed("NOT_LEADER_OR_FOLLOWER");
		});
	}
	#servesAsFollower() {
		if (this.#role.kind !== "follower" || this.#context.lease.fenced || !this.isInSync) return false;
		return this.#context.isFed(this) && this.log.damagedAt === void 0;
	}
	#leaderEnd() {
		return this.#context.bugs.has("ack-before-flush") ? this.log.endOffset : this.countedEnd;
	}
	#committed() {
		const leader = this.leader;
		if (leader === void 0) return;
		this.#count(leader.isr, this.#state.isr);
		for (const change of leader.changesIn(this.#state.isr, this.#state.partitionEpoch)) if (!isReplicaOffline(this.#state, change.brokerId)) this.#context.events.isrChanged(this.topic, this.partition, change);
		leader.commit(this.#state.isr, this.#state.partitionEpoch);
	}
	#count(before, after) {
		if (after.length < before.length) this.#context.counters.isrShrinks++;
		else if (after.length > before.length) this.#context.counters.isrExpands++;
	}
	#replicaIds() {
		assert(hasReplica(this.#state, this.#context.nodeId), "this broker has a replica", { ...this.#state });
		return this.#state.replicas.map((replica) => replica.brokerId);
	}
	#isEnough = (isr) => meetsMinimum(isr, this.#state, this.minimum);
};
function replacedReplicas(before, after) {
	const incarnations = new Map(before.replicas.map(({ brokerId, incarnationId }) => [brokerId, incarnationId]));
	return after.replicas.filter(({ brokerId, incarnationId }) => (incarnations.get(brokerId) ?? incarnationId) !== incarnationId).map(({ brokerId }) => brokerId);
}
// packages/cluster/broker/src/partition/replica-manager.ts
var ReplicaManager = class {
	#ports;
	#logger;
	#nodeId;
	#context;
	#directories;
	#events;
	#hosted = /* @__PURE__ */ new Map();
	#byLog = /* @__PURE__ */ new Map();
	#counters = /* @__PURE__ */ new Map();
	#replicaCounts = /* @__PURE__ */ new Map();
	#image;
	#wasActivated = false;
	#closed = false;
	constructor(ports, logger, nodeId, context, directories, events) {
		this.#ports = ports;
		this.#logger = logger;
		this.#nodeId = nodeId;
		this.#context = context;
		this.#directories = directories;
		this.#events = events;
	}
	get(topicId, partition) {
		return this.#hosted.get(topicPartitionKey(topicId, partition))?.partition;
	}
	byLog(log) {
		return this.#byLog.get(log);
	}
	partitions() {
		return this.#byLog.values();
	}
	*led() {
		for (const partition of this.#byLog.values()) if (partition.leader !== void 0) yield partition;
	}
	topicCounters() {
		return this.#counters;
	}
	activate(image) {
		this.#image = image;
		for (const hosted of this.#hosted.values()) if (hosted.place !== "here") this.#find(hosted);
		for (const topic of image.topics.values()) for (const state of topic.partitions) this.#want(state);
		this.#wasActivated = true;
		for (const { topicId, number } of [...this.#hosted.values()]) if (partitionOf$2(image, topicId, number) === void 0) this.#drop(topicId, number);
		this.#putStraysAside(image);
	}
	deactivate() {
		this.#image = void 0;
		for (const partition of this.#byLog.values()) this.#standDown(partition);
	}
	apply(image, delta) {
		if (this.#image === void 0) return;
		this.#image = image;
		for (const topic of delta.topicsDeleted) {
			for (const { topicId, partition } of topic.partitions) this.#drop(topicId, partition);
			if (topicByName(image, topic.name) === void 0) this.#counters.delete(topic.name);
		}
		for (const { after } of delta.partitions) this.#want(after);
		for (const { type, name } of delta.configs) for (const topic of type === "topic" ? [name] : this.#topics()) this.#configChanged(image, topic);
	}
	changed(partition) {
		const state = this.#image && partitionOf$2(this.#image, partition.topicId, partition.partition);
		if (state !== void 0) this.#want(state);
	}
	directoryOffline(directory) {
		for (const hosted of this.#hosted.values()) if (hosted.directory === directory) this.#setOffline(hosted);
	}
	lossReported(topicId, partition) {
		const hosted = this.#hosted.get(topicPartitionKey(topicId, partition));
		if (hosted?.place !== "lost") return;
		hosted.place = "here";
		const state = this.#image && partitionOf$2(this.#image, topicId, partition);
		if (state !== void 0) this.#want(state);
	}
	close() {
		this.#closed = true;
		this.deactivate();
	}
	#want(state) {
		const { topicId, partition: number } = state;
		const own = state.replicas.find((replica) => replica.brokerId === this.#nodeId);
		const key = topicPartitionKey(topicId, number);
		let hosted = this.#hosted.get(key);
		if (own === void 0) {
			if (hosted !== void 0) this.#drop(topicId, number);
			return;
		}
		const incarnation = incarnationNumber(own.incarnationId);
		if (hosted !== void 0 && hosted.incarnation !== incarnation) {
			this.#drop(topicId, number);
			hosted = this.#hosted.get(key);
			if (hosted !== void 0) return;
		}
		if (hosted === void 0) {
			hosted = {
				topicId,
				number,
				incarnation,
				partition: void 0,
				busy: false,
				directory: void 0,
				place: "here"
			};
			this.#hosted.set(key, hosted);
			if (!this.#wasActivated) this.#find(hosted);
		}
		if (hosted.place === "offline" && this.#countsOn(state)) this.#events.fault(topicId, number, "offline");
		if (hosted.busy || hosted.place !== "here") return;
		if (hosted.partition === void 0) this.#open(hosted);
		else this.#assume(hosted.partition, state);
	}
	#find(hosted) {
		const { topicId, number, incarnation, directory } = hosted;
		const isHere = this.#directories.online.some((online) => online.get(topicId, number)?.name.incarnation === incarnation);
		const mayBeHidden = this.#directories.mayHide(directory?.directoryId);
		if (!isHere && mayBeHidden && !this.#context.bugs.has("offline-replica-made-anew")) {
			hosted.place = "offline";
			this.#events.fault(topicId, number, "offline");
		} else if (!isHere && this.#directories.hasReplaced) {
			hosted.place = "lost";
			this.#events.fault(topicId, number, "damaged");
		} else hosted.place = "here";
	}
	#countsOn(state) {
		const { isr, elr } = state;
		return isr.includes(this.#nodeId) || elr.includes(this.#nodeId) && !isReplicaOffline(state, this.#nodeId);
	}
	#assume(partition, state) {
		const image = this.#image;
		if (image === void 0 || partition.isChanging) return;
		const config = topicConfig(image, partition.topic);
		partition.log.setConfig(toLogConfig(image, partition.topic, config));
		partition.update(state, config);
		if (state.leader === this.#nodeId) {
			if (partition.role.kind === "follower") this.#events.unfollows(partition);
			partition.lead();
			this.#events.leads(partition);
		} else if (state.leader === -1) this.#standDown(partition);
		else {
			partition.follow();
			this.#events.follows(partition);
		}
	}
	#standDown(partition) {
		if (partition.role.kind === "follower") this.#events.unfollows(partition);
		partition.stepDown();
	}
	#open(hosted) {
		const { topicId, number } = hosted;
		const image = this.#image;
		const topic = image && topicById(image, topicId);
		if (image === void 0 || topic === void 0) return;
		const config = topicConfig(image, topic.name);
		hosted.busy = true;
		this.#openLog(hosted, toLogConfig(image, topic.name, config)).then((log) => {
			hosted.busy = false;
			if (this.#closed || hosted.place !== "here") return;
			const { directory } = hosted;
			const isOpen = directory !== void 0 && this.#directories.online.includes(directory);
			if (log === void 0 || !isOpen) return this.#setOffline(hosted);
			const state = this.#image && partitionOf$2(this.#image, topicId, number);
			if (state !== void 0) {
				const counters = this.#countersOf(topic.name);
				hosted.partition = new Partition(this.#context, log, {
					topic: topic.name,
					state,
					config,
					counters
				});
				this.#byLog.set(log, hosted.partition);
				this.#want(state);
			} else if (this.#image !== void 0) this.#drop(topicId, number);
			else this.#hosted.delete(topicPartitionKey(topicId, number));
		}, (error) => {
			hosted.busy = false;
			if (!(error instanceof DiskError)) this.#ports.stopProcess(error);
			this.#logger.error("replica cannot be opened", {
				topic: topic.name,
				partition: number,
				err: error
			});
			this.#setOffline(hosted);
		});
	}
	async #openLog(hosted, config) {
		const { topicId, number, incarnation } = hosted;
		const found = this.#directories.online.flatMap((directory) => {
			const log = directory.get(topicId, number);
			return log === void 0 ? [] : [{
				directory,
				log
			}];
		});
		const copies = found.filter(({ log }) => log.name.incarnation === incarnation);
		if (copies.length > 1) {
			const paths = copies.map(({ log }) => log.directory);
			this.#logger.error("replica has two copies; move one away and restart", {
				topicId,
				partition: number,
				paths
			});
			return;
		}
		for (const { directory, log } of found) if (log.name.incarnation !== incarnation) await directory.moveToStray([log.name]);
		const [copy] = copies;
		const directory = copy?.directory ?? this.#emptiest();
		if (directory === void 0) return void 0;
		this.#assign(hosted, directory);
		if (copy === void 0) return directory.create({
			topicId,
			partition: number,
			incarnation,
			config
		});
		copy.log.setConfig(config);
		return copy.log;
	}
	#drop(topicId, number) {
		const key = topicPartitionKey(topicId, number);
		const hosted = this.#hosted.get(key);
		if (hosted === void 0 || hosted.busy) return;
		if (hosted.partition !== void 0) this.#forget(hosted.partition);
		hosted.partition = void 0;
		const { directory } = hosted;
		if (directory === void 0 || !this.#directories.online.includes(directory)) {
			this.#hosted.delete(key);
			return;
		}
		hosted.busy = true;
		directory.delete(topicId, number).then(() => {
			hosted.busy = false;
			this.#hosted.delete(key);
			this.#replicaCounts.set(directory, this.#replicasIn(directory) - 1);
			const state = this.#image && partitionOf$2(this.#image, topicId, number);
			if (state !== void 0 && !this.#closed) this.#want(state);
		}, (error) => {
			hosted.busy = false;
			if (!(error instanceof DiskError)) this.#ports.stopProcess(error);
			this.#logger.error("replica cannot be deleted", {
				topicId,
				partition: number,
				err: error
			});
		});
	}
	#setOffline(hosted) {
		if (hosted.place === "offline") return;
		hosted.place = "offline";
		if (hosted.partition !== void 0) this.#forget(hosted.partition);
		hosted.partition = void 0;
		this.#events.fault(hosted.topicId, hosted.number, "offline");
	}
	#forget(partition) {
		this.#standDown(partition);
		this.#byLog.delete(partition.log);
	}
	#putStraysAside(image) {
		for (const directory of this.#directories.online) {
			const strays = [...directory.logs()].filter((log) => {
				const { topicId, partition } = log.name;
				if (partitionOf$2(image, topicId, partition)?.replicas.some((replica) => replica.brokerId === this.#nodeId)) return false;
				assert(!this.#byLog.has(log), "a stray is not an active replica", {
					topicId,
					partition
				});
				this.#logger.warn("replica is not in the metadata; moving it to stray/", {
					topicId,
					partition
				});
				return true;
			});
			if (strays.length === 0) continue;
			directory.moveToStray(strays.map(({ name }) => name)).catch((error) => {
				if (!(error instanceof DiskError)) this.#ports.stopProcess(error);
			});
		}
	}
	#configChanged(image, name) {
		const topic = topicByName(image, name);
		if (topic === void 0) return;
		const config = topicConfig(image, name);
		for (const state of topic.partitions) {
			const partition = this.get(topic.topicId, state.partition);
			if (partition === void 0) continue;
			partition.log.setConfig(toLogConfig(image, name, config));
			partition.update(state, config);
		}
	}
	#topics() {
		const topics = /* @__PURE__ */ new Set();
		for (const { topic } of this.#byLog.values()) topics.add(topic);
		return topics;
	}
	#emptiest() {
		const [first, ...others] = this.#directories.online;
		let emptiest = first;
		for (const directory of others) if (emptiest !== void 0 && this.#replicasIn(directory) < this.#replicasIn(emptiest)) emptiest = directory;
		return emptiest;
	}
	#replicasIn(directory) {
		return this.#replicaCounts.get(directory) ?? 0;
	}
	#assign(hosted, directory) {
		if (hosted.directory !== void 0) this.#replicaCounts.set(hosted.directory, this.#replicasIn(hosted.directory) - 1);
		hosted.directory = directory;
		this.#replicaCounts.set(directory, this.#replicasIn(directory) + 1);
	}
	#countersOf(topic) {
		let counters = this.#counters.get(topic);
		if (counters === void 0) {
			counters = new TopicCounters();
			this.#counters.set(topic, counters);
		}
		return counters;
	}
};
function toLogConfig(image, topic, config) {
	const isCompacted = config.isCompacted && (!isInternalTopic(topic) || allowsTransactions(image.features));
	const compaction = {
		dirtyRatioMin: config.cleanableDirtyRatioMin,
		lagMsMin: config.compactionLagMsMin,
		lagMsMax: config.compactionLagMsMax,
		tombstoneMs: config.deleteRetentionMs
	};
	return {
		durability: config.durability,
		segmentBytesMax: config.segmentBytes,
		segmentMsMax: isCompacted ? Math.min(config.segmentMs, config.compactionLagMsMax) : config.segmentMs,
		retentionMs: config.retentionMs,
		retentionBytes: config.retentionBytes,
		compaction: isCompacted ? compaction : void 0
	};
}
function incarnationNumber(incarnationId) {
	if (incarnationId === "") return 0;
	return uuidToBytes(incarnationId).subarray(0, 6).reduce((sum, byte) => sum * 256 + byte, 0);
}
// packages/cluster/broker/src/quotas/client-throttle.ts
const TIMER_MS_MAX = 36e5;
const INT_MAX = 2 ** 31 - 1;
var ClientThrottle = class {
	#ports;
	#quotas;
	#paused;
	#steer;
	#untilMs = 0;
	#isClosed = false;
	#timer;
	#cause;
	#perSecond;
	constructor(ports, quotas, paused, steer) {
		this.#ports = ports;
		this.#quotas = quotas;
		this.#paused = paused;
		this.#steer = steer;
	}
	get isPaused() {
		return this.#timer !== void 0;
	}
	get leftMs() {
		if (!this.isPaused) return 0;
		return Math.min(INT_MAX, Math.max(1, Math.ceil(this.#untilMs - this.#ports.clock.nowMs())));
	}
	charge(key, client, amount) {
		this.#pause(this.#quotas.charge(key, client, amount), {
			key,
			client
		});
	}
	timed(client, work) {
		if (!this.#quotas.limitsTime) return work();
		const { clock } = this.#ports;
		const startMs = clock.nowMs();
		const result = work();
		this.charge("request_percentage", client, (clock.nowMs() - startMs) / 1e3 * 100);
		return result;
	}
	fits(client, bytes) {
		const key = "consumer_byte_rate";
		const isFirst = !this.#quotas.hasUsed(key, client);
		const delayMs = this.#quotas.charge(key, client, bytes);
		this.#pause(delayMs, {
			key,
			client
		});
		if (delayMs === 0 || isFirst) return true;
		this.#quotas.refund(key, client, bytes);
		return false;
	}
	allowsMutations(client, partitions, { isStrict }) {
		const cause = {
			key: "controller_mutation_rate",
			client
		};
		const delayMs = isStrict ? this.#quotas.delayMs(cause.key, client) : 0;
		if (delayMs > 0) {
			this.#pause(delayMs, cause);
			return false;
		}
		const overMs = this.#quotas.charge(cause.key, client, partitions);
		if (!isStrict) this.#pause(overMs, cause);
		return true;
	}
	inherit(key, client) {
		this.#pause(this.#quotas.waitMs(key, client), {
			key,
			client
		});
	}
	wait(delayMs) {
		this.#pause(delayMs, void 0);
	}
	reconsider() {
		if (this.#cause === void 0) return;
		const { key, client } = this.#cause;
		const perSecond = this.#quotas.limit(key, client);
		if (perSecond === this.#perSecond) return;
		this.#perSecond = perSecond;
		this.#untilMs = this.#ports.clock.nowMs() + this.#quotas.delayMs(key, client);
		this.#await();
	}
	close() {
		this.#isClosed = true;
		this.#end();
	}
	#pause(delayMs, cause) {
		if (delayMs === 0 || this.#isClosed) return;
		if (cause !== void 0) this.#quotas.throttled(cause.key, cause.client, delayMs);
		const untilMs = this.#ports.clock.nowMs() + delayMs;
		if (this.isPaused && untilMs <= this.#untilMs) return;
		const wasPaused = this.isPaused;
		this.#untilMs = untilMs;
		this.#cause = cause;
		this.#perSecond = cause && this.#quotas.limit(cause.key, cause.client);
		this.#await();
		if (!wasPaused) this.#steer(true);
	}
	#await() {
		this.#timer?.cancel();
		const leftMs = this.#untilMs - this.#ports.clock.nowMs();
		if (leftMs > 0) {
			this.#paused.add(this);
			this.#timer = this.#ports.timers.after(Math.min(leftMs, TIMER_MS_MAX), () => this.#await());
			return;
		}
		this.#end();
		this.#steer(false);
	}
	#end() {
		this.#timer?.cancel();
		this.#timer = void 0;
		this.#paused.delete(this);
	}
};
// packages/cluster/broker/src/quotas/client-limit.ts
const LEVELS = [
	{
		user: "name",
		clientId: "name"
	},
	{
		user: "name",
		clientId: "default"
	},
	{
		user: "name",
		clientId: "absent"
	},
	{
		user: "default",
		clientId: "name"
	},
	{
		user: "default",
		clientId: "default"
	},
	{
		user: "default",
		clientId: "absent"
	},
	{
		user: "absent",
		clientId: "name"
	},
	{
		user: "absent",
		clientId: "default"
	}
];
function clientLimit(quotas, key, client) {
	for (const { user, clientId } of LEVELS) {
		const entity = [...partOf("user", user, client.user), ...partOf("client-id", clientId, client.clientId)];
		const perSecond = quotas.get(quotaEntityKey(entity))?.values.get(key);
		if (perSecond === void 0) continue;
		return {
			key,
			perSecond,
			user: user === "absent" ? "" : client.user,
			clientId: clientId === "absent" ? "" : client.clientId
		};
	}
}
function partOf(type, part, name) {
	if (part === "absent") return [];
	return [{
		type,
		name: part === "name" ? name : void 0
	}];
}
// packages/cluster/broker/src/quotas/limit-table.ts
const CACHED_MAX = 1e4;
const CONNECTIONS = "connection_creation_rate";
const DEFAULT_IP = quotaEntityKey([{
	type: "ip",
	name: void 0
}]);
var LimitTable = class {
	#quotas;
	#source = /* @__PURE__ */ new Map();
	#clients = /* @__PURE__ */ new Map();
	#addresses = /* @__PURE__ */ new Map();
	#limitsTime = false;
	constructor(quotas) {
		this.#quotas = quotas;
	}
	get limitsTime() {
		this.#refresh();
		return this.#limitsTime;
	}
	ofClient(key, { principal, clientId }) {
		const quotas = this.#refresh();
		if (quotas.size === 0) return void 0;
		const cacheKey = `${key} ${principal.length} ${principal} ${clientId}`;
		const cached = this.#clients.get(cacheKey);
		if (cached !== void 0 || this.#clients.has(cacheKey)) return cached;
		const limit = clientLimit(quotas, key, {
			user: principal.slice(principal.indexOf(":") + 1),
			clientId
		});
		if (this.#clients.size >= CACHED_MAX) this.#clients.clear();
		this.#clients.set(cacheKey, limit);
		return limit;
	}
	ofHost(host) {
		const quotas = this.#refresh();
		if (quotas.size === 0) return void 0;
		return (isIpAddress(host) ? this.#addresses.get(canonicalIp(host)) : void 0) ?? quotas.get(DEFAULT_IP)?.values.get(CONNECTIONS);
	}
	#refresh() {
		const quotas = this.#quotas();
		if (quotas === this.#source) return quotas;
		this.#source = quotas;
		this.#clients.clear();
		this.#addresses.clear();
		this.#limitsTime = false;
		for (const { entity, values } of quotas.values()) {
			if (values.has("request_percentage")) this.#limitsTime = true;
			const [part] = entity;
			const perSecond = values.get(CONNECTIONS);
			if (part?.type === "ip" && part.name !== void 0 && perSecond !== void 0) this.#addresses.set(canonicalIp(part.name), perSecond);
		}
		return quotas;
	}
};
// packages/cluster/broker/src/quotas/sampled-rate.ts
const SAMPLE_MS = 1e3;
const WINDOW_MS = 11 * SAMPLE_MS;
var SampledRate = class {
	#samples = [];
	add(amount, nowMs) {
		this.#expire(nowMs);
		let sample = this.#samples.at(-1);
		if (sample === void 0 || nowMs - sample.startMs >= 1e3) {
			sample = {
				startMs: nowMs,
				lastMs: nowMs,
				sum: 0,
				count: 0
			};
			this.#samples.push(sample);
		}
		sample.sum += amount;
		sample.count++;
		sample.lastMs = nowMs;
	}
	sum(nowMs) {
		this.#expire(nowMs);
		return this.#samples.reduce((sum, sample) => sum + sample.sum, 0);
	}
	perSecond(nowMs) {
		return this.sum(nowMs) * 1e3 / this.#windowMs(nowMs);
	}
	average(nowMs) {
		const sum = this.sum(nowMs);
		const count = this.#samples.reduce((total, sample) => total + sample.count, 0);
		return count === 0 ? 0 : sum / count;
	}
	delayMs(perSecondMax, nowMs) {
		const excessMs = this.sum(nowMs) * 1e3 / perSecondMax - this.#windowMs(nowMs);
		return Math.max(0, Math.round(excessMs));
	}
	#windowMs(nowMs) {
		const [oldest] = this.#samples;
		const coveredMs = oldest === void 0 ? 0 : nowMs - oldest.startMs;
		const missing = 10 - Math.floor(coveredMs / SAMPLE_MS);
		return coveredMs + Math.max(0, missing) * SAMPLE_MS;
	}
	#expire(nowMs) {
		const [oldest] = this.#samples;
		if (oldest === void 0 || nowMs - oldest.lastMs < WINDOW_MS) return;
		this.#samples = this.#samples.filter(({ lastMs }) => nowMs - lastMs < WINDOW_MS);
	}
};
// packages/cluster/broker/src/quotas/token-bucket.ts
const BURST_S = 11;
var TokenBucket = class {
	#tokens = Number.POSITIVE_INFINITY;
	#atMs = 0;
	tokens(perSecond, nowMs) {
		const added = perSecond * (nowMs - this.#atMs) / 1e3;
		this.#tokens = Math.min(perSecond * BURST_S, this.#tokens + added);
		this.#atMs = nowMs;
		return this.#tokens;
	}
	take(count, perSecond, nowMs) {
		this.#tokens = this.tokens(perSecond, nowMs) - count;
	}
	delayMs(perSecond, nowMs) {
		return Math.max(0, Math.ceil(-this.tokens(perSecond, nowMs) * 1e3 / perSecond));
	}
};
// packages/cluster/broker/src/quotas/client-quota-manager.ts
const RATES_MAX = 1e4;
const RATE_IDLE_MS = 36e5;
const TIME_DELAY_MS_MAX = SAMPLE_MS;
const RESPONSE_MS_MAX = 200;
var QuotaUsage = class {
	limit;
	rate = new SampledRate();
	bucket = new TokenBucket();
	throttleMs = new SampledRate();
	#wait = {
		untilMs: 0,
		perSecond: 0
	};
	constructor(limit) {
		this.limit = limit;
	}
	delayMs({ key, perSecond }, nowMs) {
		if (key === "controller_mutation_rate") return this.bucket.delayMs(perSecond, nowMs);
		const delayMs = this.rate.delayMs(perSecond, nowMs);
		return key === "request_percentage" ? Math.min(delayMs, TIME_DELAY_MS_MAX) : delayMs;
	}
	throttled({ perSecond }, delayMs, nowMs) {
		this.throttleMs.add(delayMs, nowMs);
		const untilMs = nowMs + delayMs;
		if (perSecond !== this.#wait.perSecond || untilMs > this.#wait.untilMs) this.#wait = {
			untilMs,
			perSecond
		};
	}
	waitMs({ perSecond }, nowMs) {
		return perSecond === this.#wait.perSecond ? Math.max(0, this.#wait.untilMs - nowMs) : 0;
	}
};
var ClientQuotaManager = class {
	reached;
	#ports;
	#limits;
	#usages = new IdleTable({
		idleMs: RATE_IDLE_MS,
		sizeMax: RATES_MAX
	});
	#paused = /* @__PURE__ */ new Set();
	constructor(ports, quotas, reached) {
		this.reached = reached;
		this.#ports = ports;
		this.#limits = new LimitTable(quotas);
	}
	get limitsTime() {
		return this.#limits.limitsTime;
	}
	open(steer) {
		return new ClientThrottle(this.#ports, this, this.#paused, steer);
	}
	changed() {
		for (const throttle of [...this.#paused]) throttle.reconsider();
	}
	connectionRateMax(host) {
		return this.#limits.ofHost(host);
	}
	limit(key, client) {
		return this.#limits.ofClient(key, client)?.perSecond;
	}
	responseBytesMax(client) {
		const perSecond = this.limit("consumer_byte_rate", client);
		if (perSecond === void 0) return Number.POSITIVE_INFINITY;
		return Math.max(1, Math.floor(perSecond * RESPONSE_MS_MAX / 1e3));
	}
	waitMs(key, client) {
		const limit = this.#limits.ofClient(key, client);
		return limit === void 0 ? 0 : this.#usage(limit).waitMs(limit, this.#ports.clock.nowMs());
	}
	delayMs(key, client) {
		const limit = this.#limits.ofClient(key, client);
		return limit === void 0 ? 0 : this.#usage(limit).delayMs(limit, this.#ports.clock.nowMs());
	}
	charge(key, client, amount) {
		const limit = this.#limits.ofClient(key, client);
		if (limit === void 0) return 0;
		const usage = this.#usage(limit);
		const nowMs = this.#ports.clock.nowMs();
		usage.rate.add(amount, nowMs);
		if (key === "controller_mutation_rate") usage.bucket.take(amount, limit.perSecond, nowMs);
		return usage.delayMs(limit, nowMs);
	}
	refund(key, client, amount) {
		const limit = this.#limits.ofClient(key, client);
		if (limit !== void 0) this.#usage(limit).rate.add(-amount, this.#ports.clock.nowMs());
	}
	hasUsed(key, client) {
		const limit = this.#limits.ofClient(key, client);
		return limit !== void 0 && this.#usage(limit).rate.sum(this.#ports.clock.nowMs()) > 0;
	}
	throttled(key, client, delayMs) {
		const limit = this.#limits.ofClient(key, client);
		if (limit === void 0) return;
		this.#usage(limit).throttled(limit, delayMs, this.#ports.clock.nowMs());
		this.reached(limit);
	}
	refused(key, client) {
		const limit = this.#limits.ofClient(key, client);
		if (limit !== void 0) this.reached(limit);
	}
	*samples() {
		const nowMs = this.#ports.clock.nowMs();
		for (const { limit, rate, throttleMs } of this.#usages.values(nowMs)) {
			const { type, rateName, help } = METRICS[limit.key];
			const labels = {
				user: limit.user,
				client_id: limit.clientId
			};
			yield gauge(`kafka_server_${type}_${rateName}`, help, rate.perSecond(nowMs), labels);
			yield gauge(`kafka_server_${type}_throttle_time`, "Average throttle time in ms, of the requests that were throttled lately", throttleMs.average(nowMs), labels);
		}
	}
	#usage(limit) {
		const { key, user, clientId } = limit;
		const name = `${key} ${user.length} ${user} ${clientId}`;
		return this.#usages.use(name, this.#ports.clock.nowMs(), () => new QuotaUsage(limit));
	}
};
const METRICS = {
	producer_byte_rate: {
		type: "produce",
		rateName: "byte_rate",
		help: "Bytes per second from producers with a quota"
	},
	consumer_byte_rate: {
		type: "fetch",
		rateName: "byte_rate",
		help: "Bytes per second to consumers with a quota"
	},
	request_percentage: {
		type: "request",
		rateName: "request_time",
		help: "Processing time of clients with a quota, in percent of one thread"
	},
	controller_mutation_rate: {
		type: "controllermutation",
		rateName: "mutation_rate",
		help: "Partitions per second that clients with a quota create and delete"
	}
};
// packages/cluster/broker/src/recurring.ts
var Recurring = class {
	#clock;
	#timers;
	#open = /* @__PURE__ */ new Set();
	#isStopped = false;
	constructor({ clock, timers }) {
		this.#clock = clock;
		this.#timers = timers;
	}
	every(ms, run) {
		const dueMs = this.#clock.nowMs() + ms;
		const timer = this.#timers.after(ms, () => {
			this.#open.delete(timer);
			this.#timers.afterPoll(() => {
				if (this.#isStopped) return;
				run(this.#clock.nowMs() - dueMs);
				this.every(ms, run);
			});
		});
		this.#open.add(timer);
	}
	stop() {
		this.#isStopped = true;
		for (const timer of this.#open) timer.cancel();
	}
};
// packages/cluster/broker/src/replicas-in-sync.ts
const NAMED_MAX = 5;
function replicasInSync(image, brokerId) {
	const behind = [];
	for (const { name, partitions } of image.topics.values()) for (const state of partitions) if (hasReplica(state, brokerId) && state.leader !== -1 && !state.addingReplicas.includes(brokerId) && !state.isr.includes(brokerId)) behind.push(`${name}/${state.partition}`);
	if (behind.length === 0) return {
		name: "replicas",
		ok: true,
		detail: "in sync"
	};
	const more = behind.length > NAMED_MAX ? ` and ${behind.length - NAMED_MAX} more` : "";
	return {
		name: "replicas",
		ok: false,
		detail: `not in the ISR of ${behind.slice(0, NAMED_MAX).join(", ")}${more}`
	};
}
// packages/cluster/broker/src/partition/divergence.ts
function compareLogs(leader, follower) {
	if (follower.endOffset < leader.firstBatch || follower.startOffset > leader.endOffset) return { kind: "startOver" };
	if (follower.startOffset === follower.endOffset && follower.endOffset > leader.firstBatch && follower.endOffset <= leader.startOffset) return { kind: "startOver" };
	if (follower.lastEpoch < 0) {
		if (follower.endOffset <= leader.endOffset) return { kind: "agrees" };
		return {
			kind: "diverges",
			epoch: -1,
			endOffset: leader.endOffset
		};
	}
	const own = leader.epochs.endOffsetFor(follower.lastEpoch) ?? {
		epoch: leader.epochs.latest,
		endOffset: leader.endOffset
	};
	if (own.epoch === follower.lastEpoch && own.endOffset >= follower.endOffset) return { kind: "agrees" };
	if (own.endOffset < follower.startOffset) return { kind: "startOver" };
	return {
		kind: "diverges",
		epoch: own.epoch,
		endOffset: own.endOffset
	};
}
function truncationOffset(own, diverging) {
	return Math.min(own.endOffsetFor(diverging.epoch)?.endOffset ?? diverging.endOffset, diverging.endOffset);
}
function checkStartOver(at, leaderEpoch) {
	if (at.offset < 0) throw new MalformedBytesError(`a log cannot start at ${at.offset}`);
	let last = {
		epoch: -1,
		startOffset: -1
	};
	for (const entry of at.epochs) {
		if (entry.epoch <= last.epoch || entry.startOffset <= last.startOffset) {
			const found = `epoch ${entry.epoch} from ${entry.startOffset}`;
			throw new MalformedBytesError(`${found} cannot follow epoch ${last.epoch} from ${last.startOffset}`);
		}
		last = entry;
	}
	if (last.epoch <= leaderEpoch && last.startOffset <= at.offset) return;
	throw new MalformedBytesError(`epoch ${last.epoch} from ${last.startOffset} is ahead of the log`);
}
// packages/cluster/broker/src/replication/follower-replica.ts
const SUBSCRIPTION_CREDIT_BYTES = 4194304;
var FollowerReplica = class {
	partition;
	leader;
	leaderEpoch;
	kind = "live";
	stage = "waiting";
	number = 0;
	rejections = 0;
	isRefusing = false;
	reportedEnd = -1;
	reportedStart = -1;
	leaderHighWatermark = Number.POSITIVE_INFINITY;
	#unflushedBytes = 0;
	#flushingBytes = 0;
	#returnedBytes = 0;
	constructor(partition, leader, leaderEpoch) {
		this.partition = partition;
		this.leader = leader;
		this.leaderEpoch = leaderEpoch;
	}
	subscribe(number, isThrottled) {
		const { log, topicId, partition } = this.partition;
		this.number = number;
		this.stage = "asked";
		this.reportedEnd = -1;
		this.reportedStart = -1;
		this.#unflushedBytes = 0;
		this.#flushingBytes = 0;
		this.#returnedBytes = isThrottled ? SUBSCRIPTION_CREDIT_BYTES : 0;
		const { entries } = log.epochs;
		const isSound = log.damagedAt === void 0;
		return Subscribe.create({
			subscription: number,
			topicId,
			partition,
			replicaIncarnation: this.partition.incarnationOf(this.partition.nodeId) ?? "",
			leaderEpoch: this.leaderEpoch,
			logStart: isSound ? log.startOffset : 0,
			logEnd: isSound ? log.endOffset : 0,
			lastEpoch: (isSound ? entries.findLast((entry) => entry.startOffset < log.endOffset)?.epoch : void 0) ?? -1,
			creditBytes: isThrottled ? 0 : SUBSCRIPTION_CREDIT_BYTES,
			damaged: !isSound
		});
	}
	received(bytes) {
		this.#unflushedBytes += bytes;
	}
	flushed() {
		const { log } = this.partition;
		this.#returnedBytes += this.#flushingBytes;
		this.#flushingBytes = this.#unflushedBytes;
		this.#unflushedBytes = 0;
		if (log.flushedEnd !== log.endOffset) return;
		this.#returnedBytes += this.#flushingBytes;
		this.#flushingBytes = 0;
	}
	takeReturnedCredit(bytesMax) {
		const bytes = Math.max(0, Math.min(this.#returnedBytes, bytesMax));
		this.#returnedBytes -= bytes;
		return bytes;
	}
	get hasReturnedCredit() {
		return this.#returnedBytes > 0;
	}
};
// packages/cluster/broker/src/replication/follower-stream.ts
var FollowerStream = class {
	queued = false;
	leader;
	kind;
	address;
	#context;
	#channel;
	#stream;
	#replicas = /* @__PURE__ */ new Map();
	#progressed = /* @__PURE__ */ new Set();
	#subscribe = [];
	#unsubscribe = [];
	#numbers = new WrappingNumbers();
	#closed = false;
	constructor(context, to) {
		this.#context = context;
		this.leader = to.leader;
		this.kind = to.kind;
		this.address = to.address;
		this.#channel = to.channel;
		this.#stream = to.channel.open(ReplicationService.replicate, {
			onMessage: (message, memory) => this.#onMessage(message, memory),
			onReady: () => context.turn.send(this),
			onClose: (reason) => this.#onClose(reason)
		});
		const { clusterId, nodeId, brokerEpoch } = context;
		const hello = Hello.create({
			clusterId,
			brokerId: nodeId,
			brokerEpoch,
			kind: to.kind,
			leaderId: to.leader
		});
		this.#stream.send(FollowerMessage.create({ hello }));
	}
	subscribe(replica) {
		const isThrottled = this.#context.quotas.ofFollower(replica) !== void 0;
		const request = replica.subscribe(this.#numbers.next(this.#replicas), isThrottled);
		this.#replicas.set(request.subscription, replica);
		this.#subscribe.push(request);
		this.#context.turn.send(this);
	}
	release(replica) {
		if (!this.#forget(replica)) return;
		const unsent = this.#subscribe.findIndex((request) => request.subscription === replica.number);
		if (unsent >= 0) this.#subscribe.splice(unsent, 1);
		else this.#unsubscribe.push(replica.number);
		this.#context.turn.send(this);
	}
	get isIdle() {
		return this.#replicas.size === 0;
	}
	subscribed() {
		return this.#replicas.values();
	}
	progressed(replica) {
		this.#progressed.add(replica);
		this.#context.turn.send(this);
	}
	close() {
		this.#stream.close();
	}
	runTurn() {
		if (this.#closed || !this.#stream.ready()) return;
		const progress = [];
		for (const replica of this.#progressed) {
			const report = this.#report(replica);
			if (report !== void 0) progress.push(report);
		}
		this.#progressed.clear();
		if (progress.length + this.#subscribe.length + this.#unsubscribe.length === 0) return;
		const unsubscribe = this.#unsubscribe.map((subscription) => ({ subscription }));
		this.#stream.send(FollowerMessage.create({
			subscribe: this.#subscribe,
			unsubscribe,
			progress
		}));
		this.#subscribe = [];
		this.#unsubscribe = [];
	}
	#report(replica) {
		if (replica.stage !== "following" || this.#replicas.get(replica.number) !== replica) return void 0;
		const countedEnd = this.#context.countedEnd(replica);
		const creditBytes = this.#takeCredit(replica);
		const { flushedStart: logStart } = replica.partition.log;
		if (!(countedEnd > replica.reportedEnd || logStart > replica.reportedStart) && creditBytes === 0) return void 0;
		replica.reportedEnd = Math.max(replica.reportedEnd, countedEnd);
		replica.reportedStart = logStart;
		const { number: subscription, leaderEpoch } = replica;
		return {
			subscription,
			leaderEpoch,
			countedEnd: replica.reportedEnd,
			creditBytes,
			logStart
		};
	}
	#takeCredit(replica) {
		const quota = this.#context.quotas.ofFollower(replica);
		const bytes = replica.takeReturnedCredit(quota?.available(replica) ?? Number.POSITIVE_INFINITY);
		if (bytes > 0) quota?.charge(replica, bytes);
		if (replica.hasReturnedCredit) quota?.wait(replica, () => this.progressed(replica));
		return bytes;
	}
	#onMessage(message, memory) {
		const { accepted, diverging, startAt, rejected, pushed } = this.#context;
		for (const answer of message.accepted) this.#to(answer.subscription, (replica) => accepted(replica, answer));
		for (const answer of message.diverging) this.#ended(answer.subscription, (replica) => diverging(replica, answer));
		for (const answer of message.startAt) this.#ended(answer.subscription, (replica) => startAt(replica, answer));
		for (const push of message.push) this.#to(push.subscription, (replica) => pushed(replica, {
			...push,
			records: new Uint8Array(push.records)
		}));
		for (const answer of message.rejected) {
			const { leader } = this;
			const code = errorCodeFromNumber(answer.errorCode);
			this.#context.logger.debug("subscription was rejected", {
				leader,
				code,
				reason: answer.message
			});
			this.#ended(answer.subscription, (replica) => rejected(replica, answer));
		}
		if (message.startAt.length === 0) release(memory);
	}
	#to(subscription, act) {
		const replica = this.#replicas.get(subscription);
		if (replica !== void 0) act(replica);
	}
	#ended(subscription, act) {
		const replica = this.#replicas.get(subscription);
		if (replica === void 0) return;
		this.#forget(replica);
		act(replica);
	}
	ended(replica) {
		this.#forget(replica);
	}
	#forget(replica) {
		this.#progressed.delete(replica);
		if (this.#replicas.get(replica.number) !== replica) return false;
		return this.#replicas.delete(replica.number);
	}
	#onClose(reason) {
		this.#closed = true;
		this.#channel.close();
		const replicas = [...this.#replicas.values()];
		this.#replicas.clear();
		this.#context.closed(this, reason, replicas);
	}
};
// packages/cluster/broker/src/replication/replication-client.ts
const RETRY_MS_MIN$2 = 10;
const RETRY_MS_MAX$2 = 500;
var ReplicationClient = class {
	#ports;
	#logger;
	#context;
	#replicas = /* @__PURE__ */ new Map();
	#streams = /* @__PURE__ */ new Map();
	#backoffs = /* @__PURE__ */ new Map();
	#closed = false;
	constructor(ports, logger, context) {
		this.#ports = ports;
		this.#logger = logger;
		this.#context = context;
	}
	follow(partition) {
		const { role } = partition;
		if (role.kind !== "follower") return;
		this.connect(partition);
		const current = this.#replicas.get(partition);
		if (current?.leaderEpoch === role.leaderEpoch && current.leader === role.leader) return;
		this.unfollow(partition);
		const replica = new FollowerReplica(partition, role.leader, role.leaderEpoch);
		this.#replicas.set(partition, replica);
		const { log } = partition;
		if (this.#context.bugs.has("truncate-to-hw")) this.#change(replica, () => partition.truncateTo(log.highWatermark));
		else this.#subscribe(replica);
	}
	unfollow(partition) {
		const replica = this.#replicas.get(partition);
		if (replica === void 0) return;
		this.#replicas.delete(partition);
		const stream = this.#streamOf(replica);
		stream?.release(replica);
		if (stream?.kind === "catch-up" && stream.isIdle) stream.close();
	}
	connect({ isr }) {
		for (const brokerId of isr) if (brokerId !== this.#context.nodeId && !this.#streams.has(streamKey(brokerId, "live"))) this.#open(brokerId, "live");
	}
	flushed(partition) {
		const replica = this.#replicas.get(partition);
		if (replica === void 0) return;
		replica.flushed();
		this.#streamOf(replica)?.progressed(replica);
	}
	isFed(partition) {
		return this.#replicas.get(partition)?.stage === "following";
	}
	reconnect(leader) {
		for (const stream of [...this.#streams.values()]) {
			if (leader !== void 0 && (stream.leader !== leader || stream.address === this.#context.brokerAddress(leader))) continue;
			stream.close();
		}
	}
	fenced(brokerId) {
		for (const stream of [...this.#streams.values()]) if (stream.leader === brokerId && stream.isIdle) stream.close();
	}
	get waitingReplicas() {
		let count = 0;
		for (const replica of this.#replicas.values()) if (replica.stage !== "following") count++;
		return count;
	}
	get lagMax() {
		let lag = 0;
		for (const { leaderHighWatermark, partition } of this.#replicas.values()) if (Number.isFinite(leaderHighWatermark)) lag = Math.max(lag, leaderHighWatermark - partition.log.endOffset);
		return lag;
	}
	subscriptionCounts() {
		const counts = /* @__PURE__ */ new Map();
		for (const stream of this.#streams.values()) for (const { partition } of stream.subscribed()) counts.set(partition, (counts.get(partition) ?? 0) + 1);
		return counts;
	}
	close() {
		this.#closed = true;
		for (const stream of [...this.#streams.values()]) stream.close();
	}
	#isCurrent(replica) {
		return !this.#closed && this.#replicas.get(replica.partition) === replica;
	}
	#subscribe(replica) {
		if (!this.#isCurrent(replica) || replica.stage === "truncating") return;
		const { log, isInSync } = replica.partition;
		if (log.isFull && !isInSync) {
			this.#subscribeLater(replica);
			return;
		}
		const stream = this.#streamOf(replica) ?? this.#open(replica.leader, replica.kind);
		if (stream === void 0) this.#subscribeLater(replica);
		else stream.subscribe(replica);
	}
	#subscribeLater(replica) {
		replica.stage = "waiting";
		const ms = Math.min(RETRY_MS_MIN$2 * 2 ** replica.rejections, RETRY_MS_MAX$2);
		replica.rejections = Math.min(replica.rejections + 1, 10);
		this.#ports.timers.after(ms, () => {
			if (replica.stage === "waiting") this.#subscribe(replica);
		});
	}
	#streamOf(replica) {
		return this.#streams.get(streamKey(replica.leader, replica.kind));
	}
	#open(leader, kind) {
		const address = this.#context.brokerAddress(leader);
		const brokerEpoch = this.#context.brokerEpoch();
		if (address === void 0 || brokerEpoch === void 0) return void 0;
		const purpose = kind === "live" ? "replication" : "catch-up";
		const channel = this.#ports.rpc.connect(address, {
			purpose,
			clientId: `broker-${this.#context.nodeId}`
		});
		const stream = new FollowerStream(this.#streamContext(brokerEpoch), {
			leader,
			kind,
			address,
			channel
		});
		this.#streams.set(streamKey(leader, kind), stream);
		return stream;
	}
	#streamContext(brokerEpoch) {
		return {
			clusterId: this.#context.clusterId,
			nodeId: this.#context.nodeId,
			brokerEpoch,
			turn: this.#context.turn,
			logger: this.#logger,
			quotas: this.#context.quotas,
			countedEnd: ({ partition }) => this.#context.bugs.has("follower-reports-unflushed-end") ? partition.log.endOffset : partition.countedEnd,
			accepted: (replica, answer) => this.#accepted(replica, answer),
			diverging: (replica, answer) => this.#diverging(replica, answer),
			startAt: (replica, answer) => this.#startOver(replica, answer),
			rejected: (replica, answer) => this.#rejected(replica, answer),
			pushed: (replica, push) => this.#pushed(replica, push),
			closed: (stream, reason, replicas) => this.#streamClosed(stream, reason, replicas)
		};
	}
	#accepted(replica, answer) {
		if (!this.#isCurrent(replica)) return;
		this.#backoffs.get(replica.leader)?.reset();
		if (replica.partition.log.damagedAt !== void 0) {
			this.#streamOf(replica)?.release(replica);
			this.#change(replica, () => replica.partition.dropDamage());
			return;
		}
		if (answer.catchUp) {
			this.#move(replica, "catch-up");
			return;
		}
		replica.stage = "following";
		if (!replica.isRefusing) replica.rejections = 0;
		replica.leaderHighWatermark = answer.highWatermark;
		replica.partition.applyLeaderOffsets(answer.highWatermark, answer.logStart);
		this.#streamOf(replica)?.progressed(replica);
	}
	#diverging(replica, answer) {
		const { partition } = replica;
		this.#change(replica, () => partition.truncateTo(truncationOffset(partition.log.epochs, answer)));
	}
	#startOver(replica, at) {
		this.#change(replica, async () => {
			checkStartOver(at, replica.leaderEpoch);
			await replica.partition.startOver(at);
		});
	}
	#change(replica, change) {
		if (!this.#isCurrent(replica)) return;
		replica.stage = "truncating";
		change().then(() => {
			replica.stage = "waiting";
			this.#subscribe(replica);
		}, (error) => {
			if (error instanceof MalformedBytesError) return this.#refused(replica, error);
			if (!(error instanceof DiskError || error instanceof RequestError)) this.#ports.stopProcess(error);
		});
	}
	#rejected(replica, { errorCode }) {
		if (!this.#isCurrent(replica)) return;
		if (errorCode === errorNumber("INELIGIBLE_REPLICA") && replica.partition.log.damagedAt !== void 0) this.#context.damageCounts(replica.partition);
		replica.kind = "live";
		this.#subscribeLater(replica);
	}
	#pushed(replica, push) {
		if (!this.#isCurrent(replica) || replica.stage !== "following" || push.leaderEpoch !== replica.leaderEpoch) return;
		const { partition } = replica;
		if (push.records.length > 0) {
			try {
				partition.appendAsFollower(this.#validated(push));
			} catch (error) {
				if (!(error instanceof RequestError || error instanceof MalformedBytesError)) throw error;
				this.#refused(replica, error);
				return;
			}
			replica.received(push.records.length);
			replica.isRefusing = false;
			replica.rejections = 0;
		}
		replica.leaderHighWatermark = push.highWatermark;
		partition.applyLeaderOffsets(push.highWatermark, push.logStart);
		const stream = this.#streamOf(replica);
		if (partition.config.durability === "replicated") stream?.progressed(replica);
		if (push.handOver) this.#move(replica, "live");
	}
	#validated(push) {
		const batches = validateBatches(push.records, this.#ports.checksum);
		const foreign = batches.find(({ header }) => header.leaderEpoch > push.leaderEpoch);
		if (foreign === void 0) return {
			bytes: push.records,
			batches
		};
		const { leaderEpoch, baseOffset } = foreign.header;
		throw new RequestError("CORRUPT_MESSAGE", `a batch at offset ${baseOffset} has leader epoch ${leaderEpoch}`);
	}
	#refused(replica, error) {
		const { topic, partition } = replica.partition;
		this.#logger.warn("records from the leader were refused", {
			topic,
			partition,
			leader: replica.leader,
			err: error
		});
		this.#streamOf(replica)?.release(replica);
		replica.isRefusing = true;
		this.#subscribeLater(replica);
	}
	#move(replica, kind) {
		this.#streamOf(replica)?.ended(replica);
		replica.stage = "waiting";
		replica.kind = kind;
		this.#subscribe(replica);
	}
	#streamClosed(stream, reason, replicas) {
		const key = streamKey(stream.leader, stream.kind);
		if (this.#streams.get(key) === stream) this.#streams.delete(key);
		if (this.#closed) return;
		this.#logger.debug("replication stream ended", {
			leader: stream.leader,
			kind: stream.kind,
			reason: reason.message
		});
		let backoff = this.#backoffs.get(stream.leader);
		if (backoff === void 0) {
			backoff = new Backoff(this.#ports.random, {
				msMin: RETRY_MS_MIN$2,
				msMax: RETRY_MS_MAX$2
			});
			this.#backoffs.set(stream.leader, backoff);
		}
		for (const replica of replicas) {
			replica.stage = "waiting";
			replica.kind = "live";
		}
		this.#ports.timers.after(backoff.next(), () => {
			for (const replica of replicas) if (replica.stage === "waiting") this.#subscribe(replica);
		});
	}
};
function streamKey(leader, kind) {
	return `${leader} ${kind}`;
}
// packages/cluster/broker/src/replication/replication-quotas.ts
const TICK_MS = 100;
const BURST_MS = 1e3;
var ReplicationQuota = class {
	bytes = 0;
	#ports;
	#rate;
	#balance = 0;
	#atMs;
	#waiting = /* @__PURE__ */ new Map();
	#ticks = 0;
	#timer;
	constructor(ports, rate) {
		this.#ports = ports;
		this.#rate = rate;
		this.#atMs = ports.clock.nowMs() - BURST_MS;
	}
	get bytesPerSecond() {
		return this.#rate();
	}
	get waiting() {
		return this.#waiting.keys();
	}
	get waitingCount() {
		return this.#waiting.size;
	}
	available(asker) {
		const [first] = this.#waiting.keys();
		if (first === void 0) this.#refill();
		return first === void 0 || first === asker ? Math.max(0, Math.floor(this.#balance)) : 0;
	}
	charge(asker, bytes) {
		this.#balance -= bytes;
		this.bytes += bytes;
		this.#waiting.delete(asker);
		const [next] = this.#waiting.values();
		if (this.#balance >= 1) next?.turn();
	}
	wait(asker, turn) {
		this.#waiting.set(asker, {
			turn,
			asked: this.#ticks
		});
		this.#startTimer();
	}
	#startTimer() {
		this.#timer ??= this.#ports.timers.after(TICK_MS, () => this.#tick());
	}
	#tick() {
		this.#timer = void 0;
		this.#refill();
		const called = this.#ticks++;
		for (const [asker, { asked, turn }] of [...this.#waiting]) if (asked === called) turn();
		else this.#waiting.delete(asker);
		if (this.#waiting.size > 0) this.#startTimer();
	}
	#refill() {
		const nowMs = this.#ports.clock.nowMs();
		const rate = this.#rate();
		this.#balance = Math.min(this.#balance + rate * (nowMs - this.#atMs) / 1e3, rate * BURST_MS / 1e3);
		this.#atMs = nowMs;
	}
};
var ReplicationQuotas = class {
	leader;
	follower;
	#toAdded;
	#asAdded;
	#config;
	constructor(ports, config) {
		this.leader = new ReplicationQuota(ports, () => config().leaderThrottledRate);
		this.follower = new ReplicationQuota(ports, () => config().followerThrottledRate);
		this.#toAdded = new ReplicationQuota(ports, () => config().reassignmentRate);
		this.#asAdded = new ReplicationQuota(ports, () => config().reassignmentRate);
		this.#config = config;
	}
	ofLeader(partition, followerId) {
		const isNamed = isThrottled(partition.config.leaderThrottled, partition.partition, partition.nodeId);
		if (!isNamed && !this.#isHeldAsAdded(partition, followerId)) return void 0;
		if (partition.leader?.maximalIsr().includes(followerId)) return void 0;
		return isNamed ? this.leader : this.#toAdded;
	}
	ofFollower({ partition: replica, leaderHighWatermark }) {
		const { config, state, partition, nodeId, log } = replica;
		const isNamed = isThrottled(config.followerThrottled, partition, nodeId);
		if (!isNamed && !this.#isHeldAsAdded(replica, nodeId)) return void 0;
		if (state.isr.includes(nodeId) || log.endOffset >= leaderHighWatermark) return void 0;
		return isNamed ? this.follower : this.#asAdded;
	}
	*waiting() {
		for (const [quota, config, isLeader] of [
			[
				this.leader,
				"leader.replication.throttled.rate",
				true
			],
			[
				this.follower,
				"follower.replication.throttled.rate",
				false
			],
			[
				this.#toAdded,
				REASSIGNMENT_RATE,
				true
			],
			[
				this.#asAdded,
				REASSIGNMENT_RATE,
				false
			]
		]) {
			const partitions = [...quota.waiting].map(({ partition }) => partition);
			if (partitions.length > 0) yield {
				config,
				bytesPerSecond: quota.bytesPerSecond,
				isLeader,
				partitions
			};
		}
	}
	#isHeldAsAdded({ state }, brokerId) {
		return state.addingReplicas.includes(brokerId) && this.#config().reassignmentRate < Number.MAX_SAFE_INTEGER;
	}
	*samples() {
		const { leader, follower } = this;
		yield counter("kafka_server_leaderreplication_bytes_total", "Bytes pushed by throttled leaders", leader.bytes + this.#toAdded.bytes);
		yield counter("kafka_server_followerreplication_bytes_total", "Bytes requested by throttled followers", follower.bytes + this.#asAdded.bytes);
		yield gauge("moldau_broker_throttled_replicas", "Replicas that wait for a throttled rate, as leaders and as followers", leader.waitingCount + follower.waitingCount + this.#toAdded.waitingCount + this.#asAdded.waitingCount);
	}
};
// packages/cluster/broker/src/replication/follower-probe.ts
const REFUSALS = 2;
const PROBES_MAX = 16;
const PROBE_TIMEOUT_MS = 200;
const PAUSE_MS = 10;
const PAUSE_MS_MAX = 100;
async function isProvedGone(ports, address, isBack) {
	let refusals = 0;
	let pauseMs = PAUSE_MS;
	for (let probe = 0; probe < PROBES_MAX && !isBack(); probe++) {
		const result = await ports.rpc.probe(address, { timeoutMs: PROBE_TIMEOUT_MS });
		refusals = result === "refused" ? refusals + 1 : 0;
		if (refusals === REFUSALS) return !isBack();
		if (result === "refused") continue;
		await pause(ports.timers, pauseMs);
		pauseMs = Math.min(pauseMs * 2, PAUSE_MS_MAX);
	}
	return false;
}
// packages/cluster/broker/src/replication/leader-subscription.ts
var LeaderSubscription = class {
	number;
	partition;
	leader;
	cursor;
	creditBytes;
	sentHighWatermark;
	sentStart;
	#owner;
	constructor(owner, of) {
		this.#owner = owner;
		this.number = of.number;
		this.partition = of.partition;
		this.leader = of.leader;
		this.creditBytes = of.creditBytes;
		this.sentHighWatermark = of.leader.highWatermark;
		this.sentStart = of.partition.log.startOffset;
		const on = {
			read: () => owner.dirty(this),
			fault: (fault) => owner.lost(this, { fault })
		};
		this.cursor = new LogCursor(of.partition.log, of.position, on);
		of.leader.attach(owner.brokerId, {
			source: this,
			brokerEpoch: owner.brokerEpoch
		});
		of.partition.addFollower(this);
	}
	get isBehind() {
		return this.leader.highWatermark > this.sentHighWatermark || this.partition.log.startOffset > this.sentStart;
	}
	moved() {
		this.#owner.dirty(this);
	}
	leadershipEnded() {
		this.#owner.lost(this, "leadership");
	}
	close() {
		this.cursor.close();
		this.leader.detach(this.#owner.brokerId, this);
		this.partition.removeFollower(this);
	}
};
// packages/cluster/broker/src/replication/pending-answers.ts
const WAITING_MAX = 1e3;
const ANSWERS_PER_MESSAGE_MAX = 1e4;
const START_OVER_BYTES_MAX = 1048576;
var PendingAnswers = class {
	#accepted = /* @__PURE__ */ new Map();
	#startOver = /* @__PURE__ */ new Map();
	#diverging = [];
	#rejected = [];
	get count() {
		return this.#accepted.size + this.#diverging.length + this.#startOver.size + this.#rejected.length;
	}
	get isFull() {
		return this.count > WAITING_MAX;
	}
	accept(subscription, of) {
		const { highWatermark } = of.leader;
		const logStart = of.partition.log.startOffset;
		const { catchUp } = of;
		this.#accepted.set(subscription, Accepted.create({
			subscription,
			highWatermark,
			logStart,
			catchUp
		}));
	}
	diverge(subscription, at) {
		this.#diverging.push(Diverging.create({
			subscription,
			epoch: at.epoch,
			endOffset: at.endOffset
		}));
	}
	startOver(subscription, partition, leader) {
		this.#startOver.set(subscription, {
			partition,
			leader
		});
	}
	reject(subscription, of) {
		const { code, message, leader } = of;
		const leaderEpoch = leader?.leaderEpoch ?? -1;
		this.#rejected.push(Rejected.create({
			subscription,
			errorCode: errorNumber(code),
			leaderEpoch,
			message
		}));
	}
	withdraw(subscription) {
		this.#startOver.delete(subscription);
	}
	take() {
		const startAt = this.#takeStartOvers();
		const accepted = [...this.#accepted.values()];
		this.#accepted.clear();
		return {
			accepted,
			diverging: this.#diverging.splice(0, ANSWERS_PER_MESSAGE_MAX),
			startAt,
			rejected: this.#rejected.splice(0, ANSWERS_PER_MESSAGE_MAX)
		};
	}
	#takeStartOvers() {
		const taken = [];
		let bytes = 0;
		for (const [subscription, { partition, leader }] of this.#startOver) {
			if (bytes >= START_OVER_BYTES_MAX || taken.length === ANSWERS_PER_MESSAGE_MAX) break;
			this.#startOver.delete(subscription);
			if (partition.leader !== leader) {
				this.reject(subscription, {
					code: "NOT_LEADER_OR_FOLLOWER",
					message: "another broker leads this partition",
					leader
				});
				continue;
			}
			const { log } = partition;
			const { offset } = partition.firstBatch;
			const producerState = log.producerSnapshot(offset);
			bytes += producerState.length;
			taken.push(StartAt.create({
				subscription,
				offset,
				epochs: log.epochs.entries.filter(({ startOffset }) => startOffset <= log.startOffset).map(({ epoch, startOffset }) => ({
					epoch,
					startOffset: Math.min(startOffset, offset)
				})),
				producerState,
				highWatermark: leader.highWatermark
			}));
		}
		return taken;
	}
};
// packages/cluster/broker/src/replication/leader-stream.ts
const PUSH_BYTES_MAX = 1048576;
const HIGH_WATERMARK_WAIT_MS = 5;
const SUBSCRIPTIONS_MAX = 1e5;
var LeaderStream = class {
	queued = false;
	brokerId = -1;
	brokerEpoch = -1;
	kind = "unspecified";
	#context;
	#stream;
	#subscriptions = /* @__PURE__ */ new Map();
	#dirty = /* @__PURE__ */ new Set();
	#reads;
	#behind = /* @__PURE__ */ new Set();
	#answers = new PendingAnswers();
	#taken = [];
	#looking = /* @__PURE__ */ new Map();
	#isPaused = false;
	#highWatermarkTimer;
	#closed = false;
	constructor(context, stream) {
		this.#context = context;
		this.#stream = stream;
		this.#reads = context.diskReads.open((subscription) => this.dirty(subscription));
	}
	onMessage(message) {
		if (message.hello !== void 0 && !this.#hello(message.hello)) return;
		if (this.kind === "unspecified") {
			this.#stream.close({
				code: "failed",
				message: "a replication stream must begin with a hello message"
			});
			return;
		}
		if (message.subscribe.length > SUBSCRIPTIONS_MAX) {
			this.#stream.close({
				code: "failed",
				message: `a stream has at most ${SUBSCRIPTIONS_MAX} subscriptions`
			});
			return;
		}
		for (const { subscription } of message.unsubscribe) {
			this.#looking.delete(subscription);
			this.#answers.withdraw(subscription);
			const ended = this.#subscriptions.get(subscription);
			if (ended === void 0) continue;
			this.#end(subscription);
			ended.leader.followerGone(this.brokerId, "unsubscribed");
			ended.partition.progressed();
		}
		for (const subscribe of message.subscribe) this.#subscribe(subscribe);
		for (const progress of message.progress) this.#progress(progress);
		if (this.#isPaused || !this.#answers.isFull) return;
		this.#isPaused = true;
		this.#stream.pause();
	}
	onReady() {
		this.#context.turn.send(this);
	}
	onClose(reason) {
		this.#closed = true;
		this.#highWatermarkTimer?.cancel();
		for (const subscription of this.#subscriptions.values()) subscription.close();
		this.#subscriptions.clear();
		this.#looking.clear();
		this.#reads.close();
		this.#dirty.clear();
		this.#context.closed(this, reason);
	}
	dirty(subscription) {
		this.#dirty.add(subscription);
		this.#context.turn.send(this);
	}
	lost(subscription, cause) {
		if (!this.#end(subscription.number)) return;
		if (cause === "leadership") {
			this.#reject(subscription.number, "NOT_LEADER_OR_FOLLOWER", "another broker leads this partition", subscription.leader);
			return;
		}
		this.#unreadable(subscription.number, subscription.partition, subscription.leader, cause.fault);
	}
	runTurn() {
		if (this.#closed) return;
		if (!this.#stream.ready()) {
			this.#reads.stall();
			return;
		}
		this.#reads.resume();
		const push = this.#collect();
		if (push.length > 0 || this.#answers.count > 0) this.#stream.send({
			...this.#answers.take(),
			push
		});
		for (const read of this.#taken.splice(0)) read.release();
		if (this.#isPaused && !this.#answers.isFull) {
			this.#isPaused = false;
			this.#stream.resume();
		}
		if (this.#dirty.size > 0 || this.#answers.count > 0) this.#context.turn.send(this);
	}
	close() {
		this.#stream.close();
	}
	get #count() {
		return this.#subscriptions.size + this.#looking.size;
	}
	#hello(hello) {
		const { clusterId, brokerId, brokerEpoch, kind, leaderId } = hello;
		if (clusterId !== this.#context.clusterId || this.kind !== "unspecified" || kind === "unspecified") {
			const message = `broker ${brokerId} sent an invalid hello for cluster ${clusterId} to cluster ${this.#context.clusterId}`;
			this.#stream.close({
				code: "failed",
				message
			});
			return false;
		}
		const { nodeId } = this.#context;
		if (leaderId !== void 0 && leaderId !== nodeId) {
			this.#stream.close({
				code: "failed",
				message: `the address of broker ${leaderId} leads to broker ${nodeId}`
			});
			return false;
		}
		this.brokerId = brokerId;
		this.brokerEpoch = brokerEpoch;
		this.kind = kind;
		this.#context.opened(this);
		return true;
	}
	#subscribe(request) {
		const { subscription: number, topicId, leaderEpoch } = request;
		const partition = this.#context.partition(topicId, request.partition);
		const leader = partition?.leader;
		if (partition === void 0 || leader === void 0 || leaderEpoch > leader.leaderEpoch) this.#reject(number, "UNKNOWN_LEADER_EPOCH", "this broker does not lead in that epoch yet", leader);
		else if (leaderEpoch < leader.leaderEpoch) this.#reject(number, "FENCED_LEADER_EPOCH", "a newer leader epoch has begun", leader);
		else if (!leader.replicas.includes(this.brokerId) || this.#count >= SUBSCRIPTIONS_MAX) this.#reject(number, "UNKNOWN_TOPIC_OR_PARTITION", "the broker has no replica of this partition", leader);
		else if (request.replicaIncarnation !== partition.incarnationOf(this.brokerId)) this.#reject(number, "UNKNOWN_TOPIC_OR_PARTITION", "the replica has another incarnation", leader);
		else if (this.brokerEpoch < (this.#context.brokerEpoch(this.brokerId) ?? -1)) this.#reject(number, "STALE_BROKER_EPOCH", "the broker has a newer registration", leader);
		else if (request.damaged && partition.mayBeElected(this.brokerId)) this.#reject(number, "INELIGIBLE_REPLICA", "a damaged replica must leave ISR and ELR first", leader);
		else if (this.#subscriptions.has(number) || this.#looking.has(number)) this.#stream.close({
			code: "failed",
			message: `subscription number ${number} is already in use`
		});
		else this.#compare(request, partition, leader);
		this.#context.turn.send(this);
	}
	#compare(request, partition, leader) {
		const { log, firstBatch } = partition;
		if (request.logEnd <= log.startOffset && !firstBatch.isKnown) {
			this.#looking.set(request.subscription, request);
			const done = (fault) => this.#looked(request, partition, leader, fault);
			firstBatch.find().then(() => done(), done);
			return;
		}
		const follower = {
			startOffset: request.logStart,
			endOffset: request.logEnd,
			lastEpoch: request.lastEpoch
		};
		const { startOffset, endOffset, epochs } = log;
		const answer = compareLogs({
			firstBatch: firstBatch.offset,
			startOffset,
			endOffset,
			epochs
		}, follower);
		if (answer.kind === "agrees") this.#accept(request, partition, leader);
		else if (answer.kind === "diverges") this.#answers.diverge(request.subscription, answer);
		else this.#answers.startOver(request.subscription, partition, leader);
	}
	#looked(request, partition, leader, fault) {
		const { subscription: number } = request;
		if (this.#closed || this.#looking.get(number) !== request) return;
		this.#looking.delete(number);
		if (partition.leader !== leader) this.#reject(number, "NOT_LEADER_OR_FOLLOWER", "another broker leads this partition", leader);
		else if (fault === void 0 || fault instanceof RequestError && fault.code === "OFFSET_OUT_OF_RANGE") this.#compare(request, partition, leader);
		else this.#unreadable(number, partition, leader, fault);
		this.#context.turn.send(this);
	}
	#unreadable(number, { topic, partition }, leader, err) {
		this.#context.logger.error("log cannot be read for a follower", {
			topic,
			partition,
			err
		});
		this.#reject(number, "KAFKA_STORAGE_ERROR", "the leader cannot read its log", leader);
	}
	#accept(request, partition, leader) {
		const subscription = new LeaderSubscription(this, {
			number: request.subscription,
			partition,
			leader,
			position: Math.max(request.logEnd, partition.log.startOffset),
			creditBytes: request.creditBytes
		});
		this.#subscriptions.set(subscription.number, subscription);
		this.#dirty.add(subscription);
		this.#answers.accept(subscription.number, {
			partition,
			leader,
			catchUp: false
		});
		partition.progressed();
	}
	#progress(report) {
		const subscription = this.#subscriptions.get(report.subscription);
		if (subscription === void 0 || report.leaderEpoch !== subscription.leader.leaderEpoch) return;
		const { partition, leader } = subscription;
		if (report.countedEnd > partition.log.endOffset) {
			const message = `a follower reports offset ${report.countedEnd}, but the log ends at ${partition.log.endOffset}`;
			this.#stream.close({
				code: "failed",
				message
			});
			return;
		}
		if (report.creditBytes > 0) {
			subscription.creditBytes += report.creditBytes;
			this.dirty(subscription);
		}
		leader.progress(this.brokerId, subscription, {
			countedEnd: report.countedEnd,
			nowMs: this.#context.clock.nowMs()
		});
		leader.followerStarts(this.brokerId, subscription, report.logStart);
		partition.progressed();
	}
	#collect() {
		const pushes = [];
		let bytes = 0;
		for (const subscription of [...this.#dirty]) {
			if (bytes >= PUSH_BYTES_MAX) break;
			this.#dirty.delete(subscription);
			if (subscription.creditBytes > 0) bytes += this.#take(subscription, Math.min(PUSH_BYTES_MAX - bytes, subscription.creditBytes), pushes);
			if (subscription.isBehind) this.#behind.add(subscription);
		}
		if (this.#behind.size > 0) this.#scheduleHighWatermarks();
		this.#context.countBytesOut(bytes);
		return pushes;
	}
	#take(subscription, bytesMax, pushes) {
		const { cursor, partition, number } = subscription;
		const { startOffset, endOffset } = partition.log;
		if (cursor.position < startOffset) {
			this.#end(number);
			this.#reject(number, "OFFSET_OUT_OF_RANGE", "the log starts after the end of the follower’s log", subscription.leader);
			return 0;
		}
		const { needsDisk } = cursor;
		if (needsDisk && this.kind === "live") {
			this.#sendToCatchUp(subscription);
			return 0;
		}
		const quota = cursor.position < endOffset ? this.#context.quotas.ofLeader(partition, this.brokerId) : void 0;
		const allowed = Math.min(bytesMax, quota?.available(subscription) ?? bytesMax);
		if (allowed <= 0 && !cursor.onDisk) {
			quota?.wait(subscription, () => {
				if (this.#subscriptions.get(number) === subscription) this.dirty(subscription);
			});
			return 0;
		}
		if (needsDisk && !this.#reads.begin(subscription)) return 0;
		const read = cursor.take(endOffset, allowed);
		if (read === void 0 && cursor.onDisk) return 0;
		this.#reads.end(subscription);
		if (read !== void 0) quota?.charge(subscription, read.bytes);
		const handOver = this.kind === "catch-up" && !needsDisk;
		if (read !== void 0) this.#push(subscription, read, handOver, pushes);
		else if (handOver) pushes.push(this.#pushOf(subscription, void 0, true));
		if (handOver) this.#end(number);
		else if (cursor.position < endOffset) this.#dirty.add(subscription);
		return read?.bytes ?? 0;
	}
	#push(subscription, read, handOver, pushes) {
		this.#taken.push(read);
		subscription.creditBytes -= read.bytes;
		for (const [index, part] of read.parts.entries()) pushes.push(this.#pushOf(subscription, part, handOver && index === read.parts.length - 1));
	}
	#pushOf(subscription, records, handOver) {
		const { leader, partition, number } = subscription;
		subscription.sentHighWatermark = leader.highWatermark;
		subscription.sentStart = partition.log.startOffset;
		this.#behind.delete(subscription);
		const push = Push.create({
			subscription: number,
			leaderEpoch: leader.leaderEpoch,
			highWatermark: leader.highWatermark,
			logStart: partition.log.startOffset,
			handOver
		});
		return records === void 0 ? push : {
			...push,
			records
		};
	}
	#sendToCatchUp(subscription) {
		this.#end(subscription.number);
		const { leader, partition, number } = subscription;
		this.#answers.accept(number, {
			partition,
			leader,
			catchUp: true
		});
	}
	#scheduleHighWatermarks() {
		this.#highWatermarkTimer ??= this.#context.timers.after(HIGH_WATERMARK_WAIT_MS, () => {
			this.#highWatermarkTimer = void 0;
			if (this.#closed) return;
			if (!this.#stream.ready()) return this.#scheduleHighWatermarks();
			const push = [...this.#behind].map((subscription) => this.#pushOf(subscription, void 0, false));
			if (push.length > 0) this.#stream.send({
				accepted: [],
				diverging: [],
				startAt: [],
				rejected: [],
				push
			});
		});
	}
	#end(number) {
		const subscription = this.#subscriptions.get(number);
		if (subscription === void 0) return false;
		this.#subscriptions.delete(number);
		this.#dirty.delete(subscription);
		this.#behind.delete(subscription);
		subscription.close();
		this.#reads.end(subscription);
		return true;
	}
	#reject(subscription, code, message, leader) {
		this.#answers.reject(subscription, {
			code,
			message,
			leader
		});
		this.#context.turn.send(this);
	}
};
// packages/cluster/broker/src/replication/replication-server.ts
var ReplicationServer = class {
	#context;
	#streams = /* @__PURE__ */ new Set();
	#closed = false;
	constructor(context) {
		this.#context = context;
	}
	handler() {
		return streamHandler(ReplicationService.replicate, (stream) => new LeaderStream(this.#streamContext(), stream));
	}
	close() {
		this.#closed = true;
		for (const stream of this.#streams) stream.close();
	}
	#streamContext() {
		const { clusterId, clock, timers, logger, partition, brokerEpoch, partitions, diskReads, quotas } = this.#context;
		return {
			clusterId,
			nodeId: this.#context.nodeId,
			clock,
			timers,
			turn: partitions.turn,
			logger,
			diskReads,
			quotas,
			partition,
			brokerEpoch,
			countBytesOut: (bytes) => {
				partitions.counters.replicationBytesOut += bytes;
			},
			opened: (stream) => this.#streams.add(stream),
			closed: (stream, reason) => this.#streamClosed(stream, reason)
		};
	}
	#streamClosed(stream, reason) {
		if (!this.#streams.delete(stream) || this.#closed) return;
		const { brokerId, kind } = stream;
		this.#context.logger.info("stream of a follower ended", {
			brokerId,
			kind,
			reason: reason.code
		});
		if (this.#isLive(brokerId)) return;
		this.#probe(brokerId).catch((error) => {
			this.#context.logger.error("probing a follower failed", {
				brokerId,
				err: error
			});
		});
	}
	#isLive(brokerId) {
		for (const each of this.#streams) if (each.brokerId === brokerId && each.kind === "live") return true;
		return false;
	}
	async #probe(brokerId) {
		const address = this.#context.brokerAddress(brokerId);
		const isBack = () => this.#closed || this.#isLive(brokerId);
		if (address === void 0 || !await isProvedGone(this.#context, address, isBack)) return;
		for (const partition of this.#context.ledPartitions()) {
			if (!partition.leader?.isr.includes(brokerId)) continue;
			partition.leader.followerGone(brokerId, "dead");
			partition.progressed();
		}
	}
};
// packages/cluster/broker/src/service/client-transactions.ts
var ClientTransactions = class {
	#transactions;
	#access;
	#image;
	constructor(transactions, access, image) {
		this.#transactions = transactions;
		this.#access = access;
		this.#image = image;
	}
	get isAllowed() {
		return this.#transactions.isAllowed;
	}
	async find(transactionalId) {
		enforce(this.#access.refusal("describeTransaction", transactionalId));
		return await this.#transactions.find(transactionalId);
	}
	initialize(transactionalId, request) {
		const error = this.writeFault(transactionalId);
		return error === void 0 ? this.#transactions.initialize(transactionalId, request) : Promise.resolve({ error });
	}
	end(transactionalId, request) {
		const error = this.writeFault(transactionalId);
		return error === void 0 ? this.#transactions.end(transactionalId, request) : Promise.resolve({ error });
	}
	async abort(transactionalId) {
		return this.writeFault(transactionalId) ?? await this.#transactions.abort(transactionalId);
	}
	async add(addition) {
		const error = this.writeFault(addition.transactionalId);
		if (error !== void 0) return addition.partitions.map(() => error);
		return await this.#addAll(addition, (topic) => this.#access.refusal("produce", topic)?.code);
	}
	async addAsBroker(addition, { verifyOnly }) {
		const { transactionalId, partitions, ...from } = addition;
		const error = this.#access.clusterRefusal("verifyTransactions")?.code;
		if (error !== void 0) return partitions.map(() => error);
		if (!verifyOnly) return await this.#addAll(addition, () => void 0);
		return await Promise.all(partitions.map((each) => this.#transactions.verify(transactionalId, from, each)));
	}
	async addOffsets(transactionalId, from, partition) {
		return this.writeFault(transactionalId) ?? await this.#transactions.add(transactionalId, from, [partition]);
	}
	describe(transactionalId) {
		const error = this.#access.refusal("describeTransaction", transactionalId)?.code;
		if (error !== void 0) return { error };
		const found = this.#transactions.describe(transactionalId);
		if (found.error !== void 0) return found;
		const visible = [...found.transaction.partitions].filter(([topic]) => this.#access.allows("describeTopic", topic));
		return {
			error: void 0,
			transaction: {
				...found.transaction,
				partitions: new Map(visible)
			}
		};
	}
	list(filter) {
		const { transactions, isLoading } = this.#transactions.list(filter);
		return {
			transactions: transactions.filter(({ transactionalId }) => this.#access.allows("describeTransaction", transactionalId)),
			isLoading
		};
	}
	writeFault(transactionalId) {
		return this.#access.refusal("writeTransaction", transactionalId)?.code;
	}
	async #addAll({ transactionalId, partitions, ...from }, denialOf) {
		const faults = partitions.map(({ topic, partition }) => {
			const exists = topicByName(this.#image, topic)?.partitions[partition] !== void 0;
			return denialOf(topic) ?? (exists ? void 0 : "UNKNOWN_TOPIC_OR_PARTITION");
		});
		if (faults.some((fault) => fault !== void 0)) return faults.map((fault) => fault ?? "OPERATION_NOT_ATTEMPTED");
		const error = await this.#transactions.add(transactionalId, from, partitions);
		return partitions.map(() => error);
	}
};
// packages/cluster/broker/src/service/in-flight-bytes.ts
const CONNECTION_BYTES_MAX = 33554432;
const BROKER_BYTES_MAX = 268435456;
var InFlightBytes = class {
	#bounds;
	#held = /* @__PURE__ */ new Set();
	#bytes = 0;
	constructor(bounds = BOUNDS) {
		this.#bounds = bounds;
	}
	get bytes() {
		return this.#bytes;
	}
	get room() {
		return Math.max(0, this.#bounds.broker - this.#bytes);
	}
	open(stream) {
		return new ConnectionBytes(stream, this.#bounds.connection, (connection, change) => this.#changed(connection, change));
	}
	#changed(connection, change) {
		this.#bytes += change;
		assert(this.#bytes >= 0, "no more bytes are removed than were added", { bytes: this.#bytes });
		if (change > 0) this.#grown(connection);
		else this.#shrunk(connection);
	}
	#grown(connection) {
		const isOver = this.#bytes > this.#bounds.broker;
		if (isOver) this.#held.add(connection);
		if (isOver || connection.isFull) connection.pause();
	}
	#shrunk(connection) {
		if (connection.isPaused && !connection.isFull && !this.#held.has(connection)) {
			if (this.#bytes > this.#bounds.broker) this.#held.add(connection);
			else connection.resume();
		}
		if (this.#held.size === 0 || this.#bytes > this.#bounds.broker / 2) return;
		for (const held of this.#held) if (!held.isFull) held.resume();
		this.#held.clear();
	}
};
const BOUNDS = {
	connection: CONNECTION_BYTES_MAX,
	broker: BROKER_BYTES_MAX
};
var ConnectionBytes = class {
	#stream;
	#bytesMax;
	#changed;
	#bytes = 0;
	#closed = false;
	#paused = false;
	constructor(stream, bytesMax, changed) {
		this.#stream = stream;
		this.#bytesMax = bytesMax;
		this.#changed = changed;
	}
	get isFull() {
		return !this.#closed && this.#bytes > this.#bytesMax;
	}
	get isPaused() {
		return this.#paused;
	}
	add(bytes) {
		this.#bytes += bytes;
		this.#changed(this, bytes);
	}
	remove(bytes) {
		this.#bytes -= bytes;
		assert(this.#bytes >= 0, "no more bytes are removed from a connection than were added");
		this.#changed(this, -bytes);
	}
	pause() {
		if (this.#paused) return;
		this.#paused = true;
		this.#stream.pause();
	}
	resume() {
		if (!this.#paused) return;
		this.#paused = false;
		if (!this.#closed) this.#stream.resume();
	}
	close() {
		this.#closed = true;
	}
};
// packages/cluster/broker/src/service/producer-ids.ts
const ALLOCATE_TIMEOUT_MS = 5e3;
var ProducerIds = class {
	#link;
	#nodeId;
	#brokerEpoch;
	#next = 0;
	#end = 0;
	#allocating;
	constructor(link, nodeId, brokerEpoch) {
		this.#link = link;
		this.#nodeId = nodeId;
		this.#brokerEpoch = brokerEpoch;
	}
	async takeFor(access) {
		enforce(access.producerIdRefusal());
		return await this.take();
	}
	async take() {
		while (this.#next >= this.#end) {
			this.#allocating ??= this.#allocate().finally(() => {
				this.#allocating = void 0;
			});
			await this.#allocating;
		}
		return this.#next++;
	}
	async #allocate() {
		const brokerEpoch = this.#brokerEpoch();
		if (brokerEpoch === void 0) throw new RequestError("REQUEST_TIMED_OUT", "this broker is not registered yet; try again");
		const request = AllocateProducerIdsRequest.create({
			brokerId: this.#nodeId,
			brokerEpoch
		});
		try {
			const block = await this.#link.call(ControllerService.allocateProducerIds, request, ALLOCATE_TIMEOUT_MS);
			this.#next = block.firstProducerId;
			this.#end = block.firstProducerId + block.count;
		} catch (error) {
			if (!(error instanceof RpcError)) throw error;
			throw new RequestError("REQUEST_TIMED_OUT", "the controller did not grant producer ids; try again", { cause: error });
		}
	}
};
// packages/cluster/broker/src/service/schema-validation.ts
const SLICE_RECORDS_MAX = 2e3;
const ERRORS_MAX = 1e3;
const BATCH_MS_MAX = 3e4;
var SchemaValidation = class {
	#ports;
	#validator;
	#lanes;
	#validRecords = 0;
	#invalidRecords = 0;
	#undecidedBatches = 0;
	constructor(ports, validator) {
		this.#ports = ports;
		this.#validator = validator;
		this.#lanes = new DecompressionLanes(ports);
	}
	async refusal({ bytes, batches }, of) {
		const validator = this.#validator;
		if (validator === void 0) return refused$4("POLICY_VIOLATION", `topic ${of.topic} validates records, but its leader has no registry: set confluent.schema.registry.url on all brokers, or turn the validation off`);
		try {
			for (const { header, position } of batches) {
				const records = bytes.subarray(position + 61, position + header.sizeBytes);
				const codec = codecOf(compressionCodec(header));
				const check = (plain) => this.#batchRefusal(validator, plain, header, of);
				const refusal = await (codec === void 0 ? check(records) : this.#lanes.open({
					codec,
					records
				}, check));
				if (refusal !== void 0) return refusal;
			}
			return;
		} catch (error) {
			return unreadable$1(error);
		}
	}
	*samples() {
		const { lookups = 0, failedLookups = 0, timeouts = 0, schemas = 0 } = this.#validator?.counts ?? {};
		const prefix = "moldau_broker_schema";
		yield counter(`${prefix}_valid_records_total`, "Records in batches that passed the validation", this.#validRecords);
		yield counter(`${prefix}_invalid_records_total`, "Records that the validation refused", this.#invalidRecords);
		yield counter(`${prefix}_undecided_batches_total`, "Batches that must be sent again, because they could not be validated", this.#undecidedBatches);
		yield counter(`${prefix}_timeouts_total`, "Validations that exceeded schema.validation.timeout.ms", timeouts);
		yield counter(`${prefix}_lookups_total`, "Schema ids that were looked up in the registry", lookups);
		yield counter(`${prefix}_failed_lookups_total`, "Lookups without a usable answer of the registry", failedLookups);
		yield gauge(`${prefix}s_cached`, "Schemas that the broker can use without the registry", schemas);
	}
	async #batchRefusal(validator, bytes, header, of) {
		const deadlineMs = this.#ports.clock.nowMs() + BATCH_MS_MAX;
		const errors = [];
		let undecided;
		for (const fields of slices(bytes, header, of.rules)) {
			if (fields.length === 0) {
				await yieldToIo(this.#ports.timers);
				continue;
			}
			const verdict = await validator.validate({
				...of,
				bytes,
				fields,
				errorsMax: ERRORS_MAX - errors.length,
				deadlineMs
			});
			errors.push(...verdict.errors);
			undecided = verdict.undecided;
			if (undecided !== void 0 || errors.length >= ERRORS_MAX) break;
		}
		const [first] = errors;
		if (first !== void 0) {
			this.#invalidRecords += errors.length;
			return {
				...refused$4("INVALID_RECORD", `${`${undecided !== void 0 || errors.length >= ERRORS_MAX ? "at least " : ""}${errors.length}`} of ${header.recordCount} records are refused; record ${first.index}: ${first.message}`),
				recordErrors: errors
			};
		}
		if (undecided === void 0) {
			this.#validRecords += header.recordCount;
			return;
		}
		this.#undecidedBatches++;
		return tryAgain(`the records cannot be validated now: ${undecided}`);
	}
};
function* slices(records, header, rules) {
	const fields = [];
	const steps = walkRecords(records, header, ({ index, key, valueStart, valueBytes }) => {
		if (rules.key !== void 0 && key !== void 0) fields.push(index, 1, key[0], key[1]);
		if (rules.value !== void 0 && valueBytes >= 0) fields.push(index, 0, valueStart, valueStart + valueBytes);
		return true;
	}, SLICE_RECORDS_MAX);
	while (steps.next().done !== true) yield Int32Array.from(fields.splice(0));
	if (fields.length > 0) yield Int32Array.from(fields);
}
// packages/cluster/broker/src/share/share-settings.ts
const SHARE_STATE_TOPIC = "__share_group_state";
const SHARE_SETTINGS_DEFAULT = {
	sessionsMax: 2e3,
	statesMax: 1e5,
	writeTimeoutMs: 5e3,
	topicPartitions: 12,
	topicReplicationFactor: 3,
	topicSegmentBytes: 16777216
};
function shareStateTopic(settings) {
	return {
		name: SHARE_STATE_TOPIC,
		partitions: settings.topicPartitions,
		replicationFactor: settings.topicReplicationFactor,
		configs: /* @__PURE__ */ new Map([
			["durability", "flushed"],
			["cleanup.policy", "compact"],
			["segment.bytes", String(settings.topicSegmentBytes)]
		])
	};
}
// packages/cluster/broker/src/share/share-state-client.ts
const LATEST = -1;
var ShareStateClient = class {
	#channels;
	#topic;
	#timeoutMs;
	constructor(channels, topic, timeoutMs) {
		this.#channels = channels;
		this.#topic = topic;
		this.#timeoutMs = timeoutMs;
	}
	async open(key, leaderEpoch) {
		const method = ShareCoordinationService.openShareState;
		const response = await this.#call(await this.#coordinatorOf(key), method, {
			...key,
			leaderEpoch
		});
		check(response.errorCode);
		const { stateEpoch, sequence, startOffset } = response;
		const batches = decodedBatches(response.batches);
		if (batches === void 0) throw new RequestError("UNKNOWN_SERVER_ERROR", "the stored state of a share group is invalid");
		return {
			stateEpoch,
			sequence,
			startOffset,
			batches
		};
	}
	async write(key, { stateEpoch, leaderEpoch, sequence }, { startOffset, batches }) {
		const request = {
			...key,
			stateEpoch,
			leaderEpoch,
			sequence,
			startOffset,
			batches: batches.map(encodedBatch)
		};
		const method = ShareCoordinationService.writeShareState;
		check((await this.#call(await this.#coordinatorOf(key), method, request)).errorCode);
	}
	async reset(groupId, states) {
		const byBroker = /* @__PURE__ */ new Map();
		for (const [index, { topicId, partition }] of states.entries()) {
			const coordinator = await this.#coordinatorOf({
				groupId,
				topicId,
				partition
			});
			byBroker.set(coordinator, [...byBroker.get(coordinator) ?? [], index]);
		}
		const codes = states.map(() => 0);
		await Promise.all([...byBroker].map(async ([coordinator, indexes]) => {
			const sent = states.filter((_, index) => indexes.includes(index));
			const method = ShareCoordinationService.resetShareStates;
			const { errorCodes } = await this.#call(coordinator, method, {
				groupId,
				states: sent
			});
			for (const [at, index] of indexes.entries()) codes[index] = errorCodes[at] ?? 0;
		}));
		return codes;
	}
	async delete(groupId) {
		try {
			const states = await this.list(groupId);
			if (states.length === 0) return "GROUP_ID_NOT_FOUND";
			const deletions = states.map(({ topicId, partition }) => ({
				topicId,
				partition,
				startOffset: -1
			}));
			const failed = (await this.reset(groupId, deletions)).find((code) => code !== 0);
			return failed === void 0 ? void 0 : errorCodeFromNumber(failed);
		} catch (error) {
			if (error instanceof RequestError) return error.code;
			throw error;
		}
	}
	async list(groupId) {
		const { topic } = this.#topic;
		const leaders = new Set(topic?.partitions.map(({ leader }) => leader));
		const responses = await Promise.all([...leaders].map(async (leader) => {
			if (leader === -1) throw unavailable("a partition of the share state has no leader now");
			return await this.#call(leader, ShareCoordinationService.listShareStates, { groupId });
		}));
		for (const { errorCode } of responses) check(errorCode);
		return responses.flatMap(({ states }) => states);
	}
	async highWatermarks(partitions) {
		const { image } = this.#topic;
		const byBroker = /* @__PURE__ */ new Map();
		for (const each of partitions) {
			const leader = partitionOf$2(image, each.topicId, each.partition)?.leader ?? -1;
			if (leader !== -1) byBroker.set(leader, [...byBroker.get(leader) ?? [], each]);
		}
		const found = /* @__PURE__ */ new Map();
		const ask = async (leader, asked) => {
			const items = asked.map(({ topicId, partition }) => ({
				topicId,
				partition,
				leaderEpoch: -1,
				timestamp: LATEST
			}));
			const { results } = await this.#call(leader, ApiService.listOffsets, {
				items,
				readCommitted: false
			});
			for (const [index, each] of asked.entries()) {
				const result = results[index];
				if (result?.errorCode === 0) found.set(each, result.offset);
			}
		};
		const outcomes = await Promise.allSettled([...byBroker].map(([leader, asked]) => ask(leader, asked)));
		for (const outcome of outcomes) if (outcome.status === "rejected" && !(outcome.reason instanceof RequestError)) throw outcome.reason;
		return found;
	}
	async #coordinatorOf(key) {
		return (await this.#topic.coordinatorOf(coordinatorKey(key))).brokerId;
	}
	async #call(brokerId, method, request) {
		const channel = this.#channels.to(brokerId);
		if (channel === void 0) throw unavailable(`broker ${brokerId} is not registered now`);
		try {
			return await channel.call(method, request, { timeoutMs: this.#timeoutMs });
		} catch (error) {
			if (!(error instanceof RpcError)) throw error;
			throw unavailable(`the coordinator of the share state did not answer (${error.message})`, error);
		}
	}
};
function check(errorCode) {
	if (errorCode === 0) return;
	const code = errorCodeFromNumber(errorCode);
	throw new RequestError(code, `the coordinator of the share state answered ${code}`);
}
function unavailable(message, cause) {
	return new RequestError("COORDINATOR_NOT_AVAILABLE", message, { cause });
}
// packages/cluster/broker/src/timeline/broker-events.ts
const THROTTLES_COLLECTED_MS = 5e3;
const THROTTLES_MAX = 100;
var BrokerEvents = class {
	#clock;
	#nodeId;
	#timeline;
	#isrChanges = /* @__PURE__ */ new Map();
	#throttles = /* @__PURE__ */ new Map();
	#flushedMs;
	constructor(clock, nodeId, timeline) {
		this.#clock = clock;
		this.#nodeId = nodeId;
		this.#timeline = timeline;
		this.#flushedMs = clock.nowMs();
	}
	isrChanged(topic, partition, { brokerId, hasJoined, cause }) {
		getOrCreate(this.#isrChanges, `${brokerId} ${cause}`, () => {
			const summary = `broker ${brokerId} ${hasJoined ? "joined" : "left"} the ISR`;
			const nodeIds = [brokerId, this.#nodeId];
			return {
				happening: {
					kind: hasJoined ? "isr-expanded" : "isr-shrunk",
					summary,
					cause,
					nodeIds
				},
				topics: new AffectedTopics()
			};
		}).topics.add(topic, partition);
	}
	applied({ brokers }) {
		for (const { happening, topics } of this.#isrChanges.values()) if (!(happening.kind === "isr-shrunk" && brokers.some(({ brokerId }) => brokerId === happening.nodeIds[0]))) this.#timeline.extend({
			...happening,
			topics: topics.sorted()
		});
		this.#isrChanges.clear();
	}
	rebalanced(groupId, { summary, cause }) {
		this.#timeline.record({
			kind: "group-rebalanced",
			summary,
			cause,
			nodeIds: [this.#nodeId],
			groupId
		});
	}
	diskFailed({ path, reason }) {
		const summary = `the data directory ${path} of broker ${this.#nodeId} is offline`;
		this.#timeline.record({
			kind: "disk-failed",
			summary,
			cause: reason,
			nodeIds: [this.#nodeId]
		});
	}
	replicaDamaged(topic, partition, cause) {
		const summary = `the replica on broker ${this.#nodeId} is damaged`;
		const topics = [{
			topic,
			partitions: [partition]
		}];
		this.#timeline.extend({
			kind: "replica-damaged",
			summary,
			cause,
			nodeIds: [this.#nodeId],
			topics
		});
	}
	clientThrottled({ key, perSecond, user = "", clientId = "", host = "" }) {
		this.#count(`${key} ${perSecond} ${host} ${user.length} ${user} ${clientId}`, () => {
			const whose = Object.entries({
				user,
				"client id": clientId,
				address: host
			}).filter(([, name]) => name !== "").map(([part, name]) => `${part} ${name}`).join(" and ");
			return {
				kind: "client-throttled",
				summary: `broker ${this.#nodeId} slowed down ${whose === "" ? "clients" : `the clients with ${whose}`}`,
				cause: `they exceeded ${key}=${perSecond}`,
				nodeIds: [this.#nodeId]
			};
		});
	}
	tick(waiting) {
		for (const { config, bytesPerSecond, isLeader, partitions } of waiting) {
			const { topics } = this.#count(`${config} ${bytesPerSecond} ${isLeader}`, () => ({
				kind: "replication-throttled",
				summary: `broker ${this.#nodeId} ${isLeader ? "sent" : "fetched"} more slowly for replicas that catch up`,
				cause: `they reached ${config}=${bytesPerSecond}`,
				nodeIds: [this.#nodeId]
			}));
			for (const { topic, partition } of partitions) topics.add(topic, partition);
		}
		if (this.#clock.nowMs() - this.#flushedMs >= THROTTLES_COLLECTED_MS) this.flush();
	}
	flush() {
		this.applied({ brokers: [] });
		this.#flushedMs = this.#clock.nowMs();
		for (const { happening, topics, ...repetitions } of this.#throttles.values()) this.#timeline.repeat({
			...happening,
			topics: topics.sorted()
		}, repetitions);
		this.#throttles.clear();
	}
	#count(key, describe) {
		const timeMs = Math.floor(this.#clock.wallMs());
		let throttle = this.#throttles.get(key);
		if (throttle === void 0) {
			const own = describe();
			const isShared = own.kind === "client-throttled" && this.#throttles.size >= THROTTLES_MAX;
			const summary = `broker ${this.#nodeId} slowed down further clients`;
			const happening = isShared ? {
				...own,
				summary,
				cause: "they exceeded their quotas"
			} : own;
			throttle = getOrCreate(this.#throttles, isShared ? "" : key, () => {
				return {
					happening,
					topics: new AffectedTopics(),
					timeMs,
					lastTimeMs: timeMs,
					count: 0
				};
			});
		}
		throttle.count++;
		throttle.lastTimeMs = Math.max(throttle.lastTimeMs, timeMs);
		return throttle;
	}
};
// packages/cluster/broker/src/timeline/subject.ts
const NAMED_PARTITIONS_MAX = 100;
var Subject = class {
	filter;
	access;
	#ofGroup;
	constructor(image, access, given) {
		const filter = given ?? {
			topic: void 0,
			partition: void 0,
			groupId: void 0,
			nodeId: void 0
		};
		const { topic, partition, groupId } = filter;
		if (partition !== void 0 && topic === void 0) throw new RequestError("INVALID_REQUEST", "the filter has a partition but no topic: name the topic too");
		if (topic !== void 0) enforce(access.refusal("describeTopic", topic));
		if (groupId !== void 0) enforce(access.refusal("describeGroup", groupId));
		const count = topicByName(image, OFFSETS_TOPIC)?.partitions.length;
		this.filter = filter;
		this.access = access;
		this.#ofGroup = groupId === void 0 || count === void 0 ? void 0 : partitionForKey(groupId, count);
	}
	get includesNodes() {
		return this.filter.topic === void 0 && this.filter.groupId === void 0;
	}
	includesNode(nodeIds) {
		return this.filter.nodeId === void 0 || nodeIds.includes(this.filter.nodeId);
	}
	includesTopic(name) {
		const { topic = name, groupId } = this.filter;
		return topic === name && (groupId === void 0 || name === "__consumer_offsets") && this.access.allows("describeTopic", name);
	}
	includesPartition(number) {
		const { partition = number, groupId } = this.filter;
		return partition === number && (groupId === void 0 || number === this.#ofGroup);
	}
};
function firstPartitions(all) {
	const topics = [];
	let partitionCount = 0;
	for (const { topic, partitions } of all) {
		const room = NAMED_PARTITIONS_MAX - partitionCount;
		if (room > 0 && partitions.length > 0) topics.push({
			topic,
			partitions: partitions.slice(0, room)
		});
		partitionCount += partitions.length;
	}
	return {
		topics,
		partitionCount
	};
}
// packages/cluster/broker/src/timeline/find-problems.ts
const CAUSE_AGE_MS_MAX = 5e3;
const SEVERITY = [
	"offline",
	"coordinator-out-of-service",
	"below-min-isr",
	"broker-fenced",
	"disk-offline",
	"dead-letters-waiting",
	"under-replicated"
];
function findProblems(sources, subject) {
	const showsNodes = subject.includesNodes && subject.access.allows("describeCluster", "kafka-cluster");
	const reported = sources.reported.filter(({ topics }) => topics.every(({ topic, partitions }) => subject.includesTopic(topic) && partitions.every((each) => subject.includesPartition(each))));
	return [
		...ofPartitions(sources, subject),
		...reported,
		...showsNodes ? ofBrokers(sources) : []
	].filter(({ nodeIds }) => subject.includesNode(nodeIds)).sort((left, right) => SEVERITY.indexOf(left.kind) - SEVERITY.indexOf(right.kind) || (left.sinceMs ?? 0) - (right.sinceMs ?? 0));
}
function ofBrokers({ image, timeline, starts }) {
	const withOffline = brokersWithOfflineReplicas(image);
	const fencedMs = new Map(starts.filter(({ kind }) => kind === "broker-fenced").map((each) => [each.brokerId, each.sinceMs]));
	const latest = (kinds) => new Map(oldestFirst(timeline, kinds).map((event) => [event.nodeIds[0], event]));
	const fencings = latest([
		"broker-fenced",
		"broker-stopped",
		"broker-registered",
		"broker-unfenced"
	]);
	const disks = latest(["disk-failed"]);
	return [...image.brokers.values()].flatMap((broker) => {
		const { brokerId } = broker;
		const problems = [];
		if (broker.fenced) problems.push(fencedProblem(broker, fencedMs.get(brokerId), fencings.get(brokerId)));
		if (broker.offlineDirectories.length > 0 || withOffline.has(brokerId)) {
			const event = disks.get(brokerId);
			const summary = event?.summary ?? `a data directory of broker ${brokerId} is offline`;
			problems.push(ClusterProblem.create({
				kind: "disk-offline",
				summary,
				nodeIds: [brokerId],
				...sinceOf(void 0, event)
			}));
		}
		return problems;
	});
}
function fencedProblem({ brokerId, shuttingDown }, sinceMs, last) {
	const since = sinceOf(sinceMs, last?.kind === "broker-unfenced" ? void 0 : last);
	const isStarting = last?.kind === "broker-registered";
	const cause = shuttingDown ? "it was told to stop" : isStarting ? "it has registered, and is not ready yet" : since.cause;
	return ClusterProblem.create({
		kind: "broker-fenced",
		summary: `broker ${brokerId} is fenced`,
		nodeIds: [brokerId],
		...since,
		cause
	});
}
function brokersWithOfflineReplicas(image) {
	const found = /* @__PURE__ */ new Set();
	for (const { partitions } of image.topics.values()) for (const state of partitions) for (const { brokerId } of state.replicas) if (isReplicaOffline(state, brokerId)) found.add(brokerId);
	return found;
}
function ofPartitions({ image, timeline, starts }, subject) {
	const troubled = troubledPartitions(image, subject);
	for (const { kind, topicId, partitions, sinceMs } of starts) {
		const ofTopic = troubled.get(image.topics.get(topicId)?.name ?? "");
		for (const partition of partitions) ofTopic?.get(partition)?.starts.set(kind, sinceMs);
	}
	for (const event of troubled.size === 0 ? [] : oldestFirst(timeline, ["leader-lost", "isr-shrunk"])) for (const { topic, partitions } of event.topics) {
		const ofTopic = troubled.get(topic);
		for (const partition of ofTopic === void 0 ? [] : partitions) {
			const found = ofTopic?.get(partition);
			if (found !== void 0 && explains(event, found)) found.cause = event;
		}
	}
	const alike = /* @__PURE__ */ new Map();
	for (const { topic, state, kind, missing, starts: known, cause } of [...troubled.values()].flatMap((each) => [...each.values()])) {
		const since = sinceOf(known.get(kind), cause);
		const fenced = missing.filter((id) => image.brokers.get(id)?.fenced !== false);
		const why = since.cause || (fenced.length > 0 ? `${brokersText(fenced)} ${fenced.length > 1 ? "are" : "is"} fenced` : "");
		const problem = ClusterProblem.create({
			kind,
			summary: summaryOf(kind, missing),
			nodeIds: missing,
			...since,
			cause: why
		});
		const found = getOrCreate(alike, `${problem.summary}\n${why}`, () => ({
			problem,
			topics: new AffectedTopics()
		}));
		found.problem = {
			...found.problem,
			...earlier(found.problem, problem)
		};
		found.topics.add(topic, state.partition);
	}
	return [...alike.values()].map(({ problem, topics }) => ({
		...problem,
		...firstPartitions(topics.sorted())
	}));
}
function troubledPartitions(image, subject) {
	const troubled = /* @__PURE__ */ new Map();
	for (const { name: topic, partitions } of image.topics.values()) {
		if (!subject.includesTopic(topic)) continue;
		const minimum = inSyncMinimum(image, topic);
		for (const state of partitions) {
			const [kind] = partitionProblems(state, minimum);
			if (kind === void 0 || !subject.includesPartition(state.partition)) continue;
			const found = {
				topic,
				state,
				kind,
				missing: state.replicas.map(({ brokerId }) => brokerId).filter((id) => !state.isr.includes(id) && !state.addingReplicas.includes(id)).sort((left, right) => left - right),
				starts: /* @__PURE__ */ new Map(),
				cause: void 0
			};
			getOrCreate(troubled, topic, () => /* @__PURE__ */ new Map()).set(state.partition, found);
		}
	}
	return troubled;
}
function explains({ kind, nodeIds: [brokerId = -1], lastTimeMs }, found) {
	const isOffline = found.kind === "offline";
	if (lastTimeMs < (found.starts.get(isOffline ? "offline" : "under-replicated") ?? 0) - CAUSE_AGE_MS_MAX) return false;
	return isOffline ? kind === "leader-lost" : kind === "isr-shrunk" && found.missing.includes(brokerId);
}
function summaryOf(kind, missing) {
	const absent = `${brokersText(missing)} ${missing.length === 1 ? "is" : "are"} not in the ISR`;
	if (kind === "offline") return `there is no leader: ${absent}`;
	if (kind === "under-replicated") return absent;
	return `writes with acks=all are refused: ${missing.length === 0 ? "the replicas are in too few zones" : absent}`;
}
function sinceOf(knownMs, event) {
	return {
		sinceMs: knownMs ?? event?.lastTimeMs,
		isSinceExact: knownMs !== void 0,
		cause: event?.cause ?? ""
	};
}
function earlier(one, other) {
	const known = [one.sinceMs, other.sinceMs].filter((each) => each !== void 0);
	return {
		sinceMs: known.length === 0 ? void 0 : Math.min(...known),
		isSinceExact: one.isSinceExact && other.isSinceExact
	};
}
function oldestFirst(timeline, kinds) {
	return [...timeline.events(kinds)].sort((left, right) => left.event.lastTimeMs - right.event.lastTimeMs || left.metadataOffset - right.metadataOffset || (left.event.id < right.event.id ? -1 : 1)).map(({ event }) => event);
}
// packages/cluster/broker/src/timeline/select-events.ts
const EVENTS_DEFAULT = 200;
const EVENTS_PER_PAGE_MAX = 1e3;
const KINDS_MAX = 100;
const PLACE = /^\d{16}\.\d{16}\../;
function checkEventFilter({ limit, kinds, after }) {
	if (limit > EVENTS_PER_PAGE_MAX) throw new RequestError("INVALID_REQUEST", `a page has at most ${EVENTS_PER_PAGE_MAX} events, not ${limit}: ask for fewer`);
	if (kinds.length > KINDS_MAX) throw new RequestError("INVALID_REQUEST", `at most ${KINDS_MAX} kinds are allowed at once`);
	if (after !== "" && !PLACE.test(after)) throw new RequestError("INVALID_REQUEST", "\"after\" is not valid: give the \"next\" of the page before, or nothing");
}
function selectEvents(timeline, subject, { kinds, sinceMs, untilMs = Number.POSITIVE_INFINITY, after, limit }) {
	const candidates = [...timeline.events(kinds)].filter(({ event }) => event.lastTimeMs >= sinceMs && event.timeMs < untilMs && subject.includesNode(event.nodeIds)).map(({ event, metadataOffset }) => ({
		event,
		place: `${padded(event.timeMs)}.${padded(metadataOffset)}.${event.id}`
	})).filter(({ place }) => after === "" || place < after).sort((left, right) => left.place < right.place ? 1 : -1);
	const completeSinceMs = timeline.completeSinceMs(kinds, subject.includesNodes ? void 0 : subject.filter.groupId ?? "");
	const events = [];
	let next = "";
	for (const { event, place } of candidates) {
		const shown = visiblePart(event, subject);
		if (shown === void 0) continue;
		if (events.length === (limit || EVENTS_DEFAULT)) return {
			events,
			next,
			completeSinceMs
		};
		events.push(shown);
		next = place;
	}
	return {
		events,
		next: "",
		completeSinceMs
	};
}
function visiblePart(event, subject) {
	const { access, filter } = subject;
	if (event.groupId !== "") return filter.topic === void 0 && (filter.groupId ?? event.groupId) === event.groupId && access.allows("describeGroup", event.groupId) ? event : void 0;
	if (event.topics.length === 0) {
		const action = event.kind === "client-throttled" ? "describeQuotas" : "describeCluster";
		return subject.includesNodes && access.allows(action, "kafka-cluster") ? event : void 0;
	}
	const shown = firstPartitions(event.topics.filter(({ topic }) => subject.includesTopic(topic)).map(({ topic, partitions }) => ({
		topic,
		partitions: partitions.filter((each) => subject.includesPartition(each))
	})));
	return shown.partitionCount === 0 ? void 0 : {
		...event,
		...shown
	};
}
function padded(number) {
	return String(Math.max(0, number)).padStart(16, "0");
}
// packages/cluster/broker/src/timeline/timeline-keeper.ts
const READ_WAIT_MS = 2e3;
const WRITE_TIMEOUT_MS$1 = 2e3;
const GATHER_MS = 50;
const RETRY_MS = 250;
const OLD_VERSION_RETRY_MS = 5e3;
const LAST_WRITE_MS_MAX = 300;
var TimelineKeeper = class {
	#ports;
	#logger;
	#link;
	#timeline;
	#store;
	#sleepers = /* @__PURE__ */ new Set();
	#controllerRun = "";
	#written;
	#changes = 0;
	#onChange = [];
	#saving = Promise.resolve();
	#isClosed = false;
	#closing;
	constructor(ports, logger, parts) {
		this.#ports = ports;
		this.#logger = logger;
		this.#link = parts.link;
		this.#timeline = parts.timeline;
		this.#store = parts.store;
	}
	async load() {
		await this.#store.load();
	}
	start() {
		this.#timeline.onChange(() => this.#changed());
		let cursor;
		const read = async (channel) => {
			const request = {
				after: cursor,
				ownOnly: false,
				waitMs: READ_WAIT_MS
			};
			const { copies, next } = await channel.call(TimelineService.readEvents, request, { timeoutMs: 2 * READ_WAIT_MS });
			if (copies === void 0 || next === void 0) return;
			cursor = next;
			this.#timeline.merge(copies, next.run);
			this.#heardFrom(next.run);
		};
		const readAll = async () => {
			while (!this.#isClosed) await this.#sleep(await this.#call(read));
		};
		const write = async () => await this.#call((channel) => this.#write(channel, WRITE_TIMEOUT_MS$1));
		const save = () => this.#save().then(() => GATHER_MS);
		for (const loop of [
			readAll(),
			this.#afterEachChange(write),
			this.#afterEachChange(save)
		]) loop.catch(this.#ports.stopProcess);
	}
	close() {
		this.#closing ??= this.#close();
		return this.#closing;
	}
	async #close() {
		this.#isClosed = true;
		for (const wake of [...this.#sleepers]) wake();
		this.#changed();
		const address = this.#link.active?.address;
		const write = async (channel) => {
			await this.#attempt(() => this.#write(channel, LAST_WRITE_MS_MAX));
		};
		await Promise.all([this.#save(), address === void 0 ? void 0 : write(this.#link.channel(address, "timeline"))]);
	}
	async #afterEachChange(work) {
		while (!this.#isClosed) {
			const seen = this.#changes;
			const pauseMs = await work();
			await this.#sleep(pauseMs);
			if (pauseMs <= GATHER_MS && seen === this.#changes && !this.#isClosed) await new Promise((resolve) => this.#onChange.push(resolve));
		}
	}
	async #write(channel, timeoutMs) {
		const to = this.#controllerRun;
		if (to === "") return;
		const { copies, next, hasMore } = this.#timeline.read(this.#written, (source) => source !== to);
		const { run } = copies?.events.length === 0 ? { run: to } : await channel.call(TimelineService.writeEvents, { copies }, { timeoutMs });
		if (to === this.#controllerRun) this.#written = next;
		this.#heardFrom(run);
		if (hasMore) this.#changed();
	}
	#save() {
		this.#saving = this.#saving.then(() => this.#store.save());
		return this.#saving;
	}
	#heardFrom(run) {
		if (run === this.#controllerRun) return;
		this.#controllerRun = run;
		this.#written = void 0;
		this.#changed();
	}
	#call(work) {
		return this.#attempt(async () => {
			const { address } = await this.#link.find();
			if (!this.#isClosed) await work(this.#link.channel(address, "timeline"));
		});
	}
	async #attempt(work) {
		try {
			await work();
			return GATHER_MS;
		} catch (error) {
			if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
			this.#logger.debug("time line could not be exchanged with the active controller", { err: error });
			return error.code === "unimplemented" ? OLD_VERSION_RETRY_MS : RETRY_MS;
		}
	}
	#changed() {
		this.#changes++;
		for (const wake of this.#onChange.splice(0)) wake();
	}
	#sleep(ms) {
		if (this.#isClosed) return Promise.resolve();
		return new Promise((resolve) => {
			const wake = () => {
				timer.cancel();
				this.#sleepers.delete(wake);
				resolve();
			};
			const timer = this.#ports.timers.after(ms, wake);
			this.#sleepers.add(wake);
		});
	}
};
// packages/cluster/broker/src/timeline/timeline-store.ts
const KEYS = {
	from: "~timeline/",
	to: "~timeline0"
};
const DROPPED_KEY = "~timeline/dropped";
const EVENT_PREFIX = "~timeline/event/";
const SOURCE = "store";
var TimelineStore = class {
	#store;
	#logger;
	#timeline;
	#saved = /* @__PURE__ */ new Set();
	#cursor;
	#hasFailed = false;
	constructor(store, logger, timeline) {
		this.#store = store;
		this.#logger = logger;
		this.#timeline = timeline;
	}
	async load() {
		try {
			await this.#load();
		} catch (error) {
			if (!(error instanceof DiskError)) throw error;
			this.#logger.warn("time line could not be read; it is fetched from the other nodes", { err: error });
		}
	}
	async #load() {
		for await (const [key, value] of this.#store.entries(KEYS)) {
			if (key.startsWith(EVENT_PREFIX)) this.#saved.add(key.slice(16));
			try {
				this.#timeline.merge(EventCopies.decode(value), SOURCE);
			} catch (error) {
				if (!(error instanceof MalformedBytesError)) throw error;
				this.#logger.warn("damaged entry of the time line is dropped", {
					key,
					err: error
				});
			}
		}
	}
	async save() {
		for (let hasMore = true; hasMore;) {
			const read = this.#timeline.read(this.#cursor, (source) => source !== SOURCE);
			const { events = [], dropped = [] } = read.copies ?? {};
			const gone = [...this.#saved].filter((id) => !this.#timeline.has(id));
			if (events.length + gone.length === 0) return;
			const changes = [
				{
					key: DROPPED_KEY,
					value: EventCopies.encode({
						events: [],
						dropped
					})
				},
				...gone.map((id) => ({
					key: `${EVENT_PREFIX}${id}`,
					value: void 0
				})),
				...events.map((each) => ({
					key: `${EVENT_PREFIX}${each.event?.id}`,
					value: EventCopies.encode({
						events: [each],
						dropped: []
					})
				}))
			];
			if (!await this.#write(changes)) return;
			for (const id of gone) this.#saved.delete(id);
			for (const { event } of events) this.#saved.add(event?.id ?? "");
			this.#cursor = read.next;
			hasMore = read.hasMore;
		}
	}
	async #write(changes) {
		try {
			await this.#store.write(changes, { sync: false });
			this.#hasFailed = false;
		} catch (error) {
			if (!(error instanceof DiskError)) throw error;
			if (!this.#hasFailed) this.#logger.warn("time line could not be saved", { err: error });
			this.#hasFailed = true;
		}
		return !this.#hasFailed;
	}
};
// packages/cluster/broker/src/timeline/timeline-survey.ts
const CALL_TIMEOUT_MS = 1e3;
const CALLS_MAX = 100;
var TimelineSurvey = class {
	#nodeId;
	#timeline;
	#link;
	#image;
	#channels;
	#cursors = /* @__PURE__ */ new Map();
	#problems = /* @__PURE__ */ new Map();
	#running;
	#isClosed = false;
	constructor(ports, nodeId, parts) {
		this.#nodeId = nodeId;
		this.#timeline = parts.timeline;
		this.#link = parts.link;
		this.#image = parts.image;
		this.#channels = new BrokerChannels(ports, {
			purpose: "timeline",
			clientId: `broker-${nodeId}`
		}, (id) => {
			const broker = parts.image().brokers.get(id);
			return this.#isClosed || broker?.fenced !== false ? void 0 : broker.grpcAddress;
		});
	}
	fetchEvents() {
		this.#running ??= this.#fetchEvents().finally(() => {
			this.#running = void 0;
		});
		return this.#running;
	}
	get problems() {
		return [...this.#problems.values()].flat();
	}
	async problemStarts() {
		let starts = [];
		const silence = await this.#askController(async (channel) => {
			({starts} = await channel.call(TimelineService.listProblemStarts, {}, { timeoutMs: CALL_TIMEOUT_MS }));
		});
		return {
			starts,
			silence
		};
	}
	close() {
		this.#isClosed = true;
		this.#channels.close();
	}
	async #fetchEvents() {
		this.#problems.clear();
		const ofBrokers = [...this.#image().brokers.keys()].filter((id) => id !== this.#nodeId).sort((left, right) => left - right).map(async (nodeId) => {
			const channel = this.#channels.to(nodeId);
			if (channel === void 0) return {
				nodeId,
				isController: false,
				reason: "it is fenced",
				isOld: false
			};
			return await silenceOf({
				nodeId,
				isController: false
			}, this.#read(channel, nodeId));
		});
		return (await Promise.all([this.#askController((channel) => this.#read(channel, -1)), ...ofBrokers])).filter((each) => each !== void 0);
	}
	async #read(channel, key) {
		for (let calls = 0; calls < CALLS_MAX; calls++) {
			const request = {
				after: this.#cursors.get(key),
				ownOnly: key >= 0,
				waitMs: 0
			};
			const { copies, next, hasMore, problems } = await channel.call(TimelineService.readEvents, request, { timeoutMs: CALL_TIMEOUT_MS });
			this.#cursors.set(key, next);
			this.#problems.set(key, problems);
			if (copies !== void 0) this.#timeline.merge(copies, next?.run ?? "");
			if (!hasMore) return;
		}
	}
	async #askController(ask) {
		const { active } = this.#link;
		if (active === void 0 || this.#isClosed) return {
			nodeId: -1,
			isController: true,
			reason: "no active controller is known",
			isOld: false
		};
		return await silenceOf({
			nodeId: active.nodeId,
			isController: true
		}, ask(this.#link.channel(active.address, "timeline")));
	}
};
async function silenceOf(node, asking) {
	try {
		await asking;
		return;
	} catch (error) {
		if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
		const isOld = error.code === "unimplemented";
		return {
			...node,
			isOld,
			reason: isOld ? "its version records no events" : `it does not answer (${error.code})`
		};
	}
}
// packages/cluster/broker/src/timeline/broker-timeline.ts
var BrokerTimeline = class {
	events;
	keeper;
	#parts;
	#timeline;
	#survey;
	constructor(ports, logger, parts) {
		const { nodeId, link, image, store } = parts;
		const timeline = new Timeline(ports.clock, `b${nodeId}`, () => image().offset);
		this.#parts = parts;
		this.#timeline = timeline;
		this.events = new BrokerEvents(ports.clock, nodeId, timeline);
		this.#survey = new TimelineSurvey(ports, nodeId, {
			timeline,
			link,
			image
		});
		this.keeper = store && new TimelineKeeper(ports, logger, {
			link,
			timeline,
			store: new TimelineStore(store, logger, timeline)
		});
	}
	handlers(authorizer, isCurrent) {
		const { image, nodeId, ownProblems } = this.#parts;
		const timeline = this.#timeline;
		return [
			unaryHandler(ApiService.describeEvents, async (request, call) => {
				const subject = new Subject(image(), authorizer.admit(call), request.subject);
				checkEventFilter(request);
				const unanswered = await this.#survey.fetchEvents();
				this.events.flush();
				return {
					...selectEvents(timeline, subject, request),
					unanswered
				};
			}),
			unaryHandler(ApiService.describeProblems, async (request, call) => {
				const subject = new Subject(image(), authorizer.admit(call), request.subject);
				checkCurrent(isCurrent);
				const [{ starts, silence }, ofOthers] = await Promise.all([this.#survey.problemStarts(), this.#survey.fetchEvents().then(() => this.#survey.problems)]);
				const reported = [...ownProblems(), ...ofOthers];
				const problems = findProblems({
					image: image(),
					timeline,
					starts,
					reported
				}, subject);
				if (silence === void 0 || silence.isOld) return { problems };
				const summary = `broker ${nodeId} reaches no active controller, so its metadata may be old`;
				const cause = silence.nodeId < 0 ? "" : `controller ${silence.nodeId} was active, and ${silence.reason}`;
				return { problems: [ClusterProblem.create({
					kind: "no-active-controller",
					summary,
					cause
				}), ...problems] };
			}),
			unaryHandler(TimelineService.readEvents, async ({ after, ownOnly }) => {
				this.events.flush();
				return {
					...timeline.read(after, (source) => !ownOnly || source === timeline.run),
					problems: ownProblems()
				};
			})
		];
	}
	close() {
		this.events.flush();
		this.#survey.close();
	}
};
// packages/cluster/broker/src/transactions/partition-joiner.ts
const WAIT_MS_MAX = 5e3;
const PARTITIONS_PER_REQUEST_MAX$1 = 1e3;
const RETRY_MS_MIN$1 = 2;
const RETRY_MS_MAX$1 = 200;
var PartitionJoiner = class {
	#ports;
	#nodeId;
	#coordinator;
	#queues = /* @__PURE__ */ new Map();
	constructor(ports, nodeId, coordinator) {
		this.#ports = ports;
		this.#nodeId = nodeId;
		this.#coordinator = coordinator;
	}
	add(partition) {
		const { transactionalId, producerId, producerEpoch, verifyOnly } = partition;
		const key = `${producerId}:${producerEpoch}:${verifyOnly}:${transactionalId}`;
		const deadlineMs = this.#ports.clock.nowMs() + WAIT_MS_MAX;
		return new Promise((answer) => {
			const waiting = {
				partition,
				deadlineMs,
				answer
			};
			const queue = this.#queues.get(key);
			if (queue !== void 0) {
				queue.push(waiting);
				return;
			}
			const opened = [waiting];
			this.#queues.set(key, opened);
			this.#run(key, opened).catch(this.#ports.stopProcess);
		});
	}
	async #run(key, queue) {
		const backoff = new Backoff(this.#ports.random, {
			msMin: RETRY_MS_MIN$1,
			msMax: RETRY_MS_MAX$1
		});
		while (queue.length > 0) {
			const asked = queue.splice(0, PARTITIONS_PER_REQUEST_MAX$1);
			const errors = await this.#ask(asked.map(({ partition }) => partition));
			const nowMs = this.#ports.clock.nowMs();
			const again = asked.filter(({ deadlineMs, answer }, index) => {
				const error = errors[index];
				if (error !== void 0 && isRetriable(error) && nowMs < deadlineMs) return true;
				answer(error);
				return false;
			});
			queue.unshift(...again);
			if (again.length > 0) await pause(this.#ports.timers, backoff.next());
		}
		this.#queues.delete(key);
	}
	async #ask(partitions) {
		const [first] = partitions;
		if (first === void 0) return [];
		const { transactionalId, producerId, producerEpoch, verifyOnly } = first;
		const request = {
			transactionalId,
			producerId,
			producerEpoch,
			verifyOnly,
			partitions: partitions.map(({ topicId, partition }) => ({
				topicId,
				partition
			}))
		};
		try {
			const { brokerId } = await this.#coordinator.find(transactionalId);
			if (brokerId === this.#nodeId) return await this.#coordinator.join(transactionalId, request);
			const channel = this.#ports.channels.to(brokerId);
			if (channel === void 0) return partitions.map(() => "COORDINATOR_NOT_AVAILABLE");
			const options = { timeoutMs: WAIT_MS_MAX };
			const { errorCode, partitionErrorCodes } = await channel.call(CoordinationService.addPartitionsToTransaction, request, options);
			return partitions.map((_, index) => {
				const code = errorCode === 0 ? partitionErrorCodes[index] ?? -1 : errorCode;
				return code === 0 ? void 0 : errorCodeFromNumber(code);
			});
		} catch (error) {
			if (error instanceof RequestError) return partitions.map(() => error.code);
			if (error instanceof RpcError) return partitions.map(() => "COORDINATOR_NOT_AVAILABLE");
			throw error;
		}
	}
};
// packages/cluster/broker/src/transactions/marker-sender.ts
const PARTITIONS_PER_REQUEST_MAX = 5e3;
const REQUESTS_PER_BROKER_MAX = 4;
const REQUEST_TIMEOUT_MS = 1e4;
const RETRY_MS_MIN = 50;
const RETRY_MS_MAX = 1e3;
const OUTDATED = /* @__PURE__ */ new Set(["INVALID_PRODUCER_EPOCH", "PRODUCER_FENCED"]);
var MarkerSender = class {
	#ports;
	#queues = /* @__PURE__ */ new Map();
	#requests = /* @__PURE__ */ new Map();
	#delayed = [];
	#waiting = 0;
	#isFlushing = false;
	constructor(ports) {
		this.#ports = ports;
	}
	get waiting() {
		return this.#waiting;
	}
	send(end, coordinator, written) {
		const open = {
			end,
			coordinator,
			written,
			partitionsLeft: 1
		};
		for (const [topic, partitions] of end.partitions) for (const partition of partitions) {
			open.partitionsLeft++;
			this.#waiting++;
			this.#route({
				of: open,
				topic,
				partition,
				delayMs: RETRY_MS_MIN,
				dueMs: 0
			});
		}
		this.#settle(open);
	}
	sweep() {
		const nowMs = this.#ports.clock.nowMs();
		const due = this.#delayed.filter(({ dueMs }) => dueMs <= nowMs);
		if (due.length > 0) this.#delayed = this.#delayed.filter(({ dueMs }) => dueMs > nowMs);
		for (const marker of due) this.#route(marker);
	}
	fenced(brokerId) {
		const markers = this.#queues.get(brokerId) ?? [];
		this.#queues.delete(brokerId);
		for (const marker of markers) this.#route(marker);
	}
	#route(marker) {
		const { of, topic, partition } = marker;
		const image = this.#ports.image();
		const state = topicByName(image, topic)?.partitions[partition];
		if (of.coordinator.hasEnded || state === void 0) this.#finish(marker);
		else if (isActive(image.brokers.get(state.leader))) {
			const queue = this.#queues.get(state.leader);
			if (queue === void 0) this.#queues.set(state.leader, [marker]);
			else queue.push(marker);
			this.#flushSoon();
		} else this.#delay(marker);
	}
	#delay(marker) {
		marker.dueMs = this.#ports.clock.nowMs() + marker.delayMs;
		marker.delayMs = Math.min(2 * marker.delayMs, RETRY_MS_MAX);
		this.#delayed.push(marker);
	}
	#finish({ of }) {
		this.#waiting--;
		this.#settle(of);
	}
	#settle(open) {
		if (--open.partitionsLeft === 0 && !open.coordinator.hasEnded) open.written();
	}
	#flushSoon() {
		if (this.#isFlushing) return;
		this.#isFlushing = true;
		this.#ports.timers.endOfTurn(() => {
			this.#isFlushing = false;
			for (const brokerId of [...this.#queues.keys()]) this.#flush(brokerId);
		});
	}
	#flush(brokerId) {
		for (;;) {
			const queue = this.#queues.get(brokerId) ?? [];
			const open = this.#requests.get(brokerId) ?? 0;
			if (queue.length === 0) this.#queues.delete(brokerId);
			if (queue.length === 0 || open >= REQUESTS_PER_BROKER_MAX) return;
			const markers = queue.splice(0, PARTITIONS_PER_REQUEST_MAX);
			this.#requests.set(brokerId, open + 1);
			this.#exchange(brokerId, markers).catch(this.#ports.stopProcess);
		}
	}
	async #exchange(brokerId, markers) {
		const codes = await this.#request(brokerId, markers);
		this.#requests.set(brokerId, (this.#requests.get(brokerId) ?? 1) - 1);
		for (const [index, marker] of markers.entries()) this.#answered(marker, codes[index]);
		this.#flushSoon();
	}
	#answered(marker, error) {
		if (error === void 0 || marker.of.coordinator.hasEnded) {
			this.#finish(marker);
			return;
		}
		const { topic, partition } = marker;
		const { producerId, producerEpoch } = marker.of.end;
		if (OUTDATED.has(error)) {
			const fields = {
				topic,
				partition,
				producerId,
				producerEpoch,
				code: error
			};
			this.#ports.logger.error("the partition has a newer epoch of the producer than the marker", fields);
			this.#finish(marker);
			return;
		}
		this.#delay(marker);
	}
	async #request(brokerId, markers) {
		const image = this.#ports.image();
		const groups = /* @__PURE__ */ new Map();
		const places = markers.map(({ of, topic, partition }) => {
			const partitions = groups.get(of) ?? [];
			groups.set(of, partitions);
			partitions.push({
				topicId: image.topicIds.get(topic) ?? "",
				partition
			});
			return {
				of,
				index: partitions.length - 1
			};
		});
		const failed = markers.map(() => "NETWORK_EXCEPTION");
		const channel = this.#ports.channels.to(brokerId);
		if (channel === void 0) return failed;
		const request = { markers: [...groups].map(([{ end }, partitions]) => ({
			...end,
			partitions
		})) };
		const options = { timeoutMs: REQUEST_TIMEOUT_MS };
		try {
			const { results } = await channel.call(CoordinationService.writeTransactionMarkers, request, options);
			const byEnd = new Map([...groups.keys()].map((of, index) => [of, results[index]]));
			return places.map(({ of, index }) => {
				const code = byEnd.get(of)?.errorCodes[index] ?? -1;
				return code === 0 ? void 0 : errorCodeFromNumber(code);
			});
		} catch (error) {
			if (!(error instanceof RpcError)) throw error;
			this.#ports.logger.debug("markers could not be sent; trying again", {
				brokerId,
				err: error
			});
			return failed;
		}
	}
};
// packages/cluster/broker/src/transactions/transaction-counters.ts
var TransactionCounters = class {
	commits = 0;
	aborts = 0;
	timeouts = 0;
	expirations = 0;
};
// packages/cluster/broker/src/transactions/transaction-metrics.ts
function* transactionSamples(shards, { commits, aborts, timeouts, expirations }, markers) {
	let [ids, open, loading] = [
		0,
		0,
		0
	];
	for (const shard of shards) {
		ids += shard.size;
		open += shard.openCount;
		if (shard.fault === "COORDINATOR_LOAD_IN_PROGRESS") loading++;
	}
	const prefix = "moldau_broker_transaction";
	yield gauge(`${prefix}al_ids`, "Transactional ids that this broker coordinates", ids);
	yield gauge(`${prefix}s_open`, "Open transactions of these ids", open);
	yield gauge(`${prefix}s_loading`, "Partitions of __transaction_state that are being loaded", loading);
	yield gauge(`${prefix}_markers_waiting`, "Transaction markers that are not written yet", markers.waiting);
	yield counter(`${prefix}_commits_total`, "Committed transactions", commits);
	yield counter(`${prefix}_aborts_total`, "Aborted transactions, including those after their timeout", aborts);
	yield counter(`${prefix}_timeouts_total`, "Transactions that were aborted after their timeout", timeouts);
	yield counter(`${prefix}al_id_expirations_total`, "Transactional ids that were deleted unused", expirations);
}
// packages/cluster/broker/src/transactions/transaction-settings.ts
const TRANSACTION_SETTINGS_DEFAULT = {
	timeoutMsMax: 9e5,
	idExpirationMs: 6048e5,
	topicPartitions: 12,
	topicReplicationFactor: 3,
	topicMinIsr: 2,
	topicSegmentBytes: 16777216,
	idsMax: 1e5,
	partitionsMax: 1e4
};
// packages/cluster/broker/src/transactions/transaction-records.ts
const KEY_VERSION = 0;
const PLAIN = 0;
const FLEXIBLE = 1;
const TAG_PREVIOUS_ID = 0;
const TAG_NEXT_ID = 1;
const TAG_CLIENT_VERSION = 2;
const TAG_PREVIOUS_EPOCH = 1e3;
const RAISING_VERSION = 2;
const TRANSACTION_RECORDS = {
	encode: encodeTransactionRecord,
	decode: decodeTransactionRecord,
	tooLarge: "TRANSACTION_ABORTABLE"
};
function encodeTransactionRecord({ transactionalId, value }) {
	const id = utf8Encode(transactionalId);
	return {
		key: new ByteWriter(id.length + 4).int16(KEY_VERSION).int16(id.length).bytes(id).finish(),
		value: value && encodeTransaction(value)
	};
}
function decodeTransactionRecord(keyBytes, valueBytes) {
	const key = new ByteReader(keyBytes);
	if (key.int16() !== KEY_VERSION) return void 0;
	return {
		transactionalId: decodeText(key.bytes(key.int16())),
		value: valueBytes && decodeTransaction(valueBytes)
	};
}
function encodeTransaction(transaction) {
	const { state, partitions, previous, nextProducerId, isEpochRaised } = transaction;
	const writer = new ByteWriter(128).int16(FLEXIBLE).int64(transaction.producerId).int16(transaction.producerEpoch);
	writer.int32(transaction.timeoutMs).int8(TRANSACTION_STATES.indexOf(state));
	unsigned(writer, state === "Empty" ? 0 : partitions.size + 1);
	for (const [topic, numbers] of partitions) {
		const name = utf8Encode(topic);
		unsigned(unsigned(writer, name.length + 1).bytes(name), numbers.size + 1);
		for (const number of numbers) writer.int32(number);
		unsigned(writer, 0);
	}
	writer.int64(transaction.updatedMs).int64(transaction.startedMs);
	const tags = [];
	if (previous !== void 0) tags.push([TAG_PREVIOUS_ID, new ByteWriter(8).int64(previous.producerId)]);
	if (nextProducerId !== void 0) tags.push([TAG_NEXT_ID, new ByteWriter(8).int64(nextProducerId)]);
	if (isEpochRaised) tags.push([TAG_CLIENT_VERSION, new ByteWriter(2).int16(RAISING_VERSION)]);
	if (previous !== void 0) tags.push([TAG_PREVIOUS_EPOCH, new ByteWriter(2).int16(previous.producerEpoch)]);
	unsigned(writer, tags.length);
	for (const [tag, value] of tags) {
		const bytes = value.finish();
		unsigned(unsigned(writer, tag), bytes.length).bytes(bytes);
	}
	return writer.finish();
}
function decodeTransaction(bytes) {
	const reader = new ByteReader(bytes);
	const version = reader.int16();
	if (version !== PLAIN && version !== FLEXIBLE) throw new MalformedBytesError(`unknown version ${version} of a transaction record`);
	const isFlexible = version === FLEXIBLE;
	const producerId = reader.int64();
	const producerEpoch = reader.int16();
	if (producerId < 0 || producerEpoch < 0) throw new MalformedBytesError(`a transaction record has producer ${producerId} with epoch ${producerEpoch}`);
	const timeoutMs = reader.int32();
	const number = reader.int8();
	const state = TRANSACTION_STATES[number];
	if (state === void 0) throw new MalformedBytesError(`unknown transaction state ${number}`);
	const partitions = decodePartitions(reader, isFlexible);
	const updatedMs = reader.int64();
	const startedMs = reader.int64();
	const tags = isFlexible ? decodeTags(reader) : /* @__PURE__ */ new Map();
	const nextProducerId = tags.get(TAG_NEXT_ID)?.int64() ?? -1;
	return {
		state,
		producerId,
		producerEpoch,
		previous: decodePrevious(tags),
		nextProducerId: nextProducerId < 0 ? void 0 : nextProducerId,
		isEpochRaised: (tags.get(TAG_CLIENT_VERSION)?.int16() ?? 0) >= RAISING_VERSION,
		timeoutMs,
		partitions,
		startedMs,
		updatedMs
	};
}
function decodePrevious(tags) {
	const producerId = tags.get(TAG_PREVIOUS_ID)?.int64();
	const producerEpoch = tags.get(TAG_PREVIOUS_EPOCH)?.int16();
	return producerId === void 0 || producerEpoch === void 0 ? void 0 : {
		producerId,
		producerEpoch
	};
}
function decodePartitions(reader, isFlexible) {
	const count = () => isFlexible ? readUnsigned(reader) - 1 : reader.int32();
	const partitions = /* @__PURE__ */ new Map();
	for (let topics = count(); topics > 0; topics--) {
		const topic = decodeText(reader.bytes(isFlexible ? readUnsigned(reader) - 1 : reader.int16()));
		const numbers = /* @__PURE__ */ new Set();
		for (let left = count(); left > 0; left--) numbers.add(reader.int32());
		partitions.set(topic, numbers);
		if (isFlexible) decodeTags(reader);
	}
	return partitions;
}
function decodeTags(reader) {
	const tags = /* @__PURE__ */ new Map();
	for (let left = readUnsigned(reader); left > 0; left--) {
		const tag = readUnsigned(reader);
		tags.set(tag, new ByteReader(reader.bytes(readUnsigned(reader))));
	}
	return tags;
}
// packages/cluster/broker/src/transactions/transaction-shard.ts
const WRITE_TIMEOUT_MS = 5e3;
const DELETIONS_PER_BATCH = 1e3;
const TIME_NOTES_PER_EXPIRATION = 100;
var TransactionShard = class {
	partition;
	#context;
	#log;
	#entries = /* @__PURE__ */ new Map();
	#timeouts = /* @__PURE__ */ new Map();
	#incomplete = /* @__PURE__ */ new Set();
	#unanswered = /* @__PURE__ */ new Set();
	#hasEnded = false;
	constructor(context, of) {
		this.#context = context;
		this.partition = of.partition.partition;
		this.#log = new CoordinatorLog(context, TRANSACTION_RECORDS, of, {
			ended: () => this.end(),
			replayed: (record) => this.#replayed(record),
			loaded: () => this.#loaded(),
			loadFailed: (error) => this.#loadFailed(error)
		});
		this.#log.load();
	}
	get leaderEpoch() {
		return this.#log.leaderEpoch;
	}
	get ageMs() {
		return this.#log.ageMs;
	}
	get hasEnded() {
		return this.#hasEnded;
	}
	get size() {
		return this.#entries.size;
	}
	get openCount() {
		return this.#timeouts.size;
	}
	get outage() {
		return this.#log.outage;
	}
	get fault() {
		return this.#log.fault;
	}
	get(transactionalId) {
		return this.#entries.get(transactionalId)?.replicated;
	}
	*all() {
		for (const [transactionalId, { replicated }] of this.#entries) if (replicated !== void 0) yield [transactionalId, replicated];
	}
	async request(transactionalId, decide) {
		let decision = this.#decide(transactionalId, decide);
		if (decision.kind === "needs-producer-id") {
			const newProducerId = await this.#context.newProducerId();
			const { fault } = this;
			if (fault !== void 0) return { error: fault };
			decision = this.#decide(transactionalId, decide, newProducerId);
		}
		assert(decision.kind !== "needs-producer-id", "one new producer id is enough");
		if (decision.kind === "changed") return await this.#change(transactionalId, decision);
		const entry = this.#entries.get(transactionalId);
		if (entry !== void 0 && entry.pending > 0) return { error: "CONCURRENT_TRANSACTIONS" };
		if (decision.kind === "unchanged") return {
			error: void 0,
			transaction: present(entry?.appended, "the state of a known transactional id")
		};
		const { error } = decision;
		if (error === "INVALID_TXN_STATE") {
			const fields = {
				transactionalId,
				state: entry?.appended?.state
			};
			this.#context.logger.warn("a request does not fit the state of its transaction", fields);
		}
		return { error };
	}
	sweep(nowMs, stalledMs) {
		if (stalledMs > 0) for (const [id, dueMs] of this.#timeouts) this.#timeouts.set(id, dueMs + stalledMs);
		this.#log.expire(nowMs);
		if (this.fault !== void 0) return;
		for (const transactionalId of this.#incomplete) this.#complete(transactionalId);
		if (this.#context.bugs.has("expired-transaction-not-aborted")) return;
		for (const [transactionalId, dueMs] of this.#timeouts) if (dueMs <= nowMs) this.#step(transactionalId, () => this.#timedOut(transactionalId));
	}
	#timedOut(transactionalId) {
		const decision = this.#decide(transactionalId, (transaction, context) => fence(present(transaction, "an open transaction"), context));
		if (decision.kind !== "changed") return;
		if (!(this.#write([{
			transactionalId,
			value: decision.next
		}]) === void 0)) return;
		this.#context.counters.timeouts++;
		const { producerId, producerEpoch, timeoutMs } = decision.next;
		const fields = {
			transactionalId,
			producerId,
			producerEpoch,
			timeoutMs
		};
		this.#context.logger.info("a transaction is aborted after its timeout", fields);
	}
	expireIds() {
		if (this.fault !== void 0) return;
		const { idExpirationMs } = this.#context.settings;
		const { ageMs } = this;
		const expired = [];
		for (const [transactionalId, { replicated, pending }] of this.#entries) {
			if (replicated === void 0 || pending > 0 || ageMs - replicated.updatedMs < idExpirationMs) continue;
			const { state } = replicated;
			if (state === "Empty" || state === "CompleteCommit" || state === "CompleteAbort") expired.push({
				transactionalId,
				value: null
			});
		}
		for (let at = 0; at < expired.length; at += DELETIONS_PER_BATCH) {
			const records = expired.slice(at, at + DELETIONS_PER_BATCH);
			const concerns = (record) => records.some(({ transactionalId }) => transactionalId === record.transactionalId);
			if (this.#log.step(concerns, () => this.#write(records) === void 0) !== true) return;
			this.#context.counters.expirations += records.length;
		}
		if (this.#log.unnotedMs >= idExpirationMs / TIME_NOTES_PER_EXPIRATION) this.#noteTime();
	}
	end() {
		if (this.#hasEnded) return;
		this.#hasEnded = true;
		this.#log.close();
		for (const refuse of [...this.#unanswered]) refuse("NOT_COORDINATOR");
		this.#entries.clear();
		this.#timeouts.clear();
		this.#incomplete.clear();
		this.#context.ended(this);
	}
	#decide(transactionalId, decide, newProducerId) {
		const { bugs } = this.#context;
		return decide(this.#entries.get(transactionalId)?.appended, {
			ageMs: this.ageMs,
			newProducerId,
			bugs
		});
	}
	#change(transactionalId, { next, error: after }) {
		if (!this.#entries.has(transactionalId) && !this.#context.hasRoom()) return Promise.resolve({ error: "COORDINATOR_NOT_AVAILABLE" });
		return new Promise((resolve) => {
			const answer = (refused) => {
				this.#unanswered.delete(answer);
				const error = refused ?? after;
				resolve(error === void 0 ? {
					error,
					transaction: next
				} : { error });
			};
			const refused = this.#write([{
				transactionalId,
				value: next
			}], answer);
			if (refused === void 0) this.#unanswered.add(answer);
			else answer(refused);
		});
	}
	#write(records, answer = () => void 0) {
		const committed = () => {
			answer(this.#log.serves ? void 0 : "NOT_COORDINATOR");
			for (const record of records) this.#replicated(record);
		};
		const write = {
			committed,
			timedOut: () => answer("COORDINATOR_NOT_AVAILABLE")
		};
		const refused = this.#log.append(records, write, WRITE_TIMEOUT_MS);
		if (refused !== void 0) return refused;
		for (const { transactionalId, value } of records) {
			const entry = this.#entryOf(transactionalId);
			entry.appended = value ?? void 0;
			entry.pending++;
		}
	}
	#replicated({ transactionalId, value }) {
		const entry = this.#entryOf(transactionalId);
		entry.pending--;
		entry.replicated = value ?? void 0;
		if (value === null) {
			if (entry.pending === 0) this.#entries.delete(transactionalId);
			return;
		}
		const { state } = value;
		if (state === "PrepareCommit") this.#context.counters.commits++;
		if (state === "PrepareAbort") this.#context.counters.aborts++;
		this.#follow(transactionalId, value, state === "PrepareCommit");
	}
	#follow(transactionalId, transaction, committed) {
		const { state, timeoutMs, startedMs, isEpochRaised } = transaction;
		if (state === "Ongoing") {
			if (this.#timeouts.has(transactionalId)) return;
			const leftMs = Math.min(timeoutMs, Math.max(0, startedMs + timeoutMs - this.ageMs));
			this.#timeouts.set(transactionalId, this.#context.clock.nowMs() + leftMs);
			return;
		}
		this.#timeouts.delete(transactionalId);
		if (state !== "PrepareCommit" && state !== "PrepareAbort") return;
		const { producerId, producerEpoch, partitions } = transaction;
		const { leaderEpoch: coordinatorEpoch } = this;
		const end = {
			producerId,
			producerEpoch,
			coordinatorEpoch,
			committed,
			keepsEpoch: !isEpochRaised,
			partitions
		};
		this.#context.markers.send(end, this, () => this.#complete(transactionalId));
	}
	#complete(transactionalId) {
		this.#step(transactionalId, () => {
			const value = complete(present(this.#entries.get(transactionalId)?.appended, "a transaction with markers"), {
				ageMs: this.ageMs,
				bugs: this.#context.bugs
			});
			if (this.#write([{
				transactionalId,
				value
			}]) === void 0) this.#incomplete.delete(transactionalId);
			else this.#incomplete.add(transactionalId);
		});
	}
	#step(transactionalId, run) {
		this.#log.step((record) => record.transactionalId === transactionalId, run);
	}
	#entryOf(transactionalId) {
		let entry = this.#entries.get(transactionalId);
		if (entry === void 0) {
			entry = {
				replicated: void 0,
				appended: void 0,
				pending: 0
			};
			this.#entries.set(transactionalId, entry);
		}
		return entry;
	}
	#noteTime() {
		for (const [transactionalId, { appended, pending }] of this.#entries) {
			if (appended === void 0 || pending > 0) continue;
			if (appended.state === "PrepareCommit" || appended.state === "PrepareAbort") continue;
			this.#step(transactionalId, () => this.#write([{
				transactionalId,
				value: appended
			}]));
			return;
		}
	}
	#replayed({ transactionalId, value }) {
		if (value === null) this.#entries.delete(transactionalId);
		else this.#entries.set(transactionalId, {
			replicated: value,
			appended: value,
			pending: 0
		});
	}
	#loadFailed(err) {
		this.#context.logger.error("transactions could not be loaded; retrying", {
			partition: this.partition,
			err
		});
		this.#entries.clear();
	}
	#loaded() {
		const fields = {
			partition: this.partition,
			transactionalIds: this.#entries.size,
			bytes: this.#log.bytes
		};
		this.#context.logger.info("transactions are loaded", fields);
		const isForgetful = this.#context.bugs.has("two-outcomes-of-one-transaction");
		for (const [transactionalId, transaction] of [...this.all()]) {
			const committed = transaction.state === "PrepareCommit" && !isForgetful;
			this.#step(transactionalId, () => this.#follow(transactionalId, transaction, committed));
		}
	}
};
// packages/cluster/broker/src/transactions/transactions-topic.ts
const TRANSACTIONS_TOPIC = "__transaction_state";
function transactionsTopic(settings) {
	return {
		name: TRANSACTIONS_TOPIC,
		partitions: settings.topicPartitions,
		replicationFactor: settings.topicReplicationFactor,
		configs: /* @__PURE__ */ new Map([
			["cleanup.policy", "compact"],
			["durability", "flushed"],
			["min.insync.replicas", String(settings.topicMinIsr)],
			["segment.bytes", String(settings.topicSegmentBytes)]
		])
	};
}
// packages/cluster/broker/src/transactions/transaction-coordinator.ts
const TRANSACTIONAL_ID_LENGTH_MAX = 4096;
const EXPIRY_CHECK_MS = 6e5;
var TransactionCoordinator = class {
	#ports;
	#context;
	#settings;
	#topic;
	#markers;
	#counters = new TransactionCounters();
	#shards;
	#nextExpiryMs;
	#hasWarned = false;
	constructor(ports, controllers, options) {
		const { clock, timers, checksum, stopProcess, logger, channels } = ports;
		const { newProducerId, settings = TRANSACTION_SETTINGS_DEFAULT, bugs = NO_BUGS } = options;
		this.#ports = ports;
		this.#settings = settings;
		this.#topic = new InternalTopic(controllers, transactionsTopic(settings));
		this.#nextExpiryMs = clock.nowMs() + EXPIRY_CHECK_MS;
		const image = () => this.#topic.image;
		this.#markers = new MarkerSender({
			clock,
			timers,
			stopProcess,
			logger,
			image,
			channels
		});
		this.#context = {
			clock,
			timers,
			checksum,
			stopProcess,
			logger,
			settings,
			counters: this.#counters,
			markers: this.#markers,
			bugs,
			newProducerId,
			hasRoom: () => this.#idCount() < settings.idsMax,
			ended: (shard) => this.#shards.ended(shard)
		};
		this.#shards = new Shards(this.#topic, (of) => new TransactionShard(this.#context, of));
	}
	leads(partition) {
		this.#shards.leads(partition);
	}
	fenced(brokerId) {
		this.#markers.fenced(brokerId);
	}
	outages() {
		return this.#shards.outages();
	}
	sweep(stalledMs) {
		const nowMs = this.#ports.clock.nowMs();
		this.#markers.sweep();
		this.#shards.sweep();
		for (const shard of this.#shards) shard.sweep(nowMs, stalledMs);
		if (nowMs < this.#nextExpiryMs) return;
		this.#nextExpiryMs = nowMs + EXPIRY_CHECK_MS;
		for (const shard of this.#shards) shard.expireIds();
	}
	samples() {
		return transactionSamples(this.#shards, this.#counters, this.#markers);
	}
	inspect() {
		return [...this.#shards].map((shard) => {
			const { partition, leaderEpoch, fault } = shard;
			return {
				partition,
				leaderEpoch,
				answers: fault === void 0,
				transactions: new Map(shard.all())
			};
		});
	}
	get isAllowed() {
		if (!isLevelTooLow(this.#topic.image, allowsTransactions)) return true;
		if (!this.#hasWarned) this.#ports.logger.warn("transactions are refused, because metadata.version is below level 6", { toAllow: "raise metadata.version to level 6" });
		this.#hasWarned = true;
		return false;
	}
	async find(transactionalId) {
		if (this.#topic.lacksMetadata) throw new RequestError("COORDINATOR_NOT_AVAILABLE", "this broker is starting");
		if (!this.isAllowed) throw new RequestError("INVALID_REQUEST", "transactions need level 6 of metadata.version");
		if (!isValidId(transactionalId)) throw new RequestError("INVALID_REQUEST", INVALID_ID);
		return await this.#topic.coordinatorOf(transactionalId);
	}
	initialize(transactionalId, request) {
		const { timeoutMs } = request;
		if (timeoutMs < 1 || timeoutMs > this.#settings.timeoutMsMax) return Promise.resolve({ error: "INVALID_TRANSACTION_TIMEOUT" });
		return this.#request(transactionalId, (transaction, context) => initialize(transaction, request, context));
	}
	end(transactionalId, request) {
		return this.#request(transactionalId, (transaction, context) => end(transaction, request, context));
	}
	async abort(transactionalId) {
		const { error } = await this.#request(transactionalId, (transaction, context) => transaction === void 0 ? {
			kind: "refused",
			error: "TRANSACTIONAL_ID_NOT_FOUND"
		} : fence(transaction, context));
		return error;
	}
	async add(transactionalId, from, partitions) {
		const added = byTopic(partitions);
		const { partitionsMax } = this.#settings;
		const { error } = await this.#request(transactionalId, (transaction, context) => addPartitions(transaction, from, added, {
			...context,
			partitionsMax
		}));
		return error;
	}
	async verify(transactionalId, from, partition) {
		const { error } = await this.#request(transactionalId, (transaction) => {
			const fault = verifyPartition(transaction, from, partition);
			return fault === void 0 ? { kind: "unchanged" } : {
				kind: "refused",
				error: fault
			};
		});
		return error;
	}
	async join(transactionalId, { partitions, verifyOnly, ...from }) {
		const { image } = this.#topic;
		const named = partitions.map(({ topicId, partition }) => {
			const topic = topicById(image, topicId)?.name;
			return topic === void 0 ? void 0 : {
				topic,
				partition
			};
		});
		const known = named.filter((each) => each !== void 0);
		const next = (verifyOnly ? await Promise.all(known.map((each) => this.verify(transactionalId, from, each))) : new Array(known.length).fill(await this.add(transactionalId, from, known))).values();
		return named.map((each) => each === void 0 ? "UNKNOWN_TOPIC_ID" : next.next().value);
	}
	describe(transactionalId) {
		const shard = this.#shardOf(transactionalId);
		if (typeof shard === "string") return { error: shard };
		const transaction = shard.get(transactionalId);
		return transaction === void 0 ? { error: "TRANSACTIONAL_ID_NOT_FOUND" } : {
			error: void 0,
			transaction
		};
	}
	list({ states, producerIds, openLongerThanMs, pattern }) {
		const transactions = [];
		const [inStates, ofProducers] = [new Set(states), new Set(producerIds)];
		const matches = pattern === "" ? () => true : namePattern(pattern);
		let isLoading = false;
		for (const shard of this.#shards) {
			const { fault, ageMs } = shard;
			if (fault === "COORDINATOR_LOAD_IN_PROGRESS") isLoading = true;
			if (fault !== void 0) continue;
			for (const [transactionalId, { state, producerId, startedMs }] of shard.all()) {
				if (inStates.size > 0 && !inStates.has(state)) continue;
				if (ofProducers.size > 0 && !ofProducers.has(producerId)) continue;
				if (openLongerThanMs !== void 0 && !(isOpen(state) && ageMs - startedMs > openLongerThanMs)) continue;
				if (matches(transactionalId)) transactions.push({
					transactionalId,
					producerId,
					state
				});
			}
		}
		return {
			transactions,
			isLoading
		};
	}
	async #request(transactionalId, decide) {
		const shard = this.#shardOf(transactionalId);
		if (typeof shard === "string") return { error: shard };
		try {
			const answer = await shard.request(transactionalId, decide);
			return answer.error === void 0 ? {
				error: void 0,
				...producerOf(answer.transaction)
			} : answer;
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			return { error: "COORDINATOR_NOT_AVAILABLE" };
		}
	}
	#shardOf(transactionalId) {
		if (!isValidId(transactionalId)) return "INVALID_REQUEST";
		return this.#topic.topic !== void 0 && this.isAllowed ? this.#shards.of(transactionalId) : "NOT_COORDINATOR";
	}
	#idCount() {
		let count = 0;
		for (const { size } of this.#shards) count += size;
		return count;
	}
};
const INVALID_ID = `a transactional id has between 1 and ${TRANSACTIONAL_ID_LENGTH_MAX} characters`;
function isValidId(transactionalId) {
	return transactionalId !== "" && transactionalId.length <= TRANSACTIONAL_ID_LENGTH_MAX;
}
function isOpen(state) {
	return state === "Ongoing" || state === "PrepareCommit" || state === "PrepareAbort";
}
function byTopic(partitions) {
	const topics = /* @__PURE__ */ new Map();
	for (const { topic, partition } of partitions) {
		const numbers = topics.get(topic) ?? /* @__PURE__ */ new Set();
		topics.set(topic, numbers.add(partition));
	}
	return topics;
}
// packages/cluster/broker/src/turn.ts
var Turn = class {
	#timers;
	#fail;
	#settling = [];
	#sending = [];
	#scheduled = false;
	constructor(timers, fail) {
		this.#timers = timers;
		this.#fail = fail;
	}
	settle(task) {
		if (task.queued) return;
		task.queued = true;
		this.#settling.push(task);
		this.#schedule();
	}
	send(task) {
		if (task.queued) return;
		task.queued = true;
		this.#sending.push(task);
		this.#schedule();
	}
	#schedule() {
		if (this.#scheduled) return;
		this.#scheduled = true;
		this.#timers.endOfTurn(() => this.#run());
	}
	#run() {
		this.#scheduled = false;
		try {
			const settling = this.#settling;
			this.#settling = [];
			for (const task of settling) {
				task.queued = false;
				task.runTurn();
			}
			const sending = this.#sending;
			this.#sending = [];
			for (const task of sending) {
				task.queued = false;
				task.runTurn();
			}
		} catch (error) {
			this.#fail(error);
		}
	}
};
// packages/cluster/broker/src/broker.ts
const ACK_SWEEP_MS = 100;
const LAG_CHECK_MS = 1e3;
const RETENTION_CHECK_MS = 3e4;
const SHARE_STATE_GRACE_MS = 1e3;
const REOPEN_MS = 1e4;
const CONTROLLED_SHUTDOWN_MS = 1e4;
const NEWS_MS_MAX = 500;
const LISTENER_GRACE_MS = 500;
var Broker = class {
	metrics;
	groups;
	transactions;
	shareStates;
	share;
	#ports;
	#logger;
	#config;
	#opened;
	#bugs;
	#transactionPartitions;
	#channels;
	#lease = new Lease();
	#counters = new BrokerCounters();
	#kafkaCounters = new KafkaCounters();
	#inFlight = new InFlightBytes();
	#diskReads = new DiskReads();
	#quotas;
	#clientQuotas;
	#preparation;
	#validation;
	#turn;
	#audit;
	#authentication;
	#authorizer;
	#observer;
	#registration;
	#replicas;
	#reports;
	#proposer;
	#client;
	#server;
	#producerIds;
	#recurring;
	#lag;
	#timeline;
	#listener;
	#kafka;
	#address = "";
	#isActive = false;
	#reportedEpoch;
	#reporting = Promise.resolve();
	#dated = /* @__PURE__ */ new WeakSet();
	#reopening;
	#isStopped = false;
	#closing;
	constructor(ports, logger, config, opened) {
		const { nodeId } = config;
		const { link, clusterId, directories } = opened;
		this.#ports = ports;
		this.#logger = logger;
		this.#config = config;
		this.#opened = opened;
		this.#bugs = config.plantedBugs ?? NO_BUGS;
		this.#turn = new Turn(ports.timers, ports.stopProcess);
		this.#recurring = new Recurring(ports);
		this.#audit = new AuditLog(ports.clock, ports.auditLogger ?? logger);
		this.#authentication = createAuthentication(ports, config.authentication, {
			audit: this.#audit,
			image: () => this.#observer.image,
			isCurrent: () => this.#metadataState() !== "behind"
		});
		this.#authorizer = new Authorizer(config.authorizer, {
			audit: this.#audit,
			image: () => this.#observer.image,
			metadataState: () => this.#metadataState()
		});
		this.#preparation = new BatchPreparation(ports);
		this.#validation = new SchemaValidation(ports, config.recordValidator);
		const brokerEpoch = () => this.#registration.brokerEpoch;
		this.#observer = new MetadataObserver(ports, logger, link, opened.store, {
			nodeId,
			clusterId,
			image: opened.image,
			applied: (image, delta) => this.#applied(image, delta)
		});
		this.#timeline = new BrokerTimeline(ports, logger, {
			nodeId,
			link,
			image: () => this.#observer.image,
			ownProblems: () => [...this.#outages().map((outage) => outageProblem(nodeId, outage)), ...this.share.problems()],
			store: config.keepsTimeline === true ? opened.keyValues : void 0
		});
		const { events } = this.#timeline;
		this.#registration = new Registration(ports, logger, link, this.#lease, {
			clusterId,
			brokerId: nodeId,
			facts: () => this.#facts(),
			status: () => ({
				appliedOffset: this.#observer.image.offset,
				ready: this.#isActive && this.#reports.isIdle
			}),
			events: {
				registered: () => this.#registered(),
				voided: () => this.#voided(),
				committed: (offset) => this.#observer.compare(offset)
			}
		});
		const controllers = {
			observer: this.#observer,
			link
		};
		const channels = new BrokerChannels(ports, {
			purpose: "coordination",
			clientId: `broker-${nodeId}`
		}, (id) => this.#observer.image.brokers.get(id)?.grpcAddress);
		this.#channels = channels;
		this.transactions = new TransactionCoordinator({
			...ports,
			logger,
			channels
		}, controllers, {
			newProducerId: () => this.#producerIds.take(),
			settings: {
				...TRANSACTION_SETTINGS_DEFAULT,
				...config.transactions
			},
			bugs: this.#bugs
		});
		this.#transactionPartitions = config.transactionPartitions ?? new PartitionJoiner({
			...ports,
			channels
		}, nodeId, this.transactions);
		const shareSettings = {
			...SHARE_SETTINGS_DEFAULT,
			...config.share
		};
		const shareTopic = new InternalTopic(controllers, shareStateTopic(shareSettings));
		const states = new ShareStateClient(channels, shareTopic, shareSettings.writeTimeoutMs + SHARE_STATE_GRACE_MS);
		const settings = {
			...GROUP_SETTINGS_DEFAULT,
			...config.groups
		};
		this.groups = new GroupCoordinator({
			...ports,
			logger,
			transactionPartitions: this.#transactionPartitions,
			shareStates: states,
			events,
			hasAuthorizer: this.#authorizer.isEnabled
		}, new InternalTopic(controllers, offsetsTopic(settings, () => this.#observer.image.features)), settings, this.#bugs);
		this.shareStates = new ShareStateCoordinator({
			...ports,
			logger
		}, shareTopic, shareSettings, this.#bugs);
		this.share = new ShareGroups(ports, {
			requests: this.#requestContext(),
			channels,
			controllers,
			states,
			newProducerId: () => this.#producerIds.take(),
			settings: shareSettings
		});
		this.#quotas = new ReplicationQuotas(ports, () => brokerDynamicConfig(this.#observer.image, nodeId));
		this.#clientQuotas = new ClientQuotaManager(ports, () => this.#observer.image.quotas, (limit) => events.clientThrottled(limit));
		const context = this.#partitionContext();
		this.#replicas = new ReplicaManager(ports, logger, nodeId, context, directories, {
			follows: (partition) => this.#client.follow(partition),
			unfollows: (partition) => this.#client.unfollow(partition),
			leads: (partition) => {
				this.#client.connect(partition);
				this.groups.leads(partition);
				this.transactions.leads(partition);
				this.shareStates.leads(partition);
			},
			fault: (topicId, partition, fault) => this.#reports.add(topicId, partition, fault)
		});
		this.#reports = new ReplicaReports(ports, logger, link, nodeId, brokerEpoch, (reports) => this.#faultsReported(reports));
		const { clock, timers, rpc } = ports;
		const counters = this.#counters;
		const turn = this.#turn;
		const bugs = this.#bugs;
		this.#proposer = new IsrProposer({
			nodeId,
			clock,
			timers,
			logger,
			link,
			turn,
			brokerEpoch,
			counters,
			bugs
		});
		const brokerAddress = (id) => this.#observer.image.brokers.get(id)?.grpcAddress;
		this.#client = new ReplicationClient(ports, logger, {
			clusterId,
			nodeId,
			turn,
			bugs: this.#bugs,
			quotas: this.#quotas,
			brokerEpoch,
			brokerAddress,
			damageCounts: ({ topicId, partition }) => this.#reports.add(topicId, partition, "damaged")
		});
		this.#server = new ReplicationServer({
			clusterId,
			nodeId,
			clock,
			timers,
			logger,
			rpc,
			partitions: context,
			diskReads: this.#diskReads,
			quotas: this.#quotas,
			partition: (topicId, partition) => this.#replicas.get(topicId, partition),
			ledPartitions: () => this.#replicas.led(),
			brokerAddress,
			brokerEpoch: (id) => this.#observer.image.brokers.get(id)?.brokerEpoch
		});
		this.#producerIds = new ProducerIds(link, nodeId, brokerEpoch);
		this.#lag = new GroupLag(ports, nodeId, () => this.#observer.image);
		this.metrics = {
			samples: () => this.#samples(),
			details: async () => brokerDetails(await this.#lag.measure(this.groups.progress()), [...this.#replicas.led()])
		};
	}
	get address() {
		return this.#address;
	}
	get kafkaAddress() {
		return this.#kafka?.listeners[0]?.address ?? "";
	}
	async open() {
		const { keeper } = this.#timeline;
		if (keeper !== void 0) await keeper.load();
		this.#recordFaults();
		for (const directory of this.#opened.directories.opened) if (directory.isOffline) this.directoryFailed(directory, directory.failure);
		const { listenAddress, listenerName = "grpc", advertisedAddress, sasl } = this.#config;
		const services = this.#services();
		this.#listener = await this.#ports.rpc.listen({
			address: listenAddress,
			listener: listenerName,
			authenticate: sasl && new CallLogins(this.#authentication, sasl).authenticate,
			onDenied: ({ path, ...caller }) => this.#audit.record({
				...caller,
				action: path,
				outcome: "denied",
				reason: "is not a node"
			}),
			handlers: [
				this.#server.handler(),
				...grpcHandlers(services, this.#ports.timers),
				...this.shareStates.handlers(),
				transactionJoinHandler(this.transactions),
				identifyHandler(this.#config.nodeId),
				...lagHandlers(services, this.#ports.timers),
				...this.#timeline.handlers(this.#authorizer, () => this.#isActive),
				trafficHandler(services, this.#counters, () => this.#replicas.topicCounters()),
				shareHandler(services, this.share, this.#ports.random),
				...logDirHandlers(this.#ports.disk, this.#authorizer, this.#opened.directories, services.requests.image, (name) => this.replaceDirectory(name))
			]
		});
		this.#address = advertisedAddress ?? this.#listener.address;
		this.#logger.info("listening", {
			address: this.#listener.address,
			advertised: this.#address
		});
		if (this.#config.kafka !== void 0) this.#kafka = await this.#openKafka(this.#config.kafka, services);
		this.#followFeatures(this.#observer.image);
		this.#observer.start();
		keeper?.start();
		this.#registration.run().catch(this.#ports.stopProcess);
		this.#recurring.every(ACK_SWEEP_MS, (stalledMs) => this.#sweep(stalledMs));
		this.#recurring.every(LAG_CHECK_MS, (stalledMs) => this.#checkLag(stalledMs));
		this.#recurring.every(this.#config.retentionCheckMs ?? RETENTION_CHECK_MS, () => this.#applyRetention());
		this.#recurring.every(REOPEN_MS, () => {
			const { offline, isClaimed } = this.#opened.directories;
			if (offline.length > 0 || !isClaimed) this.#reopen().catch(this.#ports.stopProcess);
		});
	}
	health() {
		return brokerHealth({
			brokerEpoch: this.#registration.brokerEpoch,
			fenced: this.#lease.fenced,
			isActive: this.#isActive,
			observer: this.#observer,
			offlineDirectories: this.#opened.directories.offline
		});
	}
	inSync() {
		return replicasInSync(this.#observer.image, this.#config.nodeId);
	}
	mayStop({ validateOnly }) {
		return askController(this.#opened, ControllerService.mayStop, {
			nodeId: this.#config.nodeId,
			validateOnly
		});
	}
	inspect() {
		const subscriptions = this.#client.subscriptionCounts();
		return {
			nodeId: this.#config.nodeId,
			brokerEpoch: this.#registration.brokerEpoch,
			fenced: this.#lease.fenced,
			leaseOver: this.#lease.over(this.#ports.clock.nowMs()),
			image: this.#observer.image,
			outages: this.#outages(),
			partitions: [...this.#replicas.partitions()].map((partition) => inspectPartition(partition, subscriptions.get(partition) ?? 0))
		};
	}
	replica(topicId, partition) {
		return this.#replicas.get(topicId, partition);
	}
	async replaceDirectory(name) {
		await this.#reopening;
		await this.#opened.directories.replace(name);
		await this.#reopen();
	}
	close(options = { clean: true }) {
		this.#closing ??= this.#close(options.clean);
		return this.#closing;
	}
	flushed(logs) {
		for (const log of logs) {
			const partition = this.#replicas.byLog(log);
			if (partition === void 0) continue;
			partition.flushed();
			this.#client.flushed(partition);
		}
	}
	directoryFailed(directory, reason, noted = Promise.resolve()) {
		const { path } = directory;
		const ifLost = this.#opened.directories.replaceCommand(path);
		this.#logger.error("data directory has failed; its replicas are offline", {
			path,
			err: reason,
			ifLost
		});
		const { events, keeper } = this.#timeline;
		events.diskFailed({
			path,
			reason: reasonOf(reason)
		});
		this.#replicas.directoryOffline(directory);
		if (this.#opened.directories.online.length > 0) return;
		(keeper === void 0 ? noted : Promise.all([noted, keeper.close()])).then(() => this.#ports.stopProcess(reason)).catch(this.#ports.stopProcess);
	}
	logDamaged(log) {
		const { topicId, partition: number } = log.name;
		this.#logger.error("a replica is damaged", {
			topicId,
			partition: number,
			damagedAt: log.damagedAt
		});
		this.#recordDamage(log, "a read found invalid records");
		this.#reports.add(topicId, number, "damaged");
		const partition = this.#replicas.byLog(log);
		if (partition?.role.kind !== "follower" || partition.isChanging) return;
		this.#client.unfollow(partition);
		this.#client.follow(partition);
	}
	#recordFaults() {
		const { offline, opened, online } = this.#opened.directories;
		for (const each of offline) if (!opened.some(({ directoryId }) => directoryId === each.directoryId)) this.#timeline.events.diskFailed(each);
		for (const log of online.flatMap((directory) => [...directory.logs()])) if (log.damagedAt !== void 0) this.#recordDamage(log, "the start of the broker found invalid records");
	}
	#recordDamage({ name }, cause) {
		const topic = topicById(this.#observer.image, name.topicId)?.name;
		if (topic !== void 0) this.#timeline.events.replicaDamaged(topic, name.partition, cause);
	}
	async #close(clean) {
		const { link, directories, keyValues } = this.#opened;
		if (clean && this.#registration.brokerEpoch !== void 0) {
			const waitMs = this.#config.controlledShutdownMs ?? CONTROLLED_SHUTDOWN_MS;
			await Promise.race([this.#handOver(), pause(this.#ports.timers, waitMs)]);
		}
		this.#isStopped = true;
		this.#recurring.stop();
		this.share.close();
		this.#replicas.close();
		this.#proposer.close();
		this.#reports.close();
		this.#client.close();
		this.#server.close();
		this.#channels.close();
		this.#lag.close();
		this.#timeline.close();
		const grace = { graceMs: LISTENER_GRACE_MS };
		await Promise.all([
			this.#listener?.close(grace),
			this.#kafka?.close(grace),
			this.#timeline.keeper?.close(),
			this.#config.recordValidator?.close()
		]);
		this.#registration.close();
		await this.#observer.close();
		link.close();
		await this.#reporting;
		await this.#reopening;
		await directories.close({ clean });
		await keyValues.close();
		this.#logger.info("closed", { clean });
	}
	async #handOver() {
		const offset = await this.#registration.requestShutdown();
		await this.#observer.awaitOffset(offset, NEWS_MS_MAX);
	}
	#applied(image, delta) {
		for (const { brokerId, before, after } of delta.brokers) {
			if (brokerId === this.#config.nodeId) continue;
			if (before?.grpcAddress !== after?.grpcAddress) this.#client.reconnect(brokerId);
			if (after?.fenced !== false) {
				this.#client.fenced(brokerId);
				this.#channels.drop(brokerId);
				this.transactions.fenced(brokerId);
			}
			for (const partition of this.#replicas.led()) if (partition.leader?.replicas.includes(brokerId)) partition.progressed();
		}
		if (delta.features.length > 0) this.#followFeatures(image);
		if (delta.quotas.length > 0) this.#clientQuotas.changed();
		for (const directory of this.#opened.directories.online) this.#isDated(directory);
		this.#judgeFencing(image);
		if (this.#hasHandedOver(image)) this.#replicas.close();
		else if (this.#isActive) this.#replicas.apply(image, delta);
		else this.#activate();
		this.#timeline.events.applied(delta);
		this.groups.topicsChanged(delta);
		if (delta.topicsDeleted.length > 0) this.groups.topicsDeleted(delta.topicsDeleted.map(({ name }) => name));
	}
	#hasHandedOver(image) {
		const own = image.brokers.get(this.#config.nodeId);
		if (this.#closing === void 0 || own === void 0) return false;
		return own.shuttingDown && own.brokerEpoch === this.#registration.brokerEpoch;
	}
	#followFeatures({ features }) {
		for (const directory of this.#opened.directories.opened) {
			if (allowsDirectWrites(features)) directory.allowDirectWrites();
			if (allowsCompaction(features)) directory.allowCompaction(() => this.#cleanerLimits());
		}
	}
	#cleanerLimits() {
		const config = brokerDynamicConfig(this.#observer.image, this.#config.nodeId);
		return {
			bytesPerSecondMax: config.cleanerBytesPerSecondMax,
			mapBytesMax: config.cleanerDedupeBytesMax / this.#config.logDirectories.length,
			backoffMs: config.cleanerBackoffMs
		};
	}
	#judgeFencing(image) {
		const { brokerEpoch } = this.#registration;
		const own = image.brokers.get(this.#config.nodeId);
		if (brokerEpoch === void 0 || image.offset < brokerEpoch) return;
		this.#lease.setFenced(own?.brokerEpoch !== brokerEpoch || own.fenced, this.#ports.clock.nowMs());
	}
	#registered() {
		this.#client.reconnect();
		this.#reporting = this.#reporting.then(() => this.#verdictsReported()).catch(this.#ports.stopProcess);
	}
	async #verdictsReported() {
		const { brokerEpoch } = this.#registration;
		for (const directory of this.#opened.directories.online) try {
			await directory.reported();
		} catch (error) {
			if (!(error instanceof DiskError)) throw error;
		}
		this.#reportedEpoch = brokerEpoch;
		if (!this.#isStopped) this.#activate();
	}
	#faultsReported(reports) {
		for (const { topicId, partition, fault } of reports) if (fault === "damaged") this.#replicas.lossReported(topicId, partition);
		if (!this.#isActive || !this.#reports.isIdle) return;
		this.#registration.statusChanged();
		this.#settle();
	}
	#settle() {
		this.#reporting = this.#reporting.then(() => this.#opened.directories.settled()).catch(this.#ports.stopProcess);
	}
	#reopen() {
		this.#reopening ??= this.#opened.directories.reopen().finally(() => {
			this.#reopening = void 0;
			this.#followFeatures(this.#observer.image);
			if (this.#isActive && this.#closing === void 0 && !this.#opened.directories.isClaimed) this.#registration.renew();
		});
		return this.#reopening;
	}
	#voided() {
		this.#isActive = false;
		this.#replicas.deactivate();
	}
	#activate() {
		const { brokerEpoch } = this.#registration;
		const { image } = this.#observer;
		if (this.#isActive || brokerEpoch === void 0 || image.offset < brokerEpoch) return;
		if (this.#reportedEpoch !== brokerEpoch) return;
		this.#isActive = true;
		this.#judgeFencing(image);
		this.#replicas.activate(image);
		if (!this.#reports.isIdle) return;
		this.#registration.statusChanged();
		this.#settle();
	}
	#facts() {
		const { nodeId, rack = "", host = "" } = this.#config;
		assert(this.#address !== "", "a broker listens before it registers");
		const grpcAddress = this.#address;
		const { kafkaAddress } = this;
		const { directories } = this.#opened;
		const listeners = this.#kafka?.listeners ?? [];
		return {
			record: {
				brokerId: nodeId,
				grpcAddress,
				kafkaAddress,
				kafkaListeners: listeners.length > 1 ? listeners : [],
				rack,
				host,
				...directories.claims(),
				features: SUPPORTED_FEATURES
			},
			damaged: damagedReplicas(directories.online)
		};
	}
	#partitionContext() {
		return {
			nodeId: this.#config.nodeId,
			clock: this.#ports.clock,
			turn: this.#turn,
			lease: this.#lease,
			bugs: this.#bugs,
			counters: this.#counters,
			events: this.#timeline.events,
			broker: (id) => this.#brokerView(id),
			zoneOf: (id) => zonesIn(this.#observer.image)(id),
			lagMsMax: () => brokerDynamicConfig(this.#observer.image, this.#config.nodeId).replicaLagTimeMsMax,
			isFed: (partition) => this.#client.isFed(partition),
			propose: (partition) => this.#proposer.propose(partition),
			changed: (partition) => this.#replicas.changed(partition)
		};
	}
	#services() {
		return {
			requests: this.#requestContext(),
			authentication: this.#authentication,
			authorizer: this.#authorizer,
			audit: this.#audit,
			inFlight: this.#inFlight,
			produceDurations: this.#counters.grpcProduceDurations,
			quotas: this.#clientQuotas,
			observer: this.#observer,
			link: this.#opened.link,
			producerIds: this.#producerIds,
			groups: (caller) => new ClientGroups(this.groups, this.#authorizer.admit(caller)),
			transactions: (caller) => new ClientTransactions(this.transactions, this.#authorizer.admit(caller), this.#observer.image)
		};
	}
	#requestContext() {
		const { clock, checksum, stopProcess } = this.#ports;
		return {
			nodeId: this.#config.nodeId,
			givenConfigs: this.#config.givenConfigs ?? /* @__PURE__ */ new Map(),
			clock,
			checksum,
			logger: this.#logger,
			turn: this.#turn,
			bugs: this.#bugs,
			diskReads: this.#diskReads,
			preparation: this.#preparation,
			validation: this.#validation,
			starts: new TransactionStarts(),
			image: () => this.#observer.image,
			isCurrent: () => this.#isActive,
			partition: (topicId, partition) => this.#replicas.get(topicId, partition),
			transactionPartitions: this.#transactionPartitions,
			stopProcess
		};
	}
	async #openKafka(config, services) {
		const behind = {
			...services,
			directories: this.#opened.directories,
			share: this.share
		};
		return await openKafkaListeners(this.#ports, this.#logger, config, this.#kafkaCounters, behind);
	}
	#metadataState() {
		if (!this.#isActive || this.#lease.fenced && this.#observer.lag > 0) return "behind";
		return this.#lease.over(this.#ports.clock.nowMs()) ? "unconfirmed" : "current";
	}
	#brokerView(id) {
		const broker = this.#observer.image.brokers.get(id);
		return broker && {
			epoch: broker.brokerEpoch,
			fenced: broker.fenced,
			shuttingDown: broker.shuttingDown
		};
	}
	#outages() {
		return [
			...this.groups.outages(),
			...this.transactions.outages(),
			...this.shareStates.outages()
		];
	}
	#sweep(stalledMs) {
		const nowMs = this.#ports.clock.nowMs();
		for (const partition of this.#replicas.led()) partition.expireAcks(nowMs);
		this.groups.sweep(stalledMs);
		const lostMs = stalledMs >= ACK_SWEEP_MS ? stalledMs : 0;
		this.transactions.sweep(lostMs);
		this.shareStates.sweep();
		this.share.sweep(lostMs);
		this.#audit.sweep();
	}
	#checkLag(stalledMs) {
		this.#timeline.events.tick(this.#quotas.waiting());
		const nowMs = this.#ports.clock.nowMs();
		for (const partition of this.#replicas.led()) {
			partition.tick(nowMs, stalledMs);
			const { log, leader, topicId, partition: number } = partition;
			if (log.damagedAt !== void 0 && leader !== void 0 && leader.isr.length > 1) this.#reports.add(topicId, number, "damaged");
		}
	}
	#applyRetention() {
		for (const directory of this.#opened.directories.online) if (this.#isDated(directory)) directory.applyRetention();
	}
	#isDated(directory) {
		if (this.#dated.has(directory)) return true;
		const { brokerEpoch } = this.#registration;
		const unixMs = brokerEpoch === void 0 ? void 0 : this.#observer.unixMsSince(brokerEpoch);
		if (unixMs === void 0) return false;
		if (!this.#bugs.has("new-directory-believes-its-clock")) directory.continueFrom(unixMs);
		this.#dated.add(directory);
		return true;
	}
	#samples() {
		return brokerSamples({
			replicas: this.#replicas,
			directories: this.#opened.directories,
			counters: this.#counters,
			kafka: this.#kafkaCounters,
			groups: this.groups,
			transactions: this.transactions,
			share: this.share,
			outages: this.#outages().length,
			validation: this.#validation,
			audit: this.#audit,
			logins: this.#authentication.gate,
			inFlightBytes: this.#inFlight.bytes,
			diskReads: this.#diskReads.count,
			quotas: this.#quotas,
			clientQuotas: this.#clientQuotas,
			waitingReplicas: this.#client.waitingReplicas,
			followerLagMax: this.#client.lagMax,
			metadataLag: this.#observer.lag,
			nowMs: this.#ports.clock.nowMs()
		});
	}
};
function damagedReplicas(directories) {
	const seen = /* @__PURE__ */ new Set();
	const damaged = [];
	for (const directory of directories) for (const { name, damagedAt } of directory.logs()) {
		const { topicId, partition, incarnation } = name;
		const key = `${topicPartitionKey(topicId, partition)}/${incarnation}`;
		if (damagedAt !== void 0 || seen.has(key)) damaged.push(ReplicaReport.create({
			topicId,
			partition,
			fault: "damaged"
		}));
		seen.add(key);
	}
	return damaged;
}
// packages/cluster/broker/src/directories/directory-roster.ts
const IDS_KEY = "~directories";
const FACTS_KEY = "~directories/facts";
const SEPARATOR = "\0";
var DirectoryRoster = class DirectoryRoster {
	isNew;
	#store;
	#known;
	constructor(store, known) {
		this.#store = store;
		this.isNew = known === void 0;
		this.#known = known ?? [];
	}
	static async open(store) {
		const [ids, facts] = [await store.get(IDS_KEY), await store.get(FACTS_KEY)];
		if (ids === void 0) return new DirectoryRoster(store, void 0);
		const noted = new Map(facts === void 0 ? [] : decodeFacts(utf8Decode(facts)));
		const known = utf8Decode(ids).split("\n").map((directoryId) => noted.get(directoryId) ?? {
			directoryId,
			path: "",
			isReplaced: false
		});
		return new DirectoryRoster(store, known);
	}
	get known() {
		return this.#known;
	}
	async save(known) {
		this.#known = known;
		const facts = known.flatMap(({ directoryId, path, isReplaced }) => [
			directoryId,
			path,
			isReplaced ? REPLACED : ""
		]);
		await this.#store.write([{
			key: IDS_KEY,
			value: utf8Encode(known.map(({ directoryId }) => directoryId).join("\n"))
		}, {
			key: FACTS_KEY,
			value: utf8Encode(facts.join(SEPARATOR))
		}], { sync: true });
	}
};
const REPLACED = "replaced";
function decodeFacts(text) {
	const fields = text.split(SEPARATOR);
	const facts = [];
	for (let at = 0; at + 2 < fields.length; at += 3) {
		const [directoryId = "", path = "", state] = fields.slice(at, at + 3);
		facts.push([directoryId, {
			directoryId,
			path,
			isReplaced: state === REPLACED
		}]);
	}
	return facts;
}
// packages/cluster/broker/src/directories/replace-while-stopped.ts
async function replaceWhileStopped(ports, { nodeId, metadataDirectory }, { name, approve }) {
	await ports.disk.list(metadataDirectory);
	const store = await ports.openStore(metadataDirectory);
	try {
		const roster = await DirectoryRoster.open(store);
		const lost = roster.known.filter(({ directoryId, path }) => name !== "" && (directoryId === name || path === name));
		if (lost.length === 0) {
			const names = roster.known.map(({ directoryId, path }) => path || directoryId).join(", ") || "none";
			throw new RequestError("INVALID_REQUEST", `Broker ${nodeId} has no data directory ${name}. It has: ${names}.`);
		}
		for (const { path } of lost) if (path !== "") await checkEmpty(ports.disk, path);
		if (!await approve(replicasOf(await new MetadataStore(store).load(), nodeId))) return;
		await roster.save(roster.known.map((known) => lost.includes(known) ? {
			...known,
			isReplaced: true
		} : known));
	} finally {
		await store.close();
	}
}
async function checkEmpty(disk, path) {
	try {
		await checkSetUp(disk, path);
	} catch (error) {
		if (error instanceof DirectoryRefusedError) return;
		throw error;
	}
	const message = `${path} still holds a data directory. If it is beyond repair, put an empty disk in its place first.`;
	throw new RequestError("INVALID_REQUEST", message);
}
function replicasOf(image, brokerId) {
	return [...image.topics.values()].flatMap(({ name, partitions }) => partitions.filter((each) => hasReplica(each, brokerId)).map((each) => ({
		topic: name,
		partition: each.partition,
		isSoleCopy: isSoleCopy(each, brokerId)
	})));
}
// packages/cluster/broker/src/controller-link/controller-link.ts
const DESCRIBE_TIMEOUT_MS = 1e3;
const ASK_AGAIN_MS = 250;
const SEARCH_MS_MIN = 20;
const SEARCH_MS_MAX = 500;
const ADDRESSES_MAX = 32;
var ControllerLink = class {
	#ports;
	#logger;
	#clientId;
	#channels = /* @__PURE__ */ new Map();
	#addresses;
	#active;
	#search;
	#closed = false;
	constructor(ports, logger, of) {
		this.#ports = ports;
		this.#logger = logger;
		this.#addresses = of.bootstrap;
		this.#clientId = of.clientId;
	}
	get active() {
		return this.#active;
	}
	get addresses() {
		const active = this.#active?.address;
		return active === void 0 ? this.#addresses : [active, ...this.#addresses.filter((each) => each !== active)];
	}
	channel(address, purpose) {
		const key = `${purpose} ${address}`;
		let channel = this.#channels.get(key);
		if (channel === void 0) {
			channel = this.#ports.rpc.connect(address, {
				purpose,
				clientId: this.#clientId
			});
			this.#channels.set(key, channel);
		}
		return channel;
	}
	drop(address, purpose) {
		const key = `${purpose} ${address}`;
		this.#channels.get(key)?.close();
		this.#channels.delete(key);
	}
	find() {
		if (this.#active !== void 0) return Promise.resolve(this.#active);
		this.#search ??= this.#find().finally(() => {
			this.#search = void 0;
		});
		return this.#search;
	}
	lost(controller) {
		if (this.#active?.address === controller.address) this.#active = void 0;
	}
	async call(method, request, timeoutMs) {
		let isOver = false;
		const timer = this.#ports.timers.after(timeoutMs, () => {
			isOver = true;
		});
		const backoff = new Backoff(this.#ports.random, {
			msMin: SEARCH_MS_MIN,
			msMax: SEARCH_MS_MAX
		});
		try {
			for (;;) {
				const controller = await this.#within(timeoutMs, this.find());
				try {
					return await this.channel(controller.address, "control").call(method, request, { timeoutMs });
				} catch (error) {
					if (isElsewhere(error) || error instanceof RpcError) this.lost(controller);
					if (!(isElsewhere(error) || error instanceof RpcError && error.code === "refused") || isOver || this.#closed) throw error;
				}
				await pause(this.#ports.timers, backoff.next());
			}
		} finally {
			timer.cancel();
		}
	}
	close() {
		this.#closed = true;
		for (const channel of this.#channels.values()) channel.close();
		this.#channels.clear();
	}
	async #find() {
		const backoff = new Backoff(this.#ports.random, {
			msMin: SEARCH_MS_MIN,
			msMax: SEARCH_MS_MAX
		});
		while (!this.#closed) {
			const answers = this.#addresses.map((address) => this.#ask(address));
			const found = await Promise.race([firstOf(answers), pause(this.#ports.timers, ASK_AGAIN_MS)]);
			if (found !== void 0) {
				this.#active = found;
				return found;
			}
			await pause(this.#ports.timers, backoff.next());
		}
		throw new RpcError({
			code: "cancelled",
			message: "the broker is closing"
		});
	}
	async #ask(address) {
		let quorum;
		try {
			quorum = await this.channel(address, "control").call(ControllerService.describeQuorum, {}, { timeoutMs: DESCRIBE_TIMEOUT_MS });
		} catch (error) {
			if (!(error instanceof RpcError || error instanceof RequestError)) throw error;
			this.#logger.debug("quorum node does not answer", {
				address,
				err: error
			});
			return;
		}
		for (const voter of quorum.voters) this.#remember(voter.address);
		const { nodeId, leaderId, clusterId, voters } = quorum;
		if (voters.some((voter) => voter.address === address && voter.nodeId !== nodeId)) this.drop(address, "control");
		return leaderId === nodeId && leaderId >= 0 ? {
			nodeId,
			address,
			clusterId
		} : void 0;
	}
	#remember(address) {
		if (address === "" || this.#addresses.includes(address) || this.#addresses.length >= ADDRESSES_MAX) return;
		this.#addresses = [...this.#addresses, address];
	}
	#within(timeoutMs, work) {
		return new Promise((resolve, reject) => {
			const timer = this.#ports.timers.after(timeoutMs, () => {
				reject(new RpcError({
					code: "refused",
					message: `no active controller found within ${timeoutMs} ms`
				}));
			});
			work.then(resolve, reject).finally(() => timer.cancel());
		});
	}
};
function isElsewhere(error) {
	return error instanceof RequestError && error.code === "NOT_CONTROLLER";
}
function firstOf(answers) {
	return new Promise((resolve, reject) => {
		let left = answers.length;
		if (left === 0) resolve(void 0);
		for (const answer of answers) answer.then((value) => {
			left--;
			if (value !== void 0 || left === 0) resolve(value);
		}, reject);
	});
}
// packages/cluster/broker/src/start.ts
async function start(ports, config) {
	assert(config.logDirectories.length > 0 && config.controllers.length > 0, "a broker has a data directory and a controller");
	const logger = ports.logger.child({
		comp: "broker",
		brokerId: config.nodeId
	});
	const link = new ControllerLink(ports, logger, {
		bootstrap: config.controllers,
		clientId: `broker-${config.nodeId}`
	});
	let directories;
	await ports.disk.makeDirectory(config.metadataDirectory);
	const keyValues = await withAdvice(ports.openStore(config.metadataDirectory));
	try {
		const store = new MetadataStore(keyValues);
		const image = await withAdvice(store.load());
		const clusterId = config.clusterId ?? (image.clusterId || (await link.find()).clusterId);
		if (image.clusterId !== "" && image.clusterId !== clusterId) {
			const found = `${config.metadataDirectory} holds metadata of cluster ${image.clusterId}`;
			throw new RequestError("INCONSISTENT_CLUSTER_ID", `${found}, but this broker belongs to cluster ${clusterId}: use another directory`);
		}
		let broker;
		const roster = await withAdvice(DirectoryRoster.open(keyValues));
		const open = (path, mustExist) => openDirectory(ports, config, {
			path,
			clusterId,
			mustExist
		}, () => broker);
		directories = await DataDirectories.open(logger, roster, config, open);
		broker = new Broker(ports, logger, config, {
			clusterId,
			image,
			store,
			keyValues,
			directories,
			link
		});
		await broker.open();
		return broker;
	} catch (error) {
		link.close();
		await directories?.close({ clean: true });
		await keyValues.close();
		throw error;
	}
}
async function withAdvice(reading) {
	try {
		return await reading;
	} catch (cause) {
		if (!(cause instanceof DiskError) || cause.code !== "EIO") throw cause;
		const advice = `If this persists, check that all of log.dirs are mounted, move ${cause.path} away, and start the broker`;
		const message = `the broker cannot read its copy of the metadata: ${cause.message}. ${advice}`;
		throw new DiskError("EIO", cause.path, message, { cause });
	}
}
async function openDirectory(ports, config, of, broker) {
	const { nodeId, plantedBugs, logObserver } = config;
	const directory = await LogDirectory.open(ports, {
		...of,
		nodeId,
		config: {
			...LOG_DIRECTORY_CONFIG_DEFAULT,
			...config.log
		},
		...plantedBugs && { plantedBugs },
		...logObserver && { observer: logObserver }
	}, {
		onFlushed: (logs) => broker()?.flushed(logs),
		onOffline: (reason, noted) => broker()?.directoryFailed(directory, reason, noted),
		onDamaged: (log) => broker()?.logDamaged(log)
	});
	return directory;
}
export { Broker, SHARE_SETTINGS_DEFAULT, ShareState, decodeGroupRecord, decodeShareRecord, decodeTransactionRecord, encodeGroupRecord, encodeTransactionRecord, partitionForKey, replaceWhileStopped, start };
