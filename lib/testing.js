import { DiskError, ERROR_CODES, ListenError, assert, byteLength, concatBytes, errorNumber, randomInteger, randomUuid, utf8Encode } from "./base.js";
import { GrpcRpc, NodeByteStreams, NodeRandom, NodeTimers, ZERO_UUID, createPartitions, createTopics, deleteRecords, deleteTopics, fetch, findCoordinator, heartbeat, initProducerId, joinGroup, leaveGroup, listOffsets, metadata, nativeChecksum, nodeCompression, nodeCrypto, offsetCommit, offsetFetch, pinoLogger, produce, syncGroup, systemClock, zstdMissing } from "./core.js";
import { HOST, findFreePorts, newIdentity, nodeProperties, openIdentity, planNodes } from "./supervisor.js";
import { start } from "./broker.js";
import { start as start$1 } from "./controller.js";
import { ConfigError, NodeDisk, brokerConfig, controllerConfig, nodeConfig, openLevelStore, readSettings } from "./node.js";
import { MoldauError, createClient } from "./client.js";
// packages/libraries/testing/src/clock/turnable-clock.ts
var TurnableClock = class {
	#onTurned = /* @__PURE__ */ new Set();
	#turnedMs = 0;
	#hastenedMs = 0;
	nowMs() {
		return systemClock.nowMs() + this.#turnedMs + this.#hastenedMs;
	}
	wallMs() {
		return systemClock.wallMs() + this.#turnedMs;
	}
	turn(ms) {
		this.#turnedMs += ms;
		for (const turned of this.#onTurned) turned();
	}
	hasten(ms) {
		this.#hastenedMs += ms;
		for (const turned of this.#onTurned) turned();
	}
	onTurned(turned) {
		this.#onTurned.add(turned);
		return () => this.#onTurned.delete(turned);
	}
};
// packages/libraries/testing/src/options.ts
const BROKERS_MAX = 9;
const CONTROLLERS = [
	1,
	3,
	5
];
const LOG_LEVELS = [
	"silent",
	"error",
	"warn",
	"info",
	"debug"
];
const NAMES$2 = /* @__PURE__ */ new Set([
	"brokers",
	"controllers",
	"topics",
	"disk",
	"settings",
	"logLevel"
]);
const OWN_SETTINGS = /* @__PURE__ */ new Set([
	"process.roles",
	"node.id",
	"cluster.id",
	"controller.quorum.voters",
	"listeners",
	"advertised.listeners",
	"admin.listener",
	"metadata.log.dir",
	"log.dirs"
]);
function checkOptions(options) {
	const { brokers = 1, controllers = 1, topics = [], disk = "memory", settings = {}, logLevel = "silent" } = options;
	for (const name of Object.keys(options)) if (!NAMES$2.has(name)) throw invalid(`unknown option ${name} of startCluster; the options are ${[...NAMES$2].join(", ")}`);
	if (!Number.isInteger(brokers) || brokers < 1 || brokers > BROKERS_MAX) throw invalid(`brokers must be a whole number from 1 to ${BROKERS_MAX}, not ${String(brokers)}`);
	if (!CONTROLLERS.includes(controllers)) throw invalid(`controllers must be one of ${CONTROLLERS.join(", ")}, not ${String(controllers)}`);
	if (!Array.isArray(topics)) throw invalid("topics must be a list of names or descriptions");
	if (typeof disk !== "string" || disk === "") throw invalid("disk must be 'memory' or a folder");
	if (!LOG_LEVELS.includes(logLevel)) throw invalid(`logLevel must be one of ${LOG_LEVELS.join(", ")}, not ${String(logLevel)}`);
	for (const name of Object.keys(settings)) if (OWN_SETTINGS.has(name)) throw invalid(`settings must not have ${name}: the cluster sets it for each node`);
}
function invalid(message, cause) {
	return new MoldauError("INVALID_ARGUMENT", message, { cause });
}
// packages/libraries/testing/src/pause.ts
const timers = new NodeTimers(systemClock);
const PAUSE_MS = 1;
function pause() {
	return new Promise((resolve) => {
		timers.after(PAUSE_MS, () => timers.afterPoll(resolve));
	});
}
// packages/libraries/testing/src/clock/test-clock.ts
const LOOK_MS = 50;
const LOOKS = 6;
const ADVANCE_MS_MAX = 31536e8;
var TestClock = class {
	#clock;
	#settled;
	constructor(clock, settled) {
		this.#clock = clock;
		this.#settled = settled;
	}
	now() {
		return this.#clock.wallMs();
	}
	async advance(ms) {
		if (!Number.isSafeInteger(ms) || ms < 0 || ms > ADVANCE_MS_MAX) throw invalid(`advance needs a whole number of ms from 0 to ${ADVANCE_MS_MAX}, not ${String(ms)}`);
		this.#clock.turn(ms);
		for (let look = 0; look < LOOKS; look++) {
			await pause();
			this.#clock.hasten(LOOK_MS);
		}
		await this.#settled();
	}
};
// packages/libraries/testing/src/topic-spec.ts
const NAMES$1 = /* @__PURE__ */ new Set([
	"name",
	"partitions",
	"replicationFactor",
	"assignments",
	"configs"
]);
function topicSpec(topic) {
	if (typeof topic === "string") return { name: topic };
	if (typeof topic !== "object" || typeof topic?.name !== "string") throw invalid(`topics must have names or descriptions with a name, not ${JSON.stringify(topic)}`);
	for (const name of Object.keys(topic)) if (!NAMES$1.has(name)) throw invalid(`unknown option ${name} of a topic; the options are ${[...NAMES$1].join(", ")}`);
	const configs = Object.entries(topic.configs ?? {}).map(([name, value]) => [name, String(value)]);
	return {
		...topic,
		configs: Object.fromEntries(configs)
	};
}
// packages/libraries/testing/src/embedded-cluster.ts
const READY_MS_MAX = 6e4;
const HASTE_MS = 10;
var EmbeddedCluster = class {
	kafka;
	bootstrap;
	clock;
	#nodes;
	#clock;
	#faults;
	#isKept;
	#clients = /* @__PURE__ */ new Set();
	#closing;
	constructor(nodes, of) {
		this.#nodes = nodes;
		this.#clock = of.clock;
		this.#faults = of.faults;
		this.#isKept = of.isKept;
		this.clock = new TestClock(of.clock, () => this.#untilReady(() => this.#running("broker")));
		const brokers = this.#of("broker").map(({ plan }) => plan);
		this.kafka = brokers.map(({ kafkaPort }) => `${HOST}:${kafkaPort}`);
		this.bootstrap = brokers.map(({ grpcPort }) => `${HOST}:${grpcPort}`);
	}
	async open() {
		const hasten = () => this.#clock.hasten(HASTE_MS);
		const controllers = this.#of("controller");
		for (const node of controllers.toReversed()) await node.start();
		await this.#untilReady(() => controllers, hasten);
		const brokers = this.#of("broker");
		await Promise.all(brokers.map((node) => node.start()));
		await this.#untilReady(() => brokers, hasten);
	}
	client(options = {}) {
		this.#checkOpen();
		const client = createClient({
			logger: pinoLogger({ level: "silent" }),
			...options,
			bootstrap: this.bootstrap
		});
		this.#clients.add(client);
		return client;
	}
	async createTopic(name, options = {}) {
		await this.createTopics([topicSpec({
			...options,
			name
		})]);
	}
	async createTopics(topics) {
		const client = this.client();
		try {
			await client.admin().createTopics(topics);
		} finally {
			this.#clients.delete(client);
			await client.close();
		}
		const offset = Math.max(...this.#running("broker").map((node) => node.appliedOffset));
		while (this.#running("broker").some((node) => node.appliedOffset < offset)) await pause();
	}
	inject(fault) {
		const { broker } = fault;
		const ids = this.#of("broker").map(({ plan }) => plan.id);
		if (broker !== void 0 && !ids.includes(broker)) throw invalid(`broker must be one of ${ids.join(", ")}, not ${String(broker)}`);
		return this.#faults.inject(fault);
	}
	async kill(id) {
		await this.#node(id, "running").kill();
	}
	async stop(id) {
		await this.#node(id, "running").stop();
	}
	async start(id) {
		const node = this.#node(id, "stopped");
		await node.start();
		if (2 * this.#running("controller").length > this.#of("controller").length) await this.#untilReady(() => [node]);
	}
	close() {
		this.#closing ??= this.#close();
		return this.#closing;
	}
	async [Symbol.asyncDispose]() {
		await this.close();
	}
	async #close() {
		await Promise.all([...this.#clients].map((client) => client.close({ drain: false })));
		if (this.#isKept) for (const role of ["broker", "controller"]) await Promise.all(this.#of(role).map((node) => node.stop()));
		await Promise.all(this.#nodes.map((node) => node.kill()));
		const failed = this.#nodes.find(({ failure }) => failure !== void 0);
		this.#nodes = [];
		if (failed?.failure !== void 0) throw failed.failure;
	}
	async #untilReady(nodes, waited = () => void 0) {
		const deadlineMs = systemClock.nowMs() + READY_MS_MAX;
		for (;;) {
			const waiting = nodes().find((node) => node.missing().length > 0);
			if (waiting === void 0) return;
			if (!waiting.isRunning) throw waiting.failure ?? /* @__PURE__ */ new Error(`${waiting.plan.name} was stopped before it was ready`);
			if (systemClock.nowMs() > deadlineMs) throw new Error(`${waiting.plan.name} is not ready after ${READY_MS_MAX} ms: ${waiting.missing().join("; ")}`);
			await pause();
			waited();
		}
	}
	#of(role) {
		return this.#nodes.filter(({ plan }) => plan.role === role);
	}
	#running(role) {
		return this.#of(role).filter(({ isRunning }) => isRunning);
	}
	#node(id, state) {
		this.#checkOpen();
		const node = this.#nodes.find(({ plan }) => plan.id === id);
		if (node === void 0) throw invalid(`id must be one of ${this.#nodes.map(({ plan }) => plan.id).sort((left, right) => left - right).join(", ")}, not ${String(id)}`);
		if (node.isRunning !== (state === "running")) throw invalid(`${node.plan.name} ${node.isRunning ? "is running already" : "is not running"}`);
		return node;
	}
	#checkOpen() {
		if (this.#closing !== void 0) throw new MoldauError("CLOSED", "the cluster is closed");
	}
};
// packages/libraries/testing/src/faults/refusals.ts
function refusal(_api, answer, askAgain) {
	return {
		answer: (of) => answer({
			...of,
			errorCode: errorNumber(of.error)
		}),
		askAgain
	};
}
const AFTER_APPEND = /* @__PURE__ */ new Set(["NOT_ENOUGH_REPLICAS_AFTER_APPEND", "REQUEST_TIMED_OUT"]);
const NONE = -1;
const NULLABLE_PROTOCOL_FROM = 7;
const COORDINATORS_FROM = 4;
const GROUPS_FROM = 8;
const REFUSALS = {
	Produce: refusal(produce, async ({ request, error, errorCode, serve }) => {
		if (AFTER_APPEND.has(error)) await serve();
		return { responses: request.topicData.map(({ name, topicId, partitionData }) => ({
			name,
			topicId,
			partitionResponses: partitionData.map(({ index }) => ({
				index,
				errorCode,
				baseOffset: NONE
			}))
		})) };
	}),
	Fetch: refusal(fetch, ({ request, errorCode }) => ({
		errorCode: 0,
		responses: request.topics.map(({ topic, topicId, partitions }) => ({
			topic,
			topicId,
			partitions: partitions.map(({ partition }) => ({
				partitionIndex: partition,
				errorCode,
				highWatermark: NONE,
				records: /* @__PURE__ */ new Uint8Array(0)
			}))
		}))
	}), ({ sessionEpoch }) => sessionEpoch > 0 ? {
		errorCode: errorNumber("FETCH_SESSION_ID_NOT_FOUND"),
		responses: []
	} : void 0),
	ListOffsets: refusal(listOffsets, ({ request, errorCode }) => ({ topics: request.topics.map(({ name, partitions }) => ({
		name,
		partitions: partitions.map(({ partitionIndex }) => ({
			partitionIndex,
			errorCode
		}))
	})) })),
	Metadata: refusal(metadata, async ({ errorCode, serve }) => {
		const answer = await serve();
		return {
			...answer,
			topics: answer.topics.map((topic) => ({
				...topic,
				errorCode,
				partitions: []
			}))
		};
	}),
	OffsetCommit: refusal(offsetCommit, ({ request, errorCode }) => ({ topics: request.topics.map(({ name, topicId, partitions }) => ({
		name,
		topicId,
		partitions: partitions.map(({ partitionIndex }) => ({
			partitionIndex,
			errorCode
		}))
	})) })),
	OffsetFetch: refusal(offsetFetch, ({ request, apiVersion, errorCode }) => {
		if (apiVersion >= GROUPS_FROM) return { groups: request.groups.map(({ groupId }) => ({
			groupId,
			topics: [],
			errorCode
		})) };
		const nothing = {
			committedOffset: NONE,
			metadata: "",
			errorCode
		};
		return {
			errorCode,
			topics: (request.topics ?? []).map(({ name, partitionIndexes }) => ({
				name,
				partitions: partitionIndexes.map((partitionIndex) => ({
					partitionIndex,
					...nothing
				}))
			}))
		};
	}),
	FindCoordinator: refusal(findCoordinator, ({ request, apiVersion, errorCode }) => {
		const nowhere = {
			nodeId: NONE,
			host: "",
			port: NONE,
			errorCode
		};
		if (apiVersion < COORDINATORS_FROM) return nowhere;
		return { coordinators: request.coordinatorKeys.map((key) => ({
			key,
			...nowhere
		})) };
	}),
	JoinGroup: refusal(joinGroup, ({ request, apiVersion, errorCode }) => ({
		errorCode,
		protocolName: apiVersion >= NULLABLE_PROTOCOL_FROM ? null : "",
		leader: "",
		memberId: request.memberId,
		members: []
	})),
	SyncGroup: refusal(syncGroup, ({ errorCode }) => ({
		errorCode,
		assignment: /* @__PURE__ */ new Uint8Array(0)
	})),
	Heartbeat: refusal(heartbeat, ({ errorCode }) => ({ errorCode })),
	LeaveGroup: refusal(leaveGroup, ({ errorCode }) => ({
		errorCode,
		members: []
	})),
	InitProducerId: refusal(initProducerId, ({ errorCode }) => ({
		errorCode,
		producerId: NONE,
		producerEpoch: NONE
	})),
	CreateTopics: refusal(createTopics, ({ request, errorCode }) => ({ topics: request.topics.map(({ name }) => ({
		name,
		topicId: ZERO_UUID,
		errorCode,
		configs: null
	})) })),
	DeleteTopics: refusal(deleteTopics, ({ request, errorCode }) => ({ responses: [...request.topicNames.map((name) => ({
		name,
		topicId: ZERO_UUID,
		errorCode
	})), ...request.topics.map(({ name, topicId }) => ({
		name,
		topicId,
		errorCode
	}))] })),
	CreatePartitions: refusal(createPartitions, ({ request, errorCode }) => ({ results: request.topics.map(({ name }) => ({
		name,
		errorCode
	})) })),
	DeleteRecords: refusal(deleteRecords, ({ request, errorCode }) => ({ topics: request.topics.map(({ name, partitions }) => ({
		name,
		partitions: partitions.map(({ partitionIndex }) => ({
			partitionIndex,
			errorCode,
			lowWatermark: NONE
		}))
	})) }))
};
// packages/libraries/testing/src/faults/faults.ts
const NAMES = /* @__PURE__ */ new Set([
	"api",
	"error",
	"times",
	"broker"
]);
var Faults = class {
	#pending = /* @__PURE__ */ new Set();
	inject(fault) {
		checkFault(fault);
		const pending = {
			fault,
			count: 0,
			left: fault.times ?? 1
		};
		this.#pending.add(pending);
		return {
			get count() {
				return pending.count;
			},
			cancel: () => this.#pending.delete(pending)
		};
	}
	interceptorOf(broker) {
		return (handler) => {
			const { name } = handler.api;
			if (!isApiName(name)) return handler;
			return {
				...handler,
				serve: (request, call) => this.#serve(handler, {
					name,
					broker
				}, request, call)
			};
		};
	}
	#serve(handler, of, request, call) {
		const found = [...this.#pending].find(({ fault }) => fault.api === of.name && (fault.broker ?? of.broker) === of.broker);
		if (found === void 0) return handler.serve(request, call);
		const { answer, askAgain } = REFUSALS[of.name];
		const first = askAgain?.(request);
		if (first !== void 0) return first;
		found.count++;
		if (--found.left <= 0) this.#pending.delete(found);
		const { error } = found.fault;
		if (of.name === "Produce" && isUnanswered(request)) {
			call.disconnect(`a produce with acks=0 is refused: ${error}`);
			return;
		}
		return answer({
			request,
			apiVersion: call.apiVersion,
			error,
			serve: async () => handler.serve(request, call)
		});
	}
};
function isUnanswered(request) {
	return typeof request === "object" && request !== null && "acks" in request && request.acks === 0;
}
function isApiName(name) {
	return Object.hasOwn(REFUSALS, name);
}
function checkFault(fault) {
	const { api, error, times = 1 } = fault;
	for (const name of Object.keys(fault)) if (!NAMES.has(name)) throw invalid(`unknown option ${name} of a fault; the options are ${[...NAMES].join(", ")}`);
	if (!isApiName(api)) throw invalid(`api must be one of ${Object.keys(REFUSALS).join(", ")}, not ${String(api)}`);
	if (!Object.hasOwn(ERROR_CODES, error)) throw invalid(`error must be the name of an error of Kafka's protocol, such as NOT_ENOUGH_REPLICAS, not ${String(error)}`);
	if (!(times === Number.POSITIVE_INFINITY || Number.isSafeInteger(times) && times > 0)) throw invalid(`times must be a whole number of at least 1, or Infinity, not ${String(times)}`);
}
// packages/libraries/testing/src/clock/turnable-timers.ts
var TurnableTimers = class {
	#clock;
	#life;
	#timers;
	#pending = /* @__PURE__ */ new Set();
	constructor(clock, life) {
		this.#clock = clock;
		this.#life = life;
		this.#timers = new NodeTimers(clock);
		const forget = clock.onTurned(() => this.#turned());
		life.atEnd(async () => {
			forget();
			for (const { timer } of this.#pending) timer.cancel();
			this.#pending.clear();
		});
	}
	after(delayMs, run) {
		if (this.#life.isOver) return { cancel: () => void 0 };
		const pending = {
			dueMs: this.#clock.nowMs() + delayMs,
			run,
			timer: this.#timers.after(delayMs, () => this.#fire(pending))
		};
		this.#pending.add(pending);
		return { cancel: () => {
			pending.timer.cancel();
			this.#pending.delete(pending);
		} };
	}
	endOfTurn(run) {
		this.#timers.endOfTurn(() => this.#whileAlive(run));
	}
	afterPoll(run) {
		this.#timers.afterPoll(() => this.#whileAlive(run));
	}
	#fire(pending) {
		this.#pending.delete(pending);
		this.#whileAlive(pending.run);
	}
	#whileAlive(run) {
		if (!this.#life.isOver) run();
	}
	#turned() {
		const nowMs = this.#clock.nowMs();
		for (const pending of [...this.#pending].sort((left, right) => left.dueMs - right.dueMs)) {
			pending.timer.cancel();
			pending.timer = this.#timers.after(Math.max(0, pending.dueMs - nowMs), () => this.#fire(pending));
		}
	}
};
// packages/libraries/testing/src/node/life.ts
var Life = class {
	#closers = /* @__PURE__ */ new Set();
	#underWay = /* @__PURE__ */ new Set();
	over;
	#isOver = false;
	#tellOver = () => void 0;
	#ending;
	constructor() {
		this.over = new Promise((resolve) => {
			this.#tellOver = () => resolve(void 0);
		});
	}
	get isOver() {
		return this.#isOver;
	}
	does(work) {
		if (this.#isOver) return new Promise(() => void 0);
		return new Promise((resolve, reject) => {
			const tell = (settle) => {
				if (!this.#isOver) settle();
			};
			this.#follow(work().then((value) => tell(() => resolve(value)), (error) => tell(() => reject(error))));
		});
	}
	atEnd(close) {
		if (this.#isOver) this.#close(close);
		else this.#closers.add(close);
		return () => this.#closers.delete(close);
	}
	end() {
		this.#ending ??= this.#end();
		return this.#ending;
	}
	async #end() {
		this.#isOver = true;
		this.#tellOver();
		for (const close of this.#closers) this.#close(close);
		while (this.#underWay.size > 0) await Promise.all(this.#underWay);
	}
	#close(close) {
		this.#follow(close().catch(() => void 0));
	}
	#follow(work) {
		const followed = work.finally(() => this.#underWay.delete(followed));
		this.#underWay.add(followed);
	}
};
// packages/libraries/testing/src/node/mortal-disk.ts
var MortalDisk = class {
	#life;
	#disk;
	constructor(life, disk) {
		this.#life = life;
		this.#disk = disk;
	}
	open(path, options) {
		return this.#life.does(async () => new MortalFile(this.#life, await this.#disk.open(path, options)));
	}
	makeDirectory(path) {
		return this.#life.does(() => this.#disk.makeDirectory(path));
	}
	list(path) {
		return this.#life.does(() => this.#disk.list(path));
	}
	rename(source, target) {
		return this.#life.does(() => this.#disk.rename(source, target));
	}
	removeFile(path) {
		return this.#life.does(() => this.#disk.removeFile(path));
	}
	removeDirectory(path) {
		return this.#life.does(() => this.#disk.removeDirectory(path));
	}
	syncDirectory(path) {
		return this.#life.does(() => this.#disk.syncDirectory(path));
	}
	lock(directory) {
		return this.#life.does(async () => {
			const lock = await this.#disk.lock(directory);
			const released = this.#life.atEnd(() => lock.release());
			return { release: () => {
				released();
				return this.#life.does(() => lock.release());
			} };
		});
	}
	space(path) {
		return this.#life.does(() => this.#disk.space(path));
	}
};
var MortalFile = class {
	path;
	#life;
	#file;
	#closed;
	constructor(life, file) {
		this.path = file.path;
		this.#life = life;
		this.#file = file;
		this.#closed = life.atEnd(() => file.close());
	}
	size() {
		return this.#life.does(() => this.#file.size());
	}
	read(position, into) {
		return this.#life.does(() => this.#file.read(position, into));
	}
	write(position, parts) {
		return this.#life.does(() => this.#file.write(position, parts));
	}
	sync() {
		return this.#life.does(() => this.#file.sync());
	}
	writeDurably(position, parts) {
		return this.#life.does(() => this.#file.writeDurably(position, parts));
	}
	truncate(size) {
		return this.#life.does(() => this.#file.truncate(size));
	}
	close() {
		this.#closed();
		return this.#life.does(() => this.#file.close());
	}
};
var MortalStore = class {
	#life;
	#store;
	#closed;
	constructor(life, store) {
		this.#life = life;
		this.#store = store;
		this.#closed = life.atEnd(() => store.close());
	}
	get(key) {
		return this.#life.does(() => this.#store.get(key));
	}
	write(changes, options) {
		return this.#life.does(() => this.#store.write(changes, options));
	}
	entries(range) {
		return this.#store.entries(range);
	}
	close() {
		this.#closed();
		return this.#life.does(() => this.#store.close());
	}
};
// packages/libraries/testing/src/node/mortal-network.ts
var MortalRpc = class {
	#life;
	#rpc;
	constructor(life, rpc) {
		this.#life = life;
		this.#rpc = rpc;
	}
	listen(options) {
		return mortalListener(this.#life, () => this.#rpc.listen(options));
	}
	connect(address, options) {
		return new MortalChannel(this.#life, this.#rpc.connect(address, options));
	}
	probe(address, options) {
		return this.#life.does(() => this.#rpc.probe(address, options));
	}
};
var MortalChannel = class {
	address;
	#life;
	#channel;
	#closed;
	constructor(life, channel) {
		this.address = channel.address;
		this.#life = life;
		this.#channel = channel;
		this.#closed = life.atEnd(async () => channel.close());
	}
	call(method, request, options) {
		return this.#life.does(() => this.#channel.call(method, request, options));
	}
	open(method, events) {
		return this.#channel.open(method, events);
	}
	close() {
		this.#closed();
		this.#channel.close();
	}
};
var MortalByteStreams = class {
	#life;
	#streams;
	constructor(life, streams) {
		this.#life = life;
		this.#streams = streams;
	}
	listen(options) {
		return mortalListener(this.#life, () => this.#streams.listen(options));
	}
	connect(address, events) {
		const stream = this.#streams.connect(address, {
			onBytes: (bytes) => events.onBytes(bytes),
			onReady: () => events.onReady(),
			onClose: (reason) => {
				closed();
				events.onClose(reason);
			}
		});
		const closed = this.#life.atEnd(async () => stream.destroy());
		return stream;
	}
};
function mortalListener(life, listen) {
	return life.does(async () => {
		const listener = await listen();
		const closed = life.atEnd(() => listener.close({ graceMs: 0 }));
		return {
			address: listener.address,
			close: async (options) => {
				await life.does(() => listener.close(options));
				closed();
			}
		};
	});
}
// packages/libraries/testing/src/node/cluster-node.ts
var ClusterNode = class {
	plan;
	#config;
	#machine;
	#surroundings;
	#life;
	#role;
	#failure;
	constructor(plan, config, machine, surroundings) {
		this.plan = plan;
		this.#config = config;
		this.#machine = machine;
		this.#surroundings = surroundings;
	}
	get isRunning() {
		return this.#life !== void 0 && !this.#life.isOver;
	}
	get failure() {
		return this.#failure;
	}
	missing() {
		if (this.#role === void 0 || !this.isRunning) return ["it is not listening"];
		return this.#role.health().filter(({ ok }) => !ok).map(({ name, detail }) => `${name}: ${detail}`);
	}
	get appliedOffset() {
		return this.#role?.inspect().image.offset ?? 0;
	}
	async start() {
		await this.kill();
		const life = new Life();
		this.#life = life;
		this.#role = void 0;
		this.#failure = void 0;
		const stopProcess = (reason) => {
			if (life.isOver) return;
			const why = reason instanceof Error ? reason.message : String(reason);
			this.#failure = new Error(`${this.plan.name} ended by itself: ${why}`, { cause: reason });
			life.end().catch((err) => this.#surroundings.logger.error("node does not stop", { err }));
		};
		try {
			this.#role = await Promise.race([this.#open(life, this.#ports(life, stopProcess)), life.over]);
		} catch (error) {
			await life.end();
			throw error;
		}
		if (this.#failure !== void 0) throw this.#failure;
	}
	async stop() {
		if (this.isRunning) await Promise.race([this.#role?.close(), this.#life?.over]);
		await this.kill();
	}
	async kill() {
		await this.#life?.end();
	}
	#open(life, ports) {
		if (this.plan.role === "controller") return start$1(ports, controllerConfig(this.#config));
		const config = brokerConfig(this.#config, ports);
		const { recordValidator } = config;
		if (recordValidator !== void 0) life.atEnd(() => recordValidator.close());
		const interceptor = this.#surroundings.faults.interceptorOf(this.plan.id);
		return start(ports, {
			...config,
			...config.kafka && { kafka: {
				...config.kafka,
				interceptor
			} }
		});
	}
	#ports(life, stopProcess) {
		const { clock, logThreshold } = this.#surroundings;
		const logger = this.#surroundings.logger.child({ node: this.plan.id });
		const { settings } = this.#config;
		const connectionLimits = {
			connectionsMax: settings.integer("max.connections"),
			connectionsPerAddressMax: settings.integer("max.connections.per.ip")
		};
		return {
			clock,
			timers: new TurnableTimers(clock, life),
			random: new NodeRandom(),
			disk: new MortalDisk(life, this.#machine.openDisk()),
			rpc: new MortalRpc(life, new GrpcRpc(clock, logger, connectionLimits)),
			byteStreams: new MortalByteStreams(life, new NodeByteStreams()),
			checksum: nativeChecksum,
			compression: nodeCompression,
			crypto: nodeCrypto,
			logger,
			logThreshold,
			openStore: (directory) => life.does(async () => new MortalStore(life, await this.#machine.openStore(directory))),
			stopProcess
		};
	}
};
// packages/verification/sim-host/src/ports/pooled-copy.ts
const SLAB_BYTES = 16384;
const POOLED_BYTES_MAX = 2048;
let slab = /* @__PURE__ */ new ArrayBuffer(SLAB_BYTES);
let usedBytes = 0;
function pooledCopy(parts) {
	const length = byteLength(parts);
	if (length > POOLED_BYTES_MAX) return concatBytes(parts);
	if (usedBytes + length > SLAB_BYTES) {
		slab = /* @__PURE__ */ new ArrayBuffer(SLAB_BYTES);
		usedBytes = 0;
	}
	const copy = new Uint8Array(slab, usedBytes, length);
	usedBytes += length;
	let at = 0;
	for (const part of parts) {
		copy.set(part, at);
		at += part.length;
	}
	return copy;
}
// packages/verification/sim-host/src/ports/sim-file-image.ts
var FileImage = class {
	#seen = new GrowingBytes();
	#durable = new GrowingBytes();
	#unsynced = [];
	#changeCount = 0;
	get size() {
		return this.#seen.size;
	}
	get changeCount() {
		return this.#changeCount;
	}
	read(position, into) {
		return this.#seen.read(position, into);
	}
	write(position, bytes) {
		this.#seen.write(position, bytes);
		this.#unsynced.push({
			kind: "write",
			position,
			bytes: pooledCopy([bytes])
		});
		this.#changeCount++;
	}
	truncate(size) {
		this.#seen.resize(size);
		this.#unsynced.push({
			kind: "truncate",
			size
		});
		this.#changeCount++;
	}
	sync(changeCount) {
		for (const change of this.#take(changeCount)) apply(this.#durable, change);
	}
	failSync(changeCount, random) {
		keepSome(this.#durable, this.#take(changeCount), random);
	}
	writePrefix(position, bytes, random) {
		const written = bytes.subarray(0, randomInteger(random, 0, bytes.length + 1));
		if (written.length > 0) this.write(position, written);
	}
	losePower(random) {
		keepSome(this.#durable, this.#take(this.#changeCount), random);
		this.#seen.become(this.#durable);
	}
	flipBit(position, bit) {
		assert(position < this.size && bit >= 0 && bit < 8, "a flipped bit must lie within the file", {
			position,
			bit,
			size: this.size
		});
		this.#seen.flipBit(position, bit);
		if (position < this.#durable.size) this.#durable.flipBit(position, bit);
		for (const change of this.#unsynced) if (change.kind === "write") flipWithin(change, position, bit);
	}
	#take(changeCount) {
		assert(changeCount <= this.#changeCount, "a sync must not cover future changes");
		const first = this.#changeCount - this.#unsynced.length;
		return this.#unsynced.splice(0, Math.max(0, changeCount - first));
	}
};
function flipWithin(change, position, bit) {
	const at = position - change.position;
	if (at >= 0 && at < change.bytes.length) change.bytes[at] = (change.bytes[at] ?? 0) ^ 1 << bit;
}
function apply(durable, change) {
	if (change.kind === "truncate") durable.resize(change.size);
	else durable.write(change.position, change.bytes);
}
function keepSome(durable, changes, random) {
	const keep = keepProbability(random);
	let writes = [];
	for (const change of changes) if (change.kind === "write") writes.push(change);
	else if (random.chance(keep)) {
		keepSectors(durable, writes, keep, random);
		durable.resize(change.size);
		writes = [];
	} else break;
	keepSectors(durable, writes, keep, random);
}
function keepProbability(random) {
	const draw = random.between(0, 4);
	if (draw < 1) return 0;
	return draw < 2 ? 1 : random.between(0, 1);
}
function keepSectors(durable, writes, keep, random) {
	if (writes.length === 0) return;
	const sectorBytes = random.chance(.5) ? 512 : 4096;
	const size = keptSize(durable.size, writes, keep, random);
	const touching = /* @__PURE__ */ new Map();
	for (const write of writes) {
		const end = write.position + write.bytes.length;
		for (let sector = Math.floor(write.position / sectorBytes); sector * sectorBytes < end; sector++) {
			const list = touching.get(sector);
			if (list === void 0) touching.set(sector, [write]);
			else list.push(write);
		}
	}
	if (durable.size < size) durable.resize(size);
	for (const [sector, list] of touching) {
		const end = Math.min(size, (sector + 1) * sectorBytes);
		for (const write of list) {
			if (!random.chance(keep)) break;
			const from = Math.max(write.position, sector * sectorBytes);
			const until = Math.min(write.position + write.bytes.length, end);
			if (from < until) durable.write(from, write.bytes.subarray(from - write.position, until - write.position));
		}
	}
}
function keptSize(size, writes, keep, random) {
	let kept = size;
	for (const write of writes) {
		if (!random.chance(keep)) break;
		kept = Math.max(kept, write.position + write.bytes.length);
	}
	return kept;
}
var GrowingBytes = class {
	#bytes = /* @__PURE__ */ new Uint8Array(0);
	size = 0;
	read(position, into) {
		const count = Math.max(0, Math.min(into.length, this.size - position));
		into.set(this.#bytes.subarray(position, position + count));
		return count;
	}
	write(position, bytes) {
		if (bytes.length === 0) return;
		if (position + bytes.length > this.size) this.resize(position + bytes.length);
		this.#bytes.set(bytes, position);
	}
	resize(size) {
		if (size > this.#bytes.length) {
			const grown = new Uint8Array(Math.max(size, this.#bytes.length * 2, 64));
			grown.set(this.#bytes.subarray(0, this.size));
			this.#bytes = grown;
		}
		if (size < this.size) this.#bytes.fill(0, size, this.size);
		this.size = size;
	}
	become(other) {
		this.#bytes = other.#bytes.slice(0, other.size);
		this.size = other.size;
	}
	flipBit(position, bit) {
		this.#bytes[position] = (this.#bytes[position] ?? 0) ^ 1 << bit;
	}
};
// packages/verification/sim-host/src/ports/sim-tree.ts
var Tree = class {
	#root = emptyDirectory();
	#pending = [];
	#sequence = 0;
	find(path) {
		let node = this.#root;
		for (const name of names(path)) {
			if (node?.kind !== "directory") return void 0;
			node = node.seen.get(name);
		}
		return node;
	}
	directory(path) {
		const node = this.find(path);
		if (node === void 0) throw treeError("ENOENT", path, "no such directory");
		if (node.kind !== "directory") throw treeError("EOTHER", path, "not a directory");
		return node;
	}
	createFile(path) {
		const file = {
			kind: "file",
			image: new FileImage()
		};
		this.#change([{
			...this.#place(path),
			node: file
		}]);
		return file;
	}
	makeDirectory(path) {
		let directory = this.#root;
		for (const name of names(path)) {
			let child = directory.seen.get(name);
			if (child === void 0) {
				child = emptyDirectory();
				this.#change([{
					directory,
					name,
					node: child
				}]);
			}
			if (child.kind !== "directory") throw treeError("EEXIST", path, "a file with this name exists");
			this.#sync(directory);
			directory = child;
		}
		return directory;
	}
	rename(source, target) {
		const node = this.find(source);
		if (node === void 0) throw treeError("ENOENT", source, "no such file or directory");
		const to = this.#place(target);
		const inTheWay = to.directory.seen.get(to.name);
		if (inTheWay !== void 0 && (inTheWay.kind === "directory" || node.kind === "directory")) throw treeError("EEXIST", target, "only a file can replace a file");
		const from = this.#place(source);
		this.#change([{
			...from,
			node: void 0
		}, {
			...to,
			node
		}]);
	}
	removeFile(path) {
		const node = this.find(path);
		if (node === void 0) throw treeError("ENOENT", path, "no such file");
		if (node.kind !== "file") throw treeError("EOTHER", path, "not a file");
		this.#change([{
			...this.#place(path),
			node: void 0
		}]);
	}
	removeDirectory(path) {
		const directory = this.directory(path);
		this.#empty(directory);
		this.#change([{
			...this.#place(path),
			node: void 0
		}]);
	}
	syncDirectory(path) {
		this.#sync(this.directory(path));
	}
	losePower(random) {
		const keep = keepProbability(random);
		for (const operation of this.#pending) {
			if (!random.chance(keep)) break;
			makeDurable(operation);
		}
		this.#pending = [];
		const reached = /* @__PURE__ */ new Set();
		for (const [, node] of walk(this.#root, "", (directory) => directory.durable)) reached.add(node);
		reached.add(this.#root);
		for (const node of reached) if (node.kind === "file") node.image.losePower(random);
		else {
			node.seen = new Map(node.durable);
			node.attachment?.losePower(random);
		}
	}
	wipe() {
		this.#root = emptyDirectory();
		this.#pending = [];
	}
	unmount(path) {
		const { directory, name } = this.#place(path);
		const put = (node) => {
			directory.seen.set(name, node);
			directory.durable.set(name, node);
		};
		const mounted = this.directory(path);
		put(emptyDirectory());
		return () => put(mounted);
	}
	entries() {
		return walk(this.#root, "", (directory) => directory.seen);
	}
	#place(path) {
		const all = names(path);
		const name = all.pop();
		if (name === void 0) throw treeError("EOTHER", path, "the root directory has no name");
		return {
			directory: this.directory(all.join("/")),
			name
		};
	}
	#empty(directory) {
		for (const [name, node] of directory.seen) {
			if (node.kind === "directory") this.#empty(node);
			this.#change([{
				directory,
				name,
				node: void 0
			}]);
		}
	}
	#change(changes) {
		for (const { directory, name, node } of changes) if (node === void 0) directory.seen.delete(name);
		else directory.seen.set(name, node);
		const awaiting = new Set(changes.map(({ directory }) => directory));
		this.#pending.push({
			sequence: this.#sequence++,
			changes,
			awaiting
		});
	}
	#sync(directory) {
		this.#pending = this.#pending.filter((operation) => {
			operation.awaiting.delete(directory);
			if (operation.awaiting.size > 0) return true;
			makeDurable(operation);
			return false;
		});
	}
};
function makeDurable(operation) {
	for (const { directory, name, node } of operation.changes) {
		if ((directory.durableAs.get(name) ?? -1) > operation.sequence) continue;
		directory.durableAs.set(name, operation.sequence);
		if (node === void 0) directory.durable.delete(name);
		else directory.durable.set(name, node);
	}
}
function emptyDirectory() {
	return {
		kind: "directory",
		seen: /* @__PURE__ */ new Map(),
		durable: /* @__PURE__ */ new Map(),
		durableAs: /* @__PURE__ */ new Map(),
		attachment: void 0
	};
}
function names(path) {
	return path.split("/").filter((name) => name !== "" && name !== ".");
}
function* walk(directory, path, entriesOf) {
	for (const [name, node] of entriesOf(directory)) {
		yield [`${path}/${name}`, node];
		if (node.kind === "directory") yield* walk(node, `${path}/${name}`, entriesOf);
	}
}
function treeError(code, path, message) {
	return new DiskError(code, path, message);
}
// packages/verification/sim-host/src/ports/sim-store.ts
function entriesBetween(entries, from, to) {
	const [first, end] = [utf8Encode(from), utf8Encode(to)];
	return [...entries].map(([key, value]) => ({
		key,
		value,
		order: utf8Encode(key)
	})).filter(({ order }) => compareBytes(order, first) >= 0 && compareBytes(order, end) < 0).sort((left, right) => compareBytes(left.order, right.order)).map(({ key, value }) => [key, value]);
}
function compareBytes(left, right) {
	const length = Math.min(left.length, right.length);
	for (let index = 0; index < length; index++) {
		const difference = (left[index] ?? 0) - (right[index] ?? 0);
		if (difference !== 0) return difference;
	}
	return left.length - right.length;
}
// packages/libraries/testing/src/memory/file-bytes.ts
const BLOCK_BYTES = 32768;
var FileBytes = class {
	#blocks = [];
	#size = 0;
	get size() {
		return this.#size;
	}
	read(position, into) {
		const count = Math.max(0, Math.min(into.length, this.#size - position));
		for (let done = 0; done < count;) {
			const { index, from } = placeOf(position + done);
			const length = Math.min(count - done, BLOCK_BYTES - from);
			const block = this.#blocks[index];
			if (block === void 0) into.fill(0, done, done + length);
			else into.set(block.subarray(from, from + length), done);
			done += length;
		}
		return count;
	}
	write(position, bytes) {
		for (let done = 0; done < bytes.length;) {
			const { index, from } = placeOf(position + done);
			const length = Math.min(bytes.length - done, BLOCK_BYTES - from);
			this.#blocks[index] ??= new Uint8Array(BLOCK_BYTES);
			this.#blocks[index].set(bytes.subarray(done, done + length), from);
			done += length;
		}
		if (bytes.length > 0) this.#size = Math.max(this.#size, position + bytes.length);
	}
	truncate(size) {
		const { index, from } = placeOf(size);
		this.#blocks[index]?.fill(0, from);
		this.#blocks.length = Math.min(this.#blocks.length, index + 1);
		this.#size = size;
	}
};
function placeOf(position) {
	return {
		index: Math.floor(position / BLOCK_BYTES),
		from: position % BLOCK_BYTES
	};
}
// packages/libraries/testing/src/memory/memory-disk.ts
const SPACE = {
	freeBytes: Number.MAX_SAFE_INTEGER,
	totalBytes: Number.MAX_SAFE_INTEGER
};
var MemoryDisk = class {
	#tree = new Tree();
	#bytes = /* @__PURE__ */ new WeakMap();
	#locks = /* @__PURE__ */ new Set();
	async open(path, { mode }) {
		const found = this.#tree.find(path);
		if (found === void 0) {
			if (mode === "existing") throw new DiskError("ENOENT", path, "no such file");
			return new MemoryFile(path, this.#bytesOf(this.#tree.createFile(path)));
		}
		if (mode === "create") throw new DiskError("EEXIST", path, "the file exists");
		if (found.kind !== "file") throw new DiskError("EOTHER", path, "not a file");
		return new MemoryFile(path, this.#bytesOf(found));
	}
	async makeDirectory(path) {
		this.#tree.makeDirectory(path);
	}
	async list(path) {
		return [...this.#tree.directory(path).seen].map(([name, { kind }]) => ({
			name,
			kind
		})).sort((left, right) => left.name < right.name ? -1 : 1);
	}
	async rename(source, target) {
		this.#tree.rename(source, target);
	}
	async removeFile(path) {
		this.#tree.removeFile(path);
	}
	async removeDirectory(path) {
		this.#tree.removeDirectory(path);
	}
	async syncDirectory(path) {
		this.#tree.syncDirectory(path);
	}
	async lock(directory) {
		this.#tree.directory(directory);
		if (this.#locks.has(directory)) throw new DiskError("ELOCKED", directory, "another node uses this directory");
		this.#tree.makeDirectory(`${directory}/lock`);
		this.#locks.add(directory);
		return { release: async () => void this.#locks.delete(directory) };
	}
	async space() {
		return SPACE;
	}
	#bytesOf(file) {
		const found = this.#bytes.get(file) ?? new FileBytes();
		this.#bytes.set(file, found);
		return found;
	}
};
var MemoryFile = class {
	path;
	#bytes;
	constructor(path, bytes) {
		this.path = path;
		this.#bytes = bytes;
	}
	async size() {
		return this.#bytes.size;
	}
	async read(position, into) {
		return this.#bytes.read(position, into);
	}
	async write(position, parts) {
		assert(position >= 0, "the position is not negative", { position });
		let at = position;
		for (const part of parts) {
			this.#bytes.write(at, part);
			at += part.length;
		}
	}
	async sync() {}
	writeDurably(position, parts) {
		return this.write(position, parts);
	}
	async truncate(size) {
		this.#bytes.truncate(size);
	}
	async close() {}
};
// packages/libraries/testing/src/memory/memory-stores.ts
var MemoryStores = class {
	#contents = /* @__PURE__ */ new Map();
	#open = /* @__PURE__ */ new Set();
	async open(directory) {
		if (this.#open.has(directory)) throw new DiskError("ELOCKED", directory, "the store is already open");
		const contents = this.#contents.get(directory) ?? /* @__PURE__ */ new Map();
		this.#contents.set(directory, contents);
		this.#open.add(directory);
		return new MemoryStore(contents, () => this.#open.delete(directory));
	}
};
var MemoryStore = class {
	#contents;
	#closed;
	constructor(contents, closed) {
		this.#contents = contents;
		this.#closed = closed;
	}
	async get(key) {
		return this.#contents.get(key)?.slice();
	}
	async write(changes) {
		for (const { key, value } of changes) if (value === void 0) this.#contents.delete(key);
		else this.#contents.set(key, value.slice());
	}
	async *entries(range) {
		for (const [key, value] of entriesBetween(this.#contents, range.from, range.to)) yield [key, value.slice()];
	}
	async close() {
		this.#closed();
	}
};
// packages/libraries/testing/src/node/machine.ts
function memoryMachine() {
	const disk = new MemoryDisk();
	const stores = new MemoryStores();
	return {
		openDisk: () => disk,
		openStore: (directory) => stores.open(directory)
	};
}
const REAL_MACHINE = {
	openDisk: () => new NodeDisk(),
	openStore: openLevelStore
};
// packages/libraries/testing/src/plan.ts
const MEMORY = "/";
const WHERE = "settings";
const SETTINGS = [["offsets.topic.num.partitions", "1"]];
async function planCluster(options) {
	const { brokers, controllers, disk = "memory", settings = {} } = options;
	const wanted = {
		data: disk === "memory" ? MEMORY : disk,
		brokers: brokers ?? 1,
		controllers: controllers ?? 1,
		port: 0
	};
	const identity = disk === "memory" ? await newIdentity(randomUuid(new NodeRandom()), wanted, findFreePorts) : await openIdentity(wanted);
	refuseOther("brokers", brokers, identity);
	refuseOther("controllers", controllers, identity);
	const plan = planNodes(identity, { data: wanted.data });
	const given = Object.entries(settings).map(([name, value]) => [name, String(value)]);
	const texts = new Map([...SETTINGS, ...given]);
	return plan.map((node) => ({
		plan: node,
		config: configOf(node, {
			identity,
			plan,
			settings: texts
		})
	}));
}
function refuseOther(name, wanted, identity) {
	if (wanted === void 0 || wanted === identity[name]) return;
	throw invalid(`${name} is ${wanted}, but the folder has a cluster with ${identity[name]}: omit the option, or use another disk`);
}
function configOf(node, of) {
	try {
		const config = nodeConfig(readSettings({
			file: {
				path: WHERE,
				text: nodeProperties(node, of)
			},
			env: {},
			sets: []
		}).settings);
		if (config.tls.listeners.length > 0) throw new ConfigError("a cluster within a test has no listeners with TLS");
		return config;
	} catch (error) {
		if (!(error instanceof ConfigError)) throw error;
		throw invalid(error.message.replaceAll(new RegExp(`${WHERE}:\\d+`, "g"), WHERE), error);
	}
}
// packages/libraries/testing/src/start-cluster.ts
const ATTEMPTS_MAX = 10;
async function startCluster(options = {}) {
	checkOptions(options);
	const topics = (options.topics ?? []).map(topicSpec);
	const refusal = zstdMissing();
	if (refusal !== void 0) throw new Error(refusal);
	const cluster = await openCluster(options);
	try {
		const there = isKept(options) ? await cluster.client().admin().listTopics() : [];
		const missing = topics.filter(({ name }) => !there.includes(name));
		if (missing.length > 0) await cluster.createTopics(missing);
		return cluster;
	} catch (error) {
		await cluster.close();
		throw error;
	}
}
async function openCluster(options) {
	for (let attempt = 1;; attempt++) {
		const cluster = await planned(options);
		try {
			await cluster.open();
			return cluster;
		} catch (error) {
			await cluster.close().catch(() => void 0);
			if (!(error instanceof ListenError) || isKept(options) || attempt === ATTEMPTS_MAX) throw error;
		}
	}
}
async function planned(options) {
	const { logLevel = "silent" } = options;
	const clock = new TurnableClock();
	const faults = new Faults();
	const surroundings = {
		clock,
		faults,
		logger: pinoLogger({ level: logLevel }),
		logThreshold: { level: logLevel === "silent" ? "error" : logLevel }
	};
	return new EmbeddedCluster((await planCluster(options)).map(({ plan, config }) => new ClusterNode(plan, config, isKept(options) ? REAL_MACHINE : memoryMachine(), surroundings)), {
		clock,
		faults,
		isKept: isKept(options)
	});
}
function isKept({ disk = "memory" }) {
	return disk !== "memory";
}
export { startCluster };
