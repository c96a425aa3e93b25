import { assert, uuidFromBytes } from "./base.js";
import { LogOutput, MoldauError } from "./core.js";
import { closeSync, existsSync, fstatSync, mkdirSync, openSync, readFileSync, renameSync, statSync, writeFileSync, writeSync } from "node:fs";
import path from "node:path";
import { readFile, rename, rm, writeFile } from "node:fs/promises";
import { setTimeout as setTimeout$1 } from "node:timers/promises";
import { createServer } from "node:net";
import { randomBytes, randomInt } from "node:crypto";
import { tmpdir } from "node:os";
import { spawn } from "node:child_process";
// packages/cluster/server/src/node-file.ts
const NODE_FILE = "node.json";
async function writeNodeInfo(directory, info) {
	const file = path.join(directory, NODE_FILE);
	const temporary = `${file}.${info.pid}.tmp`;
	await writeFile(temporary, `${JSON.stringify(info, void 0, 2)}\n`);
	await rename(temporary, file);
}
async function removeNodeInfo(directory) {
	await rm(path.join(directory, NODE_FILE), { force: true });
}
async function readNodeInfo(directory) {
	try {
		return JSON.parse(await readFile(path.join(directory, NODE_FILE), "utf8"));
	} catch (error) {
		if (error instanceof Error && "code" in error && (error.code === "ENOENT" || error.code === "ENOTDIR")) return;
		throw error;
	}
}
// packages/cluster/server/src/entry-file.ts
const SERVER_ENTRY_FILE = path.join(import.meta.dirname, `main${path.extname(import.meta.filename)}`);
// packages/tools/local-cluster/src/supervisor/cluster-plan.ts
const HOST = "127.0.0.1";
const BROKERS_MAX = 9;
const NODES_DEFAULT = 3;
const FIRST_BROKER_ID = 1;
const FIRST_CONTROLLER_ID = 11;
const CONTROLLER_GRPC_PORT = 19090;
const BROKER_GRPC_PORT = 19100;
const ADMIN_PORT = 19644;
const KAFKA_PORT = 9092;
const PORT_MAX = 65535;
const OTHER_CLUSTER_HINT = "leave the option out, or start another cluster with --data DIR";
var DevError = class extends Error {
	name = "DevError";
	hint;
	isUsage = false;
	constructor(message, options = {}) {
		super(message, { cause: options.cause });
		this.hint = options.hint ?? "";
	}
};
var DevUsageError = class extends DevError {
	isUsage = true;
};
function checkOptions(options) {
	const { brokers = NODES_DEFAULT, controllers = NODES_DEFAULT, port } = options;
	if (!Number.isInteger(brokers) || brokers < 1 || brokers > BROKERS_MAX) throw new DevUsageError(`--brokers must be from 1 to ${BROKERS_MAX}, not ${brokers}`);
	if (![
		1,
		3,
		5
	].includes(controllers)) throw new DevUsageError(`--controllers must be 1, 3 or 5, not ${controllers}`);
	const count = portCount(brokers, controllers);
	if (port !== void 0 && (!Number.isInteger(port) || port < 0 || port + count > PORT_MAX)) throw new DevUsageError(`--port must be from 0 to ${PORT_MAX - count}, not ${port}`);
	const { kafkaPorts } = options;
	if (kafkaPorts === void 0) return;
	const isPort = (each) => Number.isInteger(each) && each > 0 && each <= PORT_MAX;
	if (kafkaPorts.every(isPort) && new Set(kafkaPorts).size === kafkaPorts.length) return;
	throw new DevUsageError(`--kafka-ports must be different ports from 1 to ${PORT_MAX}, not ${kafkaPorts.join(",")}`);
}
function portCount(brokers, controllers) {
	return 2 * (brokers + controllers) + brokers;
}
async function newIdentity(clusterId, { brokers = NODES_DEFAULT, controllers = NODES_DEFAULT, port }, free) {
	const run = (first, count) => Array.from({ length: count }, (_, index) => first + index);
	if (port === void 0) return {
		clusterId,
		brokers,
		controllers,
		grpcPorts: {
			controllers: run(CONTROLLER_GRPC_PORT, controllers),
			brokers: run(BROKER_GRPC_PORT, BROKERS_MAX)
		},
		adminPorts: {
			controllers: run(19653, controllers),
			brokers: run(ADMIN_PORT, BROKERS_MAX)
		},
		kafkaPorts: usualKafkaPorts()
	};
	const count = portCount(brokers, controllers);
	const all = port === 0 ? await free(count) : run(port, count);
	const take = (count) => all.splice(0, count);
	return {
		clusterId,
		brokers,
		controllers,
		grpcPorts: {
			brokers: take(brokers),
			controllers: take(controllers)
		},
		adminPorts: {
			brokers: take(brokers),
			controllers: take(controllers)
		},
		kafkaPorts: take(brokers)
	};
}
function planNodes(identity, options) {
	const { data, brokers = identity.brokers, controllers = identity.controllers } = options;
	if (identity.controllers !== controllers) throw new DevError(`${data} holds a cluster of ${identity.controllers} controllers, but --controllers is ${controllers}`, { hint: OTHER_CLUSTER_HINT });
	const first = identity.grpcPorts.brokers[0];
	if (options.port !== void 0 && options.port !== 0 && options.port !== first) throw new DevError(`${data} holds a cluster whose ports start at ${first}, but --port is ${options.port}`, { hint: OTHER_CLUSTER_HINT });
	if (brokers > identity.grpcPorts.brokers.length) throw new DevError(`${data} has ports for ${identity.grpcPorts.brokers.length} brokers, but --brokers is ${brokers}`, { hint: "start another cluster with --data DIR" });
	const kafkaPorts = options.kafkaPorts ?? identity.kafkaPorts ?? usualKafkaPorts();
	if (kafkaPorts.length < brokers) throw new DevError(`--kafka-ports names ${kafkaPorts.length} ports for ${brokers} brokers: name one for each`);
	return [...nodes("controller", FIRST_CONTROLLER_ID, controllers, identity, data), ...nodes("broker", FIRST_BROKER_ID, brokers, identity, data).map((node, index) => ({
		...node,
		kafkaPort: kafkaPorts[index]
	}))];
}
function usualKafkaPorts() {
	return Array.from({ length: BROKERS_MAX }, (_, index) => KAFKA_PORT + index);
}
function nodes(role, firstId, count, { grpcPorts, adminPorts }, data) {
	const kind = `${role}s`;
	return Array.from({ length: count }, (_, index) => ({
		name: `${role}-${firstId + index}`,
		role,
		id: firstId + index,
		grpcPort: grpcPorts[kind][index] ?? 0,
		adminPort: adminPorts[kind][index] ?? 0,
		kafkaPort: void 0,
		directory: path.resolve(data, `${role}-${firstId + index}`)
	}));
}
function nodeProperties(node, { identity, plan, settings }) {
	const voters = plan.filter(({ role }) => role === "controller");
	const replicas = Math.min(3, plan.length - voters.length);
	return `# Written by the supervisor at each start. By hand: npx moldau server --config node.properties\n${[...new Map([
		["process.roles", node.role],
		["node.id", String(node.id)],
		["cluster.id", identity.clusterId],
		["controller.quorum.voters", voters.map(({ id, grpcPort }) => `${id}@${HOST}:${grpcPort}`).join(",")],
		["listeners", listenersOf(node)],
		["admin.listener", `${HOST}:${node.adminPort}`],
		["metadata.log.dir", node.directory],
		...node.role === "broker" ? [["log.dirs", path.join(node.directory, "log")]] : [],
		["default.replication.factor", String(replicas)],
		["auto.create.topics.enable", "true"],
		["group.initial.rebalance.delay.ms", "0"],
		["max.connections.per.ip", "10000"],
		...settings
	])].map(([name, value]) => `${name}=${value.replaceAll("\\", "\\\\")}\n`).join("")}`;
}
function listenersOf({ role, grpcPort, kafkaPort }) {
	if (role === "controller") return `CONTROLLER://${HOST}:${grpcPort}`;
	return `GRPC://${HOST}:${grpcPort}${kafkaPort === void 0 ? "" : `,KAFKA://${HOST}:${kafkaPort}`}`;
}
// packages/tools/local-cluster/src/cluster-facts.ts
async function ensureTopic(client, topic) {
	try {
		await client.admin().createTopics([topic]);
	} catch (error) {
		if (!(error instanceof MoldauError) || error.code !== "TOPIC_ALREADY_EXISTS") throw error;
	}
}
async function partitionsOf(client, topic, timeoutMs) {
	const [described] = await client.admin().describeTopics([topic], { timeoutMs });
	return (described?.partitions ?? []).map(({ partition, leaderId, replicas, isr }) => ({
		partition,
		leader: leaderId,
		replicas,
		isr
	}));
}
async function activeController(client) {
	const { leaderId } = await client.admin().describeQuorum();
	return leaderId;
}
// packages/tools/local-cluster/src/supervisor/data-directory.ts
const DATA_DEFAULT = ".moldau";
function checkDataDirectory(data) {
	const hint = "name a directory with --data DIR, or leave the option out";
	if (data === "") throw new DevUsageError("--data must not be empty", { hint });
	if (statSync(data, { throwIfNoEntry: false })?.isDirectory() === false) throw new DevError(`${data} is not a directory`, { hint });
}
function dataOption(data) {
	if (data === ".moldau") return "";
	return ` --data ${/^[\w@%+=:,./-]+$/.test(data) ? data : `'${data.replaceAll("'", `'\\''`)}'`}`;
}
// packages/cluster/server/src/index.ts
async function runServer(options) {
	return await (await import("./run-server.js")).runServer(options);
}
async function replaceDirectoryWhileStopped(options) {
	await (await import("./stopped-broker.js")).replaceDirectory(options);
}
// packages/tools/local-cluster/src/supervisor/free-ports.ts
const PORT_FIRST = 15e3;
const PORT_END = 32e3;
const ATTEMPTS_MAX = 1e3;
async function findFreePorts(count) {
	for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
		const first = randomInt(PORT_FIRST, PORT_END - count);
		const ports = Array.from({ length: count }, (_, index) => first + index);
		const open = (await Promise.all(ports.map(listen))).filter((server) => server !== void 0);
		await Promise.all(open.map(close));
		if (open.length === count) return ports;
	}
	throw new DevError("this machine has no free ports left");
}
async function takenPorts(plan) {
	const wanted = plan.flatMap(({ name, grpcPort, adminPort, kafkaPort }) => [
		{
			port: grpcPort,
			use: `gRPC of ${name}`
		},
		{
			port: adminPort,
			use: `admin of ${name}`
		},
		...kafkaPort === void 0 ? [] : [{
			port: kafkaPort,
			use: `Kafka of ${name}`
		}]
	]);
	return (await Promise.all(wanted.map(async (one) => {
		const server = await listen(one.port);
		if (server) await close(server);
		return server ? [] : [one];
	}))).flat();
}
function listen(port) {
	return new Promise((resolve, reject) => {
		const server = createServer();
		server.once("error", (error) => {
			if ("code" in error && error.code === "EADDRINUSE") resolve(void 0);
			else reject(new DevError(`cannot listen on port ${port}: ${error.message}`, { cause: error }));
		});
		server.listen({
			host: HOST,
			port
		}, () => resolve(server));
	});
}
function close(server) {
	return new Promise((resolve) => {
		server.close(() => resolve());
	});
}
// packages/tools/local-cluster/src/supervisor/identity-file.ts
const IDENTITY_FILE = "cluster.json";
async function openIdentity(options, check = () => Promise.resolve()) {
	const file = path.join(options.data, IDENTITY_FILE);
	const kept = readIdentity(file);
	if (kept) return kept;
	const identity = await newIdentity(uuidFromBytes(randomBytes(16)), options, findFreePorts);
	await check(identity);
	mkdirSync(options.data, { recursive: true });
	const temporary = `${file}.${process.pid}.tmp`;
	writeFileSync(temporary, `${JSON.stringify(identity, void 0, 2)}\n`);
	renameSync(temporary, file);
	return identity;
}
function readIdentity(file) {
	let text;
	try {
		text = readFileSync(file, "utf8");
	} catch (error) {
		if (error instanceof Error && "code" in error && error.code === "ENOENT") return void 0;
		throw error;
	}
	const found = parsed(text);
	if (isIdentity(found)) return found;
	throw new DevError(`${file} is damaged`, { hint: "start another cluster with --data DIR, or remove the directory" });
}
function parsed(text) {
	try {
		return JSON.parse(text);
	} catch (error) {
		if (error instanceof SyntaxError) return void 0;
		throw error;
	}
}
function isIdentity(value) {
	if (!isFields(value) || typeof value["clusterId"] !== "string") return false;
	const { brokers, controllers, grpcPorts, adminPorts } = value;
	return isCount(brokers) && isCount(controllers) && isPorts(grpcPorts) && isPorts(adminPorts);
}
function isFields(value) {
	return typeof value === "object" && value !== null;
}
function isPorts(value) {
	return isFields(value) && [value["brokers"], value["controllers"]].every((list) => Array.isArray(list) && list.every(isCount));
}
function isCount(value) {
	return Number.isSafeInteger(value) && Number(value) > 0;
}
// packages/tools/local-cluster/src/supervisor/node-log.ts
const FILE_BYTES_MAX = 8388608;
var NodeLog = class {
	#file;
	#onError;
	#output;
	#descriptor;
	#bytes = 0;
	#hasToldLoss = false;
	#line = "";
	#tail = "";
	constructor(file, onError) {
		this.#file = file;
		this.#onError = onError;
		this.#output = new LogOutput({
			write: (bytes) => this.#append(bytes),
			onLost: (_, { message }) => this.#tellLoss(message)
		});
	}
	get tail() {
		return this.#tail;
	}
	write(chunk) {
		this.#output.write(chunk);
		const text = chunk.toString();
		this.#tail = (this.#tail + text).slice(-4096);
		const lines = (this.#line + text).split("\n");
		this.#line = (lines.pop() ?? "").slice(-65536);
		for (const line of lines) {
			const message = errorMessage(line);
			if (message !== void 0) this.#onError(message);
		}
	}
	close() {
		if (this.#descriptor !== void 0) closeSync(this.#descriptor);
		this.#descriptor = void 0;
	}
	#append(bytes) {
		let descriptor = this.#opened();
		if (this.#bytes + bytes.length > FILE_BYTES_MAX) {
			this.close();
			renameSync(this.#file, `${this.#file}.1`);
			descriptor = this.#opened();
		}
		const count = writeSync(descriptor, bytes);
		this.#bytes += count;
		return count;
	}
	#opened() {
		if (this.#descriptor !== void 0) return this.#descriptor;
		const descriptor = openSync(this.#file, "a");
		this.#descriptor = descriptor;
		this.#bytes = fstatSync(descriptor).size;
		return descriptor;
	}
	#tellLoss(message) {
		if (!this.#hasToldLoss) this.#onError(`log lines are lost: ${message}`);
		this.#hasToldLoss = true;
	}
};
function errorMessage(line) {
	if (!line.startsWith("{\"level\":\"error\"")) return void 0;
	const event = JSON.parse(line);
	if (typeof event !== "object" || event === null) return void 0;
	const { event: what, err } = event;
	return [what, err?.message].filter((part) => part !== void 0).join(": ");
}
// packages/tools/local-cluster/src/supervisor/node-process.ts
const THREAD_POOL_SIZE = "24";
const YOUNG_GENERATION = "--max-semi-space-size=4";
const COMPILE_CACHE = path.join(tmpdir(), "node-compile-cache");
var NodeProcess = class {
	plan;
	#onChange;
	#onError;
	#child;
	#exited;
	#log;
	#state = "down";
	constructor(plan, events) {
		this.plan = plan;
		this.#onChange = events.onChange;
		this.#onError = events.onError;
	}
	get state() {
		return this.#state;
	}
	get pid() {
		return this.#child?.pid;
	}
	get lastWords() {
		return this.#log?.tail ?? "";
	}
	start(properties, nodeArguments) {
		assert(this.#child === void 0, "a node must be stopped before it is started", { name: this.plan.name });
		const { directory } = this.plan;
		mkdirSync(directory, { recursive: true });
		const file = path.join(directory, "node.properties");
		if (!existsSync(file) || readFileSync(file, "utf8") !== properties) writeFileSync(file, properties);
		const log = new NodeLog(path.join(directory, "node.log"), this.#onError);
		const child = spawn(process.execPath, [
			...nodeArguments,
			SERVER_ENTRY_FILE,
			"--config",
			file
		], {
			detached: true,
			stdio: [
				"ignore",
				"pipe",
				"pipe",
				"ipc"
			],
			env: nodeEnvironment()
		});
		this.#child = child;
		this.#log = log;
		child.stdout?.on("data", (chunk) => log.write(chunk));
		child.stderr?.on("data", (chunk) => log.write(chunk));
		this.#exited = new Promise((resolve) => {
			child.once("error", (error) => log.write(Buffer.from(`${error.message}\n`)));
			child.once("close", (code, signal) => {
				log.close();
				this.#child = void 0;
				this.#become(this.#state === "running" ? "died" : this.#state === "killed" ? "killed" : "down", {
					code,
					signal
				});
				resolve({
					code,
					signal
				});
			});
		});
		this.#become("running", void 0);
	}
	tell(message) {
		this.#child?.send(message);
	}
	async stop(deadlineMs) {
		if (!this.#child) return;
		if (this.#state === "running") this.#become("stopping", void 0);
		this.#child.kill("SIGTERM");
		const timer = setTimeout(() => this.#child?.kill("SIGKILL"), deadlineMs);
		await this.#exited;
		clearTimeout(timer);
	}
	async kill() {
		const pid = this.#child?.pid;
		if (pid === void 0) return void 0;
		this.#become("killed", void 0);
		this.#child?.kill("SIGKILL");
		await this.#exited;
		return pid;
	}
	#become(state, exit) {
		this.#state = state;
		this.#onChange(this, exit);
	}
};
function nodeEnvironment() {
	const own = Object.entries(process.env).filter(([name]) => !name.startsWith("MOLDAU_"));
	return {
		NODE_COMPILE_CACHE: COMPILE_CACHE,
		UV_THREADPOOL_SIZE: THREAD_POOL_SIZE,
		...Object.fromEntries(own),
		NODE_OPTIONS: [YOUNG_GENERATION, process.env["NODE_OPTIONS"]].filter(Boolean).join(" ")
	};
}
// packages/tools/local-cluster/src/supervisor/pid.ts
function isAlive(pid) {
	try {
		process.kill(pid, 0);
		return true;
	} catch (error) {
		return error instanceof Error && "code" in error && error.code === "EPERM";
	}
}
// packages/tools/local-cluster/src/supervisor/readiness.ts
const POLL_MS = 50;
const REQUEST_TIMEOUT_MS = 2e3;
async function missingOf(adminPort) {
	try {
		const response = await fetch(`http://${HOST}:${adminPort}/readyz`, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
		const body = await response.text();
		return response.ok ? void 0 : body.trim();
	} catch (error) {
		return error instanceof Error ? `no answer (${error.message})` : String(error);
	}
}
async function untilReady(adminPort, signal) {
	for (;;) {
		const missing = await missingOf(adminPort);
		if (missing === void 0 || signal.aborted) return missing;
		await setTimeout$1(POLL_MS);
	}
}
// packages/tools/local-cluster/src/supervisor/local-cluster.ts
const RESTART_MS = 300;
const RESTART_MS_MAX = 1e4;
const SHORT_LIFE_MS = 5e3;
const STOP_DEADLINE_MS = 12e3;
const READY_DEADLINE_MS = 6e4;
const LEFTOVER_MS = 6e3;
const LEFTOVER_POLL_MS = 50;
var LocalCluster = class LocalCluster {
	plan;
	identity;
	#nodes = /* @__PURE__ */ new Map();
	#options;
	#events;
	#restarts = /* @__PURE__ */ new Map();
	#startedAtMs = /* @__PURE__ */ new Map();
	#closing = false;
	constructor(identity, options, events) {
		this.identity = identity;
		this.plan = planNodes(identity, options);
		this.#options = options;
		this.#events = events;
		for (const plan of this.plan) this.#nodes.set(plan.name, new NodeProcess(plan, {
			onChange: (node, exit) => this.#changed(node, exit),
			onError: (line) => events.onError?.(plan.name, line)
		}));
	}
	static async start(options, events = {}) {
		checkOptions(options);
		const identity = await openIdentity(options, (made) => refuseTakenPorts(planNodes(made, options)));
		const cluster = new LocalCluster(identity, options, events);
		await refuseTakenPorts(cluster.plan);
		for (const { name } of cluster.plan) cluster.start(name);
		return cluster;
	}
	get nodes() {
		return [...this.#nodes.values()];
	}
	get bootstrap() {
		return this.plan.filter(({ role }) => role === "broker").map(({ grpcPort }) => `${HOST}:${grpcPort}`);
	}
	get kafkaBootstrap() {
		return this.plan.flatMap(({ kafkaPort }) => kafkaPort === void 0 ? [] : [`${HOST}:${kafkaPort}`]);
	}
	node(name) {
		const node = this.nodes.find(({ plan }) => plan.name === name || String(plan.id) === name);
		if (node) return node;
		throw new DevError(`there is no node ${name}; there are ${this.plan.map((plan) => plan.name).join(", ")}`);
	}
	start(name) {
		const node = this.node(name);
		if (node.pid !== void 0) throw new DevError(`${node.plan.name} is already running (pid ${node.pid})`);
		this.#cancelRestart(node.plan.name);
		this.#startedAtMs.set(node.plan.name, performance.now());
		const { settings = [], settingsOf, nodeArguments = [] } = this.#options;
		node.start(nodeProperties(node.plan, {
			identity: this.identity,
			plan: this.plan,
			settings: new Map([...settings, ...settingsOf?.(node.plan, this.plan) ?? []])
		}), nodeArguments);
	}
	startCommand(name) {
		return `npx moldau dev start ${name}${dataOption(this.#options.data)}`;
	}
	async stop(name) {
		this.#cancelRestart(this.node(name).plan.name);
		await this.node(name).stop(STOP_DEADLINE_MS);
	}
	async kill(name) {
		const pid = await this.node(name).kill();
		if (pid === void 0) throw new DevError(`${name} is not running`, { hint: this.startCommand(name) });
		return pid;
	}
	async untilReady(names) {
		const wanted = names?.map((name) => this.node(name)) ?? this.nodes.filter(({ plan }) => plan.role === "broker");
		const ended = new AbortController();
		const signal = AbortSignal.any([ended.signal, AbortSignal.timeout(READY_DEADLINE_MS)]);
		const watch = setInterval(() => {
			if (this.#closing || !this.#options.restart && this.nodes.some(({ state }) => state === "died")) ended.abort();
		}, LEFTOVER_POLL_MS);
		const missing = await Promise.all(wanted.map(async ({ plan }) => ({
			plan,
			missing: await untilReady(plan.adminPort, signal)
		})));
		clearInterval(watch);
		if (this.#closing) throw new DevError("the cluster was stopped before it was ready");
		const died = this.nodes.find(({ state }) => state === "died");
		if (died && !this.#options.restart) throw new DevError(`${died.plan.name} exited. End of its log (${died.plan.directory}/node.log):\n${died.lastWords.trim()}`);
		const waiting = missing.find((one) => one.missing !== void 0);
		if (waiting) throw new DevError(`${waiting.plan.name} is not ready after ${READY_DEADLINE_MS / 1e3} s: ${waiting.missing}`);
	}
	async close() {
		this.#closing = true;
		for (const name of this.#restarts.keys()) this.#cancelRestart(name);
		for (const role of ["broker", "controller"]) {
			const ofRole = this.nodes.filter(({ plan }) => plan.role === role);
			await Promise.all(ofRole.map((node) => node.stop(STOP_DEADLINE_MS)));
		}
	}
	async killAll() {
		this.#closing = true;
		for (const name of this.#restarts.keys()) this.#cancelRestart(name);
		await Promise.all(this.nodes.map((node) => node.kill()));
	}
	#changed(node, exit) {
		this.#events.onChange?.(node, exit);
		if (!(exit !== void 0 && (node.state === "killed" || node.state === "died")) || !this.#options.restart || this.#closing) return;
		const { name } = node.plan;
		const livedMs = performance.now() - (this.#startedAtMs.get(name) ?? 0);
		const before = this.#restarts.get(name)?.delayMs ?? RESTART_MS;
		const delayMs = node.state === "died" && exit.signal !== "SIGKILL" && livedMs < SHORT_LIFE_MS ? Math.min(before * 2, RESTART_MS_MAX) : RESTART_MS;
		const timer = setTimeout(() => {
			if (node.pid === void 0 && !this.#closing) this.start(name);
		}, delayMs);
		this.#restarts.set(name, {
			timer,
			delayMs
		});
	}
	#cancelRestart(name) {
		clearTimeout(this.#restarts.get(name)?.timer);
	}
};
async function refuseTakenPorts(plan) {
	let taken = await takenPorts(plan);
	for (let waitedMs = 0; taken.length > 0 && waitedMs < LEFTOVER_MS && await leftoverRuns(plan);) {
		await setTimeout$1(LEFTOVER_POLL_MS);
		waitedMs += LEFTOVER_POLL_MS;
		taken = await takenPorts(plan);
	}
	if (taken.length === 0) return;
	throw new DevError(`another process listens on ${taken.map(({ port, use }) => `${port} (${use})`).join(", ")}`, { hint: "stop it, or take other ports: npx moldau dev up --port 29000 --data DIR (--kafka-ports for Kafka’s alone)" });
}
async function leftoverRuns(plan) {
	return (await Promise.all(plan.map(({ directory }) => readNodeInfo(directory)))).some((info) => info !== void 0 && isAlive(info.pid));
}
export { DATA_DEFAULT, DevError, DevUsageError, HOST, LocalCluster, SERVER_ENTRY_FILE, activeController, checkDataDirectory, dataOption, ensureTopic, findFreePorts, newIdentity, nodeProperties, openIdentity, partitionsOf, planNodes, readNodeInfo, removeNodeInfo, replaceDirectoryWhileStopped, runServer, writeNodeInfo };
