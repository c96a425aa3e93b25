import { AUTO_REPLICA_REBALANCE, AffectedTopics, BALANCE_CONFIGS_OF_LEVEL_8, CORDONED_LOG_DIRS, EMPTY_IMAGE, FrameLog, HARD_STATE_INITIAL, METADATA_VERSION, RAFT_LIMITS, REASSIGNMENT_RATE, Raft, SUPPORTED_FEATURES, Timeline, aclKey, aclProblem, advanceImage, allPartitions, allowsDeploymentFeatures, allowsSecurityRecords, allowsShareGroups, allowsTransactions, applyBatch, assignmentProblem, balanceConfig, balanceReplicas, brokersText, cancelReassignment, changePartition, clusterConfig, configDefinition, configProblem, configResourceKey, confirmsLeadership, decodeBatch, decodeSnapshot as decodeSnapshot$1, decodeVoters, describeConfigs, directoryForReplica, effectiveMinIsr, encodeBatch, encodeSnapshot as encodeSnapshot$1, encodeVoters, foundingEntry, groupConfigProblem, hasReplica, imageToBatches, inSyncMinimum, integerValue, isActive, isCordoned, isEligibleMember, isInternalTopic, isReassigning, judgeAlterPartition, keptValue, listValue, mayRenewToken, meetsMinimum, mirrorConfigProblem, namesListeners, originReplicas, partitionContext, partitionProblems, partitionsAfterMinIsrChange, partitionsAfterRemoval, partitionsAtRegistration, partitionsToPreferredLeaders, partitionsWithBroker, partitionsWithoutBroker, partitionsWithoutReplicas, placeReplicas, quotaEntityKey, quotaEntityOf, reassign, replicaName, replicationFactor, sameSnapshot, scramKey, secondsText, selectAcls, skippedRecordsProblem, supportsFeature, targetReplicas, tokenRecord, topicById, topicByName, topicCollisionKey, topicDurability, topicMinInsyncZones, topicMirrorState, topicNameProblem, validationConfigProblem, zoneShortage, zonesIn } from "./replicas.js";
import { ByteReader, ByteWriter, MalformedBytesError, NO_BUGS, RequestError, RpcError, SCRAM_ITERATIONS_MAX, SCRAM_ITERATIONS_MIN, assert, counter, crc32c, errorNumber, gauge, getOrCreate, isDialable, isIpAddress, isMissing, isUuid, present, randomInteger, randomUuid, scramKeys, streamHandler, topicPartitionKey, unaryHandler, utf8Decode, utf8Encode } from "./base.js";
import { ConfigChange, ControllerService, ProblemStart, QuorumService, TimelineService } from "./core.js";
// packages/cluster/controller/src/config.ts
const CONTROLLER_TIMES = {
	sessionTimeoutMs: 4e3,
	connectGraceMs: 300,
	probeTimeoutMs: 500,
	stopReservationMs: 12e4
};
function controllerTimes(config) {
	const times = {
		...CONTROLLER_TIMES,
		...config.times
	};
	for (const [name, value] of Object.entries(times)) assert(Number.isFinite(value) && value >= 0, `${name} is in range`, { value });
	assert(times.sessionTimeoutMs > 0 && times.probeTimeoutMs > 0, "timeouts are positive");
	assert(times.leaderBalanceIntervalMs !== 0, "leaders are checked at intervals");
	return times;
}
// packages/cluster/controller/src/managers/features.ts
function foundCluster(clusterId, initialConfigs) {
	const configs = [...initialConfigs].map(([name, value]) => ({ record: {
		kind: "config",
		value: {
			resourceType: "founding",
			resourceName: "",
			name,
			value
		}
	} }));
	return [
		{ record: {
			kind: "cluster",
			value: { clusterId }
		} },
		{ record: {
			kind: "featureLevel",
			value: {
				name: METADATA_VERSION,
				level: 10
			}
		} },
		...configs
	];
}
function checkInitialConfigs(configs) {
	for (const [name, value] of configs) {
		const problem = configProblem("cluster", name, value);
		if (problem !== void 0) throw new RequestError("INVALID_CONFIG", problem);
	}
}
function updateFeatures(image, { name, level, validateOnly }, voters) {
	const current = image.features.get(name) ?? 0;
	const respond = (metadataOffset) => ({ metadataOffset });
	if (level === current) return {
		records: [],
		respond
	};
	if (level < current) throw new RequestError("INVALID_UPDATE_VERSION", `${name} is at level ${current}; it cannot go back to ${level}. Records of level ${current} may be in the log.`);
	for (const { nodeId, features } of voters) {
		if (features === void 0) throw new RequestError("FEATURE_UPDATE_FAILED", `Controller ${nodeId} does not answer, so it is unknown whether it supports ${name} at level ${level}. Start it, or remove its voter.`);
		if (!supportsFeature(features, name, level)) throw new RequestError("FEATURE_UPDATE_FAILED", `Controller ${nodeId} does not support ${name} at level ${level}. Upgrade it first.`);
	}
	const behind = [...image.brokers.values()].find(({ features }) => !supportsFeature(features, name, level));
	if (behind !== void 0) throw new RequestError("FEATURE_UPDATE_FAILED", `Broker ${behind.brokerId} does not support ${name} at level ${level}. Upgrade it first, or unregister it.`);
	const records = [{ record: {
		kind: "featureLevel",
		value: {
			name,
			level
		}
	} }];
	if (!allowsTransactions(image.features) && allowsTransactions(/* @__PURE__ */ new Map([[name, level]]))) records.push(...compactedInternalTopics(image));
	return {
		records: validateOnly ? [] : records,
		respond
	};
}
function compactedInternalTopics(image) {
	return [...image.topics.values()].filter(({ name }) => isInternalTopic(name)).map(({ name: resourceName }) => {
		return { record: {
			kind: "config",
			value: {
				resourceType: "topic",
				resourceName,
				name: "cleanup.policy",
				value: "compact"
			}
		} };
	});
}
// packages/cluster/controller/src/managers/decision.ts
const OK = {
	errorCode: 0,
	message: ""
};
function refusal$1(code, message) {
	return {
		errorCode: errorNumber(code),
		message
	};
}
function attempt(plan) {
	try {
		return plan();
	} catch (error) {
		if (error instanceof RequestError) return error;
		throw error;
	}
}
function partitionChanges(changes) {
	return changes.map((value) => ({ record: {
		kind: "partitionChange",
		value
	} }));
}
function electable(image, { plantedBugs }) {
	if (plantedBugs.has("fenced-broker-elected")) return (brokerId) => image.brokers.has(brokerId);
	return (brokerId) => isActive(image.brokers.get(brokerId));
}
// packages/cluster/controller/src/managers/brokers.ts
const DIRECTORIES_MAX = 64;
const KAFKA_LISTENERS_MAX = 64;
const LABEL_LENGTH_MAX = 255;
const BROKERS_MAX = 1e3;
function registerBroker(image, request, context) {
	const registration = validRegistration(image, request);
	const { brokerId, incarnationId } = registration;
	const existing = image.brokers.get(brokerId);
	if (existing?.incarnationId === incarnationId) return {
		records: [],
		respond: () => ({
			brokerEpoch: existing.brokerEpoch,
			clusterId: image.clusterId
		})
	};
	if (existing !== void 0) refuseWhileAlive(existing, registration);
	else if (image.brokers.size >= BROKERS_MAX) throw new RequestError("POLICY_VIOLATION", `The cluster has ${BROKERS_MAX} brokers, the maximum. Unregister brokers that no longer exist.`);
	const damaged = new Set(request.damaged.map(({ topicId, partition }) => topicPartitionKey(topicId, partition)));
	const judged = context.plantedBugs.has("unclean-broker-kept-in-elr") ? withCleanDirectories(registration) : registration;
	const changes = partitionsAtRegistration(image, judged, damaged, electable(image, context));
	const kafkaListeners = namesListeners(image.features) ? registration.kafkaListeners : [];
	return {
		records: [{ record: {
			kind: "registerBroker",
			value: {
				...registration,
				kafkaListeners,
				brokerEpoch: 0
			}
		} }, ...partitionChanges(changes)],
		respond: (offset) => ({
			brokerEpoch: offset,
			clusterId: image.clusterId
		})
	};
}
function validRegistration(image, { clusterId, registration }) {
	if (clusterId !== "" && clusterId !== image.clusterId) throw new RequestError("INCONSISTENT_CLUSTER_ID", `The broker belongs to cluster ${clusterId}; these controllers serve ${image.clusterId}. Point it at its own controllers, or give it empty data directories.`);
	if (registration === void 0) throw new RequestError("INVALID_REQUEST", "The registration is missing.");
	const { brokerId, directories, features, grpcAddress, incarnationId, rack, host } = registration;
	const invalid = (message) => new RequestError("INVALID_REQUEST", message);
	if (brokerId < 0) throw invalid(`The broker id ${brokerId} is negative. Give node.id a number from 0.`);
	if (incarnationId === "" || grpcAddress === "") throw invalid("The registration lacks an incarnation id or a gRPC address.");
	const { kafkaAddress, kafkaListeners } = registration;
	if (![
		grpcAddress,
		kafkaAddress || grpcAddress,
		...kafkaListeners.map(({ address }) => address)
	].every(isDialable)) throw invalid("An address of the registration is not host:port.");
	if (rack.length > LABEL_LENGTH_MAX || host.length > LABEL_LENGTH_MAX) throw invalid(`A rack or host label is longer than ${LABEL_LENGTH_MAX} characters. Shorten it.`);
	if (registration.kafkaListeners.length > KAFKA_LISTENERS_MAX) throw invalid(`A broker has at most ${KAFKA_LISTENERS_MAX} listeners for Kafka clients.`);
	const ids = new Set(directories.map(({ directoryId }) => directoryId));
	if (directories.length === 0 || directories.length > DIRECTORIES_MAX || ids.size !== directories.length || ids.has("")) throw invalid(`A broker has 1 to ${DIRECTORIES_MAX} data directories with different ids; this one has ${directories.length}.`);
	for (const [name, level] of image.features) if (!supportsFeature(features, name, level)) throw new RequestError("UNSUPPORTED_VERSION", `The cluster runs with ${name} at level ${level}, which this broker does not support. Run a version that does.`);
	return registration;
}
function refuseWhileAlive(existing, registration) {
	const known = new Set(existing.directories.map(({ directoryId }) => directoryId));
	if (registration.directories.some(({ directoryId }) => known.has(directoryId)) || existing.fenced) return;
	throw new RequestError("DUPLICATE_BROKER_REGISTRATION", `Broker ${existing.brokerId} is already running at ${existing.grpcAddress} with other data directories. Give this one another node.id. If the old process has ended, try again when its session has expired.`);
}
function withCleanDirectories(registration) {
	return {
		...registration,
		directories: registration.directories.map((each) => ({
			...each,
			verdict: "clean"
		}))
	};
}
function fenceBroker(image, brokerId, context) {
	const broker = present(image.brokers.get(brokerId), "a broker to fence");
	assert(!broker.fenced, "only an unfenced broker is fenced", { brokerId });
	return [stateRecord(broker, {
		fenced: true,
		shuttingDown: broker.shuttingDown
	}), ...partitionChanges(partitionsWithoutBroker(image, brokerId, electable(image, context)))];
}
function unfenceBroker(image, brokerId, context) {
	const broker = present(image.brokers.get(brokerId), "a broker to unfence");
	assert(broker.fenced && !broker.shuttingDown, "only a fenced broker that is not shutting down is unfenced", { brokerId });
	return [stateRecord(broker, {
		fenced: false,
		shuttingDown: false
	}), ...partitionChanges(partitionsWithBroker(image, brokerId, electable(image, context)))];
}
function beginShutdown(image, brokerId, context) {
	const broker = present(image.brokers.get(brokerId), "a broker that shuts down");
	return [stateRecord(broker, {
		fenced: broker.fenced,
		shuttingDown: true
	}), ...partitionChanges(partitionsWithoutBroker(image, brokerId, electable(image, context)))];
}
function unregisterBroker(image, { brokerId, onlyIfEmpty }, context) {
	const broker = image.brokers.get(brokerId);
	if (broker === void 0) throw new RequestError("BROKER_ID_NOT_REGISTERED", `Broker ${brokerId} is not registered. There is nothing to do.`);
	if (!broker.fenced) throw new RequestError("INVALID_REQUEST", `Broker ${brokerId} is still running. Stop it first, and try again when its session has expired.`);
	if (onlyIfEmpty && [...allPartitions(image)].some((partition) => hasReplica(partition, brokerId))) throw new RequestError("INVALID_REQUEST", `Broker ${brokerId} still has replicas. Move them to other brokers first.`);
	const changes = partitionsAfterRemoval(image, brokerId, electable(image, context));
	return {
		records: [
			{ record: {
				kind: "unregisterBroker",
				value: {
					brokerId,
					brokerEpoch: broker.brokerEpoch
				}
			} },
			...isCordoned(image, brokerId) ? [uncordonRecord(brokerId)] : [],
			...partitionChanges(changes)
		],
		respond: (metadataOffset) => ({ metadataOffset })
	};
}
function uncordonRecord(brokerId) {
	return { record: {
		kind: "config",
		value: {
			resourceType: "broker",
			resourceName: String(brokerId),
			name: CORDONED_LOG_DIRS,
			value: void 0
		}
	} };
}
function brokerInEpoch(image, brokerId, brokerEpoch) {
	const broker = image.brokers.get(brokerId);
	if (broker === void 0) throw new RequestError("BROKER_ID_NOT_REGISTERED", `Broker ${brokerId} is not registered. Register it first.`);
	if (broker.brokerEpoch !== brokerEpoch) throw new RequestError("STALE_BROKER_EPOCH", `Broker ${brokerId} is registered with epoch ${broker.brokerEpoch}, not ${brokerEpoch}. A newer run of the broker has replaced this one. Register again.`);
	return broker;
}
function stateRecord({ brokerId, brokerEpoch }, state) {
	return { record: {
		kind: "brokerState",
		value: {
			brokerId,
			brokerEpoch,
			...state
		}
	} };
}
// packages/cluster/controller/src/managers/replication.ts
const BALANCED_PER_BATCH_MAX = 1e3;
function alterPartition(image, request, context) {
	brokerInEpoch(image, request.brokerId, request.brokerEpoch);
	const memberCheck = context.plantedBugs.has("no-broker-epoch-check") ? (of, brokerId) => isActive(of.brokers.get(brokerId)) : isEligibleMember;
	const changes = [];
	const seen = /* @__PURE__ */ new Set();
	const partitions = request.partitions.map((item) => {
		const key = topicPartitionKey(item.topicId, item.partition);
		if (seen.has(key)) return refusedItem("INVALID_REQUEST");
		seen.add(key);
		const verdict = judgeAlterPartition(image, request.brokerId, item, memberCheck);
		if (!verdict.ok) return refusedItem(verdict.error);
		const { partition, isr } = verdict;
		const topic = topicById(image, item.topicId)?.name ?? "";
		const change = changePartition(partition, {
			election: "when-needed",
			isr
		}, partitionContext(image, topic, electable(image, context)));
		if (change === void 0) return {
			errorCode: 0,
			partitionEpoch: partition.partitionEpoch,
			isr: partition.isr
		};
		changes.push(change);
		if (change.replicas !== void 0) return refusedItem("NEW_LEADER_ELECTED");
		return {
			errorCode: 0,
			partitionEpoch: partition.partitionEpoch + 1,
			isr: change.isr?.brokerIds ?? partition.isr
		};
	});
	return {
		records: partitionChanges(changes),
		respond: (metadataOffset) => ({
			metadataOffset,
			partitions
		})
	};
}
function refusedItem(code) {
	return {
		errorCode: errorNumber(code),
		partitionEpoch: -1,
		isr: []
	};
}
function reportReplicas(image, request, context) {
	brokerInEpoch(image, request.brokerId, request.brokerEpoch);
	const reported = new Map(request.replicas.map(({ topicId, partition, fault }) => [topicPartitionKey(topicId, partition), fault]));
	return {
		records: partitionChanges(partitionsWithoutReplicas(image, request.brokerId, reported, electable(image, context))),
		respond: (metadataOffset) => ({ metadataOffset })
	};
}
function electLeaders(image, request, context) {
	const respond = (outcomes) => (metadataOffset) => ({
		metadataOffset,
		outcomes
	});
	if (request.partitions.length === 0) {
		if (request.unclean) return {
			records: [],
			respond: respond([refusal$1("INVALID_REQUEST", "An unclean election can lose records, so it is made for named partitions only. Name them.")])
		};
		return {
			records: partitionChanges(partitionsToPreferredLeaders(image, electable(image, context))),
			respond: respond([])
		};
	}
	const changes = /* @__PURE__ */ new Map();
	const outcomes = request.partitions.map((name) => {
		const elected = request.unclean ? electUnclean(image, name, context) : electPreferred(image, name, context);
		if ("errorCode" in elected) return elected;
		changes.set(topicPartitionKey(elected.topicId, elected.partition), elected);
		return OK;
	});
	return {
		records: partitionChanges([...changes.values()]),
		respond: respond(outcomes)
	};
}
function electPreferred(image, name, context) {
	const partition = namedPartition(image, name);
	if (partition === void 0) return unknownPartition(name);
	const preferred = partition.replicas[0]?.brokerId;
	if (partition.leader === preferred) return refusal$1("ELECTION_NOT_NEEDED", `Broker ${preferred} is already the leader.`);
	const change = changePartition(partition, { election: "preferred" }, partitionContext(image, name.topic, electable(image, context)));
	if (change?.leader === preferred && change !== void 0) return change;
	return refusal$1("PREFERRED_LEADER_NOT_AVAILABLE", `Broker ${preferred} is not in the ISR (${partition.isr.join(", ")}). Wait until it has caught up.`);
}
function electUnclean(image, name, context) {
	const partition = namedPartition(image, name);
	if (partition === void 0) return unknownPartition(name);
	if (partition.leader !== -1) return refusal$1("ELECTION_NOT_NEEDED", `Broker ${partition.leader} is already the leader.`);
	const change = changePartition(partition, { election: "unclean" }, partitionContext(image, name.topic, electable(image, context)));
	const staying = context.plantedBugs.has("unclean-election-keeps-members") ? partition.elr : [];
	if (change !== void 0) return {
		...change,
		isr: change.isr && { brokerIds: [...change.isr.brokerIds, ...staying] }
	};
	return refusal$1("ELIGIBLE_LEADERS_NOT_AVAILABLE", `None of its brokers (${partition.replicas.map(({ brokerId }) => brokerId).join(", ")}) is alive. Start one.`);
}
function namedPartition(image, { topic, partition }) {
	return topicByName(image, topic)?.partitions[partition];
}
function unknownPartition({ topic, partition }) {
	return refusal$1("UNKNOWN_TOPIC_OR_PARTITION", `There is no partition ${partition} of a topic "${topic}". Check the name.`);
}
function balanceLeaders(image, context) {
	return partitionsToPreferredLeaders(image, electable(image, context)).slice(0, BALANCED_PER_BATCH_MAX);
}
function countPartitions(image) {
	let partitions = 0;
	let offline = 0;
	let underReplicated = 0;
	let notPreferred = 0;
	let reassigning = 0;
	for (const partition of allPartitions(image)) {
		partitions++;
		if (partition.leader === -1) offline++;
		if (partition.isr.length < replicationFactor(partition)) underReplicated++;
		if (isReassigning(partition)) reassigning++;
		if (partition.leader !== partition.replicas[0]?.brokerId) notPreferred++;
	}
	return {
		partitions,
		offline,
		underReplicated,
		notPreferred,
		reassigning
	};
}
// packages/cluster/controller/src/metrics.ts
function* controllerMetrics(controller, quorum) {
	const { committed, writer, counts } = controller;
	const brokers = [...committed.brokers.values()];
	const partitions = countPartitions(committed);
	const prefix = "kafka_controller_kafkacontroller";
	yield gauge(`${prefix}_activecontrollercount`, "Whether this node is the active controller.", writer.leading ? 1 : 0);
	yield gauge(`${prefix}_activebrokercount`, "Brokers that are unfenced and not shutting down.", brokers.filter(isActive).length);
	yield gauge(`${prefix}_fencedbrokercount`, "Registered brokers that are fenced.", brokers.filter(({ fenced }) => fenced).length);
	yield gauge(`${prefix}_globaltopiccount`, "Topics of the cluster.", committed.topics.size);
	yield gauge(`${prefix}_globalpartitioncount`, "Partitions of the cluster.", partitions.partitions);
	yield gauge(`${prefix}_offlinepartitionscount`, "Partitions without a leader.", partitions.offline);
	yield gauge(`${prefix}_preferredreplicaimbalancecount`, "Partitions not led by their first replica.", partitions.notPreferred);
	yield gauge("moldau_controller_underreplicatedpartitions", "Partitions whose ISR lacks a replica.", partitions.underReplicated);
	yield gauge("moldau_controller_reassigningpartitions", "Partitions with a reassignment in progress.", partitions.reassigning);
	yield gauge("moldau_controller_rebalance_paused", "Whether the automatic balancing of replicas waits for a broker or for replicas to be in sync.", controller.balancing === "paused" ? 1 : 0);
	yield gauge(`${prefix}_lastappliedrecordoffset`, "Offset of the newest metadata applied here.", committed.offset);
	yield gauge("moldau_controller_inflight_batches", "Batches proposed and not committed.", writer.inFlightCount);
	yield gauge("moldau_controller_followers", "Open streams of committed metadata.", counts.feeds);
	yield counter("moldau_controller_batches_written_total", "Metadata batches proposed by this node.", writer.written.batches);
	yield counter("moldau_controller_records_written_total", "Metadata records proposed by this node.", writer.written.records);
	yield counter("moldau_controller_leader_changes_total", "Changes of partition leaders seen in the metadata.", counts.elections);
	yield counter("kafka_controller_controllerstats_uncleanleaderelections_total", "Elections by this controller of a leader that may lack acknowledged records.", counts.uncleanElections);
	yield counter("moldau_controller_brokers_fenced_total", "Fencings of brokers seen in the metadata.", counts.fencings);
	yield counter("moldau_controller_batches_applied_total", "Metadata batches applied.", counts.batchesApplied);
	yield counter("moldau_controller_image_copies_total", "Copies of the metadata image made while applying batches.", counts.imageCopies);
	yield* quorum.metrics.samples();
}
// packages/cluster/controller/src/quorum/introduce.ts
const ASK_TIMEOUT_MS = 1e3;
async function askWhoItIs(ports, self, { nodeId, address }) {
	const channel = ports.rpc.connect(address, {
		purpose: "formation",
		clientId: `controller-${self.nodeId}`
	});
	try {
		const request = { nodeId: self.nodeId };
		const answer = await channel.call(QuorumService.introduce, request, { timeoutMs: ASK_TIMEOUT_MS });
		if (answer.nodeId !== nodeId) return void 0;
		return {
			...answer,
			clusterId: answer.clusterId === "" ? void 0 : answer.clusterId
		};
	} catch (error) {
		if (error instanceof RpcError || error instanceof RequestError) return void 0;
		throw error;
	} finally {
		channel.close();
	}
}
// packages/cluster/controller/src/quorum/cluster-check.ts
function judgeCluster(ownClusterId, voters, answers) {
	const strangers = answers.filter(({ clusterId }) => clusterId !== void 0 && clusterId !== ownClusterId);
	if (strangers.length === 0) return { kind: "same" };
	for (const { clusterId } of strangers) {
		const count = strangers.filter((each) => each.clusterId === clusterId).length;
		if (clusterId !== void 0 && count * 2 > voters.length) return {
			kind: "foreign",
			clusterId
		};
	}
	return {
		kind: "strangers",
		strangers
	};
}
const ASK_EVERY_MS$1 = 2e3;
const WARN_EVERY_MS = 1e4;
const REJECTED = {
	"wrong-cluster": "belongs to another cluster",
	"wrong-version": "uses another version of the quorum protocol",
	impossible: "sends invalid messages"
};
var ClusterCheck = class {
	#ports;
	#self;
	#hasLeader;
	#warnedMs = /* @__PURE__ */ new Map();
	#complaint;
	#rejections = 0;
	#timer;
	#closed = false;
	constructor(ports, of) {
		this.#ports = ports;
		this.#self = of;
		this.#hasLeader = of.hasLeader;
	}
	get complaint() {
		const complaint = this.#complaint;
		return complaint !== void 0 && this.#ports.clock.nowMs() - complaint.atMs < WARN_EVERY_MS ? complaint.text : void 0;
	}
	get rejections() {
		return this.#rejections;
	}
	start(clusterId, voters) {
		const others = voters.filter(({ nodeId }) => nodeId !== this.#self.nodeId);
		if (others.length === 0 || this.#closed) return;
		this.#ask(clusterId, voters, others).catch((error) => this.#ports.stopProcess(error));
	}
	rejected(reason, fromNodeId) {
		if (reason === "wrong-directory") {
			this.#ports.logger.debug("quorum message rejected", {
				reason,
				fromNodeId
			});
			return;
		}
		this.#rejections++;
		const text = `node ${fromNodeId} ${REJECTED[reason]}`;
		this.#complain(reason, text, {
			fromNodeId,
			reason,
			rejections: this.#rejections
		});
	}
	close() {
		this.#closed = true;
		this.#timer?.cancel();
	}
	async #ask(clusterId, voters, others) {
		if (!this.#hasLeader()) {
			const answers = await Promise.all(others.map((voter) => askWhoItIs(this.#ports, this.#self, voter)));
			if (this.#closed) return;
			this.#judge(clusterId, voters, answers.filter((answer) => answer !== void 0));
		}
		this.#timer = this.#ports.timers.after(ASK_EVERY_MS$1, () => this.start(clusterId, voters));
	}
	#judge(clusterId, voters, answers) {
		const verdict = judgeCluster(clusterId, voters, answers);
		if (verdict.kind === "same") return;
		if (verdict.kind === "foreign") {
			const { directory } = this.#self;
			const message = `${directory} belongs to cluster ${clusterId}, the configured voters form cluster ${verdict.clusterId}: correct controller.quorum.voters or the directory`;
			this.#ports.stopProcess(new RequestError("INCONSISTENT_CLUSTER_ID", message));
			return;
		}
		const names = verdict.strangers.map((each) => `node ${each.nodeId} belongs to cluster ${each.clusterId ?? ""}`);
		this.#complain("voters", `this node belongs to cluster ${clusterId}, but ${names.join(", ")}`, { clusterId });
	}
	#complain(kind, text, fields) {
		const atMs = this.#ports.clock.nowMs();
		this.#complaint = {
			text,
			atMs
		};
		if (atMs - (this.#warnedMs.get(kind) ?? Number.NEGATIVE_INFINITY) < WARN_EVERY_MS) return;
		this.#warnedMs.set(kind, atMs);
		this.#ports.logger.warn("quorum nodes are incompatible", {
			...fields,
			complaint: text
		});
	}
};
// packages/cluster/controller/src/quorum/confirmations.ts
const WAITING_MAX = 1e3;
var Confirmations = class {
	#waiting = [];
	#asked;
	get isDue() {
		return this.#asked === void 0 && this.#waiting.length > 0;
	}
	add() {
		if (this.#waiting.length >= WAITING_MAX) return Promise.reject(new RequestError("REQUEST_TIMED_OUT", "The controller is overloaded. Nothing was changed; try again."));
		return new Promise((resolve, reject) => {
			this.#waiting.push({
				resolve,
				reject
			});
		});
	}
	asked(round) {
		this.#asked = {
			round,
			waiters: this.#waiting.splice(0)
		};
	}
	confirmed(round) {
		if (this.#asked === void 0 || this.#asked.round > round) return;
		const { waiters } = this.#asked;
		this.#asked = void 0;
		for (const { resolve } of waiters) resolve();
	}
	abandon() {
		const waiters = [...this.#asked?.waiters ?? [], ...this.#waiting.splice(0)];
		this.#asked = void 0;
		for (const { reject } of waiters) reject(new RequestError("NOT_CONTROLLER", "This node is no longer the active controller. Ask the new one."));
	}
};
// packages/cluster/controller/src/quorum/election-timer.ts
const LAG_MS_TOLERATED = 50;
var ElectionTimer = class {
	#clock;
	#timers;
	#onDue;
	#timer;
	#firesAtMs = Number.POSITIVE_INFINITY;
	#closed = false;
	constructor(clock, timers, onDue) {
		this.#clock = clock;
		this.#timers = timers;
		this.#onDue = onDue;
	}
	arm(deadlineMs) {
		if (this.#closed || deadlineMs >= this.#firesAtMs) return;
		this.#timer?.cancel();
		this.#firesAtMs = deadlineMs;
		this.#timer = this.#timers.after(Math.max(0, deadlineMs - this.#clock.nowMs()), () => this.#fire());
	}
	close() {
		this.#closed = true;
		this.#timer?.cancel();
	}
	#fire() {
		const lagMs = this.#clock.nowMs() - this.#firesAtMs;
		this.#firesAtMs = Number.POSITIVE_INFINITY;
		this.#timers.afterPoll(() => {
			if (!this.#closed) this.#onDue(lagMs > LAG_MS_TOLERATED ? lagMs : 0);
		});
	}
};
// packages/cluster/controller/src/quorum/formation.ts
function describeVoters(voters) {
	return [...voters].sort((left, right) => left.nodeId - right.nodeId).map(({ nodeId, address }) => `${nodeId}@${address}`).join(",");
}
function nextFormationStep(self, voters, answers) {
	const members = answers.filter(({ clusterId }) => clusterId !== void 0);
	const clusterId = members[0]?.clusterId;
	if (members.some((member) => member.clusterId !== clusterId)) {
		const names = members.map((member) => `node ${member.nodeId} to ${member.clusterId ?? ""}`).join(", ");
		throw new RequestError("INCONSISTENT_CLUSTER_ID", `the configured voters belong to different clusters: ${names}. Correct controller.quorum.voters or their directories`);
	}
	if (clusterId !== void 0) return {
		kind: "join",
		clusterId
	};
	const others = voters.filter(({ nodeId }) => nodeId !== self.nodeId);
	if (others.length === voters.length) return {
		kind: "wait",
		reason: "no configured voter belongs to a cluster yet"
	};
	if (others.some(({ nodeId }) => nodeId < self.nodeId)) return {
		kind: "wait",
		reason: "the voter with the lowest id founds the quorum"
	};
	const replicas = [];
	for (const { nodeId, address } of voters) {
		const found = nodeId === self.nodeId ? self : answers.find((answer) => answer.nodeId === nodeId);
		if (found === void 0) return {
			kind: "wait",
			reason: `voter ${nodeId} at ${address} does not answer yet`
		};
		if (found.configuredVoters !== self.configuredVoters) return {
			kind: "wait",
			reason: `voter ${nodeId} is configured with other voters: ${found.configuredVoters}`
		};
		replicas.push({
			nodeId,
			directoryId: found.directoryId,
			address
		});
	}
	return {
		kind: "found",
		voters: replicas
	};
}
// packages/cluster/controller/src/quorum/formation-runner.ts
const ASK_EVERY_MS = 100;
const ROUNDS_PER_WARNING = 100;
var FormationRunner = class {
	#ports;
	#meta;
	#features;
	startedMs;
	#configuredVoters;
	#pause;
	#closed = false;
	constructor(ports, meta, features) {
		this.#ports = ports;
		this.#meta = meta;
		this.#features = features;
		this.startedMs = Math.floor(ports.clock.wallMs());
	}
	configure(configuredVoters) {
		this.#configuredVoters = configuredVoters;
	}
	introduce(clusterId) {
		const { nodeId, directoryId } = this.#meta;
		const configuredVoters = this.#configuredVoters;
		if (configuredVoters === void 0) return void 0;
		return {
			nodeId,
			directoryId,
			clusterId,
			configuredVoters,
			features: this.#features,
			startedMs: this.startedMs
		};
	}
	async run(voters) {
		const others = voters.filter(({ nodeId }) => nodeId !== this.#meta.nodeId);
		for (let round = 1; !this.#closed; round++) {
			const self = this.introduce(void 0);
			if (self === void 0) return void 0;
			const step = nextFormationStep(self, voters, (await Promise.all(others.map((voter) => askWhoItIs(this.#ports, this.#meta, voter)))).filter((answer) => answer !== void 0));
			if (step.kind !== "wait") return this.#closed ? void 0 : step;
			if (round % ROUNDS_PER_WARNING === 0) this.#ports.logger.warn("quorum is not formed yet", { reason: step.reason });
			await this.#sleep();
		}
	}
	close() {
		this.#closed = true;
		this.#pause?.timer.cancel();
		this.#pause?.end();
	}
	#sleep() {
		return new Promise((resolve) => {
			this.#pause = {
				timer: this.#ports.timers.after(ASK_EVERY_MS, resolve),
				end: resolve
			};
		});
	}
};
// packages/cluster/controller/src/quorum/message-codec.ts
const COUNT_MAX = Number.MAX_SAFE_INTEGER - 2 ** 32;
function toWire({ protocolVersion, clusterId, from, to, term, body }) {
	return {
		protocolVersion,
		clusterId,
		from,
		toNodeId: to.nodeId,
		toDirectoryId: to.directoryId,
		term,
		body: bodyToWire(body)
	};
}
function bodyToWire(body) {
	switch (body.kind) {
		case "append": return {
			kind: "append",
			value: {
				...body,
				entries: body.entries.map(({ term, kind, payload }) => ({
					term,
					kind,
					payload
				}))
			}
		};
		case "snapshotChunk": return {
			kind: "snapshotChunk",
			value: {
				...body,
				snapshot: snapshotToWire(body.snapshot)
			}
		};
		case "snapshotProgress": return {
			kind: "snapshotProgress",
			value: {
				...body,
				snapshot: snapshotToWire(body.snapshot)
			}
		};
		case "voteRequest": return {
			kind: "voteRequest",
			value: body
		};
		case "voteResponse": return {
			kind: "voteResponse",
			value: body
		};
		case "appendAccepted": return {
			kind: "appendAccepted",
			value: body
		};
		case "appendRejected": return {
			kind: "appendRejected",
			value: body
		};
		case "leaderHint": return {
			kind: "leaderHint",
			value: body
		};
		case "timeoutNow": return {
			kind: "timeoutNow",
			value: {}
		};
		case "observe": return {
			kind: "observe",
			value: {}
		};
		default: return body;
	}
}
function fromWire(message) {
	const { protocolVersion, clusterId, from, toNodeId, toDirectoryId, term, body } = message;
	return {
		protocolVersion,
		clusterId,
		from: replica(from),
		to: {
			nodeId: toNodeId,
			directoryId: toDirectoryId
		},
		term: count(term),
		body: bodyFromWire(needed(body))
	};
}
function bodyFromWire(body) {
	switch (body.kind) {
		case "voteRequest": {
			const { preVote, transfer, lastIndex, lastTerm } = body.value;
			return {
				kind: "voteRequest",
				preVote,
				transfer,
				lastIndex: count(lastIndex),
				lastTerm: count(lastTerm)
			};
		}
		case "voteResponse": return {
			kind: "voteResponse",
			preVote: body.value.preVote,
			granted: body.value.granted
		};
		case "append": {
			const prevIndex = count(body.value.prevIndex);
			const entries = body.value.entries.map(({ term, kind, payload }, position) => {
				if (kind === "voters") checkVoters(payload);
				return {
					index: prevIndex + 1 + position,
					term: count(term),
					kind: entryKind(kind),
					payload: new Uint8Array(payload)
				};
			});
			return {
				kind: "append",
				prevIndex,
				prevTerm: count(body.value.prevTerm),
				entries,
				commitIndex: count(body.value.commitIndex),
				confirmRound: count(body.value.confirmRound)
			};
		}
		case "appendAccepted": return {
			kind: "appendAccepted",
			matchIndex: count(body.value.matchIndex),
			confirmRound: count(body.value.confirmRound)
		};
		case "appendRejected": {
			const { prevIndex, hintIndex, hintTerm } = body.value;
			return {
				kind: "appendRejected",
				prevIndex: count(prevIndex),
				hintIndex: count(hintIndex),
				hintTerm: count(hintTerm)
			};
		}
		case "snapshotChunk": {
			const { positionBytes, bytes } = body.value;
			return {
				kind: "snapshotChunk",
				snapshot: snapshotFromWire(body.value.snapshot),
				positionBytes: count(positionBytes),
				bytes
			};
		}
		case "snapshotProgress": {
			const { positionBytes, busy } = body.value;
			return {
				kind: "snapshotProgress",
				snapshot: snapshotFromWire(body.value.snapshot),
				positionBytes: count(positionBytes),
				busy
			};
		}
		case "timeoutNow": return { kind: "timeoutNow" };
		case "observe": return { kind: "observe" };
		case "leaderHint": return {
			kind: "leaderHint",
			leader: replica(body.value.leader)
		};
		default: return body;
	}
}
function snapshotToWire(snapshot) {
	return {
		...snapshot,
		voters: [...snapshot.voters]
	};
}
function snapshotFromWire(snapshot) {
	const { index, term, voters, sizeBytes, checksum } = needed(snapshot);
	if (sizeBytes < 1) throw new MalformedBytesError("a snapshot has no bytes");
	return {
		index: count(index),
		term: count(term),
		voters: voters.map(replica),
		sizeBytes,
		checksum
	};
}
function checkVoters(payload) {
	try {
		decodeVoters(payload);
	} catch (error) {
		if (error instanceof TypeError) throw new MalformedBytesError("a voter set contains text that is not UTF-8");
		throw error;
	}
}
function entryKind(kind) {
	if (kind === "unspecified") throw new MalformedBytesError("an entry has a kind that this version does not know");
	return kind;
}
function replica(peer) {
	const { nodeId, directoryId, address } = needed(peer);
	if (!isDialable(address)) throw new MalformedBytesError(`the address of node ${nodeId} is not host:port`);
	if (!isUuid(directoryId)) throw new MalformedBytesError(`the directory id of node ${nodeId} is not a UUID`);
	return {
		nodeId,
		directoryId,
		address
	};
}
function count(value) {
	if (value > COUNT_MAX) throw new MalformedBytesError(`an index, term or position is too large: ${value}`);
	if (value < 0) throw new MalformedBytesError(`an index, term or position is negative: ${value}`);
	return value;
}
function needed(value) {
	if (value === void 0) throw new MalformedBytesError("a quorum message lacks a field");
	return value;
}
// packages/cluster/controller/src/quorum/peer-link.ts
const WAITING_MESSAGES_MAX = 256;
const REDIAL_MS = 50;
const UNCONFIRMED_MS_MAX = 2e3;
var PeerLink = class {
	address;
	#clock;
	#rpc;
	#options;
	#channel;
	#stream;
	#waiting = [];
	#redialAtMs = Number.NEGATIVE_INFINITY;
	#unconfirmedSinceMs;
	#isConfirmed = false;
	usedAtMs;
	droppedCount = 0;
	constructor(clock, rpc, address, options) {
		this.address = address;
		this.#clock = clock;
		this.#rpc = rpc;
		this.#options = options;
		this.#channel = this.#connect();
		this.usedAtMs = clock.nowMs();
	}
	get isConfirmed() {
		return this.#isConfirmed;
	}
	send(message) {
		const nowMs = this.#clock.nowMs();
		this.usedAtMs = nowMs;
		if (nowMs - (this.#unconfirmedSinceMs ?? nowMs) > UNCONFIRMED_MS_MAX) this.#giveUp();
		const stream = this.#stream ?? this.#dial(nowMs);
		if (stream === void 0) {
			this.droppedCount += 1;
			return;
		}
		this.#unconfirmedSinceMs ??= nowMs;
		if (this.#waiting.length === 0 && stream.ready()) stream.send(toWire(message));
		else if (this.#waiting.length < WAITING_MESSAGES_MAX) this.#waiting.push(message);
		else this.droppedCount += 1;
	}
	close() {
		this.#forgetStream();
		this.#channel.close();
	}
	#connect() {
		return this.#rpc.connect(this.address, {
			purpose: "quorum",
			clientId: this.#options.clientId
		});
	}
	#dial(nowMs) {
		if (nowMs < this.#redialAtMs) return void 0;
		const stream = this.#channel.open(QuorumService.deliver, {
			onMessage: () => {
				if (this.#stream !== stream) return;
				this.#unconfirmedSinceMs = void 0;
				this.#isConfirmed = true;
			},
			onReady: () => {
				if (this.#stream === stream) this.#sendWaiting(stream);
			},
			onClose: (reason) => {
				if (this.#stream === stream) this.#lost(reason);
			}
		});
		this.#stream = stream;
		return stream;
	}
	#sendWaiting(stream) {
		while (stream.ready()) {
			const message = this.#waiting.shift();
			if (message === void 0) return;
			stream.send(toWire(message));
		}
	}
	#lost(reason) {
		this.#forgetStream();
		this.#redialAtMs = this.#clock.nowMs() + REDIAL_MS;
		this.#options.onLost(reason);
	}
	#giveUp() {
		this.close();
		this.#channel = this.#connect();
	}
	#forgetStream() {
		this.#stream = void 0;
		this.droppedCount += this.#waiting.length;
		this.#waiting = [];
		this.#unconfirmedSinceMs = void 0;
		this.#isConfirmed = false;
	}
};
// packages/cluster/controller/src/quorum/peer-links.ts
const LINKS_MAX = 128;
const ANNOUNCED_MAX = 128;
const PROBE_TIMEOUT_MS = 200;
const PROBES_MAX = 6;
const PROBE_EVERY_MS = 10;
const REFUSALS_NEEDED = 2;
var PeerLinks = class {
	#ports;
	#nodeId;
	#onGone;
	#links = /* @__PURE__ */ new Map();
	#announced = /* @__PURE__ */ new Map();
	#configured = /* @__PURE__ */ new Map();
	#probing = /* @__PURE__ */ new Set();
	#closed = false;
	#droppedByClosed = 0;
	constructor(ports, options) {
		this.#ports = ports;
		this.#nodeId = options.nodeId;
		this.#onGone = options.onGone;
	}
	configure(voters) {
		for (const { nodeId, address } of voters) this.#configured.set(nodeId, address);
	}
	heard(from) {
		const name = replicaName(from);
		if (this.#announced.get(name) === from.address) return;
		this.#announced.set(name, from.address);
		for (const oldest of this.#announced.keys()) {
			if (this.#announced.size <= ANNOUNCED_MAX) break;
			this.#announced.delete(oldest);
		}
	}
	addressOf(replica) {
		return this.#announced.get(replicaName(replica)) ?? replica.address;
	}
	get droppedCount() {
		return [...this.#links.values()].reduce((sum, link) => sum + link.droppedCount, this.#droppedByClosed);
	}
	send(address, message) {
		if (this.#closed) return;
		for (const target of this.#targets(message.to, address)) (this.#links.get(target) ?? this.#connect(target)).send(message);
	}
	#targets(to, loggedAddress) {
		const announced = this.#announced.get(replicaName(to));
		if (announced !== void 0 && this.#links.get(announced)?.isConfirmed === true) return [announced];
		const configured = this.#configured.get(to.nodeId);
		return new Set([
			announced,
			loggedAddress,
			configured
		].filter((address) => address !== void 0));
	}
	close() {
		this.#closed = true;
		for (const link of this.#links.values()) link.close();
		this.#links.clear();
	}
	#connect(address) {
		if (this.#links.size >= LINKS_MAX) this.#closeOldest();
		const link = new PeerLink(this.#ports.clock, this.#ports.rpc, address, {
			clientId: `controller-${this.#nodeId}`,
			onLost: (reason) => this.#lost(address, reason)
		});
		this.#links.set(address, link);
		return link;
	}
	#closeOldest() {
		const oldest = [...this.#links.values()].reduce((left, right) => right.usedAtMs < left.usedAtMs ? right : left);
		this.#droppedByClosed += oldest.droppedCount;
		this.#links.delete(oldest.address);
		oldest.close();
	}
	#lost(address, reason) {
		this.#ports.logger.debug("quorum stream lost", {
			address,
			code: reason.code,
			message: reason.message
		});
		if (reason.code !== "broken" && reason.code !== "refused") return;
		if (this.#probing.has(address)) return;
		this.#probing.add(address);
		this.#probe(address).catch((error) => this.#ports.stopProcess(error)).finally(() => this.#probing.delete(address));
	}
	async #probe(address) {
		let refusals = 0;
		for (let count = 0; count < PROBES_MAX && !this.#closed; count++) {
			refusals = await this.#ports.rpc.probe(address, { timeoutMs: PROBE_TIMEOUT_MS }) === "refused" ? refusals + 1 : 0;
			if (refusals === REFUSALS_NEEDED) break;
			await new Promise((resolve) => {
				this.#ports.timers.after(PROBE_EVERY_MS, resolve);
			});
		}
		if (refusals === REFUSALS_NEEDED && !this.#closed) this.#onGone(address);
	}
};
// packages/cluster/controller/src/quorum/predecessor.ts
var Predecessor = class {
	#nodeId;
	#last;
	constructor(nodeId) {
		this.#nodeId = nodeId;
	}
	heard({ from: { nodeId }, body: { kind }, ...message }, term, nowMs) {
		if (message.term < term) return;
		if (kind === "append" || kind === "snapshotChunk") this.#last = {
			nodeId,
			heardMs: nowMs
		};
		if (kind === "timeoutNow") this.#last = {
			nodeId,
			heardMs: nowMs,
			end: `controller ${nodeId} handed over`
		};
	}
	gone(nodeId, nowMs) {
		this.#last = {
			nodeId,
			heardMs: nowMs,
			end: `the address of controller ${nodeId} refuses connections`
		};
	}
	succeed(nowMs) {
		const last = this.#last;
		const nodeId = this.#nodeId;
		this.#last = {
			nodeId,
			heardMs: nowMs,
			end: "it had stopped leading, and has heard of no other leader since"
		};
		if (last === void 0) return { text: "it has heard of no leader since it started" };
		return {
			text: last.end ?? `no message from controller ${last.nodeId} for ${secondsText(nowMs - last.heardMs)}`,
			predecessorId: last.nodeId
		};
	}
};
// packages/cluster/controller/src/quorum/proposals.ts
var Proposals = class {
	#open = [];
	add(index, term) {
		assert(index > (this.#open.at(-1)?.index ?? 0), "proposals are added in log order", { index });
		return new Promise((resolve, reject) => {
			this.#open.push({
				index,
				term,
				resolve,
				reject
			});
		});
	}
	get count() {
		return this.#open.length;
	}
	committed(entries) {
		let settled = 0;
		for (const entry of entries) {
			const proposal = this.#open[settled];
			if (proposal?.index !== entry.index) continue;
			settled += 1;
			if (proposal.term === entry.term) proposal.resolve();
			else proposal.reject(leadershipLost());
		}
		this.#open.splice(0, settled);
	}
	abandon() {
		for (const { reject } of this.#open.splice(0)) reject(leadershipLost());
	}
};
function leadershipLost() {
	return new RequestError("REQUEST_TIMED_OUT", "this node lost leadership of the quorum, so it is unknown whether the change was made");
}
// packages/cluster/controller/src/quorum/quorum-handlers.ts
function quorumHandlers(timers, node) {
	return [unaryHandler(QuorumService.introduce, async () => {
		const introduction = node.introduce();
		if (introduction === void 0) throw new RequestError("LEADER_NOT_AVAILABLE", "this node is starting: ask again");
		return {
			...introduction,
			clusterId: introduction.clusterId ?? ""
		};
	}), streamHandler(QuorumService.deliver, (stream) => {
		let confirming = false;
		return {
			onMessage: (message) => {
				node.deliver(message);
				if (confirming || message.toNodeId !== node.nodeId) return;
				confirming = true;
				timers.endOfTurn(() => {
					confirming = false;
					stream.send({});
				});
			},
			onReady: () => void 0,
			onClose: () => void 0
		};
	})];
}
// packages/cluster/controller/src/quorum/quorum-metrics.ts
function* quorumMetrics({ term, commitIndex, logEnd, role, leaderId }, figures) {
	const raft = "kafka_server_raftmetrics";
	yield gauge(`${raft}_current_state`, "Always 1; the label is the role in the quorum", 1, { current_state: role });
	yield gauge(`${raft}_current_leader`, "Id of the leader of the quorum; -1 if none is known", leaderId);
	yield gauge(`${raft}_current_vote`, "Id of the node that got the vote in this term; -1 for none", figures.votedFor ?? -1);
	yield gauge(`${raft}_current_epoch`, "The Raft term", term);
	yield gauge(`${raft}_high_watermark`, "Committed entries of the metadata log", commitIndex);
	yield gauge(`${raft}_log_end_offset`, "Entries of the metadata log", logEnd);
	yield gauge("moldau_quorum_is_leader", "Whether this node leads the quorum", role === "leader" ? 1 : 0);
	yield gauge("moldau_quorum_term", "The Raft term", term);
	yield gauge("moldau_quorum_commit_index", "Last committed entry of the metadata log", commitIndex);
	yield gauge("moldau_quorum_last_index", "Last entry of the metadata log", logEnd);
	yield gauge("moldau_quorum_applied_index", "Last entry the state machine has applied", figures.appliedIndex);
	yield gauge("moldau_quorum_snapshot_index", "Last entry in the newest snapshot", figures.snapshotIndex);
	yield gauge("moldau_quorum_proposals", "Proposals that are not committed yet", figures.proposals);
	yield gauge("moldau_quorum_log_bytes", "Size of the metadata log on disk", figures.logBytes);
	yield counter("moldau_quorum_messages_dropped_total", "Messages to other nodes that were dropped", figures.droppedCount);
	yield counter("moldau_quorum_messages_rejected_total", "Messages from other nodes that were dropped for their cluster or version", figures.rejectedCount);
}
// packages/cluster/controller/src/quorum/quorum-directory-error.ts
var QuorumDirectoryError = class extends Error {
	name = "QuorumDirectoryError";
};
// packages/cluster/controller/src/quorum/directory-meta.ts
const VERSION$1 = 2;
const FILE_NAME = "meta.json";
const BYTES_MAX$1 = 4096;
async function readDirectoryMeta(disk, directory) {
	const path = `${directory}/${FILE_NAME}`;
	const bytes = await readSmallFile(disk, path);
	return bytes === void 0 ? void 0 : parseMeta(path, bytes);
}
async function writeDirectoryMeta(disk, directory, meta) {
	const temporary = `${directory}/${FILE_NAME}.tmp`;
	const file = await disk.open(temporary, {
		lane: "journal",
		mode: "createOrOpen"
	});
	await file.truncate(0);
	const fields = {
		version: VERSION$1,
		...meta,
		crc32c: checksum(meta)
	};
	await file.write(0, [utf8Encode(`${JSON.stringify(fields, void 0, 2)}\n`)]);
	await file.sync();
	await file.close();
	await disk.rename(temporary, `${directory}/${FILE_NAME}`);
	await disk.syncDirectory(directory);
}
async function readSmallFile(disk, path) {
	try {
		const file = await disk.open(path, {
			lane: "journal",
			mode: "existing"
		});
		const bytes = new Uint8Array(Math.min(await file.size(), BYTES_MAX$1));
		await file.read(0, bytes);
		await file.close();
		return bytes;
	} catch (error) {
		if (isMissing(error)) return void 0;
		throw error;
	}
}
function parseMeta(path, bytes) {
	const fields = new Map(Object.entries(parseObject(path, bytes)));
	const version = fields.get("version");
	const nodeId = fields.get("nodeId");
	const directoryId = fields.get("directoryId");
	const clusterId = fields.get("clusterId");
	if (version !== VERSION$1) throw new QuorumDirectoryError(`${path} has version ${String(version)}, this program reads ${VERSION$1}: use the program that wrote it`);
	if (typeof nodeId !== "number" || typeof directoryId !== "string" || clusterId !== void 0 && typeof clusterId !== "string") throw damaged(path);
	const meta = {
		nodeId,
		directoryId,
		clusterId
	};
	if (fields.get("crc32c") !== checksum(meta)) throw damaged(path);
	return meta;
}
function checksum({ nodeId, directoryId, clusterId }) {
	return crc32c(utf8Encode(JSON.stringify([
		nodeId,
		directoryId,
		clusterId ?? ""
	]))).toString(16);
}
function parseObject(path, bytes) {
	try {
		const parsed = JSON.parse(utf8Decode(bytes));
		if (typeof parsed === "object" && parsed !== null) return parsed;
	} catch (error) {
		throw damaged(path, error);
	}
	throw damaged(path);
}
function damaged(path, cause) {
	return new QuorumDirectoryError(`${path} is damaged. Remove the node's quorum directory, so that it joins as a new replica, then replace its voter.`, { cause });
}
// packages/cluster/controller/src/quorum/log-frames.ts
const FRAME_TYPES = {
	hardState: 1,
	entries: 2,
	truncate: 3,
	reset: 4
};
const ENTRY_KINDS = [
	"data",
	"noop",
	"voters"
];
const NO_VOTE = -1;
function encodeLogFrame(frame) {
	const type = FRAME_TYPES[frame.kind];
	const writer = new ByteWriter();
	switch (frame.kind) {
		case "hardState": {
			const { term, votedFor } = frame.hardState;
			const directory = utf8Encode(votedFor?.directoryId ?? "");
			writer.int64(term).int32(votedFor?.nodeId ?? NO_VOTE).int16(directory.length).bytes(directory);
			return {
				type,
				parts: [writer.finish()]
			};
		}
		case "entries": return {
			type,
			parts: encodeEntries(frame.entries)
		};
		case "truncate": return {
			type,
			parts: [writer.int64(frame.from).finish()]
		};
		case "reset": return {
			type,
			parts: [writer.int64(frame.index).int64(frame.term).finish()]
		};
		default: return frame;
	}
}
function encodeEntries(entries) {
	const first = entries[0];
	assert(first !== void 0, "a frame of entries is not empty");
	const parts = [new ByteWriter().int64(first.index).uint32(entries.length).finish()];
	for (const { term, kind, payload } of entries) {
		const head = new ByteWriter(16).int64(term).int8(ENTRY_KINDS.indexOf(kind)).uint32(payload.length);
		parts.push(head.finish(), payload);
	}
	return parts;
}
function decodeLogFrame(type, payload) {
	const reader = new ByteReader(payload);
	switch (type) {
		case FRAME_TYPES.hardState: {
			const term = reader.int64();
			const nodeId = reader.int32();
			const directoryId = utf8Decode(reader.bytes(reader.int16()));
			return {
				kind: "hardState",
				hardState: {
					term,
					votedFor: nodeId === NO_VOTE ? void 0 : {
						nodeId,
						directoryId
					}
				}
			};
		}
		case FRAME_TYPES.entries: return {
			kind: "entries",
			entries: decodeEntries(reader)
		};
		case FRAME_TYPES.truncate: return {
			kind: "truncate",
			from: reader.int64()
		};
		case FRAME_TYPES.reset: return {
			kind: "reset",
			index: reader.int64(),
			term: reader.int64()
		};
		default: throw new MalformedBytesError(`the quorum log holds a frame of type ${type}: a newer version wrote it`);
	}
}
function decodeEntries(reader) {
	const firstIndex = reader.int64();
	const count = reader.uint32();
	const entries = [];
	for (let position = 0; position < count; position++) {
		const term = reader.int64();
		const kind = ENTRY_KINDS[reader.uint8()];
		if (kind === void 0) throw new MalformedBytesError("the quorum log holds an entry of unknown kind: a newer version wrote it");
		entries.push({
			index: firstIndex + position,
			term,
			kind,
			payload: new Uint8Array(reader.bytes(reader.uint32()))
		});
	}
	return entries;
}
// packages/cluster/controller/src/quorum/snapshot-file.ts
const MAGIC = 1297175374;
const VERSION = 1;
const HEADER_BYTES = 32;
const TRAILER_BYTES = 4;
const NAME_DIGITS = 20;
const NAME_PATTERN = /^(\d{20})-(\d{20})\.snapshot$/;
function snapshotFileName({ index, term }) {
	return `${String(index).padStart(NAME_DIGITS, "0")}-${String(term).padStart(NAME_DIGITS, "0")}.snapshot`;
}
function isSnapshotFileName(name) {
	return NAME_PATTERN.test(name);
}
function encodeSnapshot(point, state, checksum) {
	const { index, term, voters } = point;
	const voterBytes = encodeVoters(voters);
	const header = new ByteWriter(HEADER_BYTES).uint32(MAGIC).int16(VERSION).int16(0).int64(index).int64(term);
	header.uint32(voterBytes.length).uint32(state.length);
	const parts = [
		header.finish(),
		voterBytes,
		state
	];
	const crc = parts.reduce((running, part) => checksum.crc32c(part, running), 0);
	return {
		meta: {
			index,
			term,
			voters,
			sizeBytes: HEADER_BYTES + voterBytes.length + state.length + TRAILER_BYTES,
			checksum: crc
		},
		parts: [...parts, new ByteWriter(4).uint32(crc).finish()]
	};
}
function decodeSnapshot(bytes, checksum) {
	const reader = new ByteReader(bytes);
	if (reader.uint32() !== MAGIC) throw new MalformedBytesError("not a snapshot of the quorum");
	const version = reader.int16();
	if (version !== VERSION) throw new MalformedBytesError(`a snapshot has version ${version}: a newer version wrote it`);
	reader.skip(2);
	const index = reader.int64();
	const term = reader.int64();
	const voterLength = reader.uint32();
	const stateLength = reader.uint32();
	const voterBytes = reader.bytes(voterLength);
	const state = reader.bytes(stateLength);
	const crc = checksum.crc32c(bytes.subarray(0, reader.position));
	if (reader.uint32() !== crc || reader.remaining > 0) throw new MalformedBytesError("the checksum of a snapshot does not match");
	assert(index > 0, "a snapshot covers entries");
	return {
		meta: {
			index,
			term,
			voters: decodeVoters(voterBytes),
			sizeBytes: bytes.length,
			checksum: crc
		},
		state
	};
}
// packages/cluster/controller/src/quorum/snapshot-store.ts
const KEPT_COUNT = 2;
const INCOMING_NAME = "incoming.tmp";
const TAKEN_NAME = "taken.tmp";
var SnapshotStore = class {
	#disk;
	#checksum;
	#directory;
	#kept = [];
	#incoming;
	constructor(disk, checksum, directory) {
		this.#disk = disk;
		this.#checksum = checksum;
		this.#directory = directory;
	}
	async recover() {
		await this.#disk.makeDirectory(this.#directory);
		const names = (await this.#disk.list(this.#directory)).map(({ name }) => name);
		for (const name of names.filter((each) => each.endsWith(".tmp"))) await this.#disk.removeFile(this.#path(name));
		const found = names.filter(isSnapshotFileName).sort();
		const newest = found.at(-1);
		if (newest === void 0) return void 0;
		const snapshot = await this.#load(newest);
		for (const name of found.slice(0, -1)) await this.#disk.removeFile(this.#path(name));
		this.#kept = [snapshot.meta];
		return snapshot;
	}
	async save(point, state) {
		const { meta, parts } = encodeSnapshot(point, state, this.#checksum);
		const file = await this.#create(TAKEN_NAME, "checkpoint");
		await file.write(0, parts);
		await this.#publish(file, TAKEN_NAME, meta);
		return meta;
	}
	async read(snapshot, positionBytes, bytesMax) {
		if (!this.#kept.some((each) => sameSnapshot(each, snapshot))) return void 0;
		try {
			const name = snapshotFileName(snapshot);
			if (positionBytes === 0 && await this.#decodeFile(name) === void 0) return "damaged";
			const file = await this.#disk.open(this.#path(name), {
				lane: "bulk",
				mode: "existing"
			});
			const bytes = new Uint8Array(Math.min(bytesMax, snapshot.sizeBytes - positionBytes));
			const count = await file.read(positionBytes, bytes);
			await file.close();
			return count === bytes.length ? bytes : void 0;
		} catch (error) {
			if (isMissing(error)) return void 0;
			throw error;
		}
	}
	async writeIncoming(snapshot, positionBytes, bytes) {
		if (positionBytes === 0) {
			await this.#incoming?.file.close();
			this.#incoming = {
				snapshot,
				file: await this.#create(INCOMING_NAME, "bulk")
			};
		}
		assert(this.#incoming !== void 0 && sameSnapshot(this.#incoming.snapshot, snapshot), "a chunk belongs to the snapshot being received");
		await this.#incoming.file.write(positionBytes, [bytes]);
	}
	async installIncoming(snapshot) {
		const incoming = this.#incoming;
		assert(incoming !== void 0 && sameSnapshot(incoming.snapshot, snapshot), "the received snapshot is the one to install");
		this.#incoming = void 0;
		const bytes = new Uint8Array(snapshot.sizeBytes);
		await incoming.file.read(0, bytes);
		const decoded = this.#decode(bytes);
		if (decoded === void 0 || !sameSnapshot(decoded.meta, snapshot)) {
			await incoming.file.close();
			return;
		}
		await this.#publish(incoming.file, INCOMING_NAME, decoded.meta);
		return decoded;
	}
	async close() {
		await this.#incoming?.file.close();
		this.#incoming = void 0;
	}
	async #publish(file, temporaryName, meta) {
		await file.sync();
		await file.close();
		const path = this.#path(snapshotFileName(meta));
		await this.#disk.rename(this.#path(temporaryName), path);
		await this.#disk.syncDirectory(this.#directory);
		const others = this.#kept.filter((each) => !sameSnapshot(each, meta));
		this.#kept = [...others, meta].sort((left, right) => left.index - right.index);
		for (const old of this.#kept.splice(0, Math.max(0, this.#kept.length - KEPT_COUNT))) await this.#disk.removeFile(this.#path(snapshotFileName(old)));
	}
	async #create(name, lane) {
		const file = await this.#disk.open(this.#path(name), {
			lane,
			mode: "createOrOpen"
		});
		await file.truncate(0);
		return file;
	}
	async #load(name) {
		const decoded = await this.#decodeFile(name);
		if (decoded !== void 0) return decoded;
		throw new QuorumDirectoryError(`${this.#path(name)} is damaged, and the log entries that it covers are deleted. Remove the node's quorum directory, so that it joins as a new replica, then replace its voter.`);
	}
	async #decodeFile(name) {
		const file = await this.#disk.open(this.#path(name), {
			lane: "bulk",
			mode: "existing"
		});
		const bytes = new Uint8Array(await file.size());
		await file.read(0, bytes);
		await file.close();
		const decoded = this.#decode(bytes);
		return decoded !== void 0 && snapshotFileName(decoded.meta) === name ? decoded : void 0;
	}
	#decode(bytes) {
		try {
			return decodeSnapshot(bytes, this.#checksum);
		} catch (error) {
			if (error instanceof MalformedBytesError) return void 0;
			throw error;
		}
	}
	#path(name) {
		return `${this.#directory}/${name}`;
	}
};
// packages/cluster/controller/src/quorum/quorum-storage.ts
const ENTRIES_FRAME_BYTES = 4194304;
var QuorumStorage = class QuorumStorage {
	snapshots;
	#disk;
	#directory;
	#log;
	#lock;
	#meta;
	#hardState;
	#frames;
	constructor(disk, directory, parts) {
		this.#disk = disk;
		this.#directory = directory;
		this.#lock = parts.lock;
		this.#log = parts.log;
		this.#meta = parts.meta;
		this.#hardState = parts.hardState;
		this.#frames = parts.frames;
		this.snapshots = parts.snapshots;
	}
	static async open(ports, options) {
		const { directory } = options;
		await ports.disk.makeDirectory(directory);
		const lock = await ports.disk.lock(directory);
		const known = await readDirectoryMeta(ports.disk, directory);
		if (known !== void 0) checkOwner(known, options);
		const snapshots = new SnapshotStore(ports.disk, ports.checksum, `${directory}/snapshots`);
		const snapshot = await snapshots.recover();
		const replay = new LogReplay();
		const fileBytes = options.logFileBytes === void 0 ? {} : { fileBytesMax: options.logFileBytes };
		const opening = await FrameLog.open(ports, {
			directory: `${directory}/log`,
			...fileBytes
		}, (frame) => replay.apply(frame));
		if (opening.kind === "corrupt") throw lost(directory, `${opening.path} is damaged at byte ${opening.positionBytes}`);
		const { log } = opening;
		if (known !== void 0 && replay.frameCount === 0) throw lost(directory, "its log is missing");
		if (known === void 0 && replay.entries.length > 0) throw lost(directory, "meta.json is missing");
		const parts = {
			lock,
			log,
			meta: known ?? {
				nodeId: options.nodeId,
				directoryId: randomUuid(ports.random),
				clusterId: void 0
			},
			hardState: replay.hardState,
			frames: replay.frames,
			snapshots
		};
		const storage = new QuorumStorage(ports.disk, directory, parts);
		if (known === void 0) await storage.#begin();
		const entries = await storage.#fitToSnapshot(replay.entries, snapshot?.meta);
		return {
			storage,
			recovered: {
				hardState: replay.hardState,
				snapshot: snapshot?.meta,
				entries
			},
			snapshot
		};
	}
	get meta() {
		return this.#meta;
	}
	get logBytes() {
		return this.#log.sizeBytes;
	}
	persist({ truncateFrom, append, hardState }) {
		if (hardState !== void 0) {
			this.#hardState = hardState;
			this.#append({
				kind: "hardState",
				hardState
			});
		}
		if (truncateFrom !== void 0) {
			this.#append({
				kind: "truncate",
				from: truncateFrom
			});
			this.#frames.truncate(truncateFrom);
		}
		for (const entries of batches(append)) {
			const sequence = this.#append({
				kind: "entries",
				entries
			});
			this.#frames.add(entries[0]?.index ?? 0, sequence);
		}
	}
	flush() {
		return this.#log.flush();
	}
	async trim(startIndex) {
		const needed = this.#frames.trim(startIndex);
		this.#append({
			kind: "hardState",
			hardState: this.#hardState
		});
		await this.#log.flush();
		await this.#log.trim(needed);
	}
	async install(snapshot) {
		const installed = await this.snapshots.installIncoming(snapshot);
		if (installed !== void 0) await this.#reset(snapshot);
		return installed;
	}
	async joinCluster(clusterId) {
		assert(this.#meta.clusterId === void 0, "a directory joins one cluster", { clusterId });
		const meta = {
			...this.#meta,
			clusterId
		};
		await writeDirectoryMeta(this.#disk, this.#directory, meta);
		this.#meta = meta;
	}
	async close() {
		await this.#log.close();
		await this.snapshots.close();
		await this.#lock.release();
	}
	async #begin() {
		this.persist({
			truncateFrom: void 0,
			append: [],
			hardState: HARD_STATE_INITIAL
		});
		await this.flush();
		await writeDirectoryMeta(this.#disk, this.#directory, this.#meta);
	}
	async #fitToSnapshot(entries, snapshot) {
		const first = entries[0];
		if (snapshot === void 0) {
			if (first !== void 0 && first.index !== 1) throw lost(this.#directory, "its snapshots are missing");
			return entries;
		}
		if (first === void 0 || first.index === snapshot.index + 1) return entries;
		if (first.index > snapshot.index + 1) throw lost(this.#directory, `entries ${snapshot.index + 1} to ${first.index - 1} are missing`);
		if (entries[snapshot.index - first.index]?.term === snapshot.term) return entries;
		await this.#reset(snapshot);
		return [];
	}
	async #reset({ index, term }) {
		this.#append({
			kind: "reset",
			index,
			term
		});
		this.#frames = new EntryFrames();
		await this.flush();
	}
	#append(frame) {
		const { type, parts } = encodeLogFrame(frame);
		return this.#log.append(type, parts);
	}
};
var EntryFrames = class {
	#frames = [];
	add(firstIndex, sequence) {
		this.#frames.push({
			firstIndex,
			sequence
		});
	}
	truncate(from) {
		while ((this.#frames.at(-1)?.firstIndex ?? -1) >= from) this.#frames.pop();
	}
	trim(startIndex) {
		const first = this.#frames.findLastIndex((frame) => frame.firstIndex <= startIndex);
		if (first > 0) this.#frames.splice(0, first);
		return this.#frames[0]?.sequence ?? 0;
	}
};
var LogReplay = class {
	entries = [];
	hardState = HARD_STATE_INITIAL;
	frames = new EntryFrames();
	frameCount = 0;
	apply({ type, payload, sequence }) {
		this.frameCount += 1;
		const frame = decodeLogFrame(type, payload);
		switch (frame.kind) {
			case "hardState":
				this.hardState = frame.hardState;
				return;
			case "entries": {
				const firstIndex = frame.entries[0]?.index ?? 0;
				const next = (this.entries.at(-1)?.index ?? firstIndex - 1) + 1;
				assert(firstIndex === next, "frames of entries are consecutive", {
					firstIndex,
					next
				});
				for (const entry of frame.entries) this.entries.push(entry);
				this.frames.add(firstIndex, sequence);
				return;
			}
			case "truncate":
				this.entries = this.entries.filter(({ index }) => index < frame.from);
				this.frames.truncate(frame.from);
				return;
			case "reset":
				this.entries = [];
				this.frames = new EntryFrames();
				return;
		}
	}
};
function batches(entries) {
	const result = [];
	let bytes = Number.POSITIVE_INFINITY;
	for (const entry of entries) {
		bytes += entry.payload.length;
		if (bytes > ENTRIES_FRAME_BYTES) {
			result.push([]);
			bytes = entry.payload.length;
		}
		result.at(-1)?.push(entry);
	}
	return result;
}
function checkOwner(meta, options) {
	const { directory, nodeId, clusterId } = options;
	if (meta.nodeId !== nodeId) throw new QuorumDirectoryError(`${directory} belongs to node ${meta.nodeId}, this is node ${nodeId}: give each node its own directory`);
	if (clusterId !== void 0 && meta.clusterId !== void 0 && meta.clusterId !== clusterId) throw new QuorumDirectoryError(`${directory} belongs to cluster ${meta.clusterId}, this node is configured for cluster ${clusterId}: correct cluster.id or the directory`);
}
function lost(directory, what) {
	return new QuorumDirectoryError(`${directory} has lost durable data: ${what}. Remove the directory, so that the node joins as a new replica, then replace its voter.`);
}
// packages/cluster/controller/src/quorum/refusals.ts
const CODES = {
	"not-leader": "NOT_CONTROLLER",
	transferring: "NOT_CONTROLLER",
	"too-large": "MESSAGE_TOO_LARGE",
	overloaded: "REQUEST_TIMED_OUT",
	"not-ready": "REQUEST_TIMED_OUT",
	"change-pending": "REQUEST_TIMED_OUT",
	"not-caught-up": "REQUEST_TIMED_OUT",
	"duplicate-voter": "DUPLICATE_VOTER",
	"too-many-voters": "INVALID_REQUEST",
	"wrong-address": "INVALID_REQUEST",
	"voter-not-found": "VOTER_NOT_FOUND",
	"last-voter": "INVALID_REQUEST"
};
function proposedOrThrow(outputs) {
	for (const output of outputs) {
		if (output.kind === "proposed") return output;
		if (output.kind === "refused") throw new RequestError(CODES[output.reason], output.message);
	}
	throw new RequestError("UNKNOWN_SERVER_ERROR", "the quorum did not answer a proposal");
}
// packages/cluster/controller/src/quorum/snapshot-pacer.ts
const ENTRIES_DEFAULT = 2e4;
const BYTES_DEFAULT = 67108864;
const EARLIEST_PERCENT = 75;
var SnapshotPacer = class {
	#random;
	#entriesMax;
	#bytesMax;
	#percent = 100;
	#entries = 0;
	#bytes = 0;
	constructor(random, limits) {
		this.#random = random;
		this.#entriesMax = limits.entries ?? ENTRIES_DEFAULT;
		this.#bytesMax = limits.bytes ?? BYTES_DEFAULT;
		this.restart();
	}
	get isDue() {
		const share = this.#percent / 100;
		return this.#entries >= this.#entriesMax * share || this.#bytes >= this.#bytesMax * share;
	}
	applied(entries) {
		this.#entries += entries.length;
		for (const { payload } of entries) this.#bytes += payload.length;
	}
	restart() {
		this.#entries = 0;
		this.#bytes = 0;
		this.#percent = randomInteger(this.#random, EARLIEST_PERCENT, 101);
	}
};
// packages/cluster/controller/src/quorum/storage-queue.ts
var StorageQueue = class {
	#storage;
	#ports;
	#answer;
	#onInstalled;
	#answersBeforeSync;
	#queue = [];
	#running;
	#scheduled = false;
	#closed = false;
	constructor(storage, ports, events, options) {
		this.#storage = storage;
		this.#ports = ports;
		this.#answer = events.answer;
		this.#onInstalled = events.onInstalled;
		this.#answersBeforeSync = options.answersBeforeSync;
	}
	add(work) {
		this.#queue.push(work);
		this.#schedule();
	}
	async close() {
		this.#closed = true;
		this.#queue = [];
		await this.#running;
	}
	#schedule() {
		if (this.#scheduled || this.#running !== void 0) return;
		this.#scheduled = true;
		this.#ports.timers.endOfTurn(() => {
			this.#scheduled = false;
			if (this.#running !== void 0 || this.#closed) return;
			this.#running = this.#work().then(() => {
				this.#running = void 0;
				if (this.#queue.length > 0) this.#schedule();
			}, (error) => this.#ports.stopProcess(error));
		});
	}
	async #work() {
		while (this.#queue.length > 0 && !this.#closed) {
			const first = this.#queue[0];
			if (first?.kind === "persist") await this.#persist();
			else {
				this.#queue.shift();
				if (first !== void 0) await this.#other(first);
			}
		}
	}
	async #persist() {
		const end = this.#queue.findIndex(({ kind }) => kind !== "persist");
		const work = this.#queue.splice(0, end < 0 ? this.#queue.length : end);
		let persistId = 0;
		for (const each of work) {
			assert(each.kind === "persist", "only persists are merged");
			this.#storage.persist(each);
			persistId = each.persistId;
		}
		const flushed = this.#storage.flush();
		if (this.#answersBeforeSync) this.#reply({
			kind: "persisted",
			persistId
		});
		await flushed;
		if (!this.#answersBeforeSync) this.#reply({
			kind: "persisted",
			persistId
		});
	}
	async #other(work) {
		switch (work.kind) {
			case "trimLog":
				await this.#storage.trim(work.startIndex);
				return;
			case "writeSnapshot": {
				const { snapshot, positionBytes, bytes } = work;
				await this.#storage.snapshots.writeIncoming(snapshot, positionBytes, bytes);
				this.#reply({
					kind: "snapshotWritten",
					snapshot,
					endBytes: positionBytes + bytes.length
				});
				return;
			}
			case "installSnapshot": {
				const { snapshot } = work;
				const installed = await this.#storage.install(snapshot);
				if (this.#closed) return;
				if (installed !== void 0) this.#onInstalled({
					state: installed.state,
					index: snapshot.index
				});
				this.#reply({
					kind: installed === void 0 ? "snapshotDamaged" : "snapshotInstalled",
					snapshot
				});
				return;
			}
		}
	}
	#reply(input) {
		if (!this.#closed) this.#answer(input);
	}
};
// packages/cluster/controller/src/quorum/raft-quorum-node.ts
var RaftQuorumNode = class RaftQuorumNode {
	handlers;
	metrics = { samples: () => quorumMetrics(this.state, {
		votedFor: this.#raft?.status.votedFor?.nodeId,
		appliedIndex: this.#appliedIndex,
		snapshotIndex: this.#snapshotIndex,
		proposals: this.#proposals.count,
		logBytes: this.#storage.logBytes,
		droppedCount: this.#links.droppedCount,
		rejectedCount: this.#clusterCheck.rejections
	}) };
	#ports;
	#config;
	#limits;
	#listener;
	#storage;
	#storageQueue;
	#timer;
	#links;
	#proposals = new Proposals();
	#confirmations = new Confirmations();
	#formation;
	#clusterCheck;
	#predecessor;
	#recovered;
	#raft;
	#leading = false;
	#flushScheduled = false;
	#askScheduled = false;
	#appliedIndex;
	#snapshotIndex;
	#snapshotPacer;
	#takingSnapshot = false;
	#handoverWaiters = [];
	#closed = false;
	constructor(ports, config, listener, disk) {
		this.#ports = ports;
		this.#config = config;
		this.#limits = {
			...RAFT_LIMITS,
			...config.limits
		};
		this.#listener = listener;
		this.#predecessor = new Predecessor(config.nodeId);
		this.#storage = disk.storage;
		this.#recovered = disk.recovered;
		this.#snapshotIndex = disk.recovered.snapshot?.index ?? 0;
		this.#appliedIndex = this.#snapshotIndex;
		this.#storageQueue = new StorageQueue(disk.storage, ports, {
			answer: (input) => this.#step(input),
			onInstalled: ({ state, index }) => this.#load(state, index)
		}, { answersBeforeSync: (config.plantedBugs ?? NO_BUGS).has("vote-not-fsynced") });
		this.#timer = new ElectionTimer(ports.clock, ports.timers, (lagMs) => this.#onDeadline(lagMs));
		this.#links = new PeerLinks(ports, {
			nodeId: config.nodeId,
			onGone: (address) => this.#onGone(address)
		});
		this.#snapshotPacer = new SnapshotPacer(ports.random, {
			entries: config.snapshotEntries,
			bytes: config.snapshotBytes
		});
		this.#formation = new FormationRunner(ports, disk.storage.meta, config.features);
		this.#clusterCheck = new ClusterCheck(ports, {
			nodeId: config.nodeId,
			directory: `${config.directory}/quorum`,
			hasLeader: () => this.state.leaderId !== -1
		});
		this.handlers = quorumHandlers(ports.timers, {
			nodeId: config.nodeId,
			introduce: () => this.#formation.introduce(this.#storage.meta.clusterId),
			deliver: (message) => this.#deliver(message)
		});
	}
	static async open(ports, config, listener) {
		const { nodeId, clusterId, logFileBytes } = config;
		const directory = `${config.directory}/quorum`;
		const { snapshot, ...disk } = await QuorumStorage.open(ports, {
			directory,
			nodeId,
			clusterId,
			logFileBytes
		});
		if (snapshot !== void 0) listener.onSnapshot(snapshot.state);
		return new RaftQuorumNode(ports, config, listener, disk);
	}
	async start(options) {
		assert(this.#raft === void 0 && !this.#closed, "a node is started once");
		const { voters } = options;
		this.#links.configure(voters);
		this.#formation.configure(describeVoters(voters));
		if (this.#storage.meta.clusterId === void 0) await this.#form(voters);
		if (this.#closed) return;
		const { nodeId, directoryId, clusterId } = this.#storage.meta;
		assert(clusterId !== void 0, "a formed node belongs to a cluster");
		const contacts = voters.map((voter) => ({
			...voter,
			directoryId: ""
		}));
		const self = {
			nodeId,
			directoryId,
			address: options.address
		};
		const plantedBugs = this.#config.plantedBugs ?? NO_BUGS;
		const config = {
			clusterId,
			self,
			contacts,
			limits: this.#limits,
			plantedBugs
		};
		this.#raft = new Raft(config, this.#ports.random, this.#recovered, this.#ports.clock.nowMs());
		this.#recovered = {
			...this.#recovered,
			entries: []
		};
		this.#clusterCheck.start(clusterId, voters);
		this.#step({ kind: "flush" });
	}
	get state() {
		const status = this.#raft?.status;
		if (status === void 0) {
			const { snapshot, hardState } = this.#recovered;
			return {
				role: "observer",
				leaderId: -1,
				term: hardState.term,
				commitIndex: snapshot?.index ?? 0,
				voters: snapshot?.voters ?? [],
				logEnd: snapshot?.index ?? 0,
				followers: []
			};
		}
		const { role, leader, term, commitIndex, voters, lastIndex } = status;
		return {
			role,
			leaderId: leader?.nodeId ?? -1,
			...leader === void 0 ? {} : { leaderAddress: this.#links.addressOf(leader) },
			term,
			commitIndex,
			voters,
			logEnd: lastIndex,
			followers: this.#raft?.followers() ?? []
		};
	}
	get clusterId() {
		return this.#storage.meta.clusterId;
	}
	get directoryId() {
		return this.#storage.meta.directoryId;
	}
	get isCaughtUp() {
		return this.#raft?.isCaughtUp ?? false;
	}
	get complaint() {
		return this.#clusterCheck.complaint;
	}
	get machine() {
		return this.#raft;
	}
	propose(payload) {
		if (!this.#leading) throw new RequestError("NOT_CONTROLLER", "this node does not lead the quorum");
		return this.#proposed({
			kind: "propose",
			payload
		});
	}
	confirmLeadership() {
		if (!this.#leading) return Promise.reject(new RequestError("NOT_CONTROLLER", "this node does not lead the quorum"));
		const confirmed = this.#confirmations.add();
		this.#askAtEndOfTurn();
		return confirmed;
	}
	async addVoter(voter) {
		await this.#proposed({
			kind: "addVoter",
			voter
		}).committed;
	}
	async removeVoter(voter) {
		await this.#proposed({
			kind: "removeVoter",
			voter
		}).committed;
	}
	voterFeatures() {
		return Promise.all(this.state.voters.map(async (voter) => ({
			nodeId: voter.nodeId,
			features: (await this.#ask(voter))?.features
		})));
	}
	async voterStates() {
		const { voters } = this.state;
		const answers = await Promise.all(voters.map((voter) => this.#ask(voter)));
		const { followers } = this.state;
		return voters.map(({ nodeId, directoryId }, index) => {
			const startedMs = answers[index]?.startedMs;
			const follower = followers.find(({ replica }) => replica.directoryId === directoryId);
			const behindMs = directoryId === this.directoryId ? 0 : follower?.behindMs ?? Infinity;
			return {
				nodeId,
				startedMs,
				isCaughtUp: startedMs !== void 0 && behindMs <= this.#limits.electionTimeoutMsMin
			};
		});
	}
	async transferLeadership() {
		const outputs = this.#stepForOutputs({ kind: "transferLeadership" });
		if (outputs.some(({ kind }) => kind === "refused")) proposedOrThrow(outputs);
		await this.#leadershipLeft();
		if (this.#leading) throw new RequestError("REQUEST_TIMED_OUT", "no other voter took over leadership: try again later");
	}
	async close() {
		if (this.#closed) return;
		if (this.#raft !== void 0) {
			const leads = this.#raft.status.role === "leader";
			this.#step({ kind: "resign" });
			if (leads) await this.#leadershipLeft();
		}
		this.#closed = true;
		this.#formation.close();
		this.#clusterCheck.close();
		this.#timer.close();
		this.#lead(false);
		this.#links.close();
		await this.#storageQueue.close();
		await this.#storage.close();
	}
	async #ask(voter) {
		const { nodeId, directoryId } = voter;
		if (directoryId === this.directoryId) return {
			features: this.#config.features,
			startedMs: this.#formation.startedMs
		};
		const answer = await askWhoItIs(this.#ports, this.#config, {
			nodeId,
			address: this.#links.addressOf(voter)
		});
		return answer?.directoryId === directoryId ? answer : void 0;
	}
	async #form(voters) {
		if (this.#recovered.entries.length > 0) {
			this.#storage.persist({
				truncateFrom: 1,
				append: [],
				hardState: void 0
			});
			this.#recovered = {
				...this.#recovered,
				entries: []
			};
		}
		const step = await this.#formation.run(voters);
		if (step === void 0) return;
		const configured = this.#config.clusterId;
		if (step.kind === "join") {
			if (configured !== void 0 && configured !== step.clusterId) throw new RequestError("INCONSISTENT_CLUSTER_ID", `the configured voters form cluster ${step.clusterId}, this node is configured for cluster ${configured}`);
			await this.#storage.flush();
			await this.#storage.joinCluster(step.clusterId);
			return;
		}
		const entries = [foundingEntry(step.voters)];
		this.#storage.persist({
			truncateFrom: void 0,
			append: entries,
			hardState: void 0
		});
		await this.#storage.flush();
		await this.#storage.joinCluster(configured ?? randomUuid(this.#ports.random));
		this.#recovered = {
			...this.#recovered,
			entries
		};
		this.#ports.logger.info("quorum founded", {
			voters: describeVoters(step.voters),
			clusterId: this.clusterId
		});
	}
	#proposed(input) {
		const { index, term } = proposedOrThrow(this.#stepForOutputs(input));
		const committed = this.#proposals.add(index, term);
		this.#flushAtEndOfTurn();
		return {
			index,
			committed
		};
	}
	#flushAtEndOfTurn() {
		if (this.#flushScheduled) return;
		this.#flushScheduled = true;
		this.#ports.timers.endOfTurn(() => {
			this.#flushScheduled = false;
			this.#step({ kind: "flush" });
		});
	}
	#askAtEndOfTurn() {
		if (this.#askScheduled || !this.#confirmations.isDue) return;
		this.#askScheduled = true;
		this.#ports.timers.endOfTurn(() => {
			this.#askScheduled = false;
			if (this.#confirmations.isDue) this.#step({ kind: "confirmLeadership" });
		});
	}
	#step(input) {
		this.#stepForOutputs(input);
	}
	#stepForOutputs(input) {
		const raft = this.#raft;
		if (raft === void 0 || this.#closed) return [];
		try {
			const outputs = raft.step(input, this.#ports.clock.nowMs());
			if (this.#leading && raft.status.role !== "leader") this.#lead(false);
			for (const output of outputs) this.#perform(output);
			this.#timer.arm(raft.nextDeadlineMs);
			return outputs;
		} catch (error) {
			this.#ports.stopProcess(error);
			return [];
		}
	}
	#perform(output) {
		switch (output.kind) {
			case "persist":
			case "trimLog":
			case "writeSnapshot":
			case "installSnapshot":
				this.#storageQueue.add(output);
				return;
			case "send":
				this.#links.send(output.address, output.message);
				return;
			case "committed":
				this.#apply(output.entries);
				return;
			case "leadership":
				this.#onLeadership(output);
				return;
			case "readSnapshot":
				this.#readSnapshot(output);
				return;
			case "messageRejected":
				this.#clusterCheck.rejected(output.reason, output.from.nodeId);
				return;
			case "confirming":
				this.#confirmations.asked(output.round);
				return;
			case "confirmed":
				this.#confirmations.confirmed(output.round);
				this.#askAtEndOfTurn();
				return;
			case "proposed":
			case "refused": return;
		}
	}
	#apply(entries) {
		this.#listener.onCommitted(entries);
		this.#appliedIndex = entries.at(-1)?.index ?? this.#appliedIndex;
		this.#snapshotPacer.applied(entries);
		this.#proposals.committed(entries);
		const status = this.#raft?.status;
		if (entries.some(({ kind, term }) => kind === "noop" && term === status?.term) && status?.role === "leader") this.#lead(true);
		this.#maybeTakeSnapshot();
	}
	#load(state, index) {
		this.#listener.onSnapshot(state);
		this.#appliedIndex = index;
		this.#snapshotIndex = index;
		this.#snapshotPacer.restart();
	}
	#onLeadership({ role, term, leader }) {
		this.#ports.logger.info("quorum role", {
			role,
			term,
			leaderId: leader?.nodeId ?? -1
		});
		if (role !== "leader") for (const wake of this.#handoverWaiters.splice(0)) wake();
	}
	#lead(leader) {
		if (this.#leading === leader) return;
		this.#leading = leader;
		if (!leader) {
			this.#confirmations.abandon();
			this.#proposals.abandon();
		}
		const term = this.#raft?.status.term ?? 0;
		if (leader) this.#listener.onLeadership({
			leader,
			term,
			cause: this.#predecessor.succeed(this.#ports.clock.nowMs())
		});
		else this.#listener.onLeadership({
			leader,
			term
		});
	}
	#leadershipLeft() {
		if (this.#raft?.status.role !== "leader") return Promise.resolve();
		return new Promise((resolve) => {
			const timer = this.#ports.timers.after(this.#limits.electionTimeoutMsMin, resolve);
			this.#handoverWaiters.push(() => {
				timer.cancel();
				resolve();
			});
		});
	}
	#onDeadline(lagMs) {
		if (lagMs > 0) this.#step({
			kind: "stalled",
			durationMs: lagMs
		});
		this.#step({ kind: "tick" });
	}
	#onGone(address) {
		const leader = this.#raft?.status.leader;
		if (leader === void 0 || this.#links.addressOf(leader) !== address) return;
		this.#predecessor.gone(leader.nodeId, this.#ports.clock.nowMs());
		this.#step({
			kind: "peerGone",
			nodeId: leader.nodeId
		});
	}
	#deliver(message) {
		try {
			const received = fromWire(message);
			if (received.clusterId === this.clusterId) {
				this.#links.heard(received.from);
				this.#predecessor.heard(received, this.#raft?.status.term ?? 0, this.#ports.clock.nowMs());
			}
			this.#step({
				kind: "message",
				message: received
			});
		} catch (error) {
			if (!(error instanceof MalformedBytesError)) throw error;
			this.#ports.logger.warn("malformed quorum message dropped", { err: error });
		}
	}
	#readSnapshot(read) {
		const { to, snapshot, positionBytes, bytesMax } = read;
		this.#storage.snapshots.read(snapshot, positionBytes, bytesMax).then((read) => {
			const bytes = read === "damaged" ? void 0 : read;
			if (read === "damaged") this.#replaceSnapshot(snapshot);
			this.#step({
				kind: "snapshotRead",
				to,
				snapshot,
				positionBytes,
				bytes
			});
		}, (error) => this.#ports.stopProcess(error));
	}
	#maybeTakeSnapshot() {
		if (this.#snapshotPacer.isDue) this.#takeSnapshot();
	}
	#replaceSnapshot({ index, sizeBytes }) {
		this.#ports.logger.error("damaged snapshot is written again", {
			index,
			sizeBytes
		});
		this.#takeSnapshot();
	}
	#takeSnapshot() {
		if (this.#raft === void 0 || this.#takingSnapshot) return;
		this.#snapshotPacer.restart();
		const { bytes, index } = this.#listener.takeSnapshot();
		assert(index <= this.#appliedIndex && index >= this.#snapshotIndex, "a snapshot covers applied entries only", { index });
		const isNew = index > this.#snapshotIndex;
		this.#takingSnapshot = true;
		this.#storage.snapshots.save({
			index,
			...this.#raft.snapshotPoint(index)
		}, bytes).then((snapshot) => {
			this.#takingSnapshot = false;
			if (!isNew) return;
			this.#snapshotIndex = Math.max(this.#snapshotIndex, index);
			this.#step({
				kind: "snapshotTaken",
				snapshot
			});
		}, (error) => this.#ports.stopProcess(error));
	}
};
// packages/cluster/controller/src/managers/zones.ts
function checkZonesAllowed(image, name, value) {
	if (name !== "min.insync.zones" || value === void 0 || allowsDeploymentFeatures(image.features)) return;
	throw new RequestError("INVALID_CONFIG", "min.insync.zones needs level 8 of metadata.version. Raise it first.");
}
function checkPlacementZones(image, topic, placement) {
	const minimum = {
		minInsyncZones: topic.minInsyncZones,
		zoneOf: zonesIn(image)
	};
	for (const brokerIds of placement) {
		const shortage = zoneShortage(brokerIds, minimum);
		if (shortage === void 0) continue;
		throw new RequestError("INVALID_REPLICA_ASSIGNMENT", `A partition of ${topic.name} would have its replicas in ${shortage}. Give it replicas on running brokers with different values of broker.rack, or set a lower min.insync.zones for the topic.`);
	}
}
function raisedZonesProblem(before, after) {
	for (const { name, partitions } of after.topics.values()) {
		const minimum = inSyncMinimum(after, name);
		if (minimum.minInsyncZones <= topicMinInsyncZones(before, name)) continue;
		for (const partition of partitions) for (const replicas of [originReplicas(partition), targetReplicas(partition)]) {
			const brokerIds = replicas.map(({ brokerId }) => brokerId);
			const shortage = zoneShortage(brokerIds, minimum);
			if (shortage === void 0) continue;
			const message = `${name}-${partition.partition} has its replicas in ${shortage}, so it would accept no records. First spread them over more zones (moldau reassign apply ${name}), or set a lower min.insync.zones for this topic.`;
			return new RequestError("INVALID_CONFIG", message);
		}
	}
}
// packages/cluster/controller/src/managers/topics.ts
const PARTITIONS_PER_REQUEST_MAX = 5e3;
const PARTITIONS_MAX = 5e4;
function createTopics(image, request, context) {
	const records = [];
	const budget = new PartitionBudget(image);
	const names = new TakenNames(image);
	const topics = request.topics.map((topic) => {
		const refused = (error) => ({
			outcome: refusal$1(error.code, error.message),
			topicId: "",
			partitions: -1,
			replicationFactor: -1
		});
		const problem = newNameProblem(image, topic.name, names);
		if (problem !== void 0) return refused(problem);
		const planned = attempt(() => planTopic(image, topic, budget, context.random));
		if (planned instanceof RequestError) return refused(planned);
		names.add(topic.name);
		records.push(...planned.records);
		const { topicId, partitions, replicationFactor } = planned;
		return {
			outcome: OK,
			topicId,
			partitions,
			replicationFactor
		};
	});
	return {
		records: request.validateOnly ? [] : records,
		respond: (metadataOffset) => ({
			metadataOffset,
			topics
		})
	};
}
function newNameProblem(image, name, taken) {
	const problem = topicNameProblem(name);
	if (problem !== void 0) return new RequestError("INVALID_TOPIC_EXCEPTION", problem);
	if (taken.asked.has(name)) return new RequestError("INVALID_REQUEST", `The request names topic ${name} twice. Name it once.`);
	if (topicByName(image, name) !== void 0) return new RequestError("TOPIC_ALREADY_EXISTS", `Topic '${name}' already exists. Use it, or choose another name.`);
	const other = taken.collidingWith(name);
	return other === void 0 ? void 0 : new RequestError("INVALID_TOPIC_EXCEPTION", `Topic ${name} differs from topic ${other} only in "." and "_", which metrics cannot tell apart. Choose another name.`);
}
var TakenNames = class {
	asked = /* @__PURE__ */ new Set();
	#image;
	#keys;
	constructor(image) {
		this.#image = image;
	}
	add(name) {
		this.asked.add(name);
		this.#keys?.set(topicCollisionKey(name), name);
	}
	collidingWith(name) {
		if (!/[._]/.test(name)) return void 0;
		this.#keys ??= new Map([...this.asked, ...[...this.#image.topics.values()].map((topic) => topic.name)].map((each) => [topicCollisionKey(each), each]));
		return this.#keys.get(topicCollisionKey(name));
	}
};
function planTopic(image, topic, budget, random) {
	const values = [...topic.configs].map(([name, value]) => ({
		name,
		value: keptValue("topic", name, value)
	}));
	for (const { name, value } of values) {
		const problem = configProblem("topic", name, value) ?? validationConfigProblem(image, {
			name,
			value
		}) ?? mirrorConfigProblem(image, {
			name: topic.name,
			state: "none"
		}, {
			name,
			value
		});
		if (problem !== void 0) throw new RequestError("INVALID_CONFIG", problem);
		checkZonesAllowed(image, name, value);
	}
	const ownZones = values.find(({ name }) => name === "min.insync.zones")?.value;
	const minInsyncZones = ownZones === void 0 ? topicMinInsyncZones(image, topic.name) : integerValue(ownZones);
	const zoned = {
		...topic,
		minInsyncZones
	};
	const placement = topic.assignments.length > 0 ? assigned(image, topic) : placed(image, zoned, budget, random);
	checkPlacementZones(image, zoned, placement);
	budget.take(placement.length);
	const topicId = randomUuid(random);
	const configs = values.map(({ name, value }) => ({ record: {
		kind: "config",
		value: {
			resourceType: "topic",
			resourceName: topic.name,
			name,
			value
		}
	} }));
	return {
		records: [
			{ record: {
				kind: "topic",
				value: {
					topicId,
					name: topic.name
				}
			} },
			...placement.map((ids, index) => partitionRecord(image, topicId, index, ids, random)),
			...configs
		],
		topicId,
		partitions: placement.length,
		replicationFactor: placement[0]?.length ?? 0
	};
}
function assigned(image, topic) {
	if (topic.partitions > 0 || topic.replicationFactor > 0) throw new RequestError("INVALID_REQUEST", `Topic ${topic.name} has an assignment, and also a partition count or a replication factor. Give one of the two.`);
	return inOrder(image, topic.assignments, { firstPartition: 0 });
}
function placed(image, topic, budget, random) {
	const defaults = clusterConfig(image);
	const partitionCount = topic.partitions === -1 || topic.partitions === 0 ? defaults.partitions : topic.partitions;
	const factor = topic.replicationFactor === -1 || topic.replicationFactor === 0 ? defaults.replicationFactor : topic.replicationFactor;
	if (partitionCount < 1) throw new RequestError("INVALID_PARTITIONS", `A topic cannot have ${partitionCount} partitions. Give at least 1.`);
	budget.check(partitionCount);
	return placeReplicas({
		brokers: placementBrokers(image, factor, topic),
		partitionCount,
		replicationFactor: factor,
		existing: []
	}, random);
}
function placementBrokers(image, replicationFactor, { minInsyncZones }) {
	const active = [...image.brokers.values()].filter(isActive);
	const brokers = active.filter(({ brokerId }) => !isCordoned(image, brokerId));
	if (replicationFactor < 1) throw new RequestError("INVALID_REPLICATION_FACTOR", `A partition cannot have ${replicationFactor} replicas. Give at least 1.`);
	checkFactor(replicationFactor);
	if (replicationFactor > brokers.length) {
		const cordoned = active.length > brokers.length ? " that are not cordoned" : "";
		throw new RequestError("INVALID_REPLICATION_FACTOR", `${replicationFactor} replicas need ${replicationFactor} active brokers; there are ${brokers.length}${cordoned}. Start more brokers, or ask for fewer replicas (default.replication.factor, when none was given).`);
	}
	const inZones = brokers.filter(({ rack }) => rack !== "");
	return minInsyncZones > 1 && inZones.length >= replicationFactor ? inZones : brokers;
}
function checkFactor(replicationFactor) {
	if (replicationFactor <= 16) return;
	throw new RequestError("INVALID_REPLICATION_FACTOR", `A partition has at most 16 replicas, not ${replicationFactor}. Ask for fewer.`);
}
function inOrder(image, assignments, options) {
	const problem = assignmentProblem(assignments, {
		...options,
		isRegistered: (id) => image.brokers.has(id),
		isActive: (id) => isActive(image.brokers.get(id)),
		isCordoned: (id) => isCordoned(image, id)
	});
	if (problem !== void 0) throw new RequestError("INVALID_REPLICA_ASSIGNMENT", problem);
	checkFactor(assignments[0]?.brokerIds.length ?? 0);
	return [...assignments].sort((left, right) => left.partition - right.partition).map(({ brokerIds }) => brokerIds);
}
function partitionRecord(image, topicId, partition, ids, random) {
	const isr = ids.filter((id) => isActive(image.brokers.get(id)));
	return { record: {
		kind: "partition",
		value: {
			topicId,
			partition,
			replicas: ids.map((brokerId) => ({
				brokerId,
				directoryId: directoryForReplica(image.brokers.get(brokerId)?.directories ?? []),
				incarnationId: randomUuid(random)
			})),
			isr,
			elr: [],
			leader: isr[0] ?? -1,
			leaderEpoch: 0,
			partitionEpoch: 0,
			addingReplicas: [],
			removingReplicas: []
		}
	} };
}
function deleteTopics(image, request) {
	const records = /* @__PURE__ */ new Map();
	const decide = (topic, unknown) => {
		if (topic === void 0) return unknown;
		if (isInternalTopic(topic.name)) return refusal$1("INVALID_TOPIC_EXCEPTION", `Brokers store their own state in ${topic.name}. It cannot be deleted.`);
		records.set(topic.topicId, { record: {
			kind: "removeTopic",
			value: { topicId: topic.topicId }
		} });
		return OK;
	};
	const decided = [...request.names.map((name) => {
		const topic = topicByName(image, name);
		const unknown = refusal$1("UNKNOWN_TOPIC_OR_PARTITION", `There is no topic "${name}". Check the name.`);
		return {
			name,
			topicId: topic?.topicId ?? "",
			outcome: decide(topic, unknown)
		};
	}), ...request.topicIds.map((topicId) => {
		const topic = topicById(image, topicId);
		const unknown = refusal$1("UNKNOWN_TOPIC_ID", `There is no topic with the id ${topicId}. Check the id.`);
		return {
			name: topic?.name ?? "",
			topicId,
			outcome: decide(topic, unknown)
		};
	})];
	const topics = decided.map(({ name, topicId }) => ({
		name,
		topicId
	}));
	const outcomes = decided.map(({ outcome }) => outcome);
	return {
		records: [...records.values()],
		respond: (metadataOffset) => ({
			metadataOffset,
			outcomes,
			topics
		})
	};
}
function createPartitions(image, request, context) {
	const records = [];
	const budget = new PartitionBudget(image);
	const names = /* @__PURE__ */ new Set();
	const outcomes = request.topics.map((grow) => {
		if (names.has(grow.name)) return refusal$1("INVALID_REQUEST", `The request names topic ${grow.name} twice. Name it once.`);
		names.add(grow.name);
		const topic = topicByName(image, grow.name);
		if (topic === void 0) return refusal$1("UNKNOWN_TOPIC_OR_PARTITION", `There is no topic "${grow.name}". Check the name.`);
		const planned = attempt(() => planGrowth(image, topic, grow, budget, context.random));
		if (planned instanceof RequestError) return refusal$1(planned.code, planned.message);
		records.push(...planned);
		return OK;
	});
	return {
		records: request.validateOnly ? [] : records,
		respond: (metadataOffset) => ({
			metadataOffset,
			outcomes
		})
	};
}
function planGrowth(image, topic, grow, budget, random) {
	if (isInternalTopic(topic.name)) throw new RequestError("INVALID_REQUEST", `The number of partitions of ${topic.name} determines where brokers store their state. It cannot change.`);
	const today = topic.partitions.length;
	if (grow.partitions <= today) throw new RequestError("INVALID_PARTITIONS", `Topic ${topic.name} has ${today} partitions, and they never become fewer. Give a total above ${today}.`);
	const partitionCount = grow.partitions - today;
	budget.check(partitionCount);
	const existing = topic.partitions.map((each) => targetReplicas(each).map(({ brokerId }) => brokerId));
	const replicationFactor = existing[0]?.length ?? 1;
	const given = grow.assignments.length;
	if (given > 0 && given !== partitionCount) throw new RequestError("INVALID_REPLICA_ASSIGNMENT", `${partitionCount} partitions are new, ${given} are assigned. Assign each new one.`);
	const zoned = {
		name: topic.name,
		minInsyncZones: topicMinInsyncZones(image, topic.name)
	};
	const placement = given > 0 ? inOrder(image, grow.assignments, {
		firstPartition: today,
		replicationFactor
	}) : placeReplicas({
		brokers: placementBrokers(image, replicationFactor, zoned),
		partitionCount,
		replicationFactor,
		existing
	}, random);
	checkPlacementZones(image, zoned, placement);
	budget.take(partitionCount);
	return placement.map((ids, index) => partitionRecord(image, topic.topicId, today + index, ids, random));
}
var PartitionBudget = class {
	#inRequest = 0;
	#inCluster = 0;
	constructor(image) {
		for (const topic of image.topics.values()) this.#inCluster += topic.partitions.length;
	}
	check(count) {
		if (this.#inRequest + count > PARTITIONS_PER_REQUEST_MAX) throw new RequestError("POLICY_VIOLATION", `One request creates at most ${PARTITIONS_PER_REQUEST_MAX} partitions. Use several requests.`);
		if (this.#inCluster + count > PARTITIONS_MAX) throw new RequestError("POLICY_VIOLATION", `The cluster has ${this.#inCluster} partitions; the maximum is ${PARTITIONS_MAX}. Delete topics first.`);
	}
	take(count) {
		this.check(count);
		this.#inRequest += count;
		this.#inCluster += count;
	}
};
// packages/cluster/controller/src/managers/reassignments.ts
const REPLICAS_PER_REQUEST_MAX = 1e5;
function alterPartitionReassignments(image, request, context) {
	const changes = /* @__PURE__ */ new Map();
	let replicas = 0;
	const outcomes = request.reassignments.map((each) => {
		const partition = topicByName(image, each.topic)?.partitions[each.partition];
		if (partition === void 0) return refusal$1("UNKNOWN_TOPIC_OR_PARTITION", `There is no partition ${each.partition} of a topic "${each.topic}". Check the name.`);
		const key = topicPartitionKey(partition.topicId, partition.partition);
		if (changes.has(key)) return refusal$1("INVALID_REQUEST", `The request moves ${each.topic}-${each.partition} twice. Name it once.`);
		const problem = assignmentRefusal(image, partition, each, request.allowReplicationFactorChange);
		if (problem !== void 0) return problem;
		const verdict = judge(image, partition, each, context);
		if (!verdict.ok) return refusal$1(verdict.error, `${each.topic}-${each.partition}: ${verdict.message}`);
		const change = changePartition(partition, requestFor(partition, verdict.assignment, context), partitionContext(image, each.topic, electable(image, context)));
		if (change === void 0) return OK;
		changes.set(key, change);
		replicas += verdict.assignment.replicas.length;
		return OK;
	});
	if (replicas > REPLICAS_PER_REQUEST_MAX) throw new RequestError("INVALID_REQUEST", `One request moves at most ${REPLICAS_PER_REQUEST_MAX} replicas, old and new; this one has ${replicas}. Use several requests.`);
	return {
		records: partitionChanges([...changes.values()]),
		respond: (metadataOffset) => ({
			metadataOffset,
			outcomes
		})
	};
}
function assignmentRefusal(image, partition, { topic, partition: number, replicas }, allowReplicationFactorChange) {
	if (replicas === void 0) return void 0;
	const { brokerIds } = replicas;
	const name = `${topic}-${number}`;
	if (brokerIds.length === 0) return refusal$1("INVALID_REPLICA_ASSIGNMENT", `${name} is assigned to no broker. Name at least one.`);
	if (new Set(brokerIds).size !== brokerIds.length) return refusal$1("INVALID_REPLICA_ASSIGNMENT", `${name} is assigned to a broker twice. Name each broker once.`);
	const unknown = brokerIds.find((id) => !image.brokers.has(id));
	if (unknown !== void 0) return refusal$1("INVALID_REPLICA_ASSIGNMENT", `${name} is assigned to broker ${unknown}, which is not registered. Name brokers of this cluster.`);
	const cordoned = brokerIds.find((id) => !hasReplica(partition, id) && isCordoned(image, id));
	if (cordoned !== void 0) return refusal$1("INVALID_REPLICA_ASSIGNMENT", `${name} is assigned to broker ${cordoned}, which is cordoned. Name others, or remove its cordoned.log.dirs.`);
	if (brokerIds.length > 16) return refusal$1("INVALID_REPLICATION_FACTOR", `A partition has at most 16 replicas, not ${brokerIds.length}. Ask for fewer.`);
	const today = targetReplicas(partition).length;
	if (allowReplicationFactorChange || brokerIds.length === today) return void 0;
	return refusal$1("INVALID_REPLICATION_FACTOR", `${name} would have ${brokerIds.length} replicas instead of ${today}. Keep their number, or allow the change.`);
}
function judge(image, partition, { topic, replicas }, context) {
	const minimum = inSyncMinimum(image, topic);
	if (replicas === void 0) return cancelReassignment(partition, minimum);
	return reassign(partition, replicas.brokerIds, minimum, (id) => newReplica(image, id, context));
}
function newReplica(image, brokerId, { random }) {
	return {
		brokerId,
		directoryId: directoryForReplica(image.brokers.get(brokerId)?.directories ?? []),
		incarnationId: randomUuid(random)
	};
}
function requestFor(partition, assignment, { plantedBugs }) {
	const isDone = plantedBugs.has("reassignment-completes-before-isr");
	const joining = plantedBugs.has("reassigned-replica-starts-in-isr") ? assignment.addingReplicas : [];
	return {
		election: "when-needed",
		assignment: isDone ? {
			replicas: targetReplicas(assignment),
			addingReplicas: [],
			removingReplicas: []
		} : assignment,
		isr: [.../* @__PURE__ */ new Set([...partition.isr, ...joining])]
	};
}
// packages/cluster/controller/src/balance/balance-step.ts
function balanceStep(image, context) {
	const { balancesReplicas, replicaBytesPerSecond, movingPartitionsMax } = balanceConfig(image);
	if (!balancesReplicas) return { state: "off" };
	const down = [...image.brokers.values()].find((broker) => !isActive(broker));
	if (down !== void 0) return {
		state: "paused",
		reason: `broker ${down.brokerId} is not running`
	};
	const { underReplicated, reassigning } = countPartitions(image);
	if (underReplicated > 0) return {
		state: "paused",
		reason: "partitions are under-replicated"
	};
	if (reassigning > 0) return { state: "waiting" };
	const reassignments = nextMoves(image, movingPartitionsMax);
	if (reassignments.length === 0) return { state: "even" };
	const { records } = alterPartitionReassignments(image, {
		reassignments,
		allowReplicationFactorChange: false
	}, context);
	return {
		state: "starting",
		partitions: records.length,
		records: [throttleRecord(String(replicaBytesPerSecond)), ...records]
	};
}
function nextMoves(image, changedMax) {
	const topics = [...image.topics.values()];
	const before = topics.map(({ partitions }) => partitions.map(({ replicas }) => replicas.map(({ brokerId }) => brokerId)));
	const after = balanceReplicas({
		brokers: [...image.brokers.values()],
		targets: new Set([...image.brokers.keys()].filter((brokerId) => !isCordoned(image, brokerId))),
		topics: before,
		start: image.offset,
		changedMax
	});
	const moves = [];
	for (const [index, { name }] of topics.entries()) for (const [partition, brokerIds] of (after[index] ?? []).entries()) {
		const old = before[index]?.[partition];
		if (brokerIds?.some((id, at) => id !== old?.[at])) moves.push({
			topic: name,
			partition,
			replicas: { brokerIds }
		});
	}
	return moves;
}
function throttlingConfigs(image) {
	const configs = image.configs.get(configResourceKey({
		type: "cluster",
		name: ""
	}));
	return configs?.values.has("reassignment.throttled.rate") === true ? configs : void 0;
}
function throttleRecord(value) {
	return { record: {
		kind: "config",
		value: {
			resourceType: "cluster",
			resourceName: "",
			name: REASSIGNMENT_RATE,
			value
		}
	} };
}
// packages/cluster/controller/src/balance/balancer.ts
const CHECK_INTERVAL_MS = 5e3;
const THROTTLE_IDLE_MS_MAX = 1e4;
var Balancer = class {
	#ports;
	#times;
	#cluster;
	#leaders;
	#replicas;
	#last = { state: "off" };
	#lastOffset = -1;
	#idle;
	constructor(ports, times, cluster) {
		this.#ports = ports;
		this.#times = times;
		this.#cluster = cluster;
		this.schedule();
	}
	get state() {
		return this.#last.state;
	}
	end() {
		this.#leaders?.timer.cancel();
		this.#replicas?.cancel();
	}
	schedule() {
		const { timers } = this.#ports;
		const image = this.#cluster.image();
		const { leaderIntervalMs, balancesReplicas } = balanceConfig(image);
		const intervalMs = this.#times.leaderBalanceIntervalMs ?? leaderIntervalMs;
		if (this.#leaders?.intervalMs !== intervalMs) {
			this.#leaders?.timer.cancel();
			this.#leaders = {
				intervalMs,
				timer: timers.after(intervalMs, () => this.#checkLeaders())
			};
		}
		if (balancesReplicas || throttlingConfigs(image) !== void 0) this.#replicas ??= timers.after(CHECK_INTERVAL_MS, () => this.#checkReplicas());
	}
	#checkLeaders() {
		this.#leaders = void 0;
		const image = this.#cluster.image();
		const changes = balanceConfig(image).balancesLeaders ? balanceLeaders(image, this.#cluster.context) : [];
		if (changes.length > 0) this.#cluster.write(partitionChanges(changes), "the preferred leader is in sync, and auto.leader.rebalance.enable is set");
		this.schedule();
	}
	#checkReplicas() {
		this.#replicas = void 0;
		this.#step();
		this.#removeIdleThrottle();
		this.schedule();
	}
	#step() {
		const image = this.#cluster.image();
		if (image.offset === this.#lastOffset && this.#last.state !== "starting") return;
		const step = balanceStep(image, this.#cluster.context);
		const { logger } = this.#ports;
		if (step.state === "starting") {
			logger.info("moving replicas to even out the brokers", { partitions: step.partitions });
			this.#cluster.write(step.records, `the replicas are uneven, and ${AUTO_REPLICA_REBALANCE} is set`);
		} else if (step.state !== this.#last.state) {
			if (step.state === "paused") logger.info("balancing of replicas is paused", { reason: step.reason });
			if (step.state === "even") logger.info("replicas are even");
		}
		this.#last = step;
		this.#lastOffset = image.offset;
	}
	#removeIdleThrottle() {
		const image = this.#cluster.image();
		const nowMs = this.#ports.clock.nowMs();
		const configs = throttlingConfigs(image);
		if (configs === void 0 || countPartitions(image).reassigning > 0) this.#idle = void 0;
		else if (this.#idle?.configs !== configs) this.#idle = {
			configs,
			sinceMs: nowMs
		};
		if (this.#idle === void 0 || nowMs - this.#idle.sinceMs < THROTTLE_IDLE_MS_MAX) return;
		this.#ports.logger.info("throttle of reassignments is removed: none is in progress");
		this.#cluster.write([throttleRecord(void 0)]);
	}
};
// packages/cluster/controller/src/brokers/broker-liveness.ts
var BrokerLiveness = class {
	#sessionTimeoutMs;
	#sessions = /* @__PURE__ */ new Map();
	constructor(sessionTimeoutMs) {
		this.#sessionTimeoutMs = sessionTimeoutMs;
	}
	follow(image, nowMs) {
		for (const [brokerId, session] of this.#sessions) {
			const broker = image.brokers.get(brokerId);
			if (broker === void 0 || broker.fenced || broker.brokerEpoch !== session.brokerEpoch) this.#sessions.delete(brokerId);
		}
		for (const { brokerId, brokerEpoch, fenced } of image.brokers.values()) if (!fenced && !this.#sessions.has(brokerId)) this.#sessions.set(brokerId, {
			brokerEpoch,
			deadlineMs: nowMs + this.#sessionTimeoutMs
		});
	}
	heard(brokerId, brokerEpoch, nowMs) {
		const session = this.#sessions.get(brokerId);
		if (session?.brokerEpoch === brokerEpoch) session.deadlineMs = Math.max(session.deadlineMs, nowMs + this.#sessionTimeoutMs);
	}
	delay(durationMs, nowMs) {
		const latestMs = nowMs + this.#sessionTimeoutMs;
		for (const session of this.#sessions.values()) session.deadlineMs = Math.min(session.deadlineMs + durationMs, latestMs);
	}
	expired(nowMs) {
		return [...this.#sessions].filter(([, { deadlineMs }]) => deadlineMs <= nowMs).map(([brokerId]) => brokerId);
	}
	has(brokerId, brokerEpoch) {
		return this.#sessions.get(brokerId)?.brokerEpoch === brokerEpoch;
	}
};
// packages/cluster/controller/src/brokers/broker-watch.ts
const TICK_MS = 100;
const TICK_LATE_MS_MAX = 25;
const PROBES_REFUSED = 2;
const PROBE_GAP_MS = 20;
const PROBE_GAP_MS_MAX = 500;
var BrokerWatch = class {
	#ports;
	#times;
	#cluster;
	#liveness;
	#connections = /* @__PURE__ */ new Map();
	#probing = /* @__PURE__ */ new Set();
	#timers = [];
	#ended = false;
	constructor(ports, times, cluster) {
		this.#ports = ports;
		this.#times = times;
		this.#cluster = cluster;
		this.#liveness = new BrokerLiveness(times.sessionTimeoutMs);
		this.#liveness.follow(cluster.committed, ports.clock.nowMs());
		this.#tickAfter(TICK_MS);
		this.#timers.push(ports.timers.after(times.connectGraceMs, () => this.#probeAbsent()));
	}
	end() {
		this.#ended = true;
		for (const timer of this.#timers) timer.cancel();
		this.#timers = [];
		for (const { stream, lastSequence } of this.#connections.values()) {
			stream.send(refusal("NOT_CONTROLLER", lastSequence, this.#cluster));
			stream.close();
		}
		this.#connections.clear();
	}
	heartbeat(stream, request) {
		const broker = this.#cluster.projected.brokers.get(request.brokerId);
		if (broker === void 0 || broker.brokerEpoch !== request.brokerEpoch) {
			this.#refuseRun(stream, request.sequence, broker === void 0 ? "BROKER_ID_NOT_REGISTERED" : "STALE_BROKER_EPOCH");
			return;
		}
		const { brokerId, brokerEpoch } = broker;
		this.#liveness.heard(brokerId, brokerEpoch, this.#ports.clock.nowMs());
		const connection = this.#connections.get(brokerId);
		if (connection?.stream === stream && connection.brokerEpoch === brokerEpoch) connection.lastSequence = request.sequence;
		else this.#connections.set(brokerId, {
			stream,
			brokerEpoch,
			lastSequence: request.sequence
		});
		if (request.wantsShutdown) {
			if (!broker.shuttingDown) this.#cluster.beginShutdown(brokerId);
		} else if (broker.fenced && !broker.shuttingDown && request.ready && request.appliedOffset >= brokerEpoch) this.#cluster.unfence(brokerId);
		if (this.#cluster.projected.brokers.get(brokerId) === this.#cluster.committed.brokers.get(brokerId)) this.#respond(brokerId);
	}
	#refuseRun(stream, sequence, code) {
		this.#cluster.confirmLeadership().then(() => stream.send(refusal(code, sequence, this.#cluster)), (error) => {
			if (error instanceof RequestError) stream.send(refusal("NOT_CONTROLLER", sequence, this.#cluster));
			else this.#ports.stopProcess(error);
		});
	}
	disconnected(stream) {
		for (const [brokerId, connection] of this.#connections) {
			if (connection.stream !== stream) continue;
			this.#connections.delete(brokerId);
			this.#probe(brokerId, connection.brokerEpoch);
		}
	}
	applied(delta) {
		if (delta.brokers.length === 0) return;
		this.#liveness.follow(this.#cluster.committed, this.#ports.clock.nowMs());
		for (const { brokerId } of delta.brokers) this.#respond(brokerId);
	}
	#respond(brokerId) {
		const connection = this.#connections.get(brokerId);
		const broker = this.#cluster.committed.brokers.get(brokerId);
		if (connection === void 0 || broker === void 0) return;
		if (broker.brokerEpoch !== connection.brokerEpoch) {
			if (broker.brokerEpoch > connection.brokerEpoch) connection.stream.send(refusal("STALE_BROKER_EPOCH", connection.lastSequence, this.#cluster));
			return;
		}
		connection.stream.send({
			sequence: connection.lastSequence,
			sessionTimeoutMs: this.#times.sessionTimeoutMs,
			fenced: broker.fenced,
			mayShutDown: broker.shuttingDown,
			errorCode: 0,
			controllerId: this.#cluster.leaderId,
			controllerEpoch: this.#cluster.term,
			committedOffset: this.#cluster.committed.offset
		});
	}
	#tickAfter(delayMs) {
		const dueMs = this.#ports.clock.nowMs() + delayMs;
		this.#timers[0] = this.#ports.timers.after(delayMs, () => {
			const nowMs = this.#ports.clock.nowMs();
			const lateMs = nowMs - dueMs;
			if (lateMs > TICK_LATE_MS_MAX) this.#liveness.delay(lateMs, nowMs);
			this.#tickAfter(TICK_MS);
			if (this.#liveness.expired(nowMs).length > 0) this.#ports.timers.afterPoll(() => this.#expire(nowMs));
		});
	}
	#expire(nowMs) {
		if (this.#ended) return;
		const cause = `no heartbeat for ${secondsText(this.#times.sessionTimeoutMs)}`;
		for (const brokerId of this.#liveness.expired(nowMs)) this.#fence(brokerId, {
			reason: "session expired",
			cause
		});
	}
	#fence(brokerId, { reason, cause }) {
		const broker = this.#cluster.projected.brokers.get(brokerId);
		if (broker === void 0 || broker.fenced) return;
		const fields = {
			brokerId,
			brokerEpoch: broker.brokerEpoch,
			reason
		};
		if (broker.shuttingDown) this.#ports.logger.info("broker stopped", fields);
		else this.#ports.logger.warn("broker fenced", fields);
		this.#cluster.fence(brokerId, cause);
	}
	#probeAbsent() {
		for (const { brokerId, brokerEpoch, fenced } of this.#cluster.projected.brokers.values()) if (!fenced && !this.#connections.has(brokerId)) this.#probe(brokerId, brokerEpoch);
	}
	#probe(brokerId, brokerEpoch) {
		const run = `${brokerId} in ${brokerEpoch}`;
		if (this.#probing.has(run)) return;
		this.#probing.add(run);
		this.#probeUntilKnown(brokerId, brokerEpoch).catch((error) => this.#ports.stopProcess(error)).finally(() => this.#probing.delete(run));
	}
	async #probeUntilKnown(brokerId, brokerEpoch) {
		let refused = 0;
		let gapMs = PROBE_GAP_MS;
		for (;;) {
			const broker = this.#absentBroker(brokerId, brokerEpoch);
			if (broker === void 0) return;
			const result = await this.#ports.rpc.probe(broker.grpcAddress, { timeoutMs: this.#times.probeTimeoutMs });
			refused = result === "refused" ? refused + 1 : 0;
			if (refused >= PROBES_REFUSED) break;
			if (result !== "refused") gapMs = Math.min(gapMs * 2, PROBE_GAP_MS_MAX);
			await new Promise((resolve) => this.#ports.timers.after(gapMs, resolve));
		}
		if (this.#absentBroker(brokerId, brokerEpoch) === void 0) return;
		this.#fence(brokerId, {
			reason: "address refuses connections",
			cause: "its address refuses connections"
		});
	}
	#absentBroker(brokerId, brokerEpoch) {
		const broker = this.#cluster.projected.brokers.get(brokerId);
		if (this.#ended || broker === void 0 || broker.fenced || broker.brokerEpoch !== brokerEpoch) return void 0;
		return this.#connections.has(brokerId) ? void 0 : broker;
	}
};
function refusal(code, sequence, cluster) {
	return {
		sequence,
		sessionTimeoutMs: 0,
		fenced: true,
		mayShutDown: false,
		errorCode: errorNumber(code),
		controllerId: cluster.leaderId,
		controllerEpoch: cluster.term,
		committedOffset: cluster.committed.offset
	};
}
// packages/cluster/controller/src/metadata-feed/committed-log.ts
const ENTRIES_MAX$1 = 1e4;
const BYTES_MAX = 16777216;
var CommittedLog = class {
	#entries = [];
	#bytes = 0;
	#before = {
		offset: 0,
		epoch: 0
	};
	get endOffset() {
		return this.#before.offset + this.#entries.length + 1;
	}
	append(entry) {
		assert(entry.offset === this.endOffset, "entries are appended without a gap", {
			offset: entry.offset,
			endOffset: this.endOffset
		});
		this.#entries.push(entry);
		this.#bytes += entry.bytes.length;
		if (this.#entries.length > ENTRIES_MAX$1 || this.#bytes > BYTES_MAX) this.#trim(Math.ceil(this.#entries.length / 2));
	}
	reset(before) {
		this.#entries = [];
		this.#bytes = 0;
		this.#before = {
			offset: before.offset,
			epoch: before.epoch
		};
	}
	epochAt(offset) {
		if (offset === this.#before.offset) return this.#before.epoch;
		return this.#entries[offset - this.#before.offset - 1]?.epoch;
	}
	at(offset) {
		return present(this.#entries[offset - this.#before.offset - 1], "a committed entry");
	}
	#trim(count) {
		const dropped = this.#entries.slice(0, count);
		this.#entries = this.#entries.slice(count);
		for (const { bytes } of dropped) this.#bytes -= bytes.length;
		this.#before = present(dropped.at(-1), "a trimmed entry");
	}
};
// packages/cluster/controller/src/metadata-feed/metadata-feed.ts
const MESSAGE_BYTES_MAX = 262144;
const ENTRY_BYTES = 64;
var MetadataFeed = class {
	#source;
	#stream;
	#onEnd;
	#followerId = -1;
	#nextOffset;
	#claimed;
	#snapshot;
	#creditBytes = 0;
	#closed = false;
	constructor(source, stream, onEnd) {
		this.#source = source;
		this.#stream = stream;
		this.#onEnd = onEnd;
	}
	get followerId() {
		return this.#followerId;
	}
	onMessage(request) {
		if (this.#closed) return;
		this.#creditBytes += request.creditBytes;
		if (this.#nextOffset === void 0 && this.#claimed === void 0) this.#begin(request);
		else this.pump(false);
	}
	onReady() {
		this.pump(false);
	}
	onClose() {
		this.#closed = true;
		this.#onEnd(this);
	}
	pump(idle) {
		if (this.#closed || !this.#placed()) return;
		while (this.#creditBytes > 0 && this.#stream.ready()) if (this.#snapshot !== void 0) this.#sendSnapshotChunk();
		else if (!this.#sendBatches()) break;
		if (idle && this.#source.inContact && this.#snapshot === void 0 && this.#stream.ready() && this.#nextOffset === this.#source.log.endOffset) this.#stream.send(this.#batches([]));
	}
	#begin(request) {
		this.#followerId = request.nodeId;
		const { clusterId } = this.#source;
		if (request.clusterId !== "" && clusterId !== "" && request.clusterId !== clusterId) {
			this.#refuse(`Node ${request.nodeId} belongs to cluster ${request.clusterId}; these controllers serve ${clusterId}. Point it at its own controllers.`);
			return;
		}
		this.#claimed = {
			offset: request.appliedOffset,
			epoch: request.appliedEpoch
		};
		this.pump(true);
	}
	#placed() {
		if (this.#claimed === void 0) return this.#nextOffset !== void 0;
		const { offset, epoch } = this.#claimed;
		const { log, image } = this.#source;
		if (offset >= log.endOffset) return false;
		const known = log.epochAt(offset);
		if (known !== void 0 && known !== epoch) {
			this.#refuse(`Node ${this.#followerId} has applied metadata offset ${offset} of epoch ${epoch}, which was committed here in epoch ${known}: its metadata comes from another history. Check that these are its controllers, then delete its copy of the metadata.`);
			return false;
		}
		this.#claimed = void 0;
		this.#nextOffset = offset + 1;
		if (known === void 0) this.#pin(image);
		return true;
	}
	#pin(image) {
		const batches = imageToBatches(image);
		const first = batches.next();
		this.#snapshot = {
			image,
			batches,
			next: first.done === true ? void 0 : first.value
		};
	}
	#sendSnapshotChunk() {
		const snapshot = this.#snapshot;
		if (snapshot?.next === void 0) return;
		const { offset, epoch } = snapshot.image;
		const bytes = encodeBatch(snapshot.next.records, 0);
		const following = snapshot.batches.next();
		const last = following.done === true;
		snapshot.next = last ? void 0 : following.value;
		this.#creditBytes -= bytes.length + ENTRY_BYTES;
		this.#stream.send({ part: {
			kind: "snapshot",
			value: {
				offset,
				epoch,
				batch: bytes,
				last
			}
		} });
		if (!last) return;
		this.#snapshot = void 0;
		this.#nextOffset = offset + 1;
	}
	#sendBatches() {
		const { log, image } = this.#source;
		let offset = this.#nextOffset ?? log.endOffset;
		if (log.epochAt(offset - 1) === void 0) {
			this.#pin(image);
			return true;
		}
		const batches = [];
		let bytes = 0;
		while (offset < log.endOffset) {
			const entry = log.at(offset);
			if (batches.length > 0 && bytes + entry.bytes.length > MESSAGE_BYTES_MAX) break;
			batches.push({
				offset: entry.offset,
				epoch: entry.epoch,
				batch: entry.bytes
			});
			bytes += entry.bytes.length + ENTRY_BYTES;
			offset++;
		}
		if (batches.length === 0) return false;
		this.#nextOffset = offset;
		this.#creditBytes -= bytes;
		this.#stream.send(this.#batches(batches));
		return true;
	}
	#batches(batches) {
		return { part: {
			kind: "batches",
			value: {
				batches,
				committedOffset: this.#source.log.endOffset - 1
			}
		} };
	}
	#refuse(message) {
		this.#closed = true;
		this.#stream.close({
			code: "failed",
			message
		});
	}
};
// packages/cluster/controller/src/metadata-writer.ts
const IN_FLIGHT_MAX = 1e3;
var MetadataWriter = class {
	#ports;
	#log;
	#reactions;
	#plantedBugs;
	#quorum;
	#committed = EMPTY_IMAGE;
	#leading;
	#batchesWritten = 0;
	#recordsWritten = 0;
	constructor(ports, log, reactions, plantedBugs) {
		this.#ports = ports;
		this.#log = log;
		this.#reactions = reactions;
		this.#plantedBugs = plantedBugs;
	}
	attach(quorum) {
		this.#quorum = quorum;
	}
	get committed() {
		return this.#committed;
	}
	get projected() {
		return this.#leading?.projected ?? this.#committed;
	}
	get clusterId() {
		return this.#quorum?.clusterId;
	}
	get leaderId() {
		return this.#quorum?.state.leaderId ?? -1;
	}
	get leading() {
		return this.#leading !== void 0;
	}
	get inFlightCount() {
		return this.#leading?.inFlight.length ?? 0;
	}
	get written() {
		return {
			batches: this.#batchesWritten,
			records: this.#recordsWritten
		};
	}
	async submit(decide, cause) {
		const leading = this.#requireLeading();
		if (leading.inFlight.length >= IN_FLIGHT_MAX) throw new RequestError("REQUEST_TIMED_OUT", "The controller is overloaded. Nothing was changed; try again.");
		let decision;
		try {
			decision = decide(leading.projected);
		} catch (error) {
			if (error instanceof RequestError) await this.#confirm(leading);
			throw error;
		}
		const { records, respond } = decision;
		const written = records.length > 0 ? this.write(records, cause) : void 0;
		const offset = leading.projected.offset;
		await (written?.settled ?? this.#confirm(leading));
		return respond(offset);
	}
	write(records, cause) {
		const leading = this.#requireLeading();
		assert(this.#quorum !== void 0, "a leader has a quorum");
		const timestampMs = this.#ports.clock.wallMs();
		const batch = {
			version: 1,
			records,
			timestampMs
		};
		const offset = this.#quorum.state.logEnd + 1;
		const { image, delta } = applyBatch(leading.projected, batch, {
			offset,
			epoch: leading.term
		});
		const { index, committed } = this.#quorum.propose(encodeBatch(records, timestampMs));
		assert(index === offset, "a batch is proposed at the offset for which it was applied", {
			index,
			offset
		});
		const { promise, resolve, reject } = deferred();
		leading.projected = image;
		const settle = {
			done: resolve,
			lost: reject
		};
		leading.inFlight.push({
			offset: index,
			image,
			delta,
			origin: {
				timestampMs,
				cause
			},
			settled: promise,
			settle
		});
		this.#batchesWritten++;
		this.#recordsWritten += records.length;
		committed.catch((error) => reject(error instanceof RequestError ? error : outcomeUnknown(error)));
		return { settled: promise };
	}
	confirmLeadership() {
		assert(this.#quorum !== void 0, "a leader has a quorum");
		return confirmsLeadership(this.#committed.features) && !this.#plantedBugs.has("deposed-controller-answers") ? this.#quorum.confirmLeadership() : Promise.resolve();
	}
	async #confirm(leading) {
		await Promise.all([this.confirmLeadership(), leading.inFlight.at(-1)?.settled]);
	}
	onCommitted(entries) {
		for (const entry of entries) this.#apply(entry);
	}
	onSnapshot(bytes) {
		assert(this.#leading === void 0, "a leader never loads a snapshot");
		const image = decodeSnapshot$1(bytes);
		assert(image.offset >= this.#committed.offset, "a snapshot is not older than what is applied", { offset: image.offset });
		this.#committed = image;
		this.#log.reset(image);
		this.#reactions.onSnapshot(image);
	}
	takeSnapshot() {
		return {
			bytes: encodeSnapshot$1(this.#committed),
			index: this.#committed.offset
		};
	}
	onLeadership(change) {
		const before = this.#leading;
		this.#leading = void 0;
		if (before !== void 0) {
			for (const { settle } of before.inFlight) settle.lost(outcomeUnknown());
			this.#reactions.onFollowing();
		}
		if (!change.leader) return;
		const { term, cause } = change;
		this.#leading = {
			term,
			projected: this.#committed,
			inFlight: []
		};
		this.#reactions.onLeading(term, cause);
	}
	#apply({ index, term, kind, payload }) {
		const at = {
			offset: index,
			epoch: term
		};
		const own = this.#leading?.inFlight[0];
		if (own?.offset === index && this.#leading?.term === term) {
			this.#leading.inFlight.shift();
			this.#append(at, payload, own.image);
			this.#reactions.onApplied(own.image, own.delta, own.origin);
			own.settle.done();
			return;
		}
		if (kind === "data") {
			assert(this.#leading === void 0, "only the leader writes in its term", {
				index,
				term
			});
			const batch = decodeBatch(payload);
			const { image, delta } = applyBatch(this.#committed, batch, at);
			this.#append(at, payload, image);
			this.#reactions.onApplied(image, delta, {
				timestampMs: batch.timestampMs,
				cause: void 0
			});
			return;
		}
		this.#append(at, /* @__PURE__ */ new Uint8Array(), advanceImage(this.#committed, at));
		if (this.#leading?.inFlight.length === 0) this.#leading.projected = this.#committed;
	}
	#append(at, bytes, image) {
		assert(image.offset === at.offset, "the image has the offset of its entry", {
			...at,
			imageOffset: image.offset
		});
		this.#committed = image;
		this.#log.append({
			...at,
			bytes
		});
	}
	#requireLeading() {
		if (this.#leading === void 0) throw this.notController();
		return this.#leading;
	}
	notController() {
		const { leaderId, leaderAddress } = this.#quorum?.state ?? { leaderId: -1 };
		const where = leaderId < 0 ? "No controller is active now; try again in a moment." : `Ask controller ${leaderId}${leaderAddress === void 0 ? "" : ` at ${leaderAddress}`}.`;
		return new RequestError("NOT_CONTROLLER", `This node is not the active controller. ${where}`);
	}
};
function outcomeUnknown(cause) {
	return new RequestError("REQUEST_TIMED_OUT", "This node stopped being the active controller before the change was committed; it may still be committed. Check whether it took effect before you try again.", { cause });
}
function deferred() {
	let resolve = () => assert(false, "a promise runs its executor at once");
	let reject = () => assert(false, "a promise runs its executor at once");
	const promise = new Promise((done, failed) => {
		resolve = done;
		reject = failed;
	});
	promise.catch(() => void 0);
	return {
		promise,
		resolve,
		reject
	};
}
// packages/cluster/controller/src/stops/judge-stop.ts
const LINES_MAX = 20;
function judgeStop(question) {
	const { nodeId, reserved } = question;
	const reasons = [];
	const warnings = [];
	for (const group of groupsOf(question)) {
		const left = group.inSync.filter((id) => id !== nodeId && !reserved.has(id));
		const harm = group.harm(left);
		if (harm === void 0) continue;
		const causes = group.members.filter((id) => id !== nodeId && !left.includes(id)).map((id) => `${group.role} ${id} ${reserved.has(id) ? "has reserved a stop" : "is not in sync"}`);
		if (causes.length > 0) reasons.push(`${group.name} would ${harm}: ${causes.join(", ")}`);
		else warnings.push(`${group.name} will ${harm} while ${group.role} ${nodeId} is down`);
	}
	return {
		reasons: bounded(reasons),
		warnings: bounded(warnings)
	};
}
function* groupsOf({ nodeId, image, voters }) {
	if (voters.some((voter) => voter.nodeId === nodeId && voter.startedMs !== void 0)) yield quorumGroup(voters);
	if (!image.brokers.has(nodeId)) return;
	for (const topic of image.topics.values()) {
		const minimum = inSyncMinimum(image, topic.name);
		for (const partition of topic.partitions) {
			const name = () => `partition ${topic.name}/${partition.partition}`;
			if (partition.isr.includes(nodeId)) yield {
				name: name(),
				...partitionGroup(partition, minimum)
			};
			if (!isReassigning(partition)) continue;
			const moved = afterReassignment(partition);
			if (moved.isr.includes(nodeId)) yield {
				name: `${name()} after its reassignment`,
				...partitionGroup(moved, minimum)
			};
		}
	}
}
function quorumGroup(voters) {
	const majority = Math.floor(voters.length / 2) + 1;
	return {
		name: "the quorum",
		role: "controller",
		members: voters.map(({ nodeId }) => nodeId),
		inSync: voters.filter(({ isCaughtUp }) => isCaughtUp).map(({ nodeId }) => nodeId),
		harm: (left) => left.length < majority ? `lose its majority (${majority} of ${voters.length} voters)` : void 0
	};
}
function partitionGroup(partition, minimum) {
	return {
		role: "broker",
		members: originReplicas(partition).map(({ brokerId }) => brokerId),
		inSync: partition.isr,
		harm(left) {
			if (left.length === 0) return "have no leader";
			if (meetsMinimum(left, partition, minimum)) return void 0;
			const minIsr = effectiveMinIsr(minimum.minInsyncReplicas, partition);
			if (left.length < minIsr) return `fall under min.insync.replicas (${minIsr})`;
			return `fall under min.insync.zones (${minimum.minInsyncZones})`;
		}
	};
}
function afterReassignment(partition) {
	const replicas = targetReplicas(partition);
	const isr = replicas.map(({ brokerId }) => brokerId);
	return {
		...partition,
		replicas,
		isr,
		addingReplicas: [],
		removingReplicas: []
	};
}
function bounded(lines) {
	if (lines.length <= LINES_MAX) return lines;
	return [...lines.slice(0, LINES_MAX), `and ${lines.length - LINES_MAX} more partitions`];
}
// packages/cluster/controller/src/stops/stop-reservations.ts
const NO_RUN = -1;
const NOT_STORED = "below level 8 of metadata.version the reservation is lost when the active controller changes: stop one node at a time";
var StopReservations = class {
	#ports;
	#durationMs;
	#cluster;
	#held = /* @__PURE__ */ new Map();
	constructor(ports, durationMs, cluster) {
		this.#ports = ports;
		this.#durationMs = durationMs;
		this.#cluster = cluster;
		for (const reservation of cluster.projected().stopReservations.values()) this.#hold(reservation);
	}
	decide({ nodeId, validateOnly }, { voters, observers }) {
		const image = this.#cluster.projected();
		if (!image.brokers.has(nodeId) && !observers.includes(nodeId) && !voters.some((each) => each.nodeId === nodeId)) throw new RequestError("BROKER_ID_NOT_REGISTERED", `Node ${nodeId} is neither a broker nor a controller of this cluster. Check its id.`);
		for (const { reservation } of this.#held.values()) if (hasRestarted(reservation, image, voters)) this.#release(reservation.nodeId);
		const { reasons, warnings } = judgeStop({
			nodeId,
			image,
			voters,
			reserved: new Set(this.#held.keys())
		});
		const allowed = reasons.length === 0;
		const reserves = allowed && !validateOnly;
		if (reserves) {
			this.#hold(reservationOf(nodeId, image, voters, Math.floor(this.#ports.clock.wallMs())));
			this.#ports.logger.info("stop reserved", {
				nodeId,
				durationMs: this.#durationMs
			});
		}
		const response = {
			allowed,
			reasons,
			warnings: reserves && !allowsDeploymentFeatures(image.features) ? [...warnings, NOT_STORED] : warnings,
			reservedMs: reserves ? this.#durationMs : 0
		};
		return {
			records: this.#unwritten(),
			respond: () => response
		};
	}
	end() {
		for (const nodeId of this.#held.keys()) this.#release(nodeId);
	}
	#hold(reservation) {
		const { nodeId } = reservation;
		this.#release(nodeId);
		const timer = this.#ports.timers.after(this.#durationMs, () => {
			this.#release(nodeId);
			const records = this.#unwritten();
			if (records.length > 0) this.#cluster.write(records);
		});
		this.#held.set(nodeId, {
			reservation,
			timer
		});
	}
	#release(nodeId) {
		this.#held.get(nodeId)?.timer.cancel();
		this.#held.delete(nodeId);
	}
	#unwritten() {
		const { features, stopReservations: stored } = this.#cluster.projected();
		if (!allowsDeploymentFeatures(features)) return [];
		const records = [];
		for (const nodeId of stored.keys()) if (!this.#held.has(nodeId)) records.push({ record: {
			kind: "removeStopReservation",
			value: { nodeId }
		} });
		for (const { reservation: value } of this.#held.values()) {
			const old = stored.get(value.nodeId);
			if (!(old?.brokerEpoch === value.brokerEpoch && old.controllerStartedMs === value.controllerStartedMs)) records.push({ record: {
				kind: "stopReservation",
				value
			} });
		}
		return records;
	}
};
function reservationOf(nodeId, image, voters, wallMs) {
	const voter = voters.find((each) => each.nodeId === nodeId);
	return {
		nodeId,
		brokerEpoch: image.brokers.get(nodeId)?.brokerEpoch ?? NO_RUN,
		controllerStartedMs: voter === void 0 ? NO_RUN : voter.startedMs ?? wallMs
	};
}
function hasRestarted({ nodeId, brokerEpoch, controllerStartedMs }, image, voters) {
	const broker = image.brokers.get(nodeId);
	const voter = voters.find((each) => each.nodeId === nodeId);
	const isBrokerBack = broker === void 0 || broker.brokerEpoch > brokerEpoch;
	if (voter === void 0) return isBrokerBack;
	const isRolledBack = voter.startedMs === 0 && controllerStartedMs > 0;
	return isBrokerBack && (isRolledBack || (voter.startedMs ?? NO_RUN) > controllerStartedMs);
}
// packages/cluster/controller/src/timeline/batch-events.ts
const VERDICTS = {
	unspecified: "in an unknown state",
	clean: "in order",
	"crashed-intact": "intact after a crash",
	damaged: "damaged",
	new: "new and empty"
};
function batchEvents(image, delta, cause) {
	const ofBrokers = delta.brokers.flatMap((each) => brokerEvents(each, cause?.text ?? ""));
	const [first] = ofBrokers;
	const isProposal = cause === void 0 ? first === void 0 : cause.isProposal === true;
	const changes = /* @__PURE__ */ new Map();
	for (const { before, after } of delta.partitions) {
		const topic = topicById(image, after.topicId)?.name;
		if (before === void 0 || topic === void 0) continue;
		const isMoved = !sameIds(idsOf(before), idsOf(after));
		const isRecordedByLeader = isProposal && !isMoved && before.leader === after.leader;
		const hasEnded = isReassigning(before) && !isReassigning(after);
		const all = [
			...reassignment(before, after),
			...isRecordedByLeader ? [] : isrChanges(before, after),
			...election(before, after)
		];
		for (const { kind, summary, nodeIds } of all) getOrCreate(changes, `${orderOf(kind)}${hasEnded ? "e" : ""}-${nodeIds.join(".")}-${summary}`, () => {
			const by = first?.nodeIds ?? (cause?.brokerId === void 0 ? [] : [cause.brokerId]);
			const text = partitionCause(first, cause, hasEnded);
			return {
				happening: {
					kind,
					summary,
					cause: text,
					nodeIds: [...nodeIds, ...by]
				},
				topics: new AffectedTopics()
			};
		}).topics.add(topic, after.partition);
	}
	const sorted = [...changes].sort(([left], [right]) => left < right ? -1 : 1);
	const all = [...ofBrokers, ...sorted.map(([, { happening, topics }]) => ({
		...happening,
		topics: topics.sorted()
	}))];
	const counts = /* @__PURE__ */ new Map();
	return new Map(all.map((happening) => {
		const order = orderOf(happening.kind);
		counts.set(order, (counts.get(order) ?? 0) + 1);
		return [`${order}${counts.get(order)}`, happening];
	}));
}
function orderOf(kind) {
	if (kind.startsWith("broker-")) return "b";
	return kind.startsWith("reassignment-") ? "c" : kind.startsWith("leader-") ? "e" : "i";
}
function partitionCause(ofBroker, cause, hasEnded) {
	if (ofBroker !== void 0) return ofBroker.cause === "" ? "" : `${ofBroker.summary}: ${ofBroker.cause}`;
	if (cause?.isProposal !== true) return cause?.text ?? "";
	return hasEnded ? "the new replicas of the reassignment are in sync" : `broker ${cause.brokerId} gave up leading: its disk is nearly full`;
}
function brokerEvents({ brokerId, before, after }, cause) {
	const event = (kind, what, why = cause) => {
		return {
			kind,
			summary: `broker ${brokerId} ${what}`,
			cause: why,
			nodeIds: [brokerId]
		};
	};
	if (after === void 0) return [event("broker-unregistered", "was unregistered")];
	if (before === void 0) return [event("broker-registered", "joined the cluster", directoriesText(after))];
	const ended = (why) => before.shuttingDown ? event("broker-stopped", "has stopped", why) : event("broker-fenced", "was fenced", why);
	if (before.brokerEpoch !== after.brokerEpoch) {
		const registered = event("broker-registered", "registered again", directoriesText(after));
		return before.fenced ? [registered] : [ended("it registered again before its session had expired"), registered];
	}
	if (before.fenced !== after.fenced) return [after.fenced ? ended(cause) : event("broker-unfenced", "was unfenced")];
	return after.shuttingDown && !before.shuttingDown ? [event("broker-stopping", "is shutting down")] : [];
}
function directoriesText({ directories, offlineDirectories }) {
	const offline = new Set(offlineDirectories.map(({ directoryId }) => directoryId));
	const states = directories.map(({ directoryId, verdict }) => offline.has(directoryId) ? "offline" : VERDICTS[verdict]);
	if (states.length === 1) return `it reports its data directory as ${states.join()}`;
	return `it reports of its data directories ${[...new Set(states)].map((state) => `${states.filter((each) => each === state).length} as ${state}`).join(", ")}`;
}
function election(before, { leader }) {
	if (before.leader === leader) return [];
	if (leader === -1) return [{
		kind: "leader-lost",
		summary: `broker ${before.leader} stopped leading, and no replica could be elected`,
		nodeIds: [before.leader]
	}];
	const hadLeader = before.leader !== -1;
	const isUnclean = !hadLeader && !before.isr.includes(leader) && !before.elr.includes(leader);
	const how = hadLeader ? ` in place of broker ${before.leader}` : isUnclean ? ", though it may lack records" : "";
	const nodeIds = hadLeader ? [leader, before.leader] : [leader];
	return [{
		kind: "leader-elected",
		summary: `broker ${leader} became the leader${how}`,
		nodeIds
	}];
}
function isrChanges(before, after) {
	const left = before.isr.filter((id) => !after.isr.includes(id));
	const joined = after.isr.filter((id) => !before.isr.includes(id));
	return [...left.map((id) => ({
		kind: "isr-shrunk",
		summary: `broker ${id} left the ISR`,
		nodeIds: [id]
	})), ...joined.map((id) => ({
		kind: "isr-expanded",
		summary: `broker ${id} joined the ISR`,
		nodeIds: [id]
	}))];
}
function reassignment(before, after) {
	const targetOf = (state) => targetReplicas(state).map(({ brokerId }) => brokerId);
	const isSameTarget = sameIds(targetOf(before), targetOf(after));
	if (isReassigning(after)) {
		if (isSameTarget) return [];
		const { addingReplicas: adding, removingReplicas: removing } = after;
		return [{
			kind: "reassignment-started",
			summary: `a reassignment began${movesText({
				adding,
				removing
			})}`,
			nodeIds: [...adding, ...removing]
		}];
	}
	if (isSameTarget && !isReassigning(before)) return [];
	const origin = idsOf(before).filter((id) => !before.addingReplicas.includes(id));
	const adding = idsOf(after).filter((id) => !origin.includes(id));
	const removing = origin.filter((id) => !idsOf(after).includes(id));
	if (adding.length + removing.length > 0) return [{
		kind: "reassignment-ended",
		summary: `a reassignment was completed${movesText({
			adding,
			removing
		})}`,
		nodeIds: [...adding, ...removing]
	}];
	return [{
		kind: "reassignment-ended",
		summary: isReassigning(before) ? "a reassignment was cancelled" : "the order of the replicas was changed",
		nodeIds: [...before.addingReplicas, ...before.removingReplicas]
	}];
}
function movesText({ adding, removing }) {
	const part = (word, ids) => ids.length === 0 ? "" : `, ${word} ${brokersText([...ids].sort((left, right) => left - right))}`;
	return `${part("adding", adding)}${part("removing", removing)}`;
}
function idsOf({ replicas }) {
	return replicas.map(({ brokerId }) => brokerId);
}
function sameIds(left, right) {
	return left.length === right.length && left.every((id, index) => id === right[index]);
}
// packages/cluster/controller/src/timeline/problem-starts.ts
var ProblemStarts = class {
	#fenced = /* @__PURE__ */ new Map();
	#topics = /* @__PURE__ */ new Map();
	#image = EMPTY_IMAGE;
	restart(image) {
		this.#fenced.clear();
		this.#topics.clear();
		this.#image = image;
	}
	applied(image, delta, timeMs) {
		for (const { brokerId, before, after } of delta.brokers) if (after?.fenced !== true) this.#fenced.delete(brokerId);
		else if (before?.fenced !== true) this.#fenced.set(brokerId, timeMs);
		for (const { topicId } of delta.topicsDeleted) this.#topics.delete(topicId);
		const changed = /* @__PURE__ */ new Map();
		for (const { after } of delta.partitions) getOrCreate(changed, after.topicId, () => []).push(after.partition);
		for (const [topicId, partitions] of delta.configs.length > 0 ? this.#topics : []) changed.set(topicId, [...changed.get(topicId) ?? [], ...partitions.keys()]);
		for (const [topicId, partitions] of changed) this.#judge(image, topicId, partitions, timeMs);
		this.#image = image;
	}
	list() {
		const all = [...this.#fenced].map(([brokerId, sinceMs]) => ProblemStart.create({
			kind: "broker-fenced",
			brokerId,
			sinceMs
		}));
		for (const [topicId, partitions] of this.#topics) {
			const alike = /* @__PURE__ */ new Map();
			for (const [partition, starts] of partitions) for (const [kind, sinceMs] of starts) {
				const create = () => ({
					kind,
					sinceMs,
					topicId,
					brokerId: 0,
					partitions: []
				});
				getOrCreate(alike, `${kind} ${sinceMs}`, create).partitions.push(partition);
			}
			for (const each of alike.values()) all.push(each);
		}
		return all;
	}
	#judge(image, topicId, partitions, timeMs) {
		const [before, after] = [problemsIn(this.#image, topicId), problemsIn(image, topicId)];
		const known = this.#topics.get(topicId) ?? /* @__PURE__ */ new Map();
		for (const partition of partitions) {
			const starts = /* @__PURE__ */ new Map();
			for (const problem of after(partition)) {
				const sinceMs = before(partition).includes(problem) ? known.get(partition)?.get(problem) : timeMs;
				if (sinceMs !== void 0) starts.set(problem, sinceMs);
			}
			if (starts.size > 0) known.set(partition, starts);
			else known.delete(partition);
		}
		if (known.size > 0) this.#topics.set(topicId, known);
		else this.#topics.delete(topicId);
	}
};
function problemsIn(image, topicId) {
	const topic = topicById(image, topicId);
	if (topic === void 0) return () => [];
	const minimum = inSyncMinimum(image, topic.name);
	return (partition) => {
		const state = topic.partitions[partition];
		return state === void 0 ? [] : partitionProblems(state, minimum);
	};
}
// packages/cluster/controller/src/timeline/controller-timeline.ts
const WAIT_MS_MAX = 1e4;
var ControllerTimeline = class {
	#timers;
	#nodeId;
	#timeline;
	#starts = new ProblemStarts();
	#waits = /* @__PURE__ */ new Set();
	constructor({ clock, timers }, nodeId, committed) {
		this.#timers = timers;
		this.#nodeId = nodeId;
		this.#timeline = new Timeline(clock, `c${nodeId}`, () => committed().offset);
		this.#timeline.onChange(() => this.endWaits());
	}
	applied(image, delta, { timestampMs, cause }) {
		const timeMs = Math.floor(timestampMs);
		this.#starts.applied(image, delta, timeMs);
		for (const [key, happening] of batchEvents(image, delta, cause)) this.#timeline.derive(happening, {
			id: `m${image.offset}-${key}`,
			timeMs
		});
	}
	loaded(snapshot) {
		this.#starts.restart(snapshot);
	}
	elected(term, { text, predecessorId }) {
		const summary = `controller ${this.#nodeId} became the active controller in epoch ${term}`;
		const nodeIds = predecessorId === void 0 ? [this.#nodeId] : [this.#nodeId, predecessorId];
		this.#timeline.record({
			kind: "controller-elected",
			summary,
			cause: text,
			nodeIds
		});
	}
	endWaits() {
		for (const end of [...this.#waits]) end();
	}
	handlers(requireLeading) {
		const timeline = this.#timeline;
		return [
			unaryHandler(TimelineService.readEvents, async ({ after, waitMs }) => {
				requireLeading();
				const found = timeline.read(after);
				if (waitMs === 0 || after?.run !== timeline.run || found.next?.sequence !== after.sequence) return found;
				await this.#wait(Math.min(waitMs, WAIT_MS_MAX));
				return timeline.read(after);
			}),
			unaryHandler(TimelineService.writeEvents, async ({ copies }) => {
				requireLeading();
				if (copies !== void 0) timeline.merge(copies, "broker");
				return { run: timeline.run };
			}),
			unaryHandler(TimelineService.listProblemStarts, async () => {
				requireLeading();
				return { starts: this.#starts.list() };
			})
		];
	}
	#wait(waitMs) {
		return new Promise((resolve) => {
			const end = () => {
				timer.cancel();
				this.#waits.delete(end);
				resolve();
			};
			const timer = this.#timers.after(waitMs, end);
			this.#waits.add(end);
		});
	}
};
// packages/cluster/controller/src/quorum-controller.ts
const FEEDS_MAX = 1e3;
const FEED_IDLE_MS = 500;
var QuorumController = class {
	log = new CommittedLog();
	writer;
	timeline;
	context;
	controllerId;
	#ports;
	#config;
	#times;
	#feeds = /* @__PURE__ */ new Set();
	#idleTimer;
	#watch;
	#stops;
	#balancer;
	#term = 0;
	#pumping = false;
	#counts = {
		elections: 0,
		uncleanElections: 0,
		fencings: 0,
		batchesApplied: 0,
		imageCopies: 0
	};
	constructor(ports, config, times) {
		this.#ports = ports;
		this.#config = config;
		this.#times = times;
		this.controllerId = config.nodeId;
		this.context = {
			random: ports.random,
			plantedBugs: config.plantedBugs ?? NO_BUGS
		};
		this.writer = new MetadataWriter(ports, this.log, this, this.context.plantedBugs);
		this.timeline = new ControllerTimeline(ports, config.nodeId, () => this.committed);
		this.#idleAfter();
	}
	get committed() {
		return this.writer.committed;
	}
	get projected() {
		return this.writer.projected;
	}
	get leaderId() {
		return this.writer.leaderId;
	}
	get term() {
		return this.#term;
	}
	get image() {
		return this.committed;
	}
	get balancing() {
		return this.#balancer?.state;
	}
	get inContact() {
		return this.leaderId !== -1;
	}
	get clusterId() {
		return this.writer.clusterId ?? "";
	}
	get stops() {
		return present(this.#stops, "the stop reservations of the active controller");
	}
	get counts() {
		return {
			...this.#counts,
			feeds: this.#feeds.size
		};
	}
	submit(decide, cause) {
		return this.writer.submit((image) => decide(image, this.context), cause);
	}
	heartbeats(stream) {
		return {
			onMessage: (request) => {
				if (this.#watch !== void 0) this.#watch.heartbeat(stream, request);
				else {
					stream.send(refusal("NOT_CONTROLLER", request.sequence, this));
					stream.close();
				}
			},
			onReady: () => void 0,
			onClose: () => this.#watch?.disconnected(stream)
		};
	}
	follow(stream) {
		const feed = new MetadataFeed(this, stream, (ended) => this.#feeds.delete(ended));
		if (this.#feeds.size < FEEDS_MAX) this.#feeds.add(feed);
		else stream.close({
			code: "overloaded",
			message: `This controller already has ${FEEDS_MAX} followers. Use another one.`
		});
		return feed;
	}
	onApplied(image, delta, origin) {
		this.timeline.applied(image, delta, origin);
		for (const { before, after } of delta.partitions) {
			if (before === void 0 || before.leader === after.leader) continue;
			this.#counts.elections++;
			if (before.leader === -1 && ![...before.isr, ...before.elr].includes(after.leader) && this.writer.leading) this.#counts.uncleanElections++;
		}
		for (const { before, after } of delta.brokers) if (before?.fenced === false && after?.fenced === true) this.#counts.fencings++;
		this.#counts.batchesApplied++;
		this.#counts.imageCopies += delta.copies.images;
		this.#watch?.applied(delta);
		if (delta.configs.length > 0) this.#balancer?.schedule();
		this.#pumpAtEndOfTurn();
	}
	onSnapshot(image) {
		this.timeline.loaded(image);
		this.#pumpAtEndOfTurn();
	}
	onLeading(term, cause) {
		this.timeline.elected(term, cause);
		this.#term = term;
		this.#ports.logger.info("active controller", {
			term,
			offset: this.committed.offset
		});
		if (this.committed.clusterId === "") {
			assert(this.writer.clusterId !== void 0, "a leader belongs to a cluster");
			this.#write(foundCluster(this.writer.clusterId, this.#config.initialConfigs ?? /* @__PURE__ */ new Map()));
		}
		this.#watch = new BrokerWatch(this.#ports, this.#times, this);
		this.#stops = new StopReservations(this.#ports, this.#times.stopReservationMs, {
			projected: () => this.projected,
			write: (records) => this.#write(records)
		});
		this.#balancer = new Balancer(this.#ports, this.#times, {
			context: this.context,
			image: () => this.projected,
			write: (records, cause) => this.#write(records, cause)
		});
	}
	onFollowing() {
		this.#ports.logger.info("no longer the active controller", { term: this.#term });
		this.timeline.endWaits();
		this.#stops?.end();
		this.#stops = void 0;
		this.#balancer?.end();
		this.#balancer = void 0;
		this.#watch?.end();
		this.#watch = void 0;
	}
	fence(brokerId, cause) {
		this.#write(fenceBroker(this.projected, brokerId, this.context), cause);
	}
	unfence(brokerId) {
		this.#write(unfenceBroker(this.projected, brokerId, this.context), "it is ready and sends heartbeats");
	}
	beginShutdown(brokerId) {
		this.#write(beginShutdown(this.projected, brokerId, this.context), "it was told to stop");
	}
	confirmLeadership() {
		return this.writer.confirmLeadership();
	}
	close() {
		this.timeline.endWaits();
		this.#stops?.end();
		this.#idleTimer?.cancel();
		this.#balancer?.end();
		this.#balancer = void 0;
		this.#watch?.end();
		this.#watch = void 0;
	}
	#write(records, cause = "") {
		try {
			this.writer.write(records, { text: cause });
		} catch (error) {
			if (!(error instanceof RequestError)) throw error;
			this.#ports.logger.warn("metadata batch refused", {
				err: error,
				records: records.length
			});
		}
	}
	#pumpAtEndOfTurn() {
		if (this.#pumping || this.#feeds.size === 0) return;
		this.#pumping = true;
		this.#ports.timers.endOfTurn(() => {
			this.#pumping = false;
			for (const feed of this.#feeds) feed.pump(false);
		});
	}
	#idleAfter() {
		this.#idleTimer = this.#ports.timers.after(FEED_IDLE_MS, () => {
			for (const feed of this.#feeds) feed.pump(true);
			this.#idleAfter();
		});
	}
};
// packages/cluster/controller/src/managers/acls.ts
const ACLS_MAX = 1e5;
const ENTRIES_MAX = 1e3;
const ITEMS_MAX$1 = 1e4;
const CHARACTERS_MAX = 2e6;
const VISITS_MAX = 1e6;
function createAcls(image, { acls }) {
	if (!allowsSecurityRecords(image.features)) throw new RequestError("UNSUPPORTED_VERSION", "ACLs need level 7 of metadata.version. Raise it first.");
	checkSize({
		count: acls.length,
		characters: charactersOf(acls)
	});
	const after = image.acls.edit();
	const records = [];
	const outcomes = acls.map((acl) => {
		const problem = aclProblem(acl);
		if (problem !== void 0) return refusal$1("INVALID_REQUEST", problem);
		if (after.has(acl)) return OK;
		if (after.size >= ACLS_MAX) return refusal$1("POLICY_VIOLATION", `A cluster has at most ${ACLS_MAX} ACLs. Delete some, or use prefixes.`);
		if (after.entriesLike(acl).length >= ENTRIES_MAX) return refusal$1("POLICY_VIOLATION", `A principal has at most ${ENTRIES_MAX} ACLs on one resource. Name fewer hosts.`);
		after.add(acl);
		records.push({ record: {
			kind: "acl",
			value: acl
		} });
		return OK;
	});
	return {
		records,
		respond: (metadataOffset) => ({
			metadataOffset,
			outcomes
		})
	};
}
function deleteAcls(image, { filters }) {
	checkSize({
		count: filters.length,
		characters: 0
	});
	let visits = 0;
	let size = {
		count: 0,
		characters: 0
	};
	const select = (filter) => {
		if (visits >= VISITS_MAX) throw new RequestError("POLICY_VIOLATION", "The request has too many filters without a resource or a principal. Send this one again.");
		const { selected, visited } = selectAcls(image.acls, filter);
		visits += visited;
		const larger = {
			count: size.count + selected.length,
			characters: size.characters + charactersOf(selected)
		};
		checkSize(larger);
		size = larger;
		return selected;
	};
	const results = filters.map((filter) => {
		const acls = attempt(() => select(filter));
		return acls instanceof RequestError ? {
			outcome: refusal$1(acls.code, acls.message),
			acls: []
		} : {
			outcome: OK,
			acls
		};
	});
	const deleted = new Map(results.flatMap(({ acls }) => acls).map((acl) => [aclKey(acl), acl]));
	return {
		records: Array.from(deleted.values(), (value) => ({ record: {
			kind: "removeAcl",
			value
		} })),
		respond: (metadataOffset) => ({
			metadataOffset,
			results
		})
	};
}
function checkSize({ count, characters }) {
	if (count <= ITEMS_MAX$1 && characters <= CHARACTERS_MAX) return;
	throw new RequestError("POLICY_VIOLATION", `One request changes at most ${ITEMS_MAX$1} ACLs with ${CHARACTERS_MAX} characters in their names. Split it.`);
}
function charactersOf(acls) {
	return acls.reduce((sum, { resourceName, principal }) => sum + resourceName.length + principal.length, 0);
}
// packages/cluster/controller/src/managers/client-quotas.ts
const CHANGES_MAX = 1e3;
const ENTITIES_MAX = 1e4;
const NAME_LENGTH_MAX = 255;
const WHOLE_RATES = /* @__PURE__ */ new Set([
	"producer_byte_rate",
	"consumer_byte_rate",
	"connection_creation_rate"
]);
const CLIENT_KEYS = [
	"producer_byte_rate",
	"consumer_byte_rate",
	"request_percentage",
	"controller_mutation_rate"
];
const IP_KEYS = ["connection_creation_rate"];
const INT_MAX = 2 ** 31 - 1;
function alterClientQuotas(image, { alterations, validateOnly }) {
	const count = alterations.reduce((sum, { changes }) => sum + changes.length, 0);
	if (count > CHANGES_MAX) throw new RequestError("INVALID_REQUEST", `${count} quotas are too many for one request: give at most ${CHANGES_MAX}.`);
	const named = /* @__PURE__ */ new Map();
	for (const { entity } of alterations) {
		const key = quotaEntityKey(entity);
		named.set(key, (named.get(key) ?? 0) + 1);
	}
	let entities = image.quotas.size;
	const records = [];
	const outcomes = alterations.map((alteration) => {
		const checked = attempt(() => {
			if (named.get(quotaEntityKey(alteration.entity)) !== 1) throw new RequestError("INVALID_REQUEST", "An entity is named twice in one request. Name it once.");
			if (entities >= ENTITIES_MAX && !image.quotas.has(quotaEntityKey(alteration.entity))) throw new RequestError("INVALID_REQUEST", `A cluster has quotas of at most ${ENTITIES_MAX} entities. Remove some.`);
			return quotaRecords(image, alteration);
		});
		if (checked instanceof RequestError) return refusal$1(checked.code, checked.message);
		records.push(...checked);
		if (checked.length > 0 && !image.quotas.has(quotaEntityKey(alteration.entity))) entities++;
		return OK;
	});
	return {
		records: validateOnly ? [] : records,
		respond: (metadataOffset) => ({
			metadataOffset,
			outcomes,
			notice: ""
		})
	};
}
function quotaRecords(image, { entity: parts, changes }) {
	const keys = keysFor(parts);
	const entity = quotaEntityOf(parts);
	const now = image.quotas.get(quotaEntityKey(entity))?.values;
	const values = /* @__PURE__ */ new Map();
	for (const change of changes) {
		const problem = changeProblem(keys, change);
		if (problem !== void 0) throw new RequestError("INVALID_REQUEST", problem);
		values.set(change.key, change.value);
	}
	return [...values].flatMap(([key, value]) => {
		return now?.get(key) === value ? [] : [{ record: {
			kind: "clientQuota",
			value: {
				entity,
				key,
				value
			}
		} }];
	});
}
function keysFor(entity) {
	const refuse = (message) => {
		throw new RequestError("INVALID_REQUEST", message);
	};
	const types = new Set(entity.map(({ type }) => type));
	if (entity.length === 0) refuse("A quota is for a user, a client-id, both, or an ip. Name one.");
	if (types.size < entity.length) refuse("An entity has a type twice. Give each type once.");
	for (const { type, name } of entity) {
		if (type !== "user" && type !== "client-id" && type !== "ip") refuse(`There is no entity of type ${JSON.stringify(type.slice(0, 64))}. Give user, client-id or ip.`);
		if (name === "") refuse(`The name of a ${type} is empty. Leave it out for the default.`);
		if ((name ?? "").length > NAME_LENGTH_MAX) refuse(`The name of a ${type} is longer than ${NAME_LENGTH_MAX}.`);
	}
	if (!types.has("ip")) return CLIENT_KEYS;
	if (types.size > 1) refuse("An ip is not combined with a user or a client-id.");
	const address = entity[0]?.name;
	if (address !== void 0 && !isIpAddress(address)) refuse(`${JSON.stringify(address)} is not an IP address. Host names are not resolved.`);
	return IP_KEYS;
}
function changeProblem(keys, { key, value }) {
	if (!keys.includes(key)) return `There is no quota ${JSON.stringify(key.slice(0, 64))} for such an entity. Give one of: ${keys.join(", ")}.`;
	if (value === void 0) return void 0;
	if (!(value > 0) || !Number.isFinite(value)) return `The quota ${key} must be greater than 0.`;
	if (!WHOLE_RATES.has(key)) return void 0;
	if (!Number.isSafeInteger(value)) return `The quota ${key} must be a whole number.`;
	return key === "connection_creation_rate" && value > INT_MAX ? `The quota ${key} is at most ${INT_MAX}.` : void 0;
}
// packages/cluster/controller/src/managers/configs.ts
const GROUP_ID_LENGTH_MAX = 4096;
function alterConfigs(image, request, context) {
	const refusals = /* @__PURE__ */ new Map();
	const taken = [];
	let changed = image;
	for (const [key, alteration] of alterations(request)) {
		const changes = attempt(() => plainChanges(changed, alteration));
		const after = changes instanceof RequestError ? changed : withConfigs(changed, changes);
		const problem = changes instanceof RequestError ? changes : durabilityProblem(changed, after, changes, context) ?? zonesProblem(changed, after, changes);
		if (problem !== void 0 || changes instanceof RequestError) {
			refusals.set(key, refusal$1(problem?.code ?? "INVALID_CONFIG", problem?.message ?? ""));
			continue;
		}
		changed = after;
		taken.push(...changes);
	}
	return {
		records: request.validateOnly ? [] : [...configRecords(taken), ...clearedElrs(changed, taken, context)],
		respond: (metadataOffset) => ({
			metadataOffset,
			outcomes: request.changes.map((change) => refusals.get(keyOf(change)) ?? OK),
			resourceOutcomes: request.resources.map((resource) => refusals.get(keyOf(resource)) ?? OK)
		})
	};
}
function alterations({ resources, changes }) {
	const found = /* @__PURE__ */ new Map();
	const of = (named) => {
		const key = keyOf(named);
		const alteration = found.get(key) ?? {
			resource: resourceOf(named),
			changes: [],
			replace: false
		};
		found.set(key, alteration);
		return alteration;
	};
	for (const resource of resources) of(resource).replace ||= resource.replace;
	for (const change of changes) of(change).changes.push(change);
	return found;
}
function plainChanges(image, { resource, changes, replace }) {
	checkResource(image, resource);
	const plain = changes.map((change) => plainChange(image, resource, change));
	for (const { name, value } of plain) {
		const problem = configProblem(resource.type, name, value) ?? validationConfigProblem(image, {
			name,
			value
		}) ?? skippedRecordsProblem(image, {
			name,
			value
		}) ?? groupConfigProblem(image, {
			name,
			value
		}) ?? mirrorConfigProblem(image, {
			name: resource.name,
			state: topicMirrorState(image, resource.name)
		}, {
			name,
			value
		});
		if (problem !== void 0) throw new RequestError("INVALID_CONFIG", problem);
		checkZonesAllowed(image, name, value);
		if (value !== void 0 && BALANCE_CONFIGS_OF_LEVEL_8.has(name) && !allowsDeploymentFeatures(image.features)) throw new RequestError("INVALID_CONFIG", `${name} needs level 8 of metadata.version. Raise it first.`);
	}
	const named = new Map(plain.map((change) => [change.name, change]));
	if (!replace) return [...named.values()];
	const others = [...image.configs.get(configResourceKey(resource))?.values.keys() ?? []].filter((name) => !named.has(name) && configDefinition(resource.type, name)?.isManaged !== true);
	const of = {
		resourceType: resource.type,
		resourceName: resource.name
	};
	return [...named.values(), ...others.map((name) => ConfigChange.create({
		...of,
		name
	}))];
}
function plainChange(image, resource, change) {
	if (change.listChange === "unspecified") {
		const { name, value } = change;
		return value === void 0 ? change : {
			...change,
			value: keptValue(resource.type, name, value)
		};
	}
	const found = describeConfigs(image, resource).find(({ name }) => name === change.name);
	if (found?.definition.type.kind !== "list") {
		const message = `${change.name} of a ${resource.type} is not a list: set it, or put it back to its default.`;
		throw new RequestError("INVALID_CONFIG", message);
	}
	const items = listValue(change.value ?? "");
	const kept = listValue(found.value ?? "").filter((item) => !items.includes(item));
	const value = change.listChange === "append" ? appended(listValue(found.value ?? ""), items) : kept;
	return {
		...change,
		value: value.join(","),
		listChange: "unspecified"
	};
}
function appended(before, items) {
	return [.../* @__PURE__ */ new Set([...before, ...items])];
}
function checkResource(image, { type, name }) {
	if (type === "topic" && topicByName(image, name) === void 0) throw new RequestError("UNKNOWN_TOPIC_OR_PARTITION", `There is no topic "${name}". Check the name.`);
	if (type === "broker" && !/^\d{1,9}$/.test(name)) throw new RequestError("INVALID_REQUEST", `"${name}" is not a broker id. Give a number; the default of all brokers is set on the cluster.`);
	if (type === "broker" && !image.brokers.has(Number(name))) throw new RequestError("BROKER_ID_NOT_REGISTERED", `Broker ${name} is not registered. Start it first.`);
	if (type === "cluster" && name !== "") throw new RequestError("INVALID_REQUEST", `The cluster has no name, but "${name}" was given. Leave it empty.`);
	if (type === "group" && (name === "" || name.length > GROUP_ID_LENGTH_MAX)) throw new RequestError("INVALID_REQUEST", `A group id has 1 to ${GROUP_ID_LENGTH_MAX} characters. Check the name.`);
	if (type === "group" && !allowsShareGroups(image.features)) throw new RequestError("UNSUPPORTED_VERSION", "Groups have configs from level 6 of metadata.version on. Raise it first.");
	if (type === "unspecified" || type === "founding") throw new RequestError("INVALID_REQUEST", "Resources of this type have no configs. Give topic, group, broker or cluster.");
}
function durabilityProblem(before, after, changes, { plantedBugs }) {
	if (!changes.some(({ name }) => name === "durability") || plantedBugs.has("replicated-topic-becomes-flushed")) return void 0;
	const harmed = [...before.topics.values()].map(({ name }) => name).find((name) => topicDurability(before, name) === "replicated" && topicDurability(after, name) === "flushed");
	if (harmed === void 0) return void 0;
	const message = `Topic ${harmed} has durability=replicated, so acknowledged records may not be on disk yet: it cannot become flushed. Create another topic and copy the records. To change the default of the cluster, first set durability=replicated on the topic itself.`;
	return new RequestError("INVALID_CONFIG", message);
}
function zonesProblem(before, after, changes) {
	return changes.some(({ name }) => name === "min.insync.zones") ? raisedZonesProblem(before, after) : void 0;
}
function clearedElrs(after, changes, context) {
	if (!changes.some(({ name }) => name === "min.insync.replicas" || name === "min.insync.zones")) return [];
	return partitionChanges(partitionsAfterMinIsrChange(after, electable(after, context)));
}
function withConfigs(image, changes) {
	const batch = {
		version: 1,
		records: configRecords(changes),
		timestampMs: 0
	};
	return applyBatch(image, batch, {
		offset: image.offset + 1,
		epoch: image.epoch
	}).image;
}
function configRecords(changes) {
	return changes.map(({ resourceType, resourceName, name, value }) => ({ record: {
		kind: "config",
		value: {
			resourceType,
			resourceName,
			name,
			value
		}
	} }));
}
function resourceOf({ resourceType, resourceName }) {
	return {
		type: resourceType,
		name: resourceName
	};
}
function keyOf(named) {
	return configResourceKey(resourceOf(named));
}
// packages/cluster/controller/src/managers/delegation-tokens.ts
const TOKENS_MAX = 1e4;
const TOKENS_PER_REQUESTER_MAX = 1e3;
const PRINCIPALS_LENGTH_MAX = 4096;
const REMOVALS_MAX = 1e3;
function createDelegationToken(image, { owner, requester, renewers, periodMs, maxLifetimeMs }, { random, wallMs }) {
	if (!allowsSecurityRecords(image.features)) throw new RequestError("UNSUPPORTED_VERSION", "Delegation tokens need level 7 of metadata.version. Raise it when all nodes are upgraded.");
	if ([
		owner,
		requester,
		...renewers
	].join("").length > PRINCIPALS_LENGTH_MAX) throw new RequestError("INVALID_REQUEST", `The principals of a token have at most ${PRINCIPALS_LENGTH_MAX} characters. Name fewer renewers.`);
	const all = [...image.tokens.values()];
	const live = all.filter(({ expiryTimestampMs }) => expiryTimestampMs > wallMs);
	if (live.length >= TOKENS_MAX || live.filter((each) => each.requester === requester).length >= TOKENS_PER_REQUESTER_MAX) throw new RequestError("POLICY_VIOLATION", `A cluster has at most ${TOKENS_MAX} tokens, and ${TOKENS_PER_REQUESTER_MAX} of one requester. Expire some.`);
	const maxTimestampMs = Math.min(wallMs + maxLifetimeMs, Number.MAX_SAFE_INTEGER);
	const token = {
		tokenId: randomUuid(random),
		owner,
		requester,
		renewers,
		issueTimestampMs: wallMs,
		expiryTimestampMs: Math.min(wallMs + periodMs, maxTimestampMs),
		maxTimestampMs
	};
	return {
		records: [...all.filter(({ expiryTimestampMs }) => expiryTimestampMs <= wallMs).slice(0, REMOVALS_MAX).map(removal), tokenRecord(token)],
		respond: (metadataOffset) => ({
			metadataOffset,
			token
		})
	};
}
function setDelegationTokenExpiry(image, { tokenId, principal, periodMs }, wallMs) {
	const before = image.tokens.get(tokenId);
	if (before === void 0) throw new RequestError("DELEGATION_TOKEN_NOT_FOUND", "There is no such token.");
	if (!mayRenewToken(before, principal)) throw new RequestError("DELEGATION_TOKEN_OWNER_MISMATCH", "Only its owner, requester and renewers may change a token.");
	if (periodMs >= 0 && before.expiryTimestampMs <= wallMs) throw new RequestError("DELEGATION_TOKEN_EXPIRED", "The token has expired. Create a new one.");
	const token = {
		...before,
		expiryTimestampMs: Math.min(wallMs + Math.max(0, periodMs), before.maxTimestampMs)
	};
	return {
		records: [periodMs < 0 ? removal(token) : tokenRecord(token)],
		respond: (metadataOffset) => ({
			metadataOffset,
			token
		})
	};
}
function removal({ tokenId }) {
	return { record: {
		kind: "removeDelegationToken",
		value: { tokenId }
	} };
}
// packages/cluster/controller/src/managers/producer-ids.ts
const BLOCK_SIZE = 1e3;
function allocateProducerIds(image, { brokerId, brokerEpoch }) {
	brokerInEpoch(image, brokerId, brokerEpoch);
	const firstProducerId = image.nextProducerId;
	return {
		records: [{ record: {
			kind: "producerIds",
			value: {
				brokerId,
				brokerEpoch,
				nextProducerId: firstProducerId + BLOCK_SIZE
			}
		} }],
		respond: () => ({
			firstProducerId,
			count: BLOCK_SIZE
		})
	};
}
// packages/cluster/controller/src/managers/scram-credentials.ts
const SECRET_BYTES_MAX = 1024;
const USER_LENGTH_MAX = 255;
const ITEMS_MAX = 100;
const CREDENTIALS_MAX = 1e4;
function alterScramCredentials(image, { deletions, upsertions }, crypto) {
	const items = [...deletions, ...upsertions];
	if (items.length > ITEMS_MAX) throw new RequestError("INVALID_REQUEST", `${items.length} credentials are too many for one request: give at most ${ITEMS_MAX}.`);
	const outcomes = /* @__PURE__ */ new Map();
	const seen = /* @__PURE__ */ new Set();
	const judge = (of, check) => {
		const problem = attempt(() => {
			checkNamed(of, seen);
			check();
		});
		if (!((outcomes.get(of.user) ?? OK) !== OK)) outcomes.set(of.user, problem === void 0 ? OK : refusal$1(problem.code, problem.message));
	};
	for (const deletion of deletions) judge(deletion, () => checkDeletion(image, deletion));
	let count = image.credentials.size;
	for (const upsertion of upsertions) judge(upsertion, () => {
		checkUpsertion(upsertion);
		if (!image.credentials.has(scramKey(upsertion)) && ++count > CREDENTIALS_MAX) throw new RequestError("UNACCEPTABLE_CREDENTIAL", `A cluster has at most ${CREDENTIALS_MAX} credentials. Remove some.`);
	});
	const isTaken = ({ user }) => outcomes.get(user) === OK;
	return {
		records: [...deletions.filter(isTaken).map(({ user, mechanism }) => {
			return { record: {
				kind: "removeScramCredential",
				value: {
					user,
					mechanism
				}
			} };
		}), ...upsertions.filter(isTaken).map((upsertion) => credentialRecord(crypto, upsertion))],
		respond: (metadataOffset) => ({
			metadataOffset,
			outcomes: [...outcomes].map(([user, outcome]) => ({
				user,
				outcome
			})),
			notice: ""
		})
	};
}
function credentialRecord(crypto, { user, mechanism, iterations, salt, saltedPassword }) {
	assert(mechanism !== "unspecified", "the mechanism was checked");
	const { storedKey, serverKey } = scramKeys(crypto, mechanism, saltedPassword);
	return { record: {
		kind: "scramCredential",
		value: {
			user,
			mechanism,
			iterations,
			salt,
			storedKey,
			serverKey
		}
	} };
}
function checkNamed(of, seen) {
	const { user, mechanism } = of;
	if (user === "") throw new RequestError("UNACCEPTABLE_CREDENTIAL", "The name of the user is empty.");
	if (user.length > USER_LENGTH_MAX) throw new RequestError("UNACCEPTABLE_CREDENTIAL", `The name of the user is longer than ${USER_LENGTH_MAX}.`);
	if (mechanism === "unspecified") throw new RequestError("UNSUPPORTED_SASL_MECHANISM", "There is no such mechanism. Give SCRAM-SHA-256 or SCRAM-SHA-512.");
	const key = scramKey(of);
	if (seen.has(key)) throw new RequestError("DUPLICATE_RESOURCE", "A credential is altered twice in one request. Name it once.");
	seen.add(key);
}
function checkDeletion(image, deletion) {
	if (image.credentials.has(scramKey(deletion))) return;
	throw new RequestError("RESOURCE_NOT_FOUND", "There is no such credential to delete.");
}
function checkUpsertion({ iterations, salt, saltedPassword }) {
	if (iterations < 4096) throw new RequestError("UNACCEPTABLE_CREDENTIAL", `Too few iterations: give at least ${SCRAM_ITERATIONS_MIN}.`);
	if (iterations > 16384) throw new RequestError("UNACCEPTABLE_CREDENTIAL", `Too many iterations: give at most ${SCRAM_ITERATIONS_MAX}.`);
	for (const [name, { length }] of [["salt", salt], ["salted password", saltedPassword]]) if (length === 0 || length > SECRET_BYTES_MAX) throw new RequestError("UNACCEPTABLE_CREDENTIAL", `The ${name} has ${length} bytes: give 1 to ${SECRET_BYTES_MAX}.`);
}
// packages/cluster/controller/src/stops/may-stop.ts
const ANSWER_TIMEOUT_MS = 5e3;
async function answerMayStop(controller, quorum, request) {
	if (!controller.writer.leading) throw controller.writer.notController();
	const voters = await quorum.voterStates();
	const observers = quorum.state.followers.filter(({ voter }) => !voter).map(({ replica }) => replica.nodeId);
	return await controller.submit(() => controller.stops.decide(request, {
		voters,
		observers
	}));
}
async function askMayStop({ rpc }, controller, quorum, request) {
	const { leaderId, leaderAddress } = quorum.state;
	const { controllerId } = controller;
	if (leaderId === controllerId || leaderAddress === void 0) return await answerMayStop(controller, quorum, request);
	const channel = rpc.connect(leaderAddress, {
		purpose: "control",
		clientId: `controller-${controllerId}`
	});
	try {
		return await channel.call(ControllerService.mayStop, request, { timeoutMs: ANSWER_TIMEOUT_MS });
	} catch (error) {
		throw error instanceof RpcError ? unanswered(leaderId, error) : error;
	} finally {
		channel.close();
	}
}
function unanswered(leaderId, cause) {
	if (cause.code !== "unimplemented") return new RequestError("REQUEST_TIMED_OUT", `Controller ${leaderId} did not answer: ${cause.message}`, { cause });
	const message = `The active controller ${leaderId} runs an older version, which does not know this request. Upgrade all controllers first.`;
	return new RequestError("UNSUPPORTED_VERSION", message, { cause });
}
// packages/cluster/controller/src/services.ts
function controllerHandlers(ports, controller, quorum) {
	const decided = (method, decide, causeOf) => unaryHandler(method, (request) => controller.submit((image, context) => decide(image, request, context), causeOf?.(request)));
	const requested = (what) => ({ text: `a client requested ${what}` });
	const service = ControllerService;
	return [
		decided(service.registerBroker, registerBroker),
		decided(service.alterPartition, alterPartition, ({ brokerId }) => ({
			text: "",
			brokerId,
			isProposal: true
		})),
		decided(service.reportReplicas, reportReplicas, ({ brokerId, replicas }) => {
			return {
				text: `broker ${brokerId} reported that its replica is ${[...new Set(replicas.map(({ fault }) => fault === "offline" ? "in a failed directory" : "damaged"))].sort().join(" or ")}`,
				brokerId
			};
		}),
		decided(service.allocateProducerIds, allocateProducerIds),
		decided(service.createTopics, createTopics),
		decided(service.deleteTopics, deleteTopics),
		decided(service.createPartitions, createPartitions),
		decided(service.alterConfigs, alterConfigs, () => requested("a change of configs")),
		decided(service.alterPartitionReassignments, alterPartitionReassignments, () => requested("other replicas")),
		decided(service.alterClientQuotas, alterClientQuotas),
		decided(service.alterScramCredentials, (image, request) => alterScramCredentials(image, request, ports.crypto)),
		decided(service.electLeaders, electLeaders, ({ unclean }) => requested(unclean ? "an unclean election" : "the preferred leader")),
		unaryHandler(service.updateFeatures, async (request) => {
			requireLeading(controller);
			const voters = await quorum.voterFeatures();
			return controller.submit((image) => updateFeatures(image, request, voters));
		}),
		decided(service.unregisterBroker, unregisterBroker, () => requested("its removal")),
		unaryHandler(service.mayStop, (request) => answerMayStop(controller, quorum, request)),
		decided(service.createAcls, createAcls),
		decided(service.deleteAcls, deleteAcls),
		decided(service.createDelegationToken, (image, request, { random }) => createDelegationToken(image, request, {
			random,
			wallMs: ports.clock.wallMs()
		})),
		decided(service.setDelegationTokenExpiry, (image, request) => setDelegationTokenExpiry(image, request, ports.clock.wallMs())),
		...controller.timeline.handlers(() => requireLeading(controller)),
		streamHandler(service.heartbeat, (stream) => controller.heartbeats(stream)),
		streamHandler(service.followMetadata, (stream) => controller.follow(stream)),
		unaryHandler(service.describeQuorum, async () => describeQuorum(controller, quorum)),
		unaryHandler(service.addVoter, async (voter) => {
			requireLeading(controller);
			await quorum.addVoter(voter);
			return {};
		}),
		unaryHandler(service.removeVoter, async (voter) => {
			requireLeading(controller);
			await quorum.removeVoter(voter);
			return {};
		})
	];
}
function requireLeading(controller) {
	if (!controller.writer.leading) throw controller.writer.notController();
}
function describeQuorum(controller, quorum) {
	const { leaderId, term, commitIndex, voters, followers, logEnd } = quorum.state;
	const seen = new Map(followers.map((follower) => [replicaName(follower.replica), follower]));
	const describe = (replica) => {
		const follower = seen.get(replicaName(replica));
		const own = replica.nodeId === controller.controllerId;
		return {
			nodeId: replica.nodeId,
			directoryId: replica.directoryId,
			address: replica.address,
			logEndOffset: own ? logEnd : follower?.matchIndex ?? -1,
			lastContactMs: own ? 0 : Math.round(follower?.silentMs ?? -1),
			behindMs: own && leaderId === controller.controllerId ? 0 : Math.round(follower?.behindMs ?? -1)
		};
	};
	return {
		clusterId: quorum.clusterId ?? "",
		leaderId,
		epoch: term,
		commitOffset: commitIndex,
		voters: voters.map(describe),
		observers: followers.filter(({ voter }) => !voter).map(({ replica }) => describe(replica)),
		nodeId: controller.controllerId
	};
}
// packages/cluster/controller/src/topic-metrics.ts
function* topicSamples(image) {
	const unfenced = [...image.brokers.values()].filter(({ fenced }) => !fenced);
	yield gauge("kafka_brokers", "Brokers that clients can use", unfenced.length);
	for (const { name, partitions } of image.topics.values()) yield gauge("kafka_topic_partitions", "Partitions of the topic", partitions.length, { topic: name });
	const prefix = "kafka_topic_partition";
	for (const { name, partitions } of image.topics.values()) for (const state of partitions) {
		const { leader, isr, replicas } = state;
		const labels = {
			topic: name,
			partition: String(state.partition)
		};
		const isPreferred = Number(leader === replicas[0]?.brokerId);
		const isUnder = Number(isr.length < replicationFactor(state));
		yield gauge(`${prefix}_leader`, "Id of the leader; -1 for none", leader, labels);
		yield gauge(`${prefix}_leader_is_preferred`, "1 if the first replica leads", isPreferred, labels);
		yield gauge(`${prefix}_replicas`, "Replicas of the partition", replicas.length, labels);
		yield gauge(`${prefix}_in_sync_replica`, "Members of the ISR", isr.length, labels);
		yield gauge(`${prefix}_under_replicated_partition`, "1 if the ISR lacks a replica", isUnder, labels);
	}
}
// packages/cluster/controller/src/controller.ts
const CLOSE_GRACE_MS = 500;
async function start(ports, config) {
	const times = controllerTimes(config);
	checkInitialConfigs(config.initialConfigs ?? /* @__PURE__ */ new Map());
	const controller = new QuorumController(ports, config, times);
	const quorum = await RaftQuorumNode.open(ports, quorumConfig(config), controller.writer);
	controller.writer.attach(quorum);
	const listener = await listen(ports, config, controller, quorum);
	const { address, voters } = addresses(config, listener.address);
	quorum.start({
		address,
		voters
	}).catch((error) => ports.stopProcess(error));
	return {
		address,
		metrics: {
			samples: () => controllerMetrics(controller, quorum),
			details: () => Promise.resolve(controller.writer.leading ? topicSamples(controller.committed) : [])
		},
		health: () => health(controller, quorum),
		inSync: () => inSync(quorum),
		mayStop: ({ validateOnly }) => askMayStop(ports, controller, quorum, {
			nodeId: config.nodeId,
			validateOnly
		}),
		inspect: () => ({
			image: controller.committed,
			active: controller.writer.leading,
			directoryId: quorum.directoryId,
			quorum: quorum.state,
			machine: quorum.machine
		}),
		async close() {
			await quorum.close();
			controller.close();
			await listener.close({ graceMs: CLOSE_GRACE_MS });
		}
	};
}
async function listen(ports, config, controller, quorum) {
	try {
		return await ports.rpc.listen({
			address: config.listenAddress,
			listener: "CONTROLLER",
			handlers: [...controllerHandlers(ports, controller, quorum), ...quorum.handlers]
		});
	} catch (error) {
		controller.close();
		await quorum.close();
		throw error;
	}
}
function quorumConfig({ nodeId, directory, clusterId, raftLimits, snapshotEntries, logFileBytes, plantedBugs }) {
	return {
		nodeId,
		directory,
		clusterId,
		features: SUPPORTED_FEATURES,
		...raftLimits === void 0 ? {} : { limits: raftLimits },
		...snapshotEntries === void 0 ? {} : { snapshotEntries },
		...logFileBytes === void 0 ? {} : { logFileBytes },
		...plantedBugs === void 0 ? {} : { plantedBugs }
	};
}
function addresses({ nodeId, advertisedAddress, initialVoters }, listened) {
	const voters = initialVoters.map((voter) => voter.nodeId === nodeId && voter.address.endsWith(":0") ? {
		nodeId,
		address: listened
	} : voter);
	const named = voters.find((voter) => voter.nodeId === nodeId)?.address;
	return {
		address: advertisedAddress ?? named ?? listened,
		voters
	};
}
function health(controller, quorum) {
	const { leaderId, commitIndex, term } = quorum.state;
	const { offset, clusterId } = controller.committed;
	return [{
		name: "quorum",
		ok: leaderId >= 0,
		detail: leaderId >= 0 ? `node ${leaderId} leads term ${term}` : leaderless(quorum)
	}, {
		name: "metadata",
		ok: clusterId !== "" && offset >= commitIndex,
		detail: `applied ${offset} of ${commitIndex}`
	}];
}
function inSync({ state, directoryId, isCaughtUp }) {
	const name = "voter";
	if (!state.voters.some((voter) => voter.directoryId === directoryId)) return {
		name,
		ok: false,
		detail: `directory ${directoryId} is no voter: add it with moldau cluster quorum add`
	};
	return {
		name,
		ok: isCaughtUp,
		detail: isCaughtUp ? "caught up" : `catching up, at offset ${state.commitIndex}`
	};
}
function leaderless({ complaint }) {
	return complaint === void 0 ? "no leader is known" : `no leader is known: ${complaint}`;
}
export { CONTROLLER_TIMES, QuorumDirectoryError, start };
